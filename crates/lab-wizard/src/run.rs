//! A wizard at work, on a copy of the lab or on the lab itself.

use lab_view::object::ObjectRef;
use lab_workbench::procedure::{Halt, Next, Procedure, Status, Target};
use lab_world::refusal::{Quantity, Refusal};
use lab_world::upkeep::Upkeep;
use lab_world::{Command, World};

use crate::{Entries, Problem, Todo, Wizard};

/// No wizard gives more commands than this: the largest guest cluster on the largest cluster of hosts.
const MAX_COMMANDS: usize = 2_048;

pub struct Run<'a> {
    wizard: &'a Wizard,
    entries: &'a Entries,
    procedure: Procedure,
}

/// Why a wizard cannot continue.
#[derive(Clone, Debug, PartialEq)]
pub enum Stop {
    /// The answer in this field is wrong, or the lab refuses its command.
    At(&'static str, Problem),
    /// This condition was not met within ten minutes.
    TimedOut(&'static str),
}

impl<'a> Run<'a> {
    pub fn new(wizard: &'a Wizard, entries: &'a Entries) -> Self {
        Self { wizard, entries, procedure: Procedure::default() }
    }

    /// The commands so far.
    pub fn done(&self) -> &[Command] {
        &self.procedure.done
    }

    /// Submits one command, or lets time pass until something happens.
    pub fn step(&mut self, lab: &mut dyn Target) -> Result<Status, Stop> {
        let (field, next) = match self.wizard.todo(lab.world(), self.entries, self.done()) {
            _ if self.done().len() >= MAX_COMMANDS => ("", Next::Done),
            Todo::Do(field, command) => (field, Next::Do(vec![command])),
            Todo::Wait(condition) => ("", Next::Wait(condition)),
            Todo::Wrong(field, problem) => return Err(Stop::At(field, problem)),
            Todo::Done => ("", Next::Done),
        };
        self.procedure.step(lab, next).map_err(|halt| match halt {
            Halt::Refused(refusal) => {
                let field = field_of(&refusal).filter(|it| self.entries.has(it)).unwrap_or(field);
                Stop::At(field, Problem::from(&refusal))
            }
            Halt::TimedOut(condition) => Stop::TimedOut(condition),
        })
    }

    pub fn finish(&mut self, lab: &mut dyn Target) -> Result<(), Stop> {
        while self.step(lab)? != Status::Finished {}
        Ok(())
    }
}

impl Stop {
    /// The words for a run on the lab itself.
    pub fn into_problem(self) -> Problem {
        match self {
            Stop::At(_, problem) => problem,
            Stop::TimedOut(condition) => Problem::new(
                format!("The wizard waited until {condition}, but gave up after ten minutes."),
                "Open Events to see why.",
            ),
        }
    }
}

/// The field that this kind of refusal belongs to, regardless of the command.
fn field_of(refusal: &Refusal) -> Option<&'static str> {
    let of_hosts = matches!(
        refusal,
        Refusal::NoHosts
            | Refusal::MixedVersions
            | Refusal::NodeAlready(_)
            | Refusal::TooManyNodes { .. }
            | Refusal::FeatureMissing { .. }
            | Refusal::EditionLacksFeature { .. }
    );
    let fields = [
        (
            "memory",
            matches!(
                refusal,
                Refusal::QuantityOutOfRange(
                    Quantity::Memory(_) | Quantity::VmMemory | Quantity::VmMemoryIn(_)
                )
            ),
        ),
        ("bandwidth", matches!(refusal, Refusal::QuantityOutOfRange(Quantity::Bandwidth))),
        ("size", matches!(refusal, Refusal::QuantityOutOfRange(Quantity::Disk) | Refusal::PoolFull { .. })),
        ("subnet", matches!(refusal, Refusal::QuantityOutOfRange(Quantity::Address))),
        ("hosts", of_hosts),
        ("switch", matches!(refusal, Refusal::NoSuchSwitch { .. })),
    ];
    fields.into_iter().find(|(_, is_so)| *is_so).map(|(field, _)| field)
}

/// The object that the wizard created, to select afterwards.
pub fn created_object(world: &World, done: &[Command]) -> Option<ObjectRef> {
    if let Some(Command::AddService(spec)) =
        done.iter().map(Command::inner).rfind(|it| matches!(it, Command::AddService(_)))
    {
        return world
            .services
            .iter()
            .find(|it| it.1.spec.name == spec.name)
            .map(|it| ObjectRef::Service(it.0));
    }
    let vm = done.iter().find_map(|command| match command {
        Command::AddVm(spec) | Command::Upkeep(Upkeep::CreateVm(spec, ..)) => Some(&spec.name),
        _ => None,
    });
    let cluster = done.iter().any(|command| matches!(command, Command::CreateCluster { .. }));
    let vm = world.vms.iter().find(|(_, it)| Some(&it.name) == vm).map(|(id, _)| ObjectRef::Vm(id));
    vm.or_else(|| world.clusters.ids().next_back().filter(|_| cluster).map(ObjectRef::Cluster))
}

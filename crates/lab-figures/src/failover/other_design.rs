//! The same comparison for any run of the lab: its failures are repeated with another witness or version.

use lab_cluster::{Order, Witness};
use lab_design::{Building, Experiment, Origin, Run, Step};
use lab_kernel::SimTime;
use lab_session::{Entry, Session, Start};
use lab_units::WindowsVersion;
use lab_world::Command;
use lab_world::command::HostSpec;

use super::comparison::{Comparison, Failure};
use super::{LEAD, WATCHED};
use crate::controls::{Control, Settings, Style};
use crate::{About, AfterChange, Figure, Reading};

const DESIGNS: [(&str, &str); 4] = [
    ("no-witness", "Without a witness"),
    ("witness", "With a witness"),
    ("2012r2", "On 2012 R2"),
    ("2022", "On 2022"),
];
/// A larger lab takes too long to build again for another version.
const MOST_VMS: usize = 200;
/// Seconds in which the votes settle after a change of witness.
const SETTLE: u64 = 60;

const ABOUT: About = About {
    name: "failover",
    manual: "docs/concepts/failover.html",
    subject: "Failover",
    title: "Same failure, other design",
    defaults: &[("design", 0)],
    examples: &[],
    after_change: AfterChange::PlayAgain,
};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Variant {
    Same,
    /// Whether the design has a witness.
    Witness(bool),
    Version(WindowsVersion),
}

/// In the order of [`DESIGNS`].
const VARIANTS: [Variant; 4] = [
    Variant::Witness(false),
    Variant::Witness(true),
    Variant::Version(WindowsVersion::Ws2012R2),
    Variant::Version(WindowsVersion::Ws2022),
];

pub struct OtherDesign {
    /// The lab before its first command.
    origin: Session,
    /// The commands before the first failure, and those from it on.
    before: Vec<Entry<Command>>,
    failures: Vec<Entry<Command>>,
    /// The indices of the variants that differ from this lab.
    offered: Vec<u32>,
}

impl OtherDesign {
    /// # Errors
    /// A sentence that says what the run lacks.
    pub fn of(session: &Session) -> Result<Self, &'static str> {
        let journal = &session.journal()[..session.played()];
        let first = journal.iter().position(|entry| is_failure(&entry.command));
        let first = first.ok_or(
            "Nothing has failed in this run yet. Cut the power to a host or pull a cable, and then compare.",
        )?;
        let engine = session.before_command(first);
        let world = engine.model();
        let version = world
            .database()
            .ok_or("This run had no running cluster at its first failure, so there is nothing to compare.")?
            .version;
        let is_offered = |variant: Variant| match variant {
            Variant::Witness(wanted) => wanted != world.configured_witness().is_some(),
            Variant::Version(other) => {
                let can_be_built =
                    session.start().preset.in_version(other).is_some_and(|it| it.check().is_ok());
                other != version && can_be_built && !session.is_frozen() && world.vms.len() <= MOST_VMS
            }
            Variant::Same => false,
        };
        let offered =
            (0..).zip(VARIANTS).filter(|(_, variant)| is_offered(*variant)).map(|(index, _)| index).collect();
        Ok(Self {
            origin: session.at_origin(),
            before: journal[..first].to_vec(),
            failures: journal[first..].to_vec(),
            offered,
        })
    }

    fn experiment(&self, variant: Variant) -> Experiment {
        let start = self.origin.start();
        let lab = match variant {
            Variant::Version(version) => Session::new(Start {
                preset: start.preset.in_version(version).expect("it was offered"),
                ..start
            }),
            Variant::Same | Variant::Witness(_) => self.origin.clone(),
        };
        let (first, last) =
            (self.failures[0].time, self.before.last().map_or(self.origin.now(), |entry| entry.time));
        let mut preparation = repeat_commands(&self.before, self.origin.now(), variant, Step::May);
        preparation.push(Step::Wait(first.since(last)));
        if let Variant::Witness(wanted) = variant {
            let share = wanted.then(|| Command::AddWitnessShare { name: "Witness".into(), cloud: false });
            let quorum = Order::SetQuorum { witness: wanted.then_some(Witness::FileShare), disk_only: false };
            preparation.extend(
                share
                    .map(Step::May)
                    .into_iter()
                    .chain([Step::Must(Command::Cluster(quorum)), Step::wait(SETTLE)]),
            );
        }
        let failures = repeat_commands(&self.failures, first, variant, Step::Try);
        let actions = [Step::Wait(LEAD)].into_iter().chain(failures).chain([Step::Wait(WATCHED)]).collect();
        Experiment { origin: Origin::Lab(Box::new(Building::new(lab, preparation))), actions }
    }
}

/// The commands with the same waits between them.
fn repeat_commands(
    entries: &[Entry<Command>],
    mut since: SimTime,
    variant: Variant,
    step: fn(Command) -> Step,
) -> Vec<Step> {
    let again = |entry: &Entry<Command>| {
        let command = match (&*entry.command, variant) {
            (Command::AddHost(spec), Variant::Version(version)) => {
                Command::AddHost(HostSpec { version, ..spec.clone() })
            }
            (command, _) => command.clone(),
        };
        [Step::Wait(entry.time.since(std::mem::replace(&mut since, entry.time))), step(command)]
    };
    entries.iter().flat_map(again).collect()
}

fn is_failure(command: &Command) -> bool {
    match command {
        Command::In { command, .. } => is_failure(command),
        Command::CutPower(_)
        | Command::ShutDown(_)
        | Command::StopService(_)
        | Command::CutNetwork { .. }
        | Command::SetNicEnabled { enabled: false, .. }
        | Command::Inject(_)
        | Command::InjectAt { .. }
        | Command::Cluster(Order::Pause { drain: true, .. }) => true,
        _ => false,
    }
}

impl Figure for OtherDesign {
    fn about(&self) -> &'static About {
        &ABOUT
    }

    fn controls(&self, _: &Settings) -> Vec<Control> {
        vec![Control {
            values: self.offered.clone(),
            ..Control::choice("design", "Other design", Style::List, &DESIGNS)
        }]
    }

    fn experiments(&self, settings: &Settings) -> Vec<Experiment> {
        [Variant::Same, VARIANTS[settings.get("design") as usize]]
            .map(|variant| self.experiment(variant))
            .into()
    }

    fn read(&self, settings: &Settings, runs: &[Run]) -> Box<dyn Reading> {
        let names = ["In this lab", DESIGNS[settings.get("design") as usize].1].map(str::to_owned);
        let announcement =
            "Your commands from the first failure onward are repeated in both designs.".to_owned();
        Box::new(Comparison::new(Failure { announcement, strike: None, outage: None }, names, runs))
    }
}

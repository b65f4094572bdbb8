//! The buttons of Hyper-V Replica and Storage Replica. The Build tab, the details and the menus all show these.
//!
//! Every copy of a VM or a volume offers the same buttons, and each command goes to the side that it needs.

mod enabling;
mod pair;
mod volume;

use lab_view::object::ObjectRef;
use lab_world::{Command, World};

pub(crate) use self::enabling::enable;
pub use self::enabling::{Enabling, receivers};
pub use self::pair::{FREQUENCIES, pair_of, state_words};
pub(crate) use self::pair::{planned_failover, reversal};
pub use self::volume::{partnership_of, status_words};
use crate::gesture::Outcome;
use crate::rehearsal::Rehearsal;
use crate::{Gesture, Part, Problem};

/// A button that fits the state of replication.
pub struct Offer {
    pub gesture: Gesture,
    /// The button is disabled while the World refuses this command.
    pub check: Command,
    pub is_rare: bool,
}

impl Offer {
    fn new(
        at: Part,
        label: &str,
        check: impl Into<Command>,
        act: impl Fn(&mut Rehearsal) -> Outcome + 'static,
    ) -> Self {
        Self { gesture: Gesture::click(at, label.to_owned(), act), check: check.into(), is_rare: false }
    }

    /// Submits one or more commands at the same instant.
    fn of_commands(at: Part, label: &str, commands: Vec<Command>, sentence: String) -> Self {
        Self::new(at, label, commands[0].clone(), move |lab| {
            commands.iter().try_for_each(|command| lab.give(command.clone()))?;
            Ok(sentence.clone())
        })
    }

    fn rare(self) -> Self {
        Self { is_rare: true, ..self }
    }
}

/// Empty for an object that is not replicated.
pub fn offers(world: &World, object: ObjectRef) -> Vec<Offer> {
    match (object, partnership_of(world, object)) {
        (ObjectRef::Vm(vm), _) if let Some((pair, _)) = pair_of(world, vm) => pair::offers(world, pair, vm),
        (_, Some(partnership)) => volume::offers(world, partnership, object),
        _ => Vec::new(),
    }
}

/// An unplanned failover. `check` is its first command.
fn failover(vm: lab_units::VmId, check: Command) -> Offer {
    Offer::new(Part::Vm(vm), "Failover", check.clone(), move |lab| {
        let commands = lab_view::recovery::failover_commands(lab.world(), lab.now(), vm);
        if commands.is_empty() {
            lab.give(check.clone())?;
            return Err(Problem::new("The cluster fails over by itself.", "Let time run."));
        }
        commands.into_iter().try_for_each(|command| lab.give(command))?;
        let serving = lab.world().replication().map_or(vm, |it| it.active_copy(vm));
        (lab.made, lab.is_worth_watching) = (Some(Part::Vm(serving)), true);
        Ok(format!("{} starts from its second copy. Newer writes are lost.", lab.world().vms[serving].name))
    })
}

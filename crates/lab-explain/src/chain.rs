//! The chain of events that leads to an event in the log. The steps of an answer come from it.

mod cloud;
mod context;
mod contributing_causes;
pub(crate) mod copies;
mod decision;
mod delay;
mod disk;
mod main_cause;
mod membership;
mod role;
mod subject;
mod upkeep;
mod votes;

use lab_kernel::{EventId, Log, Record};
use lab_units::map::Set;
use lab_view::events::{EventView, cluster_of, is_hidden, row};
use lab_world::{Event, World};

use contributing_causes::contributing_causes;
pub(crate) use main_cause::Lookback;
use main_cause::main_cause;

/// One step of a causal chain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub event: EventView,
    /// The citation of the rule behind it.
    pub rule: Option<&'static str>,
    /// The part of that rule that applied, in words.
    pub rule_text: Option<String>,
    /// Explains the delay between the cause and this step.
    pub waited: Option<String>,
    /// Whether the step is in the main chain, or in a contributing cause of the step before.
    pub further: Further,
}

/// The place of a step in an explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Further {
    /// In the main chain.
    Not,
    /// A contributing cause.
    First,
    /// A cause of that contributing cause.
    Next,
}

/// Follows an event back to its root cause. After each step come its contributing causes, and their own causes unless
/// those are already listed.
pub fn chain(world: &World, log: &Log<Record<Event>>, id: EventId) -> Vec<Step> {
    let mut listed = Set::new();
    let main = follow_causes(world, log, id, &mut listed);
    let mut steps = Vec::new();
    for record in main {
        let cause = main_cause(world, log, record);
        steps.push(build_step(world, log, record, Further::Not));
        for other in contributing_causes(
            &Lookback { world: &world.about(cluster_of(world, &record.event)), log, record },
            cause,
        ) {
            for (nth, record) in follow_causes(world, log, other, &mut listed).into_iter().enumerate() {
                let place = if nth == 0 { Further::First } else { Further::Next };
                steps.push(build_step(world, log, record, place));
            }
        }
    }
    steps
}

/// An event and its main chain of causes, the newest first.
pub(crate) fn main_chain<'a>(
    world: &World,
    log: &'a Log<Record<Event>>,
    id: EventId,
) -> Vec<&'a Record<Event>> {
    follow_causes(world, log, id, &mut Set::new())
}

/// The first event in the main chain of causes; the event itself if it has no cause.
pub(crate) fn root_cause<'a>(
    world: &World,
    log: &'a Log<Record<Event>>,
    id: EventId,
) -> Option<&'a Record<Event>> {
    main_chain(world, log, id).pop()
}

/// Follows causes back until an event has none, or its cause is already listed.
fn follow_causes<'a>(
    world: &World,
    log: &'a Log<Record<Event>>,
    id: EventId,
    listed: &mut Set<EventId>,
) -> Vec<&'a Record<Event>> {
    let mut causes = Vec::new();
    let mut next = Some(id);
    while let Some(record) = next.and_then(|id| log.get(id.0 as usize)) {
        if is_hidden(log, record) || !listed.insert(record.id) {
            break;
        }
        causes.push(record);
        // Causes are always earlier, so the walk ends.
        next = main_cause(world, log, record).filter(|cause| *cause < record.id);
    }
    causes
}

fn build_step(world: &World, log: &Log<Record<Event>>, record: &Record<Event>, further: Further) -> Step {
    let world = &world.about(cluster_of(world, &record.event));
    let past = Lookback { world, log, record };
    let cause = main_cause(world, log, record).and_then(|id| log.get(id.0 as usize));
    let description = context::describe(&past, cause);
    Step {
        rule: description.citation(),
        rule_text: description.rule_text(),
        event: row(record, description),
        waited: cause.and_then(|cause| delay::delay_sentence(&past, cause)),
        further,
    }
}

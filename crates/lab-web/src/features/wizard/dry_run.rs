//! A dry run of a wizard on a copy of the lab. It yields the console lines or the first problem.

use lab_kernel::{Engine, SimDuration};
use lab_session::Session;
use lab_shell::mirror;
use lab_units::event_log::Level;
use lab_view::events;
use lab_world::refusal::{Quantity, Refusal};
use lab_world::{Command, World};

use super::{Entries, Problem, Todo, Wizard};

/// No wizard gives more commands than this: the largest guest cluster on the largest cluster of hosts.
pub(super) const MAX_COMMANDS: usize = 2_048;
/// The timeout for a wait.
pub(super) const LONGEST_WAIT: SimDuration = SimDuration::from_secs(600);
/// Calendar entries handled while a rehearsal waits, at most.
const MAX_STEPS: u64 = 200_000;

/// How a rehearsal went.
#[derive(Clone, Debug, PartialEq, Default)]
pub(crate) struct DryRun {
    /// The console line of each accepted command, below that of the wait that it needs.
    pub(crate) lines: Vec<String>,
    /// The field and what is wrong with it.
    pub(crate) problem: Option<(&'static str, Problem)>,
    /// What the commands would cost, although they are accepted.
    pub(crate) warning: Option<String>,
}

/// Tries a wizard on a copy of the lab. Without `to_end`, it stops at the first wait.
pub(crate) fn run_dry(session: &Session, wizard: &Wizard, entries: &Entries, to_end: bool) -> DryRun {
    let mut copy = session.fork();
    let mut done = Vec::new();
    let mut out = DryRun::default();
    let mut last_command = copy.now();
    while done.len() < MAX_COMMANDS {
        match wizard.todo(copy.model(), entries, &done) {
            Todo::Do(field, command) => {
                let line = mirror::line(copy.model(), &command);
                out.warning = out.warning.or_else(|| super::forced_start::lost_roles(copy.model(), &command));
                if let Err(refusal) = copy.submit(command.clone()) {
                    let field = field_of(&refusal).filter(|it| entries.answer(it).is_some()).unwrap_or(field);
                    out.problem = Some((field, Problem::from(&refusal)));
                    break;
                }
                let waited = copy.now().since(std::mem::replace(&mut last_command, copy.now()));
                out.lines.push(after_wait(waited, line));
                done.push(command);
            }
            Todo::Wrong(field, problem) => {
                out.problem = Some((field, problem));
                break;
            }
            Todo::Wait(what) => {
                if !to_end {
                    break;
                }
                if !advance_while_waiting(&mut copy, wizard, entries, &done) {
                    out.problem = Some(("", foreseen_problem(&copy, session.log().len(), what)));
                    break;
                }
            }
            Todo::Done => break,
        }
    }
    out
}

/// The console covers a shorter wait by itself.
fn after_wait(waited: SimDuration, line: String) -> String {
    match waited.as_millis() / 1_000 {
        0 => line,
        seconds => format!("{}\n{line}", mirror::wait(SimDuration::from_secs(seconds + 1))),
    }
}

/// Advances time until the wizard stops waiting.
fn advance_while_waiting(
    copy: &mut Engine<World>,
    wizard: &Wizard,
    entries: &Entries,
    done: &[Command],
) -> bool {
    let limit = (copy.now() + LONGEST_WAIT, copy.steps() + MAX_STEPS);
    while matches!(wizard.todo(copy.model(), entries, done), Todo::Wait(_)) {
        let Some(next) = copy.next_due().filter(|next| *next <= limit.0) else { return false };
        if copy.steps() >= limit.1 {
            return false;
        }
        copy.advance_to(next, limit.1 - copy.steps());
    }
    true
}

/// The events of the copy never reach the lab, so the last warning among them is quoted.
fn foreseen_problem(copy: &Engine<World>, first_event: usize, what: &str) -> Problem {
    let mut events = copy.log().iter_from(first_event).map(|record| &record.event);
    let why = events.rfind(|event| event.filing().level != Level::Information);
    Problem::new(
        format!("The wizard would time out after ten minutes of waiting until {what}."),
        why.map(|event| events::sentence(copy.model(), event)).unwrap_or_default(),
    )
}

/// The message for a wait that timed out.
pub(super) fn timeout_problem(what: &str) -> Problem {
    Problem::new(
        format!("The wizard timed out after ten minutes of waiting until {what}."),
        "Open Events to see why.",
    )
}

/// The field that this kind of refusal belongs to, regardless of the command.
pub(super) fn field_of(refusal: &Refusal) -> Option<&'static str> {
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

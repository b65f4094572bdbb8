//! Reads the commands of a run as the learner knows them.

use lab_cluster::Order;
use lab_kernel::SimDuration;
use lab_session::{Entry, Session};
use lab_shell::mirror;
use lab_view::text::{listed, span};
use lab_world::command::VmAction;
use lab_world::{Command, World};

use crate::format::clause::Occurrence;

/// A start that follows a stop within this time belongs to it.
const RESTART_PAUSE: SimDuration = SimDuration::from_secs(1);

/// After a longer pause between two commands, a checkpoint may be the shorter way to the second.
const LONGEST_REPLAY: SimDuration = SimDuration::from_secs(600);

/// The console lines of runs that have one start. Each takes a replay to its moment, so it is kept.
#[derive(Default)]
pub(crate) struct RecordedLines {
    known: Vec<(Entry<Command>, Option<RecordedLine>)>,
    /// The lab after this many of those commands, so that the next replay goes on from there.
    replayed: Option<(usize, Session)>,
}

/// A command with the names and hosts of its own moment.
#[derive(Clone)]
pub(crate) struct RecordedLine {
    pub(crate) text: String,
    /// A stored lesson may know the start or stop of a shared volume as that of its group.
    pub(crate) alias: Option<String>,
}

impl RecordedLines {
    /// The lines from this place in the journal up to now.
    pub(crate) fn since(&mut self, session: &Session, first: usize) -> Vec<RecordedLine> {
        let mut lines = Vec::new();
        for (place, entry) in session.journal()[..session.played()].iter().enumerate() {
            if self.known.get(place).is_none_or(|(known, _)| known != entry) {
                self.known.truncate(place);
                self.known.push((entry.clone(), None));
                self.replayed.take_if(|(count, _)| *count > place);
            }
            if place >= first {
                let line = self.known[place].1.take().unwrap_or_else(|| self.replay(session, place));
                lines.push(self.known[place].1.insert(line).clone());
            }
        }
        lines
    }

    fn replay(&mut self, session: &Session, place: usize) -> RecordedLine {
        let Entry { time, command } = &session.journal()[place];
        let mut lab = match self.replayed.take() {
            Some((count, lab)) if count == place && time.since(lab.now()) <= LONGEST_REPLAY => lab,
            _ => Session::of(session.start(), session.before_command(place)),
        };
        lab.advance_to(*time, u64::MAX);
        let line = RecordedLine::of(lab.world(), command);
        lab.replay((**command).clone());
        self.replayed = Some((place + 1, lab));
        line
    }
}

impl RecordedLine {
    fn of(world: &World, command: &Command) -> Self {
        let text = mirror::line(world, command);
        let alias = match command.inner() {
            Command::Cluster(Order::Online(group) | Order::Offline(group))
            | Command::ClusterAt { order: Order::Online(group) | Order::Offline(group), .. }
                if world.csvs.values().any(|it| it.group == *group) =>
            {
                Some(text.replacen("-ClusterResource", "-ClusterGroup", 1))
            }
            _ => None,
        };
        Self { text, alias }
    }
}

/// Whether the command at this place is the stop of a restart. `Restart-VM` and `Start-ClusterNode -ForceQuorum` are
/// recorded as a stop and a start, and a saved run does not say which line gave them.
pub(crate) fn begins_restart(session: &Session, place: usize) -> bool {
    let Some([stop, start, ..]) = session.journal()[..session.played()].get(place..) else { return false };
    let is_pair = match (stop.command.inner(), start.command.inner()) {
        (Command::StopService(stopped), Command::StartService { host, .. }) => stopped == host,
        (Command::Vm { vm, action: VmAction::TurnOff }, Command::Cluster(Order::Online(group))) => {
            session.world().vms.get(*vm).is_some_and(|vm| vm.group == Some(*group))
        }
        (
            &Command::Vm { vm, action: VmAction::TurnOff },
            &Command::Vm { vm: started, action: VmAction::Start },
        ) => vm == started,
        _ => false,
    };
    is_pair && start.time.since(stop.time) <= RESTART_PAUSE
}

/// Quotes a banned command.
pub(crate) fn describe_banned_command(session: &Session, place: usize, line: &str) -> String {
    if begins_restart(session, place) {
        format!(
            "This goal does not allow “{line}”, which was the first part of your restart. Undo the start and the stop."
        )
    } else {
        format!("This goal does not allow “{line}”. Undo that command.")
    }
}

/// Quotes a command that was given before the lab was ready for it.
pub(crate) fn describe_early_command(which: Occurrence, line: &str) -> String {
    let advice = match which {
        Occurrence::First => "Undo that command, or start this step again.",
        Occurrence::Last => "Repeat it once the lab is ready.",
    };
    format!("“{line}” came too early. {advice}")
}

/// The last thing that a check did to its copy: `60 s after a crash of G2`. Other commands than failures and moves may
/// be part of the answer, so they are not told.
pub(crate) fn describe_trial(copy: &Session) -> Option<String> {
    let (world, last) = (copy.world(), copy.journal().last()?);
    let names = |hosts: &[_]| listed(hosts.iter().map(|host| world.host_name(*host).to_string()).collect());
    let what = match last.command.inner() {
        Command::Vm { vm, action: VmAction::TurnOff } => format!("a crash of {}", world.vms.get(*vm)?.name),
        Command::CutPower(hosts) => format!("a power cut to {}", names(hosts)),
        Command::Restart(host) => format!("a restart of {}", world.host_name(*host)),
        Command::Inject(fault) => format!("the fault “{}”", fault.kind().title),
        Command::Cluster(Order::Move { .. }) => "a move".to_owned(),
        Command::Cluster(Order::Drain { .. } | Order::Pause { drain: true, .. }) => "a drain".to_owned(),
        _ => return None,
    };
    Some(format!("{} after {what}", span(copy.now().since(last.time))))
}

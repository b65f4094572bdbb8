//! The moments of a run that the time slider marks: commands, failures and recoveries.

use lab_cluster::ClusterEvent;
use lab_kernel::{Record, SimDuration, SimTime};
use lab_session::Session;
use lab_units::map::Set;
use lab_units::{HostId, VmId};
use lab_view::record::{node_name, target_name};
use lab_world::event::{LAB, Level, VmStop};
use lab_world::fault::FaultTarget;
use lab_world::{Command, Event, World};

use crate::state::lab::Lab;

/// A log or journal that has grown by more than this is read only at its end, so that reading fits into a frame.
const MAX_NEW_RECORDS: usize = 50_000;
const MAX_NEW_COMMANDS: usize = 500;
/// Beyond this number, only the most important of neighbouring marks is kept.
const MAX_MARKS: usize = 1_000;
/// Events of one kind that are this close share a mark.
const SAME_MOMENT: SimDuration = SimDuration::from_secs(1);

/// In the order in which marks get room for their labels.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    /// What a command has done, which reads better than its console line.
    Action,
    Command,
    Failure,
    Recovery,
    /// An error that has no label of its own.
    Error,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Mark {
    pub time: SimTime,
    pub kind: Kind,
    /// `{}` stands for the first subject.
    template: &'static str,
    subjects: Set<String>,
}

impl Mark {
    pub(super) fn new(time: SimTime, (kind, template, subject): Words) -> Mark {
        Mark { time, kind, template, subjects: [subject].into_iter().collect() }
    }

    pub(super) fn label(&self) -> String {
        let text = self.template.replace("{}", self.subjects.iter().next().map_or("", String::as_str));
        match self.subjects.len() {
            1 => text,
            count => format!("{text} (+{})", count - 1),
        }
    }
}

/// The kind, template and subject of a mark.
type Words = (Kind, &'static str, String);

/// The marks of the shown branch. Each record is read once, and its mark stays when time is rewound.
#[derive(Default)]
pub(super) struct Marks {
    /// The lab, its origin and its branch.
    of: Option<(u64, SimTime, String)>,
    /// The number of records that were read, and the last of them.
    records: (usize, Option<Record<Event>>),
    /// The same for commands.
    commands: (usize, Option<Command>),
    /// In the order of time.
    all: Vec<Mark>,
}

impl Marks {
    pub(super) fn all(&self) -> &[Mark] {
        &self.all
    }

    pub(super) fn catch_up(&mut self, lab: &Lab) {
        let session = &lab.session;
        let of = Some((lab.stamp().0, session.origin(), lab.branch()));
        if self.of != of || !self.is_continued_by(session) {
            *self = Marks { of, ..Marks::default() };
        }
        let (world, log, played) = (session.world(), session.log(), session.played());
        let first = self.commands.0.max(played.saturating_sub(MAX_NEW_COMMANDS));
        for entry in session.journal().iter().take(played).skip(first) {
            self.add(entry.time, (Kind::Command, "{}", lab_shell::mirror::line(world, &entry.command)));
            self.commands = (played, Some(Command::clone(&entry.command)));
        }
        let first = self.records.0.max(session.events_at_origin());
        if first < log.len() {
            for record in log.iter_from(first.max(log.len().saturating_sub(MAX_NEW_RECORDS))) {
                if let Some(words) = describe_event(world, &record.event) {
                    self.add(record.time, words);
                }
            }
            self.records = (log.len(), log.get(log.len() - 1).cloned());
        }
        if self.all.len() > MAX_MARKS {
            self.thin_out(session.horizon().since(session.origin()));
        }
    }

    /// A branch can be replaced by another of the same name.
    fn is_continued_by(&self, session: &Session) -> bool {
        let command = session.journal().get(self.commands.0.wrapping_sub(1)).map(|entry| &*entry.command);
        let has_record = |last: &Record<Event>| {
            session.log().get(self.records.0 - 1).map_or(last.time >= session.now(), |it| it == last)
                && last.time <= session.horizon()
        };
        command == self.commands.1.as_ref() && self.records.1.as_ref().is_none_or(has_record)
    }

    fn add(&mut self, time: SimTime, words: Words) {
        let at = self.all.partition_point(|mark| mark.time <= time);
        let mut recent = self.all[..at].iter_mut().rev().take_while(|it| time.since(it.time) < SAME_MOMENT);
        match recent.find(|it| it.template == words.1 && it.kind != Kind::Command) {
            Some(mark) => _ = mark.subjects.insert(words.2),
            None => self.all.insert(at, Mark::new(time, words)),
        }
    }

    fn thin_out(&mut self, length: SimDuration) {
        let slot_ns = length.as_nanos() / (MAX_MARKS as u64 / 2) + 1;
        self.all.dedup_by(|next, kept| {
            let is_same_slot = next.time.as_nanos() / slot_ns == kept.time.as_nanos() / slot_ns;
            if is_same_slot && next.kind < kept.kind {
                std::mem::swap(next, kept);
            }
            is_same_slot
        });
    }
}

fn describe_event(world: &World, event: &Event) -> Option<Words> {
    use Kind::{Action, Failure, Recovery};
    let host = |id: &HostId| world.host_name(*id).to_string();
    let vm = |id: &VmId| target_name(world, FaultTarget::Vm(*id));
    let moved = |id| world.migrations.get(id).map(|migration| vm(&migration.vm));
    Some(match event {
        Event::PowerCut(id) => (Action, "{} loses power", host(id)),
        Event::StopError(id) => (Action, "{} crashes", host(id)),
        Event::HostShuttingDown(id) => (Action, "{} shuts down", host(id)),
        Event::HostStarting(id) => (Action, "{} boots", host(id)),
        Event::NetworkCut { network, .. } => {
            (Action, "{} is cut", target_name(world, FaultTarget::Network(*network)))
        }
        Event::NetworkMended(id) => (Action, "{} is repaired", target_name(world, FaultTarget::Network(*id))),
        Event::NicEnabled { nic, enabled } => {
            let template = if *enabled { "{} is connected" } else { "{} is disconnected" };
            (Action, template, target_name(world, FaultTarget::Nic(*nic)))
        }
        // A momentary fault logs its effect, such as a power cut.
        Event::FaultInjected(fault) if !fault.kind().momentary => {
            (Action, "Fault: {}", target_name(world, fault.target))
        }
        Event::FaultCleared(fault) => (Action, "Repaired: {}", target_name(world, fault.target)),
        Event::MigrationStarted { vm: id, .. } | Event::StorageMoveStarted { vm: id, .. } => {
            (Action, "{} starts moving", vm(id))
        }
        Event::MigrationCompleted { migration, .. } => (Recovery, "{} has moved", moved(*migration)?),
        Event::StorageMoved(id) => (Recovery, "{} has moved", vm(id)),
        Event::MigrationFailed { migration, .. } => (Failure, "{} fails to move", moved(*migration)?),
        Event::VmStarted { vm: id, .. } => (Recovery, "{} starts", vm(id)),
        Event::VmStartFailed { vm: id, .. } => (Failure, "{} fails to start", vm(id)),
        Event::VmStopped { vm: id, why, .. } if *why != VmStop::MovedAway => (Failure, "{} stops", vm(id)),
        Event::VmCritical { vm: id, critical: true, .. } => (Failure, "{} loses its disk", vm(id)),
        Event::Cluster { host: reporter, note } => {
            let node = |id| node_name(&world.about(world.cluster_of(*reporter)), id);
            match note {
                ClusterEvent::NodeIsolated(id) => (Failure, "{} is isolated", node(*id)),
                ClusterEvent::NodeRemoved(id) => (Failure, "{} is missing", node(*id)),
                ClusterEvent::NodeQuarantined(id) => (Failure, "{} is quarantined", node(*id)),
                ClusterEvent::NodeJoined(id) => (Recovery, "{} joins", node(*id)),
                ClusterEvent::QuorumLost { .. } => (Failure, "{} loses quorum", host(reporter)),
                _ => return other_error(event),
            }
        }
        _ => return other_error(event),
    })
}

fn other_error(event: &Event) -> Option<Words> {
    let filing = event.filing();
    (filing.level >= Level::Error && filing.source != LAB).then(|| (Kind::Error, "Error", String::new()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::route::Route;

    fn read(marks: &mut Marks, lab: &Lab) -> Vec<Mark> {
        marks.catch_up(lab);
        marks.all.clone()
    }

    fn failed_over() -> Lab {
        let mut lab = Lab::open(&Route::Free).expect("a free lab opens");
        lab.session.advance_by(SimDuration::from_secs(2));
        lab.submit(Command::CutPower(vec![HostId(0)])).expect("it has power");
        lab.session.advance_by(SimDuration::from_secs(400));
        lab
    }

    #[test]
    fn timeline_marks_each_stage_of_a_failover() {
        let labels: Vec<_> = read(&mut Marks::default(), &failed_over()).iter().map(Mark::label).collect();
        for label in ["HV1 loses power", "HV1 is isolated", "SQL1 starts (+1)"] {
            assert!(labels.iter().any(|it| it == label), "{label} in {labels:?}");
        }
    }

    #[test]
    fn marks_survive_a_rewind_but_are_removed_by_undo() {
        let (mut lab, mut marks) = (failed_over(), Marks::default());
        let all = read(&mut marks, &lab);
        lab.seek(lab.session.origin()).at_once(&mut lab);
        assert_eq!(read(&mut marks, &lab), all);
        lab.session.advance_to(lab.session.horizon(), u64::MAX);
        assert_eq!(read(&mut marks, &lab), all);
        lab.undo().expect("a command was given").at_once(&mut lab);
        assert_eq!(read(&mut marks, &lab), []);
    }

    #[test]
    fn thinning_keeps_the_most_important_of_close_marks() {
        let mut marks = Marks::default();
        for second in 0..5_000 {
            let kind = if second == 2_503 { Kind::Action } else { Kind::Error };
            marks.all.push(Mark::new(SimTime::from_nanos(second * 1_000_000_000), (kind, "", String::new())));
        }
        marks.thin_out(SimDuration::from_secs(5_000));
        assert!(marks.all.len() < MAX_MARKS && marks.all.iter().any(|mark| mark.kind == Kind::Action));
    }
}

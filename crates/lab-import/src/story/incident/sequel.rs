//! Decides whether later lines continue an incident. That they name the same nodes, roles or disks proves little, because
//! most faults and all planned work touch those.

use super::Group;
use crate::story::*;

/// Some lines, and the exits and causes that they show by themselves.
pub(super) struct Part<'a> {
    lines: Vec<Entry<'a>>,
    left: Vec<Absence>,
    causes: Vec<Cause>,
}

impl<'a> Part<'a> {
    pub(super) fn of(all: &Timeline<'a>, group: &Group<'a>) -> Self {
        let lines = timeline::excerpt(&group.entries);
        let timeline = Timeline::of_incident(all.findings, all.nodes, &lines);
        let (causes, left) = (causes::all(&timeline), timeline.left.clone());
        drop(timeline);
        Self { lines, left, causes }
    }

    fn faults(&self) -> impl Iterator<Item = &Cause> {
        self.causes.iter().filter(|it| !it.is_work())
    }

    /// Without those that only stopped for lack of quorum.
    fn lost_nodes(&self) -> usize {
        let lost = self.left.iter().filter(|it| it.exit != Exit::InOrder).map(|it| &it.node);
        distinct(lost.filter(|node| self.faults().any(|it| it.on.contains(node)))).len()
    }

    /// Whether this is neither a fault of `earlier` again, nor more of its work, nor harm that it may have prepared.
    pub(super) fn starts_new_incident(&self, earlier: &Part<'_>) -> bool {
        let is_work = |it: &Cause| it.root_cause.is_of_work();
        let is_news = match self.faults().next() {
            Some(new) if !is_work(new) => {
                (self.lost_nodes() > 0) != (earlier.lost_nodes() > 0)
                    || !earlier.faults().any(|old| is_repeat(old, new))
            }
            _ => {
                (!self.left.is_empty() || self.lines.iter().has(NodePaused))
                    && !earlier.causes.iter().any(is_work)
            }
        };
        is_news
            && !self.may_lack_copies(earlier)
            && earlier.faults().next().is_some()
            && earlier.left.iter().all(|it| earlier.is_back(it))
            && !self.may_need(earlier)
    }

    /// Whether both begin with the same fault.
    pub(super) fn repeats(&self, earlier: &Part<'_>) -> bool {
        let firsts = earlier.faults().next().zip(self.faults().next());
        firsts.is_some_and(|(old, new)| old.root_cause == new.root_cause && is_repeat(old, new))
    }

    /// Whether a fault of `earlier` may have lasted, and could explain this harm.
    pub(super) fn may_need(&self, earlier: &Part<'_>) -> bool {
        earlier.faults().any(|it| !earlier.is_over(it) && self.may_follow_from(it))
    }

    /// No known line says when copies were repaired. A node that is back is assumed not to matter if two more are lost.
    fn may_lack_copies(&self, earlier: &Part<'_>) -> bool {
        let has_lost_drive = earlier.faults().any(|it| it.root_cause.is_storage_cause())
            && earlier.lines.iter().any(|it| it.is_of_drive());
        self.lines.iter().any(copies::is_loss)
            && (has_lost_drive || !earlier.left.is_empty() && self.lost_nodes() < 2)
    }

    /// Whether a fault that still lasted could have done this harm. A System log shows the end of few faults.
    fn may_follow_from(&self, fault: &Cause) -> bool {
        let has_failure = self.lines.iter().has(MOVES)
            || self.lines.iter().has([CsvLost, DiskMissing, ResourceError])
            || self.lines.iter().any(|it| it.is(ROLES) && !is_of_witness(it));
        let is_stop = |it: &Cause| matches!(it.root_cause, RootCause::PowerLost | RootCause::ServiceEnded);
        let may_be_cut_off =
            self.left.iter().any(|it| it.exit != Exit::InOrder) && !self.faults().all(is_stop);
        match fault.root_cause {
            RootCause::WitnessLost => self.lines.iter().has([QuorumLostHere, FormFailed]),
            // Redirected access shows that some node reaches the disks again.
            RootCause::StorageDown
                if self.lines.iter().first_of(STORAGE).is_some_and(|it| it.is(CsvRedirected)) =>
            {
                false
            }
            kind if kind.is_of_network() => has_failure || may_be_cut_off,
            RootCause::StoragePath | RootCause::StorageDown => {
                has_failure || self.lines.iter().has(WITNESS_AWAY)
            }
            RootCause::RoleFailed => has_failure,
            _ => false,
        }
    }

    /// A System log shows no join, only the start of the service. A node without quorum waits for that of another.
    fn is_back(&self, exit: &Absence) -> bool {
        let kinds = [ServiceRunning, ServiceStopped, ServiceCrashed, JoinFailed, FormFailed];
        let last = self.lines.iter().rfind(|it| {
            exit.at < it.at && it.is(kinds) && (it.writer == exit.node || exit.exit == Exit::QuorumLost)
        });
        exit.back.is_some() || exit.quarantine.is_none() && last.is_some_and(|it| it.is(ServiceRunning))
    }

    fn is_over(&self, fault: &Cause) -> bool {
        let is_online_again = || {
            let kinds = [ResourceOnline, ResourceFailed, RoleGivenUp, CsvLost, DiskMissing];
            self.lines.iter().rfind(|it| it.is(kinds)).is_some_and(|it| it.is(ResourceOnline))
        };
        fault.until.is_some()
            || match fault.root_cause {
                RootCause::RoleFailed | RootCause::StorageDown => is_online_again(),
                _ => fault.claim.facts.iter().all(|it| self.lines[*it].is_of_drive()),
            }
    }
}

fn is_repeat(old: &Cause, new: &Cause) -> bool {
    let is_same_thing = old.on == new.on || old.on.iter().any(|it| new.on.contains(it));
    is_same_thing && old.root_cause.is_storage_cause() == new.root_cause.is_storage_cause()
}

//! Reports the local groups to the leader: all of them after an install, and the differences at each resync.

use std::sync::Arc;

use lab_units::map::Map;
use lab_units::{GroupId, NodeId};

use crate::database::{GroupState, Tag};
use crate::hosting::colocated::ColocatedVm;
use crate::hosting::{Hosting, LocalState};
use crate::io::{Output, VmFailure};
use crate::message::{Message, Request};
use crate::running::Running;

/// A database version and the local groups that were found to agree with it.
#[derive(PartialEq, Eq)]
pub(super) struct Agreed {
    version: Tag,
    local: Map<GroupId, LocalState>,
}

impl Running {
    /// Reports the local groups to the leader, once lost nodes are fenced off this node's disks.
    pub(crate) fn report_hosting(&mut self, out: &mut Vec<Output>) {
        if self.disks.is_fencing() {
            return;
        }
        let Some((leader, epoch)) = self.current_leader().zip(self.membership.view().map(|view| view.epoch))
        else {
            return;
        };
        let counts = |id: &GroupId, local: &LocalState| local.runs() || self.owner_of(*id) == Some(self.me);
        let groups = self
            .hosting
            .local
            .iter()
            .filter(|(id, local)| counts(id, local))
            .map(|(id, local)| (*id, local.state()))
            .collect();
        self.report_start_options(out);
        self.report_memory_use(out);
        if !self.unreachable_disks.is_empty() {
            self.report_unreachable_disks(out);
        }
        // The leader must know of these before it has heard everyone, or it would move or start a group wrongly.
        let (urgent, waiting): (Vec<Request>, Vec<Request>) = self
            .waiting
            .drain(..)
            .partition(|request| matches!(request, Request::MoveFailed { .. } | Request::StoppedInside(..)));
        urgent.into_iter().for_each(|request| self.send_request(request, out));
        if self.leaving {
            self.send_request(Request::Leave, out);
        }
        self.send(leader, Message::Hosting { epoch, groups, memory: self.memory }, out);
        for request in waiting {
            // The report above already contains the current states.
            if !matches!(request, Request::State { .. }) {
                self.send_request(request, out);
            }
        }
        let handing: Vec<(GroupId, NodeId)> = self
            .hosting
            .local
            .iter()
            .filter_map(|(id, local)| match local {
                LocalState::HandingOver(to) => Some((*id, *to)),
                _ => None,
            })
            .collect();
        for (group, to) in handing {
            self.send_request(Request::HandOver { group, to }, out);
        }
        self.send_order(out);
    }

    /// True if exactly the groups that the database has online here are running, and none is in transition. The result
    /// is remembered, so that idle VMs need no look-up at each resync.
    fn check_agreement(&mut self) -> bool {
        let Hosting { local, colocated, incoming, agreed, .. } = &mut self.hosting;
        if !incoming.is_empty() || colocated.values().any(|state| *state == ColocatedVm::Off) {
            return false;
        }
        if agreed.0.as_ref().is_some_and(|agreed| agreed.version == self.db.tag && agreed.local == *local) {
            return true;
        }
        let active =
            self.db.owned().iter().map(|id| (id, &self.db.groups[id])).filter(|(_, group)| !group.is_down());
        let agrees = local.values().all(|state| *state == LocalState::Running)
            && active
                .map(|(id, group)| (id, group.state))
                .eq(local.keys().map(|id| (id, GroupState::Online)));
        agreed.0 = agrees.then(|| Arc::new(Agreed { version: self.db.tag, local: local.clone() }));
        agrees
    }

    /// Reports again every difference between the local groups and the database.
    pub(crate) fn repeat_reports(&mut self, out: &mut Vec<Output>) {
        if self.check_agreement() {
            return;
        }
        let local: Vec<(GroupId, LocalState)> =
            self.hosting.local.iter().map(|(id, local)| (*id, *local)).collect();
        for (id, local) in local {
            self.repeat_report(id, local, out);
        }
        self.report_stopped_vms_again(out);
        // Both lists are sorted and mostly equal, so merge them.
        let mut here = self.hosting.local.keys().peekable();
        let missing = self.db.owned().iter().filter(|id| {
            while here.next_if(|other| other < id).is_some() {}
            here.peek() != Some(id)
        });
        let missing: Vec<(GroupId, GroupState)> =
            missing.filter_map(|id| Some((*id, self.state_of(*id)?))).collect();
        for (id, state) in missing {
            let unanswered = self.reported_failures.get(&id).filter(|(tag, _)| *tag == self.db.tag);
            match state {
                // Another start would escape the restart policy.
                GroupState::OnlinePending if unanswered.is_some() => {
                    self.repeat_failure(id, unanswered.and_then(|it| it.1), out)
                }
                GroupState::Online => self.repeat_failure(id, None, out),
                GroupState::OnlinePending | GroupState::OfflinePending => self.drive(id, out),
                GroupState::Moving | GroupState::Offline | GroupState::Failed => (),
            }
        }
        let ready: Vec<(GroupId, NodeId)> = self
            .hosting
            .incoming
            .iter()
            .filter(|(_, incoming)| incoming.ready)
            .map(|(id, incoming)| (*id, incoming.from))
            .collect();
        for (id, from) in ready {
            self.send(from, Message::MigrateReady(id), out);
        }
    }

    fn repeat_failure(&mut self, group: GroupId, failure: Option<VmFailure>, out: &mut Vec<Output>) {
        self.send_request(Request::StillFailed { group, failure, seen: self.db.tag }, out);
    }

    fn repeat_report(&mut self, id: GroupId, local: LocalState, out: &mut Vec<Output>) {
        let group = self.db.groups.get(&id);
        let mine = group.is_some_and(|group| group.owner == self.me);
        match (local, group.map(|group| group.state)) {
            (LocalState::Running, Some(_)) if !mine => {
                let to = self.me;
                self.send_request(Request::Moved { group: id, to }, out);
            }
            (LocalState::Running, Some(GroupState::Moving)) => {
                self.send_request(Request::State { group: id, state: GroupState::Online }, out);
            }
            (
                LocalState::Running | LocalState::Partial,
                Some(GroupState::OnlinePending | GroupState::OfflinePending),
            ) => self.drive(id, out),
            // The VM may also have failed during a live migration.
            (LocalState::Partial, Some(GroupState::Online | GroupState::Moving)) if mine => {
                self.repeat_failure(id, None, out);
            }
            (LocalState::HandingOver(to), Some(_)) if mine => {
                self.send_request(Request::HandOver { group: id, to }, out)
            }
            (LocalState::Stopping(Some(_)), Some(GroupState::Online)) if mine => {
                self.send_request(Request::State { group: id, state: GroupState::OfflinePending }, out);
            }
            (LocalState::Offering(to), Some(_)) => {
                if let Some(vm) = self.vm_of(id) {
                    self.send(to, Message::MigrateOffer { group: id, vm }, out);
                }
            }
            (LocalState::Moving(_), Some(GroupState::Online)) if mine => {
                self.send_request(Request::State { group: id, state: GroupState::Moving }, out);
            }
            (
                LocalState::Running
                | LocalState::Partial
                | LocalState::Moving(_)
                | LocalState::Stopping(_)
                | LocalState::HandingOver(_)
                | LocalState::Taking
                | LocalState::Mounting
                | LocalState::Starting,
                _,
            )
            | (LocalState::Offering(_), None) => (),
        }
    }
}

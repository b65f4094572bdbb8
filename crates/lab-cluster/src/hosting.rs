//! Groups on the node that owns them: a state machine driven by the database.
//!
//! ```text
//!                   disk: Taking -> Mounting                                  +--(live)--> Offering -> Moving -> gone
//!   OnlinePending <                          > Running --(OfflinePending)-----+
//!                   VM:   Starting                                            +--(quick)-> Stopping -> HandingOver
//! ```
//! The leader records each group's owner and target state in the database. The owner acts on that and reports the
//! result. Disks start before VMs, and VMs start by priority (facts: roles §4).

mod colocated;
mod migration;
mod report;
pub(crate) mod service;

use std::sync::Arc;

use lab_units::map::{Map, Set};
use lab_units::{GroupId, LunId, NodeId, VmId};

use crate::database::index::{RANKS, start_rank};
use crate::database::{Change, Group, GroupKind, GroupState};
use crate::hosting::colocated::ColocatedVm;
use crate::hosting::migration::Incoming;
use crate::hosting::service::ServiceOrder;
use crate::io::{ClusterEvent, DiskCommand, MoveKind, Output, VmFailure, VmOrder, VmReport};
use crate::message::{Message, Request};
use crate::running::{Derived, Running, log_event};

/// The state of a group on this node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum LocalState {
    /// The disk is being reserved.
    Taking,
    Mounting,
    /// The hypervisor is starting the VM.
    Starting,
    Running,
    /// One of its VMs has failed; its disks and the other VMs are still here.
    Partial,
    /// The group is being saved or dismounted, before it moves to the given node, if any.
    Stopping(Option<NodeId>),
    /// The group has stopped here, and the leader was asked to assign it to the given node.
    HandingOver(NodeId),
    /// Another node was asked to take the running VM.
    Offering(NodeId),
    /// The running VM is copied to another node.
    Moving(NodeId),
}

impl LocalState {
    pub(crate) fn runs(self) -> bool {
        matches!(self, Self::Running | Self::Partial | Self::Offering(_) | Self::Moving(_))
    }

    /// The corresponding state in the database.
    pub(crate) fn state(self) -> GroupState {
        match self {
            Self::Taking | Self::Mounting | Self::Starting => GroupState::OnlinePending,
            Self::Running | Self::Offering(_) => GroupState::Online,
            Self::Stopping(_) | Self::HandingOver(_) => GroupState::OfflinePending,
            Self::Moving(_) => GroupState::Moving,
            Self::Partial => GroupState::Failed,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Hosting {
    /// The groups that are running, starting or stopping on this node.
    local: Map<GroupId, LocalState>,
    /// The local VMs that share a group with their disks.
    colocated: Map<VmId, ColocatedVm>,
    /// Groups whose service was started here.
    services: Set<GroupId>,
    /// Groups that are to come online here and wait for groups of a higher rank.
    queued: Set<GroupId>,
    /// VMs about to arrive.
    incoming: Map<GroupId, Incoming>,
    /// A view is being entered. State reports are suppressed, because one message will carry them all.
    resuming: bool,
    /// VMs found on this host when the service started: they outlived its last membership.
    survivors: Set<VmId>,
    agreed: Derived<Option<Arc<report::Agreed>>>,
}

impl Hosting {
    /// The local state of a group; `None` if nothing of it is here.
    pub(crate) fn state(&self, id: GroupId) -> Option<LocalState> {
        self.local.get(&id).copied()
    }

    /// True if none of the changed groups is here or on its way here, and no group here waits for its turn.
    pub(crate) fn ignores(&self, changes: &[Change]) -> bool {
        let is_elsewhere = |id| self.local.get(&id).is_none() && self.incoming.get(&id).is_none();
        self.queued.is_empty() && changes.iter().filter_map(Change::group).all(is_elsewhere)
    }
}

impl Running {
    /// Brings the local state of a group into line with the database.
    pub(crate) fn drive(&mut self, id: GroupId, out: &mut Vec<Output>) {
        self.drive_group(id, out);
        if self.db.groups.get(&id).is_some_and(|group| !matches!(group.kind, GroupKind::Vm(..))) {
            self.update_registration(id, out);
            self.take_missing_disk(id, out);
        }
    }

    fn drive_group(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let Some(group) = self.db.groups.get(&id) else { return self.forget_group(id, out) };
        if group.kind == GroupKind::Core {
            return;
        }
        let (owner, state) = (group.owner, group.state);
        let (is_preempted, how) = (group.waits.is_some(), group.policy.offline_action());
        self.drive_incoming(id, owner, state, out);
        if owner != self.me {
            self.hosting.queued.remove(&id);
            return self.on_owner_changed(id, owner, out);
        }
        let mut local = self.hosting.state(id);
        // No node took the group, so it stays here.
        if matches!(local, Some(LocalState::HandingOver(_))) && state != GroupState::OfflinePending {
            self.hosting.local.remove(&id);
            local = None;
        }
        match (state, local) {
            // A disk that is online has just been given a service, which has further disks.
            (GroupState::OnlinePending | GroupState::Online, Some(LocalState::Running))
                if self.is_service(id) && self.missing_disk(id).is_some() =>
            {
                self.take_disks(id, out)
            }
            (GroupState::OnlinePending, None) => {
                self.hosting.queued.insert(id);
                self.start_if_next_in_order(id, out);
            }
            (GroupState::OnlinePending, Some(LocalState::Running | LocalState::Partial)) => {
                self.start_remaining_resources(id, out)
            }
            (GroupState::OnlinePending, Some(LocalState::Starting)) if self.may_hold_disk(id) => {
                self.start_remaining_resources(id, out);
            }
            (GroupState::OfflinePending, Some(LocalState::Running)) if is_preempted => {
                self.hosting.queued.insert(id);
                self.start_if_next_in_order(id, out);
            }
            (GroupState::OfflinePending, Some(LocalState::Running | LocalState::Partial)) => {
                self.take_offline(id, None, how, out)
            }
            // A disk that is online has just been given a service.
            (GroupState::Online, Some(LocalState::Running)) => _ = self.start_service(id, out),
            (GroupState::OfflinePending, None) => {
                self.hosting.queued.remove(&id);
                self.report_state(id, GroupState::Offline, out);
            }
            (GroupState::Offline | GroupState::Failed, None) => {
                self.hosting.queued.remove(&id);
            }
            (GroupState::Failed, Some(LocalState::Taking | LocalState::Mounting | LocalState::Running)) => {
                self.drop_failed_disk(id, out)
            }
            _ => (),
        }
    }

    /// After an install, drives all groups except those that run here but have another owner in the database. The
    /// leader must hear of those first: a VM may have arrived during the regroup.
    pub(crate) fn drive_after_install(&mut self, out: &mut Vec<Output>) {
        self.end_offers(out);
        self.resume_surviving_vms(out);
        let running = self.hosting.local.iter().filter(|(_, local)| local.runs()).map(|(id, _)| *id);
        let kept: Vec<GroupId> = running.filter(|id| self.owner_of(*id) != Some(self.me)).collect();
        let held: Vec<(GroupId, LocalState)> = kept
            .into_iter()
            .filter_map(|id| self.hosting.local.remove(&id).map(|local| (id, local)))
            .collect();
        self.hosting.resuming = true;
        self.drive_all(out);
        self.hosting.resuming = false;
        self.hosting.local.extend(held);
    }

    pub(crate) fn drive_all(&mut self, out: &mut Vec<Output>) {
        let mut ids = self.db.owned().to_set();
        ids.extend(self.hosting.local.keys().chain(self.hosting.incoming.keys()).copied());
        ids.into_iter().for_each(|id| self.drive(id, out));
        self.register_all(out);
    }

    /// Starts the queued groups whose turn has come.
    pub(crate) fn drive_queued(&mut self, out: &mut Vec<Output>) {
        if self.hosting.queued.is_empty() {
            return;
        }
        let waiting: Vec<GroupId> = self.hosting.queued.iter().copied().collect();
        waiting.into_iter().for_each(|id| self.start_if_next_in_order(id, out));
    }

    fn start_if_next_in_order(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let Some(group) = self.db.groups.get(&id) else { return };
        if self.hosting.local.contains_key(&id) {
            return self.save_after_disks(id, out);
        }
        if !self.db.pending().is_turn_of(start_rank(&self.db, group)) || self.is_still_witness(&group.kind) {
            return;
        }
        self.hosting.queued.remove(&id);
        match group.kind {
            GroupKind::Vm(vm, _) => {
                self.hosting.local.insert(id, LocalState::Starting);
                out.push(Output::Vm { vm, order: VmOrder::Start });
            }
            GroupKind::Disk(_) | GroupKind::Csv(..) | GroupKind::Service(_) | GroupKind::WithDisks { .. } => {
                self.take_disks(id, out)
            }
            GroupKind::Core => (),
        }
    }

    /// A preempted role is saved once no disk is on its way online: the lost node may have coordinated its volume.
    fn save_after_disks(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let is_due = self.db.pending().is_turn_of(RANKS as u32 - 2) && self.hosting.queued.remove(&id);
        if is_due
            && self.state_of(id) == Some(GroupState::OfflinePending)
            && self.hosting.local.get(&id) == Some(&LocalState::Running)
        {
            self.take_offline(id, None, MoveKind::Quick, out);
        }
    }

    /// True if this disk is still the witness. It stays so until its vote is no longer needed.
    pub(crate) fn is_still_witness(&self, kind: &GroupKind) -> bool {
        matches!(kind, GroupKind::Disk(lun) | GroupKind::Csv(_, lun) if self.is_witness_lun(*lun))
    }

    /// Takes a running group offline; then it may go to another node.
    fn take_offline(&mut self, id: GroupId, then: Option<NodeId>, how: MoveKind, out: &mut Vec<Output>) {
        let order = match how {
            MoveKind::Live | MoveKind::Quick => VmOrder::Save,
            MoveKind::ShutDown => VmOrder::ShutDown,
            MoveKind::TurnOff => VmOrder::TurnOff,
        };
        let Some(group) = self.db.groups.get(&id) else { return };
        self.hosting.local.insert(id, LocalState::Stopping(then));
        match group.kind {
            GroupKind::WithDisks { .. } => self.stop_colocated(id, order, out),
            GroupKind::Vm(vm, _) => out.push(Output::Vm { vm, order }),
            GroupKind::Service(_) => out.push(Output::Service { group: id, order: ServiceOrder::Stop }),
            GroupKind::Disk(lun) | GroupKind::Csv(_, lun) => self.dismount(lun, out),
            GroupKind::Core => (),
        }
    }

    pub(crate) fn mark_offline(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let then = match self.hosting.local.remove(&id) {
            Some(LocalState::Stopping(then)) => then,
            _ => None,
        };
        if self.owner_of(id) != Some(self.me) {
            return;
        }
        match then {
            Some(to) => {
                self.hosting.local.insert(id, LocalState::HandingOver(to));
                self.send_request(Request::HandOver { group: id, to }, out);
            }
            None => self.report_state(id, GroupState::Offline, out),
        }
    }

    fn mark_online(&mut self, id: GroupId, out: &mut Vec<Output>) {
        self.hosting.local.insert(id, LocalState::Running);
        self.drive(id, out);
    }

    /// The group could not be brought or kept online here.
    pub(crate) fn mark_failed(&mut self, id: GroupId, failure: Option<VmFailure>, out: &mut Vec<Output>) {
        self.hosting.local.remove(&id);
        if self.owner_of(id) == Some(self.me) {
            self.reported_failures.insert(id, (self.db.tag, failure));
            self.send_request(Request::Failed { group: id, failure }, out);
        }
    }

    fn report_state(&mut self, group: GroupId, state: GroupState, out: &mut Vec<Output>) {
        // After an install, one report carries all states.
        if self.state_of(group) != Some(state) && !self.hosting.resuming {
            self.send_request(Request::State { group, state }, out);
        }
    }

    /// The group belongs to another node now.
    fn on_owner_changed(&mut self, id: GroupId, owner: NodeId, out: &mut Vec<Output>) {
        let Some(local) = self.hosting.local.get(&id).copied() else { return };
        match (local, self.vm_of(id)) {
            // The migration is finishing; the hypervisor will report when the VM has left.
            (LocalState::Moving(to), _) if to == owner => return,
            (LocalState::Stopping(_), _) => return,
            (LocalState::HandingOver(_), _) => {
                self.hosting.local.remove(&id);
                return;
            }
            // The VM has arrived here, but the leader missed both reports.
            (LocalState::Running, Some(_)) if self.state_of(id) == Some(GroupState::Moving) => {
                let to = self.me;
                return self.send_request(Request::Moved { group: id, to }, out);
            }
            (LocalState::Moving(_), Some(vm)) => out.push(Output::Vm { vm, order: VmOrder::CancelMigration }),
            (LocalState::Offering(to), Some(_)) => self.send(to, Message::MigrateCancelled(id), out),
            (
                LocalState::Taking
                | LocalState::Mounting
                | LocalState::Starting
                | LocalState::Running
                | LocalState::Partial
                | LocalState::Offering(_)
                | LocalState::Moving(_),
                _,
            ) => (),
        }
        self.hosting.local.remove(&id);
        if let Some(GroupKind::Vm(vm, _)) = self.kind_of(id) {
            return out.push(Output::Vm { vm, order: VmOrder::TurnOff });
        }
        self.terminate_disk_users(id, out);
        self.abandon_disks(id, out);
    }

    /// The group is no longer in the database. A VM keeps running outside the cluster; a disk is released.
    fn forget_group(&mut self, id: GroupId, out: &mut Vec<Output>) {
        self.hosting.queued.remove(&id);
        self.hosting.local.remove(&id);
        self.hosting.incoming.remove(&id);
        self.terminate_service(id, out);
        self.release_unknown_disks(out);
    }

    pub(crate) fn kind_of(&self, id: GroupId) -> Option<GroupKind> {
        self.db.groups.get(&id).map(|group| group.kind.clone())
    }

    /// The VM of a group that can live-migrate: the group has only one VM, and no disk to mount.
    pub(crate) fn vm_of(&self, id: GroupId) -> Option<VmId> {
        match self.db.groups.get(&id).map(|group| &group.kind) {
            Some(GroupKind::Vm(vm, _)) => Some(*vm),
            Some(GroupKind::WithDisks { files: None, vms, .. }) => match vms[..] {
                [tenant] => Some(tenant.vm),
                _ => None,
            },
            Some(
                GroupKind::Core
                | GroupKind::Service(_)
                | GroupKind::Disk(_)
                | GroupKind::Csv(..)
                | GroupKind::WithDisks { .. },
            )
            | None => None,
        }
    }

    pub(crate) fn has_vms(&self, id: GroupId) -> bool {
        self.db.groups.get(&id).is_some_and(|group| group.kind.has_vms())
    }

    fn group_of_vm(&self, vm: VmId) -> Option<GroupId> {
        let has = |id: &GroupId| {
            self.db.groups.get(id).is_some_and(|group| group.kind.vms().any(|other| other == vm))
        };
        self.hosting.local.keys().chain(self.hosting.incoming.keys()).copied().find(has)
    }

    pub(crate) fn group_of_lun(&self, lun: LunId) -> Option<GroupId> {
        let holders = || self.db.owned().holders(lun);
        holders().find(|id| self.hosting.local.contains_key(id)).or_else(|| holders().next())
    }

    pub(crate) fn on_vm(&mut self, vm: VmId, report: VmReport, out: &mut Vec<Output>) {
        if report == VmReport::Found {
            self.hosting.survivors.insert(vm);
            return;
        }
        if matches!(report, VmReport::Stopped | VmReport::Crashed(_)) && self.hosting.survivors.remove(&vm) {
            return;
        }
        let Some(id) = self.group_of_vm(vm) else { return };
        if let VmReport::NetworkLost(connected) = report {
            return self.send_request(Request::NetworkLost(id, connected), out);
        }
        if report == VmReport::NetworkConnected {
            return self.send_request(Request::NetworkConnected(id), out);
        }
        if report.is_of_migration() {
            return self.on_migration(id, report, out);
        }
        if !matches!(self.kind_of(id), Some(GroupKind::Vm(..))) {
            return self.on_colocated_vm(id, vm, report, out);
        }
        let local = self.hosting.local.get(&id).copied();
        match (report, local) {
            (VmReport::Started, Some(LocalState::Starting)) => self.mark_online(id, out),
            (VmReport::StartFailed(failure), Some(LocalState::Starting)) => {
                self.mark_failed(id, Some(failure), out)
            }
            (VmReport::Saved | VmReport::Stopped, Some(LocalState::Stopping(_))) => {
                self.mark_offline(id, out)
            }
            // A VM saved by hand is treated like one stopped by hand (assumed).
            (
                VmReport::Stopped | VmReport::Saved,
                Some(LocalState::Running | LocalState::Offering(_) | LocalState::Moving(_)),
            ) => {
                self.hosting.local.remove(&id);
                self.send_request(Request::StoppedInside(id, vm), out);
            }
            (VmReport::Stopped, Some(LocalState::Starting)) => self.mark_failed(id, None, out),
            // The VM hung while it stopped and was terminated. A move goes on.
            (VmReport::Crashed(VmFailure::TimedOut), Some(LocalState::Stopping(_))) => {
                self.mark_offline(id, out)
            }
            (VmReport::Crashed(failure), Some(_)) => self.mark_failed(id, Some(failure), out),
            _ => (),
        }
    }

    /// Takes the next disk of a group that is coming online here. Once it has them all, the group starts.
    pub(crate) fn take_disks(&mut self, id: GroupId, out: &mut Vec<Output>) {
        self.hosting.local.insert(id, LocalState::Taking);
        if !self.take_next_disk(id, out) {
            self.mark_online(id, out);
        }
    }

    pub(crate) fn on_disk_taken(&mut self, id: GroupId, lun: LunId, out: &mut Vec<Output>) {
        let mounts = self.db.groups.get(&id).is_some_and(|group| group.kind.mounts(lun));
        if mounts {
            self.hosting.local.insert(id, LocalState::Mounting);
            out.push(Output::Disk { lun, command: DiskCommand::Mount });
        } else if self.hosting.local.get(&id) == Some(&LocalState::Taking) {
            self.take_disks(id, out);
        } else {
            self.take_missing_disk(id, out);
        }
        self.start_defence_timer(out);
    }

    /// Releases a disk that the leader marked as failed while this node was taking it again, because an earlier failure
    /// report arrived late. Otherwise two partitions could take the disk from each other for ever. A disk with running
    /// VMs is kept.
    fn drop_failed_disk(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let runs = self.hosting.local.get(&id) == Some(&LocalState::Running);
        match self.kind_of(id) {
            Some(GroupKind::Disk(_) | GroupKind::Csv(..)) => (),
            Some(GroupKind::Service(_)) => self.terminate_service(id, out),
            Some(GroupKind::WithDisks { .. }) if !runs => (),
            Some(GroupKind::WithDisks { .. } | GroupKind::Vm(..) | GroupKind::Core) | None => return,
        }
        self.hosting.local.remove(&id);
        self.release_disks(id, out);
    }

    /// A running VM keeps running when it is made highly available.
    pub(crate) fn adopt_running_vm(&mut self, change: &Change) {
        if let Some((id, _)) = self.vm_adopted_by(change) {
            self.hosting.local.insert(id, LocalState::Running);
        }
    }

    /// The role and the VM, if this change makes a VM that runs here highly available.
    pub(crate) fn vm_adopted_by(&self, change: &Change) -> Option<(GroupId, VmId)> {
        let Change::PutGroup(id, group) = change else { return None };
        let GroupKind::Vm(vm, _) = group.kind else { return None };
        (group.state == GroupState::Online && group.owner == self.me).then_some((*id, vm))
    }

    /// In a new view: resumes the VMs that outlived the loss of membership, unless they were assigned to another node.
    fn resume_surviving_vms(&mut self, out: &mut Vec<Output>) {
        for vm in std::mem::take(&mut self.hosting.survivors) {
            let is_it = |group: &Group| matches!(group.kind, GroupKind::Vm(own, _) if own == vm);
            let group = self.db.groups.iter().find(|(_, group)| is_it(group));
            let mine = group.filter(|(_, group)| group.owner == self.me && !group.is_down());
            let order = match mine.map(|(id, _)| *id) {
                Some(id) => {
                    self.hosting.local.insert(id, LocalState::Running);
                    VmOrder::Resume
                }
                None => VmOrder::TurnOff,
            };
            out.push(Output::Vm { vm, order });
        }
    }

    /// Owner: terminates a resource, as if its health check had failed.
    pub(crate) fn on_fail(&mut self, from: NodeId, id: GroupId, vm: Option<VmId>, out: &mut Vec<Output>) {
        let is_leader = self.membership.view().is_some_and(|view| view.leader == from);
        let runs = self.hosting.local.get(&id) == Some(&LocalState::Running) && is_leader;
        let has_disk = self.kind_of(id).is_some_and(|kind| kind.lun().is_some());
        match vm {
            _ if !runs => log_event(ClusterEvent::OrderIgnored, out),
            Some(vm) => out.push(Output::Vm { vm, order: VmOrder::Fail }),
            None if has_disk || self.is_service(id) => {
                self.terminate_disk_users(id, out);
                self.abandon_disks(id, out);
                self.mark_failed(id, Some(VmFailure::Simulated), out);
            }
            None => log_event(ClusterEvent::OrderIgnored, out),
        }
    }
}

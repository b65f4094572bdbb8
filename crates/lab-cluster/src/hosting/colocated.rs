//! Virtual machines that share a group with their disks: a clustered disk that holds their files, or pass-through disks
//! (facts: roles §1, storage §5, §7; S1-10 to S1-12).
//!
//! ```text
//!   disks: Taking -> Mounting, all VMs: Starting -> Running --+-- Stopping: all VMs saved, disk dismounted -> HandingOver
//!                                   |                  |      |
//!                                   +---- Partial <----+------+   a VM failed: the others run on until the leader decides
//! ```
//! Only one node at a time uses such a disk, so the group moves as a whole: the VMs are saved, the disks move, and the
//! VMs are restored. When a disk fails, the group fails over to a node that still has a path.
//!
//! A VM can live-migrate if no disk has to be mounted for it. The destination registers at its disks before the copy
//! begins, so that the VM can write as soon as it arrives. The destination then takes the reservations.

use lab_units::{GroupId, LunId, NodeId, VmId};

use crate::database::{Change, Group, GroupKind, GroupState, Tenant, Wanted};
use crate::hosting::LocalState;
use crate::io::{DiskCommand, Output, VmFailure, VmOrder, VmReport};
use crate::message::Request;
use crate::running::Running;
use crate::storage::arbitration::key_of;

/// The local state of a VM that shares a group with its disks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum ColocatedVm {
    /// A start or stop was ordered and is not confirmed yet.
    Awaited,
    Here,
    /// The VM was shut down from inside while the others run.
    Off,
}

impl GroupKind {
    pub fn wants_off(&self, vm: VmId) -> bool {
        self.tenants().iter().any(|tenant| tenant.vm == vm && tenant.wanted == Wanted::Offline)
    }

    /// The virtual machines that share the group with disks.
    pub fn tenants(&self) -> &[Tenant] {
        match self {
            Self::WithDisks { vms, .. } => vms,
            Self::Core | Self::Service(_) | Self::Disk(_) | Self::Csv(..) | Self::Vm(..) => &[],
        }
    }

    /// A copy with a new desired state for the selected VMs; `None` unless this is a group of VMs with disks.
    pub(crate) fn with_wanted(&self, is_selected: impl Fn(VmId) -> bool, wanted: Wanted) -> Option<Self> {
        let Self::WithDisks { files, whole, vms } = self else { return None };
        let changed = |tenant: &Tenant| match is_selected(tenant.vm) {
            true => Tenant { wanted, ..*tenant },
            false => *tenant,
        };
        Some(Self::WithDisks { files: *files, whole: whole.clone(), vms: vms.iter().map(changed).collect() })
    }
}

impl Group {
    /// True if one of its VMs was switched off while its disks are online.
    pub fn is_partly_off(&self) -> bool {
        self.state == GroupState::Online && self.kind.vms().any(|vm| self.kind.wants_off(vm))
    }
}

impl Running {
    /// True if the group's disks, and some running VMs, may remain on its owner after a failure.
    pub(crate) fn may_hold_disk(&self, id: GroupId) -> bool {
        self.db.groups.get(&id).is_some_and(|group| {
            matches!(group.kind, GroupKind::WithDisks { .. }) && self.members().contains(group.owner)
        })
    }

    /// Leader: sets all VMs of the group to be online. VMs that were off start on the current owner.
    pub(crate) fn want_all_vms(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let Some(kind) = self.kind_of(id) else { return };
        if kind.tenants().iter().all(|tenant| tenant.wanted == Wanted::Online) {
            return;
        }
        let Some(kind) = kind.with_wanted(|_| true, Wanted::Online) else { return };
        self.change(Change::Kind(id, kind), out);
        if self.state_of(id) == Some(GroupState::Online) {
            self.change(Change::State(id, GroupState::OnlinePending), out);
        }
    }

    /// Starts the remaining resources of a group that is partly online here.
    pub(super) fn start_remaining_resources(&mut self, id: GroupId, out: &mut Vec<Output>) {
        if self.start_service(id, out) {
            self.hosting.local.insert(id, LocalState::Starting);
            return;
        }
        let Some(kind @ GroupKind::WithDisks { .. }) = self.kind_of(id) else {
            return self.report_state(id, GroupState::Online, out);
        };
        let here =
            |state: Option<&ColocatedVm>| matches!(state, Some(ColocatedVm::Awaited | ColocatedVm::Here));
        for tenant in kind.tenants().iter().filter(|tenant| tenant.wanted == Wanted::Online) {
            if !here(self.hosting.colocated.get(&tenant.vm)) {
                self.hosting.colocated.insert(tenant.vm, ColocatedVm::Awaited);
                out.push(Output::Vm { vm: tenant.vm, order: VmOrder::Start });
            }
        }
        if self.are_vms_settled(id) {
            self.hosting.local.insert(id, LocalState::Running);
            self.report_state(id, GroupState::Online, out);
        } else {
            self.hosting.local.insert(id, LocalState::Starting);
        }
    }

    fn on_vm_started(&mut self, id: GroupId, out: &mut Vec<Output>) {
        if self.state_of(id) == Some(GroupState::OnlinePending) {
            self.start_remaining_resources(id, out);
        } else if self.are_vms_settled(id) {
            self.hosting.local.insert(id, LocalState::Running);
            self.drive(id, out);
        }
    }

    /// Stops the VMs first, then the disks.
    pub(super) fn stop_colocated(&mut self, id: GroupId, order: VmOrder, out: &mut Vec<Output>) {
        for vm in self.vms_of_group(id) {
            self.hosting.colocated.insert(vm, ColocatedVm::Awaited);
            out.push(Output::Vm { vm, order });
        }
        self.on_vm_stopped(id, out);
    }

    fn on_vm_stopped(&mut self, id: GroupId, out: &mut Vec<Output>) {
        if !self.are_vms_settled(id) {
            return;
        }
        match self.kind_of(id) {
            Some(GroupKind::WithDisks { files: Some(lun), .. }) => self.dismount(lun, out),
            Some(_) | None => self.leave_disks(id, out),
        }
    }

    /// Terminates the VMs or the service of a group whose disks are gone.
    pub(crate) fn terminate_disk_users(&mut self, id: GroupId, out: &mut Vec<Output>) {
        self.terminate_service(id, out);
        for tenant in self.kind_of(id).iter().flat_map(|kind| kind.tenants()) {
            self.hosting.colocated.remove(&tenant.vm);
            out.push(Output::Vm { vm: tenant.vm, order: VmOrder::TurnOff });
        }
    }

    /// Owner: hands a group over at once, because none of its resources runs here.
    pub(super) fn hand_over_idle(&mut self, id: GroupId, to: NodeId, out: &mut Vec<Output>) {
        self.hosting.local.insert(id, LocalState::HandingOver(to));
        self.send_request(Request::State { group: id, state: GroupState::OfflinePending }, out);
        self.send_request(Request::HandOver { group: id, to }, out);
    }

    /// Destination of a live migration: registers at the VM's disks, or unregisters if the VM is no longer expected.
    pub(super) fn set_incoming_registration(&self, id: GroupId, comes: bool, out: &mut Vec<Output>) {
        let key = key_of(self.me);
        let command = || if comes { DiskCommand::Register(key) } else { DiskCommand::Unregister(key) };
        let disks = self.kind_of(id).filter(|kind| !kind.is_shared());
        let luns: Vec<LunId> = disks.iter().flat_map(GroupKind::luns).collect();
        out.extend(luns.into_iter().map(|lun| Output::Disk { lun, command: command() }));
    }

    pub(super) fn on_colocated_vm(&mut self, id: GroupId, vm: VmId, report: VmReport, out: &mut Vec<Output>) {
        let local = self.hosting.local.get(&id).copied();
        match (report, local) {
            (VmReport::Started, Some(LocalState::Starting)) => {
                self.hosting.colocated.insert(vm, ColocatedVm::Here);
                self.on_vm_started(id, out);
            }
            (VmReport::Started, Some(LocalState::Partial)) => {
                self.hosting.colocated.insert(vm, ColocatedVm::Here);
            }
            (VmReport::Saved | VmReport::Stopped | VmReport::Crashed(_), Some(LocalState::Stopping(_))) => {
                self.hosting.colocated.remove(&vm);
                self.on_vm_stopped(id, out);
            }
            (
                VmReport::StartFailed(failure) | VmReport::Crashed(failure),
                Some(
                    LocalState::Starting
                    | LocalState::Running
                    | LocalState::Partial
                    | LocalState::Offering(_)
                    | LocalState::Moving(_),
                ),
            ) => self.mark_partial(id, vm, Some(failure), out),
            (VmReport::Stopped, Some(LocalState::Starting)) => self.mark_partial(id, vm, None, out),
            (
                VmReport::Stopped | VmReport::Saved,
                Some(
                    LocalState::Running
                    | LocalState::Partial
                    | LocalState::Offering(_)
                    | LocalState::Moving(_),
                ),
            ) => {
                if local != Some(LocalState::Partial) {
                    self.hosting.local.insert(id, LocalState::Running);
                }
                self.hosting.colocated.insert(vm, ColocatedVm::Off);
                self.send_request(Request::StoppedInside(id, vm), out);
            }
            // Any other report is stale.
            _ => (),
        }
    }

    /// Reports again the VMs that were shut down from inside, if the database does not show that yet.
    pub(super) fn report_stopped_vms_again(&mut self, out: &mut Vec<Output>) {
        let off = |(vm, state): (&VmId, &ColocatedVm)| (*state == ColocatedVm::Off).then_some(*vm);
        let off: Vec<VmId> = self.hosting.colocated.iter().filter_map(off).collect();
        for vm in off {
            let is_wanted = |tenant: &Tenant| tenant.vm == vm && tenant.wanted == Wanted::Online;
            let wanted = self
                .group_of_vm(vm)
                .filter(|id| self.kind_of(*id).is_some_and(|kind| kind.tenants().iter().any(is_wanted)));
            if let Some(id) = wanted {
                self.send_request(Request::StoppedInside(id, vm), out);
            }
        }
    }

    /// One of the VMs failed; the others run on until the leader has decided.
    fn mark_partial(&mut self, id: GroupId, vm: VmId, failure: Option<VmFailure>, out: &mut Vec<Output>) {
        self.hosting.colocated.remove(&vm);
        self.hosting.local.insert(id, LocalState::Partial);
        if self.owner_of(id) == Some(self.me) {
            self.send_request(Request::Failed { group: id, failure }, out);
        }
    }

    fn vms_of_group(&self, id: GroupId) -> Vec<VmId> {
        self.kind_of(id).map_or_else(Vec::new, |kind| kind.vms().collect())
    }

    fn are_vms_settled(&self, id: GroupId) -> bool {
        !self.vms_of_group(id).iter().any(|vm| self.hosting.colocated.get(vm) == Some(&ColocatedVm::Awaited))
    }
}

//! Virtual machines whose files are on an ordinary disk of the cluster (facts: storage §5, S1-10 to S1-12).
//!
//! The disk is the unit of failover: the first VM made highly available on it takes it out of Available Storage, each
//! further one joins that role, and all of them move together.

use lab_cluster::{Group, GroupKind, Order, Tenant, Wanted};
use lab_units::{GroupId, LunId, VmId};

use crate::event::Event;
use crate::refusal::{Refusal, StorageRefusal};
use crate::state::VmHome;
use crate::world::{Cx, World};

impl World {
    /// The virtual machines that a group runs.
    pub fn vms_of(&self, group: GroupId) -> impl Iterator<Item = VmId> {
        self.vms.in_role(group)
    }

    /// The cluster disk that holds a VM's files, unless it is a CSV.
    pub(crate) fn disk_under(&self, vm: VmId) -> Option<LunId> {
        match self.vms.get(vm)?.home {
            VmHome::Lun(lun) if self.clustered(lun) => Some(lun),
            VmHome::Lun(_) | VmHome::Csv(_) | VmHome::Local(_) => None,
        }
    }

    /// Whether that disk can carry a role: it is in Available Storage, or carries one already.
    pub(crate) fn admit_role_on_disk(&self, vm: VmId) -> Result<(), Refusal> {
        // The database learns only a moment later that a disk has become a shared volume.
        let own_disk = self.disk_under(vm).filter(|lun| self.csvs.values().all(|csv| csv.lun != *lun));
        let group = own_disk.and_then(|lun| self.group_of_disk(lun));
        let Some(group) = group.and_then(|group| self.database()?.groups.get(&group)) else {
            return Err(Refusal::VmNotOnClusterStorage(self.vms[vm].name.clone()));
        };
        // The role would be online on the disk's owner, while its VM waits for that disk on another node.
        let runs_apart =
            self.vm_instance(vm).is_some_and(|(host, _)| self.node_of(host) != Some(group.owner));
        match group.kind {
            GroupKind::Disk(_) | GroupKind::WithDisks { .. } if !runs_apart => Ok(()),
            _ => Err(Refusal::VmNotOnClusterStorage(self.vms[vm].name.clone())),
        }
    }

    /// The disk and the VMs on it become one role, named after the first of them.
    pub(crate) fn add_role_on_disk(&mut self, vm: VmId, lun: LunId, cx: &mut Cx<'_>) {
        let group = self.group_of_disk(lun).expect("the disk was admitted");
        let joins = self.vms_of(group).next().is_some();
        if !joins {
            let name = self.vms[vm].name.clone();
            self.label_group(group, name);
        }
        self.set_vm_role(vm, Some(group));
        cx.emit_as_cause(Event::VmClustered(vm));
        self.record_role_added(vm, cx);
        if joins {
            cx.emit(Event::VmJoinedRole { vm, role: group });
        }
        self.send_wizard_order(Order::ChangeKind(group, self.kind_of_role(group)), cx);
    }

    /// A role's entry in the database: its virtual machines, and the disks that are theirs alone
    /// (facts: roles §1).
    pub(crate) fn kind_of_role(&self, role: GroupId) -> GroupKind {
        let known = self.database().and_then(|database| database.groups.get(&role));
        let passed = |vm| self.cluster().and_then(|cluster| cluster.dependencies.get(&vm));
        let files = self.vms_of(role).find_map(|vm| self.disk_under(vm));
        let whole: Vec<LunId> = self.vms_of(role).filter_map(passed).flatten().copied().collect();
        let tenant = |vm| {
            let wanted = known.and_then(|group| desired_state_of(group, vm));
            let runs = if self.vm_instance(vm).is_some() { Wanted::Online } else { Wanted::Offline };
            Tenant { vm, memory: self.vms[vm].memory, wanted: wanted.unwrap_or(runs) }
        };
        let vms: Vec<Tenant> = self.vms_of(role).map(tenant).collect();
        match vms[..] {
            [Tenant { vm, memory, .. }] if files.is_none() && whole.is_empty() => GroupKind::Vm(vm, memory),
            _ => GroupKind::WithDisks { files, whole, vms },
        }
    }

    /// True if the VM has a cluster disk that must move with it.
    pub(crate) fn has_disk_of_cluster(&self, vm: VmId) -> bool {
        self.disk_under(vm).is_some() || self.vms[vm].pass_through.iter().any(|disk| self.clustered(disk.lun))
    }

    /// Updates the VMs on a disk that was mounted or dismounted.
    pub(crate) fn on_mount_changed(&mut self, lun: LunId, cx: &mut Cx<'_>) {
        if self.is_used_by_vm(VmHome::Lun(lun)) {
            self.on_storage_changed(cx);
        }
    }

    /// VMs that move with their disk cannot be copied while they run: the target cannot read their files before the
    /// source has let go of them.
    pub(crate) fn admit_live_off_disk(&self, group: GroupId) -> Result<(), Refusal> {
        let Some(lun) = self.vms_of(group).find_map(|vm| self.disk_under(vm)) else { return Ok(()) };
        let disk = self.cluster().and_then(|cluster| cluster.disks.get(&lun));
        let disk = disk.cloned().unwrap_or_else(|| self.luns[lun].name.clone());
        Err(StorageRefusal::MovesWithDisk { role: self.group_name(group), disk }.into())
    }
}

/// The desired state of a VM in this group.
fn desired_state_of(group: &Group, vm: VmId) -> Option<Wanted> {
    match &group.kind {
        GroupKind::Vm(known, _) => (*known == vm).then_some(group.wanted),
        kind => kind.tenants().iter().find(|tenant| tenant.vm == vm).map(|tenant| tenant.wanted),
    }
}

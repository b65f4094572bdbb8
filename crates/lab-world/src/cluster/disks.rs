//! What a cluster knows of its disks: their names, their volumes and the VMs that depend on them.

use lab_units::map::Set;

use lab_cluster::{Order, Wanted};
use lab_units::{GroupId, LunId, Name, VmId};

use crate::event::Event;
use crate::world::{Cx, World};

impl World {
    /// The cluster reads the VM's settings: its disks join its group, others go back to Available Storage (S3-37).
    pub(crate) fn refresh_vm(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        let guest = &self.vms[vm];
        let role = guest.group.expect("the VM was admitted as a role");
        let disks: Set<LunId> = guest.pass_through.iter().map(|disk| disk.lun).collect();
        cx.emit_as_cause(Event::VmRefreshed(vm));
        let known = self.cluster_mut().dependencies.insert(vm, disks.clone()).unwrap_or_default();
        for lun in disks.iter().filter(|lun| !known.contains(lun)) {
            self.move_disk_into_role(*lun, vm, cx);
        }
        if known != disks {
            self.send_wizard_order(Order::ChangeKind(role, self.kind_of_role(role)), cx);
        }
        for lun in known.into_iter().filter(|lun| !disks.contains(lun)) {
            let group = self.cluster_mut().lent.remove(&lun).expect("it was lent to the VM");
            self.order_disk_group(group, lun, Wanted::Offline, cx);
        }
    }

    /// Merges a disk's group into a VM's group, and keeps the old group id for when the disk returns. Any
    /// other VM that still lists the disk loses it.
    fn move_disk_into_role(&mut self, lun: LunId, vm: VmId, cx: &mut Cx<'_>) {
        if self.cluster_mut().lent.contains_key(&lun) {
            let has = |(other, disks): &(&VmId, &Set<LunId>)| **other != vm && disks.contains(&lun);
            let before = self.cluster_mut().dependencies.iter().find(has).map(|(other, _)| *other);
            let role = before.and_then(|other| self.vms.get(other)?.group);
            let Some((other, role)) = before.zip(role) else { return };
            self.cluster_mut().dependencies.entry(other).or_default().remove(&lun);
            return self.send_wizard_order(Order::ChangeKind(role, self.kind_of_role(role)), cx);
        }
        let group = self.group_of_disk(lun).unwrap_or_else(|| {
            let label = self.name_disk(lun);
            self.new_group(label)
        });
        self.cluster_mut().lent.insert(lun, group);
    }

    /// The resource learns the volumes as its owner's disk driver knows them (S3-42, S3-62).
    pub(crate) fn refresh_disk(&mut self, lun: LunId, cx: &mut Cx<'_>) {
        let volumes = self.volumes_of(lun);
        self.cluster_mut().volumes.insert(lun, volumes);
        cx.emit(Event::DiskRefreshed(lun));
    }

    pub(crate) fn rename_disk(&mut self, lun: LunId, name: Name, cx: &mut Cx<'_>) {
        let group = self.group_of_disk(lun);
        let info = self.cluster_mut();
        let before = info.disks.insert(lun, name.clone());
        // The group of a role has the role's name.
        if let Some(group) = group.filter(|group| info.labels.get(group) == before.as_ref()) {
            info.labels.insert(group, name);
        }
        cx.emit(Event::DiskRenamed(lun));
    }

    pub(crate) fn add_named_disk(&mut self, lun: LunId, name: Name, cx: &mut Cx<'_>) -> GroupId {
        let group = self.next_group;
        self.cluster_mut().disks.insert(lun, name);
        self.add_cluster_disk(lun, cx);
        group
    }

    /// Names a disk in the cluster, and takes it offline in every host's Disk Management.
    pub(crate) fn name_disk(&mut self, lun: LunId) -> Name {
        for host in self.machines_with_disk(lun) {
            self.hand_disk_to_cluster(host, lun);
        }
        let volumes = self.volumes_of(lun);
        self.cluster_mut().volumes.insert(lun, volumes);
        let disks = &mut self.cluster_mut().disks;
        let numbered = |number| Name::from(format!("Cluster Disk {number}"));
        let is_free = |name: &Name| !disks.values().any(|taken| taken.is(name.as_str()));
        let free =
            (disks.len() + 1..).map(numbered).find(is_free).expect("there are fewer disks than numbers");
        disks.entry(lun).or_insert(free).clone()
    }
}

//! The array and the LUNs that stand for a pool of Storage Spaces Direct and its volumes.

use lab_spaces::VolumeSpec;
use lab_units::map::Set;
use lab_units::{ArrayId, Bytes, HostId, LunId};

use crate::command::{ArrayKind, ArraySpec, LunSpec};
use crate::state::{Array, Lun, Partition, PartitionTable, Volume};
use crate::world::{Cx, World};

impl World {
    pub(crate) fn add_pool_array(&mut self) -> ArrayId {
        let spec = ArraySpec {
            name: "Cluster Pool 1".into(),
            kind: ArrayKind::FibreChannel,
            pool: Bytes::ZERO,
            network: None,
        };
        self.storage_part().arrays.insert(Array::new(spec))
    }

    /// Formatted, and still without a size.
    pub(crate) fn add_virtual_disk(&mut self, array: ArrayId, spec: &VolumeSpec) -> LunId {
        let (name, size) = (spec.name.clone(), Bytes::ZERO);
        let volume = Volume {
            label: name.clone(),
            writers: Set::new(),
            damaged: false,
            used: super::disk::NTFS_OVERHEAD,
            is_refs: spec.is_refs,
        };
        // The partition keeps this size when the virtual disk grows (facts: s2d C5).
        let whole = spec.tiers.iter().map(|tier| tier.size).sum();
        let partition = Some(Partition { letter: None, size: Some(whole), volume: Some(volume) });
        let blank = Lun::new(LunSpec {
            array,
            name,
            size,
            thin: spec.is_thin,
            persistent_reservation: true,
            alua: false,
        });
        self.storage_part()
            .luns
            .insert(Lun { table: Some(PartitionTable { gpt: true, partition, guest: Vec::new() }), ..blank })
    }

    /// Every node sees it. True if the nodes have changed.
    pub(crate) fn update_virtual_disk(
        &mut self,
        id: LunId,
        size: Bytes,
        allocated: Bytes,
        nodes: &[HostId],
        cx: &mut Cx<'_>,
    ) -> bool {
        let lun = &mut self.storage_part().luns[id];
        (lun.size, lun.allocated) = (size, allocated);
        let is_changed = std::mem::replace(&mut lun.granted, nodes.iter().copied().collect()) != lun.granted;
        for &host in nodes {
            if self.hosts[host].disks.values().all(|disk| disk.lun != id) {
                self.number_disk(host, id, None);
                self.add_possible_owner(host, &[id], cx);
            }
        }
        if is_changed {
            self.drop_ungranted_disks(id);
        }
        is_changed
    }

    pub(crate) fn hide_virtual_disk(&mut self, lun: LunId) {
        self.storage_part().luns[lun].granted = Set::new();
        self.drop_ungranted_disks(lun);
    }

    fn drop_ungranted_disks(&mut self, lun: LunId) {
        for host in self.machines_with_disk(lun) {
            if !self.luns[lun].granted.contains(&host) {
                self.initiator_mut(host).disks.retain(|_, disk| disk.lun != lun);
            }
        }
    }

    pub(crate) fn set_pool_room(&mut self, array: ArrayId, room: Bytes) {
        self.storage_part().arrays[array].pool = Bytes(self.allocated(array).0 + room.0);
    }
}

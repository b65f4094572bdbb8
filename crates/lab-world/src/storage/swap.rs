//! Swaps the disks behind two LUN ids, when Storage Replica changes its direction.

use lab_units::LunId;

use crate::event::Event;
use crate::scsi::LogicalUnit;
use crate::state::Lun;
use crate::world::{Cx, World};

impl World {
    /// Each id keeps its volume, with the files, shares and cluster resources on it. Everything physical changes sides.
    pub(crate) fn swap_disks(&mut self, one: LunId, other: LunId, cx: &mut Cx<'_>) {
        let (first, second) = (self.luns[one].clone(), self.luns[other].clone());
        self.storage_part().luns[one] = with_volume_of(second.clone(), &first);
        self.storage_part().luns[other] = with_volume_of(first, &second);
        let swap = |lun: &mut LunId| {
            if [one, other].contains(lun) {
                *lun = if *lun == one { other } else { one };
            }
        };
        for host in self.hosts.with_guests().ids().collect::<Vec<_>>() {
            self.initiator_mut(host).disks.iter_mut().for_each(|(_, disk)| swap(&mut disk.lun));
        }
        self.storage_part().targets.iter_mut().for_each(|(_, target)| target.luns.iter_mut().for_each(swap));
        let shared =
            self.csvs.iter().find(|(_, csv)| csv.lun == one && csv.coordinator.is_some()).map(|it| it.0);
        if let Some(csv) = shared {
            self.storage_part().csvs[csv].coordinator = None;
            cx.emit(Event::CsvHandedOver(csv));
        }
    }
}

/// A disk, dismounted and without reservations, that holds the volume of another.
fn with_volume_of(mut disk: Lun, other: &Lun) -> Lun {
    disk.unit = LogicalUnit::new(disk.unit.abilities());
    disk.mounted.clear();
    if let Some(partition) = disk.table.as_mut().and_then(|table| table.partition.as_mut()) {
        partition.volume = other.volume().cloned();
        partition.volume.iter_mut().for_each(|volume| volume.writers.clear());
    }
    disk
}

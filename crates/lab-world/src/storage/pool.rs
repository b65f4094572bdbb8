//! Thin provisioning: blocks are taken from an array's pool as they are first written (S3-16).

use lab_units::{ArrayId, Bytes, LunId, VmId};

use crate::event::Event;
use crate::world::{Cx, World};

impl World {
    /// Bytes of an array's pool that are taken.
    pub fn allocated(&self, array: ArrayId) -> Bytes {
        let own: Bytes = self.luns.values().filter(|lun| lun.array == array).map(|lun| lun.allocated).sum();
        Bytes(own.0 + self.arrays[array].others.0)
    }

    pub fn pool_free(&self, array: ArrayId) -> Bytes {
        self.arrays[array].pool.saturating_sub(self.allocated(array))
    }

    /// True if the guest writes to a thin LUN that finds no free block. Assumed: it then waits as for a disk
    /// that does not answer (facts: storage §2: unsourced).
    pub fn is_out_of_blocks(&self, vm: VmId) -> bool {
        let guest = &self.vms[vm];
        let full = |lun: LunId| {
            let disk = &self.luns[lun];
            disk.thin && disk.allocated < disk.size && self.pool_free(disk.array) == Bytes::ZERO
        };
        guest.disk_load.0 > 0
            && self.lun_of(guest).into_iter().chain(guest.pass_through.iter().map(|disk| disk.lun)).any(full)
    }

    /// What a volume's files need blocks for. Assumed: making a fixed virtual disk writes no data.
    pub(crate) fn data_on(&self, lun: LunId) -> Bytes {
        self.written_space(lun).saturating_sub(self.space_of_fixed_disks(lun))
    }

    /// True if the pool has the blocks for so much more data on a LUN.
    pub(crate) fn has_blocks_for(&self, lun: LunId, more: Bytes) -> bool {
        let disk = &self.luns[lun];
        !disk.thin
            || (self.data_on(lun).0 + more.0).min(disk.size.0)
                <= disk.allocated.0 + self.pool_free(disk.array).0
    }

    /// Grows a thin LUN's allocation to `written` bytes in total. Returns false if the pool runs out.
    pub(crate) fn write_blocks(&mut self, lun: LunId, written: Bytes, cx: &mut Cx<'_>) -> bool {
        let array = self.luns[lun].array;
        let free = self.pool_free(array);
        let disk = &mut self.storage_part().luns[lun];
        if !disk.thin {
            return true;
        }
        let wanted = disk.allocated.max(written.min(disk.size));
        let there = Bytes(disk.allocated.0 + free.0);
        disk.allocated = wanted.min(there);
        if wanted > there {
            cx.emit_as_cause(Event::PoolExhausted { array, lun });
        }
        wanted <= there
    }

    /// Users outside the lab take all that is free in the pool, or give it back.
    pub(crate) fn set_pool_full(&mut self, array: ArrayId, full: bool) {
        self.storage_part().arrays[array].others = if full { self.pool_free(array) } else { Bytes::ZERO };
    }
}

//! Hyper-V finds files by drive letter and whole disks by number. Both belong to one host, and can change (facts: letters §1).

use lab_units::map::Map;

use lab_units::{HostId, VmId};

use crate::refusal::Refusal;
use crate::state::{Disk, Vm, VmHome};
use crate::upkeep::{UpkeepEvent, log};
use crate::world::{Cx, World};

impl World {
    pub(crate) fn admit_letter(&self, host: HostId, disk: u32, letter: char) -> Result<(), Refusal> {
        self.admit_format(host, disk)?;
        let is_free = ('D'..='Z').contains(&letter) && !self.letters(host).contains(&letter);
        if is_free { Ok(()) } else { Err(Refusal::LetterUnusable(letter)) }
    }

    pub(crate) fn set_letter(&mut self, host: HostId, disk: u32, letter: char, cx: &mut Cx<'_>) {
        let lun = self.hosts[host].disks[&disk].lun;
        if let Some(partition) =
            self.storage_part().luns[lun].table.as_mut().and_then(|table| table.partition.as_mut())
        {
            partition.letter = Some(letter);
        }
        self.relocate_files(VmHome::Lun(lun), VmHome::Lun(lun), Some(letter));
        log(UpkeepEvent::LetterSet(lun, letter), cx);
    }

    /// False if, on this host, the letter in the VM's path is not that of its disk.
    pub(crate) fn finds_letter(&self, vm: &Vm, host: HostId) -> bool {
        let VmHome::Lun(lun) = vm.home else { return true };
        let Some(letter) = self.luns[lun].letter() else { return true };
        let has_it =
            |disk: &Disk| disk.lun != lun && disk.online && self.luns[disk.lun].letter() == Some(letter);
        let is_taken = self.clustered(lun) && self.hosts[host].disks.values().any(has_it);
        !is_taken && vm.path.as_str().starts_with([letter, letter.to_ascii_lowercase()])
    }

    /// Windows numbers the disks without gaps when it starts. The cluster knows its disks by their signature, so only
    /// VMs outside it are affected.
    pub(crate) fn renumber_disks(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let numbered: Map<u32, Disk> = (1..).zip(self.hosts[host].disks.values().copied()).collect();
        if numbered.keys().eq(self.hosts[host].disks.keys()) {
            return;
        }
        **self.initiator_mut(host).disks = numbered;
        let own = self.vms.iter().filter(|(_, vm)| vm.registered == host && vm.group.is_none());
        let passed: Vec<(VmId, usize)> =
            own.flat_map(|(id, vm)| (0..vm.pass_through.len()).map(move |at| (id, at))).collect();
        for (vm, at) in passed {
            self.find_by_number(host, vm, at, cx);
        }
    }
}

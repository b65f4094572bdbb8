//! The disks, DVD drives and files of VMs.

pub(super) mod drive;
pub(super) mod dvd;
pub(super) mod fibre_channel;
pub(super) mod hard_disk;
pub(super) mod set_hard_disk;
pub(super) mod vhd;
pub(crate) mod vm_drives;
pub(crate) mod vm_files;
pub(crate) mod vm_folder;

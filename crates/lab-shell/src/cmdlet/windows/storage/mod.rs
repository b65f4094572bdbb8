//! Disks, partitions, volumes and MPIO.

pub(super) mod disk;
mod format_volume;
pub(super) mod get_volume;
mod initiator_port;
pub(super) mod mpio;
mod partition;
mod system_disk;
pub(crate) mod volume;
pub(super) mod wmi;

use crate::cmdlet::Cmdlet;

pub(crate) const STORAGE: &[&Cmdlet] = &[
    &super::cluster::roles::scale_out_server::GET,
    &super::cluster::roles::scale_out_server::NEW,
    &format_volume::CMDLET,
    &disk::GET_DISK,
    &initiator_port::CMDLET,
    &disk::INITIALIZE_DISK,
    &partition::NEW_PARTITION,
    &disk::SET_DISK,
    &partition::SET_PARTITION,
    &partition::ADD_PATH,
    &disk::RESCAN,
    &volume::CLEAR_DISK,
    &get_volume::CMDLET,
    &volume::GET_PARTITION,
    &volume::NEW,
    &volume::PARTITION_SIZES,
    &volume::REMOVE_PARTITION,
    &volume::RESIZE_PARTITION,
    &volume::SET,
];

pub(crate) const MPIO: &[&Cmdlet] = &[
    &mpio::CLAIM,
    &mpio::CLAIMS,
    &mpio::GET,
    &mpio::GET_POLICY,
    &mpio::SET,
    &mpio::SET_POLICY,
    &mpio::UNCLAIM,
];

//! Hyper-V: hosts, VMs and their devices.

mod checkpoint;
pub(crate) mod disks;
mod export_vm;
mod firmware;
mod get_vm;
mod heartbeat;
pub(crate) mod host;
mod import_vm;
mod integration;
pub(crate) mod metering;
mod migration;
pub(crate) mod moves;
pub(crate) mod networks;
mod new_vm;
mod power;
pub(crate) mod processor;
pub(crate) mod replication;
mod security;
pub(super) mod set_vm;
pub(crate) mod vm;
mod vm_settings;
pub(super) mod wmi;

use crate::cmdlet::Cmdlet;

pub(crate) const HYPER_V: &[&Cmdlet] = &[
    &disks::fibre_channel::ADD,
    &disks::hard_disk::ADD_HARD_DISK_DRIVE,
    &checkpoint::GET,
    &checkpoint::REMOVE,
    &checkpoint::RESTORE_SNAPSHOT,
    &checkpoint::TAKE,
    &get_vm::CMDLET,
    &disks::fibre_channel::GET,
    &disks::hard_disk::GET,
    &host::GET,
    &networks::switch::GET,
    &integration::DISABLE,
    &integration::ENABLE,
    &integration::GET,
    &moves::MOVE_VM,
    &moves::MOVE_STORAGE,
    &new_vm::CMDLET,
    &networks::switch::NEW,
    &disks::hard_disk::REMOVE_HARD_DISK_DRIVE,
    &power::RESTART_VM,
    &power::WAIT_VM,
    &export_vm::EXPORT,
    &export_vm::SNAPSHOT,
    &import_vm::CMDLET,
    &set_vm::SET,
    &set_vm::RENAME,
    &disks::dvd::ADD,
    &disks::dvd::SET,
    &disks::dvd::GET,
    &disks::dvd::REMOVE,
    &disks::set_hard_disk::ADD_CONTROLLER,
    &disks::set_hard_disk::SET,
    &disks::set_hard_disk::GET_CONTROLLER,
    &host::SET,
    &processor::SET,
    &processor::GET,
    &power::START_VM,
    &power::STOP_VM,
    &power::SAVE,
    &super::unused::VM_GROUPS,
    &disks::vhd::CONVERT,
    &disks::vhd::GET,
    &disks::vhd::NEW,
    &disks::vhd::RESIZE,
    &disks::vhd::TEST,
    &firmware::GET_BIOS,
    &firmware::GET_FIRMWARE,
    &firmware::SET_BIOS,
    &firmware::SET_FIRMWARE,
    &metering::DISABLE,
    &metering::ENABLE,
    &metering::RESET,
    &security::GET,
    &vm_settings::GET_MEMORY,
    &vm_settings::REMOVE,
    &vm_settings::RESUME,
    &vm_settings::SET_MEMORY,
    &vm_settings::UPDATE_VERSION,
    &vm_settings::VERSIONS,
    &networks::adapter_settings::GET_VLAN,
    &networks::adapter_settings::SET,
    &networks::adapter_settings::SET_ISOLATION,
    &networks::adapter_settings::SET_VLAN,
    &migration::ADD,
    &migration::COMPARE,
    &migration::DISABLE,
    &migration::ENABLE,
    &migration::GET,
    &migration::REMOVE,
    &migration::SET,
    &networks::vm_adapter::ADD,
    &networks::vm_adapter::CONNECT,
    &networks::vm_adapter::DISCONNECT,
    &networks::vm_adapter::GET,
    &networks::vm_adapter::REMOVE,
    &networks::vm_adapter::RENAME,
    &networks::switch::REMOVE,
    &networks::switch::RENAME,
    &networks::switch::SET,
    &networks::switch_team::ADD,
    &networks::switch_team::GET,
    &networks::switch_team::REMOVE,
    &networks::switch_team::SET,
    &networks::team_mapping::GET,
    &networks::team_mapping::REMOVE,
    &networks::team_mapping::SET,
];

/// The name and parameters of a cmdlet, for the mirror. A whole cmdlet would bring the interpreter into the part of
/// the page that every lab fetches.
pub(crate) type Setter = (&'static str, &'static [crate::bind::signature::Param]);

/// The cmdlets that store settings of a VM.
pub(crate) const VM_SETTERS: &[Setter] = &[
    setter(&set_vm::SET),
    setter(&vm_settings::SET_MEMORY),
    setter(&networks::adapter_settings::SET),
    setter(&processor::SET),
    setter(&firmware::SET_FIRMWARE),
    setter(&firmware::SET_BIOS),
];

/// The same for a host.
pub(crate) const HOST_SETTERS: &[Setter] =
    &[setter(&host::SET), setter(&networks::switch::SET), setter(&super::storage::mpio::SET)];

const fn setter(cmdlet: &crate::cmdlet::Cmdlet) -> Setter {
    (cmdlet.name, cmdlet.signature)
}

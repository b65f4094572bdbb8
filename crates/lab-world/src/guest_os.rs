//! Windows inside a VM, as a machine of its own (facts: guest-clusters).
//!
//! Most VMs have no such guest and cost nothing more. A guest is a [`Host`](crate::state::Host) like any
//! other, so it has features, disks, an initiator and a cluster service. Three things differ: it runs and
//! pauses with its VM (`host/guest.rs`), its adapters lead through the switches of its host
//! (`network/guest.rs`), and its disks may be files (`storage/vhd.rs`).

use lab_kernel::{SimDuration, SimTime};
use lab_units::event_log::LAB;
use lab_units::{Bytes, ClusterId, HostId, Name, NicId, VmId, WindowsVersion, filings};

use crate::command::commands;
use crate::due::Due;
use crate::refusal::{GuestRefusal, Refusal};
use crate::world::World;

pub(crate) use crate::network::guest::Port;
pub use crate::storage::vhd::Vhd;

/// The state that only a guest has.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Guest {
    pub vm: VmId,
    /// When the guest was paused, if it is.
    pub paused: Option<SimTime>,
    /// The calendar entries that came due during the pause.
    pub(crate) held: Vec<Due>,
}

commands! { |world, now, cx|
    /// What an administrator does for guests.
    pub enum GuestCommand {
        /// Installs this version of Windows Server in a VM from a template, joined to the domain.
        Deploy(vm: VmId, version: WindowsVersion) =>
            admit world.admit_deploy(*vm),
            run world.deploy(vm, version, cx),
            skip world.skip_host_id();
        AddAdapter { vm: VmId, name: Name, switch: Name } =>
            admit world.admit_guest_adapter(*vm, name, switch),
            run world.add_guest_adapter(vm, name, switch, cx),
            skip world.skip_nic_id();
        /// Connects an adapter of a VM to another virtual switch.
        Connect(nic: NicId, switch: Name) =>
            admit world.admit_connect_adapter(*nic, switch),
            run world.connect_adapter(nic, switch, cx);
        /// Binds or unbinds the cluster's performance filter on an adapter of a host.
        BindFilter(nic: NicId, bound: bool) =>
            admit world.admit_filter(*nic),
            run world.bind_filter(nic, bound, cx);
        /// Creates a virtual disk through a host.
        CreateVhd(host: HostId, path: Name, size: Bytes) =>
            admit world.admit_new_vhd(*host, path, *size),
            run _ = world.create_vhd(host, path, size, cx);
        /// Converts a virtual disk through a host.
        ConvertVhd(host: HostId, from: Name, to: Name) =>
            admit world.admit_convert_vhd(*host, from, to),
            run world.convert_vhd(host, &from, to, cx);
        /// Enlarges a virtual disk through a host.
        ResizeVhd(host: HostId, path: Name, size: Bytes) =>
            admit world.admit_resize_vhd(*host, path, *size),
            run world.resize_vhd(host, path, size, cx);
        /// Attaches a virtual disk to a VM as a shared disk.
        ShareVhd(vm: VmId, path: Name) =>
            admit world.admit_share_vhd(*vm, path),
            run world.share_vhd(vm, path, cx);
        /// Detaches a shared virtual disk.
        DetachVhd(vm: VmId, path: Name) =>
            admit world.attached_vhd(*vm, path).map(drop),
            run world.detach_vhd(vm, path, cx);
        /// Like `Deploy`, for a running VM whose Windows has booted already.
        DeployBooted(vm: VmId, version: WindowsVersion) =>
            admit world.admit_deploy_booted(*vm),
            run world.deploy_booted(vm, version, cx),
            skip world.skip_host_id();
    }
}

/// What happened to a guest, or on a host for its guests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GuestEvent {
    Deployed,
    /// Windows ended with its VM.
    Halted,
    /// The guest is paused with its VM.
    Paused,
    /// The guest resumed after a pause of this length.
    Resumed(SimDuration),
    /// An adapter was connected to this virtual switch.
    Connected(Name),
    /// The performance filter was bound or unbound.
    FilterBound(bool),
    /// A virtual disk was created, converted or enlarged.
    VhdWritten(Name),
    /// A shared virtual disk was attached or detached.
    VhdShared(Name, bool),
}

filings! { pub(crate) GuestEvent {
    Self::Halted => Error, LAB;
    _ => Information, LAB;
} }

impl World {
    /// The VM in which a machine runs; `None` for a host.
    pub fn vm_of(&self, machine: HostId) -> Option<VmId> {
        Some(self.hosts.get(machine)?.guest.as_ref()?.vm)
    }

    /// The host on which a guest runs or last ran. For a physical host, the host itself.
    pub fn host_under(&self, machine: HostId) -> HostId {
        self.vm_of(machine).map_or(machine, |vm| self.vms[vm].registered)
    }

    /// Whether the nodes of a cluster are guests.
    pub fn is_guest_cluster(&self, cluster: ClusterId) -> bool {
        self.clusters.get(cluster).and_then(|info| self.vm_of(*info.nodes.values().next()?)).is_some()
    }

    /// The cluster of hosts on which the first node of a guest cluster runs.
    pub fn cluster_under(&self, cluster: ClusterId) -> Option<ClusterId> {
        self.cluster_of_vm(self.vm_of(*self.clusters.get(cluster)?.nodes.values().next()?)?)
    }

    /// The guest of a VM whose settings can be changed now.
    pub(crate) fn admit_guest(&self, vm: VmId) -> Result<HostId, Refusal> {
        let vm = self.admit_vm_settings(vm)?;
        vm.guest.ok_or_else(|| GuestRefusal::NoGuest(vm.name.clone()).into())
    }

    /// Refuses a guest where hardware is needed.
    pub(crate) fn admit_physical(&self, machine: HostId) -> Result<(), Refusal> {
        self.vm_of(machine).map_or(Ok(()), |_| Err(GuestRefusal::NotAHost(self.host_name(machine)).into()))
    }

    /// Refuses hosts and guests as nodes of one cluster.
    pub(crate) fn admit_one_level(&self, nodes: &[HostId]) -> Result<(), Refusal> {
        let guests = nodes.iter().filter(|node| self.vm_of(**node).is_some()).count();
        if guests == 0 || guests == nodes.len() { Ok(()) } else { Err(GuestRefusal::HostsAndGuests.into()) }
    }
}

//! Failures a user can inject: one file each, one line in [`ALL`].
//!
//! A [`Kind`] is a struct of function pointers rather than a trait, because a fault has no state of its own.

mod active;
mod moment;

mod cluster {
    pub(super) mod directory_down;
    pub(super) mod dns_denied;
    pub(super) mod duplicate_address;
    pub(super) mod name_deleted;
    pub(super) mod witness_access_denied;
    pub(super) mod witness_lost;
}
mod host {
    pub(super) mod cluster_port_blocked;
    pub(super) mod logon_right_removed;
    pub(super) mod node_hung;
    pub(super) mod node_slow;
    pub(super) mod power_lost;
    pub(super) mod rack_power_lost;
    pub(super) mod service_killed;
}
mod network {
    pub(super) mod network_down;
    pub(super) mod network_flapping;
    pub(super) mod nic_deaf;
    pub(super) mod nic_mute;
}
mod site {
    pub(super) mod site_link_lost;
    pub(super) mod site_lost;
}
mod storage {
    pub(super) mod array_down;
    pub(super) mod dirty_log_full;
    pub(super) mod drive_failed;
    pub(super) mod drive_lost;
    pub(super) mod drive_slow;
    pub(super) mod path_lost;
    pub(super) mod pool_full;
}
mod vm {
    pub(super) mod backup;
    pub(super) mod deadlock;
    pub(super) mod disk_access_denied;
    pub(super) mod guest_crash;
    pub(super) mod guest_hung;
    pub(super) mod service_crash;
    pub(super) mod vm_paused;
    pub(super) mod vm_stuck;
}

pub use moment::{Armed, Moment};

use lab_spaces::{DriveFault, DriveId};
use lab_units::{ArrayId, ClusterId, HostId, NetworkId, NicId, VmId};

use crate::refusal::{HostRefusal, Refusal};
use crate::world::{Cx, World};

crate::parts::part!(fault_part -> FaultPart);

/// The object that a failure strikes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FaultTarget {
    Witness(ClusterId),
    Array(ArrayId),
    Host(HostId),
    Vm(VmId),
    Network(NetworkId),
    Nic(NicId),
    Cluster(ClusterId),
    Drive(DriveId),
    Site(lab_replica::SiteId),
    /// The link between the two sites.
    SiteLink,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FaultTargetKind {
    Witness,
    Array,
    Host,
    Vm,
    Network,
    /// A network adapter, named by its host and its own name: `N1/Heartbeat`.
    Nic,
    Cluster,
    /// A local drive, named by its serial number.
    Drive,
    Site,
    SiteLink,
}

/// One failure and what it strikes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Fault {
    /// The fault's name in [`ALL`].
    pub name: &'static str,
    pub target: FaultTarget,
}

#[derive(Debug)]
pub struct Kind {
    /// The fault's name on the console.
    pub name: &'static str,
    /// What happens, as a verb for a button: "Lose the witness".
    pub title: &'static str,
    /// The sentence for the log. `{it}` stands for the target.
    pub happened: &'static str,
    /// What the fault teaches, in one sentence.
    pub about: &'static str,
    pub strikes: FaultTargetKind,
    /// The fault ends by itself at once and cannot be cleared.
    pub momentary: bool,
    /// Checks whether the fault can strike now. The target is known to exist and to be of the right kind.
    pub admit: fn(&World, FaultTarget) -> Result<(), Refusal>,
    pub inject: fn(&mut World, FaultTarget, &mut Cx<'_>),
    pub clear: fn(&mut World, FaultTarget, &mut Cx<'_>),
}

// Not a static, which would be compiled into the unit tests with all that it calls.
pub const ALL: &[Kind] = &[
    storage::array_down::KIND,
    vm::guest_crash::KIND,
    host::power_lost::KIND,
    network::network_down::KIND,
    network::network_flapping::KIND,
    network::nic_deaf::KIND,
    network::nic_mute::KIND,
    host::node_hung::KIND,
    host::node_slow::KIND,
    storage::path_lost::KIND,
    storage::pool_full::KIND,
    host::service_killed::KIND,
    cluster::witness_lost::KIND,
    vm::service_crash::KIND,
    vm::guest_hung::KIND,
    vm::vm_stuck::KIND,
    vm::deadlock::KIND,
    vm::backup::KIND,
    cluster::name_deleted::KIND,
    cluster::dns_denied::KIND,
    cluster::directory_down::KIND,
    vm::vm_paused::KIND,
    host::cluster_port_blocked::KIND,
    cluster::witness_access_denied::KIND,
    cluster::duplicate_address::KIND,
    host::logon_right_removed::KIND,
    vm::disk_access_denied::KIND,
    storage::drive_lost::KIND,
    storage::drive_failed::KIND,
    storage::drive_slow::KIND,
    host::rack_power_lost::KIND,
    storage::dirty_log_full::KIND,
    site::site_lost::KIND,
    site::site_link_lost::KIND,
];

/// A cluster service that hangs.
pub const NODE_HUNG: &str = host::node_hung::KIND.name;
/// A full dirty region log. It ends with a scan of the volume.
pub const DIRTY_LOG_FULL: &str = storage::dirty_log_full::KIND.name;
/// Others have filled the pool of an array.
pub const POOL_FULL: &str = storage::pool_full::KIND.name;
/// Everything in a site is gone.
pub const SITE_LOST: &str = site::site_lost::KIND.name;
/// The link between the sites is cut.
pub const SITE_LINK_LOST: &str = site::site_link_lost::KIND.name;
/// A cluster service that reacts late.
pub const NODE_SLOW: &str = host::node_slow::KIND.name;
/// No domain controller answers the nodes (facts: directory §1).
pub const DIRECTORY_DOWN: &str = cluster::directory_down::KIND.name;
/// The cluster may not write to its DNS zone (facts: directory §1).
pub const DNS_DENIED: &str = cluster::dns_denied::KIND.name;
/// The cluster's computer object is deleted (facts: directory §1).
pub const NAME_DELETED: &str = cluster::name_deleted::KIND.name;
/// A backup holds a VM and does not end (facts: space §1).
pub const BACKUP: &str = vm::backup::KIND.name;
/// A call into the resource of a VM never returns (facts: roles §2).
pub const DEADLOCK: &str = vm::deadlock::KIND.name;
/// The worker process of a VM hangs (facts: roles §2).
pub const VM_STUCK: &str = vm::vm_stuck::KIND.name;
/// The operating system in a VM stops answering (facts: roles §8).
pub const GUEST_HUNG: &str = vm::guest_hung::KIND.name;
/// A VM stands still for some seconds (facts: guest-clusters §5).
pub const VM_PAUSED: &str = vm::vm_paused::KIND.name;
/// The firewall of a node drops the cluster's port (facts: changes §1).
pub const CLUSTER_PORT_BLOCKED: &str = host::cluster_port_blocked::KIND.name;
/// The witness share refuses the cluster (facts: changes §2).
pub const WITNESS_ACCESS_DENIED: &str = cluster::witness_access_denied::KIND.name;
/// Another computer has the cluster's address (facts: changes §3).
pub const DUPLICATE_ADDRESS: &str = cluster::duplicate_address::KIND.name;
/// The VMs of a host may not log on as a service (facts: changes §4).
pub const LOGON_RIGHT_REMOVED: &str = host::logon_right_removed::KIND.name;
/// A VM may not open its virtual disk (facts: changes §5).
pub const DISK_ACCESS_DENIED: &str = vm::disk_access_denied::KIND.name;

/// Faults in which no component is lost, so redundancy does not help. The search for weak points skips them.
pub const TROUBLE: [&str; 13] = [
    GUEST_HUNG,
    VM_STUCK,
    DEADLOCK,
    BACKUP,
    NAME_DELETED,
    DNS_DENIED,
    DIRECTORY_DOWN,
    VM_PAUSED,
    CLUSTER_PORT_BLOCKED,
    WITNESS_ACCESS_DENIED,
    DUPLICATE_ADDRESS,
    LOGON_RIGHT_REMOVED,
    DISK_ACCESS_DENIED,
];

/// The failure with this console name, in any case.
pub fn find(name: &str) -> Option<&'static Kind> {
    ALL.iter().find(|kind| kind.name.eq_ignore_ascii_case(name))
}

impl Fault {
    /// The description of its kind.
    ///
    /// # Panics
    /// If it was not made from a kind in [`ALL`].
    pub fn kind(&self) -> &'static Kind {
        find(self.name).expect("faults are made from the list of kinds")
    }
}

/// For faults that need no action in this step.
fn nothing_to_do(_: &mut World, _: FaultTarget, _: &mut Cx<'_>) {}

/// For faults without preconditions.
fn nothing_to_ask(_: &World, _: FaultTarget) -> Result<(), Refusal> {
    Ok(())
}

/// Checks that the target exists and is of the right kind, and then the fault's own preconditions.
pub(crate) fn admit(world: &World, fault: Fault) -> Result<(), Refusal> {
    let kind = fault.kind();
    let (strikes, is_there) = match fault.target {
        FaultTarget::Witness(_) => (FaultTargetKind::Witness, true),
        FaultTarget::Cluster(cluster) => (FaultTargetKind::Cluster, world.clusters.contains(cluster)),
        FaultTarget::Array(array) => (FaultTargetKind::Array, world.arrays.contains(array)),
        FaultTarget::Host(host) => (FaultTargetKind::Host, world.hosts.contains(host)),
        FaultTarget::Vm(vm) => (FaultTargetKind::Vm, world.vms.contains(vm)),
        FaultTarget::Network(network) => (FaultTargetKind::Network, world.networks.contains(network)),
        FaultTarget::Drive(drive) => (FaultTargetKind::Drive, world.drives().any(|it| it.id == drive)),
        FaultTarget::Site(site) => (FaultTargetKind::Site, (site.0 as usize) < world.sites().len()),
        FaultTarget::SiteLink => (FaultTargetKind::SiteLink, true),
        FaultTarget::Nic(nic) => (FaultTargetKind::Nic, world.nics.contains(nic)),
    };
    if strikes == kind.strikes && is_there { (kind.admit)(world, fault.target) } else { Err(Refusal::Gone) }
}

fn set_drive_fault(
    world: &mut World,
    target: FaultTarget,
    fault: DriveFault,
    is_active: bool,
    cx: &mut Cx<'_>,
) {
    if let FaultTarget::Drive(drive) = target {
        (crate::spaces::hooks().set_fault)(world, drive, fault, is_active, cx);
    }
}

/// Recomputes the paths of the NIC's host, because a NIC's state is derived from the active faults.
fn links_changed(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    let FaultTarget::Nic(nic) = target else { return };
    world.on_paths_of_hosts_changed(&[world.nics[nic].host], cx);
    world.on_storage_changed(cx);
}

impl World {
    /// True if this fault is active. Few are active at once, so a scan by target is cheaper than a search by
    /// name.
    pub fn has_fault(&self, name: &str, target: FaultTarget) -> bool {
        self.faults.iter().any(|fault| fault.target == target && fault.name == name)
    }

    pub(crate) fn has_adapter_faults(&self, network: NetworkId) -> bool {
        let is_on_it = |nic| self.nics.get(nic).is_some_and(|nic| nic.network == network);
        self.faults.iter().any(|fault| matches!(fault.target, FaultTarget::Nic(nic) if is_on_it(nic)))
    }

    /// True if the firewall of this machine drops the messages and heartbeats of the cluster service.
    #[inline]
    pub fn blocks_cluster_port(&self, host: HostId) -> bool {
        self.has_fault(CLUSTER_PORT_BLOCKED, FaultTarget::Host(host))
    }

    /// True if this NIC can send.
    pub(crate) fn sends(&self, nic: NicId) -> bool {
        !self.has_fault(network::nic_mute::KIND.name, FaultTarget::Nic(nic))
    }

    /// True if this NIC can receive.
    pub(crate) fn receives(&self, nic: NicId) -> bool {
        !self.has_fault(network::nic_deaf::KIND.name, FaultTarget::Nic(nic))
    }
}

fn running_role(world: &World, target: FaultTarget) -> Result<(), Refusal> {
    match target {
        FaultTarget::Vm(vm) if world.vms[vm].group.is_none() => {
            Err(Refusal::VmNotRole(world.vms[vm].name.clone()))
        }
        _ => vm::guest_crash::admit(world, target),
    }
}

fn in_domain(world: &World, target: FaultTarget) -> Result<(), Refusal> {
    let FaultTarget::Cluster(cluster) = target else { return Err(Refusal::Gone) };
    let outside = world.clusters[cluster].nodes.values().find(|host| !world.hosts[**host].domain);
    outside.map_or(Ok(()), |host| Err(HostRefusal::NotInDomain(world.host_name(*host)).into()))
}

//! The limits of the lab's hardware, and the checks of names, ranges and hosts that all parts share.

use lab_cluster::host_rules;
use lab_units::{BitsPerSec, Bytes, HostId, Name, WindowsVersion};

use crate::refusal::{GuestRefusal, HostRefusal, Quantity, Refusal};
use crate::state::{Host, Power};
use crate::world::World;

/// The page's tables are designed for these limits.
pub const MAX_HOSTS: usize = 64;
pub const MAX_NETWORKS: usize = 64;
pub const MAX_LUNS: usize = 256;
/// More than a cluster of any version may run (facts: membership §7: 8,000).
pub const MAX_VMS: usize = 8_192;

/// The most that a lab, or one of its VMs, holds of one kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limit {
    holder: &'static str,
    most: usize,
    things: &'static str,
}

impl Limit {
    pub(crate) const HOSTS: Self = Self::of_lab(MAX_HOSTS, "hosts");
    pub(crate) const NETWORKS: Self =
        Self::of_lab(MAX_NETWORKS, "networks, counting switches, subnets and fabrics");
    pub(crate) const LUNS: Self =
        Self::of_lab(MAX_LUNS, "LUNs, counting local drives and the volumes of a pool");
    pub(crate) const VHDS: Self = Self::of_lab(256, "virtual hard disks");
    pub(crate) const VMS: Self = Self::of_lab(MAX_VMS, "VMs");
    /// Four guest clusters of the largest size.
    pub(crate) const GUESTS: Self = Self::of_lab(256, "VMs that run a simulated Windows");
    pub(crate) const STREAMS: Self = Self::of_lab(64, "test streams");
    pub(crate) const ARMED: Self = Self::of_lab(64, "failures that wait for a phase of a migration");
    /// Synthetic adapters (“Hyper-V scalability in Windows Server 2012”).
    pub(crate) const ADAPTERS: Self = Self { holder: "A VM", most: 8, things: "network adapters" };
    /// The disks of one virtual SCSI controller (facts: storage §8).
    pub(crate) const SCSI_DISKS: Self = Self { holder: "A VM", most: 64, things: "SCSI disks" };

    const fn of_lab(most: usize, things: &'static str) -> Self {
        Self { holder: "The lab", most, things }
    }

    pub(crate) fn sentence(self) -> String {
        format!("{} holds at most {} {}.", self.holder, lab_text::grouped(self.most as u64), self.things)
    }
}

/// Refuses a name that is unusable, or among `taken`.
pub(crate) fn admit_name<'a>(name: &Name, mut taken: impl Iterator<Item = &'a Name>) -> Result<(), Refusal> {
    if !name.is_usable() {
        return Err(Refusal::NameUnusable);
    }
    // Blanks around a name cannot be seen in a table.
    let bare = Name::from(name.as_str().trim_ascii());
    if taken.any(|other| bare.is(other.as_str().trim_ascii())) {
        Err(Refusal::NameTaken(name.clone()))
    } else {
        Ok(())
    }
}

/// Refuses a value outside `low..=high`.
pub(crate) fn admit_range<T: PartialOrd>(
    value: T,
    low: T,
    high: T,
    quantity: Quantity,
) -> Result<(), Refusal> {
    if (low..=high).contains(&value) { Ok(()) } else { Err(Refusal::QuantityOutOfRange(quantity)) }
}

/// The range of a port's bandwidth.
pub(crate) fn admit_bandwidth(rate: BitsPerSec) -> Result<(), Refusal> {
    admit_range(rate, BitsPerSec(1_000), BitsPerSec::giga(1_000), Quantity::Bandwidth)
}

/// The range of an array's pool.
pub(crate) fn admit_capacity(size: Bytes) -> Result<(), Refusal> {
    admit_range(size, Bytes::mib(1), Bytes::gib(16_384 * 1_024), Quantity::Disk)
}

/// The range of a LUN's size.
pub(crate) fn admit_lun_size(size: Bytes) -> Result<(), Refusal> {
    admit_range(size, Bytes::mib(1), Bytes::gib(64 * 1_024), Quantity::Disk)
}

/// Refuses a list that names something twice.
pub(crate) fn admit_once<T: Copy + Eq>(list: &[T], name: impl Fn(T) -> Name) -> Result<(), Refusal> {
    let again = list.iter().enumerate().find(|(place, item)| list[..*place].contains(item));
    again.map_or(Ok(()), |(_, item)| Err(Refusal::NamedTwice(name(*item))))
}

/// Refuses one more of something that there are `count` of.
pub(crate) fn admit_count(count: usize, limit: Limit) -> Result<(), Refusal> {
    admit_range(count, 0, limit.most - 1, Quantity::Count(limit))
}

/// Whether this version of Windows runs on such a machine.
pub(crate) fn admit_hardware(
    version: WindowsVersion,
    memory: Bytes,
    cores: u32,
    processor: &Name,
) -> Result<(), Refusal> {
    let rules = host_rules(version);
    admit_range(memory, Bytes::mib(32), rules.memory, Quantity::Memory(version))?;
    admit_range(cores, 1, rules.processors, Quantity::Cores(version))?;
    let fits = !rules.only_64_bit || crate::processor::abilities(processor.as_str()).wide;
    if fits { Ok(()) } else { Err(HostRefusal::Only64Bit(version).into()) }
}

impl World {
    /// Machines, clusters and clustered services are computers of one domain: no two have the same name.
    pub(crate) fn admit_computer_name(&self, name: &Name) -> Result<(), Refusal> {
        self.admit_unlike_machines(name)?;
        let roles = self.services.values().filter(|it| it.group.is_some() && !self.has_lost_role(it));
        admit_name(name, roles.map(|service| &service.spec.name))
    }

    /// Refuses the name of a machine or of a cluster.
    pub(crate) fn admit_unlike_machines(&self, name: &Name) -> Result<(), Refusal> {
        let clusters = self.clusters.values().map(|cluster| &cluster.name);
        admit_name(name, self.hosts.with_guests().values().map(|host| &host.name).chain(clusters))
    }

    /// Refuses an empty list, a host that is gone, and one that is named twice: it would start twice, or be two nodes.
    pub(crate) fn admit_hosts(&self, hosts: &[HostId]) -> Result<(), Refusal> {
        if hosts.is_empty() {
            return Err(Refusal::NoHosts);
        }
        if hosts.iter().any(|host| !self.hosts.contains(*host)) {
            return Err(Refusal::Gone);
        }
        admit_once(hosts, |host| self.host_name(host))
    }

    /// The host if Windows runs on it.
    pub fn admit_running(&self, host: HostId) -> Result<&Host, Refusal> {
        let machine = self.hosts.get(host).ok_or(Refusal::Gone)?;
        let name = || machine.name.clone();
        match machine.power {
            _ if self.is_paused(host) => Err(GuestRefusal::GuestPaused(name()).into()),
            Power::On => Ok(machine),
            Power::Off if machine.guest.is_some() => Err(GuestRefusal::GuestOff(name()).into()),
            Power::Off => Err(Refusal::HostNotRunning(name())),
            Power::Starting => Err(HostRefusal::Starting(name()).into()),
            Power::ShuttingDown => Err(HostRefusal::ShuttingDown(name()).into()),
        }
    }
}

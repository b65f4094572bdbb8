//! Minimums, maximums and the limits of SMB, as they are set (facts: networks §3).
//!
//! Those of VMs and switches are in the store of settings, where they follow a new name.

use lab_cluster::host_rules;
use lab_cluster::settings::Definition;
use lab_cluster::settings::table::{SMB_LIMIT_FACTOR, SMB_LIMIT_SET};
use lab_units::{BitsPerSec, HostId, Name};

use super::Endpoint;
use crate::admin::Key;
use crate::refusal::{NetworkRefusal, Refusal};
use crate::state::Switch;
use crate::upkeep::edit::{Owner, Stored};
use crate::upkeep::store::Place;
use crate::version_checks::admit_on_host;
use crate::world::World;

pub const SMB_LIMIT_FEATURE: &str = "FS-SMBBW";
const LEAST_SMB_LIMIT: BitsPerSec = BitsPerSec(8 << 20);
const MOST: BitsPerSec = BitsPerSec::giga(1_000);

const MODE: &str = "BandwidthReservationMode";
const WEIGHT: &str = "MinimumBandwidthWeight";
const ABSOLUTE: &str = "MinimumBandwidthAbsolute";
const MAXIMUM: &str = "MaximumBandwidth";

/// How the minimums on a virtual switch are given.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reservation {
    Absolute,
    Weight,
    None,
}

/// What a virtual adapter may send. Zero stands for "not set".
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Bandwidth {
    pub weight: u32,
    pub absolute: BitsPerSec,
    pub maximum: BitsPerSec,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum BandwidthChange {
    Weight(u32),
    Absolute(BitsPerSec),
    Maximum(BitsPerSec),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SmbCategory {
    /// Shared volumes and Storage Spaces Direct.
    Default,
    /// The disks of VMs on file shares, and storage moves.
    VirtualMachine,
    LiveMigration,
}

impl Reservation {
    pub const ALL: [Self; 3] = [Self::Absolute, Self::Weight, Self::None];

    pub const fn name(self) -> &'static str {
        ["Absolute", "Weight", "None"][self as usize]
    }
}

impl SmbCategory {
    pub const ALL: [Self; 3] = [Self::Default, Self::VirtualMachine, Self::LiveMigration];
    /// As Windows writes them, in the order of [`Self::ALL`].
    pub const NAMES: [&str; 3] = ["Default", "VirtualMachine", "LiveMigration"];

    pub const fn name(self) -> &'static str {
        Self::NAMES[self as usize]
    }
}

impl BandwidthChange {
    /// The parameter of `Set-VMNetworkAdapter`, and its value.
    pub fn setting(self) -> (&'static str, u64) {
        match self {
            Self::Weight(weight) => (WEIGHT, weight.into()),
            Self::Absolute(rate) => (ABSOLUTE, rate.0),
            Self::Maximum(rate) => (MAXIMUM, rate.0),
        }
    }
}

impl Bandwidth {
    pub(super) fn change(&mut self, change: BandwidthChange) {
        match change {
            BandwidthChange::Weight(weight) => self.weight = weight,
            BandwidthChange::Absolute(rate) => self.absolute = rate,
            BandwidthChange::Maximum(rate) => self.maximum = rate,
        }
    }

    /// The minimum that counts on a switch of this mode: a weight, or bits a second.
    pub fn minimum(self, mode: Reservation) -> u64 {
        match mode {
            Reservation::Absolute => self.absolute.0,
            Reservation::Weight => self.weight.into(),
            Reservation::None => 0,
        }
    }
}

impl World {
    /// Facts: networks B1.
    pub fn reservation_of(&self, host: HostId, switch: &Name) -> Reservation {
        let stored = self.stored(Owner::Host(host), switch.as_str(), MODE);
        Reservation::ALL.into_iter().find(|mode| Some(mode.name()) == stored).unwrap_or(Reservation::Absolute)
    }

    pub(super) fn set_reservation(&mut self, host: HostId, switch: Name, mode: Reservation) {
        self.store(
            Place::Machine(Owner::Host(host)),
            Stored { part: switch, key: MODE.into(), value: mode.name().into() },
        );
    }

    fn stored_bandwidth(&self, owner: Owner, part: &Name) -> Bandwidth {
        let read = |key| {
            self.stored(owner, part.as_str(), key).and_then(|it| it.parse().ok()).unwrap_or(0_u64).min(MOST.0)
        };
        Bandwidth {
            weight: read(WEIGHT).min(100) as u32,
            absolute: BitsPerSec(read(ABSOLUTE)),
            maximum: BitsPerSec(read(MAXIMUM)),
        }
    }

    pub(super) fn store_bandwidth(&mut self, owner: Owner, part: Name, change: BandwidthChange) {
        let (key, value) = change.setting();
        self.store(Place::Machine(owner), Stored { part, key: key.into(), value: value.to_string().into() });
    }

    pub fn bandwidth_of(&self, end: &Endpoint) -> Bandwidth {
        match end {
            Endpoint::Vm(vm, name) => self.stored_bandwidth(Owner::Vm(*vm), name),
            Endpoint::Adapter(nic) => match self.vm_of(self.nics[*nic].host) {
                Some(vm) => self.stored_bandwidth(Owner::Vm(vm), &self.nics[*nic].name),
                None => self.switching.options.get(nic).map(|it| it.bandwidth).unwrap_or_default(),
            },
        }
    }

    /// The minimum of all adapters without one of their own, in the unit of the switch's mode (facts: networks B2).
    pub fn default_flow(&self, host: HostId, switch: &Switch) -> u64 {
        let mode = self.reservation_of(host, &switch.name);
        let usual = Bandwidth {
            weight: 1,
            absolute: BitsPerSec(self.switch_speed(switch).0 / 10),
            ..Bandwidth::default()
        };
        let set = self.stored_bandwidth(Owner::Host(host), &switch.name).minimum(mode);
        if set > 0 { set } else { usual.minimum(mode) }
    }

    /// The speed of all physical adapters of a switch, with a link or without.
    fn switch_speed(&self, switch: &Switch) -> BitsPerSec {
        let members =
            self.team_under(switch).map_or_else(|| self.switch_members(switch), |team| team.members.clone());
        BitsPerSec(members.into_iter().map(|it| self.link_speed(it).0).sum())
    }

    /// The virtual switch that an endpoint is connected to.
    pub fn switch_at(&self, end: &Endpoint) -> Option<&Switch> {
        let name = match end {
            Endpoint::Adapter(nic) if self.nics[*nic].switch.is_none() => return self.switch_with(*nic),
            Endpoint::Adapter(nic) => self.nics[*nic].switch.clone()?,
            Endpoint::Vm(vm, name) => self.vm_adapters(*vm).into_iter().find(|it| it.name == *name)?.switch?,
        };
        self.hosts.get(self.host_at(end))?.switches.iter().find(|it| it.name == name)
    }

    /// The host's adapters on a virtual switch, then those of its running VMs.
    pub fn endpoints_on(&self, host: HostId, switch: &Switch) -> Vec<Endpoint> {
        let own = self
            .nics
            .ids_of(host)
            .filter(|it| self.nics[*it].switch.is_some() || self.nics[*it].has_address());
        let vms = self.hosts[host].instances.keys().filter(|vm| self.host_running(**vm) == Some(host));
        let all = own.map(Endpoint::Adapter).chain(vms.flat_map(|vm| self.endpoints_of(*vm)));
        all.filter(|end| self.switch_at(end) == Some(switch)).collect()
    }

    /// The minimums on a switch, added up, with that of the default flow. An adapter is guaranteed its own part of this.
    pub fn sum_of_minimums(&self, host: HostId, switch: &Switch) -> u64 {
        let mode = self.reservation_of(host, &switch.name);
        let own =
            self.endpoints_on(host, switch).into_iter().map(|end| self.bandwidth_of(&end).minimum(mode));
        own.sum::<u64>() + self.default_flow(host, switch)
    }

    pub(super) fn admit_bandwidth(&self, end: &Endpoint, change: BandwidthChange) -> Result<(), Refusal> {
        let (host, old) = (self.host_at(end), self.bandwidth_of(end));
        let mut new = old;
        new.change(change);
        if new.maximum.0 > 0 && new.absolute > new.maximum {
            return Err(NetworkRefusal::MinimumAboveMaximum.into());
        }
        match (self.switch_at(end), end) {
            (None, Endpoint::Adapter(nic)) => {
                Err(NetworkRefusal::OnNoSwitch(self.nics[*nic].name.clone()).into())
            }
            // A VM that is off reserves nothing yet.
            (switch, Endpoint::Vm(vm, _)) if self.host_running(*vm).is_none() => {
                self.admit_on_switch(host, switch, 0, change)
            }
            (switch, _) => self.admit_on_switch(host, switch, old.absolute.0, change),
        }
    }

    pub(super) fn admit_default_flow(
        &self,
        host: HostId,
        name: &Name,
        change: BandwidthChange,
    ) -> Result<(), Refusal> {
        let switch = self.hosts[host].switches.iter().find(|it| it.name == *name);
        let switch =
            switch.filter(|_| !matches!(change, BandwidthChange::Maximum(_))).ok_or(Refusal::Gone)?;
        self.admit_on_switch(host, Some(switch), self.default_flow(host, switch), change)
    }

    /// `reserved` is the absolute minimum that the change replaces.
    fn admit_on_switch(
        &self,
        host: HostId,
        switch: Option<&Switch>,
        reserved: u64,
        change: BandwidthChange,
    ) -> Result<(), Refusal> {
        admit_on_host(self.hosts[host].version, |rules| rules.manages_bandwidth)?;
        let (needed, most) = match change {
            BandwidthChange::Weight(_) => (Some(Reservation::Weight), 100),
            BandwidthChange::Absolute(_) => (Some(Reservation::Absolute), MOST.0),
            BandwidthChange::Maximum(_) => (None, MOST.0),
        };
        let value = change.setting().1;
        if value > most {
            return Err(NetworkRefusal::BandwidthUnfit.into());
        }
        let Some((switch, needed)) = switch.zip(needed).filter(|_| value > 0) else { return Ok(()) };
        let (mode, speed) = (self.reservation_of(host, &switch.name), self.switch_speed(switch));
        let sum = || self.sum_of_minimums(host, switch).saturating_sub(reserved) + value;
        if mode != needed {
            Err(NetworkRefusal::OtherReservation(switch.name.clone(), mode.name()).into())
        } else if mode == Reservation::Absolute && speed.0 > 0 && value > reserved && sum() > speed.0 {
            Err(NetworkRefusal::Overbooked(switch.name.clone()).into())
        } else {
            Ok(())
        }
    }

    pub fn has_smb_limit_feature(&self, host: HostId) -> bool {
        self.stored(Owner::Host(host), SMB_LIMIT_FEATURE, Stored::FEATURE).is_some()
    }

    /// Facts: networks B5.
    pub(super) fn admit_smb_limit(&self, host: HostId, limit: Option<BitsPerSec>) -> Result<(), Refusal> {
        admit_on_host(self.hosts[host].version, |rules| rules.smb_limits)?;
        if !self.has_smb_limit_feature(host) {
            Err(NetworkRefusal::NoSmbLimitFeature(self.host_name(host)).into())
        } else if limit.is_some_and(|it| it < LEAST_SMB_LIMIT || it.0 % 8 > 0) {
            Err(NetworkRefusal::SmbLimitUnfit.into())
        } else {
            Ok(())
        }
    }

    /// What `Set-SmbBandwidthLimit` has set.
    pub fn own_smb_limit(&self, host: HostId, category: SmbCategory) -> Option<BitsPerSec> {
        self.switching.smb_limits.get(&(host, category)).copied().filter(|_| self.has_smb_limit_feature(host))
    }

    /// The limit that a node's cluster sets for live migration over SMB (facts: networks B6).
    pub fn cluster_smb_limit(&self, host: HostId) -> Option<BitsPerSec> {
        let (cluster, version) = (self.cluster_of(host)?, self.hosts[host].version);
        if !host_rules(version).limits_smb_migrations
            || self.vm_of(host).is_some()
            || !self.has_smb_limit_feature(host)
        {
            return None;
        }
        let read = |row: &Definition| {
            row.read(self.stored_text(Place::Cluster(cluster, Key::Cluster), "", row.name), version).number()
        };
        let counts =
            |nic: &_| self.is_physical(*nic) && self.networks[self.nics[*nic].network].fabric.is_none();
        let sum: u64 = self.nics.ids_of(host).filter(counts).map(|nic| self.link_speed(nic).0).sum();
        (read(&SMB_LIMIT_SET)? == 1)
            .then_some(BitsPerSec(sum.div_ceil(10_000) * u64::from(read(&SMB_LIMIT_FACTOR)?)))
    }

    /// The limit that holds: the lower of the two.
    pub fn smb_limit(&self, host: HostId, category: SmbCategory) -> Option<BitsPerSec> {
        let of_cluster = (category == SmbCategory::LiveMigration).then(|| self.cluster_smb_limit(host));
        self.own_smb_limit(host, category).into_iter().chain(of_cluster.flatten()).min()
    }
}

//! A cluster as data. Nodes, networks and volumes are identified by index.

use std::collections::BTreeSet;

use lab_cluster::{Property, RuleType};
use lab_units::{BitsPerSec, Bytes, Name, WindowsVersion};
use lab_world::Command;
use lab_world::preset::{Tier, WitnessKind};
use lab_world::rates::Rates;
use lab_world::spaces::TierSpec;
use lab_world::state::NetworkRole;
use lab_world::transport::Transport;

use crate::teams::{Base, Cabling, VmNetwork};
use crate::{Batch, DynamicMemory, Policy, Storage};

#[derive(Clone, Debug, PartialEq)]
pub struct Design {
    pub name: Name,
    pub version: WindowsVersion,
    pub witness: WitnessKind,
    pub settings: Settings,
    pub nodes: Vec<Node>,
    pub networks: Vec<Network>,
    pub volumes: Vec<Volume>,
    pub vms: Vec<Vm>,
}

impl Design {
    /// Sets the speed of every network, port and cable.
    pub fn set_link_speed(&mut self, speed: BitsPerSec) {
        self.networks.iter_mut().for_each(|network| network.bandwidth = Some(speed));
        self.settings.cabling.ports.iter_mut().for_each(|port| port.speed = speed);
        for adapter in &mut self.settings.cabling.adapters {
            if let Base::Cable(own) = &mut adapter.base {
                *own = speed;
            }
        }
    }

    /// The highest speed that the design states for a network or a port.
    pub fn fastest_link(&self) -> Option<BitsPerSec> {
        let ports = self.settings.cabling.ports.iter().map(|port| port.speed);
        self.networks.iter().filter_map(|network| network.bandwidth).chain(ports).max()
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Settings {
    pub share: Option<Name>,
    pub preferred_site: Option<Name>,
    pub core_owner: Option<u32>,
    pub has_fixed_votes: bool,
    pub loses_tie: Option<u32>,
    pub properties: Vec<(Property, u32)>,
    pub is_witness_failed: bool,
    pub is_witness_offline: bool,
    pub storage: Storage,
    pub is_pool_by_racks: bool,
    pub down_networks: Vec<u32>,
    /// Empty: the cluster chooses.
    pub migration_networks: Vec<String>,
    pub cabling: Cabling,
    /// The live migration transport of every host. It overrides what `limits` set.
    pub transport: Option<Transport>,
    pub rates: Rates,
    /// They set the migration options and the limits of SMB.
    pub limits: Vec<Command>,
    /// Services that run in VMs of their own.
    pub services: Vec<Tier>,
    /// The hosts get their disks, but form no cluster.
    pub is_standalone: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Node {
    pub name: String,
    pub memory: Bytes,
    /// `None`: that of the cluster.
    pub version: Option<WindowsVersion>,
    /// Its only virtual switch, in a cluster without teams.
    pub switch: Option<Name>,
    pub reserve: Bytes,
    /// The user typed it, and must be told if it does not fit.
    pub is_reserve_typed: bool,
    pub processor: Option<Name>,
    pub cores: Option<u32>,
    /// Each core is two logical processors.
    pub has_hyper_threading: bool,
    pub migrations: Option<u32>,
    pub site: Option<Name>,
    pub rack: Option<Name>,
    pub drives: Vec<Batch>,
    pub cache: Vec<Batch>,
    pub has_no_vote: bool,
    pub has_no_vote_now: bool,
    pub is_paused: bool,
    pub has_drives_in_maintenance: bool,
    pub is_down: bool,
}

impl Node {
    pub fn logical_processors(&self) -> Option<u32> {
        self.cores.map(|cores| if self.has_hyper_threading { 2 * cores } else { cores })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Network {
    pub name: String,
    pub subnet: String,
    pub role: NetworkRole,
    /// `None`: 10 Gbps.
    pub bandwidth: Option<BitsPerSec>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Volume {
    pub name: String,
    pub size: Bytes,
    pub used: Bytes,
    pub owner: u32,
    /// Empty: all nodes.
    pub possible: Vec<u32>,
    /// They count only in a pool.
    pub tiers: Vec<TierSpec>,
    pub has_mirror_size: bool,
    pub is_thin: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Vm {
    pub name: String,
    /// What it has now.
    pub memory: Bytes,
    pub dynamic_memory: Option<DynamicMemory>,
    /// The size of its virtual disk, if it has one.
    pub disk: Option<Bytes>,
    pub has_checkpoint: bool,
    pub owner: u32,
    pub volume: u32,
    /// It has a disk on each.
    pub other_volumes: BTreeSet<u32>,
    /// `None`: medium.
    pub priority: Option<u32>,
    pub classes: Vec<Name>,
    pub rules: Vec<(Name, RuleType)>,
    pub preferred: Vec<u32>,
    /// Empty: all nodes.
    pub possible: Vec<u32>,
    pub role_name: Option<Name>,
    /// Its files are on its host, not on `volume`.
    pub is_local: bool,
    /// `None`: one.
    pub processors: Option<u32>,
    pub is_compatible: bool,
    pub has_local_dvd: bool,
    pub is_off: bool,
    pub is_unclustered: bool,
    /// It represents a role that is no VM.
    pub is_stand_in: bool,
    /// The replication to a second site leaves it out.
    pub is_unreplicated: bool,
    pub policy: Policy,
    pub network: VmNetwork,
}

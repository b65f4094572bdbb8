//! The options that commands can apply to a finished lab, so that it keeps everything else.

use lab_cluster::{CORE_GROUP, Order, Property, Witness};
use lab_design::{Design, Step, add_network_command, add_nic_command, revive};
use lab_kernel::{Model, SimTime};
use lab_units::Bytes;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::hardware::HardwareEdit;
use lab_world::preset::WitnessKind;
use lab_world::rates::Rates;
use lab_world::state::NetworkRole;
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, HostEdit};
use lab_world::{Command, World};

use crate::options::Options;
use crate::read_lab::witness_kind;

/// Seconds in which a change is stored and the votes settle.
const SETTLE: u64 = 60;
/// Seconds in which a host that has started joins and gets its vote.
const REJOIN: u64 = 300;
/// More seconds than the cluster waits before it tries a failed witness again.
const WITNESS_RETRY: u64 = 3_700;
const LOW_PRIORITY: u32 = 1_000;

/// A change that a remedy proposes, and that no other field describes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repair {
    Hosts,
    Witness,
    Networks,
    SecondNetwork,
    LiveMigration,
}

impl Repair {
    pub(crate) const ALL: [Self; 5] =
        [Self::Hosts, Self::Witness, Self::Networks, Self::SecondNetwork, Self::LiveMigration];

    pub(crate) const fn word(self) -> &'static str {
        ["hosts", "witness", "networks", "second-network", "live-migration"][self as usize]
    }

    pub(crate) fn parse(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|repair| repair.word() == word)
    }

    pub const fn title(self) -> &'static str {
        match self {
            Self::Hosts => "Start and resume each host that is down or paused",
            Self::Witness => "Bring the witness back online",
            Self::Networks => "Repair each network that is down",
            Self::SecondNetwork => "Add a second cluster network",
            Self::LiveMigration => "Drain low-priority VMs by live migration",
        }
    }

    /// Empty if the lab does not need this repair.
    pub(crate) fn steps(self, world: &World) -> Vec<Step> {
        let (mut steps, wait) = match self {
            Self::Hosts => (restore_hosts(world), world.rates.host_boot.as_millis() / 1_000 + REJOIN),
            Self::Witness => (restore_witness(world), WITNESS_RETRY),
            Self::Networks => (restore_networks(world), SETTLE),
            Self::SecondNetwork => (add_network(world), SETTLE),
            Self::LiveMigration => (migrate_all_live(world), SETTLE),
        };
        steps.extend((!steps.is_empty()).then(|| Step::wait(wait)));
        steps
    }
}

/// The hosts get the memory and the reserves of the design.
pub(crate) fn adjust(design: &Design, options: &Options) -> Vec<Step> {
    let repairs = Repair::ALL.into_iter().filter(|repair| options.repairs.contains(repair));
    let repairs = Vec::from_iter(repairs.map(|repair| Step::then(move |world| repair.steps(world))));
    let sizes = Vec::from_iter(design.nodes.iter().map(|node| (node.memory, node.reserve)));
    let (rates, options) = (options.apply_to_rates(design.settings.rates), options.clone());
    let settings = Step::then(move |world| {
        let mut steps = set_memory(world, &sizes);
        steps.extend(set_hardware(world, rates, &options).into_iter().map(Step::Must));
        steps.extend(options.witness.into_iter().flat_map(|witness| set_witness(world, witness)));
        steps.extend((!steps.is_empty()).then(|| Step::wait(SETTLE)));
        steps
    });
    repairs.into_iter().chain([settings]).collect()
}

/// `sizes` holds the memory and the reserve of each host. A reserve takes only what the running VMs leave.
fn set_memory(world: &World, sizes: &[(Bytes, Bytes)]) -> Vec<Step> {
    let mut steps = Vec::new();
    for (id, &(memory, reserve)) in world.node_hosts().zip(sizes) {
        let host = &world.hosts[id];
        let edit = |edit| Step::Must(Command::Upkeep(Upkeep::Edit(Edit::Host(id, edit))));
        let unused = host.memory_reserve() + host.free_memory() + memory.saturating_sub(host.memory);
        let reserve = reserve.min(unused);
        steps.extend((memory != host.memory).then(|| edit(HostEdit::Memory(memory))));
        let must_change = reserve != host.memory_reserve() && world.admit_running(id).is_ok();
        steps.extend(must_change.then(|| edit(HostEdit::MemoryReserve(reserve))));
    }
    steps
}

fn set_hardware(world: &World, rates: Rates, options: &Options) -> Vec<Command> {
    let mut commands = rates.commands_from(&world.rates);
    for (id, host) in world.node_hosts().map(|id| (id, &world.hosts[id])) {
        let transport =
            options.transport.filter(|it| *it != host.transport && world.admit_running(id).is_ok());
        commands.extend(transport.map(|transport| Command::SetTransport { host: id, transport }));
    }
    for (id, network) in world.networks.iter() {
        let is_ethernet = network.fabric.is_none() && !network.is_virtual && !world.is_carried(id);
        let link = options.link.filter(|link| is_ethernet && *link != network.bandwidth);
        commands.extend(link.map(|link| Command::from(HardwareEdit::Bandwidth(id, link))));
    }
    commands
}

/// A disk witness needs a new lab, so it is in place already.
fn set_witness(world: &World, kind: WitnessKind) -> Vec<Step> {
    let witness = match kind {
        _ if world.database().is_none_or(|database| witness_kind(database) == kind) => return Vec::new(),
        WitnessKind::FileShare => Some(Witness::FileShare),
        WitnessKind::Cloud => Some(Witness::Cloud),
        WitnessKind::None | WitnessKind::Disk | WitnessKind::DiskOnly => None,
    };
    let share = witness
        .map(|it| Command::AddWitnessShare { name: "New witness".into(), cloud: it == Witness::Cloud });
    let set = Command::Cluster(Order::SetQuorum { witness, disk_only: false });
    share.map(Step::May).into_iter().chain([Step::Must(set)]).collect()
}

fn restore_hosts(world: &World) -> Vec<Step> {
    let hosts = Vec::from_iter(world.node_hosts());
    let is_needed = hosts.iter().any(|host| world.admit_running(*host).is_err())
        || world.database().is_some_and(|database| !database.paused_nodes().is_empty())
        || world.drives().any(|drive| drive.is_in_maintenance);
    if is_needed { revive(world, &hosts) } else { Vec::new() }
}

fn restore_witness(world: &World) -> Vec<Step> {
    let start = world.is_witness_stopped().then_some(Step::Must(Command::Cluster(Order::Online(CORE_GROUP))));
    clear(world, "WitnessLost", FaultTarget::Witness(world.cluster_id())).or(start).into_iter().collect()
}

fn restore_networks(world: &World) -> Vec<Step> {
    world
        .networks
        .ids()
        .filter_map(|network| clear(world, "NetworkDown", FaultTarget::Network(network)))
        .collect()
}

/// `None` if the lab does not have this fault.
fn clear(world: &World, name: &'static str, target: FaultTarget) -> Option<Step> {
    let clear = Command::Clear(Fault { name, target });
    world.admit(SimTime::ZERO, &clear).is_ok().then_some(Step::Must(clear))
}

fn add_network(world: &World) -> Vec<Step> {
    const NAME: &str = "Second cluster network";
    if world.cluster_networks().count() > 1 {
        return Vec::new();
    }
    let network = world.networks.next_id();
    let mut commands = vec![add_network_command(NAME, "198.19.0.0/24")];
    commands.extend(world.node_hosts().map(|host| add_nic_command(host, network, NAME)));
    commands.push(Command::SetNetworkRole { network, role: NetworkRole::ClusterOnly });
    commands.into_iter().map(Step::Must).collect()
}

/// A drain saves and restores the roles whose priority is below the threshold (facts: maintenance D3).
fn migrate_all_live(world: &World) -> Vec<Step> {
    let is_needed = world.database().is_some_and(|database| {
        let threshold = database.properties.get(Property::MoveTypeThreshold);
        database
            .groups
            .values()
            .any(|it| it.kind.has_vms() && (LOW_PRIORITY..threshold).contains(&it.priority))
    });
    let set = Command::Cluster(Order::SetProperty(Property::MoveTypeThreshold, LOW_PRIORITY));
    is_needed.then_some(Step::Must(set)).into_iter().collect()
}

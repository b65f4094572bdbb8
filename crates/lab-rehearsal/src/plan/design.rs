//! Reads the entries of a plan into a design.

use lab_cluster::Property;
use lab_design::{Design, Network, Node, Settings, Storage, Vm, Volume};
use lab_units::{Bytes, HostId, Name, WindowsVersion};
use lab_world::preset::WitnessKind;
use lab_world::spaces::TierSpec;
use lab_world::state::NetworkRole;
use lab_world::transport::Transport;

use super::dynamic_memory::read_dynamic_memory;
use super::policy::read_policy;
use super::resiliency::LAYOUTS;
use super::speeds::SPEED;
use super::storage::STORAGE;
use super::teams::{cluster_limits, host_limits, parse_rate, read_cabling, read_vm_network};
use super::values::{PRIORITIES, WITNESSES, is_same_host, parse_rule, parse_size, parse_version, split_list};
use super::{
    CHECKPOINT, CLUSTER, DISK, Entry, LOCAL_DISK, LOCAL_DVD, NETWORKS, NODES, OTHER_VOLUMES, Origin,
    PASS_THROUGH, PASS_THROUGH_KINDS, Plan, RESERVE, VMS, VOLUMES, drives, processors, replication,
};

/// The entries of one node, network, volume or VM.
#[derive(Clone, Copy, Default)]
pub(super) struct Entries<'a>(&'a [Entry]);

impl<'a> Entries<'a> {
    pub(super) fn of(plan: &'a Plan, section: &'static str) -> impl Iterator<Item = Self> {
        let all = plan.entries.chunk_by(|one, next| one.section == next.section && one.thing == next.thing);
        all.filter(move |entries| entries[0].section == section).map(Entries)
    }

    pub(super) fn name(self) -> String {
        self.0[0].thing.clone()
    }

    pub(super) fn get(self, label: &str) -> &'a str {
        self.0.iter().find(|entry| entry.label == label).map_or("", |entry| &entry.value)
    }

    pub(super) fn named(self, label: &str) -> Option<Name> {
        Some(Name::from(self.get(label))).filter(Name::is_usable)
    }

    fn size(self, label: &str) -> Bytes {
        parse_size(self.get(label)).unwrap_or_default()
    }

    fn owners(self, label: &str, nodes: &[Node]) -> Vec<u32> {
        let index = |name| nodes.iter().position(|node| is_same_host(&node.name, name));
        split_list(self.get(label)).filter_map(index).map(|index| index as u32).collect()
    }

    /// The index of the value among its choices.
    pub(super) fn chosen(self, label: &str) -> Option<u32> {
        let entry = self.0.iter().find(|entry| entry.label == label)?;
        entry.choices.iter().position(|choice| *choice == entry.value).map(|index| index as u32)
    }
}

pub(super) fn read_design(plan: &Plan) -> Design {
    let groups = |section| Entries::of(plan, section);
    let cluster = groups(CLUSTER).next().unwrap_or_default();
    let mut nodes: Vec<Node> = groups(NODES).map(node).collect();
    if cluster.get(processors::MOVES) == processors::MOVES_WORK {
        processors::unify_processor_models(&mut nodes);
    }
    let volumes: Vec<Volume> = groups(VOLUMES).map(|it| volume(it, &nodes)).collect();
    let down = (0..).zip(groups(NETWORKS)).filter(|(_, it)| it.get("State") == "Down");
    let witness = WITNESSES.iter().position(|word| *word == cluster.get("Witness"));
    let version = parse_version(cluster.get("Version")).unwrap_or(WindowsVersion::Ws2022);
    let limits = (0..)
        .map(HostId)
        .zip(groups(NODES))
        .flat_map(|(host, it)| host_limits(host, it, Transport::of(version)));
    let limits = limits.chain(cluster_limits(cluster)).collect();
    Design {
        name: cluster.get("Name").into(),
        version,
        witness: WitnessKind::ALL[witness.unwrap_or(0)],
        settings: Settings {
            cabling: read_cabling(plan),
            limits,
            ..settings(cluster, down.map(|(index, _)| index).collect())
        },
        networks: groups(NETWORKS).map(network).collect(),
        vms: groups(VMS).map(|entries| vm(entries, &nodes, &volumes)).collect(),
        volumes,
        nodes,
    }
}

fn settings(cluster: Entries<'_>, down_networks: Vec<u32>) -> Settings {
    let value = |property: Property| Some((property, cluster.get(property.name()).parse().ok()?));
    Settings {
        share: cluster.named("Witness path"),
        preferred_site: cluster.named("Preferred site"),
        core_owner: cluster.chosen("Core group owner"),
        has_fixed_votes: cluster.get("DynamicQuorum") == "0",
        loses_tie: cluster.chosen("Loses a tie"),
        properties: Property::ALL.into_iter().filter_map(value).collect(),
        is_witness_failed: cluster.get("Witness state") == "Failed",
        is_witness_offline: cluster.get("Witness state") == "Offline",
        storage: Storage::ALL.into_iter().find(|it| it.title() == cluster.get(STORAGE)).unwrap_or_default(),
        is_pool_by_racks: cluster.get("Fault domains") == "Racks",
        down_networks,
        migration_networks: split_list(cluster.get("Migration networks")).map(String::from).collect(),
        ..Settings::default()
    }
}

fn node(entries: Entries<'_>) -> Node {
    Node {
        name: entries.name(),
        memory: entries.size("Memory"),
        version: parse_version(entries.get("Version")),
        switch: entries.named("Virtual switch"),
        reserve: parse_size(entries.get(RESERVE)).unwrap_or(lab_units::HOST_RESERVE),
        is_reserve_typed: entries.0.iter().any(|it| it.label == RESERVE && it.origin == Origin::Corrected),
        processor: entries.named(processors::MODEL),
        cores: entries.get("Processors").parse().ok(),
        has_hyper_threading: entries.get(processors::HYPER_THREADING) == "Yes",
        migrations: entries.get("Live migrations").parse().ok(),
        site: entries.named("Site"),
        rack: entries.named("Rack"),
        drives: drives::parse(entries.get(drives::CAPACITY)).unwrap_or_default(),
        cache: drives::parse(entries.get(drives::CACHE)).unwrap_or_default(),
        has_no_vote: entries.get("Vote") == "0",
        has_no_vote_now: entries.get("Current vote") == "0",
        is_paused: entries.get("State") == "Paused" || entries.get("Paused") == "Yes",
        has_drives_in_maintenance: entries.get("Drives in maintenance") == "Yes",
        is_down: entries.get("State") == "Down",
    }
}

fn network(entries: Entries<'_>) -> Network {
    let role = NetworkRole::ALL.into_iter().find(|role| role.word() == entries.get("Role"));
    Network {
        name: entries.name(),
        subnet: entries.get("Subnet").into(),
        role: role.unwrap_or(NetworkRole::ClusterAndClient),
        bandwidth: parse_rate(entries.get(SPEED)),
    }
}

fn volume(entries: Entries<'_>, nodes: &[Node]) -> Volume {
    Volume {
        name: entries.name(),
        size: entries.size("Size"),
        used: entries.size("Used space"),
        owner: entries.chosen("Owner").unwrap_or(0),
        possible: entries.owners("Possible owners", nodes),
        tiers: tiers(entries),
        has_mirror_size: mirror_size(entries).is_some(),
        is_thin: entries.get("Provisioning") == "Thin",
    }
}

fn mirror_size(entries: Entries<'_>) -> Option<Bytes> {
    Some(entries.size("Mirror size")).filter(|it| (Bytes(1)..entries.size("Size")).contains(it))
}

/// Assumed: a mirror tier without a size has a fifth of the volume.
fn tiers(entries: Entries<'_>) -> Vec<TierSpec> {
    let (kinds, size) = (LAYOUTS[entries.chosen("Resiliency").unwrap_or(0) as usize].1, entries.size("Size"));
    let first = if kinds.len() > 1 { mirror_size(entries).unwrap_or(Bytes(size.0 / 5)) } else { size };
    let tiers = kinds.iter().zip([first, size.saturating_sub(first)]).map(|(kind, size)| TierSpec {
        size,
        resiliency: Some(*kind),
        columns: entries.get("Columns").parse().ok().filter(|_| !kind.is_parity()),
        ..TierSpec::default()
    });
    tiers.collect()
}

fn vm(entries: Entries<'_>, nodes: &[Node], volumes: &[Volume]) -> Vm {
    let (owner, volume) = (entries.get("Owner"), entries.get("Volume"));
    let priority = PRIORITIES.iter().find(|(word, _)| *word == entries.get("Priority") && *word != "Medium");
    let index = |name| Some(volumes.iter().position(|it| it.name.eq_ignore_ascii_case(name))? as u32);
    let owner = nodes.iter().position(|it| it.name == owner).unwrap_or(0) as u32;
    let is_tied = entries.get(PASS_THROUGH) == PASS_THROUGH_KINDS[1];
    Vm {
        name: entries.name(),
        memory: entries.size("Memory"),
        dynamic_memory: read_dynamic_memory(entries),
        disk: Some(entries.get(DISK)).filter(|it| !it.is_empty()).and_then(parse_size),
        has_checkpoint: entries.get(CHECKPOINT) == "Yes",
        owner,
        volume: volumes.iter().position(|it| it.name == volume).unwrap_or(0) as u32,
        other_volumes: split_list(entries.get(OTHER_VOLUMES)).filter_map(index).collect(),
        priority: priority.map(|(_, number)| *number),
        classes: split_list(entries.get("Anti-affinity")).map(Name::from).collect(),
        rules: split_list(entries.get("Affinity rules")).filter_map(parse_rule).collect(),
        preferred: entries.owners("Preferred owners", nodes),
        possible: if is_tied { vec![owner] } else { entries.owners("Possible owners", nodes) },
        policy: read_policy(entries),
        role_name: entries.named("Role name"),
        network: read_vm_network(entries),
        is_local: volume == LOCAL_DISK,
        processors: entries.get("Processors").parse().ok().filter(|count| *count > 1),
        is_compatible: entries.get(processors::COMPATIBILITY) == "Yes",
        has_local_dvd: entries.get(LOCAL_DVD) == "Yes",
        is_stand_in: entries.0.iter().any(|it| it.label == "Memory" && !it.is_size_needed),
        is_unreplicated: entries.get(replication::REPLICATED) == "No",
        is_off: entries.get("State") == "Off",
        is_unclustered: entries.get("Clustered") == "No" || volume == LOCAL_DISK,
    }
}

//! Networks, hosts and adapters.

use lab_cluster::host_rules;
use lab_units::{ArrayId, HostId, NetworkId, NicId, WindowsVersion};
use lab_world::command::{Edition, HbaSpec, HostSpec, NetworkSpec, NicSpec, ZoneMembers};
use lab_world::state::Host;
use lab_world::{Command, World};

use super::entries::{host_choices, network_choices, none_to_choose, switch_choices};
use super::{Choice, Entries, Field, Step, Todo, Wizard};
use crate::state::hardware::members_on;
use crate::state::object::free_name;

/// The usual networks of a first cluster, in the order of their creation.
const USUAL: [&str; 5] = ["Public", "iSCSI", "Heartbeat", "Management", "LiveMigration"];
pub(super) const LATENCY_NANOS: u64 = 100_000;

/// A new network and the hosts connected to it.
pub(super) static NETWORK: Wizard = Wizard {
    name: "network",
    verb: "Add network",
    steps: |world, _| {
        let names = || world.networks.values().map(|network| &network.name);
        let usual = USUAL.into_iter().find(|name| names().all(|other| !other.is(name)));
        let name = usual.map_or_else(|| free_name("Network", names()), str::to_owned);
        let mut subnets = (world.networks.len() + 1..).map(|third| format!("10.0.{third}.0/24"));
        let subnet =
            subnets.find(|it| world.networks.values().all(|other| !other.subnet.is(it))).unwrap_or_default();
        let adapters = Field::many("hosts", "Hosts with an adapter on it", host_choices(world), None);
        vec![
            Step::new(
                "The network",
                "A network with one subnet. Use separate networks for clients, storage, heartbeat and management.",
                vec![
                    Field::text("name", "Name", name),
                    Field::text("subnet", "Subnet", subnet),
                    Field::text("bandwidth", "Bandwidth of every port", "1Gbps"),
                ],
            ),
            Step::new(
                "Adapters",
                "Each selected host gets an adapter with the next free address.",
                vec![adapters],
            ),
        ]
    },
    next: |world, entries, done| {
        let name = entries.name("name");
        let Some(plugged) = done.len().checked_sub(1) else {
            let spec = NetworkSpec {
                name,
                subnet: entries.name("subnet"),
                bandwidth: entries.rate("bandwidth")?,
                latency_nanos: LATENCY_NANOS,
                loss_permille: 0,
            };
            return Ok(Todo::Do("name", Command::AddNetwork(spec)));
        };
        let network = world.networks.iter().find(|(_, network)| network.name == name).map(|(id, _)| id);
        let next = network.zip(entries.hosts().get(plugged).copied());
        Ok(next.map_or(Todo::Done, |(network, host)| Todo::Do("hosts", plug(world, host, network))))
    },
    reports: false,
};

/// A new host, and the networks it is plugged into.
pub(super) static HOST: Wizard = Wizard {
    name: "host",
    verb: "Add host",
    steps: |world, entries| {
        let name = free_name("HV", world.hosts.values().map(|host| &host.name));
        let like = world.hosts.values().next_back();
        let text = |of: fn(&Host) -> String, usual: &str| like.map_or_else(|| usual.to_owned(), of);
        let eras = WindowsVersion::ALL.iter().map(|era| (era.short().to_owned(), era.to_string())).collect();
        // Enterprise ended when Standard could form clusters.
        let era = WindowsVersion::from_short(entries.text("era"));
        let has_enterprise = era.is_none_or(|era| !host_rules(era).standard_clusters);
        let editions =
            Edition::ALL.iter().filter(|edition| has_enterprise || **edition != Edition::Enterprise);
        let editions = editions.map(|edition| (edition.title().to_owned(), edition.title().to_owned()));
        let networks = switch_choices(world);
        vec![
            Step::new(
                "The host",
                "A server that runs Windows. All nodes of a cluster should be alike, so the next host starts with the settings of the last one.",
                vec![
                    Field::text("name", "Name", name),
                    Field::choice(
                        "era",
                        "System",
                        eras,
                        text(|host| host.era.short().into(), crate::state::lab::chosen_version().short()),
                    ),
                    Field::choice(
                        "edition",
                        "Edition",
                        editions.collect(),
                        text(|host| host.edition.title().into(), "Datacenter"),
                    ),
                    Field::text(
                        "processor",
                        "Processor",
                        text(|host| host.processor.to_string(), "Xeon 5550"),
                    ),
                    Field::text("stepping", "Stepping", text(|host| host.stepping.to_string(), "5")),
                    Field::text("cores", "Cores", text(|host| host.cores.to_string(), "8")),
                    Field::text(
                        "memory",
                        "Memory",
                        text(|host| lab_text::bytes_exact(host.memory.0), "48GB"),
                    ),
                ],
            ),
            Step::new(
                "Adapters",
                if world.teams().is_empty() {
                    "The host gets an adapter on each selected network. Use at least four: clients, storage, heartbeat and management."
                } else {
                    "The host gets an adapter on each selected switch. To team them, install Hyper-V and then build a converged network on it."
                },
                vec![Field::many("networks", "Networks", networks, None)],
            ),
        ]
    },
    next: |world, entries, done| {
        let name = entries.name("name");
        let Some(plugged) = done.len().checked_sub(1) else {
            let edition = Edition::ALL.into_iter().find(|edition| edition.title() == entries.text("edition"));
            let spec = HostSpec {
                name,
                era: WindowsVersion::from_short(entries.text("era")).unwrap_or(WindowsVersion::Ws2008R2),
                edition: edition.unwrap_or(Edition::Datacenter),
                processor: entries.name("processor"),
                stepping: entries.whole_number("stepping")?,
                cores: entries.whole_number("cores")?,
                memory: entries.size("memory")?,
            };
            return Ok(Todo::Do("name", Command::AddHost(spec)));
        };
        let host = world.hosts.iter().find(|(_, host)| host.name == name).map(|(id, _)| id);
        let network = entries.numbers("networks").get(plugged).copied().map(NetworkId);
        let next = host.zip(network);
        Ok(next.map_or(Todo::Done, |(host, network)| Todo::Do("networks", plug(world, host, network))))
    },
    reports: false,
};

/// One more adapter.
pub(super) static NIC: Wizard = Wizard {
    name: "nic",
    verb: "Plug in",
    steps: |world, entries| {
        let networks = switch_choices(world);
        vec![
            Step::new(
                "The wire",
                "Choose the host and the network.",
                vec![
                    Field::choice("host", "Host", host_choices(world), entries.subject_id("host")),
                    Field::choice("network", "Network", networks, entries.subject_id("net")),
                ],
            ),
            Step::new(
                "The adapter",
                "Live migration needs both of these, even on a network that only the nodes use.",
                vec![
                    Field::text("name", "Name in Windows", name_of_network(world, entries)),
                    Field::text("address", "IP address", "")
                        .help("Leave this empty to use the next free address."),
                    Field::check("client", "Client for Microsoft Networks", true),
                    Field::check("sharing", "File and Printer Sharing for Microsoft Networks", true),
                ],
            ),
        ]
    },
    next: |_, entries, done| {
        if !done.is_empty() {
            return Ok(Todo::Done);
        }
        let host = entries.number("host").ok_or_else(|| none_to_choose("host", "host"))?;
        let network = entries.number("network").ok_or_else(|| none_to_choose("network", "network"))?;
        let spec = NicSpec {
            host: HostId(host),
            network: NetworkId(network),
            name: entries.name("name"),
            address: Some(entries.name("address")).filter(|address| !address.as_str().is_empty()),
            client: entries.is("client"),
            sharing: entries.is("sharing"),
        };
        Ok(Todo::Do("name", Command::AddNic(spec)))
    },
    reports: false,
};

/// A Fibre Channel fabric, and the hosts with a host bus adapter on it.
pub(super) static FABRIC: Wizard = Wizard {
    name: "fabric",
    verb: "Add fabric",
    steps: |world, _| {
        let name = free_name("Fabric", world.networks.values().map(|network| &network.name));
        let fields = vec![
            Field::text("name", "Name", name),
            Field::text("bandwidth", "Bandwidth of every port", "8Gbps"),
        ];
        let adapters = Field::many("hosts", "Hosts with a host bus adapter on it", host_choices(world), None);
        vec![
            Step::new(
                "The fabric",
                "Fibre Channel arrays connect to this fabric. Two fabrics give each host two independent paths.",
                fields,
            ),
            Step::new("Adapters", "Each selected host gets a host bus adapter.", vec![adapters]),
        ]
    },
    next: |world, entries, done| {
        let name = entries.name("name");
        let Some(plugged) = done.len().checked_sub(1) else {
            let bandwidth = entries.rate("bandwidth")?;
            return Ok(Todo::Do("name", Command::AddFabric { name, bandwidth }));
        };
        let fabric = world.networks.iter().find(|(_, network)| network.name == name).map(|(id, _)| id);
        let next = fabric.zip(entries.hosts().get(plugged).copied());
        Ok(next.map_or(Todo::Done, |(fabric, host)| {
            Todo::Do("hosts", Command::AddHba(HbaSpec { host, fabric, name, wwpn: None, npiv: true }))
        }))
    },
    reports: false,
};

/// Sets which ports of a fabric may communicate.
pub(super) static ZONE: Wizard = Wizard {
    name: "zone",
    verb: "Make zone",
    steps: |world, entries| {
        let fabric = entries.number("fabric").map(NetworkId);
        let zones = world.networks.values().flat_map(|network| network.fabric.iter().flatten());
        let adapters = world.nics.iter().filter(|(_, nic)| Some(nic.network) == fabric);
        let adapters = adapters
            .map(|(id, nic)| numeric_choice(id, format!("{} of {}", nic.name, world.host_name(nic.host))));
        let arrays =
            world.arrays.iter().filter(|(_, array)| array.portals().any(|portal| Some(portal) == fabric));
        let arrays = arrays.map(|(id, array)| numeric_choice(id, array.name.as_str()));
        vec![
            Step::new(
                "The zone",
                "Two ports can communicate only if they are in the same zone.",
                vec![
                    Field::choice(
                        "fabric",
                        "Fabric",
                        network_choices(world, true),
                        entries.subject_id("net"),
                    ),
                    Field::text("name", "Name", free_name("Zone", zones.map(|zone| &zone.name))),
                ],
            ),
            Step::new(
                "Members",
                "All ports in a zone can reach each other. Masking still decides which LUNs a host sees.",
                vec![
                    Field::many("ports", "Host bus adapters", adapters.collect(), None),
                    Field::many("arrays", "Arrays", arrays.collect(), None),
                ],
            ),
        ]
    },
    next: |_, entries, done| {
        if !done.is_empty() {
            return Ok(Todo::Done);
        }
        let fabric = entries.number("fabric").ok_or_else(|| none_to_choose("fabric", "fabric"))?;
        let members = ZoneMembers {
            ports: entries.numbers("ports").into_iter().map(NicId).collect(),
            guests: Vec::new(),
            arrays: entries.numbers("arrays").into_iter().map(ArrayId).collect(),
        };
        Ok(Todo::Do(
            "name",
            Command::SetZone { fabric: NetworkId(fabric), name: entries.name("name"), members },
        ))
    },
    reports: false,
};

/// Adds an adapter with the usual settings: named like the members of teams on its switch, or else after its network,
/// with all bindings on.
fn plug(world: &World, host: HostId, network: NetworkId) -> Command {
    let name = world.networks.get(network).map_or_else(|| "?".into(), |network| network.name.clone());
    let is_free = |name: &lab_units::Name| world.nics.ids_of(host).all(|it| world.nics[it].name != *name);
    let name = members_on(world, network).map(|it| world.nics[it].name.clone()).find(is_free).unwrap_or(name);
    Command::AddNic(NicSpec { host, network, name, address: None, client: true, sharing: true })
}

fn name_of_network(world: &World, entries: &Entries) -> String {
    let network = entries.number("network").and_then(|id| world.networks.get(NetworkId(id)));
    network.map(|network| network.name.to_string()).unwrap_or_default()
}

/// A list of hosts. The selected host is ticked by default, or else all are.
pub(super) fn hosts_field(world: &World, entries: &Entries, label: &'static str) -> Field {
    let hosts = host_choices(world);
    let default = Some(entries.subject_id("host")).filter(|id| hosts.iter().any(|(host, _)| host == id));
    Field::many("hosts", label, hosts, default)
}

/// An option with a numeric value.
pub(crate) fn numeric_choice(value: impl Into<u32>, label: impl Into<String>) -> Choice {
    (value.into().to_string(), label.into())
}

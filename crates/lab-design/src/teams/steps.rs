//! The commands that build ports, teams, virtual switches and adapters.
//!
//! The lab may refuse any of them, so each step looks up by name what earlier ones have made. In the end, a node that is
//! missing from a network gets a cable to it.

use std::net::Ipv4Addr;

use lab_cluster::host_rules;
use lab_units::{BitsPerSec, HostId, Name, NetworkId, NicId};
use lab_world::Subnet;
use lab_world::admin::{Admin, Key};
use lab_world::command::NicSpec;
use lab_world::converged::{AdapterChange, Algorithm, ExternalSwitch, NetworkEdit, TeamChange};
use lab_world::state::NetworkRole;
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, HostEdit};
use lab_world::{Command, World};

use super::PHYSICAL_SWITCHES;
use super::design::{Adapter, Base, Port, Switch, Team};
use crate::Step::{self, May, Must, Note};
use crate::design::{Design, Network};
use crate::steps::{SWITCH, network_command};
use crate::{add_network_command, add_nic_command};

pub fn edit_host(host: HostId, edit: HostEdit) -> Command {
    Command::Upkeep(Upkeep::Edit(Edit::Host(host, edit)))
}

impl Design {
    /// Teams link the physical switches, so all are made before the first subnet.
    pub(crate) fn add_teams(&self, _: &World) -> Vec<Step> {
        let (cabling, mut steps) = (&self.settings.cabling, Vec::new());
        let names = PHYSICAL_SWITCHES.map(|name| self.switch_name(name));
        for (index, name) in names.iter().enumerate() {
            // The members of an embedded team must be equally fast, so a pair of switches is.
            let speeds = cabling.used_ports().filter(|it| it.switch / 2 == index / 2).map(|it| it.speed);
            if cabling.used_ports().any(|it| it.switch == index) {
                steps.extend(add_physical_switch(
                    name,
                    &format!("198.19.{}.0/24", index + 1),
                    speeds.collect(),
                ));
            }
        }
        steps.extend(
            cabling.used_ports().map(|it| deferred_step(&(it.clone(), names[it.switch].clone()), add_port)),
        );
        steps.extend(cabling.teams.iter().map(|it| match cabling.needs_team(it) {
            true => deferred_step(it, add_team),
            false => Note(format!(
                "The team {} has no known cluster network or virtual switch, so it is left out.",
                it.name
            )),
        }));
        steps.extend(cabling.switches.iter().map(|it| deferred_step(it, add_switch)));
        steps
    }

    /// A cluster network may be named after a switch.
    fn switch_name(&self, name: &str) -> String {
        let is_taken = self.networks.iter().any(|it| it.name.eq_ignore_ascii_case(name));
        if is_taken { format!("Physical {name}") } else { name.into() }
    }

    pub(crate) fn add_adapters(&self, _: &World) -> Vec<Step> {
        let (mut adapters, mut steps) = (self.settings.cabling.adapters.clone(), Vec::new());
        for (index, network) in self.networks.iter().enumerate() {
            let own = adapters.iter().filter(|it| it.network == Some(index));
            let cables = own.map(|it| if let Base::Cable(speed) = it.base { Some(speed) } else { None });
            if let Some(mut speeds) = cables.collect::<Option<Vec<_>>>() {
                speeds.extend(network.bandwidth.filter(|_| speeds.is_empty()));
                steps.extend(add_physical_switch(&network.name, &network.subnet, speeds));
            }
            steps.extend(assign_addresses(
                adapters.iter_mut().filter(|it| it.network == Some(index)).collect(),
                network,
            ));
        }
        // A cable may lead to a subnet that the virtual adapters of other nodes make.
        adapters.sort_by_key(|it| matches!(it.base, Base::Cable(_)));
        for adapter in adapters {
            let network = adapter.network.map(|index| self.networks[index].clone());
            steps.push(Step::then(move |world| add_adapter(world, adapter, network)));
        }
        steps.extend(self.networks.iter().map(|it| deferred_step(it, connect_the_rest)));
        steps
    }

    /// A node without a virtual switch gets one on the network of the clients.
    pub(crate) fn add_missing_switches(&self, world: &World, public: NetworkId) -> Vec<Step> {
        let bare =
            world.hosts.ids().filter(|host| !self.vms.is_empty() && world.hosts[*host].switches.is_empty());
        let add = |(host, nic)| {
            let switch = ExternalSwitch {
                allows_lbfo: must_force(world, nic),
                ..ExternalSwitch::new(host, &SWITCH.into(), &[nic], false, true)
            };
            let note = Note(
                "Nodes without a virtual switch get one on the first network that serves clients.".into(),
            );
            [May(NetworkEdit::AddSwitch(switch).into()), note]
        };
        bare.filter_map(|host| Some((host, world.nic_on(host, public)?))).flat_map(add).collect()
    }

    pub(crate) fn network_id(&self, world: &World, index: u32) -> NetworkId {
        match self.settings.cabling.is_empty() {
            true => NetworkId(index),
            false => {
                find_networks(world, &self.networks[index as usize]).next().expect("every network was built")
            }
        }
    }

    /// A subnet on a team is named after its first adapter. The ports of a refused team must not become a spare path.
    pub(crate) fn name_networks(&self, world: &World) -> Vec<Step> {
        let step =
            |id| match self.networks.iter().find(|it| find_networks(world, it).any(|found| found == id)) {
                Some(it) => (!world.networks[id].name.is(&it.name)).then(|| {
                    Command::Admin(Admin::Write(Key::Network(id), "Name".into(), it.name.as_str().into()))
                }),
                None => Some(Command::SetNetworkRole { network: id, role: NetworkRole::None }),
            };
        let networks = world.networks_of(&self.hosts()).into_iter().map(|it| it.switch);
        networks.filter_map(step).map(May).collect()
    }

    pub(crate) fn pull_cables(&self, world: &World) -> Vec<Step> {
        let ports = self.settings.cabling.ports.iter().filter(|it| it.is_down || it.is_disabled);
        let nics = ports.filter_map(|it| Some((find_nic(world, it.host, &it.name)?, it.is_disabled)));
        let command = |(nic, is_disabled)| {
            if is_disabled {
                Command::SetNicAdminStatus { nic, enabled: false }
            } else {
                Command::SetNicEnabled { nic, enabled: false }
            }
        };
        nics.map(command).map(May).collect()
    }
}

fn deferred_step<T: Clone + 'static>(part: &T, steps: fn(&World, T) -> Vec<Step>) -> Step {
    let part = part.clone();
    Step::then(move |world| steps(world, part))
}

/// Does the rest only if the lab takes the first command.
fn steps_if_accepted(command: impl Into<Command>, rest: impl IntoIterator<Item = Step>) -> Vec<Step> {
    vec![Step::Provided(command.into(), rest.into_iter().collect())]
}

fn adapter_change_steps(host: HostId, nic: NicId, changes: Vec<AdapterChange>) -> impl Iterator<Item = Step> {
    changes.into_iter().map(move |it| May(NetworkEdit::ChangeAdapter(host, nic, it).into()))
}

fn find_nic(world: &World, host: HostId, name: &Name) -> Option<NicId> {
    world.nics.ids_of(host).find(|nic| world.nics[*nic].name.is(name.as_str()))
}

fn with_nics(
    world: &World,
    host: HostId,
    names: &[Name],
    steps: impl FnOnce(Vec<NicId>) -> Vec<Step>,
) -> Vec<Step> {
    match names.iter().map(|name| find_nic(world, host, name).ok_or(name)).collect() {
        Ok(nics) => steps(nics),
        Err(name) => vec![Note(format!("{} has no port or team named {name}.", world.host_name(host)))],
    }
}

fn find_networks(world: &World, network: &Network) -> impl Iterator<Item = NetworkId> {
    world.networks.ids().filter(|id| match world.is_carried(*id) {
        true => world.subnet_of_switch(*id) == Subnet::parse(&network.subnet),
        false => world.networks[*id].name.is(&network.name),
    })
}

/// Facts: networks T7.
fn must_force(world: &World, nic: NicId) -> bool {
    !world.is_physical(nic) && !host_rules(world.hosts[world.nics[nic].host].version).switch_on_lbfo
}

fn add_physical_switch(name: &str, subnet: &str, speeds: Vec<BitsPerSec>) -> Vec<Step> {
    let slowest = speeds.iter().copied().min().unwrap_or(BitsPerSec::giga(10));
    let note = speeds.iter().any(|it| *it != slowest).then(|| {
        Note(format!(
            "A switch of the lab has one speed, so all ports of {name} run at {}.",
            lab_text::rate_exact(slowest.0)
        ))
    });
    [Must(network_command(name, subnet, slowest))].into_iter().chain(note).collect()
}

fn add_port(world: &World, (port, name): (Port, String)) -> Vec<Step> {
    let switch = world.networks.ids().find(|id| world.networks[*id].name.is(&name));
    let add = add_nic_command(port.host, switch.expect("its switch was built"), port.name.as_str());
    steps_if_accepted(add, adapter_change_steps(port.host, world.nics.next_id(), port.options))
}

fn add_team(world: &World, Team { host, name, members, mode, algorithm, standby }: Team) -> Vec<Step> {
    let algorithm = algorithm.unwrap_or(Algorithm::default_of_lbfo(world.hosts[host].version));
    let set =
        |nic| May(NetworkEdit::ChangeTeam(host, world.nics.next_id(), TeamChange::Standby(nic, true)).into());
    let standby = with_nics(world, host, standby.as_slice(), |nics| nics.into_iter().map(set).collect());
    with_nics(world, host, &members, |members| {
        steps_if_accepted(NetworkEdit::AddTeam { host, name, members, mode, algorithm }, standby)
    })
}

fn add_switch(world: &World, it: Switch) -> Vec<Step> {
    with_nics(world, it.host, &it.members, |members| {
        let switch = ExternalSwitch {
            reservation: it.reservation,
            allows_lbfo: members.iter().any(|nic| must_force(world, *nic)),
            ..ExternalSwitch::new(it.host, &it.name, &members, it.is_team, false)
        };
        let team = members.first().filter(|_| it.is_team).zip(it.algorithm);
        let algorithm =
            team.map(|(team, to)| NetworkEdit::ChangeTeam(it.host, *team, TeamChange::Algorithm(to)));
        let flow =
            it.default_flow.iter().map(|change| NetworkEdit::DefaultFlow(it.host, it.name.clone(), *change));
        steps_if_accepted(NetworkEdit::AddSwitch(switch), flow.chain(algorithm).map(|edit| May(edit.into())))
    })
}

/// Gives a free address to each adapter that has none in the network's subnet.
fn assign_addresses(adapters: Vec<&mut Adapter>, network: &Network) -> Option<Step> {
    let subnet = Subnet::parse(&network.subnet)?;
    let taken: Vec<Ipv4Addr> = adapters.iter().filter_map(|it| it.address).collect();
    let all = (u32::from(subnet.address)..u32::from(subnet.address | !subnet.mask())).skip(1);
    let mut free = all.map(Ipv4Addr::from).filter(|it| !taken.contains(it));
    for adapter in adapters {
        adapter.address = adapter.address.filter(|it| subnet.holds(*it)).or_else(|| free.next());
    }
    let stray = taken.iter().find(|it| !subnet.holds(**it))?;
    Some(Note(format!(
        "Addresses such as {stray} are replaced, because {} has the subnet {subnet}.",
        network.name
    )))
}

fn add_adapter(world: &World, it: Adapter, network: Option<Network>) -> Vec<Step> {
    let (host, new, address) =
        (it.host, world.nics.next_id(), it.address.map(|it| Name::from(it.to_string())));
    let place = address.clone().zip(network.as_ref().and_then(|it| Subnet::parse(&it.subnet)));
    let set_up = |nic| {
        let address = place.map(|(address, subnet)| {
            May(edit_host(host, HostEdit::AddressInSubnet(nic, address, subnet.bits)))
        });
        adapter_change_steps(host, nic, it.options.clone()).chain(address)
    };
    match (it.base, network) {
        (Base::Switch(switch), _) => {
            let mapping = with_nics(world, host, it.mapping.as_slice(), |nics| {
                adapter_change_steps(
                    host,
                    new,
                    nics.into_iter().map(Some).map(AdapterChange::Mapping).collect(),
                )
                .collect()
            });
            steps_if_accepted(
                edit_host(host, HostEdit::AddAdapter(it.name, switch)),
                set_up(new).chain(mapping),
            )
        }
        (Base::Team, Some(_)) => with_nics(world, host, &[it.name], |nics| set_up(nics[0]).collect()),
        (Base::Cable(_), Some(network)) => {
            find_networks(world, &network).next().map_or(Vec::new(), |network| {
                let spec = NicSpec { host, network, name: it.name, address, client: true, sharing: true };
                steps_if_accepted(Command::AddNic(spec), adapter_change_steps(host, new, it.options.clone()))
            })
        }
        (Base::Team | Base::Cable(_), None) => Vec::new(),
    }
}

fn connect_the_rest(world: &World, network: Network) -> Vec<Step> {
    let (found, name): (Vec<_>, _) = (find_networks(world, &network).collect(), &network.name);
    let mut steps = match found.len() {
        0 => vec![Must(add_network_command(name, &network.subnet))],
        1 => Vec::new(),
        _ => vec![Note(format!("{name} is split, because no team links its physical switches."))],
    };
    let id = found.first().copied().unwrap_or(world.networks.next_id());
    for host in world.hosts.ids().filter(|host| found.iter().all(|id| world.nic_on(*host, *id).is_none())) {
        steps.push(May(add_nic_command(host, id, &format!("Cable to {name:.50}"))));
        if found.is_empty() || world.is_carried(id) {
            steps.push(Note(format!("Nodes without an adapter in {name} get a separate cable to it.")));
        }
    }
    steps
}

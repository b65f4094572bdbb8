//! Hosts, their roles, networks and virtual switches.

use lab_units::{HostId, Name, NetworkId, NicId};
use lab_view::hosts::{Purpose, purpose};
use lab_view::mark::Mark;
use lab_world::command::{Feature, SwitchKind};
use lab_world::state::{Host, Power, Switch};
use lab_world::validate::{Subject, Topic};

use super::{Finding, Site};
use crate::gestures::{hardware, removal, windows};
use crate::table::is_cabled;
use crate::{Gesture, Part, Stock, defaults, fields};

const ROLES: [Feature; 2] = [Feature::HyperV, Feature::FailoverClustering];

pub(super) fn count(site: &Site<'_>) -> Vec<Finding> {
    let world = site.world;
    if site.hosts.len() < 2 {
        let text = "A cluster needs a second host that can take over.";
        let text = if site.hosts.is_empty() { "Add a host from the shelf." } else { text };
        return vec![Finding::missing(text, Some(hardware::add_host(world, site.version)))];
    }
    let is_off = |host: &&HostId| world.hosts[**host].power != Power::On;
    let finding = |host: &HostId| {
        let text = format!("{} is not running.", world.host_name(*host));
        Finding::warning(text, vec![Part::Host(*host)], Some(hardware::power_on(world, *host)))
    };
    site.hosts.iter().filter(is_off).map(finding).collect()
}

pub(super) fn roles(site: &Site<'_>) -> Vec<Finding> {
    let world = site.world;
    let has = |host: &Host, role: &Feature| host.features.contains(role) || host.pending.contains(role);
    let fix = |host: HostId| match ROLES.iter().find(|role| !has(&world.hosts[host], role)) {
        Some(role) => Some(windows::install(world, host, *role)),
        None => (!world.hosts[host].pending.is_empty()).then(|| windows::restart(world, host)),
    };
    let is_anywhere = |role: &Feature| site.hosts.iter().any(|host| has(&world.hosts[*host], role));
    let mut findings = match ROLES.map(|role| is_anywhere(&role)) {
        [false, false] => {
            return vec![Finding::missing(
                "Each host needs Hyper-V and Failover Clustering.",
                fix(site.hosts[0]),
            )];
        }
        [false, true] => {
            vec![Finding::missing("No host has Hyper-V, so none can run VMs.", fix(site.hosts[0]))]
        }
        [true, _] => Vec::new(),
    };
    findings.extend(
        site.validated(Topic::Roles, |it| if let Subject::Host(host) = it { fix(host) } else { None }),
    );
    findings.extend(site.validated(Topic::System, |_| None));
    findings
}

pub(super) fn networks(site: &Site<'_>) -> Vec<Finding> {
    let world = site.world;
    let mut findings = site.validated(Topic::Networks, |subject| match subject {
        Subject::Nic(nic) => fix_address(site, nic),
        _ => None,
    });
    // These findings concern missing links between the hosts, and one more cable helps with all of them.
    for finding in findings.iter_mut().filter(|it| !matches!(it.parts.first(), Some(Part::Port(_)))) {
        finding.fix = next_cable(site);
    }
    if site.hosts.iter().all(|host| world.nics.ids_of(*host).next().is_none()) {
        return vec![Finding::missing("Add two networks, and connect every host to both.", next_cable(site))];
    }
    findings
}

/// Plugs a cable back in, completes a network that is not for storage, or adds the second one.
fn next_cable(site: &Site<'_>) -> Option<Gesture> {
    let world = site.world;
    let is_for_nodes =
        |id: &NetworkId| world.networks[*id].fabric.is_none() && purpose(world, *id) != Purpose::Storage;
    let mut networks: Vec<_> = defaults::wired_networks(world).filter(is_for_nodes).collect();
    let lacking = |id| site.hosts.iter().copied().filter(move |host| !is_cabled(world, *host, id));
    networks.sort_by_key(|id| lacking(*id).count());
    let mut nics = site.hosts.iter().flat_map(|host| world.nics.ids_of(*host));
    let unplugged =
        nics.find(|nic| !world.nics[*nic].enabled).map(|nic| hardware::set_plugged(world, nic, true));
    let cable =
        || networks.iter().take(2).find_map(|id| Some(hardware::cable(world, lacking(*id).next()?, *id)));
    unplugged
        .or_else(cable)
        .or_else(|| (networks.len() < 2).then(|| hardware::add_network(world, Stock::Network, None)))
}

/// An adapter outside its subnet gets a free address in it, and a second adapter on one network is removed. Otherwise its
/// network gets a subnet of its own.
fn fix_address(site: &Site<'_>, nic: NicId) -> Option<Gesture> {
    let (world, adapter) = (site.world, &site.world.nics[nic]);
    if world.stray_subnet(nic).is_some() {
        let field =
            fields::of(world, Part::Port(nic)).into_iter().find(|it| it.value == adapter.address.as_str())?;
        return Some(field.set(Part::Port(nic), world.free_address(adapter.network).as_str()));
    }
    let twins: Vec<_> =
        world.nics.ids_of(adapter.host).filter(|it| world.nics[*it].network == adapter.network).collect();
    if twins.len() > 1 {
        return twins
            .into_iter()
            .rfind(|it| world.switch_with(*it).is_none())
            .map(|it| removal::cable(world, it));
    }
    let subnet = &world.networks[adapter.network].subnet;
    let newest = world.networks.iter().rfind(|(_, it)| it.subnet == *subnet)?.0;
    let field =
        fields::of(world, Part::Network(newest)).into_iter().find(|it| it.value == subnet.as_str())?;
    Some(field.set(Part::Network(newest), defaults::free_subnet(world).as_str()))
}

pub(super) fn switches(site: &Site<'_>) -> Vec<Finding> {
    let world = site.world;
    let has_external = |host: &HostId| world.hosts[*host].switches.iter().any(|it| is_external(it.kind));
    let mut findings = site.validated(Topic::Switches, |it| match it {
        Subject::Host(host) => fix_switch(site, host),
        _ => None,
    });
    if !site.hosts.iter().any(has_external) {
        let fix = windows::add_external_switch(world, site.hosts[0], None);
        findings.push(Finding::missing(
            "VMs reach their users through a virtual switch in each host.",
            Some(fix),
        ));
    } else if findings.is_empty() {
        findings.extend(site.hosts.iter().filter(|host| !has_external(host)).map(|host| Finding {
            text: format!("No virtual switch of {} has a cable.", world.host_name(*host)),
            mark: Mark::Warn,
            parts: vec![Part::Host(*host)],
            fix: None,
        }));
        findings.extend(site.hosts.iter().flat_map(|host| miswired_switches(site, *host)));
    }
    findings
}

/// Validation compares only the names of switches. A VM also needs each to lead to the same network on every host.
fn miswired_switches(site: &Site<'_>, host: HostId) -> Vec<Finding> {
    let (world, first) = (site.world, site.hosts[0]);
    let finding = |(place, switch): (usize, &Switch)| {
        let (name, who) = (&switch.name, world.host_name(host));
        let nic = world.behind_switch(host, name)?;
        let (network, wanted) =
            (world.nics[nic].network, world.nics[world.behind_switch(first, name)?].network);
        let (text, fix) = if world.lan_of(network) != world.lan_of(wanted) {
            let [here, there] = [network, wanted].map(|it| &world.networks[it].name);
            let text = format!(
                "{name} is connected to {here} on {who}, but to {there} on {}.",
                world.host_name(first)
            );
            (text, Some(windows::move_switch(world, host, place, wanted)))
        } else if !world.has_link(nic) {
            let fix = (!world.nics[nic].enabled).then(|| hardware::set_plugged(world, nic, true));
            (format!("The cable of {name} on {who} has no link."), fix)
        } else {
            return None;
        };
        Some(Finding::warning(text, vec![Part::Switch(host, place)], fix))
    };
    world.hosts[host].switches.iter().enumerate().filter_map(finding).collect()
}

/// Gives a host the first switch that it lacks. Of two names for one switch, the earlier host's name stays.
fn fix_switch(site: &Site<'_>, host: HostId) -> Option<Gesture> {
    let world = site.world;
    let has = |host: HostId, name: &Name| world.hosts[host].switches.iter().any(|it| it.name == *name);
    let mut all = site.hosts.iter().flat_map(|id| world.hosts[*id].switches.iter().map(move |it| (*id, it)));
    let (owner, wanted) = all.find(|(_, it)| !has(host, &it.name))?;
    let mut own = world.hosts[host].switches.iter();
    let misnamed =
        own.position(|it| is_external(it.kind) == is_external(wanted.kind) && !has(owner, &it.name));
    let is_newer = |place: usize| {
        let name = &world.hosts[host].switches[place].name;
        site.hosts.iter().find(|it| has(**it, name)).is_some_and(|first| *first > owner)
    };
    Some(match misnamed {
        Some(place) if is_newer(place) => windows::rename_switch(world, host, place, wanted.name.clone()),
        Some(place) => {
            let theirs = world.hosts[owner].switches.iter().position(|it| it == wanted)?;
            windows::rename_switch(world, owner, theirs, world.hosts[host].switches[place].name.clone())
        }
        None if is_external(wanted.kind) => windows::add_external_switch(world, host, None),
        None => windows::add_inner_switch(world, host, wanted.kind),
    })
}

fn is_external(kind: SwitchKind) -> bool {
    matches!(kind, SwitchKind::External(_))
}

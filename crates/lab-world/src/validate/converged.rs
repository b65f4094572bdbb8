//! The tests of hosts with teams, virtual adapters or VLANs (facts: validation §5).
//!
//! They use only what Windows has: its own settings, and packets between the hosts' addresses. So neither a port that
//! lacks the VLAN of a VM nor a team on one physical switch shows here (facts: networks A4).

use lab_units::{HostId, NicId};

use super::{Line, Run, Subject, Test, Topic, Verdict, network};
use crate::converged::Endpoint;
use crate::state::{Finding, Outcome, Switch};
use crate::world::World;

pub(super) const TEAMING: (&str, &str) =
    ("System Configuration", "Validate Switch Enabled Teaming Configurations");

/// Adapts the findings of the other tests.
pub(crate) fn refine(world: &World, hosts: &[HostId], findings: &mut Vec<Finding>) {
    let adapters = || hosts.iter().flat_map(|host| world.nics.ids_of(*host));
    let is_converged = |nic| {
        world.team_with(nic).is_some()
            || world.host_adapter_name(nic).is_some()
            || world.vlan_of(&Endpoint::Adapter(nic)) > 0
    };
    if adapters().any(is_converged)
        && let Some(finding) = findings.iter_mut().find(|it| it.test == network::COMMUNICATION)
    {
        Verdict { outcome: finding.outcome, lines: finding.lines } = validate_communication(world, hosts);
    }
    if adapters().filter_map(|nic| world.team_with(nic)).any(|team| team.is_embedded()) {
        findings.extend(world.finding(
            &Test {
                category: TEAMING.0,
                name: TEAMING.1,
                topic: Topic::Switches,
                run: Run::Hosts(validate_teaming),
            },
            hosts,
            &[],
        ));
    }
}

/// A team or a virtual adapter is one interface, however many members are under it (facts: networks A5).
fn interfaces(world: &World, hosts: &[HostId], host: HostId) -> Vec<NicId> {
    let counts = |id: &NicId| {
        let nic = &world.nics[*id];
        nic.has_address() && world.has_link(*id) && !world.is_kept_for_storage(hosts, nic.network)
    };
    world.nics.ids_of(host).filter(counts).collect()
}

/// Assumed: the test fails only if two nodes have no path at all.
fn validate_communication(world: &World, hosts: &[HostId]) -> Verdict {
    let nodes: Vec<_> = hosts.iter().map(|it| (*it, interfaces(world, hosts, *it))).collect();
    let (mut outcome, mut lines) = (Outcome::Warning, Vec::new());
    for (index, (one, own)) in nodes.iter().enumerate() {
        for (other, theirs) in &nodes[index + 1..] {
            let pairs = own.iter().flat_map(|from| theirs.iter().map(move |to| (*from, *to)));
            let (working, silent): (Vec<_>, Vec<_>) = pairs.partition(|(from, to)| world.talk(*from, *to));
            lines.extend(silent.into_iter().filter_map(|(from, to)| unreachable_line(world, from, to)));
            match working.len() {
                0 => {
                    outcome = Outcome::Failed;
                    lines.push(network::apart(world, *one, *other));
                }
                1 => {
                    let text = format!(
                        "Node {} is reachable from node {} by only one pair of network interfaces. \
                         Make sure that this path is highly available, or add a network.",
                        world.host_name(*other),
                        world.host_name(*one)
                    );
                    lines.push(Line::new(&[Subject::Network(world.nics[working[0].0].network)], text));
                }
                _ => (),
            }
        }
    }
    Verdict::unless(lines, outcome, "All nodes reach each other.")
}

/// `None` if they are in different subnets, and so need not reach each other.
fn unreachable_line(world: &World, from: NicId, to: NicId) -> Option<Line> {
    (world.subnet_of_adapter(from)? == world.subnet_of_adapter(to)?).then(|| {
        let about = [Subject::Nic(from), Subject::Nic(to)];
        let (from, to) = (&world.nics[from], &world.nics[to]);
        let [one, other] = [from, to].map(|nic| format!("{} - {}", world.host_name(nic.host), nic.name));
        let text = format!(
            "Network interfaces {one} and {other} are on the same cluster network, yet address {} is not \
             reachable from {} using UDP on port 3343.",
            to.address, from.address
        );
        Line::new(&about, text)
    })
}

/// Assumed: what is compared, and that a difference is a warning.
fn validate_teaming(world: &World, hosts: &[HostId]) -> Verdict {
    let switches = || hosts.iter().flat_map(|host| world.hosts[*host].switches.iter().map(|it| (*host, it)));
    let difference = |(host, switch): (HostId, &Switch)| {
        let (first, namesake) = switches().find(|(_, it)| it.name == switch.name)?;
        let mut settings =
            team_settings(world, first, namesake).into_iter().zip(team_settings(world, host, switch));
        let ((what, one), (_, other)) = settings.find(|(one, other)| one != other)?;
        let (name, first, own) = (&switch.name, world.host_name(first), world.host_name(host));
        Some(Line::of_host(
            host,
            format!("The virtual switch '{name}' differs in {what}: {one} on {first}, but {other} on {own}."),
        ))
    };
    let differences = switches().filter_map(difference).collect();
    Verdict::unless(differences, Outcome::Warning, "Teamed switches of the same name have the same settings.")
}

fn team_settings(world: &World, host: HostId, switch: &Switch) -> Vec<(&'static str, String)> {
    let Some(team) = world.team_under(switch).filter(|team| team.is_embedded()) else {
        return vec![("embedded teaming", "off".into())];
    };
    vec![
        ("embedded teaming", "on".into()),
        ("member count", team.members.len().to_string()),
        ("load balancing", team.algorithm.name().into()),
        ("its bandwidth mode", world.reservation_of(host, &switch.name).name().into()),
    ]
}

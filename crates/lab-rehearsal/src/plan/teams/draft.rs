//! The entries for teams, virtual switches and the ports under them.

use std::collections::BTreeSet;

use lab_design::teams::PHYSICAL_SWITCHES;
use lab_import::inventory::{Kind, Member, Row, Wiring};
use lab_text::abridged_list;
use lab_units::Name;
use lab_world::converged::{Algorithm, Reservation, TeamMode};

use super::values::{read_frame, read_rate, read_unless_zero};
use super::{ADAPTERS, PORTS, SWITCHES, TEAMS, USUAL_SPEED};
use crate::plan::draft::{Draft, read_field, read_text, read_with};
use crate::plan::values::split_list;
use crate::plan::{Origin, is_same_host};

const MOST_OF_A_KIND: usize = 16;

/// A node, and the rows by which it is built.
pub(super) struct Host<'a> {
    pub(super) name: &'a str,
    pub(super) wiring: &'a Wiring<'a>,
    /// The rows are those of another host, so their addresses and failures do not apply.
    pub(super) is_copy: bool,
}

impl Draft<'_> {
    pub(in crate::plan) fn has_teams(&self) -> bool {
        self.wirings.iter().any(Wiring::is_converged)
    }

    pub(in crate::plan) fn add_teams(&mut self, nodes: &[&str]) {
        let wirings = self.wirings.clone();
        let Some(model) = wirings.iter().filter(|it| it.is_converged()).min_by_key(|it| it.node.is_empty())
        else {
            if wirings.iter().any(hides_a_switch) {
                self.leave_out("The nodes have several virtual adapters, which may share their ports. The lab gives each network separate cables; add the output of Get-VMSwitch and Get-VMSwitchTeam.".into());
            }
            return;
        };
        let host = |name| {
            let own = wirings.iter().find(|it| is_same_host(it.node, name) && bundles(it).next().is_some());
            Host { name, wiring: own.unwrap_or(model), is_copy: own.is_none() }
        };
        let hosts: Vec<Host<'_>> = nodes.iter().copied().map(host).collect();
        let (start, speeds) = (self.plan.entries.len(), common_speeds(&hosts));
        for host in &hosts {
            let first = self.plan.entries.len();
            self.add_bundles(host, &speeds);
            self.add_interfaces(host);
            if host.is_copy {
                self.mark_as_copied(first, model.node);
            }
        }
        self.plan.entries[start..]
            .sort_by_key(|it| [PORTS, TEAMS, SWITCHES, ADAPTERS].map(|section| section != it.section));
        self.note_own_cables(start);
        self.leave_out("The lab links the physical switches under a team, and that link never fails. Each network outside the teams has a switch of its own.".into());
    }

    fn mark_as_copied(&mut self, first: usize, model: &str) {
        let why = match model {
            "" => "The files do not say which node they describe; every node is set up like it.".into(),
            _ => format!("The files do not show this node's teams; it is set up like {model}."),
        };
        for entry in self.plan.entries[first..].iter_mut().filter(|it| matches!(it.origin, Origin::Read(_))) {
            entry.origin = Origin::Assumed(why.clone());
        }
    }

    fn note_own_cables(&mut self, start: usize) {
        let is_used = |name: &&str| {
            self.plan.entries[start..].iter().any(|it| it.label == "Network" && it.value == *name)
        };
        let unused: Vec<&str> =
            self.plan.things(crate::plan::NETWORKS).into_iter().filter(|it| !is_used(it)).collect();
        if !unused.is_empty() {
            self.leave_out(format!(
                "The files do not show which adapters are in {}, so the lab uses separate cables of 10 Gbps; add the output of Get-NetIPAddress.",
                abridged_list(unused)
            ));
        }
    }

    pub(super) fn begin_part(&mut self, section: &'static str, host: &Host<'_>, name: &str) {
        self.current = (section, format!("{}: {name}", host.name));
    }

    /// The items that the lab can build.
    pub(super) fn usable<T>(&mut self, mut all: Vec<T>, name: fn(&T) -> &str, what: &str) -> Vec<T> {
        let mut names =
            self.usable_names(all.iter().map(|it| name(it).into()).collect(), MOST_OF_A_KIND, what);
        all.retain(|it| names.extract_if(.., |kept| kept == name(it)).count() > 0);
        all
    }

    fn add_bundles(&mut self, host: &Host<'_>, speeds: &[String]) {
        let name: for<'r> fn(&'r &Row) -> &'r str = |it| it.text("name");
        for team in self.usable(host.wiring.of(Kind::Team).collect(), name, "teams of a node") {
            self.add_lbfo_team(host, team.text("name"), Some(team), speeds);
        }
        for switch in
            self.usable(host.wiring.external_switches().collect(), name, "virtual switches of a node")
        {
            self.add_switch(host, switch, speeds);
        }
    }

    fn add_lbfo_team(&mut self, host: &Host<'_>, name: &str, team: Option<&Row>, speeds: &[String]) {
        self.begin_part(TEAMS, host, name);
        self.add(
            "Teaming mode",
            read_text(team, "mode"),
            &TeamMode::NAMES,
            "SwitchIndependent",
            "that is the default",
        );
        self.add_if_known("Load balancing", read_text(team, "algorithm"), &Algorithm::NAMES);
        let members = team.map(|it| host.wiring.members(it)).unwrap_or_default();
        let standby = |it: &Member<'_>| {
            read_with(it.adapter, "memberMode", &|mode| (mode == "Standby").then(|| it.name.into()))
        };
        self.add_if_known("Standby", members.iter().flat_map(standby).collect(), &[]);
        self.add_members(host, name, team, 2, speeds);
    }

    fn add_switch(&mut self, host: &Host<'_>, switch: &Row, speeds: &[String]) {
        let (name, row) = (switch.text("name"), Some(switch));
        let mut team = host.wiring.team_under(switch).map(|it| it.text("name").to_owned());
        if team.is_none() && switch.is_on_lbfo() {
            self.add_lbfo_team(host, team.insert(format!("Team of {name:.40}")), None, speeds);
        }
        self.begin_part(SWITCHES, host, name);
        let embedded = read_with(row, "embedded", &|truth| (truth == "1").then(|| "Yes".into()));
        let count = if embedded.is_empty() { 1 } else { 2 };
        self.add_if_known("Embedded teaming", embedded, &["Yes", "No"]);
        self.add_if_known("Load balancing", read_text(row, "algorithm"), &["HyperVPort", "Dynamic"]);
        let (mode, why) =
            match host.wiring.adapters_on(switch).all(|it| read_unless_zero(it.field("weight")).is_empty()) {
                true => ("Absolute", "that is the default"),
                false => ("Weight", "its adapters have weights"),
            };
        self.add(
            "Bandwidth mode",
            read_text(row, "bandwidthMode"),
            &Reservation::ALL.map(Reservation::name),
            mode,
            why,
        );
        self.add_bandwidth(switch);
        match team {
            Some(team) => {
                self.add_if_known("Team", read_with(row, "members", &|_| Some(team.clone())), &[&team])
            }
            None => self.add_members(host, name, row, count, speeds),
        }
    }

    pub(super) fn add_bandwidth(&mut self, row: &Row) {
        self.add_if_known("Weight", read_unless_zero(row.field("weight")), &[]);
        self.add_if_known("Minimum", read_rate(Some(row), "minimum"), &[]);
        self.add_if_known("Maximum", read_rate(Some(row), "maximum"), &[]);
    }

    /// Ends the current team or switch, and adds its ports. `usual` is the number to assume.
    fn add_members(
        &mut self,
        host: &Host<'_>,
        name: &str,
        row: Option<&Row>,
        usual: usize,
        speeds: &[String],
    ) {
        let members = row.map(|it| host.wiring.members(it)).unwrap_or_default();
        let names = members.iter().map(|it| port_name(it.name)).collect::<Vec<_>>().join(", ");
        let field =
            row.and_then(|it| it.field("members").or(it.field("name"))).filter(|_| !members.is_empty());
        let assumed = assumed_ports(host.wiring, name, row, usual);
        let read = read_field(field, &|_| Some(names.clone()));
        let ports =
            self.add_typed("Members", read, &[], &assumed.join(", "), "that number is typical").value.clone();
        let speed = speed_of(&members);
        let pair = 2 * speeds.iter().position(|it| *it == speed).unwrap_or(0);
        let is_spread = !row.is_some_and(|it| matches!(it.text("mode"), "Static" | "Lacp"));
        for (index, port) in split_list(&ports).enumerate() {
            self.begin_part(PORTS, host, port);
            let switches = &PHYSICAL_SWITCHES[..2 * speeds.len().max(1)];
            let (switch, why) = match is_spread {
                true => (switches[pair + index % 2], "the members of a team alternate between two switches"),
                false => {
                    (switches[pair], "a static or LACP team needs one switch, which may really be a stack")
                }
            };
            self.add("Physical switch", Vec::new(), switches, switch, why);
            self.add_port(host, members.get(index), &speed);
        }
        let has_failure = members.iter().any(|it| it.failure().is_some());
        let is_degraded =
            has_failure || row.is_some_and(|it| matches!(it.text("state"), "Degraded" | "Down"));
        if is_degraded && (!has_failure || host.wiring.node.is_empty()) {
            self.leave_out(format!("The files do not say which link of which node the team {name} has lost, so in the lab all work."));
        }
    }

    fn add_port(&mut self, host: &Host<'_>, member: Option<&Member<'_>>, speed: &str) {
        let adapter = member.and_then(|it| it.adapter);
        self.add("Port VLANs", Vec::new(), &[], "All", "every switch port carries every VLAN");
        self.add(
            "Speed",
            read_rate(adapter, "bitsPerSecond"),
            &[],
            speed,
            "the lab uses the speed of another member, or 10 Gbps",
        );
        self.add_if_known("Frame size", read_frame(adapter), &[]);
        let failure = member.and_then(Member::failure).filter(|_| !host.is_copy);
        let link =
            if failure.is_some_and(|it| it.value.to_string() == "Disabled") { "Disabled" } else { "Down" };
        self.add_if_known("Link", read_field(failure, &|_| Some(link.into())), &["Up", "Down", "Disabled"]);
    }
}

fn hides_a_switch(wiring: &Wiring<'_>) -> bool {
    wiring.of(Kind::Switch).next().is_none()
        && wiring.interfaces().iter().filter(|it| it.kind == Kind::VirtualAdapter).count() > 1
}

/// CSV loses the list of members, but team mappings still name some.
fn assumed_ports(wiring: &Wiring<'_>, name: &str, row: Option<&Row>, usual: usize) -> Vec<String> {
    let adapters = row.into_iter().flat_map(|switch| wiring.adapters_on(switch));
    let mapped: BTreeSet<_> =
        adapters.map(|it| port_name(it.text("mapping"))).filter(|it| !it.is_empty()).collect();
    let others = (mapped.len() + 1..=usual).map(|number| port_name(&format!("{name} port {number}")));
    mapped.into_iter().chain(others).collect()
}

/// Commas separate the members. A long description keeps its end, which has its number.
pub(super) fn port_name(name: &str) -> String {
    let name = name.replace(',', "");
    let start = if Name::from(name.as_str()).is_usable() { 0 } else { name.len().saturating_sub(60) };
    name[name.floor_char_boundary(start)..].trim().into()
}

/// The teams and switches that have ports of their own.
fn bundles<'a>(wiring: &Wiring<'a>) -> impl Iterator<Item = &'a Row> {
    wiring.of(Kind::Team).chain(wiring.external_switches().filter(|it| wiring.team_under(it).is_none()))
}

fn speed_of(members: &[Member<'_>]) -> String {
    let mut speeds = members.iter().flat_map(|it| read_rate(it.adapter, "bitsPerSecond")).map(|it| it.0);
    speeds.find(|it| matches!(super::check("Speed", it), Some((true, _)))).unwrap_or(USUAL_SPEED.into())
}

/// Empty if the nodes differ. They then share one pair of switches, or they would not reach each other.
fn common_speeds(hosts: &[Host<'_>]) -> Vec<String> {
    let speeds =
        |host: &Host<'_>| bundles(host.wiring).map(|it| speed_of(&host.wiring.members(it))).collect();
    let mut all: BTreeSet<BTreeSet<String>> = hosts.iter().map(speeds).collect();
    let common = all.pop_first().filter(|_| all.is_empty());
    common.into_iter().flatten().take(PHYSICAL_SWITCHES.len() / 2).collect()
}

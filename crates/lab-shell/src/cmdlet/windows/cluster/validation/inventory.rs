//! The Inventory of a validation report. It only lists, so it cannot change the verdict (facts: validation §4).

use lab_world::state::{Finding, Outcome};
use lab_world::validate::{Line, Topic};

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::hardware::{caption, make};
use crate::cmdlet::windows::iscsi::initiator::initiator_name;

pub(super) const CATEGORY: &str = "Inventory";

type Describe = fn(&World, HostId) -> String;

const LISTS: [(&str, Describe); 4] = [
    ("List iSCSI Host Bus Adapters", initiator_name),
    ("List Memory Information", |world, host| lab_text::bytes(world.hosts[host].memory.0)),
    ("List Operating System Information", |world, host| {
        let machine = &world.hosts[host];
        format!(
            "{}, build {}",
            caption(machine.version, machine.edition),
            lab_cluster::host_rules(machine.version).build
        )
    }),
    ("List System Information", |world, host| {
        let [(_, maker), (_, model), _] = make(world, host);
        format!("{maker} {model}, {}", world.hosts[host].processor)
    }),
];

pub(super) fn tests() -> impl Iterator<Item = (&'static str, &'static str)> {
    LISTS.into_iter().map(|(test, _)| (CATEGORY, test))
}

pub(super) fn findings(world: &World, hosts: &[HostId]) -> [Finding; 4] {
    LISTS.map(|(test, describe)| {
        let lines = hosts.iter().map(|&host| format!("{}: {}", world.host_name(host), describe(world, host)));
        Finding {
            category: CATEGORY,
            test,
            topic: Topic::System,
            outcome: Outcome::Success,
            lines: lines.map(Line::plain).collect(),
        }
    })
}

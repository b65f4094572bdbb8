//! The whole picture in one sentence.

use lab_text::grouped;
use lab_view::hosts::{NodeStatus, node_state};
use lab_view::mark::Mark;
use lab_world::state::Power;

use super::Lab;

/// `15 of 16 hosts up; VMs: 187 running, 13 down.`
pub(super) fn summary(lab: &Lab<'_>) -> String {
    let world = lab.world;
    let on = || world.hosts.iter().map(|(_, host)| host).filter(|host| host.power == Power::On);
    let outside =
        on().filter_map(node_state).filter(|it| !matches!(it.status, NodeStatus::Up | NodeStatus::Paused));
    let hosts = match outside.count() {
        0 => "up".to_owned(),
        outside => format!("on, {outside} of them not joined"),
    };
    format!("{} of {} hosts {hosts}; {}.", on().count(), world.hosts.len(), summarise_vms(lab))
}

fn summarise_vms(lab: &Lab<'_>) -> String {
    let mut counts = [("running", 0), ("on the way", 0), ("in trouble", 0), ("down", 0), ("off", 0)];
    for vm in lab.vms.iter() {
        let at = match vm.mark {
            Mark::Ok => 0,
            Mark::Moving => 1,
            Mark::Warn => 2,
            Mark::Bad => 3,
            Mark::Off => 4,
        };
        counts[at].1 += 1_u64;
    }
    let parts: Vec<String> = counts
        .iter()
        .filter(|(_, count)| *count > 0)
        .map(|(word, count)| format!("{} {word}", grouped(*count)))
        .collect();
    if parts.is_empty() { "no VMs".to_owned() } else { format!("VMs: {}", parts.join(", ")) }
}

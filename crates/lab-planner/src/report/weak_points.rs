//! The failures that leave something down, grouped by cause.

use std::collections::BTreeMap;

use lab_text::{abridged_list, counted};
use lab_view::record::target_name;
use lab_world::World;
use lab_world::fault::{Fault, FaultTarget};

use super::words::{AMPLE_MEMORY, cause_title, vms_off};
use super::{Action, Row, Section, Topic};
use crate::planning::Study;
use crate::survey::{Case, Losses, are_survived, worst};
use crate::trial::Cause;

pub(super) fn section(study: &Study) -> Option<Section> {
    let lab = study.lab.as_ref().filter(|_| study.has_weak_points)?;
    let Losses { hosts, while_patching, pairs, parts } = &study.losses;
    // Nobody expects two hosts to survive the loss of both.
    let pairs = if study.design.nodes.len() > 2 { pairs } else { &Vec::new() };
    // Each list, and its name if all its cases have the same cause.
    let singles = [(hosts, Some("any host")), (parts, None)];
    let doubles = [
        (while_patching, Some("any host during patching")),
        (pairs, Some("any two hosts")),
        (&study.mixed_losses, None),
    ];
    let rows = [rows_by_cause(lab.world(), &singles), rows_by_cause(lab.world(), &doubles)].concat();
    let sentence = match (are_survived(hosts) && are_survived(parts), rows.is_empty()) {
        (_, true) => "No failure that was tried leaves a VM off.",
        (true, false) => "No single failure that was tried leaves a VM off, but these double failures do.",
        (false, false) => {
            "These failures cause an outage that lasts until somebody repairs them. Single failures come first."
        }
    };
    let sentences = [sentence].into_iter().chain((!study.knows_memory()).then_some(AMPLE_MEMORY));
    Some(
        Section::new(Topic::WeakPoints, sentences.map(String::from).collect())
            .with_table(&["Cause", "Loss of", "Worst case"], rows),
    )
}

/// The worst first.
fn rows_by_cause(world: &World, lists: &[(&Vec<Case>, Option<&str>)]) -> Vec<Row> {
    let mut groups = BTreeMap::<_, (Vec<String>, Vec<&Case>)>::new();
    for (cases, name_of_all) in lists {
        let is_uniform = cases.iter().all(|case| case.outcome.cause == cases[0].outcome.cause);
        for (index, case) in cases.iter().enumerate() {
            let Some(cause) = case.outcome.cause else { continue };
            let (names, members) = groups.entry(cause).or_default();
            match name_of_all.filter(|_| is_uniform) {
                Some(name) => names.extend((index == 0).then(|| name.into())),
                None => names.extend(loss_names(world, case)),
            }
            members.push(case);
        }
    }
    let groups = groups.into_iter().filter_map(|(cause, (names, cases))| Some((cause, names, worst(cases)?)));
    let mut groups = Vec::from_iter(groups);
    groups.sort_by_key(|(.., case)| std::cmp::Reverse(case.outcome.downtime));
    let row = |(cause, names, case): (_, Vec<String>, &Case)| Row {
        cells: vec![cause_title(cause).into(), alternatives(&names), effect(world, case)],
        action: Some(Action::Open(case.outcome.moment.clone())),
    };
    groups.into_iter().map(row).collect()
}

fn alternatives(names: &[String]) -> String {
    const MOST_NAMES: usize = 6;
    let shown = names[..names.len().min(MOST_NAMES)].join("; ");
    if names.len() > MOST_NAMES { format!("{shown}; and others") } else { shown }
}

/// The losses that a case stands for.
fn loss_names(world: &World, case: &Case) -> Vec<String> {
    let host = |id: &_| world.host_name(*id);
    match (&case.kinds[..], case.patched, &case.faults[..]) {
        ([kind], Some(patched), _) => {
            kind.iter().map(|lost| format!("{} while {} is patched", host(lost), host(&patched))).collect()
        }
        ([kind], None, [_, part]) => {
            kind.iter().map(|lost| format!("{} and {}", host(lost), part_name(world, *part))).collect()
        }
        ([kind], None, _) => kind.iter().map(|lost| host(lost).to_string()).collect(),
        ([one, other], ..) => {
            let pairs = one.iter().flat_map(|first| other.iter().map(move |second| (first, second)));
            let pairs = pairs.filter(|(first, second)| one != other || first < second);
            pairs
                .map(|(first, second)| format!("{} and {}", host(first.min(second)), host(first.max(second))))
                .collect()
        }
        (.., faults) => faults.iter().map(|part| part_name(world, *part)).collect(),
    }
}

fn part_name(world: &World, fault: Fault) -> String {
    let name = target_name(world, fault.target);
    match fault.target {
        FaultTarget::Witness(_) => "the witness".into(),
        FaultTarget::Network(id) if world.teams().iter().any(|it| world.switches_under(it).contains(&id)) => {
            format!("physical switch {name}")
        }
        FaultTarget::Network(_) => format!("network {name}"),
        FaultTarget::Array(_) if world.arrays.len() == 1 => "the shared storage".into(),
        FaultTarget::Array(_) => format!("storage {name}"),
        FaultTarget::Host(host) => format!("rack {}", world.rack_of(host).map_or("?", |rack| rack.as_str())),
        FaultTarget::Drive(id) => match world.drives().find(|drive| drive.id == id) {
            Some(drive) => format!("one {} of {}", drive.spec.media.name(), world.host_name(drive.host)),
            None => name,
        },
        _ => name,
    }
}

fn effect(world: &World, case: &Case) -> String {
    let (outcome, count) = (&case.outcome, case.outcome.vms_off.len());
    let cluster = outcome.stops_cluster.then(|| "The cluster stops.".to_owned());
    let vms = match count {
        0 => None,
        _ if outcome.cause == Some(Cause::Network) => {
            Some(format!("Users cannot reach {}.", counted(count, "VM")))
        }
        2.. if count == world.vms.len() => Some("All VMs stay off.".to_owned()),
        _ => Some(format!(
            "{}: {}.",
            vms_off(count),
            abridged_list(outcome.vms_off.iter().map(|vm| &world.vms[*vm].name))
        )),
    };
    cluster.into_iter().chain(vms).collect::<Vec<_>>().join(" ")
}

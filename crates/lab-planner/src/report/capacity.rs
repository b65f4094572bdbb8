//! Memory, processors and the number of hosts.

use std::cmp::Reverse;

use lab_charts::Spec;
use lab_charts::chart::headroom::{Bar, Headroom};
use lab_text::{counted, grouped};
use lab_units::Bytes;

use super::words::{cause_clause, memory as size_text};
use super::{Action, Row, Section, Topic};
use crate::hardware::{is_restricted, room, running_vms, typical_host};
use crate::planning::Study;
use crate::sizing::Size;
use crate::trial::Cause;

pub(super) fn memory(study: &Study) -> Section {
    let needed: Bytes = running_vms(&study.design).map(|vm| vm.memory).sum();
    let mut rooms = Vec::from_iter(study.design.nodes.iter().map(room));
    rooms.sort_by_key(|room| Reverse(*room));
    let bars = Vec::from_iter((0..rooms.len().min(3)).map(|missing| Bar {
        label: ["All hosts", "One missing", "Two missing"][missing].into(),
        bytes: rooms[missing..].iter().map(|room| room.0).sum(),
    }));
    let all = size_text(rooms.iter().copied().sum());
    let mut sentences = vec![
        format!("The running VMs need {} of the {all} available.", size_text(needed)),
        format!("A host keeps {} for itself.", size_text(typical_host(&study.design).reserve)),
    ];
    sentences.extend(bars.get(1).map(|bar| {
        let percent = (needed.0 * 100).div_ceil(bar.bytes.max(1));
        let rest = size_text(Bytes(bar.bytes.abs_diff(needed.0)));
        let state = if needed.0 <= bar.bytes { "free" } else { "missing" };
        format!("Without the largest host, the load is {percent} %, with {rest} {state}.")
    }));
    Section {
        chart: Some(Spec::Headroom(Headroom { needed: needed.0, bars })),
        ..Section::new(Topic::Memory, sentences)
    }
}

pub(super) fn sizing(study: &Study) -> Option<Section> {
    let [one, two] = &study.sizes[..] else { return None };
    let size = size_text(typical_host(&study.design).memory);
    let mut sentences = vec![
        "N+1 survives the loss of one host, and N+2 the loss of two at once.".to_owned(),
        format!("Each count was simulated with hosts of {size} and evenly spread VMs."),
    ];
    let tied = running_vms(&study.design).filter(|vm| is_restricted(vm)).count();
    sentences.extend((tied > 0).then(|| {
        format!("The counts assume that all VMs can fail over, although {} cannot yet.", counted(tied, "VM"))
    }));
    sentences.extend(crate::assumed_line(&study.assumed_among(&["memory", "reserve", "witness"])));
    let rows = [size_row("N+1", 1, one), size_row("N+2", 2, two)];
    Some(Section::new(Topic::Sizing, sentences).with_table(&["Goal", "Hosts", "Why not fewer"], rows))
}

fn size_row(goal: &str, lost: u32, size: &Size) -> Row {
    let why = match (&size.shortfall, size.by_memory) {
        (Some((hosts, Cause::Memory, _)), _) => format!(
            "A tight packing would work with {}, but the cluster's own placement leaves VMs off.",
            counted(*hosts as usize, "host")
        ),
        (Some((hosts, cause, _)), _) => {
            format!("With {}, {}.", counted(*hosts as usize, "host"), cause_clause(*cause))
        }
        (None, None) => "The VMs do not fit on any cluster of such hosts.".into(),
        (None, by_memory) if size.hosts.is_none() || size.hosts > by_memory => {
            "No smaller cluster of such hosts runs all VMs.".into()
        }
        (None, Some(hosts)) if hosts == lost + 1 => "No host would remain.".into(),
        (None, Some(_)) => "The remaining hosts would have too little memory.".into(),
    };
    let hosts = size.hosts.map_or_else(|| "Not possible".into(), |hosts| hosts.to_string());
    Row { cells: vec![goal.into(), hosts, why], action: size.shortfall.clone().map(|it| Action::Open(it.2)) }
}

/// `None` unless the cores of all hosts and the processors of some VMs are known.
pub(super) fn processors(study: &Study) -> Option<Section> {
    let cores =
        study.design.nodes.iter().map(|node| node.cores.map(u64::from)).collect::<Option<Vec<u64>>>()?;
    running_vms(&study.design).find(|vm| vm.processors.is_some())?;
    let virtual_processors: u64 =
        running_vms(&study.design).map(|vm| u64::from(vm.processors.unwrap_or(1))).sum();
    let all: u64 = cores.iter().sum();
    let ratio = |cores: u64| {
        let tenths = (virtual_processors * 10 + cores / 2) / cores;
        format!("{}.{} to 1", tenths / 10, tenths % 10)
    };
    let mut sentences = vec![
        format!("The VMs have {} virtual processors on {} cores.", grouped(virtual_processors), grouped(all)),
        format!("The overcommit ratio is {}.", ratio(all)),
    ];
    let left = all - cores.iter().max()?;
    sentences.extend((left > 0).then(|| format!("Without the largest host, it is {}.", ratio(left))));
    sentences.push("Processor load is not simulated.".into());
    Some(Section::new(Topic::Processors, sentences))
}

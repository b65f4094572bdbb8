//! What the plan counts, and what it leaves out. Together they equal the files.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use lab_text::grouped;
use lab_units::Bytes;

use super::words::memory;
use super::{Section, Topic};
use crate::hardware::running_vms;
use crate::inputs::Origin;
use crate::omission::{Omission, Omitted};
use crate::planning::Study;
use crate::quantity::size_for_field;

/// Further sizes of VM share one row.
const MOST_ROWS: usize = 20;

/// The hosts and the running VMs. A sum is `None` unless all its parts are known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Totals {
    pub hosts: usize,
    pub host_memory: Option<Bytes>,
    pub vms: usize,
    pub vm_memory: Option<Bytes>,
    pub disks: Option<Bytes>,
}

fn real_vms(study: &Study) -> impl Iterator<Item = &lab_design::Vm> {
    running_vms(&study.design).filter(|vm| !vm.is_stand_in)
}

/// The hosts that are down or paused, unless the options bring them back.
pub(super) fn idle_hosts(study: &Study) -> Vec<String> {
    let is_repaired = study.options.repairs.contains(&crate::Repair::Hosts);
    let idle = study.design.nodes.iter().filter(|node| (node.is_down || node.is_paused) && !is_repaired);
    idle.map(|node| node.name.clone()).collect()
}

pub(super) fn totals(study: &Study) -> Totals {
    let (nodes, vms) = (&study.design.nodes, || real_vms(study));
    let is_known = |key| study.origin(key) != Origin::Unknown;
    Totals {
        hosts: nodes.len(),
        host_memory: is_known("memory").then(|| nodes.iter().map(|node| node.memory).sum()),
        vms: vms().count(),
        vm_memory: is_known("vm-memory").then(|| vms().map(|vm| vm.memory).sum()),
        disks: vms().map(|vm| study.source.disk_of(vm, &study.options)).sum(),
    }
}

pub(super) fn omitted(study: &Study) -> Vec<Omission> {
    let (notes, mut stopped) = (&study.source.notes, Omission::new(Omitted::StoppedVms));
    for (index, vm) in study.design.vms.iter().enumerate().filter(|(_, vm)| vm.is_off) {
        stopped.add(&vm.name, (!notes.unsized_vms.contains(&index)).then_some(vm.memory), vm.disk);
    }
    notes.omitted.iter().cloned().chain((!stopped.names.is_empty()).then_some(stopped)).collect()
}

/// The VMs by the size of their memory.
pub(super) fn section(study: &Study) -> Option<Section> {
    let totals = totals(study);
    let mut sentences = vec![format!("They have {} of memory in total.", memory(totals.vm_memory?))];
    sentences.extend(totals.disks.map(|disks| format!("Their disks hold {}.", memory(disks))));
    let mut counts = BTreeMap::<_, u64>::new();
    real_vms(study).for_each(|vm| *counts.entry(Reverse(vm.memory)).or_default() += 1);
    let mut sizes = Vec::from_iter(counts.into_iter().map(|(Reverse(size), count)| (size, count)));
    let rest = sizes.split_off(sizes.len().min(MOST_ROWS));
    let row = |each: String, sizes: &[(Bytes, u64)]| {
        let total = sizes.iter().map(|(size, count)| *size * *count).sum();
        vec![grouped(sizes.iter().map(|it| it.1).sum()), each, memory(total)]
    };
    let rows = sizes.iter().map(|it| row(size_for_field(it.0), &[*it]));
    let rest = rest.first().map(|it| row(format!("{} or less", size_for_field(it.0)), &rest));
    let section =
        Section::new(Topic::Vms, sentences).with_table(&["VMs", "Memory of each", "Total"], rows.chain(rest));
    (totals.vms > 0).then_some(section)
}

//! Whether the other hosts have room for the VMs of a lost one.

use std::collections::BTreeMap;

use lab_units::HOST_RESERVE;

use super::{Cluster, Field, Kind, Problem, Row, Workload, size};

/// The check compares each host with all others, so their number needs a limit.
const MOST_HOSTS: usize = 128;

struct Host<'a> {
    row: &'a Row,
    takes_vms: bool,
    free: i64,
    /// The VMs that would have to start elsewhere.
    vms: Vec<Vm<'a>>,
}

struct Vm<'a> {
    name: &'a str,
    bytes: i64,
    field: &'a Field,
}

pub(super) fn shortage(cluster: &Cluster<'_>) -> Vec<Problem> {
    let hosts = hosts(cluster).unwrap_or_default();
    let others =
        |lost: &Host<'_>| hosts.iter().filter(|it| it.takes_vms && it.row != lost.row).collect::<Vec<_>>();
    hosts.iter().filter_map(|lost| after_loss(lost, &others(lost))).collect()
}

pub(super) fn is_known(cluster: &Cluster<'_>) -> bool {
    let mut running = cluster.workloads.iter().filter(|it| it.is_vm && !is_off(it)).peekable();
    hosts(cluster).is_some()
        && running.peek().is_some()
        && running.all(|it| vm(it).is_some() && !it.host().is_empty())
}

/// The bytes of a host that are neither free nor assigned to a VM. `None` if the files lack a figure for a VM that
/// may run there, or if their figures do not add up.
pub fn own_memory(host: &Row, workloads: &[Workload<'_>]) -> Option<i64> {
    let used = host.number("memoryBytes")? - host.number("freeBytes")?;
    let may_be_here =
        |it: &&Workload<'_>| it.host().is_empty() || it.host().eq_ignore_ascii_case(host.text("name"));
    let assigned = |it: &Workload<'_>| it.vm.filter(|_| !it.host().is_empty())?.number("assignedBytes");
    let mut vms = workloads.iter().filter(may_be_here).filter(|it| it.may_be_vm() && !is_off(it));
    vms.try_fold(used, |left, it| left.checked_sub(assigned(it)?)).filter(|left| *left > 0)
}

fn after_loss(lost: &Host<'_>, others: &[&Host<'_>]) -> Option<Problem> {
    let (largest, roomiest) =
        (lost.vms.iter().max_by_key(|vm| vm.bytes)?, others.iter().max_by_key(|it| it.free)?);
    let needed = lost.vms.iter().map(|vm| vm.bytes).fold(0, i64::saturating_add);
    let free = others.iter().map(|it| it.free).fold(0, i64::saturating_add);
    let totals = format!("its VMs use {}, and the rest of the cluster has {} free", size(needed), size(free));
    let (amount, why) = if needed > free {
        ("too little", totals)
    } else if largest.bytes > roomiest.free {
        (
            "too little",
            format!(
                "{} uses {}, and no other host has more than {} free",
                largest.name,
                size(largest.bytes),
                size(roomiest.free)
            ),
        )
    } else if let Some(why) = too_few_places(lost, others) {
        ("too little", why)
    } else if free - needed < HOST_RESERVE.0.cast_signed() * others.len() as i64 {
        ("hardly enough", totals + ", and Windows itself needs some of that")
    } else {
        return None;
    };
    let sentence = format!("There is {amount} memory for the loss of {}: {why}.", lost.row.text("name"));
    let advice = "Add memory, or set priorities so that the important VMs start first.";
    Some(Problem::new(
        sentence,
        advice,
        [Some(largest.field), roomiest.row.field("memoryBytes"), roomiest.row.field("freeBytes")],
    ))
}

/// A VM cannot be split between hosts. This gives no false alarm, but can miss a mix of sizes that does not fit.
fn too_few_places(lost: &Host<'_>, others: &[&Host<'_>]) -> Option<String> {
    let mut sizes = Vec::from_iter(lost.vms.iter().map(|vm| vm.bytes));
    sizes.sort_unstable();
    sizes.iter().zip((1..=sizes.len() as i64).rev()).find_map(|(bytes, count)| {
        let places = others.iter().map(|it| it.free / bytes).fold(0, i64::saturating_add);
        (places < count).then(|| {
            let each = size(*bytes);
            format!("{count} of its VMs use at least {each} each, and the other hosts have room for {places}")
        })
    })
}

/// `None` unless the memory of every host that could take VMs is known.
fn hosts<'a>(cluster: &Cluster<'a>) -> Option<Vec<Host<'a>>> {
    let key = |row: &Row| row.text("name").to_lowercase();
    let nodes: BTreeMap<String, bool> =
        cluster.nodes.iter().map(|it| (key(it), matches!(it.text("state"), "Up" | ""))).collect();
    let is_listed = cluster.inventory.lists_all_nodes();
    let host = |row: &'a Row| {
        let takes_vms =
            nodes.get(&key(row)).copied().unwrap_or(!is_listed) && row.truth("maintenance") != Some(true);
        Some((key(row), Host { row, takes_vms, free: row.number("memoryBytes")?, vms: Vec::new() }))
    };
    let mut hosts: BTreeMap<String, Host<'_>> = cluster.inventory.of(Kind::Host).filter_map(host).collect();
    let lacks_one = cluster.inventory.has_only_owners()
        || nodes.iter().any(|(name, is_up)| *is_up && !hosts.contains_key(name));
    if lacks_one || !(1..=MOST_HOSTS).contains(&hosts.len()) || cluster.inventory.several_clusters().is_some()
    {
        return None;
    }
    for host in hosts.values_mut() {
        host.free -= own_memory(host.row, &cluster.workloads).unwrap_or(0);
    }
    let has_roles = cluster.workloads.iter().any(|it| it.role.is_some());
    for workload in cluster.workloads.iter().filter(|it| !is_off(it)) {
        match (hosts.get_mut(&workload.host().to_lowercase()), vm(workload)) {
            (Some(host), Some(vm)) => {
                host.free = (host.free - vm.bytes).max(0);
                host.vms.extend(workload.is_clustered().unwrap_or(!has_roles).then_some(vm));
            }
            (None, _) if !is_listed => return None,
            _ => (),
        }
    }
    Some(hosts.into_values().collect())
}

fn vm<'a>(workload: &Workload<'a>) -> Option<Vm<'a>> {
    let fields =
        [(workload.vm, "assignedBytes"), (workload.vm, "startupBytes"), (workload.role, "memoryBytes")];
    fields.into_iter().find_map(|(row, field)| {
        Some(Vm {
            name: workload.name(),
            bytes: row?.number(field).filter(|bytes| *bytes > 0)?,
            field: row?.field(field)?,
        })
    })
}

fn is_off(workload: &Workload<'_>) -> bool {
    let mut states = [workload.vm, workload.role].into_iter().flatten().map(|row| row.text("state"));
    states.any(|state| ["Off", "Saved", "Failed"].iter().any(|word| state.starts_with(word)))
}

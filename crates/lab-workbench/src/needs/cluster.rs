//! The cluster, its witness and its VMs.

use lab_cluster::{GroupState, rules};
use lab_units::{HostId, LunId, VmId};
use lab_view::mark::{Mark, witness_mark};
use lab_view::vm::{VmState, vm_state};
use lab_world::World;
use lab_world::command::SwitchKind;
use lab_world::sites::{Side, State};
use lab_world::state::{Switch, VmHome};

use super::storage::volume_for_vms;
use super::{Finding, Site};
use crate::gestures::{cluster, vms};
use crate::{Part, defaults, replication, table, way};

pub(super) fn nodes(site: &Site<'_>) -> Vec<Finding> {
    let world = site.world;
    let Some(info) = world.cluster() else {
        let fix = cluster::form(world, &site.hosts);
        return vec![Finding::missing("Validate the hosts, and create the cluster.", Some(fix))];
    };
    let finding = |host: &HostId| {
        let (name, parts) = (world.host_name(*host), vec![Part::Host(*host)]);
        if world.cluster_of(*host).is_none() {
            let fix = cluster::add_node(world, site.cluster, *host);
            return Some(Finding::warning(
                format!("{name} is not a node of {}.", info.name),
                parts,
                Some(fix),
            ));
        }
        let is_member = world.hosts[*host].service().is_some_and(|it| it.is_quorate());
        let text = || format!("{name} is a node, but has not joined {}.", info.name);
        (!is_member).then(|| Finding::warning(text(), parts, Some(cluster::rejoin(world, *host))))
    };
    site.hosts.iter().filter_map(finding).collect()
}

pub(super) fn witness(site: &Site<'_>) -> Vec<Finding> {
    let (world, parts) = (site.world, vec![Part::Witness(site.cluster)]);
    let Some(database) = lab_view::cluster::known(world) else {
        return vec![Finding::missing("A witness breaks the tie when half of the nodes fail.", None)];
    };
    if database.witness.is_some() {
        let (mark, state) = witness_mark(world);
        let fix = (mark == Mark::Warn).then(|| cluster::start_witness(site.cluster));
        let failed =
            (mark != Mark::Ok).then(|| Finding::warning(format!("The witness is {state}."), parts, fix));
        return failed.into_iter().collect();
    }
    // An odd number of nodes cannot tie. Newer versions switch the witness's vote off then (facts: quorum §1).
    if !database.nodes.len().is_multiple_of(2) && !rules(database.version).dynamic_witness {
        return Vec::new();
    }
    let fits = |lun: &LunId| {
        !defaults::has_room_for_vms(world, *lun)
            && table::is_free(world, *lun)
            && world.admit_shared_disk(*lun).is_ok()
    };
    // Storage Spaces Direct takes no disk as its witness.
    let disks: Vec<_> = way::luns(world).filter(fits).filter(|_| !site.uses_pool()).collect();
    let disk = match world.typical_witness(database.version, 2, &disks) {
        Some(lab_cluster::Witness::Disk(lun)) => Some(lun),
        _ => None,
    };
    let text = "Without a witness, the cluster can stop when half of its nodes are lost.".to_owned();
    vec![Finding::warning(text, parts, Some(cluster::set_witness(world, site.cluster, disk)))]
}

pub(super) fn vms(site: &Site<'_>) -> Vec<Finding> {
    let world = site.world;
    let here = world.vms.iter().filter(|(_, vm)| site.hosts.contains(&vm.registered)).map(|(id, _)| id);
    let (spare, own): (Vec<VmId>, Vec<VmId>) = here.partition(|id| is_spare_copy(world, *id));
    let is_protected = |id: &VmId| world.vms[*id].group.is_some();
    let mut findings: Vec<Finding> =
        own.iter().filter_map(|vm| vm_problem(site, *vm)).take(MOST_FLAWS).collect();
    findings.extend(spare.iter().filter_map(|vm| awaits_reversal(world, *vm)).take(MOST_FLAWS));
    let is_running =
        |id: &VmId| matches!(vm_state(world, *id), VmState::Running | VmState::Moving | VmState::Blackout);
    if !own.iter().filter(|it| is_protected(it)).any(is_running) {
        if let Some(vm) = own.iter().find(|it| is_protected(it)) {
            findings.push(not_running(world, *vm));
        } else if own.is_empty() && spare.is_empty() {
            let volume = volume_for_vms(site).filter(|_| world.cluster().is_some());
            let fix = volume.map(|lun| vms::add_on(world, lun, None));
            findings.push(Finding::missing("Drop a VM on the shared volume.", fix));
        }
    }
    findings
}

fn not_running(world: &World, vm: VmId) -> Finding {
    let (name, pair) = (&world.vms[vm].name, world.replication().and_then(|it| it.sending(vm)));
    if pair.is_some_and(|it| it.state(Side::Primary) == State::PreparedForFailover) {
        Finding::missing(
            format!("{name} is handing over to its replica. Finish or cancel its planned failover."),
            None,
        )
    } else {
        Finding::missing(format!("{name} is not running."), Some(vms::start(world, vm)))
    }
}

/// True for a replica, a former primary and the VM of a test failover. None of them is meant to serve users.
fn is_spare_copy(world: &World, vm: VmId) -> bool {
    world
        .replication()
        .is_some_and(|it| it.active_copy(vm) != vm || it.pairs().any(|pair| pair.test == Some(vm)))
}

/// The next step for a former primary.
fn awaits_reversal(world: &World, vm: VmId) -> Option<Finding> {
    let pair = world.replication()?.sending(vm).filter(|it| world.vms.contains(it.replica))?;
    let fix = replication::reversal(world, pair, pair.replica, pair.failover?).gesture;
    let (name, host) = (&world.vms[vm].name, world.host_name(world.vm_place(pair.replica)));
    let text = format!("{name} has failed over to {host}, and has no replica until replication is reversed.");
    Some(Finding::missing(text, Some(fix)))
}

/// A large lab may have thousands of VMs with the same flaw.
const MOST_FLAWS: usize = 20;

/// What keeps a VM from moving to another node, or from serving its users.
fn vm_problem(site: &Site<'_>, id: VmId) -> Option<Finding> {
    let (world, vm) = (site.world, &site.world.vms[id]);
    let (name, host) = (&vm.name, world.vm_place(id));
    let (text, fix) = if vm.dvd {
        (format!("{name} has a DVD in a drive that only one host has."), Some(vms::set_dvd(world, id, false)))
    } else if matches!(vm.home, VmHome::Local(_)) || vm.group.is_none() && !is_shared(site, id) {
        let text = format!("The files of {name} are on a disk that only {} can use.", world.host_name(host));
        (text, volume_for_vms(site).map(|lun| vms::move_files(world, id, Some(lun))))
    } else if vm.group.is_none() {
        let is_too_late = world.vm_instance(id).is_some()
            && !lab_cluster::host_rules(world.hosts[host].version).clusters_running_vms;
        let fix = if is_too_late { vms::shut_down(world, id) } else { vms::make_role(world, id) };
        (format!("{name} is not highly available, so nothing restarts it if its host fails."), Some(fix))
    } else if table::needs_refresh(world, id) {
        (
            format!("The cluster does not know that the disks of {name} have changed."),
            Some(vms::refresh(world, id)),
        )
    } else if world.switches_of(id).all(|switch| world.behind_switch(host, switch).is_none()) {
        let is_external = |it: &Switch| matches!(it.kind, SwitchKind::External(_));
        let place = world.hosts[host].switches.iter().position(is_external);
        let text = format!("{name} is not connected to a virtual switch that has a cable.");
        (text, place.map(|place| vms::connect(world, id, place)))
    } else if vm.group.and_then(|it| world.group(it)).is_some_and(|it| it.state == GroupState::Failed) {
        (format!("{name} has failed."), Some(vms::start(world, id)))
    } else if world.is_cut_off(id) {
        (format!("The users of {name} cannot reach it."), None)
    } else {
        return None;
    };
    Some(Finding::warning(text, vec![Part::Vm(id)], fix))
}

fn is_shared(site: &Site<'_>, id: VmId) -> bool {
    let (world, vm) = (site.world, &site.world.vms[id]);
    world.on_cluster_storage(vm) || world.lun_of(vm).is_some_and(|lun| world.clustered(lun))
}

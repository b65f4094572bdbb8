//! Removing parts. Each gesture first undoes the wiring that only this part needs.

use lab_cluster::Order;
use lab_units::{ArrayId, HostId, LunId, NetworkId, NicId, VmId};
use lab_world::command::VmAction;
use lab_world::hardware::HardwareEdit;
use lab_world::state::Power;
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::HostEdit;
use lab_world::{Command, World};

use super::{on_host, storage, vms};
use crate::rehearsal::Rehearsal;
use crate::{Gesture, Part, Problem, way};

fn remove(
    part: Part,
    what: impl std::fmt::Display,
    act: impl Fn(&mut Rehearsal) -> Result<(), Problem> + 'static,
) -> Gesture {
    let sentence = format!("Removed {what}.");
    Gesture::click(part, format!("Remove {what}"), move |lab| act(lab).map(|()| sentence.clone()))
}

pub(crate) fn host(world: &World, host: HostId) -> Gesture {
    let name = world.host_name(host);
    remove(Part::Host(host), name.clone(), move |lab| {
        let world = lab.world();
        if world.cluster_of(host).is_some() {
            let fact = format!("{name} is a node of a cluster.");
            return Err(Problem::new(fact, "Evict it first, under More actions."));
        }
        if let Some(vm) = world.vms.values().find(|vm| vm.registered == host && vm.group.is_none()) {
            return Err(Problem::new(format!("{} is on {name}.", vm.name), "Move or remove that VM first."));
        }
        if world.hosts[host].power != Power::Off {
            lab.give(Command::CutPower(vec![host]))?;
        }
        lab.give(Command::RemoveHost(host))
    })
}

pub(crate) fn cable(world: &World, nic: NicId) -> Gesture {
    let adapter = &world.nics[nic];
    let what = format!(
        "the cable from {} to {}",
        world.host_name(adapter.host),
        world.networks[adapter.network].name
    );
    remove(Part::Port(nic), what, move |lab| lab.give(HardwareEdit::RemoveNic(nic)))
}

pub(crate) fn network(world: &World, network: NetworkId) -> Gesture {
    remove(Part::Network(network), &world.networks[network].name, move |lab| {
        let nics = lab.world().nics.iter().filter(|(_, nic)| nic.network == network);
        for nic in nics.map(|(id, _)| id).collect::<Vec<_>>() {
            lab.give(HardwareEdit::RemoveNic(nic))?;
        }
        lab.give(HardwareEdit::RemoveNetwork(network))
    })
}

pub(crate) fn switch(world: &World, host: HostId, place: usize) -> Gesture {
    let name = world.hosts[host].switches[place].name.clone();
    let what = format!("{name} from {}", world.host_name(host));
    remove(Part::Switch(host, place), what, move |lab| {
        lab.give(on_host(host, HostEdit::RemoveSwitch(name.clone())))
    })
}

pub(crate) fn array(world: &World, array: ArrayId) -> Gesture {
    remove(Part::Array(array), &world.arrays[array].name, move |lab| {
        lab.give(HardwareEdit::RemoveArray(array))
    })
}

pub(crate) fn lun(world: &World, lun: LunId) -> Gesture {
    remove(Part::Lun(lun), &world.luns[lun].name, move |lab| {
        if !lab.world().clustered(lun) {
            disconnect(lab, lun)?;
        }
        lab.give(Command::RemoveLun(lun))
    })
}

fn disconnect(lab: &mut Rehearsal, lun: LunId) -> Result<(), Problem> {
    for host in way::online_on(lab.world(), lun) {
        storage::set_online(lab.world(), lun, host, false).perform(lab)?;
    }
    let before = lab.world().clone();
    for (target, _) in before.targets.iter().filter(|(_, it)| it.luns == [lun]) {
        for (host, _) in before.hosts.iter().filter(|(_, it)| it.sessions.contains_key(&target)) {
            lab.give(Command::DisconnectTarget { host, target })?;
        }
        lab.give(Command::RemoveTarget(target))?;
    }
    let hosts: Vec<HostId> = before.luns[lun].granted.iter().copied().collect();
    if hosts.is_empty() { Ok(()) } else { lab.give(Command::RevokeLun { lun, hosts }) }
}

pub(crate) fn disk_from_cluster(world: &World, lun: LunId) -> Gesture {
    let name = world.luns[lun].name.clone();
    Gesture::click(Part::Lun(lun), format!("Remove {name} from the cluster"), move |lab| {
        let cluster = lab.world().cluster_of_disk(lun);
        let is_settled = |world: &World| !world.about(cluster).orders_are_open();
        let csv = lab.world().csvs.iter().find(|(_, it)| it.lun == lun).map(|(id, _)| id);
        if let Some(csv) = csv {
            lab.give(Command::RemoveCsv(csv))?;
            lab.wait("the disk is in Available Storage", &is_settled)?;
        }
        lab.give(Command::Upkeep(Upkeep::RemoveDisk(lun)))?;
        lab.wait("the cluster has released the disk", &|world| world.luns[lun].mounted.is_empty())?;
        Ok(format!("{name} is an ordinary disk again."))
    })
}

pub(crate) fn vm(world: &World, vm: VmId) -> Gesture {
    remove(Part::Vm(vm), &world.vms[vm].name, move |lab| {
        let (role, runs) = (lab.world().vms[vm].group, lab.world().vm_instance(vm).is_some());
        if runs {
            let by_host = Command::Vm { vm, action: VmAction::TurnOff };
            lab.give(role.map_or(by_host, |role| Command::Cluster(Order::Offline(role))))?;
            vms::wait_until_off(lab, vm)?;
        }
        if let Some(role) = role {
            lab.give(Command::Upkeep(Upkeep::RemoveRole(role)))?;
            lab.wait("the role is removed", &|world| world.vms[vm].group.is_none())?;
        }
        lab.give(Command::Upkeep(Upkeep::RemoveVm(vm)))
    })
}

//! The actions on the drives, the pool and the volumes of Storage Spaces Direct.

use lab_units::HostId;
use lab_world::fault::{self, Fault, FaultTarget, FaultTargetKind};
use lab_world::spaces::{Contents, Drive, Order};
use lab_world::{Command, World};

use super::failures::breaks;
use super::{Action, Group, repairs, safe_action};
use crate::state::object::ObjectRef;

fn spaces_action(world: &World, label: &str, order: Order) -> Action {
    let command = world.about(world.spaces_cluster()).address(Command::Spaces(Box::new(order)));
    safe_action(label, command).under(Group::SetUp)
}

/// Each failure shares its place with its repair.
pub(crate) fn of_drive(world: &World, drive: &Drive) -> Vec<Action> {
    let id = drive.id;
    let failures = fault::ALL.iter().filter(|kind| kind.strikes == FaultTargetKind::Drive).map(|kind| {
        let fault = Fault { name: kind.name, target: FaultTarget::Drive(id) };
        if world.faults.contains(&fault) {
            repairs::clear(world, fault).action
        } else {
            breaks(kind.title, Command::Inject(fault))
        }
    });
    let remove = ("Remove it from the pool", Order::RemoveDrive(id));
    let orders = match (drive.is_pooled(), drive.retired) {
        (true, None) => vec![("Retire the drive", Order::Retire(id, true)), remove],
        (true, Some(_)) => vec![("Use the drive again", Order::Retire(id, false)), remove],
        (false, _) if drive.spec.contents == Contents::Empty => {
            vec![("Add it to the pool", Order::Claim(vec![id]))]
        }
        (false, _) => vec![("Erase the drive", Order::Wipe(id))],
    };
    failures.chain(orders.into_iter().map(|(label, it)| spaces_action(world, label, it))).collect()
}

/// For all drives of a host.
pub(crate) fn of_host(world: &World, host: HostId) -> Vec<Action> {
    let pooled = || world.drives().filter(|it| it.host == host && it.is_pooled());
    let Some(model) = pooled().min_by_key(|it| it.spec.media) else { return Vec::new() };
    let is_on = pooled().any(|it| it.is_in_maintenance);
    let label = if is_on { "End storage maintenance" } else { "Begin storage maintenance" };
    let add = Order::AddDrives { hosts: vec![host], spec: model.spec.clone(), count: 1 };
    vec![spaces_action(world, label, Order::Maintain(host, !is_on)), spaces_action(world, "Add a drive", add)]
}

pub(super) fn of_pool_or_volume(world: &World, object: ObjectRef) -> Vec<Action> {
    let ObjectRef::Lun(lun) = object else {
        let is_outdated = world.spaces().is_some_and(|it| it.is_pool_outdated());
        let update = is_outdated.then(|| spaces_action(world, "Upgrade the pool", Order::UpdatePool));
        return [spaces_action(world, "Rebalance the pool", Order::Optimize)]
            .into_iter()
            .chain(update)
            .collect();
    };
    let Some(volume) = world.virtual_disk(lun) else { return Vec::new() };
    let scan = volume.needs_scan.then(|| spaces_action(world, "Start the data integrity scan", Order::Scan));
    let delete = spaces_action(world, "Delete the volume", Order::RemoveVolume(volume.name.clone()));
    scan.into_iter().chain([delete.folded_if(true)]).collect()
}

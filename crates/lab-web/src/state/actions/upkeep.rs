//! Maintenance actions: updates and upgrades, checkpoints and removal.

use lab_cluster::{MoveKind, Order, rules};
use lab_units::{GroupId, VmId};
use lab_world::state::InstanceState;
use lab_world::upkeep::{NameAction, NameState, Upkeep, VmChange};
use lab_world::{Command, Refusal, World};

use super::setup::rare_action;
use super::{Action, safe_action};
use crate::state::object::ObjectRef;

/// The actions for an object that exists.
pub(super) fn actions(world: &World, object: ObjectRef) -> Vec<Action> {
    let mut actions = match object {
        ObjectRef::Cluster(_) => of_cluster(world),
        ObjectRef::Vm(vm) => of_vm(world, vm),
        ObjectRef::Host(host) if world.hosts[host].leftover.is_some() => {
            vec![upkeep_action("Clear its old cluster configuration", Upkeep::ClearNode(host))]
        }
        ObjectRef::Lun(lun) if world.clustered(lun) => {
            vec![rare_action("Remove the disk from the cluster", Command::Upkeep(Upkeep::RemoveDisk(lun)))]
        }
        ObjectRef::Host(_)
        | ObjectRef::Lun(_)
        | ObjectRef::Service(_)
        | ObjectRef::Network(_)
        | ObjectRef::Cable(_)
        | ObjectRef::StorageCable(_)
        | ObjectRef::Switch(_)
        | ObjectRef::Witness(_)
        | ObjectRef::Site(_)
        | ObjectRef::SiteLink
        | ObjectRef::Array(_) => Vec::new(),
    };
    if let Some(group) = object.role(world) {
        actions.push(move_to_best(world, group).folded_if(true));
        actions.push(rare_action(
            "Remove the role from the cluster",
            Command::Upkeep(Upkeep::RemoveRole(group)),
        ));
    }
    actions
}

/// Lets the cluster choose the node. A running VM moves live if the version can do that.
pub(crate) fn move_to_best(world: &World, group: GroupId) -> Action {
    let mut instances = world.vms_of(group).filter_map(|vm| world.vm_instance(vm));
    let is_live = instances
        .any(|(host, state)| state == InstanceState::Running && rules(world.level_of(host)).live_migration);
    let kind = if is_live { MoveKind::Live } else { MoveKind::Quick };
    safe_action("Move to the best node", Command::Cluster(Order::Move { group, to: None, kind }))
}

/// Starts a run of Cluster-Aware Updating, or stops the one in progress.
pub(crate) fn updating(world: &World) -> Action {
    let is_running = world.cluster().and_then(|it| it.updating.as_ref()).is_some_and(|run| run.is_running());
    upkeep_action(
        if is_running { "Stop the updating run" } else { "Start an updating run" },
        Upkeep::Update(!is_running),
    )
}

/// Ends mixed mode; `None` if the cluster is not in it.
pub(crate) fn raise_level(world: &World) -> Option<Action> {
    let version = world.next_level()?;
    (version > world.database()?.version)
        .then(|| safe_action("Raise the functional level", Command::Cluster(Order::RaiseLevel(version))))
}

fn of_cluster(world: &World) -> Vec<Action> {
    let mut actions = vec![updating(world)];
    actions.extend(raise_level(world));
    if world.cluster().is_some_and(|it| it.name_state == NameState::Online) {
        actions.push(rare_action(
            "Take the cluster name offline",
            Command::Upkeep(Upkeep::Name(NameAction::Stop)),
        ));
    }
    actions.push(rare_action("Destroy the cluster", Command::Upkeep(Upkeep::RemoveCluster(true))));
    actions
}

fn of_vm(world: &World, id: VmId) -> Vec<Action> {
    let vm = &world.vms[id];
    let change = |label: &str, change| upkeep_action(label, Upkeep::Vm(id, change));
    let taken = || vm.files.checkpoints.iter().map(|(name, _)| name);
    let name = lab_workbench::free_name("Checkpoint", taken());
    let mut actions = vec![change("Take a checkpoint", VmChange::Checkpoint(name))];
    actions.extend(
        taken().map(|name| change(&format!("Delete and merge {name}"), VmChange::Merge(name.clone()))),
    );
    actions.push(change("Update the configuration version", VmChange::UpdateVersion).folded_if(true));
    actions.extend(
        vm.group.is_none().then(|| rare_action("Delete the VM", Command::Upkeep(Upkeep::RemoveVm(id)))),
    );
    actions
}

/// The session admits a checkpoint on lost storage, because stored runs and lessons may take one.
pub(super) fn check_storage(world: &World, command: &Command) -> Result<(), Refusal> {
    match command.inner() {
        Command::Upkeep(Upkeep::Vm(vm, VmChange::Checkpoint(_) | VmChange::Merge(_))) => {
            world.check_files_open(*vm)
        }
        _ => Ok(()),
    }
}

fn upkeep_action(label: &str, command: Upkeep) -> Action {
    safe_action(label, Command::Upkeep(command))
}

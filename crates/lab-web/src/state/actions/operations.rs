//! What an administrator does every day: start, stop, move, pause and resume.

use lab_cluster::{Drain, Failback, GroupState, MoveKind, Order};
use lab_units::{GroupId, HostId, LunId, NodeId, VmId};
use lab_view::storage::{LunPurpose, lun_purpose};
use lab_world::command::VmAction;
use lab_world::service::Service;
use lab_world::{Command, World};

use super::{Action, Group, safe_action};
use crate::state::object::ObjectRef;

/// With more destinations than this, they are folded and the best node is offered.
const MAX_DESTINATIONS: usize = 2;

/// The operations on an object that exists.
pub(super) fn operations(world: &World, object: ObjectRef) -> Vec<Action> {
    match object {
        ObjectRef::Host(host) => of_host(world, host),
        ObjectRef::Vm(vm) => of_vm(world, vm),
        ObjectRef::Service(service) => of_service(world, &world.services[service]),
        ObjectRef::Lun(lun) => of_disk(world, lun),
        ObjectRef::Cluster(_)
        | ObjectRef::Network(_)
        | ObjectRef::Array(_)
        | ObjectRef::Cable(_)
        | ObjectRef::StorageCable(_)
        | ObjectRef::Switch(_)
        | ObjectRef::Site(_)
        | ObjectRef::SiteLink
        | ObjectRef::Witness(_) => Vec::new(),
    }
}

fn cluster_action(label: impl Into<String>, order: Order) -> Action {
    safe_action(label, Command::Cluster(order))
}

fn of_host(world: &World, host: HostId) -> Vec<Action> {
    let name = world.host_name(host);
    let mut actions = vec![safe_action(format!("Shut down {name}"), Command::ShutDown(vec![host]))];
    let Some(node) = world.node_of(host) else { return actions };
    let entry = lab_view::cluster::known(world).and_then(|database| database.nodes.get(&node));
    if entry.is_some_and(|entry| entry.paused && matches!(entry.drain, Drain::NotInitiated | Drain::Failed)) {
        actions.push(
            cluster_action(format!("Drain the roles of {name}"), Order::Pause { node, drain: true })
                .under(Group::Pause),
        );
    }
    actions.extend(if entry.is_some_and(|entry| entry.paused) {
        [
            cluster_action(
                format!("Resume {name}, fail roles back"),
                Order::ResumeAnd { node, failback: Failback::Immediate },
            ),
            cluster_action(format!("Resume {name}, do not fail roles back"), Order::Resume(node)),
        ]
        .map(|action| action.under(Group::Resume))
    } else {
        [
            cluster_action(format!("Pause {name}, drain roles"), Order::Pause { node, drain: true }),
            cluster_action(format!("Pause {name}, do not drain roles"), Order::Pause { node, drain: false }),
        ]
        .map(|action| action.under(Group::Pause))
    });
    actions
}

fn of_vm(world: &World, id: VmId) -> Vec<Action> {
    let vm = &world.vms[id];
    let name = &vm.name;
    let mut actions = Vec::new();
    let (start, stop) = match vm.group {
        Some(group) => {
            for (kind, word, heading) in [
                (MoveKind::Live, "live", Group::LiveMigration),
                (MoveKind::Quick, "quick", Group::QuickMigration),
            ] {
                let label = |to: &str| format!("Move {name} to {to}, {word}");
                let moves = role_moves(world, group, Some(world.vm_place(id)), kind, &label);
                actions.extend(moves.into_iter().map(|action| action.under(heading)));
            }
            let stop = match world.group(group).map(|it| it.policy.offline_action()) {
                Some(MoveKind::TurnOff) => format!("Turn off {name}"),
                Some(MoveKind::ShutDown) => format!("Shut down {name}"),
                _ => format!("Save {name}"),
            };
            (
                cluster_action(format!("Start {name}"), Order::Online(group)),
                cluster_action(stop, Order::Offline(group)),
            )
        }
        None => (
            safe_action(format!("Start {name}"), Command::Vm { vm: id, action: VmAction::Start }),
            safe_action(format!("Shut down {name}"), Command::Vm { vm: id, action: VmAction::ShutDown }),
        ),
    };
    actions.push(start);
    // A VM that is off still has an online role if its disk is online. Show Start in that case, not Stop.
    actions.extend(world.vm_instance(id).map(|_| stop.sharing_button()));
    let cancel = world.migration_of(id).map(Command::CancelMigration);
    actions.extend(cancel.map(|command| safe_action("Cancel the migration", command).sharing_button()));
    let shut_down = Command::Vm { vm: id, action: VmAction::ShutDown };
    actions.extend(vm.group.map(|_| safe_action(format!("Shut down Windows in {name}"), shut_down)));
    let eject = Command::SetDvd { vm: id, attached: false };
    actions.extend(vm.dvd.then(|| safe_action(format!("Remove the DVD of {name}"), eject)));
    actions
}

fn of_service(world: &World, service: &Service) -> Vec<Action> {
    let Some(group) = service.group else { return Vec::new() };
    let name = &service.spec.name;
    let label = |to: &str| format!("Move {name} to {to}");
    let mut actions = role_moves(world, group, world.owner_of(group), MoveKind::Quick, &label);
    actions.push(cluster_action(format!("Start {name}"), Order::Online(group)));
    actions.push(cluster_action(format!("Stop {name}"), Order::Offline(group)).sharing_button());
    actions
}

fn of_disk(world: &World, lun: LunId) -> Vec<Action> {
    let Some(group) = world.group_of_disk(lun) else { return Vec::new() };
    let csv = world.csvs.iter().find(|(_, csv)| csv.lun == lun).map(|(csv, _)| csv);
    // An order for the disk of a role is one for the whole role, so its users notice it.
    let is_of_role = matches!(lun_purpose(world, lun), LunPurpose::Vm | LunPurpose::Service);
    let with_role = is_of_role.then(|| format!("it and {}", world.group_name(group)));
    let (it, moved) = with_role.as_deref().map_or(("it", "its ownership"), |words| (words, words));
    let mut actions = move_actions(world, world.owner_of(group), &|host, node| {
        let order = Command::Cluster(Order::Move { group, to: Some(node), kind: MoveKind::Quick });
        let command = csv.map_or(order, |csv| Command::MoveCsv { csv, to: host });
        let action = safe_action(format!("Move {moved} to {}", world.host_name(host)), command);
        match world.reversal_for_move(lun, host) {
            Some(Ok(command)) => Action { command, ..action },
            reversal => Action { refusal: reversal.and_then(Result::err).map(Box::new), ..action },
        }
    });
    if let Some(csv) = csv.filter(|it| world.csvs[*it].redirected) {
        actions.push(safe_action("Turn off redirected access", Command::RedirectCsv { csv, on: false }));
    }
    if let Some(csv) = csv.filter(|it| world.csvs[*it].maintenance) {
        actions.push(safe_action("End maintenance mode", Command::MaintainCsv { csv, on: false }));
    }
    actions.push(if world.group(group).is_some_and(|entry| entry.state == GroupState::Online) {
        cluster_action(format!("Take {it} offline"), Order::Offline(group))
    } else {
        cluster_action(format!("Bring {it} online"), Order::Online(group))
    });
    actions
}

fn role_moves(
    world: &World,
    group: GroupId,
    here: Option<HostId>,
    kind: MoveKind,
    label: &dyn Fn(&str) -> String,
) -> Vec<Action> {
    let to = |name: &str, to| cluster_action(label(name), Order::Move { group, to, kind }).under(Group::Move);
    let mut actions = move_actions(world, here, &|host, node| to(world.host_name(host).as_str(), Some(node)));
    if actions.len() > MAX_DESTINATIONS {
        actions.insert(0, to("the best node", None));
    }
    actions
}

/// A move to every other node.
fn move_actions(world: &World, here: Option<HostId>, to: &dyn Fn(HostId, NodeId) -> Action) -> Vec<Action> {
    let others = world.node_hosts().filter(|host| Some(*host) != here);
    let actions: Vec<Action> = others.filter_map(|host| Some(to(host, world.node_of(host)?))).collect();
    let is_long = actions.len() > MAX_DESTINATIONS;
    actions.into_iter().map(|action| action.under(Group::Move).folded_if(is_long)).collect()
}

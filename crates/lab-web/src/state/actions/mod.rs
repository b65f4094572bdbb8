//! The actions on an object: button labels and their commands. The session decides whether an action is
//! allowed.

pub(crate) mod drives;
mod failures;
pub(crate) mod group;
mod operations;
pub(crate) mod repairs;
pub(crate) mod setup;
#[cfg(test)]
mod tests;
pub(crate) mod upkeep;

use lab_cloud::Call;
use lab_cluster::{Order, OrderSubject};
use lab_units::{GroupId, LunId};
use lab_world::cloud::CloudCommand;
use lab_world::converged::{AdapterChange, NetworkEdit};
use lab_world::fault::FaultTarget;
use lab_world::upkeep::edit::Edit;
use lab_world::upkeep::{Upkeep, VmChange};
use lab_world::{Command, Refusal, World};

#[cfg(test)]
pub(crate) use self::failures::POWER_LOSS_FAULT;
pub(crate) use self::failures::service_failure;
use self::group::Group;
use self::repairs::{is_own, repairs};
use super::lab::Lab;
use super::object::ObjectRef;

/// Further repairs are folded.
const MAX_REPAIRS: usize = 4;

/// A labelled command.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Action {
    /// The label: a verb and its object.
    pub label: String,
    pub command: Command,
    pub group: Group,
    /// It is rare, and out of sight until the fold of its group is opened.
    pub is_folded: bool,
    pub breaks: bool,
    /// Shares a button with the previous action, which it reverses.
    pub instead: bool,
}

impl Action {
    fn under(self, group: Group) -> Action {
        Action { group, ..self }
    }

    fn folded_if(self, is_folded: bool) -> Action {
        Action { is_folded, ..self }
    }

    fn sharing_button(self) -> Action {
        Action { instead: true, ..self }
    }
}

/// An action that breaks nothing.
pub(crate) fn safe_action(label: impl Into<String>, command: Command) -> Action {
    Action {
        label: label.into(),
        command,
        group: Group::Actions,
        is_folded: false,
        breaks: false,
        instead: false,
    }
}

/// The current state of one action button.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ActionState {
    pub action: Action,
    /// Why it cannot be done now.
    pub refused: Option<Refusal>,
}

impl ActionState {
    pub(crate) fn of(lab: &Lab, action: Action) -> ActionState {
        ActionState { refused: lab.session.admit(&action.command).err(), action }
    }
}

/// One state per button: the repairs that can be done now, and all other actions in a fixed order. Where actions
/// share a button, it shows the last allowed one, or the first if none is allowed.
pub(crate) fn states(lab: &Lab, object: ObjectRef) -> Vec<ActionState> {
    let mut buttons: Vec<ActionState> = Vec::new();
    // In a lesson, a cluster that named the repairs of its parts would give the answer away.
    let folds_parts = lab.lesson.is_some() && matches!(object, ObjectRef::Cluster(_));
    for action in listed(lab.session.world(), object, folds_parts) {
        let mut state = ActionState::of(lab, action);
        if state.action.group == Group::Repair {
            state.action.is_folded |= buttons.len() >= MAX_REPAIRS;
            buttons.extend(state.refused.is_none().then_some(state));
        } else if !state.action.instead {
            buttons.push(state);
        } else if let Some(place) = buttons.last_mut().filter(|_| state.refused.is_none()) {
            *place = state;
        }
    }
    buttons
}

/// The repairs, operations and failures of an object. Empty if it no longer exists.
pub(crate) fn actions(world: &World, object: ObjectRef) -> Vec<Action> {
    listed(world, object, false)
}

/// With `folds_parts`, only the repairs of the object itself stay in sight.
fn listed(world: &World, object: ObjectRef, folds_parts: bool) -> Vec<Action> {
    if !object.is_in(world) {
        return Vec::new();
    }
    let world = &*object.in_focus(world);
    let fold = |it: repairs::Repair| it.action.folded_if(folds_parts && !is_own(world, object, it.broken));
    let mut actions: Vec<Action> = repairs(world, object).into_iter().map(fold).collect();
    actions.extend(addressed(world, operations::operations(world, object)));
    actions.extend(addressed(world, failures::failures(world, object)));
    actions
}

/// The one obvious command for a thing that can be pulled: its repair if it is broken, or else its failure.
pub(crate) fn toggle(world: &World, object: ObjectRef) -> Option<Action> {
    let is_machine = matches!(
        object,
        ObjectRef::Cluster(_) | ObjectRef::Host(_) | ObjectRef::Vm(_) | ObjectRef::Service(_)
    );
    let has_no_plug = match object {
        ObjectRef::Cable(nic) => super::hardware::has_no_cable(world, nic),
        ObjectRef::Switch(nic) => world.team_with(nic).is_some(),
        ObjectRef::Network(id) => world.is_carried(id),
        _ => false,
    };
    if is_machine || has_no_plug || !object.is_in(world) {
        return None;
    }
    let world = &*object.in_focus(world);
    let repair = repairs(world, object).into_iter().find(|it| is_own(world, object, it.broken));
    repair
        .map(|it| it.action)
        .or_else(|| addressed(world, failures::failures(world, object)).into_iter().next())
}

/// Addresses the actions to the cluster in focus.
fn addressed(world: &World, actions: Vec<Action>) -> Vec<Action> {
    actions.into_iter().map(|action| Action { command: world.address(action.command), ..action }).collect()
}

/// The object on which a command takes effect once time passes. `None` if it takes effect at once.
pub(crate) fn takes_time(world: &World, command: &Command) -> Option<ObjectRef> {
    let world = &*world.about(world.cluster_named_by(command));
    let of_lun = |lun: LunId| world.luns.get(lun).map(|_| ObjectRef::Lun(lun));
    match command {
        Command::CutPower(hosts) | Command::ShutDown(hosts) | Command::PowerOn(hosts) => {
            hosts.first().copied().map(ObjectRef::Host)
        }
        Command::Restart(host)
        | Command::StartService { host, .. }
        | Command::StopService(host)
        | Command::AddNode(host) => Some(ObjectRef::Host(*host)),
        Command::CutNetwork { network, .. } | Command::MendNetwork(network) => {
            Some(ObjectRef::Network(*network))
        }
        Command::Vm { vm, .. } | Command::MoveStorage { vm, .. } => Some(ObjectRef::Vm(*vm)),
        Command::SetNicEnabled { nic, .. } | Command::SetNicAdminStatus { nic, .. } => {
            world.nics.get(*nic).map(|nic| ObjectRef::Host(nic.host))
        }
        Command::Inject(fault) | Command::Clear(fault) => Some(of_fault_target(world, fault.struck)),
        Command::MoveCsv { csv, .. }
        | Command::RedirectCsv { csv, .. }
        | Command::MaintainCsv { csv, .. } => world.csvs.get(*csv).and_then(|csv| of_lun(csv.lun)),
        Command::AddClusterDisk(lun)
        | Command::AddCsv(lun)
        | Command::RevokeLun { lun, .. }
        | Command::AddFileServer { lun, .. } => of_lun(*lun),
        Command::CreateCluster { hosts, .. } => world.cluster_of(*hosts.first()?).map(ObjectRef::Cluster),
        Command::StopCluster => Some(ObjectRef::Cluster(world.cluster_id())),
        Command::AddService(spec) => {
            world.services.iter().find(|it| it.1.spec.name == spec.name).map(|it| ObjectRef::Service(it.0))
        }
        Command::In { cluster, command } => takes_time(&world.about(Some(*cluster)), command),
        Command::AddVmRole(vm) => Some(ObjectRef::Vm(*vm)),
        Command::Cloud(CloudCommand::Call(Call::Instance(name, _) | Call::Deploy(name, ..))) => {
            world.cloud_vm(world.cloud.as_ref()?.server.find(name.as_str())?).map(ObjectRef::Vm)
        }
        Command::Cluster(order) | Command::ClusterAt { order, .. } => of_order(world, order),
        Command::Upkeep(command) => of_upkeep(world, command),
        _ => None,
    }
}

/// The same for upkeep.
fn of_upkeep(world: &World, command: &Upkeep) -> Option<ObjectRef> {
    match command {
        Upkeep::Upgrade(host, _) => Some(ObjectRef::Host(*host)),
        Upkeep::Update(_)
        | Upkeep::UpdateWith(_)
        | Upkeep::UpdateWithRepairTimeout(..)
        | Upkeep::SelfUpdating(_)
        | Upkeep::RemoveRole(_) => world.cluster().map(|_| ObjectRef::Cluster(world.cluster_id())),
        Upkeep::TestDisk(lun) | Upkeep::RemoveDisk(lun) => Some(ObjectRef::Lun(*lun)),
        Upkeep::Vm(vm, VmChange::Resume) => Some(ObjectRef::Vm(*vm)),
        Upkeep::Edit(edit @ Edit::Vm(vm, _)) if edit.is_converged() => Some(ObjectRef::Vm(*vm)),
        Upkeep::Edit(Edit::Network(edit)) => match **edit {
            NetworkEdit::ChangeAdapter(host, _, AdapterChange::PortVlans(_) | AdapterChange::Vlan(_)) => {
                Some(ObjectRef::Host(host))
            }
            _ => None,
        },
        _ => None,
    }
}

/// The same for an order to the cluster.
fn of_order(world: &World, order: &Order) -> Option<ObjectRef> {
    match order.subject() {
        OrderSubject::Node(node) => world.host_of(node).map(ObjectRef::Host),
        OrderSubject::Group(group) => of_group(world, group),
        OrderSubject::Votes => Some(ObjectRef::Cluster(world.cluster_id())),
        OrderSubject::GroupSetting(_) | OrderSubject::OtherSetting => None,
    }
}

/// The object that represents a group on the page.
fn of_group(world: &World, group: GroupId) -> Option<ObjectRef> {
    let disk = || world.database()?.groups.get(&group)?.kind.lun();
    let service = world.service_of(group).map(|(id, _)| ObjectRef::Service(id));
    world.vms_of(group).next().map(ObjectRef::Vm).or(service).or_else(|| disk().map(ObjectRef::Lun))
}

/// The selectable object for a fault's target.
fn of_fault_target(world: &World, struck: FaultTarget) -> ObjectRef {
    match struck {
        FaultTarget::Cluster(id) | FaultTarget::Witness(id) => ObjectRef::Cluster(id),
        FaultTarget::Array(id) => ObjectRef::Array(id),
        FaultTarget::Host(id) => ObjectRef::Host(id),
        FaultTarget::Drive(id) => world
            .drives()
            .find(|it| it.id == id)
            .map_or(ObjectRef::FIRST_CLUSTER, |it| ObjectRef::Host(it.host)),
        FaultTarget::Vm(id) => ObjectRef::Vm(id),
        FaultTarget::Network(id) => ObjectRef::Network(id),
        FaultTarget::Nic(id) => {
            world.nics.get(id).map_or(ObjectRef::FIRST_CLUSTER, |nic| ObjectRef::Host(nic.host))
        }
    }
}

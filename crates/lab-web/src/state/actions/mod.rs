//! The actions on an object: button labels and their commands. The session decides whether an action is
//! allowed.

pub(crate) mod drives;
mod failures;
pub(crate) mod fix;
pub(crate) mod gestures;
pub(crate) mod group;
mod operations;
pub(crate) mod repairs;
pub(crate) mod setup;
#[cfg(test)]
mod tests;
pub(crate) mod upkeep;

use lab_workbench::Gesture;
use lab_world::{Command, Refusal, World};

#[cfg(test)]
pub(crate) use self::failures::POWER_LOSS_FAULT;
pub(crate) use self::failures::service_failure;
use self::group::Group;
use self::repairs::{is_own, repairs};
use super::lab::Lab;
use super::object::ObjectRef;
use crate::widget::button::Reason;

/// Further repairs are folded.
const MAX_REPAIRS: usize = 4;

/// A labelled command.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Action {
    /// The label: a verb and its object.
    pub label: String,
    pub command: Command,
    /// Runs in place of the command, which then only decides whether the action is available.
    pub gesture: Option<Box<Gesture>>,
    /// Why the World has no command for this action.
    pub refusal: Option<Box<Refusal>>,
    pub group: Group,
    /// The action is rare, so it is hidden until its group is expanded.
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
        gesture: None,
        refusal: None,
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
    /// Why the action is unavailable now.
    pub refused: Option<Refusal>,
    /// The refusal as the page shows it.
    pub reason: Option<Reason>,
}

impl ActionState {
    pub(crate) fn of(lab: &Lab, object: Option<ObjectRef>, action: Action) -> ActionState {
        let lost = || {
            upkeep::check_storage(lab.session.world(), &action.command).err().filter(|_| lab.lesson.is_none())
        };
        let refused = action
            .refusal
            .as_deref()
            .cloned()
            .or_else(|| lab.session.admit(&action.command).err())
            .or_else(lost);
        let reason = refused.as_ref().map(|it| lab.reason_with_fix(it, &action.command, object));
        ActionState { refused, reason, action }
    }
}

/// One state per button: the repairs that can be done now, and all other actions in a fixed order. Where actions
/// share a button, it shows the last allowed one, or the first if none is allowed.
pub(crate) fn states(lab: &Lab, object: ObjectRef) -> Vec<ActionState> {
    let mut buttons: Vec<ActionState> = Vec::new();
    for action in list_actions(lab.session.world(), object, lab.lesson.is_some()) {
        let mut state = ActionState::of(lab, Some(object), action);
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
    list_actions(world, object, false)
}

/// In a lesson, a cluster that named the repairs of its parts would give the answer away. So would a VM with its storage.
fn reveals_answer(world: &World, object: ObjectRef, broken: ObjectRef) -> bool {
    match object {
        ObjectRef::Cluster(_) => !is_own(world, object, broken),
        ObjectRef::Vm(_) | ObjectRef::Service(_) => matches!(broken, ObjectRef::Lun(_) | ObjectRef::Array(_)),
        _ => false,
    }
}

fn list_actions(world: &World, object: ObjectRef, is_lesson: bool) -> Vec<Action> {
    if !object.is_in(world) {
        return Vec::new();
    }
    let world = &*object.in_focus(world);
    let fold =
        |it: repairs::Repair| it.action.folded_if(is_lesson && reveals_answer(world, object, it.broken));
    let mut actions: Vec<Action> = repairs(world, object).into_iter().map(fold).collect();
    actions.extend(gestures::replication_actions(world, object));
    actions.extend(for_cluster_in_focus(world, operations::operations(world, object)));
    actions.extend(for_cluster_in_focus(world, failures::failures(world, object)));
    actions
}

/// The one obvious command for a thing that can be pulled: its repair if it is broken, or else its failure.
pub(crate) fn toggle(world: &World, object: ObjectRef) -> Option<Action> {
    let is_machine = matches!(
        object,
        ObjectRef::Cluster(_) | ObjectRef::Host(_) | ObjectRef::Vm(_) | ObjectRef::Service(_)
    );
    let has_no_plug = match object {
        ObjectRef::Cable(nic) => lab_view::hardware::has_no_cable(world, nic),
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
        .or_else(|| for_cluster_in_focus(world, failures::failures(world, object)).into_iter().next())
}

/// Addresses the actions to the cluster in focus.
fn for_cluster_in_focus(world: &World, actions: Vec<Action>) -> Vec<Action> {
    actions.into_iter().map(|action| Action { command: world.address(action.command), ..action }).collect()
}

//! The actions that need several commands, such as a planned failover. They are gestures of the Build tab.

use lab_workbench::{Gesture, Plan, replication};
use lab_world::World;

use super::{Action, Group, safe_action};
use crate::state::lab::Lab;
use crate::state::object::ObjectRef;
use crate::state::store::Store;
use crate::state::ui::UiState;
use crate::widget::status::Mark;

pub(super) fn replication_actions(world: &World, object: ObjectRef) -> impl Iterator<Item = Action> {
    replication::offers(world, object).into_iter().map(|offer| {
        let action = safe_action(&offer.gesture.label, offer.check).under(Group::Replication);
        Action { gesture: Some(Box::new(offer.gesture)), ..action.folded_if(offer.is_rare) }
    })
}

/// Runs the commands as one step of Undo, and returns their console lines.
pub(crate) fn carry_out(lab: &mut Lab, plan: &Plan) -> Vec<String> {
    let (first, mut lines) = (lab.session.played(), Vec::new());
    plan.carry_out(&mut lab.session, |world, command| {
        let line = lab_shell::mirror::line(world, command);
        crate::platform::crash::note_command(&line);
        lab.console.mirror(&line);
        lines.push(line);
    });
    lab.as_one_step(first);
    lab.is_running |= plan.is_worth_watching;
    lines
}

/// Performs a gesture outside the Build tab. A notice reports a refusal, or the result of several commands.
pub(crate) fn perform(lab: &Store<Lab>, ui: &Store<UiState>, gesture: &Gesture) {
    let plan = match lab.read(|lab| gesture.rehearse(&lab.session)) {
        Ok(plan) => plan,
        Err(problem) => return ui.write(|ui| ui.toast(Mark::Warn, problem.fact, problem.remedy)),
    };
    lab.write(|lab| carry_out(lab, &plan));
    if plan.commands.len() > 1 {
        let made = lab.read(|lab| plan.made?.object(lab.session.world()));
        ui.write(|ui| {
            ui.toast(Mark::Ok, plan.sentence, "");
            ui.selected = made.map(|it| it.key().into()).or(ui.selected.take());
        });
    }
}

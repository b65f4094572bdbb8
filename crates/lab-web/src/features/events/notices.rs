//! Shows a notice when a command fails later, because the event log may not be visible.

use lab_cluster::Order;
use lab_kernel::Record;
use lab_session::Session;
use lab_view::command::{is_failure, remedy_for};
use lab_view::events::{self, EventView};
use lab_world::{Command, Event};
use yew::prelude::*;

use crate::platform::dom;
use crate::state::lab::{Lab, use_lab_cached};
use crate::state::store::Store;
use crate::state::ui::{Part, UiState};
use crate::widget::status::Mark;

/// Listens; draws nothing of its own.
#[component]
pub(crate) fn FailureNotices() -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let waiting = use_lab_cached((), |lab, ()| unanswered_command(&lab.session));
    use_effect_with(waiting, {
        let ui = ui.clone();
        move |newest| {
            if let Some((_, words)) = newest.clone() {
                ui.write(|ui| {
                    ui.toast(Mark::Warn, words, "Wait until the host is back or another node takes over.")
                });
            }
        }
    });
    let end = use_lab_cached((), |lab, ()| (lab.command_mark().0, lab.session.log().len()));
    let known = use_mut_ref(|| end);
    let told = use_mut_ref(Vec::new);
    use_effect_with(end, move |(run, len)| {
        withdraw_undone(&mut told.borrow_mut(), &lab, &ui);
        let (before, seen) = known.replace((*run, *len));
        let from = if before == *run { seen } else { *len };
        // In a lesson the story's row says it, unless a phone shows the details in its place.
        let is_lesson = lab.read(|lab| lab.lesson.is_some());
        if is_lesson && !(ui.read(|ui| ui.phone == Part::Side) && dom::is_phone()) {
            return;
        }
        if let Some(event) = lab.read(|lab| last_failure(&lab.session, from)) {
            let serial = u64::from(event.id.0);
            told.borrow_mut().extend(lab.read(|lab| lab.session.event(event.id).cloned()));
            // Finding the remedy is the learner's task.
            let remedy = lab.read(|lab| {
                lab.session
                    .event(event.id)
                    .filter(|_| !is_lesson)
                    .map_or("", |it| remedy_for(&lab.session, &it.event))
            });
            ui.write(|ui| ui.toast_about(Mark::Warn, event.sentence, remedy, Some(serial)));
        }
    });
    Html::default()
}

/// After an undo or a new preset, the failure has not happened, and its "Why?" would explain another event.
fn withdraw_undone(told: &mut Vec<Record<Event>>, lab: &Store<Lab>, ui: &Store<UiState>) {
    let has_happened = |old: &Record<Event>| {
        lab.read(|lab| {
            lab.session.event(old.id).is_some_and(|it| it.time == old.time && it.event == old.event)
        })
    };
    for undone in told.extract_if(.., |it| !has_happened(it)) {
        ui.write(|ui| ui.toasts.retain(|it| it.about != Some(undone.id.0.into())));
    }
}

/// The last command and its journal index, if it waits for a lost node. No event reports that.
fn unanswered_command(session: &Session) -> Option<(usize, String)> {
    let (world, last) = (session.world(), session.journal()[..session.played()].last()?);
    let Command::Cluster(Order::Move { group, .. } | Order::Offline(group)) = &*last.command else {
        return None;
    };
    let owner = world.owner_of(*group).or_else(|| world.host_of(world.group(*group)?.owner))?;
    let words = format!(
        "The command has no effect yet: {} is on {}, which is not responding.",
        world.group_name(*group),
        world.host_name(owner)
    );
    let is_gone = world.hosts[owner].service().is_none_or(|service| service.members().is_empty());
    is_gone.then(|| (session.played(), words))
}

/// The last failure in the log from this index on.
fn last_failure(session: &Session, from: usize) -> Option<EventView> {
    let log = session.log();
    let new = (from..log.len()).rev().filter_map(|at| log.get(at));
    // A long wait in the console may include the attempt that succeeded.
    let mut started = Vec::new();
    let found = new.into_iter().find(|record| match record.event {
        Event::VmStarted { vm, .. } => {
            started.push(vm);
            false
        }
        Event::VmStartFailed { vm, .. } if started.contains(&vm) => false,
        _ => is_failure(session.world(), &record.event),
    })?;
    Some(events::view(session.world(), found))
}

#[cfg(test)]
mod tests {
    use lab_cluster::MoveKind;
    use lab_kernel::SimDuration;
    use lab_units::VmId;

    use super::*;
    use crate::state::route::Route;

    #[test]
    fn commands_for_a_vm_on_a_failed_host_are_refused_or_reported_as_waiting() {
        let preset = lab_world::preset::Preset::TwoNodeCsv(lab_units::WindowsVersion::Ws2022);
        let mut session = Session::new(lab_session::Start { preset, seed: 1 });
        let group = session.world().vms[VmId(0)].group.expect("it is a role");
        session.submit(Command::CutPower(vec![session.world().vm_place(VmId(0))])).expect("it has power");
        session.advance_by(SimDuration::from_secs(60));
        let moving = |kind| Command::Cluster(Order::Move { group, to: None, kind });
        for command in [moving(MoveKind::Live), Command::Cluster(Order::Online(group))] {
            assert_eq!(session.admit(&command).unwrap_err().to_string(), "HV1 is not running.");
        }
        session.submit(moving(MoveKind::Quick)).expect("the node may come back");
        assert!(unanswered_command(&session).is_some_and(|(_, words)| words.contains("SQL1 is on HV1")));
    }

    #[test]
    fn failed_migration_is_reported() {
        let mut lab = Lab::open(&Route::Break).expect("it is a lab");
        let world = lab.session.world();
        let vm = VmId(0);
        let from = world.vm_place(vm);
        let to = world.hosts.ids().find(|host| *host != from).expect("there are two");
        let (group, node) = (world.vms[vm].group.expect("it is a role"), world.node_of(to));
        lab.submit(Command::Cluster(Order::Move { group, to: node, kind: MoveKind::Live }))
            .unwrap_or_else(|reason| panic!("{reason:?}"));
        lab.session.advance_by(SimDuration::from_secs(1));
        assert_eq!(last_failure(&lab.session, 0), None);
        lab.submit(Command::CutPower(vec![to])).unwrap_or_else(|reason| panic!("{reason:?}"));
        lab.session.advance_by(SimDuration::from_secs(120));
        let event_view = last_failure(&lab.session, 0).expect("its destination is gone");
        assert_eq!(event_view.name, "MoveFailed", "{}", event_view.sentence);
        assert_eq!(last_failure(&lab.session, lab.session.log().len()), None, "once");
    }
}

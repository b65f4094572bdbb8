//! Plays a live migration again on a copy of the lab whenever one of its controls changes.

use std::rc::Rc;

use lab_design::{BuiltLabs, Run};
use lab_figures::controls::{Change, Settings, differences};
use lab_units::MigrationId;
use lab_view::moves::{self, Move};
use yew::prelude::*;

use super::controls::{commands, controls, settings};
use crate::platform::job::Slices;
use crate::state::lab::Lab;
use crate::state::store::Store;
use crate::widget::button::{Button, Weight};
use crate::widget::knobs::knobs;

/// The longest name of a branch that is made here, in characters.
const LONGEST_NAME: usize = 50;

#[derive(Default)]
pub(super) struct Preview {
    /// The finished run with the changed settings, and its migration.
    pub(super) tried: Option<(Rc<Run>, Move)>,
    pub(super) knobs: Html,
    /// The buttons that keep or discard the changes.
    pub(super) buttons: Html,
}

#[hook]
pub(super) fn use_preview(id: Option<MigrationId>) -> Preview {
    let store = use_context::<Store<Lab>>().expect("the page provides the lab");
    // Changes belong to one migration of one branch, and end with the next command.
    let subject = store.read(|lab| (id, lab.command_mark(), lab.branch()));
    let changed = use_state_eq(|| None::<(_, Settings)>);
    let outcome = use_state(|| None::<Result<Rc<Run>, String>>);
    let wanted = changed.as_ref().filter(|(of, _)| *of == subject).map(|(_, wanted)| wanted.clone());
    let changes = store
        .read(|lab| Some(commands(lab.session.world().migrations.get(id?)?, wanted.as_ref()?)))
        .unwrap_or_default();
    use_effect_with((subject.clone(), changes.clone()), {
        let (store, outcome) = (store.clone(), outcome.setter());
        move |((id, ..), changes): &(_, Vec<_>)| {
            let experiment = id
                .filter(|_| !changes.is_empty())
                .and_then(|id| store.read(|lab| lab.repeated_migration(id, changes.clone())));
            if experiment.is_none() {
                outcome.set(None);
            }
            let mut labs = BuiltLabs::default();
            let slices = experiment.map(|it| it.begin(&labs)).map(|mut playing| {
                Slices::new(move |slice| {
                    let run = std::iter::from_fn(|| (!slice.is_over()).then(|| playing.advance(&mut labs)))
                        .flatten()
                        .next();
                    run.map(|run| outcome.set(Some(run.map(Rc::new)))).is_none()
                })
            });
            move || drop(slices)
        }
    });
    let Some(id) = id else { return Preview::default() };

    let (controls, used) = store.read(|lab| {
        let migration = &lab.session.world().migrations[id];
        (controls(lab.session.world(), migration), settings(migration))
    });
    let wanted = wanted.unwrap_or_else(|| used.clone());
    let name: String = differences(&controls, &wanted, &used).chars().take(LONGEST_NAME).collect();
    let onset = {
        let (changed, wanted) = (changed.setter(), wanted.clone());
        Callback::from(move |change: Change| changed.set(Some((subject.clone(), wanted.with(&[change])))))
    };
    let knobs = knobs(controls, &wanted, &onset);
    if changes.is_empty() {
        return Preview { knobs, ..Preview::default() };
    }
    let (report, reset) = (outcome.setter(), Callback::from(move |()| changed.set(None)));
    let keep = store.callback(move |lab, ()| {
        if let Err(reason) = lab.retry_migration(id, &lab.unused_branch_name(&name), changes.clone()) {
            report.set(Some(Err(format!("{} {}", reason.fact, reason.remedy))));
        }
    });
    let buttons = html! {
        <>
            if let Some(Err(why)) = &*outcome { <p role="alert">{ why }</p> }
            { Button { weight: Weight::Primary, ..Button::text("Run on a new branch", keep) }.html() }
            { Button::text("Reset", reset).html() }
        </>
    };
    let run = outcome
        .as_ref()
        .and_then(|it| it.as_ref().ok())
        .filter(|run| run.session.world().migrations.contains(id));
    let tried = run.map(|run| (run.clone(), moves::of_migration(run.session.world(), id, run.session.now())));
    Preview { tried, knobs, buttons }
}

//! The Migration panel: a VM's newest move, drawn as in the figure of the memory copy.

mod controls;
pub(crate) mod curves;
pub(crate) mod model;
mod preview;

use lab_figures::memory::{Picture, result, sentence};
use lab_figures::sheet::{Action, Sheet};
use lab_units::{MigrationId, VmId};
use lab_view::availability::Ledger;
use lab_view::migration;
use lab_view::moves::{self, Kind, Move};
use yew::prelude::*;

use self::preview::use_preview;
use crate::state::lab::{Lab, use_lab, use_lab_cached};
use crate::state::object::{ObjectRef, use_selected};
use crate::state::seek;
use crate::state::store::Store;
use crate::widget::button::Button;
use crate::widget::sheet::SheetView;

#[derive(Properties, PartialEq)]
pub(crate) struct MigrationProps {
    /// The charts of a live migration, which are fetched later than the panel.
    pub curves: Callback<MigrationId, Html>,
}

#[component]
pub(crate) fn MigrationPanel(props: &MigrationProps) -> Html {
    let store = use_context::<Store<Lab>>().expect("the page provides the lab");
    let selected = match use_selected() {
        Some(ObjectRef::Vm(vm)) => Some(vm),
        _ => None,
    };
    let _ = use_lab((), |lab, ()| {
        (lab.stamp(), lab.session.now(), lab.compared_branch().map(|it| it.branch.clone()))
    });
    let refused =
        use_lab_cached(selected, |lab, vm| migration::refused(lab.session.world(), lab.session.log(), *vm));
    let (ledger, tab) = (use_mut_ref(Ledger::default), use_state_eq(|| 0));
    let all = store.read(|lab| moves_of(lab, &mut ledger.borrow_mut(), selected));
    let live = all.last().and_then(|newest| newest.copy).map(|copy| copy.id);
    let preview = use_preview(live);
    let Some(actual) = all.last().cloned() else {
        return store.read(|lab| render_empty_state(lab, selected, refused));
    };

    // The move in front, and the one that it is compared with.
    let other_branch = live.and_then(|id| store.read(|lab| on_compared_branch(lab, id)));
    let (shown, pinned) = match &preview.tried {
        Some((_, tried)) => (tried.clone(), Some(("Actual run".to_owned(), actual.clone()))),
        None => (actual.clone(), other_branch.clone().map(|(branch, moved)| (format!("In {branch}"), moved))),
    };
    let now = shown.step_at(shown.until()).map_or_else(|| result(&shown), |step| sentence(&shown, step));
    let compared = pinned.as_ref().map(
        |(name, moved)| html! { <p class="quiet">{ format!("{name} (purple): {}", result(moved)) }</p> },
    );
    let draw = {
        let (store, tab, tried) = (store.clone(), *tab, preview.tried.clone());
        Callback::from(move |frame| {
            let kind_row = |kind| {
                all.iter()
                    .find(|it| it.kind == kind)
                    .map(|it| (kind, Some(if kind == shown.kind { &shown } else { it })))
            };
            let (mut sheet, kinds) =
                (Sheet::new(frame, tab), Kind::ALL.into_iter().filter_map(kind_row).collect());
            store.read(|lab| {
                let session = tried.as_ref().map_or(&lab.session, |(run, _)| &run.session);
                Picture { shown: &shown, session, pinned: pinned.as_ref().map(|it| &it.1), kinds }
                    .draw(&mut sheet);
            });
            Some(sheet)
        })
    };
    let onaction = Callback::from(move |action| {
        if let Action::OpenTab(open) = action {
            tab.set(open);
        }
    });
    html! {
        <div class="stack">
            if let Some(why) = refused {
                <div class="verdict is-bad"><p><strong>{ "A later move failed: " }</strong>{ why }</p></div>
            }
            <section class="moves" aria-labelledby="move-title">
                <header>
                    <div>
                        <h2 id="move-title" class="unseen">{ migration_title(&actual) }</h2>
                        <p class="figure-sentence">if preview.tried.is_some() { { "With these settings: " } }{ lab_text::unbroken(&now) }</p>
                        { for compared }
                    </div>
                    { preview.buttons }
                    { for other_branch.filter(|_| preview.tried.is_none()).map(|(branch, _)| branch_buttons(&store, branch)) }
                </header>
                <div class={classes!("figure-body", live.is_none().then_some("is-plain"))}>
                    if live.is_some() { <div class="card knobs" role="group" aria-label="Try other settings">{ preview.knobs }</div> }
                    <SheetView key="sheet" {draw} {onaction} />
                </div>
            </section>
            { for live.map(|id| props.curves.emit(id)) }
        </div>
    }
}

/// The moves of the selected VM, or of the one that moved last. The newest is last.
fn moves_of(lab: &Lab, ledger: &mut Ledger, selected: Option<VmId>) -> Vec<Move> {
    ledger.catch_up(lab.session.world(), lab.session.log());
    let vm = selected.or_else(|| moves::last_moved(&lab.session, ledger));
    vm.map(|vm| moves::of_vm(&lab.session, ledger, vm)).unwrap_or_default()
}

/// The name of the compared branch, and the same migration there.
fn on_compared_branch(lab: &Lab, id: MigrationId) -> Option<(String, Move)> {
    let end = &lab.compared_branch()?.end;
    let beside = lab.beside(&migration::migration(lab.session.world(), id, lab.session.now())?)?;
    Some((beside.there, moves::of_migration(end.model(), beside.view.id, end.now())))
}

fn migration_title(Move { kind, name, from, to, .. }: &Move) -> String {
    match kind {
        Kind::Live => format!("Live migration of {name} from {from} to {to}"),
        Kind::Quick => format!("Quick migration of {name} from {from} to {to}"),
        Kind::Storage => format!("Storage migration of {name}"),
    }
}

fn branch_buttons(store: &Store<Lab>, branch: String) -> Html {
    let (label, lab) = (format!("Show {branch}"), store.clone());
    let show = Callback::from(move |()| {
        lab.read(|lab| lab.show_branch(&branch)).into_iter().for_each(|seek| seek::start(&lab, seek))
    });
    let stop = store.callback(|lab, ()| lab.stop_comparing());
    html! { <>{ Button::text(label, show).html() }{ Button::text("Stop comparing", stop).html() }</> }
}

fn render_empty_state(lab: &Lab, selected: Option<VmId>, refused: Option<String>) -> Html {
    let name = selected.and_then(|vm| lab.session.world().vms.get(vm)).map(|vm| &vm.name);
    html! {
        <div class="card empty">
            <h2>{ name.map_or_else(|| "No migration yet".to_owned(), |name| format!("No migration of {name} yet")) }</h2>
            { for refused.map(|why| html! { <p>{ why }</p> }) }
            <p>{ "To start one, select a VM and press Move … live in the details." }</p>
        </div>
    }
}

//! The branches of history as a list: show, compare, rename.

use lab_session::BranchInfo;
use lab_view::text::clock;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::event_diff::EventDiff;
use crate::state::lab::{Lab, use_lab};
use crate::state::seek::{self, Seek};
use crate::state::store::Store;
use crate::widget::button::{Button, Reason};
use crate::widget::status::{Mark, dot};

/// The list, and below it the comparison if there is one.
#[component]
pub(super) fn Branches() -> Html {
    let store = use_context::<Store<Lab>>().expect("the page provides the lab");
    let branches = use_lab((), |lab, ()| lab.session.branches());
    let other_branch =
        use_lab((), |lab, ()| lab.compared_branch().map(|other_branch| other_branch.branch.clone()));
    // The branch whose name is being changed, and why the new one was refused.
    let renamed = use_state_eq(|| None::<(String, Option<Reason>)>);
    // Each renaming has its own field, so that it does not start with the text of the last one.
    let field = use_memo(renamed.as_ref().map(|(old, _)| old.clone()), |_| NodeRef::default());
    use_effect_with(field.clone(), |field| {
        crate::platform::dom::focus(field);
        field.cast::<HtmlInputElement>().iter().for_each(HtmlInputElement::select);
    });
    let row = |branch: &BranchInfo| match &*renamed {
        Some((old, refused)) if *old == branch.name => {
            rename_row(old, refused.as_ref(), &renamed, &field, &store)
        }
        Some(_) | None => plain_row(branch, other_branch.as_deref(), branches.len() > 1, &renamed, &store),
    };
    html! {
        <>
            <div class="branches">
                <table class="table">
                    <caption class="unseen">{ "Branches of this run" }</caption>
                    <thead><tr>
                        <th scope="col">{ "Branch" }</th><th scope="col" class="number">{ "Commands" }</th>
                        <th scope="col" class="number">{ "Ends at" }</th><th scope="col"><span class="unseen">{ "Actions" }</span></th>
                    </tr></thead>
                    <tbody>{ for branches.iter().rev().map(row) }</tbody>
                </table>
            </div>
            if other_branch.is_some() {
                <EventDiff />
            } else if branches.len() == 1 {
                <p class="quiet">{ "Go back in time and try something else. The current run is saved as a branch, so you can compare the two." }</p>
            }
        </>
    }
}

type Renamed = UseStateHandle<Option<(String, Option<Reason>)>>;

fn plain_row(
    branch: &BranchInfo,
    other_branch: Option<&str>,
    has_others: bool,
    renamed: &Renamed,
    store: &Store<Lab>,
) -> Html {
    let name = &branch.name;
    let is_compared = other_branch == Some(name.as_str());
    let show = seek_callback(store, name, |lab, name| lab.show_branch(name));
    let compare = seek_callback(store, name, |lab, name| lab.compare_with(name));
    let end = {
        let store = store.clone();
        Callback::from(move |()| store.write(Lab::stop_comparing))
    };
    let rename = {
        let (renamed, name) = (renamed.clone(), name.clone());
        Callback::from(move |()| renamed.set(Some((name.clone(), None))))
    };
    // The row shows the name, but screen readers need it on each button.
    let small = |verb: &'static str, onpress: Callback<()>| {
        let onclick = onpress.reform(|_: MouseEvent| ());
        let spoken = format!("{verb} {name}");
        html! { <button type="button" class="button" {onclick} aria-label={spoken}>{ verb }</button> }
    };
    html! {
        <tr key={name.clone()} class={classes!(branch.current.then_some("is-shown"))} aria-current={branch.current.then_some("true")}>
            <th scope="row">{ name }if branch.current { <span class="quiet">{ ", shown now" }</span> }</th>
            <td class="number">{ branch.commands.to_string() }</td>
            <td class="number">{ clock(branch.horizon) }</td>
            <td><span class="row-tools">
                if !branch.current && has_others {
                    { small("Show", show) }
                    if is_compared { { Button::text("Stop comparing", end).html() } } else { { small("Compare with", compare) } }
                }
                { small("Rename", rename) }
            </span></td>
        </tr>
    }
}

fn rename_row(
    old: &str,
    refused: Option<&Reason>,
    renamed: &Renamed,
    field: &NodeRef,
    store: &Store<Lab>,
) -> Html {
    let onsubmit = {
        let (old, renamed, field, store) = (old.to_owned(), renamed.clone(), field.clone(), store.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let Some(input) = field.cast::<HtmlInputElement>() else { return };
            let new = input.value().trim().to_owned();
            if new.is_empty() {
                return renamed.set(Some((old.clone(), Some(Reason::new("A branch needs a name.", "")))));
            }
            let done = store.write(|lab| lab.rename_branch(&old, &new));
            renamed.set(done.err().map(|reason| (old.clone(), Some(reason))));
        })
    };
    let cancel = {
        let renamed = renamed.clone();
        Callback::from(move |()| renamed.set(None))
    };
    let onkeydown = {
        let cancel = cancel.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                cancel.emit(());
            }
        })
    };
    // The row is drawn again while time runs, which must not reset what was typed.
    let text = field.cast::<HtmlInputElement>().map_or_else(|| old.to_owned(), |input| input.value());
    html! {
        <tr key={old.to_owned()}>
            <td colspan="4">
                <form class="rename" {onsubmit}>
                    <input ref={field.clone()} class="field" aria-label={format!("New name of {old}")} value={text}
                        maxlength="60" {onkeydown} />
                    <button type="submit" class="button primary">{ "Rename" }</button>
                    { Button::text("Cancel", cancel).html() }
                    if let Some(reason) = refused { <span role="alert" class="status-line">{ dot(Mark::Warn) }{ &reason.fact }</span> }
                </form>
            </td>
        </tr>
    }
}

fn seek_callback(store: &Store<Lab>, name: &str, plan: fn(&Lab, &str) -> Option<Seek>) -> Callback<()> {
    let (store, name) = (store.clone(), name.to_owned());
    Callback::from(move |()| {
        if let Some(seek) = store.read(|lab| plan(lab, &name)) {
            seek::start(&store, seek);
        }
    })
}

//! Overlays: dialogs, the panel of "Why?" and notices. Dialog contents are fetched on first use.

pub(crate) mod content;
mod why_panel;

use yew::prelude::*;

use self::why_panel::{WhyPanel, use_escape};
use super::fetched::Fetched;
use super::panels::Piece;
use crate::state::lab::use_lab;
use crate::state::store::{Store, use_store};
use crate::state::ui::{Dialog, UiState};
use crate::widget::dialog::Modal;
use crate::widget::toast::toasts;

/// The open dialog and the notices.
#[component]
pub(crate) fn Overlays() -> Html {
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let open = use_store((), |ui: &UiState, ()| ui.dialog.clone().filter(|it| !ui.is_blind || it.is_blind()));
    let is_blind = use_store((), |ui: &UiState, ()| ui.is_blind);
    let explained = open.as_ref().and_then(Dialog::explained_event);
    let open = open.filter(|_| explained.is_none());
    use_escape(&ui);
    // A click outside a wizard must not discard its entries.
    let stays = matches!(open, Some(Dialog::Wizard(_)));
    let is_running = use_lab((), |lab, ()| lab.is_running);
    let is_reading = open.as_ref().is_some_and(|dialog| match dialog {
        Dialog::Help
        | Dialog::Share(..)
        | Dialog::Why(_)
        | Dialog::Export
        | Dialog::Version
        | Dialog::Chooser
        | Dialog::File(..)
        | Dialog::Arrange
        | Dialog::HandIn
        | Dialog::Invariants => true,
        Dialog::Palette | Dialog::Menu(..) | Dialog::Wizard(_) => false,
    });
    let waits = is_running && is_reading;
    let notices = use_store((), |ui: &UiState, ()| ui.toasts.clone());
    let onclose = ui.callback(move |ui, ()| ui.dialog = None);
    let ondismiss = ui.callback(move |ui, id| ui.toasts.retain(|t| t.id != id));
    let onabout = ui.callback(move |ui, serial| ui.dialog = Some(Dialog::Why(serial)));
    let (title, class, at) = open.as_ref().map(appearance).unwrap_or_default();
    html! {
        <>
            <Modal {title} {class} {at} open={open.is_some()} {stays} onclose={&onclose}>
                if open.is_some() { <Fetched piece={Piece::Dialog} /> }
                if waits { <p class="quiet small time-waits">{ "Time is paused while this is open." }</p> }
            </Modal>
            if explained.is_some() {
                <WhyPanel holds_time={is_running} {onclose}><Fetched piece={Piece::Dialog} /></WhyPanel>
            }
            <div hidden=true>if !is_blind { <Fetched piece={Piece::Listeners} /> }</div>
            { toasts(&notices, &ondismiss, &onabout) }
        </>
    }
}

/// Title, class and place of a dialog.
fn appearance(dialog: &Dialog) -> (&'static str, &'static str, Option<(i32, i32)>) {
    match dialog {
        Dialog::Help => ("Help", "", None),
        Dialog::Share(..) => ("Share this run", "", None),
        Dialog::Why(_) => ("Why?", "", None),
        Dialog::Palette => ("Find a command or an object", "palette", None),
        Dialog::Menu(_, at) => ("Available actions", "menu", Some(*at)),
        Dialog::Export => ("Save this run", "", None),
        Dialog::File(..) => ("Copy the file", "", None),
        Dialog::Arrange => ("More", "", None),
        Dialog::HandIn => ("Hand in", "", None),
        Dialog::Invariants => ("Invariants", "", None),
        Dialog::Version => ("Version of Windows Server", "", None),
        Dialog::Chooser => ("Start a new cluster", "", None),
        Dialog::Wizard(request) => (request.title, "", None),
    }
}

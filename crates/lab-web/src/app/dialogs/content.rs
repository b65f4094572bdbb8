//! Dialog contents: which dialog shows what, and the help.

use yew::prelude::*;

use crate::app::fetched::Fetched;
use crate::app::panels::Piece;
use crate::app::parts;
use crate::features::help::help;
use crate::features::invariants::Invariants;
use crate::features::layout::Arrange;
use crate::features::palette::Palette;
use crate::features::palette::menu::Menu;
use crate::features::share::{export, share};
use crate::features::wizard::{self, WizardView};
use crate::state::course::lesson::STILL_LOADING;
use crate::state::lab::{Lab, use_lab};
use crate::state::store::{Store, use_store};
use crate::state::ui::{Dialog, UiState};
use crate::state::wizards::ObstacleCheck;

/// The content of the open dialog.
#[component]
pub(crate) fn DialogContent() -> Html {
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let dialog = use_store((), |ui: &UiState, ()| ui.dialog.clone());
    let letters = use_store((), |ui: &UiState, ()| ui.letters);
    let is_preview = use_lab((), |lab, ()| lab.is_preview());
    match &dialog {
        None => Html::default(),
        // A preview has nothing to hand in, and its wizards would fill in the fields that the step asks for.
        Some(Dialog::HandIn | Dialog::Wizard(_)) if is_preview => {
            html! { <p class="quiet" role="status">{ STILL_LOADING }</p> }
        }
        Some(Dialog::Help) => lab.read(|lab| help(&ui, letters, lab)),
        Some(Dialog::Share(link, sharing)) => share(link, *sharing, save_script),
        Some(Dialog::Why(serial)) => html! { <Fetched key="why" piece={Piece::Why(*serial)} /> },
        Some(Dialog::Wizard(request)) => html! { <WizardView request={*request} /> },
        Some(Dialog::Palette) => {
            html! { <Palette check={ObstacleCheck(wizard::obstacle)} /> }
        }
        Some(Dialog::Menu(key, _)) => html! { <Menu object={key.clone()} /> },
        Some(Dialog::Export) => export::export(save_script),
        Some(Dialog::File(name, text)) => export::copyable_text(name, text),
        Some(Dialog::Version) => crate::features::windows_versions::choice(),
        Some(Dialog::Chooser) => html! { <Fetched key="chooser" piece={Piece::Chooser} /> },
        Some(Dialog::Arrange) => html! { <Arrange /> },
        Some(Dialog::HandIn) => crate::state::page::current_page()
            .and_then(|page| page.lab.read(|lab| lab.lesson.clone()))
            .map(|lesson| lesson.hand_in())
            .unwrap_or_default(),
        Some(Dialog::Invariants) => html! { <Invariants /> },
    }
}

/// The console checks the script. If it cannot be fetched, the work is saved all the same.
fn save_script((): ()) {
    yew::platform::spawn_local(async {
        export::save_script(parts::script_writer().await.unwrap_or(lab_shell::scenario::write));
    });
}

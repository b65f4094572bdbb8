//! The row above the picture: what the last wizard did, and failures to try.

pub(crate) mod menu;
pub(crate) mod tips;

use yew::prelude::*;

use self::tips::Tip;
use crate::state::lab::{Lab, use_lab, use_lab_cached};
use crate::state::store::{Store, use_store};
use crate::state::ui::UiState;
use crate::widget::status::{Mark, dot};

#[component]
pub(crate) fn Toolbar() -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    // Drop the wizard's result message after an undo.
    let last_command = use_lab((), |lab, ()| lab.command_mark());
    use_effect_with(last_command, {
        let ui = ui.clone();
        move |last_command| {
            if ui.read(|ui| ui.done.as_ref().is_some_and(|(_, then)| then != last_command)) {
                ui.write(|ui| ui.done = None);
            }
        }
    });
    let done = use_store((), |ui: &UiState, ()| ui.done.as_ref().map(|(words, _)| words.clone()));
    let has_tips = use_store((), |ui: &UiState, ()| ui.has_picture_tools() && ui.hints);
    let tries = use_lab_cached((), |lab, ()| tips::suggestions(lab));
    let Tip { text, buttons } =
        tips::suggestion_tip(&tries, &lab, &ui).filter(|_| has_tips).unwrap_or_default();
    html! {
        <section class="builder" aria-label="Tips">
            <div class="builder-text">
                if let Some(done) = done { <p class="quiet" role="status">{ dot(Mark::Ok) }{ done }</p> }
                { text }
            </div>
            { buttons }
        </section>
    }
}

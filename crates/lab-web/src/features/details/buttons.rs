//! Actions as buttons under their headings.

use yew::prelude::*;

use crate::platform::dom;
use crate::state::actions::group::{Group, Section};
use crate::state::actions::{ActionState, gestures};
use crate::state::lab::Lab;
use crate::state::store::Store;
use crate::state::ui::UiState;
use crate::widget::button::{Button, Reason, Weight};
use crate::widget::icon::Icon;

/// A group of buttons. Refused ones keep their place, and their reasons are listed further down. `leading` comes
/// before the buttons.
pub(super) fn section(
    section: &Section,
    leading: Option<Html>,
    lab: &Store<Lab>,
    ui: &Store<UiState>,
) -> Html {
    let buttons =
        |states: &[ActionState]| states.iter().map(|state| button(state, lab, ui)).collect::<Html>();
    let heading = section.group.heading();
    // The key keeps a fold open while another group appears above it.
    html! {
        <div key={heading} class={classes!((section.group == Group::Repair).then_some("repairs"))}>
            if leading.is_some() || !section.shown.is_empty() {
                <h3>{ heading }</h3>
                <div class="actions-list">{ leading.unwrap_or_default() }{ buttons(&section.shown) }</div>
            }
            if !section.folded.is_empty() { { fold(section.fold_label(), buttons(&section.folded)) } }
        </div>
    }
}

pub(super) fn fold(label: String, buttons: Html) -> Html {
    html! { <details class="refused"><summary>{ label }</summary><div class="actions-list">{ buttons }</div></details> }
}

pub(super) fn button(
    ActionState { action, reason, .. }: &ActionState,
    lab: &Store<Lab>,
    ui: &Store<UiState>,
) -> Html {
    let onpress = {
        let (lab, ui, action) = (lab.clone(), ui.clone(), action.clone());
        Callback::from(move |()| {
            if let Some(gesture) = &action.gesture {
                gestures::perform(&lab, &ui, gesture);
            } else if let Err(reason) = lab.write(|lab| lab.submit(action.command.clone())) {
                return ui.write(|ui| ui.refuse(&reason));
            }
            // The button may disappear, so keep the keyboard focus in this panel.
            dom::focus_id("selected");
        })
    };
    let onrefused = ui.callback(move |ui, reason: Reason| ui.refuse(&reason));
    let (weight, icon) =
        if action.breaks { (Weight::Danger, Some(Icon::Bolt)) } else { (Weight::Normal, None) };
    let refused = reason.clone();
    Button { weight, icon, refused, onrefused, once: true, ..Button::text(action.label.clone(), onpress) }
        .html()
}

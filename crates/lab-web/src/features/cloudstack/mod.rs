//! Cloud: what CloudStack believes beside what is true, and what each of the two managers shows.

mod beliefs;
mod managers;

use lab_kernel::EventId;
use lab_world::Command;
use yew::prelude::*;

use crate::state::controls::{command_button, wizard_buttons};
use crate::state::lab::{Lab, use_lab};
use crate::state::store::Store;
use crate::state::ui::{Dialog, UiState};
use crate::widget::button::Button;

/// The inputs for drawing the cards.
struct CardContext<'a> {
    lab: &'a Lab,
    cloud: &'a lab_world::cloud::Cloud,
    store: &'a Store<Lab>,
    ui: &'a Store<UiState>,
}

#[component]
pub(crate) fn Cloud() -> Html {
    let store = &use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = &use_context::<Store<UiState>>().expect("the page provides the UI state");
    // Ages grow with every second; four drawings a second are enough at any speed.
    use_lab((), |lab, ()| {
        (
            lab.command_mark(),
            if lab.is_running { 0 } else { lab.session.revision() },
            crate::platform::pump::throttle(lab.is_running, 4.0),
        )
    });
    store.read(|lab| match lab.session.world().cloud.as_deref() {
        Some(cloud) => {
            let draw = CardContext { lab, cloud, store, ui };
            html! { <div class="cloud"><div class="cloud-cards">{ draw.beliefs() }{ draw.cloudstack() }{ draw.cluster_manager() }</div></div> }
        }
        None => html! {
            <div class="card empty">
                <h2>{ "There is no cloud yet" }</h2>
                <p>{ "Apache CloudStack can manage Windows Server 2012 R2 hosts. It knows only what those hosts report." }</p>
                <p class="row-tools">{ wizard_buttons(ui, &["cloud"], None) }<a class="button" href="#cloud">{ "Open a lab with a cloud" }</a></p>
            </div>
        },
})
}

fn table(label: &'static str, columns: &[&'static str], rows: Html) -> Html {
    html! {
        <div class="cloud-table" role="group" tabindex="0" aria-label={label}>
            <table class="table">
                <thead><tr>{ for columns.iter().map(|title| html! { <th scope="col">{ *title }</th> }) }</tr></thead>
                <tbody>{ rows }</tbody>
            </table>
        </div>
    }
}

impl CardContext<'_> {
    fn button(&self, label: String, command: Command) -> Button {
        command_button(self.store, self.ui, label, command)
    }

    fn why(&self, event: EventId) -> Html {
        let onpress = self.ui.callback(move |ui, ()| ui.dialog = Some(Dialog::Why(event.0.into())));
        Button { class: "why", ..Button::text("Why?", onpress) }.html()
    }
}

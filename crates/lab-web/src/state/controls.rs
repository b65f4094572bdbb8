//! Controls that several features show, and that only change the shared state.

use lab_units::ClusterId;
use lab_world::Command;
use yew::prelude::*;

use super::lab::{Lab, use_lab_cached};
use super::object::{ObjectRef, use_cluster};
use super::store::Store;
use super::ui::{PauseOn, UiState};
use super::wizards::WizardRequest;
use crate::widget::button::Button;
use crate::widget::form::{option, value};

fn labels(lab: &Lab, (): &()) -> Vec<(ClusterId, String)> {
    let world = lab.session.world();
    let name = |id| &world.clusters[id].name;
    let label = |id| match world.cluster_under(id) {
        Some(under) => format!("{} (guests on {})", name(id), name(under)),
        None => name(id).to_string(),
    };
    world.clusters.ids().map(|id| (id, label(id))).collect()
}

/// The cluster that the user looks at, and the field that selects another.
#[hook]
pub(crate) fn use_cluster_picker() -> (ClusterId, Option<Html>) {
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let cluster = use_cluster();
    let all = use_lab_cached((), labels);
    let onchange = ui.callback(|ui, event: Event| ui.selected = Some(value(&event).into()));
    let field = html! {
        <label class="which">{ "Cluster" }<select class="field" {onchange}>
            { for all.iter().map(|(id, label)| option(&ObjectRef::Cluster(*id).key(), label, *id == cluster)) }
        </select></label>
    };
    (cluster, (all.len() > 1).then_some(field))
}

/// A button that gives a command and lets time run.
pub(crate) fn command_button(
    lab: &Store<Lab>,
    ui: &Store<UiState>,
    label: String,
    command: Command,
) -> Button {
    let refused = lab.read(|lab| lab.refusal(&command));
    let onrefused = ui.callback(|ui, reason| ui.refuse(&reason));
    let onpress = lab.callback(move |lab, ()| lab.is_running |= lab.submit(command.clone()).is_ok());
    Button { refused, onrefused, once: true, ..Button::text(label, onpress) }
}

/// A button that opens a wizard.
pub(crate) fn wizard_button(ui: &Store<UiState>, request: WizardRequest) -> Html {
    let onpress = ui.callback(move |ui, ()| ui.open_wizard(request));
    Button::text(format!("{}…", request.title), onpress).html()
}

/// When the simulation pauses automatically.
pub(crate) fn pause_choice(ui: &Store<UiState>, lab: &Store<Lab>, pause_on: PauseOn) -> Html {
    let (ui, lab) = (ui.clone(), lab.clone());
    let onchange = Callback::from(move |event: Event| {
        let chosen = PauseOn::ALL.into_iter().find(|one| one.name() == value(&event)).unwrap_or_default();
        ui.write_and_save(|ui| ui.pause_on = chosen);
        lab.write(|lab| lab.pause_on = chosen);
    });
    html! {
        <label class="pause-choice">
            { "Time stops by itself " }
            <select class="field" {onchange}>
                { for PauseOn::ALL.iter().map(|one| option(one.name(), one.words(), *one == pause_on)) }
            </select>
        </label>
    }
}

/// A button for each of these wizards.
pub(crate) fn wizard_buttons(ui: &Store<UiState>, names: &[&str], about: Option<ObjectRef>) -> Html {
    names
        .iter()
        .filter_map(|name| super::wizards::request(name, about))
        .map(|it| wizard_button(ui, it))
        .collect()
}

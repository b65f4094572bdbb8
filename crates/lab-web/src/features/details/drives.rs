//! The local drives of a host. Each opens to show its actions.

use lab_units::HostId;
use lab_world::spaces::{Drive, DriveId};
use yew::prelude::*;

use super::buttons::button;
use crate::platform::dom;
use crate::state::actions::{ActionState, drives};
use crate::state::lab::{Lab, use_lab_cached};
use crate::state::spaces::{drive_mark, usage};
use crate::state::store::{Store, use_store};
use crate::state::ui::UiState;
use crate::state::view_model::size;
use crate::widget::status::{Mark, dot};

#[derive(Properties, PartialEq)]
pub(super) struct DrivesProps {
    pub host: HostId,
}

#[derive(Clone, PartialEq)]
struct Row {
    drive: Drive,
    state: (Mark, &'static str),
    /// Empty unless the row is open, because each action is tried on a copy of the pool.
    actions: Vec<ActionState>,
}

fn view(lab: &Lab, (host, open): &(HostId, Option<DriveId>)) -> Option<(Vec<Row>, Vec<ActionState>)> {
    let world = lab.session.world();
    let spaces = world.spaces()?;
    let states = |actions: Vec<_>| actions.into_iter().map(|it| ActionState::of(lab, None, it)).collect();
    let row = |drive: &Drive| Row {
        drive: drive.clone(),
        state: drive_mark(world, spaces, drive),
        actions: if *open == Some(drive.id) { states(drives::of_drive(world, drive)) } else { Vec::new() },
    };
    let rows: Vec<Row> = spaces.drives_of(*host).map(row).collect();
    (!rows.is_empty()).then(|| (rows, states(drives::of_host(world, *host))))
}

/// Opens the row of a drive that was clicked in the picture, and scrolls to its actions.
#[hook]
fn use_clicked_drive(ui: &Store<UiState>, rows: &[Row], open: &UseStateHandle<Option<DriveId>>) {
    let name = use_store((), |ui: &UiState, ()| ui.clicked_drive.clone());
    let clicked =
        name.and_then(|name| rows.iter().map(|row| row.drive.id).find(|id| id.serial_number() == name));
    let (ui, open) = (ui.clone(), open.clone());
    use_effect_with((clicked, *open), move |(clicked, shown)| match clicked {
        None => (),
        Some(_) if clicked != shown => open.set(*clicked),
        Some(_) => {
            dom::scroll_into_row("drive-actions");
            ui.write(|ui| ui.clicked_drive = None);
        }
    });
}

#[component]
pub(super) fn Drives(props: &DrivesProps) -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let open = use_state_eq(|| None);
    let view = use_lab_cached((props.host, *open), view);
    use_clicked_drive(&ui, view.as_ref().map_or(&[][..], |(rows, _)| rows), &open);
    let Some((rows, for_all)) = view else { return Html::default() };
    let buttons = |states: &[ActionState]| states.iter().map(|it| button(it, &lab, &ui)).collect::<Html>();
    let row = |Row { drive, state, actions }: &Row| {
        let (id, open, name) = (drive.id, open.clone(), drive.id.serial_number());
        let onclick = Callback::from(move |_| open.set((*open != Some(id)).then_some(id)));
        html! {
            <>
                <button id={format!("drive-{name}")} type="button" class="button link-row" aria-expanded={(!actions.is_empty()).to_string()} {onclick}>
                    { dot(state.0) }<span class="grow">{ &name }</span><span class="quiet small">{ state.1 }</span>
                </button>
                if !actions.is_empty() {
                    <div id="drive-actions" class="drive-actions" role="group" aria-label={name}>
                        <p class="quiet small">{ format!("{} {} · {}", size(drive.spec.size), drive.spec.media.name(), usage(drive)) }</p>
                        { buttons(actions) }
                    </div>
                }
            </>
        }
    };
    html! {
        <div>
            <h3>{ "Drives" }</h3>
            <div class="actions-list" role="group" aria-label="Drives"><>{ for rows.iter().map(row) }</>{ buttons(&for_all) }</div>
        </div>
    }
}

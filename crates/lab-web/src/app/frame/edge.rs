//! The edge of a part, which a mouse, a finger or the arrow keys can move.

use web_sys::Element;
use yew::prelude::*;

use crate::state::store::{Store, use_store};
use crate::state::ui::{Part, SIZE_LIMITS, UiState};

/// How far a key moves an edge.
const STEP_PX: f64 = 16.0;

#[derive(Properties, PartialEq)]
pub(super) struct EdgeProps {
    pub(super) part: Part,
}

#[component]
pub(super) fn Edge(&EdgeProps { part }: &EdgeProps) -> Html {
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let px = use_store(part, |ui: &UiState, part| ui.size(*part).map_or(0, |(_, px)| px));
    let (label, orientation, more, less) = match part {
        Part::Tree => ("Width of the tree", "vertical", "ArrowRight", "ArrowLeft"),
        Part::Side => ("Width of the details", "vertical", "ArrowLeft", "ArrowRight"),
        Part::Dock | Part::Centre => ("Height of the dock", "horizontal", "ArrowUp", "ArrowDown"),
    };
    let onkeydown = ui.callback(move |ui, event: KeyboardEvent| {
        // Only an automatic size is measured: the page may not have drawn the last key's change yet.
        let size = chosen_size(ui, part).map_or_else(|| measured_size(part, &edge_of(&event)), f64::from);
        match event.key() {
            key if key == more => resize_part(ui, part, (size + STEP_PX).max(SIZE_LIMITS.0.into())),
            key if key == less => resize_part(ui, part, size - STEP_PX),
            _ => return,
        }
        event.prevent_default();
        ui.save();
    });
    let onpointerdown = Callback::from(|event: PointerEvent| {
        if event.button() == 0 {
            // Capturing fails only if the pointer is already gone.
            let _ = edge_of(&event).set_pointer_capture(event.pointer_id());
            event.prevent_default();
        }
    });
    let onpointermove = {
        let ui = ui.clone();
        Callback::from(move |event: PointerEvent| {
            let edge = edge_of(&event);
            if edge.has_pointer_capture(event.pointer_id()) {
                let size = size_at(part, &edge, event.client_x().into(), event.client_y().into());
                ui.write(|ui| resize_part(ui, part, size));
            }
        })
    };
    let onpointerup = ui.callback(|ui, _: PointerEvent| ui.save());
    let ondblclick = Callback::from(move |_: MouseEvent| ui.write_and_save(|ui| ui.reset_size(part)));
    html! {
        <div class={classes!("edge", format!("edge-{}", part.name()))} role="separator" aria-label={label} tabindex="0"
            aria-orientation={orientation} aria-valuenow={px.to_string()}
            aria-valuemin={SIZE_LIMITS.0.to_string()} aria-valuemax={SIZE_LIMITS.1.to_string()}
            {onkeydown} {onpointerdown} {onpointermove} {onpointerup} {ondblclick}></div>
    }
}

/// Yew listens at the root of the page, so `current_target` is not the edge. An edge has no children.
fn edge_of(event: &Event) -> Element {
    event.target_unchecked_into()
}

/// The size that the user has given a part, unless it is the closed dock.
fn chosen_size(ui: &UiState, part: Part) -> Option<u32> {
    let (at, _) = ui.size(part)?;
    ui.sizes[at].filter(|_| part != Part::Dock || ui.is_dock_open)
}

fn measured_size(part: Part, edge: &Element) -> f64 {
    let place = edge.get_bounding_client_rect();
    size_at(part, edge, place.x() + place.width() / 2.0, place.y() + place.height() / 2.0)
}

/// The size that a part has when its edge is at this point of the window.
fn size_at(part: Part, edge: &Element, x: f64, y: f64) -> f64 {
    let lab = edge.closest(".lab").ok().flatten().map(|lab| lab.get_bounding_client_rect());
    lab.map_or(0.0, |lab| match part {
        Part::Tree => x - lab.left(),
        Part::Side => lab.right() - x,
        Part::Dock | Part::Centre => lab.bottom() - y,
    })
}

/// A dock that is made smaller than its least size closes, and gets its automatic size back.
fn resize_part(ui: &mut UiState, part: Part, px: f64) {
    let px = px.round() as u32;
    if part == Part::Dock && px < SIZE_LIMITS.0 {
        ui.close_dock();
        ui.reset_size(part);
    } else {
        ui.is_dock_open |= part == Part::Dock;
        ui.resize(part, px);
    }
}

//! The switches for the layers of the picture, and the key to its symbols.

use lab_stage::drawing::Item;
use lab_stage::scene::Layer;
use yew::prelude::*;

use super::stage::svg::shape;
use crate::state::store::{Store, use_store};
use crate::state::ui::UiState;
use crate::widget::dropdown::Dropdown;

/// A layer's label, and what it draws.
fn describe_layer(layer: Layer) -> (&'static str, &'static str) {
    match layer {
        Layer::Users => ("Users", "Served, slowed or cut off"),
        Layer::Votes => ("Votes", "Who votes, and how many votes are needed"),
        Layer::Heartbeats => ("Heartbeats", "Their network and missed beats"),
        Layer::Storage => ("Storage", "Disks, drives and their networks"),
        Layer::Paths => ("Paths", "How a VM reaches its users and its disks"),
        Layer::Memory => ("Memory", "Free memory, and the pages of a live migration"),
    }
}

#[component]
pub(crate) fn LayerSwitches() -> Html {
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let hidden = use_store((), |ui: &UiState, ()| ui.hidden_layers());
    let switch = |layer: Layer| {
        let ui = ui.clone();
        let onchange = Callback::from(move |_: Event| ui.write_and_save(|ui| ui.toggle_layer(layer)));
        let (label, about) = describe_layer(layer);
        html! {
            <label>
                <input type="checkbox" checked={!hidden.contains(&layer)} {onchange} />
                <span>{ label }</span>
                <span class="quiet small">{ about }</span>
            </label>
        }
    };
    // The count tells a user who has forgotten the switches why the picture lacks something.
    let label = match hidden.len() {
        0 => "Show".to_owned(),
        count => format!("Show {} of {}", Layer::ALL.len() - count, Layer::ALL.len()),
    };
    let content = html! { <><div>{ for Layer::ALL.into_iter().map(switch) }</div>{ render_legend() }</> };
    Dropdown { name: "layers", label: label.into(), about: "Layers of the picture", content }.html()
}

fn render_legend() -> Html {
    let row = |(symbol, meaning): (Item, &'static str)| {
        html! { <li><svg viewBox="-12 -12 24 24" aria-hidden="true">{ for symbol.shapes.iter().map(shape) }</svg>{ meaning }</li> }
    };
    html! { <ul class="symbols" aria-label="Symbols">{ for lab_stage::layout::key().into_iter().map(row) }</ul> }
}

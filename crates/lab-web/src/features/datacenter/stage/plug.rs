//! The button beside a selected cable, network, disk or witness, which pulls it or plugs it in.

use std::rc::Rc;

use lab_stage::drawing::{Drawing, Font, Item};
use yew::prelude::*;

use crate::platform::dom;
use crate::state::actions::toggle;
use crate::state::lab::{Lab, use_lab_cached};
use crate::state::object::ObjectRef;
use crate::state::store::Store;
use crate::state::ui::UiState;
use crate::widget::button::{Button, Weight};

/// The button's height, and the room beside its words, as in the style sheet.
const HEIGHT: i32 = 28;
const PADDING: i32 = 22;

#[derive(Properties, PartialEq)]
pub(crate) struct PlugProps {
    pub object: ObjectRef,
    pub drawing: Rc<Drawing>,
}

#[component]
pub(crate) fn PlugButton(props: &PlugProps) -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let PlugProps { object, drawing } = props;
    let action = use_lab_cached(*object, |lab, object| toggle(lab.session.world(), *object));
    let label = action.as_ref().map(|action| action.label.clone());
    // The button keeps its position while its label and object are unchanged, so that it stays under the pointer.
    let place = drawing.item(&object.key()).and_then(Item::place);
    let at = use_memo((*object, label, place, drawing.zoom_percent), |(object, label, ..)| {
        let unzoomed = |length: i32| length * 100 / drawing.zoom_percent;
        let size = (unzoomed(Font::Name.width(label.as_ref()?) + PADDING), unzoomed(HEIGHT));
        let (x, y) = drawing.room_beside(&object.key(), size)?;
        Some((x * drawing.zoom_percent / 100, y * drawing.zoom_percent / 100))
    });
    let node = use_node_ref();
    use_effect({
        let (node, at) = (node.clone(), *at);
        move || {
            for (property, px) in at.into_iter().flat_map(|(x, y)| [("left", x), ("top", y)]) {
                dom::set_style(&node, property, &format!("{px}px"));
            }
        }
    });
    let Some(action) = action.filter(|_| at.is_some()) else { return Html::default() };
    let weight = if action.breaks { Weight::Danger } else { Weight::Primary };
    let onpress = Callback::from(move |()| {
        if let Err(reason) = lab.write(|lab| lab.submit(action.command.clone())) {
            ui.write(|ui| ui.refuse(&reason));
        }
    });
    let button = Button { weight, once: true, ..Button::text(action.label, onpress) };
    html! { <div class="plug" ref={node}>{ button.html() }</div> }
}

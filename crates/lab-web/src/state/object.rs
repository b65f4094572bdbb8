//! The selected object, and the object that an element shows.

use lab_units::ClusterId;
pub(crate) use lab_view::object::ObjectRef;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::hook;

use super::lab::use_lab_cached;
use super::store::use_store;
use super::ui::UiState;

/// The selected object, if it exists.
#[hook]
pub(crate) fn use_selected() -> Option<ObjectRef> {
    let selected = use_store((), |ui: &UiState, ()| ui.selected.as_deref().and_then(ObjectRef::parse));
    use_lab_cached(selected, |lab, object| object.filter(|object| object.is_in(lab.session.world())))
}

/// The cluster that the user looks at: that of the selected object, or else the first.
#[hook]
pub(crate) fn use_cluster() -> ClusterId {
    let selected = use_selected();
    use_lab_cached(selected, |lab, object| {
        let world = lab.session.world();
        object.and_then(|it| it.cluster(world)).or(world.clusters.ids().next()).unwrap_or(ClusterId::FIRST)
    })
}

/// Id prefixes of the elements that show objects. The object's key follows the prefix.
const SHOWN_IN: [&str; 4] = ["diagram-", "tree-", "row-", "link-"];

/// The object that an event is about, and the element that shows it.
pub(crate) fn object_at(event: &web_sys::Event) -> Option<(ObjectRef, Element)> {
    object_around(event.target()?.dyn_into::<Element>().ok())
}

/// The same for a drive in the picture, which is no object. Its key is `drive-` and its serial number.
pub(crate) fn drive_at(event: &web_sys::Event) -> Option<(String, Element)> {
    let element = event.target()?.dyn_into::<Element>().ok()?.closest("[id^=diagram-drive-]").ok()??;
    Some((element.id().strip_prefix("diagram-")?.to_owned(), element))
}

/// The object under a point of the window. While a finger or pen is down, its events name the element it went down on
/// (<https://www.w3.org/TR/pointerevents3/#implicit-pointer-capture>).
pub(crate) fn object_under((x, y): (i32, i32)) -> Option<(ObjectRef, Element)> {
    object_around(gloo::utils::document().element_from_point(x as f32, y as f32))
}

fn object_around(mut element: Option<Element>) -> Option<(ObjectRef, Element)> {
    while let Some(here) = element {
        let id = here.id();
        let key = SHOWN_IN.iter().find_map(|place| id.strip_prefix(place));
        if let Some(object) = key.and_then(ObjectRef::parse) {
            return Some((object, here));
        }
        element = here.parent_element();
    }
    None
}

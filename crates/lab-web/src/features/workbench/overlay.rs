//! What floats above the picture: the part that is carried, its thread, and the menu. These move by their own styles,
//! so that a drag renders nothing.

use lab_workbench::Part;
use web_sys::{Element, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

use super::bench::id_of;
use crate::platform::dom;

pub(super) const BENCH: &str = "bench";
const GHOST: &str = "bench-ghost";
const NAME: &str = "bench-ghost-name";
const VERDICT: &str = "bench-ghost-verdict";
const THREAD: &str = "bench-thread";
/// The distance that floating things keep from their anchor and from the edge.
const GAP: f64 = 8.0;

/// A point of the window.
pub(super) type Point = (f64, f64);

pub(super) fn html() -> Html {
    html! {
        <div class="bench-overlay" aria-hidden="true">
            <svg><path id={THREAD} /></svg>
            <div id={GHOST} class="ghost"><b id={NAME} /><span id={VERDICT} /></div>
        </div>
    }
}

pub(super) fn centre(element: &Element) -> Point {
    let place = element.get_bounding_client_rect();
    (place.left() + place.width() / 2.0, place.top() + place.height() / 2.0)
}

pub(super) fn reveal(part: Part) {
    if let Some(element) = dom::by_id(&id_of(part)).filter(|_| part != Part::Rack) {
        reveal_element(&element);
    }
}

pub(super) fn reveal_element(element: &Element) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    options.set_inline(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// The point within the workbench, which a projector's layout zooms, and the size of the workbench.
fn to_workbench_point((x, y): Point) -> Option<(Point, Point)> {
    let bench = dom::by_id(BENCH)?;
    let (place, size) = (bench.get_bounding_client_rect(), size_of(&bench));
    let zoom = place.width() / size.0;
    Some((((x - place.left()) / zoom, (y - place.top()) / zoom), size))
}

fn size_of(element: &HtmlElement) -> Point {
    (f64::from(element.offset_width()), f64::from(element.offset_height()))
}

fn translate(element: &HtmlElement, (x, y): Point) {
    // Setting this property cannot fail.
    let _ = element.style().set_property("translate", &format!("{x:.0}px {y:.0}px"));
}

/// `class` says how the place under it answers.
pub(super) fn show_ghost(name: &str, verdict: &str, class: &str) {
    dom::set_text(NAME, name);
    dom::set_text(VERDICT, verdict);
    dom::set_attribute(GHOST, "class", &format!("ghost is-shown {class}"));
}

/// The dragged image stays above the pointer, where no finger covers it.
pub(super) fn move_ghost(from: Point, to: Point) -> Option<()> {
    let (ghost, (from, _), (to, room)) =
        (dom::by_id(GHOST)?, to_workbench_point(from)?, to_workbench_point(to)?);
    let (width, height) = size_of(&ghost);
    let above = to.1 - height - 3.0 * GAP;
    let y = if above < 0.0 { to.1 + 3.0 * GAP } else { above };
    translate(&ghost, ((to.0 - width / 2.0).min(room.0 - width).max(0.0), y.min(room.1 - height)));
    dom::set_attribute(THREAD, "d", &format!("M{} {}L{} {}", from.0, from.1, to.0, to.1));
    Some(())
}

pub(super) fn hide_ghost() {
    dom::set_attribute(GHOST, "class", "ghost");
    dom::set_attribute(THREAD, "d", "");
}

/// Puts a menu below its part, or else beside it.
pub(super) fn place_menu(menu: &HtmlElement, part: Part) -> Option<()> {
    let anchor = dom::by_id(&id_of(part))?.get_bounding_client_rect();
    let (((left, top), room), ((right, bottom), _)) = (
        to_workbench_point((anchor.left(), anchor.top()))?,
        to_workbench_point((anchor.right(), anchor.bottom()))?,
    );
    let (width, height) = size_of(menu);
    let (x, y) = if bottom + height + 2.0 * GAP <= room.1 {
        (left, bottom + GAP)
    } else if right + width + 2.0 * GAP <= room.0 {
        (right + GAP, top)
    } else {
        (left - width - GAP, top)
    };
    translate(menu, (x.min(room.0 - width - GAP).max(GAP), y.min(room.1 - height - GAP).max(GAP)));
    Some(())
}

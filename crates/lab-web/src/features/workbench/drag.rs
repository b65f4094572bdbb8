//! Dragging with a mouse, a pen or a finger. Every possible drop is tried when the drag begins.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Interval;
use lab_units::ClusterId;
use lab_workbench::picture::Picture;
use lab_workbench::{Part, Stock};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent, PointerEvent};
use yew::prelude::*;

use super::bench::{Bench, DraggedPart, ReportKind, Target};
use super::overlay::{self, Point};
use crate::platform::dom;

/// The ids of the boxes that scroll while a part is held near their edge. Which of them does depends on the width.
pub(super) const SCROLLERS: [&str; 2] = ["bench-main", "bench-scroller"];
/// A smaller movement is a click.
const LEAST_PX: f64 = 6.0;
const EDGE_PX: f64 = 28.0;
const SCROLL_PX: f64 = 10.0;
const SCROLL_MS: u32 = 16;

#[derive(Default)]
struct Pointer {
    held: Option<DragState>,
    /// The click that ends a drag must not also open a menu.
    has_dragged: bool,
}

struct DragState {
    source: Element,
    from: Point,
    at: Point,
    /// The place under the pointer; the outer `None` before the first look.
    over: Option<Option<Element>>,
    /// Runs once the drag has begun.
    scrolling: Option<Interval>,
}

type Shared = Rc<RefCell<Pointer>>;

#[hook]
pub(super) fn use_drag(bench: &Bench) {
    use_effect_with(bench.clone(), |bench| {
        let (shared, window) = (Shared::default(), gloo::utils::window());
        let on = |name: &'static str, act: fn(&Bench, &Shared, &Event)| {
            let (bench, shared) = (bench.clone(), shared.clone());
            let options =
                EventListenerOptions { passive: false, ..EventListenerOptions::run_in_capture_phase() };
            EventListener::new_with_options(&window, name, options, move |event| act(&bench, &shared, event))
        };
        let listeners = [
            on("pointerdown", press),
            on("pointermove", follow),
            on("pointerup", release),
            on("pointercancel", |bench, shared, _| end_drag(bench, shared)),
            on("keydown", |bench, shared, event| {
                shared.borrow_mut().has_dragged = false;
                if event.dyn_ref::<KeyboardEvent>().is_some_and(|key| key.key() == "Escape") {
                    end_drag(bench, shared);
                }
            }),
            on("click", |_, shared, event| {
                if std::mem::take(&mut shared.borrow_mut().has_dragged) {
                    event.stop_propagation();
                }
            }),
        ];
        move || drop((listeners, shared.take()))
    });
}

fn place_of(pointer: &PointerEvent) -> Point {
    (f64::from(pointer.client_x()), f64::from(pointer.client_y()))
}

fn closest(element: Option<Element>, selector: &str) -> Option<Element> {
    element?.closest(selector).ok()?
}

fn press(bench: &Bench, shared: &Shared, event: &Event) {
    // A second finger cancels the drag.
    end_drag(bench, shared);
    let pointer = event.dyn_ref::<PointerEvent>().filter(|it| it.button() == 0 && it.is_primary());
    let source = closest(event.target().and_then(|it| it.dyn_into().ok()), "[data-drag]");
    let held = pointer.map(place_of).zip(source);
    let held = held.map(|(at, source)| DragState { source, from: at, at, over: None, scrolling: None });
    shared.replace(Pointer { held, has_dragged: false });
}

fn follow(bench: &Bench, shared: &Shared, event: &Event) {
    let mut pointer = shared.borrow_mut();
    let Some((held, at)) = pointer.held.as_mut().zip(event.dyn_ref().map(place_of)) else { return };
    held.at = at;
    if held.scrolling.is_none() {
        if (at.0 - held.from.0).hypot(at.1 - held.from.1) < LEAST_PX || pick_up(bench, &held.source).is_none()
        {
            return;
        }
        let (bench, shared) = (bench.clone(), Rc::downgrade(shared));
        held.scrolling = Some(Interval::new(SCROLL_MS, move || {
            if let Some(held) =
                shared.upgrade().as_ref().map(|it| it.borrow_mut()).as_mut().and_then(|it| it.held.as_mut())
                && scroll_at_edges(held.at)
            {
                show_drag(&bench, held);
            }
        }));
    }
    show_drag(bench, held);
    pointer.has_dragged = true;
}

/// Lights the places where the part can be dropped.
fn pick_up(bench: &Bench, source: &Element) -> Option<()> {
    let picture = bench.lab.read(|lab| Picture::of(lab.session.world()));
    let mut places: Vec<Part> = picture.tiles().map(|tile| tile.part).chain([Part::Rack]).collect();
    if picture.groups.iter().all(|group| group.cluster.is_none()) {
        places.push(Part::Cluster(ClusterId::FIRST));
    }
    let shelf = Stock::COMMON.into_iter().chain(Stock::MORE).map(Part::Shelf);
    let key = source.get_attribute("data-drag")?;
    let part = shelf.chain(places.iter().copied()).find(|part| part.key() == key)?;
    let target = |onto| {
        let gesture = bench.gesture_for_drop(part, onto)?;
        Some(Target { part: onto, problem: bench.rehearse(&gesture).err(), gesture })
    };
    let carried =
        DraggedPart { part, mark: bench.mark(), targets: places.into_iter().filter_map(target).collect() };
    bench.state.write(|state| (state.carried, state.selected) = (Some(Rc::new(carried)), None));
    Some(())
}

/// The innermost place under the pointer that answers. A host hides the cluster around it.
fn target_at(carried: &DraggedPart, (x, y): Point) -> Option<(Element, &Target)> {
    let innermost = closest(gloo::utils::document().element_from_point(x as f32, y as f32), "[data-drop]");
    let places = std::iter::successors(innermost, |it| closest(it.parent_element(), "[data-drop]"));
    places.enumerate().find_map(|(depth, place)| {
        let key = place.get_attribute("data-drop")?;
        let target = carried.targets.iter().find(|target| target.part.key() == key)?;
        (depth == 0 || !matches!(target.part, Part::Cluster(_))).then_some((place, target))
    })
}

fn show_drag(bench: &Bench, held: &mut DragState) {
    let Some(carried) = bench.state.read(|state| state.carried.clone()) else { return };
    let (place, target) = target_at(&carried, held.at).unzip();
    if held.over.as_ref() != Some(&place) {
        clear_drop_target(held);
        place.iter().for_each(|it| _ = it.set_attribute("data-over", ""));
        held.over = Some(place);
        let (verdict, class) = match target {
            Some(Target { problem: Some(problem), .. }) => (problem.sentence(), "is-refused"),
            Some(target) => (target.gesture.label.clone(), "is-accepted"),
            None if carried.targets.is_empty() => ("There is nowhere to put this part yet.".to_owned(), ""),
            None => ("Drop the part on a highlighted target.".to_owned(), ""),
        };
        overlay::show_ghost(&held.source.get_attribute("data-name").unwrap_or_default(), &verdict, class);
    }
    overlay::move_ghost(overlay::centre(&held.source), held.at);
}

fn clear_drop_target(held: &mut DragState) {
    held.over.take().flatten().iter().for_each(|it| _ = it.remove_attribute("data-over"));
}

/// Returns whether anything has moved.
fn scroll_at_edges((x, y): Point) -> bool {
    let towards = |at: f64, low: f64, high: f64| match at {
        // A drag from the shelf begins out there.
        _ if at < low => 0.0,
        _ if at < low + EDGE_PX => -SCROLL_PX,
        _ if at > high - EDGE_PX => SCROLL_PX,
        _ => 0.0,
    };
    let scroll = |scroller: web_sys::HtmlElement| {
        let (place, before) =
            (scroller.get_bounding_client_rect(), (scroller.scroll_left(), scroller.scroll_top()));
        scroller.scroll_by_with_x_and_y(
            towards(x, place.left(), place.right()),
            towards(y, place.top(), place.bottom()),
        );
        before != (scroller.scroll_left(), scroller.scroll_top())
    };
    SCROLLERS.into_iter().filter_map(dom::by_id).map(scroll).fold(false, |any, it| any | it)
}

fn release(bench: &Bench, shared: &Shared, event: &Event) {
    let carried = bench.state.read(|state| state.carried.clone());
    let target = carried
        .as_deref()
        .zip(event.dyn_ref().map(place_of))
        .and_then(|(it, at)| Some((it.mark, target_at(it, at)?.1)));
    end_drag(bench, shared);
    match (target, &carried) {
        (Some((mark, target)), _) => bench.perform(&target.gesture, mark),
        (None, Some(carried)) => {
            let places: Vec<Part> =
                carried.targets.iter().filter(|it| it.problem.is_none()).map(|it| it.part).collect();
            let advice = if places.is_empty() {
                "Click the part to see its actions."
            } else {
                "Drop the part on a highlighted target."
            };
            bench.say(ReportKind::Hint, format!("Nothing has changed. {advice}"), places);
        }
        (None, None) => (),
    }
}

fn end_drag(bench: &Bench, shared: &Shared) {
    let held = shared.borrow_mut().held.take();
    if let Some(mut held) = held.filter(|held| held.scrolling.is_some()) {
        clear_drop_target(&mut held);
        overlay::hide_ghost();
        bench.state.write(|state| state.carried = None);
    }
}

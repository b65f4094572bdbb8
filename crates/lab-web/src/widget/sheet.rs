//! The drawing of a figure, at the size of its frame, with buttons and drag targets over it.

use std::rc::Rc;

use lab_figures::sheet::{Action, Hotspot, Sheet};
use web_sys::Element;
use yew::prelude::*;

use super::description::description;
use super::measure;
use crate::platform::dom;

#[derive(Properties, PartialEq)]
pub(crate) struct SheetProps {
    /// Draws for a frame of this width and height.
    pub draw: Callback<(i32, i32), Option<Sheet>>,
    pub onaction: Callback<Action>,
}

#[component]
pub(crate) fn SheetView(SheetProps { draw, onaction }: &SheetProps) -> Html {
    let frame = use_node_ref();
    let (width, height) = measure::use_size(&frame);
    let is_dragging = use_mut_ref(|| false);
    let sheet = (width > 0).then(|| draw.emit((width as i32, height as i32))).flatten().map(Rc::new);
    let readout = use_state_eq(|| None::<String>);
    let point_of = {
        let frame = frame.clone();
        move |event: &PointerEvent| {
            let corner = frame.cast::<Element>()?.get_bounding_client_rect();
            // The lab may be zoomed for a projector.
            let inside =
                |at: i32, edge: f64| ((f64::from(at) - edge) * f64::from(width) / corner.width()) as i32;
            Some((inside(event.client_x(), corner.left()), inside(event.client_y(), corner.top())))
        }
    };
    let follow = {
        let (point_of, sheet, onaction) = (point_of.clone(), sheet.clone(), onaction.clone());
        move |event: &PointerEvent| {
            sheet.as_ref()?.dragged_to(point_of(event)?).map(|hotspot| onaction.emit(hotspot.action.clone()))
        }
    };
    let onpointerdown = {
        let (frame, is_dragging, follow) = (frame.clone(), is_dragging.clone(), follow.clone());
        Callback::from(move |event: PointerEvent| {
            if event.target_unchecked_into::<Element>().class_list().contains("f-drag") {
                is_dragging.replace(true);
                // Capturing fails only if the pointer is already gone.
                let _ = frame.cast::<Element>().map(|frame| frame.set_pointer_capture(event.pointer_id()));
                follow(&event);
            }
        })
    };
    let onpointermove = {
        let (frame, sheet, readout, is_dragging) =
            (frame.clone(), sheet.clone(), readout.setter(), is_dragging.clone());
        Callback::from(move |event: PointerEvent| {
            if *is_dragging.borrow() {
                follow(&event);
                return readout.set(None);
            }
            let Some((sheet, point)) = sheet.as_ref().zip(point_of(&event)) else { return };
            let text = sheet.readout(point);
            if text.is_some() {
                dom::set_style(&frame, "--x", &format!("{}px", point.0));
                dom::set_style(&frame, "--y", &format!("{}px", point.1));
            }
            readout.set(text);
        })
    };
    let onpointerleave = {
        let readout = readout.setter();
        Callback::from(move |_| readout.set(None))
    };
    let onlostpointercapture = Callback::from(move |_| _ = is_dragging.replace(false));
    html! {
        <section class="diagram figure-sheet" aria-label="Figure" ref={frame} {onpointerdown} {onpointermove} {onpointerleave} {onlostpointercapture}>
            <div aria-hidden="true">{ for sheet.iter().map(|sheet| Html::from_html_unchecked(sheet.svg().into())) }</div>
            { for sheet.iter().map(|sheet| render_hotspots(sheet, onaction)) }
            <p class="chart-readout" aria-hidden="true" hidden={readout.is_none()}>{ (*readout).clone() }</p>
            { for sheet.iter().map(|sheet| description("The figure in words", &sheet.description)) }
        </section>
    }
}

/// Hotspots have their own layer, so that a button keeps the focus while the drawing is replaced.
fn render_hotspots(sheet: &Sheet, onaction: &Callback<Action>) -> Html {
    let outline = |Hotspot { rect, .. }: &Hotspot| {
        format!("M{} {}h{}v{}h-{2}z", rect.x, rect.y, rect.width, rect.height)
    };
    let targets: String = sheet.hotspots.iter().filter(|it| it.button.is_none()).map(outline).collect();
    let buttons = sheet.hotspots.iter().filter_map(|hotspot| {
        let ((label, is_pressed), action) = (hotspot.button.clone()?, hotspot.action.clone());
        let press = onaction.reform(move |()| action.clone());
        let onclick = press.reform(|_| ());
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                event.stop_propagation();
                press.emit(());
            }
        });
        Some(html! {
            <path key={label.as_str()} d={outline(hotspot)} role="button" tabindex="0" aria-label={label.clone()}
                aria-pressed={is_pressed.to_string()} {onclick} {onkeydown} />
        })
    });
    html! {
        <svg class="f-hotspots" width="100%" height="100%">
            <g transform={format!("scale({}.{:02})", sheet.zoom_percent / 100, sheet.zoom_percent % 100)}>
                <path class="f-drag" d={targets} />
                <g>{ for buttons }</g>
            </g>
        </svg>
    }
}

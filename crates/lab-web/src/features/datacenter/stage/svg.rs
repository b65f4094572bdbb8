//! A drawing as SVG. To a screen reader and a keyboard it is one list with a roving tab stop.

use std::rc::Rc;

use lab_stage::drawing::{Drawing, Item, Rect, Shape};
use web_sys::Element;
use yew::prelude::*;

use crate::platform::dom;
use crate::state::object::ObjectRef;
use crate::state::shortcuts;
use crate::state::store::use_whenever;
use crate::widget::list_keys;

const ID_PREFIX: &str = "diagram-";

#[derive(Properties, Clone, PartialEq)]
pub struct PictureProps {
    pub drawing: Rc<Drawing>,
    /// Gets `None` for a click on the background.
    pub onselect: Callback<Option<ObjectRef>>,
    #[prop_or_default]
    pub selected: Option<ObjectRef>,
    /// The objects that a step of "Why?" points at.
    #[prop_or_default]
    pub lit: Vec<ObjectRef>,
    /// Traffic flows only while simulated time passes.
    #[prop_or_default]
    pub is_running: bool,
    #[prop_or_default]
    pub is_odd_beat: bool,
}

#[component]
pub fn Picture(props: &PictureProps) -> Html {
    let PictureProps { drawing, selected, lit, .. } = props;
    let id_of =
        |object: Option<ObjectRef>| object.map(ObjectRef::key).filter(|id| drawing.order.contains(id));
    let selected_id = id_of(*selected);
    // With the team that was open then, which takes the focus back from its members when it closes.
    let focused = use_state_eq(|| None::<(String, Option<ObjectRef>)>);
    let is_there = focused.as_ref().is_none_or(|(id, _)| drawing.order.contains(id));
    let team_id = focused.as_ref().and_then(|(_, team)| id_of(*team));
    let stop = (focused.as_ref().map(|(id, _)| id).filter(|_| is_there))
        .or(selected_id.as_ref())
        .or(team_id.as_ref())
        .or(drawing.order.first());
    // An item can go while it has the focus, as a partition does when it heals.
    use_whenever(!is_there, (stop.cloned(), focused.setter()), |(stop, focused)| {
        focused.set(None);
        let has_no_focus = gloo::utils::document().active_element().is_none_or(|it| it.tag_name() == "BODY");
        stop.iter().filter(|_| has_no_focus).for_each(|id| dom::focus_id(&format!("{ID_PREFIX}{id}")));
    });
    let onfocusin =
        use_callback((drawing.clone(), focused.setter()), |event: FocusEvent, (drawing, focused)| {
            focused.set(item_at(drawing, &event).map(|item| (item.id.clone(), drawing.open_team())));
        });
    let group = |item: &Item| {
        let is = |id: Option<&String>| id == Some(&item.id);
        let is_lit = item.object.is_some_and(|object| lit.contains(&object));
        html! { <Group key={item.id.as_str()} item={item.clone()} is_selected={is(selected_id.as_ref())} is_stop={is(stop)} {is_lit} /> }
    };
    let onclick =
        use_callback((drawing.clone(), props.onselect.clone()), |event: MouseEvent, (drawing, select)| {
            select_item(item_at(drawing, &event), select);
        });
    let onkeydown = use_callback((drawing.clone(), props.onselect.clone()), |event, (drawing, select)| {
        on_key(&event, drawing, select)
    });
    let (width, height) = drawing.size;
    let zoomed = |length: i32| (length * drawing.zoom_percent / 100).to_string();
    let class = classes!(
        props.is_running.then_some("is-running"),
        if props.is_odd_beat { "odd-beat" } else { "even-beat" }
    );
    html! {
        <svg width={zoomed(width)} height={zoomed(height)} viewBox={format!("0 0 {width} {height}")} {class}
            role="listbox" aria-label="Picture" {onclick} {onkeydown} {onfocusin}>
            { drawing.items.iter().map(group).collect::<Html>() }
        </svg>
    }
}

#[derive(Properties, PartialEq)]
struct GroupProps {
    item: Item,
    is_selected: bool,
    is_stop: bool,
    is_lit: bool,
}

/// A component, so that only the items that have changed are rendered again.
#[component]
fn Group(props: &GroupProps) -> Html {
    let Item { id, object, spoken, classes, origin: (x, y), shapes } = &props.item;
    let class = classes!(classes.clone(), props.is_lit.then_some("is-lit"));
    let (transform, shapes) = (format!("translate({x} {y})"), shapes.iter().map(shape).collect::<Html>());
    if object.is_none() {
        let note_on = props.item.note_on().map(str::to_owned);
        return html! { <g {class} {transform} aria-hidden="true" data-note-on={note_on}>{ shapes }</g> };
    }
    html! {
        <g id={format!("{ID_PREFIX}{id}")} role="option" {class} {transform} aria-selected={props.is_selected.to_string()}
            tabindex={if props.is_stop { "0" } else { "-1" }}>
            <title>{ spoken }</title>
            { shapes }
        </g>
    }
}

pub(in crate::features::datacenter) fn shape(shape: &Shape) -> Html {
    match shape {
        Shape::Box { rect, radius, class } | Shape::Area { rect, radius, class } => {
            let Rect { x, y, width, height } = rect;
            html! { <rect class={*class} x={x.to_string()} y={y.to_string()} width={width.to_string()} height={height.to_string()} rx={radius.to_string()} /> }
        }
        Shape::Path { at: (x, y), data, class } => {
            let transform = ((*x, *y) != (0, 0)).then(|| format!("translate({x} {y})"));
            html! { <path class={*class} {transform} d={data.to_string()} /> }
        }
        Shape::Text { at: (x, y), text, font, class } => {
            html! { <text class={classes!(font.class(), *class)} x={x.to_string()} y={y.to_string()}>{ text }</text> }
        }
    }
}

fn item_at<'a>(drawing: &'a Drawing, event: &Event) -> Option<&'a Item> {
    let group = event.target_dyn_into::<Element>()?.closest("[role=option], [data-note-on]").ok()??;
    match group.get_attribute("data-note-on") {
        Some(id) => drawing.item(&id),
        None => drawing.item(group.id().strip_prefix(ID_PREFIX)?),
    }
}

/// A drive is no object of its own: it selects its host, whose details open its row.
fn select_item(item: Option<&Item>, select: &Callback<Option<ObjectRef>>) {
    // A count only brings the next object into the picture, so a phone must not turn to the details.
    if let Some(next) = item.filter(|it| it.classes.contains(&"d-rest")).and_then(Item::selects)
        && let Some(page) = crate::state::page::current_page()
    {
        return page.ui.write(|ui| ui.selected = Some(next.key().into()));
    }
    select.emit(item.and_then(Item::selects));
    if let Some(drive) = item.and_then(|it| it.id.strip_prefix("drive-"))
        && let Some(page) = crate::state::page::current_page()
    {
        page.ui.write(|ui| ui.clicked_drive = Some(drive.to_owned()));
    }
}

fn on_key(event: &KeyboardEvent, drawing: &Drawing, select: &Callback<Option<ObjectRef>>) {
    let Some(item @ Item { id, object: Some(_), .. }) = item_at(drawing, event) else { return };
    let (order, key) = (&drawing.order, event.key());
    let at = order.iter().position(|other| other == id).unwrap_or(0);
    let names: Vec<String> = order.iter().filter_map(|id| Some(drawing.item(id)?.spoken.clone())).collect();
    // Page Up and Page Down pass over the parts of a machine, so that a lab of many hosts is quick to cross.
    let is_part = |item: &Item| {
        item.is_part_of_wiring() || item.classes.iter().any(|it| matches!(*it, "d-chip" | "d-rest"))
    };
    let is_whole = |id: &&String| !drawing.item(id).is_some_and(is_part);
    let goal = match (list_keys::goal(event, Some(at), &names, shortcuts::has_key), key.as_str()) {
        (Some(goal), _) => order.get(goal),
        (_, "PageDown") => order[at + 1..].iter().find(is_whole),
        (_, "PageUp") => order[..at].iter().rfind(is_whole),
        (_, "Enter" | " ") => {
            select_item(Some(item), select);
            None
        }
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    if let Some(goal) = goal {
        dom::focus_id(&format!("{ID_PREFIX}{goal}"));
    }
}

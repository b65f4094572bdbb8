//! The menu of a part: what is wrong with it, its fields, and every gesture that it takes part in.

use std::rc::Rc;

use lab_workbench::fields::{self, Field};
use lab_workbench::{Gesture, Part, Problem, Stock, table};
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::bench::Bench;
use super::{View, overlay};
use crate::platform::dom;
use crate::state::ui::Dialog;
use crate::state::view_model::is_large;
use crate::widget::button::Button;
use crate::widget::icon::Icon;
use crate::widget::status::{Mark, dot};

#[derive(Properties, PartialEq)]
pub(super) struct MenuProps {
    pub bench: Bench,
    pub view: Rc<View>,
    pub part: Part,
}

#[component]
pub(super) fn Menu(MenuProps { bench, view, part }: &MenuProps) -> Html {
    let (part, mark, node) = (*part, view.mark, use_node_ref());
    let gestures = use_memo(view.clone(), |_| tried_gestures(bench, part));
    use_effect_with((), {
        let node = node.clone();
        move |()| {
            node.cast::<HtmlElement>().and_then(|menu| overlay::place_menu(&menu, part));
            dom::focus(&node);
        }
    });
    let tile = view.picture.tiles().find(|tile| tile.part == part);
    let title = if let Part::Shelf(stock) = part {
        stock.title().to_owned()
    } else {
        tile.map(|it| it.full_name()).unwrap_or_default()
    };
    let (fields, object) =
        bench.lab.read(|lab| (fields::of(lab.session.world(), part), part.object(lab.session.world())));
    let button = |(gesture, problem): &(Gesture, Option<Problem>)| {
        let chosen = gesture.clone();
        let onclick = bench.callback(move |bench, _| {
            bench.perform(&chosen, mark);
            bench.leave_menu(part);
        });
        html! {
            <button key={gesture.label.clone()} type="button" class="button" {onclick} data-gesture={gesture.label.clone()}
                aria-disabled={problem.is_some().then_some("true")} title={problem.as_ref().map(Problem::sentence)}>
                <span>{ &gesture.label }if let Some(problem) = problem { <small>{ " " }{ &problem.fact }</small> }</span>
            </button>
        }
    };
    let more = object.map(|object| {
        let node = node.clone();
        let onpress = bench.callback(move |bench, ()| {
            let place = node.cast::<HtmlElement>().map(|it| it.get_bounding_client_rect());
            let at = place.map_or((0, 0), |it| (it.left() as i32, it.top() as i32));
            bench.leave_menu(part);
            bench.ui.write(|ui| {
                (ui.selected, ui.dialog) =
                    (Some(object.key().into()), Some(Dialog::Menu(object.key().into(), at)))
            });
        });
        Button::text("More actions…", onpress).html()
    });
    let onkeydown = bench.callback(move |bench, event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.stop_propagation();
            bench.leave_menu(part);
        }
    });
    let close = Button::icon("Close", Icon::Close, bench.callback(move |bench, ()| bench.leave_menu(part)));
    html! {
        <div class="bench-menu" ref={node} role="dialog" aria-label={title.clone()} tabindex="-1" {onkeydown}>
            <header><h2>{ title }</h2><span class="quiet small">{ tile.map(|it| it.note.clone()) }</span></header>
            { for view.findings_of(part).take(3).map(|it| html! { <p class="small">{ dot(it.mark) }{ &it.text }</p> }) }
            { for fields.into_iter().map(|field| html! { <FieldRow key={field.label} bench={bench.clone()} {part} field={field.clone()} /> }) }
            if gestures.is_empty() && more.is_none() { <p class="quiet">{ no_target_text(part) }</p> }
            <div class="actions-list">{ for gestures.iter().map(button) }{ for more }</div>
            { Button { class: "close", ..close }.html() }
        </div>
    }
}

/// Refused gestures come last, with their reasons. In a large lab, a gesture is tried only when it is chosen.
fn tried_gestures(bench: &Bench, part: Part) -> Vec<(Gesture, Option<Problem>)> {
    let mut all: Vec<_> = bench.lab.read(|lab| {
        let world = lab.session.world();
        let problem =
            |gesture: &Gesture| if is_large(world) { None } else { gesture.rehearse(&lab.session).err() };
        table::menu(world, lab.version(), part).iter().map(|it| (it.clone(), problem(it))).collect()
    });
    all.sort_by_key(|(_, problem)| problem.is_some());
    all
}

fn no_target_text(part: Part) -> &'static str {
    if part == Part::Shelf(Stock::Dvd) {
        "This part goes into a VM. Create a VM first."
    } else {
        "This part goes into a host. Add a host first."
    }
}

#[derive(Properties, PartialEq)]
struct FieldRowProps {
    bench: Bench,
    part: Part,
    field: Field,
}

/// The change is made when the focus leaves, or on Enter, which also closes the menu. A refused text stays, so that it can
/// be corrected.
#[component]
fn FieldRow(FieldRowProps { bench, part, field }: &FieldRowProps) -> Html {
    let (problem, input) = (use_state(|| None::<String>), use_node_ref());
    // Enter submits right after the change, before the problem is rendered.
    let is_refused = use_mut_ref(|| false);
    // The field is not controlled, because the menu is drawn again while time runs.
    use_effect_with((input.clone(), field.value.clone()), |(input, value)| {
        input.cast::<HtmlInputElement>().iter().for_each(|input| input.set_value(value));
    });
    let onchange = {
        let (part, label, problem, is_refused) = (*part, field.label, problem.setter(), is_refused.clone());
        bench.callback(move |bench, event: Event| {
            let text = crate::widget::form::value(&event);
            let field = bench
                .lab
                .read(|lab| fields::of(lab.session.world(), part))
                .into_iter()
                .find(|it| it.label == label);
            let changed = field.filter(|it| it.value != text.trim());
            let refusal = changed.and_then(|it| bench.try_to_perform(&it.set(part, &text)).err());
            is_refused.replace(refusal.is_some());
            problem.set(refusal.map(|it| it.sentence()));
        })
    };
    let onsubmit = {
        let part = *part;
        bench.callback(move |bench, event: SubmitEvent| {
            event.prevent_default();
            if !*is_refused.borrow() {
                bench.leave_menu(part);
            }
        })
    };
    html! {
        <form class="menu-field" {onsubmit}>
            <label>
                <span>{ field.label }</span>
                <input ref={input} class="field" {onchange} spellcheck="false" autocomplete="off" aria-invalid={problem.is_some().then_some("true")} />
            </label>
            if let Some(problem) = &*problem { <p class="small" role="alert">{ dot(Mark::Bad) }{ problem }</p> }
        </form>
    }
}

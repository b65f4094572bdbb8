//! The menu of a row. A submenu unfolds in place, so that it fits a phone too.

use std::rc::Rc;

use lab_shell::windows_view::manager::{Action, Item, MenuItem};
use web_sys::Element;
use yew::prelude::*;

use super::Source;
use crate::widget::icon::{Icon, icon};
use crate::widget::menu_keys::{focus_item, on_key};

/// Whose menu is open, and where in the window.
#[derive(Clone, PartialEq)]
pub(super) struct OpenMenu {
    pub item: Item,
    pub at: (i32, i32),
}

/// A button that opens the menu of an item below itself.
pub(super) fn button(label: &'static str, source: &Source, item: Item) -> Html {
    let onclick = source.onmenu.reform(move |event: MouseEvent| {
        let place = event.target_unchecked_into::<Element>().get_bounding_client_rect();
        OpenMenu { item: item.clone(), at: (place.left() as i32, place.bottom() as i32) }
    });
    html! { <button type="button" class="button dropdown" aria-haspopup="menu" {onclick}>{ label }{ icon(Icon::Chevron) }</button> }
}

#[derive(Properties, Clone, PartialEq)]
pub(super) struct MenuProps {
    pub items: Rc<Vec<MenuItem>>,
    pub onaction: Callback<Action>,
}

#[component]
pub(super) fn Menu(props: &MenuProps) -> Html {
    // The labels of the submenus that are open, the outermost first.
    let path = use_state_eq(Vec::<String>::new);
    let menu = use_node_ref();
    use_effect_with(menu.clone(), |menu| focus_item(menu, |at, _| at.unwrap_or(0)));
    if props.items.is_empty() {
        return html! { <p class="quiet manager-tip">{ "This row has no actions." }</p> };
    }
    let onkeydown = {
        let menu = menu.clone();
        Callback::from(move |event: KeyboardEvent| on_key(&event, &menu))
    };
    html! { <div ref={menu} role="menu" aria-label="Actions" {onkeydown}>{ items(&props.items, 0, &path, &props.onaction) }</div> }
}

fn items(
    all: &[MenuItem],
    depth: usize,
    path: &UseStateHandle<Vec<String>>,
    onaction: &Callback<Action>,
) -> Html {
    let item = |(at, MenuItem { label, action }): (usize, &MenuItem)| {
        // The menu is one tab stop.
        let is_first = depth == 0 && at == 0;
        let tabindex = if is_first { "0" } else { "-1" };
        let Action::Submenu(inner) = action else {
            let action = action.clone();
            let onclick = onaction.reform(move |_| action.clone());
            return html! { <button key={label.clone()} type="button" role="menuitem" class="offer" {tabindex} autofocus={is_first} {onclick}>{ label }</button> };
        };
        let is_open = path.get(depth) == Some(label);
        let onclick = {
            let (path, label) = (path.clone(), label.clone());
            Callback::from(move |_| {
                path.set(path[..depth].iter().cloned().chain((!is_open).then(|| label.clone())).collect())
            })
        };
        html! {
            <div key={label.clone()} role="none" class="menu-fold">
                <button type="button" role="menuitem" class="offer" aria-expanded={is_open.to_string()} {tabindex} autofocus={is_first} {onclick}>
                    { icon(Icon::Chevron) }{ label }
                </button>
                if is_open { <div role="group" aria-label={label.clone()}>{ items(inner, depth + 1, path, onaction) }</div> }
            </div>
        }
    };
    all.iter().enumerate().map(item).collect()
}

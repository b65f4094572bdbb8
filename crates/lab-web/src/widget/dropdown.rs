//! A button that opens a list below itself. The list is a popover, so no part of the page cuts it off, and Escape or a
//! click beside it closes it.

use web_sys::Element;
use yew::prelude::*;

use super::icon::{Icon, icon};
use crate::platform::dom;

pub(crate) struct Dropdown {
    /// The button's id is `NAME-all`, and so is the list's class. The list's id is `NAME-list`.
    pub name: &'static str,
    pub label: AttrValue,
    /// The accessible name of the list.
    pub about: &'static str,
    /// A button in it closes it.
    pub content: Html,
}

impl Dropdown {
    pub(crate) fn html(self) -> Html {
        let Dropdown { name, label, about, content } = self;
        let onopen = Callback::from(move |_: MouseEvent| _ = place_list(name));
        let onchoose = Callback::from(move |event: MouseEvent| {
            if matches!(event.target_unchecked_into::<Element>().closest("button"), Ok(Some(_))) {
                close_list(name);
            }
        });
        html! {
            <>
                <button type="button" id={button_id(name)} class="button dropdown" popovertarget={list_id(name)} onclick={onopen}>
                    { label }{ icon(Icon::Chevron) }
                </button>
                <div id={list_id(name)} class={classes!("dropdown-list", button_id(name))} popover="auto" role="group" aria-label={about} onclick={onchoose}>
                    { content }
                </div>
            </>
        }
    }
}

fn button_id(name: &str) -> String {
    format!("{name}-all")
}

fn list_id(name: &str) -> String {
    format!("{name}-list")
}

/// Tells the style sheet where the button's lower right corner is.
fn place_list(name: &str) -> Option<()> {
    let button = dom::by_id(&button_id(name))?.get_bounding_client_rect();
    let style = dom::by_id(&list_id(name))?.style();
    style.set_property("--button-bottom", &format!("{}px", button.bottom() as i32)).ok()?;
    style.set_property("--button-right", &format!("{}px", button.right() as i32)).ok()
}

fn close_list(name: &str) {
    // A dialog that opens now later restores the focus, so it must be on an element that stays visible.
    dom::focus_id(&button_id(name));
    // This call fails only if the list is already closed.
    let _ = dom::by_id(&list_id(name)).map(|list| list.hide_popover());
}

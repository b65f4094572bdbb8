//! DOM calls that Yew does not make. Styles are set by script, because the page's policy forbids `style` attributes.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Whether the page is shown as one column; the style sheet has the same number.
pub(crate) fn is_phone() -> bool {
    matches_media("(max-width: 760px)")
}

/// Whether a media query holds now.
pub(crate) fn matches_media(query: &str) -> bool {
    gloo::utils::window().match_media(query).ok().flatten().is_some_and(|query| query.matches())
}

/// The `html` element, whose attributes `boot.js` and the style sheets read too.
pub(crate) fn root() -> Element {
    gloo::utils::document_element()
}

/// An element of `index.html`. Tests of single widgets have none.
pub(crate) fn by_id(id: &str) -> Option<HtmlElement> {
    gloo::utils::document().get_element_by_id(id).map(JsCast::unchecked_into)
}

/// Shows or hides the element with this id.
pub(crate) fn set_visible(id: &str, is_shown: bool) {
    if let Some(element) = by_id(id) {
        element.set_hidden(!is_shown);
    }
}

/// Sets the text of the element with this id.
pub(crate) fn set_text(id: &str, text: &str) {
    if let Some(element) = by_id(id) {
        element.set_text_content(Some(text));
    }
}

/// Sets an attribute of the element with this id.
pub(crate) fn set_attribute(id: &str, name: &str, value: &str) {
    // This call fails only for an invalid name.
    let _ = by_id(id).map(|element| element.set_attribute(name, value));
}

/// Sets one CSS property of an element by script.
pub(crate) fn set_style(node: &NodeRef, property: &str, value: &str) {
    if let Some(element) = node.cast::<HtmlElement>() {
        // A property the browser does not know is ignored, as in a style sheet.
        let _ = element.style().set_property(property, value);
    }
}

/// Moves the focus to an element.
pub(crate) fn focus(node: &NodeRef) {
    if let Some(element) = node.cast::<Element>() {
        focus_element(element);
    }
}

/// Moves the focus to the element with this id.
pub(crate) fn focus_id(id: &str) {
    if let Some(element) = gloo::utils::document().get_element_by_id(id) {
        focus_element(element);
    }
}

/// Scrolls an element into view within its row.
pub(crate) fn scroll_into_row(id: &str) {
    if let Some(element) = gloo::utils::document().get_element_by_id(id) {
        let options = web_sys::ScrollIntoViewOptions::new();
        options.set_block(web_sys::ScrollLogicalPosition::Nearest);
        options.set_inline(web_sys::ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

fn focus_element(element: Element) {
    // SVG elements have the same method, so the cast is safe. It fails only for detached elements.
    let _ = element.unchecked_into::<HtmlElement>().focus();
}

/// Adds the style sheet that `index.html` announces under this name, once. Returns false if it did not arrive.
pub(crate) async fn load_styles(name: &str) -> bool {
    let id = format!("{name}-style");
    // A page that does not announce the sheet has it built in.
    let Some(tag) = by_id(&format!("{name}-sheet")) else { return true };
    let Some(link) = by_id(&id).map(Element::from).or_else(|| new_style(&id, &tag).ok()) else {
        return false;
    };
    if link.has_attribute("data-arrived") {
        return true;
    }
    let arrived = js_sys::Promise::new(&mut |resolve, _| {
        for event in ["load", "error"] {
            // Adding a listener cannot fail.
            let _ = link.add_event_listener_with_callback(event, &resolve);
        }
    });
    let how = wasm_bindgen_futures::JsFuture::from(arrived).await;
    let has_failed = how.is_ok_and(|event| event.unchecked_into::<web_sys::Event>().type_() == "error");
    // Remove a sheet that failed to load, so that the next call retries.
    if has_failed {
        link.remove();
    } else {
        set_attribute(&id, "data-arrived", "");
    }
    !has_failed
}

/// The link follows the tag that announces it, so the sheets keep their order whichever is asked for first.
fn new_style(id: &str, tag: &Element) -> Result<Element, wasm_bindgen::JsValue> {
    let link = gloo::utils::document().create_element("link")?;
    link.set_id(id);
    link.set_attribute("rel", "stylesheet")?;
    link.set_attribute("href", &tag.get_attribute("data-later").unwrap_or_default())?;
    tag.after_with_node_1(&link)?;
    Ok(link)
}

/// Shows one of the screens of `index.html`, and hides the others.
pub(crate) fn show_screen(shown: &str) {
    ["front", "lab", "sheet", "own", "figure", "planner"]
        .into_iter()
        .for_each(|id| set_visible(id, id == shown));
}

/// `Document::set_title` would add its binding to the first load.
pub(crate) fn edit_tab_title(edit: impl FnOnce(String) -> String) {
    if let Ok(Some(title)) = gloo::utils::document().query_selector("title") {
        title.set_text_content(Some(&edit(title.text_content().unwrap_or_default())));
    }
}

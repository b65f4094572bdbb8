//! Tests wait for conditions, never for fixed times, so a slow machine only takes longer.

use lab_web::platform::pump::wall_ms;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, HtmlElement};
use yew::scheduler;

use super::find;

/// A timeout long enough for any machine.
const LIMIT_MS: f64 = 180_000.0;

/// Waits for a condition. On timeout the test fails and prints what the page shows.
pub(super) async fn until(sentence: &str, is_so: impl Fn() -> bool) {
    wait_for(sentence, || is_so().then_some(())).await;
}

/// Waits until `look` returns a value.
pub(super) async fn wait_for<T>(sentence: &str, look: impl Fn() -> Option<T>) -> T {
    let began = wall_ms();
    loop {
        if let Some(found) = look() {
            return found;
        }
        assert!(wall_ms() - began < LIMIT_MS, "never seen: {sentence}\nseen instead: {}", visible_text());
        frame().await;
    }
}

/// Waits until this appears in the text or the markup.
pub(super) async fn says(root: &Element, wanted: &str) {
    until(&format!("{wanted:?}"), || words(root).contains(wanted) || root.inner_html().contains(wanted))
        .await;
}

/// Waits until there is such an element.
pub(super) async fn wait_for_element(root: &Element, selector: &str) -> HtmlElement {
    wait_for(selector, || find(root, selector)).await
}

/// The element's text.
pub(super) fn words(root: &Element) -> String {
    root.text_content().unwrap_or_default()
}

/// Waits for the next animation frame. Earlier frame requests have run by then.
pub(super) async fn frame() {
    let drawn = js_sys::Promise::new(&mut |resolve, _| {
        gloo::utils::window().request_animation_frame(&resolve).expect("a window has frames");
    });
    JsFuture::from(drawn).await.expect("a frame comes");
}

/// Waits for immediate effects: store notifications, size measurements and Yew's renders. Use [`until`] for
/// fetches and long jobs.
pub(super) async fn settle() {
    for _ in 0..2 {
        frame().await;
        scheduler::flush().await;
    }
}

/// The open dialog, or what was put on the page last.
fn visible_text() -> String {
    let body = gloo::utils::body();
    let shown = find(&body, "dialog[open]").map(Element::from).or(body.last_element_child());
    shown.map_or_else(String::new, |shown| words(&shown).chars().take(1_500).collect())
}

//! The page's assumptions about the browser, with fallbacks. `www/boot.js` checks the requirements for
//! starting.

use std::cell::Cell;
use std::time::Duration;

use gloo::events::EventListener;
use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

/// Long enough for the browser to paint.
pub(crate) const FRAME: Duration = Duration::from_millis(16);

/// Asks the browser, once, not to delete what this site stores. Firefox would prompt the user in the
/// middle of their work, so it is not asked (MDN, "Storage quotas and eviction criteria").
pub(crate) fn ask_to_persist() {
    thread_local!(static IS_ASKED: Cell<bool> = const { Cell::new(false) });
    let is_firefox = || gloo::utils::window().navigator().user_agent().is_ok_and(|it| it.contains("Firefox"));
    if !IS_ASKED.replace(true) && !is_firefox() {
        yew::platform::spawn_local(async { drop(call_navigator("storage", "persist", "").await) });
    }
}

/// Puts a text on the clipboard; returns whether the browser allowed it.
pub(crate) async fn copy(text: &str) -> bool {
    call_navigator("clipboard", "writeText", text).await.is_ok()
}

/// Calls `navigator.service.method(argument)`. Over plain HTTP the services are missing, and in a frame they may
/// refuse (MDN, "Features restricted to secure contexts").
async fn call_navigator(service: &str, method: &str, argument: &str) -> Result<JsValue, JsValue> {
    let service = Reflect::get(&gloo::utils::window().navigator(), &service.into())?;
    let method: Function = Reflect::get(&service, &method.into())?.dyn_into()?;
    JsFuture::from(Promise::resolve(&method.call1(&service, &argument.into())?)).await
}

/// Whether `www/sw.js` answers this page's requests.
pub(crate) fn has_service_worker() -> bool {
    let workers = Reflect::get(&gloo::utils::window().navigator(), &"serviceWorker".into());
    workers.and_then(|workers| Reflect::get(&workers, &"controller".into())).is_ok_and(|it| it.is_truthy())
}

/// The body of the host's answer, whatever its status. The request starts before the future is polled.
pub(crate) fn fetch_text(address: &str) -> impl Future<Output = Option<String>> + use<> {
    let response = JsFuture::from(gloo::utils::window().fetch_with_str(address));
    async move {
        let response: web_sys::Response = response.await.ok()?.unchecked_into();
        JsFuture::from(response.text().ok()?).await.ok()?.as_string()
    }
}

/// Whether the page is shown inside another one. That page may forbid downloads, and the browser then drops a
/// file silently (<https://html.spec.whatwg.org/multipage/links.html#downloading-resources>).
pub(crate) fn is_framed() -> bool {
    let window = gloo::utils::window();
    window.parent().ok().flatten().is_some_and(|parent| parent != window)
}

/// Yields to the browser for this long. In a hidden tab, timers fire once a second or once a minute
/// (<https://developer.chrome.com/blog/timer-throttling-in-chrome-88>); a message arrives at once.
pub(crate) async fn yield_for(how_long: Duration) {
    if !gloo::utils::document().hidden() {
        return yew::platform::time::sleep(how_long).await;
    }
    let window = gloo::utils::window();
    let mut listener = None;
    let received = Promise::new(&mut |resolve, _| {
        listener = Some(EventListener::once(&window, "message", move |_| {
            // This call cannot fail: a promise may be resolved at any time.
            let _ = resolve.call0(&JsValue::NULL);
        }));
    });
    if window.post_message(&JsValue::NULL, "*").is_ok() {
        // This promise is never rejected.
        let _ = JsFuture::from(received).await;
    }
    drop(listener);
}

//! Messages to and from a page that embeds the lab. `docs/how-to/embed.md` lists them.

use std::time::Duration;

use gloo::events::EventListener;
use js_sys::{Array, Object, Reflect};
use lab_lessons::FirstAnswer;
use lab_session::link::Sharing;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Window};

use super::lab::Lab;
use super::page::Page;
use super::route::{self, Route};
use crate::platform::browser;
use crate::platform::switches::{is_set, switch};

/// The only panels to show, if the address names any.
pub(crate) fn panels() -> Option<Vec<&'static str>> {
    let known = |name: &str| lab_lessons::PANELS.into_iter().find(|panel| *panel == name.trim());
    Some(switch("panels")?.split(',').filter_map(known).collect())
}

/// The page around the lab, if it has asked for messages. The host limits who may frame it with `frame-ancestors`.
fn embedding_window() -> Option<Window> {
    gloo::utils::window().parent().ok()?.filter(|_| browser::is_framed() && is_set("ui", "embed"))
}

/// Sends the state of the run.
pub(crate) fn post(kind: &str, lab: &Lab, link: &str) {
    let Some(parent) = embedding_window() else { return };
    let mut fields: Vec<(&str, JsValue)> = vec![
        ("wolfpack", 1.into()),
        ("type", kind.into()),
        ("link", link.into()),
        ("running", lab.is_running.into()),
    ];
    if let Some(score) = lab.lesson.as_ref().and_then(|lesson| lesson.score(&lab.session)) {
        let (points, of) = score.points;
        fields.extend([
            ("points", points.into()),
            ("of", of.into()),
            ("lost", score.lost.into()),
            ("done", score.is_done.into()),
            ("work", score.work.into()),
            ("answers", score.answers.iter().map(answer_message).collect::<Array>().into()),
        ]);
    }
    // This call cannot fail for a plain object.
    let _ = parent.post_message(&js_object(&fields), "*");
}

/// Messages count from 1.
fn answer_message(&FirstAnswer { step, choice, right }: &FirstAnswer) -> Object {
    js_object(
        &[("step", step), ("choice", choice), ("right", right)].map(|(name, at)| (name, (at + 1).into())),
    )
}

fn js_object(fields: &[(&str, JsValue)]) -> Object {
    let object = Object::new();
    fields.iter().for_each(|(name, value)| drop(Reflect::set(&object, &(*name).into(), value)));
    object
}

/// Starts handling messages from the parent page.
pub(crate) fn listen(page: Page) {
    let Some(parent) = embedding_window() else { return };
    let listener = EventListener::new(&gloo::utils::window(), "message", move |event| {
        let event: &MessageEvent = event.unchecked_ref();
        if event.source().is_some_and(|source| Object::is(&source, &parent)) {
            on_message(&page, &event.data());
        }
    });
    listener.forget();
}

fn on_message(page: &Page, message: &JsValue) {
    let field = |name: &str| {
        Reflect::get(message, &name.into()).ok().and_then(|it| it.as_string()).unwrap_or_default()
    };
    match field("type").as_str() {
        "open" => route::navigate(&Route::parse(field("link").rsplit('#').next().unwrap_or_default())),
        order @ ("run" | "pause") => page.lab.write(|lab| lab.is_running = order == "run"),
        "check" => yew::platform::spawn_local(answer_check(page.clone())),
        _ => (),
    }
}

/// A lesson's preview has neither a link nor points, so the answer waits for the lesson.
async fn answer_check(page: Page) {
    while page.lab.read(Lab::is_preview) {
        yew::platform::time::sleep(Duration::from_millis(200)).await;
    }
    let link = page.link(Sharing { has_all_branches: true, has_real_names: false }).unwrap_or_default();
    page.lab.read(|lab| post("checked", lab, &link));
}

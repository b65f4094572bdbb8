//! Shows the page of a figure, and opens a figure's run in the lab.

use std::cell::Cell;

use gloo::events::EventListener;
use yew::{AppHandle, Callback};

use super::parts;
use crate::features::figure::OpenInLab;
use crate::features::figure::page::{FigurePage, PageProps};
use crate::platform::dom;
use crate::state::route::{self, Route};
use crate::widget::button::Reason;

thread_local! { static SHOWN: Cell<Option<(AppHandle<FigurePage>, EventListener)>> = const { Cell::new(None) }; }

pub(super) fn show(fragment: String) {
    close_figure();
    dom::show_screen("figure");
    let Some(root) = dom::by_id("figure") else { return };
    let props = PageProps { fragment, open: open_in_lab() };
    let page = yew::Renderer::<FigurePage>::with_root_and_props(root.into(), props).render();
    // Another figure replaces this one. Behind any other page, it must not go on playing.
    let leave = EventListener::new(&gloo::utils::window(), "hashchange", |_| {
        if !matches!(route::current(), Route::Figure(_)) {
            yew::platform::spawn_local(async { close_figure() });
        }
    });
    SHOWN.set(Some((page, leave)));
}

fn close_figure() {
    if let Some((page, _)) = SHOWN.take() {
        page.destroy();
    }
}

/// The run opens by its link, like any other.
pub(super) fn open_in_lab() -> OpenInLab {
    Callback::from(|(session, onfailure): (_, Callback<String>)| {
        yew::platform::spawn_local(async move {
            let encode = parts::encode().await.map_err(|error| Reason::from(error).fact.to_string());
            match encode.and_then(|encode| encode(&session)) {
                Ok(link) => route::navigate(&Route::parse(&link)),
                Err(why) => onfailure.emit(why),
            }
        });
    })
}

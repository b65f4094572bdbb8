//! Shows a lesson from its opening, and lets the real lesson take over when the interpreter has arrived.

use std::rc::Rc;

use yew::Callback;

use super::parts::{self, LoadFailed};
use crate::features::lesson::{PreviewState, open_preview};
use crate::platform::{browser, dom};
use crate::state::autosave::saved_lessons;
use crate::state::opening::EnterLab;
use crate::state::page::current_page;
use crate::state::route::Route;
use crate::widget::button::Reason;

/// Shows the preview's lab.
pub(super) type Show = Box<dyn FnOnce(EnterLab)>;

/// Fetches what the preview of the lesson at this address needs. `None` if it has none, or the lesson is better opened
/// whole: a stored attempt may have to be continued, and a browser that keeps the site has the interpreter at hand.
pub(super) async fn fetch(route: &Route) -> Option<Show> {
    if !saved_lessons().is_empty() || browser::has_service_worker() {
        return None;
    }
    match route {
        Route::Lesson(address) => {
            let (name, variant) = address.split_once('/').unwrap_or((address, "1"));
            let index = variant.parse::<usize>().ok()?.checked_sub(1)?;
            let file = browser::fetch_text(&file_of(name)?);
            parts::preview().await.ok()?(route, file.await?.split('\n').nth(index)?)
        }
        Route::Link(link) => {
            // Whether or not the link has an opening, its lesson needs the stage.
            yew::platform::spawn_local(async { _ = parts::preview().await });
            let line = parts::opening_in_link().await.ok()?(link)?;
            parts::preview().await.ok()?(route, &line)
        }
        _ => None,
    }
}

/// The address of a course lesson's openings. Only the published site has them; see [`write_openings`].
fn file_of(name: &str) -> Option<String> {
    let folder = dom::by_id("boot")?.get_attribute("data-openings")?;
    let is_plain = name.bytes().all(|letter| letter.is_ascii_alphanumeric() || letter == b'-');
    is_plain.then(|| format!("{folder}{name}.txt"))
}

/// Calls `write` with the name and the text of each file of openings.
pub async fn write_openings(write: impl Fn(&str, &str)) {
    if let Ok(openings) = parts::openings().await {
        openings().iter().for_each(|(name, text)| write(name, text));
    }
}

pub(super) fn prepare(route: &Route, line: &str) -> Option<Show> {
    let (lab, preview) = open_preview(route, line)?;
    Some(Box::new(move |enter| {
        enter(lab);
        follow(preview);
    }))
}

fn follow(preview: Rc<PreviewState>) {
    let Some(page) = current_page() else { return };
    preview.show_failure(&page, None);
    yew::platform::spawn_local(async move {
        let failure = match parts::take_over().await {
            Ok(take_over) => take_over(&page, &preview).err().map(|reason| (reason, None)),
            Err(LoadFailed) => {
                let preview = preview.clone();
                let reason = Reason {
                    fact: "The rest of the lesson could not be loaded, so your work is not checked or saved yet."
                        .into(),
                    ..LoadFailed.into()
                };
                Some((reason, Some(Callback::from(move |()| follow(preview.clone())))))
            }
        };
        preview.show_failure(&page, failure);
    });
}

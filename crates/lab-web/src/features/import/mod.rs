//! The user's own cluster: its files, plan and incident, and incidents to practise on.
//!
//! The state outlives the page, so that the files are still there after a visit to the lab. It is never
//! written to storage.
//!
//! The browser holds the files, and all of them are read again when one is added or removed. The imported lab is handed
//! over as a session at `#imported`, so that no real name enters the browser's history. Its start is `Preset::Imported`,
//! so a shared link gets neutral names.

mod exercise;
mod files;
mod for_plan;
mod incident;
mod incidents;
mod jobs;
mod log;
mod page;
mod pager;
mod plan;
mod reading;

use lab_import::{Findings, Source};
use lab_session::Session;
use yew::prelude::*;

pub(crate) use self::for_plan::answer_plan;
use crate::platform::dom;
use crate::state::lab::Lab;
use crate::state::opening::EnterLab;
use crate::state::places::SitePage;
use crate::state::route::{self, ImportPage, Route, Subpage};
use crate::state::store::{Store, use_watch};
use crate::widget::button::{Button, Weight};
use crate::widget::form;

#[derive(Default)]
struct State {
    shown: Option<ImportPage>,
    enter: Option<EnterLab>,
    import: page::Import,
    autopsy: Option<exercise::Autopsy>,
    pages: pager::Pages,
    /// The result of the last attempt to save a file.
    saved: Option<Result<String, String>>,
    /// The id of the element to focus after the next render.
    focus: std::cell::Cell<Option<&'static str>>,
}

thread_local! { static STATE: Store<State> = Store::new(State::default()); }

/// Draws a page in place of the last one.
pub(crate) fn show(subpage: Subpage, enter: EnterLab) {
    let (Subpage::ImportPage(own), Some(root)) = (subpage, dom::by_id("own")) else { return };
    let before = write_state(|state| {
        (state.enter, state.saved) = (Some(enter), None);
        state.focus.set(Some("own-title"));
        state.shown.replace(own)
    });
    match own {
        ImportPage::Import => {
            crate::state::imported::mark_stale();
            page::start_pending_work();
        }
        ImportPage::Autopsy(seed) => exercise::begin(seed),
    }
    crate::platform::dom::show_screen("own");
    gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
    if before.is_none() {
        files::listen();
        yew::Renderer::<Frame>::with_root(root.into()).render();
    }
}

#[component]
fn Frame() -> Html {
    use_watch(STATE.with(Store::clone), Box::new(|_| true));
    use_effect(|| read_state(|state| state.focus.take()).into_iter().for_each(dom::focus_id));
    let (title, body) = read_state(|state| match state.shown {
        None | Some(ImportPage::Import) => ("Import your cluster".to_owned(), page::view(state)),
        Some(ImportPage::Autopsy(seed)) => (format!("Autopsy of incident {seed}"), exercise::view(state)),
    });
    let shown = read_state(|state| state.shown).unwrap_or(ImportPage::Import);
    let has_log = read_state(|state| state.shown == Some(ImportPage::Import) && state.import.has_log());
    html! {
        <>
            { SitePage::of(Subpage::ImportPage(shown)).header() }
            <div class={classes!("front", "sheet", "own", has_log.then_some("is-wide"))}>
                <main><h1 id="own-title" tabindex="-1">{ title.clone() }</h1><div key={title} class="stack">{ body }</div></main>
            </div>
        </>
    }
}

fn read_state<R>(at: impl FnOnce(&State) -> R) -> R {
    STATE.with(Store::clone).read(at)
}

fn write_state<R>(how: impl FnOnce(&mut State) -> R) -> R {
    STATE.with(Store::clone).write(how)
}

/// The run is handed over as it is: a link would put the names of real servers into the browser's history.
fn open_lab(session: Session) {
    if let Some(enter) = write_state(|state| state.enter.take()) {
        // Otherwise it would replace the last such lab among the saved runs.
        crate::state::autosave::tab::remove(&Route::Imported);
        route::navigate(&Route::Imported);
        enter(Lab::with_session(session, &Route::Imported));
    }
}

fn button(label: &str, press: impl Fn() + 'static) -> Button {
    Button::text(label.to_owned(), Callback::from(move |()| press()))
}

fn primary(button: Button) -> Html {
    Button { weight: Weight::Primary, ..button }.html()
}

fn switch(button: Button, is_on: bool) -> Html {
    Button { pressed: Some(is_on), ..button }.html()
}

fn search(label: &'static str, text: &str, set_query: fn(&mut State, String)) -> Html {
    let oninput = move |event: InputEvent| {
        write_state(|state| {
            state.pages.clear();
            set_query(state, form::value(&event));
        });
    };
    html! { <input class="field" type="search" aria-label={label} placeholder={label} value={text.to_owned()} {oninput} /> }
}

/// Sentences under a heading, if there are any.
fn points(title: &str, sentences: &[String]) -> Html {
    html! {
        if !sentences.is_empty() {
            <div><h3>{ title }</h3><ul class="points">{ for sentences.iter().map(|it| html! { <li>{ it }</li> }) }</ul></div>
        }
    }
}

fn source_text(findings: &Findings, source: &Source) -> String {
    place_text(findings, source.file, source.line)
}

fn place_text(findings: &Findings, file: usize, line: u32) -> String {
    format!("{}, line {line}", findings.files.get(file).map_or("", |file| &file.name))
}

/// File and line number, which unfold to the line.
fn cite(findings: &Findings, source: &Source) -> Html {
    html! { <details class="origin"><summary>{ source_text(findings, source) }</summary><code>{ &source.text }</code></details> }
}

fn save(name: &str, text: &str) {
    let saved = form::save(name, text.as_bytes());
    write_state(|state| state.saved = Some(saved));
}

fn save_outcome(state: &State) -> Html {
    form::outcome(state.saved.as_ref().unwrap_or(&Ok(String::new())))
}

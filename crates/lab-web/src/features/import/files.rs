//! File input, and the list that shows how each file was read.

use gloo::events::{EventListener, EventListenerOptions};
use lab_import::FileReport;
use wasm_bindgen::JsCast;
use web_sys::{DataTransfer, Element, File, FileList, HtmlInputElement};
use yew::prelude::*;

use super::page::Import;
use super::reading::{InputFile, read};
use super::{button, write_state};
use crate::state::route::{self, ImportPage, Route, Subpage};
use crate::widget::button::Button;
use crate::widget::form::value;
use crate::widget::icon::Icon;
use crate::widget::status::{Mark, dot};
use crate::widget::upload;

/// The whole window accepts drops, because a file dropped outside a target would replace the page.
pub(super) fn listen() {
    for (name, carrier) in
        [("dragover", None), ("drop", Some("dataTransfer")), ("paste", Some("clipboardData"))]
    {
        let on_event = move |event: &Event| {
            if route::current() == Route::Subpage(Subpage::ImportPage(ImportPage::Import))
                && carrier.is_none_or(|carrier| receive_transfer(event, carrier).is_some())
            {
                event.prevent_default();
            }
        };
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(&gloo::utils::window(), name, options, on_event).forget();
    }
}

/// Takes the files or the text of an event, unless it is text for a field.
fn receive_transfer(event: &Event, carrier: &str) -> Option<()> {
    let data: DataTransfer = js_sys::Reflect::get(event, &carrier.into()).ok()?.dyn_into().ok()?;
    match data.files().filter(|list| list.length() > 0) {
        Some(list) => add_files(&list),
        None if event.target_dyn_into::<Element>()?.matches("textarea, .field").ok()? => return None,
        None => add_text(&data.get_data("text/plain").ok()?),
    }
    Some(())
}

fn add_files(list: &FileList) {
    read(|files| append(files, upload::files_of(list)));
}

pub(super) fn append(files: &mut Vec<InputFile>, chosen: Vec<File>) {
    files.retain(|file| !file.is_example);
    files.extend(chosen.into_iter().map(|file| InputFile::new(file.name(), file.into())));
}

fn add_text(text: &str) {
    if text.trim().is_empty() {
        return write_state(|state| state.import.error = "There is no text to read. Paste it first.".into());
    }
    read(|files| {
        files.retain(|file| !file.is_example);
        let mut names = (1..=files.len() + 1).map(|number| format!("Pasted text {number}"));
        let name = names.find(|name| files.iter().all(|file| file.name != *name));
        files.push(InputFile::text(name.unwrap_or_default(), text));
    });
}

fn try_example() {
    let example = lab_rehearsal::example_files().into_iter();
    read(|files| {
        *files = example
            .map(|(name, text)| InputFile { is_example: true, ..InputFile::text(name, &text) })
            .collect()
    });
}

pub(super) fn view(import: &Import) -> Html {
    let onchange = |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        input.files().iter().for_each(add_files);
        // So that the same file can be chosen again.
        input.set_value("");
    };
    let is_empty = import.files.is_empty();
    let heading = match import.files.first() {
        None => "Drop your files here",
        Some(file) if file.is_example => "Files of a simulated example",
        Some(_) => "Your files",
    };
    html! {
        <div class={classes!("own-intake", is_empty.then_some("is-empty"))}>
            <section class="card stack own-drop">
                <h2 id="own-files" tabindex="-1">{ heading }</h2>
                if is_empty {
                    <p class="quiet">{ "Add PowerShell output (text, CSV, JSON or XML), exported events, cluster.log, a validation report, or a ZIP of these. You can add several files at once, in any order." }</p>
                } else {
                    <ul class="own-files">{ for import.findings.files.iter().enumerate().map(|(at, report)| file(report, import.files.iter().find(|it| it.report == at))) }</ul>
                }
                <div class="own-tools">
                    <label class={classes!("button", "upload", is_empty.then_some("primary"))}>{ "Choose files…" }<input type="file" multiple=true {onchange} /></label>
                    { super::switch(button("Paste text", toggle_paste), import.pasted.is_some()) }
                    { if is_empty { button("Try an example", try_example).html() } else { button("Remove all", || read(Vec::clear)).html() } }
                </div>
                { for import.pasted.as_deref().map(paste_field) }
            </section>
            { render_collector_help() }
        </div>
    }
}

fn toggle_paste() {
    write_state(|state| {
        state.import.pasted = state.import.pasted.is_none().then(String::new);
        state.focus.set(Some("own-paste"));
    });
}

fn paste_field(text: &str) -> Html {
    let oninput = |event: InputEvent| write_state(|state| state.import.pasted = Some(value(&event)));
    let take = || {
        add_text(
            &write_state(|state| state.import.pasted.take_if(|it| !it.trim().is_empty())).unwrap_or_default(),
        )
    };
    html! {
        <>
            <textarea id="own-paste" class="field mono" rows="6" wrap="off" spellcheck="false" aria-label="Text from a console" placeholder="The output of Get-ClusterNode, Get-VM, Get-WinEvent…" value={text.to_owned()} {oninput} />
            <div>{ button("Read this text", take).html() }</div>
        </>
    }
}

/// A member of an archive has no `input`, and is removed with its archive.
fn file(report: &FileReport, input: Option<&InputFile>) -> Html {
    let remove = input.map(|input| {
        let blob = input.blob.clone();
        let onpress = Callback::from(move |()| read(|files| files.retain(|file| file.blob != blob)));
        Button::icon(format!("Remove {}", report.name), Icon::Close, onpress).html()
    });
    let reads: Vec<String> = report.described().map(|(what, how)| format!("{what}: {how}")).collect();
    html! {
        <li class={classes!(input.is_none().then_some("is-member"))}>
            { dot(if report.problem.is_some() { Mark::Bad } else { Mark::Ok }) }
            <p>
                <strong>{ &report.name }</strong>{ " " }
                if let Some(problem) = &report.problem { <span class="own-problem" role="alert">{ problem }</span> }
                else { <span class="quiet small">{ reads.join(" · ") }</span> }
            </p>
            { for remove }
        </li>
    }
}

fn render_collector_help() -> Html {
    html! {
        <section class="card stack">
            <h2>{ "Everything in one file" }</h2>
            <p>{ "Run the collector on one node. It reads the cluster’s settings, quorum, nodes, networks, volumes, roles, VMs and recent events, and writes one JSON file. It changes nothing and sends nothing." }</p>
            <div class="own-tools">
                <a class="button" href="docs/scripts/Get-ClusterInventory.ps1" download="Get-ClusterInventory.ps1">{ "Save the collector" }</a>
                <a href="docs/how-to/import.html#collect-the-data" target="_blank">{ "How to run it" }</a>
            </div>
        </section>
    }
}

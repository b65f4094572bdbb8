//! The console in the dock, and the editor for its scripts.
//!
//! The prompt and the log come with the picture. `shell` and `editor`, and what only they use, come with the
//! interpreter, so this file reaches them only through its properties.
//!
//! The console prints a script's output after each slice, and offers its files and tables when it ends. A script that
//! asks a question is suspended until the answer arrives. `build.rs` compiles the sample scripts into a separate part.

mod colours;
pub(crate) mod editor;
mod entry;
mod field;
mod file;
mod grid;
mod history;
mod indent;
mod kept;
mod log;
mod offers;
mod output;
mod record;
pub(crate) mod runner;
pub(crate) mod shell;
mod tables;
pub mod view;

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use self::offers::Complete;
use self::runner::{Load, Runner};
use self::shell::SAMPLE_NAMES;
use self::view::ConsoleView;
use crate::state::console::{ConsoleShell, LineKind};
use crate::state::lab::{Lab, use_lab};
use crate::state::store::{Store, use_store};
use crate::state::ui::UiState;
use crate::widget::upload::{self, Files};

const NO_SAMPLE: &str = "The sample could not be loaded. Check the connection and choose it again.";
const NOT_OPENED: &str =
    "The console could not be loaded, so nothing was opened. Check the connection and try again.";

/// Takes files that were dropped on the console or chosen there.
pub(crate) type OpenFiles = fn(&Runner, Files<Vec<u8>>);

#[derive(Properties, Clone, PartialEq)]
pub(crate) struct ConsoleProps {
    pub load_shell: Load<Box<dyn ConsoleShell>>,
    pub load_samples: Load<&'static [&'static str]>,
    pub load_open_files: Load<OpenFiles>,
}

#[component]
pub(crate) fn ConsolePanel(props: &ConsoleProps) -> Html {
    let runner = use_runner(&props.load_shell);
    let Runner { lab, ui, .. } = runner.clone();
    let (lines, prompt) = use_lab((), |lab, ()| (lab.console.lines(), lab.console.prompt()));
    let (question, proposal) =
        use_lab((), |lab, ()| (lab.console.question.clone(), lab.console.proposal.clone()));
    let is_closed = use_store((), |ui: &UiState, ()| ui.is_console_closed());
    let onsubmit = use_callback(runner.clone(), |text: String, runner| {
        runner.run(runner.lab.read(|lab| lab.console.request(text)));
    });
    let onfocus = use_callback(runner.clone(), |(), runner| runner.load_shell_once());
    let onproposed = lab.callback(move |lab, ()| lab.console.proposal = None);
    let unsent = lab.read(|lab| lab.console.unsent.clone());
    let onedit = use_callback(runner.clone(), |text: String, runner| {
        if !text.is_empty() {
            runner.open_dock();
        }
        runner.lab.write(|lab| lab.console.unsent = text);
    });
    let onescape = ui.callback(|ui, ()| ui.close_dock());
    let onread = open_files(runner.clone(), props.load_open_files.clone());
    let tools = html! {
        <>
            <button type="button" class="button" onclick={ui.callback(|ui, _| ui.open("editor"))}>{ "Editor" }</button>
            { upload::button("Open script…", true, onread.clone()) }
            { samples(open_sample(runner, props.load_samples.clone())) }
        </>
    };
    let complete = completer(lab.clone());
    let is_incomplete = Callback::from(move |text: String| lab.read(|lab| lab.console.is_incomplete(&text)));
    let view = html! { <ConsoleView {lines} {prompt} {question} {onfocus} {onsubmit} {complete} {is_incomplete} {proposal} {onproposed} {unsent} {onedit} {tools} {is_closed} {onescape} /> };
    upload::drop_zone("console-drop", onread, view)
}

#[hook]
fn use_runner(load_shell: &Load<Box<dyn ConsoleShell>>) -> Runner {
    Runner {
        lab: use_context().expect("the page provides the lab"),
        ui: use_context().expect("the page provides the UI state"),
        load_shell: load_shell.clone(),
    }
}

fn completer(lab: Store<Lab>) -> Complete {
    Callback::from(move |(text, caret): (String, usize)| {
        lab.read(|lab| lab.console.complete(&text, caret, &lab.session))
    })
}

fn open_files(runner: Runner, load: Load<OpenFiles>) -> Callback<Files<Vec<u8>>> {
    Callback::from(move |files| {
        let (runner, loading) = (runner.clone(), load.emit(()));
        runner.open_dock();
        yew::platform::spawn_local(async move {
            match loading.await {
                Some(open) => open(&runner, files),
                None => runner.lab.write(|lab| lab.console.announce(LineKind::Error, NOT_OPENED)),
            }
        });
    })
}

/// Puts the sample with a number into the prompt.
fn open_sample(runner: Runner, load: Load<&'static [&'static str]>) -> Callback<usize> {
    Callback::from(move |number: usize| {
        let (lab, loading) = (runner.lab.clone(), load.emit(()));
        runner.open_dock();
        yew::platform::spawn_local(async move {
            let samples = loading.await;
            lab.write(|lab| match samples {
                Some(texts) => lab.console.propose_sample(SAMPLE_NAMES[number], texts[number]),
                None => lab.console.announce(LineKind::Error, NO_SAMPLE),
            });
        });
    })
}

fn samples(onchoose: Callback<usize>) -> Html {
    let onchange = Callback::from(move |event: Event| {
        let list: HtmlSelectElement = event.target_unchecked_into();
        SAMPLE_NAMES.iter().position(|name| *name == list.value()).inspect(|number| onchoose.emit(*number));
        list.set_value("");
    });
    html! {
        <select class="button samples" aria-label="Samples" {onchange}>
            <option value="" selected=true>{ "Samples" }</option>
            { for SAMPLE_NAMES.iter().map(|name| html! { <option value={*name}>{ *name }</option> }) }
        </select>
    }
}

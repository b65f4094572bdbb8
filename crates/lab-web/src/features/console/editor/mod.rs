//! The editor for scripts. It runs them in the console, which shows their output.
//!
//! The editor is a plain textarea, which supports input methods and screen readers. Its colours come from
//! `lab-script/src/highlight.rs`. A JavaScript editor library would need a second PowerShell grammar, and its own bundle in
//! both the site and the one-file lab.

mod actions;
mod call;
mod code;
mod form;
pub(super) mod marks;
mod paint;
pub(super) mod scripts;
mod toolbar;
mod undo;

use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

pub(crate) use self::actions::open_files_at_prompt;
pub(super) use self::actions::{is_script, show_place};
use self::code::{Code, KEYS_ID};
use self::form::Form;
use self::marks::{Kind, Mark, Place};
pub(crate) use self::scripts::watch_other_tabs;
use self::scripts::{Script, ScriptDialog, Scripts};
use self::toolbar::{RunOn, toolbar};
use super::entry::claim_key;
use super::runner::{Load, Runner};
use super::shell::{SAMPLE_NAMES, SAMPLE_TEXTS};
use super::{completer, samples, use_runner};
use crate::state::console::ConsoleShell;
use crate::state::lab::use_lab;
use crate::state::store::use_watch;
use crate::widget::button::{Button, Weight};
use crate::widget::dialog::Modal;
use crate::widget::upload;

/// The syntax is checked once typing has paused this long.
const PAUSE_MS: u32 = 500;
const KEYS: &str = "Tab completes or indents. To leave the editor, press Esc and then Tab.";
const UNKEPT: &str = "Save your scripts, or a reload will lose them. They exceed 500 kB in total, or the browser's storage is full or turned off.";

#[derive(Properties, PartialEq)]
pub(crate) struct EditorProps {
    pub load_shell: Load<Box<dyn ConsoleShell>>,
}

#[component]
pub(crate) fn Editor(props: &EditorProps) -> Html {
    let runner = use_runner(&props.load_shell);
    let scripts = scripts::store().read(Scripts::clone);
    use_watch(
        scripts::store(),
        Box::new({
            let shown = scripts.clone();
            move |now: &Scripts| *now != shown
        }),
    );
    let script = scripts.shown();
    let node = use_node_ref();
    // Completion needs the shell, and each lab has its own.
    let lab = use_lab((), |lab, ()| lab.stamp().0);
    use_effect_with(lab, {
        let runner = runner.clone();
        move |_| runner.load_shell_once()
    });
    use_keys(&runner, &node);
    let syntax_error = use_syntax_error(script);
    let marks = use_memo(
        (syntax_error, scripts.marks.clone(), script.name.clone(), script.text.clone()),
        |(error, marks, name, text)| marks::in_script(error.iter().chain(marks.iter()), name, text),
    );
    let onread = use_callback(runner.clone(), |files, runner| drop(actions::open_files(runner, files)));
    let onfocusout = use_callback(runner.clone(), |_: FocusEvent, runner| actions::leave(runner));
    let view = html! {
        <>
            { toolbar(&runner, &scripts, &node, onread.clone()) }
            <div class="editor-body" {onfocusout}>
                <Code key={script.id} script={script.clone()} marks={marks.clone()} node={node.clone()} wants_focus={scripts.wants_focus} complete={completer(runner.lab.clone())} />
            </div>
            if script.text.is_empty() { { empty_state() } }
            { render_status(&scripts, &marks) }
            // The page's shortcuts know only its own dialogs.
            <div onkeydown={|event: KeyboardEvent| _ = claim_key(&event)}>{ dialog(&runner, &scripts) }</div>
        </>
    };
    upload::drop_zone("editor", onread, view)
}

#[hook]
fn use_syntax_error(script: &Script) -> Option<Mark> {
    let found = use_state_eq(|| None);
    let setter = found.setter();
    use_effect_with((script.name.clone(), script.text.clone()), move |(name, text)| {
        let (name, text) = (Rc::from(name.as_str()), text.clone());
        let timer = Timeout::new(PAUSE_MS, move || setter.set(syntax_error(name, text)));
        move || drop(timer)
    });
    (*found).clone()
}

fn syntax_error(name: Rc<str>, text: Rc<str>) -> Option<Mark> {
    let error = actions::outline(&text).err()?;
    let message = [Some(error.message), error.hint].into_iter().flatten().collect::<Vec<_>>().join(" ");
    Some(Mark { kind: Kind::Error, message, place: Place::new(name, text, error.span?)? })
}

/// F5 and F8 work wherever the focus is while the editor is in sight, because F5 would otherwise reload the page.
#[hook]
fn use_keys(runner: &Runner, node: &NodeRef) {
    use_effect_with((runner.clone(), node.clone()), |(runner, node)| {
        let (runner, node) = (runner.clone(), node.clone());
        let options = EventListenerOptions { passive: false, ..EventListenerOptions::run_in_capture_phase() };
        let listener =
            EventListener::new_with_options(&gloo::utils::window(), "keydown", options, move |event| {
                let Some(event) =
                    event.dyn_ref::<KeyboardEvent>().filter(|it| !it.shift_key() && !it.alt_key())
                else {
                    return;
                };
                let is_in = |selector| {
                    event
                        .target_dyn_into::<Element>()
                        .is_some_and(|it| matches!(it.closest(selector), Ok(Some(_))))
                };
                let act: fn(&Runner, &NodeRef) =
                    match (event.key().as_str(), event.ctrl_key() || event.meta_key()) {
                        ("F5", false) => |runner, _| actions::run_script(runner),
                        ("F8", false) => actions::run_selection,
                        ("Enter", true) if is_in(".editor") => |runner, _| actions::run_script(runner),
                        ("s", true) if is_in(".editor") => |_, _| actions::save(),
                        _ => return,
                    };
                if node.cast::<Element>().is_some_and(|textarea| textarea.client_width() > 0) {
                    event.prevent_default();
                    if !event.repeat() && !is_in("dialog") {
                        act(&runner, &node);
                    }
                }
            });
        move || drop(listener)
    });
}

fn empty_state() -> Html {
    let open = Callback::from(|number: usize| {
        scripts::change(|scripts| {
            scripts.open_file(SAMPLE_NAMES[number], SAMPLE_TEXTS[number]);
            scripts.wants_focus = true;
        });
    });
    html! {
        <div class="editor-empty">
            <strong>{ "Try a script on this lab" }</strong>
            <p class="quiet">{ "Type or paste it here, or drop a .ps1 file. " }<kbd>{ "F5" }</kbd>{ " runs it, and " }<kbd>{ "F8" }</kbd>{ " runs the selection." }</p>
            { samples(open) }
        </div>
    }
}

/// The mark at the caret, or else the next one, as a button that goes on to the mark after the caret.
fn render_status(scripts: &Scripts, marks: &[Mark]) -> Html {
    let script = scripts.shown();
    let (line, column) = marks::line_and_column(script.text.get(..script.caret).unwrap_or_default());
    let from = |line: usize| marks.iter().position(|mark| mark.place.line >= line).unwrap_or(0);
    let mark = marks.get(from(line)).map(|mark| {
        let Place { line: goal, column, .. } = marks[from(line + 1)].place;
        let onclick = scripts::store().callback(move |scripts, _| {
            let script = scripts.shown_mut();
            script.caret = marks::offset(&script.text, goal, column);
            scripts.wants_focus = true;
        });
        let count = if marks.len() > 1 { format!(" ({} of {})", from(line) + 1, marks.len()) } else { String::new() };
        let text = format!("Line {}{count}. {}", mark.place.line, paint::remark(mark));
        html! { <button type="button" class={paint::class_of(mark.kind)} title="Go to the next marked line" {onclick}>{ text }</button> }
    });
    html! {
        <div class="editor-status">
            <div role="status">{ mark }if scripts.is_unkept { <p class="has-gap">{ UNKEPT }</p> }</div>
            <p id={KEYS_ID}>{ KEYS }</p>
            <p>{ format!("Line {line}, column {column}") }</p>
        </div>
    }
}

fn dialog(runner: &Runner, scripts: &Scripts) -> Html {
    let script = scripts.shown();
    let (title, content) = match scripts.asking {
        None => (String::new(), Html::default()),
        Some(ScriptDialog::Parameters) => {
            let parameters = actions::outline(&script.text).unwrap_or_default().0;
            let run_on = html! { <RunOn runner={runner.clone()} /> };
            let runner = runner.clone();
            let onrun = Callback::from(move |line| actions::call_script(&runner, line));
            (
                format!("Parameters of {}", script.name),
                html! { <Form script={script.name.clone()} {parameters} {run_on} {onrun} /> },
            )
        }
        Some(ScriptDialog::Closing) => (format!("Close {}?", script.name), render_close_prompt()),
    };
    let onclose = scripts::store().callback(|scripts, ()| scripts.asking = None);
    html! { <Modal {title} class="editor-dialog" open={scripts.asking.is_some()} stays=true {onclose}>{ content }</Modal> }
}

fn render_close_prompt() -> Html {
    let close = Callback::from(|()| scripts::change(Scripts::close));
    html! {
        <div class="stack">
            <p>{ "This script has unsaved changes." }</p>
            <p class="row-tools">
                { Button { weight: Weight::Primary, ..Button::text("Save and close", close.reform(|()| actions::save())) }.html() }
                { Button { weight: Weight::Danger, ..Button::text("Close without saving", close) }.html() }
            </p>
        </div>
    }
}

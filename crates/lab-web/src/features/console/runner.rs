//! Fetches the shell, and runs the typed lines one after the other.

use std::cell::Cell;
use std::pin::Pin;
use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions};
use lab_session::Session;
use lab_shell::IsOver;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlTextAreaElement, KeyboardEvent};
use yew::{Callback, TargetCast};

use super::view::is_selecting;
use crate::platform::job::{self, Job, Progress, Slice};
use crate::state::console::{ConsoleShell, LineKind, Question, Request};
use crate::state::console_speech::Speech;
use crate::state::lab::Lab;
use crate::state::page::Page;
use crate::state::seek::PausedLab;
use crate::state::store::Store;
use crate::state::ui::UiState;

/// Fetches a part of the program; the result is `None` if that fails.
pub(crate) type Load<T> = Callback<(), Pin<Box<dyn Future<Output = Option<T>>>>>;

const CANCELLED: &str =
    "The command was cancelled and changed nothing. The commands queued after it did not run.";
/// On call there is no way back, because the replies of other teams have been read.
const STOPPED: &str =
    "The command was stopped, and what it has done stays. The commands queued after it did not run.";
const OUTDATED: &str = "The lab was changed while the command ran.";

/// What the prompt and the editor need to run something.
#[derive(Clone, PartialEq)]
pub(crate) struct Runner {
    pub(super) lab: Store<Lab>,
    pub(super) ui: Store<UiState>,
    pub(super) load_shell: Load<Box<dyn ConsoleShell>>,
}

impl Runner {
    pub(crate) fn new(page: &Page, load_shell: Load<Box<dyn ConsoleShell>>) -> Runner {
        Runner { lab: page.lab.clone(), ui: page.ui.clone(), load_shell }
    }

    /// Fetches the shell, unless it is already loaded or loading.
    pub(super) fn load_shell_once(&self) {
        if !self.lab.write(|lab| lab.console.claim_fetch()) {
            return;
        }
        let (runner, loading) = (self.clone(), self.load_shell.emit(()));
        yew::platform::spawn_local(async move {
            let got = loading.await;
            runner.lab.write(|lab| match got {
                Some(mut shell) => {
                    let notes = shell.restore(lab);
                    lab.console.on_shell_ready(shell, notes);
                }
                None => lab.console.on_load_failed(),
            });
            runner.advance();
        });
    }

    /// Runs a line once the shell is loaded and idle.
    pub(crate) fn run(&self, request: Request) {
        self.open_dock();
        self.lab.write(|lab| lab.console.queue(request));
        self.load_shell_once();
        self.advance();
    }

    pub(super) fn open_dock(&self) {
        if self.ui.read(UiState::is_console_closed) {
            self.ui.write(UiState::expand_console);
        }
    }

    fn advance(&self) {
        while let Some((mut shell, request)) = self.lab.write(|lab| lab.console.next_line()) {
            crate::platform::crash::note_command(&request.text);
            self.lab.read(|lab| shell.follow(lab));
            match shell.begin(request) {
                Err(block) => self.lab.write(|lab| lab.console.on_shell_ready(shell, vec![block])),
                Ok(()) => {
                    let session = self.lab.read(|lab| lab.session.clone());
                    let (runner, paused) = (self.clone(), PausedLab::new(&self.lab));
                    let _ctrl_c = on_ctrl_c(runner.lab.clone());
                    let line = Line { runner, paused, shell, session, speech: Speech::default(), _ctrl_c };
                    return job::start(Box::new(line));
                }
            }
        }
    }
}

/// A line that is being run, on a copy of the lab.
struct Line {
    runner: Runner,
    paused: PausedLab,
    shell: Box<dyn ConsoleShell>,
    session: Session,
    /// Announced to screen readers at the end.
    speech: Speech,
    _ctrl_c: EventListener,
}

impl Job for Line {
    fn advance(&mut self, slice: &Slice) -> Option<Progress> {
        if self.paused.is_outdated() {
            return None;
        }
        let slice = *slice;
        let (blocks, share) =
            self.shell.advance(&mut self.session, &(Rc::new(move || slice.is_over()) as IsOver));
        self.speech.add(&blocks);
        if !blocks.is_empty() {
            self.runner.lab.write(|lab| lab.console.print(blocks));
        }
        share.filter(|_| self.shell.question().is_none()).map(|share| ("Running the command", share))
    }

    fn finish(self: Box<Self>) {
        if self.paused.is_outdated() {
            return self.cancel();
        }
        if let Some((prompt, is_secret)) = self.shell.question() {
            return self.ask(prompt, is_secret);
        }
        let Line { runner, paused, mut shell, session, speech, .. } = *self;
        runner.lab.write(|lab| {
            lab.session = session;
            lab.console.speak(speech.text());
            let notes = shell.keep(lab);
            lab.console.on_shell_ready(shell, notes);
            paused.resume(lab);
        });
        runner.advance();
    }

    fn cancel(mut self: Box<Self>) {
        self.shell.cancel();
        let Line { runner, paused, shell, session, .. } = *self;
        // Another lab has a console of its own.
        if paused.is_replaced() {
            return;
        }
        let is_outdated = paused.is_outdated();
        runner.lab.write(|lab| {
            lab.console.waiting.clear();
            lab.console.on_shell_ready(shell, Vec::new());
            let why = if is_outdated {
                [OUTDATED, CANCELLED].join(" ")
            } else if lab.is_on_call() {
                lab.session = session;
                STOPPED.into()
            } else {
                CANCELLED.into()
            };
            lab.console.announce(LineKind::Note, &why);
        });
        paused.cancel();
    }
}

impl Line {
    /// Sets the line aside until it is answered or cancelled. A change of the lab cancels it too.
    fn ask(self: Box<Self>, prompt: String, is_secret: bool) {
        let Runner { lab, ui, .. } = self.runner.clone();
        let waiting = Rc::new(Cell::new(Some(self)));
        let unsubscribe = Cell::new(Some(lab.subscribe(cancel_if_outdated(waiting.clone()))));
        let reply = Callback::from(move |answer: Option<String>| {
            unsubscribe.take().into_iter().for_each(|unsubscribe| unsubscribe());
            let Some(mut line) = waiting.take() else { return };
            line.runner.lab.write(|lab| lab.console.on_answered(answer.as_deref()));
            let Some(answer) = answer else { return line.cancel() };
            line.shell.answer(&answer);
            job::start(line);
        });
        lab.write(|lab| lab.console.question = Some(Question { prompt: prompt.into(), is_secret, reply }));
        ui.write(|ui| ui.open("console"));
    }
}

fn cancel_if_outdated(waiting: Rc<Cell<Option<Box<Line>>>>) -> Callback<()> {
    Callback::from(move |()| match waiting.take() {
        Some(line) if line.paused.is_replaced() => (),
        Some(line) if line.paused.is_outdated() => {
            let lab = line.runner.lab.clone();
            waiting.set(Some(line));
            cancel_line(&lab);
        }
        line => waiting.set(line),
    })
}

/// Cancels the line, whether it runs or waits for an answer.
fn cancel_line(lab: &Store<Lab>) {
    match lab.read(|lab| lab.console.question.clone()) {
        Some(question) => question.reply.emit(None),
        None => job::cancel(),
    }
}

/// Ctrl+C stops the line wherever the focus is, unless there is something to copy.
fn on_ctrl_c(lab: Store<Lab>) -> EventListener {
    let options = EventListenerOptions { passive: false, ..EventListenerOptions::run_in_capture_phase() };
    EventListener::new_with_options(&gloo::utils::window(), "keydown", options, move |event| {
        let is_ctrl_c =
            |key: &KeyboardEvent| key.ctrl_key() && !key.shift_key() && key.key().eq_ignore_ascii_case("c");
        if event.dyn_ref().is_some_and(is_ctrl_c) && !is_selecting() && !has_selection(event) {
            event.stop_propagation();
            // Not from within this listener, which ends with the line.
            let lab = lab.clone();
            yew::platform::spawn_local(async move { cancel_line(&lab) });
        }
    })
}

/// Whether text is selected in the field that has the focus. An input has the same properties as a textarea.
fn has_selection(event: &Event) -> bool {
    let field =
        event.target_dyn_into::<Element>().filter(|it| it.matches("input, textarea").unwrap_or(false));
    let field = field.map(JsCast::unchecked_into::<HtmlTextAreaElement>);
    field.is_some_and(|field| field.selection_start().ok() != field.selection_end().ok())
}

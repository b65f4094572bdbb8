//! The interpreter as its host sees it.
//!
//! A running script is a future. While it is polled it holds the interpreter's [`State`], and it hands that back
//! whenever it is suspended. So the host can look at everything in between, and cancelling a script is dropping it.

use std::cell::{RefCell, RefMut};
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Waker};

use crate::bind::signature::Names;
use crate::cmdlet::Cmdlet;
use crate::complete::{Completion, CopyHost, complete};
use crate::error::ErrorRecord;
use crate::eval::file::ScriptFile;
use crate::eval::prompt::Question;
use crate::eval::scope::{Locals, Slot};
use crate::eval::state::{SessionState, State};
use crate::eval::{Machine, RunStatus};
use crate::files::Files;
use crate::gap::Gap;
use crate::host::Host;
use crate::lex::Span;
use crate::parse::ScriptBlock;
use crate::transcript::Item;
use crate::value::Value;

/// Returns true when a script should be suspended.
pub type IsOver = Rc<dyn Fn() -> bool>;

/// Keeps variables, functions and files from one script to the next.
pub struct Interpreter {
    state: Rc<RefCell<State>>,
}

/// A snapshot of an interpreter, taken before a script runs.
pub struct Before(SessionState, Locals);

impl Interpreter {
    pub fn new(host: impl Host, cmdlets: &'static [&'static Cmdlet]) -> Interpreter {
        Self::with_host(Box::new(host), cmdlets)
    }

    pub(crate) fn with_host(host: Box<dyn Host>, cmdlets: &'static [&'static Cmdlet]) -> Interpreter {
        Interpreter { state: Rc::new(RefCell::new(State::new(host, cmdlets))) }
    }

    pub fn host<H: Host>(&self) -> RefMut<'_, H> {
        RefMut::map(self.state.borrow_mut(), State::host_mut)
    }

    pub fn files(&self) -> RefMut<'_, Files> {
        RefMut::map(self.state.borrow_mut(), |state| &mut state.session.files)
    }

    pub fn cmdlets(&self) -> &'static [&'static Cmdlet] {
        self.state.borrow().cmdlets
    }

    /// Sets the characters in a line.
    pub fn set_width(&mut self, width: usize) {
        self.state.borrow_mut().width = width.max(2);
    }

    pub fn set_step_limit(&mut self, steps: u64) {
        self.state.borrow_mut().step_limit = steps;
    }

    /// Lets scripts ask: see [`Run::question`]. Otherwise a prompt is an error.
    pub fn set_prompts(&mut self, has_prompts: bool) {
        self.state.borrow_mut().has_prompts = has_prompts;
    }

    /// Makes `Write-Host` put its colours into [`Item::Host`], as ANSI codes.
    pub fn set_colours(&mut self, has_colours: bool) {
        self.state.borrow_mut().has_colours = has_colours;
    }

    /// Whether a script has output `$null`, or compared or calculated with `$null` or an empty list, since the last call.
    pub fn take_use_of_missing_value(&mut self) -> bool {
        std::mem::take(&mut self.state.borrow_mut().has_used_missing_value)
    }

    /// The value of a global variable; null when there is none.
    pub fn variable(&self, name: &str) -> Value {
        self.state.borrow().global.value(name)
    }

    /// For each function that scripts have defined, a statement that defines it again.
    pub fn function_definitions(&self) -> Vec<String> {
        let functions = self.state.borrow().global.functions();
        let definition = |slot: Slot| match slot.value {
            Some(Value::Block(code)) => Some(code.block.definition(&slot.name)),
            _ => None,
        };
        functions.into_iter().filter_map(definition).collect()
    }

    /// Parses a script, or the commands of a pasted transcript.
    ///
    /// # Errors
    /// The first mistake of syntax.
    pub fn parse(&self, source: &str) -> Result<ScriptBlock, ErrorRecord> {
        self.state.borrow().parse(source)
    }

    /// Prepares a script. Nothing runs yet.
    pub fn start(&self, script: ScriptBlock) -> Run {
        self.prepare(script, None)
    }

    /// Prepares a script as `pwsh -File` does. `path` is where it seems to be on the console's drive.
    pub fn start_file(&self, path: &str, script: ScriptBlock, arguments: &[String]) -> Run {
        let path = self.files().full(path);
        self.prepare(script, Some(ScriptFile { path, arguments: arguments.to_vec() }))
    }

    fn prepare(&self, script: ScriptBlock, file: Option<ScriptFile>) -> Run {
        let (script, status) = (Rc::new(script), Rc::<RefCell<RunStatus>>::default());
        let machine = Machine::new(self.state.clone(), status.clone());
        Run {
            task: Some(Box::pin(machine.script(script.clone(), file))),
            script,
            status,
            error: None,
            permille: 0,
        }
    }

    pub fn run(&mut self, source: &str) -> Outcome {
        match self.parse(source) {
            Ok(script) => self.start(script).finish(),
            Err(error) => Outcome::of(vec![Item::Error(error)]),
        }
    }

    /// A snapshot for [`Self::cancel`].
    pub fn before(&self) -> Before {
        let state = self.state.borrow();
        Before(state.session.clone(), state.global.locals())
    }

    /// Undoes what was assigned, defined and written since. Changes inside an older object stay.
    pub fn cancel(&mut self, before: Before) {
        let mut state = self.state.borrow_mut();
        state.session = before.0;
        state.global.restore(before.1);
    }

    /// Candidates for the word at the cursor, a byte offset. `names` lists the names of the host's objects.
    pub fn complete(&self, text: &str, cursor: usize, names: &dyn Fn(Names) -> Vec<String>) -> Completion {
        self.complete_with(text, cursor, names, None)
    }

    /// Like [`Self::complete`]. To learn the properties of their objects, it runs Get cmdlets on a copy of the host.
    pub fn complete_with(
        &self,
        text: &str,
        cursor: usize,
        names: &dyn Fn(Names) -> Vec<String>,
        host: Option<CopyHost<'_>>,
    ) -> Completion {
        complete(&self.state.borrow(), names, host, text, cursor)
    }
}

/// Yields the error that ended the script.
type Running = Pin<Box<dyn Future<Output = Option<ErrorRecord>>>>;

pub struct Run {
    script: Rc<ScriptBlock>,
    task: Option<Running>,
    status: Rc<RefCell<RunStatus>>,
    error: Option<ErrorRecord>,
    permille: u32,
}

impl Run {
    pub fn is_done(&self) -> bool {
        self.task.is_none()
    }

    /// The share of the script that is done, in thousandths. It never goes back.
    pub fn permille(&self) -> u32 {
        self.permille
    }

    /// The error that ended the script, if one did.
    pub fn error(&self) -> Option<&ErrorRecord> {
        self.error.as_ref()
    }

    /// The gaps of the lab that the script has met so far: each once, in order.
    pub fn gaps(&self) -> Vec<Gap> {
        self.status.borrow().gaps.all()
    }

    /// The reason that the script may have worked on other files than on Windows, even if it has shown no error. The words go on
    /// from "the script".
    pub fn doubt(&self) -> Option<&'static str> {
        self.status.borrow().doubt
    }

    /// The number after `exit`; otherwise 0.
    pub fn exit_code(&self) -> i64 {
        self.status.borrow().exit_code.unwrap_or(0)
    }

    /// Whether the script has ended with `exit`.
    pub fn has_exited(&self) -> bool {
        self.status.borrow().exit_code.is_some()
    }

    /// What the script waits for. Until [`Self::answer`] is called, it does not advance.
    pub fn question(&self) -> Option<Question> {
        self.status.borrow().question.clone()
    }

    /// Answers the question with a line, without its line end. `None`: no input is left.
    pub fn answer(&mut self, line: Option<&str>) {
        let mut status = self.status.borrow_mut();
        if status.question.take().is_some() {
            status.answer = line.map(str::to_owned);
        }
    }

    /// Where the next statement stands.
    pub fn next_span(&self) -> Option<Span> {
        self.script.end.get(self.status.borrow().next).map(|statement| statement.span)
    }

    /// Runs the next statement, and returns its output. One that sleeps very often takes several calls.
    pub fn step(&mut self) -> Vec<Item> {
        self.resume(None)
    }

    /// Runs until the script is done or `is_over` says so, and returns its output.
    pub fn advance(&mut self, is_over: &IsOver) -> Vec<Item> {
        self.resume(Some(is_over.clone()))
    }

    /// Runs the rest. Questions get no answer.
    pub fn finish(mut self) -> Outcome {
        let mut items = Vec::new();
        while !self.is_done() {
            self.answer(None);
            items.extend(self.step());
        }
        Outcome::of(items)
    }

    fn resume(&mut self, is_over: Option<IsOver>) -> Vec<Item> {
        let is_asking = self.status.borrow().question.is_some();
        let Some(task) = self.task.as_mut().filter(|_| !is_asking) else { return Vec::new() };
        self.status.borrow_mut().is_over = is_over;
        if let std::task::Poll::Ready(error) = task.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            (self.task, self.error) = (None, error);
        }
        let mut status = self.status.borrow_mut();
        let done = status.next as u64 * 1_000 + u64::from(status.permille);
        self.permille = self.permille.max((done / self.script.end.len().max(1) as u64).min(1_000) as u32);
        std::mem::take(&mut status.output)
    }
}

#[derive(Clone, Debug)]
pub struct Outcome {
    /// In order.
    pub items: Vec<Item>,
    /// The first error that ended a statement of it, or all of it.
    pub error: Option<ErrorRecord>,
}

impl Outcome {
    pub fn of(items: Vec<Item>) -> Outcome {
        Outcome { error: items.iter().find_map(Item::mistake).cloned(), items }
    }

    /// The lines a plain console prints.
    pub fn lines(&self) -> Vec<String> {
        self.items.iter().flat_map(Item::lines).collect()
    }

    pub fn values(&self) -> Vec<Value> {
        let values = self.items.iter().filter_map(|item| match item {
            Item::Objects { values, .. } => Some(values.iter().cloned()),
            Item::Error(_) | Item::Warning(_) | Item::Verbose(_) | Item::Host(_) => None,
        });
        values.flatten().collect()
    }
}

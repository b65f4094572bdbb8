//! Runs scripts.
//!
//! The evaluator is a tree of `async` functions that the interpreter polls directly, without a runtime. A script can
//! therefore be suspended in any loop, pipeline, wait or prompt, and is cancelled by dropping its future. Plain
//! arithmetic bypasses the futures (`fast_path.rs`).
//!
//! One `Meter` limits steps, depth and sizes, and `catch` cannot intercept these limits. The evaluator reaches the
//! lab only through `Host`. A job is not a second script: its block runs immediately, and all its streams are
//! collected (`cmdlet/language/runspace.rs`).

mod assign;
pub(crate) mod calls;
pub(crate) mod console;
mod control;
mod cursor;
mod differences;
pub(crate) mod errors;
mod expression;
mod fast_path;
pub(crate) mod file;
pub(crate) mod gaps;
pub(crate) mod held;
mod members;
mod missing;
pub(crate) mod prompt;
pub(crate) mod scope;
pub(crate) mod scripted;
pub(crate) mod state;
mod statement;
pub(crate) mod stream;
mod system;
mod variable_table;

use std::cell::RefCell;
use std::pin::Pin;
use std::rc::Rc;
use std::task::Poll;

use crate::error::{Category, Ends, ErrorRecord};
use crate::gap::Gaps;
use crate::interpreter::IsOver;
use crate::lex::Span;
use crate::meter::Meter;
use crate::parse::ScriptBlock;
use crate::parse::ast::Source;
use crate::transcript::{Item, Transcript, without_colours};
use crate::value::DateTime;
use file::ScriptFile;
pub use members::member::not_modelled;
use prompt::Question;
use scope::Scope;
pub use scope::Shadow;
use state::State;
use stream::{Routes, Sink, Stream};

/// The number of loop iterations between checks of the host's clock.
const ITERATIONS_PER_CHECK: u32 = 256;

/// A script block as a value.
pub struct Code {
    pub(crate) block: Rc<ScriptBlock>,
    /// The variables that `GetNewClosure()` captured.
    closure: Option<Scope>,
    /// The body of a class's method.
    is_method: bool,
}

/// A derived one would put the formatting of the whole syntax tree into the page.
impl std::fmt::Debug for Code {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("{…}")
    }
}

impl Code {
    /// A block without a closure.
    pub fn new(block: Rc<ScriptBlock>) -> Rc<Code> {
        Rc::new(Code { block, closure: None, is_method: false })
    }

    /// The text between the braces.
    pub fn text(&self) -> &str {
        &self.block.text
    }
}

/// The reason that code stopped early. Cmdlets only pass it on.
pub enum Stop {
    Error(Box<ErrorRecord>),
    /// An error that ends the function, and then only the statement that called it.
    Fail(Box<ErrorRecord>),
    Break(Option<Rc<str>>),
    Continue(Option<Rc<str>>),
    Return,
    Exit(i64),
    /// `[Environment]::Exit`. Unlike `exit`, it also ends the callers of a script.
    EndProcess(i64),
    /// The stage at this position needs no more input.
    Enough(usize),
    /// A later stage of the pipeline with this number has stopped. Earlier stages cannot catch that.
    Downstream(u32, Box<Stop>),
}

impl From<ErrorRecord> for Stop {
    fn from(error: ErrorRecord) -> Stop {
        Stop::Error(Box::new(error))
    }
}

impl Stop {
    fn at(mut self, span: Span) -> Stop {
        if let Stop::Error(error) = &mut self {
            error.span.get_or_insert(span);
        }
        self
    }

    /// The error, where `break` and the like have nothing left to leave.
    pub fn into_error(self) -> Option<ErrorRecord> {
        match self {
            Stop::Error(error) | Stop::Fail(error) => Some(*error),
            Stop::Downstream(stream::CALLER, stop) => stop.into_error(),
            _ => None,
        }
    }
}

/// Work that can be suspended.
pub type Task<'t, T = ()> = Pin<Box<dyn Future<Output = Result<T, Stop>> + 't>>;

/// State shared between a running script and its host.
#[derive(Default)]
pub(crate) struct RunStatus {
    /// `None`: the script is suspended only after each statement, at a question, and after many sleeps.
    pub(crate) is_over: Option<IsOver>,
    pub(crate) output: Vec<Item>,
    pub(crate) gaps: Gaps,
    /// See [`crate::Run::doubt`].
    pub(crate) doubt: Option<&'static str>,
    /// Top-level statements that are done.
    pub(crate) next: usize,
    /// Progress of the wait in the current one.
    pub(crate) permille: u32,
    /// `None` unless the script has said `exit`.
    pub(crate) exit_code: Option<i64>,
    /// The script waits until the host has taken this away.
    pub(crate) question: Option<Question>,
    pub(crate) answer: Option<String>,
}

/// Where code runs. Each stage of a pipeline has its own.
#[derive(Clone)]
pub(crate) struct Frame {
    pub(crate) scope: Scope,
    routes: Rc<Routes>,
    /// The script that the running code stands in.
    pub(crate) source: Rc<Source>,
    /// Inside `try` or below a `trap`, an error ends more than its statement.
    pub(crate) is_caught: bool,
    pub(crate) call: Option<Rc<calls::call_stack::Call>>,
    /// The line of the running command; 0 outside one.
    line: u32,
}

impl Frame {
    /// The line of the running command.
    pub(crate) fn span(&self) -> crate::lex::Span {
        crate::lex::Span { line: self.line, column: 1, ..Default::default() }
    }

    pub(crate) fn redirect_errors(&mut self, sink: Sink) {
        Rc::make_mut(&mut self.routes).redirected.push((Stream::Error, sink));
    }

    /// For a process whose output is captured: all its messages but errors are part of that output.
    pub(crate) fn capture_messages(&mut self, sink: &Sink) {
        let streams = Stream::ALL.into_iter().filter(|it| *it != Stream::Error);
        Rc::make_mut(&mut self.routes).redirected.extend(streams.map(|it| (it, sink.clone())));
    }

    /// For a job: no `try` of the script is around it, and all its streams go to the sink.
    pub(crate) fn detach(&mut self, sink: &Sink) {
        let redirected = Stream::ALL.map(|stream| (stream, sink.clone())).into();
        (self.routes, self.is_caught) = (Rc::new(Routes { redirected, recorded: Vec::new() }), false);
    }
}

/// One running script.
pub(crate) struct Machine {
    pub(crate) state: State,
    /// Holds the state while the script is suspended.
    shared_state: Rc<RefCell<State>>,
    pub(crate) status: Rc<RefCell<RunStatus>>,
    pub(crate) frame: Frame,
    pub(crate) meter: Meter,
    pub(crate) transcript: Transcript,
    /// The error of the `catch` that is running.
    handling: Option<ErrorRecord>,
    /// A statement during which this count changes makes `$?` false.
    pub(crate) failures: u32,
    pipelines: u32,
    iterations: u32,
    /// The prompts that got no answer.
    unanswered: Vec<String>,
    /// How often the script has slept.
    pub(crate) sleeps: u64,
    /// The count of sleeps and the time at which the running job began.
    pub(crate) job_start: Option<(u64, DateTime)>,
    /// The outermost scope of the running remote block.
    pub(crate) remote_scope: Option<Scope>,
    /// One for each running remote command whose results are piped.
    pub(crate) held: Vec<held::Held>,
    /// See [`crate::cmdlet::Invocation::gap_if_file_continues`].
    pub(crate) gap_of_next_statement: Option<Box<ErrorRecord>>,
}

impl Machine {
    pub(crate) fn new(shared_state: Rc<RefCell<State>>, status: Rc<RefCell<RunStatus>>) -> Machine {
        let frame = Frame {
            scope: shared_state.borrow().global.clone(),
            routes: Rc::default(),
            source: Rc::default(),
            is_caught: false,
            call: None,
            line: 0,
        };
        // The last script may have been cancelled inside a remote block.
        shared_state.borrow_mut().session.files.is_dry_run = false;
        let meter = Meter::new(shared_state.borrow().step_limit);
        let (state, transcript) = (State::empty(), Transcript::default());
        Machine {
            state,
            shared_state,
            status,
            frame,
            meter,
            transcript,
            handling: None,
            failures: 0,
            pipelines: 0,
            iterations: 0,
            unanswered: Vec::new(),
            sleeps: 0,
            job_start: None,
            remote_scope: None,
            held: Vec::new(),
            gap_of_next_statement: None,
        }
    }

    /// Runs a script in the global scope, and returns the error that ended it.
    pub(crate) async fn script(
        mut self,
        script: Rc<ScriptBlock>,
        file: Option<ScriptFile>,
    ) -> Option<ErrorRecord> {
        self.swap_state();
        self.transcript.set_width(self.state.width);
        self.frame.source = script.source.clone();
        self.check_requirements();
        let stop = self.top_level(&script, file).await.err();
        if let Some(Stop::Exit(code) | Stop::EndProcess(code)) = stop {
            self.status.borrow_mut().exit_code = Some(code);
        }
        let error = stop.and_then(Stop::into_error).map(|error| error.ending(Ends::Script));
        error.iter().for_each(|error| _ = self.status.borrow_mut().gaps.show(error));
        self.report_pending_gaps();
        if let Some(error) = &error {
            self.record_error(error);
            self.state.succeeded = false;
            self.transcript.error(error.clone());
        }
        self.transcript.end();
        self.hand_over(Transcript::take);
        self.swap_state();
        error
    }

    async fn top_level(&mut self, script: &Rc<ScriptBlock>, file: Option<ScriptFile>) -> Result<(), Stop> {
        let _place = file.as_ref().map(|file| {
            script.source.main_file.get_or_init(|| file.path.clone());
            self.frame.scope.enter_file(&script.source)
        });
        let _binding = match &file {
            Some(file) => {
                Some(self.bind_file(file, script, crate::parse::ast::Parameter::value_of_text).await?)
            }
            None if script.params.is_empty() => None,
            None => Some(self.bind_function("The script", script, Vec::new(), false).await?),
        };
        self.frame.begin_call(None);
        self.block(&script.begin, &Sink::Console).await?;
        self.block(script.process.as_deref().unwrap_or_default(), &Sink::Console).await?;
        for (at, statement) in script.end.iter().enumerate() {
            if at > 0 {
                self.hand_over(Transcript::take);
                if self.is_over() != Some(false) {
                    self.pause(0).await;
                }
            }
            self.statement(statement, &script.end, &Sink::Console).await?;
            self.report_pending_gaps();
            self.status.borrow_mut().next = at + 1;
        }
        Ok(())
    }

    /// Gives output to the host, and to the files of Start-Transcript.
    fn hand_over(&mut self, take: fn(&mut Transcript) -> Vec<Item>) {
        let items = take(&mut self.transcript);
        let mut text = String::new();
        if !self.state.session.transcripts.is_empty() {
            text.extend(items.iter().flat_map(Item::lines).map(|line| without_colours(&line) + "\n"));
        }
        self.status.borrow_mut().output.extend(items);
        self.log(&text);
    }

    /// Hands over all output so far, even rows that wait for the widths of their table.
    pub(crate) fn flush_output(&mut self) {
        self.print_held();
        self.hand_over(Transcript::take_all);
    }

    /// Adds to the files of Start-Transcript. A transcript that cannot be written ends.
    fn log(&mut self, text: &str) {
        if text.is_empty() {
            return;
        }
        let (session, now) = (&mut self.state.session, self.state.host.now());
        session.transcripts.retain(|transcript @ (path, _)| {
            let Err(error) = session.files.at(now).log(transcript, text) else { return true };
            let warning = Item::Warning(format!("The transcript {path} ends here. {error}"));
            self.status.borrow_mut().output.push(warning);
            false
        });
    }

    /// Whether `Write-Host` may colour its text: the host shows colours, and no script gets to read the text.
    pub(crate) fn shows_colours(&self) -> bool {
        let Routes { redirected, recorded } = &*self.frame.routes;
        let mut taken = redirected.iter().map(|it| it.0).chain(recorded.iter().map(|it| it.0));
        self.state.has_colours && !taken.any(|stream| stream == Stream::Information)
    }

    fn swap_state(&mut self) {
        std::mem::swap(&mut self.state, &mut self.shared_state.borrow_mut());
    }

    /// Whether the host runs the script in slices.
    pub(crate) fn is_sliced(&self) -> bool {
        self.status.borrow().is_over.is_some()
    }

    /// Whether the slice is over, if there are slices.
    pub(crate) fn is_over(&self) -> Option<bool> {
        self.status.borrow().is_over.as_ref().map(|is_over| is_over())
    }

    /// Returns whether to pause.
    fn count_iteration(&mut self) -> bool {
        self.iterations = self.iterations.wrapping_add(1);
        self.iterations.is_multiple_of(ITERATIONS_PER_CHECK) && self.is_over() == Some(true)
    }

    /// Suspends the script until the host resumes it.
    pub(crate) async fn pause(&mut self, permille: u32) {
        self.hand_over(Transcript::take_ready);
        self.status.borrow_mut().permille = permille;
        self.swap_state();
        let (mut was_polled, stack_used) = (false, self.meter.stack_used());
        std::future::poll_fn(|_| {
            if std::mem::replace(&mut was_polled, true) { Poll::Ready(()) } else { Poll::Pending }
        })
        .await;
        // The host may resume it from another place on the stack.
        self.meter.set_stack_used(stack_used);
        self.swap_state();
    }
}

/// An error that ends its statement.
pub(crate) fn invalid(id: &'static str, message: impl Into<String>) -> ErrorRecord {
    ErrorRecord::mistake(Category::InvalidOperation, id, message)
}

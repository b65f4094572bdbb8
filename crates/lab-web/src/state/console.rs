//! The console's log, and the shell that runs its lines once it has been fetched.

use std::collections::VecDeque;
use std::ops::Range;
use std::rc::Rc;

use lab_session::Session;
use lab_shell::{IsOver, Item};
use yew::prelude::*;

use super::console_speech::Speech;
use super::lab::Lab;

/// The id of the first block that answers the last command.
pub(crate) const LATEST_ID: &str = "console-latest";

/// The most blocks that the log keeps.
const MAX_LINES: usize = 2_000;
/// A block is also dropped when this many rows of text follow it.
const MAX_ROWS: usize = 10_000;

const GREETING: &str = "Type Get-Command to list all commands, or Get-Help and a name to see how one works. Tab completes what you type.";
const LOADING: &str = "Loading the console. Your command will run in a moment.";
const LOAD_FAILED: &str = "The console could not be loaded, so the command did not run. Check the connection and type it again, or reload the page if the site was updated.";

const BUSY: &str = "Another command is still running. This one runs next.";

/// Stands for a secret answer of any length.
const HIDDEN: &str = "********";

/// Commands that clear the log. They are handled here because the shell has no screen.
const CLEARING: [&str; 3] = ["Clear-Host", "cls", "clear"];

/// The log and the shell.
pub struct Console {
    /// `None` until it is fetched, and while it runs a line.
    shell: Option<Box<dyn ConsoleShell>>,
    is_loading: bool,
    /// The line that the shell is running.
    running: Option<String>,
    /// Lines typed meanwhile.
    pub(crate) waiting: VecDeque<Request>,
    /// Files opened meanwhile.
    opened: Vec<DriveFile>,
    /// What the running line asks.
    pub(crate) question: Option<Question>,
    /// Text waiting to be put into the input.
    pub(crate) proposal: Option<String>,
    /// The name and text of the sample that was last put into the input.
    sample: Option<(&'static str, &'static str)>,
    /// The text in the input.
    pub(crate) unsent: String,
    /// The host of the remote session.
    pub(crate) entered: Option<String>,
    lines: Rc<Vec<ConsoleLine>>,
    next_serial: u64,
    /// Errors before this serial belong to an earlier step of a lesson.
    step_serial: u64,
    /// The last announcement, with a number that changes with each.
    spoken: (u64, String),
}

impl Default for Console {
    fn default() -> Self {
        Console::new()
    }
}

impl Console {
    /// An empty console.
    pub fn new() -> Console {
        let mut console = Console {
            shell: None,
            is_loading: false,
            running: None,
            waiting: VecDeque::new(),
            opened: Vec::new(),
            question: None,
            proposal: None,
            sample: None,
            unsent: String::new(),
            entered: None,
            lines: Rc::new(Vec::new()),
            next_serial: 0,
            step_serial: 0,
            spoken: Default::default(),
        };
        console.log(LineKind::Note, GREETING);
        console
    }

    /// The log, oldest first.
    pub fn lines(&self) -> Rc<Vec<ConsoleLine>> {
        self.lines.clone()
    }

    pub(crate) fn spoken(&self) -> &(u64, String) {
        &self.spoken
    }

    /// Tells a screen reader, without an entry in the log.
    pub(crate) fn speak(&mut self, text: String) {
        self.spoken = (self.spoken.0 + 1, text);
    }

    /// The prompt. In a remote session it names the host.
    pub fn prompt(&self) -> String {
        self.entered.as_ref().map_or_else(|| "PS>".to_owned(), |host| format!("[{host}]: PS>"))
    }

    pub(crate) fn clear(&mut self) {
        Rc::make_mut(&mut self.lines).clear();
    }

    /// Queues a typed line.
    pub(crate) fn queue(&mut self, request: Request) {
        if CLEARING.iter().any(|word| request.text.trim().eq_ignore_ascii_case(word)) {
            return self.clear();
        }
        if self.shell.is_none() {
            self.announce(LineKind::Note, if self.running.is_some() { BUSY } else { LOADING });
        }
        self.waiting.push_back(request);
    }

    pub(crate) fn propose_sample(&mut self, name: &'static str, text: &'static str) {
        self.sample = Some((name, text));
        self.proposal = Some(text.trim_end().to_owned());
    }

    /// What was entered at the prompt. An unchanged sample keeps its name.
    pub(crate) fn request(&self, text: String) -> Request {
        let sample = self.sample.filter(|(_, sample)| sample.trim_end() == text.trim_end());
        Request { text, part_of: sample.map(|(name, _)| name.to_owned()) }
    }

    /// Takes the next line and the shell to run it. The caller returns the shell with `on_shell_ready`.
    pub(crate) fn next_line(&mut self) -> Option<(Box<dyn ConsoleShell>, Request)> {
        let shell = self.shell.take_if(|_| !self.waiting.is_empty())?;
        let request = self.waiting.pop_front()?;
        self.running = Some(request.shown().to_owned());
        self.log(LineKind::Input, request.shown());
        Some((shell, request))
    }

    /// Logs the question with its answer; `None` if the user has cancelled it.
    pub(crate) fn on_answered(&mut self, answer: Option<&str>) {
        let Some(question) = self.question.take() else { return };
        self.log(LineKind::Input, answer.map_or("", |text| if question.is_secret { HIDDEN } else { text }));
        if let Some(line) = Rc::make_mut(&mut self.lines).last_mut() {
            line.prompt = question.prompt.trim_end().to_owned().into();
        }
    }

    /// Accepts the shell after it was fetched or has run a line.
    pub(crate) fn on_shell_ready(&mut self, shell: Box<dyn ConsoleShell>, blocks: Vec<OutputBlock>) {
        self.entered = shell.entered();
        self.shell = Some(shell);
        (self.is_loading, self.running) = (false, None);
        self.print_and_announce(blocks);
        self.put_files();
    }

    /// Logs the blocks, and announces them to screen readers.
    fn print_and_announce(&mut self, blocks: Vec<OutputBlock>) {
        if !blocks.is_empty() {
            let mut speech = Speech::default();
            speech.add(&blocks);
            self.speak(speech.text());
        }
        self.print(blocks);
    }

    /// Puts a file into the current folder, once the shell is idle.
    pub(crate) fn open(&mut self, file: DriveFile) {
        self.opened.push(file);
        self.put_files();
    }

    fn put_files(&mut self) {
        let Some(shell) = &mut self.shell else { return };
        let note = |DriveFile { name, text, is_announced }| match shell.put_file(&name, &text) {
            Ok(()) => is_announced.then(|| {
                OutputBlock::text(
                    LineKind::Note,
                    format!("{name} is now in the current folder on the lab's drive C:."),
                )
            }),
            Err(why) => {
                Some(OutputBlock::text(LineKind::Error, format!("{name} was not copied to drive C:. {why}")))
            }
        };
        let notes = std::mem::take(&mut self.opened).into_iter().filter_map(note).collect();
        self.print_and_announce(notes);
    }

    /// Prints the line that does what was just clicked.
    pub(crate) fn mirror(&mut self, line: &str) {
        self.log(LineKind::Mirror, line);
    }

    /// Logs a note from the lab itself.
    pub fn note(&mut self, text: &str) {
        self.log(LineKind::Note, text);
    }

    /// Completions for the text before the caret. Empty while the shell is loading or busy.
    pub fn complete(&self, text: &str, caret: usize, session: &Session) -> Vec<Suggestion> {
        self.shell.as_ref().map(|shell| shell.complete(text, caret, session)).unwrap_or_default()
    }

    /// Whether the text needs a further line. False while the shell is loading or busy.
    pub(crate) fn is_incomplete(&self, text: &str) -> bool {
        self.shell.as_ref().is_some_and(|shell| shell.is_incomplete(text))
    }

    /// Claims the job of fetching the shell. If it returns true, the caller must fetch it.
    pub(crate) fn claim_fetch(&mut self) -> bool {
        self.shell.is_none() && self.running.is_none() && !std::mem::replace(&mut self.is_loading, true)
    }

    pub(crate) fn on_load_failed(&mut self) {
        self.is_loading = false;
        self.waiting.clear();
        self.announce(LineKind::Error, LOAD_FAILED);
    }

    /// Logs the text and announces it to screen readers.
    pub(crate) fn announce(&mut self, kind: LineKind, text: &str) {
        self.log(kind, text);
        self.speak(text.to_owned());
    }

    fn log(&mut self, kind: LineKind, text: &str) {
        self.print(vec![OutputBlock::text(kind, text.to_owned())]);
    }

    pub(crate) fn print(&mut self, blocks: Vec<OutputBlock>) {
        blocks.into_iter().for_each(|block| self.push(block));
        let mut rows = 0;
        let retained = self.lines.iter().rev().take(MAX_LINES).take_while(|line| {
            let has_room = rows < MAX_ROWS;
            rows += line.text.lines().count();
            has_room
        });
        let surplus = self.lines.len() - retained.count();
        Rc::make_mut(&mut self.lines).drain(..surplus);
    }

    fn push(&mut self, OutputBlock { kind, text, view, .. }: OutputBlock) {
        let prompt = if kind.is_command() { self.prompt() } else { String::new() };
        let line =
            ConsoleLine { serial: self.next_serial, kind, prompt: prompt.into(), text: text.into(), view };
        self.next_serial += 1;
        Rc::make_mut(&mut self.lines).push(line);
    }
}

impl Console {
    /// Logs a script that ran elsewhere, and its output.
    pub(crate) fn report(&mut self, script: &str, blocks: impl Iterator<Item = OutputBlock>) {
        self.mirror(script);
        self.print_and_announce(blocks.collect());
    }

    /// Whether a line is running or waiting to run.
    pub(crate) fn is_working(&self) -> bool {
        self.running.is_some() || !self.waiting.is_empty()
    }

    /// All text that has not run to its end, in the order in which it was typed.
    pub(crate) fn unfinished(&self) -> String {
        let waiting = self.waiting.iter().map(Request::shown);
        let texts = self.running.as_deref().into_iter().chain(waiting).chain([self.unsent.as_str()]);
        texts.filter(|text| !text.is_empty()).collect::<Vec<_>>().join("\n")
    }

    /// Begins a step of a lesson, for which earlier errors do not count.
    pub(crate) fn begin_step(&mut self) {
        self.step_serial = self.next_serial;
    }

    /// The newest command, error or note: the one line that the closed dock shows.
    pub(crate) fn headline(&self) -> Option<&ConsoleLine> {
        self.lines.iter().rfind(|line| !matches!(line.kind, LineKind::Output | LineKind::Card))
    }

    /// The errors since the last command.
    pub(crate) fn last_error(&self) -> String {
        let since = self
            .lines
            .iter()
            .rev()
            .take_while(|line| line.serial >= self.step_serial)
            .take_while(|line| !line.kind.is_command());
        since.filter(|line| line.kind == LineKind::Error).map(|line| line.text.as_str()).collect()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineKind {
    /// Typed here.
    Input,
    /// Printed because a click elsewhere did the same.
    Mirror,
    Output,
    /// Refusal or mistake.
    Error,
    Warning,
    /// A remark of the lab.
    Note,
    /// A file, a table or a list of gaps, in a frame of its own.
    Card,
}

impl LineKind {
    pub(crate) fn is_command(self) -> bool {
        matches!(self, LineKind::Input | LineKind::Mirror)
    }
}

/// A text to run.
pub struct Request {
    pub text: String,
    /// The sample, or the script in the editor, that it comes from. Blanks stand for the rest of that script.
    pub part_of: Option<String>,
}

impl Request {
    fn shown(&self) -> &str {
        if self.part_of.is_some() { self.text.trim() } else { &self.text }
    }
}

impl From<String> for Request {
    fn from(text: String) -> Request {
        Request { text, part_of: None }
    }
}

/// A file on its way to drive C:.
pub(crate) struct DriveFile {
    pub(crate) name: String,
    pub(crate) text: String,
    /// Whether the log says that it has arrived.
    pub(crate) is_announced: bool,
}

/// What a script waits for.
#[derive(Clone, PartialEq)]
pub struct Question {
    pub prompt: AttrValue,
    pub is_secret: bool,
    /// Takes the answer. `None` cancels the script.
    pub reply: Callback<Option<String>>,
}

/// A block of text in the log.
#[derive(Clone, Debug, PartialEq)]
pub struct ConsoleLine {
    /// Counts up.
    pub serial: u64,
    pub kind: LineKind,
    /// The prompt it was typed at; empty for answers.
    pub prompt: AttrValue,
    /// Text, possibly of several lines.
    pub text: AttrValue,
    /// What to show in place of the text.
    pub view: Option<Html>,
}

/// A completion for the text before the caret.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    pub insert: AttrValue,
    /// The bytes of the text that it replaces.
    pub replaces: Range<usize>,
    /// A short hint: its type or meaning.
    pub note: AttrValue,
}

pub struct OutputBlock {
    pub kind: LineKind,
    /// Text, possibly of several lines.
    pub text: String,
    /// Shown in place of the text.
    pub view: Option<Html>,
    /// Announced in place of the text.
    pub spoken: Option<String>,
}

/// The console's interface to a shell. The implementation is fetched on first use.
pub trait ConsoleShell {
    /// The host of the remote session, if any.
    fn entered(&self) -> Option<String>;
    /// Takes on the lab's rules for the next line: whether it is blind, and its ticket.
    fn follow(&mut self, _lab: &Lab) {}
    /// Parses the text and starts running it.
    ///
    /// # Errors
    /// The text has a syntax error.
    fn begin(&mut self, request: Request) -> Result<(), OutputBlock>;
    /// Runs until done, until `is_over` or until a question. Returns the output and the progress in thousandths,
    /// which is `None` when done.
    fn advance(&mut self, session: &mut Session, is_over: &IsOver) -> (Vec<OutputBlock>, Option<u32>);
    /// The prompt at which the line waits, and whether the answer is secret.
    fn question(&self) -> Option<(String, bool)> {
        None
    }
    fn answer(&mut self, _line: &str) {}
    /// Cancels the running line and restores the shell's state.
    fn cancel(&mut self);
    /// Takes back the functions and files from before a reload. Returns notes for the log.
    fn restore(&mut self, _lab: &Lab) -> Vec<OutputBlock> {
        Vec::new()
    }
    /// Keeps what a line has left behind. Returns notes for the log.
    fn keep(&mut self, _lab: &Lab) -> Vec<OutputBlock> {
        Vec::new()
    }
    /// Puts a file into the current folder.
    ///
    /// # Errors
    /// Why the drive does not take it.
    fn put_file(&mut self, name: &str, text: &str) -> Result<(), String>;
    /// Completions for the text before the caret, which is a byte offset.
    fn complete(&self, text: &str, caret: usize, session: &Session) -> Vec<Suggestion>;
    /// Whether the text needs a further line.
    fn is_incomplete(&self, _text: &str) -> bool {
        false
    }
}

pub(crate) fn output_block(item: &Item) -> OutputBlock {
    OutputBlock::text(kind_of(item), item.lines().join("\n"))
}

impl OutputBlock {
    /// A block of text.
    pub fn text(kind: LineKind, text: String) -> OutputBlock {
        OutputBlock { kind, text, view: None, spoken: None }
    }
}

fn kind_of(item: &Item) -> LineKind {
    match item {
        Item::Objects { .. } | Item::Host(_) => LineKind::Output,
        Item::Error(_) => LineKind::Error,
        Item::Warning(_) => LineKind::Warning,
        Item::Verbose(_) => LineKind::Note,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    struct Echo;

    impl ConsoleShell for Echo {
        fn entered(&self) -> Option<String> {
            Some("HV1".into())
        }
        fn begin(&mut self, _: Request) -> Result<(), OutputBlock> {
            Ok(())
        }
        fn advance(&mut self, _: &mut Session, _: &IsOver) -> (Vec<OutputBlock>, Option<u32>) {
            (Vec::new(), None)
        }
        fn cancel(&mut self) {}
        fn put_file(&mut self, _: &str, _: &str) -> Result<(), String> {
            Ok(())
        }
        fn complete(&self, _: &str, _: usize, _: &Session) -> Vec<Suggestion> {
            Vec::new()
        }
    }

    fn texts(console: &Console) -> Vec<String> {
        console.lines().iter().skip(1).map(|line| format!("{} {}", line.prompt, line.text)).collect()
    }

    fn output(text: &str) -> Vec<OutputBlock> {
        vec![OutputBlock::text(LineKind::Output, text.into())]
    }

    #[test]
    fn queued_commands_run_once_and_in_order() {
        let mut console = Console::new();
        assert!(console.claim_fetch());
        console.queue("one".to_owned().into());
        assert!(!console.claim_fetch() && console.next_line().is_none(), "it is on its way");
        console.on_shell_ready(Box::new(Echo), Vec::new());
        let (shell, Request { text, .. }) = console.next_line().expect("a line waits");
        console.queue("two".to_owned().into());
        assert!(!console.claim_fetch() && console.next_line().is_none(), "it is busy");
        console.on_shell_ready(shell, output(&text.to_uppercase()));
        assert_eq!(console.spoken().1, "ONE.");
        let (shell, Request { text, .. }) = console.next_line().expect("another line waits");
        console.on_shell_ready(shell, output(&text.to_uppercase()));
        assert!(console.next_line().is_none());
        let blocks = [
            format!(" {LOADING}"),
            "[HV1]: PS> one".to_owned(),
            format!(" {BUSY}"),
            " ONE".to_owned(),
            "[HV1]: PS> two".to_owned(),
            " TWO".to_owned(),
        ];
        assert_eq!(texts(&console), blocks);
    }

    #[test]
    fn clear_commands_empty_the_log() {
        let mut console = Console::new();
        console.queue(" CLS ".to_owned().into());
        assert!(console.lines().is_empty() && console.waiting.is_empty());
    }

    #[test]
    fn failure_to_load_the_shell_is_reported_and_retried() {
        let mut console = Console::new();
        assert!(console.claim_fetch());
        console.queue("one".to_owned().into());
        console.on_load_failed();
        assert_eq!(console.spoken().1, LOAD_FAILED);
        assert!(console.claim_fetch());
        console.on_shell_ready(Box::new(Echo), Vec::new());
        assert!(console.next_line().is_none(), "what was said not to run does not run");
    }
}

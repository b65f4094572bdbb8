//! `wolfpack console`: a prompt with history and completion.

use std::io::{self, IsTerminal};
use std::path::PathBuf;
use std::{env, fs};

use lab_session::Session;
use lab_shell::Item;
use rustyline::completion::Completer;
use rustyline::error::ReadlineError;
use rustyline::highlight::Highlighter;
use rustyline::hint::Hinter;
use rustyline::history::FileHistory;
use rustyline::validate::{ValidationContext, ValidationResult, Validator};
use rustyline::{Behavior, CompletionType, Config, Context, Editor, Helper};

use crate::answers::{self, Answers};
use crate::console::{self, Console, Setup};
use crate::input::NamedText;
use crate::output::{self, Error};
use crate::{colour, interrupt, script};

const HISTORY_ENTRIES: usize = 2_000;

/// Runs what is typed, until `exit` or the end of the input.
pub(crate) fn prompt(setup: &Setup, seed: u64) -> Result<(), Error> {
    let mut greeting = String::new();
    if !setup.has_lab() {
        greeting += "The lab is empty. For a cluster, type: Use-LabPreset two-node-csv -Era 2022\n";
    }
    script::exit(Prompt::new(setup.open(seed)?, setup).run(&greeting)?.0)
}

/// Runs a script in a console that is ready, or else what is typed. Returns the lab as it is left.
pub(crate) fn work_on(
    console: Console,
    setup: &Setup,
    script: Option<&NamedText>,
    greeting: &str,
) -> Result<Session, Error> {
    let mut prompt = Prompt::new(console, setup);
    let Some(NamedText { name, text }) = script else { return Ok(prompt.run(greeting)?.1) };
    prompt
        .console
        .shell
        .parse(text)
        .map_err(|error| Error::Script { file: name.clone(), error: error.into() })?;
    prompt.enter(text)?;
    Ok(prompt.console.session)
}

struct Prompt<'a> {
    console: Console,
    setup: &'a Setup,
    /// The files that have been named as not saved.
    unsaved: Vec<String>,
    /// Why existing real files stay as they are. A person can react to a failed command, so it then lasts for that
    /// command alone. Piped commands are one script, so it lasts to their end.
    objection: Option<&'static str>,
    /// Whether a change to real files has not reached the disk.
    has_dropped_changes: bool,
}

impl<'a> Prompt<'a> {
    fn new(console: Console, setup: &'a Setup) -> Self {
        Self { console, setup, unsaved: Vec::new(), objection: None, has_dropped_changes: false }
    }

    /// Returns the exit code and the lab.
    fn run(mut self, greeting: &str) -> Result<(i64, Session), Error> {
        if !io::stdin().is_terminal() {
            return Ok((self.run_piped()?, self.console.session));
        }
        output::stderr("Tab completes, Get-Help explains a command, and Ctrl+D or `exit` quits.\n");
        output::stderr(greeting);
        self.run_interactive()
    }

    fn run_interactive(self) -> Result<(i64, Session), Error> {
        let unusable = |error: ReadlineError| Error::Other(format!("the terminal cannot be used: {error}"));
        let config = Config::builder().completion_type(CompletionType::List).behavior(Behavior::PreferTerm);
        let config = config.history_ignore_space(true).max_history_size(HISTORY_ENTRIES).map_err(unusable)?;
        let mut editor = Editor::<Self, FileHistory>::with_config(config.build()).map_err(unusable)?;
        let mut history = history_file();
        if let Some(file) = &history {
            // There is none at the first start.
            editor.load_history(file).ok();
        }
        interrupt::catch();
        let mut sign = self.sign();
        editor.set_helper(Some(self));
        loop {
            let text = match editor.readline(&sign) {
                Ok(text) => text,
                Err(ReadlineError::Interrupted) => continue,
                Err(ReadlineError::Eof) => {
                    let prompt = editor.helper().expect("it was set above");
                    return Ok((prompt.status(0), prompt.console.session.clone()));
                }
                Err(error) => return Err(unusable(error)),
            };
            editor.add_history_entry(&text).ok();
            if let Some(Err(error)) = history.as_ref().map(|file| editor.append_history(file)) {
                let file = history.take().unwrap_or_default();
                output::note(&format!(
                    "the history is not saved, because {} cannot be written: {error}",
                    file.display()
                ));
            }
            let prompt = editor.helper_mut().expect("it was set above");
            prompt.objection = None;
            prompt.console.begin_script();
            if let Some(exit_code) = prompt.enter(&text)? {
                return Ok((exit_code, prompt.console.session.clone()));
            }
            sign = prompt.sign();
        }
    }

    fn run_piped(&mut self) -> Result<i64, Error> {
        let mut text = String::new();
        while let Some(line) = answers::read_line() {
            text += &line;
            if self.needs_more_input(&text) {
                text.push('\n');
            } else if let Some(exit_code) = self.enter(&std::mem::take(&mut text))? {
                return Ok(exit_code);
            }
        }
        Ok(self.enter(&text)?.unwrap_or(self.status(0)))
    }

    /// The exit status of the program, which is not 0 if the disk lacks a change.
    fn status(&self, exit_code: i64) -> i64 {
        if exit_code == 0 { self.has_dropped_changes.into() } else { exit_code }
    }

    /// As in Windows PowerShell: `[HV1]: PS C:\Work> `.
    fn sign(&self) -> String {
        let shell = &self.console.shell;
        let host = shell.entered().map(|host| format!("[{host}]: ")).unwrap_or_default();
        format!("{host}PS {}> ", shell.location())
    }

    fn needs_more_input(&self, text: &str) -> bool {
        self.console.shell.start(text).is_err_and(|error| error.wants_more())
    }

    /// Runs one entry. Returns the exit code if it has said `exit`.
    fn enter(&mut self, text: &str) -> Result<Option<i64>, Error> {
        let mut run = match self.console.shell.start(text) {
            Ok(run) => run,
            Err(error) => {
                self.objection = self.objection.or(Some("had an error"));
                return show(&Item::Error(error)).map(|()| None);
            }
        };
        let (before, session) = (self.console.shell.before(), self.console.session.clone());
        self.console.fit_terminal();
        interrupt::forget();
        let mut has_error = false;
        self.console.play(&mut run, &mut Answers::default(), |item, _| {
            has_error |= matches!(item, Item::Error(_));
            show(item)
        })?;
        self.objection = self.objection.or(console::objection(&run, has_error));
        let (is_done, exit_code) = (run.is_done(), run.has_exited().then(|| run.exit_code()));
        drop(run);
        if !is_done {
            // As in the page. A script that is dropped half-way could leave the prompt on a remote host.
            self.console.shell.cancel(before);
            if self.console.shell.has_ticket() {
                output::stderr(&colour::warning("\nStopped. What the command has done stays.\n"));
            } else {
                self.console.session = session;
                output::stderr(&colour::warning("\nStopped. The lab is as it was before this command.\n"));
            }
        }
        let mut unsaved = self.console.take_unsaved();
        let saved = self.console.save_files(self.objection, !unsaved.is_empty());
        self.has_dropped_changes |= !matches!(saved, Ok(None));
        // A later command may rely on the change that was dropped, such as a backup.
        if !matches!(saved, Ok(None)) {
            self.objection = self.objection.or(Some("made an earlier change that was not saved"));
        }
        match saved {
            Ok(dropped) => output::stderr(&colour::warning(&dropped.unwrap_or_default())),
            Err(error) => output::report(&error),
        }
        unsaved.retain(|path| !self.unsaved.contains(path));
        self.setup.warn_unsaved_files(&unsaved);
        self.unsaved.append(&mut unsaved);
        Ok(exit_code.map(|code| self.status(code)))
    }
}

fn show(item: &Item) -> Result<(), Error> {
    let text = console::lines(item);
    match item {
        Item::Objects { .. } | Item::Host(_) => return output::stdout(&text),
        Item::Error(_) => output::stderr(&colour::error(&text)),
        Item::Warning(_) | Item::Verbose(_) => output::stderr(&colour::warning(&text)),
    }
    Ok(())
}

/// In the user's folder for such state, which is made if need be.
fn history_file() -> Option<PathBuf> {
    let named = env::var_os(if cfg!(windows) { "LOCALAPPDATA" } else { "XDG_STATE_HOME" }).map(PathBuf::from);
    let state =
        named.filter(|path| path.is_absolute()).or_else(|| Some(env::home_dir()?.join(".local/state")))?;
    let folder = state.join("wolfpack");
    // A failure is reported when the file is written.
    fs::create_dir_all(&folder).ok();
    Some(folder.join("history.txt"))
}

impl Completer for Prompt<'_> {
    type Candidate = String;

    fn complete(
        &self,
        line: &str,
        cursor: usize,
        _: &Context<'_>,
    ) -> rustyline::Result<(usize, Vec<String>)> {
        let found = self.console.shell.complete(line, cursor, &self.console.session);
        Ok((found.span.start, found.candidates.into_iter().map(|candidate| candidate.text).collect()))
    }
}

impl Validator for Prompt<'_> {
    fn validate(&self, entry: &mut ValidationContext<'_>) -> rustyline::Result<ValidationResult> {
        Ok(if self.needs_more_input(entry.input()) {
            ValidationResult::Incomplete
        } else {
            ValidationResult::Valid(None)
        })
    }
}

impl Hinter for Prompt<'_> {
    type Hint = String;
}

impl Highlighter for Prompt<'_> {}

impl Helper for Prompt<'_> {}

//! Connects the console to the shell.

use lab_session::Session;
use lab_shell::complete::Candidate;
use lab_shell::{Before, IsOver, Run, Shell};

use super::editor::scripts;
use super::kept::Kept;
use super::output::{self, Places};
use crate::state::console::{ConsoleShell, OutputBlock, Request, Suggestion};
use crate::state::lab::Lab;

/// The file names of the sample scripts.
pub(crate) const SAMPLE_NAMES: &[&str] = &include!(concat!(env!("OUT_DIR"), "/sample_names.rs"));
/// The samples' texts, in the same order.
pub(crate) const SAMPLE_TEXTS: &[&str] = &include!(concat!(env!("OUT_DIR"), "/sample_texts.rs"));

/// A shell and what it is running.
pub(crate) struct ShellAdapter {
    shell: Shell,
    running: Option<(Run, Before)>,
    /// Where the errors and gaps of the last line are.
    places: Places,
    kept: Kept,
}

impl Default for ShellAdapter {
    fn default() -> Self {
        let mut shell = Shell::new();
        shell.set_prompts(true);
        shell.set_colours(true);
        ShellAdapter { shell, running: None, places: Places::default(), kept: Kept::default() }
    }
}

impl ConsoleShell for ShellAdapter {
    fn entered(&self) -> Option<String> {
        self.shell.entered().map(ToString::to_string)
    }

    fn follow(&mut self, lab: &Lab) {
        self.shell.set_blind(lab.is_blind());
        self.shell.set_ticket(lab.lesson.as_ref().and_then(|it| it.ticket()));
    }

    fn begin(&mut self, request: Request) -> Result<(), OutputBlock> {
        let (before, started) = (self.shell.before(), self.shell.start(&request.text));
        self.places = Places::of(request);
        let run = started.map_err(|error| self.places.error(&error, &self.shell))?;
        self.running = Some((run, before));
        Ok(())
    }

    fn advance(&mut self, session: &mut Session, is_over: &IsOver) -> (Vec<OutputBlock>, Option<u32>) {
        let Some((run, _)) = &mut self.running else { return (Vec::new(), None) };
        let items = self.shell.advance(run, session, is_over);
        let share = (!run.is_done()).then(|| run.permille());
        let mut answer: Vec<OutputBlock> =
            items.iter().map(|item| self.places.item(item, &self.shell)).collect();
        if share.is_none() {
            answer.extend(self.shell.take_offers().into_iter().map(output::offer));
            answer.extend(self.places.gaps(&run.gaps(), &self.shell));
            self.running = None;
        }
        (answer, share)
    }

    fn question(&self) -> Option<(String, bool)> {
        let question = self.running.as_ref()?.0.question()?;
        Some((question.prompt().to_owned(), question.is_secret()))
    }

    fn answer(&mut self, line: &str) {
        if let Some((run, _)) = &mut self.running {
            run.answer(Some(line));
        }
    }

    fn cancel(&mut self) {
        if let Some((_, before)) = self.running.take() {
            self.shell.cancel(before);
        }
    }

    fn restore(&mut self, lab: &Lab) -> Vec<OutputBlock> {
        self.follow(lab);
        self.kept.restore(&mut self.shell, lab).into_iter().collect()
    }

    fn keep(&mut self, lab: &Lab) -> Vec<OutputBlock> {
        if let Some(marks) = self.places.take_marks() {
            scripts::store().write(|scripts| scripts.set_marks(marks));
        }
        self.kept.save(&self.shell, &lab.route).into_iter().collect()
    }

    fn put_file(&mut self, name: &str, text: &str) -> Result<(), String> {
        let written = self.shell.put_file(name, text);
        written.map_err(|error| format!("{error} {}", error.hint.as_deref().unwrap_or_default()))?;
        // The file is not offered back as a download.
        self.shell.take_offers();
        self.kept.save_quietly(&self.shell);
        Ok(())
    }

    fn complete(&self, text: &str, caret: usize, session: &Session) -> Vec<Suggestion> {
        let completion = self.shell.complete(text, caret, session);
        let replaces = completion.span;
        let suggestion = |c: Candidate| Suggestion {
            insert: c.text.into(),
            replaces: replaces.clone(),
            note: c.about.into(),
        };
        completion.candidates.into_iter().map(suggestion).collect()
    }

    fn is_incomplete(&self, text: &str) -> bool {
        self.shell.parse(text).is_err_and(|error| error.wants_more())
    }
}

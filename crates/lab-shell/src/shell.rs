//! The console: an interpreter with the lab's cmdlets, and the host that it has entered.

use std::rc::Rc;

use lab_script::complete::Completion;
use lab_script::{Interpreter, parse};
pub use lab_script::{Outcome, Run};
use lab_session::{Session, Start};
use lab_units::Name;
use lab_world::preset::Preset;
use lab_world::state::Power;

use crate::cmdlet::{self, AnyCmdlet};
use crate::host::Lab;
use crate::ticket::SharedTicket;
use crate::{ErrorRecord, IsOver, Item, Offer, RealFolder, ScriptParameter, Span, Value, lab, scenario};

pub struct Shell {
    interpreter: Interpreter,
    entered: Option<Name>,
}

/// A snapshot of a console, taken before a script runs.
pub struct Before {
    interpreter: lab_script::Before,
    entered: Option<Name>,
    kept: cmdlet::windows::Kept,
}

impl Default for Shell {
    fn default() -> Self {
        Shell::new()
    }
}

impl Shell {
    pub fn new() -> Shell {
        Shell::with_cmdlets(cmdlet::all())
    }

    /// A console with other cmdlets.
    pub fn with_cmdlets(cmdlets: &'static [&'static AnyCmdlet]) -> Shell {
        let stand_in = Lab::new(Session::new(Start { preset: Preset::Empty, seed: 0 }));
        Shell { interpreter: Interpreter::new(stand_in, cmdlets), entered: None }
    }

    /// Sets the characters in a line.
    pub fn set_width(&mut self, width: usize) {
        self.interpreter.set_width(width);
    }

    /// Makes reading a property that Windows lacks too an error, not a warning. The test of a lesson finds typos so.
    pub fn set_strict_properties(&mut self, is_strict: bool) {
        self.interpreter.host::<Lab>().has_strict_properties = is_strict;
    }

    /// Offers only what Windows shows: errors lose the lab's advice, and the lab's own cmdlets are refused.
    pub fn set_blind(&mut self, is_blind: bool) {
        self.interpreter.host::<Lab>().is_blind = is_blind;
    }

    /// Opens the ticket of an incident, which its cmdlets then read and write.
    pub fn set_ticket(&mut self, ticket: Option<SharedTicket>) {
        self.interpreter.host::<Lab>().ticket = ticket;
    }

    pub fn set_step_limit(&mut self, steps: u64) {
        self.interpreter.set_step_limit(steps);
    }

    /// Lets scripts ask: see [`Run::question`]. Otherwise a prompt is an error.
    pub fn set_prompts(&mut self, has_prompts: bool) {
        self.interpreter.set_prompts(has_prompts);
    }

    /// Makes `Write-Host` put its colours into [`Item::Host`], as ANSI codes.
    pub fn set_colours(&mut self, has_colours: bool) {
        self.interpreter.set_colours(has_colours);
    }

    /// See [`Interpreter::take_use_of_missing_value`].
    pub fn take_use_of_missing_value(&mut self) -> bool {
        self.interpreter.take_use_of_missing_value()
    }

    /// The value of a variable, null when there is none.
    pub fn variable(&self, name: &str) -> Value {
        self.interpreter.variable(name)
    }

    /// The entered host, as the prompt shows it; `None`: the management station.
    pub fn entered(&self) -> Option<&Name> {
        self.entered.as_ref()
    }

    pub fn cmdlets(&self) -> &'static [&'static AnyCmdlet] {
        self.interpreter.cmdlets()
    }

    /// The files and tables that scripts have made since the last call.
    pub fn take_offers(&mut self) -> Vec<Offer> {
        self.interpreter.files().take_offers()
    }

    /// The console's drive C:.
    pub fn files(&self) -> std::cell::RefMut<'_, lab_script::files::Files> {
        self.interpreter.files()
    }

    /// For each function that scripts have defined, a statement that defines it again.
    pub fn function_definitions(&self) -> Vec<String> {
        self.interpreter.function_definitions()
    }

    /// Puts a file on the console's drive C:.
    pub fn put_file(&mut self, path: &str, text: &str) -> Result<(), ErrorRecord> {
        self.interpreter.files().write(path, text, false)
    }

    /// Shows a real folder on drive C:, and makes it the current one. Of the hosts, only the entered one has it.
    pub fn mount(&mut self, folder: Rc<dyn RealFolder>) -> Result<(), ErrorRecord> {
        self.interpreter.files().mount(folder, self.entered.as_ref().map(Name::as_str))
    }

    /// The current folder.
    pub fn location(&self) -> String {
        self.interpreter.files().location()
    }

    /// Parses a script to be run in slices.
    pub fn start(&self, source: &str) -> Result<Run, ErrorRecord> {
        self.interpreter.host::<Lab>().script = Default::default();
        Ok(self.interpreter.start(self.parse(source)?))
    }

    /// Like [`Self::start`], but as `pwsh -File` does it. `path` is where the script seems to be on drive C:.
    /// The arguments are words such as `-Name`, `HV1,HV2` and `-Force:$false`.
    pub fn start_file(&self, path: &str, source: &str, arguments: &[String]) -> Result<Run, ErrorRecord> {
        self.interpreter.host::<Lab>().script = Default::default();
        Ok(self.interpreter.start_file(path, self.parse(source)?, arguments))
    }

    /// The parameters that a script declares.
    pub fn parameters(&self, source: &str) -> Result<Vec<ScriptParameter>, ErrorRecord> {
        Ok(self.parse(source)?.parameters())
    }

    /// Parses a script, and runs nothing.
    pub fn parse(&self, source: &str) -> Result<parse::ScriptBlock, ErrorRecord> {
        scenario::parse(source, |text| self.interpreter.parse(text))
    }

    /// Runs the next statement and returns its output.
    pub fn step(&mut self, run: &mut Run, session: &mut Session) -> Vec<Item> {
        self.with_session(session, || run.step())
    }

    /// Runs until the script is done or `is_over` says so, and returns its output. The script may be
    /// suspended in the middle of a loop or a wait; call this again with the same session to resume it.
    pub fn advance(&mut self, run: &mut Run, session: &mut Session, is_over: &IsOver) -> Vec<Item> {
        self.with_session(session, || run.advance(is_over))
    }

    /// Runs a whole script and returns its output, or its parse error.
    pub fn run(&mut self, source: &str, session: &mut Session) -> Outcome {
        match self.start(source) {
            Ok(run) => self.with_session(session, || run.finish()),
            Err(error) => Outcome::of(vec![Item::Error(error)]),
        }
    }

    fn with_session<T>(&mut self, session: &mut Session, work: impl FnOnce() -> T) -> T {
        self.swap_session(session);
        let result = work();
        self.swap_session(session);
        result
    }

    fn swap_session(&mut self, session: &mut Session) {
        let mut lab = self.interpreter.host::<Lab>();
        std::mem::swap(&mut lab.session, session);
        lab.files.take();
        std::mem::swap(&mut lab.entered, &mut self.entered);
    }

    /// A snapshot for [`Self::cancel`].
    pub fn before(&self) -> Before {
        let kept = self.interpreter.host::<Lab>().kept.clone();
        Before { interpreter: self.interpreter.before(), entered: self.entered.clone(), kept }
    }

    /// Undoes what a script has done to the console: variables, functions, files, tasks and the entered host.
    pub fn cancel(&mut self, before: Before) {
        self.interpreter.cancel(before.interpreter);
        self.entered = before.entered;
        let mut lab = self.interpreter.host::<Lab>();
        lab.callers.clear();
        lab.kept = before.kept;
    }

    /// On call, a cancelled script keeps what it has done to the lab, because its replies have been read.
    pub fn has_ticket(&self) -> bool {
        self.interpreter.host::<Lab>().ticket.is_some()
    }

    /// The first command or assignment in a script's text that may change the lab.
    pub fn first_change(&self, source: &str) -> Result<Option<Span>, ErrorRecord> {
        let changes =
            |name: &str| lab_script::cmdlet::find(self.cmdlets(), name).is_none_or(|found| found.changes);
        Ok(parse::first_change(&self.parse(source)?, &changes))
    }

    /// Candidates for the word at the cursor, a byte offset into the text.
    pub fn complete(&self, text: &str, cursor: usize, session: &Session) -> Completion {
        let copy = || {
            // On the management station, the cmdlets of a host still show which properties their objects have.
            let mut running = session.world().hosts.values().filter(|host| host.power == Power::On);
            let entered = self.entered.clone().or_else(|| Some(running.next()?.name.clone()));
            Box::new(Lab { entered, ..Lab::new(session.clone()) }) as _
        };
        self.interpreter.complete_with(text, cursor, &|kind| lab::offered_names(session, kind), Some(&copy))
    }
}

//! The lesson's own console. It knows the variables of the start, which the learner's console does not.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use lab_session::Session;
use lab_shell::ticket::SharedTicket;
use lab_shell::{
    ErrorRecord, Gap, IsOver, Item, Outcome, Shell, convert_lesson_script, with_windows_parameters,
};

use crate::format::lesson::{Lesson, LessonError, Text};
use crate::judge::allowance::Edition;
use crate::judge::journal::RecordedLines;

/// A script is aborted after this many slices of work. A lesson may come from anyone's link, and must not hang the
/// page.
const MOST_SLICES: u32 = 100_000;

/// The budget that all scripts share during one `Attempt::look`, or during the replay of a link.
const MOST_SLICES_IN_ALL: u32 = 4 * MOST_SLICES;

/// A lesson sets up and checks machines that the learner may not be able to reach.
const DIRECT_ACCESS: &str = "$LabAccessPreference = 'Direct'";

pub(crate) struct Console {
    shell: RefCell<Shell>,
    /// The slices that its scripts have used since [`Self::reset_budget`].
    slices: Rc<Cell<u32>>,
    /// Only the test of a lesson is strict, so that a lesson that was handed out with a mistake still opens.
    pub(crate) is_strict: bool,
    /// Its scripts keep their variables and their requests.
    keeps_state: bool,
    /// Rewrites the console lines of a check. Only the test does, so a learner does not load that code.
    pub(crate) guard: fn(&str) -> String,
    /// Gives a script of the lesson today's form.
    convert: fn(&str) -> String,
    /// The script that has set its variables.
    start: String,
    /// The recorded lines are valid for one start, like the variables.
    pub(crate) recorded: RefCell<RecordedLines>,
    /// For the test of a lesson: the gaps that its checks have met, each once.
    pub(crate) gaps: RefCell<Vec<LessonError>>,
}

impl Console {
    /// Builds the lab of a start. The variant is the seed. The work of the `earlier` console still counts.
    pub(crate) fn start(
        lesson: &Lesson,
        script: &Text,
        variant: u32,
        edition: Edition,
        earlier: Option<&Self>,
    ) -> Result<(Self, Session), LessonError> {
        let mut session = edition.empty_lab(lesson, variant.into());
        let windows = lesson.windows_name();
        let mut shell = Shell::new();
        shell.set_width(200);

        lesson.step_limit.into_iter().for_each(|steps| shell.set_step_limit(steps));
        shell.run(&format!("$Variant = {variant}; $Windows = '{windows}'; {DIRECT_ACCESS}"), &mut session);
        let slices = earlier.map_or_else(Rc::default, |earlier| Rc::clone(&earlier.slices));
        let convert = match lesson.format {
            1 => convert_lesson_script,
            2 => with_windows_parameters,
            _ => str::to_owned,
        };
        let converted = Text::at(script.line, &convert(&script.text));
        require_clean("start", script, &run(&mut shell, &slices, "start", &converted, &mut session)?.0)?;
        shell.run(&format!("$LabWaitPreference = $null; {DIRECT_ACCESS}; Exit-PSSession"), &mut session);
        Ok((
            Self {
                shell: RefCell::new(shell),
                slices,
                is_strict: earlier.is_some_and(|it| it.is_strict),
                keeps_state: false,
                guard: earlier.map_or(str::to_owned, |it| it.guard),
                convert,
                start: script.text.clone(),
                recorded: RefCell::default(),
                gaps: RefCell::default(),
            },
            session,
        ))
    }

    /// A console like the learner's, which knows no variables.
    pub(crate) fn of_learner() -> Self {
        Self {
            shell: RefCell::new(Shell::new()),
            slices: Rc::default(),
            is_strict: false,
            keeps_state: false,
            guard: str::to_owned,
            convert: str::to_owned,
            start: String::new(),
            recorded: RefCell::default(),
            gaps: RefCell::default(),
        }
    }

    /// The learner's console while it shows only what Windows shows.
    pub(crate) fn blind() -> Self {
        let mut console = Self::of_learner();
        console.shell.get_mut().set_blind(true);
        console
    }

    /// A blind console that works on this ticket.
    pub(crate) fn on_call(ticket: SharedTicket) -> Self {
        let mut console = Self::blind();
        console.shell.get_mut().set_ticket(Some(ticket));
        console.keeps_state = true;
        console
    }

    /// For when control has returned to the page.
    pub(crate) fn reset_budget(&self) {
        self.slices.set(0);
    }

    /// PowerShell reads a misspelt variable as nothing, which would leave a hole in a text, or meet a check.
    pub(crate) fn require_set_variables(
        &self,
        field: &str,
        value: &Text,
        session: &Session,
    ) -> Result<(), LessonError> {
        if !self.is_strict || !value.text.contains('$') {
            return Ok(());
        }
        let script = Text::at(value.line, &format!("& {{ Set-StrictMode -Version 1; {}\n}}", value.text));
        let outcome = self.run(field, &script, &mut session.clone())?;
        let unset = first_error(&outcome).filter(|error| error.id == "VariableIsUndefined");
        // A check may read a variable that only some variants set.
        unset.filter(|error| field != "check" || !self.start_names_variable_of(error)).map_or(
            Ok(()),
            |error| {
                let message = format!("{} Correct its name, or set it in the start.", error.message);
                Err(LessonError { message, ..error_at_line(value.line, field, error) })
            },
        )
    }

    fn start_names_variable_of(&self, error: &ErrorRecord) -> bool {
        let mut words = self.start.split(|letter: char| !letter.is_alphanumeric() && !"$_".contains(letter));
        error.message.split('\'').nth(1).is_some_and(|name| words.any(|word| word.eq_ignore_ascii_case(name)))
    }

    /// Runs a script, and forgets its variables.
    pub(crate) fn run(
        &self,
        field: &str,
        script: &Text,
        session: &mut Session,
    ) -> Result<Outcome, LessonError> {
        let mut shell = self.shell.borrow_mut();
        shell.set_strict_properties(self.is_strict);
        let before = shell.before();
        let converted = Text::at(script.line, &(self.convert)(&script.text));
        let outcome = run(&mut shell, &self.slices, field, &converted, session);
        if !self.keeps_state {
            shell.cancel(before);
        }
        let (outcome, gaps) = outcome?;
        if self.is_strict && field == "check" {
            gaps.iter().for_each(|gap| self.note_gap(script.line, gap));
        }
        Ok(outcome)
    }

    /// Like [`Self::run`]. The flag says whether the script has made a result out of `$null` or an empty list.
    pub(crate) fn measure(
        &self,
        field: &str,
        script: &Text,
        session: &mut Session,
    ) -> Result<(Outcome, bool), LessonError> {
        self.shell.borrow_mut().take_use_of_missing_value();
        let outcome = self.run(field, script, session)?;
        Ok((outcome, self.shell.borrow_mut().take_use_of_missing_value()))
    }

    fn note_gap(&self, line: usize, gap: &Gap) {
        let message = format!("{} {}", gap.what(), gap.hint().unwrap_or_default());
        let (gap, mut gaps) = (LessonError::new(line, "check", message.trim_end()), self.gaps.borrow_mut());
        if !gaps.contains(&gap) {
            gaps.push(gap);
        }
    }
}

fn run(
    shell: &mut Shell,
    slices: &Rc<Cell<u32>>,
    field: &str,
    script: &Text,
    session: &mut Session,
) -> Result<(Outcome, Vec<Gap>), LessonError> {
    let mut run = shell.start(&script.text).map_err(|error| error_at_line(script.line, field, &error))?;
    let (slices, most) = (Rc::clone(slices), MOST_SLICES_IN_ALL.min(slices.get() + MOST_SLICES));
    let is_over: IsOver = Rc::new(move || slices.replace(slices.get() + 1) > most);
    let items = shell.advance(&mut run, session, &is_over);
    if !run.is_done() {
        let message = "The script takes too long. Use a smaller lab or shorter waits.";
        return Err(LessonError::new(script.line, field, message));
    }
    Ok((Outcome { error: items.iter().find_map(Item::mistake).cloned(), items }, run.gaps()))
}

/// The first error of a script, whether a refusal or a mistake in the script. A failed drain is neither: it is an
/// outcome in the lab, which lessons stage on purpose.
pub(crate) fn first_error(outcome: &Outcome) -> Option<&ErrorRecord> {
    let mut errors = outcome
        .items
        .iter()
        .filter_map(|item| if let Item::Error(error) = item { Some(error) } else { None });
    errors.find(|error| error.id != "DrainFailed")
}

pub(crate) fn require_clean(field: &str, script: &Text, outcome: &Outcome) -> Result<(), LessonError> {
    first_error(outcome).map_or(Ok(()), |error| Err(error_at_line(script.line, field, error)))
}

/// An error of a script that begins on this line of the file.
pub(crate) fn error_at_line(line: usize, field: &str, error: &ErrorRecord) -> LessonError {
    let within = error.span.map_or(0, |span| span.line.saturating_sub(1) as usize);
    let message = format!("{} {}", error.message, error.hint.as_deref().unwrap_or_default());
    // A hint may end with a command, and a thrown text with anything.
    let stop = if message.trim_end().ends_with(['.', '?']) { "" } else { "." };
    LessonError::new(line + within, field, format!("{}{stop}", message.trim_end()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scripts_share_one_work_budget() {
        let console = Console::of_learner();
        let mut session =
            Session::new(lab_session::Start { preset: lab_world::preset::Preset::Empty, seed: 1 });
        let mut run =
            || console.run("check", &Text::at(7, "foreach ($n in 1..5000) { $m = $n }"), &mut session);
        assert!(run().is_ok());
        console.slices.set(MOST_SLICES_IN_ALL - console.slices.get());
        assert!(run().is_ok());
        assert!(run().is_err_and(|error| error.to_string().contains("takes too long")));
        console.reset_budget();
        assert!(run().is_ok());
    }
}

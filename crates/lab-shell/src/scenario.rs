//! A run as a script that plays it again, to the nanosecond: the start, every command, and the time between them.

use lab_script::parse::{ScriptBlock, parse_with_plain_quotes};
use lab_session::link::{Ending, Opened};
use lab_session::{Entry, Session};
use lab_view::text;
use lab_world::command::Feature;
use lab_world::{Command, Refusal};

use crate::cmdlet::Invocation;
use crate::error::{Category, ErrorRecord};
use crate::host::Lab;
use crate::preferences::{ACCESS, WAIT};
use crate::stored::{CLAIM_ISCSI, convert_export};
use crate::value::Value;
use crate::{Item, Shell, mirror};

/// The variable that controls non-terminating errors.
pub(crate) const ON_ERROR: &str = "ErrorActionPreference";

/// The start of the header comment in exported scripts of every version. It distinguishes them from
/// handwritten scripts.
const HEADER_PREFIX: &str = "# Only Wait-Lab lets time pass here";

/// After this line only Wait-Lab lets time pass, and each line gives the lab one command.
pub const BEGIN_REPLAY: &str = "$LabWaitPreference = 'None'; $LabAccessPreference = 'Direct'";
pub(crate) const END_REPLAY: &str = "$LabWaitPreference = $LabAccessPreference = $null";

/// The first line of an exported script.
const HEADER: &str = "# Only Wait-Lab lets time pass here, so each command runs at its recorded time.";
/// The header of early exports, in which curly quotes were ordinary characters.
const EARLY_HEADER: &str = "# Only Wait-Lab lets time pass here, so that every command comes at its moment.";

pub(crate) fn is_export(script: &str) -> bool {
    has_header_comment(script, HEADER_PREFIX)
}

/// Whether any leading comment starts with this text. The page may add a comment above it.
fn has_header_comment(script: &str, beginning: &str) -> bool {
    let lines = script.trim_start_matches('\u{feff}').lines().map(str::trim);
    let mut comments = lines.take_while(|line| is_blank_or_comment(line));
    comments.any(|line| line.starts_with(beginning))
}

fn is_blank_or_comment(line: &str) -> bool {
    line.is_empty() || line.starts_with('#')
}

/// The script of the whole current branch; it ends at the moment that is shown. Commands that today's rules refuse
/// are comments in it.
pub fn write(session: &Session) -> String {
    assemble_script(steps(session), session)
}

/// [`write_checked`] does not play a run of more commands, which would hold up the page.
pub(crate) const MOST_CHECKED: usize = 1_000;

/// The same script, after playing it once. If it gives another run, it ends with a warning: a link can hold a value in
/// a spelling that no cmdlet would keep.
pub fn write_checked(session: &Session) -> String {
    let mut steps = steps(session);
    // A refused command has its comment already.
    if session.journal().len() <= MOST_CHECKED && session.refused().is_empty() {
        steps.extend(
            first_difference(session, &steps).map(|text| format!("Write-Warning {}", mirror::quoted(&text))),
        );
    }
    assemble_script(steps, session)
}

fn first_difference(session: &Session, steps: &[String]) -> Option<String> {
    let (text, mut again) = (steps.join("\n"), session.at_origin());
    let (_start, rest) = text.split_once('\n')?;
    let outcome = Shell::new().run(&format!("{BEGIN_REPLAY}\n{rest}"), &mut again);
    // A script that was stopped proves nothing: with a higher limit it may finish.
    if outcome
        .items
        .iter()
        .any(|it| matches!(it, Item::Error(error) if error.category == Category::LimitsExceeded))
    {
        return None;
    }
    let same = session.journal().iter().zip(again.journal()).take_while(|(a, b)| a == b).count();
    let line = steps.get(same + 1).or(steps.last())?.lines().next()?;
    (again.digest() != session.digest_at_horizon())
        .then(|| format!("This run differs from the exported one, which only a link can reproduce exactly. The difference starts at: {line}"))
}

/// Writes the same script as [`write()`] while a new run is made, which saves playing it a second time.
#[derive(Default)]
pub struct Recorder {
    lines: Vec<String>,
    /// The time that the lines have reached.
    time: Option<lab_kernel::SimTime>,
}

impl Recorder {
    /// Call it just before each command that the session will accept.
    pub fn record(&mut self, session: &Session, command: &Command) {
        self.catch_up(session);
        self.lines.push(script_line(session.world(), command));
    }

    pub fn finish(mut self, session: &Session) -> String {
        self.catch_up(session);
        self.lines.insert(0, mirror::start(&session.start()));
        assemble_script(self.lines, session)
    }

    fn catch_up(&mut self, session: &Session) {
        let span = session.now().since(self.time.replace(session.now()).unwrap_or(session.origin()));
        self.lines.extend((!span.is_zero()).then(|| mirror::wait(span)));
    }
}

/// The line of a command in an export. The restart or the change of claims that follows the installation of a feature is
/// a line of its own.
pub fn script_line(world: &lab_world::World, command: &Command) -> String {
    let line = mirror::line(world, command);
    match command {
        Command::InstallFeature { feature: Feature::HyperV, .. } => line + " -WarningAction SilentlyContinue",
        Command::InstallFeature { feature: Feature::MultipathIo, .. } => format!("{line} {CLAIM_ISCSI}"),
        _ => line,
    }
}

fn assemble_script(steps: Vec<String>, session: &Session) -> String {
    let mut lines = vec![HEADER.to_owned(), BEGIN_REPLAY.to_owned()];
    lines.extend(steps);
    lines.extend(session.is_rewound().then(|| mirror::show(session.now())));
    lines.push(END_REPLAY.to_owned());
    lines.join("\n")
}

/// The start and each command of that script, with the wait that follows it.
pub fn steps(session: &Session) -> Vec<String> {
    let mut played = session.at_origin();
    let start = if session.is_frozen() {
        "# The start of the lesson is not shown.".to_owned()
    } else {
        mirror::start(&session.start())
    };
    let mut lines = vec![start];
    for Entry { time, command } in session.journal() {
        append_wait(&mut played, *time, &mut lines);
        let line = script_line(played.world(), command);
        let known = played.refused().len();
        played.replay((**command).clone());
        lines.push(match played.refused().get(known) {
            None => line,
            Some((_, refusal)) => format!("# Refused: {}", one_line(&line, refusal)),
        });
    }
    append_wait(&mut played, session.horizon(), &mut lines);
    lines
}

fn append_wait(played: &mut Session, until: lab_kernel::SimTime, lines: &mut [String]) {
    let span = until.since(played.now());
    if let Some(last) = lines.last_mut().filter(|_| !span.is_zero()) {
        last.extend(["\n", &mirror::wait(span)]);
        played.advance_by(span);
    }
}

/// Warnings about how a run opened from a link differs from the original. Empty if it does not.
pub fn news(opened: &Opened) -> Vec<String> {
    let (session, refused) = (&opened.session, opened.session.refused());
    if refused.is_empty() {
        let ends_otherwise = opened.ending == Ending::Other;
        return ends_otherwise.then(|| ENDS_DIFFERENTLY.to_owned()).into_iter().collect();
    }
    let (count, all) = (refused.len(), session.journal().len());
    let are = if count == 1 { "is" } else { "are" };
    let head = format!(
        "The lab's rules have been corrected since this run was made: {count} of its {all} commands {are} refused \
         now and left out. The rest was carried out."
    );
    let lines = refused.iter().map(|(place, refusal)| {
        let Entry { time, command } = &session.journal()[*place];
        let line = mirror::line(session.world(), command);
        format!("Command {}, at {}: {}", place + 1, text::clock(*time), one_line(&line, refusal))
    });
    [head].into_iter().chain(lines).collect()
}

const ENDS_DIFFERENTLY: &str =
    "The lab's rules have been corrected since this run was made, and it now ends differently.";

/// A command and why it is refused, in one line whatever its names hold.
fn one_line(line: &str, refusal: &Refusal) -> String {
    format!("{line} ({refusal})").replace(char::is_control, " ")
}

impl Invocation<'_> {
    /// Replaces the current run by playing a script; if that fails, the current run stays.
    /// In an exported run, commands that the current rules refuse are skipped with a warning.
    pub(crate) async fn play_scenario(&mut self, text: &str) -> Result<(), ErrorRecord> {
        let is_exported = is_export(text);
        let script = parse(text, |text| self.parse(text)).map_err(in_scenario)?;
        if text.lines().map(str::trim).all(is_blank_or_comment) {
            self.warn("Nothing was imported: the script has only comments. Keep its line breaks, as Get-Content -Raw does.");
            return Ok(());
        }
        let before = self.session().clone();
        let entered = self.outside::<Lab>().entered.clone();
        let _preferences = [
            self.shadow(WAIT, Value::Null),
            self.shadow(ACCESS, Value::Null),
            self.shadow(ON_ERROR, "Stop".into()),
        ];
        let mut left_out = Vec::new();
        let only_warns = |error: &ErrorRecord| is_exported && error.category != Category::LimitsExceeded;
        let mut should_continue = |error: &ErrorRecord| {
            left_out.push(error.clone());
            only_warns(error) && !is_at_start(text, error)
        };
        if let Some(error) =
            self.play(&script, &mut should_continue).await.err().and_then(lab_script::eval::Stop::into_error)
        {
            self.session().restore(before);
            self.enter_named(entered);
            if !only_warns(&error) {
                return Err(in_scenario(error));
            }
            self.warn(format!("Nothing was imported: {}", in_scenario(error)));
            return Ok(());
        }
        left_out.into_iter().for_each(|error| self.warn(format!("Left out: {}", in_scenario(error))));
        Ok(())
    }
}

/// Whether the error is in the line that makes the lab. Without it, the other lines would act on the present lab.
fn is_at_start(script: &str, error: &ErrorRecord) -> bool {
    let line = error.span.and_then(|span| script.lines().nth((span.line as usize).checked_sub(1)?));
    line.and_then(|it| it.split_whitespace().next())
        .is_some_and(|it| it.eq_ignore_ascii_case("Use-LabPreset"))
}

/// Parses a script. Early exports used curly quotes as ordinary characters.
pub(crate) fn parse(
    source: &str,
    usually: impl FnOnce(&str) -> Result<ScriptBlock, ErrorRecord>,
) -> Result<ScriptBlock, ErrorRecord> {
    if has_header_comment(source, EARLY_HEADER) {
        parse_with_plain_quotes(convert_export(source).as_deref().unwrap_or(source))
    } else {
        usually(source)
    }
}

/// Adds the scenario's line number to an error.
fn in_scenario(error: ErrorRecord) -> ErrorRecord {
    let place = error.span.map_or_else(String::new, |span| format!("Line {} of the scenario: ", span.line));
    let message = format!("{place}{}", error.message);
    let hint = error.hint.unwrap_or_default();
    let record = ErrorRecord::refusal(Category::InvalidOperation, "ScenarioFailed", message);
    let record = if hint.is_empty() { record } else { record.hint(hint) };
    match error.rule {
        Some(rule) => record.rule(rule),
        None => record,
    }
}

//! Says in one sentence what is wrong with a command line.

use std::error::Error as _;
use std::ffi::OsString;
use std::path::Path;

use clap::error::{ContextKind, ErrorKind};

use super::{Command, usage};
use crate::colour;
use crate::output::Error;

/// clap also reports a request for help or for the version as an error.
pub(super) fn explain(
    error: &clap::Error,
    program: &clap::Command,
    words: &[OsString],
) -> Result<Command, Error> {
    let page =
        |has_colour| if has_colour { error.render().ansi().to_string() } else { error.render().to_string() };
    match error.kind() {
        ErrorKind::DisplayHelp | ErrorKind::DisplayVersion => Ok(Command::Print(page(colour::on_stdout()))),
        ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            Err(Error::NoCommand(page(colour::on_stderr())))
        }
        _ => Err(usage(error_sentence(error, program, words))),
    }
}

fn error_sentence(error: &clap::Error, program: &clap::Command, words: &[OsString]) -> String {
    let said = |kind| error.get(kind).map(ToString::to_string).unwrap_or_default();
    let (command, call) = innermost_command(program, words);
    let (argument, value) = (said(ContextKind::InvalidArg), said(ContextKind::InvalidValue));
    let name = argument.split(' ').next().unwrap_or_default().trim_matches(['<', '>']);
    let see_help = format!("see `{call} --help`");
    match error.kind() {
        ErrorKind::InvalidSubcommand => {
            unknown_command(&said(ContextKind::InvalidSubcommand), command, &call)
        }
        ErrorKind::UnknownArgument if argument.starts_with('-') => unknown_option(&argument, command, &call),
        ErrorKind::UnknownArgument if command.get_arguments().any(clap::Arg::is_last_set) => {
            format!("unexpected argument '{argument}'; if it is meant for the script, put -- before it")
        }
        ErrorKind::UnknownArgument => format!("unexpected argument '{argument}'; {see_help}"),
        ErrorKind::MissingRequiredArgument => {
            format!(
                "the command needs {}; {see_help}",
                argument.replace(['<', '>', '.'], "").replace(", ", " and ")
            )
        }
        ErrorKind::InvalidValue if value.is_empty() => format!("{name} needs a value; {see_help}"),
        ErrorKind::InvalidValue => {
            format!("{name} must be one of {}, not '{value}'", said(ContextKind::ValidValue))
        }
        ErrorKind::ValueValidation if let Some(takes) = error.source() => format!("{name} takes {takes}"),
        ErrorKind::ArgumentConflict => {
            "-c takes the place of a script and its arguments; leave one of them out".into()
        }
        ErrorKind::TooManyValues => format!("{name} takes no value; {see_help}"),
        other => format!("{other}; {see_help}"),
    }
}

/// The innermost command that the words name, and how it is called.
fn innermost_command<'a>(program: &'a clap::Command, words: &[OsString]) -> (&'a clap::Command, String) {
    words.iter().fold((program, "wolfpack".to_owned()), |(command, call), word| {
        match command.find_subcommand(word) {
            Some(inner) => (inner, format!("{call} {}", inner.get_name())),
            None => (command, call),
        }
    })
}

fn unknown_command(word: &str, command: &clap::Command, call: &str) -> String {
    let is_script = Path::new(word).extension().is_some_and(|ending| ending.eq_ignore_ascii_case("ps1"));
    let quote = if word.contains(' ') { "\"" } else { "" };
    let holds_it = |outer: &&clap::Command| outer.find_subcommand(word).is_some();
    let meant = match command.get_subcommands().find(holds_it) {
        _ if is_script => Some(format!("wolfpack run {quote}{word}{quote}")),
        Some(outer) => Some(format!("{call} {} {word}", outer.get_name())),
        None => nearest(word, command.get_subcommands().map(clap::Command::get_name))
            .map(|name| format!("{call} {name}")),
    };
    let remedy = meant
        .map_or_else(|| format!("`{call} --help` lists them"), |meant| format!("did you mean `{meant}`?"));
    format!("there is no command '{word}'; {remedy}")
}

fn unknown_option(option: &str, command: &clap::Command, call: &str) -> String {
    let name = option.trim_start_matches('-');
    let names = command.get_arguments().filter_map(clap::Arg::get_long).chain(["help", "color"]);
    let has_it = |inner: &&clap::Command| inner.get_arguments().any(|arg| arg.get_long() == Some(name));
    let remedy = match (command.get_subcommands().find(has_it), nearest(name, names)) {
        (Some(inner), _) => format!("put it after a command, as in `{call} {} {option}`", inner.get_name()),
        (None, Some(name)) => format!("did you mean --{name}?"),
        (None, None) => format!("`{call} --help` lists them"),
    };
    format!("there is no option '{option}' here; {remedy}")
}

/// clap's own measure misses swapped letters in a short word, as in `rnu`.
fn nearest<'a>(word: &str, names: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let word = word.to_lowercase();
    let is_begun = |name: &str| word.len() > 2 && name.starts_with(&word);
    let distances =
        names.map(|name| (if is_begun(name) { 0 } else { strsim::osa_distance(&word, name) }, name));
    distances.filter(|(distance, _)| *distance <= word.len() / 3).min().map(|(_, name)| name)
}

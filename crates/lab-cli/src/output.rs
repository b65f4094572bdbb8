//! The program's output and its errors.

use std::fmt;
use std::io::{self, Write};

use lab_session::link::LinkError;
use lab_shell::{ErrorRecord, Value};

use crate::colour;
use crate::out_file::OutFile;

/// Why a result is missing or incomplete.
#[derive(Debug)]
pub(crate) enum Error {
    /// The command line is invalid.
    Usage(String),
    /// The command line names nothing to do: the help page.
    NoCommand(String),
    /// A file cannot be read: its name and the reason.
    File(String, String),
    /// A script ended with an error.
    Script { file: String, error: Box<ErrorRecord> },
    /// A link cannot be made or opened.
    Link(LinkError),
    /// A mistake in this lesson file.
    Lesson(String, lab_lessons::LessonError),
    /// Anything else, as a sentence.
    Other(String),
    /// Standard output cannot be written.
    Output(io::Error),
    /// The reader has closed standard output, so the program can stop.
    BrokenPipe,
    /// An error that has already been printed.
    Reported,
    /// Ctrl+C has stopped a script; in a sweep, at this seed.
    Stopped(Option<u64>),
    /// The script has reached its end, but has met a gap.
    Gap,
    /// The script has ended with `exit` and this status.
    Exit(u8),
}

impl Error {
    /// The program's exit code for this error.
    pub(crate) fn exit_code(&self) -> u8 {
        match self {
            Self::BrokenPipe => 0,
            Self::Exit(status) => *status,
            Self::Usage(_) | Self::NoCommand(_) => 2,
            Self::Gap => 3,
            // By the custom of Unix shells.
            Self::Stopped(_) => 130,
            _ => 1,
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Usage(what) | Self::Other(what) => writeln!(f, "wolfpack: {what}"),
            Self::NoCommand(help) => f.write_str(help),
            Self::File(file, why) => writeln!(f, "wolfpack: {file} cannot be read: {why}"),
            Self::Script { file, error } => f.write_str(&format_error(file, error)),
            Self::Lesson(file, error) => {
                writeln!(f, "{file}:{}: {}: {}", error.line, error.field, error.message)
            }
            Self::Link(error) => writeln!(f, "wolfpack: {error}"),
            Self::Output(error) => writeln!(f, "wolfpack: the output cannot be written: {error}"),
            Self::Stopped(None) => writeln!(f, "wolfpack: the run was stopped before it finished"),
            Self::Stopped(Some(seed)) => {
                writeln!(f, "wolfpack: the sweep was stopped at seed {seed}, so its result is incomplete")
            }
            Self::BrokenPipe | Self::Reported | Self::Gap | Self::Exit(_) => Ok(()),
        }
    }
}

/// Formats `FILE:LINE:COLUMN: message`, followed by the remedy and the message that Windows gives.
pub(crate) fn format_error(file: &str, error: &ErrorRecord) -> String {
    let place = error.span.filter(|span| span.line > 0).map_or((1, 1), |span| (span.line, span.column));
    let mut text = format!("{file}:{}:{}: {}\n", place.0, place.1, error.message.replace('\n', " "));
    for more in error.hint.iter().chain(&error.in_windows()) {
        text.push_str(&format!("  {more}\n"));
    }
    text
}

/// Prints a result, or adds it to the file of `--out`.
pub(crate) fn stdout(text: &str) -> Result<(), Error> {
    if let Some(file) = OutFile::current() {
        file.append(text);
        return Ok(());
    }
    print(text)
}

/// Writes to standard output, whatever `--out` says.
pub(crate) fn print(text: &str) -> Result<(), Error> {
    let write = |out: &mut dyn Write| out.write_all(text.as_bytes()).and_then(|()| out.flush());
    let written = if colour::on_stdout() { write(&mut anstream::stdout()) } else { write(&mut io::stdout()) };
    written.map_err(|error| match error.kind() {
        io::ErrorKind::BrokenPipe => Error::BrokenPipe,
        _ => Error::Output(error),
    })
}

/// Writes to standard error. Ignores a failure, because there is nowhere left to report it.
pub(crate) fn stderr(text: &str) {
    let bytes = text.as_bytes();
    let _ =
        if colour::on_stderr() { anstream::stderr().write_all(bytes) } else { io::stderr().write_all(bytes) };
}

/// Writes an error to standard error.
pub(crate) fn report(error: &Error) {
    match error {
        Error::NoCommand(help) => stderr(help),
        _ => stderr(&colour::error(&error.to_string())),
    }
}

/// The columns of the terminal, if the results go to one.
pub(crate) fn terminal_width() -> Option<usize> {
    let size = terminal_size::terminal_size_of(io::stdout()).filter(|_| OutFile::current().is_none());
    size.map(|(width, _)| width.0.into())
}

/// Writes one line to standard error, after the name of the program.
pub(crate) fn note(message: &str) {
    stderr(&format!("wolfpack: {message}\n"));
}

/// The same JSON, with every letter outside ASCII escaped.
pub(crate) fn ascii_json(json: &str) -> String {
    let mut text = String::new();
    for unit in json.encode_utf16() {
        match u8::try_from(unit) {
            Ok(byte @ ..=b'~') => text.push(byte.into()),
            _ => text.push_str(&format!("\\u{unit:04x}")),
        }
    }
    text
}

/// Streams a JSON array to standard output, one element per line.
#[derive(Default)]
pub(crate) struct JsonArray {
    pub(crate) has_elements: bool,
}

impl JsonArray {
    pub(crate) fn push(&mut self, file: &str, value: &Value) -> Result<(), Error> {
        let too_deep = |error| Error::Script { file: file.to_owned(), error: Box::new(error) };
        let element = value.to_json().map_err(too_deep)?;
        let before = if std::mem::replace(&mut self.has_elements, true) { ",\n" } else { "[\n" };
        stdout(&format!("{before}{element}"))
    }

    pub(crate) fn end(self) -> Result<(), Error> {
        stdout(if self.has_elements { "\n]\n" } else { "[]\n" })
    }
}

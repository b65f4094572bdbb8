//! Whether the output has colour, and which.

use std::ffi::OsString;
use std::io;
use std::sync::LazyLock;

use anstream::{AutoStream, ColorChoice};
use clap::builder::styling::AnsiColor;

use crate::out_file::OutFile;

/// The words of `--color`.
pub(crate) const CHOICES: [(&str, ColorChoice); 3] =
    [("auto", ColorChoice::Auto), ("always", ColorChoice::Always), ("never", ColorChoice::Never)];

static ON_STDOUT: LazyLock<bool> = LazyLock::new(|| AutoStream::choice(&io::stdout()) != ColorChoice::Never);
static ON_STDERR: LazyLock<bool> = LazyLock::new(|| AutoStream::choice(&io::stderr()) != ColorChoice::Never);

/// Follows `--color`. It is looked for before the words are parsed, because help pages and mistakes have colour too.
pub(crate) fn choose(words: &[OsString]) {
    let own = words.iter().take_while(|word| *word != "--").filter_map(|word| word.to_str());
    let parts: Vec<&str> = own.flat_map(|word| word.splitn(2, '=')).collect();
    let given = parts.windows(2).rfind(|pair| pair[0] == "--color").map(|pair| pair[1]);
    if let Some((_, choice)) = CHOICES.into_iter().find(|(name, _)| Some(*name) == given) {
        choice.write_global();
    }
}

/// The file of `--out` never has colour.
pub(crate) fn on_stdout() -> bool {
    OutFile::current().is_none() && *ON_STDOUT
}

pub(crate) fn on_stderr() -> bool {
    *ON_STDERR
}

/// An error, for standard error.
pub(crate) fn error(text: &str) -> String {
    colour_lines(AnsiColor::BrightRed, text)
}

/// A warning, for standard error.
pub(crate) fn warning(text: &str) -> String {
    colour_lines(AnsiColor::Yellow, text)
}

/// Indented lines give details and advice, and stay plain.
fn colour_lines(colour: AnsiColor, text: &str) -> String {
    let style = colour.on_default();
    let paint = |line: &str| match line.strip_suffix('\n') {
        Some(words) if on_stderr() && !words.starts_with(' ') => format!("{style}{words}{style:#}\n"),
        _ => line.to_owned(),
    };
    text.split_inclusive('\n').map(paint).collect()
}

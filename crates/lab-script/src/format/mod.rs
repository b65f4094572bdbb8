//! Objects to lines.

pub(crate) mod cell;
pub(crate) mod default_view;
mod list;
pub(crate) mod printer;
pub(crate) mod report;
pub(crate) mod table;
pub mod view;

use crate::error::ErrorRecord;
use crate::meter::Meter;
use crate::value::Value;
use printer::{Piece, Printer};
pub use table::{TableLine, TablePart};

pub const DEFAULT_WIDTH: usize = 120;

/// No line is laid out wider, whatever a script asks for.
pub(crate) const MAX_WIDTH: usize = 8_192;

/// Output is cut off after this many bytes at a time: a few references can stand for a great deal of text.
const MAX_BYTES: usize = 32 << 20;

/// The cost of a line or cell in addition to its text.
const OVERHEAD: usize = 16;

/// Stands for what was cut off.
const CUT_OFF: &str = "… (the rest is too long to show)";

/// The lines a console prints for these values, without blank lines before the first table and after the last.
pub fn render(values: &[Value], width: usize) -> Vec<String> {
    trim_blank_lines(print_values(values, width).lines())
}

fn trim_blank_lines(mut pieces: Vec<Piece>) -> Vec<String> {
    while matches!(pieces.last(), Some(Piece::Gap)) {
        pieces.pop();
    }
    pieces.into_iter().skip_while(|piece| matches!(piece, Piece::Gap)).map(Piece::into_line).collect()
}

/// The lines with the blank ones at their edges, as Out-String and files have them. Scripts count on those.
pub(crate) fn render_spaced(
    values: &[Value],
    width: usize,
    meter: &mut Meter,
) -> Result<Vec<String>, ErrorRecord> {
    let mut printer = print_values(values, width);
    printer.charge(meter)?;
    let mut lines = printer.lines();
    // The console prints the host's objects without them.
    let is_of_host = |value: &Value| default_view::is_host_object(value) && !default_view::is_plain(value);
    if values.first().is_some_and(is_of_host) && !matches!(lines.first(), Some(Piece::Gap)) {
        lines.insert(0, Piece::Gap);
    }
    if values.last().is_some_and(is_of_host) && !matches!(lines.last(), Some(Piece::Gap)) {
        lines.push(Piece::Gap);
    }
    Ok(lines.into_iter().map(Piece::into_line).collect())
}

fn print_values(mut values: &[Value], width: usize) -> Printer {
    let mut printer = Printer::default();
    printer.set_width(width);
    while !values.is_empty() && !printer.is_full() {
        let (shown, used) = report::refitted(values, width).unwrap_or_else(|| (values[..1].to_vec(), 1));
        shown.iter().for_each(|value| printer.print(value));
        values = &values[used..];
    }
    printer.end();
    printer
}

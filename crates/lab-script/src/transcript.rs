//! The console's output, in order.

use std::collections::BTreeSet;
use std::mem::take;
use std::rc::Rc;

use crate::error::{Ends, ErrorRecord};
use crate::format::printer::{Piece, Printer};
use crate::format::table::TableLine;
use crate::meter::Meter;
use crate::value::Value;

/// One item of output; the page gives each kind its own look.
#[derive(Clone, Debug)]
pub enum Item {
    /// Objects, and the lines they are shown as.
    Objects {
        /// For tests, checks and JSON.
        values: Rc<[Value]>,
        /// As rendered for the console's width.
        lines: Vec<String>,
        /// The lines that belong to a table, by their index.
        tables: Vec<(usize, TableLine)>,
    },
    Error(ErrorRecord),
    Warning(String),
    Verbose(String),
    /// A line from `Write-Host`.
    Host(String),
}

impl Item {
    /// An error that ended at least the statement in which it happened.
    pub fn mistake(&self) -> Option<&ErrorRecord> {
        match self {
            Item::Error(error) if error.ends != Ends::Nothing => Some(error),
            _ => None,
        }
    }

    /// The lines a plain console prints.
    pub fn lines(&self) -> Vec<String> {
        match self {
            Item::Objects { lines, .. } => lines.clone(),
            Item::Error(error) => error_lines(error),
            Item::Warning(text) => prefix_first_line("WARNING: ", text),
            Item::Verbose(text) => prefix_first_line("VERBOSE: ", text),
            // An empty line counts as a line.
            Item::Host(text) => {
                text.split('\n').map(|line| line.trim_end_matches('\r').to_string()).collect()
            }
        }
    }
}

/// Text without the escapes of a terminal, such as the colours of `Write-Host`.
pub fn without_colours(text: &str) -> String {
    // The library removes control characters too, which text without escapes must keep.
    if text.contains('\u{1b}') { anstream::adapter::strip_str(text).to_string() } else { text.to_owned() }
}

/// As in PowerShell, only the first line has the prefix.
fn prefix_first_line(prefix: &str, text: &str) -> Vec<String> {
    format!("{prefix}{text}").lines().map(String::from).collect()
}

fn error_lines(error: &ErrorRecord) -> Vec<String> {
    let mut lines = vec![format!("ERROR: {}", error.message)];
    lines.extend(error.hint.iter().map(|hint| format!("  {hint}")));
    lines.extend(error.in_windows().into_iter().map(|line| format!("  {line}")));
    let place =
        error.span.map_or(String::new(), |span| format!("line {}, column {}: ", span.line, span.column));
    let file = error.file().map(|file| format!("{file}, ")).unwrap_or_default();
    lines.push(format!("  {file}{place}{}, {}", error.category, error.id));
    lines
}

/// Collects items. The rows of a table wait, with whatever follows them, until its widths are known.
#[derive(Clone, Default)]
pub(crate) struct Transcript {
    printer: Printer,
    items: Vec<Item>,
    /// A Write-Host line that has not ended yet.
    begun: String,
    /// Blank lines that are written only if something follows them.
    gaps: usize,
    has_printed: bool,
    /// Rows of an earlier statement wait.
    is_overdue: bool,
    /// A statement has ended since the last pause, so the script is not stuck in a long one.
    has_advanced: bool,
    /// The messages already shown, of those that appear only once per statement.
    reported: BTreeSet<String>,
}

impl Transcript {
    pub(crate) fn set_width(&mut self, width: usize) {
        self.printer.set_width(width);
    }

    pub(crate) fn shows_more(&self, value: &Value) -> bool {
        self.printer.shows_more(value)
    }

    pub(crate) fn put(&mut self, value: Value) {
        match &value {
            Value::Null => {}
            Value::Str(_) | Value::Int(_) if !self.begun.is_empty() => {
                return self.write(&value.to_string(), true);
            }
            _ => self.end_line(),
        }
        self.printer.print(&value);
    }

    /// Charges for showing the values that were put.
    pub(crate) fn charge(&mut self, meter: &mut Meter) -> Result<(), ErrorRecord> {
        self.printer.charge(meter)
    }

    /// Writes a line, or a part of one, as `Write-Host` does.
    pub(crate) fn write(&mut self, text: &str, ends_line: bool) {
        self.begun.push_str(text);
        if ends_line {
            self.printer.push_item(Item::Host(take(&mut self.begun)));
        }
    }

    pub(crate) fn end_line(&mut self) {
        if !self.begun.is_empty() {
            self.write("", true);
        }
    }

    /// Ends the script's output; the next script starts with no open table.
    pub(crate) fn end(&mut self) {
        self.end_line();
        self.printer.end();
        self.collect();
        (self.gaps, self.has_printed) = (0, false);
    }

    /// Takes the output that is complete so far, in the middle of a statement. Rows that may share a table
    /// stay.
    pub(crate) fn take_ready(&mut self) -> Vec<Item> {
        if !take(&mut self.has_advanced) && (take(&mut self.is_overdue) || !self.printer.is_after_row()) {
            self.printer.flush_table();
        }
        self.collect();
        take(&mut self.items)
    }

    /// Takes all complete lines, in the middle of a statement.
    pub(crate) fn take_all(&mut self) -> Vec<Item> {
        self.printer.flush_table();
        self.collect();
        take(&mut self.items)
    }

    /// Takes the Write-Host line that has not ended yet.
    pub(crate) fn take_begun(&mut self) -> String {
        take(&mut self.begun)
    }

    pub(crate) fn error(&mut self, error: ErrorRecord) {
        self.push_item(Item::Error(error));
    }

    /// Adds an item after the objects that came before it. An error never waits for a table.
    pub(crate) fn push_item(&mut self, item: Item) {
        self.end_line();
        if matches!(item, Item::Error(_)) {
            self.printer.flush_table();
        }
        self.printer.push_item(item);
    }

    /// Remembers a message, and returns true if it is new in the current statement.
    pub(crate) fn mark_reported(&mut self, message: String) -> bool {
        self.reported.insert(message)
    }

    /// The output since the last call, up to a table of the script's own objects: later statements may widen it.
    pub(crate) fn take(&mut self) -> Vec<Item> {
        self.reported.clear();
        self.has_advanced = true;
        self.printer.end_statement();
        self.collect();
        self.is_overdue = self.printer.is_waiting();
        take(&mut self.items)
    }

    /// Makes items of what the printer has ready.
    fn collect(&mut self) {
        let (mut values, mut lines, mut tables) = (Vec::new(), Vec::new(), Vec::new());
        for piece in self.printer.take() {
            if matches!(piece, Piece::Gap | Piece::Item(_)) {
                self.add_objects(take(&mut values), take(&mut lines), take(&mut tables));
            }
            match piece {
                Piece::Line(line) => lines.push(line),
                Piece::InTable(line) => tables.push((lines.len(), line)),
                Piece::Shown(value) => values.push(value),
                Piece::Gap => self.gaps += usize::from(self.has_printed),
                Piece::Item(item) => self.add(*item),
            }
        }
        self.add_objects(values, lines, tables);
    }

    fn add_objects(&mut self, values: Vec<Value>, lines: Vec<String>, tables: Vec<(usize, TableLine)>) {
        if !lines.is_empty() {
            self.add(Item::Objects { values: values.into(), lines, tables });
        } else if !values.is_empty() {
            self.items.push(Item::Objects { values: values.into(), lines, tables });
        }
    }

    fn add(&mut self, item: Item) {
        self.items.extend(vec![Item::Host(String::new()); take(&mut self.gaps)]);
        self.items.push(item);
        self.has_printed = true;
    }
}

//! What the console says, in order.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::error::{Ends, ErrorRecord};
use crate::format::render;
use crate::value::Value;

/// One thing the console says; the page gives each kind its own look.
#[derive(Clone, Debug)]
pub enum Item {
    /// Objects, and the lines they are shown as.
    Objects {
        /// For tests, checks and JSON.
        values: Rc<[Value]>,
        /// As rendered for the console's width.
        lines: Vec<String>,
    },
    /// An error.
    Error(ErrorRecord),
    /// A warning.
    Warning(String),
    /// What `-Verbose` tells.
    Verbose(String),
    /// A line written for people, not for the pipeline.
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
            Item::Warning(text) => prefixed("WARNING: ", text),
            Item::Verbose(text) => prefixed("VERBOSE: ", text),
            // An empty line is one, too.
            Item::Host(text) => {
                text.split('\n').map(|line| line.trim_end_matches('\r').to_string()).collect()
            }
        }
    }
}

fn prefixed(prefix: &str, text: &str) -> Vec<String> {
    text.lines().map(|line| format!("{prefix}{line}")).collect()
}

fn error_lines(error: &ErrorRecord) -> Vec<String> {
    let mut lines = vec![format!("ERROR: {}", error.message)];
    lines.extend(error.hint.iter().map(|hint| format!("  {hint}")));
    lines.extend(error.in_windows().into_iter().map(|line| format!("  {line}")));
    let place =
        error.span.map_or(String::new(), |span| format!("line {}, column {}: ", span.line, span.column));
    lines.push(format!("  {place}{}, {}", error.category, error.id));
    lines
}

/// Collects items; objects wait so that equal ones share a table.
#[derive(Clone, Default)]
pub(crate) struct Transcript {
    items: Vec<Item>,
    pending: Vec<Value>,
    /// A line for people that is not at its end.
    begun: String,
    width: usize,
    /// What a statement says only once.
    told: BTreeSet<String>,
}

impl Transcript {
    pub(crate) fn set_width(&mut self, width: usize) {
        self.width = width;
    }

    pub(crate) fn put(&mut self, value: Value) {
        self.pending.push(value);
    }

    /// Writes for people: a line, or a part of one.
    pub(crate) fn write(&mut self, text: &str, ends_line: bool) {
        self.begun.push_str(text);
        if ends_line {
            let line = std::mem::take(&mut self.begun);
            self.say(Item::Host(line));
        }
    }

    /// Ends the line that was begun.
    pub(crate) fn end_line(&mut self) {
        if !self.begun.is_empty() {
            self.write("", true);
        }
    }

    /// The script has ended; the next one starts on a clean page.
    pub(crate) fn end(&mut self) {
        self.flush();
        self.end_line();
    }

    /// What is complete so far, in the middle of a statement. Rows that may share a table stay.
    pub(crate) fn take_ready(&mut self) -> Vec<Item> {
        std::mem::take(&mut self.items)
    }

    pub(crate) fn error(&mut self, error: ErrorRecord) {
        self.say(Item::Error(error));
    }

    /// Says something after the objects that came before it.
    pub(crate) fn say(&mut self, item: Item) {
        self.flush();
        self.end_line();
        self.items.push(item);
    }

    fn flush(&mut self) {
        if self.pending.is_empty() {
            return;
        }
        self.end_line();
        let values = std::mem::take(&mut self.pending);
        let lines = render(&values, self.width);
        self.items.push(Item::Objects { values: values.into(), lines });
    }

    /// Whether this was not told yet in the statement.
    pub(crate) fn is_new(&mut self, told: String) -> bool {
        self.told.insert(told)
    }

    /// Everything said since the last time.
    pub(crate) fn take(&mut self) -> Vec<Item> {
        self.told.clear();
        self.flush();
        std::mem::take(&mut self.items)
    }
}

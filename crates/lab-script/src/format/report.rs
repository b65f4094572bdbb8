//! The output of the Format cmdlets: lines of text between two edges, which print as blank lines.

use std::fmt;
use std::rc::Rc;

use super::cell::{Align, length};
use super::list::list_lines;
use super::table::{Table, TableLine, TablePart};
use super::{CUT_OFF, MAX_BYTES, MAX_WIDTH, OVERHEAD};
use crate::dotnet::{Class, Native};
use crate::value::Value;

#[derive(Debug)]
pub(crate) enum Entry {
    Group(String),
    /// Text that stands between the objects.
    Text(String),
    /// An object in a table, or its one cell in a wide report.
    Row(Vec<String>),
    /// An object in a list.
    Properties(Vec<(String, String)>),
}

impl Entry {
    fn cells(&self) -> &[String] {
        if let Entry::Row(cells) = self { cells } else { &[] }
    }
}

#[derive(Debug)]
pub(crate) enum Layout {
    Table {
        table: Table,
        has_header: bool,
    },
    List,
    /// This many columns, or as many as fit.
    Wide(Option<usize>),
}

/// Objects as text, not yet fitted to a width.
#[derive(Debug)]
pub(crate) struct Report {
    pub(crate) layout: Layout,
    pub(crate) entries: Vec<Entry>,
}

type Lines<'r> = Box<dyn Iterator<Item = String> + 'r>;

impl Report {
    /// The values to send down the pipeline.
    pub(crate) fn values(self: &Rc<Self>, width: usize) -> Vec<Value> {
        let (lines, shapes): (Vec<_>, _) = self.lines(width.clamp(1, MAX_WIDTH)).into_iter().unzip();
        let start = Edge::Start { report: self.clone(), width, shapes };
        let edge = |edge| [Value::Native(Rc::new(edge))];
        edge(start).into_iter().chain(lines.into_iter().map(Value::from)).chain(edge(Edge::End)).collect()
    }

    fn lines(&self, width: usize) -> Vec<(String, Option<TableLine>)> {
        let (mut lines, mut bytes) = (Vec::new(), 0);
        let gaps = if matches!(self.layout, Layout::List) { 2 } else { 1 };
        for mut group in self.entries.chunk_by(|_, next| !matches!(next, Entry::Group(_))) {
            if let [Entry::Group(heading), rest @ ..] = group {
                lines.extend(vec![(String::new(), None); if lines.is_empty() { 0 } else { gaps }]);
                lines.extend([format!("   {heading}"), String::new()].map(|line| (line, None)));
                group = rest;
            }
            let mut write = |line: String, shape| {
                // Padding is work, even where it is trimmed away.
                bytes += line.len().max(width / 8) + OVERHEAD;
                lines.push((line, shape));
                bytes < MAX_BYTES
            };
            if !self.write_group(group, width, &mut write) {
                lines.push((CUT_OFF.to_string(), None));
                break;
            }
        }
        lines
    }

    /// Writes lines until `write` refuses, and returns whether all were written.
    fn write_group(
        &self,
        group: &[Entry],
        width: usize,
        write: &mut dyn FnMut(String, Option<TableLine>) -> bool,
    ) -> bool {
        match &self.layout {
            Layout::Table { table, has_header } => {
                let mut table = table.clone();
                group.iter().for_each(|entry| table.measure(entry.cells()));
                let widths: Rc<[usize]> = table.widths(width).into();
                let shape = |part| Some(TableLine { part, widths: widths.clone() });
                (!has_header || table.header(&widths).all(|(part, line)| write(line, shape(part))))
                    && group.iter().all(|entry| match entry {
                        Entry::Text(text) => write(text.clone(), None),
                        row => table.row(row.cells(), &widths).all(|line| write(line, shape(TablePart::Row))),
                    })
            }
            Layout::List => group.iter().enumerate().all(|(at, entry)| {
                let follows_object = matches!(group[..at].last(), Some(Entry::Properties(_)));
                (!follows_object || write(String::new(), None))
                    && format_list(entry, width).all(|line| write(line, None))
            }),
            Layout::Wide(columns) => format_wide(group, *columns, width).all(|line| write(line, None)),
        }
    }
}

fn format_list(entry: &Entry, width: usize) -> Lines<'_> {
    match entry {
        Entry::Properties(properties) => Box::new(list_lines(properties, width)),
        other => Box::new(std::iter::once(text_of(other).to_string())),
    }
}

fn text_of(entry: &Entry) -> &str {
    match entry {
        Entry::Text(text) => text,
        other => other.cells().first().map_or("", |text| text),
    }
}

/// The columns share the width; those on the left get what is left over.
fn format_wide(entries: &[Entry], columns: Option<usize>, width: usize) -> impl Iterator<Item = String> {
    let longest = entries.iter().map(|entry| length(text_of(entry))).max().unwrap_or(0);
    let columns = columns.unwrap_or((width + 1) / (longest + 1)).clamp(1, width.div_ceil(2));
    let room = width + 1 - columns;
    entries.chunks(columns).map(move |row| {
        let cells = row.iter().enumerate().map(|(at, entry)| {
            let width = room / columns + usize::from(at < room % columns);
            Align::Left.pad(&Align::Left.cut(text_of(entry), width), width)
        });
        cells.collect::<Vec<_>>().join(" ").trim_end().to_string()
    })
}

/// Stands before and after the lines of a report.
#[derive(Debug)]
pub(crate) enum Edge {
    /// Holds the report, because `Out-String -Width` may want other lines.
    Start {
        report: Rc<Report>,
        width: usize,
        /// For each line, how it belongs to a table.
        shapes: Vec<Option<TableLine>>,
    },
    End,
    /// Before the objects of Out-Host: they do not join the open table.
    Fresh,
    /// After them: their table ends.
    Done,
}

static START: Class = Class::new("Microsoft.PowerShell.Commands.Internal.Format.FormatStartData");
static END: Class = Class::new("Microsoft.PowerShell.Commands.Internal.Format.FormatEndData");

impl Native for Edge {
    fn class(&self) -> &'static Class {
        if matches!(self, Edge::End) { &END } else { &START }
    }
}

impl fmt::Display for Edge {
    fn fmt(&self, _: &mut fmt::Formatter<'_>) -> fmt::Result {
        Ok(())
    }
}

/// If the values begin with a whole report of another width: the same for this width, and how many values it replaces.
pub(super) fn refitted(values: &[Value], wanted: usize) -> Option<(Vec<Value>, usize)> {
    let Edge::Start { report, width, shapes } = values.first()?.native()? else { return None };
    let lines = shapes.len();
    let is_whole = matches!(values.get(lines + 1)?.native()?, Edge::End);
    (is_whole && *width != wanted).then(|| (report.values(wanted), lines + 2))
}

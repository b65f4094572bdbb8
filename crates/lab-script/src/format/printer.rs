//! Default output. As in PowerShell, the first object decides how the later ones are shown; only the host's objects
//! get a table for each type. A value becomes text at once, because the script may change it afterwards.

use std::mem::take;
use std::rc::Rc;

use super::cell::{SHOWN_ITEMS, cell_text, plain_text};
use super::default_view::{self, Field};
use super::list::list_lines;
use super::report::Edge;
use super::table::{Overflow, Table, TableLine, TablePart};
use super::{CUT_OFF, DEFAULT_WIDTH, MAX_BYTES, MAX_WIDTH, OVERHEAD};
use crate::error::ErrorRecord;
use crate::meter::Meter;
use crate::ops::format::formatted;
use crate::transcript::Item;
use crate::value::Value;

/// The depth to which nested collections are expanded.
const OPENED_LEVELS: u32 = 3;

#[derive(Clone)]
pub(crate) enum Piece {
    Line(String),
    /// The next line belongs to a table.
    InTable(TableLine),
    /// A blank line around a table or list.
    Gap,
    /// The value that the lines before it show.
    Shown(Value),
    /// Output that is not a value: an error or a message.
    Item(Box<Item>),
}

impl Piece {
    pub(super) fn into_line(self) -> String {
        if let Piece::Line(line) = self { line } else { String::new() }
    }
}

/// Output that waits until the widths of the open table are known.
#[derive(Clone)]
enum Pending {
    Header,
    Row(Vec<String>),
    Other(Piece),
}

#[derive(Clone)]
enum BlockKind {
    Table(Table, Vec<Field>),
    List,
    Dates,
}

/// The table or list that later objects join.
#[derive(Clone)]
struct OpenBlock {
    form: BlockKind,
    /// The kind of object that it is for; `None` for any.
    kind: Option<String>,
    is_host_object: bool,
}

#[derive(Clone, Default)]
pub(crate) struct Printer {
    width: Option<usize>,
    open: Option<OpenBlock>,
    /// The columns that PowerShell keeps for all later objects: none if the first has a view or is a list.
    first_columns: Option<Vec<String>>,
    waiting: Vec<Pending>,
    ready: Vec<Piece>,
    /// Of the lines that the open report has yet to print, the last first.
    shapes: Vec<Option<TableLine>>,
    /// The last thing printed was an object of a list, so a blank line is due.
    after_list: bool,
    /// The last thing printed was a row.
    after_row: bool,
    /// The statement has printed values, and no message since.
    after_values: bool,
    /// The size of the output that has not been taken yet.
    bytes: usize,
    /// Bytes that the script has not paid for.
    unpaid: usize,
}

impl Printer {
    pub(crate) fn set_width(&mut self, width: usize) {
        self.width = Some(width.clamp(1, MAX_WIDTH));
    }

    fn width(&self) -> usize {
        self.width.unwrap_or(DEFAULT_WIDTH)
    }

    pub(super) fn is_full(&self) -> bool {
        self.bytes > MAX_BYTES
    }

    pub(crate) fn is_waiting(&self) -> bool {
        !self.waiting.is_empty()
    }

    pub(crate) fn is_after_row(&self) -> bool {
        self.after_row
    }

    pub(crate) fn print(&mut self, value: &Value) {
        let before = self.bytes;
        self.value(value, OPENED_LEVELS);
        self.unpaid = self.unpaid.saturating_add(self.bytes - before);
        if value.native::<Edge>().is_none() && !self.is_full() {
            self.push(Piece::Shown(match value {
                Value::Object(object) if !object.is_only() => object.borrow().clone().into(),
                Value::Map(map) if !map.is_only() => map.borrow().clone().into(),
                other => other.clone(),
            }));
        }
    }

    /// Charges for what was printed since the last time.
    pub(crate) fn charge(&mut self, meter: &mut Meter) -> Result<(), ErrorRecord> {
        meter.charge((take(&mut self.unpaid) / OVERHEAD) as u64)
    }

    /// Only the text of what is ready.
    pub(super) fn lines(mut self) -> Vec<Piece> {
        self.take().into_iter().filter(|piece| matches!(piece, Piece::Line(_) | Piece::Gap)).collect()
    }

    pub(crate) fn push_item(&mut self, item: Item) {
        self.interrupt();
        self.after_values = false;
        self.push(Piece::Item(Box::new(item)));
    }

    pub(crate) fn end_statement(&mut self) {
        self.shapes.clear();
        self.close_host_block();
        self.after_values = false;
    }

    /// Ends the open table or list with its blank line.
    pub(crate) fn end(&mut self) {
        self.first_columns = None;
        self.after_list |= self.open.is_some();
        self.close();
        self.after_values = false;
    }

    pub(crate) fn take(&mut self) -> Vec<Piece> {
        if self.is_full() {
            self.flush_table();
            self.ready.push(Piece::Line(CUT_OFF.to_string()));
        }
        if !self.is_waiting() {
            self.bytes = 0;
        }
        take(&mut self.ready)
    }

    /// Lays out the rows that wait. The table stays open, and widens if a later row needs it.
    pub(crate) fn flush_table(&mut self) {
        let Some(OpenBlock { form: BlockKind::Table(table, _), .. }) = &self.open else { return };
        let widths: Rc<[usize]> = table.widths(self.width()).into();
        let pieces =
            |(part, line)| [Piece::InTable(TableLine { part, widths: widths.clone() }), Piece::Line(line)];
        for waiting in take(&mut self.waiting) {
            match waiting {
                Pending::Header => {
                    self.ready.extend(table.header(&widths).take(DEFAULT_WIDTH).flat_map(pieces))
                }
                Pending::Row(row) => self
                    .ready
                    .extend(table.row(&row, &widths).flat_map(|line| pieces((TablePart::Row, line)))),
                Pending::Other(piece) => self.ready.push(piece),
            }
        }
    }

    fn value(&mut self, value: &Value, levels: u32) {
        if self.is_full() || value.is_null() {
            return;
        }
        if let Some(parts) = (levels > 0).then(|| default_view::parts(value)).flatten() {
            self.bytes += parts.len() * OVERHEAD;
            return parts.iter().for_each(|part| self.value(part, levels - 1));
        }
        if let Some(edge) = value.native() {
            return self.edge(edge);
        }
        match value {
            Value::Date(_) => self.date(value),
            Value::Duration(_) | Value::Map(_) => self.text(&plain_text(value)),
            Value::Object(object) if object.borrow().is_custom() && default_view::is_plain(value) => {
                self.text("")
            }
            _ if default_view::is_plain(value) => self.text(&plain_text(value)),
            _ => self.object(value),
        }
    }

    fn edge(&mut self, edge: &Edge) {
        self.first_columns = None;
        self.shapes.clear();
        if let Edge::Start { shapes, .. } = edge {
            self.shapes.extend(shapes.iter().rev().cloned());
        }
        match edge {
            Edge::Fresh => self.close(),
            Edge::Done => self.end(),
            Edge::Start { .. } | Edge::End => {
                self.close();
                self.push(Piece::Gap);
            }
        }
    }

    fn text(&mut self, text: &str) {
        self.interrupt();
        if let Some(shape) = self.shapes.pop().flatten() {
            self.push(Piece::InTable(shape));
        }
        text.split('\n').for_each(|line| self.line(line.trim_end_matches('\r').to_string()));
    }

    fn date(&mut self, date: &Value) {
        self.interrupt();
        self.first_columns.get_or_insert_default();
        if self.open.is_none() {
            self.push(Piece::Gap);
            self.open = Some(OpenBlock { form: BlockKind::Dates, kind: None, is_host_object: false });
        }
        self.line(formatted(date, "F").unwrap_or_default());
    }

    /// Whether the value would start a table or list here with properties that PowerShell leaves out.
    pub(crate) fn shows_more(&self, value: &Value) -> bool {
        let Some(first) = self.first_columns.as_ref().filter(|it| !it.is_empty()) else { return false };
        let is_new = |field: &Field| !first.iter().any(|it| it.eq_ignore_ascii_case(&field.heading.title));
        matches!(value, Value::Object(_))
            && value.native::<Edge>().is_none()
            && !default_view::is_plain(value)
            && !self.joins(value, &kind_of(value))
            && default_view::fields(value).iter().any(is_new)
    }

    fn joins(&self, value: &Value, kind: &str) -> bool {
        let stands_alone = default_view::is_host_object(value) || value.type_name() == default_view::MEMBER;
        self.open
            .as_ref()
            .is_some_and(|open| open.kind.as_deref() == Some(kind) || !(stands_alone || open.is_host_object))
    }

    fn object(&mut self, value: &Value) {
        let (is_host_object, kind) = (default_view::is_host_object(value), kind_of(value));
        if !self.joins(value, &kind) {
            self.start(value, &kind, is_host_object);
        }
        match &mut self.open {
            Some(OpenBlock { form: BlockKind::Table(table, fields), kind: only, .. })
                if only.as_ref().is_none_or(|only| *only == kind) =>
            {
                let row: Vec<String> =
                    fields.iter().map(|field| counted_cell(&field.of(value), &mut self.bytes)).collect();
                table.measure(&row);
                self.row(row);
            }
            Some(OpenBlock { form: BlockKind::List, .. }) if is_host_object => {
                let fields = default_view::fields(value).into_iter();
                self.list(
                    fields.map(|field| (field.heading.title.clone(), field.of(value))).collect(),
                    false,
                );
            }
            Some(OpenBlock { form: BlockKind::List, .. }) => {
                self.list(default_view::list_properties(value), false)
            }
            _ => self.list(crate::dotnet::properties(value), true),
        }
    }

    fn start(&mut self, first: &Value, kind: &str, is_host_object: bool) {
        self.close();
        if is_host_object && self.after_values {
            self.line(String::new());
        } else if !is_host_object || default_view::is_selection(first) {
            self.push(Piece::Gap);
        }
        if first.type_name() == default_view::MEMBER {
            self.text(&format!("   TypeName: {}\n", first.member("TypeName")));
        }
        let fields = default_view::fields(first);
        let form = if default_view::is_table(first, fields.len()) {
            self.waiting.push(Pending::Header);
            let cut = if is_host_object { Overflow::CutWidest } else { Overflow::CutLast };
            let overflow = if default_view::is_wrapped(first) { Overflow::Wrap } else { cut };
            BlockKind::Table(
                Table::new(fields.iter().map(|field| field.heading.clone()).collect(), overflow),
                fields,
            )
        } else {
            BlockKind::List
        };
        let kind = (is_host_object || default_view::own_table(first).is_some()).then(|| kind.to_string());
        self.first_columns.get_or_insert_with(|| match &form {
            BlockKind::Table(_, fields) if kind.is_none() || default_view::is_selection(first) => {
                fields.iter().map(|field| field.heading.title.clone()).collect()
            }
            _ => Vec::new(),
        });
        self.open = Some(OpenBlock { form, kind, is_host_object });
    }

    fn row(&mut self, row: Vec<String>) {
        self.end_list();
        self.bytes += self.width();
        self.waiting.push(Pending::Row(row));
        (self.after_row, self.after_values) = (true, true);
    }

    /// One object as a list. A stray one, which does not fit the open table, has blank lines of its own.
    fn list(&mut self, properties: Vec<(String, Value)>, is_stray: bool) {
        if take(&mut self.after_list) {
            self.line(String::new());
        }
        if is_stray {
            self.push(Piece::Gap);
        }
        let texts: Vec<_> = properties
            .into_iter()
            .map(|(name, value)| (name, counted_cell(&value, &mut self.bytes)))
            .collect();
        for line in list_lines(&texts, self.width()) {
            if self.is_full() {
                break;
            }
            self.line(line);
        }
        self.after_list = true;
    }

    fn line(&mut self, line: String) {
        self.bytes += line.len() + OVERHEAD;
        (self.after_row, self.after_values) = (false, true);
        self.push(Piece::Line(line));
    }

    fn push(&mut self, piece: Piece) {
        if self.is_waiting() { self.waiting.push(Pending::Other(piece)) } else { self.ready.push(piece) }
    }

    /// Prepares for output that is not an object.
    fn interrupt(&mut self) {
        self.close_host_block();
        self.end_list();
        self.after_row = false;
    }

    fn end_list(&mut self) {
        if take(&mut self.after_list) {
            self.push(Piece::Gap);
        }
    }

    fn close_host_block(&mut self) {
        if self.open.as_ref().is_some_and(|open| open.is_host_object) {
            self.close();
        }
    }

    fn close(&mut self) {
        self.flush_table();
        self.after_list &= !self.open.take().is_some_and(|open| open.is_host_object);
        self.end_list();
    }
}

/// Objects of the same kind share a table.
fn kind_of(value: &Value) -> String {
    match value.type_name() {
        name if name == default_view::MEMBER => format!("members of {}", value.member("TypeName")),
        _ if default_view::is_selection(value) => {
            default_view::fields(value).into_iter().map(|field| field.heading.title + ",").collect()
        }
        name if name == default_view::FOLDER || name == default_view::FILE => default_view::FILE.into(),
        // One type may have several views, and an object may lack the columns of another.
        name => {
            let columns = default_view::view(value).into_iter().flat_map(|view| view.columns);
            columns.fold(name.into_owned(), |kind, column| kind + "," + column.title)
        }
    }
}

/// The text of a cell, while the limit allows.
fn counted_cell(value: &Value, bytes: &mut usize) -> String {
    let text = if *bytes > MAX_BYTES { String::new() } else { cell_text(value, SHOWN_ITEMS) };
    *bytes += text.len() + OVERHEAD;
    text
}

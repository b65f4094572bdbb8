//! Objects to lines: tables, lists, and the default view of each type.

mod cell;
mod list;
mod table;

use cell::default_cell;
pub(crate) use cell::{Cell, cell};
pub(crate) use list::list_lines;
pub(crate) use table::table_lines;

use crate::selector::properties_of;
use crate::types::{self, Column, Shape};
use crate::value::{Object, Value};

/// Width of a console that does not say.
pub const DEFAULT_WIDTH: usize = 120;

/// Up to so many properties an object without a view is shown in a table, else as a list (as PowerShell does).
const TABLE_PROPERTIES: usize = 4;

/// The lines a console prints for these values.
pub fn render(values: &[Value], width: usize) -> Vec<String> {
    let mut lines = Vec::new();
    let mut rest = values;
    while let Some(first) = rest.first() {
        let same = rest.iter().take_while(|value| shape(value) == shape(first)).count();
        let (group, after) = rest.split_at(same);
        let shown = match shape(first) {
            Look::Plain => group.iter().flat_map(plain_lines).collect(),
            Look::Pairs => pairs(group, width),
            Look::Object(_) => objects(group, width),
        };
        if !lines.is_empty() && shape(first) != Look::Plain {
            lines.push(String::new());
        }
        lines.extend(shown);
        rest = after;
    }
    lines
}

#[derive(PartialEq)]
enum Look<'v> {
    Plain,
    Pairs,
    Object(&'v str),
}

fn shape(value: &Value) -> Look<'_> {
    match value {
        Value::Object(object) => Look::Object(object.type_name()),
        Value::Map(_) => Look::Pairs,
        Value::Null
        | Value::Bool(_)
        | Value::Int(_)
        | Value::Float(_)
        | Value::Str(_)
        | Value::Duration(_)
        | Value::Word(_)
        | Value::List(_)
        | Value::Block(_) => Look::Plain,
    }
}

fn plain_lines(value: &Value) -> Vec<String> {
    match value {
        Value::Null => Vec::new(),
        Value::Float(number) => vec![cell::shown_fraction(*number)],
        other => other.to_string().split('\n').map(|line| line.trim_end_matches('\r').to_string()).collect(),
    }
}

fn pairs(maps: &[Value], width: usize) -> Vec<String> {
    let rows: Vec<Vec<Cell>> = maps
        .iter()
        .flat_map(properties_of)
        .map(|(name, value)| vec![Cell::text(name), Cell::text(cell(&value).text)])
        .collect();
    table_lines(&["Name".to_string(), "Value".to_string()], &rows, width)
}

/// Objects of one type, by the columns of the type or by the properties of the first.
fn objects(values: &[Value], width: usize) -> Vec<String> {
    let Some(Value::Object(first)) = values.first() else { return Vec::new() };
    let columns = columns_of(first);
    match types::of(first.type_name()).map(|known| known.shape) {
        Some(Shape::Table) if !columns.is_empty() => table_by(&columns, values, width),
        Some(Shape::List) if !columns.is_empty() => {
            let shown =
                |value| columns.iter().map(|column| (column.title.to_string(), column.of(value))).collect();
            list_lines(&values.iter().map(shown).collect::<Vec<_>>(), width)
        }
        Some(_) | None => by_properties(first, values, width),
    }
}

/// The columns of its type, without those of other versions of Windows.
fn columns_of(object: &Object) -> Vec<&'static Column> {
    let columns = types::of(object.type_name()).into_iter().flat_map(|known| known.columns);
    columns.filter(|column| !object.is_absent(column.property)).collect()
}

fn table_by(columns: &[&Column], values: &[Value], width: usize) -> Vec<String> {
    let titles: Vec<String> = columns.iter().map(|column| column.title.to_string()).collect();
    let row = |value: &Value| columns.iter().map(|column| default_cell(&column.of(value))).collect();
    table_lines(&titles, &values.iter().map(row).collect::<Vec<_>>(), width)
}

fn by_properties(first: &Object, values: &[Value], width: usize) -> Vec<String> {
    let names: Vec<String> = first.properties().iter().map(|p| p.name.to_string()).collect();
    let is_wide = types::of(first.type_name()).is_some_and(|known| matches!(known.shape, Shape::Wide));
    if names.len() > TABLE_PROPERTIES && !is_wide {
        return list_lines(&values.iter().map(properties_of).collect::<Vec<_>>(), width);
    }
    let row = |value: &Value| names.iter().map(|name| cell(&value.member(name))).collect();
    table_lines(&names, &values.iter().map(row).collect::<Vec<_>>(), width)
}

/// A column of a table that nobody asked for by name.
pub(crate) enum DefaultColumn {
    /// One of the object's type.
    OfType(&'static Column),
    /// A property.
    Own(String),
}

impl DefaultColumn {
    pub(crate) fn title(&self) -> String {
        match self {
            DefaultColumn::OfType(column) => column.title.to_string(),
            DefaultColumn::Own(name) => name.clone(),
        }
    }

    /// What the column shows of an object.
    pub(crate) fn cell(&self, item: &Value) -> Cell {
        match self {
            DefaultColumn::OfType(column) => default_cell(&column.of(item)),
            DefaultColumn::Own(name) => cell(&item.member(name)),
        }
    }
}

/// The columns an object is shown with in a table when nothing else is asked: its type's, else its properties.
pub(crate) fn default_columns(value: &Value) -> Vec<DefaultColumn> {
    let of_type = match value {
        Value::Object(object) => columns_of(object),
        _ => Vec::new(),
    };
    if of_type.is_empty() {
        return properties_of(value).into_iter().map(|(name, _)| DefaultColumn::Own(name)).collect();
    }
    of_type.into_iter().map(DefaultColumn::OfType).collect()
}

//! The default display of a value.

use super::cell::Align;
use super::table::Heading;
use super::view::{Column, Shape, View, plain};
use crate::dotnet;
use crate::value::{Object, Value, same_name};

/// An object without a view is shown as a table if it has at most this many properties, and otherwise as a
/// list.
const TABLE_PROPERTIES: usize = 4;

pub(crate) const FILE: &str = "System.IO.FileInfo";
pub(crate) const FOLDER: &str = "System.IO.DirectoryInfo";
pub(crate) const GROUP: &str = "Microsoft.PowerShell.Commands.GroupInfo";
pub(crate) const GROUP_COUNT: &str = "Microsoft.PowerShell.Commands.GroupInfoNoElement";
pub(crate) const MEMBER: &str = "Microsoft.PowerShell.Commands.MemberDefinition";
pub(crate) const TEXT_MEASURE: &str = "Microsoft.PowerShell.Commands.TextMeasureInfo";
pub(crate) const STANDARD_MEMBERS: &str = "PSStandardMembers";
pub(crate) const DISPLAY_SET: &str = "DefaultDisplayPropertySet";
const ENTRY: &str = "System.Collections.DictionaryEntry";

/// Marks what Select-Object picked from an object of the host: it too gets a table in each statement.
pub(crate) static SELECTED: View = plain("Selected", "a selection of properties");

/// The tables that PowerShell has for its own types: properties and widths, 0 for as wide as the text.
const TABLES: &[(&str, &[(&str, usize)])] = &[
    (ENTRY, &[("Name", 30), ("Value", 0)]),
    ("System.Management.Automation.PSVariable", &[("Name", 30), ("Value", 0)]),
    (GROUP, &[("Count", 5), ("Name", 25), ("Group", 0)]),
    (GROUP_COUNT, &[("Count", 5), ("Name", 25)]),
    (MEMBER, &[("Name", 0), ("MemberType", 0), ("Definition", 0)]),
    ("System.Version", &[("Major", 6), ("Minor", 6), ("Build", 6), ("Revision", 8)]),
    ("System.RuntimeType", &[("IsPublic", 8), ("IsSerial", 8), ("Name", 40), ("BaseType", 0)]),
    ("System.Globalization.CultureInfo", &[("LCID", 16), ("Name", 16), ("DisplayName", 0)]),
    ("System.Guid", &[("Guid", 0)]),
];

/// Types that have properties and are shown as their text all the same.
const AS_TEXT: &[&str] = &[
    "HelpInfo",
    ".MatchInfo",
    ".ErrorRecord",
    ".WarningRecord",
    ".VerboseRecord",
    ".DebugRecord",
    ".InformationRecord",
];

#[derive(Clone)]
pub(crate) struct Field {
    pub(crate) heading: Heading,
    column: Option<&'static Column>,
}

impl Field {
    fn new(title: &str, align: Align, width: Option<usize>) -> Field {
        Field { heading: Heading { title: title.to_string(), align, width }, column: None }
    }

    pub(crate) fn of(&self, item: &Value) -> Value {
        match (self.column, item, self.heading.title.as_str()) {
            (Some(column), ..) => column.of(item),
            (None, Value::Type(_), "IsSerial") => item.member("IsSerializable"),
            (None, _, name) => item.member(name),
        }
    }
}

/// Whether it is shown as text, even between the rows of a table.
pub(crate) fn is_plain(value: &Value) -> bool {
    match value {
        Value::Date(_) | Value::Duration(_) | Value::Type(_) | Value::Map(_) => false,
        Value::Object(_) | Value::Native(_) if AS_TEXT.iter().any(|end| value.type_name().ends_with(end)) => {
            true
        }
        Value::Object(object) => object.borrow().properties().is_empty(),
        Value::Native(native) => native.class().properties.is_empty(),
        _ => true,
    }
}

/// Whether it is an object of the host, or a selection from one.
pub(crate) fn is_host_object(value: &Value) -> bool {
    let Value::Object(object) = value else { return false };
    let (is_model, has_view) = (object.borrow().is_model, object.borrow().view.is_some());
    is_model || (has_view && own_table(value).is_none())
}

pub(super) fn is_selection(value: &Value) -> bool {
    view(value).is_some_and(|view| std::ptr::eq(view, &SELECTED))
}

pub(super) fn view(value: &Value) -> Option<&'static View> {
    if let Value::Object(object) = value { object.borrow().view } else { None }
}

pub(super) fn own_table(value: &Value) -> Option<&'static [(&'static str, usize)]> {
    let name = value.type_name();
    TABLES.iter().find(|(known, _)| *known == name).map(|(_, columns)| *columns)
}

/// Whether a value with this many fields is shown as a table.
pub(super) fn is_table(value: &Value, fields: usize) -> bool {
    match view(value) {
        Some(view) if view.shape == Shape::Wide || !view.columns.is_empty() => view.shape != Shape::List,
        _ => fields <= TABLE_PROPERTIES,
    }
}

/// Whether its table shows long cells whole.
pub(super) fn is_wrapped(value: &Value) -> bool {
    view(value).is_some_and(|view| view.shape == Shape::Wrapped)
}

/// The columns of its type, else its properties.
pub(crate) fn fields(value: &Value) -> Vec<Field> {
    let mut viewed = columns_of_type(value);
    if !viewed.is_empty() {
        // Remoting adds this column to every view.
        let is_remote = value.member("PSShowComputerName").is_true();
        if is_remote && !viewed.iter().any(|field| field.heading.title == "PSComputerName") {
            viewed.push(Field::new("PSComputerName", Align::Left, None));
        }
        return viewed;
    }
    shown_properties(value).iter().map(|(name, value)| Field::new(name, Align::of(value), None)).collect()
}

fn columns_of_type(value: &Value) -> Vec<Field> {
    if let Some(columns) = own_table(value) {
        let align = |name| if name == "Count" { Align::Right } else { Align::Left };
        return columns
            .iter()
            .map(|&(name, width)| Field::new(name, align(name), (width > 0).then_some(width)))
            .collect();
    }
    let is_absent = |name| matches!(value, Value::Object(object) if object.borrow().is_absent(name));
    let columns = view(value).into_iter().flat_map(|view| view.columns);
    columns.filter(|column| !is_absent(column.property)).map(|column| view_field(column, value)).collect()
}

/// The properties of its default display set, or else all.
fn shown_properties(value: &Value) -> Vec<(String, Value)> {
    let all = dotnet::properties(value);
    let members =
        if let Value::Object(object) = value { object.borrow().get(STANDARD_MEMBERS).cloned() } else { None };
    let Some(members) = members else { return all };
    let mut shown = Vec::new();
    for name in members.member(DISPLAY_SET).member("ReferencedPropertyNames").into_items() {
        let name = name.to_string();
        shown.push(
            all.iter().find(|(known, _)| same_name(known, &name)).cloned().unwrap_or((name, Value::Null)),
        );
    }
    if shown.is_empty() { all } else { shown }
}

/// In a view only numbers are right-aligned.
fn view_field(column: &'static Column, first: &Value) -> Field {
    let align = if column.of(first).is_number() { Align::Right } else { Align::Left };
    Field { column: Some(column), ..Field::new(column.title, align, None) }
}

/// What Format-List shows.
pub(crate) fn list_properties(value: &Value) -> Vec<(String, Value)> {
    let names = match &*value.type_name() {
        ENTRY => "Name Value",
        GROUP => "Name Count Group Values",
        "System.TimeSpan" => {
            "Days Hours Minutes Seconds Milliseconds Ticks TotalDays TotalHours TotalMinutes TotalSeconds TotalMilliseconds"
        }
        _ => return shown_properties(value),
    };
    names.split(' ').map(|name| (name.to_string(), value.member(name))).collect()
}

/// What is shown in place of a collection: its items, or the entries of a hashtable.
pub(crate) fn parts(value: &Value) -> Option<Vec<Value>> {
    let entry = |(key, value): &(Value, Value)| {
        Object::new(ENTRY)
            .with("Name", key.clone())
            .with("Key", key.clone())
            .with("Value", value.clone())
            .into()
    };
    match value {
        Value::List(list) => Some(list.borrow().items.clone()),
        Value::Map(map) => Some(map.borrow().entries().iter().map(entry).collect()),
        _ => None,
    }
}

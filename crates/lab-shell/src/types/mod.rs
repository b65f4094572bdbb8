//! What is known of each type of object: what people call it, which of its properties a table shows, their other names,
//! and what Windows has there that the lab does not model. Tables, member access, Get-Member and Get-Help read this.

mod host;
mod lab;
mod system;
mod windows;
pub(crate) mod words;

use lab_units::Bytes;

use crate::error::{Category, ErrorRecord};
use crate::value::{Object, Value, same_name};

/// Table or list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shape {
    Table,
    List,
    /// A table of all properties, however many there are.
    Wide,
}

/// A column or line that is shown when nobody says what to show.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Column {
    pub(crate) title: &'static str,
    pub(crate) property: &'static str,
    pub(crate) show: Show,
}

/// How a property is written in its column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Show {
    /// As it is.
    Plain,
    /// Bytes with their unit: `500 GB`.
    Size,
    /// Bytes as a number of megabytes.
    Megabytes,
    /// A state, with a word about maintenance behind it.
    State,
}

impl Column {
    /// What the column shows of an object.
    pub(crate) fn of(&self, item: &Value) -> Value {
        let value = item.member(self.property);
        match (self.show, &value) {
            (Show::Size, Value::Int(bytes)) => Bytes(u64::try_from(*bytes).unwrap_or(0)).to_string().into(),
            (Show::Megabytes, Value::Int(bytes)) => Value::Int(bytes >> 20),
            (Show::State, state) if item.member("MaintenanceMode").is_true() => {
                format!("{state}(Maintenance)").into()
            }
            (Show::Plain | Show::Size | Show::Megabytes | Show::State, _) => value,
        }
    }
}

/// A type of object.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Type {
    /// As the object says it.
    pub(crate) name: &'static str,
    /// In a sentence: `a cluster node`.
    pub(crate) what: &'static str,
    pub(crate) shape: Shape,
    /// What is shown unless somebody says otherwise.
    pub(crate) columns: &'static [Column],
    /// Other names of properties, each with the property it means.
    pub(crate) aliases: &'static [(&'static str, &'static str)],
    /// Properties that Windows has and the lab does not, and why.
    pub(crate) gaps: &'static [(&'static [&'static str], &'static str)],
}

impl Type {
    const fn new(name: &'static str, what: &'static str, shape: Shape, columns: &'static [Column]) -> Type {
        Type { name, what, shape, columns, aliases: &[], gaps: &[] }
    }

    const fn aliases(mut self, aliases: &'static [(&'static str, &'static str)]) -> Type {
        self.aliases = aliases;
        self
    }

    const fn gaps(mut self, gaps: &'static [(&'static [&'static str], &'static str)]) -> Type {
        self.gaps = gaps;
        self
    }

    /// The property that another name means.
    fn alias(&self, name: &str) -> Option<&'static str> {
        self.aliases.iter().find(|(alias, _)| same_name(alias, name)).map(|(_, property)| *property)
    }

    /// Why the lab does not have a property of Windows.
    pub(crate) fn gap(&self, name: &str) -> Option<&'static str> {
        let found = self.gaps.iter().find(|(names, _)| names.iter().any(|known| same_name(known, name)));
        found.map(|(_, why)| *why)
    }
}

/// The error for a property that the lab does not have, whether it is read or set.
pub(crate) fn not_modelled(property: &str, what: &str) -> ErrorRecord {
    let message = format!("The lab does not model {property} of {what}.");
    ErrorRecord::refusal(Category::ObjectNotFound, "PropertyNotModelled", message)
}

const fn table(name: &'static str, what: &'static str, columns: &'static [Column]) -> Type {
    Type::new(name, what, Shape::Table, columns)
}

const fn list(name: &'static str, what: &'static str, columns: &'static [Column]) -> Type {
    Type::new(name, what, Shape::List, columns)
}

/// One that is shown by its own properties.
const fn plain(name: &'static str, what: &'static str) -> Type {
    Type::new(name, what, Shape::Table, &[])
}

const fn same(name: &'static str) -> Column {
    titled(name, name)
}

/// A column with a title of its own.
const fn titled(title: &'static str, property: &'static str) -> Column {
    Column { title, property, show: Show::Plain }
}

const fn size(title: &'static str, property: &'static str) -> Column {
    Column { title, property, show: Show::Size }
}

/// What the language itself yields.
const LANGUAGE: &[Type] = &[
    table("GroupInfo", "a group of Group-Object", &[same("Count"), same("Name"), same("Group")]),
    plain("GroupInfoNoElement", "a group of Group-Object"),
    table("CommandInfo", "a cmdlet", &[same("CommandType"), same("Name"), same("Synopsis")]),
    plain("MemberDefinition", "a member"),
    list(
        "MeasureInfo",
        "an answer of Measure-Object",
        &[same("Count"), same("Average"), same("Sum"), same("Maximum"), same("Minimum"), same("Property")],
    ),
];

/// The type with that name.
pub(crate) fn of(name: &str) -> Option<&'static Type> {
    [LANGUAGE, windows::ALL, system::ALL, host::ALL, lab::ALL]
        .into_iter()
        .flatten()
        .find(|known| known.name == name)
}

/// A property of an object by its name or another one, in any case.
pub(crate) fn property<'o>(object: &'o Object, name: &str) -> Option<&'o Value> {
    object.get(name).or_else(|| object.get(of(object.type_name())?.alias(name)?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_type_stands_there_twice_and_no_gap_is_also_an_alias() {
        let all: Vec<&Type> = [LANGUAGE, windows::ALL, host::ALL, lab::ALL].into_iter().flatten().collect();
        for (at, known) in all.iter().enumerate() {
            assert!(all[..at].iter().all(|other| other.name != known.name), "{}", known.name);
            assert!(known.aliases.iter().all(|(alias, _)| known.gap(alias).is_none()), "{}", known.name);
        }
    }
}

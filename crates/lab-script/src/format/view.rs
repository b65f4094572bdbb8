//! How objects of a type are shown by default, and what else is known of the type.

use crate::host::Host;
use crate::value::{Object, Value, same_name};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Shape {
    /// A row for each object.
    Table,
    /// A line for each property.
    List,
    /// A table of all properties, however many there are.
    Wide,
    /// A table whose long cells go on in the next line.
    Wrapped,
}

/// A column or line of a view.
#[derive(Debug)]
pub struct Column {
    pub title: &'static str,
    pub property: &'static str,
    /// Turns the property's value (second) of an object (first) into what is shown.
    pub show: fn(&Value, Value) -> Value,
}

impl Column {
    /// What the column shows of an object.
    pub fn of(&self, item: &Value) -> Value {
        (self.show)(item, item.member(self.property))
    }

    /// Shows the property in another form.
    pub const fn shown(self, show: fn(&Value, Value) -> Value) -> Column {
        Column { show, ..self }
    }
}

/// Properties whose value is another on Windows, or that Windows does not have. Reading one is a gap.
#[derive(Clone, Copy, Debug)]
pub struct Difference {
    /// `ToString` stands for the object's text, and an empty list for every property.
    properties: &'static [&'static str],
    pub what: &'static str,
    pub hint: &'static str,
    condition: fn(&dyn Host, &Object, &str) -> bool,
    /// See [`Self::incidental`].
    pub(crate) is_incidental: bool,
}

impl Difference {
    pub const fn new(properties: &'static [&'static str], what: &'static str, hint: &'static str) -> Self {
        Difference { properties, what, hint, condition: |_, _, _| true, is_incidental: false }
    }

    /// Limits it to the cases in which this holds for the object and the name of the property.
    pub const fn when(self, condition: fn(&dyn Host, &Object, &str) -> bool) -> Self {
        Difference { condition, ..self }
    }

    /// For a property that says nothing about the object itself. An export of all properties only warns of it.
    pub const fn incidental(self) -> Self {
        Difference { is_incidental: true, ..self }
    }

    pub(crate) fn applies(&self, host: &dyn Host, object: &Object, name: &str) -> bool {
        (self.properties.is_empty() || self.properties.iter().any(|it| same_name(it, name)))
            && (self.condition)(host, object, name)
    }
}

/// The display settings and metadata of an object type.
#[derive(Debug)]
pub struct View {
    pub name: &'static str,
    /// In a sentence: `a file`.
    pub what: &'static str,
    pub shape: Shape,
    /// What is shown by default; all properties if empty.
    pub columns: &'static [Column],
    /// Other names of properties, each with the property it means.
    pub aliases: &'static [(&'static str, &'static str)],
    /// Properties that hold a number as text. The lab's own JSON has the number.
    pub numerals: &'static [&'static str],
    /// Properties that the real object has and its model lacks, and why.
    pub gaps: &'static [(&'static [&'static str], &'static str)],
    pub differences: &'static [Difference],
    /// The type's .NET namespace, if scripts use it.
    pub namespace: Option<&'static str>,
    /// If all properties of the real object are known: patterns for those that neither the model nor `gaps` has.
    pub other_properties: Option<&'static str>,
}

impl View {
    pub const fn new(
        name: &'static str,
        what: &'static str,
        shape: Shape,
        columns: &'static [Column],
    ) -> View {
        View {
            name,
            what,
            shape,
            columns,
            aliases: &[],
            numerals: &[],
            gaps: &[],
            differences: &[],
            namespace: None,
            other_properties: None,
        }
    }

    pub const fn aliases(self, aliases: &'static [(&'static str, &'static str)]) -> View {
        View { aliases, ..self }
    }

    pub const fn numerals(self, numerals: &'static [&'static str]) -> View {
        View { numerals, ..self }
    }

    /// Adds the properties that are not modelled.
    pub const fn gaps(self, gaps: &'static [(&'static [&'static str], &'static str)]) -> View {
        View { gaps, ..self }
    }

    pub const fn differences(self, differences: &'static [Difference]) -> View {
        View { differences, ..self }
    }

    pub const fn namespace(self, namespace: &'static str) -> View {
        View { namespace: Some(namespace), ..self }
    }

    pub const fn other_properties(self, patterns: &'static str) -> View {
        View { other_properties: Some(patterns), ..self }
    }

    /// The property that another name means.
    pub fn alias(&self, name: &str) -> Option<&'static str> {
        self.aliases.iter().find(|(alias, _)| same_name(alias, name)).map(|(_, property)| *property)
    }

    /// The reason that a property is not modelled.
    pub fn gap(&self, name: &str) -> Option<&'static str> {
        let found = self.gaps.iter().find(|(names, _)| names.iter().any(|known| same_name(known, name)));
        found.map(|(_, why)| *why)
    }
}

pub const fn table(name: &'static str, what: &'static str, columns: &'static [Column]) -> View {
    View::new(name, what, Shape::Table, columns)
}

pub const fn list(name: &'static str, what: &'static str, columns: &'static [Column]) -> View {
    View::new(name, what, Shape::List, columns)
}

/// A type that is shown by its own properties.
pub const fn plain(name: &'static str, what: &'static str) -> View {
    table(name, what, &[])
}

/// A column named after its property.
pub const fn same(name: &'static str) -> Column {
    titled(name, name)
}

/// A column with a title of its own.
pub const fn titled(title: &'static str, property: &'static str) -> Column {
    Column { title, property, show: |_, value| value }
}

//! How a class of WMI is described. It is a view of objects that cmdlets yield, so the two cannot disagree.

use lab_world::state::Host;

use crate::cmdlet::prelude::*;

pub(crate) struct Namespace {
    pub(crate) name: &'static str,
    /// Whether a machine has it.
    pub(crate) is_on: fn(&Host) -> bool,
    pub(crate) classes: &'static [Class],
    /// A line for each pair of classes: `Association First.Property Second.Property FirstRole SecondRole`. The classes
    /// have no prefix, and the roles are `GroupComponent PartComponent` unless given. Two instances are associated
    /// if their sources have a value in common in these properties; without properties, all are.
    pub(crate) associations: &'static str,
    /// Properties that read differently on Windows, by class. The empty name stands for every class.
    pub(crate) differences: &'static [(&'static str, Difference)],
}

/// The objects behind the instances of a class on one machine.
pub(crate) type Sources = Result<Vec<Object>, ErrorRecord>;

pub(crate) struct Class {
    pub(crate) name: &'static str,
    /// The properties that identify an instance, separated by blanks.
    pub(crate) keys: &'static str,
    pub(crate) sources: fn(&Session, HostId) -> Sources,
    /// Entries of these forms, separated by commas. A state becomes its number, and a GUID its text.
    ///
    /// | entry | the property is |
    /// |---|---|
    /// | `*`, `* but Domain Id` | each one of the source, or all but these |
    /// | `Name` | that of the source |
    /// | `Owner=OwnerNode.Name` | another of the source |
    /// | `DriveType=3`, `=$true`, `=$false`, `=$null` | a constant |
    /// | `Id='Microsoft:{Id}'` | a text with properties of the source in it |
    /// | `Size=Size as MB`, `as flag`, `as capitals`, `as list` | converted |
    /// | `Style=Style as MBR:1/GPT:2` | looked up, a list item by item; any other value stays |
    /// | `Size?` | a gap if the source lacks it |
    pub(crate) properties: &'static str,
}

/// A line of [`Namespace::associations`].
pub(super) struct Association {
    pub(super) name: &'static str,
    /// What it calls its two ends, separated by a blank.
    pub(super) roles: &'static str,
    /// The role, class and property of each end.
    pub(super) ends: [[&'static str; 3]; 2],
}

impl Namespace {
    /// The properties of an instance, with their differences from Windows.
    pub(super) fn instance(&self, class: &Class, source: &Object) -> Object {
        let own = self.differences.iter().filter(|(of, _)| of.is_empty() || *of == class.name);
        own.fold(class.instance(source), |object, (_, difference)| object.differing(difference))
    }

    pub(super) fn associations(&self) -> Vec<Association> {
        self.associations.lines().map(|line| self.association(line.trim())).collect()
    }

    fn association(&self, line: &'static str) -> Association {
        let mut words = line.splitn(4, ' ');
        let [name, first, second] = [(); 3].map(|()| words.next().unwrap_or_default());
        let roles = words.next().unwrap_or("GroupComponent PartComponent");
        let (first_role, second_role) = roles.split_once(' ').unwrap_or_default();
        let end = |role, text: &'static str| {
            let (short, property) = text.split_once('.').unwrap_or((text, ""));
            let class = self.classes.iter().find(|it| it.name.split('_').nth(1) == Some(short));
            [role, class.map_or(short, |it| it.name), property]
        };
        Association { name, roles, ends: [end(first_role, first), end(second_role, second)] }
    }
}

impl Class {
    pub(super) fn instance(&self, source: &Object) -> Object {
        let mut object = Object::new(self.name).differing_like(source);
        for entry in self.properties.split(',').map(str::trim) {
            if let Some(rest) = entry.strip_prefix('*') {
                source
                    .properties()
                    .iter()
                    .filter(|it| !rest.split_whitespace().skip(1).any(|name| name == it.name))
                    .for_each(|it| object.set(it.name.clone(), to_wmi_value(it.value.clone())));
                continue;
            }
            let certain = entry.trim_end_matches('?');
            let (name, formula) = certain.split_once('=').unwrap_or((certain, certain));
            let (formula, form) = formula.split_once(" as ").unwrap_or((formula, ""));
            match evaluate(formula, source) {
                Some(value) => object.set(name.into(), to_wmi_value(convert_value(value, form))),
                None if source.is_absent(formula) => object = object.with_if(false, name, Value::Null),
                None => debug_assert!(entry != certain, "the source of {} lacks {formula}", self.name),
            }
        }
        object
    }
}

/// A property, or a property of one: `OwnerNode.Name`.
pub(super) fn read(source: &Object, path: &str) -> Option<Value> {
    let mut names = path.split('.');
    let first = source.get(names.next()?)?.clone();
    Some(names.fold(first, |value, name| value.member(name)))
}

fn evaluate(formula: &str, source: &Object) -> Option<Value> {
    let Some(template) = formula.strip_prefix('\'') else {
        return match formula {
            "$null" => Some(Value::Null),
            "$true" | "$false" => Some((formula == "$true").into()),
            _ => formula.parse().ok().map(Value::Int).or_else(|| read(source, formula)),
        };
    };
    let mut text = String::new();
    for (at, piece) in template.trim_end_matches('\'').split(['{', '}']).enumerate() {
        text += &if at % 2 == 0 { piece.to_owned() } else { read(source, piece)?.to_string() };
    }
    Some(text.into())
}

fn convert_value(value: Value, form: &str) -> Value {
    match (form, &value) {
        ("", _) | (_, Value::Null) => value,
        ("MB", Value::Int(bytes)) => Value::Int(bytes >> 20),
        ("flag", _) => value.is_true().into(),
        ("capitals", _) => value.to_string().to_uppercase().into(),
        ("list", _) => Value::list(vec![value]),
        (_, Value::List(_)) => {
            Value::list(value.into_items().into_iter().map(|it| convert_value(it, form)).collect())
        }
        _ => {
            let (word, mut pairs) = (value.to_string(), form.split('/').filter_map(|it| it.split_once(':')));
            let found = pairs.find(|(known, _)| same_name(known, &word));
            found.map_or(value, |(_, new)| new.parse().map_or_else(|_| new.into(), Value::Int))
        }
    }
}

/// WMI has no enumerations or GUIDs, and these classes have no fractions.
fn to_wmi_value(value: Value) -> Value {
    match value {
        Value::Word(word) => Value::Int(word.number()),
        Value::Float(number) => Value::Int(number as i64),
        Value::Native(_) => value.to_string().into(),
        other => other,
    }
}

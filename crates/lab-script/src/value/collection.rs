//! Arrays and hashtables.

use std::collections::BTreeMap;

use super::{Shared, Value};
use crate::dotnet::Type;

#[derive(Clone, Debug, Default)]
pub struct List {
    /// In order.
    pub items: Vec<Value>,
    /// The list's type; `None` for `Object[]`.
    pub of: Option<Type>,
    /// The items of a set once more, as keys, to find them quickly.
    pub(crate) keys: Option<Box<Map>>,
    /// The item that an enumerator has moved to.
    pub(crate) current: Value,
    /// The hashtable whose keys, values or entries these are.
    pub(crate) origin: Option<Shared<Map>>,
    /// See [`Value::partial_list`].
    pub(crate) is_partial: bool,
    /// A calculated property has made it. PowerShell then wraps it in a `PSObject`, whose text is that of the items.
    pub(crate) is_wrapped: bool,
}

impl Value {
    /// The first items of a list that may be longer on Windows. Reading beyond its end is a gap.
    pub fn partial_list(items: Vec<Value>) -> Value {
        Value::List(Shared::new(List { is_partial: true, ..List::array(items) }))
    }

    pub(crate) fn is_partial_list(&self) -> bool {
        matches!(self, Value::List(list) if list.borrow().is_partial)
    }

    /// Differs after a change that .NET forbids while a loop walks over this collection.
    pub fn revision(&self) -> u64 {
        let Value::List(list) = self else { return 0 };
        let list = list.borrow();
        list.origin.as_ref().map_or(list.items.len() as u64, |map| map.borrow().changes)
    }
}

impl List {
    /// An `Object[]`.
    pub fn array(items: Vec<Value>) -> List {
        List { items, ..List::default() }
    }
}

/// A hashtable that keeps its order; text keys ignore case.
#[derive(Clone, Debug, Default)]
pub struct Map {
    entries: Vec<(Value, Value)>,
    index: BTreeMap<Key, usize>,
    /// The map's type; `None` for a Hashtable.
    pub(crate) of: Option<Type>,
    /// Whether keys of different case differ, as in a Dictionary.
    pub(crate) is_case_sensitive: bool,
    /// For [`Value::revision`]. A generic dictionary counts only new keys.
    changes: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    Int(i64),
    Text(String),
    Reference(usize),
    Other(String),
}

impl Map {
    pub fn new() -> Map {
        Map::default()
    }

    pub fn ordered() -> Map {
        Map { of: Some(Type::known("ordered")), ..Map::default() }
    }

    pub fn entries(&self) -> &[(Value, Value)] {
        &self.entries
    }

    fn key(&self, value: &Value) -> Key {
        let text = |text: &str| {
            Key::Text(if self.is_case_sensitive { text.to_string() } else { text.to_lowercase() })
        };
        match value {
            Value::Int(number) | Value::Whole(_, number) => Key::Int(*number),
            Value::Str(name) => text(name),
            Value::List(list) => Key::Reference(list.identity()),
            Value::Map(map) => Key::Reference(map.identity()),
            Value::Object(object) if !object.borrow().is_named_host_object() => {
                Key::Reference(object.identity())
            }
            // A host object is keyed by its name.
            Value::Object(_) | Value::Word(_) => text(&value.to_string()),
            Value::Date(_) | Value::Float(_) | Value::Char(_) => Key::Other(format!("{value:?}")),
            other => Key::Other(other.to_string()),
        }
    }

    pub(crate) fn is_generic(&self) -> bool {
        self.of.as_ref().is_some_and(|of| !of.arguments().is_empty())
    }

    /// Where a key is among the entries.
    pub(crate) fn place(&self, key: &Value) -> Option<usize> {
        self.index.get(&self.key(key)).copied()
    }

    pub fn get(&self, key: &Value) -> Option<&Value> {
        self.place(key).map(|at| &self.entries[at].1)
    }

    /// Sets a key; a known one keeps its place.
    pub fn set(&mut self, key: Value, value: Value) {
        self.set_at(self.entries.len(), key, value);
    }

    /// Sets a key; a new one goes to this place.
    pub(crate) fn set_at(&mut self, at: usize, key: Value, value: Value) {
        let folded = self.key(&key);
        if let Some(known) = self.index.get(&folded) {
            self.entries[*known].1 = value;
            self.changes += u64::from(!self.is_generic());
            return;
        }
        if at < self.entries.len() {
            self.index.values_mut().filter(|later| **later >= at).for_each(|later| *later += 1);
        }
        self.changes += 1;
        self.index.insert(folded, at);
        self.entries.insert(at, (key, value));
    }

    /// Takes a key out and gives its value.
    pub fn remove(&mut self, key: &Value) -> Option<Value> {
        let at = self.index.remove(&self.key(key))?;
        self.index.values_mut().filter(|later| **later > at).for_each(|later| *later -= 1);
        self.changes += u64::from(!self.is_generic());
        Some(self.entries.remove(at).1)
    }

    /// An empty one of the same kind.
    pub(crate) fn emptied(&self) -> Map {
        Map { of: self.of.clone(), is_case_sensitive: self.is_case_sensitive, ..Map::default() }
    }
}

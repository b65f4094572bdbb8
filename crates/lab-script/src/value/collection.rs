//! Arrays and hashtables.

use std::collections::BTreeMap;

use super::Value;
use crate::dotnet::Type;

/// An array or another collection.
#[derive(Clone, Debug, Default)]
pub struct List {
    /// In order.
    pub items: Vec<Value>,
    /// Its type; `None` for `Object[]`.
    pub of: Option<Type>,
}

impl List {
    /// An `Object[]`.
    pub fn array(items: Vec<Value>) -> List {
        List { items, of: None }
    }
}

/// A hashtable that keeps its order; text keys ignore case.
#[derive(Clone, Debug, Default)]
pub struct Map {
    entries: Vec<(Value, Value)>,
    index: BTreeMap<Key, usize>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    Int(i64),
    Text(String),
}

impl Key {
    fn of(value: &Value) -> Key {
        match value {
            Value::Int(i) => Key::Int(*i),
            other => Key::Text(other.to_string().to_lowercase()),
        }
    }
}

impl Map {
    /// An empty one.
    pub fn new() -> Map {
        Map::default()
    }

    /// Keys and values in order.
    pub fn entries(&self) -> &[(Value, Value)] {
        &self.entries
    }

    /// The value of a key.
    pub fn get(&self, key: &Value) -> Option<&Value> {
        self.index.get(&Key::of(key)).map(|at| &self.entries[*at].1)
    }

    /// Sets a key; a known one keeps its place.
    pub fn set(&mut self, key: Value, value: Value) {
        match self.index.get(&Key::of(&key)) {
            Some(at) => self.entries[*at].1 = value,
            None => {
                self.index.insert(Key::of(&key), self.entries.len());
                self.entries.push((key, value));
            }
        }
    }
}

//! The values that flow through a pipeline. As in .NET, arrays, hashtables and objects are references, so
//! they can form cycles: code that walks into them must limit its depth and its work.

mod collection;
mod date;
pub mod number;
pub(crate) mod object;
mod shared;
mod show;
mod timespan;
mod width;
mod word;

use std::borrow::Cow;
use std::rc::Rc;

pub use collection::{List, Map};
pub use date::DateTime;
pub(crate) use object::{Distance, JOB};
pub use object::{Member, Object, Property};
pub use shared::Shared;
pub(crate) use show::flat_text;
pub use show::{short_text, shown_bytes};
pub use timespan::TimeSpan;
pub use width::Width;
pub(crate) use word::Enumeration;
pub use word::{Word, Words};

use crate::dotnet::{self, Native, Type};
use crate::eval::Code;

#[derive(Clone, Debug, Default)]
pub enum Value {
    #[default]
    Null,
    /// `$true` or `$false`.
    Bool(bool),
    /// A whole number: Int32 if it fits, otherwise Int64.
    Int(i64),
    Float(f64),
    /// A whole number of a type that `Int` does not represent. See [`Value::whole`] and [`Width::value`].
    Whole(Width, i64),
    Single(f32),
    Decimal(rust_decimal::Decimal),
    /// The value of a `[switch]`.
    Switch(bool),
    Char(char),
    Str(Rc<str>),
    Duration(TimeSpan),
    Date(DateTime),
    /// A value of an enumeration.
    Word(Word),
    /// An array, or a collection that a pipeline walks like one.
    List(Shared<List>),
    /// A hashtable; keeps its order.
    Map(Shared<Map>),
    /// Something with named properties.
    Object(Shared<Object>),
    Block(Rc<Code>),
    Type(Type),
    /// Any other object of .NET: a version, a regular expression, a stopwatch.
    Native(Rc<dyn Native>),
}

const _: () = assert!(size_of::<Value>() <= 24);

impl Value {
    pub fn list(items: Vec<Value>) -> Value {
        Value::List(Shared::new(List::array(items)))
    }

    /// The value of a pipeline that yielded these: null, the one value, or an array.
    pub fn from_output(mut items: Vec<Value>) -> Value {
        if items.len() > 1 { Value::list(items) } else { items.pop().unwrap_or_default() }
    }

    /// The items of a collection, none for null, otherwise the value itself.
    pub fn into_items(self) -> Vec<Value> {
        match self {
            Value::Null => Vec::new(),
            Value::List(list) => list.borrow().items.clone(),
            other => vec![other],
        }
    }

    /// Whether it counts as true in a condition.
    pub fn is_true(&self) -> bool {
        match self {
            Value::Null => false,
            Value::Bool(truth) | Value::Switch(truth) => *truth,
            Value::Int(number) | Value::Whole(_, number) => *number != 0,
            Value::Single(number) => *number != 0.0,
            Value::Decimal(number) => !number.is_zero(),
            Value::Float(number) => *number != 0.0,
            Value::Char(c) => *c != '\0',
            Value::Str(text) => !text.is_empty(),
            Value::Word(word) => word.number() != 0,
            Value::List(list) => match list.borrow().items.as_slice() {
                [] => crate::dotnet::is_table(self),
                [Value::List(inner)] => !inner.borrow().items.is_empty(),
                [only] => only.is_true(),
                _ => true,
            },
            _ => true,
        }
    }

    pub fn is_null(&self) -> bool {
        matches!(self, Value::Null)
    }

    pub fn is_number(&self) -> bool {
        matches!(
            self,
            Value::Int(_) | Value::Float(_) | Value::Whole(..) | Value::Single(_) | Value::Decimal(_)
        )
    }

    pub fn type_name(&self) -> Cow<'static, str> {
        if self.is_null() { "Null".into() } else { Type::of(self).full_name() }
    }

    /// Whether it is an object of the lab's own cmdlets, which cannot differ from one of Windows.
    pub(crate) fn is_lab_only(&self) -> bool {
        self.type_name().starts_with("Lab")
    }

    pub fn as_str(&self) -> Option<&str> {
        if let Value::Str(text) = self { Some(text) } else { None }
    }

    /// The property of that name, in any case; null when there is none.
    pub fn member(&self, name: &str) -> Value {
        dotnet::property(self, name).unwrap_or_default()
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Value {
        Value::Str(text.into())
    }
}

impl From<String> for Value {
    fn from(text: String) -> Value {
        Value::Str(text.into())
    }
}

impl From<bool> for Value {
    fn from(b: bool) -> Value {
        Value::Bool(b)
    }
}

impl From<i64> for Value {
    fn from(i: i64) -> Value {
        Value::Int(i)
    }
}

impl From<u32> for Value {
    fn from(i: u32) -> Value {
        Value::Int(i64::from(i))
    }
}

/// Saturates at the console's largest integer.
impl From<u64> for Value {
    fn from(i: u64) -> Value {
        Value::Int(i64::try_from(i).unwrap_or(i64::MAX))
    }
}

impl From<f64> for Value {
    fn from(f: f64) -> Value {
        Value::Float(f)
    }
}

impl From<TimeSpan> for Value {
    fn from(span: TimeSpan) -> Value {
        Value::Duration(span)
    }
}

impl<T: Into<Value>> From<Option<T>> for Value {
    fn from(value: Option<T>) -> Value {
        value.map_or(Value::Null, Into::into)
    }
}

impl<T: Into<Value>> From<Vec<T>> for Value {
    fn from(items: Vec<T>) -> Value {
        Value::list(items.into_iter().map(Into::into).collect())
    }
}

impl From<Object> for Value {
    fn from(object: Object) -> Value {
        Value::Object(Shared::new(object))
    }
}

impl From<Map> for Value {
    fn from(map: Map) -> Value {
        Value::Map(Shared::new(map))
    }
}

/// Whether two names are the same to PowerShell.
pub fn same_name(a: &str, b: &str) -> bool {
    a.eq_ignore_ascii_case(b) || (!(a.is_ascii() && b.is_ascii()) && a.to_lowercase() == b.to_lowercase())
}

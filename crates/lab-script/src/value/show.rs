//! Values as text.

use std::fmt;

use super::number::rounded_text;
use super::{Member, Object, Value};
use crate::format::default_view::STANDARD_MEMBERS;
use crate::meter::MAX_TEXT_BYTES;
use crate::ops::format::formatted;

/// What `"$x"` gives. Items of an array are separated by blanks; what nests deeper shows as its type.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Str(text) => f.pad(text),
            Value::List(list) => {
                f.pad(&join_up_to_limit(&mut list.borrow().items.iter().map(flat_text), " "))
            }
            Value::Type(of) => f.pad(&of.short_name()),
            other => f.pad(&short_text(other)),
        }
    }
}

/// Stops once the text is so long that it is refused wherever it would be kept.
fn join_up_to_limit(parts: &mut dyn Iterator<Item = String>, between: &str) -> String {
    let mut text = parts.next().unwrap_or_default();
    while text.len() <= MAX_TEXT_BYTES
        && let Some(part) = parts.next()
    {
        text.push_str(between);
        text.push_str(&part);
    }
    text
}

/// Text of one value, without looking into nested collections.
pub fn short_text(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::Bool(truth) | Value::Switch(truth) => if *truth { "True" } else { "False" }.to_string(),
        Value::Int(number) => number.to_string(),
        Value::Whole(..) => value.whole().map_or(0, |(_, number)| number).to_string(),
        Value::Float(number) => rounded_text(*number, 15),
        Value::Single(number) => rounded_text(f64::from(*number), 7),
        Value::Decimal(number) => number.to_string(),
        Value::Char(c) => c.to_string(),
        Value::Str(text) => text.to_string(),
        Value::Duration(span) => span.to_string(),
        Value::Date(_) => formatted(value, "MM/dd/yyyy HH:mm:ss").unwrap_or_default(),
        Value::Word(word) => word.to_string(),
        Value::List(_) | Value::Map(_) => value.type_name().into_owned(),
        Value::Object(object) => object_text(&object.borrow()),
        Value::Block(code) => code.text().to_string(),
        Value::Type(of) => of.name(),
        Value::Native(native) => native.to_string(),
    }
}

fn object_text(object: &Object) -> String {
    if object.text.is_some() || !object.is_custom() {
        return label(object);
    }
    let stored =
        object.properties().iter().filter(|p| p.kind != Member::Script && p.name != STANDARD_MEMBERS);
    let mut pairs = stored.map(|p| {
        let value = if p.kind == Member::Alias { object.get(&p.name) } else { Some(&p.value) };
        format!("{}={}", p.name, value.map(flat_text).unwrap_or_default())
    });
    format!("@{{{}}}", join_up_to_limit(&mut pairs, "; "))
}

/// An object of the host shows as its name. A script's own object has no label, as in PowerShell.
fn label(object: &Object) -> String {
    match (&object.text, object.get("Name")) {
        (Some(text), _) => text.to_string(),
        _ if object.is_custom() => String::new(),
        (_, Some(name))
            if object.is_named_host_object()
                && !matches!(name, Value::Object(_) | Value::List(_) | Value::Map(_)) =>
        {
            short_text(name)
        }
        _ => object.type_name().to_string(),
    }
}

/// One level only, so that shared nested objects cannot make the text explode.
pub(crate) fn flat_text(value: &Value) -> String {
    match value {
        Value::Object(object) => label(&object.borrow()),
        other => short_text(other),
    }
}

/// About how many bytes showing the value takes, looking one level into collections.
pub fn shown_bytes(value: &Value) -> usize {
    let of = |item: &Value| item.as_str().map_or(8, str::len);
    let add = usize::saturating_add;
    match value {
        Value::List(list) => list.borrow().items.iter().map(of).fold(0, add),
        Value::Map(map) => map.borrow().entries().iter().map(|(key, value)| of(key) + of(value)).fold(0, add),
        Value::Object(object) => {
            object.borrow().properties().iter().map(|p| p.name.len() + of(&p.value)).fold(0, add)
        }
        single => of(single),
    }
}

//! Converts a value to a parameter's type.

use std::rc::Rc;

use super::signature::{COLOURS, Kind, PREFERENCES};
use crate::lex::Span;
use crate::value::number::{to_bool, to_float, to_int, to_rate, to_time_span};
use crate::value::{Value, same_name};

/// An argument that is not bound to a parameter yet.
#[derive(Clone, Debug)]
pub(crate) struct RawArgument {
    pub(crate) value: Value,
    /// The word as written, for a bare word: `007` stays text where text is expected.
    pub(crate) word: Option<Rc<str>>,
    /// The parts of a list with bare words in it.
    pub(crate) parts: Vec<RawArgument>,
    pub(crate) span: Span,
}

impl RawArgument {
    /// The value, with bare words as text.
    pub(crate) fn as_written(&self) -> Value {
        match &self.word {
            Some(word) => Value::Str(word.clone()),
            None if self.parts.is_empty() => self.value.clone(),
            None => Value::list(self.parts.iter().map(RawArgument::as_written).collect()),
        }
    }

    pub(crate) fn plain(value: Value, span: Span) -> RawArgument {
        RawArgument { value, word: None, parts: Vec::new(), span }
    }
}

#[derive(Debug, PartialEq)]
pub(crate) enum ConversionError {
    Null,
    Type { shown: String, kind: Kind },
    NotInSet { shown: String, allowed: &'static [&'static str] },
    OutOfRange { value: i64, least: i64, most: i64 },
    Negative { shown: String },
    TooLong { shown: String },
}

pub(crate) fn convert(raw: &RawArgument, kind: Kind) -> Result<Value, ConversionError> {
    let value = &match kind {
        Kind::List(of) => return convert_list(raw, *of),
        Kind::Any => return Ok(raw.value.clone()),
        Kind::Written => return Ok(raw.as_written()),
        _ => only_item(&raw.value),
    };
    if matches!(value, Value::Null) && kind != Kind::Bool {
        return Err(ConversionError::Null);
    }
    let misfit = || ConversionError::Type { shown: display_text(raw), kind };
    let converted = match kind {
        Kind::Switch | Kind::Bool => to_bool(value).map(Value::Bool).ok_or_else(misfit),
        Kind::Text | Kind::Name(_) => text(raw, value).map(Value::from).ok_or_else(misfit),
        Kind::Int => to_int(value).map(Value::Int).ok_or_else(misfit),
        // Accept "500 GB", as tables print it.
        Kind::Size => match value.as_str().and_then(|text| text.trim().split_once(' ')) {
            Some((number, unit)) if !unit.contains(' ') => to_int(&format!("{number}{unit}").into()),
            _ => to_int(value),
        }
        .map(Value::Int)
        .ok_or_else(misfit),
        Kind::IntIn(least, most) => match to_int(value) {
            Some(value) if value < least || value > most => {
                Err(ConversionError::OutOfRange { value, least, most })
            }
            Some(value) => Ok(Value::Int(value)),
            None => Err(misfit()),
        },
        Kind::Number => to_float(value).map(Value::Float).ok_or_else(misfit),
        Kind::Rate => to_rate(value).map(Value::Int).ok_or_else(misfit),
        // As a number, `2d` is a decimal; here it is two days.
        Kind::Duration => to_time_span(&only_item(&raw.as_written())).map(Value::Duration).ok_or_else(|| {
            // If it can be read with zeros for its digits, only its size is wrong.
            let zeroed = display_text(raw).replace(|c: char| c.is_ascii_digit(), "0");
            to_time_span(&zeroed.into())
                .map_or_else(misfit, |_| ConversionError::TooLong { shown: display_text(raw) })
        }),
        Kind::Block => match value {
            Value::Block(_) => Ok(value.clone()),
            _ => Err(misfit()),
        },
        Kind::Choice(allowed) => {
            let given = text(raw, value).ok_or_else(misfit)?;
            match allowed
                .iter()
                .find(|word| same_name(word, &given))
                .or_else(|| match_abbreviation(allowed, &given))
            {
                Some(word) => Ok(Value::from(*word)),
                None => Err(ConversionError::NotInSet { shown: given, allowed }),
            }
        }
        Kind::Any | Kind::Written | Kind::List(_) => Ok(value.clone()),
    }?;
    match (kind, &converted) {
        (Kind::Size | Kind::Rate, Value::Int(..0)) => {
            Err(ConversionError::Negative { shown: display_text(raw) })
        }
        (Kind::Duration, Value::Duration(span)) if span.ticks() < 0 => {
            Err(ConversionError::Negative { shown: display_text(raw) })
        }
        _ => Ok(converted),
    }
}

/// Reads a number or an abbreviation, as in `-ErrorAction 0` or `Silent`. This is safe only for preferences and
/// colours, because the lab may not list every value of other enumerations.
fn match_abbreviation(words: &'static [&'static str], given: &str) -> Option<&'static &'static str> {
    if words != PREFERENCES && words != COLOURS {
        return None;
    }
    let mut begun = words.iter().filter(|word| super::has_prefix(word, given));
    begun.next().filter(|_| begun.next().is_none()).or_else(|| words.get(given.parse::<usize>().ok()?))
}

fn convert_list(raw: &RawArgument, of: Kind) -> Result<Value, ConversionError> {
    if !raw.parts.is_empty() {
        let items: Result<Vec<Value>, ConversionError> =
            raw.parts.iter().map(|part| convert(part, of)).collect();
        return items.map(Value::list);
    }
    match &raw.value {
        Value::Null => Err(ConversionError::Null),
        Value::List(list) => {
            let list = list.borrow();
            let each = list.items.iter().map(|item| convert(&RawArgument::plain(item.clone(), raw.span), of));
            each.collect::<Result<Vec<Value>, ConversionError>>().map(Value::list)
        }
        _ => convert(raw, of).map(|item| Value::list(vec![item])),
    }
}

/// The single item of a list of one: the lab unwraps it where one value is expected.
fn only_item(value: &Value) -> Value {
    match value {
        Value::List(list) if let [only] = &list.borrow().items[..] => only.clone(),
        other => other.clone(),
    }
}

fn text(raw: &RawArgument, value: &Value) -> Option<String> {
    if let Some(word) = &raw.word {
        return Some(word.to_string());
    }
    match value {
        Value::List(_) | Value::Map(_) | Value::Null => None,
        Value::Object(object) if object.borrow().text.is_some() => Some(value.to_string()),
        Value::Object(object) => {
            Some(object.borrow().get("Name").map_or_else(|| value.to_string(), Value::to_string))
        }
        _ => Some(value.to_string()),
    }
}

fn display_text(raw: &RawArgument) -> String {
    raw.word.as_ref().map_or_else(|| raw.value.to_string(), |word| word.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn word(text: &str) -> RawArgument {
        let value = crate::value::number::parse_number(text).unwrap_or_else(|| text.into());
        RawArgument { word: Some(text.into()), ..RawArgument::plain(value, Span::default()) }
    }

    fn check(text: &str, kind: Kind, expected: &str) {
        assert_eq!(convert(&word(text), kind).map(|v| v.to_string()), Ok(expected.to_string()), "{text}");
    }

    #[test]
    fn bare_word_is_converted_to_the_parameter_type() {
        check("007", Kind::Text, "007");
        check("007", Kind::Int, "7");
        check("30s", Kind::Duration, "00:00:30");
        check("30", Kind::Duration, "00:00:30");
        check("1Gbps", Kind::Rate, "1000000000");
        check("4GB", Kind::Size, "4294967296");
        check("4 GB", Kind::Size, "4294967296");
        check("disk", Kind::Choice(&["None", "Disk"]), "Disk");
        check("N1", Kind::List(&Kind::Text), "N1");
    }

    #[test]
    fn failed_conversion_gives_its_reason() {
        let out = convert(&word("9"), Kind::IntIn(1, 8));
        assert_eq!(out.unwrap_err(), ConversionError::OutOfRange { value: 9, least: 1, most: 8 });
        let out = convert(&word("200000d"), Kind::Duration);
        assert_eq!(out.unwrap_err(), ConversionError::TooLong { shown: "200000d".into() });
        let out = convert(&word("soon"), Kind::Duration);
        assert_eq!(out.unwrap_err(), ConversionError::Type { shown: "soon".into(), kind: Kind::Duration });
        assert_eq!(
            convert(&RawArgument::plain(Value::Null, Span::default()), Kind::Text).unwrap_err(),
            ConversionError::Null
        );
    }
}

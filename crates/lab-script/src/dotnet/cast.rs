//! `[type]value`.

use super::types::{Kind, class_of};
use super::{
    Class, Outcome, RUNTIME, Type, arrays, basics, enums, exception, exceptions, failure, is_among, lists,
    maps, numbers, text,
};
use crate::error::{Category, ErrorRecord};
use crate::meter::Meter;
use crate::ops::operands;
use crate::value::{Value, short_text};

/// Classes whose cast would take the text of a list, which PowerShell refuses (facts: powershell §3).
const FROM_ONE_TEXT: &str = "System.Globalization.CultureInfo System.Text.RegularExpressions.Regex \
    System.RuntimeType System.Text.StringBuilder System.Version";

impl Type {
    /// `[type]value`.
    pub fn cast(&self, value: &Value, meter: &mut Meter) -> Outcome {
        match (&self.0, value) {
            (Kind::Class(class), _) if std::ptr::eq(*class, class_of(value)) => Ok(value.clone()),
            (Kind::Class(_) | Kind::Generic(_), _) => self.cast_to_class(self.class(), value, meter),
            (Kind::Enum(words), _) => enums::cast(words, value),
            _ if value.is_null() || self.holds(value) => Ok(value.clone()),
            (Kind::Array(item), Value::Str(letters)) if item.is(&text::CHAR) => {
                meter.charge(letters.len() as u64)?;
                lists::filled(self, letters.chars().map(Value::Char).collect(), meter)
            }
            (Kind::Array(_), _) => lists::filled(self, operands(value, meter)?, meter),
            (Kind::Objects(name), _) => match (exceptions::names().find(|known| *known == **name), value) {
                (Some(name), Value::Str(message)) => Ok(exception(name, message, Value::Null)),
                _ if name.starts_with("System.IO.") => {
                    Err(impossible(value, name).lacking(format!("The lab cannot convert to [{name}].")))
                }
                _ => Err(impossible(value, name).gap_if_hidden()),
            },
        }
    }

    fn cast_to_class(&self, class: &'static Class, value: &Value, meter: &mut Meter) -> Outcome {
        match value {
            _ if self.is(&basics::OBJECT) || self.is(&basics::PS_OBJECT) => Ok(value.clone()),
            _ if self.is(&text::STRING) => {
                let text = value.to_string();
                meter.text(text.len())?;
                Ok(if value.is_number() { text.replace('∞', "Infinity") } else { text }.into())
            }
            _ if numbers::is_class(class) => numbers::cast(class, value),
            Value::Null if matches!(class.name, "System.DateTime" | "System.TimeSpan" | "System.Guid") => {
                Err(invalid(
                    "nullToObjectInvalidCast",
                    format!("Cannot convert null to type \"{}\".", class.name),
                    None,
                ))
            }
            Value::Null if !self.is(&basics::REFERENCE) => Ok(self.blank()),
            Value::Map(map) if self.is(&basics::CUSTOM_OBJECT) => basics::custom_object(&map.borrow(), meter),
            _ if self.is(&basics::CUSTOM_OBJECT) || self.holds(value) => Ok(value.clone()),
            _ if self.is(&super::xml::DOCUMENT) => super::xml::document(value, meter),
            _ if self.is(&basics::NULLABLE) => self.fit(0, value, meter),
            _ if self.is(&arrays::ARRAY) => operands(value, meter).map(Value::list),
            Value::Map(map) if maps::is_class(class) => {
                maps::filled(maps::empty(self), map.borrow().entries(), meter)
            }
            _ if lists::is_class(class)
                && (matches!(value, Value::List(_)) || !self.arguments().is_empty()) =>
            {
                lists::filled(self, operands(value, meter)?, meter)
            }
            Value::List(_) if is_among(FROM_ONE_TEXT, class.name) => Err(impossible(value, class.name)),
            _ => (class.cast)(value).ok_or_else(|| parse_error(value, &self.full_name())),
        }
    }

    /// Casts the value to the type argument at index `at`, if there is one.
    pub(super) fn fit(&self, at: usize, value: &Value, meter: &mut Meter) -> Outcome {
        self.arguments().get(at).map_or_else(|| Ok(value.clone()), |of| of.cast(value, meter))
    }
}

/// A cast has failed, perhaps because of another error.
pub(super) fn invalid(id: &'static str, message: String, cause: Option<ErrorRecord>) -> ErrorRecord {
    ErrorRecord {
        thrown: cause.and_then(|cause| cause.thrown),
        ..ErrorRecord::mistake(Category::InvalidArgument, id, message)
    }
    .exception("System.Management.Automation.PSInvalidCastException")
    .exception(RUNTIME)
}

/// There is a conversion, but not of this value.
pub(super) fn failed(id: &'static str, value: &Value, to: &str, cause: ErrorRecord) -> ErrorRecord {
    invalid(id, format!("Cannot convert value \"{value}\" to type \"{to}\". Error: \"{cause}\""), Some(cause))
}

/// There is no conversion between the two types.
pub(super) fn impossible(value: &Value, to: &str) -> ErrorRecord {
    let (text, from) = (short_text(value), value.type_name());
    invalid(
        "ConvertToFinalInvalidCastException",
        format!("Cannot convert the \"{text}\" value of type \"{from}\" to type \"{to}\"."),
        None,
    )
}

fn parse_error(value: &Value, to: &str) -> ErrorRecord {
    let Some(why) = value.as_str().and_then(|given| text::parse_failure(to, given)) else {
        return impossible(value, to);
    };
    let error = failed("InvalidCastParseTargetInvocation", value, to, failure("System.FormatException", why));
    if to == text::culture::CULTURE.name { error.into_gap() } else { error }
}

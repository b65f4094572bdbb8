//! `[ValidateSet()]` and the other validation attributes.

use crate::error::ErrorRecord;
use crate::eval::{Machine, Stop};
use crate::meter::Meter;
use crate::ops::{self, Case};
use crate::parse::ast::Attribute;
use crate::value::Value;
use crate::value::number::{to_count, to_float};

impl Machine {
    /// The reason that an attribute rejects a value, in PowerShell's words.
    pub(crate) async fn validation_failure(
        &mut self,
        attribute: &Attribute,
        value: &Value,
    ) -> Result<Option<String>, Stop> {
        let name = attribute.name.to_ascii_lowercase();
        let Some(rule) = name.strip_prefix("validate") else { return Ok(None) };
        let (bounds, items) = (self.values(&attribute.values).await?, value.clone().into_items());
        check_bounds(attribute, rule, &bounds)?;
        if let Some(why) = check_whole(rule, &bounds, value, &items) {
            return Ok(Some(why));
        }
        for item in items {
            self.meter.charge(1)?;
            let why = match (rule, &bounds[..]) {
                ("script", [Value::Block(test)]) => match self.call_in_child(test, item.clone()).await {
                    Err(Stop::Error(error)) if !crate::eval::errors::is_limit(&error) => Some(error.message),
                    answer => (!Value::from_output(answer?).is_true()).then(|| format!("The \"{}\" validation script for the argument with value \"{item}\" did not return a result of True. Determine why the validation script failed, and then try the command again.", test.text())),
                },
                _ => check_item(rule, &bounds, &item, case_of(attribute), &mut self.meter)?,
            };
            if why.is_some() {
                let own = attribute
                    .get("ErrorMessage")
                    .map(|text| text.to_string().replacen("{0}", &item.to_string(), 1));
                return Ok(own.or(why));
            }
        }
        Ok(None)
    }
}

fn check_whole(rule: &str, bounds: &[Value], value: &Value, items: &[Value]) -> Option<String> {
    let is_blank = |item: &Value| item.is_null() || item.as_str() == Some("");
    match (rule, bounds) {
        ("notnullorempty" | "notnullorwhitespace", _) if items.is_empty() || items.iter().any(is_blank) => {
            Some("The argument is null or empty. Provide an argument that is not null or empty, and then try the command again.".to_owned())
        }
        _ if value.is_null() => Some("The argument is null. Provide a valid value for the argument, and then try running the command again.".to_owned()),
        ("count", [least, most]) if !(to_count(least)..=to_count(most)).contains(&items.len()) => {
            Some(format!("The parameter requires at least {least} value(s) and no more than {most} value(s) - {} value(s) were provided.", items.len()))
        }
        _ => None,
    }
}

fn check_item(
    rule: &str,
    bounds: &[Value],
    item: &Value,
    case: Case,
    meter: &mut Meter,
) -> Result<Option<String>, ErrorRecord> {
    let text = item.to_string();
    let length = text.chars().count();
    let why = match (rule, bounds) {
        ("set", _) if !bounds.iter().any(|word| ops::equal(&word.to_string().into(), &text.as_str().into(), case)) => {
            let set = bounds.iter().map(Value::to_string).collect::<Vec<_>>().join(",");
            format!(
                "The argument \"{text}\" does not belong to the set \"{set}\" specified by the ValidateSet attribute. Supply an argument that is in the set"
            )
        }
        ("notnullorwhitespace", _) if text.trim().is_empty() => {
 "The argument consists of only white-space characters. Provide an argument that contains other characters".to_owned()
 }
 ("range", [kind]) if has_sign(&kind.to_string(), to_float(item).unwrap_or(f64::NAN)) == Some(false) => {
 format!("The argument {text} is not {kind}. Supply an argument that is")
 }
 ("range", [least, _]) if to_float(item) < to_float(least) => format!(
            "The {text} argument is less than the minimum allowed range of {least}. Supply an argument that is greater than or equal to {least}"
        ),
        ("range", [_, most]) if to_float(item) > to_float(most) => format!(
            "The {text} argument is greater than the maximum allowed range of {most}. Supply an argument that is less than or equal to {most}"
        ),
        ("length", [least, _]) if length < to_count(least) => format!(
            "The character length ({length}) of the argument is too short. Specify an argument with a length that is greater than or equal to \"{least}\","
        ),
        ("length", [_, most]) if length > to_count(most) => format!(
            "The character length of the {length} argument is too long. Shorten the character length of the argument so it is fewer than or equal to \"{most}\" characters,"
        ),
        ("pattern", [pattern]) if ops::text::find_match(&text, pattern, case, meter)?.is_none() => {
            format!(
                "The argument \"{text}\" does not match the \"{pattern}\" pattern. Supply an argument that matches \"{pattern}\""
            )
        }
        _ => return Ok(None),
    };
    Ok(Some(format!("{why} and then try the command again.")))
}

/// Whether a number is in a range that is given as a word; nothing if there is no such word.
fn has_sign(kind: &str, number: f64) -> Option<bool> {
    match kind.to_ascii_lowercase().as_str() {
        "positive" => Some(number > 0.0),
        "nonnegative" => Some(number >= 0.0),
        "negative" => Some(number < 0.0),
        "nonpositive" => Some(number <= 0.0),
        _ => None,
    }
}

fn case_of(attribute: &Attribute) -> Case {
    let by_options = || Some(attribute.get("Options")?.as_str()?.to_ascii_lowercase().contains("ignorecase"));
    let ignores_case = attribute.get("IgnoreCase").map(|on| on.is_true()).or_else(by_options);
    if ignores_case == Some(false) { Case::Sensitive } else { Case::Ignored }
}

/// An attribute with the wrong arguments would let every value pass.
fn check_bounds(attribute: &Attribute, rule: &str, bounds: &[Value]) -> Result<(), ErrorRecord> {
    let wanted = match (rule, bounds) {
        ("range", [kind]) if has_sign(&kind.to_string(), 0.0).is_some() => return Ok(()),
        ("range" | "length" | "count", _) if bounds.len() != 2 => "a minimum and a maximum",
        ("script", _) if !matches!(bounds, [Value::Block(_)]) => "one script block",
        ("pattern", _) if bounds.len() != 1 => "one pattern",
        _ => return Ok(()),
    };
    let message = format!("The attribute {} takes {wanted}.", attribute.name);
    Err(crate::eval::invalid("MethodCountCouldNotFindBest", message))
}

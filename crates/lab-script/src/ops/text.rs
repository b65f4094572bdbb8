//! Operators on text.

use std::borrow::Cow;
use std::ops::Range;

use super::Case;
use super::operands;
use crate::dotnet::text::regex::{self, Regex};
use crate::dotnet::text::{append, strings};
use crate::meter::Meter;
use crate::value::number::to_int;
use crate::value::{same_name, short_text};
use crate::{Category, ErrorRecord, Value};

/// `-match`: the value of `$Matches`, if the text matches.
pub(crate) fn find_match(
    text: &str,
    pattern: &Value,
    case: Case,
    meter: &mut Meter,
) -> Result<Option<Value>, ErrorRecord> {
    let regex = Regex::of(pattern, case, meter)?;
    regex.find(text, 1, meter)?.first().map(|found| regex.table(text, found, meter)).transpose()
}

/// Every match with its bytes and its Match object. The pattern is text or a `[regex]`.
pub(crate) fn matches(
    text: &str,
    pattern: &Value,
    case: Case,
    meter: &mut Meter,
) -> Result<Vec<(Range<usize>, Value)>, ErrorRecord> {
    let regex = Regex::of(pattern, case, meter)?;
    let all = regex.find(text, usize::MAX, meter)?;
    all.iter().map(|found| Ok((found.whole.clone(), regex.object(text, Some(found), meter)?))).collect()
}

fn bad_operand(id: impl Into<Cow<'static, str>>, message: String) -> ErrorRecord {
    ErrorRecord::mistake(Category::InvalidOperation, id, message)
}

pub(crate) fn join(items: &Value, between: &str, meter: &mut Meter) -> Result<Value, ErrorRecord> {
    let mut out = String::new();
    for (at, item) in operands(items, meter)?.iter().enumerate() {
        append(&mut out, if at == 0 { "" } else { between }, meter)?;
        append(&mut out, &short_text(item), meter)?;
    }
    Ok(out.into())
}

/// `-split`; without a right side, at white space.
pub(crate) fn split(
    left: &Value,
    right: Option<&Value>,
    case: Case,
    meter: &mut Meter,
) -> Result<Value, ErrorRecord> {
    let (regex, count) = splitter(right.unwrap_or(&r"\s+".into()), case, meter)?;
    let mut pieces = Vec::new();
    for item in operands(left, meter)? {
        let text = item.to_string();
        meter.text(text.len())?;
        pieces.extend(regex.split(if right.is_some() { &text } else { text.trim() }, count, meter)?);
    }
    Ok(strings(pieces))
}

/// Reads `pattern, count, options`.
fn splitter(right: &Value, case: Case, meter: &mut Meter) -> Result<(Regex, i64), ErrorRecord> {
    let parts = operands(right, meter)?;
    if !(1..=3).contains(&parts.len()) {
        return Err(bad_operand(
            "BadOperatorArgument",
            "The -split operator takes a pattern, a count and options.".into(),
        ));
    }
    let unfit = |value: &str, of: &str| {
        bad_operand("RuntimeException", format!("Cannot convert value \"{value}\" to type \"System.{of}\"."))
    };
    let count = parts
        .get(1)
        .map_or(Ok(0), |count| to_int(count).ok_or_else(|| unfit(&count.to_string(), "Int32")))?;
    let (mut options, mut is_plain) = (regex::case_option(case), false);
    for word in parts.get(2).map(Value::to_string).unwrap_or_default().split_terminator(',').map(str::trim) {
        if same_name(word, "SimpleMatch") {
            is_plain = true;
        } else if !same_name(word, "RegexMatch") {
            options |=
                regex::option(word).ok_or_else(|| unfit(word, "Management.Automation.SplitOptions"))?;
        }
    }
    let pattern = parts[0].to_string();
    Ok((Regex::new(&if is_plain { regex::escape(&pattern) } else { pattern }, options, meter)?, count))
}

pub(crate) fn replace(
    left: &Value,
    right: &Value,
    case: Case,
    meter: &mut Meter,
) -> Result<Value, ErrorRecord> {
    let parts = operands(right, meter)?;
    if parts.len() > 2 {
        let message =
            format!("The -replace operator allows only two elements to follow it, not {}.", parts.len());
        return Err(bad_operand("BadReplaceArgument", message));
    }
    let pattern = parts.first().cloned().unwrap_or_default();
    let regex = Regex::of(&pattern, case, meter).map_err(|error| match error.category {
        Category::LimitsExceeded => error,
        _ => bad_operand(error.id, format!("The regular expression pattern {pattern} is not valid."))
            .hint(error.message),
    })?;
    let with = parts.get(1).map(Value::to_string).unwrap_or_default();
    let mut replaced = Vec::new();
    for item in operands(left, meter)? {
        replaced.push(regex.replace(&item.to_string(), &with, usize::MAX, meter)?);
    }
    Ok(if matches!(left, Value::List(_)) { Value::list(replaced) } else { Value::from_output(replaced) })
}

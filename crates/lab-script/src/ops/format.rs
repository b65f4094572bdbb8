//! `-f` and `ToString(format)`.

use crate::dotnet::Call;
use crate::dotnet::text::culture::{Culture, EN_US};
use crate::dotnet::text::{FORMAT_EXCEPTION, append, charged_text, guid::Guid, numeric};
use crate::dotnet::time::write;
use crate::meter::Meter;
use crate::value::short_text;
use crate::{Category, ErrorRecord, Value};

pub(crate) fn format_text(format: &str, values: &[Value], meter: &mut Meter) -> Result<Value, ErrorRecord> {
    format_composite(format, values, &EN_US, meter).map(Value::from).map_err(|mut error| {
        if error.category == Category::LimitsExceeded {
            return error;
        }
        error.message = format!("Error formatting a string: {}.", error.message);
        error.exception("System.Management.Automation.RuntimeException")
    })
}

/// `[string]::Format` and `AppendFormat`: perhaps a culture, the format, and the values or an array of them.
pub(crate) fn format_arguments(call: &mut Call<'_>) -> Result<String, ErrorRecord> {
    let culture = Culture::first_in(&call.args[..1]);
    let at = usize::from(culture.is_some());
    let values = call.spread(at + 1)?;
    format_composite(&call.text(at), &values, culture.unwrap_or(&EN_US), call.meter)
        .map_err(|error| as_method_error(error, call))
}

/// `ToString`, with a format, a culture, both or neither.
pub(crate) fn to_string(call: &mut Call<'_>) -> Result<Value, ErrorRecord> {
    let format = if call.arg(0).native::<&Culture>().is_some() { String::new() } else { call.read(0)? };
    let text = formatted_in(call.this, &format, Culture::first_in(call.args).unwrap_or(&EN_US));
    charged_text(text.map_err(|error| as_method_error(error, call))?, call)
}

fn as_method_error(error: ErrorRecord, call: &Call<'_>) -> ErrorRecord {
    match error.category {
        Category::LimitsExceeded => error,
        _ => ErrorRecord { hint: error.hint, ..call.throws(FORMAT_EXCEPTION, error.message) },
    }
}

/// `$value.ToString(format)`; the format may be empty.
pub(crate) fn formatted(value: &Value, format: &str) -> Result<String, ErrorRecord> {
    formatted_in(value, format, &EN_US)
}

const MALFORMED: &str = "Input string was not in a correct format.";
const PLACES: &str = "Placeholders are written {0}, {1,8} or {0:N2}, and are numbered from 0. For a literal brace, write it twice.";

fn format_error(message: impl Into<String>) -> ErrorRecord {
    ErrorRecord::mistake(Category::InvalidOperation, "FormatError", message).exception(FORMAT_EXCEPTION)
}

fn formatted_in(value: &Value, format: &str, culture: &Culture) -> Result<String, ErrorRecord> {
    let invalid = || format_error("Format specifier was invalid.");
    match value {
        Value::Date(date) => write::date(*date, format, culture).ok_or_else(|| format_error(MALFORMED)),
        Value::Duration(span) => write::span(*span, format).ok_or_else(|| {
            format_error(MALFORMED).hint(r"The format of a time span escapes its separators: hh\:mm\:ss.")
        }),
        Value::Word(word) => match format {
            "" | "G" | "g" | "F" | "f" => Ok(word.to_string()),
            "D" | "d" => Ok(word.number().to_string()),
            "X" | "x" => Ok(format!("{:08X}", word.number() as u32)),
            _ => Err(invalid()),
        },
        number if number.is_number() => numeric::write(number, format, culture).ok_or_else(invalid),
        other => other
            .native::<Guid>()
            .map_or_else(|| Ok(short_text(other)), |guid| guid.written(format).ok_or_else(invalid)),
    }
}

fn format_composite(
    format: &str,
    values: &[Value],
    culture: &Culture,
    meter: &mut Meter,
) -> Result<String, ErrorRecord> {
    meter.text(format.len())?;
    let malformed = |rest: &str, why: &str| {
        let offset = format.len() - rest.len();
        format_error(format!("{MALFORMED} Failure to parse near offset {offset}. {why}")).hint(PLACES)
    };
    let (mut out, mut rest) = (String::new(), format);
    while let Some(at) = rest.find(['{', '}']) {
        append(&mut out, &rest[..at], meter)?;
        let (brace, inside) = rest[at..].split_at(1);
        if let Some(after) = inside.strip_prefix(brace) {
            out.push_str(brace);
            rest = after;
            continue;
        }
        if brace == "}" {
            return Err(malformed(inside, "Unexpected closing brace without a corresponding opening brace."));
        }
        let (item, after) =
            inside.split_once('}').ok_or_else(|| malformed("", "Format item ends prematurely."))?;
        let place = Place::parse(item).ok_or_else(|| malformed(inside, "Expected an ASCII digit."))?;
        append(&mut out, &place.filled(values, culture, meter)?, meter)?;
        rest = after;
    }
    append(&mut out, rest, meter)?;
    Ok(out)
}

/// `{index,width:format}`.
struct Place<'f> {
    index: u32,
    width: i32,
    format: &'f str,
}

impl Place<'_> {
    fn parse(item: &str) -> Option<Place<'_>> {
        let (numbers, format) = item.split_once(':').unwrap_or((item, ""));
        let (index, width) = numbers.split_once(',').unwrap_or((numbers, "0"));
        Some(Place { index: index.trim_end().parse().ok()?, width: width.trim().parse().ok()?, format })
    }

    fn filled(&self, values: &[Value], culture: &Culture, meter: &mut Meter) -> Result<String, ErrorRecord> {
        const MISSING: &str = "Index (zero based) must be greater than or equal to zero and less than the size of the argument list.";
        let value = values.get(self.index as usize).ok_or_else(|| format_error(MISSING).hint(PLACES))?;
        let text = formatted_in(value, self.format, culture)?;
        let blanks = (self.width.unsigned_abs() as usize).saturating_sub(text.chars().count());
        meter.charge(1)?;
        meter.text(blanks)?;
        Ok(if self.width < 0 { text + &" ".repeat(blanks) } else { " ".repeat(blanks) + &text })
    }
}

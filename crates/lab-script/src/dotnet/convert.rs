//! `[Convert]`.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use super::text::byte_array;
use super::{Call, Class, Outcome, Type, basics, method, numbers};
use crate::ops::format::formatted;
use crate::ops::operands;
use crate::value::number::to_int;
use crate::value::{Value, Width};

pub(super) static CONVERT: Class =
    Class {
        statics: &[
            method("ChangeType", 2, 3, |c| Type::meant_by(&c.arg(1))?.cast(&c.arg(0), c.meter)),
            method("FromBase64String", 1, 1, from_base64),
            method("FromHexString", 1, 1, from_hex),
            method("ToBase64String", 1, 1, |c| {
                let bytes = bytes(c)?;
                c.meter.text(bytes.len() / 3 * 4)?;
                Ok(STANDARD.encode(bytes).into())
            }),
            method("ToBoolean", 1, 1, |c| {
                if c.arg(0).as_str().is_some() { basics::parse_bool(c) } else { cast(c) }
            }),
            method("ToChar", 1, 1, cast),
            method("ToDateTime", 1, 2, cast),
            method("ToHexString", 1, 1, to_hex),
            method("ToString", 1, 2, to_text),
            method("ToByte", 1, 2, to_number),
            method("ToSByte", 1, 2, to_number),
            method("ToInt16", 1, 2, to_number),
            method("ToInt32", 1, 2, to_number),
            method("ToInt64", 1, 2, to_number),
            method("ToUInt16", 1, 2, to_number),
            method("ToUInt32", 1, 2, to_number),
            method("ToUInt64", 1, 2, to_number),
            method("ToSingle", 1, 2, to_number),
            method("ToDouble", 1, 2, to_number),
            method("ToDecimal", 1, 2, to_number),
        ],
        ..Class::new("System.Convert")
    };

/// The type after the `To` in the method's name.
fn target(call: &Call<'_>) -> Type {
    Type::known(&call.name[2..])
}

fn cast(call: &mut Call<'_>) -> Outcome {
    target(call).cast(&call.arg(0), call.meter)
}

fn radix(call: &Call<'_>) -> Outcome<u32> {
    // The second argument may also be a culture.
    let has_radix = !matches!(call.arg(1), Value::Null | Value::Native(_));
    match if has_radix { call.int(1)? } else { 10 } {
        radix @ (2 | 8 | 10 | 16) => Ok(radix as u32),
        _ => Err(call.throws("System.ArgumentException", "Invalid Base.")),
    }
}

fn to_number(call: &mut Call<'_>) -> Outcome {
    let class = target(call).class();
    match (radix(call)?, call.arg(0)) {
        (10, Value::Str(_)) => numbers::parse(call, class),
        (10, value) => {
            call.float(0)?;
            (class.cast)(&value)
                .ok_or_else(|| call.throws("System.OverflowException", numbers::too_large(class)))
        }
        (radix, _) => numbers::parse_digits(call, class, radix),
    }
}

fn to_text(call: &mut Call<'_>) -> Outcome {
    let radix = radix(call)?;
    if radix == 10 {
        return formatted(&call.arg(0), "").map(Value::from);
    }
    let width = call.arg(0).whole().map_or(Width::Int64, |(width, _)| width);
    let bits = call.int(0)? as u64 & (u64::MAX >> (64 - width.bits()));
    Ok(Value::from(match radix {
        2 => format!("{bits:b}"),
        8 => format!("{bits:o}"),
        _ => format!("{bits:x}"),
    }))
}

fn bytes(call: &mut Call<'_>) -> Outcome<Vec<u8>> {
    let items = operands(&call.arg(0), call.meter)?;
    let bytes: Option<_> = items.iter().map(|item| u8::try_from(to_int(item)?).ok()).collect();
    bytes.ok_or_else(|| call.unfit(0, "System.Byte[]"))
}

fn to_hex(call: &mut Call<'_>) -> Outcome {
    let bytes = bytes(call)?;
    call.meter.text(bytes.len() * 2)?;
    Ok(bytes.iter().map(|byte| format!("{byte:02X}")).collect::<String>().into())
}

fn from_hex(call: &mut Call<'_>) -> Outcome {
    let text = call.text(0);
    let bytes: Option<Vec<u8>> =
        (0..text.len()).step_by(2).map(|at| u8::from_str_radix(text.get(at..at + 2)?, 16).ok()).collect();
    let bytes =
        bytes.ok_or_else(|| call.throws("System.FormatException", "The input is not a valid hex string."))?;
    byte_array(&bytes, call)
}

fn from_base64(call: &mut Call<'_>) -> Outcome {
    let why = "The input is not a valid Base-64 string as it contains a non-base 64 character, more than two \
               padding characters, or an illegal character among the padding characters.";
    let text: String = call.text(0).split_whitespace().collect();
    let bytes = STANDARD.decode(text).map_err(|_| call.throws("System.FormatException", why))?;
    byte_array(&bytes, call)
}

//! `[char]`.

use super::{MethodResult, OUT_OF_RANGE};
use crate::Value;
use crate::dotnet::{Call, Class, computed, method};

pub(crate) static CHAR: Class = Class {
    cast: |value| to_char(value).map(Value::Char),
    statics: &[
        computed("MinValue", |_| Ok(Value::Char('\0'))),
        computed("MaxValue", |_| Ok(Value::Char('\u{ffff}'))),
        method("IsDigit", 1, 2, |call| test_character(call, |c| c.is_ascii_digit())),
        method("IsNumber", 1, 2, |call| test_character(call, char::is_numeric)),
        method("IsLetter", 1, 2, |call| test_character(call, char::is_alphabetic)),
        method("IsLetterOrDigit", 1, 2, |call| test_character(call, char::is_alphanumeric)),
        method("IsUpper", 1, 2, |call| test_character(call, char::is_uppercase)),
        method("IsLower", 1, 2, |call| test_character(call, char::is_lowercase)),
        method("IsWhiteSpace", 1, 2, |call| test_character(call, char::is_whitespace)),
        method("IsControl", 1, 2, |call| test_character(call, char::is_control)),
        method("IsPunctuation", 1, 2, |call| test_character(call, is_punctuation)),
        method("IsSymbol", 1, 2, |call| test_character(call, is_symbol)),
        method("IsSeparator", 1, 2, |call| test_character(call, is_separator)),
        method("IsAscii", 1, 2, |call| test_character(call, |c| c.is_ascii())),
        method("ToUpper", 1, 2, |call| call.letter(0).map(upper).map(Value::Char)),
        method("ToLower", 1, 2, |call| call.letter(0).map(lower).map(Value::Char)),
        method("ToUpperInvariant", 1, 1, |call| call.letter(0).map(upper).map(Value::Char)),
        method("ToLowerInvariant", 1, 1, |call| call.letter(0).map(lower).map(Value::Char)),
        method("ToString", 1, 1, |call| Ok(call.letter(0)?.to_string().into())),
        method("GetNumericValue", 1, 1, |call| {
            Ok(call.letter(0)?.to_digit(10).map_or(-1.0, f64::from).into())
        }),
        method("Parse", 1, 1, |call| call.parse_as(&CHAR)),
        method("TryParse", 2, 2, |call| call.try_parse_as(&CHAR)),
        method("ConvertFromUtf32", 1, 1, |call| {
            let c = u32::try_from(call.int(0)?).ok().and_then(char::from_u32);
            Ok(c.ok_or_else(|| call.throws(OUT_OF_RANGE, "That is not a valid UTF32 value."))?
                .to_string()
                .into())
        }),
    ],
    ..Class::new("System.Char")
};

pub(super) fn to_char(value: &Value) -> Option<char> {
    match value {
        Value::Null => Some('\0'),
        Value::Char(c) => Some(*c),
        Value::Str(text) => text.parse().ok(),
        other => Some(
            char::from_u32(u16::try_from(other.whole()?.1).ok()?.into())
                .unwrap_or(char::REPLACEMENT_CHARACTER),
        ),
    }
}

/// Tests a character, or the one at an index in a text.
fn test_character(call: &mut Call<'_>, test: fn(char) -> bool) -> MethodResult {
    if call.args.len() == 1 {
        return Ok(test(call.letter(0)?).into());
    }
    let text = call.read(0)?;
    Ok(text[call.place(1, &text, "index")?..].starts_with(test).into())
}

/// In .NET one character stays one: ß has no capital.
pub(super) fn upper(c: char) -> char {
    let mut capitals = c.to_uppercase();
    if capitals.len() == 1 { capitals.next().unwrap_or(c) } else { c }
}

pub(super) fn lower(c: char) -> char {
    c.to_lowercase().next().unwrap_or(c)
}

pub(super) fn is_symbol(c: char) -> bool {
    "$+<=>^`|~¢£¤¥©®°±×÷€™".contains(c) || ('←'..='❧').contains(&c)
}

pub(super) fn is_punctuation(c: char) -> bool {
    (c.is_ascii_punctuation() && !is_symbol(c))
        || "¡§«¶·»¿".contains(c)
        || ('\u{2010}'..='\u{2027}').contains(&c)
}

pub(super) fn is_separator(c: char) -> bool {
    c.is_whitespace() && !c.is_control()
}

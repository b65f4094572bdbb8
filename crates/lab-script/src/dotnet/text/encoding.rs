//! Text and numbers as bytes: `[Text.Encoding]` and `[BitConverter]`.

use std::any::Any;
use std::cmp::Ordering;
use std::fmt;

use super::{BAD_ARGUMENT, MethodResult, OUT_OF_RANGE, byte_array, charged_text, native, string, to_bytes};
use crate::dotnet::{Call, Class, Native, computed, method};
use crate::value::{Width, same_name};
use crate::{ErrorRecord, Value};

#[derive(Clone, Copy, Debug, PartialEq, PartialOrd)]
enum Encoding {
    Utf8,
    /// Writes no byte order mark.
    Utf8Unmarked,
    /// The code page of Windows for a real file, and otherwise UTF-8.
    Ansi,
    Ascii,
    Latin1,
    Utf16,
    Utf16Big,
}

use Encoding::{Ansi, Ascii, Latin1, Utf8, Utf8Unmarked, Utf16, Utf16Big};

impl Encoding {
    fn code_page(self) -> i64 {
        match self {
            Utf8 | Utf8Unmarked | Ansi => 65001,
            Ascii => 20127,
            Latin1 => 28591,
            Utf16 => 1200,
            Utf16Big => 1201,
        }
    }
}

/// The word of `-Encoding` for this value, if it is a `[Text.Encoding]`.
pub(crate) fn file_encoding(value: &Value) -> Option<&'static str> {
    Some(match *value.native::<Encoding>()? {
        Utf8 => "utf8",
        Utf8Unmarked => "utf8nobom",
        Ansi => "default",
        Ascii => "ascii",
        Latin1 => "latin1",
        Utf16 => "unicode",
        Utf16Big => "bigendianunicode",
    })
}

pub(super) static ENCODING: Class = Class {
    properties: &[
        ("WebName", |value| Some(value.to_string().into())),
        ("CodePage", |value| Some(Value::Int(value.native::<Encoding>()?.code_page()))),
    ],
    methods: &[
        method("GetBytes", 1, 1, |call| byte_array(&encode(call)?, call)),
        method("GetByteCount", 1, 1, |call| Ok((encode(call)?.len() as u64).into())),
        method("GetString", 1, 3, decode),
    ],
    statics: &[
        computed("UTF8", |_| Ok(native(Utf8))),
        computed("Default", |_| Ok(native(Ansi))),
        computed("ASCII", |_| Ok(native(Ascii))),
        computed("Latin1", |_| Ok(native(Latin1))),
        computed("Unicode", |_| Ok(native(Utf16))),
        computed("BigEndianUnicode", |_| Ok(native(Utf16Big))),
        method("GetEncoding", 1, 1, encoding_by_name),
    ],
    ..Class::new("System.Text.Encoding")
};

pub(super) static UTF8: Class = Class {
    statics: &[method("new", 0, 2, |call| {
        Ok(native(if call.arg(0).is_true() { Utf8 } else { Utf8Unmarked }))
    })],
    ..Class::new("System.Text.UTF8Encoding")
};

pub(super) static ASCII: Class = Class {
    statics: &[method("new", 0, 0, |_| Ok(native(Ascii)))],
    ..Class::new("System.Text.ASCIIEncoding")
};

pub(super) static BIT_CONVERTER: Class = Class {
    statics: &[
        computed("IsLittleEndian", |_| Ok(true.into())),
        method("GetBytes", 1, 1, |call| {
            byte_array(&little_endian(&call.arg(0)).ok_or_else(|| call.unfit(0, "System.Int32"))?, call)
        }),
        method("ToString", 1, 3, |call| {
            charged_text(
                bytes(call)?.iter().map(|byte| format!("{byte:02X}")).collect::<Vec<_>>().join("-"),
                call,
            )
        }),
        method("ToInt16", 1, 2, |call| integer_from_bytes(call, Width::Int16)),
        method("ToUInt16", 1, 2, |call| integer_from_bytes(call, Width::UInt16)),
        method("ToInt32", 1, 2, |call| integer_from_bytes(call, Width::Int32)),
        method("ToUInt32", 1, 2, |call| integer_from_bytes(call, Width::UInt32)),
        method("ToInt64", 1, 2, |call| integer_from_bytes(call, Width::Int64)),
        method("ToUInt64", 1, 2, |call| integer_from_bytes(call, Width::UInt64)),
    ],
    ..Class::new("System.BitConverter")
};

fn encoding_by_name(call: &mut Call<'_>) -> MethodResult {
    let name = call.read(0)?;
    let fits =
        |known: &Encoding| same_name(&known.to_string(), &name) || name.parse() == Ok(known.code_page());
    let found = [Utf8, Ascii, Latin1, Utf16, Utf16Big].into_iter().find(fits);
    found.map(native).ok_or_else(|| {
        call.throws(BAD_ARGUMENT, format!("'{name}' is not a supported encoding name.")).gap_if_hidden()
    })
}

/// The bytes selected by an array, perhaps a start, and perhaps a count.
fn bytes(call: &mut Call<'_>) -> Result<Vec<u8>, ErrorRecord> {
    let all = to_bytes(&call.arg(0)).ok_or_else(|| call.unfit(0, "System.Byte[]"))?;
    call.meter.charge(all.len() as u64)?;
    let start = call.natural(1, "index")?;
    let end = if call.args.len() > 2 { start + call.natural(2, "count")? } else { all.len() };
    all.get(start..end).map(Vec::from).ok_or_else(|| too_short(call))
}

fn too_short(call: &Call<'_>) -> ErrorRecord {
    call.throws(OUT_OF_RANGE, "Index and count must refer to a location within the buffer.")
}

fn encode(call: &mut Call<'_>) -> Result<Vec<u8>, ErrorRecord> {
    let text = string::join(call.spread(0)?, "", call)?.to_string();
    Ok(match call.own()? {
        Utf8 | Utf8Unmarked | Ansi => text.into(),
        Ascii => text.chars().map(|c| if c.is_ascii() { c as u8 } else { b'?' }).collect(),
        Latin1 => text.chars().map(|c| u8::try_from(c).unwrap_or(b'?')).collect(),
        Utf16 => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        Utf16Big => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
    })
}

fn decode(call: &mut Call<'_>) -> MethodResult {
    let bytes = bytes(call)?;
    let wide = |unit: fn([u8; 2]) -> u16| {
        String::from_utf16_lossy(&Vec::from_iter(bytes.as_chunks().0.iter().copied().map(unit)))
    };
    let text = match call.own()? {
        Utf8 | Utf8Unmarked | Ansi => String::from_utf8_lossy(&bytes).into_owned(),
        Ascii => bytes.iter().map(|byte| if byte.is_ascii() { char::from(*byte) } else { '?' }).collect(),
        Latin1 => bytes.iter().copied().map(char::from).collect(),
        Utf16 => wide(u16::from_le_bytes),
        Utf16Big => wide(u16::from_be_bytes),
    };
    charged_text(text, call)
}

fn little_endian(value: &Value) -> Option<Vec<u8>> {
    match *value {
        Value::Float(number) => Some(number.to_le_bytes().into()),
        Value::Single(number) => Some(number.to_le_bytes().into()),
        Value::Bool(truth) => Some(vec![truth.into()]),
        _ => value.whole().map(|(width, number)| number.to_le_bytes()[..width.bits() as usize / 8].into()),
    }
}

fn integer_from_bytes(call: &mut Call<'_>, width: Width) -> MethodResult {
    let bytes = bytes(call)?;
    let bytes = bytes.get(..width.bits() as usize / 8).ok_or_else(|| too_short(call))?;
    Ok(width.wrapped(bytes.iter().rfold(0, |number, byte| (number << 8) | i128::from(*byte))))
}

impl fmt::Display for Encoding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Utf8 | Utf8Unmarked | Ansi => "utf-8",
            Ascii => "us-ascii",
            Latin1 => "iso-8859-1",
            Utf16 => "utf-16",
            Utf16Big => "utf-16BE",
        })
    }
}

impl Native for Encoding {
    fn class(&self) -> &'static Class {
        &ENCODING
    }

    fn order(&self, other: &dyn Native) -> Option<Ordering> {
        self.partial_cmp((other as &dyn Any).downcast_ref::<Self>()?)
    }
}

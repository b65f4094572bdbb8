//! `[string]`.

use std::ops::Range;

use super::character::{lower, to_char, upper};
use super::{BAD_ARGUMENT, MethodResult, append, array, charged_text, number_in, strings};
use crate::dotnet::{Call, Class, computed, method};
use crate::ops::format::{format_arguments, formatted};
use crate::ops::{Case, sort_order};
use crate::value::Words;
use crate::{ErrorRecord, Value};

pub(super) static COMPARISON: Words = Words {
    name: "System.StringComparison",
    words: &[
        ("CurrentCulture", 0),
        ("CurrentCultureIgnoreCase", 1),
        ("InvariantCulture", 2),
        ("InvariantCultureIgnoreCase", 3),
        ("Ordinal", ORDINAL),
        ("OrdinalIgnoreCase", 5),
    ],
};
const ORDINAL: i64 = 4;

pub(super) static SPLIT_OPTIONS: Words = Words {
    name: "System.StringSplitOptions",
    words: &[("None", 0), ("RemoveEmptyEntries", REMOVE_EMPTY), ("TrimEntries", TRIM)],
};
const REMOVE_EMPTY: i64 = 1;
const TRIM: i64 = 2;

pub(crate) static STRING: Class = Class {
    name: "System.String",
    short: &["string"],
    cast: |value| Some(value.to_string().into()),
    properties: &[("Length", |value| Some((value.as_str()?.chars().count() as u64).into()))],
    methods: &[
        method("Chars", 1, 1, |call| {
            let c = this(call)?.chars().nth(call.natural(0, "index")?).map(Value::Char);
            c.ok_or_else(|| {
                call.throws("System.IndexOutOfRangeException", "Index was outside the bounds of the array.")
            })
        }),
        method("Clone", 0, 0, |call| Ok(call.this.clone())),
        method("CompareTo", 1, 1, |call| Ok(compare(this(call)?, &call.read(0)?, 0).into())),
        method("Contains", 1, 2, |call| test(call, |text, part| text.contains(part))),
        method("EndsWith", 1, 3, |call| test(call, |text, part| text.ends_with(part))),
        method("Equals", 1, 2, |call| match call.args {
            [other] if other.as_str().is_none() => Ok(false.into()),
            _ => test(call, |text, other| text == other),
        }),
        method("GetEnumerator", 0, 0, characters),
        method("IndexOf", 1, 4, |call| index_of(call, false, false)),
        method("IndexOfAny", 1, 3, |call| index_of(call, false, true)),
        method("Insert", 2, 2, insert),
        method("LastIndexOf", 1, 4, |call| index_of(call, true, false)),
        method("LastIndexOfAny", 1, 3, |call| index_of(call, true, true)),
        method("PadLeft", 1, 2, |call| charged_text(padding(call)? + this(call)?, call)),
        method("PadRight", 1, 2, |call| charged_text([this(call)?, &padding(call)?].concat(), call)),
        method("Remove", 1, 2, remove),
        method("Replace", 2, 4, replace),
        method("ReplaceLineEndings", 0, 1, |call| {
            let text = this(call)?.replace("\r\n", "\n").replace('\r', "\n");
            let end = if call.args.is_empty() { "\n".into() } else { call.read(0)? };
            replace_all(&text, "\n", &end, ORDINAL, call)
        }),
        method("Split", 0, usize::MAX, split),
        method("StartsWith", 1, 3, |call| test(call, |text, part| text.starts_with(part))),
        method("Substring", 1, 2, |call| {
            let text = this(call)?;
            charged_text(text[part(call, text, "length")?].into(), call)
        }),
        method("ToCharArray", 0, 2, characters),
        method("ToLower", 0, 1, |call| map_characters(call, lower)),
        method("ToLowerInvariant", 0, 0, |call| map_characters(call, lower)),
        method("ToUpper", 0, 1, |call| map_characters(call, upper)),
        method("ToUpperInvariant", 0, 0, |call| map_characters(call, upper)),
        method("Trim", 0, usize::MAX, |call| trim(call, |text, goes| text.trim_matches(goes))),
        method("TrimEnd", 0, usize::MAX, |call| trim(call, |text, goes| text.trim_end_matches(goes))),
        method("TrimStart", 0, usize::MAX, |call| trim(call, |text, goes| text.trim_start_matches(goes))),
    ],
    statics: &[
        computed("Empty", |_| Ok("".into())),
        method("new", 1, 3, new),
        method("Compare", 2, 4, |call| {
            Ok(compare(&call.read(0)?, &call.read(1)?, call.choice(2, &COMPARISON)?).into())
        }),
        method("CompareOrdinal", 2, 2, |call| Ok(compare(&call.read(0)?, &call.read(1)?, ORDINAL).into())),
        method("Concat", 1, usize::MAX, |call| join(call.spread(0)?, "", call)),
        method("Copy", 1, 1, |call| Ok(call.read(0)?.into())),
        method("Equals", 2, 3, |call| {
            let how = call.choice(2, &COMPARISON)?;
            Ok((fold_case(&call.read(0)?, how) == fold_case(&call.read(1)?, how)).into())
        }),
        method("Format", 1, usize::MAX, |call| format_arguments(call).map(Value::from)),
        method("IsNullOrEmpty", 1, 1, |call| Ok(call.read(0)?.is_empty().into())),
        method("IsNullOrWhiteSpace", 1, 1, |call| Ok(call.read(0)?.trim().is_empty().into())),
        method("Join", 2, usize::MAX, |call| {
            let items = match call.args {
                [_, Value::List(_), _, _] => slice(call, 1)?,
                _ => call.spread(1)?,
            };
            join(items, &call.read(0)?, call)
        }),
    ],
};

/// Going through a text costs less than building one, which is charged on top.
fn this<'c>(call: &mut Call<'c>) -> Result<&'c str, ErrorRecord> {
    let text = call.this.as_str().unwrap_or_default();
    call.meter.charge(text.len() as u64 / 64)?;
    Ok(text)
}

fn map_characters(call: &mut Call<'_>, change: fn(char) -> char) -> MethodResult {
    charged_text(this(call)?.chars().map(change).collect(), call)
}

/// In capitals if the comparison ignores case (the odd ones and `$true` do). Every byte keeps its place.
fn fold_case(text: &str, how: i64) -> String {
    let capital = |c: char| Some(upper(c)).filter(|capital| capital.len_utf8() == c.len_utf8()).unwrap_or(c);
    if how & 1 == 0 { text.to_string() } else { text.chars().map(capital).collect() }
}

fn test(call: &mut Call<'_>, holds: fn(&str, &str) -> bool) -> MethodResult {
    let how = call.choice(1, &COMPARISON)?;
    Ok(holds(&fold_case(this(call)?, how), &fold_case(&call.read(0)?, how)).into())
}

fn compare(left: &str, right: &str, how: i64) -> i64 {
    let (left, right) = (fold_case(left, how), fold_case(right, how));
    if how < ORDINAL {
        return sort_order(&left.into(), &right.into(), Case::Sensitive) as i64;
    }
    let difference = left.chars().zip(right.chars()).map(|(a, b)| a as i64 - b as i64).find(|by| *by != 0);
    difference.unwrap_or(left.len() as i64 - right.len() as i64)
}

/// The bytes selected by a start and perhaps a number of characters.
fn part(call: &Call<'_>, text: &str, name: &str) -> Result<Range<usize>, ErrorRecord> {
    let start = call.place(0, text, "startIndex")?;
    Ok(start..if call.args.len() > 1 { start + call.place(1, &text[start..], name)? } else { text.len() })
}

/// The items selected by an array, a start and a count.
fn slice(call: &mut Call<'_>, at: usize) -> Result<Vec<Value>, ErrorRecord> {
    let items = call.arg(at).into_items();
    call.meter.charge(items.len() as u64)?;
    Ok(items
        .into_iter()
        .skip(call.natural(at + 1, "startIndex")?)
        .take(call.natural(at + 2, "count")?)
        .collect())
}

fn characters(call: &mut Call<'_>) -> MethodResult {
    let text = this(call)?;
    call.meter.charge(text.len() as u64)?;
    Ok(array("char[]", text[part(call, text, "length")?].chars().map(Value::Char).collect()))
}

/// The texts in some arguments, charged for trying each at every place of the string.
fn search_texts(arguments: &[Value], call: &mut Call<'_>) -> Result<Vec<String>, ErrorRecord> {
    let (length, mut texts) = (this(call)?.len() as u64, Vec::new());
    for item in arguments.iter().cloned().flat_map(Value::into_items) {
        let text = to_char(&item).map_or_else(|| item.to_string(), String::from);
        call.meter.charge((1 + length / 64) * (1 + text.len() as u64 / 16))?;
        texts.extend((!text.is_empty()).then_some(text));
    }
    Ok(texts)
}

fn index_of(call: &mut Call<'_>, last: bool, any: bool) -> MethodResult {
    let is_place =
        |arg: &&Value| arg.is_number() || arg.as_str().is_some_and(|text| text.parse::<i64>().is_ok());
    let places = call.args[1..].iter().take_while(is_place).count();
    let how = call.choice(1 + places, &COMPARISON)?;
    let (text, wanted) =
        (fold_case(this(call)?, how), fold_case(&search_texts(&call.args[..1], call)?.concat(), how));
    let Range { start, end } = search_range(call, &text, places, last)?;
    let found = match (last, any) {
        (false, false) => text[start..end].find(&wanted),
        (true, false) => text[start..end].rfind(&wanted),
        (false, true) => text[start..end].find(|c| wanted.contains(c)),
        (true, true) => text[start..end].rfind(|c| wanted.contains(c)),
    };
    Ok(found.map_or(-1, |at| text[..start + at].chars().count() as i64).into())
}

/// The bytes that a search covers, given none, one or both of a start and a count.
fn search_range(
    call: &Call<'_>,
    text: &str,
    given: usize,
    backwards: bool,
) -> Result<Range<usize>, ErrorRecord> {
    if given == 0 {
        return Ok(0..text.len());
    }
    let start = call.place(1, text, "startIndex")?;
    let count = if given > 1 { call.natural(2, "count")? } else { usize::MAX };
    if given > 1 && !backwards {
        call.place(2, &text[start..], "count")?;
    }
    let bytes = |chars: &mut dyn Iterator<Item = char>| chars.take(count).map(char::len_utf8).sum::<usize>();
    let end = text.ceil_char_boundary(start + 1);
    Ok(if backwards {
        end - bytes(&mut text[..end].chars().rev())..end
    } else {
        start..start + bytes(&mut text[start..].chars())
    })
}

pub(super) fn insert(call: &mut Call<'_>) -> MethodResult {
    let text = this(call)?;
    let (before, after) = text.split_at(call.place(0, text, "startIndex")?);
    charged_text([before, &call.text(1), after].concat(), call)
}

pub(super) fn remove(call: &mut Call<'_>) -> MethodResult {
    let text = this(call)?;
    let gone = part(call, text, "count")?;
    charged_text([&text[..gone.start], &text[gone.end..]].concat(), call)
}

pub(super) fn replace(call: &mut Call<'_>) -> MethodResult {
    replace_all(this(call)?, &call.read(0)?, &call.read(1)?, call.choice(2, &COMPARISON)?, call)
}

fn replace_all(text: &str, old: &str, new: &str, how: i64, call: &mut Call<'_>) -> MethodResult {
    if old.is_empty() {
        return Err(call.throws(BAD_ARGUMENT, "The value cannot be an empty string. (Parameter 'oldValue')"));
    }
    let (mut out, mut done) = (String::new(), 0);
    for (at, _) in fold_case(text, how).match_indices(&fold_case(old, how)) {
        out.push_str(&text[done..at]);
        append(&mut out, new, call.meter)?;
        done = at + old.len();
    }
    charged_text(out + &text[done..], call)
}

pub(super) fn repeated(c: char, times: usize, call: &mut Call<'_>) -> Result<String, ErrorRecord> {
    call.meter.text(times.saturating_mul(c.len_utf8()))?;
    Ok(c.to_string().repeat(times))
}

fn padding(call: &mut Call<'_>) -> Result<String, ErrorRecord> {
    let missing = call.natural(0, "totalWidth")?.saturating_sub(this(call)?.chars().count());
    repeated(if call.args.len() > 1 { call.letter(1)? } else { ' ' }, missing, call)
}

type Trim = for<'t> fn(&'t str, &dyn Fn(char) -> bool) -> &'t str;

fn trim(call: &mut Call<'_>, trimmed: Trim) -> MethodResult {
    let unwanted = search_texts(call.args, call)?.concat();
    let goes = |c: char| if unwanted.is_empty() { c.is_whitespace() } else { unwanted.contains(c) };
    charged_text(trimmed(this(call)?, &goes).into(), call)
}

/// Takes separators, then perhaps a count, then perhaps options.
fn split(call: &mut Call<'_>) -> MethodResult {
    let (mut args, mut options, mut most) = (call.args, 0, usize::MAX);
    if let [_, .., last] = args
        && (to_char(last).is_none() || (args.len() == 3 && last.is_number()))
        && (args.len() == 3 || !last.is_number())
        && let Some(given) = number_in(&SPLIT_OPTIONS, last)
    {
        call.choice(args.len() - 1, &SPLIT_OPTIONS)?;
        (args, options) = (&args[..args.len() - 1], given);
    }
    if matches!(args, [_, count] if count.is_number()) {
        (args, most) = (&args[..1], call.natural(1, "count")?);
    }
    let separators = match args {
        // In 5.1 each character of a single text is a separator.
        [Value::Str(text)] => search_texts(&text.chars().map(Value::Char).collect::<Vec<_>>(), call)?,
        _ => search_texts(args, call)?,
    };
    let (mut rest, mut pieces) = (Some(this(call)?), Vec::new());
    let tidy = |piece| if options & TRIM == 0 { piece } else { str::trim(piece) };
    while let Some(text) = rest.filter(|_| pieces.len() < most) {
        let (piece, after) = split_at_separator(text, &separators).unzip();
        let piece = tidy(piece.unwrap_or(text));
        if !piece.is_empty() || options & REMOVE_EMPTY == 0 {
            let piece = if pieces.len() + 1 == most { tidy(text) } else { piece };
            call.meter.charge(1 + piece.len() as u64 / 16)?;
            pieces.push(piece.into());
        }
        rest = after;
    }
    Ok(strings(pieces))
}

fn split_at_separator<'t>(text: &'t str, separators: &[String]) -> Option<(&'t str, &'t str)> {
    if separators.is_empty() {
        return text.split_once(char::is_whitespace);
    }
    text.char_indices().find_map(|(at, _)| {
        Some((&text[..at], separators.iter().find_map(|one| text[at..].strip_prefix(one))?))
    })
}

pub(super) fn join(items: Vec<Value>, between: &str, call: &mut Call<'_>) -> MethodResult {
    let mut out = String::new();
    for (at, item) in items.iter().enumerate() {
        append(&mut out, if at == 0 { "" } else { between }, call.meter)?;
        append(&mut out, &formatted(item, "")?, call.meter)?;
    }
    Ok(out.into())
}

fn new(call: &mut Call<'_>) -> MethodResult {
    match call.args.len() {
        1 => charged_text(search_texts(call.args, call)?.concat(), call),
        2 => repeated(call.letter(0)?, call.natural(1, "count")?, call).map(Value::from),
        _ => join(slice(call, 0)?, "", call),
    }
}

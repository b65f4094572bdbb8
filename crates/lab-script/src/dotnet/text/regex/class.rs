//! `[regex]`.

use std::fmt;
use std::rc::Rc;

use super::{Match, PARSE_EXCEPTION, Regex, escape, objects, syntax};
use crate::dotnet::text::{MethodResult, charged_text, native, strings};
use crate::dotnet::{Call, Class, Native, method};
use crate::meter::Meter;
use crate::value::Words;
use crate::{Category, ErrorRecord, Value};

pub(crate) static OPTIONS: Words = Words {
    name: "System.Text.RegularExpressions.RegexOptions",
    words: &[
        ("None", 0),
        ("IgnoreCase", super::IGNORE_CASE),
        ("Multiline", super::MULTILINE),
        ("ExplicitCapture", super::EXPLICIT_CAPTURE),
        ("Compiled", 8),
        ("Singleline", super::SINGLELINE),
        ("IgnorePatternWhitespace", super::IGNORE_SPACE),
        ("RightToLeft", super::RIGHT_TO_LEFT),
        ("ECMAScript", 256),
        ("CultureInvariant", 512),
    ],
};

/// A cast has no meter, so it gets a small allowance.
const STEPS_OF_A_CAST: u64 = 1_000;

pub(crate) static REGEX: Class = Class {
    name: "System.Text.RegularExpressions.Regex",
    short: &["regex"],
    cast: |value| Regex::new(&value.to_string(), 0, &mut Meter::new(STEPS_OF_A_CAST)).ok().map(native),
    properties: &[
        ("Options", |value| Some(OPTIONS.numbered(value.native::<Regex>()?.options))),
        ("RightToLeft", |_| Some(false.into())),
    ],
    methods: &[
        method("IsMatch", 1, 2, is_match),
        method("Match", 1, 2, first_match),
        method("Matches", 1, 2, all_matches),
        method("Replace", 2, 3, replace),
        method("Split", 1, 2, split),
        method("GetGroupNames", 0, 0, |call| Ok(call.own::<Regex>()?.program.names.clone().into())),
        method("GetGroupNumbers", 0, 0, |call| {
            Ok(Vec::from_iter(0..call.own::<Regex>()?.program.names.len() as u64).into())
        }),
    ],
    statics: &[
        method("new", 1, 3, |call| regex(call, 0, 1).map(native)),
        method("IsMatch", 2, 4, is_match),
        method("Match", 2, 4, first_match),
        method("Matches", 2, 4, all_matches),
        method("Replace", 3, 5, replace),
        method("Split", 2, 4, split),
        method("Count", 2, 4, |call| Ok((search(call, usize::MAX)?.2.len() as u64).into())),
        method("Escape", 1, 1, |call| charged_text(escape(&call.text(0)), call)),
        method("Unescape", 1, 1, unescape),
    ],
};

pub(crate) static MATCH: Class =
    Class { methods: &[method("NextMatch", 0, 0, next_match)], ..Class::new(objects::MATCH) };

/// Where the search goes on after a match.
#[derive(Clone)]
struct Rest {
    regex: Regex,
    text: Rc<str>,
    from: usize,
}

impl Native for Regex {
    fn class(&self) -> &'static Class {
        &REGEX
    }
}

impl fmt::Display for Regex {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.pattern)
    }
}

impl fmt::Debug for Regex {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.pattern)
    }
}

/// The object itself, or for a static method the pattern and options at these places.
fn regex(call: &mut Call<'_>, pattern: usize, options: usize) -> Result<Regex, ErrorRecord> {
    if let Some(regex) = call.this.native::<Regex>() {
        return Ok(regex.clone());
    }
    Regex::new(&call.text(pattern), call.choice(options, &OPTIONS)?, call.meter).map_err(|error| match error
        .category
    {
        Category::LimitsExceeded => error,
        _ => call.throws(PARSE_EXCEPTION, error.message),
    })
}

fn is_static(call: &Call<'_>) -> bool {
    call.this.native::<Regex>().is_none()
}

fn search(call: &mut Call<'_>, most: usize) -> Result<(Regex, String, Vec<Match>), ErrorRecord> {
    let (regex, text) = (regex(call, 1, 2)?, call.read(0)?);
    let from = if is_static(call) { 0 } else { call.place(1, &text, "startat")? };
    let found = regex.program.find(&text, from, most, call.meter)?;
    Ok((regex, text, found))
}

fn is_match(call: &mut Call<'_>) -> MethodResult {
    Ok((!search(call, 1)?.2.is_empty()).into())
}

fn first_match(call: &mut Call<'_>) -> MethodResult {
    let (regex, text, found) = search(call, 1)?;
    resumable_match(regex, text.into(), found.first(), call.meter)
}

fn next_match(call: &mut Call<'_>) -> MethodResult {
    let rest = if let Value::Object(object) = call.this { object.borrow().handle().cloned() } else { None };
    let Rest { regex, text, from } = rest.ok_or_else(|| {
        call.throws(
            "System.NotSupportedException",
            "In this console, only a result of Match() can be continued.",
        )
    })?;
    let found = regex.program.find(&text, from, 1, call.meter)?;
    resumable_match(regex, text, found.first(), call.meter)
}

fn resumable_match(regex: Regex, text: Rc<str>, found: Option<&Match>, meter: &mut Meter) -> MethodResult {
    let value = regex.object(&text, found, meter)?;
    let from = found.map_or(usize::MAX, |found| found.whole.end.max(found.whole.start + 1));
    let Value::Object(object) = value else { return Ok(value) };
    Ok(std::mem::take(&mut *object.borrow_mut()).live(Rest { regex, text, from }).into())
}

fn all_matches(call: &mut Call<'_>) -> MethodResult {
    let (regex, text, all) = search(call, usize::MAX)?;
    all.iter()
        .map(|found| regex.object(&text, Some(found), call.meter))
        .collect::<Result<_, _>>()
        .map(Value::list)
}

fn replace(call: &mut Call<'_>) -> MethodResult {
    if let Value::Block(_) = call.arg(1) {
        return Err(crate::dotnet::member::no_overload(call));
    }
    let with = call.read(if is_static(call) { 2 } else { 1 })?;
    let most = if is_static(call) || call.args.len() < 3 { -1 } else { count(call, 2)? };
    regex(call, 1, 3)?.replace(&call.text(0), &with, usize::try_from(most).unwrap_or(usize::MAX), call.meter)
}

fn split(call: &mut Call<'_>) -> MethodResult {
    let count = if is_static(call) { 0 } else { count(call, 1)? };
    regex(call, 1, 2)?.split(&call.text(0), count, call.meter).map(strings)
}

fn unescape(call: &mut Call<'_>) -> MethodResult {
    let text = call.read(0)?;
    let (mut out, mut rest) = (String::new(), text.as_str());
    while let Some((plain, after)) = rest.split_once('\\')
        && let Some(c) = after.chars().next()
    {
        rest = &after[c.len_utf8()..];
        out.push_str(plain);
        out.push(syntax::unescaped(c, &mut rest).map_err(|why| call.throws(PARSE_EXCEPTION, why))?);
    }
    Ok((out + rest).into())
}

fn count(call: &Call<'_>, at: usize) -> Result<i64, ErrorRecord> {
    match call.int(at)? {
        ..-1 => Err(call
            .throws(crate::dotnet::text::OUT_OF_RANGE, "Count cannot be less than -1. (Parameter 'count')")),
        count => Ok(count),
    }
}

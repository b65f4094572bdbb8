//! Cmdlets that select, sort, group, measure and show objects.

mod add_member;
mod compare;
mod format;
mod get_member;
mod measure;
mod out;
mod select;
pub(super) mod selector;
mod sort;

use crate::cmdlet::prelude::*;
use crate::value::number::to_count;

pub(super) const UTILITY: &[&Cmdlet] = &[
    &add_member::ADD_MEMBER,
    &compare::COMPARE,
    &compare::UNIQUE,
    &format::LIST,
    &format::TABLE,
    &format::WIDE,
    &get_member::GET_MEMBER,
    &measure::MEASURE,
    &out::DEFAULT,
    &out::HOST,
    &out::STRING,
    &select::SELECT,
    &sort::GROUP,
    &sort::SORT,
];

const COUNT: Kind = Kind::IntIn(0, i32::MAX as i64);
const POSITIVE: Kind = Kind::IntIn(1, i32::MAX as i64);

const INPUT: Param =
    Param::new("InputObject", Kind::Any, "One object, instead of the pipeline.").from_pipe(Pipe::Value);
const PROPERTY: Param = Param::new(
    "Property",
    Kind::List(&Kind::Any),
    "Property names, wildcards, or @{ n = 'Label'; e = { … } }.",
)
.at(0)
.if_empty(Empty::LeftOut);
const CASE_SENSITIVE: Param = switch("CaseSensitive", "Compares case-sensitively.");
const CASE_INSENSITIVE: Param =
    switch("CaseInsensitive", "Compares without regard to case.").of_powershell_7();
const CULTURE: Param =
    Param::new("Culture", Kind::Text, "Must be en-US. Any other culture is reported as a gap.")
        .if_empty(Empty::LeftOut);

const fn switch(name: &'static str, about: &'static str) -> Param {
    Param::new(name, Kind::Switch, about)
}

fn count(run: &Invocation<'_>, name: &str) -> Option<usize> {
    run.value(name).map(to_count)
}

fn case(run: &Invocation<'_>) -> Case {
    if run.flag("CaseSensitive") { Case::Sensitive } else { Case::Ignored }
}

fn check_culture(run: &mut Invocation<'_>) {
    if run.text("Culture").is_some_and(|given| !crate::dotnet::is_among("en en-US 1033", given)) {
        run.gap("The lab compares text only as en-US does.", "-Culture has no effect.");
    }
}

/// The input without nulls, which all of these cmdlets pass over.
fn objects(run: &mut Invocation<'_>) -> Vec<Value> {
    run.take_input().into_iter().filter(|item| !item.is_null()).collect()
}

fn fits_any(run: &mut Invocation<'_>, name: &str, patterns: &[String]) -> Result<bool, ErrorRecord> {
    for pattern in patterns {
        if like(name, pattern, Case::Ignored, run.meter())? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Converts a value to text and charges the meter for it.
fn text_of(run: &mut Invocation<'_>, value: &Value) -> Result<String, ErrorRecord> {
    let text = value.to_string();
    run.meter().text(text.len())?;
    Ok(text)
}

fn null_argument_error(name: &str) -> ErrorRecord {
    let message = format!("Cannot bind argument to parameter '{name}' because it is null.");
    ErrorRecord::mistake(Category::InvalidArgument, "ParameterArgumentValidationErrorNullNotAllowed", message)
        .exception("System.Management.Automation.ParameterBindingValidationException")
}

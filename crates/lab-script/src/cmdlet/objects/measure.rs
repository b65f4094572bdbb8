//! `Measure-Object`: counts and sums.

use super::selector::{resolved, selectors};
use super::{INPUT, objects, switch, text_of};
use crate::cmdlet::prelude::*;
use crate::format::default_view;
use crate::ops::{BinaryOp, binary, sort_order};
use crate::value::number::to_float;

pub(super) const MEASURE: Cmdlet<Run> = Cmdlet {
    name: "Measure-Object",
    aliases: &["measure"],
    synopsis: "Counts objects, and adds up or compares a property.",
    signature: &[
        Param::new("Property", Kind::List(&Kind::Any), "What to measure. The default is the whole object.")
            .at(0),
        switch("Sum", "Calculates the sum.").alias(&["S"]),
        switch("Average", "Calculates the average.").alias(&["A"]),
        switch("Maximum", "Finds the largest value."),
        switch("Minimum", "Finds the smallest value."),
        switch("StandardDeviation", "Calculates the standard deviation.").of_powershell_7(),
        switch("AllStats", "Calculates all statistics.").of_powershell_7(),
        switch("Line", "Counts the lines of text.").not_with(OF_NUMBERS),
        switch("Word", "Counts the words.").not_with(OF_NUMBERS),
        switch("Character", "Counts the characters.").not_with(OF_NUMBERS),
        switch("IgnoreWhiteSpace", "Does not count spaces as characters.").not_with(OF_NUMBERS),
        INPUT,
    ],
    input: Input::All,
    traits: &[Trait::ReadsEachAtOnce],
    examples: &[
        Example {
            script: "1..4 | Measure-Object -Sum -Average | Format-List Sum, Average",
            output: "Sum     : 10\nAverage : 2.5",
        },
        Example { script: "('a', 'b' | Measure-Object).Count", output: "2" },
    ],
    run: Run::Waits(|run| Box::pin(measure(run))),
    ..BUILT_IN
};

const OF_TEXT: &[&str] = &["Line", "Word", "Character", "IgnoreWhiteSpace"];
const OF_NUMBERS: &[&str] = &["Sum", "Average", "Maximum", "Minimum", "StandardDeviation", "AllStats"];

async fn measure(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let (by, items) = (selectors(run, "Property")?, objects(run));
    if by.is_empty() {
        return Ok(report(run, &items, None)?);
    }
    let Some(first) = items.first() else { return Ok(()) };
    for selector in resolved(run, &by, first)? {
        run.charge(items.len())?;
        let mut values = Vec::new();
        for item in &items {
            let value = selector.value(run, item).await?;
            values.extend((!value.is_null() || !selector.is_missing(item)).then_some(value));
        }
        if !values.is_empty() {
            report(run, &values, Some(selector.label()))?;
        }
    }
    Ok(())
}

fn report(run: &mut Invocation<'_>, values: &[Value], property: Option<&str>) -> Result<(), ErrorRecord> {
    run.charge(values.len())?;
    let measured = if OF_TEXT.iter().any(|name| run.flag(name)) {
        of_text(run, values)?
    } else {
        of_numbers(run, values)?
    };
    run.emit(measured.with("Property", property));
    Ok(())
}

fn of_text(run: &mut Invocation<'_>, values: &[Value]) -> Result<Object, ErrorRecord> {
    let (mut lines, mut words, mut characters) = (0, 0, 0);
    let with_blanks = !run.flag("IgnoreWhiteSpace");
    for value in values {
        let text = text_of(run, value)?;
        lines += text.lines().count();
        words += text.split_whitespace().count();
        characters += text.chars().filter(|c| with_blanks || !c.is_whitespace()).count();
    }
    let asked = |name, count: usize| run.flag(name).then_some(count as u64);
    Ok(Object::new(default_view::TEXT_MEASURE)
        .with("Lines", asked("Line", lines))
        .with("Words", asked("Word", words))
        .with("Characters", asked("Character", characters)))
}

fn of_numbers(run: &mut Invocation<'_>, values: &[Value]) -> Result<Object, ErrorRecord> {
    let wants = |run: &Invocation<'_>, name| run.flag(name) || run.flag("AllStats");
    let adds = ["Sum", "Average", "StandardDeviation"].iter().any(|name| wants(run, *name));
    let [sum, average, deviation] = if adds { sums(run, values)? } else { Default::default() };
    let compares = wants(run, "Maximum") || wants(run, "Minimum");
    let [smallest, largest] = if compares { extremes(run, values)? } else { Default::default() };
    let all = [
        ("Average", average),
        ("Sum", sum),
        ("Maximum", largest),
        ("Minimum", smallest),
        ("StandardDeviation", deviation),
    ];
    let counted =
        Object::new("Microsoft.PowerShell.Commands.GenericMeasureInfo").with("Count", values.len() as u64);
    Ok(all
        .into_iter()
        .fold(counted, |object, (name, value)| object.with(name, wants(run, name).then_some(value))))
}

/// The smallest and the largest. Text that parses as a number is compared as one.
fn extremes(run: &mut Invocation<'_>, values: &[Value]) -> Result<[Value; 2], ErrorRecord> {
    run.charge_shown(values)?;
    values.iter().take(1).for_each(|it| run.machine.check_own_method(it, "CompareTo", run.span()));
    let given = values.iter().filter(|value| !value.is_null());
    let read = given.map(|value| to_float(value).map_or_else(|| value.clone(), Value::Float));
    let order = |left: &Value, right: &Value| sort_order(left, right, Case::Ignored);
    Ok([read.clone().min_by(order).into(), read.max_by(order).into()])
}

/// Sum, average and standard deviation; nulls if something is not a number.
fn sums(run: &mut Invocation<'_>, values: &[Value]) -> Result<[Value; 3], ErrorRecord> {
    if values.iter().any(|value| matches!(value, Value::Duration(_))) {
        return time_sums(run, values);
    }
    run.charge_shown(values)?;
    let numbers: Vec<f64> = values.iter().filter_map(to_float).collect();
    if numbers.len() < values.len() {
        for value in values.iter().filter(|value| to_float(value).is_none()) {
            let message = format!("Input object \"{}\" is not numeric.", text_of(run, value)?);
            let error = ErrorRecord::refusal(Category::InvalidType, "NonNumericInputObject", message);
            run.write_error(error.exception("System.Management.Automation.PSInvalidOperationException"));
        }
        return Ok(Default::default());
    }
    let (sum, count) = (numbers.iter().fold(0.0, |sum, number| sum + number), numbers.len() as f64);
    let mean = sum / count;
    let squares = numbers.iter().fold(0.0, |sum, number| sum + (number - mean) * (number - mean));
    Ok([sum.into(), (count > 0.0).then_some(mean).into(), (squares / (count - 1.0).max(1.0)).sqrt().into()])
}

/// PowerShell refuses spans of time, but adding up downtime is what a lab is for.
fn time_sums(run: &mut Invocation<'_>, values: &[Value]) -> Result<[Value; 3], ErrorRecord> {
    let (mut sum, mut count) = (Value::Duration(Default::default()), 0);
    for value in values.iter().filter(|value| !value.is_null()) {
        sum = binary(BinaryOp::Add, &sum, value, run.meter())?;
        count += 1;
    }
    let average = binary(BinaryOp::Divide, &sum, &Value::Int(count), run.meter())?;
    Ok([sum, average, Value::Null])
}

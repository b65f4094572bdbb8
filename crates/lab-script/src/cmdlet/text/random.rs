//! Get-Random and New-Guid, from the console's own repeatable numbers.

use crate::cmdlet::prelude::*;
use crate::dotnet::next_random;
use crate::dotnet::text::guid::Guid;
use crate::value::number::{to_float, to_number};

pub(super) const GET_RANDOM: Cmdlet<Run> = Cmdlet {
    name: "Get-Random",
    synopsis: "Gets a random number, or picks from a collection.",
    signature: &[
        Param::new("Maximum", Kind::Any, "The exclusive upper limit.").at(0),
        Param::new("Minimum", Kind::Any, "The inclusive lower limit."),
        Param::new("InputObject", Kind::Any, "What to pick from.")
            .not_with(&["Minimum", "Maximum"])
            .from_pipe(Pipe::Value),
        Param::new(
            "Count",
            Kind::IntIn(1, i32::MAX as i64),
            "The number of results. No item is picked twice.",
        ),
        Param::new("Shuffle", Kind::Switch, "Returns all items in random order.")
            .of_powershell_7()
            .not_with(&["Count"]),
        Param::new("SetSeed", Kind::Int, "Sets the random seed. The sequence differs from that on Windows."),
    ],
    input: Input::All,
    examples: &[Example { script: "(Get-Random -Minimum 1 -Maximum 7) -in 1..6", output: "True" }],
    run: Run::Now(get_random),
    ..BUILT_IN
};

pub(super) const NEW_GUID: Cmdlet<Run> = Cmdlet {
    name: "New-Guid",
    synopsis: "Creates a unique identifier.",
    examples: &[Example { script: "(New-Guid).Guid.Length", output: "36" }],
    run: Run::Now(|run| {
        let guid = Guid::random(run.random());
        run.emit(guid);
        Ok(())
    }),
    ..BUILT_IN
};

fn get_random(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if let Some(seed) = run.int("SetSeed") {
        *run.random() = seed as u64;
    }
    let count = run.int("Count").unwrap_or(1) as usize;
    if let Some(items) = candidates(run) {
        if run.is_piped() && run.value("Minimum").or(run.value("Maximum")).is_some() {
            let message = "Get-Random picks from the pipeline, or between -Minimum and -Maximum, not both.";
            return Err(crate::bind::binding_error("InputObjectNotBound", message.to_owned()));
        }
        return pick(items, if run.flag("Shuffle") { usize::MAX } else { count }, run);
    }
    let (least, limit) = (bound(run, "Minimum", 0)?, bound(run, "Maximum", i32::MAX)?);
    run.charge(count)?;
    for _ in 0..count {
        let number = random_between(&least, &limit, next_random(run.random())).ok_or_else(|| {
            let why = "cannot be greater than or equal to";
            let message = format!("The Minimum value ({least}) {why} the Maximum value ({limit}).");
            ErrorRecord::mistake(Category::InvalidArgument, "MinGreaterThanOrEqualMax", message)
                .exception("System.ArgumentException")
        })?;
        run.emit(number);
    }
    Ok(())
}

/// `None` if numbers are asked for.
fn candidates(run: &mut Invocation<'_>) -> Option<Vec<Value>> {
    match run.value("InputObject").or(run.value("Maximum")) {
        Some(list @ Value::List(_)) => Some(list.clone().into_items()),
        _ => Some(run.take_input()).filter(|items| run.is_piped() || !items.is_empty()),
    }
}

fn pick(mut items: Vec<Value>, count: usize, run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    run.charge(items.len())?;
    for _ in 0..count.min(items.len()) {
        let at = next_random(run.random()) % items.len() as u64;
        run.emit(items.swap_remove(at as usize));
    }
    Ok(())
}

fn bound(run: &Invocation<'_>, name: &str, usual: i32) -> Result<Value, ErrorRecord> {
    let Some(value) = run.value(name) else { return Ok(Value::Int(usual.into())) };
    let message = || format!("Cannot convert value \"{value}\" to type \"System.Double\".");
    to_number(value)
        .ok_or_else(|| ErrorRecord::wrong_type("InvalidCastFromStringToDoubleOrSingle", message()))
}

fn random_between(least: &Value, limit: &Value, bits: u64) -> Option<Value> {
    if let (Value::Int(least), Value::Int(limit)) = (least, limit) {
        return (least < limit).then(|| least.wrapping_add_unsigned(bits % limit.abs_diff(*least)).into());
    }
    let (least, limit, share) =
        (to_float(least)?, to_float(limit)?, (bits >> 11) as f64 / (1u64 << 53) as f64);
    (least < limit).then(|| (least * (1.0 - share) + limit * share).into())
}

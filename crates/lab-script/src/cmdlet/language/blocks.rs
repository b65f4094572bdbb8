//! Cmdlets that run script blocks or make objects.

use crate::cmdlet::Phase;
use crate::cmdlet::prelude::*;
use crate::gap::{EndOfPartialList, LeftOut};

pub(super) const FOR_EACH: Cmdlet<Run> = Cmdlet {
    name: "ForEach-Object",
    aliases: &["%", "foreach"],
    synopsis: "Runs a block for each object, or reads a property or calls a method of each.",
    signature: &[
        Param::new("Process", Kind::Any, "A block that uses $_, or the name of a property or method.")
            .at(0)
            .required()
            .alias(&["MemberName"]),
        Param::new("ArgumentList", Kind::Any, "Arguments of the method, or more blocks.")
            .at(1)
            .rest()
            .alias(&["Args", "RemainingScripts"]),
        Param::new("Begin", Kind::Block, "Runs before the first object.").if_empty(Empty::LeftOut),
        Param::new("End", Kind::Block, "Runs after the last object.").if_empty(Empty::LeftOut),
        Param::new("InputObject", Kind::Any, "The object.").from_pipe(Pipe::Value),
    ],
    input: Input::Stream,
    examples: &[Example { script: "1..3 | ForEach-Object { $_ * 10 }", output: "10\n20\n30" }],
    run: Run::Waits(|run| Box::pin(for_each(run))),
    ..BUILT_IN
};

async fn for_each(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let item = run.take_input().pop().unwrap_or_default();
    let (mut blocks, more) = (run.items("Process"), run.items("ArgumentList"));
    if let [name] = &blocks[..]
        && !matches!(name, Value::Block(_))
    {
        if run.phase() == Phase::Process {
            let span = Some(run.span());
            let found = Box::pin(run.machine.member_or_method(&item, &name.to_string(), &more, span)).await?;
            found.unwrap_or_default().into_items().into_iter().for_each(|value| run.emit(value));
        }
        return Ok(());
    }
    // Of several blocks without a name, the first is Begin and the last is End.
    blocks.extend(more);
    if let Some(other) = blocks.iter().find(|it| !matches!(it, Value::Block(_) | Value::Null)) {
        return Err(conversion_error(format!(
            "ForEach-Object cannot run \"{other}\", which is not a script block."
        )));
    }
    let begin = run.value("Begin").cloned().or_else(|| (blocks.len() > 1).then(|| blocks.remove(0)));
    let end = run.value("End").cloned().or_else(|| if blocks.len() > 1 { blocks.pop() } else { None });
    let due = match run.phase() {
        Phase::Begin => begin.as_slice(),
        Phase::Process => &blocks,
        Phase::End => end.as_slice(),
    };
    for block in due {
        if let Value::Block(code) = block {
            run.pass(code, item.clone()).await?;
        }
    }
    Ok(())
}

const fn operator(name: &'static str) -> Param {
    Param::new(name, Kind::Switch, "Compares the property with the value.")
}

pub(super) const WHERE: Cmdlet<Run> = Cmdlet {
    name: "Where-Object",
    aliases: &["?", "where"],
    synopsis: "Keeps the objects for which a block or a comparison is true.",
    signature: &[
        Param::new("FilterScript", Kind::Any, "A block that uses $_, or the name of a property.")
            .at(0)
            .required()
            .alias(&["Property"]),
        Param::new("Value", Kind::Any, "The value to compare with.").at(1),
        operator("EQ").alias(&["IEQ"]),
        operator("NE").alias(&["INE"]),
        operator("GT").alias(&["IGT"]),
        operator("GE").alias(&["IGE"]),
        operator("LT").alias(&["ILT"]),
        operator("LE").alias(&["ILE"]),
        operator("Like").alias(&["ILike"]),
        operator("NotLike").alias(&["INotLike"]),
        operator("Match").alias(&["IMatch"]),
        operator("NotMatch").alias(&["INotMatch"]),
        operator("In").alias(&["IIn"]),
        operator("NotIn").alias(&["INotIn"]),
        operator("Contains").alias(&["IContains"]),
        operator("NotContains").alias(&["INotContains"]),
        operator("CEQ"),
        operator("CNE"),
        operator("CGT"),
        operator("CGE"),
        operator("CLT"),
        operator("CLE"),
        operator("CLike"),
        operator("CNotLike"),
        operator("CMatch"),
        operator("CNotMatch"),
        operator("CIn"),
        operator("CNotIn"),
        operator("CContains"),
        operator("CNotContains"),
        operator("Is"),
        operator("IsNot"),
        Param::new("Not", Kind::Switch, "Keeps the objects whose property is empty, zero or false.")
            .of_powershell_7(),
        Param::new("InputObject", Kind::Any, "The object.").from_pipe(Pipe::Value),
    ],
    input: Input::Each,
    traits: &[Trait::Filters],
    examples: &[Example { script: "1..6 | Where-Object { $_ % 2 -eq 0 }", output: "2\n4\n6" }],
    run: Run::Waits(|run| Box::pin(filter_objects(run))),
    ..BUILT_IN
};

async fn filter_objects(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let Some(item) = run.take_input().pop() else { return Ok(()) };
    if let Some(EndOfPartialList(what, hint)) = crate::eval::stream::handle_of(&item) {
        let kept = std::mem::take(run.memory::<usize>());
        run.end_partial_list(kept, what, hint);
        return Ok(());
    }
    let keeps = match run.value("FilterScript").cloned().unwrap_or_default() {
        Value::Block(_) if run.value("Value").is_some() => {
            return Err(conversion_error("Where-Object takes a block or a comparison, not both.".to_owned()));
        }
        Value::Block(block) => Value::from_output(run.call(&block, item.clone()).await?).is_true(),
        // It may stand for an empty result, which a property cannot tell from `$null` here.
        _ if item.is_null() => {
            if passes_comparison(run, &item).unwrap_or(false) {
                run.machine.skip_null(WHERE.name, run.span());
            }
            false
        }
        name => {
            let found = run.member(&item, &name.to_string()).await?;
            passes_comparison(run, &found)?
        }
    };
    match &item {
        _ if !keeps => (),
        Value::Object(object) if let Some(&LeftOut(what, hint)) = object.borrow().handle() => {
            run.leave_out(object.borrow().clone(), what, hint);
        }
        _ => {
            *run.memory::<usize>() += 1;
            run.emit(item.clone());
        }
    }
    Ok(())
}

/// The simplified form: property, operator, value.
fn passes_comparison(run: &mut Invocation<'_>, found: &Value) -> Result<bool, ErrorRecord> {
    let switches = WHERE.signature.iter().filter(|param| param.kind == Kind::Switch && run.flag(param.name));
    match (&switches.map(|param| param.name).collect::<Vec<_>>()[..], run.value("Value").cloned()) {
        ([], None) => Ok(found.is_true()),
        (["Not"], _) => Ok(!found.is_true()),
        ([word], None) => {
            let message = format!("Where-Object -{word} needs a value to compare with.");
            Err(crate::bind::binding_error("ValueNotSpecifiedForWhereObject", message))
        }
        ([word], Some(value)) if let Some(op) = crate::parse::operator_by_word(word) => {
            run.machine.check_comparison(op, found, &value, run.span());
            Ok(run.machine.binary(op, found, &value)?.is_true())
        }
        _ => Err(crate::bind::binding_error(
            "AmbiguousParameterSet",
            "Where-Object takes exactly one comparison, such as -eq.".to_owned(),
        )
        .hint("For more, use a block: { $_.A -eq 1 -and $_.B -eq 2 }.")),
    }
}

pub(super) const EXPRESSION: Cmdlet<Run> = Cmdlet {
    name: "Invoke-Expression",
    aliases: &["iex"],
    synopsis: "Runs text as code.",
    signature: &[Param::new("Command", Kind::Text, "The code.")
        .at(0)
        .required()
        .from_pipe(Pipe::Value)
        .if_empty(Empty::Refused)],
    input: Input::Each,
    changes: true,
    examples: &[Example { script: "Invoke-Expression '2 * 3'", output: "6" }],
    run: Run::Waits(|run| Box::pin(expression(run))),
    ..BUILT_IN
};

async fn expression(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let (text, item) = (run.word("Command"), run.variable("_"));
    let code = run.machine.compile(&text)?;
    // PowerShell's has no -WhatIf, so it runs in a dry run too.
    if !run.was_given("WhatIf") || run.should_process(&text) { run.pass(&code, item).await } else { Ok(()) }
}

pub(super) const MEASURE: Cmdlet<Run> = Cmdlet {
    name: "Measure-Command",
    synopsis: "Measures the simulated time that passes while a block runs.",
    signature: &[Param::new("Expression", Kind::Block, "The block. Its output is discarded.")
        .at(0)
        .required()],
    examples: &[Example { script: "(Measure-Command { 1 + 1 }).TotalSeconds", output: "0" }],
    run: Run::Waits(|run| Box::pin(measure(run))),
    ..BUILT_IN
};

async fn measure(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let start = run.now();
    if let Some(block) = run.block("Expression") {
        run.call(&block, run.variable("_")).await?;
    }
    run.emit(crate::value::TimeSpan::from_ticks(run.now().0 - start.0));
    Ok(())
}

pub(super) const NEW_OBJECT: Cmdlet<Run> = Cmdlet {
    name: "New-Object",
    synopsis: "Creates an object of a type.",
    signature: &[
        Param::new("TypeName", Kind::Text, "The type, such as PSObject.").at(0).required(),
        Param::new("ArgumentList", Kind::Any, "Arguments of its constructor.").at(1).alias(&["Args"]),
        Param::new("Property", Kind::Any, "A hashtable of properties to set."),
    ],
    examples: &[Example { script: "(New-Object PSObject -Property @{ Votes = 3 }).Votes", output: "3" }],
    run: Run::Waits(|run| Box::pin(new_object(run))),
    ..BUILT_IN
};

async fn new_object(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let (name, args) = (run.texts("TypeName").join(",").replace(' ', ""), run.items("ArgumentList"));
    let of = Value::Type(run.machine.state.find_type(&name)?);
    let object = run.machine.static_method(&of, "new", &args).await?;
    let properties = run.value("Property").cloned().unwrap_or_default();
    if !matches!(properties, Value::Map(_) | Value::Null) {
        return Err(conversion_error(format!(
            "New-Object -Property takes a hashtable, not \"{properties}\"."
        )));
    }
    run.machine.fill(&object, &properties)?;
    run.emit(object);
    Ok(())
}

fn conversion_error(message: String) -> Stop {
    crate::bind::binding_error("CannotConvertArgument", message).into()
}

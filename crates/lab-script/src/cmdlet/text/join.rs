//! Join-String.

use crate::cmdlet::prelude::*;
use crate::dotnet::text::append;
use crate::ops::format::format_text;

pub(super) const JOIN_STRING: Cmdlet<Run> = Cmdlet {
    name: "Join-String",
    synopsis: "Joins objects into one string.",
    signature: &[
        Param::new("Property", Kind::Any, "The property to take, or a block that computes the text.").at(0),
        Param::new("Separator", Kind::Text, "The text between items.").at(1),
        Param::new("OutputPrefix", Kind::Text, "The text before the first item.").alias(&["op"]),
        Param::new("OutputSuffix", Kind::Text, "The text after the last item.").alias(&["os"]),
        Param::new("SingleQuote", Kind::Switch, "Puts each item in single quotes.")
            .not_with(&["DoubleQuote", "FormatString"]),
        Param::new("DoubleQuote", Kind::Switch, "Puts each item in double quotes.")
            .not_with(&["FormatString"]),
        Param::new("FormatString", Kind::Text, "The format of each item, as for -f."),
        Param::new("InputObject", Kind::Any, "The objects.").from_pipe(Pipe::Value),
    ],
    input: Input::All,
    examples: &[Example {
        script: "'N1', 'N2' | Join-String -Separator ', ' -SingleQuote",
        output: "WARNING: Gap in the lab, line 1: Join-String needs PowerShell 7, but Windows Server comes with 5.1. In Windows PowerShell, this is an error.\n'N1', 'N2'",
    }],
    run: Run::Waits(|run| Box::pin(join(run))),
    ..BUILT_IN
};

async fn join(run: &mut Invocation<'_>) -> Result<(), Stop> {
    run.machine.report_powershell_7(JOIN_STRING.name, run.span());
    let (mut out, between) = (run.word("OutputPrefix"), run.word("Separator"));
    let quote = if run.flag("SingleQuote") {
        "'"
    } else if run.flag("DoubleQuote") {
        "\""
    } else {
        ""
    };
    for (at, item) in run.take_input().into_iter().flat_map(Value::into_items).enumerate() {
        run.charge(1)?;
        let mut value = match run.value("Property").cloned() {
            Some(Value::Block(block)) => Value::from_output(run.call(&block, item).await?),
            Some(name) => run.member(&item, &name.to_string()).await?,
            None => item,
        };
        if run.text("FormatString").is_some() {
            value = format_text(&run.word("FormatString"), &[value], run.meter())?;
        }
        let before = if at == 0 { "" } else { &between };
        append(&mut out, &format!("{before}{quote}{value}{quote}"), run.meter())?;
    }
    append(&mut out, &run.word("OutputSuffix"), run.meter())?;
    run.emit(out);
    Ok(())
}

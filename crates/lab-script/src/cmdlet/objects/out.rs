//! `Out-String`, `Out-Host` and `Out-Default`.

use std::rc::Rc;

use super::{INPUT, count, objects, switch};
use crate::cmdlet::prelude::*;
use crate::format::report::Edge;
use crate::format::{default_view, render_spaced};

pub(super) const STRING: Cmdlet<Run> = Cmdlet {
    name: "Out-String",
    synopsis: "Returns the formatted output as one string.",
    signature: &[
        Param::new("Width", Kind::IntIn(2, i32::MAX as i64), "The number of characters per line."),
        switch("Stream", "Returns a separate string for each line.").not_with(&["NoNewline"]),
        switch("NoNewline", "Joins the lines without line breaks.").of_powershell_7(),
        INPUT,
    ],
    input: Input::All,
    traits: &[Trait::ReadsEachAtOnce, Trait::ShowsDefaultView],
    examples: &[Example { script: "(1..3 | Out-String) -replace '\\s+', '-'", output: "1-2-3-" }],
    run: Run::Waits(|run| Box::pin(out_string(run))),
    ..BUILT_IN
};

pub(super) const HOST: Cmdlet<Run> = Cmdlet {
    name: "Out-Host",
    aliases: &["oh"],
    synopsis: "Shows objects immediately in a separate table, and returns nothing.",
    signature: &[switch("Paging", "Has no effect: the console scrolls."), INPUT],
    input: Input::All,
    traits: &[Trait::ReadsEachAtOnce, Trait::ShowsDefaultView],
    examples: &[Example { script: "$kept = 'shown' | Out-Host; $null -eq $kept", output: "shown\nTrue" }],
    run: Run::Waits(|run| Box::pin(out_host(run))),
    ..BUILT_IN
};

pub(super) const DEFAULT: Cmdlet<Run> = Cmdlet {
    name: "Out-Default",
    synopsis: "Shows objects as the end of a pipeline does.",
    signature: &[switch("Transcript", "Has no effect."), INPUT],
    input: Input::All,
    examples: &[Example { script: "1, 2 | Out-Default", output: "1\n2" }],
    run: Run::Waits(|run| Box::pin(out_host(run))),
    ..BUILT_IN
};

/// The input as it is shown: collections opened, script properties computed.
pub(super) async fn shown_input(run: &mut Invocation<'_>) -> Result<Vec<Value>, Stop> {
    let mut shown = Vec::new();
    for item in objects(run) {
        let parts = default_view::parts(&item).unwrap_or_else(|| vec![item]);
        run.charge(parts.len())?;
        for part in parts.into_iter().filter(|part| !part.is_null()) {
            shown.push(run.settled(part).await?);
        }
    }
    run.charge_shown(&shown)?;
    Ok(shown)
}

async fn out_string(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let lines =
        render_spaced(&shown_input(run).await?, count(run, "Width").unwrap_or(run.width()), run.meter())?;
    let bytes = lines.iter().map(|line| line.len() + 1).sum();
    if run.flag("Stream") {
        run.charge(lines.len() + bytes / 16)?;
        lines.into_iter().for_each(|line| run.emit(line));
        return Ok(());
    }
    run.meter().text(bytes)?;
    let end = if run.flag("NoNewline") { "" } else { "\n" };
    run.emit(lines.into_iter().map(|line| line + end).collect::<String>());
    Ok(())
}

async fn out_host(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let items = shown_input(run).await?;
    let fence = |edge| (!items.iter().all(default_view::is_plain)).then(|| Value::Native(Rc::new(edge)));
    let (before, after) = (fence(Edge::Fresh), fence(Edge::Done));
    before.into_iter().chain(items).chain(after).for_each(|item| run.show(item));
    Ok(())
}

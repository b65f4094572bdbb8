//! A run as a script or as a link.

use lab_session::link::{self, Sharing};

use crate::cmdlet::prelude::*;
use crate::scenario;

pub(super) const EXPORT: Cmdlet = Cmdlet {
    name: "Export-LabScenario",
    synopsis: "Returns this run as a script, with its starting point, every command, and the time between commands.",
    examples: &[Example {
        script: "New-LabHost HV1 -Era 2019 | Out-Null\nWait-Lab 90s\nStop-LabHost HV1 -TurnOff\nExport-LabScenario",
        output: "# Only Wait-Lab lets time pass here, so each command runs at its recorded time.\n$LabWaitPreference = 'None'; $LabAccessPreference = 'Direct'\nUse-LabPreset empty -Seed 1\nNew-LabHost HV1 -Era 2019 -Edition Datacenter -Processor 'Xeon E5-2640' -Stepping 7 -Cores 16 -Memory 64GB\nWait-Lab 90s\nStop-LabHost HV1 -TurnOff\n$LabWaitPreference = $LabAccessPreference = $null",
    }],
    run: Run::Now(export),
    ..LAB_CMDLET
};

/// What it costs to play one line of the script.
const STEPS_OF_A_LINE: usize = 200;

fn export(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let steps = usize::try_from(run.session().steps()).unwrap_or(usize::MAX);
    let checked = run.session().journal().len().min(scenario::MOST_CHECKED);
    run.charge(steps.saturating_add(STEPS_OF_A_LINE * (checked + 1)))?;
    let text = scenario::write_checked(run.session());
    run.charge(text.len() / 16)?;
    run.emit(text);
    Ok(())
}

pub(super) const IMPORT: Cmdlet = Cmdlet {
    name: "Import-LabScenario",
    synopsis: "Runs a script from Export-LabScenario, or opens a link. This replaces the current run.",
    signature: &[Param::new("Scenario", Kind::List(&Kind::Text), "The script or the link.")
        .at(0)
        .from_pipe(Pipe::Value)],
    input: Input::All,
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\n$scenario = Export-LabScenario\nUse-LabPreset empty\nImport-LabScenario $scenario\n(Get-LabEvent)[-1].Message",
        output: "HV1 was added to the rack.",
    }],
    run: Run::Waits(|run| Box::pin(import(run))),
    ..LAB_CMDLET
};

async fn import(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let piped = run.take_input();
    let lines: Vec<String> =
        if piped.is_empty() { run.texts("Scenario") } else { piped.iter().map(Value::to_string).collect() };
    let text = lines.join("\n");
    if text.is_empty() {
        let message = "Import-LabScenario needs a script or a link.";
        return Err(ErrorRecord::mistake(Category::InvalidArgument, "NothingToImport", message)
            .hint("Put the link in quotes. Otherwise, its # starts a comment."));
    }
    if !run.should_process("the lab") {
        return Ok(());
    }
    let is_wrapped_link = || !text.trim().contains(char::is_whitespace) && link::decode(&text).is_ok();
    if !link::is_link(&text) && !is_wrapped_link() {
        return run.play_scenario(&text).await;
    }
    let recipe = link::decode(&text).map_err(|error| {
        ErrorRecord::refusal(Category::InvalidArgument, "LinkUnreadable", error.to_string())
    })?;
    run.open_link(&recipe).await
}

pub(super) const GET_LINK: Cmdlet = Cmdlet {
    name: "Get-LabLink",
    synopsis: "Returns the URL fragment that opens this run, with its start, commands and times.",
    signature: &[Param::new(
        "RealNames",
        Kind::Switch,
        "Keeps the names and addresses of an imported cluster, which are otherwise replaced.",
    )],
    examples: &[Example { script: "(Get-LabLink) -like '#r1.*'", output: "True" }],
    run: Run::Now(get_link),
    ..LAB_CMDLET
};

fn get_link(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let steps = usize::try_from(run.session().steps()).unwrap_or(usize::MAX);
    run.charge(steps / 64)?;
    let sharing = Sharing { has_real_names: run.flag("RealNames"), ..Sharing::default() };
    let link = link::share(run.session(), sharing)
        .map_err(|error| ErrorRecord::refusal(Category::LimitsExceeded, "LinkTooLong", error.to_string()))?;
    run.emit(link);
    Ok(())
}

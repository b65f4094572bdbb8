//! The one scheduled task of the lab: the scan that empties a full dirty region log (facts: s2d T3).

use lab_world::spaces::Order;

use super::scope::{Scope, order};
use super::select::SESSION;
use crate::bind::signature::{Kind, Param, Pipe};
use crate::cmdlet::windows::common::is_like;
use crate::cmdlet::windows::host::edit::invalid_argument;
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::ErrorRecord;
use crate::mirror::spaces::SCAN_TASK;
use crate::value::Object;

const FOLDER: &str = r"\Microsoft\Windows\Data Integrity Scan\";
const TASK: Param =
    Param::new("TaskName", Kind::Text, "The task; wildcards are allowed.").at(0).from_pipe(Pipe::Property);
const PATH: Param = Param::new("TaskPath", Kind::Text, "Its folder.").at(1);
const ONLY_ONE: &str = "The lab has no scheduled task but the data integrity scan of Storage Spaces Direct.";
const ITS_NAME: &str = "Its name is 'Data Integrity Scan for Crash Recovery'.";

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-ScheduledTask",
    aliases: &[],
    synopsis: "Shows whether the data integrity scan is running. The lab has no other scheduled task.",
    signature: &[TASK, PATH, SESSION],
    input: Input::Each,
    changes: false,
    examples: &[Example {
        script: "Use-LabPreset s2d\n(Get-ScheduledTask 'Data Integrity Scan for Crash Recovery').State",
        output: "Ready",
    }],
    run: Run::Now(get),
};

pub(super) const START: Cmdlet = Cmdlet {
    name: "Start-ScheduledTask",
    aliases: &[],
    synopsis: "Starts the data integrity scan, which brings back a volume whose dirty region log is full. It takes hours.",
    signature: &[TASK.required(), PATH, SESSION.from_pipe(Pipe::Property)],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d\nInvoke-LabFault DirtyRegionLogFull -Target CLUSTER1\nStart-ScheduledTask 'Data Integrity Scan for Crash Recovery'\nWait-Lab 3h\n(Get-VirtualDisk Volume1).HealthStatus",
        output: "Healthy",
    }],
    run: Run::Now(start),
};

fn get(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    check_task(run)?;
    if run.text(TASK.name).is_none_or(|name| name == "*") {
        run.gap(ONLY_ONE, ITS_NAME);
    }
    for scope in Scope::all(run)? {
        let state = if scope.spaces.volumes.iter().any(|it| it.is_scanning) { "Running" } else { "Ready" };
        let task = Object::new("ScheduledTask")
            .with("TaskPath", FOLDER)
            .with("TaskName", SCAN_TASK)
            .with("State", state);
        run.emit(task.with("PSComputerName", scope.world.host_name(scope.host).as_str()));
    }
    Ok(())
}

fn start(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    check_task(run)?;
    Scope::one(run)?.check_enabled()?;
    order(run, SCAN_TASK, Order::Scan).map(drop)
}

fn check_task(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let [name, path] = [TASK, PATH].map(|it| run.text(it.name).unwrap_or("*").trim_matches('\\').to_owned());
    let is_named =
        is_like(run, SCAN_TASK, &name)? || name.eq_ignore_ascii_case(&[&FOLDER[1..], SCAN_TASK].concat());
    if is_named && is_like(run, FOLDER.trim_matches('\\'), &path)? {
        return Ok(());
    }
    Err(invalid_argument("NotModelled", ONLY_ONE, ITS_NAME))
}

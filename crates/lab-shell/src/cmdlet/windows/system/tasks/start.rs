//! Running a task. Like a job, it runs to its end before the script goes on.

use std::mem::take;

use super::parts::ticks;
use super::query::{follow_object, named_task, on_each_task, places, refusal};
use super::store::update;
use super::{Done, ONE_TASK, Place, Task};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::spaces::scan;
use crate::cmdlet::windows::system::arguments::not_modelled;
use crate::cmdlet::windows::system::command_prompt::find_program;
use crate::cmdlet::windows::system::process::Process;
use crate::host::Lab;

/// `SCHED_S_TASK_RUNNING`.
const RUNNING: i64 = 0x41301;

pub(super) const START: Cmdlet = Cmdlet {
    name: "Start-ScheduledTask",
    synopsis: "Runs a task to completion. It can also start the data integrity scan, which takes hours and recovers a volume whose dirty region log is full.",
    notes: &[
        "The task runs powershell.exe or another of the console's programs on its own computer, and sets LastTaskResult. It runs as the administrator, with the caller's environment, and by default in C:\\Windows. It may use Windows Update.",
    ],
    signature: ONE_TASK,
    examples: &[Example {
        script: "Use-LabPreset s2d\nInvoke-LabFault DirtyRegionLogFull -Target CLUSTER1\nStart-ScheduledTask 'Data Integrity Scan for Crash Recovery'\nWait-Lab 3h\n(Get-VirtualDisk Volume1).HealthStatus",
        output: "Healthy",
    }],
    run: Run::Waits(|run| Box::pin(start(run))),
    ..super::REGISTER
};

pub(super) const STOP: Cmdlet = Cmdlet {
    name: "Stop-ScheduledTask",
    synopsis: "Changes nothing, because a task always finishes before the script continues.",
    notes: &[],
    signature: ONE_TASK,
    examples: &[Example {
        script: "$task = Register-ScheduledTask Patch -Action (New-ScheduledTaskAction hostname)\nStop-ScheduledTask Patch\n(Get-ScheduledTask Patch).State",
        output: "Ready",
    }],
    run: Run::Now(|run| {
        on_each_task(run, &|_, _, task| match task.is_running {
            true => Err(not_modelled("The lab cannot stop a task from within itself.", "Use exit.")),
            false => Ok(()),
        })
    }),
    ..super::REGISTER
};

async fn start(run: &mut Invocation<'_>) -> Done {
    follow_object(run);
    for place in places(run)? {
        let result = match named_task(run, &place) {
            Ok(task) => start_task(run, &place, &task).await,
            Err(_) if run.value("TaskName").is_some() && scan::is_meant(run, &place)? => {
                return scan::start(run);
            }
            Err(error) => Err(error),
        };
        run.continue_after(result)?;
    }
    Ok(())
}

fn check_startable(task: &Task) -> Done {
    let (id, message) = match ["Enabled", "AllowDemandStart"].map(|name| task.setting(name).is_true()) {
        [false, _] => ("HRESULT 0x80041326", "The task is disabled."),
        [_, false] => ("HRESULT 0x80041328", "The task settings do not allow the task to start on demand."),
        _ if task.is_running => {
            return Err(not_modelled("The lab cannot start a task from within itself.", "Use a loop."));
        }
        _ => return Ok(()),
    };
    Err(refusal(Category::InvalidOperation, id, message))
}

async fn start_task(run: &mut Invocation<'_>, place: &Place, task: &Task) -> Done {
    check_startable(task)?;
    let processes = task.parts("Actions").iter().map(|it| process(run, it)).collect::<Result<Vec<_>, _>>()?;
    if !run.should_process(&task.uri) {
        return Ok(());
    }
    check_overlap(run);
    let began = run.now();
    update(run, place, &task.uri, &|it| (it.is_running, it.last_run) = (true, Some((began, RUNNING))));
    let result = run_on(run, place, &processes).await;
    // The result has no sign.
    let code = result.as_ref().map_or(1, |code| code & 0xffff_ffff);
    update(run, place, &task.uri, &|it| (it.is_running, it.last_run) = (false, Some((began, code))));
    let taken = run.now().0 - began.0;
    if (1..taken).contains(&ticks(&task.setting("ExecutionTimeLimit"))) {
        run.gap("The lab has let a task run beyond its time limit.", "Windows stops it.");
    }
    if taken > 0 {
        run.warn_once(
            "In the lab, a scheduled task finishes before the script continues, so it is never Running."
                .into(),
        );
    }
    run.outside_mut::<Lab>().script.has_waited_for_task = taken > 0;
    result.map(drop)
}

fn process(run: &mut Invocation<'_>, action: &Value) -> Result<Process, ErrorRecord> {
    let [path, arguments, folder] =
        ["Execute", "Arguments", "WorkingDirectory"].map(|it| action.member(it).to_string());
    let lacking = |what: &str| {
        let hint = "The lab runs only powershell.exe and programs such as net, in an existing folder. It does not expand %NAME%.";
        not_modelled(format!("The lab cannot run a task with '{what}'."), hint)
    };
    let program = find_program(&path).ok_or_else(|| lacking(&path))?;
    let is_name = |it: &str| !it.is_empty() && it.chars().all(|c| c.is_alphanumeric() || c == '_');
    if let Some(name) =
        arguments.split_inclusive('%').skip(1).filter_map(|it| it.strip_suffix('%')).find(|it| is_name(it))
    {
        return Err(lacking(&format!("%{name}%")));
    }
    if !folder.is_empty() && !run.has_folder(&folder) {
        return Err(lacking(&folder));
    }
    // Windows starts it in System32, which the lab lacks. The script's own files are in neither.
    let folder = if folder.is_empty() { r"C:\Windows".to_owned() } else { folder };
    Ok(Process { program, arguments, folder, is_awaited: true })
}

/// Returns the exit code of the last process. A task is no remote block, which is why scripts use one for Windows Update.
async fn run_on(run: &mut Invocation<'_>, place: &Place, processes: &[Process]) -> Result<i64, ErrorRecord> {
    let lab = run.outside_mut::<Lab>();
    let (entered, callers) = (lab.entered.clone(), take(&mut lab.callers));
    run.enter_named(place.clone());
    let mut result = Ok(0);
    for process in processes {
        if result.is_ok() {
            result = process.run(run, false).await.map(|(code, _)| code);
        }
    }
    let lab = run.outside_mut::<Lab>();
    // A task may end by restarting its computer, which the script survives on another.
    lab.script.is_going_down &= callers.first().unwrap_or(&entered) == place;
    lab.callers = callers;
    run.enter_named(entered);
    result
}

/// Reports a gap if the script uses the lab before it has asked how a slow task is doing.
pub(super) fn check_overlap(run: &mut Invocation<'_>) {
    if !run.needs(Need::NoLab)
        && take(&mut run.outside_mut::<Lab>().script.has_waited_for_task)
        && !run.needs(Need::TaskState)
    {
        let hint = "Wait until Get-ScheduledTask no longer reports Running.";
        run.gap("The lab has waited for a scheduled task, whereas Windows would have continued.", hint);
    }
}

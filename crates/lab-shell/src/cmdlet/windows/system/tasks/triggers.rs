//! No trigger fires in the lab. This reports a gap once Windows may have started a task.

use lab_script::DateTime;
use lab_world::state::Power;

use super::parts::ticks;
use super::store::update;
use super::{Place, Task, start};
use crate::calendar::to_date;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::system::kept;
use crate::value::TimeSpan;
use crate::value::number::to_int;

const DAY: i64 = 86_400 * TimeSpan::SECOND;

/// What the triggers of a task wait for.
#[derive(Clone, Copy, Default)]
pub(super) struct Armed {
    /// Any boot of the computer but this one.
    boot: Option<u32>,
    time: Option<DateTime>,
}

pub(super) fn active(task: &Task) -> Vec<Value> {
    let mut all = task.parts("Triggers");
    all.retain(|it| it.member("Enabled").is_true() && task.setting("Enabled").is_true());
    all
}

/// The present boot of a computer that is on. Nothing restarts the management station.
fn boot(run: &Invocation<'_>, place: &Place) -> Option<u32> {
    let host = &run.world().hosts[find::host(run.world(), place.as_ref()?.as_str()).ok()?];
    (host.power == Power::On).then_some(host.boot)
}

pub(super) fn arm(run: &Invocation<'_>, place: &Place, task: &Task) -> Armed {
    let at_start = |it: &Value| matches!(&*it.type_name(), "MSFT_TaskBootTrigger" | "MSFT_TaskLogonTrigger");
    Armed {
        boot: boot(run, place).filter(|_| active(task).iter().any(at_start)),
        time: next_run(task, run.now()),
    }
}

/// Whether [`next_run`] is exact.
pub(super) fn are_plain(task: &Task) -> bool {
    let extras = ["EndBoundary", "RandomDelay", "Repetition", "WeeksInterval"];
    active(task).iter().all(|it| extras.iter().all(|name| !it.member(name).is_true()))
}

/// The earliest time after `now` at which a trigger may fire.
pub(super) fn next_run(task: &Task, now: DateTime) -> Option<DateTime> {
    active(task).iter().filter_map(|it| next_time(it, now.0)).min().map(DateTime)
}

fn next_time(trigger: &Value, now: i64) -> Option<i64> {
    let start = to_date(&Some(trigger.member("StartBoundary")).filter(Value::is_true)?)?.0;
    let days = to_int(&trigger.member("DaysInterval")).unwrap_or(0).clamp(0, 365);
    let weekly = i64::from(trigger.member("WeeksInterval").is_true());
    let steps = [ticks(&trigger.member("Repetition").member("Interval")), days * DAY, weekly * DAY];
    let after = |step: i64| now.checked_add(step - (now - start) % step);
    if start > now { Some(start) } else { steps.into_iter().filter(|it| *it > 0).filter_map(after).min() }
}

/// Before each cmdlet of the lab.
pub(in crate::cmdlet) fn check_tasks(run: &mut Invocation<'_>) {
    start::check_overlap(run);
    check_triggers(run);
}

/// Also after a cmdlet has let time pass, because the script may go on with files alone.
pub(in crate::cmdlet) fn check_triggers(run: &mut Invocation<'_>) {
    let mut due = Vec::new();
    for computer in kept::all(run) {
        let has_restarted = |old| boot(run, &computer.name).is_some_and(|new| new != old);
        let is_due = |it: &&Task| {
            it.armed.boot.is_some_and(has_restarted) || it.armed.time.is_some_and(|it| it.0 <= run.now().0)
        };
        due.extend(computer.tasks.iter().filter(is_due).map(|task| (computer.name.clone(), task.clone())));
    }
    for (place, task) in due {
        let what =
            format!("A trigger may have started the task {} by now, but in the lab none fires.", task.uri);
        run.gap(what, "Run it with Start-ScheduledTask.");
        let armed = arm(run, &place, &task);
        update(run, &place, &task.uri, &|it| it.armed = armed);
    }
}

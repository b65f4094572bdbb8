//! The console lines of Cluster-Aware Updating. They leave out the options that have their defaults.

use lab_world::World;
use lab_world::upkeep::{RoleSettings, RunOptions, SelfUpdating, Weeks};

use super::words::{Line, duration, hosts};
use crate::calendar;
use crate::cmdlet::windows::cluster::updating::options::{day_names, failback_word};

pub(super) fn run(world: &World, options: &RunOptions) -> Line {
    with_options(Line::new("Invoke-CauRun"), world, options).switch("AsJob", true)
}

pub(super) fn role(world: &World, command: &SelfUpdating) -> Line {
    let set = |switch| Line::new("Set-CauClusterRole").switch(switch, true);
    match command {
        SelfUpdating::Add(name, settings) => {
            with_settings(Line::new("Add-CauClusterRole").name("GroupName", name.as_str()), world, settings)
        }
        SelfUpdating::Set(settings) => with_settings(set("UseDefault"), world, settings),
        SelfUpdating::UpdateNow => set("UpdateNow").switch("Force", true),
    }
}

fn with_settings(line: Line, world: &World, RoleSettings { schedule, options }: &RoleSettings) -> Line {
    let [year, month, day, hour, minute, second] = calendar::date_after(schedule.start).parts();
    let line = line
        .name("StartDate", format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}"))
        .name("DaysOfWeek", day_names(schedule.days));
    let line = match &schedule.weeks {
        Weeks::OfMonth(weeks) => {
            line.raw("WeeksOfMonth", weeks.iter().map(u32::to_string).collect::<Vec<_>>().join(", "))
        }
        Weeks::Every(interval) => line.raw("IntervalWeeks", interval),
    };
    with_options(line, world, options)
}

fn with_options(mut line: Line, world: &World, options: &RunOptions) -> Line {
    let usual = RunOptions::default();
    let unusual = |value: u32, usual: u32| (value != usual).then(|| value.to_string());
    let values = [
        ("MaxFailedNodes", options.max_failed.map(|most| most.to_string())),
        ("MaxRetriesPerNode", unusual(options.max_retries, usual.max_retries)),
        ("RebootTimeoutMinutes", unusual(options.reboot_minutes, usual.reboot_minutes)),
        (
            "FailbackMode",
            (options.failback != usual.failback).then(|| failback_word(options.failback).into()),
        ),
        ("StopAfter", options.stop_after.map(|span| duration(span.as_nanos()))),
    ];
    for (name, value) in values {
        line = value.into_iter().fold(line, |line, value| line.raw(name, value));
    }
    if !options.order.is_empty() {
        line = line.names("NodeOrder", &hosts(world, &options.order));
    }
    line.switch("RequireAllNodesOnline", options.requires_all_online).switch("Force", true)
}

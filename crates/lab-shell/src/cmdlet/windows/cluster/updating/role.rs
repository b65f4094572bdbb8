//! The self-updating role of Cluster-Aware Updating (facts: updating §2).

use lab_cluster::{Order, Wanted};
use lab_world::admin::Key;
use lab_world::upkeep::{RoleSettings, RunOptions, Schedule, SelfUpdating, UpdatingRole, Weeks};

use super::options::{
    ALL_ONLINE, DAYS, FAILBACK, MAX_FAILED, MAX_RETRIES, OF, ORDER, REBOOT, REPAIR, START, STOP_AFTER, WEEKS,
    ambiguous_parameters, day_names, failback_word, number, options, schedule, with_run_options,
};
use crate::calendar;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::cluster_info;
use crate::cmdlet::windows::cluster::nodes::drain::PROPAGATION_LIMIT;
use crate::cmdlet::windows::cluster::resources::resource::state_word;
use crate::cmdlet::windows::cluster::stored_settings::write_text;
use crate::cmdlet::windows::common::{time_span, wait};

const USE_DEFAULT: Param =
    Param::new("UseDefault", Kind::Switch, "Resets every setting that you do not specify to its default.");
const TARGET: &str = "the self-updating role";

pub(crate) const ADD: Cmdlet = Cmdlet {
    name: "Add-CauClusterRole",
    synopsis: "Adds the self-updating role, which updates the cluster on a schedule.",
    signature: with_run_options![
        Param::new("GroupName", Kind::Text, "The name of the role."),
        START,
        DAYS,
        WEEKS,
        INTERVAL,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nAdd-CauClusterRole -GroupName CAU -DaysOfWeek Monday -IntervalWeeks 1 -Force | Out-Null\nWait-Lab 4h\n(Get-CauReport -Last).Status",
        output: "Succeeded\nSucceeded",
    }],
    run: Run::Waits(|run| Box::pin(add(run))),
    ..WINDOWS_CMDLET
};

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-CauClusterRole",
    synopsis: "Shows the state and the settings of the self-updating role.",
    signature: &[OF],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nAdd-CauClusterRole -GroupName CAU -Force | Out-Null\n(Get-CauClusterRole | Where-Object Name -eq DaysOfWeek).Value",
        output: "Tuesday",
    }],
    run: Run::Now(show_role),
    ..WINDOWS_CMDLET
};

pub(crate) const SET: Cmdlet = Cmdlet {
    name: "Set-CauClusterRole",
    synopsis: "Changes the settings of the self-updating role, or starts a run.",
    signature: with_run_options![
        Param::new(
            "UpdateNow",
            Kind::Switch,
            "Starts a run and returns immediately. Get-CauRun shows its progress.",
        ),
        USE_DEFAULT,
        START,
        DAYS,
        WEEKS,
        INTERVAL,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nAdd-CauClusterRole -GroupName CAU -Force | Out-Null\nSet-CauClusterRole -UpdateNow -Force\nWait-Lab 2m\n(Get-CauRun).Status",
        output: "Installing\nWaiting",
    }],
    run: Run::Now(set_role),
    ..WINDOWS_CMDLET
};

pub(crate) const ENABLE: Cmdlet = Cmdlet {
    name: "Enable-CauClusterRole",
    synopsis: "Brings the self-updating role online, so that it follows its schedule again.",
    signature: &[OF, FORCE],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nAdd-CauClusterRole -GroupName CAU -Force | Out-Null\nDisable-CauClusterRole -Force\nEnable-CauClusterRole -Force\n(Get-CauClusterRole | Where-Object Name -eq Status).Value",
        output: "Online",
    }],
    run: Run::Waits(|run| Box::pin(switch(run, Wanted::Online))),
    ..WINDOWS_CMDLET
};

pub(crate) const DISABLE: Cmdlet = Cmdlet {
    name: "Disable-CauClusterRole",
    synopsis: "Takes the self-updating role offline, and cancels any run that it started.",
    signature: &[OF, FORCE],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nAdd-CauClusterRole -GroupName CAU -Force | Out-Null\nDisable-CauClusterRole -Force\n(Get-CauClusterRole | Where-Object Name -eq Status).Value",
        output: "Offline",
    }],
    run: Run::Waits(|run| Box::pin(switch(run, Wanted::Offline))),
    ..WINDOWS_CMDLET
};

pub(crate) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-CauClusterRole",
    synopsis: "Removes the self-updating role, and cancels any run that it started.",
    signature: &[OF, FORCE],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nAdd-CauClusterRole -GroupName CAU -Force | Out-Null\nRemove-CauClusterRole -Force\n(Get-ClusterGroup).Name -contains 'CAU'",
        output: "False",
    }],
    run: Run::Waits(|run| Box::pin(remove(run))),
    ..WINDOWS_CMDLET
};

fn role(run: &Invocation<'_>) -> Result<UpdatingRole, ErrorRecord> {
    run.world().updating_role().cloned().map_err(|refusal| error_of(&refusal))
}

fn command(command: SelfUpdating) -> Command {
    Command::Upkeep(Upkeep::SelfUpdating(Box::new(command)))
}

fn defaults(run: &mut Invocation<'_>) -> RoleSettings {
    RoleSettings { schedule: Schedule::starting_on(run.session().now()), options: RunOptions::default() }
}

fn settings(run: &mut Invocation<'_>, base: RoleSettings) -> Result<RoleSettings, ErrorRecord> {
    Ok(RoleSettings { schedule: schedule(run, base.schedule)?, options: options(run, base.options)? })
}

async fn add(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let usual = format!("CAU-{}", cluster_info(run.world())?.name);
    let name = run.text("GroupName").unwrap_or(&usual).into();
    let base = defaults(run);
    let settings = settings(run, base)?;
    if !run.carry_out(TARGET, command(SelfUpdating::Add(name, settings)))? {
        return Ok(());
    }
    let group = role(run)?.group;
    wait_for(run, group, Some(GroupState::Online)).await?;
    set_repair_timeout(run, number(run, REPAIR.name)?)?;
    show_role(run)
}

fn set_role(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let UpdatingRole { group, settings: mut base, .. } = role(run)?;
    let timeout = number(run, REPAIR.name)?;
    // A node may have been evicted since.
    base.options.order.retain(|host| run.world().node_of(*host).is_some());
    let others = run.world().node_hosts().skip(1).count() as u32;
    base.options.max_failed = base.options.max_failed.map(|it| it.min(others));
    if run.flag("UpdateNow") {
        if run.flag(USE_DEFAULT.name) || timeout.is_some() || settings(run, base.clone())? != base {
            return Err(ambiguous_parameters(
                "-UpdateNow starts a run with the role's settings, and cannot change them.",
            ));
        }
        return run.carry_out(TARGET, command(SelfUpdating::UpdateNow)).map(drop);
    }
    let mut kept = run.world().repair_timeout(&Key::Group(group));
    if run.flag(USE_DEFAULT.name) {
        (base, kept) = (defaults(run), None);
    }
    let new = settings(run, base)?;
    let goes_on = if timeout.is_some() && new == role(run)?.settings {
        run.should_process(TARGET)
    } else {
        run.carry_out(TARGET, command(SelfUpdating::Set(new)))?
    };
    if !goes_on {
        return Ok(());
    }
    set_repair_timeout(run, timeout.or(kept))?;
    show_role(run)
}

/// The timeout is stored separately from the other settings, and a change of those clears it.
fn set_repair_timeout(run: &mut Invocation<'_>, minutes: Option<u32>) -> Result<(), ErrorRecord> {
    let Some(minutes) = minutes else { return Ok(()) };
    submit_if_changed(run, write_text(Key::Group(role(run)?.group), REPAIR.name, &minutes.to_string())?)
}

async fn switch(run: &mut Invocation<'_>, wanted: Wanted) -> Result<(), ErrorRecord> {
    let group = role(run)?.group;
    let (order, state) = match wanted {
        Wanted::Online => (Order::Online(group), GroupState::Online),
        Wanted::Offline => (Order::Offline(group), GroupState::Offline),
    };
    let is_so = run.world().group(group).is_some_and(|it| it.wanted == wanted && it.state == state);
    if !is_so && run.carry_out(TARGET, Command::Cluster(order))? {
        wait_for(run, group, Some(state)).await?;
    }
    Ok(())
}

async fn remove(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let group = role(run)?.group;
    if run.carry_out(TARGET, Command::Upkeep(Upkeep::RemoveRole(group)))? {
        wait_for(run, group, None).await?;
    }
    Ok(())
}

/// Waits until the group is in this state, or is gone.
async fn wait_for(
    run: &mut Invocation<'_>,
    group: GroupId,
    state: Option<GroupState>,
) -> Result<(), ErrorRecord> {
    let is_so = |world: &World| world.group(group).map(|it| it.state) == state;
    wait(run, PROPAGATION_LIMIT, "The change of the self-updating role", is_so).await
}

fn show_role(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for (name, value) in setting_rows(run.world(), &role(run)?) {
        if let Some(value) = value {
            run.emit(Object::new("CauParameter").with("Name", name).with("Value", value));
        }
    }
    Ok(())
}

/// The settings under their names in Windows; those that are not set have no value. Only the lab has NextRun.
fn setting_rows(world: &World, role: &UpdatingRole) -> [(&'static str, Option<Value>); 14] {
    let RoleSettings { schedule, options } = &role.settings;
    let state = world.group(role.group).map_or(GroupState::Offline, |group| group.state);
    let order: Vec<Value> =
        options.order.iter().map(|host| world.host_name(*host).to_string().into()).collect();
    [
        ("ResourceGroupName", Some(world.group_name(role.group).to_string().into())),
        ("Status", Some(state_word(state).into())),
        (START.name, Some(Value::Date(calendar::date_after(schedule.start)))),
        (MAX_FAILED.name, options.max_failed.map(Value::from)),
        (MAX_RETRIES.name, Some(options.max_retries.into())),
        (ALL_ONLINE.name, options.requires_all_online.then(|| "On".into())),
        (REBOOT.name, Some(options.reboot_minutes.into())),
        (REPAIR.name, world.repair_timeout(&Key::Group(role.group)).map(Value::from)),
        (ORDER.name, (!order.is_empty()).then(|| order.into())),
        (FAILBACK.name, Some(failback_word(options.failback).into())),
        (STOP_AFTER.name, options.stop_after.map(|span| time_span(span).into())),
        (DAYS.name, Some(day_names(schedule.days).into())),
        match &schedule.weeks {
            Weeks::OfMonth(weeks) => {
                (WEEKS.name, Some(weeks.iter().copied().map(Value::from).collect::<Vec<_>>().into()))
            }
            Weeks::Every(interval) => ("WeeksInterval", Some((*interval).into())),
        },
        ("NextRun", role.next_run.map(calendar::date)),
    ]
}

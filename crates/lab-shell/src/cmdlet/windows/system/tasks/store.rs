//! Registers, changes and removes the tasks of a computer.

use super::parts::{definition, given};
use super::query::{find, on_each_task, refusal, search, uri};
use super::{Done, PASSWORD, Place, Task, USER, parts, show, triggers};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::system::arguments::{PASS_THRU, missing_argument, not_modelled};
use crate::cmdlet::windows::system::kept;
use crate::types::tasks;

const MAX_TASKS: usize = 100;

/// A definition with the defaults for what neither the parameters nor `old` have.
pub(super) fn complete(run: &mut Invocation<'_>, old: &Value) -> Result<Value, ErrorRecord> {
    let mut task = definition(run, old)?;
    let lacks = |task: &Object, name| task.get(name).is_none_or(Value::is_null);
    if lacks(&task, "Actions") {
        return Err(missing_argument("A task needs an -Action."));
    }
    if lacks(&task, "Settings") {
        task.set("Settings".into(), parts::settings(run).into());
    }
    if lacks(&task, "Principal") {
        let principal = parts::principal(run, "Interactive").with("UserId", "Administrator");
        task.set("Principal".into(), principal.into());
    }
    let task = Value::from(task);
    if let Some(user) = given(run, USER.name) {
        let name = user.to_string().to_uppercase().replace(r"NT AUTHORITY\", "").replace(' ', "");
        let logon = match name.as_str() {
            "SYSTEM" | "LOCALSERVICE" | "NETWORKSERVICE" => "ServiceAccount",
            _ if given(run, PASSWORD.name).is_some() => "Password",
            _ => "Interactive",
        };
        set_in(&task, "Principal", "UserId", user);
        set_in(&task, "Principal", "LogonType", tasks::LOGON_TYPE.value(logon));
    }
    Ok(task)
}

fn set_in(definition: &Value, part: &str, name: &'static str, value: Value) {
    if let Value::Object(part) = definition.member(part) {
        part.borrow_mut().set(name.into(), value);
    }
}

pub(super) fn new_task(run: &mut Invocation<'_>, place: &Place, old: &Value) -> Result<Task, ErrorRecord> {
    let (uri, definition) = (uri(run)?, complete(run, old)?);
    run.meter().text(uri.len())?;
    match find(run, place, &uri) {
        Some(task) if given(run, "Force").is_some_and(|it| it.is_true()) => Ok(Task { definition, ..task }),
        Some(_) => {
            let message = "Cannot create a file when that file already exists.";
            Err(refusal(Category::InvalidOperation, "HRESULT 0x800700b7", message))
        }
        None if kept::of(run, place).tasks.len() >= MAX_TASKS => Err(not_modelled(
            format!("The lab stores at most {MAX_TASKS} tasks for a computer."),
            "Remove some tasks first.",
        )),
        None => Ok(Task { uri, definition, ..Task::default() }),
    }
}

pub(super) fn register(run: &mut Invocation<'_>, place: &Place, old: &Value) -> Done {
    let task = new_task(run, place, old)?;
    save_and_show(run, place, task)
}

pub(super) fn set_enabled(run: &mut Invocation<'_>, is_enabled: bool) -> Done {
    on_each_task(run, &|run, place, task| {
        let definition = parts::copy_of(run, &task.definition)?.into();
        set_in(&definition, "Settings", "Enabled", is_enabled.into());
        save_and_show(run, place, Task { definition, ..task })
    })
}

pub(super) fn save_and_show(run: &mut Invocation<'_>, place: &Place, task: Task) -> Done {
    if save(run, place, task.clone()) { show(run, place, &task) } else { Ok(()) }
}

/// Returns false under `-WhatIf`.
pub(super) fn save(run: &mut Invocation<'_>, place: &Place, mut task: Task) -> bool {
    if !run.should_process(&task.uri) {
        return false;
    }
    task.armed = triggers::arm(run, place, &task);
    if !triggers::active(&task).is_empty() {
        run.warn_once("In the lab, no trigger fires. Run a scheduled task with Start-ScheduledTask.".into());
    }
    forget(run, place, &task);
    let tasks = &mut kept::change(run, place).tasks;
    let at = tasks.partition_point(|it| it.uri.to_lowercase() < task.uri.to_lowercase());
    tasks.insert(at, task);
    true
}

pub(super) fn forget(run: &mut Invocation<'_>, place: &Place, task: &Task) {
    kept::change(run, place).tasks.retain(|it| it.uri != task.uri);
}

/// Changes a task, unless it has been removed meanwhile.
pub(super) fn update(run: &mut Invocation<'_>, place: &Place, uri: &str, change: &dyn Fn(&mut Task)) {
    kept::change(run, place).tasks.iter_mut().filter(|it| it.uri == uri).for_each(change);
}

pub(super) fn unregister(run: &mut Invocation<'_>, place: &Place) -> Done {
    for task in search(run, place, false)? {
        if run.should_process(&task.uri) {
            forget(run, place, &task);
            if run.flag(PASS_THRU.name) {
                show(run, place, &task)?;
            }
        }
    }
    Ok(())
}

//! Which computers and tasks the parameters of a cmdlet mean.

use super::parts::given;
use super::{Done, INPUT, NAME, PATH, Place, SESSION, TYPE, Task, clustered};
use crate::absent::is_in_windows;
use crate::cmdlet::computer_names::computer;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::check_connection;
use crate::cmdlet::windows::system::arguments::{missing_argument, not_modelled};
use crate::cmdlet::windows::system::kept;

/// A task may also stand in the place of its name.
pub(super) fn given_task(run: &Invocation<'_>) -> Option<Value> {
    given(run, INPUT.name).into_iter().chain(run.originals(NAME.name)).find(|it| it.type_name() == TYPE)
}

/// Fills in the parameters that were left out from a task's object.
pub(super) fn take_from(run: &mut Invocation<'_>, task: &Value, params: &[Param]) {
    for param in params {
        let value = task.member(param.aliases.first().unwrap_or(&param.name));
        if !value.is_null() && run.value(param.name).is_none() {
            run.replace(param.name, value);
        }
    }
}

pub(super) fn follow_object(run: &mut Invocation<'_>) {
    if let Some(task) = given_task(run) {
        run.replace(NAME.name, task.member(NAME.name));
        take_from(run, &task, &[PATH, SESSION]);
    }
}

/// The computers of `-CimSession` that answer, or else the one where the script runs.
pub(super) fn places(run: &mut Invocation<'_>) -> Result<Vec<Place>, ErrorRecord> {
    let mut names = run.names(SESSION.name)?;
    if names.is_empty() {
        let Some(entered) = &run.lab().entered else { return Ok(vec![None]) };
        names.push(entered.to_string());
    }
    let mut all = Vec::new();
    for name in names {
        let host = computer(run.world(), run.entered(), &name);
        match host.and_then(|host| check_connection(run, host).map(|()| host)) {
            Ok(host) => all.push(Some(run.world().host_name(host))),
            Err(error) => run.write_error(error),
        }
    }
    Ok(all)
}

pub(super) fn on_each_place(
    run: &mut Invocation<'_>,
    act: &dyn Fn(&mut Invocation<'_>, &Place) -> Done,
) -> Done {
    for place in places(run)? {
        let result = act(run, &place);
        run.continue_after(result)?;
    }
    Ok(())
}

pub(super) fn on_each_task(
    run: &mut Invocation<'_>,
    act: &dyn Fn(&mut Invocation<'_>, &Place, Task) -> Done,
) -> Done {
    follow_object(run);
    on_each_place(run, &|run, place| {
        let task = named_task(run, place)?;
        act(run, place, task)
    })
}

/// The folder and name that the parameters give. A name may begin with its folder.
pub(super) fn uri(run: &Invocation<'_>) -> Result<String, ErrorRecord> {
    let name = run.text(NAME.name).filter(|it| !it.trim_matches('\\').is_empty());
    let name = name.ok_or_else(|| missing_argument("Give -TaskName."))?;
    let whole = format!(r"{}\{name}", given(run, PATH.name).unwrap_or_default());
    Ok(whole.split('\\').filter(|it| !it.is_empty()).flat_map(|it| [r"\", it]).collect())
}

pub(super) fn find(run: &Invocation<'_>, place: &Place, uri: &str) -> Option<Task> {
    kept::of(run, place).tasks.into_iter().find(|it| same_name(&it.uri, uri))
}

pub(super) fn named_task(run: &Invocation<'_>, place: &Place) -> Result<Task, ErrorRecord> {
    let uri = uri(run)?;
    find(run, place, &uri).ok_or_else(|| {
        let (folder, name) = uri.rsplit_once('\\').unwrap_or_default();
        if is_of_windows(folder) || folder.is_empty() && is_in_windows("scheduled task", name) {
            not_modelled(OF_WINDOWS, ONLY_SCAN)
        } else {
            not_found()
        }
    })
}

const OF_WINDOWS: &str = "The lab does not model the built-in scheduled tasks of Windows.";
const ONLY_SCAN: &str = "The lab can only show and start 'Data Integrity Scan for Crash Recovery'.";

fn is_of_windows(folder: &str) -> bool {
    folder.split('\\').find(|it| !it.is_empty()).is_some_and(|first| same_name(first, "Microsoft"))
}

pub(super) fn refusal(category: Category, id: &'static str, message: &str) -> ErrorRecord {
    ErrorRecord::refusal(category, id, message).exception("Microsoft.Management.Infrastructure.CimException")
}

pub(super) fn not_found() -> ErrorRecord {
    refusal(Category::ObjectNotFound, "HRESULT 0x80070002", "The system cannot find the file specified.")
}

/// The tasks that fit the patterns of a query. `is_answered` says that the lab has another answer to an exact name.
pub(super) fn search(
    run: &mut Invocation<'_>,
    place: &Place,
    is_answered: bool,
) -> Result<Vec<Task>, ErrorRecord> {
    let (mut names, mut found) = (run.names(NAME.name)?, Vec::<Task>::new());
    if names.is_empty() {
        names.push("*".into());
    }
    let folder = run.text(PATH.name).unwrap_or("*").to_owned();
    let reaches_windows =
        is_of_windows(&folder) || is_like(run, r"\Microsoft\Windows\", &folder)? || folder.starts_with('*');
    for name in names {
        let (is_exact, mut is_found) = (!name.contains(['*', '?']), is_answered);
        for task in kept::of(run, place).tasks {
            let (own_folder, own_name) = task.folder_and_name();
            if (same_name(own_name, &name) || is_like(run, own_name, &name)?)
                && is_like(run, own_folder, &folder)?
            {
                is_found = true;
                if found.iter().all(|it| it.uri != task.uri) {
                    found.push(task);
                }
            }
        }
        let is_unknown = reaches_windows
            && (is_of_windows(&folder)
                || is_in_windows("scheduled task", &name)
                || clustered::has(run, &name)?);
        match (is_unknown, is_found) {
            (true, false) => run.write_error(not_modelled(OF_WINDOWS, ONLY_SCAN)),
            (true, true) if !is_exact => run.gap(OF_WINDOWS, ONLY_SCAN),
            (false, false) if is_exact => run.write_error(no_match("TaskName", &name)),
            (false, false) if !folder.contains('*') => run.write_error(no_match("TaskPath", &folder)),
            _ => (),
        }
    }
    Ok(found)
}

fn no_match(property: &str, value: &str) -> ErrorRecord {
    let message = format!(
        "No MSFT_ScheduledTask objects found with property '{property}' equal to '{value}'.  Verify the value of the property and retry."
    );
    ErrorRecord::refusal(Category::ObjectNotFound, format!("CmdletizationQuery_NotFound_{property}"), message)
        .exception("Microsoft.PowerShell.Cmdletization.Cim.CimJobException")
}

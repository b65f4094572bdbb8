//! The tasks of a cluster. They are only kept, under the cluster's name.

use super::query::{find, not_found, uri};
use super::store::{forget, new_task, save};
use super::{ACTION, DESCRIPTION, Done, INPUT, NAME, Place, SETTINGS, TRIGGER, Task, parts};
use crate::cmdlet::group_of_resource;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::CLUSTER;
use crate::cmdlet::windows::system::arguments::missing_argument;
use crate::cmdlet::windows::system::kept;

const KIND: Param = Param::new(
    "TaskType",
    Kind::Choice(&["ResourceSpecific", "AnyNode", "ClusterWide"]),
    "Where Windows runs the task.",
);

pub(super) const REGISTER: Cmdlet = Cmdlet {
    name: "Register-ClusteredScheduledTask",
    synopsis: "Adds a task to a cluster. The lab never runs it.",
    notes: &[],
    signature: &[
        NAME.required().list_in_windows(),
        KIND.at(1).required(),
        ACTION.at(2),
        TRIGGER.at(3),
        SETTINGS,
        DESCRIPTION,
        Param::new("Resource", Kind::Text, "The resource whose owner node runs the task."),
        INPUT,
        CLUSTER,
    ],
    examples: &[Example {
        script: "Use-LabPreset cluster\n$task = Register-ClusteredScheduledTask Report AnyNode (New-ScheduledTaskAction hostname)\n(Get-ClusteredScheduledTask).TaskName\nUnregister-ClusteredScheduledTask Report",
        output: "Report",
    }],
    run: Run::Now(register),
    ..super::REGISTER
};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-ClusteredScheduledTask",
    synopsis: "Lists the tasks of a cluster.",
    signature: &[NAME.list_in_windows(), CLUSTER.at(1), KIND.at(2)],
    changes: false,
    run: Run::Now(list),
    ..REGISTER
};

pub(super) const UNREGISTER: Cmdlet = Cmdlet {
    name: "Unregister-ClusteredScheduledTask",
    synopsis: "Removes a task of a cluster.",
    signature: &[NAME.required().list_in_windows(), CLUSTER.at(1)],
    run: Run::Now(|run| {
        let place = cluster(run)?;
        let task = named_task(run, &place)?;
        if run.should_process(&task.uri) {
            forget(run, &place, &task);
        }
        Ok(())
    }),
    ..REGISTER
};

fn cluster(run: &Invocation<'_>) -> Result<Place, ErrorRecord> {
    let cluster = run.world().cluster().ok_or_else(|| error_of(&Refusal::NoCluster))?;
    run.world().answering().ok_or_else(|| error_of(&Refusal::ClusterNotAnswering))?;
    Ok(Some(cluster.name.clone()))
}

fn named_task(run: &Invocation<'_>, place: &Place) -> Result<Task, ErrorRecord> {
    find(run, place, &uri(run)?).ok_or_else(not_found)
}

/// Whether a cluster has such a task. Windows also shows it among the tasks of the nodes.
pub(super) fn has(run: &mut Invocation<'_>, pattern: &str) -> Result<bool, ErrorRecord> {
    let tasks = kept::all(run).iter().flat_map(|it| &it.tasks).filter(|it| it.clustered.is_some());
    let names: Vec<String> = tasks.map(|it| it.folder_and_name().1.to_owned()).collect();
    names.iter().try_fold(false, |has, name| Ok(has || is_like(run, name, pattern)?))
}

fn register(run: &mut Invocation<'_>) -> Done {
    let (place, kind, resource) = (cluster(run)?, run.word(KIND.name), run.word("Resource"));
    if (kind == "ResourceSpecific") == resource.is_empty() {
        return Err(missing_argument("Specify -Resource with the type ResourceSpecific, and with no other."));
    }
    if !resource.is_empty() {
        group_of_resource(run.world(), &resource)?;
    }
    let old = run.value(INPUT.name).cloned().unwrap_or_default();
    let task = Task { clustered: Some((kind, resource)), ..new_task(run, &place, &old)? };
    if save(run, &place, task.clone()) { show(run, &place, &task) } else { Ok(()) }
}

fn list(run: &mut Invocation<'_>) -> Done {
    let place = cluster(run)?;
    // A missing one is no error (facts: powershell §6).
    let mut tasks = match run.value(NAME.name) {
        Some(_) => Vec::from_iter(find(run, &place, &uri(run)?)),
        None => kept::of(run, &place).tasks,
    };
    tasks.retain(|it| {
        run.text(KIND.name).is_none_or(|kind| it.clustered.as_ref().is_some_and(|it| it.0 == kind))
    });
    tasks.iter().try_for_each(|task| show(run, &place, task))
}

fn show(run: &mut Invocation<'_>, place: &Place, task: &Task) -> Done {
    let (kind, resource) = task.clustered.clone().unwrap_or_default();
    let object = Object::new("ClusteredScheduledTask")
        .with("ClusterName", place.as_ref().map(Name::as_str))
        .with("Resource", Some(resource).filter(|it| !it.is_empty()))
        .with("TaskDefinition", Value::from(parts::copy_of(run, &task.definition)?))
        .with("TaskName", task.folder_and_name().1)
        .with("TaskType", kind);
    run.emit(object);
    Ok(())
}

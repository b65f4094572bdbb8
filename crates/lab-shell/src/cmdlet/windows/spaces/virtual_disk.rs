//! Virtual disks and their jobs (facts: s2d C5, C6).

use lab_world::Event;
use lab_world::spaces::{Detached, DriveState, Event as SpacesEvent, JobKind, Order, Volume, VolumeState};

use super::resiliency::{columns, with_layout, with_sizes};
use super::scope::{CLUSTER_LIMIT, Scope, order, wait_for_jobs};
use super::select::{HEALTH, ID, INPUT, NAME, Noun, OWNER, SESSION, list, targets};
use super::thing::Thing;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::{time_span, wait};
use crate::cmdlet::windows::edit::invalid_argument;
use crate::mirror::spaces::is_tiered;
use crate::types::spaces as views;

pub(super) const VOLUMES: Noun = Noun {
    what: "virtual disk of Storage Spaces",
    all: |scope| (0..scope.spaces.volumes.len()).map(Thing::Volume).collect(),
};
pub(super) const JOBS: Noun = Noun {
    what: "storage job",
    all: |Scope { spaces, .. }| {
        (0..spaces.volumes.len())
            .filter(|at| spaces.job(&spaces.volumes[*at]).is_some())
            .map(Thing::Job)
            .collect()
    },
};
pub(super) const NEW_SIZE: Param =
    Param::new("Size", Kind::Size, "The new size. The disk cannot shrink.").required();

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-VirtualDisk",
    synopsis: "Lists the virtual disks of Storage Spaces Direct, with their resiliency, health and footprint.",
    signature: &[NAME, ID, HEALTH, OWNER, SESSION],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\nStop-LabHost N3 -TurnOff\nWait-Lab 1m\n(Get-VirtualDisk Volume1).HealthStatus",
        output: "Warning",
    }],
    run: Run::Now(|run| list(run, &VOLUMES)),
    ..WINDOWS_CMDLET
};

pub(super) const GET_JOB: Cmdlet = Cmdlet {
    name: "Get-StorageJob",
    synopsis: "Lists the repairs and rebalances that are running or suspended.",
    signature: &[
        NAME.named().lab_only(&["FriendlyName"], "Use -Name."),
        Param::new(
            "JobState",
            Kind::List(&Kind::Choice(&["Running", "Suspended", "Completed"])),
            "Only those in this state.",
        ),
        OWNER,
        SESSION,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\nInvoke-LabFault DriveFailed -Target WP0001\n(Get-VirtualDisk Volume1 | Get-StorageJob).Name",
        output: "Volume1-Repair",
    }],
    run: Run::Now(|run| list(run, &JOBS)),
    ..WINDOWS_CMDLET
};

pub(super) const REPAIR: Cmdlet = Cmdlet {
    name: "Repair-VirtualDisk",
    synopsis: "Waits for the automatic repair of a virtual disk, and reports an error if the disk is still not healthy.",
    signature: &[NAME, ID, INPUT, SESSION],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d\nStop-LabHost N3\nWait-Lab 10m\nStart-LabHost N3\nWait-Lab 5m\nRepair-VirtualDisk Volume1\n(Get-VirtualDisk Volume1).HealthStatus",
        output: "Healthy",
    }],
    run: Run::Waits(|run| Box::pin(repair(run))),
    ..WINDOWS_CMDLET
};

pub(super) const RESIZE: Cmdlet = Cmdlet {
    name: "Resize-VirtualDisk",
    synopsis: "Expands a virtual disk without tiers. Resize-Partition then makes the space usable.",
    signature: &[NAME, ID, INPUT, NEW_SIZE, SESSION],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d\nNew-Volume -FriendlyName Data -Size 100GB | Out-Null\nResize-VirtualDisk Data -Size 200GB\n(Get-VirtualDisk Data).FootprintOnPool / 1gb",
        output: "600",
    }],
    run: Run::Now(resize),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-VirtualDisk",
    synopsis: "Deletes a virtual disk with its shared volume, unless it holds a VM, a VHD file or a role's data.",
    signature: &[NAME, ID, INPUT, SESSION],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d\nNew-Volume -FriendlyName Data -Size 100GB | Out-Null\nRemove-VirtualDisk Data\n@(Get-ClusterSharedVolume '*Data*').Count",
        output: "0",
    }],
    run: Run::Waits(|run| Box::pin(remove(run))),
    ..WINDOWS_CMDLET
};

fn selected_volumes(run: &mut Invocation<'_>) -> Result<Vec<Volume>, ErrorRecord> {
    let (scope, things) = targets(run, &VOLUMES)?;
    Ok(scope
        .spaces
        .volumes
        .into_iter()
        .zip(0..)
        .filter(|it| things.contains(&Thing::Volume(it.1)))
        .map(|it| it.0)
        .collect())
}

async fn repair(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for Volume { name, .. } in selected_volumes(run)? {
        if !run.should_process(name.as_str()) {
            continue;
        }
        wait_for_jobs(run, Some(name.as_str())).await?;
        let Some((spaces, volume)) =
            run.world().spaces().and_then(|it| Some((it, it.volume(name.as_str())?)))
        else {
            continue;
        };
        let (state, job) = (spaces.volume_state(volume), spaces.job(volume));
        let (why, remedy) = match job {
            Some(job) if !job.is_suspended => continue,
            None if state == VolumeState::Ok => continue,
            _ if !state.is_online() => ("it is offline", "Debug-StorageSubSystem Cluster* shows why."),
            None if spaces.drives.iter().any(|it| spaces.drive_state(it) == DriveState::InMaintenance) => (
                "drives are in maintenance mode",
                "If their node is paused, resume it. Otherwise run Disable-StorageMaintenanceMode.",
            ),
            Some(_) => ("no drive can take its copies", "Add or replace a drive."),
            None => {
                ("some of its drives do not answer", "Bring them back, or retire them with Set-PhysicalDisk.")
            }
        };
        let fact = format!("{name} cannot be repaired, because {why}.");
        run.write_error(ErrorRecord::refusal(Category::InvalidOperation, "CannotRepair", fact).hint(remedy));
    }
    Ok(())
}

fn resize(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for volume in selected_volumes(run)? {
        if is_tiered(&volume) {
            let fact = format!("{} is made of tiers.", volume.name);
            return Err(invalid_argument("HasTiers", &fact, "Enlarge one of them with Resize-StorageTier."));
        }
        grow(run, &volume, 0)?;
    }
    Ok(())
}

pub(super) fn grow(run: &mut Invocation<'_>, volume: &Volume, tier: usize) -> Result<(), ErrorRecord> {
    let size = run.bytes(NEW_SIZE.name).unwrap_or_default();
    order(run, volume.name.as_str(), Order::Resize { volume: volume.name.clone(), tier: tier as u32, size })
        .map(drop)
}

async fn remove(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for Volume { name, .. } in selected_volumes(run)? {
        let lun = run.world().lun_of_virtual_disk(&name);
        let ordered = order(run, name.as_str(), Order::RemoveVolume(name.clone()));
        if ordered.map_err(|error| mark_in_use(error, name.as_str()))? {
            wait(run, CLUSTER_LIMIT, &format!("Removing {name}"), |world| {
                lun.is_none_or(|it| is_released(world, it))
            })
            .await?;
        }
    }
    Ok(())
}

/// The lab cannot take files away from under a VM or a role. No source says that Windows refuses (facts: s2d M8).
fn mark_in_use(mut error: ErrorRecord, name: &str) -> ErrorRecord {
    match &*error.id {
        // The World's sentence is about taking a disk out of a cluster.
        "DiskNeeded" => error.message = format!("{name} holds a VHD file or a role's data."),
        "DiskInUse" => (),
        _ => return error,
    }
    error
        .lacking("The lab does not delete a virtual disk that holds a VM, a VHD file or a role's data. Windows may delete it with all its contents.")
        .hint("Remove the VMs, their VHD files and the roles first.")
}

/// The LUN itself may stay for longer, unseen, while a node that is away still knows it.
fn is_released(world: &World, lun: LunId) -> bool {
    world.is_stored_everywhere()
        && world.database().is_some_and(|it| it.groups.values().all(|group| !group.kind.holds(lun)))
}

pub(super) fn object(scope: &Scope, volume: &Volume) -> Object {
    let state = scope.spaces.volume_state(volume);
    let reason = match state {
        VolumeState::Ok | VolumeState::Reduced { .. } | VolumeState::NoRedundancy => "None",
        VolumeState::Detached(Detached::ByPolicy) => "By Policy",
        VolumeState::Detached(Detached::MajorityDisksUnhealthy) => "Majority Disks Unhealthy",
        VolumeState::Detached(Detached::Incomplete) => "Incomplete",
    };
    let object = scope
        .object("VirtualDisk", volume.name.as_str(), state.health(), &state.operational_status())
        .with("DetachedReason", reason)
        .with("ProvisioningType", if volume.is_thin { "Thin" } else { "Fixed" })
        .with("IsDeduplicationEnabled", false)
        .with("IsManualAttach", true)
        .with("IsTiered", is_tiered(volume));
    let only = volume.tiers.first().filter(|_| !is_tiered(volume));
    let object = with_layout(object, scope, only.map(|it| (it.resiliency, it.media)), only.map(columns));
    let object = with_sizes(object, &volume.tiers);
    if scope.has_newer_tools() { object } else { object.viewed(&views::VIRTUAL_DISK_2016) }
}

pub(super) fn job(scope: &Scope, session: &Session, volume: &Volume) -> Object {
    let job = scope.spaces.job(volume).expect("only volumes with a job are listed");
    let name = match job.kind {
        JobKind::Repair if scope.has_newer_tools() => format!("{}-Repair", volume.name),
        JobKind::Repair => "Repair".to_owned(),
        JobKind::Rebalance => "Rebalance".to_owned(),
    };
    let is_start = |event: &SpacesEvent| matches!(event, SpacesEvent::JobStarted(of, ..) | SpacesEvent::JobSuspended(of) if *of == volume.name);
    let starts =
        session.log().iter().filter(|it| matches!(&it.event, Event::Spaces(event) if is_start(event)));
    let began = starts.map(|it| it.time).max().unwrap_or(session.now());
    let total = job.done.0 + job.left.0;
    Object::new("StorageJob")
        .with("Name", name)
        .with("UniqueId", scope.unique_id("StorageJob", volume.name.as_str()))
        .with("IsBackgroundTask", true)
        .with(
            "ElapsedTime",
            time_span(lab_kernel::SimDuration::from_secs(session.now().since(began).as_millis() / 1_000)),
        )
        .with("JobState", if job.is_suspended { "Suspended" } else { "Running" })
        .with("PercentComplete", job.done.0.saturating_mul(100) / total.max(1))
        .with("BytesProcessed", job.done.0)
        .with("BytesTotal", total)
}

//! The faults that the Health Service reports (facts: s2d S7). Their types are those of Windows, their words the lab's.

use lab_cluster::WitnessHealth;
use lab_world::spaces::{Drive, DriveState, Health, Node, Volume, VolumeState};

use super::scope::Scope;
use super::select::{ID, INPUT, NAME, SESSION, targets};
use super::subsystem::SUBSYSTEMS;
use super::thing::Thing;
use crate::cmdlet::prelude::*;

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-HealthFault",
    synopsis: "Lists Storage Spaces Direct faults and their recommended actions (2019 and later).",
    signature: &[SESSION],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\nInvoke-LabFault DriveLost -Target WP0001\n(Get-HealthFault)[0].FaultType",
        output: "WARNING: On Windows, faults and the health of the subsystem can lag by minutes. Check Get-VirtualDisk too.\nMicrosoft.Health.FaultType.PhysicalDisk.LostCommunication",
    }],
    run: Run::Now(get),
    ..WINDOWS_CMDLET
};

pub(super) const DEBUG: Cmdlet = Cmdlet {
    name: "Debug-StorageSubSystem",
    synopsis: "Lists Storage Spaces Direct faults and their recommended actions.",
    signature: &[NAME, ID, INPUT, SESSION.single_in_windows()],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\nStop-LabHost N3 -TurnOff\nWait-Lab 1m\n(Get-StorageSubSystem Cluster* | Debug-StorageSubSystem)[0].FaultType",
        output: "WARNING: On Windows, faults and the health of the subsystem can lag by minutes. Check Get-VirtualDisk too.\nMicrosoft.Health.FaultType.Server.Down",
    }],
    run: Run::Now(debug),
    ..WINDOWS_CMDLET
};

struct Fault {
    kind: &'static str,
    /// Assumed: a fault is critical if data is offline, or one failure from it.
    is_critical: bool,
    /// What has the fault: its kind, and its name.
    subject: (&'static str, String),
    location: Option<String>,
    /// The rest of a sentence about the subject.
    reason: &'static str,
    remedy: &'static str,
}

const SERVER_DOWN: &str = "Server.Down";
const BRING_BACK: &str = "Bring back the missing nodes or drives, and let the repair finish.";

fn get(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for scope in Scope::all(run)? {
        scope.check_newer_tools(
            run.cmdlet.name,
            "Use Get-StorageSubSystem Cluster* | Debug-StorageSubSystem.",
        )?;
        if !emit_faults(run, &scope)? {
            // Facts: s2d C8.
            run.warn("There aren't any faults right now.".to_owned());
        }
    }
    Ok(())
}

fn debug(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (scope, things) = targets(run, &SUBSYSTEMS)?;
    if things.contains(&Thing::ClusterSubsystem) { emit_faults(run, &scope).map(drop) } else { Ok(()) }
}

/// Returns whether there are faults.
fn emit_faults(run: &mut Invocation<'_>, scope: &Scope) -> Result<bool, ErrorRecord> {
    scope.check_enabled()?;
    let mut all = faults(scope);
    // Assumed: these leave the health of the storage subsystem as it is.
    let up = scope.spaces.nodes.iter().filter(|node| node.is_up);
    all.extend(
        up.flat_map(|node| scope.world.nics.ids_of(node.host)).filter_map(|nic| of_adapter(scope, nic)),
    );
    all.extend(of_witness(scope));
    if all.is_empty() {
        return Ok(false);
    }
    warn_of_lag(run);
    let lesser = if scope.has_newer_tools() { "Degraded/Warning" } else { "Minor" };
    for Fault { kind, is_critical, subject: (what, name), location, reason, remedy } in all {
        // A lost server is critical, but is assumed to leave the subsystem at Warning.
        let severity = if is_critical || kind == SERVER_DOWN { "Critical" } else { lesser };
        run.emit(
            Object::new("StorageDiagnoseResult")
                .with("FaultId", scope.unique_id(kind, &name))
                .with("FaultType", format!("Microsoft.Health.FaultType.{kind}"))
                .with("PerceivedSeverity", severity)
                .with("Reason", format!("The {what} {name} {reason}."))
                .with("RecommendedActions", remedy)
                .with("FaultingObjectLocation", location.as_deref().unwrap_or("Not available"))
                .with("FaultingObjectDescription", name),
        );
    }
    Ok(true)
}

/// Facts: s2d S8.
pub(super) fn warn_of_lag(run: &mut Invocation<'_>) {
    if run.reports_differences() {
        run.warn_once("On Windows, faults and the health of the subsystem can lag by minutes. Check Get-VirtualDisk too.".into());
    }
}

pub(super) fn overall(scope: &Scope) -> Health {
    let health = |fault: &Fault| if fault.is_critical { Health::Unhealthy } else { Health::Warning };
    faults(scope).iter().map(health).max().unwrap_or(Health::Healthy)
}

fn faults(scope: &Scope) -> Vec<Fault> {
    let (spaces, mut all) = (&scope.spaces, Vec::new());
    let Some(pool) = &spaces.pool else { return all };
    all.extend(spaces.nodes.iter().filter_map(|node| of_node(scope, node)));
    all.extend(scope.drives().filter_map(|drive| of_drive(scope, drive)));
    all.extend(spaces.volumes.iter().flat_map(|it| [of_copies(scope, it), of_space(scope, it)]).flatten());
    let of_pool = |kind, reason| {
        warning(kind, ("pool", pool.name.to_string()), reason, "Add drives, or remove a volume.")
    };
    if spaces.capacity().free() < spaces.capacity().reserve {
        all.push(of_pool(
            "StoragePool.InsufficientReserveCapacity",
            "has less free space than repairs may need",
        ));
    }
    if spaces.is_over_threshold() {
        all.push(of_pool("StoragePool.PoolCapacityThresholdExceeded", "is running out of capacity"));
    }
    all
}

fn warning(
    kind: &'static str,
    subject: (&'static str, String),
    reason: &'static str,
    remedy: &'static str,
) -> Fault {
    Fault { kind, is_critical: false, subject, location: None, reason, remedy }
}

fn of_node(scope: &Scope, node: &Node) -> Option<Fault> {
    let (spaces, subject) = (&scope.spaces, ("server", node.name.to_string()));
    if !node.is_up {
        let remedy = "Start or replace the server.";
        return Some(warning(SERVER_DOWN, subject, "is down or cannot be reached", remedy));
    }
    let mut runs = spaces.volumes.iter().flat_map(|it| &it.tiers).flat_map(|it| spaces.holders(it));
    let is_behind = runs.any(|(drive, run)| drive.host == node.host && run.stale > 0 && !drive.is_broken());
    let remedy = "Keep the other servers running until the resync has finished.";
    (is_behind && scope.has_newer_tools())
        .then(|| warning("Server.Storage.Degraded", subject, "has copies that are out of date", remedy))
}

/// A virtual adapter without a link only shows the fault of a physical one.
fn of_adapter(scope: &Scope, id: NicId) -> Option<Fault> {
    let (world, nic) = (&scope.world, &scope.world.nics[id]);
    let (kind, reason, remedy) = match world.networks[nic.network].fabric {
        None if nic.is_disabled => ("NetworkAdapter.Disabled", "is disabled", "Enable the adapter."),
        None if world.has_cable(id) && !world.shows_link(id) => {
            ("NetworkAdapter.Disconnected", "is disconnected", "Check its cable and its switch.")
        }
        Some(_) | None => return None,
    };
    Some(warning(
        kind,
        ("network adapter", format!("{} of {}", nic.name, world.host_name(nic.host))),
        reason,
        remedy,
    ))
}

fn of_witness(scope: &Scope) -> Option<Fault> {
    let has_failed = scope.world.witness_health(scope.world.database()?) == WitnessHealth::Failed;
    let subject = ("cluster", scope.cluster_name()?.to_owned());
    let fault =
        warning("ClusterQuorumWitness.Error", subject, "cannot use its witness", "Bring the witness online.");
    has_failed.then_some(Fault { is_critical: true, ..fault })
}

/// A lost node is one fault, not one for each of its drives.
fn of_drive(scope: &Scope, drive: &Drive) -> Option<Fault> {
    let is_node_down = scope.spaces.node(drive.host).is_some_and(|node| !node.is_up);
    let (kind, reason, remedy) = match scope.spaces.drive_state(drive) {
        _ if is_node_down || !drive.is_pooled() => return None,
        DriveState::Lost => {
            ("PhysicalDisk.LostCommunication", "does not answer", "Connect or replace the drive.")
        }
        DriveState::Failed => ("PhysicalDisk.FailedMedia", "has failed", "Replace the drive."),
        DriveState::Ok | DriveState::Slow | DriveState::WithoutCache | DriveState::InMaintenance => {
            return None;
        }
    };
    let location = Some(super::drive::location(scope, drive));
    Some(Fault { location, ..warning(kind, ("drive", drive.id.serial_number()), reason, remedy) })
}

fn of_copies(scope: &Scope, volume: &Volume) -> Option<Fault> {
    let (kind, is_critical, reason) = match scope.spaces.volume_state(volume) {
        VolumeState::Ok => return None,
        VolumeState::Detached(_) if volume.is_stopped && !volume.needs_scan => return None,
        VolumeState::Reduced { .. } if scope.spaces.spare_copies(volume) == Some(0) => {
            ("VirtualDisks.LastCopy", true, "cannot lose another fault domain")
        }
        // Facts: s2d S8.
        VolumeState::Reduced { is_degraded: false, is_in_service: false, .. } if !scope.has_newer_tools() => {
            return None;
        }
        VolumeState::Reduced { .. } => {
            ("VirtualDisks.NeedsRepair", false, "has fewer current copies than it should")
        }
        VolumeState::NoRedundancy => ("VirtualDisks.NoRedundancy", true, "has data without a current copy"),
        VolumeState::Detached(_) => ("VirtualDisks.Detached", true, "is detached"),
    };
    let remedy = if volume.needs_scan {
        "Start the task 'Data Integrity Scan for Crash Recovery'."
    } else {
        BRING_BACK
    };
    Some(Fault { is_critical, ..warning(kind, ("volume", volume.name.to_string()), reason, remedy) })
}

fn of_space(scope: &Scope, volume: &Volume) -> Option<Fault> {
    let lun = scope.world.lun_of_virtual_disk(&volume.name)?;
    let percent = scope.world.used_space(lun).0.checked_div(scope.world.luns[lun].volume_size().0 / 100)?;
    let remedy = "Enlarge the volume, or move files to another one.";
    let fault = warning("Volume.Capacity", ("volume", volume.name.to_string()), "is nearly full", remedy);
    (percent >= 80).then_some(Fault { is_critical: percent >= 90, ..fault })
}

//! The policy of Windows Server Backup: what is backed up, and where to. It is only an object of the script.

use lab_units::CsvId;

use super::arguments::{missing_argument, not_modelled};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::no_host_entered;
use crate::cmdlet::windows::server::install_feature::has_stored_feature;

const FEATURE: &str = "Windows-Server-Backup";
/// The property of a policy that lists its volumes.
pub(super) const VOLUMES: &str = "VolumesToBackup";
/// The property of a policy that lists its targets.
pub(super) const TARGETS: &str = "BackupTargets";

pub(super) const POLICY: Param =
    Param::new("Policy", Kind::Any, "A policy from New-WBPolicy.").at(0).required();

pub(super) const NEW: Cmdlet = Cmdlet {
    name: "New-WBPolicy",
    synopsis: "Creates an empty backup policy.",
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2019 -Seed 1\nEnter-PSSession HV1\nInstall-WindowsFeature Windows-Server-Backup | Out-Null\n(New-WBPolicy).VolumesToBackup.Count",
        output: "0",
    }],
    run: Run::Now(new_policy),
    ..WINDOWS_CMDLET
};

pub(super) const GET_VOLUME: Cmdlet = Cmdlet {
    name: "Get-WBVolume",
    synopsis: "Lists volumes to back up. The lab backs up only Cluster Shared Volumes.",
    signature: &[
        Param::new("VolumePath", Kind::List(&Kind::Text), "The volumes with these paths.").at(0),
        Param::new("AllVolumes", Kind::Switch, "All shared volumes."),
        Param::new("Policy", Kind::Any, "The volumes of this policy."),
    ],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2019 -Seed 1\nEnter-PSSession HV1\nInstall-WindowsFeature Windows-Server-Backup | Out-Null\n(Get-WBVolume -AllVolumes).MountPath",
        output: "C:\\ClusterStorage\\Volume1",
    }],
    run: Run::Now(list_volumes),
    ..WINDOWS_CMDLET
};

pub(super) const ADD_VOLUME: Cmdlet = Cmdlet {
    name: "Add-WBVolume",
    synopsis: "Adds volumes to a backup policy, and lists the policy's volumes.",
    signature: &[POLICY, Param::new("Volume", Kind::Any, "Volumes from Get-WBVolume.").at(1).required()],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2019 -Seed 1\nEnter-PSSession HV1\nInstall-WindowsFeature Windows-Server-Backup | Out-Null\n(Add-WBVolume (New-WBPolicy) (Get-WBVolume -AllVolumes)).MountPath",
        output: "C:\\ClusterStorage\\Volume1",
    }],
    run: Run::Now(|run| add(run, "Volume", ("WBVolume", "Get-WBVolume"), VOLUMES)),
    ..WINDOWS_CMDLET
};

pub(super) const NEW_TARGET: Cmdlet = Cmdlet {
    name: "New-WBBackupTarget",
    synopsis: "Specifies the destination share for a backup. The share is outside the lab.",
    signature: &[
        Param::new("NetworkPath", Kind::Text, r"The share, as \\server\share.").at(0).required(),
        Param::new("Credential", Kind::Any, "Ignored, because the lab has no passwords."),
    ],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2019 -Seed 1\nEnter-PSSession HV1\nInstall-WindowsFeature Windows-Server-Backup | Out-Null\n(New-WBBackupTarget -NetworkPath \\\\NAS\\Backup).Path",
        output: "\\\\NAS\\Backup",
    }],
    run: Run::Now(new_target),
    ..WINDOWS_CMDLET
};

pub(super) const ADD_TARGET: Cmdlet = Cmdlet {
    name: "Add-WBBackupTarget",
    synopsis: "Adds a target to a backup policy, and lists the policy's targets.",
    signature: &[
        POLICY,
        Param::new("Target", Kind::Any, "A target from New-WBBackupTarget.").at(1).required(),
        crate::cmdlet::windows::common::FORCE,
    ],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2019 -Seed 1\nEnter-PSSession HV1\nInstall-WindowsFeature Windows-Server-Backup | Out-Null\n(Add-WBBackupTarget (New-WBPolicy) (New-WBBackupTarget -NetworkPath \\\\NAS\\Backup)).Path",
        output: "\\\\NAS\\Backup",
    }],
    run: Run::Now(|run| add(run, "Target", ("WBBackupTarget", "New-WBBackupTarget"), TARGETS)),
    ..WINDOWS_CMDLET
};

/// The machine on which these cmdlets run: the one that was entered. It needs the feature.
pub(super) fn backup_host(run: &Invocation<'_>) -> Result<HostId, ErrorRecord> {
    let host = run
        .entered()
        .ok_or_else(|| no_host_entered("Connect to a host with Enter-PSSession, or use Invoke-Command."))?;
    check_reachable(run.world(), host)?;
    if has_stored_feature(run.world(), host, FEATURE) {
        return Ok(host);
    }
    let message = format!("Windows Server Backup is not installed on {}.", run.world().host_name(host));
    Err(ErrorRecord::refusal(Category::InvalidOperation, "FeatureMissing", message)
        .hint(format!("Install it with Install-WindowsFeature {FEATURE}.")))
}

pub(super) fn policy(run: &Invocation<'_>) -> Result<Value, ErrorRecord> {
    let given = run.value("Policy").cloned().unwrap_or_default();
    check_type(&given, "Policy", ("WBPolicy", "New-WBPolicy")).map(|()| given)
}

fn check_type(given: &Value, param: &str, (wanted, maker): (&str, &str)) -> Result<(), ErrorRecord> {
    if given.type_name() == wanted {
        return Ok(());
    }
    let message = format!("-{param} takes an object from {maker}, not '{given}'.");
    Err(ErrorRecord::mistake(Category::InvalidArgument, "CannotConvertArgument", message))
}

fn new_policy(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    backup_host(run)?;
    run.emit(Object::new("WBPolicy").with(TARGETS, Vec::<Value>::new()).with(VOLUMES, Vec::<Value>::new()));
    Ok(())
}

fn add(
    run: &mut Invocation<'_>,
    param: &str,
    kind: (&str, &str),
    list: &'static str,
) -> Result<(), ErrorRecord> {
    backup_host(run)?;
    let policy = policy(run)?;
    let mut all = policy.member(list).into_items();
    for given in run.items(param) {
        check_type(&given, param, kind)?;
        if all.iter().all(|known| known.to_string() != given.to_string()) {
            all.push(given);
        }
    }
    if let Value::Object(object) = &policy {
        object.borrow_mut().set(list.into(), all.clone().into());
    }
    all.into_iter().for_each(|item| run.emit_unchanged(item));
    Ok(())
}

fn new_target(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    backup_host(run)?;
    let path = run.word("NetworkPath");
    let parts = path.strip_prefix(r"\\").and_then(|rest| rest.split_once('\\'));
    if parts.is_none_or(|(server, share)| server.is_empty() || share.is_empty()) {
        let message = format!("'{path}' is not the path of a share.");
        return Err(ErrorRecord::refusal(Category::InvalidArgument, "PathUnfit", message)
            .hint(r"Write it as \\server\share."));
    }
    run.emit(
        Object::new("WBBackupTarget")
            .with("Path", path.as_str())
            .with("TargetType", "Network")
            .shown_as(path),
    );
    Ok(())
}

fn list_volumes(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let host = backup_host(run)?;
    if run.value("Policy").is_some() {
        policy(run)?.member(VOLUMES).into_items().into_iter().for_each(|volume| run.emit_unchanged(volume));
        return Ok(());
    }
    let volumes: Vec<CsvId> = match &run.texts("VolumePath")[..] {
        [] if run.flag("AllVolumes") => volumes_of(run.world(), host).collect(),
        [] => return Err(missing_argument("Get-WBVolume needs -VolumePath, -AllVolumes or -Policy.")),
        paths => paths.iter().map(|path| volume_at(run.world(), host, path)).collect::<Result<_, _>>()?,
    };
    for csv in volumes {
        run.emit(volume_object(run.world(), csv));
    }
    Ok(())
}

fn volumes_of(world: &World, host: HostId) -> impl Iterator<Item = CsvId> {
    world.csvs.ids().filter(move |csv| world.cluster_of(host) == Some(world.csvs[*csv].cluster))
}

fn path_of(world: &World, csv: CsvId) -> String {
    format!(r"C:\ClusterStorage\{}", world.csvs[csv].folder)
}

/// The shared volume that a node has at this path.
pub(super) fn volume_at(world: &World, host: HostId, path: &str) -> Result<CsvId, ErrorRecord> {
    volumes_of(world, host)
        .find(|csv| same_name(&path_of(world, *csv), path.trim_end_matches('\\')))
        .ok_or_else(|| {
            let message = format!("{} has no Cluster Shared Volume at '{path}'.", world.host_name(host));
            not_modelled(
                message,
                "The lab backs up only Cluster Shared Volumes; Get-WBVolume -AllVolumes lists them.",
            )
        })
}

fn volume_object(world: &World, csv: CsvId) -> Object {
    let (lun, path) = (world.csvs[csv].lun, path_of(world, csv));
    let size = world.luns[lun].volume_size();
    Object::new("WBVolume")
        .with("MountPath", path.as_str())
        .with("FreeSpace", size.saturating_sub(world.used_space(lun)).0)
        .with("TotalSpace", size.0)
        .shown_as(path)
}

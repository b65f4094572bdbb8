//! The jobs of Windows Server Backup (facts: storage §6).

use lab_world::{Backup, BackupState};

use super::backup_policy::{POLICY, TARGETS, VOLUMES, backup_host, policy, volume_at};
use crate::calendar::date;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::wait;

/// A backup that takes longer than this goes on in the background.
const LIMIT: SimDuration = SimDuration::from_secs(24 * 3_600);

pub(super) const START: Cmdlet = Cmdlet {
    name: "Start-WBBackup",
    synopsis: "Backs up shared volumes. While the backup holds its snapshot, their I/O is redirected.",
    signature: &[POLICY, Param::new("Async", Kind::Switch, "Returns immediately."), FORCE],
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2019 -Seed 1\nEnter-PSSession HV1\nInstall-WindowsFeature Windows-Server-Backup | Out-Null\n$policy = New-WBPolicy\nAdd-WBVolume $policy (Get-WBVolume -AllVolumes) | Out-Null\nAdd-WBBackupTarget $policy (New-WBBackupTarget -NetworkPath \\\\NAS\\Backup) | Out-Null\nStart-WBBackup $policy -Async\n(Get-ClusterSharedVolumeState -Node HV2).StateInfo",
        output: "FileSystemRedirected",
    }],
    run: Run::Waits(|run| Box::pin(start(run))),
    ..WINDOWS_CMDLET
};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-WBJob",
    synopsis: "Shows the backup that is running, or the last one that has ended.",
    signature: &[Param::new(
        "Previous",
        Kind::IntIn(0, 1_000),
        "The number of completed backups to show. The lab stores only each host's last backup.",
    )
    .at(0)],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2019 -Seed 1\nEnter-PSSession HV1\nInstall-WindowsFeature Windows-Server-Backup | Out-Null\n$policy = New-WBPolicy\nAdd-WBVolume $policy (Get-WBVolume -AllVolumes) | Out-Null\nAdd-WBBackupTarget $policy (New-WBBackupTarget -NetworkPath \\\\NAS\\Backup) | Out-Null\nStart-WBBackup $policy\n(Get-WBJob -Previous 1).JobState",
        output: "Completed",
    }],
    run: Run::Now(show),
    ..WINDOWS_CMDLET
};

pub(super) const STOP: Cmdlet = Cmdlet {
    name: "Stop-WBJob",
    synopsis: "Stops the backup that is running.",
    signature: &[FORCE],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2019 -Seed 1\nEnter-PSSession HV1\nInstall-WindowsFeature Windows-Server-Backup | Out-Null\n$policy = New-WBPolicy\nAdd-WBVolume $policy (Get-WBVolume -AllVolumes) | Out-Null\nAdd-WBBackupTarget $policy (New-WBBackupTarget -NetworkPath \\\\NAS\\Backup) | Out-Null\nStart-WBBackup $policy -Async\nStop-WBJob -Force\n(Get-ClusterSharedVolumeState -Node HV2).StateInfo",
        output: "Direct",
    }],
    run: Run::Now(stop),
    ..WINDOWS_CMDLET
};

async fn start(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (host, policy) = (backup_host(run)?, policy(run)?);
    for (list, what, adder) in
        [(VOLUMES, "volume", "Add-WBVolume"), (TARGETS, "target", "Add-WBBackupTarget")]
    {
        if policy.member(list).into_items().is_empty() {
            return Err(ErrorRecord::refusal(
                Category::InvalidArgument,
                "PolicyIncomplete",
                format!("The policy has no {what}."),
            )
            .hint(format!("Add one with {adder}.")));
        }
    }
    let paths = policy.member(VOLUMES).into_items();
    let volumes = paths.iter().map(|it| volume_at(run.world(), host, &it.member("MountPath").to_string()));
    let command = Command::Upkeep(Upkeep::StartBackup(host, volumes.collect::<Result<_, _>>()?));
    if !run.carry_out(&host_name(run, host), command)? || run.flag("Async") {
        return Ok(());
    }
    wait(run, LIMIT, "The backup", |world| world.running_backup(host).is_none()).await?;
    match run.world().backups.get(&host).and_then(|backup| error_description(backup.state)) {
        Some(message) => {
            Err(ErrorRecord::refusal(Category::InvalidOperation, "BackupFailed", message)
                .hint("Start it again."))
        }
        None => Ok(()),
    }
}

fn stop(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let host = backup_host(run)?;
    run.carry_out(&host_name(run, host), Command::Upkeep(Upkeep::StopBackup(host))).map(drop)
}

fn show(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let host = backup_host(run)?;
    let wants_ended = run.count("Previous").is_some_and(|count| count > 0);
    let backup =
        run.world().backups.get(&host).filter(|it| (it.state != BackupState::Running) == wants_ended);
    if let Some(job) = backup.map(job_object) {
        run.emit(job);
    }
    Ok(())
}

fn job_object(backup: &Backup) -> Object {
    let has_ended = backup.state != BackupState::Running;
    Object::new("WBJob")
        .with("JobType", "Backup")
        .with("StartTime", date(backup.started))
        .with("EndTime", has_ended.then(|| date(backup.ends)))
        .with("JobState", if has_ended { "Completed" } else { "Running" })
        .with("ErrorDescription", error_description(backup.state))
}

fn error_description(state: BackupState) -> Option<&'static str> {
    match state {
        BackupState::Running | BackupState::Completed => None,
        BackupState::Stopped => Some("The backup was stopped."),
        BackupState::Failed => Some("The backup failed, because its host lost access to a volume."),
    }
}

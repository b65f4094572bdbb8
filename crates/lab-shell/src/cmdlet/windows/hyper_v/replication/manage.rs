//! Enables, changes, pauses and removes the replication of a VM (facts: replication C3, C6).

use lab_world::sites::{Action, Order, Settings};

use super::status::pass_thru;
use super::{
    AUTHENTICATION, PORT, RELATIONSHIP, SERVER, act_on_each, check_kerberos, find_server, submit_action,
};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, invalid_argument};
use crate::cmdlet::windows::hyper_v::vm::{OF_VM, VM_OBJECT, on_each_vm};
use crate::cmdlet::windows::system::arguments::not_modelled;

const FREQUENCY: Param = Param::new(
    "ReplicationFrequencySec",
    Kind::IntIn(30, 900),
    "The seconds between two cycles: 30, 300 or 900. The default is 300.",
);
const HISTORY: Param = Param::new(
    "RecoveryHistory",
    Kind::IntIn(0, 24),
    "The number of hourly recovery points, in addition to the latest.",
);
const SNAPSHOTS: Param = Param::new(
    "VSSSnapshotFrequencyHour",
    Kind::IntIn(0, 12),
    "The hours between application-consistent recovery points.",
);
const COMPRESSION: Param =
    Param::new("CompressionEnabled", Kind::Bool, "Compresses the data that is sent. The default is true.");
const RESYNC: Param = Param::new(
    "AutoResynchronizeEnabled",
    Kind::Bool,
    "Starts a necessary resynchronization automatically. The default is true.",
);
const RESYNC_START: Param = Param::new(
    "AutoResynchronizeIntervalStart",
    Kind::Duration,
    "The time of day from which it may start. The default is 18:30:00.",
);
const RESYNC_END: Param = Param::new(
    "AutoResynchronizeIntervalEnd",
    Kind::Duration,
    "The time of day until which it may start. The default is 06:00:00.",
);

/// The parameters of a cmdlet that only names its VMs.
const PLAIN: &[Param] = &[OF_VM, VM_OBJECT, RELATIONSHIP, PASSTHRU, VM_HOST];

pub(super) const ENABLE: Cmdlet = Cmdlet {
    name: "Enable-VMReplication",
    synopsis: "Creates the replica of a VM on another host or cluster. On a replica, it extends the replication to a third one.",
    notes: &[
        "In the lab, the replica lists only the first disk of its primary, and all writes go to that disk.",
    ],
    signature: &[
        OF_VM,
        SERVER.at(1).required(),
        PORT.at(2).required(),
        AUTHENTICATION.at(3).required(),
        FREQUENCY,
        HISTORY,
        SNAPSHOTS,
        COMPRESSION,
        RESYNC,
        RESYNC_START,
        RESYNC_END,
        Param::new("ExcludedVhdPath", Kind::List(&Kind::Text), "The data disks that are not replicated."),
        VM_OBJECT,
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-sites\nEnter-PSSession HV1\nNew-LabRole APP -Node HV1 | Out-Null\nEnable-VMReplication APP BROKER2 80 Kerberos\n(Get-VMReplication APP).State",
        output: "ReadyForInitialReplication",
    }],
    run: Run::Now(enable),
    ..WINDOWS_CMDLET
};

fn requested_settings(run: &Invocation<'_>, old: Settings) -> Settings {
    // A negative time becomes a huge one, which is refused.
    let time = |param: Param| {
        run.duration(param.name).map(|it| SimDuration::from_secs(it.nanos().cast_unsigned() / 1_000_000_000))
    };
    let history = run.count(HISTORY.name).unwrap_or(old.history);
    Settings {
        port: run.count(PORT.name).unwrap_or(old.port),
        interval: run.count(FREQUENCY.name).map_or(old.interval, |it| SimDuration::from_secs(it.into())),
        history,
        snapshot_hours: run.count(SNAPSHOTS.name).unwrap_or(if history > 0 { old.snapshot_hours } else { 0 }),
        is_compressed: run.truth(COMPRESSION.name).unwrap_or(old.is_compressed),
        resyncs_automatically: run.truth(RESYNC.name).unwrap_or(old.resyncs_automatically),
        resync_window: (
            time(RESYNC_START).unwrap_or(old.resync_window.0),
            time(RESYNC_END).unwrap_or(old.resync_window.1),
        ),
    }
}

fn enable(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    check_kerberos(run, AUTHENTICATION.name)?;
    let (server, settings) = (find_server(run)?, requested_settings(run, Settings::default()));
    on_each_vm(run, "VMName", &|run, vm| {
        let excluded = run.texts("ExcludedVhdPath").into_iter().map(Name::from).collect();
        let name = run.world().vms[vm].name.clone();
        run.carry_out(name.as_str(), Order::Enable { vm, server, settings, excluded }.into())
            .map(|_| pass_thru(run, vm))
    })
}

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-VMReplication",
    synopsis: "Changes the replication settings of a VM, or reverses the direction after a failover.",
    signature: &[
        OF_VM,
        Param {
            about: "The current replica server, or with -Reverse, the former primary server.",
            ..SERVER.at(1)
        },
        PORT.at(2),
        AUTHENTICATION.at(3),
        FREQUENCY,
        HISTORY,
        SNAPSHOTS,
        COMPRESSION,
        RESYNC,
        RESYNC_START,
        RESYNC_END,
        Param::new(
            "Reverse",
            Kind::Switch,
            "On the VM that has failed over: replicates it back to the former primary.",
        )
        .not_with(&["AsReplica"]),
        Param::new(
            "AsReplica",
            Kind::Switch,
            "On the former primary, after an unplanned failover: lets the new primary overwrite it.",
        ),
        VM_OBJECT,
        RELATIONSHIP.lab_only(&["ReplicationRelationshipType"], "Run it on the server that has the replica."),
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-sites\nEnter-PSSession HV1\nSet-VMReplication SQL1 -ReplicationFrequencySec 30\n(Get-VMReplication SQL1).FrequencySec",
        output: "30",
    }],
    run: Run::Waits(|run| Box::pin(set(run))),
    ..WINDOWS_CMDLET
};

async fn set(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    check_kerberos(run, AUTHENTICATION.name)?;
    crate::cmdlet::windows::hyper_v::vm::wait_on_each_vm(run, "VMName", async |run, vm| {
        check_same_partner(run, vm)?;
        let switches = [("Reverse", Action::Reverse), ("AsReplica", Action::BecomeReplica)];
        let turn = switches.into_iter().find(|it| run.flag(it.0)).map(|it| it.1);
        if let Some(action) = turn.clone() {
            super::failover::submit_and_wait(run, vm, action).await?;
        }
        let old =
            run.world().replication().and_then(|it| it.sending(vm)).map(|it| it.settings).unwrap_or_default();
        let new = requested_settings(run, old);
        if turn.is_none() || new != old && turn == Some(Action::Reverse) {
            submit_action(run, vm, Action::Set(new))?;
        }
        pass_thru(run, vm);
        Ok(())
    })
    .await
}

fn check_same_partner(run: &Invocation<'_>, vm: VmId) -> Result<(), ErrorRecord> {
    let (world, model) = (run.world(), run.world().replication());
    let partner = match run.flag("Reverse") {
        true => model.and_then(|it| it.receiving(vm)).map(|it| it.contact.from),
        false => model.and_then(|it| it.sending(vm)).map(|it| it.contact.to),
    };
    let differs =
        |(given, host)| !same_name(world.short_name(given), world.short_name(&world.replication_name(host)));
    if run.text(SERVER.name).zip(partner).is_some_and(differs) {
        let hint = "Remove the replication, and enable it again for the other server.";
        return Err(not_modelled("The lab cannot redirect a replication to another server.", hint));
    }
    Ok(())
}

pub(super) const START_INITIAL: Cmdlet = Cmdlet {
    name: "Start-VMInitialReplication",
    synopsis: "Starts the initial copy of a VM's disks over the network. The copy continues as simulated time passes.",
    signature: &[
        OF_VM,
        Param::new("InitialReplicationStartTime", Kind::Any, "A later time for the start, within 7 days."),
        VM_OBJECT,
        RELATIONSHIP.lab_only(&["ReplicationRelationshipType"], "Run it on the server that has the replica."),
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-sites\nEnter-PSSession HV1\nNew-LabRole APP -Node HV1 | Out-Null\nEnable-VMReplication APP BROKER2 80 Kerberos\n(Start-VMInitialReplication APP -Passthru).State",
        output: "InitialReplicationInProgress",
    }],
    run: Run::Now(|run| {
        let delay = delay_until(run, "InitialReplicationStartTime")?;
        act_on_each(run, &Action::StartInitialCopy(delay))
    }),
    ..WINDOWS_CMDLET
};

/// Zero for a time that has passed.
fn delay_until(run: &mut Invocation<'_>, param: &str) -> Result<SimDuration, ErrorRecord> {
    let Some(given) = run.value(param) else { return Ok(SimDuration::ZERO) };
    let unreadable = || {
        invalid_argument("InvalidDate", &format!("-{param} is not a date."), "Use Get-Date to create one.")
    };
    let start = u64::try_from(crate::calendar::seconds_to(given).ok_or_else(unreadable)?).unwrap_or(0);
    Ok(SimDuration::from_secs(start.saturating_sub(run.session().now().as_millis() / 1_000)))
}

pub(super) const STOP_INITIAL: Cmdlet = Cmdlet {
    name: "Stop-VMInitialReplication",
    synopsis: "Cancels an initial copy that is running or scheduled.",
    signature: PLAIN,
    examples: &[Example {
        script: "Use-LabPreset two-sites\nEnter-PSSession HV1\nNew-LabRole APP -Node HV1 | Out-Null\nEnable-VMReplication APP BROKER2 80 Kerberos\nStart-VMInitialReplication APP\n(Stop-VMInitialReplication APP -Passthru).State",
        output: "ReadyForInitialReplication",
    }],
    run: Run::Now(|run| act_on_each(run, &Action::StopInitialCopy)),
    ..START_INITIAL
};

pub(super) const SUSPEND: Cmdlet = Cmdlet {
    name: "Suspend-VMReplication",
    synopsis: "Pauses the replication of a VM. Its writes are still logged.",
    examples: &[Example {
        script: "Use-LabPreset two-sites\n(Suspend-VMReplication SQL1 -ComputerName HV1 -Passthru).Health",
        output: "Warning",
    }],
    run: Run::Now(|run| act_on_each(run, &Action::Suspend)),
    ..STOP_INITIAL
};

pub(super) const RESUME: Cmdlet = Cmdlet {
    name: "Resume-VMReplication",
    synopsis: "Resumes a replication that is paused or has failed, or starts a resynchronization.",
    signature: &[
        OF_VM,
        Param::new("Resynchronize", Kind::Switch, "Compares all blocks, and sends those that differ."),
        VM_OBJECT,
        RELATIONSHIP,
        PASSTHRU,
        VM_HOST,
    ],
    examples: &[Example {
        script: "Use-LabPreset two-sites\nEnter-PSSession HV1\nSuspend-VMReplication SQL1\n(Resume-VMReplication SQL1 -Resynchronize -Passthru).State",
        output: "Resynchronizing",
    }],
    run: Run::Now(|run| {
        act_on_each(run, &if run.flag("Resynchronize") { Action::Resynchronize } else { Action::Resume })
    }),
    ..STOP_INITIAL
};

pub(super) const STOP: Cmdlet = Cmdlet {
    name: "Stop-VMReplication",
    synopsis: "Cancels a resynchronization.",
    examples: &[Example {
        script: "Use-LabPreset two-sites\nEnter-PSSession HV1\nSuspend-VMReplication SQL1\nResume-VMReplication SQL1 -Resynchronize\n(Stop-VMReplication SQL1 -Passthru).State",
        output: "WaitingForStartResynchronize",
    }],
    run: Run::Now(|run| act_on_each(run, &Action::StopResynchronizing)),
    ..STOP_INITIAL
};

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-VMReplication",
    synopsis: "Removes the replication of a VM on one side. Run it on both sides. The replica stays as an ordinary VM.",
    examples: &[Example {
        script: "Use-LabPreset two-sites\nRemove-VMReplication SQL1 -ComputerName HV1, DR1\n(Get-VM SQL1 -ComputerName DR1).ReplicationState",
        output: "Disabled",
    }],
    run: Run::Now(|run| act_on_each(run, &Action::Remove)),
    ..STOP_INITIAL
};

pub(super) const RESET_STATISTICS: Cmdlet = Cmdlet {
    name: "Reset-VMReplicationStatistics",
    synopsis: "Restarts the replication statistics of a VM, which clears a warning about missed cycles.",
    examples: &[Example {
        script: "Use-LabPreset two-sites\nEnter-PSSession HV1\nWait-Lab 1h\nReset-VMReplicationStatistics SQL1\n(Measure-VMReplication SQL1).SuccessfulReplicationCount",
        output: "0",
    }],
    run: Run::Now(|run| act_on_each(run, &Action::ResetStatistics)),
    ..STOP_INITIAL
};

//! Replication groups, and the progress of their volumes.

use lab_script::format::view;
use lab_world::sites::{Group, Order, Partnership, Replication, Side, Status, VolumeAction, VolumeSettings};

use super::partnership::{DESTINATION, DESTINATION_GROUP, SOURCE, SOURCE_GROUP};
use super::{LOG_SIZE, MODE, RPO, find_group, host_at, lists_group, requested_settings};
use crate::calendar::date;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::{COMPUTER, emit_named};
use crate::mirror::sites::volume_name;

const GROUP_VIEW: View = view::list(
    "MSFT_WvrReplicationGroup",
    "a replication group",
    &[
        same("AsyncRPO"),
        same("ComputerName"),
        same("IsAutoFailover"),
        same("IsCluster"),
        same("IsInPartnership"),
        same("IsPrimary"),
        same("IsSuspended"),
        same("LastInSyncTime"),
        same("LogSizeInBytes"),
        same("LogVolume"),
        same("Name"),
        same("NumOfReplicas"),
        same("ReplicationMode"),
        same("ReplicationStatus"),
    ],
);

const REPLICA_VIEW: View = view::list(
    "MSFT_WvrReplica",
    "a replicated volume",
    &[
        same("DataVolume"),
        same("LastInSyncTime"),
        same("NumOfBytesRemaining"),
        same("PartitionSize"),
        same("ReplicationMode"),
        same("ReplicationStatus"),
    ],
);

/// Facts: replication V3.
fn status_word(partnership: Option<&Partnership>, side: Side) -> &'static str {
    let either = |source, destination| if side == Side::Primary { source } else { destination };
    match partnership.map(Partnership::status) {
        None => "NotInPartnership",
        Some(Status::Continuous) => "ContinuouslyReplicating",
        Some(Status::WithinRpo) => "ContinuouslyReplicating_InRPO",
        Some(Status::OutOfRpo) => "ContinuouslyReplicating_OutOfRPO",
        Some(Status::InitialBlockCopy) => "InitialBlockCopy",
        Some(Status::BlockCopy) => either("BlockCopyToDestination", "BlockCopyFromSource"),
        Some(Status::LogCopy) => either("LogRecordCopyToDestination", "LogRecordCopyFromSource"),
        Some(Status::WaitingForQuorum) => either("WaitingForQuorum", "ConnectingToSource"),
        Some(Status::Disconnected) => either("WaitingForDestination", "ConnectingToSource"),
        Some(Status::Suspended) => "ReplicationSuspended",
    }
}

fn object(
    world: &World,
    model: &Replication,
    (group, volume, side, settings): (&Group, LunId, Side, VolumeSettings),
) -> Object {
    let partnership = model.partnership_of(volume);
    let with_progress = |object: Object| {
        object
            .with("LastInSyncTime", partnership.and_then(Partnership::shows).map(date))
            .with("ReplicationMode", format!("{:?}", settings.mode))
            .with("ReplicationStatus", status_word(partnership, side))
    };
    let replica = with_progress(Object::of(&REPLICA_VIEW))
        .with("DataVolume", format!("{}\\", volume_name(world, volume)))
        .with("NumOfBytesRemaining", partnership.map_or(0, |it| it.remaining(model.now()).0))
        .with("PartitionSize", world.luns[volume].volume_size().0);
    with_progress(Object::of(&GROUP_VIEW))
        .with("AsyncRPO", settings.rpo.as_millis() / 1_000)
        .with(
            "ComputerName",
            world.host_name(partnership.map_or(group.host, |it| host_at(it, side))).as_str(),
        )
        .with("IsAutoFailover", world.clustered(volume))
        .with("IsCluster", world.clustered(volume))
        .with("IsInPartnership", partnership.is_some())
        .with("IsPrimary", side == Side::Primary)
        .with("IsSuspended", partnership.is_some_and(|it| it.suspended_at.is_some()))
        .with("LogSizeInBytes", settings.log_size.0)
        .with("LogVolume", format!("{}\\", volume_name(world, group.log)))
        .with("Name", group.name.as_str())
        .with("NumOfReplicas", 1_i64)
        .with("Replicas", vec![replica])
}

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-SRGroup",
    synopsis: "Lists the replication groups of a server. The property Replicas shows how much is still to be sent.",
    signature: &[
        COMPUTER.at(0),
        Param::new("Name", Kind::List(&Kind::Text), "Only these groups.").at(1),
        SOURCE,
        SOURCE_GROUP,
        DESTINATION,
        DESTINATION_GROUP,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-sites -Replication Synchronous\nGet-SRGroup -ComputerName HV1 | Format-Table Name, IsPrimary, ReplicationStatus",
        output: "Name IsPrimary ReplicationStatus\n---- --------- -----------------\nRG1       True ContinuouslyReplicating\nRG2      False ContinuouslyReplicating",
    }],
    run: Run::Now(list_everywhere),
    ..WINDOWS_CMDLET
};

/// Given a partnership, it lists the group on each of its two servers.
fn list_everywhere(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.value(SOURCE.name).is_none() {
        return on_each_host(run, "ComputerName", list);
    }
    for (server, group) in [(SOURCE, SOURCE_GROUP), (DESTINATION, DESTINATION_GROUP)] {
        let names = Value::list(run.items(group.name));
        run.replace("Name", names);
        let result = find::host(run.world(), &run.word(server.name)).and_then(|host| list(run, host));
        run.continue_after(result)?;
    }
    Ok(())
}

fn list(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let (now, world) = (run.session().now(), run.world());
    check_reachable(world, host)?;
    let model = world.replication().map(|it| it.at(now)).unwrap_or_default();
    let paired = model.partnerships.iter().flat_map(|it| {
        [
            (&it.source, it.volume, Side::Primary, it.settings),
            (&it.destination, it.copy, Side::Replica, it.settings),
        ]
    });
    let lone = model.lone_groups.iter().map(|it| (&it.group, it.volume, it.side, it.settings));
    let own = paired.chain(lone).filter(|it| lists_group(world, host, it.0.host, it.1));
    let objects = own.map(|it| object(world, &model, it)).collect();
    emit_named(run, "Name", "replication group", objects)
}

const NAME: Param =
    Param::new("Name", Kind::Text, "The replication group.").at(1).required().from_pipe(Pipe::Property);
const OF_SERVER: Param = Param { about: "Accepted. The lab finds a group by its name.", ..COMPUTER.at(0) };

fn act(
    run: &mut Invocation<'_>,
    action: fn(&Invocation<'_>, &Partnership, Side) -> Option<VolumeAction>,
) -> Result<(), ErrorRecord> {
    let (it, side) = find_group(run.world(), &run.word("Name"))?;
    match action(run, &it, side) {
        Some(action) => run.carry_out(&run.word("Name"), Order::Volume(it.volume, action).into()).map(drop),
        None => Ok(()),
    }
}

pub(super) const SUSPEND: Cmdlet = Cmdlet {
    name: "Suspend-SRGroup",
    synopsis: "Pauses a replication. On the source, this also dismounts the volume until Sync-SRGroup.",
    signature: &[OF_SERVER, NAME, FORCE],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset two-sites -Replication Synchronous\nSuspend-SRGroup -Name RG2 -Force\n(Get-SRGroup -Name RG1 -ComputerName HV1).ReplicationStatus",
        output: "ReplicationSuspended",
    }],
    run: Run::Now(|run| act(run, |_, _, side| Some(VolumeAction::Suspend(side)))),
    ..WINDOWS_CMDLET
};

pub(super) const SYNC: Cmdlet = Cmdlet {
    name: "Sync-SRGroup",
    synopsis: "Resumes a replication that is suspended.",
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-sites -Replication Synchronous\nSuspend-SRGroup -Name RG2 -Force\nWait-Lab 1m\nSync-SRGroup -Name RG2 -Force\n(Get-SRGroup -Name RG1 -ComputerName HV1).ReplicationStatus",
        output: "LogRecordCopyToDestination",
    }],
    run: Run::Now(|run| act(run, |_, it, _| it.suspended_at.map(|_| VolumeAction::Resume))),
    ..SUSPEND
};

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-SRGroup",
    synopsis: "Changes the log size or the mode of a replication. In the lab, both groups of a partnership share these settings.",
    signature: &[
        OF_SERVER,
        NAME,
        MODE,
        RPO.lab_only(&["AsyncRPO"], "Use Set-SRPartnership."),
        LOG_SIZE,
        FORCE,
    ],
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-sites -Replication Synchronous\nSet-SRGroup -Name RG1 -ReplicationMode Asynchronous\n(Get-SRGroup -Name RG1 -ComputerName HV1).ReplicationMode",
        output: "Asynchronous",
    }],
    run: Run::Now(|run| act(run, |run, it, _| Some(VolumeAction::Set(requested_settings(run, it.settings))))),
    ..SUSPEND
};

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-SRGroup",
    synopsis: "Removes a replication group whose partnership was removed. A former destination is mounted again.",
    examples: &[Example {
        script: "Use-LabPreset two-sites -Replication Synchronous\nEnter-PSSession HV1\nGet-SRPartnership | Remove-SRPartnership -Force\nGet-SRGroup | Remove-SRGroup -Force\n@(Get-SRGroup).Count",
        output: "0",
    }],
    run: Run::Now(remove),
    ..SUSPEND
};

fn remove(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (name, world) = (run.word("Name"), run.world());
    let lone = world.replication().and_then(|it| it.lone_groups.iter().find(|it| it.group.name.is(&name)));
    let volume = lone.map_or_else(|| find_group(world, &name).map(|it| it.0.volume), |it| Ok(it.volume))?;
    run.carry_out(&name, Order::RemoveGroup(volume).into()).map(drop)
}

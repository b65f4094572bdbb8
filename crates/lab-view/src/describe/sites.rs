//! The events of sites and replication.

use lab_units::{LunId, VmId};
use lab_world::World;
use lab_world::sites::{Event, FailoverKind, Loss, ResyncCause, SiteId, VmEvent, VolumeEvent};

use super::Description;
use crate::object::ObjectRef;
use crate::text::span;

lab_units::late! { pub(crate) hooks {
    describe: for<'a> fn(&'a World, &Event) -> Description<'a> = describe;
    objects: fn(&World, &Event) -> Vec<ObjectRef> = objects;
    members: fn(&World, SiteId) -> Vec<ObjectRef> = |world, site| world.site_members(site).map(ObjectRef::from).collect();
} }

fn objects(_: &World, event: &Event) -> Vec<ObjectRef> {
    Vec::from_iter(match *event {
        Event::SiteAdded(_) | Event::LinkSet(_) => None,
        Event::Placed(member, _) => Some(member.into()),
        Event::ReceiverSet(host) => Some(ObjectRef::Host(host)),
        Event::BrokerAdded(role) => Some(ObjectRef::Service(role)),
        Event::Vm(vm, _) => Some(ObjectRef::Vm(vm)),
        Event::Volume(lun, _) => Some(ObjectRef::Lun(lun)),
    })
}

#[rustfmt::skip]
fn describe<'a>(world: &'a World, event: &Event) -> Description<'a> {
    let new = |name| Description::new(world, name);
    let site = |id: SiteId| world.sites()[id.0 as usize].name.clone();
    match *event {
        Event::SiteAdded(id) => new("SiteAdded").field("site", &site(id)).text("The site {site} was added."),
        Event::Placed(member, id) => new("SiteAssigned").field("member", &crate::recovery::member_name(world, member))
            .field("site", &id.map_or("none".into(), site))
            .text_either(id.is_some(), "{member} is now in the site {site}.", "{member} is now outside both sites."),
        Event::LinkSet(link) => new("SiteLinkSet").field("bandwidth", &link.bandwidth.to_string()).field("latency", &link.round_trip.to_string())
            .detail("trip", &span(link.round_trip))
            .text("The link between the sites now carries {bandwidth}, with a round trip of {trip}."),
        Event::ReceiverSet(host) => new("ReplicaServerSet").field("host", &host).text("The replica server settings of {host} were changed."),
        Event::BrokerAdded(role) => new("ReplicaBrokerAdded").field("role", &role).text("{role} became the Replica Broker of its cluster."),
        Event::Vm(vm, event) => of_vm(world, vm, event),
        Event::Volume(lun, event) => of_volume(world, lun, event),
    }
}

#[rustfmt::skip]
fn of_vm(world: &World, vm: VmId, event: VmEvent) -> Description<'_> {
    let new = |name, text| Description::new(world, name).field("vm", &vm).text(text);
    match event {
        VmEvent::Enabled => new("ReplicationEnabled", "Replication was enabled for {vm}."),
        VmEvent::Changed => new("ReplicationChanged", "The replication settings of {vm} were changed."),
        VmEvent::InitialCopyStarted(size) => new("InitialReplicationStarted", "The initial replication of {vm} began, with {size} to send.").detail("size", &size),
        VmEvent::InitialCopyStopped => new("InitialReplicationStopped", "The initial replication of {vm} was cancelled."),
        VmEvent::InitialCopyEnded => new("InitialReplicationEnded", "The initial replication of {vm} finished."),
        VmEvent::SendFailed { is_retried } => new("ReplicationFailed", "").field("retried", &is_retried)
            .text_either(is_retried, "{vm} cannot reach its replica server. Hyper-V retries every 5 minutes.", "The replica server rejected the changes of {vm}.")
            .rule("facts: replication A3", "Replication recovers from a network failure by itself. After any other failure, it must be resumed."),
        VmEvent::Recovered => new("ReplicationRecovered", "{vm} reaches its replica server again."),
        VmEvent::Suspended { by_shutdown } => new("ReplicationSuspended", "")
            .text_either(by_shutdown, "The replication of {vm} was suspended, because its host shut down during a transfer.", "The replication of {vm} was paused."),
        VmEvent::Resumed => new("ReplicationResumed", "The replication of {vm} was resumed."),
        VmEvent::ResyncRequired(cause) => new("ResynchronizationRequired", match cause {
            ResyncCause::LogTooLarge => "{vm} must be resynchronized, because its logs have grown to half the size of its disks.",
            ResyncCause::VolumeFull => "{vm} must be resynchronized, because its logs have filled their volume.",
            ResyncCause::Crash => "{vm} must be resynchronized, because it crashed while its log was open.",
            ResyncCause::Reverted => "{vm} must be resynchronized, because a failover took it back to an earlier moment.",
        }).rule("facts: replication H13", "Nothing is logged or sent until a resynchronization starts. By default, that happens between 18:30 and 06:00."),
        VmEvent::ResyncStarted => new("ResynchronizationStarted", "Hyper-V began to compare {vm} with its replica, block by block."),
        VmEvent::ResyncCompared(size) => new("ResynchronizationCompared", "{vm} differs from its replica by {size}.").detail("size", &size),
        VmEvent::ResyncStopped => new("ResynchronizationStopped", "The resynchronization of {vm} was cancelled."),
        VmEvent::ResyncEnded => new("ResynchronizationEnded", "The resynchronization of {vm} finished."),
        VmEvent::Prepared => new("FailoverPrepared", "{vm} has sent its last writes, and is ready for a planned failover."),
        VmEvent::TestStarted => new("TestFailoverStarted", "A test failover of {vm} began. Replication continues."),
        VmEvent::TestEnded => new("TestFailoverEnded", "The test failover of {vm} ended."),
        VmEvent::FailedOver(loss) => with_loss(new("FailedOver", ""), loss)
            .text_either(loss.lost.bytes.0 > 0, "{vm} failed over to its replica. The last {span} of writes ({size}) were lost.", "{vm} failed over to its replica. No data was lost."),
        VmEvent::WritesDiscarded(loss) => with_loss(new("WritesDiscarded", "The former primary of {vm} accepted more writes after the failover. In all, {span} of its writes ({size}) are lost."), loss),
        VmEvent::FailoverCancelled => new("FailoverCancelled", "The failover of {vm} was cancelled."),
        VmEvent::FailoverCompleted => new("FailoverCompleted", "The failover of {vm} was completed, and its other recovery points were deleted."),
        VmEvent::BecameReplica => new("PrimaryBecameReplica", "The former primary of {vm} is ready to become the replica."),
        VmEvent::Reversed => new("ReplicationReversed", "The replication of {vm} was reversed."),
        VmEvent::Removed => new("ReplicationRemoved", "The replication of {vm} was removed on one side."),
    }
}

#[rustfmt::skip]
fn of_volume(world: &World, lun: LunId, event: VolumeEvent) -> Description<'_> {
    // The disks behind a volume change with the direction, but its label does not.
    let label = world.luns.get(lun).and_then(|it| it.volume()).map(|it| it.label.clone()).filter(|it| !it.is(""));
    let new = |name, text| Description::new(world, name).field("volume", &label.clone().unwrap_or_else(|| world.lun_name(lun))).text(text);
    match event {
        VolumeEvent::Added => new("PartnershipAdded", "Storage Replica began to replicate the volume {volume}."),
        VolumeEvent::Changed => new("PartnershipChanged", "The replication settings of the volume {volume} were changed."),
        VolumeEvent::BlockCopyStarted(size) => new("BlockCopyStarted", "A block copy of the volume {volume} began, with {size} to copy.").detail("size", &size)
            .rule("facts: replication S7", "Blocks are copied at the start, and whenever the log no longer holds all changes. Meanwhile the destination is unusable."),
        VolumeEvent::BlockCopyEnded => new("BlockCopyEnded", "The block copy of the volume {volume} finished."),
        VolumeEvent::Disconnected => new("PartnerLost", "The source and the destination of the volume {volume} lost their connection."),
        VolumeEvent::WritesAlone => new("SourceWritesAlone", "The volume {volume} stopped waiting for its destination. New writes have only one copy.")
            .rule("facts: replication S7", "Even a synchronous source continues alone when its destination stays away."),
        VolumeEvent::LogCopyStarted(size) => new("LogCopyStarted", "The volume {volume} began to send {size} from its log.").detail("size", &size),
        VolumeEvent::CaughtUp => new("DestinationCaughtUp", "The destination of the volume {volume} has caught up."),
        VolumeEvent::RpoExceeded => new("RpoExceeded", "The destination of the volume {volume} is further behind than its RPO allows."),
        VolumeEvent::RpoMet => new("RpoMet", "The destination of the volume {volume} is within its RPO again."),
        VolumeEvent::Reversed(loss) => with_loss(new("DirectionReversed", ""), loss)
            .text_either(loss.lost.bytes.0 > 0, "The copy of the volume {volume} became the source. The last {span} of writes ({size}) were lost.", "The copy of the volume {volume} became the source. No data was lost."),
        VolumeEvent::Suspended => new("PartnershipSuspended", "The replication of the volume {volume} was suspended."),
        VolumeEvent::Resumed => new("PartnershipResumed", "The replication of the volume {volume} was resumed."),
        VolumeEvent::Removed => new("PartnershipRemoved", "The partnership of the volume {volume} was removed."),
        VolumeEvent::GroupRemoved => new("ReplicationGroupRemoved", "The replication group of the volume {volume} was removed."),
    }
}

fn with_loss(description: Description<'_>, loss: Loss) -> Description<'_> {
    description
        .field("planned", &(loss.kind == FailoverKind::Planned))
        .field("lost_bytes", &loss.lost.bytes.0)
        .detail("span", &span(loss.lost.span))
        .detail("size", &loss.lost.bytes)
        .rule(
            "facts: replication K2",
            "A failover loses the writes that were confirmed after the moment that the surviving copy shows.",
        )
}

//! The state, statistics and recovery points of replicated VMs (facts: replication C4, C5).

use lab_kernel::SimTime;
use lab_script::format::view::titled;
use lab_world::sites::{Health, Pair, Side};

use super::RELATIONSHIP;
use crate::calendar::{date, date_time};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::time_span;
use crate::cmdlet::windows::edit::not_found;
use crate::cmdlet::windows::hyper_v::vm::{OF_VM, VM_OBJECT, selected_or_all_vms, vm_part_object};
use crate::types::enums::{REPLICATION_HEALTH, REPLICATION_MODE, REPLICATION_STATE};

const ALIASES: &[(&str, &str)] = &[
    ("Name", "VMName"),
    ("Id", "VMId"),
    ("State", "ReplicationState"),
    ("Health", "ReplicationHealth"),
    ("Mode", "ReplicationMode"),
    ("FrequencySec", "ReplicationFrequencySec"),
    ("PrimaryServer", "PrimaryServerName"),
    ("ReplicaServer", "ReplicaServerName"),
    ("ReplicaPort", "ReplicaServerPort"),
    ("AuthType", "AuthenticationType"),
    ("Relationship", "ReplicationRelationshipType"),
    ("RelationshipType", "ReplicationRelationshipType"),
    ("LReplTime", "LastReplicationTime"),
    ("AvgLatency", "AverageReplicationLatency"),
];

const REPLICATION: View = table(
    "VMReplication",
    "the replication of a VM",
    &[
        same("VMName"),
        titled("State", "ReplicationState"),
        titled("Health", "ReplicationHealth"),
        titled("Mode", "ReplicationMode"),
        titled("FrequencySec", "ReplicationFrequencySec"),
        titled("PrimaryServer", "PrimaryServerName").shown(without_domain),
        titled("ReplicaServer", "ReplicaServerName").shown(without_domain),
        titled("ReplicaPort", "ReplicaServerPort"),
        titled("AuthType", "AuthenticationType"),
        titled("Relationship", "ReplicationRelationshipType"),
    ],
)
.aliases(ALIASES);

const STATISTICS: View = table(
    "VMReplicationHealth",
    "the replication statistics of a VM",
    &[
        same("VMName"),
        titled("State", "ReplicationState"),
        titled("Health", "ReplicationHealth"),
        titled("LReplTime", "LastReplicationTime"),
        titled("PReplSize(M)", "PendingReplicationSize").shown(in_megabytes),
        titled("AvgLatency", "AverageReplicationLatency"),
        titled("AvgReplSize(M)", "AverageReplicationSize").shown(in_megabytes),
        titled("Relationship", "ReplicationRelationshipType"),
    ],
)
.aliases(ALIASES);

fn without_domain(_: &Value, name: Value) -> Value {
    name.to_string().split('.').next().unwrap_or_default().into()
}

fn in_megabytes(_: &Value, bytes: Value) -> Value {
    format!("{:.2}", bytes.to_string().parse::<f64>().unwrap_or_default() / 1_048_576.0).into()
}

const fn filter(name: &'static str) -> Param {
    Param::new(name, Kind::Text, "Only the VMs that have this value.")
}

const FILTERS: [&str; 6] = [
    "ReplicationState",
    "ReplicationHealth",
    "ReplicationMode",
    RELATIONSHIP.name,
    "PrimaryServerName",
    "ReplicaServerName",
];

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-VMReplication",
    synopsis: "Shows the state, health and settings of replicated VMs.",
    signature: &[
        OF_VM.alias(&["Name"]),
        VM_OBJECT,
        filter(FILTERS[0]).alias(&["State"]),
        filter(FILTERS[1]).alias(&["Health"]),
        filter(FILTERS[2]).alias(&["Mode"]),
        RELATIONSHIP,
        filter(FILTERS[4]),
        filter(FILTERS[5]),
        VM_HOST,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-sites\nGet-VMReplication -ComputerName HV1, DR1",
        output: "VMName State       Health Mode    FrequencySec PrimaryServer ReplicaServer ReplicaPort AuthType Relationship\n------ -----       ------ ----    ------------ ------------- ------------- ----------- -------- ------------\nSQL1   Replicating Normal Primary          300 BROKER1       BROKER2                80 Kerberos Simple\nSQL1   Replicating Normal Replica          300 BROKER1       BROKER2                80 Kerberos Simple",
    }],
    run: Run::Now(|run| list(run, replication_object)),
    ..WINDOWS_CMDLET
};

pub(super) const MEASURE: Cmdlet = Cmdlet {
    name: "Measure-VMReplication",
    synopsis: "Shows the replication statistics of VMs: the last cycle, the pending size, and the cycles that were missed.",
    examples: &[Example {
        script: "Use-LabPreset two-sites\nWait-Lab 1h\n(Measure-VMReplication SQL1 -ComputerName HV1).SuccessfulReplicationCount",
        output: "12",
    }],
    run: Run::Now(|run| list(run, statistics_object)),
    ..GET
};

/// The relationships of a VM. A replica that replicates onward has two.
fn relationships(world: &World, vm: VmId) -> impl Iterator<Item = (&Pair, Side)> {
    [Side::Replica, Side::Primary]
        .into_iter()
        .filter_map(move |side| Some((world.replication()?.pair_with(vm, side)?, side)))
}

/// A VM that is asked for by name and is not replicated is an error (assumed).
fn list(run: &mut Invocation<'_>, object: fn(&Session, &Pair, Side) -> Object) -> Result<(), ErrorRecord> {
    for vm in selected_or_all_vms(run, "VMName")? {
        let session = &run.lab().session;
        let all: Vec<_> =
            relationships(session.world(), vm).map(|(pair, side)| object(session, pair, side)).collect();
        let name = &run.world().vms[vm].name;
        if all.is_empty() && run.texts("VMName").iter().any(|asked| name.is(asked)) {
            let fact = format!("Replication is not enabled for the virtual machine {name}.");
            run.write_error(not_found(fact, "Enable it with Enable-VMReplication."));
        }
        let fits = |object: &Object, name: &str| {
            let (world, value) = (run.world(), object.get(name).map(Value::to_string).unwrap_or_default());
            run.text(name).is_none_or(|wanted| same_name(world.short_name(wanted), world.short_name(&value)))
        };
        let chosen: Vec<_> = all.into_iter().filter(|it| FILTERS.iter().all(|name| fits(it, name))).collect();
        run.emit_all(chosen);
    }
    Ok(())
}

pub(super) fn pass_thru(run: &mut Invocation<'_>, vm: VmId) {
    if run.passes_thru() {
        let session = &run.lab().session;
        let object = relationships(session.world(), vm)
            .last()
            .map(|(pair, side)| replication_object(session, pair, side));
        run.emit_all(object);
    }
}

fn with_words(object: Object, state: &str, health: &str, mode: &str) -> Object {
    object
        .with("ReplicationState", REPLICATION_STATE.value(state))
        .with("ReplicationHealth", REPLICATION_HEALTH.value(health))
        .with("ReplicationMode", REPLICATION_MODE.value(mode))
}

fn with_state_of(object: Object, pair: &Pair, side: Side, now: SimTime) -> Object {
    let mode = match (side, pair.upstream) {
        (Side::Primary, None) if !pair.failover.is_some_and(|it| it.is_primary_released) => "Primary",
        (Side::Replica, Some(_)) => "ExtendedReplica",
        _ => "Replica",
    };
    with_words(object, &format!("{:?}", pair.state(side)), &format!("{:?}", pair.health(side, now).0), mode)
}

/// Adds the state, health and mode of its replication to a VM.
pub(crate) fn with_state(session: &Session, vm: VmId, object: Object) -> Object {
    let world = session.world();
    if let Some((pair, side)) = relationships(world, vm).next() {
        return with_state_of(object, pair, side, session.now());
    }
    let is_test = world.replication().is_some_and(|model| model.pairs().any(|it| it.test == Some(vm)));
    with_words(object, "Disabled", "NotApplicable", if is_test { "TestReplica" } else { "None" })
}

fn common_object(session: &Session, view: &'static View, pair: &Pair, side: Side) -> Object {
    let world = session.world();
    let object = vm_part_object(world, pair.vm_at(side), view.name).viewed(view);
    with_state_of(object, pair, side, session.now())
        .with("PrimaryServerName", world.replication_name(pair.contact.from))
        .with("ReplicaServerName", world.replication_name(pair.contact.to))
        .with(
            "CurrentReplicaServerName",
            format!("{}.{}", world.host_name(pair.contact.to), world.domain_name()),
        )
        .with(RELATIONSHIP.name, if pair.upstream.is_some() { "Extended" } else { "Simple" })
        .with("LastReplicationTime", pair.latest.map(|it| date(it.time)))
}

fn replication_object(session: &Session, pair: &Pair, side: Side) -> Object {
    let (settings, drives) = (pair.settings, session.world().vm_drives(pair.vm_at(side)));
    let paths = drives.iter().map(|it| it.file.path.to_string());
    let (excluded, replicated): (Vec<_>, Vec<_>) =
        paths.partition(|path| pair.disks.excluded.iter().any(|it| it.is(path)));
    common_object(session, &REPLICATION, pair, side)
        .with("ReplicationFrequencySec", settings.interval.as_millis() / 1_000)
        .with("ReplicaServerPort", settings.port)
        .with("AuthenticationType", "Kerberos")
        .with("CompressionEnabled", settings.is_compressed)
        .with("RecoveryHistory", settings.history)
        .with("VSSSnapshotFrequencyHour", settings.snapshot_hours)
        .with("AutoResynchronizeEnabled", settings.resyncs_automatically)
        .with("AutoResynchronizeIntervalStart", time_span(settings.resync_window.0))
        .with("AutoResynchronizeIntervalEnd", time_span(settings.resync_window.1))
        .with("ReplicatedDisks", replicated)
        .with("ExcludedDisks", excluded)
}

fn statistics_object(session: &Session, pair: &Pair, side: Side) -> Object {
    let (now, statistics) = (session.now(), pair.statistics(session.now()));
    let pending =
        session.world().replication().filter(|_| side == Side::Primary).map(|it| it.at(now).pending(pair));
    let whole_seconds = |span: SimDuration| time_span(SimDuration::from_secs(span.as_millis() / 1_000));
    let (cycles, (health, reason)) = (statistics.successful.max(1), pair.health(side, now));
    common_object(session, &STATISTICS, pair, side)
        .with("PendingReplicationSize", pending.unwrap_or_default().0)
        .with("AverageReplicationSize", statistics.total_size.0 / cycles)
        .with("MaximumReplicationSize", statistics.largest_size.0)
        .with("AverageReplicationLatency", whole_seconds(statistics.total_latency / cycles))
        .with("MaximumReplicationLatency", whole_seconds(statistics.longest_latency))
        .with("SuccessfulReplicationCount", statistics.successful)
        .with("MissedReplicationCount", pair.missed_cycles(now))
        .with("ReplicationErrors", statistics.errors)
        .with("ReplicationHealthDetails", Vec::from_iter(reason.filter(|_| health != Health::Normal)))
        .with("MonitoringStartTime", date(statistics.start))
        .with("MonitoringEndTime", date(now))
}

/// The recovery points of a replica as checkpoints, oldest first.
pub(crate) fn recovery_points(world: &World, vm: VmId) -> Vec<Object> {
    let points =
        world.replication().and_then(|it| it.receiving(vm)).map(Pair::recovery_points).unwrap_or_default();
    let object = |point: &lab_world::sites::RecoveryPoint| {
        let [year, month, day, hour, minute, second] = date_time(point.moment.time).parts();
        let name = format!(
            "{} - Replica - ({month}/{day}/{year} - {hour:02}:{minute:02}:{second:02})",
            world.vms[vm].name
        );
        vm_part_object(world, vm, "VMSnapshot")
            .with("Name", name)
            .with(
                "SnapshotType",
                if point.is_application_consistent { "AppConsistentReplica" } else { "Replica" },
            )
            .with("CreationTime", date(point.moment.time))
            .with("ParentSnapshotName", Value::Null)
    };
    points.iter().map(object).collect()
}

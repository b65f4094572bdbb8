//! Downtime, weak points and invariants.

use lab_view::availability::{AvailabilityView, Cause, Ledger};
use lab_view::weak_point::{
    Plan, Search, Service, WeakPoint, failures_text, not_judged, service_name, services_up,
};
use lab_world::invariant;

use super::common::vms_and_services;
use super::{seconds, span};
use crate::cmdlet::prelude::*;

pub(super) const GET_AVAILABILITY: Cmdlet = Cmdlet {
    name: "Get-LabAvailability",
    synopsis: "Shows the availability of VMs since their first start, and their downtime by cause, in seconds. StalledSeconds is the time that a running VM spent waiting for its disk.",
    notes: &[
        "A VM and its replicas share one row. In a lab with a second site, LostDataSeconds and LostDataBytes add up the writes that its failovers lost.",
    ],
    signature: &[Param::new(
        "Name",
        Kind::List(&Names::Vm.kind()),
        "The VMs or services. The default is every VM that has ever run.",
    )
    .at(0)
    .alias(&["VMName", "VM"])
    .from_pipe(Pipe::Either)],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nMove-ClusterVirtualMachineRole WEB1 -Node HV2 -MigrationType Quick | Out-Null\nGet-LabAvailability | Format-Table Name, LostSeconds, PlannedSeconds",
        output: "Name LostSeconds PlannedSeconds\n---- ----------- --------------\nSQL1           0              0\nWEB1 38.19549564    38.19549564",
    }],
    run: Run::Now(get_availability),
    ..LAB_CMDLET
};

fn get_availability(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let names = run.names("Name")?;
    let mut chosen = vms_and_services(run, &names);
    let session = run.session();
    let (mut ledger, has_sites) = (Ledger::default(), session.world().replication().is_some());
    ledger.catch_up(session.world(), session.log());
    let all = ledger.views(session.world(), session.now());
    if names.is_empty() {
        chosen = all.iter().map(|view| view.vm).collect();
    }
    for vm in chosen {
        match all.iter().find(|view| view.vm == ledger.serving_copy(vm)) {
            Some(view) if has_sites => run.emit(
                availability_object(view)
                    .with("LostDataSeconds", seconds(view.lost_data.span))
                    .with("LostDataBytes", view.lost_data.bytes.0),
            ),
            Some(view) => run.emit(availability_object(view)),
            None => {
                let message = format!("{} never ran.", run.world().vms[vm].name);
                let error = ErrorRecord::refusal(Category::InvalidOperation, "NeverRan", message);
                run.write_error(error.hint("Availability is counted from its first start."));
            }
        }
    }
    Ok(())
}

const AVAILABILITY_VIEW: View = plain("LabAvailability", "the availability of a service");

fn availability_object(view: &AvailabilityView) -> Object {
    let of = |cause| seconds(view.of(cause));
    Object::of(&AVAILABILITY_VIEW)
        .with("Name", view.name.as_str())
        .with("UpSeconds", seconds(view.up))
        .with("LostSeconds", seconds(view.lost))
        .with("Availability", view.percent())
        .with("BrownoutSeconds", of(Cause::Brownout))
        .with("BlackoutSeconds", of(Cause::Blackout))
        .with("PlannedSeconds", of(Cause::Planned))
        .with("DetectionSeconds", of(Cause::Detection))
        .with("WaitingSeconds", of(Cause::Waiting))
        .with("RestartSeconds", of(Cause::Restart))
        .with("QuorumLostSeconds", of(Cause::QuorumLost))
        .with("StorageSeconds", of(Cause::Storage))
        .with("OrderedSeconds", of(Cause::Ordered))
        .with("NoClusterSeconds", of(Cause::NoCluster))
        .with("BootSeconds", of(Cause::Boot))
        .with("UnreachableSeconds", of(Cause::Unreachable))
        .with("StalledSeconds", of(Cause::Stalled))
}

pub(super) const FIND_WEAK_POINT: Cmdlet = Cmdlet {
    name: "Find-LabWeakPoint",
    synopsis: "Fails each component in turn in a copy of the lab, and lists the failures that take a service down. Routine problems, such as a hung guest, are not tested.",
    signature: &[
        Param::new(
            "Pairs",
            Kind::Switch,
            "Also tries pairs of failures, and lists those that do more harm together than alone.",
        ),
        Param::new("Service", Kind::List(&Kind::Text), "Checks only these VMs, file servers or clusters.")
            .at(0),
        Param::new(
            "For",
            Kind::Duration,
            "How long each copy of the lab is observed. The default is 10m, or the resiliency period plus 6m if that is longer.",
        ),
        Param::new(
            "LongerThan",
            Kind::Duration,
            "Ignores a service that recovers within this time. The default is 0s.",
        ),
    ],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2008R2 -Seed 1\nFind-LabWeakPoint -Service WEB1 -LongerThan 5m",
        output: "Failure                   Service DownSeconds Back\n-------                   ------- ----------- ----\nArrayDown ARRAY1          WEB1            600 False\nNetworkDown Public        WEB1            600 False\nNetworkDown iSCSI         WEB1            600 False\nNetworkFlapping Public    WEB1            300 False\nNicReceiveLost HV1/Public WEB1            600 False\nNicSendLost HV1/Public    WEB1            600 False",
    }],
    run: Run::Waits(|run| Box::pin(find_weak_point(run))),
    ..LAB_CMDLET
};

async fn find_weak_point(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let asked = run.duration("For").and_then(span);
    let tolerated = run.duration("LongerThan").and_then(span);
    let plan = Plan {
        pairs: run.flag("Pairs"),
        watch: asked.unwrap_or(Plan::usual_for(run.world()).watch),
        tolerated: tolerated.unwrap_or(Plan::USUAL.tolerated),
    };
    let services = named_services(run)?;
    if let Some(sentence) = not_judged(run.world()).filter(|_| services.is_none()) {
        run.warn(sentence);
    }
    let mut search = Search::new(run.session(), plan, services);
    let permille = |(done, all): (usize, usize)| (done as u64 * 1_000 / all.max(1) as u64) as u32;
    run.work_on_copies(&mut |budget| (!search.advance(budget)).then(|| permille(search.progress()))).await?;
    for sentences in search.remarks() {
        run.warn(sentences);
    }
    let rows: Vec<_> = search.found().iter().map(|point| row(run.world(), point)).collect();
    run.emit_all(rows);
    Ok(())
}

fn named_services(run: &Invocation<'_>) -> Result<Option<Vec<Service>>, ErrorRecord> {
    let names = run.texts("Service");
    if names.is_empty() {
        return Ok(None);
    }
    let world = run.world();
    let all = services_up(world);
    let pick = |given: &String| {
        let named = all.iter().map(|service| (*service, service_name(world, *service)));
        find::pick("service that is up", given, named, "")
    };
    names.iter().map(pick).collect::<Result<_, _>>().map(Some)
}

const WEAK_POINT_VIEW: View = table(
    "LabWeakPoint",
    "a weak point",
    &[same("Failure"), same("Service"), same("DownSeconds"), same("Back").shown(back_or_recovering)],
);

fn back_or_recovering(point: &Value, back: Value) -> Value {
    if point.member("StillRecovering").is_true() { "Still recovering".into() } else { back }
}

pub fn row(world: &World, point: &WeakPoint) -> Object {
    Object::of(&WEAK_POINT_VIEW)
        .with("Failure", failures_text(world, &point.failures))
        .with("Service", service_name(world, point.service).as_str())
        .with("DownSeconds", seconds(point.down))
        .with("Back", point.is_back)
        .with("StillRecovering", point.is_recovering)
}

pub(super) const TEST_INVARIANT: Cmdlet = Cmdlet {
    name: "Test-LabInvariant",
    synopsis: "Checks each of the simulator's invariants, and reports whether it holds.",
    examples: &[Example {
        script: "Test-LabInvariant",
        output: "Name                    State About\n----                    ----- -----\nCloudKnowsOnlyReports   Held  The management server's records are never newer than the last report from each host.\nCloudStartsOneCopy      Held  The management server never starts an instance whose disk is in use, unless an administra…\nCopiesApart             Held  No two copies share a fault domain, unless their volume is nested.\nCopyAddsUp              Held  The total sent by a completed migration equals the sum of its passes.\nCopyNeverAhead          Held  A replica never shows a later moment than its source.\nFailoverLosesNothing    Held  A planned failover loses no data, nor does one to a synchronous copy that was in sync.\nMemoryFits              Held  The VMs on a host, including incoming ones, use no more memory than the host has.\nOneHostPerVm            Held  A VM runs on at most one host that can write to its files, unless quorum was forced.\nOneNodePerKey           Held  No two nodes register the same reservation key, even if they are in different clusters.\nOneNodePerService       Held  A clustered service is online on at most one node that can write to its disk (or, without…\nOneOwnerPerDisk         Held  A clustered disk is mounted by at most one host that can write to it, unless quorum was f…\nOneQuoratePartition     Held  A cluster never has two separate partitions with quorum, unless quorum was forced or a le…\nOneViewPerRegroup       Held  After a regroup, the nodes agree on the members and the leader, and are members themselve…\nOneWitnessHolder        Held  At most one node with quorum holds a cluster's witness and can write to it, unless quorum…\nOnlineVolumeIsCurrent   Held  An online volume of a pool has a current copy of all its data.\nPoolNotExceeded         Held  The blocks allocated on an array never exceed its pool.\nRolesNeedAService       Held  A clustered VM runs only on a host with a running cluster service. On an isolated host it…\nSameVersionSameDatabase Held  Members with the same database version have the same cluster database.\nVmDiskOnOneHost         Held  A running VM's pass-through disk is open on one host, for one VM, and is not mounted.\nVmWithItsDisk           Held  A VM on a single-owner disk runs where that disk is mounted, or waits for it.\nVotesFit                Held  Only nodes of the cluster vote, and the witness has one vote at most.",
    }],
    run: Run::Now(test_invariant),
    ..LAB_CMDLET
};

const INVARIANT_VIEW: View =
    table("LabInvariant", "an invariant", &[same("Name"), same("State"), same("About")]);

fn test_invariant(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for invariant in invariant::ALL {
        let seen = run.session().findings().find(|finding| finding.name == invariant.name).cloned();
        let since = seen.as_ref().map(|finding| lab_view::text::clock(finding.time));
        let broken = seen.map(|finding| finding.by).or((invariant.check)(run.world()).err());
        let object = Object::of(&INVARIANT_VIEW)
            .with("Name", invariant.name)
            .with("State", if broken.is_none() { "Held" } else { "Broken" })
            .with("About", invariant.about)
            .with("Rule", invariant.rule)
            .with("Since", since)
            .with("BrokenBy", broken);
        run.emit(object);
    }
    Ok(())
}

//! Downtime, weak points and invariants.

use lab_view::availability::{AvailabilityView, Cause, availability};
use lab_view::weak_point::{
    Plan, Search, Service, WeakPoint, failures_text, not_judged, service_name, services_up,
};
use lab_world::invariant;

use super::common::vms_and_services;
use super::{seconds, span};
use crate::cmdlet::prelude::*;

pub(super) const GET_AVAILABILITY: Cmdlet = Cmdlet {
    name: "Get-LabAvailability",
    synopsis: "Shows how long the users of VMs were served since the first start, and how many seconds they lost to which cause. StalledSeconds is the time in which a VM ran but waited for its disk.",
    signature: &[Param::new(
        "Name",
        Kind::List(&Names::Vm.kind()),
        "Which VMs or services; all VMs that ever ran by default.",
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
    let all = availability(session.world(), session.log(), session.now());
    if names.is_empty() {
        chosen = all.iter().map(|view| view.vm).collect();
    }
    for vm in chosen {
        match all.iter().find(|view| view.vm == vm) {
            Some(view) => run.emit(object(view)),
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

fn object(view: &AvailabilityView) -> Object {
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
    synopsis: "Fails each part in turn on a copy of the lab, and lists what takes a service down. Everyday trouble, such as a hung guest, is not tried.",
    signature: &[
        Param::new(
            "Pairs",
            Kind::Switch,
            "Also tries pairs of failures, and lists those that do more harm together than alone.",
        ),
        Param::new("Service", Kind::List(&Kind::Text), "Only these: VMs, file servers, the cluster.").at(0),
        Param::new(
            "For",
            Kind::Duration,
            "How long each copy is watched. The default is 10m, or 6m more than a longer resiliency period.",
        ),
        Param::new(
            "LongerThan",
            Kind::Duration,
            "Ignores a service that is back within this time; 0s by default.",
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
    synopsis: "Checks every invariant and reports it as held or broken.",
    examples: &[Example {
        script: "Test-LabInvariant",
        output: "Name                    State About\n----                    ----- -----\nCloudKnowsOnlyReports   Held  Nothing that the management server believes is newer than the last answer of the host tha…\nCloudStartsOneCopy      Held  The management server never orders the start of an instance while a copy of it has the di…\nCopiesApart             Held  No two copies share a fault domain, unless their volume is nested.\nCopyAddsUp              Held  A completed migration sent exactly what its passes sent.\nMemoryFits              Held  The virtual machines on a host, arriving ones included, have no more memory than the host.\nOneHostPerVm            Held  A virtual machine runs on at most one host whose writes to its files still arrive, unless…\nOneNodePerKey           Held  No two nodes register the same reservation key, even if they are in different clusters.\nOneNodePerService       Held  A clustered service is online on at most one node that can write to its disk, or without …\nOneOwnerPerDisk         Held  A clustered disk is mounted for writing by at most one host whose writes still arrive, un…\nOneQuoratePartition     Held  No two nodes of a cluster lead quorate partitions that do not know of each other, unless …\nOneViewPerRegroup       Held  Nodes whose views come from the same regroup have the same members and the same leader, a…\nOneWitnessHolder        Held  In each cluster at most one quorate node holds the witness and can write to it, unless qu…\nOnlineVolumeIsCurrent   Held  An online volume of a pool has a current copy of all its data.\nPoolNotExceeded         Held  The blocks allocated on an array never exceed its pool.\nRolesNeedAService       Held  A clustered virtual machine runs only where a cluster service runs; on an isolated host i…\nSameVersionSameDatabase Held  Members that have stored the same version of the cluster database have the same database.\nVmDiskOnOneHost         Held  A pass-through disk of a running virtual machine is open on one host, for one virtual mac…\nVmWithItsDisk           Held  A virtual machine on a disk that one node owns at a time runs where that disk is mounted,…\nVotesFit                Held  Only nodes of the cluster vote, and the witness has one vote at most.",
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

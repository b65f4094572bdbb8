//! Services, and roles that the lab makes in one step.

use lab_cluster::Order;
use lab_units::{Bytes, ServiceId};
use lab_view::service::contrast::{Contrast, LEFT_OUT, Trial};
use lab_view::service::{Downtime, design, runs_on, traps};
use lab_world::command::VmSpec;
use lab_world::service::{ServiceKind, ServiceSpec};

use super::seconds;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::{CLUSTER, NO_MEMORY, add_service_role, lacks_memory};
use crate::lab::Handle;

pub(super) const NEW_SERVICE: Cmdlet = Cmdlet {
    name: "New-LabService",
    synopsis: "Installs a service as a clustered role, on a single computer, or load-balanced across several computers.",
    signature: &[
        Param::new("Name", Kind::Text, "The name that clients use.").at(0).required(),
        Param::new(
            "Kind",
            Kind::Choice(&["Generic", "FileServer", "Database"]),
            "The type of service. The default is Generic.",
        ),
        Param::new(
            "StartupTime",
            Kind::Duration,
            "How long the service takes to start. The default is 2s, 3s or 20s, depending on its type.",
        ),
        Param::new(
            "Storage",
            Names::ClusterDisk.kind(),
            "A disk in Available Storage for the service's data.",
        ),
        Param::new("Share", Names::Lun.kind(), "An SMB 3.0 share for the service's data, instead of a disk."),
        Param::new(
            "ComputerName",
            Kind::List(&Names::Computer.kind()),
            "Runs the service on these computers, outside any cluster.",
        )
        .not_with(&["Cluster"]),
        CLUSTER,
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset guest-cluster -Seed 1\nNew-LabService SQL1 -Kind Database -StartupTime 40s -Cluster GUEST1",
        output: "Name OwnerNode State\n---- --------- -----\nSQL1 G1        Online",
    }],
    run: Run::Waits(|run| Box::pin(new_service(run))),
    ..LAB_CMDLET
};

async fn new_service(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    let kind = ServiceKind::ALL
        .into_iter()
        .find(|kind| run.text("Kind") == Some(kind.name()))
        .unwrap_or(ServiceKind::Generic);
    let given = run.duration("StartupTime").map(|time| SimDuration::from_nanos(time.nanos().cast_unsigned()));
    let machines = find::hosts(run.world(), &run.texts("ComputerName"))?;
    let command = Command::AddService(ServiceSpec {
        name: name.as_str().into(),
        kind,
        startup: given.unwrap_or(kind.startup()),
        storage: Vec::from_iter(storage(run)?),
        machines,
    });
    if command.is_for_cluster() {
        add_service_role(run, &name, command).await
    } else {
        run.carry_out(&name, command).map(drop)
    }
}

fn storage(run: &Invocation<'_>) -> Result<Option<LunId>, ErrorRecord> {
    match (run.text("Storage"), run.text("Share")) {
        (None, None) => Ok(None),
        (Some(disk), None) => find::cluster_disk(run.world(), disk).map(Some),
        (None, Some(share)) => find::lun(run.world(), share).map(Some),
        (Some(_), Some(_)) => Err(ErrorRecord::refusal(
            Category::InvalidArgument,
            "AmbiguousParameterSet",
            "A service has a disk or a share, not both.",
        )
        .hint("Specify either -Storage or -Share.")),
    }
}

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-LabService",
    synopsis: "Shows where services are actually running and how long they were down, and warns of weaknesses in their design.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.").at(0)
    ],
    examples: &[Example {
        script: "Use-LabPreset three-designs -Seed 1\nGet-LabService",
        output: "Name      Design         State   RunsOn       LostSeconds Causes\n----      ------         -----   ------       ----------- ------\nSINGLE    Host HA        Running {VM1}                  0\nCLUSTERED Guest cluster  Running {G2}                   0\nBALANCED  Load balancing Running {WEB1, WEB2}           0",
    }],
    run: Run::Now(get_services),
    ..LAB_CMDLET
};

fn get_services(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let all: Vec<_> =
        run.world().services.iter().map(|(id, service)| (service.spec.name.clone(), id)).collect();
    for id in select_by_name(run, "Name", "lab service", &all)? {
        let world = run.world();
        let traps = traps(world, &world.members_of(&world.services[id]));
        traps.into_iter().for_each(|trap| run.warn(trap));
        let object = object(run.session(), id);
        run.emit(object);
    }
    Ok(())
}

const SERVICE_VIEW: View = table(
    "LabService",
    "a service",
    &[same("Name"), same("Design"), same("State"), same("RunsOn"), same("LostSeconds"), same("Causes")],
);

/// A service. Its seconds count from the start of the run; the building of a preset is left out.
pub(super) fn object(session: &Session, id: ServiceId) -> Object {
    let (world, now) = (session.world(), session.now());
    let service = &world.services[id];
    let downtime = Downtime::read(id, session.log(), session.events_at_origin(), now);
    let first =
        Downtime::read(id, session.log(), 0, now).up.map_or(now, |(_, first)| first.max(session.origin()));
    let state = match service.outage {
        None => "Running",
        Some(outage) if outage.percent < 100 => "PartlyDown",
        Some(_) => "Down",
    };
    Object::of(&SERVICE_VIEW)
        .with("Name", service.spec.name.as_str())
        .with("Design", design(world, service))
        .with("Kind", service.spec.kind.name())
        .with("State", state)
        .with("RunsOn", runs_on(world, service))
        .with("UpSeconds", seconds(now.since(first).saturating_sub(downtime.of(|_| true))))
        .with("LostSeconds", super::rounded_seconds(downtime.lost()))
        .with("Causes", downtime.causes_text())
}

pub(super) const COMPARE: Cmdlet = Cmdlet {
    name: "Compare-LabService",
    synopsis: "Tests five failures against every service that runs in a guest, each in a copy of the lab, and shows the downtime by cause.",
    examples: &[Example {
        script: "Use-LabPreset three-designs -Era 2012R2 -Seed 1\nCompare-LabService | Where-Object Failure -eq 'Guest crash'",
        output: "WARNING: In the lab a crashed service outside a guest cluster stays down. In Windows, recovery actions can restart the service, and VM monitoring (Add-ClusterVMMonitoredItem) restarts the VM.\nFailure     Service   Seconds Clients Back Causes\n-------     -------   ------- ------- ---- ------\nGuest crash SINGLE       34.5 100 %   True VM or host down 2.5 s, Windows restart 30 s, service start 2 s\nGuest crash CLUSTERED   11.21 100 %   True detection 9.2 s, service start 2 s\nGuest crash BALANCED       10 50 %    True detection 10 s",
    }],
    run: Run::Waits(|run| Box::pin(compare(run))),
    ..LAB_CMDLET
};

async fn compare(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let mut contrast = Contrast::new(run.session());
    run.work_on_copies(&mut |budget| (!contrast.advance(budget)).then(|| contrast.progress_permille()))
        .await?;
    let rows: Vec<_> = contrast.finished().iter().flat_map(|trial| rows(run.world(), trial)).collect();
    if rows.is_empty() {
        return Err(ErrorRecord::refusal(
            Category::InvalidOperation,
            "NoService",
            "No service is running in a guest.",
        )
        .hint("Start with Use-LabPreset three-designs."));
    }
    run.emit_all(rows);
    run.warn(LEFT_OUT);
    Ok(())
}

const CONTRAST_VIEW: View = table(
    "LabContrast",
    "the cost of a failure",
    &[same("Failure"), same("Service"), same("Seconds"), same("Clients"), same("Back"), same("Causes")],
);

fn rows(world: &World, trial: &Trial) -> Vec<Object> {
    let was_tried = trial.refused.is_none();
    let row = |(id, cost): &(ServiceId, Downtime)| {
        let service = &world.services[*id];
        Object::of(&CONTRAST_VIEW)
            .with("Failure", trial.blow.title())
            .with("Service", service.spec.name.as_str())
            .with("Design", design(world, service))
            .with("Seconds", was_tried.then(|| super::rounded_seconds(cost.lost())))
            .with("Clients", was_tried.then(|| format!("{} %", cost.percent())))
            .with("Back", was_tried.then_some(!cost.is_open))
            .with("Causes", trial.refused.as_ref().map_or_else(|| cost.causes_text(), ToString::to_string))
    };
    trial.costs.iter().map(row).collect()
}

/// Far longer than the database needs to reach every member.
const REGISTERED: SimDuration = SimDuration::from_secs(30);
/// Far longer than a guest needs to start.
const STARTED: SimDuration = SimDuration::from_secs(5 * 60);

pub(super) const NEW_ROLE: Cmdlet = Cmdlet {
    name: "New-LabRole",
    synopsis: "Creates a highly available VM on the cluster's first shared volume, and starts it.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "The name of the VM. Several names create several VMs.")
            .at(0)
            .required(),
        Param::new("Node", Names::Node.kind(), "The node on which the VM starts.").at(1).required(),
        Param::new("Memory", Kind::Size, "The memory. The default is 4GB."),
        Param::new(
            "Priority",
            Kind::IntIn(0, 3_000),
            "3000 High, 2000 Medium (the default), 1000 Low, 0 No Auto Start.",
        ),
        CLUSTER,
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2019 -Seed 1\nNew-LabRole VM1 -Node N2 -Memory 2GB -Priority 3000",
        output: "Name OwnerNode State\n---- --------- -----\nVM1  N2        Online",
    }],
    run: Run::Waits(|run| Box::pin(new_role(run))),
    ..LAB_CMDLET
};

async fn new_role(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let node = find::node(run.world(), &run.word("Node"))?;
    let host = run.world().host_of(node).expect("a member of the cluster has a host");
    run.world().admit_new_role_on(host).map_err(|refusal| error_of(&refusal))?;
    for name in run.texts("Name") {
        if run.should_process(&name) {
            create(run, host, &name).await?;
        }
    }
    Ok(())
}

async fn create(run: &mut Invocation<'_>, host: HostId, name: &str) -> Result<(), ErrorRecord> {
    let Some((_, csv)) = run.world().volumes().next() else {
        let message = "The cluster has no shared volume for the files of the VM.";
        return Err(ErrorRecord::refusal(Category::InvalidOperation, "NoSharedVolume", message)
            .hint("Create one with Add-ClusterSharedVolume."));
    };
    let path = Name::from(format!(r"C:\ClusterStorage\{}\Hyper-V", csv.folder));
    let vm = run.world().vms.next_id();
    let spec = VmSpec {
        host,
        name: name.into(),
        memory: run.bytes("Memory").unwrap_or(Bytes::gib(4)),
        path: Some(path),
        vhd: Some(Bytes::gib(40)),
        switch: run.world().hosts[host].switches.first().map(|switch| switch.name.clone()),
    };
    run.world().admit_vm_role_name(&spec.name).map_err(|refusal| error_of(&refusal))?;
    run.submit(Command::AddVm(spec))?;
    run.submit(Command::AddVmRole(vm))?;
    let group = wait_until_registered(run, vm).await?;
    if let Some(priority) = run.count("Priority") {
        run.submit(Command::Cluster(Order::SetPriority(group, priority)))?;
    }
    run.submit(Command::Cluster(Order::Online(group)))?;
    let state = move |session: &lab_session::Session| session.world().group(group).map(|role| role.state);
    run.wait_until(STARTED, |session| {
        matches!(state(session), Some(GroupState::Online | GroupState::Failed))
            || lacks_memory(session.world(), group)
    })
    .await?;
    if lacks_memory(run.world(), group) {
        run.warn(format!("{name} stays offline: {NO_MEMORY}"));
    }
    let role = crate::lab::expand(run.world(), &Handle::ClusterGroup(name.to_string()));
    run.emit_all(role);
    Ok(())
}

/// The VM's group, once the node that answers has it in its database; without it no order can be given.
async fn wait_until_registered(run: &mut Invocation<'_>, vm: VmId) -> Result<GroupId, ErrorRecord> {
    let group = run.world().vms[vm].group.expect("the role was accepted");
    let now = run.session().now();
    let is_there =
        |world: &World| world.database().is_some_and(|database| database.groups.contains_key(&group));
    while !is_there(run.world()) && run.next_instant(&(now..now + REGISTERED)).await? {}
    if is_there(run.world()) {
        return Ok(group);
    }
    let message = "The cluster did not add the role to its database.";
    Err(ErrorRecord::refusal(Category::InvalidOperation, "RoleNotRegistered", message)
        .hint("Get-LabEvent shows what happened."))
}

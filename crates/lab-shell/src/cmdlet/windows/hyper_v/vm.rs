//! Virtual machines as the cmdlets of Hyper-V see them: those of one host.

use lab_cluster::{VmFailure, host_rules};
use lab_kernel::SimTime;
use lab_units::ClusterId;
use lab_view::vm::{VmState, VmView};
use lab_world::Event;
use lab_world::state::Vm;
use lab_world::upkeep::VmChange;
use lab_world::upkeep::edit::{DiskFile, Owner};

use super::heartbeat::Heartbeat;
use crate::calendar::date;
use crate::cmdlet::computer_names::hyper_v_clusters;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::resources::resource::is_resource_of;
use crate::cmdlet::windows::common::{answering_hosts, check_connection, time_span};
use crate::cmdlet::windows::edit::not_found;
use crate::cmdlet::windows::guid::{GuidKind, guid_bits, vm_number};
use crate::cmdlet::windows::load;
use crate::live::{self, OfVm};
use crate::types::enums;

pub(super) const VM_NAME: Param =
    Param::new("Name", Kind::List(&Names::Vm.kind()), "The VMs. Wildcards are allowed.")
        .at(0)
        .alias(&["VMName"])
        .from_pipe(Pipe::Either);

/// `-VM`, in place of the name and the host.
pub(super) const VM_OBJECT: Param =
    Param::new("VM", Kind::Any, "The VMs as objects, instead of their names.")
        .from_pipe(Pipe::Type(&["VirtualMachine"]));

/// The VMs a cmdlet works on: those of the hosts with `-ComputerName` or of the one entered, chosen by name.
pub(super) fn selected_vms(run: &mut Invocation<'_>, param: &str) -> Result<Vec<VmId>, ErrorRecord> {
    if run.takes("VM") && run.value("VM").or(run.value(param)).is_none() {
        let error = ErrorRecord::mistake(
            Category::InvalidArgument,
            "MissingMandatoryParameter",
            "No VM was specified.",
        );
        return Err(error.hint(format!("Specify -{param} or -VM, or pipe VMs in.")));
    }
    selected_or_all_vms(run, param)
}

type VmAction<'a> = dyn Fn(&mut Invocation<'_>, VmId) -> Result<(), ErrorRecord> + 'a;

/// Runs an action on each of the [`selected_vms`]. An error on one VM does not stop the others.
pub(super) fn on_each_vm(
    run: &mut Invocation<'_>,
    param: &str,
    act: &VmAction<'_>,
) -> Result<(), ErrorRecord> {
    for vm in selected_vms(run, param)? {
        let result = act(run, vm);
        run.continue_after(result)?;
    }
    Ok(())
}

/// Like [`on_each_vm`], for an action that waits.
pub(super) async fn wait_on_each_vm(
    run: &mut Invocation<'_>,
    param: &str,
    act: impl AsyncFn(&mut Invocation<'_>, VmId) -> Result<(), ErrorRecord>,
) -> Result<(), ErrorRecord> {
    for vm in selected_vms(run, param)? {
        let result = act(run, vm).await;
        run.continue_after(result)?;
    }
    Ok(())
}

/// The VMs behind `-VM`, on whatever host they are.
fn given_vms(run: &mut Invocation<'_>) -> Result<Vec<VmId>, ErrorRecord> {
    if !run.is_piped() && run.value("VM").is_some_and(Value::is_null) {
        let message = format!("{} -VM cannot take null.", run.cmdlet.name);
        return Err(ErrorRecord::mistake(Category::InvalidArgument, "ParameterArgumentNull", message));
    }
    let mut vms = Vec::new();
    for given in run.items("VM") {
        let name = given.as_str().map_or_else(|| given.member("VMName").to_string(), str::to_owned);
        let vm = followed_vm(run, &given).map_or_else(|| find::vm(run.world(), &name), Ok)?;
        check_connection(run, run.world().vm_place(vm))?;
        if !vms.contains(&vm) {
            vms.push(vm);
        }
    }
    Ok(vms)
}

/// The VM that an object stands for, even if it has been renamed since.
fn followed_vm(run: &Invocation<'_>, given: &Value) -> Option<VmId> {
    let Value::Object(object) = given else { return None };
    let object = object.borrow();
    let OfVm(vm) = object.handle().filter(|_| live::is_of(&run.lab().session, &object))?;
    run.world().vms.get(*vm).map(|_| *vm)
}

/// Like [`selected_vms`]; without a name, all VMs of the hosts.
pub(super) fn selected_or_all_vms(run: &mut Invocation<'_>, param: &str) -> Result<Vec<VmId>, ErrorRecord> {
    if run.takes("VM") && run.value("VM").is_some() {
        if !run.is_piped() && run.value(param).is_some() {
            let message = format!("{} takes -VM or -{param}, not both.", run.cmdlet.name);
            return Err(ErrorRecord::mistake(Category::InvalidArgument, "AmbiguousParameterSet", message));
        }
        if run.value(param).is_some() {
            run.gap(
                format!("The lab ignores -{param} when a VM is piped in, whereas Windows refuses the VM."),
                "If the value is meant for another parameter, name that parameter.",
            );
        }
        return given_vms(run);
    }
    let hosts = answering_hosts(run, "ComputerName").map_err(|error| with_host_hint(run, param, error))?;
    if hosts.is_empty() {
        return Ok(Vec::new());
    }
    let others = vms_through_cluster(run, param, &hosts)?;
    // One exact name needs no list of all VMs, which a script would otherwise build for each of thousands.
    if let [name] = &run.names(param)?[..]
        && (hosts.len() == 1 || run.world().replication().is_none())
        && let Some(vm) = find::vm_on(run.world(), name, &hosts)
    {
        return Ok(vec![vm]);
    }
    let views = lab_view::vm::vms(run.world());
    let own: Vec<(Name, VmId)> = views
        .into_iter()
        .filter(|vm| hosts.contains(&vm.host) || others.contains(&vm.id))
        .map(|vm| (vm.name, vm.id))
        .collect();
    let mut names = run.names(param)?;
    let count = names.len();
    names.retain(|name| {
        check_host(run.world(), name, &hosts, &others).map_err(|error| run.write_error(error)).is_ok()
    });
    if names.len() < count {
        if names.is_empty() {
            return Ok(Vec::new());
        }
        run.replace(param, names.into());
    }
    select_by_name(run, param, "virtual machine on this host", &own)
}

/// The wanted VMs that are not on these hosts, and that the name of their cluster reaches.
fn vms_through_cluster(
    run: &mut Invocation<'_>,
    param: &str,
    hosts: &[HostId],
) -> Result<Vec<VmId>, ErrorRecord> {
    let (clusters, patterns, mut found) = (hyper_v_clusters(run), run.names(param)?, Vec::new());
    if clusters.is_empty() {
        return Ok(found);
    }
    for vm in lab_view::vm::vms(run.world()) {
        let mut is_wanted = patterns.is_empty();
        for pattern in &patterns {
            is_wanted = is_wanted || vm.name.is(pattern) || is_like(run, vm.name.as_str(), pattern)?;
        }
        if is_wanted && reaches_through_cluster(run, vm.id, &clusters, hosts) {
            found.push(vm.id);
        }
    }
    Ok(found)
}

/// The sources cover only `Get-VM` and clustered VMs on running nodes, so the rest is a gap (facts: powershell §3).
pub(super) fn reaches_through_cluster(
    run: &mut Invocation<'_>,
    vm: VmId,
    clusters: &[ClusterId],
    hosts: &[HostId],
) -> bool {
    let (world, place) = (run.world(), run.world().vm_place(vm));
    if !world.cluster_of_vm(vm).is_some_and(|it| clusters.contains(&it)) {
        return false;
    }
    let (what, hint) = if world.vms[vm].group.is_none() {
        ("unclustered VMs only on the owner of Cluster Group", "Query each node by its own name.")
    } else if hosts.contains(&place) {
        return false;
    } else if !run.needs(Need::WholeCluster) {
        ("the VMs of other nodes only with Get-VM", "Pipe them in from Get-VM.")
    } else if check_reachable(world, place).is_err() || world.about(world.cluster_of(place)).is_apart(place) {
        ("no VMs on a node that is out of the cluster", "Get-ClusterGroup lists their roles.")
    } else {
        return true;
    };
    run.gap(format!("Through a cluster's name, the lab finds {what}."), hint);
    false
}

/// Whether a VM is already in the requested state. As in Windows, that only causes a warning.
pub(super) fn warn_if_in_state(run: &mut Invocation<'_>, vm: VmId, is_so: impl Fn(VmState) -> bool) -> bool {
    let is_so = is_so(lab_view::vm::vm_state(run.world(), vm));
    if is_so {
        run.warn("The virtual machine is already in the specified state.");
    }
    is_so
}

/// Refuses a change that a VM takes only while it is off.
pub(super) fn check_off(world: &World, vm: VmId) -> Result<(), ErrorRecord> {
    let refusal = world.vm_instance(vm).map(|_| Refusal::VmNotOff(world.vms[vm].name.clone()));
    refusal.map_or(Ok(()), |refusal| Err(error_of(&refusal)))
}

/// The VM of a resource, or else all VMs of the role, on whatever node they are.
pub(super) fn vms_of_role(run: &Invocation<'_>, given: &Value) -> Result<Vec<VmId>, ErrorRecord> {
    let group = given.member("OwnerGroup");
    let name = if group.is_true() { group.to_string() } else { given.member("Name").to_string() };
    let world = run.world();
    let is_meant = |vm: &VmId| world.vms[*vm].group.is_some_and(|group| world.group_name(group).is(&name));
    let vms: Vec<VmId> = world.vms.ids().filter(is_meant).collect();
    let resource = given.member("Name").to_string();
    if let Some(vm) = vms.iter().find(|vm| group.is_true() && is_resource_of(world, **vm, &resource)) {
        return Ok(vec![*vm]);
    }
    if vms.is_empty() {
        let message = format!("There is no virtual machine in the cluster group '{name}'.");
        return Err(ErrorRecord::refusal(Category::ObjectNotFound, "VirtualMachineNotFound", message));
    }
    Ok(vms)
}

/// Refuses a VM that is on another host: Hyper-V of these hosts does not know it.
fn check_host(world: &World, name: &str, hosts: &[HostId], others: &[VmId]) -> Result<(), ErrorRecord> {
    let reached =
        find::vm_on(world, name, hosts).or(others.iter().copied().find(|it| world.vms[*it].name.is(name)));
    let found = reached.or_else(|| find::newest_vm(world, name)).and_then(|vm| lab_view::vm::vm(world, vm));
    let Some(vm) = found.filter(|vm| !hosts.contains(&vm.host) && !others.contains(&vm.id)) else {
        return Ok(());
    };
    let asked: Vec<Name> = hosts.iter().map(|host| world.host_name(*host)).collect();
    let message = format!("Hyper-V on {} has no virtual machine named '{name}'.", find::join_names(&asked));
    let hint = whereabouts(world, vm.id);
    Err(ErrorRecord::refusal(Category::ObjectNotFound, "VirtualMachineNotFound", message).hint(hint))
}

/// Says which host has a VM, and which has its replica.
fn whereabouts(world: &World, vm: VmId) -> String {
    let (name, host_of) = (&world.vms[vm].name, |vm| world.host_name(world.vm_place(vm)));
    let replica = world.replication().and_then(|it| it.sending(vm)).map(|it| it.replica);
    match replica.filter(|it| world.vms.contains(*it)) {
        Some(replica) => format!("{name} is on {}, and its replica is on {}.", host_of(vm), host_of(replica)),
        None => format!("{name} is on {}.", host_of(vm)),
    }
}

/// Reports a gap where a host answers for the VM of another. Refusing would break saved scripts.
pub(super) fn report_if_on_other_host(run: &mut Invocation<'_>, vm: VmId, asked: HostId) {
    let place = run.world().vm_place(vm);
    if place != asked {
        let hint = format!("Give -ComputerName {}.", run.world().host_name(place));
        let what =
            format!("The lab lets {} reach a VM of another host, but Windows does not.", run.cmdlet.name);
        run.gap(what, &hint);
    }
}

/// Adds the VM's host to the error about a missing host name.
fn with_host_hint(run: &Invocation<'_>, param: &str, error: ErrorRecord) -> ErrorRecord {
    let names = run.texts(param);
    let there =
        lab_view::vm::vms(run.world()).into_iter().find(|vm| names.iter().any(|name| vm.name.is(name)));
    match there.filter(|_| matches!(&*error.id, "NoHostEntered" | "NameNotFound")) {
        Some(vm) => {
            let host = run.world().host_name(vm.host);
            error.hint(format!(
                "{} is on {host}. Specify -ComputerName {host}, or connect to that host with Enter-PSSession.",
                vm.name
            ))
        }
        None => error,
    }
}

/// When a VM was created, and when its guest last started; a live migration does not interrupt it.
#[derive(Clone, Copy)]
struct Times {
    created: SimTime,
    started: SimTime,
}

pub(super) fn vm_object(session: &Session, vm: VmId) -> Option<Object> {
    vm_objects(session, &[vm]).pop()
}

/// VMs as the console shows them. One walk back through the log, as far as the oldest of them, serves all.
pub(super) fn vm_objects(session: &Session, vms: &[VmId]) -> Vec<Object> {
    let unknown = Times { created: SimTime::ZERO, started: SimTime::ZERO };
    let Some(oldest) = vms.iter().copied().min() else { return Vec::new() };
    let index = |vm: VmId| (vm.0 - oldest.0) as usize;
    let mut times = vec![unknown; index(session.world().vms.next_id())];
    for record in session.log().iter().rev() {
        match record.event {
            Event::VmCreated(vm) if vm < oldest => break,
            Event::VmCreated(vm) => times[index(vm)].created = record.time,
            Event::VmStarted { vm, .. } if vm >= oldest => {
                times[index(vm)].started = record.time.max(times[index(vm)].started);
            }
            _ => (),
        }
    }
    let views = vms.iter().filter_map(|vm| lab_view::vm::vm(session.world(), *vm));
    let folders = super::disks::vm_folder::VmFolders::since(session, oldest);
    views.map(|view| object(session, &view, times[index(view.id)], &folders.path(view.id))).collect()
}

fn object(session: &Session, view: &VmView, times: Times, path: &str) -> Object {
    let (world, vm) = (session.world(), view.id);
    let (machine, config) = (&world.vms[vm], &world.vms[vm].config);
    let (least, most) = super::vm_settings::limits(world, machine);
    let has_memory = !matches!(view.state, VmState::Off | VmState::Saved | VmState::Failed);
    let runs = matches!(view.state, VmState::Running | VmState::Moving | VmState::Blackout);
    let has_started = has_memory && view.state != VmState::Starting;
    let demand = config.demand.unwrap_or(view.memory);
    let memory_status = if demand > view.memory { "Warning" } else { "OK" };
    let checkpoint = machine.files.checkpoints.last().map(|(name, _)| name.as_str());
    let object = Object::new("VirtualMachine")
        .with("Name", view.name.as_str())
        .with("State", enums::VM_STATE.value(view.state.word()))
        .with("CPUUsage", load::share_of_host(world, vm, view.host) as i64)
        .with("MemoryAssigned", if has_memory { view.memory.0 } else { 0 })
        .with("MemoryStartup", machine.memory.0)
        .with("MemoryMinimum", least.0)
        .with("MemoryMaximum", most.0)
        .with("MemoryDemand", if has_memory { demand.0 } else { 0 })
        .with("MemoryStatus", (has_memory && config.dynamic.is_some()).then_some(memory_status))
        .with("Heartbeat", Heartbeat::of(world, vm).map(Heartbeat::word))
        .with("ParentSnapshotName", checkpoint)
        .with("ParentSnapshotId", checkpoint.map(|name| super::checkpoint::id(world, vm, name)))
        .with(
            "Uptime",
            time_span(session.now().since(if has_started { times.started } else { session.now() })),
        )
        .with("Status", status(world, view))
        .with("IsClustered", view.clustered)
        .with("Path", path)
        .with("ComputerName", world.host_name(view.host).as_str())
        .with("Generation", 1 + i64::from(config.is_generation_2))
        .with("ProcessorCount", world.vm_processors(vm))
        .with_if(config.version > 0, "Version", format!("{}.0", config.version))
        .with("DynamicMemoryEnabled", config.dynamic.is_some())
        .with("CompatibilityForMigrationEnabled", machine.compatible)
        .with("Id", vm_guid(world, vm))
        .with("CreationTime", date(times.created))
        .with("IsDeleted", false)
        .with(super::metering::METERING, super::metering::is_metered(world, vm));
    let object = super::replication::with_state(session, vm, object);
    with_parts(world, vm, path, with_integration(world, view, runs, object)).live(OfVm(vm))
}

/// A guest has the integration services of its host. From 2016 on Windows Update brings them, and Hyper-V no longer
/// reports their version (facts: hyper-v §4).
fn with_integration(world: &World, vm: &VmView, runs: bool, object: Object) -> Object {
    let version = match host_rules(world.hosts[vm.host].version).vm_versions.1 {
        0 => None,
        5 if runs => Some("6.3.9600.16384"),
        _ => Some("0.0"),
    };
    let Some(version) = version else { return object };
    object
        .with("IntegrationServicesVersion", lab_script::dotnet::version(version))
        .with("IntegrationServicesState", if version == "0.0" { "" } else { "Up to date" })
}

fn with_parts(world: &World, vm: VmId, path: &str, mut object: Object) -> Object {
    object = super::set_vm::SETTINGS.show(world, Owner::Vm(vm), "", object);
    for folder in [table::CHECKPOINT_FOLDER.name, table::PAGING_FOLDER.name] {
        let path = world.stored(Owner::Vm(vm), "", folder).unwrap_or(path);
        object = object.with(folder, path);
    }
    object
        .with("HardDrives", drives(world, vm, false))
        .with("NetworkAdapters", super::networks::vm_adapter::adapter_objects(world, vm))
}

/// The disks of a VM, or else its DVD drives.
fn drives(world: &World, vm: VmId, dvds: bool) -> Vec<Object> {
    let slots = super::disks::vm_drives::slots(world, vm);
    slots
        .iter()
        .filter(|slot| slot.is_dvd() == dvds)
        .map(|slot| super::disks::drive::object(world, vm, slot))
        .collect()
}

/// Properties of a VM that few scripts read. They are made on demand, so that a list of thousands of VMs stays quick.
pub(crate) fn rarely_read_properties(world: &World, vm: VmId, object: &Object, name: &str) -> Option<Value> {
    if same_name(name, "ParentAdapter") {
        let adapter = object.get("VMNetworkAdapterName")?.as_str();
        let all = world.vms.get(vm).map(|_| super::networks::vm_adapter::adapter_objects(world, vm))?;
        return all.into_iter().find(|it| it.get("Name").and_then(Value::as_str) == adapter).map(Value::from);
    }
    let view = lab_view::vm::vm(world, vm).filter(|_| object.type_name() == "VirtualMachine")?;
    const MIGRATING: [&str; 2] = ["InService", "MigratingVirtualMachine"];
    let is = |known| same_name(name, known);
    let is_well = view.state != VmState::Critical && world.hold_on(vm).is_none();
    Some(match () {
        () if is("VMIntegrationService") => super::integration::services(world, vm).into(),
        () if is("FibreChannelHostBusAdapters") => super::disks::fibre_channel::ports(world, vm).into(),
        () if is("DVDDrives") => drives(world, vm, true).into(),
        // The order in which the VMs were made, for the scripts of stored lessons.
        () if is("LabNumber") => vm.0.into(),
        () if is("Groups") => Value::list(Vec::new()),
        () if is("SizeOfSystemFiles") => DiskFile::CONFIGURATION.0.into(),
        () if is("SmartPagingFileInUse") => false.into(),
        () if is("VirtualMachineType") => "RealizedVirtualMachine".into(),
        () if is("PrimaryStatusDescription") => status(world, &view).into(),
        () if is("StatusDescriptions") => vec![status(world, &view)].into(),
        () if is("OperationalStatus") && is_migrating(&view) => MIGRATING.to_vec().into(),
        () if is("PrimaryOperationalStatus") && is_migrating(&view) => MIGRATING[0].into(),
        () if is("SecondaryOperationalStatus") && is_migrating(&view) => MIGRATING[1].into(),
        () if is("PrimaryOperationalStatus") && is_well => "Ok".into(),
        () if (is("SecondaryOperationalStatus") || is("SecondaryStatusDescription"))
            && is_well
            && matches!(view.state, VmState::Running | VmState::Off | VmState::Saved) =>
        {
            Value::Null
        }
        () if is("OperationalStatus") && is_well => vec!["Ok"].into(),
        () => return None,
    })
}

/// A VM, or a part of it, as it is now. One that is gone keeps its last values.
pub(crate) fn reread(session: &Session, vm: VmId, old: &Object) -> Option<Object> {
    let (world, gone) = (session.world(), || Object::custom().with("IsDeleted", true));
    let name = old.get("Name").map(Value::to_string);
    let is_it = |part: &Object| part.get("Name").map(Value::to_string) == name;
    let all = match old.type_name() {
        _ if world.vms.get(vm).is_none() => Vec::new(),
        "VirtualMachine" => return vm_object(session, vm),
        "VMMemory" => return Some(super::vm_settings::memory_object(world, vm)),
        "VMProcessor" => return Some(super::processor::object(world, vm)),
        "VMIntegrationComponent" => super::integration::services(world, vm),
        "VMNetworkAdapter" => super::networks::vm_adapter::adapter_objects(world, vm),
        _ => return None,
    };
    Some(all.into_iter().find(is_it).unwrap_or_else(gone))
}

fn status(world: &World, vm: &VmView) -> &'static str {
    match world.hold_on(vm.id) {
        _ if vm.state == VmState::Critical => "Disk(s) encountered critical IO errors",
        Some(VmFailure::Locked) => "Backing up virtual machine",
        _ if is_migrating(vm) => "Migrating virtual machine",
        Some(_) | None => "Operating normally",
    }
}

/// Facts: hyper-v §4.
fn is_migrating(vm: &VmView) -> bool {
    matches!(vm.state, VmState::Moving | VmState::Blackout)
}

pub(super) const OF_VM: Param =
    Param::new("VMName", Kind::List(&Names::Vm.kind()), "The VMs. Wildcards are allowed.")
        .at(0)
        .from_pipe(Pipe::Either);

pub(super) fn change_each_vm(
    run: &mut Invocation<'_>,
    param: &str,
    change: &dyn Fn(&Invocation<'_>, &Vm) -> VmChange,
) -> Result<(), ErrorRecord> {
    on_each_vm(run, param, &|run, id| {
        let vm = &run.world().vms[id];
        submit_upkeep(run, vm.name.clone().as_str(), Upkeep::Vm(id, change(run, vm)))
    })
}

/// An object for a part of a VM, with the properties by which the next cmdlet finds that VM.
pub(super) fn vm_part_object(world: &World, vm: VmId, type_name: &'static str) -> Object {
    Object::new(type_name)
        .with("VMName", world.vms[vm].name.as_str())
        .with("VMId", vm_guid(world, vm))
        .with("ComputerName", world.host_name(world.vm_place(vm)).as_str())
        .with("IsDeleted", false)
        .live(OfVm(vm))
}

/// The `Id` of an adapter or drive (facts: powershell §4).
pub(super) fn device_id(world: &World, vm: VmId, device: &str) -> String {
    format!(r"Microsoft:{}\{device}", vm_guid(world, vm).to_string().to_ascii_uppercase())
}

fn vm_guid(world: &World, vm: VmId) -> Value {
    lab_script::dotnet::guid_of(guid_bits(world.seed, GuidKind::Vm, vm_number(world, vm)))
}

pub(crate) fn vm_with_id(world: &World, id: &str) -> Result<VmId, ErrorRecord> {
    vm_with_id_on(world, id, &Vec::from_iter(world.node_hosts()))
}

/// Of a VM and its replicas, which share the identifier, the one on these hosts or in their cluster comes first.
pub(crate) fn vm_with_id_on(world: &World, id: &str, hosts: &[HostId]) -> Result<VmId, ErrorRecord> {
    let bits = u128::from_str_radix(&id.replace(['-', '{', '}'], ""), 16).ok();
    let has_id = |vm: &VmId| Some(guid_bits(world.seed, GuidKind::Vm, vm_number(world, *vm))) == bits;
    let is_elsewhere = |vm: &VmId| {
        hosts.iter().all(|host| world.receiver_id(*host) != world.receiver_id(world.vm_place(*vm)))
    };
    let found = world.vms.ids().filter(|_| bits.is_some()).filter(has_id).min_by_key(is_elsewhere);
    found.ok_or_else(|| {
        not_found(format!("No virtual machine has the identifier '{id}'."), "Get-VM returns it as Id.")
    })
}

pub(super) fn pass_thru_vm(run: &mut Invocation<'_>, vm: VmId) {
    if run.passes_thru() {
        let object = vm_object(run.session(), vm);
        run.emit_all(object);
    }
}

//! From a command to the console line that does the same: what the page shows after a click, and what a scenario is
//! written in. Elements of lists are quoted, which every PowerShell parser accepts.

mod admin;
mod cloud;
mod cluster;
mod edit;
mod fabric;
mod guest;
mod hardware;
mod host;
mod network_settings;
mod networks;
mod share;
pub(crate) mod sites;
pub(crate) mod spaces;
mod stored;
mod updating;
mod upkeep;
mod words;

use lab_cluster::Order;
use lab_kernel::{SimDuration, SimTime};
use lab_session::{Session, Start};
use lab_units::{ClusterId, HostId};
use lab_world::command::HostAccess;
use lab_world::preset::Preset;
use lab_world::{Command, World};
use words::{Line, hosts};
pub(crate) use words::{quoted, show_why_hint};

use crate::find;

/// The line of the command at this place in the journal, with the names and hosts of its own moment.
pub fn line_at(session: &Session, place: usize) -> String {
    line(session.before_command(place).model(), &session.journal()[place].command)
}

/// The line that does what `command` does, in the lab as it is just before.
///
/// A few orders are only sent by the lab itself and have no line; they yield a comment.
pub fn line(world: &World, command: &Command) -> String {
    let world = &world.about(world.cluster_named_by(command));
    if let Some(line) = share::line(world, command.inner()) {
        return line.done();
    }
    let line = line_in_focus(world, command);
    // Set-VMHost finds the cluster by its host.
    let takes_cluster = command.inner().is_for_cluster()
        && !matches!(command.inner(), Command::Cluster(Order::SetMigrationLimit(..)))
        && !matches!(command.inner(), Command::Spaces(order) if !spaces::takes_cluster(order));
    match world.cluster().filter(|_| takes_cluster && world.cluster_id() != ClusterId::FIRST) {
        Some(cluster) => line.on_cluster(cluster.name.as_str()).done(),
        None => line.done(),
    }
}

fn line_in_focus(world: &World, command: &Command) -> Line {
    let of_host = |cmdlet: &str, host: HostId| Line::new(cmdlet).arg(world.host_name(host).as_str());
    let of_hosts = |cmdlet: &str, list: &[HostId]| Line::new(cmdlet).list(&hosts(world, list));
    match command {
        Command::In { command, .. } => line_in_focus(world, command),
        Command::Upkeep(command) => upkeep::upkeep(world, command),
        Command::Spaces(order) => spaces::line(world, order),
        Command::Sites(order) => sites::line(world, order),
        Command::Cloud(command) => cloud::cloud(world, command),
        Command::Guest(command) => guest::guest(world, command),
        Command::AddService(spec) => guest::service(world, spec),
        Command::AddHost(spec) => hardware::add_host(spec),
        Command::RemoveHost(host) => of_host("Remove-LabHost", *host),
        Command::AddNetwork(spec) => hardware::add_network(spec),
        Command::AddNic(spec) => hardware::add_nic(world, spec),
        Command::AddArray(spec) => hardware::add_array(world, spec),
        Command::AddLun(spec) => hardware::add_lun(world, spec),
        Command::GrantLun { lun, hosts } => hardware::grant(world, *lun, hosts),
        Command::AddTarget(spec) => hardware::add_target(world, spec),
        Command::CutPower(list) => of_hosts("Stop-LabHost", list).switch("TurnOff", true),
        Command::ShutDown(list) => of_hosts("Stop-LabHost", list),
        Command::PowerOn(list) => of_hosts("Start-LabHost", list),
        Command::Restart(host) => of_host("Restart-Computer", *host),
        Command::CutNetwork { network, between } => hardware::cut(world, *network, between.as_ref()),
        Command::MendNetwork(network) => {
            Line::new("Enable-LabNetwork").arg(hardware::network(world, *network).as_str())
        }
        Command::SetNicEnabled { nic, enabled: true } => hardware::nic_line(world, "Enable-LabNic", *nic),
        Command::SetNicEnabled { nic, enabled: false } => hardware::nic_line(world, "Disable-LabNic", *nic),
        Command::SetNicAdminStatus { nic, enabled } => {
            let cmdlet = if *enabled { "Enable-LabNic" } else { "Disable-LabNic" };
            hardware::nic_line(world, cmdlet, *nic).switch("InWindows", true)
        }
        Command::SetNicBindings { nic, client, sharing } => host::bindings(world, *nic, *client, *sharing),
        Command::Inject(fault) => hardware::fault_line(world, "Invoke-LabFault", *fault),
        Command::InjectAt { at, faults } => hardware::faults_at(world, *at, faults),
        Command::Clear(fault) => hardware::fault_line(world, "Clear-LabFault", *fault),
        Command::Scsi(spec) => hardware::scsi(world, spec),
        Command::InstallFeature { host, feature } => host::install(world, *host, *feature),
        Command::AddSwitch(spec) => host::add_switch(world, spec),
        Command::AddPortal { host, array } => host::portal(world, *host, *array),
        Command::ConnectTarget { host, target, persistent } => {
            host::connect(world, *host, *target, *persistent)
        }
        Command::Rescan(host) => host::rescan(world, *host),
        Command::SetDiskOnline { host, disk, online } => host::disk_online(world, *host, *disk, *online),
        Command::InitializeDisk { host, disk, gpt } => host::initialize(world, *host, *disk, *gpt),
        Command::CreatePartition { host, disk, letter } => host::partition(world, *host, *disk, *letter),
        Command::FormatVolume { host, disk, label, full } => {
            host::format(world, *host, *disk, label, *full, "NTFS")
        }
        Command::SetVmDefaults { host, vm_path, vhd_path } => {
            host::vm_defaults(world, *host, vm_path.as_ref(), vhd_path.as_ref())
        }
        Command::AddVm(spec) => host::add_vm(world, spec),
        Command::Vm { vm, action } => host::vm_action(world, *vm, *action),
        Command::SetWorkload { vm, workload } => hardware::workload(world, *vm, workload),
        Command::MoveStorage { vm, to, path } => host::move_storage(world, *vm, *to, path),
        Command::SetProfile { vm, profile } => Line::new("Set-LabVMWorkload")
            .arg(hardware::unique_vm(world, *vm).as_str())
            .raw("Profile", profile.name()),
        Command::SetCompatible { vm, compatible } => host::compatible(world, *vm, *compatible),
        Command::SetHost { host, drive, port } => hardware::set_host(world, *host, *drive, *port),
        Command::SetTransport { host, transport } => Line::new("Set-VMHost")
            .name("ComputerName", world.host_name(*host).as_str())
            .raw("VirtualMachineMigrationPerformanceOption", transport.name()),
        Command::SetDvd { vm, attached } => host::dvd(world, *vm, *attached),
        Command::AddPassThrough { vm, disk, ide } => {
            let controller = if *ide { "IDE" } else { "SCSI" };
            host::vm_disk(world, "Add-VMHardDiskDrive", *vm, *disk).raw("ControllerType", controller)
        }
        Command::RemovePassThrough { vm, disk } => host::vm_disk(world, "Remove-VMHardDiskDrive", *vm, *disk),
        Command::InstallGuest { vm, full } => Line::new("Install-LabGuest")
            .arg(hardware::unique_vm(world, *vm).as_str())
            .switch("FullFormat", *full),
        Command::RefreshVm(vm) => Line::new("Update-ClusterVirtualMachineConfiguration")
            .arg(hardware::unique_vm(world, *vm).as_str()),
        Command::RefreshDisk(lun) => {
            Line::new("Update-LabClusterDisk").arg(find::disk_name(world, *lun).as_str())
        }
        Command::Admin(command) => admin::admin(world, command),
        Command::RenameDisk { lun, name } => {
            let is_csv = world.volumes().any(|(_, csv)| csv.lun == *lun);
            let get = if is_csv { "Get-ClusterSharedVolume" } else { "Get-ClusterResource" };
            let disk = words::word(find::disk_name(world, *lun).as_str());
            Line::whole(format!("({get} {disk}).Name = {}", words::quoted(name.as_str())))
        }
        Command::SetChap { target, secret } => {
            let line = Line::new("Set-LabIscsiTarget").arg(host::iqn(world, *target));
            secret.iter().fold(line, |line, secret| line.name("ChapSecret", secret.as_str()))
        }
        Command::ConnectWithSecret { host, target, persistent, secret } => {
            host::with_secret(host::connect(world, *host, *target, *persistent), secret)
        }
        Command::ConnectPath { host, target, network, persistent, secret } => {
            host::connect_path(world, (*host, *target, *network), *persistent, secret.as_ref())
        }
        Command::SetPathPolicy { host, policy } => hardware::path_policy(world, *host, *policy),
        Command::DisconnectTarget { host, target } => host::disconnect(world, *host, *target),
        Command::RevokeLun { lun, hosts } => hardware::revoke(world, *lun, hosts),
        Command::SetArray { array, change } => hardware::set_array(world, *array, *change),
        Command::RemoveCsv(csv) => cluster::on_csv(world, "Remove-ClusterSharedVolume", *csv),
        Command::RedirectCsv { csv, on: true } => {
            cluster::on_csv(world, "Suspend-ClusterResource", *csv).switch("RedirectedAccess", true)
        }
        Command::RedirectCsv { csv, on: false } => cluster::on_csv(world, "Resume-ClusterResource", *csv),
        Command::SetDiskLoad { vm, rate } => Line::new("Set-LabVMDiskLoad")
            .arg(hardware::unique_vm(world, *vm).as_str())
            .raw("Rate", words::rate(*rate)),
        Command::SetMigrationPolicy(change) => hardware::policy(change),
        Command::SetMigrationOptions { slow, differences } => hardware::options(*slow, *differences),
        Command::SetMigrationNetworks(networks) => {
            let names: Vec<_> = networks.iter().map(|network| hardware::network(world, *network)).collect();
            Line::new("Set-LabMigrationNetwork").names("Network", &names)
        }
        Command::SetMigrationList { list, networks } => cluster::migration_list(world, *list, networks),
        Command::CancelMigration(migration) => hardware::cancel(world, *migration),
        Command::Validate(list) => Line::new("Test-Cluster").names("Node", &hosts(world, list)),
        Command::CreateCluster { name, hosts, no_storage } => {
            cluster::create(world, name, hosts, *no_storage)
        }
        Command::EnableCsv => Line::whole("(Get-Cluster).EnableSharedVolumes = 'Enabled/NoticeRead'".into()),
        Command::AddClusterDisk(lun) => Line::new("Add-ClusterDisk").arg(hardware::lun(world, *lun).as_str()),
        Command::AddCsv(lun) => {
            Line::new("Add-ClusterSharedVolume").name("Name", find::disk_name(world, *lun).as_str())
        }
        Command::MoveCsv { csv, to } => cluster::move_csv(world, *csv, *to),
        Command::AddVmRole(vm) => Line::new("Add-ClusterVirtualMachineRole")
            .name("VMName", hardware::unique_vm(world, *vm).as_str()),
        Command::StartService { host, mode } => cluster::start_service(world, *host, *mode),
        Command::StopService(host) => of_host("Stop-ClusterNode", *host),
        Command::StopCluster => Line::new("Stop-Cluster").switch("Force", true),
        Command::Cluster(order) => cluster::order(world, order),
        Command::ClusterAt { host, order } => {
            cluster::order(&world.as_seen_from(*host), order).on_cluster(world.host_name(*host).as_str())
        }
        Command::AddNode(host) => of_host("Add-ClusterNode", *host),
        Command::AddFabric { name, bandwidth } => {
            Line::new("New-LabFabric").arg(name.as_str()).raw("Bandwidth", words::rate(*bandwidth))
        }
        Command::AddHba(spec) => fabric::add_hba(world, spec),
        Command::SetZone { fabric, name, members } => fabric::zone(world, *fabric, name, members),
        Command::SetGuestSan { vm, change } => fabric::guest_san(world, *vm, change),
        Command::SetAccess { host, change } => match change {
            HostAccess::Workgroup => of_host("Remove-Computer", *host),
            HostAccess::Domain => of_host("Add-Computer", *host).raw("DomainName", world.domain_name()),
            HostAccess::Remote(on) => {
                of_host("Set-LabHost", *host).raw("RemoteAccess", if *on { "Allowed" } else { "Blocked" })
            }
        },
        Command::MaintainCsv { csv, on } => {
            let cmdlet = if *on { "Suspend-ClusterResource" } else { "Resume-ClusterResource" };
            cluster::on_csv(world, cmdlet, *csv)
        }
        Command::AddFileServer { lun, name } => Line::new("Add-ClusterFileServerRole")
            .name("Storage", find::disk_name(world, *lun).as_str())
            .name("Name", name.as_str()),
        Command::SetNetworkRole { network, role } => Line::whole(format!(
            "(Get-ClusterNetwork {}).Role = {}",
            words::word(crate::cmdlet::windows::cluster::network_name(world, *network).as_str()),
            role.number()
        )),
        Command::RemoveLun(lun) => Line::new("Remove-LabLun").arg(world.lun_name(*lun).as_str()),
        Command::RemoveTarget(target) => Line::new("Remove-LabIscsiTarget").arg(host::iqn(world, *target)),
        Command::AddWitnessShare { name, cloud } => {
            Line::new("New-LabWitnessShare").arg(name.as_str()).switch("Cloud", *cloud)
        }
    }
}

/// The line that begins a session like this one.
pub fn start(start: &Start) -> String {
    let line = Line::new("Use-LabPreset");
    let line = match start.preset {
        Preset::Empty => line.arg("empty"),
        Preset::Imported => line.arg("empty").switch("Imported", true),
        Preset::Cloud(version) => {
            line.arg("cloud").name("CloudStack", version.map_or("None", lab_cloud::Version::name))
        }
        Preset::Spaces { nodes, witness, version, is_bare } => line
            .arg(Preset::SPACES)
            .raw("Nodes", nodes)
            .raw("Witness", witness.name())
            .raw("Era", version.short())
            .switch("Bare", is_bare),
        Preset::TwoSites { protection, link, version } => line
            .arg(Preset::TWO_SITES)
            .raw("Replication", protection.name())
            .raw("Link", words::rate(link.bandwidth))
            .raw("Latency", words::duration(link.round_trip.as_nanos()))
            .raw("Era", version.short()),
        Preset::ThreeDesigns(version) => line.arg("three-designs").raw("Era", version.short()),
        Preset::GuestCluster { hosts, nodes, storage, witness, version } => line
            .arg("guest-cluster")
            .raw("Hosts", hosts)
            .raw("Nodes", nodes)
            .raw("Storage", storage.name())
            .raw("Witness", witness.name())
            .raw("Era", version.short()),
        Preset::TwoNodeCsv(version) => line.arg("two-node-csv").raw("Era", version.short()),
        Preset::Cluster { nodes, witness, version } => {
            line.arg("cluster").raw("Nodes", nodes).raw("Witness", witness.name()).raw("Era", version.short())
        }
        Preset::Datacenter { nodes, luns, vms, version } => line
            .arg("datacenter")
            .raw("Nodes", nodes)
            .raw("Luns", luns)
            .raw("VMs", vms)
            .raw("Era", version.short()),
    };
    line.number("Seed", start.seed).done()
}

/// The line that lets time pass.
pub fn wait(span: SimDuration) -> String {
    format!("Wait-Lab {}", words::duration(span.as_nanos()))
}

/// The line that shows an earlier moment.
pub fn show(time: SimTime) -> String {
    format!("Set-LabTime {}", words::duration(time.as_nanos()))
}

/// The line that keeps the present branch and goes on with a new one.
pub fn branch_off(name: &str) -> String {
    Line::new("New-LabBranch").arg(name).done()
}

/// The line that shows another branch.
pub fn switch_branch(name: &str) -> String {
    Line::new("Switch-LabBranch").arg(name).done()
}

/// The line that renames a branch.
pub fn rename_branch(old: &str, new: &str) -> String {
    Line::new("Rename-LabBranch").arg(old).arg(new).done()
}

//! The console lines of upkeep, group sets and fault domains.

use lab_cluster::policy::Scope;
use lab_cluster::{CORE_GROUP, DomainChange, SetChange, Setting};
use lab_units::{CsvId, GroupId, HostId, Name, VmId};
use lab_world::World;
use lab_world::upkeep::{NameAction, TrustChange, Upkeep, VmChange};

use super::hardware::{lun, vm};
use super::host;
use super::words::{Line, duration, quoted, size, word};
use crate::find::disk_name;

pub(super) fn upkeep(world: &World, command: &Upkeep) -> Line {
    let of_host = |cmdlet, host: &HostId| Line::new(cmdlet).arg(world.host_name(*host).as_str());
    match command {
        Upkeep::CreateVm(spec, generation, version) => {
            version.iter().fold(host::add_vm(world, spec).raw("Generation", generation), |line, version| {
                line.name("Version", format!("{version}.0"))
            })
        }
        Upkeep::CreateVmWithDisk(spec, generation, version, path) => {
            super::edit::new_vm(world, spec, *generation, *version, path)
        }
        Upkeep::Edit(edit) => super::edit::edit(world, edit),
        Upkeep::Vm(id, change) => of_vm(world, *id, change),
        Upkeep::RemoveVm(id) => on_its_host(world, "Remove-VM", *id).switch("Force", true),
        Upkeep::Trust(host, change) => of_trust(world, *host, *change),
        Upkeep::Name(NameAction::Start) => Line::new("Start-ClusterResource").arg("Cluster Name"),
        Upkeep::Name(NameAction::Stop) => Line::new("Stop-ClusterResource").arg("Cluster Name"),
        Upkeep::Name(NameAction::Repair) => Line::new("Repair-ClusterNameAccount"),
        Upkeep::Upgrade(host, version) => of_host("Update-LabHost", host).raw("Era", version.short()),
        Upkeep::Update(true) => Line::new("Invoke-CauRun").switch("Force", true).switch("AsJob", true),
        Upkeep::Update(false) => Line::new("Stop-CauRun").switch("Force", true),
        Upkeep::UpdateWithRepairTimeout(options, minutes) => {
            super::updating::run(world, options).raw(lab_world::upkeep::REPAIR_TIMEOUT, minutes)
        }
        Upkeep::UpdateWith(options) => super::updating::run(world, options),
        Upkeep::SelfUpdating(command) => super::updating::role(world, command),
        Upkeep::FormatRefs(host, disk, label, full) => {
            host::format(world, *host, *disk, label, *full, "ReFS")
        }
        Upkeep::SetLetter(host, disk, letter) => Line::new("Set-Partition")
            .raw("DiskNumber", disk)
            .name("NewDriveLetter", letter.to_string())
            .name("CimSession", world.host_name(*host).as_str()),
        Upkeep::ExtendLun(id, bytes) => {
            Line::new("Resize-LabLun").arg(lun(world, *id).as_str()).raw("Size", size(*bytes))
        }
        Upkeep::TestDisk(id) => {
            Line::new("Test-Cluster").name("Disk", disk_name(world, *id).as_str()).switch("Force", true)
        }
        Upkeep::RemoveRole(group) => Line::new("Remove-ClusterGroup")
            .arg(world.group_name(*group).as_str())
            .switch("RemoveResources", true)
            .switch("Force", true),
        Upkeep::RemoveDisk(id) => {
            Line::new("Remove-ClusterResource").arg(disk_name(world, *id).as_str()).switch("Force", true)
        }
        Upkeep::RemoveCluster(cleans) => {
            Line::new("Remove-Cluster").switch("CleanupAD", *cleans).switch("Force", true)
        }
        Upkeep::DisableService(host, disables) => {
            let former = if world.starts_manually(*host) { "Manual" } else { "Automatic" };
            Line::new("Set-Service ClusSvc")
                .raw("StartupType", if *disables { "Disabled" } else { former })
                .name("ComputerName", world.host_name(*host))
        }
        Upkeep::StartBackup(host, volumes) => start_backup(world, *host, volumes),
        Upkeep::StopBackup(host) => on_host(world, *host, "Stop-WBJob -Force"),
        Upkeep::MaintainDisk(lun, on) => {
            let cmdlet = if *on { "Suspend-ClusterResource" } else { "Resume-ClusterResource" };
            Line::new(cmdlet).arg(disk_name(world, *lun).as_str())
        }
        Upkeep::ClearNode(host) => of_host("Clear-ClusterNode", host).switch("Force", true),
    }
}

pub(super) const fn truth(on: bool) -> &'static str {
    if on { "$true" } else { "$false" }
}

/// The lab does not store where a backup goes, so the line names a share of its own.
fn start_backup(world: &World, host: HostId, volumes: &[CsvId]) -> Line {
    let folders = volumes.iter().map(|csv| world.csvs.get(*csv).map_or("?", |csv| csv.folder.as_str()));
    let paths: Vec<String> = folders.map(|folder| quoted(&format!(r"C:\ClusterStorage\{folder}"))).collect();
    let steps = [
        "$p = New-WBPolicy",
        &format!("Add-WBVolume $p (Get-WBVolume -VolumePath {})", paths.join(", ")),
        r"Add-WBBackupTarget $p (New-WBBackupTarget -NetworkPath '\\BACKUP\Lab')",
        "Start-WBBackup $p -Async",
    ];
    on_host(world, host, &steps.join("; "))
}

fn on_host(world: &World, host: HostId, script: &str) -> Line {
    Line::whole(format!("Invoke-Command {} {{ {script} }}", quoted(world.host_name(host).as_str())))
}

pub(super) fn on_its_host(world: &World, cmdlet: &str, id: VmId) -> Line {
    Line::new(cmdlet).arg(vm(world, id).as_str()).name("ComputerName", host::host_of(world, id))
}

fn of_vm(world: &World, id: VmId, change: &VmChange) -> Line {
    let (line, lab) =
        (|cmdlet| on_its_host(world, cmdlet, id), Line::new("Set-LabVM").arg(vm(world, id).as_str()));
    match change {
        VmChange::Memory(startup, dynamic) => {
            let line = line("Set-VMMemory")
                .raw("StartupBytes", size(*startup))
                .raw("DynamicMemoryEnabled", truth(dynamic.is_some()));
            dynamic.iter().fold(line, |line, (least, most)| {
                line.raw("MinimumBytes", size(*least)).raw("MaximumBytes", size(*most))
            })
        }
        VmChange::Demand(memory) => lab.raw("MemoryDemand", size(*memory)),
        VmChange::DiskData(data) => lab.raw("DiskData", size(*data)),
        VmChange::Boot(span) => lab.raw("BootTime", duration(span.as_nanos())),
        VmChange::Startup(span) => lab.raw("StartupTime", duration(span.as_nanos())),
        VmChange::Controller(is) => lab.raw("DomainController", truth(*is)),
        VmChange::Protected(on) => line("Set-VMNetworkAdapter").raw("NotMonitoredInCluster", truth(!on)),
        VmChange::Monitor(service, on) => {
            Line::new(if *on { "Add-ClusterVMMonitoredItem" } else { "Remove-ClusterVMMonitoredItem" })
                .name("VirtualMachine", vm(world, id).as_str())
                .name("Service", service.as_str())
        }
        VmChange::UpdateVersion => line("Update-VMVersion").switch("Force", true),
        VmChange::Checkpoint(name) => line("Checkpoint-VM").name("SnapshotName", name.as_str()),
        VmChange::Merge(name) => line("Remove-VMSnapshot").name("Name", name.as_str()),
        VmChange::Revert => {
            let newest = world.vms.get(id).and_then(|vm| vm.files.checkpoints.last());
            line("Restore-VMSnapshot").name("Name", newest.map_or("Checkpoint", |(name, _)| name.as_str()))
        }
        VmChange::Resume => line("Resume-VM"),
    }
}

fn of_trust(world: &World, id: HostId, change: TrustChange) -> Line {
    let name = world.host_name(id);
    let host = name.as_str();
    let lab = Line::new("Set-LabHost").arg(host);
    match change {
        TrustChange::Clock(seconds) => lab.name("Clock", format!("{seconds:+}s")),
        TrustChange::CredSsp(on) => Line::new("Set-VMHost")
            .name("ComputerName", host)
            .raw("VirtualMachineMigrationAuthenticationType", if on { "CredSSP" } else { "Kerberos" }),
        TrustChange::Delegation(on) => lab.raw("Delegation", truth(on)),
        TrustChange::SignedIn(on) => lab.raw("SignedIn", truth(on)),
        TrustChange::UpdatePolicies => on_host(world, id, "gpupdate /force"),
    }
}

pub(super) fn setting(world: &World, group: GroupId, setting: Setting, value: u32) -> Line {
    let (name, resource) = (setting.name(), word(&super::cluster::main_resource(world, group)));
    Line::whole(match setting.scope() {
        Scope::Group => {
            format!("(Get-ClusterGroup {}).{name} = {value}", word(world.group_name(group).as_str()))
        }
        // `Get-ClusterResource -Name` does not list shared volumes.
        Scope::Resource if world.volumes().any(|(_, csv)| csv.group == group) => {
            format!("(Get-ClusterResource -InputObject {resource}).{name} = {value}")
        }
        Scope::Resource => format!("(Get-ClusterResource {resource}).{name} = {value}"),
        Scope::VmParameter => format!("Set-ClusterParameter {name} {value} -InputObject {resource}"),
    })
}

pub(super) fn group_set(world: &World, name: &Name, change: &SetChange) -> Line {
    let line = |cmdlet| Line::new(cmdlet).name("Name", name.as_str());
    match change {
        SetChange::Create => line("New-ClusterGroupSet"),
        SetChange::Delete => line("Remove-ClusterGroupSet"),
        SetChange::Add(group) => {
            line("Add-ClusterGroupToSet").name("Group", world.group_name(*group).as_str())
        }
        SetChange::Remove(group) => {
            line("Remove-ClusterGroupFromSet").name("Group", world.group_name(*group).as_str())
        }
        SetChange::Provider(Some(provider)) => {
            line("Add-ClusterGroupSetDependency").name("Provider", provider.as_str())
        }
        SetChange::Provider(None) => line("Remove-ClusterGroupSetDependency"),
        SetChange::Startup(it) => line("Set-ClusterGroupSet")
            .raw("StartupSetting", if it.online { "Online" } else { "Delay" })
            .raw("StartupCount", it.count)
            .raw("StartupDelay", it.delay)
            .raw("IsGlobal", truth(it.is_global)),
    }
}

pub(super) fn fault_domain(world: &World, change: &DomainChange) -> Line {
    let or_none = |name: &Option<Name>| quoted(name.as_ref().map_or("", Name::as_str));
    let put = |name: &Name, parent| {
        Line::new("Set-ClusterFaultDomain").name("Name", name.as_str()).raw("Parent", or_none(parent))
    };
    match change {
        DomainChange::Create(name, kind) => {
            Line::new("New-ClusterFaultDomain").name("Name", name.as_str()).raw("Type", format!("{kind:?}"))
        }
        DomainChange::Delete(name) => Line::new("Remove-ClusterFaultDomain").name("Name", name.as_str()),
        DomainChange::Nest(name, parent) => put(name, parent),
        DomainChange::Assign(node, parent) => put(&super::cluster::node(world, *node), parent),
        DomainChange::Prefer(CORE_GROUP, site) => {
            Line::whole(format!("(Get-Cluster).PreferredSite = {}", or_none(site)))
        }
        DomainChange::Prefer(group, site) => Line::whole(format!(
            "(Get-ClusterGroup {}).PreferredSite = {}",
            word(world.group_name(*group).as_str()),
            or_none(site)
        )),
    }
}

//! The namespace `root\cimv2`: a machine, its volumes, adapters, services and updates (facts: wmi §2).

use lab_kernel::{Record, SimTime};
use lab_world::Event;
use lab_world::command::Edition;

use super::schema::{Class, Namespace, Sources};
use crate::calendar::date;
use crate::cmdlet::invocation::block_output;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::nt_version;
use crate::cmdlet::windows::cluster::wmi::volume_counters;
use crate::cmdlet::windows::common::COMPUTER;
use crate::cmdlet::windows::hardware::{FIRMWARE, caption, make};
use crate::cmdlet::windows::load::{self, HIGH_LOAD, MIGRATION_LOAD};
use crate::cmdlet::windows::network::adapter::wmi_adapters;
use crate::cmdlet::windows::network::adapter_gaps::GUEST_NAMES;
use crate::cmdlet::windows::storage::wmi::{disk_drives, drives, mounted_volumes, partitions};
use crate::cmdlet::windows::system::program::entered_host;
use crate::cmdlet::windows::system::service::installed_services;
use crate::cmdlet::windows::system::{counter, registry};
use crate::value::TimeSpan;
use crate::windows_view::logs::Uptime;

pub(super) const CIMV2: Namespace = Namespace {
    name: r"root\cimv2",
    is_on: |_| true,
    classes: CLASSES,
    associations:
        "Win32_DiskDriveToDiskPartition DiskDrive.Number DiskPartition.DiskNumber Antecedent Dependent
        Win32_LogicalDiskToPartition DiskPartition.DiskNumber LogicalDisk.DiskNumber Antecedent Dependent
        Win32_NetworkAdapterSetting NetworkAdapter.Index NetworkAdapterConfiguration.Index Element Setting",
    differences: &[("", HIGH_LOAD), ("", MIGRATION_LOAD), ("Win32_NetworkAdapter", GUEST_NAMES)],
};

pub(super) const TIME_ZONE: Class = Class {
    name: "Win32_TimeZone",
    keys: "StandardName",
    sources: computer,
    properties: "Bias=0, Caption='(UTC) Coordinated Universal Time', StandardName='Coordinated Universal Time'",
};

const CLASSES: &[Class] = &[
    Class { name: "Win32_BIOS", keys: "SerialNumber", sources: computer, properties: "Manufacturer, SerialNumber, SMBIOSBIOSVersion=Firmware" },
    Class {
        name: "Win32_ComputerSystem",
        keys: "Name",
        sources: computer,
        properties: "Name, Caption=Name, DNSHostName=Name, Domain, PartOfDomain, DomainRole,
            TotalPhysicalMemory=Memory, NumberOfProcessors=1, NumberOfLogicalProcessors=Cores, HypervisorPresent,
            Manufacturer, Model, SystemType='x64-based PC', CurrentTimeZone=0, Status='OK', Workgroup",
    },
    Class {
        name: "Win32_DiskDrive",
        keys: "DeviceID",
        sources: disk_drives,
        properties: r"DeviceID='\\.\PHYSICALDRIVE{Number}', Name='\\.\PHYSICALDRIVE{Number}', Index=Number,
            Caption=FriendlyName, Model=FriendlyName, SerialNumber, Signature, Size?, Partitions,
            InterfaceType='SCSI', MediaType='Fixed hard disk media', Status=HealthStatus as Healthy:OK/Warning:Lost Comm,
            SystemName=PSComputerName",
    },
    Class {
        name: "Win32_DiskPartition",
        keys: "DeviceID",
        sources: partitions,
        properties: "DeviceID=Id, Name=Id, Caption=Id, DiskIndex=DiskNumber, Index=0, Size?, SystemName=PSComputerName",
    },
    Class {
        name: "Win32_LogicalDisk",
        keys: "DeviceID",
        sources: drives,
        properties: "DeviceID=Drive, Name=Drive, Caption=Drive, Description='Local Fixed Disk', DriveType=3, MediaType=12,
            ProviderName=$null, VolumeName=FileSystemLabel, FileSystem, Size?, FreeSpace=SizeRemaining?, Compressed=$false,
            SystemName=PSComputerName",
    },
    Class {
        name: "Win32_NetworkAdapter",
        keys: "DeviceID",
        sources: wmi_adapters,
        properties: "DeviceID='{Index}', Index, InterfaceIndex, Name=InterfaceDescription, Description=InterfaceDescription,
            NetConnectionID=Name, GUID=InterfaceGuid, MACAddress, AdapterType='Ethernet 802.3', Speed, NetEnabled=IsUp,
            NetConnectionStatus=Status as Disabled:0/Up:2/Disconnected:7, PhysicalAdapter=$true, SystemName=PSComputerName",
    },
    Class {
        name: "Win32_NetworkAdapterConfiguration",
        keys: "Index",
        sources: wmi_adapters,
        properties: "Index, InterfaceIndex, Description=InterfaceDescription, SettingID=InterfaceGuid, MACAddress,
            IPEnabled, IPAddress=Address, IPSubnet=Mask, DHCPEnabled=$false,
            DNSHostName=PSComputerName",
    },
    Class {
        name: "Win32_OperatingSystem",
        keys: "",
        sources: operating_system,
        properties: r"*, SystemDirectory='{SystemDrive}\Windows\system32', WindowsDirectory='{SystemDrive}\Windows',
            Manufacturer='Microsoft Corporation', OSArchitecture='64-bit', OSType=18, OSLanguage=1033,
            ServicePackMinorVersion=0, CurrentTimeZone=0, Status='OK',
            Name='{Caption}|{SystemDrive}\Windows|\Device\Harddisk0\Partition1'",
    },
    Class { name: "Win32_PerfFormattedData_CsvFsPerfProvider_ClusterCSVFileSystem", keys: "Name", sources: volume_counters, properties: "Name" },
    Class {
        name: "Win32_PerfFormattedData_HvStats_HyperVHypervisorLogicalProcessor",
        keys: "Name",
        sources: |session, host| counter::LOGICAL_PROCESSORS.objects(session.world(), host),
        properties: "Name, PercentTotalRunTime=Value",
    },
    Class { name: "Win32_PerfFormattedData_PerfOS_Memory", keys: "", sources: counters, properties: "AvailableBytes, AvailableKBytes, AvailableMBytes=AvailableBytes as MB" },
    Class {
        name: "Win32_PerfFormattedData_PerfOS_Processor",
        keys: "Name",
        sources: |session, host| counter::PROCESSORS.objects(session.world(), host),
        properties: "Name, PercentProcessorTime=Value",
    },
    Class { name: "Win32_PerfFormattedData_PerfOS_System", keys: "", sources: counters, properties: "SystemUpTime" },
    Class {
        name: "Win32_PhysicalMemory",
        keys: "Tag",
        sources: computer,
        properties: "Capacity=Memory, Tag='Physical Memory 0'",
    },
    Class {
        name: "Win32_Processor",
        keys: "DeviceID",
        sources: computer,
        properties: "DeviceID='CPU0', Name=Processor, Stepping, NumberOfCores=Cores, NumberOfLogicalProcessors=Cores,
            LoadPercentage, AddressWidth=64, DataWidth=64, Architecture=9, SystemName=Name, Status='OK'",
    },
    Class {
        name: "Win32_QuickFixEngineering",
        keys: "HotFixID",
        sources: |session, host| Ok(Vec::from_iter(hotfix(session, host))),
        properties: "*, CSName=Source",
    },
    Class {
        name: "Win32_Service",
        keys: "Name",
        sources: services,
        properties: "*, Caption=DisplayName, StartMode=StartMode as Automatic:Auto, Status='OK',
            State=State as StartPending:Start Pending/StopPending:Stop Pending",
    },
    TIME_ZONE,
    Class {
        name: "Win32_Volume",
        keys: "DeviceID",
        sources: mounted_volumes,
        properties: "DeviceID=Path, Name=MountPoint, Caption=MountPoint, DriveLetter=Drive, DriveType=3,
            Label=FileSystemLabel, FileSystem, Capacity=Size?, FreeSpace=SizeRemaining?, BlockSize=AllocationUnitSize,
            BootVolume=IsSystem, SystemVolume=IsSystem, Compressed=$false, SystemName=PSComputerName",
    },
];

pub(crate) const HOTFIX: Cmdlet = Cmdlet {
    name: "Get-HotFix",
    synopsis: "Lists the updates installed on a computer. The lab has one fictitious update, which Invoke-CauRun installs.",
    signature: &[
        Param::new("Id", Kind::List(&Kind::Text), "Only the disks with these numbers.").at(0),
        COMPUTER,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\nInvoke-CauRun -Force | Out-Null\n(Get-HotFix -ComputerName N1).HotFixID",
        output: "KB0000001",
    }],
    run: Run::Now(get_hotfixes),
    ..WINDOWS_CMDLET
};

pub(crate) const COMPUTER_INFO: Cmdlet = Cmdlet {
    name: "Get-ComputerInfo",
    synopsis: "Shows the manufacturer, memory and Windows version of the current computer.",
    signature: &[
        Param::new("Property", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.").at(0)
    ],
    examples: &[Example {
        script: "Use-LabPreset cluster -Era 2022\nEnter-PSSession N1\n(Get-ComputerInfo Os*).OsBuildNumber",
        output: "20348",
    }],
    run: Run::Waits(|run| Box::pin(computer_info(run))),
    ..WINDOWS_CMDLET
};

/// As in Windows, these are properties of WMI with a prefix.
const INFO: [Class; 2] = [
    Class {
        name: "ComputerInfo",
        keys: "",
        sources: computer,
        properties: "CsName=Name, CsDNSHostName=Name, CsDomain=Domain, CsPartOfDomain=PartOfDomain,
            CsManufacturer=Manufacturer, CsModel=Model, CsNumberOfProcessors=1, CsNumberOfLogicalProcessors=Cores,
            CsTotalPhysicalMemory=Memory, HyperVisorPresent",
    },
    Class {
        name: "ComputerInfo",
        keys: "",
        sources: operating_system,
        properties: "OsName=Caption, OsVersion=Version, OsBuildNumber=BuildNumber, OsArchitecture='64-bit',
            OsInstallDate=InstallDate, OsLastBootUpTime=LastBootUpTime, OsLocalDateTime=LocalDateTime,
            OsTotalVisibleMemorySize=TotalVisibleMemorySize, OsFreePhysicalMemory=FreePhysicalMemory",
    },
];

async fn computer_info(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (host, mut info) = (entered_host(run)?, Object::new("ComputerInfo"));
    check_reachable(run.world(), host)?;
    for class in &INFO {
        for it in class.instance(&(class.sources)(run.session(), host)?[0]).properties() {
            info.set(it.name.clone(), it.value.clone());
        }
    }
    let key = registry::version(run.world(), host, Object::new("RegistryKey"));
    for (name, source) in [
        ("WindowsInstallationType", "InstallationType"),
        ("WindowsProductName", "ProductName"),
        ("WindowsCurrentVersion", "CurrentVersion"),
        ("WindowsSystemRoot", "SystemRoot"),
        ("WindowsVersion", "ReleaseId"),
    ] {
        info = info.with_if(key.get(source).is_some(), name, key.get(source).cloned());
    }
    let info = Value::from(info);
    crate::types::describe(&info, None);
    let args = [info, run.value("Property").cloned().unwrap_or_else(|| "*".into())];
    let chosen = run.run_as_method(r"$a | PS\Select-Object $b -ErrorAction Ignore", &args).await;
    block_output(chosen.map(Value::into_items))?.into_iter().for_each(|it| run.emit_unchanged(it));
    Ok(())
}

pub(crate) const UPDATE: &str = "KB0000001";

fn is_controller(session: &Session, host: HostId) -> bool {
    session.world().vm_of(host).is_some_and(|vm| session.world().controllers.contains(&vm))
}

fn operating_system(session: &Session, host: HostId) -> Sources {
    let machine = &session.world().hosts[host];
    let last = |is_it: &dyn Fn(&Record<Event>) -> bool| {
        date(session.log().iter().rev().find(|it| is_it(it)).map_or(SimTime::ZERO, |it| it.time))
    };
    let uptime = Uptime::new(session);
    let is_added = |it: &Record<Event>| it.event == Event::HostAdded(host);
    let is_boot = |it: &Record<Event>| uptime.booted(it) == Some(host);
    let (build, (major, minor)) =
        (lab_cluster::host_rules(machine.version).build, nt_version(machine.version));
    // While there were service packs, each raised the last digit of the build.
    let pack = if (major, minor) < (6, 2) { build % 10 } else { 0 };
    let object = Object::new("OperatingSystem")
        .with("CSName", machine.name.as_str())
        .with("Caption", caption(machine.version, machine.edition))
        .with("Version", format!("{major}.{minor}.{build}"))
        .with("BuildNumber", build.to_string())
        .with("ServicePackMajorVersion", pack)
        .with("CSDVersion", (pack > 0).then(|| format!("Service Pack {pack}")))
        .with("SystemDrive", format!("{}:", machine.system_drive))
        // Both in kilobytes, as in Windows.
        .with("TotalVisibleMemorySize", machine.memory.0 >> 10)
        .with("FreePhysicalMemory", machine.free_memory().0 >> 10)
        .with("OperatingSystemSKU", sku(machine.edition))
        .with("ProductType", if is_controller(session, host) { 2_u32 } else { 3 })
        .with("InstallDate", last(&is_added))
        .with("LastBootUpTime", last(&|it| is_boot(it) || is_added(it)))
        .with("LocalDateTime", date(session.now()));
    Ok(vec![object])
}

fn counters(session: &Session, host: HostId) -> Sources {
    let free = session.world().hosts[host].free_memory().0;
    let counted = |system: Object| {
        let ticks = |name: &str| if let Some(Value::Date(date)) = system.get(name) { date.0 } else { 0 };
        Object::new("Counters")
            .with("SystemUpTime", (ticks("LocalDateTime") - ticks("LastBootUpTime")) / TimeSpan::SECOND)
            .with("AvailableBytes", free)
            .with("AvailableKBytes", free >> 10)
    };
    Ok(operating_system(session, host)?.into_iter().map(counted).collect())
}

fn computer(session: &Session, host: HostId) -> Sources {
    let machine = &session.world().hosts[host];
    let object = Object::new("Computer")
        .with("Name", machine.name.as_str())
        .with("Domain", if machine.domain { session.world().domain_name() } else { "WORKGROUP" })
        .with("PartOfDomain", machine.domain)
        .with("DomainRole", if is_controller(session, host) { 4 } else { 2 + u32::from(machine.domain) })
        .with("Workgroup", (!machine.domain).then_some("WORKGROUP"))
        .with("Memory", machine.memory.0)
        .with("Processor", machine.processor.as_str())
        .with("Firmware", FIRMWARE)
        .with("Stepping", machine.stepping)
        .with("Cores", load::processors(session.world(), host))
        .with("LoadPercentage", load::in_windows(session.world(), host) as i64)
        .with("HypervisorPresent", machine.guest.is_some() || machine.features.contains(&Feature::HyperV));
    Ok(vec![
        make(session.world(), host).into_iter().fold(object, |object, (name, text)| object.with(name, text)),
    ])
}

fn services(session: &Session, host: HostId) -> Sources {
    let world = session.world();
    let objects = installed_services(world, host)?.into_iter().map(|it| {
        Object::new("Service")
            .with("Name", it.name.as_str())
            .with("DisplayName", it.title.as_str())
            .with("StartMode", it.start_type(world))
            .with("State", it.status(world))
            .with("Started", it.status(world) == "Running")
            .with("SystemName", world.host_name(host).as_str())
    });
    Ok(objects.collect())
}

fn hotfix(session: &Session, host: HostId) -> Option<Object> {
    let machine = &session.world().hosts[host];
    let installed = session.log().iter().find(|record| matches!(record.event, Event::FeatureInstalled { host: it, feature: Feature::Hotfixes, .. } if it == host));
    machine.features.contains(&Feature::Hotfixes).then(|| {
        Object::new("Win32_QuickFixEngineering")
            .with("Source", machine.name.as_str())
            .with("Description", "Security Update")
            .with("HotFixID", UPDATE)
            .with("InstalledBy", r"NT AUTHORITY\SYSTEM")
            .with("InstalledOn", date(installed.map_or(SimTime::ZERO, |record| record.time)))
    })
}

fn get_hotfixes(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_host(run, "ComputerName", hotfixes)
}

fn hotfixes(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    let all = Vec::from_iter(hotfix(run.session(), host).map(|it| (Name::from(UPDATE), it)));
    let ids = run.texts("Id");
    check_updates(
        run,
        if ids.is_empty() { all.is_empty() } else { ids.iter().any(|id| !id.eq_ignore_ascii_case(UPDATE)) },
    );
    for found in select_by_name(run, "Id", "update", &all)? {
        run.emit(found.with("PSComputerName", host_name(run, host)));
    }
    Ok(())
}

/// No real server is without updates.
pub(super) fn check_updates(run: &mut Invocation<'_>, has_missed_some: bool) {
    if has_missed_some {
        run.gap(
            "The lab does not model the updates that Windows comes with.",
            "The lab has one update, which appears after Invoke-CauRun, or after Install-WindowsUpdate and a restart.",
        );
    }
}

/// The constants `PRODUCT_…` of winnt.h.
const fn sku(edition: Edition) -> u32 {
    match edition {
        Edition::Standard => 7,
        Edition::Datacenter => 8,
        Edition::Enterprise => 10,
        Edition::HyperVServer => 42,
    }
}

//! The namespace `root\virtualization\v2`: a view of what `Get-VM` yields (facts: wmi §4).

use lab_text::html::escape;
use lab_world::command::Edition;

use super::heartbeat::Heartbeat;
use super::vm::vm_objects;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::nt_version;
use crate::cmdlet::windows::hardware::caption;
use crate::cmdlet::windows::load::{self, HIGH_LOAD, MIGRATION_LOAD};
use crate::cmdlet::windows::system::cim::schema::{Class, Namespace, Sources};
use crate::types::UNKNOWN_ADDRESSES;

pub(crate) const VIRTUALIZATION: Namespace = Namespace {
    name: r"root\virtualization\v2",
    is_on: |machine| machine.features.contains(&Feature::HyperV) && nt_version(machine.version) >= (6, 2),
    classes: CLASSES,
    associations: ASSOCIATIONS,
    differences: &[
        ("", HIGH_LOAD),
        ("", MIGRATION_LOAD),
        ("Msvm_GuestNetworkAdapterConfiguration", UNKNOWN_ADDRESSES),
        (
            "Msvm_KvpExchangeComponent",
            Difference::new(
                &["GuestIntrinsicExchangeItems"],
                "The lab models only some of a guest's KVP items.",
                "Rely only on the guest's name and on its operating system name and version.",
            ),
        ),
    ],
};

/// The lab has none of its classes. Scripts try it first to learn which version they face.
pub(crate) const OLD_VIRTUALIZATION: Namespace = Namespace {
    name: r"root\virtualization",
    is_on: |machine| machine.features.contains(&Feature::HyperV) && nt_version(machine.version) <= (6, 2),
    classes: &[],
    associations: "",
    differences: &[
        ("", HIGH_LOAD),
        ("", MIGRATION_LOAD),
        ("Msvm_GuestNetworkAdapterConfiguration", UNKNOWN_ADDRESSES),
        (
            "Msvm_KvpExchangeComponent",
            Difference::new(
                &["GuestIntrinsicExchangeItems"],
                "The lab models only some of a guest's KVP items.",
                "Rely only on the guest's name and on its operating system name and version.",
            ),
        ),
    ],
};

const CLASSES: &[Class] = &[
    Class {
        name: "Msvm_ComputerSystem",
        keys: "CreationClassName Name",
        sources: systems,
        properties: "CreationClassName='Msvm_ComputerSystem', Name=Guid, ElementName=Name, Caption, Description='Microsoft {Caption}',
            EnabledState=State as PausedCritical:9, HealthState, Status='OK', StatusDescriptions=Status as list,
            OnTimeInMilliseconds=Uptime.TotalMilliseconds, InstallDate=CreationTime?, ReplicationState=0,
            ReplicationHealth=0, ReplicationMode=0",
    },
    Class {
        name: "Msvm_GuestNetworkAdapterConfiguration",
        keys: "InstanceID",
        sources: adapters,
        properties: r"InstanceID='Microsoft:GuestNetwork\{Guid}\{Place}', IPAddresses, DHCPEnabled=$false",
    },
    Class {
        name: "Msvm_HeartbeatComponent",
        keys: "SystemName",
        sources: guests,
        properties: "SystemName=Guid, Name='Heartbeat', ElementName='Heartbeat', OperationalStatus=HeartbeatStatus as list",
    },
    Class {
        name: "Msvm_KvpExchangeComponent",
        keys: "SystemName",
        sources: guests,
        properties: "SystemName=Guid, Name='Key-Value Pair Exchange', ElementName='Key-Value Pair Exchange',
            OperationalStatus=HeartbeatStatus as list, GuestIntrinsicExchangeItems, GuestExchangeItems",
    },
    Class {
        name: "Msvm_MemorySettingData",
        keys: "InstanceID",
        sources: vms,
        properties: r"InstanceID='Microsoft:{Guid}\4764334d-e001-4176-82ee-5594ec9b530e', ElementName='Memory', ResourceType=4,
            AllocationUnits='byte * 2^20', VirtualQuantity=MemoryStartup as MB, Reservation=MemoryMinimum as MB,
            Limit=MemoryMaximum as MB, DynamicMemoryEnabled",
    },
    Class {
        name: "Msvm_Processor",
        keys: "SystemName DeviceID",
        sources: processors,
        properties: r"SystemName=Guid, DeviceID='Microsoft:b637f346-6a0e-4dec-af52-bd70cb80a21d\{Place}',
            ElementName, Description, LoadPercentage",
    },
    Class {
        name: "Msvm_ProcessorSettingData",
        keys: "InstanceID",
        sources: vms,
        properties: r"InstanceID='Microsoft:{Guid}\b637f346-6a0e-4dec-af52-bd70cb80a21d\0', ElementName='Processor',
            ResourceType=3, VirtualQuantity=ProcessorCount, LimitProcessorFeatures=CompatibilityForMigrationEnabled",
    },
    Class {
        name: "Msvm_StorageAllocationSettingData",
        keys: "InstanceID",
        sources: virtual_disks,
        properties: r"InstanceID='Microsoft:{Guid}\Disk\{Place}', ElementName='Hard Disk Image', ResourceType=31,
            ResourceSubType='Microsoft:Hyper-V:Virtual Hard Disk', HostResource=Path as list,
            PersistentReservationsSupported=SupportPersistentReservations",
    },
    Class {
        name: "Msvm_SummaryInformation",
        keys: "InstanceID",
        sources: vms,
        properties: "InstanceID='Microsoft:{Guid}', Name=Guid, ElementName=Name, EnabledState=State as PausedCritical:9,
            HealthState, StatusDescriptions=Status as list, Heartbeat=HeartbeatStatus, MemoryUsage=MemoryAssigned as MB,
            NumberOfProcessors=ProcessorCount, ProcessorLoad=CPUUsage, UpTime=Uptime.TotalMilliseconds, Notes, Version,
            CreationTime?, GuestOperatingSystem, HostComputerSystemName=ComputerName,
            VirtualSystemSubType='Microsoft:Hyper-V:SubType:{Generation}', ReplicationState=0, ReplicationHealth=0,
            ReplicationMode=0",
    },
    Class {
        name: "Msvm_SyntheticEthernetPortSettingData",
        keys: "InstanceID",
        sources: adapters,
        properties: r"InstanceID='Microsoft:{Guid}\{Place}', ElementName=Name, ResourceType=10, Address=MacAddress,
            ClusterMonitored",
    },
    Class {
        name: "Msvm_VirtualSystemManagementService",
        keys: "Name",
        sources: |session, host| Ok(vec![hosting_system(session.world(), host)]),
        properties: "Name='vmms', SystemName=Name, Started=$true, EnabledState=2",
    },
    Class {
        name: "Msvm_VirtualSystemSettingData",
        keys: "InstanceID",
        sources: settings,
        properties: "InstanceID='Microsoft:{SettingsId}', ElementName=Name, VirtualSystemIdentifier=Guid, ConfigurationID=Guid,
            VirtualSystemType='Microsoft:Hyper-V:{Kind}:Realized', VirtualSystemSubType='Microsoft:Hyper-V:SubType:{Generation}',
            Version, Notes=Notes as list, ConfigurationDataRoot=Path,
            AutomaticStartupAction=AutomaticStartAction as Nothing:2/StartIfRunning:3/Start:4,
            AutomaticShutdownAction=AutomaticStopAction as TurnOff:2/Save:3/ShutDown:4",
    },
];

const ASSOCIATIONS: &str = "\
    Msvm_ComputerSystemSummaryInformation ComputerSystem.Guid SummaryInformation.Guid Antecedent Dependent
    Msvm_SettingDataComponent SyntheticEthernetPortSettingData.MacAddress GuestNetworkAdapterConfiguration.MacAddress
    Msvm_SettingsDefineState ComputerSystem.Guid VirtualSystemSettingData.SettingsId ManagedElement SettingData
    Msvm_SnapshotOfVirtualSystem ComputerSystem.Guid VirtualSystemSettingData.SnapshotOf Antecedent Dependent
    Msvm_SystemDevice ComputerSystem.Guid HeartbeatComponent.Guid
    Msvm_SystemDevice ComputerSystem.Guid KvpExchangeComponent.Guid
    Msvm_SystemDevice ComputerSystem.Guid Processor.Guid
    Msvm_VirtualSystemSettingDataComponent VirtualSystemSettingData.SettingsId MemorySettingData.Guid
    Msvm_VirtualSystemSettingDataComponent VirtualSystemSettingData.SettingsId ProcessorSettingData.Guid
    Msvm_VirtualSystemSettingDataComponent VirtualSystemSettingData.SettingsId StorageAllocationSettingData.Guid
    Msvm_VirtualSystemSettingDataComponent VirtualSystemSettingData.SettingsId SyntheticEthernetPortSettingData.Guid";

/// The VMs of a host, each with what several classes say about it.
fn each_vm(session: &Session, host: HostId) -> Vec<(VmId, Object)> {
    let world = session.world();
    let described = |(id, vm): (VmId, Object)| {
        let (guid, state) = (text(&vm, "Id").to_uppercase(), text(&vm, "State"));
        let vm = vm
            .with("Guid", guid)
            .with("Caption", "Virtual Machine")
            .with("HealthState", if state == "PausedCritical" { 25_u32 } else { 5 })
            .with("HeartbeatStatus", Heartbeat::of(world, id).map(Heartbeat::number))
            .with("GuestOperatingSystem", (state == "Running").then(|| GuestWindows::of(world, id).name));
        (id, vm)
    };
    let ids: Vec<VmId> = world.vms.ids().filter(|vm| world.vm_place(*vm) == host).collect();
    ids.iter().copied().zip(vm_objects(session, &ids)).map(described).collect()
}

fn text(object: &Object, name: &str) -> String {
    object.get(name).map(Value::to_string).unwrap_or_default()
}

fn vms(session: &Session, host: HostId) -> Sources {
    Ok(each_vm(session, host).into_iter().map(|(_, vm)| vm).collect())
}

fn systems(session: &Session, host: HostId) -> Sources {
    Ok([vec![hosting_system(session.world(), host)], vms(session, host)?].concat())
}

fn hosting_system(world: &World, host: HostId) -> Object {
    let name = world.host_name(host);
    Object::new("Host")
        .with("Guid", name.as_str())
        .with("Name", name.as_str())
        .with("Caption", "Hosting Computer System")
        .with("State", 2_u32)
        .with("HealthState", 5_u32)
        .with("Status", "OK")
        .with("Uptime", Value::Null)
        .with("CreationTime", Value::Null)
}

/// The settings of each VM, and those of its checkpoints, which in the lab differ only in name.
fn settings(session: &Session, host: HostId) -> Sources {
    let mut all = Vec::new();
    for (id, vm) in each_vm(session, host) {
        let guid = text(&vm, "Guid");
        all.push(vm.clone().with("Kind", "System").with("SettingsId", guid.as_str()));
        for (name, _) in &session.world().vms[id].files.checkpoints {
            let checkpoint = vm.clone().with("Kind", "Snapshot").with("Name", name.as_str());
            all.push(
                checkpoint.with("SettingsId", format!(r"{guid}\{name}")).with("SnapshotOf", guid.as_str()),
            );
        }
    }
    Ok(all)
}

/// The host's logical processors, and the virtual ones of its running VMs (facts: hyper-v §4).
fn processors(session: &Session, host: HostId) -> Sources {
    let world = session.world();
    let mut all = Vec::from_iter((0..load::processors(world, host)).map(|place| {
        Object::new("Processor")
            .with("Guid", world.host_name(host).as_str())
            .with("Place", place)
            .with("ElementName", format!("Logical Processor {place}"))
            .with("Description", "Microsoft Logical Processor")
            .with("LoadPercentage", load::in_hypervisor(world, host) as i64)
    }));
    for (id, vm) in each_vm(session, host).into_iter().filter(|(id, _)| world.vm_instance(*id).is_some()) {
        let processor = Object::new("Processor")
            .with("Guid", text(&vm, "Guid"))
            .with("ElementName", "Processor")
            .with("Description", "Microsoft Virtual Processor")
            .with("LoadPercentage", load::in_vm(world, id, host) as i64);
        all.extend((0..world.vm_processors(id)).map(|place| processor.clone().with("Place", place)));
    }
    Ok(all)
}

fn adapters(session: &Session, host: HostId) -> Sources {
    Ok(parts(session, host, "NetworkAdapters"))
}

fn virtual_disks(session: &Session, host: HostId) -> Sources {
    let mut all = parts(session, host, "HardDrives");
    all.retain(|drive| text(drive, "DiskNumber").is_empty());
    Ok(all)
}

/// The items of a list that each VM has, with their VM and their place in the list.
fn parts(session: &Session, host: HostId, list: &str) -> Vec<Object> {
    let mut all = Vec::new();
    for (_, vm) in each_vm(session, host) {
        for (place, part) in (0_u32..).zip(vm.get(list).cloned().unwrap_or_default().into_items()) {
            if let Value::Object(part) = part {
                all.push(part.borrow().clone().with("Guid", text(&vm, "Guid")).with("Place", place));
            }
        }
    }
    all
}

/// The VMs that run, with what their guests tell the host.
fn guests(session: &Session, host: HostId) -> Sources {
    let running = each_vm(session, host).into_iter().filter(|(_, vm)| text(vm, "State") == "Running");
    let told = running.map(|(id, vm)| {
        let adapters = vm.get("NetworkAdapters").cloned().unwrap_or_default().into_items();
        let addresses = adapters.iter().flat_map(|adapter| adapter.member("IPAddresses").into_items());
        let addresses: Vec<_> = addresses.map(|address| address.to_string()).collect();
        let items = GuestWindows::of(session.world(), id).items(addresses.join(";"));
        vm.with("GuestIntrinsicExchangeItems", items).with("GuestExchangeItems", Vec::<Value>::new())
    });
    Ok(told.collect())
}

const KVP_ITEM: &str = concat!(
    r#"<INSTANCE CLASSNAME="Msvm_KvpExchangeDataItem">"#,
    r#"<PROPERTY NAME="Data" TYPE="string"><VALUE>{data}</VALUE></PROPERTY>"#,
    r#"<PROPERTY NAME="Name" TYPE="string"><VALUE>{name}</VALUE></PROPERTY>"#,
    r#"<PROPERTY NAME="Source" TYPE="uint16"><VALUE>2</VALUE></PROPERTY></INSTANCE>"#,
);

/// The Windows in a VM. Until a script addresses it, that is what it would become: the version of its host.
struct GuestWindows {
    name: String,
    full_name: String,
    version: [u32; 3],
}

impl GuestWindows {
    fn of(world: &World, vm: VmId) -> GuestWindows {
        let machine = world.vms[vm].guest.map(|guest| &world.hosts[guest]);
        let version = machine.unwrap_or(&world.hosts[world.vm_place(vm)]).version;
        let (computer, (major, minor)) =
            (machine.map_or(&world.vms[vm].name, |it| &it.name), nt_version(version));
        GuestWindows {
            name: caption(version, machine.map_or(Edition::Datacenter, |it| it.edition))
                .replace("Microsoft ", ""),
            full_name: match machine.is_none_or(|it| it.domain) {
                true => format!("{computer}.{}", world.domain_name()),
                false => computer.to_string(),
            },
            version: [major, minor, lab_cluster::host_rules(version).build],
        }
    }

    fn items(self, addresses: String) -> Vec<String> {
        let [major, minor, build] = self.version.map(|part| part.to_string());
        let pairs = [
            ("FullyQualifiedDomainName", self.full_name),
            ("OSName", self.name),
            ("OSVersion", [major.as_str(), &minor, &build].join(".")),
            ("OSMajorVersion", major),
            ("OSMinorVersion", minor),
            ("OSBuildNumber", build),
            ("NetworkAddressIPv4", addresses),
            ("ProcessorArchitecture", "9".to_owned()),
            ("ProductType", "3".to_owned()),
        ];
        let item =
            |(name, data): &(&str, String)| KVP_ITEM.replace("{name}", name).replace("{data}", &escape(data));
        pairs.iter().map(item).collect()
    }
}

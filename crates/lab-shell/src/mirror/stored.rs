//! The console lines of the stored settings of VMs and hosts.
//!
//! A forged link can store any three texts. A line is written only for an entry that its cmdlet would store.

use lab_cluster::settings::{OwnerKind, table};
use lab_units::{HostId, VmId};
use lab_world::upkeep::edit::{DVD_DRIVE, Owner, Stored};
use lab_world::{HOST_DVD_DRIVE, World};

use super::upkeep::truth;
use super::words::Line;
use super::{hardware, host, network_settings};
use crate::bind::signature::Kind;
use crate::cmdlet::windows::hyper_v::disks::vm_drives::{
    CONTROLLERS, EMPTY, PLACE, Place, REMOVED, scsi_controllers, slots,
};
use crate::cmdlet::windows::hyper_v::metering::METERING;
use crate::cmdlet::windows::hyper_v::{HOST_SETTERS, Setter, VM_SETTERS};
use crate::cmdlet::windows::network::firewall::{RULE, RULE_ENABLED};
use crate::cmdlet::windows::smb::share::SHARE;

pub(super) fn of_vm(world: &World, id: VmId, stored: &Stored) -> Line {
    match drive_setting(world, id, stored).or_else(|| vm_setting(stored)) {
        Some(line) => line
            .name("VMName", hardware::vm(world, id).as_str())
            .name("ComputerName", host::host_of(world, id)),
        None => impossible_value_line(stored),
    }
}

pub(super) fn of_host(world: &World, id: HostId, stored: &Stored) -> Line {
    let host = world.host_name(id);
    if texts(stored) == ("", HOST_DVD_DRIVE, "True") {
        Line::new("Add-LabDrive").arg(host.as_str()).switch("Dvd", true)
    } else if stored.key.is(Stored::FEATURE)
        && world.stored(Owner::Host(id), stored.part.as_str(), Stored::FEATURE) == Some(stored.value.as_str())
    {
        impossible_value_line(stored)
    } else if let Some(line) = share_or_rule(stored).or_else(|| network_settings::line(world, id, stored)) {
        line.name("CimSession", host.as_str())
    } else {
        host_setting(stored)
            .map_or_else(|| impossible_value_line(stored), |line| line.name("ComputerName", host.as_str()))
    }
}

fn impossible_value_line(stored: &Stored) -> Line {
    Line::new("Write-Error")
        .arg(format!("No command sets {} to {} here, so this change is left out.", stored.key, stored.value))
}

pub(super) fn texts(stored: &Stored) -> (&str, &str, &str) {
    (stored.part.as_str(), stored.key.as_str(), stored.value.as_str())
}

pub(super) fn flag(value: &str) -> Option<bool> {
    matches!(value, "True" | "False").then_some(value == "True")
}

pub(super) fn enable_or_disable(noun: &str, value: &str) -> Option<Line> {
    Some(Line::new(&format!("{}-{noun}", if flag(value)? { "Enable" } else { "Disable" })))
}

fn owners(key: &str) -> impl Iterator<Item = OwnerKind> {
    table::STORED.iter().filter(move |row| row.name == key).map(|row| row.owner)
}

/// The line of the cmdlet that has a parameter with the name of the setting.
fn by_parameter(cmdlets: &[Setter], stored: &Stored) -> Option<Line> {
    let (part, key, value) = texts(stored);
    cmdlets.iter().find_map(|(name, signature)| {
        let param = signature.iter().find(|param| param.name == key)?;
        let line = if part.is_empty() { Line::new(name) } else { Line::new(name).name("Name", part) };
        Some(match param.kind {
            Kind::Bool => line.raw(key, truth(flag(value)?)),
            Kind::Switch => line.switch(key, flag(value)?).unless(key, flag(value)?),
            _ if key == table::STATIC_MAC_ADDRESS.name && value.is_empty() => {
                line.switch("DynamicMacAddress", true)
            }
            Kind::IntIn(..) => line.name(key, value.parse::<u32>().ok()?.to_string()),
            _ => line.name(key, value),
        })
    })
}

/// The line of a setting that belongs to a drive or a controller.
fn drive_setting(world: &World, vm: VmId, stored: &Stored) -> Option<Line> {
    let ((part, key, value), drives) = (texts(stored), world.vms.get(vm).map(|_| slots(world, vm))?);
    let at = |line: Line, to: &str, place: Place| {
        line.raw(&format!("{to}ControllerNumber"), place.number)
            .raw(&format!("{to}ControllerLocation"), place.location)
    };
    if (part, key) == ("", CONTROLLERS) {
        return (value == scsi_controllers(world, vm).checked_add(1)?.to_string())
            .then(|| Line::new("Add-VMScsiController"));
    }
    if key == DVD_DRIVE {
        let place = Place::parse(!world.vms[vm].config.is_generation_2, part)?;
        let cmdlet =
            if drives.iter().any(|slot| slot.place == place) { "Set-VMDvdDrive" } else { "Add-VMDvdDrive" };
        return Some(match value {
            REMOVED => at(Line::new("Remove-VMDvdDrive"), "", place),
            EMPTY => at(Line::new(cmdlet), "", place).raw("Path", "$null"),
            path => at(Line::new(cmdlet), "", place).name("Path", path),
        });
    }
    let now = drives.iter().find(|slot| slot.part == part)?.place;
    let line = at(Line::new("Set-VMHardDiskDrive").raw("ControllerType", now.kind()), "", now);
    if key == PLACE {
        return Some(at(line, "To", Place::parse(now.ide, value)?));
    }
    let limit = [table::MINIMUM_IOPS.name, table::MAXIMUM_IOPS.name].into_iter().find(|name| *name == key)?;
    Some(line.raw(limit, value.parse::<u32>().ok()?))
}

fn vm_setting(stored: &Stored) -> Option<Line> {
    match texts(stored) {
        (adapter, key, value) if key == table::VLAN.name => {
            Some(vlan(value).name("VMNetworkAdapterName", adapter))
        }
        ("", METERING, value) => enable_or_disable("VMResourceMetering", value),
        ("", service, value) if owners(service).any(|it| it == OwnerKind::VmIntegration) => {
            Some(enable_or_disable("VMIntegrationService", value)?.arg(service))
        }
        _ => by_parameter(VM_SETTERS, stored),
    }
}

pub(super) fn vlan(value: &str) -> Line {
    let line = Line::new("Set-VMNetworkAdapterVlan");
    match value.split_once(' ') {
        Some((native, list)) => {
            line.switch("Trunk", true).name("NativeVlanId", native).name("AllowedVlanIdList", list)
        }
        None if value.is_empty() => line.switch("Untagged", true),
        None => line.switch("Access", true).name("VlanId", value),
    }
}

fn host_setting(stored: &Stored) -> Option<Line> {
    const MIGRATION_NETWORK: &str = table::MIGRATION_NETWORK.name;
    Some(match texts(stored) {
        (feature, Stored::FEATURE, "Installed") => Line::new("Install-WindowsFeature").arg(feature),
        (subnet, MIGRATION_NETWORK, "") => Line::new("Remove-VMMigrationNetwork").arg(subnet),
        (subnet, MIGRATION_NETWORK, priority) => {
            Line::new("Add-VMMigrationNetwork").arg(subnet).name("Priority", priority)
        }
        _ => return by_parameter(HOST_SETTERS, stored),
    })
}

/// The line for a stored share or firewall rule.
fn share_or_rule(stored: &Stored) -> Option<Line> {
    let (name, key, value) = texts(stored);
    let rule = |cmdlet| Line::new(cmdlet).name("DisplayName", name);
    Some(match (key, value) {
        (SHARE, "") => Line::new("Remove-SmbShare").arg(name).switch("Force", true),
        (SHARE, path) => Line::new("New-SmbShare").arg(name).arg(path),
        (RULE_ENABLED, _) => enable_or_disable("NetFirewallRule", value)?.name("DisplayName", name),
        (RULE, "") => rule("Remove-NetFirewallRule"),
        (RULE, _) => {
            let values = ["Direction", "Protocol", "LocalPort", "Name"].into_iter().zip(value.splitn(4, ' '));
            values.fold(rule("New-NetFirewallRule"), |line, (param, value)| line.name(param, value))
        }
        _ => return None,
    })
}

//! Converts the scripts that earlier releases have stored, so that they end as they did. Lines keep their numbers.

use std::borrow::Cow;

use lab_script::bind::signature::Kind;
use lab_script::parse::{CommandCall, command_calls};

use crate::scenario::{BEGIN_REPLAY, END_REPLAY, is_export};
use crate::value::same_name;

/// The first and last statement of an export of 4ae3de58 or dc8ac331, and those of today.
const FRAME: [(&str, &str); 2] =
    [("$LabWaitPreference = 'None'", BEGIN_REPLAY), ("$LabWaitPreference = $null", END_REPLAY)];

/// Today's form of an earlier export. `None` for any other script.
pub(crate) fn convert_export(script: &str) -> Option<String> {
    if !is_export(script) {
        return None;
    }
    if script.contains(BEGIN_REPLAY) {
        // Exports name all parameters, so only a partnership can need a change.
        return script
            .contains("SRPartnership")
            .then(|| with_windows_parameters(script))
            .filter(|it| it != script);
    }
    let convert = |line: &str| match FRAME.iter().find(|(earlier, _)| *earlier == line) {
        Some((_, today)) => (*today).to_owned(),
        None if line.starts_with("Install-WindowsFeature Multipath-IO") => format!("{line} {CLAIM_ISCSI}"),
        None => line.to_owned(),
    };
    Some(with_windows_parameters(&with_pool_update(&Vec::from_iter(script.lines().map(convert)).join("\n"))))
}

/// MPIO used to claim iSCSI disks as soon as it was installed.
pub(crate) const CLAIM_ISCSI: &str = "-ClaimIscsi";

/// Storage that needs a pool of 2019 or later, as exports and lessons spell it.
const NEEDS_NEW_POOL: [&str; 3] = ["-NumberOfDataCopies", "-ProvisioningType", "-StorageFaultDomainsToUse"];
const UPDATE_POOL: &str = "Get-StoragePool -IsPrimordial $false | Update-StoragePool -ErrorAction Ignore; ";

/// The pool used to follow the functional level of its cluster. It is updated before the first line that needs that.
fn with_pool_update(script: &str) -> Cow<'_, str> {
    let Some(raised) = script.find("Update-ClusterFunctionalLevel") else { return script.into() };
    let needed = NEEDS_NEW_POOL.iter().filter_map(|word| script[raised..].find(word)).min();
    let line = needed.and_then(|at| script[raised..raised + at].rfind('\n'));
    let Some((before, after)) = line.map(|at| script.split_at(raised + at + 1)) else { return script.into() };
    [before, UPDATE_POOL, after].concat().into()
}

/// What the format `lesson 1` adds to the calls of one cmdlet.
struct Addition {
    cmdlet: &'static str,
    applies: fn(&CommandCall<'_>) -> bool,
    text: &'static str,
}

const fn add(cmdlet: &'static str, applies: fn(&CommandCall<'_>) -> bool, text: &'static str) -> Addition {
    Addition { cmdlet, applies, text }
}

/// The virtual adapter of a plain switch has the index of the physical one, plus 100.
macro_rules! of_physical_adapter {
    ($cmdlet:literal) => {
        concat!(
            "| ForEach-Object { if ($_.InterfaceIndex -lt 100) { $_ } else { ",
            $cmdlet,
            " -InterfaceIndex ($_.InterfaceIndex - 100) -CimSession $_.PSComputerName } }"
        )
    };
}

/// A call gets the text of every row that applies, in this order.
const LESSON_1: &[Addition] = &[
    add("Use-LabPreset", |call| lacks_version(call, &["two-node-csv"]), "-Era 2008R2"),
    add("Use-LabPreset", |call| lacks_version(call, &["cluster", "datacenter"]), "-Era 2019"),
    add("Use-LabPreset", |call| lacks_version(call, &["guest-cluster"]) && has_vhd_set(call), "-Era 2016"),
    add(
        "Use-LabPreset",
        |call| lacks_version(call, &["guest-cluster", "three-designs"]) && !has_vhd_set(call),
        "-Era 2012R2",
    ),
    add("Install-WindowsFeature", |call| !call.has("ClaimIscsi"), CLAIM_ISCSI),
    add("Add-WindowsFeature", |call| !call.has("ClaimIscsi"), CLAIM_ISCSI),
    add("Test-Cluster", |call| !call.has("RequireSharedDisk"), "-RequireSharedDisk"),
    // Lists had no system disk, and no volume without a file system.
    add(
        "Get-Disk",
        |call| lists_all(call, &["Number", "DiskNumber", "UniqueId"]),
        "| Where-Object Number -ne 0",
    ),
    add(
        "Get-Partition",
        |call| lists_all(call, &["DiskNumber", "DriveLetter"]),
        "| Where-Object DiskNumber -ne 0",
    ),
    add(
        "Get-Volume",
        |call| lists_all(call, &["DriveLetter", "FilePath"]),
        "| Where-Object DiskNumber -ne 0",
    ),
    add("Get-Volume", |_| true, "| Where-Object FileSystem"),
    // A node had one primordial pool.
    add(
        "Get-StoragePool",
        |call| lists_all(call, &[]),
        "| Group-Object FriendlyName, PSComputerName | ForEach-Object { $_.Group[0] }",
    ),
    // A plain switch had no virtual adapter, and an adapter had one address.
    add("Get-NetAdapter", names_no_virtual_adapter, "| Where-Object InterfaceIndex -lt 100"),
    add("Get-NetIPAddress", names_no_virtual_adapter, "| Where-Object SkipAsSource -ne $true"),
    add("Get-NetIPAddress", names_no_virtual_adapter, of_physical_adapter!("Get-NetIPAddress")),
    add("Get-NetIPAddress", |_| true, "| Where-Object SkipAsSource -ne $true"),
    add("Get-NetIPConfiguration", names_no_virtual_adapter, of_physical_adapter!("Get-NetIPConfiguration")),
    // The oldest VM came first.
    add("Get-VM", lists_vms, "| Sort-Object { $_.LabNumber }"),
];

fn lacks_version(call: &CommandCall<'_>, presets: &[&str]) -> bool {
    let preset = call.value_of("Name").or(call.first_argument());
    !call.has("Era") && preset.is_some_and(|given| presets.iter().any(|it| same_name(it, given)))
}

fn has_vhd_set(call: &CommandCall<'_>) -> bool {
    call.value_of("Storage").is_some_and(|it| same_name(it, lab_world::preset::GuestStorage::VhdSet.name()))
}

fn lists_all(call: &CommandCall<'_>, selectors: &[&str]) -> bool {
    !call.is_piped && call.first_argument().is_none() && !selectors.iter().any(|it| call.has(it))
}

fn names_no_virtual_adapter(call: &CommandCall<'_>) -> bool {
    !call.has("InterfaceIndex") && !call.text.to_ascii_lowercase().contains("veth")
}

fn lists_vms(call: &CommandCall<'_>) -> bool {
    let name = call.value_of("Name").or(call.first_argument());
    !call.is_piped && name.is_none_or(|name| name.contains('*') && !name.contains(','))
}

/// A script of a lesson in the format `lesson 1`, in today's terms.
pub fn convert_lesson_script(script: &str) -> String {
    let mut additions = Vec::new();
    for call in command_calls(script) {
        let rows = LESSON_1.iter().filter(|it| same_name(it.cmdlet, call.name) && (it.applies)(&call));
        additions.extend(rows.map(|it| (call.end, format!(" {}", it.text))));
    }
    with_windows_parameters(&with_pool_update(&with_insertions(script, additions)))
}

/// Each insertion is an offset and a text. Those at one offset keep their order.
fn with_insertions(script: &str, mut insertions: Vec<(usize, String)>) -> String {
    lab_script::ops::sort_by_key(&mut insertions, |(offset, _)| *offset);
    let (mut converted, mut copied) = (String::new(), 0);
    for (offset, text) in &insertions {
        converted.extend([&script[copied..*offset], text]);
        copied = *offset;
    }
    converted + &script[copied..]
}

/// The parameters that these cmdlets took by position up to release 8b322288, in their order then.
const FORMER_POSITIONS: &[(&[&str], &[&str])] = &[
    (&["New-ClusterAffinityRule"], &["Name", "RuleType"]),
    (&["Clear-ClusterDiskReservation"], &["Disk"]),
    (&["New-ClusterFaultDomain"], &["Name", "Type"]),
    (&["Add-ClusterFileServerRole"], &["Storage", "Name"]),
    (&["New-ClusterGroupSet"], &["Name", "Group"]),
    (&["Get-ClusterGroupSetDependency", "Get-StorageHealthSetting"], &["Name"]),
    (
        &["Get-VMHardDiskDrive", "Remove-VMHardDiskDrive"],
        &["VMName", "ControllerType", "ControllerNumber", "ControllerLocation", "Path"],
    ),
    (
        &[
            "Remove-VMNetworkAdapter",
            "Set-VMNetworkAdapter",
            "Get-VMNetworkAdapterTeamMapping",
            "Remove-VMNetworkAdapterTeamMapping",
            "Set-VMNetworkAdapterTeamMapping",
        ],
        &["VMName", "Name"],
    ),
    (&["Export-VMSnapshot", "Export-VMCheckpoint"], &["VMName", "Name", "Path"]),
    (&["Add-PhysicalDisk", "Remove-PhysicalDisk"], &["StoragePoolFriendlyName"]),
    (
        &["Get-StorageFaultDomain", "Get-StorageFileServer", "Get-StorageJob", "Get-StorageNode"],
        &["FriendlyName"],
    ),
    (&["Set-StorageHealthSetting"], &["Name", "Value"]),
    (&["Disable-StorageMaintenanceMode", "Enable-StorageMaintenanceMode"], &["InputObject"]),
    (
        &["Get-SRGroup", "Remove-SRGroup", "Set-SRGroup", "Suspend-SRGroup", "Sync-SRGroup"],
        &["Name", "ComputerName"],
    ),
];

/// A script of a lesson in the format `lesson 2`, in today's terms: it names the arguments whose positions have changed,
/// and lets the lab find a partnership that is not named in full.
pub fn with_windows_parameters(script: &str) -> String {
    let mut insertions = Vec::new();
    for call in command_calls(script) {
        insertions.extend(names_for_positions(&call));
        let is_of_partnership =
            ["Set-SRPartnership", "Remove-SRPartnership"].iter().any(|it| same_name(it, call.name));
        let is_named =
            ["SourceRGName", "DestinationComputerName", "DestinationRGName"].iter().all(|it| call.has(it));
        if is_of_partnership && !is_named && !call.is_piped && !call.has("FindPartnership") {
            insertions.push((call.end, " -FindPartnership".into()));
        }
    }
    with_insertions(script, insertions)
}

/// Nothing if each argument still reaches its parameter.
fn names_for_positions(call: &CommandCall<'_>) -> Vec<(usize, String)> {
    let row = FORMER_POSITIONS.iter().find(|(cmdlets, _)| cmdlets.iter().any(|it| same_name(it, call.name)));
    let Some((former, cmdlet)) =
        row.and_then(|row| Some((row.1, lab_script::cmdlet::find(crate::cmdlet::all(), call.name)?)))
    else {
        return Vec::new();
    };
    let is_switch = |given: &str| {
        let begins = |name: &str| name.get(..given.len()).is_some_and(|it| same_name(it, given));
        cmdlet.signature.iter().any(|it| it.kind == Kind::Switch && begins(it.name))
            || ["WhatIf", "Verbose"].into_iter().any(begins)
    };
    let position = |name: &str| cmdlet.signature.iter().find(|it| it.name == name)?.position;
    let open = (0..).zip(former).filter(|(_, name)| !call.has(name));
    let bound = Vec::from_iter(call.positional_arguments(&is_switch).into_iter().zip(open));
    let has_moved = bound.iter().any(|(_, (at, name))| position(name) != Some(*at));
    bound.into_iter().filter(|_| has_moved).map(|(offset, (_, name))| (offset, format!("-{name} "))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn converting_a_stored_lesson_appends_arguments_to_complete_calls() {
        let cases = [
            ("Use-LabPreset cluster -Nodes 2 # two", "Use-LabPreset cluster -Nodes 2 -Era 2019 # two"),
            ("Use-LabPreset 'cluster' -E $Windows", "Use-LabPreset 'cluster' -E $Windows"),
            ("(get-disk 2>$null).Count", "(get-disk 2>$null | Where-Object Number -ne 0).Count"),
            ("icm HV1 { \"$(Get-Disk)\" }", "icm HV1 { \"$(Get-Disk | Where-Object Number -ne 0)\" }"),
            ("Get-Disk 0; $partition | Get-Disk", "Get-Disk 0; $partition | Get-Disk"),
            ("'Get-Disk' # Get-Disk", "'Get-Disk' # Get-Disk"),
            ("Get-Disk | {", "Get-Disk | {"),
        ];
        for (stored, converted) in cases {
            assert_eq!(convert_lesson_script(stored), converted);
        }
    }

    #[test]
    fn added_argument_goes_before_a_trailing_comment() {
        for last in [
            "A", "A, B", "'A'", "\"$a\"", "$a", "$a.Name", "$a[0]", "(1)", "@(1)", "{ 1 }", "@a", "-Force",
            "-Node:$a", "2>$null", "2>&1",
        ] {
            let converted = convert_lesson_script(&format!("Test-Cluster {last} # why"));
            assert_eq!(converted, format!("Test-Cluster {last} -RequireSharedDisk # why"));
        }
    }

    #[test]
    fn arguments_whose_position_has_changed_get_their_names() {
        let cases = [
            ("Suspend-SRGroup RG2 -Force", "Suspend-SRGroup -Name RG2 -Force"),
            ("Sync-SRGroup -Force 'RG 2' HV1", "Sync-SRGroup -Force -Name 'RG 2' -ComputerName HV1"),
            ("Get-SRGroup -Name RG1 HV1", "Get-SRGroup -Name RG1 -ComputerName HV1"),
            ("New-ClusterGroupSet -Name A B, C", "New-ClusterGroupSet -Name A -Group B, C"),
            ("Get-VMHardDiskDrive SQL1", "Get-VMHardDiskDrive SQL1"),
            (
                "Remove-SRPartnership -SourceRGName RG1",
                "Remove-SRPartnership -SourceRGName RG1 -FindPartnership",
            ),
            ("$it | Remove-SRPartnership", "$it | Remove-SRPartnership"),
        ];
        for (stored, converted) in cases {
            assert_eq!(with_windows_parameters(stored), converted);
            assert_eq!(with_windows_parameters(converted), converted);
        }
    }

    #[test]
    fn pool_is_updated_before_the_first_line_that_needs_it() {
        let (before, after) =
            ("Update-ClusterFunctionalLevel\nNew-Volume A\n", "New-Volume B -ProvisioningType Thin");
        assert_eq!(with_pool_update(&[before, after].concat()), [before, UPDATE_POOL, after].concat());
        assert_eq!(with_pool_update(before), before);
        assert_eq!(with_pool_update(after), after);
    }
}

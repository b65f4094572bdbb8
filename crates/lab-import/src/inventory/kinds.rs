//! Decides what a record describes: by its titles, then by the surrounding words, then by its state.

use super::Kind;
use super::enums::{self, Enumeration};
use super::fields::CLUSTER_PROPERTIES;
use super::record::{Record, is_one_of, key};

/// Titles of the column that holds an object's own name.
pub(super) const NAMES: &str = "name vmname node group groupname resource network cluster clusterobject computername host hostname csname pscomputername";
/// Titles of events, switches, adapters, disks and checkpoints. These records also name VMs and hosts.
const FOREIGN: &str = "timecreated providername eventid switchtype controllertype snapshottype macaddress frequencysec childrennames";

pub(super) fn kind(record: &Record) -> Option<Kind> {
    by_columns(record)
        .or_else(|| is_host_part(record).then_some(Kind::Host))
        .or_else(|| (!is_foreign(record)).then(|| by_hint(record).or_else(|| by_state(record)))?)
}

/// The kind of all records with the hint and the titles of this one, if no value can change it.
pub(super) fn of_layout(record: &Record) -> Option<Kind> {
    by_columns(record)
        .filter(|_| !record.has("value type") && !record.has(&CLUSTER_PROPERTIES.to_ascii_lowercase()))
}

/// [`of_layout`] must know every column whose value is read here.
fn by_columns(record: &Record) -> Option<Kind> {
    super::rvtools::kind(record)
        .or_else(|| of_part(record))
        .or_else(|| super::spaces::kind(record))
        .or_else(|| super::networking::kind(record))
        .or_else(|| by_titles(record).filter(|_| !is_foreign(record)))
}

fn is_foreign(record: &Record) -> bool {
    record.has(FOREIGN) && !record.has("processorcount memorystartup")
}

/// A record that adds to another object: a node's access to a volume, a VM's device, or a resource's parameter.
fn of_part(record: &Record) -> Option<Kind> {
    if record.has("stateinfo") {
        Some(Kind::Volume)
    } else if is_vm_disk(record) || is_dvd_drive(record) || is_vm_processor(record) {
        Some(Kind::Vm)
    } else {
        is_vm_id(record).then_some(Kind::Resource)
    }
}

/// A row of Get-VMHardDiskDrive.
pub(super) fn is_vm_disk(record: &Record) -> bool {
    record.has("controllertype") && record.has("vmname") && record.has("path") && !is_dvd_drive(record)
}

/// A row of Get-VMDvdDrive.
pub(super) fn is_dvd_drive(record: &Record) -> bool {
    (record.has("dvdmediatype") || record.hint.ends_with("dvddrive"))
        && record.has("vmname")
        && record.has("path")
}

/// A row of Get-VMProcessor.
pub(super) fn is_vm_processor(record: &Record) -> bool {
    (record.has("compatibilityformigrationenabled") || record.hint.ends_with("vmprocessor"))
        && record.has("vmname")
}

/// A row of Win32_Processor or Win32_OperatingSystem, whose Name is not that of its host.
pub(super) fn is_host_part(record: &Record) -> bool {
    let is_system = record.has("freephysicalmemory") && (record.has("csname") || !record.has("name"));
    (is_system || is_processor(record)) && !record.has("state ownernode")
}

pub(super) fn is_processor(record: &Record) -> bool {
    match record.text("deviceid") {
        "" => ["Xeon(R) ", "XEON(R) ", "Xeon ", "AMD EPYC", "AMD Opteron"]
            .iter()
            .any(|it| record.text("name").contains(it)),
        id => id.starts_with("CPU") && record.has("name"),
    }
}

/// The row VmID of Get-ClusterParameter.
pub(super) fn is_vm_id(record: &Record) -> bool {
    record.has("value")
        && record.has("object clusterobject")
        && record.text("name").eq_ignore_ascii_case("vmid")
}

pub(super) fn is_disk_name(name: &str) -> bool {
    let disks = "clusterdisk clustervirtualdisk clusterdatentr disqueducluster discodeclúster クラスターディスク 群集磁盘 叢集磁碟";
    let name = key(name);
    disks.split(' ').any(|disk| name.starts_with(disk))
}

fn by_titles(record: &Record) -> Option<Kind> {
    let has = |titles| record.has(titles);
    // Roles have a PreferredSite as the cluster does, and they and their resources a StatusInformation as nodes do.
    let is_owned = has("ownernode ownergroup resourcetype grouptype iscoregroup")
        || is_one_of(record.hint.trim_start_matches("get"), "clustergroup clusterresource");
    let mut of_cluster = CLUSTER_PROPERTIES.split(' ').filter(|it| !is_owned || *it != "PreferredSite");
    Some(if has("quorumresource quorumtype sharepath") {
        Kind::Quorum
    } else if of_cluster.any(|it| record.get(it).is_some()) || has("sharedvolumesroot") {
        Kind::Cluster
    } else if has("nodeweight dynamicweight drainstatus nodeid")
        || has("statusinformation") && !is_owned
        || record.text("type") == "Node"
    {
        Kind::Node
    } else if has("logicalprocessorcount memorycapacity maximumvirtualmachinemigrations")
        || has("virtualmachinemigrationperformanceoption")
        || has("host hostname computername node")
            && has("memory")
            && !has("name vmname group state ownernode")
    {
        Kind::Host
    } else if has("vmname") && has("template") && has("state") {
        Kind::Vm
    } else if has("sharedvolumeinfo friendlyvolumename") || has("size freespace") && has("ownernode node") {
        Kind::Volume
    } else if has("ownergroup resourcetype") || has("group") && has("resource") {
        Kind::Resource
    } else if has(
        "grouptype iscoregroup autofailbacktype antiaffinityclassnames ownernodes failoverthreshold",
    ) || has("priority") && has("ownernode")
    {
        Kind::Group
    } else if has("network") && has("node") {
        Kind::Interface
    } else if has("addressmask autometric") || has("name") && has("metric") || has("role") && has("address") {
        Kind::Network
    } else if has("memorystartup memoryassigned cpuusagepercent isclustered ishighlyavailable")
        || has("vmname") && has("state processorcount memory")
    {
        Kind::Vm
    } else {
        return None;
    })
}

fn by_hint(record: &Record) -> Option<Kind> {
    let hints = [
        (Kind::Interface, "networkinterface interface"),
        (Kind::Network, "network netze netzwerke"),
        (Kind::Volume, "sharedvolume volume csv"),
        (Kind::Resource, "resource ressourcen"),
        (Kind::Group, "group role rollen gruppen"),
        (Kind::Node, "node knoten"),
        (Kind::Host, "vmhost host"),
        (Kind::Vm, "vm virtualmachine scvirtualmachine virtuellemaschinen"),
    ];
    // The output of Get-Volume and Get-Host is not about a cluster.
    if is_one_of(&record.hint, "getvolume gethost") {
        return None;
    }
    let hint = record.hint.trim_start_matches("get");
    if hint == "cluster" && !record.has("state status") {
        return Some(Kind::Cluster);
    }
    let hint = hint.trim_start_matches("cluster").trim_end_matches('s');
    let kind = hints.iter().find(|(_, words)| is_one_of(hint, words))?.0;
    // The command above a table may not be the one that wrote it.
    let is_owned = record.has("ownernode") || is_one_of(record.text("state"), "Online Offline Running Off");
    (!(is_owned && matches!(kind, Kind::Node | Kind::Network))).then_some(kind)
}

fn by_state(record: &Record) -> Option<Kind> {
    let has = |titles| record.has(titles);
    let state = record.text("state status");
    let is = |words: Enumeration| state.parse::<i64>().is_err() && enums::canonical(words, state).is_some();
    let is_disk = is_disk_name(record.text("name"));
    let has_role = has("role") && enums::canonical(enums::NETWORK_ROLE, record.text("role")).is_some();
    Some(
        if is_disk && has("ownernode size") || has("size") && record.text("path").contains("ClusterStorage") {
            Kind::Volume
        } else if has("ownernode") && has("state status name") || has("group") && has("node") && !has("name")
        {
            Kind::Group
        } else if has("processorcount memory uptime") && has("vmhost host computername") && has("name") {
            Kind::Vm
        } else if has("name") && has("node") && has("state") && !is(enums::VM) {
            Kind::Volume
        } else if has_role
            || is(enums::NETWORK)
                && (has("network") || has("state") && (!is(enums::NODE) || record.text("name").contains(' ')))
        {
            Kind::Network
        } else if is(enums::VM) && has("vmhost host computername processorcount memory uptime") {
            Kind::Vm
        } else if has("state node") && is(enums::NODE) || has("state") && has("buildnumber") {
            Kind::Node
        } else if has("state") && is(enums::VM) && !has("taskname startmode psjobtypename") {
            Kind::Vm
        } else if has("state priority") && is(enums::GROUP) && !is(enums::VM) {
            Kind::Group
        } else {
            return None;
        },
    )
}

//! The tabs of RVTools, which describe VMware's hosts and VMs.
//!
//! RVTools adds a column for each custom attribute, which may have any title. So a tab is recognized before any other
//! kind of record, and only its own columns are read.

use std::collections::{BTreeMap, BTreeSet};

use super::enums::{self, Enumeration};
use super::fields::{CREATED, FieldType, Rule};
use super::record::{Record, is_one_of, key};
use super::{Datum, Kind, Reading, Row};

/// The DNS domain of a row's host. It marks the rows of RVTools until they are merged.
pub(super) const HOST_DOMAIN: &str = "hostDomain";
pub(super) const DOMAIN_RULE: Rule = (HOST_DOMAIN, "host vmname", FieldType::HostDomain);

const VM_TAB: &str = "vinfo";
const HOST_TAB: &str = "vhost";
/// They add nothing that a lab needs.
const OTHER_TABS: &str = "vcpu vmemory vdisk vpartition vnetwork vfloppy vcd vusb vsnapshot vtools vsource vrp \
    vcluster vhba vswitch vport dvswitch dvport vscvmk vdatastore vmultipath vlicense vfileinfo vhealth vmetadata";

/// The headings that the switch `-DBColumnNames` writes, each with the usual one.
const DATABASE_HEADINGS: [(&str, &str); 31] = [
    ("vInfoVMName", "VM"),
    ("vInfoPowerstate", "Powerstate"),
    ("vInfoTemplate", "Template"),
    ("vInfoCreateDate", "Creation date"),
    ("vInfoCPUs", "CPUs"),
    ("vInfoMemory", "Memory"),
    ("vInfoTotalDiskCapacityMiB", "Total disk capacity MiB"),
    ("vInfoProvisioned", "Provisioned MiB"),
    ("vInfoInUse", "In Use MiB"),
    ("vInfoHARestartPriority", "HA Restart Priority"),
    ("vInfoClusterRule", "Cluster rule(s)"),
    ("vInfoClusterRuleName", "Cluster rule name(s)"),
    ("vInfoPath", "Path"),
    ("vInfoDataCenter", "Datacenter"),
    ("vInfoCluster", "Cluster"),
    ("vInfoHost", "Host"),
    ("vInfoObjectID", "VM ID"),
    ("vInfoUUID", "VM UUID"),
    ("vHostName", "Host"),
    ("vHostDatacenter", "Datacenter"),
    ("vHostCluster", "Cluster"),
    ("vHostinMaintenanceMode", "in Maintenance Mode"),
    ("vHostCpuModel", "CPU Model"),
    ("vHostHTActive", "HT Active"),
    ("vHostNumCpuCores", "# Cores"),
    ("vHostMemorySize", "# Memory"),
    ("vNicHostName", "Host"),
    ("vNicDatacenter", "Datacenter"),
    ("vNicCluster", "Cluster"),
    ("vNicDevice", "Network Device"),
    ("vNicSpeed", "Speed"),
];

const VM: &[Rule] = &[
    ("name", "vmname", FieldType::Text),
    ("host", "host", FieldType::Host),
    DOMAIN_RULE,
    ("state", "state", FieldType::Enum(enums::VM)),
    ("processors", "processorcount", FieldType::Number),
    ("startupBytes", "memory", FieldType::Bytes),
    ("diskBytes", "inuse totaldiskcapacity provisioned", FieldType::Bytes),
    ("priority", "harestartpriority", FieldType::RestartPriority),
    ("affinityRules", "clusterrules", FieldType::VmwareRules),
    ("created", CREATED, FieldType::Date),
    ("path", "path", FieldType::Text),
    ("vmId", "vmid vmuuid", FieldType::Text),
];
const HOST: &[Rule] = &[
    ("name", "host", FieldType::Host),
    DOMAIN_RULE,
    ("memoryBytes", "memory", FieldType::Bytes),
    ("processors", "cores", FieldType::Number),
    ("cores", "cores", FieldType::Number),
    ("hyperThreading", "htactive", FieldType::Truth),
    ("processorModel", "cpumodel", FieldType::Text),
    ("maintenance", "inmaintenancemode", FieldType::Truth),
];

/// The priorities of a failover cluster, each with those of vSphere HA that come closest.
const PRIORITIES: Enumeration =
    &[("3000", "high highest"), ("2000", "medium"), ("1000", "low lowest"), ("0", "disabled")];
const RULE_TYPES: Enumeration = &[("DifferentNode", "antiaffinity"), ("SameNode", "affinity")];

pub(super) fn usual_heading(heading: &str) -> &str {
    DATABASE_HEADINGS.iter().find(|it| it.0.eq_ignore_ascii_case(heading)).map_or(heading, |it| it.1)
}

/// `vinfo` for the sheet `export.xlsx/vInfo`, and for the file `RVTools_tabvInfo.csv`.
fn tab_of(path: &str) -> String {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    let stem = key(name.rsplit_once('.').map_or(name, |(stem, _)| stem));
    stem.rsplit_once("rvtoolstab").map_or(&*stem, |(_, tab)| tab).to_owned()
}

/// The hint for the records of a file, if it is the tab of the VMs or of the hosts.
pub(super) fn hint_of(path: &str) -> Option<String> {
    Some(tab_of(path)).filter(|tab| [VM_TAB, HOST_TAB].contains(&tab.as_str()))
}

/// Other exports may have the name of a tab too, so the headings must be those of RVTools.
pub(crate) fn is_unused_tab(path: &str, text: &str) -> bool {
    let has_heading = |word| text.lines().next().is_some_and(|line| line.contains(word));
    is_one_of(&tab_of(path), OTHER_TABS)
        && (path.to_lowercase().contains("rvtools_tab")
            || ["VI SDK", "Powerstate"].into_iter().any(has_heading))
}

pub(super) fn kind(record: &Record) -> Option<Kind> {
    let begins_with_host = record.cells.first().is_some_and(|cell| &*cell.title == "host");
    let has_host_columns =
        record.has("cores corespercpu esxversion") && (begins_with_host || !record.has("vmname name"));
    let has_vm_columns = record.has("template") && record.has("state") && record.has("host");
    if record.has("host") && (record.hint == HOST_TAB || has_host_columns) {
        Some(Kind::Host)
    } else {
        (record.has("vmname") && (record.hint == VM_TAB || has_vm_columns)).then_some(Kind::Vm)
    }
}

/// `None` unless the record is a host or a VM of RVTools.
pub(super) fn rules(record: &Record) -> Option<&'static [Rule]> {
    kind(record).map(|kind| if kind == Kind::Host { HOST } else { VM })
}

/// `None` for a VM that takes the priority of its cluster.
pub(super) fn restart_priority(text: &str) -> Option<Datum> {
    enums::canonical(PRIORITIES, text)?.parse().ok().map(Datum::Number)
}

/// Each rule as the collector writes it: `keep-apart (DifferentNode)`. Both columns are lists.
pub(super) fn affinity_rules(types: &str, record: &Record) -> Result<Datum, &'static str> {
    const UNKNOWN: &str = "is not an affinity or anti-affinity rule with a name, so the lab leaves it out";
    let split = |list| str::split(list, [',', ';']).map(str::trim).filter(|it| !it.is_empty());
    let types = split(types).map(|word| enums::canonical(RULE_TYPES, word)).collect::<Option<Vec<_>>>();
    let (types, names) = (types.ok_or(UNKNOWN)?, record.text("clusterrulenames"));
    // The name of a single rule may hold commas.
    let names = if types.len() == 1 { vec![names] } else { split(names).collect() };
    if names.len() != types.len() || names.contains(&"") {
        return Err(UNKNOWN);
    }
    let rules = names.iter().zip(types).map(|(name, kind)| format!("{} ({kind})", name.replace(',', "")));
    Ok(Datum::List(rules.collect()))
}

/// Hosts lose their domains when they are read. Where two then have one name, each gets back as much as tells it apart:
/// `esx1.north.example` becomes `esx1-north`.
pub(super) fn tell_hosts_apart(readings: &mut [(String, Reading)]) {
    let mut domains = BTreeMap::<String, BTreeSet<String>>::new();
    let has_domain = |row: &Row| !row.text(HOST_DOMAIN).is_empty();
    for row in readings.iter().flat_map(|it| &it.1.rows).filter(|row| has_domain(row)) {
        let host = row.text(host_field(row)).to_lowercase();
        domains.entry(host).or_default().insert(row.text(HOST_DOMAIN).to_owned());
    }
    domains.retain(|_, all| all.len() > 1);
    let first_label = |domain: &str| domain.split('.').next().unwrap_or(domain).to_owned();
    for row in readings.iter_mut().flat_map(|it| &mut it.1.rows).filter(|row| has_domain(row)) {
        let (field, domain) = (host_field(row), row.text(HOST_DOMAIN));
        let Some(all) = domains.get(&row.text(field).to_lowercase()) else { continue };
        let is_enough = all.iter().filter(|other| first_label(other) == first_label(domain)).count() == 1;
        let suffix = if is_enough { first_label(domain) } else { domain.replace('.', "-") };
        let name = Datum::Text(format!("{}-{suffix}", row.text(field)));
        row.fields.iter_mut().filter(|it| it.name == field).for_each(|it| it.value = name.clone());
    }
}

fn host_field(row: &Row) -> &'static str {
    match row.kind {
        Kind::Host => "name",
        Kind::Vm => "host",
        _ => "node",
    }
}

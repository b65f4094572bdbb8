//! Which property gives which field, and how its value is read.

use super::enums::{self, Enumeration};
use super::record::{Cell, Record, is_cut, is_one_of};
use super::{Datum, Kind, dates, kinds, networking, numbers, rvtools, spaces};

/// The properties that decide how a cluster reacts to a failure.
pub(super) const CLUSTER_PROPERTIES: &str = "AutoBalancerMode AutoBalancerLevel ClusterEnforcedAntiAffinity \
    ClusterFunctionalLevel CrossSiteDelay CrossSiteThreshold CrossSubnetDelay CrossSubnetThreshold \
    DrainOnShutdown DynamicQuorum LowerQuorumPriorityNodeId PreferredSite QuarantineDuration \
    QuarantineThreshold ResiliencyDefaultPeriod ResiliencyLevel S2DEnabled SameSubnetDelay \
    SameSubnetThreshold SetSMBBandwidthLimit SMBBandwidthLimitFactor WitnessDynamicWeight WitnessRestartInterval \
    ClusterGroupWaitDelay GroupDependencyTimeout MaximumParallelMigrations MinimumNeverPreemptPriority \
    MinimumPreemptorPriority MoveTypeThreshold CsvBalancer ShutdownTimeoutInMinutes";
const UNSET: &str = "4294967295 -1";

#[derive(Clone, Copy)]
pub(super) enum FieldType {
    Text,
    Host,
    Number,
    Property,
    /// A number that is read only if it is none of these defaults.
    Changed(&'static str),
    Priority,
    Hour,
    Bytes,
    /// Bits per second.
    Rate,
    Truth,
    Enum(Enumeration),
    Status,
    Site,
    Names,
    Hosts,
    Subnet,
    Span,
    Date,
    Guid,
    /// Texts that may hold commas.
    Texts,
    Disks,
    /// An empty list if the record shows that the drives are empty.
    Dvds,
    /// The node of the record, if it has this access to the volume.
    Access(&'static str),
    RedirectReasons,
    /// Says no if the column QuorumResource is there but empty.
    HasWitness,
    /// The DNS domain of the record's host, in lower case; empty if it has none.
    HostDomain,
    RestartPriority,
    VmwareRules,
}

/// A field, the titles that give it with the best first, and its type.
pub(super) type Rule = (&'static str, &'static str, FieldType);

pub(super) fn rules(kind: Kind) -> impl Iterator<Item = Rule> {
    let rules = match kind {
        Kind::Cluster => CLUSTER,
        Kind::Quorum => QUORUM,
        Kind::Node => NODE,
        Kind::Host => HOST,
        Kind::Group => GROUP,
        Kind::Resource => RESOURCE,
        Kind::Volume => VOLUME,
        Kind::Network => NETWORK,
        Kind::Interface => INTERFACE,
        Kind::Vm => VM,
        Kind::Drive => spaces::DRIVE,
        Kind::Pool => spaces::POOL,
        Kind::VirtualDisk | Kind::Tier => spaces::VIRTUAL_DISK,
        Kind::Adapter => networking::ADAPTER,
        Kind::Team => networking::TEAM,
        Kind::Switch => networking::SWITCH,
        Kind::VirtualAdapter => networking::VIRTUAL_ADAPTER,
        Kind::SmbLimit => networking::SMB_LIMIT,
    };
    let properties = if kind == Kind::Cluster { CLUSTER_PROPERTIES } else { "" };
    rules.iter().copied().chain(properties.split_whitespace().map(|name| (name, name, FieldType::Property)))
}

/// The rules for one record.
pub(super) fn rules_for(kind: Kind, record: &Record) -> Vec<Rule> {
    match rvtools::rules(record) {
        Some(own) => own.to_vec(),
        None => {
            let domain = networking::cells::is_vmware_adapter(record).then_some(rvtools::DOMAIN_RULE);
            rules(kind).chain(domain).collect()
        }
    }
}

/// Marks a row that is a template, until merging has set it aside.
pub(super) const TEMPLATE: &str = "template";
/// What the collector could not read. Merging moves it to the notes.
pub(super) const SKIPPED: &str = "skipped";
/// How far back the collector read events. Reading moves it to the report of the file.
pub(super) const EVENT_HOURS: &str = "eventHours";
/// Marks a row of Get-ClusterOwnerNode until merging has found out what it is about.
pub(super) const OWNER_LIST: &str = "ownerList";
/// Lists to which each line adds. Two values of any other field contradict each other.
pub(super) const CUMULATIVE: &str =
    "addresses disks dvds directOn redirectedOn unavailableOn redirectReasons";
const REDIRECT_REASONS: &str = "filesystemredirectedioreason blockredirectedioreason";
pub(super) const OWNER: Rule = ("owner", "ownernode node", FieldType::Host);
const CLUSTER: &[Rule] = &[
    ("name", "name cluster", FieldType::Host),
    ("domain", "domain", FieldType::Text),
    ("description", "description", FieldType::Text),
    ("failedTests", "failedtests", FieldType::Text),
    ("warnedTests", "warnedtests", FieldType::Text),
    ("ruleMembers", "affinityrulemembers", FieldType::Number),
    ("migrationNetworks", "migrationnetworks", FieldType::Texts),
    (SKIPPED, "skipped", FieldType::Texts),
    (EVENT_HOURS, "eventhours", FieldType::Number),
];
const QUORUM: &[Rule] = &[
    ("type", "quorumtype", FieldType::Enum(enums::QUORUM)),
    ("resource", "quorumresource", FieldType::Text),
    ("resourceType", "resourcetype", FieldType::Text),
    ("sharePath", "sharepath", FieldType::Text),
    ("state", "state", FieldType::Enum(enums::RESOURCE)),
    ("hasWitness", "cluster quorumtype", FieldType::HasWitness),
];
const NODE: &[Rule] = &[
    ("name", "name node", FieldType::Host),
    ("id", "nodeid id", FieldType::Number),
    ("state", "state status", FieldType::Enum(enums::NODE)),
    ("status", "statusinformation", FieldType::Status),
    ("vote", "nodeweight", FieldType::Number),
    ("currentVote", "dynamicweight", FieldType::Number),
    ("build", "buildnumber build", FieldType::Number),
    ("site", "site faultdomain", FieldType::Site),
    ("rack", "rack", FieldType::Text),
];
const HOST: &[Rule] = &[
    ("name", "name computername host hostname node", FieldType::Host),
    ("memoryBytes", "memorycapacity memory", FieldType::Bytes),
    ("processors", "logicalprocessorcount cores processorcount", FieldType::Number),
    ("logicalProcessors", "logicalprocessorcount", FieldType::Number),
    ("processorModel", "cpumodel", FieldType::Text),
    ("migrations", "maximumvirtualmachinemigrations", FieldType::Number),
    ("maintenance", "inmaintenancemode", FieldType::Truth),
    ("multipath", "multipathinstalled", FieldType::Truth),
    ("storagePaths", "feweststoragepaths", FieldType::Number),
    ("storageBus", "storagebus", FieldType::Text),
    (
        "migrationOption",
        "virtualmachinemigrationperformanceoption",
        FieldType::Enum(networking::MIGRATION_OPTIONS),
    ),
    ("smbLimitFeature", "smblimitinstalled", FieldType::Truth),
];
pub(super) const PROCESSOR_MODEL: Rule = ("processorModel", "name", FieldType::Text);
pub(super) const FREE_MEMORY: Rule = ("freeBytes", "freephysicalmemory", FieldType::Bytes);
const GROUP: &[Rule] = &[
    ("name", "name group groupname clusterobject role rolle vmname", FieldType::Text),
    OWNER,
    ("state", "state status", FieldType::Enum(enums::GROUP)),
    ("type", "grouptype type", FieldType::Enum(enums::GROUP_TYPE)),
    ("priority", "priority priorität priorité", FieldType::Priority),
    ("memoryBytes", "memory memorystartup", FieldType::Bytes),
    ("antiAffinity", "antiaffinityclassnames antiaffinity", FieldType::Names),
    ("preferredOwners", "ownernodes preferredowners", FieldType::Hosts),
    ("failback", "autofailbacktype", FieldType::Truth),
    ("failbackFrom", "failbackwindowstart", FieldType::Hour),
    ("failbackTo", "failbackwindowend", FieldType::Hour),
    ("affinityRules", "affinityrules", FieldType::Texts),
    ("failoverThreshold", "failoverthreshold", FieldType::Changed(UNSET)),
    ("failoverPeriod", "failoverperiod", FieldType::Changed("6")),
    ("ColdStartSetting", "coldstartsetting", FieldType::Changed("0")),
    ("preferredSite", "rolesite preferredsite", FieldType::Text),
    ("groupSet", "groupset", FieldType::Text),
    ("provider", "groupsetprovider", FieldType::Text),
    ("StartupDelayTrigger", "startupdelaytrigger", FieldType::Text),
    ("StartupCount", "startupcount", FieldType::Changed(UNSET)),
    ("StartupDelay", "startupdelay", FieldType::Number),
    ("IsGlobal", "isglobal", FieldType::Truth),
    ("core", "iscoregroup", FieldType::Truth),
    (OWNER_LIST, "clusterobject", FieldType::Text),
];
const RESOURCE: &[Rule] = &[
    ("name", "object clusterobject name resource", FieldType::Text),
    ("state", "state status", FieldType::Enum(enums::RESOURCE)),
    ("group", "ownergroup group", FieldType::Text),
    ("type", "resourcetype type", FieldType::Text),
    ("vmId", "vmid value", FieldType::Guid),
    ("possibleOwners", "possibleowners ownernodes", FieldType::Hosts),
    ("anyOwner", "anyowner", FieldType::Truth),
    ("RestartAction", "restartaction", FieldType::Changed("2")),
    ("RestartThreshold", "restartthreshold", FieldType::Changed("1")),
    ("RestartPeriod", "restartperiod", FieldType::Number),
    ("RestartDelay", "restartdelay", FieldType::Changed("500")),
    ("RetryPeriodOnFailure", "retryperiodonfailure", FieldType::Number),
    ("PendingTimeout", "pendingtimeout", FieldType::Changed("180000")),
    ("DeadlockTimeout", "deadlocktimeout", FieldType::Changed("300000")),
    ("LooksAlivePollInterval", "looksalivepollinterval", FieldType::Changed(UNSET)),
    ("IsAlivePollInterval", "isalivepollinterval", FieldType::Changed(UNSET)),
    ("CheckHeartbeat", "checkheartbeat", FieldType::Changed("1")),
    ("OfflineAction", "offlineaction", FieldType::Changed("1")),
    ("DefaultMoveType", "defaultmovetype", FieldType::Changed(UNSET)),
];
const VOLUME: &[Rule] = &[
    ("name", "name volume csv volumefriendlyname", FieldType::Text),
    OWNER,
    ("state", "state status", FieldType::Enum(enums::RESOURCE)),
    ("path", "friendlyvolumename path pfad chemin", FieldType::Text),
    ("sizeBytes", "size", FieldType::Bytes),
    ("freeBytes", "freespace", FieldType::Bytes),
    // Only a question about its resource is known to give the possible owners (facts: roles §5).
    ("possibleOwners", "resourceowners", FieldType::Hosts),
    ("owners", "possibleowners ownernodes", FieldType::Hosts),
    ("directOn", "stateinfo", FieldType::Access("Direct")),
    ("redirectedOn", "stateinfo", FieldType::Access("Redirected")),
    ("unavailableOn", "stateinfo", FieldType::Access("Unavailable")),
    ("storageReplica", "storagereplica", FieldType::Enum(enums::STORAGE_REPLICA)),
    ("redirectReasons", REDIRECT_REASONS, FieldType::RedirectReasons),
];
const NETWORK: &[Rule] = &[
    ("name", "name network", FieldType::Text),
    ("state", "state status", FieldType::Enum(enums::NETWORK)),
    ("role", "role", FieldType::Enum(enums::NETWORK_ROLE)),
    ("metric", "metric", FieldType::Number),
    ("subnet", "subnet address ipv4addresses ipv6addresses", FieldType::Subnet),
];
const INTERFACE: &[Rule] = &[
    ("name", "name interface", FieldType::Text),
    ("node", "node", FieldType::Host),
    ("network", "network", FieldType::Text),
    ("address", "address", FieldType::Text),
    ("state", "state status", FieldType::Enum(enums::INTERFACE)),
];
const VM: &[Rule] = &[
    ("name", "vmname name", FieldType::Text),
    ("host", "vmhost host hostname computername ownernode node pscomputername", FieldType::Host),
    ("state", "state virtualmachinestate status", FieldType::Enum(enums::VM)),
    ("processors", "processorcount cpu count", FieldType::Number),
    ("compatibility", "compatibilityformigrationenabled", FieldType::Truth),
    ("startupBytes", "memorystartup startupmemory startup memory", FieldType::Bytes),
    ("assignedBytes", "memoryassigned assignedmemory assigned", FieldType::Bytes),
    ("minimumBytes", "memoryminimum", FieldType::Bytes),
    ("maximumBytes", "memorymaximum", FieldType::Bytes),
    ("checkpoint", "parentsnapshotname parentcheckpointname", FieldType::Text),
    ("checkpointPath", "snapshotfilelocation checkpointfilelocation", FieldType::Text),
    ("dynamicMemory", "dynamicmemoryenabled", FieldType::Truth),
    ("uptimeSeconds", "uptime", FieldType::Span),
    ("clustered", "isclustered ishighlyavailable clustered", FieldType::Truth),
    ("created", CREATED, FieldType::Date),
    ("path", "path configurationlocation", FieldType::Text),
    ("vmId", "vmid id", FieldType::Guid),
    ("disks", "diskpaths vhdpath path", FieldType::Disks),
    ("replicationMode", "replicationmode", FieldType::Enum(enums::REPLICATION_MODE)),
    ("replicationSeconds", "replicationfrequencysec", FieldType::Number),
    ("dvds", "dvdpaths path vmname name", FieldType::Dvds),
];
pub(super) const CREATED: &str = "creationtime created creationdate";

/// How a file writes numbers and dates, where one of its values shows it.
#[derive(Clone, Copy)]
pub(super) struct Region {
    pub(super) decimal: Option<char>,
    pub(super) day_first: Option<bool>,
}

/// Returns `None` for a value that means "not set". An error continues a sentence that begins with the value.
pub(super) fn value(
    field_type: FieldType,
    cell: &Cell,
    record: &Record,
    region: Region,
) -> Result<Option<Datum>, &'static str> {
    let text = cell.text.as_str();
    Ok(Some(match field_type {
        FieldType::Text | FieldType::Host | FieldType::Number if has_other_meaning(cell, record) => {
            return Ok(None);
        }
        FieldType::Text if &*cell.title == "preferredsite" => {
            return Ok(names(cell).into_iter().next().map(Datum::Text));
        }
        FieldType::Text => Datum::Text(text.to_owned()),
        FieldType::Guid => return Ok(guid(text).map(Datum::Text)),
        FieldType::Disks if &*cell.title == "path" && !kinds::is_vm_disk(record) => return Ok(None),
        FieldType::Dvds if &*cell.title != if kinds::is_dvd_drive(record) { "path" } else { "dvdpaths" } => {
            return Ok(
                (kinds::is_dvd_drive(record) || record.has("dvdpaths")).then(|| Datum::List(Vec::new()))
            );
        }
        FieldType::Texts | FieldType::Disks | FieldType::Dvds if cell.members.is_empty() => {
            Datum::List(vec![text.to_owned()])
        }
        FieldType::Texts | FieldType::Disks | FieldType::Dvds => Datum::List(cell.members.clone()),
        FieldType::Access(wanted) => return node_with_access(wanted, text, record),
        FieldType::RedirectReasons => return Ok(redirect_reasons(record)),
        FieldType::HasWitness => {
            let is_empty = |cell: &Cell| &*cell.title == "quorumresource" && cell.text.is_empty();
            // The collector leaves an empty property out. Elsewhere Majority alone says nothing about a witness.
            let is_left_out = record.hint == "quorum" && record.cells.len() == 1 && text == "Majority";
            return Ok((is_left_out || record.cells.iter().any(is_empty)).then_some(Datum::Truth(false)));
        }
        FieldType::Host => Datum::Text(short_name(text)),
        FieldType::HostDomain => {
            let host = record.text("host");
            Datum::Text(host[short_name(host).len()..].trim_matches('.').to_lowercase())
        }
        FieldType::RestartPriority => return Ok(rvtools::restart_priority(text)),
        FieldType::VmwareRules => rvtools::affinity_rules(text, record)?,
        FieldType::Names => Datum::List(names(cell)),
        FieldType::Hosts => Datum::List(
            names(cell).iter().flat_map(|names| names.split_whitespace()).map(short_name).collect(),
        ),
        FieldType::Site => return Ok(site(cell).map(Datum::Text)),
        FieldType::Enum(members) => return Ok(read_enum(members, cell)?.map(Datum::Text)),
        FieldType::Status => Datum::Text(enums::node_status(text).ok_or(NO_WORD)?),
        _ if is_cut(text) => return Err("is cut short; use Format-List or a wider window"),
        FieldType::Property if &*cell.title == "resiliencylevel" => {
            return Ok(read_enum(enums::RESILIENCY, cell)?.map(Datum::Text));
        }
        FieldType::Property => {
            numbers::parse_integer(text).map_or_else(|_| Datum::Text(text.to_owned()), Datum::Number)
        }
        FieldType::Changed(defaults) if is_one_of(&numbers::parse_integer(text)?.to_string(), defaults) => {
            return Ok(None);
        }
        FieldType::Number | FieldType::Changed(_) => Datum::Number(numbers::parse_integer(text)?),
        FieldType::Rate => Datum::Number(numbers::rate(text)?),
        FieldType::Priority => {
            Datum::Number(numbers::parse_integer(enums::canonical(enums::PRIORITY, text).unwrap_or(text))?)
        }
        // -1 and 4294967295 both mean that there is no window.
        FieldType::Hour => {
            return Ok(numbers::parse_integer(text).ok().filter(|hour| *hour < 24).map(Datum::Number));
        }
        FieldType::Bytes => Datum::Number(numbers::bytes(cell, known_unit(cell, record), region.decimal)?),
        FieldType::Truth => Datum::Truth(
            enums::canonical(enums::TRUTH, text).ok_or("is neither yes nor no; write True or False")?
                == "True",
        ),
        FieldType::Subnet => {
            let subnet =
                numbers::subnet(text, record.text("addressmask mask ipv4prefixlengths ipv6prefixlengths"));
            Datum::Text(subnet.ok_or("gives no subnet; export Address and AddressMask")?)
        }
        FieldType::Span => {
            Datum::Number(dates::span(text).ok_or("is not a time span; write it as 3.07:20:00")?)
        }
        FieldType::Date => Datum::Text(dates::date(text, region.day_first)?),
    }))
}

fn has_other_meaning(cell: &Cell, record: &Record) -> bool {
    match &*cell.title {
        // In Virtual Machine Manager, it is the guest's name.
        "computername" => record.has("vmhost ishighlyavailable"),
        // Get-ClusterSharedVolumeState lists every node, not the owner.
        "node" => record.has("stateinfo redirectedioreason"),
        // The help of that cmdlet prints the node's access under this title.
        "state" => record.has("redirectedioreason"),
        "path" => kinds::is_vm_disk(record) || kinds::is_dvd_drive(record),
        "count" => !kinds::is_vm_processor(record),
        "type" => kinds::is_vm_id(record),
        _ => false,
    }
}

/// In lower case and without braces.
pub(super) fn guid(text: &str) -> Option<String> {
    let text = text.trim_matches(['{', '}']);
    let is_guid = text.bytes().all(|byte| byte == b'-' || byte.is_ascii_hexdigit())
        && text.split('-').map(str::len).eq([8, 4, 4, 4, 12]);
    is_guid.then(|| text.to_ascii_lowercase())
}

pub(super) const UNNAMED_NODE: &str = "a node";

fn node_with_access(wanted: &str, state: &str, record: &Record) -> Result<Option<Datum>, &'static str> {
    let node = record.get("node").map_or(UNNAMED_NODE.into(), |node| short_name(&node.text));
    match enums::canonical(enums::ACCESS, state) {
        // Three fields read this cell, and one complaint is enough.
        None if wanted == "Direct" => {
            Err("is not a known state of a shared volume; add the output of Format-List")
        }
        access => Ok((access == Some(wanted)).then(|| Datum::List(vec![node]))),
    }
}

fn redirect_reasons(record: &Record) -> Option<Datum> {
    let reasons = REDIRECT_REASONS.split(' ').filter_map(|title| record.get(title)).flat_map(names);
    let reasons: Vec<String> = reasons.filter(|reason| !reason.starts_with("Not") && reason != "0").collect();
    (!reasons.is_empty()).then_some(Datum::List(reasons))
}

const NO_WORD: &str = "is a number whose meaning is not known; export the word instead";

fn read_enum(known: Enumeration, cell: &Cell) -> Result<Option<String>, &'static str> {
    match enums::canonical(known, &cell.text) {
        Some(word) => Ok(Some(word.to_owned())),
        // Get-VM's "Operating normally" is not a state.
        None if &*cell.title == "status" && known == enums::VM => Ok(None),
        None if cell.text.parse::<i64>().is_ok() => Err(NO_WORD),
        None => Ok(Some(enums::bare(&cell.text).to_owned())),
    }
}

/// Virtual Machine Manager and RVTools count Memory in megabytes, and WMI counts free memory in kilobytes.
fn known_unit(cell: &Cell, record: &Record) -> Option<i64> {
    if &*cell.title == "freephysicalmemory" {
        // A smaller number was probably converted by a script.
        return numbers::parse_integer(&cell.text).is_ok_and(|number| number >= 1 << 14).then_some(1 << 10);
    }
    let is_theirs = record.has("vmhost ishighlyavailable template")
        || record.has("vmname") && record.has("host")
        || rvtools::kind(record).is_some()
        || record.hint.contains("scvirtualmachine");
    let is_likely = numbers::parse_integer(&cell.text).is_ok_and(|number| (32..1 << 25).contains(&number));
    (&*cell.title == "memory" && is_theirs && is_likely).then_some(1 << 20)
}

/// Removes the domain. Leaves an address unchanged, and a name that is cut off before its domain.
fn short_name(host: &str) -> String {
    match host.split_once('.') {
        Some((name, domain)) if name.contains(char::is_alphabetic) && domain != ".." => name.to_owned(),
        _ => host.to_owned(),
    }
}

fn names(cell: &Cell) -> Vec<String> {
    if !cell.members.is_empty() {
        return cell.members.clone();
    }
    let names = cell.text.trim_matches(['{', '}']).split([',', ';']).map(str::trim);
    names.filter(|name| !name.is_empty()).map(str::to_owned).collect()
}

/// FaultDomain is a list such as `{Site:North, Rack:, Chassis:}`.
fn site(cell: &Cell) -> Option<String> {
    let names = names(cell);
    let site = match &names[..] {
        [only] if !only.contains(':') => only,
        _ => names.iter().find_map(|name| name.strip_prefix("Site:")?.split(" Rack:").next())?,
    };
    Some(site.trim().to_owned()).filter(|site| !site.is_empty())
}

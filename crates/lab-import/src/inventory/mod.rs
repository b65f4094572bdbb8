//! The parts of a cluster, field by field, each with its source line.
//!
//! `forms` turns a text into records of titled cells, `kinds` says what each describes, `fields` reads its values,
//! `merge` joins the rows of all files, and `conclusions` says what follows and what is missing. `roles` joins roles
//! with their VMs, and `problems` finds what is wrong now.

mod built_in;
mod choice;
mod cluster;
mod conclusions;
mod dates;
mod enums;
mod fields;
mod forms;
mod identifiers;
mod kinds;
mod layout;
mod merge;
mod networking;
mod numbers;
mod owner_lists;
mod precedence;
mod problems;
mod reading;
mod record;
pub(crate) mod roles;
pub(crate) mod rvtools;
mod spaces;

use std::borrow::Cow;
use std::fmt;

pub use choice::{ClusterChoice, Clusters};
pub(crate) use forms::{CELLS_MAX, COLUMNS_MAX};
pub use networking::{HostInterface, Member, Wiring};
pub use problems::{Problem, may_share_vendor, own_memory, processor_vendor};
pub(crate) use reading::Reading;
pub use roles::Workload;

use crate::Source;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// `name`, `domain`, `description`, `failedTests`, `warnedTests`, `ruleMembers` (of all enabled affinity rules),
    /// and properties by their PowerShell names.
    Cluster,
    /// `type`, `resource`, `resourceType`, `sharePath`, `state`, `hasWitness`.
    Quorum,
    /// `name`, `id`, `state`, `status`, `vote`, `currentVote`, `build`, `site`, `rack`.
    Node,
    /// `name`, `memoryBytes`, `processors`, `migrations`, `maintenance`, `multipath`, `storagePaths`, `storageBus`,
    /// `migrationOption`, `smbLimitFeature`, `freeBytes`, `processorModel`, `logicalProcessors` (`processors` may count
    /// cores or sockets), `cores`, `hyperThreading`.
    Host,
    /// `name`, `owner`, `state`, `type`, `priority`, `memoryBytes`, `antiAffinity`, `preferredOwners`, `failback`, `failbackFrom`, `failbackTo`, `core`,
    /// `affinityRules`, `failoverThreshold`, `failoverPeriod`.
    Group,
    /// `name`, `state`, `group`, `type`, `vmId`, `possibleOwners`, `anyOwner`.
    Resource,
    /// `name`, `owner`, `state`, `path`, `sizeBytes`, `freeBytes`, `possibleOwners`, `owners` (preferred or possible),
    /// `directOn`, `redirectedOn`,
    /// `unavailableOn`, `redirectReasons`, `storageReplica`.
    Volume,
    /// `name`, `state`, `role`, `metric`, `subnet`.
    Network,
    /// `name`, `node`, `network`, `address`, `state`.
    Interface,
    /// `name`, `host`, `state`, `processors`, `startupBytes`, `assignedBytes`, `uptimeSeconds`, `clustered`, `created`, `path`,
    /// `vmId`, `disks`, `dynamicMemory`, `compatibility` (of its processor), `dvds` (empty if it is known to hold none),
    /// `diskBytes`, `priority`, `affinityRules`, `replicationMode`, `replicationSeconds`.
    Vm,
    /// `name`, `number`, `model`, `node`, `media`, `bus`, `usage`, `canPool`, `sizeBytes`, `health`, `status`.
    Drive,
    /// `name`, `faultDomain`, `sizeBytes`, `health`, `status`, `reason`.
    Pool,
    /// `name`, `resiliency`, `redundancy`, `copies`, `columns`, `provisioning`, `sizeBytes`, `health`, `status`, `reason`.
    VirtualDisk,
    /// As a virtual disk, and `virtualDisk`.
    Tier,
    /// An adapter as Windows lists it: `name`, `node`, `description`, `link`, `bitsPerSecond`, `addresses`, `frameBytes`,
    /// `team`, `memberMode`, `memberState`, `vlan`, `mac`.
    Adapter,
    /// An LBFO team: `name`, `node`, `members`, `interfaces`, `mode`, `algorithm`, `state`.
    Team,
    /// A virtual switch: `name`, `node`, `type`, `embedded`, `members` (their descriptions), `algorithm`, `bandwidthMode`,
    /// and the default flow's `weight` and `minimum`.
    Switch,
    /// An adapter as Hyper-V lists it: `name`, `vm`, `node`, `switch`, `vlan`, `isolationVlan`, `weight`, `mapping`, `mac`,
    /// and `minimum` and `maximum` in bits per second.
    VirtualAdapter,
    /// `name` (the category), `node`, `bytesPerSecond`.
    SmbLimit,
}

impl Kind {
    /// Whether the JSON lists this field under `details` rather than `inventory`.
    pub fn is_detail(self, field: &str) -> bool {
        let details = "preferredOwners possibleOwners anyOwner core vmId disks directOn redirectedOn unavailableOn redirectReasons failedTests warnedTests \
            ruleMembers affinityRules failoverThreshold failoverPeriod dynamicMemory migrationNetworks preferredSite groupSet provider \
            compatibility dvds owners minimumBytes maximumBytes checkpoint checkpointPath \
            storageReplica replicationMode replicationSeconds";
        // The settings of a role have their names in Windows.
        let is_setting =
            matches!(self, Self::Group | Self::Resource) && field.starts_with(char::is_uppercase);
        matches!((self, field), (Self::Quorum | Self::Host | Self::Interface, _) | (Self::Vm, "path"))
            || is_setting
            || self.is_networking()
            || record::is_one_of(field, details)
    }
}

/// A value in the lab's units.
#[derive(Clone, Debug, PartialEq)]
pub enum Datum {
    /// A name or a state word of PowerShell.
    Text(String),
    /// A count, bytes or seconds.
    Number(i64),
    Truth(bool),
    List(Vec<String>),
}

impl fmt::Display for Datum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(text) => f.write_str(text),
            Self::Number(number) => write!(f, "{number}"),
            Self::Truth(truth) => f.write_str(if *truth { "yes" } else { "no" }),
            Self::List(names) => f.write_str(&names.join(", ")),
        }
    }
}

/// One value from a file.
#[derive(Clone, Debug, PartialEq)]
pub struct Field {
    /// See [`Kind`].
    pub name: String,
    pub value: Datum,
    /// The console truncated it.
    pub is_cut: bool,
    pub source: Source,
    /// Conflicting values from other lines.
    pub others: Vec<(Datum, Source)>,
}

/// One node, role, network or the like, merged from all files.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub kind: Kind,
    /// Only what the files say.
    pub fields: Vec<Field>,
}

impl Row {
    pub fn field(&self, name: &str) -> Option<&Field> {
        self.fields.iter().find(|field| field.name == name)
    }

    /// A field that holds text; empty if there is none.
    pub fn text(&self, name: &str) -> &str {
        match self.datum(name) {
            Some(Datum::Text(text)) => text,
            _ => "",
        }
    }

    pub(crate) fn number(&self, name: &str) -> Option<i64> {
        if let Datum::Number(number) = self.datum(name)? { Some(*number) } else { None }
    }

    pub fn truth(&self, name: &str) -> Option<bool> {
        if let Datum::Truth(truth) = self.datum(name)? { Some(*truth) } else { None }
    }

    /// The nodes for which Get-ClusterSharedVolumeState describes this volume.
    pub fn nodes_with_access(&self) -> impl Iterator<Item = &String> {
        let nodes = ["directOn", "redirectedOn", "unavailableOn"].into_iter().flat_map(|it| self.list(it));
        nodes.filter(|node| *node != fields::UNNAMED_NODE)
    }

    pub(crate) fn list(&self, name: &str) -> &[String] {
        match self.datum(name) {
            Some(Datum::List(members)) => members,
            _ => &[],
        }
    }

    fn datum(&self, name: &str) -> Option<&Datum> {
        self.field(name).map(|field| &field.value)
    }

    /// A field as text, unless it is truncated.
    pub(crate) fn full_text(&self, name: &str) -> Option<String> {
        self.whole(name).map(Cow::into_owned)
    }

    /// The same, without a copy of the text.
    fn whole(&self, name: &str) -> Option<Cow<'_, str>> {
        let value = &self.field(name).filter(|field| !field.is_cut)?.value;
        Some(if let Datum::Text(text) = value { text.into() } else { value.to_string().into() })
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Inventory {
    /// In the order of the files' names, then of their lines.
    pub rows: Vec<Row>,
    /// Conclusions, as sentences.
    pub follows: Vec<String>,
    /// The information that no file gives.
    pub not_said: Vec<String>,
    /// Values and rows that were left out, each with file, line and reason.
    pub unread: Vec<String>,
    /// RVTools lists some of its VMs.
    pub has_vmware_vms: bool,
    /// The names of VMware's templates, which never run.
    pub templates: Vec<String>,
}

impl Inventory {
    pub fn of(&self, kind: Kind) -> impl Iterator<Item = &Row> {
        self.rows.iter().filter(move |row| row.kind == kind)
    }

    pub(crate) fn named(&self, kind: Kind, name: &str) -> Option<&Row> {
        self.of(kind).find(|row| row.text("name") == name)
    }

    /// Only a list with states is a list of all nodes.
    pub(crate) fn lists_all_nodes(&self) -> bool {
        self.of(Kind::Node).any(|row| row.field("state").is_some())
    }
}

//! Why an order is refused, and what to do.

use std::fmt;

use lab_units::Name;

/// The refusal carries its words, so that a page without Storage Spaces Direct need not load them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    fact: String,
    kind: &'static Kind,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Kind {
    code: &'static str,
    remedy: &'static str,
    rule: &'static str,
}

macro_rules! kinds {
    ($($name:ident = $code:literal, $remedy:literal, $rule:literal;)*) => {
        $(pub(crate) static $name: Kind = Kind { code: $code, remedy: $remedy, rule: $rule };)*
    };
}

kinds! {
    LIMIT = "OutOfRange", "Choose a value within these limits.", "the lab";
    NAME = "NameUnusable", "Choose an unused, valid folder name of 1 to 64 characters.", "the lab";
    ALREADY = "AlreadySo", "No action is needed.", "the lab";
    ONE_POOL = "OnePool", "Use that pool; the lab has only one.", "the lab";
    NO_DRIVE = "NoSuchDrive", "List the drives with Get-PhysicalDisk.", "the lab";
    NO_VOLUME = "NoSuchVirtualDisk", "List the volumes with Get-VirtualDisk.", "the lab";
    NO_TEMPLATE = "NoSuchTier", "List the tiers with Get-StorageTier, or create one with New-StorageTier.", "facts: s2d V12";
    NO_POOL = "NoPool", "Run Enable-ClusterS2D; after -Autoconfig $false, also New-StoragePool.", "facts: s2d V1";
    VERSION = "NotInVersion", "Use a later version of Windows.", "facts: s2d §2";
    POOL_VERSION = "PoolVersion", "Run Update-StoragePool.", "facts: upgrade §5";
    NODES = "NodeCount", "Change the number of nodes first.", "facts: s2d D1";
    NODE_DOWN = "NodeDown", "Start every node first.", "facts: s2d D1";
    EDITION = "NeedsDatacenter", "Use hosts with the Datacenter edition.", "facts: s2d D1";
    WITNESS = "NoDiskWitness", "Use a file share or cloud witness.", "facts: s2d D1";
    DRIVES = "TooFewDrives", "Add drives with Add-LabDrive, or read CannotPoolReason in Get-PhysicalDisk.", "facts: s2d D2";
    CANNOT_POOL = "CannotPool", "Check its CannotPoolReason. Clear-Disk removes partitions, and Reset-PhysicalDisk removes an old pool.", "facts: s2d S3";
    RAW = "TooMuchCapacity", "Use fewer or smaller drives.", "facts: s2d D3";
    DOMAINS = "TooFewFaultDomains", "Choose another resiliency, or change the number of nodes that are up.", "facts: s2d §3";
    COLUMNS = "Columns", "Omit -NumberOfColumns.", "facts: s2d V5";
    NO_ROOM = "NotEnoughCapacity", "Choose a smaller size, or add drives to every node.", "facts: s2d V6";
    SHRINK = "CannotShrink", "Use a larger size, or copy the data to a new volume.", "facts: s2d C5";
    READ_ONLY = "PoolReadOnly", "Run Set-StoragePool -IsReadOnly $false.", "facts: s2d S6";
    NO_QUORUM = "NoPoolQuorum", "Bring the missing nodes or drives back.", "facts: s2d P5";
    DEGRADED = "SpaceDegraded", "Bring back missing nodes and drives, end any maintenance (Disable-StorageMaintenanceMode, Resume-ClusterNode), and wait until Get-VirtualDisk shows every volume Healthy.", "facts: s2d M3, 5987";
    UNSAFE = "Unsafe", "Wait until every volume is Healthy and Get-StorageJob lists nothing.", "facts: s2d M4";
    NEEDED = "NodeNeeded", "Add a node or drives first, or remove the volume.", "facts: s2d M7";
    HOLDS_DATA = "DriveHoldsData", "Retire it with Set-PhysicalDisk, wait for the repair, and then remove it. If Get-StorageJob shows the repair as Suspended, add a node or drives first.", "facts: s2d M8";
    IN_USE = "PoolInUse", "Run Remove-VirtualDisk, Remove-StoragePool and Disable-ClusterS2D, in this order.", "facts: s2d M8";
    OF_POOL = "BelongsToPool", "Use the cmdlets for virtual disks and storage pools, such as New-Volume and Resize-VirtualDisk.", "the lab";
    FULL = "VolumeFull", "Delete checkpoints, move files away, or enlarge it with Resize-VirtualDisk and then Resize-Partition.", "facts: s2d C5";
}

impl Kind {
    pub(crate) fn with<T>(&'static self, fact: String) -> Result<T, Refusal> {
        Err(Refusal { fact, kind: self })
    }
}

impl Refusal {
    pub fn code(&self) -> &'static str {
        self.kind.code
    }

    pub fn remedy(&self) -> &'static str {
        self.kind.remedy
    }

    pub fn rule(&self) -> &'static str {
        self.kind.rule
    }

    /// True if updating the pool is the remedy.
    pub fn needs_pool_update(&self) -> bool {
        *self.kind == POOL_VERSION
    }

    pub fn edition(host: &Name) -> Refusal {
        Refusal {
            fact: format!("The Windows edition on {host} does not include Storage Spaces Direct."),
            kind: &EDITION,
        }
    }

    pub fn disk_witness() -> Refusal {
        Refusal { fact: "Storage Spaces Direct does not support a disk witness.".into(), kind: &WITNESS }
    }

    pub fn other_cluster() -> Refusal {
        Refusal { fact: "Another cluster of this lab uses Storage Spaces Direct.".into(), kind: &ONE_POOL }
    }

    pub fn still_enabled() -> Refusal {
        Refusal { fact: "Storage Spaces Direct is still enabled.".into(), kind: &IN_USE }
    }

    pub fn pooled_drive(drive: crate::DriveId) -> Refusal {
        Refusal { fact: format!("The drive {} is in the pool.", drive.serial_number()), kind: &HOLDS_DATA }
    }

    pub fn full(volume: &Name) -> Refusal {
        Refusal { fact: format!("The volume {volume} is full."), kind: &FULL }
    }

    pub fn no_array() -> Refusal {
        Refusal { fact: "This storage is Storage Spaces Direct, not an array.".into(), kind: &OF_POOL }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.fact)
    }
}

pub(crate) fn check_name(name: &Name, is_taken: bool) -> Result<(), Refusal> {
    if !name.is_usable() || name.as_str().contains(['\\', '/']) {
        return NAME.with("The name cannot be used.".into());
    }
    if is_taken { NAME.with(format!("The name '{name}' is taken.")) } else { Ok(()) }
}

pub(crate) fn check_version(has_it: bool, things: &str, year: u32) -> Result<(), Refusal> {
    if has_it { Ok(()) } else { VERSION.with(format!("{things} need Windows Server {year} or later.")) }
}

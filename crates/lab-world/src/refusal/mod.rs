//! Why a command cannot be carried out: the fact, what to do about it, and where the rule comes from.
//!
//! One closed enum serves button, tooltip, console and lesson. Each refusal is one row of a table; `table.rs` gives the syntax.

mod affinity;
mod arrangement;
mod cluster;
mod guest;
mod hardware;
mod host;
mod network;
mod quantity;
mod storage;
mod table;
mod upkeep;

pub use affinity::AffinityRefusal;
pub use arrangement::ArrangementRefusal;
pub use cluster::ClusterRefusal;
pub use guest::GuestRefusal;
pub use hardware::HardwareRefusal;
pub use host::HostRefusal;
pub use network::NetworkRefusal;
pub use quantity::Quantity;
pub use storage::StorageRefusal;
pub use upkeep::UpkeepRefusal;

pub use crate::command::Feature;

use lab_units::{Bytes, Name, WindowsVersion};
use table::{Columns, refusals};

impl Refusal {
    /// A stable name for scripts and tests.
    pub fn code(&self) -> &'static str {
        Columns::code(self)
    }

    /// What to do about it; one sentence.
    pub fn remedy(&self) -> &'static str {
        Columns::remedy(self)
    }

    /// Where the rule comes from: a citation of the facts, or "the lab" for limits of the simulation.
    pub fn rule(&self) -> &'static str {
        Columns::rule(self)
    }
}

/// Unwraps the result of a check that already passed when the command was admitted. The panic names the
/// caller's line and not the refusal, because even the codes of all refusals would add 3 kB to the first load of the page.
#[track_caller]
pub(crate) fn admitted<T>(checked: Result<T, Refusal>) -> T {
    let Ok(value) = checked else { panic!("it was admitted") };
    value
}

refusals! {
    /// A refused command. Nothing has changed.
    pub enum Refusal {
        // Any command
        AddressTaken(address: Name, holder: Name) as "NameTaken" => "{holder} has the address {address}.",
            remedy "Choose another address. An address is released when its host is off and not in a cluster.", rule "the lab";
        NameTaken(name: Name) => "The name '{name}' is taken.",
            remedy "Choose another name.", rule "the lab";
        SwitchNameTaken(host: Name, name: Name) as "NameTaken" => "The name '{name}' is taken by a virtual switch on {host}.",
            remedy "Leave that host out, or choose another name.", rule "the lab";
        NameUnusable => "The name cannot be used.",
            remedy "Use a name of 1 to 64 characters without control characters.", rule "the lab";
        Gone => "The command refers to something that no longer exists.",
            remedy "Choose from the current list.", rule "the lab";
        NoHosts => "No host was specified.",
            remedy "Specify at least one host.", rule "the lab";
        NothingToSet => "No setting was specified.",
            remedy "Use -VirtualMachinePath, -VirtualHardDiskPath or -MaximumVirtualMachineMigrations.",
            rule "the lab";
        NamedTwice(name: Name) => "{name} is listed twice.",
            remedy "List each one once.", rule "the lab";

        // Hosts and networks
        HostNotRunning(host: Name) => "{host} is not running.",
            remedy "Run Start-LabHost and wait until it boots.", rule "the lab";
        HostNotOff(host: Name) => "{host} is not off.",
            remedy "Shut it down first with Stop-LabHost.", rule "the lab";
        HostAlreadyOn(host: Name) => "{host} is already on.",
            remedy "No action is needed.", rule "the lab";
        HostInCluster(host: Name) => "{host} is a node of the cluster.",
            remedy "Evict it first with Remove-ClusterNode.", rule "facts: membership §6";
        QuantityOutOfRange(quantity: Quantity) => "{}" (quantity.sentence()),
            remedy quantity.remedy(), rule "the lab";
        NetworkWhole(network: Name) => "The network {network} is not partitioned.",
            remedy "No action is needed.", rule "the lab";
        AlreadySo => "Nothing to change.",
            remedy "No action is needed.", rule "the lab";

        // Storage and features
        PoolFull { free: Bytes, asked: Bytes } => "The pool has {free} free, but {asked} was requested.",
            remedy "Make it smaller, use -Thin, or add an array with a larger pool.", rule "S3-16";
        PortalWithoutNetwork => "An iSCSI array needs a network for its portal.",
            remedy "Specify the storage network with -Network.", rule "S2-30";
        LunOfOtherArray(lun: Name) => "The LUN {lun} belongs to another array.",
            remedy "Specify LUNs of the same array.", rule "the lab";
        LunUnreachable { lun: Name, host: Name } => "{host} has no path to the LUN {lun}.",
            remedy "Grant the LUN to the host and connect its target.", rule "S1-34, S1-35";
        NoNicOnPortalNetwork { host: Name, network: Name }
            => "{host} has no NIC on the storage network {network}.",
            remedy "Plug one in with Add-LabNic.", rule "S1-27";
        PortalUnreachable(array: Name) => "The portal of {array} does not answer.",
            remedy "Check that the array and the storage network are up.", rule "S2-30";
        PortalUnknown(array: Name) => "The initiator has not discovered the portal of {array}.",
            remedy "Add the portal first with New-IscsiTargetPortal.", rule "S2-30";
        TargetBusy(target: Name) => "The target {target} allows only one connection, which is in use.",
            remedy "Create the target with -AllowMultipleConnections, which a cluster needs.", rule "S2-26";
        AlreadyConnected(target: Name) => "The target {target} is already connected.",
            remedy "No action is needed.", rule "facts: storage §1";
        FeatureInstalled(feature: Feature) => "{} is already installed." (feature.title()),
            remedy "Restart the host if a restart is pending.", rule "facts: powershell §1";
        EditionLacksFeature { edition: &'static str, version: WindowsVersion }
            => "{version} {edition} has no failover clustering.",
            remedy "Use Enterprise or Datacenter. Standard works from 2012, and Hyper-V Server from 2008 R2.",
            rule "S1-08";
        FeatureMissing { host: Name, feature: Feature } => "{} is not installed on {host}." (feature.title()),
            remedy "Install it with Install-WindowsFeature.", rule "S1-31, S1-39";
        NoSuchDisk { host: Name, disk: u32 } => "{host} has no disk {disk}.",
            remedy "List the disks with Get-Disk; rescan with Update-HostStorageCache.", rule "S3-25";
        DiskOffline(disk: u32) => "Disk {disk} is offline.",
            remedy "Bring it online with Set-Disk -IsOffline $false.", rule "S1-36";
        DiskClustered(lun: Name) => "The disk {lun} is controlled by the cluster.",
            remedy "Bring the disk online in the cluster, and manage it from its owner node.",
            rule "S1-38, facts: storage §4";
        DiskInitialized(disk: u32) => "Disk {disk} already has a partition table.",
            remedy "Next, run New-Partition.", rule "facts: powershell §1";
        DiskRaw(disk: u32) => "Disk {disk} has no partition table.",
            remedy "Initialise it with Initialize-Disk.", rule "facts: storage §4";
        DiskPartitioned(disk: u32) => "Disk {disk} already has a partition.",
            remedy "Next, run Format-Volume.", rule "facts: storage §4";
        DiskUnpartitioned(disk: u32) => "Disk {disk} has no partition.",
            remedy "Create one with New-Partition.", rule "facts: storage §4";
        DiskReserved(disk: u32) => "Disk {disk} is reserved by another host.",
            remedy "Use the host that holds the reservation.", rule "facts: storage §3";
        MbrTooSmall(size: Bytes) => "An MBR disk is limited to 2 TB, and this one has {size}.",
            remedy "Initialise it with -PartitionStyle GPT.", rule "facts: storage §4";
        LetterUnusable(letter: char) => "The drive letter {letter} cannot be used.",
            remedy "Choose a free letter from D to Z.", rule "S1-36";

        // VMs and their migration
        NicOfOtherHost => "The NIC belongs to another host.",
            remedy "Specify a NIC of the same host.", rule "the lab";
        PathUnreachable(path: Name) => "The path '{path}' is not on storage this host can reach.",
            remedy "Use a local drive letter, an online volume below C:\\ClusterStorage, or a share that was granted to \
                    the host.",
            rule "S1-50";
        NoSuchSwitch { switch: Name, host: Name } => "There is no virtual switch '{switch}' on {host}.",
            remedy "Create it with New-VMSwitch, using the same name on every node.", rule "S1-33";
        NotEnoughMemory { host: Name, free: Bytes, needed: Bytes }
            => "{host} has {free} of free memory, but {needed} is needed.",
            remedy "Stop or move another VM, or use a smaller one.", rule "facts: roles §5";
        VmNotRunning(vm: Name) => "The VM {vm} is not running.",
            remedy "Start it first.", rule "facts: migration §1";
        VmNotOff(vm: Name) => "The VM {vm} is not off.",
            remedy "Shut it down first.", rule "S1-54";
        VmMoving(vm: Name) => "{vm} is being moved.",
            remedy "Wait for the move to finish, or cancel it if it is a live migration.", rule "facts: migration §3";
        VmClustered(vm: Name) => "The VM {vm} is controlled by the cluster.",
            remedy "Use Start-ClusterGroup or Stop-ClusterGroup.", rule "S1-55";
        VmAlreadyRole(vm: Name) => "The VM {vm} is already highly available.",
            remedy "No action is needed.", rule "S1-54";
        VmNotRole(vm: Name) => "The VM {vm} is not highly available.",
            remedy "Add its role with Add-ClusterVirtualMachineRole.", rule "S1-54";
        VmNotOnClusterStorage(vm: Name) => "The files of {vm} are not on cluster storage.",
            remedy "Store a role's files under C:\\ClusterStorage\\VolumeN.", rule "S1-53, facts: storage §9";
        VmHasLocalMedia(vm: Name)
            => "{vm} uses a DVD or ISO that not every node can reach.",
            remedy "Set the DVD drive to None.", rule "S3-50, S3-51";
        WorkloadTooLarge { pages: u64, has: u64 }
            => "The workload needs {pages} pages, but the VM has {has}.",
            remedy "Use at most one page per 4,096 bytes of VM memory.", rule "the lab";
        RuleWithoutOptions => "Auto-converge and xbzrle need the QEMU stop rule.",
            remedy "Choose it first with Set-LabMigrationPolicy -StopRule Qemu.", rule "facts: migration §5";
        HostsNotConnected { from: Name, to: Name } => "No network connects {from} and {to}.",
            remedy "Connect both to a working network.", rule "facts: migration §7";
        ProcessorsDiffer { from: Name, to: Name } => "The processors of {from} and {to} differ.",
            remedy "If the vendor is the same, shut down the VM and enable processor compatibility.",
            rule "facts: migration §2";
        WorkingSetNotResident { pages: u64, resident: u64 }
            => "The working set is {pages} pages, but {resident} are resident.",
            remedy "Specify a working set between one page and the number of resident pages.",
            rule "the lab";
        PolicyWithoutBandwidth => "These limits allow no data to be sent.",
            remedy "Use a bandwidth and a limit above zero.", rule "the lab";
        BandwidthLimitTooHigh as "PolicyWithoutBandwidth" => "The bandwidth limit is too high.",
            remedy "Lower it, or use -NoBandwidthLimit.", rule "the lab";
        MigrationEnded => "The migration has ended.",
            remedy "No action is needed.", rule "the lab";

        // The cluster and its nodes
        NoCluster => "There is no cluster.",
            remedy "Create one with New-Cluster.", rule "S1-43";
        OtherCluster(name: Name) => "That object belongs to the cluster {name}.",
            remedy "Specify that cluster with -Cluster. Two clusters never share a node or a disk.",
            rule "facts: storage §5";
        ClusterNotAnswering => "The cluster service is not running on any node that has quorum.",
            remedy "Start and connect enough nodes, especially the one that stopped last. As a last resort, use Start-ClusterNode -ForceQuorum.",
            rule "facts: powershell §3, quorum §6";
        MixedVersions => "The hosts run different versions of Windows Server.",
            remedy "Use hosts with the same version of Windows.",
            rule "S1-07; facts: upgrade §1";
        TooManyNodes { version: WindowsVersion, limit: u32 } => "A {version} cluster has at most {limit} nodes.",
            remedy "Use fewer nodes or a later version.", rule "S1-05";
        NotANode(host: Name) => "{host} is not a node of the cluster.",
            remedy "Choose a cluster node.", rule "facts: membership §6";
        NodeAlready(host: Name) => "{host} is already a node of a cluster.",
            remedy "To use it in another cluster, evict it first with Remove-ClusterNode.",
            rule "facts: membership §6";
        NodeUnreachable(host: Name) => "The cluster cannot reach {host} on any of its networks.",
            remedy "Connect it to a cluster network, or repair that network.",
            rule "facts: membership §2, 1653";
        NodeNotUp(node: Name) => "The node {node} is not up.",
            remedy "Start its cluster service with Start-ClusterNode.", rule "facts: membership §3";
        NodeAlreadyUp(node: Name) => "The node {node} is already up.",
            remedy "No action is needed.", rule "facts: membership §3";
        NodePaused(node: Name) => "The node {node} is paused.",
            remedy "Resume it with Resume-ClusterNode.", rule "facts: membership §3";
        NodeStopping(node: Name) => "The node {node} is already stopping.",
            remedy "Wait until it has stopped.", rule "facts: membership §6";
        QuorumWouldBeLost { node: Name, left: u32, needed: u32 }
            => "Without {node}, the cluster would stop. It would have {left} of the {needed} votes it needs.",
            remedy "Bring another node or a witness up first, or stop the whole cluster with Stop-Cluster.",
            rule "facts: quorum §6";
        VotesWouldNotSuffice(left: u32, needed: u32)
            => "This change would leave only {left} of the {needed} votes needed.",
            remedy "Bring a node or a witness up first.", rule "facts: quorum R1, §6";
        NotInThisVersion { version: WindowsVersion, since: WindowsVersion }
            => "This needs {since}, not {version}.",
            remedy "Use a newer version of Windows Server (-Era).",
            rule "facts: storage §6, migration §2, quorum §4";
        PropertyNotInThisVersion { property: &'static str, version: WindowsVersion, since: WindowsVersion }
            => "{property} needs {since}, not {version}.",
            remedy "Use a newer version of Windows Server (-Era).", rule "facts: membership §5";
        PropertyOutOfBounds { property: &'static str, value: u32, low: u32, high: u32 }
            => "{property} must be between {low} and {high}, not {value}.",
            remedy "Use a whole number in this range.", rule "facts: membership §1, §5; roles §2";

        // Cluster disks and the witness
        CsvNotEnabled => "Cluster Shared Volumes are not enabled on this cluster.",
            remedy "Read the notice (CSV is for Hyper-V only) and enable them: (Get-Cluster).EnableSharedVolumes \
                    = 'Enabled/NoticeRead'.",
            rule "S1-46, S1-47";
        DiskNotShared(lun: Name) => "Not every node sees the disk {lun}.",
            remedy "Grant and connect the LUN on every node, then rescan.", rule "S1-34, S3-26";
        DiskWithoutReservations(lun: Name)
            => "The disk {lun} does not support SCSI-3 persistent reservations.",
            remedy "Provision the LUN with persistent reservations.", rule "S3-19, S3-22";
        DiskInCluster(lun: Name) => "The disk {lun} is already in the cluster.",
            remedy "No action is needed.", rule "facts: storage §5";
        DiskNotAvailable(lun: Name) => "The disk {lun} is not in Available Storage.",
            remedy "If no role uses it, add it first: Get-ClusterAvailableDisk | Add-ClusterDisk.", rule "S1-49";
        DiskNotFormatted(lun: Name) => "The disk {lun} is not formatted.",
            remedy "Partition and format it on one node, with NTFS, or ReFS in 2012 R2 and later.",
            rule "S1-36, facts: quorum §4";
        DiskIsWitness(lun: Name) => "The disk {lun} is the quorum witness.",
            remedy "Choose another disk, or change the witness first.", rule "facts: quorum §4";
        DiskIsCsv(lun: Name) => "The disk {lun} is a Cluster Shared Volume.",
            remedy "Choose a disk that is not a shared volume.", rule "facts: quorum §4";
        WitnessTooSmall(lun: Name) => "The disk {lun} is too small for a witness.",
            remedy "Use a disk of at least 512 MB.", rule "facts: quorum §4";
        DiskInUse { disk: Name, vm: Name } => "The disk {disk} holds the files of {vm}.",
            remedy "Give the witness a disk of its own.", rule "facts: quorum §4";
        ShareInCluster(name: Name)
            => "{name} is part of the cluster, so the share would fail with it.",
            remedy "Put the share on a server outside the cluster, ideally at a third site.",
            rule "facts: quorum §4, 1559";
        NoWitness => "The cluster has no witness.",
            remedy "Configure one with Set-ClusterQuorum.", rule "facts: quorum §4";
        NoWitnessShare => "There is no such witness in the lab.",
            remedy "Specify one with Set-ClusterQuorum -FileShareWitness or -CloudWitness.", rule "facts: quorum §4";

        // Roles
        NoSuchRole => "There is no such role.",
            remedy "List the roles with Get-ClusterGroup.", rule "the lab";
        OnlyByWizard => "This command cannot run on its own.",
            remedy "Use Add-ClusterDisk, Add-ClusterSharedVolume or Add-ClusterVirtualMachineRole.",
            rule "the lab";
        AlreadyOwner { role: Name, node: Name } => "{role} is already on {node}.",
            remedy "Choose another node.", rule "the lab";
        NotPossibleOwner { role: Name, node: Name } => "{node} is not a possible owner of {role}.",
            remedy "Change the possible owners with Set-ClusterOwnerNode.",
            rule "facts: migration §7, 0x80071398";
        RoleNotOnline(role: Name) => "The role {role} is not online.",
            remedy "Bring it online with Start-ClusterGroup.", rule "facts: migration §1";
        RoleAlreadyOnline(role: Name) => "The role {role} is already online.",
            remedy "No action is needed.", rule "the lab";
        NetworkNotForCluster(network: Name)
            => "The cluster does not use {network}, so it cannot carry migrations (0x000013AB).",
            remedy "Choose a network that the cluster uses; Get-ClusterNetwork lists them.",
            rule "facts: migration §3, §7";
        MigrationLimit(limit: u32) => "The limit of {limit} simultaneous live migrations is reached.",
            remedy "Wait for one to finish.", rule "facts: migration §3, 21501";

        // Failures
        FaultActive => "This failure is already active.",
            remedy "Clear it first with Clear-LabFault.", rule "the lab";
        InNoRack(host: Name) => "{host} is not a running node in a rack.",
            remedy "Define racks with New-ClusterFaultDomain and Set-ClusterFaultDomain.", rule "facts: s2d V4";
        NoVirtualDisk => "The cluster has no volume on Storage Spaces Direct.",
            remedy "Run Enable-ClusterS2D and New-Volume.", rule "facts: s2d V2";
        NoSecondSite as "NoSuchSite" => "The lab has no second site.",
            remedy "Create it with New-LabSite.", rule "the lab";
        FaultNotActive => "This failure is not active.",
            remedy "List active failures with Get-LabFault.", rule "the lab";

        // The refusals that have a table of their own
        Storage(it: StorageRefusal) as it.code() => "{it}", remedy it.remedy(), rule it.rule();
        Host(it: HostRefusal) as it.code() => "{it}", remedy it.remedy(), rule it.rule();
        Cluster(it: ClusterRefusal) as it.code() => "{it}", remedy it.remedy(), rule it.rule();
        Arrangement(it: ArrangementRefusal) as it.code() => "{it}", remedy it.remedy(), rule it.rule();
        Upkeep(it: UpkeepRefusal) as it.code() => "{it}", remedy it.remedy(), rule it.rule();
        Cloud(it: lab_cloud::Denial) as it.words().0 => "{it}",
            remedy it.words().1, rule "facts: cloudstack §8";
        Spaces(it: lab_spaces::Refusal) as it.code() => "{it}", remedy it.remedy(), rule it.rule();
        Sites(it: lab_replica::Refusal) as it.code() => "{it}", remedy it.remedy(), rule it.rule();
        Network(it: NetworkRefusal) as it.code() => "{it}", remedy it.remedy(), rule it.rule();
        Hardware(it: HardwareRefusal) as it.code() => "{it}", remedy it.remedy(), rule it.rule();
        Guest(it: GuestRefusal) as it.code() => "{it}", remedy it.remedy(), rule it.rule();
        Affinity(it: AffinityRefusal) as it.code() => "{it}", remedy it.remedy(), rule it.rule();
    }
}

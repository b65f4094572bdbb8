//! Why an order is refused, and what to do.

use std::fmt;

/// The refusal carries its words, so that a page without a second site need not load them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    fact: String,
    kind: &'static Kind,
}

#[derive(Debug, PartialEq, Eq)]
pub struct Kind {
    code: &'static str,
    remedy: &'static str,
    rule: &'static str,
}

macro_rules! kinds {
    ($($name:ident = $code:literal, $remedy:literal, $rule:literal;)*) => {
        $(pub static $name: Kind = Kind { code: $code, remedy: $remedy, rule: $rule };)*
    };
}

kinds! {
    LIMIT = "OutOfRange", "Choose a value within these limits.", "the lab";
    NAME = "NameUnusable", "Choose an unused name of 1 to 64 characters.", "the lab";
    ALREADY = "AlreadySo", "No action is needed.", "the lab";
    NO_SITE = "NoSuchSite", "Create it with New-LabSite.", "the lab";
    SITE_LOST = "SiteLost", "Restore it first with Clear-LabFault.", "the lab";
    VERSION = "NotInVersion", "Use a later version of Windows Server.", "facts: replication §3";

    FREQUENCY = "OutOfRange", "Choose one of these values.", "facts: replication H8";
    NO_ROUTE = "NoReplicaConnection", "Check that both hosts are running and connected, and that the link between the sites is up.", "facts: replication T1";
    NO_CONNECTION = "NoReplicaConnection", "Check the port, enable the receiver with Set-VMReplicationServer, and enable its firewall rule 'Hyper-V Replica HTTP Listener (TCP-In)'.", "facts: replication T1";
    KERBEROS = "ReplicaAuthentication", "Join both hosts to the domain, and check their clocks and the domain controllers.", "facts: replication H2";
    NOT_AUTHORIZED = "ReplicaNotAuthorized", "Add the primary server with New-VMReplicationAuthorizationEntry, or allow any server.", "facts: replication H3";
    NO_FOLDER = "NoReplicaFolder", "Specify -DefaultStorageLocation. In a cluster, use a folder on a Cluster Shared Volume.", "facts: replication H3";
    ANY_SERVER = "AnyServerAllowed", "Run Set-VMReplicationServer -ReplicationAllowedFromAnyServer $false first.", "facts: replication H3";
    NO_ENTRY = "NoSuchEntry", "List the entries with Get-VMReplicationAuthorizationEntry.", "facts: replication H3";
    BROKER = "NeedsBroker", "Add a Replica Broker role to the cluster, bring it online, and use its name as the replica server.", "facts: replication H4";
    SAME_SERVER = "ReplicaExists", "Choose another replica server, or remove the VM of that name from it.", "facts: replication H5";
    NO_DISK = "NoSuchDisk", "List the paths with Get-VMHardDiskDrive. The first disk cannot be excluded.", "facts: replication H7";
    NOT_ENABLED = "ReplicationNotEnabled", "Enable it with Enable-VMReplication.", "facts: replication V1";
    ENABLED = "ReplicationEnabled", "Remove the existing replication first with Remove-VMReplication.", "facts: replication H19";
    AT_PRIMARY = "InvalidReplicationState", "Run the command on the host of the primary VM.", "facts: replication V1";
    AT_REPLICA = "InvalidReplicationState", "Run the command on the host of the replica VM.", "facts: replication V1";
    STATE = "InvalidReplicationState", "Check the state with Get-VMReplication.", "facts: replication V1";
    NO_COPY = "InvalidReplicationState", "Run Start-VMInitialReplication, and wait until the copy has finished.", "facts: replication H6";
    NEEDS_RESYNC = "InvalidReplicationState", "Run Resume-VMReplication -Resynchronize, and wait until the state is Replicating.", "facts: replication H15";
    NEEDS_RESUME = "InvalidReplicationState", "Run Resume-VMReplication first.", "facts: replication H12";
    NEEDS_PAUSE = "InvalidReplicationState", "To force a resynchronization, run Suspend-VMReplication first.", "facts: replication H14";
    NEEDS_FAILOVER = "InvalidReplicationState", "Run Start-VMFailover at the replica first.", "facts: replication F3";
    REPLICA_START = "InvalidReplicationState", "Run Start-VMFailover at the replica first, or test it with Start-VMFailover -AsTest.", "facts: replication H5";
    IN_FAILOVER = "InvalidReplicationState", "Reverse the replication with Set-VMReplication -Reverse, or cancel with Stop-VMFailover.", "facts: replication F5";
    TESTING = "InvalidReplicationState", "End the test failover with Stop-VMFailover.", "facts: replication F1";
    NEEDS_REPLICA = "InvalidReplicationState", "Turn off the former primary VM, and run Set-VMReplication -AsReplica on its host.", "facts: replication F6";
    PRIMARY_RUNS = "PrimaryNotOff", "Shut down the primary VM first. A test with Start-VMFailover -AsTest lets it keep running.", "facts: replication F2";
    NO_POINT = "NoSuchRecoveryPoint", "List the recovery points with Get-VMSnapshot -SnapshotType Replica.", "facts: replication H11";

    NO_FEATURE = "NeedsStorageReplica", "Run Install-WindowsFeature Storage-Replica -Restart on each server.", "facts: replication S1";
    EDITION = "NeedsDatacenter", "Use the Datacenter edition. In 2019 and later, Standard replicates one volume of up to 2 TB.", "facts: replication S1";
    NO_PATH = "NoPartnerConnection", "Start both servers, join them to the domain, and connect them to a common network.", "facts: replication S1";
    VOLUME = "VolumeUnfit", "Use four separate, formatted GPT volumes: one for data and one for the log on each side.", "facts: replication S2";
    SIZES = "PartitionSizesDiffer", "Create both data partitions with New-Partition and the same -Size.", "facts: replication T7";
    LOG_SIZE = "LogSizeUnfit", "Choose another -LogSizeInBytes, or a larger log volume.", "facts: replication S2";
    STRETCH = "DisksNotClustered", "Add all four disks to the cluster, and make the source a Cluster Shared Volume or the disk of a role.", "facts: replication X1";
    REPLICATED = "VolumeReplicated", "Remove the replication first with Remove-SRPartnership and Remove-SRGroup.", "facts: replication S11";
    NO_PARTNERSHIP = "NoSuchPartnership", "List the partnerships with Get-SRPartnership.", "facts: replication §4";
    NOT_IN_SYNC = "DestinationNotInSync", "Wait until Get-SRGroup shows that the replication is continuous. If it is suspended, run Sync-SRGroup.", "facts: replication S6";
    BY_HAND = "AsynchronousMove", "Reverse the direction with Set-SRPartnership -NewSourceComputerName.", "facts: replication X4";
}

impl Kind {
    pub fn with<T>(&'static self, fact: String) -> Result<T, Refusal> {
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

    pub fn is(&self, kind: &Kind) -> bool {
        self.kind == kind
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.fact)
    }
}

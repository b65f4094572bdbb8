//! The rules that refusals, decisions and events cite, each with a short text and its source. `docs/rules.md` is
//! generated from this table, and the page links each citation to its row there. `docs/facts` has the full facts.

mod citation;
mod replication;

pub use citation::{anchor, cited};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rule {
    /// The rule's citation: a section or numbered rule of a topic, or a row of a course.
    pub cite: &'static str,
    /// The rule in plain words.
    pub says: &'static str,
    pub source: &'static str,
}

const fn rule(cite: &'static str, says: &'static str, source: &'static str) -> Rule {
    Rule { cite, says, source }
}

const CLOUDSTACK: &str = "Apache CloudStack: installation and administration guides, source code, and the specification CLOUDSTACK-8444";
const QUORUM: &str =
    "“Configure and manage quorum” and “Understanding quorum”, MicrosoftDocs/windowsserverdocs";
const DYNAMIC: &str =
    "J. Savill, Mastering Windows Server 2016 Hyper-V, chapter 7; “Understanding quorum”, windowsserverdocs";
const DISK: &str =
    "“How the Cluster service reserves a disk and brings a disk online” (KB 309186), SupportArticles-docs";
const EVENTS: &str = "“Failover Clustering system log events”, windowsserverdocs";
const TUNING: &str = "“Tuning failover cluster network thresholds”, SupportArticles-docs; Win32 Failover Cluster API property pages";
const RESILIENCY: &str =
    "“Virtual Machine Compute Resiliency in Windows Server 2016”, clustering team blog, 2015-06-03";
const CSV: &str = "“Use Cluster Shared Volumes in a failover cluster”, windowsserverdocs";
const HARDWARE: &str = "“Failover clustering hardware requirements and storage options”, windowsserverdocs";
const POWERSHELL: &str = "windows-powershell-docs, 2012 R2 and 2022";
const MIGRATION: &str = "J. Savill, Mastering Windows Server 2016 Hyper-V, chapter 1; “How does Live Migration work in Windows Server 2008 R2”, Windows IT Pro";
const TROUBLESHOOTING: &str = "“Troubleshoot live migration issues”, SupportArticles-docs";
const PRECOPY: &str = "Clark et al., Live Migration of Virtual Machines, NSDI 2005; the calculation is checked in the model card";
const POLICY: &str = "Win32 Failover Cluster API property pages; Get-ClusterResource samples, windows-powershell-docs 2012 R2; test data of windows_exporter";
const S2D_VOLUMES: &str = "“Plan volumes” and “Create volumes”, windowsserverdocs";
const S2D_TOLERANCE: &str = "“Fault tolerance and storage efficiency”, windowsserverdocs";
const S2D_HARDWARE: &str = "“Storage Spaces Direct hardware requirements”, windowsserverdocs";
const S2D_LABS: &str = "Real output in microsoft/MSLab";
const S2D_STATES: &str = "“Storage Spaces health and operational states”, windowsserverdocs";
const S2D_HEALTH: &str = "“Health Service”, windowsserverdocs";
const S2D_UPKEEP: &str = "“Failover cluster maintenance procedures”, azure-stack-docs";
const TEAMING: &str = "“NIC Teaming”, windowsserverdocs";
const TEAMING_GUIDE: &str = "Microsoft’s NIC Teaming guides for 2012 and 2012 R2";
const SET: &str = "“RDMA and Switch Embedded Teaming”, windowsserverdocs";
const CONVERGED: &str = "The Converged NIC guide, windowsserverdocs";
const MULTICHANNEL: &str = "The pages on SMB Multichannel, windowsserverdocs";
const BANDWIDTH: &str = "The page on cluster-wide bandwidth control for live migration, windowsserverdocs";
// Each course is named after the prefix of its rows in `docs/facts/seeds.md`.
const S1: &str = "Course “Hyper-V R2 cluster with Cluster Shared Volumes”";
const S2: &str = "Course “A home-made cluster”";
const S3: &str = "Course “Pass-through disks and Cluster Shared Volumes”";
const S0: &str = "Course “Guest clusters”";

pub const ALL: &[Rule] = &{
    let mut all = [COMMON[0]; COMMON.len() + replication::RULES.len()];
    let (first, second) = all.split_at_mut(COMMON.len());
    first.copy_from_slice(COMMON);
    second.copy_from_slice(replication::RULES);
    all
};

const COMMON: &[Rule] = &[
    rule(
        "quorum §1",
        "The quorum model determines who votes: the nodes, the nodes and a witness, or a disk alone. A partition keeps running only if it has more than half of the votes.",
        QUORUM,
    ),
    rule(
        "quorum §2",
        "Each node has an assigned vote (0 or 1) and a current vote, which the cluster may remove and restore.",
        QUORUM,
    ),
    rule(
        "quorum §3",
        "Rules R1 to R11 adjust the votes as nodes leave and join, so that only one side can continue.",
        DYNAMIC,
    ),
    rule(
        "quorum §4",
        "The witness is a disk, a file share or a cloud blob. Its vote goes to the side that holds it. A node without the latest configuration may not form the cluster. A failed file share is retried after 15 minutes.",
        QUORUM,
    ),
    rule(
        "quorum §5",
        "A node holds a disk through a persistent reservation. Another node waits before taking the disk over, so that a working owner can defend it. A node that loses the reservation stops writing.",
        DISK,
    ),
    rule(
        "quorum §6",
        "A side with too few votes stops its cluster service. An administrator may force quorum on one side. The other nodes then join that side and adopt its configuration.",
        QUORUM,
    ),
    rule("quorum R1", "A partition keeps running only if it holds more than half of all votes.", QUORUM),
    rule(
        "quorum R2",
        "A partition with a majority removes the votes of nodes that have left, which lowers the total (2012 and later).",
        DYNAMIC,
    ),
    rule("quorum R3", "A node that shuts down cleanly gives up its vote first (2012 and later).", DYNAMIC),
    rule("quorum R4", "A node that joins again gets its vote back (2012 and later).", DYNAMIC),
    rule(
        "quorum R5",
        "The witness votes only if it is reachable and the number of voting nodes is even (2012 R2 and later).",
        DYNAMIC,
    ),
    rule(
        "quorum R6",
        "With a working witness, the total never falls below three, so the last node and the witness still have a majority (2012 R2 and later).",
        "“Behavior of Dynamic Witness on Windows Server 2012 R2 Failover Clustering”, AskCore blog",
    ),
    rule(
        "quorum R7",
        "With an even number of voting nodes and no working witness, one node loses its vote, so that no split is even. LowerQuorumPriorityNodeID chooses that node; otherwise it can be any node (2012 R2 and later). In 2012, this applies only to the last two nodes of a cluster without a witness.",
        "“How Quorum works in Windows Server 2012 R2 Failover Clusters”; “Understanding quorum”, windowsserverdocs",
    ),
    rule(
        "quorum R8",
        "If nodes leave one after another and each step keeps a majority, the cluster can shrink to a single node (2012 and later).",
        DYNAMIC,
    ),
    rule(
        "quorum R9",
        "If more than half of the current votes are lost at the same moment, dynamic quorum cannot help.",
        QUORUM,
    ),
    rule("quorum R10", "A node without an assigned vote takes no part in dynamic quorum.", QUORUM),
    rule(
        "quorum R11",
        "In an even split, the side that owns the core group usually survives, because that side also owns the witness.",
        DYNAMIC,
    ),
    rule(
        "membership §1",
        "The time to detect a lost node is the heartbeat delay times the threshold. Within one subnet, the detection time is 5 s in 2012 R2 and earlier. It is 10 s in 2016, and in a 2012 R2 cluster that has VMs. It is 20 s in 2019 and later. The nodes then need about four seconds to agree on the new membership.",
        TUNING,
    ),
    rule(
        "membership §2",
        "A cluster discovers its networks automatically. Each network is set to carry cluster and client traffic, cluster traffic only, or no cluster traffic. A node stops if it has no network that the cluster may use.",
        EVENTS,
    ),
    rule(
        "membership §3",
        "A node is up, paused (a member that accepts no new roles), joining or down.",
        POWERSHELL,
    ),
    rule(
        "membership §4",
        "When a node stops sending heartbeats, it is removed from the membership (event 1135). Only then do its roles fail over.",
        EVENTS,
    ),
    rule(
        "membership §5",
        "In Windows Server 2016 and later, an unresponsive node with VMs is isolated and keeps its VMs for four minutes. A node that leaves three times within an hour is quarantined for two hours. If the node rejoins with VMs, it is drained first. At most a quarter of the nodes can be in quarantine, or one node in a cluster of two or three.",
        RESILIENCY,
    ),
    rule(
        "membership §6",
        "A drain pauses a node and then moves its roles. A node cannot be stopped if that would lose quorum. An evicted node may be added again after 60 s.",
        "“Configuring How VMs Are Moved when a Node is Drained”, clustering team blog, 2013-03; windows-powershell-docs",
    ),
    rule(
        "membership §7",
        "A cluster has at most 16 nodes in 2008 and 2008 R2, and 64 later.",
        "“Plan for Hyper-V scalability”, windowsserverdocs",
    ),
    rule(
        "migration §1",
        "A live migration prepares the destination, copies the memory while the VM runs, and resends the pages that the VM has changed. It then pauses the VM for the last copy and resumes it on the other host.",
        MIGRATION,
    ),
    rule(
        "migration §2",
        "Source and destination need compatible versions and processors, the same switch names, and storage that both reach. The VM may not use media that only one host has. A saved state cannot move to another processor vendor either.",
        TROUBLESHOOTING,
    ),
    rule(
        "migration §3",
        "Live migration tries the permitted cluster networks in the configured order. In 2012 R2 and later, memory is compressed by default. 2008 R2 moves one VM at a time and refuses a second. In 2012 and later, two VMs move at a time and the others wait. In 2022 and later, the cluster sets the number for all its nodes, and the default is one.",
        "Set-VMHost and Move-VM, windows-powershell-docs; “How many concurrent live migrations”, Windows IT Pro",
    ),
    rule(
        "migration §5",
        "Each pass sends the pages that were written during the previous one. With each pass, the memory left to copy shrinks by the ratio of write rate to send rate. A stop rule decides when to pause the VM.",
        PRECOPY,
    ),
    rule(
        "migration §6",
        "A quick migration saves the VM, moves it and restores it. In 2012 and later, a VM’s storage can be moved while it runs.",
        MIGRATION,
    ),
    rule(
        "migration §7",
        "If a migration fails, the VM stays where it was. Windows logs events 21501 and 21502, and the hypervisor logs its own.",
        TROUBLESHOOTING,
    ),
    rule(
        "storage §1",
        "A host sees a LUN if its initiator reaches a portal, the target admits it, and the array presents the LUN to it. A connection survives a restart only if it is persistent.",
        "“Installing and Configuring Microsoft iSCSI Initiator”, TechNet; windows-powershell-docs",
    ),
    rule(
        "storage §2",
        "A policy spreads I/O over the paths to a LUN. When one path fails, the others carry the I/O. On Fibre Channel, zones decide which ports can reach each other.",
        HARDWARE,
    ),
    rule(
        "storage §3",
        "A clustered disk needs SCSI-3 persistent reservations. Nodes register keys, and one node holds the reservation. A node whose key is preempted may not write.",
        "SPC-4; “SCSI-3 Persistent Reservations in Windows Clustering”",
    ),
    rule(
        "storage §4",
        "A new disk is offline on every host. Bring it online, initialise it and format it on one host only. Two hosts that write to it without a cluster corrupt the file system.",
        "“Introduction to Cluster Shared Volumes”, Windows IT Pro",
    ),
    rule(
        "storage §5",
        "A clustered disk has one owner and moves with all the VMs on it. In 2008 R2 and earlier, every node must see the disk. In later versions one node is enough, and only nodes that see the disk can own it. Maintenance mode takes the VMs on a shared volume offline, but leaves VMs on other disks online.",
        POWERSHELL,
    ),
    rule(
        "storage §6",
        "Every node writes to a shared volume directly, and the coordinator node handles metadata changes. The coordinator also carries the I/O of a node that has lost its path, and all I/O during a backup. The volume uses NTFS, or ReFS in 2012 R2 and later.",
        CSV,
    ),
    rule(
        "storage §7",
        "A pass-through disk must be a cluster disk that is offline on the host and visible to every node. It cannot be a shared volume. The disk belongs to its VM's group, so both are on the same node. If that node loses the disk, the VM and the disk move to a node that can still reach it.",
        S3,
    ),
    rule(
        "storage §8",
        "A VHD holds at most 2,040 GB, a VHDX (2012 and later) 64 TB.",
        "“Plan for Hyper-V scalability”, windowsserverdocs",
    ),
    rule(
        "storage §9",
        "A highly available VM must not use anything that only one host has, such as a DVD in the host's drive.",
        TROUBLESHOOTING,
    ),
    rule(
        "roles §1",
        "A group is the unit of failover, so all its resources move together. The core group contains the cluster name, its IP address and the witness.",
        POWERSHELL,
    ),
    rule(
        "roles §2",
        "A failed resource is restarted on its node once in 15 minutes. After that, the role fails over, at most once for each other node. Then it stays failed for an hour. In 2022 and later, both periods are 10 minutes. A start or stop that takes over 3 minutes counts as a failure. So does a call that takes over 5 minutes. All these values can be changed.",
        POLICY,
    ),
    rule(
        "roles §4",
        "Disks start before VMs, and VMs start in order of priority. In 2012 and later, the cluster saves lower-priority VMs to free memory for a higher-priority VM. The saved VMs start again when there is room.",
        "“Clustered Hyper-V Virtual Machine Prioritization”, Petri",
    ),
    rule(
        "roles §5",
        "A role goes to a possible owner that is up and not paused. Preferred owners come first. Without preferred owners, 2008 and 2008 R2 choose the node with the fewest roles. Later versions choose the one with the most free memory. When the whole cluster starts, a role waits up to two minutes for its node (2012 and later).",
        "“Failover behavior on clusters of three or more nodes” (KB 299631), SupportArticles-docs",
    ),
    rule(
        "roles §6",
        "Roles that share an anti-affinity class name are kept on different nodes if possible. If anti-affinity is enforced or set by an affinity rule, the second role stays offline instead.",
        "“Cluster affinity”, windowsserverdocs; Win32 Failover Cluster API property pages",
    ),
    rule(
        "roles §8",
        "In 2016 and later, a VM whose disk does not answer for a minute is paused (Paused-Critical), and resumes when the disk is back. In earlier versions, or with a pass-through disk, the VM crashes. The cluster restarts a VM whose heartbeat or monitored service fails. In 2012 R2 and later, the cluster moves a VM whose protected network is disconnected. It refuses a live migration to a node where that network has no link or is internal or private.",
        RESILIENCY,
    ),
    rule(
        "events §3",
        "The cluster reports an interface that is unreachable (1126) or failed (1127), and a network that is partitioned (1129) or down (1130).",
        EVENTS,
    ),
    rule(
        "events §5",
        "The cluster reports a shared volume that is paused (5120), redirected (5121, 5136), inaccessible (5142) or failed (5150).",
        EVENTS,
    ),
    rule(
        "validation §3",
        "The storage tests skip disks that are in use. If you select such a disk explicitly, the tests take it offline.",
        POWERSHELL,
    ),
    rule(
        "validation §5",
        "You can create a cluster after a failed validation, but Microsoft does not support it.",
        "“The Microsoft support policy for Windows Server failover clusters” (KB 2775067)",
    ),
    rule(
        "roles §9",
        "In 2016 and later, the cluster live-migrates VMs off a node whose load is above 80 %. It checks every 30 minutes and whenever a node joins.",
        "“Virtual Machine Load Balancing”, windowsserverdocs",
    ),
    rule(
        "roles §10",
        "In 2016 and later, a group set starts 20 seconds after the set that it depends on. The set waits at most 10 minutes for this. When the cluster restarts, roles that were online start again, unless their settings prevent it.",
        "“Failover Clustering Sets for Start Ordering”, clustering team blog, 2016-10",
    ),
    rule(
        "roles §11",
        "A role that is set to fail back returns to a preferred owner when that node is back, or when its failback window opens.",
        "Win32 Failover Cluster API property pages",
    ),
    rule(
        "roles §12",
        "Removing a role leaves its VM on its node and its disks in Available Storage. A node that was off when it was evicted keeps its configuration until Clear-ClusterNode deletes it.",
        "windows-powershell-docs 2025; “Troubleshooting Hyper-V cluster node replacement”, Altaro",
    ),
    rule(
        "sites §1",
        "In 2016 and later, nodes can be placed in sites, racks and chassis. A role fails over within its site first. The preferred site gets the roles when the cluster starts, and wins a tie of votes.",
        "“Site-aware Failover Clusters in Windows Server 2016”, clustering team blog; “Fault domain awareness”, windowsserverdocs",
    ),
    rule(
        "memory §1",
        "A VM with dynamic memory starts with its startup memory and grows on demand. A live migration needs room for the VM's current memory.",
        "Set-VMMemory, windows-powershell-docs; the need for room follows from how a live migration begins",
    ),
    rule(
        "memory §2",
        "While a VM runs, dynamic memory cannot be switched on or off. The minimum can only be lowered, and the maximum only raised. Static memory can be resized in 2016 and later.",
        "“Dynamic Memory Settings”, xuelan2.blogspot.com; IT Pro Today, 2016-04-13",
    ),
    rule(
        "hyper-v §1",
        "A VM cannot start on, or move to, a host that has fewer logical processors than the VM has virtual ones.",
        "The error of Start-VM in canonical/multipass, issue 3352",
    ),
    rule(
        "hyper-v §2",
        "By default, a VM outside a cluster is saved when its host shuts down, and starts with its host if it was running before.",
        "Microsoft's archived blog taylorb, 2008-06-14",
    ),
    rule(
        "hyper-v §6",
        "A host reserves part of its memory for Windows, and VMs cannot use that part. The lab reserves 2 GB unless you set another size.",
        "AskCore Japan blog on the host reserve of Hyper-V, a summary of KB2962295",
    ),
    rule(
        "hyper-v §7",
        "Without the Shutdown integration service, the host cannot shut a guest down cleanly. Without the Heartbeat service, the host cannot tell whether the guest works.",
        "“Hyper-V Integration Services”, Virtualization-Documentation",
    ),
    rule(
        "space §1",
        "Dynamic disks and the files of checkpoints grow as the guest writes. In 2012 R2 and earlier, Hyper-V warns below 2 GB of free space and pauses all such VMs below 200 MB. In 2016 and later, Hyper-V pauses only a VM whose write fails. A VM that is being backed up cannot be moved.",
        "B. Armstrong on Paused-Critical, 2009-04-22; the blog of Microsoft's support in Japan, 2020-12-14; Hyper-V troubleshooting guidance, SupportArticles-docs",
    ),
    rule(
        "space §2",
        "Renaming the folder of a shared volume changes its path on every node. The lab allows this only while nothing uses the volume.",
        "Assumed from public build scripts",
    ),
    rule(
        "letters §1",
        "Hyper-V identifies a pass-through disk by its number and a file by its drive letter. Disk numbers can change at a restart, and a letter may be in use on another node.",
        "ceph/ceph, pull request 43079; FailoverClusterDsc, issue 199, which does not establish the cause",
    ),
    rule(
        "directory §1",
        "The cluster name needs its computer object and its DNS record, but roles keep running without them. After the object is restored, the name must be repaired. In 2008 R2 and earlier, a cluster does not start without a domain controller.",
        "KB 950805, SupportArticles-docs; “Cluster Shared Volumes without Active Directory”, workinghardinit",
    ),
    rule(
        "directory §2",
        "Kerberos accepts clocks that differ by up to five minutes. For a live migration outside a cluster, you must sign in on the source or use Kerberos with constrained delegation. In 2025 Credential Guard rules out CredSSP.",
        "“Set up hosts for live migration without Failover Clustering”, windowsserverdocs",
    ),
    rule(
        "changes §2",
        "The cluster’s computer object needs the right to write on the witness share. Without it, the witness fails with event 1564 and error 5.",
        "Microsoft’s guide to troubleshooting the witness resource, SupportArticles-docs",
    ),
    rule(
        "changes §3",
        "An address that another computer uses does not come online, with event 1049. The name that depends on it stays offline.",
        "Microsoft’s guide to an IP address that cannot be brought online, SupportArticles-docs",
    ),
    rule(
        "changes §4",
        "VMs log on as a service. If a policy removes that right, they neither start on the host nor move to it, with error 0x80070569.",
        "KB 2779204, SupportArticles-docs",
    ),
    rule(
        "changes §5",
        "Each VM has an account of its own, which needs access to its virtual disks. Without it, a start fails with error 0x80070005.",
        "KB 2249906, SupportArticles-docs",
    ),
    rule(
        "updating §1",
        "Cluster-Aware Updating drains, patches, restarts and resumes one node at a time. A node that is down, cannot be drained or does not come back within 15 minutes counts as failed. The run stops when more than MaxFailedNodes have failed. The default is about a third of the nodes.",
        "“Cluster-Aware Updating overview” and “advanced options”, windowsserverdocs",
    ),
    rule(
        "updating §2",
        "The self-updating role starts scheduled updating runs while it is online. When its own node is updated, the role moves to another node and continues.",
        "“Cluster-Aware Updating overview”, windowsserverdocs; Add-CauClusterRole, windows-powershell-docs",
    ),
    rule(
        "upgrade §6",
        "A VM's generation never changes. Its configuration version changes only when you upgrade it while the VM is off. 2022 and 2025 support version 8.0 and later.",
        "“Upgrade virtual machine version in Hyper-V”, windowsserverdocs",
    ),
    rule(
        "upgrade §1",
        "A cluster running 2012 R2 or later is upgraded node by node, so two versions run together for a while. Raising the functional level enables the new features and cannot be undone.",
        "“Cluster Operating System Rolling Upgrade”, windowsserverdocs",
    ),
    rule(
        "upgrade §5",
        "A storage pool is upgraded separately from its cluster, with Update-StoragePool. Until then, the pool works but lacks the new features.",
        "Update-StoragePool, windows-powershell-docs",
    ),
    rule(
        "powershell §1",
        "Each wizard step has an equivalent cmdlet. A role or feature may need a restart before it works.",
        POWERSHELL,
    ),
    rule("powershell §3", "The cmdlets return the same results and errors as in Windows.", POWERSHELL),
    rule(
        "guest-clusters §1",
        "A host cluster restarts VMs. Only a cluster inside the VMs keeps a service up through a guest crash, a restart for patches or a failure of the application.",
        S0,
    ),
    rule(
        "guest-clusters §2",
        "Heartbeats between guests on different hosts need an external virtual switch. On clustered 2012 hosts the performance filter must be unbound too.",
        "“Guest cluster nodes in Hyper-V may not be able to create or join” (KB 2872325), SupportArticles-docs",
    ),
    rule(
        "guest-clusters §4",
        "Guests can share a VHDX (2012 R2 and later) or a VHD Set (2016 and later). The file must be on a Cluster Shared Volume or an SMB 3.0 share. Only a VHD Set can be resized while in use.",
        "“Create Hyper-V VHD Set files”, windowsserverdocs; J. Savill, Mastering Windows Server 2016 Hyper-V, chapter 4",
    ),
    rule(
        "guest-clusters §5",
        "A guest sends no heartbeats while its VM is paused. If the pause is longer than the guest cluster's heartbeat timeout, the member is removed. Raise SameSubnetThreshold in the guest cluster to about 20.",
        "“Using Guest Clustering for High Availability” (dn440540), TechNet",
    ),
    rule(
        "guest-clusters §7",
        "Network Load Balancing supports up to 32 members and uses no shared storage. It spreads the clients of a lost member over the others within 10 seconds.",
        "“Network Load Balancing”, windowsserverdocs",
    ),
    rule(
        "cloudstack §5",
        "Each host reports the power state of its VMs once a minute. The database follows these reports, unless a job is working on the VM.",
        CLOUDSTACK,
    ),
    rule(
        "cloudstack §6",
        "On Hyper-V, CloudStack leaves restarts to the failover cluster. A start that fails is tried on another host. The lock on the disk file prevents a second copy of a VM.",
        CLOUDSTACK,
    ),
    rule(
        "cloudstack §8",
        "First join the hosts to their failover cluster and install the agent. Then add the zone, pod, cluster, hosts, primary and secondary storage, offerings and instances.",
        CLOUDSTACK,
    ),
    rule(
        "cloudstack §10",
        "A scheduled task on each host writes a heartbeat file. When a host has not responded for 150 seconds, another host reads that file. If the file is more than 3 minutes old, the unresponsive host is marked Down. If no other host is up, it is marked Alert after 30 minutes. If vm.ha.enabled is false, it is marked Alert at once.",
        CLOUDSTACK,
    ),
    rule(
        "s2d §2",
        "Storage Spaces Direct was introduced in 2016, nested volumes in 2019, and thin volumes in 2025.",
        S2D_VOLUMES,
    ),
    rule(
        "s2d §3",
        "A two-way mirror needs two fault domains, a three-way mirror three, dual parity four, and a nested volume exactly two.",
        S2D_TOLERANCE,
    ),
    rule(
        "s2d D1",
        "Storage Spaces Direct needs 2 to 16 nodes with the Datacenter edition. The witness cannot be a disk.",
        S2D_HARDWARE,
    ),
    rule(
        "s2d D2",
        "Each node needs four empty local capacity drives, or two if it is a VM. A cache needs two more drives.",
        S2D_HARDWARE,
    ),
    rule(
        "s2d D3",
        "A node holds up to 400 TB, and a pool up to 4 PB. In 2016 the limits are 100 TB and 1 PB.",
        S2D_HARDWARE,
    ),
    rule(
        "s2d D7",
        "When a cache drive is lost, the drives bound to it are unavailable until they are rebound and repaired.",
        "“Understanding the storage pool cache”, windowsserverdocs",
    ),
    rule(
        "s2d V1",
        "Enabling Storage Spaces Direct creates one pool, its cache and its tier templates.",
        "“Deploy Storage Spaces Direct”, windowsserverdocs",
    ),
    rule(
        "s2d V2",
        "New-Volume creates the virtual disk, its file system and the shared volume.",
        S2D_VOLUMES,
    ),
    rule(
        "s2d V3",
        "A volume spreads evenly over the capacity drives, with its copies in different fault domains.",
        S2D_LABS,
    ),
    rule(
        "s2d V4",
        "The fault domain is the node, or the rack if racks were defined before Storage Spaces Direct was enabled.",
        S2D_LABS,
    ),
    rule("s2d V5", "A stripe needs a different drive for each column of each copy.", S2D_LABS),
    rule("s2d V6", "A fixed volume must fit into the pool with all its copies.", S2D_VOLUMES),
    rule("s2d V12", "The pool's tier templates depend on its drive types and the number of nodes.", S2D_LABS),
    rule(
        "s2d R11",
        "Resiliency depends on how many fault domains are affected. A stale copy counts as lost.",
        S2D_TOLERANCE,
    ),
    rule(
        "s2d P3",
        "The pool needs more than half of its drive votes. If the drive votes are tied, the cluster's quorum decides. With four nodes or racks, this needs a witness. The total never shrinks. With two nodes or racks, the lab assumes that one drive is enough.",
        "“Understanding cluster and pool quorum”, windowsserverdocs",
    ),
    rule("s2d P5", "Without pool quorum, all volumes are detached.", S2D_STATES),
    rule("s2d S3", "CannotPoolReason says why a drive cannot join the pool.", S2D_STATES),
    rule(
        "s2d S6",
        "A pool is read-only if it has no quorum, or if an administrator has set it so.",
        S2D_STATES,
    ),
    rule(
        "s2d J1",
        "A drive is retired when its media fail, or after 15 minutes without contact.",
        S2D_HEALTH,
    ),
    rule(
        "s2d J3",
        "The copies of a retired drive are rebuilt in free space. Without a suitable drive, the repair is suspended.",
        S2D_HEALTH,
    ),
    rule(
        "s2d M1",
        "Service one node at a time, and wait for the repair before you start on the next node.",
        S2D_UPKEEP,
    ),
    rule(
        "s2d M2",
        "In 2022 and later, a drain also puts the node’s drives into maintenance mode.",
        S2D_UPKEEP,
    ),
    rule("s2d M3", "A drain is refused while any volume is not healthy.", S2D_UPKEEP),
    rule(
        "s2d M4",
        "A drive cannot enter storage maintenance mode if it holds the last copy of any data.",
        POWERSHELL,
    ),
    rule(
        "s2d M7",
        "A node’s data is moved off only if the other nodes have enough space and fault domains.",
        "“Removing servers in Storage Spaces Direct”, windowsserverdocs",
    ),
    rule(
        "s2d M8",
        "Retire a drive and wait for the repair before removing it. Remove the volumes before the pool.",
        S2D_LABS,
    ),
    rule("s2d C5", "A virtual disk can grow, but not shrink.", POWERSHELL),
    rule(
        "networks T1",
        "An LBFO team joins 1 to 32 adapters. In the modes Static and Lacp, all of them must be on one physical switch.",
        TEAMING,
    ),
    rule(
        "networks T2",
        "An LBFO team balances by a hash, by Hyper-V port or, in 2012 R2 and later, dynamically.",
        TEAMING_GUIDE,
    ),
    rule(
        "networks T3",
        "A switch-independent LBFO team may have one standby member. Failback takes 30 s. The last member cannot be removed.",
        "Microsoft’s NIC Teaming guides and its Japanese support blog, 2021-04; windows-powershell-docs",
    ),
    rule(
        "networks T4",
        "In 2016 and later, a virtual switch can team 1 to 8 adapters of the same kind. Such a team is switch-independent, has no standby, and balances dynamically or by Hyper-V port.",
        SET,
    ),
    rule(
        "networks T5",
        "One connection uses one member of a team. With HyperVPort, all traffic of a virtual adapter uses one member.",
        TEAMING,
    ),
    rule(
        "networks T6",
        "When a link drops, its traffic moves to the other members. The lab assumes that this takes no time, and that only the state of the link counts.",
        TEAMING,
    ),
    rule(
        "networks T7",
        "A virtual switch can be bound to an LBFO team up to 2019. In 2022 this needs -AllowNetLbfoTeams, and in 2025 it is not allowed.",
        "Microsoft’s list of deprecated features; reports 139 and 302 of the eryph project on GitHub",
    ),
    rule(
        "networks T8",
        "A member must be a physical adapter that no other team or virtual switch uses. The lab assumes that Windows refuses any other adapter.",
        SET,
    ),
    rule(
        "networks A1",
        "An external switch gives the host a virtual adapter, unless you turn that off. Its speed is the combined speed of the team’s members.",
        CONVERGED,
    ),
    rule(
        "networks A2",
        "A virtual adapter may be assigned to any member. In an embedded team, a team mapping chooses the member.",
        CONVERGED,
    ),
    rule(
        "networks A3",
        "Two adapters reach each other only in the same VLAN, and only if both switch ports carry it.",
        CONVERGED,
    ),
    rule(
        "networks A4",
        "A port's link stays up even if the port does not carry the required VLAN. As a result, the team does not fail over, a live migration succeeds, and a protected network does not move the VM.",
        "Derived from networks A3 and T6",
    ),
    rule(
        "networks A5",
        "The cluster has one network for each subnet. The cluster sees the adapters that have an address, not the members of a team. Before 2016, the cluster uses only a node’s first adapter in each subnet.",
        MULTICHANNEL,
    ),
    rule(
        "networks A6",
        "An interface is Failed if the cluster knows that the fault lies in that interface. Otherwise an interface that cannot reach the others is Unreachable. Windows may show its adapter as Up in both cases.",
        "Win32 Failover Cluster API enumerations",
    ),
    rule(
        "networks A7",
        "If jumbo frames are set on only a part of the path, pings work and live migrations fail. The lab assumes that every frame that is too large is lost.",
        "A case on the blog Working Hard In IT",
    ),
    rule(
        "networks B1",
        "A virtual switch's minimum bandwidth mode (weight, absolute or none) is fixed when the switch is created.",
        POWERSHELL,
    ),
    rule(
        "networks B2",
        "Weights range from 1 to 100. On a saturated port, each adapter is guaranteed a share in proportion to its weight. Adapters without a weight share the default flow.",
        POWERSHELL,
    ),
    rule(
        "networks B3",
        "MaximumBandwidth, in bits per second, caps a virtual adapter even on an idle link.",
        POWERSHELL,
    ),
    rule(
        "networks B4",
        "SMB Multichannel uses all the fastest adapters at once. A transfer continues as long as one path is left.",
        MULTICHANNEL,
    ),
    rule(
        "networks B5",
        "An SMB bandwidth limit needs the feature FS-SMBBW and is at least 1 MB per second. The limit applies only to live migrations that use SMB.",
        POWERSHELL,
    ),
    rule(
        "networks B6",
        "In 2022 and later, with FS-SMBBW, the cluster by default limits live migration over SMB to a quarter of a node’s bandwidth.",
        BANDWIDTH,
    ),
    rule(
        "networks B7",
        "A live migration without a limit saturates its ports, and delays the storage traffic on them. The lab assumes that they share a port fairly.",
        BANDWIDTH,
    ),
    rule("S0-02", "When a host fails without warning, its VMs stop with it.", S0),
    rule("S0-23", "A virtual Fibre Channel port needs a host bus adapter that supports NPIV.", S0),
    rule("S0-24", "A VM has at most four virtual host bus adapters.", S0),
    rule("S1-05", "A 2008 R2 cluster has at most 16 servers.", S1),
    rule(
        "S1-07",
        "All servers in a cluster run the same version of Windows. In 2012 R2 and later, the next version may join during an upgrade.",
        S1,
    ),
    rule(
        "S1-08",
        "In 2008 R2, clustering needs Enterprise, Datacenter or Hyper-V Server. In 2012 and later, Standard includes it too.",
        S1,
    ),
    rule(
        "S1-11",
        "Without shared volumes the disk is the unit of failover: all VMs on it move together.",
        S1,
    ),
    rule("S1-17", "In 2008 R2 a shared volume is for Hyper-V only.", S1),
    rule("S1-18", "In 2008 R2, only the coordinator node can open the folder of a shared volume.", S1),
    rule("S1-21", "The memory is copied while the VM runs, and the VM's writes are tracked.", S1),
    rule("S1-22", "Changed pages are copied again, pass after pass, until little is left.", S1),
    rule(
        "S1-23",
        "The VM pauses for the last copy, and resumes on the other host a fraction of a second later.",
        S1,
    ),
    rule(
        "S1-25",
        "Only a planned migration keeps a VM running. If its host crashes, the VM restarts on another host.",
        S1,
    ),
    rule("S1-27", "Each host has one adapter per purpose: public, iSCSI, heartbeat, management.", S1),
    rule("S1-31", "Hyper-V is a Windows role and needs a restart.", S1),
    rule("S1-33", "The virtual switch needs the same name on both hosts, or the move fails.", S1),
    rule("S1-34", "A cluster LUN is presented to all the cluster's hosts.", S1),
    rule("S1-35", "A host sees the disks only after its initiator has connected to the target.", S1),
    rule("S1-36", "Disks are brought online, partitioned and formatted on the first host.", S1),
    rule("S1-38", "On the second host the disks are not touched.", S1),
    rule("S1-39", "Failover Clustering is a Windows feature and is installed on each node.", S1),
    rule("S1-43", "To create a cluster, specify its nodes, a name and an IP address.", S1),
    rule("S1-46", "In 2008 R2 you must enable shared volumes before you create the first.", S1),
    rule("S1-47", "To enable shared volumes, you confirm that they are for Hyper-V only.", S1),
    rule("S1-49", "Only a cluster disk can become a shared volume.", S1),
    rule("S1-50", "A shared volume is a folder below C:\\ClusterStorage on every node.", S1),
    rule(
        "S1-51",
        "Every node shows the folder of a shared volume. In 2008 R2, Explorer can open it only on the coordinator.",
        S1,
    ),
    rule("S1-53", "To be moved, a VM needs its files on a shared volume.", S1),
    rule("S1-54", "A VM is shut down before it is made highly available.", S1),
    rule("S1-55", "The cluster starts and stops a highly available VM.", S1),
    rule(
        "S1-57",
        "An adapter that carries a migration needs Client for Microsoft Networks and File and Printer Sharing.",
        S1,
    ),
    rule("S2-04", "The hosts of virtual machines need hardware virtualisation.", S2),
    rule("S2-06", "2008 R2 needs a 64-bit processor.", S2),
    rule("S2-09", "A third computer can provide the storage by presenting its disks as iSCSI targets.", S2),
    rule("S2-14", "Remote administration is allowed on the nodes.", S2),
    rule("S2-15", "Allow remote administration before the nodes join the domain.", S2),
    rule(
        "S2-16",
        "The nodes of a cluster are in one domain. In 2016 and later, they may all be in a workgroup instead, where live migration needs 2025.",
        S2,
    ),
    rule("S2-21", "The target software needs a licence, which is sent by email.", S2),
    rule("S2-22", "The firewall must allow the target’s ports 3260 and 3261.", S2),
    rule("S2-23", "The target’s console connects to the local computer.", S2),
    rule("S2-24", "You cannot create a target without the licence.", S2),
    rule(
        "S2-26",
        "A cluster's target must allow several connections at once, or the second node is locked out.",
        S2,
    ),
    rule("S2-27", "A data cache is optional, and speeds up slow disks.", S2),
    rule("S2-30", "An initiator lists the targets of a portal that it can reach.", S2),
    rule("S3-13", "A guest with its own initiator keeps its storage paths when the VM moves.", S3),
    rule("S3-14", "On Fibre Channel, a guest needs NPIV to keep its own paths when it moves.", S3),
    rule("S3-16", "A thin LUN can be larger than its pool, because only written blocks take space.", S3),
    rule("S3-19", "A cluster disk needs SCSI-3 persistent reservations.", S3),
    rule(
        "S3-20",
        "A generation 1 VM boots from virtual IDE only. A generation 2 VM boots from virtual SCSI.",
        S3,
    ),
    rule("S3-21", "The boot disk of a generation 1 VM must be smaller than 2,047.5 GB.", S3),
    rule("S3-22", "Persistent reservations are switched on when a LUN is created.", S3),
    rule("S3-25", "A new LUN appears after a rescan.", S3),
    rule("S3-26", "Every host must rescan.", S3),
    rule("S3-28", "A disk is offline on the host before it is passed through.", S3),
    rule("S3-36", "Hyper-V offers only the offline disks of the VM’s current host.", S3),
    rule("S3-37", "The cluster reads the settings of a VM and works out what it depends on.", S3),
    rule(
        "S3-38",
        "If a pass-through disk is set up in another order, the refresh of the VM’s configuration fails.",
        S3,
    ),
    rule("S3-40", "The operating system is installed from a DVD in the host.", S3),
    rule("S3-41", "The installation creates the partitions on a pass-through disk.", S3),
    rule("S3-42", "After the installation, refresh the disk so that the cluster knows its new volumes.", S3),
    rule("S3-43", "Windows 7 and 2008 R2 create a small partition in addition to C:.", S3),
    rule("S3-44", "The paths of volumes must be valid on every node, or the VM does not move.", S3),
    rule("S3-48", "The cluster sets a VM's dependencies automatically.", S3),
    rule(
        "S3-50",
        "A DVD in a VM’s drive is not cluster storage, so the refresh of its configuration fails.",
        S3,
    ),
    rule("S3-51", "The refresh succeeds once the DVD is removed.", S3),
    rule("S3-59", "A full format of a thin LUN allocates its entire size in the pool.", S3),
];

#[cfg(test)]
mod tests;

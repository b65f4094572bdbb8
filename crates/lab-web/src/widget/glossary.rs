//! Technical terms, each explained in a sentence for newcomers.

/// A word and what it means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Term {
    /// The word as the field uses it.
    pub word: &'static str,
    pub definition: &'static str,
}

macro_rules! terms {
    ($($name:ident = $word:literal, $definition:literal;)*) => {
        $(#[doc = $definition] pub(crate) const $name: Term = Term { word: $word, definition: $definition };)*
        pub(crate) const ALL: &[Term] = &[$($name),*];
    };
}

terms! {
    VM = "VM", "Virtual machine: a whole computer that runs as a program on a host. It has its own memory and its own disks.";
    CLUSTER = "Cluster", "Several servers that monitor each other and take over each other's work.";
    ARRAY = "Array", "A box of disks that several hosts can use.";
    SWITCH = "Virtual switch", "Connects the VMs of a host to each other and, if it is external, to a real network.";
    GUEST_CLUSTER = "Guest cluster", "A cluster whose nodes are VMs. It protects a service inside them.";
    BALANCING = "Load balancing", "Several VMs run the same service at once, and each serves some of the clients.";
    ANTI_AFFINITY = "Anti-affinity", "A rule that keeps certain VMs on different hosts.";
    PREFERRED = "Preferred owner", "A node that the cluster tries first for a role.";
    HOST = "Host", "A physical server that runs VMs.";
    NODE = "Node", "A host that is a member of the cluster.";
    ROLE = "Role", "A VM or service that the cluster keeps running, together with the disks and addresses it needs.";
    POOL = "Pool", "Drives combined into one store that provides the space for disks and volumes.";
    MIRROR = "Mirror", "Keeps two or three whole copies of the data on different drives.";
    PARITY = "Parity", "Extra data from which lost data can be computed. It takes less space than a copy, but writing is slower.";
    TEAM = "Team", "Several network adapters of a host that work as one. If one fails, the others carry its traffic.";
    VLAN = "VLAN", "A numbered network that shares cables and switches with others, but is isolated from them.";
    SMB = "SMB", "The Windows file-sharing protocol. Nodes also use it for storage traffic and live migration.";
    ISCSI = "iSCSI", "A way to use the disks of an array over an ordinary network.";
    MASKING = "Masking", "The array's list of which hosts may see a LUN.";
    CHAP = "CHAP", "A password check when a host connects to an iSCSI target.";
    STEPPING = "Stepping", "The revision of a processor model.";
    QUORUM = "Quorum", "More than half of the votes. Only nodes that hold this majority may run the cluster, so two parts never run at once.";
    QUORATE = "Quorate", "More than half of the votes are present: the cluster service may run roles.";
    FORCED = "Forced quorum", "An administrator started the cluster on these nodes although they have too few votes.";
    WITNESS = "Witness", "An extra vote that breaks ties. With a witness, one of two nodes can keep the cluster running.";
    ASSIGNED = "Assigned vote", "The vote that the administrator configures for a node: one or none.";
    CURRENT = "Current vote", "Whether a node's vote counts now. The cluster can remove and restore votes.";
    DYNAMIC = "Dynamic quorum", "The cluster removes the votes of nodes that have left, so that the remaining nodes can keep running.";
    HEARTBEAT = "Heartbeat", "A short message that nodes send each other about once a second. If too many are missing, the cluster treats the node as failed.";
    PARTITION = "Partition", "The network splits the nodes into groups that cannot reach each other. Only a group with enough votes keeps running.";
    SPLIT_BRAIN = "Split brain", "Two groups of nodes run the same role at once and damage its data. Quorum prevents this.";
    ISOLATED = "Isolated", "The node has lost contact with the cluster. Its VMs stay on it for a while, in case it comes back.";
    QUARANTINED = "Quarantined", "The node left the cluster too often in a short time, and is not allowed to rejoin for a while.";
    DRAIN = "Drain", "Moving all roles off a node as it is paused, so that it can be serviced.";
    FAILOVER = "Failover", "When a role's owner fails, another node restarts the role.";
    FAILBACK = "Failback", "A role moves back to its preferred owner when that node returns.";
    OWNERS = "Possible owners", "The only nodes that may run a role. If all of them are down, the role stays offline.";
    CSV = "Cluster Shared Volume", "CSV: a volume that all nodes can write to at the same time, in the same folder on each node.";
    COORDINATOR = "Coordinator node", "The node that owns a shared volume's disk and makes all changes to file names and sizes on it.";
    DIRECT_IO = "Direct I/O", "A node reads and writes a shared volume over its own path to the disk.";
    REDIRECTED_IO = "Redirected I/O", "A node sends its shared volume I/O over the network to the coordinator, which has a path to the disk.";
    LUN = "LUN", "Logical unit number: a disk that an array presents to hosts.";
    RESERVATION = "Persistent reservation", "An entry on the disk that controls which hosts may write to it. It survives a host restart.";
    KEY = "Registration key", "A value that a host registers with a disk to take part in the disk's reservation. Removing the key locks the host out.";
    ALUA = "ALUA", "The array tells the hosts which paths to a disk are fast and which are slower.";
    MPIO = "Multipath I/O", "MPIO: the host sees several paths to a disk as one disk, and switches paths when one fails.";
    TARGET = "Target", "The part of an iSCSI array that hosts connect to in order to use its LUNs.";
    INITIATOR = "Initiator", "The part of a host that connects to an iSCSI target.";
    PORTAL = "Portal", "An array address at which hosts log in to a target.";
    NPIV = "NPIV", "One Fibre Channel port has several names, so that a guest can have its own port.";
    PASS_THROUGH = "Pass-through disk", "A whole disk attached to one VM. It has no folder, and only one host can use it at a time.";
    LIVE = "Live migration", "A VM moves to another host while it runs. Users are cut off only for a moment at the end.";
    QUICK = "Quick migration", "A VM is saved to disk and restored on another node. Users are cut off for the whole time.";
    STORAGE_MIGRATION = "Storage migration", "A VM's disks move to another location while it keeps running on the same host.";
    PASS = "Pass", "One round of copying. It sends the memory that the VM changed during the previous round.";
    DIRTY_PAGE = "Dirty page", "A piece of memory that the VM changed after it was sent. It must be sent again.";
    WORKING_SET = "Working set", "The part of its memory that the VM changes again and again.";
    BROWNOUT = "Brownout", "The period in which memory is copied while the VM runs, more slowly than usual.";
    BLACKOUT = "Blackout", "The pause at the end of a live migration. Users are cut off while the remaining memory is sent and the VM resumes on the other host.";
    DETECTION = "Detection", "The time from a failure until the cluster notices it.";
    TCP_WINDOW = "TCP window", "How much data a sender may send before it needs an acknowledgement. This limits speed over long distances.";
}

/// All terms in alphabetical order.
pub(crate) fn by_word() -> impl Iterator<Item = &'static Term> {
    let mut all: Vec<&Term> = Vec::new();
    for term in ALL {
        all.insert(all.partition_point(|other| other.word.to_lowercase() < term.word.to_lowercase()), term);
    }
    all.into_iter()
}

/// What the name of a property means.
pub(crate) fn of_property(name: &str) -> Option<&'static str> {
    Some(match name {
        "Nodes" => "Hosts that are members of the cluster.",
        "Witness" => WITNESS.definition,
        "Votes" => "The nodes and the witness whose votes decide whether the cluster keeps running.",
        "Quorate" => QUORATE.definition,
        "Node" => "The node's ID and the state of its cluster service.",
        "Free" => "Memory that is not assigned to a VM.",
        "Memory writes" => {
            "How much memory the VM changes each second, and in how large an area. A live migration must send the changed memory again."
        }
        "Files" => "The folder with the VM's configuration and disks.",
        "Clustered" => "Highly available: the cluster restarts the VM on another node if its host fails.",
        "DVD" => "A DVD or image on one host. The VM cannot move while it is inserted.",
        "Port VLANs" => {
            "The VLANs that its port on the physical switch carries. Untagged frames always pass."
        }
        "Member" => "The team member on which the adapter now receives traffic.",
        "Weight" => {
            "An adapter's share of a saturated port is its weight divided by the total weight of all senders."
        }
        "Default flow" => "All adapters without their own minimum, usually the VMs.",
        "Pool" => "The capacity of the array.",
        "Allocated" => "How much of the pool is in use or reserved.",
        "LUNs" => "Disks that the array presents to hosts.",
        "Use" => "What the cluster does with the disk.",
        "Used for" => "The traffic that this network carries.",
        "Folder" => "The folder of the shared volume. It is the same on every node.",
        "Owner" => "The node that owns the disk. For a shared volume, this is the coordinator.",
        "Data at risk" => "The writes that no second copy has yet. They are lost if this site fails now.",
        "Lost data" => "The writes that had not reached the second copy at the last failover.",
        "Round trip" => "The time for a message to reach the other site, and for the answer to return.",
        "Reached by" => "Hosts that have a working path to the disk.",
        _ => return None,
    })
}

/// Terms with a word that starts with the typed text. Needs at least three letters.
pub(crate) fn find(typed: &str) -> impl Iterator<Item = &'static Term> {
    let typed = typed.trim().to_lowercase();
    ALL.iter().filter(move |term| {
        let word = term.word.to_lowercase();
        let is_short =
            term.definition.split_once(": ").is_some_and(|(short, _)| short.to_lowercase() == typed);
        word == typed
            || typed.len() >= 3
                && (is_short || word.starts_with(&typed) || word.contains(&format!(" {typed}")))
    })
}

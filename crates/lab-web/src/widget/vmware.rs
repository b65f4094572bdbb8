//! The words of VMware vSphere: what each is called here, and what differs.

use super::glossary::Term;

/// No term has more.
const MOST_WORDS: usize = 3;

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Equivalent {
    pub(crate) term: Term,
    /// Synonyms, in lower case and without hyphens.
    also: &'static [&'static str],
    /// A piece of the label of each of our commands that stands for it, in lower case.
    pub(crate) ours: &'static [&'static str],
}

macro_rules! equivalents {
    ($($word:literal, $also:expr, $ours:expr, $definition:literal;)*) => {
        /// In alphabetical order.
        pub(crate) const ALL: &[Equivalent] =
            &[$(Equivalent { term: Term { word: $word, definition: $definition }, also: &$also, ours: &$ours }),*];
    };
}

equivalents! {
    "Admission control", ["failover capacity"], ["weak points", "show: placement"],
        "A failover cluster has no admission control, so it lets you fill every host. Reserve memory for failover yourself, and give important VMs a high priority.";
    "Affinity rule", ["anti affinity", "drs rule", "vm host rule"], ["change role settings", "show: placement"],
        "Anti-affinity keeps VMs apart, but is only a preference unless you enforce it. Preferred owners are like a 'should' rule for hosts, and possible owners like a 'must' rule.";
    "Datastore", ["vmfs"], ["cluster shared volume", "show: storage"],
        "Cluster Shared Volume (CSV). Unlike VMFS, it has a coordinator node. A host that loses its storage paths can keep working through that node.";
    "Datastore heartbeat", ["datastore heartbeating"], ["show: quorum", "configure the quorum"],
        "A failover cluster has no equivalent. When nodes lose contact, votes decide which side keeps running, and a witness breaks a tie.";
    "DRS", ["distributed resource scheduler"], ["set the balancer", "show: placement"],
        "The balancer, in Windows Server 2016 and later, is simpler. By default, the balancer moves VMs off nodes that are over 80% loaded. It checks when a node joins and every 30 minutes.";
    "ESXi", ["esx"], ["new host"],
        "A Hyper-V host. Hyper-V is installed as a role of Windows Server, and a host in a cluster is called a node.";
    "EVC", ["enhanced vmotion compatibility"], ["show: console"],
        "Processor compatibility mode. You set it per VM, not per cluster, by running Set-VMProcessor while the VM is off.";
    "Fault Tolerance", ["ft"], ["create a guest cluster"],
        "Hyper-V cannot run a second copy of a VM in lockstep. The closest equivalent is a guest cluster, which moves the service to a VM that is already running.";
    "HA", ["vsphere ha", "high availability"], ["virtual machine highly available"],
        "Failover. It protects only the VMs that you have made highly available, and only while the cluster has quorum.";
    "Isolation response", ["host isolation"], ["show: quorum"],
        "Quorum decides: nodes without a majority of the votes give up their roles. In 2016 and later, the cluster first waits 4 minutes for an isolated node.";
    "Maintenance mode", [], [", drain roles"],
        "Pause a node and drain its roles. Pausing a node without a drain leaves its VMs there. Resume ends the pause.";
    "Port group", ["portgroup", "vswitch"], ["new virtual switch"],
        "Hyper-V has no port groups. A VM connects straight to a virtual switch, which needs the same name on every host, and its VLAN is set on its own adapter.";
    "RDM", ["raw device mapping"], ["pass-through"],
        "Pass-through disk. It has no mapping file: the LUN is offline on the host, and is attached to the VM itself.";
    "Restart priority", [], ["change role settings"],
        "The priority of a role: High, Medium, Low or No Auto Start. It also decides which VMs are preempted when memory is short.";
    "Snapshot", [], ["checkpoint"],
        "Checkpoint. The VM's changes go into an AVHDX file, which is merged when you delete the checkpoint.";
    "Storage vMotion", ["svmotion"], ["show: console"],
        "Storage migration, in Windows Server 2012 and later. In the console, use Move-VMStorage.";
    "Update Manager", ["lifecycle manager", "vum", "vlcm"], ["updating run"],
        "Cluster-Aware Updating. It drains, updates and resumes one node after another.";
    "vCenter", ["vsphere client"], ["show: manager"],
        "A failover cluster needs no management server: the nodes hold its configuration, and Failover Cluster Manager connects to them. The closest product is System Center Virtual Machine Manager.";
    "VMDK", [], ["new virtual machine"],
        "A VHDX file, or a VHD file before Windows Server 2012.";
    "VMkernel adapter", ["vmkernel", "vmk"], ["choose networks for live migration"],
        "A network adapter of the host itself. You assign heartbeats and live migration to networks for the whole cluster, not to single adapters.";
    "vMotion", [], [", live", "show: migration"],
        "Live migration. It needs no management server. Do not confuse it with quick migration, which stops the VM for the whole move.";
}

impl Equivalent {
    fn spellings(&self) -> impl Iterator<Item = String> {
        self.also.iter().map(|it| (*it).to_owned()).chain([self.term.word.to_lowercase()])
    }
}

fn normalise_query(typed: &str) -> String {
    typed.to_lowercase().replace('-', " ").split_whitespace().collect::<Vec<_>>().join(" ")
}

/// The longest of VMware's terms in a text, and the other words in lower case. They keep their hyphens, as in `hv-01`.
pub(crate) fn named_in(typed: &str) -> Option<(&'static Equivalent, Vec<String>)> {
    let words: Vec<String> = typed.split_whitespace().map(str::to_lowercase).collect();
    let mut phrases = (1..=MOST_WORDS).rev().flat_map(|count| words.windows(count).enumerate());
    phrases.find_map(|(at, phrase)| {
        let found = find_by_spelling(&normalise_query(&phrase.join(" ")))?;
        Some((found, [&words[..at], &words[at + phrase.len()..]].concat()))
    })
}

/// Takes the plural too.
fn find_by_spelling(phrase: &str) -> Option<&'static Equivalent> {
    let is_phrase = |words: String| matches!(phrase.strip_prefix(&words), Some("" | "s"));
    ALL.iter().find(|it| it.spellings().any(is_phrase))
}

/// The terms that begin with the typed text, which needs three letters. The maker's name finds them all.
pub(crate) fn find(typed: &str) -> impl Iterator<Item = &'static Term> {
    let typed = normalise_query(typed);
    let is_maker = ["vmware", "vsphere"].contains(&&*typed);
    let fits = move |it: &&Equivalent| {
        is_maker || typed.len() >= 3 && it.spellings().any(|words| words.starts_with(&typed))
    };
    ALL.iter().filter(fits).map(|it| &it.term)
}

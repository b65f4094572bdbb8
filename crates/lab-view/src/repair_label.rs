//! The words for each repair: on its button, in the row under the picture and among the actions of an object, and in the log.

use lab_cluster::{CORE_GROUP, Order};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::upkeep::{NameAction, Upkeep};
use lab_world::{Command, World};

use crate::cable::cable_name;
use crate::cluster::is_lost_witness_replaced;
use crate::record::target_name;

/// For each lasting fault, the label that clears it and the sentence for the log. `{it}` stands for the target. A fault
/// also ends when its host, VM, adapter or cluster is removed, so the sentence must not claim a repair of those.
const CLEARING: &[(&str, &str, &str)] = &[
    ("ArrayDown", "Switch {it} on", "The array {it} is back online."),
    ("BackupRunning", "End the backup of {it}", "The backup of {it} ended."),
    ("ClusterPortBlocked", "Open port 3343 on {it}", "The firewall of {it} no longer drops port 3343."),
    ("DirectoryDown", "Bring the domain back", "The domain controllers of {it} are no longer down."),
    (
        "DirtyRegionLogFull",
        "Empty the dirty region log",
        "The dirty region log of a volume of {it} was emptied.",
    ),
    ("DiskAccessDenied", "Let {it} open its disk file", "{it} is no longer denied its virtual disk."),
    ("DnsDenied", "Let {it} register its name", "DNS stopped refusing the names of {it}."),
    ("DriveFailed", "Replace the drive {it}", "The drive {it} is no longer marked as failed."),
    ("DriveLost", "Put the drive {it} back", "The drive {it} is no longer marked as pulled."),
    ("DriveSlow", "Bring the drive {it} back to speed", "The drive {it} is no longer slow."),
    ("DuplicateAddress", "Free the address of {it}", "The address of {it} is no longer a duplicate."),
    ("GuestHung", "End the guest hang of {it}", "The guest of {it} no longer hangs."),
    (
        "LogonRightRemoved",
        "Restore the logon right on {it}",
        "The VMs of {it} no longer lack the logon right.",
    ),
    (
        "NameDeleted",
        "Restore the computer object of {it}",
        "The computer object of {it} is no longer missing.",
    ),
    ("NetworkDown", "Bring {it} back", "The network {it} is back up."),
    ("NetworkFlapping", "Make {it} stable", "The network {it} became stable."),
    ("NicReceiveLost", "Let {it} receive again", "The adapter {it} no longer drops incoming traffic."),
    ("NicSendLost", "Let {it} send again", "The adapter {it} no longer drops outgoing traffic."),
    ("NodeHung", "End the hang of {it}", "The cluster service on {it} no longer hangs."),
    ("NodeSlow", "Bring {it} back to speed", "The cluster service on {it} is no longer slow."),
    ("PoolFull", "Free space in the pool of {it}", "Space was freed in the pool of {it}."),
    ("ResourceDeadlock", "End the deadlock of {it}", "The cluster resource of {it} is no longer deadlocked."),
    ("SiteLinkLost", "Restore the link between the sites", "The link between the sites was restored."),
    ("SiteLost", "Restore the site {it}", "The site {it} was restored."),
    (
        "StoragePathLost",
        "Plug in the storage cable of {it}",
        "The storage cable of {it} is no longer pulled.",
    ),
    ("VmPaused", "End the pause of {it}", "{it} is no longer paused."),
    ("VmStuck", "End the worker hang of {it}", "The worker process of {it} no longer hangs."),
    ("WitnessAccessDenied", "Let {it} use its witness share", "The witness share no longer refuses {it}."),
    ("WitnessLost", "Bring the witness back", "The witness outage in {it} ended."),
];

fn repair_labels(fault: Fault) -> Option<(&'static str, &'static str, &'static str)> {
    CLEARING.iter().copied().find(|(kind, ..)| *kind == fault.name)
}

/// The template of the event that ends a fault.
pub(crate) fn cleared_sentence(fault: Fault) -> &'static str {
    repair_labels(fault).map_or("The failure '{title}' ended for {it}.", |(.., sentence)| sentence)
}

pub fn clearing_label(world: &World, fault: Fault) -> String {
    let name = match fault.target {
        FaultTarget::Witness(cluster) if is_lost_witness_replaced(world, cluster) => {
            return "Bring the former witness back".to_owned();
        }
        FaultTarget::Nic(nic) if world.nics.contains(nic) => cable_name(world, nic),
        target => target_name(world, target),
    };
    match repair_labels(fault) {
        Some((_, label, _)) => label.replace("{it}", &name),
        None => format!("Clear the failure {} of {name}", fault.name),
    }
}

/// For the cluster in focus. `None` if what the command names is gone, or if only one of the two places offers it.
pub fn repair_label(world: &World, command: &Command) -> Option<String> {
    let one_or = |hosts: &[_], several: String| match hosts {
        [only] => world.host_name(*only).to_string(),
        _ => several,
    };
    Some(match command.inner() {
        Command::Clear(fault) => clearing_label(world, *fault),
        Command::PowerOn(hosts) => format!("Switch {} on", one_or(hosts, format!("{} hosts", hosts.len()))),
        Command::StartService { host, .. } => {
            format!("Start the cluster service of {}", world.host_name(*host))
        }
        Command::SetNicEnabled { nic, enabled: true } => {
            let verb = if world.nics.get(*nic)?.is_pulled { "Plug in" } else { "Enable" };
            format!("{verb} {}", cable_name(world, *nic))
        }
        Command::MendNetwork(network) => format!("Mend {}", world.networks.get(*network)?.name),
        Command::GrantLun { lun, hosts } => {
            format!("Give {} back to {}", world.luns.get(*lun)?.name, one_or(hosts, "its hosts".to_owned()))
        }
        Command::Cluster(Order::Online(CORE_GROUP)) => "Bring the witness online".to_owned(),
        Command::Upkeep(Upkeep::Name(NameAction::Start)) => "Bring the cluster name online".to_owned(),
        Command::Upkeep(Upkeep::Name(NameAction::Repair)) => "Repair the cluster name".to_owned(),
        _ => return None,
    })
}

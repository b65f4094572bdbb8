//! Compares the hosts: versions, editions, processors, roles, switches.

use lab_cluster::{host_rules, may_be_mixed};
use lab_units::map::Set;
use lab_units::{HostId, WindowsVersion};

use super::Verdict;
use crate::command::Feature;
use crate::processor::vendor;
use crate::state::Outcome;
use crate::world::World;

/// A cluster need not run VMs, but if one node has the role, all should (facts: validation §5).
pub(super) fn hyper_v(world: &World, hosts: &[HostId]) -> Verdict {
    let physical = || hosts.iter().map(|host| &world.hosts[*host]).filter(|host| host.guest.is_none());
    if !physical()
        .any(|host| host.features.contains(&Feature::HyperV) || host.pending.contains(&Feature::HyperV))
    {
        return Verdict::success("No node has the Hyper-V role, which only a cluster for VMs needs.");
    }
    let missing = physical()
        .filter(|host| !host.features.contains(&Feature::HyperV))
        .map(|host| format!("The Hyper-V role is not installed on {}, or waits for a restart.", host.name))
        .collect();
    Verdict::unless(missing, Outcome::Warning, "The Hyper-V role is installed on every node.")
}

/// S1-33: live migration needs the same virtual network name on every node.
pub(super) fn switches(world: &World, hosts: &[HostId]) -> Verdict {
    let names: Set<&str> = hosts
        .iter()
        .flat_map(|host| world.hosts[*host].switches.iter().map(|switch| switch.name.as_str()))
        .collect();
    let missing = names
        .into_iter()
        .flat_map(|name| {
            hosts
                .iter()
                .map(|host| &world.hosts[*host])
                .filter(move |host| !host.has_switch(name))
                .map(move |host| format!("The virtual switch '{name}' does not exist on {}.", host.name))
        })
        .collect();
    Verdict::unless(missing, Outcome::Failed, "Every virtual switch exists on every node.")
}

/// Different models from one vendor pass, because processor compatibility covers them (facts: migration §2).
pub(super) fn processors(world: &World, hosts: &[HostId]) -> Verdict {
    let made_by = |host: &HostId| vendor(world.hosts[*host].processor.as_str());
    let vendors: Set<&str> = hosts.iter().map(made_by).collect();
    if vendors.len() <= 1 {
        return Verdict::success("The processors of all nodes have the same manufacturer.");
    }
    let line = |host: &HostId| {
        let processor = &world.hosts[*host].processor;
        format!("{}: {processor}, made by {}.", world.host_name(*host), made_by(host))
    };
    Verdict { outcome: Outcome::Warning, lines: hosts.iter().map(line).collect() }
}

/// S1-08.
pub(super) fn edition(world: &World, hosts: &[HostId]) -> Verdict {
    let wrong = hosts
        .iter()
        .map(|host| &world.hosts[*host])
        .filter(|host| !host.edition.clusters(host.era))
        .map(|host| format!("{} runs the {} edition.", host.name, host.edition.title()))
        .collect();
    Verdict::unless(wrong, Outcome::Failed, "Every node's edition has failover clustering.")
}

/// S1-07. Two consecutive versions are allowed during an upgrade (facts: upgrade §1). The warning is assumed.
pub(super) fn version(world: &World, hosts: &[HostId]) -> Verdict {
    let versions: Set<WindowsVersion> = hosts.iter().map(|host| world.hosts[*host].era).collect();
    if versions.len() == 1 {
        return Verdict::success("All nodes run the same version of Windows Server.");
    }
    let mut lines: Vec<String> =
        hosts.iter().map(|host| format!("{}: {}", world.host_name(*host), world.hosts[*host].era)).collect();
    let upgrade = versions.len() == 2
        && versions.iter().all(|a| versions.iter().all(|b| a == b || may_be_mixed(*a, *b)));
    if upgrade {
        lines.push("These two may be mixed during an upgrade. Finish it within four weeks.".to_owned());
    }
    Verdict { outcome: if upgrade { Outcome::Warning } else { Outcome::Failed }, lines }
}

/// A Cluster Shared Volume has the same path on every node (facts: validation §5; the failed outcome is
/// assumed).
pub(super) fn drives(world: &World, hosts: &[HostId]) -> Verdict {
    let letters: Set<char> = hosts.iter().map(|host| world.hosts[*host].system_drive).collect();
    if letters.len() == 1 {
        return Verdict::success("The system drive has the same letter on every node.");
    }
    let line = |host: &HostId| format!("{}: {}:", world.host_name(*host), world.hosts[*host].system_drive);
    Verdict { outcome: Outcome::Failed, lines: hosts.iter().map(line).collect() }
}

pub(super) fn services(world: &World, hosts: &[HostId]) -> Verdict {
    let missing = hosts
        .iter()
        .map(|host| &world.hosts[*host])
        .filter(|host| !host.features.contains(&Feature::FailoverClustering))
        .map(|host| format!("Failover Clustering is not installed on {}.", host.name))
        .collect();
    Verdict::unless(missing, Outcome::Failed, "The required services are there on every node.")
}

/// Up to 2012 R2 every node must be in the domain (facts: validation §5).
pub(super) fn domain(world: &World, hosts: &[HostId]) -> Verdict {
    let outside = hosts
        .iter()
        .map(|host| &world.hosts[*host])
        .filter(|host| !host.domain)
        .map(|host| format!("{} is in no domain.", host.name))
        .collect();
    let needed = hosts.iter().any(|host| !host_rules(world.hosts[*host].era).workgroup_clusters);
    let outcome = if needed { Outcome::Failed } else { Outcome::Warning };
    Verdict::unless(outside, outcome, "Every node is in the domain.")
}

/// S1-30: all have the latest hotfixes, or none has.
pub(super) fn updates(world: &World, hosts: &[HostId]) -> Verdict {
    let has = |host: &HostId| world.hosts[*host].features.contains(&Feature::Hotfixes);
    let missing: Vec<String> = hosts
        .iter()
        .filter(|host| !has(host))
        .map(|host| format!("Software updates are missing on {}.", world.host_name(*host)))
        .collect();
    let lines = if missing.len() == hosts.len() { Vec::new() } else { missing };
    Verdict::unless(lines, Outcome::Warning, "Every node has the same software updates.")
}

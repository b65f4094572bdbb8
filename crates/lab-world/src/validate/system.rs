//! Compares the hosts: versions, editions, processors, roles, switches.

use lab_cluster::{host_rules, may_be_mixed};
use lab_units::map::Set;
use lab_units::{HostId, WindowsVersion};

use super::{Line, Subject, Verdict, host_lines};
use crate::command::Feature;
use crate::processor::vendor;
use crate::state::Outcome;
use crate::world::World;

/// A cluster need not run VMs, but if one node has the role, all should (facts: validation §5).
pub(super) fn hyper_v(world: &World, hosts: &[HostId]) -> Verdict {
    let mut physical = hosts.iter().map(|host| &world.hosts[*host]).filter(|host| host.guest.is_none());
    if !physical
        .any(|host| host.features.contains(&Feature::HyperV) || host.pending.contains(&Feature::HyperV))
    {
        return Verdict::success("No node has the Hyper-V role, which only a cluster for VMs needs.");
    }
    let missing = host_lines(world, hosts, &|host| {
        (host.guest.is_none() && !host.features.contains(&Feature::HyperV))
            .then(|| format!("The Hyper-V role is not installed on {}, or needs a restart.", host.name))
    });
    Verdict::unless(missing, Outcome::Warning, "The Hyper-V role is installed on every node.")
}

/// S1-33: live migration needs the same virtual network name on every node.
pub(super) fn switches(world: &World, hosts: &[HostId]) -> Verdict {
    let names: Set<&str> = hosts
        .iter()
        .flat_map(|host| world.hosts[*host].switches.iter().map(|switch| switch.name.as_str()))
        .collect();
    let mut missing = Vec::new();
    for name in names {
        missing.append(&mut host_lines(world, hosts, &|host| {
            (!host.has_switch(name))
                .then(|| format!("The virtual switch '{name}' does not exist on {}.", host.name))
        }));
    }
    Verdict::unless(missing, Outcome::Failed, "Every virtual switch exists on every node.")
}

/// Different models from one vendor pass, because processor compatibility covers them (facts: migration §2).
pub(super) fn processors(world: &World, hosts: &[HostId]) -> Verdict {
    let made_by = |host: &HostId| vendor(world.hosts[*host].processor.as_str());
    let vendors: Set<&str> = hosts.iter().map(made_by).collect();
    if vendors.len() <= 1 {
        return Verdict::success("The processors of all nodes have the same manufacturer.");
    }
    let lines = host_lines(world, hosts, &|host| {
        Some(format!("{}: {}, made by {}.", host.name, host.processor, vendor(host.processor.as_str())))
    });
    Verdict { outcome: Outcome::Warning, lines }
}

/// S1-08.
pub(super) fn edition(world: &World, hosts: &[HostId]) -> Verdict {
    let wrong = host_lines(world, hosts, &|host| {
        (!host.edition.clusters(host.version))
            .then(|| format!("{} runs the {} edition.", host.name, host.edition.title()))
    });
    Verdict::unless(wrong, Outcome::Failed, "Every node's edition has failover clustering.")
}

/// S1-07. Two consecutive versions are allowed during an upgrade (facts: upgrade §1). The warning is assumed.
pub(super) fn version(world: &World, hosts: &[HostId]) -> Verdict {
    let versions: Set<WindowsVersion> = hosts.iter().map(|host| world.hosts[*host].version).collect();
    if versions.len() == 1 {
        return Verdict::success("All nodes run the same version of Windows Server.");
    }
    let mut lines = host_lines(world, hosts, &|host| Some(format!("{}: {}", host.name, host.version)));
    let upgrade = versions.len() == 2
        && versions.iter().all(|a| versions.iter().all(|b| a == b || may_be_mixed(*a, *b)));
    if upgrade {
        lines.push(Line::plain(
            "These two versions may be mixed during an upgrade. Finish it within four weeks.",
        ));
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
    let lines = host_lines(world, hosts, &|host| Some(format!("{}: {}:", host.name, host.system_drive)));
    Verdict { outcome: Outcome::Failed, lines }
}

pub(super) fn services(world: &World, hosts: &[HostId]) -> Verdict {
    let missing = host_lines(world, hosts, &|host| {
        (!host.features.contains(&Feature::FailoverClustering))
            .then(|| format!("Failover Clustering is not installed on {}.", host.name))
    });
    Verdict::unless(missing, Outcome::Failed, "Every node has the required services.")
}

/// Up to 2012 R2 every node must be in the domain (facts: validation §5).
pub(super) fn domain(world: &World, hosts: &[HostId]) -> Verdict {
    let cut_off =
        hosts.iter().filter(|it| world.hosts[**it].domain && !world.has_directory(world.cluster_of(**it)));
    let lines = Vec::from_iter(cut_off.map(|it| {
        Line::new(&[Subject::Host(*it)], format!("{} reaches no domain controller.", world.host_name(*it)))
    }));
    if !lines.is_empty() {
        return Verdict { outcome: Outcome::Failed, lines };
    }
    let outside = host_lines(world, hosts, &|host| {
        (!host.domain).then(|| format!("{} is not in a domain.", host.name))
    });
    let needed = hosts.iter().any(|host| !host_rules(world.hosts[*host].version).workgroup_clusters);
    let outcome = if needed { Outcome::Failed } else { Outcome::Warning };
    Verdict::unless(outside, outcome, "Every node is in the domain.")
}

/// S1-30: all have the latest hotfixes, or none has.
pub(super) fn updates(world: &World, hosts: &[HostId]) -> Verdict {
    let missing = host_lines(world, hosts, &|host| {
        (!host.features.contains(&Feature::Hotfixes))
            .then(|| format!("Software updates are missing on {}.", host.name))
    });
    let lines = if missing.len() == hosts.len() { Vec::new() } else { missing };
    Verdict::unless(lines, Outcome::Warning, "Every node has the same software updates.")
}

//! The tests of Storage Spaces Direct, which run only on request or where it is enabled (facts: s2d §1, C9).
//!
//! Assumed: what keeps `Enable-ClusterS2D` from working fails a test, and what is only unsupported is a warning.

use lab_cluster::Witness;
use lab_spaces::{Contents, Drive, DriveFault, Media, Refusal, Rules, Spaces};
use lab_units::{BitsPerSec, HostId};

use super::{Line, Run, Subject, Test, Topic, Verdict};
use crate::command::Edition;
use crate::spaces::local::PLAIN_MODEL;
use crate::state::{Finding, Outcome};
use crate::world::World;

pub const CATEGORY: &str = "Storage Spaces Direct";

const TESTS: &[Test] = &[
    Test {
        category: CATEGORY,
        name: "Validate Storage Spaces Direct Support",
        topic: Topic::System,
        run: Run::Hosts(validate_support),
    },
    Test {
        category: CATEGORY,
        name: "Verify Node and Disk Configuration",
        topic: Topic::SharedDisks,
        run: Run::Hosts(drives),
    },
];

/// Every test by category and name.
pub fn tests() -> impl Iterator<Item = (&'static str, &'static str)> {
    TESTS.iter().map(|test| (test.category, test.name))
}

/// What the tests find on these hosts as they are now.
pub fn findings(world: &World, hosts: &[HostId]) -> Vec<Finding> {
    let world = world.about(hosts.iter().find_map(|host| world.cluster_of(*host)));
    TESTS.iter().filter_map(|test| world.finding(test, hosts, &[])).collect()
}

#[derive(Default)]
struct Problems {
    failures: Vec<Line>,
    warnings: Vec<Line>,
}

impl Problems {
    fn verdict(self, fine: &str) -> Verdict {
        let outcome = if self.failures.is_empty() { Outcome::Warning } else { Outcome::Failed };
        Verdict::unless([self.failures, self.warnings].concat(), outcome, fine)
    }
}

/// Facts: s2d D1.
fn validate_support(world: &World, hosts: &[HostId]) -> Verdict {
    let mut found = Problems::default();
    found
        .failures
        .extend(Spaces::default().check_node_count(hosts.len()).err().map(|it| Line::plain(it.to_string())));
    for (id, host) in hosts.iter().map(|host| (*host, &world.hosts[*host])) {
        if !Rules::of(host.version).exists {
            found
                .failures
                .push(Line::of_host(id, format!("{} needs Windows Server 2016 or later.", host.name)));
        } else if host.edition != Edition::Datacenter {
            found.failures.push(Line::of_host(id, Refusal::edition(&host.name).to_string()));
        }
    }
    let is_on_fast_network = |host: &HostId| {
        let mut fast = world
            .networks
            .iter()
            .filter(|(_, it)| it.fabric.is_none() && it.bandwidth >= BitsPerSec::giga(10));
        world.hosts[*host].guest.is_some() || fast.any(|(id, _)| world.nic_on(*host, id).is_some())
    };
    for host in hosts.iter().filter(|host| !is_on_fast_network(host)) {
        let text = format!("{} has no network of 10 Gbit/s or more.", world.host_name(*host));
        found.warnings.push(Line::of_host(*host, text));
    }
    match world.configured_witness().filter(|_| hosts.iter().any(|host| world.node_of(*host).is_some())) {
        Some(Witness::Disk(lun)) => {
            found.failures.push(Line::new(&[Subject::Lun(lun)], Refusal::disk_witness().to_string()))
        }
        None if hosts.len() == 2 => {
            found.warnings.push(Line::plain("Two nodes need a file share or cloud witness."))
        }
        Some(Witness::FileShare | Witness::Cloud) | None => (),
    }
    found.verdict("The nodes, their networks and the witness meet the requirements.")
}

/// Facts: s2d D2, D4.
fn drives(world: &World, hosts: &[HostId]) -> Verdict {
    let mut model = world.spaces().cloned().unwrap_or_default();
    world.add_plain_drives(&mut model, hosts);
    let is_usable =
        |it: &&Drive| !it.is_broken() && it.retired.is_none() && it.spec.contents == Contents::Empty;
    // A drive that has left both the pool and its slot has been replaced (facts: s2d M8).
    let is_listed = |it: &&Drive| it.is_pooled() || !it.has(DriveFault::Pulled);
    let usable: Vec<Vec<_>> =
        hosts.iter().map(|host| model.drives_of(*host).filter(is_usable).collect()).collect();
    let mut cache = usable.concat();
    let cache_media = model.cache_media(cache.iter().copied());
    cache.retain(|drive| model.is_for_cache(drive, cache_media));
    let mut found = Problems::default();
    for (&host, own) in hosts.iter().zip(&usable) {
        check_counts(world, host, own, &cache, &mut found);
        let all = world.drives().filter(|it| it.host == host).filter(is_listed).count()
            + world.plain_drives(host).count();
        if all > own.len() {
            let (name, left_out) = (world.host_name(host), all - own.len());
            found.warnings.push(Line::of_host(
                host,
                format!(
                    "The pool cannot use {left_out} of the drives of {name}; Get-PhysicalDisk shows why."
                ),
            ));
        }
    }
    let kinds: Vec<String> = usable.iter().map(|own| count_by_media(own)).collect();
    if kinds.iter().any(|it| *it != kinds[0]) {
        let each: Vec<_> = hosts
            .iter()
            .zip(&kinds)
            .map(|(host, it)| format!("{} has {it}", world.host_name(*host)))
            .collect();
        let text = format!("All nodes need the same types and number of drives: {}.", each.join(", "));
        found.warnings.push(Line { text, about: hosts.iter().copied().map(Subject::Host).collect() });
    }
    found.verdict(&format!("Every node has {}.", kinds.first().map_or("none", String::as_str)))
}

fn check_counts(world: &World, host: HostId, own: &[&Drive], cache: &[&Drive], found: &mut Problems) {
    let (name, is_virtual) = (world.host_name(host), world.hosts[host].guest.is_some());
    let own_cache: Vec<_> = cache.iter().copied().filter(|it| it.host == host).collect();
    let (capacity, needed) = (own.len() - own_cache.len(), Spaces::capacity_drives_needed(is_virtual));
    if capacity < needed {
        // The servers of the classroom stand for VMs.
        let is_enough_for_course = capacity >= Spaces::capacity_drives_needed(true)
            && own.iter().all(|it| it.spec.model.is(PLAIN_MODEL));
        let list = if is_enough_for_course { &mut found.warnings } else { &mut found.failures };
        list.push(Line::of_host(host, format!("{name} needs {needed} capacity drives, and has {capacity}.")));
    }
    if !cache.is_empty() {
        let refusal = Spaces::check_cache_drives(&name, &own_cache).err();
        found.failures.extend(refusal.map(|it| Line::of_host(host, it.to_string())));
    } else if !is_virtual && own.iter().any(|it| it.spec.media == Media::Hdd) {
        found
            .warnings
            .push(Line::of_host(host, format!("The HDDs of {name} need a cache of SSD or NVMe drives.")));
    }
}

/// `2 NVMe + 4 HDD`.
fn count_by_media(drives: &[&Drive]) -> String {
    let counts =
        Media::ALL.map(|media| (drives.iter().filter(|it| it.spec.media == media).count(), media.name()));
    let words: Vec<_> =
        counts.iter().filter(|it| it.0 > 0).map(|(count, name)| format!("{count} {name}")).collect();
    if words.is_empty() { "none".into() } else { words.join(" + ") }
}

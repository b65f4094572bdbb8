//! Shared disks, their file systems, and the volume for VMs.

use lab_cluster::rules;
use lab_units::{HostId, LunId};
use lab_view::mark::Mark;
use lab_world::World;
use lab_world::command::ArrayKind;
use lab_world::sites::{Member, Replication};
use lab_world::state::Power;
use lab_world::validate::{Subject, Topic};

use super::{Finding, Site};
use crate::gestures::{cluster, hardware, storage};
use crate::{Gesture, Part, Stock, defaults, table, way};

impl Site<'_> {
    /// The LUNs and shares that its hosts should all reach. A share that is only a witness needs no permission.
    fn luns(&self) -> impl Iterator<Item = LunId> {
        let world = self.world;
        way::luns(world).filter(move |lun| {
            let granted = &world.luns[*lun].granted;
            let is_elsewhere = world.cluster_of_disk(*lun).is_some_and(|its| its != self.cluster)
                || self.hosts_beside(*lun).next().is_none()
                || !granted.is_empty() && !self.hosts.iter().any(|host| granted.contains(host));
            !is_elsewhere && (!world.is_share(*lun) || !world.luns[*lun].granted.is_empty())
        })
    }

    /// The hosts that should reach a LUN. With Storage Replica, each site has its own disks (facts: replication X1).
    fn hosts_beside(&self, lun: LunId) -> impl Iterator<Item = &HostId> {
        let (world, array) = (self.world, Member::Array(self.world.luns[lun].array));
        let is_stretched = |model: &&Replication| {
            model.is_in_group(lun)
                || self.hosts.iter().all(|host| model.are_apart(Member::Host(*host), array))
        };
        let model = world.replication().filter(is_stretched);
        self.hosts
            .iter()
            .filter(move |host| model.is_none_or(|it| !it.are_apart(Member::Host(**host), array)))
    }

    /// Whether the VMs are to be stored on the hosts' own drives.
    pub(super) fn uses_pool(&self) -> bool {
        self.world.drives().next().is_some()
            && self.luns().all(|lun| !defaults::has_room_for_vms(self.world, lun))
    }
}

pub(super) fn shared_disks(site: &Site<'_>) -> Vec<Finding> {
    let world = site.world;
    let mut findings: Vec<Finding> = site.luns().flat_map(|lun| visibility_findings(site, lun)).collect();
    // Validation only says that a disk is missing, and the way of the LUN says why.
    if findings.is_empty() {
        findings = site.validated(Topic::SharedDisks, |_| None);
        let is_replicated = |part: &Part| matches!(part, Part::Lun(lun) if world.replication().is_some_and(|it| it.is_in_group(*lun)));
        findings.retain(|it| !it.parts.is_empty() && !it.parts.iter().any(is_replicated));
    }
    if site.uses_pool() {
        let is_empty = |host: &&HostId| world.drives().all(|drive| drive.host != **host);
        findings.extend(site.hosts.iter().filter(is_empty).map(|host| {
            let text = format!("{} has no drives for the pool.", world.host_name(*host));
            Finding::warning(text, vec![Part::Host(*host)], Some(hardware::add_drives(world, *host)))
        }));
    } else if site.luns().all(|lun| !defaults::has_room_for_vms(world, lun) || table::is_witness(world, lun))
    {
        let has_array = defaults::arrays(world).any(|id| world.arrays[id].kind != ArrayKind::Smb);
        findings.push(match has_array {
            true => Finding::missing(
                "There is no LUN with room for VMs.",
                Some(storage::add_lun(world, Stock::Lun, None)),
            ),
            false => Finding::missing(
                "A host can take over a VM only if it can reach the VM's storage.",
                Some(hardware::add_array(world, ArrayKind::Iscsi, None)),
            ),
        });
    }
    findings
}

/// Why each host does not see a LUN, or would not after a restart.
fn visibility_findings(site: &Site<'_>, lun: LunId) -> Vec<Finding> {
    let (world, name) = (site.world, &site.world.luns[lun].name);
    if world.luns[lun].granted.is_empty() {
        let fix = storage::allow(world, lun, &site.hosts[..1]);
        return vec![Finding::missing(format!("No host is allowed to see {name} yet."), Some(fix))];
    }
    let finding = |host: &HostId| {
        let parts = vec![Part::Lun(lun), Part::Host(*host)];
        if let Some(gate) = way::closed_gate(world, *host, lun) {
            return Some(Finding::warning(
                gate.sentence(world, *host, lun),
                parts,
                gate.opener(world, *host, lun),
            ));
        }
        way::has_temporary_login(world, *host, lun).then(|| {
            let text = format!("{} would lose {name} at its next restart.", world.host_name(*host));
            Finding::warning(text, parts, Some(storage::log_in(world, lun, &[*host])))
        })
    };
    site.hosts_beside(lun)
        .filter(|host| world.hosts[**host].power != Power::Off)
        .filter_map(finding)
        .collect()
}

pub(super) fn file_systems(site: &Site<'_>) -> Vec<Finding> {
    let world = site.world;
    let mut findings: Vec<Finding> = site.luns().filter_map(|lun| mounted_twice(world, lun)).collect();
    findings.extend(site.validated(Topic::FileSystems, |it| match it {
        Subject::Lun(lun) => next_formatting_step(site, lun),
        _ => None,
    }));
    // A VM formats its pass-through disk by itself.
    findings.retain(|it| !matches!(it.parts[..], [Part::Lun(lun)] if world.user_of(lun).is_some()));
    // Validation looks only at disks that all hosts see.
    let is_untested = |lun: &LunId| findings.iter().all(|it| !it.parts.contains(&Part::Lun(*lun)));
    let mut raw = site.luns().filter(|lun| table::of_format(world, *lun).is_some()).filter(is_untested);
    if let Some(lun) = raw.next() {
        let text = format!("{} has no usable file system yet.", world.luns[lun].name);
        findings.push(Finding::missing(text, next_formatting_step(site, lun)));
    } else if site.luns().next().is_none() && !site.uses_pool() {
        findings.push(Finding::missing("There is no shared disk yet.", None));
    }
    findings
}

fn mounted_twice(world: &World, lun: LunId) -> Option<Finding> {
    let hosts = way::online_on(world, lun);
    let last = *hosts.last().filter(|_| hosts.len() > 1)?;
    let names = lab_text::abridged_list(hosts.iter().map(|host| world.host_name(*host)));
    Some(Finding {
        text: format!(
            "{} is online on {names}. Without a cluster, this damages its file system.",
            world.luns[lun].name
        ),
        mark: Mark::Bad,
        parts: hosts.iter().map(|host| Part::Disk(*host, lun)).chain([Part::Lun(lun)]).collect(),
        fix: Some(storage::set_online(world, lun, last, false)),
    })
}

/// The next step towards a file system.
fn next_formatting_step(site: &Site<'_>, lun: LunId) -> Option<Gesture> {
    let world = site.world;
    if world.clustered(lun) || !way::online_on(world, lun).is_empty() {
        return table::of_format(world, lun);
    }
    let host = site.hosts.iter().find(|host| world.disk_number(**host, lun).is_some())?;
    Some(storage::set_online(world, lun, *host, true))
}

/// Storage on which a new VM can be highly available.
pub(super) fn volume_for_vms(site: &Site<'_>) -> Option<LunId> {
    let world = site.world;
    let has_csv = rules(world.level_of(site.hosts[0])).csv;
    let is_ready = |lun: &LunId| {
        let is_own = world.cluster_of_disk(*lun) == Some(site.cluster);
        let is_shared = match world.is_share(*lun) {
            true => site.hosts.iter().all(|host| world.reaches_lun(*host, *lun)),
            false if has_csv => is_own && table::is_csv(world, *lun),
            false => is_own && table::is_free(world, *lun) && world.luns[*lun].volume().is_some(),
        };
        is_shared && defaults::has_room_for_vms(world, *lun)
    };
    table::all_luns(world).find(is_ready)
}

pub(super) fn shared_volume(site: &Site<'_>) -> Vec<Finding> {
    let world = site.world;
    if volume_for_vms(site).is_some() {
        return Vec::new();
    }
    if site.uses_pool() {
        return vec![Finding::missing(
            "Combine the drives into a pool, and create a volume.",
            Some(table::of_pool(world)),
        )];
    }
    let fits = |lun: &LunId| {
        defaults::has_room_for_vms(world, *lun) && table::is_free(world, *lun) && !world.is_share(*lun)
    };
    let fix = match site.luns().find(fits) {
        Some(lun) if rules(world.level_of(site.hosts[0])).csv => cluster::make_csv(world, site.cluster, lun),
        Some(lun) => cluster::add_disk(world, site.cluster, lun),
        None => storage::add_lun(world, Stock::Lun, None),
    };
    // Until there is a cluster, another LUN would not help.
    vec![Finding::missing("Every node must be able to open the files of a VM.", world.cluster().map(|_| fix))]
}

//! Disks that all hosts see.

use lab_cluster::{GroupKind, GroupState, Witness, host_rules};
use lab_units::{HostId, LunId};

use super::{Line, Subject, Verdict};
use crate::state::Outcome;
use crate::world::World;

/// Disks that at least one of `hosts` sees, with whether all do.
fn visible_disks(world: &World, hosts: &[HostId]) -> Vec<(LunId, bool)> {
    let sees = |host: &HostId, lun| world.disk_number(*host, lun).is_some();
    world
        .luns
        .ids()
        .filter(|lun| !world.is_local_drive(*lun) && !world.is_virtual_disk(*lun))
        .filter(|lun| hosts.iter().any(|host| sees(host, *lun)))
        .map(|lun| (lun, hosts.iter().all(|host| sees(host, lun))))
        .collect()
}

fn shared_disks(world: &World, hosts: &[HostId]) -> Vec<LunId> {
    visible_disks(world, hosts).into_iter().filter(|(_, all)| *all).map(|(lun, _)| lun).collect()
}

impl World {
    /// The shared disks that the storage tests skip unless they are named (facts: validation §3).
    pub fn disks_in_use(&self, hosts: &[HostId]) -> Vec<LunId> {
        shared_disks(self, hosts).into_iter().filter(|lun| is_in_use(self, *lun)).collect()
    }
}

fn is_in_use(world: &World, lun: LunId) -> bool {
    let Some(database) = world.cluster_of_disk(lun).and_then(|it| world.database_of(it)) else {
        return false;
    };
    let mut running =
        database.groups.values().filter(|it| !matches!(it.state, GroupState::Offline | GroupState::Failed));
    let is_witness = database.witness == Some(Witness::Disk(lun)) && world.luns[lun].up;
    is_witness || running.any(|it| it.kind.holds(lun) && it.kind != GroupKind::Disk(lun))
}

pub(super) type DiskTest = fn(&World, &[HostId], Vec<LunId>) -> Verdict;

pub(super) fn run(test: DiskTest, world: &World, hosts: &[HostId], skipped: &[LunId]) -> Option<Verdict> {
    let mut disks = shared_disks(world, hosts);
    if disks.is_empty() {
        return Some(canceled_verdict());
    }
    disks.retain(|lun| !skipped.contains(lun));
    (!disks.is_empty()).then(|| test(world, hosts, disks))
}

/// The tests that depend on a disk every node sees do not run without one (facts: validation §1).
fn canceled_verdict() -> Verdict {
    Verdict { outcome: Outcome::Canceled, lines: vec![Line::plain("No disk is visible to every node.")] }
}

/// From 2012 on a disk that only some nodes see can be clustered, too (facts: validation §5).
pub(super) fn potential_disks(world: &World, hosts: &[HostId], skipped: &[LunId]) -> Verdict {
    let disks = visible_disks(world, hosts);
    let partly = hosts.iter().all(|host| host_rules(world.hosts[*host].version).takes_partly_shared_disks);
    let lines: Vec<Line> = disks
        .iter()
        .map(|(lun, all)| {
            let name = &world.luns[*lun].name;
            let text = match (*all, partly) {
                (true, _) if skipped.contains(lun) => format!("{name} is in use, so it is not tested."),
                (true, _) => format!("Every node sees {name}."),
                (false, true) => {
                    format!("Not every node sees {name}. Only nodes that see it can own it.")
                }
                (false, false) => format!("Not every node sees {name}."),
            };
            let blind = hosts.iter().filter(|host| world.disk_number(**host, *lun).is_none());
            Line { text, about: blind.map(|host| Subject::Disk(*host, *lun)).collect() }
        })
        .collect();
    if disks.iter().any(|(_, all)| *all || partly) {
        return Verdict { outcome: Outcome::Success, lines };
    }
    let lines = if lines.is_empty() { vec![Line::plain("No node sees a shared disk.")] } else { lines };
    Verdict { outcome: Outcome::Warning, lines }
}

/// S3-19: every clustered disk needs SCSI-3 persistent reservations.
pub(super) fn persistent_reservation(world: &World, _: &[HostId], disks: Vec<LunId>) -> Verdict {
    let wrong = disks
        .into_iter()
        .filter(|lun| !world.luns[*lun].unit.abilities().reservations)
        .map(|lun| {
            let text = format!("The disk {} does not support persistent reservations.", world.luns[lun].name);
            Line::new(&[Subject::Lun(lun)], text)
        })
        .collect();
    Verdict::unless(wrong, Outcome::Failed, "Every tested disk supports persistent reservations.")
}

pub(super) fn arbitration(world: &World, hosts: &[HostId], disks: Vec<LunId>) -> Verdict {
    let wrong = disks
        .into_iter()
        .flat_map(|lun| hosts.iter().map(move |host| (lun, *host)))
        .filter(|(lun, host)| !world.reaches_lun(*host, *lun))
        .map(|(lun, host)| {
            let text = format!("{} does not answer {}.", world.luns[lun].name, world.host_name(host));
            Line::new(&[Subject::Disk(host, lun)], text)
        })
        .collect();
    Verdict::unless(wrong, Outcome::Failed, "Every node can own every tested disk.")
}

pub(super) fn file_system(world: &World, _: &[HostId], disks: Vec<LunId>) -> Verdict {
    let wrong = disks
        .into_iter()
        .filter_map(|id| {
            let lun = &world.luns[id];
            let text = match lun.volume() {
                Some(volume) if volume.damaged => format!("The file system on {} is damaged.", lun.name),
                Some(_) => return None,
                None => format!("The disk {} is not formatted.", lun.name),
            };
            Some(Line::new(&[Subject::Lun(id)], text))
        })
        .collect();
    Verdict::unless(wrong, Outcome::Warning, "Every tested disk has a supported file system.")
}

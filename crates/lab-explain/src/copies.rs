//! The story of a volume of Storage Spaces Direct that lacks copies. It is not in the ledger while the VMs keep running.

use lab_kernel::{Record, SimTime};
use lab_session::Session;
use lab_units::{Bytes, HostId, LunId, Name};
use lab_view::describe::spaces::drive_name;
use lab_view::mark::Mark;
use lab_view::mark::pool::worst;
use lab_view::text::listed;
use lab_world::spaces::{
    Detached, Drive, DriveState, Event as Change, JobKind, Run, Spaces, Volume, VolumeState,
};
use lab_world::{Event, World};

use super::segment::{Bar, End};
use super::{Summary, stalled};
use crate::chain::copies::spaces_event;

impl Summary {
    /// The volume that is worst off now, or else one that became healthy after `since`.
    pub fn of_copies(session: &Session, since: SimTime) -> Option<Self> {
        (crate::late::for_drives(session.world())?.summary)(session, since)
    }
}

pub(crate) fn summary(session: &Session, since: SimTime) -> Option<Summary> {
    let (world, spaces) = (session.world(), session.world().spaces()?);
    let Some(volume) = worst(spaces) else { return summarize_finished_repair(session, since) };
    let copies = Copies { world, spaces, volume };
    let words = match copies.why_offline() {
        Some(why) => Summary::new(Mark::Bad, why, stalled(world).unwrap_or_default()),
        // Users feel a pause of their I/O, so it is the better story.
        None if stalled(world).is_some() => return None,
        None => copies.while_online(),
    };
    let episode = latest_episode(session, &volume.name);
    let is_copying = spaces.job(volume).is_some_and(|job| !job.is_suspended);
    let repair_end = spaces.time_left().filter(|_| is_copying).map(|left| spaces.now + left);
    let wait = copies.absent().iter().filter_map(|it| spaces.wait_for_drive(it.id)).min();
    let wait = wait.filter(|_| spaces.job(volume).is_none() && spaces.volume_state(volume).is_online());
    let deadline = repair_end.or(wait.map(|(_, end)| end)).filter(|end| *end > session.now());
    let mut bar = progress_bar(&episode);
    if let Some((from, _)) = wait {
        let last_change = episode.last().map_or(from, |it| it.0.time);
        bar.begin(from.max(last_change), "wait for the drive", Mark::Warn);
    }
    Some(Summary {
        segments: bar.running(deadline.map_or(End::Unknown, End::At), Vec::new()),
        event: episode.iter().rfind(|it| matches!(it.1, Change::Volume(..))).map(|it| it.0.id),
        deadline,
        ..words
    })
}

/// `None` unless it is a virtual disk that is offline.
pub(crate) fn why_offline(world: &World, lun: LunId) -> Option<String> {
    Copies { world, spaces: world.spaces()?, volume: world.virtual_disk(lun)? }.why_offline()
}

/// `None` unless it is a virtual disk that is online but lacks copies.
pub(crate) fn why_degraded(world: &World, lun: LunId) -> Option<String> {
    let (spaces, volume) = (world.spaces()?, world.virtual_disk(lun)?);
    matches!(spaces.volume_state(volume), VolumeState::Reduced { .. }).then(|| {
        let Summary { headline, detail, .. } = Copies { world, spaces, volume }.while_online();
        format!("{headline} {detail}")
    })
}

fn summarize_finished_repair(session: &Session, since: SimTime) -> Option<Summary> {
    let recent = session.log().iter().rev().take_while(|record| record.time >= since);
    let healed = recent.filter_map(|record| match spaces_event(&record.event)? {
        Change::Volume(name, VolumeState::Ok) => Some((name, record)),
        _ => None,
    });
    let (name, end) = healed.min_by_key(|(name, _)| name.is(Volume::HISTORY))?;
    let mut episode = latest_episode(session, name);
    let copied: Bytes = episode
        .iter()
        .filter_map(|it| if let Change::JobEnded(.., bytes) = it.1 { Some(*bytes) } else { None })
        .sum();
    episode.retain(|it| it.0.time < end.time);
    let summary = Summary {
        segments: progress_bar(&episode).ended(end.time),
        event: Some(end.id),
        ..Summary::new(Mark::Ok, format!("{name} is healthy again."), "All its copies are current.")
    };
    Some(summary.followed_by((copied > Bytes::ZERO).then(|| format!("The repair copied {copied}."))))
}

type Episode<'a> = Vec<(&'a Record<Event>, &'a Change)>;

/// The volume's changes of health and its repairs, since it last stopped being healthy.
fn latest_episode<'a>(session: &'a Session, name: &Name) -> Episode<'a> {
    let mut episode = Vec::new();
    for record in session.log().iter().rev() {
        let Some(change) = spaces_event(&record.event) else { continue };
        match change {
            Change::Volume(its, VolumeState::Ok) | Change::VolumeAdded(its)
                if its == name && !episode.is_empty() =>
            {
                break;
            }
            Change::Volume(its, _)
            | Change::JobStarted(its, JobKind::Repair, _)
            | Change::JobEnded(its, JobKind::Repair, _)
            | Change::JobSuspended(its)
                if its == name =>
            {
                episode.push((record, change))
            }
            _ => (),
        }
    }
    episode.reverse();
    episode
}

fn progress_bar(episode: &Episode<'_>) -> Bar {
    let (mut bar, mut is_online) = (Bar::default(), true);
    for (record, change) in episode {
        if let Change::Volume(_, state) = change {
            is_online = state.is_online();
        }
        let (label, mark) = match change {
            _ if !is_online => ("offline", Mark::Bad),
            Change::JobStarted(..) => ("repair", Mark::Moving),
            Change::JobSuspended(_) => ("repair suspended", Mark::Warn),
            _ => ("copies missing", Mark::Warn),
        };
        bar.begin(record.time, label, mark);
    }
    bar
}

struct Copies<'a> {
    world: &'a World,
    spaces: &'a Spaces,
    volume: &'a Volume,
}

impl Copies<'_> {
    fn why_offline(&self) -> Option<String> {
        let why = match self.spaces.volume_state(self.volume) {
            VolumeState::Ok | VolumeState::Reduced { .. } => return None,
            _ if self.spaces.nodes.iter().all(|node| !node.is_up) => "the cluster is not running".to_owned(),
            VolumeState::Detached(Detached::MajorityDisksUnhealthy) => {
                let votes = self.spaces.votes();
                if votes.present == 0 {
                    "no voting drive of the pool responds, so the pool has lost quorum".to_owned()
                } else {
                    format!(
                        "the pool has lost quorum (it has {} of {} drive votes, and needs {})",
                        votes.present, votes.total, votes.needed
                    )
                }
            }
            _ if self.spaces.has_lost_data(self.volume) => {
                "every copy of some of its data is lost, and new drives cannot restore that data".to_owned()
            }
            VolumeState::NoRedundancy => {
                format!(
                    "the copies on {} are out of date, and those on {} are missing",
                    self.named(&self.stale()),
                    self.named(&self.absent())
                )
            }
            VolumeState::Detached(Detached::Incomplete) => {
                format!("too many copies are missing (on {})", self.named(&self.absent()))
            }
            VolumeState::Detached(Detached::ByPolicy) if self.volume.needs_scan => {
                "it needs a data integrity scan".to_owned()
            }
            VolumeState::Detached(Detached::ByPolicy) => "an administrator stopped it".to_owned(),
        };
        Some(format!("{} is offline because {why}.", self.volume.name))
    }

    fn while_online(&self) -> Summary {
        let (name, absent) = (&self.volume.name, self.absent());
        let (headline, detail) = match self.spaces.job(self.volume).filter(|job| job.kind == JobKind::Repair)
        {
            Some(job) if job.is_suspended => {
                (format!("{name} is online, but its repair is suspended."), self.why_suspended())
            }
            Some(job) => (
                format!("{name} is online, and is being repaired."),
                self.repair_sentence(Bytes(job.done.0 + job.left.0)),
            ),
            None => (
                format!("{name} is online, but its copies on {} are unavailable.", self.named(&absent)),
                self.outlook(&absent).to_owned(),
            ),
        };
        Summary::new(Mark::Warn, headline, detail)
            .followed_by(["No node can be drained until the volume is healthy.".to_owned()])
    }

    /// Facts: s2d J3.
    fn why_suspended(&self) -> String {
        let hosts = |is_away: &dyn Fn(&Drive) -> bool| {
            let has_such = |host: &HostId| self.spaces.drives_of(*host).any(is_away);
            let hosts = self.spaces.nodes.iter().map(|node| node.host).filter(has_such);
            hosts.filter(|it| !self.is_evicted(*it)).map(|it| self.world.host_name(it).to_string()).collect()
        };
        let down: Vec<_> = hosts(&|drive| !self.spaces.is_up(drive.host));
        let resting: Vec<_> = hosts(&|drive| drive.is_in_maintenance);
        let why = if !down.is_empty() {
            format!(" The drives of {} are unavailable.", listed(down))
        } else if !resting.is_empty() {
            format!(" The drives of {} are in maintenance mode.", listed(resting))
        } else if !self.spaces.new_drives().is_empty() {
            " A new drive is not in the pool yet.".to_owned()
        } else {
            String::new()
        };
        format!(
            "No working drive can take the lost copies, because each copy needs a fault domain of its own with free space.{why}"
        )
    }

    fn repair_sentence(&self, total: Bytes) -> String {
        match (&self.holders(&|drive, _| drive.retired.is_some())[..], &self.stale()[..]) {
            ([], []) => format!("There is {total} to copy."),
            ([], new) if new.iter().all(|it| it.is_replacement) => {
                format!(
                    "A new drive is empty, so the repair writes the missing copies to {}.",
                    self.named(new)
                )
            }
            ([], stale) => {
                format!(
                    "The copies on {} are out of date, so the repair writes {total} in all.",
                    self.named(stale)
                )
            }
            (retired, _) => format!(
                "The pool rebuilds the copies from {} on other drives. For this volume, it copies {total}.",
                self.named(retired)
            ),
        }
    }

    /// Facts: s2d D7, J1, J2, M2.
    fn outlook(&self, absent: &[&Drive]) -> &'static str {
        let has = |state| absent.iter().any(|drive| self.spaces.drive_state(drive) == state);
        let pulled = || absent.iter().filter(|it| it.is_broken() && self.spaces.is_up(it.host));
        if has(DriveState::WithoutCache) {
            "A cache drive is missing, and its capacity drives are waiting for another one."
        } else if pulled().any(|drive| pulled().filter(|it| it.domain == drive.domain).count() > 2) {
            "Too many drives of one fault domain are missing, so the pool does not retire them or rebuild their copies."
        } else if pulled().any(|drive| !drive.is_in_maintenance) {
            "The pool waits 15 minutes for a missing drive, and then retires it."
        } else if pulled().next().is_some() {
            "One of these drives has failed, but the pool does not retire a drive in maintenance mode."
        } else if has(DriveState::InMaintenance) {
            "Drives in maintenance mode miss all writes, and catch up afterwards. The lab assumes that they cannot vote."
        } else if absent.iter().any(|drive| self.is_evicted(drive.host)) {
            "The pool is still waiting for the drives of an evicted node."
        } else {
            "The copies on a lost node are not rebuilt elsewhere. They are resynchronised when the node returns."
        }
    }

    fn is_evicted(&self, host: HostId) -> bool {
        let cluster = self.world.spaces_cluster().and_then(|id| self.world.clusters.get(id));
        cluster.is_some_and(|it| it.nodes.values().all(|node| *node != host))
    }

    fn absent(&self) -> Vec<&Drive> {
        self.holders(&|drive, _| !self.spaces.works(drive))
    }

    fn stale(&self) -> Vec<&Drive> {
        self.holders(&|drive, run| run.stale > 0 && self.spaces.works(drive))
    }

    fn holders(&self, fits: &dyn Fn(&Drive, Run) -> bool) -> Vec<&Drive> {
        let holds = |drive: &&Drive| {
            self.volume
                .tiers
                .iter()
                .map(|tier| tier.run(drive.id))
                .any(|run| run.slabs > 0 && fits(drive, run))
        };
        self.spaces.drives.iter().filter(holds).collect()
    }

    /// `N1, 2 drives of N2 and the drive WP0009 of N3`.
    fn named(&self, drives: &[&Drive]) -> String {
        let all = self.holders(&|_, _| true);
        let count = |drives: &[&Drive], host: HostId| drives.iter().filter(|it| it.host == host).count();
        let firsts = drives.iter().enumerate().filter(|(at, it)| count(&drives[..*at], it.host) == 0);
        let name = |(_, first): (usize, &&Drive)| match count(drives, first.host) {
            some if some == count(&all, first.host) => self.world.host_name(first.host).to_string(),
            1 => format!("the drive {}", drive_name(self.world, first.id)),
            some => format!("{some} drives of {}", self.world.host_name(first.host)),
        };
        // "The drive WP0001 of N1 and N2" would read as one drive in two nodes.
        let (nodes, parts): (Vec<_>, Vec<_>) =
            firsts.partition(|(_, it)| count(drives, it.host) == count(&all, it.host));
        listed(nodes.into_iter().chain(parts).map(name).collect())
    }
}

#[cfg(test)]
mod tests;

//! Resync, repair and rebalance: what has to be copied, and how fast it goes (facts: s2d §6).

use lab_kernel::{SimDuration, SimTime};
use lab_units::{BitsPerSec, Bytes, HostId};

use crate::placement::Offer;
use crate::{Drive, DriveFault, Media, Run, SLAB, Setting, Spaces, Tier, Volume, VolumeState, scaled};

const SECOND: u64 = 1_000_000_000;
/// Assumed: a slow drive takes this many times as long.
const SLOWNESS: u64 = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum JobKind {
    /// Stale copies are updated, or those of a retired drive are made again elsewhere.
    Repair,
    Rebalance,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Job {
    pub kind: JobKind,
    /// It has no copy to read, or no drive to write to.
    pub is_suspended: bool,
    pub done: Bytes,
    pub left: Bytes,
}

impl Run {
    fn to_copy(self) -> u64 {
        self.stale + self.unwritten
    }
}

impl Tier {
    fn end_move(&mut self) {
        self.moving = None;
        self.runs.iter_mut().for_each(|run| (run.arriving, run.leaving, run.unwritten) = (0, 0, 0));
    }

    /// `goal` gives the slabs of each drive afterwards.
    fn begin_move(&mut self, kind: JobKind, goal: &[u64]) {
        self.moving = Some(kind);
        self.runs.resize(goal.len(), Run::default());
        for (run, goal) in self.runs.iter_mut().zip(goal) {
            (run.arriving, run.leaving) = (goal.saturating_sub(run.slabs), run.slabs.saturating_sub(*goal));
            run.unwritten = run.arriving * SLAB.0;
        }
    }
}

impl Spaces {
    pub fn job(&self, volume: &Volume) -> Option<Job> {
        let runs = volume.tiers.iter().flat_map(|tier| self.drives.iter().zip(&tier.runs));
        let open: u64 =
            runs.filter(|(drive, run)| run.to_copy() > 0 && self.works(drive)).map(|it| it.1.to_copy()).sum();
        let homeless: u64 =
            volume.tiers.iter().filter(|it| it.moving.is_none()).map(|it| self.retired_slabs(it)).sum();
        let is_rebalance = volume.tiers.iter().any(|tier| tier.moving == Some(JobKind::Rebalance));
        (open + homeless > 0).then(|| Job {
            kind: if is_rebalance { JobKind::Rebalance } else { JobKind::Repair },
            is_suspended: open == 0 || !self.is_copying(volume),
            done: Bytes(volume.copied),
            left: Bytes(open + homeless * SLAB.0),
        })
    }

    /// Only an online volume has a current copy of everything to read.
    fn is_copying(&self, volume: &Volume) -> bool {
        let has_work = volume.tiers.iter().flat_map(|tier| &tier.runs).any(|run| run.to_copy() > 0);
        has_work && self.volume_state(volume).is_online()
    }

    pub(crate) fn retired_slabs(&self, tier: &Tier) -> u64 {
        self.holders(tier).filter(|(drive, _)| drive.retired.is_some()).map(|(_, run)| run.slabs).sum()
    }

    /// The bytes that each drive is receiving.
    pub fn backlog(&self) -> Vec<u64> {
        let mut all = vec![0; self.drives.len()];
        for tier in self.volumes.iter().filter(|it| self.is_copying(it)).flat_map(|it| &it.tiers) {
            all.iter_mut().zip(&tier.runs).for_each(|(sum, run)| *sum += run.to_copy());
        }
        all.iter()
            .zip(&self.drives)
            .map(|(bytes, drive)| if *bytes > 0 && self.works(drive) { *bytes } else { 0 })
            .collect()
    }

    /// Bytes a second (facts: s2d J7, J8).
    fn full_rate(&self, drive: &Drive) -> u64 {
        let usual = Bytes::mib(if drive.spec.media == Media::Hdd { 40 } else { 200 }).0;
        let slowness = if drive.has(DriveFault::Slow) { SLOWNESS } else { 1 };
        usual * u64::from(self.setting(Setting::RepairQueueDepth)) / 4 / slowness
    }

    /// Bytes a second, with what the network gives.
    pub fn rate(&self, drive: &Drive) -> u64 {
        let share =
            self.repair_shares.iter().find(|it| it.0 == drive.host).map_or(Self::FULL_SHARE, |it| it.1);
        scaled(self.full_rate(drive), share, Self::FULL_SHARE)
    }

    const FULL_SHARE: u64 = 1_000_000;

    /// The nodes that receive copies, and what their drives could take.
    pub fn repair_demand(&self) -> Vec<(HostId, BitsPerSec)> {
        let backlog = self.backlog();
        let demand = |host| {
            self.drives_of(host)
                .filter(|it| backlog[it.id.index()] > 0)
                .map(|it| 8 * self.full_rate(it))
                .sum()
        };
        self.nodes
            .iter()
            .map(|node| (node.host, BitsPerSec(demand(node.host))))
            .filter(|it| it.1.0 > 0)
            .collect()
    }

    /// What the network gives of that demand. A node that is not named gets all.
    pub fn set_repair_rates(&mut self, rates: &[(HostId, BitsPerSec)]) {
        let share = |(host, demand): (HostId, BitsPerSec)| {
            Some((host, scaled(Self::FULL_SHARE, rates.iter().find(|it| it.0 == host)?.1.0, demand.0)))
        };
        self.repair_shares = self.repair_demand().into_iter().filter_map(share).collect();
    }

    /// The whole seconds that each busy drive still needs.
    fn seconds_left(&self) -> impl Iterator<Item = u64> {
        let busy = self.backlog().into_iter().zip(&self.drives).filter(|it| it.0 > 0 && self.rate(it.1) > 0);
        busy.map(|(bytes, drive)| bytes.div_ceil(self.rate(drive)).min(u32::MAX.into()))
    }

    /// Until all running jobs end, at the present rates.
    pub fn time_left(&self) -> Option<SimDuration> {
        self.seconds_left().max().map(SimDuration::from_secs)
    }

    /// Drives that finish within a sixteenth of the time share one wake, so that larger drives cost no more wakes.
    pub(crate) fn next_copy_ends(&self) -> Option<SimTime> {
        let all: Vec<_> = self.seconds_left().collect();
        let first = all.iter().min()?;
        Some(self.now + SimDuration::from_secs(*all.iter().filter(|it| **it <= first + first / 16).max()?))
    }

    /// Lets writes and copies go on until a time that is not after the next wake.
    pub fn advance(&mut self, now: SimTime) {
        let nanos = now.since(self.now).as_nanos();
        if nanos > 0 {
            self.now = now;
            self.miss_writes(nanos);
            self.copy(nanos);
        }
    }

    /// A drive that is away misses its share of the writes. Coarse tracking doubles what it must fetch (facts: s2d J4).
    fn miss_writes(&mut self, nanos: u64) {
        let away: Vec<_> =
            self.drives.iter().filter(|drive| !self.works(drive)).map(|it| it.id.index()).collect();
        for index in (0..self.volumes.len()).filter(|_| !away.is_empty()) {
            let volume = &self.volumes[index];
            if volume.write_rate > 0 && self.volume_state(volume).is_online() {
                let written =
                    scaled(volume.write_rate, nanos, SECOND) * if self.rules.fine_tracking { 1 } else { 2 };
                let tier = &mut self.volumes[index].tiers[0];
                let data = tier.stripes * tier.layout.stripe().0 / SLAB.0;
                for &drive in &away {
                    tier.runs
                        .get_mut(drive)
                        .into_iter()
                        .for_each(|run| run.miss(scaled(written, run.slabs, data).max(1)));
                }
            }
        }
    }

    /// A drive works on all its volumes at once, so they finish together.
    fn copy(&mut self, nanos: u64) {
        let backlog = self.backlog();
        let rest =
            |(bytes, drive): (&u64, &Drive)| bytes.saturating_sub(scaled(self.rate(drive), nanos, SECOND));
        let after: Vec<_> = backlog.iter().zip(&self.drives).map(rest).collect();
        let copying: Vec<_> = self.volumes.iter().map(|volume| self.is_copying(volume)).collect();
        for (volume, _) in self.volumes.iter_mut().zip(copying).filter(|it| it.1) {
            let runs = volume.tiers.iter_mut().flat_map(|tier| tier.runs.iter_mut().enumerate());
            for (drive, run) in runs.filter(|it| backlog[it.0] > 0) {
                let before = run.to_copy();
                let shrunk = |bytes| bytes - scaled(bytes, backlog[drive] - after[drive], backlog[drive]);
                (run.stale, run.unwritten) = (shrunk(run.stale), shrunk(run.unwritten));
                volume.copied += before - run.to_copy();
            }
        }
    }

    pub(crate) fn finish_moves(&mut self) {
        for tier in self.volumes.iter_mut().flat_map(|volume| &mut volume.tiers) {
            if tier.moving.is_some() && tier.runs.iter().all(|run| run.unwritten == 0) {
                for run in &mut tier.runs {
                    run.slabs = run.slabs + run.arriving - run.leaving;
                    run.miss(0);
                }
                tier.end_move();
            }
        }
    }

    pub(crate) fn tier_indices(&self) -> Vec<(usize, usize)> {
        self.volumes
            .iter()
            .enumerate()
            .flat_map(|(at, it)| (0..it.tiers.len()).map(move |tier| (at, tier)))
            .collect()
    }

    /// Assumed: a move that loses a drive starts again from the beginning.
    pub(crate) fn plan_moves(&mut self) {
        for (volume, tier) in self.tier_indices() {
            if self.is_move_spoiled(&self.volumes[volume], &self.volumes[volume].tiers[tier]) {
                if self.volumes[volume].tiers[tier].moving == Some(JobKind::Rebalance) {
                    self.pool_mut().rebalance = Some(crate::timers::REBALANCE);
                }
                self.volumes[volume].tiers[tier].end_move();
                self.volumes[volume].copied = 0;
            }
        }
        self.tier_indices().into_iter().for_each(|(volume, tier)| _ = self.plan_repair(volume, tier));
    }

    fn is_move_spoiled(&self, volume: &Volume, tier: &Tier) -> bool {
        let Some(kind) = tier.moving else { return false };
        let is_needless =
            |drive: &Drive, run: &Run| kind == JobKind::Repair && run.leaving > 0 && drive.retired.is_none();
        let is_lost =
            |drive: &Drive, run: &Run| run.arriving > 0 && !(self.works(drive) && drive.takes_data());
        self.drives.iter().zip(&tier.runs).any(|(drive, run)| is_needless(drive, run) || is_lost(drive, run))
            || kind == JobKind::Rebalance
                && (self.volume_state(volume) != VolumeState::Ok || self.retired_slabs(tier) > 0)
    }

    /// Moves the slabs of retired drives into free space. False if they have to wait (facts: s2d J3).
    pub(crate) fn plan_repair(&mut self, volume: usize, index: usize) -> bool {
        let tier = &self.volumes[volume].tiers[index];
        if tier.moving.is_some() || self.retired_slabs(tier) == 0 {
            return true;
        }
        let free = self.free_slabs();
        let offer = |drive: &Drive| {
            let room = if self.works(drive) { free[drive.id.index()] } else { 0 };
            Offer { held: tier.run(drive.id).slabs, room, weight: room }
        };
        let Some(mut goal) = self.place(tier, tier.stripes, &offer) else { return false };
        self.candidates(tier).for_each(|drive| goal[drive.id.index()] += tier.run(drive.id).slabs);
        self.volumes[volume].tiers[index].begin_move(JobKind::Repair, &goal);
        true
    }

    /// Spreads every tier in proportion to the size of the drives (facts: s2d J5).
    pub(crate) fn plan_rebalance(&mut self) {
        for (volume, index) in self.tier_indices() {
            let (tier, free) = (&self.volumes[volume].tiers[index], self.free_slabs());
            let offer = |drive: &Drive| {
                let room =
                    if self.works(drive) { free[drive.id.index()] + tier.run(drive.id).slabs } else { 0 };
                Offer { held: 0, room, weight: drive.slabs() }
            };
            // A difference of one slab is rounding.
            let differs = |goal: &Vec<u64>| {
                self.drives.iter().zip(goal).any(|(it, goal)| tier.run(it.id).slabs.abs_diff(*goal) > 1)
            };
            if let Some(goal) = self.place(tier, tier.stripes, &offer).filter(differs) {
                self.volumes[volume].tiers[index].begin_move(JobKind::Rebalance, &goal);
            }
        }
    }
}

//! Resync, repair and rebalance: what has to be copied, and how fast it goes (facts: s2d §6).

use lab_kernel::{SimDuration, SimTime};
use lab_units::{BitsPerSec, Bytes, HostId};

use crate::placement::Offer;
use crate::{
    Bug, Drive, DriveFault, Media, Run, SLAB, Setting, Spaces, Tier, Volume, VolumeState, distinct, scaled,
};

const SECOND: u64 = 1_000_000_000;
/// A starved job must not overflow the clock.
const LONGEST_COPY: u64 = SECOND << 32;
/// Assumed: a slow drive takes this many times as long.
const SLOWNESS: u64 = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum JobKind {
    /// Stale copies are updated, or those of a retired drive are made again elsewhere.
    Repair,
    Rebalance,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Job {
    pub kind: JobKind,
    /// The job has no copy to read, or no drive to write to.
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

    /// Ends a move from one drive early. The slabs that are written stay where they are, and that drive keeps the rest.
    fn end_move_from(&mut self, source: usize) {
        for at in 0..self.runs.len() {
            let written = self.runs[at].arriving - self.runs[at].unwritten.div_ceil(SLAB.0);
            self.runs[at].slabs += written;
            self.runs[source].slabs -= written;
        }
        self.runs[source].miss(0);
        self.end_move();
    }
}

impl Spaces {
    /// `goal` gives the slabs of each drive afterwards.
    fn begin_move(&mut self, volume: usize, index: usize, kind: JobKind, goal: &[u64]) {
        let partners = self.partners_after_move(&self.volumes[volume].tiers[index], goal);
        let tier = &mut self.volumes[volume].tiers[index];
        (tier.moving, tier.partners) = (Some(kind), partners);
        tier.runs.resize(goal.len(), Run::default());
        for (run, goal) in tier.runs.iter_mut().zip(goal) {
            (run.arriving, run.leaving) = (goal.saturating_sub(run.slabs), run.slabs.saturating_sub(*goal));
            run.unwritten = run.arriving * SLAB.0;
        }
    }

    pub fn job(&self, volume: &Volume) -> Option<Job> {
        let runs = volume.tiers.iter().flat_map(|tier| self.drives.iter().zip(&tier.runs));
        let open: u64 =
            runs.filter(|(drive, run)| run.to_copy() > 0 && self.works(drive)).map(|it| it.1.to_copy()).sum();
        let retired = volume.tiers.iter().flat_map(|it| self.holders(it)).filter(|it| it.0.retired.is_some());
        let homeless: u64 = retired.map(|(_, run)| run.slabs - run.leaving).sum();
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
        match self.bug {
            Some(Bug::RepairsWithoutSource) => has_work,
            Some(Bug::NeverResyncs) => false,
            _ => has_work && self.volume_state(volume).is_online(),
        }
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

    /// The nanoseconds that each busy drive still needs.
    fn nanos_left(&self) -> impl Iterator<Item = u64> {
        let busy = self.backlog().into_iter().zip(&self.drives).filter(|it| it.0 > 0 && self.rate(it.1) > 0);
        busy.map(|(bytes, drive)| {
            let nanos = (u128::from(bytes) * u128::from(SECOND)).div_ceil(self.rate(drive).into());
            nanos.min(LONGEST_COPY.into()) as u64
        })
    }

    /// Until all running jobs end, at the present rates.
    pub fn time_left(&self) -> Option<SimDuration> {
        self.nanos_left().max().map(|nanos| SimDuration::from_secs(nanos.div_ceil(SECOND)))
    }

    /// Drives that finish within a sixteenth of the time share one wake, so that larger drives cost no more wakes.
    /// It is exact: whoever sees the last job end may drain a node at once.
    pub(crate) fn next_copy_ends(&self) -> Option<SimTime> {
        let all: Vec<_> = self.nanos_left().collect();
        let first = all.iter().min()?;
        Some(
            self.now
                + SimDuration::from_nanos(
                    *all.iter().filter(|it| **it <= first + SECOND.max(first / 16)).max()?,
                ),
        )
    }

    /// Lets writes and copies go on until a time that is not after the next wake.
    pub fn advance(&mut self, now: SimTime) {
        let nanos = now.since(self.now).as_nanos();
        if nanos > 0 {
            self.now = now;
            self.miss_writes(nanos);
            self.copy(nanos);
            self.finish_moves();
            self.finish_replacements();
        }
    }

    fn finish_replacements(&mut self) {
        for drive in self.drives.iter_mut().filter(|it| it.is_replacement) {
            let mut tiers = self.volumes.iter().flat_map(|volume| &volume.tiers);
            drive.is_replacement = tiers.any(|tier| tier.run(drive.id).stale > 0);
        }
    }

    /// A drive that is away misses its share of the writes. Coarse tracking doubles what it must fetch (facts: s2d J4).
    fn miss_writes(&mut self, nanos: u64) {
        let away: Vec<_> =
            self.drives.iter().filter(|drive| !self.works(drive)).map(|it| it.id.index()).collect();
        for index in (0..self.volumes.len()).filter(|_| !away.is_empty() && !self.is_stopped) {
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
        if backlog.iter().all(|bytes| *bytes == 0) {
            return;
        }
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

    fn finish_moves(&mut self) {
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
            if let Some(source) = self.replaced_source(&self.volumes[volume].tiers[tier]) {
                self.volumes[volume].tiers[tier].end_move_from(source);
            } else if self.is_move_spoiled(&self.volumes[volume], &self.volumes[volume].tiers[tier]) {
                if self.volumes[volume].tiers[tier].moving == Some(JobKind::Rebalance) {
                    self.pool_mut().rebalance = Some(crate::timers::REBALANCE);
                }
                self.volumes[volume].tiers[tier].end_move();
                self.volumes[volume].copied = 0;
            }
        }
        for (volume, tier) in self.tier_indices() {
            if !self.plan_repair(volume, tier) {
                // A fault domain without a target does not hold up the others.
                let retired =
                    self.holders(&self.volumes[volume].tiers[tier]).filter(|it| it.0.retired.is_some());
                _ = distinct(retired.map(|it| it.0.domain))
                    .into_iter()
                    .any(|it| self.move_retired(volume, tier, Some(it)));
            }
        }
    }

    /// The only drive that a repair empties, if a new one has taken its place and all targets still work.
    fn replaced_source(&self, tier: &Tier) -> Option<usize> {
        let runs = || self.drives.iter().zip(&tier.runs).filter(|_| tier.moving == Some(JobKind::Repair));
        let mut sources = runs().filter(|(_, run)| run.leaving > 0).map(|(drive, _)| drive);
        let new = sources.next().filter(|it| it.is_replacement && it.retired.is_none())?;
        let is_sound = runs().all(|(drive, run)| run.arriving == 0 || self.works(drive));
        (is_sound && sources.next().is_none()).then(|| new.id.index())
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
        tier.moving.is_some() || self.retired_slabs(tier) == 0 || self.move_retired(volume, index, None)
    }

    /// In one fault domain, or in all. False if the slabs do not fit.
    fn move_retired(&mut self, volume: usize, index: usize, domain: Option<u32>) -> bool {
        let goal = self.repair_goal(&self.volumes[volume].tiers[index], domain);
        goal.map(|goal| self.begin_move(volume, index, JobKind::Repair, &goal)).is_some()
    }

    /// The slabs of each drive after a repair.
    fn repair_goal(&self, tier: &Tier, domain: Option<u32>) -> Option<Vec<u64>> {
        let (free, may_gain) = (self.free_slabs(), self.may_gain_partners(tier));
        let held = |drive: &Drive| {
            let leaves = drive.retired.is_some() && domain.is_none_or(|it| it == drive.domain);
            if leaves { 0 } else { tier.run(drive.id).slabs }
        };
        let is_target = |drive: &Drive| drive.takes_data() && self.works(drive) && may_gain(drive);
        let offer = |drive: &Drive| {
            let room = if is_target(drive) { free[drive.id.index()] } else { 0 };
            Offer { held: held(drive), room, weight: room }
        };
        // Counting is not enough: for some slab, the first places that it could go to hold its other pieces.
        let open = self.open_domains(tier);
        let sources: Vec<_> = self.holders(tier).map(|it| it.0).filter(|it| held(it) == 0).collect();
        let is_stuck = |source: &&Drive| {
            let is_in_the_way = |it: &&Drive| it.domain == source.domain && (held(it) == 0 || is_target(it));
            let mut beside = self.holders(tier).map(|it| it.0).filter(is_in_the_way);
            !open.contains(&source.domain)
                && (!self.candidates(tier).any(|it| it.domain == source.domain && is_target(it))
                    || beside.any(|other| self.share_stripe(tier, source, other)))
        };
        if (open.len() as u64) < tier.layout.outer.pieces && sources.iter().any(is_stuck) {
            return None;
        }
        let mut goal = self.place(tier, tier.stripes, &offer)?;
        self.drives.iter().for_each(|drive| goal[drive.id.index()] += held(drive));
        Some(goal)
    }

    /// The fault domains with enough working drives for their part of a stripe.
    fn open_domains(&self, tier: &Tier) -> Vec<u32> {
        let parts = distinct(self.candidates(tier).filter(|it| self.works(it)).map(|it| self.place_of(it)));
        let domains = parts.chunk_by(|a, b| a.0 == b.0);
        domains
            .filter(|parts| parts.len() as u64 >= tier.layout.inner.pieces)
            .map(|parts| parts[0].0)
            .collect()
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
                self.begin_move(volume, index, JobKind::Rebalance, &goal);
            }
        }
    }
}

//! What has happened. Changes of state are found by comparing with what was last reported.

use lab_units::{Bytes, HostId, Name};

use crate::{Detached, DriveId, DriveState, JobKind, PoolState, Spaces, VolumeState, Votes};

/// Facts: s2d V9.
const THRESHOLD_PERCENT: u64 = 70;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Event {
    DrivesAdded(HostId, u32),
    Enabled(bool),
    PoolAdded(Name),
    PoolRemoved(Name),
    DrivesPooled(u32),
    DriveRemoved(DriveId),
    /// Drives of one host that changed together.
    Drives(HostId, Vec<DriveId>, DriveState),
    Retired(DriveId, bool),
    /// A slow drive missed writes.
    Stalled(DriveId),
    /// The drives of this cache drive went to another.
    Rebound(DriveId),
    CacheFlushed,
    Maintenance(HostId, bool),
    NodeEmptied(HostId),
    VoteMoved {
        from: DriveId,
        to: DriveId,
    },
    Pool(PoolState, Votes),
    OverThreshold(bool),
    VolumeAdded(Name),
    VolumeResized(Name, Bytes),
    VolumeRemoved(Name),
    /// The volume's health has changed.
    Volume(Name, VolumeState),
    NeedsScan(Name, bool),
    /// With the bytes that are left.
    JobStarted(Name, JobKind, Bytes),
    JobSuspended(Name),
    /// With the bytes that it copied. It may have ended because its drives went away.
    JobEnded(Name, JobKind, Bytes),
}

// Facts: s2d L1.
lab_units::filings! { pub Event {
    Self::Pool(PoolState::NoQuorum, _) => Critical, Event::SOURCE, 102;
    Self::OverThreshold(true) => Warning, Event::SOURCE, 103;
    Self::OverThreshold(false) => Information, Event::SOURCE, 104;
    Self::Drives(.., DriveState::Failed | DriveState::WithoutCache) | Self::Stalled(_) => Error, Event::SOURCE, 203;
    Self::Drives(.., DriveState::Lost) => Error, Event::SOURCE, 205;
    Self::Retired(_, true) => Warning, Event::SOURCE, 206;
    Self::Drives(.., DriveState::Ok) => Information, Event::SOURCE, 207;
    Self::Volume(_, VolumeState::Detached(Detached::ByPolicy)) | Self::Pool(PoolState::Degraded, _)
    | Self::JobSuspended(_) | Self::Drives(.., DriveState::Slow) => Warning, Event::SOURCE;
    Self::Volume(_, VolumeState::Detached(Detached::MajorityDisksUnhealthy)) => Error, Event::SOURCE, 302;
    Self::Volume(_, VolumeState::NoRedundancy | VolumeState::Detached(_)) => Error, Event::SOURCE, 303;
    Self::Volume(_, VolumeState::Reduced { .. }) => Warning, Event::SOURCE, 304;
    Self::Volume(_, VolumeState::Ok) => Information, Event::SOURCE, 305;
    Self::NeedsScan(_, true) => Error, Event::SOURCE, 311;
    Self::DrivesAdded(..) => Information, lab_units::event_log::LAB;
    _ => Information, Event::SOURCE;
} }

impl Event {
    pub const SOURCE: &str = "StorageSpaces-Driver";
}

impl Spaces {
    pub fn is_over_threshold(&self) -> bool {
        let capacity = self.capacity();
        capacity.allocated.0 > capacity.size.0 / 100 * THRESHOLD_PERCENT
    }

    pub(crate) fn report(&mut self) {
        self.report_drives();
        if self.pool.is_some() {
            let now = (self.pool_state(), self.is_over_threshold());
            let before = std::mem::replace(&mut self.pool_mut().reported, now);
            self.events.extend((now.0 != before.0).then_some(Event::Pool(now.0, self.votes())));
            self.events.extend((now.1 != before.1).then_some(Event::OverThreshold(now.1)));
        }
        (0..self.volumes.len()).for_each(|index| self.report_volume(index));
    }

    /// Drive events come first, because they are the reason for the other events.
    fn report_drives(&mut self) {
        let mut changes: Vec<(HostId, Vec<DriveId>, DriveState)> = Vec::new();
        for index in 0..self.drives.len() {
            let state = self.drive_state(&self.drives[index]);
            let drive = &mut self.drives[index];
            if std::mem::replace(&mut drive.reported, state) != state && state != DriveState::InMaintenance {
                match changes.iter_mut().find(|it| (it.0, it.2) == (drive.host, state)) {
                    Some(change) => change.1.push(drive.id),
                    None => changes.push((drive.host, vec![drive.id], state)),
                }
            }
        }
        let others = std::mem::take(&mut self.events);
        self.events = changes
            .into_iter()
            .map(|(host, ids, state)| Event::Drives(host, ids, state))
            .chain(others)
            .collect();
    }

    fn report_volume(&mut self, index: usize) {
        let (state, job) = (self.volume_state(&self.volumes[index]), self.job(&self.volumes[index]));
        let volume = &mut self.volumes[index];
        let (name, doing) = (&volume.name, job.map(|job| (job.kind, job.is_suspended)));
        let (was, did) = std::mem::replace(&mut volume.reported, (state, doing));
        if let Some((kind, _)) = did.filter(|did| doing.is_none_or(|doing| doing.0 != did.0)) {
            self.events.push(Event::JobEnded(name.clone(), kind, Bytes(std::mem::take(&mut volume.copied))));
        }
        self.events.extend((was.health() != state.health()).then(|| Event::Volume(name.clone(), state)));
        match job.filter(|_| did != doing) {
            Some(job) if job.is_suspended => self.events.push(Event::JobSuspended(name.clone())),
            Some(job) => self.events.push(Event::JobStarted(name.clone(), job.kind, job.left)),
            None => (),
        }
    }
}

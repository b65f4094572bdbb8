//! Pool quorum (facts: s2d §4).

use crate::{Drive, DriveId, Health, Setting, Spaces, Usage, distinct};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Votes {
    pub present: u32,
    pub total: u32,
    pub needed: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PoolState {
    Ok,
    Degraded,
    /// By an administrator's choice. Volumes stay online.
    ReadOnly,
    NoQuorum,
}

impl PoolState {
    /// Facts: s2d S6.
    pub fn in_windows(self) -> (Health, &'static str) {
        match self {
            Self::Ok => (Health::Healthy, "OK"),
            Self::Degraded => (Health::Warning, "Degraded"),
            Self::ReadOnly => (Health::Unknown, "Read-only"),
            Self::NoQuorum => (Health::Unhealthy, "Read-only"),
        }
    }
}

impl Spaces {
    pub fn voters(&self) -> impl Iterator<Item = &Drive> {
        self.pool.iter().flat_map(|pool| &pool.voters).map(|id| self.drive(*id))
    }

    /// Half is enough: drives answer only in a cluster with quorum, whose database breaks the tie (facts: s2d P3, P6).
    pub fn votes(&self) -> Votes {
        let total = self.voters().count() as u32;
        let is_pair = distinct(self.voters().map(|drive| drive.domain)).len() <= 2;
        let present = self.voters().filter(|drive| self.works(drive)).count() as u32;
        Votes { present, total, needed: if is_pair { 1 } else { total.div_ceil(2) } }
    }

    pub fn pool_state(&self) -> PoolState {
        match self.votes() {
            votes if votes.present < votes.needed => PoolState::NoQuorum,
            _ if self.setting(Setting::ReadOnly) == 1 => PoolState::ReadOnly,
            votes if votes.present < votes.total => PoolState::Degraded,
            _ => PoolState::Ok,
        }
    }

    /// Facts: s2d P2. Of more than five fault domains, the first and the last four vote, as in E12.
    /// Drives that are away or retired come last, so that a new choice does not cost the pool its quorum.
    pub(crate) fn choose_voters(&mut self) {
        // By slot, so that the votes of a rack lie in different nodes.
        let rank = |it: &Drive| (it.domain, !self.works(it), it.retired.is_some(), it.slot, it.id);
        let drives = distinct(self.drives.iter().filter(|it| it.usage == Usage::Capacity).map(rank));
        let mut domains: Vec<_> = drives.chunk_by(|a, b| a.0 == b.0).collect();
        let each = match domains.len() {
            ..=2 => 3,
            3 | 4 => 2,
            5.. => 1,
        };
        while domains.len() > 5 {
            let away = domains.iter().position(|drives| !self.works(self.drive(drives[0].4)));
            domains.remove(away.unwrap_or(1));
        }
        self.pool_mut().voters =
            domains.into_iter().flat_map(|it| it.iter().take(each)).map(|it| it.4).collect();
    }

    /// A lost vote, by its place, and the drive that can take it (facts: s2d P4).
    pub(crate) fn movable_vote(&self) -> Option<(usize, DriveId)> {
        self.writable_pool().ok()?;
        let is_able = |drive: &Drive| drive.takes_data() && self.works(drive);
        let heir = |lost: &Drive| {
            let free = || {
                self.drives.iter().filter(|it| is_able(it) && self.voters().all(|voter| voter.id != it.id))
            };
            let beside = free().find(|it| it.domain == lost.domain);
            beside.or_else(|| free().find(|it| self.voters().all(|voter| voter.domain != it.domain)))
        };
        self.voters()
            .enumerate()
            .filter(|(_, it)| !is_able(it))
            .find_map(|(place, it)| Some((place, heir(it)?.id)))
    }
}

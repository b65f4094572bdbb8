//! The invariants of replication, and the bugs that tests plant to show that the checks find them.

use crate::{FailoverKind, Replication};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    /// A replica claims the moment of the next cycle.
    CopyRunsAhead,
    /// A planned failover is prepared without sending the last log.
    PrepareSendsNothing,
    /// A synchronous source confirms writes while its destination is silent.
    ConfirmsEarly,
    /// A replica claims the writes that were made while its log was in transit.
    CountsFromArrival,
    /// A failed transfer is never retried.
    NeverRetries,
}

impl Replication {
    pub fn plant(&mut self, bug: Bug) {
        self.bug = Some(bug);
    }

    /// Checks that no copy shows a later moment than its source.
    pub fn check_copies_behind(&self) -> Result<(), String> {
        for pair in self.pairs.values().filter(|it| it.follows_source()) {
            let source = self.source_moment(pair);
            if let Some(copy) = pair.latest.filter(|it| it.time > source.time || it.written > source.written)
            {
                return Err(format!(
                    "{} shows {}, but its source only {}",
                    pair.replica, copy.time, source.time
                ));
            }
        }
        let ahead = self.partnerships.iter().find(|it| it.is_ahead(self.now));
        ahead.map_or(Ok(()), |it| Err(format!("the copy of {} is ahead of its source", it.volume)))
    }

    /// Checks that only unplanned failovers have lost data.
    pub fn check_lossless_failovers(&self) -> Result<(), String> {
        let wrong =
            self.losses.iter().find(|(_, it)| it.kind != FailoverKind::Unplanned && it.lost.bytes.0 > 0);
        wrong.map_or(Ok(()), |(vm, it)| {
            Err(format!("{vm} lost {} in a failover that was {:?}", it.lost.bytes, it.kind))
        })
    }
}

//! The outage of a shared volume. Its first event reads the same whether it lasts for seconds or for hours.

use lab_cluster::{ClusterEvent, GroupState};
use lab_kernel::{Log, Record, SimDuration, SimTime};
use lab_session::Session;
use lab_units::CsvId;
use lab_world::Event;

use super::{LATER, SLACK};

/// With default settings another node becomes the coordinator sooner than this.
const LONG: SimDuration = SimDuration::from_secs(60);

/// A time in which a volume served no I/O.
pub(crate) struct Stall {
    csv: CsvId,
    pub(super) from: SimTime,
    /// The end, or the present if there is none yet.
    pub(super) until: SimTime,
}

impl Stall {
    /// The stall from this pause or failure of a volume on, if a change of coordinator does not explain its length.
    pub(crate) fn long_after(session: &Session, record: &Record<Event>) -> Option<Self> {
        let csv = match record.event {
            Event::CsvPaused(csv) | Event::CsvFailed(csv) => csv,
            Event::Cluster {
                note: ClusterEvent::GroupState { group, state: GroupState::Failed }, ..
            } => session.world().csvs.iter().find(|(_, it)| it.group == group)?.0,
            _ => return None,
        };
        let from = record.time;
        let (_, end) = stall_periods(session.log(), csv).into_iter().rfind(|(start, _)| *start <= from)?;
        let until = end.min(session.now());
        (until > from + LONG).then_some(Self { csv, from, until })
    }

    /// True if the volume is not back sooner in another run. Like any event, the stall may begin a little later there.
    pub(super) fn is_as_long_in(&self, log: &Log<Record<Event>>) -> bool {
        let first = stall_periods(log, self.csv).into_iter().find(|(_, end)| *end > self.from);
        let start = first.map(|(start, _)| start.max(self.from));
        start
            .filter(|it| *it < self.until.min(self.from + LATER))
            .is_some_and(|start| self.time_in(log, self.until) + SLACK >= self.until.since(start))
    }

    /// For how long the volume is stalled in another run, from the start of this stall up to `end`.
    pub(super) fn time_in(&self, log: &Log<Record<Event>>, end: SimTime) -> SimDuration {
        let inside = |time: SimTime| time.clamp(self.from, end);
        let stalls = stall_periods(log, self.csv).into_iter();
        stalls.fold(SimDuration::ZERO, |sum, (from, until)| sum + inside(until).since(inside(from)))
    }
}

/// The start and the end of each stall. An open one ends at [`SimTime::MAX`].
fn stall_periods(log: &Log<Record<Event>>, csv: CsvId) -> Vec<(SimTime, SimTime)> {
    let (mut all, mut since) = (Vec::new(), None);
    for record in log.iter() {
        match record.event {
            Event::CsvPaused(its) | Event::CsvHandedOver(its) if its == csv => {
                since = since.or(Some(record.time))
            }
            Event::CsvResumed { csv: its, .. } if its == csv => {
                all.extend(since.take().map(|from| (from, record.time)))
            }
            _ => (),
        }
    }
    all.extend(since.map(|from| (from, SimTime::MAX)));
    all
}

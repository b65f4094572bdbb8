//! What the pool has had to copy over time. The World keeps only the present, so a copy of the run follows the lab.

use lab_charts::series::Point;
use lab_session::Session;
use lab_world::spaces::Spaces;

/// One instant at a time, so that no corner of the line is missed.
const ENTRIES: u64 = 1;

pub(super) struct Backlog {
    copy: Session,
    /// The newest period in which something was left.
    points: Vec<Point>,
}

impl Backlog {
    pub(super) fn new(session: &Session) -> Backlog {
        Backlog { copy: session.at_origin(), points: Vec::new() }
    }

    /// Plays on towards the present of `session`. Gives the points once it is there.
    pub(super) fn follow(&mut self, session: &Session, is_over: impl Fn() -> bool) -> Option<Vec<Point>> {
        let played = &session.journal()[..session.played()];
        let is_skipped = played.get(self.copy.played()).is_some_and(|next| next.time < self.copy.now());
        if self.copy.now() > session.now() || is_skipped || !played.starts_with(self.copy.journal()) {
            *self = Backlog::new(session);
        }
        while !is_over() {
            let (next, before) = (played.get(self.copy.played()), self.copy.world().spaces().cloned());
            let goal = next.map_or(session.now(), |it| it.time);
            let is_there = self.copy.now() == goal && self.copy.next_event_time() != Some(goal);
            match next {
                Some(next) if is_there => self.copy.replay((*next.command).clone()),
                None if is_there => return Some(self.until_now()),
                _ => _ = self.copy.advance_to(goal, ENTRIES),
            }
            if let Some((before, after)) = before.zip(self.copy.world().spaces()).filter(|(a, b)| a != *b) {
                add_point(&mut self.points, &before, backlog_point(&before.at(after.now)));
                add_point(&mut self.points, after, backlog_point(after));
            }
        }
        None
    }

    fn until_now(&self) -> Vec<Point> {
        let mut points = self.points.clone();
        if let Some(spaces) = self.copy.world().spaces() {
            add_point(&mut points, spaces, backlog_point(&spaces.at(self.copy.now())));
        }
        points
    }
}

/// A new period begins at the last change of the pool.
fn add_point(points: &mut Vec<Point>, since: &Spaces, new: Point) {
    match points.last() {
        Some(last) if *last == new => (),
        Some((_, 1..)) => points.push(new),
        _ if new.1 > 0 => *points = vec![(since.now.as_nanos(), 0), backlog_point(since), new],
        _ => (),
    }
}

/// The bytes of all jobs, and the writes that absent drives have missed.
fn backlog_point(spaces: &Spaces) -> Point {
    let jobs = spaces.volumes.iter().filter_map(|volume| spaces.job(volume)).map(|job| job.left.0);
    let runs = spaces.volumes.iter().flat_map(|it| &it.tiers).flat_map(|tier| spaces.holders(tier));
    let missed =
        runs.filter(|(drive, _)| drive.retired.is_none() && !spaces.works(drive)).map(|it| it.1.stale);
    (spaces.now.as_nanos(), jobs.chain(missed).sum())
}

#[cfg(test)]
mod tests {
    use lab_kernel::SimDuration;
    use lab_world::Command;
    use lab_world::fault::{Fault, FaultTarget};
    use lab_world::spaces::DriveId;

    use super::*;
    use crate::state::lab::Lab;
    use crate::state::route::Route;

    #[test]
    fn backlog_chart_is_the_same_whether_recorded_live_or_replayed() {
        let mut session = Lab::open(&Route::Spaces).expect("it is a lab").session;
        let mut watched = Backlog::new(&session);
        session
            .submit(Command::Inject(Fault { name: "DriveLost", target: FaultTarget::Drive(DriveId(0)) }))
            .expect("it exists");
        let mut points = Vec::new();
        for _ in 0..10 {
            session.advance_by(SimDuration::from_secs(333));
            points = watched.follow(&session, || false).expect("it has time");
        }
        assert!(
            points.iter().any(|point| point.1 >> 30 >= 512) && points.last().is_some_and(|it| it.1 == 0),
            "{points:?}"
        );
        assert_eq!(Backlog::new(&session).follow(&session, || false), Some(points));
        session.undo();
        assert_eq!(watched.follow(&session, || false), Some(Vec::new()));
    }
}

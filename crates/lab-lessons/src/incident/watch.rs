//! Replays a run under the eyes of monitoring, to find when the symptom was there.

use std::ops::Range;

use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;

use super::Night;
use crate::LessonError;

/// How often monitoring looks while something is happening.
const INTERVAL: SimDuration = SimDuration::from_secs(10);
/// A guest boots without further events, but not for longer than this.
const CALM: SimDuration = SimDuration::from_secs(360);
/// A run of many days is looked at less often, so that judging it stays quick.
const MOST_LOOKS: u64 = 2_000;

impl Night {
    /// The periods from `from` to the present of `run` in which the symptom was there.
    pub(super) fn alerts(&self, run: &Session, from: SimTime) -> Result<Vec<Range<SimTime>>, LessonError> {
        let (end, mut lab) = (run.now(), run.clone());
        let interval = INTERVAL.max(SimDuration::from_nanos(end.since(from).as_nanos() / MOST_LOOKS));
        let activity = |lab: &Session| (lab.log().len(), lab.played());
        let (mut alerts, mut last_change) = (Vec::<Range<SimTime>>::new(), from);
        lab.seek(from);
        while lab.now() < end {
            let (now, before, is_healthy) = (lab.now(), activity(&lab), self.is_healthy(&lab)?);
            lab.advance_to(end.min(now + interval), u64::MAX);
            if now.since(last_change) > CALM {
                lab.advance_until(end, |it| activity(it) != before);
            }
            if activity(&lab) != before {
                last_change = lab.now();
            }
            match alerts.last_mut() {
                _ if is_healthy => (),
                Some(last) if last.end == now => last.end = lab.now(),
                _ => alerts.push(now..lab.now()),
            }
        }
        Ok(alerts)
    }
}

//! One direction of a NetFT route: whether a listener hears a sender on a network.
//!
//! The sender beats at whole multiples of its delay. The listener considers the route up until nothing has
//! arrived for its window, delay × threshold. Beats are not simulated one by one. A *train* is all beats sent
//! between two changes, and its first and last beat determine when the route changes next. Each end uses its
//! own copy of the cluster properties, so the sender's delay may exceed the listener's window. The route then
//! goes up and down with each beat, as a real one would.
//!
//! On a lossy network ([`Loss`]) the lost beats are known in advance. The route searches a limited distance
//! ahead for its next change, and later continues from there.
//!
//! At one instant things happen in this order: beats leave, beats arrive, the listener checks its timeout,
//! then everything else.

use lab_kernel::{Numbered, SimDuration, SimTime};
use lab_units::{HostId, NetworkId};

/// How far to search for the next change: in windows if the route is up, and in beats if it is down.
const AHEAD: u32 = 100;

/// Decides which beats are lost in one direction. The answer depends only on the seed, the network, the two
/// hosts and the time at which the beat leaves, so it needs no state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Loss {
    permille: u32,
    stream: Option<Numbered>,
}

impl Loss {
    /// Every beat arrives.
    pub const NONE: Self = Self { permille: 0, stream: None };

    /// Of 1,000 beats `permille` are lost on the way from one host to the other.
    pub fn new(seed: u64, network: NetworkId, from: HostId, to: HostId, permille: u32) -> Self {
        let purpose = || format!("net/loss/{}/{}/{}", network.0, from.0, to.0);
        let stream = (permille > 0).then(|| Numbered::stream(seed, &purpose()));
        Self { permille, stream }
    }

    /// The beat that leaves at `sent` never arrives.
    pub fn takes(self, sent: SimTime) -> bool {
        self.stream.is_some_and(|stream| stream.chance_permille(sent.as_nanos(), self.permille))
    }

    fn takes_all(self) -> bool {
        self.permille >= 1_000
    }
}

/// Beats sent at whole multiples of `delay`, after `after` and up to `until`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Train {
    after: SimTime,
    until: SimTime,
    delay: SimDuration,
}

impl Train {
    /// The first beat that leaves after `time`.
    fn next(&self, time: SimTime) -> Option<SimTime> {
        let time = time.max(self.after).as_nanos();
        let delay = self.delay.as_nanos();
        let next = SimTime::from_nanos((time / delay + 1) * delay);
        (next <= self.until).then_some(next)
    }

    /// The last beat that leaves at or before `time`.
    fn last(&self, time: SimTime) -> Option<SimTime> {
        let time = time.min(self.until).as_nanos();
        let delay = self.delay.as_nanos();
        let last = SimTime::from_nanos(time / delay * delay);
        (last > self.after).then_some(last)
    }
}

/// How a node hears another on one network.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Route {
    /// The listener considers the route up.
    pub up: bool,
    /// The state that the listener's service last got.
    pub told: bool,
    /// Counts changes; wake-ups of an earlier one are dropped.
    pub generation: u32,
    /// When a beat last arrived.
    pub heard: Option<SimTime>,
    /// The listener's timeout.
    window: SimDuration,
    /// From the speaker to the listener.
    latency: SimDuration,
    /// Beats that get through at present.
    sent: Option<Train>,
    /// Earlier trains that still have beats in flight.
    #[allow(clippy::box_collection)] // almost always none, in thousands of routes
    flying: Option<Box<Vec<Train>>>,
}

impl Route {
    /// A route on which nothing was ever heard.
    pub fn new(latency: SimDuration, window: SimDuration) -> Self {
        Self { up: false, told: false, generation: 0, heard: None, window, latency, sent: None, flying: None }
    }

    /// Resets the listener: it has heard nothing, and beats in flight are dropped.
    pub fn forget(&mut self) {
        let generation = self.generation + 1;
        *self = Self { generation, ..Self::new(self.latency, self.window) };
    }

    /// Sets the heartbeat delay (`None` if no beats get through) and the listener's timeout from `now` on.
    /// Returns true if either changed.
    pub fn change(
        &mut self,
        now: SimTime,
        delay: Option<SimDuration>,
        window: SimDuration,
        loss: Loss,
    ) -> bool {
        let delay = delay.filter(|_| !loss.takes_all());
        let same = self.sent.map(|train| train.delay) == delay;
        if same && self.window == window {
            return false;
        }
        self.settle(now, loss);
        if !same {
            let ended = self.sent.map(|train| Train { until: now, ..train });
            if let Some(train) = ended.filter(|train| self.has_beats_in_flight(train, now)) {
                self.flying.get_or_insert_default().push(train);
            }
            self.sent = delay.map(|delay| Train { after: now, until: SimTime::MAX, delay });
        }
        self.window = window;
        self.settle(now, loss);
        true
    }

    /// The listener's timeout.
    pub fn window(&self) -> SimDuration {
        self.window
    }

    /// Brings the route to `now`, the first moment at which it may have changed since it was last looked at.
    pub fn settle(&mut self, now: SimTime, loss: Loss) {
        let arrived =
            self.trains().filter_map(|train| self.last_arrival(&train, self.heard, now, loss)).max();
        if arrived > self.heard {
            (self.heard, self.up) = (arrived, true);
        }
        self.up &= self.heard.is_some_and(|heard| now < heard + self.window);
        if let Some(mut flying) = self.flying.take() {
            flying.retain(|train| self.has_beats_in_flight(train, now));
            self.flying = Some(flying).filter(|flying| !flying.is_empty());
        }
    }

    /// The time of the next change of a route that is settled at `now`. On a lossy network this may be an
    /// earlier time at which to continue the search.
    pub fn next(&self, now: SimTime, loss: Loss) -> Option<SimTime> {
        match self.heard.filter(|_| self.up) {
            Some(heard) => self.next_silence(heard, loss),
            None => self.trains().find_map(|train| self.first_arrival(&train, now, loss)),
        }
    }

    /// Steps from one beat that arrives to the last one that arrives before the listener would time out.
    fn next_silence(&self, mut heard: SimTime, loss: Loss) -> Option<SimTime> {
        for _ in 0..AHEAD {
            let silent = heard + self.window;
            let last = |train: Train| Some((self.last_arrival(&train, Some(heard), silent, loss)?, train));
            let Some((arrival, train)) = self.trains().filter_map(last).last() else { return Some(silent) };
            let endless = train.until == SimTime::MAX && train.delay <= self.window;
            if endless && loss == Loss::NONE {
                return None;
            }
            heard = arrival;
        }
        Some(heard)
    }

    /// Earlier beats first.
    fn trains(&self) -> impl Iterator<Item = Train> {
        self.flying.iter().flat_map(|flying| flying.iter().copied()).chain(self.sent)
    }

    /// Some beats of a train that has ended are still on their way, even if only to be lost.
    fn has_beats_in_flight(&self, train: &Train, now: SimTime) -> bool {
        train.last(SimTime::MAX).is_some_and(|last| last + self.latency > now)
    }

    /// The last beat of a train that arrived by `time`, and after `heard`.
    fn last_arrival(
        &self,
        train: &Train,
        heard: Option<SimTime>,
        time: SimTime,
        loss: Loss,
    ) -> Option<SimTime> {
        let mut sent = train.last(self.sent_for(time)?)?;
        while heard.is_none_or(|heard| sent + self.latency > heard) {
            if !loss.takes(sent) {
                return Some(sent + self.latency);
            }
            sent = train.last(SimTime::from_nanos(sent.as_nanos() - 1))?;
        }
        None
    }

    /// The first beat of a train that arrives after `now`; after many lost ones, a later one that may be lost too.
    fn first_arrival(&self, train: &Train, now: SimTime, loss: Loss) -> Option<SimTime> {
        let mut sent = train.next(self.sent_for(now).unwrap_or(SimTime::ZERO))?;
        for _ in 0..AHEAD {
            if !loss.takes(sent) {
                break;
            }
            sent = train.next(sent)?;
        }
        Some(sent + self.latency)
    }

    /// The time at which a beat that arrives at `time` was sent.
    fn sent_for(&self, time: SimTime) -> Option<SimTime> {
        time.as_nanos().checked_sub(self.latency.as_nanos()).map(SimTime::from_nanos)
    }
}

//! The history of a disk's writes, and the moments in it that copies show (facts: replication K2, K6).

use lab_kernel::{SimDuration, SimTime};
use lab_units::{BitsPerSec, Bytes};

/// An amount of data in bits multiplied by 10⁹, so that a rate times a duration is exact.
pub(crate) type Amount = u128;

const BYTE: Amount = 8 * 1_000_000_000;

pub(crate) fn amount_of(bytes: Bytes) -> Amount {
    Amount::from(bytes.0) * BYTE
}

/// Rounds up, so that only nothing is zero.
pub(crate) fn bytes_of(amount: Amount) -> Bytes {
    Bytes(u64::try_from(amount.div_ceil(BYTE)).unwrap_or(u64::MAX))
}

pub(crate) fn amount_in(span: SimDuration, rate: BitsPerSec) -> Amount {
    Amount::from(span.as_nanos()) * Amount::from(rate.0)
}

/// Rounds up; `None` if the rate is zero.
pub(crate) fn time_for(amount: Amount, rate: BitsPerSec) -> Option<SimDuration> {
    let nanos = (rate.0 > 0).then(|| amount.div_ceil(rate.0.into()))?;
    Some(SimDuration::from_nanos(u64::try_from(nanos).unwrap_or(u64::MAX)))
}

/// A state of a disk: everything that was written until a time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Moment {
    pub time: SimTime,
    pub(crate) written: Amount,
    /// For how long the disk had been written to.
    pub(crate) busy: SimDuration,
}

impl Moment {
    pub(crate) fn unwritten(time: SimTime) -> Self {
        Self { time, ..Self::default() }
    }
}

/// The writes that a copy lacks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Unsaved {
    /// How long it took to make these writes. A time in which the guest wrote nothing does not count.
    pub span: SimDuration,
    pub bytes: Bytes,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FailoverKind {
    /// The primary has handed over.
    Planned,
    /// The source was lost while its synchronous copy was in sync.
    InSync,
    Unplanned,
}

/// The outcome of a failover.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Loss {
    pub kind: FailoverKind,
    /// When the failover happened.
    pub time: SimTime,
    /// The moment that the surviving copy showed.
    pub shown: SimTime,
    pub lost: Unsaved,
    /// The part of `lost` that the former primary wrote after the failover.
    pub discarded: Unsaved,
}

/// How much a guest or a volume has written, as a function of time.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Writes {
    pub(crate) origin: Moment,
    /// Each rate with the moment at which it began. Never empty.
    rates: Vec<(Moment, BitsPerSec)>,
}

impl Writes {
    pub(crate) fn starting_at(time: SimTime) -> Self {
        Self::continuing(Moment::unwritten(time))
    }

    pub(crate) fn continuing(origin: Moment) -> Self {
        Self { origin, rates: vec![(origin, BitsPerSec(0))] }
    }

    fn current(&self) -> (Moment, BitsPerSec) {
        self.rates[self.rates.len() - 1]
    }

    pub(crate) fn rate(&self) -> BitsPerSec {
        self.current().1
    }

    /// Also drops the history before `needed_from`.
    pub(crate) fn set_rate(&mut self, now: SimTime, rate: BitsPerSec, needed_from: SimTime) {
        if rate != self.rate() {
            self.rates.push((self.at(now), rate));
            let obsolete =
                self.rates.partition_point(|(start, _)| start.time <= needed_from).saturating_sub(1);
            self.rates.drain(..obsolete);
        }
    }

    pub(crate) fn at(&self, time: SimTime) -> Moment {
        let (start, rate) =
            *self.rates.iter().rfind(|(start, _)| start.time <= time).unwrap_or(&self.rates[0]);
        let span = if rate.0 > 0 { time.since(start.time) } else { SimDuration::ZERO };
        Moment { time, written: start.written + amount_in(span, rate), busy: start.busy + span }
    }

    /// The last time until `now` at which no more than this had been written.
    pub(crate) fn time_of(&self, written: Amount, now: SimTime) -> SimTime {
        let Some((start, rate)) = self.rates.iter().rfind(|(start, _)| start.written <= written) else {
            return self.rates[0].0.time;
        };
        let nanos =
            (written - start.written).checked_div(rate.0.into()).and_then(|it| u64::try_from(it).ok());
        nanos.map_or(now, |nanos| now.min(start.time + SimDuration::from_nanos(nanos)))
    }

    pub(crate) fn after(&self, moment: Moment, now: SimTime) -> Unsaved {
        let last = self.at(now);
        Unsaved {
            span: last.busy.saturating_sub(moment.busy),
            bytes: bytes_of(last.written.saturating_sub(moment.written)),
        }
    }
}

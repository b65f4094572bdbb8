//! A client's view of a machine: pings, a TCP session, a file copy and a monitor's heartbeat.
//!
//! No packets are simulated. Losses, delays and broken connections are computed from the machine's outages.
//! The TCP intervals and counts are the commonly documented Windows defaults; the others are assumed.

use lab_kernel::{SimDuration, SimTime};
use lab_units::{BitsPerSec, Bytes};

/// Echo requests leave once a second, as `ping -t` sends them.
pub const PING_EVERY: SimDuration = SimDuration::from_secs(1);
/// The delay before the first retransmission; each later one waits twice as long. This is the minimum in
/// Windows, assumed here because round trips are short.
pub(crate) const TCP_FIRST_RETRY: SimDuration = SimDuration::from_millis(300);
/// Retransmissions of a segment before the connection is given up: TcpMaxDataRetransmissions. With the first after
/// 300 ms the last leaves after 9.3 s and the connection ends after 18.9 s, the "about 20 s" of facts: migration §1.
pub(crate) const TCP_RETRIES: u32 = 5;
/// A monitor asks this often. Assumed.
pub(crate) const HEARTBEAT_EVERY: SimDuration = SimDuration::from_secs(5);
/// The monitor raises an alarm after this many consecutive misses. Assumed.
pub(crate) const HEARTBEAT_MISSES: u64 = 3;
/// The rate of an undisturbed file copy. Assumed.
pub(crate) const COPY_RATE: BitsPerSec = BitsPerSec::mega(800);

/// A span in which the machine does not answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outage {
    pub from: SimTime,
    /// When the outage ended, or `None` if it is still going on.
    pub until: Option<SimTime>,
    /// The VM or host lost its memory, and with it all sessions.
    pub forgets: bool,
}

/// What became of a session or copy in one outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Survival {
    /// The session stalled and then continued.
    Held { stalled: SimDuration },
    /// The session waits and tries again.
    Waits,
    /// The session broke.
    Broken {
        /// When the application got the error.
        at: SimTime,
    },
}

/// What a client saw up to a moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Seen {
    /// Echo requests sent, and how many of them nobody answered.
    pub pings: (u64, u64),
    pub longest: SimDuration,
    /// Segments sent again.
    pub retransmissions: u64,
    /// The total time for which the session and the copy stalled.
    pub stalled: SimDuration,
    /// The times at which the session and the copy broke. Both restart as soon as the machine answers.
    pub broken: Vec<SimTime>,
    /// Copied since the last break.
    pub copied: Bytes,
    /// Heartbeats asked for, and unanswered.
    pub heartbeats: (u64, u64),
    /// Alarms of the monitor.
    pub alarms: u64,
}

/// When the retransmissions of a segment leave, counted from its loss, and when it is given up.
pub fn retries() -> (Vec<SimDuration>, SimDuration) {
    let (mut wait, mut at) = (TCP_FIRST_RETRY, SimDuration::ZERO);
    let mut leave = Vec::new();
    for _ in 0..TCP_RETRIES {
        at += wait;
        leave.push(at);
        wait = wait * 2;
    }
    (leave, at + wait)
}

/// The effect of an outage on a busy session as of `now`, and the number of retransmissions.
pub fn survival(outage: &Outage, now: SimTime) -> (Survival, u64) {
    let (leave, give_up) = retries();
    let lasted = outage.until.map(|until| until.since(outage.from));
    let sofar = lasted.unwrap_or_else(|| now.since(outage.from));
    let tried = leave.iter().filter(|at| **at < sofar && outage.from + **at <= now).count() as u64;
    // Only what has been sent by now can have been answered.
    let sent = |at: &&SimDuration| outage.from + **at <= now;
    let answered = lasted.and_then(|lasted| leave.iter().find(|at| **at >= lasted).filter(sent).copied());
    match answered {
        // The restarted system does not know the session and resets it.
        Some(at) if outage.forgets => (Survival::Broken { at: outage.from + at }, tried + 1),
        Some(at) => (Survival::Held { stalled: at }, tried + 1),
        None if now.since(outage.from) >= give_up => (Survival::Broken { at: outage.from + give_up }, tried),
        None => (Survival::Waits, tried),
    }
}

/// What a client that began at `since` has seen by `now`. Outages are in order and do not overlap.
pub fn look(outages: &[Outage], since: SimTime, now: SimTime) -> Seen {
    let span = |outage: &Outage| (outage.from.max(since), outage.until.unwrap_or(now).min(now));
    let within: Vec<&Outage> = outages.iter().filter(|outage| span(outage).0 < span(outage).1).collect();
    let mut seen = Seen { pings: (count_intervals(since, now, PING_EVERY), 0), ..Seen::default() };
    seen.heartbeats = (count_intervals(since, now, HEARTBEAT_EVERY), 0);
    let mut copying_since = since;
    let mut stalled_in_copy = SimDuration::ZERO;
    for outage in within {
        let (from, until) = span(outage);
        seen.longest = seen.longest.max(until.since(from));
        seen.pings.1 += ticks_between(since, from, until, PING_EVERY);
        let missed = ticks_between(since, from, until, HEARTBEAT_EVERY);
        seen.heartbeats.1 += missed;
        seen.alarms += u64::from(missed >= HEARTBEAT_MISSES);
        let (survival, retried) = survival(outage, now);
        seen.retransmissions += retried;
        match survival {
            Survival::Held { stalled } => {
                seen.stalled += stalled;
                stalled_in_copy += stalled;
            }
            Survival::Waits => stalled_in_copy += until.since(from),
            Survival::Broken { at } => {
                seen.broken.extend(Some(at).filter(|at| *at >= since));
                copying_since = at.max(until);
                stalled_in_copy = SimDuration::ZERO;
            }
        }
    }
    let copying = SimDuration::from_nanos(
        now.since(copying_since.min(now)).as_nanos().saturating_sub(stalled_in_copy.as_nanos()),
    );
    seen.copied = COPY_RATE.bytes_in_nanos(copying.as_nanos());
    seen
}

/// Every echo request up to `now`, and whether it was answered.
pub fn pings(outages: &[Outage], since: SimTime, now: SimTime) -> Vec<(SimTime, bool)> {
    let lost = |at: SimTime| {
        outages.iter().any(|outage| outage.from <= at && outage.until.is_none_or(|until| at < until))
    };
    let sent = (1..=count_intervals(since, now, PING_EVERY)).map(|count| since + PING_EVERY * count);
    sent.map(|at| (at, !lost(at))).collect()
}

/// Multiples of `every` after `since`, up to and including `now`.
fn count_intervals(since: SimTime, now: SimTime, every: SimDuration) -> u64 {
    now.since(since).as_nanos() / every.as_nanos()
}

/// The number of those ticks from `from` up to, but not including, `until`.
fn ticks_between(since: SimTime, from: SimTime, until: SimTime, every: SimDuration) -> u64 {
    let before = |time: SimTime| time.since(since).as_nanos().div_ceil(every.as_nanos()).max(1);
    before(until) - before(from)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(millis: u64) -> SimTime {
        SimTime::ZERO + SimDuration::from_millis(millis)
    }

    fn out(from: u64, until: u64) -> Outage {
        Outage { from: at(from), until: Some(at(until)), forgets: false }
    }

    fn seen(outages: &[Outage]) -> Seen {
        look(outages, at(0), at(60_000))
    }

    #[test]
    fn facts_migration_1_tcp_connection_times_out_after_about_20_seconds() {
        let (leave, give_up) = retries();
        assert_eq!(leave.last(), Some(&SimDuration::from_millis(9_300)));
        assert_eq!(give_up, SimDuration::from_millis(18_900));
    }

    #[test]
    fn individual_pings_match_the_ping_count() {
        for outages in [vec![], vec![out(9_900, 10_445)], vec![out(2_000, 3_000), out(10_000, 31_500)]] {
            let one_by_one = pings(&outages, at(500), at(45_000));
            let lost = one_by_one.iter().filter(|(_, answered)| !answered).count() as u64;
            assert_eq!(look(&outages, at(500), at(45_000)).pings, (one_by_one.len() as u64, lost));
        }
    }

    #[test]
    fn s1_24_clients_do_not_notice_a_half_second_blackout() {
        let seen = seen(&[out(10_100, 10_645)]);
        assert_eq!((seen.pings, seen.heartbeats), ((60, 0), (12, 0)));
        assert_eq!((seen.stalled, seen.retransmissions), (SimDuration::from_millis(900), 2));
        assert!(seen.broken.is_empty());
    }

    #[test]
    fn ping_sent_during_the_blackout_is_lost() {
        assert_eq!(seen(&[out(9_900, 10_445)]).pings, (60, 1));
        assert_eq!(seen(&[out(10_000, 13_000)]).pings, (60, 3));
    }

    #[test]
    fn a_quick_migration_of_half_a_minute_breaks_the_session_and_alarms_the_monitor() {
        let seen = seen(&[out(10_100, 40_100)]);
        assert_eq!(seen.broken, [at(29_000)]);
        assert_eq!((seen.pings, seen.heartbeats, seen.alarms), ((60, 30), (12, 6), 1));
        assert_eq!(seen.copied, COPY_RATE.bytes_in_nanos(19_900_000_000), "the copy restarted");
    }

    #[test]
    fn restarted_vm_resets_the_session_on_the_first_segment() {
        let outage = Outage { forgets: true, ..out(10_000, 14_000) };
        assert_eq!(survival(&outage, at(60_000)), (Survival::Broken { at: at(14_500) }, 4));
    }

    #[test]
    fn tcp_session_stays_open_during_an_outage_until_it_times_out() {
        let outage = Outage { until: None, ..out(10_000, 0) };
        assert_eq!(survival(&outage, at(15_000)), (Survival::Waits, 4));
        assert_eq!(survival(&outage, at(30_000)), (Survival::Broken { at: at(28_900) }, 5));
    }
}

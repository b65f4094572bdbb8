//! The comparison mode for many migrations at once: bytes without identity, links shared max-min fairly, no hosts'
//! software. It has the simplifications of SimGrid (facts: simgrid §1), so that their times can be compared.
//!
//! When a migration begins or ends, only flows that share links with it, directly or indirectly, are recomputed.

use lab_kernel::{Calendar, SimDuration, SimTime, Ticket};
use lab_units::{BitsPerSec, Bytes};
use lab_world::precopy::Textbook;
use lab_world::share::{Flow, max_min};

/// One byte in the unit of rate × time: bits per second times nanoseconds.
const BYTE: u128 = 8 * 1_000_000_000;

/// One migration to play. The rate in its `textbook` is ignored.
#[derive(Clone, Debug)]
pub struct Move {
    /// The memory to copy, and the stop rule.
    pub textbook: Textbook,
    /// The links that the migration crosses.
    pub crosses: Vec<u32>,
}

/// The result of one migration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Finished {
    /// From the first byte to the last.
    pub total: SimDuration,
    /// The part of the total with the guest paused.
    pub downtime: SimDuration,
    pub sent: Bytes,
}

struct Link {
    capacity: BitsPerSec,
    /// Workers whose migrations cross this link.
    on: Vec<u32>,
    /// The last round of sharing that visited this link, and its index in that round.
    seen: (u32, u32),
}

/// Plays a queue of migrations, one after the other.
struct Worker<'a> {
    queue: std::slice::Iter<'a, Move>,
    current: Option<Sending<'a>>,
    seen: u32,
    due: Option<Ticket>,
}

struct Sending<'a> {
    plan: &'a Move,
    began: SimTime,
    pass_began: SimTime,
    last: bool,
    sent: Bytes,
    /// The remainder of this pass at `since`, in [`BYTE`]s.
    left: u128,
    since: SimTime,
    rate: BitsPerSec,
}

struct Fluid<'a> {
    links: Vec<Link>,
    workers: Vec<Worker<'a>>,
    /// The flows of the last round of sharing. The next round reuses their memory.
    flows: Vec<Flow>,
    calendar: Calendar<u32>,
    now: SimTime,
    round: u32,
    done: Vec<Finished>,
}

/// Plays the queues side by side, each in its order. Returns the results in the order in which the migrations ended.
pub fn play(capacities: &[BitsPerSec], queues: &[Vec<Move>]) -> Vec<Finished> {
    let link = |capacity: &BitsPerSec| Link { capacity: *capacity, on: Vec::new(), seen: (0, 0) };
    let worker = |queue| Worker { queue, current: None, seen: 0, due: None };
    let mut fluid = Fluid {
        links: capacities.iter().map(link).collect(),
        workers: queues.iter().map(|queue| worker(queue.iter())).collect(),
        flows: Vec::new(),
        calendar: Calendar::default(),
        now: SimTime::ZERO,
        round: 0,
        done: Vec::new(),
    };
    let mut touched = Vec::new();
    for worker in 0..fluid.workers.len() as u32 {
        fluid.begin_next(worker, &mut touched);
    }
    fluid.share(&mut touched);
    while let Some(now) = fluid.calendar.next_time() {
        fluid.now = now;
        // Handle everything that ends at this instant, then recompute the shares once.
        while fluid.calendar.next_time() == Some(now) {
            let (_, worker) = fluid.calendar.pop().expect("it is next");
            fluid.pass_ended(worker, &mut touched);
        }
        fluid.share(&mut touched);
    }
    fluid.done
}

impl Fluid<'_> {
    fn begin_next(&mut self, worker: u32, touched: &mut Vec<u32>) {
        let own = &mut self.workers[worker as usize];
        let Some(plan) = own.queue.next() else { return };
        for link in &plan.crosses {
            self.links[*link as usize].on.push(worker);
        }
        touched.extend(&plan.crosses);
        own.current = Some(Sending {
            began: self.now,
            pass_began: self.now,
            last: false,
            sent: plan.textbook.memory,
            left: u128::from(plan.textbook.memory.0) * BYTE,
            since: self.now,
            rate: BitsPerSec(0),
            plan,
        });
    }

    fn pass_ended(&mut self, worker: u32, touched: &mut Vec<u32>) {
        let own = &mut self.workers[worker as usize];
        own.due = None;
        let current = own.current.as_mut().expect("only who sends is awaited");
        if current.last {
            let (total, downtime) = (self.now.since(current.began), self.now.since(current.pass_began));
            self.done.push(Finished { total, downtime, sent: current.sent });
            for link in &current.plan.crosses {
                self.links[*link as usize].on.retain(|other| *other != worker);
            }
            touched.extend(&current.plan.crosses);
            own.current = None;
            return self.begin_next(worker, touched);
        }
        current.next_pass(self.now);
        let due = self.now + current.time_left();
        own.due = Some(self.calendar.insert(due, worker));
    }

    /// Recomputes the shares of all flows that are connected to the touched links.
    fn share(&mut self, touched: &mut Vec<u32>) {
        self.round += 1;
        let (mut links, mut workers): (Vec<u32>, Vec<u32>) = (Vec::new(), Vec::new());
        while let Some(link) = touched.pop() {
            let known = &mut self.links[link as usize];
            if known.seen.0 == self.round {
                continue;
            }
            known.seen = (self.round, links.len() as u32);
            links.push(link);
            for worker in &known.on {
                let own = &mut self.workers[*worker as usize];
                if own.seen != self.round {
                    own.seen = self.round;
                    workers.push(*worker);
                    touched.extend(own.current.iter().flat_map(|sending| &sending.plan.crosses));
                }
            }
        }
        let capacities: Vec<BitsPerSec> =
            links.iter().map(|link| self.links[*link as usize].capacity).collect();
        self.describe_flows(&workers);
        let rates = max_min(&self.flows[..workers.len()], &capacities);
        for (worker, rate) in workers.into_iter().zip(rates) {
            self.set_rate(worker, rate);
        }
    }

    /// Writes each worker's flow, with the links numbered as in this round.
    fn describe_flows(&mut self, workers: &[u32]) {
        let unlimited = Flow { crosses: Vec::new(), wants: BitsPerSec(u64::MAX) };
        self.flows.resize(self.flows.len().max(workers.len()), unlimited);
        for (flow, worker) in self.flows.iter_mut().zip(workers) {
            let sending = self.workers[*worker as usize].current.as_ref().expect("only who sends has a flow");
            flow.crosses.clear();
            flow.crosses.extend(sending.plan.crosses.iter().map(|link| self.links[*link as usize].seen.1));
        }
    }

    fn set_rate(&mut self, worker: u32, rate: BitsPerSec) {
        let own = &mut self.workers[worker as usize];
        let current = own.current.as_mut().expect("only who sends has a share");
        if current.rate == rate {
            return;
        }
        current.advance(self.now);
        current.rate = rate;
        if let Some(ticket) = own.due.take() {
            self.calendar.cancel(ticket);
        }
        own.due = Some(self.calendar.insert(self.now + current.time_left(), worker));
    }
}

impl Sending<'_> {
    fn advance(&mut self, now: SimTime) {
        let gone = u128::from(self.rate.0) * u128::from(now.since(self.since).as_nanos());
        self.left = self.left.saturating_sub(gone);
        self.since = now;
    }

    fn time_left(&self) -> SimDuration {
        let nanos = self.left.div_ceil(u128::from(self.rate.0).max(1));
        SimDuration::from_nanos(u64::try_from(nanos).unwrap_or(u64::MAX))
    }

    /// The next pass sends the writes of the last one. If they are few, the guest is paused for it.
    fn next_pass(&mut self, now: SimTime) {
        let took = now.since(self.pass_began);
        // The rate at the end of the pass. It may have changed during the pass.
        let textbook = Textbook { rate: self.rate.bytes_per_sec().max(1), ..self.plan.textbook };
        let left = textbook.dirtied_in(took);
        self.last = textbook.is_last(left);
        self.sent += left;
        self.left = u128::from(left.0) * BYTE;
        (self.pass_began, self.since) = (now, now);
    }
}

//! A breadth-first search over settled clusters.

use std::collections::{BTreeMap, BTreeSet};
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

use lab_cluster::{Group, GroupKind, Order, Phase, Tag, Witness};
use lab_kernel::{SimDuration, SimTime};
use lab_units::{NodeSet, WindowsVersion};

use super::moves::{Move, possible};
use super::proof::{self, Before, Situation};
use crate::bench::canon::Canon;
use crate::bench::schedule::Schedule;
use crate::bench::{DISK_GROUP, DISK_LUN, Rack, node, secs};

/// A cluster, and how far to search.
#[derive(Clone, Copy, Debug)]
pub struct Model {
    pub version: WindowsVersion,
    pub nodes: u32,
    pub witness: Option<Witness>,
    /// The number of moves in a row. The cluster settles after each.
    pub depth: u32,
    /// The first `bursts` moves of a sequence are also interrupted by a second move, after each of their events.
    pub bursts: u32,
}

#[derive(Debug, Default)]
pub struct SearchResult {
    /// Distinct settled clusters from which every move was played.
    pub states: usize,
    /// Runs of one move.
    pub runs: u64,
    /// Runs of two overlapping moves.
    pub bursts: u64,
    pub events: u64,
    pub seen: BTreeSet<Situation>,
}

/// A cluster must settle within this time.
const LIMIT: SimDuration = SimDuration::from_secs(300);
/// A second move overlaps the first for this long after the last change.
const OVERLAP: SimDuration = SimDuration::from_secs(11);
/// A cluster has settled if nothing has changed for this long. A node that cannot join starts over every 20 s.
const QUIET: SimDuration = SimDuration::from_secs(25);

#[derive(Clone)]
struct State {
    rack: Rack,
    trail: Vec<(Move, Schedule)>,
}

struct Search {
    model: Model,
    canon: Canon,
    settled: BTreeSet<u64>,
    /// States that a successful burst has passed through, each with the time that it then took to settle.
    passed: BTreeMap<u64, SimDuration>,
    found: SearchResult,
}

impl Model {
    pub fn explore(self) -> SearchResult {
        let mut search = Search {
            model: self,
            canon: Canon::default(),
            settled: BTreeSet::new(),
            passed: BTreeMap::new(),
            found: SearchResult::default(),
        };
        let mut level = Vec::from_iter(search.keep_if_new(self.start()));
        for depth in 0..self.depth {
            for state in std::mem::take(&mut level) {
                search.visit(&state, depth, &mut level);
            }
        }
        SearchResult { states: search.settled.len(), ..search.found }
    }

    fn start(self) -> State {
        let mut rack = Rack::new(self.version, self.nodes, self.witness);
        rack.latency = SimDuration::ZERO;
        rack.checks_known = false; // the swarm checks that
        rack.agenda.set_schedule(self.schedules()[0]);
        rack.run(secs(30));
        let group = Group::new(GroupKind::Disk(DISK_LUN), node(1));
        rack.order(1, Order::AddGroup(DISK_GROUP, Box::new(group)));
        let mut run = Settling::new(&rack);
        while run.step(&mut rack) {}
        State { rack, trail: Vec::new() }
    }

    fn moves(self, rack: &Rack) -> Vec<Move> {
        possible(rack, self.nodes, self.witness.is_some())
    }

    /// Every order of up to three nodes, or three orders of four; each with and without a delay between the nodes.
    fn schedules(self) -> Vec<Schedule> {
        let orders: &[[u32; 4]] = match self.nodes {
            2 => &[[1, 2, 0, 0], [2, 1, 0, 0]],
            3 => &[[1, 2, 3, 0], [1, 3, 2, 0], [2, 1, 3, 0], [2, 3, 1, 0], [3, 1, 2, 0], [3, 2, 1, 0]],
            _ => &[[1, 2, 3, 4], [4, 3, 2, 1], [3, 1, 4, 2]],
        };
        let spreads = [0, 400].map(SimDuration::from_millis);
        orders.iter().flat_map(|order| spreads.map(|spread| Schedule { order: *order, spread })).collect()
    }
}

impl Search {
    /// Plays every move from a settled cluster, and adds the new clusters that result to `next`.
    fn visit(&mut self, state: &State, depth: u32, next: &mut Vec<State>) {
        let model = self.model;
        let before = Before::of(&state.rack, model.nodes);

        for first in model.moves(&state.rack) {
            let schedules = if depth == 0 { usize::MAX } else { 2 };
            for (index, schedule) in model.schedules().into_iter().take(schedules).enumerate() {
                let State { mut rack, mut trail } = state.clone();
                trail.push((first.clone(), schedule));
                rack.agenda.set_schedule(schedule);
                let interrupts = depth < model.bursts && index < if model.nodes < 3 { 2 } else { 1 };
                print_path_on_panic(
                    || format!("{model:?}\n{trail:?}"),
                    || self.play(&mut rack, &before, &first, interrupts),
                );
                if depth + 1 < model.depth {
                    next.extend(self.keep_if_new(State { rack, trail }));
                }
            }
        }
    }

    fn play(&mut self, rack: &mut Rack, before: &Before, first: &Move, interrupts: bool) {
        first.apply(rack);
        let mut moments = Vec::from_iter(interrupts.then(|| rack.clone()));
        let mut run = Settling::new(rack);
        while run.step(rack) {
            self.found.events += 1;
            if interrupts && rack.now.since(run.changed) < OVERLAP {
                moments.push(rack.clone());
            }
        }
        self.found.runs += 1;
        self.check_settled(rack, before, &before.majorities(rack, &[first]));
        let mut majorities = BTreeMap::new();
        // Latest first: a move that commutes with the next event then leads straight to a known state.
        for moment in moments.iter().rev() {
            for second in self.model.moves(moment) {
                let majorities = majorities
                    .entry(second.clone())
                    .or_insert_with(|| before.majorities(rack, &[first, &second]));
                print_path_on_panic(
                    || format!("{second:?} at {} interrupts:", moment.now),
                    || self.burst(moment.clone(), before, &second, majorities),
                );
            }
        }
    }

    /// Plays a second move until the cluster settles, or reaches a state from which the same claims were proved.
    fn burst(&mut self, mut rack: Rack, before: &Before, second: &Move, majorities: &[NodeSet]) {
        self.found.bursts += 1;
        second.apply(&mut rack);
        let mut run = Settling::new(&rack);
        let mut path = Vec::new();
        let end = loop {
            if rack.is_between_instants() && (path.len() < 2 || run.changed == rack.now) {
                let key = self.canon.fingerprint(&rack, (rack.agenda.schedule(), majorities));
                if let Some(rest) = self.passed.get(&key) {
                    proof::majority_never_stopped(&rack, majorities);
                    break rack.now + *rest;
                }
                path.push((key, rack.now));
            }
            self.found.events += 1;
            if !run.step(&mut rack) {
                self.check_settled(&rack, before, majorities);
                break rack.now;
            }
        };
        run.check_limit(end);
        // Recorded only now, so that a run that loops cannot prove itself.
        self.passed.extend(path.into_iter().map(|(key, time)| (key, end.since(time))));
    }

    fn check_settled(&mut self, rack: &Rack, before: &Before, majorities: &[NodeSet]) {
        proof::one_view(rack, self.model.nodes);
        proof::majority_is_up(rack, majorities);
        proof::majority_never_stopped(rack, majorities);
        proof::record_situations(rack, before, self.model.nodes, &mut self.found.seen);
    }

    fn keep_if_new(&mut self, mut state: State) -> Option<State> {
        state.rack.forget_history();
        self.settled.insert(self.canon.fingerprint(&state.rack, ())).then_some(state)
    }
}

/// Prints how a failure was reached.
fn print_path_on_panic(path: impl FnOnce() -> String, run: impl FnOnce()) {
    if let Err(cause) = catch_unwind(AssertUnwindSafe(run)) {
        eprintln!("{}", path());
        resume_unwind(cause);
    }
}

/// Runs a cluster until it has been [`QUIET`], and then to the leader's next resync, if there is a leader.
struct Settling {
    begun: SimTime,
    changed: SimTime,
    /// The phase, view and database version of each node.
    progress: [Option<(Phase, Option<u64>, Tag)>; 4],
    resyncs: bool,
}

impl Settling {
    fn new(rack: &Rack) -> Self {
        Self { begun: rack.now, changed: rack.now, progress: [None; 4], resyncs: false }
    }

    /// Handles one event. Returns false if the cluster has settled.
    fn step(&mut self, rack: &mut Rack) -> bool {
        if rack.is_between_instants() && rack.is_silent() {
            return false;
        }
        self.resyncs |= rack.is_resync_next();
        rack.step();
        if !rack.is_between_instants() {
            return true;
        }
        self.check_limit(rack.now);
        for (known, machine) in self.progress.iter_mut().zip(rack.machines.values()) {
            let service = &machine.service;
            let now = (
                service.phase(),
                service.view_epoch(),
                service.database().map_or(Tag::default(), |db| db.tag),
            );
            if known.replace(now) != Some(now) {
                self.changed = rack.now;
            }
        }
        let resyncs = std::mem::take(&mut self.resyncs);
        rack.now.since(self.changed) < QUIET || !(resyncs || rack.up().is_empty())
    }

    fn check_limit(&self, now: SimTime) {
        assert!(now.since(self.begun) < LIMIT, "not settled since {}", self.begun);
    }
}

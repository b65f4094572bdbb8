//! The benchmarks of `cargo xtask bench`. Every function here runs natively and as Wasm. The two programs differ
//! only in their clock and their printer (`src/bin/bench.rs`).
//!
//! A new benchmark is one file and one line in [`ALL`].

mod cluster;
mod import;
mod kernel;
mod moves;
mod plan;
mod precopy;
mod script;
mod session;
mod sites;
mod spaces;

pub struct Bench {
    /// The key in the ledger. It is the same natively and in Wasm, and must not change.
    pub name: &'static str,
    /// The unit of the result. Higher is better if it ends in `/s`.
    pub unit: &'static str,
    pub goal: Option<Goal>,
    /// Does the work and returns the result in that unit.
    pub run: fn(&Stopwatch) -> f64,
}

/// The upper limit of a result. Both kinds are ratios, so they apply on every machine.
#[derive(Clone, Copy, Debug)]
pub enum Goal {
    /// The result is already a ratio.
    Ratio(f64),
    /// The result is in milliseconds. It is divided by the time that a million events take in a bare queue.
    Queues(f64),
}

/// What a million events in a bare queue took on the machine for which the goals were first set in milliseconds.
const FIRST_QUEUE_MS: f64 = 1_000.0 / 30.0;
/// The same in Wasm.
const FIRST_QUEUE_MS_IN_WASM: f64 = 1_000.0 / 21.0;

const fn row(name: &'static str, unit: &'static str, run: fn(&Stopwatch) -> f64) -> Bench {
    Bench { name, unit, goal: None, run }
}

impl Bench {
    const fn at_most(self, ratio: f64) -> Self {
        Self { goal: Some(Goal::Ratio(ratio)), ..self }
    }

    const fn in_queues(self, queues: f64) -> Self {
        Self { goal: Some(Goal::Queues(queues)), ..self }
    }

    /// Restates a goal that was set in native milliseconds.
    const fn natively(self, milliseconds: f64) -> Self {
        Self { goal: Some(Goal::Queues(milliseconds / FIRST_QUEUE_MS)), ..self }
    }

    /// Restates a goal that was set in milliseconds of the page.
    const fn in_the_page(self, milliseconds: f64) -> Self {
        Self { goal: Some(Goal::Queues(milliseconds / FIRST_QUEUE_MS_IN_WASM)), ..self }
    }
}

/// All benchmarks, in the order of the output.
pub const ALL: &[Bench] = &[
    row("a million events in a bare queue", "ms", kernel::bare_queue),
    row("calendar: insert and pop, 1,000 pending", "events/s", kernel::calendar_1_000),
    row("calendar: insert and pop, 100,000 pending", "events/s", kernel::calendar_100_000),
    row("random numbers below a bound", "draws/s", kernel::draws),
    row("engine: 64 hosts that wake once a second", "events/s", kernel::engine),
    row("pre-copy of 4 GiB at 10 Gbit/s, 10 % dirty", "ms", precopy::four_gib),
    row("pre-copy of 4 GiB at 10 Gbit/s, 50 % dirty", "ms", precopy::four_gib_half_dirty),
    row("pre-copy of 64 GiB at 25 Gbit/s, 10 % dirty", "ms", precopy::sixty_four_gib),
    row("pre-copy of 4 GiB against a bare bitmap, 10 % dirty", "times", precopy::four_gib_over_floor)
        .at_most(1.2),
    row("pre-copy of 64 GiB against a bare bitmap, 10 % dirty", "times", precopy::sixty_four_gib_over_floor)
        .at_most(1.2),
    row("pre-copy of 4 GiB, pages of its memory", "pages/s", precopy::pages_per_second),
    row("clone the dirty maps of 64 guests of 16 GiB", "ms", precopy::clones),
    row("build two nodes with a CSV and three VMs", "ms", session::build_two_nodes),
    row("the S1 scenario as a console script", "ms", session::s1_script),
    row("a script loop of a million turns", "ms", script::million_turns).in_the_page(1_000.0),
    row("a script loop of a million turns against a bare map", "times", script::loop_over_floor),
    row("build 64 nodes", "ms", session::build_sixty_four_nodes),
    row("build 64 nodes, 64 volumes and 8,000 VMs", "ms", session::build_largest).natively(246.0),
    row("import 64 nodes and 8,000 VMs against their preset", "times", import::over_preset).at_most(2.0),
    row("3 nodes, a host lost and back, 720 s", "ms", session::story).in_the_page(7.4),
    row("a live migration of 4 GiB on two nodes", "ms", session::live_migration),
    // `cargo xtask bench` compares the next two with SimGrid, and finds them by their names.
    row("1,000 migrations among 640 busy VMs", "ms", moves::thousand),
    row("1,000 migrations among 8,000 busy VMs", "ms", moves::thousand_in_full_cluster),
    row("1,000 migrations among 640 VMs that write at random", "ms", moves::thousand_with_random_writes),
    row("1,000 migrations of 1 GB, 640 VMs on 64 hosts", "ms", moves::thousand_queued),
    row("drain a node, 8,000 VMs of 4 GB on 64 hosts", "ms", moves::drain),
    row("the longest second of that drain", "ms", moves::drain_slice).in_the_page(50.0),
    row("8,000 VMs on 64 hosts idle for an hour", "ms", moves::idle_full).in_the_page(120.0),
    row("128 live migrations of 4 GiB at once", "simulated s/s", moves::in_flight),
    // 120 times real time, where a bare bitmap took 538 million writes a second.
    row("128 live migrations against their writes to a bare bitmap", "times", moves::in_flight_over_floor)
        .at_most(1.15),
    row("make and boot 8,000 VMs on 64 hosts", "ms", moves::boot_full).natively(246.0),
    row("a host of 64 lost, 125 of 8,000 VMs restarted", "ms", moves::host_failure).natively(5.0),
    row("a host lost among 64 volumes and 8,000 VMs, five minutes", "ms", cluster::host_loss),
    row("16 hosts with 24 drives each: build, lose a host, repair", "ms", spaces::host_loss)
        .natively(FIRST_QUEUE_MS),
    row("the same drives with ten times the capacity", "times", spaces::tenfold).at_most(1.2),
    row("why a VM was down, after 50 crashes of its hosts", "ms", spaces::why_after_crashes).natively(300.0),
    row("a day with 200 replicated VMs", "ms", sites::day).natively(10.0 * FIRST_QUEUE_MS),
    row("3 nodes idle", "simulated s/s", session::idle_three),
    row("64 nodes idle", "simulated s/s", session::idle_sixty_four),
    row("64 nodes idle for an hour", "ms", cluster::idle_ms),
    row("ten idle hours with 64 LUNs against 6 LUNs", "times", cluster::idle_luns).at_most(2.0),
    row("64 nodes and flapping networks, two minutes", "ms", cluster::flapping_ms),
    row("64 nodes and flapping networks, what comes due", "events/s", cluster::flapping_events),
    row("64 nodes and flapping networks, every invariant checked", "% longer", cluster::watching),
    row("a host lost among 8,000 VMs, guarded as in the page", "% longer", cluster::guard_overhead),
    row("one look at every invariant, 8,000 VMs", "ms", cluster::invariant_sweep),
    row("seek in a 2 h run with 24 migrations", "ms", session::seek),
    row("the longest of 100 seeks in 2 h of 64 nodes", "ms", session::seek_sixty_four).in_the_page(50.0),
    row("the longest of 100 seeks in 2 h of 64 nodes and 8,000 VMs", "ms", session::seek_largest)
        .in_the_page(50.0),
    row("link of 64 nodes and 8,000 VMs, there and back", "ms", session::link).in_the_page(16.0),
    row("weak points of 16 hosts and 20 VMs, with pairs", "ms", session::pairs).natively(5_000.0),
    row("weak points of 16 hosts and 200 VMs, with pairs", "ms", session::pairs_of_many_vms).in_queues(86.0),
    row("weak points of 64 hosts and 8,000 VMs", "ms", session::weak_points_of_largest).in_queues(290.0),
    row("the quorum matrix of 64 hosts and 8,000 VMs", "ms", session::quorum_matrix).in_queues(29.0),
    row("a whole plan for 4 hosts and 60 VMs", "ms", plan::small).in_the_page(300.0),
    row("a whole plan for 16 hosts and 800 VMs", "ms", plan::medium).in_the_page(3_000.0),
    row("a whole plan for 64 hosts and 8,000 VMs", "ms", plan::largest).natively(20_000.0),
];

/// The number of rounds per measurement.
const ROUNDS: usize = 15;
/// A round is at least this long, so that the clock's resolution does not matter.
const ROUND_MS_MIN: f64 = 50.0;

/// No further round begins after this time.
const LONG_MS: f64 = 5_000.0;

/// A clock in milliseconds, with an arbitrary origin.
#[derive(Clone, Copy, Debug)]
pub struct Stopwatch {
    now_ms: fn() -> f64,
    unit: Unit,
}

/// What a [`Stopwatch`] gives for a piece of work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Unit {
    Milliseconds,
    /// Multiples of the time that a million events take in a bare queue.
    Queues,
    /// The work is done once, for a tool that counts its instructions.
    Instructions,
}

impl Stopwatch {
    pub const fn new(now_ms: fn() -> f64) -> Self {
        Self { now_ms, unit: Unit::Milliseconds }
    }

    /// The same, but each piece of work is done only once, in a function that callgrind can find.
    pub const fn counted(self) -> Self {
        Self { unit: Unit::Instructions, ..self }
    }

    /// Operations per second. Each call of `work` does `count` operations.
    pub fn per_second(&self, count: u32, work: impl FnMut()) -> f64 {
        f64::from(count) * 1_000.0 / self.milliseconds(work)
    }

    /// The time of one call, in milliseconds.
    pub fn once(&self, work: impl FnOnce()) -> f64 {
        let begun = (self.now_ms)();
        work();
        (self.now_ms)() - begun
    }

    /// The average time of a call in the fastest round.
    pub fn milliseconds(&self, mut work: impl FnMut()) -> f64 {
        match self.unit {
            Unit::Instructions => self.once(|| counted(&mut work)),
            Unit::Queues => self.ratio(work, kernel::queue()),
            Unit::Milliseconds => self.rounds(|| self.round(&mut work))[0],
        }
    }

    /// Converts a time that [`Self::once`] measured.
    pub fn in_its_unit(&self, milliseconds: f64) -> f64 {
        if self.unit == Unit::Queues { milliseconds / self.round(&mut kernel::queue()) } else { milliseconds }
    }

    /// How many times as long `work` takes as `limit`. A shared machine changes its speed from second to second, so each
    /// round is compared with the limit just before and after it. The median counts.
    pub fn ratio(&self, mut work: impl FnMut(), mut limit: impl FnMut()) -> f64 {
        if self.unit == Unit::Instructions {
            return self.milliseconds(work) / self.milliseconds(limit);
        }
        let mut before = self.round(&mut limit);
        let ratios = self.rounds(|| {
            let (took, after) = (self.round(&mut work), self.round(&mut limit));
            2.0 * took / (std::mem::replace(&mut before, after) + after)
        });
        ratios[ratios.len() / 2]
    }

    /// The results of several rounds, the lowest first.
    fn rounds(&self, mut round: impl FnMut() -> f64) -> Vec<f64> {
        let (begun, mut results) = ((self.now_ms)(), Vec::new());
        while results.len() < ROUNDS && (self.now_ms)() - begun < LONG_MS {
            results.push(round());
        }
        results.sort_by(f64::total_cmp);
        results
    }

    /// The average time of a call in one round.
    fn round(&self, work: &mut dyn FnMut()) -> f64 {
        let (begun, mut calls, mut took) = ((self.now_ms)(), 0_u32, 0.0);
        while took < ROUND_MS_MIN {
            // Reading the clock takes as long as a short call, so it is read after ever larger batches.
            let batch = (calls / 4).max(1);
            (0..batch).for_each(|_| work());
            calls += batch;
            took = (self.now_ms)() - begun;
        }
        took / f64::from(calls)
    }
}

/// `cargo xtask bench --count` knows this function by its name.
#[inline(never)]
fn counted(work: &mut dyn FnMut()) {
    work();
    // Without this, the call above would become a jump.
    std::hint::black_box(());
}

/// Runs the benchmarks whose names contain one of these words, or all if there are no words. Prints each
/// measurement as one line of JSON.
pub fn run_all(stopwatch: Stopwatch, words: &[String], mut print: impl FnMut(&str)) {
    let wanted = |bench: &&Bench| words.is_empty() || words.iter().any(|word| bench.name.contains(word));
    for bench in ALL.iter().filter(wanted) {
        let value = (bench.run)(&stopwatch);
        match bench.goal {
            None => print(&format_result(bench.name, bench.unit, value, None)),
            Some(Goal::Ratio(goal)) => print(&format_result(bench.name, bench.unit, value, Some(goal))),
            Some(Goal::Queues(goal)) => {
                print(&format_result(bench.name, bench.unit, value, None));
                if stopwatch.unit != Unit::Instructions {
                    let queues = (bench.run)(&Stopwatch { unit: Unit::Queues, ..stopwatch });
                    print(&format_result(bench.name, "queues", queues, Some(goal)));
                }
            }
        }
    }
}

/// Names and units contain no quotes or backslashes, so they need no escaping.
fn format_result(name: &str, unit: &str, value: f64, goal: Option<f64>) -> String {
    let goal = goal.map_or("null".into(), |goal| goal.to_string());
    format!("{{\"name\":\"{name}\",\"unit\":\"{unit}\",\"value\":{value},\"goal\":{goal}}}")
}

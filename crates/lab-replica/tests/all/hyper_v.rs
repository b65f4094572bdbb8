//! One VM and its replica. The naive replica holds the writes that existed when the last complete transfer began.

use lab_kernel::{Rng, SimDuration, SimTime};
use lab_replica::{
    Action, Bug, Contact, Event, FailoverKind, Health, Pair, Reach, Refusal, Replication, Rules, Settings,
    Side, State, VmEvent,
};
use lab_units::{BitsPerSec, Bytes, HostId, VmId, WindowsVersion};

use crate::naive::{SECOND, SEEDS, WriteList, assert_found, check_invariants, rate_of, set_writers, settle};

const VMS: [VmId; 2] = [VmId(0), VmId(1)];
const LINK: BitsPerSec = rate_of_link(10);

const fn rate_of_link(megabytes: u64) -> BitsPerSec {
    BitsPerSec(Bytes::mib(megabytes).0 * 8)
}

#[derive(Default)]
struct Lab {
    model: Replication,
    is_cut: bool,
    is_host_down: [bool; 2],
    is_running: [bool; 2],
    load: u32,
    writes: [WriteList; 2],
    /// When the transfer under way began, and when the last complete one did.
    in_transit: Option<SimTime>,
    safe: SimTime,
    failovers: Vec<FailoverKind>,
}

impl Lab {
    fn new(settings: Settings, bug: Option<Bug>) -> Self {
        let mut lab = Self { is_running: [true, false], load: 4, ..Self::default() };
        bug.into_iter().for_each(|bug| lab.model.plant(bug));
        let contact = lab.contact(VMS[0]);
        lab.model
            .enable(&"SQL1".into(), VMS, full_disk(4), settings, contact)
            .expect("the VM has no replica yet");
        lab
    }

    fn pair(&self) -> &Pair {
        self.model.pairs().next().expect("the lab has one pair")
    }

    fn contact(&self, primary: VmId) -> Contact {
        let is_open = !self.is_cut && self.is_host_down == [false; 2];
        Contact {
            from: HostId(primary.0),
            to: HostId(1 - primary.0),
            is_sender_up: !self.is_host_down[primary.0 as usize],
            suspends_transfer: false,
            is_primary_off: !self.is_running[primary.0 as usize],
            reach: if is_open { Reach::Open } else { Reach::Unreachable },
            room: Bytes::gib(100),
        }
    }

    fn writers(&self) -> [(VmId, u32); 2] {
        VMS.map(|vm| (vm, if self.is_running[vm.0 as usize] { self.load } else { 0 }))
    }

    fn settle(&mut self) -> Result<(), String> {
        let (now, writers) = (self.model.now(), self.writers());
        let before = self.pair().arrivals.last().copied();
        self.model.report_contact(self.pair().id, self.contact(self.pair().primary));
        set_writers(&mut self.model, &writers);
        let events = settle(&mut self.model, LINK);
        if let Some(arrival) = self.pair().arrivals.last().filter(|it| Some(**it) != before) {
            // An empty log arrives at once, and the next may have been closed since.
            self.safe = if arrival.bytes.0 == 0 { arrival.shown } else { self.in_transit.unwrap_or(now) };
        }
        self.in_transit = self.pair().in_transit().map(|it| it.0);
        for event in events {
            if let Event::Vm(_, VmEvent::FailedOver(loss)) = event {
                let writes = &self.writes[self.pair().primary.0 as usize];
                let shown = if loss.shown < self.pair().latest.expect("a failover needs a copy").time {
                    loss.shown
                } else {
                    self.safe
                };
                writes.compare(writes.count_until(shown), shown, loss.lost)?;
                self.failovers.push(loss.kind);
            }
        }
        check_invariants(&self.model)
    }

    fn act(&mut self, side: Side, action: &Action) -> Result<(), Refusal> {
        let (vm, before) = (self.pair().vm_at(side), self.model.clone());
        let outcome = self.model.act(vm, &"SQL1".into(), false, action, VmId(9));
        match (&outcome, action) {
            (Err(_), _) => assert_eq!(self.model, before, "the refused {action:?} has changed the model"),
            (Ok(()), Action::CancelFailover) if side == Side::Replica => {
                self.is_running[vm.0 as usize] = false
            }
            (Ok(()), Action::FailOver(_)) => self.writes[vm.0 as usize] = WriteList::default(),
            (Ok(()), Action::Reverse) => self.safe = self.pair().latest.unwrap_or_default().time,
            _ => (),
        }
        outcome
    }

    fn wait(&mut self, seconds: u32) -> Result<(), String> {
        self.settle()?;
        let end = self.model.now() + SECOND * seconds.into();
        for (vm, count) in self.writers() {
            (0..seconds).for_each(|at| {
                self.writes[vm.0 as usize].write(self.model.now() + SECOND * at.into(), count)
            });
        }
        while self.model.now() < end {
            self.model.advance(self.model.next_wake().map_or(end, |wake| wake.min(end)));
            self.settle()?;
        }
        Ok(())
    }

    fn disturb(&mut self, rng: &mut Rng) {
        let host = rng.below(2) as usize;
        match rng.below(8) {
            0 => self.is_cut = rng.below(2) == 0,
            1 => self.load = rng.below(48),
            2 if self.is_host_down[host] => self.is_host_down[host] = false,
            2 => {
                self.is_host_down[host] = true;
                if std::mem::take(&mut self.is_running[host]) {
                    self.model.report_crash(VMS[host]);
                }
            }
            3 | 4 => self.is_running[host] = false,
            _ => {
                let may_start = self.model.check_start(VMS[host], &"SQL1".into()).is_ok();
                self.is_running[host] = may_start && !self.is_host_down[host];
            }
        }
    }

    /// Repairs everything, and runs the commands that the manual gives for each state.
    fn recover(&mut self) -> Result<(), String> {
        (self.is_cut, self.is_host_down, self.is_running, self.load) = (false, [false; 2], [false; 2], 4);
        self.wait(1)?;
        let remedies: &[_] = match (self.pair().state(Side::Primary), self.pair().failover) {
            (_, Some(_)) => &[(Side::Primary, Action::BecomeReplica), (Side::Replica, Action::Reverse)],
            (State::Suspended | State::ResynchronizeSuspended, _) => &[(Side::Primary, Action::Resume)],
            _ => &[],
        };
        for (side, action) in remedies {
            self.act(*side, action).map_err(|refusal| format!("recovery: {refusal}"))?;
        }
        // Each of these is refused unless it is needed.
        let _ = self.act(Side::Primary, &Action::CancelFailover);
        let _ = self.act(Side::Primary, &Action::StartInitialCopy(SimDuration::ZERO));
        for _ in 0..2 {
            self.wait(1_800)?;
            let _ = self.act(Side::Primary, &Action::Resynchronize);
        }
        self.is_running[self.pair().primary.0 as usize] = true;
        self.act(Side::Primary, &Action::ResetStatistics).expect("it is always allowed");
        self.wait(3_600)?;
        let found = (self.pair().state(Side::Primary), self.pair().health(Side::Primary, self.model.now()).0);
        (found == (State::Replicating, Health::Normal))
            .then_some(())
            .ok_or_else(|| format!("recovery: {found:?}"))
    }
}

fn random_run(seed: u64, bug: Option<Bug>) -> Result<Vec<FailoverKind>, String> {
    let mut rng = Rng::stream(seed, "replica/hyper-v");
    let interval = SimDuration::from_secs([30, 300, 900][rng.below(3) as usize]);
    let settings =
        Settings { interval, history: rng.below(3), is_compressed: rng.below(2) == 0, ..Settings::default() };
    let mut lab = Lab::new(settings, bug);
    let actions = [
        Action::StartInitialCopy(SimDuration::ZERO),
        Action::StopInitialCopy,
        Action::Suspend,
        Action::Resume,
        Action::Resynchronize,
        Action::StopResynchronizing,
        Action::Prepare,
        Action::TestFailover(None),
        Action::FailOver(None),
        Action::FailOver(Some(0)),
        Action::CancelFailover,
        Action::CompleteFailover,
        Action::Reverse,
        Action::BecomeReplica,
    ];
    for _ in 0..120 {
        match rng.below(6) {
            0 => lab.disturb(&mut rng),
            1 => {
                // A planned failover, which single random steps would rarely make.
                lab.is_running[lab.pair().primary.0 as usize] = false;
                lab.settle()?;
                if rng.below(4) == 0 && lab.act(Side::Primary, &Action::Prepare).is_ok() {
                    lab.wait(rng.below(200))?;
                    let _ = lab.act(Side::Replica, &Action::FailOver(None));
                }
            }
            _ => {
                let side = if rng.below(2) == 0 { Side::Primary } else { Side::Replica };
                let _ = lab.act(side, &actions[rng.below(actions.len() as u32) as usize]);
            }
        }
        lab.wait(rng.below(120))?;
    }
    lab.recover().map(|()| lab.failovers)
}

#[test]
fn random_runs_match_the_naive_list_and_recover() {
    let run = |seed| random_run(seed, None).unwrap_or_else(|error| panic!("seed {seed}: {error}"));
    let failovers: Vec<_> = SEEDS.flat_map(run).collect();
    for kind in [FailoverKind::Planned, FailoverKind::Unplanned] {
        assert!(failovers.iter().filter(|it| **it == kind).count() >= 10, "too few failovers were {kind:?}");
    }
}

#[test]
fn random_runs_find_each_seeded_bug() {
    for (bug, check) in [
        (Bug::CopyRunsAhead, "copy ahead"),
        (Bug::PrepareSendsNothing, "lossless"),
        (Bug::CountsFromArrival, "naive list"),
        (Bug::NeverRetries, "recovery"),
    ] {
        assert_found(check, |seed| random_run(seed, Some(bug)).map(drop));
    }
}

#[test]
fn host_sends_three_logs_at_a_time() {
    let mut lab = Lab::default();
    for vm in (0..5).map(VmId) {
        let (disks, contact) = (full_disk(1), lab.contact(VMS[0]));
        lab.model.enable(&"VM".into(), [vm, VmId(vm.0 + 10)], disks, Settings::default(), contact).unwrap();
        lab.model.act(vm, &"VM".into(), false, &Action::StartInitialCopy(SimDuration::ZERO), vm).unwrap();
    }
    settle(&mut lab.model, rate_of(4));
    assert_eq!(lab.model.transfers().len(), 3);
}

#[test]
fn the_window_for_resynchronization_takes_whole_seconds() {
    let check = |milliseconds| {
        let resync_window = (SimDuration::from_millis(milliseconds), SimDuration::ZERO);
        Settings { resync_window, ..Settings::default() }.check(Rules::of(WindowsVersion::Ws2022))
    };
    assert!(check(2_000).is_ok() && check(2_500).is_err());
}

fn full_disk(gigabytes: u64) -> lab_replica::Disks {
    let size = Bytes::gib(gigabytes);
    lab_replica::Disks { size, data: size, ..lab_replica::Disks::default() }
}

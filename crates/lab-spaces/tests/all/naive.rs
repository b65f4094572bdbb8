//! A second model, with one record for each slab. It places, votes, retires and repairs by itself, and shares only the
//! names of the states with the real one. It has no cache, no racks, no full drives and no rates.

use lab_kernel::Rng;
use lab_spaces::Resiliency::*;
use lab_spaces::{Detached, DriveFault, Resiliency, VolumeState};

use crate::lab::Lab;

/// Drives in a node.
const EACH: usize = 4;

#[derive(Clone, Copy, Debug)]
struct Design {
    resiliency: Resiliency,
    nodes: usize,
    /// The slabs of a stripe: in all, at most in one node, and needed to read it.
    slabs: usize,
    in_a_node: usize,
    needed: usize,
}

const DESIGNS: [Design; 7] = [
    Design { resiliency: TwoWayMirror, nodes: 2, slabs: 2, in_a_node: 1, needed: 1 },
    Design { resiliency: NestedMirror, nodes: 2, slabs: 4, in_a_node: 2, needed: 1 },
    Design { resiliency: ThreeWayMirror, nodes: 3, slabs: 3, in_a_node: 1, needed: 1 },
    Design { resiliency: SingleParity, nodes: 3, slabs: 3, in_a_node: 1, needed: 2 },
    Design { resiliency: DualParity, nodes: 4, slabs: 4, in_a_node: 1, needed: 2 },
    Design { resiliency: TwoWayMirror, nodes: 3, slabs: 2, in_a_node: 1, needed: 1 },
    Design { resiliency: ThreeWayMirror, nodes: 4, slabs: 3, in_a_node: 1, needed: 1 },
];

#[derive(Clone, Copy, Debug)]
enum Action {
    Power(usize, bool),
    Pull(usize, bool),
    Fail(usize, bool),
    Write,
    /// Long enough for every timer and job.
    Wait,
}

#[derive(Clone, Copy, Default)]
struct Drive {
    is_off: bool,
    is_pulled: bool,
    has_failed: bool,
    is_retired: bool,
    votes: bool,
}

impl Drive {
    fn answers(self) -> bool {
        !self.is_off && !self.is_pulled && !self.has_failed
    }

    fn is_due(self) -> bool {
        !self.is_off && !self.is_retired && !self.answers()
    }
}

#[derive(Clone, Copy)]
struct Slab {
    drive: usize,
    is_current: bool,
}

struct Naive {
    design: Design,
    drives: Vec<Drive>,
    stripes: Vec<Vec<Slab>>,
    /// Seeds the next move.
    moves: u64,
}

impl Naive {
    fn new(design: Design, stripes: usize) -> Naive {
        let voters = if design.nodes == 2 { 3 } else { 2 };
        let drives = (0..design.nodes * EACH)
            .map(|it| Drive { votes: it % EACH < voters, ..Drive::default() })
            .collect();
        let mut naive = Naive { design, drives, stripes: vec![Vec::new(); stripes], moves: 0 };
        naive.stripes = naive.moved(|_| true).expect("the design fits");
        naive
    }

    /// The stripes with these slabs on random drives that may take them; `None` if one finds no drive.
    fn moved(&self, moves: impl Fn(&Slab) -> bool) -> Option<Vec<Vec<Slab>>> {
        let (mut stripes, mut rng) = (self.stripes.clone(), Rng::stream(self.moves, "slabs"));
        for stripe in &mut stripes {
            stripe.retain(|slab| !moves(slab));
            while stripe.len() < self.design.slabs {
                let may_take = |drive: &usize| {
                    self.drives[*drive].answers()
                        && stripe.iter().all(|it| it.drive != *drive)
                        && stripe.iter().filter(|it| it.drive / EACH == drive / EACH).count()
                            < self.design.in_a_node
                };
                let targets: Vec<_> = (0..self.drives.len()).filter(may_take).collect();
                let drive = targets[(rng.next_u32() as usize).checked_rem(targets.len())?];
                stripe.push(Slab { drive, is_current: true });
            }
        }
        Some(stripes)
    }

    fn repaired(&self) -> Option<Vec<Vec<Slab>>> {
        (0..self.design.nodes).find_map(|node| {
            let is_retired = |slab: &Slab| slab.drive / EACH == node && self.drives[slab.drive].is_retired;
            self.stripes.iter().flatten().any(is_retired).then(|| self.moved(is_retired))?
        })
    }

    fn has_quorum(&self) -> bool {
        let present = self.drives.iter().filter(|it| it.votes && it.answers()).count();
        present >= if self.design.nodes == 2 { 1 } else { self.design.nodes }
    }

    fn state(&self) -> VolumeState {
        let answers = |slab: &Slab| self.drives[slab.drive].answers();
        let lacks = |is_good: &dyn Fn(&&Slab) -> bool| {
            self.stripes.iter().any(|it| it.iter().filter(is_good).count() < self.design.needed)
        };
        let slabs = || self.stripes.iter().flatten();
        let (is_incomplete, is_degraded) = (!slabs().all(answers), slabs().any(|it| !it.is_current));
        if !self.has_quorum() {
            VolumeState::Detached(Detached::MajorityDisksUnhealthy)
        } else if lacks(&|it| answers(it)) {
            VolumeState::Detached(Detached::Incomplete)
        } else if lacks(&|it| answers(it) && it.is_current) {
            VolumeState::NoRedundancy
        } else if is_incomplete || is_degraded {
            let is_in_service = slabs().any(|it| answers(it) && !it.is_current) || self.repaired().is_some();
            VolumeState::Reduced { is_incomplete, is_degraded, is_in_service }
        } else {
            VolumeState::Ok
        }
    }

    fn act(&mut self, action: Action) {
        match action {
            Action::Power(node, is_up) => {
                self.drives[node * EACH..][..EACH].iter_mut().for_each(|it| it.is_off = !is_up)
            }
            Action::Pull(drive, on) => self.drives[drive].is_pulled = on,
            Action::Fail(drive, on) => {
                self.drives[drive].has_failed = on;
                self.mark(false, |it| it.has_failed);
            }
            Action::Write if self.state().is_online() => self.mark(false, |it| !it.answers()),
            Action::Wait if self.has_quorum() => self.wait(),
            Action::Write | Action::Wait => (),
        }
        if self.has_quorum() {
            self.retire(|it| it.has_failed);
        }
    }

    fn mark(&mut self, is_current: bool, on: fn(Drive) -> bool) {
        self.stripes
            .iter_mut()
            .flatten()
            .filter(|it| on(self.drives[it.drive]))
            .for_each(|it| it.is_current = is_current);
    }

    fn retire(&mut self, is_time: fn(Drive) -> bool) {
        for node in self.drives.chunks_mut(EACH) {
            let are_few = node.iter().filter(|it| it.is_due()).count() <= 2;
            for drive in node {
                drive.is_retired =
                    !drive.answers() && (drive.is_retired || are_few && drive.is_due() && is_time(*drive));
            }
        }
    }

    fn wait(&mut self) {
        for node in self.drives.chunks_mut(EACH) {
            while let Some(from) = node.iter().position(|it| it.votes && !it.answers())
                && let Some(to) = node.iter().position(|it| !it.votes && it.answers())
            {
                (node[from].votes, node[to].votes) = (false, true);
            }
        }
        // Failed drives are repaired before pulled ones are retired.
        self.repair();
        self.retire(|_| true);
        self.repair();
        if self.state() == VolumeState::Ok {
            self.stripes = self.moved(|_| true).expect("they fit now");
        }
    }

    fn repair(&mut self) {
        self.moves += 1;
        if self.state().is_online() {
            self.mark(true, Drive::answers);
            while let Some(stripes) = self.repaired() {
                self.moves += 1;
                self.stripes = stripes;
            }
        }
    }
}

fn act(lab: &mut Lab, action: Action) {
    match action {
        Action::Power(node, is_up) => lab.power(node, is_up),
        Action::Pull(drive, on) => lab.fault(drive as u32, DriveFault::Pulled, on),
        Action::Fail(drive, on) => lab.fault(drive as u32, DriveFault::Failed, on),
        Action::Write => lab.write(),
        Action::Wait => _ = lab.wait(7 * 3_600),
    }
}

/// Failures, most of which end again.
fn random_actions(seed: u64, nodes: usize) -> Vec<Action> {
    let (mut rng, mut ends) = (Rng::stream(seed, "actions"), Vec::new());
    let draw = |_| {
        let drive = rng.below((nodes * EACH) as u32) as usize;
        let (action, end) = match rng.below(8 + 2 * ends.len() as u32) {
            0 => (Action::Power(drive / EACH, false), Action::Power(drive / EACH, true)),
            1..4 => (Action::Pull(drive, true), Action::Pull(drive, false)),
            4 => (Action::Fail(drive, true), Action::Fail(drive, false)),
            5 => return Action::Write,
            6 | 7 => return Action::Wait,
            _ => return ends.swap_remove(drive % ends.len()),
        };
        ends.push(end);
        action
    };
    (0..30).map(draw).collect()
}

/// The real and the naive state after each action.
fn states_in_both_models(design: Design, gib: usize, actions: &[Action]) -> Vec<(VolumeState, VolumeState)> {
    let mut lab = Lab::new(design.nodes as u32).with(design.resiliency, gib as u64);
    let mut naive = Naive::new(design, 4 * gib / design.needed);
    let step = |action: &Action| {
        act(&mut lab, *action);
        naive.act(*action);
        (lab.state(), naive.state())
    };
    actions.iter().map(step).collect()
}

#[test]
fn large_volumes_have_the_same_states_in_both_models() {
    for design in DESIGNS {
        for seed in 0..lab_effort::quick_or_long(5, 50) {
            for (step, (real, naive)) in
                states_in_both_models(design, 600, &random_actions(seed, design.nodes)).iter().enumerate()
            {
                assert_eq!(real, naive, "{design:?}, seed {seed}, step {step}");
            }
        }
    }
}

/// A drive of each node of a two-way mirror.
fn drive_pairs() -> impl Iterator<Item = [usize; 2]> {
    (0..EACH * EACH).map(|pair| [pair / EACH, EACH + pair % EACH])
}

#[test]
fn r11_a_tiny_volume_goes_offline_only_if_the_lost_drives_share_a_stripe() {
    let is_offline = |pair: &[usize; 2]| {
        !states_in_both_models(DESIGNS[0], 1, &pair.map(|it| Action::Pull(it, true)))[1].0.is_online()
    };
    assert_eq!(Vec::from_iter(drive_pairs().filter(is_offline)), [[0, 4], [1, 5], [2, 6], [3, 7]]);
}

#[test]
fn r11_a_tiny_volume_is_repaired_after_two_failures_that_share_no_stripe() {
    let actions = [Action::Fail(0, true), Action::Fail(5, true), Action::Write, Action::Wait];
    assert_eq!(states_in_both_models(DESIGNS[0], 1, &actions)[3].0, VolumeState::Ok);
}

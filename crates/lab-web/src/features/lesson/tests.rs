//! No button of the page, pressed in one step of the course, makes a later step impossible.

use std::rc::Rc;

use lab_kernel::SimDuration;
use lab_lessons::selftest::CHECK_INTERVALS;
use lab_lessons::{Attempt, Card, Phase, course};
use lab_session::Session;
use lab_shell::Shell;
use lab_world::World;

use crate::state::actions::setup::more_actions;
use crate::state::actions::{Action, actions, drives};
use crate::state::object::ObjectRef;

/// The seconds between looks at the goals after a stray action. A step that is not passed by then has objected.
const BRIEF: [u64; 3] = [0, 90, 300];

#[derive(Clone)]
struct Learner {
    attempt: Attempt,
    lab: Session,
}

impl Learner {
    fn look(&mut self) -> Card {
        self.attempt.look(&self.lab, "").expect("the checks run")
    }

    /// Goes on to the next task. False at the end of the lesson.
    fn find_task(&mut self) -> bool {
        loop {
            match self.attempt.phase() {
                Phase::Asking => {
                    let question = self.look().question.expect("it is being asked");
                    self.attempt.pick(question.right);
                    self.look();
                }
                Phase::Doing => return true,
                Phase::Passed => self.attempt.advance(&mut self.lab).expect("the next step starts"),
                Phase::Summary => return false,
            }
        }
    }

    fn passes(&mut self, waits: &[u64]) -> bool {
        waits.iter().any(|seconds| {
            self.lab.advance_by(SimDuration::from_secs(*seconds));
            self.look().phase == Phase::Passed
        })
    }

    fn solve(&mut self) -> bool {
        self.attempt.solve(&mut self.lab).expect("the solution runs");
        self.passes(&CHECK_INTERVALS)
    }

    /// Does the action, and then types the solution. Returns whether the step lets that pass.
    fn passes_despite_action(&mut self, action: &Action, solution: &str) -> bool {
        self.lab.submit(action.command.clone()).expect("it is admitted");
        self.lab.advance_by(SimDuration::from_secs(30));
        Shell::new().run(solution, &mut self.lab);
        self.passes(&BRIEF)
    }

    /// Solves the later tasks that take over this lab.
    fn solves_the_rest(&mut self) -> bool {
        while self.find_task() && !self.attempt.has_new_lab() {
            let is_model = self.attempt.is_in_model_lab();
            if !self.solve() {
                return false;
            }
            if is_model {
                break;
            }
        }
        true
    }
}

/// Every button of every object. A label that several objects share is taken once, unless `LAB_WHOLE_COURSE` is set.
fn offered_actions(lab: &Session) -> Vec<Action> {
    let mut all: Vec<Action> = Vec::new();
    let (world, is_whole) = (lab.world(), std::env::var_os("LAB_WHOLE_COURSE").is_some());
    let of_objects = objects(world).flat_map(|it| [actions(world, it), more_actions(world, it)].concat());
    for action in of_objects.chain(world.drives().flat_map(|it| drives::of_drive(world, it))) {
        let is_other = |it: &Action| it.command != action.command && (is_whole || it.label != action.label);
        if lab.admit(&action.command).is_ok() && all.iter().all(is_other) {
            all.push(action);
        }
    }
    all
}

fn objects(world: &World) -> impl Iterator<Item = ObjectRef> {
    let clusters = world.clusters.ids().flat_map(|it| [ObjectRef::Cluster(it), ObjectRef::Witness(it)]);
    clusters
        .chain(
            world.hosts.with_guests().ids().flat_map(|it| [ObjectRef::Host(it), ObjectRef::StorageCable(it)]),
        )
        .chain(world.nics.ids().flat_map(|it| [ObjectRef::Cable(it), ObjectRef::Switch(it)]))
        .chain(world.vms.ids().map(ObjectRef::Vm))
        .chain(world.networks.ids().map(ObjectRef::Network))
        .chain(world.arrays.ids().map(ObjectRef::Array))
        .chain(world.luns.ids().map(ObjectRef::Lun))
        .chain(world.services.ids().map(ObjectRef::Service))
}

#[test]
fn no_action_in_one_step_makes_a_later_step_impossible() {
    let (mut dead_ends, mut tried) = (Vec::new(), 0);
    for (name, lesson) in course::lessons() {
        let (attempt, lab) = Attempt::begin(Rc::new(lesson), 1).expect("it starts");
        let mut learner = Learner { attempt, lab };
        while learner.find_task() {
            let (start, step) = (learner.clone(), learner.look().step.0 + 1);
            let (solution, _) = learner.attempt.solve(&mut learner.lab).expect("the solution runs");
            assert!(learner.passes(&CHECK_INTERVALS), "{name}, step {step}");
            let mut next = learner.clone();
            if !next.find_task() || next.attempt.has_new_lab() {
                continue;
            }
            for action in lab_effort::sample(offered_actions(&start.lab), 15) {
                let mut stray = start.clone();
                tried += 1;
                if stray.passes_despite_action(&action, &solution) && !stray.solves_the_rest() {
                    dead_ends.push(format!("{name}, step {step}: {}", action.label));
                }
            }
        }
    }
    assert!(dead_ends.is_empty() && tried > lab_effort::quick_or_long(60, 1_000), "{tried}: {dead_ends:#?}");
}

#[test]
fn every_scene_of_the_lecture_belongs_to_a_lesson_of_the_course() {
    for scene in lab_figures::lecture::SCENES {
        assert!(lab_lessons::course::lessons().any(|(name, _)| name == scene.lesson), "{}", scene.lesson);
    }
}

#[test]
fn the_lesson_that_links_to_plan_belongs_to_the_course() {
    assert!(course::lessons().any(|(name, _)| name == super::pane::SIZING_LESSON));
}

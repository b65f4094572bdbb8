//! The course cannot be passed by guessing, and its commands for real clusters are valid PowerShell.
//!
//! Some random commands are valid solutions. `tests/lesson-luck.txt` lists every random run that passes a step, cut down to
//! the commands that it needs, and each new line there must be read: if it is not a solution, fix the check.
//! `LESSON_RUNS=200` makes more runs for each step, and shows their lines as a difference from that file.

use std::collections::BTreeSet;
use std::rc::Rc;

use lab_kernel::{Rng, SimDuration};
use lab_lessons::{Attempt, Card, Lesson, Phase, Saved, course};
use lab_session::Session;
use lab_shell::{Shell, mirror};
use lab_tests::swarm::recovery::random_command;
use lab_world::Command;

/// The first lessons only show things. All later ones ask for a decision.
const INTRODUCTORY: usize = 3;
/// The random runs for each step, shared among its variants.
const RUNS: u32 = 4;
const COMMANDS_IN_A_RUN: usize = 5;
/// The seconds between evaluations of the checks after a command. They add up to half an hour.
const PATIENT: [u64; 6] = [0, 5, 25, 90, 480, 1_200];
/// The intervals for random commands, which are far more numerous.
const BRIEF: [u64; 2] = [20, 400];
/// The wait after the last random command, so that no command is needed only because it takes time.
const IN_THE_END: u64 = 1_200;

/// An attempt with its lab.
struct Play {
    attempt: Attempt,
    session: Session,
}

impl Play {
    fn begin(lesson: &Rc<Lesson>, variant: u32) -> Self {
        let (attempt, session) = Attempt::begin(lesson.clone(), variant).expect("the lesson starts");
        Self { attempt, session }
    }

    /// Answers the questions up to the next task. Returns false at the end of the lesson.
    fn find_task(&mut self) -> bool {
        loop {
            let card = self.look();
            match card.phase {
                Phase::Asking => self.attempt.pick(card.question.expect("it is being asked").right),
                Phase::Doing => return true,
                Phase::Passed => self.attempt.advance(&mut self.session).expect("the next step starts"),
                Phase::Summary => return false,
            }
        }
    }

    fn look(&mut self) -> Card {
        let card = self.attempt.look(&self.session, "");
        card.unwrap_or_else(|error| panic!("{}: {error}", self.attempt.lesson.title))
    }

    fn passes_within(&mut self, waits: &[u64]) -> bool {
        waits.iter().any(|seconds| {
            self.session.advance_by(SimDuration::from_secs(*seconds));
            self.look().phase == Phase::Passed
        })
    }

    fn solve(&mut self) {
        self.attempt.solve(&mut self.session).expect("the solution runs");
        assert!(self.passes_within(&PATIENT), "{}", self.attempt.lesson.title);
    }

    /// A patient learner waits after each button, and the page then undoes a wrong approach.
    fn passes_by_buttons(&mut self, order: &[usize], is_patient: bool) -> bool {
        self.attempt.restart_step(&mut self.session);
        let passes = |button: &usize| {
            if is_patient && self.look().can_take_back {
                self.attempt.take_back(&mut self.session).expect("its wrong ways can be tested");
            }
            self.attempt.press(*button, &mut self.session).expect("the button runs");
            self.passes_within(if is_patient { &PATIENT } else { &[1] })
        };
        // A button that failed at first may work the second time round.
        order.iter().chain(order).any(passes) || self.passes_within(&PATIENT)
    }
}

fn lessons() -> impl Iterator<Item = (&'static str, Rc<Lesson>)> {
    course::lessons().map(|(name, lesson)| (name, Rc::new(lesson)))
}

/// Every permutation of the numbers below `count`.
fn permutations(count: usize) -> Vec<Vec<usize>> {
    let Some(last) = count.checked_sub(1) else { return vec![Vec::new()] };
    let with_last =
        |order: Vec<usize>| (0..count).map(move |at| [&order[..at], &[last], &order[at..]].concat());
    permutations(last).into_iter().flat_map(with_last).collect()
}

fn is_finished_by_buttons(mut play: Play) -> bool {
    while play.find_task() {
        let orders = permutations(play.look().buttons.len());
        let mut tries = orders.iter().flat_map(|order| [(order, true), (order, false)]);
        if !tries.any(|(order, is_patient)| !order.is_empty() && play.passes_by_buttons(order, is_patient)) {
            return false;
        }
    }
    true
}

#[test]
fn lessons_after_the_third_cannot_be_solved_by_blind_clicking() {
    let is_easy =
        |lesson: &Rc<Lesson>| (1..=lesson.variants).any(|it| is_finished_by_buttons(Play::begin(lesson, it)));
    let control = Lesson::read(include_str!("../browser/teaching/pane.lesson.md")).expect("it is a lesson");
    assert!(is_easy(&Rc::new(control)), "the test finds the right button among others");
    let easy: Vec<&str> =
        lessons().skip(INTRODUCTORY).filter(|(_, it)| is_easy(it)).map(|(name, _)| name).collect();
    assert!(easy.is_empty(), "{easy:#?}");
}

#[test]
fn commands_for_a_real_cluster_parse_and_use_no_lab_cmdlet() {
    let mut wrong = BTreeSet::new();
    for (name, lesson) in lessons() {
        for variant in 1..=lesson.variants {
            let mut play = Play::begin(&lesson, variant);
            while play.find_task() {
                play.solve();
                let commands = play.look().at_work.map(|it| it.commands).unwrap_or_default();
                let error = Shell::new().start(&commands).err().map(|error| error.message);
                let is_of_lab = commands.contains("-Lab") || commands.contains("$Lab");
                wrong.extend(
                    error.or(is_of_lab.then(String::new)).map(|why| format!("{name}: {commands} {why}")),
                );
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// A task of a lesson, which can be tried again and again.
struct Task {
    play: Play,
    /// The attempt before the first try.
    saved: Saved,
    /// What a learner would have seen in place of the task.
    errors: BTreeSet<String>,
}

impl Task {
    /// The commands up to the one that passes the step, if one does.
    fn passing(&mut self, mut next: impl FnMut(&Session) -> Option<Command>) -> Option<Vec<Command>> {
        let Play { attempt, session } = &mut self.play;
        attempt.restart_step(session);
        let mut given = Vec::new();
        while let Some(command) = next(&self.play.session) {
            given.extend(self.play.session.submit(command.clone()).is_ok().then_some(command));
            if BRIEF.into_iter().any(|seconds| self.is_passed_after(seconds)) {
                break;
            }
        }
        self.is_passed_after(IN_THE_END).then(|| {
            let (attempt, session, _) =
                self.saved.play(self.play.attempt.lesson.clone()).expect("it was saved");
            self.play = Play { attempt, session };
            given
        })
    }

    fn is_passed_after(&mut self, seconds: u64) -> bool {
        let Play { attempt, session } = &mut self.play;
        session.advance_by(SimDuration::from_secs(seconds));
        self.errors.extend(attempt.look(session, "").err().map(|error| error.to_string()));
        attempt.phase() == Phase::Passed
    }

    /// The console lines that a passing run needs.
    fn needed_lines(&mut self, mut commands: Vec<Command>) -> String {
        for at in (0..commands.len()).rev() {
            let mut others =
                commands.iter().enumerate().filter(|(other, _)| *other != at).map(|(_, it)| it.clone());
            commands = self.passing(|_| others.next()).unwrap_or(commands);
        }
        let Play { attempt, session } = &mut self.play;
        attempt.restart_step(session);
        let line = |command: Command| {
            let line = mirror::line(session.world(), &command);
            session.submit(command).expect("it was accepted before");
            session.advance_by(SimDuration::from_secs(BRIEF.iter().sum()));
            line.replace('\n', "; ")
        };
        commands.into_iter().map(line).collect::<Vec<_>>().join("; ")
    }

    fn lucky_run(&mut self, seed: u64) -> Option<String> {
        let (mut rng, mut count) = (Rng::stream(seed, "lesson"), 0..COMMANDS_IN_A_RUN);
        let commands =
            self.passing(|lab| count.next().and_then(|_| random_command(&mut rng, lab.world(), lab.now())))?;
        Some(self.needed_lines(commands))
    }
}

#[test]
fn random_commands_pass_a_step_only_with_reviewed_solutions() {
    let runs = lab_effort::number_in("LESSON_RUNS").map_or(RUNS, |runs| runs as u32);
    let (mut lucky, mut errors) = (BTreeSet::new(), BTreeSet::new());
    for (name, lesson) in lab_effort::sample(lessons(), 10) {
        for variant in 1..=lesson.variants {
            let mut play = Play::begin(&lesson, variant);
            while play.find_task() {
                let card = play.look();
                let saved = Saved::of(&play.attempt, &play.session).expect("it is a short run");
                let mut task = Task { play, saved, errors: BTreeSet::new() };
                // Each task has its own seeds, which are unaffected when another lesson changes.
                let place = format!("{name}/{variant}, step {}", card.step.0 + 1);
                let first =
                    place.bytes().fold(0_u64, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
                for run in 0..runs.div_ceil(lesson.variants) {
                    let lines = task.lucky_run(first.wrapping_add(u64::from(run) << 32));
                    lucky.extend(lines.map(|lines| format!("{place} ({}): {lines}\n", card.title)));
                }
                errors.extend(task.errors.iter().map(|error| format!("{name}: {error}")));
                play = task.play;
                play.solve();
            }
        }
    }
    if lab_effort::is_long() {
        expect_test::expect_file!["../lesson-luck.txt"].assert_eq(&lucky.into_iter().collect::<String>());
    } else {
        lucky.retain(|line| !include_str!("../lesson-luck.txt").contains(line));
        assert!(lucky.is_empty(), "To review these, run with LAB_LONG=1 UPDATE_EXPECT=1: {lucky:#?}");
    }
    assert!(errors.is_empty(), "{errors:#?}");
}

/// A learner's attempt is longer than the solution, so half of SCORM's 4,096 characters must stay free.
#[test]
fn solved_lesson_uses_at_most_half_of_the_suspend_data_limit() {
    for lesson in course::lessons().map(|(_, lesson)| Rc::new(lesson)) {
        let (mut attempt, mut lab) = Attempt::begin(lesson.clone(), 1).expect("it starts");
        while attempt.phase() != Phase::Summary {
            let question = attempt.look(&lab, "").expect("it has a card").question;
            question.into_iter().for_each(|question| attempt.pick(question.right));
            attempt.solve(&mut lab).expect("its solution runs");
            let is_passed = (0..12).any(|doublings| {
                let phase = attempt.look(&lab, "").expect("its checks run").phase;
                lab.advance_by(SimDuration::from_secs(1 << doublings));
                phase == Phase::Passed
            });
            assert!(is_passed, "{}", lesson.title);
            attempt.advance(&mut lab).expect("the next step starts");
        }
        let mut saved = Saved::brief(&attempt, &lab).expect("it fits into a link");
        saved.source.clear();
        let length = saved.link().expect("it fits into a link").len();
        assert!(length <= 2_048, "{}: {length}", lesson.title);
    }
}

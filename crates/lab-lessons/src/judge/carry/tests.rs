use std::rc::Rc;

use lab_session::Session;
use lab_shell::Shell;

use crate::judge::allowance::Edition;
use crate::selftest::run_until_passed;
use crate::{Attempt, Card, Lesson, Member, Phase, Saved};

/// A trainer's lesson, whose later steps need WEB1 and the failure of the first.
const LESSON: &str = "---\ntitle: T\n---\n```start\nUse-LabPreset two-node-csv\n```
## Stop\n```check Off\nSQL1 offline\n```\n```solution\nStop-ClusterGroup SQL1\n```
## Start\n```check On\nSQL1 online; WEB1 online\n```\n```solution\nStart-ClusterGroup SQL1\n```
## Move\n```check Moved\nWEB1 online on HV2\n```\n```solution\nMove-ClusterVirtualMachineRole WEB1 -Node HV2\n```\n";

struct Learner {
    attempt: Attempt,
    lab: Session,
}

impl Learner {
    fn of(lesson: Rc<Lesson>) -> Self {
        let (attempt, lab) = Attempt::begin(lesson, 1).unwrap();
        Self { attempt, lab }
    }

    fn after_first_step(text: &str, script: &str) -> Self {
        let mut learner = Self::of(Rc::new(Lesson::read(text).unwrap()));
        learner.pass(script);
        learner
    }

    fn look(&mut self) -> Card {
        self.attempt.look(&self.lab, "").unwrap()
    }

    /// Without a script, the step's own solution does the work.
    fn pass(&mut self, script: &str) {
        self.look().question.inspect(|question| self.attempt.pick(question.right));
        if script.is_empty() {
            self.attempt.solve(&mut self.lab).unwrap();
        }
        Shell::new().run(script, &mut self.lab);
        let (card, _) = run_until_passed(&mut self.attempt, &mut self.lab, "").unwrap();
        assert_eq!(card.phase, Phase::Passed, "{script}: {:?}", card.goals);
        self.attempt.advance(&mut self.lab).unwrap();
    }

    fn reopened(&self) -> Self {
        let saved = Saved::read(&Saved::of(&self.attempt, &self.lab).unwrap().link().unwrap()).unwrap();
        let (attempt, lab, failed) = saved.play(self.attempt.lesson.clone()).unwrap();
        assert_eq!(failed, None);
        Self { attempt, lab }
    }
}

#[test]
fn a_stray_action_in_the_first_lesson_costs_no_points() {
    for stray in ["Stop-VM WEB1 -TurnOff -ComputerName HV1", "Suspend-ClusterNode HV1 -Drain -Wait"] {
        let mut learner = Learner::of(Member::named("moving-a-vm").unwrap().lesson);
        learner.pass(&format!("{stray}; Move-ClusterVirtualMachineRole SQL1 -Node HV2"));
        (2..=4).for_each(|_| learner.pass(""));
        assert_eq!((learner.look().points, learner.reopened().look().points), (4, 4), "{stray}");
    }
}

#[test]
fn a_step_uses_the_model_lab_whenever_the_learners_lab_blocks_it() {
    let learner = Learner::after_first_step(LESSON, "Stop-ClusterGroup WEB1; Stop-ClusterGroup SQL1");
    assert!(learner.attempt.is_in_model_lab() && learner.lab.journal().is_empty());
    let mut learner = learner.reopened();
    assert!(learner.attempt.is_in_model_lab() && learner.look().phase == Phase::Doing);
    learner.pass("Start-ClusterGroup SQL1; Suspend-ClusterNode HV2");
    assert!(learner.attempt.is_in_model_lab());
    learner.pass("");
    assert_eq!(learner.reopened().look().points, 3);
}

#[test]
fn an_action_with_delayed_harm_also_triggers_the_model_lab() {
    let script = "Stop-ClusterGroup SQL1; $LabWaitPreference = 'None'; Disable-LabNetwork iSCSI";
    let text = LESSON.replace("SQL1 online; WEB1 online", "used Priority; WEB1 online");
    let text = text.replace("Start-ClusterGroup SQL1", "(Get-ClusterGroup WEB1).Priority = 3000");
    assert!(Learner::after_first_step(&text, script).attempt.is_in_model_lab());
}

#[test]
fn a_harmless_action_stays_in_the_lab() {
    let learner = Learner::after_first_step(LESSON, "Start-ClusterGroup TEST1; Stop-ClusterGroup SQL1");
    assert_eq!((learner.attempt.is_in_model_lab(), learner.attempt.settled_commands()), (false, 2));
}

#[test]
fn rewinding_into_an_earlier_step_earns_no_points() {
    let rewind: fn(&mut Session) = |lab| lab.seek(lab.origin());
    let undo: fn(&mut Session) = |lab| drop(lab.undo());
    let branch: fn(&mut Session) = |lab| {
        lab.seek(lab.origin());
        Shell::new().run("Start-ClusterGroup TEST1; Wait-Lab 10m", lab);
    };
    for go_back in [rewind, undo, branch] {
        let mut learner = Learner::after_first_step(LESSON, "Wait-Lab 5s; Stop-ClusterGroup SQL1");
        go_back(&mut learner.lab);
        let card = learner.look();
        assert_eq!((card.phase, card.points, card.reply.is_some()), (Phase::Doing, 1, true));
        learner.attempt.edition = Edition::Second;
        assert_eq!(learner.look().points, 2, "work of an earlier edition keeps its points");
    }
}

#[test]
fn a_lesson_without_solutions_lets_the_learner_undo_an_earlier_step() {
    let text = LESSON.replace("```solution\nStart-ClusterGroup SQL1\n```", "");
    let mut learner =
        Learner::after_first_step(&text, "Remove-ClusterGroup WEB1 -Force; Stop-ClusterGroup SQL1");
    assert_eq!(learner.attempt.settled_commands(), 0);
    while learner.lab.undo().is_some() {}
    learner.pass("Stop-ClusterGroup SQL1; Start-ClusterGroup SQL1");
}

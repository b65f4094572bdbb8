//! An attempt at a lesson as the page holds it: what the buttons of the pane do, and how time runs.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use lab_kernel::SimDuration;
use lab_lessons::{Attempt, Card, Hints, Lesson, LessonError, Phase, Saved};
use lab_session::Session;
use lab_shell::{Item, Outcome};
use lab_stage::scene::Layer;
use yew::prelude::*;

use super::owner::Owner;
use super::pane::{Draw, Pane};
use super::preview::PreviewState;
use super::source::CardSource;
use super::{exam, score, to_reason};
use crate::platform::pump::wall_ms;
use crate::state::console::LineKind;
use crate::state::course::lesson::{LessonHandle, Score};
use crate::state::course::review;
use crate::state::lab::Lab;
use crate::state::page::Page;
use crate::state::route::Route;
use crate::widget::button::Reason;

/// While the simulation runs, checks get at most 1 / `CHECK_SHARE` of the CPU time.
const CHECK_SHARE: f64 = 8.0;

/// The simulation pauses after this long without an event. It exceeds the cluster's wait for a lost host.
const CALM: SimDuration = SimDuration::from_secs(330);

const MODEL_LAB: &str = "One of your earlier changes would interfere with this step, so it begins in a new lab with the earlier tasks already done. You keep your points.";

/// What a learner can ask for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Request {
    Pick(usize),
    Press(usize),
    Hint,
    Solve,
    TakeBack,
    RestartStep,
    Advance,
    Skip,
}

pub(super) struct LessonState {
    pub(super) attempt: RefCell<Attempt>,
    number: Option<usize>,
    pub(super) owner: Option<Owner>,
    printed: RefCell<String>,
    /// Identifies the lab that this lesson belongs to.
    pub(super) serial: u64,
    /// The attempt as it was opened; `None` if it is too large for a link.
    opened: Option<Saved>,
    revision: Cell<u32>,
    commands_seen: Cell<u64>,
    /// The wall clock when it began, less the time that was spent on it before.
    began_ms: f64,
    /// The clock stops when the lesson is finished, however late it is handed in.
    seconds_at_finish: Cell<Option<u32>>,
    /// The last card, and the earliest wall time to recompute it while the simulation runs.
    card: RefCell<(Result<Card, LessonError>, f64)>,
}

impl PartialEq for LessonState {
    fn eq(&self, other: &Self) -> bool {
        self.serial == other.serial
    }
}

impl LessonState {
    pub(super) fn new(attempt: Attempt, saved: &Saved, lab: &Lab) -> Self {
        Self {
            opened: Saved::of(&attempt, &lab.session).ok(),
            number: crate::state::course::lesson_set::place_of(&attempt.lesson)
                .map(|place| place.number)
                .or_else(|| super::progress::number_of(&attempt.lesson)),
            owner: Owner::named(&saved.learner),
            seconds_at_finish: Cell::new((attempt.phase() == Phase::Summary).then_some(saved.seconds)),
            attempt: attempt.into(),
            printed: RefCell::default(),
            serial: lab.command_mark().0,
            revision: Cell::new(0),
            commands_seen: Cell::new(lab.session.submitted()),
            began_ms: wall_ms() - f64::from(saved.seconds) * 1_000.0,
            card: (Ok(Card::default()), 0.0).into(),
        }
    }

    /// Becomes the lesson of a preview's lab, in any case. The error is that of something the learner has asked for.
    pub(super) fn take_over(
        attempt: Attempt,
        saved: &Saved,
        preview: &PreviewState,
        lab: &mut Lab,
    ) -> Result<(), Reason> {
        let shown = lab.session.clone();
        attempt.restart_step(&mut lab.session);
        let state = Rc::new(Self::new(attempt, saved, lab));
        state.revision.set(preview.revision() + 1);
        state.commands_seen.set(preview.commands_seen().get());
        preview.successor.get_or_init(|| state.clone());
        lab.lesson = Some(state.clone());
        lab.mirror = Some(lab_shell::mirror::line);
        let ran = state.attempt.borrow_mut().take_over(&preview.preview.borrow(), &shown, &mut lab.session);
        ran.map_err(to_reason)?.inspect(|ran| state.report(lab, ran));
        review::reopen(&state.attempt.borrow());
        // The next request, an open wizard and the message `ready` all go by the last card.
        let look = |lab: &Lab| state.current_card(lab, false).is_ok_and(|card| card.phase == Phase::Doing);
        let (mut is_open, mut done) = (look(lab), Ok(()));
        for what in preview.waiting.take() {
            if is_open {
                done = done.and(state.apply(lab, what));
                is_open = look(lab);
            }
        }
        done
    }

    pub(super) fn lesson(&self) -> Rc<Lesson> {
        self.attempt.borrow().lesson.clone()
    }

    fn seconds(&self) -> u32 {
        self.seconds_at_finish.get().unwrap_or_else(|| ((wall_ms() - self.began_ms) / 1_000.0) as u32)
    }

    fn save_with(
        &self,
        how: fn(&Attempt, &Session) -> Result<Saved, lab_session::link::LinkError>,
        session: &Session,
    ) -> Result<Saved, Reason> {
        let mut saved = how(&self.attempt.borrow(), session).map_err(to_reason)?;
        saved.seconds = self.seconds();
        Ok(saved)
    }

    /// The attempt to hand in, and its current points.
    pub(super) fn attempt_and_points(&self, lab: &Lab) -> Result<(Saved, u32), Reason> {
        self.card.borrow_mut().1 = 0.0;
        let points = self.current_card(lab, false).map_err(to_reason)?.points;
        Ok((self.save_with(Saved::brief, &lab.session)?, points))
    }

    /// Whether the button is another choice than the wrong way that the learner is on. One that only looks is not.
    fn replaces_wrong_way(
        &self,
        attempt: &Attempt,
        button: usize,
        session: &Session,
    ) -> Result<bool, LessonError> {
        if !self.card.borrow().0.as_ref().is_ok_and(|card| card.can_take_back) {
            return Ok(false);
        }
        let mut copy = session.clone();
        attempt.take_back(&mut copy)?;
        let before = copy.played();
        attempt.press(button, &mut copy)?;
        Ok(copy.played() > before)
    }

    fn take_back(&self, attempt: &Attempt, lab: &mut Lab) -> Result<(), Reason> {
        let before = lab.session.played();
        attempt.take_back(&mut lab.session).map_err(to_reason)?;
        self.begin_step(lab);
        lab.console.note(&match before.saturating_sub(lab.session.played()) {
            0 | 1 => "The wrong action was undone.".to_owned(),
            count => format!("The last {count} commands were undone."),
        });
        // A command that remains may not have had all its effects yet.
        lab.is_running = lab.session.to_undo().is_some() && !has_settled(&lab.session);
        Ok(())
    }

    fn begin_step(&self, lab: &mut Lab) {
        self.commands_seen.set(lab.session.submitted());
        self.printed.take();
        lab.console.begin_step();
        lab.stop_comparing();
        lab.is_running = false;
    }

    fn report(&self, lab: &mut Lab, (script, outcome): &(String, Outcome)) {
        lab.console.report(script, outcome.items.iter().map(crate::state::console::output_block));
        let error = outcome
            .items
            .iter()
            .find_map(|item| if let Item::Error(error) = item { Some(error.message.clone()) } else { None });
        self.printed.replace(error.unwrap_or_else(|| outcome.lines().join("\n")));
    }
}

/// Whether the last command has had all its effects.
pub(super) fn has_settled(session: &Session) -> bool {
    let command = session.journal()[..session.played()].last().map_or(session.origin(), |entry| entry.time);
    let last = session.log().iter().next_back().map_or(command, |record| record.time.max(command));
    session.now().since(last) > CALM && session.world().migrations.values().all(|it| it.ended.is_some())
}

impl CardSource for LessonState {
    fn number(&self) -> Option<usize> {
        self.number
    }

    fn is_exam(&self) -> bool {
        self.lesson().is_exam
    }

    fn has_commands(&self, lab: &Lab) -> bool {
        self.attempt.borrow().has_commands(&lab.session)
    }

    fn current_card(&self, lab: &Lab, is_in_wizard: bool) -> Result<Card, LessonError> {
        let (mut card, began) = (self.card.borrow_mut(), wall_ms());
        if lab.command_mark().0 == self.serial && !is_in_wizard && (!lab.is_running || began >= card.1) {
            let mut attempt = self.attempt.borrow_mut();
            let progress = |card: &Result<Card, _>| card.as_ref().map_or((0, 0), |it| (it.points, it.step.0));
            let before = (attempt.phase(), progress(&card.0));
            *card = (
                attempt.look(&lab.session, &lab.console.last_error()),
                began + (wall_ms() - began) * CHECK_SHARE,
            );
            self.revision
                .set(self.revision.get() + u32::from((attempt.phase(), progress(&card.0)) != before));
        }
        card.0.clone()
    }

    fn apply(&self, lab: &mut Lab, what: Request) -> Result<(), Reason> {
        if let (Request::Hint, Hints::After(minutes)) = (what, self.lesson().hints)
            && self.seconds() / 60 < minutes
        {
            return Err(to_reason(format!(
                "Hints become available in {}.",
                lab_text::counted((minutes - self.seconds() / 60) as usize, "minute")
            )));
        }
        let mut attempt = self.attempt.borrow_mut();
        self.revision.set(self.revision.get() + 1);
        self.card.borrow_mut().1 = 0.0;
        match what {
            Request::Pick(choice) => {
                attempt.pick(choice);
                review::reopen(&attempt);
            }
            Request::Hint => attempt.hint(),
            Request::Press(button) => {
                if self.replaces_wrong_way(&attempt, button, &lab.session).map_err(to_reason)? {
                    self.take_back(&attempt, lab)?;
                }
                let ran = attempt.press(button, &mut lab.session).map_err(to_reason)?;
                self.report(lab, &ran);
            }
            Request::Solve => {
                let ran = attempt.solve(&mut lab.session).map_err(to_reason)?;
                self.report(lab, &ran);
                self.printed.take();
                lab.is_running = true;
            }
            Request::TakeBack => self.take_back(&attempt, lab)?,
            Request::RestartStep => {
                attempt.restart_step(&mut lab.session);
                self.begin_step(lab);
                lab.console.announce(LineKind::Note, "The step has been restarted.");
            }
            Request::Advance => {
                attempt.advance(&mut lab.session).map_err(to_reason)?;
                self.begin_step(lab);
            }
            Request::Skip => {
                attempt.skip(&mut lab.session).map_err(to_reason)?;
                self.begin_step(lab);
            }
        }
        // Only the learner's own Finish counts: a link may hold a lesson that somebody else has finished.
        if attempt.phase() == Phase::Summary {
            super::progress::finish(&attempt.lesson);
            self.seconds_at_finish.set(Some(self.seconds()));
        }
        // Each task of an exam has another lab, of which the old output would be false.
        if attempt.lesson.is_exam && matches!(what, Request::Advance | Request::Skip) {
            lab.console.clear();
        }
        Ok(())
    }

    fn printed(&self) -> String {
        self.printed.borrow().clone()
    }

    fn list_of_set(&self) -> Option<String> {
        crate::state::course::lesson_set::place_of(&self.lesson()).map(|place| place.list())
    }

    fn about_lab(&self) -> Option<String> {
        let attempt = self.attempt.borrow();
        if attempt.is_in_model_lab() {
            return Some(MODEL_LAB.into());
        }
        (attempt.has_new_lab() && !self.is_exam()).then(|| "This step begins in a new lab.".into())
    }

    fn question_points_note(&self) -> Option<String> {
        score::of_question(&self.attempt.borrow())
    }

    fn goal_points_note(&self, card: &Card) -> Option<String> {
        score::of_task(&self.attempt.borrow(), card)
    }

    fn is_passed(&self) -> bool {
        self.attempt.borrow().phase() == Phase::Passed
    }

    fn speed(&self) -> u32 {
        self.attempt.borrow().speed()
    }

    fn commands_seen(&self) -> &Cell<u64> {
        &self.commands_seen
    }

    /// In an exam, one click would throw all answers away.
    fn can_start_over(&self) -> bool {
        super::resume::is_on() && !self.lesson().is_exam
    }

    fn start_over(&self, page: &Page) {
        let variant = self.attempt.borrow().variant;
        super::resume::start_over(page, &self.lesson(), variant);
    }

    fn exam_sheet(self: Rc<Self>, page: &Page, card: &Card) -> Option<Html> {
        exam::sheet(page, &self, card)
    }

    fn skip_button(self: Rc<Self>, page: &Page, card: &Card) -> Html {
        exam::skip_button(page, &self, card)
    }

    fn result_html(self: Rc<Self>, draw: &mut Draw<'_>, card: &Card) -> Html {
        draw.result_html(&self, card)
    }
}

impl LessonHandle for LessonState {
    fn title(&self) -> String {
        format!("{}{}", self.owner.as_ref().map_or("", |it| &it.prefix), self.lesson().title)
    }

    /// Without the owner, because stored attempts are found by the title of their lesson.
    fn title_with_step(&self) -> String {
        let Ok((at, count)) = self.card.borrow().0.as_ref().map(|card| card.step).map_err(drop) else {
            return self.lesson().title.clone();
        };
        let is_open = self.attempt.borrow().phase() != Phase::Summary;
        crate::state::autosave::lesson_title(&self.lesson().title, is_open.then_some((at + 1, count)))
    }

    fn is_as_opened(&self, session: &Session) -> bool {
        Saved::of(&self.attempt.borrow(), session).is_ok_and(|now| self.opened == Some(now))
    }

    fn panels(&self) -> Vec<&'static str> {
        self.attempt.borrow().panels()
    }

    fn is_blind(&self) -> bool {
        self.attempt.borrow().is_blind()
    }

    fn hidden_layers(&self) -> Vec<Layer> {
        let lesson = self.lesson();
        Layer::ALL.into_iter().filter(|layer| lesson.hidden_layers.contains(&layer.name())).collect()
    }

    fn asked_fields(&self) -> Vec<String> {
        self.attempt.borrow().asked_fields().to_vec()
    }

    fn mentions(&self, words: &str) -> bool {
        self.attempt.borrow().lesson.source.contains(words)
    }

    fn settled_commands(&self) -> usize {
        self.attempt.borrow().settled_commands()
    }

    fn revision(&self) -> u32 {
        self.revision.get()
    }

    fn link(&self, session: &Session) -> Result<String, Reason> {
        self.save_with(Saved::of, session)?.link().map_err(to_reason)
    }

    fn successor(&self, link: &str, route: &Route) -> Option<(Lab, String)> {
        self.is_exam().then(|| super::resume::open_later_exam(link, route))?
    }

    fn score(&self, session: &Session) -> Option<Score> {
        let Card { points, phase, step: (step, steps), .. } = self.card.borrow().0.clone().ok()?;
        let mut saved = self.save_with(Saved::brief, session).ok()?;
        saved.source.clear();
        let is_done = step + 1 == steps && matches!(phase, Phase::Passed | Phase::Summary);
        let attempt = self.attempt.borrow();
        Some(Score {
            points: (points, attempt.lesson.points()),
            lost: score::lost_to_solutions(&attempt.results(), attempt.lesson.solution_cost),
            is_done,
            work: saved.link().ok()?,
            answers: attempt.first_answers(),
        })
    }

    fn hand_in(self: Rc<Self>) -> Html {
        html! { <super::hand_in::HandInDialog lesson_state={self} /> }
    }

    fn view(self: Rc<Self>) -> Html {
        html! { <Pane key={self.serial} source={self.clone() as Rc<dyn CardSource>} /> }
    }
}

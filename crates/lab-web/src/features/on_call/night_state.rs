//! A night as the page holds it.

use std::cell::RefCell;
use std::rc::Rc;

use lab_incident::readiness::Try;
use lab_lessons::Saved;
use lab_lessons::incident::{Marks, Night, PostMortem};
use lab_session::Session;
use lab_shell::ticket::SharedTicket;
use yew::prelude::*;

use super::clock::Clock;
use super::hand_in::HandInDialog;
use super::pane::Pane;
use super::{Tools, is_kept_here, record, to_reason};
use crate::platform::pump::wall_ms;
use crate::state::autosave::lesson_title;
use crate::state::course::lesson::{LessonHandle, Score};
use crate::state::lab::Lab;
use crate::widget::button::Reason;

pub(super) struct NightState {
    pub(super) night: RefCell<Night>,
    pub(super) tools: Tools,
    /// The name on a hand-in; empty for the learner's own work.
    pub(super) learner: String,
    /// Once the ticket is closed.
    post_mortem: RefCell<Option<Result<Rc<PostMortem>, String>>>,
    /// Identifies the lab that this night belongs to.
    serial: u64,
    /// The revisions of the ticket and of the lab when they were opened, unless the address cannot bring them back.
    opened: Option<(u32, u64)>,
    /// The wall clock when it began, less the time that was spent on it before.
    began_ms: f64,
    seconds_at_close: RefCell<Option<u32>>,
}

impl PartialEq for NightState {
    fn eq(&self, other: &Self) -> bool {
        self.serial == other.serial
    }
}

/// The property of every component that shows a night.
#[derive(Properties, PartialEq)]
pub(super) struct NightProps {
    pub(super) state: Rc<NightState>,
}

impl NightState {
    pub(super) fn new(night: Night, saved: &Saved, lab: &Lab, tools: Tools) -> Self {
        let post_mortem = night
            .is_closed
            .then(|| night.post_mortem(&lab.session).map(Rc::new).map_err(|it| it.to_string()));
        let is_in_address = !saved.source.is_empty() || !night.is_retry && lab.route != super::drill::route();
        let mut state = Self {
            seconds_at_close: night.is_closed.then_some(saved.seconds).into(),
            night: night.into(),
            tools,
            learner: saved.learner.clone(),
            post_mortem: post_mortem.into(),
            serial: lab.command_mark().0,
            opened: None,
            began_ms: wall_ms() - f64::from(saved.seconds) * 1_000.0,
        };
        state.opened = is_in_address.then(|| (state.revision(), lab.session.revision()));
        state
    }

    pub(super) fn post_mortem(&self) -> Option<Result<Rc<PostMortem>, String>> {
        self.post_mortem.borrow().clone()
    }

    pub(super) fn marks(&self) -> Option<Marks> {
        Some(self.post_mortem()?.ok()?.results.marks())
    }

    pub(super) fn is_shown_in(&self, lab: &Lab) -> bool {
        lab.command_mark().0 == self.serial
    }

    pub(super) fn close(&self, lab: &Lab) -> Result<(), Reason> {
        if lab.console.is_working() {
            return Err(Reason::new("A command is still running.", "Wait for it, or cancel it."));
        }
        let night = &mut *self.night.borrow_mut();
        let post_mortem = night.post_mortem(&lab.session).map_err(to_reason)?;
        night.is_closed = true;
        // Another tab may have closed the same incident meanwhile.
        night.is_retry |= is_kept_here() && record::load().has(night.lesson.fingerprint());
        // Somebody else's hand-in is not this learner's try.
        if is_kept_here() && self.learner.is_empty() && !night.is_retry {
            record::add(Try::of(night, post_mortem.results.marks()));
        }
        self.seconds_at_close.replace(Some(self.seconds()));
        self.post_mortem.replace(Some(Ok(post_mortem.into())));
        Ok(())
    }

    fn seconds(&self) -> u32 {
        self.seconds_at_close.borrow().unwrap_or_else(|| ((wall_ms() - self.began_ms) / 1_000.0) as u32)
    }

    pub(super) fn save(&self, session: &Session) -> Result<Saved, Reason> {
        let mut saved = self.night.borrow().save(session, self.marks()).map_err(to_reason)?;
        (saved.seconds, saved.learner) = (self.seconds(), self.learner.clone());
        Ok(saved)
    }
}

impl LessonHandle for NightState {
    fn title(&self) -> String {
        self.night.borrow().lesson.title.clone()
    }

    fn title_with_step(&self) -> String {
        lesson_title(&self.title(), (!self.night.borrow().is_closed).then_some((1, 1)))
    }

    fn is_as_opened(&self, session: &Session) -> bool {
        self.opened == Some((self.revision(), session.revision()))
    }

    fn panels(&self) -> Vec<&'static str> {
        vec!["lists", "console"]
    }

    fn is_blind(&self) -> bool {
        true
    }

    fn ticket(&self) -> Option<SharedTicket> {
        Some(self.night.borrow().ticket.clone())
    }

    fn player(self: Rc<Self>) -> Option<Html> {
        Some(html! { <Clock key={self.serial} state={self.clone()} /> })
    }

    /// The console writes into the ticket too, so this is derived from its contents. It is 0 for an untouched one.
    fn revision(&self) -> u32 {
        let night = self.night.borrow();
        let ticket = night.ticket.borrow();
        let words = ticket.diagnosis.iter().flat_map(|it| it.cause.bytes().chain(it.target.bytes()));
        let steps = ticket.requests.len() + ticket.hints_shown + usize::from(night.is_closed);
        words.fold(steps as u32, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()))
    }

    fn link(&self, session: &Session) -> Result<String, Reason> {
        self.save(session)?.link().map_err(to_reason)
    }

    fn score(&self, session: &Session) -> Option<Score> {
        let mut saved = self.save(session).ok()?;
        saved.source.clear();
        Some(Score {
            points: (self.marks().map_or(0, Marks::count), Marks::ALL),
            lost: 0,
            is_done: self.night.borrow().is_closed,
            work: saved.link().ok()?,
            answers: Vec::new(),
        })
    }

    fn hand_in(self: Rc<Self>) -> Html {
        html! { <HandInDialog state={self} /> }
    }

    fn view(self: Rc<Self>) -> Html {
        html! { <Pane key={self.serial} state={self.clone()} /> }
    }
}

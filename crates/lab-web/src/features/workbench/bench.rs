//! What the workbench remembers, and how a gesture reaches the lab.

use std::rc::Rc;

use lab_workbench::{Gesture, Part, Plan, Problem, table};
use yew::prelude::*;

use crate::platform::dom;
use crate::state::actions::gestures::carry_out;
use crate::state::lab::{CommandMark, Lab};
use crate::state::store::Store;
use crate::state::ui::UiState;

#[derive(Clone, PartialEq)]
pub(super) struct Bench {
    pub(super) lab: Store<Lab>,
    pub(super) ui: Store<UiState>,
    pub(super) state: Store<State>,
}

#[derive(Clone, Default, PartialEq)]
pub(super) struct State {
    /// The part whose menu is open.
    pub(super) selected: Option<Part>,
    pub(super) carried: Option<Rc<DraggedPart>>,
    /// The gesture that Show me is acting out, with the lab that it is for.
    pub(super) demonstrated: Option<(Gesture, CommandMark)>,
    pub(super) report: Option<Report>,
    /// How many there have been, so that the same one is spoken again.
    pub(super) reports: u64,
    /// The details that only a builder needs are hidden.
    pub(super) is_plain: bool,
}

/// A part that is being dragged.
#[derive(PartialEq)]
pub(super) struct DraggedPart {
    pub(super) part: Part,
    pub(super) mark: CommandMark,
    pub(super) targets: Vec<Target>,
}

#[derive(PartialEq)]
pub(super) struct Target {
    pub(super) part: Part,
    pub(super) gesture: Gesture,
    pub(super) problem: Option<Problem>,
}

/// The line under the picture. It holds until the next command or Undo.
#[derive(Clone, PartialEq)]
pub(super) struct Report {
    pub(super) mark: CommandMark,
    pub(super) kind: ReportKind,
    pub(super) sentence: String,
    /// The console lines of the gesture.
    pub(super) lines: Vec<String>,
    /// The parts that it is about.
    pub(super) parts: Vec<Part>,
    /// The gesture that waits for the user to accept this warning.
    pub(super) pending: Option<Gesture>,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum ReportKind {
    Done,
    /// The gesture has started something that takes time.
    Started,
    Refused,
    Hint,
}

pub(super) fn id_of(part: Part) -> String {
    format!("bench-{}", part.key())
}

impl Bench {
    pub(super) fn callback<T>(&self, act: impl Fn(&Bench, T) + 'static) -> Callback<T> {
        let bench = self.clone();
        Callback::from(move |value| act(&bench, value))
    }

    pub(super) fn mark(&self) -> CommandMark {
        self.lab.read(Lab::command_mark)
    }

    pub(super) fn gesture_for_drop(&self, what: Part, onto: Part) -> Option<Gesture> {
        self.lab.read(|lab| table::drop(lab.session.world(), lab.version(), what, onto))
    }

    pub(super) fn rehearse(&self, gesture: &Gesture) -> Result<Plan, Problem> {
        self.lab.read(|lab| gesture.rehearse(&lab.session))
    }

    /// Does a gesture or says why not. One that was made before the last command, at `mark`, is ignored.
    pub(super) fn perform(&self, gesture: &Gesture, mark: CommandMark) {
        if mark == self.mark()
            && let Err(problem) = self.try_to_perform(gesture)
        {
            self.say(ReportKind::Refused, problem.sentence(), vec![gesture.at]);
        }
    }

    pub(super) fn try_to_perform(&self, gesture: &Gesture) -> Result<(), Problem> {
        let plan = self.rehearse(gesture)?;
        let is_asking = |it: &Report| it.mark == self.mark() && it.pending.as_ref() == Some(gesture);
        let is_accepted = self.state.read(|state| state.report.as_ref().is_some_and(is_asking));
        if let Some(sentence) = plan.warning.clone().filter(|_| !is_accepted) {
            let (mark, parts, pending) = (self.mark(), vec![gesture.at], Some(gesture.clone()));
            let report =
                Report { mark, kind: ReportKind::Refused, sentence, lines: Vec::new(), parts, pending };
            self.show(report);
            return Ok(());
        }
        let lines = self.lab.write(|lab| carry_out(lab, &plan));
        let kind = if plan.is_worth_watching { ReportKind::Started } else { ReportKind::Done };
        let parts = vec![plan.made.unwrap_or(gesture.at)];
        let report = Report { mark: self.mark(), kind, sentence: plan.sentence, lines, parts, pending: None };
        self.show(report);
        Ok(())
    }

    pub(super) fn say(&self, kind: ReportKind, sentence: String, parts: Vec<Part>) {
        let report = Report { mark: self.mark(), kind, sentence, lines: Vec::new(), parts, pending: None };
        self.show(report);
    }

    fn show(&self, report: Report) {
        self.state.write(|state| (state.report, state.reports) = (Some(report), state.reports + 1));
    }

    /// Opens the menu of a part, or closes it again. A part on the shelf that needs no place is added at once.
    pub(super) fn click(&self, part: Part) {
        match self.gesture_for_drop(part, Part::Rack) {
            Some(gesture) => {
                self.close_menu();
                self.perform(&gesture, self.mark());
            }
            None => self.state.write(|state| state.selected = (state.selected != Some(part)).then_some(part)),
        }
    }

    pub(super) fn close_menu(&self) {
        if self.state.read(|state| state.selected.is_some()) {
            self.state.write(|state| state.selected = None);
        }
    }

    /// Also gives the focus back to the part, or to the picture if the part is gone.
    pub(super) fn leave_menu(&self, part: Part) {
        let is_there = self.lab.read(|lab| part.is_in(lab.session.world()));
        dom::focus_id(&id_of(if is_there { part } else { Part::Rack }));
        self.close_menu();
    }
}

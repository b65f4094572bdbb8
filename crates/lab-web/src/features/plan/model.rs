//! One plan: its options with their history, the planning under way, and the report that is shown.

use std::rc::Rc;

use lab_planner::{Answer, Options, Planning, Progress, Report, Section, Source};
use lab_units::OrderBy;

use crate::state::imported::FileSummary;

const MAX_UNDO_STEPS: usize = 100;

pub(super) enum Origin {
    Form,
    /// `address` leads back to the lab, and `visit` marks the plan's entry in the browser's history.
    Lab {
        address: String,
        visit: f64,
    },
    Files(FileSummary),
}

pub(super) enum Status {
    Working(Box<Planning>),
    Complete,
    Cancelled,
    Failed(String),
}

/// Text in a field that is not part of the options: it is being typed, or it was refused.
pub(super) struct Draft {
    pub field: String,
    pub text: String,
    pub error: Option<String>,
}

pub(super) struct Plan {
    pub source: Source,
    pub origin: Origin,
    pub options: Options,
    pub status: Status,
    /// The latest report, with the names that are shown.
    pub report: Option<Report>,
    /// The report belongs to earlier options.
    pub is_outdated: bool,
    /// What is shown, in reading order, and whether it is current. An earlier section stays until its successor is ready.
    pub sections: Vec<(Rc<Section>, bool)>,
    /// The answers before the last change.
    pub earlier_answers: Vec<Answer>,
    /// The report with its real names, while neutral ones are shown.
    real_report: Option<Report>,
    pub has_neutral_names: bool,
    undo_steps: Vec<Options>,
    /// All values of one drag are a single step.
    is_dragging: bool,
    drafts: Vec<Draft>,
}

impl Plan {
    pub(super) fn new(source: Source, origin: Origin, options: Options) -> Plan {
        Plan {
            status: Status::Working(Box::new(Planning::new(&source, &options))),
            source,
            origin,
            options,
            report: None,
            is_outdated: false,
            sections: Vec::new(),
            earlier_answers: Vec::new(),
            real_report: None,
            has_neutral_names: false,
            undo_steps: Vec::new(),
            is_dragging: false,
            drafts: Vec::new(),
        }
    }

    /// The options that a control shows: those of the user if they set `key`, and otherwise those of the built cluster.
    pub(super) fn options_with(&self, key: &str) -> &Options {
        let built = self.report.as_ref().map(|report| &report.cluster);
        built.filter(|_| self.options.get(key).is_none()).unwrap_or(&self.options)
    }

    pub(super) fn value(&self, key: &str) -> String {
        self.options_with(key).get(key).unwrap_or_default()
    }

    /// The value as a text field shows it.
    pub(super) fn shown(&self, key: &str) -> String {
        self.options_with(key).show(key).unwrap_or_default()
    }

    /// Plans the same options for a cluster that the import has built anew.
    pub(super) fn replace_source(&mut self, source: Source, origin: Origin) {
        (self.source, self.origin) = (source, origin);
        self.remember_answers();
        self.restart();
    }

    pub(super) fn set_value(&mut self, key: &str, text: &str) -> Result<(), String> {
        let mut options = self.options.clone();
        options.set(key, text)?;
        self.set_options(options);
        Ok(())
    }

    pub(super) fn set_options(&mut self, options: Options) {
        if options == self.options {
            return;
        }
        let before = std::mem::replace(&mut self.options, options);
        if !self.is_dragging {
            if self.undo_steps.len() == MAX_UNDO_STEPS {
                self.undo_steps.remove(0);
            }
            self.undo_steps.push(before);
            self.remember_answers();
        }
        self.restart();
    }

    /// Sets the value of a slider that has not been released yet.
    pub(super) fn drag_value(&mut self, key: &str, text: &str) {
        let before = self.options.clone();
        self.commit(key, text, |plan| plan.set_value(key, text));
        self.is_dragging |= self.options != before;
    }

    pub(super) fn end_drag(&mut self) {
        self.is_dragging = false;
    }

    pub(super) fn can_undo(&self) -> bool {
        !self.undo_steps.is_empty()
    }

    pub(super) fn undo(&mut self) {
        if let Some(options) = self.undo_steps.pop() {
            (self.options, self.is_dragging) = (options, false);
            self.drafts.clear();
            self.remember_answers();
            self.restart();
        }
    }

    fn remember_answers(&mut self) {
        let current = self.report.as_ref().filter(|_| !self.is_outdated);
        self.earlier_answers = current.map(|report| report.answers.clone()).unwrap_or_default();
    }

    pub(super) fn draft(&self, field: &str) -> Option<&Draft> {
        self.drafts.iter().find(|draft| draft.field == field)
    }

    pub(super) fn set_draft(&mut self, field: &str, text: &str, error: Option<String>) {
        self.remove_drafts(|draft| draft.field == field);
        self.drafts.push(Draft { field: field.to_owned(), text: text.to_owned(), error });
    }

    pub(super) fn remove_drafts(&mut self, is_removed: impl Fn(&Draft) -> bool) {
        self.drafts.retain(|draft| !is_removed(draft));
    }

    /// Applies the text of a field. Refused text stays in the field, with the reason.
    pub(super) fn commit(
        &mut self,
        field: &str,
        text: &str,
        apply: impl FnOnce(&mut Plan) -> Result<(), String>,
    ) {
        match apply(self) {
            Ok(()) => self.remove_drafts(|draft| draft.field == field),
            Err(why) => self.set_draft(field, text, Some(why)),
        }
    }

    pub(super) fn restart(&mut self) {
        self.status = Status::Working(Box::new(Planning::new(&self.source, &self.options)));
        self.is_outdated = true;
        self.sections.iter_mut().for_each(|(_, is_current)| *is_current = false);
    }

    pub(super) fn cancel(&mut self) {
        if self.is_working() {
            self.status = Status::Cancelled;
        }
    }

    pub(super) fn is_working(&self) -> bool {
        matches!(self.status, Status::Working(_))
    }

    pub(super) fn complete_report(&self) -> Option<&Report> {
        self.report.as_ref().filter(|_| matches!(self.status, Status::Complete))
    }

    /// Plans until the time is over or there is something new to show. Returns whether there is.
    pub(super) fn advance(&mut self, is_over: impl Fn() -> bool) -> bool {
        let Status::Working(planning) = &mut self.status else { return false };
        let progress = loop {
            match planning.advance() {
                Ok(Progress::Working) if is_over() => return false,
                Ok(Progress::Working) => (),
                other => break other,
            }
        };
        let report = planning.report();
        match progress {
            Ok(Progress::Done) => self.status = Status::Complete,
            Ok(Progress::Working | Progress::Updated) => (),
            Err(why) => {
                self.status = Status::Failed(why);
                return true;
            }
        }
        if let Some(report) = report {
            // A measured migration has become rates, so the next change needs no calibration.
            (self.options, self.is_outdated) = (report.options.clone(), false);
            self.show_report(report);
        }
        true
    }

    pub(super) fn toggle_neutral_names(&mut self) {
        self.has_neutral_names = !self.has_neutral_names;
        self.sections.clear();
        self.earlier_answers.clear();
        if let Some(report) = self.real_report.take().or_else(|| self.report.take()) {
            self.show_report(report);
        }
    }

    fn show_report(&mut self, mut report: Report) {
        if self.has_neutral_names {
            let neutral = report.with_neutral_names(&self.source);
            self.real_report = Some(std::mem::replace(&mut report, neutral));
        }
        let is_awaited =
            |old: &Section| !report.is_complete && report.sections.iter().all(|new| new.topic != old.topic);
        self.sections.retain(|(section, _)| is_awaited(section));
        self.sections
            .extend(report.sections.iter().map(|section| (Rc::new(section.clone()), !self.is_outdated)));
        self.sections.order_by(|(section, _)| report.place_of(section.topic));
        self.report = Some(report);
    }
}

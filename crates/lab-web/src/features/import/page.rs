//! The import page: what was read, and the ways to look at it.

use std::mem::take;

use lab_import::Findings;
use lab_import::inventory::Problem;
use lab_import::log::Log;
use lab_import::story::{Incident, Lead, Story, explain, incidents};
use lab_rehearsal::plan::{Entry, Plan};
use lab_rehearsal::replay::{Replay, Replaying};
use yew::prelude::*;

use super::jobs::{self, Pending};
use super::log::{self, Viewer};
use super::reading::{InputFile, read};
use super::{
    State, button, files, for_plan, incident, open_lab, plan, primary, read_state, switch, write_state,
};
use crate::platform::job;
use crate::state::imported::Clusters;
use crate::widget::button::Button;
use crate::widget::form::outcome;

/// A longer log is freed before the files are read again, because two of them may not fit in a tab.
const KEPT_LINES_MAX: usize = 500_000;

#[derive(Clone, Copy, Default, PartialEq)]
enum View {
    #[default]
    Plan,
    Incident,
}

/// A value that the user entered. It names its entry, whose number changes when a file is added.
#[derive(Clone)]
pub(super) struct Correction {
    pub(super) of: Entry,
    pub(super) value: String,
    pub(super) refused: Option<String>,
}

impl Correction {
    pub(super) fn is_for(&self, entry: &Entry) -> bool {
        (self.of.section, &self.of.thing, self.of.label) == (entry.section, &entry.thing, entry.label)
    }
}

#[derive(Default)]
pub(super) struct Import {
    pub(super) files: Vec<InputFile>,
    /// Replaces `files` unless the reading is cancelled.
    pub(super) being_read: Option<Vec<InputFile>>,
    /// `None` while the field is closed.
    pub(super) pasted: Option<String>,
    pub(super) error: String,
    pub(super) findings: Findings,
    pub(super) clusters: Clusters,
    /// The worst comes first.
    pub(super) incidents: Vec<Incident>,
    /// The incident that the story, the viewer and the replay show; `None` for the whole log.
    pub(super) chosen: Option<usize>,
    pub(super) story: Story,
    pub(super) leads: Vec<Lead>,
    pub(super) viewer: Viewer,
    pub(super) is_log_freed: bool,
    pub(super) plan: Plan,
    pub(super) wrong_now: Vec<Problem>,
    pub(super) not_checked: Option<String>,
    pub(super) corrections: Vec<Correction>,
    /// Why the lab did not take some settings when it was last built.
    pub(super) not_taken: Vec<String>,
    /// The field that is being edited, and its text. A render must not reset it.
    pub(super) editing: Option<Correction>,
    pub(super) query: String,
    pub(super) only_doubts: bool,
    pub(super) replay: Pending<Replay>,
    view: View,
}

impl Import {
    /// Starts again from other files. Corrections stay as long as one of the earlier files does.
    pub(super) fn replace_files(
        &mut self,
        files: Vec<InputFile>,
        mut findings: Findings,
        log: Log,
        cluster: Option<&str>,
    ) {
        let clusters = Clusters::choose(&mut findings, cluster.or(self.clusters.chosen()));
        let continues = files.iter().any(|new| self.files.iter().any(|old| old.blob == new.blob));
        let is_blank = findings.inventory.rows.is_empty() && findings.events.is_empty();
        let plan = if is_blank { Plan::default() } else { Plan::of(&findings) };
        let (incidents, viewer) = (incidents(&findings), Viewer::new(log));
        let (wrong_now, not_checked) = (findings.wrong_now(), findings.not_checked());
        let before = std::mem::replace(
            self,
            Import {
                files,
                findings,
                clusters,
                plan,
                wrong_now,
                not_checked,
                incidents,
                viewer,
                ..Import::default()
            },
        );
        self.pasted = before.pasted;
        before.corrections.into_iter().filter(|_| continues).for_each(|it| self.correct(it));
        self.choose_incident((!self.incidents.is_empty()).then_some(0));
        // An excerpt of a log gives no more than the names and ids of nodes.
        let mut fields = self.findings.inventory.rows.iter().flat_map(|row| &row.fields);
        let has_inventory = self.has_plan() && fields.any(|it| !matches!(&*it.name, "name" | "id"));
        if self.has_log() && (!has_inventory || continues && before.view == View::Incident) {
            self.view = View::Incident;
        }
    }

    pub(super) fn free_large_log(&mut self) {
        if self.viewer.log.len() > KEPT_LINES_MAX {
            (self.viewer, self.is_log_freed) = (Viewer::default(), true);
        }
    }

    pub(super) fn has_log(&self) -> bool {
        !self.viewer.log.is_empty() || !self.findings.events.is_empty()
    }

    pub(super) fn can_replay(&self) -> bool {
        self.has_plan() && !self.story.causes.is_empty()
    }

    pub(super) fn incident(&self) -> Option<&Incident> {
        self.incidents.get(self.chosen?)
    }

    fn has_plan(&self) -> bool {
        !self.plan.entries.is_empty()
    }

    fn choose_incident(&mut self, chosen: Option<usize>) {
        (self.chosen, self.replay) = (chosen, None);
        if let Some(incident) = chosen.and_then(|at| self.incidents.get(at)) {
            self.story = incident.story(&self.findings);
            self.viewer.show_incident(&self.findings, incident, &self.story);
        } else {
            // Without any incident, the story still says what the files lack.
            self.story = if self.incidents.is_empty() { explain(&self.findings) } else { Story::default() };
            self.viewer.show_all(&self.incidents);
        }
        let is_overview = chosen.is_none() && !self.incidents.is_empty();
        self.leads = if is_overview {
            Vec::new()
        } else {
            self.story.leads(&self.findings, &self.viewer.log, self.incident())
        };
    }

    fn correct(&mut self, mut new: Correction) {
        self.editing = None;
        let Some(at) = self.plan.entries.iter().position(|entry| new.is_for(entry)) else { return };
        new.refused = self.plan.correct(at, &new.value).err();
        self.corrections.retain(|old| !old.is_for(&new.of));
        self.corrections.push(new);
        self.wrong_now = self.plan.wrong_now(&self.findings);
        self.not_taken.clear();
        self.replay = None;
    }

    pub(super) fn correction(&self, entry: &Entry) -> Option<&Correction> {
        self.corrections.iter().find(|it| it.is_for(entry))
    }
}

pub(super) fn correct(entry: &Entry, value: String) {
    job::cancel();
    write_state(|state| state.import.correct(Correction { of: entry.clone(), value, refused: None }));
    start_pending_work();
}

pub(super) fn choose_cluster(name: &str) {
    job::cancel();
    write_state(|State { import, pages, .. }| {
        pages.clear();
        import.corrections.clear();
        let (findings, log) = (take(&mut import.findings), take(&mut import.viewer.log));
        import.replace_files(import.files.clone(), findings, log, Some(name));
    });
    start_pending_work();
}

pub(super) fn choose_incident(chosen: Option<usize>) {
    job::cancel();
    write_state(|state| {
        state.pages.clear_except("Incidents");
        state.saved = None;
        state.import.choose_incident(chosen);
    });
    start_pending_work();
}

/// Starts the work that the chosen view still needs.
pub(super) fn start_pending_work() {
    job::cancel();
    log::start_work();
    let needs_replay = write_state(|State { import, .. }| {
        import.replay.take_if(|it| it.is_err());
        import.view == View::Incident && import.replay.is_none() && import.can_replay()
    });
    if needs_replay {
        jobs::build_for_replay(|lab| {
            let begun =
                read_state(|State { import, .. }| Replaying::new(lab?, &import.findings, &import.story));
            jobs::replay(begun, |replay| write_state(|state| state.import.replay = Some(replay)));
        });
    }
}

fn build_lab() {
    write_state(|state| state.import.error.clear());
    jobs::build(|lab| match lab {
        Ok(session) => {
            open_lab(session);
            crate::state::page::current_page()
                .inspect(|page| page.report_changes(&read_state(|state| state.import.not_taken.clone())));
        }
        Err(why) => show_error(why),
    });
}

pub(super) fn show_error(why: String) {
    write_state(|state| {
        state.import.error = why;
        state.focus.set(Some("own-trouble"));
    });
}

fn switch_view(view: View) {
    write_state(|state| (state.import.view, state.saved) = (view, None));
    start_pending_work();
    if let Some(place) = crate::platform::dom::by_id("own-result") {
        place.scroll_into_view();
    }
}

pub(super) fn view(state: &State) -> Html {
    let import = &state.import;
    let tab = |label, view| switch(button(label, move || switch_view(view)), import.view == view);
    html! {
        <>
            <p class="lead">{ "See your own cluster in the lab, find its weak points, and find out what caused an outage. Nothing leaves this browser." }</p>
            { files::view(import) }
            <div id="own-trouble" tabindex="-1">{ outcome(&Err(import.error.clone())) }</div>
            if import.is_log_freed {
                if import.being_read.is_none() { <div>{ primary(button("Read the files again", || read(|_| ()))) }</div> }
            } else if !import.has_plan() {
                if import.has_log() { <div id="own-result" class="stack">{ incident::view(state) }</div> }
            } else {
                { import.clusters.select(Callback::from(|name: String| choose_cluster(&name))) }
                { plan::questions(import) }
                <div id="own-result" class="stack">
                    <div class="own-tools own-views">
                        { tab("What was read", View::Plan) }
                        if import.has_log() { { tab("Incident", View::Incident) } }
                        { Button { class: "own-end", ..button("Plan this cluster", for_plan::open_plan) }.html() }
                        { primary(button("Build the lab", build_lab)) }
                    </div>
                    { match import.view {
                        View::Plan => plan::tables(state),
                        View::Incident => incident::view(state),
                    } }
                    { plan::notes(state, "Settings that the lab could not apply", &import.not_taken) }
                    { plan::notes(state, "What the lab leaves out", &import.plan.left_out) }
                </div>
            }
        </>
    }
}

//! Decides when to save the run, and writes it to the crash page, this tab's storage and the list of saved
//! runs.

use lab_session::link;
use lab_shell::mirror;
use lab_view::text::clock;

use super::saved_runs::{self, MAX_RUNS, SaveResult};
use super::tab::{self, TabRun};
use super::{BEFORE_LAST_COMMAND, Trigger, short_title, unsent};
use crate::platform::{browser, crash};
use crate::state::lab::Lab;
use crate::state::page::Page;
use crate::state::route::Route;
use crate::state::ui::{NOT_SAVED, UiState};
use crate::widget::status::Mark;

/// While only time passes, the run is saved after this many ticks.
const IDLE_TICKS: u32 = 20;
/// The crash page lists this many of the last commands.
const MAX_LISTED: usize = 1_000;
/// A title quotes this many characters of the last command.
const MAX_QUOTED: usize = 48;

const EARLIER_RUN: &str = "You have an earlier run of this lab.";

/// Compared with the last saved state to detect changes.
#[derive(Clone, Copy, Debug, PartialEq)]
struct State {
    /// Identifies the lab and its run.
    run: (u64, Option<u64>),
    commands: usize,
    /// Grows with each answer and step of a lesson.
    progress: u32,
    /// The speed, and whether time runs.
    pace: (u32, bool),
    revision: u64,
}

impl State {
    fn of(lab: &Lab) -> State {
        State {
            run: (lab.stamp().0, lab.lesson.is_none().then(|| lab.session.first_revision())),
            commands: lab.session.journal().len(),
            progress: lesson_revision(lab),
            pace: (lab.speed_permille, lab.is_running),
            revision: lab.session.revision(),
        }
    }

    /// A command or a pause is saved at once, a seek within a second, passing time now and then.
    fn is_due(self, stored: State, trigger: Trigger, ticks: u32) -> bool {
        let (_, is_running) = self.pace;
        let counts_time = match trigger {
            Trigger::Change | Trigger::Returning => false,
            Trigger::Tick => !is_running || ticks >= IDLE_TICKS,
            Trigger::Leaving => true,
        };
        stored != if counts_time { self } else { State { revision: stored.revision, ..self } }
    }
}

/// Saves the runs of one page.
pub(crate) struct Saver {
    page: Page,
    stored: Option<State>,
    /// Ticks since the last save.
    ticks: u32,
    /// This run's link in the list of saved runs. The next save replaces it.
    saved_link: String,
    /// The lab's serial number and its unsent text, as last saved.
    unsent: Option<(u64, String)>,
}

impl Saver {
    pub(crate) fn new(page: Page) -> Saver {
        Saver { page, stored: None, ticks: 0, saved_link: String::new(), unsent: None }
    }

    pub(crate) fn check(&mut self, trigger: Trigger) {
        if self.page.lab.read(Lab::is_preview) {
            return;
        }
        self.ticks += u32::from(trigger == Trigger::Tick);
        if let Some((lab, note)) = self.successor(trigger) {
            self.page.open(lab);
            return self.page.report_changes(&[note]);
        }
        self.page.lab.clone().read(|lab| {
            self.save_unsent(lab);
            let now = State::of(lab);
            match self.stored {
                Some(stored) if !now.is_due(stored, trigger, self.ticks) => return,
                Some(stored) if stored.run == now.run => (),
                // `Use-LabPreset` and `Import-LabScenario` begin another run.
                Some(stored) if stored.run.0 == now.run.0 => self.saved_link.clear(),
                _ => self.begin(lab),
            }
            let is_new = self.stored.is_none_or(|stored| stored.run.0 != now.run.0);
            (self.stored, self.ticks) = (Some(now), 0);
            self.save(lab, is_new);
        });
    }

    /// An exam that another tab has continued follows that tab, instead of becoming a second attempt.
    fn successor(&self, trigger: Trigger) -> Option<(Lab, String)> {
        let (lesson, route) = self.page.lab.read(|lab| {
            let now = State::of(lab);
            let stored = self.stored.filter(|stored| stored.run == now.run)?;
            let is_due = trigger == Trigger::Returning || now.is_due(stored, trigger, self.ticks);
            Some((lab.lesson.clone().filter(|_| is_due)?, lab.route.clone()))
        })?;
        lesson.successor(&self.saved_link, &route)
    }

    fn save_unsent(&mut self, lab: &Lab) {
        let now = (lab.stamp().0, unsent::text(lab));
        if self.unsent.as_ref() != Some(&now) {
            unsent::save(&lab.route, &now.1);
            self.unsent = Some(now);
        }
    }

    /// Starts saving a lab that has just opened. A new lab offers the last run that began at its address.
    fn begin(&mut self, lab: &Lab) {
        self.saved_link.clone_from(&lab.opened_from);
        let may_offer = lab.opened_from.is_empty() && !crate::platform::switches::is_set("resume", "off");
        if let Some(run) = saved_runs::begun_at(&lab.route).filter(|_| may_offer) {
            let about = format!("{}.", short_title(&run));
            self.page.ui.write(|ui| ui.toast_with_run(Mark::Off, EARLIER_RUN, about, &run.link));
        }
    }

    fn save(&mut self, lab: &Lab, is_new: bool) {
        let Some(link) = self.link(lab) else { return };
        crash::note_run(&link, &journal_text(lab));
        // A page around the lab gets no real names. It can ask for a neutral link with `check`.
        let public =
            if lab.session.is_imported() { String::new() } else { crate::state::route::of_fragment(&link) };
        crate::state::embed::post(if is_new { "ready" } else { "changed" }, lab, &public);
        // Merely opening a lesson must not hide, copy or outrank an earlier attempt at it.
        let is_unchanged = self.saved_link == lab.opened_from
            && lab.lesson.as_ref().is_some_and(|lesson| lesson.is_as_opened(&lab.session));
        let link = if is_unchanged { lab.opened_from.clone() } else { link };
        let run = TabRun { link, speed_permille: lab.speed_permille, is_running: lab.is_running };
        let in_tab = tab::save(&lab.route, &run);
        if is_unchanged || is_untouched(lab) || is_only_watched(lab) && !saved_runs::has(&self.saved_link) {
            return;
        }
        browser::ask_to_persist();
        let result = saved_runs::store_run(run_title(lab), &run.link, &self.saved_link);
        // An attempt that the storage has refused is kept in memory.
        if result.number.is_ok() || lab.lesson.is_some() {
            tab::update_other_addresses(&lab.route, &self.saved_link, &run);
            self.saved_link = run.link;
        }
        if let (Ok(number), true) = (result.number, is_offered_again(&lab.route)) {
            saved_runs::note_begun(&lab.route, number);
        }
        self.page.ui.write(|ui| {
            report_dropped(ui, &result);
            if in_tab.and(result.number).is_err() {
                ui.report_not_saved(NOT_SAVED);
            }
        });
    }

    /// The whole run; only the open branch if one link cannot hold them all.
    fn link(&self, lab: &Lab) -> Option<String> {
        if let Some(lesson) = &lab.lesson {
            let link = lesson
                .link(&lab.session)
                .inspect_err(|why| self.page.ui.write(|ui| ui.report_not_saved(&why.fact)));
            return Some(link.ok()?.trim_start_matches('#').to_owned());
        }
        let link = link::keep(&lab.session).or_else(|error| {
            let branch = link::encode(&lab.session);
            let rest =
                if branch.is_ok() { "Only the open branch is saved." } else { "It is no longer saved." };
            self.page.ui.write(|ui| ui.report_not_saved(&format!("{error} {rest}")));
            branch
        });
        Some(link.ok()?.trim_start_matches('#').to_owned())
    }
}

/// A link opens what it holds, a lesson continues by itself, and a demonstration is watched from its start.
fn is_offered_again(route: &Route) -> bool {
    !matches!(
        route,
        Route::Link(_)
            | Route::Lesson(_)
            | Route::Incident(_)
            | Route::Imported
            | Route::PlanRun
            | Route::Watch
    )
}

/// The notice holds the last link to a dropped run, so it stays until it is closed.
fn report_dropped(ui: &mut UiState, result: &SaveResult) {
    let Some(oldest) = result.dropped.last() else { return };
    let why =
        if result.is_full { "is out of space".to_owned() } else { format!("stores only {MAX_RUNS} runs") };
    let what = match result.dropped.len() {
        1 => "the oldest run was dropped from the list".to_owned(),
        count => format!("the {count} oldest runs were dropped from the list"),
    };
    let remedy = format!("To save “{}”, open it now and press More, then Export.", short_title(oldest));
    ui.toast_with_run(Mark::Bad, format!("This browser {why}: {what}."), remedy, &oldest.link);
}

/// A lab in which only time has passed is not added to the saved runs.
fn is_untouched(lab: &Lab) -> bool {
    let session = &lab.session;
    let is_empty = session.journal().is_empty() && session.to_redo().is_none();
    is_empty && session.branches().len() == 1 && lesson_revision(lab) == 0
}

/// Looking at links or at the demonstration must not push the user's own runs out.
fn is_only_watched(lab: &Lab) -> bool {
    // A new demonstration has ordered its move itself.
    let given = u64::from(lab.opened_from.is_empty());
    matches!(lab.route, Route::Link(_) | Route::Watch)
        && lab.lesson.is_none()
        && lab.session.submitted() <= given
        && lab.session.branches().len() == 1
        && lab.session.first_revision() == 0
}

fn lesson_revision(lab: &Lab) -> u32 {
    lab.lesson.as_ref().map_or(0, |lesson| lesson.revision())
}

/// The run's name and progress. The last command tells runs of the same lab apart.
fn run_title(lab: &Lab) -> String {
    if let Some(lesson) = &lab.lesson {
        return lesson.title_with_step();
    }
    let session = &lab.session;
    let count = lab_text::counted(session.journal().len(), "command");
    let mut title = format!("{}, {}, {count}", lab.scenario(), clock(session.now()));
    if let Some(last) = session.journal().last() {
        let line = mirror::line(session.world(), &last.command);
        let quoted: String = line.chars().take(MAX_QUOTED).collect();
        title += &format!("{BEFORE_LAST_COMMAND}{quoted}{}", if quoted == line { "" } else { "…" });
    }
    title
}

/// The seed and the commands, as text.
fn journal_text(lab: &Lab) -> String {
    let (session, journal) = (&lab.session, lab.session.journal());
    if session.is_imported() {
        return "The commands name a real cluster. For a link with neutral names, press Continue, then Share.".into();
    }
    let skipped = journal.len().saturating_sub(MAX_LISTED);
    let mut text = mirror::start(&session.start()) + if skipped > 0 { "\n…" } else { "" };
    for entry in &journal[skipped..] {
        text += &format!("\n{}  {}", clock(entry.time), mirror::line(session.world(), &entry.command));
    }
    text
}

#[cfg(test)]
mod tests {
    use lab_kernel::SimDuration;
    use lab_units::HostId;
    use lab_world::Command;

    use super::*;

    #[test]
    fn commands_are_saved_immediately_and_elapsed_time_periodically() {
        let mut lab = Lab::open(&Route::Break).expect("a lab opens");
        let stored = State::of(&lab);
        let is_due = |lab: &Lab, trigger, ticks| State::of(lab).is_due(stored, trigger, ticks);
        assert!(!is_due(&lab, Trigger::Leaving, IDLE_TICKS), "nothing has happened");
        lab.session.advance_by(SimDuration::from_secs(5));
        assert!(!is_due(&lab, Trigger::Change, 0) && !is_due(&lab, Trigger::Tick, IDLE_TICKS - 1));
        assert!(is_due(&lab, Trigger::Leaving, 0) && is_due(&lab, Trigger::Tick, IDLE_TICKS));
        assert!(is_untouched(&lab));
        lab.submit(Command::CutPower(vec![HostId(0)])).expect("it has power");
        assert!(is_due(&lab, Trigger::Change, 0));
        assert!(
            run_title(&lab).ends_with("1 command, last: Stop-LabHost HV1 -TurnOff"),
            "{}",
            run_title(&lab)
        );
        lab.session.undo().expect("something was done");
        assert!(!is_untouched(&lab), "it can be redone");
    }
}

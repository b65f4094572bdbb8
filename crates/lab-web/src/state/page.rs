//! The open page: its two stores, and the pump that lets time run.

use std::cell::RefCell;
use std::rc::Rc;

use lab_units::ServiceId;

use super::lab::Lab;
use super::object::ObjectRef;
use super::pace;
use super::route::Route;
use super::seek::Step;
use super::shortcuts::Shortcut;
use super::store::Store;
use super::ui::{Dialog, Part, PauseOn, UiState};
use crate::platform::dom;
use crate::platform::pump::{Pump, next_speed, speed_text};
use crate::widget::button::Reason;
use crate::widget::status::Mark;

/// The stores and the pump, made once per page.
#[derive(Clone)]
pub struct Page {
    pub lab: Store<Lab>,
    /// The arrangement of the page.
    pub ui: Store<UiState>,
    pump: Rc<Pump>,
}

impl PartialEq for Page {
    fn eq(&self, other: &Self) -> bool {
        self.lab == other.lab && self.ui == other.ui
    }
}

impl Page {
    pub fn new(lab: Lab, ui: UiState) -> Page {
        let (lab, ui) = (Store::new(lab), Store::new(ui));
        let pump = Pump::new({
            let (lab, ui) = (lab.clone(), ui.clone());
            move |wall_ms| {
                // Hold the simulation while a dialog or menu is open.
                if ui.read(|ui| ui.dialog.is_some()) {
                    return lab.read(|lab| lab.is_running);
                }
                let continues = pace::advance(&lab, wall_ms);
                if !continues && lab.read(|lab| lab.pause_event.is_some()) {
                    lab.write(|lab| lab.pause_event = None);
                    ui.write(report_pause);
                }
                continues
            }
        });
        let page = Page { lab, ui, pump: Rc::new(pump) };
        PAGE.set(Some(page.clone()));
        page.prepare_for_lab();
        page
    }

    /// Shows another lab.
    pub fn open(&self, lab: Lab) {
        // First, because the autosave may have a notice about the new lab.
        self.ui.write(UiState::close_passing_notices);
        self.lab.write(|open| *open = lab);
        self.prepare_for_lab();
    }

    /// Prepares to hide the lab: pauses it and closes its dialog, which would block the next page.
    pub(crate) fn suspend(&self) {
        self.lab.write(|lab| lab.is_running = false);
        self.ui.write(|ui| ui.dialog = None);
    }

    /// Selects the lab's subject, and starts the pump if the simulation is running.
    fn prepare_for_lab(&self) {
        let (route, subject) = self.lab.read(|lab| (lab.route.clone(), lab.subject));
        self.ui.write(|ui| {
            let service = (route == Route::Guests).then_some(ObjectRef::Service(ServiceId(0)));
            ui.selected = subject.map(ObjectRef::Vm).or(service).map(|it| it.key().into());
            ui.centre = match route {
                Route::Watch => "migration",
                Route::Build => "build",
                Route::Cloud => "cloud",
                Route::Designs => "services",
                _ => "datacenter",
            }
            .into();
            ui.dialog = None;
            ui.begin_lab(self.lab.read(|lab| lab.lesson.as_ref().map(|it| it.hidden_layers())));
            (ui.done, ui.hints) = (None, !crate::platform::switches::is_set("hints", "off"));
        });
        self.show_panels();
        self.lab.write(crate::state::autosave::unsent::restore);
        self.start_pump();
    }

    /// A lesson may begin blind, and show the picture later.
    pub(crate) fn follow_view(&self) {
        if self.lab.read(Lab::is_blind) != self.ui.read(|ui| ui.is_blind) {
            self.show_panels();
        }
    }

    fn show_panels(&self) {
        let is_blind = self.lab.read(Lab::is_blind);
        let of_lesson = || self.lab.read(|lab| lab.lesson.as_ref().map(|it| it.panels()));
        let panels = is_blind
            .then(|| vec!["lists", "console"])
            .or_else(of_lesson)
            .or_else(crate::state::embed::panels);
        self.ui.write(|ui| {
            ui.is_blind = is_blind;
            match panels {
                Some(panels) => ui.show_only(&panels),
                None => ui.show_all(),
            }
        });
        let pause_on = if is_blind { PauseOn::Nothing } else { self.ui.read(|ui| ui.pause_on) };
        self.lab.write(|lab| lab.pause_on = pause_on);
    }

    /// Pauses the simulation and reports a violated invariant.
    pub(crate) fn pause_on_violation(&self) {
        self.lab.write(|lab| lab.is_running = false);
        let last = self.lab.read(|lab| lab.session.findings().last().cloned());
        let Some(finding) = last else { return };
        let event = finding.event.map(|event| u64::from(event.0));
        self.ui.write(|ui| ui.report_violation(finding.name, &finding.by, event));
    }

    pub(crate) fn start_pump(&self) {
        if self.lab.read(|lab| lab.is_running) {
            self.pump.start();
        }
    }

    /// Does what a key or a button of the bar asks for.
    pub fn run_shortcut(&self, action: Shortcut) {
        if !self.lab.read(|lab| action.is_offered_in(lab)) {
            return;
        }
        match action {
            Shortcut::RunPause => self.lab.write(|lab| lab.is_running = !lab.is_running),
            Shortcut::Step => self.lab.write(|lab| {
                lab.is_running = false;
                lab.step();
            }),
            Shortcut::StepBack => self.take_step(Step::Back),
            Shortcut::Slower | Shortcut::Faster => self.lab.write(|lab| {
                lab.speed_permille = next_speed(lab.speed_permille, action == Shortcut::Faster);
                lab.console.speak(format!("The speed is {}.", speed_text(lab.speed_permille)));
            }),
            Shortcut::NextEvent => self.take_step(Step::NextEvent),
            Shortcut::Undo => self.take_step(Step::Undo),
            Shortcut::Redo => self.take_step(Step::Redo),
            Shortcut::Present => self.ui.write(|ui| {
                (ui.is_presenting, ui.phone) = (!ui.is_presenting, Part::Centre);
                ui.is_dock_open &= !ui.is_presenting;
            }),
            Shortcut::Help => self.ui.write(|ui| ui.dialog = Some(Dialog::Help)),
            Shortcut::LatestOutput => {
                self.ui.write(|ui| ui.open("console"));
                // Deferred, so that the console is shown by then.
                yew::platform::spawn_local(async { dom::focus_id(super::console::LATEST_ID) });
            }
            // An accidental key press must not discard a wizard's entries.
            Shortcut::Palette => self.ui.write(|ui| {
                if !matches!(ui.dialog, Some(Dialog::Wizard(_))) {
                    ui.dialog = Some(Dialog::Palette);
                }
            }),
        }
        self.start_pump();
    }

    fn take_step(&self, step: Step) {
        let take_step = self.lab.read(|lab| lab.take_step);
        if !take_step(&self.lab, step) {
            let nothing =
                if step == Step::Redo { Some(NOTHING_TO_REDO) } else { self.lab.read(Lab::undo_refusal) };
            let nothing = nothing.unwrap_or_default();
            self.ui.write(|ui| ui.refuse(&Reason::new(nothing, "")));
        }
    }

    /// Reports how a run differs from what was asked for: the first line as a notice, all lines in the console.
    pub(crate) fn report_changes(&self, changes: &[String]) {
        let Some(first) = changes.first() else { return };
        self.lab.write(|lab| changes.iter().for_each(|line| lab.console.note(line)));
        let more = if changes.len() > 1 { "The console lists them." } else { "" };
        self.ui.write(|ui| {
            ui.toast(Mark::Warn, first.clone(), more);
            if !more.is_empty() {
                ui.expand_console();
            }
        });
    }
}

thread_local! {
    static PAGE: RefCell<Option<Page>> = const { RefCell::new(None) };
}

/// `None` until the first lab opens.
pub(crate) fn current_page() -> Option<Page> {
    PAGE.with_borrow(Clone::clone)
}

/// Reports an automatic pause and shows the events.
fn report_pause(ui: &mut UiState) {
    ui.toast(
        Mark::Warn,
        "Time has stopped because something went wrong.",
        "Open Events to see what happened, or press Run to continue.",
    );
    ui.open("events");
}

pub(crate) const NOTHING_TO_REDO: &str = "There is nothing to redo.";

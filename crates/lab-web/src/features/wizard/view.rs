//! The wizard dialog: steps, fields with their errors, and a summary of the lines that will run.

use std::cell::Cell;
use std::rc::Rc;

use lab_wizard::{
    DryRun, Entries, Field, Problem, Step, Wizard, apply_defaults, asked, created_object, named, run_dry,
};
use lab_world::state::Finding;
use yew::prelude::*;

use super::field::{field_html, first_id};
use super::forecasts::{bandwidth_html, designs_html};
use super::report::report_html;
use super::run::{Progress, run_wizard};
use crate::platform::dom;
use crate::state::lab::{Lab, use_lab_cached};
use crate::state::object::ObjectRef;
use crate::state::store::Store;
use crate::state::ui::{Dialog, Part, UiState};
use crate::state::wizards::WizardRequest;
use crate::widget::button::{Button, Reason};
use crate::widget::command::command_text;
use crate::widget::status::{Mark, dot};

#[derive(Properties, Clone, PartialEq)]
pub(crate) struct WizardProps {
    pub(crate) request: WizardRequest,
}

/// The dialog's phase.
#[derive(Clone, PartialEq)]
enum Phase {
    /// The user is filling in fields.
    Asking,
    /// The lab is being changed.
    Running(Progress),
    /// The wizard stopped early, after this many commands.
    Stopped(usize, Option<Problem>),
    Report,
}

/// The user's position and entries.
#[derive(Clone, PartialEq)]
struct Place {
    entered: Entries,
    /// The current step. One past the last step is the summary.
    at: usize,
    /// Next was pressed, so untouched fields show their errors too.
    tried: bool,
}

/// The view model, computed once for each answer.
struct Page {
    steps: Vec<Step>,
    entries: Entries,
    dry_run: DryRun,
    at: usize,
}

impl Page {
    fn of(lab: &Lab, wizard: &Wizard, place: &Place) -> Page {
        let (mut steps, entries) = apply_defaults(wizard, lab.session.world(), &place.entered);
        let labels = lab.lesson.as_ref().map(|lesson| lesson.asked_fields()).unwrap_or_default();
        asked::clear_defaults(&mut steps, &labels, &place.entered, &entries);
        let at = place.at.min(steps.len());
        let dry_run = run_dry(&lab.session, wizard, &entries, at == steps.len());
        Page { steps, entries, dry_run, at }
    }

    /// The fields of the current step; at the summary, all fields.
    fn fields(&self) -> impl Iterator<Item = &Field> {
        let steps = self.steps.get(self.at).map_or(&self.steps[..], std::slice::from_ref);
        steps.iter().flat_map(|step| &step.fields)
    }

    /// What keeps the user from going on, with the fields. Open fields hide the dry run, which tried their defaults.
    fn problems(&self) -> Vec<(&'static str, Problem)> {
        let is_summary = self.at == self.steps.len();
        let open: Vec<_> = self
            .fields()
            .filter(|it| it.is_open)
            .map(|it| (it.name, asked::unanswered_problem(it, is_summary)))
            .collect();
        if !open.is_empty() {
            return open;
        }
        let is_here = |name: &str| is_summary || self.fields().any(|field| field.name == name);
        self.dry_run.problem.iter().filter(|(name, _)| is_here(name)).cloned().collect()
    }

    fn step_with(&self, name: &str) -> Option<usize> {
        self.steps.iter().position(|step| step.fields.iter().any(|field| field.name == name))
    }
}

/// The wizard that was asked for.
#[component]
pub(crate) fn WizardView(props: &WizardProps) -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let wizard = named(props.request.name).expect("only wizards of the list are asked for");
    let place = use_state_eq(|| Place { entered: Entries::about(props.request.about), at: 0, tried: false });
    let phase = use_state_eq(|| Phase::Asking);
    use_effect_with((), {
        let ui = ui.clone();
        move |()| ui.write(|ui| ui.done = None)
    });
    // Closing the dialog stops further commands.
    let stop = use_memo((), |()| Rc::new(Cell::new(false)));
    use_effect_with(stop.clone(), |stop| {
        let stop = stop.clone();
        move || stop.set(true)
    });
    let revision = use_lab_cached((), |lab, ()| lab.session.revision());
    // Freeze the rehearsal while the wizard runs, although its commands change the lab.
    let dry_run_revision = use_mut_ref(|| revision);
    if *phase == Phase::Asking {
        *dry_run_revision.borrow_mut() = revision;
    }
    let page = use_memo(((*place).clone(), *dry_run_revision.borrow()), |(place, _)| {
        lab.read(|lab| Page::of(lab, wizard, place))
    });
    // Move the keyboard focus to the start of a step, or to the end of the report.
    use_effect_with((page.at, std::mem::discriminant(&*phase)), {
        let asks = *phase == Phase::Asking;
        let step = page.steps.get(page.at).filter(|_| asks);
        let first =
            step.and_then(|step| step.fields.first()).and_then(|it| first_id(it, page.entries.text(it.name)));
        move |_| dom::focus_id(first.as_deref().unwrap_or("wizard-go"))
    });
    let close = ui.callback(move |ui, ()| ui.dialog = None);
    let report = use_lab_cached((), |lab, ()| {
        lab.session.world().validation.as_ref().map(|report| report.findings.clone()).unwrap_or_default()
    });
    match &*phase {
        Phase::Asking => {
            let go = {
                let (place, phase) = (place.clone(), phase.clone());
                let run = Run { lab, ui, wizard, stop: (*stop).clone() };
                Callback::from(move |()| run.on_next(&place, &phase))
            };
            form_html(wizard, &page, &place, &go, &close)
        }
        Phase::Running(progress) => progress_html(progress, page.dry_run.lines.len(), &stop),
        Phase::Stopped(count, problem) => {
            let again = {
                let phase = phase.clone();
                Callback::from(move |()| phase.set(Phase::Asking))
            };
            stopped_html(*count, problem.as_ref(), &again, &close)
        }
        Phase::Report => render_findings(&report, &close),
    }
}

/// The state needed to run a wizard.
#[derive(Clone)]
struct Run {
    lab: Store<Lab>,
    ui: Store<UiState>,
    wizard: &'static Wizard,
    stop: Rc<Cell<bool>>,
}

impl Run {
    /// Checks the answers as they are now; the page on the screen may be older.
    fn on_next(&self, place: &UseStateHandle<Place>, phase: &UseStateHandle<Phase>) {
        if **phase != Phase::Asking {
            return;
        }
        let page = self.lab.read(|lab| Page::of(lab, self.wizard, place));
        if let Some((field, _)) = page.problems().first() {
            place.set(Place { tried: true, ..(**place).clone() });
            dom::focus_id(&format!("w-{field}"));
            // A long list of choices would hide the problem, which is written under it.
            let note = format!("w-{field}-note");
            gloo::timers::callback::Timeout::new(0, move || dom::scroll_into_row(&note)).forget();
        } else if page.at < page.steps.len() {
            place.set(Place { at: page.at + 1, tried: false, ..(**place).clone() });
        } else {
            self.clone().start(page, phase);
        }
    }

    fn start(self, page: Page, phase: &UseStateHandle<Phase>) {
        self.stop.set(false);
        let phase = phase.setter();
        phase.set(Phase::Running(Progress::default()));
        let on_progress = {
            let phase = phase.clone();
            Callback::from(move |progress| phase.set(Phase::Running(progress)))
        };
        yew::platform::spawn_local(async move {
            let Run { lab, ui, wizard, stop } = self;
            let ended = run_wizard(lab.clone(), wizard, page.entries, on_progress, stop.clone()).await;
            let (given, all) = (ended.done.len(), page.dry_run.lines.len());
            if given < all && stop.get() && !ui.read(|ui| matches!(ui.dialog, Some(Dialog::Wizard(_)))) {
                let text =
                    format!("You closed “{}” after {given} of its {all} commands had run.", wizard.title());
                return ui.write(|ui| ui.toast(Mark::Warn, text, "Some of your answers were not applied."));
            }
            if ended.problem.is_some() || stop.get() {
                return phase.set(Phase::Stopped(given, ended.problem));
            }
            if wizard.reports {
                return phase.set(Phase::Report);
            }
            let object = lab.read(|lab| created_object(lab.session.world(), &ended.done));
            let (done, last_command) = lab.read(|lab| (result_text(lab, wizard, object), lab.command_mark()));
            ui.write(|ui| {
                ui.dialog = None;
                // The toolbar shows the result. Use a notice if the toolbar is not visible.
                let is_toolbar_visible =
                    ui.centre == "datacenter" && (!dom::is_phone() || ui.phone == Part::Centre);
                if !is_toolbar_visible {
                    ui.toast(Mark::Ok, done.clone(), "");
                }
                ui.done = Some((done.into(), last_command));
                ui.selected = object.map(|object| object.key().into()).or(ui.selected.take());
            });
        });
    }
}

/// Summarises the result in a sentence.
fn result_text(lab: &Lab, wizard: &Wizard, object: Option<ObjectRef>) -> String {
    let name = object.and_then(|object| object.name(lab.session.world())).map(|name| format!(": {name}"));
    // These wizards only start a long copy.
    let state = if matches!(wizard.name, "move-storage" | "cloud-migrate") { "Started" } else { "Done" };
    format!("{state}: {}{}.", wizard.title(), name.unwrap_or_default())
}

fn form_html(
    wizard: &Wizard,
    page: &Rc<Page>,
    place: &UseStateHandle<Place>,
    go: &Callback<()>,
    close: &Callback<()>,
) -> Html {
    let onsubmit = go.reform(|event: SubmitEvent| event.prevent_default());
    let back = {
        let (place, summary) = (place.clone(), page.steps.len());
        Callback::from(move |()| {
            place.set(Place { at: place.at.min(summary).saturating_sub(1), tried: false, ..(*place).clone() })
        })
    };
    let to_end = {
        let (place, at) = (place.clone(), page.steps.len());
        Callback::from(move |()| place.set(Place { at, tried: true, ..(*place).clone() }))
    };
    let onanswer = {
        let place = place.clone();
        Callback::from(move |(name, answer): (&'static str, String)| {
            place.set(Place { entered: place.entered.clone().with(name, answer), ..(*place).clone() });
        })
    };
    let is_last = page.at == page.steps.len();
    let problems = page.problems();
    let field = |(i, field): (usize, &Field)| {
        let shows_problem = place.tried || place.entered.has(field.name);
        let problem = problems.iter().find(|(name, _)| shows_problem && *name == field.name);
        let entries = if field.is_open { &place.entered } else { &page.entries };
        field_html(field, entries.text(field.name), problem.map(|(_, it)| it), &onanswer, go, i == 0)
    };
    let is_tall = page
        .steps
        .iter()
        .any(|step| step.forecast.is_some() || step.fields.iter().any(|it| it.votes.len() > 4));
    html! {
        <form class={classes!("wizard", is_tall.then_some("is-tall"))} {onsubmit} novalidate=true>
            <ol class="wizard-steps" aria-label="Steps">
                { for page.steps.iter().map(|step| step.title).chain(["Summary"]).enumerate().map(|(i, title)| html! {
                    <li aria-current={(i == page.at).then_some("step")} class={(i < page.at).then_some("is-done")}>{ title }</li>
                }) }
            </ol>
            <div class="wizard-step">
                if let Some(step) = page.steps.get(page.at) {
                    <p class="quiet">{ &step.words }</p>
                    <div class="wizard-fields">{ for step.fields.iter().enumerate().map(field) }</div>
                    if !step.report.is_empty() { { report_html(&step.report) } }
                    { for step.designs.as_ref().map(designs_html) }
                    // The forecast would reveal the defaults of unanswered fields.
                    { for step.forecast.as_ref().map(|it| bandwidth_html(it, step.fields.iter().all(|field| !field.is_open))) }
                } else {
                    { render_summary(page, place) }
                }
            </div>
            <footer class="wizard-foot">
                { Button::text("Cancel", close.clone()).html() }
                <span class="grow"></span>
                { Button { refused: disabled_if(page.at == 0, "This is the first step."), ..Button::text("Back", back) }.html() }
                { Button { refused: disabled_if(page.at + 1 >= page.steps.len(), "Press Next to reach this step."), ..Button::text("Summary", to_end) }.html() }
                <button type="submit" id="wizard-go" class="button primary" aria-disabled={(is_last && !problems.is_empty()).then_some("true")}>
                    { if is_last { wizard.verb } else { "Next" } }
                </button>
            </footer>
        </form>
    }
}

/// The lines that will run, or the problem and a button that goes to its step.
fn render_summary(page: &Rc<Page>, place: &UseStateHandle<Place>) -> Html {
    let lines = &page.dry_run.lines;
    let problem = page.problems().into_iter().next();
    let go_to_problem = problem.as_ref().and_then(|(field, _)| page.step_with(field)).map(|at| {
        let place = place.clone();
        let onpress = Callback::from(move |()| place.set(Place { at, tried: true, ..(*place).clone() }));
        Button::text(format!("Go to {}", page.steps[at].title), onpress).html()
    });
    html! {
        <>
            // The lines would show the defaults of open fields.
            if page.fields().all(|field| !field.is_open) {
                <p class="quiet">{ match lines.len() {
                    0 => "No command will run.",
                    1 => "This command will run. You can also type it in the console.",
                    _ => "These commands will run. You can also type them in the console.",
                } }</p>
                <pre class="wizard-lines" tabindex="0" role="group" aria-label="Console commands">{ command_text(&lines.join("\n")) }</pre>
            }
            if let Some((_, problem)) = &problem {
                <div class="wizard-problem" role="alert">
                    <p class="status-line">{ dot(Mark::Warn) }{ problem.sentence() }</p>
                    { for go_to_problem }
                </div>
            } else if let Some(warning) = &page.dry_run.warning {
                <div class="wizard-problem" role="alert"><p class="status-line">{ dot(Mark::Warn) }{ warning }</p></div>
            }
        </>
    }
}

/// Disables a button without removing it.
fn disabled_if(is_off: bool, why: &'static str) -> Option<Reason> {
    is_off.then(|| Reason::new(why, ""))
}

fn progress_html(progress: &Progress, all: usize, stop: &Rc<Cell<bool>>) -> Html {
    let stop = {
        let stop = stop.clone();
        Callback::from(move |()| stop.set(true))
    };
    let words = match progress.waits {
        Some(what) => format!("Time passes until {what}."),
        None => format!("{} of {all} commands done.", progress.done),
    };
    html! {
        <div class="wizard">
            <div class="wizard-step">
                <progress class="wide" max={all.max(1).to_string()} value={progress.done.to_string()} aria-label="Progress"></progress>
                <p aria-live="polite">{ words }</p>
            </div>
            <footer class="wizard-foot"><span class="grow"></span>{ Button::text("Stop", stop).html() }</footer>
        </div>
    }
}

fn stopped_html(count: usize, problem: Option<&Problem>, again: &Callback<()>, close: &Callback<()>) -> Html {
    let words = problem.map_or_else(|| "The wizard was stopped.".to_owned(), Problem::sentence);
    html! {
        <div class="wizard">
            <div class="wizard-step" role="alert">
                <p class="status-line">{ dot(Mark::Warn) }{ words }</p>
                <p class="quiet">{ submitted_text(count) }</p>
            </div>
            <footer class="wizard-foot">
                { Button::text("Close", close.clone()).html() }
                <span class="grow"></span>
                <button type="button" id="wizard-go" class="button primary" onclick={again.reform(|_: MouseEvent| ())}>{ "Change the answers" }</button>
            </footer>
        </div>
    }
}

fn submitted_text(count: usize) -> String {
    match count {
        0 => "No command had run yet.".to_owned(),
        1 => "1 command had already run. Undo reverses it.".to_owned(),
        count => format!("{count} commands had already run. One Undo reverses them all."),
    }
}

fn render_findings(report: &[Finding], close: &Callback<()>) -> Html {
    html! {
        <div class="wizard">
            <div class="wizard-step">{ report_html(report) }</div>
            <footer class="wizard-foot"><span class="grow"></span>
                <button type="button" id="wizard-go" class="button primary" onclick={close.reform(|_: MouseEvent| ())}>{ "Close the report" }</button>
            </footer>
        </div>
    }
}

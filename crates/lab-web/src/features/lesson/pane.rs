//! The lesson beside the lab: one prompt at a time.

use std::rc::Rc;

use lab_figures::lecture::SCENES;
use lab_lessons::{Card, Goal, LessonError, Phase, Question};
use yew::prelude::*;

use super::at_work::OnRealCluster;
use super::lesson_state::{LessonState, Request, has_settled};
use super::news::{self, use_news};
use super::progress;
use super::score;
use super::source::CardSource;
use crate::platform::dom;
use crate::state::course::lesson_set;
use crate::state::lab::{Lab, use_lab};
use crate::state::page::{Page, current_page};
use crate::state::prose::Prose;
use crate::state::store::use_store;
use crate::state::ui::{Dialog, UiState};
use crate::widget::announcement::Announcer;
use crate::widget::button::{Button, Weight};
use crate::widget::command::command_text;
use crate::widget::status::{Mark, dot};

const BY_KEYBOARD: &str =
    "F6 moves to the next region of the page. Type the name of a part or an action there to reach it.";
const WITHOUT_DRAGGING: &str =
    "Instead of dragging, you can select either part and choose the action that names the other.";

#[derive(Properties)]
pub(super) struct PaneProps {
    pub(super) source: Rc<dyn CardSource>,
}

impl PartialEq for PaneProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.source, &other.source)
    }
}

/// The key that reruns the checks. It changes three times a second while the simulation runs.
fn redraw_key(lab: &Lab, (): &()) -> (u32, u64, u64, String) {
    let progress = lab.lesson.as_ref().map_or(0, |lesson| lesson.revision());
    (
        progress,
        if lab.is_running { 0 } else { lab.session.revision() },
        crate::platform::pump::throttle(lab.is_running, 3.0),
        lab.console.last_error(),
    )
}

#[component]
pub(super) fn Pane(PaneProps { source }: &PaneProps) -> Html {
    let page = current_page().expect("a lesson is drawn in a page");
    let redraw_key = use_lab((), redraw_key);
    let (is_in_wizard, is_simple) =
        use_store((), |ui: &UiState, ()| (matches!(ui.dialog, Some(Dialog::Wizard(_))), ui.simple.is_some()));
    let revision = redraw_key.0;
    let card = use_memo((redraw_key, is_in_wizard, source.is_preview()), |_| {
        page.lab.read(|lab| source.current_card(lab, is_in_wizard))
    });
    let place = (*card).as_ref().map_or(((0, 1), Phase::Asking), |card| (card.step, card.phase));
    use_phase(&page, source, place);
    use_scroll_to_reply(&page, (*card).as_ref().ok());
    let news = use_news((*card).as_ref().ok(), revision, source.is_exam());
    if let Some(sheet) = (*card).as_ref().ok().and_then(|card| source.clone().exam_sheet(&page, card)) {
        return sheet;
    }
    let notice = page.lab.read(|lab| source.notice(lab));

    let mut draw = Draw { page, source, prose: Prose::default() };
    let ((step, steps), phase) = place;
    let done = step + usize::from(matches!(phase, Phase::Passed | Phase::Summary));
    html! {
        <section id="lesson" class={classes!("lesson", source.is_preview().then_some("is-preview"))} aria-label="Lesson">
            <header>
                <p class="quiet small"><span>{ numbered_title(source.number(), &source.title()) }</span>if steps > 1 { <span>{ format!("Step {} of {steps}", step + 1) }</span> }</p>
                if steps > 1 { <progress max={steps.to_string()} value={done.to_string()} aria-hidden="true"></progress> }
            </header>
            <div class="lesson-card" key={format!("{step} {phase:?}")}>
                { match &*card { Ok(card) => draw.card(card), Err(error) => draw.error_html(error) } }
            </div>
            { news }
            <Announcer topic={step.to_string()} text={(*card).as_ref().map(news::opening).unwrap_or_default()} greets=true />
            { notice }
            <footer>
                <a class="button plain" href={source.list_of_set().unwrap_or_else(|| "#learn".into())}>{ "All lessons" }</a>
                { draw.layout_button(is_simple) }
                { draw.hand_in_button(Weight::Plain) }
                if source.can_start_over() { { draw.start_over_button() } }
            </footer>
        </section>
    }
}

/// Sets up the page for each phase. The simulation runs after a command, and pauses when the step is passed
/// or nothing more happens. Nothing is set up again when the lesson takes over from its preview.
#[hook]
fn use_phase(page: &Page, source: &Rc<dyn CardSource>, place: ((usize, usize), Phase)) {
    let activity = use_lab((), |lab, ()| (lab.session.submitted(), has_settled(&lab.session)));
    use_effect_with((page.clone(), activity), {
        let source = source.clone();
        move |(page, _)| page.lab.write(|lab| source.set_clock(lab))
    });
    let source = source.clone();
    use_effect_with((page.clone(), place), move |(page, (_, phase))| {
        let speed = source.speed() * 1_000;
        // On a busy machine this effect may run after the next click, and must not pause that click's
        // command.
        let is_passed = source.is_passed();
        page.lab.write(|lab| (lab.is_running, lab.speed_permille) = (lab.is_running && !is_passed, speed));
        match phase {
            Phase::Asking | Phase::Doing => page.ui.write(|ui| {
                // Each task has another lab, in which the old selection could point at the answer.
                if source.is_exam() {
                    ui.selected = None;
                }
                if ui.simple.is_some() {
                    ui.show_only(&source.panels())
                } else {
                    ui.open_all(&source.panels())
                }
            }),
            Phase::Passed | Phase::Summary => (),
        }
        // Deferred, so that it runs after the page sets its initial focus.
        yew::platform::spawn_local(async { dom::focus_id("lesson-title") });
    });
}

/// On a small screen, a new reply or hint may lie outside the part of the pane that is seen. A solution is typed
/// into the console, which the lesson may not have opened.
#[hook]
fn use_scroll_to_reply(page: &Page, card: Option<&Card>) {
    let has_reply = card.is_some_and(|card| card.reply.is_some());
    let help = card.map_or((0, false), |card| (card.hints.len(), card.solution.is_some()));
    use_effect_with(has_reply, |_| dom::scroll_into_row("lesson-reply"));
    use_effect_with((page.clone(), help), |(page, (hints, has_solution))| {
        if *has_solution {
            page.ui.write(|ui| ui.open_all(&["console"]));
        }
        if *hints > 0 || *has_solution {
            dom::scroll_into_row("lesson-help");
        }
    });
}

pub(super) struct Draw<'a> {
    page: Page,
    source: &'a Rc<dyn CardSource>,
    prose: Prose,
}

impl Draw<'_> {
    fn action(&self, label: &str, weight: Weight, what: Request) -> Html {
        let (page, source) = (self.page.clone(), self.source.clone());
        let onpress = Callback::from(move |()| {
            if let Err(reason) = page.lab.write(|lab| source.apply(lab, what)) {
                page.ui.write(|ui| ui.refuse(&reason));
            } else if what == Request::TakeBack {
                // The pressed button disappears, so the focus moves to the title.
                dom::focus_id("lesson-title");
            } else if what == Request::Advance {
                page.ui.write(|ui| ui.deselect_pluggable());
            } else if matches!(what, Request::Press(_)) && dom::is_phone() {
                page.ui.write(|ui| ui.leave_details());
            }
        });
        Button { weight, once: true, ..Button::text(label.to_owned(), onpress) }.html()
    }

    fn hand_in_button(&self, weight: Weight) -> Html {
        let onpress = self.page.ui.callback(move |ui, ()| ui.dialog = Some(Dialog::HandIn));
        Button { weight, ..Button::text("Hand in", onpress) }.html()
    }

    fn start_over_button(&self) -> Html {
        let (page, source) = (self.page.clone(), self.source.clone());
        let onpress = Callback::from(move |()| source.start_over(&page));
        Button { weight: Weight::Plain, ..Button::text("Start over", onpress) }.html()
    }

    fn layout_button(&self, is_simple: bool) -> Html {
        if self.page.ui.read(|ui| ui.is_blind) {
            return Html::default();
        }
        let (ui, source) = (self.page.ui.clone(), self.source.clone());
        let onpress = Callback::from(move |()| {
            ui.write(|ui| if is_simple { ui.show_all() } else { ui.show_only(&source.panels()) })
        });
        Button {
            weight: Weight::Plain,
            ..Button::text(if is_simple { "All panels" } else { "Fewer panels" }, onpress)
        }
        .html()
    }

    fn card(&mut self, card: &Card) -> Html {
        let title = match card.phase {
            Phase::Summary if card.text.is_empty() => "Your result",
            Phase::Summary => "What to remember",
            _ if card.title.is_empty() => "Your task",
            _ => &card.title,
        };
        let body = match card.phase {
            Phase::Asking => self.question_html(card),
            Phase::Doing => self.task_html(card),
            Phase::Passed | Phase::Summary => self.source.clone().result_html(self, card),
        };
        let is_first_card =
            card.phase == Phase::Asking || card.phase == Phase::Doing && card.question.is_none();
        let about_lab = self.source.about_lab().filter(|_| is_first_card);
        html! { <><h2 id="lesson-title" tabindex="-1">{ title }</h2>{ render_note(about_lab) }{ body }</> }
    }

    /// A check may fail only in a state that its author did not foresee, so the learner gets a way back.
    fn error_html(&self, error: &LessonError) -> Html {
        html! {
            <>
                <p role="alert">{ error.to_string() }</p>
                <div class="lesson-tools">{ self.action("Start this step again", Weight::Normal, Request::RestartStep) }</div>
            </>
        }
    }

    fn question_html(&mut self, card: &Card) -> Html {
        let Some(question) = &card.question else { return Html::default() };
        html! {
            <>
                { self.prose.text(&card.text) }
                <p id="lesson-asks" class="lesson-asks">{ self.prose.line(&question.asks) }</p>
                <div class="lesson-choices" role="group" aria-labelledby="lesson-asks">
                    { for question.choices.iter().enumerate().map(|(at, (choice, _))| self.action(choice, Weight::Normal, Request::Pick(at))) }
                </div>
                <div class="lesson-notes">
                    { for card.picked.map(|picked| self.verdict(question, picked)) }
                    { render_note(self.source.question_points_note()) }
                </div>
            </>
        }
    }

    /// The reply to the learner's choice.
    fn verdict(&mut self, question: &Question, picked: usize) -> Html {
        let (choice, reply) = &question.choices[picked];
        let choice = choice.trim_end_matches('.');
        let (mark, word) =
            if picked == question.right { (Mark::Ok, "Right") } else { (Mark::Warn, "Not quite") };
        html! { <p class={classes!("lesson-note", mark.class())}><strong>{ word }{ ". " }</strong>{ format!("You chose “{choice}”. ") }{ self.prose.line(reply) }</p> }
    }

    fn task_html(&mut self, card: &Card) -> Html {
        // Drawn first, so that a term explains itself here and not in the folded text.
        let task = self.prose.text(&card.text);
        let is_interrupted = self
            .page
            .lab
            .read(|lab| !lab.is_running && self.source.has_commands(lab) && !has_settled(&lab.session));
        let weight = if card.buttons.len() == 1
            && !is_interrupted
            && !self.page.lab.read(|lab| lab.is_running)
            && card.next_rung.is_none()
            && card.hints.is_empty()
        {
            Weight::Primary
        } else {
            Weight::Normal
        };
        html! {
            <>
                if let Some((question, picked)) = card.question.as_ref().zip(card.picked) {
                    <details class="lesson-predicted quiet">
                        <summary>{ format!("You predicted “{}”. Now find out.", question.choices[picked].0) }</summary>
                        { self.prose.text(&format!("{}\n\n{}", card.situation, question.asks)) }
                    </details>
                }
                { task }
                <div class="lesson-buttons">{ for card.buttons.iter().enumerate().map(|(at, label)| self.action(label, weight, Request::Press(at))) }</div>
                <div class="lesson-notes">
                    { self.output_html() }
                    if let Some(reply) = &card.reply {
                        <div id="lesson-reply" class={classes!("lesson-note", card.is_mistake.then_some("is-warn"))}>
                            { self.prose.text(reply) }
                            if card.can_take_back { { self.action("Undo this action", Weight::Normal, Request::TakeBack) } }
                        </div>
                    }
                </div>
                { render_goals(&card.goals) }
                if card.buttons.is_empty() { <p class="unseen description">{ BY_KEYBOARD }</p> }
                { self.help_html(card) }
                { render_note(self.source.panels().contains(&"build").then(|| WITHOUT_DRAGGING.into())) }
                <div id="lesson-help" class="lesson-tools">
                    { for card.next_rung.map(|label| (label, Request::Hint)).or(card.solution.as_ref().map(|_| ("Do it for me", Request::Solve))).map(|(label, what)| self.action(label, Weight::Normal, what)) }
                    { self.action("Start this step again", Weight::Plain, Request::RestartStep) }
                    { self.source.clone().skip_button(&self.page, card) }
                </div>
                if is_interrupted && !(card.reply.is_some() && card.can_take_back) { <p class="quiet">{ "Time is paused. Press Run to continue." }</p> }
            </>
        }
    }

    fn help_html(&mut self, card: &Card) -> Html {
        html! {
            <div class="lesson-notes">
                { for card.hints.iter().map(|hint| html! { <div class="lesson-note lesson-hint">{ self.prose.text(hint) }</div> }) }
                if let Some(solution) = &card.solution { <pre class="lesson-solution">{ command_text(&solution.replace(" | Out-Null", "")) }</pre> }
                { render_note(self.source.goal_points_note(card)) }
            </div>
        }
    }

    fn output_html(&self) -> Html {
        let printed = self.source.printed();
        if printed.trim().is_empty() {
            Html::default()
        } else {
            html! { <pre>{ printed.trim_matches('\n') }</pre> }
        }
    }

    /// A preview never gets this far, so from here on the pane may use the whole lesson.
    pub(super) fn result_html(&mut self, lesson_state: &Rc<LessonState>, card: &Card) -> Html {
        if card.phase == Phase::Passed {
            self.passed_html(lesson_state, card)
        } else {
            self.summary(lesson_state, card)
        }
    }

    fn passed_html(&mut self, lesson_state: &LessonState, card: &Card) -> Html {
        let attempt = lesson_state.attempt.borrow();
        html! {
            <>
                { render_goals(&card.goals) }
                { render_note(attempt.has_goal_on_copy().then(|| "This result was simulated on a copy of the lab, so your own lab may not show all of it.".into())) }
                { render_note(score::of_goals(&attempt, card)) }
                if let Some((question, picked)) = card.question.as_ref().zip(card.picked) {
                    <p class="quiet">{ self.prose.line(&question.asks) }</p>
                    { self.verdict(question, picked) }
                    if picked != question.right {
                        <p><strong>{ "Right answer: " }</strong>{ &question.choices[question.right].0 }</p>
                    }
                    { render_note(score::of_question(&attempt)) }
                }
                { self.prose.text(&card.text) }
                if let Some(at_work) = card.at_work.clone() { <OnRealCluster {at_work} /> }
                <div class="lesson-tools lesson-next">{ self.action(if card.step.0 + 1 < card.step.1 { "Next step" } else { "Finish" }, Weight::Primary, Request::Advance) }</div>
            </>
        }
    }

    fn summary(&mut self, lesson_state: &Rc<LessonState>, card: &Card) -> Html {
        let attempt = lesson_state.attempt.borrow();
        // In a class each learner keeps the variant that was handed out.
        let has_others = attempt.lesson.variants > 1 && progress::name_of(&attempt.lesson).is_some();
        let variant =
            if has_others { attempt.variant % attempt.lesson.variants + 1 } else { attempt.variant };
        let (page, lesson) = (self.page.clone(), attempt.lesson.clone());
        let onagain = Callback::from(move |()| super::resume::start_over(&page, &lesson, variant));
        let next = next_link(&attempt.lesson);
        let warning = super::resume::warning_of_loss();
        let would_be_lost = warning.is_some();
        html! {
            <>
                <p class={classes!("lesson-note", "lesson-score", (card.points == attempt.lesson.points()).then_some("is-ok"))}>
                    <strong>{ score::total(&attempt, card) }</strong>{ " " }{ score::attempt_summary(&attempt) }
                </p>
                { self.prose.text(&card.text) }
                { progress::name_of(&attempt.lesson).map(figure_links) }
                { progress::name_of(&attempt.lesson).map(plan_link) }
                { warning }
                <div class="lesson-tools">
                    if next.is_none() || would_be_lost { { self.hand_in_button(Weight::Primary) } }
                    if let Some((href, label)) = next {
                        <a class={classes!("button", (!would_be_lost).then_some("primary"))} {href}>{ label }</a>
                    }
                    { Button::text(if has_others { "Try another variant" } else { "Do it again" }, onagain).html() }
                </div>
                <crate::state::course::review::Review after={AttrValue::from(attempt.lesson.title.clone())} />
            </>
        }
    }
}

/// The links open in a new tab, so that the lesson stays open.
fn figure_links(lesson: &str) -> Html {
    let links = SCENES.iter().filter(|scene| scene.lesson == lesson).map(|scene| {
        html! { <li><a href={format!("#{}", scene.address)} target="_blank">{ scene.question }</a></li> }
    });
    let links: Vec<Html> = links.collect();
    html! { if !links.is_empty() { <p>{ "Try it in a figure:" }</p><ul class="points">{ links }</ul> } }
}

/// The lesson whose summary leads to Plan. The text of a lesson cannot contain links.
pub(super) const SIZING_LESSON: &str = "how-many-hosts";

fn plan_link(lesson: &str) -> Html {
    html! { if lesson == SIZING_LESSON { <p><a href="#plan" target="_blank">{ "Plan your own cluster" }</a></p> } }
}

/// The address and the label of what follows. In a trainer's set, the set decides.
fn next_link(lesson: &lab_lessons::Lesson) -> Option<(String, String)> {
    let link = |(href, title): (String, String)| (href, prefixed_title("Next", &title));
    if let Some(place) = lesson_set::place_of(lesson) {
        return place.next().map(link).or_else(|| {
            (place.number > 1).then(|| (place.list(), "Back to the list, to hand in all lessons".into()))
        });
    }
    match lab_lessons::course::after(lesson) {
        Some((name, next)) => Some(link((format!("#lesson-{name}"), next.title))),
        None => progress::name_of(lesson).map(|_| ("#exam".into(), "Take the final exam".into())),
    }
}

fn numbered_title(number: Option<usize>, title: &str) -> String {
    number.map_or_else(|| title.to_owned(), |number| prefixed_title(&format!("Lesson {number}"), title))
}

/// The title of a challenge has a colon of its own.
fn prefixed_title(prefix: &str, title: &str) -> String {
    if title.contains(": ") { format!("{prefix} · {title}") } else { format!("{prefix}: {title}") }
}

fn render_note(words: Option<String>) -> Html {
    html! { if let Some(words) = words { <p class="quiet small">{ words }</p> } }
}

fn render_goals(goals: &[Goal]) -> Html {
    let goal = |goal: &Goal| {
        html! {
            <li>
                { dot(if goal.is_met { Mark::Ok } else { Mark::Off }) }
                <p><span class="quiet">{ if goal.is_met { "Done: " } else { "Goal: " } }</span>{ &goal.title }<span class="quiet small">{ &goal.why }</span></p>
                <span class="quiet small">{ score::points(goal.points) }</span>
            </li>
        }
    };
    html! { if !goals.is_empty() { <ul class="lesson-goals" aria-label="Goals">{ for goals.iter().map(goal) }</ul> } }
}

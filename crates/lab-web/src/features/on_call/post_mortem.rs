//! The post-mortem, which takes the place of the lab once the ticket is closed.

use std::rc::Rc;

use lab_lessons::incident::{LookAlike, Night, PostMortem, Verdict, day_and_time};
use lab_lessons::{Member, Saved};
use lab_session::link;
use lab_stage::build::{Focus, scene};
use lab_view::availability::Ledger;
use yew::prelude::*;

use super::night_state::NightState;
use super::{address_of, drill, enter, is_kept_here, lanes, record, shift, to_reason};
use crate::state::autosave::tab;
use crate::state::lab::Lab;
use crate::state::page::{Page, current_page};
use crate::state::prose::Prose;
use crate::state::route::{self, Route};
use crate::state::ui::Dialog;
use crate::widget::announcement::greeting;
use crate::widget::button::{Button, Reason, Weight};
use crate::widget::command::command_text;
use crate::widget::copy::CopyField;
use crate::widget::status::{Mark, status};
use crate::widget::table::table;

#[derive(Properties, PartialEq)]
pub(super) struct SheetProps {
    pub(super) state: Rc<NightState>,
    pub(super) post_mortem: Rc<PostMortem>,
}

#[component]
pub(super) fn Sheet(SheetProps { state, post_mortem }: &SheetProps) -> Html {
    let night = state.night.borrow();
    let focus = Focus { selected: None, hidden: &[] };
    let truth = use_memo((), |()| scene(night.start(), &mut Ledger::default(), &focus));
    let next = use_memo((), |()| next_step(state, &night));
    let (incident, mut prose) = (night.incident(), Prose::default());
    let hints = night.ticket.borrow().hints_shown;
    let facts = [
        Some(state.learner.clone()).filter(|it| !it.is_empty()),
        Some(format!("Post-mortem of {}", night.lesson.title.to_lowercase())),
        Some(incident.level.name().into()),
        (hints > 0).then(|| lab_text::counted(hints, "hint")),
        night.is_retry.then(|| "not a first try".into()),
    ];
    let story = prose.text(&post_mortem.story);
    let mut look_alike = |it: &LookAlike| html! { <tr><th scope="row">{ &it.cause.title }</th><td>{ prose.line(&it.sign) }</td></tr> };
    let look_alikes = incident.look_alikes.iter().map(&mut look_alike).collect();
    // The link of a drill would hold the names of a real cluster.
    let link = (!night.start().is_imported()).then(|| Saved::fresh(&night.lesson, 1).link().ok()).flatten();
    html! {
        <section class="post-mortem" aria-labelledby="lesson-title">
            <header>
                <div>
                    <p class="quiet small">{ Vec::from_iter(facts.into_iter().flatten()).join(" · ") }</p>
                    <h2 id="lesson-title" tabindex="-1">{ &post_mortem.headline }</h2>
                </div>
                if is_kept_here() {
                    <div class="lesson-tools">
                        { action("Open in the lab", state, open_in_lab) }
                        { action("Try again", state, try_again) }
                        if link.is_some() { { action("Hand in", state, hand_in) } }
                        { (*next).clone() }
                    </div>
                }
            </header>
            { greeting(format!("You reached {} of the 4 results. {}", post_mortem.results.marks().count(), post_mortem.headline)) }
            <ul class="night-results">{ for post_mortem.verdicts.iter().map(verdict) }</ul>
            <section class="card stack">
                <h3>{ "What happened" }</h3>
                <div>{ story }</div>
                { lanes::view(post_mortem, night.opened()) }
            </section>
            <section class="card stack">
                <h3>{ format!("What you could not see on {}", day_and_time(night.opened())) }</h3>
                <div class="night-truth">{ (state.tools.picture)(truth) }</div>
            </section>
            <div class="pair">
                <section class="card stack">
                    <h3>{ "What would have settled it" }</h3>
                    <pre tabindex="0" role="group" aria-label="Evidence">
                        { for post_mortem.look.lines().map(|line| html! { <div class="night-command">{ "PS> " }{ command_text(line) }</div> }) }
                        { &post_mortem.output }
                    </pre>
                    <p>{ prose.line(&post_mortem.sign) }</p>
                    <h3>{ "The reference repair" }</h3>
                    <pre class="night-command">{ command_text(&post_mortem.solution) }</pre>
                </section>
                <section class="card stack">
                    <h3>{ "What looks the same at first" }</h3>
                    { table("Look-alikes", &["Cause", "How you would recognise it"], look_alikes) }
                </section>
            </div>
            <section class="card stack">
                <h3>{ "Learn more" }</h3>
                if let Some(Member { lesson, .. }) = Member::named(&incident.lesson).filter(|_| is_kept_here()) {
                    <p><a href={format!("#lesson-{}", incident.lesson)}>{ format!("Lesson: {}", lesson.title) }</a></p>
                }
                if !incident.source.is_empty() { <p>{ format!("Source: {}", incident.source) }</p> }
                if let Some(link) = link.filter(|_| is_kept_here()) {
                    <p>{ "Challenge a colleague. This link holds the incident, and does not show its cause." }</p>
                    <CopyField label="Link to this incident" text={format!("{}{link}", route::site())} />
                }
            </section>
        </section>
    }
}

fn verdict(verdict: &Verdict) -> Html {
    let (mark, spoken) = if verdict.is_reached { (Mark::Ok, "Reached: ") } else { (Mark::Bad, "Missed: ") };
    html! {
        <li class="card">
            <h3>{ verdict.title }</h3>
            <p class="night-value"><span class="unseen">{ spoken }</span>{ status(mark, &verdict.value) }</p>
            { for verdict.sentences.iter().map(|sentence| html! { <p>{ sentence }</p> }) }
        </li>
    }
}

/// The next incident of the same drill or shift, or else the one that the learner needs most.
fn next_step(state: &NightState, night: &Night) -> Html {
    if let Some(cluster) = drill::cluster().filter(|_| route::current() == drill::route()) {
        let tools = state.tools;
        let onpress = Callback::from(move |()| drill::start(cluster.clone(), tools));
        return Button { weight: Weight::Primary, ..Button::text("Next drill", onpress) }.html();
    }
    let (href, label) = shift::after(&night.lesson.title)
        .unwrap_or_else(|| (address_of(record::load().next_seed(record::chance())), "Next incident"));
    html! { <a class="button primary" {href}>{ label }</a> }
}

fn action(
    label: &'static str,
    state: &Rc<NightState>,
    act: fn(&Page, &NightState) -> Result<(), Reason>,
) -> Html {
    let state = state.clone();
    let onpress = Callback::from(move |()| {
        let page = current_page().expect("a night is drawn in a page");
        act(&page, &state).unwrap_or_else(|reason| page.ui.write(|ui| ui.refuse(&reason)));
    });
    Button { once: true, ..Button::text(label, onpress) }.html()
}

fn open_in_lab(page: &Page, state: &NightState) -> Result<(), Reason> {
    let run = page.lab.read(|lab| state.night.borrow().both_branches(&lab.session)).map_err(to_reason)?;
    // A link would put the names of real servers into the browser's history.
    let mut lab = if run.is_imported() {
        Lab::with_session(run, &Route::PlanRun)
    } else {
        let link = link::keep(&run).map_err(to_reason)?;
        let mut lab = Lab::with_session(link::open(&link).map_err(to_reason)?.session, &Route::parse(&link));
        lab.opened_from = lab.route.fragment();
        lab
    };
    drill::REPLAYED.set(Some(lab.command_mark().0));
    let route = lab.route.clone();
    lab.console
        .note("The Timeline has your night and the reference repair as branches. Press Run to watch one.");
    tab::remove(&route);
    route::navigate(&route);
    page.open(lab);
    page.ui.write(|ui| ui.open("timeline"));
    Ok(())
}

fn try_again(page: &Page, state: &NightState) -> Result<(), Reason> {
    let fresh = Saved::fresh(&state.night.borrow().lesson, 1);
    let (mut night, session) = lab_incident::resume(&fresh).map_err(to_reason)?;
    night.is_retry = true;
    let route = page.lab.read(|lab| lab.route.clone());
    page.open(enter((night, session), &Saved::default(), &route, state.tools));
    Ok(())
}

fn hand_in(page: &Page, _: &NightState) -> Result<(), Reason> {
    page.ui.write(|ui| ui.dialog = Some(Dialog::HandIn));
    Ok(())
}

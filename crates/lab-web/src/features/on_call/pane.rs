//! The ticket beside the lab, with the requests to other teams, the hints and the diagnosis.

use lab_lessons::incident::{Diagnosis, Request, day_and_time, time_of_day};
use lab_lessons::markup::plain;
use lab_shell::teams::REQUEST_TIME;
use yew::prelude::*;

use super::clock::use_alert;
use super::night_state::NightProps;
use super::post_mortem::Sheet;
use crate::platform::{dom, switches};
use crate::state::lab::use_lab;
use crate::state::page::{Page, current_page};
use crate::state::prose::Prose;
use crate::state::teams::AskTeam;
use crate::widget::announcement::{announcement, greeting};
use crate::widget::button::{Button, Weight};
use crate::widget::form::{option, value};

fn page() -> Page {
    current_page().expect("a night is drawn in a page")
}

/// Changes with the ticket, which the console writes into as well.
#[hook]
fn use_ticket_revision() -> u32 {
    use_lab((), |lab, ()| lab.lesson.as_ref().map_or(0, |it| it.revision()))
}

#[component]
pub(super) fn Pane(NightProps { state }: &NightProps) -> Html {
    use_ticket_revision();
    let post_mortem = state.post_mortem();
    use_effect_with(post_mortem.is_some(), |_| {
        // Deferred, so that it runs after the page sets its initial focus.
        yew::platform::spawn_local(async { dom::focus_id("lesson-title") });
    });
    use_effect_with(state.night.borrow().ticket.borrow().requests.len(), |replies| {
        if *replies > 0 {
            dom::scroll_into_row("ticket-replies");
        }
    });
    match post_mortem {
        Some(Ok(post_mortem)) => return html! { <Sheet state={state.clone()} {post_mortem} /> },
        Some(Err(why)) => return html! { <section class="post-mortem"><p role="alert">{ why }</p></section> },
        None => (),
    }
    let night = state.night.borrow();
    let (ticket, mut prose) = (night.ticket.borrow(), Prose::default());
    let reply = |it: &Request| {
        let head = format!("{}, {} team: ", time_of_day(it.sent + REQUEST_TIME), it.team.to_lowercase());
        html! { <p class={classes!("lesson-note", it.has_found_fault.then_some("is-ok"))}><strong>{ head }</strong>{ &it.reply }</p> }
    };
    let facts =
        [night.lesson.title.clone(), day_and_time(night.opened()), night.incident().level.name().into()];
    html! {
        <section id="lesson" class="lesson on-call" aria-label="Ticket">
            <div class="ticket">
                <p class="quiet small">{ facts.join(" · ") }</p>
                <h2 id="lesson-title" tabindex="-1">{ &night.subject }</h2>
                { prose.text(&night.text) }
            </div>
            <div class="ticket">
                <h3>{ "Ask another team" }</h3>
                <AskTeam run={Callback::from(state.tools.run)} />
                <div id="ticket-replies" role="log" aria-live="off" aria-label="Replies">{ for ticket.requests.iter().map(reply) }</div>
            </div>
            { greeting(format!("{}: {}", night.lesson.title, night.subject)) }
            <DiagnosisForm state={state.clone()} />
        </section>
    }
}

#[component]
fn DiagnosisForm(NightProps { state }: &NightProps) -> Html {
    let (revision, alert) = (use_ticket_revision(), use_alert(state));
    let shared = state.night.borrow().ticket.clone();
    let ticket = shared.borrow().clone();
    let Diagnosis { cause, target } = ticket.diagnosis.clone().unwrap_or_default();
    let (words, is_confirming) = (use_state_eq(String::new), use_state_eq(|| false));
    use_effect_with((revision, alert.clone(), is_confirming.setter()), |(.., is_confirming)| {
        is_confirming.set(false)
    });
    use_effect_with(ticket.hints_shown, |hints| {
        if *hints > 0 {
            dom::scroll_into_row("ticket-hints");
        }
    });
    let note = |set: fn(&mut Diagnosis, String)| {
        let shared = shared.clone();
        Callback::from(move |event: Event| {
            page().lab.write(|_| set(shared.borrow_mut().diagnosis.get_or_insert_default(), value(&event)));
        })
    };
    let onwords = {
        let words = words.setter();
        Callback::from(move |event: InputEvent| words.set(value(&event).to_lowercase()))
    };
    let is_found = |title: &str| words.split_whitespace().all(|word| title.to_lowercase().contains(word));
    let causes: Vec<_> = ticket.causes.iter().filter(|it| it.name == cause || is_found(&it.title)).collect();
    let doubts = [
        (cause.is_empty() || target.is_empty()).then_some("Your diagnosis is not complete."),
        alert.map(|_| "Monitoring still shows the alert."),
    ];
    let doubts = Vec::from_iter(doubts.into_iter().flatten()).join(" ");
    let onclose = {
        let (state, is_confirming, has_doubts) = (state.clone(), is_confirming.clone(), !doubts.is_empty());
        Callback::from(move |()| {
            if has_doubts && !*is_confirming {
                is_confirming.set(true);
                dom::scroll_into_row("ticket-diagnosis");
            } else if let Err(reason) = page().lab.write(|lab| state.close(lab)) {
                page().ui.write(|ui| ui.refuse(&reason));
            }
        })
    };
    let close = Button::text(if *is_confirming { "Close it anyway" } else { "Close the ticket" }, onclose);
    let has_hint = ticket.hints_shown < ticket.hints.len() && !switches::is_set("hints", "off");
    let (oncause, ontarget) = (note(|it, cause| it.cause = cause), note(|it, target| it.target = target));
    let onhint = Callback::from(move |()| page().lab.write(|_| shared.borrow_mut().show_hint()));
    let hint = Button::text(format!("Hint {} of {}", ticket.hints_shown + 1, ticket.hints.len()), onhint);
    let mut prose = Prose::default();
    html! {<>
        <div id="ticket-diagnosis" class="ticket">
            <h3>{ "Your diagnosis" }</h3>
            <input class="field" type="search" aria-label="Search the causes" placeholder="Search the causes" oninput={onwords} />
            <select class="field" aria-label="Cause" onchange={oncause}>
                { option("", &format!("What? ({})", lab_text::counted(causes.len(), "cause")), cause.is_empty()) }
                { for causes.iter().map(|it| option(&it.name, &it.title, it.name == cause)) }
            </select>
            <select class="field" aria-label="Place of the cause" onchange={ontarget}>
                { option("", "Where?", target.is_empty()) }
                { for ticket.targets.iter().map(|it| option(it, it, *it == target)) }
            </select>
            { announcement(0, &ticket.shown_hints().last().map(|it| plain(it)).unwrap_or_default()) }
            <div id="ticket-hints" class="lesson-notes">
                { for ticket.shown_hints().iter().map(|hint| html! { <div class="lesson-note lesson-hint">{ prose.text(hint) }</div> }) }
            </div>
        </div>
        <div id="ticket-tools" class="ticket">
            <div role="status">if *is_confirming { <p class="lesson-note is-warn">{ doubts }</p> }</div>
            <div class="lesson-tools">
                { Button { weight: Weight::Primary, once: true, ..close }.html() }
                if has_hint { { Button { once: true, ..hint }.html() } }
            </div>
        </div>
    </>}
}

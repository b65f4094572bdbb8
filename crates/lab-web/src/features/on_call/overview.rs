//! The first page of On call: the next incident, the learner's readiness, and drills.

use lab_incident::readiness::{Readiness, Record};
use lab_incident::{Symptom, seed_of_day};
use yew::prelude::*;

use super::hand_in::{Bundle, first_tries};
use super::{Tools, address_of, drill, record};
use crate::state::autosave::{saved_lessons, tab};
use crate::state::store::{Store, use_watch};
use crate::widget::button::Button;
use crate::widget::form::outcome;
use crate::widget::status::{Mark, status};
use crate::widget::table::table;

const STEPS: [(&str, &str); 3] = [
    ("Look", "You have Failover Cluster Manager, the event logs and PowerShell. Looking is free."),
    (
        "Repair",
        "Time passes when you act or wait. Cables, arrays and the directory belong to other teams, who take ten minutes.",
    ),
    (
        "Learn",
        "Name the cause and close the ticket. The post-mortem shows the true picture, and what would have settled it.",
    ),
];

#[derive(Properties, PartialEq)]
pub(crate) struct OverviewProps {
    pub tools: Tools,
}

#[component]
pub(crate) fn Overview(OverviewProps { tools }: &OverviewProps) -> Html {
    let record = use_memo((), |()| record::load());
    let chance = *use_memo((), |()| record::chance());
    let seeds = use_memo((), |()| {
        (
            record.next_seed(chance),
            Vec::from_iter(Symptom::all().iter().map(|it| record.seed_for(it, chance))),
        )
    });
    let attempts = use_memo((), |()| Vec::from_iter(first_tries().into_iter().map(|it| it.1)));
    let now = js_sys::Date::new_0();
    let today = seed_of_day(now.get_full_year(), now.get_month() + 1, now.get_date());
    let stored = saved_lessons();
    let seed_of = |title: &str| lab_incident::seed_of_title(title);
    let is_today_closed = stored.iter().any(|it| it.is_finished && seed_of(&it.title) == Some(today));
    let open = stored.iter().filter(|it| !it.is_finished).find_map(|it| seed_of(&it.title));
    let step =
        |(title, text): (&'static str, &'static str)| html! { <li><h2>{ title }</h2><p>{ text }</p></li> };
    let rows = Symptom::all().iter().zip(&seeds.1).map(|(symptom, seed)| row(&record, symptom, *seed));
    html! {
        <div class="stack">
            <p class="lead">{ "It is two in the morning, and a ticket has come in. Every incident has a new cluster, a past and a hidden cause." }</p>
            <div class="start">
                <a class="button primary large" href={address_of(seeds.0)}>{ "Take a ticket" }</a>
                <a class="button large" href={address_of(today)}>{ if is_today_closed { "Today’s post-mortem" } else { "Incident of the day" } }</a>
                if let Some(seed) = open { <a class="button large" href={address_of(seed)}>{ format!("Continue incident {seed}") }</a> }
            </div>
            if record.tries().is_empty() { <ol class="night-steps">{ for STEPS.map(step) }</ol> }
            <section class="card night-record">
                <h2>{ "Your readiness" }</h2>
                { table("Readiness by symptom", &["Symptom", "Readiness", "Solved", "Causes seen"], rows.collect()) }
                <p class="quiet small">{ Readiness::RULE }{ " The next ticket aims at your weakest symptom, or you can choose one here." }</p>
            </section>
            <Drill tools={*tools} />
            if !attempts.is_empty() { <Bundle title="On call" attempts={(*attempts).clone()} /> }
        </div>
    }
}

fn row(record: &Record, symptom: &Symptom, seed: u32) -> Html {
    let readiness = record.readiness(symptom);
    let mark = match readiness.tries {
        0 => Mark::Off,
        _ if readiness.is_ready() => Mark::Ok,
        _ => Mark::Warn,
    };
    let seen =
        symptom.causes().filter(|cause| record.tries().iter().any(|it| it.cause == cause.name)).count();
    html! {
        <tr>
            <th scope="row"><a href={address_of(seed)}>{ &symptom.title }</a></th>
            <td>{ status(mark, readiness.word()) }</td>
            <td>{ if readiness.tries == 0 { "–".to_owned() } else { format!("{} of {}", readiness.solved, readiness.tries) } }</td>
            <td>{ format!("{seen} of {}", symptom.causes().count()) }</td>
        </tr>
    }
}

#[component]
fn Drill(OverviewProps { tools }: &OverviewProps) -> Html {
    let refusal = drill::REFUSAL.with(Store::clone);
    use_watch(refusal.clone(), Box::new(|_| true));
    let tools = *tools;
    let offer = drill::cluster().and_then(|lab| Some((lab.world().cluster()?.name.to_string(), lab)));
    html! {
        <section class="card stack">
            <h2>{ "Drill on your own cluster" }</h2>
            if tab::load(&drill::route()).is_some() { <p><a class="button" href={format!("#{}", drill::route().fragment())}>{ "Go back to your last drill" }</a></p> }
            if let Some((name, lab)) = offer {
                <p>{ format!("A drill plants a fault in a copy of {name}, the cluster of your lab.") }</p>
                <div>{ Button::text(format!("Drill on {name}"), Callback::from(move |()| drill::start(lab.clone(), tools))).html() }</div>
                { outcome(&Err(refusal.read(String::clone))) }
            } else {
                <p><a href="#import">{ "Import" }</a>{ " or " }<a href="#plan">{ "describe" }</a>{ " your cluster, open it in the lab, and come back here. Its names stay in this browser." }</p>
            }
        </section>
    }
}

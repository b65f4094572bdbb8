//! The learner's night beside the reference repair: when the symptom was there, and what each did.

use lab_kernel::{SimDuration, SimTime};
use lab_lessons::incident::{Lane, Moment, PostMortem, day_and_time, time_of_day};
use yew::prelude::*;

use crate::widget::command::command_text;

/// The bars begin this long before the trouble.
const LEAD: SimDuration = SimDuration::from_secs(300);

pub(super) fn view(post_mortem: &PostMortem, opened: SimTime) -> Html {
    let (own, reference) = (&post_mortem.own, &post_mortem.reference);
    let began = own.alerts.first().map_or(opened, |it| it.start).since(SimTime::ZERO);
    let (from, until) = (SimTime::ZERO + began.saturating_sub(LEAD), own.end.max(reference.end));
    let share = move |time: SimTime| {
        format!("{:.2}%", 100.0 * time.max(from).since(from).as_secs_f64() / until.since(from).as_secs_f64())
    };
    let lane = |title: &'static str, lane: &Lane| {
        let alert = |it: &std::ops::Range<SimTime>| {
            // A symptom that was left goes on to the edge.
            let end = if it.end == lane.end { until } else { it.end };
            html! { <rect class="night-alert" x={share(it.start)} width={share(from + end.since(it.start))} y="7" height="10" /> }
        };
        let mark =
            |it: &Moment| html! { <rect class="night-mark" x={share(it.time)} width="2" height="24" /> };
        html! {
            <>
                <dt>{ title }</dt>
                <dd>
                    <svg height="24" width="100%" role="img" aria-label={periods(lane)}>
                        <rect class="night-calm" width="100%" y="7" height="10" rx="5" />
                        { for lane.alerts.iter().map(alert) }
                        { for lane.actions.iter().map(mark) }
                    </svg>
                    <p class="quiet">{ periods(lane) }</p>
                    { moments(&lane.actions, time_of_day) }
                </dd>
            </>
        }
    };
    let ticket = Moment { time: opened, text: "The ticket was opened.".into(), is_command: false };
    html! {
        <dl class="night-lanes">
            <dt>{ "Before" }</dt>
            <dd>{ moments(&[post_mortem.happened.clone(), vec![ticket]].concat(), day_and_time) }</dd>
            { lane("You", own) }
            { lane("Reference", reference) }
        </dl>
    }
}

fn periods(lane: &Lane) -> String {
    let (Some(first), Some(last)) = (lane.alerts.first(), lane.alerts.last()) else { return String::new() };
    if last.end == lane.end {
        format!("The trouble began at {}, and did not end.", time_of_day(first.start))
    } else {
        format!("The trouble began at {}, and ended at {}.", time_of_day(first.start), time_of_day(last.end))
    }
}

fn moments(all: &[Moment], clock: fn(SimTime) -> String) -> Html {
    let item = |it: &Moment| {
        let text = if it.is_command {
            html! { <code>{ command_text(&it.text) }</code> }
        } else {
            html! { <span>{ &it.text }</span> }
        };
        html! { <li><time>{ clock(it.time) }</time>{ text }</li> }
    };
    html! { if !all.is_empty() { <ol>{ for all.iter().map(item) }</ol> } }
}

//! The phases of the story as a bar.

use lab_explain::{End, Segment, Timing};
use lab_kernel::{SimDuration, SimTime};
use lab_view::text::span;
use yew::prelude::*;

use crate::state::lab::use_lab;

/// A segment is one step wider for each of these seconds that it exceeds. Drawn to scale, a blackout would be invisible.
const WIDER_FROM: [u64; 5] = [2, 5, 12, 30, 90];

pub(super) fn bar(segments: &[Segment]) -> Html {
    html! {
        if !segments.is_empty() {
            <ol class="phases" aria-label="Phases">{ for segments.iter().map(segment) }</ol>
        }
    }
}

fn segment(segment: &Segment) -> Html {
    let (class, tense, length) = match segment.timing {
        Timing::Past(took) => ("is-past", "Over: ", Some(took)),
        Timing::Coming(length) => ("is-coming", "Still to come: ", length),
        Timing::Running { from, end } => {
            return html! { <Running label={segment.label.clone()} class={segment.mark.class()} {from} {end} /> };
        }
    };
    let words =
        length.map_or_else(|| segment.label.clone(), |length| format!("{}: {}", segment.label, span(length)));
    let is_brief = length.is_some_and(|length| length < SimDuration::from_secs(1));
    html! {
        <li class={classes!(class, segment.mark.class(), is_brief.then_some("is-brief"))} data-width={width_class(length.unwrap_or_default())} title={words.clone()}>
            <svg aria-hidden="true" />
            <span><span class="unseen">{ tense }</span>{ words }</span>
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct RunningProps {
    label: String,
    class: &'static str,
    from: SimTime,
    end: End,
}

/// The only part of the row that follows the clock.
#[component]
fn Running(props: &RunningProps) -> Html {
    let RunningProps { label, class, from, end } = props;
    let seconds = use_lab(*from, |lab, from| lab.session.now().since(*from).as_millis() / 1_000);
    let (time, percent, length) = match *end {
        End::At(end) => {
            let total = end.since(*from).as_millis().div_ceil(1_000).max(1);
            let left = format!("{} left", format_duration(total.saturating_sub(seconds)));
            (left, Some(seconds.min(total) * 100 / total), total)
        }
        End::Percent(percent) => (format!("{percent} %"), Some(percent.into()), seconds),
        End::Unknown => (format!("{} so far", format_duration(seconds)), None, seconds),
    };
    html! {
        <li class={classes!("is-running", *class, percent.is_none().then_some("is-open"))} aria-current="step"
            data-width={width_class(SimDuration::from_secs(length))}>
            <svg aria-hidden="true"><rect width={format!("{}%", percent.unwrap_or(0))} height="100%" /></svg>
            <span><span class="unseen">{ "Now: " }</span>{ label }{ ": " }<span role="timer">{ time }</span></span>
        </li>
    }
}

fn width_class(length: SimDuration) -> String {
    WIDER_FROM.iter().filter(|seconds| length > SimDuration::from_secs(**seconds)).count().to_string()
}

/// `2:43`, or `1:02:43`.
fn format_duration(seconds: u64) -> String {
    match seconds / 3_600 {
        0 => format!("{}:{:02}", seconds / 60, seconds % 60),
        hours => format!("{hours}:{:02}:{:02}", seconds / 60 % 60, seconds % 60),
    }
}

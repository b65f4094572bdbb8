//! A chapter as a trail: its lessons on a line that ends in its challenges.

use lab_lessons::chapters::{self, Chapter};
use yew::prelude::*;

use super::stop::{Progress, Stop};
use crate::widget::question::points;

const TICK: &str = "m3.5 8.5 3 3 6-7";
const FLAG: &str = "M4 14V2.5h8.5l-2 3 2 3H4";

/// `stops` are neighbours of one chapter. Only the course numbers its chapters, because a set may leave some out.
pub(super) fn chapter(stops: &[Stop], next: Option<usize>, is_course: bool) -> Html {
    let title = stops.first().map_or("", |stop| &stop.lesson.chapter);
    let known = Chapter::titled(title).filter(|_| is_course);
    let number = chapters::ALL.iter().position(|it| Some(*it) == known);
    let done = stops.iter().filter(|stop| stop.is_done()).count();
    html! {
        <section class={classes!("chapter", (done == stops.len()).then_some("is-done"))}>
            if !title.is_empty() {
                <header>
                    <h2>if let Some(at) = number { <span class="quiet">{ format!("Chapter {}: ", at + 1) }</span> }{ title }</h2>
                    <p class="quiet small">{ format!("{done} of {} done", stops.len()) }</p>
                    if let Some(chapter) = known { <p class="outcome quiet">{ format!("Afterwards you can {}.", chapter.outcome) }</p> }
                </header>
            }
            <ol class="trail">{ for stops.iter().map(|it| stop(it, next == Some(it.number))) }</ol>
        </section>
    }
}

fn stop(stop: &Stop, is_next: bool) -> Html {
    let challenge = stop.lesson.challenge();
    let state = match stop.progress {
        Progress::New => None,
        Progress::Begun(_) => Some("is-begun"),
        Progress::Done(Some(best)) if best.has_used_solution => Some("is-done is-helped"),
        Progress::Done(_) => Some("is-done"),
    };
    let sign = |shape| html! { <svg class="icon" viewBox="0 0 16 16"><path d={shape} /></svg> };
    html! {
        <li class={classes!(state, challenge.is_some().then_some("is-challenge"), is_next.then_some("is-next"))}>
            <span class="trail-node" aria-hidden="true">
                if stop.is_done() { { sign(TICK) } } else if challenge.is_some() { { sign(FLAG) } } else { { stop.number } }
            </span>
            <a href={stop.address.clone()} aria-current={is_next.then_some("step")}>
                if let Some(rest) = challenge { <span class="trail-kind">{ "Challenge" }<span class="unseen">{ ":" }</span></span>{ " " }{ rest } } else { { &stop.lesson.title } }
            </a>
            <p class="quiet small">if is_next { <strong>{ "Next" }</strong>{ " · " } }{ stop.status() }</p>
            if let Some(best) = stop.result() { <p class="quiet small">{ points(best.points) }</p> }
        </li>
    }
}

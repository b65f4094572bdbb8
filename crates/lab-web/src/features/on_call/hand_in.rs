//! Hands in one incident, or the first tries at several.

use lab_lessons::incident::Marks;
use lab_lessons::{Lesson, Saved};
use lab_workshop::HandIn;
use yew::prelude::*;

use super::night_state::NightProps;
use crate::state::autosave::saved_lessons;
use crate::state::course::lesson::LessonHandle;
use crate::state::{downloads, page, route};
use crate::widget::form::{outcome, save};
use crate::widget::hand_in::{HandInForm, seconds_since_1970};

#[component]
pub(super) fn HandInDialog(NightProps { state }: &NightProps) -> Html {
    let work = use_memo((), |()| {
        let page = page::current_page().expect("a night is drawn in a page");
        let mut saved = page.lab.read(|lab| state.save(&lab.session)).map_err(|why| why.fact.to_string())?;
        saved.note_handed_in_at(seconds_since_1970());
        Ok::<_, String>(saved)
    });
    let (title, points) = (state.title(), state.marks().map_or(0, Marks::count));
    let make = Callback::from(move |name: String| {
        HandIn::new((*work).clone()?, &name, &title, points, &route::site())
            .map_err(|error| error.to_string())
    });
    let onsave = Callback::from(|(file, text): (String, String)| downloads::save(&file, "text/plain", &text));
    html! { <div class="stack wizard-field"><HandInForm {make} {onsave} /></div> }
}

/// The closed first tries that this browser holds, the oldest first. Drills stay here, because they may name real servers.
pub(super) fn first_tries() -> Vec<(u32, Saved)> {
    let finished = saved_lessons().into_iter().rev().filter(|it| it.is_finished);
    let read = |title: &str, link: &str| Some((lab_incident::seed_of_title(title)?, Saved::read(link).ok()?));
    let is_incident = |saved: &Saved| Lesson::read(&saved.source).is_ok_and(|it| it.incident.is_some());
    let all = finished.filter_map(|it| read(&it.title, &it.link));
    all.filter(|(_, saved)| saved.is_first_try() && saved.learner.is_empty() && is_incident(saved)).collect()
}

#[derive(Properties, PartialEq)]
pub(super) struct BundleProps {
    pub(super) title: AttrValue,
    /// The oldest first.
    pub(super) attempts: Vec<Saved>,
}

/// One hand-in for many incidents, folded away until it is wanted.
#[component]
pub(super) fn Bundle(BundleProps { title, attempts }: &BundleProps) -> Html {
    let (is_open, saved) = (use_state_eq(|| false), use_state(|| Ok(String::new())));
    let bundle = use_memo(attempts.len(), |_| {
        let mut bundle = Saved::bundle(attempts);
        bundle.note_handed_in_at(seconds_since_1970());
        bundle
    });
    let (title, count, status) = (title.clone(), attempts.len(), saved.setter());
    let make = Callback::from(move |name: String| {
        HandIn::of_course((*bundle).clone(), &name, &title, count, &route::site())
            .map_err(|error| error.to_string())
    });
    let onsave =
        Callback::from(move |(file, text): (String, String)| status.set(save(&file, text.as_bytes())));
    let ontoggle = {
        let is_open = is_open.clone();
        Callback::from(move |_: Event| is_open.set(!*is_open))
    };
    html! {
        <details class="card night-hand-in" {ontoggle}>
            <summary>{ format!("Hand in {}", lab_text::counted(count, "closed incident")) }</summary>
            if *is_open { <div class="stack wizard-field"><HandInForm {make} {onsave} />{ outcome(&saved) }</div> }
        </details>
    }
}

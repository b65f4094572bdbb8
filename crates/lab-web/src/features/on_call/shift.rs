//! The shift that a trainer has handed out, with this learner's incidents.

use lab_incident::{Pick, Shift};
use lab_lessons::Saved;
use lab_lessons::incident::Marks;
use yew::prelude::*;

use super::hand_in::{Bundle, first_tries};
use super::{address_of, record};
use crate::platform::storage;
use crate::state::autosave::saved_lessons;
use crate::state::route;
use crate::widget::status::{Mark, status};
use crate::widget::table::table;

/// The storage key of the shift that was opened last.
const SHIFT: &str = "shift";
/// The storage key of the number that gives this learner incidents of their own.
const DRAW: &str = "shift-draw";

thread_local! {
    /// Without storage, it lasts until the page is loaded again.
    static OWN_DRAW: u32 = storage::load(DRAW).and_then(|it| it.parse().ok()).unwrap_or_else(|| {
        let draw = record::chance() as u32;
        let _ = storage::save(DRAW, &draw.to_string());
        draw
    });
}

fn stored() -> Option<Shift> {
    Shift::parse(&storage::load_own_or_last(SHIFT)?).ok()
}

fn seeds_of(shift: &Shift) -> Vec<u32> {
    shift.seeds(OWN_DRAW.with(|draw| *draw))
}

/// The address and the label of what follows this incident, if it belongs to the learner's shift.
pub(super) fn after(title: &str) -> Option<(String, &'static str)> {
    let (seed, seeds) = (lab_incident::seed_of_title(title)?, seeds_of(&stored()?));
    seeds.contains(&seed).then(|| {
        let closed = first_tries();
        match seeds.iter().find(|it| **it != seed && closed.iter().all(|(done, _)| done != *it)) {
            Some(next) => (address_of(*next), "Next incident"),
            None => ("#shift".into(), "Hand in the shift"),
        }
    })
}

#[component]
pub(crate) fn ShiftPage() -> Html {
    let opened = use_memo((), |()| match route::fragment() {
        name if name.starts_with(Shift::PREFIX) => Shift::parse(&name).map(|shift| {
            // Without storage, the link leads back here.
            let _ = storage::save_in_both(SHIFT, &shift.name());
            Some(shift)
        }),
        _ => Ok(stored()),
    });
    let shift = match &*opened {
        Ok(Some(shift)) => shift,
        Ok(None) => {
            return html! { <p>{ "You have no shift. Your trainer’s link opens one here. Until then, " }<a href="#on-call">{ "take incidents on your own" }</a>{ "." }</p> };
        }
        Err(why) => return html! { <p role="alert">{ why }</p> },
    };
    let (seeds, mut closed) = (seeds_of(shift), first_tries());
    closed.retain(|(seed, _)| seeds.contains(seed));
    let work_at = |seed: u32| closed.iter().find(|it| it.0 == seed).map(|it| &it.1);
    let next = seeds.iter().find(|seed| work_at(**seed).is_none());
    let begun: Vec<u32> =
        saved_lessons().iter().filter_map(|it| lab_incident::seed_of_title(&it.title)).collect();
    let row = |seed: &u32| {
        let state = match work_at(*seed).and_then(Saved::claimed_marks).map(Marks::count) {
            Some(count) => status(
                if count == Marks::ALL { Mark::Ok } else { Mark::Warn },
                &format!("{count} of 4 results"),
            ),
            None => status(Mark::Off, if begun.contains(seed) { "Open" } else { "Not begun" }),
        };
        html! {
            <tr>
                <th scope="row"><a href={address_of(*seed)}>{ format!("Incident {seed}") }</a></th>
                <td>{ &Pick::of(*seed).cause.symptom.title }</td>
                <td>{ state }</td>
            </tr>
        }
    };
    html! {
        <div class="stack">
            <p class="lead">{ format!("{} has {}. They are drawn for you, so your neighbour’s causes differ. Only your first try at each counts.", shift.title(), lab_text::counted(seeds.len(), "incident")) }</p>
            if let Some(seed) = next { <p><a class="button primary large" href={address_of(*seed)}>{ "Take the next ticket" }</a></p> }
            <section class="card night-record">{ table("Incidents", &["Incident", "Symptom", "First try"], seeds.iter().map(row).collect()) }</section>
            if !closed.is_empty() {
                <Bundle title={shift.title()} attempts={Vec::from_iter(closed.iter().map(|it| it.1.clone()))} />
            }
        </div>
    }
}

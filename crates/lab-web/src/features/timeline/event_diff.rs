//! Two branches event by event: what happened only here, only there, or at another time.

use std::rc::Rc;

use lab_kernel::SimTime;
use lab_text::{counted, duration};
use lab_view::availability::{AvailabilityView, availability};
use lab_view::compare::{self, Differing, Found, Side};
use lab_view::text::clock;
use yew::prelude::*;

use crate::platform::pump::throttle;
use crate::state::lab::{Lab, use_lab};
use crate::state::store::Store;
use crate::widget::icon::{Icon, icon};
use crate::widget::windowed::Windowed;

const COLUMNS: &[&str] = &["Time", "Where", "What happened", "Other branch"];

/// The key that triggers a new comparison. It changes twice a second while the simulation runs.
fn redraw_key(lab: &Lab, (): &()) -> (String, Option<String>, u64, u64) {
    let other_branch = lab.compared_branch().map(|other_branch| other_branch.branch.clone());
    let revision = if lab.is_running { 0 } else { lab.session.revision() };
    (lab.branch(), other_branch, revision, throttle(lab.is_running, 2.0))
}

/// The sentence above, and the rows.
#[derive(Default)]
struct Compared {
    outcome: String,
    sentence: String,
    there: String,
    rows: Rc<Vec<Differing>>,
}

fn compare_events(lab: &Lab) -> Compared {
    let Some(other_branch) = lab.compared_branch() else { return Compared::default() };
    let there = Side { world: other_branch.end.model(), log: other_branch.end.log() };
    let here = Side { world: lab.session.world(), log: lab.session.log() };
    let until = lab.session.now().min(other_branch.end.now());
    let diff = compare::events(here, there, until);
    let count = |is: fn(&Found) -> bool| diff.rows.iter().filter(|row| is(&row.found)).count();
    let sentence = format!(
        "Events up to then: {} only here, {} only in {}, {} at another time, {} the same.",
        count(|found| *found == Found::Here),
        count(|found| *found == Found::There),
        other_branch.branch,
        count(|found| matches!(found, Found::AnotherTime(_))),
        diff.same,
    );
    let outcome = format!(
        "Compared up to {}. Here, {}. In {}, {}.",
        clock(until),
        describe_downtime(
            &availability(lab.session.world(), lab.session.log(), lab.session.now()),
            lab.session.origin(),
            until
        ),
        other_branch.branch,
        describe_downtime(
            &availability(other_branch.end.model(), other_branch.end.log(), other_branch.end.now()),
            lab.session.origin(),
            until
        ),
    );
    Compared { outcome, sentence, there: other_branch.branch.clone(), rows: Rc::new(diff.rows) }
}

/// The VM downtime in a branch between two times.
fn describe_downtime(vms: &[AvailabilityView], from: SimTime, until: SimTime) -> String {
    let (mut hit, mut down, mut longest) = (0, 0, 0);
    for vm in vms {
        let mut lost = vm.spans.iter().filter(|it| it.cause.is_lost() && it.until > from && it.from < until);
        let nanos: u64 = lost.clone().map(|it| it.until.min(until).since(it.from.max(from)).as_nanos()).sum();
        hit += usize::from(nanos > 0);
        down += usize::from(lost.any(|it| it.until >= until));
        longest = longest.max(nanos);
    }
    let cost = format!("{} had up to {} of downtime", counted(hit, "VM"), duration(longest));
    match (hit, down) {
        (0, _) => "no VM had downtime".to_owned(),
        (_, 0) => format!("{cost} and came back"),
        (_, _) => format!("{cost}, and {down} had not come back"),
    }
}

#[component]
pub(super) fn EventDiff() -> Html {
    let store = use_context::<Store<Lab>>().expect("the page provides the lab");
    let redraw_key = use_lab((), redraw_key);
    let Compared { outcome, sentence, there, rows } =
        &*use_memo(redraw_key, move |_| store.read(compare_events));
    use_effect_with(there.clone(), |_| crate::platform::dom::scroll_into_row("outcome"));
    let cells = {
        let (rows, there) = (rows.clone(), there.clone());
        Callback::from(move |index: usize| render_cells(&rows[index], &there))
    };
    html! {
        <section class="event-diff" aria-label="Events that differ">
            <p id="outcome"><strong>{ outcome }</strong></p>
            <p class="quiet">{ sentence }</p>
            if !rows.is_empty() {
                <Windowed label="Events that differ" class="of-diff" columns={COLUMNS} count={rows.len()} {cells} />
            }
        </section>
    }
}

fn render_cells(row: &Differing, there: &str) -> Html {
    let (sign, place, other) = match row.found {
        Found::Here => (Icon::Right, "only here".to_owned(), String::new()),
        Found::There => (Icon::Left, format!("only in {there}"), clock(row.time)),
        Found::AnotherTime(time) => (Icon::Timeline, "at another time".to_owned(), clock(time)),
    };
    let here = if row.found == Found::There { String::new() } else { clock(row.time) };
    html! {
        <>
            <span role="cell" class="mono">{ here }</span>
            <span role="cell" class="found" title={place.clone()}>{ icon(sign) }<span>{ place }</span></span>
            <span role="cell" class="event-text" title={row.sentence.clone()}>{ &row.sentence }</span>
            <span role="cell" class="mono">{ other }</span>
        </>
    }
}

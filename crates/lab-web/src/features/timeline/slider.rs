//! The time slider under the picture, with its marks.

use lab_kernel::{SimDuration, SimTime};
use lab_view::availability::Ledger;
use lab_view::text::clock;
use yew::prelude::*;

use super::labels::{self, INDENT, Tick};
use super::marks::{Kind, Mark, Marks};
use super::outages;
use crate::platform::pump::throttle;
use crate::state::lab::{CommandMark, Lab, use_lab};
use crate::state::seek;
use crate::state::store::Store;
use crate::state::view_model::is_large;
use crate::widget::button::Button;
use crate::widget::icon::Icon;
use crate::widget::measure::use_size;
use crate::widget::track::{LABEL_Y, Track};

const TOOLTIP_LINES: usize = 5;

/// While time runs, the slider is drawn twice a second, and in a large lab once.
fn redraw_key(lab: &Lab, (): &()) -> (CommandMark, Option<(u64, SimTime)>, u64) {
    let per_second = if is_large(lab.session.world()) { 1.0 } else { 2.0 };
    let paused_at = (!lab.is_running).then(|| (lab.session.revision(), lab.session.now()));
    (lab.command_mark(), paused_at, throttle(lab.is_running, per_second))
}

#[component]
pub(crate) fn TimeSlider() -> Html {
    let store = use_context::<Store<Lab>>().expect("the page provides the lab");
    use_lab((), redraw_key);
    let (cache, strip) = (use_mut_ref(Marks::default), use_node_ref());
    let ledger = use_mut_ref(Ledger::default);
    let width = use_size(&strip).0;
    let (origin, now, end) =
        store.read(|lab| (lab.session.origin(), lab.session.now(), lab.session.horizon()));
    let ms = |time: SimTime| time.since(origin).as_millis();
    let mut borrowed = cache.borrow_mut();
    store.read(|lab| borrowed.catch_up(lab));
    let marks = borrowed.all();
    let x_at = |time: SimTime| (ms(time) * u64::from(width) / ms(end).max(1)) as i32;
    let ticks = labels::place(marks, width as i32, |mark| x_at(mark.time));
    // Screen readers cannot see the labels, so the slider speaks the one that it is on.
    let here = marks.iter().filter(|mark| mark.time == now).min_by_key(|mark| mark.kind);
    let spoken = here.map_or_else(|| clock(now), |mark| format!("{}, {}", clock(now), mark.label()));
    let onscrub = {
        let store = store.clone();
        Callback::from(move |ms: u64| {
            // The slider counts whole milliseconds, but its end is the exact end of the branch.
            let is_end = ms >= end.since(origin).as_millis();
            go_to(
                &store,
                |lab| if is_end { lab.session.horizon() } else { origin + SimDuration::from_millis(ms) },
            );
        })
    };
    let track = Track {
        way: strip,
        id: Some("timeline-range"),
        label: "Moment",
        spoken: Some(spoken),
        place: ms(now),
        end: ms(end).max(1),
        thumb_x: x_at(now),
        stretches: store
            .read(|lab| outages::stretches(&mut ledger.borrow_mut(), &lab.session, width as i32, &x_at)),
        marks: html! {
            <g class="time-marks">
                { for ticks.iter().map(|it| render_tick(it, now, &store)) }
                if marks.is_empty() { <text y={LABEL_Y}>{ "Drag to go back in time" }</text> }
            </g>
        },
        onscrub,
    };
    let jump = |label: &'static str, class, goal: fn(&Lab, &[Mark]) -> SimTime| {
        let (store, cache) = (store.clone(), cache.clone());
        let onpress = Callback::from(move |()| go_to(&store, |lab| goal(lab, cache.borrow().all())));
        Button { class, ..Button::icon(label, Icon::Chevron, onpress) }.html()
    };
    html! {
        <div class="time-slider" role="group" aria-label="Timeline">
            { jump("Previous mark", "is-back", previous_mark) }
            { track.html() }
            { jump("Next mark", "", next_mark) }
        </div>
    }
}

fn go_to(store: &Store<Lab>, goal: impl FnOnce(&Lab) -> SimTime) {
    seek::start(store, store.read(|lab| lab.seek(goal(lab))));
}

fn previous_mark(lab: &Lab, marks: &[Mark]) -> SimTime {
    let mark = marks.iter().rfind(|it| it.time < lab.session.now() && it.kind != Kind::Error);
    mark.map_or(lab.session.origin(), |mark| mark.time)
}

fn next_mark(lab: &Lab, marks: &[Mark]) -> SimTime {
    let mark = marks.iter().find(|it| it.time > lab.session.now() && it.kind != Kind::Error);
    mark.map_or(lab.session.horizon(), |mark| mark.time)
}

fn render_tick(tick: &Tick<'_>, now: SimTime, store: &Store<Lab>) -> Html {
    let (store, time, x) = (store.clone(), tick.main.time, tick.x);
    let onclick = Callback::from(move |_: MouseEvent| go_to(&store, |_| time));
    let kind = match tick.main.kind {
        Kind::Action | Kind::Command => "is-command",
        Kind::Failure | Kind::Error => "is-failure",
        Kind::Recovery => "is-recovery",
    };
    let height = if tick.label.is_some() { 16 } else { 6 };
    let label = tick.label.as_ref().map(|label| {
        let (at, anchor) =
            if label.right > x { (label.left + INDENT, "start") } else { (label.right - INDENT, "end") };
        html! { <text x={at.to_string()} y={LABEL_Y} text-anchor={anchor}>{ &label.text }</text> }
    });
    html! {
        <g class={classes!(kind, (time > now).then_some("is-ahead"))} {onclick}>
            <title>{ tooltip(tick.marks) }</title>
            <rect x={(x - 1).to_string()} y="19" width="2" height={height.to_string()} />
            { label }
        </g>
    }
}

fn tooltip(marks: &[Mark]) -> String {
    let line = |mark: &Mark| format!("{}  {}", clock(mark.time), mark.label());
    let mut lines: Vec<_> = marks.iter().take(TOOLTIP_LINES).map(line).collect();
    if marks.len() > TOOLTIP_LINES {
        lines.push(format!("and {} more", marks.len() - TOOLTIP_LINES));
    }
    lines.join("\n")
}

//! A lane for every node: where its errors, warnings and understood lines are, and when it was out.

use std::ops::Range;

use lab_import::events::Time;
use lab_import::story::Absence;
use lab_text::counted;
use web_sys::Element;
use yew::prelude::*;

use super::density::{BINS, Density, Rank};
use super::{Viewer, text, update};
use crate::platform::dom;

/// In CSS pixels; the style sheet has the same height.
const HEIGHT: u32 = 30;
const BAR_MIN: u32 = 5;
const BAR_MAX: u32 = 19;
/// An absence of a minute must be seen among weeks.
const SPAN_MIN: f64 = 0.004;

pub(super) fn legend() -> Html {
    let keys = [
        ("is-error", "Errors"),
        ("is-warning", "Warnings"),
        ("is-routine", "Other lines"),
        ("is-understood", "Recognised"),
        ("is-out", "Out of the cluster"),
    ];
    html! { <ul class="log-legend" aria-hidden="true">{ for keys.map(|(class, words)| html! { <li {class}>{ words }</li> }) }</ul> }
}

pub(super) fn view(viewer: &Viewer) -> Html {
    let tick = |(place, label): (f64, String)| {
        html! { <g><rect x={format_percent(place)} width="1" height="5" /><text x={format_percent(place)} y="17">{ label }</text></g> }
    };
    html! {
        <div class="log-lanes" role="group" aria-label="Nodes over time">
            { for viewer.log.lanes().iter().enumerate().map(|(at, name)| render_lane(viewer, at, name)) }
            { for nodes_without_lines(viewer).into_iter().map(|name| empty_lane(viewer, name)) }
            <svg class="log-axis" aria-hidden="true">
                <rect id="log-in-sight" height="3" />
                { for viewer.density.axis.ticks().into_iter().map(tick) }
            </svg>
        </div>
    }
}

/// Marks the visible rows on the axis. It bypasses Yew, so that scrolling does not draw the lanes again.
pub(super) fn show_rows_in_sight(viewer: &Viewer, rows: Range<usize>) {
    let hits = viewer.hits.get(rows).unwrap_or_default();
    let ends = hits.first().zip(hits.last());
    let place = |index: &u32| place(viewer, *index as usize);
    let (x, width) = ends.map_or((0.0, 0.0), |(first, last)| visible_span(place(first), place(last)));
    dom::set_attribute("log-in-sight", "x", &format_percent(x));
    dom::set_attribute("log-in-sight", "width", &format_percent(width));
}

fn render_lane(viewer: &Viewer, lane: usize, name: &str) -> Html {
    let onchange = move |_| update(|viewer| toggle_lane(viewer, lane));
    let is_shown = !viewer.filter.hidden_lanes.contains(&lane);
    let bin = viewer.selected.map_or(0, |index| viewer.density.bin_of(index, &viewer.log.mark(index)));
    let value =
        viewer.selected.map_or("No line is selected".into(), |it| text::screen_reader_text(viewer, it));
    let (errors, warnings) =
        viewer.density.bins(lane).fold((0, 0), |sum, (_, bin)| (sum.0 + bin.errors, sum.1 + bin.warnings));
    let counts = format!("{}, {}", counted(errors as usize, "error"), counted(warnings as usize, "warning"));
    html! {
        <>
            <label class="check" title={name.to_owned()}>
                <input type="checkbox" checked={is_shown} {onchange} /><span>{ name }</span>
            </label>
            <div class="log-lane" role="slider" tabindex="0" aria-label={format!("Lane of {name}")}
                aria-valuemin="0" aria-valuemax={(BINS - 1).to_string()} aria-valuenow={bin.to_string()} aria-valuetext={value}
                onclick={move |event| on_click(&event, lane)} onkeydown={move |event| on_key(&event, lane)}>
                <svg aria-hidden="true">{ render_absences(viewer, name) }{ render_cursor(viewer) }{ render_bars(&viewer.density, lane) }</svg>
            </div>
            <span class="log-sum">{ if is_shown { counts.as_str() } else { "Hidden" } }</span>
        </>
    }
}

fn empty_lane(viewer: &Viewer, name: &str) -> Html {
    html! {
        <>
            <p class="check quiet" title={name.to_owned()}><span>{ name }</span></p>
            <div class="log-lane"><svg aria-hidden="true">{ render_absences(viewer, name) }{ render_cursor(viewer) }</svg></div>
            <span class="log-sum">{ "No log for this node" }</span>
        </>
    }
}

fn nodes_without_lines(viewer: &Viewer) -> Vec<&str> {
    let mut names: Vec<&str> = viewer.log.lanes().iter().map(String::as_str).collect();
    for (absence, _) in &viewer.absences {
        if !names.iter().any(|name| name.eq_ignore_ascii_case(&absence.node)) {
            names.push(&absence.node);
        }
    }
    names.split_off(viewer.log.lanes().len())
}

fn render_bars(density: &Density, lane: usize) -> Html {
    let [mut routine, mut warnings, mut errors, mut understood] = [const { String::new() }; 4];
    for (x, bin) in density.bins(lane) {
        let bar = |height: u32| format!("M{x}.1 {HEIGHT}v-{height}h.8v{height}z");
        routine += &bar(2);
        let trouble = bin.errors + bin.warnings;
        if trouble > 0 {
            // The root keeps a few errors visible beside a storm of them.
            let share = (f64::from(trouble) / f64::from(density.peak)).sqrt();
            let height = BAR_MIN.max((f64::from(BAR_MAX) * share) as u32);
            warnings.extend((bin.warnings > 0).then(|| bar(height)));
            errors.extend((bin.errors > 0).then(|| bar((height * bin.errors / trouble).max(3))));
        }
        understood.extend((bin.rank == Rank::Understood).then(|| format!("M{x}.5 6v.1")));
    }
    html! {
        <svg viewBox={format!("0 0 {BINS} {HEIGHT}")} preserveAspectRatio="none">
            <path class="is-routine" d={routine} /><path class="is-warning" d={warnings} />
            <path class="is-error" d={errors} /><path class="is-understood" d={understood} />
        </svg>
    }
}

fn render_absences(viewer: &Viewer, node: &str) -> Html {
    let axis = &viewer.density.axis;
    let band = |(absence, end): &(Absence, Time)| {
        let (x, width) =
            visible_span(axis.place_of_time(absence.at)?, axis.place_of_time(absence.back.unwrap_or(*end))?);
        let back = absence
            .back
            .map_or("The files do not show it rejoining.".into(), |at| format!("Back at {}.", at.spoken()));
        Some(html! {
            <rect class={classes!("is-out", absence.back.is_none().then_some("is-open"))} x={format_percent(x)} width={format_percent(width)} height="100%">
                <title>{ format!("{node} left at {}. {back}", absence.at.spoken()) }</title>
            </rect>
        })
    };
    viewer.absences.iter().filter(|(it, _)| it.node.eq_ignore_ascii_case(node)).filter_map(band).collect()
}

fn render_cursor(viewer: &Viewer) -> Html {
    html! { if let Some(index) = viewer.selected { <rect class="log-cursor" x={format_percent(place(viewer, index))} width="1" height="100%" /> } }
}

fn toggle_lane(viewer: &mut Viewer, lane: usize) {
    viewer.change_filter(|filter| {
        if filter.hidden_lanes.contains(&lane) {
            filter.hidden_lanes.retain(|it| *it != lane);
        } else {
            filter.hidden_lanes.push(lane);
        }
    });
}

fn on_click(event: &MouseEvent, lane: usize) {
    let Ok(Some(track)) = event.target_unchecked_into::<Element>().closest(".log-lane") else { return };
    let edges = track.get_bounding_client_rect();
    let place = (f64::from(event.client_x()) - edges.left()) / edges.width();
    update(|viewer| viewer.density.line_near(lane, place).into_iter().for_each(|index| viewer.select(index)));
}

fn on_key(event: &KeyboardEvent, lane: usize) {
    let pick: fn(&[usize], Option<usize>) -> Option<&usize> = match event.key().as_str() {
        _ if event.alt_key() || event.meta_key() => return,
        "ArrowRight" | "ArrowUp" => |stops, now| stops.iter().find(|it| Some(**it) > now),
        "ArrowLeft" | "ArrowDown" => |stops, now| stops.iter().rfind(|it| now.is_none_or(|now| **it < now)),
        "Home" => |stops, _| stops.first(),
        "End" => |stops, _| stops.last(),
        "Enter" => return dom::focus_id("log-lines"),
        _ => return,
    };
    event.prevent_default();
    update(|viewer| {
        if let Some(index) = pick(&viewer.density.stops(lane), viewer.selected) {
            viewer.select(*index);
        }
    });
}

fn place(viewer: &Viewer, index: usize) -> f64 {
    viewer.density.axis.place_of_line(index, viewer.log.mark(index).at)
}

/// Start and width.
fn visible_span(from: f64, until: f64) -> (f64, f64) {
    (from.min(1.0 - SPAN_MIN), (until - from).max(SPAN_MIN))
}

fn format_percent(place: f64) -> String {
    let hundredths = (place * 1e4) as u32;
    format!("{}.{:02}%", hundredths / 100, hundredths % 100)
}

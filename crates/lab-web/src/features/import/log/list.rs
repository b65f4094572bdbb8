//! The merged lines. Only those in sight are in the page.

use std::ops::Range;

use web_sys::Element;
use yew::prelude::*;

use super::scroller::Scroller;
use super::{Viewer, lanes, text, update};
use crate::features::import::{STATE, read_state};
use crate::platform::dom;
use crate::state::store::{Store, use_watch};
use crate::widget::measure::use_size;

/// Heights of a row in CSS pixels; the style sheet has the same numbers.
const ROW_PX: i64 = 24;
const PHONE_ROW_PX: i64 = 60;
/// About the width of a letter, and of the columns before the message.
const LETTER_PX: u32 = 8;
const COLUMNS_PX: u32 = 360;
/// The browser scrolls before the page can draw, so some rows wait outside the window.
const SPARE_ROWS: usize = 12;

/// A row keeps its key while it stays in the page. After a jump the new rows take over the old keys, and so the old
/// elements: otherwise a drag of the scroll bar leaves thousands of them to the garbage collector.
#[derive(Default)]
struct Keys {
    first_row: usize,
    first_key: isize,
}

impl Keys {
    fn first_for(&mut self, rows: &Range<usize>) -> isize {
        let moved = rows.start as isize - std::mem::replace(&mut self.first_row, rows.start) as isize;
        if moved.unsigned_abs() < rows.len() {
            self.first_key += moved;
        }
        self.first_key
    }
}

#[component]
pub(super) fn List() -> Html {
    use_watch(STATE.with(Store::clone), Box::new(|_| true));
    let (frame, rail, sheet) = (use_node_ref(), use_node_ref(), use_node_ref());
    let (width, height) = use_size(&frame);
    let scroller = use_mut_ref(Scroller::default);
    let seen = use_mut_ref(|| (0, 0));
    let redraw = use_force_update();
    let (row_px, text_px) =
        if dom::is_phone() { (PHONE_ROW_PX, 2 * width) } else { (ROW_PX, width.saturating_sub(COLUMNS_PX)) };
    let rows = read_state(|state| {
        let (viewer, mut scroller) = (&state.import.viewer, scroller.borrow_mut());
        scroller.resize(viewer.hits.len(), row_px, height.into());
        if height > 0 {
            let (reveals, old_height) = seen.replace((viewer.reveals, height));
            // The original takes its room from the list, and must not cover its own line.
            if reveals != viewer.reveals || height < old_height && viewer.opened().is_some() {
                scroller.reveal(viewer.selected_row().unwrap_or(0));
            }
        }
        scroller.rows(SPARE_ROWS)
    });
    use_effect({
        let (scroller, nodes) = (scroller.clone(), [frame.clone(), rail.clone(), sheet.clone()]);
        move || position_rows(&mut scroller.borrow_mut(), &nodes, rows.start)
    });
    let first_key = use_mut_ref(Keys::default).borrow_mut().first_for(&rows);
    let in_sight = scroller.borrow().rows(0);
    let onscroll = move |event: Event| {
        scroller.borrow_mut().on_scroll(event.target_unchecked_into::<Element>().scroll_top().into());
        redraw.force_update();
    };
    read_state(|state| {
        let viewer = &state.import.viewer;
        let active = viewer.selected_row().filter(|row| rows.contains(row)).and(viewer.selected).map(row_id);
        html! {
            <div id="log-lines" class={classes!("log-lines", node_width(viewer))} ref={frame} tabindex="0" role={if viewer.hits.is_empty() { "group" } else { "listbox" }}
                aria-label="Lines of the log" aria-describedby="log-help" aria-activedescendant={active}
                {onscroll} onkeydown={move |event| on_key(&event, &in_sight)}>
                <div class="log-rail" ref={rail}>
                    <div ref={sheet}>{ for rows.zip(first_key..).map(|(at, key)| row(viewer, at, key, (text_px / LETTER_PX) as usize)) }</div>
                </div>
                if viewer.hits.is_empty() && !viewer.is_busy() { <p class="empty">{ why_empty(viewer) }</p> }
            </div>
        }
    })
}

fn position_rows(scroller: &mut Scroller, [frame, rail, sheet]: &[NodeRef; 3], first_row: usize) {
    dom::set_style(rail, "height", &format!("{}px", scroller.rail()));
    dom::set_style(sheet, "top", &format!("{}px", scroller.place_on_rail(first_row)));
    if let Some((scroll, frame)) = scroller.take_request().zip(frame.cast::<Element>()) {
        frame.set_scroll_top(scroll as i32);
    }
    read_state(|state| lanes::show_rows_in_sight(&state.import.viewer, scroller.rows(0)));
}

fn node_width(viewer: &Viewer) -> Option<&'static str> {
    viewer.log.lanes().iter().any(|name| name.len() > 6).then_some("has-long-names")
}

fn why_empty(viewer: &Viewer) -> &'static str {
    if viewer.range().len() < viewer.log.len() {
        "No log line near this incident matches your search. Clear the filters, or choose the whole log."
    } else {
        "No line matches. Try fewer words, or clear the filters."
    }
}

fn row(viewer: &Viewer, row: usize, key: isize, letters: usize) -> Html {
    let index = viewer.hits[row] as usize;
    let line = viewer.line(index);
    let (date, clock) = text::date_and_clock(line.mark.at);
    let zone = if line.mark.at.is_utc { " UTC" } else { "" };
    let time = if clock.is_empty() { "No time".into() } else { format!("{date} {clock}{zone}") };
    let onclick = move |_| update(|viewer| (viewer.selected, viewer.shows_original) = (Some(index), true));
    html! {
        <div {key} id={row_id(index)} class={classes!("log-row", line.mark.is_understood.then_some("is-understood"))} role="option" {onclick}
            aria-selected={(viewer.selected == Some(index)).to_string()} aria-posinset={(row + 1).to_string()} aria-setsize={viewer.hits.len().to_string()}>
            <span class="quiet">{ time }</span>
            <span>{ &viewer.log.lanes()[line.mark.lane] }</span>
            { text::level(line.mark.level) }
            <code>{ text::marked(&text::excerpt(line.message(), &viewer.terms, letters), &viewer.terms) }</code>
            if line.mark.is_understood { <span class="unseen">{ "Recognised" }</span> }
        </div>
    }
}

fn row_id(index: usize) -> String {
    format!("log-line-{index}")
}

fn on_key(event: &KeyboardEvent, in_sight: &Range<usize>) {
    let (page, step) = (in_sight.len() as isize - 1, |rows| move_selection(rows, in_sight.start));
    match event.key().as_str() {
        "ArrowDown" => step(1),
        "ArrowUp" => step(-1),
        "PageDown" => step(page),
        "PageUp" => step(-page),
        "End" => step(isize::MAX),
        "Home" => step(isize::MIN),
        "Enter" | " " => {
            update(|viewer| viewer.shows_original = viewer.opened().is_none());
            step(0);
        }
        "Escape" => update(|viewer| viewer.shows_original = false),
        _ => return,
    }
    event.prevent_default();
}

/// Without a selection, the first step selects the top row.
fn move_selection(rows: isize, top: usize) {
    update(|viewer| {
        let (from, rows) = viewer.selected_row().map_or((top, rows - rows.signum()), |row| (row, rows));
        if let Some(&index) = viewer.hits.get(from.saturating_add_signed(rows)).or(viewer.hits.last()) {
            viewer.select(index as usize);
        }
    });
}

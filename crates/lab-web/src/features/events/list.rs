//! Events as rows of a windowed table.

use lab_session::Session;
use lab_view::events::{self, EventView};
use lab_view::text::clock;
use yew::prelude::*;

use crate::state::view_model::events::level;
use crate::widget::icon::{Icon, icon};
use crate::widget::status::{Mark, dot};
use crate::widget::windowed::Windowed;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventRow {
    /// Position in the log.
    pub serial: u64,
    pub time: AttrValue,
    pub mark: Mark,
    /// The word for the level.
    pub level: AttrValue,
    pub source: AttrValue,
    /// Event id; empty if the event has none on Windows.
    pub id: AttrValue,
    pub text: AttrValue,
}

#[derive(Properties, Clone, PartialEq)]
pub struct EventListProps {
    pub count: usize,
    /// Builds the row at an index, oldest first. Called only for visible rows.
    pub row: Callback<usize, Option<EventRow>>,
    /// The row whose cause is shown.
    #[prop_or_default]
    pub selected: Option<u64>,
    /// "Why?" was asked of an event.
    pub onwhy: Callback<u64>,
}

const COLUMNS: &[&str] = &["Time", "Level", "Source", "Id", "What happened", "Cause"];

/// The list; it follows the newest event while its end is visible.
#[component]
pub fn EventList(props: &EventListProps) -> Html {
    if props.count == 0 {
        return html! { <p class="empty">{ "There are no events yet. Press Run to let time pass." }</p> };
    }
    let cells = {
        let onwhy = props.onwhy.clone();
        let row = props.row.clone();
        Callback::from(move |index: usize| {
            row.emit(index).map(|row| render_cells(&row, &onwhy)).unwrap_or_default()
        })
    };
    // An event's serial number is its index.
    let selected = props.selected.and_then(|serial| usize::try_from(serial).ok());
    html! {
        <Windowed label="Events" class="of-events" columns={COLUMNS} count={props.count} {cells} {selected} follows=true />
    }
}

fn render_cells(row: &EventRow, onwhy: &Callback<u64>) -> Html {
    let onclick = {
        let (why, serial) = (onwhy.clone(), row.serial);
        Callback::from(move |_: MouseEvent| why.emit(serial))
    };
    html! {
        <>
            <span role="cell" class={classes!("mono", (!row.id.is_empty()).then_some("has-id"))}>{ &row.time }</span>
            <span role="cell" class={classes!("status", row.mark.class())} title={row.level.clone()}>{ dot(row.mark) }{ &row.level }</span>
            <span role="cell">{ &row.source }</span>
            <span role="cell" class="mono">{ &row.id }</span>
            <span role="cell" class="event-text" title={row.text.clone()}>{ &row.text }</span>
            <span role="cell"><button type="button" class="button plain why" {onclick} aria-label={format!("Why: {}", row.text)}>{ icon(Icon::Why) }{ "Why?" }</button></span>
        </>
    }
}

/// The event at a place of the log.
pub(crate) fn row(session: &Session, at: usize) -> Option<EventRow> {
    session.log().get(at).map(|record| event_row(&events::view(session.world(), record)))
}

fn event_row(event: &EventView) -> EventRow {
    let (mark, level) = level(event.level);
    EventRow {
        serial: u64::from(event.id.0),
        time: clock(event.time).into(),
        mark,
        level: level.into(),
        source: event.who.to_string().into(),
        id: event.number.map(|n| n.to_string()).unwrap_or_default().into(),
        text: event.sentence.clone().into(),
    }
}

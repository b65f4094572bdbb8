//! Every combination of losses as a table of small buttons: a header row or column for each voter, one tab
//! stop, arrow keys to move. A screen reader hears the losses in each button's name.

use std::rc::Rc;

use yew::prelude::*;

use crate::platform::dom;
use crate::widget::status::{Mark, dot};

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct VoteGridView {
    /// Rows above the cells.
    pub head: Vec<HeadRow>,
    pub rows: Vec<GridRow>,
    /// Cells by place.
    pub cells: Vec<GridCell>,
}

/// A header row: one voter, or node counts.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct HeadRow {
    pub name: AttrValue,
    /// The grid's column headers.
    pub edges: Vec<Edge>,
    /// The names above the row headers; only the first row has them.
    pub left: Vec<AttrValue>,
    /// The number of header rows that those names span.
    pub left_rows: usize,
}

/// A row of cells.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct GridRow {
    /// The row headers that start in this row, outermost first.
    pub edges: Vec<Edge>,
    /// A label in place of those headers.
    pub label: Option<AttrValue>,
    /// Indexes of its cells.
    pub places: Vec<usize>,
}

/// A header that marks a voter as up or lost across some columns or rows.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Edge {
    /// The voter's name, or a number.
    pub name: AttrValue,
    /// Whether the voter has failed here; `None` for a number.
    pub lost: Option<bool>,
    /// Columns or rows it spans.
    pub span: usize,
}

/// One combination.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct GridCell {
    pub mark: Mark,
    /// The cell's text, shown where there is room.
    pub word: &'static str,
    /// What is lost, and what becomes of the cluster.
    pub label: AttrValue,
}

/// The table with its selection and callback.
#[derive(Clone, PartialEq)]
pub(super) struct VoteGrid {
    pub view: Rc<VoteGridView>,
    /// The selected cell, which is the only tab stop.
    pub selected: usize,
    /// Called when a click or an arrow key selects a cell, but not on hover.
    pub onselect: Callback<usize>,
}

impl VoteGrid {
    pub(super) fn html(self) -> Html {
        let view = self.view.clone();
        // A few columns have room for words.
        let wide = view.rows.first().is_some_and(|row| row.places.len() <= 4)
            && view.rows.iter().all(|row| row.label.is_none());
        html! {
            <table class={classes!("vote-grid", wide.then_some("has-words"))}>
                <caption class="unseen">{ "What happens to the cluster for each combination of failures" }</caption>
                <thead>{ for view.head.iter().map(head_row) }</thead>
                <tbody>{ for view.rows.iter().enumerate().map(|(index, row)| self.row(index, row)) }</tbody>
            </table>
        }
    }

    fn row(&self, index: usize, row: &GridRow) -> Html {
        html! {
            <tr>
                { for row.edges.iter().map(|edge| html! {
                    <th scope="rowgroup" rowspan={edge.span.to_string()} class={edge_class(edge)}>{ edge_mark(edge) }</th>
                }) }
                if let Some(label) = &row.label {
                    <th scope="row" class="grid-name">{ label }</th>
                } else {
                    <td></td>
                }
                { for row.places.iter().enumerate().map(|(column, place)| self.cell((index, column), *place)) }
            </tr>
        }
    }

    fn cell(&self, at: (usize, usize), place: usize) -> Html {
        let Some(cell) = self.view.cells.get(place) else { return Html::default() };
        let is_stop = place == self.selected;
        let onselect = self.onselect.reform(move |()| place);
        let onfocus = onselect.reform(|_: FocusEvent| ());
        // Not every browser gives a pressed button the focus.
        let onclick = onselect.reform(|_: MouseEvent| ());
        let rows = self.view.clone();
        let onwalk = self.onselect.clone();
        // An unfocused window sends no focus events, so report the move directly.
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if let Some(place) = move_focus(&event, &rows.rows, at) {
                onwalk.emit(place);
            }
        });
        html! {
            <td>
                <button type="button" id={cell_id(place)} class={classes!("vote-cell", cell.mark.class(), is_stop.then_some("is-looked-at"))}
                    tabindex={if is_stop { "0" } else { "-1" }} aria-label={cell.label.clone()} title={cell.label.clone()}
                    aria-describedby={is_stop.then_some("cell-why")}
                    {onfocus} {onclick} {onkeydown}>
                    { dot(cell.mark) }<span>{ cell.word.split(' ').next().unwrap_or_default() }</span>
                </button>
            </td>
        }
    }
}

fn head_row(row: &HeadRow) -> Html {
    html! {
        <tr>
            { for row.left.iter().map(|name| html! { <th scope="col" rowspan={row.left_rows.to_string()} class="grid-left"><span>{ name }</span></th> }) }
            <th scope="row" class="grid-name">{ &row.name }</th>
            { for row.edges.iter().map(|edge| html! {
                <th scope="colgroup" colspan={edge.span.to_string()} class={edge_class(edge)}>{ edge_mark(edge) }</th>
            }) }
        </tr>
    }
}

fn edge_class(edge: &Edge) -> Classes {
    classes!("grid-edge", (edge.lost == Some(true)).then_some("is-lost"))
}

/// A header's content: its number, or the state of its voter.
fn edge_mark(edge: &Edge) -> Html {
    let Some(lost) = edge.lost else { return html! { &edge.name } };
    html! { <><span class="unseen">{ &edge.name }{ " " }</span>{ if lost { "lost" } else { "up" } }</> }
}

/// Moves the focus for a key, and returns the new cell's index.
fn move_focus(event: &KeyboardEvent, rows: &[GridRow], (row, column): (usize, usize)) -> Option<usize> {
    let last = |row: usize| rows[row].places.len().saturating_sub(1);
    let (row, column) = match event.key().as_str() {
        "ArrowRight" => (row, column + 1),
        "ArrowLeft" => (row, column.saturating_sub(1)),
        "ArrowDown" => ((row + 1).min(rows.len() - 1), column),
        "ArrowUp" => (row.saturating_sub(1), column),
        "Home" => (row, 0),
        "End" => (row, usize::MAX),
        _ => return None,
    };
    event.prevent_default();
    event.stop_propagation();
    let place = *rows[row].places.get(column.min(last(row)))?;
    dom::focus_id(&cell_id(place));
    Some(place)
}

fn cell_id(place: usize) -> String {
    format!("vote-cell-{place}")
}

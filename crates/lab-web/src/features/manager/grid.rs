//! A list of the Manager: rows that can be sorted, selected and asked for their menu.

use std::rc::Rc;

use lab_shell::windows_view::manager::{Item, Table};
use web_sys::Element;
use yew::prelude::*;

use super::menu::OpenMenu;
use super::sort::filter_and_sort;
use crate::widget::status::dot;
use crate::widget::windowed::Windowed;

/// The rows that Page Up and Page Down pass.
const PAGE: usize = 10;

#[derive(Properties, Clone, PartialEq)]
pub(super) struct GridProps {
    pub table: Rc<Table>,
    /// Only rows with all these words are shown.
    #[prop_or_default]
    pub words: String,
    /// Stands in place of the rows if there are none.
    pub empty: &'static str,
    pub selected: Option<Item>,
    pub onselect: Callback<Item>,
    pub onmenu: Callback<OpenMenu>,
}

#[component]
pub(super) fn Grid(props: &GridProps) -> Html {
    let order = use_state_eq(|| (0, false));
    let table = props.table.clone();
    let shown = use_memo((table.clone(), props.words.clone(), *order), |(table, words, order)| {
        filter_and_sort(&table.rows, words, *order)
    });
    if shown.is_empty() {
        return html! { <p class="manager-empty quiet">{ props.empty }</p> };
    }
    let at = shown.iter().position(|at| Some(&table.rows[*at].item) == props.selected.as_ref());
    let item_at = {
        let (table, shown) = (table.clone(), shown.clone());
        move |index: usize| table.rows[shown[index]].item.clone()
    };
    let onselect = props.onselect.reform(item_at.clone());
    let onmenu = props.onmenu.reform(move |(index, at)| OpenMenu { item: item_at(index), at });
    let cells = {
        let (table, shown) = (table.clone(), shown.clone());
        Callback::from(move |index: usize| {
            let row = &table.rows[shown[index]];
            let cell = |(column, text): (usize, &String)| match column {
                1 => {
                    html! { <span role="gridcell" class={classes!("status", row.mark.class())} title={text.clone()}>{ dot(row.mark) }{ text }</span> }
                }
                _ => html! { <span role="gridcell" title={text.clone()}>{ text }</span> },
            };
            row.cells.iter().enumerate().map(cell).collect::<Html>()
        })
    };
    let onsort = {
        let order = order.clone();
        Callback::from(move |column| order.set((column, *order == (column, false))))
    };
    let class = ["of-4", "of-5", "of-6"][table.columns.len() - 4];
    let rows = html! {
        <Windowed label={table.title} {class} columns={table.columns} count={shown.len()} {cells} selected={at} is_grid=true {onsort} order={*order} />
    };
    selectable(rows, shown.len(), at, onselect, Some(onmenu))
}

/// Lets the pointer and the keys select one of `count` rows. `onmenu` gets a row and a place in the window.
pub(super) fn selectable(
    rows: Html,
    count: usize,
    selected: Option<usize>,
    onselect: Callback<usize>,
    onmenu: Option<Callback<(usize, (i32, i32))>>,
) -> Html {
    let onclick = {
        let onselect = onselect.clone();
        Callback::from(move |event: MouseEvent| row_of(&event).into_iter().for_each(|it| onselect.emit(it)))
    };
    let oncontextmenu = {
        let (onselect, onmenu) = (onselect.clone(), onmenu.clone());
        Callback::from(move |event: MouseEvent| {
            let Some((index, onmenu)) = row_of(&event).or(selected).zip(onmenu.as_ref()) else { return };
            event.prevent_default();
            onselect.emit(index);
            let is_by_pointer = row_of(&event).is_some();
            onmenu.emit((
                index,
                if is_by_pointer { (event.client_x(), event.client_y()) } else { below_selected(&event) },
            ));
        })
    };
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let (last, next) = (count - 1, |step| selected.map_or(0, |at| at + step));
        let goal = match event.key().as_str() {
            _ if event.target_unchecked_into::<Element>().matches("button").unwrap_or(false) => return,
            "ArrowDown" => next(1),
            "PageDown" => next(PAGE),
            "ArrowUp" => next(0).saturating_sub(1),
            "PageUp" => next(0).saturating_sub(PAGE),
            "Home" => 0,
            "End" => last,
            "Enter" => {
                if let Some((index, onmenu)) = selected.zip(onmenu.as_ref()) {
                    onmenu.emit((index, below_selected(&event)));
                }
                next(0)
            }
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        onselect.emit(goal.min(last));
    });
    html! { <div class="manager-grid" {onclick} {oncontextmenu} {onkeydown}>{ rows }</div> }
}

/// The row under the pointer, counted from the first below the headings.
fn row_of(event: &MouseEvent) -> Option<usize> {
    let row = event.target_dyn_into::<Element>()?.closest("[aria-rowindex]").ok()??;
    row.get_attribute("aria-rowindex")?.parse::<usize>().ok()?.checked_sub(2)
}

fn below_selected(event: &Event) -> (i32, i32) {
    let grid = event.target_unchecked_into::<Element>();
    let place = grid.query_selector(".is-selected").ok().flatten().unwrap_or(grid).get_bounding_client_rect();
    (place.left() as i32 + 8, place.bottom() as i32)
}

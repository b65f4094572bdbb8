//! The table of Out-GridView: sorted by a click on a heading, filtered by words.

use std::cmp::Ordering;
use std::rc::Rc;

use lab_charts::Table;
use lab_text::csv;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::state::downloads;

/// The most rows drawn. Sorting, filtering and saving use all rows.
const MAX_ROWS: usize = 500;

#[derive(Properties, PartialEq)]
pub(super) struct GridProps {
    pub title: AttrValue,
    pub table: Rc<Table>,
}

#[derive(Clone, Copy, PartialEq)]
struct Order {
    column: usize,
    descends: bool,
}

#[component]
pub(super) fn Grid(GridProps { title, table }: &GridProps) -> Html {
    let (filter, order) = (use_state(String::new), use_state(|| None));
    let rows = filter_and_sort(table, &filter, *order);
    let save = {
        let (table, filter, order) = (table.clone(), filter.clone(), order.clone());
        Callback::from(move |_| save_csv(&table, &filter, *order))
    };
    let oninput = Callback::from(move |event: InputEvent| {
        filter.set(event.target_unchecked_into::<HtmlInputElement>().value());
    });
    html! {
        <>
            <div class="made-head">
                <strong>{ title }</strong>
                <span class="quiet" role="status">{ describe_row_count(rows.len(), table.rows.len()) }</span>
                <input type="text" class="field" placeholder="Filter" aria-label={format!("Filter {title}")} {oninput} />
                <button type="button" class="button" onclick={save}>{ "Save as CSV" }</button>
            </div>
            <div class="scroll-table" role="group" tabindex="0" aria-label={title}>
                <table class="table">
                    <thead><tr>{ for table.header.iter().enumerate().map(|(at, name)| render_heading(name, at, &order)) }</tr></thead>
                    <tbody>{ for rows.iter().take(MAX_ROWS).map(|cells| render_row(cells)) }</tbody>
                </table>
            </div>
        </>
    }
}

fn render_heading(name: &str, column: usize, order: &UseStateHandle<Option<Order>>) -> Html {
    let descends = order.filter(|it| it.column == column).map(|it| it.descends);
    let sort = descends.map(|descends| if descends { "descending" } else { "ascending" });
    let order = order.clone();
    let onclick = Callback::from(move |_| {
        let descends = *order == Some(Order { column, descends: false });
        order.set(Some(Order { column, descends }));
    });
    html! { <th scope="col" aria-sort={sort}><button type="button" class="row-name" {onclick}>{ name }</button></th> }
}

fn render_row(cells: &[String]) -> Html {
    html! { <tr>{ for cells.iter().map(|cell| html! { <td>{ cell.as_str() }</td> }) }</tr> }
}

fn describe_row_count(matching: usize, all: usize) -> String {
    let cut = if matching > MAX_ROWS { format!("; the first {MAX_ROWS} are shown") } else { String::new() };
    format!("{matching} of {all} {}{cut}", if all == 1 { "row" } else { "rows" })
}

fn save_csv(table: &Table, filter: &str, order: Option<Order>) {
    let rows: String = filter_and_sort(table, filter, order).into_iter().map(|row| csv_row(row)).collect();
    downloads::save("wolfpack-table-simulated.csv", "text/csv", &(csv::line(&table.header) + &rows));
}

/// A script's results can be signed numbers, which the guard against formulas would turn into text.
fn csv_row(cells: &[String]) -> String {
    let is_number = |text: &str| text.parse().is_ok_and(f64::is_finite);
    let cells = cells.iter().map(|text| if is_number(text) { text.clone() } else { csv::cell(text) });
    cells.collect::<Vec<_>>().join(",") + "\r\n"
}

/// The rows that hold every word of the filter, in order.
fn filter_and_sort<'a>(table: &'a Table, filter: &str, order: Option<Order>) -> Vec<&'a Vec<String>> {
    let filter = filter.to_lowercase();
    let holds = |row: &[String], word: &str| row.iter().any(|cell| cell.to_lowercase().contains(word));
    let mut rows: Vec<_> =
        table.rows.iter().filter(|row| filter.split_whitespace().all(|word| holds(row, word))).collect();
    if let Some(Order { column, descends }) = order {
        let cell = |row: &'a Vec<String>| row.get(column).map_or("", String::as_str);
        rows.sort_by(|a, b| {
            if descends { compare_cells(cell(b), cell(a)) } else { compare_cells(cell(a), cell(b)) }
        });
    }
    rows
}

/// Numbers sort by value, before text, which sorts case-insensitively.
fn compare_cells(a: &str, b: &str) -> Ordering {
    let number = |text: &str| text.parse().unwrap_or(f64::INFINITY);
    number(a).total_cmp(&number(b)).then_with(|| a.to_lowercase().cmp(&b.to_lowercase()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn csv_export_leaves_signed_numbers_unescaped() {
        let cells = ["-1", "-0.5", "+5", "-1+1", "-inf", "=1"].map(String::from);
        assert_eq!(csv_row(&cells), "-1,-0.5,+5,\"'-1+1\",\"'-inf\",\"'=1\"\r\n");
    }
}

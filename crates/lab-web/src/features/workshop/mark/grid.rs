//! Learners by lessons. The table is one stop for the Tab key, and the arrow keys move within it.

use lab_workshop::mark::{Cell, ClassTable, Learner, LessonSummary, Tally};
use yew::prelude::*;

use crate::platform::dom;

/// The index of a learner, and of a lesson.
pub(super) type Position = (usize, usize);

/// With more lessons, their titles stand upright.
const MOST_LEVEL_TITLES: usize = 11;

const TOTALS: [&str; 4] = ["Total", "Right answers", "Hints", "Solutions"];

pub(super) fn grid(
    table: &ClassTable<'_>,
    current: Position,
    oncurrent: &Callback<Position>,
    onopen: &Callback<Position>,
) -> Html {
    let last = (table.learners.len() - 1, table.lessons.len() - 1);
    let current = (current.0.min(last.0), current.1.min(last.1));
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if let Some(to) = position_of(&event).and_then(|from| position_after_key(from, &event.key(), last)) {
            event.prevent_default();
            dom::focus_id(&id_of(to));
        }
    });
    let (onfocusin, onclick) = (in_cell::<FocusEvent>(oncurrent), in_cell::<MouseEvent>(onopen));
    let line = |(row, learner): (usize, &Learner<'_>)| {
        let cells = learner.cells.iter().enumerate();
        html! {
            <tr>
                <th scope="row" title={learner.name.clone()}>{ &learner.name }</th>
                { for cells.map(|(column, it)| render_cell(it.as_ref(), &table.lessons[column], (row, column), current)) }
                { for format_totals(learner.total).map(|words| html! { <td class="class-total">{ words }</td> }) }
            </tr>
        }
    };
    let is_upright = table.lessons.len() > MOST_LEVEL_TITLES;
    html! {
        <>
            <div class={classes!("class-grid", is_upright.then_some("is-upright"))} {onkeydown} {onfocusin} {onclick}>
                <table aria-label="Marks">
                    <thead>
                        <tr>
                            <th scope="col">{ "Name" }</th>
                            { for table.lessons.iter().map(heading) }
                            { for TOTALS.map(|title| html! { <th scope="col" class="class-total">{ title }</th> }) }
                        </tr>
                    </thead>
                    <tbody>{ for table.learners.iter().enumerate().map(line) }</tbody>
                </table>
            </div>
            <p class="quiet small">{ format!("Select a mark to see its answers, hints and run. {} –: not handed in.", Cell::KEY) }</p>
        </>
    }
}

fn heading(LessonSummary { title, out_of, .. }: &LessonSummary) -> Html {
    html! {
        <th scope="col" title={title.clone()}>
            <span class="class-lesson">{ title }</span>
            <span class="class-most"><span class="class-of">{ "of " }</span>{ out_of.map_or_else(|| "?".to_owned(), |it| it.to_string()) }</span>
        </th>
    }
}

fn render_cell(cell: Option<&Cell<'_>>, lesson: &LessonSummary, at: Position, current: Position) -> Html {
    let (shown, shade, mut spoken) = match cell.and_then(|it| it.tally) {
        None if cell.is_none() => ("–".to_owned(), None, "not handed in".to_owned()),
        None => (String::new(), None, "no mark".to_owned()),
        Some(Tally { points, out_of, .. }) => {
            let most = if Some(out_of) == lesson.out_of { String::new() } else { format!("/{out_of}") };
            let shade = match points {
                _ if points == out_of => "is-full",
                0 => "is-zero",
                _ => "is-part",
            };
            (format!("{points}{most}"), Some(shade), format!("{points} of {out_of}"))
        }
    };
    let mut signs = String::new();
    for (sign, meaning) in cell.into_iter().flat_map(Cell::signs) {
        signs.push(sign);
        spoken.extend([", ", meaning]);
    }
    html! {
        <td>
            <button type="button" id={id_of(at)} class={shade} tabindex={if at == current { "0" } else { "-1" }} aria-haspopup="dialog">
                <span aria-hidden="true">{ shown }<small>{ signs }</small></span>
                <span class="unseen">{ spoken }</span>
            </button>
        </td>
    }
}

fn format_totals(total: Option<Tally>) -> [String; 4] {
    let Some(Tally { points, out_of, answers, right_answers, hints, solutions }) = total else {
        return Default::default();
    };
    [
        format!("{points} of {out_of}"),
        format!("{right_answers} of {answers}"),
        hints.to_string(),
        solutions.to_string(),
    ]
}

fn id_of((row, column): Position) -> String {
    format!("mark-{row}-{column}")
}

/// One listener serves a thousand cells.
fn in_cell<E: AsRef<Event> + 'static>(callback: &Callback<Position>) -> Callback<E> {
    let callback = callback.clone();
    Callback::from(move |event: E| position_of(event.as_ref()).into_iter().for_each(|at| callback.emit(at)))
}

fn position_of(event: &Event) -> Option<Position> {
    let id = event.target_dyn_into::<web_sys::Element>()?.closest("button").ok()??.id();
    let (row, column) = id.strip_prefix("mark-")?.split_once('-')?;
    row.parse().ok().zip(column.parse().ok())
}

fn position_after_key((row, column): Position, key: &str, last: Position) -> Option<Position> {
    Some(match key {
        "ArrowUp" => (row.saturating_sub(1), column),
        "ArrowDown" => (last.0.min(row + 1), column),
        "ArrowLeft" => (row, column.saturating_sub(1)),
        "ArrowRight" => (row, last.1.min(column + 1)),
        "Home" => (row, 0),
        "End" => (row, last.1),
        _ => return None,
    })
}

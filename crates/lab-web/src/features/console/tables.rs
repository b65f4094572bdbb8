//! Printed tables keep their look, and are tables to a screen reader.

use lab_shell::{TableLine, TablePart};
use yew::prelude::*;

use crate::state::console::{LineKind, OutputBlock};

/// More lines than this stay plain text, which is far quicker to lay out.
const MOST_LINES: usize = 300;

/// A printed line, and how it belongs to a table.
type Line<'a> = (&'a str, Option<&'a TableLine>);

pub(super) fn block(lines: &[String], tables: &[(usize, TableLine)]) -> Option<OutputBlock> {
    if tables.is_empty() || lines.len() > MOST_LINES {
        return None;
    }
    let mut all: Vec<Line<'_>> = lines.iter().map(|it| (it.as_str(), None)).collect();
    tables.iter().for_each(|(at, shape)| all[*at].1 = Some(shape));
    let part = |line: &Line<'_>| line.1.map(|it| it.part);
    let is_same_table = |one: &Line<'_>, next: &Line<'_>| match (part(one), part(next)) {
        (Some(one), Some(next)) => next != TablePart::Titles || one == next,
        _ => false,
    };
    let piece = |lines: &[Line<'_>]| match lines[0] {
        (text, None) => html! { { format!("{text}\n") } },
        _ => html! { <span role="table" aria-label="Output">{ for lines.iter().map(row) }</span> },
    };
    Some(OutputBlock {
        view: Some(all.chunk_by(is_same_table).map(piece).collect()),
        spoken: Some(Vec::from_iter(all.iter().filter_map(spoken)).join("\n")),
        ..OutputBlock::text(LineKind::Output, lines.join("\n"))
    })
}

fn row((text, shape): &Line<'_>) -> Html {
    let Some(shape) = shape.filter(|it| it.part != TablePart::Dashes) else {
        return html! { <span aria-hidden="true">{ format!("{text}\n") }</span> };
    };
    let role = if shape.part == TablePart::Titles { "columnheader" } else { "cell" };
    let cells = shape.cells(text).into_iter().map(|cell| html! { <span {role}>{ cell }</span> });
    html! { <><span role="row">{ for cells }</span><span aria-hidden="true">{ "\n" }</span></> }
}

fn spoken((text, shape): &Line<'_>) -> Option<String> {
    match shape {
        None => Some((*text).to_owned()),
        Some(shape) if shape.part == TablePart::Dashes => None,
        Some(shape) => Some(
            Vec::from_iter(shape.cells(text).into_iter().map(str::trim).filter(|it| !it.is_empty()))
                .join(", "),
        ),
    }
}

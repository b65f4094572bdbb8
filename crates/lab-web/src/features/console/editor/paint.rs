//! The lines in sight, with their numbers, colours and marks.

use std::ops::Range;

use lab_shell::highlight::Token;
use yew::prelude::*;

use super::marks::{Kind, Mark};

pub(super) type Tokens = [(Range<usize>, Token)];

/// The rest of a longer line has no colours, so that one line cannot fill the page with elements.
const MAX_TOKENS_IN_LINE: usize = 400;

/// The numbers and the text of the lines in a range, which counts from 0.
pub(super) fn rows(
    text: &str,
    tokens: &Tokens,
    marks: &[Mark],
    range: Range<usize>,
    caret_line: usize,
) -> (Html, Html) {
    let (mut numbers, mut rows, mut start) = (Vec::new(), Vec::new(), 0);
    for (at, line) in text.split('\n').enumerate().take(range.end) {
        if at >= range.start {
            let mark = marks.iter().find(|mark| mark.place.line == at + 1);
            let class = classes!(
                mark.map(|mark| class_of(mark.kind)),
                (at + 1 == caret_line).then_some("is-current")
            );
            numbers.push(html! { <div key={at} class={class.clone()}>{ at + 1 }</div> });
            rows.push(html! {
                <div key={at} {class}>
                    { highlight_line(text, start..start + line.len(), tokens) }
                    if let Some(mark) = mark { <span class="remark">{ remark(mark) }</span> }
                </div>
            });
        }
        start += line.len() + 1;
    }
    (numbers.into_iter().collect(), rows.into_iter().collect())
}

pub(super) fn class_of(kind: Kind) -> &'static str {
    match kind {
        Kind::Error => "has-error",
        Kind::Gap => "has-gap",
    }
}

/// A mark in one line of words.
pub(super) fn remark(mark: &Mark) -> String {
    let kind = match mark.kind {
        Kind::Error => "Error",
        Kind::Gap => "Gap",
    };
    format!("{kind}: {}", mark.message.replace('\n', " "))
}

fn highlight_line(text: &str, line: Range<usize>, tokens: &Tokens) -> Html {
    let first = tokens.partition_point(|(range, _)| range.end <= line.start);
    let inside = tokens[first..].iter().take_while(|(range, _)| range.start < line.end);
    let (mut pieces, mut done) = (Vec::new(), line.start);
    for (range, token) in inside.take(MAX_TOKENS_IN_LINE) {
        let (start, end) = (range.start.max(line.start), range.end.min(line.end));
        pieces.extend([
            html! { &text[done..start] },
            html! { <span class={token_class(*token)}>{ &text[start..end] }</span> },
        ]);
        done = end;
    }
    pieces.into_iter().chain([html! { &text[done..line.end] }]).collect()
}

/// The hues are those of `Write-Host`.
fn token_class(token: Token) -> &'static str {
    match token {
        Token::Comment => "ink-2",
        Token::String | Token::Number => "ink-3",
        Token::Command => "ink-4",
        Token::Keyword => "ink-5",
        Token::Variable => "ink-6",
        _ => "quiet",
    }
}

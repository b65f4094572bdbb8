//! What a script puts out, as blocks of the log. Errors and gaps lead to their line in the editor.

use std::rc::Rc;

use lab_charts::Table;
use lab_shell::{ErrorRecord, Gap, Item, Offer, Shell, Span};
use yew::prelude::*;

use super::colours::{ESCAPE, coloured};
use super::editor::marks::{Kind, Mark, Place};
use super::editor::{self, is_script};
use super::view::is_selecting;
use super::{file, grid, tables};
use crate::state::console::{LineKind, OutputBlock, Request, output_block};

/// The name under which the editor shows a script that was pasted into the prompt.
const PASTED: &str = "Pasted.ps1";
/// A loop may repeat an error without end.
const MAX_MARKS: usize = 200;

/// Finds the places of one run's errors and gaps, and collects them for the editor.
#[derive(Default)]
pub(super) struct Places {
    /// The name and text of the script that was started, and of those that it has called. Each is read once.
    started: Option<(Rc<str>, Rc<str>)>,
    called: Vec<(String, Rc<str>)>,
    marks: Vec<Mark>,
    runs_script: bool,
    /// How many items the run has put out.
    items: usize,
}

impl Places {
    pub(super) fn of(Request { text, part_of }: Request) -> Places {
        let runs_script = part_of.is_some() || text.split([' ', '\'', '"', ';']).any(is_script);
        let name = part_of.or_else(|| text.trim().contains('\n').then(|| PASTED.into()));
        Places { started: name.map(|name| (name.into(), text.into())), runs_script, ..Places::default() }
    }

    /// The marks that replace the editor's. A command that only looks around leaves those.
    pub(super) fn take_marks(&mut self) -> Option<Vec<Mark>> {
        (self.runs_script || !self.marks.is_empty()).then(|| std::mem::take(&mut self.marks))
    }

    pub(super) fn item(&mut self, item: &Item, shell: &Shell) -> OutputBlock {
        self.items += 1;
        if let Item::Error(error) = item {
            return self.error(error, shell);
        }
        let block = output_block(item);
        if !block.text.contains(ESCAPE) {
            let Item::Objects { lines, tables, .. } = item else { return block };
            return tables::block(lines, tables).unwrap_or(block);
        }
        let (text, view) = coloured(&block.text);
        OutputBlock { text, view: Some(view), ..block }
    }

    pub(super) fn error(&mut self, error: &ErrorRecord, shell: &Shell) -> OutputBlock {
        let block = output_block(&Item::Error(error.clone()));
        let Some(place) = self.mark(Kind::Error, &error.message, error.file(), error.span, shell) else {
            return block;
        };
        // The last line of an error names its place.
        let (words, last) = block.text.split_at(block.text.rfind("\n  ").map_or(0, |at| at + 3));
        OutputBlock { view: Some(render_source_link(&place, words, last)), ..block }
    }

    /// The list that closes a run. A gap that is all the output is only marked.
    pub(super) fn gaps(&mut self, gaps: &[Gap], shell: &Shell) -> Option<OutputBlock> {
        let summary = Gap::summary(gaps);
        let heading = summary.first()?.clone();
        let entry = |gap: &Gap| {
            let place = self.mark(Kind::Gap, gap.what(), gap.file(), gap.span(), shell);
            html! {
                <li>
                    if let Some(place) = place {
                        { render_source_link(&place, "", &format!("{}, line {}", place.script, place.line)) }{ ": " }
                    }
                    { gap.what() }{ " " }<span class="quiet">{ gap.hint().unwrap_or_default() }</span>
                </li>
            }
        };
        let view = html! { <div class="gaps"><strong>{ heading }</strong><ul>{ for gaps.iter().map(entry) }</ul></div> };
        (self.items > 1).then(|| OutputBlock {
            view: Some(view),
            ..OutputBlock::text(LineKind::Card, summary.join("\n"))
        })
    }

    fn mark(
        &mut self,
        kind: Kind,
        message: &str,
        file: Option<&str>,
        span: Option<Span>,
        shell: &Shell,
    ) -> Option<Place> {
        let (script, text) = match file {
            Some(path) => (path.rsplit('\\').next()?.into(), self.text_of(path, shell)?),
            None => self.started.clone()?,
        };
        let span = span?;
        // Finding a place reads the whole script, which is too much for each turn of a loop.
        let is_here = |it: &&Place| {
            it.script == script && (it.line, it.column) == (span.line as usize, span.column as usize)
        };
        let known = self.marks.iter().map(|mark| &mark.place).find(is_here).cloned();
        let place = known.or_else(|| Place::new(script, text, span))?;
        // The error about a gap is not a second finding.
        self.marks.retain(|mark| mark.place != place || mark.kind == Kind::Gap && mark.message != message);
        if self.marks.len() < MAX_MARKS {
            self.marks.push(Mark { kind, message: message.to_owned(), place: place.clone() });
        }
        Some(place)
    }

    fn text_of(&mut self, path: &str, shell: &Shell) -> Option<Rc<str>> {
        if !self.called.iter().any(|(known, _)| known == path) {
            self.called.push((path.to_owned(), shell.files().read(path).ok()?));
        }
        self.called.iter().find(|(known, _)| known == path).map(|(_, text)| text.clone())
    }
}

/// A click on any of it goes to the place. The button is for the keyboard.
fn render_source_link(place: &Place, before: &str, label: &str) -> Html {
    let place = place.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        if event.detail() == 0 || !is_selecting() {
            editor::show_place(&place);
        }
    });
    html! { <span class="to-place" {onclick}>{ before }<button type="button" title="Show this line in the editor">{ label }</button></span> }
}

pub(super) fn offer(offer: Offer) -> OutputBlock {
    let (text, view) = match offer {
        Offer::File { path, text } => {
            (format!("{path} is ready to save."), html! { <file::WrittenFile {path} {text} /> })
        }
        Offer::Grid { title, columns, rows } => {
            let table = Rc::new(Table { header: columns, rows });
            (format!("The table {title} is shown."), html! { <grid::Grid {title} {table} /> })
        }
    };
    OutputBlock { view: Some(view), ..OutputBlock::text(LineKind::Card, text) }
}

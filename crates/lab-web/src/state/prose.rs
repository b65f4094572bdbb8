//! Lesson text as HTML. The first use of a glossary term explains itself, and the bold name of a wizard opens it.

use lab_lessons::markup::{Block, Style, numbered_blocks, spans};
use yew::prelude::*;

use crate::state::object::ObjectRef;
use crate::state::wizards::{self, WizardRequest};
use crate::widget::command::command_text;
use crate::widget::glossary::{self, Term};
use crate::widget::term::term;

/// Draws the texts of one card.
#[derive(Default)]
pub(crate) struct Prose {
    explained: Vec<&'static str>,
}

impl Prose {
    pub(crate) fn text(&mut self, text: &str) -> Html {
        numbered_blocks(text).iter().map(|(block, first)| self.block(block, *first)).collect()
    }

    fn block(&mut self, block: &Block, first: Option<u8>) -> Html {
        match block {
            Block::Paragraph(words) => html! { <p>{ self.line(words) }</p> },
            Block::Code(lines) => html! { <pre>{ command_text(lines) }</pre> },
            Block::List(items, _) => {
                let items: Html = items.iter().map(|item| html! { <li>{ self.line(item) }</li> }).collect();
                if let Some(first) = first {
                    html! { <ol class="points" start={first.to_string()}>{ items }</ol> }
                } else {
                    html! { <ul class="points">{ items }</ul> }
                }
            }
        }
    }

    pub(crate) fn line(&mut self, text: &str) -> Html {
        let span = |(style, words): (Style, &str)| match style {
            Style::Plain => self.with_terms(words),
            Style::Code => html! { <code>{ command_text(words) }</code> },
            Style::Bold
                if let Some(wizard) =
                    wizards::all(None).find(|it| words.strip_suffix('…') == Some(it.title)) =>
            {
                let onclick = Callback::from(move |_: MouseEvent| open_wizard(wizard));
                html! { <button type="button" class="as-link" {onclick}>{ words }</button> }
            }
            Style::Bold => html! { <strong>{ words }</strong> },
        };
        spans(text).into_iter().map(span).collect()
    }

    fn with_terms(&mut self, words: &str) -> Html {
        let new = glossary::ALL.iter().filter(|it| !self.explained.contains(&it.word));
        let first = new
            .filter_map(|it| Some((place_of(it, words)?, it)))
            .min_by_key(|((from, to), _)| (*from, usize::MAX - to));
        let Some(((from, to), found)) = first else { return html! { words } };
        self.explained.push(found.word);
        // A term is a button, so the punctuation around it could wrap onto another line.
        let before = words[..from].trim_end_matches('(');
        let bracket = &words[before.len()..from];
        let rest = words[to..].trim_start_matches(['.', ',', ':', ';', '?', '!', ')']);
        let punctuation = &words[to..words.len() - rest.len()];
        let term = term(&format!("lesson {}", found.word), &words[from..to], found.definition);
        html! { <>{ before }<span class="lesson-term">{ bracket }{ term }{ punctuation }</span>{ self.with_terms(rest) }</> }
    }
}

/// The first whole-word occurrence of a term, including a plural s.
fn place_of(term: &Term, words: &str) -> Option<(usize, usize)> {
    // Some terms are also everyday words. A "network team" means people.
    let is_people = *term == glossary::TEAM && words.contains("network team");
    if is_people || [glossary::PASS.word, glossary::PARTITION.word].contains(&term.word) {
        return None;
    }
    let lower = words.to_ascii_lowercase();
    let mut places = lower
        .match_indices(&term.word.to_ascii_lowercase())
        .map(|(from, word)| (from, from + word.len()))
        .map(|(from, to)| (from, to + usize::from(lower[to..].starts_with('s'))))
        .collect::<Vec<_>>()
        .into_iter();
    places.find(|(from, to)| !lower[..*from].ends_with(is_in_word) && !lower[*to..].starts_with(is_in_word))
}

fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || "-“”".contains(letter)
}

/// Opens the wizard on the selected object, as the menu of wizards does.
fn open_wizard(wizard: WizardRequest) {
    let Some(page) = crate::state::page::current_page() else { return };
    let selected = page.ui.read(|ui| ui.selected.as_deref().and_then(ObjectRef::parse));
    let about = selected.filter(|object| page.lab.read(|lab| object.is_in(lab.session.world())));
    page.ui.write(|ui| ui.open_wizard(WizardRequest { about, ..wizard }));
}

//! The commands in a script's text, for a host that converts stored scripts.

use super::Parser;
use super::ast::{Command, Element, Expr};
use super::first_change::visit_commands;
use crate::lex::{Scanner, Span};

/// A command as it is written.
pub struct CommandCall<'s> {
    pub name: &'s str,
    /// From its name to its last argument or redirection.
    pub text: &'s str,
    /// The offset of its end in the script.
    pub end: usize,
    /// Whether it has a preceding pipeline stage.
    pub is_piped: bool,
    /// The name of each parameter, and the text of each value.
    words: Vec<(Option<&'s str>, Option<&'s str>)>,
    /// The offset of each of those words in the script.
    offsets: Vec<usize>,
}

impl<'s> CommandCall<'s> {
    fn new(script: &'s str, command: &Command, is_piped: bool) -> Option<Self> {
        let text_of = |span: Span| script.get(span.start as usize..span.end as usize);
        let value_of = |value: &Expr| Some(text_of(value.span)?.trim_matches(['\'', '"']));
        let word = |element: &Element| match element {
            Element::Parameter { span, value, .. } => (
                text_of(*span).map(|it| it.trim_start_matches(|c: char| !c.is_alphabetic())),
                value.as_ref().and_then(value_of),
            ),
            Element::Argument(value) => (None, value_of(value)),
            Element::Splat(_, span) => (None, text_of(*span)),
        };
        let offset = |element: &Element| match element {
            Element::Parameter { span, .. } | Element::Splat(_, span) => span.start as usize,
            Element::Argument(value) => value.span.start as usize,
        };
        Some(CommandCall {
            name: text_of(command.name.span)?,
            text: text_of(Span { end: command.end, ..command.name.span })?,
            end: command.end as usize,
            is_piped,
            words: command.elements.iter().map(word).collect(),
            offsets: command.elements.iter().map(offset).collect(),
        })
    }

    /// Whether it names this parameter, in full or shortened.
    pub fn has(&self, parameter: &str) -> bool {
        self.position_of(parameter).is_some()
    }

    /// The text that follows this parameter, without its quotes.
    pub fn value_of(&self, parameter: &str) -> Option<&'s str> {
        self.words[self.position_of(parameter)?..].iter().take(2).find_map(|(_, value)| *value)
    }

    /// The text right after its name, unless that is a parameter.
    pub fn first_argument(&self) -> Option<&'s str> {
        self.words.first().filter(|(name, _)| name.is_none())?.1
    }

    /// The offsets of the arguments that belong to no parameter by name.
    pub fn positional_arguments(&self, is_switch: &dyn Fn(&str) -> bool) -> Vec<usize> {
        let takes_next = |at: usize| matches!(self.words[at], (Some(name), None) if !is_switch(name));
        let is_splat =
            |at: usize| self.words[at].1.is_some_and(|it| it.starts_with('@') && !it.contains(['(', '{']));
        let is_free =
            |at: &usize| self.words[*at].0.is_none() && !is_splat(*at) && !(*at > 0 && takes_next(at - 1));
        (0..self.words.len()).filter(is_free).map(|at| self.offsets[at]).collect()
    }

    fn position_of(&self, parameter: &str) -> Option<usize> {
        let fits = |name: &str| parameter.get(..name.len()).is_some_and(|it| it.eq_ignore_ascii_case(name));
        self.words.iter().position(|(name, _)| name.is_some_and(fits))
    }
}

/// The commands of a script. One that cannot be parsed has none.
pub fn command_calls(script: &str) -> Vec<CommandCall<'_>> {
    let mut calls = Vec::new();
    if super::check_length(script).is_ok()
        && let Ok(block) = Parser::new(Scanner::new(script)).script(script)
    {
        visit_commands(&block, &mut |command, is_piped| {
            calls.extend(CommandCall::new(script, command, is_piped))
        });
    }
    calls
}

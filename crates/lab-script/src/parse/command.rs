//! A command, its arguments and its redirections.

use std::rc::Rc;

use super::ast::{Command, Element, Expr, ExprKind, Redirection};
use super::text::Pieces;
use super::{Parsed, Parser};
use crate::lex::{Mark, continues_line, ends_word, is_name, is_name_start};
use crate::value::number::parse_number;

/// Replaces typographic dashes in a command name.
pub(super) fn with_plain_dashes(name: &str) -> String {
    name.replace(['–', '—', '―'], "-")
}

impl Parser<'_> {
    pub(super) fn command(&mut self) -> Parsed<Command> {
        let is_dotted = self.is_at('.') && self.scan.peek_second().is_none_or(|c| ends_word(c) || c == '$');
        let name = self.command_name(is_dotted || self.is_at('&'))?;
        let (mut elements, mut redirections) = (Vec::new(), Vec::new());
        let (mut takes_parameters, mut end) = (true, self.scan.here().start);
        loop {
            while self.redirection(&mut redirections)? {
                end = self.scan.here().start;
            }
            if self.is_at_command_end() {
                // Spare room adds up in a script of many thousand lines.
                elements.shrink_to_fit();
                return Ok(Command { name, is_dotted, elements, redirections, end });
            }
            if takes_parameters && self.ahead(|it| it.scan.eat("--") && it.scan.peek().is_none_or(ends_word))
            {
                self.scan.eat("--");
                (takes_parameters, end) = (false, self.scan.here().start);
            } else {
                let element = self.element(takes_parameters)?;
                end = element.span_of_last_word().end;
                elements.push(element);
            }
        }
    }

    fn is_at_command_end(&self) -> bool {
        self.is_at_statement_end() || self.is_at('|') || self.is_at('&')
    }

    fn command_name(&mut self, has_operator: bool) -> Parsed<Expr> {
        if self.is_at_entity() {
            return Err(self.unexpected());
        }
        if has_operator {
            self.scan.bump();
            self.blanks()?;
        } else if self.is_at_command_end() {
            return Err(self.missing("An empty pipe element is not allowed."));
        }
        // In the place of a name PowerShell takes `<` for one, so the line fails only if it runs.
        let start = self.scan.mark();
        if self.scan.eat("<") {
            return Ok(self.expr(start, ExprKind::Literal("<".into())));
        }
        let mut name = self.single_argument()?;
        if let ExprKind::Bare { text, .. } = &name.kind {
            let is_inline = self.is_in_workflow && text.eq_ignore_ascii_case("InlineScript");
            name.kind =
                ExprKind::Literal(with_plain_dashes(if is_inline { "Invoke-Command" } else { text }).into());
        }
        Ok(name)
    }

    /// Skips blanks, and takes a redirection if one follows.
    pub(super) fn redirection(&mut self, into: &mut Vec<Redirection>) -> Parsed<bool> {
        self.blanks()?;
        let stream = match (self.scan.peek(), self.scan.peek_second()) {
            (Some('<'), _) => {
                return Err(self.syntax_error(
                    "RedirectionNotSupported",
                    "The '<' operator is reserved for future use.",
                ));
            }
            (Some('>'), Some('=')) => return Err(self.unexpected()),
            (Some('>'), _) => Some(1),
            (Some(c @ ('1'..='6' | '*')), Some('>')) => {
                self.scan.bump();
                c.to_digit(10).map(|digit| digit as u8)
            }
            _ => return Ok(false),
        };
        self.scan.bump();
        let appends = self.scan.eat(">");
        let mut file = None;
        if !self.scan.eat("&1") {
            self.blanks()?;
            if self.is_at_command_end() {
                return Err(self.syntax_error(
                    "MissingFileSpecification",
                    "Missing file specification after redirection operator.",
                ));
            }
            file = Some(self.single_argument()?);
        }
        into.push(Redirection { stream, file, appends });
        Ok(true)
    }

    fn element(&mut self, takes_parameters: bool) -> Parsed<Element> {
        let start = self.scan.mark();
        match (self.scan.peek(), self.scan.peek_second()) {
            (Some('-'), Some(c)) if takes_parameters && (is_name_start(c) || c == '?') => self.parameter(),
            (Some('@'), Some(c)) if is_name(c) => {
                Ok(Element::Splat(self.variable()?, self.scan.span_from(start)))
            }
            _ => self.with_commas(Self::single_argument).map(Element::Argument),
        }
    }

    fn parameter(&mut self) -> Parsed<Element> {
        let start = self.scan.mark();
        self.scan.bump();
        let name: Rc<str> = self.scan.eat_while(|c| is_name(c) || c == '-' || c == '?').into();
        let span = self.scan.span_from(start);
        if !self.scan.eat(":") {
            return Ok(Element::Parameter { name, span, value: None });
        }
        self.blanks()?;
        if self.is_at_command_end() {
            return Err(self.missing(&format!("Parameter -{name}: requires an argument.")));
        }
        Ok(Element::Parameter { name, span, value: Some(self.with_commas(Self::single_argument)?) })
    }

    pub(super) fn single_argument(&mut self) -> Parsed<Expr> {
        let start = self.scan.mark();
        self.nested(|parser| match (parser.scan.peek(), parser.scan.peek_second()) {
            (Some('$'), _) if parser.starts_expansion() => parser.variable_or_word(),
            (Some('@'), Some('(' | '{' | '\'' | '"')) | (Some('(' | '\'' | '"' | '{'), _) => {
                let base = parser.primary()?;
                parser.steps(base, false)
            }
            (c, _) if c.is_none_or(ends_word) => Err(parser.unexpected()),
            _ => parser.word(start, Pieces::default()),
        })
    }

    /// `$a.Name` is a value, and `$a\b` and `$a"b"` are text.
    fn variable_or_word(&mut self) -> Parsed<Expr> {
        let start = self.scan.mark();
        let base = self.primary()?;
        let whole = self.steps(base, false)?;
        let joins_quote =
            matches!(whole.kind, ExprKind::Variable(_)) && (self.is_at('"') || self.is_at('\''));
        if matches!(whole.kind, ExprKind::Postfix(..))
            || !joins_quote && self.scan.peek().is_none_or(ends_word)
            || continues_line(self.scan.rest())
        {
            return Ok(whole);
        }
        let mut pieces = Pieces::default();
        pieces.push_value(whole);
        self.word(start, pieces)
    }

    /// The rest of a bare word; variables in it are expanded.
    fn word(&mut self, start: Mark, mut pieces: Pieces) -> Parsed<Expr> {
        loop {
            match self.scan.peek() {
                Some('"' | '\'') => self.quoted(&mut pieces)?,
                Some(c) if !ends_word(c) && !continues_line(self.scan.rest()) => {
                    self.piece(&mut pieces, true)?
                }
                _ => break,
            }
        }
        let written = self.scan.text_from(start);
        let kind = match pieces.plain() {
            // Among arguments PowerShell takes a signed number as text, which a parameter may still convert.
            Some(text) if written.starts_with(['-', '+']) => {
                ExprKind::Bare { text: text.into(), number: None }
            }
            Some(text) => ExprKind::Bare { text: text.into(), number: parse_number(written) },
            None => pieces.into_kind(),
        };
        Ok(self.expr(start, kind))
    }
}

//! Text to tree. The parser looks ahead over a word or over blanks, but never reads anything nested twice, so its
//! work is linear in the length of the text.

pub(crate) mod ast;
mod calls;
mod class;
mod command;
mod control;
mod definitions;
mod expression;
mod first_change;
mod function;
mod literal;
mod operator;
mod pasted;
mod recognize;
mod statement;
mod syntax_error;
#[cfg(test)]
mod tests;
mod text;
mod workflow;

use std::collections::VecDeque;
use std::rc::Rc;

#[doc(hidden)]
pub use pasted::without_prompts;

use crate::error::{ErrorRecord, INCOMPLETE};
use crate::lex::{Blank, Mark, Scanner, Span, ends_word, is_name};
pub use ast::ScriptBlock;
use ast::{Attribute, Expr, ExprKind};
pub use calls::{CommandCall, command_calls};
pub use first_change::first_change;
pub(crate) use literal::{scoped, using_scope};
pub(crate) use operator::operator_by_word;
pub use syntax_error::hint_for_command;
use syntax_error::syntax;

/// Longest script text accepted, bytes: an exported run with tens of thousands of commands is one.
pub(crate) const MAX_SOURCE_BYTES: usize = 4 << 20;
/// How deep statements and expressions may nest. Tested on a small stack.
const MAX_NESTING: u32 = 3 * MAX_BRACKETS + 20;

/// How many brackets and braces may be open at once. Each takes up to three levels of the parser.
const MAX_BRACKETS: u32 = 100;

/// The error is boxed to keep the frames of the recursion small.
type Parsed<T> = Result<T, Box<ErrorRecord>>;

/// Parses a script, leaving out the prompts of a pasted transcript.
pub fn parse_script(source: &str) -> Result<ScriptBlock, ErrorRecord> {
    parse_with_commands(source, crate::cmdlet::built_in(), &|_| false)
}

/// The same for a console with these cmdlets, and with the other commands for which `is_own` is true.
pub(crate) fn parse_with_commands(
    source: &str,
    cmdlets: &[&'static crate::cmdlet::Cmdlet],
    is_own: &dyn Fn(&str) -> bool,
) -> Result<ScriptBlock, ErrorRecord> {
    check_length(source)?;
    let source = without_prompts(source, cmdlets, is_own);
    Parser::new(Scanner::new(&source)).script(&source).map_err(|error| *error)
}

/// Parses a script in which curly quotes are ordinary characters.
pub fn parse_with_plain_quotes(source: &str) -> Result<ScriptBlock, ErrorRecord> {
    check_length(source)?;
    Parser::new(Scanner::with_plain_quotes(source)).script(source).map_err(|error| *error)
}

fn check_length(source: &str) -> Result<(), ErrorRecord> {
    if source.len() <= MAX_SOURCE_BYTES {
        return Ok(());
    }
    let message = format!("The script is longer than {MAX_SOURCE_BYTES} bytes.");
    Err(*syntax("ScriptTooLong", Scanner::new(source).here(), &message))
}

struct Parser<'s> {
    /// How many quoted strings are open.
    open_strings: u32,
    scan: Scanner<'s>,
    source: Rc<ast::Source>,
    depth: u32,
    /// The brackets and braces that are open.
    brackets: u32,
    /// The bytes of source that script blocks have kept; nested ones each keep their own.
    kept_bytes: usize,
    /// Attributes that turned out to belong to what comes next, each with its end.
    read_ahead: VecDeque<(Attribute, Mark)>,
    is_in_workflow: bool,
}

impl<'s> Parser<'s> {
    fn new(scan: Scanner<'s>) -> Self {
        Parser {
            open_strings: 0,
            scan,
            source: Rc::default(),
            depth: 0,
            brackets: 0,
            kept_bytes: 0,
            read_ahead: VecDeque::new(),
            is_in_workflow: false,
        }
    }

    fn script(&mut self, source: &str) -> Parsed<ScriptBlock> {
        self.source = ast::Source::new(source);
        let script = self.body()?;
        if self.scan.at_end() { Ok(script) } else { Err(self.unexpected()) }
    }

    /// Runs a part one level deeper.
    fn nested<T>(&mut self, part: impl FnOnce(&mut Self) -> Parsed<T>) -> Parsed<T> {
        if self.depth >= MAX_NESTING {
            return Err(self.too_deep());
        }
        self.depth += 1;
        let result = part(self);
        self.depth -= 1;
        result
    }

    fn too_deep(&self) -> Box<ErrorRecord> {
        self.syntax_error(
            "NestingTooDeep",
            "Statements and expressions are nested more deeply than this console supports.",
        )
    }

    /// Runs `part` without consuming any input.
    fn ahead<T>(&mut self, part: impl FnOnce(&mut Self) -> T) -> T {
        let start = self.scan.mark();
        let found = part(self);
        self.scan.reset(start);
        found
    }

    /// Skips blanks on this line.
    fn blanks(&mut self) -> Parsed<()> {
        self.skip(false)
    }

    /// Skips blanks and line ends.
    fn lines(&mut self) -> Parsed<()> {
        self.skip(true)
    }

    fn skip(&mut self, lines: bool) -> Parsed<()> {
        match self.scan.skip_blanks(lines) {
            Blank::Reached => Ok(()),
            Blank::OpenComment => {
                Err(self.missing("The terminator '#>' is missing from the multiline comment."))
            }
        }
    }

    /// Skips what separates statements or entries, and returns whether there is another.
    fn skip_separators(&mut self) -> Parsed<bool> {
        while self.take(";")? {}
        self.lines()?;
        Ok(!matches!(self.scan.peek(), None | Some(')' | '}')))
    }

    fn is_at(&self, c: char) -> bool {
        self.scan.peek() == Some(c)
    }

    fn is_at_statement_end(&self) -> bool {
        matches!(self.scan.peek(), None | Some('\n' | ';' | ')' | '}'))
    }

    /// Takes a token if it comes next, on whichever line.
    fn take(&mut self, sign: &str) -> Parsed<bool> {
        let before = self.scan.mark();
        self.lines()?;
        let found = self.scan.eat(sign);
        if !found {
            self.scan.reset(before);
        }
        Ok(found)
    }

    /// Takes a keyword if it comes next, on whichever line.
    fn take_keyword(&mut self, keyword: &str) -> Parsed<bool> {
        let before = self.scan.mark();
        self.lines()?;
        let found = self.keyword().eq_ignore_ascii_case(keyword);
        if !found {
            self.scan.reset(before);
        }
        Ok(found)
    }

    /// Reads a keyword. Returns an empty string if the name is only the start of a word such as
    /// `ForEach-Object`.
    fn keyword(&mut self) -> &'s str {
        let word = self.scan.eat_while(is_name);
        if self.scan.peek().is_none_or(|c| ends_word(c) || "[$@#`".contains(c)) { word } else { "" }
    }

    /// Consumes a required token and returns its span.
    fn expect(&mut self, sign: &str, message: &str) -> Parsed<Span> {
        self.lines()?;
        let place = self.scan.here();
        if !self.scan.eat(sign) {
            return Err(self.missing(message));
        }
        if matches!(sign, "(" | "{") {
            self.open()?;
        }
        Ok(place)
    }

    /// Counts a bracket until `close` takes its partner, and returns the present place.
    fn open(&mut self) -> Parsed<Span> {
        self.brackets += 1;
        if self.brackets > MAX_BRACKETS { Err(self.too_deep()) } else { Ok(self.scan.here()) }
    }

    /// Takes a closing token. If the text ends first, the error points at the opening one.
    fn close(&mut self, sign: &str, opened: Span, message: &str) -> Parsed<()> {
        self.lines()?;
        match self.scan.peek() {
            _ if self.scan.eat(sign) => {
                self.brackets -= 1;
                Ok(())
            }
            None => Err(syntax(INCOMPLETE, opened, message)),
            Some(_) => {
                let mut error = self.missing(message);
                error.hint.get_or_insert_with(|| {
                    format!("It was opened in line {}, column {}.", opened.line, opened.column)
                });
                Err(error)
            }
        }
    }

    fn close_brace(&mut self, opened: Span) -> Parsed<()> {
        self.close("}", opened, "Missing closing '}' in statement block or type definition.")
    }

    /// `(a, b)`, with any number of items.
    fn in_parentheses(&mut self, what: &str, item: &mut dyn FnMut(&mut Self) -> Parsed<()>) -> Parsed<()> {
        let opened = self.expect("(", &format!("Missing '(' in {what}."))?;
        self.lines()?;
        let mut has_more = !self.is_at_statement_end();
        while has_more {
            self.lines()?;
            if self.is_at_statement_end() {
                return Err(self.missing("Missing expression after ','."));
            }
            item(self)?;
            has_more = self.take(",")?;
        }
        self.close(")", opened, &format!("Missing ')' in {what}."))
    }

    /// The expression that reaches from a mark to here.
    fn expr(&self, start: Mark, kind: ExprKind) -> Expr {
        Expr { kind, span: self.scan.span_from(start) }
    }
}

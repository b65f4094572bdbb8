//! Syntax errors and their hints.

use super::{Parser, operator_by_word};
use crate::error::{ErrorRecord, INCOMPLETE};
use crate::lex::Span;

/// Operators from other languages with their PowerShell equivalents, longest first.
const FOREIGN: &[(&str, &str)] = &[
    ("==", "-eq"),
    ("!=", "-ne"),
    (">=", "-ge"),
    ("<=", "-le"),
    (">", "-gt"),
    ("<", "-lt"),
    ("&&", "-and"),
    ("||", "-or"),
];

/// HTML entities, as pasted from a web page's source.
const ENTITIES: &[(&str, &str)] = &[
    ("&quot;", "\""),
    ("&#39;", "'"),
    ("&apos;", "'"),
    ("&gt;", ">"),
    ("&lt;", "<"),
    ("&amp;", "&"),
    ("&nbsp;", "a blank"),
];

/// A hint for a typo that PowerShell reads as the name of a command, such as the second `=` of `$a == 5`.
pub fn hint_for_command(name: &str) -> Option<String> {
    let lower = name.to_ascii_lowercase();
    Some(match lower.as_str() {
        "else" | "elseif" => format!("'{lower}' must follow the closing brace of an if statement."),
        "catch" | "finally" => format!("'{lower}' must follow the closing brace of a try statement."),
        "if" | "switch" | "try" | "while" | "throw" => {
            "To use a statement as a value, write $( ) around it.".into()
        }
        "until" => "'until' must follow the closing brace of a do loop.".into(),
        "param" => "param( ) must come first in a script or function.".into(),
        "begin" | "process" | "end" => {
            "Where there are begin, process and end blocks, all statements must be inside them.".into()
        }
        "true" | "false" | "null" => format!("The value is written ${lower}."),
        _ if name.starts_with('=') => "Use -eq instead of ==.".into(),
        _ if name.starts_with('!') => format!("To negate a command, write !({} …).", &name[1..]),
        _ if name.starts_with("//") => "A comment starts with #.".into(),
        _ if name.starts_with(|c: char| c.is_ascii_digit()) => needs_quotes(name),
        _ => match operator_by_word(name.strip_prefix('-')?) {
            Some(_) => format!("{name} needs a value in front of it, on the same line."),
            None => {
                "To continue a command, end the previous line with a backtick, with no space after it.".into()
            }
        },
    })
}

pub(super) fn needs_quotes(text: &str) -> String {
    format!("A duration or a rate in an expression needs quotes: '{text}'.")
}

pub(super) fn syntax(id: &'static str, span: Span, message: &str) -> Box<ErrorRecord> {
    Box::new(ErrorRecord::syntax(id, span, message))
}

impl Parser<'_> {
    /// A syntax error here that more input cannot fix.
    pub(super) fn syntax_error(&self, id: &'static str, message: &str) -> Box<ErrorRecord> {
        self.with_hint(syntax(id, self.scan.here(), message))
    }

    /// Something is missing here. At the end of the text another line may bring it.
    pub(super) fn missing(&self, message: &str) -> Box<ErrorRecord> {
        self.syntax_error(if self.scan.at_end() { INCOMPLETE } else { "UnexpectedToken" }, message)
    }

    pub(super) fn missing_value(&self, operator: &str) -> Box<ErrorRecord> {
        self.missing(&format!("You must provide a value expression following the '{operator}' operator."))
    }

    pub(super) fn unexpected(&self) -> Box<ErrorRecord> {
        const SIGNS: [char; 7] = [';', '|', '(', ')', '{', '}', ','];
        let word: String = self.scan.rest().chars().take_while(|c| !c.is_whitespace()).take(40).collect();
        match &word[..word.find(SIGNS).map_or(word.len(), |at| at.max(1))] {
            "" => self.missing("An expression was expected."),
            token => self.missing(&format!("Unexpected token '{token}' in expression or statement.")),
        }
    }

    pub(super) fn is_at_entity(&self) -> bool {
        ENTITIES.iter().any(|(sign, _)| self.scan.starts_with(sign))
    }

    /// Adds a hint if the token here comes from HTML or another language.
    pub(super) fn with_hint(&self, mut error: Box<ErrorRecord>) -> Box<ErrorRecord> {
        let is_here = |(sign, _): &&(&str, &str)| self.scan.starts_with(sign);
        if let Some((sign, means)) = ENTITIES.iter().find(is_here) {
            error.hint = Some(format!(
                "{sign} is the HTML code for {means}. Copy the text as the web page displays it."
            ));
        } else if let Some((sign, word)) = FOREIGN.iter().find(is_here) {
            error.hint = Some(format!("Instead of {sign}, PowerShell uses {word}."));
        }
        error
    }
}

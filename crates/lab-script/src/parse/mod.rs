//! Text to tree.

pub(crate) mod ast;

use crate::error::ErrorRecord;
use crate::lex::Span;
use crate::ops::BinaryOp;
pub use ast::ScriptBlock;

/// Parses a script, leaving out the prompts of a pasted transcript.
pub fn parse_script(source: &str) -> Result<ScriptBlock, ErrorRecord> {
    todo!()
}
/// Parses a script in which curly quotes are ordinary characters.
pub fn parse_with_plain_quotes(source: &str) -> Result<ScriptBlock, ErrorRecord> {
    todo!()
}
/// The operator with this word, without its dash.
pub(crate) fn operator_by_word(word: &str) -> Option<BinaryOp> {
    todo!()
}
/// The first place where a script may change more than variables: an assignment to a property or item, a command
/// that is computed, or one for whose name `changes` is true and that the script does not define.
pub fn first_change(script: &ScriptBlock, changes: &dyn Fn(&str) -> bool) -> Option<Span> {
    todo!()
}

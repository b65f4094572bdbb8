//! Pasted console transcripts, which have prompts before the commands and output below them.
//!
//! Prompts and output are replaced by spaces, so that source positions stay the same.

use std::borrow::Cow;

use super::Parser;
use super::recognize::Commands;
use crate::cmdlet::Cmdlet;
use crate::lex::Scanner;

const LINE_ENDS: [char; 2] = ['\n', '\r'];

/// The text without prompts and without what was printed between them.
pub fn without_prompts<'t>(
    text: &'t str,
    cmdlets: &[&'static Cmdlet],
    is_own: &dyn Fn(&str) -> bool,
) -> Cow<'t, str> {
    let mut lines = text.split_inclusive(LINE_ENDS).peekable();
    let has_no_prompt = |line: &&str| strip_prompt(line).is_none();
    let head = &text[..std::iter::from_fn(|| lines.next_if(has_no_prompt)).map(str::len).sum()];
    // A prompt inside a comment or a string, as in the help of a function, belongs to the script.
    if lines.peek().is_none()
        || Parser::new(Scanner::new(head)).script("").is_err_and(|error| error.wants_more())
    {
        return Cow::Borrowed(text);
    }
    let known = Commands::of(text, cmdlets, is_own);
    let mut commands = head.to_string();
    while let Some(first) = lines.next() {
        let mut exchange = String::new();
        append_tail(&mut exchange, first, strip_prompt(first).unwrap_or(first));
        while let Some(line) = lines.next_if(has_no_prompt) {
            append_tail(&mut exchange, line, strip_continuation_prompt(line));
        }
        let (command, answer) = exchange.split_at(command_length(&exchange));
        commands.push_str(command);
        append_commands(&mut commands, answer, &known);
    }
    Cow::Owned(commands)
}

/// Adds what follows a command: further commands, each with all its lines, and blanks for output.
fn append_commands(text: &mut String, mut rest: &str, known: &Commands<'_>) {
    let mut is_in_table = false;
    while let Some(line) = rest.split_inclusive(LINE_ENDS).next() {
        let words = line.trim();
        // The second half of a Windows line end is no blank line.
        let is_blank = words.is_empty() && !(line == "\n" && text.ends_with('\r'));
        is_in_table = words.starts_with("--") || is_in_table && !is_blank;
        let length = if known.starts_command(words, is_in_table) {
            let command = &rest[..command_length(rest).max(line.len())];
            text.push_str(command);
            command.len()
        } else {
            append_tail(text, line, line_end(line));
            line.len()
        };
        rest = &rest[length..];
    }
}

/// Adds the tail of a line, with blanks for the rest.
fn append_tail(text: &mut String, line: &str, tail: &str) {
    text.extend(std::iter::repeat_n(' ', line.len() - tail.len()));
    text.push_str(tail);
}

/// The text after the prompt of a line, if it has one: `PS>`, `PS C:\> `, `[N1]: PS C:\Users> `.
fn strip_prompt(line: &str) -> Option<&str> {
    let line = line.trim_start();
    let local = match line.strip_prefix('[').and_then(|rest| rest.split_once("]: ")) {
        Some((_, rest)) => rest,
        None => line,
    };
    let (folder, typed) = local.strip_prefix("PS")?.split_once('>')?;
    let is_folder = folder.is_empty() || folder.starts_with(' ') && folder.contains([':', '\\', '/', '~']);
    is_folder.then(|| typed.trim_start_matches('>'))
}

/// The bytes up to the first line end at which a console would have run the command.
fn command_length(text: &str) -> usize {
    let mut parser = Parser::new(Scanner::new(text));
    while parser.blanks().is_ok() && !matches!(parser.scan.peek(), None | Some('\n')) {
        if !parser.scan.eat(";") && parser.statement().is_err() {
            break;
        }
    }
    parser.scan.eat_while(|c| c != '\n');
    text.len() - parser.scan.rest().len()
}

/// A further line of a command, without the `>>` that a console puts before it.
fn strip_continuation_prompt(line: &str) -> &str {
    line.trim_start().strip_prefix(">>").unwrap_or(line)
}

fn line_end(line: &str) -> &str {
    &line[line.trim_end_matches(['\n', '\r']).len()..]
}

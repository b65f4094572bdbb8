//! `ConvertTo-Json`: one value, one on each line, or several between prompts.

use std::borrow::Cow;

use serde_json::value::RawValue;

use super::tree::{DEPTH_MAX, Tree};
use super::{CELLS_MAX, ENDS_EARLY, ParsedFile, TOO_DEEP, console, offset};

/// Returns whether the text holds nothing else.
pub(super) fn read(text: &str, parsed: &mut ParsedFile) -> bool {
    let (mut rest, mut is_all, mut hint) = (text.trim_start(), true, String::new());
    while !rest.is_empty() {
        let mut length = rest.find('\n').unwrap_or(rest.len());
        if begins_value(rest) {
            match first_value(rest) {
                Some(Ok(raw)) => {
                    length = raw.get().len();
                    let mut cursor =
                        Cursor { text, at: offset(text, rest), room: CELLS_MAX, too_deep_at: None };
                    cursor.tree(0).flatten("json", &hint, parsed);
                    cursor.too_deep_at.into_iter().for_each(|at| parsed.report_limit(at, TOO_DEEP));
                    if cursor.room == 0 {
                        let why = "reading stops after a million values; export with a smaller -Depth";
                        parsed.leave_out(offset(text, rest), why);
                    }
                }
                Some(Err(error)) => {
                    let line = rest.lines().take(error.line()).last().unwrap_or(rest);
                    let why = format!(
                        "the JSON is broken at column {}; export it again with ConvertTo-Json",
                        error.column()
                    );
                    parsed.leave_out(offset(text, line), if error.is_eof() { ENDS_EARLY } else { &why });
                    parsed.is_broken = true;
                    break;
                }
                None => break,
            }
        } else {
            is_all = false;
            hint = console::command(&rest[..length]).unwrap_or(hint);
        }
        rest = rest[length..].trim_start();
    }
    if is_all {
        parsed.form = "json";
    }
    is_all
}

/// Prompts of remote sessions and lists in tables begin with brackets too.
fn begins_value(text: &str) -> bool {
    text.strip_prefix(['[', '{'])
        .is_some_and(|inner| inner.trim_start().starts_with(['"', '{', '[', '\'', '/']))
}

/// Walks JSON that `serde_json` has found valid. That library tells where a value is only by reading the text again
/// for each level.
struct Cursor<'a> {
    text: &'a str,
    at: usize,
    /// The number of values that may still be read.
    room: usize,
    /// The first value that was skipped for its depth.
    too_deep_at: Option<usize>,
}

impl<'a> Cursor<'a> {
    fn tree(&mut self, depth: usize) -> Tree<'a> {
        let first = self.peek();
        let mut tree = Tree { at: self.at, ..Tree::default() };
        match first {
            _ if depth == DEPTH_MAX => {
                self.too_deep_at.get_or_insert(self.at);
                self.skip_value();
            }
            b'{' => {
                tree.properties = self.children(true, depth);
                // The order of a hashtable's keys is arbitrary.
                tree.properties.sort_by(|one, other| one.name.cmp(&other.name));
            }
            b'[' => tree.members = self.children(false, depth),
            b'"' => tree.text = self.string(),
            b'n' => self.at += "null".len(),
            _ => {
                tree.text = self.take_while(|byte| byte > b' ' && !matches!(byte, b',' | b']' | b'}')).into()
            }
        }
        tree
    }

    fn children(&mut self, are_named: bool, depth: usize) -> Vec<Tree<'a>> {
        let mut children = Vec::new();
        self.at += 1;
        while self.room > 0 {
            if matches!(self.peek(), b']' | b'}') {
                self.at += 1;
                break;
            }
            let name = if are_named { self.string() } else { Cow::default() };
            if name == "Events" {
                self.skip_value();
            } else {
                self.room -= 1;
                children.push(Tree { name, ..self.tree(depth + 1) });
            }
        }
        children.shrink_to_fit();
        children
    }

    fn string(&mut self) -> Cow<'a, str> {
        let rest = &self.text[self.at..];
        match memchr::memchr2(b'"', b'\\', &rest.as_bytes()[1..]) {
            Some(length) if rest.as_bytes()[length + 1] == b'"' => {
                self.at += length + 2;
                rest[1..=length].into()
            }
            _ => {
                let start = self.at;
                self.skip_value();
                Cow::Owned(serde_json::from_str(&self.text[start..self.at]).unwrap_or_default())
            }
        }
    }

    fn skip_value(&mut self) {
        self.peek();
        let raw = first_value(&self.text[self.at..]).and_then(Result::ok);
        self.at += raw.expect("a part of valid JSON is valid").get().len();
    }

    /// Moves to the next value or closing bracket.
    fn peek(&mut self) -> u8 {
        self.take_while(|byte| byte <= b' ' || matches!(byte, b',' | b':'));
        self.text.as_bytes()[self.at]
    }

    fn take_while(&mut self, fits: impl Fn(u8) -> bool) -> &'a str {
        let start = self.at;
        self.at += self.text.as_bytes()[start..].iter().take_while(|byte| fits(**byte)).count();
        &self.text[start..self.at]
    }
}

fn first_value(text: &str) -> Option<serde_json::Result<&RawValue>> {
    serde_json::Deserializer::from_str(text).into_iter().next()
}

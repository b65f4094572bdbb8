//! Regular expressions in .NET's dialect, without balancing and conditional groups and RightToLeft.

mod class;
mod machine;
mod objects;
mod set;
mod syntax;

use std::ops::Range;
use std::rc::Rc;

pub(super) use class::{MATCH, OPTIONS, REGEX};
use machine::{Match, Program};

use super::append;
use crate::meter::Meter;
use crate::ops::Case;
use crate::{Category, ErrorRecord, Value};

const IGNORE_CASE: i64 = 1;
const MULTILINE: i64 = 2;
const EXPLICIT_CAPTURE: i64 = 4;
const SINGLELINE: i64 = 16;
const IGNORE_SPACE: i64 = 32;
const RIGHT_TO_LEFT: i64 = 64;
const MAX_PATTERN_BYTES: usize = 1 << 16;
const PARSE_EXCEPTION: &str = "System.Text.RegularExpressions.RegexParseException";

/// A compiled pattern. Cloning is cheap.
#[derive(Clone)]
pub(crate) struct Regex {
    pattern: Rc<str>,
    options: i64,
    program: Rc<Program>,
}

impl Regex {
    pub(crate) fn new(pattern: &str, options: i64, meter: &mut Meter) -> Result<Regex, ErrorRecord> {
        let invalid = |(offset, why): (usize, String)| {
            let message = format!("Invalid pattern '{pattern}' at offset {offset}. {why}");
            let error = ErrorRecord::mistake(Category::InvalidArgument, "InvalidRegularExpression", message)
                .exception(PARSE_EXCEPTION);
            // Such a reason is a limit of the console, not a mistake in the pattern.
            match why.contains("his console") {
                true => error.lacking(["The lab cannot read a pattern. ", &why].concat()),
                false => error.hint("To search for literal text, use [regex]::Escape('…')."),
            }
        };
        meter.charge(pattern.len() as u64 / 4)?;
        if pattern.len() > MAX_PATTERN_BYTES {
            return Err(invalid((0, "It is too long for this console.".into())));
        }
        if options & RIGHT_TO_LEFT != 0 {
            return Err(invalid((0, "This console does not search from right to left.".into())));
        }
        let (tree, names) = syntax::parse(pattern, options).map_err(invalid)?;
        let mut program = Program::default();
        let compiled = program.compile(&tree, names);
        meter.charge(program.nodes as u64 / 8)?;
        compiled.map_err(|why| invalid((pattern.len(), why)))?;
        Ok(Regex { pattern: pattern.into(), options, program: Rc::new(program) })
    }

    /// The pattern of an operator. A `[regex]` keeps its own options.
    pub(crate) fn of(pattern: &Value, case: Case, meter: &mut Meter) -> Result<Regex, ErrorRecord> {
        match pattern.native::<Regex>() {
            Some(regex) => Ok(regex.clone()),
            None => Regex::new(&pattern.to_string(), case_option(case), meter),
        }
    }

    /// The first `most` matches.
    pub(crate) fn find(&self, text: &str, most: usize, meter: &mut Meter) -> Result<Vec<Match>, ErrorRecord> {
        self.program.find(text, 0, most, meter)
    }

    /// The last capture of each group.
    fn groups(&self, found: &Match) -> Vec<Option<Range<usize>>> {
        let mut groups = vec![None; self.program.names.len()];
        for (group, range) in &found.captures {
            groups[*group] = Some(range.clone());
        }
        groups[0] = Some(found.whole.clone());
        groups
    }

    pub(crate) fn replace(
        &self,
        text: &str,
        with: &str,
        most: usize,
        meter: &mut Meter,
    ) -> Result<Value, ErrorRecord> {
        let (mut out, mut done) = (String::new(), 0);
        for found in self.find(text, most, meter)? {
            meter.text(with.len())?;
            append(&mut out, &text[done..found.whole.start], meter)?;
            let (groups, mut rest) = (self.groups(&found), with);
            while let Some((plain, after)) = rest.split_once('$') {
                let (piece, used) = self.substitute(after, text, &groups).unwrap_or(("$", 0));
                append(&mut out, plain, meter)?;
                append(&mut out, piece, meter)?;
                rest = &after[used..];
            }
            append(&mut out, rest, meter)?;
            done = found.whole.end;
        }
        append(&mut out, &text[done..], meter)?;
        Ok(out.into())
    }

    /// What the code after a `$` stands for, and how long the code is.
    fn substitute<'t>(
        &self,
        code: &str,
        text: &'t str,
        groups: &[Option<Range<usize>>],
    ) -> Option<(&'t str, usize)> {
        let group = |number: usize| &text[groups[number].clone().unwrap_or_default()];
        let whole = groups[0].clone()?;
        Some(match code.chars().next()? {
            '$' => ("$", 1),
            '&' => (group(0), 1),
            '`' => (&text[..whole.start], 1),
            '\'' => (&text[whole.end..], 1),
            '+' => (group(groups.len() - 1), 1),
            '_' => (text, 1),
            '{' => {
                let end = 1 + code[1..].find(|c| !set::is_word(c))?;
                (group(self.program.group(code.get(1..=end)?.strip_suffix('}')?)?), end + 1)
            }
            _ => {
                let end = code.bytes().take_while(u8::is_ascii_digit).count();
                (group(self.program.group(&code[..end])?), end)
            }
        })
    }

    /// At most `count` pieces (0: all; negative: counted from the end), with what the groups captured between them.
    pub(crate) fn split(&self, text: &str, count: i64, meter: &mut Meter) -> Result<Vec<Value>, ErrorRecord> {
        let cuts = usize::try_from(count.unsigned_abs().wrapping_sub(1)).unwrap_or(usize::MAX);
        let all = self.find(text, if count > 0 { cuts } else { usize::MAX }, meter)?;
        let (mut pieces, mut done) = (Vec::new(), 0);
        for found in &all[all.len().saturating_sub(cuts)..] {
            pieces.push(done..found.whole.start);
            pieces.extend(self.groups(found).into_iter().skip(1).flatten());
            done = found.whole.end;
        }
        pieces.push(done..text.len());
        pieces.into_iter().map(|piece| meter.text(piece.len()).map(|()| text[piece].into())).collect()
    }
}

pub(crate) fn case_option(case: Case) -> i64 {
    if case == Case::Ignored { IGNORE_CASE } else { 0 }
}

/// The number of one word of RegexOptions.
pub(crate) fn option(word: &str) -> Option<i64> {
    super::number_in(&OPTIONS, &word.into())
}

/// A pattern that matches exactly this text.
pub(crate) fn escape(text: &str) -> String {
    let mut out = String::new();
    for c in text.chars() {
        match c {
            '\n' | '\r' | '\t' => out.extend(c.escape_default()),
            c if "\\*+?|{[()^$.# ".contains(c) => out.extend(['\\', c]),
            c => out.push(c),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dotnet::next_random;

    #[test]
    fn catastrophic_backtracking_stops_at_the_step_limit() {
        let meter = &mut Meter::new(10_000);
        let found = Regex::new("^(a+)+b", 0, meter).unwrap().find(&"a".repeat(60), 1, meter);
        assert_eq!(found.err().unwrap().id, "StepLimit");
    }

    #[test]
    fn no_pattern_or_replacement_panics() {
        let parts: Vec<_> = r"a é . ( ) ) (?<= (?! (?> (?<n> () [ ] - ^ $ ${ } | * + ? {0,2} \ \1 \b \x \G"
            .split(' ')
            .collect();
        let mut state = 0;
        for round in 0..50_000 {
            let pattern: String =
                (0..round % 9).map(|_| parts[next_random(&mut state) as usize % parts.len()]).collect();
            let meter = &mut Meter::new(10_000);
            if let Ok(regex) = Regex::new(&pattern, round % 4, meter) {
                assert!(regex.replace("aéÉ\na-", &pattern, usize::MAX, meter).is_ok(), "{pattern}");
                assert!(regex.split("éaa", round % 5 - 2, meter).is_ok(), "{pattern}");
            }
        }
    }
}

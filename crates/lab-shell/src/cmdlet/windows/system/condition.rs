//! The conditions of event queries (XPath) and of directory searches (`-Filter` and LDAP). All three become one tree.

use std::cmp::Ordering::{self, Equal, Greater, Less};

use lab_script::meter::Meter;
use lab_script::ops::{Case, like};

use crate::calendar::to_date;
use crate::cmdlet::prelude::*;
use crate::value::number::to_int;

/// Brackets inside each other. The limit keeps the stack small.
const MAX_DEPTH: u32 = 32;

pub(super) enum Condition {
    All(Vec<Condition>),
    Any(Vec<Condition>),
    Not(Box<Condition>),
    /// One of the values of a field compares with a constant in this way.
    Compare(String, Sign, Value),
}

/// The orders that satisfy a comparison.
pub(super) type Sign = &'static [Ordering];

pub(super) const EQUAL: Sign = &[Equal];
pub(super) const AT_LEAST: Sign = &[Equal, Greater];
pub(super) const AT_MOST: Sign = &[Equal, Less];
const LIKE: Sign = &[];

/// Each sign, and whether it is negated.
const SIGNS: &[(&[&str], Sign, bool)] = &[
    (&["=", "-eq"], EQUAL, false),
    (&["!=", "-ne"], EQUAL, true),
    (&["<", "-lt"], &[Less], false),
    (&["<=", "-le"], AT_MOST, false),
    (&[">", "-gt"], &[Greater], false),
    (&[">=", "-ge"], AT_LEAST, false),
    (&["-like"], LIKE, false),
    (&["-notlike"], LIKE, true),
];

/// The values of a field. A null stands for a value that the lab does not know.
pub(super) type Fields<'a> = &'a dyn Fn(&str) -> Vec<Value>;

impl Condition {
    /// Reads XPath or a `-Filter`; `None` if the text has another form. `variable` gives the value of a `$name`.
    pub(super) fn parse(text: &str, variable: &dyn Fn(&str) -> Value) -> Option<Condition> {
        let mut reader = Reader { rest: text, variable };
        reader.any(0).filter(|_| reader.next().is_empty())
    }

    /// Reads an LDAP filter, in which only `*` is a wildcard.
    pub(super) fn parse_ldap(text: &str) -> Option<Condition> {
        let whole =
            if text.trim_start().starts_with('(') { text.to_owned() } else { ["(", text, ")"].concat() };
        let mut rest = whole.as_str();
        parse_ldap_filter(&mut rest, 0).filter(|_| rest.trim().is_empty())
    }

    pub(super) fn one_of(field: &str, values: Vec<Value>) -> Condition {
        Self::Any(values.into_iter().map(|value| Self::Compare(field.into(), EQUAL, value)).collect())
    }

    pub(super) fn negated(self) -> Condition {
        Self::Not(Box::new(self))
    }

    /// `None` if that depends on a value that the lab does not know.
    pub(super) fn holds(&self, fields: Fields<'_>, meter: &mut Meter) -> Result<Option<bool>, ErrorRecord> {
        meter.charge(1)?;
        let (mut is_open, decides) = (false, !matches!(self, Self::All(_)));
        let mut is_decided_by = |answer: Option<bool>| {
            is_open |= answer.is_none();
            answer == Some(decides)
        };
        match self {
            Self::Not(inner) => return Ok(inner.holds(fields, meter)?.map(|holds| !holds)),
            Self::All(parts) | Self::Any(parts) => {
                for part in parts {
                    if is_decided_by(part.holds(fields, meter)?) {
                        return Ok(Some(decides));
                    }
                }
            }
            Self::Compare(field, sign, constant) => {
                for value in fields(field) {
                    if is_decided_by(compare(&value, sign, constant, meter)?) {
                        return Ok(Some(true));
                    }
                }
            }
        }
        Ok((!is_open).then_some(!decides))
    }

    /// The values that it asks a field to have.
    pub(super) fn wanted(&self, field: &str) -> Vec<&Value> {
        match self {
            Self::All(parts) | Self::Any(parts) => parts.iter().flat_map(|part| part.wanted(field)).collect(),
            Self::Compare(name, sign, value) if same_name(name, field) && *sign == EQUAL => vec![value],
            Self::Compare(..) | Self::Not(_) => Vec::new(),
        }
    }
}

fn compare(
    value: &Value,
    sign: Sign,
    constant: &Value,
    meter: &mut Meter,
) -> Result<Option<bool>, ErrorRecord> {
    let lower = |value: &Value| value.to_string().to_lowercase();
    let order = match value {
        Value::Null => None,
        _ if sign == LIKE => return like(&lower(value), &lower(constant), Case::Ignored, meter).map(Some),
        Value::Date(date) => to_date(constant).map(|other| date.0.cmp(&other.0)),
        Value::Int(number) => to_int(constant).map(|other| number.cmp(&other)),
        _ => Some(lower(value).cmp(&lower(constant))),
    };
    Ok(order.map(|order| sign.contains(&order)))
}

struct Reader<'a> {
    rest: &'a str,
    variable: &'a dyn Fn(&str) -> Value,
}

impl<'a> Reader<'a> {
    /// A word, a sign, a bracket or a text with its quotes; empty at the end.
    fn next(&mut self) -> &'a str {
        let text = self.rest.trim_start();
        let end = match text.chars().next() {
            Some(quote @ ('\'' | '"')) => text[1..].find(quote).map(|at| at + 2),
            Some('(' | ')' | '[' | ']') => Some(1),
            Some('=' | '<' | '>' | '!') => text.find(|c| !"=<>!".contains(c)),
            _ => text.find(|c: char| c.is_whitespace() || "'\"()[]=<>!".contains(c)),
        };
        let token;
        (token, self.rest) = text.split_at(end.unwrap_or(text.len()));
        token
    }

    /// Reads the next token if it is this word, with or without a dash.
    fn take(&mut self, word: &str) -> bool {
        let before = self.rest;
        let is_next = same_name(self.next().trim_start_matches('-'), word);
        if !is_next {
            self.rest = before;
        }
        is_next
    }

    fn any(&mut self, depth: u32) -> Option<Condition> {
        let (mut any, mut all) = (Vec::new(), Vec::new());
        loop {
            all.push(self.one(depth)?);
            if !self.take("and") {
                any.push(Condition::All(std::mem::take(&mut all)));
                if !self.take("or") {
                    return Some(Condition::Any(any));
                }
            }
        }
    }

    fn one(&mut self, depth: u32) -> Option<Condition> {
        if depth > MAX_DEPTH {
            return None;
        }
        if self.take("not") {
            return self.one(depth + 1).map(Condition::negated);
        }
        if self.take("(") {
            return self.any(depth + 1).filter(|_| self.take(")"));
        }
        // Of a path such as System/EventID, the last name says enough.
        let mut field = self.next().rsplit('/').next()?.to_owned();
        match field.as_str() {
            "Data" if self.take("[") => {
                let name = (self.take("@Name") && self.take("=")).then(|| self.constant())??;
                field = self.take("]").then(|| format!("Data:{name}"))?;
                if !self.rest.trim_start().starts_with(['=', '!', '<', '>']) {
                    return Some(Condition::Compare(field, LIKE, "*".into()));
                }
            }
            _ if self.take("[") => return self.any(depth + 1).filter(|_| self.take("]")),
            "timediff" => (self.take("(") && self.take("@SystemTime") && self.take(")")).then_some(())?,
            "*" => return Some(Condition::All(Vec::new())),
            _ => (),
        }
        let word = self.next();
        let (_, sign, is_negated) =
            SIGNS.iter().find(|(words, ..)| words.iter().any(|it| same_name(it, word)))?;
        let comparison = Condition::Compare(field, sign, self.constant()?);
        Some(if *is_negated { comparison.negated() } else { comparison })
    }

    fn constant(&mut self) -> Option<Value> {
        let token = self.next();
        match token.chars().next()? {
            quote @ ('\'' | '"') => Some(token[1..].strip_suffix(quote)?.into()),
            '$' => Some((self.variable)(&token[1..])).filter(|value| !value.is_null()),
            _ => token.parse().ok().map(Value::Int),
        }
    }
}

/// Reads one bracket of an LDAP filter.
fn parse_ldap_filter(rest: &mut &str, depth: u32) -> Option<Condition> {
    let text = rest.trim_start().strip_prefix('(').filter(|_| depth <= MAX_DEPTH)?;
    let Some(inner) = text.strip_prefix(['&', '|', '!']) else {
        let (item, after) = text.split_once(')')?;
        let (field, pattern) = item.split_once('=').filter(|_| !item.contains(['?', '[', '\\', '`']))?;
        *rest = after;
        return Some(Condition::Compare(field.trim().into(), LIKE, pattern.into()));
    };
    let mut parts = Vec::new();
    *rest = inner;
    while rest.trim_start().starts_with('(') {
        parts.push(parse_ldap_filter(rest, depth + 1)?);
    }
    *rest = rest.trim_start().strip_prefix(')')?;
    Some(match &text[..1] {
        "&" => Condition::All(parts),
        "|" => Condition::Any(parts),
        _ => Condition::Any(parts).negated(),
    })
}

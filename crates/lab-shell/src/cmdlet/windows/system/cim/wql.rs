//! WQL, the query language of WMI, and the paths of its objects (facts: wmi §1).

use std::cmp::Ordering;

use lab_script::meter::Meter;
use lab_script::ops::{Case, like, sort_order};

use super::dates;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::system::arguments::not_modelled;
use crate::value::number::to_int;

/// Brackets and NOTs inside each other. The limit keeps the stack small.
const MAX_DEPTH: u32 = 32;

pub(super) enum Query {
    Select(Select),
    Associators(Path, Related),
}

pub(super) struct Select {
    pub(super) class: String,
    /// Empty for all.
    pub(super) properties: Vec<String>,
    pub(super) condition: Condition,
}

/// `\\server\namespace:Class.Key="value"`.
pub(super) struct Path {
    pub(super) server: Option<String>,
    pub(super) namespace: Option<String>,
    pub(super) select: Select,
}

/// Which associated objects are wanted. An empty text allows any.
#[derive(Default)]
pub(super) struct Related {
    pub(super) class: String,
    pub(super) association: String,
    pub(super) role: String,
    pub(super) result_role: String,
}

/// What follows WHERE.
pub(super) struct Condition(Vec<Token>);

#[derive(Clone)]
enum Token {
    /// A name, a number or a sign.
    Bare(String),
    Quoted(String),
}

/// Reads a property of the object that is tested. The empty name means its key.
pub(super) type Getter<'a> = &'a dyn Fn(&str) -> Result<Value, ErrorRecord>;

impl Query {
    pub(super) fn parse(text: &str) -> Result<Query, ErrorRecord> {
        let first = text.split_whitespace().next().unwrap_or_default();
        if same_name(first, "REFERENCES") {
            return Err(not_modelled(
                "The lab does not model REFERENCES OF.",
                "Query the association's class.",
            ));
        }
        if !same_name(first, "ASSOCIATORS") {
            return Select::parse(text).map(Query::Select);
        }
        let braced = text.split_once('{').and_then(|(_, rest)| rest.rsplit_once('}'));
        let (path, rest) = braced.ok_or_else(|| invalid_query("the path of an object in braces"))?;
        Ok(Query::Associators(Path::parse(path)?, Related::parse(rest)?))
    }
}

impl Select {
    fn parse(text: &str) -> Result<Select, ErrorRecord> {
        let tokens = tokenize(text)?;
        let mut rest = Tokens(&tokens);
        rest.expect("SELECT")?;
        let mut properties = vec![rest.bare("a property or *")?.to_owned()];
        while rest.take(",") {
            properties.push(rest.bare("a property")?.to_owned());
        }
        rest.expect("FROM")?;
        let class = rest.bare("a class")?.to_owned();
        if !rest.0.is_empty() {
            rest.expect("WHERE")?;
            rest.0.first().ok_or_else(|| invalid_query("a condition"))?;
        }
        Ok(Select { class, properties, condition: Condition::of(rest.0.to_vec())? })
    }
}

impl Path {
    pub(super) fn parse(text: &str) -> Result<Path, ErrorRecord> {
        let text = text.trim();
        let colon = text.split('=').next().and_then(|head| head.rfind(':'));
        let (place, object) = colon.map_or(("", text), |at| (&text[..at], &text[at + 1..]));
        let place = place.replace('/', r"\");
        let (server, namespace) = match place.strip_prefix(r"\\").and_then(|rest| rest.split_once('\\')) {
            Some((server, namespace)) => (Some(server.to_owned()), namespace),
            None => (None, place.as_str()),
        };
        let (class, keys) =
            object.split_at(object.find(['.', '=']).ok_or_else(|| invalid_query("a key in the path"))?);
        // In a path, a backslash between single quotes stands for itself.
        let keys = &if keys.contains('"') { keys.to_owned() } else { keys.replace('\\', r"\\") };
        let keys = match keys.strip_prefix('.') {
            Some(named) => tokenize(named)?,
            None if keys == "=@" => Vec::new(),
            None => [vec![Token::Bare(String::new())], tokenize(keys)?].concat(),
        };
        let joined = keys.into_iter().map(|it| if it.is(",") { Token::Bare("AND".into()) } else { it });
        let condition = Condition::of(joined.collect())?;
        let select = Select { class: class.to_owned(), properties: Vec::new(), condition };
        Ok(Path { server, namespace: (!namespace.is_empty()).then(|| namespace.to_owned()), select })
    }
}

impl Related {
    fn parse(text: &str) -> Result<Related, ErrorRecord> {
        let (tokens, mut related) = (tokenize(text)?, Related::default());
        let mut rest = Tokens(&tokens);
        rest.take("WHERE");
        while !rest.0.is_empty() {
            let word = rest.bare("ResultClass or AssocClass")?;
            let field = match word.to_ascii_lowercase().as_str() {
                "resultclass" => &mut related.class,
                "assocclass" => &mut related.association,
                "role" => &mut related.role,
                "resultrole" => &mut related.result_role,
                _ => {
                    let hint = "The lab supports ResultClass, AssocClass, Role and ResultRole.";
                    return Err(not_modelled(
                        format!("The lab does not model {word} in ASSOCIATORS OF."),
                        hint,
                    ));
                }
            };
            rest.expect("=")?;
            *field = rest.bare("a name")?.to_owned();
        }
        Ok(related)
    }
}

impl Condition {
    pub(super) fn parse(text: &str) -> Result<Condition, ErrorRecord> {
        Condition::of(tokenize(text)?)
    }

    /// Tries it on a blank object, so that a mistake shows even if the class has no instances.
    fn of(tokens: Vec<Token>) -> Result<Condition, ErrorRecord> {
        let condition = Condition(tokens);
        condition.holds(&|_| Ok(Value::Null), &mut Meter::new(u64::MAX))?;
        Ok(condition)
    }

    /// Whether it has this name or text.
    pub(super) fn mentions(&self, word: &str) -> bool {
        self.0.iter().any(|(Token::Bare(text) | Token::Quoted(text))| same_name(text, word))
    }

    /// The texts in its terms `property = 'text'`.
    pub(super) fn sought(&self, property: &str) -> impl Iterator<Item = &str> {
        self.0.windows(3).filter_map(move |term| match term {
            [name, sign, Token::Quoted(text)] if name.is(property) && sign.is("=") => Some(text.as_str()),
            _ => None,
        })
    }

    pub(super) fn holds(&self, get: Getter<'_>, meter: &mut Meter) -> Result<bool, ErrorRecord> {
        meter.charge(self.0.len() as u64 / 4)?;
        let mut test = Test { rest: Tokens(&self.0), get, meter };
        let holds = self.0.is_empty() || test.any(0)?;
        if test.rest.0.is_empty() { Ok(holds) } else { Err(invalid_query("AND or OR")) }
    }
}

/// Reads a condition and tests an object in one pass.
struct Test<'a> {
    rest: Tokens<'a>,
    get: Getter<'a>,
    meter: &'a mut Meter,
}

impl Test<'_> {
    fn any(&mut self, depth: u32) -> Result<bool, ErrorRecord> {
        let mut holds = self.all(depth)?;
        while self.rest.take("OR") {
            holds |= self.all(depth)?;
        }
        Ok(holds)
    }

    fn all(&mut self, depth: u32) -> Result<bool, ErrorRecord> {
        let mut holds = self.one(depth)?;
        while self.rest.take("AND") {
            holds &= self.one(depth)?;
        }
        Ok(holds)
    }

    fn one(&mut self, depth: u32) -> Result<bool, ErrorRecord> {
        if depth > MAX_DEPTH {
            return Err(invalid_query("fewer brackets"));
        }
        if self.rest.take("NOT") {
            return Ok(!self.one(depth + 1)?);
        }
        if self.rest.take("(") {
            let holds = self.any(depth + 1)?;
            return self.rest.expect(")").map(|()| holds);
        }
        if let Some(constant) = self.rest.constant() {
            let sign = self.rest.bare("a comparison")?;
            let value = (self.get)(self.rest.bare("a property")?)?;
            return satisfies(compare_values(&value, &constant)?.map(Ordering::reverse), sign);
        }
        let value = (self.get)(self.rest.bare("a property")?)?;
        self.compare(&value)
    }

    fn compare(&mut self, value: &Value) -> Result<bool, ErrorRecord> {
        let is_about_null = self.rest.take("IS");
        let is_negated = self.rest.take("NOT");
        if is_about_null {
            return self.rest.expect("NULL").map(|()| value.is_null() != is_negated);
        }
        let sign = self.rest.bare("a comparison")?;
        let constant = self.rest.constant().ok_or_else(|| invalid_query("a number, or a quoted string"))?;
        if !same_name(sign, "LIKE") {
            return Ok(satisfies(compare_values(value, &constant)?, sign)? != is_negated);
        }
        let pattern = like_to_wildcards(&constant.to_string())?;
        Ok(!value.is_null() && like(&value.to_string(), &pattern, Case::Ignored, self.meter)? != is_negated)
    }
}

/// `None` if only one side is null.
fn compare_values(value: &Value, constant: &Value) -> Result<Option<Ordering>, ErrorRecord> {
    let constant = match (value, constant.as_str()) {
        _ if value.is_null() != constant.is_null() => return Ok(None),
        (_, Some(text)) if value.is_number() && to_int(constant).is_none() => {
            return Err(invalid_query(&format!("a number in place of '{text}'")));
        }
        (Value::Bool(_), Some(text)) => (same_name(text, "True") || text == "1").into(),
        (Value::Date(_), Some(text)) => dates::parse(text).map_or_else(|| constant.clone(), Value::Date),
        _ => constant.clone(),
    };
    Ok(Some(sort_order(value, &constant, Case::Ignored)))
}

fn satisfies(order: Option<Ordering>, sign: &str) -> Result<bool, ErrorRecord> {
    Ok(match sign {
        "=" => order.is_some_and(Ordering::is_eq),
        "!=" | "<>" => order.is_none_or(Ordering::is_ne),
        "<" => order.is_some_and(Ordering::is_lt),
        "<=" => order.is_some_and(Ordering::is_le),
        ">" => order.is_some_and(Ordering::is_gt),
        ">=" => order.is_some_and(Ordering::is_ge),
        _ => return Err(invalid_query("one of =, <>, <, <=, >, >= and LIKE")),
    })
}

/// The pattern of LIKE as one of `-like`.
fn like_to_wildcards(pattern: &str) -> Result<String, ErrorRecord> {
    if pattern.contains("[^") {
        return Err(not_modelled("The lab does not model [^…] in LIKE.", "Use NOT, or Where-Object."));
    }
    let (mut converted, mut is_in_set) = (String::new(), false);
    for c in pattern.chars() {
        is_in_set = c == '[' || is_in_set && c != ']';
        match c {
            _ if is_in_set => converted.push(c),
            '%' => converted.push('*'),
            '_' => converted.push('?'),
            '*' | '?' | '`' => converted.extend(['`', c]),
            _ => converted.push(c),
        }
    }
    Ok(converted)
}

impl Token {
    fn is(&self, word: &str) -> bool {
        matches!(self, Token::Bare(text) if same_name(text, word))
    }
}

/// The tokens that are still to be read.
struct Tokens<'a>(&'a [Token]);

impl<'a> Tokens<'a> {
    fn take(&mut self, word: &str) -> bool {
        let is_next = self.0.first().is_some_and(|token| token.is(word));
        self.0 = &self.0[usize::from(is_next)..];
        is_next
    }

    fn expect(&mut self, word: &str) -> Result<(), ErrorRecord> {
        if self.take(word) { Ok(()) } else { Err(invalid_query(word)) }
    }

    fn bare(&mut self, what: &str) -> Result<&'a str, ErrorRecord> {
        let [Token::Bare(text), rest @ ..] = self.0 else { return Err(invalid_query(what)) };
        self.0 = rest;
        Ok(text)
    }

    fn constant(&mut self) -> Option<Value> {
        let (first, rest) = self.0.split_first()?;
        let value = match first {
            Token::Quoted(text) => text.as_str().into(),
            _ if first.is("NULL") => Value::Null,
            _ if first.is("TRUE") || first.is("FALSE") => first.is("TRUE").into(),
            Token::Bare(text) => Value::Int(text.parse().ok()?),
        };
        self.0 = rest;
        Some(value)
    }
}

fn tokenize(text: &str) -> Result<Vec<Token>, ErrorRecord> {
    let is_word = |c: &char| c.is_alphanumeric() || matches!(c, '_' | '.' | '-');
    let is_sign = |c: &char| matches!(c, '=' | '<' | '>' | '!');
    let (mut all, mut chars) = (Vec::new(), text.chars().peekable());
    while let Some(first) = chars.next() {
        if matches!(first, '\'' | '"') {
            all.push(Token::Quoted(read_quoted(first, &mut chars)?));
        } else if !first.is_whitespace() {
            let continues = |c: &char| is_word(&first) && is_word(c) || is_sign(&first) && is_sign(c);
            let rest = std::iter::from_fn(|| chars.next_if(continues));
            all.push(Token::Bare([first].into_iter().chain(rest).collect()));
        }
    }
    Ok(all)
}

fn read_quoted(quote: char, chars: &mut dyn Iterator<Item = char>) -> Result<String, ErrorRecord> {
    let mut text = String::new();
    loop {
        text.push(match chars.next().ok_or_else(|| invalid_query("a closing quote"))? {
            c if c == quote => return Ok(text),
            '\\' => {
                let escaped = chars.next().filter(|c| matches!(c, '\\' | '\'' | '"'));
                escaped.ok_or_else(|| invalid_query("each backslash twice"))?
            }
            c => c,
        });
    }
}

fn invalid_query(expected: &str) -> ErrorRecord {
    ErrorRecord::refusal(
        Category::InvalidArgument,
        "InvalidQuery",
        format!("Invalid query: WQL expects {expected}."),
    )
    .hint("A query reads SELECT * FROM Win32_Service WHERE Name = 'ClusSvc'; a filter is what follows WHERE.")
}

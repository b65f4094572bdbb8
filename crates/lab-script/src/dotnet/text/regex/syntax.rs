//! Reads a pattern in .NET's dialect into a tree.

use std::rc::Rc;

use super::set::{self, Part, Set, is_word};
use super::{EXPLICIT_CAPTURE, IGNORE_CASE, IGNORE_SPACE, MULTILINE, SINGLELINE};

/// Reading, compiling and looking around all recurse once for each level of brackets.
const MAX_NESTING: u32 = 32;
const MAX_GROUPS: usize = 200;

/// Whether a place fits, given the text before and after it.
pub(super) type Anchor = fn(&str, &str) -> bool;

pub(super) enum Node {
    One(Rc<Set>),
    Anchor(Anchor),
    /// `\G`.
    Resumed,
    Row(Vec<Node>),
    Either(Vec<Node>),
    Group(String, Box<Node>),
    Reference {
        group: String,
        ignores_case: bool,
    },
    Look {
        inner: Box<Node>,
        behind: bool,
        wanted: bool,
    },
    Atomic(Box<Node>),
    Repeat {
        inner: Box<Node>,
        fewest: u32,
        most: Option<u32>,
        lazy: bool,
    },
}

struct Reader<'p> {
    rest: &'p str,
    options: i64,
    depth: u32,
    unnamed: usize,
    named: Vec<String>,
}

/// The tree and the names of the groups by number; or the offset of a mistake and what it is.
pub(super) fn parse(pattern: &str, options: i64) -> Result<(Node, Vec<String>), (usize, String)> {
    let mut reader = Reader { rest: pattern, options, depth: 0, unnamed: 0, named: Vec::new() };
    let tree =
        reader.either().and_then(|tree| if reader.eat(")") { Err("Too many )'s.".into()) } else { Ok(tree) });
    let tree = tree.map_err(|why| (pattern.chars().count() - reader.rest.chars().count(), why))?;
    // .NET numbers the named groups after all others.
    let mut names: Vec<String> = (0..=reader.unnamed).map(|number| number.to_string()).collect();
    for name in reader.named {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    Ok((tree, names))
}

impl<'p> Reader<'p> {
    fn eat(&mut self, text: &str) -> bool {
        self.rest.strip_prefix(text).map(|rest| self.rest = rest).is_some()
    }

    fn next(&mut self) -> Option<char> {
        let c = self.rest.chars().next()?;
        self.rest = &self.rest[c.len_utf8()..];
        Some(c)
    }

    fn take(&mut self, fits: fn(char) -> bool) -> &'p str {
        let (taken, rest) = self.rest.split_at(self.rest.find(|c| !fits(c)).unwrap_or(self.rest.len()));
        self.rest = rest;
        taken
    }

    fn has(&self, option: i64) -> bool {
        self.options & option != 0
    }

    fn deeper(&mut self) -> Result<(), String> {
        self.depth += 1;
        if self.depth > MAX_NESTING || self.unnamed + self.named.len() > MAX_GROUPS {
            return Err("It has more parentheses than this console supports.".into());
        }
        Ok(())
    }

    fn skip_comments(&mut self) {
        loop {
            if self.eat("(?#") {
                self.take(|c| c != ')');
                self.next();
            } else if self.has(IGNORE_SPACE) && self.eat("#") {
                self.take(|c| c != '\n');
            } else if !self.has(IGNORE_SPACE) || self.take(char::is_whitespace).is_empty() {
                return;
            }
        }
    }

    fn either(&mut self) -> Result<Node, String> {
        let mut choices = vec![self.row()?];
        while self.eat("|") {
            choices.push(self.row()?);
        }
        Ok(Node::Either(choices))
    }

    fn row(&mut self) -> Result<Node, String> {
        let mut row = Vec::new();
        loop {
            self.skip_comments();
            let Some(c) = self.rest.chars().next().filter(|c| !"|)".contains(*c)) else {
                return Ok(Node::Row(row));
            };
            let Some((fewest, most)) = self.quantifier() else {
                row.push(self.atom()?);
                continue;
            };
            let inner = match row.pop() {
                None => return Err(format!("Quantifier '{c}' following nothing.")),
                Some(Node::Repeat { .. }) => return Err(format!("Nested quantifier '{c}'.")),
                _ if most.is_some_and(|most| most < fewest) => return Err("Illegal {x,y} with x > y.".into()),
                Some(inner) => Box::new(inner),
            };
            row.push(Node::Repeat { inner, fewest, most, lazy: self.eat("?") });
        }
    }

    fn quantifier(&mut self) -> Option<(u32, Option<u32>)> {
        let before = self.rest;
        let counts = match self.next()? {
            '*' => Some((0, None)),
            '+' => Some((1, None)),
            '?' => Some((0, Some(1))),
            '{' => self.counts(),
            _ => None,
        };
        if counts.is_none() {
            self.rest = before;
        }
        counts
    }

    fn counts(&mut self) -> Option<(u32, Option<u32>)> {
        let fewest = self.digits().parse().ok()?;
        let most = if self.eat(",") { self.digits().parse().ok() } else { Some(fewest) };
        self.eat("}").then_some((fewest, most))
    }

    fn digits(&mut self) -> &'p str {
        self.take(|c| c.is_ascii_digit())
    }

    fn one(&self, part: Part) -> Node {
        Node::One(Rc::new(Set { parts: vec![part], ignores_case: self.has(IGNORE_CASE), ..Set::default() }))
    }

    fn atom(&mut self) -> Result<Node, String> {
        Ok(match self.next().unwrap_or_default() {
            '(' => self.group()?,
            '[' => Node::One(Rc::new(self.set()?)),
            '\\' => self.escape()?,
            '.' if self.has(SINGLELINE) => self.one(Part::Range('\0', char::MAX)),
            '.' => self.one(Part::Kind(|c| c == '\n', false)),
            '^' if self.has(MULTILINE) => {
                Node::Anchor(|before, _| before.is_empty() || before.ends_with('\n'))
            }
            '^' => Node::Anchor(|before, _| before.is_empty()),
            '$' if self.has(MULTILINE) => {
                Node::Anchor(|_, after| after.is_empty() || after.starts_with('\n'))
            }
            '$' => Node::Anchor(|_, after| matches!(after, "" | "\n")),
            c => self.one(Part::Range(c, c)),
        })
    }

    fn group(&mut self) -> Result<Node, String> {
        for (mark, behind, wanted) in
            [("?=", false, true), ("?!", false, false), ("?<=", true, true), ("?<!", true, false)]
        {
            if self.eat(mark) {
                return Ok(Node::Look { inner: self.body()?, behind, wanted });
            }
        }
        if self.eat("?>") {
            Ok(Node::Atomic(self.body()?))
        } else if self.eat("?<") || self.eat("?'") {
            let name = self.name()?;
            self.named.push(name.clone());
            Ok(Node::Group(name, self.body()?))
        } else if self.eat("?") {
            self.switches()
        } else if self.has(EXPLICIT_CAPTURE) {
            Ok(*self.body()?)
        } else {
            self.unnamed += 1;
            Ok(Node::Group(self.unnamed.to_string(), self.body()?))
        }
    }

    fn body(&mut self) -> Result<Box<Node>, String> {
        let outer = (self.options, self.depth);
        self.deeper()?;
        let inner = self.either()?;
        (self.options, self.depth) = outer;
        if self.eat(")") { Ok(Box::new(inner)) } else { Err("Not enough )'s.".into()) }
    }

    fn name(&mut self) -> Result<String, String> {
        let name = self.take(is_word);
        match self.next() {
            Some('>' | '\'') if !name.is_empty() => Ok(name.to_string()),
            Some('-') => Err("This console has no balancing groups.".into()),
            _ => Err("Invalid group name: Group names must begin with a word character.".into()),
        }
    }

    /// `(?i)`, `(?m-i:…)` and `(?:…)`.
    fn switches(&mut self) -> Result<Node, String> {
        let (outer, mut on) = (self.options, true);
        loop {
            let option = match self.next().unwrap_or_default().to_ascii_lowercase() {
                'i' => IGNORE_CASE,
                'm' => MULTILINE,
                'n' => EXPLICIT_CAPTURE,
                's' => SINGLELINE,
                'x' => IGNORE_SPACE,
                '-' => {
                    on = false;
                    continue;
                }
                ')' => return Ok(Node::Row(Vec::new())),
                ':' => break,
                '(' => return Err("This console has no conditional groups.".into()),
                _ => return Err("Unrecognized grouping construct.".into()),
            };
            self.options = if on { self.options | option } else { self.options & !option };
        }
        let inner = self.body()?;
        self.options = outer;
        Ok(*inner)
    }

    fn escape(&mut self) -> Result<Node, String> {
        let (before, ignores_case) = (self.rest, self.has(IGNORE_CASE));
        Ok(match self.next().unwrap_or_default() {
            'A' => Node::Anchor(|before, _| before.is_empty()),
            'z' => Node::Anchor(|_, after| after.is_empty()),
            'Z' => Node::Anchor(|_, after| matches!(after, "" | "\n")),
            'b' => Node::Anchor(|before, after| before.ends_with(is_word) != after.starts_with(is_word)),
            'B' => Node::Anchor(|before, after| before.ends_with(is_word) == after.starts_with(is_word)),
            'G' => Node::Resumed,
            'k' if self.eat("<") || self.eat("'") => Node::Reference { group: self.name()?, ignores_case },
            first @ '1'..='9' => Node::Reference { group: format!("{first}{}", self.digits()), ignores_case },
            _ => {
                self.rest = before;
                let part = self.escaped_part()?;
                self.one(part)
            }
        })
    }

    fn escaped_part(&mut self) -> Result<Part, String> {
        let c = self.next().ok_or("Illegal \\ at end of pattern.")?;
        let test = match c.to_ascii_lowercase() {
            'd' => |c: char| c.is_ascii_digit(),
            'w' => is_word,
            's' => char::is_whitespace,
            'p' => {
                let name = self.eat("{").then(|| self.take(is_word)).filter(|_| self.eat("}"));
                let name = name.ok_or("Malformed \\p{X} character escape.")?;
                set::category(name).ok_or_else(|| format!("Unknown property '{name}'."))?
            }
            _ => return unescaped(c, &mut self.rest).map(|c| Part::Range(c, c)),
        };
        Ok(Part::Kind(test, c.is_ascii_lowercase()))
    }

    fn part(&mut self) -> Result<Part, String> {
        match self.next().ok_or("Unterminated [] set.")? {
            '\\' => self.escaped_part(),
            c => Ok(Part::Range(c, c)),
        }
    }

    fn set(&mut self) -> Result<Set, String> {
        self.deeper()?;
        let mut set = Set { negated: self.eat("^"), ignores_case: self.has(IGNORE_CASE), ..Set::default() };
        while set.parts.is_empty() || !self.eat("]") {
            if !set.parts.is_empty() && self.eat("-[") {
                set.without = Some(Box::new(self.set()?));
                continue;
            }
            let mut part = self.part()?;
            if let Part::Range(first, last) = &mut part
                && !self.rest.starts_with("-]")
                && !self.rest.starts_with("-[")
                && self.eat("-")
            {
                match self.part()? {
                    Part::Range(end, _) if end >= *first => *last = end,
                    Part::Range(..) => return Err("[x-y] range in reverse order.".into()),
                    Part::Kind(..) => return Err("Cannot include a class in a character range.".into()),
                }
            }
            set.parts.push(part);
        }
        self.depth -= 1;
        Ok(set)
    }
}

/// The character meant by a backslash, `c`, and perhaps digits from `rest`.
pub(super) fn unescaped(c: char, rest: &mut &str) -> Result<char, String> {
    let octal = rest.bytes().take(2).take_while(|digit| (b'0'..b'8').contains(digit)).count();
    let mut code = |digits: usize, radix: u32| {
        let (number, after) = rest.split_at_checked(digits)?;
        *rest = after;
        Some(char::from_u32(u32::from_str_radix(number, radix).ok()?).unwrap_or(char::REPLACEMENT_CHARACTER))
    };
    Ok(match c {
        'a' => '\x07',
        'b' => '\x08',
        'e' => '\x1b',
        'f' => '\x0c',
        'n' => '\n',
        'r' => '\r',
        't' => '\t',
        'v' => '\x0b',
        '0' => code(octal, 8).unwrap_or_default(),
        'x' | 'u' => {
            code(if c == 'x' { 2 } else { 4 }, 16).ok_or("Insufficient or invalid hexadecimal digits.")?
        }
        c if is_word(c) => return Err(format!("Unrecognized escape sequence \\{c}.")),
        c => c,
    })
}

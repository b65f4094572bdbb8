//! JSON to values. Like PowerShell, and unlike a strict library, it accepts comments, single quotes, bare names and
//! trailing commas.

use crate::dotnet::Type;
use crate::error::{Category, ErrorRecord};
use crate::meter::Meter;
use crate::value::{Map, Member, Object, Property, Value};

/// A little more than ConvertTo-Json can write.
const MAX_DEPTH: usize = 102;

type Read<T> = Result<T, Box<ErrorRecord>>;

/// The value of a text, and whether it has a date. Its objects become hashtables if asked.
pub(crate) fn from_json(text: &str, as_maps: bool, meter: &mut Meter) -> Result<(Value, bool), ErrorRecord> {
    meter.text(text.len())?;
    let mut reader = Reader { text, rest: text, path: Vec::new(), as_maps, has_date: false, meter };
    let value = reader.value().map_err(|error| *error)?;
    match reader.peek() {
        None => Ok((value, reader.has_date)),
        Some(_) => Err(*reader.unexpected("Additional text encountered after finished reading JSON content")),
    }
}

struct Reader<'t> {
    text: &'t str,
    rest: &'t str,
    /// The path to the current value: `.name` or `[index]` for each level.
    path: Vec<String>,
    as_maps: bool,
    has_date: bool,
    meter: &'t mut Meter,
}

impl<'t> Reader<'t> {
    fn fail(&self, why: &str) -> Box<ErrorRecord> {
        let read = &self.text[..self.text.len() - self.rest.len()];
        let (line, position) =
            (read.split('\n').count(), read.chars().rev().take_while(|c| *c != '\n').count());
        let path = self.path.concat();
        let place = format!("Path '{}', line {line}, position {position}", path.trim_start_matches('.'));
        let message = format!("Conversion from JSON failed with error: {why}. {place}.");
        let kind = "System.ArgumentException";
        ErrorRecord::mistake(Category::NotSpecified, kind, message).exception(kind).into()
    }

    fn unexpected(&self, what: &str) -> Box<ErrorRecord> {
        match self.rest.chars().next() {
            Some(c) => self.fail(&format!("{what}: {c}")),
            None => self.fail("Unexpected end when reading JSON"),
        }
    }

    /// The next character after blanks and comments.
    fn peek(&mut self) -> Option<char> {
        loop {
            self.rest = self.rest.trim_start();
            let end = match self.rest.get(..2) {
                Some("//") => "\n",
                Some("/*") => "*/",
                _ => return self.rest.chars().next(),
            };
            self.rest = self.rest[2..].split_once(end).map_or("", |(_, rest)| rest);
        }
    }

    fn bump(&mut self) -> Option<char> {
        let c = self.rest.chars().next()?;
        self.rest = &self.rest[c.len_utf8()..];
        Some(c)
    }

    fn eat(&mut self, sign: char) -> bool {
        self.peek() == Some(sign) && self.bump().is_some()
    }

    /// The number, keyword or bare name here, and what follows it.
    fn word(&self) -> (&'t str, &'t str) {
        let end = self.rest.find(|c: char| !c.is_alphanumeric() && !"_$+-.".contains(c));
        self.rest.split_at(end.unwrap_or(self.rest.len()))
    }

    fn value(&mut self) -> Read<Value> {
        if self.path.len() > MAX_DEPTH {
            return Err(self.fail("The reader's MaxDepth has been exceeded"));
        }
        self.meter.charge(1)?;
        match self.peek() {
            Some('{') => self.object(),
            Some('[') => self.array(),
            Some(quote @ ('"' | '\'')) => self.string(quote).map(|text| self.text_or_date(text)),
            _ => self.scalar(),
        }
    }

    fn scalar(&mut self) -> Read<Value> {
        let (word, rest) = self.word();
        let value = match (word, word.parse::<i64>(), word.parse::<f64>()) {
            ("null", ..) => Value::Null,
            ("true" | "false", ..) => Value::Bool(word == "true"),
            (_, Ok(whole), _) => Type::known("long").cast(&Value::Int(whole), self.meter)?,
            (_, _, Ok(number)) => Value::Float(number),
            _ => return Err(self.unexpected("Unexpected character encountered while parsing value")),
        };
        self.rest = rest;
        Ok(value)
    }

    fn text_or_date(&mut self, text: String) -> Value {
        let is_date =
            (19..40).contains(&text.len()) && text.as_bytes()[4] == b'-' && text.as_bytes()[10] == b'T';
        let text = Value::from(text);
        let date = is_date.then(|| Type::known("datetime").cast(&text, self.meter).ok()).flatten();
        self.has_date |= date.is_some();
        date.unwrap_or(text)
    }

    /// A value in an array or object, with its comma.
    fn entry(&mut self, step: String, closing: char) -> Read<Value> {
        self.path.push(step);
        let value = self.value()?;
        if !self.eat(',') && self.peek() != Some(closing) {
            return Err(self.unexpected("After parsing a value an unexpected character was encountered"));
        }
        self.path.pop();
        Ok(value)
    }

    fn array(&mut self) -> Read<Value> {
        self.bump();
        let mut items = Vec::new();
        while !self.eat(']') {
            items.push(self.entry(format!("[{}]", items.len()), ']')?);
        }
        Ok(Value::list(items))
    }

    fn object(&mut self) -> Read<Value> {
        self.bump();
        let mut map = Map::new();
        map.is_case_sensitive = self.as_maps;
        while !self.eat('}') {
            let name = self.name()?;
            let key = Value::from(name.as_str());
            if map.place(&key).is_some_and(|at| map.entries()[at].0.as_str() != Some(&name)) {
                return Err(self.fail(
                    "It contains keys with different casing. Please use the -AsHashTable switch instead",
                ));
            }
            map.set(key, self.entry(format!(".{name}"), '}')?);
        }
        Ok(if self.as_maps { map.into() } else { object_of(&map) })
    }

    /// The name of a property, with its colon.
    fn name(&mut self) -> Read<String> {
        let name = match (self.peek(), self.word()) {
            (Some(quote @ ('"' | '\'')), _) => self.string(quote)?,
            (_, ("", _)) => return Err(self.unexpected("Invalid property identifier character")),
            (_, (word, rest)) => {
                self.rest = rest;
                word.to_string()
            }
        };
        if self.eat(':') {
            Ok(name)
        } else {
            Err(self.unexpected("Invalid character after parsing property name. Expected ':' but got"))
        }
    }

    fn string(&mut self, quote: char) -> Read<String> {
        self.bump();
        // Escapes count in UTF-16, where one character may take two.
        let mut units = Vec::new();
        loop {
            match self.bump() {
                None => return Err(self.fail(&format!("Unterminated string. Expected delimiter: {quote}"))),
                Some('\\') => units.push(self.escape()?),
                Some(c) if c == quote => return Ok(String::from_utf16_lossy(&units)),
                Some(c) => units.extend_from_slice(c.encode_utf16(&mut [0; 2])),
            }
        }
    }

    fn escape(&mut self) -> Read<u16> {
        Ok(match self.bump().unwrap_or(' ') {
            'b' => 8,
            't' => 9,
            'n' => 10,
            'f' => 12,
            'r' => 13,
            c @ ('"' | '\'' | '\\' | '/') => c as u16,
            'u' => {
                let unit = self.rest.get(..4).and_then(|digits| u16::from_str_radix(digits, 16).ok());
                let unit = unit.ok_or_else(|| self.fail("Invalid Unicode escape sequence"))?;
                self.rest = &self.rest[4..];
                unit
            }
            c => return Err(self.fail(&format!("Bad JSON escape sequence: \\{c}"))),
        })
    }
}

fn object_of(map: &Map) -> Value {
    let mut object = Object::custom();
    for (name, value) in map.entries() {
        object.properties.push(Property {
            name: name.to_string().into(),
            value: value.clone(),
            kind: Member::Note,
        });
    }
    object.into()
}

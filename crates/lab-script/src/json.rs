//! Values as JSON, in PowerShell's layout.

mod read;

pub(crate) use read::from_json;

use crate::dotnet;
use crate::error::ErrorRecord;
use crate::meter::{DEFAULT_STEP_LIMIT, Meter};
use crate::ops::format::formatted;
use crate::value::Value;
use crate::value::number::float_text;

/// How deep [`Value::to_json`] looks.
const FULL_DEPTH: u16 = 80;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Layout {
    /// One line, for programs that read the output of the lab: it does not follow PowerShell in every detail.
    Plain,
    /// One line.
    Compact,
    /// Two blanks a level.
    Indented,
}

/// What a word of an enumeration becomes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Words {
    /// The numeric value, as ConvertTo-Json writes it.
    Numbers,
    /// The word.
    Text,
}

/// JSON, and whether something in it lay too deep.
pub(crate) struct Json {
    pub(crate) text: String,
    pub(crate) is_truncated: bool,
    pub(crate) has_date: bool,
    pub(crate) has_code: bool,
    /// Whether the output has a name where PowerShell writes a number.
    pub(crate) has_word: bool,
    /// The type of an object that was written as its name.
    pub(crate) shortened: Option<String>,
}

/// The value as JSON; containers deeper than `depth` become their text.
pub(crate) fn to_json(
    value: &Value,
    (layout, words): (Layout, Words),
    depth: u16,
    meter: &mut Meter,
) -> Result<Json, ErrorRecord> {
    let mut writer = Writer {
        text: String::new(),
        layout,
        words,
        depth,
        is_truncated: false,
        has_date: false,
        has_code: false,
        has_word: false,
        shortened: None,
        meter,
    };
    writer.value(value, 0)?;
    let Writer { text, is_truncated, has_date, has_code, has_word, shortened, .. } = writer;
    meter.text(text.len())?;
    Ok(Json { text, is_truncated, has_date, has_code, has_word, shortened })
}

impl Value {
    /// The value as JSON on one line, to the full depth; refused beyond a MiB.
    pub fn to_json(&self) -> Result<String, ErrorRecord> {
        let mut meter = Meter::new(DEFAULT_STEP_LIMIT);
        to_json(self, (Layout::Plain, Words::Text), FULL_DEPTH, &mut meter).map(|json| json.text)
    }
}

/// The entries of a hashtable, or the properties of anything else.
pub(crate) fn fields(value: &Value, meter: &mut Meter) -> Result<Vec<(String, Value)>, ErrorRecord> {
    let mut charged = |(name, value): (String, Value)| meter.text(name.len() + 16).map(|()| (name, value));
    match value {
        Value::Map(map) => map
            .borrow()
            .entries()
            .iter()
            .map(|(key, value)| charged((key.to_string(), value.clone())))
            .collect(),
        other => dotnet::properties(other).into_iter().map(charged).collect(),
    }
}

fn read_numerals(whole: &Value, properties: &mut [(String, Value)]) {
    let Value::Object(object) = whole else { return };
    let numerals = object.borrow().view.map_or(&[][..], |view| view.numerals);
    for (_, value) in properties.iter_mut().filter(|(name, _)| numerals.contains(&name.as_str())) {
        if let Ok(number) = value.to_string().parse::<i64>() {
            *value = number.into();
        }
    }
}

fn check_keys(value: &Value) -> Result<(), ErrorRecord> {
    if !matches!(value, Value::Map(map) if map.borrow().entries().iter().any(|(key, _)| matches!(key, Value::Int(_) | Value::Whole(..) | Value::Float(_) | Value::Bool(_))))
    {
        return Ok(());
    }
    let name = value.type_name();
    let message = format!(
        "The type '{name}' is not supported for serialization or deserialization of a dictionary. \
        Keys must be strings."
    );
    Err(ErrorRecord::wrong_type("NonStringKeyInDictionary", message))
}

struct Writer<'m> {
    text: String,
    layout: Layout,
    words: Words,
    depth: u16,
    is_truncated: bool,
    has_date: bool,
    has_code: bool,
    has_word: bool,
    shortened: Option<String>,
    meter: &'m mut Meter,
}

impl Writer<'_> {
    fn value(&mut self, value: &Value, level: u16) -> Result<(), ErrorRecord> {
        self.meter.charge(1)?;
        match value {
            Value::Null => self.text.push_str("null"),
            Value::Bool(b) | Value::Switch(b) => self.text.push_str(if *b { "true" } else { "false" }),
            Value::Int(_) | Value::Whole(..) => self.text.push_str(&value.to_string()),
            Value::Decimal(_) => self.number(&value.to_string()),
            Value::Single(f) => self.float(f.to_string().parse().unwrap_or(f64::NAN)),
            Value::Float(f) => self.float(*f),
            Value::Str(text) => self.string(text),
            Value::Date(_) => {
                self.has_date = true;
                let text = formatted(value, "yyyy-MM-ddTHH:mm:ss.fffffff")?;
                self.string(text.trim_end_matches('0').trim_end_matches('.'));
            }
            Value::Duration(_) if self.layout == Layout::Plain => self.string(&value.to_string()),
            Value::Native(native) if ["System.Guid", "System.Uri"].contains(&native.class().name) => {
                self.string(&value.to_string())
            }
            Value::Char(_) | Value::Type(_) | Value::Block(_) => {
                self.has_code |= matches!(value, Value::Block(_));
                self.string(&value.to_string());
            }
            Value::Word(word) if self.words == Words::Numbers && !word.was_text() => {
                self.text.push_str(&word.number().to_string())
            }
            Value::Word(word) => {
                self.has_word |= self.words == Words::Numbers;
                self.string(&word.to_string());
            }
            // A name-only object is written as its name.
            Value::Object(object) if object.borrow().is_brief => {
                if level <= self.depth {
                    self.shortened.get_or_insert_with(|| value.type_name().into());
                }
                self.string(&value.to_string());
            }
            _ if level > self.depth => {
                self.is_truncated = true;
                self.string(&value.to_string());
            }
            Value::List(list) => {
                let list = list.borrow();
                let items = list.items.iter().map(|item| (None, item));
                self.container(['[', ']'], items, level)?;
            }
            Value::Map(_) | Value::Object(_) | Value::Duration(_) | Value::Native(_) => {
                if self.layout != Layout::Plain {
                    check_keys(value)?;
                }
                let mut properties = fields(value, self.meter)?;
                if self.layout == Layout::Plain {
                    read_numerals(value, &mut properties);
                }
                let entries = properties.iter().map(|(name, value)| (Some(name.as_str()), value));
                self.container(['{', '}'], entries, level)?;
            }
        }
        Ok(())
    }

    fn container<'v>(
        &mut self,
        [open, close]: [char; 2],
        entries: impl Iterator<Item = (Option<&'v str>, &'v Value)>,
        level: u16,
    ) -> Result<(), ErrorRecord> {
        self.text.push(open);
        let mut is_empty = true;
        for (name, value) in entries {
            if !is_empty {
                self.text.push(',');
            }
            is_empty = false;
            self.line(level + 1);
            if let Some(name) = name {
                self.string(name);
                self.text.push_str(if self.layout != Layout::Indented { ":" } else { ": " });
            }
            self.value(value, level + 1)?;
            if self.text.len() > crate::meter::MAX_TEXT_BYTES {
                return self.meter.text(self.text.len());
            }
        }
        if !is_empty {
            self.line(level);
        }
        self.text.push(close);
        Ok(())
    }

    fn line(&mut self, level: u16) {
        if self.layout == Layout::Indented {
            self.text.push('\n');
            (0..level).for_each(|_| self.text.push_str("  "));
        }
    }

    fn float(&mut self, f: f64) {
        let is_plain = self.layout == Layout::Plain;
        let text = if is_plain && (1e-5..1.0).contains(&f.abs()) { f.to_string() } else { float_text(f) };
        match f.is_finite() {
            true => self.number(&text),
            false if is_plain => self.string(&text),
            false => self.string(&text.replace('∞', "Infinity")),
        }
    }

    fn number(&mut self, number: &str) {
        self.text.push_str(number);
        if self.layout == Layout::Plain && !number.contains(['.', 'E']) {
            self.text.push_str(".0");
        }
    }

    fn string(&mut self, text: &str) {
        self.text.push('"');
        for c in text.chars() {
            match c {
                '"' => self.text.push_str("\\\""),
                '\\' => self.text.push_str("\\\\"),
                '\n' => self.text.push_str("\\n"),
                '\r' => self.text.push_str("\\r"),
                '\t' => self.text.push_str("\\t"),
                c if (c as u32) < 0x20 => self.text.push_str(&format!("\\u{:04x}", c as u32)),
                c => self.text.push(c),
            }
        }
        self.text.push('"');
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn json_output_is_parsed_correctly_by_serde_json() {
        let odd = "quote \" backslash \\ line\n bell \u{7} é 🐺";
        let value = Value::list(vec![
            odd.into(),
            Value::Float(3.0),
            Value::Float(1e20),
            Value::Null,
            Value::Bool(true),
        ]);
        for layout in [Layout::Compact, Layout::Indented] {
            let json = to_json(&value, (layout, Words::Numbers), 2, &mut Meter::new(1_000))
                .expect("a small value fits");
            let read: serde_json::Value = serde_json::from_str(&json.text).expect("it is JSON");
            assert_eq!(read, serde_json::json!([odd, 3, 1e20, null, true]));
        }
    }
}

//! The format of `Export-Clixml` (facts: powershell §4).

use std::collections::BTreeMap;

use super::tree::{Kind, Tree};
use crate::dotnet::text::append;
use crate::dotnet::{self, Outcome, Type};
use crate::error::{Category, ErrorRecord};
use crate::meter::Meter;
use crate::ops::format::formatted;
use crate::value::{Enumeration, Map, Object, TimeSpan, Value};

/// The tags of values that are written as their text, with their types.
const PLAIN: &str = "S String,I32 Int32,I64 Int64,U32 UInt32,U64 UInt64,I16 Int16,U16 UInt16,By Byte,SB SByte,\
    Db Double,Sg Single,D Decimal,DT DateTime,G Guid,Version Version,URI Uri";
/// A hashtable takes three levels of XML, and the reader follows 48.
const MAX_NESTING: u8 = 14;

fn plain_types() -> impl Iterator<Item = (&'static str, &'static str)> {
    PLAIN.split(',').filter_map(|pair| pair.split_once(' '))
}

fn unsupported_error(what: &str) -> ErrorRecord {
    ErrorRecord::gap("NotModelled", format!("The lab does not read or write {what} in CLIXML."))
        .hint("Filter it out with Select-Object.")
}

pub(crate) fn write(items: &[Value], depth: i64, meter: &mut Meter) -> Outcome<String> {
    let text =
        "<Objs Version=\"1.1.0.1\" xmlns=\"http://schemas.microsoft.com/powershell/2004/04\">\n".into();
    let mut writer = Writer { text, objects: 0, nesting: 0, meter };
    items.iter().try_for_each(|item| writer.value(item, "", depth))?;
    Ok(writer.text + "</Objs>\n")
}

struct Writer<'m> {
    text: String,
    objects: usize,
    nesting: u8,
    meter: &'m mut Meter,
}

impl Writer<'_> {
    fn put(&mut self, text: &str) -> Outcome<()> {
        append(&mut self.text, text, self.meter)
    }

    fn value(&mut self, value: &Value, name: &str, depth: i64) -> Outcome<()> {
        let name = if name.is_empty() { String::new() } else { format!(" N=\"{}\"", escape_text(name)) };
        let of = value.type_name();
        let plain = plain_types().find(|(_, it)| of.strip_prefix("System.") == Some(it));
        let (tag, text) = match value {
            Value::Null => return self.put(&format!("<Nil{name} />\n")),
            Value::Bool(it) | Value::Switch(it) => ("B", it.to_string()),
            Value::Date(_) => ("DT", formatted(value, "o").unwrap_or_default()),
            Value::Duration(it) => {
                ("TS", format!("{}PT{}S", if it.ticks() < 0 { "-" } else { "" }, it.seconds().abs()))
            }
            _ if let Some((tag, _)) = plain => (tag, value.to_string()),
            _ if of.ends_with(".SecureString") => return Err(unsupported_error("a password")),
            Value::List(_) | Value::Map(_) | Value::Word(_) => return self.object(value, &name, depth),
            Value::Object(it) if it.borrow().is_custom() => return self.object(value, &name, depth),
            Value::Object(_) | Value::Native(_) if depth > 0 => return self.object(value, &name, depth),
            _ => ("S", value.to_string()),
        };
        self.put(&format!("<{tag}{name}>{}</{tag}>\n", escape_text(&text)))
    }

    fn object(&mut self, value: &Value, name: &str, depth: i64) -> Outcome<()> {
        if self.nesting == MAX_NESTING {
            return Err(unsupported_error("a value that is nested this deeply"));
        }
        let (id, of) = (self.objects, escape_text(&value.type_name()));
        (self.objects, self.nesting) = (id + 1, self.nesting + 1);
        self.put(&format!("<Obj{name} RefId=\"{id}\"><TN RefId=\"{id}\"><T>{of}</T></TN>\n"))?;
        let tag = match value {
            Value::List(_) => "LST",
            Value::Map(_) => "DCT",
            Value::Word(_) => "I32",
            Value::Object(it) if it.borrow().is_custom() => "MS",
            _ => "Props",
        };
        if matches!(tag, "I32" | "Props") {
            self.put(&format!("<ToString>{}</ToString>", escape_text(&value.to_string())))?;
        }
        self.put(&format!("<{tag}>"))?;
        match value {
            Value::List(list) => list.borrow().items.iter().try_for_each(|it| self.value(it, "", depth)),
            Value::Map(map) => map.borrow().entries().iter().try_for_each(|(key, value)| {
                self.put("<En>")?;
                self.value(key, "Key", depth)?;
                self.value(value, "Value", depth)?;
                self.put("</En>")
            }),
            Value::Word(word) => self.put(&word.number().to_string()),
            _ => dotnet::properties(value).iter().try_for_each(|(name, it)| self.value(it, name, depth - 1)),
        }?;
        self.nesting -= 1;
        self.put(&format!("</{tag}></Obj>\n"))
    }
}

fn escape_text(text: &str) -> String {
    // The reader of XML drops text that is all blank.
    let (mut coded, is_blank) = (String::new(), text.trim().is_empty());
    for c in text.replace("_x", "_x005F_x").chars() {
        if is_blank || c.is_control() {
            coded += &format!("_x{:04X}_", u32::from(c));
        } else {
            coded.push(c);
        }
    }
    lab_text::html::escape(&coded)
}

fn invalid_clixml_error(why: &str) -> ErrorRecord {
    ErrorRecord::refusal(Category::InvalidOperation, "NotClixml", format!("The file is not CLIXML. {why}"))
        .hint("Specify a file that Export-Clixml has written.")
}

pub(crate) fn read(text: &str, meter: &mut Meter) -> Outcome<Vec<Value>> {
    meter.text(text.len())?;
    let tree = &Tree::parse(text).map_err(|why| invalid_clixml_error(&why))?;
    let mut reader = Reader { tree, known: BTreeMap::new(), meter };
    reader.values(reader.child(0, "Objs").ok_or_else(|| invalid_clixml_error("Its root is not Objs."))?)
}

struct Reader<'r> {
    tree: &'r Tree,
    /// Objects by their RefId.
    known: BTreeMap<String, Value>,
    meter: &'r mut Meter,
}

impl Reader<'_> {
    fn child(&self, at: usize, name: &str) -> Option<usize> {
        self.tree.children(at).find(|it| self.tree.nodes[*it].name == name)
    }

    fn elements(&self, at: usize) -> Vec<usize> {
        self.tree.children(at).filter(|it| self.tree.nodes[*it].kind == Kind::Element).collect()
    }

    fn text(&mut self, at: usize, child: &str) -> Outcome<String> {
        let Some(at) = self.child(at, child) else { return Ok(String::new()) };
        Ok(lab_text::powershell::unescape_clixml(&self.tree.text(at, self.meter)?))
    }

    fn values(&mut self, at: usize) -> Outcome<Vec<Value>> {
        self.elements(at).into_iter().map(|it| self.value(it)).collect()
    }

    fn value(&mut self, at: usize) -> Outcome {
        let (text, id) = (self.text(at, "#text")?, self.text(at, "RefId")?);
        match self.tree.nodes[at].name.as_str() {
            "Nil" => Ok(Value::Null),
            "B" => Ok((text == "true").into()),
            "TS" => TimeSpan::parse(&text.replace(['P', 'T'], ""))
                .map(Value::Duration)
                .ok_or_else(|| unsupported_error("this time span")),
            "Ref" => self
                .known
                .get(&id)
                .cloned()
                .ok_or_else(|| unsupported_error("an object that contains itself")),
            "Obj" => {
                let object = self.object(at)?;
                self.known.insert(id, object.clone());
                Ok(object)
            }
            tag => {
                let of = plain_types()
                    .find(|(it, _)| *it == tag)
                    .map(|(_, of)| Type::known(&format!("System.{of}")));
                of.ok_or_else(|| unsupported_error(&format!("<{tag}>")))?.cast(&text.into(), self.meter)
            }
        }
    }

    fn object(&mut self, at: usize) -> Outcome {
        let (shown, mut properties) = (self.text(at, "ToString")?, Object::custom());
        for part in self.elements(at) {
            match self.tree.nodes[part].name.as_str() {
                "TN" | "TNRef" | "ToString" => (),
                "LST" | "IE" | "QUE" | "STK" => return self.values(part).map(Value::list),
                "DCT" => return self.map(part),
                "Props" | "MS" => {
                    for it in self.elements(part) {
                        self.meter.charge(properties.properties().len() as u64 / 32)?;
                        properties.set(self.text(it, "N")?.into(), self.value(it)?);
                    }
                }
                _ => {
                    return Ok(match self.value(part)? {
                        Value::Int(number) if !shown.is_empty() => {
                            Enumeration::declare("Deserialized", vec![(shown.into(), number)], false)
                                .value(number)
                        }
                        plain => plain,
                    });
                }
            }
        }
        let mut object = match properties.get("Name").and_then(Value::as_str) {
            _ if self.child(at, "Props").is_none() => return Ok(properties.into()),
            // Without a text of its own, it shows and compares as its name.
            Some(name) if name == shown => Object::new("Deserialized"),
            _ => Object::new("Deserialized").shown_as(shown),
        };
        object.properties = properties.properties;
        Ok(object.into())
    }

    fn map(&mut self, at: usize) -> Outcome {
        let mut map = Map::new();
        for entry in self.elements(at) {
            let pair = <[Value; 2]>::try_from(self.values(entry)?);
            let [key, value] =
                pair.map_err(|_| invalid_clixml_error("An entry needs one key and one value."))?;
            map.set(key, value);
        }
        Ok(map.into())
    }
}

//! `[xml]`, for reading. As in PowerShell, the attributes and children of an element are its properties.

pub(crate) mod clixml;
mod path;
mod tree;

use std::rc::Rc;

use super::{Call, Class, Method, Outcome, cast, computed, failure, method};
use crate::error::{Ends, ErrorRecord};
use crate::eval::stream::handle_of;
use crate::meter::Meter;
use crate::value::{Map, Member, Object, Property, Value};
use tree::{Kind, Tree};

pub(super) static ALL: &[&Class] = &[&DOCUMENT, &ELEMENT, &ATTRIBUTE, &TEXT];

pub(super) static DOCUMENT: Class = Class {
    short: &["xml"],
    statics: &[method("new", 0, 0, |c| Place(Rc::new(Tree::empty()), 0).object(c.meter))],
    ..class("System.Xml.XmlDocument")
};
static ELEMENT: Class = class("System.Xml.XmlElement");
static ATTRIBUTE: Class = class("System.Xml.XmlAttribute");
static TEXT: Class = class("System.Xml.XmlText");

const fn class(name: &'static str) -> Class {
    Class { methods: MEMBERS, ..Class::new(name) }
}

const MEMBERS: &[Method] = &[
    computed("Attributes", |c| select_nodes(c, "@*").map(Value::list)),
    computed("ChildNodes", |c| select_nodes(c, "node()").map(Value::list)),
    computed("DocumentElement", |c| select_first(c, "/*")),
    computed("FirstChild", |c| select_first(c, "node()[1]")),
    computed("HasChildNodes", |c| Ok((!select_first(c, "node()[1]")?.is_null()).into())),
    computed("InnerText", inner_text),
    computed("LocalName", |c| Ok(this(c)?.node().name.rsplit(':').next().into())),
    computed("Name", |c| Ok(this(c)?.node().name.as_str().into())),
    computed("ParentNode", |c| select_first(c, "..")),
    computed("Value", |c| match this(c)?.node().kind {
        Kind::Attribute | Kind::Text => inner_text(c),
        Kind::Document | Kind::Element => Ok(Value::Null),
    }),
    method("GetAttribute", 1, 1, |c| Ok(attribute(c)?.member("#text").to_string().into())),
    method("GetElementsByTagName", 1, 1, |c| select_named(c, ".//*").map(Value::list)),
    method("HasAttribute", 1, 1, |c| Ok((!attribute(c)?.is_null()).into())),
    method("Item", 1, 1, |c| Ok(select_named(c, "*")?.into_iter().next().into())),
    method("LoadXml", 1, 1, |c| {
        if let (Value::Object(old), Value::Object(new)) = (c.this, document(&c.arg(0), c.meter)?) {
            *old.borrow_mut() = new.borrow().clone();
        }
        Ok(Value::Null)
    }),
    method("SelectNodes", 1, 1, |c| select_nodes(c, &c.text(0)).map(Value::list)),
    method("SelectSingleNode", 1, 1, |c| select_first(c, &c.text(0))),
];

/// The handle of a node's object.
#[derive(Clone)]
struct Place(Rc<Tree>, usize);

impl Place {
    fn node(&self) -> &tree::Node {
        &self.0.nodes[self.1]
    }

    fn object(&self, meter: &mut Meter) -> Outcome {
        let (tree, mut groups) = (&self.0, Map::new());
        for child in tree.children(self.1).map(|at| Place(tree.clone(), at)) {
            meter.charge(4)?;
            let is_plain = tree.children(child.1).all(|at| tree.nodes[at].name == "#text");
            let value = if is_plain { tree.text(child.1, meter)?.into() } else { child.object(meter)? };
            let name = child.node().name.rsplit(':').next().into();
            match groups.get(&name) {
                Some(Value::List(same)) => same.borrow_mut().items.push(value),
                _ => groups.set(name, Value::list(vec![value])),
            }
        }
        let class = match self.node().kind {
            Kind::Document => &DOCUMENT,
            Kind::Element => &ELEMENT,
            Kind::Attribute => &ATTRIBUTE,
            Kind::Text => &TEXT,
        };
        let mut object = Object::new(class.name).live(self.clone());
        object.properties.extend(groups.entries().iter().map(|(name, same)| Property {
            name: name.to_string().into(),
            value: Value::from_output(same.clone().into_items()),
            kind: Member::Note,
        }));
        if self.node().kind == Kind::Attribute {
            object.set("#text".into(), tree.text(self.1, meter)?.into());
        }
        Ok(object.into())
    }
}

/// `[xml]` of a text, or of its lines.
pub(super) fn document(value: &Value, meter: &mut Meter) -> Outcome {
    let text = crate::ops::text::join(value, "\n", meter)?.to_string();
    meter.charge(text.len() as u64 / 4)?;
    let tree = Tree::parse(&text).map_err(|why| {
        cast::failed(
            "InvalidCastToXmlDocument",
            value,
            DOCUMENT.name,
            failure("System.Xml.XmlException", why),
        )
    })?;
    Place(Rc::new(tree), 0).object(meter)
}

pub(super) fn is_node(value: &Value) -> bool {
    matches!(value, Value::Object(object) if object.borrow().handle::<Place>().is_some())
}

pub(super) fn unchangeable() -> ErrorRecord {
    let error = ErrorRecord::gap("NotModelled", "The lab reads XML, but cannot change it.");
    error.hint("Build the new document as text.").ending(Ends::Statement)
}

fn this(call: &Call<'_>) -> Outcome<Place> {
    handle_of(call.this).ok_or_else(|| super::member::no_overload(call))
}

fn inner_text(call: &mut Call<'_>) -> Outcome {
    let Place(tree, at) = this(call)?;
    tree.text(at, call.meter).map(Value::from)
}

fn attribute(call: &mut Call<'_>) -> Outcome {
    Ok(select_named(call, "@*")?.into_iter().next().into())
}

/// The nodes whose name is written as in the first argument. Unlike XPath, this ignores namespaces.
fn select_named(call: &mut Call<'_>, path: &str) -> Outcome<Vec<Value>> {
    let (Place(tree, at), name) = (this(call)?, call.text(0).to_string());
    let mut selected = path::select(&tree, at, path, call.meter)?;
    selected.retain(|at| name == "*" || tree.nodes[*at].name == name);
    selected.into_iter().map(|at| Place(tree.clone(), at).object(call.meter)).collect()
}

fn select_first(call: &mut Call<'_>, path: &str) -> Outcome {
    Ok(select_nodes(call, path)?.into_iter().next().into())
}

fn select_nodes(call: &mut Call<'_>, path: &str) -> Outcome<Vec<Value>> {
    let Place(tree, at) = this(call)?;
    let selected = path::select(&tree, at, path, call.meter)?;
    selected.into_iter().map(|at| Place(tree.clone(), at).object(call.meter)).collect()
}

//! The nodes of a document, in the order in which they are written.

use quick_xml::errors::IllFormedError;
use quick_xml::escape::unescape;
use quick_xml::events::Event;
use quick_xml::{Error, Reader};

use crate::dotnet::Outcome;
use crate::meter::Meter;

/// How deep elements may nest, which makes recursion over them safe.
const MAX_DEPTH: usize = 48;
const BARE_AMPERSAND: &str = "An & in XML must be written &amp;.";

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Kind {
    Document,
    Element,
    Attribute,
    Text,
}

pub(super) struct Node {
    pub(super) kind: Kind,
    pub(super) name: String,
    value: String,
    pub(super) parent: usize,
    /// One past its last descendant.
    pub(super) end: usize,
}

/// The first node is the document.
pub(super) struct Tree {
    pub(super) nodes: Vec<Node>,
}

impl Tree {
    pub(super) fn empty() -> Tree {
        let mut tree = Tree { nodes: Vec::new() };
        tree.add(Kind::Document, "#document", String::new(), &[]);
        tree
    }

    pub(super) fn parse(xml: &str) -> Result<Tree, String> {
        let (mut tree, mut open, mut text) = (Tree::empty(), vec![0], String::new());
        let mut reader = Reader::from_str(xml);
        reader.config_mut().expand_empty_elements = true;
        loop {
            let at = reader.buffer_position() as usize;
            let mistake = || {
                let line = 1 + xml.bytes().take(at).filter(|byte| *byte == b'\n').count();
                format!("The XML has an error on line {line}.")
            };
            let event = reader.read_event().map_err(|error| explain(&error).unwrap_or_else(mistake))?;
            let is_outside_root = open.len() == 1;
            // The reader gives a text in pieces, which end at its entities.
            if !matches!(event, Event::Text(_) | Event::GeneralRef(_)) {
                match std::mem::take(&mut text) {
                    blank if blank.trim().is_empty() => (),
                    _ if is_outside_root => return Err(mistake()),
                    text => tree.add(Kind::Text, "#text", decode_entities(&text)?, &open),
                }
            }
            match event {
                Event::Start(_) if open.len() > MAX_DEPTH => {
                    return Err("The XML is nested more deeply than this console supports.".into());
                }
                Event::Start(_) if is_outside_root && tree.nodes.len() > 1 => return Err(mistake()),
                Event::Start(tag) => {
                    tree.add(Kind::Element, tag.name().into_inner(), String::new(), &open);
                    open.push(tree.nodes.len() - 1);
                    for attribute in tag.attributes() {
                        let attribute = attribute.map_err(|_| mistake())?;
                        tree.add(
                            Kind::Attribute,
                            attribute.key.into_inner(),
                            decode_entities(&attribute.value)?,
                            &open,
                        );
                    }
                }
                Event::End(_) => drop(open.pop()),
                Event::Text(piece) => text += &piece,
                Event::GeneralRef(name) => text.extend(["&", &name, ";"]),
                Event::CData(_) if is_outside_root => return Err(mistake()),
                Event::CData(data) => tree.add(Kind::Text, "#cdata-section", data.into_inner().into(), &open),
                Event::Eof if is_outside_root && tree.nodes.len() > 1 => return Ok(tree),
                Event::Eof => return Err("The root element is missing or is not closed.".into()),
                _ => (),
            }
        }
    }

    /// Adds a node below those that are open.
    fn add(&mut self, kind: Kind, name: &str, value: String, open: &[usize]) {
        let (parent, end) = (open.last().copied().unwrap_or(0), self.nodes.len() + 1);
        self.nodes.push(Node { kind, name: name.into(), value, parent, end });
        open.iter().for_each(|at| self.nodes[*at].end = end);
    }

    /// The attributes of a node, and then what it holds.
    pub(super) fn children(&self, at: usize) -> impl Iterator<Item = usize> {
        let inside = move |child: usize| (child < self.nodes[at].end).then_some(child);
        std::iter::successors(inside(at + 1), move |child| inside(self.nodes[*child].end))
    }

    /// Whether the nearest `xmlns` at or above an element names a namespace.
    pub(super) fn has_default_namespace(&self, element: usize) -> bool {
        let outwards = std::iter::successors(Some(element), |at| (*at > 0).then(|| self.nodes[*at].parent));
        let attributes =
            |at| self.children(at).map(|it| &self.nodes[it]).take_while(|it| it.kind == Kind::Attribute);
        outwards.flat_map(attributes).find(|it| it.name == "xmlns").is_some_and(|it| !it.value.is_empty())
    }

    /// The value of an attribute, or all text inside another node.
    pub(super) fn text(&self, at: usize, meter: &mut Meter) -> Outcome<String> {
        let inside = &self.nodes[at + 1..self.nodes[at].end];
        let mut text = self.nodes[at].value.clone();
        text.extend(inside.iter().filter(|node| node.kind == Kind::Text).map(|node| node.value.as_str()));
        meter.charge((inside.len() + text.len() / 16) as u64).map(|()| text)
    }
}

/// The mistakes that people make most often have a sentence of their own.
fn explain(error: &Error) -> Option<String> {
    match error {
        Error::IllFormed(
            IllFormedError::MismatchedEndTag { found: name, .. } | IllFormedError::UnmatchedEndTag(name),
        ) => Some(format!("The end tag '{name}' does not match the start tag before it.")),
        Error::IllFormed(IllFormedError::UnclosedReference) => Some(BARE_AMPERSAND.into()),
        _ => None,
    }
}

fn decode_entities(text: &str) -> Result<String, String> {
    unescape(text).map(String::from).map_err(|_| BARE_AMPERSAND.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn xml_text_with_entities_is_parsed_as_one_node() {
        let tree = Tree::parse("<a b='&lt;'>\n<c>1 &amp; &#x32;</c><d/></a>").unwrap();
        let nodes = Vec::from_iter(tree.nodes[1..].iter().map(|it| (&*it.name, &*it.value, it.parent)));
        assert_eq!(nodes, [("a", "", 0), ("b", "<", 1), ("c", "", 1), ("#text", "1 & 2", 3), ("d", "", 1)]);
    }

    #[test]
    fn malformed_xml_is_refused_with_its_reason() {
        for (xml, why) in [
            ("<a/>\n<b/>", "The XML has an error on line 2."),
            ("text", "The XML has an error on line 1."),
            ("<a>\n\n<b c=1/></a>", "The XML has an error on line 3."),
            ("<a>R&D</a>", BARE_AMPERSAND),
            ("<a b='&nbsp;'/>", BARE_AMPERSAND),
            ("<a>", "The root element is missing or is not closed."),
            (&"<a>".repeat(49), "The XML is nested more deeply than this console supports."),
        ] {
            assert_eq!(Tree::parse(xml).err().as_deref(), Some(why), "{xml}");
        }
    }
}

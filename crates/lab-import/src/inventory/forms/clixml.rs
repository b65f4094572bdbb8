//! `Export-Clixml`. Types and objects are written once and referred to later.

use std::collections::BTreeMap;

use lab_text::powershell::unescape_clixml;

use super::tree::{DEPTH_MAX, Tree};
use super::{ENDS_EARLY, ParsedFile, type_hint};
use crate::xml::{Tag, tags};

#[derive(Default)]
struct References<'a> {
    types: BTreeMap<String, String>,
    /// Stores only plain values, so that chains of references cannot multiply the data.
    objects: BTreeMap<String, Tree<'a>>,
    values: usize,
}

/// Each list is read alone, because `#< CLIXML` or a prompt may stand before it.
pub(super) fn read(text: &str, parsed: &mut ParsedFile) {
    let mut known = References::default();
    for list in text.split("<Objs").skip(1) {
        if let Err((at, why)) = read_list(list, super::offset(text, list), &mut known, parsed) {
            parsed.leave_out(at, why);
        }
    }
}

/// `start` is the offset of the list in its file. An error has the offset at which reading stopped.
fn read_list<'a>(
    list: &'a str,
    start: usize,
    known: &mut References<'a>,
    parsed: &mut ParsedFile,
) -> Result<(), (usize, &'static str)> {
    let mut open: Vec<(Tag<'_>, Tree<'_>)> = Vec::new();
    for tag in tags(list).take_while(|tag| tag.name() != "Objs") {
        let at = start + tag.at;
        if open.len() > DEPTH_MAX * 8 || known.values > super::CELLS_MAX {
            return Err((
                at,
                "the objects are too deep or too many; export with -Depth 2 and fewer properties",
            ));
        }
        if !tag.is_end() {
            let [name, text] = [&tag.attribute("N"), tag.text.trim()].map(|it| unescape_clixml(it).into());
            open.push((tag, Tree { name, text, at, ..Tree::default() }));
        } else if let Some((tag, tree)) = open.pop() {
            let tree = known.resolve(&tag, tree);
            match open.last_mut() {
                Some((outer, parent)) => attach(tag.name(), tree, outer.name(), parent),
                None => tree.flatten("clixml", "", parsed),
            }
        }
    }
    open.last().map_or(Ok(()), |(_, tree)| Err((tree.at, ENDS_EARLY)))
}

impl<'a> References<'a> {
    fn resolve(&mut self, tag: &Tag<'a>, mut tree: Tree<'a>) -> Tree<'a> {
        let id = tag.attribute("RefId");
        match tag.name() {
            "TN" => {
                tree.type_hint = tree.members.first().map(|name| type_hint(&name.text)).unwrap_or_default();
                self.types.insert(id, tree.type_hint.clone());
            }
            "TNRef" => tree.type_hint = self.types.get(&id).cloned().unwrap_or_default(),
            "Obj" => {
                self.objects.insert(
                    id,
                    Tree { properties: tree.properties.iter().map(flatten).collect(), ..flatten(&tree) },
                );
            }
            "Ref" => {
                tree = Tree {
                    name: tree.name,
                    at: tree.at,
                    ..self.objects.get(&id).cloned().unwrap_or_default()
                };
                self.values += tree.properties.len();
            }
            _ => self.values += 1,
        }
        tree
    }
}

fn flatten<'a>(tree: &Tree<'a>) -> Tree<'a> {
    let text = format!("{:.500}", tree.as_text()).into();
    Tree { name: tree.name.clone(), type_hint: tree.type_hint.clone(), text, at: tree.at, ..Tree::default() }
}

fn attach<'a>(tag: &str, tree: Tree<'a>, outer: &str, parent: &mut Tree<'a>) {
    match tag {
        "TN" | "TNRef" => parent.type_hint = tree.type_hint,
        "MS" | "Props" | "DCT" => parent.properties.extend(tree.properties),
        "LST" | "IE" => parent.members = tree.members,
        "En" => {
            if let Ok([key, value]) = <[Tree<'_>; 2]>::try_from(tree.properties) {
                parent.properties.push(Tree { name: key.text, ..value });
            }
        }
        _ if !tree.name.is_empty() => parent.properties.push(tree),
        _ if outer != "Obj" => parent.members.push(tree),
        // The word of an enumeration comes before its number.
        _ if parent.text.is_empty() => parent.text = tree.text,
        _ => {}
    }
}

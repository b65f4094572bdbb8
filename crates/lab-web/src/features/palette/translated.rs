//! What the palette offers for a word of VMware's, as in `maintenance mode hv1`.

use super::items::{Effect, MenuItem};
use super::{commands, contains_all, find_object_by_name};
use crate::state::lab::Lab;
use crate::state::object::ObjectRef;
use crate::widget::glossary::Term;
use crate::widget::vmware::{self, Equivalent};

pub(super) fn term_item(term: &'static Term) -> MenuItem {
    MenuItem::new(format!("{}: {}", term.word, term.definition), "VMware", Effect::Define(term))
}

/// Adds our word and our commands to what the typed words have found by themselves.
pub(super) fn add(found: &mut Vec<MenuItem>, lab: &Lab, selected: Option<ObjectRef>, typed: &str) {
    let Some((equivalent, rest)) = vmware::named_in(typed) else { return };
    let (term, ours) = (vec![term_item(&equivalent.term)], our_commands(lab, selected, equivalent, &rest));
    // Enter after the bare word only explains it. Among other words, one such as "HA" may be part of our own label.
    let literal = std::mem::take(found);
    let groups = if rest.is_empty() { [term, ours, literal] } else { [literal, ours, term] };
    for item in groups.into_iter().flatten() {
        if !found.contains(&item) {
            found.push(item);
        }
    }
}

/// The commands act on an object that the `rest` of the words names, or on the selected one.
fn our_commands(
    lab: &Lab,
    selected: Option<ObjectRef>,
    equivalent: &Equivalent,
    rest: &[String],
) -> Vec<MenuItem> {
    let without = |name: &String| rest.iter().filter(|word| *word != name).cloned().collect();
    let of_named =
        rest.iter().filter_map(|word| Some((Some(find_object_by_name(lab, word)?), without(word))));
    let mut found = Vec::new();
    for (object, words) in of_named.chain([(selected, rest.to_vec())]) {
        let all: Vec<MenuItem> = commands(lab, object).filter(|item| contains_all(item, &words)).collect();
        for ours in equivalent.ours {
            found.extend(all.iter().filter(|item| item.label.to_lowercase().contains(ours)).cloned());
        }
    }
    found
}

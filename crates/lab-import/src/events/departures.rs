//! A node that is still off gives no log. The others show its exit only as a shorter list of members.
//!
//! Windows names the difference between two views itself. The lab lists only who is there.

use super::Fact;
use crate::MOST_NODES;
use crate::events::FactKind::*;

/// Replaces the lists in the facts of one log by the exits that no other line reports. No list is left.
pub(super) fn replace_lists_with_departures(facts: Vec<Fact>) -> Vec<Fact> {
    let (mut told, mut known, mut reported) = (Vec::new(), None, Vec::new());
    let mut facts = facts.into_iter();
    while let Some(fact) = facts.next() {
        match fact.says {
            Members => {
                let now = members(&fact);
                let mut gone = known.take().unwrap_or_else(|| members_lost_later(facts.as_slice()));
                gone.retain(|node| !now.contains(node) && !reported.contains(node));
                gone.truncate(super::FACTS_MAX.saturating_sub(told.len()));
                let exit = |node| Fact { says: NodeLeft, about: Some(node), ..fact.clone() };
                told.extend(gone.into_iter().map(exit));
                (known, reported) = (Some(now), Vec::new());
                continue;
            }
            ServiceRunning => known = Some(Vec::new()),
            NodeRemoved | NodeEvicted => reported.extend(fact.about.clone()),
            _ => (),
        }
        told.push(fact);
    }
    told
}

fn members(list: &Fact) -> Vec<String> {
    let names = list.about.iter().filter_map(|it| it.split([':', '.']).next());
    let names = names.flat_map(|it| it.split(", ")).flat_map(|it| it.split(" and "));
    names.take(MOST_NODES).map(str::to_owned).collect()
}

/// A short log lacks the list before its first one. A node whose routes end afterwards was on it.
fn members_lost_later(later: &[Fact]) -> Vec<String> {
    let routes = later.iter().take_while(|it| it.says != Members).filter(|it| it.says == RouteDown);
    let nodes: std::collections::BTreeSet<_> = routes.filter_map(|it| it.about.clone()).collect();
    nodes.into_iter().take(MOST_NODES).collect()
}

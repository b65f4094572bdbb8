//! The payload of a link with a whole history: the current run as in any other link, plus the other branches and the
//! commands that can be redone.
//!
//! A branch shares its first commands with the current run, so only the rest are written.

use lab_kernel::SimTime;
use lab_units::OrderBy;
use lab_world::Command;
use serde::{Deserialize, Serialize};

use super::error::{Limit, LinkError, Part};
use super::wire::{self, encode_span, time};
use super::{MAX_COMMANDS, Recipe};
use crate::branch::{Branch, SideHistory, Undone};
use crate::journal::{Entry, common_prefix};

/// The limit on the commands of all branches together. Without it, a short link could repeat a long shared prefix many
/// times.
const MAX_COMMANDS_OF_ALL_BRANCHES: usize = 10 * MAX_COMMANDS;

/// The order of the fields is the format.
#[derive(Serialize, Deserialize)]
struct History {
    /// The current run, encoded as in an ordinary link.
    run: Vec<u8>,
    name: String,
    named: u32,
    others: Vec<Other>,
    /// The undone commands, encoded as a run. The first is the next to be redone.
    undone: Vec<u8>,
    /// For each undone command: how long after it the undo happened, and how much further the run had reached.
    seen: Vec<(u64, u64)>,
}

#[derive(Serialize, Deserialize)]
struct Other {
    name: String,
    /// The number of commands that it shares with the current run.
    shared: u32,
    /// The remaining commands, encoded as a run.
    rest: Vec<u8>,
}

pub(super) fn write(recipe: &Recipe, aside: &SideHistory<Command>) -> Result<Vec<u8>, LinkError> {
    let part = |commands: &[Entry<Command>], present: SimTime| {
        let commands = commands.to_vec();
        wire::write(&Recipe { start: recipe.start, commands, present, shown: present, check: 0, aside: None })
    };
    let other = |branch: &Branch<Command>| {
        let shared = common_prefix(&recipe.commands, &branch.journal);
        let rest = part(&branch.journal[shared..], branch.horizon)?;
        Ok(Other { name: branch.name.clone(), shared: shared as u32, rest })
    };
    let commands: usize = aside.others.iter().map(|branch| branch.journal.len()).sum();
    if commands > MAX_COMMANDS_OF_ALL_BRANCHES {
        return Err(LinkError::TooLarge(Limit::Commands));
    }
    let again: Vec<Entry<Command>> = aside.undone.iter().rev().map(|undone| undone.entry.clone()).collect();
    let seen = aside.undone.iter().rev().map(|undone| {
        let Undone { entry, seen_at, horizon } = undone;
        Ok((encode_span(seen_at.since(entry.time))?, encode_span(horizon.since(*seen_at))?))
    });
    let history = History {
        run: wire::write(recipe)?,
        name: aside.name.clone(),
        named: aside.named,
        others: aside.others.iter().map(other).collect::<Result<_, LinkError>>()?,
        undone: part(&again, again.last().map_or(SimTime::ZERO, |last| last.time))?,
        seen: seen.collect::<Result<_, LinkError>>()?,
    };
    Ok(postcard::to_vec(&history).expect("numbers and texts can always be written into memory"))
}

pub(super) fn read(bytes: &[u8]) -> Result<Recipe, LinkError> {
    const DAMAGED: LinkError = LinkError::Damaged(Part::Tables);
    let (history, rest) = postcard::take_from_bytes::<History>(bytes).map_err(|_| DAMAGED)?;
    let recipe = wire::read(&history.run)?;
    let mut names = vec![history.name.as_str()];
    let (mut others, mut commands) = (Vec::new(), 0);
    for Other { name, shared, rest } in &history.others {
        let shared = recipe.commands.get(..*shared as usize).ok_or(DAMAGED)?;
        let rest = wire::read(rest)?;
        let next = rest.commands.first().map_or(rest.present, |next| next.time);
        let follows = |last: &Entry<Command>| last.time <= next;
        commands += shared.len() + rest.commands.len();
        if !shared.last().is_none_or(follows) {
            return Err(DAMAGED);
        }
        if commands > MAX_COMMANDS_OF_ALL_BRANCHES {
            return Err(LinkError::TooLarge(Limit::Commands));
        }
        names.push(name);
        let journal = shared.iter().cloned().chain(rest.commands).collect();
        others.push(Branch { name: name.clone(), journal, horizon: rest.present });
    }
    // A link has room for tens of thousands of branches, too many to compare each with each.
    names.order_by(|it| *it);
    if names.windows(2).any(|pair| pair[0] == pair[1]) {
        return Err(DAMAGED);
    }
    let again = wire::read(&history.undone)?.commands;
    let follows = recipe.commands.last().zip(again.first()).is_none_or(|(last, next)| last.time <= next.time);
    if !rest.is_empty() || again.len() != history.seen.len() || !follows {
        return Err(DAMAGED);
    }
    let undone = again.into_iter().zip(&history.seen).rev().map(|(entry, (seen, further))| {
        let seen_at = time(entry.time, *seen)?;
        Ok(Undone { horizon: time(seen_at, *further)?, entry, seen_at })
    });
    let undone = undone.collect::<Result<_, LinkError>>()?;
    let History { name, named, .. } = history;
    Ok(Recipe { aside: Some(SideHistory { name, named, others, undone }), ..recipe })
}

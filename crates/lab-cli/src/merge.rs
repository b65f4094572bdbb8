//! `wolfpack merge`: joins the shards of a sweep and prints the same output as a sweep on one machine.

use crate::input::Input;
use crate::output::{self, Error};
use crate::shard::{self, Outcome, Shard};
use crate::sweep::Rows;

/// A message names this many missing shards, and counts the rest.
const MOST_NAMED: usize = 10;

/// Prints nothing unless the shards make one whole sweep.
pub(crate) fn merge(inputs: &[Input], json: bool) -> Result<(), Error> {
    let mut shards = Vec::new();
    for input in inputs.iter().flat_map(|input| input.files(1)) {
        shards.extend(shard::read(&input.read()?)?);
    }
    shards.sort_by_key(|shard| shard.head.seeds.shard);
    let Some(first) = shards.first() else {
        return Err(Error::Other("the folder holds no files; name the one with the shards".into()));
    };
    let foreign = shards.iter().find_map(|other| find_mismatch(first, other));
    if let Some(fault) =
        foreign.or_else(|| find_duplicate(&shards)).or_else(|| find_missing(&shards, first.head.seeds.shards))
    {
        return Err(Error::Other(fault));
    }
    let script = first.head.script.clone();
    let mut outcomes: Vec<_> = shards.into_iter().flat_map(|shard| shard.outcomes).collect();
    outcomes.sort_by_key(|outcome| outcome.seed);
    print(&script, outcomes, json)
}

/// As on one machine, the first seed that fails sets the exit code.
fn print(script: &str, outcomes: Vec<Outcome>, json: bool) -> Result<(), Error> {
    let (mut rows, mut failure, mut gap) = (Rows::new(script, json), None, None);
    for Outcome { seed, exit_code, is_gap, ending } in outcomes {
        rows.print(seed, ending)?;
        failure = failure.or((exit_code != 0 && !is_gap).then_some((seed, exit_code)));
        gap = gap.or(is_gap.then_some(seed));
    }
    rows.end()?;
    let Some((seed, exit_code)) = failure else {
        let Some(seed) = gap else { return Ok(()) };
        output::note(&format!("the sweep is complete; seed {seed} is the first that met a gap in the lab"));
        return Err(Error::Gap);
    };
    output::note(&format!(
        "the sweep is complete; seed {seed} is the first that failed, with exit code {exit_code}"
    ));
    Err(Error::Exit(exit_code))
}

fn find_mismatch(one: &Shard, other: &Shard) -> Option<String> {
    let (a, b) = (one.head.seeds, other.head.seeds);
    let difference = if one.head.script_checksum != other.head.script_checksum {
        format!("ran scripts with different text ({} and {}) or options", one.head.script, other.head.script)
    } else if (a.first, a.last) != (b.first, b.last) {
        format!("have different seeds ({}..{} and {}..{})", a.first, a.last, b.first, b.last)
    } else if a.shards != b.shards {
        format!("divide the seeds differently ({}/{} and {}/{})", a.shard, a.shards, b.shard, b.shards)
    } else {
        return None;
    };
    Some(format!("{} and {} {difference}; merge only the shards of one sweep", one.location, other.location))
}

/// Expects sorted shards.
fn find_duplicate(shards: &[Shard]) -> Option<String> {
    let pair = shards.windows(2).find(|pair| pair[0].head.seeds == pair[1].head.seeds)?;
    let (one, other, seeds) = (&pair[0].location, &pair[1].location, pair[0].head.seeds);
    Some(format!("{one} and {other} both hold shard {}/{}; leave one out", seeds.shard, seeds.shards))
}

/// Expects sorted shards without duplicates.
fn find_missing(shards: &[Shard], all: u64) -> Option<String> {
    let is_missing = |number: &u64| shards.binary_search_by_key(number, |it| it.head.seeds.shard).is_err();
    let named: Vec<_> =
        (1..=all).filter(is_missing).take(MOST_NAMED).map(|it| format!("{it}/{all}")).collect();
    let list = named.join(", ");
    match (named.len(), all.saturating_sub((shards.len() + named.len()) as u64)) {
        (0, _) => None,
        (1, _) => Some(format!("shard {list} is missing; run it, and merge again")),
        (_, 0) => Some(format!("shards {list} are missing; run them, and merge again")),
        (_, more) => Some(format!("shards {list} and {more} more are missing; run them, and merge again")),
    }
}

//! Changes to the payload of a link that keep it readable, so that odd commands reach the engine.
//!
//! The structures repeat the link formats of version 1, which never change.

use lab_kernel::{Rng, SimDuration, SimTime};
use lab_session::Entry;
use lab_session::link;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::mutate::{self, change_one, number, random_index, random_range};
use crate::seal::{seal, unseal};

/// Kinds of commands are drawn below this number, which leaves room for new ones.
const KINDS: u32 = 100;
/// The longest row of an invented command.
const MOST_CELLS: usize = 12;

/// The payload of `#r1.`.
#[derive(Serialize, Deserialize)]
struct Run {
    seed: u64,
    present: u64,
    back: u64,
    check: u32,
    stems: Vec<String>,
    waits: Vec<u64>,
    kinds: Vec<u8>,
    cells: Vec<i64>,
}

/// The payload of `#h1.`.
#[derive(Serialize, Deserialize)]
struct History {
    run: Vec<u8>,
    name: String,
    named: u32,
    others: Vec<Branch>,
    undone: Vec<u8>,
    seen: Vec<(u64, u64)>,
}

#[derive(Clone, Serialize, Deserialize)]
struct Branch {
    name: String,
    shared: u32,
    rest: Vec<u8>,
}

/// The payload of `#x1.`.
#[derive(Serialize, Deserialize)]
struct Attempt {
    source: String,
    fingerprint: u32,
    variant: u32,
    learner: String,
    seconds: u32,
    steps: Vec<Step>,
    is_over: bool,
    run: Vec<u8>,
}

#[derive(Clone, Serialize, Deserialize)]
struct Step {
    picked: Option<u16>,
    rungs: u16,
    passed: Option<Vec<u8>>,
}

/// Changes a run: a command, a number or a name.
pub(crate) fn run(input: &[u8], other: &[u8], rng: &mut Rng) -> Vec<u8> {
    let commands = match rng.below(10) {
        0..3 => splice_commands(input, other, rng),
        3..5 => (0..3).find_map(|_| add_random_command(input, rng)),
        _ => None,
    };
    commands.unwrap_or_else(|| with_odd_value(input, other, rng))
}

fn with_odd_value(input: &[u8], other: &[u8], rng: &mut Rng) -> Vec<u8> {
    change_payload(input, other, rng, |run: &mut Run, rng| match rng.below(20) {
        0 => run.present = number(rng),
        1 => run.back = number(rng),
        2 => change_one(&mut run.waits, rng, |wait, rng| *wait = number(rng)),
        3..6 => change_one(&mut run.stems, rng, mutate::name),
        6..10 => change_one(&mut run.cells, rng, |cell, rng| {
            *cell = cell.wrapping_add(*mutate::pick(&[-1, 1], rng))
        }),
        _ => change_one(&mut run.cells, rng, |cell, rng| *cell = number(rng).cast_signed()),
    })
}

/// Copies of a run, each with the suffix added to one of its texts. Texts of only letters and digits are left out, to save time.
pub(crate) fn with_suffix_on_each_text(input: &[u8], suffix: &str) -> impl Iterator<Item = Vec<u8>> {
    let count = read::<Run>(input).map_or(0, |run| run.stems.len());
    (0..count).filter_map(move |place| {
        let mut run: Run = read(input)?;
        let is_plain = run.stems[place].chars().all(|c| c.is_ascii_alphanumeric());
        run.stems[place].push_str(suffix);
        (!is_plain).then(|| serialize(&run))
    })
}

/// Changes a run with its branches.
pub(crate) fn history(input: &[u8], other: &[u8], rng: &mut Rng) -> Vec<u8> {
    let donor = read::<History>(other).map(|other| other.run).unwrap_or_default();
    change_payload(input, other, rng, |history: &mut History, rng| match rng.below(12) {
        0 => mutate::name(&mut history.name, rng),
        1 => history.named = number(rng) as u32,
        2 => change_one(&mut history.seen, rng, |seen, rng| *seen = (number(rng), number(rng))),
        3 => history.others.push(Branch { name: number(rng).to_string(), shared: 0, rest: donor }),
        4 => change_one(&mut history.others, rng, |branch, rng| branch.shared = number(rng) as u32),
        5 | 6 => {
            change_one(&mut history.others, rng, |branch, rng| branch.rest = run(&branch.rest, &donor, rng))
        }
        7 | 8 => {
            history.undone = run(&history.undone, &donor, rng);
            history.seen.resize(read::<Run>(&history.undone).map_or(0, |run| run.kinds.len()), (0, 0));
        }
        _ => history.run = run(&history.run, &donor, rng),
    })
}

/// Changes an attempt at a lesson.
pub(crate) fn attempt(input: &[u8], other: &[u8], rng: &mut Rng) -> Vec<u8> {
    let donor = read::<Attempt>(other).map(|other| other.run).unwrap_or_default();
    change_payload(input, other, rng, |attempt: &mut Attempt, rng| match rng.below(12) {
        0 => attempt.source = mutate::lossy(&mutate::text(attempt.source.as_bytes(), other, rng)),
        1 => (attempt.variant, attempt.seconds) = (number(rng) as u32, number(rng) as u32),
        2 => mutate::name(&mut attempt.learner, rng),
        3 => attempt.is_over = !attempt.is_over,
        4 => attempt.steps.extend_from_within(random_range(attempt.steps.len(), 2, rng)),
        5 => change_one(&mut attempt.steps, rng, |step, rng| {
            (step.picked, step.rungs) = (Some(number(rng) as u16), number(rng) as u16);
        }),
        6..9 => change_one(&mut attempt.steps, rng, |step, rng| {
            step.passed = Some(history(step.passed.as_ref().unwrap_or(&attempt.run), &donor, rng));
        }),
        _ => attempt.run = history(&attempt.run, &donor, rng),
    })
}

/// The runs inside an attempt, each as the payload of `#h1.`.
pub(crate) fn runs_of_attempt(input: &[u8]) -> Vec<Vec<u8>> {
    let Some(Attempt { steps, run, .. }) = read(input) else { return Vec::new() };
    steps.into_iter().filter_map(|step| step.passed).chain([run]).collect()
}

fn read<T: DeserializeOwned>(payload: &[u8]) -> Option<T> {
    postcard::from_bytes(payload).ok()
}

/// An input without this structure is changed as a text.
fn change_payload<T: Serialize + DeserializeOwned>(
    input: &[u8],
    other: &[u8],
    rng: &mut Rng,
    change: impl FnOnce(&mut T, &mut Rng),
) -> Vec<u8> {
    let Some(mut payload) = read(input) else { return mutate::text(input, other, rng) };
    change(&mut payload, rng);
    serialize(&payload)
}

fn serialize(payload: &impl Serialize) -> Vec<u8> {
    postcard::to_vec(payload).expect("numbers and texts can be written into memory")
}

/// Adds a command of any kind, also one that no seed has: its row grows until the link can be read.
fn add_random_command(input: &[u8], rng: &mut Rng) -> Option<Vec<u8>> {
    let mut run: Run = read(input)?;
    run.kinds.push(rng.below(KINDS) as u8);
    run.waits.push(0);
    if run.stems.is_empty() {
        run.stems.push("N".into());
    }
    (0..MOST_CELLS).find_map(|place| {
        // The first cell often says which of many variants follows.
        let bound = if place == 0 { *mutate::pick(&[4, 48], rng) } else { *mutate::pick(&[1, 2, 8], rng) };
        run.cells.push(rng.below(bound).into());
        Some(serialize(&run)).filter(|payload| link::decode(&seal('r', payload)).is_ok())
    })
}

/// Leaves commands out, or puts in commands of this run or of the other.
fn splice_commands(input: &[u8], other: &[u8], rng: &mut Rng) -> Option<Vec<u8>> {
    let mut recipe = link::decode(&seal('r', input)).ok()?;
    let donor = link::decode(&seal('r', if rng.chance_permille(300) { input } else { other })).ok()?.commands;
    if rng.chance_permille(250) {
        recipe.commands.drain(random_range(recipe.commands.len(), 4, rng));
    } else {
        let at = random_index(recipe.commands.len() + 1, rng);
        let earliest = recipe.commands[..at].last().map_or(SimTime::ZERO, |before| before.time);
        let latest = recipe.commands.get(at).map_or(recipe.present, |next| next.time);
        let time = (earliest + SimDuration::from_millis(1 << rng.below(20))).min(latest);
        let taken = donor[random_range(donor.len(), 3, rng)].iter();
        recipe.commands.splice(at..at, taken.map(|entry| Entry::new(time, (*entry.command).clone())));
        recipe.present = recipe.present.max(time + SimDuration::from_secs(60));
    }
    recipe.encode().ok().map(|link| unseal(&link))
}

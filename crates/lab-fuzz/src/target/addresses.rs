//! The address of a figure or a plan, without its `#`.

use std::hint::black_box;

use lab_figures::address;
use lab_figures::player::Player;
use lab_kernel::Rng;
use lab_planner::{FIELDS, Options, Planning, Source};

use crate::mutate::{self, lossy, pick};
use crate::{Target, oracle};

pub(crate) const TARGET: Target = Target { name: "addresses", check, mutate, seeds, show: lossy };

const PLAN: &str = "plan";
/// A figure or a plan is stopped after this many slices of work.
const SLICES: usize = 3_000;
/// A phone and a desktop, in pixels.
const FRAMES: [(i32, i32); 2] = [(360, 500), (1_300, 600)];

fn check(input: &[u8]) {
    let fragment = lossy(input);
    match fragment.strip_prefix(PLAN) {
        Some(settings) => check_plan(settings),
        None => check_figure(&fragment),
    }
}

fn check_plan(settings: &str) {
    let Ok(options) = settings.parse::<Options>().inspect_err(oracle::assert_sentence) else { return };
    let address = options.to_string();
    let again = address.parse::<Options>().map(|it| it.to_string());
    assert_eq!(again, Ok(address), "a plan's address changes when it is written again");
    let mut planning = Planning::new(&Source::described(), &options);
    match (0..SLICES).find_map(|_| planning.advance().err()) {
        Some(refusal) => oracle::assert_sentence(&refusal),
        None => drop(black_box(planning.report())),
    }
}

fn check_figure(fragment: &str) {
    let read = address::read(fragment);
    // A damaged address shows what a sound one shows too.
    if read.is_damaged {
        return;
    }
    let mut player = Player::new(read.figure, read.settings, read.pinned, true);
    let again = address::read(&player.address());
    assert!(!again.is_damaged && again.settings == *player.settings(), "a figure's address loses a setting");
    for _ in 0..SLICES {
        if player.is_behind() {
            player.work();
        }
    }
    assert_eq!(player.failure, None, "a control offers a value that the lab refuses");
    black_box(FRAMES.map(|frame| player.draw(frame).map(|sheet| sheet.svg())));
}

/// Usually sets one value, because random edits rarely produce a valid one.
fn mutate(input: &[u8], other: &[u8], rng: &mut Rng) -> Vec<u8> {
    if rng.below(4) == 0 {
        return mutate::text(input, other, rng);
    }
    let fragment = lossy(input);
    let (key, value) =
        if fragment.starts_with(PLAN) { plan_setting(rng) } else { figure_setting(&fragment, rng) };
    let others = fragment.split('&').filter(|word| word.split('=').next() != Some(key));
    format!("{}&{key}={value}", others.collect::<Vec<_>>().join("&")).into_bytes()
}

fn plan_setting(rng: &mut Rng) -> (&'static str, String) {
    let field = pick(&FIELDS, rng);
    if !field.choices.is_empty() {
        return (field.key, pick(field.choices, rng).0.into());
    }
    let unit = field.example.trim_start_matches(|it: char| it.is_ascii_digit());
    let number = if rng.below(2) == 0 { rng.below(20).into() } else { mutate::number(rng) };
    (field.key, format!("{number}{unit}"))
}

fn figure_setting(fragment: &str, rng: &mut Rng) -> (&'static str, String) {
    let read = address::read(fragment);
    let controls = read.figure.controls(&read.settings);
    let control = pick(&controls, rng);
    (control.key, control.word(*pick(&control.values, rng)).to_string())
}

fn seeds() -> Vec<Vec<u8>> {
    let figures = lab_figures::MENU.map(|about| format!("figure-{}", about.name));
    let pinned = figures.clone().map(|figure| figure + "&pinned");
    let plans =
        FIELDS.iter().map(|field| format!("{PLAN}&hosts=3&vms=4x8GB&{}={}", field.key, field.example));
    figures.into_iter().chain(pinned).chain(plans).map(String::into_bytes).collect()
}

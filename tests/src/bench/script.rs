//! The console's interpreter.

use std::collections::BTreeMap;
use std::hint::black_box;

use lab_session::{Session, Start};
use lab_shell::Shell;
use lab_world::preset::Preset;

use super::Stopwatch;

const LOOP: &str = "$s=0; for($i=0;$i -lt 1000000;$i++){$s+=$i}; $s";

pub(super) fn million_turns(stopwatch: &Stopwatch) -> f64 {
    stopwatch.milliseconds(script())
}

pub(super) fn loop_over_floor(stopwatch: &Stopwatch) -> f64 {
    stopwatch.ratio(script(), native_baseline)
}

fn script() -> impl FnMut() {
    let mut session = Session::new(Start { preset: Preset::Empty, seed: 1 });
    let mut shell = Shell::new();
    move || assert_eq!(shell.run(LOOP, &mut session).lines(), ["499999500000"])
}

/// The same loop in Rust, with its variables looked up by name.
fn native_baseline() {
    let mut variables = BTreeMap::from([("i", 0_i64), ("s", 0)]);
    while variables[black_box("i")] < 1_000_000 {
        let i = variables[black_box("i")];
        *variables.entry(black_box("s")).or_default() += i;
        *variables.entry(black_box("i")).or_default() += 1;
    }
    black_box(variables);
}

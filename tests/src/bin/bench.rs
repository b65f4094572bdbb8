//! Prints one JSON line for each benchmark; started by `cargo xtask bench`, natively and as Wasm in Node. Words
//! after it choose the benchmarks whose names contain one of them.

use lab_tests::bench::{Stopwatch, run_all};
use lab_tests::clock::computed_ms;

#[cfg(not(target_arch = "wasm32"))]
#[allow(clippy::print_stdout, reason = "the lines are its answer")]
fn main() {
    let (once, words): (Vec<String>, Vec<String>) =
        std::env::args().skip(1).partition(|word| word == "--once");
    let stopwatch = Stopwatch::new(computed_ms);
    run_all(if once.is_empty() { stopwatch } else { stopwatch.counted() }, &words, |line| println!("{line}"));
}

#[cfg(target_arch = "wasm32")]
fn main() {
    use js_sys::{Array, Reflect, global};

    let given = Reflect::get(&global(), &"process".into()).and_then(|it| Reflect::get(&it, &"argv".into()));
    // Node and the script come first.
    let given = Array::from(&given.expect("it runs in Node")).to_vec().into_iter().skip(2);
    let words: Vec<String> = given.filter_map(|word| word.as_string()).collect();
    run_all(Stopwatch::new(computed_ms), &words, |line| web_sys::console::log_1(&line.into()));
}

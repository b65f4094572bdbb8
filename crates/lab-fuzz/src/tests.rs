//! What every test run does without libFuzzer: the kept inputs, and a fixed series of mutations of the corpus.

use std::panic::catch_unwind;
use std::thread;

use lab_kernel::Rng;
use lab_session::link;

use crate::mutate::pick;
use crate::seal::seal;
use crate::target::{addresses, imports, lessons, links, scripts, stored};
use crate::{Target, corpus};

/// A quarter of the page's stack, for a margin.
const STACK_BYTES: usize = 1 << 20;

fn mutations(target: &Target, count: usize) -> Vec<Vec<u8>> {
    let (corpus, mut rng) = (target.corpus(), Rng::stream(1, target.name));
    let mutation = |_| {
        let input = pick(&corpus, &mut rng).clone();
        (0..=rng.below(3))
            .fold(input, |input, _| (target.mutate)(&input, pick::<Vec<u8>>(&corpus, &mut rng), &mut rng))
    };
    (0..count).map(mutation).collect()
}

fn assert_no_panic(target: &Target, count: usize) {
    let (inputs, check) =
        ([target.regressions(), target.corpus(), mutations(target, count)].concat(), target.check);
    let failing = move || {
        let failing = inputs.iter().filter(|input| catch_unwind(|| check(input)).is_err());
        failing.map(|input| corpus::line(input)).collect::<Vec<_>>()
    };
    let thread = thread::Builder::new().stack_size(STACK_BYTES).spawn(failing).unwrap();
    let failing = thread.join().unwrap();
    assert!(
        failing.is_empty(),
        "add these lines to regressions/{}.inputs:\n{}",
        target.name,
        failing.join("\n")
    );
}

#[test]
fn link_inputs_pass_all_checks() {
    assert_no_panic(&links::TARGET, 100);
}

#[test]
fn stored_run_inputs_pass_all_checks() {
    assert_no_panic(&stored::TARGET, 50);
}

#[test]
fn script_inputs_pass_all_checks() {
    assert_no_panic(&scripts::TARGET, 500);
}

#[test]
fn lesson_inputs_pass_all_checks() {
    assert_no_panic(&lessons::TARGET, 25);
}

#[test]
fn import_inputs_pass_all_checks() {
    assert_no_panic(&imports::TARGET, 250);
}

#[test]
fn address_inputs_pass_all_checks() {
    assert_no_panic(&addresses::TARGET, 20);
}

/// If the seal or a structure in `forge` were wrong, the targets would test nothing but the first refusal.
#[test]
fn enough_mutated_links_pass_the_checksum_to_exercise_the_decoder() {
    for (target, kind) in [(&links::TARGET, 'r'), (&stored::TARGET, 'h')] {
        let read =
            mutations(target, 100).iter().filter(|input| link::decode(&seal(kind, input)).is_ok()).count();
        assert!(read >= 25, "{}: {read} of 100", target.name);
    }
}

//! Fuzz targets for every kind of untrusted input. `docs/contributing/fuzzing.md` is the manual.
//!
//! A target is a plain function that panics when an input reveals a bug. The tests of this crate and libFuzzer
//! (`bin/fuzzer.rs`) call the same functions.

pub mod corpus;
mod forge;
mod mutate;
mod oracle;
mod samples;
mod seal;
mod target;
#[cfg(test)]
mod tests;

use lab_kernel::Rng;

/// One kind of untrusted input.
pub struct Target {
    /// Its name on the command line, and the name of its files.
    pub name: &'static str,
    /// Runs an input, and panics if an assertion fails.
    pub check: fn(&[u8]),
    /// Changes the first input and keeps its structure. It may take parts from the second.
    pub mutate: fn(&[u8], &[u8], &mut Rng) -> Vec<u8>,
    /// Valid inputs, made from the files of this repository.
    pub seeds: fn() -> Vec<Vec<u8>>,
    /// Describes an input for a person.
    pub show: fn(&[u8]) -> String,
}

pub static TARGETS: [Target; 6] = [
    target::links::TARGET,
    target::stored::TARGET,
    target::scripts::TARGET,
    target::lessons::TARGET,
    target::imports::TARGET,
    target::addresses::TARGET,
];

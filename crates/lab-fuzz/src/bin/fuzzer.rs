//! The targets under libFuzzer. `cargo xtask fuzz` starts this program; libFuzzer ignores options with two hyphens.
//!
//! * `--target=NAME` chooses the target.
//! * `--findings=FOLDER` records each kind of panic there and goes on. Without it, the first panic ends the program.
//! * `--seed=FOLDER` writes the seeds and the kept inputs there, and ends.
//! * `--keep=FOLDER` replaces the repository's corpus with a sample of the files there, and ends.

#![no_main]

use std::cell::RefCell;
use std::fs::File;
use std::io::{Seek, Write};
use std::panic::{self, AssertUnwindSafe};
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::{env, fs, process};

use lab_fuzz::{TARGETS, Target, corpus};
use lab_kernel::Rng;
use libfuzzer_sys::{Corpus, fuzz_crossover, fuzz_mutator, fuzz_target, fuzzer_mutate};

static TARGET: LazyLock<&Target> = LazyLock::new(|| {
    let name = option("--target=").unwrap_or_default();
    TARGETS.iter().find(|target| target.name == name).expect("--target names a target")
});
static FINDINGS: LazyLock<Option<PathBuf>> = LazyLock::new(|| option("--findings=").map(PathBuf::from));

thread_local! {
    /// The place and the message of the last panic.
    static LAST_PANIC: RefCell<String> = const { RefCell::new(String::new()) };
}

fuzz_target!(init: start(), |input: &[u8]| -> Corpus {
    save_running_input(input);
    record_panics(input, || (TARGET.check)(input)).map_or(Corpus::Reject, |()| Corpus::Keep)
});

// With both functions, libFuzzer takes half of its mutations from each.
fuzz_mutator!(|data: &mut [u8], size: usize, most: usize, _seed: u32| { fuzzer_mutate(data, size, most) });

fuzz_crossover!(|input: &[u8], other: &[u8], out: &mut [u8], seed: u32| {
    let mutate = || (TARGET.mutate)(input, other, &mut Rng::stream(seed.into(), TARGET.name));
    let mutated = record_panics(input, mutate).unwrap_or_default();
    let size = mutated.len().min(out.len());
    out[..size].copy_from_slice(&mutated[..size]);
    size
});

fn option(name: &str) -> Option<String> {
    env::args().find_map(|word| word.strip_prefix(name).map(str::to_owned))
}

fn start() {
    if let Some(folder) = option("--seed=") {
        write_seeds(Path::new(&folder));
        process::exit(0);
    }
    if let Some(folder) = option("--keep=") {
        replace_corpus(Path::new(&folder));
        process::exit(0);
    }
    if FINDINGS.is_some() {
        panic::set_hook(Box::new(|panic| {
            let place = panic.location().map(ToString::to_string).unwrap_or_default();
            LAST_PANIC.set(format!("{place} {}", panic.payload_as_str().unwrap_or_default()));
        }));
    }
}

fn write_seeds(folder: &Path) {
    for input in [(TARGET.seeds)(), TARGET.corpus(), TARGET.regressions()].concat() {
        write(&folder.join(format!("seed-{:08x}", crc32fast::hash(&input))), &input);
    }
}

/// libFuzzer names a file after the hash of its content, so the first files are a fair sample.
fn replace_corpus(folder: &Path) {
    let entries = fs::read_dir(folder).expect("the folder can be read").flatten();
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.path()).collect();
    files.sort();
    TARGET.replace_corpus(files.iter().map(|file| fs::read(file).expect("an input can be read")));
}

/// A stack overflow ends the program at once, so the input is written down before it runs.
fn save_running_input(input: &[u8]) {
    static RUNNING: LazyLock<Option<File>> =
        LazyLock::new(|| File::create(FINDINGS.as_ref()?.join("running")).ok());
    let Some(mut file) = RUNNING.as_ref() else { return };
    let written =
        file.rewind().and_then(|()| file.write_all(input)).and_then(|()| file.set_len(input.len() as u64));
    written.expect("the folder can be written");
}

/// Does the work. If it panics, keeps the shortest input for this kind of panic, with a note beside it.
fn record_panics<T>(input: &[u8], work: impl FnOnce() -> T) -> Option<T> {
    let Some(folder) = &*FINDINGS else { return Some(work()) };
    if let Ok(done) = panic::catch_unwind(AssertUnwindSafe(work)) {
        return Some(done);
    }
    let message = LAST_PANIC.take();
    let file = folder.join(format!("panic-{:08x}", crc32fast::hash(panic_signature(&message).as_bytes())));
    if !fs::metadata(&file).is_ok_and(|known| known.len() <= input.len() as u64) {
        let shown = panic::catch_unwind(|| (TARGET.show)(input)).unwrap_or_default();
        let note = format!("{message}\n\n{shown}\n\nAs a line for regressions/:\n{}\n", corpus::line(input));
        write(&file.with_extension("txt"), note.as_bytes());
        write(&file, input);
    }
    None
}

/// The place of a panic, and the words of its message before the first detail.
fn panic_signature(message: &str) -> String {
    let (place, words) = message.split_once(' ').unwrap_or_default();
    let is_detail = |letter: char| !letter.is_ascii_alphabetic() && !" -_".contains(letter);
    format!("{place} {}", words.split(is_detail).next().unwrap_or_default())
}

fn write(file: &Path, bytes: &[u8]) {
    fs::write(file, bytes).expect("the folder can be written");
}

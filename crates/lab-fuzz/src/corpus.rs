//! The inputs in the repository: one file for each target, one input a line, percent-encoded.
//! A line that begins with `#` is a comment.

use std::fs;
use std::path::{Path, PathBuf};

use crate::Target;

/// The most inputs in the corpus of a target. Every test run replays them.
const MOST_INPUTS: usize = 120;
const MOST_BYTES: usize = 80_000;

impl Target {
    /// A sample of the inputs that reached new code.
    pub fn corpus(&self) -> Vec<Vec<u8>> {
        read(&file("corpus", self.name))
    }

    /// Regression inputs.
    pub fn regressions(&self) -> Vec<Vec<u8>> {
        read(&file("regressions", self.name))
    }

    /// Replaces the corpus with as many of these inputs as it may hold, the first ones first.
    pub fn replace_corpus(&self, inputs: impl Iterator<Item = Vec<u8>>) {
        let mut room = MOST_BYTES;
        let fits = |line: &String| room.checked_sub(line.len()).map(|left| room = left).is_some();
        let lines = inputs.map(|input| line(&input) + "\n").filter(fits).take(MOST_INPUTS);
        let mut lines: Vec<String> = lines.collect();
        lines.sort();
        let head = format!("# Written by `cargo xtask fuzz {} --minimise`.\n", self.name);
        fs::write(file("corpus", self.name), head + &lines.concat()).expect("the corpus can be written");
    }
}

/// An input as a line of such a file.
pub fn line(input: &[u8]) -> String {
    let encode = |byte: &u8| match byte {
        b' '..=b'~' if !b"%#".contains(byte) => char::from(*byte).to_string(),
        _ => format!("%{byte:02X}"),
    };
    input.iter().map(encode).collect()
}

pub(crate) fn file(folder: &str, target: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(folder).join(format!("{target}.inputs"))
}

/// A file that does not exist holds no inputs.
pub(crate) fn read(file: &Path) -> Vec<Vec<u8>> {
    let text = fs::read_to_string(file).unwrap_or_default();
    text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).map(input).collect()
}

fn input(line: &str) -> Vec<u8> {
    let mut parts = line.split('%');
    let mut bytes = Vec::from(parts.next().unwrap_or_default());
    for part in parts {
        let (code, rest) = part.split_at(2);
        bytes.push(u8::from_str_radix(code, 16).expect("two hexadecimal digits follow each %"));
        bytes.extend(rest.bytes());
    }
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_byte_round_trips_through_a_corpus_line() {
        let bytes: Vec<u8> = (*b"#").into_iter().chain(0..=u8::MAX).collect();
        let line = line(&bytes);
        assert!(line.lines().count() == 1 && !line.starts_with('#'));
        assert_eq!(input(&line), bytes);
    }
}

//! Keeps the manual's table of downloads true.

use std::fs;

use super::weigh::Bytes;
use crate::error::{Error, Result};
use crate::workspace::Workspace;

const PAGE: &str = "docs/how-to/host.md";
/// A figure in the manual may be off by this much.
const TOLERANCE_PERCENT: u64 = 3;

/// What a first visit has fetched at four moments.
pub(super) struct Downloads {
    pub(super) first_load: Bytes,
    pub(super) first_lesson: Bytes,
    pub(super) figure: Bytes,
    pub(super) whole: Bytes,
}

impl Downloads {
    /// The beginning of each row of the table, and its sizes with brotli, with gzip and uncompressed.
    fn rows(&self) -> [(&'static str, [u64; 3]); 4] {
        [
            ("| The lab starts |", &self.first_load),
            ("| Lesson 1 shows its picture and takes an answer |", &self.first_lesson),
            ("| A figure plays |", &self.figure),
            ("| All parts have arrived |", &self.whole),
        ]
        .map(|(label, bytes)| (label, [bytes.brotli, bytes.gzip, bytes.raw]))
    }
}

pub(super) fn check(workspace: &Workspace, downloads: &Downloads) -> Result {
    let text = read(workspace)?;
    downloads.rows().into_iter().find(|(label, sizes)| !is_stated(&text, label, *sizes)).map_or(
        Ok(()),
        |(label, sizes)| {
            Err(Error::new(
                "size",
                format!("{PAGE} should say {}", format_row(label, sizes)),
                "Run `cargo xtask size --accept`",
            ))
        },
    )
}

pub(super) fn write(workspace: &Workspace, downloads: &Downloads) -> Result {
    let updated = |line: &str| {
        let found = downloads.rows().into_iter().find(|(label, _)| line.starts_with(label));
        found.map_or_else(|| line.to_owned(), |(label, sizes)| format_row(label, sizes)) + "\n"
    };
    let (path, text) = (workspace.root.join(PAGE), read(workspace)?.lines().map(updated).collect::<String>());
    fs::write(&path, text).map_err(|error| Error::unwritable(&path, &error))
}

fn read(workspace: &Workspace) -> Result<String> {
    let path = workspace.root.join(PAGE);
    fs::read_to_string(&path).map_err(|error| Error::unreadable(&path, &error))
}

/// Sizes are rounded up to 10 kB.
fn format_row(label: &str, sizes: [u64; 3]) -> String {
    let cell = |bytes: u64| format!(" {} kB |", lab_text::grouped(bytes.div_ceil(10_000) * 10));
    format!("{label}{}", sizes.map(cell).concat())
}

fn is_stated(text: &str, label: &str, sizes: [u64; 3]) -> bool {
    let cells = text.lines().find_map(|line| line.strip_prefix(label)).unwrap_or_default().replace(',', "");
    let mut stated = cells.split_whitespace().filter_map(|word| word.parse::<u64>().ok());
    let is_near = |kb: u64, bytes: u64| (kb * 1_000).abs_diff(bytes) * 100 <= bytes * TOLERANCE_PERCENT;
    sizes.into_iter().all(|bytes| stated.next().is_some_and(|kb| is_near(kb, bytes)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_documented_size_stays_valid_within_the_tolerance() {
        let text = format_row("| A |", [401_000, 1_500_000, 5_000_000]);
        assert_eq!(text, "| A | 410 kB | 1,500 kB | 5,000 kB |");
        assert!(is_stated(&text, "| A |", [401_000, 1_530_000, 5_000_000]));
        assert!(!is_stated(&text, "| A |", [401_000, 1_600_000, 5_000_000]));
        assert!(!is_stated(&text, "| B |", [401_000, 1_500_000, 5_000_000]));
    }
}

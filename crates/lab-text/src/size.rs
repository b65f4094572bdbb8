//! Sizes. The units are binary (1,024) and have the names that Windows gives them.

use crate::number::{figures, tenths, unit_for};

const KB: u64 = 1 << 10;
const MB: u64 = 1 << 20;
const GB: u64 = 1 << 30;
const TB: u64 = 1 << 40;
const UNITS: [(u64, &str); 5] = [(TB, "TB"), (GB, "GB"), (MB, "MB"), (KB, "KB"), (1, "B")];

/// As the page shows a size: `1.5 GB`, `113 MB`, `1,000 MB`.
pub fn bytes(bytes: u64) -> String {
    let (factor, name) = unit_for(bytes, &UNITS);
    ByteUnit { factor, name }.text(bytes)
}

/// As the console prints a size: `1.5 GB`, `113 MB`, `1000 MB`.
pub fn bytes_ungrouped(bytes: u64) -> String {
    let (unit, name) = unit_for(bytes, &UNITS);
    match bytes / unit {
        ..100 => format!("{} {name}", tenths(bytes, unit)),
        // Rounded to tenths first, so x.45 goes up.
        whole => format!("{} {name}", whole + u64::from(bytes % unit * 20 >= unit * 9)),
    }
}

/// For a table that people edit, where no megabyte may be rounded away. Always in MB or GB.
pub fn bytes_editable(bytes: u64) -> String {
    let megabytes = bytes / MB;
    if bytes < GB || !megabytes.is_multiple_of(256) {
        return format!("{megabytes} MB");
    }
    let quarters = ["", ".25", ".5", ".75"];
    format!("{}{} GB", megabytes / 1_024, quarters[(megabytes / 256 % 4) as usize])
}

/// As it is typed, without rounding: `4GB`, `1536MB`, or a plain number if no unit divides it.
pub fn bytes_exact(bytes: u64) -> String {
    match UNITS.into_iter().find(|(unit, _)| bytes >= *unit && bytes.is_multiple_of(*unit)) {
        Some((unit @ KB.., name)) => format!("{}{name}", bytes / unit),
        _ => bytes.to_string(),
    }
}

/// The unit of a whole column of sizes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ByteUnit {
    factor: u64,
    name: &'static str,
}

impl ByteUnit {
    /// The unit in which a column whose largest value is `max` bytes is easy to read: up to four figures
    /// before the point, so 4 GB of memory reads 4,096 MB and its small remainders do not become 0.0 GB.
    pub fn for_max(max: u64) -> ByteUnit {
        // Switch to GB or TB at 10,000 of the smaller unit, and to MB at 1 MB.
        let large = [(TB, "TB"), (GB, "GB"), (MB, "MB")].into_iter().zip([10_000 * GB, 10_000 * MB, MB]);
        let fitting = large.filter(|(_, least)| max >= *least).map(|(unit, _)| unit).next();
        let (factor, name) = fitting.unwrap_or(if max > KB { (KB, "KB") } else { (1, "B") });
        ByteUnit { factor, name }
    }

    pub fn name(self) -> &'static str {
        self.name
    }

    /// The number alone: `1,068`, `0.4`.
    pub fn number(self, bytes: u64) -> String {
        figures(bytes, self.factor)
    }

    /// Number and unit: `1,068 MB`.
    pub fn text(self, bytes: u64) -> String {
        format!("{} {}", self.number(bytes), self.name)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_formatted_in_readable_units() {
        let table = [
            (0, "0 B"),
            (512, "512 B"),
            (4 * KB, "4 KB"),
            (113 * MB, "113 MB"),
            (1536 * MB, "1.5 GB"),
            (500 * GB, "500 GB"),
            (4 * TB, "4 TB"),
        ];
        for (n, text) in table {
            assert_eq!(bytes(n), text);
        }
    }

    #[test]
    fn sizes_in_a_column_share_one_unit() {
        let unit = ByteUnit::for_max(4 * GB);
        assert_eq!(unit.text(4 * GB), "4,096 MB");
        assert_eq!(unit.text(43 * MB), "43 MB");
        assert_eq!(unit.text(300 * KB), "0.29 MB");
        assert_eq!(ByteUnit::for_max(64 * GB).text(64 * GB), "64 GB");
        assert_eq!(ByteUnit::for_max(700 * KB).text(4 * KB), "4 KB");
    }

    #[test]
    fn each_format_rounds_to_its_own_precision() {
        let table = [
            (0, ["0 B", "0 B", "0 MB", "0"]),
            (4 * KB, ["4 KB", "4 KB", "0 MB", "4KB"]),
            (100 * MB + 461 * KB, ["100 MB", "101 MB", "100 MB", "102861KB"]),
            (GB - 1, ["1,024 MB", "1024 MB", "1023 MB", "1073741823"]),
            (1_280 * MB, ["1.3 GB", "1.3 GB", "1.25 GB", "1280MB"]),
            (2 * TB, ["2 TB", "2 TB", "2048 GB", "2TB"]),
        ];
        for (size, texts) in table {
            assert_eq!(
                [bytes, bytes_ungrouped, bytes_editable, bytes_exact].map(|format| format(size)),
                texts
            );
        }
    }
}

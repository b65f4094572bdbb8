//! Sizes, speeds and times as people type them, and as the plan prints them. Each needs a unit, except zero.

use lab_units::text::{parse_bits_per_sec, parse_bytes, parse_nanos};
use lab_units::{BitsPerSec, Bytes};

/// The words for units of time that [`parse_nanos`] does not know, each with its own.
const TIME_UNITS: [(&str, &str); 4] = [
    ("sec secs second seconds", "s"),
    ("min mins minute minutes", "m"),
    ("hr hrs hour hours", "h"),
    ("day days", "d"),
];

/// Reads `384GB`, `1.5 TB` or `1,024 GB`.
pub fn parse_size(text: &str) -> Option<Bytes> {
    let (number, unit) = number_and_unit(text)?;
    parse_bytes(&(number + unit))
}

/// Reads `500MB/s`, `100 Mb/s` or `4Gbps`. A capital B means bytes. `mb/s` is refused, because people write it for both.
pub(crate) fn parse_speed(text: &str) -> Option<BitsPerSec> {
    let (number, unit) = number_and_unit(text)?;
    let in_bits = |prefix: &str| parse_bits_per_sec(&format!("{number}{prefix}bps"));
    if let Some(prefix) = ["B/s", "B/S", "Bps"].iter().find_map(|end| unit.strip_suffix(end)) {
        return in_bits(prefix)?.0.checked_mul(8).map(BitsPerSec);
    }
    match unit.strip_suffix("b/s") {
        Some(prefix) => in_bits(prefix).filter(|_| prefix.starts_with(char::is_uppercase)),
        None => parse_bits_per_sec(&format!("{number}{unit}")),
    }
}

/// Reads `45s`, `20 min` or `1 h 30 min`, in nanoseconds.
pub(crate) fn parse_time(text: &str) -> Option<u64> {
    let (mut rest, mut total) = (text.trim(), 0_u64);
    loop {
        let unit_at = rest.find(char::is_alphabetic).unwrap_or(rest.len());
        let end = rest[unit_at..].find(|it: char| it.is_ascii_digit()).map_or(rest.len(), |at| unit_at + at);
        let (number, unit) = number_and_unit(&rest[..end])?;
        let word = TIME_UNITS.iter().find(|it| it.0.split(' ').any(|word| word.eq_ignore_ascii_case(unit)));
        total = total.checked_add(parse_nanos(&(number + word.map_or(unit, |it| it.1)))?)?;
        rest = &rest[end..];
        if rest.is_empty() {
            return Some(total);
        }
    }
}

/// The number comes without the commas between its thousands.
fn number_and_unit(text: &str) -> Option<(String, &str)> {
    let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let (number, unit) = (number.trim(), unit.trim());
    let whole = number.split('.').next().unwrap_or(number);
    let is_grouped_well = !whole.starts_with("0,") && whole.split(',').skip(1).all(|group| group.len() == 3);
    (is_grouped_well && (!unit.is_empty() || number == "0"))
        .then(|| (whole.replace(',', "") + &number[whole.len()..], unit))
}

/// A size for a field of the form: in GB from 1 GB on, so that a bare number typed over it means what it seems to.
pub fn size_for_field(size: Bytes) -> String {
    if size < Bytes::gib(1) {
        return lab_text::bytes_editable(size.0);
    }
    let tenths = (size.0 * 10 + (1 << 29)) >> 30;
    let fraction = if tenths.is_multiple_of(10) { String::new() } else { format!(".{}", tenths % 10) };
    format!("{}{fraction} GB", lab_text::grouped(tenths / 10))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bits_are_never_taken_for_bytes() {
        let megabits = |text| parse_speed(text).map(|speed| speed.0 / 1_000_000);
        assert_eq!(
            ["8 Gb/s", "8 GB/s", "8Gbps", "8 GBps"].map(megabits),
            [8_000, 64_000, 8_000, 64_000].map(Some)
        );
        assert_eq!(["1,000 Mb/s", "10 Gbit/s", "10GBPS"].map(megabits), [1_000, 10_000, 10_000].map(Some));
        assert_eq!(["8 gb/s", "8000000", "8 GB"].map(megabits), [None; 3]);
    }

    #[test]
    fn a_time_needs_a_unit_and_may_have_several() {
        let seconds = |text| parse_time(text).map(|nanos| nanos / 1_000_000_000);
        assert_eq!(
            ["1 h 30 min", "1h30m", "1.5 hours", "90\u{a0}min", "5400s"].map(seconds),
            [Some(5_400); 5]
        );
        assert_eq!(["20", "1 h 30", "", "min", "5 miles"].map(seconds), [None; 5]);
    }

    #[test]
    fn a_comma_in_a_size_separates_thousands() {
        assert_eq!(parse_size("1,024 GB"), Some(Bytes::gib(1_024)));
        assert_eq!(["1,5 TB", "0,500 TB", "384"].map(parse_size), [None; 3]);
        assert_eq!([Bytes::gib(1_024), Bytes::mib(261_760)].map(size_for_field), ["1,024 GB", "255.6 GB"]);
    }
}

//! Rates in bits per second. The units are decimal, as links are sold.

use crate::number::{figures, tenths, unit_for};

const MEGA: u64 = 1_000_000;
const GIGA: u64 = 1_000_000_000;
const UNITS: [(u64, &str); 4] = [(GIGA, "Gbps"), (MEGA, "Mbps"), (1_000, "Kbps"), (1, "bps")];

/// A measured rate, as charts show it: `1.5 Mbps`, `949 Mbps`, `1.5 Gbps`.
pub fn rate(bits: u64) -> String {
    let (unit, name) = unit_for(bits, &UNITS);
    format!("{} {name}", figures(bits, unit))
}

/// A measured rate, as the console prints it, without a decimal below 1 Gbps: `2 Mbps`, `949 Mbps`, `1.5 Gbps`.
pub fn rate_whole(bits: u64) -> String {
    match unit_for(bits, &UNITS) {
        (GIGA, name) => format!("{} {name}", tenths(bits, GIGA)),
        (unit, name) => format!("{} {name}", (bits + unit / 2) / unit),
    }
}

/// A configured rate, in the largest unit in which one decimal loses nothing: `2.5 Gbps`, `1250 Mbps`.
pub fn rate_exact(bits: u64) -> String {
    match UNITS[..3].iter().find(|(unit, _)| bits >= *unit && bits.is_multiple_of(unit / 10)) {
        Some((unit, name)) => format!("{} {name}", tenths(bits, *unit)),
        None => format!("{bits} bps"),
    }
}

/// Megabits per second without the unit, for a column of them.
pub fn megabits(bits: u64) -> String {
    figures(bits, MEGA)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_format_rounds_to_its_own_precision() {
        let table = [
            (0, ["0 bps"; 3]),
            (64_000, ["64 Kbps"; 3]),
            (1_500_000, ["1.5 Mbps", "2 Mbps", "1.5 Mbps"]),
            (949_285_714, ["949 Mbps", "949 Mbps", "949285714 bps"]),
            (GIGA, ["1 Gbps"; 3]),
            (1_250 * MEGA, ["1.3 Gbps", "1.3 Gbps", "1250 Mbps"]),
            (1_500 * MEGA, ["1.5 Gbps"; 3]),
        ];
        for (bits, texts) in table {
            assert_eq!([rate, rate_whole, rate_exact].map(|format| format(bits)), texts);
        }
        assert_eq!(megabits(1_500 * MEGA), "1,500");
    }
}

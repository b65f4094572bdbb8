//! Durations and the simulated clock. Every argument is in nanoseconds.

use crate::number::{figures, tenths};

const MS: u64 = 1_000_000;
const SECOND: u64 = 1_000 * MS;
const MINUTE: u64 = 60 * SECOND;
const TENTH: u64 = SECOND / 10;
const HUNDRED_S: u64 = 100 * SECOND;
const HUNDRED_MIN: u64 = 100 * MINUTE;

/// As charts show a duration: `0.98 s`, `35.6 s`, `1.4 min`, `2.3 h`; below a tenth of a second `19 ms`.
pub fn duration(ns: u64) -> String {
    match ns {
        0 => "0 s".into(),
        1..1_000 => format!("{ns} ns"),
        1_000..MS => format!("{} µs", figures(ns, 1_000)),
        MS..TENTH => format!("{} ms", figures(ns, MS)),
        TENTH..HUNDRED_S => format!("{} s", figures(ns, SECOND)),
        HUNDRED_S..HUNDRED_MIN => format!("{} min", figures(ns, MINUTE)),
        HUNDRED_MIN.. => format!("{} h", figures(ns, 60 * MINUTE)),
    }
}

/// As the console prints a duration: `< 1 ms`, `980 ms`, `35.6 s`, `1.4 min`, `2.3 h`.
pub fn duration_whole_millis(ns: u64) -> String {
    match ns {
        1..MS => "< 1 ms".to_owned(),
        0 | MS..SECOND => format!("{} ms", ns / MS),
        SECOND..HUNDRED_S => format!("{} s", tenths(ns, SECOND)),
        HUNDRED_S..HUNDRED_MIN => format!("{} min", tenths(ns, MINUTE)),
        HUNDRED_MIN.. => format!("{} h", tenths(ns, 60 * MINUTE)),
    }
}

/// Seconds without the unit, for a column of them: `0.19`, `35.6`, `304`.
pub fn seconds(ns: u64) -> String {
    figures(ns, SECOND)
}

/// The simulated clock: `00:07:42.318`.
pub fn clock(ns: u64) -> String {
    let ms = ns / MS;
    format!("{:02}:{:02}:{:02}.{:03}", ms / 3_600_000, ms / 60_000 % 60, ms / 1_000 % 60, ms % 1_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_have_no_false_precision() {
        let table = [
            (0, "0 s"),
            (500, "500 ns"),
            (19 * MS, "19 ms"),
            (110 * MS, "0.11 s"),
            (980 * MS, "0.98 s"),
            (35_614 * MS, "35.6 s"),
            (999_999_999, "1 s"),
            (103 * SECOND, "1.7 min"),
            (2 * 60 * MINUTE, "2 h"),
        ];
        for (ns, text) in table {
            assert_eq!(duration(ns), text);
        }
    }

    #[test]
    fn console_shows_durations_below_a_second_in_milliseconds() {
        let printed = [0, 300, 9_300, 98_000, 105_000, 7_560_000].map(|ms| duration_whole_millis(ms * MS));
        assert_eq!(printed, ["0 ms", "300 ms", "9.3 s", "98 s", "1.8 min", "2.1 h"]);
        assert_eq!(duration_whole_millis(7), "< 1 ms");
    }

    #[test]
    fn a_column_of_seconds_stays_in_seconds() {
        assert_eq!([190 * MS, 35_614 * MS, 304 * SECOND].map(seconds), ["0.19", "35.6", "304"]);
    }

    #[test]
    fn clock_counts_hours_minutes_seconds_and_thousandths() {
        assert_eq!(clock(462_318_900_000), "00:07:42.318");
        assert_eq!(clock(100 * 3600 * SECOND), "100:00:00.000");
    }
}

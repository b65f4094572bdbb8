//! The units of the axes. plotters puts its ticks at round numbers, so each axis counts in fractions of a familiar unit.

use std::ops::Range;

const SECOND: u64 = 1_000_000_000;
const MINUTE: u64 = 60 * SECOND;
const HOUR: u64 = 60 * MINUTE;
/// Times from here on are written in minutes, and in hours.
const IN_MINUTES: u64 = 100 * SECOND;
const IN_HOURS: u64 = 2 * HOUR;
/// An axis counts this many steps to its unit.
const STEPS: u128 = 100_000;

/// An axis of nanoseconds or of bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Axis {
    pub(crate) from: u64,
    pub(crate) to: u64,
    unit: u64,
}

impl Axis {
    /// It is at least a second long.
    pub(crate) fn time(from: u64, to: u64) -> Self {
        let span = to.saturating_sub(from).max(SECOND);
        let unit = match span {
            ..IN_MINUTES => SECOND,
            IN_MINUTES..IN_HOURS => MINUTE,
            _ => HOUR,
        };
        Self { from, to: from + span, unit }
    }

    pub(crate) fn bytes(most: u64) -> Self {
        let to = most.max(1 << 10);
        Self { from: 0, to, unit: 1 << (to.ilog2() / 10 * 10).min(40) }
    }

    /// Where a quantity lies on the axis.
    pub(crate) fn value(&self, quantity: u64) -> u64 {
        (u128::from(quantity.clamp(self.from, self.to)) * STEPS / u128::from(self.unit)) as u64
    }

    pub(crate) fn range(&self) -> Range<u64> {
        self.value(self.from)..self.value(self.to)
    }

    pub(crate) fn quantity(&self, value: u64) -> u64 {
        (u128::from(value) * u128::from(self.unit) / STEPS) as u64
    }

    /// The label of a tick, as the simulated clock shows that time.
    pub(crate) fn clock_text(&self, at: u64) -> String {
        let (seconds, tenths) = (at / SECOND, at % SECOND / (SECOND / 10));
        let fraction = if tenths > 0 { format!(".{tenths}") } else { String::new() };
        match self.to {
            ..IN_MINUTES if at == 0 => "0 s".into(),
            ..IN_MINUTES => lab_text::duration(at),
            IN_MINUTES..IN_HOURS => format!("{}:{:02}{fraction} min", seconds / 60, seconds % 60),
            _ if self.to - self.from < 20 * MINUTE => {
                format!("{}:{:02}:{:02}{fraction}", seconds / 3_600, seconds / 60 % 60, seconds % 60)
            }
            _ => format!("{}:{:02} h", seconds / 3_600, seconds / 60 % 60),
        }
    }

    /// Only an axis of a few seconds has ticks between the seconds.
    pub(crate) fn widest_label(&self) -> String {
        let fraction = if self.to - self.from < 10 * SECOND { SECOND / 2 } else { 0 };
        self.clock_text(self.to / SECOND * SECOND + fraction)
    }

    /// The label of the tick at this value. All ticks of an axis have one unit.
    pub(crate) fn bytes_text(&self, value: u64) -> String {
        let unit = ["KB", "MB", "GB", "TB"][self.unit.ilog2() as usize / 10 - 1];
        let tenths = u128::from(value) * 10 / STEPS;
        match (tenths / 10, tenths % 10) {
            (0, 0) => "0".into(),
            (whole, 0) => format!("{whole} {unit}"),
            (whole, tenth) => format!("{whole}.{tenth} {unit}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use plotters::coord::ranged1d::Ranged;
    use plotters::coord::types::RangedCoordu64;

    use super::*;

    fn ticks(axis: Axis) -> Vec<u64> {
        RangedCoordu64::from(axis.range()).key_points(5)
    }

    fn labels(from: u64, to: u64) -> Vec<String> {
        let axis = Axis::time(from * SECOND, to * SECOND);
        ticks(axis).into_iter().map(|it| axis.clock_text(axis.quantity(it))).collect()
    }

    #[test]
    fn ticks_fall_on_round_clock_times() {
        assert_eq!(labels(32, 95), ["40 s", "60 s", "80 s"]);
        assert_eq!(labels(0, 420), ["0:00 min", "2:00 min", "4:00 min", "6:00 min"]);
        assert_eq!(labels(0, 3 * 3_600), ["0:00 h", "1:00 h", "2:00 h", "3:00 h"]);
    }

    #[test]
    fn labels_stay_distinct_when_zoomed_into_a_long_run() {
        assert_eq!(labels(7_200, 7_220), ["2:00:00", "2:00:05", "2:00:10", "2:00:15", "2:00:20"]);
        assert_eq!(labels(188, 189), ["3:08 min", "3:08.5 min", "3:09 min"]);
    }

    #[test]
    fn ticks_of_bytes_are_round_in_their_unit() {
        let axis = Axis::bytes(3 << 29);
        let labels: Vec<String> = ticks(axis).into_iter().map(|it| axis.bytes_text(it)).collect();
        assert_eq!(labels, ["0", "0.5 GB", "1 GB", "1.5 GB"]);
    }

    #[test]
    fn the_largest_quantities_do_not_overflow() {
        assert!(!ticks(Axis::bytes(1 << 62)).is_empty() && !ticks(Axis::time(0, u64::MAX / 4)).is_empty());
    }
}

//! The axis that all lanes share. A place on it runs from 0 to 1.

use std::ops::Range;

use lab_import::events::Time;
use lab_import::log::Log;

use super::text::date_and_clock;

const SECOND: i64 = 1_000;
const MINUTE: i64 = 60 * SECOND;
const HOUR: i64 = 60 * MINUTE;
const DAY: i64 = 24 * HOUR;
/// The distances that ticks may have, as multiples of a unit.
const STEPS: [(i64, &[i64]); 5] = [
    (1, &[1, 2, 5, 10, 20, 50, 100, 200, 500]),
    (SECOND, &[1, 2, 5, 10, 15, 30]),
    (MINUTE, &[1, 2, 5, 10, 15, 30]),
    (HOUR, &[1, 2, 3, 6, 12]),
    (DAY, &[1, 2, 4, 7, 14]),
];
const TICKS_MAX: i64 = 7;

#[derive(Default)]
pub(super) struct Axis {
    lines: Range<usize>,
    /// In milliseconds. `None` if the lines span no known time, and are spread evenly instead.
    times: Option<Range<i64>>,
}

impl Axis {
    pub(super) fn new(log: &Log, lines: Range<usize>) -> Axis {
        let ends = (!lines.is_empty()).then(|| (log.mark(lines.start).at, log.mark(lines.end - 1).at));
        let known = ends.filter(|(from, until)| from.is_known() && until.is_known());
        let times = known.map(|(from, until)| from.millis..until.millis).filter(|it| !it.is_empty());
        Axis { lines, times }
    }

    pub(super) fn place_of_time(&self, at: Time) -> Option<f64> {
        let Range { start, end } = self.times.clone().filter(|_| at.is_known())?;
        Some(((at.millis - start) as f64 / (end - start) as f64).clamp(0.0, 1.0))
    }

    pub(super) fn place_of_line(&self, index: usize, at: Time) -> f64 {
        let in_order = || (index as f64 + 0.5 - self.lines.start as f64) / self.lines.len().max(1) as f64;
        self.place_of_time(at).unwrap_or_else(|| in_order().clamp(0.0, 1.0))
    }

    /// Round times, with their places.
    pub(super) fn ticks(&self) -> Vec<(f64, String)> {
        let Some(Range { start, end }) = self.times else {
            return vec![(0.5, "In line order".into())];
        };
        let least = (end - start) / TICKS_MAX;
        let mut steps = STEPS.iter().flat_map(|(unit, counts)| counts.iter().map(move |count| count * unit));
        let step = steps.find(|step| *step > least).unwrap_or((least / DAY + 1) * DAY);
        let times = (start.div_euclid(step) + 1..).map(|count| count * step).take_while(|at| *at < end);
        times.map(|at| ((at - start) as f64 / (end - start) as f64, label(at, step))).collect()
    }
}

fn label(millis: i64, step: i64) -> String {
    let (date, clock) = date_and_clock(Time { millis, is_utc: false });
    match step {
        _ if millis % DAY == 0 && !date.is_empty() => date,
        MINUTE.. => clock.chars().take("00:00".len()).collect(),
        _ => clock,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ticks_are_round_and_midnight_shows_the_date() {
        let axis = Axis { lines: 0..2, times: Some(2 * DAY - 100 * MINUTE..2 * DAY + 130 * MINUTE) };
        let labels: Vec<String> = axis.ticks().into_iter().map(|(_, label)| label).collect();
        assert_eq!(labels, ["23:00", "1970-01-03", "01:00", "02:00"]);
    }
}

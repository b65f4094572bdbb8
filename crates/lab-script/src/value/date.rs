//! Dates in the Gregorian calendar.

use std::fmt;

use lab_text::calendar::{Date, date_from_days, days_from_date, days_in_month};

use super::TimeSpan;

/// A date and time, in ticks of 100 ns since the year 1. Local time is UTC.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct DateTime(pub i64);

/// The days from 1 January 1970 back to the first day of the year 1.
const FIRST_DAY: i64 = days_from_date((1, 1, 1));

impl DateTime {
    /// The end of the year 9999.
    pub const MAX: DateTime = DateTime(DateTime::new_year(10_000).0 - 1);

    /// The first moment of a year.
    pub(crate) const fn new_year(year: i64) -> DateTime {
        DateTime((days_from_date((year, 1, 1)) - FIRST_DAY) * TimeSpan::DAY)
    }

    /// From year, month, day, hour, minute and second, if there is such a moment.
    pub fn from_parts([year, month, day, hour, minute, second]: [i64; 6]) -> Option<DateTime> {
        let bounds = [
            (year, 1, 9999),
            (month, 1, 12),
            (day, 1, days_in_month(year, month)),
            (hour, 0, 23),
            (minute, 0, 59),
            (second, 0, 59),
        ];
        bounds.iter().all(|(part, least, most)| (least..=most).contains(&part)).then(|| {
            let days = days_from_date((year, month, day)) - FIRST_DAY;
            DateTime((((days * 24 + hour) * 60 + minute) * 60 + second) * TimeSpan::SECOND)
        })
    }

    /// Year, month, day, hour, minute and second.
    pub fn parts(self) -> [i64; 6] {
        let (year, month, day) = self.date();
        let seconds = self.0 / TimeSpan::SECOND;
        [year, month, day, seconds / 3600 % 24, seconds / 60 % 60, seconds % 60]
    }

    /// This many ticks later, if that is in the calendar.
    pub fn plus(self, ticks: i64) -> Option<DateTime> {
        self.0.checked_add(ticks).filter(|sum| (0..=Self::MAX.0).contains(sum)).map(DateTime)
    }

    /// A day that the new month lacks becomes its last.
    pub(crate) fn plus_months(self, months: i64) -> Option<DateTime> {
        let [year, month, day, ..] = self.parts();
        let total = months.checked_add(year * 12 + month - 1)?;
        let (year, month) = (total / 12, total % 12 + 1);
        Self::from_parts([year, month, day.min(days_in_month(year, month)), 0, 0, 0])?
            .plus(self.0 % TimeSpan::DAY)
    }

    fn date(self) -> Date {
        date_from_days(FIRST_DAY + self.0 / TimeSpan::DAY)
    }

    pub(crate) fn day_of_year(self) -> i64 {
        (self.0 - Self::new_year(self.date().0).0) / TimeSpan::DAY + 1
    }

    /// Sunday is 0.
    pub(crate) fn day_of_week(self) -> i64 {
        (self.0 / TimeSpan::DAY + 1) % 7
    }

    pub(crate) fn midnight(self) -> DateTime {
        DateTime(self.0 - self.0 % TimeSpan::DAY)
    }
}

/// What `"$date"` gives in every culture.
impl fmt::Display for DateTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [year, month, day, hour, minute, second] = self.parts();
        write!(f, "{month:02}/{day:02}/{year:04} {hour:02}:{minute:02}:{second:02}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn first_and_last_day_of_every_year_are_correct() {
        for year in 1..=9999 {
            for parts in [[year, 1, 1, 0, 0, 0], [year, 3, 1, 12, 0, 0], [year, 12, 31, 23, 59, 59]] {
                assert_eq!(DateTime::from_parts(parts).unwrap().parts(), parts);
            }
        }
        assert_eq!(DateTime::MAX.0, 3_155_378_975_999_999_999);
    }
}

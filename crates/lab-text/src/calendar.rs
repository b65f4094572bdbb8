//! The Gregorian calendar. Day 0 is 1 January 1970.
//!
//! Both conversions count years from March, so that the leap day comes last.

/// Year, month from 1, day from 1.
pub type Date = (i64, i64, i64);

pub const fn days_from_date((year, month, day): Date) -> i64 {
    let year = year - (month <= 2) as i64;
    let leap_days = year.div_euclid(4) - year.div_euclid(100) + year.div_euclid(400);
    year * 365 + leap_days + (153 * ((month + 9) % 12) + 2) / 5 + day - 719_469
}

pub fn date_from_days(days: i64) -> Date {
    let (version, day) = ((days + 719_468).div_euclid(146_097), (days + 719_468).rem_euclid(146_097));
    let year = (day - day / 1460 + day / 36_524 - day / 146_096) / 365;
    let day = day - (365 * year + year / 4 - year / 100);
    let month = (5 * day + 2) / 153;
    (version * 400 + year + i64::from(month >= 10), (month + 2) % 12 + 1, day - (153 * month + 2) / 5 + 1)
}

pub fn days_in_month(year: i64, month: i64) -> i64 {
    match month {
        2 => 28 + i64::from(year % 4 == 0 && (year % 100 != 0 || year % 400 == 0)),
        4 | 6 | 9 | 11 => 30,
        _ => 31,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_and_day_numbers_round_trip_at_each_month_start() {
        let mut days = days_from_date((1, 1, 1));
        for (year, month) in (1..=9999).flat_map(|year| (1..=12).map(move |month| (year, month))) {
            assert_eq!((date_from_days(days), days_from_date((year, month, 1))), ((year, month, 1), days));
            days += days_in_month(year, month);
        }
        assert_eq!([0, 11_016, 20_777].map(date_from_days), [(1970, 1, 1), (2000, 2, 29), (2026, 11, 20)]);
    }
}

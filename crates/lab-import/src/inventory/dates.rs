//! When a machine was created, and how long it has run.

use crate::events::Time;

const NO_DATE: &str = "is not a date in a known form; write it as 2025-12-31 23:59:00";

/// Whether the day stands before the month, if this date shows it.
pub(super) fn is_day_first(text: &str) -> Option<bool> {
    match numbers(text)[..] {
        [13..=31, _, _, ..] => Some(true),
        [1..=12, 13..=31, _, ..] => Some(false),
        _ => None,
    }
}

/// ISO 8601, with Z where the zone is known.
pub(super) fn date(text: &str, day_first: Option<bool>) -> Result<String, &'static str> {
    if let Some(rest) = text.strip_prefix("/Date(") {
        let millis = numbers(rest).first().filter(|_| !rest.starts_with('-')).copied().ok_or(NO_DATE)?;
        return Ok(written(millis / 1000, true));
    }
    let (day, clock) = text.split_once(['T', ' ']).unwrap_or((text, ""));
    let habit = if day.contains('.') { Some(true) } else { clock.ends_with('M').then_some(false) };
    let days = match numbers(day)[..] {
        [year @ 1000..=9999, month, day] => days(year, month, day),
        [one, two, year @ 1000..=9999] => match is_day_first(day).or(day_first).or(habit) {
            Some(true) => days(year, two, one),
            None if one != two => {
                return Err("is a date with the day or the month first; write it as 2025-12-31");
            }
            _ => days(year, one, two),
        },
        _ => None,
    };
    let midnight = days.ok_or(NO_DATE)? * 86_400;
    if clock.is_empty() {
        return Ok(written(midnight, false).chars().take(10).collect());
    }
    let (seconds, is_utc) = time_of_day(clock).ok_or(NO_DATE)?;
    Ok(written(midnight + seconds, is_utc))
}

/// Whole seconds of `3.07:20:00` or `P3DT7H20M`.
pub(super) fn span(text: &str) -> Option<i64> {
    if let Some(parts) = text.strip_prefix('P') {
        let units = [('D', 86_400), ('H', 3600), ('M', 60), ('S', 1)];
        let seconds = |part: &str| {
            numbers(part).first()?.checked_mul(units.iter().find(|unit| part.ends_with(unit.0))?.1)
        };
        return parts
            .split_inclusive(['D', 'H', 'M', 'S'])
            .try_fold(0_i64, |sum, part| sum.checked_add(seconds(part)?));
    }
    let (hours, rest) =
        text.split_once(':').filter(|_| text.matches(':').count() == 2 && !text.ends_with('M'))?;
    let (days, hours) = hours.split_once('.').unwrap_or(("0", hours));
    let hours = i64::from(days.parse::<u32>().ok()?) * 24 + i64::from(hours.parse::<u32>().ok()?);
    let [minutes @ 0..60, seconds @ 0..60, ..] = numbers(rest)[..] else { return None };
    Some(hours * 3600 + minutes * 60 + seconds)
}

fn time_of_day(text: &str) -> Option<(i64, bool)> {
    let (clock, zone) = text.split_at(text.find(['+', '-', 'Z', 'U']).unwrap_or(text.len()));
    let (hour, minute, second) = match numbers(clock)[..] {
        [hour @ 0..24, minute @ 0..60] => (hour, minute, 0),
        [hour @ 0..24, minute @ 0..60, second @ 0..60, ..] => (hour, minute, second),
        _ => return None,
    };
    let hour = match clock.chars().find(|letter| letter.is_alphabetic()) {
        Some('A' | 'a') => hour % 12,
        Some('P' | 'p') => hour % 12 + 12,
        Some(_) => return None,
        None => hour,
    };
    let ahead = match numbers(zone)[..] {
        [] => 0,
        [hours @ 0..15] => hours * 60,
        [both @ 100..1500] => both / 100 * 60 + both % 100,
        [hours @ 0..15, minutes @ 0..60] => hours * 60 + minutes,
        _ => return None,
    };
    let ahead = if zone.contains('-') { -ahead } else { ahead };
    Some((hour * 3600 + (minute - ahead) * 60 + second, !zone.is_empty()))
}

/// Since 1970.
fn days(year: i64, month: i64, day: i64) -> Option<i64> {
    let leaps = |year: i64| year / 4 - year / 100 + year / 400;
    let lengths = [31, 28 + leaps(year) - leaps(year - 1), 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
    let (length, before) = lengths.get(..usize::try_from(month).ok()?)?.split_last()?;
    let new_year = (year - 1970) * 365 + leaps(year - 1) - leaps(1969);
    (1..=*length).contains(&day).then(|| new_year + before.iter().sum::<i64>() + day - 1)
}

fn written(seconds: i64, is_utc: bool) -> String {
    Time { millis: seconds * 1000, is_utc }.to_string().replace(".000", "")
}

fn numbers(text: &str) -> Vec<i64> {
    text.split(|letter: char| !letter.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
}

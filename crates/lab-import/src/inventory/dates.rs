//! Reads a VM's creation date and uptime.

use crate::events::Time;

const NO_DATE: &str = "is not a date in a known form; write it as 2025-12-31 23:59:00";

/// Whether the day comes before the month, if this date shows it.
pub(super) fn is_day_first(text: &str) -> Option<bool> {
    match numbers(text)[..] {
        [13..=31, _, _, ..] => Some(true),
        [1..=12, 13..=31, _, ..] => Some(false),
        _ => None,
    }
}

/// ISO 8601, with Z where the zone is known.
pub(super) fn date(text: &str, day_first: Option<bool>) -> Result<String, &'static str> {
    let is_day_only = !text.contains([':', '(']);
    let full = if is_day_only { format!("{text} 00:00") } else { text.to_owned() };
    let usual_order = if text.contains('/') { text.ends_with('M').then_some(false) } else { Some(true) };
    let order = is_day_first(text).or(day_first).or(usual_order);
    let time = Time::parse(&full, order.unwrap_or(true)).ok_or(NO_DATE)?;
    if order.is_none() && Time::parse(&full, false) != Some(time) {
        return Err("is a date that could have either the day or the month first; write it as 2025-12-31");
    }
    let written = Time { millis: time.millis / 1000 * 1000, ..time }.to_string().replace(".000", "");
    Ok(if is_day_only { format!("{written:.10}") } else { written })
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

fn numbers(text: &str) -> Vec<i64> {
    text.split(|letter: char| !letter.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
}

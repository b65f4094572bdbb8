//! Numbers and lists in sentences.

/// An integer with thousands separators.
pub fn grouped(n: u64) -> String {
    let digits = n.to_string();
    let mut out = String::with_capacity(digits.len() + digits.len() / 3);
    for (i, digit) in digits.chars().enumerate() {
        if i > 0 && (digits.len() - i).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
    out
}

/// A count and its noun, with a plural s where needed.
pub fn counted(n: usize, one: &str) -> String {
    format!("{} {one}{}", grouped(n as u64), if n == 1 { "" } else { "s" })
}

/// `HV1, HV2 and HV3`, or `if_empty`.
pub fn listed(names: &[String], if_empty: &str) -> String {
    match names {
        [] => if_empty.to_owned(),
        [one] => one.clone(),
        [first @ .., last] => format!("{} and {last}", first.join(", ")),
    }
}

/// As [`listed`], but a long list ends in `and 12 more`, and an empty one is `nothing`.
pub fn abridged_list(names: impl IntoIterator<Item = impl ToString>) -> String {
    const MOST_NAMES: usize = 6;
    let mut names = names.into_iter();
    let mut shown: Vec<String> = names.by_ref().take(MOST_NAMES).map(|name| name.to_string()).collect();
    if let more @ 1.. = names.count() {
        shown[MOST_NAMES - 1] = format!("{} more", grouped(more as u64 + 1));
    }
    listed(&shown, "nothing")
}

/// Joins each number to its unit with a non-breaking space.
pub fn unbroken(sentence: &str) -> String {
    let words = sentence.split(' ').collect::<Vec<_>>();
    let mut out = String::new();
    for (i, word) in words.iter().enumerate() {
        let is_number = i > 0 && words[i - 1].bytes().all(|b| b.is_ascii_digit() || b"(.,".contains(&b));
        out += if i == 0 {
            ""
        } else if is_number {
            "\u{a0}"
        } else {
            " "
        };
        out += word;
    }
    out
}

/// `value / unit` with two decimals below 1, one below 100 and otherwise none, without trailing zeros.
pub(crate) fn figures(value: u64, unit: u64) -> String {
    let whole = value / unit;
    let places = match whole {
        0 => 2,
        1..100 => 1,
        _ => 0,
    };
    let scale = 10_u64.pow(places);
    let scaled = (u128::from(value) * u128::from(scale) + u128::from(unit / 2)) / u128::from(unit);
    let (whole, rest) = ((scaled / u128::from(scale)) as u64, (scaled % u128::from(scale)) as u64);
    if rest == 0 {
        return grouped(whole);
    }
    let fraction = format!("{rest:0width$}", width = places as usize);
    format!("{}.{}", grouped(whole), fraction.trim_end_matches('0'))
}

/// `value / unit` rounded to one decimal, which is left out if it is 0.
pub(crate) fn tenths(value: u64, unit: u64) -> String {
    let tenths = value / unit * 10 + (value % unit * 10 + unit / 2) / unit;
    match tenths % 10 {
        0 => (tenths / 10).to_string(),
        tenth => format!("{}.{tenth}", tenths / 10),
    }
}

/// The largest unit that is not above `value`, or else the smallest. `units` begins with the largest.
pub(crate) fn unit_for(value: u64, units: &[(u64, &'static str)]) -> (u64, &'static str) {
    *units.iter().find(|(unit, _)| value >= *unit).unwrap_or(&units[units.len() - 1])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn number_and_unit_are_joined_by_a_nonbreaking_space() {
        let sentence = "0.54 s in (34 MB) of 4,096 MB, 3 passes";
        assert_eq!(unbroken(sentence), "0.54\u{a0}s in (34\u{a0}MB) of 4,096\u{a0}MB, 3\u{a0}passes");
    }

    #[test]
    fn thousands_are_grouped() {
        assert_eq!(grouped(0), "0");
        assert_eq!(grouped(999), "999");
        assert_eq!(grouped(4_096), "4,096");
        assert_eq!(grouped(1_048_576), "1,048,576");
    }
}

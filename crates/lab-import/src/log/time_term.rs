//! A date or a time in a search, in the viewer's format. It finds a line by the time shown, or by the time in its file.

use std::ops::Range;

use crate::events::Time;

const DAY: i64 = 86_400_000;
/// The digits that a term leaves out are those of this time.
const WHOLE: &str = "1970-01-01 00:00:00.000";
const DATE_BYTES: usize = "1970-01-01 ".len();
/// The lengths at which a term may end, and the milliseconds that it then stands for.
const SPANS: [(usize, i64); 7] =
    [(10, DAY), (13, 3_600_000), (16, 60_000), (19, 1000), (21, 100), (22, 10), (23, 1)];

pub(super) struct TimeTerm {
    millis: Range<i64>,
    has_date: bool,
}

impl TimeTerm {
    /// From a term in lower case, such as `2026-02-13 02:10`, `2026-02-13t02:10:05z` or `02:10`.
    pub(super) fn parse(term: &str) -> Option<TimeTerm> {
        let has_date = term.find(':') != Some(2);
        let date = if has_date { "" } else { &WHOLE[..DATE_BYTES] };
        let text = date.to_owned() + &term.trim_end_matches(['z', ':']).replace('t', " ");
        let (_, span) = SPANS.iter().find(|(length, _)| *length == text.len())?;
        let fits = |(byte, model): (u8, u8)| byte == model || byte.is_ascii_digit() && model.is_ascii_digit();
        text.bytes().zip(WHOLE.bytes()).all(fits).then_some(())?;
        let start = Time::parse(&format!("{text}{}", &WHOLE[text.len()..]), false)?.millis;
        Some(TimeTerm { millis: start..start + span, has_date })
    }

    pub(super) fn contains(&self, at: Time) -> bool {
        at.is_known()
            && self.millis.contains(&if self.has_date { at.millis } else { at.millis.rem_euclid(DAY) })
    }
}

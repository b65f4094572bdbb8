//! Dates and spans of time from text.

use super::sum_of_parts;
use super::write::{Piece, date_pieces};
use crate::dotnet::text::culture::{Culture, EN_US};
use crate::value::same_name;
use crate::{DateTime, TimeSpan};

/// Longer than any date. The limit is needed because casts are not metered.
const MAX_BYTES: usize = 200;

/// The remaining text and the parts parsed so far.
#[derive(Default)]
struct Reader<'t> {
    rest: &'t str,
    year: Option<i64>,
    month: Option<i64>,
    day: Option<i64>,
    weekday: Option<i64>,
    time: Option<[i64; 3]>,
    is_afternoon: Option<bool>,
    /// Both in ticks.
    fraction: i64,
    zone: i64,
}

/// A date in any usual form.
pub(super) fn any_format(text: &str, today: DateTime, culture: &Culture) -> Option<DateTime> {
    let (mut reader, mut numbers) = (Reader::new(text)?, Vec::new());
    while let Some(c) = reader.rest.chars().next() {
        match c {
            '0'..='9' => reader.number_or_time(&mut numbers)?,
            '+' | '-' if reader.time.is_some() && numbers.len() + usize::from(reader.month.is_some()) > 2 => {
                reader.zone()?
            }
            _ if c.is_whitespace() || ",./-".contains(c) => reader.rest = &reader.rest[c.len_utf8()..],
            _ => reader.word(culture)?,
        }
    }
    reader.assign(numbers, culture.short_date.starts_with('d'))?;
    reader.finish(today)
}

/// A date in exactly this format.
pub(super) fn exact(text: &str, format: &str, today: DateTime, culture: &Culture) -> Option<DateTime> {
    let mut reader = Reader::new(text)?;
    for piece in date_pieces(format, culture)? {
        match piece {
            Piece::Quoted(c) => reader.rest = reader.rest.strip_prefix(c)?,
            Piece::Run(letter, count) => reader.field(letter, count, culture)?,
        }
    }
    reader.finish(today).filter(|_| reader.rest.is_empty())
}

/// `d`, `[d.]h:m[:s[.f]]` or `d:h:m[:s]`. As in .NET, `48:00:00` is 48 days.
pub(super) fn span(text: &str) -> Option<TimeSpan> {
    let mut reader = Reader::new(text)?;
    let sign = if reader.eat("-") { -1 } else { 1 };
    let mut numbers = vec![reader.number(1, 8)?];
    let has_days = reader.eat(".");
    while (has_days && numbers.len() == 1) || reader.eat(":") {
        numbers.push(reader.number(1, 8)?);
    }
    if numbers.len() > 2 && reader.eat(".") {
        reader.fraction(7);
    }
    let parts = match numbers[..] {
        [days] => [days, 0, 0, 0, 0],
        [hours, minutes] if !has_days => [0, hours, minutes, 0, 0],
        [hours @ ..24, minutes, seconds] if !has_days => [0, hours, minutes, seconds, 0],
        [days, hours, minutes] => [days, hours, minutes, 0, 0],
        [days, hours, minutes, seconds] => [days, hours, minutes, seconds, 0],
        _ => return None,
    };
    let ticks = sum_of_parts(parts)?.checked_add(reader.fraction)?;
    (reader.rest.is_empty() && matches!(parts, [_, ..24, ..60, ..60, _]))
        .then(|| TimeSpan::from_ticks(sign * ticks))
}

pub(super) fn not_recognized(text: &str) -> String {
    format!("String '{text}' was not recognized as a valid DateTime.")
}

/// The error message for text that is not a date.
pub(crate) fn parse_failure(text: &str) -> String {
    let mut reader = Reader::new(text).unwrap_or_default();
    while let Some(at) = reader.rest.find(char::is_alphabetic) {
        reader.rest = &reader.rest[at..];
        let index = text.len() - reader.rest.len();
        if reader.word(&EN_US).is_none() {
            let why = format!("There is an unknown word starting at index '{index}'.");
            return format!("The string '{text}' was not recognized as a valid DateTime. {why}");
        }
    }
    not_recognized(text)
}

fn full_year(digits: &str) -> Option<i64> {
    let year: i64 = digits.parse().ok()?;
    Some(if digits.len() > 2 { year } else { 1950 + (year + 50) % 100 })
}

impl<'t> Reader<'t> {
    fn new(text: &'t str) -> Option<Reader<'t>> {
        (text.len() <= MAX_BYTES).then(|| Reader { rest: text, ..Reader::default() })
    }

    fn eat(&mut self, word: &str) -> bool {
        let found = self.rest.split_at_checked(word.len()).filter(|(start, _)| same_name(start, word));
        found.map(|(_, rest)| self.rest = rest).is_some()
    }

    fn digits(&mut self, fewest: usize, most: usize) -> Option<&'t str> {
        let (digits, rest) =
            self.rest.split_at(self.rest.bytes().take(most).take_while(u8::is_ascii_digit).count());
        self.rest = rest;
        (digits.len() >= fewest).then_some(digits)
    }

    fn number(&mut self, fewest: usize, most: usize) -> Option<i64> {
        self.digits(fewest, most)?.parse().ok()
    }

    fn fraction(&mut self, most: usize) {
        self.fraction = format!("{:0<7.7}", self.digits(0, most).unwrap_or_default()).parse().unwrap_or(0);
    }

    /// The index of the name that comes next; the later lists are tried first.
    fn name(&mut self, lists: &[&str]) -> Option<i64> {
        lists
            .iter()
            .rev()
            .find_map(|names| names.split(' ').position(|name| self.eat(name)))
            .map(|at| at as i64)
    }

    fn zone(&mut self) -> Option<()> {
        let sign = 2 * self.name(&["- +"])? - 1;
        let hours = self.number(1, 2).filter(|hours| *hours <= 14)?;
        self.eat(":");
        self.zone = sign * (hours * 60 + self.number(2, 2).unwrap_or(0)) * TimeSpan::MINUTE;
        Some(())
    }

    fn word(&mut self, culture: &Culture) -> Option<()> {
        if let Some(month) =
            self.name(&[EN_US.months[0], culture.months[0], EN_US.months[1], culture.months[1]])
        {
            self.month = Some(month + 1);
        } else if let Some(weekday) = self.name(&culture.days) {
            self.weekday = Some(weekday);
        } else if let Some(half) = self.name(&["AM PM"]) {
            self.is_afternoon = Some(half == 1);
        } else {
            self.name(&["T Z GMT"])?;
        }
        (!self.rest.starts_with(char::is_alphabetic)).then_some(())
    }

    fn number_or_time(&mut self, numbers: &mut Vec<&'t str>) -> Option<()> {
        let digits = self.digits(1, MAX_BYTES)?;
        let mut time = [digits.parse().ok()?, 0, 0];
        if self.eat(":") {
            time[1] = self.number(1, 2)?;
            if self.eat(":") {
                time[2] = self.number(1, 2)?;
            }
            if self.eat(".") {
                self.fraction(MAX_BYTES);
            }
        } else if Reader::new(self.rest.trim_start())?.name(&["AM PM"]).is_none() {
            numbers.push(digits);
            return Some(());
        }
        self.time.replace(time).is_none().then_some(())
    }

    /// Decides which of the loose numbers are year, month and day.
    fn assign(&mut self, mut numbers: Vec<&str>, day_first: bool) -> Option<()> {
        let parts = numbers.len() + usize::from(self.month.is_some());
        let year_at =
            numbers.iter().position(|digits| digits.len() > 2).or((parts == 3).then(|| numbers.len() - 1));
        self.year = year_at.and_then(|at| full_year(numbers.remove(at)));
        if day_first && year_at != Some(0) {
            numbers.reverse();
        }
        let mut numbers = numbers.iter().filter_map(|digits| digits.parse().ok());
        self.month = self.month.or_else(|| numbers.next());
        self.day = numbers.next();
        matches!((parts, self.time), (2 | 3, _) | (0, Some(_))).then_some(())
    }

    fn field(&mut self, letter: char, count: usize, culture: &Culture) -> Option<()> {
        let (fewest, length) = (count.min(2), usize::from(count > 3));
        match (letter, count) {
            ('y', _) => self.year = Some(full_year(self.digits(count, count.max(2))?)?),
            ('M', 3..) => self.month = Some(self.name(&[culture.months[length]])? + 1),
            ('M', _) => self.month = Some(self.number(fewest, 2)?),
            ('d', 3..) => self.weekday = Some(self.name(&[culture.days[length]])?),
            ('d', _) => self.day = Some(self.number(fewest, 2)?),
            ('H' | 'h', _) => self.time.get_or_insert_default()[0] = self.number(fewest, 2)?,
            ('m', _) => self.time.get_or_insert_default()[1] = self.number(fewest, 2)?,
            ('s', _) => self.time.get_or_insert_default()[2] = self.number(fewest, 2)?,
            ('f' | 'F', _) => self.fraction(count),
            ('t', _) => self.is_afternoon = Some(self.name(&["A P", "AM PM"])? == 1),
            ('K', _) if self.rest.is_empty() || self.eat("Z") => {}
            ('z' | 'K', _) => self.zone()?,
            ('/', 1) if self.eat(culture.date_separator) => {}
            _ => self.rest = self.rest.strip_prefix(&letter.to_string().repeat(count))?,
        }
        Some(())
    }

    fn finish(&self, today: DateTime) -> Option<DateTime> {
        let [mut year, mut month, mut day, ..] = today.parts();
        if self.year.or(self.month).or(self.day).is_some() {
            (year, month, day) = (self.year.unwrap_or(year), self.month.unwrap_or(1), self.day.unwrap_or(1));
        }
        let [hour, minute, second] = self.time.unwrap_or_default();
        let hour = match (self.is_afternoon, hour) {
            (Some(true), ..12) => hour + 12,
            (Some(false), 12) => 0,
            (Some(false), 13..) => return None,
            _ => hour,
        };
        let date = DateTime::from_parts([year, month, day, hour, minute, second])?;
        date.plus(self.fraction - self.zone)
            .filter(|_| self.weekday.is_none_or(|day| day == date.day_of_week()))
    }
}

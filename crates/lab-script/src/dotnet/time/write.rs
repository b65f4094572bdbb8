//! Dates and spans of time by a format. `None` means that the format is malformed.

use super::UNIX_EPOCH;
use crate::dotnet::text::culture::{Culture, EN_US};
use crate::{DateTime, TimeSpan};

pub(super) enum Piece {
    /// A character and its repeat count.
    Run(char, usize),
    Quoted(char),
}

fn parse_format(format: &str) -> Option<Vec<Piece>> {
    let (mut pieces, mut chars) = (Vec::new(), format.chars());
    while let Some(c) = chars.next() {
        match (c, pieces.last_mut()) {
            ('\\', _) => pieces.push(Piece::Quoted(chars.next()?)),
            ('%', _) => pieces.push(Piece::Run(chars.next()?, 1)),
            ('\'' | '"', _) => {
                let (quoted, rest) = chars.as_str().split_once(c)?;
                pieces.extend(quoted.chars().map(Piece::Quoted));
                chars = rest.chars();
            }
            (_, Some(Piece::Run(last, count))) if *last == c && *count < 99 => *count += 1,
            _ => pieces.push(Piece::Run(c, 1)),
        }
    }
    Some(pieces)
}

/// A single letter names a standard format.
pub(super) fn date_pieces(format: &str, culture: &Culture) -> Option<Vec<Piece>> {
    let Culture { short_date, long_date, short_time, long_time, .. } = *culture;
    let parts: &[&str] = match format {
        "d" => &[short_date],
        "D" => &[long_date],
        "t" => &[short_time],
        "T" => &[long_time],
        "f" => &[long_date, short_time],
        "F" | "U" => &[long_date, long_time],
        "g" => &[short_date, short_time],
        "G" | "" => &[short_date, long_time],
        "m" | "M" => &["MMMM d"],
        "y" | "Y" => &["MMMM yyyy"],
        "o" | "O" => &["yyyy-MM-ddTHH:mm:ss.fffffffK"],
        "r" | "R" => &["ddd, dd MMM yyyy HH:mm:ss 'GMT'"],
        "s" => &["yyyy-MM-ddTHH:mm:ss"],
        "u" => &["yyyy-MM-dd HH:mm:ssZ"],
        _ if format.len() == 1 => return None,
        _ => &[format],
    };
    parse_format(&parts.join(" "))
}

pub(crate) fn date(date: DateTime, format: &str, culture: &Culture) -> Option<String> {
    let mut out = String::new();
    for piece in date_pieces(format, culture)? {
        match piece {
            Piece::Quoted(c) => out.push(c),
            Piece::Run(c, count) => {
                let text = format_field(date, c, count, culture)?;
                if c == 'F' && text.is_empty() && out.ends_with('.') {
                    out.pop();
                }
                out += &text;
            }
        }
    }
    Some(out)
}

fn format_field(date: DateTime, letter: char, count: usize, culture: &Culture) -> Option<String> {
    let [year, month, day, hour, minute, second] = date.parts();
    let short = |number: i64| format!("{number:00$}", count.min(2));
    let name = |names: [&str; 2], at: i64| {
        names[usize::from(count > 3)].split(' ').nth(at as usize).map(String::from)
    };
    Some(match (letter, count) {
        ('y', 3..) => format!("{year:0count$}"),
        ('y', _) => short(year % 100),
        ('M', 3..) => name(culture.months, month - 1)?,
        ('M', _) => short(month),
        ('d', 3..) => name(culture.days, date.day_of_week())?,
        ('d', _) => short(day),
        ('H', _) => short(hour),
        ('h', _) => short((hour + 11) % 12 + 1),
        ('m', _) => short(minute),
        ('s', _) => short(second),
        ('f' | 'F', _) => fraction(date.0, letter, count)?,
        ('t', _) => (if hour < 12 { "AM" } else { "PM" })[..count.min(2)].into(),
        ('z', 3..) => "+00:00".into(),
        ('z', _) => format!("+{}", short(0)),
        ('K', _) => String::new(),
        ('g', _) => "AD".into(),
        ('/', _) => culture.date_separator.repeat(count),
        _ => letter.to_string().repeat(count),
    })
}

fn fraction(ticks: i64, letter: char, count: usize) -> Option<String> {
    let digits = format!("{:07}", (ticks % TimeSpan::SECOND).abs());
    Some(digits.get(..count)?.trim_end_matches(|digit| letter == 'F' && digit == '0').into())
}

pub(crate) fn span(span: TimeSpan, format: &str) -> Option<String> {
    let ticks = span.ticks();
    let standard = match format {
        "" | "c" | "t" | "T" => return Some(span.to_string()),
        "G" => r"d\:hh\:mm\:ss\.fffffff",
        "g" if ticks / TimeSpan::DAY == 0 => r"h\:mm\:ss\.FFFFFFF",
        "g" => r"d\:h\:mm\:ss\.FFFFFFF",
        _ => return custom_span(ticks, format).filter(|_| format.len() > 1),
    };
    Some([if ticks < 0 { "-" } else { "" }, custom_span(ticks, standard)?.trim_end_matches('.')].concat())
}

fn custom_span(ticks: i64, format: &str) -> Option<String> {
    let number = |number: i64, width: usize| Some(format!("{:0width$}", number.abs()));
    let written = |piece| match piece {
        Piece::Quoted(c) => Some(c.to_string()),
        Piece::Run('d', count @ ..=8) => number(ticks / TimeSpan::DAY, count),
        Piece::Run('h', count @ ..=2) => number(ticks / TimeSpan::HOUR % 24, count),
        Piece::Run('m', count @ ..=2) => number(ticks / TimeSpan::MINUTE % 60, count),
        Piece::Run('s', count @ ..=2) => number(ticks / TimeSpan::SECOND % 60, count),
        Piece::Run(letter @ ('f' | 'F'), count) => fraction(ticks, letter, count),
        Piece::Run(..) => None,
    };
    parse_format(format)?.into_iter().map(written).collect()
}

/// `Get-Date -UFormat`.
pub(crate) fn unix(moment: DateTime, format: &str) -> String {
    let (mut out, mut chars) = (String::new(), format.strip_prefix('+').unwrap_or(format).chars());
    while let Some(c) = chars.next() {
        if c == '%'
            && let Some(code) = chars.next()
        {
            out += &unix_format(code)
                .and_then(|format| date(moment, format, &EN_US))
                .unwrap_or_else(|| unix_field(moment, code));
        } else {
            out.push(c);
        }
    }
    out
}

fn unix_format(code: char) -> Option<&'static str> {
    Some(match code {
        'A' => "dddd",
        'a' => "ddd",
        'B' => "MMMM",
        'b' | 'h' => "MMM",
        'c' => "ddd dd MMM yyyy HH:mm:ss",
        'D' | 'x' => "MM/dd/yy",
        'd' => "dd",
        'F' => "yyyy-MM-dd",
        'H' => "HH",
        'I' => "hh",
        'M' => "mm",
        'm' => "MM",
        'p' => "tt",
        'R' => "HH:mm",
        'r' => "hh:mm:ss tt",
        'S' => "ss",
        'T' | 'X' => "HH:mm:ss",
        'Y' => "yyyy",
        'y' => "yy",
        'Z' => "zz",
        _ => return None,
    })
}

fn unix_field(date: DateTime, code: char) -> String {
    let [year, _, day, hour, ..] = date.parts();
    let from_monday = (date.day_of_week() + 6) % 7;
    // An ISO week belongs to the year of its Thursday.
    let thursday = DateTime(date.0 + (3 - from_monday) * TimeSpan::DAY);
    match code {
        'C' => (year / 100).to_string(),
        'e' => format!("{day:2}"),
        'k' => format!("{hour:2}"),
        'l' => format!("{:2}", (hour + 11) % 12 + 1),
        'G' => thursday.parts()[0].to_string(),
        'g' => format!("{:02}", thursday.parts()[0] % 100),
        'V' => format!("{:02}", (thursday.day_of_year() + 6) / 7),
        'j' => format!("{:03}", date.day_of_year()),
        's' => ((date.0 - UNIX_EPOCH.0) / TimeSpan::SECOND).to_string(),
        'U' | 'W' => (date.day_of_year() / 7).to_string(),
        'u' => (from_monday + 1).to_string(),
        'w' => date.day_of_week().to_string(),
        'n' => "\n".into(),
        't' => "\t".into(),
        other => other.to_string(),
    }
}

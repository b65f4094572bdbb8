//! Numbers by .NET's standard (`N2`) and custom (`#,##0.00`) formats.

use super::culture::Culture;
use crate::Value;
use crate::value::number::{float_text, to_float};

const MAX_PRECISION: i32 = 999;

/// A number in decimal: 0.digits × 10^point. The digits have no zeros at either end.
#[derive(Clone)]
struct Digits {
    digits: Vec<u8>,
    point: i32,
    is_negative: bool,
}

impl Digits {
    /// As in Windows PowerShell, a float has only the digits that it usually shows, and a half rounds away from zero.
    fn of(value: &Value) -> Digits {
        let text = match value {
            Value::Float(number) => format!("{number:.14e}"),
            Value::Single(number) => format!("{number:.6e}"),
            other => other.to_string(),
        };
        let (mantissa, exponent) = text.split_once('e').unwrap_or((&text, "0"));
        let mantissa = mantissa.trim_start_matches('-');
        let all = mantissa.replace('.', "");
        let zeros = all.len() - all.trim_start_matches('0').len();
        let point =
            mantissa.find('.').unwrap_or(all.len()) as i32 - zeros as i32 + exponent.parse().unwrap_or(0);
        Digits { digits: all.trim_matches('0').into(), point, is_negative: text.starts_with('-') }
    }

    fn digit(&self, at: i32) -> u8 {
        usize::try_from(at).ok().and_then(|at| self.digits.get(at).copied()).unwrap_or(b'0')
    }

    fn round(&mut self, kept: i32) {
        let up = self.digit(kept) >= b'5';
        self.digits.truncate(kept.max(0) as usize);
        while self.digits.pop_if(|last| *last == if up { b'9' } else { b'0' }).is_some() {}
        match self.digits.last_mut() {
            Some(last) => *last += u8::from(up),
            None if up => (self.digits, self.point) = (vec![b'1'], self.point + 1),
            None => (self.point, self.is_negative) = (0, false),
        }
    }

    /// Rounds, leaves `before` digits in front of the point, and returns the matching exponent.
    fn scale(&mut self, before: i32, decimals: i32) -> i32 {
        self.round(before + decimals);
        if self.digits.is_empty() { 0 } else { std::mem::replace(&mut self.point, before) - before }
    }

    fn decimals(&self) -> i32 {
        (self.digits.len() as i32 - self.point).max(0)
    }

    /// Writes the digit worth 10^power.
    fn push(&self, out: &mut String, power: i32, group: &str) {
        out.push(self.digit(self.point - 1 - power).into());
        if power > 0 && power % 3 == 0 {
            out.push_str(group);
        }
    }

    fn fixed(&mut self, decimals: i32, group: &str, culture: &Culture) -> String {
        self.round(self.point + decimals);
        let mut out = String::new();
        for power in (-decimals..self.point.max(1)).rev() {
            if power == -1 {
                out.push_str(culture.point);
            }
            self.push(&mut out, power, group);
        }
        out
    }

    fn general(&mut self, precision: i32, e: char, culture: &Culture) -> String {
        self.round(precision);
        let exponent = if (-3..=precision).contains(&self.point) {
            String::new()
        } else {
            format!("{e}{:+03}", self.scale(1, precision))
        };
        self.fixed(self.decimals(), "", culture) + &exponent
    }

    fn signed(&self, text: String) -> String {
        if self.is_negative && !text.is_empty() { format!("-{text}") } else { text }
    }
}

/// `None` if the format does not suit the number.
pub(crate) fn write(value: &Value, format: &str, culture: &Culture) -> Option<String> {
    if let Some(endless) = to_float(value).filter(|number| !number.is_finite()) {
        return Some(float_text(endless));
    }
    match format.as_bytes() {
        [] => format_standard(value, b'G', matches!(value, Value::Float(_)).then_some(15), culture),
        [letter, digits @ ..] if letter.is_ascii_alphabetic() && digits.iter().all(u8::is_ascii_digit) => {
            let precision = format[1..].parse().ok().filter(|precision| *precision <= MAX_PRECISION);
            format_standard(value, *letter, if digits.is_empty() { None } else { Some(precision?) }, culture)
        }
        _ => Some(format_custom(Digits::of(value), format, culture)),
    }
}

fn format_standard(value: &Value, letter: u8, precision: Option<i32>, culture: &Culture) -> Option<String> {
    let mut number = Digits::of(value);
    let (decimals, width) = (precision.unwrap_or(2), precision.unwrap_or(0) as usize);
    let e = if letter.is_ascii_lowercase() { 'e' } else { 'E' };
    let bits = value.whole().map(|(of, number)| number as u64 & (u64::MAX >> (64 - of.bits())));
    let text = match letter.to_ascii_uppercase() {
        b'F' => number.fixed(decimals, "", culture),
        b'N' => number.fixed(decimals, culture.group, culture),
        b'C' => culture.money.replace('n', &number.fixed(decimals, culture.group, culture)),
        b'P' => {
            number.point += 2;
            number.fixed(decimals, culture.group, culture) + culture.percent
        }
        b'E' => {
            let decimals = precision.unwrap_or(6);
            let exponent = number.scale(1, decimals);
            format!("{}{e}{exponent:+04}", number.fixed(decimals, "", culture))
        }
        b'G' if width > 0 => number.general(decimals, e, culture),
        b'G' | b'R' => return Some(shortest(value).replace('.', culture.point)),
        b'D' => format!("{:0width$}", value.whole()?.1.unsigned_abs() as u64),
        b'X' if letter == b'x' => return Some(format!("{:0width$x}", bits?)),
        b'X' => return Some(format!("{:0width$X}", bits?)),
        b'B' => return Some(format!("{:0width$b}", bits?)),
        _ => return None,
    };
    Some(number.signed(text))
}

fn shortest(value: &Value) -> String {
    match value {
        Value::Float(number) if (1e15..1e17).contains(&number.abs()) => number.to_string(),
        Value::Float(number) => float_text(*number),
        Value::Single(number) => float_text(number.to_string().parse().unwrap_or_default()),
        other => other.to_string(),
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Piece {
    Digit {
        always: bool,
    },
    Point,
    Comma,
    Percent,
    Exponent {
        letter: char,
        plus: bool,
        width: usize,
    },
    Plain(char),
    /// Separates the formats for positive numbers, negative ones and zero.
    Semicolon,
}

fn parse_format(format: &str) -> Vec<Piece> {
    let (mut pieces, mut chars) = (Vec::new(), format.chars());
    while let Some(c) = chars.next() {
        let unsigned = chars.as_str().strip_prefix(['+', '-']).unwrap_or(chars.as_str());
        match c {
            '0' | '#' => pieces.push(Piece::Digit { always: c == '0' }),
            '.' => pieces.push(Piece::Point),
            ',' => pieces.push(Piece::Comma),
            '%' => pieces.push(Piece::Percent),
            ';' => pieces.push(Piece::Semicolon),
            '\\' => pieces.extend(chars.next().map(Piece::Plain)),
            '\'' | '"' => pieces.extend(chars.by_ref().take_while(|next| *next != c).map(Piece::Plain)),
            'e' | 'E' if unsigned.starts_with('0') => {
                let rest = unsigned.trim_start_matches('0');
                pieces.push(Piece::Exponent {
                    letter: c,
                    plus: chars.next() == Some('+'),
                    width: (unsigned.len() - rest.len()).min(10),
                });
                chars = rest.chars();
            }
            c => pieces.push(Piece::Plain(c)),
        }
    }
    pieces
}

fn format_custom(mut number: Digits, format: &str, culture: &Culture) -> String {
    let pieces = parse_format(format);
    let section = |at: usize| {
        pieces.split(|piece| *piece == Piece::Semicolon).nth(at).filter(|section| !section.is_empty())
    };
    let (first, negative) = (section(0).unwrap_or_default(), section(1).filter(|_| number.is_negative));
    let text = fill(&mut number, negative.unwrap_or(first), culture);
    if number.digits.is_empty() && negative.or(section(2)).is_some() {
        return fill(&mut number, section(2).unwrap_or(first), culture);
    }
    if negative.is_some() { text } else { number.signed(text) }
}

/// What one section of a custom format asks for.
#[derive(Default)]
struct Layout {
    /// Places before and after the point.
    before: i32,
    after: i32,
    /// The minimum number of digits before the point, padded with zeros.
    least_before: i32,
    least_after: i32,
    /// The power of ten from percent signs and from commas before the point.
    shift: i32,
    is_grouped: bool,
    is_scientific: bool,
}

fn layout(section: &[Piece]) -> Layout {
    let (mut layout, mut in_fraction, mut commas) = (Layout::default(), false, 0);
    for piece in section {
        match *piece {
            Piece::Digit { always } if in_fraction => {
                layout.after += 1;
                if always {
                    layout.least_after = layout.after;
                }
            }
            Piece::Digit { always } => {
                layout.before += 1;
                layout.least_before += i32::from(always || layout.least_before > 0);
                layout.is_grouped |= std::mem::take(&mut commas) > 0;
            }
            Piece::Point => in_fraction = true,
            Piece::Comma if layout.before > 0 && !in_fraction => commas += 1,
            Piece::Percent => layout.shift += 2,
            Piece::Exponent { .. } => layout.is_scientific = true,
            _ => {}
        }
    }
    Layout { shift: layout.shift - 3 * commas, ..layout }
}

fn fill(number: &mut Digits, section: &[Piece], culture: &Culture) -> String {
    let layout = layout(section);
    number.point += layout.shift;
    let exponent = if layout.is_scientific { number.scale(layout.before, layout.after) } else { 0 };
    number.round(number.point + layout.after);
    let shown = -number.decimals().max(layout.least_after)..number.point.max(layout.least_before);
    let group = if layout.is_grouped { culture.group } else { "" };
    // The first placeholder also takes any extra leading digits.
    let mut surplus = (layout.before..shown.end).rev();
    let (mut out, mut power) = (String::new(), layout.before);
    for piece in section {
        if matches!(piece, Piece::Digit { .. } | Piece::Point) {
            surplus.by_ref().for_each(|power| number.push(&mut out, power, group));
        }
        match *piece {
            Piece::Digit { .. } => {
                power -= 1;
                if shown.contains(&power) {
                    number.push(&mut out, power, group);
                }
            }
            Piece::Point if power == 0 && shown.start < 0 => out.push_str(culture.point),
            Piece::Percent => out.push('%'),
            Piece::Plain(c) => out.push(c),
            Piece::Exponent { letter, plus, width } => {
                let sign = if exponent < 0 {
                    "-"
                } else if plus {
                    "+"
                } else {
                    ""
                };
                out += &format!("{letter}{sign}{:0width$}", exponent.abs());
            }
            _ => {}
        }
    }
    out
}

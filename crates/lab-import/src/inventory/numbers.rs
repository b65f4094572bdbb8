//! Numbers and sizes as regions and spreadsheets write them.

use super::record::Cell;

/// PowerShell's units are powers of two, whatever they are called.
pub(super) const UNITS: [(&str, i64); 10] = [
    ("bytes", 1),
    ("kb", 1 << 10),
    ("mb", 1 << 20),
    ("mib", 1 << 20),
    ("mo", 1 << 20),
    ("gb", 1 << 30),
    ("gib", 1 << 30),
    ("go", 1 << 30),
    ("tb", 1 << 40),
    ("tib", 1 << 40),
];
const NO_NUMBER: &str = "is not a number that fits here; write it in plain digits";

/// The decimal separator of a number, if it is unambiguous.
pub(super) fn decimal_sign(text: &str) -> Option<char> {
    let (before, after) = text.rsplit_once([',', '.'])?;
    let sign = text[before.len()..].chars().next()?;
    let is_number = text.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b',' | b'.'));
    let may_group = after.len() == 3 && before.len() <= 3 && before != "0";
    (is_number && !may_group && !before.contains(sign)).then_some(sign)
}

pub(super) fn parse_integer(text: &str) -> Result<i64, &'static str> {
    let number = number(text, Some(' '))?;
    if number.fract() == 0.0 { Ok(number as i64) } else { Err(NO_NUMBER) }
}

/// `10 Gbps`, or a bare number of bits per second.
pub(super) fn rate(text: &str) -> Result<i64, &'static str> {
    let text = text.to_lowercase();
    let units = [("gbps", 1e9), ("mbps", 1e6), ("kbps", 1e3), ("bps", 1.0)];
    let named = units.iter().find_map(|(name, unit)| Some((text.strip_suffix(name)?, *unit)));
    let (digits, unit) = named.unwrap_or((&text, 1.0));
    let bits = number(digits, Some(' '))? * unit;
    if bits < 1e18 { Ok(bits.round() as i64) } else { Err(NO_NUMBER) }
}

/// `unit` applies if neither value nor title names one. `decimal` is the separator of the file's other sizes.
pub(super) fn bytes(cell: &Cell, unit: Option<i64>, decimal: Option<char>) -> Result<i64, &'static str> {
    let text = cell.text.to_lowercase();
    let named = UNITS.iter().find_map(|(name, unit)| Some((text.strip_suffix(name)?, Some(*unit))));
    let (digits, unit) = named.unwrap_or((&text, cell.unit.or(unit)));
    let decimal = match unit {
        // Nobody counts thousandths of a megabyte, so `1,024` is a whole number.
        None | Some(..=0x10_0000) => Some(' '),
        // A script's "$size GB" has a point in every region.
        _ if named.is_some() && digits.contains('.') => Some('.'),
        _ => decimal,
    };
    let bytes = number(digits, decimal)? * unit.unwrap_or(1) as f64;
    if unit.is_none() && bytes > 0.0 && bytes < 4e6 {
        return Err("has no unit; add MB or GB to the column heading");
    }
    if bytes < 1e18 { Ok(bytes.round() as i64) } else { Err(NO_NUMBER) }
}

/// `decimal` decides about `1,024` only.
fn number(text: &str, decimal: Option<char>) -> Result<f64, &'static str> {
    if let Ok(plain @ ..1_000_000_000_000_000) = text.parse::<u64>() {
        return Ok(plain as f64);
    }
    let text = text.trim_start_matches('+').replace([' ', '\u{a0}', '\u{202f}', '\'', '’'], "");
    if text.contains("e+") || text.contains("E+") {
        return Err("may have been rounded by a spreadsheet; add the file as PowerShell wrote it");
    }
    let sign = match decimal_sign(&text) {
        Some(sign) => sign,
        None if text.matches([',', '.']).count() != 1 => ' ',
        None => decimal
            .ok_or("may have a decimal separator or a thousands separator; write it with two decimals")?,
    };
    let (whole, part) = text.rsplit_once(sign).unwrap_or((&text, "0"));
    let is_grouped_well = whole.split([',', '.']).skip(1).all(|group| group.len() == 3);
    let number = format!("{}.{part}", whole.replace([',', '.'], "")).parse().ok();
    number
        .filter(|number| is_grouped_well && !text.is_empty() && (0.0..1e18).contains(number))
        .ok_or(NO_NUMBER)
}

/// `10.0.2.0` and `255.255.255.128` are `10.0.2.0/25`.
pub(super) fn subnet(address: &str, mask: &str) -> Option<String> {
    let braces = ['{', '}'];
    let (address, mask) =
        address.split_once('/').unwrap_or((address.trim_matches(braces), mask.trim_matches(braces)));
    let is_short = address.parse::<std::net::IpAddr>().ok()?.is_ipv4();
    let bits = match mask.parse::<std::net::Ipv4Addr>().map(u32::from) {
        Ok(mask) => Some(mask.leading_ones()).filter(|bits| *bits == mask.count_ones())?,
        Err(_) => mask.parse().ok().filter(|bits| *bits <= if is_short { 32 } else { 128 })?,
    };
    Some(format!("{address}/{bits}"))
}

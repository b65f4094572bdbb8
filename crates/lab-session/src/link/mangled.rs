//! Recovers the letters of a link from altered text. Addresses are percent-encoded, mail wraps lines, and chat programs
//! add markup and turn two hyphens into a dash.
//!
//! The reader can be lenient, because the link's checksum rejects a wrong result.

/// An address can be encoded again each time it is embedded in another.
const MAX_ENCODINGS: usize = 3;

/// Keeps the characters that a link can contain, and `#`. Drops all others.
pub(super) fn letters(text: &str) -> String {
    let mut text = text.to_owned();
    for _ in 0..MAX_ENCODINGS {
        if !text.contains('%') {
            break;
        }
        text = percent_decode(&text);
    }
    let mut letters = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            'a'..='z' | 'A'..='Z' | '0'..='9' | '-' | '_' | '.' | '~' | '#' => letters.push(letter),
            '\u{2010}' | '\u{2011}' | '\u{2212}' => letters.push('-'),
            '\u{2013}' | '\u{2014}' => letters.push_str("--"),
            _ => (),
        }
    }
    letters
}

/// Takes one layer of percent-encoding away.
fn percent_decode(text: &str) -> String {
    let mut bytes = Vec::with_capacity(text.len());
    let mut parts = text.split('%');
    bytes.extend_from_slice(parts.next().unwrap_or_default().as_bytes());
    for part in parts {
        let code = part.get(..2).and_then(|digits| u8::from_str_radix(digits, 16).ok());
        bytes.extend(code);
        let rest = if code.is_some() { &part[2..] } else { part };
        bytes.extend_from_slice(rest.as_bytes());
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn encoded_characters_are_decoded_and_invalid_ones_dropped() {
        assert_eq!(letters("%23r1%2eA%7EB"), "#r1.A~B");
        assert_eq!(letters("%2523%25E2%2580%259Cr"), "#r");
        assert_eq!(letters("100% r\u{ad}1\u{2011}2 %zz %"), "100r1-2zz");
    }
}

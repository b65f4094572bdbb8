//! The frame of a link: `#<kind><version>.<payload>~<check>`. It is the same in every version.

use super::error::{LinkError, Part};
use super::{KINDS, mangled};

/// The characters of the check: 32 bits in base64url.
const CHECK_CHARS: usize = 6;
/// The most digits of a version.
const VERSION_CHARS: usize = 9;

/// The fields between a link's separators.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Frame {
    pub(super) kind: char,
    pub(super) version: u32,
    pub(super) payload: String,
}

/// Puts a link together.
pub(super) fn frame(kind: char, version: u32, payload: &str) -> String {
    let checked = format!("{kind}{version}.{payload}");
    let check = checksum_text(&checked);
    format!("#{checked}~{check}")
}

/// Finds the link in a text and splits it. The text may be a whole address, and a mail or chat program may have altered
/// it: see [`mangled`].
pub(super) fn unframe(text: &str) -> Result<Frame, LinkError> {
    let letters = mangled::letters(text);
    let mut found = Err(LinkError::NotALink);
    for (dot, _) in letters.match_indices('.') {
        let Some(begin) = find_header_start(&letters[..dot]) else { continue };
        match read_frame(&letters[begin..], dot - begin) {
            Ok(frame) => return Ok(frame),
            // A host name has dots too. Report damage only if the head follows a `#`, or starts the text and has a
            // known kind.
            Err(error) if letters[..begin].ends_with('#') || begin == 0 && letters.starts_with(KINDS) => {
                found = Err(error);
            }
            Err(_) => (),
        }
    }
    let end = letters.rsplit('#').next().unwrap_or_default();
    if found == Err(LinkError::NotALink) && find_header_start(end) == Some(0) {
        return Err(LinkError::Cut);
    }
    found
}

/// True if a text is an address or begins like a link. A script that begins with a `#` comment is not a link.
pub(super) fn is_link(text: &str) -> bool {
    let text = text
        .trim_start_matches(|mark: char| !mark.is_ascii_alphanumeric() && !"#$".contains(mark))
        .trim_end();
    if ["http://", "https://", super::FILE_HEADING].iter().any(|start| text.starts_with(start)) {
        return true;
    }
    let fragment = text.trim_start_matches('#');
    let (first, _) = fragment.split_once('.').unwrap_or((fragment, ""));
    let begins_as_one = fragment.starts_with(KINDS) && find_header_start(first) == Some(0);
    begins_as_one && (!text.contains(char::is_whitespace) || unframe(text).is_ok())
}

/// If a text ends with the head of a link, a lower-case letter and a number, the position of that head.
fn find_header_start(text: &str) -> Option<usize> {
    let letter = text.trim_end_matches(|digit: char| digit.is_ascii_digit());
    let digits = text.len() - letter.len();
    let is_head = letter.ends_with(|kind: char| kind.is_ascii_lowercase());
    (is_head && (1..=VERSION_CHARS).contains(&digits)).then(|| letter.len() - 1)
}

/// Splits a text that begins with a head whose dot is at `dot`. Ignores anything after the check.
fn read_frame(link: &str, dot: usize) -> Result<Frame, LinkError> {
    // A payload holds no dot. Looking further would make a text with many heads cost the square of its length.
    let end = link[dot + 1..].find(['~', '.']).map(|length| dot + 1 + length);
    let end = end.filter(|end| link[*end..].starts_with('~')).ok_or(LinkError::Cut)?;
    let found = link[end + 1..].get(..CHECK_CHARS).ok_or(LinkError::Cut)?;
    if checksum_text(&link[..end]) != found {
        return Err(LinkError::Damaged(Part::Check));
    }
    let (kind, version) = link[..dot].split_at(1);
    let version = version.parse().map_err(|_| LinkError::NotALink)?;
    let kind = kind.chars().next().ok_or(LinkError::NotALink)?;
    Ok(Frame { kind, version, payload: link[dot + 1..end].to_owned() })
}

/// CRC-32 finds every change of up to 32 neighbouring bits, and all others but one in 2^32.
fn checksum_text(checked: &str) -> String {
    let mut text = super::pack::to_letters(&crc32fast::hash(checked.as_bytes()).to_be_bytes());
    text.truncate(CHECK_CHARS);
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    fn expected() -> Frame {
        Frame { kind: 'r', version: 1, payload: "a--b_c".into() }
    }

    #[test]
    fn link_is_recognized_in_a_url_or_with_surrounding_whitespace() {
        let link = frame('r', 1, "a--b_c");
        for text in [
            link.clone(),
            format!(" {link}\n"),
            link[1..].to_owned(),
            format!("http://lab/page.html{link}"),
            format!("https://v1.lab.example/a#b/#{link}"),
            format!("{link} and https://lab.example/#r1.other~abcdef"),
        ] {
            assert_eq!(unframe(&text), Ok(expected()), "{text}");
        }
    }

    /// The ways in which mail and chat programs, word processors and people alter a link.
    #[test]
    fn link_survives_mangling_by_other_programs() {
        let link = frame('r', 1, "a--b_c");
        let (first, last) = link.split_at(8);
        let around = [
            ("", "."),
            ("", ","),
            ("", ")"),
            ("(", ")"),
            ("*", "*"),
            ("**", "**"),
            ("_", "_"),
            ("`", "`"),
            ("<", ">"),
            ("\"", "\""),
            ("\u{201e}", "\u{201c}"),
            ("\u{201c}", "\u{201d}"),
            ("\u{2018}", "\u{2019}"),
            ("\u{ab}", "\u{bb}"),
            ("", "\u{200b}"),
            ("", "&fbclid=IwAR0abc"),
            ("[Lab](https://lab.example/", ")"),
        ];
        let mut texts: Vec<String> =
            around.iter().map(|(before, after)| format!("{before}{link}{after}")).collect();
        texts.extend(["\n", "\r\n> ", " ", "=\r\n", "\u{ad}"].map(|gap| format!("{first}{gap}{last}")));
        texts.push(link.replace('~', "%7E"));
        texts.push(link.replace('~', "%7e").replace('.', "%2E").replace('-', "%2D"));
        texts.push(format!("https://l.example/?u=https%3A%2F%2Flab%2F{}&h=x", link.replace('#', "%23")));
        texts.push(link.replace('#', "%2523").replace('~', "%257E"));
        texts.push(link.replace("--", "\u{2014}"));
        texts.push(link.replace('_', "\\_").replace('~', "\\~"));
        for text in texts {
            assert_eq!(unframe(&text), Ok(expected()), "{text}");
        }
    }

    #[test]
    fn missing_truncated_and_altered_links_are_distinguished() {
        for text in
            ["", "#", "hello", "#r", "#1.abc~defghi", "#R1.abc~defghi", "#r.x~y", "#model-card", "v1.2"]
        {
            assert_eq!(unframe(text), Err(LinkError::NotALink), "{text}");
        }
        let link = frame('r', 1, "abc");
        for end in 3..link.len() {
            assert_eq!(unframe(&link[..end]), Err(LinkError::Cut), "{}", &link[..end]);
        }
        assert_eq!(unframe(&format!("https://v1.lab.example/{}", &link[..8])), Err(LinkError::Cut));
        for text in [link.replace("abc", "abd"), link.replace("r1", "r2"), link.to_lowercase()] {
            assert_eq!(unframe(&text), Err(LinkError::Damaged(Part::Check)), "{text}");
        }
    }

    #[test]
    fn link_header_ends_at_the_next_header() {
        let heads = "#r1.".repeat(1_000);
        assert_eq!(unframe(&format!("{heads}v.~abcdef")), Err(LinkError::Cut));
        assert_eq!(unframe(&(heads + &frame('r', 1, "a--b_c"))), Ok(expected()));
    }

    #[test]
    fn link_is_distinguished_from_a_script() {
        let link = frame('r', 1, "abc");
        let broken = link.replace("bc", "b\r\nc");
        for text in
            [&link, &link[1..], &link[..7], "#r1", "https://lab.example/#r1.a", &format!("<{link}>"), &broken]
        {
            assert!(is_link(text), "{text}");
        }
        let script = format!("# Made from https://lab.example/{link}\nNew-LabHost HV1");
        for text in
            [&script, "#r1. the first step\nNew-LabHost HV1", "New-LabHost HV1", "# r1", "", "$r1.Name"]
        {
            assert!(!is_link(text), "{text}");
        }
    }
}

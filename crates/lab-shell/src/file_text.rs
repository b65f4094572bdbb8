//! The text of a file, whatever program has saved it: for the command line, and for a file opened on the page.

use std::fmt;

use encoding_rs::{Encoding, UTF_8, WINDOWS_1252};
pub use lab_encoding::{encoding_of, encoding_of_start};
use lab_script::transcript::without_colours;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileText {
    pub text: String,
    pub encoding: &'static Encoding,
}

impl FileText {
    /// The name of the code page, if the file is not in Unicode.
    pub fn code_page(&self) -> Option<&'static str> {
        (self.encoding.output_encoding() != UTF_8).then(|| self.encoding.name())
    }
}

/// The bytes are not text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotText {
    /// The first line where that shows.
    pub line: usize,
}

impl fmt::Display for NotText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {} is not text; save the file as plain text in UTF-8", self.line)
    }
}

/// Pasting and converting leave a stray control or replacement character in some scripts, and PowerShell runs them.
const BYTES_PER_STRAY: usize = 200;

/// Reads the bytes of a file as text.
///
/// # Errors
/// If the bytes are not text in any encoding that Windows writes.
pub fn read(bytes: &[u8]) -> Result<FileText, NotText> {
    read_as(bytes, encoding_of(bytes))
}

/// Like [`read`], in this encoding unless a byte order mark names another.
///
/// # Errors
/// If the bytes are not text in that encoding.
pub fn read_as(bytes: &[u8], encoding: &'static Encoding) -> Result<FileText, NotText> {
    let (text, encoding, _) = encoding.decode(bytes);
    let text = if text.contains('\n') { text } else { text.replace('\r', "\n").into() };
    let refusal = |place: usize| NotText { line: line_at(&text.as_bytes()[..place]) };
    // Any other escape may be a part of the script, and removing it would take the next characters too.
    if let Some((place, _)) = text.match_indices('\u{1b}').find(|(at, _)| !is_colour_code(&text[at + 1..])) {
        return Err(refusal(place));
    }
    let is_foreign = |letter: char| letter.is_ascii_control() && !"\t\n\r\u{c}\u{1a}\u{1b}".contains(letter);
    let is_odd = |letter: char| is_foreign(letter) || letter == char::REPLACEMENT_CHARACTER;
    // A file that was cut inside a character ends with a replacement.
    let are_strays = text.matches(is_odd).count() <= text.len() / BYTES_PER_STRAY
        && !text.contains('\0')
        && !text.ends_with(char::REPLACEMENT_CHARACTER);
    match text.find(is_odd).filter(|_| !are_strays) {
        Some(place) => Err(refusal(place)),
        None => Ok(FileText { text: without_colours(&text), encoding }),
    }
}

fn is_colour_code(after_escape: &str) -> bool {
    let is_parameter = |it: char| it.is_ascii_digit() || ";:".contains(it);
    after_escape.strip_prefix('[').is_some_and(|code| code.trim_start_matches(is_parameter).starts_with('m'))
}

/// Whether a script in UTF-8 keeps its syntax only with a byte order mark. Without one, Windows PowerShell reads the
/// code page of Windows, in which the last byte of a dash is a quotation mark. Two dashes then parse, but as a string.
pub fn needs_byte_order_mark(bytes: &[u8]) -> bool {
    let syntax = |text: &str| {
        let kinds = || Vec::from_iter(lab_script::highlight::tokens(text).into_iter().map(|(_, kind)| kind));
        lab_script::parse::parse_script(text).is_ok().then(kinds)
    };
    // The second byte of ü becomes ¼, which only the lab takes for a part of a name.
    let misread = WINDOWS_1252.decode_without_bom_handling(bytes).0;
    let misread = misread.replace(|it: char| it.is_numeric() && !it.is_ascii(), "¶");
    let unmarked =
        str::from_utf8(bytes).ok().filter(|text| !text.is_ascii() && !text.starts_with('\u{feff}'));
    unmarked.and_then(syntax).is_some_and(|meant| Some(meant) != syntax(&misread))
}

/// The number of the line that follows these bytes.
fn line_at(before: &[u8]) -> usize {
    let count = |end: u8| before.iter().filter(|byte| **byte == end).count();
    1 + count(b'\n').max(count(b'\r'))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "# für die Prüfung: „€“\r\nNew-LabHost 'HV1' – 🐺\r\n";

    fn utf_16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn file_with_a_stray_character_is_still_text() {
        let file = |odd: &str| format!("# a{odd}b\n{}", TEXT.repeat(9));
        for stray in ["\u{e}", "\u{fffd}"] {
            assert_eq!(read(file(stray).as_bytes()).map(|it| it.text), Ok(file(stray)));
        }
        for damage in ["\0", &"\u{e}".repeat(9)] {
            assert_eq!(read(file(damage).as_bytes()), Err(NotText { line: 1 }));
        }
    }

    #[test]
    fn a_dash_that_could_be_misread_as_a_quote_needs_a_byte_order_mark() {
        for (script, needs) in
            [("\"a — b\"", true), ("\u{feff}\"a — b\"", false), ("'é' # —", false), ("\"—", false)]
        {
            assert_eq!(needs_byte_order_mark(script.as_bytes()), needs, "{script}");
        }
    }

    #[test]
    fn every_encoding_that_windows_writes_gives_the_same_text() {
        let marked = format!("\u{feff}{TEXT}");
        for bytes in [
            TEXT.as_bytes().to_vec(),
            marked.as_bytes().to_vec(),
            utf_16(TEXT, u16::to_le_bytes),
            utf_16(TEXT, u16::to_be_bytes),
            utf_16(&marked, u16::to_le_bytes),
            utf_16(&marked, u16::to_be_bytes),
        ] {
            assert_eq!(
                read(&bytes).map(|it| (it.code_page(), it.text)),
                Ok((None, TEXT.into())),
                "{bytes:?}"
            );
        }
    }

    #[test]
    fn the_code_page_of_a_file_is_detected() {
        use encoding_rs::{SHIFT_JIS, WINDOWS_1250, WINDOWS_1251};
        for (text, encoding) in [
            ("Get-Date\r\n# für „Wolf“ – 5 €\r\n", WINDOWS_1252),
            ("Müller", WINDOWS_1252),
            ("Привет old\r\n", WINDOWS_1251),
            ("# Příliš žluťoučký kůň", WINDOWS_1250),
            ("# クラスターの処理。", SHIFT_JIS),
        ] {
            assert_eq!(read(&encoding.encode(text).0), Ok(FileText { text: text.into(), encoding }));
        }
    }

    #[test]
    fn an_umlaut_needs_a_byte_order_mark_in_a_name_but_not_in_a_string() {
        assert_eq!(["$für = 1", "$a = 'für'"].map(|it| needs_byte_order_mark(it.as_bytes())), [true, false]);
        for (script, is_needed) in [
            ("Get-VM –Name A –ComputerName N1", true),
            ("Get-VM “A”", true),
            ("Get-VM -Name 'A – B' # one – two", false),
            ("Get-VM -Name Büro", false),
        ] {
            assert_eq!(needs_byte_order_mark(script.as_bytes()), is_needed, "{script}");
        }
    }

    #[test]
    fn non_colour_escape_is_refused_without_dropping_lines() {
        assert_eq!(read(b"1\n\x1b[2K2\n# item\n3\n"), Err(NotText { line: 2 }));
    }

    #[test]
    fn terminal_colour_codes_are_removed() {
        assert_eq!(read(b"\x1b[32;1mGet-Date\x1b[0m\n").map(|file| file.text), Ok("Get-Date\n".into()));
    }

    #[test]
    fn classic_mac_line_endings_are_normalized() {
        assert_eq!(read(b"a\rb\r").map(|file| file.text), Ok("a\nb\n".into()));
        assert_eq!(read(b"a\r\nb").map(|file| file.text), Ok("a\r\nb".into()));
    }

    #[test]
    fn binary_content_is_reported_with_its_line() {
        let zip = b"PK\x03\x04\x14\x00\x06\x00\x08\x00";
        for (bytes, line) in [(&zip[..], 1), (b"one\n\x01", 2), (b"\xff\xfea", 1)] {
            assert_eq!(read(bytes), Err(NotText { line }), "{bytes:?}");
        }
        assert_eq!(read(b"").map(|file| file.text), Ok(String::new()));
    }
}

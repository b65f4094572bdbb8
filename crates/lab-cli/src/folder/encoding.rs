//! How text becomes the bytes of a real file: as the script asks, and otherwise as the file has it.
//!
//! The words of `-Encoding` mean what they do in Windows PowerShell 5.1 (facts: powershell §1).

use std::io;

use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use lab_shell::{TextStyle, file_text};

use crate::out_file::BYTE_ORDER_MARK;

/// By default, that of a new file: UTF-8 without a byte order mark, and LF.
#[derive(Clone, Copy, Default)]
pub(super) struct Format {
    charset: Charset,
    has_mark: bool,
    has_crlf: bool,
}

#[derive(Clone, Copy, Default)]
enum Charset {
    #[default]
    Utf8,
    Utf16(fn(u16) -> [u8; 2]),
    Utf32(fn(u32) -> [u8; 4]),
    Ascii,
    CodePage(&'static Encoding),
}

impl Charset {
    fn of(encoding: &'static Encoding) -> Self {
        match encoding {
            _ if encoding == UTF_8 => Self::Utf8,
            _ if encoding == UTF_16LE => Self::Utf16(u16::to_le_bytes),
            _ if encoding == UTF_16BE => Self::Utf16(u16::to_be_bytes),
            _ => Self::CodePage(encoding),
        }
    }
}

impl Format {
    /// From the start of a file, which may end inside a character.
    pub(super) fn detect(start: &[u8]) -> Self {
        let is_whole = start.len() <= super::MAX_READ_BYTES;
        Self::of(
            start,
            if is_whole { file_text::encoding_of(start) } else { file_text::encoding_of_start(start) },
        )
    }

    pub(super) fn of(bytes: &[u8], encoding: &'static Encoding) -> Self {
        let text = encoding.decode(bytes).0;
        Self {
            charset: Charset::of(encoding),
            has_mark: Encoding::for_bom(bytes).is_some(),
            has_crlf: text.matches("\r\n").count() * 2 > text.matches('\n').count(),
        }
    }

    /// With the encoding that the script asks for, if any.
    pub(super) fn with(self, style: &TextStyle) -> io::Result<Self> {
        let Some(word) = style.encoding.as_deref() else { return Ok(self) };
        let charset = match (word, self.charset) {
            ("ascii" | "us-ascii" | "20127", _) => Charset::Ascii,
            ("utf32" | "utf-32" | "12000", _) => Charset::Utf32(u32::to_le_bytes),
            ("bigendianutf32" | "utf-32be" | "12001", _) => Charset::Utf32(u32::to_be_bytes),
            // The lab has no region, so the file's own code page stands for that of Windows.
            ("default" | "ansi" | "oem", own @ Charset::CodePage(_)) => own,
            ("default" | "ansi", _) => Charset::CodePage(WINDOWS_1252),
            ("oem", _) => Charset::Ascii,
            _ => Charset::of(encoding_by_name(word)?),
        };
        let has_mark = !matches!(charset, Charset::Ascii | Charset::CodePage(_)) && word != "utf8nobom";
        Ok(Self { charset, has_mark, ..self })
    }

    /// `is_continued`: the bytes follow others, so they get no byte order mark.
    pub(super) fn encode(self, text: &str, style: &TextStyle, is_continued: bool) -> io::Result<Vec<u8>> {
        let needs_mark = self.has_mark && !is_continued && (!text.is_empty() || style.encoding.is_some());
        let mut text = if needs_mark { [BYTE_ORDER_MARK, text].concat() } else { text.to_owned() };
        if self.has_crlf && !style.has_own_line_ends {
            text = text.replace("\r\n", "\n").replace('\n', "\r\n");
        }
        let lacking = |name: &str, letter: Option<char>| {
            let letter = letter.unwrap_or_default();
            io::Error::other(format!(
                "its encoding, {name}, cannot store '{letter}'; save the whole file with -Encoding UTF8"
            ))
        };
        match self.charset {
            Charset::Utf8 => Ok(text.into()),
            Charset::Utf16(bytes) => Ok(text.encode_utf16().flat_map(bytes).collect()),
            Charset::Utf32(bytes) => Ok(text.chars().map(u32::from).flat_map(bytes).collect()),
            // Scripts ask for ASCII to be rid of other characters. Any other loss is refused.
            Charset::Ascii if text.is_ascii() || style.encoding.as_deref().is_some_and(|it| it != "oem") => {
                Ok(text.replace(|letter: char| !letter.is_ascii(), "?").into())
            }
            Charset::Ascii => Err(lacking("ASCII", text.chars().find(|letter| !letter.is_ascii()))),
            Charset::CodePage(page) => match page.encode(&text) {
                (bytes, _, false) => Ok(bytes.into_owned()),
                _ => {
                    Err(lacking(page.name(), text.chars().find(|letter| page.encode(&letter.to_string()).2)))
                }
            },
        }
    }
}

/// The encoding in which a script wants a file read; `None` if its word leaves that to the file.
pub(super) fn for_reading(word: Option<&str>) -> io::Result<Option<&'static Encoding>> {
    word.filter(|word| !["ansi", "ascii", "default", "oem"].contains(word)).map(encoding_by_name).transpose()
}

fn encoding_by_name(word: &str) -> io::Result<&'static Encoding> {
    let found = match word {
        "utf8bom" | "utf8nobom" => Some(UTF_8),
        "string" | "unknown" => Some(UTF_16LE),
        "bigendianunicode" => Some(UTF_16BE),
        _ => word.parse().map_or_else(
            |_| Encoding::for_label_no_replacement(word.as_bytes()),
            codepage::to_encoding_no_replacement,
        ),
    };
    found.ok_or_else(|| io::Error::other(format!("the lab does not support the encoding '{word}'")))
}

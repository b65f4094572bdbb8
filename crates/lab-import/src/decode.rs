//! Decodes bytes into lines. The encoding is decided line by line, because `>>` and `Add-Content` mix two in one file.

/// Enough bytes to tell how a line is encoded.
const LOOK_AHEAD: usize = 256;
/// Windows-1252 from 0x80 to 0x9F; the rest is Latin-1.
const ANSI: &str = "€�‚ƒ„…†‡ˆ‰Š‹Œ�Ž��‘’“”•–—˜™š›œ�žŸ";
/// Code page 850 from 0x80. The common letters of 437 are in the same places.
const OEM: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐\
                   └┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶§÷¸°¨·¹³²■\u{a0}";

#[derive(Clone, Copy, Default, PartialEq)]
enum Width {
    #[default]
    Narrow,
    Utf16Le,
    Utf16Be,
}

/// Holds only the line that has not ended yet.
#[derive(Default)]
pub(crate) struct Decoder {
    pending: Vec<u8>,
    /// This many pending bytes are known to contain no line end.
    searched: usize,
    width: Width,
    /// Above 0, the letters so far fit the code page of cmd.exe better.
    oem_lead: i64,
    seen: Vec<&'static str>,
    line: String,
}

impl Decoder {
    /// Passes each complete line to `on_line`, without its line end.
    pub(crate) fn feed(&mut self, bytes: &[u8], is_last: bool, mut on_line: impl FnMut(&str)) {
        let mut pending = std::mem::take(&mut self.pending);
        pending.extend_from_slice(bytes);
        let mut rest = pending.as_slice();
        while rest.len() >= if is_last { 1 } else { LOOK_AHEAD } {
            if self.searched == 0 {
                self.width = self.width_of(&rest[..rest.len().min(LOOK_AHEAD)]);
            }
            let Some(end) = self.line_end(rest).or(is_last.then_some(rest.len())) else {
                self.searched = rest.len() & !1;
                break;
            };
            self.searched = 0;
            self.decode(&rest[..end]);
            let line = self.line.trim_start_matches('\u{feff}').trim_end_matches(['\r', '\n', '\u{1a}']);
            if memchr::memchr(b'\r', line.as_bytes()).is_some() {
                line.split('\r').for_each(&mut on_line);
            } else {
                on_line(line);
            }
            rest = &rest[end..];
        }
        let used = pending.len() - rest.len();
        pending.drain(..used);
        self.pending = pending;
    }

    pub(crate) fn pending_bytes(&self) -> usize {
        self.pending.len()
    }

    /// The encodings found, except any that is a subset of another.
    pub(crate) fn encoding(&self) -> String {
        let is_part = |name: &str| match name {
            "ascii" => self.seen.iter().any(|other| *other != name && !other.starts_with("utf-16")),
            "utf-8" => self.seen.contains(&"utf-8-bom"),
            _ => false,
        };
        self.seen.iter().copied().filter(|name| !is_part(name)).collect::<Vec<_>>().join(" + ")
    }

    fn width_of(&self, head: &[u8]) -> Width {
        match (head, self.width) {
            ([0xff, 0xfe, ..], _) | ([1..=255, 0, ..], Width::Narrow | Width::Utf16Le) => {
                return Width::Utf16Le;
            }
            ([0xfe, 0xff, ..], _) | ([0, 1..=255, ..], Width::Narrow | Width::Utf16Be) => {
                return Width::Utf16Be;
            }
            (_, Width::Narrow) if !self.seen.is_empty() => return Width::Narrow,
            _ => {}
        }
        // A line of UTF-16 may begin with letters that have no zero byte, but its end has one.
        let Some(zero) = head.iter().position(|byte| *byte == 0) else {
            let is_plain = head.iter().filter(|byte| matches!(byte, 9 | 10 | 13 | 32..=126)).count() * 10
                > head.len() * 9;
            return if is_plain { Width::Narrow } else { self.width };
        };
        match self.width {
            _ if head[..zero].windows(2).any(|pair| pair == b"\r\n") => Width::Narrow,
            Width::Narrow if zero % 2 == 1 && !head[..zero - 1].contains(&b'\n') => Width::Utf16Le,
            width => width,
        }
    }

    fn line_end(&self, bytes: &[u8]) -> Option<usize> {
        let fresh = &bytes[self.searched..];
        let after =
            |end: [u8; 2]| fresh.as_chunks().0.iter().position(|unit| *unit == end).map(|at| at * 2 + 2);
        let end = match self.width {
            Width::Narrow => memchr::memchr(b'\n', fresh).map(|at| at + 1),
            Width::Utf16Le => after([b'\n', 0]),
            Width::Utf16Be => after([0, b'\n']),
        };
        end.map(|end| end + self.searched)
    }

    fn decode(&mut self, bytes: &[u8]) {
        self.line.clear();
        let name = match self.width {
            Width::Narrow => self.decode_narrow(bytes),
            Width::Utf16Le => self.decode_wide(bytes, u16::from_le_bytes, "utf-16le"),
            Width::Utf16Be => self.decode_wide(bytes, u16::from_be_bytes, "utf-16be"),
        };
        if memchr::memchr(0, self.line.as_bytes()).is_some() {
            self.line.retain(|letter| letter != '\0');
        }
        if !self.seen.contains(&name) {
            self.seen.push(name);
        }
    }

    fn decode_wide(
        &mut self,
        bytes: &[u8],
        unit: impl Fn([u8; 2]) -> u16,
        name: &'static str,
    ) -> &'static str {
        let letters = char::decode_utf16(bytes.as_chunks().0.iter().map(|pair| unit(*pair)));
        self.line.extend(letters.map(|letter| letter.unwrap_or(char::REPLACEMENT_CHARACTER)));
        name
    }

    fn decode_narrow(&mut self, bytes: &[u8]) -> &'static str {
        let Ok(text) = str::from_utf8(bytes) else { return self.decode_code_page(bytes) };
        self.line.push_str(text);
        match bytes {
            [0xef, 0xbb, 0xbf, ..] => "utf-8-bom",
            _ if bytes.is_ascii() => "ascii",
            _ => "utf-8",
        }
    }

    fn decode_code_page(&mut self, bytes: &[u8]) -> &'static str {
        // The common letters of one code page are rare symbols or box lines in the other.
        let vote = |byte: &u8| match byte {
            0x81 | 0x8d | 0x8f | 0x90 => 4,
            0x82..=0x84 | 0x86..=0x8b | 0x8e | 0x94 | 0x99 | 0x9a | 0xa2 | 0xa4 => 1,
            0x93 | 0xc0..=0xe0 | 0xe2..=0xfe => -1,
            _ => 0,
        };
        self.oem_lead += bytes.iter().map(vote).sum::<i64>();
        let (page, name) = if self.oem_lead > 0 { (OEM, "cp850") } else { (ANSI, "windows-1252") };
        let page: Vec<char> = page.chars().collect();
        let letter = |byte: u8| page.get(usize::from(byte.checked_sub(0x80)?)).copied();
        self.line.extend(bytes.iter().map(|byte| letter(*byte).unwrap_or(char::from(*byte))));
        name
    }
}

/// A name in a ZIP file. Explorer writes it in the code page of cmd.exe.
pub(crate) fn utf8_or_oem(bytes: &[u8]) -> String {
    let letter = |byte: &u8| {
        byte.checked_sub(0x80).and_then(|index| OEM.chars().nth(index.into())).unwrap_or(char::from(*byte))
    };
    str::from_utf8(bytes).map_or_else(|_| bytes.iter().map(letter).collect(), str::to_owned)
}

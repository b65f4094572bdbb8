//! Decodes the pieces of a file into lines.

use lab_encoding::{encoding_of, encoding_of_start};

/// The encoding is chosen from this many bytes.
const SAMPLE_BYTES: usize = 1 << 17;

/// Holds only a sample, or the line that has not ended yet.
#[derive(Default)]
pub(crate) struct Decoder {
    sample: Vec<u8>,
    /// `None` while the file has shown nothing but ASCII.
    decoder: Option<encoding_rs::Decoder>,
    encoding: &'static str,
    text: String,
}

impl Decoder {
    /// Passes each complete line to `on_line`, without its line end.
    pub(crate) fn feed(&mut self, bytes: &[u8], is_last: bool, mut on_line: impl FnMut(&str)) {
        let searched = self.text.len();
        self.decode(bytes, is_last);
        let last_end = self.text[searched..].rfind('\n').map_or(0, |at| searched + at + 1);
        let complete = self.text.drain(..if is_last { self.text.len() } else { last_end });
        // A crash leaves zeros in a log, and joining files leaves their byte order marks.
        for line in complete.as_str().replace('\0', "").lines() {
            let line = line.trim_start_matches('\u{feff}').trim_end_matches(['\r', '\u{1a}']);
            line.split('\r').for_each(&mut on_line);
        }
    }

    pub(crate) fn pending_bytes(&self) -> usize {
        self.sample.len() + self.text.len()
    }

    /// The name of the file's encoding, in lower case. Empty if nothing was decoded.
    pub(crate) fn encoding(&self) -> String {
        self.encoding.to_lowercase()
    }

    fn decode(&mut self, bytes: &[u8], is_last: bool) {
        if let Some(decoder) = &mut self.decoder {
            self.text.reserve(decoder.max_utf8_buffer_length(bytes.len()).unwrap_or_default());
            // With this much room, it takes all bytes.
            let _ = decoder.decode_to_string(bytes, &mut self.text, is_last);
            return;
        }
        self.sample.extend_from_slice(bytes);
        // A log may have its first accent after many megabytes, so the sample moves on until its first half has one.
        while self.sample.len() >= if is_last { 1 } else { SAMPLE_BYTES } {
            let half = &self.sample[..self.sample.len().min(SAMPLE_BYTES / 2)];
            let Some(ascii) = str::from_utf8(half).ok().filter(|it| it.is_ascii() && !it.contains('\0'))
            else {
                let bytes = std::mem::take(&mut self.sample);
                let encoding =
                    bytes.get(..SAMPLE_BYTES).map_or_else(|| encoding_of(&bytes), encoding_of_start);
                self.decoder = Some(encoding.new_decoder());
                self.encoding =
                    if bytes.starts_with(b"\xef\xbb\xbf") { "utf-8-bom" } else { encoding.name() };
                return self.decode(&bytes, is_last);
            };
            self.encoding = "ascii";
            self.text.push_str(ascii);
            self.sample.drain(..ascii.len());
        }
    }
}

#[cfg(test)]
mod tests {
    use encoding_rs::{SHIFT_JIS, UTF_8, WINDOWS_1250, WINDOWS_1251, WINDOWS_1252};

    use super::*;

    const TITLES: &str = "Name,OwnerNode,State\r\n";

    /// The lines of a file that arrives in pieces, and the name of its encoding.
    fn decoded(file: &[u8]) -> (Vec<String>, String) {
        let (mut decoder, mut lines) = (Decoder::default(), Vec::new());
        file.chunks(999).for_each(|piece| decoder.feed(piece, false, |line| lines.push(line.to_owned())));
        decoder.feed(&[], true, |line| lines.push(line.to_owned()));
        (lines, decoder.encoding())
    }

    #[test]
    fn the_code_page_is_detected_even_after_a_long_ascii_prefix() {
        for (name, encoding) in [
            ("Košice", WINDOWS_1252),
            ("Büro", WINDOWS_1252),
            ("Łódź-księgowość", WINDOWS_1250),
            ("Склад", WINDOWS_1251),
            ("クラスター グループ", SHIFT_JIS),
            ("Košice", UTF_8),
        ] {
            for count in [1, 20_000] {
                let row = format!("{name},N1,Online");
                let (lines, _) = decoded(&encoding.encode(&format!("{}{row}\r\n", TITLES.repeat(count))).0);
                assert_eq!(lines[count..], [row]);
            }
        }
    }

    #[test]
    fn every_unicode_encoding_is_identified_and_decodes_to_the_same_lines() {
        let text = format!("{TITLES}Büro\rlast");
        let marked = format!("\u{feff}{text}");
        let wide = |text: &str, bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect();
        for (file, name) in [
            (text.clone().into_bytes(), "utf-8"),
            (marked.clone().into_bytes(), "utf-8-bom"),
            (wide(&marked, u16::to_le_bytes), "utf-16le"),
            (wide(&marked, u16::to_be_bytes), "utf-16be"),
            (wide(&text, u16::to_le_bytes), "utf-16le"),
        ] {
            let (lines, found) = decoded(&file);
            assert_eq!((lines.join("|").as_str(), found.as_str()), ("Name,OwnerNode,State|Büro|last", name));
        }
        assert_eq!(decoded(TITLES.as_bytes()).1, "ascii");
        assert_eq!(decoded(b"").1, "");
    }

    #[test]
    fn a_sample_that_ends_inside_a_character_is_still_utf_8() {
        assert_eq!(decoded(format!("a{}", "ü".repeat(SAMPLE_BYTES)).as_bytes()).1, "utf-8");
    }

    #[test]
    fn zeros_in_a_log_are_not_taken_for_utf_16() {
        let (lines, _) = decoded(format!("first\n{}second\n", "\0".repeat(20_000)).as_bytes());
        assert_eq!(lines, ["first", "second"]);
    }
}

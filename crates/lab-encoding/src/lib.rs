//! Which encoding the bytes of a file are in. Scripts, lessons and imported files all ask here.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};

/// The number of characters sampled to detect UTF-16 without a byte order mark, which chardetng never guesses.
const SAMPLE_SIZE: usize = 4_096;

/// The encoding that a byte order mark names, or else the likeliest one.
pub fn encoding_of(file: &[u8]) -> &'static Encoding {
    detect(file, true)
}

/// Like [`encoding_of`], for the first bytes of a longer file. They may end inside a character.
pub fn encoding_of_start(start: &[u8]) -> &'static Encoding {
    detect(start, false)
}

fn detect(bytes: &[u8], is_whole: bool) -> &'static Encoding {
    match (Encoding::for_bom(bytes), is_mostly_zero(bytes.iter()), is_mostly_zero(bytes.iter().skip(1))) {
        (Some((marked, _)), ..) => marked,
        (None, false, true) => UTF_16LE,
        (None, true, false) => UTF_16BE,
        // The detector would say the same, but only after trying every code page.
        _ if str::from_utf8(bytes).is_ok() => UTF_8,
        _ => {
            let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
            detector.feed(bytes, is_whole);
            detector.guess(None, Utf8Detection::Allow)
        }
    }
}

/// Whether most of every second byte is zero.
fn is_mostly_zero<'a>(bytes: impl Iterator<Item = &'a u8>) -> bool {
    let (mut zeros, mut all) = (0, 0);
    for byte in bytes.step_by(2).take(SAMPLE_SIZE) {
        zeros += usize::from(*byte == 0);
        all += 1;
    }
    zeros * 2 > all
}

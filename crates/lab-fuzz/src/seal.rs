//! The envelope of a link, as a forger would make it. A target mutates the payload and seals it here, so that the
//! checksum, base64 and deflate let it through.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

/// The link of this kind that holds a payload.
pub(crate) fn seal(kind: char, payload: &[u8]) -> String {
    let checked = format!("{kind}1.{}", URL_SAFE_NO_PAD.encode(deflate_uncompressed(payload)));
    let check = URL_SAFE_NO_PAD.encode(crc32fast::hash(checked.as_bytes()).to_be_bytes());
    format!("#{checked}~{check}")
}

/// The payload of a link that the lab has made.
pub(crate) fn unseal(link: &str) -> Vec<u8> {
    let letters = link.split(['.', '~']).nth(1).expect("a link has a payload");
    let packed = URL_SAFE_NO_PAD.decode(letters).expect("the lab writes base64");
    miniz_oxide::inflate::decompress_to_vec(&packed).expect("the lab writes deflate")
}

/// Deflate without compression (RFC 1951, 3.2.4). Setting up a compressor takes longer than most inputs do.
fn deflate_uncompressed(bytes: &[u8]) -> Vec<u8> {
    let block = |is_last: bool, bytes: &[u8]| {
        let length = bytes.len() as u16;
        [&[u8::from(is_last)][..], &length.to_le_bytes(), &(!length).to_le_bytes(), bytes].concat()
    };
    let blocks = bytes.chunks(u16::MAX.into()).map(|bytes| block(false, bytes));
    blocks.chain([block(true, &[])]).collect::<Vec<_>>().concat()
}

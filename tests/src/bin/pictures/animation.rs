//! Joins still WebP pictures into an animation. Only the container changes, so no encoder is needed
//! (<https://developers.google.com/speed/webp/docs/riff_container>).

/// The flag of the `VP8X` chunk that announces an animation.
const IS_ANIMATED: u8 = 2;
/// `RIFF`, the file's length and `WEBP`.
const FILE_HEADER: usize = 12;
const CHUNK_HEADER: usize = 8;

pub(crate) struct Frame {
    /// A lossy WebP file.
    pub(crate) still: Vec<u8>,
    pub(crate) milliseconds: u32,
}

/// The animation repeats for ever. Every frame has the given size.
pub(crate) fn join(frames: &[Frame], (width, height): (u32, u32)) -> Vec<u8> {
    let size = [three_bytes(width - 1), three_bytes(height - 1)].concat();
    let mut body = b"WEBP".to_vec();
    body.extend(chunk(b"VP8X", &[&[IS_ANIMATED, 0, 0, 0], size.as_slice()].concat()));
    // The background colour, and a loop count of zero.
    body.extend(chunk(b"ANIM", &[0; 6]));
    for Frame { still, milliseconds } in frames {
        let (position, flags) = ([0; 6], [0]);
        let image = chunk(b"VP8 ", image_data(still));
        let frame: [&[u8]; 5] = [&position, &size, &three_bytes(*milliseconds), &flags, &image];
        body.extend(chunk(b"ANMF", &frame.concat()));
    }
    chunk(b"RIFF", &body)
}

/// Skips the other chunks, such as the colour profile.
fn image_data(still: &[u8]) -> &[u8] {
    let mut rest = &still[FILE_HEADER..];
    loop {
        let (header, after) = rest.split_at(CHUNK_HEADER);
        let length = u32::from_le_bytes([header[4], header[5], header[6], header[7]]) as usize;
        if header.starts_with(b"VP8 ") {
            return &after[..length];
        }
        rest = &after[length.next_multiple_of(2)..];
    }
}

fn chunk(name: &[u8; 4], content: &[u8]) -> Vec<u8> {
    let mut chunk = [name, &(content.len() as u32).to_le_bytes(), content].concat();
    chunk.resize(chunk.len().next_multiple_of(2), 0);
    chunk
}

fn three_bytes(number: u32) -> [u8; 3] {
    let [low, middle, high, _] = number.to_le_bytes();
    [low, middle, high]
}

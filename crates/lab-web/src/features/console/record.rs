//! A list of texts as one value in storage: each text after its length in bytes and a colon. The name of a key ends
//! in the version of what its list means.

pub(super) fn write<'a>(texts: impl IntoIterator<Item = &'a str>) -> String {
    texts.into_iter().fold(String::new(), |stored, text| stored + &text.len().to_string() + ":" + text)
}

/// The texts up to the first that is damaged.
pub(super) fn read(mut stored: &str) -> Vec<&str> {
    let next = || {
        let (length, rest) = stored.split_once(':')?;
        let (text, rest) = rest.split_at_checked(length.parse().ok()?)?;
        stored = rest;
        Some(text)
    };
    std::iter::from_fn(next).collect()
}

/// Takes these bytes from `room`, if they fit.
pub(super) fn fits(room: &mut usize, bytes: usize) -> bool {
    room.checked_sub(bytes).map(|left| *room = left).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_round_trip_and_reading_stops_at_corrupt_data() {
        assert_eq!(write(["a:\nü", "", "7"]), "5:a:\nü0:1:7");
        assert_eq!(read("5:a:\nü0:1:7"), ["a:\nü", "", "7"]);
        for damaged in ["1:a9:b", "1:a1:ü", "1:a-1:b", "1:ax"] {
            assert_eq!(read(damaged), ["a"]);
        }
    }
}

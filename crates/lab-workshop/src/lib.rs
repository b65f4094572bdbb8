//! A trainer's tools to make a lesson from a run, hand it out and mark the hand-ins. No server takes part.
//!
//! The manual begins at `docs/how-to/exercises.md`.

pub mod draft;
mod hand_in;
mod handout;
pub mod mark;
mod pack;
mod paper;
pub mod qr;
mod scorm;
mod shift;
mod site;
#[cfg(test)]
mod tests;
mod worksheet;

pub use hand_in::HandIn;
pub use pack::{Output, Pack};
pub use shift::ShiftPack;
pub use site::tidy as site_address;

/// Turns a title into a file name without an extension.
pub fn file_stem(words: &str) -> String {
    let parts: Vec<&str> =
        words.split(|letter: char| !letter.is_alphanumeric()).filter(|it| !it.is_empty()).collect();
    parts.join("-").chars().take(60).collect()
}

/// What to tell a trainer whose address of the lab leads each learner to their own computer.
pub fn site_warning(site: &str) -> Option<&'static str> {
    let address = site.split_once("://")?.1.trim().to_ascii_lowercase();
    let host = address.split([':', '/']).next()?;
    let is_loopback = host.starts_with("127.") && host.bytes().all(|it| it == b'.' || it.is_ascii_digit());
    (is_loopback || ["localhost", "0.0.0.0"].contains(&host) || address.starts_with("[::1]")).then_some(
        "Only this computer can open this address of the lab. For other people, use an address that their computers can reach.",
    )
}

fn one_line(text: &str) -> String {
    lab_lessons::printable(text).split_whitespace().collect::<Vec<_>>().join(" ")
}

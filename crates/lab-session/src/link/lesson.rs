//! The parts of a lesson link, `#x1.…`: its frame, and the runs inside it, which begin at a frozen start.

use super::{
    LESSON, Limit, LinkError, MAX_BYTES, MAX_TEXT, Playing, Recipe, VERSION, ending, frame, history, pack,
};
use crate::Session;
use crate::branch::Aside;

/// Due entries that one run may take: about a simulated week of a small cluster.
const MOST_WORK: u64 = 3_000_000;

/// The link that holds these bytes.
///
/// # Errors
/// When they are too many.
pub fn wrap(bytes: &[u8]) -> Result<String, LinkError> {
    if bytes.len() > MAX_BYTES {
        return Err(LinkError::TooLarge(Limit::Bytes));
    }
    Ok(frame::frame(LESSON, VERSION, &pack::pack(bytes)))
}

/// The bytes of the lesson link in a text.
///
/// # Errors
/// What is wrong with it.
pub fn unwrap(text: &str) -> Result<Vec<u8>, LinkError> {
    if text.len() > MAX_TEXT {
        return Err(LinkError::TooLarge(Limit::Text));
    }
    let frame = frame::unframe(text)?;
    match (frame.kind, frame.version) {
        (LESSON, VERSION) => pack::unpack(&frame.payload),
        (LESSON, found) => Err(LinkError::FutureVersion { found, known: VERSION }),
        _ => Err(LinkError::NoLesson),
    }
}

/// A run with all its branches.
///
/// # Errors
/// When there is more in it than links may hold.
pub fn whole(session: &Session) -> Result<Vec<u8>, LinkError> {
    history::write(&Recipe::with(session, ending::UNKNOWN), &session.timeline.aside)
}

/// Only the way to the moment that a run shows.
///
/// # Errors
/// When there is more in it than links may hold.
pub fn so_far(session: &Session) -> Result<Vec<u8>, LinkError> {
    let mut recipe = Recipe { present: session.now(), ..Recipe::with(session, ending::UNKNOWN) };
    recipe.commands.truncate(session.played());
    history::write(&recipe, &Aside::default())
}

/// Plays such a run on its start.
///
/// # Errors
/// When it is damaged, or too long.
pub fn play(start: &Session, run: &[u8]) -> Result<Session, LinkError> {
    let opened = Playing::on(start.clone(), history::read(run)?).go_on(MOST_WORK);
    Ok(opened.ok_or(LinkError::TooLarge(Limit::Work))?.session)
}

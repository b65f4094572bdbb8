//! A run as a link: `#<kind><version>.<payload>~<check>`.
//!
//! The payload holds what a run is made of and nothing else: the start, the commands with their times, how far it has
//! come, and the moment to show. It never holds the layout of windows. Reading is total: whatever the text is, the
//! answer is a run or a [`LinkError`] that names the failing part; sizes are bounded before anything is unpacked,
//! and every command goes through the same `admit` as one that was typed.
//!
//! A link once made opens whole for ever. A command that the rules have come to refuse keeps its place in the journal
//! ([`Session::refused`]), and the rest of the run goes on.

mod cells;
mod commands;
mod ending;
mod error;
mod frame;
mod history;
pub mod lesson;
mod pack;
mod playing;
#[cfg(test)]
mod samples;
mod spelling;
mod table;
#[cfg(test)]
mod tests;
mod wire;

use lab_kernel::SimTime;
use lab_world::Command;

use crate::branch::Aside;
use crate::journal::Entry;
use crate::session::{Session, Start};

pub use ending::Ending;
pub use error::{Limit, LinkError, Part};
pub use playing::Playing;

/// The longest text read.
pub const MAX_TEXT: usize = 1 << 20;
/// The most bytes a payload is unpacked to.
pub const MAX_BYTES: usize = 1 << 20;
/// The most commands in a run.
pub const MAX_COMMANDS: usize = 100_000;
/// The kind of link that holds a run.
const RUN: char = 'r';
/// The kind that holds a run with its other branches and what was taken back.
const HISTORY: char = 'h';
/// The kind that holds a lesson and an attempt at it.
const LESSON: char = 'x';
const KINDS: [char; 3] = [RUN, HISTORY, LESSON];
const VERSION: u32 = 1;

/// What a link says, before any of it is carried out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recipe {
    /// What to start from.
    pub start: Start,
    /// The commands, in order.
    pub commands: Vec<Entry<Command>>,
    /// How far the run has come.
    pub present: SimTime,
    /// The moment to show.
    pub shown: SimTime,
    /// How the run ended when the link was made; see [`ending`].
    check: u32,
    /// Other branches and what was taken back, if the link holds them.
    aside: Option<Aside<Command>>,
}

/// An opened link.
#[derive(Clone)]
pub struct Opened {
    /// The run, at the moment to show.
    pub session: Session,
    /// Every command was carried out. False when the rules have come to refuse one: [`Session::refused`] says which.
    pub faithful: bool,
    /// Whether the run ends as it did when the link was made.
    pub ending: Ending,
}

/// The link to the present branch of a run.
///
/// # Errors
/// When there is more in the run than links may hold.
pub fn encode(session: &Session) -> Result<String, LinkError> {
    if session.is_frozen() {
        return Err(LinkError::Frozen);
    }
    Recipe::of(session).encode()
}

/// A link to keep a run by: every branch is in it, and what was taken back and can be given again.
///
/// # Errors
/// When there is more in the run than links may hold.
pub fn keep(session: &Session) -> Result<String, LinkError> {
    if session.is_frozen() {
        return Err(LinkError::Frozen);
    }
    let aside = &session.timeline.aside;
    let aside = (*aside != Aside::default()).then(|| aside.clone());
    // To know the end of a run that was wound back it would have to be played, each time that it is kept.
    let check = if session.is_rewound() { ending::UNKNOWN } else { ending::check(session.world()) };
    Recipe { aside, ..Recipe::with(session, check) }.encode()
}

/// Reads a link; carries out nothing.
///
/// # Errors
/// What is wrong with it.
pub fn decode(text: &str) -> Result<Recipe, LinkError> {
    if text.len() > MAX_TEXT {
        return Err(LinkError::TooLarge(Limit::Text));
    }
    let frame = frame::unframe(text)?;
    let read = match frame.kind {
        RUN => wire::read,
        HISTORY => history::read,
        LESSON => return Err(LinkError::Lesson),
        kind => return Err(LinkError::UnknownKind(kind)),
    };
    if frame.version != VERSION {
        return Err(LinkError::FutureVersion { found: frame.version, known: VERSION });
    }
    read(&pack::unpack(&frame.payload)?)
}

/// Whether a text is a link, whole or damaged, and not a script.
pub fn is_link(text: &str) -> bool {
    frame::is_link(text)
}

/// Reads a link and plays its run.
///
/// # Errors
/// What is wrong with it.
pub fn open(text: &str) -> Result<Opened, LinkError> {
    decode(text).map(Recipe::play)
}

impl Recipe {
    /// What a link to the present branch of a run says.
    pub fn of(session: &Session) -> Self {
        Self::with(session, session.at_horizon(ending::check))
    }

    fn with(session: &Session, check: u32) -> Self {
        Self {
            start: session.start(),
            commands: session.journal().to_vec(),
            present: session.horizon(),
            shown: session.now(),
            check,
            aside: None,
        }
    }

    /// The link that says this.
    ///
    /// # Errors
    /// When there is more in the run than links may hold.
    pub fn encode(&self) -> Result<String, LinkError> {
        let (kind, bytes) = match &self.aside {
            None => (RUN, wire::write(self)?),
            Some(aside) => (HISTORY, history::write(self, aside)?),
        };
        if bytes.len() > MAX_BYTES {
            return Err(LinkError::TooLarge(Limit::Bytes));
        }
        let link = frame::frame(kind, VERSION, &pack::pack(&bytes));
        if link.len() > MAX_TEXT { Err(LinkError::TooLarge(Limit::Text)) } else { Ok(link) }
    }

    /// Plays the run, however long that takes.
    pub fn play(self) -> Opened {
        let mut playing = self.begin();
        loop {
            if let Some(opened) = playing.go_on(u64::MAX) {
                return opened;
            }
        }
    }

    /// The same, to be done in slices.
    pub fn begin(self) -> Playing {
        Playing::new(self)
    }
}

//! A run as a link: `#<kind><version>.<payload>~<check>`.
//!
//! The payload holds only the start, the commands with their times, the furthest time reached, and the moment to show.
//! It never holds the window layout. Any text yields either a run or a [`LinkError`] that names the failing part. Sizes
//! are checked before anything is unpacked, and every command passes the same `admit` as a typed one.
//!
//! Every link stays readable for ever. If the rules now refuse a command, it keeps its place in the journal
//! ([`Session::refused`]), and the run continues without it.

mod cells;
mod commands;
mod ending;
mod error;
mod frame;
mod history;
pub mod lesson;
mod mangled;
mod networks;
mod neutral;
mod pack;
mod playing;
#[doc(hidden)]
pub mod samples;
mod sites;
mod spaces;
mod table;
#[cfg(test)]
mod tests;
mod wire;

use lab_kernel::SimTime;
use lab_world::Command;

use crate::branch::SideHistory;
use crate::journal::Entry;
use crate::session::{Session, Start};

pub use ending::Ending;
pub use error::{Limit, LinkError, Part};
pub use neutral::NeutralNames;
pub use playing::Playing;

/// The first line of a text file that holds a link.
pub const FILE_HEADING: &str = "Wolfpack, simulated run";
/// The longest text read.
pub const MAX_TEXT: usize = 1 << 20;
/// The limit on the bytes of an unpacked payload.
pub const MAX_BYTES: usize = 1 << 20;
pub const MAX_COMMANDS: usize = 100_000;
/// The kind of link that holds a run.
const RUN: char = 'r';
/// The kind that holds a run with its other branches and undone commands.
const HISTORY: char = 'h';
/// The kind that holds a lesson and an attempt at it.
const LESSON: char = 'x';
const KINDS: [char; 3] = [RUN, HISTORY, LESSON];
const VERSION: u32 = 1;

/// The decoded contents of a link, before any command runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recipe {
    pub start: Start,
    pub commands: Vec<Entry<Command>>,
    /// The furthest time that the run has reached.
    pub present: SimTime,
    /// The moment to show.
    pub shown: SimTime,
    /// How the run ended when the link was made; see [`ending`].
    check: u32,
    /// The other branches and undone commands, if the link holds them.
    aside: Option<SideHistory<Command>>,
}

/// An opened link.
#[derive(Clone)]
pub struct Opened {
    /// The run, at the moment to show.
    pub session: Session,
    /// True if every command ran. If the rules now refuse one, [`Session::refused`] lists it.
    pub faithful: bool,
    /// Whether the run ends as it did when the link was made.
    pub ending: Ending,
}

/// What a link for other people holds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sharing {
    /// Also the other branches, and the commands that can be redone. They may hold a solution.
    pub has_all_branches: bool,
    /// Otherwise an imported cluster gets [neutral names](NeutralNames).
    pub has_real_names: bool,
}

/// A link to pass on.
///
/// # Errors
/// When the run exceeds the limits of a link.
pub fn share(session: &Session, sharing: Sharing) -> Result<String, LinkError> {
    if session.is_frozen() {
        return Err(LinkError::Frozen);
    }
    Recipe::shared(session, sharing).encode()
}

/// The link to the current branch of a run, exactly as it is.
///
/// # Errors
/// When the run exceeds the limits of a link.
pub fn encode(session: &Session) -> Result<String, LinkError> {
    if session.is_frozen() {
        return Err(LinkError::Frozen);
    }
    Recipe::of(session).encode()
}

/// A link for saving a run, with every branch and the commands that can be redone.
///
/// # Errors
/// When the run exceeds the limits of a link.
pub fn keep(session: &Session) -> Result<String, LinkError> {
    if session.is_frozen() {
        return Err(LinkError::Frozen);
    }
    Recipe::with_branches(session).encode()
}

/// Decodes a link without running it.
///
/// # Errors
/// When the text is not a valid link.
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

/// True if a text is a link, intact or damaged, rather than a script.
pub fn is_link(text: &str) -> bool {
    frame::is_link(text)
}

/// Reads a link and plays its run.
///
/// # Errors
/// When the text is not a valid link.
pub fn open(text: &str) -> Result<Opened, LinkError> {
    decode(text).map(Recipe::play)
}

impl Recipe {
    /// The recipe for the current branch of a run.
    pub fn of(session: &Session) -> Self {
        Self::with(session, session.at_horizon(ending::check))
    }

    /// The recipe to pass on.
    pub fn shared(session: &Session, sharing: Sharing) -> Self {
        let recipe = if sharing.has_all_branches { Self::with_branches(session) } else { Self::of(session) };
        let hides_names = session.is_imported() && !sharing.has_real_names;
        if hides_names { NeutralNames::of(session, &[]).rename(recipe, session) } else { recipe }
    }

    fn with_branches(session: &Session) -> Self {
        let aside = &session.timeline.aside;
        let aside = (*aside != SideHistory::default()).then(|| aside.clone());
        // The ending of a rewound run is left unknown, because finding it would need a replay on every save.
        let check = if session.is_rewound() { ending::UNKNOWN } else { ending::check(session.world()) };
        Self { aside, ..Self::with(session, check) }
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

    /// The link that holds this recipe.
    ///
    /// # Errors
    /// When the run exceeds the limits of a link.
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
            if let Some(opened) = playing.advance(u64::MAX) {
                return opened;
            }
        }
    }

    /// Like [`Self::play`], but in slices.
    pub fn begin(self) -> Playing {
        Playing::new(self)
    }
}

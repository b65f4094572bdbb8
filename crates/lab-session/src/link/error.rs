//! Errors in opening or creating a link. Each says what is wrong, where, and what to do.

use std::fmt;

use lab_world::preset::PresetError;

/// A link cannot be opened, or a run cannot be stored in one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// The text does not look like a link.
    NotALink,
    /// The link is of a kind that this program does not know.
    UnknownKind(char),
    /// The link was made by a later version of this program.
    FutureVersion {
        found: u32,
        /// The latest one known here.
        known: u32,
    },
    /// The link's end is missing.
    Cut,
    /// The link was changed or cut off in transit.
    Damaged(Part),
    /// The link exceeds one of the lab's limits.
    TooLarge(Limit),
    /// The link names a start that cannot be built.
    Start(PresetError),
    /// The run has a hidden start.
    Frozen,
    /// A run was expected, and the link holds a lesson.
    Lesson,
    /// A lesson was expected, and the link holds a run.
    NoLesson,
}

/// The part of a link where the damage shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The checksum does not match.
    Check,
    /// Characters that no link contains.
    Letters,
    /// The compressed bytes.
    Compression,
    /// The tables inside.
    Tables,
    /// The world to start from.
    Start,
    Times,
    /// One command, by its index from 0.
    Command(usize),
}

/// The limit that was exceeded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// The text itself.
    Text,
    /// The bytes after inflating.
    Bytes,
    Commands,
    /// The work of playing the run of a lesson.
    Work,
    /// The simulated time of a run.
    Time,
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotALink => {
                write!(f, "This is not a link to a run, which begins with '#r'. Copy the whole link.")
            }
            Self::UnknownKind(kind) => {
                write!(f, "This version does not recognise the link type '{kind}'. Reload to update.")
            }
            Self::FutureVersion { found, known } => write!(
                f,
                "The link has format version {found}, but this lab reads only up to version {known}. Reload to update."
            ),
            Self::Cut => {
                write!(f, "The link is cut off. Copy the whole link, up to its last character.")
            }
            Self::Damaged(part) => {
                write!(f, "The link is damaged: {part}. Copy it again from its source.")
            }
            Self::TooLarge(limit) => {
                write!(f, "The run is too large for a link: {limit}. Save it as a script.")
            }
            Self::Frozen => write!(f, "This run belongs to a lesson. Press Share for its link."),
            Self::Lesson => write!(f, "This link holds a lesson. Open it in a browser."),
            Self::NoLesson => write!(f, "This link holds a run without a lesson."),
            Self::Start(error) => write!(f, "The link's starting lab cannot be built. {error}"),
        }
    }
}

impl std::error::Error for LinkError {}

impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Check => write!(f, "a piece is missing or was changed"),
            Self::Letters => write!(f, "it contains invalid characters"),
            Self::Compression => write!(f, "its content cannot be unpacked"),
            Self::Tables => write!(f, "its tables are inconsistent"),
            Self::Start => write!(f, "it names no starting lab"),
            Self::Times => write!(f, "its times are out of order"),
            Self::Command(index) => write!(f, "its command {} cannot be read", index + 1),
        }
    }
}

impl fmt::Display for Limit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text => write!(f, "its text is longer than {} characters", super::MAX_TEXT),
            Self::Time => write!(f, "it lasts too many years"),
            Self::Work => write!(f, "it takes too long to replay"),
            Self::Bytes => write!(f, "it unpacks to more than {} bytes", super::MAX_BYTES),
            Self::Commands => write!(f, "it has more than {} commands", super::MAX_COMMANDS),
        }
    }
}

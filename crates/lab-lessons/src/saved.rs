//! An attempt as a link, `#x1.…`.
//!
//! The link holds no points. For each step that was passed it holds the run that passed it, and opening the link plays
//! and checks those runs again.
//!
//! Marking replays the runs in the same way, but with the trainer's text of the lesson. The course page replays nothing: it
//! reads points and due review questions from the stored links.

pub(crate) mod first_answer;
pub(crate) mod hand_in;
pub(crate) mod outline;
pub(crate) mod replay;
pub(crate) mod review;
pub(crate) mod standing;

use lab_session::Session;
use lab_session::link::{LinkError, Part, lesson as link};
use serde::{Deserialize, Serialize};

use crate::incident::saved::Notes;
use crate::judge::allowance::Edition;
use crate::{Attempt, Lesson};

/// The contents of a lesson link. The field order is the format and never changes; `www/boot.js` reads the first field.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Saved {
    /// The lesson file. Empty if space is short and the reader already has the file.
    pub source: String,
    /// See [`Lesson::fingerprint`].
    pub fingerprint: u32,
    /// The variant, from 1.
    pub variant: u32,
    /// The learner's name; empty except in a hand-in.
    pub learner: String,
    /// How long the learner has worked, by the learner's own clock.
    pub seconds: u32,
    pub(crate) steps: Vec<SavedStep>,
    pub(crate) is_over: bool,
    /// The current run; empty before the lesson is begun.
    pub(crate) run: Vec<u8>,
    /// In the link it follows the other fields.
    #[serde(skip)]
    pub(crate) edition: Edition,
    /// In the link they follow `edition`, one after the other up to its end.
    #[serde(skip)]
    pub(crate) extras: Vec<Extra>,
}

/// What later releases have added to a link. New variants go at the end.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Extra {
    /// In this step the learner first made another choice than the saved one.
    FirstPick { step: u16, choice: u16 },
    /// In this step the learner took this wrong way.
    WrongWay { step: u16, way: u16 },
    /// When it was handed in, in seconds since 1970 by the learner's own clock.
    HandedIn(u32),
    /// The title of the lesson, if its text was left out.
    Title(String),
    /// The attempts of a [bundle](Saved::bundle).
    Attempts(Vec<u8>),
    /// An [`Opening`](crate::Opening). Bytes that are none are ignored.
    Opening(Vec<u8>),
    /// What [`Saved::carried_to`] needs of the lesson, if its text was left out.
    Outline(Vec<u8>),
    /// This step began in the [model lab](crate::judge::carry).
    ModelLab { step: u16 },
    /// What a [`Night`](crate::incident::Night) holds beside its run.
    Night(Notes),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SavedStep {
    pub(crate) picked: Option<u16>,
    pub(crate) rungs: u16,
    pub(crate) passed: Option<Vec<u8>>,
}

impl Saved {
    /// A lesson that nobody has begun.
    pub fn fresh(lesson: &Lesson, variant: u32) -> Self {
        Self {
            source: lesson.source.clone(),
            fingerprint: lesson.fingerprint(),
            variant,
            edition: Edition::Current,
            ..Self::default()
        }
    }

    /// An attempt with its lab.
    ///
    /// # Errors
    /// When the attempt exceeds the limits of a link.
    pub fn of(attempt: &Attempt, session: &Session) -> Result<Self, LinkError> {
        let (mut steps, mut extras) = (Vec::new(), Vec::new());
        for (step, progress) in (0..).zip(&attempt.progress) {
            let first_pick = progress.first_pick.filter(|_| progress.first_pick != progress.picked);
            extras.extend(first_pick.map(|at| Extra::FirstPick { step, choice: at as u16 }));
            extras.extend(progress.wrong_ways.iter().map(|at| Extra::WrongWay { step, way: *at as u16 }));
            extras.extend(progress.is_in_model_lab.then_some(Extra::ModelLab { step }));
            steps.push(SavedStep {
                picked: progress.picked.map(|at| at as u16),
                rungs: progress.rungs as u16,
                passed: progress.passed.as_ref().map(link::so_far).transpose()?,
            });
        }
        Ok(Self {
            steps,
            extras,
            is_over: attempt.is_over,
            run: link::whole(session)?,
            edition: attempt.edition,
            ..Self::fresh(&attempt.lesson, attempt.variant)
        })
    }

    /// Like [`Self::of`], but with only the commands up to now and no other branches.
    ///
    /// # Errors
    /// When the attempt exceeds the limits of a link.
    pub fn brief(attempt: &Attempt, session: &Session) -> Result<Self, LinkError> {
        Ok(Self { run: link::so_far(session)?, ..Self::of(attempt, session)? })
    }

    /// Whether it only hands a lesson out: it has no work, and nobody has handed it in.
    pub fn is_fresh(&self) -> bool {
        self.learner.is_empty() && self.steps.is_empty() && self.run.is_empty()
    }

    /// Whether both hold the same answers, and the same commands at the same moments.
    pub fn is_same_work(&self, other: &Self) -> bool {
        (self.variant, &self.steps, &self.run) == (other.variant, &other.steps, &other.run)
    }

    /// The link, from `#` on.
    ///
    /// # Errors
    /// When the attempt exceeds the limits of a link.
    pub fn link(&self) -> Result<String, LinkError> {
        let mut bytes = Vec::new();
        postcard::to_extend(&(self, self.edition), &mut bytes)
            .and_then(|()| self.extras.iter().try_for_each(|extra| postcard::to_extend(extra, &mut bytes)))
            .expect("numbers and texts can be written into memory");
        link::wrap(&bytes)
    }

    /// True if the link says that it is from a release whose limits on time are eased.
    pub fn has_eased_limits(&self) -> bool {
        self.edition.eases_limits()
    }

    /// Reads the link in a text; runs nothing. In `LESSON&work=ATTEMPT`, the first link gives the second its lesson.
    ///
    /// # Errors
    /// When the text is not a valid lesson link.
    pub fn read(text: &str) -> Result<Self, LinkError> {
        let one = |text| Self::decode(&link::unwrap(text)?).ok_or(LinkError::Damaged(Part::Tables));
        let Some((lesson, work)) = text.split_once("&work=") else { return one(text) };
        let Self { source, fingerprint, .. } = one(lesson)?;
        Ok(Self { source, fingerprint, ..one(work)? })
    }

    fn decode(bytes: &[u8]) -> Option<Self> {
        let (mut saved, rest) = postcard::take_from_bytes::<Self>(bytes).ok()?;
        let (edition, mut rest) = rest.split_first().unwrap_or((&0, &[]));
        saved.edition = Edition::from(*edition);
        saved.learner = printable(&saved.learner);
        while !rest.is_empty() {
            let extra;
            (extra, rest) = postcard::take_from_bytes(rest).ok()?;
            saved.extras.push(extra);
        }
        Some(saved)
    }
}

/// A learner's text without the characters that move, reverse or hide what is shown beside it. The joiners U+200C and
/// U+200D stay, because Persian and Indic names need them.
pub fn printable(text: &str) -> String {
    let shown = |letter: char| match letter {
        '\u{ad}' | '\u{61c}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{feff}' => None,
        '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{fff9}'..='\u{fffb}' => None,
        '\u{2028}' | '\u{2029}' => Some(' '),
        _ => Some(if letter.is_control() { ' ' } else { letter }),
    };
    text.chars().filter_map(shown).collect()
}

pub(crate) fn to_message(error: impl std::fmt::Display) -> String {
    error.to_string()
}

//! The chapters of a run, and the time on screen that each gets.

use lab_kernel::SimDuration;
use lab_view::mark::Mark;

use crate::sheet::scaled;

/// Milliseconds on screen: a chapter that is shorter or longer in simulated time is slowed down or sped up.
const ON_SCREEN: (u64, u64) = (1_800, 5_000);
/// Milliseconds to read one word of a new sentence.
const PER_WORD: u64 = 220;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chapter {
    /// A word or two, for the player's track.
    pub label: String,
    /// What is happening, and why.
    pub sentence: String,
    pub mark: Mark,
    /// Counted from the beginning of the actions.
    pub from: SimDuration,
    pub until: SimDuration,
}

impl Chapter {
    /// A chapter that shows one moment.
    pub(crate) fn still(time: SimDuration, label: &str, mark: Mark, sentence: String) -> Self {
        Self { label: label.to_owned(), sentence, mark, from: time, until: time }
    }
}

/// Chapters in a row. A place in it is counted in milliseconds on screen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Track {
    pub chapters: Vec<Chapter>,
    /// Where each chapter begins, and then where the last one ends.
    bounds: Vec<u32>,
}

impl Track {
    pub fn new(chapters: Vec<Chapter>) -> Self {
        let mut bounds = vec![0];
        for (index, chapter) in chapters.iter().enumerate() {
            let is_new = index == 0 || chapters[index - 1].sentence != chapter.sentence;
            // The last chapter stays on screen anyway.
            let words =
                if is_new && index + 1 < chapters.len() { chapter.sentence.split(' ').count() } else { 0 };
            let length =
                chapter.until.saturating_sub(chapter.from).as_millis().clamp(ON_SCREEN.0, ON_SCREEN.1);
            bounds.push(bounds[index] + length.max(words as u64 * PER_WORD) as u32);
        }
        Self { chapters, bounds }
    }

    /// The first and the last place of a chapter.
    pub fn places(&self, index: usize) -> (u32, u32) {
        (self.bounds[index], self.bounds[index + 1] - 1)
    }

    /// The last place of all.
    pub fn end(&self) -> u32 {
        self.places(self.chapters.len() - 1).1
    }

    pub fn index_at(&self, place: u32) -> usize {
        self.bounds[1..self.chapters.len()].partition_point(|start| *start <= place)
    }

    /// The first and the last place of the chapters around this one that have its sentence.
    pub(crate) fn places_of_sentence(&self, index: usize) -> (u32, u32) {
        let differs = |other: &usize| self.chapters[*other].sentence != self.chapters[index].sentence;
        let first = (0..index).rfind(differs).map_or(0, |before| before + 1);
        let after = (index..self.chapters.len()).find(differs).unwrap_or(self.chapters.len());
        (self.bounds[first], self.bounds[after] - 1)
    }

    /// The simulated time at a place, counted from the beginning of the actions.
    pub(crate) fn time_at(&self, place: u32) -> SimDuration {
        let index = self.index_at(place);
        let (chapter, (first, last)) = (&self.chapters[index], self.places(index));
        // Even the last place of a chapter comes before the events that begin the next.
        let length = u128::from(chapter.until.saturating_sub(chapter.from).as_nanos().saturating_sub(1));
        let part = length * u128::from(place.min(last) - first) / u128::from(last - first);
        chapter.from + SimDuration::from_nanos(part as u64)
    }

    /// The place of a simulated time. After the last chapter has begun, it is the end.
    pub(crate) fn place_at(&self, time: SimDuration) -> u32 {
        let Some(index) = self.chapters.iter().position(|it| time < it.until) else { return self.end() };
        let (chapter, (first, last)) = (&self.chapters[index], self.places(index));
        let (part, whole) = (time.saturating_sub(chapter.from), chapter.until.saturating_sub(chapter.from));
        first + scaled((last - first) as i32, part.as_nanos(), whole.as_nanos()) as u32
    }

    /// `12× faster`, `5× slower`; `None` if a chapter is shown at about its true speed, or is a still picture.
    pub fn speed(&self, index: usize) -> Option<String> {
        let (chapter, (first, last)) = (&self.chapters[index], self.places(index));
        let (real, shown) = (chapter.until.saturating_sub(chapter.from).as_millis(), u64::from(last - first));
        let (slow, fast) = ((shown + real / 2).checked_div(real)?, (real + shown / 2) / shown);
        match (slow, fast) {
            (2.., _) => Some(format!("{slow}× slower")),
            (_, 2..) => Some(format!("{fast}× faster")),
            _ => None,
        }
    }
}

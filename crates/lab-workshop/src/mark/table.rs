//! The class table: learners by lessons. The page, the command line and the CSV files all show this one model.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use lab_lessons::{SolutionCost, StepResult};
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::canonical_combining_class;

use super::class::OTHER_RELEASE;
use super::lessons::Kind;
use super::{Class, Column, Lessons, Row, Tally, twins};

/// The trainer's choices.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rules {
    pub counts: Counts,
    /// `None` leaves it to each lesson, or to its set.
    pub solution_cost: Option<SolutionCost>,
}

/// Which of a learner's attempts at one lesson counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Counts {
    #[default]
    Best,
    /// By the learner's clock. Hand-ins without a time come first, in the order of their arrival.
    Last,
}

pub struct ClassTable<'a> {
    pub lessons: Vec<LessonSummary>,
    /// By name.
    pub learners: Vec<Learner<'a>>,
    /// The links that cannot be read or hold no work, and so belong to no lesson.
    pub unread: Vec<&'a Row>,
    /// In the order of their arrival.
    pub(super) rows: &'a [Row],
}

/// How the class did in one lesson.
pub struct LessonSummary {
    pub title: String,
    /// The most that it is worth in any of its texts; `None` for an unknown lesson.
    pub out_of: Option<u32>,
    /// How many learners have a mark.
    pub marked: usize,
    /// The sum of their marks.
    pub tally: Tally,
    /// Each in words, with the number of learners who had it in any attempt. The most common comes first.
    pub wrong_ideas: Vec<(String, usize)>,
}

pub struct Learner<'a> {
    pub name: String,
    /// One for each lesson; `None` if it was not handed in.
    pub cells: Vec<Option<Cell<'a>>>,
    /// A lesson that was not handed in counts as no points. One that could not be marked does not count at all,
    /// nor does one outside the trainer's choice. `None` if nothing could be marked.
    pub total: Option<Tally>,
}

/// One learner's work at one lesson.
pub struct Cell<'a> {
    /// The attempt that counts.
    pub row: &'a Row,
    /// `None` if it could not be marked.
    pub tally: Option<Tally>,
    /// The attempts that do not count, the earliest first.
    pub others: Vec<&'a Row>,
    /// How many of the others came before the learner first had the result that counts.
    pub(super) earlier: usize,
    /// An attempt that was handed in again counts once.
    pub(super) attempts: usize,
}

/// Something for the trainer to look at.
pub struct Note {
    /// One name, or those of all who have the same run.
    pub learner: String,
    /// The titles of the lessons to which it applies.
    pub lessons: Vec<String>,
    pub text: String,
}

impl Class {
    pub fn table(&self, rules: Rules) -> ClassTable<'_> {
        let columns = self.columns();
        let mut by_name: BTreeMap<String, Vec<&Row>> = BTreeMap::new();
        for row in self.rows.iter().filter(|row| row.column.is_some()) {
            by_name.entry(row.learner_key()).or_default().push(row);
        }
        let mut learners: Vec<_> =
            by_name.values().map(|rows| Learner::of(rows, &columns, &self.lessons, rules)).collect();
        learners.sort_by_cached_key(|learner| natural_order(&learner.name));
        let summary = |(at, (column, out_of)): (usize, (&Column, &Option<u32>))| {
            let cells: Vec<&Cell<'_>> = learners.iter().filter_map(|it| it.cells[at].as_ref()).collect();
            let namesakes = columns.keys().take(at).filter(|other| other.title == column.title).count();
            let number = if namesakes == 0 { String::new() } else { format!(" ({})", namesakes + 1) };
            LessonSummary::of(format!("{}{number}", column.title), *out_of, &cells)
        };
        let lessons = columns.iter().enumerate().map(summary).collect();
        let unread = self.rows.iter().filter(|it| it.column.is_none()).collect();
        ClassTable { lessons, learners, unread, rows: &self.rows }
    }

    /// Each with the most that its lesson is worth. A text that a learner has brought decides only if no other does.
    fn columns(&self) -> BTreeMap<Column, Option<u32>> {
        let mut columns = BTreeMap::new();
        for row in self.rows.iter().filter(|row| !row.is_unverified) {
            if let Some(column) = &row.column {
                let most: &mut Option<u32> = columns.entry(column.clone()).or_default();
                *most = (*most).max(row.lesson.as_ref().map(|_| row.out_of));
            }
        }
        let unverified = self.rows.iter().filter(|row| row.is_unverified);
        let unverified = unverified.filter_map(|row| Some((row.column.clone()?, row.out_of)));
        for (column, points) in self.lessons.chosen_columns().chain(unverified) {
            columns.entry(column).or_default().get_or_insert(points);
        }
        columns
    }
}

impl ClassTable<'_> {
    /// The notes without which bare figures could mislead: all but the one that only says which text the learner saw.
    pub fn warnings(&self) -> Vec<Note> {
        self.notes().into_iter().filter(|note| note.text != OTHER_RELEASE).collect()
    }

    /// All notes. One that a learner has in several lessons is listed once, and so is a run that several have.
    pub fn notes(&self) -> Vec<Note> {
        let unread = |row: &&Row| Note {
            learner: row.learner.clone(),
            lessons: Vec::new(),
            text: row.notes.join(" "),
        };
        let mut notes: Vec<Note> = self.unread.iter().map(unread).collect();
        for learner in &self.learners {
            let first = notes.len();
            for (lesson, cell) in self.lessons.iter().zip(&learner.cells) {
                for text in cell.iter().flat_map(Cell::notes).filter(|text| !twins::is_note(text)) {
                    let title = lesson.title.clone();
                    match notes[first..].iter_mut().find(|note| note.text == text) {
                        Some(note) => note.lessons.push(title),
                        None => {
                            notes.push(Note { learner: learner.name.clone(), lessons: vec![title], text })
                        }
                    }
                }
            }
        }
        notes.extend(twins::notes_of_groups(self));
        notes
    }
}

impl Note {
    /// Whom and what it is about, as in `P01, A host dies`.
    pub fn subject(&self) -> String {
        match self.lessons.len() {
            0 => self.learner.clone(),
            1..=3 => format!("{}, {}", self.learner, lab_text::listed(&self.lessons, "")),
            count => format!("{}, {count} lessons", self.learner),
        }
    }
}

impl LessonSummary {
    fn of(title: String, out_of: Option<u32>, cells: &[&Cell<'_>]) -> Self {
        let mut counts: BTreeMap<String, (usize, usize)> = BTreeMap::new();
        for cell in cells {
            let mut had = BTreeSet::new();
            for (step, words) in cell.others.iter().chain([&cell.row]).flat_map(|row| row.wrong_ideas()) {
                if had.insert(words.clone()) {
                    counts.entry(words).or_insert((0, step)).0 += 1;
                }
            }
        }
        let mut ideas: Vec<_> = counts.into_iter().collect();
        ideas.sort_by_key(|(_, (count, step))| (Reverse(*count), *step));
        let tallies = || cells.iter().filter_map(|cell| cell.tally);
        let wrong_ideas = ideas.into_iter().map(|(words, (count, _))| (words, count)).collect();
        Self { title, out_of, marked: tallies().count(), tally: tallies().sum(), wrong_ideas }
    }

    /// The share of their points that those with a mark have earned, to the nearest per cent.
    pub fn percent(&self) -> Option<u64> {
        let (points, out_of) = (u64::from(self.tally.points), u64::from(self.tally.out_of));
        (points * 100 + out_of / 2).checked_div(out_of)
    }
}

impl<'a> Learner<'a> {
    fn of(
        rows: &[&'a Row],
        columns: &BTreeMap<Column, Option<u32>>,
        lessons: &Lessons,
        rules: Rules,
    ) -> Self {
        let cell = |column| {
            Cell::of(rows.iter().copied().filter(|row| row.column.as_ref() == Some(column)).collect(), rules)
        };
        let cells: Vec<_> = columns.keys().map(cell).collect();
        // Two texts of one lesson have two columns, but nobody owes both.
        let counts_elsewhere = |column: &Column| {
            let handed_in = rows.iter().flat_map(|row| &row.column);
            let mut others = handed_in.chain(columns.keys().take_while(|it| *it < column));
            others
                .any(|it| it.title == column.title && (it.kind == Kind::Unknown || lessons.is_in_totals(it)))
        };
        let share = |(cell, (column, out_of)): (&Option<Cell<'_>>, (&Column, &Option<u32>))| match cell {
            _ if !lessons.is_in_totals(column) => None,
            Some(cell) => cell.tally,
            None if counts_elsewhere(column) => None,
            None => out_of.map(|out_of| Tally { out_of, ..Tally::default() }),
        };
        let has_mark = cells.iter().flatten().any(|cell| cell.tally.is_some());
        let total = has_mark.then(|| cells.iter().zip(columns).filter_map(share).sum());
        Self { name: crate::one_line(&rows[0].learner), cells, total }
    }
}

impl<'a> Cell<'a> {
    /// What the signs of a cell mean.
    pub const KEY: &'static str = "U: unfinished. S: a solution was used. !: there is a note.";

    /// The signs that stand after its points, each with its meaning.
    pub fn signs(&self) -> impl Iterator<Item = (char, &'static str)> {
        let signs = [
            (self.row.is_unfinished(), 'U', "unfinished"),
            (self.tally.is_some_and(|it| it.solutions > 0), 'S', "a solution was used"),
            (!self.notes().is_empty(), '!', "there is a note"),
        ];
        signs.into_iter().filter(|(applies, ..)| *applies).map(|(_, sign, meaning)| (sign, meaning))
    }

    fn of(mut rows: Vec<&'a Row>, Rules { counts, solution_cost }: Rules) -> Option<Self> {
        rows.sort_by_key(|row| row.handed_in_at());
        let is_final = |at: &usize| !rows[at + 1..].iter().any(|later| later.may_continue(rows[*at]));
        let attempts = (0..rows.len()).filter(is_final).count();
        let rank = |at: &usize| {
            let tally = rows[*at].tally(solution_cost)?;
            Some((counts == Counts::Best).then_some((tally.points, Reverse(tally.solutions))))
        };
        // Of equal attempts, this takes the last.
        let counted = (0..rows.len()).max_by_key(rank)?;
        let row = rows.remove(counted);
        let earlier = rows[..counted].iter().take_while(|it| it.steps != row.steps).count();
        Some(Self { row, tally: row.tally(solution_cost), others: rows, earlier, attempts })
    }

    /// What the learner knew from earlier attempts, and the one that counts does not show.
    fn prior_knowledge_notes(&self) -> impl Iterator<Item = String> {
        let in_any_step = |differs: fn(&StepResult, &StepResult) -> bool| {
            let mut pairs =
                self.others[..self.earlier].iter().flat_map(|it| it.steps.iter().zip(&self.row.steps));
            pairs.any(|(then, now)| differs(then, now))
        };
        let solution = in_any_step(|then, now| then.is_solution_shown && !now.is_solution_shown);
        let answer =
            in_any_step(|then, now| matches!(then.answer, Some((_, false))) && now.question_points > 0);
        let notes = [
            solution.then_some("A solution was shown in an earlier attempt."),
            answer.then_some("A question that earns points here was answered wrongly in an earlier attempt."),
        ];
        notes.into_iter().flatten().map(str::to_owned)
    }

    /// A learner keeps one variant, unless they choose another.
    fn namesake(&self) -> Option<String> {
        let variant = |row: &Row| Some(row.saved.as_ref()?.variant);
        let own = variant(self.row)?;
        let mut others = self.others.iter().filter(|it| it.place != self.row.place);
        let other = others.find(|it| variant(it).is_some_and(|its| its != own))?;
        Some(format!(
            "This name has also handed in another variant, in {}. If these are two learners, they share one row: each must add an initial to the name and hand in again.",
            other.place
        ))
    }

    /// Notes on the attempt that counts, and on any other that has an uncertain mark or another learner's run.
    pub fn notes(&self) -> Vec<String> {
        let of_others = self.prior_knowledge_notes().chain(self.namesake()).chain(self.warnings_of_others());
        self.row.notes.iter().cloned().chain(of_others).collect()
    }

    fn warnings_of_others(&self) -> BTreeSet<String> {
        let mut all = BTreeSet::new();
        for other in &self.others {
            let mark = if other.lesson.is_none() { "mark" } else { "sure mark" };
            let new = other.warnings().filter(|why| !self.row.notes.contains(why));
            all.extend(new.map(|why| format!("Another attempt has no {mark}. {why}")));
            let shared = other.notes.iter().filter(|it| twins::is_note(it) && !self.row.notes.contains(it));
            all.extend(shared.map(|note| format!("In an attempt that does not count: {note}")));
        }
        all
    }
}

/// Sorts `P2` before `P10`, and `Ärger` among the A's.
fn natural_order(name: &str) -> Vec<(char, u64)> {
    let mut key: Vec<(char, u64)> = Vec::new();
    // Unicode gives these letters no base letter.
    let name = name.to_lowercase().replace('ł', "l").replace('ø', "o").replace('ß', "s");
    for letter in name.nfd().filter(|it| canonical_combining_class(*it) == 0) {
        match (letter.to_digit(10).map(u64::from), key.last_mut()) {
            (Some(digit), Some(('0', number))) => *number = number.saturating_mul(10).saturating_add(digit),
            (Some(digit), _) => key.push(('0', digit)),
            (None, _) => key.push((letter, 0)),
        }
    }
    key
}

#[cfg(test)]
mod tests {
    #[test]
    fn names_are_sorted_without_their_accents() {
        let names = ["Ärger", "Arno", "Łukasz", "P2", "P10", "Řehoř", "Rita", "U\u{308}ber", "Udo"];
        assert!(names.is_sorted_by_key(|name| super::natural_order(name)));
    }
}

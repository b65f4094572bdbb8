//! The class table as sheets of plain cells. A cell holds one number, because a spreadsheet reads `2/3` as a date.

use lab_charts::Table;
use lab_text::csv::{cell, quote};

use super::class::OTHER_RELEASE;
use super::lessons::Kind;
use super::{Cell, ClassTable, Learner, LessonSummary, Row, Tally};

/// Programs read these by position, so a new column goes at the end of [`LATER_COLUMNS`].
pub(super) const FIRST_COLUMNS: [&str; 7] =
    ["Name", "Variant", "Points", "Out of", "Minutes", "Hints", "Notes"];
const LATER_COLUMNS: [&str; 8] = [
    "Lesson",
    "Solutions",
    "Right answers",
    "Answers",
    "Attempts",
    "Handed in (UTC)",
    "Found in",
    "Hints only",
];
const TOTALS: [&str; 6] = ["Total", "Out of", "Right answers", "Answers", "Hints", "Solutions"];

/// What stands between the cells of a CSV file. Excel expects a semicolon wherever numbers have a decimal comma.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Separator {
    #[default]
    Comma,
    Semicolon,
}

/// Without the byte order mark that Excel needs in a file.
pub fn csv(table: &Table, separator: Separator) -> String {
    if separator == Separator::Comma {
        return table.csv();
    }
    let guarded = |text: &String| match cell(text) {
        plain if plain == *text && text.contains(';') => quote(text),
        quoted => quoted,
    };
    let line = |cells: &Vec<String>| cells.iter().map(guarded).collect::<Vec<_>>().join(";") + "\r\n";
    std::iter::once(&table.header).chain(&table.rows).map(line).collect()
}

impl ClassTable<'_> {
    /// A row for each learner, and a column for each lesson.
    pub fn class_sheet(&self) -> Table {
        let titles = self.lessons.iter().map(|lesson| lesson.title.as_str());
        let mut sheet = Table::new(&["Name"].into_iter().chain(titles).chain(TOTALS).collect::<Vec<_>>());
        for learner in &self.learners {
            let points = learner.cells.iter().map(|cell| Some(cell.as_ref()?.tally?.points.to_string()));
            let totals =
                learner.total.map(|Tally { points, out_of, answers, right_answers, hints, solutions }| {
                    [points as usize, out_of as usize, right_answers, answers, hints, solutions]
                        .map(|it| it.to_string())
                });
            let cells = points.map(Option::unwrap_or_default).chain(totals.unwrap_or_default());
            sheet.rows.push([learner.name.clone()].into_iter().chain(cells).collect());
        }
        sheet
    }

    /// The class sheet as a file for a gradebook, where a bare mark could mislead: it ends with each learner's notes.
    pub fn class_sheet_with_notes(&self) -> Table {
        let mut sheet = self.class_sheet();
        sheet.header.push("Notes".into());
        for (row, learner) in sheet.rows.iter_mut().zip(&self.learners) {
            let of_lesson = |(lesson, cell): (&LessonSummary, &Option<Cell<'_>>)| {
                let cell = cell.as_ref()?;
                let mut notes = cell.notes();
                notes.retain(|note| note != OTHER_RELEASE);
                notes.extend(cell.row.is_unfinished().then(|| "Unfinished.".to_owned()));
                (!notes.is_empty()).then(|| format!("{}: {}", lesson.title, notes.join(" ")))
            };
            let notes: Vec<_> = self.lessons.iter().zip(&learner.cells).filter_map(of_lesson).collect();
            row.push(printable(notes.join(" ")));
        }
        sheet
    }

    /// A row for each learner and lesson, and one for each link that cannot be read. Learners come in the order of
    /// their hand-ins, because programs pair the rows with their files.
    pub fn details_sheet(&self) -> Table {
        let arrival = |row: &Row| self.rows.iter().position(|it| std::ptr::eq(it, row));
        let mut rows = Vec::new();
        for Learner { name, cells, .. } in &self.learners {
            let attempts = cells.iter().flatten().flat_map(|cell| cell.others.iter().chain([&cell.row]));
            let first = attempts.filter_map(|row| arrival(row)).min();
            for (lesson, cell) in self.lessons.iter().zip(cells) {
                rows.extend(cell.as_ref().map(|cell| (first, detail_cells(name, &lesson.title, cell))));
            }
        }
        for row in &self.unread {
            rows.push((
                arrival(row),
                detail_cells(
                    &row.learner,
                    "",
                    &Cell { row, tally: None, others: Vec::new(), earlier: 0, attempts: 0 },
                ),
            ));
        }
        rows.sort_by_key(|(arrival, _)| *arrival);
        let rows = rows.into_iter().map(|(_, cells)| cells).collect();
        Table { rows, ..Table::new(&[&FIRST_COLUMNS[..], &LATER_COLUMNS].concat()) }
    }

    /// A row for each wrong idea, the most common of each lesson first.
    pub fn ideas_sheet(&self) -> Table {
        let mut sheet = Table::new(&["Lesson", "Learners", "Out of", "Wrong idea"]);
        for lesson in &self.lessons {
            sheet.rows.extend(lesson.wrong_ideas.iter().map(|(words, count)| {
                vec![lesson.title.clone(), count.to_string(), lesson.marked.to_string(), words.clone()]
            }));
        }
        sheet
    }
}

/// The cells of [`FIRST_COLUMNS`].
pub(super) fn first_cells(name: &str, row: &Row, points: u32, notes: &[String]) -> Vec<String> {
    let numbers = row.saved.as_ref().map(|saved| {
        [saved.variant, points, row.out_of, saved.seconds.div_ceil(60), row.hints as u32]
            .map(|it| it.to_string())
    });
    let cells = [name.to_owned()].into_iter().chain(numbers.unwrap_or_default()).chain([notes.join(" ")]);
    cells.map(printable).collect()
}

fn detail_cells(name: &str, title: &str, cell: &Cell<'_>) -> Vec<String> {
    let Cell { row, tally, attempts, .. } = cell;
    // The title of an exam or an incident holds its seed, which its column leaves out.
    let has_seed = row.column.as_ref().is_some_and(|it| matches!(it.kind, Kind::Exam | Kind::Symptom));
    let exam = row.lesson.as_ref().filter(|_| has_seed);
    let title = exam.map_or(title, |exam| &exam.title).to_owned();
    let numbers =
        tally.map(|it| [it.solutions, it.right_answers, it.answers, *attempts].map(|it| it.to_string()));
    let source = [row.time().unwrap_or_default(), row.place.clone()];
    // Programs rely on the column "Hints" including the solutions. This one counts as the class sheet does.
    let hints = tally.map(|it| it.hints.to_string()).unwrap_or_default();
    let later =
        [title].into_iter().chain(numbers.unwrap_or_default()).chain(source).chain([hints]).map(printable);
    first_cells(name, row, tally.map_or(0, |it| it.points), &cell.notes()).into_iter().chain(later).collect()
}

fn printable(text: String) -> String {
    lab_lessons::printable(&text).trim().to_owned()
}

//! `wolfpack mark`: replays hand-ins, and prints the class table.

use std::cell::LazyCell;
use std::io::{self, IsTerminal};
use std::path::{Path, PathBuf};

use lab_workshop::mark::{self, Cell, Class, ClassTable, Inbox, Lessons, Replays, Rules, Separator};
use unicode_width::UnicodeWidthStr;

use crate::input::Input;
use crate::lesson::{self, COURSE, Named};
use crate::output::{self, Error};

/// Learning platforms put each learner's files into a folder of their own.
const FOLDER_DEPTH: u32 = 3;

/// The options of the command.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Request {
    pub(crate) lessons: Vec<Input>,
    pub(crate) hand_ins: Vec<Input>,
    pub(crate) rules: Rules,
    pub(crate) sheet: Option<Sheet>,
    /// `None` for text.
    pub(crate) csv: Option<Separator>,
    /// The output file. An earlier run may have left it among the hand-ins.
    pub(crate) out: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sheet {
    Class,
    Details,
    Ideas,
    Readiness,
}

type Rows = Vec<Vec<String>>;

/// A file that cannot be read does not stop the others.
pub(crate) fn mark(request: &Request) -> Result<(), Error> {
    let mut class = Class::new(read_lessons(request)?, Replays::default());
    let mut result = Ok(());
    for input in request.hand_ins.iter().flat_map(|input| input.files(FOLDER_DEPTH)) {
        for submission in submissions(&input) {
            match (submission, request.would_overwrite(&input)) {
                (Ok(_), true) => return Err(overwrite_error(&input)),
                (Ok(submission), false) => submission.found.iter().for_each(|found| class.add(found)),
                // The marks of an earlier call.
                (Err(_), true) => (),
                (Err(error), false) => {
                    output::stderr(&error.to_string());
                    result = Err(Error::Reported);
                }
            }
        }
    }
    let table = class.table(request.rules);
    if table.learners.is_empty() && table.unread.is_empty() {
        return result.and(Err(Error::Other("the folder holds no files".into())));
    }
    let text = request.text_of(&table);
    if cfg!(windows) && request.out.is_none() && !text.is_ascii() && !io::stdout().is_terminal() {
        output::note("if you save this with >, accented letters may be corrupted; use --out FILE instead");
    }
    output::stdout(&text)?;
    if !request.shows_notes() {
        result = result.and(warn(&table));
    }
    if class.lacks_a_file() {
        output::note("a lesson or a set is missing; to add it, use --with FILE");
    }
    result
}

/// For a table without notes, in which a doubtful mark or a link that cannot be read leaves no trace.
fn warn(table: &ClassTable<'_>) -> Result<(), Error> {
    for note in table.warnings() {
        output::note(&format!("{}: {}", note.subject(), note.text).replace(char::is_control, " "));
    }
    if table.unread.iter().all(|row| row.is_handed_out()) { Ok(()) } else { Err(Error::Reported) }
}

fn read_lessons(request: &Request) -> Result<Lessons, Error> {
    // The course is known anyway, and as a set it would have a column for each lesson that nobody has reached.
    let is_course = |input: &Input| input.to_string() == COURSE && !Path::new(COURSE).is_file();
    let mut lessons = Lessons::new(Vec::new(), Vec::new());
    if !request.lessons.iter().any(is_course) {
        lessons.limit_totals_to_chosen();
    }
    for input in request.lessons.iter().filter(|input| !is_course(input)) {
        if request.would_overwrite(input) {
            return Err(overwrite_error(input));
        }
        match lesson::look_up(input)? {
            Named::Lesson(_, member) => lessons.choose(member.lesson),
            Named::Set(set) => lessons.choose_set(&set),
        }
    }
    Ok(lessons)
}

fn submissions(input: &Input) -> Vec<Result<mark::Submission, Error>> {
    // A ZIP may give thousands of errors, and standard input can be read only once.
    let is_lesson = LazyCell::new(|| {
        matches!(input, Input::File(_))
            && !mark::is_mail(&input.to_string())
            && lesson::look_up(input).is_ok()
    });
    let advice = "is a lesson or a set, not a hand-in; if it is yours, put --with before it";
    let explain = |why| Error::Other(if *is_lesson { format!("{input} {advice}") } else { why });
    match input.bytes() {
        Ok(bytes) => Inbox::new(&input.to_string(), bytes).map(|it| it.map_err(explain)).collect(),
        Err(error) => vec![Err(error)],
    }
}

fn overwrite_error(input: &Input) -> Error {
    Error::Usage(format!("--out would overwrite {input}; name another file"))
}

impl Request {
    fn shows_notes(&self) -> bool {
        !matches!(
            (self.sheet, self.csv),
            (Some(Sheet::Ideas | Sheet::Readiness), _) | (Some(Sheet::Class), Some(_))
        )
    }

    fn would_overwrite(&self, input: &Input) -> bool {
        self.out.as_ref().is_some_and(|out| input.is_at(out))
    }

    fn text_of(&self, table: &ClassTable<'_>) -> String {
        let sheet = |sheet| match sheet {
            Sheet::Class if self.csv.is_some() => table.class_sheet_with_notes(),
            Sheet::Class => table.class_sheet(),
            Sheet::Details => table.details_sheet(),
            Sheet::Ideas => table.ideas_sheet(),
            Sheet::Readiness => table.readiness_sheet(),
        };
        let rows = |which| {
            let sheet = sheet(which);
            [vec![sheet.header], sheet.rows].concat()
        };
        match (self.csv, self.sheet) {
            (Some(separator), which) => mark::csv(&sheet(which.unwrap_or(Sheet::Details)), separator),
            (None, Some(Sheet::Details)) => align_columns(&notes_last(rows(Sheet::Details))),
            (None, Some(which @ (Sheet::Ideas | Sheet::Readiness))) => align_columns(&rows(which)),
            (None, None) if table.has_incidents() => {
                format!("{}\n{}", align_columns(&rows(Sheet::Readiness)), overview(table, rows(Sheet::Class)))
            }
            (None, None) if table.lessons.len() <= 1 => {
                let list = notes_last(without_source(rows(Sheet::Details)));
                align_columns(&list) + &wrong_idea_of_only_lesson(table)
            }
            (None, None | Some(Sheet::Class)) => overview(table, rows(Sheet::Class)),
        }
    }
}

/// A note is long, and would push the columns after it out of line.
fn notes_last(mut details: Rows) -> Rows {
    let notes = details[0].iter().position(|title| title == "Notes").unwrap_or_default();
    details.iter_mut().for_each(|row| row[notes..].rotate_left(1));
    details
}

/// Narrow enough for a terminal.
fn without_source(details: Rows) -> Rows {
    let is_kept =
        |title: &String| !["Lesson", "Handed in (UTC)", "Found in", "Hints only"].contains(&title.as_str());
    let kept: Vec<bool> = details[0].iter().map(is_kept).collect();
    let narrow =
        |row: Vec<String>| row.into_iter().zip(&kept).filter(|(_, it)| **it).map(|(cell, _)| cell).collect();
    details.into_iter().map(narrow).collect()
}

fn wrong_idea_of_only_lesson(table: &ClassTable<'_>) -> String {
    let idea = table.lessons.first().and_then(most_common_idea);
    idea.map(|idea| format!("\nMost common wrong idea, {idea}\n")).unwrap_or_default()
}

fn most_common_idea(lesson: &mark::LessonSummary) -> Option<String> {
    lesson.wrong_ideas.first().map(|(words, count)| format!("{count} of {}: {words}", lesson.marked))
}

/// The class table with numbers for its lessons, the list of those lessons, and the notes.
fn overview(table: &ClassTable<'_>, mut grid: Rows) -> String {
    (1..=table.lessons.len()).for_each(|number| grid[0][number] = number.to_string());
    for (row, learner) in grid[1..].iter_mut().zip(&table.learners) {
        row[1..].iter_mut().zip(&learner.cells).for_each(|(points, cell)| *points += &signs(cell.as_ref()));
    }
    let mut lessons =
        vec![["", "Lesson", "Out of", "Average", "Most common wrong idea"].map(String::from).into()];
    lessons.extend((1..).zip(&table.lessons).map(|(number, lesson): (usize, _)| {
        vec![
            number.to_string(),
            lesson.title.clone(),
            lesson.out_of.map(|it| it.to_string()).unwrap_or_default(),
            lesson.percent().map(|it| format!("{it} %")).unwrap_or_default(),
            most_common_idea(lesson).unwrap_or_default(),
        ]
    }));
    let notes: Rows = table.notes().iter().map(|it| vec![format!("{}: {}", it.subject(), it.text)]).collect();
    let key = format!("{} -: not handed in.\n", Cell::KEY);
    let parts = [align_columns(&grid) + &key, align_columns(&lessons), align_columns(&notes)];
    format!("{}\n", parts.join("\n").trim_end())
}

fn signs(cell: Option<&Cell<'_>>) -> String {
    cell.map_or_else(|| "-".into(), |cell| cell.signs().map(|(sign, _)| sign).collect())
}

/// Names and titles come from learners, so no control character reaches the terminal.
fn align_columns(rows: &[Vec<String>]) -> String {
    let width = |column: usize| rows.iter().map(|row| row[column].width()).max().unwrap_or(0).min(50);
    let widths: Vec<usize> = (0..rows.first().map_or(0, Vec::len)).map(width).collect();
    let line = |row: &Vec<String>| {
        let padded = |(cell, width): (&String, &usize)| {
            cell.clone() + &" ".repeat(width.saturating_sub(cell.width()) + 2)
        };
        let cells: String = row.iter().zip(&widths).map(padded).collect();
        format!("{}\n", lab_lessons::printable(&cells).trim_end())
    };
    rows.iter().map(line).collect()
}

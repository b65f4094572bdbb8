//! Learners with the same commands at the same moments. Nothing shows who did the work, so all get the note.

use std::collections::BTreeMap;

use lab_text::listed;

use super::{ClassTable, Note, Row};

/// Ends each of these notes.
const SAME_RUN: &str = "the same run. In a short task, that can be a coincidence.";
/// In the note of one attempt. That of the group names everybody.
const MOST_NAMED: usize = 3;

pub(super) fn is_note(text: &str) -> bool {
    text.ends_with(SAME_RUN)
}

/// Writes the notes of a new row and of its twins. Solutions are the same for everybody, so they get none.
pub(super) fn note(new: &mut Row, earlier: &mut [Row]) {
    if !new.steps.iter().any(|step| step.check_points > 0 && !step.is_solution_shown) {
        return;
    }
    let mut group: Vec<&mut Row> = earlier.iter_mut().filter(|row| are_twins(row, new)).collect();
    group.push(new);
    let names: BTreeMap<_, _> = group.iter().map(|row| (row.learner_key(), row.learner.clone())).collect();
    for row in group.into_iter().filter(|_| names.len() > 1) {
        row.notes.retain(|text| !is_note(text));
        row.notes.push(format!("{} {SAME_RUN}", same_run_note(row, &names)));
    }
}

fn same_run_note(row: &Row, names: &BTreeMap<String, String>) -> String {
    let count = names.len() - 1;
    if count > MOST_NAMED {
        return format!("{count} others have");
    }
    let own = row.learner_key();
    let others: Vec<_> = names.iter().filter(|(key, _)| **key != own).map(|(_, name)| name.clone()).collect();
    format!("{} {}", list_of(&others), if count == 1 { "has" } else { "have" })
}

/// A name such as `Surname, Firstname` must not read as two.
fn list_of(names: &[String]) -> String {
    let whole = |name: &String| if name.contains(',') { format!("“{name}”") } else { name.clone() };
    listed(&names.iter().map(whole).collect::<Vec<_>>(), "")
}

fn are_twins(one: &Row, other: &Row) -> bool {
    // Learners with the same symptom have had different incidents.
    let incident =
        |row: &Row| row.lesson.as_ref().filter(|it| it.incident.is_some()).map(|it| it.fingerprint());
    one.column == other.column
        && incident(one) == incident(other)
        && one.saved.as_ref().zip(other.saved.as_ref()).is_some_and(|(one, other)| one.is_same_hand_in(other))
}

/// One note for each group, with all the lessons in which it has the same run.
pub(super) fn notes_of_groups(table: &ClassTable<'_>) -> Vec<Note> {
    let mut notes: Vec<Note> = Vec::new();
    for (at, lesson) in table.lessons.iter().enumerate() {
        for learner in groups(table, at) {
            let title = lesson.title.clone();
            match notes.iter_mut().find(|note| note.learner == learner) {
                Some(note) if note.lessons.contains(&title) => (),
                Some(note) => note.lessons.push(title),
                None => {
                    notes.push(Note { learner, lessons: vec![title], text: format!("They have {SAME_RUN}") })
                }
            }
        }
    }
    notes
}

/// The names of each group in the lesson with this index.
fn groups(table: &ClassTable<'_>, lesson: usize) -> Vec<String> {
    let mut groups: Vec<(&Row, Vec<String>)> = Vec::new();
    for learner in &table.learners {
        let rows = learner.cells[lesson].iter().flat_map(|cell| cell.others.iter().chain([&cell.row]));
        for row in rows.filter(|row| row.notes.iter().any(|text| is_note(text))) {
            match groups.iter_mut().find(|(first, _)| are_twins(first, row)) {
                Some((_, names)) if names.last() == Some(&learner.name) => (),
                Some((_, names)) => names.push(learner.name.clone()),
                None => groups.push((row, vec![learner.name.clone()])),
            }
        }
    }
    groups.iter().map(|(_, names)| list_of(names)).collect()
}

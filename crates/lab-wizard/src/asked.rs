//! The fields that a lesson teaches. They start without an answer, and the wizard waits for the learner's.

use super::{Entries, Field, FieldKind, Problem, Step};

/// Takes the defaults away from the fields with these labels. `entries` are `entered`, completed with defaults.
pub fn clear_defaults(steps: &mut [Step], labels: &[String], entered: &Entries, entries: &Entries) {
    let fields = steps.iter_mut().flat_map(|step| &mut step.fields);
    for field in fields.filter(|field| labels.iter().any(|label| label == field.label)) {
        // An empty box would already be an answer.
        if field.kind == FieldKind::Check {
            let answers = [("true", "Yes"), ("false", "No")];
            field.kind = FieldKind::Choice(answers.map(|(value, word)| (value.into(), word.into())).into());
        }
        field.is_open = !is_decided(field, entered, entries);
        // The usual help often names the answer. These words stay after an answer, so that the fields below do not jump.
        if !has_no_options(field) {
            field.help = "This choice is yours.";
        }
    }
}

fn has_no_options(field: &Field) -> bool {
    matches!(&field.kind, FieldKind::Choice(choices) | FieldKind::Many(choices) if choices.is_empty())
}

fn is_decided(field: &Field, entered: &Entries, entries: &Entries) -> bool {
    let answer = entries.text(field.name);
    match &field.kind {
        // The wizard has better words for a list without options.
        _ if has_no_options(field) => true,
        _ if !entered.has(field.name) => false,
        // The option that was chosen may have gone, and the default has taken its place.
        FieldKind::Choice(_) | FieldKind::Check => answer == entered.text(field.name),
        FieldKind::Text | FieldKind::Many(_) => !answer.trim().is_empty(),
    }
}

/// What is said when the learner tries to go on. At the summary the field is out of sight, so it is named.
pub fn unanswered_problem(field: &Field, is_summary: bool) -> Problem {
    let words = match field.kind {
        _ if is_summary => format!("“{}” still needs your answer.", field.label),
        FieldKind::Text => "Fill in this field to continue.".to_owned(),
        FieldKind::Choice(_) | FieldKind::Check => "Choose an option to continue.".to_owned(),
        FieldKind::Many(_) => "Tick at least one option to continue.".to_owned(),
    };
    Problem::new(words, "")
}

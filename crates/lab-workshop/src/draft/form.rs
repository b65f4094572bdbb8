//! A draft as its author sees it: a form that outlasts a reload, and whose errors name fields instead of lines.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use lab_lessons::{Lesson, LessonError};

use super::Draft;

impl Draft {
    /// The form as text for the browser's storage.
    pub fn to_stored(&self) -> String {
        STANDARD.encode(postcard::to_vec(self).expect("numbers and texts can be written into memory"))
    }

    /// `None` if the text is damaged. The lesson file is stored separately.
    pub fn from_stored(text: &str) -> Option<Self> {
        let bytes = STANDARD.decode(text).ok()?;
        postcard::from_bytes(&bytes).ok().or_else(|| {
            // Up to release 8b322288, a form ended before the cost of its solution and its failed commands.
            let added = postcard::to_vec(&("none", Vec::<usize>::new())).ok()?;
            postcard::from_bytes(&[bytes, added].concat()).ok()
        })
    }

    /// # Errors
    /// A sentence that says what to change in the form.
    pub fn lesson(&self) -> Result<Lesson, String> {
        if self.title.trim().is_empty() {
            return Err("Enter a title.".into());
        }
        if self.goals.iter().all(|goal| !goal.is_chosen) {
            return Err("Tick at least one goal.".into());
        }
        Lesson::read(&self.text()).map_err(|error| in_form(&error))
    }
}

/// An error of the lesson file, under the name of the field that it comes from.
pub fn in_form(error: &LessonError) -> String {
    let field = match error.field.as_str() {
        "title" => "Title",
        "variants" => "Variants",
        "hint" => "Hints",
        "check" => "Goals",
        "start" => "The setup",
        "solution" => "The solution",
        "lesson" => "The exercise",
        "live value" => "Task or hints",
        _ => "Task",
    };
    format!("{field}: {}", error.message)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draft::Goal;

    fn draft() -> Draft {
        let goal = Goal { title: "SQL1 runs".into(), is_chosen: true, check: "SQL1 online".into() };
        let lesson = Lesson::read(include_str!("../../../../docs/scripts/sql1.lesson.md"));
        let (_, session) =
            lab_lessons::Attempt::begin(lesson.expect("it is a lesson").into(), 1).expect("it starts");
        Draft { task: "Grüße\nzwei".into(), goals: vec![goal], ..Draft::of(&session) }
    }

    #[test]
    fn a_stored_form_round_trips() {
        assert_eq!(Draft::from_stored(&draft().to_stored()), Some(draft()));
        assert_eq!(Draft::from_stored("rubbish"), None);
    }

    #[test]
    fn a_form_of_release_8b322288_opens_and_writes_the_same_file() {
        let goals = vec![("SQL1 runs", true, "SQL1 online")];
        let form = ("Mine", "Start it.", "", "always", "1", goals, vec!["Use-LabPreset empty"], 0_usize);
        let stored = STANDARD.encode(postcard::to_vec(&form).expect("it is small"));
        let text = Draft::from_stored(&stored).expect("it opens").text();
        let head = "---\nwolfpack: lesson 3\ntitle: Mine\nminutes: 15\nvariants: 1\nhints: always\n---\n";
        assert!(text.starts_with(head), "{text}");
    }

    #[test]
    fn a_form_error_names_the_field_instead_of_a_line_number() {
        assert!(draft().lesson().is_ok());
        for (wrong, start) in [
            (Draft { title: " ".into(), ..draft() }, "Enter a title."),
            (Draft { goals: Vec::new(), ..draft() }, "Tick at least one goal."),
            (Draft { variants: "0".into(), ..draft() }, "Variants: "),
            (Draft { variants: String::new(), ..draft() }, "Variants: "),
        ] {
            let message = wrong.lesson().expect_err("it is incomplete");
            assert!(message.starts_with(start) && !message.contains("Line"), "{message}");
        }
    }
}

//! Takes the fields and blocks of a file one by one, so that whatever is left over can be refused.

use lab_lessons::{Document, LessonError, Part};

pub(crate) type Read<T> = Result<T, LessonError>;

pub(crate) struct Fields(Document);

/// `cluster-port` of `causes/cluster-port.cause.md`.
pub(crate) fn name_of_file(path: &str) -> String {
    let file = path.rsplit(['/', '\\']).next().unwrap_or_default();
    let stem = file.split('.').next().unwrap_or_default().trim_start_matches(|it: char| it.is_ascii_digit());
    let words: Vec<&str> = stem.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty()).collect();
    words.join("-").to_lowercase()
}

impl Fields {
    pub(crate) fn read(text: &str) -> Read<Self> {
        Document::read(text).map(Self)
    }

    pub(crate) fn field(&mut self, name: &str) -> Option<Part> {
        take(&mut self.0.fields, name).filter(|it| !it.label.is_empty())
    }

    /// The value of a field, which stays to be taken.
    pub(crate) fn peek(&self, name: &str) -> Option<&str> {
        self.0.fields.iter().find(|it| it.name == name).map(|it| it.label.as_str())
    }

    pub(crate) fn required_field(&mut self, name: &str) -> Read<Part> {
        let message = format!("The field is missing. Add a line that begins with '{name}:' to the header.");
        self.field(name).ok_or_else(|| LessonError::new(1, name, message))
    }

    /// The value of a field; empty if it is missing.
    pub(crate) fn text(&mut self, name: &str) -> String {
        self.field(name).map(|it| it.label).unwrap_or_default()
    }

    pub(crate) fn block(&mut self, name: &str) -> Option<Part> {
        take(&mut self.0.blocks, name)
    }

    pub(crate) fn blocks(&mut self, name: &str) -> Vec<Part> {
        self.0.blocks.extract_if(.., |it| it.name == name).collect()
    }

    pub(crate) fn required_block(&mut self, name: &str) -> Read<Part> {
        self.block(name).ok_or_else(|| LessonError::new(1, name, "This block is missing."))
    }

    /// A block that has a sentence after its name.
    pub(crate) fn titled_block(&mut self, name: &str) -> Read<Option<Part>> {
        match self.block(name) {
            Some(block) if block.label.is_empty() => {
                Err(LessonError::new(block.line, name, format!("Write a sentence after the word '{name}'.")))
            }
            block => Ok(block),
        }
    }

    pub(crate) fn required_titled_block(&mut self, name: &str) -> Read<Part> {
        self.titled_block(name)?.map_or_else(|| self.required_block(name), Ok)
    }

    pub(crate) fn require_no_more(self) -> Read<()> {
        let refuse = |part: &Part, message| Err(LessonError::new(part.line, &part.name, message));
        match (self.0.fields.first(), self.0.blocks.first()) {
            (Some(field), _) => refuse(field, "There is no such field, or it is there twice."),
            (None, Some(block)) => refuse(block, "There is no such block, or it is there twice."),
            (None, None) => Ok(()),
        }
    }
}

fn take(parts: &mut Vec<Part>, name: &str) -> Option<Part> {
    parts.iter().position(|it| it.name == name).map(|at| parts.remove(at))
}

pub(crate) fn not_allowed(field: &Part, allowed: &str) -> LessonError {
    LessonError::new(field.line, &field.name, format!("'{}' is not allowed. Write {allowed}.", field.label))
}

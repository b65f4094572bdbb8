//! What a picture shows, in a form that somebody without sight can walk through.

use crate::Table;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Description {
    sections: Vec<Section>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Section {
    /// Empty for what is said before the first heading.
    pub heading: String,
    pub sentences: Vec<String>,
    /// Its first column names the rows. A section without a table has no rows.
    pub table: Table,
}

impl Description {
    /// What is said next stands under this heading.
    pub fn begin(&mut self, heading: &str) {
        self.sections.push(Section { heading: heading.to_owned(), ..Section::default() });
    }

    pub fn say(&mut self, sentence: &str) {
        if self.sections.last().is_none_or(|it| !it.table.rows.is_empty()) {
            self.begin("");
        }
        self.sections.last_mut().into_iter().for_each(|it| it.sentences.push(sentence.to_owned()));
    }

    /// Adds a section that holds a table.
    pub fn table(&mut self, heading: &str, columns: &[&str], rows: Vec<Vec<String>>) {
        let table = Table { rows, ..Table::new(columns) };
        self.sections.push(Section { heading: heading.to_owned(), sentences: Vec::new(), table });
    }

    /// Those that have any content.
    pub fn sections(&self) -> impl Iterator<Item = &Section> {
        self.sections.iter().filter(|it| !it.sentences.is_empty() || !it.table.rows.is_empty())
    }

    /// The sentences without the tables, as the name of an image.
    pub fn sentences(&self) -> String {
        Vec::from_iter(self.sections.iter().flat_map(|it| &it.sentences).map(String::as_str)).join(" ")
    }

    /// The rows of the table under this heading.
    pub fn rows(&self, heading: &str) -> &[Vec<String>] {
        self.sections.iter().find(|it| it.heading == heading).map_or(&[], |it| &it.table.rows)
    }
}

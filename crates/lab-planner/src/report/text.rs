//! The plan as text for a terminal, and as Markdown. Both leave the charts out.

use lab_text::markdown::escape;

use super::{Report, Section};
use crate::inputs::{Missing, assumed_line};

/// A table whose rows are wider is printed as a list.
const WIDTH: usize = 100;

impl Report {
    pub fn text(&self) -> String {
        let mut lines = vec![format!("{}: {}", self.title, self.subtitle), self.hardware.clone()];
        lines.extend(self.head_notes().into_iter().chain(self.missing.iter().map(Missing::with_option)));
        for answer in &self.answers {
            lines.extend([String::new(), answer.headline(), format!("  {}", answer.detail)]);
            lines.extend(assumed_line(&answer.assumed).map(|line| format!("  {line}")));
        }
        for section in &self.sections {
            lines.extend([String::new(), section.title.to_owned()]);
            lines.extend(
                section.sentences.iter().cloned().chain(text_table(section)).map(|line| format!("  {line}")),
            );
        }
        // A name from a file must not control the terminal.
        lines.iter().map(|line| line.trim_end().replace(char::is_control, " ") + "\n").collect()
    }

    pub fn markdown(&self) -> String {
        let mut text =
            format!("# {}\n\n{}: {}.\n\n", escape(&self.title), self.subtitle, escape(&self.hardware));
        let notes = self.head_notes().into_iter().chain(self.missing.iter().map(|it| it.sentence.clone()));
        text.extend(notes.map(|note| format!("{}\n\n", escape(&note))));
        for answer in &self.answers {
            let assumed = assumed_line(&answer.assumed).map(|line| format!(" {}", escape(&line)));
            text += &format!(
                "* **{}.** {}{}\n",
                answer.headline(),
                escape(&answer.detail),
                assumed.unwrap_or_default()
            );
        }
        for section in &self.sections {
            text += &format!("\n## {}\n", section.title);
            text.extend(section.sentences.iter().map(|sentence| format!("\n{}\n", escape(sentence))));
            if !section.rows.is_empty() {
                text += &format!(
                    "\n{}|{}\n",
                    markdown_row(&section.columns),
                    "---|".repeat(section.columns.len())
                );
                text.extend(section.rows.iter().map(|row| markdown_row(&row.cells)));
            }
        }
        text
    }
}

fn markdown_row(cells: &[impl AsRef<str>]) -> String {
    format!("| {} |\n", cells.iter().map(|cell| escape(cell.as_ref())).collect::<Vec<_>>().join(" | "))
}

fn text_table(section: &Section) -> Vec<String> {
    if section.rows.is_empty() {
        return Vec::new();
    }
    let header = Vec::from_iter(section.columns.iter().map(|title| (*title).to_owned()));
    let rows = || std::iter::once(&header).chain(section.rows.iter().map(|row| &row.cells));
    let width = |column: usize| rows().map(|cells| cells[column].chars().count() + 2).max().unwrap_or(0);
    let widths = Vec::from_iter((0..header.len()).map(width));
    if widths.iter().sum::<usize>() <= WIDTH {
        let line = |cells: &Vec<String>| {
            cells.iter().zip(&widths).map(|(cell, width)| format!("{cell:width$}")).collect()
        };
        return rows().map(line).collect();
    }
    let item = |cells: &Vec<String>| {
        let details = header.iter().zip(cells).skip(1).map(|(title, cell)| format!("  {title}: {cell}"));
        std::iter::once(format!("* {}", cells[0])).chain(details).collect::<Vec<_>>()
    };
    rows().skip(1).flat_map(item).collect()
}

//! A report as sections of paragraphs and tables.

use crate::inventory::forms::tags::{Tag, tags};
use crate::inventory::forms::{CELLS_MAX, ParsedFile};

/// A heading, a paragraph or a cell.
#[derive(Default)]
pub(super) struct Text {
    pub(super) words: String,
    /// The class of a paragraph, or the name of the picture in a heading or cell.
    pub(super) style: String,
    pub(super) at: usize,
}

/// Rows of cells, without the titles.
pub(super) type Table = Vec<Vec<Text>>;

pub(super) enum Block {
    Subheading(Text),
    Paragraph(Text),
    Table(Table),
}

/// One test or one category. The first section is the head of the report, and has no title.
#[derive(Default)]
pub(super) struct Section {
    pub(super) title: String,
    pub(super) blocks: Vec<Block>,
}

pub(super) fn sections(html: &str, parsed: &mut ParsedFile) -> Vec<Section> {
    let (mut sections, mut section) = (Vec::new(), Section::default());
    let mut tags = tags(html).peekable();
    let mut count = 0;
    while let Some(tag) = tags.next() {
        let is_inner = |next: &Tag| {
            !next.is_one_of("h2 h3 table tr td th script") && (tag.name == "td" || !next.is_one_of("div"))
        };
        let text = text(&tag, std::iter::from_fn(|| tags.next_if(is_inner)));
        match (tag.name.as_str(), section.blocks.last_mut()) {
            ("h2", _) => sections
                .push(std::mem::replace(&mut section, Section { title: text.words, blocks: Vec::new() })),
            ("h3", _) => section.blocks.push(Block::Subheading(text)),
            ("div", _) => section.blocks.push(Block::Paragraph(text)),
            ("table", _) => section.blocks.push(Block::Table(Vec::new())),
            ("tr", Some(Block::Table(rows))) if !rows.last().is_some_and(Vec::is_empty) => {
                rows.push(Vec::new())
            }
            ("td", Some(Block::Table(rows))) => {
                if let Some(row) = rows.last_mut() {
                    row.push(text);
                }
            }
            _ => continue,
        }
        count += 1;
        if count > CELLS_MAX {
            parsed.leave_out(tag.at, "reading stops after a million values; validate with fewer tests");
            break;
        }
    }
    sections.push(section);
    sections
}

fn text(first: &Tag, inner: impl Iterator<Item = Tag>) -> Text {
    let mut text = Text { words: first.text.clone(), style: first.attribute("class"), at: first.at };
    let mut is_blank = text.words.trim().is_empty();
    for tag in inner {
        if tag.is_one_of("img") {
            text.style = tag.attribute("name");
        }
        if is_blank {
            (text.at, is_blank) = (tag.at, tag.text.trim().is_empty());
        }
        text.words.extend([if tag.is_one_of("br") { " " } else { "" }, &tag.text]);
    }
    text.words = format!("{:.1000}", text.words).split_whitespace().collect::<Vec<_>>().join(" ");
    text
}

impl Section {
    pub(super) fn rows(&self) -> impl Iterator<Item = &[Text]> {
        self.tables().flat_map(|(_, table)| table).map(Vec::as_slice)
    }

    /// Each table with the subheading above it, which is usually a node.
    pub(super) fn tables(&self) -> impl Iterator<Item = (Option<&Text>, &Table)> {
        let mut above = None;
        self.blocks.iter().filter_map(move |block| match block {
            Block::Subheading(text) => {
                above = Some(text);
                None
            }
            Block::Paragraph(_) => None,
            Block::Table(table) => Some((above, table)),
        })
    }

    pub(super) fn paragraphs(&self) -> impl Iterator<Item = &Text> {
        self.blocks
            .iter()
            .filter_map(|block| if let Block::Paragraph(text) = block { Some(text) } else { None })
    }
}

/// The rows of a table of items and values.
pub(super) fn items(table: &Table) -> impl Iterator<Item = (&Text, &Text)> {
    table.iter().filter_map(|row| if let [item, value] = &row[..] { Some((item, value)) } else { None })
}

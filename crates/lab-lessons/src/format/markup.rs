//! The Markdown of lesson texts: paragraphs, lists, code blocks, `**bold**` and `` `code` ``.
//!
//! Everything else stays text, HTML and links too: a lesson may come from anyone. A CommonMark parser would add its
//! weight to every lesson's download, for features that would then have to be switched off.

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Block {
    Paragraph(String),
    /// The items of a list, and whether they are numbered.
    List(Vec<String>, bool),
    /// Lines shown as they are.
    Code(String),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    Plain,
    Bold,
    Code,
}

pub fn blocks(text: &str) -> Vec<Block> {
    numbered_blocks(text).into_iter().map(|(block, _)| block).collect()
}

/// Each block, with its first number if it is a numbered list. Such a list may go on after another block.
pub fn numbered_blocks(text: &str) -> Vec<(Block, Option<u8>)> {
    let (mut blocks, mut continues) = (Vec::<(Block, _)>::new(), false);
    let mut lines = text.lines();
    while let Some(line) = lines.next().map(str::trim) {
        match (parse_list_item(line), blocks.last_mut().filter(|_| continues).map(|(block, _)| block)) {
            _ if line.is_empty() => (),
            _ if line == "```" => blocks.push((
                Block::Code(lines.by_ref().take_while(|line| *line != "```").collect::<Vec<_>>().join("\n")),
                None,
            )),
            (Some((item, _)), Some(Block::List(items, _))) => items.push(item.to_owned()),
            (Some((item, number)), _) => {
                blocks.push((Block::List(vec![item.to_owned()], number.is_some()), number))
            }
            (None, Some(Block::Paragraph(words))) => words.extend([" ", line]),
            (None, Some(Block::List(items, _))) => {
                items.last_mut().into_iter().for_each(|item| item.extend([" ", line]))
            }
            (None, _) => blocks.push((Block::Paragraph(line.to_owned()), None)),
        }
        continues = !line.is_empty();
    }
    blocks
}

fn parse_list_item(line: &str) -> Option<(&str, Option<u8>)> {
    let (mark, item) = line.split_once(' ')?;
    let number = mark.strip_suffix('.').and_then(|number| number.parse().ok());
    (number.is_some() || ["-", "*"].contains(&mark)).then_some((item, number))
}

/// The words of a text, without the markers of bold and code.
pub fn plain(text: &str) -> String {
    spans(text).into_iter().map(|(_, words)| words).collect()
}

/// Splits a paragraph into spans. An unmatched marker stays text.
pub fn spans(mut text: &str) -> Vec<(Style, &str)> {
    let mut spans = Vec::new();
    loop {
        let pair = |(mark, style)| {
            let (before, rest) = text.split_once(mark)?;
            Some((before, style, rest.split_once(mark)?))
        };
        let first = [("`", Style::Code), ("**", Style::Bold)]
            .into_iter()
            .filter_map(pair)
            .min_by_key(|(before, ..)| before.len());
        let Some((before, style, (inside, after))) = first else { break };
        spans.extend([(Style::Plain, before), (style, inside)]);
        text = after;
    }
    spans.push((Style::Plain, text));
    spans
}

//! The text of a document of Word, Excel or OpenDocument.

use std::collections::BTreeSet;

use quick_xml::Reader;
use quick_xml::escape::unescape;
use quick_xml::events::Event;

/// How the paths begin at which the ZIP of a document keeps its text and its hyperlinks.
pub(super) const PARTS: [&str; 5] =
    ["word/document.xml", "word/_rels/document.xml", "xl/sharedStrings.xml", "xl/worksheets/", "content.xml"];
const LINK_HEAD: &str = "x1.";

#[derive(Default)]
pub(super) struct Document {
    /// A line for each paragraph or cell. Word may cut a link into pieces, which are joined again here.
    words: String,
    /// The attributes that hold a lesson link. Word and Excel keep what follows its `#` in one of its own.
    targets: Vec<String>,
}

impl Document {
    pub(super) fn add_part(&mut self, xml: &str) -> quick_xml::Result<()> {
        let mut reader = Reader::from_str(xml);
        loop {
            let event = reader.read_event()?;
            if let Event::Start(tag) | Event::Empty(tag) = &event {
                let values = tag.attributes().flatten().map(|it| it.value);
                self.targets.extend(values.filter(|it| it.contains(LINK_HEAD)).map(String::from));
            }
            match &event {
                Event::End(tag) if matches!(&**tag, "w:p" | "si" | "c" | "text:p") => self.words.push('\n'),
                Event::Empty(tag) if tag.trim_end() == "w:br" => self.words.push('\n'),
                // With attributes, it only sets a tab stop.
                Event::Empty(tag) if matches!(tag.trim_end(), "w:tab" | "text:tab") => self.words.push('\t'),
                Event::Text(text) => self.words += text,
                Event::GeneralRef(name) => self.words += &unescape(&format!("&{};", &**name))?,
                Event::Eof => return Ok(()),
                _ => (),
            }
        }
    }

    /// The words, and then a line for each lesson link that is only the target of a hyperlink.
    pub(super) fn text(&self) -> String {
        let mut text = self.words.replace(|letter: char| letter.is_control() && !"\t\n".contains(letter), "");
        let shown: BTreeSet<&str> = self.words.split(LINK_HEAD).collect();
        for target in &self.targets {
            if let Some((site, link)) = target.split_once(LINK_HEAD)
                && !shown.range(link..).next().is_some_and(|it| it.starts_with(link))
            {
                text.extend([if site.is_empty() { "\n#" } else { "\n" }, target]);
            }
        }
        text
    }
}

//! The text that `docs/theme/manual.js` searches. Each line is one section of a page: its address, the page's title,
//! its heading and its text, separated by tabs.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use super::page::{plain_text, slug, take_until};

struct Section {
    anchor: String,
    heading: String,
    text: String,
}

/// A section begins at a heading, at a table row with an anchor, or at the entry of a cmdlet.
pub(super) fn index(file: &str, markdown: &str) -> String {
    let mut sections: Vec<Section> = Vec::new();
    let mut events = Parser::new_ext(markdown, Options::ENABLE_TABLES);
    let mut is_in_table = false;
    while let Some(event) = events.next() {
        match &event {
            Event::Start(Tag::Heading { level, .. }) => {
                let heading = text_of(&take_until(&mut events, TagEnd::Heading(*level)));
                let anchor = if sections.is_empty() { String::new() } else { slug(&heading) };
                sections.push(Section { anchor, heading, text: String::new() });
            }
            Event::Start(Tag::Table(_)) => is_in_table = true,
            Event::End(TagEnd::Table) => is_in_table = false,
            Event::InlineHtml(html) if is_in_table && let Some(anchor) = between(html, "<a id=\"", "\"") => {
                let heading = text_of(&take_until(&mut events, TagEnd::TableCell));
                sections.push(Section { anchor: anchor.into(), heading, text: String::new() });
            }
            Event::Html(html) if let Some(name) = between(html, "<details id=\"", "\"") => {
                let text = describe_cmdlet(html, &take_until(&mut events, TagEnd::CodeBlock));
                sections.push(Section { anchor: name.into(), heading: name.into(), text });
            }
            Event::SoftBreak | Event::End(TagEnd::Paragraph | TagEnd::Item | TagEnd::TableCell) => {
                append(&mut sections, " ");
            }
            other => append(&mut sections, plain_text(other).unwrap_or_default()),
        }
    }
    let title = sections.first().map_or("", |section| &section.heading);
    let line = |Section { anchor, heading, text }: &Section| {
        let hash = if anchor.is_empty() { "" } else { "#" };
        let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
        format!("{file}{hash}{anchor}\t{title}\t{heading}\t{text}\n")
    };
    sections.iter().map(line).collect()
}

fn append(sections: &mut [Section], text: &str) {
    if let Some(section) = sections.last_mut() {
        section.text += text;
    }
}

fn text_of(events: &[Event<'_>]) -> String {
    events.iter().filter_map(plain_text).collect()
}

/// Its synopsis and notes. The parameters and examples of all cmdlets would triple the index.
fn describe_cmdlet(summary: &str, body: &[Event<'_>]) -> String {
    let notes = body.iter().filter_map(|event| match event {
        Event::Html(html) => between(html, "<p>", "</p>"),
        _ => None,
    });
    let parts: Vec<_> = between(summary, "</b>", "</summary>").into_iter().chain(notes).collect();
    // The Markdown parser decodes HTML entities.
    text_of(&Parser::new(&parts.join(" ")).collect::<Vec<_>>())
}

fn between<'a>(text: &'a str, start: &str, end: &str) -> Option<&'a str> {
    Some(text.split_once(start)?.1.split_once(end)?.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headings_anchored_rows_and_cmdlets_each_begin_a_section() {
        let markdown = "# Title\nOne\ntwo.\n## The `end`\n| A | B |\n|---|---|\n| <a id=\"vm\"></a>VM | A guest. |\n\n\
            <details id=\"Get-VM\"><summary><b>Get-VM</b> A host&#39;s VMs.</summary>\n\n\
            <p>A note.</p>\n\n```text\nsyntax\n```\n</details>";
        let expected = [
            "a.html\tTitle\tTitle\tOne two.",
            "a.html#the-end\tTitle\tThe end\tA B",
            "a.html#vm\tTitle\tVM\tA guest.",
            "a.html#Get-VM\tTitle\tGet-VM\tA host's VMs. A note.",
        ];
        assert_eq!(index("a.html", markdown).lines().collect::<Vec<_>>(), expected);
    }
}

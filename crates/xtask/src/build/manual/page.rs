//! Renders one Markdown file of the manual as HTML.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html};

use super::DOWNLOADS;

/// Begins a link to a part of the site that the repository does not have. GitHub shows such a link as plain text.
pub(super) const SITE_LINK: &str = "<a data-site=\"";
/// Begins a link to a figure, by its name. The site also shows the figure itself, in a frame above the link.
const FIGURE_LINK: &str = "<a data-figure=\"";
/// Begin a typed line in an example.
const PROMPTS: [&str; 2] = ["PS> ", "$ "];

/// The pieces of HTML that one Markdown file gives the template.
#[derive(Default)]
pub(super) struct Page {
    pub(super) title: String,
    pub(super) contents: String,
    pub(super) text: String,
    /// The plain text of the last heading, and the number of tables since. They name a table for screen readers.
    section: (String, usize),
}

impl Page {
    /// `site` is the relative path from the page to the top of the site.
    pub(super) fn render(markdown: &str, site: &str) -> Self {
        let (mut page, mut output) = (Self::default(), Vec::new());
        let mut events =
            Parser::new_ext(markdown, Options::ENABLE_TABLES).map(|event| rewrite_link(event, site));
        while let Some(event) = events.next() {
            let html = match event {
                Event::Start(Tag::Heading { level, .. }) => {
                    page.add_heading(level as usize, take_until(&mut events, TagEnd::Heading(level)))
                }
                Event::Start(Tag::Table(columns)) => {
                    page.add_table(columns.len(), take_until(&mut events, TagEnd::Table))
                }
                Event::Start(Tag::CodeBlock(_)) => render_code(take_until(&mut events, TagEnd::CodeBlock)),
                other => {
                    output.push(other);
                    continue;
                }
            };
            output.push(Event::Html(html.into()));
        }
        Self { text: to_html(output), ..page }
    }

    fn add_heading(&mut self, level: usize, mut content: Vec<Event<'_>>) -> String {
        let html = to_html(content.clone());
        if level == 1 {
            self.title = html;
            return String::new();
        }
        content.retain(|event| !matches!(event, Event::InlineHtml(_)));
        let plain: String = content.iter().filter_map(plain_text).collect();
        let (id, class) = (slug(&plain), if level > 2 { " class=\"manual-nested\"" } else { "" });
        self.contents += &format!("<li{class}><a href=\"#{id}\">{}</a></li>\n", to_html(content));
        self.section = (plain, 0);
        format!("<h{level} id=\"{id}\">{html}</h{level}>\n")
    }

    /// The first cell of a row is its header. The shape tells the style sheet how to fit the table on a phone.
    fn add_table(&mut self, columns: usize, content: Vec<Event<'_>>) -> String {
        let mut cells = 0;
        let tag = |event| {
            let is_header = cells < columns || cells % columns == 0;
            let html = match event {
                Event::Start(Tag::TableHead) => "<thead><tr>",
                Event::End(TagEnd::TableHead) => "</tr></thead><tbody>\n",
                Event::Start(Tag::TableRow) => "<tr>",
                Event::End(TagEnd::TableRow) => "</tr>\n",
                Event::Start(Tag::TableCell) if cells < columns => "<th scope=\"col\">",
                Event::Start(Tag::TableCell) if is_header => "<th scope=\"row\">",
                Event::Start(Tag::TableCell) => "<td>",
                Event::End(TagEnd::TableCell) => {
                    cells += 1;
                    if is_header { "</th>" } else { "</td>" }
                }
                other => return other,
            };
            Event::Html(html.into())
        };
        let rows = to_html(content.into_iter().map(tag).collect());
        let shape = match columns {
            ..=3 => "text",
            4 => "figures",
            _ => "matrix",
        };
        self.section.1 += 1;
        let label = format!("{} table {}", slug(&self.section.0).replace('-', " "), self.section.1);
        format!(
            "<div class=\"manual-table\" data-table=\"{shape}\" role=\"group\" tabindex=\"0\" aria-label=\"{label}\">\
             <table>\n{rows}</tbody></table></div>\n"
        )
    }
}

/// Turns an address that works in the repository into the one that works on the site.
fn rewrite_link<'a>(event: Event<'a>, site: &str) -> Event<'a> {
    match event {
        Event::InlineHtml(html) => {
            let figure = html.strip_prefix(FIGURE_LINK).and_then(|rest| rest.strip_suffix("\">"));
            let tags = figure.map_or_else(
                || html.replace(SITE_LINK, &format!("<a href=\"{site}")),
                |name| render_figure(name, site),
            );
            Event::InlineHtml(tags.into())
        }
        Event::Start(Tag::Link { dest_url: url, .. }) => {
            let tag = if DOWNLOADS
                .iter()
                .any(|folder| url.trim_start_matches("../").starts_with(&format!("{folder}/")))
            {
                format!("<a href=\"{url}\" download>")
            } else if url.contains(':') {
                format!("<a href=\"{url}\">")
            } else {
                format!("<a href=\"{}\">", url.replacen(".md", ".html", 1))
            };
            Event::InlineHtml(tag.into())
        }
        other => other,
    }
}

/// The frame, and the opening tag of the link. The one-file lab keeps only the link.
fn render_figure(name: &str, site: &str) -> String {
    let subject = name.replace('-', " ");
    format!(
        "<iframe src=\"{site}?ui=embed#figure-{name}\" title=\"Interactive figure: {subject}\" \
         allow=\"clipboard-write\"></iframe><a href=\"{site}#figure-{name}\">"
    )
}

/// A printed table scrolls sideways, because wrapping would break its columns.
fn render_code(content: Vec<Event<'_>>) -> String {
    let code: String = content.iter().filter_map(plain_text).collect();
    let line = |line: &str| {
        let html = to_html(vec![Event::Text(line.into())]);
        if PROMPTS.iter().any(|prompt| line.starts_with(prompt)) { format!("<b>{html}</b>") } else { html }
    };
    let has_table = code.lines().any(|line| line.starts_with("--") && line.contains("- "));
    let attributes = if has_table { " class=\"manual-columns\" tabindex=\"0\"" } else { "" };
    format!("<pre{attributes}>{}</pre>\n", code.lines().map(line).collect::<Vec<_>>().join("\n"))
}

/// The anchor that GitHub gives a heading, so that a link works in both places.
pub(super) fn slug(heading: &str) -> String {
    let kept = heading.chars().filter(|c| c.is_alphanumeric() || matches!(c, ' ' | '-' | '_'));
    kept.collect::<String>().to_lowercase().replace(' ', "-")
}

pub(super) fn plain_text<'a>(event: &'a Event<'_>) -> Option<&'a str> {
    match event {
        Event::Text(text) | Event::Code(text) => Some(text),
        _ => None,
    }
}

pub(super) fn take_until<'a>(events: &mut impl Iterator<Item = Event<'a>>, end: TagEnd) -> Vec<Event<'a>> {
    events.take_while(|event| *event != Event::End(end)).collect()
}

pub(super) fn to_html(events: Vec<Event<'_>>) -> String {
    let mut html = String::new();
    html::push_html(&mut html, events.into_iter());
    html
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_heading_keeps_both_its_explicit_and_its_generated_anchor() {
        let page = Page::render("# A & B\n## <a id=\"kept\"></a>What is `kept`?", "../");
        assert_eq!(page.title, "A &amp; B");
        assert_eq!(page.contents, "<li><a href=\"#what-is-kept\">What is <code>kept</code>?</a></li>\n");
        assert_eq!(page.text, "<h2 id=\"what-is-kept\"><a id=\"kept\"></a>What is <code>kept</code>?</h2>\n");
    }

    #[test]
    fn a_figure_is_shown_in_a_frame_above_its_link() {
        let page = Page::render("<a data-figure=\"shared-disk\">Open it</a>.", "../");
        let frame = concat!(
            r#"<iframe src="../?ui=embed#figure-shared-disk" title="Interactive figure: shared disk" "#,
            r#"allow="clipboard-write"></iframe>"#
        );
        assert_eq!(page.text, format!("<p>{frame}<a href=\"../#figure-shared-disk\">Open it</a>.</p>\n"));
    }

    #[test]
    fn markdown_links_are_rewritten_to_site_paths() {
        let markdown = "[a](a.md#x) [b](../scripts/b.lesson.md) <a data-site=\"#learn\">c</a>";
        let links = r#"<a href="a.html#x">a</a> <a href="../scripts/b.lesson.md" download>b</a> <a href="../../#learn">c</a>"#;
        assert_eq!(Page::render(markdown, "../../").text, format!("<p>{links}</p>\n"));
    }
}

//! The manual's menu, which is the list in `docs/README.md`.

use pulldown_cmark::{Event, Parser, Tag, TagEnd};

use super::page::{take_until, to_html};

/// These pages are not part of the site.
const CONTRIBUTING: &str = "contributing/";

pub(super) struct Menu(Vec<Entry>);

struct Entry {
    group: String,
    label: String,
    /// The file's path without its ending.
    name: String,
}

impl Menu {
    /// Each link is an entry, and the heading above it is its group.
    pub(super) fn parse(markdown: &str) -> Self {
        let (mut entries, mut group) = (Vec::new(), String::new());
        let mut events = Parser::new(markdown);
        while let Some(event) = events.next() {
            match event {
                Event::Start(Tag::Heading { level, .. }) => {
                    group = to_html(take_until(&mut events, TagEnd::Heading(level)));
                }
                Event::Start(Tag::Link { dest_url, .. }) if !dest_url.starts_with(CONTRIBUTING) => {
                    let label = to_html(take_until(&mut events, TagEnd::Link));
                    entries.push(Entry { group: group.clone(), label, name: dest_url.replace(".md", "") });
                }
                _ => (),
            }
        }
        Self(entries)
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|entry| entry.name.as_str())
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.names().any(|listed| listed == name)
    }

    /// The group of the current page is open. The start page also opens the tutorials, which are the second group.
    pub(super) fn render(&self, current: &str, docs: &str) -> String {
        // A page such as `cmdlets/storage` belongs to the entry that is named after its folder.
        let folder = current.split('/').next().unwrap_or(current);
        let is_current =
            |entry: &Entry| entry.name == current || entry.name.trim_end_matches("/README") == folder;
        let item = |entry: &Entry| {
            let mark = if is_current(entry) { " aria-current=\"page\"" } else { "" };
            format!("<li><a href=\"{docs}{}.html\"{mark}>{}</a></li>\n", entry.name, entry.label)
        };
        let group = |(index, entries): (usize, &[Entry])| {
            let is_open = entries.iter().any(is_current) || (current == "index" && index == 1);
            let open = if is_open { " open" } else { "" };
            let items: String = entries.iter().map(item).collect();
            format!("<details{open}><summary>{}</summary><ul>\n{items}</ul></details>\n", entries[0].group)
        };
        self.0.chunk_by(|a, b| a.group == b.group).enumerate().map(group).collect()
    }

    pub(super) fn render_pager(&self, current: &str, docs: &str) -> String {
        let Some(index) = self.names().position(|name| name == current) else { return String::new() };
        let link = |(index, relation, caption): (Option<usize>, &str, &str)| {
            let Entry { label, name, .. } = self.0.get(index?)?;
            Some(format!(
                "<a rel=\"{relation}\" href=\"{docs}{name}.html\"><small>{caption}</small> {label}</a>"
            ))
        };
        let neighbours = [(index.checked_sub(1), "prev", "Previous"), (Some(index + 1), "next", "Next")];
        neighbours.into_iter().filter_map(link).collect()
    }
}

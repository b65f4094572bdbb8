//! The addresses of earlier releases, from `docs/theme/moved.txt`. They become hidden links, which
//! `docs/theme/manual.js` follows: a server cannot redirect by an anchor, because it never receives one.

pub(super) struct Moves(Vec<Move>);

struct Move {
    old_page: String,
    new_page: String,
    /// Empty, or with its `#`.
    new_anchor: String,
    /// Separated by spaces. Empty if the whole page has moved.
    old_anchors: String,
}

impl Moves {
    pub(super) fn parse(table: &str) -> Self {
        let parse_row = |row: &str| {
            let mut words = row.splitn(3, ' ');
            let (old_page, target) = (words.next()?, words.next()?);
            let (new_page, new_anchor) = target.split_at(target.find('#').unwrap_or(target.len()));
            Some(Move {
                old_page: old_page.into(),
                new_page: new_page.into(),
                new_anchor: new_anchor.into(),
                old_anchors: words.next().unwrap_or_default().into(),
            })
        };
        Self(table.lines().filter(|line| !line.starts_with('#')).filter_map(parse_row).collect())
    }

    /// The name of each page that is gone, and the Markdown that stands in for it.
    pub(super) fn stubs(&self) -> impl Iterator<Item = (&str, String)> {
        self.0.iter().filter(|it| it.old_anchors.is_empty()).map(|it| {
            (
                it.old_page.as_str(),
                format!("# This page has moved\n\n[Go to the new page]({}.md).", it.new_page),
            )
        })
    }

    pub(super) fn render(&self, page: &str, docs: &str) -> String {
        let link = |Move { new_page, new_anchor, old_anchors, .. }: &Move| {
            format!(
                "<a href=\"{docs}{new_page}.html{new_anchor}\" data-moved=\"{old_anchors}\" hidden></a>\n"
            )
        };
        self.0.iter().filter(|it| it.old_page == page).map(link).collect()
    }
}

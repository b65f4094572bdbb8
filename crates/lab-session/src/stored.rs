//! The lines around a link in the browser's storage. Any release, and any other program, may have written them.
//!
//! Reading rejects anything that is not a link. Damage inside a link is found when it is opened.

/// A run on the front page. It is two lines: `title TAB number TAB when`, then the link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Kept {
    /// The title shown on the front page.
    pub title: String,
    /// Tells runs apart; a run that is continued keeps its number. 0 if none was written.
    pub number: u64,
    /// When the run was saved, in milliseconds of the browser's clock; 0 if that was not written.
    pub saved_ms: u64,
    /// The fragment that opens it.
    pub link: String,
}

impl Kept {
    /// Reads an entry that holds one run.
    pub fn read(text: &str) -> Option<Kept> {
        let (head, link) = text.split_once('\n')?;
        Kept::of_lines(head, link)
    }

    /// Reads an entry that holds several runs, one below the other.
    pub fn read_all(text: &str) -> impl Iterator<Item = Kept> {
        let mut lines = text.lines();
        std::iter::from_fn(move || Some(Kept::of_lines(lines.next()?, lines.next()?))).flatten()
    }

    fn of_lines(head: &str, link: &str) -> Option<Kept> {
        let mut words = head.split('\t');
        let title = words.next()?.to_owned();
        let mut number = || words.next().and_then(|word| word.parse().ok()).unwrap_or(0);
        (is_link(link) && !title.is_empty()).then(|| Kept {
            title,
            number: number(),
            saved_ms: number(),
            link: link.to_owned(),
        })
    }

    pub fn text(&self) -> String {
        let Kept { title, number, saved_ms, link } = self;
        format!("{title}\t{number}\t{saved_ms}\n{link}")
    }
}

/// The run that a tab shows, one field a line. The first release wrote only the first two.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InTab<'a> {
    /// The fragment that asked for the lab.
    pub fragment: &'a str,
    pub link: &'a str,
    /// The speed, in thousandths of real time; 0 if none was written.
    pub speed_permille: u32,
    /// Whether time runs.
    pub is_running: bool,
}

impl<'a> InTab<'a> {
    pub fn read(text: &'a str) -> Option<Self> {
        let mut lines = text.lines();
        Some(InTab {
            fragment: lines.next()?,
            link: lines.next().filter(|link| link.contains('~'))?,
            speed_permille: lines.next().and_then(|line| line.parse().ok()).unwrap_or(0),
            is_running: lines.next() == Some("true"),
        })
    }

    pub fn text(&self) -> String {
        let InTab { fragment, link, speed_permille, is_running } = self;
        format!("{fragment}\n{link}\n{speed_permille}\n{is_running}")
    }
}

fn is_link(text: &str) -> bool {
    text.contains('~') && text.chars().all(|letter| letter.is_ascii_graphic())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(number: u64) -> Kept {
        Kept { title: format!("run {number}"), number, saved_ms: number, link: format!("r1.{number}~x") }
    }

    #[test]
    fn stored_data_round_trips_and_foreign_data_is_rejected() {
        let all = [run(7), run(8)];
        let text = all.each_ref().map(Kept::text).join("\n");
        assert_eq!(Kept::read_all(&text).collect::<Vec<_>>(), all);
        let older = Kept { number: 0, saved_ms: 0, ..run(7) };
        assert_eq!(Kept::read("run 7\nr1.7~x"), Some(older), "as it was kept before runs had numbers");
        for rubbish in ["", "a", "a\nb", "\n\n\n", "{\"version\":3}\n{}", "run\n~\u{202e}"] {
            assert_eq!(Kept::read_all(rubbish).next(), None, "{rubbish:?}");
        }
    }
}

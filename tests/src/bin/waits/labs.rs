//! Reads `labs.txt`.

/// At this line, the page opens every panel.
pub(crate) const PANELS: &str = "-- panels";

pub(crate) struct Lab {
    pub(crate) name: &'static str,
    /// The small size and the large one.
    pub(crate) sizes: [u32; 2],
    pub(crate) lines: Vec<&'static str>,
}

pub(crate) fn all() -> impl Iterator<Item = Lab> {
    include_str!("labs.txt").split("\n== ").skip(1).map(|section| {
        let mut lines = section.lines().filter(|line| !line.is_empty());
        let head: Vec<&str> = lines.next().unwrap_or_default().split(' ').collect();
        let [name, small, large] = head[..] else { panic!("{head:?} is not a name with two sizes") };
        let sizes = [small, large].map(|size| size.parse().expect("a size is a number"));
        Lab { name, sizes, lines: lines.collect() }
    })
}

/// The line, followed by a statement that prints [`DONE`] and whether the line has succeeded.
pub(crate) fn with_report(line: &str) -> String {
    format!("{line}; \"{DONE}$?\"")
}

pub(crate) const DONE: &str = "has succeeded: ";

//! Notices edits. It polls, because that also works where a file system sends no events, as in a VM's shared folder.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, SystemTime};

const INTERVAL: Duration = Duration::from_millis(200);
/// What the site is made from.
const SOURCES: [&str; 7] = ["crates", "docs", "www", "index.html", "Trunk.toml", "Cargo.toml", "Cargo.lock"];
/// Folders that hold no source of the site.
const SKIPPED: [&str; 3] = ["tests", "target", "node_modules"];

/// In the order of the work that it takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Change {
    /// Only style sheets of the lab.
    Styles,
    Other,
}

type Snapshot = BTreeMap<PathBuf, (SystemTime, u64)>;

pub(super) struct Watcher {
    root: PathBuf,
    seen: Snapshot,
}

impl Watcher {
    pub(super) fn start(root: &Path) -> Self {
        Self { root: root.to_owned(), seen: snapshot(root) }
    }

    /// Waits for an edit.
    pub(super) fn next_change(&mut self) -> Change {
        loop {
            thread::sleep(INTERVAL);
            if let Some(change) = self.poll() {
                return change;
            }
        }
    }

    fn poll(&mut self) -> Option<Change> {
        let before = std::mem::replace(&mut self.seen, snapshot(&self.root));
        let edited =
            before.keys().chain(self.seen.keys()).filter(|path| before.get(*path) != self.seen.get(*path));
        let manual = self.root.join("docs");
        let is_style = |path: &Path| {
            path.extension().is_some_and(|ending| ending == "css") && !path.starts_with(&manual)
        };
        edited.map(|path| if is_style(path) { Change::Styles } else { Change::Other }).max()
    }
}

fn snapshot(root: &Path) -> Snapshot {
    let mut files = Snapshot::new();
    SOURCES.iter().for_each(|source| collect_files(root.join(source), &mut files));
    files
}

/// A file that vanishes meanwhile counts as deleted.
fn collect_files(path: PathBuf, files: &mut Snapshot) {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    // Editors keep their swap files and backups beside the source.
    if name.starts_with(['.', '#']) || name.ends_with('~') || SKIPPED.contains(&&*name) {
        return;
    }
    let Ok(metadata) = fs::metadata(&path) else { return };
    if metadata.is_dir() {
        fs::read_dir(path)
            .into_iter()
            .flatten()
            .flatten()
            .for_each(|entry| collect_files(entry.path(), files));
    } else if let Ok(modified) = metadata.modified() {
        files.insert(path, (modified, metadata.len()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn watcher_separates_css_from_code_changes_and_ignores_swap_files() {
        let root = std::env::temp_dir().join(format!("xtask watch {}", std::process::id()));
        fs::create_dir_all(root.join("crates/tests")).unwrap();
        let mut watcher = Watcher::start(&root);
        let mut after_writing = |names: &[&str]| {
            names.iter().for_each(|name| fs::write(root.join("crates").join(name), name).unwrap());
            watcher.poll()
        };
        assert_eq!(after_writing(&[".a.rs.swp", "a.rs~", "tests/a.rs"]), None);
        assert_eq!(after_writing(&["a.css"]), Some(Change::Styles));
        assert_eq!(after_writing(&["b.css", "a.rs"]), Some(Change::Other));
        assert_eq!(after_writing(&[]), None);
        fs::remove_dir_all(&root).unwrap();
        assert_eq!(watcher.poll(), Some(Change::Other));
    }
}

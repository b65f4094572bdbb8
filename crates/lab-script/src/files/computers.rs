//! All computers share the drive in memory, whereas each has its own on Windows. This remembers what each computer
//! would have at a path, so that a script that meets another computer's file gets a gap.

use std::rc::Rc;

use super::tree::{Tree, admin_share};
use super::{Content, path};
use crate::error::ErrorRecord;
use crate::value::same_name;

/// The text of a file; the empty text for a folder; `None` if nothing is there.
type Found = Option<Rc<String>>;

/// The computers that have written to one path.
#[derive(Clone, Default)]
pub(super) struct Writers {
    /// The drive shows what this one has.
    last: String,
    /// What each of the others left there.
    earlier: Vec<(String, Found)>,
}

impl Tree<'_> {
    /// The computer whose own drive C: holds this path, and the path there in lower case. `None` if all computers see
    /// the same there, or the lab cannot tell.
    fn owner(&self, path: &str) -> Option<(String, String)> {
        let (full, computer) = (self.files.full(path), self.host.computer());
        let (name, local) = match admin_share(&full) {
            Some((server, local)) if !same_name(server, "localhost") => {
                (computer.look_up(server).map_or_else(|| server.to_owned(), |found| found.0), local)
            }
            share => (computer.environment("COMPUTERNAME")?, share.map_or_else(|| full.clone(), |it| it.1)),
        };
        let is_real = !full.starts_with('\\') && self.files.real(&local).is_some();
        let is_own = local.starts_with("C:") && !is_real && !self.host.volumes().is_shared(&local);
        is_own.then(|| (name, local.trim_end_matches('\\').to_lowercase()))
    }

    fn found_at(&self, key: &str) -> Found {
        self.files.entries.get(key).map(|entry| match &entry.content {
            Content::Text(text) => text.clone(),
            _ => Rc::default(),
        })
    }

    /// Call this before a script writes, makes or removes something at this path.
    pub(crate) fn note_writer(&mut self, path: &str) {
        let Some((computer, key)) = self.owner(path) else { return };
        let found = self.found_at(&key);
        let known = self.files.writers.get(&key);
        // No script has made the drive's first folders, and every computer has them.
        let is_everywhere = known.is_none() && self.files.entries.get(&key).is_some_and(|it| it.is_folder());
        if is_everywhere || known.is_some_and(|it| same_name(&it.last, &computer)) {
            return;
        }
        let writers = Rc::make_mut(&mut self.files.writers).entry(key).or_default();
        let last = std::mem::replace(&mut writers.last, computer);
        writers.earlier.retain(|(name, _)| !same_name(name, &writers.last));
        writers.earlier.push((last, found));
    }

    /// Reports a gap if the computer that holds this path would have something else there on Windows.
    pub(crate) fn check_writer(&self, path: &str) {
        if self.files.writers.is_empty() {
            return;
        }
        let Some((computer, key)) = self.owner(path) else { return };
        let Some(Writers { last, earlier }) = self.files.writers.get(&key) else { return };
        let own = earlier.iter().find(|(name, _)| same_name(name, &computer)).and_then(|it| it.1.clone());
        if same_name(last, &computer) || own == self.found_at(&key) {
            return;
        }
        let name = path::split(path.trim_end_matches('\\')).1;
        let what = format!(
            "In the lab, {computer} sees '{name}' as {last} left it, because all computers share drive C:."
        );
        let hint = "On Windows, each computer has its own. Copy the file there, or use a share.";
        let mut gap = ErrorRecord::gap("NotModelled", what).hint(hint).at(self.frame.span());
        gap.locate(&self.frame.source, None);
        self.status.borrow_mut().gaps.add(&gap);
    }
}

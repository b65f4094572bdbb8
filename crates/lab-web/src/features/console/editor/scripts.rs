//! The scripts that are open in the editor. They are the same in every lab, and outlast a reload.

use std::rc::Rc;

use gloo::events::EventListener;

use super::super::record;
use super::actions;
use super::marks::{self, Mark, Place};
use super::undo::Undo;
use crate::platform::storage;
use crate::state::store::Store;

/// The name of the shown script, then three texts for each script: its name, whether it is edited, and its text. A
/// tab has its own copy, so that two tabs do not disturb each other. A new tab starts from the site's copy, which has
/// the scripts of the tab that wrote it and the unsaved ones of all others.
const KEY: &str = "editor-1";
const EDITED: &str = "edited";
/// A tenth of the usual quota, because the runs need their room.
const MAX_KEPT_BYTES: usize = 500_000;
const UNTITLED: &str = "Untitled.ps1";

#[derive(Clone, Default, PartialEq)]
pub(super) struct Script {
    /// Changes whenever the text is replaced from outside.
    pub(super) id: u32,
    pub(super) name: String,
    pub(super) text: Rc<str>,
    /// The script differs from the file that was opened or saved.
    pub(super) is_edited: bool,
    /// A byte offset.
    pub(super) caret: usize,
    /// What was last entered for its parameters, by name.
    pub(super) values: Vec<(String, String)>,
    pub(super) undo: Undo,
}

/// A dialog about the shown script.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum ScriptDialog {
    Parameters,
    Closing,
}

#[derive(Clone, Default, PartialEq)]
pub(crate) struct Scripts {
    /// Never empty.
    pub(super) open: Vec<Script>,
    pub(super) shown: usize,
    /// From the last run.
    pub(super) marks: Rc<[Mark]>,
    pub(super) asking: Option<ScriptDialog>,
    /// The editor should take the focus, with the caret in view.
    pub(super) wants_focus: bool,
    /// A reload would lose something.
    pub(super) is_unkept: bool,
    last_id: u32,
}

pub(crate) fn store() -> Store<Scripts> {
    thread_local! {
        static STORE: Store<Scripts> =
            Store::new(Scripts::read(&storage::load_own_or_last(KEY).unwrap_or_default()));
    }
    STORE.with(Store::clone)
}

/// For changes that outlast a reload.
pub(super) fn change(work: impl FnOnce(&mut Scripts)) {
    store().write(|scripts| {
        let before = scripts.open.clone();
        work(scripts);
        scripts.save(&before);
    });
}

/// A tab that started from this tab's scripts may replace them in the site's copy. This tab then puts them back, so
/// that closing it loses nothing.
pub(crate) fn watch_other_tabs() {
    let restore = || {
        let Some(own) = storage::load_in_tab(KEY) else { return };
        let stored = Scripts::read(&storage::load(KEY).unwrap_or_default());
        let all = stored.merged_with_other_tabs(&own, &[]);
        if all.open.len() > stored.open.len() {
            // The editor reports a full storage with the next edit.
            let _ = storage::save(KEY, &all.write().0);
        }
    };
    restore();
    // A frozen page misses the storage event.
    for event in ["storage", "pagehide"] {
        EventListener::new(&gloo::utils::window(), event, move |_| restore()).forget();
    }
}

impl Scripts {
    /// Takes the marks of a run. A syntax error is left to the check that follows the typing, because its correction
    /// may be on another line.
    pub(crate) fn set_marks(&mut self, mut marks: Vec<Mark>) {
        for script in &self.open {
            let is_its = |mark: &Mark| mark.place.script.eq_ignore_ascii_case(&script.name);
            if marks.iter().any(is_its) && actions::outline(&script.text).is_err() {
                marks.retain(|mark| !is_its(mark) || mark.place.text != script.text);
            }
            marks.iter_mut().filter(|it| is_its(it)).for_each(|it| it.place.take_whole_line(&script.text));
        }
        self.marks = marks.into();
    }

    pub(super) fn shown(&self) -> &Script {
        &self.open[self.shown]
    }

    pub(super) fn shown_mut(&mut self) -> &mut Script {
        &mut self.open[self.shown]
    }

    pub(super) fn add_empty(&mut self) {
        self.add(self.free_name(UNTITLED), "");
    }

    /// Shows a file. It replaces a script of the same name, but one with changes stays under another name.
    pub(super) fn open_file(&mut self, name: &str, text: &str) {
        // A textarea has no other line ends.
        let text = text.replace("\r\n", "\n").replace('\r', "\n");
        let free_name = self.free_name(name);
        if let Some(at) = self.find(name) {
            match &mut self.open[at] {
                old if old.is_edited && *old.text != text => old.name = free_name,
                _ => drop(self.open.remove(at)),
            }
        }
        self.open.retain(|script| !script.text.is_empty());
        self.add(name.to_owned(), &text);
    }

    pub(super) fn close(&mut self) {
        self.open.remove(self.shown);
        (self.shown, self.asking) = (self.shown.saturating_sub(1), None);
        if self.open.is_empty() {
            self.add_empty();
        }
    }

    /// Shows a place, in the script as it is now if that still has the line, and otherwise as it ran.
    pub(super) fn go_to(&mut self, place: &Place) {
        let line_in = |script: &Script| place.line_within(&script.text.split('\n').collect::<Vec<_>>());
        match self.find(&place.script) {
            Some(at) if self.open[at].is_edited || line_in(&self.open[at]).is_some() => self.shown = at,
            _ => self.open_file(&place.script, &place.text),
        }
        let script = self.shown_mut();
        script.caret = marks::offset(&script.text, line_in(script).unwrap_or(place.line), place.column);
        self.wants_focus = true;
    }

    fn add(&mut self, name: String, text: &str) {
        self.last_id += 1;
        self.shown = self.open.len();
        self.open.push(Script { id: self.last_id, name, text: text.into(), ..Script::default() });
    }

    fn find(&self, name: &str) -> Option<usize> {
        self.open.iter().position(|script| script.name.eq_ignore_ascii_case(name))
    }

    fn free_name(&self, name: &str) -> String {
        let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
        let numbered = |number| if number == 1 { name.to_owned() } else { format!("{stem}-{number}.ps1") };
        (1..).map(numbered).find(|name| self.find(name).is_none()).unwrap_or_default()
    }

    fn save(&mut self, before: &[Script]) {
        let (own, is_whole) = self.write();
        let (all, _) = self.merged_with_other_tabs(&storage::load(KEY).unwrap_or_default(), before).write();
        let saved = [storage::save_in_tab(KEY, &own), storage::save(KEY, &all)];
        // The tab's copy is read first, so it must not be the older one.
        if let [Err(_), Ok(())] = saved {
            storage::remove_in_tab(KEY);
        }
        self.is_unkept = !is_whole || saved.iter().any(Result::is_err);
    }

    /// Adds the stored scripts with changes that this tab has not just held. Their tab may be closed by now.
    fn merged_with_other_tabs(&self, stored: &str, before: &[Script]) -> Scripts {
        let mut all = self.clone();
        for other in Scripts::read(stored).open {
            let is_own = before.iter().chain(&self.open).any(|script| script.text == other.text);
            if other.is_edited && !other.text.is_empty() && !is_own {
                all.open.push(Script { name: all.free_name(&other.name), ..other });
            }
        }
        all
    }

    /// What fits, and whether that is all. Scripts with changes have no other copy, so they take their room first.
    fn write(&self) -> (String, bool) {
        let (mut room, mut fits) = (MAX_KEPT_BYTES, vec![false; self.open.len()]);
        for is_edited in [true, false] {
            for (script, fits) in self.open.iter().zip(&mut fits).filter(|(it, _)| it.is_edited == is_edited)
            {
                *fits = record::fits(&mut room, script.name.len() + script.text.len());
            }
        }
        let mut texts = vec![self.shown().name.as_str()];
        for (script, _) in self.open.iter().zip(&fits).filter(|(_, fits)| **fits) {
            texts.extend([script.name.as_str(), if script.is_edited { EDITED } else { "" }, &script.text]);
        }
        (record::write(texts), !fits.contains(&false))
    }

    fn read(stored: &str) -> Scripts {
        let (mut scripts, texts) = (Scripts::default(), record::read(stored));
        for script in texts.get(1..).unwrap_or_default().chunks(3) {
            if let [name, state, text] = *script {
                scripts.add(name.to_owned(), text);
                scripts.shown_mut().is_edited = state == EDITED;
            }
        }
        if scripts.open.is_empty() {
            scripts.add_empty();
        }
        scripts.shown = texts.first().and_then(|name| scripts.find(name)).unwrap_or(0);
        scripts
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn listed(scripts: &Scripts) -> Vec<String> {
        scripts.open.iter().map(|script| format!("{} {}", script.name, script.text)).collect()
    }

    #[test]
    fn reopening_a_file_keeps_its_unsaved_edits() {
        let mut scripts = Scripts::read("rubbish");
        scripts.open_file("a.ps1", "1");
        scripts.open_file("A.ps1", "2\r\n");
        scripts.shown_mut().is_edited = true;
        scripts.open_file("a.ps1", "3");
        assert_eq!(listed(&scripts), ["a-2.ps1 2\n", "a.ps1 3"]);
    }

    #[test]
    fn browser_tab_overwrites_only_its_own_saved_script() {
        let stored =
            record::write(["", "a.ps1", EDITED, "other", "b.ps1", EDITED, "old", "c.ps1", "", "saved"]);
        let [before, now] =
            ["old", "new"].map(|text| Scripts::read(&record::write(["", "a.ps1", EDITED, text])));
        assert_eq!(
            listed(&now.merged_with_other_tabs(&stored, &before.open)),
            ["a.ps1 new", "a-2.ps1 other"]
        );
    }

    #[test]
    fn error_mark_is_removed_when_its_line_changes() {
        let marked = |open: &str, ran: &str, later: &str| {
            let mut scripts = Scripts::read("");
            scripts.open_file("a.ps1", open);
            let span = lab_shell::Span { start: 0, end: 1, line: 1, column: 1 };
            let place = Place::new("a.ps1".into(), ran.into(), span).expect("it is in the text");
            scripts.set_marks(vec![Mark { kind: marks::Kind::Error, message: String::new(), place }]);
            marks::in_script(scripts.marks.iter(), "a.ps1", later).len()
        };
        assert_eq!(marked("Get-V", "Get-V", "\n  Get-V"), 1);
        assert_eq!(marked("Get-V", "Get-V", "Get-VM"), 0);
        assert_eq!(marked("1 / 0; 2", "1 / 0", "1 / 0; 2"), 1, "a selection was run");
        assert_eq!(marked("1 / 0; 2", "1 / 0", "1 / 0.5; 2"), 0);
        assert_eq!(marked("if (1) {", "if (1) {", "if (1) {\n}"), 0);
    }

    #[test]
    fn unsaved_scripts_are_stored_first() {
        let mut scripts = Scripts::read("5:b.ps15:b.ps16:edited1:2");
        scripts.open_file("long.ps1", &"x".repeat(MAX_KEPT_BYTES - 10));
        scripts.open.reverse();
        assert_eq!(scripts.write(), ("5:b.ps15:b.ps16:edited1:2".into(), false));
    }
}

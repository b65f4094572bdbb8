//! What the editor's buttons and keys do.

use std::ops::Range;

use lab_shell::{ErrorRecord, ScriptParameter, Shell};
use yew::NodeRef;

use super::super::field::Field;
use super::super::history;
use super::super::indent::line_start;
use super::super::runner::Runner;
use super::call;
use super::marks::Place;
use super::scripts::{self, Script, ScriptDialog};
use crate::state::console::{DriveFile, LineKind, Request};
use crate::state::downloads;
use crate::state::page::current_page;
use crate::widget::upload::{self, Files};

pub(crate) fn is_script(name: &str) -> bool {
    name.to_ascii_lowercase().ends_with(".ps1")
}

/// What a script takes, and the names of its functions if it does nothing but define them.
pub(super) fn outline(text: &str) -> Result<(Vec<ScriptParameter>, Option<Vec<String>>), ErrorRecord> {
    // The console's own shell is away while it runs a line.
    thread_local!(static READER: Shell = Shell::new());
    READER.with(|shell| shell.parse(text)).map(|script| (script.parameters(), script.only_defines()))
}

/// Like [`open_files`], and the prompt gets the line that runs a script without parameters.
pub(crate) fn open_files_at_prompt(runner: &Runner, files: Files<Vec<u8>>) {
    let Some(name) = open_files(runner, upload::decode(files)) else { return };
    let (text, is_asking) = scripts::store().read(|it| (it.shown().text.clone(), it.asking.is_some()));
    if !is_asking {
        runner.lab.write(|lab| lab.console.proposal = Some(plain_call(&name, &text)));
    }
}

/// Puts files on drive C:, and the scripts among them into the editor. Shows the first script, asks for its
/// parameters, and returns its name.
pub(super) fn open_files(runner: &Runner, files: Files) -> Option<String> {
    let mut shown = None;
    for (name, text) in files.iter().flatten().rev().filter(|(name, _)| is_script(name)) {
        scripts::change(|scripts| {
            scripts.open_file(name, text);
            scripts.asking = has_parameters(text).then_some(ScriptDialog::Parameters);
        });
        runner.ui.write(|ui| ui.open("editor"));
        shown = Some(name.clone());
    }
    runner.lab.write(|lab| {
        for file in files {
            match file {
                Ok((name, text)) => lab.console.open(DriveFile { name, text, is_announced: true }),
                Err(why) => lab.console.announce(LineKind::Error, &why),
            }
        }
    });
    runner.load_shell_once();
    shown
}

pub(crate) fn show_place(place: &Place) {
    scripts::change(|scripts| scripts.go_to(place));
    current_page().inspect(|page| page.ui.write(|ui| ui.open("editor")));
}

/// Runs the shown script, or first asks for its parameters.
pub(super) fn run_script(runner: &Runner) {
    let script = scripts::store().read(|scripts| scripts.shown().clone());
    if has_parameters(&script.text) {
        return scripts::store().write(|scripts| scripts.asking = Some(ScriptDialog::Parameters));
    }
    call_script(runner, plain_call(&script.name, &script.text));
    if let Ok((_, Some(names))) = outline(&script.text) {
        let note =
            format!("{} only defines functions. Type a name to call one: {}", script.name, names.join(", "));
        runner.lab.write(|lab| lab.console.announce(LineKind::Note, &note));
    }
}

/// Runs a line that calls the shown script.
pub(super) fn call_script(runner: &Runner, line: String) {
    scripts::store().write(|scripts| scripts.asking = None);
    history::add(&line);
    run(runner, line.into());
}

/// Runs the selection, or else the line with the caret, as if it were typed at the prompt.
pub(super) fn run_selection(runner: &Runner, node: &NodeRef) {
    let Some(field) = Field::read(node) else { return };
    let text = isolate_selection(&field.text, field.selection);
    if !text.trim().is_empty() {
        let part_of = scripts::store().read(|scripts| Some(scripts.shown().name.clone()));
        run(runner, Request { text, part_of });
    }
}

pub(super) fn save() {
    let script = scripts::store().read(|scripts| scripts.shown().clone());
    // Without a byte order mark, Windows PowerShell reads a script in the Windows code page.
    let mark = if script.text.is_ascii() { "" } else { "\u{feff}" };
    downloads::save(&script.name, "application/octet-stream", &[mark, &script.text].concat());
    scripts::change(|scripts| scripts.shown_mut().is_edited = false);
}

/// Asks first if changes would be lost.
pub(super) fn close() {
    scripts::change(|scripts| match scripts.shown() {
        script if script.is_edited && !script.text.trim().is_empty() => {
            scripts.asking = Some(ScriptDialog::Closing)
        }
        _ => scripts.close(),
    });
}

/// Writes the shown script to the drive, so that a line at the prompt runs what the editor shows.
pub(super) fn leave(runner: &Runner) {
    let script = scripts::store().read(|scripts| scripts.shown().clone());
    if !script.text.is_empty() {
        put_on_drive(runner, script);
    }
}

fn put_on_drive(runner: &Runner, script: Script) {
    let file = DriveFile { name: script.name, text: script.text.to_string(), is_announced: false };
    runner.lab.write(|lab| lab.console.open(file));
}

/// Every open script goes to the drive first, because they may call each other.
fn run(runner: &Runner, request: Request) {
    let (open, shown) = scripts::store().read(|scripts| (scripts.open.clone(), scripts.shown().id));
    for script in open.into_iter().filter(|script| !script.text.is_empty() || script.id == shown) {
        put_on_drive(runner, script);
    }
    runner.ui.write(|ui| ui.open("console"));
    runner.run(request);
}

fn has_parameters(text: &str) -> bool {
    outline(text).is_ok_and(|(parameters, _)| !parameters.is_empty())
}

/// A script that only defines functions is dot-sourced, or they would end with it.
fn plain_call(name: &str, text: &str) -> String {
    match outline(text) {
        Ok((_, Some(_))) => format!(". {}", call::path(name)),
        _ => call::line(name, &[], &[]),
    }
}

/// The selection, with blanks for the rest, so that lines and columns stay true.
fn isolate_selection(text: &str, selection: Range<usize>) -> String {
    let start = line_start(text, selection.start);
    let line = start..text[start..].find('\n').map_or(text.len(), |end| start + end);
    let Range { start: from, end: to } = if selection.is_empty() { line } else { selection };
    let line_ends = |text: &str| "\n".repeat(text.matches('\n').count());
    let indent = " ".repeat(text[start..from].chars().count());
    [&line_ends(&text[..start]), &indent, &text[from..to], &line_ends(&text[to..])].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn running_a_selection_preserves_line_and_column_numbers() {
        assert_eq!(isolate_selection("a\nü; b\nc\nd", 6..9), "\n   b\nc\n");
        assert_eq!(isolate_selection("a\nb; c\nd", 3..3), "\nb; c\n");
    }
}

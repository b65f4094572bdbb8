//! Reads the transcripts of a folder, and compares or rewrites their output. `lab-rehearsal` uses this file too.
//!
//! `UPDATE_EXPECT=1` rewrites the output. `TRANSCRIPTS=TEXT` selects the files whose path contains the text.

use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::{env, fs, panic, thread};

const HEADING: &str = "=== ";
const CONTINUATION: &str = ">>";
/// Output is indented as far as the text of a command.
const INDENT: &str = "    ";
/// Unoptimised code needs 4 MB to reach the limit of call depth.
const STACK_BYTES: usize = 8 << 20;

pub(super) struct Case {
    pub(super) name: String,
    pub(super) steps: Vec<Step>,
}

pub(super) struct Step {
    /// The lines as they are written, without their output.
    pub(super) source: String,
    /// The first word, such as `PS>` or `use:`.
    pub(super) keyword: String,
    /// The rest of the line, and the lines that continue it.
    pub(super) text: String,
}

/// The result of running a case.
pub(super) struct Verdict {
    /// The lines that each step printed.
    pub(super) outputs: Vec<Vec<String>>,
    /// Failures that rewriting the transcript must not hide.
    pub(super) problems: Vec<String>,
}

impl Case {
    /// The indices of the steps of each run: those before the first variant, and then those of one variant.
    pub(super) fn runs(&self) -> Vec<Vec<usize>> {
        let indices = Vec::from_iter(0..self.steps.len());
        let mut parts = indices.split(|at| self.steps[*at].keyword == "variant:");
        let common = parts.next().unwrap_or_default();
        let runs: Vec<_> = parts.map(|variant| [common, variant].concat()).collect();
        if runs.is_empty() { vec![indices] } else { runs }
    }

    fn write(&self, outputs: &[Vec<String>]) -> String {
        let mut text = format!("\n{HEADING}{}\n", self.name);
        for (step, output) in self.steps.iter().zip(outputs) {
            text += &step.source;
            for line in output.iter().flat_map(|lines| lines.split('\n')) {
                text.extend([format!("{INDENT}{line}").trim_end(), "\n"]);
            }
        }
        text
    }
}

pub(super) struct Transcript {
    /// The comments before the first case.
    introduction: String,
    pub(super) cases: Vec<Case>,
}

impl Transcript {
    pub(super) fn read(path: &Path) -> Transcript {
        let text = fs::read_to_string(path).expect("a transcript is text");
        let mut transcript = Transcript { introduction: String::new(), cases: Vec::new() };
        for (number, line) in (1..).zip(text.lines()) {
            let is_output = line.is_empty() || line.starts_with(INDENT);
            let is_understood = is_output || transcript.add_line(line).is_some();
            assert!(is_understood, "{}:{number}: this line belongs to no case or step", path.display());
        }
        transcript
    }

    fn add_line(&mut self, line: &str) -> Option<()> {
        let source = format!("{line}\n");
        if let Some(name) = line.strip_prefix(HEADING) {
            self.cases.push(Case { name: name.to_owned(), steps: Vec::new() });
        } else if self.cases.is_empty() && line.starts_with('#') {
            self.introduction += &source;
        } else if let Some(text) = line.strip_prefix(CONTINUATION) {
            let step = self.cases.last_mut()?.steps.last_mut()?;
            step.text.extend(["\n", text.trim_start()]);
            step.source += &source;
        } else {
            let (keyword, text) = line.split_once(' ').unwrap_or((line, ""));
            let step = Step { source, keyword: keyword.to_owned(), text: text.to_owned() };
            self.cases.last_mut()?.steps.push(step);
        }
        Some(())
    }
}

/// Runs the cases of every file in the subfolders, on all cores.
pub(super) fn check_folder(folder: &Path, run_case: impl Fn(&Case) -> Verdict + Sync) {
    let filter = env::var("TRANSCRIPTS").unwrap_or_default();
    let subjects = entries(folder).into_iter().filter(|path| path.is_dir());
    let mut files: Vec<PathBuf> = subjects.flat_map(|subject| entries(&subject)).collect();
    files.retain(|path| path.strip_prefix(folder).is_ok_and(|it| it.to_string_lossy().contains(&filter)));
    assert!(!files.is_empty(), "no transcript has '{filter}' in its path");

    let (queue, failed) = (Mutex::new(files), Mutex::new(Vec::new()));
    let next = || queue.lock().expect("no thread panics with the lock").pop();
    let work = || {
        while let Some(path) = next() {
            if panic::catch_unwind(panic::AssertUnwindSafe(|| check_file(&path, &run_case))).is_err() {
                failed.lock().expect("no thread panics with the lock").push(path);
            }
        }
    };
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            thread::Builder::new()
                .stack_size(STACK_BYTES)
                .spawn_scoped(scope, work)
                .expect("a thread starts");
        }
    });
    let failed = failed.into_inner().expect("no thread panics with the lock");
    assert!(failed.is_empty(), "these transcripts failed, for the reasons above: {failed:#?}");
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    fs::read_dir(folder)
        .expect("the folder exists")
        .map(|entry| entry.expect("the folder is readable").path())
        .collect()
}

fn check_file(path: &Path, run_case: impl Fn(&Case) -> Verdict) {
    let transcript = Transcript::read(path);
    let (mut text, mut problems) = (transcript.introduction, Vec::new());
    for case in &transcript.cases {
        let verdict = run_case(case);
        text += &case.write(&verdict.outputs);
        problems.extend(verdict.problems.iter().map(|problem| format!("{}: {problem}", case.name)));
    }
    expect_test::expect_file![path].assert_eq(&text);
    assert!(problems.is_empty(), "{}:\n{}", path.display(), problems.join("\n"));
}

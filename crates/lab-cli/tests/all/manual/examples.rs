//! Runs the examples of the tutorials, how-to pages and concepts. Each page has its own lab and folder.
//!
//! A `powershell` block must run without an error. In a `console` block, a line that begins with `PS> ` or `$ ` is a
//! command, and the lines below it are its output. Output that ends in a line `…` is cut off there. Blocks in other
//! languages are for other programs, and are not run.

use std::fs;
use std::path::Path;

use super::{files_in, run};
use crate::folder::Folder;

const CONSOLE_PROMPT: &str = "PS> ";
const SHELL_PROMPT: &str = "$ wolfpack ";
const ELLIPSIS: &str = "…";
/// Printed between the commands of one console session.
const SEPARATOR: &str = "next-command";

#[test]
fn the_examples_print_what_the_manual_shows() {
    let pages = ["tutorials", "how-to", "concepts"].into_iter().flat_map(files_in);
    let commands: usize = pages.map(|page| check(&page)).sum();
    assert!(commands > 25, "only {commands} commands were found");
}

/// Returns the number of commands on the page.
fn check(path: &Path) -> usize {
    let page = expect_test::expect_file![path];
    let (text, mut reader) = (page.data(), Reader::new());
    let (mut expected, mut lines) = (String::new(), text.lines().peekable());
    let mut language = None;
    while let Some(line) = lines.next() {
        expected += &format!("{line}\n");
        if let Some(rest) = line.strip_prefix("```") {
            language = if language.is_none() { Some(rest) } else { None };
        }
        if line == "```powershell" {
            let script: Vec<_> = lines.clone().take_while(|line| *line != "```").collect();
            let output = reader.type_in_console(&script.join("\n"));
            assert!(!output.contains("ERROR"), "{}: {output}", path.display());
        } else if language == Some("console") && is_command(line) {
            let is_output = |next: &&str| !is_command(next) && *next != "```";
            let shown: Vec<_> = std::iter::from_fn(|| lines.next_if(is_output)).collect();
            expected += &reader.enter(line, shown.iter().position(|line| *line == ELLIPSIS));
        }
    }
    page.assert_eq(&expected);
    reader.commands
}

fn is_command(line: &str) -> bool {
    line.starts_with(CONSOLE_PROMPT) || line.starts_with(SHELL_PROMPT)
}

/// Somebody who has saved the manual's files, and types the commands of one page.
struct Reader {
    folder: Folder,
    /// Everything typed in the console so far.
    typed: String,
    commands: usize,
}

impl Reader {
    fn new() -> Self {
        let folder = Folder::new("manual examples");
        for file in ["samples", "scripts", "sweeps"].into_iter().flat_map(files_in) {
            fs::copy(&file, folder.0.join(file.file_name().expect("it is a file")))
                .expect("it can be copied");
        }
        Self { folder, typed: String::new(), commands: 0 }
    }

    /// The command's output, as the manual shows it.
    fn enter(&mut self, line: &str, max_lines: Option<usize>) -> String {
        let (output, status) = match line.strip_prefix(SHELL_PROMPT) {
            Some(arguments) => self.type_in_shell(arguments),
            None => (self.type_in_console(&line[CONSOLE_PROMPT.len()..]), 0),
        };
        let lines = output.trim_matches('\n').lines().take(max_lines.unwrap_or(usize::MAX));
        let lines = lines.chain(max_lines.map(|_| ELLIPSIS)).map(|line| format!("{}\n", line.trim_end()));
        lines.chain((status != 0).then(|| format!("(exit status {status})\n"))).collect()
    }

    fn type_in_shell(&mut self, arguments: &str) -> (String, i32) {
        self.commands += 1;
        let mut words = Vec::new();
        for (index, part) in arguments.split('"').enumerate() {
            let is_quoted = index % 2 == 1;
            words.extend(if is_quoted { vec![part] } else { part.split_whitespace().collect() });
        }
        run(&self.folder, &words, "")
    }

    /// The simulation is repeatable, so replaying the earlier commands restores the session.
    fn type_in_console(&mut self, command: &str) -> String {
        self.commands += 1;
        let input = format!("{}Write-Host {SEPARATOR}\n{command}\n", self.typed);
        self.typed += &format!("{command}\n");
        let (output, _) = run(&self.folder, &["console", "--dir", "."], &input);
        output.split_once(SEPARATOR).expect("the console reaches the command").1.to_owned()
    }
}

//! The manual agrees with the program. `UPDATE_EXPECT=1` rewrites its printed output and its generated pages.

mod examples;
mod reference;

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::folder::{Folder, WOLFPACK};

fn docs() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs")
}

/// What a terminal would show, with results and messages in their order, and the exit status.
fn run(folder: &Folder, words: &[&str], input: &str) -> (String, i32) {
    folder.write(".input", input);
    let screen = File::create(folder.0.join(".screen")).expect("the folder can be written");
    let status = Command::new(WOLFPACK)
        .args(words)
        .current_dir(&folder.0)
        .env_remove("COLUMNS")
        .env_remove("CLICOLOR_FORCE")
        .stdin(File::open(folder.0.join(".input")).expect("it was just written"))
        .stdout(screen.try_clone().expect("a file can be shared"))
        .stderr(screen)
        .status()
        .expect("the program was just built");
    // A plan shows its progress only on a slow or busy computer.
    let printed =
        folder.read(".screen").split_inclusive('\n').filter(|line| !line.contains("% done.")).collect();
    (printed, status.code().expect("the program ends by itself"))
}

fn files_in(folder: &str) -> impl Iterator<Item = PathBuf> {
    fs::read_dir(docs().join(folder)).expect("it is part of the manual").flatten().map(|file| file.path())
}

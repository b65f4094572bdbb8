//! The program, run as a user runs it.

mod folder;
mod incident;
mod logs;
// The manual shows the output on Linux.
#[cfg(unix)]
mod manual;
mod plan;
mod program;
mod real_files;
mod scripts;
mod serve;
mod sweeps;
mod windows;

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

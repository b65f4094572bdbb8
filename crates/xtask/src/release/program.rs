//! The released command line: the compiled program with the site's ZIP appended, in an archive for its system.
//!
//! Windows and Linux load only the parts of a file that its header names, so the program need not be compiled again
//! when the site changes.

use std::env::consts::{ARCH, OS};
use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};

use super::{LICENCES, empty_folder, read, tar, zip};
use crate::build::remapped_paths;
use crate::error::{Error, Result};
use crate::pins::WINDOWS_TARGET;
use crate::tools::{self, Tool};
use crate::workspace::Workspace;

/// MinGW links its start-up code into the program. Debian and Ubuntu keep its licences here.
const MINGW_LICENCES: &str = "/usr/share/doc/mingw-w64-common/copyright";

/// A system that gets a program.
pub(super) struct System {
    os: &'static str,
    processor: &'static str,
    target: String,
}

pub(super) struct Program {
    pub(super) path: PathBuf,
    pub(super) archive_name: String,
    pub(super) archive: Vec<u8>,
    /// What it is, and how to start it.
    pub(super) use_note: String,
}

impl System {
    /// This system first. Linux also builds for Windows, and installs what that needs.
    pub(super) fn all(workspace: &Workspace) -> Result<Vec<Self>> {
        let mut systems = vec![Self { os: OS, processor: ARCH, target: workspace.host_target()? }];
        if OS != "linux" {
            println!(
                "This release gets the command line for {OS} only. On Linux it gets those for Linux and Windows."
            );
            return Ok(systems);
        }
        match tools::ensure(workspace, &[Tool::WindowsTarget, Tool::MinGw]) {
            Ok(()) => {
                systems.push(Self { os: "windows", processor: "x86_64", target: WINDOWS_TARGET.into() })
            }
            // In CI nobody reads the warning, and the release would be published without that program.
            Err(error) if workspace.ci => return Err(error),
            Err(error) => eprintln!("{error}. This release gets no command line for Windows."),
        }
        Ok(systems)
    }

    pub(super) fn build(
        &self,
        workspace: &Workspace,
        work: &Path,
        site_zip: &[u8],
        licences: &Path,
    ) -> Result<Program> {
        let name = format!("wolfpack-{}-{}", self.os, self.processor);
        let (compiled, folder) = (self.compile(workspace)?, empty_folder(work.join(&name))?);
        let path = folder.join(self.file_name());
        fs::copy(&compiled, &path)
            .and_then(|_| File::options().append(true).open(&path)?.write_all(site_zip))
            .and_then(|()| fs::copy(licences, folder.join(LICENCES)))
            .map_err(|error| Error::unwritable(&folder, &error))?;
        if self.target == WINDOWS_TARGET
            && fs::copy(MINGW_LICENCES, folder.join("LICENSES-MinGW.txt")).is_err()
        {
            println!("{MINGW_LICENCES} is missing. Pass the licences of MinGW-w64 on with {name}.zip.");
        }
        let (archive_name, archive) = if self.os == "windows" {
            (format!("{name}.zip"), zip(&folder)?)
        } else {
            // Unlike a ZIP, it keeps the program executable whatever unpacks it.
            (format!("{name}.tar.gz"), read(&tar(workspace, work, &name)?)?)
        };
        Ok(Program { path, archive_name, archive, use_note: self.use_note(&read(&compiled)?) })
    }

    fn file_name(&self) -> &'static str {
        if self.os == "windows" { "wolfpack.exe" } else { "wolfpack" }
    }

    fn compile(&self, workspace: &Workspace) -> Result<PathBuf> {
        let mut flags = remapped_paths(workspace);
        // Otherwise the program needs the runtime of Visual C++, which Windows does not bring.
        flags.extend(self.target.ends_with("msvc").then(|| "-Ctarget-feature=+crt-static".into()));
        let mut cargo = workspace.cargo();
        cargo.args(["build", "--locked", "--release", "--package", "lab-cli", "--target", &self.target]);
        cargo.env("CARGO_ENCODED_RUSTFLAGS", flags.join("\x1f"));
        workspace.compile(&format!("the command line for {}", self.target), "some minutes", &mut cargo)?;
        Ok(workspace.target().join(&self.target).join("release").join(self.file_name()))
    }

    fn use_note(&self, compiled: &[u8]) -> String {
        let (system, start) = match (self.os, glibc_needed(compiled)) {
            ("windows", _) => {
                ("Windows 10, Windows Server 2016 or newer".into(), "double-click wolfpack.exe")
            }
            (_, Some(minor)) => (format!("Linux with glibc 2.{minor} or newer"), "run `./wolfpack serve`"),
            (os, None) => (os.into(), "run `./wolfpack serve`"),
        };
        format!("the lab and the command line for {system}. Unpack it, and {start}.")
    }
}

/// The highest `N` among the versions `GLIBC_2.N` of the symbols that a program imports.
fn glibc_needed(program: &[u8]) -> Option<u32> {
    let minor =
        |text: &[u8]| str::from_utf8(text.strip_prefix(b"GLIBC_2.")?).ok()?.split('.').next()?.parse().ok();
    program.split(|byte| *byte == 0).filter_map(minor).max()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_newest_symbol_decides_which_glibc_is_needed() {
        assert_eq!(glibc_needed(b"\0GLIBC_2.2.5\0GLIBC_2.34\0GLIBC_2.9\0GLIBC_PRIVATE\0"), Some(34));
        assert_eq!(glibc_needed(b"MZ\0"), None);
    }
}

//! `cargo xtask release`: the files for people who have no Rust.

mod program;

use std::env::consts::{ARCH, OS};
use std::fs;
use std::path::{Path, PathBuf};

use lab_serve::archive;

use crate::build::{Profile, build, copy_folder};
use crate::error::{Error, Result};
use crate::workspace::{Workspace, with_ending};
use program::System;

const ONE_FILE: &str = "wolfpack.html";
const LICENCES: &str = "LICENSES.txt";

pub(crate) fn release(workspace: &Workspace) -> Result {
    let systems = System::all(workspace)?;
    let dist = build(workspace, Profile::Release)?;
    let work = empty_folder(workspace.target().join("release-work"))?;
    let mut files = Files { folder: empty_folder(work.join("files"))?, list: String::new() };

    let site_zip = zip(&dist)?;
    files.add(
        ONE_FILE,
        &read(&dist.join(ONE_FILE))?,
        "the whole lab in one file. Save it, and double-click it.",
    )?;
    let mut programs = Vec::new();
    for system in &systems {
        let program = system.build(workspace, &work, &site_zip, &dist.join(LICENCES))?;
        files.add(&program.archive_name, &program.archive, &program.use_note)?;
        programs.push(program.path);
    }
    let scorm = pack_course(workspace, &programs[0], &work)?;
    files.add(
        "wolfpack-course-scorm12.zip",
        &scorm,
        "the whole course. Upload it to a learning platform as it is.",
    )?;
    files.add(
        "wolfpack-site.zip",
        &site_zip,
        "the site. Unpack it into a folder of a web server, and open check.html there.",
    )?;
    let combined = combined_archive(workspace, &programs[0], &dist)?;
    files.publish(workspace)?;
    println!("The site and this system's program are also in {}.", workspace.relative_path(&combined));
    Ok(())
}

/// This system's program beside the unpacked site. Scripts rely on its path and on the names in it.
fn combined_archive(workspace: &Workspace, program: &Path, dist: &Path) -> Result<PathBuf> {
    let name = format!("wolfpack-{}-{OS}-{ARCH}", env!("CARGO_PKG_VERSION"));
    let folder = empty_folder(workspace.target().join(&name))?;
    copy_folder(dist, &folder.join("site"))
        .and_then(|()| fs::copy(program, folder.join(with_ending("wolfpack"))))
        .and_then(|_| fs::copy(dist.join(LICENCES), folder.join(LICENCES)))
        .map_err(|error| Error::unwritable(&folder, &error))?;
    tar(workspace, &workspace.target(), &name)
}

/// The files of the release, and a line about each.
struct Files {
    folder: PathBuf,
    list: String,
}

impl Files {
    fn add(&mut self, name: &str, bytes: &[u8], use_note: &str) -> Result {
        self.list += &format!("* {name}: {use_note}\n");
        write(&self.folder.join(name), bytes)
    }

    /// The last release is replaced only by a complete one.
    fn publish(self, workspace: &Workspace) -> Result {
        let notes = format!(
            "Wolfpack {}, a failover-cluster lab that runs in a browser. You need only one of these files.\n\n{}\n\
             SHA256SUMS.txt has their checksums. Compare with `Get-FileHash FILE` in PowerShell, or `sha256sum FILE`.\n",
            env!("CARGO_PKG_VERSION"),
            self.list
        );
        write(&self.folder.join("README.txt"), notes.as_bytes())?;
        workspace.run_quietly("checksums", workspace.script("checksums").arg(&self.folder))?;
        let folder = workspace.target().join("release-files");
        fs::remove_dir_all(&folder).ok();
        fs::rename(&self.folder, &folder).map_err(|error| Error::unwritable(&folder, &error))?;
        println!("\n{}\nThe release is in {}.", self.list, workspace.relative_path(&folder));
        Ok(())
    }
}

/// The released program finds no other lab from that folder, so this also proves that it carries the site.
fn pack_course(workspace: &Workspace, program: &Path, work: &Path) -> Result<Vec<u8>> {
    let mut wolfpack = workspace.command(&program.to_string_lossy());
    wolfpack.current_dir(work).args(["lesson", "pack", "course", "--files", "scorm", "--out", "."]);
    workspace.run_quietly("scorm", &mut wolfpack)?;
    read(&work.join("scorm12.zip"))
}

/// Packs the folder `name` of `parent` into an archive beside it.
fn tar(workspace: &Workspace, parent: &Path, name: &str) -> Result<PathBuf> {
    let archive = format!("{name}.tar.gz");
    workspace
        .run_quietly("tar", workspace.command("tar").current_dir(parent).args(["-czf", &archive, name]))?;
    Ok(parent.join(archive))
}

fn zip(folder: &Path) -> Result<Vec<u8>> {
    archive::pack_folder(folder).map_err(|error| Error::unreadable(folder, &error))
}

fn empty_folder(folder: PathBuf) -> Result<PathBuf> {
    fs::remove_dir_all(&folder).ok();
    fs::create_dir_all(&folder).map_err(|error| Error::unwritable(&folder, &error))?;
    Ok(folder)
}

fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).map_err(|error| Error::unreadable(path, &error))
}

fn write(path: &Path, bytes: &[u8]) -> Result {
    fs::write(path, bytes).map_err(|error| Error::unwritable(path, &error))
}

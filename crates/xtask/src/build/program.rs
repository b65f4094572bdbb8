//! Builds the lab's program for the browser: compiles it, splits it, generates its JavaScript, and shrinks it.
//!
//! `crates/page-splitter` does the splitting, and `crates/page-bindgen` writes the JavaScript.

use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::thread;

use super::{Profile, bundle, minify};
use crate::error::{Error, Result};
use crate::pins::WASM_TARGET;
use crate::progress::print_line;
use crate::tools::page_tools::{BINDGEN, SPLITTER};
use crate::tools::{self, Tool};
use crate::workspace::Workspace;

/// The page's crate, as its files are named.
const PAGE: &str = "lab-web";
/// The quick build and the Wasm tests select the same packages, so that they share every compiled crate.
pub(crate) const QUICK_BUILD: [&str; 5] =
    ["--profile=dev", "--target", WASM_TARGET, "--package=lab-web", "--package=lab-tests"];
/// Keeps the relocations in the linked Wasm, which the splitter needs.
const LINK_ARGUMENT: &str = "-Clink-args=--emit-relocs";
/// Turns off the passes of LLVM that keep values in registers. Wasm has none: they only add locals, which compress badly.
const LLVM_ARGUMENTS: &str = "-Cllvm-args=-enable-scalar-pre=false -enable-load-pre=false -disable-lsr -disable-machine-licm \
    -disable-licm-promotion -disable-machine-cse";
/// The feature that marks the points at which the page is split.
const PARTS: &str = "parts";
/// The settings of the optimiser are in this script.
const SHRINK: &str = include_str!("../../tools/shrink.mjs");
/// The optimiser works on one core and needs little memory.
const AT_ONCE: usize = 2;

/// The finished files, in a folder of their own.
#[derive(Debug)]
pub(super) struct Program {
    pub(super) folder: PathBuf,
    /// Sixteen digits that identify this program.
    pub(super) stamp: String,
}

impl Program {
    /// The script that loads the first part.
    pub(super) fn script(&self) -> String {
        format!("{PAGE}.js")
    }

    /// The part that is needed to start.
    pub(super) fn first(&self) -> String {
        format!("{PAGE}_bg.wasm")
    }

    /// The scripts that `script` imports, and the parts that are fetched when they are first used.
    pub(super) fn others(&self) -> Result<Vec<String>> {
        let first = [self.script(), self.first()];
        Ok(sorted_file_names(&self.folder)?.into_iter().filter(|name| !first.contains(name)).collect())
    }
}

/// Compiles the changed crates. If nothing has changed, skips the later steps.
pub(super) fn make(workspace: &Workspace, profile: Profile) -> Result<Program> {
    tools::ensure(workspace, &[Tool::WasmTarget, Tool::Npm, Tool::Crates])?;
    let needed: &[Tool] = match profile {
        Profile::Release => &[Tool::Bindgen, Tool::Splitter],
        Profile::Dev => &[Tool::Bindgen],
    };
    let wasm = tools::ensure_beside(workspace, needed, || compile(workspace, profile))?;
    let cache = workspace.target().join("program").join(cargo_profile_name(profile));
    let (folder, note) = (cache.join("files"), cache.join("made-from"));
    let made_from = made_from(workspace, profile, &wasm)?;
    if !fs::read_to_string(&note).is_ok_and(|text| text == made_from) {
        // The note is written last, so that an interrupted run is not mistaken for a finished one.
        fs::remove_file(&note).ok();
        write_files(workspace, profile, &wasm, &folder)?;
        fs::write(&note, &made_from).map_err(|error| Error::unwritable(&note, &error))?;
    }
    // Hashing the 40 MB of the quick build would take a second.
    let stamp =
        if profile == Profile::Release { content_hash(&folder)? } else { digest(&[made_from.into()]) };
    Ok(Program { folder, stamp })
}

fn write_files(workspace: &Workspace, profile: Profile, wasm: &Path, folder: &Path) -> Result {
    fs::remove_dir_all(folder).ok();
    fs::create_dir_all(folder).map_err(|error| Error::unwritable(folder, &error))?;
    if profile == Profile::Dev {
        return bind(workspace, wasm, folder);
    }
    workspace.run_quietly(SPLITTER, workspace.command(SPLITTER).arg("split").args([wasm, folder]))?;
    let unbound = folder.join(PAGE).with_extension("wasm");
    bind(workspace, &unbound, folder)?;
    fs::remove_file(&unbound).map_err(|error| Error::unwritable(&unbound, &error))?;
    optimise_wasm(workspace, folder)?;
    workspace.run_quietly(SPLITTER, workspace.command(SPLITTER).arg("compact").arg(folder))?;
    bundle::pack(folder)?;
    minify_scripts(workspace, folder)
}

fn bind(workspace: &Workspace, wasm: &Path, folder: &Path) -> Result {
    workspace.run_quietly(BINDGEN, workspace.command(BINDGEN).arg("web").args([wasm, folder]))
}

fn cargo_profile_name(profile: Profile) -> &'static str {
    match profile {
        Profile::Release => "page",
        Profile::Dev => "dev",
    }
}

/// The Wasm as rustc links it.
fn compile(workspace: &Workspace, profile: Profile) -> Result<PathBuf> {
    let mut cargo = workspace.cargo();
    cargo.args(["build", "--locked"]);
    if profile == Profile::Dev {
        // There are no examples. Asking for them gives the dependencies the features that the tests will need.
        cargo.args(QUICK_BUILD).args(["--bin", PAGE, "--examples"]);
    } else {
        cargo.args(["--package", PAGE, "--target", WASM_TARGET, "--profile", cargo_profile_name(profile)]);
        let flags = [remapped_paths(workspace), vec![LINK_ARGUMENT.into(), LLVM_ARGUMENTS.into()]].concat();
        // `RUSTFLAGS` would be split at a space in a path.
        cargo.args(["--features", PARTS]).env("CARGO_ENCODED_RUSTFLAGS", flags.join("\x1f"));
    }
    workspace.compile("the lab", "some minutes the first time", &mut cargo)?;
    let folder = if profile == Profile::Dev { "debug" } else { cargo_profile_name(profile) };
    Ok(workspace.target().join(WASM_TARGET).join(folder).join(PAGE).with_extension("wasm"))
}

/// Panic messages contain source paths. These flags make them relative to the registry or workspace, so that no path of
/// this machine appears.
pub(crate) fn remapped_paths(workspace: &Workspace) -> Vec<String> {
    let home = std::env::home_dir();
    let cargo = std::env::var_os("CARGO_HOME").map(PathBuf::from).or(home.map(|home| home.join(".cargo")));
    let mut flags = vec![format!("--remap-path-prefix={}=.", workspace.root.display())];
    flags.extend(cargo.map(|cargo| format!("--remap-path-prefix={}=cargo", cargo.display())));
    flags
}

/// Identifies the inputs of the finished files: the linked Wasm and the tools.
fn made_from(workspace: &Workspace, profile: Profile, wasm: &Path) -> Result<String> {
    let mut files = vec![wasm.to_owned(), workspace.installed(BINDGEN)];
    files.extend((profile == Profile::Release).then(|| workspace.installed(SPLITTER)));
    let modified = |path: &PathBuf| {
        fs::metadata(path).and_then(|it| it.modified()).map_err(|error| Error::unreadable(path, &error))
    };
    let times = files.iter().map(modified).collect::<Result<Vec<_>>>()?;
    let npm = digest(&[tools::npm::LOCK.into(), SHRINK.into()]);
    Ok(format!("{times:?} {npm} {} {}", bundle::SMALL_CHUNK, bundle::CHUNK_LOADER))
}

fn minify_scripts(workspace: &Workspace, folder: &Path) -> Result {
    let names = sorted_file_names(folder)?;
    let scripts: Vec<&str> = names.iter().map(String::as_str).filter(|name| name.ends_with(".js")).collect();
    minify(workspace, folder, &scripts)
}

/// Optimises every part.
fn optimise_wasm(workspace: &Workspace, folder: &Path) -> Result {
    print_line("  making it small (about a minute)");
    let mut parts = sorted_file_names(folder)?;
    parts.retain(|name| name.ends_with(".wasm"));
    let work = |(number, names): (usize, Vec<String>)| {
        let which = format!("shrink {}", number + 1);
        workspace.run_quietly(&which, workspace.script("shrink").current_dir(folder).args(names))
    };
    let shares = share_out(parts.into_iter().map(|name| (file_size(&folder.join(&name)), name)).collect());
    thread::scope(|scope| {
        let workers: Vec<_> =
            shares.into_iter().enumerate().map(|it| scope.spawn(move || work(it))).collect();
        workers.into_iter().try_for_each(|worker| worker.join().expect("a worker does not panic"))
    })
}

/// Divides files, given with their sizes, into shares of about equal size.
fn share_out(mut files: Vec<(u64, String)>) -> [Vec<String>; AT_ONCE] {
    let mut shares: [(u64, Vec<String>); AT_ONCE] = Default::default();
    files.sort();
    for (size, name) in files.into_iter().rev() {
        let (sum, names) = shares.iter_mut().min_by_key(|(sum, _)| *sum).expect("there are shares");
        *sum += size;
        names.push(name);
    }
    shares.map(|(_, names)| names)
}

fn file_size(path: &Path) -> u64 {
    fs::metadata(path).map_or(0, |about| about.len())
}

fn content_hash(folder: &Path) -> Result<String> {
    let mut contents = Vec::new();
    for name in sorted_file_names(folder)? {
        contents.push(read(&folder.join(&name))?);
        contents.push(name.into_bytes());
    }
    Ok(digest(&contents))
}

/// A hash that distinguishes contents. It is not cryptographic.
pub(super) fn digest(contents: &[Vec<u8>]) -> String {
    let mut hasher = DefaultHasher::new();
    contents.hash(&mut hasher);
    format!("{:016x}", hasher.finish())
}

/// Sorted, so that the same files always give the same page.
fn sorted_file_names(folder: &Path) -> Result<Vec<String>> {
    let entries = fs::read_dir(folder).map_err(|error| Error::unreadable(folder, &error))?;
    let mut names: Vec<String> =
        entries.flatten().map(|entry| entry.file_name().to_string_lossy().into_owned()).collect();
    names.sort();
    Ok(names)
}

fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).map_err(|error| Error::unreadable(path, &error))
}

//! Builds the lab's program for the browser: compiles it, splits it, generates its JavaScript, and shrinks it.
//!
//! `crates/page-tools` does the splitting and the JavaScript. It is built from the libraries of wasm-bindgen and
//! wasm-split.

use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;
use std::thread;

use super::{Profile, bundle, minify};
use crate::pins::{self, WASM_TARGET};
use crate::tools::{self, Tool};
use crate::trouble::{Done, Trouble};
use crate::workshop::Workshop;

/// The page's crate, as its files are named.
const PAGE: &str = "lab-web";
/// Keeps the relocations in the linked Wasm, which the splitter needs.
const LINK_ARGUMENT: &str = "-Clink-args=--emit-relocs";
/// The feature that marks the points at which the page is split.
const PARTS: &str = "parts";
/// Optimises for the compressed size, which is what a visitor downloads. Repeated code compresses better than merged or
/// inlined code, especially when similar functions are adjacent. This saves 2.5 % over `-Oz` alone.
const WASM_OPT: [&str; 5] = [
    "--one-caller-inline-max-function-size=20",
    "--skip-pass=merge-similar-functions",
    "--skip-pass=code-folding",
    "--skip-pass=local-cse",
    // The first kilobyte is the far end of the stack.
    "--low-memory-unused",
];
const EVERY_PART: [&str; 3] = ["-Oz", "--reorder-functions-by-name", "--strip-producers"];
/// Rebuilds the control flow and keeps the order of the functions. It saves 1 %, and is too slow for every part.
const FIRST_PART: [&str; 6] =
    ["--skip-pass=reorder-functions", "--flatten", "--rereloop", "-Oz", "-Oz", "--strip-target-features"];
/// Shortens the first part's imports, and finds a better order for its functions than their names give.
const ARRANGE: &str = "crates/xtask/tools/arrange.mjs";
/// wasm-opt works on one core and needs little memory.
const AT_ONCE: usize = 2;
/// In bytes. Most parts are smaller.
const SMALL_PART: u64 = 50_000;

/// The finished files, in a folder of their own.
#[derive(Debug)]
pub(super) struct Program {
    pub(super) folder: PathBuf,
    /// Sixteen digits of a hash of the content, which identify this program.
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
    pub(super) fn others(&self) -> Done<Vec<String>> {
        let ours = [self.script(), self.first()];
        Ok(names(&self.folder)?.into_iter().filter(|name| !ours.contains(name)).collect())
    }
}

/// Compiles the changed crates. If nothing has changed, skips the later steps.
pub(super) fn make(shop: &Workshop, profile: Profile) -> Done<Program> {
    tools::ensure(shop, &[Tool::WasmTarget, Tool::PageTools])?;
    let wasm = compile(shop, profile)?;
    let kept = shop.target().join("program").join(name(profile));
    let (folder, note) = (kept.join("files"), kept.join("made-from"));
    let made_from = made_from(shop, &wasm)?;
    if fs::read_to_string(&note).is_ok_and(|text| text == made_from) {
        return Ok(Program { stamp: stamp(&folder)?, folder });
    }
    // The note is written last, so that an interrupted run is not mistaken for a finished one.
    fs::remove_file(&note).ok();
    fs::remove_dir_all(&folder).ok();
    fs::create_dir_all(&folder).map_err(|error| Trouble::unwritable(&folder, &error))?;
    let form = if profile == Profile::Release { "web-parts" } else { "web" };
    shop.show("page-tools", shop.command(tools::PAGE_TOOLS).arg(form).arg(&wasm).arg(&folder))?;
    if profile == Profile::Release {
        make_small(shop, &folder)?;
        bundle::pack(&folder, &names(&folder)?)?;
        minify_scripts(shop, &folder)?;
        arrange(shop, &folder)?;
    }
    fs::write(&note, made_from).map_err(|error| Trouble::unwritable(&note, &error))?;
    Ok(Program { stamp: stamp(&folder)?, folder })
}

fn name(profile: Profile) -> &'static str {
    match profile {
        Profile::Release => "page",
        Profile::Dev => "dev",
    }
}

/// The Wasm as rustc links it.
fn compile(shop: &Workshop, profile: Profile) -> Done<PathBuf> {
    let mut cargo = shop.cargo();
    cargo.args(["build", "--locked", "-p", PAGE, "--target", WASM_TARGET, "--profile", name(profile)]);
    let mut flags = remapped_paths(shop);
    if profile == Profile::Release {
        cargo.args(["--features", PARTS]);
        flags.push(LINK_ARGUMENT.into());
    }
    cargo.env("RUSTFLAGS", flags.join(" "));
    shop.compile("the lab's program", "about 3 minutes the first time", &mut cargo)?;
    let folder = if profile == Profile::Dev { "debug" } else { name(profile) };
    Ok(shop.target().join(WASM_TARGET).join(folder).join(PAGE).with_extension("wasm"))
}

/// Panic messages contain source paths. These flags make them relative to the registry or workspace, so that no path of
/// this machine appears.
fn remapped_paths(shop: &Workshop) -> Vec<String> {
    let home = std::env::var_os("HOME").map(PathBuf::from);
    let cargo = std::env::var_os("CARGO_HOME").map(PathBuf::from).or(home.map(|home| home.join(".cargo")));
    let mut flags = vec![format!("--remap-path-prefix={}=.", shop.root.display())];
    flags.extend(cargo.map(|cargo| format!("--remap-path-prefix={}=cargo", cargo.display())));
    flags
}

/// Identifies the inputs of the finished files: the linked Wasm and the tools.
fn made_from(shop: &Workshop, wasm: &Path) -> Done<String> {
    let tools = shop.bin().join(tools::PAGE_TOOLS);
    let digests =
        [wasm, &tools, &shop.root.join(ARRANGE)].map(|path| read(path).map(|bytes| digest(&[bytes])));
    let [wasm, tools, arrange] = digests;
    Ok(format!(
        "Wasm {}\npage-tools {}\narrange {}\nbinaryen {} {WASM_OPT:?} {EVERY_PART:?} {FIRST_PART:?}\nesbuild {}\nbundle {} {}",
        wasm?,
        tools?,
        arrange?,
        pins::BINARYEN,
        pins::ESBUILD,
        bundle::SMALL_CHUNK,
        bundle::FROM_BUNDLE,
    ))
}

fn minify_scripts(shop: &Workshop, folder: &Path) -> Done {
    let names = names(folder)?;
    let scripts: Vec<&str> = names.iter().map(String::as_str).filter(|name| name.ends_with(".js")).collect();
    minify(shop, folder, &scripts)
}

/// Runs wasm-opt over every part, the largest first.
fn make_small(shop: &Workshop, folder: &Path) -> Done {
    tools::ensure(shop, &[Tool::Npm])?;
    println!("  making it small (about 2 minutes)");
    let mut parts: Vec<PathBuf> = names(folder)?.iter().map(|name| folder.join(name)).collect();
    parts.retain(|path| path.extension().is_some_and(|ending| ending == "wasm"));
    parts.sort_by_key(|path| size(path));
    let parts = Mutex::new(parts);
    let next = || parts.lock().ok()?.pop();
    let work = || -> Done {
        while let Some(part) = next() {
            let which = format!("wasm-opt {}", part.file_stem().unwrap_or_default().display());
            shop.quietly(&which, &mut wasm_opt(shop, &part, &EVERY_PART))?;
        }
        Ok(())
    };
    thread::scope(|scope| {
        let workers: Vec<_> = (0..AT_ONCE).map(|_| scope.spawn(work)).collect();
        workers.into_iter().try_for_each(|worker| worker.join().expect("a worker does not panic"))
    })
}

/// Makes the first part compress better. It comes after wasm-opt, because it compares the finished functions.
fn arrange(shop: &Workshop, folder: &Path) -> Done {
    let [wasm, script] = ["_bg.wasm", ".js"].map(|ending| folder.join(format!("{PAGE}{ending}")));
    shop.quietly("arrange", shop.command("node").arg(shop.root.join(ARRANGE)).arg(&wasm).arg(script))?;
    let mut reorder = shop.command("wasm-opt");
    // Without a level, wasm-opt would turn the values that its first run left on the stack into locals.
    reorder.args(["--shrink-level=2", "--optimize-level=2", "--reorder-functions-by-name"]);
    shop.quietly("wasm-opt order", reorder.arg(&wasm).arg("-o").arg(&wasm))?;
    shop.quietly("wasm-opt first part", &mut wasm_opt(shop, &wasm, &FIRST_PART))
}

/// npm's wasm-opt is itself Wasm. For a small part, Node would spend most of the time on optimising the tool.
fn wasm_opt(shop: &Workshop, part: &Path, passes: &[&str]) -> Command {
    let mut node = shop.command("node");
    node.args((size(part) < SMALL_PART).then_some("--liftoff-only"));
    node.arg(shop.npm().join("node_modules/binaryen/bin/wasm-opt"));
    node.args(WASM_OPT).args(passes).arg(part).arg("-o").arg(part);
    node
}

fn size(path: &Path) -> u64 {
    fs::metadata(path).map_or(0, |about| about.len())
}

fn stamp(folder: &Path) -> Done<String> {
    let mut contents = Vec::new();
    for name in names(folder)? {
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
fn names(folder: &Path) -> Done<Vec<String>> {
    let entries = fs::read_dir(folder).map_err(|error| Trouble::unreadable(folder, &error))?;
    let mut names: Vec<String> =
        entries.flatten().map(|entry| entry.file_name().to_string_lossy().into_owned()).collect();
    names.sort();
    Ok(names)
}

fn read(path: &Path) -> Done<Vec<u8>> {
    fs::read(path).map_err(|error| Trouble::unreadable(path, &error))
}

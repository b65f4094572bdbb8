//! Sets the linker's options, and lists the console's sample scripts and, for the tests, the style sheets.

use std::path::Path;
use std::{env, fs, io};

const SCRIPTS: &str = "../../docs/scripts";
/// Room for the deepest script that `lab-script` allows.
const STACK_BYTES: usize = 4 << 20;
/// If this variable is set, the quick build keeps the names of its functions, for stack traces and profiles.
const FUNCTION_NAMES: &str = "LAB_FUNCTION_NAMES";

fn main() -> io::Result<()> {
    if env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32") {
        println!("cargo::rustc-link-arg=-zstack-size={STACK_BYTES}");
        println!("cargo::rerun-if-env-changed={FUNCTION_NAMES}");
        if env::var_os(FUNCTION_NAMES).is_some() {
            println!("cargo::rustc-link-arg=--keep-section=name");
        }
    }
    list_samples()?;
    list_styles()
}

/// Lists the scripts folder, so that a new sample needs no registration.
fn list_samples() -> io::Result<()> {
    println!("cargo::rerun-if-changed={SCRIPTS}");
    let mut names: Vec<String> = fs::read_dir(SCRIPTS)?
        .filter_map(|entry| entry.ok()?.file_name().into_string().ok())
        .filter(|name| name.ends_with(".ps1"))
        .collect();
    names.sort();
    let read = |name| fs::read_to_string(Path::new(SCRIPTS).join(name));
    let texts = names.iter().map(read).collect::<io::Result<Vec<String>>>()?;
    let out = env::var_os("OUT_DIR").expect("cargo names a folder");
    fs::write(Path::new(&out).join("sample_names.rs"), format!("{names:?}"))?;
    fs::write(Path::new(&out).join("sample_texts.rs"), format!("{texts:?}"))
}

/// Writes an expression that joins the style sheets in the page's order. It names the files instead of copying them,
/// so that an edited rule does not rebuild the page.
fn list_styles() -> io::Result<()> {
    let www = Path::new("../../www").canonicalize()?;
    let mut files = vec![www.join("style.css")];
    for list in
        ["lab.css", "later.css", "panels.css", "figures.css", "console.css"].map(|name| www.join(name))
    {
        println!("cargo::rerun-if-changed={}", list.display());
        let text = fs::read_to_string(list)?;
        files.extend(
            text.lines().filter_map(|line| Some(www.join(line.strip_prefix("@import ")?.split('"').nth(1)?))),
        );
    }
    let includes: Vec<String> = files.iter().map(|file| format!("include_str!({file:?})")).collect();
    let out = env::var_os("OUT_DIR").expect("cargo names a folder");
    fs::write(Path::new(&out).join("styles.rs"), format!("concat!({})", includes.join(",")))
}

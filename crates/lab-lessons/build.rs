//! Puts the files of `course/` into the program, in the order of their numbers, and those of `earlier/` too.

use std::path::{Path, PathBuf};
use std::{env, fs};

fn main() {
    let folder = |name| PathBuf::from(env::var_os(name).expect("cargo sets it"));
    for name in ["course", "earlier"] {
        println!("cargo::rerun-if-changed={name}");
        let mut rows = rows(&folder("CARGO_MANIFEST_DIR").join(name), "");
        rows.sort();
        fs::write(folder("OUT_DIR").join(format!("{name}.rs")), format!("&[{}]", rows.concat()))
            .expect("the output folder can be written");
    }
}

/// The name and the text of each lesson in a folder and below it, as Rust. A name begins with the `prefix` of its folder.
fn rows(folder: &Path, prefix: &str) -> Vec<String> {
    let mut all = Vec::new();
    for file in fs::read_dir(folder).expect("the folder is there").flatten() {
        let (name, path) = (format!("{prefix}{}", file.file_name().display()), file.path());
        if path.is_dir() {
            all.extend(rows(&path, &format!("{name}/")));
        } else if name.ends_with(".lesson.md") {
            all.push(format!("({name:?}, include_str!({path:?})),"));
        }
    }
    all
}

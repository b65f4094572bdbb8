//! Puts the files of `course/` into the program, in the order of their numbers.

use std::path::PathBuf;
use std::{env, fs};

fn main() {
    let folder = |name| PathBuf::from(env::var_os(name).expect("cargo sets it"));
    println!("cargo::rerun-if-changed=course");
    let files = fs::read_dir(folder("CARGO_MANIFEST_DIR").join("course")).expect("the course is there");
    let mut rows: Vec<String> = files
        .flatten()
        .map(|file| (file.file_name().to_string_lossy().into_owned(), file.path()))
        .filter(|(name, _)| name.ends_with(".lesson.md"))
        .map(|(name, path)| format!("({name:?}, include_str!({path:?})),"))
        .collect();
    rows.sort();
    fs::write(folder("OUT_DIR").join("course.rs"), format!("&[{}]", rows.concat()))
        .expect("the output folder can be written");
}

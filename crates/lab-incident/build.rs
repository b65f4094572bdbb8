//! Puts the files of `causes/` and `symptoms/` into the program, in the order of their names.

use std::path::PathBuf;
use std::{env, fs};

fn main() {
    let folder = |name| PathBuf::from(env::var_os(name).expect("cargo sets it"));
    for name in ["causes", "symptoms"] {
        println!("cargo::rerun-if-changed={name}");
        let files =
            fs::read_dir(folder("CARGO_MANIFEST_DIR").join(name)).expect("the folder is there").flatten();
        let files = files.filter(|file| file.path().extension().is_some_and(|it| it == "md"));
        let mut rows: Vec<String> =
            files.map(|file| format!("({:?}, include_str!({:?})),", file.file_name(), file.path())).collect();
        rows.sort();
        fs::write(folder("OUT_DIR").join(format!("{name}.rs")), format!("&[{}]", rows.concat()))
            .expect("the output folder can be written");
    }
}

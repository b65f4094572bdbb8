//! `tools/licences.mjs` on a small workspace whose command line has one dependency, on native targets only.

use std::fs;
use std::path::Path;
use std::process::Command;

const WITH_FILE: (&str, &str) = ("LICENSE", "The text of the guest");
const WITHOUT_FILE: (&str, &str) = ("README.md", "");

fn manifest(name: &str, rest: &str) -> String {
    format!("[package]\nname = '{name}'\nversion = '1.0.0'\nedition = '2024'\n{rest}\n")
}

/// The list if the dependency has this licence and this file, or else what the script says.
fn generate_licence_list(test: &str, licence: &str, (file, text): (&str, &str)) -> Result<String, String> {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("licences-{test}"));
    fs::remove_dir_all(&folder).ok();
    let native = "[target.'cfg(not(target_arch = \"wasm32\"))'.dependencies]\nguest.path = '../../guest'";
    for (path, text) in [
        ("guest/Cargo.toml", manifest("guest", &format!("license = '{licence}'\n[workspace]")).as_str()),
        ("guest/src/lib.rs", ""),
        (&format!("guest/{file}"), text),
        ("lab/Cargo.toml", "[workspace]\nresolver = '3'\nmembers = ['cli', 'web']"),
        ("lab/cli/Cargo.toml", &manifest("lab-cli", native)),
        ("lab/cli/src/lib.rs", ""),
        ("lab/web/Cargo.toml", &manifest("lab-web", "[features]\nparts = []")),
        ("lab/web/src/lib.rs", ""),
        ("lab/.cargo/deny.toml", "[licenses]\nallow = [\n  \"MIT\", # not \"Zlib\"\n  \"Apache-2.0\",\n]"),
        ("lab/.tools/npm/node_modules/esbuild/LICENSE.md", "The text of esbuild"),
        ("lab/.tools/npm/node_modules/minisearch/LICENSE.txt", "The text of MiniSearch"),
        ("lab/www/fonts/OFL.txt", "The text of the fonts"),
        ("lab/LICENSE-MIT", "The MIT text"),
        ("lab/LICENSE-APACHE", "The Apache text"),
    ] {
        let path = folder.join(path);
        fs::create_dir_all(path.parent().expect("it lies in a folder")).expect("the folder can be made");
        fs::write(path, text).expect("the file can be written");
    }
    let lab = folder.join("lab");
    let run = |program: &str, arguments: [&str; 2]| {
        let output = Command::new(program).args(arguments).current_dir(&lab).output().expect("it is on PATH");
        if output.status.success() {
            Ok(())
        } else {
            Err(String::from_utf8_lossy(&output.stderr).into_owned())
        }
    };
    run("cargo", ["generate-lockfile", "--offline"]).expect("the workspace is valid");
    run("node", [concat!(env!("CARGO_MANIFEST_DIR"), "/tools/licences.mjs"), "."])?;
    Ok(fs::read_to_string(lab.join("LICENSES.txt")).expect("the script has written it"))
}

#[test]
fn a_native_dependency_is_listed_if_the_policy_allows_its_licence() {
    let licence = "(Zlib / MIT) AND Apache-2.0 OR MPL-2.0";
    let list = generate_licence_list("allowed", licence, WITH_FILE).unwrap();
    assert!(list.contains(&format!("\nguest 1.0.0: {licence}\n")), "{list}");
    for user in ["guest:\n\nThe text of the guest", "the fonts:\n\nThe text of the fonts"] {
        assert!(list.contains(&format!("For {user}\n")), "{list}");
    }
}

#[test]
fn a_licence_that_the_policy_does_not_allow_fails_the_build() {
    for licence in ["Zlib", "(MIT OR Apache-2.0) AND MPL-2.0"] {
        let said = generate_licence_list("refused", licence, WITH_FILE).unwrap_err();
        assert!(said.contains(&format!("does not allow its licence ({licence})")), "{said}");
    }
}

#[test]
fn missing_licence_text_is_taken_from_a_fallback_or_fails_the_build() {
    let apache = generate_licence_list("text", "MIT OR Apache-2.0", WITHOUT_FILE).unwrap();
    assert!(apache.contains(", guest:\n\nThe Apache text\n"), "{apache}");
    let header =
        generate_licence_list("text", "MIT", ("src/lib.rs", "/*\n * Copyright the guest\n */\n")).unwrap();
    assert!(header.contains("For guest:\n\nCopyright the guest\n"), "{header}");
    let said = generate_licence_list("text", "MIT", WITHOUT_FILE).unwrap_err();
    assert!(said.contains("guest is shipped, but it has no licence text"), "{said}");
}

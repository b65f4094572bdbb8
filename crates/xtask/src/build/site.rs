//! The site around the program: a copy of `www/`, and `index.html` with the names of this build's files.
//!
//! `index.html` and `Trunk.toml` are written for Trunk, so that `trunk serve` works too. This module implements the few
//! Trunk features that they use, because Trunk takes longer to build than the lab.

use std::fs;
use std::io;
use std::path::Path;

use xtask::first_visit::OPENINGS;

use super::program::{Program, digest};
use super::{Profile, esbuild, manual, minify};
use crate::error::{Error, Result};
use crate::workspace::Workspace;

/// Marks the tags of `index.html` that the build replaces with its files.
const MARK: &str = "data-trunk";
const BOOT_SCRIPT: &str = "boot.js";
/// In `www/`. They import the styles that lie beside the page's code.
const STYLE_SHEETS: [&str; 6] =
    ["style.css", "lab.css", "later.css", "panels.css", "figures.css", "console.css"];

/// Writes the whole site, then replaces the previous one with it.
pub(super) fn write(workspace: &Workspace, program: &Program, profile: Profile) -> Result {
    let folder = &profile.folder(workspace);
    let new = folder.with_extension("new");
    let template = read(&workspace.root.join("index.html"))?;
    let settings = read(&workspace.root.join("Trunk.toml"))?;
    fs::remove_dir_all(&new).ok();
    let unwritable = |error: io::Error| Error::unwritable(&new, &error);
    let program_folder = format!("lab-{}", program.stamp);
    copy(&program.folder, &new.join(&program_folder)).map_err(unwritable)?;
    let mut page = String::new();
    for line in template.lines().filter(|line| !is_comment(line)) {
        match line.contains(MARK).then(|| attribute(line, "rel")).flatten() {
            None => page.push_str(line),
            Some("copy-dir") => {
                copy(&workspace.root.join(required_href(line)?), &new).map_err(unwritable)?;
                continue;
            }
            Some("rust") => page.push_str(&program_tags(program, &program_folder, &settings)?),
            Some(other) => return Err(unsupported_tag_error(&format!("rel=\"{other}\""))),
        }
        page.push('\n');
    }
    write_generated(workspace, &new)?;
    if profile == Profile::Release {
        page = with_openings(workspace, &page, &new, &program_folder)?;
        minify(workspace, &new, &[BOOT_SCRIPT])?;
        for name in STYLE_SHEETS.into_iter().chain([BOOT_SCRIPT]) {
            page = page.replace(&format!("\"./{name}\""), &format!("\"./{}\"", hashed_copy(&new, name)?));
        }
    }
    fs::write(new.join("index.html"), page).map_err(unwritable)?;
    let version = format!("Wolfpack {}, build {}\n", env!("CARGO_PKG_VERSION"), program.stamp);
    fs::write(new.join("version.txt"), version).map_err(unwritable)?;
    if profile == Profile::Release {
        finish_release(workspace, &new, folder)?;
    }
    fs::remove_dir_all(folder).ok();
    fs::rename(&new, folder).map_err(|error| Error::unwritable(folder, &error))
}

/// Writes the files that are not copies of those in `www/`.
pub(super) fn write_generated(workspace: &Workspace, site: &Path) -> Result {
    manual::write(&workspace.root, site)?;
    let mut bundler = esbuild(workspace)?;
    bundler.current_dir(workspace.root.join("docs/theme")).args([manual::SCRIPT, "--bundle"]);
    workspace.run_quietly("esbuild", bundler.arg(format!("--outdir={}", site.join("docs").display())))?;
    write_styles(workspace, site)
}

pub(super) fn write_styles(workspace: &Workspace, site: &Path) -> Result {
    let mut esbuild = esbuild(workspace)?;
    esbuild.current_dir(workspace.root.join("www")).args(STYLE_SHEETS);
    esbuild.args(["--bundle", "--external:*.woff2", &format!("--outdir={}", site.display())]);
    workspace.run_quietly("esbuild", &mut esbuild)
}

/// Writes the openings of the course's lessons, and tells the page where they are. The quick build has none: it is
/// one piece, so the interpreter is there from the start.
fn with_openings(workspace: &Workspace, page: &str, site: &Path, program: &str) -> Result<String> {
    let folder = site.join(program);
    workspace
        .run_quietly("openings", workspace.script("openings").arg(&folder).arg(folder.join(OPENINGS)))?;
    Ok(page.replace(" data-js=", &format!(" data-openings=\"./{program}/{OPENINGS}/\" data-js=")))
}

/// Adds what only the published site needs.
fn finish_release(workspace: &Workspace, site: &Path, before: &Path) -> Result {
    for tool in ["licences", "one-file", "compress"] {
        workspace.run_quietly(tool, workspace.script(tool).args([site, before]))?;
    }
    Ok(())
}

fn is_comment(line: &str) -> bool {
    line.starts_with("<!--") && line.ends_with("-->")
}

/// Copies a file to a name with a hash of its content, so that no cache serves an old file to a new page. The plain
/// name stays for the guide, and for tabs that still run the first release.
fn hashed_copy(site: &Path, name: &str) -> Result<String> {
    let text = read(&site.join(name))?;
    let hashed = name.replace('.', &format!("-{}.", digest(&[text.clone().into_bytes()])));
    fs::write(site.join(&hashed), text).map_err(|error| Error::unwritable(site, &error))?;
    Ok(hashed)
}

/// The tags request the startup files at once. They also list the other files, for the service worker to cache.
fn program_tags(program: &Program, folder: &str, settings: &str) -> Result<String> {
    let address = |name: &str| format!("./{folder}/{name}");
    let (script, first) = (program.script(), program.first());
    let mut tags = vec![
        format!("<link rel=\"modulepreload\" href=\"{}\">", address(&script)),
        format!(
            "<link rel=\"preload\" href=\"{}\" as=\"fetch\" type=\"application/wasm\" crossorigin>",
            address(&first)
        ),
    ];
    tags.extend(program.others()?.iter().map(|name| match name.ends_with(".js") {
        true => format!("<link rel=\"modulepreload\" href=\"{}\">", address(name)),
        false => format!("<meta name=\"later\" data-later=\"{}\">", address(name)),
    }));
    tags.push(boot_tag(settings, &format!("{folder}/{script}"), &format!("{folder}/{first}"))?);
    Ok(tags.join("\n"))
}

/// The tag that starts the program, as Trunk is told to write it.
fn boot_tag(settings: &str, script: &str, wasm: &str) -> Result<String> {
    let pattern =
        settings.lines().find_map(|line| line.strip_prefix("pattern_script = '")?.strip_suffix('\''));
    let pattern = pattern.ok_or_else(|| unsupported_tag_error("no pattern_script in Trunk.toml"))?;
    Ok(pattern.replace("{base}", "./").replace("{js}", script).replace("{wasm}", wasm))
}

fn required_href(tag: &str) -> Result<&str> {
    attribute(tag, "href").ok_or_else(|| unsupported_tag_error("a tag without href"))
}

fn attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    let (_, rest) = tag.split_once(&format!(" {name}=\""))?;
    Some(rest.split_once('"')?.0)
}

fn unsupported_tag_error(what: &str) -> Error {
    Error::new(
        "index.html",
        format!("{what} cannot be bundled"),
        "Use a form that crates/xtask/src/build/site.rs knows, or teach it this one",
    )
}

pub(crate) fn copy(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let (path, target) = (entry.path(), to.join(entry.file_name()));
        if path.is_dir() {
            copy(&path, &target)?;
        } else {
            fs::copy(&path, &target)?;
        }
    }
    Ok(())
}

pub(super) fn read(path: &Path) -> Result<String> {
    fs::read_to_string(path).map_err(|error| Error::unreadable(path, &error))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn attributes_are_read_by_their_whole_name() {
        let tag = r#"<link data-trunk rel="copy-dir" data-href="x" href="www">"#;
        assert_eq!(attribute(tag, "href"), Some("www"));
        assert_eq!(attribute(tag, "rel"), Some("copy-dir"));
        assert_eq!(attribute(tag, "type"), None);
    }

    #[test]
    fn boot_script_tag_is_generated_from_trunk_toml() {
        let settings = include_str!("../../../../Trunk.toml");
        let tag = boot_tag(settings, "lab-1/a.js", "lab-1/a_bg.wasm").unwrap();
        assert!(tag.contains("src=\"./boot.js\""), "{tag}");
        assert!(tag.contains("data-js=\"./lab-1/a.js\" data-wasm=\"./lab-1/a_bg.wasm\""), "{tag}");
        assert!(boot_tag("", "", "").is_err());
    }
}

//! The settings that `docs/how-to/host.md` prints, on real servers: `cargo xtask test servers`.

mod server;

use std::fs;

use lab_tests::browser::{Setup, Site, Tab, in_browser_with};
use serde_json::json;

use crate::helpers::wait_for_parts;
use server::{Folder, OWN_HEADERS, Server, files, program};

const PAGE: &str = include_str!("../../../docs/how-to/host.md");
const SECOND_VISIT_BYTES: u64 = 50_000;
/// Plain http never has it.
const OFFLINE: &str = "Offline use";

const HEADERS_OF_EACH: &str = "return Promise.all(arguments[0].map(async (file) => {
    const response = await fetch(file);
    await response.arrayBuffer();
    return { status: response.status, ...Object.fromEntries(response.headers) };
}))";

/// The page's code block in this language.
fn documented_config(language: &str) -> &'static str {
    let block = PAGE.split_once(&format!("```{language}\n")).and_then(|(_, rest)| rest.split_once("```"));
    block.expect("the page has lines for this server").0
}

/// The type that the page's table gives a file. It gives none to files that no browser requests.
fn documented_type(file: &str) -> Option<&'static str> {
    let ending = format!("`.{}`", file.rsplit_once('.')?.1);
    PAGE.lines().find(|line| line.starts_with("| `.") && line.contains(&ending))?.rsplit('`').nth(1)
}

fn visit(server: Server, test: impl FnOnce(&Tab, &Server)) {
    // The usual check for errors takes any server but the tab's own for a stranger.
    in_browser_with(Setup { visits: false, logs_errors: true, ..Setup::default() }, |tab| test(tab, &server));
}

fn open_lab(tab: &Tab, server: &Server) {
    tab.visit("about:blank");
    tab.visit(&format!("{}?hints=off#free", server.address()));
    tab.wait_for_lab();
    wait_for_parts(tab);
    assert!(tab.address().contains("/wolfpack/?hints=off#"), "{}", tab.address());
}

/// Also fills the browser's cache, so that the second visit does not depend on how far the first one came.
fn assert_files_arrive_as_documented(tab: &Tab) {
    let mut names = files(&Site::folder());
    // The one-file lab is a download, whose content is compressed already.
    names.retain(|name| documented_type(name).is_some() && name != "wolfpack.html");
    let answers = tab.script(HEADERS_OF_EACH, &[json!(names)]);
    for (index, name) in names.iter().enumerate() {
        let header = |header: &str| answers[index][header.to_lowercase()].as_str();
        assert_eq!(answers[index]["status"], 200, "{name}");
        assert_eq!(header("Content-Type"), documented_type(name), "{name}");
        assert_eq!(header("Cache-Control"), Some("no-cache"), "{name}");
        // Apache leaves a very short file as it is.
        let is_short = fs::metadata(Site::folder().join(name)).is_ok_and(|file| file.len() < 200);
        if Site::folder().join(format!("{name}.gz")).exists() && !is_short {
            assert_eq!(header("Content-Encoding"), Some("gzip"), "{name}");
        }
        OWN_HEADERS.iter().for_each(|(own, value)| assert_eq!(header(own), Some(*value), "{name}"));
    }
}

#[allow(clippy::print_stdout)]
fn bytes_of_next_visit(tab: &Tab, server: &Server) -> u64 {
    let before = server.bytes_sent();
    open_lab(tab, server);
    let bytes = server.bytes_sent() - before;
    println!("The second visit took {bytes} bytes.");
    bytes
}

/// The names of the checks that are not OK.
fn failed_checks(tab: &Tab, server: &Server) -> Vec<String> {
    tab.visit(&format!("{}/check.html", server.address()));
    tab.wait_for_text("The lab can run here.");
    let failed = "return [...document.querySelectorAll('#checks tr:not(:has(.OK))')].map((row) => row.cells[0].innerText)";
    serde_json::from_value(tab.script(failed, &[])).expect("it is a list of names")
}

fn assert_all_is_well(tab: &Tab, server: &Server) {
    open_lab(tab, server);
    assert_files_arrive_as_documented(tab);
    assert!((1..SECOND_VISIT_BYTES).contains(&bytes_of_next_visit(tab, server)));
    assert_eq!(failed_checks(tab, server), [OFFLINE]);
}

#[test]
#[ignore = "needs nginx: cargo xtask test servers"]
fn documented_nginx_configuration_works() {
    visit(Server::nginx(documented_config("nginx")), assert_all_is_well);
}

#[test]
#[ignore = "needs Apache: cargo xtask test servers"]
fn documented_apache_configuration_works_in_both_locations() {
    visit(Server::apache(documented_config("apache"), ""), assert_all_is_well);
    visit(Server::apache("", documented_config("apache")), assert_all_is_well);
}

#[test]
#[ignore = "needs Apache: cargo xtask test servers"]
fn check_page_detects_a_server_without_caching() {
    visit(Server::apache("", &documented_config("apache").replace("FileETag None", "")), |tab, server| {
        open_lab(tab, server);
        assert!(bytes_of_next_visit(tab, server) > 10 * SECOND_VISIT_BYTES);
        assert_eq!(failed_checks(tab, server), ["Second visit", OFFLINE]);
    });
}

#[test]
#[ignore = "needs nginx: cargo xtask test servers"]
fn check_page_detects_uncompressed_wasm_and_a_missing_slash_redirect() {
    visit(Server::nginx(""), |tab, server| {
        assert_eq!(failed_checks(tab, server), ["Compression", "Address without the last slash", OFFLINE]);
        tab.visit(&server.address());
        tab.wait_for_text("end with a slash");
        // The style sheet is missing too.
        tab.wait_for_script(
            "document.getElementById('no-script').getBoundingClientRect().bottom < innerHeight",
        );
    });
}

/// Jekyll itself ignores `.nojekyll`, so this is what happens to a lab inside a larger site on GitHub Pages.
#[test]
#[ignore = "needs Jekyll: cargo xtask test servers"]
fn a_jekyll_build_leaves_the_site_unchanged() {
    let folder = Folder::with_site();
    let mut jekyll = program("jekyll");
    jekyll.current_dir(&folder.0).args([
        "build",
        "--quiet",
        "--safe",
        "--source",
        "www",
        "--destination",
        "built",
    ]);
    assert!(jekyll.status().expect("`cargo xtask test servers` has found it").success());
    let (before, after) = (Site::folder(), folder.0.join("built/wolfpack"));
    let mut names = files(&before);
    assert_eq!(names.remove(0), ".nojekyll");
    assert_eq!(files(&after), names);
    for name in names {
        assert!(fs::read(before.join(&name)).ok() == fs::read(after.join(&name)).ok(), "{name} has changed");
    }
}

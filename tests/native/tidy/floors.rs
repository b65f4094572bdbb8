//! In lab-web, imports point down, and a feature never imports another one.

use super::source::{Source, rust_files};

const SOURCE: &str = "crates/lab-web/src/";
/// From the bottom.
const FLOORS: [&str; 5] = ["platform", "widget", "state", "features", "app"];

#[test]
fn web_modules_import_only_from_lower_layers() {
    let is_root = |file: &&Source| matches!(&file.path[SOURCE.len()..], "lib.rs" | "main.rs");
    let files = rust_files(SOURCE);
    let wrong: Vec<String> = files
        .iter()
        .filter(|file| !is_root(file))
        .flat_map(|file| wrong_imports(file).into_iter().map(|path| format!("{}: {path}", file.path)))
        .collect();
    assert!(wrong.is_empty(), "move what they need down, or let `app` pass it in: {wrong:#?}");
}

#[test]
fn import_from_a_higher_or_sibling_layer_is_detected_in_any_syntax() {
    let cases: [(&str, &str, &[&str]); 11] = [
        ("state/lab.rs", "use crate::{platform::dom, widget::{button::Button, icon}};", &[]),
        ("app/panels.rs", "use crate::features::{cloud, tree};", &[]),
        ("features/tree/view.rs", "use super::{model, Row}; // not crate::app", &[]),
        ("features/tree/mod.rs", "mod tests {\n    use super::*;\n}", &[]),
        ("widget/chart.rs", "use crate::state::lab::Lab;", &["state::lab::Lab"]),
        (
            "state/ui.rs",
            "use crate::{\n    platform::dom,\n    app::{self, parts},\n};",
            &["app", "app::parts"],
        ),
        ("platform/dom.rs", "fn f() { crate::widget::icon::mark() }", &["widget::icon::mark"]),
        ("features/tree/view.rs", "use super::super::cloud::Cloud;", &["features::cloud::Cloud"]),
        ("features/tree/mod.rs", "mod tests {\n}\nuse super::cloud as sky;", &["features::cloud"]),
        ("features/tree/mod.rs", "use crate::features; use crate::*;", &["features", "*"]),
        ("loose.rs", "", &["loose is on no floor"]),
    ];
    for (path, text, wrong) in cases {
        assert_eq!(wrong_imports(&Source { path: format!("{SOURCE}{path}"), text: text.into() }), wrong);
    }
}

fn wrong_imports(file: &Source) -> Vec<String> {
    let module = file.path[SOURCE.len()..].trim_end_matches(".rs").trim_end_matches("/mod");
    let module: Vec<&str> = module.split('/').collect();
    let floor = |path: &[&str]| FLOORS.iter().position(|floor| path.first() == Some(floor));
    let Some(own) = floor(&module) else { return vec![format!("{} is on no floor", module[0])] };
    let is_allowed = |path: &[&str]| match floor(path) {
        Some(other) if other == own && FLOORS[own] == "features" => path.get(1) == module.get(1),
        Some(other) => other <= own,
        None => false,
    };
    let code: Vec<&str> = file.code().map(|(_, line)| line).collect();
    let paths = local_paths(&tokens(&code.join("\n")), module.clone()).into_iter().filter_map(|path| {
        let path: Vec<&str> = path.iter().map(String::as_str).collect();
        (!is_allowed(&path)).then(|| path.join("::"))
    });
    paths.collect()
}

/// Words and punctuation marks.
fn tokens(code: &str) -> Vec<&str> {
    let is_word = |letter: char| letter.is_alphanumeric() || letter == '_';
    let pieces = code.split_inclusive(|letter| !is_word(letter));
    let tokens = pieces
        .flat_map(|piece| <[&str; 2]>::from(piece.split_at(piece.find(|it| !is_word(it)).unwrap_or(0))));
    tokens.filter(|token| !token.trim().is_empty()).collect()
}

/// Every path that starts with `crate` or `super`, written out from the crate's root.
fn local_paths<'a>(mut tokens: &[&'a str], mut module: Vec<&'a str>) -> Vec<Vec<String>> {
    let mut paths = Vec::new();
    // For each open brace, whether it is that of an inline module.
    let mut braces = Vec::new();
    while let [first, rest @ ..] = tokens {
        match (*first, rest) {
            ("crate" | "super", [":", ":", ..]) => {
                tokens = read_tree(tokens, module.clone(), &mut paths);
                continue;
            }
            ("mod", [name, "{", ..]) => {
                module.push(name);
                braces.push(true);
                tokens = &rest[2..];
                continue;
            }
            ("{", _) => braces.push(false),
            ("}", _) if braces.pop() == Some(true) => _ = module.pop(),
            _ => (),
        }
        tokens = rest;
    }
    paths
}

/// Reads a path with its groups, and returns the tokens after it.
fn read_tree<'a, 't>(
    tokens: &'t [&'a str],
    mut path: Vec<&'a str>,
    paths: &mut Vec<Vec<String>>,
) -> &'t [&'a str] {
    let [first, rest @ ..] = tokens else { return tokens };
    match *first {
        "{" => {
            let mut rest = rest;
            loop {
                rest = match rest {
                    [] => return rest,
                    ["}", after @ ..] => return after,
                    [",", after @ ..] | ["as", _, after @ ..] => after,
                    _ => read_tree(rest, path.clone(), paths),
                };
            }
        }
        "crate" => path.clear(),
        "super" => _ = path.pop(),
        "self" => (),
        name => path.push(name),
    }
    if let [":", ":", after @ ..] = rest {
        return read_tree(after, path, paths);
    }
    paths.push(path.into_iter().map(str::to_owned).collect());
    rest
}

//! The part of XPath that scripts use: steps by name, and conditions such as `[2]` and `[@Name='x']`.

use super::tree::{Kind, Tree};
use crate::dotnet::{Outcome, failure};
use crate::error::{Ends, ErrorRecord};
use crate::meter::Meter;

/// The most conditions in a path, which makes recursion over them safe.
const MAX_CONDITIONS: usize = 12;

/// The nodes that a path selects from the node at `from`, in the order of the document.
pub(super) fn select(tree: &Tree, from: usize, path: &str, meter: &mut Meter) -> Outcome<Vec<usize>> {
    let path = path.trim();
    meter.charge(1 + path.len() as u64)?;
    if path.is_empty() || path.matches('[').count() > MAX_CONDITIONS {
        return Err(unsupported_path_error(path));
    }
    let (mut nodes, steps) = path.strip_prefix('/').map_or((vec![from], path), |steps| (vec![0], steps));
    for step in split(steps, '/') {
        let mut is_selected = std::collections::BTreeSet::new();
        for at in nodes {
            is_selected.extend(apply_step(tree, at, step, meter)?);
        }
        nodes = is_selected.into_iter().collect();
    }
    Ok(nodes)
}

fn apply_step(tree: &Tree, from: usize, step: &str, meter: &mut Meter) -> Outcome<Vec<usize>> {
    let parts = split(step, '[');
    let (test, node) = (parts[0].trim_start_matches("child::"), &tree.nodes[from]);
    meter.charge((node.end - from + step.len()) as u64)?;
    let (kind, name) = test.strip_prefix('@').map_or((Kind::Element, test), |name| (Kind::Attribute, name));
    let is_name = !name.contains("::") && name.chars().all(|c| c.is_alphanumeric() || "_-.:".contains(c));
    let children = |fits: &dyn Fn(Kind, &str) -> bool| -> Vec<usize> {
        tree.children(from).filter(|at| fits(tree.nodes[*at].kind, &tree.nodes[*at].name)).collect()
    };
    let mut nodes = match test {
        // The empty step in `//`.
        "" if step.is_empty() => (from..node.end).collect(),
        "." => vec![from],
        ".." => Vec::from_iter((from > 0).then_some(node.parent)),
        "node()" => children(&|found, _| found != Kind::Attribute),
        "text()" => children(&|found, _| found == Kind::Text),
        _ if name == "*" => children(&|found, _| found == kind),
        _ if is_name && name.contains(':') && !name.starts_with("xml:") => {
            let message = "Namespace Manager or XsltContext needed. This query has a prefix, variable, or user-defined function.";
            return Err(failure("System.Xml.XPath.XPathException", message));
        }
        // A name without a prefix means no namespace, not the default one.
        _ if is_name => {
            let mut named = children(&|found, called| found == kind && name == called);
            named.retain(|at| kind == Kind::Attribute || !tree.has_default_namespace(*at));
            named
        }
        _ => return Err(unsupported_path_error(step)),
    };
    for condition in &parts[1..] {
        let (condition, mut kept) =
            (condition.strip_suffix(']').ok_or_else(|| unsupported_path_error(step))?, Vec::new());
        for (position, at) in (1_u32..).zip(nodes) {
            if condition.parse().map_or_else(
                |_| satisfies_condition(tree, at, condition, meter),
                |it: u32| Ok(it == position),
            )? {
                kept.push(at);
            }
        }
        nodes = kept;
    }
    Ok(nodes)
}

/// A condition is a path that must select something, perhaps with `='text'` after it.
fn satisfies_condition(tree: &Tree, at: usize, condition: &str, meter: &mut Meter) -> Outcome<bool> {
    let parts = split(condition, '=');
    if parts[0].ends_with(['!', '<', '>']) {
        return Err(unsupported_path_error(condition));
    }
    let selected = select(tree, at, parts[0], meter)?;
    let wanted = match parts[1..] {
        [] => return Ok(!selected.is_empty()),
        [literal] => literal.trim().split(['\'', '"']).collect(),
        _ => Vec::new(),
    };
    let ["", wanted, ""] = wanted[..] else { return Err(unsupported_path_error(condition)) };
    for at in selected {
        if tree.text(at, meter)? == wanted {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Splits at a sign that stands outside brackets and quotes.
fn split(text: &str, sign: char) -> Vec<&str> {
    let (mut depth, mut quote) = (0, None);
    let is_split = |c| {
        let is_outside = depth == 0 && quote.is_none();
        match (quote, c) {
            (None, '\'' | '"') => quote = Some(c),
            (None, _) => depth += i32::from(c == '[') - i32::from(c == ']'),
            (Some(open), _) => quote = Some(open).filter(|open| *open != c),
        }
        is_outside && c == sign
    };
    text.split(is_split).collect()
}

fn unsupported_path_error(part: &str) -> ErrorRecord {
    ErrorRecord::gap("NotModelled", format!("The lab does not support '{part}' in XPath."))
        .hint(
            "It supports names, positions and conditions such as [@Name='x']. Where-Object takes any condition.",
        )
        .ending(Ends::Statement)
}

//! The compiler keeps each part of the World to itself, as long as no function hands its state out.

use super::source::rust_files;

#[test]
fn world_modules_expose_no_mutable_references() {
    let mut found = Vec::new();
    // The functions in `parts` need a part's key.
    for file in rust_files("crates/lab-world/src").iter().filter(|file| !file.path.contains("/parts/")) {
        let code: String = file.code_without_tests().map(|(_, code)| code).collect();
        found.extend(mutable_accessors(&code).map(|name| format!("{}: {name}", file.path)));
    }
    assert!(found.is_empty(), "make these private to their part, and add a named operation: {found:#?}");
}

#[test]
fn a_mutable_result_is_distinguished_from_a_mutable_parameter() {
    let code = "pub(crate) fn lun(&mut self) -> Option<&mut Lun> {} \
                pub fn part(&mut self) -> StoragePart<'_> {} \
                pub fn halt(&mut self, why: fn(HostId) -> Event, cx: &mut Cx<'_>) {} \
                fn own(&mut self) -> &mut Lun {}";
    assert_eq!(mutable_accessors(code).collect::<Vec<_>>(), ["lun", "part"]);
}

/// The names of the functions that the whole crate can call, and that return a way to write.
fn mutable_accessors(code: &str) -> impl Iterator<Item = &str> {
    let functions = ["pub(crate) fn ", "pub fn "].into_iter().flat_map(|start| code.split(start).skip(1));
    functions.filter_map(|function| {
        let (name, rest) = function.split('{').next()?.split_once('(')?;
        let result = after_parameters(rest)?;
        let writes = ["mut ", "Part<", "Initiator<", "Hypervisor<"].iter().any(|word| result.contains(word));
        writes.then_some(name)
    })
}

/// What follows the parenthesis that closes an open list of parameters.
fn after_parameters(text: &str) -> Option<&str> {
    let mut depth = 1;
    let end = text.find(|letter| {
        depth += i32::from(letter == '(') - i32::from(letter == ')');
        depth == 0
    })?;
    Some(&text[end..])
}

//! `Add-Type`, as far as it needs no compiler.

use crate::bind::has_prefix;
use crate::cmdlet::prelude::*;
use crate::dotnet::Type;
use crate::parse::ast::Key;

/// How the names of the assemblies that come with Windows begin.
const OF_WINDOWS: [&str; 4] = ["System", "Microsoft.VisualBasic", "Presentation", "WindowsBase"];
const COMPILED: &str = "Applies to compiled code, which is reported as a gap.";

pub(super) const CMDLET: Cmdlet<Run> = Cmdlet {
    name: "Add-Type",
    synopsis: "Declares an enumeration written in C#. A Windows assembly is accepted, but adds no types.",
    signature: &[
        Param::new("TypeDefinition", Kind::Text, "One enum.").at(0),
        Param::new("AssemblyName", Kind::List(&Kind::Text), "Assemblies that come with Windows.")
            .alias(&["AN"]),
        Param::new("Language", Kind::Text, "Ignored. The code is always read as C#.").list_in_windows(),
        Param::new("Path", Kind::Any, COMPILED).alias(&["LiteralPath"]),
        Param::new("MemberDefinition", Kind::Any, COMPILED),
        Param::new("Name", Kind::Any, COMPILED),
        Param::new("Namespace", Kind::Any, COMPILED),
        Param::new("ReferencedAssemblies", Kind::Any, COMPILED),
    ],
    examples: &[Example {
        script: "Add-Type 'public enum Step { Drain = 1, Patch }'; [int][Step]::Patch",
        output: "2",
    }],
    run: Run::Now(add),
    ..BUILT_IN
};

fn add(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (assemblies, source) = (run.texts("AssemblyName"), run.word("TypeDefinition"));
    run.charge(source.len())?;
    if let Some(declared) = enumeration(&source) {
        run.machine.state.session.types.insert(Key::of(&declared.name()), declared);
    } else if assemblies.is_empty()
        || !assemblies.iter().all(|name| OF_WINDOWS.iter().any(|it| has_prefix(name, it)))
    {
        let error = ErrorRecord::gap("NotModelled", "Add-Type cannot load compiled code in the lab.");
        return Err(error
            .hint("It accepts one enum, or assemblies that come with Windows.")
            .ending(Ends::Statement));
    }
    Ok(())
}

/// Reads `public enum Name { A, B = 2 }`.
fn enumeration(source: &str) -> Option<Type> {
    let (name, body) = source.trim().strip_prefix("public enum ")?.strip_suffix('}')?.split_once('{')?;
    let is_name = |text: &str| !text.is_empty() && text.chars().all(|c| c.is_alphanumeric() || c == '_');
    let (mut words, mut number) = (Vec::new(), -1_i32);
    for member in body.split(',').map(str::trim).filter(|member| !member.is_empty()) {
        let (word, given) =
            member.split_once('=').map_or((member, None), |(word, given)| (word.trim(), Some(given)));
        number = given.map_or(number.checked_add(1), |given| given.trim().parse().ok())?;
        words.push((is_name(word).then_some(word)?.into(), number.into()));
    }
    is_name(name.trim()).then(|| Type::enumeration(name.trim(), words, false))
}

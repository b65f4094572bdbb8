//! `Get-Help`: what a cmdlet does, takes and prints.

use crate::bind::signature::Names;
use crate::cmdlet::prelude::*;
use crate::help;

pub(super) const CMDLET: Cmdlet<Run> = Cmdlet {
    name: "Get-Help",
    aliases: &["help", "man"],
    synopsis: "Shows what a cmdlet does, with its parameters and examples.",
    signature: &[
        Param::new("Name", Kind::Name(Names::COMMANDS), "A cmdlet, alias, function or script file.")
            .at(0)
            .from_pipe(Pipe::Either)
            .list_in_windows(),
        Param::new("Parameter", Kind::Text, "Only this parameter.").list_in_windows(),
        Param::new("Examples", Kind::Switch, "Only the examples."),
        Param::new("Full", Kind::Switch, "Shows all the help. This is the default.").alias(&["Detailed"]),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Get-Help Get-Help -Parameter Examples",
        output: "-Examples <Switch>\n    Only the examples.\n    By name only; optional.",
    }],
    run: Run::Now(run),
    ..BUILT_IN
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let Some(name) = run.text("Name").map(str::to_string) else {
        help::overview().into_iter().for_each(|line| run.emit(Value::from(line)));
        return Ok(());
    };
    if let Some(help) = super::comment_help::find(run, &name)? {
        run.emit(help);
        return Ok(());
    }
    let Some(cmdlet) = crate::cmdlet::find(run.machine.state.cmdlets, &name) else {
        // As on Windows, a partial name lists the matching cmdlets.
        let like = search_cmdlets(run.machine.state.cmdlets, &name);
        if like.is_empty() {
            return Err(super::commands::not_found(run, &name));
        }
        like.into_iter().for_each(|line| run.emit(Value::from(line)));
        return Ok(());
    };
    let lines = match run.text("Parameter") {
        Some(parameter) => help::parameter(crate::bind::find_param(cmdlet, parameter)?),
        None if run.flag("Examples") => help::examples(cmdlet),
        None => help::whole(cmdlet),
    };
    lines.into_iter().for_each(|line| run.emit(Value::from(line)));
    Ok(())
}

/// The name and synopsis of each cmdlet that contains the word in either.
fn search_cmdlets(cmdlets: &[&'static Cmdlet], word: &str) -> Vec<String> {
    let word = word.trim_matches('*').to_lowercase();
    let holds = |text: &str| text.to_lowercase().contains(&word);
    let by_name: Vec<_> = cmdlets.iter().filter(|cmdlet| holds(cmdlet.name)).collect();
    let by_synopsis = || cmdlets.iter().filter(|cmdlet| holds(cmdlet.synopsis)).collect();
    let found: Vec<_> = if by_name.is_empty() && word.len() > 2 { by_synopsis() } else { by_name };
    if word.is_empty() || found.is_empty() {
        return Vec::new();
    }
    let width = found.iter().map(|cmdlet| cmdlet.name.len()).max().unwrap_or(0);
    let lines = found.iter().map(|cmdlet| format!("  {:width$}  {}", cmdlet.name, cmdlet.synopsis));
    let head = format!("No cmdlet is called {word}. Similar names:");
    std::iter::once(head)
        .chain(lines)
        .chain(["For details, run Get-Help with one of these names.".to_owned()])
        .collect()
}

//! Lists the available commands.

use crate::bind::signature::Names;
use crate::cmdlet::Origin;
use crate::cmdlet::prelude::*;
use crate::format::view::{View, same, table};
use crate::value::Map;

static COMMAND: View =
    table("CommandInfo", "a command", &[same("CommandType"), same("Name"), same("Synopsis")]);
static ALIAS: View = table("AliasInfo", "an alias", &[same("CommandType"), same("Name"), same("Definition")]);

fn command_info(view: &'static View, kind: &str, name: &str) -> Object {
    Object::new(view.name).viewed(view).shown_as(name).with("CommandType", kind).with("Name", name)
}

/// Whether a text matches the wildcards of a parameter, if that was given.
fn matches_filter(run: &mut Invocation<'_>, param: &str, text: &str) -> Result<bool, ErrorRecord> {
    let pattern = run.text(param).unwrap_or("*").to_owned();
    like(text, &pattern, Case::Ignored, run.meter())
}

pub(super) const GET: Cmdlet<Run> = Cmdlet {
    name: "Get-Command",
    aliases: &["gcm"],
    synopsis: "Lists the cmdlets and functions of this console.",
    notes: &[
        "Lists only the commands that the lab models, so a list of Windows' commands is a gap. To check for a particular command, ask for it by name.",
    ],
    signature: &[
        Param::new("Name", Kind::List(&Kind::Name(Names::COMMANDS)), "Names or aliases, with wildcards.")
            .at(0)
            .from_pipe(Pipe::Either),
        Param::new("Verb", Kind::Text, "The part before the dash, with wildcards.")
            .if_empty(Empty::LeftOut)
            .list_in_windows(),
        Param::new("Noun", Kind::Text, "The part after the dash, with wildcards.")
            .if_empty(Empty::LeftOut)
            .list_in_windows(),
        Param::new("Module", Kind::Text, "The module, such as FailoverClusters or Hyper-V.")
            .if_empty(Empty::LeftOut)
            .list_in_windows(),
        Param::new("CommandType", Kind::Choice(&["Cmdlet", "Function"]), "Only this type."),
        Param::new("Syntax", Kind::Switch, "Shows only the syntax of each command."),
    ],
    input: Input::Each,
    examples: &[
        Example { script: "(Get-Command -Verb Sort).Name", output: "Sort-Object" },
        Example {
            script: "function Add-One($To) { $To + 1 }\nGet-Command Add-One, Get-Alias -Syntax",
            output: "Add-One [-To]\nGet-Alias [[-Name] <String>] [-Definition <String>] [<CommonParameters>]",
        },
    ],
    run: Run::Now(get_commands),
    ..BUILT_IN
};

fn get_commands(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (functions, cmdlets) = (run.machine.frame.scope.functions(), run.machine.state.cmdlets);
    for wanted in super::patterns(run) {
        run.charge(functions.len() + cmdlets.len())?;
        let (mut is_found, mut of_windows) = (false, 0);
        for (name, cmdlet) in functions
            .iter()
            .map(|slot| (&*slot.name, None))
            .chain(cmdlets.iter().map(|cmdlet| (cmdlet.name, Some(*cmdlet))))
        {
            let (verb, noun) = name.split_once('-').unwrap_or((name, ""));
            let (kind, module) = cmdlet
                .map_or(("Function", ""), |_| ("Cmdlet", run.machine.state.host.catalog().module_of(name)));
            let is_named = like(name, &wanted, Case::Ignored, run.meter())?
                || cmdlet.is_some_and(|cmdlet| cmdlet.is_called(&wanted));
            if is_named
                && cmdlet.is_none_or(|it| run.machine.state.host.catalog().offers(it))
                && matches_filter(run, "Verb", verb)?
                && matches_filter(run, "Noun", noun)?
                && matches_filter(run, "Module", module)?
                && matches_filter(run, "CommandType", kind)?
            {
                let code = run.machine.frame.scope.function(name).filter(|_| cmdlet.is_none());
                let parameters = parameters(run, name, cmdlet);
                run.charge(8 * parameters.entries().len())?;
                is_found = true;
                of_windows += usize::from(cmdlet.is_some_and(|it| it.origin != Origin::Lab));
                if run.flag("Syntax") {
                    let of_function = code.map(|code| super::comment_help::syntax(name, &code));
                    run.emit(cmdlet.map(crate::help::syntax).or(of_function));
                    continue;
                }
                let (synopsis, aliases) =
                    cmdlet.map(|cmdlet| (cmdlet.synopsis, cmdlet.aliases)).unwrap_or_default();
                run.emit(
                    command_info(&COMMAND, kind, name)
                        .with("Synopsis", synopsis)
                        .with("Aliases", aliases.to_vec())
                        .with("Source", module)
                        .with("Parameters", parameters)
                        .with("Definition", code.as_ref().map(|code| Value::Str(code.block.text.clone())))
                        .with("ScriptBlock", code.map(Value::Block)),
                );
            }
        }
        if of_windows > 0 && wanted.contains(['*', '?', '[']) {
            let what = "The lab lists only the commands that it models.";
            run.end_partial_list(
                of_windows,
                what,
                "Windows may have more. To check for a command, give its name.",
            );
        }
        if !is_found
            && run.text("CommandType").is_none()
            && let Some(file) = run.machine.find_script(&wanted)?
        {
            let script = command_info(&COMMAND, "ExternalScript", crate::files::path::split(&file).1);
            run.emit(run.machine.with_script_path(script.with("Synopsis", ""), &file));
        } else if !is_found && !wanted.contains(['*', '?', '[']) {
            run.write_error(not_found(run, &wanted));
        } else if !is_found && run.text("CommandType").is_none() {
            let given = ["Module", "Noun", "Verb"].iter().find_map(|it| run.text(it)).unwrap_or(&wanted);
            run.gap(
                format!("The lab has no commands for '{given}'."),
                "Get-Command lists the available commands.",
            );
        }
    }
    Ok(())
}

pub(super) fn not_found(run: &Invocation<'_>, wanted: &str) -> ErrorRecord {
    let message = format!("There is no cmdlet or alias named '{wanted}'.");
    ErrorRecord { message, ends: Ends::Nothing, ..run.machine.state.unknown_command(wanted) }
}

pub(super) const ALIASES: Cmdlet<Run> = Cmdlet {
    name: "Get-Alias",
    aliases: &["gal"],
    synopsis: "Lists aliases.",
    signature: &[
        Param::new("Name", Kind::Text, "The alias, with wildcards.").at(0).list_in_windows(),
        Param::new("Definition", Kind::Text, "The command that the alias refers to.").list_in_windows(),
    ],
    examples: &[Example { script: "(Get-Alias gcm).Definition", output: "Get-Command" }],
    run: Run::Now(aliases),
    ..BUILT_IN
};

fn aliases(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let state = &run.machine.state;
    let own =
        state.session.aliases.entries().iter().map(|(name, command)| (name.to_string(), command.to_string()));
    let built_in = state
        .cmdlets
        .iter()
        .flat_map(|cmdlet| cmdlet.aliases.iter().map(|alias| (alias.to_string(), cmdlet.name.to_owned())));
    let mut is_found = false;
    for (name, command) in own.chain(built_in).collect::<Vec<_>>() {
        run.charge(1)?;
        if matches_filter(run, "Name", &name)? && matches_filter(run, "Definition", &command)? {
            run.emit(command_info(&ALIAS, "Alias", &name).with("Definition", command));
            is_found = true;
        }
    }
    match run.text("Name").or(run.text("Definition")) {
        Some(wanted) if !is_found && !wanted.contains(['*', '?', '[']) => {
            let message = format!("There is no alias that matches '{wanted}'.");
            Err(ErrorRecord::refusal(crate::Category::ObjectNotFound, "ItemNotFoundException", message))
        }
        _ => Ok(()),
    }
}

/// The parameters of a cmdlet, or of the function of this name.
fn parameters(run: &Invocation<'_>, name: &str, cmdlet: Option<&Cmdlet>) -> Map {
    let mut map = Map::new();
    let mut add = |name: &str| map.set(name.into(), Object::custom().with("Name", name).into());
    match (cmdlet, run.machine.frame.scope.function(name)) {
        (Some(cmdlet), _) => crate::bind::all_params(cmdlet).for_each(|param| add(param.name)),
        (None, code) => {
            code.iter().flat_map(|code| &code.block.params).for_each(|param| add(&param.variable.name))
        }
    }
    map
}

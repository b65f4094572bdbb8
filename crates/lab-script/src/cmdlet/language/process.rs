//! `powershell.exe`: a script in a process of its own (facts: powershell §1).

use std::rc::Rc;

use crate::cmdlet::prelude::*;
use crate::cmdlet::{Body, Origin};
use crate::eval::errors::is_limit;
use crate::eval::file::ScriptFile;
use crate::eval::stream::{Action, Message, Sink, handle_of};
use crate::eval::{Code, Task};
use crate::transcript::{Item, Transcript, without_colours};

pub(super) const POWERSHELL: Cmdlet<Process> = Cmdlet {
    name: "powershell.exe",
    aliases: &["powershell"],
    synopsis: "Runs a -File or a -Command with its own variables, returns the output as text, and sets $LASTEXITCODE.",
    notes: &[
        "The new process shares $Error, aliases, the objects in -Args and the current host with its caller. It prompts for input even with -NonInteractive.",
        "As on Windows, the caller's -WhatIf, -Confirm and -Verbose do not apply inside it.",
    ],
    signature: &[Param::new("Arguments", Kind::Any, "The program's command-line arguments.").at(0).rest()],
    input: Input::All,
    examples: &[Example {
        script: "Set-Content Check.ps1 'param($Node) \"$Node is down\"; exit 2'\npowershell -NoProfile -File Check.ps1 -Node HV2\n$LASTEXITCODE",
        output: "HV2 is down\n2",
    }],
    origin: Origin::Program,
    ..Cmdlet::new(Process)
};

pub(super) struct Process;

impl Body for Process {
    fn start<'r>(&'r self, mut run: Invocation<'r>) -> Task<'r> {
        Box::pin(async move {
            let result = start(&mut run).await;
            run.finish(result).await
        })
    }

    fn takes_only_words(&self) -> bool {
        true
    }
}

/// How the process was given its code.
enum Given {
    File(ScriptFile),
    Text,
    /// A block with its arguments. Only this returns objects.
    Block(Vec<Value>),
}

/// Options that change nothing here: each with the length of its shortest form, and its number of values.
const IGNORED: &[(&str, usize, usize)] = &[
    ("-ep", 3, 1),
    ("-executionpolicy", 3, 1),
    ("-inputformat", 3, 1),
    ("-mta", 2, 0),
    ("-nologo", 4, 0),
    ("-noninteractive", 5, 0),
    ("-noprofile", 4, 0),
    ("-sta", 4, 0),
    ("-windowstyle", 2, 1),
];

fn is_option(word: &Value, name: &str, shortest: usize) -> bool {
    word.as_str().is_some_and(|word| word.len() >= shortest && name.starts_with(&word.to_ascii_lowercase()))
}

fn read_command_line(run: &mut Invocation<'_>) -> Result<(Rc<Code>, Given), ErrorRecord> {
    let all = Vec::from_iter(run.items("Arguments").into_iter().flat_map(Value::into_items));
    let mut words = all.as_slice();
    while let Some((.., values)) =
        IGNORED.iter().find(|it| words.first().is_some_and(|word| is_option(word, it.0, it.1)))
    {
        words = words.get(1 + values..).unwrap_or_default();
    }
    let texts = |words: &[Value]| Vec::from_iter(words.iter().map(Value::to_string));
    match &words[usize::from(words.first().is_some_and(|it| is_option(it, "-command", 2)))..] {
        [option, path, rest @ ..] if is_option(option, "-file", 2) => {
            let path = run.full_path(&path.to_string());
            Ok((run.script_file(&path)?, Given::File(ScriptFile { path, arguments: texts(rest) })))
        }
        [Value::Block(code), rest @ ..] if rest.first().is_none_or(|it| is_option(it, "-args", 2)) => {
            Ok((code.clone(), Given::Block(rest.iter().skip(1).cloned().collect())))
        }
        words @ [Value::Str(first), ..] if !first.starts_with(['-', '/']) => {
            let text = texts(words).join(" ");
            if text.contains('"') {
                let hint = "Windows removes them. Use single quotes, a block or -File.";
                run.gap("The lab keeps the double quotes in a command for powershell.exe.", hint);
            }
            Ok((run.machine.compile(&text)?, Given::Text))
        }
        _ => {
            Err(ErrorRecord::gap("NotModelled", "The lab's powershell.exe only runs a -File or a -Command.")
                .hint("It has no prompt, and no options such as -NoExit or -EncodedCommand."))
        }
    }
}

/// Reports what the lab may pass on in another way than Windows.
fn check_arguments(run: &mut Invocation<'_>, given: &Given) {
    let is_list_for_parameter = |pair: &[Value]| {
        matches!(pair, [Value::Str(name), Value::List(list)] if name.starts_with('-') && list.borrow().items.len() > 1)
            && !IGNORED.iter().any(|it| is_option(&pair[0], it.0, it.1))
    };
    if !matches!(given, Given::Block(_)) && run.items("Arguments").windows(2).any(is_list_for_parameter) {
        run.gap(
            "The lab passes the items of a list to powershell.exe as separate arguments.",
            "Put the whole command in quotes.",
        );
    }
    if !run.take_input().is_empty() {
        run.gap(
            "The lab cannot pipe input to powershell.exe.",
            "Pass a script block, and put the values after -Args.",
        );
    }
}

async fn start(run: &mut Invocation<'_>) -> Result<(), Stop> {
    run.charge(64)?;
    let exit_code = match run_process(run).await {
        Ok(code) | Err(Stop::Exit(code) | Stop::EndProcess(code)) => code,
        Err(stop) => match stop.into_error() {
            Some(error) if is_limit(&error) => return Err(error.into()),
            // What fails in another process never stops its caller.
            Some(error) => {
                run.machine.report(error.ending(Ends::Nothing), Action::Continue).await.map(|()| 1)?
            }
            None => 0,
        },
    };
    run.set_exit_code(exit_code);
    Ok(())
}

/// Returns the exit code of a process that has reached its end.
async fn run_process(run: &mut Invocation<'_>) -> Result<i64, Stop> {
    let (code, given) = read_command_line(run).map_err(|error| error.at(run.span()))?;
    check_arguments(run, &given);
    let yields_text = !run.is_printed() && !matches!(given, Given::Block(_));
    let sink = if run.is_printed() { Sink::Console } else { Sink::collector() };
    let caller = run.leave_caller()?;
    let machine = &mut *run.machine;
    let (outer, scope) = (machine.leave_process(), machine.state.new_global());
    let (failures, remote_scope) = (machine.failures, machine.remote_scope.take());
    machine.state.session.give_process_id(&scope);
    machine.frame.scope = scope.clone();
    if yields_text {
        machine.frame.capture_messages(&sink);
    }
    let result = match &given {
        Given::File(file) => machine.run_file(file, &code.block, &sink).await,
        Given::Text => machine.invoke_in(None, &code, &[], scope, &sink).await,
        Given::Block(args) => machine.invoke_in(None, &code, args, scope, &sink).await,
    };
    // A command fails with its last statement; a file does not.
    let has_failed = !machine.state.succeeded && !matches!(given, Given::File(_));
    (machine.failures, machine.remote_scope) = (failures, remote_scope);
    machine.set_process_state(outer);
    run.return_to(caller);
    let output = if yields_text { as_lines(run, sink.take()).await? } else { sink.take() };
    output.into_iter().for_each(|value| run.emit(value));
    result.map(|()| has_failed.into())
}

/// The lines that the console would show.
async fn as_lines(run: &mut Invocation<'_>, output: Vec<Value>) -> Result<Vec<Value>, Stop> {
    run.charge_shown(&output)?;
    let mut screen = Transcript::default();
    screen.set_width(run.width());
    for value in output.into_iter().filter(|it| !it.is_null()) {
        match handle_of::<Message>(&value) {
            Some(message) => message.print_on(&mut screen),
            None => screen.put(run.machine.settled(value).await?),
        }
        screen.charge(run.meter())?;
    }
    screen.end();
    Ok(screen.take().iter().flat_map(Item::lines).map(|line| without_colours(&line).into()).collect())
}

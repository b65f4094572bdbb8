//! Start-Process and Notepad, for the console's own programs and for documents.

use lab_script::files::is_document;

use super::arguments::{ARGUMENTS, not_modelled};
use super::command_prompt::find_program;
use crate::cmdlet::invocation::block_output;
use crate::cmdlet::prelude::*;
use crate::error::Ends;
use crate::value::number::to_int;

/// Runs `$b` in the folder `$d`: the words for powershell.exe if `$a` is true, and otherwise a line. It yields the exit
/// code and then the output, and shows errors if `$c` is true. A process that fails is no error of its caller, and
/// leaves `$LASTEXITCODE` alone.
const RUN: &str = r#"$before = PS\Get-Variable LASTEXITCODE -ValueOnly -ErrorAction Ignore
$global:LASTEXITCODE = 0; $lines = @(); if ($d) { PS\Push-Location $d }
$program = if ($a) { { PS\powershell.exe $b } } else { { PS\cmd.exe /c $b } }
try { $lines = @(if ($c) { & $program } else { & $program 2>$null }); $global:LASTEXITCODE } catch { 1; if ($c) { PS\Write-Host "$_" } }
if ($d) { PS\Pop-Location }; $global:LASTEXITCODE = $before; $lines"#;

const POWERSHELL: &str = "powershell.exe";

/// A program of the console, as `Start-Process` or a scheduled task starts it.
pub(super) struct Process {
    pub(super) program: &'static str,
    pub(super) arguments: String,
    /// Empty for that of its caller.
    pub(super) folder: String,
    /// Something can tell whether it has ended.
    pub(super) is_awaited: bool,
}

impl Process {
    /// Returns the exit code and the output.
    pub(super) async fn run(
        &self,
        run: &mut Invocation<'_>,
        shows_errors: bool,
    ) -> Result<(i64, Vec<Value>), ErrorRecord> {
        let (words, stays_open) = self.powershell_words();
        if stays_open && self.is_awaited {
            run.gap(
                "The lab exits powershell.exe despite -NoExit.",
                "On Windows, it runs until its window is closed.",
            );
        }
        let is_powershell = self.program == POWERSHELL;
        let line =
            if is_powershell { words.into() } else { [self.program, " ", &self.arguments].concat().into() };
        let args = [is_powershell.into(), line, shows_errors.into(), self.folder.as_str().into()];
        let result = run.run_as_method(RUN, &args).await;
        let mut output = block_output(result.map(Value::into_items))?.into_iter();
        Ok((output.next().as_ref().and_then(to_int).unwrap_or(1), output.collect()))
    }

    /// The words of its command line without `-NoExit`, and whether that was among them.
    fn powershell_words(&self) -> (Vec<String>, bool) {
        let mut words = split(&self.arguments);
        let is = |word: &str, option: &str, shortest| {
            word.len() >= shortest && option.starts_with(&word.to_lowercase())
        };
        let mut options = words.iter().take_while(|it| !is(it, "-file", 2) && !is(it, "-command", 2));
        let no_exit = options.position(|it| is(it, "-noexit", 4)).filter(|_| self.program == POWERSHELL);
        let stays_open = no_exit.map(|at| words.remove(at)).is_some();
        (words, stays_open)
    }
}

/// Splits a command line as a program of Windows does (facts: powershell §7).
fn split(line: &str) -> Vec<String> {
    let (mut words, mut word, mut is_quoted, mut slashes) = (Vec::new(), None::<String>, false, 0);
    for letter in line.chars() {
        match letter {
            ' ' | '\t' if !is_quoted => words.extend(word.take()),
            '"' => {
                let word = word.get_or_insert_default();
                word.truncate(word.len() - usize::div_ceil(slashes, 2));
                if slashes % 2 == 1 { word.push('"') } else { is_quoted = !is_quoted }
            }
            _ => word.get_or_insert_default().push(letter),
        }
        slashes = if letter == '\\' { slashes + 1 } else { 0 };
    }
    words.extend(word);
    words
}

pub(super) const START: Cmdlet = Cmdlet {
    name: "Start-Process",
    aliases: &["saps", "start"],
    synopsis: "Runs powershell.exe or another of the console's programs to completion, or offers a document for viewing or saving.",
    notes: &["With -NoExit among the arguments of powershell.exe, the console shows its output."],
    signature: &[
        Param::new("FilePath", Kind::Text, "The program or document.").at(0).required(),
        Param::new("ArgumentList", Kind::List(&Kind::Text), "The program's command-line arguments.")
            .at(1)
            .alias(&["Args"]),
        Param::new("NoNewWindow", Kind::Switch, "Shows the program's output."),
        Param::new("RedirectStandardOutput", Kind::Text, "A file for the program's output."),
        Param::new("PassThru", Kind::Switch, "Returns an object with the program's ExitCode."),
        Param::new("Wait", Kind::Switch, "Ignored, because the lab always waits."),
        Param::new("WorkingDirectory", Kind::Text, "The folder in which the program starts."),
        Param::new("Verb", Kind::Text, "RunAs or Open. Every process is elevated.")
            .not_with(&["NoNewWindow", "RedirectStandardOutput"]),
        Param::new("WindowStyle", Kind::Text, "Accepted.").list_in_windows(),
    ],
    changes: true,
    examples: &[Example { script: "(Start-Process hostname -Wait -PassThru).ExitCode", output: "0" }],
    run: Run::Waits(|run| Box::pin(start(run))),
    ..WINDOWS_CMDLET
};

async fn start(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let path = run.word("FilePath");
    let arguments = run.texts("ArgumentList").join(" ");
    let is_plain = run.text("Verb").is_none_or(|verb| ["runas", "open"].contains(&&*verb.to_lowercase()));
    let (script, target) = match find_program(&path) {
        Some("notepad.exe") if is_plain && !run.flag("PassThru") => (r"PS\notepad.exe $a", arguments),
        Some(program) if is_plain => return start_program(run, program, arguments).await,
        None if is_plain && is_document(&path) && !run.flag("PassThru") => (r"PS\Invoke-Item $a", path),
        _ => {
            let hint = "The lab starts only programs such as powershell, net and ping, and offers documents.";
            return Err(not_modelled(format!("The lab cannot start '{path}'."), hint).ending(Ends::Statement));
        }
    };
    if run.should_process(&target) {
        block_output(run.run_as_method(script, &[target.into()]).await.map(Value::into_items))?;
    }
    Ok(())
}

async fn start_program(
    run: &mut Invocation<'_>,
    program: &'static str,
    arguments: String,
) -> Result<(), ErrorRecord> {
    let (folder, is_awaited) = (working_folder(run)?, run.flag("Wait") || run.flag("PassThru"));
    if !run.should_process(&[program, " ", &arguments].concat()) {
        return Ok(());
    }
    let (process, began) = (Process { program, arguments, folder, is_awaited }, run.now());
    // The console stands in for a window that stays open.
    let is_shown = run.flag("NoNewWindow") || process.powershell_words().1;
    let (code, lines) = process.run(run, is_shown).await?;
    let file = run.value("RedirectStandardOutput").cloned();
    let script = r"if ($a) { PS\Set-Content $a $b } elseif ($c) { $b | PS\Write-Host }";
    let args = [file.into(), Value::list(lines), is_shown.into()];
    block_output(run.run_as_method(script, &args).await.map(Value::into_items))?;
    if !run.flag("Wait") && run.now() != began {
        run.gap("The lab has waited for a process, whereas Windows would have continued.", "Specify -Wait.");
    }
    if run.flag("PassThru") {
        run.emit(Object::new("Process").with("ExitCode", code).with("HasExited", true));
    }
    Ok(())
}

fn working_folder(run: &mut Invocation<'_>) -> Result<String, ErrorRecord> {
    let folder = run.word("WorkingDirectory");
    if folder.is_empty() || run.has_folder(&folder) {
        return Ok(folder);
    }
    let message = format!("The folder '{folder}' of -WorkingDirectory does not exist.");
    let error = ErrorRecord::refusal(Category::InvalidOperation, "DirectoryNotFoundException", message);
    Err(error.lacking("The lab has only the folders that scripts create.").ending(Ends::Statement))
}

pub(super) const NOTEPAD: Cmdlet = Cmdlet {
    name: "notepad.exe",
    aliases: &["notepad"],
    synopsis: "Offers a file for viewing or saving, as Invoke-Item does.",
    signature: &[ARGUMENTS],
    examples: &[Example {
        script: "Set-Content a.txt Up; notepad a.txt",
        output: "WARNING: The lab cannot start a program to open a file.",
    }],
    run: Run::Waits(|run| Box::pin(notepad(run))),
    ..PROGRAM
};

async fn notepad(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let script =
        r"if ($a -and (PS\Test-Path -LiteralPath $a -PathType Leaf)) { PS\Invoke-Item -LiteralPath $a; 1 }";
    let path = run.texts("Arguments").join(" ").replace('"', "");
    if block_output(run.run_as_method(script, &[path.into()]).await.map(Value::into_items))?.is_empty() {
        return Err(not_modelled(
            "The lab's Notepad can open only an existing file.",
            "Set-Content writes one.",
        ));
    }
    Ok(())
}

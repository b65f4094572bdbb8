//! Cmdlets that copy the console's output to a file.

use crate::cmdlet::prelude::*;
use crate::files::{exists, path};
use crate::ops::format::formatted;

const EXAMPLE: Example = Example {
    script: "$null = Start-Transcript C:\\Temp\\patch.log\nWrite-Host 'HV1 is drained'\n$null = Stop-Transcript\n(Select-String drained C:\\Temp\\patch.log).Line",
    output: "HV1 is drained\nHV1 is drained",
};

pub(super) const START: Cmdlet<Run> = Cmdlet {
    name: "Start-Transcript",
    synopsis: "Copies what the console shows to a file, until Stop-Transcript.",
    signature: &[
        Param::new("Path", Kind::Text, "The file. The default is a new one in Documents.")
            .at(0)
            .alias(&["LiteralPath"]),
        Param::new("OutputDirectory", Kind::Text, "The folder for a new file.").not_with(&["Path"]),
        Param::new("Append", Kind::Switch, "Adds to the file."),
        Param::new("NoClobber", Kind::Switch, "Refuses to replace a file.").alias(&["NoOverwrite"]),
        Param::new("Force", Kind::Switch, "Ignored, because no file is read-only."),
        Param::new("IncludeInvocationHeader", Kind::Switch, "Ignored, because commands are not copied."),
        Param::new("UseMinimalHeader", Kind::Switch, "Ignored, because the header is always short.")
            .of_powershell_7(),
    ],
    changes: true,
    examples: &[EXAMPLE],
    run: Run::Now(start),
    ..BUILT_IN
};

fn start(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (now, computer) = (timestamp(run), run.machine.state.environment("COMPUTERNAME"));
    let folder = run.text("OutputDirectory").unwrap_or(r"~\Documents");
    let new_file = || path::join(folder, &format!("PowerShell_transcript.{computer}.{now}.txt"));
    let file = run.machine.state.session.files.full(&run.text("Path").map_or_else(new_file, str::to_owned));
    if !run.should_process(&file) {
        return Ok(());
    }
    let (appends, keeps) = (run.flag("Append"), run.flag("NoClobber"));
    if let Some(entry) = run.files().find(&file).filter(|_| keeps && !appends) {
        return Err(exists(&entry));
    }
    run.machine.flush_output();
    let header = frame_with_asterisks(&format!(
        "Windows PowerShell transcript start\nStart time: {now}\nMachine: {computer}"
    ));
    // As in Windows, the folder is made if it is missing.
    run.make_folder(path::split(&file).0)?;
    run.machine.tree().write(&file, &header, appends)?;
    run.emit(format!("Transcript started, output file is {file}"));
    let file = (run.machine.tree().place(&file)?, run.files().is_elsewhere);
    let open = &mut run.machine.state.session.transcripts;
    open.retain(|other| *other != file);
    open.push(file);
    Ok(())
}

pub(super) const STOP: Cmdlet<Run> = Cmdlet {
    name: "Stop-Transcript",
    synopsis: "Ends the transcript that was started last.",
    changes: true,
    examples: &[EXAMPLE],
    run: Run::Now(stop),
    ..BUILT_IN
};

fn stop(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if !run.should_process("the transcript") {
        return Ok(());
    }
    run.machine.flush_output();
    let Some(file) = run.machine.state.session.transcripts.pop() else {
        let message = "An error occurred stopping transcription: The host is not currently transcribing.";
        return Err(ErrorRecord::mistake(Category::InvalidOperation, "InvalidOperation", message)
            .exception("System.InvalidOperationException"));
    };
    let footer =
        frame_with_asterisks(&format!("Windows PowerShell transcript end\nEnd time: {}", timestamp(run)));
    run.emit(format!("Transcript stopped, output file is {}", file.0));
    run.files().log(&file, &footer)
}

fn timestamp(run: &Invocation<'_>) -> String {
    formatted(&Value::Date(run.now()), "yyyyMMddHHmmss").unwrap_or_default()
}

fn frame_with_asterisks(text: &str) -> String {
    format!("**********************\n{text}\n**********************\n")
}

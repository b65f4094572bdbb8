//! Small programs of Windows that scripts call around their work.

use std::rc::Rc;

use lab_script::eval::Code;

use super::arguments::{ARGUMENTS, not_modelled};
use super::program::{entered_host, exit_code};
use crate::cmdlet::computer_names::computer;
use crate::cmdlet::invocation::block_output;
use crate::cmdlet::own_host::note_own_shutdown;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::reach::check_network;
use crate::host::Lab;

pub(super) const CHCP: Cmdlet = Cmdlet {
    name: "chcp.com",
    aliases: &["chcp"],
    synopsis: "Shows or sets the code page. The console's text stays Unicode.",
    signature: &[ARGUMENTS],
    examples: &[Example { script: "chcp 65001", output: "Active code page: 65001" }],
    run: Run::Now(|run| {
        let result = chcp(run);
        exit_code(run, result)
    }),
    ..PROGRAM
};

fn chcp(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let given = run.texts("Arguments").join(" ");
    match given.parse() {
        Ok(page @ (437 | 850 | 852 | 866 | 1250..=1258 | 65001)) => run.outside_mut::<Lab>().code_page = page,
        _ if given.is_empty() => (),
        _ => return Err(not_modelled(format!("The lab has no code page {given}."), "Try chcp 65001.")),
    }
    run.emit(format!("Active code page: {}", run.lab().code_page));
    Ok(())
}

pub(super) const WHOAMI: Cmdlet = Cmdlet {
    name: "whoami.exe",
    aliases: &["whoami"],
    synopsis: "Shows the current user, who is the domain administrator.",
    signature: &[ARGUMENTS],
    examples: &[Example { script: "whoami", output: "lab\\administrator" }],
    run: Run::Now(whoami),
    ..PROGRAM
};

fn whoami(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let variable =
        |name| lab_script::Computer::environment(run.lab(), name).unwrap_or_default().to_lowercase();
    let name = match run.texts("Arguments").concat().to_lowercase().as_str() {
        "" => variable("USERDOMAIN") + r"\administrator",
        "/groups" => return groups(run),
        "/upn" => "administrator@".to_owned() + &variable("USERDNSDOMAIN"),
        other => {
            return Err(not_modelled(
                format!("The lab's whoami.exe has no {other}."),
                "It supports /upn and /groups.",
            ));
        }
    };
    run.emit(name);
    exit_code(run, Ok(()))
}

/// The groups by which scripts tell that they run elevated (Microsoft, "Well-known SIDs").
fn groups(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    run.gap("The lab lists only two groups of the user.", "These identify an elevated administrator.");
    run.emit(r"BUILTIN\Administrators               Alias S-1-5-32-544 Enabled group".to_owned());
    run.emit(r"Mandatory Label\High Mandatory Level Label S-1-16-12288".to_owned());
    exit_code(run, Ok(()))
}

pub(super) const CMD: Cmdlet = Cmdlet {
    name: "cmd.exe",
    aliases: &["cmd"],
    synopsis: "With /c, runs pause, echo, cls or one of the console's programs.",
    signature: &[ARGUMENTS],
    changes: true,
    examples: &[Example { script: "cmd /c hostname", output: "MGMT" }],
    run: Run::Needs(&[Need::DashedWords], &Run::Waits(|run| Box::pin(cmd(run)))),
    ..PROGRAM
};

/// The full name of one of the console's programs.
pub(super) fn find_program(path: &str) -> Option<&'static str> {
    const WINDOWS: &str = r"c:\windows";
    let path =
        path.trim_matches('"').to_lowercase().replace("%systemroot%", WINDOWS).replace("%windir%", WINDOWS);
    let name =
        path.trim_start_matches(r"c:\windows\system32\").trim_start_matches(r"windowspowershell\v1.0\");
    let name = name.trim_end_matches(".exe").trim_end_matches(".com");
    [".exe", ".com"]
        .iter()
        .find_map(|end| Some(lab_script::cmdlet::find(crate::cmdlet::all(), &[name, end].concat())?.name))
}

async fn cmd(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let line = run.texts("Arguments").join(" ");
    let line =
        line.get(..3).filter(|switch| switch.eq_ignore_ascii_case("/c ")).map_or("", |_| line[3..].trim());
    let (first, rest) = line.split_once([' ', '>']).unwrap_or((line, ""));
    // The console reads the line as PowerShell, which has other rules for these.
    let is_simple = !line.contains(['|', '&', '>', '<', '%', '$', ';', '(']);
    // A program sets its own code afterwards.
    run.set_exit_code(0);
    match (first.to_lowercase().as_str(), find_program(first)) {
        ("pause", _) => {
            block_output(run.wait_for_enter("Press Enter to continue . . . ").await.map(|()| Vec::new()))
                .map(drop)?
        }
        ("cls", _) => (),
        ("echo", _) if is_simple => run.emit(rest),
        (_, Some(program)) if is_simple && run.should_process(line) => {
            let code = Code::new(Rc::new(run.parse(&[program, " ", rest].concat())?));
            block_output(run.invoke(&code, &[]).await)?.into_iter().for_each(|line| run.emit(line));
        }
        (_, Some(_)) if is_simple => (),
        _ => {
            run.set_exit_code(1);
            let message = format!("The lab's cmd.exe cannot run '{line}'.");
            return Err(not_modelled(
                message,
                "With /c it runs pause, echo, cls and programs such as net and ping.",
            ));
        }
    }
    Ok(())
}

pub(super) const SHUTDOWN: Cmdlet = Cmdlet {
    name: "shutdown.exe",
    aliases: &["shutdown"],
    synopsis: "Restarts (/r) or shuts down (/s) the current host, or the one specified with /m.",
    // Without these two, -c and -d would be short for -Confirm and -Debug.
    signature: &[
        ARGUMENTS,
        Param::new("c", Kind::Text, "A comment."),
        Param::new("d", Kind::Text, "The reason code."),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nshutdown /s /t 0 /m '\\\\HV2'\nStart-Sleep 60\n(Get-ClusterNode HV2).State",
        output: "Down",
    }],
    run: Run::Needs(
        &[Need::DashedWords],
        &Run::Now(|run| {
            let result = shutdown(run);
            exit_code(run, result)
        }),
    ),
    ..PROGRAM
};

fn shutdown(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let unknown =
        || not_modelled("The lab's shutdown.exe only restarts and shuts down.", "Specify /r or /s.");
    let (mut words, mut restarts, mut name, mut delay) =
        (run.texts("Arguments").into_iter(), None, None, None);
    while let Some(word) = words.next() {
        match word.to_lowercase().trim_start_matches(['/', '-']) {
            switch @ ("r" | "s") => restarts = Some(switch == "r"),
            "m" => name = words.next(),
            "t" => delay = words.next(),
            "c" | "d" => drop(words.next()),
            "f" => (),
            _ => return Err(unknown()),
        }
    }
    let host = match name {
        Some(name) => computer(run.world(), run.entered(), name.trim_start_matches('\\'))?,
        None => entered_host(run)?,
    };
    check_network(run, host)?;
    let command =
        if restarts.ok_or_else(unknown)? { Command::Restart(host) } else { Command::ShutDown(vec![host]) };
    if delay.is_none_or(|seconds| seconds.parse() != Ok(0)) {
        run.gap(
            "The lab's shutdown.exe does not wait before it acts.",
            "Windows waits for the time specified by /t, or 30 s by default.",
        );
    }
    if run.carry_out(&host_name(run, host), command)? {
        note_own_shutdown(run, host);
    }
    Ok(())
}

//! The mails and events with which scripts tell of their work. Nothing leaves the lab, so they become files.

use crate::cmdlet::prelude::*;
use crate::transcript::Item;

const TEXTS: Kind = Kind::List(&Kind::Text);
const UNUSED: &str = "Ignored, because nothing is sent.";
const HEADERS: [&str; 7] = ["From", "To", "Cc", "Bcc", "Subject", "Priority", "Attachments"];

pub(super) const SEND: Cmdlet<Run> = Cmdlet {
    name: "Send-MailMessage",
    synopsis: "Writes the message to a file such as mail-1.eml in the current folder, instead of sending it.",
    signature: &[
        Param::new("To", TEXTS, "The recipients.").at(0).required().if_empty(Empty::Refused),
        Param::new("Subject", Kind::Text, "The subject.").at(1).required().if_empty(Empty::Refused),
        Param::new("Body", Kind::Any, "The text.").at(2).if_empty(Empty::Refused),
        Param::new("SmtpServer", Kind::Any, UNUSED).at(3).if_empty(Empty::Refused),
        Param::new("From", Kind::Text, "The sender.").required().if_empty(Empty::Refused),
        Param::new("Cc", TEXTS, "The Cc recipients."),
        Param::new("Bcc", TEXTS, "The Bcc recipients."),
        Param::new("Attachments", TEXTS, "The files to attach. The message lists only their paths.")
            .from_pipe(Pipe::Value),
        Param::new("BodyAsHtml", Kind::Switch, "The text is HTML.").alias(&["BAH"]),
        Param::new("Priority", Kind::Choice(&["Normal", "Low", "High"]), "The priority."),
        Param::new("Encoding", Kind::Any, UNUSED),
        Param::new("Port", Kind::Any, UNUSED),
        Param::new("UseSsl", Kind::Switch, UNUSED),
        Param::new("Credential", Kind::Any, UNUSED),
        Param::new("DeliveryNotificationOption", Kind::Any, UNUSED).alias(&["DNO"]),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Send-MailMessage -From 'lab@example.com' -To 'ops@example.com' -Subject 'HV1 is down'",
        output: "WARNING: The lab sends no mail. 'HV1 is down' is in C:\\Users\\Administrator\\mail-1.eml.",
    }],
    run: Run::Now(send),
    ..BUILT_IN
};

fn send(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for path in run.texts("Attachments") {
        run.files().read(&path)?;
    }
    if matches!(run.value("Credential"), Some(Value::Null)) {
        run.gap(
            "The lab accepts -Credential $null for a mail.",
            "Windows asks for a credential, or fails if nobody can answer.",
        );
    }
    let addresses = ["From", "To", "Cc", "Bcc"].into_iter().flat_map(|name| run.texts(name));
    if let Some(wrong) = addresses.into_iter().find(|it| !it.contains('@')) {
        let warning = format!("Windows would refuse '{wrong}', which is not an e-mail address.");
        run.machine.transcript.push_item(Item::Warning(warning));
    }
    let given = HEADERS.into_iter().filter(|name| run.value(name).is_some());
    let mut text: String =
        given.map(|name| [name, ": ", &run.texts(name).join(", "), "\n"].concat()).collect();
    let kind = if run.flag("BodyAsHtml") { "html" } else { "plain" };
    text += &format!("Content-Type: text/{kind}; charset=utf-8\n\n{}\n", run.texts("Body").join(" "));
    run.machine.state.session.mails += 1;
    let path = save(run, &format!("mail-{}.eml", run.machine.state.session.mails), &text, false)?;
    // Not through the warning stream, which the script may have silenced.
    let warning = format!("The lab sends no mail. '{}' is in {path}.", run.word("Subject"));
    run.machine.transcript.push_item(Item::Warning(warning));
    Ok(())
}

/// Writes a file in the current folder, and returns its full path.
fn save(run: &mut Invocation<'_>, name: &str, text: &str, appends: bool) -> Result<String, ErrorRecord> {
    run.meter().text(text.len())?;
    let (path, now) = (run.files().full(name), run.now());
    run.files().at(now).write(&path, text, appends).map(|()| path)
}

const LOG: Param = Param::new("LogName", Kind::Text, "The log.").at(0).required();
const COMPUTER: Param =
    Param::new("ComputerName", Kind::Any, "Ignored, because one file serves all computers.");

pub(super) const NEW_LOG: Cmdlet<Run> = Cmdlet {
    name: "New-EventLog",
    synopsis: "Registers sources of events, which SourceExists() then finds.",
    signature: &[LOG, Param::new("Source", TEXTS, "The sources.").at(1).required(), COMPUTER.at(2)],
    examples: &[Example {
        script: "New-EventLog -LogName Application -Source Patching\n[Diagnostics.EventLog]::SourceExists('Patching')",
        output: "True",
    }],
    run: Run::Now(|run| {
        for source in run.texts("Source") {
            run.charge(16)?;
            let log = run.word("LogName").into();
            run.machine.state.session.event_sources.set(source.into(), log);
        }
        Ok(())
    }),
    ..BUILT_IN
};

pub(super) const WRITE_EVENT: Cmdlet<Run> = Cmdlet {
    name: "Write-EventLog",
    synopsis: "Adds a line to events.log in the current folder. Get-WinEvent does not show the entry.",
    signature: &[
        LOG,
        Param::new("Source", Kind::Text, "The source.").at(1).required(),
        Param::new("EventId", Kind::IntIn(0, 65_535), "The event's number.").at(2).required().alias(&["Id"]),
        Param::new(
            "EntryType",
            Kind::Choice(&["Error", "Warning", "Information", "SuccessAudit", "FailureAudit"]),
            "The level. The default is Information.",
        )
        .at(3),
        Param::new("Message", Kind::Any, "The text.").at(4).required(),
        Param::new("Category", Kind::Int, "Ignored, because the file has no categories.").list_in_windows(),
        COMPUTER,
    ],
    examples: &[Example {
        script: "Write-EventLog Application Patching 100 -Message 'HV1 is drained'\nGet-Content events.log",
        output: "WARNING: Gap in the lab, line 1: The lab's event logs do not show what a script writes to them. It is in C:\\Users\\Administrator\\events.log.\n01/05/2026 00:00:00 Application Patching 100 Information: HV1 is drained",
    }],
    run: Run::Now(write_event),
    ..BUILT_IN
};

fn write_event(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let [log, source, id, message] =
        ["LogName", "Source", "EventId", "Message"].map(|name| run.texts(name).join(" "));
    let (now, level) = (Value::Date(run.now()), run.text("EntryType").unwrap_or("Information"));
    let path = save(run, "events.log", &format!("{now} {log} {source} {id} {level}: {message}\n"), true)?;
    run.gap("The lab's event logs do not show what a script writes to them.", &format!("It is in {path}."));
    Ok(())
}

//! Sessions. One of PowerShell keeps variables and breaks when its host restarts; one of CIM only names its host.

use lab_script::cmdlet::Runspace;

use super::reach::check_network;
use super::remoting::{AUTHENTICATION, HOSTS, OPTIONS, unreachable};
use super::system::arguments::missing_argument;
use crate::cmdlet::computer_names::hyper_v_clusters;
use crate::cmdlet::prelude::*;
use crate::host::Lab;

pub(in crate::cmdlet) const CORE: &[&Cmdlet] = &[&CONNECT, &DISCONNECT, &GET, &NEW, &NEW_OPTION, &REMOVE];

pub(in crate::cmdlet) const CIM_CMDLETS: &[&Cmdlet] = &[&GET_CIM, &NEW_CIM, &REMOVE_CIM];

const POWERSHELL: &str = "PSSession";
const CIM: &str = "CimSession";

/// The open sessions of a console.
#[derive(Default)]
pub(crate) struct Sessions {
    open: Vec<Value>,
    last_id: u32,
}

/// The handle of a session.
#[derive(Clone)]
struct Connection {
    /// The boot of the host in which it was opened.
    boot: u32,
    runspace: Runspace,
}

const NEW: Cmdlet = Cmdlet {
    name: "New-PSSession",
    aliases: &["nsn"],
    synopsis: "Creates sessions with hosts, for use with -Session. A session keeps its variables until it is removed or its host restarts.",
    notes: &[
        "After its host restarts, a session's State changes only when you run Get-PSSession or use the session again.",
    ],
    signature: &[
        HOSTS.from_pipe(Pipe::Either),
        Param::new("Name", Kind::List(&Kind::Text), "A name for each session.").if_empty(Empty::LeftOut),
        AUTHENTICATION,
        OPTIONS,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\n$session = New-PSSession HV2\nInvoke-Command -Session $session { $name = $env:COMPUTERNAME }\nInvoke-Command -Session $session { $name }",
        output: "HV2",
    }],
    run: Run::Needs(&[Need::PowerShellDirect], &Run::Now(|run| open_sessions(run, POWERSHELL))),
    ..WINDOWS_CMDLET
};

const NEW_CIM: Cmdlet = Cmdlet {
    name: "New-CimSession",
    aliases: &["ncms"],
    synopsis: "Creates sessions with hosts, for use with -CimSession.",
    notes: &[],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\n(Get-VM -CimSession (New-CimSession HV1)).Count",
        output: "3",
    }],
    run: Run::Now(|run| open_sessions(run, CIM)),
    ..NEW
};

fn open_sessions(run: &mut Invocation<'_>, kind: &'static str) -> Result<(), ErrorRecord> {
    let first = run.lab().sessions.last_id;
    on_each_host(run, "ComputerName", |run, host| {
        check_reachable(run.world(), host).map_err(unreachable)?;
        let id = run.lab().sessions.last_id + 1;
        let usual = || format!("{}{id}", if kind == CIM { CIM } else { "WinRM" });
        let name = run.texts("Name").into_iter().nth((id - first - 1) as usize).unwrap_or_else(usual);
        let computer = if kind == CIM { run.take_name_as_given(host) } else { run.take_remote_name(host) };
        // As text it is the name of its host, which is what -CimSession takes.
        let session: Value = Object::new(kind)
            .shown_as(host_name(run, host))
            .with("Id", id)
            .with("Name", name)
            .with("ComputerName", computer)
            .with("State", "Opened")
            .with("Availability", "Available")
            .live(Connection { boot: run.world().hosts[host].boot, runspace: Runspace::default() })
            .into();
        let sessions = &mut run.outside_mut::<Lab>().sessions;
        sessions.last_id = id;
        sessions.open.push(session.clone());
        run.emit(session);
        Ok(())
    })
}

/// A session arrives as the name of its host, so `Get-VM` cannot tell whether it was given the one with the cluster.
pub(super) fn report_cluster_session(run: &mut Invocation<'_>) {
    let (world, [asked]) = (run.world(), &run.texts("ComputerName")[..]) else { return };
    let may_be_meant = |session: &Value| {
        let name = session.member("ComputerName").to_string();
        session.type_name() == CIM
            && same_name(&session.to_string(), asked)
            && world.clusters.values().any(|it| it.name.is(world.short_name(&name)))
    };
    if run.lab().sessions.open.iter().any(may_be_meant) && hyper_v_clusters(run).is_empty() {
        run.gap(
            "In the lab, a CIM session with a cluster finds the VMs of only one node.",
            "If you meant that session, specify the cluster's name instead.",
        );
    }
}

/// The items of `-Session`.
pub(super) fn given(run: &Invocation<'_>) -> Result<Vec<Value>, ErrorRecord> {
    // Otherwise the block for a session that failed to open would run here.
    run.names("Session").map(|_| run.items("Session"))
}

/// The host of a session or name, with what the session has kept.
pub(super) fn connect(
    run: &mut Invocation<'_>,
    target: &Value,
) -> Result<(HostId, Option<Runspace>), ErrorRecord> {
    let host = find::host(run.world(), &target.to_string())?;
    check_network(run, host)?;
    check_for_break(run, target);
    let Some(connection) = connection(target) else {
        return check_reachable(run.world(), host).map(|()| (host, None));
    };
    match target.member("State").to_string().to_lowercase().as_str() {
        "opened" => Ok((host, Some(connection.runspace))),
        state => Err(not_open(target, state)),
    }
}

fn not_open(session: &Value, state: &str) -> ErrorRecord {
    let message = format!("The session with {session} is {state}.");
    ErrorRecord::refusal(Category::InvalidOperation, "InvalidSessionState", message).hint(match state {
        "disconnected" => "Reconnect with Connect-PSSession.",
        _ => "A session ends when it is removed or its host restarts. Open another with New-PSSession.",
    })
}

fn connection(session: &Value) -> Option<Connection> {
    let Value::Object(object) = session else { return None };
    object.borrow().handle().cloned().filter(|_| session.type_name() == POWERSHELL)
}

fn check_for_break(run: &Invocation<'_>, session: &Value) {
    let (world, Some(connection)) = (run.world(), connection(session)) else { return };
    let is_there =
        |host: HostId| world.hosts[host].boot == connection.boot && check_reachable(world, host).is_ok();
    let is_open = matches!(session.member("State").as_str(), Some("Opened" | "Disconnected"));
    if is_open && !find::host(world, &session.to_string()).is_ok_and(is_there) {
        set_state(session, "Broken");
    }
}

fn set_state(session: &Value, state: &str) {
    if let Value::Object(object) = session {
        object.borrow_mut().set("State".into(), state.into());
        object
            .borrow_mut()
            .set("Availability".into(), if state == "Opened" { "Available" } else { "None" }.into());
    }
}

const SELECTION: &[Param] =
    &[Param::new("Session", Kind::Any, "The sessions, or their ids, names or hosts. Wildcards are allowed.")
        .at(0)
        .alias(&["CimSession", "Id", "Name", "ComputerName"])
        .from_pipe(Pipe::Value)];

/// The open sessions of a kind that `-Session` means; all if it is left out.
fn selected_sessions(run: &mut Invocation<'_>, kind: &str) -> Result<Vec<Value>, ErrorRecord> {
    let (wanted, mut found) = (run.items("Session"), Vec::new());
    for session in run.lab().sessions.open.clone() {
        run.charge(wanted.len())?;
        let mut is_meant = run.value("Session").is_none();
        for (given, property) in
            wanted.iter().flat_map(|it| ["Id", "Name", "ComputerName"].map(|name| (it, name)))
        {
            is_meant |= match (given, &session) {
                (Value::Object(given), Value::Object(session)) => given.is(session),
                _ => is_like(run, &session.member(property).to_string(), &given.to_string())?,
            };
        }
        found.extend((is_meant && session.type_name() == kind).then_some(session));
    }
    Ok(found)
}

const GET: Cmdlet = Cmdlet {
    name: "Get-PSSession",
    aliases: &["gsn"],
    synopsis: "Lists the sessions that have not been removed.",
    signature: SELECTION,
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\n$null = New-PSSession HV2\nRestart-Computer HV2 -Wait\n(Get-PSSession).State",
        output: "Broken",
    }],
    run: Run::Now(|run| list_sessions(run, POWERSHELL)),
    ..WINDOWS_CMDLET
};

const GET_CIM: Cmdlet = Cmdlet {
    name: "Get-CimSession",
    aliases: &["gcms"],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\n$null = New-CimSession HV2\n(Get-CimSession).ComputerName",
        output: "HV2",
    }],
    run: Run::Now(|run| list_sessions(run, CIM)),
    ..GET
};

fn list_sessions(run: &mut Invocation<'_>, kind: &str) -> Result<(), ErrorRecord> {
    let found = selected_sessions(run, kind)?;
    for name in run.items("Session").iter().map(Value::to_string) {
        let has_it = |session: &Value| {
            ["Id", "Name", "ComputerName"].iter().any(|it| same_name(&session.member(it).to_string(), &name))
        };
        // A host may well have no sessions.
        if !name.contains(['*', '?', '['])
            && !found.iter().any(has_it)
            && find::host(run.world(), &name).is_err()
        {
            let message = format!("There is no session with the id, name or host '{name}'.");
            run.write_error(ErrorRecord::refusal(Category::ObjectNotFound, "SessionNotFound", message));
        }
    }
    for session in found {
        check_for_break(run, &session);
        run.emit(session);
    }
    Ok(())
}

const DISCONNECT: Cmdlet = Cmdlet {
    name: "Disconnect-PSSession",
    aliases: &["dnsn"],
    synopsis: "Disconnects sessions. They keep their variables until Connect-PSSession, and never time out.",
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\n(New-PSSession HV2 | Disconnect-PSSession).State",
        output: "Disconnected",
    }],
    run: Run::Now(|run| switch(run, "Disconnected")),
    ..REMOVE
};

const CONNECT: Cmdlet = Cmdlet {
    name: "Connect-PSSession",
    aliases: &["cnsn"],
    synopsis: "Reconnects sessions that this console has disconnected.",
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\n(New-PSSession HV2 | Disconnect-PSSession | Connect-PSSession).State",
        output: "Opened",
    }],
    run: Run::Now(|run| switch(run, "Opened")),
    ..REMOVE
};

fn switch(run: &mut Invocation<'_>, state: &str) -> Result<(), ErrorRecord> {
    run.value("Session").ok_or_else(|| missing_argument("Specify the sessions, or pipe them in."))?;
    if let Some(closed) = run.items("Session").iter().find(|it| it.member("State").as_str() == Some("Closed"))
    {
        run.write_error(not_open(closed, "closed"));
    }
    for session in selected_sessions(run, POWERSHELL)? {
        check_for_break(run, &session);
        if session.member("State").as_str() == Some("Broken") {
            run.write_error(not_open(&session, "broken"));
        } else if run.should_process(&session.to_string()) {
            set_state(&session, state);
            run.emit(session);
        }
    }
    Ok(())
}

const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-PSSession",
    aliases: &["rsn"],
    synopsis: "Closes sessions.",
    signature: SELECTION,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nNew-PSSession HV2 | Remove-PSSession\n@(Get-PSSession).Count",
        output: "0",
    }],
    run: Run::Now(|run| close_sessions(run, POWERSHELL)),
    ..WINDOWS_CMDLET
};

const REMOVE_CIM: Cmdlet = Cmdlet {
    name: "Remove-CimSession",
    aliases: &["rcms"],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nNew-CimSession HV2 | Remove-CimSession\n@(Get-CimSession).Count",
        output: "0",
    }],
    run: Run::Now(|run| close_sessions(run, CIM)),
    ..REMOVE
};

fn close_sessions(run: &mut Invocation<'_>, kind: &str) -> Result<(), ErrorRecord> {
    run.value("Session").ok_or_else(|| missing_argument("Specify the sessions, or pipe them in."))?;
    for session in selected_sessions(run, kind)? {
        if run.should_process(&session.to_string()) {
            set_state(&session, "Closed");
            run.outside_mut::<Lab>()
                .sessions
                .open
                .retain(|open| open.member("State").as_str() != Some("Closed"));
        }
    }
    Ok(())
}

const NEW_OPTION: Cmdlet = Cmdlet {
    name: "New-PSSessionOption",
    aliases: &["New-CimSessionOption"],
    synopsis: "Returns options for -SessionOption. They change nothing in the lab.",
    signature: &[
        Param::new(
            "Protocol",
            Kind::Choice(&["Default", "Dcom", "Wsman"]),
            "All protocols behave alike in the lab.",
        )
        .at(0),
        Param::new(
            "OpenTimeout",
            Kind::Int,
            "Ignored, because a host in the lab responds immediately or not at all.",
        ),
        Param::new("OperationTimeout", Kind::Int, "Ignored, because commands never time out."),
        Param::new("IdleTimeout", Kind::Int, "Ignored, because sessions never time out."),
        Param::new("SkipCACheck", Kind::Switch, "The lab has no certificates."),
        Param::new("SkipCNCheck", Kind::Switch, "The lab has no certificates."),
    ],
    examples: &[Example { script: "(New-CimSessionOption -Protocol Dcom).Protocol", output: "Dcom" }],
    run: Run::Now(|run| {
        run.emit(Object::new("SessionOption").with("Protocol", run.text("Protocol").unwrap_or("Default")));
        Ok(())
    }),
    ..WINDOWS_CMDLET
};

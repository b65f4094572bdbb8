//! The sessions of an initiator: whether they come back after a restart, and their connections.

use lab_units::TargetId;
use lab_view::storage::portal_address;

use super::initiator::{session_id, session_objects};
use super::portal::PORT;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, edit_host, invalid_argument};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-IscsiSession",
    synopsis: "Lists the sessions of a host's iSCSI initiator.",
    signature: &[TARGET, DISK.alias(SHORTENED), SESSIONS, CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-IscsiSession -CimSession HV1",
        output: "AuthenticationType   : NONE\nInitiatorNodeAddress : iqn.1991-05.com.microsoft:hv1.lab.wolfpack\nIsConnected          : True\nIsPersistent         : True\nNumberOfConnections  : 1\nSessionIdentifier    : host-0-target-0\nTargetNodeAddress    : iqn.2009-10.lab.wolfpack:array1-quorum",
    }],
    run: Run::Now(get_sessions),
    ..WINDOWS_CMDLET
};

fn get_sessions(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_host(run, "CimSession", list_sessions)
}

fn list_sessions(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    selected_sessions(run, host)?.into_iter().for_each(|session| show_session(run, session));
    Ok(())
}

const SESSIONS: Param =
    Param::new("SessionIdentifier", Kind::List(&Kind::Text), "The sessions.").from_pipe(Pipe::Property);
const TARGET: Param = Param::new("NodeAddress", Kind::Text, "Only the sessions with this target.")
    .from_pipe(Pipe::Property)
    .lab_only(&["NodeAddress"], "Pipe the target or the disk in.");
const DISK: Param = Param::new("SerialNumber", Kind::Text, "Only the sessions that provide this disk.")
    .from_pipe(Pipe::Property)
    .lab_only(&["SerialNumber"], "Pipe the target or the disk in.");
/// Scripts for earlier releases may shorten a parameter like this, although two fit.
const SHORTENED: &[&str] = &["S", "Se"];
const GIVEN: Param = Param::new("InputObject", Kind::Any, "Sessions from Get-IscsiSession.");
const MULTIPATH: Param =
    Param::new("IsMultipathEnabled", Kind::Bool, "Ignored, because Multipath-IO combines all paths.");

pub(super) const REGISTER: Cmdlet = Cmdlet {
    name: "Register-IscsiSession",
    synopsis: "Makes sessions persistent, so that they reconnect after a restart.",
    signature: &[SESSIONS, GIVEN, MULTIPATH, PASSTHRU, CIM],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nEnter-PSSession HV1\n(Get-IscsiSession | Register-IscsiSession -PassThru).IsPersistent",
        output: "True",
    }],
    run: Run::Now(|run| set_persistence(run, true)),
    ..WINDOWS_CMDLET
};

pub(super) const UNREGISTER: Cmdlet = Cmdlet {
    name: "Unregister-IscsiSession",
    synopsis: "Makes sessions non-persistent, so that they end at the next restart.",
    signature: &[
        SESSIONS,
        GIVEN,
        MULTIPATH.lab_only(&["IsMultipathEnabled"], "Omit the parameter."),
        PASSTHRU,
        CIM,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nEnter-PSSession HV1\nGet-IscsiSession | Unregister-IscsiSession\n(Get-IscsiSession).IsPersistent",
        output: "False",
    }],
    run: Run::Now(|run| set_persistence(run, false)),
    ..WINDOWS_CMDLET
};

pub(super) const CONNECTIONS: Cmdlet = Cmdlet {
    name: "Get-IscsiConnection",
    synopsis: "Lists the connection of each session, with the addresses of both ends.",
    signature: &[
        SESSIONS.alias(SHORTENED).lab_only(&["SessionIdentifier"], "Pipe the session in."),
        TARGET,
        DISK,
        CIM,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nEnter-PSSession HV1\n(Get-IscsiConnection).TargetPortNumber",
        output: "3260",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", list_connections)),
    ..WINDOWS_CMDLET
};

/// A session is at one target, through the portal on one network.
type Session = (HostId, TargetId, NetworkId);

fn sessions_of(world: &World, host: HostId) -> Vec<(Name, Session)> {
    let mut all = Vec::new();
    for (&target, paths) in world.hosts[host].sessions.iter() {
        all.extend(
            paths.keys().map(|&over| (session_id(world, host, target, over).into(), (host, target, over))),
        );
    }
    all
}

/// The sessions that fit the given identifiers, target and disk.
fn selected_sessions(run: &mut Invocation<'_>, host: HostId) -> Result<Vec<Session>, ErrorRecord> {
    let world = run.world();
    check_reachable(world, host)?;
    // Only the system disk has no serial number.
    if run.text(DISK.name) == Some("") {
        return Ok(Vec::new());
    }
    let only = run.text(TARGET.name).map(|name| find::target(world, name)).transpose()?;
    let lun = run.text(DISK.name).map(|name| find::lun(world, name)).transpose()?;
    let mut all = sessions_of(world, host);
    all.retain(|(_, (_, target, _))| {
        only.is_none_or(|only| only == *target)
            && lun.is_none_or(|lun| world.targets[*target].luns.contains(&lun))
    });
    select_by_name(run, SESSIONS.name, "iSCSI session", &all)
}

fn show_session(run: &mut Invocation<'_>, (host, target, network): Session) {
    let sessions = session_objects(run.world(), host, target).into_iter();
    run.emit_all(sessions.filter(|(over, _)| *over == network).map(|(_, object)| object));
}

fn set_persistence(run: &mut Invocation<'_>, on: bool) -> Result<(), ErrorRecord> {
    let world = run.world();
    let mut all: Vec<_> = world.hosts.with_guests().ids().flat_map(|host| sessions_of(world, host)).collect();
    if run.value("InputObject").is_some() {
        let given = run.items("InputObject");
        all.retain(|(id, _)| given.iter().any(|it| id.is(&it.member("SessionIdentifier").to_string())));
    } else if run.value("SessionIdentifier").is_none() {
        return Err(invalid_argument(
            "MissingMandatoryParameter",
            "No session was specified.",
            "Pipe Get-IscsiSession in.",
        ));
    }
    for (host, target, network) in select_by_name(run, "SessionIdentifier", "iSCSI session", &all)? {
        edit_host(run, host, HostEdit::Persist(target, network, on))?;
        if run.passes_thru() {
            show_session(run, (host, target, network));
        }
    }
    Ok(())
}

fn list_connections(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    for (_, target, network) in selected_sessions(run, host)? {
        let (world, offer) = (run.world(), &run.world().targets[target]);
        if world.path_up(host, target, network) {
            run.emit(
                Object::new("IscsiConnection")
                    .with("ConnectionIdentifier", session_id(world, host, target, network))
                    .with(
                        "InitiatorAddress",
                        world.nic_on(host, network).map(|nic| world.nics[nic].address.as_str()),
                    )
                    .with(
                        "TargetAddress",
                        portal_address(world, offer.array, network).map(|it| it.to_string()),
                    )
                    .with("TargetPortNumber", PORT)
                    .with_hidden("SessionIdentifier", session_id(world, host, target, network))
                    .with_hidden("TargetNodeAddress", offer.iqn.as_str())
                    .with("PSComputerName", world.host_name(host).as_str()),
            );
        }
    }
    Ok(())
}

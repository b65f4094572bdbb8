//! The targets of a host's initiator. When it logs in or out, their disks come or go.

use lab_units::TargetId;

use super::initiator::{known_targets, session_objects};
use super::portal::{INITIATOR_ADDRESS, PORT_NUMBER, at_portal, holder_of, initiator_network, portal_at};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::take_host_from;

const PORTAL: Param = Param::new(
    "IscsiTargetPortal",
    Kind::Any,
    "Only the targets of this portal, from Get-IscsiTargetPortal.",
)
.from_pipe(Pipe::Type(&["IscsiTargetPortal"]));

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-IscsiTarget",
    synopsis: "Lists the iSCSI targets that a host's initiator has discovered.",
    signature: &[
        Param::new(
            "NodeAddress",
            Kind::List(&Names::Target.kind()),
            "Only these names. Wildcards are allowed.",
        )
        .at(0)
        .alias(&["TargetNodeAddress"])
        .from_pipe(Pipe::Either),
        PORTAL,
        CIM,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-IscsiTarget -CimSession HV1",
        output: "IsConnected NodeAddress\n----------- -----------\nTrue        iqn.2009-10.lab.wolfpack:array1-quorum",
    }],
    run: Run::Now(get_targets),
    ..WINDOWS_CMDLET
};

fn get_targets(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    take_host_from(run, PORTAL.name);
    on_each_host(run, "CimSession", list_targets)
}

fn list_targets(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    let world = run.world();
    let address = run.value(PORTAL.name).map(|it| it.member("TargetPortalAddress").to_string());
    let array = address.map(|it| at_portal(world, &it)).transpose()?;
    let all: Vec<(Name, TargetId)> = known_targets(world, host)
        .into_iter()
        .filter(|target| array.is_none_or(|it| it == world.targets[*target].array))
        .map(|target| (world.targets[target].iqn.clone(), target))
        .collect();
    for target in select_by_name(run, "NodeAddress", "iSCSI target known to this host", &all)? {
        let world = run.world();
        let object = Object::new("IscsiTarget")
            .with("IsConnected", world.hosts[host].sessions.contains_key(&target))
            .with("NodeAddress", world.targets[target].iqn.as_str())
            .with("PSComputerName", world.host_name(host).as_str());
        run.emit(object);
    }
    Ok(())
}

const ONE_PATH: &str = "The lab has only one iSCSI portal and session for each network.";

const TARGET: Param = Param::new("NodeAddress", Names::Target.kind(), "The target's qualified name.")
    .at(0)
    .required()
    .alias(&["TargetNodeAddress"])
    .from_pipe(Pipe::Either);

pub(super) const CONNECT_TARGET: Cmdlet = Cmdlet {
    name: "Connect-IscsiTarget",
    synopsis: "Logs a host's initiator in to a target. Without -IsPersistent, the session does not survive a restart.",
    signature: &[
        TARGET,
        Param::new("AuthenticationType", Kind::Choice(&["NONE", "ONEWAYCHAP"]), "The default is NONE."),
        Param::new(
            "ChapUsername",
            Kind::Text,
            "Ignored, because a target in the lab identifies initiators by their own names.",
        ),
        Param::new("ChapSecret", Kind::Text, "The secret of the target."),
        Param::new(
            "TargetPortalAddress",
            Kind::Text,
            "The portal to connect through. It adds a path if there is already a session.",
        ),
        PORT_NUMBER,
        INITIATOR_ADDRESS,
        Param::new(
            "IsMultipathEnabled",
            Kind::Bool,
            "Windows needs $true for a second session. With Multipath-IO, all paths appear as one disk. Without it, each path appears as a separate disk.",
        ),
        Param::new("IsPersistent", Kind::Bool, "Reconnects after a restart. The default is $false."),
        CIM,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset empty -Seed 1\nNew-LabNetwork iSCSI -Subnet 10.0.2.0/24 -Bandwidth 1Gbps | Out-Null\nNew-LabHost HV1 | Out-Null\nAdd-LabNic HV1 -Network iSCSI | Out-Null\nNew-LabArray ARRAY1 -Kind iSCSI -Pool 4TB -Network iSCSI | Out-Null\nNew-LabLun ARRAY1 -Name Volume1 -Size 500GB | Out-Null\nGrant-LabLun Volume1 -To HV1\nNew-LabIscsiTarget ARRAY1 -Lun Volume1 | Out-Null\nEnter-PSSession HV1\nNew-IscsiTargetPortal ARRAY1 | Out-Null\nGet-IscsiTarget | Connect-IscsiTarget -IsPersistent $true",
        output: "AuthenticationType   : NONE\nInitiatorNodeAddress : iqn.1991-05.com.microsoft:hv1.lab.wolfpack\nIsConnected          : True\nIsPersistent         : True\nNumberOfConnections  : 1\nSessionIdentifier    : host-0-target-0\nTargetNodeAddress    : iqn.2009-10.lab.wolfpack:array1-volume1",
    }],
    run: Run::Now(connect_target),
    ..WINDOWS_CMDLET
};

fn connect_target(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let asks_for_chap = run.text("AuthenticationType").map(|kind| kind == "ONEWAYCHAP");
    if asks_for_chap.is_some_and(|asks| asks != run.value("ChapSecret").is_some()) {
        let message = "-AuthenticationType ONEWAYCHAP needs a -ChapSecret, and NONE does not accept one.";
        return Err(ErrorRecord::mistake(Category::InvalidArgument, "AmbiguousParameterSet", message));
    }
    on_each_host(run, "CimSession", connect)
}

fn connect(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let target = find::target(run.world(), run.text("NodeAddress").unwrap_or_default())?;
    if run.should_process(&host_name(run, host)) {
        let persistent = run.flag("IsPersistent");
        let secret = run.text("ChapSecret").map(Into::into);
        let network = requested_path(run, host, target)?;
        let sessions = session_objects(run.world(), host, target);
        let before = sessions.len();
        if run.flag("IsMultipathEnabled")
            && sessions.iter().any(|(over, _)| network.is_none_or(|it| it == *over))
        {
            run.differs(ONE_PATH, "Give each path a subnet of its own.");
        }
        run.submit(match (network, secret) {
            (Some(network), secret) => Command::ConnectPath { host, target, network, persistent, secret },
            (None, Some(secret)) => Command::ConnectWithSecret { host, target, persistent, secret },
            (None, None) => Command::ConnectTarget { host, target, persistent },
        })?;
        let made = session_objects(run.world(), host, target);
        if made.len() > before.max(1) && !run.flag("IsMultipathEnabled") {
            run.gap(
                "The lab allows a second session to a target without multipath, but Windows does not.",
                "Specify -IsMultipathEnabled $true.",
            );
        }
        let made = made.into_iter().filter(|(over, _)| network.is_none_or(|network| network == *over));
        made.for_each(|(_, object)| run.emit(object));
    }
    Ok(())
}

/// The network that the addresses at the two ends name. The array's name leaves the choice to the initiator.
fn requested_path(
    run: &Invocation<'_>,
    host: HostId,
    target: TargetId,
) -> Result<Option<NetworkId>, ErrorRecord> {
    let (world, array) = (run.world(), run.world().targets[target].array);
    let (own, name) = (initiator_network(run, host, array)?, &world.arrays[array].name);
    let Some(address) = run.text("TargetPortalAddress").filter(|it| !name.is(world.short_name(it))) else {
        return Ok(own);
    };
    let message = match portal_at(world, array, address) {
        Some(network) if own.is_none_or(|own| own == network) => return Ok(Some(network)),
        Some(_) => format!("{} and {address} are on different networks.", run.word(INITIATOR_ADDRESS.name)),
        None => format!("{name} has no portal at {address}."),
    };
    let error = ErrorRecord::refusal(Category::ObjectNotFound, "NoSuchPortal", message)
        .hint("Get-LabArray lists the portals.");
    let is_further_address = portal_at(world, array, address).is_none()
        && holder_of(world, address).and_then(|it| world.target_server_on(it)) == Some(array);
    Err(if is_further_address { error.lacking(ONE_PATH) } else { error })
}

pub(super) const DISCONNECT: Cmdlet = Cmdlet {
    name: "Disconnect-IscsiTarget",
    synopsis: "Logs a host's initiator out of a target. The command is refused while one of the target's disks is in use.",
    signature: &[TARGET.list_in_windows(), CIM],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To HV1\nNew-LabIscsiTarget ARRAY1 -Lun Data | Out-Null\nEnter-PSSession HV1\nGet-IscsiTarget *data | Connect-IscsiTarget | Out-Null\nGet-IscsiTarget *data | Disconnect-IscsiTarget",
        output: "",
    }],
    run: Run::Now(disconnect),
    ..WINDOWS_CMDLET
};

fn disconnect(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_host(run, "CimSession", |run, host| {
        let target = find::target(run.world(), run.text("NodeAddress").unwrap_or_default())?;
        let name = host_name(run, host);
        run.carry_out(&name, Command::DisconnectTarget { host, target }).map(drop)
    })
}

//! Creates, reverses and removes partnerships.

use lab_script::format::view::list;
use lab_world::sites::{Group, Order, Partnership, PartnershipSpec, Side, VolumeAction, VolumeSettings};

use super::{LOG_SIZE, MODE, RPO, find_group, host_at, lists_group, partnerships, requested_settings};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::{COMPUTER, wait};
use crate::cmdlet::windows::edit::{invalid_argument, not_found};
use crate::mirror::sites::volume_name;

/// Far longer than a cluster needs to bring a volume online at the other site.
const ONLINE_LIMIT: SimDuration = SimDuration::from_secs(120);

const VIEW: View = list(
    "MSFT_WvrReplicationPartnership",
    "a partnership of Storage Replica",
    &[
        same("DestinationComputerName"),
        same("DestinationRGName"),
        same("SourceComputerName"),
        same("SourceRGName"),
    ],
);

fn object(world: &World, it: &Partnership) -> Object {
    Object::of(&VIEW)
        .with("DestinationComputerName", world.host_name(host_at(it, Side::Replica)).as_str())
        .with("DestinationRGName", it.destination.name.as_str())
        .with("SourceComputerName", world.host_name(host_at(it, Side::Primary)).as_str())
        .with("SourceRGName", it.source.name.as_str())
}

pub(super) const SOURCE: Param =
    Param::new("SourceComputerName", Names::Host.kind(), "The source server.").from_pipe(Pipe::Property);
pub(super) const SOURCE_GROUP: Param =
    Param::new("SourceRGName", Kind::Text, "The replication group of the source.").from_pipe(Pipe::Property);
pub(super) const DESTINATION: Param =
    Param::new("DestinationComputerName", Names::Host.kind(), "The destination server.")
        .from_pipe(Pipe::Property);
pub(super) const DESTINATION_GROUP: Param =
    Param::new("DestinationRGName", Kind::Text, "The replication group of the destination.")
        .from_pipe(Pipe::Property);

pub(super) const NEW: Cmdlet = Cmdlet {
    name: "New-SRPartnership",
    synopsis: "Replicates a volume to another server, or to the other site of a stretch cluster. The destination is dismounted.",
    notes: &[
        "Both servers need the feature Storage-Replica. In the lab, a group has one data volume, and its name must be unique.",
        "The lab does not replicate between two clusters, or the volumes of Storage Spaces Direct.",
    ],
    signature: &[
        SOURCE.at(0).required(),
        SOURCE_GROUP.at(1).required(),
        Param::new(
            "SourceVolumeName",
            Kind::Text,
            "The data volume: a drive letter, or the folder of a Cluster Shared Volume.",
        )
        .at(2)
        .required()
        .list_in_windows(),
        Param::new("SourceLogVolumeName", Kind::Text, "The log volume of the source.").at(3).required(),
        DESTINATION.required(),
        DESTINATION_GROUP.required(),
        Param::new("DestinationVolumeName", Kind::Text, "A volume of the same size as the source's.")
            .required()
            .list_in_windows(),
        Param::new("DestinationLogVolumeName", Kind::Text, "The log volume of the destination.").required(),
        MODE,
        RPO,
        LOG_SIZE,
        Param::new(
            "Seeded",
            Kind::Switch,
            "The destination already holds the same data, so no blocks are copied.",
        ),
        FORCE,
    ],
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-sites -Replication Synchronous\nEnter-PSSession HV1\nGet-SRPartnership | Remove-SRPartnership -Force\nGet-SRGroup | Remove-SRGroup -Force\nNew-SRPartnership HV1 RG1 C:\\ClusterStorage\\Volume1 L: -DestinationComputerName DR1 -DestinationRGName RG2 -DestinationVolumeName E: -DestinationLogVolumeName L: | Out-Null\n(Get-SRGroup -Name RG2).ReplicationStatus",
        output: "InitialBlockCopy",
    }],
    run: Run::Now(new),
    ..WINDOWS_CMDLET
};

fn find_volume(world: &World, host: HostId, given: &str) -> Result<LunId, ErrorRecord> {
    let wanted = given.trim_end_matches(['\\', ':']);
    let is_it = |lun: &LunId| same_name(volume_name(world, *lun).trim_end_matches(':'), wanted);
    let missing = || {
        not_found(
            format!("{} has no volume '{given}'.", world.host_name(host)),
            "List its volumes with Get-Volume.",
        )
    };
    world.hosts[host].disks.values().map(|it| it.lun).find(is_it).ok_or_else(missing)
}

/// The group and the data volume that the parameters of one side name.
fn requested_side(run: &Invocation<'_>, side: &str) -> Result<(Group, LunId), ErrorRecord> {
    let word = |name: &str| run.word(&format!("{side}{name}"));
    let host = find::host(run.world(), &word("ComputerName"))?;
    let log = find_volume(run.world(), host, &word("LogVolumeName"))?;
    Ok((
        Group { name: word("RGName").into(), host, log },
        find_volume(run.world(), host, &word("VolumeName"))?,
    ))
}

fn new(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let ((source, volume), (destination, copy)) =
        (requested_side(run, "Source")?, requested_side(run, "Destination")?);
    let (settings, is_seeded) = (requested_settings(run, VolumeSettings::default()), run.flag("Seeded"));
    let spec = PartnershipSpec { source, volume, destination, copy, settings, is_seeded };
    if run.carry_out(&run.word(SOURCE_GROUP.name), Order::AddPartnership(spec).into())? {
        run.emit_all(partnerships(run.world()).last().map(|it| object(run.world(), it)));
    }
    Ok(())
}

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-SRPartnership",
    synopsis: "Lists the partnerships of a server, with their current direction.",
    signature: &[COMPUTER.at(0)],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-sites -Replication Synchronous\nGet-SRPartnership HV1",
        output: "DestinationComputerName : DR1\nDestinationRGName       : RG2\nSourceComputerName      : HV1\nSourceRGName            : RG1",
    }],
    run: Run::Now(|run| {
        on_each_host(run, "ComputerName", |run, host| {
            let world = run.world();
            check_reachable(world, host)?;
            let is_own = |it: &&Partnership| {
                it.destination.host == host || lists_group(world, host, it.source.host, it.volume)
            };
            run.emit_all(Vec::from_iter(
                partnerships(world).iter().filter(is_own).map(|it| object(world, it)),
            ));
            Ok(())
        })
    }),
    ..WINDOWS_CMDLET
};

const FIND: Param = Param::new(
    "FindPartnership",
    Kind::Switch,
    "Finds the partnership by the names that are given. Without it, -SourceRGName, -DestinationComputerName and -DestinationRGName are required.",
)
.lab_only(&["FindPartnership"], "Pipe the partnership in from Get-SRPartnership.");

/// The partnership that the names of its groups select. With `-FindPartnership`, a lab with only one needs no name.
fn selected(run: &Invocation<'_>) -> Result<Partnership, ErrorRecord> {
    let missing =
        [SOURCE_GROUP, DESTINATION, DESTINATION_GROUP].into_iter().find(|it| run.value(it.name).is_none());
    if let Some(missing) = missing.filter(|_| !run.flag(FIND.name)) {
        return Err(invalid_argument(
            "MissingMandatoryParameter",
            &format!("{} needs -{}.", run.cmdlet.name, missing.name),
            "Name both groups and the destination server, or pipe the partnership in from Get-SRPartnership.",
        ));
    }
    let names = [SOURCE_GROUP, DESTINATION_GROUP].map(|it| run.text(it.name));
    let found = names
        .into_iter()
        .flatten()
        .map(|name| Ok(find_group(run.world(), name)?.0))
        .collect::<Result<Vec<_>, ErrorRecord>>()?;
    match (&found[..], partnerships(run.world())) {
        ([one, other], _) if one.volume != other.volume => Err(not_found(
            "These two groups are not partners.".into(),
            "List the partnerships with Get-SRPartnership.",
        )),
        ([it, ..], _) | ([], [it]) => Ok(it.clone()),
        ([], _) => Err(invalid_argument(
            "MissingMandatoryParameter",
            "No partnership was specified.",
            "Specify -SourceRGName.",
        )),
    }
}

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-SRPartnership",
    synopsis: "Reverses the direction of a partnership, also after its source was lost, or changes its settings.",
    notes: &[
        "Outside a cluster, the lab registers the volume's VMs on the new source. On Windows, you import them with Import-VM.",
    ],
    signature: &[
        Param::new(
            "NewSourceComputerName",
            Names::Host.kind(),
            "The destination server that becomes the source. -SourceRGName then names its group.",
        )
        .not_with(&[MODE.name, RPO.name, LOG_SIZE.name]),
        SOURCE,
        SOURCE_GROUP,
        DESTINATION,
        DESTINATION_GROUP,
        MODE,
        RPO,
        LOG_SIZE,
        FORCE,
        FIND,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset two-sites -Replication Asynchronous\nInvoke-LabFault SiteLost -Target Main\nWait-Lab 1m\nSet-SRPartnership -NewSourceComputerName DR1 -SourceRGName RG2 -DestinationComputerName HV1 -DestinationRGName RG1 -Force\n(Get-LabRecovery SQL1).LostDataBytes",
        output: "5000",
    }],
    run: Run::Waits(|run| Box::pin(set(run))),
    ..WINDOWS_CMDLET
};

async fn set(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let it = selected(run)?;
    let Some(owner) =
        run.text("NewSourceComputerName").map(|name| find::host(run.world(), name)).transpose()?
    else {
        let action = VolumeAction::Set(requested_settings(run, it.settings));
        return run.carry_out(it.source.name.as_str(), Order::Volume(it.volume, action).into()).map(drop);
    };
    if run.world().servers_of(&it.source, it.volume).contains(&owner) {
        run.warn(format!("{} is already the source.", host_name(run, owner)));
    } else if run.carry_out(
        it.destination.name.as_str(),
        Order::Volume(it.volume, VolumeAction::Reverse(owner)).into(),
    )? {
        let is_online =
            |world: &World| !world.clustered(it.volume) || !world.luns[it.volume].mounted.is_empty();
        wait(run, ONLINE_LIMIT, "Bringing the volume online", is_online).await?;
    }
    Ok(())
}

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-SRPartnership",
    synopsis: "Ends the replication of a volume. The destination stays dismounted until Remove-SRGroup removes its group.",
    notes: &[],
    signature: &[SOURCE, SOURCE_GROUP, DESTINATION, DESTINATION_GROUP, FORCE, FIND],
    examples: &[Example {
        script: "Use-LabPreset two-sites -Replication Synchronous\nGet-SRPartnership HV1 | Remove-SRPartnership -Force\n(Get-SRGroup -Name RG1 -ComputerName HV1).ReplicationStatus",
        output: "NotInPartnership",
    }],
    run: Run::Now(|run| {
        let it = selected(run)?;
        run.carry_out(it.source.name.as_str(), Order::Volume(it.volume, VolumeAction::Remove).into())
            .map(drop)
    }),
    ..SET
};

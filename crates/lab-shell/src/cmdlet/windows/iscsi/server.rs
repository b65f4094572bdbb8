//! The IscsiTarget module. The server is a host with the iSCSI Target Server, or an iSCSI array. A virtual disk is a LUN
//! whose name is its path.

use lab_units::{ArrayId, TargetId};
use lab_world::command::{ArrayKind, LunSpec};
use lab_world::upkeep::edit::{Edit, TargetEdit};

use super::portal::array_or_server;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, invalid_argument};

const SERVER: Param = Param::new(
    "ComputerName",
    Names::Array.kind(),
    "The target server or iSCSI array. The default is the current host, or the only server.",
)
.from_pipe(Pipe::Property);
const TARGET: Param = Param::new("TargetName", Kind::Text, "The target.").at(0).from_pipe(Pipe::Property);
const PATH: Param =
    Param::new("Path", Kind::Text, "The path of the virtual disk, which is the name of its LUN.")
        .at(0)
        .alias(&["DevicePath"])
        .from_pipe(Pipe::Property);
const SIZE: Param = Param::new("SizeBytes", Kind::Size, "The size.").at(1).required().alias(&["Size"]);
const FIXED: Param =
    Param::new("UseFixed", Kind::Switch, "Allocates all the space from the pool immediately.")
        .exact_alias(&["Fixed"]);
const INITIATORS: Param = Param::new(
    "InitiatorIds",
    Kind::List(&Kind::Text),
    "The hosts that may access the target's disks, each written as IQN:, DNSName: or IPAddress: followed by a value.",
);

pub(super) const NEW_TARGET: Cmdlet = Cmdlet {
    name: "New-IscsiServerTarget",
    synopsis: "Creates a target without disks on a target server.",
    signature: &[TARGET.required(), INITIATORS, SERVER],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\n(New-IscsiServerTarget SQL -InitiatorIds 'DNSName:HV1').TargetIqn",
        output: "iqn.1991-05.com.microsoft:array1-sql-target",
    }],
    run: Run::Now(create_target),
    ..WINDOWS_CMDLET
};

pub(super) const GET_TARGET: Cmdlet = Cmdlet {
    name: "Get-IscsiServerTarget",
    synopsis: "Lists the targets of a target server.",
    signature: &[
        TARGET,
        Param::new("Path", Kind::Text, "Only the targets that present this virtual disk.")
            .from_pipe(Pipe::Property),
        SERVER,
    ],
    input: Input::Each,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nNew-IscsiServerTarget SQL | Out-Null\n(Get-IscsiServerTarget SQL).Status",
        output: "NotConnected",
    }],
    run: Run::Now(list_targets),
    ..WINDOWS_CMDLET
};

pub(super) const SET_TARGET: Cmdlet = Cmdlet {
    name: "Set-IscsiServerTarget",
    synopsis: "Sets the hosts that see the disks of a target.",
    signature: &[TARGET.required(), INITIATORS.required(), PASSTHRU, SERVER],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nNew-IscsiServerTarget SQL | Out-Null\n(Set-IscsiServerTarget SQL -InitiatorIds 'DNSName:HV2' -PassThru).InitiatorIds",
        output: "DnsName:HV2",
    }],
    run: Run::Now(set_target),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE_TARGET: Cmdlet = Cmdlet {
    name: "Remove-IscsiServerTarget",
    synopsis: "Deletes a target that has no sessions. Its disks remain.",
    signature: &[TARGET.required(), SERVER],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nNew-IscsiServerTarget SQL | Out-Null\nRemove-IscsiServerTarget SQL\n@(Get-IscsiServerTarget).Count",
        output: "1",
    }],
    run: Run::Now(remove_target),
    ..WINDOWS_CMDLET
};

pub(super) const NEW_DISK: Cmdlet = Cmdlet {
    name: "New-IscsiVirtualDisk",
    synopsis: "Creates a LUN on a target server. The LUN is thin unless you specify -UseFixed.",
    signature: &[
        PATH.required(),
        SIZE,
        FIXED,
        SERVER,
        Param::new("Description", Kind::Text, "Ignored. The lab does not store a description."),
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\n(New-IscsiVirtualDisk E:\\Data.vhdx 10GB).DiskType",
        output: "Dynamic",
    }],
    run: Run::Now(create_disk),
    ..WINDOWS_CMDLET
};

pub(super) const GET_DISK: Cmdlet = Cmdlet {
    name: "Get-IscsiVirtualDisk",
    synopsis: "Lists the LUNs of a target server.",
    signature: &[
        PATH,
        Param::new("TargetName", Kind::Text, "Only the disks mapped to this target.")
            .from_pipe(Pipe::Property),
        SERVER,
    ],
    input: Input::Each,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nNew-IscsiVirtualDisk E:\\Data.vhdx 10GB | Out-Null\n(Get-IscsiVirtualDisk E:\\Data.vhdx).Size",
        output: "10737418240",
    }],
    run: Run::Now(list_disks),
    ..WINDOWS_CMDLET
};

pub(super) const RESIZE_DISK: Cmdlet = Cmdlet {
    name: "Resize-IscsiVirtualDisk",
    synopsis: "Expands a LUN on a target server, and the volume on it.",
    signature: &[PATH.required(), SIZE, SERVER],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nNew-IscsiVirtualDisk E:\\Data.vhdx 10GB | Out-Null\nResize-IscsiVirtualDisk E:\\Data.vhdx 20GB\n(Get-IscsiVirtualDisk E:\\Data.vhdx).Size",
        output: "21474836480",
    }],
    run: Run::Now(resize_disk),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE_DISK: Cmdlet = Cmdlet {
    name: "Remove-IscsiVirtualDisk",
    synopsis: "Deletes a LUN that is not mapped to any target. Unlike Windows, the lab also deletes the file.",
    signature: &[PATH.required(), SERVER],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nNew-IscsiVirtualDisk E:\\Data.vhdx 10GB | Out-Null\nRemove-IscsiVirtualDisk E:\\Data.vhdx\n(Get-IscsiVirtualDisk).Count",
        output: "2",
    }],
    run: Run::Now(remove_disk),
    ..WINDOWS_CMDLET
};

pub(super) const MAP: Cmdlet = Cmdlet {
    name: "Add-IscsiVirtualDiskTargetMapping",
    synopsis: "Maps a disk to a target, so that the target's initiators can see it.",
    signature: &[TARGET.required(), PATH.at(1).required(), SERVER],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nNew-IscsiVirtualDisk E:\\Data.vhdx 10GB | Out-Null\nNew-IscsiServerTarget SQL | Out-Null\nAdd-IscsiVirtualDiskTargetMapping SQL E:\\Data.vhdx\n(Get-IscsiServerTarget SQL).LunMappings.Path",
        output: "E:\\Data.vhdx",
    }],
    run: Run::Now(|run| map(run, true)),
    ..WINDOWS_CMDLET
};

pub(super) const UNMAP: Cmdlet = Cmdlet {
    name: "Remove-IscsiVirtualDiskTargetMapping",
    synopsis: "Unmaps a disk from a target, even while initiators are using it.",
    signature: &[TARGET.required(), PATH.at(1).required(), SERVER],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nRemove-IscsiVirtualDiskTargetMapping array1-quorum Quorum\n(Get-IscsiServerTarget).LunMappings.Path",
        output: "Volume1",
    }],
    run: Run::Now(|run| map(run, false)),
    ..WINDOWS_CMDLET
};

fn server(run: &Invocation<'_>) -> Result<ArrayId, ErrorRecord> {
    let (world, array) = (run.world(), named_server(run)?);
    world.server_of(array).map_or(Ok(()), |host| check_reachable(world, host)).map(|()| array)
}

/// An array has no prompt of its own, so its cmdlets work from anywhere.
fn named_server(run: &Invocation<'_>) -> Result<ArrayId, ErrorRecord> {
    let world = run.world();
    if let Some(name) = run.text("ComputerName").filter(|name| !crate::cmdlet::computer_names::is_local(name))
    {
        return array_or_server(world, name);
    }
    let all: Vec<_> = world.arrays.ids().filter(|id| world.arrays[*id].kind == ArrayKind::Iscsi).collect();
    let arrays: Vec<_> = all.iter().filter(|id| world.server_of(**id).is_none()).collect();
    match (run.entered(), arrays.as_slice(), all.as_slice()) {
        (Some(host), ..) if arrays.is_empty() || world.target_server_on(host).is_some() => {
            array_or_server(world, world.host_name(host).as_str())
        }
        (_, &[only], _) | (_, _, [only]) => Ok(*only),
        _ => Err(invalid_argument(
            "NoTargetServer",
            "No target server was specified.",
            "Specify -ComputerName: a host with the feature FS-iSCSITarget-Server, or an iSCSI array.",
        )),
    }
}

fn targets(run: &mut Invocation<'_>) -> Result<Vec<TargetId>, ErrorRecord> {
    let (array, world) = (server(run)?, run.world());
    let all: Vec<(Name, _)> = world
        .targets
        .iter()
        .filter(|(_, it)| it.array == array)
        .map(|(id, _)| (world.target_name(id).into(), id))
        .collect();
    select_by_name(run, "TargetName", "iSCSI target", &all)
}

fn disks(run: &mut Invocation<'_>) -> Result<Vec<LunId>, ErrorRecord> {
    let (array, world) = (server(run)?, run.world());
    let all: Vec<_> = world
        .luns
        .iter()
        .filter(|(id, it)| it.array == array && world.vhd_of(*id).is_none())
        .map(|(id, it)| (it.name.clone(), id))
        .collect();
    select_by_name(run, "Path", "iSCSI virtual disk", &all)
}

fn initiator_ids(run: &Invocation<'_>) -> Result<Vec<Name>, ErrorRecord> {
    let ids: Vec<Name> = run.texts("InitiatorIds").into_iter().map(Name::from).collect();
    World::admit_initiator_ids(&ids).map(|()| ids).map_err(|refusal| error_of(&refusal))
}

/// Windows takes any id, so one that names no host is only worth a warning.
fn set_initiators(run: &mut Invocation<'_>, target: TargetId, ids: Vec<Name>) -> Result<(), ErrorRecord> {
    let mut hosts = Vec::new();
    for id in &ids {
        let found = run.world().hosts_identified_by(std::slice::from_ref(id));
        if found.is_empty() {
            run.warn(format!("No host in the lab is the initiator '{id}'."));
        }
        hosts.retain(|host| !found.contains(host));
        hosts.extend(found);
    }
    let reads_the_same = run.world().ids_of_initiators(&hosts) == ids;
    edit(
        run,
        if reads_the_same {
            TargetEdit::Initiators(target, hosts)
        } else {
            TargetEdit::InitiatorIds(target, ids)
        },
    )
}

fn edit(run: &mut Invocation<'_>, edit: TargetEdit) -> Result<(), ErrorRecord> {
    submit_upkeep(run, &run.word("TargetName"), Upkeep::Edit(Edit::Array(server(run)?, edit)))
}

fn create_target(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (ids, id) = (initiator_ids(run)?, run.world().targets.next_id());
    edit(run, TargetEdit::Create(run.word("TargetName").into()))?;
    if !run.world().targets.contains(id) {
        return Ok(());
    }
    if !ids.is_empty() {
        set_initiators(run, id, ids)?;
    }
    show_target(run, id)
}

fn set_target(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for id in targets(run)? {
        set_initiators(run, id, initiator_ids(run)?)?;
        if run.passes_thru() {
            show_target(run, id)?;
        }
    }
    Ok(())
}

fn remove_target(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for id in targets(run)? {
        run.admit(&Command::RemoveTarget(id))?;
        if run.should_process(&run.word("TargetName")) {
            edit(run, TargetEdit::Initiators(id, Vec::new()))?;
            run.submit(Command::RemoveTarget(id))?;
        }
    }
    Ok(())
}

fn map(run: &mut Invocation<'_>, on: bool) -> Result<(), ErrorRecord> {
    for id in targets(run)? {
        disks(run)?.into_iter().try_for_each(|lun| edit(run, TargetEdit::Map(id, lun, on)))?;
    }
    Ok(())
}

fn list_targets(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let mut all = targets(run)?;
    if run.value(PATH.name).is_some() {
        let luns = disks(run)?;
        all.retain(|id| luns.iter().any(|lun| run.world().targets[*id].luns.contains(lun)));
    }
    all.into_iter().try_for_each(|id| show_target(run, id))
}

fn show_target(run: &mut Invocation<'_>, id: TargetId) -> Result<(), ErrorRecord> {
    let (world, target) = (run.world(), &run.world().targets[id]);
    let initiators: Vec<_> =
        world.initiator_ids(id).iter().map(|it| super::initiator::listed_id(world, it)).collect();
    let mapping = |(lun, number): (&LunId, u32)| {
        Object::new("LunMapping")
            .with("TargetName", world.target_name(id))
            .with("Path", world.luns[*lun].name.as_str())
            .with("Lun", number)
    };
    let is_used = world.hosts.with_guests().values().any(|host| host.sessions.contains_key(&id));
    let object = Object::new("IscsiServerTarget")
        .with("ComputerName", world.arrays[target.array].name.as_str())
        .with("EnableChap", target.secret.is_some())
        .with("InitiatorIds", initiators)
        .with("LunMappings", target.luns.iter().zip(0..).map(mapping).collect::<Vec<_>>())
        .with("Status", if is_used { "Connected" } else { "NotConnected" })
        .with("TargetIqn", target.iqn.as_str())
        .with("TargetName", world.target_name(id));
    run.emit(object);
    Ok(())
}

fn create_disk(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (path, size) = (run.word("Path"), run.bytes("SizeBytes").unwrap_or_default());
    let spec = LunSpec {
        array: server(run)?,
        name: path.as_str().into(),
        size,
        thin: !run.flag("UseFixed"),
        persistent_reservation: true,
        alua: false,
    };
    if run.carry_out(&path, Command::AddLun(spec))? { list_disks(run) } else { Ok(()) }
}

fn resize_disk(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let size = run.bytes("SizeBytes").unwrap_or_default();
    disks(run)?
        .into_iter()
        .try_for_each(|lun| submit_upkeep(run, &run.word("Path"), Upkeep::ExtendLun(lun, size)))
}

fn remove_disk(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    disks(run)?
        .into_iter()
        .try_for_each(|lun| run.carry_out(&run.word("Path"), Command::RemoveLun(lun)).map(drop))
}

fn list_disks(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let mut all = disks(run)?;
    if run.takes(TARGET.name) && run.value(TARGET.name).is_some() {
        let targets = targets(run)?;
        all.retain(|lun| targets.iter().any(|id| run.world().targets[*id].luns.contains(lun)));
    }
    for id in all {
        let (world, lun) = (run.world(), &run.world().luns[id]);
        run.emit(
            Object::new("IscsiVirtualDisk")
                .with("ComputerName", world.arrays[lun.array].name.as_str())
                .with("DiskType", if lun.thin { "Dynamic" } else { "Fixed" })
                .with("Path", lun.name.as_str())
                .with("SerialNumber", lun.name.as_str())
                .with("Size", lun.size.0),
        );
    }
    Ok(())
}

//! How hosts reach a disk: paths, SCSI commands, and the cluster's record of it.

use lab_units::scsi::{PrKey, ReservationType, ScsiStatus};
use lab_world::command::{ScsiAction, ScsiSpec};
use lab_world::multipath::PathState;
use lab_world::scsi::{Data, Reply};

use super::common::HOSTS;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::CLUSTER;

pub(super) const GET_PATH: Cmdlet = Cmdlet {
    name: "Get-LabPath",
    synopsis: "Lists a host's iSCSI and Fibre Channel paths to LUNs, with the network or fabric and the state of each path.",
    signature: &[HOSTS.from_pipe(Pipe::Either)],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-LabPath HV1",
        output: "Host Lun     Network State\n---- ---     ------- -----\nHV1  Quorum  iSCSI   Active\nHV1  Volume1 iSCSI   Active",
    }],
    run: Run::Now(get_path),
    ..LAB_CMDLET
};

const PATH_VIEW: View =
    table("LabPath", "a path", &[same("Host"), same("Lun"), same("Network"), same("State")]);

fn get_path(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for host in find::hosts(run.world(), &run.texts("Host"))? {
        let world = run.world();
        let object = |lun, (network, state): (lab_units::NetworkId, PathState)| {
            Object::of(&PATH_VIEW)
                .with("Host", world.host_name(host).as_str())
                .with("Lun", world.luns[lun].name.as_str())
                .with("Network", world.networks[network].name.as_str())
                .with("State", state_word(state))
                .with("Optimized", world.is_optimised(lun, network))
        };
        let paths: Vec<_> = world
            .luns
            .ids()
            .filter(|lun| !world.is_virtual_disk(*lun))
            .map(|lun| (lun, world.paths(host, lun)))
            .collect();
        let is_direct = paths.iter().any(|(lun, paths)| paths.is_empty() && world.reaches_lun(host, *lun));
        let note = is_direct.then(|| {
            format!(
                "{} reaches LUNs whose paths the lab does not model. Get-LabLun lists them.",
                world.host_name(host)
            )
        });
        let objects: Vec<Object> = paths
            .into_iter()
            .flat_map(|(lun, paths)| paths.into_iter().map(move |path| object(lun, path)))
            .collect();
        run.emit_all(objects);
        if let Some(note) = note {
            run.warn(note);
        }
    }
    Ok(())
}

const fn state_word(state: PathState) -> &'static str {
    match state {
        PathState::Active => "Active",
        PathState::Standby => "Standby",
        PathState::Failed => "Failed",
        PathState::SecondDisk => "SecondDisk",
        PathState::Unzoned => "Unzoned",
    }
}

const ACTIONS: &[(&str, ScsiAction)] = &[
    ("Register", ScsiAction::Register),
    ("RegisterAndIgnore", ScsiAction::RegisterAndIgnore),
    ("Reserve", ScsiAction::Reserve),
    ("Release", ScsiAction::Release),
    ("Clear", ScsiAction::Clear),
    ("Preempt", ScsiAction::Preempt),
    ("PreemptAndAbort", ScsiAction::PreemptAndAbort),
    ("ReadKeys", ScsiAction::ReadKeys),
    ("ReadReservation", ScsiAction::ReadReservation),
    ("Read", ScsiAction::Read),
    ("Write", ScsiAction::Write),
    ("TestUnitReady", ScsiAction::TestUnitReady),
    ("Inquiry", ScsiAction::Inquiry),
    ("Reset", ScsiAction::Reset),
];

const WORDS: &[&str] = &{
    let (mut words, mut at) = ([""; ACTIONS.len()], 0);
    while at < words.len() {
        words[at] = ACTIONS[at].0;
        at += 1;
    }
    words
};

const TYPES: &[&str] = &[
    "WriteExclusive",
    "ExclusiveAccess",
    "WriteExclusiveRegistrantsOnly",
    "ExclusiveAccessRegistrantsOnly",
    "WriteExclusiveAllRegistrants",
    "ExclusiveAccessAllRegistrants",
];

pub(super) const INVOKE_SCSI: Cmdlet = Cmdlet {
    name: "Invoke-LabScsi",
    synopsis: "Sends one SCSI command from one host to a LUN and shows the response.",
    signature: &[
        Param::new("Lun", Names::Lun.kind(), "The LUN.").at(0).required(),
        Param::new("From", Names::Host.kind(), "The host that sends the command.").at(1).required(),
        Param::new("Action", Kind::Choice(WORDS), "What.").at(2).required(),
        Param::new("Key", Kind::Int, "The sender's own key. The default is 0."),
        Param::new("ServiceKey", Kind::Int, "The key to register or to preempt. The default is 0."),
        Param::new("Type", Kind::Choice(TYPES), "The type of the reservation."),
    ],
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nNew-LabArray ARRAY1 -Kind FibreChannel -Pool 4TB | Out-Null\nNew-LabLun ARRAY1 -Name L1 -Size 1GB | Grant-LabLun -To HV1\nInvoke-LabScsi L1 -From HV1 -Action Register -ServiceKey 0xA1\nInvoke-LabScsi L1 -From HV1 -Action Reserve -Key 0xA1 -Type WriteExclusive\nInvoke-LabScsi L1 -From HV1 -Action ReadKeys\nInvoke-LabScsi L1 -From HV1 -Action ReadReservation",
        output: "Status Sense Keys Holder Type Generation\n------ ----- ---- ------ ---- ----------\nGOOD\nStatus Sense Keys Holder Type Generation\n------ ----- ---- ------ ---- ----------\nGOOD\nStatus Sense Keys  Holder Type Generation\n------ ----- ----  ------ ---- ----------\nGOOD         {161}                      1\nStatus Sense Keys Holder Type           Generation\n------ ----- ---- ------ ----           ----------\nGOOD                 161 WriteExclusive          1",
    }],
    run: Run::Now(invoke_scsi),
    ..LAB_CMDLET
};

pub(crate) fn action_word(action: ScsiAction) -> &'static str {
    ACTIONS.iter().find(|(_, known)| *known == action).map_or("", |(word, _)| word)
}

fn invoke_scsi(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("Lun");
    let action = run.word("Action");
    let spec = ScsiSpec {
        lun: find::lun(run.world(), &name)?,
        host: find::host(run.world(), &run.word("From"))?,
        action: ACTIONS.iter().find(|(word, _)| *word == action).expect("one of the words was chosen").1,
        key: key(run, "Key"),
        service_key: key(run, "ServiceKey"),
        kind: run.text("Type").and_then(ReservationType::from_name),
    };
    let command = Command::Scsi(spec.clone());
    run.admit(&command)?;
    let reply = run.world().scsi_answer(&spec);
    if run.carry_out(&name, command)? {
        run.emit(reply_object(&reply));
    }
    Ok(())
}

/// Keys are unsigned 64-bit numbers, but the console's numbers are signed.
fn key(run: &Invocation<'_>, name: &str) -> PrKey {
    PrKey(run.int(name).unwrap_or(0).cast_unsigned())
}

fn key_value(key: PrKey) -> Value {
    Value::Int(key.0.cast_signed())
}

const SCSI_ANSWER_VIEW: View = table(
    "LabScsiAnswer",
    "a response to a SCSI command",
    &[same("Status"), same("Sense"), same("Keys"), same("Holder"), same("Type"), same("Generation")],
);

fn reply_object(reply: &Reply) -> Object {
    let sense = match reply.status {
        ScsiStatus::CheckCondition(sense) => Some(sense.to_string()),
        ScsiStatus::Good | ScsiStatus::ReservationConflict | ScsiStatus::FunctionComplete => None,
    };
    let (mut keys, mut holder, mut kind, mut generation) = (Value::Null, Value::Null, Value::Null, None);
    match &reply.data {
        Data::None | Data::FullStatus { .. } | Data::TasksAborted(_) => (),
        Data::Keys { generation: at, keys: all } => {
            generation = Some(*at);
            keys = Value::list(all.iter().copied().map(key_value).collect());
        }
        Data::Reservation { generation: at, reservation } => {
            generation = Some(*at);
            if let Some(reservation) = reservation {
                holder = key_value(reservation.key);
                kind = reservation.kind.name().into();
            }
        }
    }
    Object::of(&SCSI_ANSWER_VIEW)
        .with("Status", reply.status.to_string())
        .with("Sense", sense)
        .with("Keys", keys)
        .with("Holder", holder)
        .with("Type", kind)
        .with("Generation", generation)
}

pub(super) const UPDATE_CLUSTER_DISK: Cmdlet = Cmdlet {
    name: "Update-LabClusterDisk",
    synopsis: "Rescans the volumes of a clustered disk, like Refresh in the storage node of Cluster Manager.",
    signature: &[
        Param::new("Name", Names::ClusterDisk.kind(), "The disk.").at(0).required().from_pipe(Pipe::Either),
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nUpdate-LabClusterDisk 'Cluster Disk 2'",
        output: "Name           Volumes\n----           -------\nCluster Disk 2 {\\\\?\\Volume{2-1}\\}",
    }],
    run: Run::Now(update_cluster_disk),
    ..LAB_CMDLET
};

const CLUSTER_DISK_VIEW: View = plain("LabClusterDisk", "a cluster disk");

fn update_cluster_disk(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    let lun = find::cluster_disk(run.world(), &name)?;
    if run.carry_out(&name, Command::RefreshDisk(lun))? {
        let paths = volumes(run.world(), lun);
        run.emit(Object::of(&CLUSTER_DISK_VIEW).with("Name", name).with("Volumes", paths));
    }
    Ok(())
}

/// The paths by which the resource knows its volumes, with the number the disk has on the node that answers.
fn volumes(world: &World, lun: lab_units::LunId) -> Vec<String> {
    let number = world.answering().and_then(|host| world.disk_number(host, lun)).unwrap_or_default();
    let known = world.cluster().and_then(|cluster| cluster.volumes.get(&lun)).copied().unwrap_or_default();
    (1..=known.count).map(|volume| known.path(number, volume)).collect()
}

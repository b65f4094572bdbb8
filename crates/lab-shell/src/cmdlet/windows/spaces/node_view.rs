//! `Get-PhysicalDiskStorageNodeView`: which nodes see a drive, and which one holds it (facts: s2d C3).

use lab_world::spaces::DriveState;

use super::domain::NODES;
use super::drive::DRIVES;
use super::scope::Scope;
use super::select::{Noun, SESSION, given_of, is_given, shown};
use super::thing::Thing;
use crate::cmdlet::prelude::*;

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-PhysicalDiskStorageNodeView",
    aliases: &["Get-PhysicalDiskSNV"],
    synopsis: "Lists each drive once for every node that sees it, and shows which node it is installed in.",
    signature: &[
        Param::new("StorageNode", Kind::Any, "Only this node.").at(0).from_pipe(Pipe::Type(&["StorageNode"])),
        Param::new("PhysicalDisk", Kind::Any, "Only this drive.")
            .at(1)
            .from_pipe(Pipe::Type(&["PhysicalDisk"])),
        SESSION,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\n(Get-PhysicalDisk -SerialNumber WP0001 | Get-PhysicalDiskStorageNodeView).IsPhysicallyConnected",
        output: "True\nFalse\nFalse",
    }],
    run: Run::Now(list),
    ..WINDOWS_CMDLET
};

fn list(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for scope in Scope::all(run)? {
        let nodes = given_or_all(run, &scope, "StorageNode", &NODES)?;
        for drive in given_or_all(run, &scope, "PhysicalDisk", &DRIVES)? {
            let Some(holder) = connected_node(run, &scope, drive) else { continue };
            for host in scope.hosts() {
                if nodes.contains(&Thing::Node(host)) && drive.is_related(&scope, Thing::Node(host)) {
                    run.charge(1)?;
                    run.emit(
                        node_view_object(run, &scope, drive, host)
                            .with("IsPhysicallyConnected", host == holder),
                    );
                }
            }
        }
    }
    Ok(())
}

fn given_or_all(
    run: &Invocation<'_>,
    scope: &Scope,
    param: &str,
    noun: &Noun,
) -> Result<Vec<Thing>, ErrorRecord> {
    if is_given(run, param) { given_of(run, scope, param, noun) } else { Ok((noun.all)(scope)) }
}

/// The node that holds a drive. Reports a gap where Windows may list other nodes than the lab does.
fn connected_node(run: &mut Invocation<'_>, scope: &Scope, drive: Thing) -> Option<HostId> {
    let (host, is_known) = match drive {
        Thing::Drive(id) => {
            let drive = scope.spaces.drive(id);
            let are_all_up = scope.hosts().into_iter().all(|it| scope.world.admit_running(it).is_ok());
            (drive.host, are_all_up && scope.spaces.drive_state(drive) != DriveState::Lost)
        }
        Thing::OtherDisk(at) => {
            let (host, disk) = &scope.other_disks[at];
            let is_system = disk.get("DeviceId").is_some_and(|it| it.as_str() == Some("0"));
            (*host, is_system || scope.cluster_name().is_none() || scope.plain_drive(*host, disk).is_some())
        }
        _ => return None,
    };
    if !is_known {
        run.gap(
            "The lab does not model each node's view of a LUN or a lost drive, or of any drive while a node is down.",
            "On Windows, other nodes may be listed or connected.",
        );
    }
    Some(host)
}

fn node_view_object(run: &Invocation<'_>, scope: &Scope, drive: Thing, host: HostId) -> Object {
    let (disk, node) = (shown(run, scope, drive), scope.world.host_name(host));
    let provider = scope.cluster_name().unwrap_or(node.as_str());
    let id = format!(
        r#"{{1}}\\{provider}\root/Microsoft/Windows/Storage/Providers_v2\SPACES_StorageNode.ObjectId="{}:SN:{node}""#,
        scope.unique_id("StorageProvider", provider)
    );
    ["HealthStatus", "OperationalStatus", "PSComputerName"]
        .into_iter()
        .fold(Object::new("StorageNodeToPhysicalDisk"), |it, name| it.with(name, disk.member(name)))
        .with("DiskNumber", disk.member("DeviceId").to_string().parse::<u32>().ok())
        .with("StorageNodeObjectId", id)
        .with("StorageNode", shown(run, scope, Thing::Node(host)))
        .with("PhysicalDisk", disk)
}

//! Removes roles, resources and clusters, and what a cluster left on a host (facts: roles §12).

use lab_world::refusal::UpkeepRefusal;

use super::common::{CLUSTER, CLUSTER_INPUT, cluster_info, database};
use super::resources::management_resources::find_to_stop;
use super::resources::resource::RESOURCE as RESOURCE_NAME;
use super::roles::group::{given_roles, role_of};
use crate::cmdlet::prelude::*;

pub(super) const GROUP: Cmdlet = Cmdlet {
    name: "Remove-ClusterGroup",
    synopsis: "Removes a role. Its VM stays on its node, and its disks go to Available Storage.",
    signature: &[
        Param::new("Name", Kind::List(&Names::Role.kind()), "The roles.")
            .at(0)
            .alias(&["InputObject"])
            .from_pipe(Pipe::Either),
        Param::new("VMId", Kind::Text, "The role of the VM with this identifier."),
        Param::new(
            "RemoveResources",
            Kind::Switch,
            "Also removes the role's resources. Required if the role has any.",
        ),
        FORCE,
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nRemove-ClusterGroup APP -RemoveResources -Force\nGet-VM APP -ComputerName N1 | Format-Table Name, State, IsClustered",
        output: "Name   State IsClustered\n----   ----- -----------\nAPP  Running       False",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(remove_groups)),
    ..WINDOWS_CMDLET
};

pub(super) const RESOURCE: Cmdlet = Cmdlet {
    name: "Remove-ClusterResource",
    synopsis: "Removes a disk in Available Storage, a VM or a service from the cluster.",
    signature: &[RESOURCE_NAME.list_in_windows(), FORCE, CLUSTER],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nRemove-ClusterResource 'Virtual Machine APP' -Force",
        output: "WARNING: The lab removed the whole role APP. Windows keeps the rest of it.",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(remove_resource)),
    ..WINDOWS_CMDLET
};

pub(super) const DESTROY: Cmdlet = Cmdlet {
    name: "Remove-Cluster",
    synopsis: "Destroys a cluster that has no roles. Its disks are left offline.",
    signature: &[
        CLUSTER_INPUT.at(0),
        Param::new(
            "CleanupAD",
            Kind::Switch,
            "Deletes the cluster's computer object, which is otherwise only disabled.",
        ),
        FORCE,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nRemove-Cluster -Force\nGet-ADComputer CLUSTER1",
        output: "Name     DNSHostName           Enabled\n----     -----------           -------\nCLUSTER1 CLUSTER1.lab.wolfpack False",
    }],
    run: Run::Needs(
        &[Need::StableCluster],
        &Run::Now(|run| {
            let name = cluster_info(run.world())?.name.clone();
            submit_upkeep(run, name.as_str(), Upkeep::RemoveCluster(run.flag("CleanupAD")))
        }),
    ),
    ..WINDOWS_CMDLET
};

pub(super) const CLEAR: Cmdlet = Cmdlet {
    name: "Clear-ClusterNode",
    synopsis: "Deletes the cluster configuration from a host that was off when it was evicted.",
    signature: &[
        Param::new(
            "Name",
            Kind::List(&Names::Host.kind()),
            "The hosts. The default is the host of the current Enter-PSSession.",
        )
        .at(0)
        .from_pipe(Pipe::Either),
        FORCE,
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Era 2022\nStop-LabHost N3\nWait-Lab 1m\nRemove-ClusterNode N3\nStart-LabHost N3\nWait-Lab 2m\nClear-ClusterNode N3 -Force\nAdd-ClusterNode N3",
        output: "Name ID State Type\n---- -- ----- ----\nN3    3 Up    Node",
    }],
    run: Run::Needs(
        &[Need::AnyComputer, Need::NodeNames, Need::NoConnection, Need::StableCluster],
        &Run::Now(|run| {
            on_each_host(run, "Name", |run, host| {
                submit_upkeep(run, &host_name(run, host), Upkeep::ClearNode(host)).map_err(|error| match &*error.id {
                    "HostInCluster" => error.hint("Evict the node first with Remove-ClusterNode. If you have already done so, reconnect the node so that it learns of its eviction."),
                    _ => error,
                })
            })
        }),
    ),
    ..WINDOWS_CMDLET
};

fn remove_groups(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (world, database) = (run.world(), database(run)?);
    let by_id = run.text("VMId").map(|id| role_of(world, database, id));
    let rows: Vec<_> = run
        .texts("Name")
        .iter()
        .map(String::as_str)
        .map(given_roles(run))
        .chain(by_id)
        .collect::<Result<_, _>>()?;
    if rows.is_empty() {
        return Err(ErrorRecord::mistake(Category::InvalidArgument, "NoRoleNamed", "No role was specified.")
            .hint("Specify -Name or -VMId."));
    }
    for row in rows {
        let group = row
            .groups
            .first()
            .ok_or_else(|| error_of(&Refusal::from(UpkeepRefusal::NotARole(row.name.clone()))))?;
        run.admit(&Command::Upkeep(Upkeep::RemoveRole(*group)))?;
        if !run.flag("RemoveResources") {
            let error = ErrorRecord::refusal(
                Category::InvalidOperation,
                "GroupNotEmpty",
                format!("{} still has resources.", row.name),
            );
            return Err(error.hint("Add -RemoveResources.").rule("facts: roles §12"));
        }
        submit_upkeep(run, row.name.as_str(), Upkeep::RemoveRole(*group))?;
    }
    Ok(())
}

fn remove_resource(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let resource = find_to_stop(run.world(), database(run)?, &run.word("Name"))?;
    let name = resource.name.as_str();
    if let Ok(lun) = find::cluster_disk(run.world(), name) {
        return submit_upkeep(run, name, Upkeep::RemoveDisk(lun));
    }
    if run.carry_out(name, Command::Upkeep(Upkeep::RemoveRole(resource.group)))? {
        run.warn(format!(
            "The lab removed the whole role {}. Windows keeps the rest of it.",
            resource.owner_group
        ));
    }
    Ok(())
}

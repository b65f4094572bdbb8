//! Lists, adds and evicts nodes.

use lab_cluster::{ClusterService, Order};
use lab_world::refusal::ClusterRefusal;
use lab_world::spaces;

use super::drain::{PROPAGATION_LIMIT, node_entry};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{
    CLUSTER, CLUSTER_INPUT, database, emit_node, node_name, node_object, nodes_or_entered, optional_node,
};
use crate::cmdlet::windows::common::{wait, wait_limit, wait_on_each_host};
use crate::cmdlet::windows::spaces::scope::COPY_LIMIT;

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-ClusterNode",
    synopsis: "Lists the nodes of the cluster as the responding node sees them.",
    notes: &[
        "The ID of a node is a number, whereas on Windows it is a string. The table always has an ID column, which newer Windows versions omit.",
    ],
    signature: &[
        Param::new("Name", Kind::List(&Names::Node.kind()), "Only these names. Wildcards are allowed.")
            .at(0)
            .from_pipe(Pipe::Either),
        CLUSTER,
        Param::new(
            "InputObject",
            Kind::Any,
            "The cluster, or a role, resource or volume whose owner node you want.",
        )
        .from_pipe(Pipe::Type(&["ClusterGroup", "ClusterResource", "ClusterSharedVolume"])),
    ],
    input: Input::Each,
    examples: &[
        Example {
            script: "Use-LabPreset two-node-csv -Era 2008R2 -Seed 1\nGet-ClusterNode",
            output: "Name ID State\n---- -- -----\nHV1   1 Up\nHV2   2 Up",
        },
        Example {
            script: "Use-LabPreset cluster -Nodes 2 -Witness None -Era 2012R2 -Seed 1\nGet-ClusterNode | Format-Table Name, NodeWeight, DynamicWeight",
            output: "Name NodeWeight DynamicWeight\n---- ---------- -------------\nN1            1             1\nN2            1             0",
        },
    ],
    run: Run::Needs(&[Need::NodeNames], &Run::Now(get_nodes)),
    ..WINDOWS_CMDLET
};

fn get_nodes(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let owner = run.value("InputObject").map(|given| given.member("OwnerNode")).filter(Value::is_true);
    let owner = owner.map(|name| find::node(run.world(), &name.to_string())).transpose()?;
    let ids = database(run)?.nodes.keys().copied().filter(|node| owner.is_none_or(|owner| owner == *node));
    let all: Vec<(Name, NodeId)> = ids.map(|node| (node_name(run.world(), node), node)).collect();
    for node in select_by_name(run, "Name", "cluster node", &all)? {
        let object = node_object(run.world(), database(run)?, node);
        run.emit(object);
    }
    Ok(())
}

/// Long enough for a join that can succeed.
const LIMIT: SimDuration = SimDuration::from_secs(60);

pub(crate) const ADD: Cmdlet = Cmdlet {
    name: "Add-ClusterNode",
    synopsis: "Adds hosts to the cluster. They need Failover Clustering and the cluster's version of Windows, or the next one.",
    signature: &[
        Param::new(
            "Name",
            Kind::List(&Names::Computer.kind()),
            "The hosts. The default is the host of the current Enter-PSSession.",
        )
        .at(0)
        .from_pipe(Pipe::Either),
        CLUSTER_INPUT,
        Param::new("NoStorage", Kind::Switch, "Adds no disks with the node. The lab never adds any."),
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Witness None -Era 2012R2 -Seed 1\nRemove-ClusterNode N3 -Force\nAdd-ClusterNode N3",
        output: "Name ID State\n---- -- -----\nN3    3 Up",
    }],
    run: Run::Needs(&[Need::NodeNames, Need::StableCluster], &Run::Waits(|run| Box::pin(add(run)))),
    ..WINDOWS_CMDLET
};

async fn add(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    wait_on_each_host(run, "Name", async |run, host| {
        database(run)?;
        let name = host_name(run, host);
        await_eviction(run, host).await?;
        if run.carry_out(&name, Command::AddNode(host))? {
            wait(run, LIMIT, &format!("Adding {name}"), |world| is_member(world, host)).await?;
            if run.is_printed() {
                run.advise_script_file("On Windows, Add-ClusterNode may return nothing.");
            }
            run.world().node_of(host).into_iter().for_each(|node| emit_node(run, node));
        }
        Ok(())
    })
    .await
}

/// After an eviction the next node waits (facts: membership §6, AddEvictDelay).
async fn await_eviction(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let command = run.world().address(Command::AddNode(host));
    let refused = run.session().admit(&command);
    match refused {
        Err(Refusal::Cluster(ClusterRefusal::AfterEviction(left))) if run.waits() && !run.is_what_if() => {
            let then = run.session().now() + left;
            run.advance_to(then).await
        }
        Ok(()) | Err(_) => Ok(()),
    }
}

fn is_member(world: &World, host: HostId) -> bool {
    world.hosts[host].service().is_some_and(ClusterService::is_quorate)
}

pub(crate) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-ClusterNode",
    synopsis: "Evicts nodes from the cluster, and their roles fail over. The eviction is refused if the cluster would lose quorum.",
    signature: &[
        optional_node("The nodes. The default is the host of the current Enter-PSSession."),
        FORCE,
        Param::new(
            "CleanupDisks",
            Kind::Switch,
            "First moves the Storage Spaces Direct data off the node's drives, and waits for that to finish.",
        ),
        CLUSTER,
        WAIT,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Witness None -Era 2012R2 -Seed 1\nRemove-ClusterNode N3 -Force\nGet-ClusterNode",
        output: "Name ID State\n---- -- -----\nN1    1 Up\nN2    2 Up",
    }],
    run: Run::Needs(&[Need::NodeNames, Need::StableCluster], &Run::Waits(|run| Box::pin(remove(run)))),
    ..WINDOWS_CMDLET
};

async fn remove(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for node in nodes_or_entered(run)? {
        database(run)?;
        let name = node_name(run.world(), node).to_string();
        if run.should_process(&name) {
            let host = run.world().host_of(node);
            let (command, limit) = match host.filter(|_| run.flag("CleanupDisks")) {
                Some(host) => (Command::Spaces(Box::new(spaces::Order::EmptyNode(host))), COPY_LIMIT),
                None => (Command::Cluster(Order::Evict(node)), PROPAGATION_LIMIT),
            };
            run.submit(command)?;
            if !run.flag("CleanupDisks")
                && run.world().drives().any(|it| Some(it.host) == host && it.is_pooled())
            {
                run.warn(format!(
                    "The drives of {name} remain in the pool as lost drives, because -CleanupDisks was not specified."
                ));
            }
            wait(run, wait_limit(run, limit), &format!("Evicting {name}"), |world| {
                node_entry(world, node).is_none()
            })
            .await?;
            // Without quorum no node lists it, even if it has not been evicted.
            if run.world().host_of(node).is_some() {
                database(run)?;
            }
        }
    }
    Ok(())
}

//! `Remove-ClusterNode`: evicts nodes.

use lab_cluster::Order;
use lab_world::{Command, spaces};

use super::common::{CLUSTER, database, node_name, nodes_or_entered, optional_node};
use super::suspend_clusternode::{PROPAGATION_LIMIT, node_entry};
use crate::bind::signature::{Kind, Param};
use crate::cmdlet::windows::common::FORCE;
use crate::cmdlet::windows::common::{WAIT, wait, wait_limit};
use crate::cmdlet::windows::spaces::scope::COPY_LIMIT;
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Need, Run};
use crate::error::ErrorRecord;

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Remove-ClusterNode",
    aliases: &[],
    synopsis: "Evicts nodes from the cluster; their roles fail over. Refused where quorum would be lost.",
    signature: &[
        optional_node("The nodes; without it the host entered with Enter-PSSession."),
        FORCE,
        Param::new(
            "CleanupDisks",
            Kind::Switch,
            "First moves the data of Storage Spaces Direct off its drives, and waits for that.",
        ),
        CLUSTER,
        WAIT,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Witness None -Era 2012R2 -Seed 1\nRemove-ClusterNode N3 -Force\nGet-ClusterNode",
        output: "Name ID State\n---- -- -----\nN1    1 Up\nN2    2 Up",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(self::run(run)))),
};

async fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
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
                    "The drives of {name} stay in the pool as lost, because -CleanupDisks was not given."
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

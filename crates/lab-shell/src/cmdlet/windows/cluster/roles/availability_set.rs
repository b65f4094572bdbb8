//! `New-ClusterAvailabilitySet`: roles that keep apart. Virtual Machine Manager does the same (S0-13).

use lab_cluster::Order;

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{CLUSTER, database};

pub(crate) const CMDLET: Cmdlet = Cmdlet {
    name: "New-ClusterAvailabilitySet",
    synopsis: "Keeps roles on different nodes by giving them one anti-affinity class name, as Virtual Machine Manager does. Windows has this cmdlet in 2025; the lab accepts it in every version.",
    signature: &[
        Param::new("Name", Kind::Text, "The name of the set.").at(0).required(),
        Param::new("Group", Kind::List(&Names::Role.kind()), "The roles in the set.").at(1).required(),
        CLUSTER,
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Era 2022 -Seed 1\nNew-LabRole SQL1, SQL2 -Node N1 | Out-Null\nNew-ClusterAvailabilitySet Database -Group SQL1, SQL2\n(Get-ClusterGroup SQL2).AntiAffinityClassNames",
        output: "Database",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(run)),
    ..WINDOWS_CMDLET
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    let groups: Result<Vec<_>, _> =
        run.texts("Group").iter().map(|role| find::group(run.world(), role)).collect();
    for group in groups? {
        let others = database(run)?.affinity.classes(group).filter(|class| !class.is(&name)).cloned();
        let names = others.chain([name.as_str().into()]).collect();
        run.carry_out(&name, Command::Cluster(Order::SetClasses(group, names)))?;
    }
    Ok(())
}

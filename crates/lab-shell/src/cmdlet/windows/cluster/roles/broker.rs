//! The three cmdlets that create a Hyper-V Replica Broker (facts: replication H4, C8).

use lab_world::service::{ServiceKind, ServiceSpec};
use lab_world::sites::Order;

use super::service_role::{ADDRESS, add_service_role};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{CLUSTER_INPUT, database};
use crate::cmdlet::windows::system::arguments::not_modelled;
use crate::mirror::sites::BROKER_TYPE;

const EXAMPLE: &[Example] = &[Example {
    script: "Use-LabPreset two-sites -Replication None\nAdd-ClusterServerRole -Name BROKER1 -StaticAddress 10.0.1.150 | Out-Null\nAdd-ClusterResource -Name Broker -Type 'Virtual Machine Replication Broker' -Group BROKER1 | Out-Null\nAdd-ClusterResourceDependency Broker BROKER1\n(Get-ClusterGroup BROKER1).State",
    output: "Online",
}];

pub(crate) const ADD_SERVER_ROLE: Cmdlet = Cmdlet {
    name: "Add-ClusterServerRole",
    synopsis: "Creates a role with only a name and an address, as the start of a Hyper-V Replica Broker.",
    signature: &[
        Param::new("Name", Kind::Text, "The role's name.").at(0).required(),
        ADDRESS,
        CLUSTER_INPUT,
        WAIT,
    ],
    changes: true,
    confirms: Confirms::Never,
    examples: EXAMPLE,
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(add_server_role(run)))),
    ..WINDOWS_CMDLET
};

async fn add_server_role(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    let spec = ServiceSpec::clustered(name.as_str().into(), ServiceKind::Generic, None);
    add_service_role(run, &name, Command::AddService(spec)).await
}

pub(crate) const ADD_RESOURCE: Cmdlet = Cmdlet {
    name: "Add-ClusterResource",
    synopsis: "Adds a Hyper-V Replica Broker to a role. The lab adds no other type of resource this way.",
    notes: &[
        "The broker is online whenever its role is. Get-ClusterResource lists it under the role's name.",
    ],
    signature: &[
        Param::new("Name", Kind::Text, "The name of the resource.").at(0).required(),
        Param::new("Group", Names::Role.kind(), "A role that Add-ClusterServerRole has created.")
            .at(1)
            .required(),
        Param::new("ResourceType", Kind::Text, "Virtual Machine Replication Broker.")
            .at(2)
            .required()
            .alias(&["Type", "ResType"]),
        CLUSTER_INPUT,
    ],
    changes: true,
    confirms: Confirms::Never,
    examples: EXAMPLE,
    run: Run::Needs(&[Need::StableCluster], &Run::Now(add_resource)),
    ..WINDOWS_CMDLET
};

fn add_resource(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    database(run)?;
    let group = find::group(run.world(), &run.word("Group"))?;
    let is_broker = same_name(&run.word("ResourceType"), BROKER_TYPE);
    let Some((role, _)) = run.world().service_of(group).filter(|_| is_broker) else {
        return Err(not_modelled(
            "The lab adds only a Replica Broker as a single resource, and only to a role with a name.",
            "Other roles come with their resources: use Add-ClusterVirtualMachineRole, Add-ClusterFileServerRole or Add-ClusterGenericServiceRole.",
        ));
    };
    run.carry_out(&run.word("Name"), Order::AddBroker(role).into()).map(drop)
}

pub(crate) const ADD_DEPENDENCY: Cmdlet = Cmdlet {
    name: "Add-ClusterResourceDependency",
    synopsis: "Makes a Hyper-V Replica Broker depend on the name of its role. In the lab it always does, and no other dependency can be added.",
    signature: &[
        Param::new("Resource", Kind::Text, "The broker.").at(0).required(),
        Param::new("Provider", Kind::Text, "The name of its role.").at(1).required(),
        CLUSTER_INPUT,
    ],
    examples: EXAMPLE,
    run: Run::Now(add_dependency),
    ..WINDOWS_CMDLET
};

fn add_dependency(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    database(run)?;
    let broker = run.world().broker_of(run.world().cluster_id());
    if broker.is_some() && broker == find::service(run.world(), &run.word("Provider")) {
        return Ok(());
    }
    Err(not_modelled(
        "In the lab, the disks and files of a role determine its dependencies.",
        "Add-ClusterGroupSetDependency orders whole roles.",
    ))
}

//! What Hyper-V answers while Hyper-V Replica is not set up, which it never is in the lab.

use super::vm::{OF_VM, VM_OBJECT, selected_or_all_vms};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::not_found;

const NONE: &str = "WARNING: Gap in the lab, line 2: The lab has no Hyper-V Replica, so no VM is replicated. Any part of a script that handles replicas remains untested.\n0";

const fn filter(name: &'static str) -> Param {
    Param::new(name, Kind::Text, "Ignored, because the lab has no replicas.")
}

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-VMReplication",
    synopsis: "Lists the VMs that are replicated. The lab has none.",
    signature: &[
        OF_VM.alias(&["Name"]),
        VM_OBJECT,
        filter("ReplicationState").alias(&["State"]),
        filter("ReplicationHealth").alias(&["Health"]),
        filter("ReplicationMode").alias(&["Mode"]),
        filter("ReplicationRelationshipType"),
        filter("PrimaryServerName"),
        filter("ReplicaServerName"),
        VM_HOST,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\n@(Get-VMReplication -ComputerName HV1).Count",
        output: NONE,
    }],
    run: Run::Now(list),
    ..WINDOWS_CMDLET
};

pub(super) const MEASURE: Cmdlet = Cmdlet {
    name: "Measure-VMReplication",
    synopsis: "Shows the statistics of the VMs that are replicated. The lab has none.",
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\n@(Measure-VMReplication -ComputerName HV1).Count",
        output: NONE,
    }],
    ..GET
};

pub(super) const SERVER: Cmdlet = Cmdlet {
    name: "Get-VMReplicationServer",
    synopsis: "Shows whether a host accepts replicas. In the lab, no host does.",
    signature: &[VM_HOST.at(0)],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\n(Get-VMReplicationServer HV1).ReplicationEnabled",
        output: "False",
    }],
    run: Run::Now(|run| {
        on_each_host(run, "ComputerName", |run, host| {
            check_reachable(run.world(), host)?;
            let server = Object::new("VMReplicationServer").with("ComputerName", host_name(run, host));
            run.emit(server.with("ReplicationEnabled", false));
            Ok(())
        })
    }),
    ..WINDOWS_CMDLET
};

/// A VM that is asked for by name is an error (assumed).
fn list(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    run.gap(
        "The lab has no Hyper-V Replica, so no VM is replicated.",
        "Any part of a script that handles replicas remains untested.",
    );
    for vm in selected_or_all_vms(run, "VMName")? {
        let name = &run.world().vms[vm].name;
        if run.texts("VMName").iter().any(|asked| name.is(asked)) {
            let fact = format!("Replication is not enabled for the virtual machine {name}.");
            run.write_error(not_found(fact, "Its ReplicationState is Disabled."));
        }
    }
    Ok(())
}

//! What a host answers about parts of Windows that the lab never sets up (facts: wmi §5).

use crate::cmdlet::prelude::*;

const NAME: Param =
    Param::new("FriendlyName", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.")
        .at(0)
        .alias(&["Name"]);
const OWNER: Param = Param::new("InputObject", Kind::Any, "Ignored, because the lab has no such objects.")
    .alias(&["StoragePool", "StorageSubSystem"])
    .from_pipe(Pipe::Value);

/// A cmdlet that lists things of which the lab has none.
macro_rules! none {
    ($name:literal, $what:literal) => {
        none!($name, $what, NAME, CIM, "CimSession")
    };
    ($name:literal, $what:literal, $names:expr, $hosts:expr, $param:literal) => {
        Cmdlet {
            name: $name,
            synopsis: concat!("Lists each ", $what, ". The lab has none."),
            signature: &[$names, OWNER, $hosts],
            input: Input::Each,
            examples: &[Example {
                script: concat!("Use-LabPreset two-node-csv\n@(", $name, " -", $param, " HV1).Count"),
                output: "0",
            }],
            run: Run::Now(|run| list(run, $param, $what)),
            ..WINDOWS_CMDLET
        }
    };
}

pub(super) const WITNESS_CLIENTS: Cmdlet = none!("Get-SmbWitnessClient", "client of a scale-out file server");
pub(super) const VM_GROUPS: Cmdlet = none!(
    "Get-VMGroup",
    "group of VMs",
    NAME.lab_only(&["FriendlyName"], "Use -Name."),
    VM_HOST,
    "ComputerName"
);

fn list(run: &mut Invocation<'_>, hosts: &str, what: &str) -> Result<(), ErrorRecord> {
    on_each_host(run, hosts, |run, host| {
        check_reachable(run.world(), host)?;
        select_by_name::<()>(run, "FriendlyName", what, &[]).map(drop)
    })
}

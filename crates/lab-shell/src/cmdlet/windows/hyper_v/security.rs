//! `Get-VMSecurity`: the settings of a new VM, which the lab cannot change (facts: powershell §4).

use super::vm::{OF_VM, VM_OBJECT, selected_or_all_vms};
use crate::cmdlet::prelude::*;

const SETTINGS: [&str; 5] = [
    "TpmEnabled",
    "KsdEnabled",
    "Shielded",
    "EncryptStateAndVmMigrationTraffic",
    "VirtualizationBasedSecurityOptOut",
];

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-VMSecurity",
    synopsis: "Shows whether VMs have a TPM, or are shielded or encrypted. In the lab, all of these are off.",
    signature: &[OF_VM, VM_OBJECT, VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\n(Get-VM SQL1 -ComputerName HV1 | Get-VMSecurity).TpmEnabled",
        output: "False",
    }],
    run: Run::Now(run),
    ..WINDOWS_CMDLET
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for vm in selected_or_all_vms(run, "VMName")? {
        let host = run.world().vm_place(vm);
        // The cmdlet came with the tools of Storage Spaces Direct.
        if !lab_cluster::tool_rules(run.world().hosts[host].version).shows_s2d {
            run.differs("Before 2016 Windows has no Get-VMSecurity.", "The call fails on those versions.");
        }
        let object = SETTINGS.into_iter().fold(Object::new("VMSecurity"), |all, name| all.with(name, false));
        run.emit(object.with("ComputerName", host_name(run, host)).with("IsDeleted", false));
    }
    Ok(())
}

//! `vssadmin`, and the end of a backup that is stuck (facts: space §1).

use lab_world::fault::{BACKUP, Fault, FaultTarget};

use super::arguments::{ARGUMENTS, not_modelled};
use super::program::{entered_host, exit_code};
use crate::cmdlet::prelude::*;

pub(super) const VSSADMIN: Cmdlet = Cmdlet {
    name: "vssadmin.exe",
    aliases: &["vssadmin"],
    synopsis: "With list writers, shows whether a backup holds the Hyper-V writer of the current computer.",
    notes: &["The lab lists no other writer. Restart-Service vmms ends a backup that is stuck."],
    signature: &[ARGUMENTS],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\nInvoke-LabFault BackupRunning SQL1\nEnter-PSSession HV1\nvssadmin list writers",
        output: "Writer name: 'Microsoft Hyper-V VSS Writer'\n   State: [5] Waiting for completion\n   Last error: No error",
    }],
    run: Run::Now(|run| {
        let result = list_writers(run);
        exit_code(run, result)
    }),
    ..PROGRAM
};

/// The backups that hold VMs of this host.
pub(super) fn stuck_backups(world: &World, host: HostId) -> Vec<Fault> {
    let is_here = |it: &Fault| matches!(it.target, FaultTarget::Vm(vm) if world.vm_place(vm) == host);
    world.faults.iter().copied().filter(|it| it.name == BACKUP && is_here(it)).collect()
}

fn list_writers(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if !same_name(&run.texts("Arguments").join(" "), "list writers") {
        return Err(not_modelled("The lab has no shadow copies.", "Use vssadmin list writers."));
    }
    let (world, host) = (run.world(), entered_host(run)?);
    check_reachable(world, host)?;
    let is_held = !stuck_backups(world, host).is_empty();
    if world.hosts[host].features.contains(&Feature::HyperV) {
        let state = if is_held { "   State: [5] Waiting for completion" } else { "   State: [1] Stable" };
        run.emit_all(["Writer name: 'Microsoft Hyper-V VSS Writer'", state, "   Last error: No error"]);
    }
    Ok(())
}

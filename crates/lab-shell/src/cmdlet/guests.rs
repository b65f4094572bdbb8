//! Windows runs in every VM, but the lab simulates it only once a script addresses it.

use lab_world::guest_os::GuestCommand;

use crate::cmdlet::prelude::*;

/// Starts a guest in each running VM that the cmdlet addresses as a computer, with the version of its host.
pub(super) fn start_named_guests(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let computers = run.cmdlet.signature.iter().filter(|param| names_computers(param.kind));
    let names: Vec<String> = computers.flat_map(|param| run.texts(param.name)).collect();
    for name in &names {
        let world = run.world();
        let name = world.short_name(name);
        if world.hosts.with_guests().values().any(|machine| machine.name.is(name)) {
            continue;
        }
        let named = world.vms.iter().find(|(_, vm)| vm.name.is(name)).map(|(id, _)| id);
        let Some(vm) = named.filter(|vm| !world.running_on(*vm).is_empty()) else { continue };
        let command = Command::Guest(GuestCommand::DeployBooted(vm, world.hosts[world.vm_place(vm)].version));
        // If the lab refuses, the cmdlet itself says that the VM has no guest.
        if run.refusal_of(&command)?.is_none() {
            run.submit(command)?;
            if run.world().vms[vm].pass_through.is_empty() && run.world().vm_drives(vm).is_empty() {
                run.differs(
                    "In the lab, Windows runs even in a VM without a disk.",
                    "On Hyper-V such a VM does not respond.",
                );
            }
        }
    }
    Ok(())
}

fn names_computers(kind: Kind) -> bool {
    match kind {
        Kind::List(of) => names_computers(*of),
        kind => kind == Names::Computer.kind(),
    }
}

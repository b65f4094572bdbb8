//! The folder of a VM's configuration (facts: hyper-v §4).
//!
//! `New-VM -Path` makes a subfolder with the VM's name. Links and exported scripts hold only the folder that was given,
//! so the subfolder is derived from the command that made the VM.

use lab_world::Event;
use lab_world::command::VmSpec;

use super::vm_files::tidy;
use crate::cmdlet::prelude::*;

pub(crate) struct VmFolders<'a> {
    world: &'a World,
    oldest: VmId,
    /// For each VM from the oldest on: how it was made, unless its files have moved since.
    specs: Vec<Option<&'a VmSpec>>,
}

impl<'a> VmFolders<'a> {
    pub(crate) fn of(session: &'a Session) -> Self {
        Self::since(session, VmId(0))
    }

    /// Only for this VM and later ones, so that a new VM does not cost a walk through the whole run.
    pub(crate) fn since(session: &'a Session, oldest: VmId) -> Self {
        let world = session.world();
        let (mut specs, mut moved) = (vec![None; (world.vms.next_id().0 - oldest.0) as usize], Vec::new());
        // Backwards, because the VMs of a preset come first and have no command.
        let mut made = (0..session.played())
            .rev()
            .filter(|at| session.refused().iter().all(|(refused, _)| refused != at))
            .map(|at| &session.journal()[at])
            .filter_map(|entry| Some((entry.time, new_vm(&entry.command)?)))
            .peekable();
        for record in session.log().iter().rev() {
            match record.event {
                Event::StorageMoved(vm) => moved.push(vm),
                Event::VmCreated(vm) if vm < oldest => break,
                Event::VmCreated(vm) => {
                    let spec = made.next_if(|(time, _)| *time == record.time).map(|(_, spec)| spec);
                    specs[(vm.0 - oldest.0) as usize] = spec.filter(|_| !moved.contains(&vm));
                }
                _ => (),
            }
        }
        Self { world, oldest, specs }
    }

    pub(crate) fn path(&self, vm: VmId) -> String {
        let given = &self.world.vms[vm].path;
        match self.specs[(vm.0 - self.oldest.0) as usize].filter(|spec| spec.path.as_ref() == Some(given)) {
            Some(spec) => tidy(&format!(r"{given}\{}", spec.name)),
            None => given.to_string(),
        }
    }
}

fn new_vm(command: &Command) -> Option<&VmSpec> {
    match command.inner() {
        Command::AddVm(spec)
        | Command::Upkeep(Upkeep::CreateVm(spec, ..) | Upkeep::CreateVmWithDisk(spec, ..)) => Some(spec),
        _ => None,
    }
}

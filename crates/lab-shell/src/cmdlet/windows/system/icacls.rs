//! `icacls`: the permissions on the virtual disk of a VM (facts: changes §5). No other file has any.

use lab_world::fault::{DISK_ACCESS_DENIED, Fault, FaultTarget};

use super::arguments::{ARGUMENTS, not_modelled};
use super::program::{entered_host, exit_code};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::guid::{GuidKind, guid, vm_number};
use crate::cmdlet::windows::hyper_v::disks::vm_drives::{Medium, slots};

pub(super) const ICACLS: Cmdlet = Cmdlet {
    name: "icacls.exe",
    aliases: &["icacls"],
    synopsis: r"Shows the permissions on a VM's virtual disk. With /grant 'NT VIRTUAL MACHINE\ID:(F)', it lets the VM with that ID open the file.",
    signature: &[ARGUMENTS],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\nInvoke-LabFault DiskAccessDenied SQL1\nEnter-PSSession HV1\n$vm = Get-VM SQL1\n(icacls $vm.HardDrives[0].Path /grant \"NT VIRTUAL MACHINE\\$($vm.Id):(F)\")[-1]",
        output: "Successfully processed 1 files; Failed processing 0 files",
    }],
    run: Run::Now(|run| {
        let result = icacls(run);
        exit_code(run, result)
    }),
    ..PROGRAM
};

fn icacls(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), entered_host(run)?)?;
    let arguments = run.texts("Arguments");
    let (world, path) = (run.world(), arguments.first().map_or("", String::as_str));
    let has_file = |vm: &VmId| {
        slots(world, *vm).iter().any(|it| matches!(&it.medium, Medium::File(file) if file.is(path)))
    };
    let vm = world.vms.ids().find(has_file).ok_or_else(|| {
        not_modelled(
            "In the lab, only the virtual disks of VMs have permissions.",
            "Get-VMHardDiskDrive shows their paths.",
        )
    })?;
    let id = guid(world.seed, GuidKind::Vm, vm_number(world, vm)).to_uppercase();
    let fault = Fault { name: DISK_ACCESS_DENIED, target: FaultTarget::Vm(vm) };
    let is_denied = world.faults.contains(&fault);
    let grants_vm = |grant: &str| {
        let grant = grant.to_uppercase().replace(['(', ')'], "");
        let Some((account, right)) = grant.rsplit_once(':') else { return false };
        account.trim_start_matches(r"NT VIRTUAL MACHINE\") == id && ["F", "M", "R,W"].contains(&right)
    };
    match &arguments[1..] {
        [] => {
            run.emit_all([
                format!(r"{path} BUILTIN\Administrators:(I)(F)"),
                r"    NT AUTHORITY\SYSTEM:(I)(F)".to_owned(),
            ]);
            run.emit_all((!is_denied).then(|| format!(r"    NT VIRTUAL MACHINE\{id}:(R,W)")));
        }
        [verb, grant @ ..] if verb.to_lowercase().starts_with("/grant") && grants_vm(&grant.concat()) => {
            if is_denied {
                run.submit(Command::Clear(fault))?;
            }
            run.emit(format!("processed file: {path}"));
        }
        _ => {
            return Err(not_modelled(
                "In the lab, icacls only shows permissions, and grants a VM access to its own disk.",
                r"Use /grant 'NT VIRTUAL MACHINE\ID:(F)' with the Id from Get-VM.",
            ));
        }
    }
    run.emit("Successfully processed 1 files; Failed processing 0 files");
    Ok(())
}

//! `Export-VM` and `Export-VMSnapshot`: a folder with a VM's disks and settings (facts: hyper-v §4).

use std::rc::Rc;

use lab_world::converged::{Bandwidth, Endpoint};
use lab_world::state::Vm;
use lab_world::upkeep::edit::{DiskFile, Drive, Edit, Owner, Stored, VmAdapter};

use super::checkpoint::{objects, selected};
use super::disks::vm_files::{check_storage, tidy};
use super::vm::{OF_VM, VM_NAME, VM_OBJECT, on_each_vm, pass_thru_vm};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{GivenParts, PASSTHRU, require};
use crate::cmdlet::windows::guid::{GuidKind, guid, named_guid, vm_number};
use crate::cmdlet::windows::shared_folder::is_stand_in;
use crate::cmdlet::windows::storage::get_volume::report_if_system_drive_is_full;

// The subfolders of an export.
pub(super) const DISKS: &str = "Virtual Hard Disks";
pub(super) const CONFIGURATION: &str = "Virtual Machines";

pub(super) const EXPORT: Cmdlet = Cmdlet {
    name: "Export-VM",
    synopsis: "Copies the disks and settings of VMs to a folder. In 2012 R2 and later, the VMs may be running.",
    notes: &[
        "The export takes no simulated time. It omits checkpoints, parent disks and storage that is not the VM's own, and reports that as a gap.",
        "The exported configuration belongs to the console, so it is not included in links or Undo, and is lost on a reload.",
    ],
    signature: &[
        VM_NAME,
        Param::new("Path", Kind::Text, "The destination folder. Each VM is exported to its own subfolder.")
            .at(1)
            .required(),
        VM_OBJECT,
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nEnter-PSSession N1\nNew-VM APP | Export-VM -Path C:\\Backup -WhatIf",
        output: "What if: Performing the operation \"Export-VM\" on target \"APP\".",
    }],
    run: Run::Now(|run| on_each_vm(run, "Name", &export)),
    ..WINDOWS_CMDLET
};

pub(super) const SNAPSHOT: Cmdlet = Cmdlet {
    name: "Export-VMSnapshot",
    aliases: &["Export-VMCheckpoint"],
    synopsis: "Exports a checkpoint as a separate VM, with the original VM's current settings and the disks of the first checkpoint.",
    notes: &[],
    signature: &[
        OF_VM.named(),
        Param::new("Name", Kind::List(&Kind::Text), "The checkpoint.").at(0),
        Param::new("Path", Kind::Text, "The destination folder. The VM is exported to a subfolder.").at(1),
        VM_OBJECT.alias(&["VMSnapshot", "VMCheckpoint"]),
        PASSTHRU,
        VM_HOST,
    ],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nEnter-PSSession HV1\nCheckpoint-VM WEB1 Before\nExport-VMSnapshot -VMName WEB1 -Name Before -Path C:\\Backup -WhatIf",
        output: "What if: Performing the operation \"Export-VMSnapshot\" on target \"Before\".",
    }],
    run: Run::Now(export_checkpoints),
    ..EXPORT
};

fn export(run: &mut Invocation<'_>, vm: VmId) -> Result<(), ErrorRecord> {
    if run.should_process(run.world().vms[vm].name.clone().as_str()) {
        write_folder(run, vm, None)?;
        pass_thru_vm(run, vm);
    }
    Ok(())
}

fn export_checkpoints(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let given = GivenParts::of(run, "VMSnapshot", "Name");
    if given.is_empty() {
        require(run, "Name")?;
        require(run, "Path")?;
    } else if run.value("Path").is_none() {
        let fact = "The lab does not accept a positional path after a checkpoint.";
        return Err(ErrorRecord::gap("NotModelled", fact).hint("Pass the path with -Path."));
    }
    on_each_vm(run, "VMName", &|run, vm| {
        for at in selected(run, vm, &given)? {
            if run.should_process(run.world().vms[vm].files.checkpoints[at].0.clone().as_str()) {
                write_folder(run, vm, Some(at))?;
                let checkpoint = objects(run.session(), vm).into_iter().nth(at);
                run.emit_all(checkpoint.filter(|_| run.passes_thru()));
            }
        }
        Ok(())
    })
}

/// Writes the folder of an export: the VM's disks, and the files that describe it.
fn write_folder(run: &mut Invocation<'_>, vm: VmId, checkpoint: Option<usize>) -> Result<(), ErrorRecord> {
    let (name, host) = (run.world().vms[vm].name.clone(), run.world().vm_place(vm));
    let parent = tidy(&run.full_path(&run.word("Path")));
    let gap = |why: &str| ErrorRecord::gap("NotModelled", format!("The lab cannot export {name} {why}."));
    if run.world().vm_instance(vm).is_some()
        && !lab_cluster::tool_rules(run.world().hosts[host].version).live_export
    {
        return Err(gap("while it runs").hint("That needs 2012 R2. Use Stop-VM or Save-VM first."));
    }
    check_storage(run, vm)?;
    let (folder, exported) = (format!(r"{parent}\{name}"), Exported::of(run.world(), vm, checkpoint));
    if run.as_if_on(Some(host), |run| is_stand_in(run.lab(), &folder)) {
        run.as_if_on(Some(host), |run| write_disks_in_memory(run, &folder, &exported))?;
    } else {
        let (world, target) = (run.world(), Name::from(folder.as_str()));
        let is_on_volume = world.csv_at(host, &target).is_some_and(|csv| world.csvs.contains(csv));
        let home = world.home_of(host, &target).map_err(|refusal| match is_on_volume {
            true => error_of(&refusal),
            false => gap("to this path").hint("Choose a volume or share that its host reaches."),
        })?;
        run.submit(Command::Upkeep(Upkeep::Edit(Edit::Vm(vm, VmEdit::Export(parent.into())))))?;
        report_if_system_drive_is_full(run, Some(home));
    }
    if let Some(part) = left_out(run.world(), vm, checkpoint, &exported) {
        run.gap(
            format!("The lab exports a VM without {part}."),
            "The export contains the VM's settings and its own disks.",
        );
    }
    let (files, exported) = (run.world().state_files(vm), Rc::new(exported));
    let written = run.as_if_on(Some(host), |run| {
        files.into_iter().try_for_each(|(ending, length)| {
            let path = format!(r"{folder}\{CONFIGURATION}\{}.{ending}", exported.id);
            run.write_binary_file(&path, length.0, exported.clone())
        })
    });
    // The disks are copied by now, and the exported script of a run must not fail.
    if let Err(error) = written {
        run.gap(format!("The lab has exported only the disks of {name}."), &error.message);
    }
    Ok(())
}

/// A drive or share in memory is no storage of the lab, so its disks are files of the console.
fn write_disks_in_memory(run: &mut Invocation<'_>, folder: &str, vm: &Exported) -> Result<(), ErrorRecord> {
    if run.has_folder(&format!(r"{folder}\{CONFIGURATION}")) {
        let message = format!("Failed to create export directory: '{folder}' already exists.");
        return Err(ErrorRecord::refusal(Category::InvalidOperation, "NameTaken", message)
            .hint("Remove the earlier export, or choose another folder."));
    }
    let names = Vec::from_iter(vm.disks.iter().map(|(file, _)| Name::from(file.vhd.file_name())));
    if let Some(name) = names.iter().find(|name| names.iter().filter(|it| it.is(name.as_str())).count() > 1) {
        return Err(error_of(&Refusal::NameTaken(format!(r"{folder}\{DISKS}\{name}").into())));
    }
    vm.disks.iter().try_for_each(|(file, _)| {
        let path = format!(r"{folder}\{DISKS}\{}", file.vhd.file_name());
        run.write_binary_file(&path, file.lengths[0].0, Rc::new(file.clone()))
    })
}

/// The first thing that Windows would also have exported, or referred to.
fn left_out(world: &World, id: VmId, checkpoint: Option<usize>, exported: &Exported) -> Option<&'static str> {
    let vm = &world.vms[id];
    let has_storage = !vm.pass_through.is_empty() || !vm.hbas.is_empty() || world.vhds_of(id).count() > 0;
    let has_parent = exported.disks.iter().any(|(file, _)| file.format.parent.is_some());
    [
        (checkpoint.is_none() && !vm.files.checkpoints.is_empty(), "its checkpoints"),
        (checkpoint.is_some_and(|at| at > 0), "what it wrote after its first checkpoint"),
        (has_parent, "the parents of its disks"),
        (has_storage, "its shared disks, pass-through disks and Fibre Channel adapters"),
    ]
    .into_iter()
    .find_map(|(applies, part)| applies.then_some(part))
}

/// What the configuration file of an export says.
pub(crate) struct Exported {
    /// As in the name of the file.
    pub(crate) id: String,
    pub(crate) vm: Vm,
    pub(crate) adapters: Vec<VmAdapter>,
    pub(super) has_bandwidth: bool,
    pub(crate) settings: Vec<Stored>,
    /// Each with whether it is on IDE.
    pub(crate) disks: Vec<(DiskFile, bool)>,
    /// On Windows the export would hold the VM's memory.
    pub(super) has_memory: bool,
    pub(super) is_of_checkpoint: bool,
}

impl Exported {
    fn of(world: &World, id: VmId, checkpoint: Option<usize>) -> Exported {
        let (vm, files) = (&world.vms[id], world.disk_files());
        let file_of =
            |drive: &Drive| files.iter().find(|it| it.vm == Some(id) && it.vhd == drive.file).cloned();
        let guid = match checkpoint {
            Some(at) => {
                named_guid(world.seed, GuidKind::Checkpoint, id.0, vm.files.checkpoints[at].0.as_str())
            }
            None => guid(world.seed, GuidKind::Vm, vm_number(world, id)).to_ascii_uppercase(),
        };
        let adapters = world.vm_adapters(id);
        let limits_of = |it: &VmAdapter| world.bandwidth_of(&Endpoint::Vm(id, it.name.clone()));
        Exported {
            id: guid,
            vm: vm.clone(),
            has_bandwidth: adapters.iter().any(|it| limits_of(it) != Bandwidth::default()),
            adapters,
            settings: world.all_stored(Owner::Vm(id)).cloned().collect(),
            disks: world.vm_drives(id).iter().filter_map(|it| Some((file_of(it)?, it.ide))).collect(),
            has_memory: checkpoint.is_none() && (vm.saved.is_some() || world.vm_instance(id).is_some()),
            is_of_checkpoint: checkpoint.is_some(),
        }
    }
}

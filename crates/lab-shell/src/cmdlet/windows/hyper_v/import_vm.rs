//! `Import-VM`: a new VM, off, from the folder of an export (facts: hyper-v §4).

use lab_script::files::admin_share;
use lab_world::command::VmSpec;
use lab_world::state::VmHome;
use lab_world::upkeep::VmChange;
use lab_world::upkeep::edit::{DVD_DRIVE, DiskFile, Edit, FileEdit, Stored, is_shared_medium};

use super::disks::vhd::create_command;
use super::disks::vm_drives::{CONTROLLERS, PLACE};
use super::disks::vm_files::tidy;
use super::export_vm::{CONFIGURATION, DISKS, Exported};
use super::firmware::order_with_first;
use super::metering::METERING;
use super::vm::{vm_object, vm_with_id_on};
use crate::cmdlet::computer_names::computer;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{all_or_nothing, setting};
use crate::cmdlet::windows::shared_folder::is_stand_in;
use crate::cmdlet::windows::storage::get_volume::report_if_system_drive_is_full;

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Import-VM",
    synopsis: "Imports a VM that Export-VM exported. The imported VM is off and has a new ID.",
    notes: &[
        "If the VM's name is already in use, the imported VM is named 'NAME (2)'.",
        "The import loses the VM's saved memory, DVDs, bandwidth settings and guest, and reports that as a gap. A disk imported from an in-memory drive or share is empty.",
    ],
    signature: &[
        Param::new("Path", Kind::Text, "The .vmcx or .xml file of the export.")
            .at(0)
            .required()
            .from_pipe(Pipe::Value),
        Param::new("Register", Kind::Switch, "Uses the files in place. This is the default.")
            .not_with(&["Copy"]),
        Param::new("Copy", Kind::Switch, "Copies the files, so that the export stays as it is."),
        of_copy("GenerateNewId", Kind::Switch, "Creates a clone that can coexist with the original."),
        of_copy(
            "VhdDestinationPath",
            Kind::Text,
            "The folder for the disks. The default is the host's folder.",
        )
        .at(1),
        of_copy("VirtualMachinePath", Kind::Text, "The folder for the VM. The default is the host's folder."),
        of_copy("VhdSourcePath", Kind::Text, "Where the disks are, if not in the export."),
        of_copy("SnapshotFilePath", Kind::Text, "The folder of its checkpoints.")
            .alias(&["CheckpointFileLocation", "SnapshotFileLocation"]),
        of_copy("SmartPagingFilePath", Kind::Text, "The folder of its paging file."),
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nEnter-PSSession HV1\nNew-VM APP 2GB | Export-VM -Path C:\\Backup\nRemove-VM APP -Force\n$file = Get-Item 'C:\\Backup\\APP\\Virtual Machines\\*.vmcx'\n(Import-VM $file -Copy -GenerateNewId).Name",
        output: "APP",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", import)),
    ..WINDOWS_CMDLET
};

/// A parameter that only a copy takes.
const fn of_copy(name: &'static str, kind: Kind, about: &'static str) -> Param {
    Param::new(name, kind, about).only_with("Copy")
}

fn import(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let file = on_host(run, host, &tidy(&run.full_path(&run.word("Path"))))?;
    let found = run.as_if_on(Some(host), |run| run.read_binary_file::<Exported>(&file))?;
    let is_configuration = [".vmcx", ".xml"].iter().any(|ending| file.to_lowercase().ends_with(ending));
    let exported = found.filter(|_| is_configuration).ok_or_else(|| {
        ErrorRecord::gap("NotModelled", "The lab imports only a configuration file that Export-VM wrote.")
            .hint(r"Name the .vmcx or .xml file in the export's folder 'Virtual Machines'.")
    })?;
    check_id(run, host, &exported)?;
    if !run.should_process(&file) {
        return Ok(());
    }
    let (made, folder) = (run.world().vms.next_id(), file.rsplitn(3, '\\').last().unwrap_or_default());
    all_or_nothing(run, &|run| build_imported_vm(run, host, folder, &exported))?;
    if !run.flag("Copy") {
        // The VM's own files take their place.
        run.as_if_on(Some(host), |run| run.remove_binary_files(&format!(r"{folder}\{CONFIGURATION}")))?;
    }
    report_owner_differences(run, made, &exported);
    let local = run.world().vm_homes(made).find(|it| matches!(it, VmHome::Local(_)));
    report_if_system_drive_is_full(run, local);
    let object = vm_object(run.session(), made);
    run.emit_all(object);
    Ok(())
}

/// The path as this host spells it, if it leads through a share `C$`.
fn on_host(run: &Invocation<'_>, host: HostId, path: &str) -> Result<String, ErrorRecord> {
    match admin_share(path) {
        None => Ok(path.to_owned()),
        Some((server, local))
            if is_shared_medium(&local) || computer(run.world(), Some(host), server)? == host =>
        {
            Ok(local)
        }
        Some(_) => {
            Err(ErrorRecord::gap("NotModelled", "The lab cannot import a VM from another host's drive C:.")
                .hint("Export it to a shared volume."))
        }
    }
}

fn check_id(run: &Invocation<'_>, host: HostId, exported: &Exported) -> Result<(), ErrorRecord> {
    let (world, keeps_id) = (run.world(), !run.flag("GenerateNewId"));
    let twin =
        vm_with_id_on(world, &exported.id, &[host]).ok().filter(|vm| keeps_id && world.vm_place(*vm) == host);
    twin.map_or(Ok(()), |twin| {
        let message =
            "The operation failed because a virtual machine with the same identifier already exists.";
        Err(ErrorRecord::refusal(Category::InvalidOperation, "OperationFailed", message)
            .hint(format!("Remove {} first, or specify -Copy -GenerateNewId.", world.vms[twin].name)))
    })
}

fn build_imported_vm(
    run: &mut Invocation<'_>,
    host: HostId,
    folder: &str,
    exported: &Exported,
) -> Result<(), ErrorRecord> {
    if run.world().cloud.is_some() {
        return Err(ErrorRecord::gap("NotModelled", "The lab cannot import a VM into a cloud."));
    }
    let (made, vm) = (run.world().vms.next_id(), &exported.vm);
    let name = free_name(run.world(), &vm.name);
    let path = place_of_configuration(run, host, folder, &name)?;
    let spec = VmSpec { host, name, memory: vm.memory, path, vhd: None, switch: None };
    let generation = if vm.config.is_generation_2 { 2 } else { 1 };
    let version = Some(vm.config.version).filter(|version| *version > 0);
    run.submit(Command::Upkeep(Upkeep::CreateVm(spec, generation, version)))?;
    connect_adapters(run, made, exported).map_err(incompatibility_error)?;
    for (file, ide) in &exported.disks {
        let path = bring_disk(run, host, folder, file)?;
        edit(run, made, VmEdit::Attach(path, *ide))?;
    }
    restore_settings(run, made, exported).map_err(incompatibility_error)
}

/// Hyper-V lets VMs share a name, but the lab finds them by it.
fn free_name(world: &World, wanted: &Name) -> Name {
    let numbered = (2..).map(|number| Name::from(format!("{wanted} ({number})")));
    let is_free = |name: &Name| world.vms.values().all(|vm| !vm.name.is(name.as_str()));
    std::iter::once(wanted.clone()).chain(numbered).find(is_free).expect("a lab has few VMs")
}

/// The path for [`VmSpec`], which adds a subfolder with the VM's name.
fn place_of_configuration(
    run: &mut Invocation<'_>,
    host: HostId,
    export: &str,
    name: &Name,
) -> Result<Option<Name>, ErrorRecord> {
    let given = if run.flag("Copy") { folder(run, "VirtualMachinePath") } else { Some(export.to_owned()) };
    let default = tidy(run.world().hosts[host].vm_path.as_str());
    let Some(path) = given.filter(|path| !path.eq_ignore_ascii_case(&default)) else { return Ok(None) };
    check_is_storage(run, host, &path)?;
    Ok(Some(match path.rsplit_once('\\').filter(|(_, last)| name.is(last)) {
        Some((parent, _)) => format!(r"{parent}\").into(),
        None => {
            run.differs_slightly(
                "The lab puts an imported VM into a subfolder with its name. Windows does not.",
            );
            path.into()
        }
    }))
}

fn folder(run: &Invocation<'_>, param: &str) -> Option<String> {
    run.text(param).map(|path| tidy(&run.full_path(path)))
}

fn check_is_storage(run: &mut Invocation<'_>, host: HostId, path: &str) -> Result<(), ErrorRecord> {
    if run.as_if_on(Some(host), |run| is_stand_in(run.lab(), path)) { Err(only_in_memory()) } else { Ok(()) }
}

fn only_in_memory() -> ErrorRecord {
    ErrorRecord::gap("NotModelled", "The lab cannot run a VM from files on an in-memory drive or share.")
        .hint("Specify -Copy, with folders on drive C: or on a volume or share of the lab.")
}

fn connect_adapters(run: &mut Invocation<'_>, vm: VmId, exported: &Exported) -> Result<(), ErrorRecord> {
    for adapter in run.world().vm_adapters(vm) {
        edit(run, vm, VmEdit::RemoveAdapter(adapter.name))?;
    }
    let mut adapters = exported.adapters.iter().cloned();
    adapters.try_for_each(|adapter| edit(run, vm, VmEdit::AddAdapter(adapter.name, adapter.switch)))
}

/// Returns the path of the disk that the VM is to have.
fn bring_disk(
    run: &mut Invocation<'_>,
    host: HostId,
    export: &str,
    file: &DiskFile,
) -> Result<Name, ErrorRecord> {
    let inside = |folder: String| Name::from(format!(r"{folder}\{}", file.vhd.file_name()));
    let from = inside(folder(run, "VhdSourcePath").unwrap_or_else(|| format!(r"{export}\{DISKS}")));
    let in_memory = run
        .as_if_on(Some(host), |run| run.read_binary_file::<DiskFile>(from.as_str()))
        .map_err(incompatibility_error)?;
    if !run.flag("Copy") {
        return in_memory.map_or(Ok(from), |_| Err(only_in_memory()));
    }
    let default = || tidy(run.world().hosts[host].vhd_path.as_str());
    let to = inside(folder(run, "VhdDestinationPath").unwrap_or_else(default));
    check_is_storage(run, host, to.as_str())?;
    let copy = match in_memory {
        Some(disk) => {
            run.differs_slightly("A disk that the lab imports from an in-memory drive or share is empty.");
            create_command(host, to.clone(), disk.vhd.size, disk.format.clone())
        }
        None => Command::Upkeep(Upkeep::Edit(Edit::File(host, FileEdit::Copy(from, to.clone())))),
    };
    run.submit(copy)?;
    Ok(to)
}

fn restore_settings(run: &mut Invocation<'_>, id: VmId, exported: &Exported) -> Result<(), ErrorRecord> {
    let vm = &exported.vm;
    let memory = vm.config.dynamic.map(|range| VmChange::Memory(vm.memory, Some(range)));
    for change in memory.into_iter().chain(vm.config.is_unprotected.then_some(VmChange::Protected(false))) {
        run.submit(Command::Upkeep(Upkeep::Vm(id, change)))?;
    }
    if vm.compatible {
        run.submit(Command::SetCompatible { vm: id, compatible: true })?;
    }
    let folders =
        [("SnapshotFilePath", &table::CHECKPOINT_FOLDER), ("SmartPagingFilePath", &table::PAGING_FOLDER)];
    let is_kept = |it: &&Stored| {
        let is_setting = it.key.is(METERING) || table::STORED.iter().any(|row| it.key.is(row.name));
        is_setting && folders.iter().all(|(_, row)| !it.key.is(row.name))
    };
    let given = folders.map(|(param, row)| Some(setting("", row.name, &folder(run, param)?)));
    for mut setting in exported.settings.iter().filter(is_kept).cloned().chain(given.into_iter().flatten()) {
        if setting.key.is(table::BOOT_ORDER.name) {
            setting.value = order_with_first(run.world(), id, setting.value.as_str()).into();
        }
        edit(run, id, VmEdit::Store(setting))?;
    }
    Ok(())
}

fn edit(run: &mut Invocation<'_>, vm: VmId, edit: VmEdit) -> Result<(), ErrorRecord> {
    run.submit(Command::Upkeep(Upkeep::Edit(Edit::Vm(vm, edit))))
}

/// Windows names the reason only in the report of `Compare-VM`.
fn incompatibility_error(reason: ErrorRecord) -> ErrorRecord {
    let message = "Unable to import virtual machine due to configuration errors.";
    ErrorRecord::refusal(Category::InvalidOperation, "OperationFailed", message).hint(reason.message)
}

fn report_owner_differences(run: &mut Invocation<'_>, made: VmId, exported: &Exported) {
    let (name, vm) = (run.world().vms[made].name.clone(), &exported.vm);
    if name != vm.name {
        let what = format!("The lab cannot have two VMs with the same name, so this one is '{name}'.");
        run.gap(what, "On Windows, the VM keeps its name. Use Rename-VM to choose another.");
    }
    let has_drives =
        exported.settings.iter().any(|it| [DVD_DRIVE, CONTROLLERS, PLACE].iter().any(|key| it.key.is(key)));
    let lost = [
        (exported.has_memory, "its saved memory", "On Windows, it may be Saved, not Off."),
        (
            exported.is_of_checkpoint,
            "the settings of its checkpoint",
            "The VM has the settings that applied at the time of the export.",
        ),
        (exported.has_bandwidth, "the bandwidth settings of its adapters", "Set them again."),
        (vm.guest.is_some(), "what was set up in its guest", "Set that up again."),
        (has_drives || vm.dvd, "its DVDs, additional controllers and drive locations", "Add them again."),
    ];
    for (_, part, hint) in lost.into_iter().filter(|(applies, ..)| *applies) {
        run.gap(format!("The lab imports a VM without {part}."), hint);
    }
    if !run.flag("GenerateNewId") {
        run.differs_slightly("The lab gives an imported VM a new ID. Windows keeps the ID from the export.");
    }
}

//! The cmdlets for virtual disk files (facts: guest-clusters §4).

use lab_units::Bytes;
use lab_world::guest_os::GuestCommand;
use lab_world::refusal::GuestRefusal;
use lab_world::upkeep::edit::{DiskFile, DiskFormat, Edit, FileEdit};

use super::vm_files::{layer_path, tidy};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, edit_vm, invalid_argument};
use crate::cmdlet::windows::guid::{GuidKind, named_guid};
use crate::cmdlet::windows::hyper_v::vm::report_if_on_other_host;
use crate::cmdlet::windows::storage::get_volume::report_if_system_drive_is_full;

const PATH: Param = Param::new("Path", Kind::Text, "The file: .vhdx or .vhd, or .vhds for a VHD Set.")
    .at(0)
    .required()
    .from_pipe(Pipe::Property)
    .list_in_windows();
const PATHS: Param = Param::new("Path", Kind::List(&Kind::Text), "The files.")
    .at(0)
    .from_pipe(Pipe::Either)
    .exact_alias(&["FullName"]);
const VM_IDS: Param = Param::new("VMId", Kind::List(&Kind::Text), "The IDs of VMs, instead of -Path.")
    .not_with(&["Path"])
    .alias(&["Id"])
    .from_pipe(Pipe::Property);
const SIZE: Param = Param::new("SizeBytes", Kind::Size, "The size that guests see.").at(1).required();
const SECTOR: Kind = Kind::IntIn(512, 4_096);

pub(crate) const NEW: Cmdlet = Cmdlet {
    name: "New-VHD",
    synopsis: "Creates a virtual disk, for one VM or for guests to share.",
    signature: &[
        PATH,
        Param { required: false, ..SIZE },
        Param::new(
            "Dynamic",
            Kind::Switch,
            "Creates a file that grows as data is written. This is the default.",
        )
        .not_with(&["Fixed", "ParentPath"]),
        Param::new("Fixed", Kind::Switch, "Allocates all the space immediately.").not_with(&["ParentPath"]),
        Param::new(
            "Differencing",
            Kind::Switch,
            "Creates a disk that stores only the changes to its parent.",
        )
        .only_with("ParentPath"),
        Param::new("ParentPath", Kind::Text, "The parent disk, which also determines the size."),
        Param::new(
            "BlockSizeBytes",
            Kind::IntIn(512 << 10, 256 << 20),
            "The increment by which the file grows.",
        ),
        Param::new("LogicalSectorSizeBytes", SECTOR, "The logical sector size that guests use."),
        Param::new("PhysicalSectorSizeBytes", SECTOR, "The physical sector size that is reported to guests."),
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Era 2016 -Seed 1\nEnter-PSSession N1\n(New-VHD C:\\ClusterStorage\\Volume1\\Data.vhdx -SizeBytes 10GB).VhdType",
        output: "Dynamic",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", create_vhd)),
    ..WINDOWS_CMDLET
};

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-VHD",
    synopsis: "Shows virtual disks, by their paths or by their VM. A checkpoint adds a differencing disk.",
    notes: &[
        "The lab also opens a disk that is in use on another host. Windows does not, so this is reported as a gap.",
    ],
    signature: &[PATHS, VM_IDS, VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Era 2016 -Seed 1\nEnter-PSSession N1\nNew-VHD C:\\ClusterStorage\\Volume1\\Data.vhdx -SizeBytes 10GB | Out-Null\n(Get-VHD C:\\ClusterStorage\\Volume1\\Data.vhdx).Attached",
        output: "False",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", list_vhds)),
    ..WINDOWS_CMDLET
};

pub(crate) const CONVERT: Cmdlet = Cmdlet {
    name: "Convert-VHD",
    synopsis: "Converts a virtual disk to the format of the new file extension. The disk must not be in use by a VM.",
    signature: &[
        PATH.exact_alias(&["FullName"]),
        Param::new("DestinationPath", Kind::Text, "The new file.").at(1).required(),
        Param::new(
            "DeleteSource",
            Kind::Switch,
            "Deletes the old file. The lab always deletes it if the disk was shared.",
        ),
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Era 2016 -Seed 1\nEnter-PSSession N1\nNew-VHD C:\\ClusterStorage\\Volume1\\Data.vhdx -SizeBytes 10GB | Out-Null\nConvert-VHD C:\\ClusterStorage\\Volume1\\Data.vhdx C:\\ClusterStorage\\Volume1\\Data.vhds -DeleteSource\n(Get-VHD C:\\ClusterStorage\\Volume1\\Data.vhds).VhdFormat",
        output: "VHDSet",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", convert)),
    ..WINDOWS_CMDLET
};

pub(crate) const RESIZE: Cmdlet = Cmdlet {
    name: "Resize-VHD",
    synopsis: "Expands a virtual disk. A shared disk can grow while its VMs are running only if it is a VHD Set.",
    notes: &[
        "The lab also resizes a disk that is in use on another host. Windows does not, so this is reported as a gap.",
    ],
    signature: &[PATH.exact_alias(&["FullName"]), SIZE, PASSTHRU, VM_HOST],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Era 2016 -Seed 1\nEnter-PSSession N1\nNew-VHD C:\\ClusterStorage\\Volume1\\Data.vhdx -SizeBytes 10GB | Resize-VHD -SizeBytes 20GB\n(Get-VHD C:\\ClusterStorage\\Volume1\\Data.vhdx).Size",
        output: "21474836480",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", resize)),
    ..WINDOWS_CMDLET
};

pub(crate) const TEST: Cmdlet = Cmdlet {
    name: "Test-VHD",
    synopsis: "Returns True if a host can open a virtual disk.",
    notes: &[
        "The lab also opens a disk that is in use on another host. Windows does not, so this is reported as a gap.",
    ],
    signature: &[PATH.exact_alias(&["FullName"]), VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-VHD C:\\Data.vhdx 1GB | Test-VHD",
        output: "True",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", test_vhd)),
    ..WINDOWS_CMDLET
};

/// The full path that a parameter gives.
fn path(run: &Invocation<'_>, param: &str) -> Name {
    run.full_path(&run.word(param)).into()
}

/// The virtual disk that a host finds at a path, with the file's own path, length and parent.
fn find_vhd(
    run: &mut Invocation<'_>,
    host: HostId,
    path: &str,
) -> Result<(DiskFile, Name, u64, Option<Name>), ErrorRecord> {
    check_reachable(run.world(), host)?;
    let files = run.lab().files();
    let found = files.at(run.world(), host, path).and_then(|file| {
        let (disk, parent) = file.disk.clone()?;
        Some((disk, file.path.clone(), file.length?, parent))
    });
    found.ok_or_else(|| {
        if let Ok(Some(_)) = run.as_if_on(Some(host), |run| run.read_binary_file::<DiskFile>(path)) {
            let fact =
                format!("The lab cannot open '{path}', a disk that was exported to an in-memory drive.");
            return ErrorRecord::gap("NotModelled", fact)
                .hint("Import-VM -Copy turns it back into a virtual disk.");
        }
        let refusal = run.world().find_vhd(host, &path.into()).err();
        error_of(&refusal.unwrap_or_else(|| GuestRefusal::NoSuchVhd(path.into()).into()))
    })
}

/// The disk that is at the path of a new one already.
pub(crate) fn old_disk(world: &World, host: HostId, path: &str) -> Option<DiskFile> {
    let is_there =
        |disk: &DiskFile| disk.vhd.path.is(path) && world.sees(host, &disk.vhd.path, disk.vhd.home);
    world.disk_files().into_iter().find(is_there)
}

/// Refuses a path without a disk, or with one that a VM has to itself.
pub(crate) fn check_free(world: &World, host: HostId, path: &Name) -> Result<(), ErrorRecord> {
    check_unused(world, host, path)?;
    world.find_vhd(host, path).map(drop).map_err(|refusal| error_of(&refusal))
}

/// Refuses a file that a VM has to itself.
pub(super) fn check_unused(world: &World, host: HostId, path: &Name) -> Result<(), ErrorRecord> {
    check_no_layer(world, host, path)?;
    let user = old_disk(world, host, path.as_str()).and_then(|disk| disk.vm);
    let Some(vm) = user.filter(|_| world.find_vhd(host, path).is_err()) else { return Ok(()) };
    let error = error_of(&GuestRefusal::VhdAttached(path.clone(), world.vms[vm].name.clone()).into());
    let gap = "In the lab, a virtual disk belongs to one VM, even while that VM is off.";
    Err(if world.vm_instance(vm).is_none() { error.lacking(gap) } else { error })
}

/// The world knows the file of a checkpoint only as a part of its disk, and would call it missing.
fn check_no_layer(world: &World, host: HostId, path: &Name) -> Result<(), ErrorRecord> {
    for disk in world.disk_files() {
        let is_it = |layer| path.is(&tidy(&layer_path(world, disk.vm, disk.vhd.path.as_str(), layer)));
        if (1..disk.lengths.len()).any(is_it) && world.sees(host, path, disk.vhd.home) {
            let fact = format!("The lab cannot use '{path}', which is a checkpoint file.");
            return Err(
                ErrorRecord::gap("NotModelled", fact).hint("Remove-VMSnapshot merges it into its disk.")
            );
        }
    }
    Ok(())
}

/// The lab goes on where Windows stops, because exported scripts of stored runs use a path twice.
pub(crate) fn warn_of(run: &mut Invocation<'_>, old: Option<DiskFile>) {
    if let Some(DiskFile { vhd, .. }) = old {
        run.warn(format!(
            "Windows would refuse this, because '{}' exists. Remove it or choose another name.",
            vhd.path
        ));
    }
}

fn create_vhd(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let file = path(run, "Path");
    let old = old_disk(run.world(), host, file.as_str());
    if old.as_ref().is_some_and(|old| !old.is_left) {
        return Err(error_of(&Refusal::NameTaken(file)));
    }
    let parent = run.value("ParentPath").map(|_| path(run, "ParentPath"));
    parent.iter().try_for_each(|path| check_no_layer(run.world(), host, path))?;
    let parent = parent.map(|path| find_vhd(run, host, path.as_str())).transpose()?;
    let size = run.bytes("SizeBytes").or(parent.as_ref().map(|(disk, ..)| disk.vhd.size));
    let size = size.ok_or_else(|| {
        invalid_argument(
            "MissingMandatoryParameter",
            "A new virtual disk needs a size.",
            "Specify -SizeBytes or -ParentPath.",
        )
    })?;
    let number = |name| run.count(name).unwrap_or_default();
    let format = DiskFormat {
        is_fixed: run.flag("Fixed"),
        parent: parent.map(|(disk, ..)| disk.vhd.path),
        block: number("BlockSizeBytes"),
        logical_sector: number("LogicalSectorSizeBytes"),
        physical_sector: number("PhysicalSectorSizeBytes"),
    };
    if [format.logical_sector, format.physical_sector].iter().any(|size| ![0, 512, 4_096].contains(size)) {
        return Err(invalid_argument(
            "SectorSizeUnfit",
            "A sector has 512 or 4096 bytes.",
            "Specify one of these sizes.",
        ));
    }
    let is_made = run.carry_out(file.as_str(), create_command(host, file.clone(), size, format))?;
    warn_of(run, old);
    report_if_system_drive_is_full(run, run.world().home_of(host, &file).ok());
    if is_made { show_vhd(run, host, file.as_str()) } else { Ok(()) }
}

pub(crate) fn create_command(host: HostId, file: Name, size: Bytes, format: DiskFormat) -> Command {
    if format == DiskFormat::default() {
        Command::Guest(GuestCommand::CreateVhd(host, file, size))
    } else {
        Command::Upkeep(Upkeep::Edit(Edit::File(host, FileEdit::Create(file, size, format))))
    }
}

fn convert(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let (from, to) = (path(run, "Path"), path(run, "DestinationPath"));
    let (disk, ..) = find_vhd(run, host, from.as_str())?;
    if disk.vhd.lun.is_none() && !run.flag("DeleteSource") {
        run.admit(&Command::Guest(GuestCommand::CreateVhd(host, to.clone(), disk.vhd.size)))?;
        let copy = Edit::File(host, FileEdit::Copy(disk.vhd.path, to.clone()));
        run.carry_out(from.as_str(), Command::Upkeep(Upkeep::Edit(copy)))?;
        report_if_system_drive_is_full(run, run.world().home_of(host, &to).ok());
        return Ok(());
    }
    let old = old_disk(run.world(), host, to.as_str());
    let command = GuestCommand::ConvertVhd(host, from.clone(), to.clone());
    if run.carry_out(from.as_str(), Command::Guest(command))? && !run.flag("DeleteSource") {
        run.warn("The lab deleted the old file. Windows keeps it unless you specify -DeleteSource.");
    }
    warn_of(run, old);
    report_if_system_drive_is_full(run, run.world().home_of(host, &to).ok());
    Ok(())
}

fn resize(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let given = path(run, "Path");
    let (disk, file, ..) = find_vhd(run, host, given.as_str())?;
    let size = run.bytes("SizeBytes").unwrap_or_default();
    match disk.vm {
        Some(vm) => edit_vm(run, vm, VmEdit::Resize(disk.vhd.path, size))?,
        None => {
            _ = run.carry_out(
                file.as_str(),
                Command::Guest(GuestCommand::ResizeVhd(host, disk.vhd.path, size)),
            )?
        }
    }
    report_if_in_use(run, host, &run.word("Path"));
    report_if_system_drive_is_full(run, Some(disk.vhd.home));
    if run.passes_thru() { show_vhd(run, host, file.as_str()) } else { Ok(()) }
}

/// A piped drive has both a path and a VM, and means the file; a piped VM means all its disks.
fn list_vhds(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let is_drive = run.input().iter().any(|piped| piped.type_name() == "HardDiskDrive");
    let is_by_id = !is_drive && run.value("VMId").is_some();
    let given = run.texts(if is_by_id { "VMId" } else { "Path" });
    if given.is_empty() {
        return Err(invalid_argument(
            "MissingMandatoryParameter",
            "No virtual disk was specified.",
            "Specify -Path or -VMId.",
        ));
    }
    if !is_by_id && given.iter().any(String::is_empty) {
        let error = invalid_argument(
            "ParameterArgumentValidationError",
            "Get-VHD -Path cannot be empty.",
            "Test ParentPath with if ($vhd.ParentPath).",
        );
        // Derived: a public report for 2012 R2, build 9600, follows ParentPath until it is null.
        let is_old = lab_cluster::host_rules(run.world().hosts[host].version).build <= 9_600;
        let gap = "In the lab, the ParentPath of a base disk is empty, whereas 2012 R2 may return $null.";
        return Err(if is_old { error.lacking(gap) } else { error });
    }
    for given in given {
        let vm = match crate::cmdlet::windows::hyper_v::vm::vm_with_id_on(run.world(), &given, &[host]) {
            Err(error) if is_by_id && !run.is_piped() => {
                run.write_error(error);
                continue;
            }
            found => found.ok(),
        };
        match vm {
            Some(vm) => report_if_on_other_host(run, vm, host),
            None => report_if_in_use(run, host, &given),
        }
        let paths = vm.map_or_else(|| vec![run.full_path(&given)], |vm| disks_of(run.world(), vm));
        paths.iter().for_each(|path| _ = show_vhd(run, host, path).map_err(|error| run.write_error(error)));
    }
    Ok(())
}

/// Only the host that runs a VM can open the files that it writes to (facts: powershell §1).
fn report_if_in_use(run: &mut Invocation<'_>, host: HostId, given: &str) {
    let path = run.full_path(given);
    if let Ok((DiskFile { vm: Some(vm), .. }, file, ..)) = find_vhd(run, host, &path)
        && run.world().vm_instance(vm).is_some()
        && disks_of(run.world(), vm).iter().any(|written| file.is(written))
    {
        report_if_on_other_host(run, vm, host);
    }
}

/// The files that a VM writes to.
fn disks_of(world: &World, vm: VmId) -> Vec<String> {
    let layer = world.vms[vm].files.checkpoints.len();
    let own = world
        .vm_drives(vm)
        .into_iter()
        .map(|drive| layer_path(world, Some(vm), drive.file.path.as_str(), layer));
    own.chain(world.vhds_of(vm).map(|file| file.path.to_string())).collect()
}

fn test_vhd(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    report_if_in_use(run, host, &run.word("Path"));
    let file = path(run, "Path");
    find_vhd(run, host, file.as_str()).map(|_| run.emit(true))
}

/// The usual sizes of blocks and sectors are in facts: space §2.
fn show_vhd(run: &mut Invocation<'_>, host: HostId, path: &str) -> Result<(), ErrorRecord> {
    let ((disk, path, length, parent), world) = (find_vhd(run, host, path)?, run.world());
    let is_old = path.as_str().to_lowercase().ends_with("vhd");
    let (kind, block) = match () {
        () if parent.is_some() => ("Differencing", 2 << 20),
        () if disk.format.is_fixed => ("Fixed", 0),
        () => ("Dynamic", if is_old { 2 << 20 } else { 32 << 20 }),
    };
    let or_usual = |chosen: u32, usual: u32| if chosen == 0 { usual } else { chosen };
    let is_attached = world.vms_sharing(&disk.vhd).chain(disk.vm).any(|vm| world.vm_instance(vm).is_some());
    let has_partitions =
        !disk.format.is_fixed && disk.lengths.iter().any(|length| *length > DiskFile::HEADER);
    let object = Object::new("VirtualHardDisk")
        .with("ComputerName", world.host_name(host).as_str())
        .with("Path", path.as_str())
        .with(
            "VhdFormat",
            if disk.vhd.is_set() {
                "VHDSet"
            } else if is_old {
                "VHD"
            } else {
                "VHDX"
            },
        )
        .with("VhdType", kind)
        .with("FileSize", length)
        .with("Size", disk.vhd.size.0)
        .with("MinimumSize", has_partitions.then_some(disk.vhd.size.0))
        .with("LogicalSectorSize", or_usual(disk.format.logical_sector, 512))
        .with("PhysicalSectorSize", or_usual(disk.format.physical_sector, if is_old { 512 } else { 4_096 }))
        .with("BlockSize", or_usual(disk.format.block, block))
        .with("ParentPath", parent.as_ref().map_or("", Name::as_str))
        .with("DiskIdentifier", named_guid(world.seed, GuidKind::VirtualDisk, 0, disk.vhd.file_name()))
        .with("FragmentationPercentage", parent.is_none().then_some(0_u32))
        .with("Alignment", 1_u32)
        .with("Attached", is_attached)
        .with("DiskNumber", None::<u32>);
    let is_before_2019 = lab_cluster::host_rules(world.hosts[host].version).build < 17_763;
    run.emit(if is_before_2019 {
        object
    } else {
        object
            .with("IsPMEMCompatible", false)
            .with("AddressAbstractionType", "None")
            .with("Number", None::<u32>)
    });
    Ok(())
}

//! `New-VM`: a virtual machine, off.

use lab_units::Bytes;
use lab_world::command::VmSpec;

use super::disks::vhd::{check_free, old_disk, warn_of};
use super::disks::vm_files::tidy;
use super::firmware::{BOOT_DEVICE, check_boot_device, set_boot_device};
use super::vm::vm_object;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{edit_vm, given_path, invalid_argument};
use crate::error::Ends;

/// Hyper-V's default memory for a VM (facts: powershell §1; the figure is assumed).
const DEFAULT_MEMORY: Bytes = Bytes::gib(1);
/// With more VMs than this, their folders would fill the console's drive.
const MOST_FOLDERS: usize = 200;

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "New-VM",
    synopsis: "Creates a virtual machine with a new virtual disk, an existing one, or none. The VM is initially off.",
    signature: &[
        Param::new("Name", Kind::Text, "The name.").at(0).required().alias(&["VMName"]),
        Param::new("MemoryStartupBytes", Kind::Size, "The memory. The default is 1GB.").at(1),
        Param::new(
            "Path",
            Kind::Text,
            "The configuration is stored in a subfolder of this path, named after the VM. The default is the host's folder for VMs.",
        ),
        Param::new(
            "NewVHDPath",
            Kind::Text,
            "The virtual disk to create. A file name without a path goes in the host's default folder.",
        ),
        Param::new("NewVHDSizeBytes", Kind::Size, "The size of that disk."),
        Param::new("NoVHD", Kind::Switch, "Creates no virtual disk."),
        Param::new("SwitchName", Names::Switch.kind(), "The virtual switch for the VM's adapter."),
        Param::new(
            "Generation",
            Kind::IntIn(1, 2),
            "The default is 1. A generation 2 VM has no IDE controller, and boots from SCSI.",
        )
        .at(2),
        Param::new(
            "Version",
            Kind::Number,
            "The configuration version, such as 8.0. The default is the newest.",
        ),
        Param::new("VHDPath", Kind::Text, "A virtual disk that New-VHD created."),
        BOOT_DEVICE,
        FORCE,
        VM_HOST,
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2008R2 -Seed 1\nNew-VM APP1 2GB -Path 'C:\\ClusterStorage\\Volume1\\Hyper-V' -NewVHDPath 'C:\\ClusterStorage\\Volume1\\Hyper-V\\APP1.vhd' -NewVHDSizeBytes 40GB -ComputerName HV1",
        output: "Name State CPUUsage(%) MemoryAssigned(M) Uptime   Status\n---- ----- ----------- ----------------- ------   ------\nAPP1 Off             0                 0 00:00:00 Operating normally",
    }],
    run: Run::Now(run),
    ..WINDOWS_CMDLET
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    round_version(run)?;
    on_each_host(run, "ComputerName", create)
}

/// The lab has only whole versions (facts: hyper-v §4).
fn round_version(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let Some(&Value::Float(given)) = run.value("Version") else { return Ok(()) };
    let whole = given.round_ties_even();
    if !(5.0..=12.0).contains(&whole) {
        let message =
            format!("-Version does not accept {}. The valid range is 5 to 12.", Value::Float(given));
        return Err(ErrorRecord::mistake(
            Category::InvalidArgument,
            "ParameterArgumentValidationError",
            message,
        )
        .ending(Ends::Statement));
    }
    if given.fract() > 0.0 {
        run.gap(super::vm_settings::NO_MINOR_VERSIONS, "The VM gets the nearest whole version.");
    }
    run.replace("Version", Value::Int(whole as i64));
    Ok(())
}

fn create(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let vhd = match (given_path(run, "NewVHDPath"), run.int("NewVHDSizeBytes")) {
        (Some(path), Some(size)) if !run.flag("NoVHD") => Some((folder(run, host, &path), bytes(size))),
        (None, None) => None,
        (Some(_) | None, _) => {
            let message = "A new virtual disk needs both a path and a size.";
            return Err(ErrorRecord::mistake(Category::InvalidArgument, "AmbiguousParameterSet", message)
                .hint("Specify -NewVHDPath and -NewVHDSizeBytes, or -NoVHD."));
        }
    };
    let existing = existing_disk(run, host)?;
    check_boot_device(run)?;
    let old = new_disk(run, host).and_then(|path| old_disk(run.world(), host, &path));
    let machine = &run.world().hosts[host];
    let configuration = given_path(run, "Path").map_or_else(|| machine.vm_path.clone(), Name::from);
    let spec = VmSpec {
        host,
        name: run.text("Name").unwrap_or_default().into(),
        memory: run.int("MemoryStartupBytes").map_or(DEFAULT_MEMORY, bytes),
        path: None,
        vhd: vhd.as_ref().map(|(_, size)| *size),
        switch: run.text("SwitchName").map(Name::from),
    };
    let path = storage_path(
        run,
        &spec,
        configuration,
        vhd.map(|(folder, _)| folder).or(existing.as_ref().map(|path| folder(run, host, path.as_str()))),
    )?;
    // Leave the host's default folder out of the command.
    let is_default = run.value("Path").is_none() && path == run.world().hosts[host].vm_path;
    if run.should_process(&host_name(run, host)) {
        let made = run.world().vms.next_id();
        let spec = VmSpec { path: (!is_default).then_some(path), ..spec };
        run.submit(create_command(run, spec))?;
        warn_of(run, old);
        if let Some(path) = existing {
            edit_vm(run, made, VmEdit::Attach(path, run.count("Generation") != Some(2)))?;
        }
        set_boot_device(run, made)?;
        make_own_folder(run, host);
        let object = vm_object(run.session(), made);
        run.emit_all(object);
    }
    Ok(())
}

/// Hyper-V makes a folder with the VM's name in `-Path`, and scripts copy disks there. The console has only drive C:.
fn make_own_folder(run: &mut Invocation<'_>, host: HostId) {
    let below = run.text("Path").and_then(|path| path.strip_prefix(['C', 'c'])?.strip_prefix(':'));
    if let Some(below) = below.filter(|_| run.world().vms.len() <= MOST_FOLDERS) {
        let folder = format!(r"\\{}\C${below}\{}", run.world().host_name(host), run.word("Name"));
        // A VM may have a name that no folder can have.
        _ = run.make_folder(&folder);
    }
}

/// The file of `-NewVHDPath`.
fn new_disk(run: &Invocation<'_>, host: HostId) -> Option<String> {
    let given = &given_path(run, "NewVHDPath")?;
    Some(tidy(&format!(r"{}\{}", folder(run, host, given), given.rsplit(['\\', '/']).next()?)))
}

/// The shortest command that creates the VM; a disk named `VM.vhd` in its folder needs no path of its own.
fn create_command(run: &Invocation<'_>, spec: VmSpec) -> Command {
    let home = spec.path.as_ref().unwrap_or(&run.world().hosts[spec.host].vm_path);
    let file = new_disk(run, spec.host).filter(|file| *file != tidy(&format!(r"{home}\{}.vhd", spec.name)));
    match (run.count("Generation"), run.count("Version"), file) {
        (None, None, None) => Command::AddVm(spec),
        (generation, version, None) => {
            Command::Upkeep(Upkeep::CreateVm(spec, generation.unwrap_or(1), version))
        }
        (generation, version, Some(file)) => {
            Command::Upkeep(Upkeep::CreateVmWithDisk(spec, generation.unwrap_or(1), version, file.into()))
        }
    }
}

/// The file of `-VHDPath`, looked for before the VM is created.
fn existing_disk(run: &Invocation<'_>, host: HostId) -> Result<Option<Name>, ErrorRecord> {
    let Some(path) = run.text("VHDPath").map(|path| Name::from(run.full_path(path))) else { return Ok(None) };
    if run.flag("NoVHD") || run.value("NewVHDPath").is_some() {
        return Err(invalid_argument(
            "AmbiguousParameterSet",
            "A new VM gets one virtual disk at most.",
            "Specify -VHDPath, -NewVHDPath or -NoVHD.",
        ));
    }
    check_free(run.world(), host, &path)?;
    Ok(Some(path))
}

/// The folder of a virtual disk; a bare file name goes to the host's own folder.
fn folder(run: &Invocation<'_>, host: HostId, path: &str) -> Name {
    match path.rsplit_once(['\\', '/']) {
        Some((folder, _)) => folder.into(),
        None => run.world().hosts[host].vhd_path.clone(),
    }
}

fn bytes(size: i64) -> Bytes {
    Bytes(u64::try_from(size).unwrap_or(0))
}

/// The one folder that the lab keeps for a VM. The host must reach both the configuration and the disk.
fn storage_path(
    run: &mut Invocation<'_>,
    spec: &VmSpec,
    configuration: Name,
    disk: Option<Name>,
) -> Result<Name, ErrorRecord> {
    let Some(disk) = disk else { return Ok(configuration) };
    for path in [&configuration, &disk] {
        run.admit(&Command::AddVm(VmSpec { path: Some(path.clone()), ..spec.clone() }))?;
    }
    if !run.world().disk_decides_home(spec.host, &configuration, &disk) {
        return Ok(configuration);
    }
    run.gap(
        "The lab keeps this VM's configuration with its disk, outside the shared volume.",
        "Put both on one volume.",
    );
    Ok(disk)
}

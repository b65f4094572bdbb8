//! The cmdlets for virtual disks that guests share (facts: guest-clusters §4).

use lab_units::{Bytes, HostId, Name};
use lab_world::Command;
use lab_world::guest_os::GuestCommand;

use crate::bind::signature::{Kind, Param, Pipe};
use crate::cmdlet::windows::place::{COMPUTER, on_each_host};
use crate::cmdlet::{Cmdlet, Run, Example, Input, Invocation};
use crate::error::{ErrorRecord, error_of};
use crate::value::Object;

const PATH: Param = Param::new("Path", Kind::Text, "The file: .vhdx, or .vhds for a VHD Set.")
    .at(0)
    .required()
    .from_pipe(Pipe::Property);
const SIZE: Param = Param::new("SizeBytes", Kind::Size, "Its size as guests see it.").at(1).required();
const SAME: &str = "Accepted; both kinds can be shared, and the lab does not count their blocks.";

/// `New-VHD`.
pub(super) const NEW: Cmdlet = Cmdlet {
    name: "New-VHD",
    aliases: &[],
    synopsis: "Creates a virtual disk for guests to share.",
    signature: &[
        PATH,
        SIZE,
        Param::new("Dynamic", Kind::Switch, SAME),
        Param::new("Fixed", Kind::Switch, SAME),
        COMPUTER,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Era 2016 -Seed 1\nEnter-PSSession N1\nNew-VHD C:\\ClusterStorage\\Volume1\\Data.vhdx -SizeBytes 10GB",
        output: "ComputerName : N1\nPath         : C:\\ClusterStorage\\Volume1\\Data.vhdx\nVhdFormat    : VHDX\nSize         : 10737418240\nAttached     : False",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", create)),
};

/// `Get-VHD`.
pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-VHD",
    aliases: &[],
    synopsis: "Shows a virtual disk that New-VHD created.",
    signature: &[PATH, COMPUTER],
    input: Input::Each,
    changes: false,
    examples: &[Example {
        script: "Use-LabPreset cluster -Era 2016 -Seed 1\nEnter-PSSession N1\nNew-VHD C:\\ClusterStorage\\Volume1\\Data.vhdx -SizeBytes 10GB | Out-Null\n(Get-VHD C:\\ClusterStorage\\Volume1\\Data.vhdx).Attached",
        output: "False",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", show)),
};

/// `Convert-VHD`.
pub(super) const CONVERT: Cmdlet = Cmdlet {
    name: "Convert-VHD",
    aliases: &[],
    synopsis: "Converts a VHDX to a VHD Set, or back. No VM may have it attached.",
    signature: &[
        PATH,
        Param::new("DestinationPath", Kind::Text, "The new file.").at(1).required(),
        Param::new("DeleteSource", Kind::Switch, "Deletes the old file, as the lab always does."),
        COMPUTER,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Era 2016 -Seed 1\nEnter-PSSession N1\nNew-VHD C:\\ClusterStorage\\Volume1\\Data.vhdx -SizeBytes 10GB | Out-Null\nConvert-VHD C:\\ClusterStorage\\Volume1\\Data.vhdx C:\\ClusterStorage\\Volume1\\Data.vhds -DeleteSource\n(Get-VHD C:\\ClusterStorage\\Volume1\\Data.vhds).VhdFormat",
        output: "VHDSet",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", convert)),
};

/// `Resize-VHD`.
pub(super) const RESIZE: Cmdlet = Cmdlet {
    name: "Resize-VHD",
    aliases: &[],
    synopsis: "Enlarges a virtual disk. Of shared disks, only a VHD Set grows while its VMs run.",
    signature: &[PATH, SIZE, COMPUTER],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Era 2016 -Seed 1\nEnter-PSSession N1\nNew-VHD C:\\ClusterStorage\\Volume1\\Data.vhdx -SizeBytes 10GB | Resize-VHD -SizeBytes 20GB\n(Get-VHD C:\\ClusterStorage\\Volume1\\Data.vhdx).Size",
        output: "21474836480",
    }],
    run: Run::Now(|run| {
        on_each_host(run, "ComputerName", |run, host| with_size(run, host, GuestCommand::ResizeVhd).map(drop))
    }),
};

fn with_size(
    run: &mut Invocation<'_>,
    host: HostId,
    command: fn(HostId, Name, Bytes) -> GuestCommand,
) -> Result<bool, ErrorRecord> {
    let (path, size) = (run.word("Path"), run.bytes("SizeBytes").unwrap_or_default());
    run.carry_out(&path, Command::Guest(command(host, path.as_str().into(), size)))
}

fn create(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    if with_size(run, host, GuestCommand::CreateVhd)? { show(run, host) } else { Ok(()) }
}

fn convert(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let from = run.word("Path");
    let command = GuestCommand::ConvertVhd(host, from.as_str().into(), run.word("DestinationPath").into());
    if run.carry_out(&from, Command::Guest(command))? && !run.flag("DeleteSource") {
        run.warn("The lab deleted the old file. Windows keeps it unless you give -DeleteSource.");
    }
    Ok(())
}

fn show(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let world = run.world();
    let found = world.find_vhd(host, &run.word("Path").into());
    let vhd = &world.vhds[found.map_err(|refusal| error_of(&refusal))?];
    let object = Object::new("VirtualHardDisk")
        .with("ComputerName", world.host_name(host).as_str())
        .with("Path", vhd.path.as_str())
        .with("VhdFormat", if vhd.is_set() { "VHDSet" } else { "VHDX" })
        .with("Size", vhd.size.0)
        .with("Attached", world.vms_sharing(vhd).any(|vm| world.vm_instance(vm).is_some()));
    run.emit(object);
    Ok(())
}

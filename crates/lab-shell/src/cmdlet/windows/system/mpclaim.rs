//! `mpclaim`: the disks that MPIO has claimed, and their paths.

use lab_world::multipath::PathState;

use super::arguments::{ARGUMENTS, not_modelled};
use super::program::{entered_host, exit_code};
use crate::cmdlet::prelude::*;

pub(super) const MPCLAIM: Cmdlet = Cmdlet {
    name: "mpclaim.exe",
    aliases: &["mpclaim"],
    synopsis: "With -s -d, lists the disks that MPIO has claimed on the current computer, and how many of their paths work.",
    notes: &["Windows shows the paths of only one disk at a time, and in another layout."],
    signature: &[ARGUMENTS],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\nEnter-PSSession HV1\nmpclaim -s -d",
        output: "No MPIO disks are present.",
    }],
    run: Run::Needs(
        &[Need::DashedWords],
        &Run::Now(|run| {
            let result = list_disks(run);
            exit_code(run, result)
        }),
    ),
    ..PROGRAM
};

fn list_disks(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let arguments = run.texts("Arguments").concat().to_lowercase();
    let Some(wanted) = arguments.strip_prefix("-s-d") else {
        return Err(not_modelled(
            "In the lab, mpclaim only lists disks.",
            "Enable-MSDSMAutomaticClaim lets MPIO claim disks, and Set-MSDSMGlobalDefaultLoadBalancePolicy sets its policy.",
        ));
    };
    let (world, host) = (run.world(), entered_host(run)?);
    check_reachable(world, host)?;
    let claimed =
        world.hosts[host].disks.iter().filter(|(_, it)| world.has_mpio_for(host, world.luns[it.lun].array));
    let mut lines = Vec::new();
    for (index, (number, disk)) in
        claimed.enumerate().filter(|(index, _)| wanted.is_empty() || index.to_string() == wanted)
    {
        // Windows lists no path that has failed.
        let paths = world.paths(host, disk.lun).into_iter().filter(|(_, state)| *state != PathState::Failed);
        lines.push(format!("MPIO Disk{index}: Disk {number}, {:02} Paths, Microsoft DSM", paths.count()));
    }
    if lines.is_empty() {
        lines.push("No MPIO disks are present.".to_owned());
    }
    run.emit_all(lines);
    Ok(())
}

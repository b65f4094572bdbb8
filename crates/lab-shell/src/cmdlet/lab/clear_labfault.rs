//! `Clear-LabFault`: clears faults.

use lab_world::fault::{self, Fault, FaultTargetKind};
use lab_world::state::{Network, Power};
use lab_world::{Command, Refusal, World};

use super::invoke_labfault::{find_faults, find_kind, with_serial_numbers};
use crate::bind::signature::{Kind, Param};
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::{ErrorRecord, error_of};
use crate::find;
use crate::lab::Names;

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Clear-LabFault",
    aliases: &[],
    synopsis: "Clears the failures of Invoke-LabFault, including those planned for a migration; all of them by default.",
    signature: &[
        Param::new("Name", Names::Fault.kind(), "Which failure.").at(0),
        Param::new(
            "Target",
            Kind::List(&Names::FaultTarget.kind()),
            "The target of the failure; all by default.",
        )
        .at(1),
    ],
    input: Input::None,
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nInvoke-LabFault StoragePathLost -Target HV1\nClear-LabFault StoragePathLost",
        output: "",
    }],
    run: Run::Now(run),
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let targets = with_serial_numbers(run, run.names("Target")?);
    let waiting = run.world().armed.iter().flat_map(|armed| armed.faults.iter().copied());
    let mut active = run.world().faults.clone();
    for fault in waiting {
        active.insert(fault);
    }
    let kind = run.text("Name").map(find_kind).transpose()?;
    let all = active.iter().copied();
    let faults: Vec<Fault> = match kind {
        None if targets.is_empty() => all.collect(),
        None => all.filter(|fault| strikes_any(run.world(), *fault, &targets)).collect(),
        Some(kind) if targets.is_empty() => all.filter(|fault| fault.name == kind.name).collect(),
        Some(kind) => find_faults(run, kind.name, &targets)?,
    };
    let unknown = targets.iter().find_map(|target| unknown_target(run.world(), target));
    let clears_all = kind.is_none() && targets.is_empty();
    if faults.is_empty() {
        if let Some(rest) = other_damage(run.world()).filter(|_| clears_all) {
            let mut error = error_of(&Refusal::FaultNotActive).hint(rest);
            error.message = "No failure that Clear-LabFault can clear is active.".to_owned();
            return Err(error);
        }
        return Err(unknown.unwrap_or_else(|| not_active(kind, &targets)));
    }
    if let Some(error) = unknown {
        run.warn(error.message);
    }
    for fault in faults {
        if !active.contains(&fault) && !run.is_what_if() {
            return Err(not_active(kind, &targets));
        }
        let target = lab_view::record::struck(run.world(), fault.struck);
        run.carry_out(&target, Command::Clear(fault))?;
    }
    if let Some(rest) = other_damage(run.world()).filter(|_| clears_all && !run.is_what_if()) {
        run.warn(rest);
    }
    Ok(())
}

/// What is broken without a fault, and the commands that mend it.
fn other_damage(world: &World) -> Option<String> {
    let is_cut = |it: &Network| it.down || !it.cuts.is_empty();
    let kinds = [
        (world.hosts.values().any(|it| it.power == Power::Off), "A host is still off: use Start-LabHost."),
        (world.networks.values().any(is_cut), "A network is still down or split: use Enable-LabNetwork."),
        (world.nics.values().any(|it| it.is_pulled), "A cable is still pulled: use Enable-LabNic."),
    ];
    Some(Vec::from_iter(kinds.iter().filter(|it| it.0).map(|it| it.1)).join(" ")).filter(|it| !it.is_empty())
}

fn strikes_any(world: &World, fault: Fault, targets: &[String]) -> bool {
    targets.iter().any(|target| {
        find::fault_target(world, fault.kind().strikes, target).is_ok_and(|it| it == fault.struck)
    })
}

fn unknown_target(world: &World, target: &str) -> Option<ErrorRecord> {
    let is_known = fault::ALL.iter().any(|kind| find::fault_target(world, kind.strikes, target).is_ok());
    (!is_known)
        .then(|| find::unknown("target", target, &Vec::from_iter(&find::fault_target_names(world)), ""))
}

fn not_active(kind: Option<&fault::Kind>, targets: &[String]) -> ErrorRecord {
    let mut error = error_of(&Refusal::FaultNotActive);
    match kind {
        Some(kind) if kind.momentary => {
            error.message = format!("{} happens once, and leaves nothing to clear.", kind.name);
            return error.hint(if kind.strikes == FaultTargetKind::Host {
                "Start-LabHost switches a host on, and Start-ClusterNode starts its cluster service."
            } else {
                "Get-LabEvent shows what followed."
            });
        }
        Some(_) => (),
        None if targets.is_empty() => error.message = "No failure is active.".to_owned(),
        None => error.message = format!("No failure is active on {}.", find::join_names(targets)),
    }
    error
}

//! Failures.

use lab_units::ClusterId;
use lab_world::fault::{self, Fault, FaultTarget, FaultTargetKind, Moment};
use lab_world::state::{Network, Power};

use crate::cmdlet::prelude::*;

pub(super) const INVOKE: Cmdlet = Cmdlet {
    name: "Invoke-LabFault",
    synopsis: "Injects a failure, or several at the same instant.",
    signature: &[
        Param::new("Name", Names::Fault.kind(), "The failure. Get-LabFault lists the names.")
            .at(0)
            .required(),
        Param::new("Target", Kind::List(&Names::FaultTarget.kind()), "The target of the failure.").at(1),
        Param::new(
            "At",
            Kind::Text,
            "Waits until a migration reaches this stage: Setup, Pass1 (Pass2 and so on), StopAndCopy, Handover or Announcement.",
        ),
        Param::new(
            "With",
            Kind::List(&Kind::Text),
            "Additional failures at the same instant, each written as 'Name:Target'.",
        ),
    ],
    changes: true,
    examples: &[
        Example {
            script: "Use-LabPreset two-node-csv -Seed 1\nInvoke-LabFault HostPowerLost -Target HV2 -At Pass2\nMove-ClusterVirtualMachineRole SQL1 -Node HV2\n(Get-LabRoleTruth SQL1).RunsOn",
            output: "ERROR: SQL1 was not moved to HV2: the other host, or the connection to it, was lost.\n  SQL1 stays where it was. Show-LabWhy 'SQL1' has the details.\n  Windows logs event 21502.\n  line 3, column 1: InvalidOperation, MoveFailed\nHV1",
        },
        Example {
            script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2019 -Seed 1\nInvoke-LabFault WitnessLost -Target Witness -With 'ClusterServiceKilled:N2'\nGet-LabFault WitnessLost",
            output: "Name        Strikes     Active    Waiting About\n----        -------     ------    ------- -----\nWitnessLost the witness {Witness} {}      The cluster keeps running without this vote, but survives fewer failures.",
        },
    ],
    run: Run::Now(invoke_fault),
    ..LAB_CMDLET
};

fn invoke_fault(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let mut faults = find_faults(run, &run.word("Name"), &with_serial_numbers(run, run.texts("Target")))?;
    for other in run.texts("With") {
        let (name, target) = match other.split_once(':') {
            Some((name, target)) => (name, vec![target.trim().to_string()]),
            None => (other.as_str(), Vec::new()),
        };
        faults.extend(find_faults(run, name.trim(), &target)?);
    }
    if let Some(at) = run.text("At").map(parse_moment).transpose()? {
        return run.carry_out(&at.to_string(), Command::InjectAt { at, faults }).map(drop);
    }
    // Check all faults first, so that a refusal leaves the lab unchanged.
    for fault in &faults {
        run.admit(&Command::Inject(*fault))?;
    }
    for fault in faults {
        let target = lab_view::record::target_name(run.world(), fault.target);
        // One of the others may have overtaken it, as a power cut does a crash of the service.
        if let Some(refusal) = run.refusal_of(&Command::Inject(fault))? {
            run.warn(format!(
                "{} on {target} was skipped because of the preceding failures: {refusal}",
                fault.name
            ));
        } else {
            warn_if_harmless(run, fault);
            run.carry_out(&target, Command::Inject(fault))?;
        }
    }
    Ok(())
}

fn warn_if_harmless(run: &mut Invocation<'_>, fault: Fault) {
    let (FaultTarget::Array(array), "PoolFull") = (fault.target, fault.name) else { return };
    let world = run.world();
    if !world.is_hidden_array(array) && !world.luns.values().any(|it| it.array == array && it.thin) {
        let name = run.world().arrays[array].name.clone();
        run.warn(format!("There is no thin LUN on {name}, so no write fails. New-LabLun -Thin creates one."));
    }
}

/// A moment of a migration by its name; a blackout is another word for stop-and-copy.
fn parse_moment(given: &str) -> Result<Moment, ErrorRecord> {
    let word = given.to_ascii_lowercase();
    let pass = word.strip_prefix("pass").and_then(|number| number.trim().parse().ok());
    match (word.as_str(), pass) {
        ("setup", _) => Ok(Moment::Setup),
        ("stopandcopy" | "blackout", _) => Ok(Moment::StopAndCopy),
        ("handover", _) => Ok(Moment::Handover),
        ("announcement", _) => Ok(Moment::Announcement),
        (_, Some(number)) => Ok(Moment::Pass(number)),
        (_, None) => {
            let message = format!("A migration has no stage named '{given}'.");
            Err(ErrorRecord::refusal(Category::InvalidArgument, "NoSuchMoment", message)
                .hint("Use Setup, Pass1 and so on, StopAndCopy, Handover or Announcement. To inject the failure at a specific time, run Wait-Lab first."))
        }
    }
}

/// The names of `-Target`. A drive from Get-PhysicalDisk has no name, so its serial number stands for it.
fn with_serial_numbers(run: &Invocation<'_>, mut names: Vec<String>) -> Vec<String> {
    for (name, given) in names.iter_mut().zip(run.originals("Target")) {
        if &*given.type_name() == "PhysicalDisk" {
            *name = given.member("SerialNumber").to_string();
        }
    }
    names
}

fn find_kind(name: &str) -> Result<&'static fault::Kind, ErrorRecord> {
    find::pick("failure", name, fault::ALL.iter().map(|kind| (kind, kind.name.into())), "")
}

/// The witness of the entered host's cluster, or else that of the first.
fn implied_witness(run: &mut Invocation<'_>, kind: &fault::Kind) -> FaultTarget {
    let (world, first) = (run.world(), FaultTarget::Witness(ClusterId::FIRST));
    let own = run.entered().and_then(|host| world.cluster_of(host)).map_or(first, FaultTarget::Witness);
    if (kind.admit)(world, own).is_err() && (kind.admit)(world, first).is_ok() {
        run.warn("This host's cluster has no witness, so the failure affects the witness of the lab's first cluster.");
        return first;
    }
    own
}

/// The failures that a name and its targets mean.
fn find_faults(run: &mut Invocation<'_>, name: &str, targets: &[String]) -> Result<Vec<Fault>, ErrorRecord> {
    let kind = find_kind(name)?;
    if targets.is_empty() {
        return match kind.strikes {
            FaultTargetKind::Witness => {
                Ok(vec![Fault { name: kind.name, target: implied_witness(run, kind) }])
            }
            FaultTargetKind::SiteLink => Ok(vec![Fault { name: kind.name, target: FaultTarget::SiteLink }]),
            FaultTargetKind::Array
            | FaultTargetKind::Site
            | FaultTargetKind::Host
            | FaultTargetKind::Vm
            | FaultTargetKind::Cluster
            | FaultTargetKind::Network
            | FaultTargetKind::Drive
            | FaultTargetKind::Nic => {
                let message = format!("{} needs a target: {}.", kind.name, target_word(kind.strikes));
                Err(ErrorRecord::refusal(Category::InvalidArgument, "TargetMissing", message)
                    .hint("Name it with -Target."))
            }
        };
    }
    targets
        .iter()
        .map(|target| {
            Ok(Fault { name: kind.name, target: find::fault_target(run.world(), kind.strikes, target)? })
        })
        .collect()
}

const fn target_word(kind: FaultTargetKind) -> &'static str {
    match kind {
        FaultTargetKind::Witness => "the witness",
        FaultTargetKind::Cluster => "a cluster",
        FaultTargetKind::Array => "an array",
        FaultTargetKind::Host => "a host",
        FaultTargetKind::Drive => "a drive",
        FaultTargetKind::Site => "a site",
        FaultTargetKind::SiteLink => "the site link",
        FaultTargetKind::Vm => "a VM",
        FaultTargetKind::Network => "a network",
        FaultTargetKind::Nic => "a network adapter",
    }
}

pub(super) const CLEAR: Cmdlet = Cmdlet {
    name: "Clear-LabFault",
    synopsis: "Clears failures that Invoke-LabFault injected or scheduled for a migration. By default, it clears all of them.",
    signature: &[
        Param::new("Name", Names::Fault.kind(), "The failure.").at(0),
        Param::new(
            "Target",
            Kind::List(&Names::FaultTarget.kind()),
            "The target of the failure. The default is all targets.",
        )
        .at(1),
    ],
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nInvoke-LabFault StoragePathLost -Target HV1\nClear-LabFault StoragePathLost",
        output: "",
    }],
    run: Run::Now(clear_fault),
    ..LAB_CMDLET
};

fn clear_fault(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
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
        None => all.filter(|fault| affects_any(run.world(), *fault, &targets)).collect(),
        Some(kind) if targets.is_empty() => all.filter(|fault| fault.name == kind.name).collect(),
        Some(kind) => find_faults(run, kind.name, &targets)?,
    };
    let unknown = targets.iter().find_map(|target| unknown_target(run.world(), target));
    let clears_all = kind.is_none() && targets.is_empty();
    if faults.is_empty() {
        if let Some(rest) = remaining_outage_hint(run.world()).filter(|_| clears_all) {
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
        let target = lab_view::record::target_name(run.world(), fault.target);
        run.carry_out(&target, Command::Clear(fault))?;
    }
    if let Some(rest) = remaining_outage_hint(run.world()).filter(|_| clears_all && !run.is_what_if()) {
        run.warn(rest);
    }
    Ok(())
}

/// What is broken without a fault, and the commands that mend it.
fn remaining_outage_hint(world: &World) -> Option<String> {
    let is_cut = |it: &Network| it.down || !it.cuts.is_empty();
    let kinds = [
        (world.hosts.values().any(|it| it.power == Power::Off), "A host is still off: use Start-LabHost."),
        (world.networks.values().any(is_cut), "A network is still down or split: use Enable-LabNetwork."),
        (world.nics.values().any(|it| it.is_pulled), "A cable is still unplugged: use Enable-LabNic."),
    ];
    Some(Vec::from_iter(kinds.iter().filter(|it| it.0).map(|it| it.1)).join(" ")).filter(|it| !it.is_empty())
}

fn affects_any(world: &World, fault: Fault, targets: &[String]) -> bool {
    targets.iter().any(|target| {
        find::fault_target(world, fault.kind().strikes, target).is_ok_and(|it| it == fault.target)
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
            error.message = format!("{} is a one-time event, so there is nothing to clear.", kind.name);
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

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-LabFault",
    synopsis: "Lists the failures that can be injected, and where each is active or planned.",
    signature: &[Param::new(
        "Name",
        Kind::List(&Names::Fault.kind()),
        "The failures. The default is all failures.",
    )
    .at(0)
    .from_pipe(Pipe::Either)],
    input: Input::Each,
    examples: &[
        Example {
            script: "Get-LabFault WitnessLost, GuestCrash",
            output: "Name        Strikes     Active Waiting About\n----        -------     ------ ------- -----\nWitnessLost the witness {}     {}      The cluster keeps running without this vote, but survives fewer failures.\nGuestCrash  a VM        {}     {}      The cluster restarts a VM whose guest crashed. Only a guest cluster keeps its se…",
        },
        Example {
            script: "Use-LabPreset two-node-csv -Seed 1\nInvoke-LabFault HostPowerLost -Target HV2 -At StopAndCopy | Out-Null\nGet-LabFault HostPowerLost | Format-List Active, Waiting",
            output: "Active  : {}\nWaiting : {HV2 at StopAndCopy}",
        },
    ],
    run: Run::Now(get_faults),
    ..LAB_CMDLET
};

const FAULT_VIEW: View = table(
    "LabFault",
    "a failure",
    &[same("Name"), same("Strikes"), same("Active"), same("Waiting"), same("About")],
);

fn get_faults(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let known = || fault::ALL.iter().map(|kind| (kind, kind.name.into()));
    let wanted = run.texts("Name");
    let mut chosen = Vec::new();
    for name in &wanted {
        match find::pick("failure", name, known(), "") {
            Ok(kind) => chosen.push(kind),
            Err(error) => run.write_error(error),
        }
    }
    let kinds: Vec<&fault::Kind> = if wanted.is_empty() { fault::ALL.iter().collect() } else { chosen };
    for kind in kinds {
        let world = run.world();
        let there = world.faults.iter().filter(|fault| fault.name == kind.name);
        let active: Vec<String> =
            there.map(|fault| lab_view::record::target_name(world, fault.target)).collect();
        let waiting =
            world.armed.iter().flat_map(|armed| armed.faults.iter().map(move |fault| (fault, armed.at)));
        let waiting: Vec<String> = waiting
            .filter(|(fault, _)| fault.name == kind.name)
            .map(|(fault, at)| format!("{} at {at}", lab_view::record::target_name(world, fault.target)))
            .collect();
        let object = Object::of(&FAULT_VIEW)
            .with("Name", kind.name)
            .with("Strikes", target_word(kind.strikes))
            .with("Active", active)
            .with("Waiting", waiting)
            .with("About", kind.about);
        run.emit(object);
    }
    Ok(())
}

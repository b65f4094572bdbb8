//! `Get-WindowsFeature`: the roles and features of a host.

use lab_world::upkeep::edit::Stored;

use super::feature_tree::{brings, lineage};
use super::install_feature::{WITHOUT_MODEL, has_stored_feature};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::{COMPUTER, emit_named, no_host_entered};
use crate::cmdlet::windows::edit::edit_host;

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-WindowsFeature",
    synopsis: "Lists the roles and features that the lab models, and whether they are installed on a host.",
    notes: &[
        "A host with Hyper-V or Failover Clustering always has the corresponding PowerShell module too.",
    ],
    signature: &[
        Param::new("Name", Kind::List(&Names::Feature.kind()), "Only these names. Wildcards are allowed.")
            .at(0)
            .from_pipe(Pipe::Either),
        COMPUTER.single_in_windows().exact_alias(&["Cn"]),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-WindowsFeature 'Hyper-V', 'Failover-Clustering', 'Multipath-IO' -ComputerName HV1",
        output: "Display Name            Name                Install State\n------------            ----                -------------\n[X] Hyper-V             Hyper-V             Installed\n[X] Failover Clustering Failover-Clustering Installed\n[ ] Multipath I/O       Multipath-IO        Available",
    }],
    run: Run::Now(run),
    ..WINDOWS_CMDLET
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_host(run, "ComputerName", list)
}

/// The tools of a feature. The console runs their cmdlets on every host that has the feature.
pub(super) const TOOLS: [(Feature, &str); 2] =
    [(Feature::HyperV, "Hyper-V-PowerShell"), (Feature::FailoverClustering, "RSAT-Clustering-PowerShell")];

pub(super) fn install_state(world: &World, host: HostId, name: &str) -> &'static str {
    let machine = &world.hosts[host];
    let is_behind = |feature: &Feature| {
        feature.console_name() == name || TOOLS.iter().any(|(of, tools)| of == feature && brings(tools, name))
    };
    let is_stored =
        WITHOUT_MODEL.iter().any(|(it, _)| brings(it, name) && has_stored_feature(world, host, it));
    if is_stored && !world.is_install_pending(host, name) || machine.features.iter().any(is_behind) {
        "Installed"
    } else if is_stored || machine.pending.iter().any(is_behind) {
        "InstallPending"
    } else {
        "Available"
    }
}

/// Facts: powershell §4.
fn feature_type(name: &str) -> &'static str {
    match name {
        "Hyper-V" => "Role",
        _ if lineage(name).any(|it| it == "File-Services") => "Role Service",
        _ => "Feature",
    }
}

/// Features that are only stored are listed when they are installed or asked for.
fn list(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    let state = |name| install_state(run.world(), host, name);
    let modelled = Feature::ALL.map(|it| (it.console_name(), it.title()));
    let others =
        WITHOUT_MODEL.iter().filter(|(name, _)| run.value("Name").is_some() || state(name) != "Available");
    let object = |(name, title): (&'static str, &str)| {
        Object::new("WindowsFeature")
            .with("DisplayName", title)
            .with("Name", name)
            .with("FeatureType", feature_type(name))
            .with("Parent", lineage(name).nth(1))
            .with("Depth", lineage(name).count() as u32)
            .with("InstallState", state(name))
            .with("Installed", state(name) == "Installed")
            .with("PSComputerName", host_name(run, host))
    };
    let all = modelled.into_iter().chain(others.copied()).map(object).collect();
    emit_named(run, "Name", "role or feature", all)
}

/// The names that DISM has for features, each with the name in Server Manager.
const IN_DISM: [(&str, &str); 6] = [
    ("FailoverCluster-FullServer", "Failover-Clustering"),
    ("FailoverCluster-PowerShell", "RSAT-Clustering-PowerShell"),
    ("Microsoft-Hyper-V", "Hyper-V"),
    ("Microsoft-Hyper-V-Management-PowerShell", "Hyper-V-PowerShell"),
    ("MultipathIo", "Multipath-IO"),
    ("WindowsServerBackup", "Windows-Server-Backup"),
];

pub(super) const OPTIONAL: Cmdlet = Cmdlet {
    name: "Get-WindowsOptionalFeature",
    synopsis: "Shows whether the current host has Hyper-V, clustering, their cmdlets, MPIO or backup.",
    signature: &[
        Param::new("FeatureName", Kind::Text, "Only this feature. Wildcards are allowed."),
        Param::new(
            "Online",
            Kind::Switch,
            "Uses the running operating system. The lab has no offline images.",
        )
        .required(),
    ],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nEnter-PSSession HV1\n(Get-WindowsOptionalFeature -Online -FeatureName Microsoft-Hyper-V).State",
        output: "Enabled",
    }],
    run: Run::Now(list_optional),
    ..WINDOWS_CMDLET
};

pub(super) const ENABLE_OPTIONAL: Cmdlet = Cmdlet {
    name: "Enable-WindowsOptionalFeature",
    synopsis: "Installs features on the current host by their DISM names. It never restarts the host.",
    signature: &[
        Param::new("FeatureName", Kind::List(&Kind::Text), "The features.").required(),
        OPTIONAL.signature[1],
        Param::new("All", Kind::Switch, "Also installs parent features. The lab always does this."),
        Param::new("NoRestart", Kind::Switch, "Suppresses the reminder to restart."),
    ],
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n(Enable-WindowsOptionalFeature -Online -FeatureName MultipathIo -NoRestart).RestartNeeded",
        output: "True",
    }],
    run: Run::Now(enable_optional),
    ..WINDOWS_CMDLET
};

fn enable_optional(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let host = run.entered().ok_or_else(|| no_host_entered("Connect to a host with Enter-PSSession."))?;
    for name in select_by_name(run, "FeatureName", "role or feature", &IN_DISM.map(|it| (it.0.into(), it.1)))?
    {
        match Feature::ALL.into_iter().find(|feature| feature.console_name() == name) {
            _ if install_state(run.world(), host, name) != "Available" => (),
            Some(feature) => {
                if run.carry_out(name, Command::InstallFeature { host, feature })? {
                    crate::cmdlet::windows::storage::mpio::start_unclaimed(run, host, feature)?;
                }
            }
            None => edit_host(run, host, HostEdit::Store(Stored::feature(name)))?,
        }
    }
    let is_pending = run.world().needs_restart(host);
    if is_pending && !run.flag("NoRestart") {
        run.warn("You must restart this server to finish the installation process.");
    }
    run.emit(Object::new("ImageObject").with("Online", true).with("RestartNeeded", is_pending));
    Ok(())
}

fn list_optional(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let host = run.entered().ok_or_else(|| no_host_entered("Connect to a host with Enter-PSSession."))?;
    for (name, known_as) in
        select_by_name(run, "FeatureName", "role or feature", &IN_DISM.map(|it| (it.0.into(), it)))?
    {
        let state = match install_state(run.world(), host, known_as) {
            "Installed" => "Enabled",
            "InstallPending" => "EnablePending",
            _ => "Disabled",
        };
        run.emit(Object::new("OptionalFeature").with("FeatureName", name).with("State", state));
    }
    Ok(())
}

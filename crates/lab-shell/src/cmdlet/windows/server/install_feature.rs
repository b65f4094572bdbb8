//! `Install-WindowsFeature`: adds a role or feature to a host.

use lab_world::state::Power;
use lab_world::upkeep::edit::{Owner, Stored};

use super::feature_tree::{brings, lineage, may_install_more};
use super::get_feature::{TOOLS, install_state};
use crate::cmdlet::Origin;
use crate::cmdlet::own_host::note_own_shutdown;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::{COMPUTER, wait, wait_on_each_host};
use crate::cmdlet::windows::edit::edit_host;
use crate::cmdlet::windows::storage::mpio;

/// A restart that takes longer than this is reported: services have 20 minutes to stop (facts: membership §1).
pub(super) const RESTART_LIMIT: SimDuration = SimDuration::from_secs(30 * 60);

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Install-WindowsFeature",
    aliases: &["Add-WindowsFeature"],
    synopsis: "Installs roles and features on hosts. Hyper-V requires a restart.",
    signature: &[
        Param::new(
            "Name",
            Kind::List(&Names::Feature.kind()),
            "Hyper-V, Failover-Clustering, Multipath-IO, FS-iSCSITarget-Server, FS-SMBBW, Windows-Server-Backup. Others are stored, without effect.",
        )
        .at(0)
        .required()
        .from_pipe(Pipe::Either),
        Param::new(
            "IncludeManagementTools",
            Kind::Switch,
            "Also lists the features' modules as installed. The lab always adds the modules, and never the graphical tools.",
        ),
        Param::new("Restart", Kind::Switch, "Restarts the host if necessary, and waits until it is back."),
        Param::new("IncludeAllSubFeature", Kind::Switch, "Also installs every part of a group of tools."),
        COMPUTER.single_in_windows().exact_alias(&["Cn"]),
mpio::CLAIM_ISCSI,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset empty -Seed 1\nNew-LabHost HV1 | Out-Null\nInstall-WindowsFeature Failover-Clustering, Hyper-V -ComputerName HV1 -Restart",
        output: "Success Restart Needed Exit Code              Feature Result\n------- -------------- ---------              --------------\nTrue    Yes            SuccessRestartRequired {Failover Clustering, Hyper-V}",
    }],
    run: Run::Waits(|run| Box::pin(self::run(run))),
    ..WINDOWS_CMDLET
};

async fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let mut features = Vec::new();
    let mut others = Vec::new();
    for name in run.texts("Name") {
        match find_stored_feature(&name) {
            Some(known) => others.push(known),
            None => features.push(find_feature(&name)?),
        }
    }
    if run.flag("IncludeAllSubFeature") {
        if others.contains(&"File-Services") {
            run.gap("The lab does not install all parts of File-Services.", "Name each one.");
        }
        let groups: Vec<_> = others.iter().copied().filter(|it| it.starts_with("RSAT")).collect();
        let is_part = |name: &&str| lineage(name).skip(1).any(|it| groups.contains(&it));
        others.extend(WITHOUT_MODEL.iter().map(|it| it.0).filter(is_part));
    }
    wait_on_each_host(run, "ComputerName", async |run, host| {
        install_with(run, host, &features, &others).await
    })
    .await
}

/// Windows features that are only stored. Backups and the limits of SMB ask for theirs.
/// Each has its display name (facts: powershell §4).
pub(super) const WITHOUT_MODEL: &[(&str, &str)] = &[
    ("BitLocker", "BitLocker Drive Encryption"),
    ("Data-Center-Bridging", "Data Center Bridging"),
    ("File-Services", "File and iSCSI Services"),
    ("FS-Data-Deduplication", "Data Deduplication"),
    ("FS-FileServer", "File Server"),
    ("FS-iSCSITarget-Server", "iSCSI Target Server"),
    ("FS-SMBBW", "SMB Bandwidth Limit"),
    ("FS-VSS-Agent", "File Server VSS Agent Service"),
    ("Hyper-V-PowerShell", "Hyper-V Module for Windows PowerShell"),
    ("Hyper-V-Tools", "Hyper-V GUI Management Tools"),
    ("NetworkATC", "Network ATC"),
    ("RSAT", "Remote Server Administration Tools"),
    ("RSAT-AD-PowerShell", "Active Directory module for Windows PowerShell"),
    ("RSAT-AD-Tools", "AD DS and AD LDS Tools"),
    ("RSAT-ADDS", "AD DS Tools"),
    ("RSAT-Clustering", "Failover Clustering Tools"),
    ("RSAT-Clustering-AutomationServer", "Failover Cluster Automation Server"),
    ("RSAT-Clustering-CmdInterface", "Failover Cluster Command Interface"),
    ("RSAT-Clustering-Mgmt", "Failover Cluster Management Tools"),
    ("RSAT-Clustering-PowerShell", "Failover Cluster Module for Windows PowerShell"),
    ("RSAT-Feature-Tools", "Feature Administration Tools"),
    ("RSAT-Feature-Tools-BitLocker", "BitLocker Drive Encryption Administration Utilities"),
    ("RSAT-Feature-Tools-BitLocker-BdeAducExt", "BitLocker Recovery Password Viewer"),
    ("RSAT-File-Services", "File Services Tools"),
    ("RSAT-Hyper-V-Tools", "Hyper-V Management Tools"),
    ("RSAT-Role-Tools", "Role Administration Tools"),
    ("RSAT-Storage-Replica", "Storage Replica Module for Windows PowerShell"),
    ("RSAT-System-Insights", "System Insights Module for Windows PowerShell"),
    ("Storage-Replica", "Storage Replica"),
    ("System-Insights", "System Insights"),
    ("Telnet-Client", "Telnet Client"),
    ("Windows-Server-Backup", "Windows Server Backup"),
];

fn find_stored_feature(name: &str) -> Option<&'static str> {
    WITHOUT_MODEL.iter().map(|it| it.0).find(|known| same_name(known, name))
}

/// Marks a feature in a result that may be short.
struct MayInstallMore;

pub(crate) const MORE_FEATURES: Difference = Difference::new(
    &["FeatureResult"],
    "Windows may install more with these features than FeatureResult lists.",
    "Name each feature that the script needs.",
)
.when(|_, result, name| {
    let mut added = result.get(name).into_iter().flat_map(|it| it.clone().into_items());
    added.any(|it| matches!(&it, Value::Object(it) if it.borrow().handle::<MayInstallMore>().is_some()))
});

fn find_feature(name: &str) -> Result<Feature, ErrorRecord> {
    let all = Feature::ALL.into_iter().map(|feature| (feature, Name::from(feature.console_name())));
    find::pick("role or feature", name, all, "")
}

/// Installs the missing features on one host.
pub(crate) async fn install(
    run: &mut Invocation<'_>,
    host: HostId,
    features: &[Feature],
) -> Result<(), ErrorRecord> {
    install_with(run, host, features, &[]).await
}

pub(crate) fn has_stored_feature(world: &World, host: HostId, name: &str) -> bool {
    world.stored(Owner::Host(host), name, Stored::FEATURE).is_some()
}

async fn install_with(
    run: &mut Invocation<'_>,
    host: HostId,
    features: &[Feature],
    others: &[&'static str],
) -> Result<(), ErrorRecord> {
    let name = host_name(run, host);
    if !run.should_process(&name) {
        return Ok(());
    }
    if features.is_empty() {
        check_reachable(run.world(), host)?;
    }
    let clustering = &Feature::FailoverClustering;
    let adds_clustering =
        features.contains(clustering) && !run.world().hosts[host].features.contains(clustering);
    let was_pending = run.world().needs_restart(host);
    let (mut added, stored) = (Vec::new(), missing_with(run, host, features, others));
    for &feature in features {
        match run.session().submit(Command::InstallFeature { host, feature }) {
            Ok(()) => {
                mpio::start_unclaimed(run, host, feature)?;
                added.push(feature_object(feature.console_name(), feature.title()));
            }
            Err(Refusal::FeatureInstalled(_)) => (),
            Err(refusal) => return Err(error_of(&refusal)),
        }
    }
    for other in others {
        if *other == lab_world::TARGET_FEATURE && run.world().target_server_on(host).is_none() {
            edit_host(run, host, HostEdit::InstallTargetServer)?;
        } else if !has_stored_feature(run.world(), host, other) {
            edit_host(run, host, HostEdit::Store(Stored::feature(other)))?;
        }
    }
    added.extend(stored);
    let mut restart_needed = run.world().needs_restart(host);
    // Facts: powershell §1.
    if adds_clustering && !restart_needed {
        run.advise_script_file(
            "Windows may ask for a restart after installing Failover Clustering; the lab never does.",
        );
    }
    if restart_needed && run.flag("Restart") {
        restart(run, host).await?;
        // Windows answers before it restarts (facts: powershell §1). The lab's own cmdlet answers afterwards.
        restart_needed = run.cmdlet.origin != Origin::Lab;
    }
    let exit = match (added.is_empty(), restart_needed) {
        (_, true) => "SuccessRestartRequired",
        (false, false) => "Success",
        (true, false) => "NoChangeNeeded",
    };
    run.emit(
        Object::new("FeatureOperationResult")
            .with("Success", true)
            .with("RestartNeeded", if restart_needed { "Yes" } else { "No" })
            .with("ExitCode", exit)
            .with("FeatureResult", added)
            .with("PSComputerName", name),
    );
    // An exported script installs one feature in each line; it says this once for each host.
    if run.world().needs_restart(host) && (!run.preferences().is_replay() || !was_pending) {
        run.warn("You must restart this server to finish the installation process.");
    }
    Ok(())
}

/// The stored features that the host lacks and this call brings.
fn missing_with(run: &Invocation<'_>, host: HostId, features: &[Feature], others: &[&str]) -> Vec<Object> {
    let wants_tools = run.takes("IncludeManagementTools") && run.flag("IncludeManagementTools");
    let tools = TOOLS.iter().filter(|(of, _)| wants_tools && features.contains(of)).map(|it| it.1);
    let named: Vec<_> = others.iter().copied().chain(tools).collect();
    let is_short = named.iter().any(|it| may_install_more(it));
    WITHOUT_MODEL
        .iter()
        .filter(|(name, _)| named.iter().any(|it| brings(it, name)))
        .filter(|(name, _)| install_state(run.world(), host, name) == "Available")
        .map(|(name, title)| feature_object(name, title))
        .map(|it| if is_short { it.live(MayInstallMore) } else { it })
        .collect()
}

fn feature_object(name: &str, title: &str) -> Object {
    Object::new("Feature").shown_as(title).with("DisplayName", title).with("Name", name).with("Success", true)
}

/// Restarts a host gracefully and waits until Windows runs again.
async fn restart(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let name = host_name(run, host);
    let boot = run.world().hosts[host].boot;
    run.submit(Command::Restart(host))?;
    note_own_shutdown(run, host);
    wait(run, RESTART_LIMIT, &format!("The restart of {name}"), |world| {
        let machine = &world.hosts[host];
        machine.boot != boot && machine.power == Power::On || stays_off(world, host)
    })
    .await?;
    check_power(run, host)
}

/// A restart passes through Off within one instant, so a host that is seen Off has lost power. A guest may fail over.
pub(super) fn stays_off(world: &World, host: HostId) -> bool {
    world.hosts[host].power == Power::Off && world.hosts[host].guest.is_none()
}

/// Reports a host that lost power while it restarted.
pub(super) fn check_power(run: &Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    if !stays_off(run.world(), host) {
        return Ok(());
    }
    let name = host_name(run, host);
    let message = format!("{name} lost power while it restarted.");
    Err(ErrorRecord::refusal(Category::OperationStopped, "RestartFailed", message)
        .hint(format!("Turn it on with Start-LabHost {name}.")))
}

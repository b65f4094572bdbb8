//! The module PSWindowsUpdate, with which patch scripts reach Windows Update (facts: powershell §5). It offers the one
//! update that an updating run installs.

use lab_world::state::Power;

use super::cim::UPDATE;
use crate::cmdlet::invocation::block_output;
use crate::cmdlet::own_host::note_own_shutdown;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::{COMPUTER, wait_on_each_host};

const CATEGORY: &str = "Security Updates";
const SEVERITY: &str = "Critical";

const PATTERNS: Kind = Kind::List(&Kind::Text);
const AUTO_REBOOT: Param =
    Param::new("AutoReboot", Kind::Switch, "Restarts the host without asking, if a restart is required.");

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-WindowsUpdate",
    aliases: &["Get-WUList"],
    synopsis: "Lists the lab's one update for hosts that lack it.",
    signature: &[
        Param::new("Download", Kind::Switch, "Downloads the update."),
        Param::new("Install", Kind::Switch, "Downloads and installs the update."),
        Param::new("AcceptAll", Kind::Switch, "Does not ask first."),
        AUTO_REBOOT,
        Param::new("IgnoreReboot", Kind::Switch, "Does not restart the host or ask to restart it."),
        Param::new("KBArticleID", PATTERNS, "Only updates with these numbers."),
        Param::new("Title", PATTERNS, "Only updates whose title matches this regular expression."),
        Param::new("Category", PATTERNS, "Only updates of these categories, such as 'Security Updates'."),
        Param::new("Severity", PATTERNS, "Only updates of these severities, such as Critical."),
        Param::new("NotKBArticleID", PATTERNS, "Excludes updates with these numbers."),
        Param::new("NotTitle", PATTERNS, "Excludes updates whose title matches this regular expression."),
        Param::new("NotCategory", PATTERNS, "Excludes updates in these categories."),
        Param::new("NotSeverity", PATTERNS, "Excludes updates with these severities."),
        Param::new("MicrosoftUpdate", Kind::Switch, "Ignored, because every source has the same update.")
            .alias(&["WindowsUpdate"]),
        COMPUTER,
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\n(Get-WindowsUpdate -ComputerName HV1).KB",
        output: "KB0000001",
    }],
    run: Run::Waits(|run| Box::pin(update_each(run, Stage::Found))),
    ..WINDOWS_CMDLET
};

pub(super) const DOWNLOAD: Cmdlet = Cmdlet {
    name: "Download-WindowsUpdate",
    aliases: &[],
    synopsis: "Downloads the lab's one update, which takes no time.",
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\nEnter-PSSession HV1\nDownload-WindowsUpdate -AcceptAll | ForEach-Object Result",
        output: "Accepted\nDownloaded",
    }],
    run: Run::Waits(|run| Box::pin(update_each(run, Stage::Downloaded))),
    ..GET
};

pub(super) const INSTALL: Cmdlet = Cmdlet {
    name: "Install-WindowsUpdate",
    aliases: &[],
    synopsis: "Installs the lab's one update. That takes five minutes, and the host then needs a restart.",
    notes: &[
        "The update is KB0000001. On the host that you entered with Enter-PSSession or --on, the cmdlet waits for the installation.",
        "Inside Invoke-Command, access is denied, as on Windows. In a guest it succeeds, which is reported as a gap.",
        "With -ComputerName, another host is updated immediately, which is reported as a gap. On Windows, a scheduled task does this while the script continues.",
        "Get-WURebootStatus shows the result immediately, and Get-HotFix shows it after the restart.",
    ],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\nEnter-PSSession HV1\nInstall-WindowsUpdate -AcceptAll -IgnoreReboot | Out-Null",
        output: "Reboot is required, but do it manually.",
    }],
    run: Run::Waits(|run| Box::pin(update_each(run, Stage::Installed))),
    ..GET
};

pub(super) const REBOOT_STATUS: Cmdlet = Cmdlet {
    name: "Get-WURebootStatus",
    aliases: &[],
    synopsis: "Shows whether an update is waiting for a restart, and offers to restart the host.",
    signature: &[
        Param::new("Silent", Kind::Switch, "Returns only True or False, and restarts nothing."),
        AUTO_REBOOT,
        COMPUTER,
    ],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\nGet-WURebootStatus -ComputerName HV1 -Silent",
        output: "False",
    }],
    run: Run::Waits(|run| Box::pin(wait_on_each_host(run, COMPUTER.name, reboot_status))),
    ..GET
};

/// How far an update has come. The numbers are those of the column `X`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    Found,
    Accepted,
    Downloaded,
    Installed,
}

async fn update_each(run: &mut Invocation<'_>, default: Stage) -> Result<(), ErrorRecord> {
    let goal = match default {
        _ if run.flag("Install") => Stage::Installed,
        Stage::Found if run.flag("Download") => Stage::Downloaded,
        stage => stage,
    };
    run.advise_script_file(
        "The lab offers one fictitious update. On Windows, PSWindowsUpdate must be installed first.",
    );
    wait_on_each_host(run, COMPUTER.name, async |run, host| update(run, host, goal).await).await
}

async fn update(run: &mut Invocation<'_>, host: HostId, goal: Stage) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    if run.world().hosts[host].features.contains(&Feature::Hotfixes) || !passes_filters(run).await? {
        return Ok(());
    }
    if goal == Stage::Found {
        run.emit(update_object(run.world(), host, goal));
    } else if run.should_process(&host_name(run, host)) && is_accepted(run, host).await? {
        match run.entered() == Some(host) {
            true => update_here(run, host, goal).await?,
            false => update_by_task(run, host, goal)?,
        }
    }
    Ok(())
}

async fn passes_filters(run: &mut Invocation<'_>) -> Result<bool, ErrorRecord> {
    for (param, text) in
        [("KBArticleID", UPDATE), ("Title", &title()), ("Category", CATEGORY), ("Severity", SEVERITY)]
    {
        if matches(run, &format!("Not{param}"), text).await? == Some(true) {
            return Ok(false);
        }
        if matches(run, param, text).await? == Some(false) {
            run.gap(format!("The lab's only update does not match -{param}."), &format!("It has '{text}'."));
            return Ok(false);
        }
    }
    Ok(true)
}

/// `None` if the filter is not given, or empty.
async fn matches(run: &mut Invocation<'_>, param: &str, text: &str) -> Result<Option<bool>, ErrorRecord> {
    let pattern = run.texts(param).join("|");
    if pattern.is_empty() {
        return Ok(None);
    }
    let script = if param.ends_with("Title") { "$a -cmatch $b" } else { "$a -match $b" };
    let answer = run.run_as_method(script, &[text.into(), pattern.into()]).await;
    Ok(block_output(answer.map(Value::into_items))?.first().map(Value::is_true))
}

async fn is_accepted(run: &mut Invocation<'_>, host: HostId) -> Result<bool, ErrorRecord> {
    if run.flag("AcceptAll") || run.written_names().contains(&"Confirm") {
        return Ok(true);
    }
    let question =
        format!("Accept {} for {}? [Y] Yes [N] No (default is Y): ", title(), host_name(run, host));
    let answer = run.ask(&question, false).await.ok_or_else(|| {
        ErrorRecord::refusal(Category::OperationStopped, "UpdateNotAccepted", "The update was not accepted.")
            .hint("Give -AcceptAll.")
    })?;
    Ok(matches!(answer.trim().to_lowercase().as_str(), "" | "y" | "yes" | "a"))
}

async fn update_here(run: &mut Invocation<'_>, host: HostId, goal: Stage) -> Result<(), ErrorRecord> {
    check_not_remote(run, host)?;
    if goal == Stage::Installed {
        wait_for_installer(run, host).await?;
        install(run, host)?;
    }
    // The module returns one object again after each stage, so a stored list shows the last stage in every row.
    let is_streamed = run.is_printed() || run.is_piped_to(|_| true);
    for stage in [Stage::Accepted, Stage::Downloaded, Stage::Installed].into_iter().filter(|it| *it <= goal) {
        run.emit(update_object(run.world(), host, if is_streamed { stage } else { goal }));
    }
    match goal {
        Stage::Installed if run.flag("IgnoreReboot") && !run.flag(AUTO_REBOOT.name) => {
            run.host("Reboot is required, but do it manually.");
        }
        Stage::Installed => offer_restart(run, host).await?,
        _ => (),
    }
    Ok(())
}

/// `Enter-PSSession` stands for sitting at the host, so only a remote block is refused.
fn check_not_remote(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    const RULE: &str = "Windows Update does not download or install updates for a remote caller.";
    if run.lab().callers.is_empty() {
        return Ok(());
    }
    if run.world().vm_of(host).is_some() {
        run.gap("The lab lets any remote block update a guest.", RULE);
        return Ok(());
    }
    Err(ErrorRecord::refusal(
        Category::PermissionDenied,
        "UnauthorizedAccess",
        "Access is denied (0x80070005).",
    )
    .exception("System.UnauthorizedAccessException")
    .hint(format!("{RULE} Run the script on the host, or use Invoke-CauRun.")))
}

async fn wait_for_installer(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let boot = run.world().hosts[host].boot;
    let is_cut_short =
        |world: &World| world.hosts.get(host).is_none_or(|it| it.power != Power::On || it.boot != boot);
    let takes = run.world().rates.update;
    run.wait_until(takes, |session| is_cut_short(session.world())).await?;
    if is_cut_short(run.world()) {
        let message = format!("{} went down while it installed the update.", host_name(run, host));
        return Err(ErrorRecord::refusal(Category::OperationStopped, "UpdateInterrupted", message)
            .hint("Install it again when the host is back."));
    }
    Ok(())
}

/// For another computer, the module only starts a scheduled task there.
fn update_by_task(run: &mut Invocation<'_>, host: HostId, goal: Stage) -> Result<(), ErrorRecord> {
    run.emit(update_object(run.world(), host, Stage::Accepted));
    if goal < Stage::Installed {
        return Ok(());
    }
    run.gap(
        "The lab updates another computer immediately. On Windows, the script continues while a scheduled task installs the update.",
        "Wait for the update before you restart or resume the node.",
    );
    install(run, host)?;
    if run.flag(AUTO_REBOOT.name) { restart(run, host) } else { Ok(()) }
}

fn install(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    match awaits_restart(run.world(), host) {
        true => Ok(()),
        false => run.submit(Command::InstallFeature { host, feature: Feature::Hotfixes }),
    }
}

pub(super) fn awaits_restart(world: &World, host: HostId) -> bool {
    world.hosts[host].pending.contains(&Feature::Hotfixes)
}

async fn reboot_status(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    let is_due = awaits_restart(run.world(), host);
    if run.flag("Silent") {
        run.emit(is_due);
        return Ok(());
    }
    let status = Object::custom().with("ComputerName", host_name(run, host));
    run.emit(status.with("RebootRequired", is_due).with("RebootScheduled", Value::Null));
    if is_due { offer_restart(run, host).await } else { Ok(()) }
}

async fn offer_restart(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    if run.flag(AUTO_REBOOT.name) {
        return restart(run, host);
    }
    match run.ask("Reboot is required. Do it now? [Y / N] (default is 'N') ", false).await {
        Some(answer) if answer.trim().eq_ignore_ascii_case("y") => restart(run, host)?,
        Some(_) => (),
        None => run.warn("The restart prompt was not answered, so the host keeps running."),
    }
    Ok(())
}

fn restart(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    if run.carry_out(&host_name(run, host), Command::Restart(host))? {
        note_own_shutdown(run, host);
    }
    Ok(())
}

fn title() -> String {
    format!("Cumulative Update for Windows Server ({UPDATE})")
}

fn update_object(world: &World, host: HostId, stage: Stage) -> Object {
    let is_pending = awaits_restart(world, host);
    let status = match stage {
        Stage::Found if is_pending => "-D-----",
        Stage::Found => "-------",
        Stage::Accepted => "A------",
        Stage::Downloaded => "AD-----",
        Stage::Installed => "ADR----",
    };
    Object::new(if stage == Stage::Found { "WindowsUpdate" } else { "WindowsUpdateJob" })
        .with_if(stage > Stage::Found, "X", stage as i64)
        .with_if(stage > Stage::Found, "Result", format!("{stage:?}"))
        .with("ComputerName", world.host_name(host).as_str())
        .with("Status", status)
        .with("KB", UPDATE)
        .with("KBArticleIDs", vec![UPDATE.trim_start_matches("KB")])
        .with("Size", "500MB")
        .with("Title", title())
        .with("MsrcSeverity", SEVERITY)
        .with("RebootRequired", is_pending)
}

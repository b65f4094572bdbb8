//! The MPIO module.

use lab_world::command::PathPolicy;
use lab_world::multipath::Bus;
use lab_world::upkeep::edit::{Edit, Owner};

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::COMPUTER;
use crate::cmdlet::windows::edit::{Settings, edit_host, settings};
use crate::settings::script_value;

const HOSTS: Param = COMPUTER.lab_only(&["CimSession", "ComputerName"], "Use Invoke-Command.");

const POLICIES: [(&str, PathPolicy); 4] = [
    ("RR", PathPolicy::RoundRobin),
    ("FOO", PathPolicy::FailOverOnly),
    ("LQD", PathPolicy::LeastQueueDepth),
    ("LB", PathPolicy::LeastBlocks),
];

const TIMERS: Settings = settings!(
    [HOSTS],
    [
        (table::PATH_VERIFICATION, "Tests the paths regularly."),
        (table::PATH_VERIFICATION_PERIOD, "The seconds between path tests."),
        (table::PDO_REMOVE_PERIOD, "How many seconds a disk remains after its last path is lost."),
        (table::PATH_RETRY_COUNT, "How many times a failed request is retried."),
        (table::PATH_RETRY_INTERVAL, "The seconds between retries."),
        (table::CUSTOM_PATH_RECOVERY, "Uses the custom path recovery interval."),
        (table::PATH_RECOVERY_INTERVAL, "Seconds until a failed path is tried again."),
        (table::DISK_TIMEOUT, "Seconds until a request times out.")
    ]
);
/// The names under which `Get-MPIOSetting` shows the timers, in their order.
const PROPERTIES: [&str; 8] = [
    "PathVerificationState",
    "PathVerificationPeriod",
    "PDORemovePeriod",
    "RetryCount",
    "RetryInterval",
    "UseCustomPathRecoveryTime",
    "CustomPathRecoveryTime",
    "DiskTimeoutValue",
];

const BUS: Param = Param::new("BusType", Kind::Choice(&["iSCSI", "SAS"]), "The bus.").at(0).required();

pub(super) const CLAIM: Cmdlet = Cmdlet {
    name: "Enable-MSDSMAutomaticClaim",
    synopsis: "Lets MPIO claim the disks on a bus. Without this, each iSCSI path appears as a separate disk.",
    signature: &[BUS, HOSTS],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nInstall-WindowsFeature Multipath-IO -ComputerName SEA-SVR1 -Restart | Out-Null\nEnter-PSSession SEA-SVR1\nEnable-MSDSMAutomaticClaim iSCSI\n(Get-MSDSMAutomaticClaimSettings).iSCSI",
        output: "True",
    }],
    run: Run::Now(|run| with_mpio(run, |run, host| claim(run, host, true))),
    ..WINDOWS_CMDLET
};

pub(super) const UNCLAIM: Cmdlet = Cmdlet {
    name: "Disable-MSDSMAutomaticClaim",
    synopsis: "Stops MPIO from claiming the disks of a bus.",
    signature: &[BUS, HOSTS],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nInstall-WindowsFeature Multipath-IO -ComputerName SEA-SVR1 -Restart | Out-Null\nEnter-PSSession SEA-SVR1\nEnable-MSDSMAutomaticClaim iSCSI\nDisable-MSDSMAutomaticClaim iSCSI\n(Get-MSDSMAutomaticClaimSettings).iSCSI",
        output: "False",
    }],
    run: Run::Now(|run| with_mpio(run, |run, host| claim(run, host, false))),
    ..WINDOWS_CMDLET
};

pub(super) const CLAIMS: Cmdlet = Cmdlet {
    name: "Get-MSDSMAutomaticClaimSettings",
    synopsis: "Shows the buses whose disks MPIO claims.",
    signature: &[HOSTS],
    examples: &[Example {
        script: "Use-LabPreset classroom\nInstall-WindowsFeature Multipath-IO -ComputerName SEA-SVR1 -Restart | Out-Null\nEnter-PSSession SEA-SVR1\n(Get-MSDSMAutomaticClaimSettings).iSCSI",
        output: "False",
    }],
    run: Run::Now(|run| with_mpio(run, show_claims)),
    ..WINDOWS_CMDLET
};

pub(super) const SET_POLICY: Cmdlet = Cmdlet {
    name: "Set-MSDSMGlobalDefaultLoadBalancePolicy",
    synopsis: "Sets how MPIO uses several paths. In the lab, the policy also applies to existing disks.",
    signature: &[
        Param::new(
            "Policy",
            Kind::Choice(&["None", "FOO", "RR", "LQD", "LB"]),
            "Fail over only, round robin, least queue depth or least blocks. None is round robin.",
        )
        .at(0)
        .required(),
        HOSTS,
    ],
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset classroom\nInstall-WindowsFeature Multipath-IO -ComputerName SEA-SVR1 -Restart | Out-Null\nEnter-PSSession SEA-SVR1\nSet-MSDSMGlobalDefaultLoadBalancePolicy LQD\nGet-MSDSMGlobalDefaultLoadBalancePolicy",
        output: "LQD",
    }],
    run: Run::Now(|run| with_mpio(run, set_policy)),
    ..WINDOWS_CMDLET
};

pub(super) const GET_POLICY: Cmdlet = Cmdlet {
    name: "Get-MSDSMGlobalDefaultLoadBalancePolicy",
    synopsis: "Shows how MPIO uses several paths.",
    signature: &[HOSTS],
    examples: &[Example {
        script: "Use-LabPreset classroom\nInstall-WindowsFeature Multipath-IO -ComputerName SEA-SVR1 -Restart | Out-Null\nEnter-PSSession SEA-SVR1\nGet-MSDSMGlobalDefaultLoadBalancePolicy",
        output: "WARNING: The lab also shows RR if no policy is set. Windows then shows None.\nRR",
    }],
    run: Run::Now(|run| with_mpio(run, show_policy)),
    ..WINDOWS_CMDLET
};

pub(crate) const SET: Cmdlet = Cmdlet {
    name: "Set-MPIOSetting",
    synopsis: "Sets the timers of MPIO.",
    signature: TIMERS.signature,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset classroom\nInstall-WindowsFeature Multipath-IO -ComputerName SEA-SVR1 -Restart | Out-Null\nEnter-PSSession SEA-SVR1\nSet-MPIOSetting -NewRetryCount 6\n(Get-MPIOSetting).RetryCount",
        output: "WARNING: Gap in the lab, line 4: The setting NewRetryCount of a host is stored only: the simulation ignores it. On Windows, it can change the result.\n6",
    }],
    run: Run::Now(|run| with_mpio(run, set_timers)),
    ..WINDOWS_CMDLET
};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-MPIOSetting",
    synopsis: "Shows the timers of MPIO.",
    signature: &[HOSTS],
    examples: &[Example {
        script: "Use-LabPreset classroom\nInstall-WindowsFeature Multipath-IO -ComputerName SEA-SVR1 -Restart | Out-Null\nEnter-PSSession SEA-SVR1\n(Get-MPIOSetting).PDORemovePeriod",
        output: "20",
    }],
    run: Run::Now(|run| with_mpio(run, show_timers)),
    ..WINDOWS_CMDLET
};

/// The module comes with the feature, even before the restart.
fn with_mpio(
    run: &mut Invocation<'_>,
    act: fn(&mut Invocation<'_>, HostId) -> Result<(), ErrorRecord>,
) -> Result<(), ErrorRecord> {
    on_each_host(run, "ComputerName", |run, host| {
        check_reachable(run.world(), host)?;
        run.world().admit_mpio_setting(host).map_err(|refusal| error_of(&refusal))?;
        act(run, host)
    })
}

fn claim(run: &mut Invocation<'_>, host: HostId, is_claimed: bool) -> Result<(), ErrorRecord> {
    let bus = Bus::ALL.into_iter().find(|bus| run.text("BusType") == Some(bus.name()));
    bus.map_or(Ok(()), |bus| edit_host(run, host, HostEdit::MpioClaim(bus, is_claimed)))
}

pub(crate) const CLAIM_ISCSI: Param =
    Param::new("ClaimIscsi", Kind::Switch, "With Multipath-IO, claims iSCSI disks immediately.")
        .lab_only(&["ClaimIscsi"], "Run Enable-MSDSMAutomaticClaim -BusType iSCSI.");

/// Follows the installation of a feature: on Windows, MPIO claims no iSCSI disks yet (facts: powershell §1).
pub(crate) fn start_unclaimed(
    run: &mut Invocation<'_>,
    host: HostId,
    feature: Feature,
) -> Result<(), ErrorRecord> {
    if feature != Feature::MultipathIo || run.takes(CLAIM_ISCSI.name) && run.flag(CLAIM_ISCSI.name) {
        return Ok(());
    }
    run.submit(Command::Upkeep(Upkeep::Edit(Edit::Host(host, HostEdit::MpioClaim(Bus::Iscsi, false)))))
}

fn show_claims(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let claimed = &run.world().hosts[host].claimed_buses;
    let with_bus = |object: Object, bus: Bus| object.with(bus.name(), claimed.contains(&bus));
    let object = Bus::ALL.into_iter().fold(Object::new("MSDSMAutomaticClaimSettings"), with_bus);
    run.emit(object);
    Ok(())
}

fn set_policy(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let chosen = POLICIES.into_iter().find(|(word, _)| run.text("Policy") == Some(word));
    let policy = chosen.map_or(PathPolicy::RoundRobin, |(_, policy)| policy);
    if run.should_process(&host_name(run, host)) {
        submit_if_changed(run, Command::SetPathPolicy { host, policy })?;
    }
    Ok(())
}

/// The other policies are chosen for each disk, never as the default.
fn show_policy(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let known = POLICIES.into_iter().find(|(_, policy)| *policy == run.world().hosts[host].path_policy);
    if run.reports_differences() && matches!(known, Some((_, PathPolicy::RoundRobin))) {
        run.warn_once("The lab also shows RR if no policy is set. Windows then shows None.".into());
    }
    run.emit(known.map_or("None", |(word, _)| word));
    Ok(())
}

fn set_timers(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    TIMERS.given(run, "").into_iter().try_for_each(|stored| edit_host(run, host, HostEdit::Store(stored)))
}

fn show_timers(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let mut object = Object::new("MPIOSetting");
    for (name, row) in PROPERTIES.into_iter().zip(TIMERS.stored) {
        object = object.with(name, script_value(run.world().setting(Owner::Host(host), "", row)));
    }
    run.emit(object);
    Ok(())
}

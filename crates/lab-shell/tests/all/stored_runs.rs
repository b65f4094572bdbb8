//! Digests, links and exported scripts, also forged ones and those of earlier releases.

use lab_session::link::Recipe;
use lab_shell::scenario;
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, HostEdit, Stored, VmEdit};
use lab_world::{Command, spaces};

use crate::support::{Console, empty_lab, run, two_nodes};

const WITH_A_VM: &str = "Use-LabPreset cluster -Nodes 2 -Era 2022; Enter-PSSession N1; New-VM OFF";

#[test]
fn labs_that_differ_in_a_stored_value_differ_in_their_digest() {
    for line in ["Set-VM OFF -Notes", "Set-VMHost -MaximumStorageMigrations", "(Get-Cluster).Description ="] {
        let digest = |value: u32| Console::after(&format!("{WITH_A_VM}; {line} {value}")).session.digest();
        assert_ne!(digest(3), digest(4), "{line}");
        assert_eq!(digest(3), digest(3), "{line}");
    }
}

/// Only a forged link can carry such a value.
#[test]
fn an_invalid_stored_value_is_refused() {
    let session = Console::after(WITH_A_VM).session;
    let vm = session.world().vms.ids().last().expect("OFF was made");
    for (key, value) in [("Count", "many"), ("Buffer", "1"), ("AutomaticStopAction", "Explode")] {
        let edit = VmEdit::Store(Stored { part: "".into(), key: key.into(), value: value.into() });
        let refusal = session.admit(&Command::Upkeep(Upkeep::Edit(Edit::Vm(vm, edit)))).expect_err(key);
        assert_eq!(refusal.to_string(), format!("'{value}' is not a valid value for {key}."));
    }
}

#[test]
fn an_export_that_does_not_replay_exactly_names_the_first_differing_line() {
    let mut session = Console::after(WITH_A_VM).session;
    assert_eq!(scenario::write_checked(&session), scenario::write(&session));
    let host = session.world().hosts.ids().next().expect("the lab has hosts");
    let feature = Stored { part: "storage-replica".into(), key: "Feature".into(), value: "Installed".into() };
    session.submit(Command::Upkeep(Upkeep::Edit(Edit::Host(host, HostEdit::Store(feature))))).unwrap();
    let said = run(&mut empty_lab(), &scenario::write_checked(&session)).lines().concat();
    assert!(said.contains("The difference starts at: Install-WindowsFeature storage-replica"), "{said}");
}

#[test]
fn a_forged_setting_is_exported_as_an_error_line() {
    let session = Console::after(WITH_A_VM).session;
    let host = session.world().hosts.ids().next().expect("the lab has hosts");
    for (part, key, value) in [
        ("10.0.2.0/24", "Unknown", "5"),
        ("No adapter", "NetAdapterRdma", "False"),
        ("Web", "FirewallRuleEnabled", "Maybe"),
    ] {
        let edit = HostEdit::Store(Stored { part: part.into(), key: key.into(), value: value.into() });
        assert_eq!(
            lab_shell::mirror::line(session.world(), &Command::Upkeep(Upkeep::Edit(Edit::Host(host, edit)))),
            format!("Write-Error 'No command sets {key} to {value} here, so this change is left out.'")
        );
    }
}

#[test]
fn importing_a_link_reproduces_its_run() {
    let mut session = two_nodes();
    let link = run(&mut session, "Stop-LabHost HV1; Wait-Lab 90s; Get-LabLink").lines().join("");
    let mut other = empty_lab();
    let outcome = run(&mut other, &format!("Import-LabScenario '{link}'"));
    assert!(outcome.lines().is_empty(), "{:?}", outcome.lines());
    assert_eq!(other.digest(), session.digest());
    let digest = other.digest();
    let outcome = run(&mut other, "Import-LabScenario '#r1.nonsense'; 'next'");
    assert_eq!(outcome.lines().last().map(String::as_str), Some("next"));
    assert_eq!(other.digest(), digest);
}

#[test]
fn a_scenario_that_fails_in_the_middle_leaves_the_lab_as_it_was() {
    let mut session = two_nodes();
    let digest = session.digest();
    let outcome = run(&mut session, "Import-LabScenario 'Use-LabPreset empty', 'Stop-LabHost HV1'; 'next'");
    let lines = outcome.lines();
    assert_eq!(lines[0], "ERROR: Line 2 of the scenario: There is no host named 'HV1'.");
    assert_eq!(lines.last().map(String::as_str), Some("next"));
    assert_eq!(session.digest(), digest);
}

/// As an earlier version exported it, when its rules let the second host start twice.
#[test]
fn import_continues_past_a_refused_line() {
    let mut session = two_nodes();
    let script = run(&mut session, "Stop-LabHost HV1 -TurnOff; Wait-Lab 90s; Export-LabScenario").lines();
    let older: Vec<String> = script.iter().map(|line| format!("'{}'", line.replace('\'', "''"))).collect();
    let older = older.join(", ").replacen("'Wait-Lab", "'Start-LabHost HV2', 'Wait-Lab", 1);
    let mut other = empty_lab();
    let outcome = run(&mut other, &format!("Import-LabScenario {older}"));
    let lines = outcome.lines();
    assert!(outcome.error.is_none() && lines.len() == 1, "{lines:?}");
    assert!(lines[0].starts_with("WARNING: Left out: Line ") && lines[0].contains("HV2"), "{lines:?}");
    assert_eq!(other.digest(), session.digest());
}

#[test]
fn an_exported_script_reproduces_every_storage_pool_command() {
    let session = Console::after(include_str!("pool-orders.ps1")).session;
    let script = scenario::write(&session);
    let again = Console::after(&script).session;
    assert_eq!(scenario::write(&again), script);
    assert!(again.world().spaces() == session.world().spaces(), "{script}");
}

#[test]
fn stored_run_without_a_pool_update_opens_completely() {
    let Console { session, .. } = Console::after(
        "Use-LabPreset s2d -Nodes 2 -Era 2022
        'N1', 'N2' | % { Suspend-ClusterNode $_ -Drain -Wait; Update-LabHost $_ -Era 2025; Resume-ClusterNode $_; Wait-Lab 1h }
        Update-ClusterFunctionalLevel -Force; Wait-Lab 1m; Update-StoragePool S2D*
        New-Volume -FriendlyName Thin -Size 100GB -ProvisioningType Thin",
    );
    let mut recipe = Recipe::of(&session);
    let update = Command::Spaces(Box::new(spaces::Order::UpdatePool));
    recipe.commands.retain(|entry| *entry.command != update);
    assert_eq!(recipe.commands.len() + 1, session.journal().len());
    assert!(recipe.play().faithful);
    let script = scenario::write(&session).replace(scenario::BEGIN_REPLAY, "$LabWaitPreference = 'None'");
    let lines: Vec<_> = script.lines().filter(|line| !line.starts_with("Update-StoragePool")).collect();
    assert_eq!(Console::after(&lines.join("\n")).run("(Get-VirtualDisk Thin).ProvisioningType"), ["Thin"]);
}

/// An export as the releases 4ae3de58 and dc8ac331 wrote it.
const EARLIER_EXPORT: &str = "# Only Wait-Lab lets time pass here: every command comes at its moment.
$LabWaitPreference = 'None'
Use-LabPreset classroom -Servers HV1 -Era 2022 -Drives 0
Disable-LabNic HV1 Ethernet
Install-WindowsFeature Multipath-IO -ComputerName HV1
$LabWaitPreference = $null";

#[test]
fn an_old_export_can_still_configure_a_disconnected_host() {
    for script in [EARLIER_EXPORT, r".\export.ps1", "Import-LabScenario (Get-Content export.ps1 -Raw)"] {
        let mut console = Console::after("");
        console.shell.put_file("export.ps1", EARLIER_EXPORT).unwrap();
        console.run(script);
        let last = console.session.journal().last().map(|entry| &*entry.command);
        assert!(matches!(last, Some(Command::InstallFeature { .. })), "{script}: {last:?}");
        assert!(console.shell.variable("LabAccessPreference").is_null(), "{script}");
    }
}

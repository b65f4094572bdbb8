//! What cmdlets do to the journal, the clock and the World, where their output does not show it.

use lab_kernel::SimDuration;
use lab_session::Session;
use lab_shell::{Outcome, Shell};
use lab_units::{VmId, WindowsVersion};
use lab_world::event::VmStop;

use crate::support::{Console, empty_lab, run, two_nodes};

#[test]
fn every_preset_defaults_to_windows_server_2022() {
    for name in
        ["two-node-csv", "cluster", "datacenter", "guest-cluster", "three-designs", "s2d", "classroom"]
    {
        let mut session = empty_lab();
        Shell::new().run(&["Use-LabPreset", name].join(" "), &mut session);
        let host = session.world().hosts.values().next().expect("it has a host");
        assert_eq!(host.version, WindowsVersion::Ws2022, "{name}");
    }
}

#[test]
fn the_whatif_parameter_submits_no_command_and_advances_no_time() {
    let mut session = two_nodes();
    let outcome =
        run(&mut session, "Stop-LabHost hv1, HV2 -TurnOff -WhatIf; Wait-Lab 5m -WhatIf; Undo-Lab -WhatIf");
    assert_eq!(
        outcome.lines(),
        [
            "What if: Performing the operation \"Stop-LabHost\" on target \"hv1, HV2\".",
            "What if: Performing the operation \"Wait-Lab\" on target \"the lab\".",
            "What if: Performing the operation \"Undo-Lab\" on target \"the last command\".",
        ]
    );
    assert!(session.journal().is_empty());
    assert_eq!(session.now(), session.origin());
}

#[test]
fn several_hosts_lose_power_with_one_command() {
    let mut session = two_nodes();
    let outcome = run(&mut session, "Stop-LabHost HV1,HV2 -TurnOff");
    assert!(outcome.lines().is_empty());
    assert_eq!(session.journal().len(), 1);
}

#[test]
fn one_command_injects_either_all_of_its_faults_or_none() {
    let mut session = two_nodes();
    let outcome = run(&mut session, "Invoke-LabFault StoragePathLost -Target HV1 -With 'GuestCrash:TEST1'");
    assert_eq!(outcome.lines()[0], "ERROR: The VM TEST1 is not running.");
    assert!(session.journal().is_empty());
    run(&mut session, "Invoke-LabFault StoragePathLost -Target HV1 -With 'GuestCrash:WEB1', WitnessLost");
    assert_eq!(session.journal().len(), 3);
    assert_eq!(session.now(), session.origin());
    run(&mut session, "Clear-LabFault");
    assert!(session.world().faults.is_empty());
}

#[test]
fn a_conditional_wait_ends_as_soon_as_its_condition_is_true() {
    let mut session = two_nodes();
    let script =
        "Stop-LabHost HV1 -TurnOff; Wait-Lab -Until { (Get-LabRoleTruth WEB1).RunsOn -contains 'HV2' }";
    assert!(run(&mut session, script).lines().is_empty());
    let stopped = session.now();
    let seen = run(&mut session, "(Get-LabEvent -About WEB1)[-1].Time.TotalSeconds").lines().join("");
    assert_eq!(seen.parse::<f64>().expect("a number"), stopped.as_secs_f64());
}

#[test]
fn a_preset_that_cannot_be_built_ends_the_script_and_keeps_the_lab() {
    let mut session = two_nodes();
    let digest = session.digest();
    for line in [
        "Use-LabPreset cluster -Nodes 17 -Era 2008R2",
        "Use-LabPreset empty -Nodes 3",
        "Use-LabPreset clutser",
        "Use-LabPreset cluster -Witness Cloud -Era 2012R2",
        "Use-LabPreset cluster -Era 2003",
    ] {
        let outcome = run(&mut session, &format!("{line}; 'next'"));
        assert!(outcome.error.is_some(), "{line}");
        assert_eq!(session.digest(), digest, "{line}");
    }
}

#[test]
fn undo_and_redo_restore_the_lab_and_name_the_command() {
    let mut session = two_nodes();
    let before = session.digest();
    run(&mut session, "Stop-LabHost HV2 -TurnOff; Wait-Lab 1m");
    let after = session.digest();
    let command = |outcome: Outcome| outcome.values()[0].member("Command").to_string();
    assert_eq!(command(run(&mut session, "Undo-Lab")), "Stop-LabHost HV2 -TurnOff");
    assert_eq!(session.digest(), before);
    assert_eq!(command(run(&mut session, "Redo-Lab")), "Stop-LabHost HV2 -TurnOff");
    assert_eq!(session.digest(), after);
    let lines = run(&mut session, "Redo-Lab").lines();
    assert_eq!(lines[0], "ERROR: There is nothing to redo.");
}

#[test]
fn cmdlet_returns_after_submitting_when_waiting_is_off() {
    let mut session = two_nodes();
    let script = "$LabWaitPreference = 'None'; Move-ClusterVirtualMachineRole SQL1 -Node HV2 | Out-Null";
    assert!(run(&mut session, script).lines().is_empty());
    assert_eq!((session.journal().len(), session.now()), (1, session.origin()));
    let outcome = run(&mut session, "$LabWaitPreference = 'None'; Start-LabHost HV1");
    assert!(outcome.lines()[0].starts_with("ERROR"), "a refusal is still one: {:?}", outcome.lines());
}

#[test]
fn the_storage_panel_shows_the_file_system_of_a_formatted_disk() {
    let mut session = two_nodes();
    let script = "New-LabLun ARRAY1 -Name Data -Size 100GB; Grant-LabLun Data -To N1; Enter-PSSession N1
        Update-HostStorageCache; $n = (Get-Disk | Where-Object SerialNumber -eq Data).Number
        Set-Disk $n -IsOffline $false; Initialize-Disk $n
        New-Partition $n -UseMaximumSize -DriveLetter R | Format-Volume -FileSystem ReFS";
    run(&mut session, &format!("Use-LabPreset cluster -Nodes 2 -Era 2022; {script}"));
    let disks = lab_view::san::hosts(session.world()).remove(0).disks;
    assert!(disks.iter().any(|disk| disk.content.contains("R: ReFS")), "{disks:?}");
}

#[test]
fn call_to_a_guest_survives_a_migration_blackout() {
    for call in [
        "Invoke-Command G1 { hostname }",
        "Invoke-Command -Session $s { hostname }",
        "(Get-ClusterNode G1 -Cluster G1).Name",
    ] {
        let mut console = Console::after(
            "Use-LabPreset guest-cluster -Era 2012R2; $s = New-PSSession G1
            Move-ClusterVirtualMachineRole G1 -Node N3 -Wait 0",
        );
        let is_paused =
            |it: &Session| it.world().hosts.with_guests().ids().any(|id| it.world().is_paused(id));
        console.session.advance_until(console.session.now() + SimDuration::from_secs(600), is_paused);
        assert!(is_paused(&console.session));
        assert_eq!(console.run(call), ["G1"]);
    }
}

/// Facts: hyper-v §7.
#[test]
fn without_the_shutdown_service_a_vm_can_only_be_turned_off() {
    for (stop, expected) in [
        ("Stop-VM SQL1", None),
        ("Stop-VM SQL1 -Force", Some(VmStop::TurnedOff)),
        (
            "Get-ClusterResource 'Virtual Machine SQL1' | Set-ClusterParameter OfflineAction 2; Stop-ClusterGroup SQL1",
            Some(VmStop::TurnedOff),
        ),
        (
            "Remove-ClusterGroup SQL1 -RemoveResources -Force; Set-VM SQL1 -AutomaticStopAction ShutDown
            Stop-LabHost HV1; Wait-Lab 1m",
            Some(VmStop::TurnedOff),
        ),
    ] {
        let mut console = Console::after(
            "Use-LabPreset two-node-csv -Era 2022; Enter-PSSession HV1; Disable-VMIntegrationService Shutdown SQL1",
        );
        console.run(stop);
        assert_eq!(console.session.world().vms[VmId(0)].last_stop, expected, "{stop}");
    }
}

#[test]
fn only_the_new_owner_mounts_the_disks_of_a_moved_file_server() {
    let console = Console::after(
        "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022; Enter-PSSession N1
        'A', 'B' | % { New-LabLun ARRAY1 $_ 20GB | Grant-LabLun -To N1, N2 }
        Update-HostStorageCache -CimSession N1, N2; Initialize-Disk 3, 4
        3, 4 | % { New-Partition $_ -UseMaximumSize -AssignDriveLetter | Format-Volume }
        Add-ClusterFileServerRole -Name FILES -Storage (Get-ClusterAvailableDisk | Add-ClusterDisk).Name
        Move-ClusterGroup FILES -Node N2",
    );
    let world = console.session.world();
    let disks = world.services.values().flat_map(|service| &service.spec.storage);
    let hosts =
        disks.flat_map(|lun| &world.luns[*lun].mounted).map(|host| world.host_name(*host).to_string());
    assert_eq!(Vec::from_iter(hosts), ["N2", "N2"]);
}

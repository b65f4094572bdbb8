//! A whole run, exported as a script and imported again, is the same run.

use lab_kernel::SimDuration;
use lab_session::{Session, Start};
use lab_shell::Shell;
use lab_units::{HostId, WindowsVersion};
use lab_world::Command;
use lab_world::preset::{Preset, Step, WitnessKind};

/// Exports, imports into a fresh console, and compares.
fn check_scenario(session: &mut Session) {
    let script = Shell::new().run("Export-LabScenario", session).lines().join("\n");
    let mut parser = tree_sitter::Parser::new();
    parser.set_language(&tree_sitter_powershell::LANGUAGE.into()).expect("the grammar fits the library");
    let tree = parser.parse(&script, None).expect("no time limit is set");
    assert!(!tree.root_node().has_error(), "{script}");
    for play in ["Import-LabScenario $script", &script] {
        let mut other = Session::new(Start { preset: Preset::Empty, seed: 99 });
        let mut shell = Shell::new();
        let quoted = script.replace('\'', "''");
        let outcome = shell.run(&format!("$script = '{quoted}'"), &mut other);
        assert!(outcome.error.is_none());
        let outcome = shell.run(play, &mut other);
        assert!(outcome.error.is_none(), "{:?}\n{script}", outcome.lines());
        assert_eq!(other.journal(), session.journal(), "{script}");
        assert_eq!(other.now(), session.now());
        assert_eq!(other.digest(), session.digest(), "{script}");
    }
}

#[test]
fn exporting_and_importing_a_run_reproduces_it() {
    for preset in [
        Preset::Empty,
        Preset::TwoNodeCsv(WindowsVersion::Ws2008R2),
        Preset::Cluster { nodes: 3, witness: WitnessKind::FileShare, version: WindowsVersion::Ws2016 },
    ] {
        let mut session = Session::new(Start { preset, seed: 7 });
        session.advance_by(SimDuration::from_nanos(1_234_567_891));
        check_scenario(&mut session);
    }
}

#[test]
fn a_run_with_waiting_cmdlets_is_exported_with_exact_times() {
    let script = "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2019 -Seed 5
        New-LabRole VM1 -Node N1 -Memory 1GB
        Move-ClusterVirtualMachineRole VM1 -Node N2
        (Get-ClusterGroup VM1).Priority = 3000
        Suspend-ClusterNode N1 -Drain -Wait
        Resume-ClusterNode N1
        Stop-LabHost N2 -TurnOff
        Wait-Lab 17.3s
        Start-LabHost N2
        Wait-Lab 2m";
    let mut session = Session::new(Start { preset: Preset::Empty, seed: 1 });
    let outcome = Shell::new().run(script, &mut session);
    assert!(outcome.error.is_none(), "{:?}", outcome.lines());
    assert!(session.journal().len() >= 9);
    check_scenario(&mut session);
    session.seek(session.origin() + SimDuration::from_secs(20));
    check_scenario(&mut session);
}

#[test]
fn the_name_and_the_settings_of_a_shared_volume_are_exported() {
    let script = "Use-LabPreset two-node-csv -Era 2008R2 -Seed 1
        (Get-ClusterSharedVolume 'Cluster Disk 2').Name = 'VDI'
        (Get-ClusterResource -InputObject VDI).RestartDelay = 800";
    let mut session = Session::new(Start { preset: Preset::Empty, seed: 1 });
    let outcome = Shell::new().run(script, &mut session);
    assert!(outcome.error.is_none(), "{:?}", outcome.lines());
    assert_eq!(session.journal().len(), 2);
    check_scenario(&mut session);
}

#[test]
fn a_manually_built_cluster_can_be_exported_while_it_is_forming() {
    let mut session = Session::new(Start { preset: Preset::Empty, seed: 3 });
    for step in (Preset::TwoNodeCsv(WindowsVersion::Ws2012R2)).steps() {
        match step {
            Step::Do(command) => {
                let forms = matches!(command, Command::CreateCluster { .. });
                session.submit(command).expect("presets are accepted");
                if forms {
                    break;
                }
            }
            Step::Wait(span) => session.advance_by(span),
        }
    }
    session.advance_by(SimDuration::from_millis(1_500));
    session.submit(Command::CutPower(vec![HostId(1)])).expect("it is on");
    session.advance_by(SimDuration::from_secs(30));
    check_scenario(&mut session);
}

#[test]
fn scale_out_shares_and_repair_timeouts_are_exported() {
    let script = r"Use-LabPreset s2d
        Enter-PSSession N2
        Add-LabDrive N2
        New-StorageFileServer Cluster* -HostName ONE
        Add-ClusterScaleOutFileServerRole TWO
        New-SmbShare 'My data' C:\ClusterStorage\Volume1\A ONE -FullAccess Everyone, 'LAB\N1$'
        New-SmbShare 'My data' C:\ClusterStorage\Volume1\B TWO | Remove-SmbShare -Force
        Revoke-SmbShareAccess 'My data' -AccountName Everyone -Force
        Add-CauClusterRole -WaitForStorageRepairTimeoutMinutes 5 -Force
        Set-CauClusterRole -MaxRetriesPerNode 1 -Force
        Invoke-CauRun -WaitForStorageRepairTimeoutMinutes 9 -AsJob -Force";
    let mut session = Session::new(Start { preset: Preset::Empty, seed: 1 });
    let lines = Shell::new().run(script, &mut session).lines();
    assert!(!lines.iter().any(|line| line.starts_with("ERROR")), "{lines:#?}");
    check_scenario(&mut session);
}

#[test]
fn a_renamed_mount_point_is_exported() {
    let mut session = Session::new(Start { preset: Preset::Empty, seed: 1 });
    let script = r"Use-LabPreset s2d -Era 2022; Enter-PSSession N1; cd C:\ClusterStorage
        New-Volume -FriendlyName A -StoragePoolFriendlyName S2D* -Size 10GB; ren A data; ren data Data";
    Shell::new().run(script, &mut session);
    assert!(session.world().csvs.values().any(|csv| csv.folder.as_str() == "Data"));
    check_scenario(&mut session);
}

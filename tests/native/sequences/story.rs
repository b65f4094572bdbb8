//! The row under the picture says what is true now, and its button leads back to a healthy lab.

use expect_test::expect_file;
use lab_explain::{Summary, repair, stalled_vms};
use lab_kernel::SimDuration;
use lab_session::{Session, Start};
use lab_shell::Shell;
use lab_view::availability::{Ledger, Reason};
use lab_view::mark::Mark;
use lab_world::preset::Preset;
use lab_world::state::InstanceState;

use super::nights::{self, Doubt, Judge, TICK};

const HOSTS: &str = "two-node-csv -Era 2022";
/// A placeholder command that presses the row's button.
const PRESS: &str = "press";

/// A preset, and commands with the seconds after which the row is read.
const CASES: &[(&str, &[(&str, u64)])] = &[
    (HOSTS, &[("Save-VM SQL1 -ComputerName HV1", 5), ("", 90), ("Start-ClusterGroup SQL1", 5)]),
    (
        HOSTS,
        &[("Suspend-ClusterNode HV1 -Drain", 200), ("Restart-Computer HV1 -Force", 30), ("", 90), (PRESS, 5)],
    ),
    (HOSTS, &[("Stop-Cluster -Force", 200), (PRESS, 10)]),
    (HOSTS, &[("Stop-LabHost HV1 -TurnOff", 60), (PRESS, 0)]),
    (HOSTS, &[("Remove-ClusterNode HV1 -Force", 10)]),
    (HOSTS, &[("Stop-ClusterNode HV2", 30), ("Move-ClusterVirtualMachineRole SQL1", 5)]),
    (HOSTS, &[("Invoke-LabFault HostPowerLost HV2", 5)]),
    (HOSTS, &[("Get-ClusterSharedVolume | Move-ClusterSharedVolume", 30)]),
    (HOSTS, &[("Get-ClusterSharedVolume | Suspend-ClusterResource -Force", 200), (PRESS, 5), (PRESS, 200)]),
    (
        HOSTS,
        &[(
            "Get-ClusterSharedVolume | Suspend-ClusterResource -RedirectedAccess -Force; Move-ClusterVirtualMachineRole WEB1",
            99,
        )],
    ),
    (HOSTS, &[("Disable-LabNetwork Public", 60), (PRESS, 5)]),
    (
        HOSTS,
        &[(
            "Get-ClusterNetwork | ? Role -ne None | % { Disable-LabNetwork $_.Name -Between HV1 -And HV2 }",
            5,
        )],
    ),
    (HOSTS, &[("Invoke-LabFault VmStuck SQL1", 5), ("Stop-ClusterGroup SQL1", 60)]),
    (HOSTS, &[("Invoke-LabFault BackupRunning SQL1; Suspend-ClusterNode HV1 -Drain", 300), (PRESS, 5)]),
    (HOSTS, &[("Invoke-LabFault NameDeleted CLUSTER1", 99), (PRESS, 5), (PRESS, 30)]),
    (
        HOSTS,
        &[
            ("Remove-ClusterGroup SQL1 -RemoveResources -Force", 5),
            ("Invoke-LabFault GuestCrash SQL1", 5),
            (PRESS, 60),
        ],
    ),
    (
        "two-node-csv -Era 2012R2",
        &[("Get-ClusterSharedVolume | Stop-ClusterResource", 200), (PRESS, 9), (PRESS, 60)],
    ),
    ("datacenter -Era 2019 -Nodes 5 -VMs 5", &[("Invoke-LabFault ClusterServiceKilled N4, N5", 30)]),
    (
        "cluster -Era 2019 -Nodes 3 -Witness None",
        &[("Stop-LabHost N1, N2 -TurnOff", 60), (PRESS, 5), ("", 99)],
    ),
    ("cluster -Era 2019 -Witness FileShare", &[("Invoke-LabFault WitnessLost", 200), (PRESS, 5), (PRESS, 5)]),
    (
        "cluster -Era 2019 -Witness FileShare",
        &[("Stop-LabHost N1 -TurnOff; Wait-Lab 5m; Stop-LabHost N2 -TurnOff; Start-LabHost N1", 200)],
    ),
    (
        "cluster -Era 2019 -Nodes 3 -Witness None",
        &[("Stop-LabHost N3 -TurnOff; Wait-Lab 1m; Stop-Cluster -Force", 60)],
    ),
    ("cluster -Era 2008R2", &[("Stop-LabHost N2; Wait-Lab 1m; Stop-LabHost N1 -TurnOff", 60)]),
    ("cluster", &[("Invoke-LabFault WitnessLost; Wait-Lab 1m; Set-ClusterQuorum -NoWitness", 60)]),
    (
        "cluster",
        &[(
            "Stop-LabHost N2; Wait-Lab 1m; Remove-ClusterNode N2 -Force; Wait-Lab 1m; Revoke-LabLun Volume1 -From N2",
            60,
        )],
    ),
    ("guest-cluster -Era 2012R2", &[("Stop-Cluster -Force", 200)]),
    ("s2d", &[("Suspend-ClusterNode N1 -Drain", 99), (PRESS, 600)]),
    (
        "datacenter -Era 2019 -Nodes 4 -VMs 4",
        &[("Invoke-LabFault WitnessLost", 60), ("Move-ClusterVirtualMachineRole VM1", 1)],
    ),
    ("cloud", &[("Set-LabCloudAgent HV17 Hung", 60), (PRESS, 5)]),
    (HOSTS, &[("Invoke-LabFault ResourceDeadlock SQL1", 400)]),
    (
        "guest-cluster -Era 2012R2",
        &[("Stop-ClusterGroup APP1 -Cluster GUEST1", 30), ("Invoke-LabFault HostPowerLost G2", 60)],
    ),
    ("three-designs -Era 2012R2", &[("Wait-Lab 2m; Invoke-LabFault ServiceCrash VM1", 60), (PRESS, 30)]),
    ("s2d", &[("Stop-LabHost N1 -TurnOff; Stop-LabHost N2 -TurnOff", 360)]),
    (
        "datacenter -Era 2019 -Nodes 12 -VMs 1",
        &[("Invoke-LabFault HostPowerLost N1; 2..9 | % { Stop-LabHost N$_ -TurnOff }", 360)],
    ),
    (
        HOSTS,
        &[
            ("Invoke-Command HV1 { Update-HostStorageCache }", 1),
            ("(Get-ClusterGroup SQL1).Priority = 3000", 1),
            ("Set-ClusterOwnerNode -Group SQL1 -Owners HV2", 1),
            ("(Get-Cluster).AutoBalancerMode = 0", 1),
        ],
    ),
    ("s2d", &[("Invoke-Command N1 { Get-StoragePool S2D* | Optimize-StoragePool }", 1)]),
    (
        HOSTS,
        &[
            ("Invoke-LabFault HostPowerLost HV2 -At Pass9; Move-ClusterVirtualMachineRole SQL1", 5),
            ("", 90),
            ("Clear-LabFault", 1),
        ],
    ),
];

#[test]
fn the_story_row_reports_the_result_of_each_command() {
    let mut told = String::new();
    for (preset, steps) in CASES {
        let (mut session, mut shell) = (Session::new(Start { preset: Preset::Empty, seed: 1 }), Shell::new());
        let mut ledger = Ledger::default();
        shell.run(&format!("Use-LabPreset {preset}; {}", lab_shell::scenario::BEGIN_REPLAY), &mut session);
        told += &format!("\n# {preset}\n");
        for (line, seconds) in *steps {
            if *line == PRESS {
                let offered = repair(&session, &ledger).unwrap_or_else(|| panic!("{told}no button"));
                offered.commands.into_iter().try_for_each(|it| session.submit(it)).expect("it was offered");
            } else {
                shell.run(line, &mut session);
            }
            session.advance_by(SimDuration::from_secs(*seconds));
            let (mark, words) = story_row(&session, &mut ledger);
            let button = repair(&session, &ledger).map(|it| format!(" [{}]", it.label)).unwrap_or_default();
            told += &format!("> {line} (+{seconds} s)\n{mark:?}: {words}{button}\n");
        }
    }
    expect_file!["story.txt"].assert_eq(told.trim_start());
}

#[test]
fn the_repair_button_finds_the_affected_vm_among_many_others() {
    let (mut session, mut ledger) =
        (Session::new(Start { preset: Preset::Empty, seed: 1 }), Ledger::default());
    let script = r#"Use-LabPreset datacenter -Era 2019 -Nodes 4 -VMs 70; Remove-ClusterGroup VM70 -RemoveResources -Force
        1..70 | % { Invoke-LabFault GuestCrash "VM$_" }; Wait-Lab 10s"#;
    Shell::new().run(script, &mut session);
    ledger.catch_up(session.world(), session.log());
    assert_eq!(repair(&session, &ledger).map(|it| it.label).as_deref(), Some("Start VM70"));
}

fn script_output(script: &str) -> String {
    let mut session = Session::new(Start { preset: Preset::Empty, seed: 1 });
    Shell::new().run(script, &mut session).lines().join("\n")
}

#[test]
fn explanation_names_failures_that_prolong_reduced_redundancy() {
    let restart = "The cause: an administrator restarted N1";
    for (meanwhile, cause) in [
        ("DriveLost WP0009", format!("{restart}. It lasted longer because the drive WP0009 was pulled.")),
        ("DriveFailed WP0009", format!("{restart}. It lasted longer because the drive WP0009 failed.")),
        ("DnsDenied CLUSTER1", format!("{restart}.")),
    ] {
        let told = script_output(&format!(
            "Use-LabPreset s2d -Seed 1; Restart-Computer N1 -Force; Wait-Lab 20s
            Invoke-LabFault {meanwhile}; Wait-Lab 1h; $null = Show-LabWhy Volume1"
        ));
        let lack = told.lines().find(|it| it.contains("lost some of its copies"));
        assert!(lack.is_some_and(|it| it.contains(&cause)), "{told}");
    }
}

#[test]
fn explanation_names_an_earlier_witness_loss_as_a_cause() {
    let told = script_output(
        "Use-LabPreset cluster -Nodes 4 -Witness FileShare -Era 2022; New-LabRole APP -Node N1; Wait-Lab 1h
        Invoke-LabFault WitnessLost Witness; Wait-Lab 1m; Invoke-CauRun -Force -AsJob; Wait-Lab 330s
        Stop-LabHost N1, N3 -TurnOff; Wait-Lab 20m; Start-LabHost N1, N3; Wait-Lab 30m; $null = Show-LabWhy APP",
    );
    let cause = told.lines().find(|it| it.contains("without quorum"));
    assert!(cause.is_some_and(|it| it.contains("witness") && it.contains("N1 and N3 lost power")), "{told}");
}

#[test]
fn lost_pool_node_is_a_joint_cause_of_an_ongoing_outage() {
    let told = script_output(
        "Use-LabPreset s2d; Stop-LabHost N1 -TurnOff; Wait-Lab 5m; Stop-LabHost N2 -TurnOff; Wait-Lab 60s
        $null = Show-LabWhy SQL1",
    );
    let outage = told.lines().find(|it| it.contains("have not been able to reach SQL1"));
    assert!(outage.is_some_and(|it| it.contains("Two things together caused it")), "{told}");
}

#[test]
fn a_resume_is_not_blamed_for_a_drive_that_was_slow_before_the_lesson() {
    let mut session = Session::new(Start { preset: Preset::Empty, seed: 1 });
    let start = "Use-LabPreset s2d; Suspend-ClusterNode N2 -Drain -Wait; Invoke-LabFault DriveSlow WP0002; Wait-Lab 2m";
    Shell::new().run(start, &mut session);
    let mut lesson = session.frozen();
    Shell::new().run("Resume-ClusterNode N2; Wait-Lab 11m", &mut lesson);
    let is_lack = |event| {
        lab_view::events::sentence(lesson.world(), event)
            .contains("is online, but some of its copies are missing")
    };
    let lack = lesson.log().iter().rfind(|it| is_lack(&it.event)).expect("the drive has missed writes");
    let cause = lab_explain::why(&lesson, lack.id)
        .expect("it is in the log")
        .words(&lesson, lab_explain::Place::Alone)
        .cause;
    assert!(cause.contains("WP0002 of N1 responded too slowly") && !cause.contains("resumed"), "{cause}");
}

#[test]
fn the_console_warns_once_if_a_failure_waits_for_a_pass_that_never_ran() {
    let warnings = |moment| {
        let told = script_output(&format!(
            "Use-LabPreset two-node-csv -Era 2008R2 -Seed 1; Invoke-LabFault GuestCrash WEB1 -At {moment}; Wait-Lab 10s
            $null = Move-ClusterVirtualMachineRole SQL1 -Node HV2; Wait-Lab 10s"
        ));
        told.matches("of WEB1 has not happened yet. It is scheduled for pass").count()
    };
    assert_eq!(["Pass9", "Pass2"].map(warnings), [1, 0]);
}

#[test]
fn in_random_runs_the_story_row_is_current_and_hides_no_problem() {
    nights::play::<OfRow>();
}

fn story_row(session: &Session, ledger: &mut Ledger) -> (Mark, String) {
    let summary = Summary::latest(session, ledger, true, |_, _| "Done.".to_owned());
    (summary.mark, format!("{} {}", summary.headline, summary.detail).trim_end().to_owned())
}

#[derive(Default)]
struct OfRow(Ledger);

impl Judge for OfRow {
    fn doubts(&mut self, session: &Session, was_split: bool) -> Vec<Doubt> {
        let (world, (mark, words)) = (session.world(), story_row(session, &mut self.0));
        let is_calm = matches!(mark, Mark::Ok | Mark::Off);
        let mut faults = vec![
            ("calm, but a disk does not answer", is_calm && stalled_vms(world).next().is_some()),
            ("calm, but no cluster runs", is_calm && world.answering().is_none()),
            ("calm, but a failure is in force", is_calm && !world.faults.is_empty()),
            ("calm, but a service is down", is_calm && world.services.values().any(|it| it.outage.is_some())),
            (
                "a service runs",
                words.contains("The cluster service is not running on any node, so")
                    && world.cluster_services().next().is_some(),
            ),
        ];
        // The VMs under a service are left out of its story.
        for (vm, reason) in self.0.reasons(session.now()).filter(|_| world.services.is_empty() && !was_split)
        {
            let (name, state) = (world.vms[vm].name.as_str(), world.vm_instance(vm).map(|it| it.1));
            let is_lost =
                reason.is_some_and(|it| it != Reason::Ordered) && state != Some(InstanceState::Saving);
            let says = |phrase: &str| words.contains(&phrase.replace('@', name));
            let runs = state.is_some_and(InstanceState::runs);
            faults.extend([
                ("a VM is down unnoticed", is_lost && (is_calm || !says("@"))),
                (
                    "a VM does not run",
                    !runs && ["@ is running", "@ are running", "@ runs"].into_iter().any(says),
                ),
                (
                    "a VM is not stopped",
                    says("You stopped @.") && (runs || state == Some(InstanceState::Starting)),
                ),
            ]);
        }
        let found = faults.into_iter().filter(|it| it.1);
        found.map(|(kind, _)| Doubt { kind: kind.to_owned(), about: words.clone(), grace: TICK }).collect()
    }
}

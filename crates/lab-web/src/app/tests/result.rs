//! The story's row after the failures that the toolbar suggests.

use lab_explain::{Repair, repair};
use lab_kernel::SimDuration;
use lab_units::{HostId, LunId};
use lab_view::availability::Ledger;
use lab_world::Command;

use super::building::play;
use crate::features::story::summary;
use crate::state::lab::Lab;
use crate::state::object::ObjectRef;
use crate::state::route::Route;

fn result_text(lab: &Lab) -> String {
    let summary = summary(lab, &mut Ledger::default());
    format!("{} {}", summary.headline, summary.detail).trim().to_owned()
}

fn offer(lab: &Lab) -> Option<Repair> {
    let mut ledger = Ledger::default();
    ledger.catch_up(lab.session.world(), lab.session.log());
    repair(&lab.session, &ledger)
}

/// The words after running each command for some seconds.
fn result_after(commands: &[Command], seconds: u64) -> String {
    let mut lab = Lab::open(&Route::Break).expect("it is a lab");
    for command in commands {
        lab.session.submit(command.clone()).expect("it can be done");
        lab.session.advance_by(SimDuration::from_secs(seconds));
    }
    result_text(&lab)
}

#[test]
fn result_gives_a_distinct_cause_for_each_suggested_failure() {
    let tries =
        crate::features::wizard::toolbar::tips::suggestions(&Lab::open(&Route::Break).expect("it is a lab"));
    let [power, heartbeat, storage, witness] = [0, 1, 2, 3].map(|at| tries[at].2.command.clone());
    let off = Command::Vm { vm: lab_units::VmId(0), action: lab_world::command::VmAction::TurnOff };
    let table = [
        (vec![heartbeat.clone()], "Heartbeats use every cluster network"),
        (vec![storage], "HV1 reaches Volume1"),
        (vec![witness.clone()], "It has 1 of 1 vote and needs 1."),
        (vec![witness, power.clone()], "are down. HV1 lost power. The cluster has lost quorum"),
        (vec![off], "You stopped SQL1."),
    ];
    for (commands, reason) in table {
        let words = result_after(&commands, 120);
        assert!(words.contains(reason), "{words}");
    }
    assert_eq!(
        result_after(&[power.clone(), heartbeat], 12),
        result_after(&[power], 24),
        "an outage counts from its start"
    );
}

#[test]
fn a_vm_that_was_stopped_earlier_does_not_hide_redirected_io() {
    let lab = Lab::open(&Route::Break).expect("it is a lab");
    let world = lab.session.world();
    let group = world.vms[lab_units::VmId(0)].group.expect("SQL1 is clustered");
    let (nic, _) = world
        .nics
        .iter()
        .find(|(_, nic)| nic.host == HostId(0) && nic.name.is("iSCSI"))
        .expect("HV1 has one");
    let commands = [
        Command::Cluster(lab_cluster::Order::Offline(group)),
        Command::SetNicEnabled { nic, enabled: false },
    ];
    let words = result_after(&commands, 120);
    assert!(words.starts_with("WEB1 runs, but its disk I/O goes through HV2."), "{words}");
}

#[test]
fn result_names_a_vm_that_was_stopped_and_restarted() {
    let lab = Lab::open(&Route::Break).expect("it is a lab");
    let group = lab.session.world().vms[lab_units::VmId(0)].group.expect("SQL1 is clustered");
    let orders = [lab_cluster::Order::Offline(group), lab_cluster::Order::Online(group)];
    let words = result_after(&orders.map(Command::Cluster), 120);
    assert!(words.starts_with("SQL1 is running now."), "{words}");
}

#[test]
fn result_ignores_the_failure_of_the_previous_command() {
    let mut lab = Lab::open(&Route::Break).expect("it is a lab");
    let mut run = |line| {
        lab_shell::Shell::new().run(line, &mut lab.session);
        result_text(&lab)
    };
    let words = run("Set-LabHost HV2 -MigrationPort Blocked; Move-ClusterVirtualMachineRole WEB1 -Node HV2");
    assert!(words.starts_with("WEB1 could not be moved"), "{words}");
    let words = run("Stop-VM WEB1 -ComputerName HV1");
    assert!(words.starts_with("WEB1 was shut down on HV1."), "{words}");
}

#[test]
fn result_reports_running_vms_that_users_cannot_reach() {
    let lab = Lab::open(&Route::Break).expect("it is a lab");
    let public = lab.session.world().network_of_users(lab_units::VmId(0)).expect("it has a switch");
    let words = result_after(&[Command::CutNetwork { network: public, between: None }], 120);
    assert_eq!(
        words,
        "SQL1 and WEB1 are running, but their users on Public cannot reach them. The network Public went down."
    );
}

#[test]
fn result_explains_what_restarts_the_vms() {
    let mut lab = Lab::open(&Route::Break).expect("it is a lab");
    lab.session.advance_by(SimDuration::from_secs(10));
    assert!(result_text(&lab).starts_with("2 of 3 VMs are running."), "nothing was done");
    lab.submit(Command::CutPower(vec![HostId(0)])).unwrap_or_else(|reason| panic!("{reason:?}"));
    assert_eq!(result_text(&lab), "HV1 lost power.", "no time has passed");
    lab.session.advance_by(SimDuration::from_secs(1));
    let words = result_text(&lab);
    assert!(
        words.ends_with("down. HV1 lost power. The cluster has not confirmed the failure yet."),
        "{words}"
    );
    lab.session.advance_by(SimDuration::from_secs(330));
    let words = result_text(&lab);
    assert!(words.contains("running on HV2 after"), "{words}");
    assert!(words.contains("to detect and confirm the failure"), "{words}");
}

#[test]
fn each_suggested_failure_offers_a_repair_until_it_is_fixed() {
    let open = || Lab::open(&Route::Break).expect("it is a lab");
    let labels = ["Switch HV1 on", "Mend Heartbeat", "Plug in iSCSI of HV1", "Bring the witness back"];
    for (tried, label) in crate::features::wizard::toolbar::tips::suggestions(&open()).into_iter().zip(labels)
    {
        let mut lab = open();
        lab.session.submit(tried.2.command).expect("it can be done");
        lab.session.advance_by(SimDuration::from_secs(60));
        let offered = offer(&lab).expect("it can be repaired");
        assert_eq!(offered.label, label);
        offered.commands.into_iter().try_for_each(|it| lab.session.submit(it)).expect("it was offered");
        assert_eq!(offer(&lab), None);
    }
}

#[test]
fn updating_run_reports_progress_and_completion() {
    let start = [Command::Upkeep(lab_world::upkeep::Upkeep::Update(true))];
    let (during, afterwards) = (result_after(&start, 120), result_after(&start, 7_200));
    assert!(during.contains(", node 1 of 2."), "{during}");
    assert!(afterwards.starts_with("The updating run has finished."), "{afterwards}");
}

#[test]
fn later_success_does_not_hide_a_failed_drain_or_updating_run() {
    let dvd = |host, vm| format!(r"Set-VMDvdDrive -ComputerName {host} -VMName {vm} -Path D:\a.iso");
    let both = "Invoke-CauRun CLUSTER1 -Force -AsJob; Wait-Lab 5s; Invoke-CauRun GUEST1 -Force -AsJob";
    for (script, start) in [
        (
            format!(
                "two-node-csv -Era 2022; Move-ClusterVirtualMachineRole WEB1 HV1; {}; Suspend-ClusterNode HV1 -Drain",
                dvd("HV1", "SQL1")
            ),
            "The node HV1 could not be drained",
        ),
        (
            format!(
                "two-node-csv -Era 2022; Invoke-CauRun -Force -AsJob; Wait-Lab 1m; {}; Wait-Lab 1h",
                dvd("(Get-ClusterGroup SQL1).OwnerNode", "SQL1")
            ),
            "The updating run has ended without",
        ),
        (format!("guest-cluster -Era 2022; {both}; Wait-Lab 9m"), "Updating N"),
        (
            format!("guest-cluster -Era 2022; {}; {both}; Wait-Lab 1h", dvd("N2", "G2")),
            "The updating run of CLUSTER1 has ended without updating every node. The updating run of GUEST1 has finished.",
        ),
    ] {
        let words = result_text(&after_script(&script));
        assert!(words.starts_with(start), "{script}: {words}");
    }
}

#[test]
fn result_names_every_power_failure_that_caused_an_outage() {
    let words = result_text(&after_script(
        "datacenter -Era 2019 -Nodes 4 -VMs 8; (Get-Cluster).ResiliencyDefaultPeriod = 900; 'N1', 'N2' | % { Stop-LabHost $_ -TurnOff; Wait-Lab 1m }",
    ));
    assert!(words.contains("N1 lost power. N2 lost power."), "{words}");
}

#[test]
fn result_reports_the_repair_after_a_pool_change() {
    let lab = after_script("s2d; Get-PhysicalDisk -SerialNumber WP0003 | Set-PhysicalDisk -Usage Retired");
    assert!(summary(&lab, &mut Ledger::default()).deadline.is_some(), "{}", result_text(&lab));
}

#[test]
fn a_replacement_drive_is_not_shown_as_receiving_lost_data() {
    let lab = after_script(
        "s2d; 'WP0003', 'WP0007', 'WP0011' | % { Invoke-LabFault DriveFailed $_ }; Wait-Lab 1m; Clear-LabFault; Wait-Lab 1h",
    );
    let world = lab.session.world();
    let spaces = world.spaces().expect("it has a pool");
    let words =
        Vec::from_iter(world.drives().map(|it| crate::state::spaces::drive_mark(world, spaces, it).1));
    assert!(words.contains(&"lacks copies") && !words.contains(&"receiving copies"), "{words:?}");
}

#[test]
fn result_reports_the_current_state_and_not_an_earlier_one() {
    let crash = "Stop-LabHost HV1 -TurnOff; Wait-Lab 1m; Start-LabHost HV1";
    for (script, says, not) in [
        (
            "Disable-LabNetwork Public; Wait-Lab 5s; Invoke-LabFault ArrayDown ARRAY1; Wait-Lab 100s; Enable-LabNetwork Public",
            "storage is not responding",
            "Public went down",
        ),
        (
            &format!(
                "Remove-ClusterGroup SQL1 -RemoveResources -Force; {crash}; Wait-Lab 9m; Start-VM SQL1 -ComputerName HV1"
            ),
            "10 min waiting to be started, 1.3 s without storage, 2 s to start",
            "min without storage",
        ),
        (
            "Stop-ClusterGroup WEB1; Move-ClusterVirtualMachineRole SQL1 -MigrationType Quick -Wait 0; Wait-Lab 5s; Stop-LabHost HV1 -TurnOff",
            "that a failure interrupted",
            "moved and restored",
        ),
        (
            "Get-ClusterSharedVolume | Stop-ClusterResource; Wait-Lab 100s; Start-ClusterGroup TEST1",
            "SQL1 and WEB1 are down",
            "is running",
        ),
    ] {
        let words = result_text(&after_script(&format!("two-node-csv -Era 2022; {script}")));
        assert!(words.contains(says) && !words.contains(not), "{script}: {words}");
    }
}

#[test]
fn failure_during_a_migration_is_reported() {
    let start = "Use-LabPreset two-node-csv -Era 2022; $LabWaitPreference = 'None'; Move-ClusterVirtualMachineRole SQL1; Wait-Lab 10s";
    for (rest, says) in [
        ("Invoke-LabFault ArrayDown ARRAY1; Wait-Lab 5s", "their disks are not responding"),
        ("Stop-LabHost HV2 -TurnOff; Wait-Lab 5m", "SQL1 could not be moved to HV2: the other host"),
    ] {
        let mut lab = Lab::open(&Route::Break).expect("it is a lab");
        lab_shell::Shell::new().run(&format!("{start}; {rest}"), &mut lab.session);
        assert!(result_text(&lab).contains(says), "{}", result_text(&lab));
    }
}

#[test]
fn quarantine_is_reported() {
    let words = result_text(&after_script(
        "two-node-csv -Era 2022; 1..3 | % { Invoke-LabFault ClusterServiceKilled HV1; Wait-Lab 150s }",
    ));
    assert!(words.ends_with("HV1 left the cluster too often and is quarantined."), "{words}");
}

#[test]
fn why_panel_explains_what_delayed_an_updating_run() {
    let pinned = "Get-ClusterResource 'Virtual Machine SQL1' | Set-ClusterOwnerNode -Owners HV1";
    let lab = after_script(&format!("two-node-csv -Era 2022; {pinned}; Invoke-CauRun -Force"));
    let event = summary(&lab, &mut Ledger::default()).event.and_then(|id| lab.session.event(id));
    let words = lab_view::events::sentence(lab.session.world(), &event.expect("it is logged").event);
    assert!(words.starts_with("The updating run could not drain HV1, and"), "{words}");
}

fn after_script(script: &str) -> Lab {
    let mut lab = Lab::open(&Route::Break).expect("it is a lab");
    lab_shell::Shell::new().run(&format!("Use-LabPreset {script}; Wait-Lab 6m"), &mut lab.session);
    lab
}

#[test]
fn result_reports_the_effects_of_a_command() {
    let pool =
        "s2d -Bare; Add-LabDrive N1, N2, N3 -Media SSD -Size 1TB -Count 4; Enable-ClusterS2D -Confirm:$false";
    let scripts = [
        pool,
        &format!("{pool}; New-Volume -FriendlyName Data -Size 2TB"),
        "s2d -Nodes 2 -Era 2022; Suspend-ClusterNode N2 -Drain -Wait; Wait-Lab 4m; Stop-LabHost N1",
        "two-node-csv -Era 2022; Suspend-ClusterNode HV1 -Drain -Wait; Wait-Lab 1m; Restart-Computer HV1",
        "two-node-csv -Era 2008R2; New-VM VM1 1GB -ComputerName HV1; Start-VM VM1 -ComputerName HV1",
    ];
    let ends = [
        "12 drives joined the pool.",
        "The volume Data was created in the pool.",
        "N2 is paused. Volume1 is offline because no voting drive of the pool responds, so the pool has lost quorum. N1 is off.",
        "The cluster is running on 2 of 2 nodes.",
        "VM1 is running on HV1. The cluster is running on 2 of 2 nodes.",
    ];
    let told = scripts.map(|script| result_text(&after_script(script)));
    assert!(told.iter().zip(ends).all(|(words, end)| words.ends_with(end)), "{told:#?}");
}

#[test]
fn result_never_reports_zero_running_nodes_while_a_node_joins() {
    let mut lab = after_script("datacenter -Era 2019 -Nodes 3 -VMs 2; Stop-ClusterNode N3");
    let mut shell = lab_shell::Shell::new();
    shell.run("$LabWaitPreference = 'None'; Start-ClusterNode N3", &mut lab.session);
    let mut told = String::new();
    for _ in 0..200 {
        shell.run("Wait-Lab 100ms", &mut lab.session);
        told += &result_text(&lab);
    }
    assert!(told.contains("is counting its votes") && !told.contains("on 0 of"), "{told}");
}

#[test]
fn result_names_a_problem_that_exists_when_the_lab_starts() {
    for (script, detail, has_why) in [
        ("Stop-LabHost N2 -TurnOff", "A node is missing.", false),
        ("Stop-LabHost N2, N3 -TurnOff", "Several nodes are missing.", false),
        ("Stop-LabHost N1, N2, N3 -TurnOff", "A cluster has lost quorum.", true),
        ("Stop-Cluster -Force", "A cluster is not running.", false),
    ] {
        let mut lab = after_script(&format!(
            "cluster -Era 2019 -Nodes 5 -Witness None; New-LabRole SQL1 -Node N1; {script}"
        ));
        lab.session = lab.session.frozen();
        let told = summary(&lab, &mut Ledger::default());
        assert_eq!((told.detail.as_str(), told.event.is_some()), (detail, has_why));
    }
}

#[test]
fn drain_without_a_destination_is_reported_as_failed() {
    let script = "two-node-csv -Era 2022
        'SQL1', 'WEB1', 'TEST1' | % { Set-ClusterOwnerNode -Resource \"Virtual Machine $_\" -Owners HV1 }
        Suspend-ClusterNode HV1 -Drain; Wait-Lab 2m";
    let words = result_text(&after_script(script));
    assert!(words.starts_with("The node HV1 could not be drained"), "{words}");
}

#[test]
fn result_names_every_host_that_a_command_changed() {
    let mut lab = Lab::open(&Route::Break).expect("it is a lab");
    lab_shell::Shell::new()
        .run("New-VMSwitch Test -SwitchType Private -ComputerName HV1, HV2", &mut lab.session);
    assert_eq!(result_text(&lab), "A virtual switch was created on HV2. The same applies to HV1.");
}

#[test]
fn why_panel_does_not_blame_heartbeats_for_a_planned_restart() {
    let mut lab = Lab::open(&Route::Break).expect("it is a lab");
    lab.session.submit(Command::Restart(HostId(1))).expect("it can be done");
    lab.session.advance_by(SimDuration::from_secs(300));
    let event = summary(&lab, &mut Ledger::default()).event.expect("there is one");
    let answer = lab_explain::why(&lab.session, event).expect("it is explained");
    let cause = answer.words(&lab.session, lab_explain::Place::Alone).cause;
    assert!(cause.contains("restarted HV2"), "{cause}");
    assert!(
        answer.steps.iter().all(|it| !it.event.sentence.contains("received no heartbeat")),
        "{:?}",
        answer.steps
    );
}

#[test]
fn successful_migration_does_not_hide_an_unresponsive_disk() {
    let mut lab = Lab::open(&Route::Build).expect("it is a lab");
    let night =
        "Use-LabPreset s2d; Suspend-ClusterNode N2 -Drain -Wait; Move-ClusterVirtualMachineRole WEB1 -Node N3
        $LabWaitPreference = 'None'; Stop-Computer N3 -Force; Wait-Lab 45s";
    lab_shell::Shell::new().run(night, &mut lab.session);
    assert!(
        result_text(&lab).contains("are running, but their disks are not responding."),
        "{}",
        result_text(&lab)
    );
}

#[test]
fn storage_migration_from_the_wizard_is_reported_until_it_ends() {
    let mut lab = after_script("two-node-csv -Era 2022");
    play(&mut lab.session, "move-storage", None, &[]);
    for (seconds, says) in [
        (5, r"The files of SQL1 are being copied to C:\ClusterStorage\Volume1\"),
        (3_600, "The files of SQL1 are now in"),
    ] {
        lab.session.advance_by(SimDuration::from_secs(seconds));
        assert!(result_text(&lab).starts_with(says), "{}", result_text(&lab));
    }
}

#[test]
fn forced_quorum_is_reported_until_a_majority_returns() {
    let mut lab = after_script("datacenter -Era 2019 -Nodes 3 -VMs 3; Stop-LabHost N1, N2 -TurnOff");
    play(&mut lab.session, "forced-start", None, &[]);
    lab.session.advance_by(SimDuration::from_secs(600));
    assert!(result_text(&lab).ends_with("because quorum was forced."), "{}", result_text(&lab));
    lab_shell::Shell::new().run("Start-LabHost N1, N2; Wait-Lab 10m", &mut lab.session);
    assert!(!result_text(&lab).contains("forced"), "{}", result_text(&lab));
}

#[test]
fn stalled_work_is_not_reported_as_progress() {
    for (script, says) in [
        ("Invoke-CauRun -Force; Wait-Lab 5s; Stop-LabHost HV1, HV2 -TurnOff", "which is off."),
        (
            "Move-ClusterVirtualMachineRole SQL1 -MigrationType Quick; Wait-Lab 3s; Invoke-LabFault ArrayDown ARRAY1",
            "of SQL1 is stuck",
        ),
        (
            r"Move-VMStorage SQL1 C:\ClusterStorage\Volume1\X -ComputerName HV1; Wait-Lab 3s; Invoke-LabFault ArrayDown ARRAY1",
            "the copy has stalled",
        ),
    ] {
        let mut lab = after_script("two-node-csv -Era 2022");
        lab_shell::Shell::new()
            .run(&format!("$LabWaitPreference = 'None'; {script}; Wait-Lab 3s"), &mut lab.session);
        assert!(result_text(&lab).contains(says), "{}", result_text(&lab));
    }
}

#[test]
fn applying_the_offered_repairs_brings_the_vms_back_online() {
    let mut lab = after_script("two-node-csv -Era 2012; Disable-LabNetwork iSCSI");
    let mut labels = Vec::new();
    while let Some(next) = offer(&lab).filter(|_| labels.len() < 9) {
        labels.push(next.label);
        next.commands.into_iter().try_for_each(|it| lab.session.submit(it)).expect("it was offered");
        lab.session.advance_by(SimDuration::from_secs(90));
    }
    assert_eq!(labels, ["Mend iSCSI", "Start Cluster Disk 2", "Start 2 roles"]);
}

#[test]
fn an_updating_run_says_what_it_waits_for() {
    let night =
        "s2d; Invoke-CauRun -Force -AsJob -NodeOrder N1; Wait-Lab 2m; Stop-LabHost N2 -TurnOff; Wait-Lab 1h";
    let words = result_text(&after_script(night));
    assert!(
        words.starts_with(
            "The updating run is waiting for healthy volumes before it updates N3 (node 3 of 3). The volume Volume1"
        ),
        "{words}"
    );
}

#[test]
fn lesson_does_not_reveal_its_initial_fault() {
    let mut lab = after_script(
        "two-node-csv -Era 2008R2; Invoke-LabFault StoragePathLost HV1; Wait-Lab 1m; (Get-ClusterGroup SQL1).FailoverPeriod = 5",
    );
    assert!(result_text(&lab).contains("goes through HV2"), "{}", result_text(&lab));
    lab.session = lab.session.frozen();
    assert!(!result_text(&lab).contains("HV"), "{}", result_text(&lab));
}

#[test]
fn details_show_why_a_host_cannot_use_a_disk_or_a_vm() {
    let value = |script: &str, object, name| {
        let lab = after_script(&format!("two-node-csv -Era 2008R2; {script}"));
        let details = crate::features::details::model::details(&lab.session, object).expect("it exists");
        details.properties.into_iter().find(|it| it.0 == name).map(|it| it.1)
    };
    let (volume, host) = (ObjectRef::Lun(LunId(1)), ObjectRef::Host(HostId(1)));
    let owners = "Set-ClusterOwnerNode -Resource 'Cluster Disk 2' -Owners";
    assert_eq!(value(&format!("{owners} HV1"), volume, "Possible owners").as_deref(), Some("HV1"));
    assert_eq!(value(&format!("{owners} HV1, HV2"), volume, "Possible owners"), None);
    let switch = "New-VMSwitch Office -SwitchType Internal -ComputerName HV2";
    assert_eq!(value(switch, host, "Switches without a cable").as_deref(), Some("Office"));
    let (first, priority) = (ObjectRef::Vm(lab_units::VmId(0)), "(Get-ClusterGroup SQL1).Priority =");
    assert_eq!(value(&format!("{priority} 3000"), first, "Priority").as_deref(), Some("High"));
    assert_eq!(value(&format!("{priority} 2000"), first, "Priority"), None);
}

#[test]
fn losing_the_leader_node_is_not_reported_as_an_unreachable_volume() {
    let mut lab = after_script(
        "two-node-csv -Era 2022; Invoke-LabFault ArrayDown ARRAY1; Wait-Lab 42m; Clear-LabFault ArrayDown ARRAY1",
    );
    lab_shell::Shell::new().run("Stop-LabHost HV2 -TurnOff; Wait-Lab 5s", &mut lab.session);
    assert!(result_text(&lab).contains("HV1 can reach the volume again"), "{}", result_text(&lab));
}

#[test]
fn cancelling_a_planned_failure_is_not_reported_as_a_repair() {
    let said = result_text(&after_script(
        "two-node-csv -Era 2008R2; Invoke-LabFault ArrayDown ARRAY1 -At Pass2; Clear-LabFault ArrayDown ARRAY1",
    ));
    assert!(said.starts_with("The planned failure") && said.contains("was cancelled for ARRAY1."), "{said}");
}

#[test]
fn quorum_loss_report_names_every_powered_off_node() {
    let said = result_text(&after_script("s2d; Stop-LabHost N1 -TurnOff; Stop-LabHost N2 -TurnOff"));
    assert!(said.contains("N1 lost power. N2 is off too. The cluster has lost quorum"), "{said}");
}

#[test]
fn details_show_the_same_warning_state_as_the_tree() {
    let lab = after_script("two-node-csv -Era 2008R2; Invoke-LabFault BackupRunning SQL1");
    let details = |object| crate::features::details::model::details(&lab.session, object).expect("it exists");
    assert_eq!(details(ObjectRef::Vm(lab_units::VmId(0))).state, "Held by backup");
    let row = &details(ObjectRef::Host(HostId(0))).lists[0].rows[0];
    assert_eq!((row.name.as_str(), row.state), ("SQL1", "held by backup"));
}

#[test]
fn in_a_split_brain_neither_side_is_said_to_be_out_of_the_cluster() {
    let mut lab = after_script(
        "cluster -Nodes 5 -Witness None -Era 2022; New-LabRole SQL1 -Node N1 -Memory 2GB
        'Public', 'Heartbeat' | % { Disable-LabNetwork $_ -Between N1, N2, N3 -And N4, N5 }",
    );
    lab_shell::Shell::new().run("Start-ClusterNode N4 -ForceQuorum", &mut lab.session);
    let told = Vec::from_iter((0..120).map(|_| {
        lab.session.advance_by(SimDuration::from_millis(500));
        result_text(&lab)
    }));
    let is_told = |words| told.iter().any(|it| it.contains(words));
    assert!(
        is_told("the other side of the split brain has taken Volume1") && !is_told("no longer a member"),
        "{told:#?}"
    );
}

#[test]
fn result_row_explains_the_most_recent_failure() {
    let mut lab = Lab::open(&Route::Break).expect("it is a lab");
    let tries = crate::features::wizard::toolbar::tips::suggestions(&lab);
    for command in [tries[3].2.command.clone(), Command::CutPower(vec![HostId(1)])] {
        lab.session.submit(command).expect("it can be done");
        lab.session.advance_by(SimDuration::from_secs(120));
    }
    for _ in 0..10 {
        let event = summary(&lab, &mut Ledger::default()).event.expect("something has happened");
        let answer = lab_explain::why(&lab.session, event).expect("it is explained");
        assert!(
            answer.causes.iter().any(|it| it.command == Some(lab.session.played() - 1)),
            "{:?}",
            answer.causes
        );
        lab.session.advance_by(SimDuration::from_secs(600));
    }
}

#[test]
fn one_undo_reverses_a_whole_remedy() {
    let mut lab = Lab::open(&Route::Break).expect("it is a lab");
    let witness = crate::features::wizard::toolbar::tips::suggestions(&lab)[3].2.command.clone();
    for command in [witness, Command::CutPower(vec![HostId(0), HostId(1)])] {
        lab.session.submit(command).expect("it can be done");
    }
    lab.session.advance_by(SimDuration::from_secs(600));
    let (before, event) =
        (lab.session.played(), summary(&lab, &mut Ledger::default()).event.expect("the VMs are down"));
    let remedy = lab_explain::why(&lab.session, event).and_then(|it| it.remedy).expect("the VMs are down");
    assert!(remedy.instructions().len() > 1, "{remedy:?}");
    assert!(crate::features::why::apply(&mut lab, remedy.instructions()).is_ok());
    lab.session.advance_by(SimDuration::from_secs(600));
    assert!(remedy.goal.is_met(&lab.session.fork()));
    assert_eq!(lab.undo().expect("it can be undone").session.journal().len(), before);
}

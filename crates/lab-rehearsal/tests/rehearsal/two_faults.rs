//! Two faults at once, and drains without a target: the story must agree with what the lab did.

use lab_import::Findings;
use lab_import::story::{Harm, Story, explain, incidents};
use lab_shell::{Offer, Shell};

use crate::read;
use crate::round_trip::{COLLECTOR, lab_after};

/// Also fetches the log of a node that is cut off, because a script that does not wait needs no network.
pub(crate) const EVERY_LOG: &str = "$LabAccessPreference = 'Direct'; Get-ClusterLog -Destination .";

/// From all files, from the cluster logs alone, and from the collector's file alone.
pub(crate) fn findings(preset: &str, script: &str) -> [Findings; 3] {
    let mut lab = lab_after(&format!(
        "Use-LabPreset {preset}; New-LabRole APP -Node N1; Wait-Lab 1h; {script}; Wait-Lab 10m"
    ));
    let files = files_of(&mut lab, &[COLLECTOR, "Get-ClusterLog -Destination ."]);
    [&files[..], &files[1..], &files[..1]].map(read)
}

pub(crate) fn files_of(lab: &mut lab_session::Session, scripts: &[&str]) -> Vec<(String, String)> {
    let mut shell = Shell::new();
    scripts.iter().for_each(|script| drop(shell.run(script, lab)));
    let file = |it| if let Offer::File { path, text } = it { Some((path, text.to_string())) } else { None };
    shell.take_offers().into_iter().filter_map(file).collect()
}

fn stories(preset: &str, script: &str) -> [Story; 3] {
    findings(preset, script).each_ref().map(explain)
}

/// Each fault is `Name:Target`, and lasts for five minutes.
fn after_faults(preset: &str, faults: &str) -> [Story; 3] {
    let (first, second) = faults.split_once(' ').expect("there are two");
    let repairs = [first, second].map(|fault| match fault.split_once(':').expect("it has a target") {
        ("HostPowerLost", host) => format!("Start-LabHost {host}"),
        ("ClusterServiceKilled" | "NodeHung", _) => String::new(),
        (name, target) => format!("Clear-LabFault {name} {target}"),
    });
    let first = first.replace(':', " ");
    stories(
        preset,
        &format!("Invoke-LabFault {first} -With {second}; Wait-Lab 5m\n{}\nsleep 1", repairs.join("\n")),
    )
}

pub(crate) fn text(story: &Story) -> String {
    let claims = story.causes.iter().map(|it| &it.claim).chain(&story.claims);
    claims.map(|it| &it.sentence).chain(&story.missing).cloned().collect::<Vec<_>>().join("\n")
}

#[test]
fn both_faults_are_named_and_nothing_else_is_blamed() {
    let share = "cluster -Era 2019 -Witness FileShare";
    for (preset, faults, causes, is_kept) in [
        (share, "WitnessLost:Witness HostPowerLost:N1", "[PowerLost, WitnessLost]", false),
        (share, "WitnessLost:Witness StoragePathLost:N1", "[StoragePath, WitnessLost]", true),
        (share, "NetworkDown:Heartbeat NetworkDown:Public", "[NetworkDown]", false),
        ("cluster", "WitnessLost:Witness ClusterServiceKilled:N1", "[ServiceEnded, WitnessLost]", false),
        (
            "cluster -Era 2019 -Nodes 3 -Witness None",
            "HostPowerLost:N1 HostPowerLost:N2",
            "[PowerLost, PowerLost]",
            false,
        ),
        (
            "cluster -Era 2019 -Nodes 3",
            "StoragePathLost:N2 HostPowerLost:N1",
            "[PowerLost, StoragePath]",
            true,
        ),
        (
            "cluster -Era 2019 -Nodes 3",
            "NetworkDown:Heartbeat HostPowerLost:N1",
            "[PowerLost, NetworkDown]",
            true,
        ),
        (
            "cluster -Era 2019 -Nodes 3 -Witness FileShare",
            "ArrayDown:ARRAY1 HostPowerLost:N1",
            "[PowerLost, StorageDown]",
            true,
        ),
        ("s2d -Nodes 4", "HostPowerLost:N1 HostPowerLost:N2", "[PowerLost, PowerLost]", true),
    ] {
        for story in after_faults(preset, faults) {
            let (found, text) = (Vec::from_iter(story.causes.iter().map(|it| it.trouble)), text(&story));
            assert_eq!(
                (&*format!("{found:?}"), story.quorum_kept),
                (causes, Some(is_kept)),
                "{faults}\n{text}"
            );
            assert!(story.causes.iter().all(|it| it.from.to_string().contains("T01:06")), "{faults}");
            for wrong in
                ["not show its return", "enough lost voters", "before the first sign", "about to succeed"]
            {
                assert!(!text.contains(wrong), "{faults}\n{text}");
            }
        }
    }
}

#[test]
fn a_service_that_hung_did_not_end_when_it_was_removed() {
    for story in &after_faults("cluster -Era 2019 -Nodes 5", "NodeHung:N1 ClusterServiceKilled:N2")[..2] {
        assert!(text(story).contains("N1 stopped answering while the host kept running"), "{}", text(story));
    }
}

#[test]
fn a_drain_without_a_target_says_why_there_was_none() {
    let bound = "Set-ClusterOwnerNode -Resource 'Virtual Machine APP' -Owners N1
        try { Suspend-ClusterNode N1 -Drain -Wait -ErrorAction Stop } catch { Resume-ClusterNode N1 }
        Wait-Lab 1m; Restart-Computer N2 -Force";
    let [all, logs, _] = stories("cluster -Era 2019 -Nodes 3", bound).map(|it| text(&it));
    assert!(
        all.contains("N1 is the only possible owner of APP") && all.contains("did not cause it"),
        "{all}"
    );
    assert!(logs.contains("Whether any node could take APP"), "{logs}");
    let paused = text(
        &stories("cluster -Era 2019", "Suspend-ClusterNode N1 -Drain; Wait-Lab 10ms; Suspend-ClusterNode N2")
            [0],
    );
    assert!(paused.contains("There was no target: N2 was paused."), "{paused}");
    assert!(!(all + &logs + &paused).contains("Get-VMSwitch"));
}

#[test]
fn the_story_of_a_pool_names_what_took_it_down() {
    for (script, words) in [
        (
            "Invoke-LabFault NetworkDown Switch1; Invoke-LabFault NetworkDown Switch2; Wait-Lab 10m; Clear-LabFault",
            "none could reach any other",
        ),
        (
            "Get-StorageScaleUnit N2 | Enable-StorageMaintenanceMode; Wait-Lab 1h; Restart-Computer N3 -Force",
            "drives of N2 were already in maintenance mode",
        ),
        (
            "Suspend-ClusterNode N2 -Drain -Wait; Wait-Lab 2m; Stop-LabHost N3 -TurnOff; Wait-Lab 10m
            Restart-Computer N2 -Force; Wait-Lab 5m; Start-LabHost N3",
            "N2 was drained, and was still paused when N3 left. Later N2 left",
        ),
    ] {
        let told = text(&stories("s2d", script)[0]);
        assert!(told.contains(words), "{told}");
    }
}

#[test]
fn a_clean_stop_begins_with_its_vms_and_freezes_none() {
    let [all, ..] = findings("s2d", "Stop-Cluster -Force; Wait-Lab 20m; Start-Cluster");
    let (told, from) = (text(&explain(&all)), incidents(&all)[0].from.spoken());
    assert!(!told.contains("froze") && told.contains(&format!("SQL1 went offline at {from}")), "{told}");
}

#[test]
fn a_dead_witness_is_one_cause_and_no_failed_role() {
    let [all, ..] = findings("s2d", "Invoke-LabFault WitnessLost; Wait-Lab 1h; Invoke-CauRun -Force");
    let told = text(&explain(&all));
    assert_eq!(
        ["(FS1) could not be used", "did not cause it"].map(|it| told.matches(it).count()),
        [1, 3],
        "{told}"
    );
    assert_eq!(incidents(&all)[0].harm, Harm::Degraded);
}

#[test]
fn an_unfinished_upgrade_is_wrong_now() {
    let [all, ..] =
        findings("cluster -Nodes 3 -Era 2022", "Suspend-ClusterNode N2 -Drain -Wait; Update-LabHost N2 2025");
    assert!(
        all.wrong_now().iter().any(|it| it.sentence.ends_with("mixed mode: 2022 on N1 and N3; 2025 on N2."))
    );
}

#[test]
fn a_restart_that_was_long_over_is_not_the_first_cause_and_hides_none() {
    let lost_path = "Invoke-LabFault StoragePathLost N1; Wait-Lab 3m; Stop-LabHost N2 -TurnOff; Wait-Lab 8m
        Clear-LabFault; Start-LabHost N2";
    for (failure, first) in [("Invoke-LabFault ArrayDown ARRAY1", "StorageDown"), (lost_path, "StoragePath")]
    {
        for story in stories("cluster", &format!("Restart-Computer N1 -Force; Wait-Lab 25m; {failure}")) {
            assert_eq!(format!("{:?}", story.causes[0].trouble), first, "{}", text(&story));
            assert!(text(&story).contains("N1 was back before the failure began"), "{}", text(&story));
        }
    }
}

#[test]
fn a_fault_that_was_repaired_hours_ago_is_no_part_of_a_loss() {
    for fault in ["NetworkDown Management", "StoragePathLost N1"] {
        let script = format!(
            "Invoke-LabFault {fault}; Wait-Lab 2m; Clear-LabFault; Wait-Lab 6h; Stop-LabHost N2 -TurnOff"
        );
        let [_, logs, _] = findings("datacenter -Era 2019 -Nodes 3", &script);
        let loss = incidents(&logs).into_iter().find(|it| it.harm == Harm::NodeLost).expect(fault);
        assert_eq!(loss.story(&logs).causes.len(), 1, "{fault}");
    }
}

#[test]
fn a_split_names_both_sides_and_is_no_loss_of_storage() {
    let cut = "Get-ClusterNetwork | % { Disable-LabNetwork $_.Name -Between N3, N4 -And N1, N2 }";
    let mend = "'Heartbeat', 'Public', 'Management', 'Live Migration' | % { Enable-LabNetwork $_ }";
    let [_, logs, _] =
        findings("datacenter -Era 2019 -Nodes 4 -VMs 4", &format!("{cut}; Wait-Lab 10m; {mend}"));
    let split = &incidents(&logs)[0];
    assert!(split.title.contains("N3 and N4 could not reach N1 and N2"), "{}", split.title);
    assert_eq!(split.harm, Harm::NodeLost);
}

#[test]
fn the_logs_of_guests_are_not_told_as_those_of_their_hosts() {
    let mut lab = lab_after(
        "Use-LabPreset guest-cluster -Era 2022; Stop-LabHost N2 -TurnOff; Wait-Lab 10m; Start-LabHost N2; Wait-Lab 10m",
    );
    let mut shell = Shell::new();
    shell.run(COLLECTOR, &mut lab);
    shell.run("Get-ClusterLog -Destination .; Get-ClusterLog -Destination . -Cluster GUEST1", &mut lab);
    let file = |it| if let Offer::File { path, text } = it { Some((path, text)) } else { None };
    let all = read(&shell.take_offers().into_iter().filter_map(file).collect::<Vec<_>>());
    assert!(text(&incidents(&all)[0].story(&all)).contains("G1 is a VM here"));
}

#[test]
fn a_crash_while_the_other_node_restarts_explains_the_failed_roles() {
    let night = "Suspend-ClusterNode N1 -Drain -Wait; Restart-Computer N1 -Force; Wait-Lab 30s
        Stop-LabHost N2 -TurnOff; Wait-Lab 10m; Start-LabHost N2";
    for told in stories("datacenter -Era 2019 -Nodes 2 -VMs 2", night).iter().map(text) {
        assert!(told.contains("when N1 started and took the cluster over"), "{told}");
        assert!(!told.contains("do not say why"), "{told}");
    }
}

#[test]
fn a_failed_drain_comes_before_the_node_that_was_updated_just_before() {
    let run = "Set-ClusterOwnerNode -Resource 'Virtual Machine APP' -Owners N1; $null = Invoke-CauRun -Force -AsJob; Wait-Lab 30m";
    for preset in ["s2d", "cluster -Era 2022"] {
        let story = &stories(preset, run)[1];
        assert!(story.causes[0].claim.sentence.starts_with("APP could not be moved"), "{}", text(story));
    }
}

#[test]
fn a_guest_node_that_was_saved_fell_silent() {
    for era in ["2012R2", "2016", "2022"] {
        let mut lab = lab_after(&format!(
            "Use-LabPreset guest-cluster -Era {era}; Move-ClusterVirtualMachineRole G1 -MigrationType Quick; Wait-Lab 5m"
        ));
        let story = explain(&read(&files_of(&mut lab, &["Get-ClusterLog -Cluster GUEST1 -Destination ."])));
        assert!(story.causes[0].claim.sentence.contains("its VM was paused or saved"), "{}", text(&story));
    }
}

#[test]
fn drives_that_take_a_volume_down_are_one_cause_and_its_retries_are_none() {
    let night =
        "Stop-LabHost N2 -TurnOff; Wait-Lab 1m; Invoke-LabFault DriveLost WP0001, WP0009; Wait-Lab 45m";
    let story = &stories("s2d -Nodes 4", night)[0];
    assert_eq!(story.causes.len(), 2, "{}", text(story));
    let drives = &story.causes[1].claim.sentence;
    assert!(drives.contains("N3 lost drives then too") && !drives.contains("of N2"), "{drives}");
}

#[test]
fn a_restart_after_the_loss_of_a_drive_is_not_told_before_it() {
    let night = "Invoke-CauRun -AsJob -NodeOrder N1, N2; Wait-Lab 2m; Invoke-LabFault DriveFailed WP0008";
    let story = &stories("s2d -Nodes 2", night)[0];
    assert!(
        text(story).starts_with("N1 was drained, and was still paused at the storage fault."),
        "{}",
        text(story)
    );
}

#[test]
fn an_earlier_move_is_no_part_of_the_stop_of_the_cluster() {
    let night = "Move-ClusterVirtualMachineRole APP N2; Wait-Lab 10m; Stop-Cluster -Force; Wait-Lab 5m; Start-Cluster";
    let told = text(&stories("cluster -Era 2022", night)[1]);
    assert!(told.contains("whole cluster") && !told.contains("handed over roles"), "{told}");
}

#[test]
fn a_drain_shares_the_blame_only_if_the_lost_drive_takes_a_volume_down() {
    let night =
        "Suspend-ClusterNode N2 -Drain -Wait; Wait-Lab 2h; Invoke-LabFault DriveFailed WP0001; Wait-Lab 10m
        Resume-ClusterNode N2";
    for (nodes, is_blamed) in [(2, true), (4, false)] {
        let told = text(&stories(&format!("s2d -Nodes {nodes}"), night)[0]);
        assert_eq!(told.contains("N2 was drained, and was still paused"), is_blamed, "{told}");
    }
}

#[test]
fn the_title_names_the_drive_and_the_volume_and_the_story_says_why_roles_waited_and_moved() {
    let night = "Suspend-ClusterNode N2 -Drain -Wait; Wait-Lab 10m; Stop-LabHost N1 -TurnOff; Wait-Lab 2m
        Invoke-LabFault DriveFailed WP0009";
    let found = &findings("s2d -Nodes 4", night)[0];
    let (title, told) = (&incidents(found)[0].title, text(&explain(found)));
    assert!(title.contains("a drive failed") && title.contains("Access to Volume1 was lost."), "{title}");
    assert!(told.contains("The cluster had waited 4 min for the isolated node."), "{told}");
    assert!(told.contains("moved after it had failed"), "{told}");
}

#[test]
fn stale_copies_stay_a_cause_if_a_restart_and_a_drive_cannot_explain_the_loss() {
    let script = "Set-LabVMDiskLoad SQL1 2Gbps; Suspend-ClusterNode N2 -Drain -Wait; Stop-LabHost N2; Wait-Lab 30m
        Start-LabHost N2; Wait-Lab 2m; Resume-ClusterNode N2; Wait-Lab 2m
        Restart-Computer N3 -Force; Wait-Lab 20s; Invoke-LabFault DriveLost WP0001; Wait-Lab 10m; Clear-LabFault";
    for told in stories("s2d -Nodes 4 -Era 2022", script)[..2].iter().map(text) {
        assert!(told.contains("after N2 was back, probably before the storage was repaired."), "{told}");
    }
}

#[test]
fn a_node_that_is_resumed_as_another_fails_is_not_called_paused() {
    let script = "Set-LabVMDiskLoad SQL1 1Gbps; Suspend-ClusterNode N2 -Drain -Wait; Stop-LabHost N2; Wait-Lab 20m
        Start-LabHost N2; Wait-Lab 2m; Resume-ClusterNode N2; Stop-LabHost N1 -TurnOff; Wait-Lab 10m; Start-LabHost N1";
    let told = text(&stories("s2d -Nodes 2 -Era 2022", script)[0]);
    assert!(told.contains("probably before the storage was repaired."), "{told}");
}

#[test]
fn a_vm_that_first_notices_the_lost_storage_does_not_hide_the_missing_vote() {
    let mut lab = lab_after(
        "Use-LabPreset two-node-csv -Era 2012R2; Wait-Lab 1h; Suspend-ClusterNode HV2 -Drain -Wait; Stop-LabHost HV2
        Wait-Lab 5m; Disable-LabNic HV1 iSCSI; Wait-Lab 5m; Start-LabHost HV2; Wait-Lab 10m; Enable-LabNic HV1 iSCSI
        Wait-Lab 70m",
    );
    let story = explain(&read(&files_of(&mut lab, &[COLLECTOR, "Get-ClusterLog -Destination ."])));
    let causes = Vec::from_iter(story.causes.iter().map(|it| it.trouble));
    assert_eq!(format!("{causes:?}"), "[Planned, WitnessLost, StoragePath, RoleFailed]", "{}", text(&story));
}

#[test]
fn a_drain_that_left_roles_behind_is_not_told_as_a_handover() {
    let script = "New-LabRole COLD -Node N1; Stop-ClusterGroup COLD; Invoke-LabFault HostPowerLost N2 -At Pass1
        Suspend-ClusterNode N1 -Drain -Wait -ErrorAction Ignore; Restart-Computer N1 -Force; Wait-Lab 20m; Start-LabHost N2";
    let told = text(&stories("cluster -Era 2022", script)[2]);
    assert!(told.contains("N1 handed over only some roles, and left"), "{told}");
}

#[test]
fn a_saved_guest_is_not_said_to_be_reached_on_a_closed_network() {
    let mut lab = lab_after(
        "Use-LabPreset guest-cluster -Era 2022 -Storage iSCSI
        Move-ClusterVirtualMachineRole G2 -Node N3 -MigrationType Quick; Wait-Lab 10m",
    );
    let logs = format!("{:?}", files_of(&mut lab, &["Get-ClusterLog -Cluster GUEST1 -Destination ."]));
    assert!(logs.contains("[1135]") && !logs.contains("[1569]"), "{logs}");
}

#[test]
fn a_finished_repair_is_not_blamed_if_a_restart_and_two_drives_explain_the_loss() {
    let script = "Restart-Computer N2 -Force; Wait-Lab 20m; Restart-Computer N3 -Force; Wait-Lab 20s
        Invoke-LabFault DriveLost WP0001, WP0013; Wait-Lab 10m; Clear-LabFault";
    let told = text(&stories("s2d -Nodes 4 -Era 2022", script)[0]);
    assert!(told.contains("N4 lost drives then too.") && !told.contains("was repaired"), "{told}");
}

#[test]
fn an_earlier_crash_of_a_role_does_not_hide_the_loss_of_its_storage() {
    let mut lab = lab_after(
        "Use-LabPreset guest-cluster -Era 2022; Wait-Lab 10m; Invoke-LabFault ServiceCrash G2; Wait-Lab 25m
        Invoke-LabFault ArrayDown ARRAY1; Wait-Lab 5m; Clear-LabFault ArrayDown; Wait-Lab 40m",
    );
    let story = explain(&read(&files_of(&mut lab, &["Get-ClusterLog -Cluster GUEST1 -Destination ."])));
    let causes = String::from_iter(story.causes.iter().map(|it| it.claim.sentence.as_str()));
    assert!(causes.contains("APP1 failed: its storage cannot be reached"), "{causes}");
}

#[test]
fn t3_a_failed_drive_does_not_hide_that_a_volume_needs_a_scan() {
    let script = "Invoke-LabFault DriveFailed WP0006; Wait-Lab 10m; Invoke-CauRun -Force
        Invoke-LabFault DirtyRegionLogFull CLUSTER1; Wait-Lab 10m";
    let [story, ..] = stories("s2d -Nodes 4 -Era 2022", script);
    assert!(story.causes.iter().any(|it| it.claim.sentence.contains("needs a scan")), "{}", text(&story));
}

#[test]
fn a_title_tells_later_faults_in_their_order() {
    let script =
        "Invoke-LabFault StoragePathLost N2; Wait-Lab 10m; Invoke-LabFault NetworkDown Heartbeat; Wait-Lab 5m
        Invoke-LabFault GuestCrash VM3";
    let title = incidents(&findings("datacenter -Era 2019 -Nodes 3 -VMs 6", script)[0]).remove(0).title;
    let [network, role] = ["Heartbeat was down", "VM3 failed"].map(|it| title.find(it).expect(&title));
    assert!(network < role, "{title}");
}

//! Names, parameters, services, pings and logs. Every run is also played from its link and from its exported script.

use lab_session::{Session, Start, link};
use lab_shell::{Shell, scenario};
use lab_world::preset::Preset;

const LAB: &str = "Use-LabPreset cluster -Nodes 3 -Witness Disk -Era 2022 -Seed 1
    New-LabRole VM1 -Node N1 | Out-Null
    Enter-PSSession N1";

fn play(script: &str) -> (Session, Vec<String>) {
    let mut session = Session::new(Start { preset: Preset::Empty, seed: 1 });
    let mut lines = Shell::new().run(script, &mut session).lines();
    // The scenario `settings/stored-only` shows these warnings.
    lines.retain(|line| !line.contains("is stored only"));
    (session, lines)
}

#[track_caller]
fn check(script: &str, expected: &[&str]) {
    let (session, lines) = play(&format!("{LAB}\n{script}"));
    assert_eq!(lines, expected);
    let opened = link::open(&link::encode(&session).expect("the run is short")).expect("the link is whole");
    assert_eq!(opened.session.digest(), session.digest());
    assert_eq!(play(&scenario::write(&session)).0.digest(), session.digest());
}

#[test]
fn renamed_things_are_found_by_their_new_names() {
    check(
        "(Get-ClusterNetwork Heartbeat).Name = 'Beats'
        (Get-ClusterNetwork Beats).Role = 3
        (Get-ClusterGroup VM1).Name = 'Sales'
        (Get-Cluster).Name = 'PROD'
        (Get-ClusterNetworkInterface -Network Beats -Node N1).Name
        (Move-ClusterVirtualMachineRole Sales N2 -Cluster PROD).OwnerNode.Name",
        &["N1 - Heartbeat", "N2"],
    );
}

#[test]
fn descriptions_are_kept_for_each_thing() {
    check(
        "(Get-ClusterNode N2).Description = 'node'
        (Get-ClusterGroup VM1).Description = 'role'
        (Get-ClusterResource Witness).Description = 'disk'
        (Get-ClusterNode).Description + (Get-ClusterGroup).Description + (Get-ClusterResource).Description -ne ''",
        &["node", "role", "disk"],
    );
}

#[test]
fn a_description_goes_with_its_fault_domain() {
    check(
        "(New-ClusterFaultDomain R1 Rack -Location 'Room 4').Location
        Remove-ClusterFaultDomain R1
        (New-ClusterFaultDomain R1 Rack).Location.Length",
        &["Room 4", "0"],
    );
}

#[test]
fn the_cluster_answers_at_its_new_address() {
    check(
        "Get-ClusterResource *Address | Set-ClusterParameter -Multiple @{ Address = '10.0.1.50'; EnableDhcp = 0 }
        Test-Connection '10.0.1.50', '10.0.1.100' -Quiet",
        &["WARNING: The properties were stored, but not all changes will take effect until Cluster IP Address is taken offline and then online again. (The lab applies them at once.)", "True", "False"],
    );
}

#[test]
fn one_unfit_parameter_leaves_the_others_alone() {
    check(
        "$name = Get-ClusterResource 'Cluster Name'
        $name | Set-ClusterParameter -Multiple @{ HostRecordTTL = 300; PublishPTRRecords = 7 } -ea 0
        ($name | Get-ClusterParameter HostRecordTTL).Value",
        &["1200"],
    );
}

#[test]
fn a_migration_avoids_an_excluded_network() {
    check(
        "$id = (Get-ClusterNetwork Heartbeat).Id
        Get-ClusterResourceType 'Virtual Machine' | Set-ClusterParameter MigrationExcludeNetworks $id
        Move-ClusterVirtualMachineRole VM1 N2 | Out-Null
        (Get-WinEvent -FilterHashtable @{ LogName = '*VMMS*'; Id = 20413 } | Out-String -Width 200) -like '*over Public*'",
        &["True"],
    );
}

#[test]
fn a_rule_keeps_its_roles_when_its_type_changes() {
    check(
        "New-ClusterAffinityRule R SameNode | Add-ClusterGroupToAffinityRule -Groups VM1
        $rule = Set-ClusterAffinityRule R -RuleType DifferentNode -PassThru
        $rule.RuleType; $rule.Groups",
        &["DifferentNode", "VM1"],
    );
}

#[test]
fn a_manual_cluster_service_stays_stopped_after_a_restart() {
    check(
        "Set-Service ClusSvc -StartupType Manual -ComputerName N2
        Restart-Computer N2; Wait-Lab 10m
        (Get-ClusterNode N2).State
        Get-Service ClusSvc -ComputerName N2 | Start-Service
        (Get-ClusterNode N2).State",
        &["Down", "Up"],
    );
}

#[test]
fn net_start_forces_quorum_on_the_last_node() {
    check(
        "Stop-LabHost N2, N3 -TurnOff; Wait-Lab 10m
        Stop-Service ClusSvc
        net start clussvc /fq | Out-Null
        (Get-ClusterNode N1).State",
        &["Up"],
    );
}

#[test]
fn only_a_clustered_service_comes_back_by_itself() {
    check(
        "Add-ClusterGenericServiceRole -ServiceName Spooler -Name Print | Out-Null
        New-LabService Web -ComputerName N1
        Stop-Service Spooler, Web; Wait-Lab 1m
        (Get-Service Spooler, Web).Status",
        &["Running", "Stopped"],
    );
}

#[test]
fn a_ping_fails_only_on_the_network_that_is_cut() {
    check(
        "Disable-LabNetwork Heartbeat
        Test-Connection '10.0.2.12', 'N2' -Quiet",
        &["False", "True"],
    );
}

#[test]
fn events_are_chosen_by_time() {
    check(
        "Stop-LabHost N2 -TurnOff; Wait-Lab 10m
        $then = (Get-CimInstance Win32_OperatingSystem).LocalDateTime
        @(Get-EventLog System 1135 -Before $then).Count
        @(Get-EventLog System 1135 -After $then).Count",
        &["1", "0"],
    );
}

#[test]
fn cluster_exe_changes_what_the_cmdlets_show() {
    check(
        "cluster /prop SameSubnetThreshold=15
        cluster CLUSTER1 group VM1 /offline | Out-Null
        cluster node N2 /pause | Out-Null
        (Get-Cluster).SameSubnetThreshold; (Get-ClusterGroup VM1).State; (Get-ClusterNode N2).State",
        &["15", "Offline", "Paused"],
    );
}

#[test]
fn a_role_answers_at_its_address_while_it_is_online() {
    check(
        "Add-ClusterGenericServiceRole -ServiceName Web -StaticAddress 10.0.1.100 -ea 0
        (Add-ClusterGenericServiceRole -ServiceName Web -StaticAddress 10.0.1.60 | Get-ClusterResource) | % { [string]$_ }
        Test-Connection Web -Quiet
        Stop-ClusterGroup Web | Out-Null
        Test-Connection Web -Quiet",
        &["IP Address 10.0.1.60", "Network Name Web", "Web", "True", "False"],
    );
}

#[test]
fn a_host_leaves_the_cloud_after_it_has_left_the_rack() {
    let lab = &mut crate::spaces::lab(
        "Use-LabPreset cloud; Stop-LabHost HV17 -TurnOff; Wait-Lab 10m
Remove-ClusterNode HV17 -Force; Remove-LabHost HV17",
    );
    crate::spaces::check(lab, "Remove-LabCloudHost HV17; (Get-LabCloudHost).Name", "HV13");
}

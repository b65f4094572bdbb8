//! Teams and VLANs in validation, through the collector, and from pasted output.

use lab_import::Findings;
use lab_planner::Topic;
use lab_rehearsal::plan::Plan;
use lab_session::{Session, Start};
use lab_shell::{Item, Shell};
use lab_world::preset::Preset;

use crate::round_trip::{collected, collected_after, imported};
use crate::support::{read, report_of, sentences};

const S2D: &str = "Use-LabPreset s2d -Nodes 2";
const LBFO: &str = "Use-LabPreset cluster -Nodes 2 -Era 2012R2 -Witness FileShare
    New-LabNetwork Top -Subnet 10.9.0.0/24 -Bandwidth 1Gbps
    foreach ($i in 1, 2) {
        'A', 'B', 'C', 'D' | % { Add-LabNic N$i -Network Top -Name $_ }
        Enter-PSSession N$i
        New-NetLbfoTeam -Name Front -TeamMembers A, B -TeamingMode Lacp -LoadBalancingAlgorithm HyperVPort -Confirm:$false
        New-NetLbfoTeam -Name Back -TeamMembers C, D -Confirm:$false
        Set-NetLbfoTeamMember -Name D -AdministrativeMode Standby
        New-VMSwitch Guests -NetAdapterName Front -AllowManagementOS $false -MinimumBandwidthMode Weight
        Add-VMNetworkAdapter -ManagementOS -Name LM -SwitchName Guests
        Set-VMNetworkAdapterVlan -ManagementOS -VMNetworkAdapterName LM -Access -VlanId 20
        New-NetIPAddress -InterfaceAlias 'vEthernet (LM)' -IPAddress \"10.20.0.$i\" -PrefixLength 25
        Exit-PSSession
    }";
const NODES: &str = "Name,State,NodeWeight\nN1,Up,1\nN2,Up,1\n";
const TEAM: &str = "Name : T\nMembers : {A, B}\nTeamNics : T\nTeamingMode : SwitchIndependent\nStatus : Up\n";

#[track_caller]
fn run(lab: &mut Session, script: &str) -> String {
    let items = Shell::new().run(script, lab).items;
    let text = items.iter().flat_map(Item::lines).collect::<Vec<_>>().join("\n");
    assert!(!items.iter().any(|it| matches!(it, Item::Error(_))), "{text}");
    text
}

#[track_caller]
fn lab(script: &str) -> Session {
    let mut lab = Session::new(Start { preset: Preset::Empty, seed: 1 });
    run(&mut lab, script);
    lab
}

#[track_caller]
fn has(text: &str, parts: &[&str]) {
    assert!(parts.iter().all(|part| text.contains(part)), "{text}");
}

fn validation(lab: &mut Session, change: &str) -> String {
    run(lab, change);
    run(
        lab,
        "$LabAccessPreference = 'Direct'; (Test-Cluster).Results | ? Result -ne Success | % { $_.Result; $_.Details }",
    )
}

fn wrong(findings: &Findings) -> String {
    findings.wrong_now().into_iter().map(|it| it.sentence).collect()
}

#[track_caller]
fn check_copy(lab: &mut Session, look: &str) {
    let look = format!(
        "Get-ClusterNetwork | sort Name | ft Name, Role, Address, AddressMask, State; Invoke-Command N1, N2 {{ {look} }}"
    );
    let (copy, original) = (run(&mut imported(lab), &look), run(lab, &look));
    assert!(copy == original, "{copy}\ninstead of\n{original}");
}

#[test]
fn a4_validation_misses_faults_in_vm_vlans_and_physical_switches() {
    let mut lab = lab(S2D);
    assert_eq!(validation(&mut lab, ""), "");
    let change = "Set-VMNetworkAdapterVlan -VMName SQL1 -Access -VlanId 30 -ComputerName N1
        'NIC1', 'NIC2' | % { Set-LabSwitchPort N1 $_ -Vlan '711,712' }; Disable-LabNetwork Switch2";
    assert_eq!(validation(&mut lab, change), "");
}

#[test]
fn x2_validation_names_interfaces_that_do_not_reach_each_other_and_teams_that_differ() {
    let mut lab = lab(S2D);
    let found = validation(&mut lab, "Set-LabSwitchPort N2 NIC1 -Vlan 30");
    has(
        &found,
        &["Warning", "N2 - vEthernet (SMB1) are on the same cluster network, yet address 10.71.1.12"],
    );
    assert!(!found.contains("only one pair"));
    has(&validation(&mut lab, "Set-LabSwitchPort N2 NIC2 -Vlan 30"), &["only one pair"]);
    let change =
        "Set-VMSwitchTeam -Name 'Public Virtual Network' -ComputerName N2 -LoadBalancingAlgorithm Dynamic";
    has(&validation(&mut lab, change), &["HyperVPort on N1, but Dynamic on N2"]);
}

#[test]
fn the_usual_team_layout_is_imported_with_its_settings_and_faults() {
    let mut lab = lab(S2D);
    has(&wrong(&collected(&mut lab)), &["no limit on N1 and N2"]);
    run(
        &mut lab,
        "(Get-ClusterNetwork SMB2).Name = 'Cluster Network 3'; (Get-Cluster).SetSMBBandwidthLimit = 0
        Enter-PSSession N1; Install-WindowsFeature FS-SMBBW
        Set-SmbBandwidthLimit -Category LiveMigration -BytesPerSecond 750MB
        Set-VMNetworkAdapterVlan -VMName SQL1 -Trunk -NativeVlanId 30 -AllowedVlanIdList '40-49'
        Set-VMNetworkAdapter -VMName SQL1 -MaximumBandwidth 2000000000 -MinimumBandwidthWeight 5
        Set-VMNetworkAdapterVlan -ManagementOS -VMNetworkAdapterName SMB2 -Access -VlanId 721
        Set-VMNetworkAdapterTeamMapping -ManagementOS -VMNetworkAdapterName SMB2 -PhysicalNetAdapterName NIC1
        Set-NetAdapterAdvancedProperty -Name NIC1 -RegistryKeyword '*JumboPacket' -RegistryValue 9014
        Disable-NetAdapter NIC2 -Confirm:$false; Wait-Lab 60s",
    );
    let parts = [
        "of N1 is Degraded",
        "721 on SMB2 of N1",
        "9014 on NIC1 of N1",
        "same team member",
        "no limit on N2,",
    ];
    has(&wrong(&collected(&mut lab)), &parts);
    check_copy(
        &mut lab,
        "Get-NetAdapter | ft Name, Status, LinkSpeed; Get-NetIPAddress | ft InterfaceAlias, IPAddress
        Get-VMSwitch | ft Name, BandwidthReservationMode, DefaultFlowMinimumBandwidthWeight
        Get-VMSwitchTeam | ft Name, LoadBalancingAlgorithm; Get-NetAdapterAdvancedProperty -DisplayName Jumbo* | ft
        Get-VMNetworkAdapter -All | % { $_.SwitchName; $_.VlanSetting | ft; $_.BandwidthSetting | ft M*Band* }
        (Get-VMNetworkAdapterTeamMapping -ManagementOS).NetAdapterName; (Get-Cluster).SetSMBBandwidthLimit
        (Get-VMHost).VirtualMachineMigrationPerformanceOption; Get-SmbBandwidthLimit -CimSession N1 | ft",
    );
}

#[test]
fn lbfo_teams_are_imported_with_and_without_a_switch() {
    let mut lab = lab(LBFO);
    has(&wrong(&collected(&mut lab)), &["Guests of N2 is bound to an LBFO team"]);
    check_copy(
        &mut lab,
        "Get-NetLbfoTeam | sort Name | fl; Get-NetLbfoTeamMember | sort Name | ft Name, Team, OperationalStatus
        Get-NetIPAddress | sort IPAddress | ft IPAddress, PrefixLength; Get-VMSwitch | ft Name, BandwidthReservationMode
        Get-VMNetworkAdapterVlan -ManagementOS -VMNetworkAdapterName LM | ft; (Get-NetAdapter Back, Front).LinkSpeed",
    );
}

#[test]
fn the_collector_continues_when_a_cmdlet_is_missing() {
    let missing =
        ["Get-NetLbfoTeam", "Get-VMSwitchTeam", "Get-VMNetworkAdapterTeamMapping", "Get-WindowsFeature"];
    let prelude = missing.map(|name| format!("function {name} {{ Get-Missing }}\n")).concat();
    let findings = collected_after(&prelude, &mut lab(S2D));
    assert_eq!(wrong(&findings), "");
    has(
        &findings.inventory.unread.concat(),
        &["LBFO teams of N1", "mapping of SMB2 of N2", "SMB limits of N2"],
    );
    assert_eq!(Plan::of(&findings).begin().finish().unwrap().world().teams().len(), 2);
}

#[test]
fn tables_from_one_node_give_every_node_its_layout() {
    let tables = "Enter-PSSession N1; Get-NetAdapter | ft; Get-VMSwitch | ft; Get-VMSwitchTeam | fl
        Get-VMNetworkAdapter -ManagementOS | ft; Get-VMNetworkAdapterVlan -ManagementOS | ft; Get-NetIPAddress | fl";
    let plan = Plan::of(&read(&[("nodes", NODES), ("paste", &run(&mut lab(S2D), tables))]));
    assert!(
        plan.assumptions().iter().any(|it| it.label == "Members" && it.values == "NIC1, NIC2"),
        "{:#?}",
        plan.assumptions()
    );
    let look =
        "Get-VMNetworkAdapterVlan -ManagementOS -ComputerName N2 | ft; (Get-ClusterNetwork SMB2).Address";
    has(&run(&mut plan.begin().finish().unwrap(), look), &["712", "10.71.2.0"]);
}

#[test]
fn team_mappings_supply_the_members_missing_from_csv() {
    let switch = "Name,NetAdapterInterfaceDescription,TeamingMode\nS,System.String[],SwitchIndependent";
    let adapter = "Name,IsManagementOs,SwitchName,NetAdapterName\nSMB1,True,S,A";
    let plan = Plan::of(&read(&[("nodes", NODES), ("switch", switch), ("adapter", adapter)]));
    assert!(plan.assumptions().iter().any(|it| it.values == "A, S port 2"));
}

#[test]
fn the_report_says_that_the_switches_are_assumed_until_they_are_corrected() {
    let findings = read(&[("nodes", NODES), ("team", TEAM)]);
    let summary = |plan: &Plan| sentences(&report_of(&findings, plan).unwrap(), Topic::Caveats);
    let mut plan = Plan::of(&findings);
    has(&summary(&plan), &["No file shows the physical switches"]);
    for index in 0..plan.entries.len() {
        match plan.entries[index].label {
            "Physical switch" => plan.correct(index, "Switch A").unwrap(),
            "Speed" | "Port VLANs" => assert!(plan.correct(index, "5000").is_err()),
            _ => (),
        }
    }
    assert!(!summary(&plan).contains("the physical switches"));
    let lab = plan.begin().finish().unwrap();
    assert_eq!(lab.world().switches_under(&lab.world().teams()[0]).len(), 1);
}

#[test]
fn t7_a_switch_that_the_windows_version_rejects_is_reported_and_skipped() {
    let switch = "Name,SwitchType,NetAdapterInterfaceDescription\nS,External,Microsoft Network Adapter Multiplexor Driver";
    let adapter = "Name,IsManagementOs,SwitchName\nHost,True,S";
    let mut plan =
        Plan::of(&read(&[("nodes", NODES), ("team", TEAM), ("switch", switch), ("adapter", adapter)]));
    let version = plan.entries.iter().position(|it| it.label == "Version").unwrap();
    plan.correct(version, &plan.entries[version].choices.last().cloned().unwrap()).unwrap();
    let mut building = plan.begin();
    assert_eq!(building.finish().unwrap().world().cluster_networks().count(), 1);
    has(&building.refused().concat(), &["LBFO", "separate cable"]);
}

#[test]
fn a_cluster_network_may_be_named_like_an_assumed_switch() {
    let mut lab = lab(&format!("{S2D}; (Get-ClusterNetwork SMB1).Name = 'Switch A'"));
    check_copy(&mut lab, "Get-NetAdapter | ft Name, Status");
}

#[test]
fn virtual_adapters_without_their_switch_are_not_mistaken_for_separate_cables() {
    let adapters = "Name,IsManagementOs,SwitchName\nSMB1,True,S\nSMB2,True,S";
    let plan = Plan::of(&read(&[("nodes", NODES), ("adapters", adapters)]));
    has(&plan.left_out.concat(), &["may share their ports"]);
}

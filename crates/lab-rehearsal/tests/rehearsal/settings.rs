//! What changes a drain, move or failover either comes back from the collector's file, or is named as left out.

use lab_cluster::settings::table;
use lab_cluster::{Order, Property, Setting};
use lab_kernel::SimDuration;
use lab_rehearsal::plan::Plan;
use lab_session::Session;
use lab_shell::{Item, Shell};
use lab_units::VmId;
use lab_world::Command;

use crate::round_trip::{collected, imported};
use crate::support::{lab_after, read};

const STATE: &str = "Get-ClusterNode | ft Name, State, BuildNumber; (Get-Cluster).ClusterFunctionalLevel
    Get-ClusterGroup | sort Name | ft Name, OwnerNode, State, PreferredSite";
const NETWORKS: &str = "(Get-ClusterResourceType 'Virtual Machine' | Get-ClusterParameter MigrationNetworkOrder).Value -split ';' |
    % { (Get-ClusterNetwork | ? Id -eq $_).Name }";
const OTHER_SWITCH: &str = "datacenter -Era 2019 -Nodes 3 -VMs 2
    Rename-VMSwitch 'Public Virtual Network' -NewName Other -ComputerName N3";

/// A preset with changes, and what must print the same in its copy.
const LABS: [(&str, &str); 5] = [
    (
        "datacenter -Era 2019 -Nodes 3 -VMs 3; Set-LabMigrationNetwork Management,Heartbeat
        New-ClusterGroupSet -Name App -Group VM1; New-ClusterGroupSet -Name Data -Group VM2,VM3
        Set-ClusterGroupSet Data -StartupSetting Online -StartupCount 1 -StartupDelay 0 -IsGlobal $true
        Add-ClusterGroupSetDependency App -Provider Data
        New-ClusterFaultDomain -Name North -Type Site; Set-ClusterFaultDomain -Name N1 -Parent North
        (Get-ClusterGroup VM1).PreferredSite = 'North'
        Set-ClusterOwnerNode -Group VM2 -Owners N3; (Get-ClusterGroup VM2).AutoFailbackType = 1
        Get-ClusterSharedVolume | select -First 1 | Set-ClusterOwnerNode -Owners N1,N2",
        "Get-ClusterGroupSet | fl; Get-ClusterSharedVolume | Get-ClusterOwnerNode | ft",
    ),
    (OTHER_SWITCH, "try { Move-ClusterVirtualMachineRole VM2 -Node N3 -ErrorAction Stop } catch { $_.Exception.Message }"),
    (
        "s2d -Era 2019; Suspend-ClusterNode N2 -Drain -Wait; Update-LabHost N2 2022; Wait-Lab 5m; Resume-ClusterNode N2",
        "",
    ),
    (
        "cluster -Nodes 2 -Witness None -Era 2016; Set-VMHost -ComputerName N1 -MaximumVirtualMachineMigrations 5
        'N1','N2' | % { Suspend-ClusterNode $_ -Drain -Wait; Update-LabHost $_ 2019; Wait-Lab 5m; Resume-ClusterNode $_ }",
        "(Get-VMHost N1,N2).MaximumVirtualMachineMigrations",
    ),
    ("s2d; Set-LabMigrationNetwork Management; Move-ClusterVirtualMachineRole WEB1 -Node N1
        Get-VMSwitch -ComputerName N3 | Rename-VMSwitch -NewName Other", "(Get-VMSwitch -ComputerName N1,N3).Name"),
];

pub(crate) fn said(lab: &mut Session, script: &str) -> Vec<String> {
    let items = Shell::new().run(script, lab).items;
    let lines = items.iter().flat_map(Item::lines).collect();
    assert!(!items.iter().any(|it| matches!(it, Item::Error(_))), "{script}: {lines:#?}");
    lines
}

fn lab_of(preset: &str) -> Session {
    let mut lab = lab_after("");
    said(&mut lab, &format!("Use-LabPreset {preset}; Wait-Lab 1m"));
    lab
}

#[test]
fn changed_labs_survive_export_and_import() {
    for (preset, look) in LABS {
        let (mut lab, look) = (lab_of(preset), format!("{look}\n{STATE}\n{NETWORKS}"));
        assert_eq!(said(&mut imported(&mut lab), &look), said(&mut lab, &look), "{preset}");
    }
}

#[test]
fn every_property_and_role_setting_survives_export_and_import() {
    let mut lab = lab_of("datacenter -Nodes 2 -VMs 2 -Era 2025");
    let group = |lab: &Session| lab.world().vms[VmId(0)].group.unwrap();
    let values = |lab: &Session| {
        let database = lab.world().database().unwrap();
        (database.properties, database.groups[&group(lab)].policy.clone())
    };
    let other =
        |old: u32, (low, high): (u32, u32)| if old > low { old.min(high).min(9_000) - 1 } else { old + 1 };
    let old = values(&lab);
    let properties = Property::ALL.map(|it| Order::SetProperty(it, other(old.0.get(it), it.bounds())));
    let settings = Setting::ALL.map(|it| Order::SetGroup(group(&lab), it, other(old.1.get(it), it.bounds())));
    for order in properties.into_iter().chain(settings) {
        lab.submit(Command::Cluster(order)).unwrap();
        lab.advance_by(SimDuration::from_secs(2));
    }
    assert_eq!(values(&imported(&mut lab)), values(&lab));
}

/// From a collector that did not ask for MaximumParallelMigrations.
fn small_plan(role_type: &str) -> Plan {
    let file = r#"{"Nodes": [{"Name": "G1", "State": "Up", "BuildNumber": 20348}],
        "Hosts": [{"Name": "G1", "MemoryCapacity": 2147483648, "MaximumVirtualMachineMigrations": 4}],
        "Groups": [{"Name": "APP1", "GroupType": "?", "OwnerNode": "G1", "State": "Online"}]}"#;
    Plan::of(&read(&[("old.json", file.replace('?', role_type))]))
}

#[test]
fn a_placeholder_vm_is_sized_to_fit_a_small_node() {
    let mut lab = small_plan("GenericService").begin().finish().unwrap();
    let look = "\"$((Get-ClusterGroup APP1).State) $((Get-Cluster).MaximumParallelMigrations)\"";
    assert_eq!(said(&mut lab, look), ["Online 4"]);
}

#[test]
fn building_the_lab_reports_a_vm_that_does_not_fit() {
    let mut building = small_plan("VirtualMachine").begin();
    building.finish().unwrap();
    assert!(building.refused().concat().contains("check memory and rules: APP1."));
}

#[test]
fn the_plan_and_the_guide_name_what_is_not_imported() {
    let page = expect_test::expect_file!["../../../../docs/reference/not-imported.md"];
    let text = page.data();
    let (introduction, _) = text.split_once("\n* ").expect("the list follows an introduction");
    let notes = small_plan("VirtualMachine").left_out;
    let notes = &notes[notes.iter().position(|it| it.starts_with("Not imported")).unwrap()..];
    page.assert_eq(&format!("{introduction}\n* {}\n", notes.join("\n* ")));
    let built = [table::SMB_LIMIT_SET.name, table::SMB_LIMIT_FACTOR.name, table::PROCESSOR_COUNT.name];
    for row in table::STORED
        .iter()
        .filter(|it| it.effect == lab_cluster::settings::Effect::Simulated && !built.contains(&it.name))
    {
        assert!(notes.concat().to_lowercase().contains(&row.name.to_lowercase()), "{}", row.name);
    }
}

#[test]
fn a_host_whose_node_is_down_is_read_and_its_mismatched_switch_is_reported() {
    let findings = collected(&mut lab_of(&format!("{OTHER_SWITCH}; Stop-ClusterNode N3")));
    assert_eq!(findings.inventory.unread, [""; 0]);
    assert!(findings.wrong_now().iter().any(|it| it.sentence.contains("Virtual Network is missing on N3,")));
}

#[test]
fn a_guest_without_hyper_v_is_no_vm_host() {
    let look = "try { Get-VMHost G1 -ErrorAction Stop } catch { 'refused' }";
    assert_eq!(said(&mut lab_of("guest-cluster -Era 2012R2"), look), ["refused"]);
}

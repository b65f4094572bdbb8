use lab_cluster::Order;
use lab_kernel::SimDuration;
use lab_units::{ArrayId, ClusterId, HostId, LunId, NetworkId, NicId, VmId};

use super::*;
use crate::state::route::Route;

/// The labels of the repairs, or of all other actions.
fn labels(lab: &Lab, object: ObjectRef, are_repairs: bool) -> Vec<String> {
    let all = states(lab, object).into_iter().map(|offer| offer.action);
    all.filter(|action| (action.group == Group::Repair) == are_repairs).map(|action| action.label).collect()
}

fn lab_after(script: &str) -> Lab {
    let mut lab = Lab::open(&Route::Build).expect("a lab opens");
    assert_eq!(lab_shell::Shell::new().run(script, &mut lab.session).error.map(|it| it.message), None);
    lab
}

fn press(lab: &mut Lab, object: ObjectRef, label: &str) {
    let all = states(lab, object);
    let found = all.into_iter().find(|offer| offer.action.label == label);
    let offer = found.unwrap_or_else(|| panic!("no {label}"));
    lab.submit(offer.action.command).unwrap_or_else(|reason| panic!("{label}: {reason:?}"));
}

#[test]
fn pressing_an_action_does_not_move_the_other_buttons() {
    let (host, vm) = (ObjectRef::Host(HostId(0)), ObjectRef::Vm(VmId(0)));
    // Object, button pressed, and the one label that changes: before and after.
    let presses = [
        (host, "Cut power to HV1", "Shut down HV1", "Shut down HV1"),
        (host, "Shut down HV1", "Shut down HV1", "Shut down HV1"),
        (host, "Unplug Heartbeat of HV1", "Unplug Heartbeat of HV1", "Unplug Heartbeat of HV1"),
        (vm, "Move SQL1 to HV2, live", "Save SQL1", "Cancel the migration"),
    ];
    for (object, label, changes, becomes) in presses {
        let mut lab = Lab::open(&Route::Break).expect("a lab opens");
        let before = labels(&lab, object, false);
        let place = before.iter().position(|other| other == changes).unwrap_or_else(|| panic!("{before:?}"));
        press(&mut lab, object, label);
        // At once, and when it is under way.
        for seconds in [0, 5] {
            lab.session.advance_by(SimDuration::from_secs(seconds));
            let mut after = labels(&lab, object, false);
            let there = after[place].clone();
            assert!(there == changes || there == becomes, "{label}: {there}");
            assert!(seconds == 0 || there == becomes, "{label}: {there}");
            after[place] = changes.to_owned();
            assert_eq!(after[..before.len()], before[..], "{label}, {seconds} s later");
        }
    }
}

#[test]
fn command_issued_while_paused_waits_until_time_runs() {
    let mut lab = Lab::open(&Route::Free).expect("a lab opens");
    assert_eq!(lab.waiting(), []);
    press(&mut lab, ObjectRef::Vm(VmId(0)), "Move SQL1 to HV2, live");
    press(&mut lab, ObjectRef::Host(HostId(1)), "Shut down HV2");
    assert_eq!(lab.waiting(), [ObjectRef::Host(HostId(1)), ObjectRef::Vm(VmId(0))]);
    assert!(
        lab.session.undo().is_some() && lab.waiting() == [ObjectRef::Vm(VmId(0))],
        "undo takes the order back, nothing else"
    );
    lab.is_running = true;
    assert_eq!(lab.waiting(), [], "time runs");
    lab.session.advance_by(SimDuration::from_secs(1));
    lab.is_running = false;
    assert_eq!(lab.waiting(), [], "it is under way");
    lab.submit(Command::SetDvd { vm: VmId(0), attached: true }).expect("it has a drive");
    assert_eq!(lab.waiting(), [], "that is done at once");
}

#[test]
fn pending_volume_command_is_shown_on_its_disk() {
    let mut lab = Lab::open(&Route::Free).expect("a lab opens");
    let (csv, volume) = lab.session.world().csvs.iter().next().expect("it has a volume");
    let (lun, to) = (volume.lun, HostId(1));
    lab.submit(Command::MoveCsv { csv, to }).expect("both nodes are up");
    assert_eq!(lab.waiting(), [ObjectRef::Lun(lun)]);
}

#[test]
fn disk_buttons_name_the_role_that_they_also_affect() {
    let lab = lab_after(
        "Use-LabPreset two-node-csv -Era 2008R2
        New-LabLun ARRAY1 -Name Boot -Size 50GB -Thin; Grant-LabLun Boot -To HV1, HV2
        $target = 'iqn.2009-10.lab.wolfpack:array1-boot'; New-LabIscsiTarget ARRAY1 -Lun Boot -AllowMultipleConnections
        'HV1', 'HV2' | % { Connect-IscsiTarget $target -CimSession $_ }
        Enter-PSSession HV1; Set-Disk 3 -IsOffline $false; Initialize-Disk 3; Set-Disk 3 -IsOffline $true
        Add-ClusterDisk Boot; Wait-Lab 5s; Stop-ClusterResource 'Cluster Disk 3'; Stop-VM SQL1
        Add-VMHardDiskDrive SQL1 -DiskNumber 3; Update-ClusterVirtualMachineConfiguration SQL1
        Start-ClusterGroup SQL1; Wait-Lab 1m",
    );
    let lun = lab.session.world().luns.ids().last().expect("it was made");
    assert_eq!(lab_view::storage::lun_purpose(lab.session.world(), lun).words(), "disk of a VM's role");
    let offered = labels(&lab, ObjectRef::Lun(lun), false);
    assert_eq!(offered[..2], ["Move it and SQL1 to HV2", "Take it and SQL1 offline"]);
}

#[test]
fn storage_cable_repair_is_offered_only_on_the_storage_adapter() {
    let lab = lab_after("Use-LabPreset two-node-csv -Era 2022; Invoke-LabFault StoragePathLost -Target HV1");
    let (public, iscsi) = (ObjectRef::Cable(NicId(0)), ObjectRef::Cable(NicId(1)));
    assert_eq!(labels(&lab, iscsi, true), ["Plug in the storage cable of HV1"]);
    assert!(labels(&lab, public, true).is_empty());
}

#[test]
fn every_disconnected_component_can_be_restored_from_itself_or_its_cluster() {
    let disk = "Use-LabPreset two-node-csv -Era 2022";
    let share = "Use-LabPreset cluster -Nodes 2 -Witness FileShare -Era 2022";
    for (script, object, pull, put_back) in [
        (disk, ObjectRef::Cable(NicId(0)), "Unplug Public of HV1", "Plug in Public of HV1"),
        (disk, ObjectRef::Switch(NicId(0)), "Unplug Public of HV1", "Plug in Public of HV1"),
        (
            disk,
            ObjectRef::StorageCable(HostId(1)),
            "Pull the storage cable of HV2",
            "Plug in the storage cable of HV2",
        ),
        (disk, ObjectRef::Network(NetworkId(0)), "Cut Public", "Mend Public"),
        (disk, ObjectRef::Array(ArrayId(0)), "Switch the array off", "Switch ARRAY1 on"),
        (disk, ObjectRef::Lun(LunId(0)), "Lose the witness", "Bring the witness back"),
        (disk, ObjectRef::Lun(LunId(1)), "Pull Volume1 from its hosts", "Give Volume1 back to its hosts"),
        (share, ObjectRef::Witness(ClusterId::FIRST), "Lose the witness", "Bring the witness back"),
    ] {
        let mut lab = lab_after(script);
        for (label, repairs) in [(pull, vec![put_back]), (put_back, vec![]), (pull, vec![put_back])] {
            let action = toggle(lab.session.world(), object).expect("it can be pulled");
            assert_eq!((action.label.as_str(), action.breaks), (label, label == pull));
            lab.submit(action.command).unwrap_or_else(|reason| panic!("{label}: {reason:?}"));
            assert_eq!(labels(&lab, object, true), repairs);
            assert_eq!(labels(&lab, ObjectRef::FIRST_CLUSTER, true), repairs);
        }
    }
}

#[test]
fn a_disconnected_vm_offers_to_repair_only_its_own_network() {
    let lab = lab_after(
        "Use-LabPreset two-node-csv -Era 2008R2; 'Public', 'Heartbeat' | % { Invoke-LabFault NetworkDown $_ }",
    );
    assert_eq!(labels(&lab, ObjectRef::Vm(lab_units::VmId(0)), true), ["Bring Public back"]);
}

#[test]
fn a_host_offers_the_repairs_of_its_own_cables_only() {
    let mut lab = Lab::open(&Route::Free).expect("a lab opens");
    let (first, second) = (ObjectRef::Host(HostId(0)), ObjectRef::Host(HostId(1)));
    press(&mut lab, first, "Unplug Heartbeat of HV1");
    press(&mut lab, first, "Cut power to HV1");
    assert_eq!(labels(&lab, first, true), ["Plug in Heartbeat of HV1", "Switch HV1 on"]);
    assert_eq!(labels(&lab, second, true), [""; 0]);
}

#[test]
fn guest_cluster_releases_its_quarantined_host_through_the_host_cluster() {
    let lab = lab_after(
        "Use-LabPreset guest-cluster -Era 2016 -Seed 1; (Get-Cluster).QuarantineThreshold = 1; \
         Invoke-LabFault ClusterServiceKilled N2; Wait-Lab 25s",
    );
    let world = lab.session.world();
    let guests = world.clusters.ids().find(|id| world.is_guest_cluster(*id)).expect("it has one");
    let offered = actions(world, ObjectRef::Cluster(guests));
    let release = offered.iter().find(|it| it.label == "Release N2 from quarantine").expect("G2 is on N2");
    assert!(matches!(release.command, Command::Cluster(Order::ClearQuarantine(_))), "{release:?}");
}

#[test]
fn repairing_a_disconnected_volume_restarts_its_vms() {
    let mut lab = Lab::open(&Route::Free).expect("a lab opens");
    let volume = ObjectRef::Lun(LunId(1));
    for label in ["Pull Volume1 from its hosts", "Give Volume1 back to its hosts", "Bring Volume1 online"] {
        press(&mut lab, volume, label);
        lab.session.advance_by(SimDuration::from_secs(90));
    }
    assert!(lab.session.world().vm_instance(VmId(0)).is_some_and(|(_, state)| state.runs()));
    assert_eq!(labels(&lab, ObjectRef::FIRST_CLUSTER, true), [""; 0]);
}

#[test]
fn a_healthy_lab_has_nothing_to_repair() {
    for route in [Route::Free, Route::Guests, Route::Designs, Route::Cloud, Route::Spaces] {
        let lab = Lab::open(&route).expect("a lab opens");
        let world = lab.session.world();
        let objects = world.clusters.ids().map(ObjectRef::Cluster).chain(world.vms.ids().map(ObjectRef::Vm));
        for object in objects {
            assert_eq!(labels(&lab, object, true), [""; 0], "{route:?}: {object:?}");
        }
    }
}

#[test]
fn adding_an_adapter_to_a_team_is_offered_on_both_objects() {
    let mut lab = lab_after(
        "Use-LabPreset s2d -Nodes 2; Get-VMSwitch -ComputerName N1 | Remove-VMSwitchTeamMember -NetAdapterName NIC2",
    );
    let offer = |lab: &Lab, object| {
        let mut all = setup::set_up(lab, object).shown.into_iter().map(|state| state.action);
        all.find(|action| action.label.starts_with("Add"))
    };
    let (team, free) = (ObjectRef::Switch(NicId(0)), ObjectRef::Cable(NicId(1)));
    assert_eq!(offer(&lab, team), offer(&lab, free));
    let action = offer(&lab, free).expect("it is offered");
    assert_eq!(action.label, "Add NIC2 of N1 to the team Public Virtual Network");
    lab.submit(action.command).expect("it is admitted");
    assert!(lab.session.world().team_with(NicId(1)).is_some());
    assert_eq!((offer(&lab, team), offer(&lab, free)), (None, None));
}

#[test]
fn objects_that_depend_on_a_disk_offer_its_repair() {
    let (vm, guests) = (ObjectRef::Vm(VmId(0)), ObjectRef::Cluster(ClusterId(1)));
    for (script, object, first) in [
        ("two-node-csv -Era 2008R2; Invoke-LabFault ArrayDown ARRAY1", vm, "Switch ARRAY1 on"),
        ("two-node-csv -Era 2008R2; Stop-ClusterResource 'Cluster Disk 2'", vm, "Bring Volume1 online"),
        (
            "two-node-csv -Era 2008R2; Stop-ClusterResource 'Cluster Disk 1'",
            ObjectRef::FIRST_CLUSTER,
            "Bring the witness online",
        ),
        (
            "guest-cluster -Era 2012R2; Invoke-LabFault ArrayDown ARRAY1; Wait-Lab 2m; Clear-LabFault",
            guests,
            "Bring Volume1 online",
        ),
    ] {
        let offered = labels(&lab_after(&format!("Use-LabPreset {script}; Wait-Lab 1m")), object, true);
        assert_eq!(offered.first().map(String::as_str), Some(first), "{script}");
    }
}

#[test]
fn in_a_lesson_the_disk_repair_offered_on_a_vm_is_collapsed() {
    let lab = lab_after("Use-LabPreset two-node-csv -Era 2008R2; Revoke-LabLun Volume1 -From HV2");
    for is_lesson in [false, true] {
        let first = list_actions(lab.session.world(), ObjectRef::Vm(VmId(0)), is_lesson).remove(0);
        assert_eq!((first.label.as_str(), first.is_folded), ("Give Volume1 back to HV2", is_lesson));
    }
}

#[test]
fn a_checkpoint_on_lost_storage_is_refused_with_the_reason() {
    let lab =
        lab_after("Use-LabPreset two-node-csv -Era 2022; Invoke-LabFault ArrayDown ARRAY1; Wait-Lab 5m");
    let offer = setup::more_actions(lab.session.world(), ObjectRef::Vm(VmId(0)))
        .into_iter()
        .find(|it| it.label == "Take a checkpoint");
    assert_eq!(
        offer.and_then(|it| ActionState::of(&lab, None, it).refused).map(|it| it.code()),
        Some("StorageLost")
    );
}

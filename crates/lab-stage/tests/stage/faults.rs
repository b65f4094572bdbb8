//! Whoever injects a fault sees it in the picture and in the tree.

use lab_explain::Summary;
use lab_session::Session;
use lab_stage::build::{Focus, scene};
use lab_stage::scene::{FlowKind, Ping, Scene};
use lab_units::{HostId, LunId, VmId};
use lab_view::availability::Ledger;
use lab_view::mark::{HANDED_OVER, Mark, object_mark};
use lab_view::object::ObjectRef;
use lab_world::fault::{self, FaultTargetKind};

use crate::consistency::check_marks;
use crate::situations::{play, run};

const TWO_NODES: &str =
    "Use-LabPreset two-node-csv -Era 2022 -Seed 1; New-LabLun ARRAY1 Thin 1TB -Thin; Wait-Lab 40s";
const GUESTS: &str = "Use-LabPreset guest-cluster -Era 2012R2 -Seed 1; Wait-Lab 40s";
const SITES: &str = "Use-LabPreset two-sites -Replication Synchronous -Seed 1";
const POOL: &str = "Use-LabPreset s2d -Seed 1; New-ClusterFaultDomain -Name R1 -Type Rack
    Set-ClusterFaultDomain N1 -Parent R1; Wait-Lab 40s";

fn default_scene(session: &Session) -> Scene {
    scene(session, &mut Ledger::default(), &Focus::default())
}

fn scene_after(session: &Session, script: &str) -> Scene {
    let mut session = session.clone();
    run(&mut session, script);
    let scene = default_scene(&session);
    check_marks(&scene, &session, script);
    scene
}

#[test]
fn every_fault_changes_the_picture_at_once() {
    let [two_nodes, pool, guests, sites] = [TWO_NODES, POOL, GUESTS, SITES].map(play);
    let share = play(&format!(r"{TWO_NODES}; Set-ClusterQuorum -FileShareWitness \\FS1\Witness"));
    let is_unseen = |kind: &&fault::Kind| {
        let (lab, target) = match kind.strikes {
            FaultTargetKind::Witness => (&two_nodes, ""),
            FaultTargetKind::Array => (&two_nodes, "ARRAY1"),
            FaultTargetKind::Host if kind.name == "RackPowerLost" => (&pool, "N1"),
            FaultTargetKind::Host => (&two_nodes, "HV1"),
            FaultTargetKind::Vm if kind.name == "ServiceCrash" => (&guests, "G2"),
            FaultTargetKind::Vm => (&two_nodes, "SQL1"),
            FaultTargetKind::Network => (&two_nodes, "Public"),
            FaultTargetKind::Nic => (&two_nodes, "HV1/Public"),
            FaultTargetKind::Cluster if kind.name == fault::WITNESS_ACCESS_DENIED => (&share, "CLUSTER1"),
            FaultTargetKind::Cluster => (&pool, "(Get-Cluster).Name"),
            FaultTargetKind::Site => (&sites, "Main"),
            FaultTargetKind::SiteLink => (&sites, ""),
            FaultTargetKind::Drive => (&pool, "(Get-PhysicalDisk)[0].SerialNumber"),
        };
        scene_after(lab, &format!("Invoke-LabFault {} {target}; Wait-Lab 90s", kind.name));
        scene_after(lab, &format!("Invoke-LabFault {} {target}; Wait-Lab 1s", kind.name))
            == scene_after(lab, "Wait-Lab 1s")
    };
    let unseen: Vec<&str> = fault::ALL.iter().filter(is_unseen).map(|kind| kind.name).collect();
    assert_eq!(unseen, [""; 0]);
}

#[test]
fn faulty_component_is_labelled_before_it_causes_an_outage() {
    let lab = play(TWO_NODES);
    let scene = scene_after(
        &lab,
        "Invoke-LabFault BackupRunning SQL1; Invoke-LabFault DirectoryDown (Get-Cluster).Name",
    );
    let vm = &scene.groups[0].hosts[0].vms[0].label;
    assert_eq!((vm.name.as_str(), vm.mark, vm.note.as_str()), ("SQL1", Mark::Warn, "held by backup"));
    let boundary = scene.groups[0].boundary.as_ref().expect("the hosts are a cluster");
    assert_eq!((boundary.label.mark, boundary.verdict.as_str()), (Mark::Warn, "no domain controller"));

    let scene =
        scene_after(&lab, "Invoke-LabFault DirectoryDown CLUSTER1; Stop-LabHost HV2 -TurnOff; Wait-Lab 6m");
    assert_eq!(scene.groups[0].boundary.as_ref().map(|it| it.verdict.as_str()), Some("no domain controller"));

    let scene = scene_after(&play("Use-LabPreset cloud -Seed 1"), "Set-LabCloudAgent HV17 -State Hung");
    let remarks = scene.groups.iter().flat_map(|group| &group.hosts).flat_map(|host| {
        host.remarks.iter().map(|remark| format!("{}, {}: {}", host.label.name, remark.who, remark.what))
    });
    assert_eq!(remarks.collect::<Vec<_>>(), ["HV17, Agent: hangs"]);
}

#[test]
fn tree_and_picture_label_the_same_faults() {
    let (vm, cluster) = (ObjectRef::Vm(VmId(0)), ObjectRef::FIRST_CLUSTER);
    for (script, object, expected) in [
        ("Invoke-LabFault BackupRunning SQL1", vm, (Mark::Warn, "held by backup")),
        ("Invoke-LabFault ResourceDeadlock SQL1", vm, (Mark::Warn, "resource deadlock")),
        ("Invoke-LabFault VmStuck SQL1", vm, (Mark::Warn, "worker hangs")),
        ("Invoke-LabFault GuestHung SQL1", vm, (Mark::Bad, "hung")),
        ("Invoke-LabFault GuestHung SQL1; Wait-Lab 10m", vm, (Mark::Ok, "running")),
        ("Invoke-LabFault NodeHung HV1", ObjectRef::Host(HostId(0)), (Mark::Bad, "hangs")),
        ("Invoke-LabFault DirectoryDown CLUSTER1", cluster, (Mark::Warn, "no domain controller")),
        (
            "Invoke-LabFault WitnessLost; Wait-Lab 1m; Clear-LabFault WitnessLost",
            ObjectRef::Lun(LunId(0)),
            (Mark::Warn, "not held"),
        ),
    ] {
        let mut lab = play(TWO_NODES);
        run(&mut lab, &format!("$LabWaitPreference = 'None'; {script}"));
        assert_eq!(object_mark(&lab, object), Some(expected), "{script}");
    }
    let lab = play("Use-LabPreset cloud -Seed 1; Set-LabCloudAgent HV17 -State Hung");
    let (host, _) = lab.world().hosts.iter().find(|(_, it)| it.name.is("HV17")).expect("the cloud has it");
    assert_eq!(object_mark(&lab, ObjectRef::Host(host)), Some((Mark::Bad, "agent hangs")));
}

#[test]
fn lessons_hide_the_labels_of_latent_faults() {
    let mut lab = play(TWO_NODES);
    run(&mut lab, "Invoke-LabFault BackupRunning SQL1; Invoke-LabFault DirectoryDown (Get-Cluster).Name");
    assert_eq!(default_scene(&lab.frozen()).groups, default_scene(&play(TWO_NODES).frozen()).groups);
    for object in [ObjectRef::Vm(VmId(0)), ObjectRef::FIRST_CLUSTER] {
        assert_eq!(object_mark(&lab.frozen(), object).map(|it| it.0), Some(Mark::Ok));
    }
}

#[test]
fn no_memory_flows_during_migration_setup() {
    let scene =
        scene_after(&play(TWO_NODES), "Move-ClusterVirtualMachineRole SQL1 -Node HV2 -Wait 0; Wait-Lab 2s");
    let flow = scene.flows.iter().find(|flow| flow.kind == FlowKind::Memory).expect("it has begun");
    assert_eq!((flow.caption.as_str(), flow.mark), ("Live migration of SQL1: setting up", Mark::Off));
}

#[test]
fn a_volume_that_is_moved_does_not_look_failed() {
    for (preset, lun) in [(TWO_NODES, LunId(1)), (POOL, LunId(0))] {
        let mut lab = play(preset);
        run(&mut lab, "$LabWaitPreference = 'None'; Get-ClusterSharedVolume | Move-ClusterSharedVolume");
        let mut seen = Vec::new();
        for _ in 0..3_000 {
            lab.advance_by(lab_kernel::SimDuration::from_millis(1));
            let mark = object_mark(&lab, ObjectRef::Lun(lun)).expect("it exists");
            if seen.last() != Some(&mark) {
                seen.push(mark);
                check_marks(&default_scene(&lab), &lab, preset);
                let row = Summary::latest(&lab, &mut Ledger::default(), true, |_, _| String::new());
                assert_eq!(
                    row.detail.contains("moving to another coordinator"),
                    mark == HANDED_OVER,
                    "{}",
                    row.detail
                );
            }
        }
        assert!(seen.contains(&HANDED_OVER) && seen.iter().all(|it| it.0 != Mark::Bad), "{seen:?}");
    }
}

#[test]
fn a_last_node_without_storage_is_shown_without_the_witness_vote() {
    let lab =
        play(&format!("{TWO_NODES}; Disable-LabNic HV1 iSCSI; Wait-Lab 30s; Stop-LabHost HV2 -TurnOff"));
    let scene = scene_after(&lab, "Wait-Lab 18s");
    let boundary = scene.groups[0].boundary.as_ref().expect("the hosts are a cluster");
    assert_eq!((boundary.short_note.as_str(), boundary.verdict.as_str()), ("1 of 3", "not noticed yet"));
    assert!(scene.users[0].pings.iter().all(|it| *it == Ping::Slow), "{:?}", scene.users[0].pings);
}

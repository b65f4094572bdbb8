//! Tests actions without a browser: setting up a VM with a pass-through disk, and the fixes for refusals.

use lab_kernel::SimDuration;
use lab_session::{Session, Start};
use lab_units::{HostId, LunId, VmId, WindowsVersion};
use lab_world::preset::{Preset, WitnessKind};
use lab_world::state::InstanceState;
use lab_world::{Command, Refusal};

use super::building::{play, run};
use crate::state::actions;
use crate::state::actions::fix::{Fix, fix};
use crate::state::actions::setup::more_actions;
use crate::state::object::ObjectRef;

fn two_nodes() -> Session {
    Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2008R2), seed: 3 })
}

/// Does what a button of this name does.
fn press(session: &mut Session, object: ObjectRef, label: &str) {
    let all =
        || more_actions(session.world(), object).into_iter().chain(actions::actions(session.world(), object));
    let names: Vec<String> = all().map(|action| action.label).collect();
    let found =
        all().find(|action| action.label == label).unwrap_or_else(|| panic!("no {label} in {names:?}"));
    session.submit(found.command).unwrap_or_else(|refusal| panic!("{label}: {refusal} {}", refusal.remedy()));
    session.advance_by(SimDuration::from_secs(20));
}

#[test]
fn s3_53_pass_through_vm_can_be_set_up_with_the_pages_actions() {
    let mut session = two_nodes();
    let (host1, host2, lun) =
        (ObjectRef::Host(HostId(0)), ObjectRef::Host(HostId(1)), ObjectRef::Lun(LunId(2)));
    // 1, 2: provision, map, connect, look for new disks on every node.
    let script = "New-LabLun (Get-LabArray).Name VDI-C 2047GB -Thin -Alua | Grant-LabLun -To HV1, HV2
        New-LabIscsiTarget (Get-LabArray).Name -Lun VDI-C -AllowMultipleConnections
        Invoke-Command HV1, HV2 { Get-IscsiTarget | ? IsConnected -eq $false | Connect-IscsiTarget -IsPersistent $true }";
    run(&mut session, script);
    press(&mut session, host1, "Look for new disks on HV1");
    press(&mut session, host2, "Look for new disks on HV2");
    // 3, 4: into the cluster, named, offline.
    press(&mut session, lun, "Add it to the cluster");
    play(&mut session, "rename", Some(lun), &[("name", "VDI C")]);
    press(&mut session, lun, "Take it offline");
    // 5, 6: create a VM with no virtual disk, and attach the pass-through disk.
    let machine = [("name", "VDI1"), ("vhd", "false"), ("role", "true"), ("start", "false")];
    play(&mut session, "vm", Some(host1), &machine);
    let id =
        session.world().vms.iter().find(|(_, vm)| vm.name.is("VDI1")).map(|(id, _)| id).expect("it was made");
    let vm = ObjectRef::Vm(id);
    session.submit(Command::AddPassThrough { vm: id, disk: 3, ide: true }).expect("the disk is offline");
    press(&mut session, vm, "Refresh the configuration of VDI1");
    // 7, 8: install from the host's drive, shut down.
    press(&mut session, vm, "Insert the installation DVD into VDI1");
    press(&mut session, vm, "Start VDI1");
    press(&mut session, vm, "Install a system from the DVD, quick format");
    session.advance_by(SimDuration::from_secs(1_200));
    press(&mut session, vm, "Shut down Windows in VDI1");
    session.advance_by(SimDuration::from_secs(60));
    // 9, 10: the volumes, on every node and in the cluster.
    press(&mut session, host1, "Look for new disks on HV1");
    press(&mut session, host2, "Look for new disks on HV2");
    press(&mut session, lun, "Refresh its volumes");
    // 11 to 13: the network, no medium, a last refresh.
    play(&mut session, "migration", None, &[("networks", "2")]);
    press(&mut session, vm, "Remove the DVD of VDI1");
    press(&mut session, vm, "Refresh the configuration of VDI1");
    // 14: start and move.
    press(&mut session, vm, "Start VDI1");
    press(&mut session, vm, "Move VDI1 to HV2, live");
    session.advance_by(SimDuration::from_secs(60));
    assert_eq!(session.world().vm_instance(id), Some((HostId(1), InstanceState::Running)));
}

#[test]
fn refused_action_offers_a_fix() {
    let session = two_nodes();
    let world = session.world();
    let lun = ObjectRef::Lun(LunId(1));
    let ask = |refusal: Refusal| match fix(world, &refusal, &Command::AddCsv(LunId(1)), Some(lun)) {
        Some(Fix::Wizard(ask)) => ask.name,
        Some(Fix::Do(label, _)) => panic!("a wizard was expected, not {label}"),
        None => "",
    };
    assert_eq!(ask(Refusal::CsvNotEnabled), "csv");
    assert_eq!(ask(Refusal::DiskNotShared("L".into())), "connect");
    assert_eq!(ask(Refusal::DiskNotFormatted("L".into())), "disk");
    assert_eq!(ask(Refusal::NoCluster), "cluster");
    assert_eq!(ask(Refusal::Gone), "");
    let dvd = fix(
        world,
        &Refusal::VmHasLocalMedia("SQL1".into()),
        &Command::AddVmRole(VmId(0)),
        Some(ObjectRef::Vm(VmId(0))),
    );
    assert!(
        matches!(dvd, Some(Fix::Do(_, command)) if *command == Command::SetDvd { vm: VmId(0), attached: false })
    );
}

#[test]
fn every_action_succeeds_or_is_refused_with_a_reason() {
    let session = two_nodes();
    let world = session.world();
    let hosts = world.hosts.ids().map(ObjectRef::Host);
    let luns = world.luns.ids().map(ObjectRef::Lun);
    let objects = hosts.chain(luns).chain([
        ObjectRef::FIRST_CLUSTER,
        ObjectRef::Vm(VmId(0)),
        ObjectRef::Array(lab_units::ArrayId(0)),
    ]);
    for object in objects {
        let all = more_actions(world, object);
        assert!(!all.is_empty(), "{object:?}");
        for action in all {
            let words = session.admit(&action.command).err().map(|refusal| refusal.remedy());
            assert_ne!(words, Some(""), "{}", action.label);
        }
    }
}

#[test]
fn cluster_can_be_upgraded_to_2025_with_the_pages_actions() {
    let mut session = Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2022), seed: 3 });
    for _ in 0..2 {
        play(&mut session, "upgrade", None, &[]);
        session.advance_by(SimDuration::from_secs(300));
    }
    press(&mut session, ObjectRef::FIRST_CLUSTER, "Raise the functional level");
    press(&mut session, ObjectRef::Vm(VmId(2)), "Update the configuration version");
    play(&mut session, "vm", None, &[]);
    assert_eq!(session.world().vms[VmId(2)].config.version, 12);
    assert!(session.world().vms[VmId(3)].config.is_generation_2);
}

#[test]
fn maintenance_wizards_submit_only_changed_settings() {
    let mut session = Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2022), seed: 3 });
    let vm = ObjectRef::Vm(VmId(0));
    let answers = [("priority", "1000"), ("owners", "hv2, HV1"), ("FailbackWindowStart", "22")];
    assert_eq!(play(&mut session, "role-settings", Some(vm), &answers).len(), 3);
    assert_eq!(play(&mut session, "role-settings", Some(vm), &[("FailbackWindowStart", "")]).len(), 1);
    assert_eq!(play(&mut session, "balancer", None, &[("level", "3")]).len(), 1);
    for label in ["Take a checkpoint", "Delete and merge Checkpoint1", "Move to the best node"] {
        press(&mut session, vm, label);
    }
}

#[test]
fn object_removed_by_undo_has_no_actions() {
    let mut session = super::building::empty();
    let script = "New-LabNetwork LAN -Subnet 10.0.1.0/24; New-LabHost HV1; Add-LabNic HV1 -Network LAN
        New-LabArray ARRAY1 -Kind iSCSI -Pool 4TB -Network LAN; New-LabLun ARRAY1 Quorum 1GB";
    run(&mut session, script);
    let world = session.world();
    let hosts = world.hosts.ids().map(ObjectRef::Host);
    let luns = world.luns.ids().map(ObjectRef::Lun);
    let built: Vec<ObjectRef> = hosts
        .chain(world.networks.ids().map(ObjectRef::Network))
        .chain(world.arrays.ids().map(ObjectRef::Array))
        .chain(luns)
        .chain(world.nics.ids().map(ObjectRef::Cable))
        .collect();
    assert!(built.len() >= 4 && built.iter().all(|object| object.is_in(session.world())), "{built:?}");
    while session.undo().is_some() {}
    for object in built.into_iter().chain([ObjectRef::FIRST_CLUSTER, ObjectRef::Vm(VmId(0))]) {
        assert_eq!(actions::actions(session.world(), object), [], "{object:?}");
        assert!(crate::features::details::model::details(&session, object).is_none(), "{object:?}");
    }
}

#[test]
fn the_fix_for_a_running_vm_shuts_it_down_and_does_not_save_it() {
    let vm = VmId(0);
    let shut_down = Command::Vm { vm, action: lab_world::command::VmAction::ShutDown };
    let refusal = Refusal::VmNotOff("SQL1".into());
    let found = fix(two_nodes().world(), &refusal, &shut_down, None);
    assert!(matches!(found, Some(Fix::Do(_, command)) if *command == shut_down));
}

#[test]
fn the_repair_offered_for_a_slow_drive_is_to_retire_it() {
    let mut session =
        crate::state::lab::Lab::open(&crate::state::route::Route::Spaces).expect("it is a lab").session;
    lab_shell::Shell::new().run("Invoke-LabFault DriveSlow WP0002", &mut session);
    let host = ObjectRef::Host(HostId(0));
    press(&mut session, host, "Retire the slow drive WP0002");
    assert!(actions::actions(session.world(), host).iter().all(|it| !it.label.contains("WP0002")));
}

#[test]
fn a_physical_switch_can_lose_power_and_a_virtual_adapter_has_no_cable() {
    let version = WindowsVersion::Ws2025;
    let preset = Preset::Spaces { nodes: 2, witness: WitnessKind::Cloud, version, is_bare: false };
    let session = Session::new(Start { preset, seed: 1 });
    let world = session.world();
    let (switch, _) = world.networks.iter().find(|(_, it)| it.name.is("Switch1")).expect("the lab has it");
    let switch = actions::toggle(world, ObjectRef::Network(switch)).expect("a switch can fail");
    assert_eq!(switch.label, "Cut power to Switch1");
    let (nic, _) = world.nics.iter().find(|(_, it)| it.name.is("vEthernet (SMB1)")).expect("N1 has one");
    assert_eq!(actions::actions(world, ObjectRef::Cable(nic))[0].label, "Disable vEthernet (SMB1) of N1");
    assert_eq!(actions::toggle(world, ObjectRef::Cable(nic)), None);
}

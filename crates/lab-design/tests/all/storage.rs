//! Each kind of storage gives a cluster that works.

use lab_cluster::MoveKind;
use lab_design::{Network, Settings, Storage};
use lab_session::Session;
use lab_units::{BitsPerSec, HostId, NetworkId, VmId};
use lab_world::Command;
use lab_world::command::ArrayKind;
use lab_world::preset::WitnessKind;
use lab_world::state::NetworkRole;

use crate::{build, design, last_migration, move_first_vm, submit_and_wait};

fn settings_with_storage(storage: Storage) -> Settings {
    Settings { storage, ..Settings::default() }
}

fn running_vms(lab: &Session) -> usize {
    lab.world().vms.ids().filter(|vm| lab.world().running_on(*vm).len() == 1).count()
}

#[test]
fn vms_migrate_and_fail_over_on_every_kind_of_storage() {
    let kinds = [Some(ArrayKind::FibreChannel), Some(ArrayKind::Iscsi), Some(ArrayKind::Smb), None];
    for (storage, kind) in Storage::ALL.into_iter().zip(kinds) {
        let mut lab = build(design(3, 6, settings_with_storage(storage)));
        let world = lab.world();
        assert_eq!(world.spaces().is_some(), kind.is_none(), "{storage:?}");
        assert!(kind.is_none_or(|kind| world.arrays.values().map(|it| it.kind).eq([kind])), "{storage:?}");
        move_first_vm(&mut lab, MoveKind::Live);
        assert_eq!(lab.world().network_name(last_migration(&lab).network).as_str(), "Cluster");
        submit_and_wait(&mut lab, Command::Restart(HostId(2)), 1_800);
        submit_and_wait(&mut lab, Command::CutPower(vec![HostId(1)]), 900);
        assert_eq!(running_vms(&lab), 6, "{storage:?}");
    }
}

#[test]
fn disk_witness_works_with_iscsi_and_smb_storage() {
    for storage in [Storage::Iscsi, Storage::SmbShare] {
        let mut design = design(2, 2, settings_with_storage(storage));
        design.witness = WitnessKind::Disk;
        for lost in [HostId(0), HostId(1)] {
            let mut lab = build(design.clone());
            submit_and_wait(&mut lab, Command::CutPower(vec![lost]), 900);
            assert_eq!(running_vms(&lab), 2, "{storage:?}");
        }
    }
}

#[test]
fn iscsi_gets_two_paths_as_fast_as_the_other_networks() {
    let mut lab = build(design(2, 2, settings_with_storage(Storage::Iscsi)));
    let added = lab.world().networks.values().skip(2).map(|it| (it.name.as_str(), it.bandwidth));
    assert_eq!(Vec::from_iter(added), [("iSCSI A", BitsPerSec::giga(25)), ("iSCSI B", BitsPerSec::giga(25))]);
    for (network, running) in [(NetworkId(2), 2), (NetworkId(3), 0)] {
        submit_and_wait(&mut lab, Command::CutNetwork { network, between: None }, 3_600);
        assert_eq!(running_vms(&lab), running);
    }
}

#[test]
fn iscsi_uses_the_storage_network_of_the_design() {
    let mut design = design(2, 1, settings_with_storage(Storage::Iscsi));
    for (name, subnet) in [("Backup", "10.0.3.0/24"), ("iSCSI", "10.0.4.0/24")] {
        let role = NetworkRole::None;
        design.networks.push(Network { name: name.into(), subnet: subnet.into(), role, bandwidth: None });
    }
    let lab = build(design);
    let portals = lab.world().arrays.values().flat_map(|it| it.portals());
    assert_eq!((lab.world().networks.len(), Vec::from_iter(portals)), (4, vec![NetworkId(3)]));
    assert_eq!(lab.world().running_on(VmId(0)), [HostId(0)]);
}

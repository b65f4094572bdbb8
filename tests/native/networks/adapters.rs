//! Facts: networks §2.

use lab_units::WindowsVersion::Ws2022;
use lab_units::{BitsPerSec, Bytes, HostId, NicId};
use lab_world::Command;
use lab_world::command::{ArrayKind, ArraySpec, GuestSan, LunSpec, TargetSpec};
use lab_world::converged::AdapterChange::{Frame, Mapping, PortVlans, Vlan};
use lab_world::converged::{Endpoint, NetworkEdit, TeamStatus};
use lab_world::preset::{GuestStorage, Preset, WitnessKind};
use lab_world::state::NetworkRole;
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, HostEdit, Stored, VmEdit};

use super::{Lab, N1, N2, SQL1, SWITCH1, SWITCH2, of_host, sql1, switch_on};

fn set_vlan(lab: &mut Lab, end: Endpoint, vlan: &str) {
    let Endpoint::Vm(vm, part) = end else { panic!("{end:?} is no adapter of a VM") };
    let stored = Stored { part, key: "Vlan".into(), value: vlan.into() };
    lab.run(Command::Upkeep(Upkeep::Edit(Edit::Vm(vm, VmEdit::Store(stored)))));
}

fn set_ports(lab: &mut Lab, host: HostId, vlans: &str) {
    for member in ["NIC1", "NIC2"] {
        lab.change(host, member, PortVlans(Some(vlans.into())));
    }
}

fn working_networks(lab: &Lab) -> Vec<&str> {
    lab.networks.iter().filter(|(id, _)| lab.path(N1, N2, *id)).map(|(_, it)| it.name.as_str()).collect()
}

#[test]
fn a1_management_adapter_inherits_the_address_and_speed_of_the_team() {
    let mut lab = Lab::plain(Ws2022);
    let members = lab.cables([SWITCH1; 2]);
    let address = lab.nics[members[0]].address.clone();
    lab.run(NetworkEdit::AddSwitch(switch_on(&members)));
    let own = lab.nic(N1, "vEthernet (Teamed)");
    assert_eq!((&lab.nics[own].address, lab.link_speed(own)), (&address, BitsPerSec::giga(2)));
    lab.run(of_host(N1, HostEdit::AddressInSubnet(own, "10.9.0.1".into(), 24)));
    assert_eq!(
        lab.cluster().unwrap().networks.get(&lab.nics[own].network),
        Some(&NetworkRole::ClusterAndClient)
    );
}

#[test]
fn a2_mapped_adapter_fails_over_and_returns_to_its_team_member() {
    let mut lab = Lab::usual(Ws2022);
    let smb1 = lab.nic(N1, "SMB1");
    for (has_link, member) in [(false, 1), (true, 0)] {
        lab.plug(NicId(0), has_link);
        assert_eq!(lab.uplink(smb1), Some(NicId(member)));
    }
    lab.change(N1, "SMB1", Mapping(None));
    assert_eq!(lab.uplink(smb1), Some(NicId(1)), "it is the second in turn");
}

#[test]
fn a3_connectivity_needs_the_same_vlan_on_adapters_and_ports() {
    let mut lab = Lab::usual(Ws2022);
    lab.change(N1, "SMB2", Vlan("713".into()));
    assert_eq!(working_networks(&lab), ["Management", "SMB1"]);
    set_ports(&mut lab, N1, "0");
    assert_eq!(working_networks(&lab), ["Management"]);
    let within_host = lab.send(Some(sql1()), Some(lab.end(N1, "SMB1")), 1);
    assert_eq!(lab.percent(within_host), 0);
    set_vlan(&mut lab, sql1(), "711");
    assert!(lab.percent(within_host) > 0);
}

#[test]
fn a3_a_guest_keeps_its_vlan_when_it_renames_its_adapter() {
    let (storage, witness) = (GuestStorage::Smb, WitnessKind::FileShare);
    let mut lab =
        Lab(Preset::GuestCluster { hosts: 2, nodes: 2, storage, witness, version: Ws2022 }.start(1));
    let (vm, guest) = lab.vms.iter().find_map(|(id, vm)| Some((id, vm.guest?))).unwrap();
    let (end, nic) = (lab.endpoints_of(vm).next().unwrap(), lab.nics.ids_of(guest).next().unwrap());
    set_vlan(&mut lab, end, "30");
    lab.run(of_host(guest, HostEdit::RenameNic(nic, "LAN".into())));
    assert_eq!(lab.vlan_of(&Endpoint::Adapter(nic)), 30);
}

#[test]
fn a4_windows_does_not_notice_a_missing_vlan() {
    let mut lab = Lab::usual(Ws2022);
    set_vlan(&mut lab, sql1(), "30");
    set_ports(&mut lab, N2, "711-712");
    assert!(!lab.is_cut_off(SQL1));
    lab.migrate();
    lab.wait(600);
    assert_eq!(
        (lab.vm_place(SQL1), lab.is_cut_off(SQL1), lab.teams()[1].status()),
        (N2, true, TeamStatus::Up)
    );
}

#[test]
fn a5_the_cluster_has_one_network_for_each_subnet() {
    let mut lab = Lab::usual(Ws2022);
    let adapters = |lab: &Lab| Vec::from_iter(lab.networks_by_subnet().iter().map(|it| it.adapters.len()));
    assert_eq!(adapters(&lab), [2, 2, 2]);
    lab.change(N1, "SMB2", Vlan("711".into()));
    lab.run(of_host(N1, HostEdit::AddressInSubnet(lab.nic(N1, "SMB2"), "10.71.1.99".into(), 24)));
    assert_eq!(adapters(&lab), [2, 3, 1]);
    lab.change(N1, "NIC1", PortVlans(Some("0".into())));
    assert_eq!(working_networks(&lab), ["Management", "SMB1"]);
}

#[test]
fn a6_a_node_survives_a_missing_vlan_but_not_the_loss_of_its_team() {
    let mut lab = Lab::usual(Ws2022);
    let is_up = |lab: &Lab| lab.hosts[N2].service().is_some_and(|it| it.is_quorate());
    set_ports(&mut lab, N2, "712");
    lab.plug(lab.nic(N2, "NIC1"), false);
    lab.wait(120);
    let smb1 = lab.nic(N2, "SMB1");
    assert_eq!((lab.has_link(smb1), lab.gets_through(smb1), is_up(&lab)), (true, false, true));
    lab.plug(lab.nic(N2, "NIC2"), false);
    lab.wait(120);
    assert_eq!((working_networks(&lab).len(), is_up(&lab)), (0, false));
}

#[test]
fn a7_jumbo_frame_mismatch_blocks_data_but_not_heartbeats() {
    let mut lab = Lab::usual(Ws2022);
    let stream = lab.send(Some(lab.end(N1, "SMB1")), Some(lab.end(N2, "SMB1")), 1);
    for (host, adapter, percent) in [(N1, "SMB1", 100), (N2, "SMB1", 0), (N1, "NIC1", 0), (N2, "NIC1", 100)] {
        lab.change(host, adapter, Frame(9_014));
        assert_eq!((lab.percent(stream), working_networks(&lab).len()), (percent, 3));
    }
}

#[test]
fn a7_writes_stall_only_if_every_channel_drops_their_copies() {
    let mut lab = Lab::usual(Ws2022);
    lab.run(Command::SetDiskLoad { vm: SQL1, rate: BitsPerSec::giga(1) });
    for (host, adapter) in ["SMB1", "SMB2", "Management"].into_iter().flat_map(|it| [(N1, it), (N2, it)]) {
        assert_eq!(lab.vms[SQL1].disk_rate, BitsPerSec::giga(1));
        lab.change(host, adapter, Frame(9_014));
    }
    assert_eq!(lab.vms[SQL1].disk_rate, BitsPerSec(0));
}

#[test]
fn a3_iscsi_in_a_guest_needs_its_vlan() {
    let mut lab = Lab::usual(Ws2022);
    let (array, lun, size) = (lab.arrays.next_id(), lab.luns.next_id(), Bytes::gib(10));
    lab.run(Command::AddArray(ArraySpec {
        name: "SAN".into(),
        kind: ArrayKind::Iscsi,
        pool: size,
        network: Some(SWITCH2),
    }));
    lab.run(Command::AddLun(LunSpec {
        array,
        name: "Data".into(),
        size,
        thin: true,
        persistent_reservation: true,
        alua: false,
    }));
    lab.run(Command::AddTarget(TargetSpec { array, luns: vec![lun], multiple: true }));
    lab.run(Command::SetGuestSan { vm: SQL1, change: GuestSan::Grant(lun) });
    let over = lab.vms[SQL1].switch.clone().unwrap();
    lab.run(Command::SetGuestSan { vm: SQL1, change: GuestSan::Connect { lun, over } });
    set_ports(&mut lab, N1, "711-712");
    assert!(lab.vms[SQL1].san[0].told);
    set_vlan(&mut lab, sql1(), "30");
    assert!(!lab.vms[SQL1].san[0].told);
}

#[test]
fn a7_a_migration_names_the_network_that_carries_its_data() {
    let mut lab = Lab::usual(Ws2022);
    for host in [N1, N2] {
        lab.change(host, "SMB1", Frame(9_014));
    }
    lab.migrate();
    let network = lab.migrations.values().next_back().unwrap().network;
    assert_eq!(lab.networks[network].name.as_str(), "SMB2");
}

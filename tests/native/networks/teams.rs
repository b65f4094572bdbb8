//! Facts: networks §1.

use lab_units::NicId;
use lab_units::WindowsVersion::{self, Ws2008R2, Ws2012, Ws2012R2, Ws2016, Ws2019, Ws2022, Ws2025};
use lab_world::Command;
use lab_world::command::{ArrayKind, ArraySpec};
use lab_world::converged::Algorithm::{self, Dynamic, HyperVPort, IpAddresses, TransportPorts};
use lab_world::converged::NetworkEdit::{self, AddSwitch, ChangeTeam};
use lab_world::converged::TeamMode::{self, Lacp, Static, SwitchIndependent};
use lab_world::converged::{Endpoint, ExternalSwitch, MemberState, TeamChange, TeamStatus};
use lab_world::upkeep::edit::HostEdit;

use super::{Lab, N1, N2, SQL1, SWITCH1, SWITCH2, of_host, switch_on};

fn add_lbfo_team(members: &[NicId], mode: TeamMode) -> NetworkEdit {
    NetworkEdit::AddTeam {
        host: N1,
        name: "Team".into(),
        members: members.into(),
        mode,
        algorithm: TransportPorts,
    }
}

/// With the team's adapter and its members.
fn with_lbfo(version: WindowsVersion, mode: TeamMode) -> (Lab, NicId, [NicId; 2]) {
    let mut lab = Lab::plain(version);
    let members = lab.cables([SWITCH1; 2]);
    lab.run(add_lbfo_team(&members, mode));
    let team = lab.teams()[0].adapter;
    (lab, team, members)
}

#[test]
fn t1_lbfo_takes_32_members_and_lacp_needs_one_switch() {
    let mut lab = Lab::plain(Ws2012);
    let (many, apart) = (lab.cables([SWITCH1; 33]), lab.cables([SWITCH1, SWITCH2]));
    lab.refuses(add_lbfo_team(&many, Lacp), "1 to 32");
    lab.refuses(add_lbfo_team(&apart, Lacp), "one physical switch");
    lab.refuses(add_lbfo_team(&apart, Static), "one physical switch");
    lab.run(add_lbfo_team(&many[1..], Lacp));
    Lab::plain(Ws2008R2).refuses(add_lbfo_team(&[NicId(0)], SwitchIndependent), "2012");
}

#[test]
fn t2_dynamic_load_balancing_needs_2012_r2() {
    assert_eq!([Ws2012, Ws2012R2].map(Algorithm::default_of_lbfo), [TransportPorts, Dynamic]);
    let (mut lab, team, _) = with_lbfo(Ws2012, SwitchIndependent);
    lab.refuses(ChangeTeam(N1, team, TeamChange::Algorithm(Dynamic)), "2012 R2");
}

#[test]
fn t3_standby_adapter_stays_active_for_30_seconds_after_the_repair() {
    let (mut lab, team, [first, standby]) = with_lbfo(Ws2012R2, SwitchIndependent);
    lab.run(ChangeTeam(N1, team, TeamChange::Standby(standby, true)));
    lab.refuses(ChangeTeam(N1, team, TeamChange::Standby(first, true)), "standby");
    lab.plug(first, false);
    lab.plug(first, true);
    lab.wait(29);
    assert_eq!(lab.uplink(team), Some(standby));
    lab.wait(1);
    assert_eq!((lab.uplink(team), lab.teams()[0].state_of(standby)), (Some(first), MemberState::Standby));
    lab.run(ChangeTeam(N1, team, TeamChange::Remove(standby)));
    lab.refuses(ChangeTeam(N1, team, TeamChange::Remove(first)), "last member");
}

#[test]
fn t4_an_embedded_team_refuses_lacp_address_hashing_and_standby() {
    for (version, algorithm) in [(Ws2016, Dynamic), (Ws2019, HyperVPort)] {
        let mut lab = Lab::usual(version);
        assert_eq!(lab.teams()[0].algorithm, algorithm);
        for change in
            [TeamChange::Mode(Lacp), TeamChange::Algorithm(IpAddresses), TeamChange::Standby(NicId(1), true)]
        {
            lab.refuses(ChangeTeam(N1, NicId(0), change), "An embedded team is");
        }
    }
    let mut lab = Lab::plain(Ws2012R2);
    let members = lab.cables([SWITCH1; 2]);
    lab.refuses(AddSwitch(switch_on(&members)), "2016");
}

#[test]
fn t5_one_flow_uses_one_member() {
    for (mode, algorithm, connections, out_and_in) in [
        (Lacp, Dynamic, 1, [100, 100]),
        (Lacp, Dynamic, 4, [200, 200]),
        (SwitchIndependent, Dynamic, 4, [200, 100]),
        (SwitchIndependent, TransportPorts, 4, [200, 100]),
        (SwitchIndependent, IpAddresses, 4, [100, 100]),
        (SwitchIndependent, HyperVPort, 4, [100, 100]),
    ] {
        let (mut lab, team, _) = with_lbfo(Ws2012R2, mode);
        lab.run(ChangeTeam(N1, team, TeamChange::Algorithm(algorithm)));
        let end = Some(Endpoint::Adapter(team));
        let both = [lab.send(end.clone(), None, connections), lab.send(None, end, connections)];
        assert_eq!(both.map(|it| lab.percent(it)), out_and_in, "{mode:?} {algorithm:?}");
    }
}

#[test]
fn t6_traffic_continues_until_the_last_switch_is_down() {
    let mut lab = Lab::usual(Ws2022);
    let stream = lab.send(Some(lab.end(N1, "SMB1")), Some(lab.end(N2, "SMB1")), 1);
    for (network, expected) in
        [(SWITCH1, (TeamStatus::Degraded, 100, false)), (SWITCH2, (TeamStatus::Down, 0, true))]
    {
        lab.run(Command::CutNetwork { network, between: None });
        assert_eq!((lab.teams()[0].status(), lab.percent(stream), lab.is_cut_off(SQL1)), expected);
    }
}

#[test]
fn t6_storage_on_the_second_switch_or_a_team_survives_losing_the_first_switch() {
    let mut lab = Lab::usual(Ws2022);
    for (host, address) in [(N1, "10.0.0.51"), (N2, "10.0.0.52")] {
        lab.run(of_host(host, HostEdit::AddressInSubnet(lab.nic(host, "Management"), address.into(), 24)));
    }
    let (array, pool) = (lab.arrays.next_id(), lab_units::Bytes::gib(100));
    lab.run(Command::AddArray(ArraySpec {
        name: "SAN".into(),
        kind: ArrayKind::Iscsi,
        pool,
        network: Some(SWITCH2),
    }));
    lab.run(of_host(N2, HostEdit::InstallTargetServer));
    lab.run(Command::CutNetwork { network: SWITCH1, between: None });
    assert!(lab.reaches_array(N1, array));
    assert!(lab.portal_answers(N1, lab.target_server_on(N2).unwrap(), SWITCH1));
}

#[test]
fn t7_a_switch_on_lbfo_needs_an_override_in_2022_and_is_refused_in_2025() {
    for (version, expected) in [(Ws2019, [true, true]), (Ws2022, [false, true]), (Ws2025, [false, false])] {
        let (lab, team, _) = with_lbfo(version, SwitchIndependent);
        let add = |allows_lbfo| AddSwitch(ExternalSwitch { allows_lbfo, ..switch_on(&[team]) });
        assert_eq!(
            [false, true].map(|it| lab.0.clone().submit(add(it).into()).is_ok()),
            expected,
            "{version}"
        );
    }
}

#[test]
fn t8_only_unused_physical_adapters_can_join_a_team() {
    let (mut lab, team, members) = with_lbfo(Ws2019, SwitchIndependent);
    let nine = lab.cables([SWITCH1; 9]);
    lab.refuses(AddSwitch(switch_on(&nine)), "1 to 8");
    lab.refuses(AddSwitch(switch_on(&members)), "member of the team");
    lab.refuses(AddSwitch(switch_on(&[team, nine[0]])), "not a physical adapter");
    lab.run(AddSwitch(switch_on(&nine[..8])));
    for taken in [nine[1], lab.nic(N1, "vEthernet")] {
        lab.refuses(ChangeTeam(N1, team, TeamChange::Add(taken)), "Teamed");
    }
}

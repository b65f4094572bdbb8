//! Teams and VLANs: what the picture says, and that it fits.

use lab_session::Session;
use lab_stage::build::{Focus, scene};
use lab_stage::drawing::{Drawing, Item, Rect, Shape};
use lab_stage::layout::draw;
use lab_stage::scene::converged::{Crossing, End};
use lab_stage::scene::{CableState, Layer, Scene};
use lab_units::VmId;
use lab_view::mark::Mark;
use lab_view::object::ObjectRef;

use crate::consistency::check_references;
use crate::layout::{FRAMES, collision, faults};
use crate::situations::{play, run};

const SQL1: Option<ObjectRef> = Some(ObjectRef::Vm(VmId(0)));
const MIGRATE: &str = "Move-ClusterVirtualMachineRole SQL1 -Node N2 -Wait 0; Wait-Lab 1500ms";
const REPAIR: &str = "Suspend-ClusterNode N2 -Drain -Wait; Wait-Lab 10m; Resume-ClusterNode N2; Wait-Lab 20s";

const TEAMS_OF_EIGHT: &str = r#"foreach ($node in (Get-ClusterNode).Name) { 3..8 | % {
        Add-LabNic $node -Network "Switch$(2 - $_ % 2)" -Name "NIC$_"
        Add-VMSwitchTeamMember -ComputerName $node -VMSwitchName (Get-VMSwitch -ComputerName $node).Name -NetAdapterName "NIC$_"
    } }
    Disable-LabNic N1 NIC5"#;
const LBFO_BESIDE_SAN: &str = "Use-LabPreset two-node-csv -Era 2012R2
    'HV1', 'HV2' | % {
        Add-LabNic $_ -Network Heartbeat -Name Spare
        New-NetLbfoTeam Team1 -TeamMembers Heartbeat, Spare -CimSession $_ -Confirm:$false
        Set-NetLbfoTeamMember Spare -AdministrativeMode Standby -CimSession $_
    }";
/// Beside the team of [`LBFO_BESIDE_SAN`], one under the VMs and one to the array.
const MORE_TEAMS: &str = "New-LabNetwork Second -Subnet 10.0.9.0/24
    'HV1', 'HV2' | % {
        Add-LabNic $_ -Network Public -Name A; Add-LabNic $_ -Network Second -Name B; Add-LabNic $_ -Network iSCSI -Name C
        New-NetLbfoTeam Front -TeamMembers A, B -CimSession $_ -Confirm:$false
        New-NetLbfoTeam Back -TeamMembers iSCSI, C -CimSession $_ -Confirm:$false
        New-VMSwitch Teamed -NetAdapterName Front -ComputerName $_
    }
    Connect-VMNetworkAdapter -VMName SQL1 -SwitchName Teamed -ComputerName HV1; Wait-Lab 1m";
const LOOSE: &str = "New-LabHost N3
    Add-LabNic N3 Switch1 -Name NIC4; Add-LabNic N3 Switch1 -Name NIC5; Add-LabNic N3 Switch2 -Name NIC6
    Get-VMSwitch -ComputerName N1 | Remove-VMSwitchTeamMember -NetAdapterName NIC2";
/// The receiver has lost the member on the sender's switch.
const TEST_TRAFFIC: &str = "Disable-LabNic N3 NIC1; Start-LabTraffic T1 -From N1 -FromAdapter SMB1 -To N3";

fn preset(hosts: u32, script: &str) -> Session {
    play(&format!("Use-LabPreset s2d -Nodes {hosts}; {script}"))
}

fn missing_vlan(hosts: u32) -> Session {
    let script = "Set-VMNetworkAdapterVlan -VMName SQL1 -ComputerName N1 -Access -VlanId 30
        Set-LabSwitchPort N1 NIC1 -Vlan 711, 712; Wait-Lab 10s";
    preset(hosts, script)
}

fn build_scene(session: &Session, selected: Option<ObjectRef>) -> Scene {
    scene(session, &mut Default::default(), &Focus { selected, hidden: &[] })
}

fn scene_with_open_team(session: &Session) -> Scene {
    build_scene(session, build_scene(session, None).converged.map(|all| all.bundles[0].label.object))
}

/// `NIC1 active: Management SMB1` for each member of the first team.
fn members(session: &Session) -> Vec<String> {
    let all = scene_with_open_team(session).converged.expect("the lab has teams");
    all.bundles[0]
        .members
        .iter()
        .map(|it| format!("{} {}: {}", it.label.name, it.label.note, it.riders.join(" ")))
        .collect()
}

fn shows_text(drawing: &Drawing, words: &str) -> bool {
    let mut shapes = drawing.items.iter().flat_map(|item| &item.shapes);
    shapes.any(|shape| matches!(shape, Shape::Text { text, .. } if text.contains(words)))
}

/// `N1.NIC1 > N2.NIC1`.
fn cables(session: &Session, crossing: &Crossing) -> String {
    let world = session.world();
    let name = |end: &End| match end.cable {
        Some(ObjectRef::Cable(nic)) => {
            format!("{}.{}", world.host_name(world.nics[nic].host), world.nics[nic].name)
        }
        _ => "outside".to_owned(),
    };
    [&crossing.from, &crossing.to].map(|ends| ends.iter().map(name).collect::<Vec<_>>().join(" ")).join(" > ")
}

fn situations() -> Vec<(String, Session)> {
    let named = [
        ("switch-down", preset(4, "Invoke-LabFault NetworkDown -Target Switch1; Wait-Lab 20s")),
        (
            "team-down",
            preset(3, "Disable-LabNic N1 NIC1, NIC2; Disable-LabNic N3 'vEthernet (SMB1)'; Wait-Lab 5s"),
        ),
        ("migration", preset(3, MIGRATE)),
        ("repair", preset(4, REPAIR)),
        ("vlan", missing_vlan(2)),
        ("vlan-tiles", missing_vlan(12)),
        ("eight", preset(3, TEAMS_OF_EIGHT)),
        ("three-teams", play(&format!("{LBFO_BESIDE_SAN}; {MORE_TEAMS}"))),
        ("no-vlans", preset(6, "Set-LabSwitchPort (Get-ClusterNode).Name NIC1 -Vlan 5; Wait-Lab 1m")),
        ("loose", preset(2, LOOSE)),
        ("lbfo", play(LBFO_BESIDE_SAN)),
        ("test", preset(3, TEST_TRAFFIC)),
    ];
    let sizes =
        [2, 3, 5, 7, 8, 16].map(|hosts| (format!("nodes-{hosts}"), preset(hosts, "Disable-LabNic N2 NIC2")));
    named.map(|(name, session)| (name.to_owned(), session)).into_iter().chain(sizes).collect()
}

#[test]
fn collapsed_and_expanded_nic_teams_fit_the_frame() {
    let mut all = Vec::new();
    for (name, session) in situations() {
        all.extend(faults(&name, &session));
        let open = scene_with_open_team(&session);
        let bundle = open.converged.as_ref().unwrap().open_bundle().unwrap();
        for frame in FRAMES.into_iter().chain([(0, 0), (300, 200), (3_000, 150)]) {
            all.extend(
                collision(&draw(&open, frame)).map(|fault| format!("{name}, open, in {frame:?}: {fault}")),
            );
        }
        for drawing in FRAMES.map(|frame| draw(&open, frame)) {
            assert_eq!(drawing.item(&bundle.label.object.key()).unwrap().selects(), None, "{name}");
            assert_eq!(drawing.open_team(), Some(bundle.label.object), "{name}");
            assert!(bundle.members.iter().all(|it| drawing.order.contains(&it.label.object.key())), "{name}");
            assert!(
                drawing.room_beside(&bundle.members[0].label.object.key(), (180, 28)).is_some(),
                "{name}"
            );
        }
        let bare = scene(&session, &mut Default::default(), &Focus { selected: SQL1, hidden: &Layer::ALL });
        all.extend(collision(&draw(&bare, FRAMES[0])));
    }
    assert!(all.is_empty(), "{}", all.join("\n"));
}

#[test]
fn cables_outside_a_team_are_named() {
    let scene = build_scene(&preset(2, LOOSE), None);
    // The first is the picture beside a lesson on a laptop.
    for frame in [(700, 510), (1200, 700)] {
        let drawing = draw(&scene, frame);
        for name in ["NIC2", "NIC4", "NIC5", "NIC6", "1 × 10"] {
            assert!(shows_text(&drawing, name), "{name} in {frame:?}");
        }
        for (cable, name) in &scene.converged.as_ref().unwrap().loose {
            let ring = drawing.item(&cable.key()).and_then(Item::place).unwrap();
            let notes = drawing.items.iter().filter(|it| it.note_on() == Some(&cable.key()));
            assert!(!notes.flat_map(Item::claims).any(|it| it.overlaps(ring)), "{name} in {frame:?}");
        }
    }
}

#[test]
fn a_subnet_of_two_linked_switches_is_named_once() {
    let loose = "New-LabHost N3; Add-LabNic N3 Switch1 -Name A; Add-LabNic N3 Switch2 -Name B";
    let scene = build_scene(&preset(2, loose), None);
    let names: Vec<_> =
        scene.converged.as_ref().unwrap().lans[0].subnets.iter().map(|it| &it.label.name).collect();
    assert_eq!(names, ["10.0.0.0/24", "Management", "SMB1", "SMB2"]);
    assert!(FRAMES.iter().all(|frame| shows_text(&draw(&scene, *frame), "Subnets:")));
}

#[test]
fn a5_subnets_are_not_drawn_as_switches_and_virtual_adapters_have_no_cables() {
    let scene = build_scene(&preset(2, ""), None);
    assert!(scene.networks.iter().map(|it| &it.label.name).eq(["Switch1", "Switch2"]));
    assert!(scene.groups[0].hosts[0].cables.iter().map(|it| &it.label.name).eq(["NIC1 of N1", "NIC2 of N1"]));
    for frame in FRAMES {
        let drawing = draw(&scene, frame);
        assert!(
            ["Management", "SMB1", "712", "10 Gbps"].iter().all(|it| shows_text(&drawing, it)),
            "{frame:?}"
        );
    }
}

#[test]
fn t6_traffic_and_heartbeats_move_off_an_unplugged_team_member() {
    let mut session = preset(3, "");
    assert_eq!(members(&session), ["NIC1 active: Management SMB1 SQL1", "NIC2 active: SMB2"]);
    run(&mut session, "Disable-LabNic N1 NIC1");
    assert_eq!(members(&session), ["NIC1 failed, unplugged: ", "NIC2 active: Management SMB1 SMB2 SQL1"]);
    let scene = build_scene(&session, SQL1);
    assert!(scene.groups[0].hosts[0].cables.iter().map(|it| it.has_beats).eq([false, true]));
    assert!(FRAMES.iter().all(|frame| shows_text(&draw(&scene, *frame), "1 lost")));
    assert_eq!(cables(&session, &scene.converged.unwrap().crossings[0].1), "outside > N1.NIC2");
}

#[test]
fn a_disabled_virtual_adapter_is_assigned_to_no_team_member() {
    let session = preset(2, "Disable-LabNic N1 'vEthernet (SMB2)'");
    assert_eq!(members(&session)[1], "NIC2 active: ");
}

#[test]
fn t3_standby_member_stays_active_until_failback() {
    let mut session = play(LBFO_BESIDE_SAN);
    assert_eq!(members(&session), ["Heartbeat active: Team1", "Spare standby: "]);
    run(&mut session, "Disable-LabNic HV1 Heartbeat; Wait-Lab 5s; Enable-LabNic HV1 Heartbeat; Wait-Lab 5s");
    assert_eq!(members(&session), ["Heartbeat waiting: ", "Spare active: Team1"]);
}

#[test]
fn a4_a_missing_vlan_is_shown_at_its_port_while_the_cable_stays_green() {
    for hosts in [2, 8] {
        let scene = build_scene(&missing_vlan(hosts), SQL1);
        let all = scene.converged.as_ref().unwrap();
        assert_eq!(all.bundles[0].label.mark, Mark::Ok);
        assert!(scene.groups[0].hosts[0].cables.iter().all(|cable| cable.state == CableState::Up));
        assert!(all.crossings[0].1.to[0].is_dropped);
        for drawing in FRAMES.map(|frame| draw(&scene, frame)) {
            assert!(shows_text(&drawing, "no VLAN 30") || shows_text(&drawing, "drops VLAN 30"));
        }
    }
}

#[test]
fn b4_migrations_storage_and_repairs_use_both_members() {
    for (script, selected) in [(MIGRATE, None), ("", SQL1), (REPAIR, None)] {
        let session = preset(2, script);
        let all = build_scene(&session, selected).converged.unwrap();
        let crossing = all.streams.first().map(|it| &it.crossing).or(all.crossings.last().map(|it| &it.1));
        assert_eq!(cables(&session, crossing.unwrap()), "N1.NIC1 N1.NIC2 > N2.NIC1 N2.NIC2", "{script}");
    }
}

#[test]
fn t5_one_connection_of_test_traffic_uses_one_member() {
    let session = preset(3, TEST_TRAFFIC);
    assert_eq!(
        cables(&session, &build_scene(&session, None).converged.unwrap().streams[0].crossing),
        "N1.NIC1 > N3.NIC2"
    );
}

/// An adapter stays selected when it is removed.
#[test]
fn nic_teams_are_drawn_without_overlap_during_creation_and_removal() {
    let of_lbfo = "Disconnect-VMNetworkAdapter -VMName SQL1 -ComputerName HV1
        Remove-VMSwitch Teamed -ComputerName HV1 -Force; Remove-NetLbfoTeam Front -CimSession HV1 -Confirm:$false
        Disable-LabNic HV2 Team1; Invoke-LabFault StoragePathLost -Target HV1; Stop-LabHost HV2 -TurnOff";
    let of_set = "Add-LabNic N2 -Network Switch2 -Name Lone; Invoke-LabFault NetworkDown -Target Switch2
        Get-VMSwitch -ComputerName N2 | Remove-VMSwitch -Force; Invoke-LabFault NetworkDown -Target Switch1; Wait-Lab 2m";
    for mut session in [
        play(&format!("{LBFO_BESIDE_SAN}; {MORE_TEAMS}; {of_lbfo}")),
        preset(3, &format!("{TEST_TRAFFIC}; {of_set}")),
    ] {
        let adapters: Vec<_> =
            session.world().nics.ids().step_by(3).map(ObjectRef::Cable).map(Some).collect();
        loop {
            let place = format!("after {} commands", session.journal().len());
            for (selected, frame) in [&SQL1].into_iter().chain(&adapters).zip(FRAMES.iter().cycle()) {
                let scene = build_scene(&session, *selected);
                check_references(&scene, &place);
                assert_eq!(collision(&draw(&scene, *frame)), None, "{place}");
            }
            if session.undo().is_none() {
                break;
            }
        }
    }
}

#[test]
fn team_member_button_lies_inside_its_team_and_covers_nothing() {
    let session = preset(3, "");
    let bundle = &build_scene(&session, None).converged.unwrap().bundles[0];
    for member in bundle.members.iter().map(|it| it.label.object) {
        for drawing in FRAMES.map(|frame| draw(&build_scene(&session, Some(member)), frame)) {
            let (x, y) = drawing.room_beside(&member.key(), (150, 28)).unwrap();
            let under = drawing
                .items
                .iter()
                .flat_map(Item::claims)
                .filter(|it| it.overlaps(Rect::new(x, y, 150, 28)));
            let sheet = drawing.item(&format!("members-{}", bundle.label.object.key())).and_then(Item::place);
            assert!(under.eq(sheet), "{:?}", drawing.size);
        }
    }
}

use lab_cluster::{MoveKind, Order};
use lab_kernel::SimDuration;
use lab_session::Session;
use lab_units::{BitsPerSec, NicId, VmId};
use lab_view::link::ports;
use lab_view::object::ObjectRef;
use lab_world::converged::{Endpoint, SmbCategory};
use lab_world::preset::WitnessKind;

use super::*;
use crate::apply_defaults;
use crate::tests::{play, problem_text, run, with_spaces};

fn lab(is_bare: bool) -> Session {
    with_spaces(2, WitnessKind::Cloud, is_bare)
}

fn wait(session: &mut Session, seconds: u64) {
    session.advance_to(session.now() + SimDuration::from_secs(seconds), u64::MAX);
}

fn smb1(session: &Session) -> NicId {
    layout::adapter(session.world(), HostId(0), &"SMB1".into()).expect("the layout has it")
}

fn smb_channel_count(session: &Session, to: u32) -> usize {
    session.world().smb_channels(HostId(0), HostId(to), SmbCategory::LiveMigration).len()
}

/// What the chart of its member says that SMB1 is sure of.
fn guaranteed_in_chart(session: &Session) -> String {
    let (world, nic) = (session.world(), smb1(session));
    let Some(member) = world.uplink(nic).filter(|_| world.has_link(nic)) else { return "cut off".into() };
    let lanes = ports::of_member(world, member).ports.remove(0).lanes;
    lab_text::rate(
        lanes
            .iter()
            .find(|it| it.adapter == "SMB1, weight 50")
            .and_then(|it| it.guaranteed)
            .expect("it has a lane")
            .0,
    )
}

#[test]
fn b2_t6_bandwidth_forecast_is_accurate_before_and_after_a_switch_fails() {
    for (members, after) in [("two", "3.2 Gbps (33 %)"), ("one", "cut off")] {
        let mut session = lab(true);
        let (steps, _) =
            apply_defaults(&BUILD, session.world(), &Entries::default().with("members", members.into()));
        let row = &steps[0].forecast.as_ref().expect("each step has one").rows[1];
        assert_eq!(row[1..], ["4.7 Gbps (50 %)", after]);
        play(&mut session, "converged", None, &[("members", members)]);
        assert_eq!(smb_channel_count(&session, 1), 2);
        assert!(row[1].starts_with(&guaranteed_in_chart(&session)));
        run(&mut session, "Invoke-LabFault NetworkDown Switch1");
        assert!(after.starts_with(&guaranteed_in_chart(&session)));
    }
}

#[test]
fn a_new_host_gets_the_same_converged_network_as_the_preset() {
    let mut session = lab(false);
    let script = "New-LabHost N3 -Era 2025
        1, 2 | % { Add-LabNic N3 -Network Switch$_ -Name NIC$_ }
        Install-WindowsFeature Hyper-V, Failover-Clustering -ComputerName N3 -Restart; Wait-Lab 5m";
    run(&mut session, script);
    play(&mut session, "converged", None, &[]);
    session.submit(Command::AddNode(HostId(2))).expect("it is like the others");
    wait(&mut session, 30);
    assert_eq!((smb_channel_count(&session, 2), session.world().networks.len()), (2, 5));
}

#[test]
fn a4_vlans_weights_and_members_are_set_by_wizards() {
    let mut session = lab(false);
    let nic = smb1(&session);
    let (about, end) = (ObjectRef::Cable(nic), Endpoint::Adapter(nic));
    play(&mut session, "port-vlans", Some(ObjectRef::Host(HostId(0))), &[("vlans", "30, 712")]);
    assert_eq!(session.world().missing_vlan(&end), Some((NicId(0), 711)));
    play(&mut session, "adapter", Some(about), &[("member", "1")]);
    assert_eq!(session.world().missing_vlan(&end), None);
    for about in [about, ObjectRef::Vm(VmId(0))] {
        for [vlan, weight, maximum] in [["30", "5", "2Gbps"], [NONE; 3]] {
            assert_eq!(
                play(
                    &mut session,
                    "adapter",
                    Some(about),
                    &[("vlan", vlan), ("weight", weight), ("maximum", maximum)]
                )
                .len(),
                3
            );
        }
    }
}

#[test]
fn x3_the_chart_shows_starved_storage_until_the_migration_is_limited() {
    let mut session = lab(false);
    let group = session.world().vms[VmId(0)].group.expect("it is a role");
    session.submit(Command::SetNicEnabled { nic: NicId(1), enabled: false }).expect("it was plugged in");
    session.submit(Command::SetDiskLoad { vm: VmId(0), rate: BitsPerSec::giga(6) }).expect("it runs");
    session
        .submit(Command::Cluster(Order::Move { group, to: None, kind: MoveKind::Live }))
        .expect("it can move");
    wait(&mut session, 4);
    let chart = |session: &Session| {
        session
            .world()
            .migrations
            .ids()
            .find_map(|id| ports::of_migration(session.world(), id))
            .expect("it is under way")
    };
    assert_eq!(chart(&session).starved.len(), 1, "{:#?}", chart(&session));
    play(&mut session, "smb-limit", None, &[("limit", "250MB")]);
    assert_eq!(chart(&session).starved, []);
    assert_eq!(chart(&session).limits[0], "N1 limits live migration over SMB to 2.1 Gbps.");
}

#[test]
fn invalid_input_is_reported_beside_its_field() {
    let (bare, built) = (lab(true), lab(false));
    let table = [
        (&bare, "converged", "bandwidth", "fast", "not a rate"),
        (&bare, "converged", "subnet", "10.0.1.0/24", "Public already uses this subnet"),
        (&bare, "converged", "subnet1", "10.5.0.0/16", "ends in .0/24"),
        (&bare, "converged", "subnet2", "10.71.1.0/24", "SMB1 already uses this subnet"),
        (&bare, "converged", "vlan1", "4095", "from 1 to 4094"),
        (&bare, "converged", "vm-weight", "0", "from 1 to 100"),
        (&bare, "converged", "limit", "750", "at least 1 MB"),
        (&built, "converged", "hosts", "0", "already has an embedded team"),
        (&built, "smb-limit", "limit", "3Gbps", "number of bytes"),
        (&built, "port-vlans", "vlans", "7 11", "is not a VLAN list"),
        (&built, "adapter", "maximum", "9000Gbps", "at most 1,000"),
    ];
    for (session, wizard, field, answer, words) in table {
        let problem = problem_text(session, wizard, &[(field, answer)]);
        assert!(
            problem.as_ref().is_some_and(|it| it.0 == field && it.1.contains(words)),
            "{answer}: {problem:?}"
        );
    }
}

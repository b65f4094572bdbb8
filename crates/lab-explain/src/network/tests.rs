use expect_test::expect;
use lab_cluster::settings::table::VLAN;
use lab_cluster::{MoveKind, Order};
use lab_kernel::SimDuration;
use lab_session::explore::possible_failures;
use lab_session::{Session, Start};
use lab_units::{BitsPerSec, HostId, NetworkId, NicId, VmId, WindowsVersion};
use lab_view::availability::Ledger;
use lab_view::cable::CableFault;
use lab_view::cluster::trouble;
use lab_view::events::{newest_in, sentence};
use lab_view::mark::Mark;
use lab_view::record::{entry, target_name};
use lab_view::weak_point::{Plan, Search, failures_text, service_name};
use lab_world::Command;
use lab_world::command::NicSpec;
use lab_world::converged::{AdapterChange, Algorithm, Endpoint, NetworkEdit, TeamChange, TeamMode};
use lab_world::event::Level;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::preset::{Preset, WitnessKind};
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, HostEdit, Stored, VmEdit};

use crate::{Place, Story, Summary, why};

/// The VM runs on N1.
const SQL1: VmId = VmId(0);
/// The VM runs on the last node.
const WEB1: VmId = VmId(1);
const SWITCH1_DOWN: Fault = Fault { name: "NetworkDown", target: FaultTarget::Network(NetworkId(0)) };

fn lab(nodes: u32) -> Session {
    let (witness, version) = (WitnessKind::FileShare, WindowsVersion::Ws2022);
    Session::new(Start { preset: Preset::Spaces { nodes, witness, version, is_bare: false }, seed: 1 })
}

fn submit_and_wait(lab: &mut Session, command: impl Into<Command>, seconds: u64) {
    lab.submit(command.into()).expect("it is admitted");
    lab.advance_by(SimDuration::from_secs(seconds));
}

fn nic(lab: &Session, name: &str) -> NicId {
    lab.world()
        .nics
        .ids()
        .find(|it| target_name(lab.world(), FaultTarget::Nic(*it)) == name)
        .expect("it exists")
}

fn change(lab: &mut Session, name: &str, change: AdapterChange) {
    let nic = nic(lab, name);
    submit_and_wait(lab, NetworkEdit::ChangeAdapter(lab.world().nics[nic].host, nic, change), 30);
}

#[test]
fn a_disabled_member_is_not_mistaken_for_an_unplugged_one() {
    let mut lab = lab(3);
    let nic = nic(&lab, "N2/NIC2");
    submit_and_wait(&mut lab, Command::SetNicAdminStatus { nic, enabled: false }, 30);
    assert!(
        summary_text(&lab).starts_with("Warn: NIC2 of N2 is disabled, but its team is still working."),
        "{}",
        summary_text(&lab)
    );
}

fn unplug(lab: &mut Session, name: &str) {
    submit_and_wait(lab, Command::SetNicEnabled { nic: nic(lab, name), enabled: false }, 30);
}

fn migrate(lab: &mut Session, vm: VmId, seconds: u64) {
    let group = lab.world().vms[vm].group.expect("it is a role");
    submit_and_wait(lab, Command::Cluster(Order::Move { group, to: None, kind: MoveKind::Live }), seconds);
}

/// SQL1 is in VLAN 30, which these ports lack.
fn lacking_vlan(ports: &[&str]) -> Session {
    let mut lab = lab(2);
    let Some(Endpoint::Vm(_, part)) = lab.world().endpoints_of(SQL1).next() else {
        panic!("it has an adapter")
    };
    let stored = Stored { part, key: VLAN.name.into(), value: "30".into() };
    submit_and_wait(&mut lab, Command::Upkeep(Upkeep::Edit(Edit::Vm(SQL1, VmEdit::Store(stored)))), 30);
    for port in ports {
        change(&mut lab, port, AdapterChange::PortVlans(Some("711,712".into())));
    }
    lab
}

/// The row, the health of the cluster, and the answer to "Why?".
fn summary_text(lab: &Session) -> String {
    let since = lab.journal().last().map_or(lab.origin(), |it| it.time);
    let event =
        lab.log().iter().rev().find(|it| it.event.filing().level > Level::Information).map(|it| it.id);
    let row = Summary::of_live_migration(lab)
        .or_else(|| Story::since(lab, &mut Ledger::default(), since).summary(lab))
        .unwrap_or_else(|| Summary { event, ..Summary::new(Mark::Ok, "No VM has stopped.", "") })
        .with_networks(lab);
    let answer = row.event.and_then(|it| why(lab, it)).map(|it| it.words(lab, Place::BelowEvent));
    let answer =
        answer.into_iter().flat_map(|it| [it.felt, it.cause].into_iter().chain(it.now).chain(it.remedy));
    let head =
        [format!("{:?}: {}", row.mark, row.headline), row.detail, format!("{:?}", trouble(lab.world()))];
    head.into_iter().chain(answer).map(|line| line + "\n").collect()
}

fn cause_about(lab: &Session, name: &str) -> String {
    newest_in(lab.world(), lab.log(), None, name)
        .and_then(|it| why(lab, it.id))
        .expect("it has events")
        .words(lab, Place::BelowEvent)
        .cause
}

/// What these failures take down for good.
fn weak_points(lab: &Session, failure: &str) -> Vec<String> {
    let failures = possible_failures(&lab.fork()).into_iter().filter(|it| it.name == failure).collect();
    let (world, mut search) = (lab.world(), Search::new(lab, Plan::USUAL, None).among(failures));
    while !search.advance(u64::MAX) {}
    let found = search.found().iter().filter(|it| !it.is_back || failure == "NetworkDown");
    found
        .map(|it| format!("{}: {}", failures_text(world, &it.failures), service_name(world, it.service)))
        .collect()
}

#[test]
fn e6_missing_vlan_is_still_explained_after_the_repair() {
    let mut lab = lacking_vlan(&["N2/NIC1", "N2/NIC2"]);
    migrate(&mut lab, SQL1, 60);
    expect![[r#"
        Bad: SQL1 is running, but its users cannot reach it.
        SQL1 is in VLAN 30, which the switch port of NIC2 on N2 does not carry. Windows reports no problem for SQL1 because its adapter is connected, so nothing fails over.
        Some("Users cannot reach a VM.")
        Users have not been able to reach SQL1 for 55.2 s.
        Two things together caused it: the switch port of NIC2 on N2 was set to carry only some VLANs (711, 712), and an administrator ordered a move of SQL1.
        SQL1 is running, but its users cannot reach it. SQL1 is in VLAN 30, which the switch port of NIC2 on N2 does not carry. Windows reports no problem for SQL1 because its adapter is connected, so nothing fails over.
        Remedy: let the switch port of NIC2 of N2 carry all VLANs. In a test on a copy of the lab, SQL1 was back within 15 s.
    "#]].assert_eq(&summary_text(&lab));
    change(&mut lab, "N2/NIC1", AdapterChange::PortVlans(None));
    change(&mut lab, "N2/NIC2", AdapterChange::PortVlans(None));
    assert_eq!(trouble(lab.world()), None);
    expect!["Two things together caused it: the switch port of NIC2 on N2 was set to carry only some VLANs (711, 712), and an administrator ordered a move of SQL1. The state at that time: SQL1 is in VLAN 30, which the switch port of NIC2 on N2 does not carry. Windows reports no problem for SQL1 because its adapter is connected, so nothing fails over."].assert_eq(&cause_about(&lab, "SQL1"));
}

#[test]
fn e7_summary_explains_a_vm_disconnected_by_a_port_change_or_failover() {
    expect![[r#"
        Bad: SQL1 is running, but its users cannot reach it.
        SQL1 is in VLAN 30, which the switch port of NIC1 on N1 does not carry. The port of NIC2 does, but a team does not choose its member by VLAN. Windows reports no problem for SQL1 because its adapter is connected, so nothing fails over.
        Some("Users cannot reach a VM.")
        Users have not been able to reach SQL1 for 30 s.
        The cause: the switch port of NIC1 on N1 was set to carry only some VLANs (711, 712).
        SQL1 is running, but its users cannot reach it. SQL1 is in VLAN 30, which the switch port of NIC1 on N1 does not carry. The port of NIC2 does, but a team does not choose its member by VLAN. Windows reports no problem for SQL1 because its adapter is connected, so nothing fails over.
        Remedy: let the switch port of NIC1 of N1 carry all VLANs. In a test on a copy of the lab, SQL1 was back within 15 s.
    "#]].assert_eq(&summary_text(&lacking_vlan(&["N1/NIC1"])));
    let mut lab = lacking_vlan(&["N1/NIC2"]);
    unplug(&mut lab, "N1/NIC1");
    expect![[r#"
        Bad: SQL1 is running, but its users cannot reach it.
        The adapter NIC1 of N1 was unplugged. SQL1 is in VLAN 30, which the switch port of NIC2 on N1 does not carry. The port of NIC1 does, but it has no link. Windows reports no problem for SQL1 because its adapter is connected, so nothing fails over.
        Some("Users cannot reach a VM.")
        Users have not been able to reach SQL1 for 30 s.
        Two things together caused it: the switch port of NIC2 on N1 was set to carry only some VLANs (711, 712), and the adapter NIC1 of N1 was unplugged.
        SQL1 is running, but its users cannot reach it. SQL1 is in VLAN 30, which the switch port of NIC2 on N1 does not carry. The port of NIC1 does, but it has no link. Windows reports no problem for SQL1 because its adapter is connected, so nothing fails over.
        Remedy: plug in NIC1 of N1. In a test on a copy of the lab, SQL1 was back within 15 s.
    "#]].assert_eq(&summary_text(&lab));
}

#[test]
fn e7_switch_failure_summary_names_the_missing_vlan() {
    let mut lab = lacking_vlan(&["N1/NIC2"]);
    let fault = lab_kernel::EventId(lab.log().len() as u32);
    submit_and_wait(&mut lab, Command::Inject(SWITCH1_DOWN), 30);
    let now =
        why(&lab, fault).and_then(|it| it.words(&lab, Place::Alone).now).expect("SQL1 is still cut off");
    assert_eq!(
        now.matches("SQL1 is in VLAN 30, which the switch port of NIC2 on N1 does not carry.").count(),
        1,
        "{now}"
    );
}

#[test]
fn summary_does_not_reveal_the_hidden_setup_of_a_lesson() {
    let mut lab = lacking_vlan(&["N2/NIC1", "N2/NIC2"]).frozen();
    migrate(&mut lab, SQL1, 60);
    let text = summary_text(&lab);
    assert!(text.starts_with("Bad") && !text.contains("VLAN"), "{text}");
}

#[test]
fn t6_teams_survive_the_loss_of_a_switch_or_member() {
    let mut lab = lab(3);
    submit_and_wait(&mut lab, Command::Inject(SWITCH1_DOWN), 60);
    expect![[r#"
        Warn: Switch1 is down, but the teams are still working.
        The team Public Virtual Network of N1 runs on NIC2, at 10 Gbps. No redundancy is left. If NIC2 or Switch2 fails, the team goes down. 2 more teams are affected.
        Some("A team has lost a member.")
        Users had no downtime.
        The cause of the event: the switch Switch1 went down.
        Switch1 is down, but the team is still working. The team Public Virtual Network of N3 runs on NIC2, at 10 Gbps. No redundancy is left. If NIC2 or Switch2 fails, the team goes down.
    "#]].assert_eq(&summary_text(&lab));
    submit_and_wait(&mut lab, Command::Clear(SWITCH1_DOWN), 60);
    assert!(summary_text(&lab).starts_with("Ok: No VM has stopped.\n\nNone"));
    unplug(&mut lab, "N2/NIC2");
    expect![[r#"
        Warn: NIC2 of N2 has no link, but its team is still working.
        The team Public Virtual Network of N2 runs on NIC1, at 10 Gbps. No redundancy is left. If NIC1 or Switch1 fails, the team goes down.
        Some("A team has lost a member.")
        Users had no downtime.
        The cause of the event: the adapter NIC2 of N2 was unplugged.
        NIC2 of N2 has no link, but its team is still working. The team Public Virtual Network of N2 runs on NIC1, at 10 Gbps. No redundancy is left. If NIC1 or Switch1 fails, the team goes down.
    "#]].assert_eq(&summary_text(&lab));
    let last = newest_in(lab.world(), lab.log(), None, "NIC2").map(|it| entry(lab.world(), &it.event));
    assert_eq!(last.map(|it| (it.who, it.name)), Some(("N2".into(), "TeamMemberLost")));
}

#[test]
fn t6_a_team_keeps_a_broken_member_that_has_a_link() {
    let mut lab = lab(2);
    let fault = Fault { name: "NicSendLost", target: FaultTarget::Nic(nic(&lab, "N1/NIC1")) };
    submit_and_wait(&mut lab, Command::Inject(fault), 60);
    expect![[r#"
        Bad: SQL1 is running, but its users cannot reach it.
        The adapter NIC1 of N1 stopped sending. NIC1 of N1 does not send, but its link is up, so its team keeps using it.
        Some("Users cannot reach a VM.")
        Users have not been able to reach SQL1 for 60 s.
        The cause: the adapter NIC1 of N1 stopped sending.
        SQL1 is running, but its users cannot reach it. NIC1 of N1 does not send, but its link is up, so its team keeps using it.
        Remedy: let NIC1 of N1 send again. In a test on a copy of the lab, SQL1 was back within 15 s.
    "#]].assert_eq(&summary_text(&lab));
}

#[test]
fn x2_a_storage_adapter_is_cut_off_by_its_port_or_its_own_vlan() {
    let mut lab = lab(3);
    change(&mut lab, "N2/NIC1", AdapterChange::PortVlans(Some("712".into())));
    expect![[r#"
        Warn: vEthernet (SMB1) of N2 is cut off, although Get-NetAdapter shows it as Up.
        It is in VLAN 711, which the switch port of NIC1 on N2 does not carry. The port of NIC2 does, but a team does not choose its member by VLAN. The cluster still reaches N2 over SMB2 and Management.
        Some("A cluster network or interface is not up.")
        Users had no downtime.
        The cause of the event: the switch port of NIC1 on N2 was set to carry only VLAN 712.
        vEthernet (SMB1) of N2 is cut off, although Get-NetAdapter shows it as Up. It is in VLAN 711, which the switch port of NIC1 on N2 does not carry. The port of NIC2 does, but a team does not choose its member by VLAN. The cluster still reaches N2 over SMB2 and Management.
    "#]].assert_eq(&summary_text(&lab));
    change(&mut lab, "N2/NIC1", AdapterChange::PortVlans(None));
    expect!["The cause of the event: the switch port of NIC1 on N2 was set to carry every VLAN."]
        .assert_eq(&cause_about(&lab, "SMB1"));
    change(&mut lab, "N2/vEthernet (SMB2)", AdapterChange::Vlan("721".into()));
    expect![[r#"
        Warn: vEthernet (SMB2) of N2 is cut off, although Get-NetAdapter shows it as Up.
        It is in VLAN 721, but vEthernet (SMB2) of N1 is in VLAN 712. The cluster still reaches N2 over SMB1 and Management.
        Some("A cluster network or interface is not up.")
        Users had no downtime.
        The cause of the event: N2 put vEthernet (SMB2) in VLAN 721.
        vEthernet (SMB2) of N2 is cut off, although Get-NetAdapter shows it as Up. It is in VLAN 721, but vEthernet (SMB2) of N1 is in VLAN 712. The cluster still reaches N2 over SMB1 and Management.
    "#]].assert_eq(&summary_text(&lab));
}

#[test]
fn x3_a_migration_slows_storage_only_on_a_full_port() {
    let moving = |gigabits| {
        let mut lab = lab(2);
        submit_and_wait(&mut lab, Command::SetDiskLoad { vm: SQL1, rate: BitsPerSec::giga(gigabits) }, 1);
        migrate(&mut lab, SQL1, 3);
        lab
    };
    assert!(summary_text(&moving(1)).starts_with("Moving"));
    let mut lab = moving(14);
    expect![[r#"
        Warn: A live migration slows the storage of SQL1.
        SQL1 needs 14 Gbps but gets 9.5 Gbps. The migration of SQL1 uses 4.7 Gbps of their shared port, NIC1 of N1. The migration has no SMB bandwidth limit.
        None
        No VM went down, but disk I/O was slowed.
        The cause of the event: an administrator ordered a move of SQL1.
        A live migration slows the storage of SQL1. SQL1 needs 14 Gbps but gets 9.5 Gbps. The migration of SQL1 uses 4.7 Gbps of their shared port, NIC1 of N1. The migration has no SMB bandwidth limit.
        No action is needed. In a test on a copy of the lab, the disk I/O of SQL1 was faster within 15 s.
    "#]]
    .assert_eq(&summary_text(&lab));
    lab.advance_by(SimDuration::from_secs(60));
    assert!(cause_about(&lab, "SQL1").contains("SQL1 needs 14 Gbps but gets"));
}

#[test]
fn x4_a_migration_fails_on_jumbo_frames() {
    let mut lab = lab(2);
    let adapters =
        ["N1", "N2"].map(|host| [1, 2].map(|number| format!("{host}/vEthernet (SMB{number})"))).concat();
    for name in ["N1/NIC1", "N1/NIC2"].into_iter().chain(adapters.iter().map(String::as_str)) {
        change(&mut lab, name, AdapterChange::Frame(9_014));
    }
    assert!(
        summary_text(&lab).starts_with("Warn: Jumbo frames from vEthernet (SMB2) of N2 are being dropped.")
    );
    migrate(&mut lab, WEB1, 5);
    assert!(summary_text(&lab).starts_with("Warn: The live migration of WEB1 to N1 is stuck."));
    lab.advance_by(SimDuration::from_secs(60));
    expect![[r#"
        Warn: The live migration of WEB1 to N1 failed.
        vEthernet (SMB1) uses jumbo frames of 9014 bytes, but NIC1 of N2 accepts only 1514. Pings and heartbeats are small enough to pass.
        None
        Users had no downtime.
        The cause: vEthernet (SMB1) uses jumbo frames of 9014 bytes, but NIC1 of N2 accepts only 1514. Pings and heartbeats are small enough to pass.
        Remedy: set the frame size of NIC1 of N2 to 9014 and move WEB1 to N1. In a test on a copy of the lab, WEB1 was on N1 within 15 s.
    "#]].assert_eq(&summary_text(&lab));
}

#[test]
fn weak_point_search_fails_only_physical_adapters_and_switches() {
    let mut lab = lab(2);
    let failures = possible_failures(&lab.fork());
    let tried = failures.iter().filter(|it| matches!(it.name, "NetworkDown" | "NicSendLost"));
    let mut names: Vec<_> = tried.map(|it| target_name(lab.world(), it.target)).collect();
    names.sort();
    assert_eq!(names, ["N1/NIC1", "N1/NIC2", "N2/NIC1", "N2/NIC2", "Switch1", "Switch2"]);
    unplug(&mut lab, "N1/vEthernet (SMB1)");
    assert_eq!(CableFault::of(lab.world(), nic(&lab, "N1/vEthernet (SMB1)")), None);
    let sentences = lab.log().iter().map(|it| sentence(lab.world(), &it.event));
    assert_eq!(sentences.filter(|it| it.contains("plugged")).count(), 4);
}

#[test]
fn t6_only_a_team_on_one_switch_is_a_weak_point() {
    let mut lab = lab(3);
    assert_eq!(weak_points(&lab, "NetworkDown"), [""; 0]);
    let (host, network) = (HostId(0), NetworkId(0));
    let spec = NicSpec { host, network, name: "NIC3".into(), address: None, client: true, sharing: true };
    submit_and_wait(&mut lab, Command::AddNic(spec), 0);
    let members = vec![nic(&lab, "N1/NIC1"), nic(&lab, "N1/NIC3")];
    submit_and_wait(&mut lab, NetworkEdit::ChangeTeam(host, members[0], TeamChange::Members(members)), 60);
    // WEB1 waits for its disk until the cluster has removed N1.
    assert_eq!(weak_points(&lab, "NetworkDown"), ["NetworkDown Switch1: SQL1", "NetworkDown Switch1: WEB1"]);
}

#[test]
fn a4_a_failover_to_a_port_without_the_vlan_is_a_weak_point() {
    assert_eq!(weak_points(&lacking_vlan(&[]), "HostPowerLost"), [""; 0]);
    assert_eq!(
        weak_points(&lacking_vlan(&["N2/NIC1", "N2/NIC2"]), "HostPowerLost"),
        ["HostPowerLost N1: SQL1"]
    );
    assert_eq!(weak_points(&lacking_vlan(&["N1/NIC2"]), "NetworkDown"), ["NetworkDown Switch1: SQL1"]);
}

#[test]
fn weak_point_search_skips_no_pair_in_a_lab_with_teams() {
    let preset = Preset::Cluster { nodes: 2, witness: WitnessKind::Disk, version: WindowsVersion::Ws2012R2 };
    let mut lab = Session::new(Start { preset, seed: 1 });
    let (members, mode) = (vec![nic(&lab, "N1/Heartbeat")], TeamMode::SwitchIndependent);
    let team = NetworkEdit::AddTeam {
        host: HostId(0),
        name: "Team".into(),
        members,
        mode,
        algorithm: Algorithm::Dynamic,
    };
    submit_and_wait(&mut lab, team, 30);
    let plan = Plan { pairs: true, watch: SimDuration::from_secs(1), ..Plan::USUAL };
    let mut search = Search::new(&lab, plan, None);
    while !search.advance(u64::MAX) {}
    assert_eq!(search.ruled_out(), 0);
}

#[test]
fn every_moment_of_a_random_run_has_a_summary() {
    for seed in 0..8_u64 {
        let (mut lab, mut state) = (lacking_vlan(&[]), seed);
        let mut below = |count: u64| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            ((state >> 33) % count) as u32
        };
        for _ in 0..12 {
            let (world, nic) = (lab.world(), NicId(below(10)));
            let Some(host) = world.nics.get(nic).map(|it| it.host) else { continue };
            let change = |change| NetworkEdit::ChangeAdapter(host, nic, change).into();
            let group = world.vms[SQL1].group.expect("it is a role");
            let commands = [
                change(AdapterChange::PortVlans(Some("711".into()))),
                change(AdapterChange::Frame(9_014)),
                change(AdapterChange::Vlan("5".into())),
                Command::SetNicEnabled { nic, enabled: !world.nics[nic].enabled },
                Command::Upkeep(Upkeep::Edit(Edit::Host(host, HostEdit::RemoveAdapter(nic)))),
                NetworkEdit::ChangeTeam(host, NicId(host.0 * 2), TeamChange::Remove(nic)).into(),
                Command::Cluster(Order::Move { group, to: None, kind: MoveKind::Live }),
                Command::Inject(SWITCH1_DOWN),
                Command::Clear(SWITCH1_DOWN),
                Command::Restart(host),
            ];
            _ = lab.submit(commands[below(10) as usize].clone());
            lab.advance_by(SimDuration::from_secs(u64::from(below(5)).pow(3)));
            let (text, world) = (summary_text(&lab), lab.world());
            let is_cut_off = world.is_cut_off(SQL1) && !world.running_on(SQL1).is_empty();
            assert!(!is_cut_off || !text.starts_with("Ok"), "seed {seed}: {text}");
        }
    }
}

#[test]
fn clients_are_not_tied_to_one_physical_switch() {
    let lab = lab(2);
    let view = lab_view::client::client(lab.world(), lab.log(), SQL1, None, lab.now());
    assert_eq!(view.map(|it| it.network), Some("Public Virtual Network".into()));
}

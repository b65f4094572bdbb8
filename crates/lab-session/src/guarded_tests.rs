//! Tests of a guard's findings, and of the branches on which they show.

use lab_kernel::{Engine, SimDuration, SimTime};
use lab_units::WindowsVersion;
use lab_world::invariant::{ALL, Guard, Invariant, Touched};
use lab_world::preset::Preset;
use lab_world::state::Power;
use lab_world::world::Defect;
use lab_world::{Command, World};

use crate::session::{Session, Start};
use crate::timeline::Timeline;

fn lab() -> Session {
    Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2022), seed: 1 })
}

/// An invariant for these tests only. Unlike the real ones, a command can break it.
static EVERY_HOST_HAS_POWER: &[Invariant] = &[Invariant {
    name: "EveryHostHasPower",
    about: "No host is off.",
    rule: "",
    check: check_all_hosts_powered,
    touched: |world, touched: &Touched| touched.host.map_or(Ok(()), |_| check_all_hosts_powered(world)),
}];

fn check_all_hosts_powered(world: &World) -> Result<(), String> {
    let off = world.hosts.values().find(|host| host.power == Power::Off);
    off.map_or(Ok(()), |host| Err(format!("{} is off", host.name)))
}

fn cut_first_host_power(session: &mut Session) {
    let host = session.world().hosts.ids().next().expect("there are two");
    session.submit(Command::CutPower(vec![host])).expect("it is on");
}

fn violations_seen(session: &Session) -> Vec<(&'static str, SimTime)> {
    session.findings().map(|finding| (finding.name, finding.time)).collect()
}

fn guarded_lab() -> Session {
    let mut session = lab();
    session.guard(Guard::new(EVERY_HOST_HAS_POWER));
    session.advance_by(SimDuration::from_secs(60));
    session
}

#[test]
fn violation_records_the_event_that_preceded_it() {
    let mut session = guarded_lab();
    assert_eq!(violations_seen(&session), []);
    cut_first_host_power(&mut session);
    let found = session.findings().next().expect("one host is off");
    assert_eq!((found.by.as_str(), found.time), ("HV1 is off", session.now()));
    let event = session.event(found.event.expect("something happened")).expect("it is in the log");
    assert_eq!(format!("{:?}", event.event), "PowerCut(host0)");
    session.advance_by(SimDuration::from_secs(600));
    assert_eq!(session.found(), 1, "what is still broken is not found again");
}

#[test]
fn violation_between_two_reads_is_still_detected() {
    let mut session = guarded_lab();
    let host = session.world().hosts.ids().next().expect("there are two");
    cut_first_host_power(&mut session);
    let broken_at = session.now();
    session.advance_by(SimDuration::from_secs(5));
    session.submit(Command::PowerOn(vec![host])).expect("it is off");
    session.advance_by(SimDuration::from_secs(300));
    assert_eq!(check_all_hosts_powered(session.world()), Ok(()));
    assert_eq!(
        violations_seen(&session),
        [("EveryHostHasPower", broken_at)],
        "it was broken on the way here"
    );
}

#[test]
fn violation_disappears_when_the_run_is_rewound() {
    let mut session = guarded_lab();
    let before = session.now();
    session.advance_by(SimDuration::from_secs(1));
    cut_first_host_power(&mut session);
    let there = violations_seen(&session);
    session.advance_by(SimDuration::from_secs(60));
    let after = session.now();
    session.seek(before);
    assert_eq!(violations_seen(&session), [], "wound back");
    session.seek(after);
    assert_eq!(violations_seen(&session), there, "and forward again");
    session.undo();
    assert_eq!(violations_seen(&session), [], "taken back");
    session.redo();
    assert_eq!(violations_seen(&session), there, "given again");
    session.seek(before);
    session.branch_off("calm").expect("the name is free");
    session.advance_by(SimDuration::from_secs(120));
    assert_eq!(violations_seen(&session), [], "another way");
    session.switch_branch("main").expect("it is there");
    assert_eq!(violations_seen(&session), there, "back on the first");
    assert_eq!(session.found(), 1);
    session.replace_with(lab());
    assert_eq!((violations_seen(&session), session.found()), (vec![], 0), "another lab");
    assert!(session.guarded().is_some(), "is looked after as well");
}

#[test]
fn guard_does_not_change_the_run() {
    let (mut plain, mut guarded) = (lab(), lab());
    guarded.guard(Guard::new(ALL));
    for session in [&mut plain, &mut guarded] {
        session.advance_by(SimDuration::from_secs(30));
        cut_first_host_power(session);
        session.advance_by(SimDuration::from_secs(600));
    }
    assert_eq!(plain.digest(), guarded.digest());
    assert_eq!(violations_seen(&guarded), []);
}

#[test]
fn every_injected_defect_is_detected_by_an_invariant() {
    let kinds = [
        ("OneOwnerPerDisk", Defect::MountedEverywhere),
        ("PoolNotExceeded", Defect::TinyPools),
        ("MemoryFits", Defect::TinyHosts),
        ("OneHostPerVm", Defect::VmsEverywhere),
    ];
    for (name, defect) in kinds {
        let mut world = lab().world().clone();
        world.plant(defect);
        let mut session = lab();
        session.guard(Guard::new(ALL));
        assert_eq!(violations_seen(&session), []);
        session.timeline = Timeline::new(Engine::new(world));
        session.look_again();
        assert!(
            violations_seen(&session).iter().any(|(found, _)| *found == name),
            "{name}: {:?}",
            violations_seen(&session)
        );
    }
}

#[test]
fn only_a_new_command_counts_as_submitted() {
    let mut session = lab();
    cut_first_host_power(&mut session);
    session.undo();
    session.redo();
    session.replace_with(lab());
    assert_eq!(session.submitted(), 1);
    cut_first_host_power(&mut session);
    assert_eq!((session.submitted(), session.journal().len()), (2, 1));
}

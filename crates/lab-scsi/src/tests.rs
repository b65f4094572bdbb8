//! The rules of persistent reservations one by one, each by its name (facts: persistent-reservations).

mod bench;

use lab_units::scsi::{PrKey, ReservationType, ScsiStatus};

use crate::{Abilities, Access, Command, Data, LogicalUnit, Nexus, PrOut, Role};
use bench::{Bench, PORTS, nexus};

const CONFLICT: &str = "RESERVATION CONFLICT";

/// A bench after these lines, all of which must end GOOD.
fn bench_after(lines: &[&str]) -> Bench {
    let mut bench = Bench::default();
    lines.iter().for_each(|line| expect_reply(&mut bench, line, "GOOD"));
    bench
}

#[track_caller]
fn expect_reply(bench: &mut Bench, line: &str, answer: &str) {
    assert_eq!(bench.send_line(line), answer, "{line}");
}

#[track_caller]
fn assert_reservation_state(bench: &mut Bench, keys: &str, reservation: &str, holders: &str) {
    drain_all(bench);
    assert_eq!(bench.keys(), keys, "keys");
    assert_eq!(bench.reservation().map_or("", |shown| shown.kind.name()), reservation, "type");
    assert_eq!(bench.unit.reservation().map_or("", |active| active.kind().name()), reservation);
    assert_eq!(bench.holders(), holders, "holders");
}

fn drain_all(bench: &mut Bench) {
    PORTS.iter().for_each(|port| drop(bench.drain(port)));
}

const TWO: [&str; 2] = ["A Register service_key=0xa1", "B Register service_key=0xb1"];

fn two_and(kind: &str) -> Bench {
    let mut bench = bench_after(&TWO);
    expect_reply(&mut bench, &format!("A Reserve key=0xa1 type={kind}"), "GOOD");
    bench
}

#[test]
fn holder_that_changes_its_key_keeps_the_reservation_under_the_new_key() {
    let mut bench = two_and("WriteExclusive");
    expect_reply(&mut bench, "A Register key=0xa1 service_key=0xa2", "GOOD");
    assert_reservation_state(&mut bench, "0xa2 0xb1", "WriteExclusive", "A");
    assert_eq!(bench.reservation().map(|shown| shown.key), Some(PrKey(0xa2)));
}

#[test]
fn unregistering_an_unregistered_port_leaves_the_generation_unchanged() {
    let mut bench = bench_after(&TWO);
    expect_reply(&mut bench, "C Register service_key=0x0", "GOOD");
    expect_reply(&mut bench, "C RegisterAndIgnore key=0xbad service_key=0x0", "GOOD");
    assert_eq!(bench.unit.generation(), 2);
}

#[test]
fn register_with_a_key_from_an_unregistered_port_is_a_conflict() {
    let mut bench = Bench::default();
    expect_reply(&mut bench, "A Register key=0x1 service_key=0xa1", CONFLICT);
    assert_reservation_state(&mut bench, "", "", "");
}

#[test]
fn ports_that_share_a_key_are_preempted_together() {
    let mut bench = bench_after(&[
        "A Register service_key=0x5",
        "B Register service_key=0x5",
        "C Register service_key=0xc1",
    ]);
    assert_reservation_state(&mut bench, "0x5 0x5 0xc1", "", "");
    expect_reply(&mut bench, "C Preempt key=0xc1 service_key=0x5 type=WriteExclusive", "GOOD");
    assert_reservation_state(&mut bench, "0xc1", "", "");
}

#[test]
fn undefined_type_or_scope_in_reserve_is_a_check_condition() {
    for line in ["A Reserve key=0xa1 type=2", "A Reserve key=0xa1 type=WriteExclusive scope=1"] {
        expect_reply(&mut bench_after(&TWO), line, "CHECK CONDITION 5 24/00");
        expect_reply(&mut two_and("WriteExclusive"), line, "CHECK CONDITION 5 24/00");
    }
    expect_reply(&mut bench_after(&TWO), "C Reserve type=2", CONFLICT);
}

#[test]
fn registrant_that_joins_later_holds_an_all_registrants_reservation_too() {
    let mut bench = two_and("ExclusiveAccessAllRegistrants");
    expect_reply(&mut bench, "C Write", CONFLICT);
    expect_reply(&mut bench, "C Register service_key=0xc1", "GOOD");
    expect_reply(&mut bench, "C Write", "GOOD");
    assert_reservation_state(&mut bench, "0xa1 0xb1 0xc1", "ExclusiveAccessAllRegistrants", "ABC");
    assert_eq!(bench.reservation().map(|shown| shown.key), Some(PrKey(0)));
}

#[test]
fn all_registrants_reservation_lives_until_its_last_registrant_is_gone() {
    let mut bench = two_and("WriteExclusiveAllRegistrants");
    expect_reply(&mut bench, "A Register key=0xa1 service_key=0x0", "GOOD");
    assert_reservation_state(&mut bench, "0xb1", "WriteExclusiveAllRegistrants", "B");
    expect_reply(&mut bench, "B Register key=0xb1 service_key=0x0", "GOOD");
    assert_reservation_state(&mut bench, "", "", "");
}

#[test]
fn unregistering_holder_releases_and_notifies_only_for_registrants_only_types() {
    for (kind, attentions) in
        [("WriteExclusive", &[] as &[&str]), ("ExclusiveAccessRegistrantsOnly", &["2A/04"])]
    {
        let mut bench = two_and(kind);
        expect_reply(&mut bench, "A Register key=0xa1 service_key=0x0", "GOOD");
        assert_eq!(bench.drain("B"), attentions, "{kind}");
        assert_reservation_state(&mut bench, "0xb1", "", "");
    }
}

#[test]
fn release_notifies_other_registrants_only_for_shared_types() {
    for kind in ReservationType::ALL {
        let mut bench = two_and(kind.name());
        expect_reply(&mut bench, &format!("A Release key=0xa1 type={}", kind.name()), "GOOD");
        let attentions =
            if kind.is_registrants_only() || kind.is_all_registrants() { vec!["2A/04"] } else { vec![] };
        assert_eq!(bench.drain("B"), attentions, "{kind:?}");
        assert!(bench.drain("A").is_empty(), "the sender knows");
        assert!(bench.drain("C").is_empty(), "a stranger has nothing to learn");
    }
}

#[test]
fn release_by_a_non_holder_with_a_valid_key_has_no_effect() {
    let mut bench = two_and("WriteExclusive");
    expect_reply(&mut bench, "B Release key=0xb1 type=WriteExclusive", "GOOD");
    expect_reply(&mut bench, "B Release key=0xbad type=WriteExclusive", CONFLICT);
    assert_reservation_state(&mut bench, "0xa1 0xb1", "WriteExclusive", "A");
}

#[test]
fn clear_removes_all_keys_and_notifies_the_other_registrants() {
    let mut bench = two_and("WriteExclusive");
    expect_reply(&mut bench, "B Clear key=0xb1", "GOOD");
    assert_eq!(bench.drain("A"), ["2A/03"]);
    assert!(bench.drain("B").is_empty());
    assert!(bench.drain("C").is_empty());
    assert_reservation_state(&mut bench, "", "", "");
}

#[test]
fn preempting_the_holder_takes_its_registration_and_its_reservation() {
    let mut bench = two_and("WriteExclusiveRegistrantsOnly");
    expect_reply(
        &mut bench,
        "B Preempt key=0xb1 service_key=0xa1 type=WriteExclusiveRegistrantsOnly",
        "GOOD",
    );
    assert_eq!(bench.drain("A"), ["2A/05"]);
    assert_reservation_state(&mut bench, "0xb1", "WriteExclusiveRegistrantsOnly", "B");
    expect_reply(&mut bench, "A Write", CONFLICT);
}

#[test]
fn holder_that_preempts_itself_changes_the_type_and_notifies_the_others() {
    let mut bench = two_and("WriteExclusive");
    expect_reply(
        &mut bench,
        "A Preempt key=0xa1 service_key=0xa1 type=ExclusiveAccessRegistrantsOnly",
        "GOOD",
    );
    assert_eq!(bench.drain("B"), ["2A/04"]);
    assert_reservation_state(&mut bench, "0xa1 0xb1", "ExclusiveAccessRegistrantsOnly", "A");
}

#[test]
fn preempting_another_registrant_leaves_the_reservation_and_ignores_the_type() {
    let mut bench = two_and("WriteExclusive");
    expect_reply(&mut bench, "A Preempt key=0xa1 service_key=0xb1 type=99", "GOOD");
    assert_eq!(bench.drain("B"), ["2A/05"]);
    assert_reservation_state(&mut bench, "0xa1", "WriteExclusive", "A");
}

#[test]
fn undefined_type_in_a_preempt_that_would_reserve_changes_nothing() {
    let mut bench = two_and("WriteExclusive");
    expect_reply(&mut bench, "B Preempt key=0xb1 service_key=0xa1 type=2", "CHECK CONDITION 5 24/00");
    assert_reservation_state(&mut bench, "0xa1 0xb1", "WriteExclusive", "A");
    assert_eq!(bench.unit.generation(), 2);
}

#[test]
fn service_key_0_preempts_all_others_of_an_all_registrants_reservation() {
    let mut bench = two_and("WriteExclusiveAllRegistrants");
    expect_reply(&mut bench, "B Preempt key=0xb1 service_key=0x0 type=ExclusiveAccess", "GOOD");
    assert_eq!(bench.drain("A"), ["2A/05"]);
    assert_reservation_state(&mut bench, "0xb1", "ExclusiveAccess", "B");
}

#[test]
fn service_key_0_is_refused_without_an_all_registrants_reservation() {
    for mut bench in [bench_after(&TWO), two_and("WriteExclusive")] {
        expect_reply(
            &mut bench,
            "B Preempt key=0xb1 service_key=0x0 type=WriteExclusive",
            "CHECK CONDITION 5 26/00",
        );
    }
}

#[test]
fn preempting_own_key_under_all_registrants_unregisters_the_sender() {
    let mut bench = two_and("WriteExclusiveAllRegistrants");
    expect_reply(&mut bench, "A Preempt key=0xa1 service_key=0xa1 type=WriteExclusiveAllRegistrants", "GOOD");
    assert!(bench.drain("A").is_empty(), "who asked for it knows");
    assert_reservation_state(&mut bench, "0xb1", "WriteExclusiveAllRegistrants", "B");
}

#[test]
fn only_preempt_and_abort_reports_whose_tasks_are_aborted() {
    let bench = two_and("WriteExclusive");
    let [a, b] = ["A", "B"].map(nexus);
    let wanted = ReservationType::WriteExclusive.into();
    let plain = PrOut::Preempt { service_key: PrKey(0xa1), wanted };
    let abort = PrOut::PreemptAndAbort { service_key: PrKey(0xa1), wanted };
    let send =
        |unit: &LogicalUnit, action| unit.clone().execute(b, Command::Out { key: PrKey(0xb1), action }).data;
    assert_eq!(send(&bench.unit, plain), Data::None);
    assert_eq!(send(&bench.unit, abort), Data::TasksAborted(vec![a]));
}

#[test]
fn sender_that_preempts_its_own_key_keeps_its_tasks() {
    let mut bench = two_and("WriteExclusiveAllRegistrants");
    let wanted = ReservationType::WriteExclusive.into();
    let action = PrOut::PreemptAndAbort { service_key: PrKey(0xa1), wanted };
    let reply = bench.send("A", Command::Out { key: PrKey(0xa1), action });
    assert_eq!((reply.status, reply.data), (ScsiStatus::Good, Data::TasksAborted(vec![])));
    assert_reservation_state(&mut bench, "0xb1", "WriteExclusiveAllRegistrants", "B");
}

#[test]
fn unit_attention_rejects_one_command_except_inquiry() {
    for command in ["Read", "Write", "TestUnitReady", "ReadKeys", "ReadReservation", "ReadFullStatus"] {
        let mut bench = two_and("WriteExclusive");
        expect_reply(&mut bench, "B Preempt key=0xb1 service_key=0xa1 type=ExclusiveAccess", "GOOD");
        expect_reply(&mut bench, "A Inquiry", "GOOD");
        expect_reply(&mut bench, &format!("A {command}"), "CHECK CONDITION 6 2A/05");
        expect_reply(&mut bench, "A TestUnitReady", "GOOD");
    }
    let mut bench = two_and("WriteExclusive");
    expect_reply(&mut bench, "B Preempt key=0xb1 service_key=0xa1 type=ExclusiveAccess", "GOOD");
    expect_reply(&mut bench, "A RegisterAndIgnore service_key=0xa2", "CHECK CONDITION 6 2A/05");
    assert_reservation_state(&mut bench, "0xb1", "ExclusiveAccess", "B");
}

#[test]
fn unit_attentions_are_queued_in_order_without_duplicates() {
    let mut bench = two_and("WriteExclusiveRegistrantsOnly");
    for line in [
        "A Release key=0xa1 type=WriteExclusiveRegistrantsOnly",
        "A Reserve key=0xa1 type=WriteExclusiveRegistrantsOnly",
        "A Release key=0xa1 type=WriteExclusiveRegistrantsOnly",
        "A Clear key=0xa1",
    ] {
        expect_reply(&mut bench, line, "GOOD");
    }
    assert_eq!(bench.drain("B"), ["2A/04", "2A/03"]);
}

#[test]
fn reset_preserves_reservation_state_and_notifies_every_port() {
    let mut bench = two_and("ExclusiveAccess");
    expect_reply(&mut bench, "C Reset", "FUNCTION COMPLETE");
    for port in ["A", "B", "C"] {
        assert_eq!(bench.drain(port), ["29/03"], "{port}");
    }
    assert_reservation_state(&mut bench, "0xa1 0xb1", "ExclusiveAccess", "A");
    assert_eq!(bench.unit.generation(), 2);
}

#[test]
fn login_restores_registration_reservation_and_pending_conditions() {
    let mut bench = two_and("WriteExclusiveRegistrantsOnly");
    bench.unit.login(nexus("A"));
    expect_reply(&mut bench, "A Write", "GOOD");
    expect_reply(
        &mut bench,
        "B Preempt key=0xb1 service_key=0xa1 type=WriteExclusiveRegistrantsOnly",
        "GOOD",
    );
    bench.unit.login(nexus("A"));
    expect_reply(&mut bench, "A Write", "CHECK CONDITION 6 2A/05");
    expect_reply(&mut bench, "A Write", CONFLICT);
}

#[test]
fn power_loss_without_aptpl_clears_keys_and_reservation() {
    let mut bench = two_and("ExclusiveAccess");
    bench.unit.power_cycle();
    expect_reply(&mut bench, "C Write", "CHECK CONDITION 6 29/00");
    expect_reply(&mut bench, "C Write", "GOOD");
    assert_reservation_state(&mut bench, "", "", "");
    assert_eq!(bench.unit.generation(), 0);
}

#[test]
fn power_loss_with_aptpl_resets_only_the_generation() {
    let mut bench = bench_after(&[
        "A Register service_key=0xa1 aptpl=1",
        "B Register service_key=0xb1 aptpl=1",
        "A Reserve key=0xa1 type=ExclusiveAccess",
    ]);
    bench.unit.power_cycle();
    expect_reply(&mut bench, "B Read", "CHECK CONDITION 6 29/00");
    expect_reply(&mut bench, "B Read", CONFLICT);
    assert_reservation_state(&mut bench, "0xa1 0xb1", "ExclusiveAccess", "A");
    assert_eq!(bench.unit.generation(), 0);
}

#[test]
fn last_register_command_sets_aptpl_for_all_registrants() {
    let mut bench = bench_after(&["A Register service_key=0xa1 aptpl=1", "B Register service_key=0xb1"]);
    bench.unit.power_cycle();
    assert_reservation_state(&mut bench, "", "", "");
}

#[test]
fn array_without_persistence_refuses_aptpl_and_registers_nothing() {
    let mut bench = Bench::new(Abilities { persistence: false, ..Abilities::FULL });
    expect_reply(&mut bench, "A Register service_key=0xa1 aptpl=1", "CHECK CONDITION 5 26/00");
    assert_reservation_state(&mut bench, "", "", "");
    expect_reply(&mut bench, "A Register service_key=0xa1", "GOOD");
}

#[test]
fn array_without_reservations_refuses_them_but_serves_io() {
    let mut bench = Bench::new(Abilities::NO_RESERVATIONS);
    assert!(!bench.unit.abilities().reservations);
    for line in [
        "A Register service_key=0xa1",
        "A RegisterAndIgnore service_key=0xa1",
        "A Reserve type=WriteExclusive",
        "A Release type=WriteExclusive",
        "A Clear",
        "A Preempt service_key=0x1 type=WriteExclusive",
        "A PreemptAndAbort service_key=0x1 type=WriteExclusive",
        "A ReadKeys",
        "A ReadReservation",
        "A ReadFullStatus",
    ] {
        expect_reply(&mut bench, line, "CHECK CONDITION 5 20/00");
    }
    for line in ["A Write", "A Read", "A TestUnitReady", "A Inquiry"] {
        expect_reply(&mut bench, line, "GOOD");
    }
}

#[test]
fn array_at_its_registration_limit_refuses_only_new_registrants() {
    let mut bench = Bench::new(Abilities { max_registrations: Some(2), ..Abilities::FULL });
    TWO.iter().for_each(|line| expect_reply(&mut bench, line, "GOOD"));
    expect_reply(&mut bench, "C Register service_key=0xc1", "CHECK CONDITION 5 55/04");
    expect_reply(&mut bench, "C RegisterAndIgnore service_key=0xc1", "CHECK CONDITION 5 55/04");
    expect_reply(&mut bench, "B Register key=0xb1 service_key=0xb2", "GOOD");
    expect_reply(&mut bench, "A Register key=0xa1 service_key=0x0", "GOOD");
    expect_reply(&mut bench, "C Register service_key=0xc1", "GOOD");
    assert_reservation_state(&mut bench, "0xb2 0xc1", "", "");
}

#[test]
fn each_path_of_a_host_registers_separately() {
    let mut unit = LogicalUnit::new(Abilities::FULL);
    let [first, second] = [0, 1].map(|target_port| Nexus { initiator: 1, target_port });
    let register = PrOut::Register { service_key: PrKey(0xa1), persist: false };
    unit.execute(first, Command::Out { key: PrKey(0), action: register });
    let reserve = PrOut::Reserve(ReservationType::ExclusiveAccessRegistrantsOnly.into());
    unit.execute(first, Command::Out { key: PrKey(0xa1), action: reserve });
    assert_eq!(unit.role_of(second), Role::Stranger);
    assert!(!unit.may(second, Access::Read));
    unit.execute(second, Command::Out { key: PrKey(0), action: register });
    assert_eq!(unit.role_of(second), Role::Registrant);
    assert!(unit.may(second, Access::Write));
}

#[test]
fn actions_with_a_wrong_reservation_key_are_conflicts() {
    let of_a_registrant = [
        "B Register key=0xbad service_key=0xb2",
        "B Reserve key=0xbad type=WriteExclusive",
        "B Clear key=0xbad",
        "B Preempt key=0xbad service_key=0xa1 type=WriteExclusive",
        "B PreemptAndAbort key=0xbad service_key=0xa1 type=WriteExclusive",
    ];
    let of_a_stranger = [
        "C Reserve type=WriteExclusive",
        "C Release key=0xa1 type=WriteExclusive",
        "C Clear",
        "C Preempt service_key=0xa1 type=WriteExclusive",
        "C PreemptAndAbort service_key=0xa1 type=WriteExclusive",
    ];
    for line in of_a_registrant.into_iter().chain(of_a_stranger) {
        let mut bench = two_and("WriteExclusive");
        expect_reply(&mut bench, line, CONFLICT);
        assert_reservation_state(&mut bench, "0xa1 0xb1", "WriteExclusive", "A");
        assert_eq!(bench.unit.generation(), 2, "{line}");
    }
    expect_reply(&mut two_and("WriteExclusive"), "B RegisterAndIgnore key=0xbad service_key=0xb2", "GOOD");
}

#[test]
fn repeated_reserve_succeeds_only_for_a_holder_with_the_same_type() {
    for kind in ["WriteExclusive", "ExclusiveAccessRegistrantsOnly", "WriteExclusiveAllRegistrants"] {
        let mut bench = two_and(kind);
        expect_reply(&mut bench, &format!("A Reserve key=0xa1 type={kind}"), "GOOD");
        expect_reply(&mut bench, "A Reserve key=0xa1 type=ExclusiveAccess", CONFLICT);
        let shared = kind == "WriteExclusiveAllRegistrants";
        expect_reply(
            &mut bench,
            &format!("B Reserve key=0xb1 type={kind}"),
            if shared { "GOOD" } else { CONFLICT },
        );
        assert_reservation_state(&mut bench, "0xa1 0xb1", kind, if shared { "AB" } else { "A" });
    }
}

#[test]
fn release_with_the_wrong_type_is_rejected_and_keeps_the_reservation() {
    let mut bench = two_and("WriteExclusive");
    expect_reply(&mut bench, "A Release key=0xa1 type=ExclusiveAccess", "CHECK CONDITION 5 26/04");
    assert_reservation_state(&mut bench, "0xa1 0xb1", "WriteExclusive", "A");
    expect_reply(&mut bench_after(&TWO), "A Release key=0xa1 type=ExclusiveAccess", "GOOD");
}

#[test]
fn preempting_a_key_that_nobody_has_is_a_conflict() {
    for kind in ["WriteExclusive", "ExclusiveAccessAllRegistrants"] {
        let mut bench = two_and(kind);
        expect_reply(&mut bench, &format!("B Preempt key=0xb1 service_key=0x77 type={kind}"), CONFLICT);
        expect_reply(
            &mut bench,
            &format!("B PreemptAndAbort key=0xb1 service_key=0x77 type={kind}"),
            CONFLICT,
        );
        assert_reservation_state(
            &mut bench,
            "0xa1 0xb1",
            kind,
            if kind == "WriteExclusive" { "A" } else { "AB" },
        );
    }
}

#[test]
fn generation_counts_only_registration_changes() {
    let mut bench = Bench::default();
    for (line, counted) in [
        ("A Register service_key=0xa1", 1),
        ("B RegisterAndIgnore service_key=0xb1", 2),
        ("A Reserve key=0xa1 type=WriteExclusiveRegistrantsOnly", 2),
        ("A ReadKeys", 2),
        ("A ReadReservation", 2),
        ("A Release key=0xa1 type=WriteExclusiveRegistrantsOnly", 2),
        ("A Preempt key=0xa1 service_key=0xb1 type=WriteExclusive", 3),
        ("C Register service_key=0xc1", 4),
        ("A PreemptAndAbort key=0xa1 service_key=0xc1 type=WriteExclusive", 5),
        ("A Register key=0xa1 service_key=0x0", 6),
        ("A Register service_key=0xa1", 7),
        ("A Clear key=0xa1", 8),
    ] {
        expect_reply(&mut bench, line, "GOOD");
        drain_all(&mut bench);
        assert_eq!(bench.unit.generation(), counted, "{line}");
    }
}

#[test]
fn preempt_with_the_same_type_does_not_notify_other_registrants() {
    let mut bench = two_and("WriteExclusive");
    expect_reply(&mut bench, "C Register service_key=0xc1", "GOOD");
    expect_reply(&mut bench, "B Preempt key=0xb1 service_key=0xa1 type=WriteExclusive", "GOOD");
    assert!(bench.drain("C").is_empty());
    assert_reservation_state(&mut bench, "0xb1 0xc1", "WriteExclusive", "B");
}

#[test]
fn rights_change_with_registrants_and_the_reservation_but_not_with_a_new_key() {
    let mut bench = Bench::default();
    for (line, changes) in [
        ("A Register service_key=0xa1", true),
        ("A Register key=0xa1 service_key=0xa2", false),
        ("A Reserve key=0xa2 type=WriteExclusive", true),
    ] {
        let before = bench.unit.rights();
        expect_reply(&mut bench, line, "GOOD");
        assert_eq!(bench.unit.rights() != before, changes, "{line}");
    }
}

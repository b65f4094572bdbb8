//! The figure of two sites, against the worked examples (facts: replication §9).

use lab_figures::player::Player;
use lab_figures::sheet::Action;
use lab_kernel::SimDuration;
use lab_units::{Bytes, VmId};
use lab_view::availability::availability;
use lab_view::recovery::{CopyKind, Recovery, recovery};
use lab_world::sites::{State, Unsaved, WRITE_SIZE};

use crate::sheets::layout_faults;
use crate::{open, replay, sentence};

fn open_with(settings: &str) -> Player {
    open(&format!("figure-two-sites{settings}"))
}

/// As the lab sees SQL1 at the moment shown.
fn in_lab(player: &Player) -> Recovery {
    let session = &player.runs()[0].session;
    recovery(session.world(), session.now(), VmId(0)).expect("the lab has sites")
}

fn spoken(player: &Player) -> String {
    player.draw((1_088, 610)).expect("the runs have finished").description.sentences()
}

fn labels(player: &Player) -> Vec<&str> {
    player.track().expect("the runs have finished").chapters.iter().map(|it| it.label.as_str()).collect()
}

fn press_fire_button(player: &mut Player) {
    let hotspots = player.draw((1_088, 610)).expect("the runs have finished").hotspots;
    let button =
        hotspots.into_iter().find(|it| it.button.as_ref().is_some_and(|it| it.0.starts_with("Burn")));
    let Action::Set(changes) = button.expect("the fire has a button").action else {
        panic!("the button changes a setting")
    };
    player.set(&changes);
    replay(player);
}

#[test]
fn e2_fire_between_cycles_loses_the_open_log() {
    let player = open_with("&writes=1&fire=240");
    let lost = Unsaved { span: SimDuration::from_secs(240), bytes: Bytes::mib(240) };
    assert_eq!(in_lab(&player).loss.unwrap().lost, lost);
    assert_eq!(
        sentence(&player),
        "The fire cost the last 4 min of writes (240 MB). Users waited 5 min 32 s."
    );
    assert!(spoken(&player).contains("Second site: SQL1 runs here. Disk as of 0:00:00."));

    let session = &player.runs()[0].session;
    let lab = availability(session.world(), session.log(), session.now()).pop().unwrap();
    assert_eq!(lab.lost.as_millis() / 1_000, 332);
}

#[test]
fn e3_fire_during_a_transfer_loses_more_than_the_interval() {
    assert!(spoken(&open_with("&writes=1&fire=320")).contains("Lost data (RPO): 5 min 20 s, 320 MB."));
    assert!(spoken(&open_with("&writes=1&fire=330")).contains("Lost data (RPO): 30 s, 30 MB."));
    assert_eq!(
        sentence(&open_with("&writes=1&interval=30&fire=0")),
        "A fire at the worst moment would have cost 32.7 s of writes (32.7 MB)."
    );
}

/// The example's guest writes 1.2 times what the link carries; this one writes 1.26 times as much.
#[test]
fn e4_each_transfer_takes_longer_on_a_slow_link() {
    let player = open_with("&writes=10&link=70&fire=0");
    let CopyKind::Replica { state, arrivals, .. } = in_lab(&player).copy.unwrap().kind else {
        panic!("the default is Hyper-V Replica")
    };
    let seconds: Vec<u64> = arrivals.iter().map(|it| it.time.since(it.shown).as_millis() / 1_000).collect();
    assert!(seconds.ends_with(&[378, 478]), "{seconds:?}");
    assert_eq!(state, State::Replicating);
    assert_eq!(labels(&player), ["Log", "Transfer", "Backlog", "Result"]);
}

#[test]
fn e11_synchronous_writes_are_slower_and_asynchronous_ones_are_lost() {
    for (kind, writes_per_second, lost) in
        [("synchronous", 192, "none"), ("asynchronous", 800, "2.5 ms, 128 KB")]
    {
        let mut player = open_with(&format!("&kind={kind}&writes=50&link=1000"));
        assert!(spoken(&player).contains(&format!("Lost data (RPO): {lost}.")), "{}", spoken(&player));
        player.scrub(100);
        assert_eq!(in_lab(&player).write_rate.0 / 8 / WRITE_SIZE.0, writes_per_second);
    }
}

#[test]
fn first_sentence_names_what_slows_synchronous_writes() {
    for (settings, words) in [
        ("", "Each write waits 5.2 ms until the second site has it too"),
        ("&distance=5000", "Each write waits 50.2 ms for the second site. That wait slows SQL1 to 1.2 MB/s."),
        ("&link=10", "so the link slows SQL1 to 1.1 MB/s."),
    ] {
        let mut player = open_with(&format!("&kind=synchronous{settings}"));
        player.scrub(0);
        assert!(sentence(&player).contains(words), "{}", sentence(&player));
    }
}

#[test]
fn everything_is_lost_without_a_usable_copy() {
    for (settings, chapters) in [
        ("&kind=none", &["No copy", "Fire", "Result"][..]),
        ("&kind=asynchronous&writes=50", &["Stream", "Backlog", "Overflow", "Fire", "Result"]),
    ] {
        let player = open_with(settings);
        assert_eq!(labels(&player), chapters);
        assert!(spoken(&player).contains("Lost data (RPO): everything. Downtime (RTO): 7 min so far."));
    }
}

#[test]
fn table_shows_the_same_fire_with_each_kind_of_copy() {
    let mut player = open_with("");
    while player.has_work() {
        player.work();
    }
    let sheet = player.draw((390, 500)).expect("the runs have finished");
    let table = [
        ["Hyper-V Replica", "4 min 20 s", "5 min 32 s", "none"],
        ["Synchronous", "none", "4 min 57 s", "5.2 ms"],
        ["Asynchronous", "2.5 ms", "5 min 33 s", "200 µs"],
        ["None", "everything", "no end", "none"],
    ];
    assert_eq!(sheet.description.rows("Same fire, other kind of copy"), table);
}

#[test]
fn button_burns_the_site_at_the_time_shown_and_then_undoes_the_fire() {
    let mut player = open_with("");
    player.scrub(player.track().unwrap().places(0).1);
    press_fire_button(&mut player);
    assert_eq!(player.address(), "figure-two-sites&fire=295");
    assert!(sentence(&player).starts_with("A fire destroys the main site"));
    press_fire_button(&mut player);
    assert_eq!(player.address(), "figure-two-sites&fire=0");
    assert_eq!(player.chapter().unwrap().label, "Log");
}

#[test]
fn result_stays_on_screen_while_the_fire_is_dragged() {
    let mut player = open_with("&fire=320");
    player.scrub(player.place() - 500);
    player.set(&[("fire", 1_000)]);
    replay(&mut player);
    assert!(sentence(&player).starts_with("The fire cost the last 6 min 40 s"), "{}", sentence(&player));
}

#[test]
fn every_extreme_setting_draws_within_its_sheet() {
    let kinds = [
        "&interval=30",
        "&interval=900",
        "&kind=synchronous&distance=10",
        "&kind=synchronous&distance=10000",
        "&kind=asynchronous&distance=10000",
        "&kind=none",
    ];
    let mut faults = Vec::new();
    for kind in kinds {
        for load in ["&writes=1&link=1000", "&writes=50&link=10"] {
            for fire in [0, 5, 1_200] {
                faults.extend(layout_faults(&format!("figure-two-sites{kind}{load}&fire={fire}")));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

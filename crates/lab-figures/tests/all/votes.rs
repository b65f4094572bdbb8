//! Cards, bars, caption and the opened lab show one count of votes, in every chapter.

use lab_figures::controls::Settings;
use lab_figures::player::Player;
use lab_figures::{Figure, address};
use lab_kernel::Rng;
use lab_session::link;
use lab_view::cluster::{Vote, VoteCount, sides};

use crate::{open, random_settings, sentence};

/// Each `2 of 3` in a text.
fn fractions(text: &str) -> Vec<(u32, u32)> {
    let words: Vec<&str> = text.split([' ', ':', '.', ',']).collect();
    let fraction =
        |[held, of, total]: &[&str; 3]| (*of == "of").then_some((held.parse().ok()?, total.parse().ok()?));
    words.array_windows().filter_map(fraction).collect()
}

fn every_setting(figure: &dyn Figure) -> Vec<Settings> {
    (0..figure.about().defaults.len()).fold(vec![Settings::default_of(figure)], |all, index| {
        let vary = |settings: Settings| {
            let control = figure.controls(&settings).swap_remove(index);
            control.values.into_iter().map(move |value| settings.with(&[(control.key, value)]).fitted(figure))
        };
        all.into_iter().flat_map(vary).collect()
    })
}

/// Checks the end of every chapter, where a key press stops.
fn assert_one_count(address: &str) {
    let mut player = open(address);
    let track = player.track().expect("the figure has a track").clone();
    for index in 0..track.chapters.len() {
        player.scrub(track.places(index).1);
        let counts = counts_in_the_lab(&player);
        let spoken = player.draw((1_568, 900)).expect("it can be drawn").description.sentences();
        let place = format!("{address}, chapter {index}: {} / {spoken}", sentence(&player));
        let mut expected: Vec<_> = counts.iter().map(|side| (side.held().0, side.total().0)).collect();
        assert!(fractions(sentence(&player)).iter().all(|it| expected.contains(it)), "{place}");
        if address.starts_with("figure-shared-disk") {
            continue;
        }
        let mut bars = fractions(&spoken);
        [&mut bars, &mut expected].into_iter().for_each(|all| all.sort_unstable());
        assert_eq!(bars, expected, "{place}");
        let cards = spoken.matches(": 1 vote.").count();
        let present = counts.iter().flat_map(VoteCount::votes).filter(|vote| *vote == Vote::Present);
        assert_eq!(cards, present.count(), "{place}");
    }
}

/// The sides of each run, as the lab counts them after "Open in the lab".
fn counts_in_the_lab(player: &Player) -> Vec<VoteCount> {
    let opened = player
        .runs()
        .iter()
        .map(|run| link::open(&link::encode(&run.session).expect("it fits a link")).expect("it opens"));
    opened.flat_map(|lab| sides(lab.session.world())).collect()
}

#[test]
fn the_quorum_figure_shows_one_count() {
    for cut in ["witness=none&cut=2", "cut=2&witness-lost=1", "cut=1", "nodes=7&cut=3", "nodes=7&cut=3&n1=1"]
    {
        assert_one_count(&format!("figure-quorum&{cut}"));
    }
    let (figure, mut rng) = (address::read("figure-quorum").figure, Rng::stream(4, "votes"));
    for _ in 0..lab_effort::quick_or_long(30, 2_000) {
        assert_one_count(&address::write(&*figure, &random_settings(&*figure, &mut rng), None));
    }
}

#[test]
fn the_failover_and_shared_disk_figures_show_one_count() {
    for figure in ["figure-failover", "figure-shared-disk"].map(|it| address::read(it).figure) {
        for settings in lab_effort::sample(every_setting(&*figure), 13) {
            assert_one_count(&address::write(&*figure, &settings, None));
        }
    }
}

use lab_figures::address;
use lab_figures::player::Player;

use crate::{open, replay};

fn label(player: &Player) -> &str {
    &player.chapter().expect("it has played").label
}

#[test]
fn every_chapter_stays_on_screen_long_enough_however_short_it_is() {
    let player = open("figure-migration");
    let track = player.track().unwrap();
    for index in 0..track.chapters.len() {
        let (first, last) = track.places(index);
        assert!(last - first > 1_500, "{:?}", track.chapters[index]);
        assert_eq!((track.index_at(first), track.index_at(last)), (index, index));
    }
    assert_eq!(track.speed(1).as_deref(), Some("7× faster"));
}

#[test]
fn first_key_press_plays_a_chapter_and_second_skips_to_its_end() {
    let read = address::read("figure-migration");
    let mut player = Player::new(read.figure, read.settings, None, false);
    replay(&mut player);
    player.scrub(0);
    player.step_forward();
    player.tick(60_000);
    assert_eq!((label(&player), player.is_playing()), ("Setup", false));
    player.step_forward();
    player.tick(10);
    player.step_forward();
    assert_eq!((player.place(), player.is_playing()), (player.track().unwrap().places(1).1, false));
    player.step_back();
    assert_eq!(label(&player), "Setup");
}

#[test]
fn control_falls_back_to_its_nearest_valid_value() {
    let mut player = open("figure-quorum&nodes=7&cut=6&n7=1");
    player.set(&[("nodes", 3)]);
    assert_eq!(player.address(), "figure-quorum&nodes=3&cut=2");
}

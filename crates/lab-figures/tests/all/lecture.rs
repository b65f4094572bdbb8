use lab_figures::address;
use lab_figures::lecture::{Place, SCENES};
use lab_figures::player::Player;

use crate::replay;

fn open_scene(fragment: &str) -> Player {
    let mut player = Place::read(fragment).expect("the lecture has this scene").player(true);
    replay(&mut player);
    // This is enough for the pinned setting and the first further runs.
    (0..3_000).for_each(|_| player.work());
    player
}

#[test]
fn every_scene_has_a_sound_address() {
    assert!(SCENES.iter().all(|scene| !address::read(scene.address).is_damaged));
    let index = |fragment| Place::read(fragment).map(|it| it.index);
    assert_eq!(
        ["lecture", "lecture-2", "lecture-2&result", "lecture-99"].map(index),
        [Some(0), Some(1), Some(1), None]
    );
}

#[test]
fn a_scene_asks_first_and_each_key_press_brings_a_new_sentence() {
    for number in 1..=SCENES.len() {
        let mut player = open_scene(&format!("lecture-{number}"));
        let sheet = player.draw((1_088, 610)).unwrap();
        let shown: Vec<&str> = sheet.labels.iter().map(|it| it.1.as_str()).collect();
        let told = ["waited", "wait ", "Pass ", "Pause", "under 1 s", "urvives", "pinned", "Limited", "Save"];
        let given_away = |label: &&&str| {
            told.iter().any(|it| label.contains(it))
                && !label.starts_with("Users'")
                && !label.starts_with('F')
        };
        assert_eq!(shown.iter().find(given_away), None, "scene {number}");
        assert!(
            player.comparison().is_none() && player.sentence().unwrap().starts_with("What do you expect?")
        );

        let mut sentences = vec![player.sentence().unwrap().to_owned()];
        while player.step_forward() {
            sentences.push(player.sentence().unwrap().to_owned());
        }
        assert!(sentences.is_sorted_by(|one, next| one != next), "{sentences:#?}");
        assert_eq!(player.comparison().is_some(), SCENES[number - 1].address.contains("pinned"));
        while player.step_back() {
            sentences.pop();
            assert_eq!(player.sentence(), sentences.last().map(String::as_str));
        }
    }
}

#[test]
fn one_step_back_from_a_question_is_the_result_of_the_scene_before() {
    let back = Place::read("lecture-3").and_then(Place::previous).unwrap();
    assert!(open_scene(&back.fragment()).sentence().unwrap().ends_with("the copy never caught up."));
}

#[test]
fn the_result_of_a_scene_answers_its_question() {
    for (number, words) in [
        (8, "The cluster keeps running"),
        (9, "The cluster stops, because it has 2 of 5 votes"),
        (13, "On 2022, users never waited, because this version removes a silent host only after 20 s."),
    ] {
        let player = open_scene(&format!("lecture-{number}&result"));
        assert!(player.sentence().unwrap().contains(words), "{:?}", player.sentence());
    }
}

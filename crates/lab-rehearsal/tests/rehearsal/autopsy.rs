//! Incidents told afterwards as files.

use lab_import::story::{RootCause, explain};
use lab_incident::Draw;
use lab_rehearsal::{Autopsy, example_files};

use crate::support::read;

#[test]
fn an_autopsy_has_the_cause_of_its_seed_and_its_files_hold_the_evidence() {
    for seed in 1..=4 {
        let (autopsy, (night, lab)) =
            (Autopsy::of(seed).unwrap(), Draw::of(Autopsy::incident_seed(seed)).night().unwrap());
        assert_eq!(autopsy.cause, night.incident().cause.name);
        assert!(autopsy.choices.len() >= 3 && autopsy.choices.iter().any(|it| it.name == autopsy.cause));
        assert!(autopsy.targets.iter().all(|it| autopsy.suspects.contains(it)), "{seed}");
        let output = night.sighting().unwrap().output_in(&lab);
        assert!(autopsy.files.iter().any(|(_, text)| text.contains(&output)), "{seed}");
        let title = &night.incident().cause.title;
        assert!(
            autopsy.files.iter().all(|(_, text)| !text.contains(title) && !text.contains("-Lab")),
            "{seed}"
        );
    }
}

#[test]
fn the_example_of_the_import_is_explained_by_its_two_causes() {
    let causes: Vec<RootCause> =
        explain(&read(&example_files())).causes.iter().map(|it| it.root_cause).collect();
    assert!(causes.contains(&RootCause::WitnessLost) && causes.contains(&RootCause::PowerLost), "{causes:?}");
}

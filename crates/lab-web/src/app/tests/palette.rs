//! The palette, with the real wizards behind it.

use crate::features::palette::items::{Effect, MenuItem};
use crate::features::{palette, wizard};
use crate::state::lab::Lab;
use crate::state::object::ObjectRef;
use crate::state::route::Route;
use crate::state::wizards::ObstacleCheck;
use crate::widget::{glossary, vmware};

fn find(lab: &Lab, (selected, typed): &(Option<ObjectRef>, String)) -> (Vec<MenuItem>, usize) {
    palette::find(lab, &(*selected, typed.clone(), ObstacleCheck(wizard::obstacle)))
}

fn labels(typed: &str, selected: Option<ObjectRef>) -> Vec<(String, bool)> {
    let lab = Lab::open(&Route::Break).expect("is a lab");
    let (found, _) = find(&lab, &(selected, typed.to_owned()));
    found.into_iter().map(|item| (item.label, item.refused.is_some())).collect()
}

#[test]
fn palette_matches_words_in_any_order() {
    let vm = ObjectRef::parse("vm-0");
    let found = labels("live move sql1", vm);
    assert_eq!(found, [("Move SQL1 to HV2, live".to_owned(), false)]);
    let found = labels("start sql1", vm);
    assert!(found.contains(&("Start SQL1".to_owned(), true)), "it runs already: {found:?}");
}

#[test]
fn objects_and_panels_are_found_without_a_selection() {
    assert_eq!(labels("web1", None), [("Go to WEB1".to_owned(), false)]);
    assert_eq!(labels("show quorum", None), [("Show: Quorum".to_owned(), false)]);
    assert!(labels("zebra", None).is_empty());
    assert!(labels("undo", None).iter().all(|(_, refused)| *refused), "nothing was done yet");
}

#[test]
fn every_wizard_is_found_and_unavailable_ones_give_a_reason() {
    for wizard in crate::state::wizards::all(None) {
        let kind = if wizard.is_replaced() { "build" } else { "wizard" };
        let found = labels(&format!("{} {kind}", wizard.title.to_lowercase()), None);
        assert!(found.iter().any(|(label, _)| *label == format!("{}…", wizard.title)), "{}", wizard.title);
    }
    let lab = Lab::open(&Route::Build).expect("is a lab");
    let found = |typed: &str| {
        let (found, _) = find(&lab, &(None, typed.to_owned()));
        let item = found.into_iter().next().unwrap_or_else(|| panic!("{typed} finds nothing"));
        (item.label, item.refused.map(|reason| reason.fact.to_string()))
    };
    assert_eq!(found("new host"), ("New host…".to_owned(), None));
    assert_eq!(found("quorum wizard").1.as_deref(), Some("There is no cluster."));
    assert!(found("create cluster wizard").1.is_some(), "there is no host");
}

#[test]
fn palette_seeks_to_a_time_and_refuses_one_outside_the_run() {
    let mut lab = Lab::open(&Route::Break).expect("is a lab");
    lab.session.advance_by(lab_kernel::SimDuration::from_secs(600));
    let found = |typed: &str| find(&lab, &(None, typed.to_owned())).0.into_iter().next().expect("is found");
    assert_eq!(
        (found("5m").label.as_str(), found("0:05:00").label.as_str()),
        ("Go to 00:05:00.000", "Go to 00:05:00.000")
    );
    assert_eq!(found("go to 5:00").refused, None);
    let far = found("go to 9h").refused.map(|reason| reason.fact.to_string());
    assert!(far.is_some_and(|fact| fact.starts_with("This run goes from 00:0")), "as the console says");
}

#[test]
fn glossary_terms_are_listed_before_destructive_actions() {
    let lab = Lab::open(&Route::Break).expect("is a lab");
    for term in glossary::ALL {
        let (found, _) = find(&lab, &(ObjectRef::parse("host-0"), term.word.to_owned()));
        let at = found.iter().position(|item| item.effect == Effect::Define(term)).expect(term.word);
        assert!(found[..at].iter().all(|item| !item.breaks), "{}", term.word);
        assert!(term.definition.ends_with('.') && term.definition.is_ascii(), "{}: a sentence", term.word);
    }
    assert!(labels("csv", None).iter().any(|(label, _)| label.starts_with("Cluster Shared Volume: ")));
    assert!(labels("qu", None).iter().all(|(label, _)| !label.starts_with("Quorum: ")), "too few letters");
}

#[test]
fn vmware_term_is_explained_first_and_lists_equivalent_commands() {
    let first = |typed| labels(typed, None).remove(0).0;
    assert_eq!(first("vMotion SQL1"), "Move SQL1 to HV2, live");
    assert_eq!(first("hv1 maintenance mode"), "Pause HV1, drain roles");
    assert_eq!(first("snapshot sql1"), "Take a checkpoint");
    assert!(first("VMFS").starts_with("Datastore: ") && first("port groups").starts_with("Port group: "));
    assert!(first("vmot").starts_with("vMotion: ") && first("host ha").starts_with("Open: host HA"));
    let rest = |typed| vmware::named_in(typed).map(|(it, rest)| (it.term.word, rest.join(" ")));
    assert_eq!(rest("HV-01 Maintenance-Mode"), Some(("Maintenance mode", "hv-01".into())));
    assert_eq!((rest("storage vmotion"), rest("sql-ha-1")), (Some(("Storage vMotion", String::new())), None));
    let lab = Lab::open(&Route::Break).expect("is a lab");
    let found = |object, typed: &str| find(&lab, &(ObjectRef::parse(object), typed.to_owned())).0;
    for it in vmware::ALL {
        assert_eq!(found("host-0", it.term.word)[0].effect, Effect::Define(&it.term));
        for ours in it.ours {
            let is_found = |object| {
                found(object, it.term.word)[1..].iter().any(|item| item.label.to_lowercase().contains(ours))
            };
            assert!(["host-0", "vm-0", "cluster"].into_iter().any(is_found), "{ours}");
        }
    }
}

#[test]
fn definitions_are_listed_before_refused_commands() {
    let found = labels("quorum", None);
    let term = found.iter().position(|(label, _)| label.starts_with("Quorum: ")).expect("it is a term");
    assert!(found[..term].iter().all(|(_, refused)| !refused), "{found:?}");
}

#[test]
fn palette_finds_settings_and_branches() {
    for (typed, label) in [
        ("speed 10×", "Speed: 10×"),
        ("hide tree", "Show or hide: tree"),
        ("letters", "Single-key shortcuts: turn off"),
        ("stops error", "Time stops by itself when an error is logged"),
        ("theme dark", "Theme: dark"),
        ("branch main", "Show the branch main"),
    ] {
        assert!(
            labels(typed, None).iter().any(|(found, _)| found == label),
            "{typed}: {:?}",
            labels(typed, None)
        );
    }
}

#[test]
fn palette_finds_a_command_by_object_name_regardless_of_selection() {
    let lab = Lab::open(&Route::Break).expect("is a lab");
    for selected in ["", "vm-0", "host-0"] {
        let first =
            |typed: &str| find(&lab, &(ObjectRef::parse(selected), typed.to_owned())).0.remove(0).label;
        assert_eq!(first("move sql1"), "Move SQL1 to HV2, live");
        assert_eq!(first("drain hv1"), "Pause HV1, drain roles");
        assert_eq!(first("cut power hv2"), "Cut power to HV2");
        assert_eq!([first("hv2 host"), first("go to sql1")], ["Go to HV2", "Go to SQL1"]);
        let (moves, _) = find(&lab, &(ObjectRef::parse(selected), "move sql1".to_owned()));
        assert!(moves.iter().all(|it| !it.label.starts_with("Remove the role")));
    }
}

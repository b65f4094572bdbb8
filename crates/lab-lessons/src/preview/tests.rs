use std::rc::Rc;

use super::*;
use crate::{Lesson, Saved, course};

const LESSON: &str = "---\ntitle: Move\n---\n```start\nUse-LabPreset two-node-csv\n```\nIt is on \
    {{ (Get-ClusterGroup SQL1).OwnerNode }}.\n```predict\nDoes it stop?\n- [ ] Yes\n  No.\n- [x] Hardly\n```\n\
    ```button Move it\nMove-ClusterVirtualMachineRole SQL1 -Node HV2\n```\n```check Moved\nSQL1 online on HV2\n```\n";

fn read(text: &str) -> Rc<Lesson> {
    Rc::new(Lesson::read(text).expect("it is a lesson"))
}

fn preview_of(lesson: &Rc<Lesson>, variant: u32) -> Option<(Preview, Session)> {
    let opening = Opening::prepare(lesson, variant).expect("it starts")?;
    Preview::begin(Opening::read(&opening.line())?)
}

/// The card of the real lesson, after the learner has chosen and pressed the first button of a preview.
fn taken_over(lesson: &Rc<Lesson>, (mut preview, mut shown): (Preview, Session)) -> (Card, Session, Session) {
    preview.pick(0);
    assert!(preview.press(0, &mut shown));
    shown.advance_by(SimDuration::from_secs(120));
    assert!(!preview.press(0, &mut shown), "its commands fit only the start");
    let (mut attempt, mut session) = Attempt::begin(lesson.clone(), 1).expect("it starts");
    assert!(attempt.take_over(&preview, &shown, &mut session).expect("it runs").is_some());
    (attempt.look(&session, "").expect("its checks run"), session, shown)
}

#[test]
fn every_lesson_of_the_course_looks_the_same_in_its_preview() {
    // A preview shows the picture, so a blind lesson has none.
    for (name, lesson) in course::lessons().filter(|(_, lesson)| !lesson.begins_blind()) {
        let (variant, lesson) = (lesson.variants, Rc::new(lesson));
        let (mut preview, shown) = preview_of(&lesson, variant).unwrap_or_else(|| panic!("{name} has none"));
        let (mut attempt, session) = Attempt::begin(lesson, variant).expect("it starts");
        assert_eq!(shown.digest(), session.digest(), "{name}");
        for _ in 0..2 {
            let card = attempt.look(&session, "").expect("its checks run");
            assert_eq!(
                (preview.card(&shown), preview.panels(None)),
                (card.clone(), attempt.panels()),
                "{name}"
            );
            let wrong = card.question.map_or(0, |question| usize::from(question.right == 0));
            attempt.pick(wrong);
            preview.pick(wrong);
        }
    }
}

#[test]
fn answers_and_clicks_in_the_preview_count_in_the_full_lesson() {
    let lesson = read(LESSON);
    let (card, session, shown) = taken_over(&lesson, preview_of(&lesson, 1).expect("it has one"));
    assert_eq!((card.phase, card.picked, card.points), (Phase::Passed, Some(0), 1));
    assert_eq!(session.digest(), shown.digest());
}

#[test]
fn a_forged_starting_lab_earns_no_points() {
    let solved = "two-node-csv\nMove-ClusterVirtualMachineRole SQL1 -Node HV2";
    let forged = LESSON.replace("SQL1 -Node", "WEB1 -Node").replace("two-node-csv", solved);
    let forged = preview_of(&read(&forged.replace("online on HV2", "offline")), 1).expect("it has one");
    let (card, ..) = taken_over(&read(LESSON), forged);
    assert_eq!((card.phase, card.points), (Phase::Doing, 0));
}

#[test]
fn a_lesson_link_includes_its_preview_only_if_it_still_fits_a_qr_code() {
    let lesson = read(LESSON);
    let plain = lesson.link(1).expect("it fits");
    let link = |site: usize| Opening::link(&lesson, 1, &"a".repeat(site)).expect("it fits");
    let room = 2_953 - plain.len();
    assert_eq!([0, room, room + 1].map(|site| link(site) == plain), [false, true, false]);
    let saved = Saved::read(&link(0)).expect("it is a link");
    assert!(saved.is_same_work(&Saved::fresh(&lesson, 1)));
    assert_eq!(Opening::of(&saved), Opening::prepare(&lesson, 1).expect("it starts"));
    let (attempt, session, _) = saved.play(lesson.clone()).expect("it plays");
    assert_eq!(Opening::of(&Saved::of(&attempt, &session).expect("it fits")), None);
}

/// Lines are added to this file, never changed.
#[test]
fn links_from_earlier_releases_still_show_their_preview() {
    for link in include_str!("../../../../tests/links/openings-v1.txt").lines() {
        let opening = Opening::of(&Saved::read(link).expect("it is a link")).expect("it has an opening");
        let (preview, session) = Preview::begin(opening).expect("its start is played");
        assert_eq!(preview.card(&session).text.trim(), "It is on HV1.");
    }
}

#[test]
fn a_preview_records_whether_it_needs_storage_spaces_direct() {
    let needs = |from, to| {
        let opening = Opening::prepare(&read(&LESSON.replace(from, to)), 1).expect("it starts");
        opening.expect("it has one").needs_late_code()
    };
    assert!(!needs("", ""));
    assert!(needs("two-node-csv", "two-node-csv\nAdd-LabDrive HV1 -Media SSD -Size 1TB"));
    assert!(needs("-Node HV2", "-Node HV2; Add-LabDrive HV1 -Media SSD -Size 1TB"));
}

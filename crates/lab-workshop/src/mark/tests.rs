//! Classes of simulated learners. What each should get is worked out from what they were told to do.

mod files;

use std::rc::Rc;

use lab_incident::{Cause, Draw};
use lab_lessons::exam::Exam;
use lab_lessons::incident::Marks;
use lab_lessons::{Attempt, Lesson, LessonSet, Member, Phase, Saved, SolutionCost};
use lab_shell::Shell;

use super::*;
use crate::HandIn;

const SITE: &str = "https://lab.example/";

/// Worth 1 point for its prediction and `number` for its check. No two numbers have the same solution.
fn lesson(number: u32) -> Rc<Lesson> {
    let text = format!(
        "---\ntitle: Lesson {number}\n---\n```start\nUse-LabPreset two-node-csv\n$Vm = 'SQL1'\n```\n\
         ```predict 1 point\nWhere is **{{{{ $Vm }}}}**?\n- [x] Here\n- [ ] There\n  No.\n- [ ] Gone\n  No.\n```\n\
         ```check {number} points: Set\n(Get-ClusterGroup SQL1).FailoverThreshold -eq 1{number}\n```\n\
         ```hint\nLook.\n```\n```solution\n{}\n```\n\
         ```wrong\ntry: {WRONG_WAY}\nwhen: used Priority\nsay: Not the priority.\n```\n",
        solution(number)
    );
    Rc::new(Lesson::read(&text).unwrap())
}

const WRONG_WAY: &str = "(Get-ClusterGroup SQL1).Priority = 3000";

fn solution(number: u32) -> String {
    format!("(Get-ClusterGroup SQL1).FailoverThreshold = 1{number}")
}

#[derive(Clone, Copy, Default)]
struct Work {
    choice: usize,
    /// The second is the solution.
    hints: usize,
    goes_wrong: bool,
    solves: bool,
}

const PERFECT: Work = Work { choice: 0, hints: 0, goes_wrong: false, solves: true };

fn attempt(lesson: &Rc<Lesson>, work: Work) -> Saved {
    let (mut attempt, mut session) = Attempt::begin(lesson.clone(), 1).unwrap();
    attempt.pick(work.choice);
    (0..work.hints).for_each(|_| attempt.hint());
    if work.goes_wrong {
        Shell::new().run(WRONG_WAY, &mut session);
        attempt.look(&session, "").unwrap();
        attempt.take_back(&mut session).unwrap();
    }
    if work.solves {
        Shell::new().run(&solution(lesson.points() - 1), &mut session);
    }
    attempt.look(&session, "").unwrap();
    Saved::of(&attempt, &session).unwrap()
}

fn course_line(name: &str, attempts: &[Saved], time: u32) -> String {
    let mut bundle = Saved::bundle(attempts);
    bundle.note_handed_in_at(time);
    HandIn::of_course(bundle, name, "Monday", attempts.len(), SITE).unwrap().line
}

fn class_of(lessons: &[Rc<Lesson>], text: &str) -> Class {
    marked_on(Lessons::new(lessons.to_vec(), Vec::new()), text)
}

fn marked_on(lessons: Lessons, text: &str) -> Class {
    let mut class = Class::new(lessons, Replays::default());
    find("chat", text).iter().for_each(|found| class.add(found));
    class
}

/// The rows of the class sheet.
fn marks(class: &Class, rules: Rules) -> Vec<String> {
    class.table(rules).class_sheet().rows.iter().map(|row| row.join(",")).collect()
}

/// A closed first try at this cause, with or without its reference repair. It claims all four results.
fn night_with(cause: &str, is_repaired: bool) -> Saved {
    let draw = Draw { cause: Cause::named(cause), ..Draw::of(1) };
    let ((mut night, mut lab), mut shell) = (draw.night().unwrap(), Shell::new());
    night.equip(&mut shell);
    if is_repaired {
        shell.run(&night.solution().unwrap(), &mut lab);
    }
    night.is_closed = true;
    let claim = Marks { is_diagnosed: true, is_within_par: true, is_harmless: true, lasts: true };
    night.save(&lab, Some(claim)).unwrap()
}

#[test]
fn the_readiness_of_a_class_comes_from_replays_and_not_from_claims() {
    let first = [night_with("quarantine", true), night_with("cluster-port", true)];
    let second = [night_with("node-power", true), night_with("quarantine", false)];
    let class =
        class_of(&[], &format!("{}\n{}", course_line("P1", &first, 9), course_line("P2", &second, 9)));
    let rows = class.table(Rules::default()).readiness_sheet().rows;
    assert_eq!(rows, [["P1", "Ready (2 of 2 solved)"], ["P2", "Not yet (1 of 2 solved)"]]);
}

#[test]
fn thirty_learners_with_ten_lessons_each_are_marked_correctly() {
    let work = |learner: usize, number: usize| {
        let dice = (learner * 31 + number * 17) * (learner + number * 7 + 3) / 5;
        let (goes_wrong, solves) = ((dice / 9).is_multiple_of(3), !(dice / 27).is_multiple_of(4));
        let work = Work { choice: dice % 3, hints: dice / 3 % 3, goes_wrong, solves };
        (!(learner + number).is_multiple_of(11)).then_some(work)
    };
    let lessons: Vec<_> = (1..=10).map(lesson).collect();
    let mut text = String::new();
    for learner in (1..=30).rev() {
        let name = format!("P{learner}");
        let done = (1..).zip(&lessons).filter_map(|(at, it)| Some(attempt(it, work(learner, at)?)));
        let attempts: Vec<Saved> = done.collect();
        let single = |saved: &Saved| HandIn::new(saved.clone(), &name, "", 0, SITE).unwrap().link + "\n";
        text += &match learner % 3 {
            0 => attempts.iter().map(single).collect(),
            1 => course_line(&name, &attempts, 9) + "\n",
            _ => format!(
                "{0}\n{1}\n{0}\n",
                course_line(&name, &attempts, 9),
                course_line(&name, &attempts[..4], 5)
            ),
        };
    }
    let class = class_of(&lessons, &text);
    for (solution_cost, halves) in [(None, 2), (Some(SolutionCost::Half), 1), (Some(SolutionCost::All), 0)] {
        let expected = |learner: usize| {
            let points = |number: usize| {
                let work = work(learner, number)?;
                let check = if work.hints == 2 { number * halves / 2 } else { number };
                Some(usize::from(work.choice == 0) + usize::from(work.solves) * check)
            };
            let cells: Vec<_> =
                (1..=10).map(|at| points(at).map_or(String::new(), |it| it.to_string())).collect();
            let sum =
                |of: fn(Work) -> usize| (1..=10).filter_map(|at| work(learner, at)).map(of).sum::<usize>();
            let total: usize = (1..=10).filter_map(points).sum();
            let (right, answers) = (sum(|it| usize::from(it.choice == 0)), sum(|_| 1));
            let (hints, solutions) = (sum(|it| it.hints.min(1)), sum(|it| it.hints / 2));
            format!("P{learner},{},{total},65,{right},{answers},{hints},{solutions}", cells.join(","))
        };
        let rules = Rules { solution_cost, ..Rules::default() };
        assert_eq!(marks(&class, rules), (1..=30).map(expected).collect::<Vec<_>>());
    }
    for (number, lesson) in (1..).zip(class.table(Rules::default()).lessons) {
        let count = |has: fn(&Work) -> bool| (1..=30).filter_map(|it| work(it, number)).filter(has).count();
        let mut expected = vec![
            ("Answered “Gone” to “Where is [Vm]?”".to_owned(), count(|it| it.choice == 2)),
            ("Answered “There” to “Where is [Vm]?”".to_owned(), count(|it| it.choice == 1)),
            ("Made a mistake, and was told “Not the priority.”".to_owned(), count(|it| it.goes_wrong)),
        ];
        expected.retain(|(_, count)| *count > 0);
        expected.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
        assert_eq!(lesson.wrong_ideas, expected, "{}", lesson.title);
    }
}

#[test]
fn the_best_or_the_last_attempt_counts_in_whatever_order_they_arrive() {
    let lessons = [lesson(2)];
    let early = course_line("ann lee", &[attempt(&lessons[0], PERFECT)], 100);
    let late = course_line("Ann  Lee", &[attempt(&lessons[0], Work::default())], 200);
    for text in [format!("{early}\n{late}"), format!("{late}\n{early}\n{early}")] {
        let class = class_of(&lessons, &text);
        let by = |counts| marks(&class, Rules { counts, solution_cost: None }).concat().to_lowercase();
        assert_eq!([by(Counts::Best), by(Counts::Last)], ["ann lee,3,3,3,1,1,0,0", "ann lee,1,1,3,1,1,0,0"]);
    }
}

#[test]
fn an_unknown_lesson_is_unmarked_and_a_corrected_one_is_matched_by_title() {
    let line = course_line("P1", &[1, 2].map(|number| attempt(&lesson(number), PERFECT)), 1);
    let corrected = Rc::new(Lesson::read(&lesson(1).source.replace("Look.", "Look again.")).unwrap());
    let class = class_of(&[corrected], &line);
    assert_eq!(marks(&class, Rules::default()), ["P1,2,,2,2,1,1,0,0"]);
    let notes: Vec<_> =
        class.table(Rules::default()).notes().iter().map(|it| it.subject() + &it.text).collect();
    assert!(notes[0].starts_with("P1, Lesson 1This attempt was made with a different version"), "{notes:?}");
    assert!(notes[1].starts_with("P1, Lesson 2A lesson that is not known"), "{notes:?}");
    assert_eq!(marks(&class_of(&[], &line), Rules::default()), ["P1,,,,,,,,"]);
}

#[test]
fn work_is_not_marked_against_an_incompatible_corrected_lesson() {
    let text = lesson(1).source.replace("$Vm = 'SQL1'", "$Vm = 'NEW1'; New-LabRole NEW1 -Node HV1");
    let text = text.replace("Group SQL1", "Group NEW1").replace("```predict", "## Set\n```predict");
    let (mut attempt, mut session) = Attempt::begin(Rc::new(Lesson::read(&text).unwrap()), 1).unwrap();
    attempt.pick(1);
    attempt.solve(&mut session).unwrap();
    attempt.look(&session, "").unwrap();
    let saved = Saved::of(&attempt, &session).unwrap();
    let with_and_without_text = [saved.link().unwrap(), course_line("P1", &[saved], 1)];
    for (old, new, points, note) in [
        ("- [x] Here\n- [ ] There\n  No.", "- [ ] There\n  No.\n- [x] Here", None, "been reordered"),
        ("## Set", "## New\n```question\nA?\n- [ ] B\n  No.\n- [x] C\n```\n## Set", None, "been reordered"),
        (
            "New-LabRole NEW1 -Node HV1",
            "New-LabRole NEW0 -Node HV1; New-LabRole NEW1 -Node HV1",
            None,
            "start has changed",
        ),
        (
            "New-LabRole NEW1 -Node HV1",
            "New-LabRole NEW1 -Node HV1; New-LabRole NEW2 -Node HV1",
            Some(1),
            "a different version",
        ),
        ("There", "Over there", Some(1), "a different version"),
        ("- [x] Here\n- [ ] There", "- [ ] Here\n  No.\n- [x] There", Some(2), "a different version"),
    ] {
        for line in &with_and_without_text {
            let class = class_of(&[Rc::new(Lesson::read(&text.replace(old, new)).unwrap())], line);
            let row = &class.rows[0];
            assert_eq!(row.tally(None).map(|it| it.points), points, "{new}: {:?}", row.notes);
            assert!(row.notes[0].contains(note), "{new}: {:?}", row.notes);
        }
    }
}

#[test]
fn a_name_has_one_row_however_its_accents_are_encoded() {
    let work = [attempt(&lesson(1), PERFECT)];
    let names = ["Müller", "MU\u{308}LLER", "Muller", "Nguyễn", "Nguye\u{302}\u{303}n"];
    let class = class_of(&[lesson(1)], &names.map(|name| course_line(name, &work, 1)).join("\n"));
    assert_eq!(class.table(Rules::default()).learners.len(), 3);
}

#[test]
fn a_corrected_file_takes_precedence_over_the_text_stored_in_the_browser() {
    let corrected = Rc::new(Lesson::read(&lesson(1).source.replace("check 1 ", "check 5 ")).unwrap());
    let line = course_line("P1", &[attempt(&lesson(1), PERFECT)], 1);
    let class = marked_on(Lessons::new(vec![corrected], vec![lesson(1)]), &line);
    assert_eq!(marks(&class, Rules::default()), ["P1,6,6,6,1,1,0,0"]);
}

#[test]
fn an_unknown_version_of_a_known_lesson_does_not_count_as_missing() {
    let other = Rc::new(Lesson::read(&lesson(2).source.replace("Look.", "Look again.")).unwrap());
    let line = |name, second| course_line(name, &[lesson(1), second].map(|it| attempt(&it, PERFECT)), 1);
    let text = [line("P1", lesson(2)), line("P2", other)].join("\n");
    let class = marked_on(Lessons::new(Vec::new(), vec![lesson(1), lesson(2)]), &text);
    assert_eq!(marks(&class, Rules::default()), ["P1,2,3,,5,5,2,2,0,0", "P2,2,,,2,2,1,1,0,0"]);
}

#[test]
fn each_set_has_its_own_solution_cost_and_totals_leave_out_other_lessons() {
    let mut lessons = Lessons::new(Vec::new(), vec![lesson(6)]);
    for (number, cost) in [(2, SolutionCost::All), (4, SolutionCost::Half)] {
        let mut set = LessonSet::new("Monday");
        set.solution_cost = Some(cost);
        set.add(Member::own(lesson(number))).unwrap();
        lessons.choose_set(&set);
    }
    lessons.limit_totals_to_chosen();
    let helped = [2, 4, 6].map(|number| attempt(&lesson(number), Work { hints: 2, ..PERFECT }));
    let text = [course_line("P2", &helped, 1), course_line("P1", &helped[..1], 1)].join("\n#x1.cut\n");
    let class = marked_on(lessons, &text);
    assert_eq!(marks(&class, Rules::default()), ["P1,1,,,1,8,1,1,1,1", "P2,1,3,7,4,8,2,2,2,2"]);
    let rows = class.table(Rules::default()).details_sheet().rows;
    assert_eq!(rows.iter().map(|row| &row[0]).collect::<Vec<_>>(), ["P2", "P2", "P2", "chat, line 2", "P1"]);
    assert!(rows[2][6].contains("the total leaves it out") && rows[1][6].is_empty(), "{rows:?}");
}

#[test]
fn the_details_count_hints_both_with_and_without_solutions() {
    let line = course_line("P1", &[attempt(&lesson(2), Work { hints: 2, ..PERFECT })], 1);
    let class = class_of(&[lesson(2)], &line);
    let table = class.table(Rules::default());
    let cell = |sheet: lab_charts::Table, title| {
        sheet.rows[0][sheet.header.iter().position(|it| it == title).expect(title)].clone()
    };
    assert_eq!(cell(table.class_sheet(), "Hints"), "1");
    assert_eq!(
        ["Hints only", "Solutions", "Hints"].map(|it| cell(table.details_sheet(), it)),
        ["1", "1", "2"]
    );
}

#[test]
fn an_exam_is_regenerated_from_its_seed_for_marking() {
    let sit = |exam: Lesson| {
        let (mut attempt, mut session) = Attempt::begin(Rc::new(exam), 1).unwrap();
        let question = attempt.look(&session, "").unwrap().question.unwrap();
        attempt.pick(question.right);
        let card = attempt.look(&session, "").unwrap();
        assert_eq!(card.phase, Phase::Passed);
        attempt.advance(&mut session).unwrap();
        (Saved::of(&attempt, &session).unwrap(), card.points)
    };
    let exam = |seed| Exam::whole(seed).lesson().unwrap();
    // What another release might have drawn from seed 1.
    let earlier =
        exam(2).source.replace("(seed 2)", "(seed 1)").replace("question 1 point", "question 3 points");
    let earlier = Lesson::read(&earlier).unwrap();
    let [(first, points), (second, _), (other, other_points)] = [exam(1), exam(2), earlier].map(sit);
    let alone = HandIn::new(other.clone(), "P4", "", 0, SITE).unwrap().link;
    let lines = [("P1", first), ("P2", second), ("P3", other)].map(|(name, it)| course_line(name, &[it], 1));
    let text = format!("{}\n{alone}", lines.join("\n"));
    assert_eq!((points, other_points), (1, 3));
    let most = exam(1).points().max(exam(2).points());
    for (chosen, marked, out_of) in [(Vec::new(), 4, most), (vec![Rc::new(exam(1))], 3, exam(1).points())] {
        let class = class_of(&chosen, &text);
        let table = class.table(Rules::default());
        assert_eq!((table.lessons[0].marked, table.lessons[0].out_of), (marked, Some(out_of)));
        let totals: Vec<_> = table.learners.iter().map(|it| it.total.unwrap().points).collect();
        assert_eq!(totals, [1, 1, 3, 3]);
        let doubts = table.notes().into_iter().filter(|it| it.text.contains("could not be verified"));
        assert_eq!(doubts.map(|it| it.learner).collect::<Vec<_>>(), ["P3", "P4"]);
        assert_eq!(table.notes().iter().filter(|it| it.text.contains("handed in unfinished")).count(), 4);
    }
}

#[test]
fn a_name_with_a_semicolon_stays_in_one_csv_cell() {
    let table = lab_charts::Table::new(&["a;b", "=c;d", "e"]);
    assert_eq!(csv(&table, Separator::Semicolon), "\"a;b\";\"'=c;d\";e\r\n");
}

#[test]
fn a_hand_in_holds_only_the_attempts_that_could_count() {
    let of = |work| attempt(&lesson(2), work);
    let (helped, unaided) = (of(Work { hints: 2, ..PERFECT }), of(Work { choice: 1, ..PERFECT }));
    let latest = of(Work { choice: 2, ..Work::default() });
    let all = [latest.clone(), of(Work::default()), unaided.clone(), helped.clone()];
    assert_eq!(Saved::worth_marking(&all), [[helped, unaided, latest]]);
}

#[test]
fn a_hand_in_keeps_the_order_of_its_lessons() {
    let of = |number, work| attempt(&lesson(number), work);
    let (right, wrong) = (of(2, Work { hints: 2, ..PERFECT }), of(2, Work { choice: 1, ..Work::default() }));
    let (one, other) = (of(1, PERFECT), of(3, PERFECT));
    for all in [[one.clone(), right.clone(), wrong.clone(), other.clone()], [other, right, wrong, one]] {
        let latest_first: Vec<Saved> = all.iter().rev().cloned().collect();
        assert_eq!(Saved::worth_marking(&latest_first).concat(), all);
    }
}

#[test]
fn a_hand_in_keeps_the_attempt_that_is_best_when_solutions_cost_points() {
    let steps =
        format!("{}\n## Again\n```check 2 points: Set\n$true\n```\n```solution\n1\n```\n", lesson(2).source);
    let two_steps = Rc::new(Lesson::read(&steps).unwrap());
    let with_solutions = |first: usize| {
        let (mut attempt, mut session) = Attempt::begin(two_steps.clone(), 1).unwrap();
        attempt.pick(0);
        (0..first * 2).for_each(|_| attempt.hint());
        Shell::new().run(&solution(2), &mut session);
        attempt.look(&session, "").unwrap();
        attempt.advance(&mut session).unwrap();
        attempt.hint();
        attempt.look(&session, "").unwrap();
        Saved::of(&attempt, &session).unwrap()
    };
    let (one, two) = (with_solutions(0), with_solutions(1));
    assert_eq!(Saved::worth_marking(&[two.clone(), one.clone()]), [[one, two]]);
}

#[test]
fn starting_over_does_not_hide_that_the_solution_was_seen() {
    let [helped, unaided] = [Work { hints: 2, ..PERFECT }, PERFECT].map(|work| attempt(&lesson(2), work));
    let notes = |latest_first: &[Saved]| {
        let line = course_line("P1", &Saved::worth_marking(latest_first).concat(), 1);
        class_of(&[lesson(2)], &line).table(Rules::default()).notes().pop().map(|note| note.text)
    };
    assert_eq!(notes(&[helped.clone(), unaided.clone()]), None);
    assert_eq!(notes(&[unaided, helped]).unwrap(), "A solution was shown in an earlier attempt.");
}

fn monday(lesson: Rc<Lesson>) -> LessonSet {
    let mut set = LessonSet::new("Monday");
    set.solution_cost = Some(SolutionCost::Half);
    set.add(Member::own(lesson)).unwrap();
    set
}

fn notes_of(class: &Class) -> String {
    class.table(Rules::default()).notes().into_iter().map(|note| note.text).collect()
}

fn worth_more(lesson: &Lesson) -> Rc<Lesson> {
    Rc::new(Lesson::read(&lesson.source.replace("check 2 ", "check 8 ")).unwrap())
}

#[test]
fn a_corrected_lesson_inherits_its_column_and_solution_cost_from_the_set() {
    let line = course_line("P1", &[attempt(&lesson(2), Work { hints: 2, ..PERFECT })], 1);
    let corrected = worth_more(&lesson(2));
    for (before, after) in [(vec![corrected.clone()], None), (Vec::new(), Some(corrected))] {
        let mut lessons = Lessons::new(before, Vec::new());
        lessons.choose_set(&monday(lesson(2)));
        after.into_iter().for_each(|it| lessons.choose(it));
        let class = marked_on(lessons, &line);
        assert_eq!(marks(&class, Rules::default()), ["P1,5,5,9,1,1,1,1"]);
        assert_eq!(notes_of(&class), "This attempt was made with a different version of the lesson.");
    }
}

#[test]
fn two_versions_of_a_lesson_count_once_in_the_total() {
    let line = |number| course_line(&format!("P{number}"), &[attempt(&lesson(number), PERFECT)], 1);
    let class = class_of(&[lesson(1), worth_more(&lesson(2)), lesson(2)], &[1, 2].map(line).join("\n"));
    assert_eq!(marks(&class, Rules::default()), ["P1,2,,,2,11,1,1,0,0", "P2,,,3,3,5,1,1,0,0"]);
}

#[test]
fn a_note_asks_for_the_set_file_when_the_solution_cost_is_unknown() {
    let helped = attempt(&lesson(2), Work { hints: 2, ..PERFECT });
    let single = HandIn::new(helped.clone(), "P1", "Lesson 2", 2, SITE).unwrap().line;
    let all = course_line("P1", &[helped], 1);
    for line in [&single, &all, &all.replace('\t', " ")] {
        assert!(notes_of(&class_of(&[lesson(2)], line)).contains("that set"), "{line}");
        let mut lessons = Lessons::new(Vec::new(), Vec::new());
        lessons.choose_set(&monday(lesson(2)));
        assert_eq!(notes_of(&marked_on(lessons, line)), "");
    }
    assert_eq!(notes_of(&class_of(&[lesson(2)], &all.replace("Monday", HandIn::WHOLE_COURSE))), "");
}

#[test]
fn a_lesson_in_two_sets_uses_the_solution_cost_of_the_submitted_set() {
    let line = course_line("P1", &[attempt(&lesson(2), Work { hints: 2, ..PERFECT })], 1);
    let points = |sets: &[(&str, SolutionCost)]| {
        let mut lessons = Lessons::new(Vec::new(), Vec::new());
        for (title, cost) in sets {
            let mut set = monday(lesson(2));
            (set.title, set.solution_cost) = ((*title).into(), Some(*cost));
            lessons.choose_set(&set);
        }
        marked_on(lessons, &line).rows[0].points
    };
    let (own, other) = (("Monday", SolutionCost::All), ("Friday", SolutionCost::Half));
    assert!(points(&[own]) < points(&[other]));
    assert_eq!([points(&[other, own]), points(&[own, other])], [points(&[own]); 2]);
}

#[test]
fn the_title_of_a_set_is_recognised_in_html() {
    let title = "Ann's <Hyper-V> & Storage";
    let line =
        course_line("P1", &[attempt(&lesson(2), Work { hints: 2, ..PERFECT })], 1).replace("Monday", title);
    let mut set = monday(lesson(2));
    set.title = title.into();
    let mut lessons = Lessons::new(Vec::new(), Vec::new());
    lessons.choose_set(&set);
    let page = format!("<p>{}</p>", line.replace(title, &lab_text::html::escape(title)));
    assert_eq!(notes_of(&marked_on(lessons, &page)), "");
}

#[test]
fn a_note_warns_when_course_and_set_have_different_solution_costs() {
    let lesson = Member::named("challenge-first-steps").unwrap().lesson;
    for (cost, hints, points, has_note) in [
        (SolutionCost::Half, 3, 2, true),
        (SolutionCost::Half, 2, 4, false),
        (SolutionCost::All, 3, 0, false),
    ] {
        let (mut attempt, mut session) = Attempt::begin(lesson.clone(), 1).unwrap();
        (0..hints).for_each(|_| attempt.hint());
        attempt.solve(&mut session).unwrap();
        attempt.look(&session, "").unwrap();
        let (mut set, mut lessons) = (monday(lesson.clone()), Lessons::new(Vec::new(), Vec::new()));
        set.solution_cost = Some(cost);
        lessons.choose_set(&set);
        let class = marked_on(lessons, &course_line("P1", &[Saved::of(&attempt, &session).unwrap()], 1));
        assert_eq!((class.rows[0].points, notes_of(&class).contains("usual cost")), (points, has_note));
    }
}

#[test]
fn starting_over_is_visible_in_both_kinds_of_hand_in() {
    let clean = attempt(&lesson(2), PERFECT);
    for (first, note, ideas) in [
        (Work { hints: 2, ..Work::default() }, "A solution was shown in an earlier attempt.", 0),
        (
            Work { choice: 1, ..Work::default() },
            "A question that earns points here was answered wrongly in an earlier attempt.",
            1,
        ),
        (Work { goes_wrong: true, ..Work::default() }, "", 1),
    ] {
        let first = attempt(&lesson(2), first);
        let stored = [clean.clone(), first.clone(), first];
        let work = HandIn::with_earlier(clean.clone(), clean.hidden_by_starting_over(&stored));
        let single = HandIn::new(work, "P1", "Lesson 2", 3, SITE).unwrap().line;
        let forged = single.replace("\t1\t3\t", "\t1\t9\t");
        assert!(notes_of(&class_of(&[lesson(2)], &forged)).contains("claims 9 points"));
        for line in [single, course_line("P1", &Saved::worth_marking(&stored).concat(), 1)] {
            let class = class_of(&[lesson(2)], &line);
            assert_eq!((class.rows.len(), notes_of(&class).as_str()), (2, note));
            assert_eq!(class.table(Rules::default()).lessons[0].wrong_ideas.len(), ideas);
        }
    }
}

#[test]
fn a_hand_in_does_not_include_the_same_attempt_twice() {
    // With two goals, an unfinished step may have points.
    let second = "```check 1 point: Raise\n(Get-ClusterGroup WEB1).Priority -eq 3000\n```\n```hint";
    let lesson = Rc::new(Lesson::read(&lesson(2).source.replace("```hint", second)).unwrap());
    let open = attempt(&lesson, Work::default());
    assert_eq!(open.hidden_by_starting_over(&[open.clone(), open.clone()]), []);
}

#[test]
fn a_hand_in_includes_a_better_earlier_attempt() {
    let stored = [Work::default(), PERFECT].map(|work| attempt(&lesson(2), work));
    for known in [&stored[..], &stored[1..]] {
        let work = HandIn::with_earlier(stored[0].clone(), stored[0].hidden_by_starting_over(known));
        let class = class_of(&[lesson(2)], &HandIn::new(work, "P1", "Lesson 2", 1, SITE).unwrap().line);
        assert_eq!(Vec::from_iter(class.rows.iter().map(|it| it.points)), [3, 1]);
        assert_eq!(notes_of(&class), "");
    }
}

#[test]
fn an_unfinished_step_is_flagged_with_its_unmet_goals() {
    for (work, unmet, signs) in [(Work::default(), &["Set"][..], "U"), (PERFECT, &[], "")] {
        let class = class_of(&[lesson(2)], &course_line("P1", &[attempt(&lesson(2), work)], 1));
        assert_eq!(class.rows[0].steps[0].unmet_goals, unmet);
        let table = class.table(Rules::default());
        assert_eq!(table.class_sheet_with_notes().csv().contains("Unfinished."), signs == "U");
        assert_eq!(
            String::from_iter(table.learners[0].cells[0].iter().flat_map(Cell::signs).map(|it| it.0)),
            signs
        );
    }
}

#[test]
fn a_second_hand_in_does_not_backdate_a_viewed_solution() {
    let work = [PERFECT, Work { hints: 2, ..PERFECT }].map(|work| attempt(&lesson(2), work));
    let text = [1, 2].map(|time| course_line("P1", &work, time)).join("\n");
    assert_eq!(notes_of(&class_of(&[lesson(2)], &text)), "");
}

#[test]
fn a_wrong_answer_is_quoted_with_the_values_of_the_learners_variant() {
    let lesson = Lesson::read(&lesson(1).source.replace("'SQL1'", "\"SQL$Variant\"")).unwrap();
    let result = lab_lessons::StepResult { answer: Some((1, false)), ..Default::default() };
    assert_eq!(lesson.worded_for(2).wrong_ideas(0, &result), ["Answered “There” to “Where is SQL2?”"]);
}

/// The row of an attempt after `old` in its lesson has become `new`. An outline must tell as much as the whole text.
fn after_change(saved: &Saved, old: &str, new: &str) -> Row {
    assert!(saved.source.contains(old), "{old}");
    let changed = [Rc::new(Lesson::read(&saved.source.replace(old, new)).unwrap())];
    let links = [saved.link(), Saved::bundle(std::slice::from_ref(saved)).link()];
    let [by_text, by_outline] = links.map(|link| class_of(&changed, &link.unwrap()).rows.remove(0));
    assert_eq!((&by_text.steps, &by_text.notes), (&by_outline.steps, &by_outline.notes));
    by_text
}

#[test]
fn a_stored_hint_or_choice_index_is_used_only_if_its_meaning_is_unchanged() {
    let (hint, choices) = ("```hint\nLook.\n```\n", "- [x] Here\n- [ ] There\n  No.");
    let two_hints = hint.repeat(2);
    for (hints, old, new, points, note) in [
        (0, hint, "", Some(3), "a different version"),
        (1, hint, "", None, "in step 1, the number of hints"),
        (1, hint, two_hints.as_str(), Some(3), "a different version"),
        (2, hint, "", Some(1), "a different version"),
        (2, hint, two_hints.as_str(), None, "in step 1, the number of hints"),
        (
            0,
            choices,
            "- [ ] Over there\n  No.\n- [x] Right here",
            None,
            "the choices may have been reordered",
        ),
        (0, "Here", "Right here", Some(3), "Uncertain: in step 1, the choices"),
        (0, "There", "Over there", Some(3), "a different version"),
        (0, "Where is", "Where is not", Some(3), "Uncertain: in step 1, the title, question"),
        (0, "$Vm = ", "$Other = 1; $Vm = ", Some(3), "Uncertain: in step 1, the start"),
    ] {
        let row = after_change(&attempt(&lesson(2), Work { hints, ..PERFECT }), old, new);
        assert_eq!(row.tally(Some(SolutionCost::All)).map(|it| it.points), points, "{hints}, {new}");
        assert!(row.notes.last().unwrap().contains(note), "{new}: {:?}", row.notes);
    }
}

#[test]
fn a_recorded_mistake_is_matched_by_its_feedback_text_or_omitted() {
    let saved = attempt(&lesson(2), Work { goes_wrong: true, ..PERFECT });
    let moved =
        after_change(&saved, "```wrong", "```wrong\ntry: 1\nwhen: used Stop\nsay: No.\n```\n```wrong");
    assert_eq!(moved.wrong_ideas(), [(0, "Made a mistake, and was told “Not the priority.”".to_owned())]);
    let gone = after_change(&saved, "Not the priority.", "No.");
    assert!(gone.wrong_ideas().is_empty() && gone.notes[1].contains("left out"), "{:?}", gone.notes);
}

#[test]
fn a_stricter_check_does_not_wipe_later_steps() {
    let text = lesson(2).source.clone() + "## Quiz\n```question\nA?\n- [ ] B\n  No.\n- [x] C\n```\n";
    let two_steps = Rc::new(Lesson::read(&text).unwrap());
    let first = attempt(&two_steps, PERFECT);
    assert_eq!(after_change(&first, "-eq 12", "-eq 13").points, 1);
    let (mut attempt, mut session, _) = first.play(two_steps).unwrap();
    attempt.advance(&mut session).unwrap();
    let row = after_change(&Saved::of(&attempt, &session).unwrap(), "-eq 12", "-eq 13");
    assert!(row.tally(None).is_none() && row.notes[0].contains("later steps"), "{:?}", row.notes);
}

#[test]
fn the_lesson_text_in_a_set_supplies_what_an_old_hand_in_lacks() {
    let mut saved = attempt(&lesson(2), Work { hints: 1, ..PERFECT });
    let changed = Lesson::read(&std::mem::take(&mut saved.source).replace("```hint\nLook.\n```\n", ""));
    let (changed, link) = (vec![Rc::new(changed.unwrap())], saved.link().unwrap());
    assert!(notes_of(&class_of(&changed, &link)).contains("Uncertain: the mark is valid only"));
    let mut lessons = Lessons::new(changed, Vec::new());
    lessons.choose_set(&monday(lesson(2)));
    assert!(notes_of(&marked_on(lessons, &link)).contains("no mark: in step 1, the number of hints"));
}

#[test]
fn an_attempt_that_is_handed_in_again_counts_once() {
    let [wrong, begun, done] =
        [Work { choice: 1, ..PERFECT }, Work::default(), PERFECT].map(|it| attempt(&lesson(2), it));
    let text = [course_line("P1", &[wrong.clone(), begun], 1), course_line("p1", &[wrong, done], 2)];
    let class = class_of(&[lesson(2)], &text.join("\n"));
    assert_eq!(class.table(Rules::default()).details_sheet().rows[0][11], "2");
}

#[test]
fn a_copied_run_is_detected_in_both_kinds_of_hand_in() {
    let work = attempt(&lesson(2), PERFECT);
    let single = HandIn::new(work.clone(), "P1", "Lesson 2", 3, SITE).unwrap().line;
    let class = class_of(&[lesson(2)], &format!("{single}\n{}", course_line("P2", &[work], 1)));
    assert!(notes_of(&class).contains("the same run"), "{}", notes_of(&class));
}

#[test]
fn learners_with_identical_runs_are_all_flagged_in_any_order() {
    let lessons = [lesson(1), lesson(2)];
    let work = lessons.each_ref().map(|it| attempt(it, PERFECT));
    for (names, group, of_first) in [
        ("A B", "A and B", "B has"),
        ("B A", "A and B", "B has"),
        ("C A B", "A, B and C", "B and C have"),
        ("A E D C B", "A, B, C, D and E", "4 others have"),
    ] {
        let text: String = names.split(' ').map(|name| course_line(name, &work, 0) + "\n").collect();
        let class = class_of(&lessons, &text);
        let table = class.table(Rules::default());
        let cells: Vec<_> =
            table.learners.iter().flat_map(|it| &it.cells).flatten().map(Cell::notes).collect();
        assert!(cells.iter().all(|it| it.len() == 1) && cells[0][0].starts_with(of_first), "{cells:?}");
        let subjects: Vec<_> = table.warnings().iter().map(Note::subject).collect();
        assert_eq!(subjects, [format!("{group}, Lesson 1 and Lesson 2")]);
    }
}

#[test]
fn a_later_attempt_does_not_hide_a_shared_run() {
    let [shared, own] = [0, 1].map(|hints| [attempt(&lesson(2), Work { hints, ..PERFECT })]);
    let lines = [course_line("A", &shared, 1), course_line("B", &shared, 2), course_line("B", &own, 3)];
    let sheet = class_of(&[lesson(2)], &lines.join("\n")).table(Rules::default()).details_sheet();
    assert!(sheet.rows[1][6].starts_with("In an attempt that does not count: A has"), "{:?}", sheet.rows);
}

#[test]
fn marking_warns_of_a_missing_set_file_or_a_previously_viewed_solution() {
    let [unaided, helped] = [0, 2].map(|hints| attempt(&lesson(2), Work { hints, ..PERFECT }));
    let first = course_line("P1", &[helped], 1);
    let both = format!("{first}\n{}", course_line("P1", &[unaided], 2));
    for (text, warning) in [(first, "Add that set"), (both, "shown in an earlier attempt")] {
        let class = class_of(&[lesson(2)], &text);
        assert!(class.table(Rules::default()).warnings()[0].text.contains(warning) && class.lacks_a_file());
    }
}

#[test]
fn the_handed_out_link_is_not_counted_as_a_learner() {
    let hand_in = course_line("P1", &[attempt(&lesson(1), PERFECT)], 0);
    let class = class_of(&[lesson(1)], &format!("{}\n{hand_in}", lesson(1).link(1).unwrap()));
    let table = class.table(Rules::default());
    assert_eq!((table.learners.len(), table.lessons[0].percent()), (1, Some(100)));
    assert!(table.unread[0].is_handed_out());
}

#[test]
fn the_exported_class_table_has_a_notes_column() {
    let lessons = [lesson(1)];
    let peeked = attempt(&lessons[0], Work { hints: 2, ..PERFECT });
    let class = class_of(&lessons, &course_line("Cara", &[peeked, attempt(&lessons[0], PERFECT)], 1));
    let sheet = class.table(Rules::default()).class_sheet_with_notes();
    assert_eq!(sheet.header.last().map(String::as_str), Some("Notes"));
    assert_eq!(sheet.rows[0].last().unwrap(), "Lesson 1: A solution was shown in an earlier attempt.");
}

#[test]
fn one_name_with_two_variants_is_flagged_as_possibly_two_learners() {
    let text = lesson(1).source.replacen("---\n```", "variants: 2\n---\n```", 1);
    let lessons = [Rc::new(Lesson::read(&text).unwrap())];
    let line = |name, variant| {
        let (mut attempt, session) = Attempt::begin(lessons[0].clone(), variant).unwrap();
        attempt.pick(variant as usize);
        course_line(name, &[Saved::of(&attempt, &session).unwrap()], variant)
    };
    let class = class_of(&lessons, &[line("Ben", 1), line("ben", 2)].join("\n"));
    let notes = class.table(Rules::default()).notes();
    assert!(notes.len() == 1 && notes[0].text.contains("another variant, in chat, line 1"));
}

use std::rc::Rc;

use super::draw::Task;
use super::*;
use crate::{Attempt, Phase, Saved, selftest};

const SMALL: &str = "---\ntitle: Challenge: move it\nchapter: First steps\nskill: Move VMs\nvariants: 2\n---
```start\nUse-LabPreset two-node-csv; $Cause = 'It was on HV1'\n```
```predict\nWhich?\n- [x] This\n- [ ] That\n  No.\n```
```again\nAnd here?\n- [ ] One\n  No.\n- [x] Two\n- [ ] Three\n  No.\n```
Move SQL1.
```check 2 points: It has moved\nSQL1 online on HV2\n```
```hint\nDrag it.\n```
```answer\n{{ $Cause }}, and lost {{ lost SQL1 }}\n```
```solution\nMove-ClusterVirtualMachineRole SQL1 -Node HV2\n```";

fn small() -> Lesson {
    Lesson::read(SMALL).expect("it is a lesson")
}

fn small_exam() -> Rc<Lesson> {
    let other = Lesson { skill: "Place VMs".into(), chapter: "Build a cluster".into(), ..small() };
    Rc::new(Exam::whole(1).drawn_from(&[("a", small()), ("b", other)]).expect("it has questions"))
}

#[test]
fn an_exam_is_found_by_its_name_and_by_its_title() {
    for (name, title) in [
        ("exam-0", "Final exam (seed 0)"),
        ("exam-4711-chapters-2", "Exam on chapter 2 (seed 4711)"),
        ("exam-7-chapters-1-2-6", "Exam on chapters 1, 2 and 6 (seed 7)"),
    ] {
        let exam = Exam::parse(name).expect(name);
        assert_eq!((&*exam.name(), &*exam.title()), (name, title));
        assert_eq!(Exam::of_title(title), Some(exam));
    }
    assert_eq!(Exam::parse("exam-1-chapters-2-1-2"), Exam::parse("exam-1-chapters-1-2"));
    for name in ["exam-", "exam-x", "exam-99999999999", "exam-1-chapters-", "exam-1-chapters-0", "exam-1-2"] {
        assert!(Exam::parse(name).is_err_and(|why| why.contains(name)), "{name}");
    }
    assert_eq!(Exam::of_title("Exam on chapter 99 (seed 1)"), None);
}

#[test]
fn an_exam_allows_one_try_per_question_and_lets_a_task_be_skipped() {
    let lesson = small_exam();
    let (mut attempt, mut session) = Attempt::begin(lesson.clone(), 1).expect("it starts");
    attempt.skip(&mut session).expect("nothing happens to a question");
    for (step, is_right) in lesson.steps.iter().zip([false, true]) {
        let right = step.question.as_ref().expect("questions come first").right;
        attempt.pick(if is_right { right } else { (right + 1) % 3 });
        attempt.pick(right);
        attempt.advance(&mut session).expect("the next step starts");
    }
    assert_eq!(attempt.look(&session, "").map(|card| card.next_rung), Ok(None));
    attempt.skip(&mut session).expect("the next task starts");
    attempt.solve(&mut session).expect("the solution runs");
    attempt.look(&session, "").expect("the checks run");
    attempt.advance(&mut session).expect("it ends");

    let saved = Saved::read(&Saved::of(&attempt, &session).and_then(|it| it.link()).expect("it is small"));
    let saved = saved.expect("it is a link");
    let (again, _, failed) = saved.play(lesson.clone()).expect("it plays");
    assert_eq!((again.phase(), failed, again.results()), (Phase::Summary, None, attempt.results()));
    assert_eq!(saved.standing(&lesson).points, (3, 6));
    let skills = again.results_by_skill();
    let misses: Vec<&Miss> = skills.iter().flat_map(|it| &it.misses).collect();
    assert_eq!((&*skills[0].skill, skills[0].points.1, misses.len()), ("Move VMs", 3, 2));
    assert!(misses.iter().any(|it| it.title == "Task 1: Move it" && it.lesson.starts_with("a/")));
    assert_eq!(again.skipped_tasks(), [("Task 1: Move it".into(), "It was on HV1, and lost …".into())]);
    assert_eq!(again.solved_tasks(), ["Task 2: Move it"]);
}

#[test]
fn a_step_has_the_skill_of_its_topic_or_else_that_of_its_lesson() {
    let with_topic = SMALL.replace("Move SQL1.", "```topic\nskill: Place VMs\n```");
    for (text, skill) in [(SMALL, "Move VMs"), (&with_topic, "Place VMs")] {
        let lesson = Lesson::read(text).expect("it is a lesson");
        let exam = Exam::whole(1).drawn_from(&[("a", lesson.clone())]).expect("it has a question");
        assert_eq!(exam.steps.iter().map(|step| &*step.topic.skill).collect::<Vec<_>>(), [skill; 2]);
        let (attempt, _) = Attempt::begin(Rc::new(lesson), 1).expect("it starts");
        assert_eq!(attempt.results_by_skill()[0].skill, skill);
    }
}

#[test]
fn an_exam_refuses_steps_that_need_another_step_or_a_hidden_lab() {
    let exam = small_exam();
    for (from, to, words) in [
        ("Move SQL1.", "```predict\nSo?\n- [x] A\n- [ ] B\n  No.\n```", "not both"),
        ("```start\nUse-LabPreset empty -Seed", "```text\n", "own start"),
        ("And here?", "And {{ 1 }}?", "live value"),
        ("skill: Move", "skil: Move", "'skill:' or 'lesson:'"),
    ] {
        let error = Lesson::read(&exam.source.replace(from, to)).expect_err(to);
        assert!(error.message.contains(words), "{error}");
    }
}

#[test]
fn a_wrong_prediction_is_reviewed_in_a_reworded_form_after_its_step() {
    let lesson = Rc::new(small());
    let mistakes = |choice, is_solved: bool| {
        let (mut attempt, mut session) = Attempt::begin(lesson.clone(), 1).expect("it starts");
        attempt.pick(choice);
        if is_solved {
            attempt.solve(&mut session).expect("the solution runs");
        }
        attempt.look(&session, "").expect("the checks run");
        Saved::of(&attempt, &session).expect("it is small").mistakes(&lesson, 5)
    };
    assert_eq!((mistakes(0, true), mistakes(1, false)), (vec![], vec![]));
    let question = &mistakes(1, true)[0].question;
    assert_eq!((&*question.asks, &*question.choices[question.right].0), ("And here?", "Two"));
}

#[test]
fn every_seed_covers_skills_and_answer_positions_evenly() {
    let course: Vec<_> = course::lessons().collect();
    let (mut places, mut texts) = ([0; 3], Vec::new());
    for seed in 0..200 {
        let lesson = Exam::whole(seed).drawn_from(&course).expect("it can be read");
        assert_eq!((lesson.questions_and_tasks(), &lesson.doubts[..]), ((20, 3), &[][..]), "{seed}");
        let questions = || lesson.steps.iter().filter_map(|step| Some((step, step.question.as_ref()?)));
        for skill in course::SKILLS {
            let count = questions().filter(|(step, _)| step.topic.skill == skill).count();
            assert_eq!(count, 2, "{seed}: {skill}");
        }
        questions().for_each(|(_, question)| places[question.right] += 1);
        texts.push(questions().map(|(_, question)| question.asks.clone()).collect::<String>());
    }
    assert!(places.iter().all(|count| (1_233..1_433).contains(count)), "{places:?}");
    texts.sort();
    texts.dedup();
    assert_eq!(texts.len(), 200);
}

#[test]
fn exams_on_the_whole_course_and_on_each_chapter_are_solved_with_full_points() {
    let by_chapter = (1..=chapters::ALL.len()).filter_map(|number| Exam::on(&[number], 1));
    for exam in by_chapter.chain(Exam::on(&[1, 2], 1)).chain((1..=3).map(Exam::whole)) {
        let lesson = Rc::new(exam.lesson().expect("it can be read"));
        assert!(lesson.questions_and_tasks().1 > 0, "{}", exam.name());
        selftest::test(&lesson, 1).unwrap_or_else(|error| panic!("{}: {error}", exam.name()));
    }
}

/// Each task has its own start, so this holds for every seed.
#[test]
fn every_possible_exam_task_is_solvable_in_the_lab_of_its_lesson() {
    for (name, lesson) in course::lessons() {
        let own = Rc::new(lesson.clone());
        for task in
            lab_effort::sample(1..=lesson.variants, 4).filter_map(|variant| Task::of(name, &lesson, variant))
        {
            let variant = task.item.variant;
            let text = write::exam("One task", &[], &[task]);
            let exam = Rc::new(Lesson::read(&text).expect(name));
            let labs = [(&own, variant), (&exam, 1)].map(|(it, variant)| {
                let (_, session) = Attempt::begin(it.clone(), variant).expect(name);
                (session.start(), session.now())
            });
            assert_eq!(labs[0], labs[1], "{name}/{variant}");
            selftest::test(&exam, 1).unwrap_or_else(|error| panic!("{name}/{variant}: {error}"));
        }
    }
}

#[test]
fn the_final_exam_asks_about_every_chapter() {
    let course: Vec<_> = course::lessons().collect();
    for seed in (0..200).chain([8_183]) {
        let questions = Exam::whole(seed).questions(&course);
        for chapter in chapters::ALL {
            assert!(
                questions.iter().any(|it| it.lesson.chapter == chapter.title),
                "{seed}: {}",
                chapter.title
            );
        }
    }
}

/// The exam with a wrong answer to its first question.
fn after_wrong_answer(exam: &Rc<Lesson>) -> (Attempt, Saved) {
    let (mut attempt, session) = Attempt::begin(exam.clone(), 1).expect("it starts");
    attempt.pick((exam.steps[0].question.as_ref().expect("questions come first").right + 1) % 3);
    let saved = Saved::of(&attempt, &session).expect("it is small");
    (attempt, saved)
}

#[test]
fn a_wrong_exam_answer_is_reviewed_like_a_wrong_lesson_answer() {
    let exam = Rc::new(Exam::whole(4711).lesson().expect("it has questions"));
    let (attempt, saved) = after_wrong_answer(&exam);
    let [mistake] = &saved.mistakes(&exam, 1)[..] else { panic!("one answer was wrong") };
    let taught = crate::Member::named(&exam.steps[0].topic.lesson).expect("it names its lesson").lesson;
    let mut forms = taught.steps.iter().flat_map(|step| &step.again);
    assert!(forms.any(|form| form.asks == mistake.question.asks));
    assert_eq!(attempt.mistake_key(), Some(mistake.key));
    let other = Rc::new(Lesson { title: "Another exam".into(), ..(*exam).clone() });
    assert_eq!(after_wrong_answer(&other).0.mistake_key(), Some(mistake.key));
}

#[test]
fn a_missed_question_from_a_trainers_exam_is_reviewed_unchanged() {
    let exam = small_exam();
    let mistakes = after_wrong_answer(&exam).1.mistakes(&exam, 1);
    assert_eq!(Vec::from_iter(mistakes.iter().map(|it| &*it.question.asks)), ["And here?"]);
}

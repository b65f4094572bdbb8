//! The rules that every lesson keeps. `tests/native/course.rs` tries to pass the lessons without thinking.

use std::rc::Rc;

use lab_kernel::SimDuration;
use lab_session::Session;
use lab_shell::Shell;

use super::{FILES, SKILLS, lessons};
use crate::format::lesson::{Step, Text, View, WrongWay};
use crate::judge::attempt::without_last_wait;
use crate::selftest::CHECK_INTERVALS;
use crate::{Attempt, Lesson, Phase, Question, SolutionCost, chapters};

/// The first lessons only show things. All later ones ask for a decision.
const INTRODUCTORY: usize = 3;

/// Fails with every lesson that breaks the rule.
fn assert_of_lessons(rule: impl Fn(&Lesson) -> bool) {
    let broken: Vec<&str> = lessons().filter(|(_, lesson)| !rule(lesson)).map(|(name, _)| name).collect();
    assert!(broken.is_empty(), "{broken:#?}");
}

/// Fails with every step that breaks the rule.
fn assert_of_steps(rule: impl Fn(&Step) -> bool) {
    let mut broken = Vec::new();
    for (name, lesson) in lessons() {
        let steps = lesson.steps.iter().filter(|step| !rule(step));
        broken.extend(steps.map(|step| format!("{name}: {}", step.title.text)));
    }
    assert!(broken.is_empty(), "{broken:#?}");
}

#[test]
fn every_lesson_has_a_version_a_skill_a_summary_and_a_full_solution_cost() {
    assert!(FILES.len() >= 24 && lessons().count() == FILES.len());
    assert_of_lessons(|lesson| lesson.windows.is_some() && SKILLS.contains(&lesson.skill.as_str()));
    assert_of_lessons(|lesson| lesson.steps.iter().all(|step| SKILLS.contains(&lesson.skill_of(step))));
    assert_of_lessons(|lesson| !lesson.summary.text.is_empty() && lesson.solution_cost == SolutionCost::All);
}

#[test]
fn chapters_are_in_order_and_each_ends_with_its_challenges() {
    let course: Vec<Lesson> = lessons().map(|(_, lesson)| lesson).collect();
    let found: Vec<&[Lesson]> = course.chunk_by(|one, next| one.chapter == next.chapter).collect();
    assert_eq!(found.iter().map(|it| &it[0].chapter).collect::<Vec<_>>(), chapters::ALL.map(|it| it.title));
    for chapter in found {
        let are_challenges: Vec<bool> = chapter.iter().map(|lesson| lesson.challenge().is_some()).collect();
        assert!(are_challenges.is_sorted() && are_challenges.contains(&true), "{}", chapter[0].chapter);
    }
}

#[test]
fn challenges_have_three_variants_and_other_lessons_begin_with_a_question() {
    assert_of_lessons(|lesson| match (lesson.challenge(), &lesson.steps[..]) {
        (None, steps) => steps[0].question.is_some(),
        (Some(_), [step]) => lesson.variants >= 3 && step.question.is_none() && step.buttons.is_empty(),
        (Some(_), _) => false,
    });
}

#[test]
fn every_task_is_one_button_or_has_two_hints_and_a_solution() {
    assert_of_steps(|step| {
        let is_one_press = step.solution.is_none() && step.buttons.len() == 1;
        step.checks.is_empty() || is_one_press || step.hints.len() == 2 && step.solution.is_some()
    });
}

#[test]
fn every_task_has_an_explanation_and_its_real_cluster_equivalent() {
    let is_whole = |(commands, place): &(Text, Text)| !commands.text.is_empty() && !place.text.is_empty();
    assert_of_steps(|step| {
        step.checks.is_empty() || !step.answer.text.is_empty() && step.at_work.as_ref().is_some_and(is_whole)
    });
}

#[test]
fn every_lesson_after_the_first_three_has_feedback_for_a_mistake() {
    let later = lessons().skip(INTRODUCTORY);
    let silent = later.filter(|(_, lesson)| lesson.steps.iter().all(|step| step.wrong_ways.is_empty()));
    assert_eq!(silent.map(|(name, _)| name).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn every_question_has_a_review_form_that_needs_no_lab() {
    let stands_alone = |question: &Question| {
        let mut texts =
            question.choices.iter().flat_map(|(choice, reply)| [choice, reply]).chain([&question.asks]);
        question.choices.len() == 3
            && texts.all(|it| !it.contains("{{") && !it.to_lowercase().contains("this lesson"))
    };
    assert_of_steps(|step| step.question.is_none() || !step.again.is_empty());
    assert_of_steps(|step| step.again.iter().all(stands_alone));
}

#[test]
fn the_correct_choice_cannot_be_guessed_from_its_position_or_length() {
    let steps = lessons().flat_map(|(_, lesson)| lesson.steps);
    let questions: Vec<Question> = steps.flat_map(|step| step.again).collect();
    let percent = |guess: &dyn Fn(&Question) -> Option<usize>| {
        100 * questions.iter().filter(|it| guess(it) == Some(it.right)).count() / questions.len()
    };
    let by_place = [0, 1, 2].map(|place| percent(&|_| Some(place)));
    let by_length = percent(&|it| (0..it.choices.len()).max_by_key(|at| it.choices[*at].0.len()));
    assert!(
        by_place.into_iter().chain([by_length]).all(|it| it <= 50),
        "{by_place:?}, the longest: {by_length}"
    );
}

fn passes_within(attempt: &mut Attempt, session: &mut Session, waits: &[u64]) -> bool {
    waits.iter().any(|seconds| {
        session.advance_by(SimDuration::from_secs(*seconds));
        attempt.look(session, "").is_ok_and(|card| card.phase == Phase::Passed)
    })
}

/// Plays each task of the course in each variant, and collects what `complaints` has to say at its start.
fn complaints_about_tasks(complaints: impl Fn(&Attempt, &Session) -> Vec<String>) -> Vec<String> {
    let mut all = Vec::new();
    for (name, lesson) in lessons().map(|(name, lesson)| (name, Rc::new(lesson))) {
        for variant in 1..=lesson.variants {
            let (mut attempt, mut session) = Attempt::begin(lesson.clone(), variant).unwrap();
            for step in &lesson.steps {
                step.question.iter().for_each(|question| attempt.pick(question.right));
                all.extend(
                    complaints(&attempt, &session).into_iter().map(|it| format!("{name}/{variant}, {it}")),
                );
                attempt.solve(&mut session).unwrap();
                assert!(passes_within(&mut attempt, &mut session, &CHECK_INTERVALS), "{name}");
                attempt.advance(&mut session).unwrap();
            }
        }
    }
    all
}

/// A script waits for the end of a move, but after a click the page judges the lab while the move is under way.
#[test]
fn no_anticipated_mistake_passes_a_task_while_it_is_running() {
    let passed = complaints_about_tasks(|attempt, start| {
        let passes = |wrong: &&WrongWay| {
            let (mut attempt, mut session) = (attempt.clone(), start.clone());
            let script = without_last_wait(attempt.checker(start, "").fill(&wrong.script).unwrap());
            attempt.console.run("wrong", &script, &mut session).unwrap();
            passes_within(&mut attempt, &mut session, &[0, 2, 6, 12, 25])
        };
        attempt.step().wrong_ways.iter().filter(passes).map(|it| format!("line {}", it.script.line)).collect()
    });
    assert!(passed.is_empty(), "{passed:#?}");
}

/// After a command, the page lets more than five minutes pass before it stops the clock.
#[test]
fn a_slowly_typed_solution_triggers_no_mistake_feedback() {
    let blamed = complaints_about_tasks(|attempt, start| {
        let Some(solution) = &attempt.step().solution else { return Vec::new() };
        let solution = attempt.checker(start, "").fill(solution).unwrap().text;
        let (mut attempt, mut session, mut shell) = (attempt.clone(), start.clone(), Shell::new());
        for line in solution.lines().take(solution.lines().count() - 1) {
            shell.run(line, &mut session);
            passes_within(&mut attempt, &mut session, &[0, 330]);
        }
        let taken = attempt.progress().wrong_ways.iter();
        taken.map(|at| attempt.step().wrong_ways[*at].reply.text.clone()).collect()
    });
    assert!(blamed.is_empty(), "{blamed:#?}");
}

#[test]
fn no_lesson_hides_a_layer_that_it_mentions() {
    let words = |layer| match layer {
        "users" => &["user", "client"][..],
        "votes" => &["vote", "quorum", "witness"],
        // The layer includes every network that only the cluster uses.
        "heartbeats" => &["heartbeat", "network"],
        "storage" => &["disk", "volume", "array", "storage"],
        "paths" => &["path", "redirect", "green lines"],
        _ => &["free memory", "spare memory", "has room", "live migration"],
    };
    for (name, lesson) in lessons() {
        let texts = lesson.steps.iter().flat_map(|it| it.texts.iter().chain(&it.hints).chain([&it.answer]));
        let prose: String = texts.chain([&lesson.summary]).map(|it| it.text.to_lowercase()).collect();
        for word in lesson.hidden_layers.iter().copied().flat_map(words) {
            assert!(!prose.contains(word), "{name}: {word}");
        }
    }
}

/// The panels that a text needs: those that it names, and the console if it shows a command.
fn panels_named(text: &str) -> Vec<&'static str> {
    let text = text.replace('\n', " ");
    let lower = text.to_lowercase();
    // What is dragged or selected is a part of the lab, such as the LUN Quorum.
    let without_parts = lower.replace("drag **", "").replace("select **", "");
    let is_named = |panel: &str| {
        [format!("{panel} panel"), format!("{panel} tab"), format!("**{panel}**")]
            .iter()
            .any(|words| without_parts.contains(words))
    };
    let phrases = [
        ("details", "details"),
        ("console", "console"),
        ("type `", "console"),
        ("type:", "console"),
        ("picture", "datacenter"),
        ("select ", "datacenter"),
        ("green lines", "datacenter"),
        ("the shelf", "build"),
        ("list beside", "tree"),
        ("read event", "events"),
    ];
    let is_command = |code: &str| code.starts_with(char::is_uppercase) && code.contains('-');
    let has_command = text.split('`').skip(1).step_by(2).any(is_command);
    let by_phrase = phrases.into_iter().filter(|(words, _)| lower.contains(words)).map(|(_, panel)| panel);
    let by_name = crate::PANELS.into_iter().filter(|panel| is_named(panel));
    by_name.chain(by_phrase).chain(has_command.then_some("console")).collect()
}

#[test]
fn a_step_shows_each_panel_that_its_text_or_its_hints_name() {
    let mut hidden = Vec::new();
    for (name, lesson) in lessons() {
        let mut shown = lesson.panels.clone();
        for step in &lesson.steps {
            let mut require = |text: &Text, shown: &[&str]| {
                // The Build tab has a picture too.
                let is_shown =
                    |it: &&str| shown.contains(it) || *it == "datacenter" && shown.contains(&"build");
                let missing = panels_named(&text.text).into_iter().filter(|it| !is_shown(it));
                hidden.extend(missing.map(|panel| format!("{name}, line {}: {panel}", text.line)));
            };
            // The step's own panels open only after its prediction.
            if step.question.is_some() && !step.checks.is_empty() {
                require(&step.texts[0], &shown);
            }
            shown.extend(&step.panels);
            let replies = step.wrong_ways.iter().map(|wrong| &wrong.reply);
            step.texts.iter().chain(&step.hints).chain(replies).for_each(|text| require(text, &shown));
        }
    }
    assert!(hidden.is_empty(), "{hidden:#?}");
}

#[test]
fn broken_clusters_begin_blind_and_name_the_picture_only_in_their_last_hint() {
    assert_of_lessons(|lesson| lesson.chapter != chapters::BROKEN_CLUSTERS.title || lesson.begins_blind());
    assert_of_lessons(|lesson| {
        let is_blind = |step: &&Step| lesson.view_of(step) == View::BlindFirst;
        lesson.steps.iter().filter(is_blind).all(|step| {
            let replies = step.wrong_ways.iter().map(|wrong| &wrong.reply);
            let mut texts = step.texts.iter().chain(step.hints.first()).chain(replies);
            texts.all(|text| panels_named(&text.text).iter().all(|panel| *panel == "console"))
        })
    });
}

#[test]
fn a_task_after_a_prediction_still_describes_the_situation() {
    let (_, lesson) = lessons().find(|(name, _)| *name == "a-pool-of-drives").unwrap();
    let (mut attempt, session) = Attempt::begin(Rc::new(lesson), 1).unwrap();
    let before = attempt.look(&session, "").unwrap();
    attempt.pick(0);
    assert_eq!(attempt.look(&session, "").unwrap().situation, before.text);
}

/// The page stops the clock at that moment, so the picture would go on saying “degraded” beside “Done”.
#[test]
fn no_lesson_ends_just_before_its_cluster_recovers() {
    let mut early = Vec::new();
    for (name, lesson) in lessons().map(|(name, lesson)| (name, Rc::new(lesson))) {
        for variant in 1..=lesson.variants {
            let (_, mut session) = solved(&lesson, variant);
            let trouble = lab_view::cluster::trouble(session.world());
            session.advance_by(SimDuration::from_secs(30));
            if trouble.is_some() && lab_view::cluster::trouble(session.world()).is_none() {
                early.push(format!("{name}/{variant}: {trouble:?}"));
            }
        }
    }
    assert!(early.is_empty(), "{early:#?}");
}

/// The attempt at the moment when its last step is passed.
fn solved(lesson: &Rc<Lesson>, variant: u32) -> (Attempt, Session) {
    let (mut attempt, mut session) = Attempt::begin(lesson.clone(), variant).unwrap();
    for step in &lesson.steps {
        attempt.advance(&mut session).unwrap();
        step.question.iter().for_each(|question| attempt.pick(question.right));
        attempt.solve(&mut session).unwrap();
        assert!(passes_within(&mut attempt, &mut session, &CHECK_INTERVALS), "{}", lesson.title);
    }
    (attempt, session)
}

/// The other challenges end with the commands that find a fault, or with those of an older Windows.
#[test]
fn a_challenge_that_shows_its_repair_commands_shows_all_of_them() {
    for name in ["challenge-first-steps", "challenge-run", "challenge-guest-clusters"] {
        let lesson = crate::Member::named(name).unwrap().lesson;
        for variant in 1..=lesson.variants {
            let (mut attempt, mut session) = solved(&lesson, variant);
            let shown = attempt.look(&session, "").unwrap().at_work.unwrap().commands;
            let (solution, _) = attempt.solve(&mut session).unwrap();
            for line in solution.lines().filter(|line| !line.contains("-Lab")) {
                let is_drained = line.starts_with("Move-") && shown.contains("-Drain");
                assert!(is_drained || shown.contains(line), "{name}/{variant}: {line}");
            }
        }
    }
}

//! Lessons. An input is read as a lesson file, as a text or a ZIP with hand-ins, as a short address, as an opening,
//! and as the payload of a forged link of an attempt or a set.

use std::hint::black_box;
use std::rc::Rc;

use lab_kernel::{Rng, SimDuration, SimTime};
use lab_lessons::exam::Exam;
use lab_lessons::markup::{blocks, spans};
use lab_lessons::{
    Attempt, Card, Lesson, LessonError, LessonSet, Opening, Preview, Saved, ShortAddress, course,
};
use lab_session::{Session, link};
use lab_workshop::HandIn;
use lab_workshop::mark::{self, Inbox, Marks};

use crate::mutate::{self, lossy};
use crate::oracle::{self, STEPS};
use crate::seal::{seal, unseal};
use crate::{Target, forge, samples};

pub(crate) const TARGET: Target = Target { name: "lessons", check, mutate, seeds, show };

/// A hand-in with a longer run is only read. The lab would play up to a week of it, which takes seconds.
const LONGEST_RUN: SimDuration = SimDuration::from_secs(7_200);

fn check(input: &[u8]) {
    let text = lossy(input);
    black_box(mark::find("chat.txt", &text));
    black_box(Inbox::new("hand-ins.zip", input.to_vec()).count());
    for exam in Exam::parse(&text).into_iter().chain(Exam::of_title(&text)) {
        assert!(Exam::parse(&exam.name()) == Ok(exam), "an exam is not found by its name");
    }
    if let Some(lesson) = read(&text) {
        black_box(play_first_step(lesson).is_ok());
    }
    black_box(preview(input));
    assert_set_is_sound(&text);
    assert_set_is_sound(&format!("#set-{}", &seal('x', input)[1..]));
    if let Ok(address) = ShortAddress::read(&text).inspect_err(oracle::assert_sentence) {
        assert!(!address.file().contains(['/', '\\', ':', '?', '%']), "a short address leaves its folder");
    }
    let Ok(saved) = Saved::read(&seal('x', input)).inspect_err(oracle::assert_sentence) else { return };
    if saved.is_bundle() {
        let attempts = saved.into_attempts().inspect_err(oracle::assert_sentence).unwrap_or_default();
        black_box(
            attempts.iter().map(|attempt| (attempt.title(), attempt.replay_inputs())).collect::<Vec<_>>(),
        );
    } else if forge::runs_of_attempt(input).iter().all(|run| is_short(run)) {
        assert_marked(saved);
    }
}

/// Shows the input as an opening, and answers and presses as a learner does who does not wait for the interpreter.
fn preview(input: &[u8]) -> Option<Card> {
    let opening = Opening::from_bytes(input).filter(|opening| opening.runs().all(is_short))?;
    let (mut preview, mut session) = Preview::begin(opening)?;
    preview.pick(0);
    preview.press(0, &mut session);
    black_box((preview.panels(None), preview.is_answered()));
    Some(preview.card(&session))
}

/// A set that is read is the same when its own link is read, and each of its lessons has an address.
fn assert_set_is_sound(text: &str) {
    let Ok(set) = LessonSet::read(text).inspect_err(oracle::assert_sentence) else { return };
    let Ok(link) = set.link() else { return };
    assert!(LessonSet::read(&link).as_ref() == Ok(&set), "a set changes when it is read again");
    assert!(set.members().iter().all(|it| set.address(it).starts_with('#')), "a lesson has no address");
}

/// A mistake has a line of the file. A lesson is the same when its own source is read.
fn read(text: &str) -> Option<Rc<Lesson>> {
    let located = |error: &LessonError| {
        oracle::assert_sentence(error);
        assert!((1..=text.lines().count() + 1).contains(&error.line), "a mistake has no line: {error}");
    };
    let mut lesson = Lesson::read(text).inspect_err(located).ok()?;
    assert!(Lesson::read(&lesson.source).as_ref() == Ok(&lesson), "a lesson changes when it is read again");
    lesson.step_limit = Some(STEPS);
    Some(Rc::new(lesson))
}

/// Goes through the first step as a learner does who asks for every hint.
fn play_first_step(lesson: Rc<Lesson>) -> Result<(Attempt, Session), LessonError> {
    let (mut attempt, mut session) = Attempt::begin(lesson, 1)?;
    let question = look(&mut attempt, &session)?.question;
    question.into_iter().for_each(|question| attempt.pick(question.right));
    (0..3).for_each(|_| attempt.hint());
    look(&mut attempt, &session)?;
    attempt.solve(&mut session)?;
    let later = session.now() + SimDuration::from_secs(60);
    oracle::try_advance(&mut session, later);
    look(&mut attempt, &session)?;
    oracle::assert_sound(&session);
    attempt.advance(&mut session)?;
    Ok((attempt, session))
}

fn look(attempt: &mut Attempt, session: &Session) -> Result<Card, LessonError> {
    let card = attempt.look(session, "")?;
    assert!(card.points <= attempt.lesson.points(), "a learner has more points than the lesson gives");
    black_box((attempt.panels(), blocks(&card.text), spans(&card.text)));
    Ok(card)
}

fn is_short(run: &[u8]) -> bool {
    link::decode(&seal('h', run)).ok().is_none_or(|recipe| recipe.present <= SimTime::ZERO + LONGEST_RUN)
}

/// A hand-in gets one row: its mark, or a note that says why not.
fn assert_marked(saved: Saved) -> Option<()> {
    let of_course = course::FILES.get(saved.fingerprint as usize).filter(|_| saved.source.is_empty());
    let lesson = read(of_course.map_or(saved.source.as_str(), |(_, text)| text))?;
    black_box((saved.standing(&lesson), saved.mistakes(&lesson, 1)));
    let learner = saved.learner.clone();
    let hand_in =
        HandIn::new(saved, &learner, &lesson.title, 1, "").inspect_err(oracle::assert_sentence).ok()?;
    let found = mark::find("chat.txt", &hand_in.line);
    let own = found.last().filter(|it| it.fingerprint().is_some()).expect("a hand-in is found in its line");
    let mut marks = Marks::new(lesson);
    marks.add(own);
    let [row] = &marks.rows[..] else { panic!("a hand-in has no row") };
    assert!(row.saved.is_some() || !row.notes.is_empty(), "a hand-in has neither a mark nor a note");
    assert!(row.points <= row.out_of, "a hand-in has more points than the lesson gives");
    black_box(marks.table().csv());
    Some(())
}

fn mutate(input: &[u8], other: &[u8], rng: &mut Rng) -> Vec<u8> {
    if input.starts_with(b"---") {
        mutate::text(input, other, rng)
    } else {
        forge::attempt(input, other, rng)
    }
}

fn seeds() -> Vec<Vec<u8>> {
    let links = samples::links('x');
    let chat = format!("10:15 Ann\tLesson\t1\t2\t5\thttps://lab.example/{}", links[0]);
    let files = course::FILES.iter().map(|(_, text)| (*text).to_owned());
    let texts =
        files.chain(samples::texts("docs/scripts", ".lesson.md")).chain([chat, "#file-sql1/2".into()]);
    let texts = texts.chain(samples::texts("tests/browser", "exam.lesson.md")).chain([Exam::whole(1).name()]);
    let attempts = (0..).zip(course::FILES).filter_map(|(place, (_, text))| attempt_at(place, text));
    let opening = read(course::FILES[0].1).and_then(|it| Some(Opening::prepare(&it, 1).ok()??.bytes()));
    let sets = include_str!("../../../../tests/links/sets-v1.txt")
        .lines()
        .filter_map(|line| line.rsplit('\t').next());
    let payloads =
        links.iter().cloned().chain(attempts).chain(sets.map(str::to_owned)).map(|link| unseal(&link));
    let zip = include_bytes!("../../../../tests/links/course-hand-in-v1.zip").to_vec();
    let bundles =
        Inbox::new("", zip.clone()).flatten().filter_map(|it| Some(unseal(it.text.rsplit_once('#')?.1)));
    texts.map(String::into_bytes).chain(payloads).chain(bundles).chain(opening).chain([zip]).collect()
}

/// A hand-in without the lesson's text. Its fingerprint is the lesson's place in the course, which outlives a change of
/// the text.
fn attempt_at(place: u32, text: &str) -> Option<String> {
    let (attempt, session) = play_first_step(read(text)?).ok()?;
    let mut saved = Saved::of(&attempt, &session).ok()?;
    (saved.source, saved.fingerprint, saved.learner) = (String::new(), place, "Ann".into());
    saved.link().ok()
}

fn show(input: &[u8]) -> String {
    let runs = forge::runs_of_attempt(input);
    let runs: Vec<String> = runs.iter().map(|run| super::links::describe(&seal('h', run))).collect();
    format!("{}\n{}", lossy(input), runs.join("\n"))
}

//! What a link holds when it is handed in: a time, a title in place of the lesson's text, or many attempts at once.
//!
//! A bundle of attempts is itself a lesson link, without a lesson, so it survives mail and chat as any other does. Its
//! attempts repeat each other, so they are compressed together.

use std::collections::BTreeMap;

use lab_session::link::{LinkError, Part};

use crate::exam::Exam;
use crate::judge::allowance::Edition;
use crate::saved::outline;
use crate::saved::{Extra, SavedStep};
use crate::{Lesson, Saved, SolutionCost, course};

/// Far more than a course has. Without a limit, a short link could ask for hours of marking.
const MOST_ATTEMPTS: usize = 1_000;

/// Each attempt of a bundle gets a copy of the name.
const LONGEST_NAME: usize = 200;

/// An attempt with the fields that it does not serialise itself. The order is the format.
type Bundled = (Saved, Edition, Vec<Extra>);

/// The points that an attempt says it has, without playing it.
struct Claim<'a> {
    saved: &'a Saved,
    /// Its position among all attempts, the oldest first.
    order: usize,
    /// At each cost of a solution.
    points: [u32; SolutionCost::NAMES.len()],
    /// The most that the goals of its open step may add.
    open_points: u32,
    slips: Vec<Slip>,
}

/// Viewed solutions and mistakes, which starting over must not hide, each with the index of its step.
#[derive(PartialEq, Eq)]
enum Slip {
    Solution(usize),
    WrongChoice(usize, usize),
    WrongWay(u16, u16),
}

impl<'a> Claim<'a> {
    fn of(saved: &'a Saved, order: usize, mut lesson: Lesson) -> Self {
        let points = SolutionCost::NAMES.map(|(_, cost)| {
            lesson.solution_cost = cost;
            saved.standing(&lesson).points.0
        });
        let open = saved.steps.iter().zip(&lesson.steps).next_back();
        let open = open.filter(|(work, step)| work.passed.is_none() && step.checks.len() > 1);
        Self {
            saved,
            order,
            points,
            slips: saved.slips(&lesson),
            open_points: open.map_or(0, |(_, step)| step.check_points()),
        }
    }

    /// `all` are the attempts at its lesson, the oldest first.
    fn could_count(&self, all: &[Self]) -> bool {
        let could_be_best = |cost: usize| {
            all.iter().max_by_key(|it| it.points[cost]).is_some_and(|best| {
                best.order == self.order || self.points[cost] + self.open_points > best.points[cost]
            })
        };
        let firsts = self.slips.iter().filter_map(|slip| all.iter().find(|it| it.slips.contains(slip)));
        firsts.chain(all.last()).any(|it| it.order == self.order) || (0..self.points.len()).any(could_be_best)
    }
}

impl Saved {
    /// Of a learner's attempts, latest first, those that could count under any rules of a trainer: for each lesson the
    /// best at each cost of a solution, and the latest. The first with each solution or wrong idea goes along, so that
    /// starting over hides none. Lessons and their attempts come oldest first.
    pub fn worth_marking(attempts: &[Self]) -> Vec<Vec<Self>> {
        let names = course::names_by_fingerprint();
        let mut by_lesson: BTreeMap<String, Vec<Claim<'_>>> = BTreeMap::new();
        for (order, saved) in attempts.iter().rev().enumerate() {
            let Some(lesson) = saved.text() else { continue };
            let name = names.iter().find(|(print, _)| *print == saved.fingerprint);
            let key = name.map_or_else(|| saved.fingerprint.to_string(), |(_, name)| (*name).to_owned());
            by_lesson.entry(key).or_default().push(Claim::of(saved, order, lesson));
        }
        // Exams of several seeds share a column, and only their order tells which was the last.
        let in_order: BTreeMap<_, _> =
            by_lesson.values().map(|all| (all.last().map(|it| it.order), all)).collect();
        let kept = |all: &Vec<Claim<'_>>| {
            all.iter().filter(|it| it.could_count(all)).map(|it| it.saved.clone()).collect()
        };
        in_order.into_values().map(kept).collect()
    }

    /// Of the `stored` attempts at its lesson, latest first, the others that are [worth marking](Self::worth_marking),
    /// oldest first. The latest may be this attempt as it was last stored.
    pub fn hidden_by_starting_over(&self, stored: &[Self]) -> Vec<Self> {
        let is_stored = stored.first().is_some_and(|it| self.may_continue(it) && it.seconds <= self.seconds);
        let all = [std::slice::from_ref(self), &stored[usize::from(is_stored)..]].concat();
        let mut others = Self::worth_marking(&all).concat();
        others.pop_if(|last| last.is_same_work(self));
        // An attempt whose only step was started again looks like a new one, and is stored too.
        others.retain(|it| it.replay_inputs() != self.replay_inputs());
        others
    }

    fn text(&self) -> Option<Lesson> {
        Lesson::read(&self.source).ok().or_else(|| Some(course::with_fingerprint(self.fingerprint)?.1))
    }

    fn slips(&self, lesson: &Lesson) -> Vec<Slip> {
        let mut slips = Vec::new();
        for (at, (step, work)) in lesson.steps.iter().zip(&self.steps).enumerate() {
            let is_wrong = |choice: &usize| step.question.as_ref().is_some_and(|it| it.right != *choice);
            slips.extend(self.first_choice(at).filter(is_wrong).map(|choice| Slip::WrongChoice(at, choice)));
            slips.extend((usize::from(work.rungs) > step.hints.len()).then_some(Slip::Solution(at)));
        }
        for extra in &self.extras {
            if let Extra::WrongWay { step, way } = *extra {
                slips.push(Slip::WrongWay(step, way));
            }
        }
        slips
    }

    /// One link for these attempts, which come oldest first. It holds only what marking needs.
    pub fn bundle(attempts: &[Self]) -> Self {
        let of_course: Vec<u32> = course::names_by_fingerprint().iter().map(|(print, _)| *print).collect();
        let bundled = |attempt: &Self| -> Bundled {
            let mut small = Self { learner: String::new(), ..attempt.clone() };
            if of_course.contains(&small.fingerprint) {
                small.source.clear();
            }
            small.leave_out_text();
            if !small.needs_run() {
                small.run.clear();
            }
            let (edition, extras) = (small.edition, std::mem::take(&mut small.extras));
            (small, edition, extras)
        };
        let latest = &attempts[attempts.len().saturating_sub(MOST_ATTEMPTS)..];
        let bytes = postcard::to_vec(&latest.iter().map(bundled).collect::<Vec<_>>());
        let attempts = Extra::Attempts(bytes.expect("numbers and texts can be written into memory"));
        Self { extras: vec![attempts], ..Self::default() }
    }

    /// A step that is passed holds its own run.
    fn needs_run(&self) -> bool {
        self.steps.last().is_none_or(|step| step.passed.is_none())
    }

    /// As [`Self::is_same_work`], but without what a bundle leaves out.
    pub fn is_same_hand_in(&self, other: &Self) -> bool {
        (self.variant, &self.steps) == (other.variant, &other.steps)
            && (!self.needs_run() || self.run == other.run)
    }

    pub fn is_bundle(&self) -> bool {
        self.bundled().is_some()
    }

    fn bundled(&self) -> Option<&[u8]> {
        self.extras
            .iter()
            .find_map(|it| if let Extra::Attempts(bytes) = it { Some(&bytes[..]) } else { None })
    }

    /// The attempts of a bundle, each with the bundle's name and time; or else this one attempt.
    ///
    /// # Errors
    /// When the bundle is damaged or empty.
    pub fn into_attempts(self) -> Result<Vec<Self>, LinkError> {
        let Some(bytes) = self.bundled() else { return Ok(vec![self]) };
        let all = postcard::from_bytes::<Vec<Bundled>>(bytes).ok();
        let all = all.filter(|all| (1..=MOST_ATTEMPTS).contains(&all.len()));
        let learner: String = self.learner.chars().take(LONGEST_NAME).collect();
        let time = self.handed_in_at().map(Extra::HandedIn);
        let attempt = |(saved, edition, mut extras): Bundled| {
            extras.extend(time.clone());
            Self { learner: learner.clone(), edition, extras, ..saved }
        };
        Ok(all.ok_or(LinkError::Damaged(Part::Tables))?.into_iter().map(attempt).collect())
    }

    /// In seconds since 1970, by the learner's own clock. Earlier releases did not note it.
    pub fn handed_in_at(&self) -> Option<u32> {
        self.extras.iter().rev().find_map(|it| if let Extra::HandedIn(at) = it { Some(*at) } else { None })
    }

    pub fn note_handed_in_at(&mut self, seconds: u32) {
        self.extras.push(Extra::HandedIn(seconds));
    }

    /// Keeps only the title and outline of the lesson, for a reader who has its text. An incident or an exam on the
    /// course keeps its text, because a later release draws another one from the same seed.
    pub fn leave_out_text(&mut self) {
        if let Ok(lesson) = Lesson::read(&self.source) {
            if lesson.incident.is_some() || Exam::of_title(&lesson.title).is_some() {
                return;
            }
            self.extras.push(outline::extra(&lesson));
            self.extras.push(Extra::Title(lesson.title));
        }
        self.source.clear();
    }

    /// What the link calls its lesson. The learner could have changed it.
    pub fn title(&self) -> Option<String> {
        let noted = self.extras.iter().find_map(|it| if let Extra::Title(it) = it { Some(it) } else { None });
        noted.map(|it| crate::printable(it)).or_else(|| Some(Lesson::read(&self.source).ok()?.title))
    }

    /// Whether it could be the `earlier` attempt handed in again, with or without more work.
    pub fn may_continue(&self, earlier: &Self) -> bool {
        let keeps_step = |(at, then): (usize, &SavedStep)| {
            self.steps
                .get(at)
                .is_some_and(|now| then == now || then.passed.is_none() && then.rungs <= now.rungs)
                && earlier.first_choice(at).is_none_or(|choice| self.first_choice(at) == Some(choice))
        };
        let mut wrong_ways = earlier.extras.iter().filter(|it| matches!(it, Extra::WrongWay { .. }));
        (self.fingerprint, self.variant) == (earlier.fingerprint, earlier.variant)
            && earlier.steps.iter().enumerate().all(keeps_step)
            && wrong_ways.all(|it| self.extras.contains(it))
    }

    /// All that decides the result of playing it on a given lesson.
    #[must_use]
    pub fn replay_inputs(&self) -> Self {
        let is_work =
            |extra: &&Extra| !matches!(extra, Extra::HandedIn(_) | Extra::Title(_) | Extra::Outline(_));
        Self {
            variant: self.variant,
            steps: self.steps.clone(),
            is_over: self.is_over,
            run: self.run.clone(),
            edition: self.edition,
            extras: self.extras.iter().filter(is_work).cloned().collect(),
            ..Self::default()
        }
    }
}

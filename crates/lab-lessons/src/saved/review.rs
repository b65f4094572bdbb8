//! A question that was answered wrongly comes back in another form: one of its step's `again` blocks.
//!
//! A question of an exam needs no lab, so it comes back itself if it has no other form.

use lab_kernel::Rng;

use crate::format::lesson::Step;
use crate::judge::results::plain_words;
use crate::{Attempt, Lesson, Member, Question, Saved};

/// An idea that the learner got wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The same for every attempt that gets this question wrong.
    pub key: u32,
    /// The other form, with its choices shuffled.
    pub question: Question,
}

impl Saved {
    /// The mistakes in the passed steps; before that, the learner has not seen the outcome. `seed` chooses the forms.
    pub fn mistakes(&self, lesson: &Lesson, seed: u64) -> Vec<Mistake> {
        let mut mistakes = Vec::new();
        for (at, (step, saved)) in lesson.steps.iter().zip(&self.steps).enumerate() {
            let is_wrong = |asked: &&Question| self.first_choice(at).is_some_and(|it| it != asked.right);
            if let Some(asked) = step.question.as_ref().filter(is_wrong).filter(|_| saved.passed.is_some()) {
                let Idea { key, forms } = Idea::of(lesson, step, asked);
                let question = draw(&forms, &mut Rng::stream(seed, &asked.asks));
                mistakes.extend(question.map(|question| Mistake { key, question }));
            }
        }
        mistakes
    }
}

impl Attempt {
    /// The [key](Mistake::key) of this step's question, if the first choice was wrong.
    pub fn mistake_key(&self) -> Option<u32> {
        let (step, choice) = (self.step(), self.progress().first_pick?);
        let asked = step.question.as_ref().filter(|asked| asked.right != choice)?;
        Some(Idea::of(&self.lesson, step, asked).key)
    }
}

/// What a question is about, and the forms in which that can be asked again.
struct Idea {
    key: u32,
    forms: Vec<Question>,
}

impl Idea {
    fn of(lesson: &Lesson, step: &Step, asked: &Question) -> Self {
        let key = crc32fast::hash(format!("{}\n{}", lesson.title, asked.asks).as_bytes());
        if !lesson.is_exam || !step.again.is_empty() {
            return Self { key, forms: step.again.clone() };
        }
        Self::in_course(step, asked).unwrap_or_else(|| {
            // The text above the question may describe its situation.
            let asks = format!("{} {}", plain_words(&step.texts[0].text), asked.asks).trim_start().to_owned();
            Self { key, forms: vec![Question { asks, ..asked.clone() }] }
        })
    }

    /// An exam on the course asks the `again` of a lesson's step, so both share one entry under Review.
    fn in_course(step: &Step, asked: &Question) -> Option<Self> {
        let lesson = Member::named(step.topic.lesson.split('/').next()?)?.lesson;
        let step = lesson.steps.iter().find(|step| step.again.iter().any(|form| form.asks == asked.asks))?;
        let mut idea = Self::of(&lesson, step, step.question.as_ref()?);
        if idea.forms.iter().any(|form| form.asks != asked.asks) {
            idea.forms.retain(|form| form.asks != asked.asks);
        }
        Some(idea)
    }
}

/// One of these forms, with its choices shuffled.
pub(crate) fn draw(forms: &[Question], rng: &mut Rng) -> Option<Question> {
    let form = shuffled(forms, rng).into_iter().next()?;
    let order = shuffled(0..form.choices.len(), rng);
    Some(Question {
        asks: form.asks.clone(),
        right: order.iter().position(|at| *at == form.right)?,
        choices: order.iter().map(|at| form.choices[*at].clone()).collect(),
    })
}

/// Every order is equally likely (Fisher and Yates).
pub(crate) fn shuffled<T>(items: impl IntoIterator<Item = T>, rng: &mut Rng) -> Vec<T> {
    let mut items: Vec<T> = items.into_iter().collect();
    for last in (1..items.len()).rev() {
        items.swap(last, rng.below(last as u32 + 1) as usize);
    }
    items
}

//! Whether an attempt still fits a lesson that its author has changed since.
//!
//! An attempt names steps, choices, hints and wrong ways by their position, and its commands name objects in the order
//! in which the start made them. So a hand-in that leaves out the lesson's text keeps an outline of these.
//!
//! There is one rule: a position is trusted only if the outline shows that it still means the same. If it means
//! something else, the attempt is refused. If the outline cannot tell, the doubt is named.

use serde::{Deserialize, Serialize};

use crate::format::lesson::{Step, fingerprint_of};
use crate::saved::Extra;
use crate::{Lesson, Saved};

/// An attempt that is ready to be played on another text of its lesson.
pub struct Carried {
    pub saved: Saved,
    /// A clause for each thing that could not be shown to mean the same.
    pub doubts: Vec<String>,
    /// The start of a step that was begun differs, so commands may apply to different objects.
    pub has_other_start: bool,
}

/// Whether a stored position still has the same meaning. The words complete “in step 2, …”.
enum Meaning {
    Same,
    Unsure(String),
    Other(String),
}

type Checksum = [u8; 2];

/// The field order is the format.
#[derive(Serialize, Deserialize)]
struct StepOutline {
    headings: Checksum,
    start: Option<Checksum>,
    choices: Vec<Checksum>,
    /// This field is stored for all steps after the last step, where earlier releases neither wrote nor read anything.
    #[serde(skip)]
    help: Option<Help>,
}

/// The field order is the format.
#[derive(Serialize, Deserialize)]
struct Help {
    hints: usize,
    /// One for each wrong way.
    replies: Vec<Checksum>,
}

impl Saved {
    /// Checks each position that the attempt holds against another text of its lesson.
    ///
    /// # Errors
    /// A clause that names the first position which would be misread.
    pub fn carried_to(&self, lesson: &Lesson) -> Result<Carried, String> {
        let (old, new) = (self.seen_outline().unwrap_or_default(), outline(lesson));
        let mut carried = Carried { saved: self.clone(), doubts: Vec::new(), has_other_start: false };
        if old.len() < self.steps.len() {
            let doubt = "the mark is valid only if the steps, choices, hints and starting objects are still in the same order";
            carried.doubts.push(doubt.into());
        }
        for at in 0..self.steps.len().min(old.len()).min(new.len()) {
            carried.has_other_start |= old[at].start != new[at].start;
            for meaning in self.meanings(at, &old, &new) {
                match meaning {
                    Meaning::Same => (),
                    Meaning::Unsure(why) => carried.doubts.push(in_step(at, &why)),
                    Meaning::Other(why) => return Err(in_step(at, &why)),
                }
            }
        }
        carried.follow_wrong_ways(&old, &new);
        carried.doubts.dedup();
        Ok(carried)
    }

    /// One for each position on which the points of the step with this index depend.
    fn meanings(&self, at: usize, old: &[StepOutline], new: &[StepOutline]) -> Vec<Meaning> {
        let headings = |steps: &[StepOutline]| steps.iter().map(|it| it.headings).collect::<Vec<_>>();
        let mut all = vec![of_item("the title, question or goals", at, &headings(old), &headings(new))];
        let (work, old, new) = (&self.steps[at], &old[at], &new[at]);
        let picks = self.first_choice(at).into_iter().chain(work.picked.map(usize::from));
        all.extend(picks.map(|pick| of_item("the choices", pick, &old.choices, &new.choices)));
        all.push(meaning_of_hint_count(work.rungs.into(), old, new));
        if old.start != new.start {
            all.push(Meaning::Unsure(
                "the start has changed, so commands may apply to different objects".into(),
            ));
        }
        all
    }

    /// The text comes first, because an outline of an earlier release tells less.
    fn seen_outline(&self) -> Option<Vec<StepOutline>> {
        let noted = |extra: &Extra| if let Extra::Outline(bytes) = extra { decode(bytes) } else { None };
        let of_text = Lesson::read(&self.source).ok().map(|lesson| outline(&lesson));
        of_text.or_else(|| self.extras.iter().find_map(noted))
    }
}

impl Carried {
    /// A wrong way is known by its reply. It costs no points, so one that is not found is only left out.
    fn follow_wrong_ways(&mut self, old: &[StepOutline], new: &[StepOutline]) {
        let find = |step: usize, way: usize| {
            let reply = old.get(step)?.help.as_ref()?.replies.get(way)?;
            new.get(step)?.help.as_ref()?.replies.iter().position(|it| it == reply)
        };
        self.saved.extras.retain_mut(|extra| {
            let Extra::WrongWay { step, way } = extra else { return true };
            let Some(found) = find((*step).into(), (*way).into()) else {
                self.doubts
                    .push(in_step((*step).into(), "a wrong way cannot be identified, so it is left out"));
                return false;
            };
            *way = found as u16;
            true
        });
    }
}

fn in_step(index: usize, words: &str) -> String {
    format!("in step {}, {words}", index + 1)
}

/// If all other items are as they were, this one cannot have moved. It may still have been replaced.
fn of_item(what: &str, at: usize, old: &[Checksum], new: &[Checksum]) -> Meaning {
    if old.get(at) == new.get(at) {
        Meaning::Same
    } else if old.len() == new.len() && old.iter().zip(new).filter(|(was, is)| was != is).count() == 1 {
        Meaning::Unsure(format!("{what} have been reworded, and are assumed to mean the same"))
    } else {
        Meaning::Other(format!("{what} may have been reordered"))
    }
}

/// The rung after the last hint is the solution.
fn meaning_of_hint_count(rungs: usize, old: &StepOutline, new: &StepOutline) -> Meaning {
    let shows_solution = |step: &StepOutline| step.help.as_ref().map(|it| rungs > it.hints);
    if rungs == 0 || shows_solution(old) == shows_solution(new) {
        Meaning::Same
    } else if old.help.is_none() {
        Meaning::Unsure("a hint and the solution may be mixed up if the number of hints has changed".into())
    } else {
        Meaning::Other("the number of hints has changed, which would mix up a hint and the solution".into())
    }
}

pub(crate) fn extra(lesson: &Lesson) -> Extra {
    let steps = outline(lesson);
    let help: Vec<&Help> = steps.iter().flat_map(|step| &step.help).collect();
    Extra::Outline(postcard::to_vec(&(&steps, help)).expect("numbers can be written into memory"))
}

fn decode(bytes: &[u8]) -> Option<Vec<StepOutline>> {
    let (mut steps, rest) = postcard::take_from_bytes::<Vec<StepOutline>>(bytes).ok()?;
    let help: Vec<Help> = postcard::from_bytes(rest).unwrap_or_default();
    steps.iter_mut().zip(help).for_each(|(step, help)| step.help = Some(help));
    Some(steps)
}

fn outline(lesson: &Lesson) -> Vec<StepOutline> {
    let checksum = |text: &str| (fingerprint_of(text) as u16).to_le_bytes();
    let of_step = |step: &Step| {
        // A step need not have a title.
        let mut headings = step.title.text.clone();
        headings.extend(step.question.iter().map(|it| it.asks.as_str()));
        headings.extend(step.checks.iter().map(|it| it.title.text.as_str()));
        StepOutline {
            headings: checksum(&headings),
            start: step.start.as_ref().map(|it| checksum(&it.text)),
            choices: step.question.iter().flat_map(|it| &it.choices).map(|it| checksum(&it.0)).collect(),
            help: Some(Help {
                hints: step.hints.len(),
                replies: step.wrong_ways.iter().map(|it| checksum(&it.reply.text)).collect(),
            }),
        }
    };
    lesson.steps.iter().map(of_step).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::format::lesson::{Text, WrongWay};
    use crate::saved::SavedStep;

    const TEXT: &str = "---\ntitle: T\n---\n```start\nUse-LabPreset empty\n```\n## S\n```question\nWhy?\n- [x] A\n- [ ] B\n  No.\n```\n";
    const WITHOUT_HELP: [u8; 11] = [1, 7, 0, 1, 227, 160, 2, 139, 158, 49, 207];

    /// Stored hand-ins hold these bytes. With others, an unchanged step would count as changed.
    #[test]
    fn the_outline_encoding_is_stable() {
        let mut lesson = Lesson::read(TEXT).unwrap();
        lesson.steps[0].hints = vec![Text::default(); 3];
        lesson.steps[0].wrong_ways.push(WrongWay { reply: Text::at(1, "A"), ..WrongWay::default() });
        let bytes = postcard::to_vec(&extra(&lesson)).unwrap();
        assert_eq!(bytes, [&[6, 16][..], &WITHOUT_HELP, &[1, 3, 1, 139, 158]].concat());
    }

    #[test]
    fn an_old_outline_is_uncertain_only_about_hints_and_mistakes() {
        let lesson = Lesson::read(TEXT).unwrap();
        let steps = vec![SavedStep { picked: Some(0), rungs: 0, passed: None }];
        let mut saved =
            Saved { steps, extras: vec![Extra::Outline(WITHOUT_HELP.into())], ..Saved::default() };
        assert!(saved.carried_to(&lesson).unwrap().doubts.is_empty());
        saved.steps[0].rungs = 1;
        saved.extras.push(Extra::WrongWay { step: 0, way: 0 });
        let Carried { saved, doubts, .. } = saved.carried_to(&lesson).unwrap();
        assert!(doubts[0].contains("number of hints") && doubts[1].contains("wrong way"), "{doubts:?}");
        assert_eq!(saved.extras.len(), 1);
    }
}

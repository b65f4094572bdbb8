//! What a learner reads after closing the ticket.

use std::ops::Range;

use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;
use lab_shell::teams::REQUEST_TIME;
use lab_view::repair_label::repair_label;

use super::night::Work;
use super::results::{UNTIL_DAY_SHIFT, aftermath};
use super::{Night, Results, minutes};
use crate::LessonError;

/// A lane lists the commands only if there are at most this many, because each takes a replay to its moment.
const MOST_ACTIONS: usize = 200;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PostMortem {
    pub headline: String,
    /// In [`markup`](crate::markup).
    pub story: String,
    pub results: Results,
    /// One for each result.
    pub verdicts: [Verdict; 4],
    /// What was done to the cluster before the ticket.
    pub happened: Vec<Moment>,
    pub own: Lane,
    pub reference: Lane,
    /// The script that would have settled it, its output, and what that means.
    pub look: String,
    pub output: String,
    pub sign: String,
    pub solution: String,
}

/// One result in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    pub title: &'static str,
    pub is_reached: bool,
    /// A word or two.
    pub value: String,
    pub sentences: Vec<String>,
}

/// Somebody's night.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane {
    /// When the symptom was there.
    pub alerts: Vec<Range<SimTime>>,
    pub actions: Vec<Moment>,
    /// How far the lab was followed.
    pub end: SimTime,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    pub time: SimTime,
    pub text: String,
    /// The text is a console line.
    pub is_command: bool,
}

impl Night {
    /// # Errors
    /// When a script of the incident fails.
    pub fn post_mortem(&self, lab: &Session) -> Result<PostMortem, LessonError> {
        let (incident, (results, alerts), sighting) = (self.incident(), self.judge(lab)?, self.sighting()?);
        let happened = incident.happened.iter().map(|(time, sentence)| {
            Ok(Moment { time: *time, text: self.fill(sentence)?, is_command: false })
        });
        Ok(PostMortem {
            headline: self.fill(&incident.headline)?,
            story: self.fill(&self.lesson.steps[0].answer)?,
            verdicts: [
                self.diagnosis_verdict(&results)?,
                time_verdict(&results),
                harm_verdict(&results),
                self.retest_verdict(&results)?,
            ],
            happened: happened.collect::<Result<_, LessonError>>()?,
            own: self.lane(&self.own_work(lab), alerts.own),
            reference: self.lane(self.reference()?, alerts.reference),
            output: sighting.output_in(&self.start),
            look: sighting.script,
            sign: self.fill(&incident.evidence.sign)?,
            solution: self.solution()?,
            results,
        })
    }

    /// The whole run from the empty rack on, with the learner's night and the reference repair as branches. It shows
    /// the moment before the ticket opens.
    ///
    /// # Errors
    /// When the reference repair fails.
    pub fn both_branches(&self, lab: &Session) -> Result<Session, LessonError> {
        const OWN: &str = "Your night";
        const NEW_NAME: &str = "the run of a start has one branch, whose name is another";
        let fork =
            SimTime::ZERO + self.opened().since(SimTime::ZERO).saturating_sub(SimDuration::from_secs(1));
        let mut run = self.built.clone();
        let first = run.branches().pop().map(|it| it.name).unwrap_or_default();
        continue_with(&mut run, lab);
        run.rename_branch(&first, OWN).expect(NEW_NAME);
        run.seek(fork);
        run.branch_off("Reference repair").expect(NEW_NAME);
        continue_with(&mut run, self.repaired()?);
        run.switch_branch(OWN).expect("it was just named");
        run.seek(fork);
        Ok(run)
    }

    /// The whole run from the empty rack to the end of the reference repair.
    ///
    /// # Errors
    /// When that repair fails.
    pub fn whole_run(&self) -> Result<Session, LessonError> {
        let mut run = self.built.clone();
        continue_with(&mut run, self.repaired()?);
        Ok(run)
    }

    fn lane(&self, work: &Work, alerts: Vec<Range<SimTime>>) -> Lane {
        let journal = &work.lab.journal()[..work.lab.played()];
        let lines =
            if journal.len() <= MOST_ACTIONS { self.checker(&work.lab).recorded_lines() } else { Vec::new() };
        // What a team did is in its reply.
        let is_of_team =
            |time| work.requests.iter().any(|it| it.has_found_fault && it.sent + REQUEST_TIME == time);
        // The lab records some work of Windows' cmdlets with its own, which the learner cannot have typed.
        let commands = journal.iter().zip(lines).filter_map(|(entry, line)| {
            let cmdlet = line.text.split(' ').next().unwrap_or_default();
            let is_command = lab_shell::is_offered_blind(cmdlet);
            let text = if is_command {
                line.text
            } else {
                repair_label(self.start.world(), &entry.command).filter(|_| !is_of_team(entry.time))? + "."
            };
            Some(Moment { time: entry.time, text, is_command })
        });
        let requests = work.requests.iter().map(|it| Moment {
            time: it.sent + REQUEST_TIME,
            text: format!("{} team: {}", it.team, it.reply),
            is_command: false,
        });
        let mut actions: Vec<Moment> = requests.chain(commands).collect();
        actions.sort_by_key(|it| it.time);
        Lane { alerts, actions, end: aftermath(&work.lab).now() }
    }

    fn diagnosis_verdict(&self, results: &Results) -> Result<Verdict, LessonError> {
        let (ticket, target) = (self.ticket.borrow(), self.right_targets()?.swap_remove(0));
        let truth = format!("It was “{}” at {target}.", self.incident().cause.title);
        let given = ticket.diagnosis.as_ref().filter(|it| !it.cause.is_empty()).map(|given| {
            let title =
                ticket.causes.iter().find(|it| it.name == given.cause).map_or(&given.cause, |it| &it.title);
            match given.target.as_str() {
                "" => format!("You chose “{title}”, but no place."),
                target => format!("You chose “{title}” at {target}."),
            }
        });
        let (value, sentences) = match (given, results.is_cause_right, results.is_target_right) {
            (None, ..) => ("None given", vec![truth]),
            (Some(given), true, true) => ("Right", vec![given]),
            (Some(given), true, false) => ("Wrong place", vec![given, truth]),
            (Some(given), false, _) => ("Wrong cause", vec![given, truth]),
        };
        Ok(Verdict {
            title: "Diagnosis",
            is_reached: results.marks().is_diagnosed,
            value: value.into(),
            sentences,
        })
    }

    fn retest_verdict(&self, results: &Results) -> Result<Verdict, LessonError> {
        let trial = self.fill(&self.incident().retest.title)?;
        let (value, sentences) = match (results.is_restored, results.lasts) {
            (false, _) => ("No", vec!["The symptom never went away.".into()]),
            (true, false) => ("No", vec![trial, "The cluster failed that test.".into()]),
            (true, true) => ("Yes", vec![trial, "The cluster passed that test.".into()]),
        };
        Ok(Verdict {
            title: "Does the repair last?",
            is_reached: results.lasts,
            value: value.into(),
            sentences,
        })
    }
}

fn time_verdict(results: &Results) -> Verdict {
    let mut sentences =
        vec![format!("Par is {}, which includes time for the diagnosis.", minutes(results.par))];
    let value = if results.is_restored {
        minutes(results.affected)
    } else {
        let hours = UNTIL_DAY_SHIFT.as_millis() / 3_600_000;
        sentences.insert(
            0,
            format!("The trouble was left for the day shift, which counts as {hours} more hours."),
        );
        "Not restored".to_owned()
    };
    Verdict { title: "Time affected", is_reached: results.marks().is_within_par, value, sentences }
}

fn harm_verdict(results: &Results) -> Verdict {
    let is_reached = results.harm.is_empty();
    let (value, sentences) = if is_reached {
        ("None", vec!["You kept the constraint, and broke nothing that worked.".into()])
    } else {
        ("Some", results.harm.clone())
    };
    Verdict { title: "Harm", is_reached, value: value.into(), sentences }
}

/// Adds the commands of a night to the run that led up to it.
fn continue_with(run: &mut Session, night: &Session) {
    for entry in &night.journal()[..night.played()] {
        run.advance_to(entry.time, u64::MAX);
        run.replay_entry(entry);
    }
    run.advance_to(aftermath(night).now(), u64::MAX);
}

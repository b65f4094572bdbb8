//! Writes an incident as the text of a lesson. That text needs no cause file, so a link can hold it.

use lab_kernel::{Rng, SimDuration, SimTime};
use lab_lessons::Part;
use lab_lessons::incident::{Level, day_and_time};

use crate::Cause;
use crate::history::{Entry, History};
use crate::pick::choose;
use crate::traits::Traits;

/// The minutes from the end of the trigger to the ticket. A cluster has done what it can by then.
const UNTIL_TICKET: u32 = 6;

/// The scripts of a start are timed from the lab's first midnight.
const PREAMBLE: &str = "$LabAccessPreference = 'Direct'\n\
    $Midnight = (Get-Date).Date.AddDays(-{days})\n\
    function Wait-Minute($Minute) { $Left = $Midnight.AddMinutes($Minute) - (Get-Date); if ($Left.Ticks -gt 0) { Wait-Lab $Left } }\n";

/// A cluster with its past, in which any cause that fits can be planted.
#[derive(Clone)]
pub(crate) struct Setting {
    pub(crate) traits: Traits,
    /// The script that builds the cluster.
    pub(crate) cluster: String,
    /// When that script ends.
    pub(crate) built: SimTime,
    pub(crate) cast: String,
    pub(crate) history: History,
    /// For the remaining choices.
    pub(crate) rng: Rng,
}

/// What is done to the cluster, and what the ticket says about it.
struct Plot {
    entries: Vec<Entry>,
    /// The lines of the post-mortem, each with its minute.
    happened: Vec<(u32, String)>,
    /// A paragraph for the post-mortem about what made it hard; may be empty.
    twist: String,
}

impl Setting {
    pub(crate) fn write(&self, title: &str, cause: &Cause, level: Level) -> String {
        let mut rng = self.rng.clone();
        let (symptom, plot) = (cause.symptom, self.plot(cause, level, &mut rng));
        let (ticket, constraint) = (choose(&mut rng, &symptom.tickets), cause.constraint());
        let changes = plot.entries.iter().filter(|it| !it.change.is_empty());
        let changes: String =
            changes.map(|it| format!("- {}: {}\n", day_and_time(time_of(it.minute)), it.change)).collect();
        let retests: Vec<&Part> = cause.retest.iter().chain([&symptom.retest]).collect();
        let retest_lines: Vec<&str> = retests.iter().map(|it| it.body.as_str()).collect();
        let diagnosis = format!("Set-LabDiagnosis {} '{}'", cause.name, first_target(cause));
        let look_alike = |it: &Cause| block(&format!("look-alike {}: {}", it.name, it.title), &it.sign());
        [
            format!("---\nwolfpack: lesson 3\nkind: incident\ntitle: {title}\nview: blind\n---\n"),
            format!(
                "\n## {}\n\n{}\n\n**{}**\n\nRecent changes:\n\n{changes}",
                ticket.label, ticket.body, constraint.label
            ),
            block("start", &self.start(&plot)),
            block(&format!("check 4 points: {}", symptom.monitor.label), &symptom.monitor.body),
            block("incident", &self.facts(cause, level, &plot)),
            block(&format!("constraint {}", constraint.label), &constraint.body),
            block(&format!("retest {}", retests[0].label), &retest_lines.join("\n")),
            block("evidence", &cause.evidence.body),
            [&symptom.hint].into_iter().chain(&cause.hints).map(|it| block("hint", &it.body)).collect(),
            block("solution", &format!("{}\n{diagnosis}", cause.repair.body)),
            block("answer", format!("{}\n\n{}", cause.answer.body, plot.twist).trim_end()),
            cause.look_alikes().map(look_alike).collect(),
        ]
        .concat()
    }

    fn plot(&self, cause: &Cause, level: Level, rng: &mut Rng) -> Plot {
        let History { entries, afternoon, night } = self.history.clone();
        let mut plot = Plot { entries, happened: Vec::new(), twist: String::new() };
        let planted = match (cause.trigger(), level) {
            (None, _) => night,
            (Some(_), Level::Easy) => night - 20,
            (Some(_), Level::Medium | Level::Hard) => afternoon,
        };
        let is_listed = level == Level::Easy || level == Level::Medium && rng.chance_permille(500);
        plot.add(afternoon - 30, cause.symptom.prepare.as_ref().map_or("", |it| &it.body), "");
        plot.add(planted, &cause.plant.body, if is_listed { &cause.change } else { "" });
        plot.happened.push((planted, cause.plant.label.clone()));
        if let Some(trigger) = cause.trigger() {
            plot.add(night, &trigger.body, "");
            plot.happened.push((night, trigger.label.clone()));
        }
        if level == Level::Hard {
            self.add_twist(cause, &mut plot, rng);
        }
        plot.entries.sort_by_key(|it| it.minute);
        plot.happened.sort_by_key(|it| it.0);
        plot
    }

    fn add_twist(&self, cause: &Cause, plot: &mut Plot, rng: &mut Rng) {
        let minute = self.history.night - 25 - rng.below(40);
        let is_second =
            |it: &&Cause| it.can_be_second && it.symptom != cause.symptom && it.needs.fit(self.traits);
        let seconds: Vec<&Cause> = Cause::all().iter().filter(is_second).collect();
        let is_misleading = |it: &&Cause| !it.change.is_empty() && it.needs.fit(self.traits);
        let misleading: Vec<&Cause> = cause.look_alikes().filter(is_misleading).collect();
        if !seconds.is_empty() && (misleading.is_empty() || rng.chance_permille(500)) {
            let second = choose(rng, &seconds);
            // In a scope of its own, so that its variables do not replace those of the cause.
            plot.add(minute, &format!("& {{\n{}\n}}", second.plant.body), "");
            plot.happened.push((minute, second.plant.label.clone()));
            plot.twist = format!(
                "A second fault was in the logs too, but did not cause this ticket: “{}”.",
                second.title
            );
        } else if !misleading.is_empty() {
            plot.add(minute, "", &choose(rng, &misleading).change);
            plot.twist = "The last change on the ticket looked guilty, but did no harm.".into();
        }
    }

    fn start(&self, plot: &Plot) -> String {
        let days = (self.built.as_millis() / 86_400_000).to_string();
        let steps = plot.entries.iter().filter(|it| !it.script.is_empty());
        let steps: String = steps.map(|it| format!("Wait-Minute {}\n{}\n", it.minute, it.script)).collect();
        let preamble = PREAMBLE.replace("{days}", &days);
        format!("{}\n{preamble}{}{steps}Wait-Lab {UNTIL_TICKET}m", self.cluster, self.cast)
    }

    fn facts(&self, cause: &Cause, level: Level, plot: &Plot) -> String {
        let mut lines = vec![
            format!("level: {}", level.name()),
            format!("symptom: {}: {}", cause.symptom.name, cause.symptom.title),
            format!("cause: {}: {}", cause.name, cause.title),
            format!("target: {}", cause.target),
            format!("headline: {}", cause.answer.label),
            format!("lesson: {}", cause.lesson),
            format!("source: {}", cause.source),
            format!("began: {}", self.history.night),
        ];
        lines.extend(plot.happened.iter().map(|(minute, sentence)| format!("happened: {minute} {sentence}")));
        lines.join("\n")
    }
}

impl Plot {
    fn add(&mut self, minute: u32, script: &str, change: &str) {
        self.entries.push(Entry { minute, script: script.into(), change: change.into() });
    }
}

fn first_target(cause: &Cause) -> &str {
    cause.target.split(',').next().unwrap_or_default().trim()
}

fn time_of(minute: u32) -> SimTime {
    SimTime::ZERO + SimDuration::from_secs(60 * u64::from(minute))
}

fn block(opening: &str, body: &str) -> String {
    format!("\n```{opening}\n{body}\n```\n")
}

//! The incidents in the logs, and the story of one of them.

use lab_import::Findings;
use lab_import::events::Fact;
use lab_import::log::Log;
use lab_import::story::{self, Cause, Claim, Confidence, Incident, Lead, Story};

use super::text::{section, shortened, with_sources};
use crate::output::Error;

const EVENTS_MAX: usize = 100;

pub(super) struct Night<'a> {
    findings: &'a Findings,
    incidents: Vec<Incident>,
    chosen: usize,
}

impl<'a> Night<'a> {
    /// Incidents count from 1, which is the worst.
    pub(super) fn new(findings: &'a Findings, number: Option<usize>) -> Result<Self, Error> {
        let incidents = story::incidents(findings);
        if let Some(number) = number.filter(|number| !(1..=incidents.len()).contains(number)) {
            return Err(Error::Other(format!(
                "there is no incident {number}: the files hold {}; leave out --incident to see the list",
                incidents.len()
            )));
        }
        Ok(Night { findings, incidents, chosen: number.map_or(0, |number| number - 1) })
    }

    pub(super) fn incident(&self) -> Option<&Incident> {
        self.incidents.get(self.chosen)
    }

    pub(super) fn story(&self) -> Story {
        self.incident().map_or_else(|| story::explain(self.findings), |it| it.story(self.findings))
    }

    pub(super) fn text(&self, log: &Log) -> String {
        let story = self.story();
        let leads = section("errors to read first", self.leads(&story, log));
        if self.findings.events.is_empty() {
            return leads;
        }
        let cause = |cause: &Cause| {
            let time =
                if cause.from.is_known() { format!(" ({})", cause.from.spoken()) } else { String::new() };
            self.claim(&cause.claim, &time)
        };
        let (causes, work) = story.causes_and_work();
        section("incidents", self.list())
            + &section("causes", causes.into_iter().map(cause))
            + &section("planned work", work.into_iter().map(cause))
            + &leads
            + &section("what followed", story.claims.iter().map(|claim| self.claim(claim, "")))
            + &section("missing evidence", story.missing)
    }

    pub(super) fn events_text(&self) -> String {
        section("events", shortened(self.events(), EVENTS_MAX, "--lines prints them all"))
    }

    fn leads(&self, story: &Story, log: &Log) -> Vec<String> {
        let leads = story.leads(self.findings, log, self.incident());
        let row = |it: &Lead| with_sources(self.findings, &format!("Lead: {}", it.sentence), [&it.source]);
        leads.iter().map(row).chain(leads.first().map(|_| Lead::CAUTION.to_owned())).collect()
    }

    fn list(&self) -> impl Iterator<Item = String> {
        let row = |(number, it): (usize, &Incident)| {
            format!("{number}. {}, {}: {}", it.harm.words(), it.from.period(it.until), it.title)
        };
        let hint =
            format!("Incident {} is explained below. --incident NUMBER chooses another.", self.chosen + 1);
        (1..).zip(&self.incidents).map(row).chain((self.incidents.len() > 1).then_some(hint))
    }

    /// All of them if they are few, or else those of the incident.
    fn events(&self) -> Vec<String> {
        let only = self.incident().filter(|_| self.findings.events.len() > EVENTS_MAX);
        let is_own = |index: &usize| only.is_none_or(|it| it.facts.binary_search(index).is_ok());
        let row = |fact: &Fact| {
            with_sources(self.findings, &format!("{}  {}", fact.at, fact.sentence()), [&fact.source])
        };
        (0..self.findings.events.len())
            .filter(is_own)
            .map(|index| row(&self.findings.events[index]))
            .collect()
    }

    fn claim(&self, claim: &Claim, time: &str) -> String {
        let confidence = if claim.confidence == Confidence::Shown { "Shown" } else { "Likely" };
        let sources = claim.facts.iter().map(|fact| &self.findings.events[*fact].source);
        with_sources(self.findings, &format!("{confidence}: {}{time}", claim.sentence), sources)
    }
}

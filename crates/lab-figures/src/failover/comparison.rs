//! Several runs on one clock. A chapter begins whenever one of their pictures changes.

use lab_design::Run;
use lab_kernel::SimDuration;
use lab_stage::drawing::Rect;
use lab_view::mark::Mark;

use super::lane::{Lane, SHORTEST_CHAPTER, since_began};
use super::{LEAD, words};
use crate::Reading;
use crate::chapters::Chapter;
use crate::sheet::Sheet;

const MOST_CHAPTERS: usize = 40;

/// What strikes each design.
pub(super) struct Failure {
    /// The sentence before it.
    pub(super) announcement: String,
    /// The sentence as it strikes.
    pub(super) strike: Option<String>,
    /// How long the network is out.
    pub(super) outage: Option<SimDuration>,
}

pub(super) struct Comparison {
    failure: Failure,
    pub(super) lanes: Vec<Lane>,
    /// Shortly after the last change. Times are counted from the beginning of the actions.
    pub(super) end: SimDuration,
}

impl Comparison {
    pub(super) fn new(failure: Failure, names: impl IntoIterator<Item = String>, runs: &[Run]) -> Self {
        let lanes: Vec<Lane> = names.into_iter().zip(runs).map(|(name, run)| Lane::of(name, run)).collect();
        let last = lanes
            .iter()
            .flat_map(Lane::changes_for_users)
            .fold(LEAD + failure.outage.unwrap_or_default(), SimDuration::max);
        let watched = runs.iter().map(|run| since_began(run, run.session.now())).min().unwrap_or(last);
        Self { failure, lanes, end: (last + (last / 8).max(SimDuration::from_secs(20))).min(watched) }
    }

    /// When the failure begins and ends, with a label and a sentence for each.
    fn actions(&self) -> impl Iterator<Item = (SimDuration, &str, &str)> {
        let strike = self.failure.strike.as_deref().map(|sentence| (LEAD, "Failure", sentence));
        strike.into_iter().chain(self.failure.outage.map(|it| (LEAD + it, "Repair", "The network is back.")))
    }

    fn chapter(&self, from: SimDuration, until: SimDuration) -> Chapter {
        let instant = SimDuration::from_nanos(1);
        let (before, settled) =
            (from.saturating_sub(instant), (from + SHORTEST_CHAPTER).min(until).saturating_sub(instant));
        let action = self.actions().find(|it| (from..=settled).contains(&it.0));
        let news: Vec<_> = self.lanes.iter().map(|lane| words::news(lane, before, settled)).collect();
        let told = words::for_each_design(
            &self.lanes,
            news.iter().map(|it| it.as_ref().map(|it| it.clause.clone())),
        );
        let label = action.map(|it| it.1).or(news.iter().flatten().next().map(|it| it.label));
        let is_waiting = self.lanes.iter().any(|lane| lane.wait_at(settled).is_some());
        Chapter {
            label: label.unwrap_or_default().to_owned(),
            sentence: action.map(|it| it.2.to_owned()).into_iter().chain(told).collect::<Vec<_>>().join(" "),
            mark: if is_waiting { Mark::Bad } else { Mark::Ok },
            from,
            until,
        }
    }
}

impl Reading for Comparison {
    fn chapters(&self) -> Vec<Chapter> {
        let changes = self.lanes.iter().flat_map(Lane::changes).chain(self.actions().map(|it| it.0));
        let mut starts: Vec<SimDuration> = changes.filter(|time| *time < self.end).collect();
        lab_units::OrderBy::order_by(&mut starts[..], |time| *time);
        starts.dedup_by(|next, start| next.saturating_sub(*start) < SHORTEST_CHAPTER);
        starts.truncate(MOST_CHAPTERS);
        let ends = starts.iter().copied().skip(1).chain([self.end]);

        let until = starts.first().copied().unwrap_or(self.end);
        let before = Chapter::still(SimDuration::ZERO, "Before", Mark::Ok, self.failure.announcement.clone());
        let mut chapters = vec![Chapter { until, ..before }];
        chapters.extend(starts.iter().zip(ends).map(|(from, until)| self.chapter(*from, until)));
        // A change that is undone within an instant leaves nothing to tell.
        chapters.dedup_by(|next, chapter| {
            chapter.until = if next.sentence.is_empty() { next.until } else { chapter.until };
            next.sentence.is_empty()
        });
        let results = self.lanes.iter().map(|lane| Some(words::result(lane, self.failure.outage)));
        let mut sentences = words::for_each_design(&self.lanes, results);
        sentences.extend(self.lanes.iter().filter_map(words::sole_voter_note));
        chapters.push(Chapter::still(self.end, "Result", Mark::Ok, sentences.join(" ")));
        chapters
    }

    fn draw(&self, sheet: &mut Sheet, area: Rect, runs: &[Run], _: Option<&dyn Reading>) {
        super::draw::draw(sheet, area, self, runs);
    }

    fn run_names(&self) -> Vec<String> {
        self.lanes.iter().map(|lane| lane.name.clone()).collect()
    }
}

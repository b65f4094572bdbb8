//! What the viewer shows: a range of the log, the lines of it that pass the filter, and the selected one.

use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

use lab_import::Findings;
use lab_import::events::Time;
use lab_import::log::{Filter, Group, Line, Log, Search};
use lab_import::story::{Absence, Incident, Story};
use lab_units::map::Map;

use super::axis::Axis;
use super::density::Density;

const CACHED_LINES_MAX: usize = 500;
const COUNTED_PER_STEP: usize = 10_000;

#[derive(Default)]
pub(crate) struct Viewer {
    pub(crate) log: Log,
    pub(super) filter: Filter,
    /// The indices that passed the last finished search, in order. A place in this list is a row.
    pub(super) hits: Rc<Vec<u32>>,
    /// The words that this search looked for.
    pub(super) terms: Vec<String>,
    pub(super) density: Density,
    pub(super) groups: Vec<Group>,
    /// Each with the end of its incident, after which nothing is known of a node that did not return.
    pub(super) absences: Vec<(Absence, Time)>,
    /// An index of the log, so that it outlasts a change of the filter.
    pub(super) selected: Option<usize>,
    pub(super) shows_original: bool,
    /// Rises whenever the list has to scroll to the selected line, or to the top if there is none.
    pub(super) reveals: u32,
    /// The incidents whose absences are still to be found.
    unexplained: Vec<Incident>,
    work: Option<Work>,
    /// Filtered lines lie far apart, and each costs the unpacking of a block.
    cache: RefCell<Map<usize, Rc<Line>>>,
}

enum Work {
    Searching(Box<Search>),
    Counting { hits: Vec<u32>, done: usize, density: Density },
}

impl Viewer {
    pub(crate) fn new(log: Log) -> Viewer {
        Viewer { log, ..Viewer::default() }
    }

    /// Keeps the words, so that a search can be widened from an incident.
    pub(crate) fn show_all(&mut self, incidents: &[Incident]) {
        let words = std::mem::take(&mut self.filter.words);
        self.show(0..self.log.len());
        self.change_filter(|filter| filter.words = words);
        self.unexplained = incidents.to_vec();
    }

    /// Starts at the first line of the cause.
    pub(crate) fn show_incident(&mut self, findings: &Findings, incident: &Incident, story: &Story) {
        self.show(self.log.around(incident));
        self.add_absences(findings, incident, story);
        let first = story.causes.first().and_then(|cause| cause.claim.facts.first());
        let fact = first.or(incident.facts.first()).and_then(|at| findings.events.get(*at));
        self.selected = fact.and_then(|fact| self.log.index_of(&fact.source));
    }

    /// The number of errors and warnings in the range that were not understood.
    pub(crate) fn unknown_lines(&self) -> usize {
        self.groups.iter().map(|group| group.count).sum()
    }

    /// The times of the first and last line of the range, in words.
    pub(super) fn period(&self) -> Option<String> {
        let (first, last) = (self.range().next()?, self.range().next_back()?);
        Some(self.log.mark(first).at.period(self.log.mark(last).at))
    }

    pub(super) fn range(&self) -> Range<usize> {
        self.filter.range.clone().unwrap_or_default()
    }

    pub(super) fn is_busy(&self) -> bool {
        self.work.is_some()
    }

    pub(super) fn is_filtered(&self) -> bool {
        self.filter != unfiltered(self.range())
    }

    pub(super) fn change_filter(&mut self, how: impl FnOnce(&mut Filter)) {
        how(&mut self.filter);
        self.work = Some(Work::Searching(Box::new(Search::new(&self.log, &self.filter))));
    }

    pub(super) fn clear_filter(&mut self) {
        self.set_range(self.range());
    }

    pub(super) fn select(&mut self, index: usize) {
        self.selected = Some(index);
        self.reveals += 1;
    }

    /// Selects a line even if the filter or the range hides it.
    pub(super) fn select_even_if_hidden(&mut self, index: usize) {
        self.select(index);
        if self.is_busy() || self.selected_row().is_none() {
            let Range { start, end } = self.range();
            self.set_range(start.min(index)..end.max(index + 1));
        }
    }

    pub(super) fn selected_row(&self) -> Option<usize> {
        self.hits.binary_search(&(self.selected? as u32)).ok()
    }

    /// The line whose original is shown.
    pub(super) fn opened(&self) -> Option<usize> {
        self.selected.filter(|_| self.shows_original)
    }

    pub(super) fn line(&self, index: usize) -> Rc<Line> {
        let mut cache = self.cache.borrow_mut();
        if let Some(line) = cache.get(&index) {
            return line.clone();
        }
        if cache.len() >= CACHED_LINES_MAX {
            *cache = Map::default();
        }
        let line = Rc::new(self.log.line(index));
        cache.insert(index, line.clone());
        line
    }

    /// Does a little work. Returns the progress in thousandths, or `None` when nothing is left.
    pub(super) fn advance(&mut self, findings: &Findings) -> Option<u32> {
        if let Some(incident) = self.unexplained.pop() {
            self.add_absences(findings, &incident, &incident.story(findings));
            return Some(0);
        }
        match self.work.as_mut()? {
            Work::Searching(search) => {
                let Some(hits) = search.advance(&self.log) else { return Some(search.permille()) };
                let density = Density::new(Axis::new(&self.log, self.range()), self.log.lanes().len());
                self.work = Some(Work::Counting { hits, done: 0, density });
            }
            Work::Counting { hits, done, density } if *done < hits.len() => {
                for index in hits[*done..].iter().take(COUNTED_PER_STEP).map(|index| *index as usize) {
                    density.add(index, &self.log.mark(index));
                }
                *done += COUNTED_PER_STEP;
            }
            Work::Counting { hits, density, .. } => {
                (self.hits, self.density) = (Rc::new(std::mem::take(hits)), std::mem::take(density));
                (self.terms, self.work) = (self.filter.terms(), None);
                self.selected = self.selected_row().and(self.selected);
                self.reveals += 1;
            }
        }
        Some(1_000)
    }

    fn show(&mut self, range: Range<usize>) {
        *self = Viewer { log: std::mem::take(&mut self.log), reveals: self.reveals, ..Viewer::default() };
        self.set_range(range);
    }

    /// Also clears the filter.
    fn set_range(&mut self, range: Range<usize>) {
        if range != self.range() {
            self.groups = self.log.unknown(range.clone());
        }
        self.change_filter(|filter| *filter = unfiltered(range));
    }

    fn add_absences(&mut self, findings: &Findings, incident: &Incident, story: &Story) {
        for absence in &story.left {
            let node = self.lane_of_unnamed(findings, absence).unwrap_or(&absence.node).clone();
            self.absences.push((Absence { node, ..absence.clone() }, incident.until));
        }
    }

    /// The story describes a writer that has no name ("the host that…"), while its lane is named after its file.
    fn lane_of_unnamed(&self, findings: &Findings, absence: &Absence) -> Option<&String> {
        let fact = absence.facts.first().filter(|_| absence.node.starts_with("the "))?;
        let index = self.log.index_of(&findings.events.get(*fact)?.source)?;
        self.log.lanes().get(self.log.mark(index).lane)
    }
}

fn unfiltered(range: Range<usize>) -> Filter {
    Filter { range: Some(range), ..Filter::default() }
}

//! Tables: a header, dashes, rows.

use std::rc::Rc;

use super::cell::{Align, length, wrapped};
use super::{DEFAULT_WIDTH, MAX_WIDTH};

/// The minimum width when columns are shrunk to fit.
const MIN_WIDTH: usize = 3;

#[derive(Clone, Debug)]
pub(crate) struct Heading {
    pub(crate) title: String,
    pub(crate) align: Align,
    /// `None` for as wide as its text.
    pub(crate) width: Option<usize>,
}

/// How to handle text that is too wide for the console.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Overflow {
    /// The columns on the right are cut or left out, as in PowerShell.
    CutLast,
    /// The widest columns shrink, so that a narrow console still shows the state of the host's objects.
    CutWidest,
    /// The text continues on the next line.
    Wrap,
}

/// How a printed line belongs to a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableLine {
    pub part: TablePart,
    pub(crate) widths: Rc<[usize]>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TablePart {
    Titles,
    Dashes,
    Row,
}

impl TableLine {
    /// Cuts the line into one piece for each column, with its padding.
    pub fn cells<'a>(&self, mut line: &'a str) -> Vec<&'a str> {
        let cut = |width: &usize| {
            let end = line.char_indices().nth(width + 1).map_or(line.len(), |(at, _)| at);
            let cell;
            (cell, line) = line.split_at(end);
            cell
        };
        self.widths.iter().map(cut).collect()
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Table {
    headings: Vec<Heading>,
    overflow: Overflow,
    /// The longest cell of each column so far.
    longest: Vec<usize>,
}

impl Table {
    pub(crate) fn new(headings: Vec<Heading>, overflow: Overflow) -> Table {
        let longest = vec![0; headings.len()];
        Table { headings, overflow, longest }
    }

    /// Makes room for a row.
    pub(super) fn measure(&mut self, row: &[String]) {
        for (longest, text) in self.longest.iter_mut().zip(row) {
            *longest = length(text).max(*longest);
        }
    }

    /// The widths of the columns that fit into a console.
    pub(super) fn widths(&self, console: usize) -> Vec<usize> {
        let console = console.clamp(1, MAX_WIDTH);
        let columns = self.headings.iter().zip(&self.longest);
        let wanted = columns.map(|(heading, longest)| {
            heading.width.unwrap_or(length(&heading.title).max(*longest)).clamp(1, console)
        });
        if self.overflow == Overflow::CutWidest {
            return self.shrink_to_fit(wanted.take(console).collect(), console);
        }
        let granted = wanted.scan(console, |left, wanted| {
            let width = wanted.min(*left);
            *left = left.saturating_sub(width + 1);
            (width > 0).then_some(width)
        });
        granted.collect()
    }

    /// Columns whose titles cannot fit are left out from the right; then the widest are cut.
    fn shrink_to_fit(&self, mut widths: Vec<usize>, console: usize) -> Vec<usize> {
        let mut least: Vec<usize> =
            self.headings.iter().map(|heading| length(&heading.title).max(MIN_WIDTH)).collect();
        if console >= DEFAULT_WIDTH && total(&least) > console {
            self.wrap_titles(&mut widths, &mut least, console);
        }
        while widths.len() > 1 && total(&least[..widths.len()]) > console {
            widths.pop();
        }
        while total(&widths) > console {
            let over = total(&widths) - console;
            let widest = (0..widths.len()).filter(|at| widths[*at] > least[*at]).max_by_key(|at| widths[*at]);
            let Some(at) = widest else { break };
            // Shrink no further than the next widest column, so that similar columns shrink evenly.
            let now = widths[at];
            let next = widths.iter().copied().filter(|width| *width < now).max().unwrap_or(0);
            widths[at] = now.saturating_sub(over).max(least[at]).max(next).min(now - 1);
        }
        widths
    }

    /// Wraps the longest titles, if that makes room for every column.
    fn wrap_titles(&self, widths: &mut [usize], least: &mut [usize], console: usize) {
        let narrow: Vec<usize> = least
            .iter()
            .zip(&self.longest)
            .map(|(title, cell)| title.div_ceil(2).max(*cell).clamp(MIN_WIDTH, *title))
            .collect();
        while total(&narrow) <= console && total(widths) > console {
            let longest = (0..widths.len()).filter(|at| least[*at] > narrow[*at]).max_by_key(|at| least[*at]);
            let Some(at) = longest else { break };
            (widths[at], least[at]) = (narrow[at], narrow[at]);
        }
    }

    /// Titles and dashes.
    pub(super) fn header(&self, widths: &[usize]) -> impl Iterator<Item = (TablePart, String)> {
        let columns = || self.headings.iter().zip(widths);
        let titles = columns().map(|(heading, width)| wrapped(&heading.title, *width));
        let dashes = columns().map(|(heading, width)| vec!["-".repeat(length(&heading.title).min(*width))]);
        let titles = self.lines(titles.collect(), widths).map(|line| (TablePart::Titles, line));
        titles.chain(self.lines(dashes.collect(), widths).map(|line| (TablePart::Dashes, line)))
    }

    /// The lines of a row. They are made on demand, so that the caller can stop at its limit.
    pub(super) fn row(&self, row: &[String], widths: &[usize]) -> impl Iterator<Item = String> {
        let cells =
            row.iter().zip(widths).zip(&self.headings).map(|((text, width), heading)| match self.overflow {
                Overflow::Wrap => wrapped(text, *width),
                Overflow::CutLast => vec![heading.align.cut(text, *width)],
                Overflow::CutWidest => vec![Align::Left.cut(&text.replace(['\n', '\r', '\t'], " "), *width)],
            });
        self.lines(cells.collect(), widths)
    }

    fn lines(&self, cells: Vec<Vec<String>>, widths: &[usize]) -> impl Iterator<Item = String> {
        (0..cells.iter().map(Vec::len).max().unwrap_or(0)).map(move |at| {
            let columns = cells.iter().zip(widths).zip(&self.headings);
            let padded = columns.map(|((cell, width), heading)| {
                heading.align.pad(cell.get(at).map_or("", |text| text), *width)
            });
            padded.collect::<Vec<_>>().join(" ").trim_end().to_string()
        })
    }
}

fn total(widths: &[usize]) -> usize {
    widths.iter().sum::<usize>() + widths.len().saturating_sub(1)
}

//! Thousands of records have the same titles. What follows from the titles alone is worked out once.

use std::rc::Rc;

use super::fields::{self, Rule};
use super::record::Record;
use super::{Kind, kinds};

/// The collector leaves empty properties out, so one list has several layouts.
const KEPT_MAX: usize = 64;

pub(super) struct Layout {
    hint: String,
    titles: Vec<Rc<str>>,
    /// `None` if the values decide.
    pub(super) kind: Option<Kind>,
    /// The rules of that kind for which there is a column.
    pub(super) rules: Vec<Rule>,
}

#[derive(Default)]
pub(super) struct Layouts(Vec<Layout>);

impl Layouts {
    pub(super) fn of(&mut self, record: &Record) -> &Layout {
        if self.0.len() > KEPT_MAX {
            self.0.clear();
        }
        let titles = || record.cells.iter().map(|cell| &cell.title);
        let known = self.0.iter().rposition(|it| it.hint == record.hint && titles().eq(&it.titles));
        let place = known.unwrap_or_else(|| {
            let kind = kinds::of_layout(record);
            let mut rules = kind.map(|kind| fields::rules_for(kind, record)).unwrap_or_default();
            rules.retain(|rule| record.has(rule.1));
            self.0.push(Layout {
                hint: record.hint.clone(),
                titles: titles().cloned().collect(),
                kind,
                rules,
            });
            self.0.len() - 1
        });
        &self.0[place]
    }
}

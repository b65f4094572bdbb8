//! `Compare-Object` and `Get-Unique`.

use std::collections::VecDeque;

use super::selector::{Selector, keys, selectors, whole_key};
use super::{
    CASE_INSENSITIVE, CASE_SENSITIVE, COUNT, CULTURE, INPUT, case, count, null_argument_error, objects,
    switch,
};
use crate::bind::missing;
use crate::cmdlet::prelude::*;
use crate::ops::equal;
use crate::value::shown_bytes;

pub(super) const COMPARE: Cmdlet<Run> = Cmdlet {
    name: "Compare-Object",
    aliases: &["compare", "diff"],
    synopsis: "Shows the items that are only in the first of two lists (<=) or only in the second (=>).",
    signature: &[
        Param::new("ReferenceObject", Kind::Any, "The first list.").at(0),
        Param::new("DifferenceObject", Kind::Any, "The second list.").at(1).from_pipe(Pipe::Value),
        Param::new("Property", Kind::List(&Kind::Any), "What to compare. The default is the whole object.")
            .if_empty(Empty::LeftOut),
        Param::new(
            "SyncWindow",
            COUNT,
            "How far apart matching objects may be. With 0, the lists are compared position by position.",
        ),
        switch("IncludeEqual", "Also shows items that are in both lists (==)."),
        switch("ExcludeDifferent", "Shows only items that are in both lists."),
        switch("PassThru", "Returns the objects themselves."),
        CASE_SENSITIVE,
        CULTURE,
    ],
    input: Input::All,
    examples: &[Example {
        script: "Compare-Object 'VM1', 'VM2' 'VM1'",
        output: "InputObject SideIndicator\n----------- -------------\nVM2         <=",
    }],
    run: Run::Waits(|run| Box::pin(compare(run))),
    ..BUILT_IN
};

pub(super) const UNIQUE: Cmdlet<Run> = Cmdlet {
    name: "Get-Unique",
    aliases: &["gu"],
    synopsis: "Omits each object that equals the one before it.",
    signature: &[
        switch("AsString", "Compares the objects as text.").not_with(&["OnType"]),
        switch("OnType", "Compares only their types."),
        CASE_INSENSITIVE,
        INPUT,
    ],
    input: Input::All,
    examples: &[Example { script: "1, 1, 2, 1 | Get-Unique", output: "1\n2\n1" }],
    run: Run::Now(unique),
    ..BUILT_IN
};

const BOTH: &str = "==";

/// An object and what it is compared by.
type Keyed = (Value, Vec<Value>);

/// One of the two lists.
struct Side {
    indicator: &'static str,
    coming: VecDeque<Keyed>,
    /// The objects without a match so far.
    unmatched: VecDeque<Keyed>,
}

impl Side {
    async fn new(
        run: &mut Invocation<'_>,
        name: &str,
        indicator: &'static str,
        by: &[Selector],
    ) -> Result<Side, Stop> {
        let items = match run.value(name).cloned() {
            Some(Value::Null) => {
                return Err(null_argument_error(name)
                    .hint("Write @($list) for a list that may be empty.")
                    .into());
            }
            Some(given) => given.into_items(),
            None => Some(objects(run)).filter(|items| !items.is_empty()).ok_or_else(|| missing(name))?,
        };
        let mut coming = VecDeque::new();
        for item in items {
            let keys = keys(run, by, &item).await?;
            coming.push_back((item, keys));
        }
        Ok(Side { indicator, coming, unmatched: VecDeque::new() })
    }

    fn take_equal(
        &mut self,
        run: &mut Invocation<'_>,
        other: Option<&Keyed>,
    ) -> Result<Option<Keyed>, ErrorRecord> {
        let Some(other) = other else { return Ok(None) };
        for at in 0..self.unmatched.len() {
            if are_equal(run, &self.unmatched[at], other)? {
                return Ok(self.unmatched.remove(at));
            }
        }
        Ok(None)
    }

    /// Reports the oldest unmatched objects until `left` remain.
    fn give_up(&mut self, run: &mut Invocation<'_>, left: usize, by: &[Selector]) {
        let over = self.unmatched.len().saturating_sub(left);
        self.unmatched.drain(..over).for_each(|keyed| report(run, keyed, self.indicator, by));
    }
}

/// Walks both lists in step, which gives PowerShell's order: equal ones, then those on the right, then on the left.
async fn compare(run: &mut Invocation<'_>) -> Result<(), Stop> {
    super::check_culture(run);
    let by = selectors(run, "Property")?;
    let mut left = Side::new(run, "ReferenceObject", "<=", &by).await?;
    let mut right = Side::new(run, "DifferenceObject", "=>", &by).await?;
    let window = count(run, "SyncWindow").unwrap_or(usize::MAX);
    while !(left.coming.is_empty() && right.coming.is_empty()) {
        match_next(run, &mut left, &mut right)?.into_iter().for_each(|keyed| report(run, keyed, BOTH, &by));
        right.give_up(run, window, &by);
        left.give_up(run, window, &by);
    }
    right.give_up(run, 0, &by);
    left.give_up(run, 0, &by);
    Ok(())
}

/// Takes one object from each side, and returns the left-side objects that found a match.
fn match_next(
    run: &mut Invocation<'_>,
    left: &mut Side,
    right: &mut Side,
) -> Result<Vec<Keyed>, ErrorRecord> {
    let (old, new) = match (left.coming.pop_front(), right.coming.pop_front()) {
        (Some(old), Some(new)) if are_equal(run, &old, &new)? => return Ok(vec![old]),
        pair => pair,
    };
    let earlier = left.take_equal(run, new.as_ref())?;
    let is_met = right.take_equal(run, old.as_ref())?.is_some();
    right.unmatched.extend(new.filter(|_| earlier.is_none()));
    let (met, unmet) = if is_met { (old, None) } else { (None, old) };
    left.unmatched.extend(unmet);
    Ok(earlier.into_iter().chain(met).collect())
}

fn are_equal(run: &mut Invocation<'_>, (_, left): &Keyed, (_, right): &Keyed) -> Result<bool, ErrorRecord> {
    run.charge(1 + left.iter().chain(right).map(shown_bytes).sum::<usize>() / 64)?;
    Ok(left.iter().zip(right).all(|(left, right)| is_same(left, right, case(run))))
}

/// Arrays and objects are compared by their text, not by reference.
fn is_same(left: &Value, right: &Value, case: Case) -> bool {
    match left {
        Value::List(_) | Value::Map(_) | Value::Object(_) => {
            equal(&left.to_string().into(), &right.to_string().into(), case)
        }
        _ => equal(left, right, case),
    }
}

fn report(run: &mut Invocation<'_>, (item, keys): Keyed, indicator: &'static str, by: &[Selector]) {
    let only_equal = run.flag("ExcludeDifferent");
    let is_wanted = if indicator == BOTH { only_equal || run.flag("IncludeEqual") } else { !only_equal };
    if !is_wanted {
        return;
    }
    let shown = if run.flag("PassThru") {
        item
    } else if by.is_empty() {
        Object::custom().with("InputObject", item).into()
    } else {
        by.iter()
            .zip(keys)
            .fold(Object::custom(), |object, (by, key)| object.with(by.label().to_string(), key))
            .into()
    };
    if let Value::Object(object) = &shown {
        object.borrow_mut().set("SideIndicator".into(), indicator.into());
    }
    run.emit(shown);
}

fn unique(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let case = if run.flag("CaseInsensitive") { Case::Ignored } else { Case::Sensitive };
    let mut items = objects(run);
    run.charge_shown(&items)?;
    items.dedup_by(|next, kept| match (run.flag("OnType"), run.flag("AsString")) {
        (true, _) => kept.type_name() == next.type_name(),
        (_, true) => equal(&kept.to_string().into(), next, case),
        _ => is_same(&whole_key(kept), &whole_key(next), case),
    });
    items.into_iter().for_each(|item| run.emit(item));
    Ok(())
}

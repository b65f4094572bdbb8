//! Conditions and loops.

use super::cursor::Cursor;
use super::stream::{Sink, unrolled};
use super::{Machine, Stop, invalid};
use crate::ops::BinaryOp;
use crate::parse::ast::{Block, Label, Loop, Statement, StatementKind, Switch, Variable};
use crate::value::{Value, same_name};

/// Whether a loop continues after an iteration with this result.
fn should_continue(turn: Result<(), Stop>, own: &Label) -> Result<bool, Stop> {
    let is_mine = |label: &Label| {
        label.as_ref().is_none_or(|label| own.as_ref().is_some_and(|own| same_name(own, label)))
    };
    match turn {
        Ok(()) => Ok(true),
        Err(Stop::Continue(label)) if is_mine(&label) => Ok(true),
        Err(Stop::Break(label)) if is_mine(&label) => Ok(false),
        Err(other) => Err(other),
    }
}

/// .NET lets no collection change while something walks over it.
pub(super) fn check_unchanged(collection: &Value, revision: u64) -> Result<(), Stop> {
    if collection.revision() == revision {
        return Ok(());
    }
    let error =
        invalid("CollectionModified", "Collection was modified; enumeration operation may not execute.");
    Err(error.hint("Loop over a copy: @($list).").exception("System.InvalidOperationException").into())
}

impl Machine {
    async fn test_condition(&mut self, condition: &Statement) -> Result<bool, Stop> {
        match self.quick_value(condition) {
            Some(value) => Ok(value.is_true()),
            None => {
                let value = self.value_of(condition).await?.unwrap_or_default();
                if let StatementKind::Expr(tested) = &condition.kind {
                    self.check_truth(tested, &value);
                }
                Ok(value.is_true())
            }
        }
    }

    pub(super) async fn if_statement(
        &mut self,
        arms: &[(Statement, Block)],
        otherwise: &Block,
        sink: &Sink,
    ) -> Result<(), Stop> {
        for (condition, block) in arms {
            if self.test_condition(condition).await? {
                return self.block(block, sink).await;
            }
        }
        self.block(otherwise, sink).await
    }

    /// One iteration of a loop, or one call. This is where a script that only computes can be suspended.
    pub(super) async fn run_iteration(&mut self, body: &[Statement], sink: &Sink) -> Result<(), Stop> {
        self.meter.charge(1)?;
        if self.count_iteration() {
            self.pause(0).await;
        }
        self.block(body, sink).await
    }

    pub(super) async fn foreach(
        &mut self,
        label: &Label,
        variable: &Variable,
        source: &Statement,
        body: &Block,
        sink: &Sink,
    ) -> Result<(), Stop> {
        let (span, source) = (source.span, self.value_of(source).await?.unwrap_or_default());
        let items = source.clone().into_items();
        if !items.is_empty() {
            self.check_writable(variable, span);
        }
        let revision = source.revision();
        self.meter.charge(items.len() as u64 / 16)?;
        let cursor = Cursor::new(items);
        let _cursor = self.frame.scope.shadow("foreach", Value::Native(cursor.clone()));
        while let Some(item) = cursor.advance() {
            if self.quick_store(variable, &item).is_none() {
                self.set_variable(variable, Some(item))?;
            }
            if !should_continue(self.run_iteration(body, sink).await, label)? {
                break;
            }
            check_unchanged(&source, revision)?;
        }
        Ok(())
    }

    pub(super) async fn run_loop(&mut self, it: &Loop, sink: &Sink) -> Result<(), Stop> {
        if let Some(first) = &it.first {
            self.nested_statement(first, &Sink::Nowhere).await?;
        }
        let mut condition = it.condition.as_ref().filter(|_| !it.tests_last);
        loop {
            if let Some(condition) = condition
                && self.test_condition(condition).await? == it.is_until
            {
                return Ok(());
            }
            if !should_continue(self.run_iteration(&it.body, sink).await, &it.label)? {
                return Ok(());
            }
            if let Some(next) = &it.next
                && self.quick_statement(next).is_none()
            {
                self.nested_statement(next, &Sink::Nowhere).await?;
            }
            condition = it.condition.as_ref();
        }
    }

    pub(super) async fn switch(&mut self, it: &Switch, sink: &Sink) -> Result<(), Stop> {
        let items = match self.value_of(&it.source).await? {
            Some(path) if it.is_file => {
                self.state.session.files.read(&path.to_string())?.lines().map(Value::from).collect()
            }
            source => unrolled(source),
        };
        let cursor = Cursor::new(items);
        let _cursor = self.frame.scope.shadow("switch", Value::Native(cursor.clone()));
        while let Some(item) = cursor.advance() {
            let _item = self.frame.scope.shadow("_", item.clone());
            if !should_continue(self.arms(it, &item, sink).await, &it.label)? {
                break;
            }
        }
        Ok(())
    }

    /// Every arm that matches runs.
    async fn arms(&mut self, it: &Switch, item: &Value, sink: &Sink) -> Result<(), Stop> {
        let mut has_matched = false;
        for (pattern, body) in &it.arms {
            let op = BinaryOp::Compare(it.comparison, it.case);
            let answer = match self.value(pattern).await? {
                Value::Block(test) => Value::from_output(self.call(&test, item.clone()).await?),
                pattern => self.binary(op, &item.to_string().into(), &pattern.to_string().into())?,
            };
            if answer.is_true() {
                has_matched = true;
                self.run_iteration(body, sink).await?;
            }
        }
        if has_matched { Ok(()) } else { self.run_iteration(&it.default, sink).await }
    }
}

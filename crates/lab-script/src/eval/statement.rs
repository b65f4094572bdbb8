//! Statements.

use super::errors::traps;
use super::stream::{Sink, pipeline_value};
use super::{Code, Machine, Stop, Task};
use crate::lex::Span;
use crate::parse::ast::{Expr, ExprKind, Statement, StatementKind};
use crate::value::Value;
use crate::value::number::to_int;

impl Machine {
    pub(crate) async fn block(&mut self, block: &[Statement], sink: &Sink) -> Result<(), Stop> {
        for statement in block {
            if self.quick_statement(statement).is_none() {
                self.statement(statement, block, sink).await?;
            }
        }
        Ok(())
    }

    /// Runs a statement of a block. An error that ends no more than the statement is reported.
    pub(crate) async fn statement(
        &mut self,
        statement: &Statement,
        block: &[Statement],
        sink: &Sink,
    ) -> Result<(), Stop> {
        if let Some(gap) = self.gap_of_next_statement.take().filter(|_| self.is_in_file()) {
            self.report_one_gap(&gap);
        }
        let was_caught = self.frame.is_caught;
        self.frame.is_caught |= traps(block).next().is_some();
        let result = self.nested_statement(statement, sink).await;
        self.frame.is_caught = was_caught;
        match result {
            Err(Stop::Error(error)) => Box::pin(self.recover(*error, block, sink)).await,
            other => other,
        }
    }

    /// Runs a statement that may be part of another one, which then ends with it.
    pub(super) async fn nested_statement(&mut self, statement: &Statement, sink: &Sink) -> Result<(), Stop> {
        self.descend(statement.span)?;
        let failures = self.failures;
        let result = self.statement_task(&statement.kind, sink).await;
        self.meter.leave(1);
        if matches!(
            statement.kind,
            StatementKind::Expr(_) | StatementKind::Pipeline(_) | StatementKind::Assign { .. }
        ) {
            self.state.succeeded = self.failures == failures;
        }
        result.map_err(|stop| stop.at(statement.span))
    }

    /// Charges one step and one level of depth.
    pub(super) fn descend(&mut self, span: Span) -> Result<(), Stop> {
        self.meter.charge(1).and_then(|()| self.meter.enter(1)).map_err(|error| error.at(span).into())
    }

    /// Each kind has a future of its own, so that a small statement does not pay for the largest.
    fn statement_task<'t>(&'t mut self, kind: &'t StatementKind, sink: &'t Sink) -> Task<'t> {
        let stop = |stop| -> Task<'t> { Box::pin(std::future::ready(Err(stop))) };
        match kind {
            StatementKind::Expr(expression) => Box::pin(self.output(expression, sink)),
            StatementKind::Pipeline(pipeline) => Box::pin(self.pipeline(pipeline, sink)),
            StatementKind::Chain(first, rest) => Box::pin(self.pipeline_chain(first, rest, sink)),
            StatementKind::Assign { target, op, value } => {
                Box::pin(async { self.assignment(target, *op, value).await.map(drop) })
            }
            StatementKind::If { arms, otherwise } => Box::pin(self.if_statement(arms, otherwise, sink)),
            StatementKind::ForEach { label, variable, source, body } => {
                Box::pin(self.foreach(label, variable, source, body, sink))
            }
            StatementKind::Loop(it) => Box::pin(self.run_loop(it, sink)),
            StatementKind::Switch(it) => Box::pin(self.switch(it, sink)),
            StatementKind::Try { body, catches, finally } => {
                Box::pin(self.try_statement(body, catches, finally, sink))
            }
            StatementKind::Break(label) => stop(Stop::Break(label.clone())),
            StatementKind::Continue(label) => stop(Stop::Continue(label.clone())),
            StatementKind::Return(None) => stop(Stop::Return),
            StatementKind::Return(Some(value)) => Box::pin(self.return_statement(value, sink)),
            StatementKind::Throw(value) => Box::pin(self.throw(value.as_deref())),
            StatementKind::Exit(None) => stop(Stop::Exit(0)),
            StatementKind::Exit(Some(code)) => Box::pin(async {
                Err(Stop::Exit(self.value_of(code).await?.as_ref().and_then(to_int).unwrap_or(0)))
            }),
            declaration => Box::pin(self.declare(declaration)),
        }
    }

    async fn declare(&mut self, kind: &StatementKind) -> Result<(), Stop> {
        match kind {
            StatementKind::Function(name, body) => {
                body.aliases()
                    .for_each(|alias| self.state.session.aliases.set(alias, Value::Str(name.name.clone())));
                self.frame
                    .scope
                    .named(name.scope)
                    .define_function(&name.name, Value::Block(Code::new(body.clone())));
            }
            StatementKind::Enum { name, is_flags, words } => {
                self.declare_enum(name, *is_flags, words).await?
            }
            StatementKind::Class(class) => self.declare_class(class).await?,
            StatementKind::UsingNamespace(name) => self.state.session.namespaces.push(name.clone()),
            _ => (),
        }
        Ok(())
    }

    pub(super) async fn output(&mut self, expression: &Expr, sink: &Sink) -> Result<(), Stop> {
        let value = self.evaluate(expression).await?;
        let is_silent = matches!(expression.kind, ExprKind::Increment { .. });
        self.put_items(value.filter(|_| !is_silent), sink).await
    }

    async fn return_statement(&mut self, value: &Statement, sink: &Sink) -> Result<(), Stop> {
        if let Sink::Method(caller) = sink {
            let value = self.value_of(value).await?.unwrap_or_default();
            self.put(value, caller).await?;
        } else {
            self.nested_statement(value, sink).await?;
        }
        Err(Stop::Return)
    }

    async fn pipeline_chain(
        &mut self,
        first: &Statement,
        rest: &[(bool, Statement)],
        sink: &Sink,
    ) -> Result<(), Stop> {
        self.statement(first, &[], sink).await?;
        for (on_success, next) in rest {
            self.check_powershell_7_operator(if *on_success { "&&" } else { "||" }, next.span);
            if self.state.succeeded == *on_success {
                self.statement(next, &[], sink).await?;
            }
        }
        Ok(())
    }

    /// The value of a statement; `None` if it yields nothing. A lone expression keeps its array as it is.
    pub(super) async fn value_of(&mut self, statement: &Statement) -> Result<Option<Value>, Stop> {
        match &statement.kind {
            StatementKind::Expr(expression) => self.evaluate(expression).await,
            StatementKind::Assign { target, op, value } => {
                self.descend(statement.span)?;
                let value = Box::pin(self.assignment(target, *op, value)).await;
                self.meter.leave(1);
                value
            }
            _ => {
                let sink = Sink::collector();
                self.nested_statement(statement, &sink).await?;
                Ok(pipeline_value(sink.take()))
            }
        }
    }
}

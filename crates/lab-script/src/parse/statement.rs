//! Statements: keywords, assignments, pipelines.

use super::ast::{Accessor, Block, Expr, ExprKind, Label, Pipeline, Statement, StatementKind, Variable};
use super::{Parsed, Parser, syntax};
use crate::error::ErrorRecord;
use crate::lex::{ends_word, is_name, is_name_start};
use crate::value::number::parse_number;

/// Longest pipeline, stages.
const MAX_STAGES: usize = 40;

impl Parser<'_> {
    /// Statements up to a closing bracket, which is left unread, or the end of the text.
    pub(super) fn statements(&mut self) -> Parsed<Block> {
        let (mut traps, mut types, mut others) = (Vec::new(), Vec::new(), Vec::new());
        while self.skip_separators()? {
            let statement = self.statement()?;
            self.end_of_statement(&statement)?;
            let list = match statement.kind {
                StatementKind::UsingNamespace(_) if !others.is_empty() => {
                    let message = "A 'using' statement must appear before any other statements in a script.";
                    return Err(syntax("UsingMustBeAtStartOfScript", statement.span, message));
                }
                StatementKind::Trap(_) => &mut traps,
                StatementKind::UsingNamespace(_) | StatementKind::Class(_) | StatementKind::Enum { .. } => {
                    &mut types
                }
                _ => &mut others,
            };
            list.push(statement);
        }
        traps.append(&mut types);
        traps.append(&mut others);
        Ok(traps)
    }

    pub(super) fn end_of_statement(&mut self, done: &Statement) -> Parsed<()> {
        self.blanks()?;
        if self.is_at_statement_end() || needs_no_terminator(done) {
            Ok(())
        } else if self.is_at('&') && !self.is_at_entity() {
            Err(ErrorRecord::unsupported("A background job with &", self.scan.here()).into())
        } else {
            Err(self.unexpected())
        }
    }

    pub(super) fn statement(&mut self) -> Parsed<Statement> {
        self.placed(Self::statement_kind)
    }

    pub(super) fn placed(&mut self, read: fn(&mut Self) -> Parsed<StatementKind>) -> Parsed<Statement> {
        let start = self.scan.mark();
        self.nested(read).map(|kind| Statement { kind, span: self.scan.span_from(start) })
    }

    fn statement_kind(&mut self) -> Parsed<StatementKind> {
        let attributes = self.attributes_before(&["enum", "class"])?;
        let start = self.scan.mark();
        let label = self.label()?;
        match self.keyword().to_ascii_lowercase().as_str() {
            "if" => self.if_statement(),
            "foreach" => self.foreach_loop(label),
            "for" => self.for_loop(label),
            "while" => self.while_loop(label),
            "do" => self.do_loop(label),
            "switch" => self.switch(label),
            "try" => self.try_statement(),
            "trap" => self.trap(),
            "function" => self.function(false, self.scan.span_from(start)),
            "filter" => self.function(true, self.scan.span_from(start)),
            "class" => self.class(),
            "enum" => self.enumeration(&attributes),
            "data" => self.data_section(),
            "using" => self.using(),
            "break" => self.target_label().map(StatementKind::Break),
            "continue" => self.target_label().map(StatementKind::Continue),
            "return" => self.result().map(StatementKind::Return),
            "throw" => self.result().map(StatementKind::Throw),
            "exit" => self.result().map(StatementKind::Exit),
            "workflow" => self.workflow(self.scan.span_from(start)),
            "parallel" | "sequence" if self.is_in_workflow => self.workflow_block(),
            word @ ("configuration" | "dynamicparam" | "parallel" | "sequence") => {
                Err(ErrorRecord::unsupported(&format!("The keyword '{word}'"), self.scan.span_from(start))
                    .into())
            }
            _ => {
                self.scan.reset(start);
                self.pipeline_chain()
            }
        }
    }

    fn label(&mut self) -> Parsed<Label> {
        if !(self.scan.peek_second().is_some_and(is_name_start) && self.scan.eat(":")) {
            return Ok(None);
        }
        let name = self.scan.eat_while(is_name);
        self.lines()?;
        Ok(Some(name.into()))
    }

    fn target_label(&mut self) -> Parsed<Label> {
        self.blanks()?;
        if self.is_at_statement_end() {
            return Ok(None);
        }
        let label = self.single_argument()?;
        match label.kind {
            ExprKind::Bare { text, .. } => Ok(Some(text)),
            ExprKind::Literal(value) => Ok(value.as_str().map(Into::into)),
            _ => Err(ErrorRecord::unsupported("A computed label", label.span).into()),
        }
    }

    fn result(&mut self) -> Parsed<Option<Box<Statement>>> {
        Ok(self.optional_statement()?.map(Box::new))
    }

    pub(super) fn optional_statement(&mut self) -> Parsed<Option<Statement>> {
        self.blanks()?;
        if self.is_at_statement_end() { Ok(None) } else { self.statement().map(Some) }
    }

    /// A statement on this line or a later one.
    pub(super) fn required_statement(&mut self, message: &str) -> Parsed<Statement> {
        self.lines()?;
        if self.is_at_statement_end() { Err(self.missing(message)) } else { self.statement() }
    }

    /// `data Name { … }` assigns what its block yields; without a name it passes that on.
    fn data_section(&mut self) -> Parsed<StatementKind> {
        self.lines()?;
        let start = self.scan.mark();
        let name = self.scan.eat_while(is_name);
        let target = self.expr(start, ExprKind::Variable(Variable::new(name, None)));
        if self.take("-")? {
            if !crate::bind::has_prefix("SupportedCommand", &self.name_after("data")?) {
                return Err(self.missing("The only parameter of a Data section is SupportedCommand."));
            }
            self.scan.eat_while(|c| c != '{');
        }
        let value = Box::new(self.placed(|it| {
            Ok(StatementKind::If { arms: Vec::new(), otherwise: it.braces("in the Data section")? })
        })?);
        Ok(if name.is_empty() { value.kind } else { StatementKind::Assign { target, op: None, value } })
    }

    fn using(&mut self) -> Parsed<StatementKind> {
        if !self.take_keyword("namespace")? {
            return Err(ErrorRecord::unsupported("'using' without 'namespace'", self.scan.here()).into());
        }
        self.name_after("namespace").map(|name| StatementKind::UsingNamespace(name.into()))
    }

    pub(super) fn pipeline_chain(&mut self) -> Parsed<StatementKind> {
        let start = self.scan.mark();
        let first = Statement { kind: self.pipeline_or_assignment()?, span: self.scan.span_from(start) };
        let mut rest = Vec::new();
        loop {
            let on_success = self.scan.eat("&&");
            if !on_success && !self.scan.eat("||") {
                break;
            }
            self.lines()?;
            if self.is_at_statement_end() {
                return Err(self.missing("A pipeline chain operator must be followed by a pipeline."));
            }
            rest.push((on_success, self.placed(Self::pipeline_or_assignment)?));
        }
        Ok(if rest.is_empty() { first.kind } else { StatementKind::Chain(Box::new(first), rest) })
    }

    fn pipeline_or_assignment(&mut self) -> Parsed<StatementKind> {
        if !self.starts_expression() {
            return self.pipeline(None);
        }
        let first = self.expression()?;
        if self.ahead(Self::assignment_operator).is_some() {
            self.assignment(first)
        } else {
            self.pipeline(Some(first))
        }
    }

    fn assignment(&mut self, target: Expr) -> Parsed<StatementKind> {
        let mut target = without_parentheses(target);
        item_as_index(&mut target);
        if !is_target(&target) {
            let message = "The assignment expression is not valid. The input to an assignment operator must be an \
                object that is able to accept assignments, such as a variable or a property.";
            return Err(self.with_hint(syntax("InvalidLeftHandSide", target.span, message)));
        }
        let start = self.scan.mark();
        let op = self.assignment_operator().flatten();
        let sign = self.scan.text_from(start);
        self.lines()?;
        let value = self.result()?.ok_or_else(|| self.missing_value(sign))?;
        Ok(StatementKind::Assign { target, op, value })
    }

    fn pipeline(&mut self, first: Option<Expr>) -> Parsed<StatementKind> {
        let (mut commands, mut redirections) = (Vec::new(), Vec::new());
        if first.is_none() {
            commands = vec![self.command()?];
        }
        while self.redirection(&mut redirections)? {}
        while !self.scan.starts_with("||") && self.take("|")? {
            if commands.len() >= MAX_STAGES {
                return Err(self.syntax_error(
                    "PipelineTooLong",
                    &format!("A pipeline has at most {MAX_STAGES} stages."),
                ));
            }
            self.lines()?;
            if self.starts_expression() {
                let message = "Expressions are only allowed as the first element of a pipeline.";
                return Err(self.syntax_error("ExpressionsMustBeFirst", message));
            }
            commands.push(self.command()?);
        }
        Ok(match first {
            Some(alone) if commands.is_empty() && redirections.is_empty() => StatementKind::Expr(alone),
            _ => StatementKind::Pipeline(Pipeline {
                first: first.map(|first| (first, redirections)),
                commands,
            }),
        })
    }

    /// Whether an expression starts here rather than the name of a command, which may be `7z` or `-eq`.
    fn starts_expression(&mut self) -> bool {
        if self.starts_number() {
            return parse_number(self.ahead(Self::number_text)).is_some();
        }
        let is_lone_dollar =
            self.is_at('$') && self.scan.peek_second().is_none_or(|c| ends_word(c) && !"({".contains(c));
        // `!Test-Path` is the name of a command, so it fails only when it runs.
        let is_name =
            self.is_at('!') && self.scan.peek_second().is_some_and(|c| c.is_alphabetic() || c == '_');
        !is_lone_dollar && !is_name && self.starts_operand()
    }
}

/// Another statement may follow it without a semicolon.
fn needs_no_terminator(statement: &Statement) -> bool {
    use StatementKind::*;
    match &statement.kind {
        Assign { value, .. } => needs_no_terminator(value),
        If { .. } | ForEach { .. } | Loop(_) | Switch(_) | Try { .. } | Trap(_) => true,
        Function(..) | Enum { .. } | Class(_) => true,
        _ => false,
    }
}

/// Before `=`, `$row.Item('Name')` means `$row['Name']`.
fn item_as_index(target: &mut Expr) {
    if let ExprKind::Postfix(_, steps) = &mut target.kind
        && let Some(last) = steps.last_mut()
        && let Accessor::Member { name, is_static: false, args: Some(args) } = last
        && matches!(&name.kind, ExprKind::Literal(name) if name.to_string().eq_ignore_ascii_case("Item"))
        && let Some(key) = args.pop()
    {
        // Several keys, as for the cells of Excel, fail only when the line runs.
        let (span, mut keys) = (key.span, std::mem::take(args));
        *last = Accessor::Index(if keys.is_empty() {
            key
        } else {
            keys.push(key);
            Expr { kind: ExprKind::List(keys), span }
        });
    }
}

/// `($a, $b) = 1, 2` assigns as if it had none.
fn without_parentheses(Expr { kind, span }: Expr) -> Expr {
    let kind = match kind {
        ExprKind::Paren(inner) => match inner.kind {
            StatementKind::Expr(alone) => return without_parentheses(alone),
            _ => ExprKind::Paren(inner),
        },
        ExprKind::List(items) => ExprKind::List(items.into_iter().map(without_parentheses).collect()),
        other => other,
    };
    Expr { kind, span }
}

/// Whether it can be given a value.
pub(super) fn is_target(target: &Expr) -> bool {
    match &target.kind {
        ExprKind::Variable(_) => true,
        ExprKind::Cast(_, inner) | ExprKind::Checked(_, inner) => is_target(inner),
        ExprKind::Postfix(_, steps) => {
            matches!(steps.last(), Some(Accessor::Member { .. } | Accessor::Index(_)))
        }
        ExprKind::List(items) => items.iter().all(is_target),
        _ => false,
    }
}

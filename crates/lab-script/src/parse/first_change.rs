//! Finds out whether a script could change anything, without running it.

use std::collections::BTreeSet;

use super::ast::{
    Accessor, Attribute, Class, Command, Element, Expr, ExprKind, Key, Parameter, Redirection, ScriptBlock,
    Statement, StatementKind,
};
use crate::lex::Span;
use crate::value::Value;

/// The first place where a script may change more than variables: an assignment to a property or item, a command
/// that is computed, or one for whose name `changes` is true and that the script does not define.
pub fn first_change(script: &ScriptBlock, changes: &dyn Fn(&str) -> bool) -> Option<Span> {
    let mut walk = Walk { changes, visit: &mut |_, _| (), defined: BTreeSet::new(), first: None };
    walk.script(script);
    walk.first
}

/// Calls `visit` with each command, and whether it has a preceding pipeline stage.
pub(super) fn visit_commands(script: &ScriptBlock, visit: &mut dyn FnMut(&Command, bool)) {
    Walk { changes: &|_| false, visit, defined: BTreeSet::new(), first: None }.script(script);
}

struct Walk<'a> {
    changes: &'a dyn Fn(&str) -> bool,
    visit: &'a mut dyn FnMut(&Command, bool),
    /// The functions that are defined earlier in this block or one around it. Others may never hide their cmdlet.
    defined: BTreeSet<Key>,
    first: Option<Span>,
}

impl Walk<'_> {
    fn found(&mut self, span: Span) {
        if self.first.is_none_or(|first| span.start < first.start) {
            self.first = Some(span);
        }
    }

    fn script(&mut self, it: &ScriptBlock) {
        it.attributes.iter().for_each(|each| self.attribute(each));
        self.parameters(&it.params);
        [&it.begin, &it.end].into_iter().chain(&it.process).for_each(|each| self.block(each));
    }

    fn parameters(&mut self, all: &[Parameter]) {
        for it in all {
            it.attributes.iter().for_each(|each| self.attribute(each));
            self.expressions(it.default.as_slice());
        }
    }

    fn attribute(&mut self, it: &Attribute) {
        self.expressions(&it.values);
        it.named.iter().for_each(|(_, value)| self.expression(value));
    }

    fn block(&mut self, statements: &[Statement]) {
        let mut added = Vec::new();
        for it in statements {
            if let StatementKind::Function(name, _) = &it.kind {
                added.extend(self.defined.insert(name.key).then_some(name.key));
            }
            self.statement(it);
        }
        for key in added {
            self.defined.remove(&key);
        }
    }

    fn statement(&mut self, it: &Statement) {
        use StatementKind::*;
        match &it.kind {
            Expr(value) => self.expression(value),
            Pipeline(pipeline) => {
                if let Some((first, redirections)) = &pipeline.first {
                    self.expression(first);
                    self.redirections(redirections);
                }
                for (at, command) in pipeline.commands.iter().enumerate() {
                    (self.visit)(command, at > 0 || pipeline.first.is_some());
                    self.command(command);
                }
            }
            Chain(first, rest) => {
                self.statement(first);
                rest.iter().for_each(|(_, each)| self.statement(each));
            }
            Assign { target, value, .. } => {
                self.target(target);
                self.statement(value);
            }
            If { arms, otherwise } => {
                for (condition, body) in arms {
                    self.statement(condition);
                    self.block(body);
                }
                self.block(otherwise);
            }
            ForEach { source, body, .. } => {
                self.statement(source);
                self.block(body);
            }
            Loop(it) => {
                [&it.first, &it.condition, &it.next]
                    .into_iter()
                    .flatten()
                    .for_each(|each| self.statement(each));
                self.block(&it.body);
            }
            Switch(it) => {
                self.statement(&it.source);
                for (test, body) in &it.arms {
                    self.expression(test);
                    self.block(body);
                }
                self.block(&it.default);
            }
            Try { body, catches, finally } => {
                catches.iter().map(|it| &it.body).chain([body, finally]).for_each(|each| self.block(each))
            }
            Trap(trap) => self.block(&trap.body),
            Function(_, body) => self.script(body),
            Enum { words, .. } => words.iter().for_each(|(_, value)| self.expressions(value.as_slice())),
            Class(class) => self.class(class),
            Return(value) | Throw(value) | Exit(value) => value.iter().for_each(|it| self.statement(it)),
            UsingNamespace(_) | Break(_) | Continue(_) => (),
        }
    }

    fn class(&mut self, it: &Class) {
        self.parameters(&it.properties);
        self.parameters(&it.statics);
        for method in &it.methods {
            self.expressions(&method.base);
            self.script(&method.body);
        }
    }

    fn target(&mut self, it: &Expr) {
        match &it.kind {
            ExprKind::Variable(_) => (),
            ExprKind::Cast(_, inner) => self.target(inner),
            ExprKind::Checked(attribute, inner) => {
                self.attribute(attribute);
                self.target(inner);
            }
            ExprKind::List(items) => items.iter().for_each(|each| self.target(each)),
            _ => self.found(it.span),
        }
    }

    fn command(&mut self, it: &Command) {
        match &it.name.kind {
            ExprKind::Literal(Value::Str(name))
                if self.defined.contains(&Key::of(name)) || !(self.changes)(name) => {}
            ExprKind::Block(body) => self.script(body),
            _ => self.found(it.name.span),
        }
        for element in &it.elements {
            if let Element::Parameter { value: Some(value), .. } | Element::Argument(value) = element {
                self.expression(value);
            }
        }
        self.redirections(&it.redirections);
    }

    fn redirections(&mut self, all: &[Redirection]) {
        all.iter().for_each(|each| self.expressions(each.file.as_slice()));
    }

    fn expressions(&mut self, all: &[Expr]) {
        all.iter().for_each(|each| self.expression(each));
    }

    fn expression(&mut self, it: &Expr) {
        use ExprKind::*;
        match &it.kind {
            Literal(_) | Bare { .. } | Variable(_) | Type(_) => (),
            Text(parts) | List(parts) => self.expressions(parts),
            SubExpr(body) | Array(body) => self.block(body),
            Paren(inner) => self.statement(inner),
            Map(entries) => {
                for (key, value) in entries {
                    self.expression(key);
                    self.statement(value);
                }
            }
            Block(body) => self.script(body),
            Cast(_, operand) | Unary(_, operand) => self.expression(operand),
            Checked(attribute, operand) => {
                self.attribute(attribute);
                self.expression(operand);
            }
            Increment { target, .. } => self.target(target),
            Chain(first, rest) => {
                self.expression(first);
                rest.iter().for_each(|(_, each)| self.expression(each));
            }
            Choice(parts) => self.expressions(&**parts),
            Postfix(base, steps) => {
                self.expression(base);
                steps.iter().for_each(|each| self.step(each));
            }
        }
    }

    fn step(&mut self, it: &Accessor) {
        match it {
            Accessor::Member { name, args, .. } => {
                self.expression(name);
                self.expressions(args.as_deref().unwrap_or_default());
            }
            Accessor::Index(index) => self.expression(index),
            Accessor::UnlessNull => (),
        }
    }
}

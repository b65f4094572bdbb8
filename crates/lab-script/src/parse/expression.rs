//! Expressions: operands, operators, member access.

use std::rc::Rc;

use super::ast::{Accessor, Block, Expr, ExprKind};
use super::operator::{Level, level_of};
use super::statement::is_target;
use super::{Parsed, Parser, syntax};
use crate::lex::{is_name, is_name_start};
use crate::ops::BinaryOp;
use crate::value::Value;

impl Parser<'_> {
    pub(super) fn expression(&mut self) -> Parsed<Expr> {
        self.choice(true)
    }

    /// A whole expression. Among parameters and the arguments of a method, a comma ends it.
    pub(super) fn choice(&mut self, takes_commas: bool) -> Parsed<Expr> {
        self.nested(|parser| {
            let first = parser.chain(0, takes_commas)?;
            if !parser.scan.starts_with("??") && parser.scan.eat("?") {
                parser.branches(first, takes_commas)
            } else {
                Ok(first)
            }
        })
    }

    fn branches(&mut self, condition: Expr, takes_commas: bool) -> Parsed<Expr> {
        self.expect_operand("?")?;
        let yes = self.choice(takes_commas)?;
        self.expect(":", "Missing ':' in the ternary expression.")?;
        self.expect_operand(":")?;
        let no = self.choice(takes_commas)?;
        Ok(Expr { span: condition.span.to(no.span), kind: ExprKind::Choice(Box::new([condition, yes, no])) })
    }

    /// `= value`, if that comes next.
    pub(super) fn initializer(&mut self, takes_commas: bool) -> Parsed<Option<Expr>> {
        if !self.take("=")? {
            return Ok(None);
        }
        self.expect_operand("=")?;
        self.choice(takes_commas).map(Some)
    }

    /// An expression whose operators bind at least as tightly as `least`.
    fn chain(&mut self, least: Level, takes_commas: bool) -> Parsed<Expr> {
        let mut left = if takes_commas { self.with_commas(Self::unary) } else { self.unary() }?;
        loop {
            self.blanks()?;
            let start = self.scan.mark();
            let Some(op) = self.operator(least)? else { return Ok(left) };
            self.expect_operand(self.scan.text_from(start))?;
            left =
                join_operands(left, op, self.nested(|parser| parser.chain(level_of(op) + 1, takes_commas))?);
        }
    }

    fn expect_operand(&mut self, operator: &str) -> Parsed<()> {
        self.lines()?;
        if self.starts_operand() {
            return Ok(());
        }
        let mut error = self.missing_value(operator);
        if self.scan.peek().is_some_and(is_name_start) {
            error.hint = Some("Here text needs quotes, and a command needs parentheses.".into());
        }
        Err(error)
    }

    pub(super) fn starts_operand(&mut self) -> bool {
        matches!(self.scan.peek(), Some('$' | '@' | '(' | '{' | '[' | '\'' | '"'))
            || self.starts_number()
            || self.ahead(Self::unary_operator).is_some()
    }

    /// One item, or a list of several with commas between.
    pub(super) fn with_commas(&mut self, item: fn(&mut Self) -> Parsed<Expr>) -> Parsed<Expr> {
        let mut items: Vec<Expr> = Vec::new();
        loop {
            let next = item(self)?;
            self.blanks()?;
            if items.is_empty() && !self.is_at(',') {
                return Ok(next);
            }
            let last = next.span;
            items.push(next);
            if !self.scan.eat(",") {
                return Ok(Expr { span: items[0].span.to(last), kind: ExprKind::List(items) });
            }
            self.lines()?;
            if self.is_at_statement_end() {
                return Err(self.missing("Missing expression after ','."));
            }
        }
    }

    pub(super) fn unary(&mut self) -> Parsed<Expr> {
        match self.scan.peek() {
            Some('[') => self.bracketed(),
            Some('+' | '-' | '!' | ',') => self.prefixed(),
            _ => self.primary().and_then(|base| self.postfix(base)),
        }
    }

    fn prefixed(&mut self) -> Parsed<Expr> {
        let start = self.scan.mark();
        let kind = if let Some(by) = self.increment() {
            increment_expression(self.operand(self.scan.text_from(start))?, by, true)?
        } else {
            let op = self.unary_operator().ok_or_else(|| self.unexpected())?;
            ExprKind::Unary(op, self.operand(self.scan.text_from(start))?)
        };
        Ok(self.expr(start, kind))
    }

    fn operand(&mut self, operator: &str) -> Parsed<Box<Expr>> {
        self.lines()?;
        if !self.starts_operand() {
            return Err(self.missing(&format!("Missing expression after unary operator '{operator}'.")));
        }
        self.nested(Self::unary).map(Box::new)
    }

    /// A type, a cast, or a variable with an attribute.
    fn bracketed(&mut self) -> Parsed<Expr> {
        let start = self.scan.mark();
        if self.starts_attribute() {
            let attribute = Rc::new(self.attribute()?);
            self.lines()?;
            if !self.starts_operand() {
                let error = self.missing(&format!("Unexpected attribute '{}'.", attribute.name));
                return Err(error
                    .hint("It belongs in front of a variable, or of the param( ) that starts a function.")
                    .into());
            }
            return self.operand("]").map(|target| self.expr(start, ExprKind::Checked(attribute, target)));
        }
        let name = self.type_name()?;
        if !self.ahead(|it| it.blanks().is_ok() && !it.is_at(',') && it.starts_operand()) {
            return self.postfix(self.expr(start, ExprKind::Type(name)));
        }
        let operand = self.operand("]")?;
        if name.eq_ignore_ascii_case("ordered") && !matches!(operand.kind, ExprKind::Map(_)) {
            let message = "The ordered attribute can be specified only on a hash literal node.";
            return Err(syntax("OrderedAttributeOnlyOnHashLiteralNode", self.scan.span_from(start), message));
        }
        Ok(self.expr(start, ExprKind::Cast(name, operand)))
    }

    fn postfix(&mut self, base: Expr) -> Parsed<Expr> {
        let value = self.steps(base, true)?;
        let end = self.scan.mark();
        self.blanks()?;
        let Some(by) = self.increment() else {
            self.scan.reset(end);
            return Ok(value);
        };
        Ok(Expr {
            span: value.span.to(self.scan.span_from(end)),
            kind: increment_expression(Box::new(value), by, false)?,
        })
    }

    /// `.Name` and `[index]` directly after a value. Only in an expression may blanks follow the dot.
    pub(super) fn steps(&mut self, base: Expr, in_expression: bool) -> Parsed<Expr> {
        let start = self.scan.mark();
        let mut steps = Vec::new();
        loop {
            let step = match (self.scan.peek(), self.scan.peek_second()) {
                (Some('.'), Some('.')) => break,
                (Some('.'), c) if in_expression || c.is_some_and(|c| is_name(c) || "$'\"(".contains(c)) => {
                    self.member()
                }
                (Some(':'), Some(':')) => self.member(),
                (Some('['), _) => self.index(),
                (Some('?'), Some('.' | '[')) => {
                    self.scan.bump();
                    Ok(Accessor::UnlessNull)
                }
                _ => break,
            };
            steps.push(step?);
        }
        if steps.is_empty() {
            return Ok(base);
        }
        Ok(Expr {
            span: base.span.to(self.scan.span_from(start)),
            kind: ExprKind::Postfix(Box::new(base), steps),
        })
    }

    fn index(&mut self) -> Parsed<Accessor> {
        let opened = self.open()?;
        self.scan.bump();
        self.lines()?;
        if !self.starts_operand() {
            return Err(self.missing("Array index expression is missing or not valid."));
        }
        let index = self.expression()?;
        self.close("]", opened, "Missing ']' after array index expression.")?;
        Ok(Accessor::Index(index))
    }

    fn member(&mut self) -> Parsed<Accessor> {
        let is_static = !self.scan.eat(".") && self.scan.eat("::");
        self.lines()?;
        let name = self.member_name()?;
        let args = match self.scan.peek() {
            Some('(') => Some(self.nested(Self::call_arguments)?),
            Some('{') => Some(vec![self.nested(Self::primary)?]),
            _ => None,
        };
        Ok(Accessor::Member { name, is_static, args })
    }

    fn member_name(&mut self) -> Parsed<Expr> {
        if matches!(self.scan.peek(), Some('$' | '\'' | '"' | '(')) {
            return self.nested(Self::primary);
        }
        let start = self.scan.mark();
        let word = self.scan.eat_while(is_name);
        let name = if word.starts_with(is_name_start) {
            Some(word.into())
        } else {
            word.parse().ok().map(Value::Int)
        };
        let Some(name) = name else {
            self.scan.reset(start);
            return Err(self.missing("Missing property name after reference operator."));
        };
        Ok(self.expr(start, ExprKind::Literal(name)))
    }

    pub(super) fn call_arguments(&mut self) -> Parsed<Vec<Expr>> {
        let mut args = Vec::new();
        self.in_parentheses("method call", &mut |parser| parser.choice(false).map(|arg| args.push(arg)))?;
        Ok(args)
    }

    /// One operand without operators or member access.
    pub(super) fn primary(&mut self) -> Parsed<Expr> {
        let start = self.scan.mark();
        let kind = match (self.scan.peek(), self.scan.peek_second()) {
            (Some('$'), Some('(')) => self.subexpression().map(ExprKind::SubExpr),
            (Some('$'), _) => self.variable().map(ExprKind::Variable),
            (Some('@'), Some('(')) => self.subexpression().map(ExprKind::Array),
            (Some('@'), Some('{')) => self.hashtable(),
            (Some('@'), Some(quote @ ('\'' | '"'))) => self.here_string(quote),
            (Some('`'), Some('"')) if self.open_strings > 0 => self.escaped_string(),
            (Some('@'), _) => Err(self.syntax_error(
                "SplattingNotPermitted",
                "Splatting with @ can be used only as an argument to a command.",
            )),
            (Some('('), _) => self.paren(),
            (Some('{'), _) => self.script_block(Vec::new()).map(|block| ExprKind::Block(Rc::new(block))),
            (Some('\'' | '"'), _) => self.string(),
            _ if self.starts_number() => self.number(),
            _ => Err(self.unexpected()),
        };
        kind.map(|kind| self.expr(start, kind))
    }

    fn paren(&mut self) -> Parsed<ExprKind> {
        let opened = self.open()?;
        self.scan.bump();
        self.lines()?;
        if self.is_at_statement_end() {
            return Err(self.missing("An expression was expected after '('."));
        }
        // PowerShell needs `$( )` around an `if`; scripts saved from this console may lack the dollar sign.
        let inner = Box::new(self.statement()?);
        self.end_of_statement(&inner)?;
        self.close(")", opened, "Missing closing ')' in expression.")?;
        Ok(ExprKind::Paren(inner))
    }

    /// The statements of `$( … )` or `@( … )`.
    fn subexpression(&mut self) -> Parsed<Block> {
        let opened = self.open()?;
        self.scan.bump();
        self.scan.bump();
        let block = self.statements()?;
        self.close(")", opened, "Missing closing ')' in subexpression.")?;
        Ok(block)
    }
}

fn join_operands(mut left: Expr, op: BinaryOp, right: Expr) -> Expr {
    let span = left.span.to(right.span);
    match &mut left.kind {
        ExprKind::Chain(_, rest)
            if rest.first().is_some_and(|(first, _)| level_of(*first) == level_of(op)) =>
        {
            rest.push((op, right));
            Expr { span, ..left }
        }
        _ => Expr { kind: ExprKind::Chain(Box::new(left), vec![(op, right)]), span },
    }
}

fn increment_expression(target: Box<Expr>, by: i64, is_prefix: bool) -> Parsed<ExprKind> {
    if is_target(&target) {
        return Ok(ExprKind::Increment { target, by, is_prefix });
    }
    let sign = if by > 0 { "++" } else { "--" };
    let message = format!("The '{sign}' operator works only on variables or on properties.");
    Err(syntax("InvalidLeftHandSide", target.span, &message))
}

//! Expressions to values.

use std::rc::Rc;

use super::stream::{Sink, pipeline_value};
use super::{Code, Machine, Stop, Task, invalid};
use crate::dotnet::Type;
use crate::error::ErrorRecord;
use crate::ops::{self, BinaryOp, Case, Comparison};
use crate::parse::ast::{Expr, ExprKind, Prefix, Statement, Variable};
use crate::value::{Map, Value, same_name};

impl Machine {
    pub(super) async fn value(&mut self, expression: &Expr) -> Result<Value, Stop> {
        Ok(self.evaluate(expression).await?.unwrap_or_default())
    }

    pub(super) async fn values(&mut self, expressions: &[Expr]) -> Result<Vec<Value>, Stop> {
        self.meter.charge(expressions.len() as u64)?;
        let mut values = Vec::with_capacity(expressions.len());
        for expression in expressions {
            values.push(self.value(expression).await?);
        }
        Ok(values)
    }

    /// The value of an expression; `None` if it yields nothing, not even `$null`.
    pub(super) async fn evaluate(&mut self, expression: &Expr) -> Result<Option<Value>, Stop> {
        if let Some(value) = self.quick(expression) {
            return Ok(Some(value));
        }
        self.descend(expression.span)?;
        let result = self.expression_task(expression).await;
        self.meter.leave(1);
        result.map_err(|stop| stop.at(expression.span))
    }

    fn expression_task<'t>(&'t mut self, expression: &'t Expr) -> Task<'t, Option<Value>> {
        let ready = |value: Result<Option<Value>, ErrorRecord>| -> Task<'t, _> {
            Box::pin(std::future::ready(value.map_err(Stop::from)))
        };
        match &expression.kind {
            ExprKind::Literal(value) | ExprKind::Bare { number: Some(value), .. } => {
                ready(Ok(Some(value.clone())))
            }
            ExprKind::Bare { text, .. } => ready(Ok(Some(Value::Str(text.clone())))),
            ExprKind::Variable(variable) => {
                self.check_variable(variable, expression.span);
                ready(self.read(variable))
            }
            ExprKind::Block(block) => ready(Ok(Some(Value::Block(Code::new(block.clone()))))),
            ExprKind::Type(name) => ready(self.state.find_type(name).map(|found| Some(Value::Type(found)))),
            ExprKind::Text(parts) => Box::pin(self.text(parts)),
            ExprKind::SubExpr(block) => Box::pin(async { self.collect(block).await.map(pipeline_value) }),
            ExprKind::Array(block) => Box::pin(async { Ok(Some(Value::list(self.collect(block).await?))) }),
            ExprKind::Paren(statement) => Box::pin(self.value_of(statement)),
            ExprKind::List(items) => Box::pin(async { Ok(Some(Value::list(self.values(items).await?))) }),
            ExprKind::Map(entries) => Box::pin(self.map(entries)),
            ExprKind::Cast(name, operand) => Box::pin(self.cast_expression(name, operand)),
            ExprKind::Checked(_, operand) => Box::pin(self.evaluate(operand)),
            ExprKind::Unary(op, operand) => Box::pin(async {
                let value = self.value(operand).await?;
                if matches!(op, ops::UnaryOp::Not) {
                    self.check_truth(operand, &value);
                }
                Ok(Some(ops::unary(*op, &value, &mut self.meter)?))
            }),
            ExprKind::Increment { target, by, is_prefix } => {
                Box::pin(self.increment(target, *by, *is_prefix))
            }
            ExprKind::Chain(first, rest) => Box::pin(self.chain(first, rest)),
            ExprKind::Choice(parts) => Box::pin(async {
                let [condition, yes, no] = &**parts;
                self.check_powershell_7_operator("? :", condition.span);
                let chosen = if self.value(condition).await?.is_true() { yes } else { no };
                self.evaluate(chosen).await
            }),
            ExprKind::Postfix(base, steps) => Box::pin(self.postfix(base, steps)),
        }
    }

    pub(super) fn read(&self, variable: &Variable) -> Result<Option<Value>, ErrorRecord> {
        let (scope, name) = (&self.frame.scope, &*variable.name);
        let found = match variable.scope {
            None => scope.read(variable.key),
            Some(Prefix::Env) => Some(Some(self.state.environment(name))),
            Some(Prefix::Function) => Some(scope.function(name).map(Value::Block)),
            prefix => scope.named(prefix).local(variable.key, |slot| slot.value.clone()),
        };
        found.map_or_else(|| self.unset_variable(name).map(Some), Ok)
    }

    pub(super) fn unset_variable(&self, name: &str) -> Result<Value, ErrorRecord> {
        match name.to_ascii_lowercase().as_str() {
            "?" => Ok(self.state.succeeded.into()),
            "args" | "input" => Ok(Value::list(Vec::new())),
            "psboundparameters" => Ok(Map::bound_parameters().into()),
            "pshome" => Ok(r"C:\Windows\System32\WindowsPowerShell\v1.0".into()),
            "psuiculture" => Ok("en-US".into()),
            "shellid" => Ok("Microsoft.PowerShell".into()),
            "pwd" => Ok(crate::cmdlet::data::paths::path_info(&self.state.session.files.location()).into()),
            _ if self.frame.scope.strict() == 0 => Ok(Value::Null),
            _ => Err(invalid(
                "VariableIsUndefined",
                format!("The variable '${name}' cannot be retrieved because it has not been set."),
            )),
        }
    }

    async fn text(&mut self, parts: &[Expr]) -> Result<Option<Value>, Stop> {
        let mut text = String::new();
        for part in parts {
            let value = self.value(part).await?;
            self.check_as_text(&value, part.span);
            text.push_str(&self.expand_to_text(&value).await?);
            if text.len() > crate::meter::MAX_TEXT_BYTES {
                break;
            }
        }
        self.meter.text(text.len())?;
        Ok(Some(text.into()))
    }

    /// A value as text, with `$OFS` between the items of an array and an object's own `ToString`.
    async fn expand_to_text(&mut self, value: &Value) -> Result<String, Stop> {
        let own = match value {
            Value::List(_) => match self.frame.scope.value("OFS") {
                Value::Null => Some(Box::pin(self.with_custom_to_string(value.clone())).await?),
                between => Some(ops::text::join(value, &between.to_string(), &mut self.meter)?),
            },
            Value::Object(_) => Box::pin(self.script_method(value, "ToString", &[])).await?,
            _ => self.full_type_name(value).map(Value::from),
        };
        Ok(own.as_ref().unwrap_or(value).to_string())
    }

    async fn collect(&mut self, block: &[Statement]) -> Result<Vec<Value>, Stop> {
        let sink = Sink::collector();
        self.block(block, &sink).await?;
        Ok(sink.take())
    }

    async fn map(&mut self, entries: &[(Expr, Statement)]) -> Result<Option<Value>, Stop> {
        self.meter.charge(4 * entries.len() as u64)?;
        let mut map = Map::new();
        for (key, value) in entries {
            let key = self.value(key).await?;
            if key.is_null() {
                return Err(invalid("InvalidNullKey", "A null key is not allowed in a hash literal.").into());
            }
            if map.get(&key).is_some() {
                return Err(invalid(
                    "DuplicateKeyInHashLiteral",
                    format!("Duplicate keys '{key}' are not allowed in hash literals."),
                )
                .into());
            }
            map.set(key, self.value_of(value).await?.unwrap_or_default());
        }
        Ok(Some(map.into()))
    }

    async fn cast_expression(&mut self, name: &str, operand: &Expr) -> Result<Option<Value>, Stop> {
        let value = self.value(operand).await?;
        if same_name(name, "ref") {
            return Ok(Some(self.reference(operand, value)));
        }
        if same_name(name, "void") {
            return Ok(None);
        }
        let wanted = self.state.find_type(name)?;
        let is_null = value.is_null();
        let result = self.cast(&wanted, value).await?;
        self.note_missing_number(is_null, &result);
        Ok(Some(result))
    }

    /// `[type]value`, where that may run script code.
    pub(super) async fn cast(&mut self, wanted: &Type, value: Value) -> Result<Value, Stop> {
        match &value {
            Value::Object(_) | Value::List(_) if wanted.name() == "System.String" => {
                let text = self.expand_to_text(&value).await?;
                self.meter.text(text.len())?;
                Ok(text.into())
            }
            Value::Str(_) if super::scripted::is_class(&wanted.full_name()) => {
                self.static_method(&Value::Type(wanted.clone()), "new", &[value]).await
            }
            Value::Map(_) if self.class(&wanted.name()).is_some() => {
                let object = self.construct(wanted, &[]).await?;
                self.fill(&object, &value)?;
                Ok(object)
            }
            Value::Str(_) | Value::Int(_) | Value::Whole(..) | Value::Float(_) | Value::Date(_)
                if !self.state.session.classes.is_empty() && self.class(&wanted.name()).is_some() =>
            {
                if !self.has_constructor_for(wanted, &value) {
                    let (from, to) = (value.type_name(), wanted.name());
                    let message =
                        format!("Cannot convert the \"{value}\" value of type \"{from}\" to type \"{to}\".");
                    return Err(ErrorRecord::wrong_type("ConvertToFinalInvalidCastException", message).into());
                }
                self.construct(wanted, &[value]).await
            }
            Value::Object(given) if given.borrow().is_custom() && self.class(&wanted.name()).is_some() => {
                let object = self.construct(wanted, &[]).await?;
                for (name, value) in crate::dotnet::properties(&value) {
                    self.set_property(&object, &name, value)?;
                }
                Ok(object)
            }
            Value::List(_) | Value::Str(_) | Value::Int(_) | Value::Map(_)
                if let [of] = wanted.arguments()
                    && (matches!(value, Value::List(_)) || wanted.name().ends_with("[]"))
                    && self.class(&of.name()).is_some()
                    && !wanted.holds(&value) =>
            {
                let mut items = Vec::new();
                for item in value.into_items() {
                    items.push(Box::pin(self.cast(of, item)).await?);
                }
                Ok(wanted.cast(&Value::list(items), &mut self.meter)?)
            }
            _ => {
                let result = wanted.cast(&value, &mut self.meter)?;
                let Value::Object(object) = &result else { return Ok(result) };
                let found = self.state.host.objects().finish_cast(&object.borrow(), &mut self.meter);
                Ok(found.transpose()?.unwrap_or(result))
            }
        }
    }

    /// Operands of one precedence from the left; some stop as soon as the answer is known.
    async fn chain(&mut self, first: &Expr, rest: &[(BinaryOp, Expr)]) -> Result<Option<Value>, Stop> {
        let mut left = self.value(first).await?;
        for (op, right) in rest {
            if *op == BinaryOp::Coalesce {
                self.check_powershell_7_operator("??", right.span);
            }
            left = match op {
                BinaryOp::And => (left.is_true() && self.value(right).await?.is_true()).into(),
                BinaryOp::Or => (left.is_true() || self.value(right).await?.is_true()).into(),
                BinaryOp::Coalesce if !left.is_null() => left,
                _ => {
                    let (written, right) = ([first, right], self.evaluate(right).await?);
                    self.note_missing_operand(*op, [&left, right.as_ref().unwrap_or(&Value::Null)], written);
                    if let Some(right) = &right {
                        self.check_operands(*op, &left, right, first.span);
                    }
                    self.operate(*op, left, right).await?
                }
            };
        }
        Ok(Some(left))
    }

    pub(super) async fn operate(
        &mut self,
        op: BinaryOp,
        left: Value,
        right: Option<Value>,
    ) -> Result<Value, Stop> {
        if op == BinaryOp::Add && right.is_none() && matches!(left, Value::List(_)) {
            return Ok(left);
        }
        let right = right.unwrap_or_default();
        match (op, &right) {
            (BinaryOp::Join, _) => {
                let left = Box::pin(self.with_custom_to_string(left)).await?;
                Ok(self.binary(op, &left, &right)?)
            }
            (BinaryOp::Format | BinaryOp::Add, Value::Object(_) | Value::List(_))
                if left.as_str().is_some() =>
            {
                let right = Box::pin(self.with_custom_to_string(right)).await?;
                Ok(self.binary(op, &left, &right)?)
            }
            (BinaryOp::Coalesce, _) => Ok(if left.is_null() { right } else { left }),
            (BinaryOp::Replace(case), Value::List(_))
                if let [pattern, Value::Block(code)] = &right.clone().into_items()[..] =>
            {
                Box::pin(self.replace_by(left, pattern, case, code)).await
            }
            (BinaryOp::Split(_), Value::Block(code)) => {
                Box::pin(self.split_by(&left.to_string(), code)).await
            }
            _ => Ok(self.binary(op, &left, &right)?),
        }
    }

    /// An operator, and `$Matches` after it.
    pub(crate) fn binary(&mut self, op: BinaryOp, left: &Value, right: &Value) -> Result<Value, ErrorRecord> {
        match op {
            BinaryOp::Compare(asked @ (Comparison::Match | Comparison::NotMatch), case)
                if !matches!(left, Value::List(_)) =>
            {
                let found = ops::text::find_match(&left.to_string(), right, case, &mut self.meter)?;
                let answer = found.is_some() == (asked == Comparison::Match);
                found.into_iter().for_each(|groups| self.frame.scope.define("Matches", groups));
                Ok(answer.into())
            }
            _ => ops::binary(op, left, right, &mut self.meter),
        }
    }

    /// Replaces each match with what a block makes of it.
    pub(super) async fn replace_by(
        &mut self,
        texts: Value,
        pattern: &Value,
        case: Case,
        code: &Rc<Code>,
    ) -> Result<Value, Stop> {
        let mut results = Vec::new();
        for text in texts.into_items() {
            let (text, mut result, mut done) = (text.to_string(), String::new(), 0);
            for (range, found) in ops::text::matches(&text, pattern, case, &mut self.meter)? {
                let new = self.invoke(code, std::slice::from_ref(&found), Some(("_", found.clone()))).await?;
                result += text.get(done..range.start).unwrap_or_default();
                result += &Value::from_output(new).to_string();
                self.meter.text(result.len())?;
                done = range.end;
            }
            results.push((result + &text[done..]).into());
        }
        Ok(Value::from_output(results))
    }

    async fn split_by(&mut self, text: &str, code: &Rc<Code>) -> Result<Value, Stop> {
        let (mut parts, mut part) = (Vec::new(), String::new());
        for c in text.chars() {
            match Value::from_output(self.call(code, Value::Char(c)).await?).is_true() {
                true => parts.push(std::mem::take(&mut part)),
                false => part.push(c),
            }
        }
        parts.push(part);
        Ok(parts.into())
    }
}

//! Assignment to variables, items and properties.

use std::rc::Rc;

use super::members::member::not_modelled;
use super::scope::{Scope, Slot};
use super::stream::{handle_of, unrolled};
use super::{Machine, Stop, invalid};
use crate::dotnet::{self, Type};
use crate::error::{Ends, ErrorRecord};
use crate::lex::Span;
use crate::meter::MAX_TEXT_BYTES;
use crate::ops::{self, BinaryOp};
use crate::parse::ast::{Accessor, Attribute, Expr, ExprKind, Prefix, Statement, Variable};
use crate::value::{Object, Value, same_name};

/// The left side of an assignment, evaluated once.
enum AssignTarget<'e> {
    /// With the type and the checks that the assignment declares.
    Variable(&'e Variable, Option<Type>, Vec<Rc<Attribute>>),
    Property(Value, String),
    Item(Value, Value),
    Several(&'e [Expr]),
}

/// What `[ref]$x` refers to.
#[derive(Clone)]
struct Reference(Scope, Variable);

impl Machine {
    /// Assigns, and returns what the target then holds.
    pub(super) async fn assignment(
        &mut self,
        target: &Expr,
        op: Option<BinaryOp>,
        value: &Statement,
    ) -> Result<Option<Value>, Stop> {
        let mut value = self.value_of(value).await?;
        let place = self.assign_target(target).await?;
        if let AssignTarget::Variable(variable, ..) = &place {
            self.check_writable(variable, target.span);
            if op.is_some() && (self.remote_scope.is_some() || matches!(variable.scope, Some(Prefix::Env))) {
                self.check_variable(variable, target.span);
            }
            if op.is_some() {
                self.report_inherited_initial_value(variable, target.span);
            }
        }
        if let Some(op) = op {
            if op == BinaryOp::Coalesce {
                self.check_powershell_7_operator("??=", target.span);
            }
            if op == BinaryOp::Add
                && let Some(longer) = self.append(&place, &value)?
            {
                return Ok(Some(longer));
            }
            let old = self.load(&place).await?;
            value.iter().for_each(|right| self.check_comparison(op, &old, right, target.span));
            value = Some(self.operate(op, old, value).await?);
        }
        if let AssignTarget::Variable(variable, of, _) = &place {
            self.check_boolean(variable, of.as_ref(), value.as_ref(), target.span);
        }
        self.store(place, value).await.map_err(|stop| stop.at(target.span))
    }

    /// PowerShell reads the caller's variable for `+=` only in code that it has not optimised.
    fn report_inherited_initial_value(&mut self, variable: &Variable, span: Span) {
        let scope = &self.frame.scope;
        if variable.scope.is_none()
            && scope.local(variable.key, |_| ()).is_none()
            && scope.value(&variable.name).is_true()
        {
            let what = format!(
                "The lab starts from the caller's ${}, whereas PowerShell may start from $null.",
                variable.name
            );
            self.gap(what, "Write $script: before the name, or assign it first.", span);
        }
    }

    /// `+=` on a local array or text that nothing else refers to. The old value is freed, so only the growth is
    /// charged, and a report of thousands of lines can be built this way.
    fn append(
        &mut self,
        place: &AssignTarget<'_>,
        more: &Option<Value>,
    ) -> Result<Option<Value>, ErrorRecord> {
        let AssignTarget::Variable(Variable { key, scope: None, .. }, None, _) = place else {
            return Ok(None);
        };
        let grown = self.frame.scope.local(*key, |slot| {
            let is_plain = !slot.is_constant && slot.checks.is_empty();
            let steps = match (slot.value.as_mut().filter(|_| is_plain)?, more) {
                (Value::List(list), _) if list.is_only() && list.borrow().of.is_none() => {
                    let items = unrolled(more.clone());
                    list.borrow_mut().items.extend_from_slice(&items);
                    items.len()
                }
                (Value::Str(text), Some(Value::Str(more)))
                    if Rc::strong_count(text) == 1 && text.len() + more.len() <= MAX_TEXT_BYTES =>
                {
                    *text = [&**text, &**more].concat().into();
                    more.len() / 16 + text.len() / 2_048
                }
                _ => return None,
            };
            Some((steps, slot.value.clone()))
        });
        let (steps, value) = grown.flatten().unwrap_or_default();
        self.meter.charge(steps as u64).map(|()| value)
    }

    pub(super) async fn increment(
        &mut self,
        target: &Expr,
        by: i64,
        is_prefix: bool,
    ) -> Result<Option<Value>, Stop> {
        let place = self.assign_target(target).await?;
        let old = Some(self.load(&place).await?).filter(|old| !old.is_null()).unwrap_or(Value::Int(0));
        if matches!(old, Value::Str(_) | Value::List(_) | Value::Bool(_)) {
            let (sign, of) = (if by > 0 { "++" } else { "--" }, old.type_name());
            return Err(invalid(
                "OperatorRequiresNumber",
                format!("The '{sign}' operator works only on numbers. The operand is a '{of}'."),
            )
            .into());
        }
        let new = ops::binary(BinaryOp::Add, &old, &Value::Int(by), &mut self.meter)?;
        let new = self.store(place, Some(new)).await?;
        Ok(if is_prefix { new } else { Some(old) })
    }

    async fn assign_target<'e>(&mut self, mut target: &'e Expr) -> Result<AssignTarget<'e>, Stop> {
        let (mut of, mut checks) = (None, Vec::new());
        loop {
            target = match &target.kind {
                ExprKind::Cast(name, inner) => {
                    of.get_or_insert(self.state.find_type(name)?);
                    inner
                }
                ExprKind::Checked(check, inner) => {
                    checks.push(check.clone());
                    inner
                }
                ExprKind::Variable(variable) => return Ok(AssignTarget::Variable(variable, of, checks)),
                ExprKind::List(targets) => return Ok(AssignTarget::Several(targets)),
                ExprKind::Postfix(base, steps) => return Box::pin(self.member_target(base, steps)).await,
                _ => return Err(not_assignable().into()),
            };
        }
    }

    async fn member_target(
        &mut self,
        base: &Expr,
        steps: &[Accessor],
    ) -> Result<AssignTarget<'static>, Stop> {
        let (last, before) = steps.split_last().ok_or_else(not_assignable)?;
        let whole = self.postfix(base, before).await?.unwrap_or_default();
        match last {
            Accessor::Index(index) => Ok(AssignTarget::Item(whole, self.value(index).await?)),
            Accessor::Member { name, is_static, args: None } => Ok(match (self.value(name).await?, whole) {
                (name, whole) if *is_static => AssignTarget::Property(
                    self.statics(&whole, &name.to_string()).unwrap_or(whole),
                    name.to_string(),
                ),
                (key, whole @ Value::Map(_)) => AssignTarget::Item(whole, key),
                (name, whole) => AssignTarget::Property(whole, name.to_string()),
            }),
            Accessor::Member { .. } => Err(not_modelled("the assignment to a call", "a method").into()),
            _ => Err(not_assignable().into()),
        }
    }

    async fn load(&mut self, place: &AssignTarget<'_>) -> Result<Value, Stop> {
        match place {
            AssignTarget::Variable(variable, ..) => Ok(self.read(variable)?.unwrap_or_default()),
            AssignTarget::Property(whole, name) => {
                Ok(self.property(whole, name, None).await?.unwrap_or_default())
            }
            AssignTarget::Item(whole, index) => Ok(dotnet::item(whole, index, &mut self.meter)?),
            AssignTarget::Several(_) => Err(not_assignable().into()),
        }
    }

    async fn store(&mut self, place: AssignTarget<'_>, value: Option<Value>) -> Result<Option<Value>, Stop> {
        let plain = value.clone().unwrap_or_default();
        match place {
            AssignTarget::Variable(variable, of, mut checks) => {
                let scope = self.frame.scope.named(variable.scope);
                if of.is_none() && checks.is_empty() {
                    checks = scope.local(variable.key, |slot| slot.checks.clone()).unwrap_or_default();
                }
                if of.is_none() && checks.is_empty() {
                    return Ok(self.set_variable(variable, value)?);
                }
                return Box::pin(self.store_checked(variable, of, checks, plain)).await;
            }
            AssignTarget::Property(whole, name)
                if super::members::member::script_property(&whole, &name).is_some() =>
            {
                let set = Box::pin(self.script_method(&whole, &format!("set_{name}"), &[plain])).await?;
                set.ok_or_else(|| {
                    invalid(
                        "PropertyReadOnly",
                        format!("Set accessor for property \"{name}\" is unavailable."),
                    )
                })?;
            }
            AssignTarget::Property(whole, name) => {
                Box::pin(self.check_property(&whole, &name, &plain)).await?;
                self.set_property(&whole, &name, plain)?;
                self.write_host_warning().await?;
            }
            AssignTarget::Item(whole, index) => dotnet::set_item(&whole, &index, plain, &mut self.meter)?,
            AssignTarget::Several(targets) => Box::pin(self.store_several(targets, plain)).await?,
        }
        Ok(value)
    }

    /// PowerShell converts freely only where it has optimised the variable (facts: powershell §3).
    fn check_boolean(
        &mut self,
        variable: &Variable,
        of: Option<&Type>,
        value: Option<&Value>,
        span: crate::lex::Span,
    ) {
        if !matches!(
            value,
            None | Some(Value::Null | Value::Str(_) | Value::List(_) | Value::Map(_) | Value::Object(_))
        ) {
            return;
        }
        let scope = self.frame.scope.named(variable.scope);
        let of = of.cloned().or_else(|| scope.local(variable.key, |slot| slot.of.clone())?);
        if of.is_some_and(|it| it.full_name() == "System.Boolean") && scope.is_top_level() {
            let what = "Outside a function, PowerShell may refuse this value for a [bool] variable.";
            self.gap(what.into(), "Cast the value, as in $done = [bool]$result.", span);
        }
    }

    async fn store_checked(
        &mut self,
        variable: &Variable,
        of: Option<Type>,
        checks: Vec<Rc<Attribute>>,
        mut value: Value,
    ) -> Result<Option<Value>, Stop> {
        let scope = self.frame.scope.named(variable.scope);
        let of = of.or_else(|| scope.local(variable.key, |slot| slot.of.clone())?);
        if let Some(of) = &of {
            value = self.cast(of, value).await?;
        }
        for check in &checks {
            if let Some(why) = self.validation_failure(check, &value).await? {
                let message = format!(
                    "The variable cannot be validated because the value {value} is not a valid value for the {} variable.",
                    variable.name
                );
                return Err(invalid("ValidateSetFailure", message)
                    .hint(why)
                    .exception("System.Management.Automation.ValidationMetadataException")
                    .into());
            }
        }
        // The old type must not convert a value that is declared with another.
        scope.local(variable.key, |slot| slot.of = None);
        let stored = self.set_variable(variable, Some(value))?;
        scope.local(variable.key, |slot| (slot.of, slot.checks) = (of, checks));
        Ok(stored)
    }

    /// The last target takes all that is left.
    async fn store_several(&mut self, targets: &[Expr], value: Value) -> Result<(), Stop> {
        let mut items = value.into_items().into_iter();
        self.meter.charge(items.len() as u64)?;
        for (at, target) in targets.iter().enumerate() {
            let item = if at + 1 == targets.len() {
                Value::from_output(items.by_ref().collect())
            } else {
                items.next().unwrap_or_default()
            };
            let place = self.assign_target(target).await?;
            self.store(place, Some(item)).await?;
        }
        Ok(())
    }

    pub(crate) fn set_variable(
        &mut self,
        variable: &Variable,
        value: Option<Value>,
    ) -> Result<Option<Value>, ErrorRecord> {
        let plain = value.clone().unwrap_or_default();
        match variable.scope {
            Some(Prefix::Env) => self.state.set_environment(&variable.name, &plain),
            Some(Prefix::Function) => self.set_function(&variable.name, plain)?,
            prefix => return self.set_in(&self.frame.scope.named(prefix), variable, value),
        }
        Ok(value)
    }

    /// Scripts carry a function into a remote block as its text.
    pub(crate) fn set_function(&mut self, name: &str, body: Value) -> Result<(), ErrorRecord> {
        let code = match body.as_str() {
            Some(text) => Value::Block(self.compile(text)?),
            None => body,
        };
        self.frame.scope.define_function(name, code);
        Ok(())
    }

    pub(crate) fn set_in(
        &mut self,
        scope: &Scope,
        variable: &Variable,
        mut value: Option<Value>,
    ) -> Result<Option<Value>, ErrorRecord> {
        let name = &variable.name;
        if same_name(name, "null") {
            return Ok(value);
        }
        let (is_constant, of) =
            scope.local(variable.key, |slot| (slot.is_constant, slot.of.clone())).unwrap_or_default();
        if is_constant || same_name(name, "true") || same_name(name, "false") {
            return Err(invalid(
                "VariableNotWritable",
                format!("Cannot overwrite variable {name} because it is read-only or constant."),
            )
            .exception("System.Management.Automation.SessionStateUnauthorizedAccessException"));
        }
        if let Some(of) = of {
            if let Some(list @ Value::List(_)) = &value
                && of.name() == "System.String"
            {
                self.check_formatted(list);
            }
            value = Some(of.cast(&value.unwrap_or_default(), &mut self.meter)?);
        }
        if scope.local(variable.key, |slot| slot.value.clone_from(&value)).is_none() {
            scope.put(Slot {
                name: name.clone(),
                value: value.clone(),
                is_private: matches!(variable.scope, Some(Prefix::Private)),
                ..Slot::default()
            });
        }
        Ok(value)
    }

    pub(super) fn set_property(
        &mut self,
        whole: &Value,
        name: &str,
        mut value: Value,
    ) -> Result<(), ErrorRecord> {
        match whole {
            // The failed lookup of the object has already reported an error.
            Value::Null => {
                let message = crate::dotnet::member::cannot_be_set(name);
                return Err(invalid("PropertyNotFound", message)
                    .hint("The object is $null.")
                    .ending(Ends::Nothing));
            }
            Value::Object(object) if object.borrow().is_model => {
                let scope = &self.frame.scope;
                let set =
                    self.state.host.set_property(&object.borrow(), name, &value, &|name| scope.value(name));
                // Windows may let a script set what the model can only show.
                let assigned =
                    set.map_err(
                        |error| if error.id == "PropertyReadOnly" { error.gap_if_hidden() } else { error },
                    )?;
                if let Some(renamed) = assigned.renamed {
                    *object.borrow_mut() = renamed;
                }
                if let Some((what, hint)) = assigned.gap {
                    self.report_one_gap(&ErrorRecord::gap("NotModelled", what).hint(hint));
                }
                self.state.host_warning = assigned.warning;
                let known = object.borrow().find(name).map(|property| property.name.clone());
                known.into_iter().for_each(|known| object.borrow_mut().set(known, value.clone()));
                return Ok(());
            }
            _ if let Some(result) = self.set_system_property(whole, name, &value) => return result,
            _ => (),
        }
        if let Some(of) = self.property_type(whole, name) {
            value = self.state.find_type(&of)?.cast(&value, &mut self.meter)?;
        }
        dotnet::set_property(whole, name, value, &mut self.meter)
            .map_err(|error| self.not_set(error, whole, name))?;
        match super::members::adapter::owner(whole) {
            Some(owner) if same_name(name, "Value") => dotnet::set_property(
                &owner,
                &whole.member("Name").to_string(),
                whole.member(name),
                &mut self.meter,
            ),
            _ => self.write_back(whole),
        }
    }

    /// Sets properties from a hashtable. A script's own object gains those that it lacks.
    pub(crate) fn fill(&mut self, whole: &Value, properties: &Value) -> Result<(), ErrorRecord> {
        let Value::Map(map) = properties else { return Ok(()) };
        let entries = map.borrow().entries().to_vec();
        self.meter.charge(entries.len() as u64)?;
        for (name, value) in entries {
            let name = name.to_string();
            match whole {
                Value::Object(object) if object.borrow().is_custom() => {
                    object.borrow_mut().set(name.into(), value)
                }
                _ => self.set_property(whole, &name, value)?,
            }
        }
        Ok(())
    }

    pub(super) fn reference(&self, operand: &Expr, value: Value) -> Value {
        let object = Object::new("System.Management.Automation.PSReference").with("Value", value);
        let ExprKind::Variable(variable) = &operand.kind else { return object.into() };
        let scope = self.frame.scope.named(variable.scope);
        object.live(Reference(scope.owner(variable.key).unwrap_or(scope), variable.clone())).into()
    }

    /// Copies the value of a `[ref]` to its variable.
    pub(super) fn write_back(&mut self, reference: &Value) -> Result<(), ErrorRecord> {
        let Some(Reference(scope, variable)) = handle_of(reference) else { return Ok(()) };
        self.set_in(&scope, &variable, Some(reference.member("Value"))).map(drop)
    }
}

fn not_assignable() -> ErrorRecord {
    invalid("InvalidLeftHandSide", "Only a variable or a property can be assigned a value.")
}

//! Properties, items and method calls.

use super::adapter::{adapter_property, member_named};
use crate::dotnet::{self, Call};
use crate::error::{Category, ErrorRecord};
use crate::eval::gaps::{is_optional, lacks};
use crate::eval::stream::{Stream, pipeline_value};
use crate::eval::{Machine, Stop, Task, invalid};
use crate::lex::Span;
use crate::parse::ast::{Accessor, Expr, ExprKind, StatementKind};
use crate::suggest::nearest;
use crate::value::{Distance, Member, Object, Value, same_name};

/// An entry point of [`crate::dotnet`].
type DotnetEntry = fn(&mut Call<'_>) -> Option<Result<Value, ErrorRecord>>;

/// The error for a property that a model lacks, whether it is read or set.
pub fn not_modelled(property: &str, what: &str) -> ErrorRecord {
    ErrorRecord::refusal(
        Category::ObjectNotFound,
        "PropertyNotModelled",
        format!("The lab does not model {property} of {what}."),
    )
}

fn is_count(name: &str) -> bool {
    same_name(name, "Count") || same_name(name, "Length")
}

/// Whether its `Count` is `$null` in 5.1.
fn has_no_count(object: &Object) -> bool {
    object.is_custom()
        || object.distance == Distance::Result
        || object.get("CimClass").or(object.get("__CLASS")).is_some()
}

/// Whether an item without a value for this property adds `$null` to `$list.Name`. It does if it has the property, and
/// a custom object always does (about_Member-Access_Enumeration).
fn gives_null(item: &Value, name: &str, has_property: bool) -> bool {
    match item {
        Value::Object(object) => has_property || object.borrow().is_custom(),
        Value::Map(map) => map.borrow().get(&name.into()).is_some(),
        _ => false,
    }
}

impl Machine {
    pub(crate) async fn postfix(&mut self, base: &Expr, steps: &[Accessor]) -> Result<Option<Value>, Stop> {
        let mut current = self.evaluate(base).await?;
        let mut steps = steps.iter();
        if let (Some(class), Some(this), [step, ..]) = (cast_in(base), &current, steps.as_slice())
            && let Some(result) = Box::pin(self.base_call(class, this, step)).await?
        {
            current = Some(result).filter(|result| !result.is_null());
            steps.next();
        }
        while let Some(step) = steps.next() {
            let was_nothing = current.is_none();
            let whole = current.unwrap_or_default();
            current = match step {
                Accessor::UnlessNull => {
                    if whole.is_null() {
                        steps.next();
                    }
                    Some(whole)
                }
                Accessor::Index(index) => {
                    let (span, index) = (index.span, self.value(index).await?);
                    if whole.is_partial_list() && check_bounds(&whole, &index).is_err() {
                        self.blank_item(&index, span);
                    }
                    if self.frame.scope.strict() >= 3 {
                        check_bounds(&whole, &index)?;
                    }
                    let found = member_named(&whole, &index)
                        .map_or_else(|| dotnet::item(&whole, &index, &mut self.meter), Ok)?;
                    if let (Value::Null, Some(name)) = (&found, index.as_str()) {
                        self.check_key(&whole, name, span);
                    }
                    Some(found)
                }
                Accessor::Member { name, is_static, args } => {
                    let found = self.member_step(&whole, name, *is_static, args.as_deref()).await?;
                    found.filter(|value| !(was_nothing && value.is_null()))
                }
            };
        }
        Ok(current)
    }

    /// `([Base]$this).Method()` calls the method that a derived class has replaced.
    async fn base_call(&mut self, class: &str, this: &Value, step: &Accessor) -> Result<Option<Value>, Stop> {
        let (Some(_), Accessor::Member { name, is_static: false, args: Some(args) }) =
            (self.class(class), step)
        else {
            return Ok(None);
        };
        let (name, args) = (self.value(name).await?.to_string(), self.values(args).await?);
        match self.class_method(class, Some(this), &name, &args).await? {
            None => self.method(this, &name, &args).await.map(Some),
            result => Ok(result),
        }
    }

    async fn member_step(
        &mut self,
        whole: &Value,
        name: &Expr,
        is_static: bool,
        args: Option<&[Expr]>,
    ) -> Result<Option<Value>, Stop> {
        let (key, span) = (self.value(name).await?, name.span);
        let name = key.to_string();
        let Some(args) = args else {
            return match whole {
                _ if is_static => Ok(Some(self.static_property(whole, &name, span)?)),
                Value::Map(_) if key.as_str().is_none() => {
                    Ok(Some(dotnet::item(whole, &key, &mut self.meter)?))
                }
                _ => {
                    self.refresh(whole);
                    self.property(whole, &name, Some(span)).await
                }
            };
        };
        let args = self.values(args).await?;
        self.check_arguments(whole, &name, &args, span);
        self.check_remote_method(whole, &name, span);
        let result = if is_static {
            self.static_method(whole, &name, &args)
        } else {
            self.method(whole, &name, &args)
        }
        .await?;
        Ok(Some(result).filter(|result| !result.is_null()))
    }

    /// `whole.name`. A collection that lacks the property answers with those of its items.
    pub(crate) fn property<'t>(
        &'t mut self,
        whole: &'t Value,
        name: &'t str,
        span: Option<Span>,
    ) -> Task<'t, Option<Value>> {
        Box::pin(async move {
            if let Some(found) = self.own_property(whole, name, span).await? {
                return Ok(Some(found));
            }
            if let Value::List(_) = whole {
                return self.properties_of_items(whole, name, span).await;
            }
            if self.frame.scope.strict() >= 2 && !(is_count(name) && matches!(whole, Value::Object(_))) {
                return Err(no_property(name).into());
            }
            if is_count(name)
                && matches!(whole, Value::Object(object) if has_no_count(&object.borrow()) || self.is_in_file() && object.borrow().is_of_cim())
            {
                self.warn_of_powershell_7_feature(
                    "Counting a single custom, remote or WMI object without @( )",
                );
            }
            Ok(Some(is_count(name).then(|| i64::from(!whole.is_null())).into()))
        })
    }

    async fn properties_of_items(
        &mut self,
        list: &Value,
        name: &str,
        span: Option<Span>,
    ) -> Result<Option<Value>, Stop> {
        let (mut values, mut rest) = (Vec::new(), vec![list.clone()]);
        while let Some(item) = rest.pop() {
            let before = values.len() + rest.len();
            self.refresh(&item);
            match item {
                Value::List(_) => rest.extend(item.into_items().into_iter().rev()),
                _ => match self.own_property(&item, name, span).await? {
                    Some(found) if !found.is_null() => values.extend(found.into_items()),
                    found => values.extend(gives_null(&item, name, found.is_some()).then_some(Value::Null)),
                },
            }
            self.meter.charge((values.len() + rest.len() - before) as u64)?;
        }
        if list.is_partial_list() && values.len() > 1 {
            return Ok(Some(Value::partial_list(values)));
        }
        Ok(pipeline_value(values))
    }

    async fn own_property(
        &mut self,
        whole: &Value,
        name: &str,
        span: Option<Span>,
    ) -> Result<Option<Value>, Stop> {
        if let Some(Value::Block(getter)) = script_property(whole, name) {
            let was_caught = std::mem::replace(&mut self.frame.is_caught, true);
            let result = self.invoke_member(&getter, Some(whole), &[]).await;
            self.frame.is_caught = was_caught;
            return self.blank_if_failed(result).map(Some);
        }
        self.check_remote_property(whole, name, span);
        if let Some(full) = self.full_type_name(whole).filter(|_| same_name(name, "FullName")) {
            return Ok(Some(full.into()));
        }
        if let Some(found) = dotnet::property(whole, name).or_else(|| adapter_property(whole, name)) {
            // The length of a text is counted again each time.
            self.meter.charge(whole.as_str().map_or(0, str::len) as u64 / 1_024)?;
            if ["PSObject", "PSBase", "PSTypeNames"].iter().any(|it| same_name(name, it)) {
                self.meter.charge(super::adapter::cost(whole))?;
            }
            // Keys and Values are copies.
            if let (Value::Map(_), Value::List(list)) = (whole, &found)
                && list.is_only()
            {
                self.meter.charge(list.borrow().items.len() as u64)?;
            }
            self.check_difference(whole, name, span);
            return Ok(Some(found));
        }
        let object = match self.expand_brief(whole.clone()) {
            Value::Object(object) if object.borrow().is_model => object,
            other if same_name(name, "Value") && self.is_remote_word(&other) => {
                return Ok(Some(other.to_string().into()));
            }
            other if same_name(name, "PSComputerName") && !matches!(other, Value::List(_)) => {
                return Ok(self.computer_name_of(&other, span));
            }
            other => {
                let computed = self.dotnet(dotnet::computed_property, &other, name, &[])?;
                let found = computed
                    .or_else(|| dotnet::property(&other, name))
                    .or_else(|| self.unlisted_property(&other, name, span));
                if found.is_none() && self.lacks_member(&other, name) {
                    self.blank_property(&other.type_name(), name, span);
                }
                return Ok(found);
            }
        };
        let found = object.borrow().get(name).cloned();
        let found = found.or_else(|| self.state.host.objects().further_property(&object.borrow(), name));
        if found.is_some() {
            self.check_difference(&Value::Object(object), name, span);
            return Ok(found);
        }
        let error = self.not_modelled_error(&object.borrow(), name);
        if let Some(error) = error {
            self.report(ErrorRecord { span, ..error }, self.preference(Stream::Error)).await?;
        }
        Ok(found)
    }

    /// A property that `Select-Object *` would have copied on Windows.
    fn unlisted_property(&mut self, copy: &Value, name: &str, span: Option<Span>) -> Option<Value> {
        let Value::Object(copy) = copy else { return None };
        let Some(Value::Object(original)) = copy.borrow().original.clone() else { return None };
        let original = original.borrow();
        let was_left_out = original.find(name).is_some_and(|it| same_name(&it.name, name))
            && !original.hidden.iter().any(|it| same_name(it, name));
        if was_left_out || original.is_absent(name) || is_optional(name) {
            return None;
        }
        let found = original
            .get(name)
            .cloned()
            .or_else(|| self.state.host.objects().further_property(&original, name));
        if found.is_none() {
            self.blank_property(original.type_name(), name, span);
        }
        found
    }

    /// Reports a property that is not modelled, once per statement. A blank would mislead where Windows has a
    /// value.
    fn not_modelled_error(&mut self, object: &Object, name: &str) -> Option<ErrorRecord> {
        if object.is_absent(name)
            || is_optional(name)
            || !self.transcript.mark_reported(format!("{}.{}", object.type_name(), name.to_lowercase()))
        {
            return None;
        }
        let what = object.view.map_or(object.type_name(), |view| view.what);
        let near = nearest(name, object.properties().iter().map(|property| &*property.name));
        // An error would take the script another way than on Windows.
        if self.state.host.objects().is_unreal(object, name) {
            let hint = near.map(|near| format!(" Did you mean {near}?")).unwrap_or_default();
            self.tree().warn_once(format!("On Windows too, {what} has no property {name}.{hint}"));
            return None;
        }
        let error = not_modelled(name, what);
        Some(match (object.view.and_then(|view| view.gap(name)), near) {
            (Some(why), _) => error.hint(why),
            (None, Some(near)) => error.hint(format!("Did you mean {near}?")),
            (None, None) => error.hint("Get-Member lists the available members."),
        })
    }

    /// Lets the host bring its object up to date. A cmdlet sees an object as it came down the pipeline.
    pub(crate) fn refresh(&self, value: &Value) {
        if let Value::Object(object) = value
            && object.borrow().revision().is_some()
        {
            self.state.host.objects().refresh(&mut object.borrow_mut());
        }
    }

    /// Expands a name-only object to the full object.
    pub(crate) fn expand_brief(&self, value: Value) -> Value {
        let whole = match &value {
            Value::Object(object) if object.borrow().is_brief => {
                self.state.host.objects().open(&object.borrow())
            }
            _ => None,
        };
        whole.unwrap_or(value)
    }

    /// A copy of an object in which script and alias properties are plain values.
    pub(crate) async fn settled(&mut self, value: Value) -> Result<Value, Stop> {
        let Value::Object(object) = &value else { return Ok(value) };
        let mut copy = object.borrow().clone();
        for property in copy.properties.iter_mut().filter(|property| property.kind != Member::Note) {
            property.value = self.property(&value, &property.name, None).await?.unwrap_or_default();
            property.kind = Member::Note;
        }
        Ok(copy.into())
    }

    fn dotnet(
        &mut self,
        entry: DotnetEntry,
        this: &Value,
        name: &str,
        args: &[Value],
    ) -> Result<Option<Value>, ErrorRecord> {
        let (now, random) = (self.state.host.now(), &mut self.state.session.random);
        let result =
            entry(&mut Call { name, this, args, meter: &mut self.meter, now, random }).transpose()?;
        args.iter().try_for_each(|arg| self.write_back(arg))?;
        Ok(result)
    }

    /// `whole.name(args)`. A collection that lacks the method calls it on its items.
    pub(crate) fn method<'t>(
        &'t mut self,
        whole: &'t Value,
        name: &'t str,
        args: &'t [Value],
    ) -> Task<'t, Value> {
        Box::pin(async move {
            if let Some(result) = self.own_method(whole, name, args).await? {
                return Ok(result);
            }
            if !matches!(whole, Value::List(_)) || self.lacks_member(whole, name) {
                return Err(self.no_method(whole, name, false).into());
            }
            let mut results = Vec::new();
            for item in whole.clone().into_items() {
                self.meter.charge(1)?;
                let result = self.own_method(&item, name, args).await?;
                results.extend(result.ok_or_else(|| self.no_method(&item, name, false))?.into_items());
            }
            Ok(Value::from_output(results))
        })
    }

    pub(crate) async fn own_method(
        &mut self,
        whole: &Value,
        name: &str,
        args: &[Value],
    ) -> Result<Option<Value>, Stop> {
        if let Some(result) = self.script_method(whole, name, args).await? {
            return Ok(Some(result));
        }
        if let Some(text) = self.text_for_method(whole, name) {
            return Ok(self.dotnet(dotnet::call, &text, name, args)?);
        }
        if let Some(full) = self.full_type_name(whole).filter(|_| same_name(name, "ToString")) {
            return Ok(Some(full.into()));
        }
        if let Some(result) = self.host_method(whole, name, args) {
            return Ok(Some(result?));
        }
        if let Some(script) = self.host_script(whole, name, args) {
            return Box::pin(self.run_as_method(&script, whole, args)).await.map(Some);
        }
        match self.intrinsic(whole, name, args).await? {
            None if !whole.is_null() => Ok(self.dotnet(dotnet::call, whole, name, args)?),
            result => Ok(result),
        }
    }

    /// The name with its namespace, if the value is a type of the host.
    pub(crate) fn full_type_name(&self, value: &Value) -> Option<String> {
        let Value::Type(of) = value else { return None };
        self.state.host.catalog().full_type_name(&of.name()).filter(|_| self.class(&of.name()).is_none())
    }

    fn host_script(&self, this: &Value, name: &str, args: &[Value]) -> Option<String> {
        let Value::Object(object) = this else { return None };
        self.state.host.objects().method_script(&object.borrow(), name, args)
    }

    fn host_method(
        &mut self,
        this: &Value,
        name: &str,
        args: &[Value],
    ) -> Option<Result<Value, ErrorRecord>> {
        if !matches!(this, Value::Object(object) if object.borrow().is_model) {
            return None;
        }
        let (now, random) = (self.state.host.now(), &mut self.state.session.random);
        self.state.host.objects().call_method(&mut Call {
            name,
            this,
            args,
            meter: &mut self.meter,
            now,
            random,
        })
    }

    fn static_property(&mut self, of: &Value, name: &str, span: Span) -> Result<Value, ErrorRecord> {
        let found = match self.statics(of, name) {
            Some(statics) => return Ok(statics.member(name)),
            None if let Some(known) = self.system_property(of, name, span) => return Ok(known),
            None => self.dotnet(dotnet::static_property, of, name, &[])?,
        };
        if found.is_none() && self.lacks_static(of, name) {
            self.blank_property(&crate::value::short_text(of), name, Some(span));
        }
        match found {
            None if self.frame.scope.strict() >= 2 => Err(no_property(name)),
            found => Ok(found.unwrap_or_default()),
        }
    }

    /// The error for a missing method, which is a gap if Windows may have it.
    fn no_method(&self, whole: &Value, name: &str, is_static: bool) -> ErrorRecord {
        let error = no_method(whole, name);
        let of = match is_static {
            true if self.lacks_static(whole, name) => crate::value::short_text(whole),
            false if self.lacks_member(whole, name) => whole.type_name().into_owned(),
            _ => return error,
        };
        error.lacking(lacks(&of, &[name, "()"].concat()))
    }

    /// `[of]::name(args)`.
    pub(crate) fn static_method<'t>(
        &'t mut self,
        of: &'t Value,
        name: &'t str,
        args: &'t [Value],
    ) -> Task<'t, Value> {
        Box::pin(async move {
            if let Value::Type(class) = of
                && let Some(result) = self.static_intrinsic(class, name, args).await?
            {
                return Ok(result);
            }
            let result = self
                .dotnet(dotnet::call_static, of, name, args)?
                .ok_or_else(|| self.no_method(of, name, true))?;
            self.note_missing_number(args.iter().any(Value::is_null), &result);
            Ok(result)
        })
    }
}

pub(crate) fn script_property(whole: &Value, name: &str) -> Option<Value> {
    let Value::Object(object) = whole else { return None };
    object
        .borrow()
        .find(name)
        .filter(|property| property.kind == Member::Script)
        .map(|property| property.value.clone())
}

fn no_method(whole: &Value, name: &str) -> ErrorRecord {
    let of = match whole {
        Value::Null => {
            return invalid("InvokeMethodOnNull", "You cannot call a method on a null-valued expression.");
        }
        Value::Type(of) => of.name(),
        other => other.type_name().into_owned(),
    };
    let error = invalid(
        "MethodNotFound",
        format!("Method invocation failed because [{of}] does not contain a method named '{name}'."),
    );
    match nearest(name, dotnet::methods(whole).into_iter()) {
        Some(near) => error.hint(format!("Did you mean {near}?")),
        None => error.hint("The console has only the common .NET methods. Get-Member lists them."),
    }
}

/// The type in `([type]$this)`.
fn cast_in(expression: &Expr) -> Option<&str> {
    let ExprKind::Paren(inner) = &expression.kind else { return None };
    let StatementKind::Expr(Expr { kind: ExprKind::Cast(of, operand), .. }) = &inner.kind else {
        return None;
    };
    matches!(&operand.kind, ExprKind::Variable(it) if same_name(&it.name, "this")).then_some(of)
}

fn check_bounds(whole: &Value, index: &Value) -> Result<(), ErrorRecord> {
    let (Value::List(list), Value::Int(at)) = (whole, index) else { return Ok(()) };
    let count = list.borrow().items.len() as i64;
    if (-count..count).contains(at) {
        return Ok(());
    }
    Err(invalid("IndexOutOfRange", "Index was outside the bounds of the array.")
        .exception("System.IndexOutOfRangeException"))
}

/// What strict mode makes of a missing property.
fn no_property(name: &str) -> ErrorRecord {
    let message =
        format!("The property '{name}' cannot be found on this object. Verify that the property exists.");
    invalid("PropertyNotFoundStrict", message)
        .exception("System.Management.Automation.PropertyNotFoundException")
}

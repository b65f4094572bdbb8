//! Classes and enumerations that scripts declare.

use std::rc::Rc;

use crate::dotnet::Type;
use crate::error::ErrorRecord;
use crate::eval::{Code, Machine, Stop, Task, invalid};
use crate::parse::ast::{Class, ClassMethod, Expr, Key, Parameter, TypeName};
use crate::value::number::to_int;
use crate::value::{Object, Value, same_name};

/// The maximum depth of inheritance.
const MAX_BASES: usize = 16;

pub(crate) struct DeclaredClass {
    class: Rc<Class>,
    /// An object with its static properties.
    statics: Value,
}

impl Machine {
    pub(crate) async fn declare_enum(
        &mut self,
        name: &str,
        is_flags: bool,
        words: &[(Rc<str>, Option<Expr>)],
    ) -> Result<(), Stop> {
        let (mut numbered, mut next) = (Vec::new(), 0);
        for (word, number) in words {
            if let Some(number) = number {
                let number = to_int(&self.value(number).await?);
                next = number.ok_or_else(|| {
                    invalid("CannotConvertValue", "Cannot convert the value to type \"int\".")
                })?;
            }
            if numbered.iter().any(|(known, _): &(Rc<str>, i64)| same_name(known, word)) {
                return Err(invalid(
                    "MemberAlreadyDefined",
                    format!("The member '{word}' is already defined."),
                )
                .into());
            }
            self.meter.charge(numbered.len() as u64 / 16)?;
            numbered.push((word.clone(), next));
            next = next.saturating_add(1);
        }
        self.state.session.types.insert(Key::of(name), Type::enumeration(name, numbered, is_flags));
        Ok(())
    }

    pub(crate) async fn declare_class(&mut self, class: &Rc<Class>) -> Result<(), Stop> {
        let (key, statics) = (Key::of(&class.name), Value::from(Object::custom()));
        self.state.session.types.insert(key, Type::of_objects(&class.name));
        self.state
            .session
            .classes
            .insert(key, Rc::new(DeclaredClass { class: class.clone(), statics: statics.clone() }));
        self.add_properties(&statics, &class.statics).await?;
        self.class_method(&class.name, None, &class.name, &[]).await.map(drop)
    }

    /// Applies the validation attributes of a class's property.
    pub(crate) async fn check_property(
        &mut self,
        whole: &Value,
        name: &str,
        value: &Value,
    ) -> Result<(), Stop> {
        let lineage = self.lineage(&whole.type_name());
        let mut properties = lineage.iter().flat_map(|defined| &defined.class.properties);
        let Some(property) = properties.find(|it| same_name(&it.variable.name, name)) else { return Ok(()) };
        for attribute in &property.attributes {
            if let Some(why) = self.validation_failure(attribute, value).await? {
                let error =
                    invalid("ExceptionWhenSetting", format!("Exception setting \"{name}\": \"{why}\""));
                return Err(error
                    .exception("System.Management.Automation.SetValueInvocationException")
                    .into());
            }
        }
        Ok(())
    }

    /// A value or its items, as text where a script has given them a `ToString`.
    pub(crate) async fn with_custom_to_string(&mut self, value: Value) -> Result<Value, Stop> {
        self.check_formatted(&value);
        let is_object = |item: &Value| matches!(item, Value::Object(_));
        if !matches!(&value, Value::List(list) if list.borrow().items.iter().any(is_object)) {
            return Ok(self.script_method(&value, "ToString", &[]).await?.unwrap_or(value));
        }
        let mut items = value.into_items();
        self.meter.charge(items.len() as u64)?;
        for item in &mut items {
            if let Some(text) = self.script_method(item, "ToString", &[]).await? {
                *item = text;
            }
        }
        Ok(Value::list(items))
    }

    async fn add_properties(&mut self, this: &Value, properties: &[Parameter]) -> Result<(), Stop> {
        let Value::Object(object) = this else { return Ok(()) };
        for property in properties {
            self.meter.charge(4)?;
            let default = self.default_of(property).await?;
            // Unlike a parameter, a text property starts as null.
            let value = Some(default).filter(|value| property.default.is_some() || value.as_str().is_none());
            object.borrow_mut().set(property.variable.name.to_string().into(), value.into());
        }
        Ok(())
    }

    pub(crate) fn class(&self, name: &str) -> Option<Rc<DeclaredClass>> {
        self.state.session.classes.get(&Key::of(name)).cloned()
    }

    /// A class and those that it derives from.
    fn lineage(&self, name: &str) -> Vec<Rc<DeclaredClass>> {
        std::iter::successors(self.class(name), |defined| self.class(defined.class.base.as_ref()?))
            .take(MAX_BASES)
            .collect()
    }

    pub(crate) fn has_class_method(&self, value: &Value, name: &str) -> bool {
        let has_it =
            |defined: &Rc<DeclaredClass>| defined.class.methods.iter().any(|it| same_name(&it.name, name));
        !self.state.session.classes.is_empty() && self.lineage(&value.type_name()).iter().any(has_it)
    }

    /// Whether a cast can pass this value to a constructor. Unlike a call, it only widens whole numbers.
    pub(crate) fn has_constructor_for(&mut self, of: &Type, value: &Value) -> bool {
        let Some(defined) = self.class(&of.name()) else { return false };
        let mut all = defined.class.methods.iter().filter(|it| same_name(&it.name, &defined.class.name));
        all.any(|constructor| match &constructor.body.params[..] {
            [Parameter { of: Some(of), .. }] => self.state.find_type(of).is_ok_and(|of| {
                let is_widened = value.whole().is_some() && of.blank().is_number();
                of.holds(value) || is_widened
            }),
            params => params.len() == 1,
        })
    }

    /// The object that holds a static property of a script's class.
    pub(crate) fn statics(&self, of: &Value, name: &str) -> Option<Value> {
        let class = if let Value::Type(of) = of { of.name() } else { of.type_name().into_owned() };
        let has = |defined: &Rc<DeclaredClass>| {
            defined.class.statics.iter().any(|property| same_name(&property.variable.name, name))
        };
        self.lineage(&class).into_iter().find(has).map(|defined| defined.statics.clone())
    }

    pub(crate) fn property_type(&self, whole: &Value, name: &str) -> Option<TypeName> {
        let lineage = self.lineage(&whole.type_name());
        lineage
            .iter()
            .flat_map(|defined| &defined.class.properties)
            .find(|property| same_name(&property.variable.name, name))?
            .of
            .clone()
    }

    /// `[of]::new(args)` for a script's class.
    pub(crate) fn construct<'t>(&'t mut self, of: &'t Type, args: &'t [Value]) -> Task<'t, Value> {
        Box::pin(async move {
            let lineage = self.lineage(&of.name());
            let mut object = Object::new(of.name()).shown_as(of.name());
            for base in lineage.iter().filter_map(|defined| defined.class.base.as_ref()) {
                object.bases.push(self.state.find_type(base)?.name().into());
            }
            object.hidden = lineage.iter().flat_map(|defined| defined.class.hidden.clone()).collect();
            let this = Value::from(object);
            for defined in &lineage {
                self.add_properties(&this, &defined.class.properties).await?;
            }
            for (constructor, args) in
                self.constructors(&this, &lineage, args.to_vec()).await?.into_iter().rev()
            {
                self.run_method(constructor, Some(&this), &args).await?;
            }
            Ok(this)
        })
    }

    /// The constructor of each class in the inheritance chain, with its arguments.
    async fn constructors<'l>(
        &mut self,
        this: &Value,
        lineage: &'l [Rc<DeclaredClass>],
        mut args: Vec<Value>,
    ) -> Result<Vec<(&'l ClassMethod, Vec<Value>)>, Stop> {
        let mut found = Vec::new();
        for DeclaredClass { class, .. } in lineage.iter().map(Rc::as_ref) {
            let all: Vec<_> = class
                .methods
                .iter()
                .filter(|method| !method.is_static && same_name(&method.name, &class.name))
                .collect();
            if all.is_empty() && args.is_empty() {
                continue;
            }
            let constructor = self.overload(all, "new", &args)?;
            let inner = self.frame.scope.child(false);
            constructor
                .body
                .params
                .iter()
                .zip(&args)
                .for_each(|(param, arg)| inner.define(&param.variable.name, arg.clone()));
            let outer = std::mem::replace(&mut self.frame.scope, inner);
            let for_base = self.values(&constructor.base).await;
            self.frame.scope = outer;
            found.push((constructor, std::mem::replace(&mut args, for_base?)));
        }
        // The remaining arguments go to the .NET base class, which in scripts is an exception.
        if let (Value::Object(object), Some(message)) = (this, args.first()) {
            object.borrow_mut().set("Message".into(), message.clone());
            object.borrow_mut().set("InnerException".into(), args.get(1).cloned().into());
        }
        Ok(found)
    }

    /// Of the methods that take this many arguments, the first one that needs the fewest conversions.
    fn overload<'m>(
        &mut self,
        all: Vec<&'m ClassMethod>,
        name: &str,
        args: &[Value],
    ) -> Result<&'m ClassMethod, ErrorRecord> {
        let mut fits = |param: &Parameter, arg| {
            param.of.as_ref().is_none_or(|of| self.state.find_type(of).is_ok_and(|of| of.holds(arg)))
        };
        let fitting = all.into_iter().filter(|method| method.body.params.len() == args.len());
        let best = fitting.min_by_key(|method| {
            method.body.params.iter().zip(args).filter(|(param, arg)| !fits(param, arg)).count()
        });
        best.ok_or_else(|| {
            invalid(
                "MethodCountCouldNotFindBest",
                format!("Cannot find an overload for \"{name}\" and the argument count: \"{}\".", args.len()),
            )
        })
    }

    /// Calls a method that Add-Member or a class has given to an object.
    pub(crate) async fn script_method(
        &mut self,
        whole: &Value,
        name: &str,
        args: &[Value],
    ) -> Result<Option<Value>, Stop> {
        let Value::Object(object) = whole else { return Ok(None) };
        let added = object.borrow().methods.iter().find(|(known, _)| same_name(known, name)).cloned();
        match added {
            Some((_, Value::Block(code))) => {
                Ok(Some(Value::from_output(self.invoke_member(&code, Some(whole), args).await?)))
            }
            _ => self.class_method(&whole.type_name(), Some(whole), name, args).await,
        }
    }

    /// Runs a method, a getter or a setter.
    pub(super) async fn invoke_member(
        &mut self,
        code: &Code,
        this: Option<&Value>,
        args: &[Value],
    ) -> Result<Vec<Value>, Stop> {
        self.invoke(code, args, this.map(|this| ("this", this.clone()))).await
    }

    /// Without `this`, a static method.
    pub(super) async fn class_method(
        &mut self,
        class: &str,
        this: Option<&Value>,
        name: &str,
        args: &[Value],
    ) -> Result<Option<Value>, Stop> {
        let lineage = self.lineage(class);
        let methods = lineage.iter().flat_map(|defined| &defined.class.methods);
        let all: Vec<_> = methods
            .filter(|method| method.is_static == this.is_none() && same_name(&method.name, name))
            .collect();
        if all.is_empty() {
            return Ok(None);
        }
        let method = self.overload(all, name, args)?;
        self.run_method(method, this, args).await.map(Some)
    }

    /// A method outputs only its `return` value, and any error ends it.
    async fn run_method(
        &mut self,
        method: &ClassMethod,
        this: Option<&Value>,
        args: &[Value],
    ) -> Result<Value, Stop> {
        let was_caught = std::mem::replace(&mut self.frame.is_caught, true);
        let code = Rc::new(Code { block: method.body.clone(), closure: None, is_method: true });
        let result = self.invoke_member(&code, this, args).await;
        self.frame.is_caught = was_caught;
        let value = Value::from_output(result?);
        match method.returns.as_ref().filter(|of| !same_name(of, "void")) {
            Some(of) => Ok(self.state.find_type(of)?.cast(&value, &mut self.meter)?),
            None => Ok(Value::Null),
        }
    }
}

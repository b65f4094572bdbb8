//! Scopes. Code reads the variables of its callers, and writes its own.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::Code;
use super::variable_table::Table;
use crate::dotnet::Type;
use crate::parse::ast::{Attribute, Key, Prefix};
use crate::value::{Shared, Value};

#[derive(Clone, Default)]
pub(crate) struct Slot {
    pub(crate) name: Rc<str>,
    /// `None` after a pipeline that yielded nothing. Unlike `$null`, that sends nothing down the next pipeline.
    pub(crate) value: Option<Value>,
    pub(crate) of: Option<Type>,
    pub(crate) checks: Vec<Rc<Attribute>>,
    pub(crate) is_constant: bool,
    /// Whether the variable is protected unless `-Force` is used. Without `is_constant`, only Windows protects it.
    pub(crate) is_read_only: bool,
    /// Code that is called from its scope does not see it.
    pub(crate) is_private: bool,
}

impl Slot {
    pub(crate) fn new(name: &str, value: Value) -> Slot {
        Slot { name: name.into(), value: Some(value), ..Slot::default() }
    }
}

#[derive(Clone, Default)]
pub(crate) struct Locals {
    variables: Table,
    functions: Table,
    parent: Option<Scope>,
    /// The script module whose top scope this is.
    module: Option<Value>,
    is_script: bool,
    is_global: bool,
    /// The version of Set-StrictMode; 0 is off.
    strict: u8,
}

#[derive(Clone, Debug)]
pub(crate) struct Scope(Shared<Locals>);

impl Scope {
    pub(crate) fn global() -> Scope {
        Scope(Shared::new(Locals { is_script: true, is_global: true, ..Locals::default() }))
    }

    pub(crate) fn child(&self, is_script: bool) -> Scope {
        Scope(Shared::new(Locals {
            parent: Some(self.clone()),
            is_script,
            strict: self.strict(),
            ..Locals::default()
        }))
    }

    /// The scope of a remote block, where `$global:`, `$script:` and strict mode end.
    pub(crate) fn remote_child(&self) -> Scope {
        let child = self.child(true);
        child.0.borrow_mut().is_global = true;
        child.set_strict(0);
        child
    }

    /// A copy of the local variables, which the closure reaches as `$script:`.
    pub(super) fn closure(&self) -> Scope {
        Scope(Shared::new(Locals {
            parent: Some(self.named(Some(Prefix::Global))),
            is_script: true,
            is_global: false,
            ..self.locals()
        }))
    }

    pub(crate) fn locals(&self) -> Locals {
        self.0.borrow().clone()
    }

    pub(crate) fn restore(&self, locals: Locals) {
        *self.0.borrow_mut() = locals;
    }

    /// Takes copies of another scope's own variables and functions in place of its own, and returns their number.
    pub(crate) fn adopt(&self, other: &Scope) -> usize {
        let Locals { variables, functions, .. } = other.locals();
        let count = variables.values().count() + functions.values().count();
        let mut own = self.0.borrow_mut();
        (own.variables, own.functions) = (variables, functions);
        count
    }

    /// Defines its own functions in another scope. They still see the variables of this one, as those of a module do.
    pub(crate) fn export_functions(&self, to: &Scope) {
        for slot in self.locals().functions.values() {
            if let Some(Value::Block(code)) = &slot.value {
                let code = Code { block: code.block.clone(), closure: Some(self.clone()), is_method: false };
                to.define_function(&slot.name, Value::Block(Rc::new(code)));
            }
        }
    }

    pub(crate) fn set_module(&self, module: Value) {
        self.0.borrow_mut().module = Some(module);
    }

    /// The running module that was loaded from a file.
    pub(crate) fn module_at(&self, file: &str) -> Option<Value> {
        let mut modules = self.outwards().filter_map(|scope| scope.0.borrow().module.clone());
        modules.find(|module| module.member("Path").as_str() == Some(file))
    }

    pub(super) fn strict(&self) -> u8 {
        self.0.borrow().strict
    }

    pub(crate) fn set_strict(&self, version: u8) {
        self.0.borrow_mut().strict = version;
    }

    /// This scope and those of its callers.
    pub(crate) fn outwards(&self) -> impl Iterator<Item = Scope> + use<> {
        std::iter::successors(Some(self.clone()), |scope| scope.0.borrow().parent.clone())
    }

    /// The scope that a prefix names.
    pub(crate) fn named(&self, prefix: Option<Prefix>) -> Scope {
        let found = match prefix {
            Some(Prefix::Global) => self.outwards().find(|scope| scope.0.borrow().is_global),
            Some(Prefix::Script) => self.outwards().find(|scope| scope.0.borrow().is_script),
            _ => None,
        };
        found.unwrap_or_else(|| self.clone())
    }

    pub(super) fn is_top_level(&self) -> bool {
        self.0.borrow().is_script || self.0.borrow().is_global
    }

    /// Works on a variable of this very scope.
    pub(crate) fn local<T>(&self, key: Key, work: impl FnOnce(&mut Slot) -> T) -> Option<T> {
        self.0.borrow_mut().variables.get_mut(key).map(work)
    }

    /// The nearest scope that has a variable.
    pub(crate) fn owner(&self, key: Key) -> Option<Scope> {
        self.outwards().find(|scope| scope.0.borrow().variables.get(key).is_some())
    }

    /// Whether the nearest variable of this name belongs to a caller of `border`.
    pub(super) fn has_variable_beyond(&self, border: &Scope, key: Key) -> bool {
        self.is_beyond(border, key, |locals| &locals.variables)
    }

    /// The same for a function.
    pub(super) fn has_function_beyond(&self, border: &Scope, key: Key) -> bool {
        self.is_beyond(border, key, |locals| &locals.functions)
    }

    fn is_beyond(&self, border: &Scope, key: Key, table: fn(&Locals) -> &Table) -> bool {
        let mut without = self.outwards().take_while(|scope| table(&scope.0.borrow()).get(key).is_none());
        without.any(|scope| scope.0.is(&border.0))
    }

    /// What the nearest variable of this name holds, if there is one.
    pub(super) fn read(&self, key: Key) -> Option<Option<Value>> {
        let locals = self.0.borrow();
        match locals.variables.get(key) {
            Some(slot) => Some(slot.value.clone()),
            None => locals.parent.as_ref()?.inherited(key),
        }
    }

    fn inherited(&self, key: Key) -> Option<Option<Value>> {
        let locals = self.0.borrow();
        match locals.variables.get(key) {
            Some(slot) if !slot.is_private => Some(slot.value.clone()),
            _ => locals.parent.as_ref()?.inherited(key),
        }
    }

    pub(crate) fn value(&self, name: &str) -> Value {
        self.read(Key::of(name)).flatten().unwrap_or_default()
    }

    /// Makes a variable, and returns the one that it replaces.
    pub(crate) fn put(&self, slot: Slot) -> Option<Slot> {
        self.0.borrow_mut().variables.insert(Key::of(&slot.name), slot)
    }

    pub(crate) fn define(&self, name: &str, value: Value) {
        self.put(Slot::new(name, value));
    }

    pub(crate) fn set_exit_code(&self, code: Value) {
        self.named(Some(Prefix::Global)).define("LASTEXITCODE", code);
    }

    pub(crate) fn remove(&self, name: &str) {
        self.0.borrow_mut().variables.remove(Key::of(name));
    }

    /// Gives a variable another value until the returned guard is dropped, even if the script is cancelled.
    pub(crate) fn shadow(&self, name: &'static str, value: Value) -> Shadow {
        Shadow { scope: self.clone(), name, hidden: self.put(Slot::new(name, value)) }
    }

    /// Code sees the file that it was written in, whoever calls it (about_Automatic_Variables).
    pub(super) fn enter_file(&self, source: &crate::parse::ast::Source) -> Option<Box<[Shadow; 2]>> {
        let path = source.file.get().or(source.main_file.get())?.as_str();
        let places = [("PSScriptRoot", crate::files::path::split(path).0), ("PSCommandPath", path)];
        let is_other = self.value("PSCommandPath").as_str() != Some(path);
        is_other.then(|| Box::new(places.map(|(name, value)| self.shadow(name, value.into()))))
    }

    pub(crate) fn function(&self, name: &str) -> Option<Rc<Code>> {
        let key = Key::of(name);
        match self.outwards().find_map(|scope| scope.0.borrow().functions.get(key)?.value.clone())? {
            Value::Block(code) => Some(code),
            _ => None,
        }
    }

    pub(crate) fn remove_function(&self, name: &str) {
        self.outwards().find_map(|scope| scope.0.borrow_mut().functions.remove(Key::of(name)));
    }

    pub(super) fn define_function(&self, name: &str, code: Value) {
        self.0.borrow_mut().functions.insert(Key::of(name), Slot::new(name, code));
    }

    /// The variables that can be seen from here, by name.
    pub(crate) fn variables(&self) -> Vec<Slot> {
        self.visible(|locals| &locals.variables)
    }

    /// The functions that can be seen from here, by name.
    pub(crate) fn functions(&self) -> Vec<Slot> {
        self.visible(|locals| &locals.functions)
    }

    fn visible(&self, table: fn(&Locals) -> &Table) -> Vec<Slot> {
        let mut seen = BTreeMap::new();
        for scope in self.outwards() {
            for slot in table(&scope.0.borrow()).values() {
                seen.entry(slot.name.to_lowercase()).or_insert_with(|| slot.clone());
            }
        }
        seen.into_values().collect()
    }
}

/// Restores a variable when it is dropped.
#[must_use]
pub struct Shadow {
    scope: Scope,
    name: &'static str,
    hidden: Option<Slot>,
}

impl Drop for Shadow {
    fn drop(&mut self) {
        match self.hidden.take() {
            Some(slot) => drop(self.scope.put(slot)),
            None => self.scope.remove(self.name),
        }
    }
}

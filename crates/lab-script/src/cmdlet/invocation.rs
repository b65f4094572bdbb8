//! One run of a cmdlet.
#![allow(unused)]
use crate::error::ErrorRecord;
use crate::eval::{Code, Stop};
use crate::files::Files;
use crate::meter::Meter;
use crate::value::DateTime;
use crate::value::Value;
use std::rc::Rc;

/// Which run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /** Before. */
    Begin,
    /** One object, or none at the head of a pipeline. */
    Process,
    /** After. */
    End,
}

/// One run.
pub struct Invocation<'i>(&'i mut ());

impl Invocation<'_> {
    /// The value of a parameter, if given.
    pub fn value(&self, name: &str) -> Option<&Value> {
        todo!()
    }
    /// Its text, if given.
    pub fn text(&self, name: &str) -> Option<&str> {
        todo!()
    }
    /// Its text, or empty.
    pub fn word(&self, name: &str) -> String {
        todo!()
    }
    /// Its whole number, if given.
    pub fn int(&self, name: &str) -> Option<i64> {
        todo!()
    }
    /// Whether a switch is on.
    pub fn flag(&self, name: &str) -> bool {
        todo!()
    }
    /// Its items.
    pub fn items(&self, name: &str) -> Vec<Value> {
        todo!()
    }
    /// Its items as text.
    pub fn texts(&self, name: &str) -> Vec<String> {
        todo!()
    }
    /// Its block.
    pub fn block(&self, name: &str) -> Option<Rc<Code>> {
        todo!()
    }
    /// What came down the pipeline (may hold nulls); at the head of a pipeline, the value of -InputObject as one item.
    pub fn take_input(&mut self) -> Vec<Value> {
        todo!()
    }
    /// For `Input::Stream`.
    pub fn phase(&self) -> Phase {
        todo!()
    }
    /// What the cmdlet keeps between its runs in one pipeline.
    pub fn memory<T: Default + 'static>(&mut self) -> &mut T {
        todo!()
    }
    /// Stops the commands before this one (`Select-Object -First`).
    pub fn enough(&mut self) {
        todo!()
    }
    /// Yields one value, not unrolled; it goes on when this run ends.
    pub fn emit(&mut self, value: impl Into<Value>) {
        todo!()
    }
    /// Of the console.
    pub fn width(&self) -> usize {
        todo!()
    }
    /// Limits.
    pub fn meter(&mut self) -> &mut Meter {
        todo!()
    }
    /// Charges steps.
    pub fn charge(&mut self, steps: usize) -> Result<(), ErrorRecord> {
        todo!()
    }
    /// Charges for turning values into text.
    pub fn charge_shown(&mut self, values: &[Value]) -> Result<(), ErrorRecord> {
        todo!()
    }
    /// Drive C:.
    pub fn files(&mut self) -> &mut Files {
        todo!()
    }
    /// The entries of a folder that belongs to the host (C:\ClusterStorage); `None` for other paths.
    pub fn mounted(&mut self, path: &str) -> Option<Result<Vec<Value>, ErrorRecord>> {
        todo!()
    }
    /// The clock.
    pub fn now(&self) -> DateTime {
        todo!()
    }
    /// State for `dotnet::next_random`.
    pub fn random(&mut self) -> &mut u64 {
        todo!()
    }
    /// Reads a variable.
    pub fn variable(&self, name: &str) -> Value {
        todo!()
    }
    /// Sets one in the caller's scope.
    pub fn set_variable(&mut self, name: &str, value: Value) -> Result<(), ErrorRecord> {
        todo!()
    }
    /// Writes a line for people.
    pub fn host(&mut self, text: impl Into<String>) {
        todo!()
    }
    /// Sends a value straight to the console (Out-Host).
    pub fn show(&mut self, value: Value) {
        todo!()
    }
    /// Writes a warning.
    pub fn warn(&mut self, text: impl Into<String>) {
        todo!()
    }
    /// Reports an error and goes on.
    pub fn write_error(&mut self, error: ErrorRecord) {
        todo!()
    }
    /// -WhatIf; for `changes: true`.
    pub fn should_process(&mut self, target: &str) -> bool {
        todo!()
    }
    /// Runs a block with `$_` set.
    pub async fn call(&mut self, block: &Rc<Code>, item: Value) -> Result<Vec<Value>, Stop> {
        todo!()
    }
    /// `$item.name` as a script gets it; reports what a model lacks.
    pub async fn member(&mut self, item: &Value, name: &str) -> Result<Value, Stop> {
        todo!()
    }
    /// A copy of an object in which script and alias properties are plain values.
    pub async fn settled(&mut self, item: Value) -> Result<Value, Stop> {
        todo!()
    }
}

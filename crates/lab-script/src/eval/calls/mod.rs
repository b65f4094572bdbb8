//! Calls of commands, functions and scripts, and the pipelines between them.

mod attributes;
pub(crate) mod call_stack;
mod command;
mod confirm;
pub(super) mod function;
pub(super) mod parameters;
pub(crate) mod pipeline;
mod validate;

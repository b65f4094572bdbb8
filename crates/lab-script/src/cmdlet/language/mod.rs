//! Cmdlets that reach into the interpreter: blocks, variables, streams, help.

mod add_type;
mod blocks;
mod commands;
mod comment_help;
mod get_help;
pub(crate) mod jobs;
mod notices;
mod process;
mod prompts;
mod runspace;
mod security;
mod transcripts;
mod variables;
mod write;

use crate::cmdlet::prelude::*;
pub(crate) use comment_help::parameter_help;
pub use runspace::{Results, Runspace};

pub(super) const PROGRAMS: &[&Cmdlet] = &[&process::POWERSHELL];

pub(super) const CORE: &[&Cmdlet] = &[
    &blocks::MEASURE,
    &commands::GET,
    &get_help::CMDLET,
    &jobs::GET,
    &jobs::RECEIVE,
    &jobs::REMOVE,
    &jobs::START,
    &jobs::STOP,
    &jobs::WAIT,
    &prompts::PAUSE,
    &variables::STRICT,
];

pub(super) const HOST: &[&Cmdlet] = &[&transcripts::START, &transcripts::STOP];

pub(super) const MANAGEMENT: &[&Cmdlet] = &[&notices::NEW_LOG, &notices::WRITE_EVENT];

pub(super) const SECURITY: &[&Cmdlet] =
    &[&security::CREDENTIAL, &security::GET_POLICY, &security::SECURE_STRING, &security::SET_POLICY];

pub(super) const UTILITY: &[&Cmdlet] = &[
    &add_type::CMDLET,
    &blocks::EXPRESSION,
    &blocks::FOR_EACH,
    &blocks::NEW_OBJECT,
    &blocks::WHERE,
    &commands::ALIASES,
    &crate::eval::calls::call_stack::GET,
    &notices::SEND,
    &prompts::HOST,
    &prompts::READ,
    &variables::ALIAS,
    &variables::CLEAR,
    &variables::GET,
    &variables::NEW,
    &variables::REMOVE,
    &variables::SET,
    &write::CLEAR,
    &write::DEBUG,
    &write::ERROR,
    &write::HOST,
    &write::INFORMATION,
    &write::NULL,
    &write::OUTPUT,
    &write::PROGRESS,
    &write::VERBOSE,
    &write::WARNING,
];

/// The values of `-Name`, or a wildcard for everything.
fn patterns(run: &Invocation<'_>) -> Vec<String> {
    Some(run.texts("Name")).filter(|names| !names.is_empty()).unwrap_or_else(|| vec!["*".to_owned()])
}

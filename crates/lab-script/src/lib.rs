//! An interpreter of PowerShell that knows no cluster. A [`Host`] adds its own cmdlets, its clock and its objects.
//!
//! A script can be suspended anywhere, and cannot hang or exhaust the stack: steps, depth and sizes are limited.

pub mod bind;
pub mod cmdlet;
pub mod complete;

pub mod dotnet;
pub mod error;
pub mod eval;
pub mod files;
pub mod format;
mod gap;
pub mod help;
pub mod highlight;
mod host;
mod interpreter;
mod json;
pub mod lex;
pub mod meter;
pub mod ops;
pub mod parse;
pub mod suggest;
pub mod transcript;
pub mod value;

pub use error::{Category, Ends, ErrorRecord};
pub use eval::file::ScriptParameter;
pub use eval::prompt::Question;
pub use gap::Gap;
pub use host::{Assigned, Catalog, Computer, FileChange, Host, HostFile, NoHost, Objects, Volumes};
pub use interpreter::{Before, Interpreter, IsOver, Outcome, Run};
pub use lex::Span;
pub use transcript::Item;
pub use value::{DateTime, Object, TimeSpan, Value, Word};

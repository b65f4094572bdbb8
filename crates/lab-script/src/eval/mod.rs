//! Runs scripts.

use std::pin::Pin;
use std::rc::Rc;

use crate::error::ErrorRecord;
use crate::parse::ScriptBlock;

/// A script block as a value.
#[derive(Debug)]
pub struct Code {
    pub(crate) block: Rc<ScriptBlock>,
}

impl Code {
    /// A block without a closure.
    pub fn new(block: Rc<ScriptBlock>) -> Rc<Code> {
        Rc::new(Code { block })
    }
    /// The text between the braces.
    pub fn text(&self) -> &str {
        &self.block.text
    }
}

/// Why code did not run to its end. Cmdlets only pass it on.
pub enum Stop {
    /** An error. */
    Error(Box<ErrorRecord>),
}

impl From<ErrorRecord> for Stop {
    fn from(error: ErrorRecord) -> Stop {
        Stop::Error(Box::new(error))
    }
}

/// Work that can be suspended.
pub type Task<'t, T = ()> = Pin<Box<dyn Future<Output = Result<T, Stop>> + 't>>;

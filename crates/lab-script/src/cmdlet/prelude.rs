//! What most cmdlets need, for one import.

pub(crate) use crate::bind::signature::{Empty, Kind, Param, Pipe};
pub(crate) use crate::cmdlet::invocation::Invocation;
pub(crate) use crate::cmdlet::{BUILT_IN, Cmdlet, Example, Input, Run, Trait};
pub(crate) use crate::error::{Category, Ends, ErrorRecord};
pub(crate) use crate::eval::Stop;
pub(crate) use crate::ops::operator::Case;
pub(crate) use crate::ops::wildcard::like;
pub(crate) use crate::value::object::Object;
pub(crate) use crate::value::{Value, same_name};

//! What Windows can know of a lab: what a computer has noticed, when it noticed it, and no more than Windows would say.
//!
//! Windows' cmdlets, the Manager in the page and the files of an incident all read this one projection.

pub(crate) mod blind;
pub mod logs;
pub mod manager;
pub(crate) mod status;

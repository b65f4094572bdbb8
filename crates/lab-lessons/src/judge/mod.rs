//! An attempt under way: its steps, its checks and its points.

pub(crate) mod allowance;
pub(crate) mod attempt;
pub(crate) mod card;
pub(crate) mod carry;
pub(crate) mod check;
pub(crate) mod console;
pub(crate) mod journal;
pub(crate) mod results;

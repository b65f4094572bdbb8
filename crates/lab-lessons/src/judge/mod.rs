//! An attempt under way: its steps, its checks and its points.
//!
//! A lesson's start script is run and its session is then frozen. The journal begins after that point, so Undo, Timeline
//! and Export never show the start. Checks and live values run in a separate console, on copies of the session.
//!
//! An `Attempt` decides what the learner sees, and returns it as a `Card`. The page only draws cards and advances time.

pub(crate) mod allowance;
pub(crate) mod attempt;
pub(crate) mod card;
pub(crate) mod carry;
pub(crate) mod check;
pub(crate) mod console;
pub(crate) mod journal;
pub(crate) mod results;

//! The trainer's pages: write an exercise or choose a set of lessons, hand it out, and mark the hand-ins.

pub(crate) mod author;
mod batch;
mod draft;
mod files;
mod hand_out;
mod made_set;
pub(crate) mod make_set;
pub(crate) mod make_shift;
pub(crate) mod mark;
pub(crate) mod overview;
mod self_test;
mod shelf;

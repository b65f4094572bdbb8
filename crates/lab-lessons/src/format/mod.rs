//! A lesson file: what it holds, and how its fields, texts and checks are read.

pub(crate) mod clause;
pub(crate) mod condition;
pub(crate) mod document;
pub(crate) mod lesson;
pub mod markup;
pub(crate) mod points;
pub(crate) mod read;

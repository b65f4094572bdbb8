//! The properties and methods of values, and the classes that scripts declare.

pub(super) mod adapter;
pub(super) mod class;
pub(super) mod intrinsic;
pub(super) mod member;

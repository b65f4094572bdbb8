//! Arguments to parameters.

pub mod signature;

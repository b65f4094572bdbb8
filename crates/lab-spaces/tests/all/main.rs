//! The model alone, driven as the World drives it.

mod facts;
mod lab;
mod naive;
mod random;

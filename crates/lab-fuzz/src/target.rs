//! One file for each target, and one line in [`crate::TARGETS`].

pub(crate) mod addresses;
pub(crate) mod imports;
pub(crate) mod lessons;
pub(crate) mod links;
pub(crate) mod scripts;
pub(crate) mod stored;

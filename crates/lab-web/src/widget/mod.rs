//! The widgets that panels use. They take props and callbacks, and have no access to the session.
//!
//! Controls are native HTML elements with thin wrappers. patternfly-yew is not an option: it sets inline styles, which
//! `style-src 'self'` blocks, and it would add 150 kB to the first load.

pub(crate) mod announcement;
pub mod button;
pub mod chart;
pub(crate) mod choice;
pub(crate) mod command;
pub(crate) mod copy;
pub(crate) mod description;
pub(crate) mod dialog;
pub(crate) mod dropdown;
pub(crate) mod form;
pub(crate) mod glossary;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod glossary_page;
pub(crate) mod hand_in;
pub(crate) mod icon;
pub(crate) mod knobs;
pub(crate) mod list_keys;
pub(crate) mod measure;
pub(crate) mod menu_keys;
pub(crate) mod qr;
pub(crate) mod question;
pub(crate) mod review;
pub(crate) mod rule;
pub(crate) mod sheet;
pub mod status;
pub(crate) mod table;
pub(crate) mod term;
pub(crate) mod toast;
pub(crate) mod track;
pub(crate) mod upload;
pub(crate) mod vmware;
pub(crate) mod windowed;

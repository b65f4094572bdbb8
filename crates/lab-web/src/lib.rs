//! The web page. This is the only crate that uses browser APIs, and it holds no cluster logic.
//!
//! It has five layers, from the bottom: [`platform`], [`widget`], [`state`], [`features`] and [`app`]. Imports point
//! down, and a feature never imports another one.
//!
//! `tests/native/tidy/floors.rs` checks both rules. A feature that shows part of another feature receives it as a
//! property, which `app/panels.rs` fills in. Tests that need two features are in `app/tests/`.
//!
//! # Styles
//!
//! A feature's styles are in the `style.css` of its folder, and a widget's are beside its file. The sheet in `www/` that
//! imports them decides when they are fetched. Import widgets before the features that adjust them.
//!
//! | Sheet | Fetched |
//! |---|---|
//! | `lab.css` | before any lab is shown |
//! | `later.css` | before a lesson opens |
//! | `panels.css` | with the panels, dialogs and pages that load later |
//! | `figures.css` | with a figure or the Migration panel |
//! | `console.css` | with the interpreter or the import page |

pub mod app;
pub mod features;
pub mod platform;
pub mod state;
pub mod widget;

//! Charts as values: a `Spec` goes in, an SVG string, a table and a sentence come out.
//!
//! This crate does not depend on the World, the page or fonts. Text is measured by a fixed table (`metrics`),
//! so the same spec gives the same bytes on every machine; colours are class names, so the page's theme
//! paints them.

mod axis;
pub mod chart;
mod description;
pub mod element;
pub mod inset;
pub mod metrics;
mod plot;
pub mod series;
mod strip;
mod style;
mod svg;
mod table;

pub use chart::{ALL, Kind, Spec};
pub use description::{Description, Section};
pub use style::Style;
pub use svg::{STYLE_SHEET, Size, Svg};
pub use table::Table;

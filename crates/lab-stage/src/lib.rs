//! The picture of a lab: a session becomes a [`scene::Scene`], and a scene and a size become shapes. It knows no browser.
//!
//! | Step | Where | Decides |
//! |---|---|---|
//! | session to `Scene` | [`build`] | what is worth showing, and all its text; no coordinates |
//! | scene and size to `Drawing` | [`layout`] | where each item goes, and how much of it fits |
//! | scene and drawing to words | [`description()`] | the headings, lists and tables for a screen reader |
//! | drawing to SVG | `lab-web`, `features/datacenter/stage/` | colours, animation, selection and keys |
//!
//! The status mark and word of an object come from `lab_view::mark`, which the tree and the details also use. A flow is
//! a list of stops, so a new kind of traffic needs only a colour. The layout measures text with fixed metrics, which lets
//! its tests check that no labels or boxes overlap. A test also generates the front page's picture.

pub mod build;
mod description;
pub mod drawing;
pub mod layout;
pub mod scene;

pub use description::description;

/// Registers the features that a page loads late. With the feature `late`, they are drawn only after this call.
pub fn install() {
    build::spaces::install();
    build::converged::install();
    build::sites::install();
    layout::spaces::install();
    layout::converged::install();
    layout::sites::install();
}

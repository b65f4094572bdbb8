//! The picture of a lab: a session becomes a [`scene::Scene`], and a scene and a size become shapes. It knows no browser.

pub mod build;
pub mod drawing;
pub mod layout;
pub mod scene;

/// Registers the features that a page loads late. With the feature `late`, they are drawn only after this call.
pub fn install() {
    build::spaces::install();
    build::converged::install();
    layout::spaces::install();
    layout::converged::install();
}

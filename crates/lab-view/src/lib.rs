//! Plain projections of a lab, which callers compare and draw. They change nothing and know no HTML.
//!
//! Projections take the World, so tests and the console can use them on a bare engine. The two searches (`weak_point.rs`
//! and `service/contrast.rs`) take the Session, because they replay it.

pub mod availability;
pub mod cloud;
pub mod cluster;
pub mod command;
pub mod compare;
mod compute;
pub mod contacts;
pub mod describe;
pub mod events;
pub mod hardware;
pub mod host_kinds;
pub mod mark;
pub mod matrix;
mod network;
pub mod object;
pub mod proof;
pub mod record;
pub mod recovery;
pub mod repair_label;
pub mod rules;
pub mod san;
pub mod service;
pub mod spaces;
pub mod storage;
pub mod text;
pub mod versions;
pub mod weak_point;

pub use compute::{choice, hosts, migration, moves, placement, roles, vm};
pub use network::{cable, client, converged, link};

/// Registers the features that a page loads late. With the feature `late`, call it before a lab with any is shown.
pub fn install() {
    availability::install();
    spaces::install();
    converged::install();
    describe::sites::install();
}

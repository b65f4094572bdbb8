//! Plans a cluster: how long patching takes, which losses it survives, how many hosts it needs, what the loss of its
//! site costs, and what would help.
//!
//! ```text
//! Source + Options -> a lab -> runs on copies of it -> Report -> HTML, Markdown or text
//! ```
//!
//! Every time and every verdict is read from a run of the simulator, and the report holds a [`Moment`] that replays
//! that run. Arithmetic only places the VMs at the start, and proposes the sizes that are then tried.

mod adjust;
mod calibration;
mod defaults;
mod hardware;
mod host_kinds;
mod inputs;
mod moment;
mod omission;
mod options;
mod packing;
mod patching;
mod planning;
mod quantity;
mod read_lab;
mod remedy;
mod report;
mod site_lab;
mod site_link;
mod site_loss;
mod site_options;
mod sizing;
mod source;
mod survey;
mod trial;
mod vm_kind;
mod work;

pub use adjust::Repair;
pub use inputs::{Assumption, Missing, Origin, assumed_line};
pub use lab_design::Storage;
pub use moment::Moment;
pub use omission::{Omission, Omitted};
pub use options::{FIELDS, Field, MAX_HOSTS, Measured, Options, field};
pub use patching::{Patching, Turn};
pub use planning::{Planning, Progress};
pub use quantity::{parse_size, size_for_field};
pub use report::{
    Action, Answer, Figures, Report, Row, Section, Tone, Topic, Totals, date_text, rounded_time,
};
pub use site_loss::{InitialCopy, Obstacle, SiteLoss};
pub use site_options::SiteOptions;
pub use sizing::Size;
pub use source::{ImportNotes, Source};
pub use trial::Cause;
pub use vm_kind::{MAX_VM_KINDS, MAX_VMS, Priority, VmKind};

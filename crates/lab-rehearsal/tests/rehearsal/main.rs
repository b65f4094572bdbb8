//! From files to a lab, its report and its incidents. One program, because each takes seconds to link.

mod accounts;
mod autopsy;
mod drains;
mod event_logs;
mod fault_matrix;
mod hardware;
mod incidents;
mod neutral_names;
mod noise;
mod plan;
mod random_failures;
mod random_nights;
mod replays;
mod replication;
mod report;
mod round_trip;
mod rvtools;
mod settings;
mod spaces;
mod stories;
mod support;
mod teams;
mod transcript;

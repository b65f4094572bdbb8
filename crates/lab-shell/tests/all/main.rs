//! The console, by the scripts that it runs.

mod accepted;
mod administration;
mod classroom;
mod cluster_lists;
mod cluster_objects;
mod completion;
mod console;
mod differences;
mod examples;
mod gaps;
mod hosts;
mod hyper_v;
mod lab;
mod limits;
mod mirror;
mod neighbours;
mod networks;
mod node_reports;
mod objects;
mod processes;
mod prompts;
mod shipped;
mod spaces;
mod start_up;
mod windows;
mod wmi;

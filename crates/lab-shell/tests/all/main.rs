//! The console. Most of its tests are transcripts; those in Rust need its API or look into the lab.

mod binding;
mod completion;
mod examples;
mod lab_state;
mod lessons;
mod limits;
mod mirror;
mod prompts;
mod reference;
mod running;
mod shipped;
mod stored_runs;
mod support;
mod transcript;
mod windows_view;

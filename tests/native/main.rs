//! The tests of whole labs, and the house rules. They need no browser.

mod cloud;
mod course;
mod links;
mod migration;
mod model_card;
mod networks;
mod pr_access;
mod pr_oracle;
mod pr_states;
mod pr_truth;
mod pressure;
mod scenarios;
mod sequences;
mod swarm;
mod tidy;

//! The World, without a session or a console.

mod first_light;
mod heartbeat;
mod quorum_table;
mod records;
mod refused;
mod resiliency;

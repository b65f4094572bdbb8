//! Apache CloudStack's management server and its Hyper-V agent (facts: cloudstack).
//!
//! Neither sees the lab. The [`Server`] knows what agents have answered, and when. An [`Agent`] knows what the hypervisor
//! of its host shows it.

mod admit;
mod agent;
mod call;
mod denial;
mod hosts;
mod io;
mod jobs;
mod server;
mod setting;
mod sync;

pub use agent::{Action, Agent, Seen};
pub use call::{Call, Offering, Pool, Protocol, Scope, Verb, Version};
pub use denial::Denial;
pub use io::{Answer, Finding, Hello, Input, Output, Request, ServerEvent, Task, Timer};
pub use server::{Bug, Host, HostState, Instance, Server, State, instance_id, internal_name};
pub use setting::Setting;

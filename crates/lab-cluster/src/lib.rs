//! The cluster service on **one** node. It sees only its [`Input`]s and answers with [`Output`]s: no World,
//! no other node's state, no clock, no randomness.
//!
//! ```text
//! NetFT (routes)  --+                         +--> Send      to other nodes
//! messages        --+                         +--> Disk      SCSI persistent reservations, mounting
//! disk, share     --+--> ClusterService::on --+--> Share     file share or cloud witness
//! hypervisor      --+                         +--> Vm        orders to this host's hypervisor
//! orders, timers  --+                         +--> After     timers
//!                                             +--> Note      events for the log
//! ```
//!
//! The caller must guarantee the following:
//! * Messages between two nodes arrive in the order they were sent, or not at all.
//! * Only a running service sends heartbeats. A machine's routes survive a restart of its service.
//! * Exactly [`ClusterService::on_disk`] survives a power cut. It includes the node's promise from its last regroup.
//! * A disk answers each node's commands in order. A lock on the share ends when its service, its machine or the share
//!   stops.
//! * [`Output::Stopped`] ends everything the node hosted; commands to disks already sent may still arrive.
//!
//! As in Windows, an isolated node keeps running until it notices. The disk keeps it from doing harm meanwhile: its key
//! is preempted before any of its groups starts elsewhere.
//!
//! `Running` is the state of the service process. It has these parts, and only the module of a part can write to it:
//! `membership` (regroups and views), `witness`, `hosting` (the groups on this node), `disks`, `moves`, `votes`,
//! `leave` and `leader`. See also [`quorum`] (vote arithmetic), [`database`], `storage`, `orders`, `tasks`,
//! [`rules`](mod@rules) (differences between versions) and [`roles`] (where and when a role runs).

pub mod database;
pub mod deadline;
mod digest;
mod event;
mod hosting;
mod io;
mod leader;
mod leave;
mod membership;
pub mod message;
pub mod network;
mod orders;
pub mod policy;
pub mod property;
pub mod quorum;
mod reports;
pub mod roles;
pub mod rules;
mod running;
pub mod service;
pub mod settings;
mod storage;
mod tasks;
mod votes;
mod witness;

pub use database::batch::Batch;
pub use database::groups::Groups;
pub use database::{
    CORE_GROUP, Change, Database, Drain, Group, GroupKind, GroupState, NodeEntry, Tag, Tenant, VoteConfig,
    Wanted, Witness,
};
pub use deadline::Deadline;
pub use hosting::service::{ServiceOrder, ServiceReport};
pub use io::{
    ClusterEvent, DiskCommand, DiskReply, Input, MoveKind, Output, Phase, ShareCommand, ShareReply,
    StartMode, StopReason, Timer, VmFailure, VmOrder, VmReport,
};
pub use message::{Install, Message, Report, Request};
pub use network::{Adapter, Adapters, InterfaceState, NetworkState};
pub use orders::{Order, OrderSubject};
pub use policy::{DrainPlan, Failback, Policy, Setting};
pub use property::{Hardware, Heartbeat, Properties, Property};
pub use quorum::{Reason, WitnessHealth, deciding_rule};
pub use roles::affinity::{Affinity, AffinityRule, RuleChange, RuleType};
pub use roles::built_in::{BuiltIn, BuiltInAction, BuiltInGroup};
pub use roles::fault_domains::{Domain, DomainChange, DomainKind, Domains};
pub use roles::group_sets::{GroupSet, SetChange, Sets, Startup};
pub use roles::motive::Motive;
pub use roles::placement::{Criterion, Occasion, Placement, Verdict};
pub use roles::start::{Decision, Wait};
pub use rules::host::{HostRules, host_rules, may_be_mixed};
pub use rules::tools::tool_rules;
pub use rules::{Rules, rules};
pub use service::ClusterService;
pub use storage::arbitration::{RESERVATION, key_of, node_of};
pub use tasks::Task;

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
//! `leave` and `leader`. See also [`quorum`] (vote arithmetic), [`arbitration`], `replication`, `orders`,
//! `tasks`, `resync` and [`rules`](mod@rules) (differences between versions). For where and when a role runs, see `placement`,
//! `start`, `preempt`, `balance`, `failback`, `group_sets` and `fault_domains`.

mod affinity;
pub mod arbitration;
pub mod balance;
mod batch;
mod built_in;
mod clique;
mod cold_start;
mod csv_spread;
pub mod database;
pub mod deadline;
mod digest;
mod disk_reach;
mod disks;
mod event;
mod failback;
mod failover;
mod fault_domains;
mod group_sets;
mod groups;
mod hosting;
mod index;
mod io;
mod leader;
mod leave;
mod load;
mod membership;
pub mod message;
mod moves;
pub mod network;
mod orders;
mod placement;
pub mod policy;
mod preempt;
pub mod property;
pub mod quorum;
mod replication;
mod reports;
mod resync;
pub mod rules;
mod running;
pub mod service;
pub mod settings;
mod start;
mod tasks;
mod votes;
mod witness;

pub use affinity::{Affinity, AffinityRule, RuleChange, RuleType};
pub use arbitration::{RESERVATION, key_of, node_of};
pub use batch::Batch;
pub use built_in::{BuiltIn, BuiltInAction, BuiltInGroup};
pub use database::{
    CORE_GROUP, Change, Database, Drain, Group, GroupKind, GroupState, NodeEntry, Tag, Tenant, VoteConfig,
    Wanted, Witness,
};
pub use deadline::Deadline;
pub use fault_domains::{Domain, DomainChange, DomainKind, Domains};
pub use group_sets::{GroupSet, SetChange, Sets, Startup};
pub use groups::Groups;
pub use hosting::service::{ServiceOrder, ServiceReport};
pub use io::{
    ClusterEvent, DiskCommand, DiskReply, Input, MoveKind, Output, Phase, ShareCommand, ShareReply,
    StartMode, StopReason, Timer, VmFailure, VmOrder, VmReport,
};
pub use message::{Install, Message, Report, Request};
pub use network::{Adapter, Adapters, InterfaceState, NetworkState};
pub use orders::{Order, OrderSubject};
pub use placement::{Criterion, Occasion, Placement, Verdict};
pub use policy::{DrainPlan, Failback, Policy, Setting};
pub use property::{Hardware, Heartbeat, Properties, Property};
pub use quorum::{Reason, WitnessHealth, deciding_rule};
pub use rules::host::{HostRules, host_rules, may_be_mixed};
pub use rules::tools::tool_rules;
pub use rules::{Rules, rules};
pub use service::ClusterService;
pub use start::{Decision, Wait};
pub use tasks::Task;

//! Cluster-Aware Updating: one node after the other is drained, patched, restarted and resumed (facts: updating §1).
//!
//! The coordinator submits the commands that an administrator would. It runs on the management station, or in the
//! self-updating role.

mod options;
mod repair;
mod role;
mod schedule;

pub use options::RunOptions;
pub use repair::REPAIR_TIMEOUT;
pub use role::{RoleSettings, SelfUpdating, UpdatingRole};
pub use schedule::{Schedule, Weeks};

use crate::admin::Key;
use crate::command::{Command, Feature};
use crate::due::Due;
use crate::refusal::{Refusal, UpkeepRefusal};
use crate::timing;
use crate::upkeep::{UpkeepDue, UpkeepEvent, log};
use crate::version_checks::admit_in_cluster;
use crate::world::{Cx, World};
use lab_cluster::{Database, Drain, GroupKind, GroupState, Order};
use lab_kernel::{Model, SimDuration, SimTime};
use lab_units::{HostId, NodeId, OrderBy};

/// How far the run is with a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Stage {
    /// The node's turn has not come.
    Waiting,
    /// The node's roles are moved off.
    Suspending,
    /// The updates are installed.
    Installing,
    /// The node restarts and joins again.
    Restarting,
    /// The node's roles come back.
    Resuming,
    /// The node is done.
    Succeeded,
    /// The run has skipped it because of an [`Obstacle`].
    Failed,
    /// The run was stopped here.
    Canceled,
}

/// Why a run marks a node as failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Obstacle {
    /// The node is not an active member.
    Down,
    /// The node's drain has failed this many times.
    NotDrained(u32),
    /// The node has not joined within this many minutes of its restart.
    NotBack(u32),
    /// The cluster would lose quorum without it.
    NeededForQuorum,
    /// Nothing has happened for a day.
    NoProgress,
    /// A volume of Storage Spaces Direct is still not healthy after this many minutes.
    NotRepaired(u32),
    /// The node cannot be drained, because every other node is paused or down.
    LastNodeUp,
}

/// An event of a run as a whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RunEvent {
    /// The self-updating role was added, or its settings were changed.
    RoleSet,
    /// The self-updating role begins a run.
    RoleBegins,
    /// A scheduled run cannot begin.
    Skipped,
    /// The run stops, because more nodes have failed than this many, which MaxFailedNodes allows.
    TooManyFailed(u32),
    /// The run stops, because the time of StopAfter has passed.
    TimeIsUp,
}

/// The last updating run of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct UpdatingRun {
    pub began: SimTime,
    /// The nodes in their order, each with its stage and since when.
    pub nodes: Vec<(HostId, Stage, SimTime)>,
    options: RunOptions,
    /// The self-updating role coordinates it.
    is_by_role: bool,
    /// The index of the current node.
    turn: usize,
    retries: u32,
}

impl UpdatingRun {
    /// Whether its last step came at or after the limit of `StopAfter`.
    pub fn is_out_of_time(&self) -> bool {
        self.current()
            .zip(self.options.stop_after)
            .is_some_and(|((.., end), limit)| end.since(self.began) >= limit)
    }

    /// The options with which it began.
    pub fn options(&self) -> &RunOptions {
        &self.options
    }

    /// The node that it works on, or at which it was stopped.
    #[must_use]
    pub fn current(&self) -> Option<(HostId, Stage, SimTime)> {
        self.nodes.get(self.turn).copied()
    }

    /// True until it has dealt with every node, or has been stopped.
    #[must_use]
    pub fn is_running(&self) -> bool {
        self.current().is_some_and(|(_, stage, _)| !matches!(stage, Stage::Failed | Stage::Canceled))
    }

    /// The nodes that it has marked as failed.
    pub fn failed(&self) -> impl Iterator<Item = HostId> {
        self.nodes.iter().filter(|(_, stage, _)| *stage == Stage::Failed).map(|(host, ..)| *host)
    }

    fn begin_next_turn(&mut self, now: SimTime) {
        (self.turn, self.retries) = (self.turn + 1, 0);
        self.nodes[self.turn..].iter_mut().for_each(|(_, _, since)| *since = now);
    }
}

impl World {
    fn updating(&self) -> Option<&UpdatingRun> {
        self.cluster()?.updating.as_ref().filter(|run| run.is_running())
    }

    pub(crate) fn admit_update(&self, begins: bool) -> Result<(), Refusal> {
        if begins {
            return self.admit_run(&RunOptions::default());
        }
        self.cluster().ok_or(Refusal::NoCluster)?;
        self.updating().map(drop).ok_or(UpkeepRefusal::NoRun.into())
    }

    /// The database of a cluster whose version has Cluster-Aware Updating.
    fn admit_aware_updating(&self) -> Result<&Database, Refusal> {
        self.cluster().ok_or(Refusal::NoCluster)?;
        let database = self.database().ok_or(Refusal::ClusterNotAnswering)?;
        admit_in_cluster(database.version, |rules| rules.aware_updating)?;
        Ok(database)
    }

    pub(crate) fn admit_run(&self, options: &RunOptions) -> Result<(), Refusal> {
        if self.updating().is_some() {
            return Err(UpkeepRefusal::RunInProgress.into());
        }
        let database = self.admit_aware_updating()?;
        if options.requires_all_online { self.admit_all_up(database) } else { Ok(()) }
    }

    pub(crate) fn begin_updating(&mut self, options: RunOptions, is_by_role: bool, cx: &mut Cx<'_>) {
        self.set_repair_timeout(Key::Cluster, None);
        let began = cx.now();
        let nodes = self.node_order(&options).into_iter().map(|host| (host, Stage::Waiting, began)).collect();
        self.cluster_mut().updating =
            Some(UpdatingRun { began, nodes, options, is_by_role, turn: 0, retries: 0 });
        self.step_updating(began, cx);
    }

    /// The nodes of NodeOrder go first, and then those with the fewest roles (facts: updating U1).
    fn node_order(&self, options: &RunOptions) -> Vec<HostId> {
        let roles = |host: HostId| {
            let groups = self.database().into_iter().flat_map(|database| database.groups.values());
            let owned = groups.filter(|group| Some(group.owner) == self.node_of(host));
            owned.filter(|group| group.kind.has_vms() || matches!(group.kind, GroupKind::Service(_))).count()
        };
        let place = |host| options.order.iter().position(|it| *it == host).unwrap_or(options.order.len());
        let mut hosts: Vec<HostId> = self.node_hosts().collect();
        hosts.order_by(|host| (place(*host), roles(*host), *host));
        hosts
    }

    pub(crate) fn step_updating(&mut self, began: SimTime, cx: &mut Cx<'_>) -> Option<()> {
        let run = self.updating().filter(|run| run.began == began)?;
        let (host, stage, since) = run.current()?;
        let spent = cx.now().since(since);
        if run.options.stop_after.is_some_and(|limit| cx.now().since(began) >= limit) {
            log(UpkeepEvent::Run(RunEvent::TimeIsUp), cx);
            self.cancel_updating(cx);
        } else if run.is_by_role && self.is_updating_role_disabled() {
            self.cancel_updating(cx);
        } else if spent >= timing::UPDATE_STAGE {
            self.fail_node(Obstacle::NoProgress, cx);
        } else if self.is_briefly_paused(host, cx.now()) {
            // The node is still a member, and may answer the next poll.
        } else if !run.is_by_role || self.is_updating_role_online() {
            match self.find_obstacle(host, stage, spent, &run.options) {
                Some(obstacle) => self.fail_node(obstacle, cx),
                None => self.advance_node(host, stage, spent, cx),
            };
        }
        cx.after(timing::UPDATE_POLL, Due::Upkeep(UpkeepDue::Updating(self.cluster_id(), began)));
        Some(())
    }

    fn find_obstacle(
        &self,
        host: HostId,
        stage: Stage,
        spent: SimDuration,
        options: &RunOptions,
    ) -> Option<Obstacle> {
        if self.is_active_node(host) {
            self.overdue_repair(host, spent).filter(|_| stage == Stage::Waiting)
        } else if stage == Stage::Restarting {
            (spent >= options.reboot_timeout()).then_some(Obstacle::NotBack(options.reboot_minutes))
        } else {
            Some(Obstacle::Down)
        }
    }

    /// True if the host runs, and both its service and the cluster count it as a member.
    fn is_active_node(&self, host: HostId) -> bool {
        let counts = |node: NodeId, by: HostId| {
            self.hosts[by].service().is_some_and(|service| service.members().contains(node))
        };
        self.node_of(host).is_some_and(|node| {
            self.admit_running(host).is_ok()
                && counts(node, host)
                && self.answering().is_none_or(|answering| counts(node, answering))
        })
    }

    fn advance_node(
        &mut self,
        host: HostId,
        stage: Stage,
        spent: SimDuration,
        cx: &mut Cx<'_>,
    ) -> Option<()> {
        let database =
            self.database().filter(|_| self.is_active_node(host) && self.is_stored_everywhere())?;
        let drain = database.nodes.get(&self.node_of(host)?)?.drain;
        match stage {
            Stage::Waiting => return self.drain_node(host, cx),
            Stage::Suspending if drain == Drain::Completed => return self.enter_stage(Stage::Installing, cx),
            Stage::Suspending if drain != Drain::InProgress => return self.retry_node(cx),
            Stage::Installing if spent >= self.rates.update => {
                self.try_command(Command::InstallFeature { host, feature: Feature::Hotfixes }, cx);
                // Another node or the witness may have failed since the drain.
                if self.is_needed_for_quorum(host) {
                    return self.fail_node(Obstacle::NeededForQuorum, cx);
                }
                self.enter_stage(Stage::Restarting, cx);
                self.try_command(Command::Restart(host), cx);
            }
            Stage::Restarting => return self.resume_node_in(Stage::Resuming, cx),
            Stage::Resuming if self.are_groups_settled(database) => {
                self.enter_stage(Stage::Succeeded, cx);
                self.cluster_mut().updating.as_mut()?.begin_next_turn(cx.now());
                cx.set_cause(None);
            }
            Stage::Suspending
            | Stage::Installing
            | Stage::Resuming
            | Stage::Succeeded
            | Stage::Failed
            | Stage::Canceled => (),
        }
        Some(())
    }

    fn are_groups_settled(&self, database: &Database) -> bool {
        let leader = self.leading();
        database.groups.iter().all(|(id, group)| {
            (group.is_down() || group.state == GroupState::Online)
                && leader.is_none_or(|leader| !leader.plans_move(*id))
        })
    }

    /// The node may be paused already. It is not resumed before a retry, or its roles would forget where to fail back.
    fn drain_node(&mut self, host: HostId, cx: &mut Cx<'_>) -> Option<()> {
        if self.is_needed_for_quorum(host) {
            return self.fail_node(Obstacle::NeededForQuorum, cx);
        }
        let node = self.node_of(host)?;
        if self.is_last_node_up(node) {
            return self.fail_node(Obstacle::LastNodeUp, cx);
        }
        let drain = Order::Pause { node, drain: true };
        // The run waits for the storage repair (facts: s2d M1).
        self.admit_beside_spaces(&Command::Cluster(drain.clone())).ok()?;
        self.enter_stage(Stage::Suspending, cx);
        self.send_order(drain, cx);
        Some(())
    }

    fn is_needed_for_quorum(&self, host: HostId) -> bool {
        self.node_hosts().count() > 1
            && matches!(self.admit_stop_services(&[host]), Err(Refusal::QuorumWouldBeLost { .. }))
    }

    fn retry_node(&mut self, cx: &mut Cx<'_>) -> Option<()> {
        let run = self.cluster_mut().updating.as_mut()?;
        run.retries += 1;
        if run.retries > run.options.max_retries {
            let attempts = run.retries;
            self.fail_node(Obstacle::NotDrained(attempts), cx)
        } else {
            self.enter_stage(Stage::Waiting, cx)
        }
    }

    /// Marks the current node as failed, and takes the next unless too many have failed (facts: updating U2).
    fn fail_node(&mut self, obstacle: Obstacle, cx: &mut Cx<'_>) -> Option<()> {
        let (host, ..) = self.updating()?.current()?;
        log(UpkeepEvent::UpdateBlocked(host, obstacle), cx);
        self.resume_node_in(Stage::Failed, cx);
        let run = self.cluster_mut().updating.as_mut()?;
        let allowed = run.options.allowed_failures(run.nodes.len());
        if matches!(obstacle, Obstacle::NotRepaired(_)) {
            // The run ends here, because no other node could be drained either.
        } else if run.failed().count() <= allowed as usize {
            run.begin_next_turn(cx.now());
        } else if run.turn + 1 < run.nodes.len() {
            log(UpkeepEvent::Run(RunEvent::TooManyFailed(allowed)), cx);
        }
        cx.set_cause(None);
        Some(())
    }

    pub(crate) fn cancel_updating(&mut self, cx: &mut Cx<'_>) {
        self.resume_node_in(Stage::Canceled, cx);
    }

    /// Enters a stage, and resumes the current node if the run has drained it.
    fn resume_node_in(&mut self, next: Stage, cx: &mut Cx<'_>) -> Option<()> {
        let run = self.updating()?;
        let (host, stage, _) = run.current()?;
        let is_drained = stage != Stage::Waiting || run.retries > 0;
        // The run misses a node before the cluster does, which would stop healthy roles to move them there.
        let may_take_roles = self.is_active_node(host) || self.is_briefly_paused(host, cx.now());
        let failback = run.options.failback.filter(|_| may_take_roles);
        self.enter_stage(next, cx);
        let node = self.node_of(host).filter(|_| is_drained)?;
        let order = failback.map_or(Order::Resume(node), |failback| Order::ResumeAnd { node, failback });
        self.try_command(Command::Cluster(order), cx);
        Some(())
    }

    fn enter_stage(&mut self, stage: Stage, cx: &mut Cx<'_>) -> Option<()> {
        let run = self.cluster_mut().updating.as_mut()?;
        let entry = run.nodes.get_mut(run.turn)?;
        (entry.1, entry.2) = (stage, cx.now());
        log(UpkeepEvent::Updating(entry.0, stage), cx);
        Some(())
    }

    /// A refusal means that there is nothing to do, such as for a node that has its updates already.
    pub(crate) fn try_command(&mut self, command: Command, cx: &mut Cx<'_>) {
        if self.admit(cx.now(), &command).is_ok() {
            self.execute(command, cx);
        }
    }
}

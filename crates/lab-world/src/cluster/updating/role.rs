//! The self-updating role: a group of the cluster that coordinates runs (facts: updating §2).
//!
//! A run makes progress only while the role is online. The role is drained off its own node like any other, and goes
//! on from the next.

use lab_cluster::{GroupState, Input, Order, ServiceOrder, ServiceReport, Wanted};
use lab_kernel::SimTime;
use lab_units::{GroupId, HostId, Name};

use super::{RunEvent, RunOptions, Schedule};
use crate::admin::Key;
use crate::due::Due;
use crate::refusal::{Refusal, UpkeepRefusal};
use crate::timing;
use crate::upkeep::{UpkeepDue, UpkeepEvent, log};
use crate::world::{Cx, World};

/// A command to the self-updating role. It is enabled, disabled and removed like any other role.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SelfUpdating {
    Add(Name, RoleSettings),
    Set(RoleSettings),
    /// Makes it begin a run.
    UpdateNow,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RoleSettings {
    pub schedule: Schedule,
    pub options: RunOptions,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct UpdatingRole {
    pub group: GroupId,
    pub settings: RoleSettings,
    /// When its next run is due.
    pub next_run: Option<SimTime>,
}

impl World {
    /// The self-updating role of the cluster, or why there is none.
    pub fn updating_role(&self) -> Result<&UpdatingRole, Refusal> {
        self.admit_aware_updating()?;
        let role = self.cluster().and_then(|cluster| cluster.updating_role.as_ref());
        role.ok_or(UpkeepRefusal::NoUpdatingRole.into())
    }

    /// True if the group is the self-updating role of its cluster.
    pub fn is_updating_role(&self, group: GroupId) -> bool {
        self.clusters.values().flat_map(|cluster| &cluster.updating_role).any(|role| role.group == group)
    }

    /// A role that an administrator has taken offline performs no runs (facts: updating U8).
    pub(super) fn is_updating_role_disabled(&self) -> bool {
        let group = self.updating_role().ok().and_then(|role| self.group(role.group));
        group.is_some_and(|group| group.wanted == Wanted::Offline)
    }

    pub(super) fn is_updating_role_online(&self) -> bool {
        let group = self.updating_role().ok().and_then(|role| self.group(role.group));
        group.is_some_and(|group| {
            group.state == GroupState::Online
                && self.host_of(group.owner).is_some_and(|host| self.is_active_node(host))
        })
    }

    pub(crate) fn admit_self_updating(&self, command: &SelfUpdating) -> Result<(), Refusal> {
        let settings = match (command, self.updating_role()) {
            (SelfUpdating::Add(..), Ok(role)) => {
                return Err(UpkeepRefusal::UpdatingRoleExists(self.group_name(role.group)).into());
            }
            (SelfUpdating::Add(name, settings), Err(_)) => self.admit_role_name(name).map(|()| settings)?,
            (SelfUpdating::Set(settings), role) => role.map(|_| settings)?,
            (SelfUpdating::UpdateNow, role) => return self.admit_run_by(role?),
        };
        self.admit_run_options(&settings.options)?;
        settings.schedule.admit()
    }

    fn admit_run_by(&self, role: &UpdatingRole) -> Result<(), Refusal> {
        self.admit_run(&role.settings.options)?;
        let offline = || UpkeepRefusal::UpdatingRoleOffline(self.group_name(role.group)).into();
        if self.is_updating_role_online() { Ok(()) } else { Err(offline()) }
    }

    pub(crate) fn on_self_updating(&mut self, command: SelfUpdating, cx: &mut Cx<'_>) -> Option<()> {
        match command {
            SelfUpdating::Add(name, settings) => {
                let group = self.new_group(name);
                self.set_updating_role(group, settings, cx);
                self.send_wizard_order(Order::AddGroup(group, self.new_service_role()), cx);
            }
            SelfUpdating::Set(settings) => {
                self.set_updating_role(self.updating_role().ok()?.group, settings, cx)
            }
            SelfUpdating::UpdateNow => {
                let role = self.updating_role().ok()?;
                let (options, minutes) =
                    (role.settings.options.clone(), self.repair_timeout(&Key::Group(role.group)));
                log(UpkeepEvent::Run(RunEvent::RoleBegins), cx);
                self.begin_updating(options, true, cx);
                self.set_repair_timeout(Key::Cluster, minutes);
            }
        }
        Some(())
    }

    fn set_updating_role(&mut self, group: GroupId, settings: RoleSettings, cx: &mut Cx<'_>) {
        log(UpkeepEvent::Run(RunEvent::RoleSet), cx);
        self.set_repair_timeout(Key::Group(group), None);
        self.cluster_mut().updating_role = Some(UpdatingRole { group, settings, next_run: None });
        self.schedule_next_run(cx);
    }

    fn schedule_next_run(&mut self, cx: &mut Cx<'_>) -> Option<()> {
        let time = self.cluster()?.updating_role.as_ref()?.settings.schedule.next_after(cx.now());
        self.schedule_run(time, cx)
    }

    fn schedule_run(&mut self, time: Option<SimTime>, cx: &mut Cx<'_>) -> Option<()> {
        self.cluster_mut().updating_role.as_mut()?.next_run = time;
        cx.at(time?, Due::Upkeep(UpkeepDue::ScheduledRun(self.cluster_id())));
        Some(())
    }

    /// Does nothing if the schedule has changed since this moment was planned.
    pub(crate) fn on_scheduled_run(&mut self, cx: &mut Cx<'_>) -> Option<()> {
        self.cluster()?.updating_role.as_ref().filter(|role| role.next_run == Some(cx.now()))?;
        cx.set_cause(None);
        let may_begin = self.admit_self_updating(&SelfUpdating::UpdateNow).is_ok();
        // A coordinator whose VM is paused for a moment begins late.
        if !may_begin && self.node_hosts().any(|host| self.is_briefly_paused(host, cx.now())) {
            return self.schedule_run(Some(cx.now() + timing::UPDATE_POLL), cx);
        }
        self.schedule_next_run(cx);
        if may_begin {
            return self.on_self_updating(SelfUpdating::UpdateNow, cx);
        }
        log(UpkeepEvent::Run(RunEvent::Skipped), cx);
        Some(())
    }

    /// Starts or stops the coordinator on a node. It has no clients, so it is not one of the lab's services.
    pub(crate) fn order_coordinator(
        &self,
        host: HostId,
        group: GroupId,
        order: ServiceOrder,
        cx: &mut Cx<'_>,
    ) {
        let report = match order {
            ServiceOrder::Start => ServiceReport::Started,
            ServiceOrder::Stop => ServiceReport::Stopped,
            ServiceOrder::Terminate => return,
        };
        let Some(member) = &self.hosts[host].membership else { return };
        let input = Box::new(Input::Service { group, report });
        cx.after(timing::UPDATE_COORDINATOR, Due::Answer { host, run: member.run, input });
    }

    /// A run ends with the role that coordinates it.
    pub(crate) fn remove_updating_role(&mut self, cx: &mut Cx<'_>) {
        if self.updating().is_some_and(|run| run.is_by_role) {
            self.cancel_updating(cx);
        }
        self.cluster_mut().updating_role = None;
    }
}

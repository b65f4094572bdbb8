//! A stretch cluster moves a replicated volume between its sites (facts: replication X3 to X6).

use lab_cluster::{GroupState, MoveKind, Order as ClusterOrder};
use lab_kernel::{SimDuration, SimTime};
use lab_units::{HostId, LunId, NodeSet};

use super::refusal::BY_HAND;
use super::{Mode, Order, Partnership, Rules, VolumeAction};
use crate::world::{Cx, World};
use crate::{Command, Refusal};

/// How often the cluster looks at disks that are changing sides, and how many times. Assumed.
const PLACEMENT_POLL: SimDuration = SimDuration::from_millis(500);
const PLACEMENT_POLLS: u32 = 240;
/// VMs follow their volume after this time (facts: replication X5).
const STORAGE_AFFINITY: SimDuration = SimDuration::from_secs(60);

/// The cluster's unfinished work after a change of direction, or after the return of a site.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Placement {
    volume: LunId,
    /// The new owner, if the direction has changed.
    owner: Option<HostId>,
    stage: Stage,
}

#[derive(Clone, Copy, Debug, Hash)]
enum Stage {
    /// The disks are changing sides. The cluster looks at them again at this time, and so many times more.
    Moving(SimTime, u32),
    /// The disks could not be placed while these members reached the volume. The cluster tries again once that changes.
    Stuck(NodeSet),
    /// The disks are in place, and the VMs follow at this time.
    VmsFollow(SimTime),
}

impl Placement {
    pub(super) const fn due(&self) -> Option<SimTime> {
        match self.stage {
            Stage::Moving(time, _) | Stage::VmsFollow(time) => Some(time),
            Stage::Stuck(_) => None,
        }
    }
}

impl World {
    /// The command that takes a replicated disk to a node of the other site; `None` for an ordinary move.
    pub fn reversal_for_move(&self, disk: LunId, to: HostId) -> Option<Result<Command, Refusal>> {
        let it = self.replication()?.partnerships.iter().find(|it| it.volume == disk)?;
        self.servers_of(&it.destination, it.copy).contains(&to).then(|| {
            if it.settings.mode == Mode::Asynchronous
                && !Rules::of(self.hosts[to].version).moves_asynchronous_volumes
            {
                BY_HAND.with(
                    "An asynchronously replicated disk cannot move to the other site (0x80071398).".into(),
                )?;
            }
            if !it.contact.is_open {
                BY_HAND
                    .with("The disk cannot move to the other site while the two are disconnected.".into())?;
            }
            Ok(Order::Volume(disk, VolumeAction::Reverse(to)).into())
        })
    }

    /// The members of a node's view, unless it has none, or has yet to notice that one is gone.
    pub(super) fn current_view(&self, host: HostId) -> Option<Vec<HostId>> {
        let service = self.hosts.get(host)?.service().filter(|it| it.view_epoch().is_some())?;
        let nodes = &self.clusters[self.cluster_of(host)?].nodes;
        let members: Vec<HostId> =
            service.members().iter().filter_map(|it| nodes.get(&it).copied()).collect();
        let is_present = |it: &HostId| {
            *it == host || self.hosts[*it].service().is_some() && self.working_network(host, *it).is_some()
        };
        (members.contains(&host) && members.iter().all(is_present)).then_some(members)
    }

    /// A node of the destination takes over if its copy is in sync, and its cluster has quorum without the source.
    fn successor(&self, it: &Partnership) -> Option<HostId> {
        let lacks_source = |members: Vec<HostId>| {
            members.iter().all(|host| !self.serves_group(*host, &it.source, it.volume))
        };
        let may_take_over = |host: &HostId| {
            self.serves_group(*host, &it.destination, it.copy)
                && self.current_view(*host).is_some_and(lacks_source)
        };
        let is_waiting = it.is_in_sync && !it.contact.is_open && self.clustered(it.volume);
        is_waiting.then(|| self.servers_of(&it.destination, it.copy).into_iter().find(may_take_over))?
    }

    pub(super) fn follow_stretch_clusters(&mut self, cx: &mut Cx<'_>) {
        let takeovers =
            self.model().partnerships.iter().filter_map(|it| Some((it.volume, self.successor(it)?)));
        for (volume, owner) in takeovers.collect::<Vec<_>>() {
            if self.site_wiring_mut().model.act_on_volume(volume, VolumeAction::Reverse(owner)).is_ok() {
                self.settle_sites(cx);
                self.follow_reversal(volume, owner, cx);
            }
        }
        let is_due = |it: &Placement| it.due().is_none_or(|time| time <= cx.now());
        let due: Vec<_> = self.site_wiring_mut().placements.extract_if(.., |it| is_due(it)).collect();
        for placement in due {
            self.with_focus(self.cluster_of_disk(placement.volume), |world| {
                let next = world.continue_placement(placement, cx);
                world.site_wiring_mut().placements.extend(next);
            });
        }
    }

    pub(super) fn plan_placement(&mut self, volume: LunId, owner: Option<HostId>, now: SimTime) {
        if self.clustered(volume) {
            let placements = &mut self.site_wiring_mut().placements;
            let earlier = placements.extract_if(.., |it| it.volume == volume).last().and_then(|it| it.owner);
            placements.push(Placement {
                volume,
                owner: owner.or(earlier),
                stage: Stage::Moving(now, PLACEMENT_POLLS),
            });
        }
    }

    fn continue_placement(&mut self, placement: Placement, cx: &mut Cx<'_>) -> Option<Placement> {
        let it =
            self.model().partnership_of(placement.volume).filter(|it| self.clustered(it.volume))?.clone();
        let able = self.members_reaching(it.volume);
        let polls = match placement.stage {
            Stage::Moving(_, polls) => polls,
            Stage::Stuck(before) if able == before || able.is_empty() => {
                return Some(Placement { stage: Stage::Stuck(able), ..placement });
            }
            Stage::Stuck(_) => PLACEMENT_POLLS,
            Stage::VmsFollow(_) => {
                self.bring_vms_to_volume(&it, cx);
                return None;
            }
        };
        let disks = [it.volume, it.copy, it.source.log, it.destination.log];
        let orders: Vec<_> =
            disks.into_iter().filter_map(|lun| self.next_step_for(lun, placement.owner)).collect();
        // No disk has a next step during a regroup, or while the volume's site is out of the cluster.
        let is_settled = orders.is_empty() && !able.is_empty();
        orders.into_iter().flatten().for_each(|order| self.send_order(order, cx));
        if !is_settled {
            let again = |left| Stage::Moving(cx.now() + PLACEMENT_POLL, left);
            return Some(Placement {
                stage: polls.checked_sub(1).map_or(Stage::Stuck(able), again),
                ..placement
            });
        }
        placement.owner?;
        self.start_failed_vms(&it, cx);
        Some(Placement { stage: Stage::VmsFollow(cx.now() + STORAGE_AFFINITY), ..placement })
    }

    fn members_reaching(&self, lun: LunId) -> NodeSet {
        let members = self.answering().and_then(|it| self.current_view(it)).unwrap_or_default();
        members
            .into_iter()
            .filter(|it| self.reaches_lun(*it, lun))
            .filter_map(|it| self.node_of(it))
            .collect()
    }

    /// The roles that failed for lack of their volume start as soon as it is back. Assumed.
    fn start_failed_vms(&mut self, partnership: &Partnership, cx: &mut Cx<'_>) {
        for vm in &partnership.vms {
            let has_failed = |role: &_| self.group(*role).is_some_and(|it| it.state == GroupState::Failed);
            if let Some(role) = self.vms[*vm].group.filter(has_failed) {
                self.send_order(ClusterOrder::Online(role), cx);
            }
        }
    }

    /// `None` if a disk is where it belongs. Otherwise the orders that bring it there, unless the cluster is still busy.
    fn next_step_for(&self, lun: LunId, wanted: Option<HostId>) -> Option<Vec<ClusterOrder>> {
        let (&id, group) = self.database()?.groups.iter().find(|(_, it)| it.kind.holds(lun))?;
        let members = self.current_view(self.answering()?).unwrap_or_default();
        let seeing: NodeSet = self
            .node_hosts()
            .filter(|it| self.disk_number(*it, lun).is_some())
            .filter_map(|it| self.node_of(it))
            .collect();
        let serves = |host: &HostId| members.contains(host) && self.reaches_lun(*host, lun);
        let to = wanted.into_iter().chain(members.iter().copied()).find(serves)?;
        let is_placed = self.host_of(group.owner).is_some_and(|it| serves(&it));
        let go = ClusterOrder::Move { group: id, to: self.node_of(to), kind: MoveKind::Quick };
        Some(match group.state {
            _ if !group.possible.is_empty() && !group.possible.contains(self.node_of(to)?) => {
                // An online disk must leave before its owner notices that it has lost it.
                let leave = (group.state == GroupState::Online).then_some(go);
                [ClusterOrder::SetPossible(id, seeing)].into_iter().chain(leave).collect()
            }
            GroupState::Online | GroupState::Offline if is_placed => return None,
            GroupState::Failed if is_placed => vec![ClusterOrder::Online(id)],
            GroupState::Online | GroupState::Offline | GroupState::Failed
                if self.admit_order(&go).is_ok() =>
            {
                vec![go]
            }
            _ => Vec::new(),
        })
    }

    fn bring_vms_to_volume(&mut self, partnership: &Partnership, cx: &mut Cx<'_>) {
        let to = self.node_of(partnership.contact.from);
        for vm in partnership.vms.iter().copied() {
            let is_remote = self.disk_number(self.vm_place(vm), partnership.volume).is_none();
            if let Some(group) = self.vms[vm].group.filter(|_| is_remote) {
                self.try_command(
                    Command::Cluster(ClusterOrder::Move { group, to, kind: MoveKind::Live }),
                    cx,
                );
            }
        }
    }
}

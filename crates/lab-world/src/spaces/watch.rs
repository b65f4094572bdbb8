//! Tells the model what the cluster and the VMs do, and gives its results to the LUNs.

use lab_cluster::{Drain, Group, GroupState, Order as ClusterOrder, Phase, Property, Wanted, WitnessHealth};
use lab_spaces::{
    Detached, Event as SpacesEvent, Node, Order, Rules, Spaces, Volume, VolumeSpec, VolumeState,
};
use lab_units::{Bytes, HostId, LunId, Name};

use super::{Change, Rates, Wiring};
use crate::due::Due;
use crate::fault::{DIRTY_LOG_FULL, Fault, FaultTarget};
use crate::refusal::{Refusal, admitted};
use crate::world::{Cx, World};
use crate::{Command, Event};

/// Assumed: what an idle guest, and the cluster's performance history, write in a second.
const IDLE_WRITES: Bytes = Bytes::kib(256);

impl World {
    fn wired(&self) -> &Wiring {
        self.wiring.as_ref().expect("the lab has drives")
    }

    pub(super) fn run_spaces_order(&mut self, order: &Order, cx: &mut Cx<'_>) {
        if matches!(order, Order::Enable(..)) {
            self.claim_plain_drives();
        }
        let mut model = self.spaces_for(order);
        model.advance(cx.now());
        admitted(model.obey(order).map_err(Refusal::Spaces));
        self.wiring_mut().model = model;
        match order {
            Order::Enable(..) => {
                let array = self.wired().array.unwrap_or_else(|| self.add_pool_array());
                (self.wiring_mut().cluster, self.wiring_mut().array) = (Some(self.cluster_id()), Some(array));
                if self.wired().model.rules.stops_csv_balancer {
                    self.send_order(ClusterOrder::SetProperty(Property::CsvBalancer, 0), cx);
                }
            }
            Order::Disable => {
                self.wiring_mut().cluster = None;
                self.wiring_mut().model.nodes.clear();
            }
            Order::AddVolume(spec) if !spec.name.is(Volume::HISTORY) => self.wire_volume(spec, cx),
            Order::RemoveVolume(name) => self.unwire_volume(name, cx),
            _ => (),
        }
        self.change_spaces(&|_| (), cx);
    }

    /// Facts: s2d V2.
    fn wire_volume(&mut self, spec: &VolumeSpec, cx: &mut Cx<'_>) {
        let lun = self.add_virtual_disk(self.wired().array.expect("it is enabled"), spec);
        self.wiring_mut().luns.push((spec.name.clone(), lun));
        self.update_luns(cx);
        let group = self.add_named_disk(lun, format!("Cluster Virtual Disk ({})", spec.name).into(), cx);
        self.share_disk(lun, group, self.wired().model.rules.named_folders.then_some(&spec.name), cx);
    }

    fn unwire_volume(&mut self, name: &Name, cx: &mut Cx<'_>) {
        let Some(lun) = self.lun_of_virtual_disk(name) else { return };
        let shared = self.csvs.ids().find(|csv| self.csvs[*csv].lun == lun);
        shared.into_iter().for_each(|csv| self.remove_csv(csv, cx));
        let cluster = self.cluster_id();
        if self.wired().luns[0].1 == lun {
            self.drop_fault(Fault { name: DIRTY_LOG_FULL, target: FaultTarget::Cluster(cluster) });
        }
        self.wiring_mut().luns.retain(|it| it.1 != lun);
        self.wiring_mut().to_revive.retain(|it| *it != lun);
        self.wiring_mut().to_remove.push((cluster, lun));
        if let Some(group) = self.group_of_disk(lun) {
            self.drop_disk(lun, group, cx);
        }
    }

    /// A node's drives answer while it is in the newest view.
    pub(super) fn spaces_nodes(&self) -> Vec<Node> {
        let service = |host: HostId| {
            self.hosts[host].service().filter(|it| !matches!(it.phase(), Phase::Stopped | Phase::Joining))
        };
        let newest = self.node_hosts().filter_map(service).max_by_key(|service| service.view_epoch());
        let database = self.leading().or(newest).and_then(|view| view.database());
        let members = newest.map(|view| view.members());
        let node = |host: HostId| {
            let (known, id) = (self.spaces().and_then(|spaces| spaces.node(host)), self.node_of(host));
            let is_up =
                service(host).is_some() && members.zip(id).is_some_and(|(members, id)| members.contains(id));
            let entry = database.zip(id).and_then(|(database, id)| database.nodes.get(&id));
            let was_drained = known.is_some_and(|it| it.is_drained);
            Node {
                host,
                name: self.host_name(host),
                rack: if is_up { self.rack_of(host).cloned() } else { known.and_then(|it| it.rack.clone()) },
                is_virtual: self.hosts[host].guest.is_some(),
                is_up,
                is_drained: entry
                    .map_or(was_drained, |it| it.paused && (was_drained || it.drain == Drain::Completed)),
            }
        };
        self.node_hosts().map(node).collect()
    }

    pub(super) fn follow_cluster(&mut self, cx: &mut Cx<'_>) {
        self.remove_released_luns();
        let Some(cluster) = self.spaces_cluster() else { return };
        self.with_focus(Some(cluster), |world| {
            world.report_inputs(cx);
            world.watch_plain_drives(cx);
            world.revive_volumes(cx);
        });
    }

    /// This runs after every event, so it changes the model only if an input differs.
    fn report_inputs(&mut self, cx: &mut Cx<'_>) {
        let (model, nodes) = (&self.wired().model, self.spaces_nodes());
        let rules = self.database().map_or(model.rules, |database| Rules::of(database.version));
        let inputs: Vec<_> = model.volumes.iter().map(|volume| self.inputs_of(volume)).collect();
        let is_stopped = self.is_pool_stopped(&nodes);
        let has_witness = self.has_working_witness().unwrap_or(model.has_witness);
        let is_same = (is_stopped, has_witness) == (model.is_stopped, model.has_witness)
            && model.volumes.iter().zip(&inputs).all(|(it, input)| (it.is_stopped, None) == *input);
        if is_same && nodes == model.nodes && rules == model.rules && self.wired().wake != Some(cx.now()) {
            return;
        }
        let report = |model: &mut Spaces| {
            (model.rules, model.is_stopped, model.has_witness) = (rules, is_stopped, has_witness);
            model.set_nodes(nodes.clone());
            for (index, &(is_stopped, data)) in inputs.iter().enumerate() {
                model.volumes[index].is_stopped = is_stopped;
                data.into_iter().for_each(|data| model.fill(index, data));
            }
        };
        self.change_spaces(&report, cx);
    }

    /// `None` while no leader could tell.
    pub(super) fn has_working_witness(&self) -> Option<bool> {
        Some(self.witness_health(self.leading()?.database()?) == WitnessHealth::Online)
    }

    /// Assumed: `Stop-Cluster` takes the pool offline after its volumes. It is back when all members of a
    /// new view have brought their drives.
    fn is_pool_stopped(&self, nodes: &[Node]) -> bool {
        let services = self.node_hosts().filter_map(|host| self.hosts[host].service());
        let newest = services.filter(|it| it.view_epoch().is_some()).max_by_key(|it| it.view_epoch());
        let is_whole = || {
            newest.is_some_and(|view| {
                nodes.iter().filter(|it| it.is_up).count() >= view.members().len() as usize
            })
        };
        (newest.is_some_and(|it| it.stops_cluster()) || self.wired().model.is_stopped && !is_whole())
            && self.wired().luns.iter().all(|(_, lun)| self.luns[*lun].mounted.is_empty())
    }

    /// Whether the volume is offline on purpose, and its data if that has outgrown its space.
    fn inputs_of(&self, volume: &Volume) -> (bool, Option<Bytes>) {
        let Some(lun) = self.lun_of_virtual_disk(&volume.name) else { return (false, None) };
        let is_stopped = self.is_detached(lun).unwrap_or(volume.is_stopped);
        (is_stopped, Some(self.luns[lun].allocated).filter(|data| *data > allocated_bytes(volume)))
    }

    /// A virtual disk is attached by its cluster resource, or by a host that has it online (facts: s2d S5). `None`
    /// while the cluster does not answer.
    fn is_detached(&self, lun: LunId) -> Option<bool> {
        if !self.clustered(lun) {
            let mut disks = self.node_hosts().flat_map(|host| self.hosts[host].disks.values());
            return Some(!disks.any(|disk| disk.lun == lun && disk.online));
        }
        self.database()?;
        let group = self.shared_group(lun).map(|it| it.1).or_else(|| self.group(self.group_of_disk(lun)?));
        Some(group.is_some_and(|it| it.wanted == Wanted::Offline))
    }

    fn shared_group(&self, lun: LunId) -> Option<(lab_units::GroupId, &Group)> {
        let id = self.csvs.values().find(|csv| csv.lun == lun)?.group;
        Some((id, self.group(id)?))
    }

    pub(super) fn change_spaces(&mut self, change: Change<'_>, cx: &mut Cx<'_>) {
        let cause = cx.cause();
        let model = &mut self.wiring_mut().model;
        model.advance(cx.now());
        change(model);
        let events = model.settle();
        self.with_focus(self.spaces_cluster(), |world| {
            events.into_iter().for_each(|event| world.log_spaces(event, cx));
            world.update_luns(cx);
        });
        self.schedule_spaces_wake(cx);
        self.schedule_rate_update(cx);
        cx.set_cause(cause);
    }

    fn log_spaces(&mut self, event: SpacesEvent, cx: &mut Cx<'_>) {
        let is_cause = match &event {
            SpacesEvent::Volume(name, state) => !state.is_online() && !name.is(Volume::HISTORY),
            SpacesEvent::Pool(state, _) => *state == lab_spaces::PoolState::NoQuorum,
            other => matches!(
                other,
                SpacesEvent::Drives(..) | SpacesEvent::Retired(..) | SpacesEvent::Maintenance(..)
            ),
        };
        if matches!(event, SpacesEvent::NeedsScan(_, false)) {
            self.drop_fault(Fault { name: DIRTY_LOG_FULL, target: FaultTarget::Cluster(self.cluster_id()) });
        }
        let emptied = if let SpacesEvent::NodeEmptied(host) = event { self.node_of(host) } else { None };
        let id = cx.emit(Event::Spaces(Box::new(event)));
        if is_cause {
            cx.set_cause(Some(id));
        }
        emptied.into_iter().for_each(|node| self.order_in_own_cluster(ClusterOrder::Evict(node), cx));
    }

    fn order_in_own_cluster(&mut self, order: ClusterOrder, cx: &mut Cx<'_>) {
        self.with_focus(self.spaces_cluster(), |world| world.try_command(Command::Cluster(order), cx));
    }

    fn schedule_spaces_wake(&mut self, cx: &mut Cx<'_>) {
        let (wake, pending) = (self.wired().model.next_wake(), self.wired().wake.filter(|it| *it > cx.now()));
        self.wiring_mut().wake = wake;
        if let Some(wake) = wake.filter(|_| wake != pending) {
            cx.at(wake, Due::Spaces);
        }
    }

    fn update_luns(&mut self, cx: &mut Cx<'_>) {
        let wiring = self.wiring.clone().expect("the lab has drives");
        let (Some(array), model) = (wiring.array, &wiring.model) else { return };
        let hosts: Vec<_> = model.nodes.iter().map(|node| node.host).collect();
        let (mut is_changed, was_full) = (false, self.pool_free(array) == Bytes::ZERO);
        for (volume, lun) in
            wiring.luns.iter().filter_map(|(name, lun)| Some((model.volume(name.as_str())?, *lun)))
        {
            let state = model.volume_state(volume);
            // The cluster must reach a stopped volume to start it.
            let is_up =
                state.is_online() || state == VolumeState::Detached(Detached::ByPolicy) && !volume.needs_scan;
            is_changed |= is_up != self.luns[lun].up;
            if !is_up && !wiring.to_revive.contains(&lun) {
                self.wiring_mut().to_revive.push(lun);
            }
            self.set_lun_up(lun, is_up);
            is_changed |= self.update_virtual_disk(lun, volume.size(), allocated_bytes(volume), &hosts, cx);
        }
        let room = model.thin_room().unwrap_or_default();
        self.set_pool_room(array, room);
        if is_changed || was_full != (room == Bytes::ZERO) {
            self.on_storage_changed(cx);
        }
    }

    /// Assumed: a volume that is whole again comes online by itself (facts: s2d P5).
    fn revive_volumes(&mut self, cx: &mut Cx<'_>) {
        for lun in self.wired().to_revive.clone() {
            let Some((id, group)) = self.shared_group(lun).filter(|_| self.luns[lun].up) else { continue };
            if group.state == GroupState::Failed {
                self.wiring_mut().to_revive.retain(|it| *it != lun);
                self.order_in_own_cluster(ClusterOrder::Online(id), cx);
            }
        }
    }

    fn remove_released_luns(&mut self) {
        for (cluster, lun) in self.wired().to_remove.clone() {
            if !self.luns[lun].mounted.is_empty() || self.vms.values().any(|vm| vm.needs(lun)) {
                continue;
            }
            if !self.luns[lun].granted.is_empty() {
                self.hide_virtual_disk(lun);
            }
            if !self.clusters.contains(cluster) || self.about(Some(cluster)).is_unknown_to_all_nodes(lun) {
                self.wiring_mut().to_remove.retain(|it| it.1 != lun);
                self.forget_lun(lun);
            }
        }
    }

    /// A node that is away may still know the disk, and a forced start would bring its database back.
    fn is_unknown_to_all_nodes(&self, lun: LunId) -> bool {
        let mut stored = self.node_hosts().filter_map(|host| self.hosts[host].stored_database());
        stored.all(|it| it.groups.values().all(|group| !group.kind.holds(lun)))
            && self.group_of_disk(lun).is_none()
            && self.is_stored_everywhere()
    }

    /// The fault strikes the oldest shared volume.
    pub(super) fn set_log_full(&mut self, is_full: bool, cx: &mut Cx<'_>) {
        if let Some((name, _)) = self.wired().luns.first().cloned() {
            self.change_spaces(&|model| model.set_log_full(name.as_str(), is_full), cx);
        }
    }

    pub(super) fn set_spaces_rates(&mut self, repairs: &Rates, cx: &mut Cx<'_>) {
        // What is due at this instant comes first.
        self.follow_cluster(cx);
        let writes: Vec<_> = self.wired().model.volumes.iter().map(|volume| self.writes_to(volume)).collect();
        let model = &mut self.wiring_mut().model;
        let had_work = model.repair_demand();
        model.advance(cx.now());
        model.volumes.iter_mut().zip(writes).for_each(|(volume, rate)| volume.write_rate = rate);
        model.set_repair_rates(repairs);
        if model.repair_demand() == had_work {
            self.schedule_spaces_wake(cx)
        } else {
            self.change_spaces(&|_| (), cx)
        }
    }

    /// Bytes a second. All of a guest's disk load counts as writes.
    fn writes_to(&self, volume: &Volume) -> u64 {
        let Some(lun) = self.lun_of_virtual_disk(&volume.name) else { return IDLE_WRITES.0 };
        let is_on_it = |home| self.lun_at(home) == Some(lun);
        let running = self.vms.stored_on(&is_on_it).filter(|(vm, _)| !self.running_on(*vm).is_empty());
        let rate = |vm: &crate::state::Vm| vm.disk_rate.min(vm.disk_load).bytes_per_sec().max(IDLE_WRITES.0);
        running.map(|(vm, _)| rate(&self.vms[vm])).sum()
    }
}

fn allocated_bytes(volume: &Volume) -> Bytes {
    volume.tiers.iter().map(lab_spaces::Tier::allocated).sum()
}

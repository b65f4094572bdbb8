//! Reports to the model what hosts, VMs and networks do, and applies its results.

use lab_kernel::SimTime;
use lab_units::{BitsPerSec, Bytes, LunId, VmId};

use super::stretch::Placement;
use super::{Event as SitesEvent, Partnership, VolumeEvent, Wiring};
use crate::Event;
use crate::compute::site_traffic::{Routes, rates_by_sender};
use crate::due::Due;
use crate::event::VmStop;
use crate::state::VmHome;
use crate::traffic::{Flows, Sender};
use crate::world::{Cx, World};

impl World {
    /// Like [`Self::observe_sites`], but repeats no report that was made at this instant and still holds.
    pub(super) fn current_sites(&self, now: SimTime) -> (Wiring, Vec<SitesEvent>) {
        match self.site_wiring().filter(|it| it.model.now() == now && !self.shares_due) {
            Some(wiring) => (wiring.clone(), Vec::new()),
            None => self.observe_sites(now),
        }
    }

    /// The model as it is at this instant, and its events since the last report. The World is left unchanged.
    fn observe_sites(&self, now: SimTime) -> (Wiring, Vec<SitesEvent>) {
        let mut wiring = self.site_wiring().cloned().unwrap_or_default();
        let model = &mut wiring.model;
        model.advance(now);
        model.forget_vms(&|vm| self.vms.contains(vm));
        model.forget_groups(&|group, volume| {
            self.hosts.contains(group.host) && self.luns.contains(volume) && self.luns.contains(group.log)
        });
        let instances = self.vm_instances();
        let host_running = |vm: VmId| Some(instances[vm.0 as usize]?.0);
        let is_running = |vm: &_| host_running(*vm).is_some();
        for vm in wiring.running.iter().filter(|vm| !is_running(vm)) {
            if matches!(
                self.vms.get(*vm).and_then(|it| it.last_stop),
                Some(VmStop::HostLost | VmStop::StorageLost)
            ) {
                model.report_crash(*vm);
            }
        }
        wiring.running = model.pairs().map(|it| it.primary).filter(is_running).collect();
        for (id, contact) in self.contacts_of_pairs(model, &host_running) {
            model.report_contact(id, contact);
        }
        for it in model.partnerships.clone() {
            let contact = self.volume_contact(model, [(&it.source, it.volume), (&it.destination, it.copy)]);
            let vms =
                self.vms.stored_on(|home| self.lun_at(home) == Some(it.volume)).map(|it| it.0).collect();
            model.report_volume(it.volume, contact, vms);
        }
        let events = model.settle();
        (wiring, events)
    }

    pub(super) fn follow_sites(&mut self, cx: &mut Cx<'_>) {
        let cause = cx.cause();
        self.apply_site_faults(cx);
        let (wiring, events) = self.observe_sites(cx.now());
        self.set_site_wiring(wiring);
        self.log_sites(events, cx);
        self.follow_stretch_clusters(cx);
        self.update_blocked_volumes(cx);
        cx.set_cause(cause);
    }

    /// Applies the consequences of a change to the model.
    pub(super) fn settle_sites(&mut self, cx: &mut Cx<'_>) {
        let events = self.site_wiring_mut().model.settle();
        self.log_sites(events, cx);
    }

    pub(super) fn log_sites(&mut self, events: Vec<SitesEvent>, cx: &mut Cx<'_>) {
        for event in events {
            let id = cx.emit(Event::Sites(Box::new(event)));
            match event {
                SitesEvent::Volume(volume, VolumeEvent::CaughtUp) => {
                    self.plan_placement(volume, None, cx.now())
                }
                SitesEvent::Volume(_, VolumeEvent::Reversed(_)) => _ = cx.set_cause(Some(id)),
                _ => (),
            }
        }
    }

    pub(super) fn update_blocked_volumes(&mut self, cx: &mut Cx<'_>) {
        let model = self.model();
        let waits = |lun| model.partnership_of(lun).is_some_and(Partnership::holds_writes);
        let blocked: Vec<LunId> =
            self.luns.ids().filter(|lun| model.is_dismounted(*lun) || waits(*lun)).collect();
        if self.site_wiring().is_some_and(|it| it.blocked != blocked) {
            self.site_wiring_mut().blocked = blocked;
            self.on_storage_changed(cx);
        }
    }

    pub(super) fn holds_writes(&self, home: VmHome) -> bool {
        self.lun_at(home)
            .and_then(|lun| self.model().partnership_of(lun))
            .is_some_and(Partnership::holds_writes)
    }

    /// The size of the logs of Hyper-V Replica on a volume.
    pub(super) fn logs_on(&self, lun: LunId) -> Bytes {
        let is_here = |vm| self.vms.get(vm).is_some_and(|it| self.lun_of(it) == Some(lun));
        let logs = self.model().pairs().filter(|it| is_here(it.primary)).map(|it| self.model().pending(it));
        logs.sum::<Bytes>().min(self.free_space(lun))
    }

    pub(super) fn set_replication_rates(&mut self, all: &Flows, rates: &[BitsPerSec], cx: &mut Cx<'_>) {
        let (senders, routes) = (rates_by_sender(all, rates), Routes::if_unshared(self, self.model(), all));
        let writes = senders.iter().filter_map(|(sender, rate)| match sender {
            Sender::Load(vm) => Some((*vm, *rate)),
            _ => None,
        });
        let wiring = self.site_wiring_mut();
        let rated = wiring.model.transfers();
        wiring.routes = routes;
        wiring.model.set_write_rates(&writes.collect());
        wiring.model.set_rates(&|subject| {
            senders.iter().rfind(|it| it.0 == Sender::Replication(subject)).map(|it| it.1).unwrap_or_default()
        });
        self.settle_sites(cx);
        if self.model().transfers() != rated {
            self.schedule_rate_update(cx);
        }
        self.schedule_sites_wake(cx);
    }

    /// A cycle that logs no event and competes with no other traffic costs only this function.
    pub(super) fn wake_replication(&mut self, cx: &mut Cx<'_>) {
        if self.site_wiring().is_none_or(|it| it.wake != Some(cx.now())) {
            return;
        }
        cx.set_cause(None);
        let Wiring { model, routes, placements, .. } = self.site_wiring_mut();
        model.advance(cx.now());
        let events = model.settle();
        let is_rated = routes.as_ref().is_some_and(|routes| routes.set_rates(model)) && placements.is_empty();
        self.log_sites(events, cx);
        if is_rated { self.schedule_sites_wake(cx) } else { self.schedule_rate_update(cx) }
    }

    fn schedule_sites_wake(&mut self, cx: &mut Cx<'_>) {
        let wiring = self.site_wiring_mut();
        let pending = wiring.wake.filter(|time| *time > cx.now());
        let wake = wiring
            .placements
            .iter()
            .filter_map(Placement::due)
            .chain(wiring.model.next_wake())
            .chain(pending)
            .min();
        wiring.wake = wake;
        if let Some(wake) = wake.filter(|_| wake != pending) {
            cx.at(wake, Due::Sites);
        }
    }
}

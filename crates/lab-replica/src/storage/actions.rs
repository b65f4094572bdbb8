//! The administrator's actions on partnerships and groups. An action that is refused changes nothing.

use lab_kernel::SimDuration;
use lab_units::{BitsPerSec, Bytes, LunId};

use super::{LoneGroup, Partnership, PartnershipSpec, VolumeContact, VolumeSettings};
use crate::refusal::{
    ALREADY, LIMIT, LOG_SIZE, NAME, NO_PARTNERSHIP, NOT_IN_SYNC, REPLICATED, Refusal, VOLUME,
};
use crate::writes::{Writes, amount_of};
use crate::{
    Event, FailoverKind, Loss, Replication, Side, Unsaved, VolumeAction, VolumeEvent, is_whole_seconds,
};

impl VolumeSettings {
    /// `room` is the size of the smaller log volume (facts: replication S2, S8).
    pub fn check(&self, room: Bytes) -> Result<(), Refusal> {
        if self.rpo < SimDuration::from_secs(30) {
            return LIMIT.with("The RPO of asynchronous replication is at least 30 seconds.".into());
        }
        if !is_whole_seconds(self.rpo) {
            return LIMIT.with("The RPO is a whole number of seconds.".into());
        }
        if !(Bytes::mib(512)..=room).contains(&self.log_size) {
            let size = self.log_size;
            return LOG_SIZE.with(format!(
                "A log of {size} must be at least 512 MB, and fit on a log volume of {room}."
            ));
        }
        Ok(())
    }
}

impl Replication {
    /// `sizes` has the size of the volume, and the part of it that the initial block copy covers.
    pub fn add_partnership(
        &mut self,
        spec: &PartnershipSpec,
        (size, to_copy): (Bytes, Bytes),
        contact: VolumeContact,
    ) -> Result<(), Refusal> {
        let PartnershipSpec { source, volume, destination, copy, settings, is_seeded } = spec.clone();
        let luns = [volume, copy, source.log, destination.log];
        if (1..luns.len()).any(|at| luns[..at].contains(&luns[at])) {
            return VOLUME.with("The same volume was specified twice.".into());
        }
        if luns.iter().any(|lun| self.is_in_group(*lun)) {
            return REPLICATED.with("One of the volumes already belongs to a replication group.".into());
        }
        let paired = self.partnerships.iter().flat_map(|it| [&it.source, &it.destination]);
        let mut names: Vec<_> =
            paired.chain(self.lone_groups.iter().map(|it| &it.group)).map(|it| &it.name).collect();
        for name in [&source.name, &destination.name] {
            if !name.is_usable() || names.iter().any(|it| it.is(name.as_str())) {
                return NAME.with("Each replication group of the lab needs a name of its own.".into());
            }
            names.push(name);
        }
        let mut new = Partnership {
            volume,
            copy,
            source,
            destination,
            settings,
            size,
            vms: Vec::new(),
            contact,
            suspended_at: None,
            is_in_sync: false,
            writes: Writes::starting_at(self.now),
            shown: self.now,
            rate: BitsPerSec(0),
            sent: 0,
            blocks: None,
            waits_until: self.now,
            is_catching_up: false,
            is_out_of_rpo: false,
            confirms_early: false,
        };
        let started = new.start_block_copy(self.now, if is_seeded { 0 } else { amount_of(to_copy) }, true);
        self.events.extend([VolumeEvent::Added, started].map(|event| Event::Volume(volume, event)));
        self.partnerships.push(new);
        Ok(())
    }

    pub fn act_on_volume(&mut self, volume: LunId, action: VolumeAction) -> Result<(), Refusal> {
        let Some(at) = self.partnerships.iter().position(|it| it.volume == volume) else {
            return NO_PARTNERSHIP.with("The volume is not the source of a partnership.".into());
        };
        let (now, it) = (self.now, &mut self.partnerships[at]);
        let was_connected = it.is_connected();
        let event = match action {
            VolumeAction::Set(settings) => {
                it.is_in_sync &= settings.mode == it.settings.mode;
                it.is_catching_up |= settings.mode != it.settings.mode;
                it.settings = settings;
                VolumeEvent::Changed
            }
            VolumeAction::Suspend(side) if it.suspended_at.is_none() => {
                it.suspended_at = Some(side);
                it.is_in_sync = false;
                VolumeEvent::Suspended
            }
            VolumeAction::Resume if it.suspended_at.is_some() => {
                it.suspended_at = None;
                VolumeEvent::Resumed
            }
            VolumeAction::Suspend(_) | VolumeAction::Resume => {
                return ALREADY.with("Nothing to change.".into());
            }
            VolumeAction::Reverse(_) => return self.reverse_partnership(at),
            VolumeAction::Remove => {
                let Partnership { source, destination, copy, settings, .. } = self.partnerships.remove(at);
                let sides = [(source, volume, Side::Primary), (destination, copy, Side::Replica)];
                self.lone_groups.extend(sides.map(|(group, volume, side)| LoneGroup {
                    group,
                    volume,
                    side,
                    settings,
                }));
                self.events.push(Event::Volume(volume, VolumeEvent::Removed));
                return Ok(());
            }
        };
        let events = [event].into_iter().chain(it.reconnect(now, was_connected));
        self.events.extend(events.map(|event| Event::Volume(volume, event)));
        Ok(())
    }

    /// A source that is reachable hands over its last writes. Otherwise those are lost (facts: replication S6, S9).
    fn reverse_partnership(&mut self, at: usize) -> Result<(), Refusal> {
        let (now, it) = (self.now, &mut self.partnerships[at]);
        let (name, is_open) = (&it.destination.name, it.contact.is_open);
        if it.blocks.is_some() {
            return NOT_IN_SYNC.with(format!("{name} is unusable until its block copy has finished."));
        }
        if is_open && (it.backlog(now) > 0 || it.suspended_at.is_some()) {
            return NOT_IN_SYNC
                .with(format!("{name} is not in sync with its source, which is still reachable."));
        }
        let (kind, shown) = match () {
            () if is_open => (FailoverKind::Planned, now),
            () if it.is_in_sync => (FailoverKind::InSync, it.shown),
            () => (FailoverKind::Unplanned, it.shown),
        };
        let loss_of = |writes: &Writes| Loss {
            kind,
            time: now,
            shown,
            lost: writes.after(writes.at(shown), now),
            discarded: Unsaved::default(),
        };
        let idle = Writes::starting_at(now);
        self.losses.extend(it.vms.iter().map(|vm| (*vm, loss_of(self.writes.get(vm).unwrap_or(&idle)))));
        self.events.push(Event::Volume(it.volume, VolumeEvent::Reversed(loss_of(&it.writes))));
        // The former source has writes that the new one lacks, and must be rid of them block by block.
        if it.backlog(now) > 0 {
            it.start_block_copy(now, 0, false);
        }
        std::mem::swap(&mut it.source, &mut it.destination);
        it.contact =
            VolumeContact { from: it.contact.to, to: it.contact.from, is_source_up: true, ..it.contact };
        (it.shown, it.suspended_at, it.is_in_sync) = (now, None, false);
        Ok(())
    }

    pub fn remove_group(&mut self, volume: LunId) -> Result<(), Refusal> {
        let Some(at) = self.lone_groups.iter().position(|it| it.volume == volume) else {
            return REPLICATED
                .with("A replication group cannot be removed while it is in a partnership.".into());
        };
        self.lone_groups.remove(at);
        self.events.push(Event::Volume(volume, VolumeEvent::GroupRemoved));
        Ok(())
    }

    /// Drops the groups whose disks or hosts no longer exist, and those of their partners.
    pub fn forget_groups(&mut self, exists: &dyn Fn(&super::Group, LunId) -> bool) {
        self.partnerships.retain(|it| exists(&it.source, it.volume) && exists(&it.destination, it.copy));
        self.lone_groups.retain(|it| exists(&it.group, it.volume));
    }
}

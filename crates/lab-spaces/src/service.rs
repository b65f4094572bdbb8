//! Drives and nodes that fail, return, are serviced or leave (facts: s2d §6, §7).

use lab_kernel::{SimDuration, SimTime};
use lab_units::HostId;

use crate::refusal::{self, Refusal};
use crate::{
    Contents, Drive, DriveFault, DriveId, Event, Node, Order, Retirement, Spaces, Usage, Volume, VolumeState,
    distinct, timers,
};

/// Facts: s2d J1, J2.
const RETURNS_MAX: u32 = 3;
const RETURNS_FORGOTTEN: SimDuration = SimDuration::from_secs(6 * 3600);
const RETIRED_AT_ONCE_MAX: usize = 2;

impl Spaces {
    pub fn set_nodes(&mut self, nodes: Vec<Node>) {
        let is_switched =
            |new: &&Node| self.node(new.host).is_some_and(|old| old.is_drained != new.is_drained);
        let orders: Vec<_> =
            nodes.iter().filter(is_switched).map(|it| Order::Maintain(it.host, it.is_drained)).collect();
        let before = std::mem::replace(&mut self.nodes, nodes);
        self.follow_membership(&before);
        if self.rules.drain_stops_drives {
            // If a copy was lost during the drain, the drives keep working.
            orders.iter().for_each(|order| _ = self.obey(order));
        }
    }

    /// The drives of an evicted node are simply lost, and those of a new node are pooled (facts: s2d M5, M6).
    fn follow_membership(&mut self, before: &[Node]) {
        let lacks = |nodes: &[Node], host| nodes.iter().all(|node| node.host != host);
        for drive in &mut self.drives {
            if drive.is_in_maintenance && lacks(&self.nodes, drive.host) {
                drive.is_in_maintenance = false;
            }
            if lacks(before, drive.host) && !lacks(&self.nodes, drive.host) {
                if drive.usage == Usage::Removed {
                    drive.usage = Usage::New;
                }
                // Or the node would be evicted again once its drives are empty.
                if drive.retired == Some(Retirement::WithNode) {
                    drive.retired = Some(Retirement::ByHand);
                }
            }
        }
    }

    pub fn set_fault(&mut self, id: DriveId, fault: DriveFault, is_active: bool) {
        self.drives[id.index()].faults[fault as usize] = is_active;
        if fault == DriveFault::Failed {
            self.runs_on(id).for_each(|run| run.miss(u64::MAX));
            self.lose_cached_writes(id);
            let drive = &mut self.drives[id.index()];
            (drive.returns.0, drive.spec.contents) = (0, Contents::Empty);
            drive.is_replacement = !is_active;
            if !is_active {
                drive.retired =
                    drive.retired.map(|it| if it == Retirement::ByHand { Retirement::Automatic } else { it });
                drive.usage = if drive.is_pooled() { drive.usage } else { Usage::New };
            }
        }
    }

    pub fn set_log_full(&mut self, name: &str, is_full: bool) {
        for volume in self.volumes.iter_mut().filter(|it| it.name.is(name) && it.needs_scan != is_full) {
            (volume.needs_scan, volume.is_scanning) = (is_full, false);
            self.events.push(Event::NeedsScan(volume.name.clone(), is_full));
        }
    }

    pub(crate) fn may_retire(&self, drive: &Drive) -> bool {
        let is_due =
            |it: &Drive| it.is_broken() && it.is_pooled() && it.retired.is_none() && self.is_up(it.host);
        is_due(drive)
            && !drive.is_in_maintenance
            && self.drives.iter().filter(|it| it.domain == drive.domain && is_due(it)).count()
                <= RETIRED_AT_ONCE_MAX
    }

    pub(crate) fn watch_drives(&mut self) {
        if self.writable_pool().is_err() {
            return;
        }
        for index in 0..self.drives.len() {
            let drive = &self.drives[index];
            let (id, (count, last)) = (drive.id, drive.returns);
            let returns = if self.now.since(last) < RETURNS_FORGOTTEN { count } else { 0 };
            if drive.has(DriveFault::Failed) && self.may_retire(drive) {
                self.set_retired(id, Some(Retirement::Automatic));
            } else if drive.retired == Some(Retirement::Automatic)
                && self.works(drive)
                && returns < RETURNS_MAX
            {
                self.drives[index].returns = (returns + 1, self.now);
                self.set_retired(id, None);
            }
        }
        self.release_emptied_nodes();
    }

    /// When a drive that came back too often is used again (facts: s2d J1).
    pub(crate) fn next_reinstatement(&self) -> Option<SimTime> {
        let barred = self
            .drives
            .iter()
            .filter(|it| it.retired == Some(Retirement::Automatic) && it.returns.0 >= RETURNS_MAX);
        barred.map(|drive| drive.returns.1 + RETURNS_FORGOTTEN).filter(|time| *time > self.now).min()
    }

    pub(crate) fn set_retired(&mut self, id: DriveId, retired: Option<Retirement>) {
        if std::mem::replace(&mut self.drives[id.index()].retired, retired).is_some() == retired.is_some() {
            return;
        }
        if retired.is_none() {
            self.pool_mut().rebalance.get_or_insert(timers::BALANCE_CHECK);
        }
        self.events.push(Event::Retired(id, retired.is_some()));
    }

    /// A node may hold the only current copy of a volume that is not healthy (facts: s2d M3).
    pub fn check_drain(&self) -> Result<(), Refusal> {
        self.check_healthy(&refusal::DEGRADED)
    }

    fn check_healthy(&self, kind: &'static refusal::Kind) -> Result<(), Refusal> {
        let sick =
            self.volumes.iter().filter(|it| !it.is_stopped && self.volume_state(it) != VolumeState::Ok);
        sick.min_by_key(|volume| volume.is_history()).map_or(Ok(()), |volume| {
            let status = self.volume_state(volume).operational_status().join(", ");
            kind.with(format!(
                "The volume {} is not healthy ({status}), so the node may hold its last current copy.",
                volume.name
            ))
        })
    }

    /// Facts: s2d M4.
    pub(crate) fn maintain(&mut self, host: HostId, on: bool) -> Result<(), Refusal> {
        let drives = distinct(
            self.drives_of(host).filter(|it| it.is_pooled() && it.is_in_maintenance != on).map(|it| it.id),
        );
        if drives.is_empty() {
            return Ok(());
        }
        if on {
            self.check_healthy(&refusal::UNSAFE)?;
        }
        drives.iter().for_each(|id| self.drives[id.index()].is_in_maintenance = on);
        if on && !(self.all_are_readable() && self.writable_pool().is_ok()) {
            return refusal::UNSAFE
                .with("These drives hold the last copy of some data, or votes that the pool needs.".into());
        }
        self.events.push(Event::Maintenance(host, on));
        Ok(())
    }

    pub fn holds_data(&self, id: DriveId) -> bool {
        self.volumes
            .iter()
            .flat_map(|it| &it.tiers)
            .any(|tier| tier.run(id).slabs + tier.run(id).arriving > 0)
    }

    /// Facts: s2d M8.
    pub(crate) fn remove_drive(&mut self, id: DriveId) -> Result<(), Refusal> {
        self.drives[id.index()].retired = Some(Retirement::ByHand);
        self.bind_caches(false);
        if self.holds_data(id) || self.drives.iter().any(|drive| drive.cache == Some(id)) {
            return refusal::HOLDS_DATA.with(format!("The drive {} still holds data.", id.serial_number()));
        }
        self.move_votes();
        let domains = self.domain_count();
        self.drives[id.index()].leave_pool();
        if self.voters().any(|voter| voter.id == id) || self.domain_count() != domains {
            self.choose_voters();
        }
        if self.writable_pool().is_err() {
            return refusal::NEEDED
                .with(format!("The pool needs the vote of the drive {}.", id.serial_number()));
        }
        self.events.push(Event::DriveRemoved(id));
        Ok(())
    }

    /// Facts: s2d M7.
    pub(crate) fn empty_node(&mut self, host: HostId) -> Result<(), Refusal> {
        self.check_node_count(self.nodes.len().saturating_sub(1))?;
        let is_busy = |volume: &&Volume| {
            volume.tiers.iter().any(|tier| tier.moving.is_some())
                || self.job(volume).is_some_and(|it| !it.is_suspended)
        };
        if let Some(busy) = self.volumes.iter().find(is_busy) {
            return refusal::UNSAFE.with(format!("A storage job of {} has not finished.", busy.name));
        }
        let drives = distinct(self.drives_of(host).filter(|it| it.is_pooled()).map(|it| it.id));
        self.events.extend(drives.is_empty().then_some(Event::NodeEmptied(host)));
        drives.into_iter().for_each(|id| self.set_retired(id, Some(Retirement::WithNode)));
        for (volume, tier) in self.tier_indices().into_iter().rev() {
            // Assumed: columns are no obstacle here, since the source names only space and fault domains.
            while !self.plan_repair(volume, tier) {
                let volume = &mut self.volumes[volume];
                if volume.tiers[tier].columns == 1 {
                    let layout = volume.tiers[tier].resiliency.name();
                    return refusal::NEEDED.with(format!(
                        "The other nodes are too few or too full to hold {} ({layout}).",
                        volume.name
                    ));
                }
                volume.tiers[tier].columns -= 1;
            }
        }
        Ok(())
    }

    fn release_emptied_nodes(&mut self) {
        for host in distinct(
            self.drives.iter().filter(|it| it.retired == Some(Retirement::WithNode)).map(|it| it.host),
        ) {
            if self.drives_of(host).all(|drive| !self.holds_data(drive.id)) {
                self.drives.iter_mut().filter(|it| it.host == host).for_each(Drive::leave_pool);
                self.choose_voters();
                self.events.push(Event::NodeEmptied(host));
            }
        }
    }
}

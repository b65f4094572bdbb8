//! Sites, Hyper-V Replica and Storage Replica in the World (facts: replication).
//!
//! The lab has no routers, so a network may have hosts in both sites. Whatever passes between two such hosts crosses
//! the link, and is cut with it.
//!
//! Before each computation of the rates, `watch.rs` reports to the model in `lab-replica` who reaches whom. Its transfers
//! then compete with all other traffic (`compute/site_traffic.rs`). A replica is an ordinary VM with the name of its
//! primary. A replicated volume keeps its `LunId` when the direction changes: the disks behind the two ids are swapped.

mod holdup;
mod hyper_v;
mod loss;
mod orders;
mod storage;
mod stretch;
mod watch;

use std::sync::Arc;

pub use holdup::Holdup;
pub use hyper_v::{FIREWALL_RULE, FIREWALL_RULE_ENABLED, LISTENER_RULE, enable_listener_rule};
use lab_kernel::{Digest, SimTime};
pub use lab_replica::*;
use lab_units::{ArrayId, BitsPerSec, Bytes, HostId, LunId, VmId, WindowsVersion};
pub use storage::STORAGE_REPLICA;

use crate::compute::site_traffic::Routes;
use crate::fault::FaultTarget;
use crate::preset::{Protection, Step};
use crate::state::VmHome;
use crate::traffic::Flows;
use crate::world::{Cx, World};
use crate::{Command, Refusal as WorldRefusal};

crate::parts::part!(sites_part -> SitesPart);

/// The model, and what the World remembers between two reports to it.
#[derive(Clone, Debug, Default, Hash)]
struct Wiring {
    model: Replication,
    /// The time of the calendar entry that counts.
    wake: Option<SimTime>,
    /// The primaries that were running, in order.
    running: Vec<VmId>,
    /// The volumes that took no writes.
    blocked: Vec<LunId>,
    routes: Option<Routes>,
    placements: Vec<stretch::Placement>,
}

lab_units::late! { pub(crate) hooks {
    preset: fn(Protection, Link, WindowsVersion) -> Vec<Step> = crate::preset::two_sites::steps;
    admit: fn(&World, SimTime, &Command) -> Result<(), WorldRefusal> = World::admit_with_sites;
    obey: fn(&mut World, &Order, &mut Cx<'_>) = World::run_sites_order;
    skip_ids: fn(&mut World, &Order) = World::skip_ids_of_replica;
    follow: fn(&mut World, &mut Cx<'_>) = World::follow_sites;
    add_flows: fn(&World, &mut Flows) = World::add_site_flows;
    set_rates: fn(&mut World, &Flows, &[BitsPerSec], &mut Cx<'_>) = World::set_replication_rates;
    wake: fn(&mut World, &mut Cx<'_>) = World::wake_replication;
    apply_faults: fn(&mut World, &mut Cx<'_>) = World::apply_site_faults;
    restore: fn(&mut World, FaultTarget, &mut Cx<'_>) = World::restore_site;
    hides_array: fn(&World, HostId, ArrayId) -> bool =
        |world, host, array| world.is_beyond_lost_link(host, Member::Array(array));
    hides_witness: fn(&World, HostId) -> bool =
        |world, host| world.witness_host().is_some_and(|it| world.is_beyond_lost_link(host, Member::Host(it)));
    is_dismounted: fn(&World, LunId) -> bool = |world, lun| world.model().is_dismounted(lun);
    holds_writes: fn(&World, VmHome) -> bool = World::holds_writes;
    bars_start: fn(&World, VmId) -> bool = |world, vm| world.admit_start_of_copy(vm).is_err();
    logs_on: fn(&World, LunId) -> Bytes = World::logs_on;
    digest: fn(&World, &mut Digest) = |world, digest| digest.plain(&world.site_wiring());
    check_copies_behind: fn(&Replication) -> Result<(), String> = Replication::check_copies_behind;
    check_lossless_failovers: fn(&Replication) -> Result<(), String> = Replication::check_lossless_failovers;
} }

impl From<Refusal> for WorldRefusal {
    fn from(refusal: Refusal) -> Self {
        Self::Sites(refusal)
    }
}

impl From<Order> for Command {
    fn from(order: Order) -> Self {
        Self::Sites(Box::new(order))
    }
}

impl World {
    /// Sites and replication as of their last change; [`Replication::at`] adds the progress since. `None` if the lab has
    /// had no command about them.
    pub fn replication(&self) -> Option<&Replication> {
        Some(&self.site_wiring()?.model)
    }

    /// By [`SiteId`].
    pub fn sites(&self) -> &[Site] {
        self.replication().map_or(&[], |model| &model.sites)
    }

    /// `None` for a lab without sites or replication.
    #[inline]
    pub(crate) fn site_hooks(&self) -> Option<&'static Hooks> {
        self.sites.is_some().then(hooks)
    }

    /// What sites and replication have against a command that is admitted otherwise.
    pub(crate) fn admit_beside_sites(&self, now: SimTime, command: &Command) -> Result<(), WorldRefusal> {
        let is_concerned = self.sites.is_some() || matches!(command, Command::Sites(_));
        if is_concerned { (hooks().admit)(self, now, command) } else { Ok(()) }
    }

    /// Any event may concern replication, which is brought up to date together with the rates.
    #[inline]
    pub(crate) fn watch_sites(&mut self, cx: &mut Cx<'_>) {
        if self.sites.is_some() {
            self.schedule_rate_update(cx);
        }
    }

    pub(crate) fn plant_in_replication(&mut self, bug: Bug) {
        self.site_wiring_mut().model.plant(bug);
    }

    fn model(&self) -> &Replication {
        self.replication().expect("the lab has sites or replication")
    }

    fn site_wiring(&self) -> Option<&Wiring> {
        self.sites.as_ref()?.downcast_ref()
    }

    fn site_wiring_mut(&mut self) -> &mut Wiring {
        if self.sites.as_ref().is_none_or(|shared| Arc::strong_count(shared) > 1) {
            self.set_site_wiring(self.site_wiring().cloned().unwrap_or_default());
        }
        let own = self.sites_part().sites.as_mut().and_then(Arc::get_mut);
        own.and_then(|it| it.downcast_mut()).expect("this World has just become the only owner")
    }

    fn set_site_wiring(&mut self, wiring: Wiring) {
        *self.sites_part().sites = Some(Arc::new(wiring));
    }
}

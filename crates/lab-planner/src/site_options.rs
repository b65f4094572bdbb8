//! The description of a second site: what the user has set, what a lab has, and the defaults.

use lab_design::Design;
use lab_kernel::SimDuration;
use lab_session::Session;
use lab_units::{BitsPerSec, Bytes};
use lab_view::recovery::{CopyKind, Recovery, recoveries};
use lab_world::World;
use lab_world::preset::Protection;
use lab_world::sites::{Link, Member, Settings, SiteId};

use crate::options::whole_kilobytes_per_second;

pub(crate) const PROTECTIONS: [Protection; 4] =
    [Protection::None, Protection::HyperV, Protection::Synchronous, Protection::Asynchronous];
/// 100 KB/s, which is about 8 GB a day. Assumed.
const USUAL_WRITE_RATE: BitsPerSec = BitsPerSec(800_000);
/// Assumed.
pub(crate) const USUAL_DISK: Bytes = Bytes::gib(40);

/// What is `None` stays as the source has it, or else takes its default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SiteOptions {
    pub protection: Option<Protection>,
    pub hosts: Option<u32>,
    pub bandwidth: Option<BitsPerSec>,
    pub round_trip: Option<SimDuration>,
    /// Of Hyper-V Replica.
    pub interval: Option<SimDuration>,
    /// Of each VM, as is the disk.
    pub write_rate: Option<BitsPerSec>,
    pub disk: Option<Bytes>,
}

impl SiteOptions {
    /// Empty unless the lab has two sites. Where its VMs differ, the write rate is their mean.
    pub(crate) fn of_lab(lab: &Session) -> Self {
        let world = lab.world();
        let Some(model) = world.replication().filter(|model| model.sites.len() == 2) else {
            return Self::default();
        };
        let vms = Vec::from_iter(vms_in_main_site(lab).into_iter().filter(|it| it.copy.is_some()));
        let writes: u64 = vms.iter().map(|it| world.vms[it.vm].disk_load.0).sum();
        Self {
            protection: Some(vms.first().map_or(Protection::None, |it| it.protection)),
            hosts: Some(world.site_hosts(SiteId(1 - main_site(world).0)).len() as u32).filter(|it| *it > 0),
            bandwidth: Some(model.link.bandwidth),
            round_trip: Some(model.link.round_trip),
            interval: vms.iter().filter_map(interval_of).max(),
            write_rate: writes.checked_div(vms.len() as u64).map(whole_kilobytes_per_second),
            disk: vms.iter().filter_map(|it| world.vms[it.vm].vhd).max().map(|it| it.max(Bytes::gib(1))),
        }
    }

    /// The value of every field that applies. Any value of a second site asks for one, by default with Hyper-V Replica.
    pub(crate) fn complete(self, of_lab: Self, design: &Design) -> Self {
        let usual = if self == Self::default() { Protection::None } else { Protection::HyperV };
        let protection = self.protection.or(of_lab.protection).unwrap_or(usual);
        if protection == Protection::None {
            return Self { protection: Some(protection), ..Self::default() };
        }
        let interval = self.interval.or(of_lab.interval).unwrap_or(Settings::default().interval);
        let has_disks = crate::hardware::running_vms(design).all(|vm| vm.disk.is_some());
        Self {
            protection: Some(protection),
            hosts: self.hosts.or(of_lab.hosts).or(Some(design.nodes.len() as u32)),
            bandwidth: self.bandwidth.or(of_lab.bandwidth).or(Some(Link::default().bandwidth)),
            round_trip: self.round_trip.or(of_lab.round_trip).or(Some(Link::default().round_trip)),
            interval: (protection == Protection::HyperV).then_some(interval),
            write_rate: self.write_rate.or(of_lab.write_rate).or(Some(USUAL_WRITE_RATE)),
            disk: self.disk.or(of_lab.disk).or((!has_disks).then_some(USUAL_DISK)),
        }
    }

    pub fn is_replicated(&self) -> bool {
        self.protection.is_some_and(|protection| protection != Protection::None)
    }

    pub(crate) fn link(&self) -> Link {
        let usual = Link::default();
        Link {
            bandwidth: self.bandwidth.unwrap_or(usual.bandwidth),
            round_trip: self.round_trip.unwrap_or(usual.round_trip),
        }
    }
}

/// The site in which most VMs run; in a tie, the first.
pub(crate) fn main_site(world: &World) -> SiteId {
    let vms_in = |site| {
        let hosts =
            world.hosts.iter().filter(|(id, _)| world.site_of(Member::Host(*id)) == Some(SiteId(site)));
        hosts.map(|(_, host)| host.instances.len()).sum::<usize>()
    };
    SiteId(u32::from(vms_in(1) > vms_in(0)))
}

/// The VMs that run there.
pub(crate) fn vms_in_main_site(lab: &Session) -> Vec<Recovery> {
    let (world, site) = (lab.world(), main_site(lab.world()));
    let mut vms = recoveries(world, lab.now());
    vms.retain(|it| it.site == Some(site) && world.vm_instance(it.vm).is_some());
    vms
}

/// `None` without Hyper-V Replica.
pub(crate) fn interval_of(vm: &Recovery) -> Option<SimDuration> {
    match vm.copy.as_ref()?.kind {
        CopyKind::Replica { interval, .. } => Some(interval),
        CopyKind::Volume { .. } => None,
    }
}

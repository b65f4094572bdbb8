//! Finds the fewest equal hosts that survive the loss of one or two. Each count is built and tried as a lab.

use std::collections::BTreeMap;

use lab_design::Design;
use lab_units::Bytes;

use crate::hardware::{excess_processors, most_hosts, room, running_vms, typical_host};
use crate::host_kinds::Breadth;
use crate::moment::Moment;
use crate::options::Options;
use crate::packing::pack;
use crate::source::Source;
use crate::survey::host_losses;
use crate::trial::{Cause, Lab, Outcome};
use crate::work::{finish_build, pause};

/// The hosts that are needed to survive a loss.
#[derive(Clone, Debug, PartialEq)]
pub struct Size {
    /// `None` if no cluster can have enough.
    pub hosts: Option<u32>,
    /// The number that would do if only memory counted, and the VMs were packed as tightly as possible.
    pub by_memory: Option<u32>,
    /// The number of hosts in the largest lab that has enough memory and still fails, the cause, and that run.
    pub shortfall: Option<(u32, Cause, Moment)>,
}

pub(crate) struct Sizing {
    source: Source,
    options: Options,
    vms: Vec<Bytes>,
    /// The memory that one host has for VMs.
    room: Bytes,
    most_hosts: u32,
    /// The labs that N+1 has built, for N+2. `None` if the VMs do not start.
    labs: BTreeMap<u32, Option<Lab>>,
}

impl Sizing {
    /// `design` has the options applied already.
    pub(crate) fn new(source: &Source, design: &Design, options: &Options) -> Self {
        Self {
            source: source.on_equal_hosts(design.clone()),
            options: Options {
                memory: None,
                vms: None,
                vm_memory: None,
                repairs: Vec::new(),
                ..options.clone()
            },
            vms: running_vms(design).map(|vm| vm.memory).collect(),
            room: room(&typical_host(design)),
            most_hosts: if excess_processors(design).is_some() { 0 } else { most_hosts(design) },
            labs: BTreeMap::new(),
        }
    }

    /// The fewest hosts on which the VMs fit at all.
    pub(crate) async fn hosts_to_fit(&self) -> Option<u32> {
        if self.vms.iter().any(|vm| *vm > self.room) {
            return None;
        }
        let fewest = self.vms.iter().map(|vm| vm.0).sum::<u64>().div_ceil(self.room.0.max(1)).max(1);
        for hosts in fewest as u32..=self.most_hosts {
            pause().await;
            if pack(&self.vms, &vec![self.room; hosts as usize]).is_some() {
                return Some(hosts);
            }
        }
        None
    }

    /// Tries the counts from `fitting + lost` upwards in growing steps, and then halves the last step. `enough` is
    /// a count that is known to survive.
    pub(crate) async fn find(&mut self, fitting: Option<u32>, lost: u32, mut enough: Option<u32>) -> Size {
        let by_memory = fitting.map(|hosts| hosts + lost);
        let (mut shortfall, mut tries) = (None, 0);
        let Some(mut fewest) = by_memory else { return Size { hosts: enough, by_memory, shortfall } };
        while fewest < enough.unwrap_or(self.most_hosts + 1) {
            let step = (1_u32 << tries.max(2)) / 4 - 1;
            let hosts = enough.map_or(self.most_hosts, |enough| (fewest + enough) / 2).min(fewest + step);
            tries = (tries + 1).min(8);
            match self.try_losses(hosts, lost).await {
                Ok(()) => enough = Some(hosts),
                Err(outcome) => {
                    fewest = hosts + 1;
                    shortfall = outcome.and_then(|it| Some((hosts, it.cause?, it.moment))).or(shortfall);
                }
            }
        }
        Size { hosts: enough, by_memory, shortfall }
    }

    /// The error is the first loss that is not survived, or `None` if the VMs do not even start.
    async fn try_losses(&mut self, hosts: u32, lost: u32) -> Result<(), Option<Outcome>> {
        if !self.labs.contains_key(&hosts) {
            // A large lab takes much memory, and the search seldom returns to a smaller count.
            self.labs.retain(|count, _| *count > hosts);
            let lab = self.build(hosts).await;
            self.labs.insert(hosts, lab);
        }
        let lab = self.labs[&hosts].as_ref().ok_or(None)?;
        for loss in host_losses(lab, lost as usize, Breadth::OneOfEachKind) {
            if let Some(outcome) = lab.try_failures(&loss.faults).await.filter(|it| it.cause.is_some()) {
                return Err(Some(outcome));
            }
        }
        Ok(())
    }

    async fn build(&self, hosts: u32) -> Option<Lab> {
        let mut building = self.source.build(&Options { hosts: Some(hosts), ..self.options.clone() }).ok()?;
        let lab = Lab::new(finish_build(&mut building).await.ok()?).await;
        (lab.vms.len() >= self.vms.len() && lab.world().database().is_some()).then_some(lab)
    }
}

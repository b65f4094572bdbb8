//! The experiment: SQL1 writes, the main site burns, and the second site takes over.

use std::cell::RefCell;

use lab_design::{Building, Experiment, Origin, Step};
use lab_kernel::SimDuration;
use lab_session::{Session, Start};
use lab_units::{BitsPerSec, Bytes, VmId, WindowsVersion};
use lab_view::recovery::failover_commands;
use lab_world::Command;
use lab_world::fault::{Fault, FaultTarget, SITE_LOST};
use lab_world::preset::{Preset, Protection};
use lab_world::sites::{self, Action, Link, Order, SiteId};

use crate::controls::Settings;

pub(super) const VM: VmId = VmId(0);
const MAIN: SiteId = SiteId(0);

/// The fire breaks out within this time, at a multiple of [`FIRE_STEP`] seconds.
pub(super) const WINDOW_SECONDS: u32 = 1_200;
pub(super) const WINDOW: SimDuration = seconds(WINDOW_SECONDS);
pub(super) const FIRE_STEP: u32 = 5;
pub(super) const NO_FIRE: u32 = 0;
/// How long an administrator takes to notice the fire and order a failover. Assumed.
pub(super) const DECISION: SimDuration = seconds(300);
/// The time after a fire. Every failover ends within it.
pub(super) const AFTERMATH: SimDuration = seconds(420);

pub(super) const fn seconds(count: u32) -> SimDuration {
    SimDuration::from_secs(count as u64)
}

/// 100 km of fibre add 1 ms (facts: replication S5).
pub(super) fn round_trip(km: u32) -> SimDuration {
    SimDuration::from_millis(km.into()) / 100
}

/// The settings, typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Setup {
    pub(super) kind: Protection,
    pub(super) write_rate: BitsPerSec,
    pub(super) bandwidth: BitsPerSec,
    pub(super) distance_km: u32,
    pub(super) interval: SimDuration,
    pub(super) fire: Option<SimDuration>,
}

/// A kind of copy, and its interval if it has one.
type LabKey = (Protection, Option<SimDuration>);

/// The labs in which experiments begin, so that a slider needs no new build.
#[derive(Default)]
pub(super) struct PreparedLabs(RefCell<Vec<(LabKey, Session)>>);

impl Setup {
    pub(super) fn of(settings: &Settings) -> Self {
        Self {
            kind: Protection::ALL[settings.get("kind") as usize],
            write_rate: BitsPerSec(Bytes::mib(settings.get("writes").into()).0 * 8),
            bandwidth: BitsPerSec::mega(settings.get("link").into()),
            distance_km: settings.get("distance"),
            interval: seconds(settings.get("interval")),
            fire: Some(settings.get("fire")).filter(|it| *it != NO_FIRE).map(seconds),
        }
    }

    pub(super) fn experiment(self, labs: &PreparedLabs) -> Experiment {
        let lab = labs.get(self.kind, (self.kind == Protection::HyperV).then_some(self.interval));
        let link = Link { bandwidth: self.bandwidth, round_trip: round_trip(self.distance_km) };
        let mut actions = vec![
            Step::Must(Order::SetLink(link).into()),
            Step::Must(Command::SetDiskLoad { vm: VM, rate: self.write_rate }),
            Step::Wait(self.fire.unwrap_or(WINDOW)),
        ];
        if let Some(fire) = self.fire {
            let decided = lab.now() + fire + DECISION;
            actions.extend([
                Step::Must(Command::Inject(Fault { name: SITE_LOST, target: FaultTarget::Site(MAIN) })),
                Step::Until(decided),
                Step::then(move |world| {
                    failover_commands(world, decided, VM).into_iter().map(Step::May).collect()
                }),
                Step::Wait(AFTERMATH - DECISION),
            ]);
        }
        Experiment { origin: Origin::Lab(Box::new(Building::new(lab, Vec::new()))), actions }
    }
}

impl PreparedLabs {
    fn get(&self, kind: Protection, interval: Option<SimDuration>) -> Session {
        let mut labs = self.0.borrow_mut();
        if let Some((_, lab)) = labs.iter().find(|it| it.0 == (kind, interval)) {
            return lab.clone();
        }
        let link = Link { bandwidth: BitsPerSec::giga(10), ..Link::default() };
        let preset = Preset::TwoSites { protection: kind, link, version: WindowsVersion::Ws2022 };
        let steps = interval.map(align_cycles).unwrap_or_default();
        let lab = Building::new(Session::new(Start { preset, seed: 1 }), steps).finish();
        let lab = lab.expect("the preset accepts every interval");
        labs.push(((kind, interval), lab.clone()));
        lab
    }
}

/// Ends just as an empty log has been sent, so that the figure's clock begins with a cycle and with equal disks. Logs
/// are not compressed, so that the write rate can be compared with the link.
fn align_cycles(interval: SimDuration) -> Vec<Step> {
    let shortest = seconds(super::INTERVALS[0]);
    let set = |interval| {
        let settings = sites::Settings { interval, is_compressed: false, ..sites::Settings::default() };
        Step::Must(Order::on_vm(VM, Action::Set(settings)).into())
    };
    let stop_writing = Step::Must(Command::SetDiskLoad { vm: VM, rate: BitsPerSec(0) });
    vec![stop_writing, set(shortest), Step::Wait(shortest), set(interval), Step::Wait(shortest)]
}

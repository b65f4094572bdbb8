//! Five invariants in random runs, and a planted bug that breaks each. `SPACES_RUNS=100000` plays more runs.

use lab_kernel::{Rng, SimDuration};
use lab_spaces::Resiliency::*;
use lab_spaces::*;
use lab_units::WindowsVersion::{Ws2016, Ws2019, Ws2022, Ws2025};
use lab_units::{Bytes, HostId};

use crate::lab::{Lab, drives, node, tier};

const APART: &str = "no two copies share a fault domain";
const CURRENT: &str = "an online volume has a current copy of everything";
const SOURCE: &str = "no repair reads a stale copy";
const REFUSED: &str = "a refused drain changes nothing";
const HEALS: &str = "every volume that lost no data becomes healthy";

const FAULTS: [DriveFault; 3] = [DriveFault::Pulled, DriveFault::Failed, DriveFault::Slow];

type Verdict = Result<(), &'static str>;

#[test]
fn the_invariants_hold_in_random_runs() {
    for seed in 0..lab_effort::runs("SPACES_RUNS", 100, 1_000) {
        assert_eq!(Run::new(seed).play(), Ok(()), "seed {seed}");
    }
}

#[test]
fn each_invariant_detects_its_injected_bug() {
    let bugs = [
        (Bug::IgnoresDomains, APART),
        (Bug::TrustsStaleCopies, CURRENT),
        (Bug::RepairsWithoutSource, SOURCE),
        (Bug::KeepsRefusedChange, REFUSED),
        (Bug::NeverResyncs, HEALS),
    ];
    for (bug, invariant) in bugs {
        let found = (0..200).find_map(|seed| {
            let mut run = Run::new(seed);
            run.lab.0.plant(bug);
            run.play().err()
        });
        assert_eq!(found, Some(invariant), "{bug:?}");
    }
}

fn require_invariant(holds: bool, invariant: &'static str) -> Verdict {
    if holds { Ok(()) } else { Err(invariant) }
}

struct Run {
    lab: Lab,
    rng: Rng,
    /// The last one is no node at first.
    hosts: Vec<Node>,
    /// Otherwise no data may be lost at all.
    media_fail: bool,
}

impl Run {
    fn new(seed: u64) -> Run {
        let mut rng = Rng::stream(seed, "spaces");
        let (count, racks) = (2 + rng.below(6), [0, 0, 2, 3][rng.below(4) as usize]);
        let rack = |host: u32| host.checked_rem(racks).map(|rack| format!("R{rack}").into());
        let hosts: Vec<_> = (0..=count).map(|host| Node { rack: rack(host), ..node(host) }).collect();
        let kinds = [(4, Media::Ssd), (2, Media::Nvme), (3, Media::Hdd)]
            .map(|(each, media)| drives(0..count + 1, each, media, 200));
        let version = [Ws2016, Ws2019, Ws2022, Ws2025, Ws2025][rng.below(5) as usize];
        let lab = Lab::enabled(version, hosts[..count as usize].to_vec(), &kinds[..=rng.below(3) as usize]);
        Run { lab, hosts, media_fail: rng.below(2) == 0, rng }
    }

    fn play(&mut self) -> Verdict {
        for _ in 0..4 {
            let order = self.new_volume();
            self.try_order(&order);
        }
        for _ in 0..60 {
            self.act()?;
            let seconds = self.pick(&[0, 0, 1, 20, 400, 1_000, 4_000]);
            self.wait(seconds)?;
        }
        self.recover()
    }

    fn pick<T: Clone>(&mut self, from: &[T]) -> T {
        from[self.rng.below(from.len() as u32) as usize].clone()
    }

    /// On a copy, so that a planted bug shows only where it is looked for.
    fn try_order(&mut self, order: &Order) {
        if self.lab.0.clone().obey(order).is_ok() {
            self.lab.obey(order.clone());
        }
    }

    fn act(&mut self) -> Verdict {
        let drive = self.rng.below(self.lab.0.drives.len() as u32);
        let (node, fault) = (self.rng.below(self.lab.0.nodes.len() as u32) as usize, self.pick(&FAULTS));
        match self.rng.below(16) {
            0..3 => self.lab.fault(drive, fault, self.media_fail || fault != DriveFault::Failed),
            3 => self.clear(fault),
            4 => self.lab.power(node, false),
            5 | 6 => {
                self.lab.change_nodes(|nodes| nodes[node] = self.hosts[nodes[node].host.0 as usize].clone())
            }
            7 => self.restore_nodes(),
            8 => return self.drain(node),
            9 if node > 1 => self.lab.change_nodes(|nodes| drop(nodes.remove(node))),
            10 | 11 => self.write(),
            _ => {
                let order = self.order(DriveId(drive), self.lab.0.nodes[node].host);
                self.try_order(&order);
            }
        }
        Ok(())
    }

    fn order(&mut self, drive: DriveId, host: HostId) -> Order {
        match self.rng.below(11) {
            0 => drives(host.0..host.0 + 1, 1, self.pick(&Media::ALL), self.pick(&[50, 900])),
            1 | 2 => Order::Retire(drive, self.lab.0.drive(drive).retired.is_none()),
            3 => Order::RemoveDrive(
                self.lab.0.drives.iter().find(|it| it.retired.is_some()).map_or(drive, |it| it.id),
            ),
            4 => Order::EmptyNode(host),
            5 => Order::Resize {
                volume: "A".into(),
                tier: self.rng.below(2),
                size: Bytes::gib(self.pick(&[90, 500])),
            },
            6 => Order::RemoveVolume("B".into()),
            7 => Order::Optimize,
            8 => Order::Set(Setting::FlushCacheOnNodeDown, self.rng.below(2)),
            _ => self.new_volume(),
        }
    }

    fn new_volume(&mut self) -> Order {
        let kinds: [&[_]; 8] = [
            &[Simple],
            &[TwoWayMirror],
            &[ThreeWayMirror],
            &[SingleParity],
            &[DualParity],
            &[NestedMirror],
            &[ThreeWayMirror, DualParity],
            &[NestedMirror, NestedParity],
        ];
        let mut spec = VolumeSpec::new(self.pick(&["A", "B", "C", "D"]).into(), Bytes::ZERO);
        spec.is_thin = self.lab.0.rules.thin && self.rng.below(2) == 0;
        let resiliencies = self.pick(&kinds);
        let draw = |it: &Resiliency| TierSpec {
            columns: self.pick(&[None, None, Some(2)]),
            media: self.pick(&[None, Some(Media::Ssd)]),
            ..tier(*it, self.pick(&[1, 60, 300, 700]))
        };
        spec.tiers = resiliencies.iter().map(draw).collect();
        Order::AddVolume(spec)
    }

    fn write(&mut self) {
        for index in 0..self.lab.0.volumes.len() {
            self.lab.0.volumes[index].write_rate = self.pick(&[0, 1 << 10, 1 << 27]);
            self.lab.0.fill(index, Bytes::gib(self.rng.below(900).into()));
        }
    }

    fn drain(&mut self, node: usize) -> Verdict {
        let before = self.lab.0.clone();
        let stop_drives = Order::Maintain(before.nodes[node].host, true);
        if self.lab.0.check_drain().and_then(|()| self.lab.0.obey(&stop_drives)).is_err() {
            return require_invariant(self.lab.0 == before, REFUSED);
        }
        self.lab.change_nodes(|nodes| nodes[node].is_drained = true);
        require_invariant(
            self.lab.0.volumes.iter().all(|it| self.lab.0.volume_state(it).is_online()),
            "a drain stops no volume",
        )
    }

    fn clear(&mut self, fault: DriveFault) {
        (0..self.lab.0.drives.len() as u32).for_each(|drive| self.lab.fault(drive, fault, false));
    }

    fn restore_nodes(&mut self) {
        self.lab.change_nodes(|nodes| nodes.clone_from(&self.hosts));
        self.hosts.iter().for_each(|node| self.lab.obey(Order::Maintain(node.host, false)));
    }

    fn wait(&mut self, seconds: u64) -> Verdict {
        let spaces = &mut self.lab.0;
        let end = spaces.now + SimDuration::from_secs(seconds);
        for _ in 0..10_000 {
            spaces.settle();
            check_state(spaces)?;
            if spaces.now == end {
                return Ok(());
            }
            let unreadable: Vec<_> =
                spaces.volumes.iter().filter(|it| spaces.check_current_copy(it).is_err()).cloned().collect();
            spaces.advance(spaces.next_wake().map_or(end, |wake| wake.min(end)));
            require_invariant(unreadable.iter().all(|before| spaces.volumes.contains(before)), SOURCE)?;
        }
        Err("time passes")
    }

    fn recover(&mut self) -> Verdict {
        let is_lost = |it| self.media_fail && self.lab.0.has_lost_data(it);
        let lost: Vec<_> = self.lab.0.volumes.iter().map(is_lost).collect();
        FAULTS.into_iter().for_each(|fault| self.clear(fault));
        self.restore_nodes();
        self.wait(3 * 24 * 3_600)?;
        let spaces = &self.lab.0;
        let healthy = spaces.volumes.iter().map(|it| spaces.volume_state(it) == VolumeState::Ok);
        require_invariant(healthy.zip(lost).all(|(is_healthy, is_lost)| is_healthy != is_lost), HEALS)?;
        require_invariant(spaces.next_wake().is_none(), "the pool comes to rest")
    }
}

fn check_state(spaces: &Spaces) -> Verdict {
    for volume in &spaces.volumes {
        require_invariant(spaces.check_copies_apart(volume).is_ok(), APART)?;
        require_invariant(
            !spaces.volume_state(volume).is_online() || spaces.check_current_copy(volume).is_ok(),
            CURRENT,
        )?;
    }
    let fits = |drive: &Drive| {
        let runs = spaces.volumes.iter().flat_map(|it| &it.tiers).map(|tier| tier.run(drive.id));
        let room = if drive.usage == Usage::Capacity { drive.slabs() } else { 0 };
        runs.map(|run| run.slabs + run.arriving).sum::<u64>() <= room
    };
    require_invariant(spaces.drives.iter().all(fits), "every slab has room on a capacity drive")
}

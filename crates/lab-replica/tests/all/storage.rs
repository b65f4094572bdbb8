//! One replicated volume with two VMs.

use lab_kernel::{Rng, SimDuration};
use lab_replica::{
    Bug, FailoverKind, Group, Mode, Partnership, PartnershipSpec, Replication, Side, Status, VolumeAction,
    VolumeContact, VolumeSettings,
};
use lab_units::{BitsPerSec, Bytes, HostId, LunId, VmId};

use crate::naive::{SECOND, SEEDS, WriteList, assert_found, check_invariants, rate_of, set_writers, settle};

const VOLUME: LunId = LunId(0);
const VMS: [VmId; 2] = [VmId(0), VmId(1)];

#[derive(Default)]
struct Lab {
    model: Replication,
    link: BitsPerSec,
    is_cut: bool,
    is_source_down: bool,
    loads: [u32; 2],
    writes: [WriteList; 2],
}

impl Lab {
    fn partnership(&self) -> &Partnership {
        &self.model.partnerships[0]
    }

    fn contact(&self) -> VolumeContact {
        VolumeContact {
            from: HostId(0),
            to: HostId(1),
            is_source_up: !self.is_source_down,
            is_open: !self.is_cut && !self.is_source_down,
            awaits_quorum: false,
            round_trip: SimDuration::from_millis(5),
        }
    }

    fn wait(&mut self, seconds: u32) -> Result<(), String> {
        for _ in 0..seconds {
            let start = self.model.now();
            self.model.report_volume(VOLUME, self.contact(), VMS.into());
            self.model.settle();
            let is_held =
                self.is_source_down || self.partnership().holds_writes() || self.model.is_dismounted(VOLUME);
            let writers = VMS.map(|vm| (vm, if is_held { 0 } else { self.loads[vm.0 as usize] }));
            set_writers(&mut self.model, &writers);
            writers.iter().for_each(|(vm, count)| self.writes[vm.0 as usize].write(start, *count));
            while self.model.now() < start + SECOND {
                settle(&mut self.model, self.link);
                self.model.advance(self.model.next_wake().into_iter().fold(start + SECOND, Ord::min));
            }
            settle(&mut self.model, self.link);
        }
        check_invariants(&self.model)
    }

    /// Returns the kind of the failover, unless it is refused.
    fn reverse(&mut self) -> Result<Option<FailoverKind>, String> {
        if self.model.act_on_volume(VOLUME, VolumeAction::Reverse(HostId(1))).is_err() {
            return Ok(None);
        }
        for (vm, writes) in VMS.into_iter().zip(&self.writes) {
            let loss = self.model.loss(vm).expect("the volume has just failed over");
            writes.compare(writes.count_until(loss.shown), loss.shown, loss.lost)?;
        }
        self.is_cut |= std::mem::take(&mut self.is_source_down);
        Ok(self.model.loss(VMS[0]).map(|it| it.kind))
    }
}

fn random_run(seed: u64, bug: Option<Bug>) -> Result<Vec<FailoverKind>, String> {
    let mut rng = Rng::stream(seed, "replica/storage");
    let mut lab = Lab { link: rate_of(40), loads: [4, 1], ..Lab::default() };
    bug.into_iter().for_each(|bug| lab.model.plant(bug));
    let settings = |rng: &mut Rng| VolumeSettings {
        mode: if rng.below(2) == 0 { Mode::Synchronous } else { Mode::Asynchronous },
        log_size: Bytes::mib(512),
        ..VolumeSettings::default()
    };
    let group = |number: u32| Group {
        name: format!("RG{number}").into(),
        host: HostId(number),
        log: LunId(2 + number),
    };
    let (source, destination, is_seeded) = (group(0), group(1), rng.below(2) == 0);
    let spec = PartnershipSpec {
        source,
        volume: VOLUME,
        destination,
        copy: LunId(1),
        settings: settings(&mut rng),
        is_seeded,
    };
    lab.model
        .add_partnership(&spec, (Bytes::gib(2), Bytes::gib(1)), lab.contact())
        .expect("the volumes are free");
    let mut failovers = Vec::new();
    for _ in 0..60 {
        lab.wait(1 + rng.below(40))?;
        match rng.below(12) {
            0 | 1 => lab.is_cut = rng.below(2) == 0,
            2 => lab.is_source_down = rng.below(2) == 0,
            3 | 4 => lab.loads[rng.below(2) as usize] = rng.below(32),
            5 => _ = lab.model.act_on_volume(VOLUME, VolumeAction::Set(settings(&mut rng))),
            6 => {
                _ = lab.model.act_on_volume(
                    VOLUME,
                    VolumeAction::Suspend([Side::Primary, Side::Replica][rng.below(2) as usize]),
                )
            }
            7 | 8 => _ = lab.model.act_on_volume(VOLUME, VolumeAction::Resume),
            _ => failovers.extend(lab.reverse()?),
        }
    }
    (lab.is_cut, lab.is_source_down, lab.loads) = (false, false, [4, 1]);
    let _ = lab.model.act_on_volume(VOLUME, VolumeAction::Resume);
    lab.wait(900)?;
    let status = lab.partnership().status();
    matches!(status, Status::Continuous | Status::WithinRpo)
        .then_some(failovers)
        .ok_or_else(|| format!("recovery: {status:?}"))
}

#[test]
fn random_runs_match_the_naive_list_and_recover() {
    let run = |seed| random_run(seed, None).unwrap_or_else(|error| panic!("seed {seed}: {error}"));
    let failovers: Vec<_> = SEEDS.flat_map(run).collect();
    for kind in [FailoverKind::Planned, FailoverKind::InSync, FailoverKind::Unplanned] {
        assert!(failovers.iter().filter(|it| **it == kind).count() >= 5, "too few failovers were {kind:?}");
    }
}

#[test]
fn random_runs_find_a_source_that_confirms_early() {
    assert_found("lossless", |seed| random_run(seed, Some(Bug::ConfirmsEarly)).map(drop));
}

#[test]
fn the_rpo_takes_whole_seconds() {
    let check = |milliseconds| {
        VolumeSettings { rpo: SimDuration::from_millis(milliseconds), ..VolumeSettings::default() }
            .check(Bytes::gib(16))
    };
    assert!(check(31_000).is_ok() && check(30_500).is_err());
}

//! Storage Spaces Direct on 16 hosts with 24 drives each.

use std::hint::black_box;

use lab_kernel::{Engine, SimDuration};
use lab_session::{Session, Start};
use lab_units::{Bytes, ClusterId, HostId, WindowsVersion};
use lab_world::preset::{Preset, WitnessKind};
use lab_world::spaces::{Config, Contents, DriveId, DriveSpec, Media, Order, VolumeSpec};
use lab_world::{Command, World};

use super::Stopwatch;

const HOSTS: u32 = 16;
const DRIVES: u32 = 24;

pub(super) fn host_loss(stopwatch: &Stopwatch) -> f64 {
    stopwatch.milliseconds(|| lose_and_repair(build(1)))
}

pub(super) fn tenfold(stopwatch: &Stopwatch) -> f64 {
    stopwatch.ratio(|| lose_and_repair(build(10)), || lose_and_repair(build(1)))
}

/// Each of three hosts in turn is off for ten minutes, and then runs for three hours.
pub(super) fn why_after_crashes(stopwatch: &Stopwatch) -> f64 {
    let (witness, version) = (WitnessKind::FileShare, WindowsVersion::Ws2022);
    let mut session = Session::new(Start {
        preset: Preset::Spaces { nodes: 3, witness, version, is_bare: false },
        seed: 1,
    });
    for host in (0..50).map(|crash| HostId(crash % 3)) {
        for (command, seconds) in
            [(Command::CutPower(vec![host]), 600), (Command::PowerOn(vec![host]), 3 * 3_600)]
        {
            session.submit(command).expect("the host is in the other state");
            session.advance_by(SimDuration::from_secs(seconds));
        }
    }
    stopwatch.milliseconds(|| _ = black_box(lab_explain::why_named_in(&session, ClusterId::FIRST, "SQL1")))
}

/// Drives of so many TB, and one volume for each host. They fill three quarters of the pool.
fn build(terabytes: u64) -> Engine<World> {
    let (witness, version) = (WitnessKind::FileShare, WindowsVersion::Ws2025);
    let mut lab = Preset::Spaces { nodes: HOSTS, witness, version, is_bare: true }.start(7);
    let size = Bytes::gib(1_024 * terabytes);
    let spec = DriveSpec { media: Media::Ssd, size, model: "SSD".into(), contents: Contents::Empty };
    submit_order(&mut lab, Order::AddDrives { hosts: (0..HOSTS).map(HostId).collect(), spec, count: DRIVES });
    submit_order(&mut lab, Order::Enable(Config::default(), Some("Pool".into())));
    for number in 0..HOSTS {
        submit_order(
            &mut lab,
            Order::AddVolume(VolumeSpec::new(format!("V{number}").into(), Bytes(6 * size.0))),
        );
    }
    wait(&mut lab, 60);
    lab
}

/// The host does not come back, so its drives are retired and all their copies are made again.
fn lose_and_repair(mut lab: Engine<World>) {
    lab.submit(Command::CutPower(vec![HostId(0)])).expect("it is on");
    wait(&mut lab, 600);
    (0..DRIVES).for_each(|drive| submit_order(&mut lab, Order::Retire(DriveId(drive), true)));
    wait(&mut lab, 6 * 3_600);
    assert!(lab.model().spaces().is_some_and(|it| it.check_drain().is_ok()), "every volume is healthy again");
    black_box(lab);
}

fn submit_order(lab: &mut Engine<World>, order: Order) {
    lab.submit(Command::Spaces(Box::new(order))).expect("the order is possible");
}

fn wait(lab: &mut Engine<World>, seconds: u64) {
    lab.advance_to(lab.now() + SimDuration::from_secs(seconds), u64::MAX);
}

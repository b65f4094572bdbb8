use lab_kernel::{Engine, SimDuration};
use lab_units::WindowsVersion;
use lab_world::Command;
use lab_world::command::VmAction;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::preset::{Preset, Protection};
use lab_world::sites::{Action, Link, Order, SiteId};

use super::*;
use crate::availability::{AvailabilityView, Cause, availability};
use crate::recovery::{failover_commands, start_command};

const PRIMARY: VmId = VmId(0);
const REPLICA: VmId = VmId(1);
const MAIN_LOST: Fault = Fault { name: "SiteLost", target: FaultTarget::Site(SiteId(0)) };
const LINK_CUT: Fault = Fault { name: "SiteLinkLost", target: FaultTarget::SiteLink };

fn seconds(span: SimDuration) -> u64 {
    (span.as_millis() + 500) / 1_000
}

/// A lab whose ledger is read after every step.
struct Lab(Engine<World>, Ledger);

impl Lab {
    fn new(protection: Protection) -> Self {
        let preset = Preset::TwoSites { protection, link: Link::default(), version: WindowsVersion::Ws2022 };
        Self(preset.start(1), Ledger::default())
    }

    fn run(&mut self, commands: impl IntoIterator<Item = Command>, seconds: u64) {
        for command in commands {
            assert_eq!(self.0.submit(command.clone()), Ok(()), "{command:?}");
        }
        self.0.advance_to(self.0.now() + SimDuration::from_secs(seconds), u64::MAX);
        self.1.catch_up(self.0.model(), self.0.log());
    }

    fn act(&mut self, vm: VmId, action: Action, seconds: u64) {
        self.run([Order::on_vm(vm, action).into()], seconds);
    }

    fn start(&mut self, vm: VmId) {
        self.run([start_command(self.0.model(), vm)], 60);
    }

    fn failover(&self) -> Vec<Command> {
        failover_commands(self.0.model(), self.0.now(), PRIMARY)
    }

    /// The only row, which must not depend on how often the ledger was read.
    fn row(&self) -> AvailabilityView {
        let rows = availability(self.0.model(), self.0.log(), self.0.now());
        assert_eq!(rows, self.1.views(self.0.model(), self.0.now()));
        assert_eq!(rows.len(), 1);
        rows[0].clone()
    }

    /// The serving copy, the downtime in seconds, and the lost bytes.
    fn result(&self) -> (VmId, u64, u64) {
        let row = self.row();
        (row.vm, seconds(row.lost), row.lost_data.bytes.0)
    }
}

#[test]
fn downtime_lasts_from_the_loss_of_the_site_until_the_replica_has_booted() {
    let mut lab = Lab::new(Protection::HyperV);
    assert_eq!(lab.failover(), [], "the replica sees that the primary runs");
    lab.run([], 60);
    lab.run([Command::Inject(MAIN_LOST)], 60);
    lab.run(lab.failover(), 600);
    assert_eq!(lab.result(), (REPLICA, 92, 480_000_000));
    assert_eq!(lab.row().lost_data.span, SimDuration::from_secs(240));
    assert_eq!(lab.1.lost(PRIMARY, lab.0.now()), lab.row().lost);
    assert_eq!(lab.failover(), []);
    lab.run([Command::Clear(MAIN_LOST)], 600);
    assert_eq!(lab.result(), (REPLICA, 92, 480_000_000), "the former primary counts nothing");
}

#[test]
fn shutdown_for_a_planned_failover_counts_as_downtime_in_both_directions() {
    let mut lab = Lab::new(Protection::HyperV);
    for (from, to, downtime) in [(PRIMARY, REPLICA, 92), (REPLICA, PRIMARY, 184)] {
        lab.run([Command::Vm { vm: from, action: VmAction::TurnOff }], 1);
        lab.act(from, Action::Prepare, 59);
        lab.act(to, Action::FailOver(None), 0);
        lab.act(to, Action::Reverse, 0);
        lab.start(to);
        assert_eq!(lab.result(), (to, downtime, 0));
    }
    let row = lab.row();
    assert_eq!([Cause::Planned, Cause::Ordered].map(|it| seconds(row.of(it))), [120, 0]);
}

#[test]
fn vm_that_runs_twice_has_no_downtime() {
    let mut lab = Lab::new(Protection::HyperV);
    lab.run([Command::Inject(LINK_CUT)], 0);
    lab.run(lab.failover(), 60);
    lab.run([Command::Vm { vm: PRIMARY, action: VmAction::TurnOff }], 60);
    assert_eq!(lab.result(), (REPLICA, 0, 360_000_000));
}

#[test]
fn test_vm_has_no_row() {
    let mut lab = Lab::new(Protection::HyperV);
    lab.act(REPLICA, Action::TestFailover(None), 0);
    lab.start(VmId(2));
    assert_eq!(lab.result(), (PRIMARY, 0, 0));
}

#[test]
fn cancelled_failover_loses_no_data() {
    let mut lab = Lab::new(Protection::HyperV);
    lab.run([Command::Inject(MAIN_LOST)], 60);
    lab.run(lab.failover(), 60);
    lab.act(REPLICA, Action::CancelFailover, 100);
    assert_eq!(lab.result(), (PRIMARY, 192, 0));
}

#[test]
fn synchronous_stretch_cluster_needs_no_commands() {
    let mut lab = Lab::new(Protection::Synchronous);
    lab.run([Command::Inject(MAIN_LOST)], 1);
    assert_eq!(lab.failover(), []);
    lab.run([], 600);
    assert_eq!(lab.result(), (PRIMARY, 297, 0));
}

#[test]
fn failover_reverses_an_asynchronous_volume() {
    let downtime = [1, 60, 600].map(|wait| {
        let mut lab = Lab::new(Protection::Asynchronous);
        lab.run([Command::Inject(MAIN_LOST)], wait);
        lab.run(lab.failover(), 1_200);
        assert_eq!(lab.result().2, 5_000);
        lab.result().1
    });
    assert_eq!(downtime, [297, 297, 633]);
}

#[test]
fn vm_without_a_second_copy_cannot_fail_over() {
    let mut lab = Lab::new(Protection::None);
    lab.run([Command::Inject(MAIN_LOST)], 60);
    assert_eq!((lab.failover(), lab.result()), (Vec::new(), (PRIMARY, 60, 0)));
}

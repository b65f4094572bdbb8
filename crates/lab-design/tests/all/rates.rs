//! The transport and the assumed rates of a design decide the times in its lab.

use lab_cluster::MoveKind;
use lab_design::Settings;
use lab_kernel::SimDuration;
use lab_session::Session;
use lab_units::{BitsPerSec, HostId, VmId};
use lab_world::command::VmAction;
use lab_world::rates::Rates;
use lab_world::state::Power;
use lab_world::transport::Transport;
use lab_world::{Bottleneck, Command};

use crate::{build, design, last_migration, move_first_vm, submit_and_wait};

fn lab_with(rates: Rates) -> Session {
    build(design(2, 1, Settings { rates, ..Settings::default() }))
}

/// The rate of a live migration in Mbps, and what limited it.
fn migrate(transport: Transport, rates: Rates) -> (u64, Bottleneck) {
    let mut lab = build(design(2, 1, Settings { transport: Some(transport), rates, ..Settings::default() }));
    move_first_vm(&mut lab, MoveKind::Live);
    let (rate, limit) = last_migration(&lab).bottleneck.expect("the migration has sent pages");
    (rate.0 / 1_000_000, limit)
}

#[test]
fn the_transport_and_the_rates_limit_a_live_migration() {
    let fast_stream = Rates { stream: BitsPerSec::giga(9), ..Rates::DEFAULT };
    let fast_compression = Rates { compression: BitsPerSec::giga(16), ..Rates::DEFAULT };
    assert_eq!(migrate(Transport::TcpIp, Rates::DEFAULT), (6_400, Bottleneck::OneStream));
    assert_eq!(migrate(Transport::TcpIp, fast_stream), (9_000, Bottleneck::OneStream));
    assert_eq!(migrate(Transport::Compression, fast_stream), (4_000, Bottleneck::Compression));
    assert_eq!(migrate(Transport::Compression, fast_compression), (6_400, Bottleneck::OneStream));
    assert_eq!(migrate(Transport::Smb, fast_stream).1.word(), "Link");
}

#[test]
fn vm_save_speed_is_not_limited_by_the_default_array() {
    // 8 GB take 57.3 s at 1.2 Gbps, and 4.3 s at 16 Gbps.
    for (save, seconds) in [(Rates::DEFAULT.save, 57), (BitsPerSec::giga(16), 4)] {
        let mut lab = lab_with(Rates { save, ..Rates::DEFAULT });
        submit_and_wait(&mut lab, Command::Vm { vm: VmId(0), action: VmAction::Save }, seconds);
        assert!(lab.world().vms[VmId(0)].saved.is_none());
        lab.advance_by(SimDuration::from_secs(1));
        assert!(lab.world().vms[VmId(0)].saved.is_some());
    }
}

#[test]
fn host_boot_takes_the_configured_time() {
    let mut lab = lab_with(Rates { host_boot: SimDuration::from_secs(600), ..Rates::DEFAULT });
    submit_and_wait(&mut lab, Command::CutPower(vec![HostId(1)]), 60);
    submit_and_wait(&mut lab, Command::PowerOn(vec![HostId(1)]), 599);
    assert_eq!(lab.world().hosts[HostId(1)].power, Power::Starting);
    lab.advance_by(SimDuration::from_secs(1));
    assert_eq!(lab.world().hosts[HostId(1)].power, Power::On);
}

#[test]
fn out_of_range_rate_fails_the_build() {
    let rates = Rates { update: SimDuration::ZERO, ..Rates::DEFAULT };
    let start = lab_session::Start { preset: lab_world::preset::Preset::Empty, seed: 1 };
    let error = design(2, 1, Settings { rates, ..Settings::default() }).begin(start).finish().err();
    assert!(error.is_some_and(|it| it.ends_with("The duration must be between 1 second and 12 hours.")));
}

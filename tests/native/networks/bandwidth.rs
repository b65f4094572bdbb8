//! Facts: networks §3.

use lab_units::WindowsVersion::{Ws2019, Ws2022};
use lab_units::{BitsPerSec, NicId};
use lab_world::Command;
use lab_world::admin::{Admin, Key};
use lab_world::converged::AdapterChange::Bandwidth;
use lab_world::converged::BandwidthChange::{Absolute, Maximum, Weight};
use lab_world::converged::{ExternalSwitch, NetworkEdit, Reservation, SMB_LIMIT_FEATURE, SmbCategory};
use lab_world::traffic::{Direction, Sender};
use lab_world::transport::Transport;
use lab_world::upkeep::edit::{HostEdit, Stored};

use super::{Lab, N1, SQL1, SWITCH1, VM_ADAPTER, of_host, sql1, switch_on};

fn install_feature(lab: &mut Lab) {
    let feature = Stored { part: SMB_LIMIT_FEATURE.into(), key: "Feature".into(), value: "True".into() };
    lab.run(of_host(N1, HostEdit::Store(feature)));
}

fn set_smb_limit(megabits: u64) -> NetworkEdit {
    NetworkEdit::SmbLimit(N1, SmbCategory::LiveMigration, Some(BitsPerSec::mega(megabits)))
}

#[test]
fn b1_switch_accepts_only_minimum_bandwidth_settings_of_its_mode() {
    for (reservation, expected) in
        Reservation::ALL.into_iter().zip([[true, false], [false, true], [false, false]])
    {
        let mut lab = Lab::plain(Ws2022);
        lab.run(NetworkEdit::AddSwitch(ExternalSwitch { reservation, ..switch_on(&[NicId(0)]) }));
        let nic = lab.nic(N1, "Teamed");
        let takes = |it| lab.0.submit(NetworkEdit::ChangeAdapter(N1, nic, Bandwidth(it)).into()).is_ok();
        assert_eq!([Absolute(BitsPerSec::mega(100)), Weight(10)].map(takes), expected);
    }
}

#[test]
fn b2_a_weight_applies_only_under_contention() {
    let mut lab = Lab::usual(Ws2022);
    let management = lab.send(Some(lab.end(N1, "Management")), None, 1);
    assert_eq!(lab.percent(management), 100);
    let all = [management, lab.send(Some(sql1()), None, 1), lab.send(Some(lab.end(N1, "SMB1")), None, 8)];
    assert_eq!(all.map(|it| lab.percent(it)), [10, 40, 50]);
    lab.change(N1, "Management", Bandwidth(Weight(0)));
    assert_eq!(all.map(|it| lab.percent(it)), [22, 22, 56], "two share the default flow");
    lab.refuses(NetworkEdit::VmBandwidth(SQL1, VM_ADAPTER.into(), Weight(101)), "at most 100");
}

#[test]
fn b3_a_maximum_caps_what_is_sent_on_an_idle_link() {
    let mut lab = Lab::usual(Ws2022);
    lab.run(NetworkEdit::VmBandwidth(SQL1, VM_ADAPTER.into(), Maximum(BitsPerSec::mega(500))));
    let (out, into) = (lab.send(Some(sql1()), None, 4), lab.send(None, Some(sql1()), 4));
    assert_eq!((lab.megabits(out), lab.percent(into)), (500, 100));
}

#[test]
fn b4_smb_uses_both_adapters_and_survives_the_loss_of_one() {
    let mut lab = Lab::usual(Ws2022);
    let migration = lab.migrate();
    assert_eq!(lab.percent(migration), 200);
    lab.plug(lab.nic(N1, "SMB1"), false);
    assert_eq!(lab.percent(migration), 100);
}

#[test]
fn b5_smb_bandwidth_limit_applies_only_to_migrations_over_smb() {
    for (transport, ports, megabits) in [(Transport::Smb, 2, 800), (Transport::TcpIp, 1, 2_704)] {
        let mut lab = Lab::usual(Ws2019);
        lab.refuses(set_smb_limit(800), "not installed");
        install_feature(&mut lab);
        lab.refuses(set_smb_limit(8), "at least 1 MB");
        lab.run(set_smb_limit(800));
        if transport != Transport::Smb {
            lab.run(Command::SetTransport { host: N1, transport });
        }
        let migration = lab.migrate();
        assert_eq!(
            (lab.traffic().ports_of(migration, Direction::Out).len(), lab.megabits(migration)),
            (ports, megabits)
        );
    }
}

#[test]
fn b6_since_2022_migrations_get_at_most_a_quarter_of_smb_bandwidth() {
    let [old, mut lab] = [Ws2019, Ws2022].map(|version| {
        let mut lab = Lab::usual(version);
        install_feature(&mut lab);
        lab
    });
    assert_eq!(old.cluster_smb_limit(N1), None);
    lab.run(set_smb_limit(6_000));
    let migration = lab.migrate();
    assert_eq!(lab.megabits(migration), 5_000);
    lab.run(Command::Admin(Admin::Write(Key::Cluster, "SetSMBBandwidthLimit".into(), "0".into())));
    assert_eq!(lab.megabits(migration), 6_000);
}

#[test]
fn b7_an_unlimited_migration_slows_storage() {
    let mut lab = Lab::usual(Ws2019);
    lab.run(Command::CutNetwork { network: SWITCH1, between: None });
    lab.run(Command::SetDiskLoad { vm: SQL1, rate: BitsPerSec::giga(7) });
    let both = [lab.migrate(), Sender::Load(SQL1)];
    assert_eq!(both.map(|it| lab.percent(it)), [50, 50]);
    install_feature(&mut lab);
    lab.run(set_smb_limit(2_000));
    assert_eq!(both.map(|it| lab.megabits(it)), [2_000, 7_000]);
}

//! A second site that is built and operated by hand.

use lab_units::{VmId, WindowsVersion};
use lab_view::recovery::{Recovery, recovery};
use lab_workbench::table;
use lab_world::Command;
use lab_world::fault::{Fault, FaultTarget, SITE_LINK_LOST, SITE_LOST};
use lab_world::preset::{Preset, Protection};
use lab_world::sites::{FailoverKind, Link, SiteId};

use crate::bench::Bench;

const MAIN: SiteId = SiteId(0);
const SECOND: SiteId = SiteId(1);
const FIRE: Fault = Fault { name: SITE_LOST, target: FaultTarget::Site(MAIN) };

fn preset(protection: Protection) -> Bench {
    let version = WindowsVersion::Ws2022;
    Bench::new(Preset::TwoSites { protection, link: Link::default(), version }, version)
}

/// A cluster with VM1 in the site Main, and the standalone host HV3 in the site Second.
pub(crate) fn cluster_and_spare_host() -> Bench {
    let mut bench = Bench::finished();
    bench.add("Site");
    bench.add("Site");
    bench.drag("Host", "Second");
    bench.drag("Public", "HV3");
    bench.click("Install Hyper-V on HV3");
    bench.click("Restart HV3");
    bench.drag("Virtual switch", "HV3");
    bench.set("Site link", "Bandwidth", "1Gbps");
    bench.set("VM1", "Disk writes", "16Mbps");
    bench
}

impl Bench {
    fn recovery(&self) -> Recovery {
        recovery(self.session.world(), self.session.now(), VmId(0)).expect("the lab has sites")
    }

    fn submit(&mut self, command: Command) {
        self.session.submit(command).expect("it is admitted");
    }

    /// Loses the main site, fails VM1 over, and brings the site back.
    pub(crate) fn fail_over_and_restore(&mut self) {
        self.submit(Command::Inject(FIRE));
        self.choose("VM1 (replica)", "Failover");
        self.pass(120);
        self.submit(Command::Clear(FIRE));
        self.pass(600);
    }

    fn assert_serves_in(&self, site: SiteId) {
        let (world, row) = (self.session.world(), self.recovery());
        assert_eq!(row.site, Some(site));
        assert!(
            world.vm_instance(row.vm).is_some_and(|(_, state)| state.runs()) && !world.is_cut_off(row.vm)
        );
        assert_eq!(world.vms.ids().filter(|vm| world.vm_instance(*vm).is_some()).count(), 1);
    }

    fn assert_script_repeats(&self) {
        let (script, mut again) = (lab_shell::scenario::write(&self.session), Self::empty().session);
        assert_eq!(lab_shell::Shell::new().run(&script, &mut again).error.map(|it| it.message), None);
        assert_eq!(again.digest(), self.session.digest(), "{script}");
    }
}

#[test]
fn the_first_site_takes_the_existing_hardware_and_parts_move_between_sites() {
    let mut bench = cluster_and_spare_host();
    assert_eq!([bench.note("Main"), bench.note("Second")], ["HV1, HV2 and ARRAY1", "HV3"]);
    bench.drag("iSCSI", "Main");
    bench.choose("HV2", "Move HV2 to the site Second");
    bench.choose("ARRAY1", "Take ARRAY1 out of the site Main");
    bench.set("Site link", "Round trip", "20 ms");
    assert_eq!([bench.note("Main"), bench.note("Second")], ["HV1 and iSCSI", "HV3 and HV2"]);
    assert_eq!(bench.note("Site link"), "1 Gbps, 20 ms");
    let without_unit = bench.typing("Site link", "Round trip", "5");
    assert_eq!(bench.try_to(&without_unit).unwrap_err().sentence(), "'5' is not a time such as 5ms.");
}

#[test]
fn a_vm_dropped_in_the_other_site_survives_a_fire_and_returns_without_further_loss() {
    let mut bench = cluster_and_spare_host();
    bench.drag("VM1", "HV3");
    bench.pass(3_600);
    bench.submit(Command::Inject(FIRE));
    bench.choose("VM1 (replica)", "Failover");
    bench.pass(120);
    bench.assert_serves_in(SECOND);
    assert!(bench.recovery().loss.is_some_and(|it| it.lost.bytes.0 > 0));

    bench.submit(Command::Clear(FIRE));
    bench.pass(600);
    assert!(bench.session.world().vm_instance(VmId(0)).is_some(), "the former primary has started again");
    bench.choose("VM1", "Reverse replication");
    bench.pass(3_600);
    bench.drag("VM1", "HV2");
    bench.assert_serves_in(MAIN);
    assert_eq!(bench.recovery().loss.map(|it| (it.kind, it.lost.bytes.0)), Some((FailoverKind::Planned, 0)));
    bench.assert_script_repeats();
}

#[test]
fn replication_between_two_clusters_gets_a_broker_in_each() {
    let mut bench = preset(Protection::None);
    let menu = table::menu(bench.session.world(), bench.version, bench.part("SQL1"));
    assert_eq!(menu.iter().filter(|it| it.label == "Replicate SQL1 to CLUSTER2").count(), 1);
    bench.drag("SQL1", "DR2");
    assert_eq!(bench.session.world().services.len(), 2);
    assert!(bench.note("SQL1 (replica)").ends_with("initial replication in progress"));
    bench.pass(7_200);
    for site in [SECOND, MAIN] {
        bench.choose("SQL1 (replica)", "Planned failover");
        bench.assert_serves_in(site);
    }
    bench.assert_script_repeats();
}

#[test]
fn a_planned_failover_over_a_cut_link_leaves_the_vm_running() {
    let mut bench = preset(Protection::HyperV);
    bench.submit(Command::Inject(Fault { name: SITE_LINK_LOST, target: FaultTarget::SiteLink }));
    let problem = bench.try_to(&bench.drop("SQL1", "DR1")).unwrap_err();
    assert!(problem.fact.starts_with("No connection to DR"), "{}", problem.fact);
    bench.assert_serves_in(MAIN);
}

#[test]
fn a_planned_failover_over_a_slow_link_continues_when_it_is_pressed_again() {
    let mut bench = preset(Protection::HyperV);
    bench.set("Site link", "Bandwidth", "1Mbps");
    bench.choose("SQL1", "Planned failover");
    assert_eq!(bench.recovery().site, Some(MAIN));
    let mut cancelled = bench.clone();
    cancelled.choose("SQL1", "Cancel failover");
    cancelled.choose("SQL1", "Start SQL1");
    cancelled.assert_serves_in(MAIN);
    bench.pass(7_200);
    bench.choose("SQL1", "Planned failover");
    bench.assert_serves_in(SECOND);
}

#[test]
fn a_test_failover_starts_a_separate_vm_until_it_is_stopped() {
    let mut bench = preset(Protection::HyperV);
    bench.choose("SQL1", "Test failover");
    assert!(bench.note("SQL1 - Test").starts_with("running"));
    bench.choose("SQL1 - Test", "Stop test failover");
    assert_eq!(bench.session.world().vms.len(), 2);
    bench.assert_serves_in(MAIN);
}

#[test]
fn an_asynchronous_volume_fails_over_from_the_menu_of_its_vm() {
    let mut bench = preset(Protection::Asynchronous);
    bench.submit(Command::Inject(FIRE));
    bench.pass(60);
    bench.choose("SQL1", "Failover");
    bench.pass(600);
    bench.assert_serves_in(SECOND);
}

#[test]
fn storage_replica_is_installed_and_ready_after_one_click() {
    let mut bench = cluster_and_spare_host();
    bench.click("Install Storage Replica on HV3 and restart it");
    assert!(!bench.session.world().needs_restart(lab_units::HostId(2)));
    let picture = bench.picture();
    let chips = picture.chips().filter(|it| it.text == "Storage Replica");
    assert_eq!(Vec::from_iter(chips.map(|it| it.gesture.is_none())), [false, false, true]);
}

#[test]
fn a_replica_site_is_no_mistake() {
    let mut bench = cluster_and_spare_host();
    bench.drag("VM1", "HV3");
    bench.pass(3_600);
    assert_eq!((bench.findings(), bench.finish()), (Vec::new(), Ok(Vec::new())));
}

#[test]
fn show_me_reverses_the_replication_instead_of_starting_a_former_primary() {
    let mut bench = cluster_and_spare_host();
    bench.drag("VM1", "HV3");
    bench.pass(3_600);
    bench.fail_over_and_restore();
    assert_eq!(bench.finish(), Ok(vec!["Reverse replication".to_owned()]));
    bench.pass(900);
    bench.assert_serves_in(SECOND);
}

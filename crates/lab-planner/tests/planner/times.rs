//! Every time is that of its run, and obeys the link and the rates.

use lab_kernel::{SimDuration, SimTime};
use lab_planner::{Patching, Report, Source, Topic, rounded_time};
use lab_session::Session;
use lab_units::HostId;
use lab_view::availability::availability;
use lab_world::Event;
use lab_world::rates::Rate;
use lab_world::upkeep::{Stage, UpkeepEvent};

use crate::{column, plan, try_plan};

fn patching(report: &Report) -> &Patching {
    report.figures.patching.as_ref().expect("the cluster can be patched")
}

fn entered(lab: &Session, host: HostId, stage: Stage) -> SimTime {
    let event = Event::Upkeep(UpkeepEvent::Updating(host, stage));
    lab.log().iter().find(|record| record.event == event).expect("the run reaches this stage").time
}

#[test]
fn the_times_of_patching_are_those_of_the_opened_run() {
    for storage in ["iscsi", "fc", "smb", "s2d"] {
        let report = plan(&format!("hosts=3&memory=64GB&storage={storage}&vms=2x16GB:high,5x4GB,2x2GB:low"));
        let run = patching(&report);
        let lab = run.moment(run.duration()).open().finish().unwrap();
        let began = report.lab.as_ref().unwrap().open().finish().unwrap().now();
        assert_eq!(entered(&lab, HostId(2), Stage::Succeeded).since(began), run.duration(), "{storage}");
        assert_eq!(report.answers[0].value, format!("About {}", rounded_time(run.duration())));
        let drain =
            |host| entered(&lab, host, Stage::Installing).since(entered(&lab, host, Stage::Suspending));
        let drains = [0, 1, 2].map(HostId).map(drain);
        assert_eq!(Vec::from_iter(run.turns.iter().map(|turn| turn.drain_time())), drains);
        assert_eq!(column(&report, Topic::Patching, 1), drains.map(rounded_time));
    }
}

#[test]
fn the_time_of_a_failover_is_that_of_the_opened_run() {
    let report = plan("hosts=3&memory=64GB&vms=9x8GB");
    let lab = report.answers[1].moment.as_ref().unwrap().open().finish().unwrap();
    let longest = availability(lab.world(), lab.log(), lab.now()).iter().map(|vm| vm.lost).max().unwrap();
    assert_eq!(report.figures.longest_failover, Some(longest));
    assert!(report.answers[1].detail.contains(&rounded_time(longest)));
}

/// The balancer may move VMs during the run, so the test looks at what each host holds when its drain begins.
#[test]
fn no_drain_beats_its_link() {
    for (transport, compression) in [("tcp", 1), ("smb", 1), ("compression", 2)] {
        for megabits in [100, 1_000, 10_000, 100_000] {
            let fast = "stream-rate=100GB/s&compression-rate=100GB/s";
            let report = plan(&format!(
                "hosts=3&memory=96GB&vms=3x32GB,6x8GB&transport={transport}&link={megabits}Mbps&{fast}"
            ));
            let run = patching(&report);
            for (host, turn) in (0..).map(HostId).zip(&run.turns) {
                let lab = run.moment(SimDuration::from_nanos(turn.spans[0].from_ns)).open().finish().unwrap();
                let bytes: u64 = lab.world().hosts[host].instances.values().map(|vm| vm.memory.0).sum();
                let on_the_wire = SimDuration::from_micros(bytes * 8 / compression / megabits);
                assert!(bytes >= 32 << 30 && turn.is_drained(), "{transport}, {megabits} Mbps: {turn:?}");
                assert!(turn.drain_time() >= on_the_wire, "{transport}, {megabits} Mbps: {turn:?}");
            }
        }
    }
}

#[test]
fn the_set_times_lengthen_the_run() {
    let duration =
        |more| patching(&plan(&format!("hosts=2&vms=2x4GB&{more}"))).duration().as_millis() / 60_000;
    assert_eq!(
        duration("patch-time=35m&restart-time=21m"),
        duration("patch-time=5m&restart-time=1m") + 2 * (30 + 20)
    );
}

#[test]
fn a_measured_migration_takes_its_measured_time_in_the_plan() {
    for (transport, seconds) in [("tcp", 80), ("tcp", 600), ("compression", 45), ("smb", 120)] {
        let report = plan(&format!("hosts=2&vms=1x64GB&transport={transport}&measured=64GB:{seconds}s"));
        let lab = report.answers[0].moment.as_ref().unwrap().open().finish().unwrap();
        let migration = lab.world().migrations.values().next().unwrap();
        let took = migration.ended.unwrap().since(migration.started).as_millis();
        assert!(took.abs_diff(seconds * 1_000) < seconds * 30, "{transport}: {took} ms");
        assert!(report.options.measured.is_none() && report.options.rate(Rate::MigrationStream).is_some());
        assert_eq!(column(&report, Topic::Assumptions, 2)[0], "Set for this cluster");
    }
}

#[test]
fn a_measurement_that_beats_the_link_is_refused() {
    let error = try_plan(&Source::described(), "vms=1x4GB&link=1Gbps&measured=64GB:60s").unwrap_err();
    assert!(error.starts_with("A VM of 64 GB cannot migrate that fast over 1 Gbps"), "{error}");
}

//! The loss of the main site, compared with the worked examples (facts: replication §9).

use lab_kernel::SimDuration;
use lab_planner::{
    InitialCopy, Obstacle, Options, Planning, Progress, Report, SiteLoss, Source, Tone, Topic,
};
use lab_session::{Session, Start, link};
use lab_units::{BitsPerSec, VmId, WindowsVersion};
use lab_view::recovery::recovery;
use lab_world::preset::{Preset, Protection};
use lab_world::sites::{Action, Link, Order, Settings};

use crate::{plan, try_plan};

const SQL1: VmId = VmId(0);
/// The VM writes 1 MB/s, and the link carries 10 MB/s after its overhead.
const AS_IN_THE_FACTS: &str = "write-rate=1MB/s&site-link=84273973bps";
const SMALL: &str = "hosts=2&memory=64GB&vms=2x16GB:high,4x16GB&disk-size=10GB";

fn two_sites(protection: Protection) -> Session {
    let preset = Preset::TwoSites { protection, link: Link::default(), version: WindowsVersion::Ws2022 };
    Session::new(Start { preset, seed: 1 })
}

fn plan_lab(lab: &Session, options: &str) -> Report {
    try_plan(&Source::of_lab(lab).expect("its cluster runs"), options).expect("the options are valid")
}

fn plan_without_compression(options: &str) -> Report {
    let mut lab = two_sites(Protection::HyperV);
    let settings = Settings { is_compressed: false, ..Settings::default() };
    lab.submit(Order::on_vm(SQL1, Action::Set(settings)).into()).expect("SQL1 is replicated");
    plan_lab(&lab, &format!("{AS_IN_THE_FACTS}&{options}"))
}

fn loss_in(report: &Report) -> &SiteLoss {
    report.figures.site_loss.as_ref().unwrap_or_else(|| panic!("{}", report.text()))
}

/// In milliseconds and bytes, each rounded up.
fn lost_in(report: &Report) -> (u64, u64) {
    let lost = loss_in(report).lost.expect("a VM fails over");
    (lost.span.as_nanos().div_ceil(1_000_000), lost.bytes.0)
}

#[test]
fn e3_the_worst_loss_is_an_interval_and_its_transfer() {
    let report = plan_without_compression("");
    assert_eq!(lost_in(&report), (330_000, 330_000_000));
    assert_eq!(report.answers[3].value, "5.5 min of data lost");
    assert_eq!(lost_in(&plan_without_compression("interval=30s")), (33_000, 33_000_000));
}

#[test]
fn e2_the_run_opens_in_the_lab_and_has_240_seconds_at_risk_four_minutes_into_the_cycle() {
    let report = plan_without_compression("");
    let mut run = report.answers[3].moment.as_ref().unwrap().open().finish().unwrap();
    let loss = recovery(run.world(), run.now(), SQL1).unwrap().loss.unwrap();
    assert_eq!(Some(loss.lost), loss_in(&report).lost);
    run.seek(loss.shown + SimDuration::from_secs(240));
    let at_risk = recovery(run.world(), run.now(), SQL1).unwrap().at_risk;
    assert_eq!((at_risk.span.as_millis(), at_risk.bytes.0), (240_000, 240_000_000));
}

/// Compression leaves 75 %, so this link needs 30 s for a log, and 1,074 s for the disk. A VM starts
/// in 2 s and boots in 30 s.
#[test]
fn a_described_cluster_gets_its_lost_data_downtime_and_initial_copy() {
    let report = plan("hosts=2&vms=1x4GB&write-rate=1MB/s&site-link=63205480bps&disk-size=10GB");
    let loss = loss_in(&report);
    assert_eq!(lost_in(&report), (330_000, 330_000_000));
    assert_eq!(loss.downtime.map(|time| time.as_millis() / 1_000), Some(32));
    assert!(matches!(loss.initial_copy, InitialCopy::Takes(time) if time.as_millis() / 1_000 == 1_073));
    assert!(loss.keeps_up && loss.vms_off.is_empty() && loss.decided_after.is_some());
}

#[test]
fn a_link_replays_the_run_of_each_kind_of_replication() {
    for kind in ["hyperv", "synchronous", "asynchronous"] {
        let report = plan(&format!("{SMALL}&replication={kind}"));
        let run = report.answers[3].moment.as_ref().unwrap().open().finish().unwrap();
        let opened = link::open(&link::encode(&run).unwrap()).unwrap().session;
        assert_eq!(opened.digest(), run.digest(), "{kind}");
    }
}

/// The VMs write 48 Mbps, which compress to 36. A link carries 95 % of its bandwidth.
#[test]
fn a_slow_link_gets_the_bandwidth_that_keeps_up() {
    for (kind, needed) in [("hyperv", 40), ("synchronous", 60), ("asynchronous", 60)] {
        let report = plan(&format!("{SMALL}&replication={kind}&write-rate=1MB/s&site-link=37Mbps"));
        assert_eq!(report.answers[3].value, "The link is too slow", "{kind}");
        assert_eq!(loss_in(&report).bandwidth_needed.as_ref().unwrap().0, BitsPerSec::mega(needed), "{kind}");
        let (_, faster) = report.answers[3].suggestion.as_ref().unwrap();
        assert_eq!(plan(&faster.to_string()).answers[3].tone, Tone::Good, "{kind}");
    }
}

/// One host holds three of the six VMs.
#[test]
fn a_stretch_cluster_without_a_witness_needs_an_administrator() {
    let report = plan(&format!("{SMALL}&replication=synchronous&witness=none"));
    assert!(
        loss_in(&report).decided_after.is_some() && report.text().contains("there is no witness"),
        "{}",
        report.text()
    );
}

#[test]
fn a_synchronous_copy_over_a_long_distance_gets_a_warning() {
    let tone =
        |latency| plan(&format!("{SMALL}&replication=synchronous&site-latency={latency}")).answers[3].tone;
    assert_eq!([tone("5ms"), tone("20ms")], [Tone::Good, Tone::Warning]);
}

/// A VM starts in 2 s and boots in 30 s. The second cluster then moves some VMs to balance its hosts.
#[test]
fn moves_after_the_failover_do_not_count_as_its_downtime() {
    let report = plan("hosts=4&memory=320GB&vms=4x96GB:high,44x8GB&disk-size=1GB&replication=hyperv");
    assert!(loss_in(&report).downtime < Some(SimDuration::from_secs(40)), "{}", report.text());
}

#[test]
fn a_small_second_site_starts_the_high_priority_vms_and_names_the_others() {
    for kind in ["hyperv", "synchronous", "asynchronous"] {
        let report = plan(&format!("{SMALL}&replication={kind}&site-hosts=1"));
        assert_eq!(report.answers[3].value, "3 VMs stay off", "{}", report.text());
        for (name, obstacle) in &loss_in(&report).vms_off {
            assert!(*obstacle == Obstacle::Memory && name.as_str() > "VM2", "{kind}: {name} {obstacle:?}");
        }
    }
}

/// Each write takes the round trip and 0.2 ms, so a VM writes at most 64 KB in that time.
#[test]
fn e11_a_synchronous_copy_loses_nothing_and_delays_each_write() {
    let report = plan(&format!("{SMALL}&replication=synchronous"));
    let loss = loss_in(&report);
    assert_eq!((lost_in(&report), loss.write_latency), ((0, 0), Some(SimDuration::from_micros(5_200))));
    assert_eq!(loss.decided_after, None);
    let far = plan(&format!("{SMALL}&replication=synchronous&site-latency=100ms&write-rate=1MB/s"));
    assert!(far.answers[3].detail.contains("A faster link does not help."), "{}", far.text());
}

#[test]
fn a_lab_with_two_sites_is_planned_as_it_stands_and_its_replica_is_not_a_vm_that_is_off() {
    let report = plan_lab(&two_sites(Protection::HyperV), "");
    assert_eq!((report.subtitle.as_str(), report.answers[1].value.as_str()), ("2 hosts, 1 VM", "Yes"));
    assert!(!report.section(Topic::Limits).unwrap().sentences.concat().contains("SQL1"));
    assert_eq!(loss_in(&report).initial_copy, InitialCopy::NotSimulated);
    assert_eq!(report.cluster.get("write-rate").as_deref(), Some("2MB/s"));
    let values = [Protection::Synchronous, Protection::Asynchronous, Protection::None]
        .map(|protection| plan_lab(&two_sites(protection), "").answers[3].value.clone());
    assert_eq!(values, ["No data is lost", "2.5 ms of data lost", "Everything is down"]);
}

#[test]
fn a_second_site_is_offered_and_leaves_the_first_three_answers_as_early_as_they_were() {
    let first_report = |options: &Options| {
        let mut planning = Planning::new(&Source::described(), options);
        let slices = (1..).find(|_| planning.advance().unwrap() != Progress::Working);
        (slices, planning.report().unwrap().answers)
    };
    let (slices, alone) = first_report(&SMALL.replace("&disk-size=10GB", "").parse().unwrap());
    assert_eq!(alone[3].value, "Everything is down");
    let (slices_with_site, with_site) = first_report(&alone[3].suggestion.as_ref().unwrap().1);
    assert_eq!((slices_with_site, with_site[3].tone), (slices, Tone::Pending));
}

#[test]
fn a_second_site_that_the_lab_cannot_build_gets_one_sentence() {
    for (options, words) in [
        ("site-hosts=63", "at most 64 hosts"),
        ("era=2008R2", "2012"),
        ("era=2012R2&replication=synchronous", "2016"),
    ] {
        let answer = &plan(&format!("{SMALL}&{options}")).answers[3];
        assert!(answer.value == "Not simulated" && answer.detail.contains(words), "{answer:?}");
    }
    assert_eq!(plan("replication=hyperv").answers[3].detail, "The cluster has no running VM to replicate.");
}

//! The defaults of a plan, and its worst cases. Each number is worked out beside it.

use lab_planner::{Answer, Options, Report};

use crate::plan;

fn assumed(answer: &Answer) -> Vec<String> {
    answer.assumed.iter().map(|it| format!("{}={}", it.field.key, it.value)).collect()
}

fn lost_bytes(report: &Report) -> u64 {
    report.figures.site_loss.as_ref().and_then(|loss| loss.lost).expect("the VMs fail over").bytes.0
}

#[test]
fn a_design_that_leaves_windows_almost_nothing_does_not_survive() {
    // A host of 1,024 GB keeps 4 + 10.2 GB, so it has 1,009.8 GB for two VMs of 511 GB.
    let tight = plan("hosts=2&memory=1TB&vms=2x511GB");
    assert_eq!((tight.figures.survives_host_loss, tight.figures.sizes[0].hosts), (Some(false), Some(3)));
    assert!(assumed(&tight.answers[1]).contains(&"reserve=14.2 GB".to_owned()));
    let given = plan("hosts=2&memory=1TB&reserve=2GB&vms=2x511GB");
    assert_eq!(given.figures.survives_host_loss, Some(true));
    assert_eq!(assumed(&given.answers[1]), ["witness=Disk", "era=2022", "boot-time=30 s"]);
}

#[test]
fn a_host_takes_25_minutes_to_patch_and_restart_unless_the_options_say_otherwise() {
    let minutes = |report: &Report| report.figures.patching.as_ref().unwrap().duration().as_millis() / 60_000;
    let usual = plan("hosts=2&memory=64GB&vms=1x1GB");
    assert!((50..55).contains(&minutes(&usual)), "{}", minutes(&usual));
    assert!(
        assumed(&usual.answers[0]).starts_with(&["patch-time=20 min".into(), "restart-time=5 min".into()])
    );
    assert!(
        (12..17).contains(&minutes(&plan("hosts=2&memory=64GB&vms=1x1GB&patch-time=5m&restart-time=1m")))
    );
}

#[test]
fn a_host_that_cannot_be_drained_is_down_all_the_same() {
    // The last host has 249.4 GB, which holds 31 of the 88 VMs.
    let report = plan("hosts=3&memory=256GB&vms=88x8GB");
    assert_eq!(report.figures.vms_off_while_patching, Some(57));
    assert!(report.answers[2].detail.contains("cannot be drained safely"), "{}", report.answers[2].detail);
}

#[test]
fn a_fire_loses_a_whole_interval_of_every_vm() {
    // 60 VMs write 100 KB/s for 300 s. The first twelve logs then take about 2.3 s to arrive.
    let lost = lost_bytes(&plan("hosts=4&memory=384GB&vms=60x8GB&replication=hyperv&site-link=1Gbps"));
    assert!((1_800_000_000..1_830_000_000).contains(&lost), "{lost}");
}

#[test]
fn the_lost_time_does_not_include_the_initial_copy() {
    // Ten VMs write 5 MB/s together, and the link is too slow from the first write on.
    let report = plan("vms=10x4GB&replication=hyperv&write-rate=500KB/s&site-link=10Mbps");
    let seconds = report.figures.site_loss.as_ref().unwrap().lost.unwrap().span.as_millis() / 1_000;
    assert!(seconds <= 1_200, "the VMs write for four intervals, not for {seconds} s");
    assert!((seconds * 2_500_000..=seconds * 5_010_000).contains(&lost_bytes(&report)));
}

#[test]
fn a_vm_may_have_more_than_a_terabyte() {
    let report = plan("hosts=2&memory=4TB&vms=2x1536GB");
    assert_eq!(
        (report.figures.totals.vm_memory.unwrap().0 >> 30, report.answers[1].value.as_str()),
        (3_072, "Yes")
    );
}

#[test]
fn fields_read_what_the_page_prints_and_nothing_ambiguous() {
    let read = |key, text| {
        let mut options = Options::default();
        options.set(key, text).ok().and_then(|()| options.get(key))
    };
    for (key, text, value) in [
        ("stream-rate", "8 Gb/s", "1000MB/s"),
        ("write-rate", "1 Mb/s", "125KB/s"),
        ("link", "10 Gb/s", "10Gbps"),
        ("site-link", "100 Mb/s", "100Mbps"),
        ("memory", "1,024 GB", "1TB"),
        ("patch-time", "1 h 30 min", "90m"),
    ] {
        assert_eq!(read(key, text).as_deref(), Some(value), "{text}");
    }
    for (key, text) in
        [("patch-time", "20"), ("site-latency", "1"), ("write-rate", "500kb/s"), ("vms", "4x8GB:high:low")]
    {
        assert_eq!(read(key, text), None, "{text}");
    }
}

//! The answers, remedies and weak points of clusters whose outcome can be worked out by hand.

use lab_planner::{Action, Options, Planning, Progress, Report, Source, Tone, Topic};
use lab_session::{Session, Start};
use lab_units::WindowsVersion;
use lab_world::preset::Preset;

use crate::{column, plan, try_plan};

fn values(report: &Report) -> Vec<&str> {
    report.answers.iter().map(|answer| answer.value.as_str()).collect()
}

fn hosts_needed(report: &Report) -> Vec<Option<u32>> {
    report.figures.sizes.iter().map(|size| size.hosts).collect()
}

/// A host holds seven of the VMs, so two hosts hold fourteen of the twenty.
#[test]
fn a_cluster_with_one_spare_host_loses_vms_only_during_patching() {
    let report = plan("hosts=4&memory=64GB&cores=16&vms=20x8GB:4cpu");
    assert_eq!(values(&report)[1..3], ["Yes", "6 VMs stay off"]);
    assert_eq!(hosts_needed(&report), [Some(4), Some(5)]);
    let processors = report.section(Topic::Processors).unwrap().sentences.join(" ");
    assert!(
        processors.contains("ratio is 1.3 to 1. Without the largest host, it is 1.7 to 1."),
        "{processors}"
    );
}

#[test]
fn each_remedy_does_what_it_says_when_it_is_tried() {
    let report = plan("hosts=4&memory=256GB&link=25Gbps&vms=20x32GB");
    let rows = &report.section(Topic::Remedies).unwrap().rows;
    assert_eq!(
        column(&report, Topic::Remedies, 0),
        ["Add 1 host", "Install 352 GB of memory in every host", "Migrate over SMB"]
    );
    for row in rows {
        let Some(Action::Try(options)) = &row.action else { panic!("{row:?}") };
        let tried = Planning::new(&Source::described(), options).finish().unwrap();
        let claim = match options.transport {
            Some(_) => tried.answers[0].value.to_lowercase(),
            None => format!("{} if a host fails during patching", tried.answers[2].value),
        };
        assert!(row.cells[1].contains(&claim), "{row:?} {claim}");
    }
}

#[test]
fn a_witness_that_keeps_the_cluster_running_outranks_memory_for_one_vm() {
    let report = plan("hosts=4&memory=64GB&witness=none&vms=3x40GB");
    let changes = column(&report, Topic::Remedies, 0);
    assert_eq!(changes[1..3], ["Add a file share witness", "Install 96 GB of memory in every host"]);
    assert_eq!(column(&report, Topic::WeakPoints, 0)[2..], ["Quorum lost", "Too little memory"]);
}

#[test]
fn two_hosts_without_a_witness_need_a_third_for_quorum() {
    let report = plan("hosts=2&witness=none&vms=2x4GB");
    assert!(report.answers[1].detail.contains("loses quorum") && !report.figures.placement_does_worse);
    assert_eq!(hosts_needed(&report)[0], Some(3));
    assert_eq!(column(&report, Topic::Sizing, 2)[0], "With 2 hosts, the cluster loses quorum and stops.");
}

/// Each host has 110 GB free, and a live migration needs room for a whole VM.
#[test]
fn a_drain_that_finds_no_room_names_the_vms_and_the_reason() {
    let report = plan("hosts=4&vms=4x128GB:high,16x16GB,40x8GB");
    assert_eq!(values(&report)[0], "Fails on 4 hosts");
    let sentences = report.section(Topic::Patching).unwrap().sentences.join(" ");
    assert!(sentences.contains("VM1") && sentences.contains("not have enough free memory"), "{sentences}");
    assert!(column(&report, Topic::Remedies, 1)[0].starts_with("Every host can be patched."));
}

/// The large VM starts only once the other has been saved, which takes longer than the usual watch.
#[test]
fn a_vm_that_waits_for_a_save_is_watched_until_it_is_back() {
    let report = plan("hosts=2&memory=256GB&vms=1x200GB:low,1x128GB:high");
    assert!(report.figures.longest_failover.unwrap().as_millis() > 1_400_000);
    assert_eq!(report.figures.vms_off_after_host_loss, Some(1));
}

#[test]
fn vms_that_do_not_fit_get_one_answer_and_what_would_fit() {
    let report = plan("hosts=2&memory=64GB&vms=20x8GB");
    assert_eq!(values(&report), ["The VMs do not fit"]);
    assert!(report.answers[0].detail.contains("would fit on 3 such hosts"));
    assert_eq!(
        column(&report, Topic::Remedies, 0),
        ["Add 2 hosts", "Install 176 GB of memory in every host"]
    );

    let large = plan("hosts=3&memory=64GB&vms=1x100GB");
    assert_eq!(hosts_needed(&large), [None, None]);
    assert_eq!(column(&large, Topic::Remedies, 0), ["Install 112 GB of memory in every host"]);

    let wide = plan("cores=8&vms=1x4GB:16cpu");
    assert_eq!(column(&wide, Topic::Remedies, 0), ["Use hosts with 16 cores"]);
}

#[test]
fn a_single_host_and_a_version_without_updating_get_answers() {
    assert_eq!(values(&plan("hosts=1&vms=2x4GB"))[..3], ["Fails on 1 host", "No", "No second host"]);
    assert_eq!(values(&plan("hosts=3&era=2008R2&vms=2x4GB"))[..2], ["Not simulated", "Yes"]);
}

#[test]
fn a_lab_is_planned_as_it_is_and_its_vms_can_move_to_other_hosts() {
    let preset = Preset::Datacenter { nodes: 3, luns: 2, vms: 12, version: WindowsVersion::Ws2022 };
    let lab = Session::new(Start { preset, seed: 1 });
    let source = Source::of_lab(&lab).unwrap();
    let unchanged = try_plan(&source, "patch-time=5m&restart-time=1m").unwrap();
    assert_eq!(unchanged.lab.unwrap().open().finish().unwrap().digest(), lab.digest());
    assert_eq!(unchanged.cluster.get("vms").as_deref(), Some("12x4GB"));

    let adjusted = try_plan(&source, "link=1Gbps&witness=cloud&memory=2TB").unwrap();
    assert_eq!(adjusted.lab.unwrap().open().finish().unwrap().world().csvs.len(), 2);

    let smaller = try_plan(&source, "hosts=2&memory=32GB").unwrap();
    assert_eq!((smaller.answers[1].tone, hosts_needed(&smaller)[0]), (Tone::Bad, Some(3)));
    assert!(Source::of_lab(&Session::new(Start { preset: Preset::Empty, seed: 1 })).is_err());
}

#[test]
fn the_answers_arrive_before_the_other_results() {
    let mut planning = Planning::new(&Source::described(), &Options::example());
    let (mut reports, mut permille) = (Vec::new(), 0);
    while !reports.last().is_some_and(|it: &Report| it.is_complete) {
        if planning.advance().unwrap() != Progress::Working {
            reports.extend(planning.report());
        }
        assert!(planning.permille() >= permille);
        permille = planning.permille();
    }
    let (first, last) = (&reports[0], &reports[reports.len() - 1]);
    assert!(first.section(Topic::Remedies).is_none() && first.answers == last.answers && permille == 1_000);
    assert_eq!(
        last.answers.iter().map(|it| it.tone).collect::<Vec<_>>(),
        [Tone::Good, Tone::Good, Tone::Bad, Tone::Warning]
    );
}

#[test]
fn an_answer_says_whether_high_priority_vms_stay_off() {
    let detail = |vms| plan(&format!("hosts=2&memory=64GB&vms={vms}")).answers[1].detail.clone();
    assert!(detail("2x40GB:high").ends_with("This includes 1 high-priority VM."));
    assert!(detail("2x4GB:high,2x40GB").ends_with("No high-priority VM stays off."));
}

//! The classic mistakes can be made, show in the picture and in the list, and can be repaired.

use lab_units::WindowsVersion;

use crate::bench::Bench;

/// `pinned` is the part that carries the finding.
fn assert_mistake_reported(mut bench: Bench, mistake: impl Fn(&mut Bench), pinned: &str, text: &str) {
    let (right, known) = (bench.picture(), bench.findings());
    mistake(&mut bench);
    assert_ne!(bench.picture(), right);
    let findings = bench.findings();
    let finding = findings.iter().find(|it| it.text.contains(text) && !known.contains(it));
    let finding = finding.unwrap_or_else(|| panic!("“{text}” is not among {findings:?}"));
    assert!(finding.parts.contains(&bench.part(pinned)), "{finding:?}");
    bench.finish().unwrap_or_else(|problem| panic!("{}", problem.sentence()));
    bench.assert_works();
}

#[test]
fn checklist_reports_a_lun_granted_to_only_one_host() {
    let hide = |bench: &mut Bench| bench.click("Hide Volume1 from HV2");
    assert_mistake_reported(Bench::with_disks(), hide, "Volume1", "HV2 is not allowed to see Volume1.");
}

#[test]
fn checklist_reports_a_disk_online_on_both_hosts() {
    let online = |bench: &mut Bench| bench.click("Bring Volume1 online on HV2");
    assert_mistake_reported(
        Bench::with_disks(),
        online,
        "Disk 2 · Volume1 on HV2",
        "Volume1 is online on HV1 and HV2.",
    );
}

#[test]
fn checklist_reports_different_switch_names() {
    let rename = |bench: &mut Bench| bench.set("Users on HV2", "Name", "LAN");
    assert_mistake_reported(Bench::with_disks(), rename, "HV2", "'Users' does not exist on HV2");
}

#[test]
fn checklist_reports_equal_switch_names_on_different_networks() {
    let rewire = |bench: &mut Bench| bench.drag("Users on HV2", "Heartbeat");
    assert_mistake_reported(
        Bench::with_disks(),
        rewire,
        "Users on HV2",
        "Users is connected to Heartbeat on HV2, but to Public on HV1.",
    );
}

#[test]
fn checklist_reports_a_single_network() {
    let remove = |bench: &mut Bench| bench.choose("Heartbeat", "Remove Heartbeat");
    assert_mistake_reported(Bench::with_disks(), remove, "Public", "single point of failure");
}

/// From 2016 on, a cluster uses both adapters.
#[test]
fn checklist_reports_two_adapters_on_one_network() {
    let bench = Bench::with_hosts_of(WindowsVersion::Ws2012R2);
    assert_mistake_reported(bench, |bench| bench.drag("Public", "HV1"), "Public 1 of HV1", "subnet");
}

#[test]
fn checklist_reports_two_networks_with_one_subnet() {
    let renumber = |bench: &mut Bench| bench.set("Heartbeat", "Subnet", "10.0.1.0/24");
    assert_mistake_reported(Bench::with_disks(), renumber, "Heartbeat of HV1", "subnet");
}

#[test]
fn checklist_reports_a_vm_on_a_local_disk() {
    let create = |bench: &mut Bench| {
        bench.drag("Virtual machine", "HV1");
        let refused =
            bench.try_to(&bench.drop("VM2", "CLUSTER1")).expect_err("no other node reaches its files");
        assert_eq!(refused.remedy, "Move the files of VM2 to a Cluster Shared Volume first.");
    };
    assert_mistake_reported(Bench::finished(), create, "VM2", "on a disk that only HV1 can use");
}

#[test]
fn checklist_reports_a_dvd_left_in_a_vm() {
    let insert = |bench: &mut Bench| {
        bench.drag("DVD", "VM1");
        let refused = bench.try_to(&bench.drop("VM1", "HV2")).expect_err("HV2 lacks the DVD");
        let reason = "VM1 cannot move to HV2: a DVD or ISO local to one host is attached (0xC03A0014). Remove it first.";
        assert_eq!(refused.sentence(), reason);
    };
    assert_mistake_reported(Bench::finished(), insert, "VM1", "has a DVD");
}

#[test]
fn a_new_host_causes_findings_only_about_itself() {
    let mut bench = Bench::finished();
    bench.add("Host");
    let (findings, working) = (bench.findings(), [bench.part("HV1"), bench.part("HV2")]);
    assert!(!findings.is_empty());
    for finding in findings {
        assert!(
            finding.text.contains("HV3") && !finding.parts.iter().any(|it| working.contains(it)),
            "{finding:?}"
        );
    }
}

#[test]
fn removing_a_volume_under_a_running_vm_names_the_vm_first() {
    let bench = Bench::finished();
    let menu = lab_workbench::table::menu(bench.session.world(), bench.version, bench.part("Volume1"));
    let removal = menu
        .iter()
        .find(|it| it.label.starts_with("Remove Volume1 from the cluster"))
        .expect("it is offered");
    let warning = removal.rehearse(&bench.session).expect("Windows allows it").warning;
    assert_eq!(warning.as_deref(), Some("VM1 is running, and would lose its storage."));
}

#[test]
fn an_address_outside_the_subnet_cuts_the_adapter_off_until_show_me_corrects_it() {
    let mut bench = Bench::finished();
    let port = lab_workbench::Part::Port(bench.session.world().nics.ids().next().expect("HV1 has a port"));
    let mut fields = lab_workbench::fields::of(bench.session.world(), port).into_iter();
    let address = fields.find(|it| it.value.starts_with("10.")).expect("it has an address");
    bench.try_to(&address.set(port, "192.168.5.5")).expect("Windows accepts any address");
    bench.pass(60);
    assert!(bench.findings().iter().any(|it| it.text.contains("192.168.5.5")), "{:?}", bench.findings());
    bench.finish().expect("Show me corrects it");
    bench.assert_works();
}

#[test]
fn a_host_without_power_is_not_reported_as_a_network_failure() {
    let mut bench = Bench::finished();
    bench.session.submit(lab_world::Command::CutPower(vec![lab_units::HostId(1)])).expect("it is on");
    let findings = bench.findings();
    assert_eq!(findings[0].text, "HV2 is not running.");
    assert!(findings.iter().all(|it| it.parts.iter().all(|part| *part == bench.part("HV2"))), "{findings:?}");
}

use lab_kernel::SimDuration;
use lab_session::Start;
use lab_units::{Bytes, NetworkId, WindowsVersion};
use lab_world::command::{SwitchKind, SwitchSpec, VmAction, VmSpec};
use lab_world::preset::{Preset, WitnessKind};

use super::*;

const SHARED: &str = r"C:\ClusterStorage\Volume1";

fn cluster(witness: WitnessKind) -> Session {
    Session::new(Start {
        preset: Preset::Cluster { nodes: 2, witness, version: WindowsVersion::Ws2022 },
        seed: 1,
    })
}

fn submit_and_wait(lab: &mut Session, command: Command) {
    lab.submit(command).expect("the lab accepts it");
    lab.advance_by(SimDuration::from_secs(60));
}

/// Starts a VM on N1.
fn start_vm(lab: &mut Session, path: &str, switch: Option<&str>) -> VmId {
    let (memory, path, switch) = (Bytes::gib(1), Some(path.into()), switch.map(Into::into));
    let name = format!("VM{}", lab.world().vms.len() + 1).into();
    submit_and_wait(
        lab,
        Command::AddVm(VmSpec { host: HostId(0), name, memory, path, vhd: Some(memory), switch }),
    );
    let vm = lab.world().vms.ids().last().expect("it was just created");
    submit_and_wait(lab, Command::Vm { vm, action: VmAction::Start });
    vm
}

fn run_proof(lab: &Session, proof: Proof) -> Verdict {
    Proving::new(lab, proof).finish()
}

fn verdict_sentences(lab: &Session) -> String {
    let line = |proof| {
        let Verdict { has_passed, sentence, failure } = run_proof(lab, proof);
        let watched = failure.map(|it| format!(" [{}]", it.part.key())).unwrap_or_default();
        format!("{} {sentence}{watched}\n", if has_passed { "passed:" } else { "failed:" })
    };
    Proof::ALL.map(line).concat()
}

#[test]
fn healthy_cluster_passes_each_trial_and_stays_unchanged() {
    let lab = Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2022), seed: 1 });
    let digest = lab.digest();
    expect_test::expect![[r#"
        passed: Every VM moves to another node while it runs.
        passed: Every VM survives the loss of any host (2 hosts tried).
        passed: Every VM survives the loss of any cable (8 cables tried).
    "#]]
    .assert_eq(&verdict_sentences(&lab));
    let mut proving = Proving::new(&lab, Proof::HostLoss);
    assert_eq!((proving.progress(), proving.step(), proving.progress()), ((0, 2), None, (1, 2)));
    assert!(proving.step().is_some_and(|it| it.has_passed));
    assert_eq!(lab.digest(), digest);
}

#[test]
fn every_proof_fails_without_a_running_vm() {
    let lab = cluster(WitnessKind::Disk);
    assert_eq!(verdict_sentences(&lab), "failed: No VM is running. Start one, and try again.\n".repeat(3));
}

#[test]
fn proof_fails_for_an_unclustered_vm_or_a_vm_on_a_local_disk() {
    let with_vm_in = |path| {
        let mut lab = cluster(WitnessKind::Disk);
        start_vm(&mut lab, path, None);
        verdict_sentences(&lab)
    };
    expect_test::expect![[r#"
        failed: The cluster cannot move VM1. It is not highly available, so no other host takes it over.
        failed: When N1 loses power, VM1 stays down. It is not highly available, so no other host takes it over. [host-0]
        passed: VM1 survives the loss of any cable (6 cables tried).
    "#]].assert_eq(&with_vm_in(SHARED));
    expect_test::expect![[r#"
        failed: The cluster cannot move VM1. Its files are on a local disk of N1, which no other host can access.
        failed: When N1 loses power, VM1 stays down. Its files are on a local disk of N1, which no other host can access. [host-0]
        passed: VM1 survives the loss of any cable (6 cables tried).
    "#]].assert_eq(&with_vm_in(r"C:\VMs"));
}

#[test]
fn commands_of_a_failed_trial_reproduce_it_in_the_lab() {
    let mut lab = cluster(WitnessKind::None);
    let vm = start_vm(&mut lab, SHARED, None);
    submit_and_wait(&mut lab, Command::AddVmRole(vm));
    let Verdict { sentence, failure, .. } = run_proof(&lab, Proof::HostLoss);
    expect_test::expect![
        "When N1 loses power, VM1 stays down. Too few votes are left, so the cluster stops."
    ]
    .assert_eq(&sentence);
    failure
        .expect("it can be watched")
        .commands
        .into_iter()
        .for_each(|command| submit_and_wait(&mut lab, command));
    lab.advance_by(SimDuration::from_secs(600));
    assert!(!runs(lab.world(), vm));
}

#[test]
fn migration_proof_fails_on_a_missing_switch_or_an_attached_dvd() {
    let mut lab = cluster(WitnessKind::Disk);
    let nic = lab.world().nic_on(HostId(0), NetworkId(0)).expect("N1 is on every network");
    let spec = SwitchSpec { host: HostId(0), name: "Office".into(), kind: SwitchKind::External(nic) };
    submit_and_wait(&mut lab, Command::AddSwitch(spec));
    let vm = start_vm(&mut lab, SHARED, Some("Office"));
    submit_and_wait(&mut lab, Command::AddVmRole(vm));
    expect_test::expect![[r#"
        failed: VM1 could not be moved to N2: its virtual switch does not exist on that host (21159). Create a switch of the same name on that host. [vm-0]
        failed: When N1 loses power, VM1 stays down. No remaining node can start it. [host-0]
        failed: When the cable Heartbeat of N1 is pulled, VM1 is running, but its users cannot reach it. [cable-0]
    "#]].assert_eq(&verdict_sentences(&lab));

    let mut lab = cluster(WitnessKind::Disk);
    let vm = start_vm(&mut lab, SHARED, None);
    submit_and_wait(&mut lab, Command::AddVmRole(vm));
    submit_and_wait(&mut lab, Command::SetDvd { vm, attached: true });
    expect_test::expect![
        "VM1 could not be moved to N2: a DVD or ISO local to one host is attached (0xC03A0014). Remove it first."
    ]
    .assert_eq(&run_proof(&lab, Proof::LiveMove).sentence);
}

#[test]
fn pulled_cable_disconnects_clients_without_protected_networks() {
    let lab = Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2008R2), seed: 1 });
    expect_test::expect![[r#"
        passed: Every VM moves to another node while it runs.
        passed: Every VM survives the loss of any host (2 hosts tried).
        failed: When the cable Public of HV1 is pulled, SQL1 is running, but its users cannot reach it. [cable-0]
    "#]]
    .assert_eq(&verdict_sentences(&lab));
}

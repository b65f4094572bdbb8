//! The right commands in the wrong order do not pass, and the order that a hint advises is no mistake.

use lab_kernel::SimDuration;
use lab_session::Session;
use lab_shell::Shell;

use crate::selftest::run_until_passed;
use crate::{Attempt, Card, Member, Phase};

const CONNECT: &str = "Invoke-Command HV2 { New-IscsiTargetPortal ARRAY1; Get-IscsiTarget | Connect-IscsiTarget -IsPersistent $true }";
const GRANT: &str = "Grant-LabLun Volume1 -To HV2; Update-HostStorageCache -CimSession HV2";
const VALIDATE: &str = "Test-Cluster -Node HV1, HV2";

/// The attempt at the task of this step, counted from 1.
fn at_step(name: &str, variant: u32, step: usize) -> (Attempt, Session) {
    let (mut attempt, mut lab) = Attempt::begin(Member::named(name).unwrap().lesson, variant).unwrap();
    loop {
        attempt.step().question.clone().inspect(|question| attempt.pick(question.right));
        if attempt.progress.len() == step {
            return (attempt, lab);
        }
        attempt.solve(&mut lab).unwrap();
        let (card, _) = run_until_passed(&mut attempt, &mut lab, "").unwrap();
        assert_eq!(card.phase, Phase::Passed, "{name}, {}: {:?}", card.title, card.goals);
        attempt.advance(&mut lab).unwrap();
    }
}

fn type_and_wait(attempt: &mut Attempt, lab: &mut Session, script: &str) -> Card {
    let outcome = Shell::new().run(script, lab);
    assert!(crate::judge::console::first_error(&outcome).is_none(), "{script}: {:?}", outcome.lines());
    run_until_passed(attempt, lab, "").unwrap().0
}

#[test]
fn the_right_commands_in_the_wrong_order_do_not_pass() {
    let (pull, plug) = ("Disable-LabNic HV1 Public", "Enable-LabNic HV1 Public");
    let drain = |node| format!("Suspend-ClusterNode {node} -Drain -Wait");
    let cut = |node| format!("Stop-LabHost {node} -TurnOff");
    let drain_and_cut = |node| format!("{}; {}", drain(node), cut(node));
    let create = "New-Cluster CLUSTER1 -Node HV1, HV2 -StaticAddress 10.0.1.50";
    let again = format!("{}; Resume-ClusterNode N1; Wait-Lab 5s; Suspend-ClusterNode N1", drain("N1"));
    for (name, step, script) in [
        ("which-cable", 3, format!("{pull}; {plug}; {}", drain("HV1"))),
        ("which-cable", 3, format!("{}; {pull}; {plug}; {pull}", drain("HV1"))),
        ("a-host-dies", 1, drain_and_cut("HV1")),
        ("a-host-dies", 3, format!("Stop-ClusterNode HV1; Wait-Lab 5m; {}", cut("HV1"))),
        (
            "coming-from-vmware",
            5,
            "Disable-LabNetwork Heartbeat; (Get-ClusterNetwork Public).Role = 3".into(),
        ),
        ("first-cluster", 3, format!("Test-Cluster -Node HV1; {create}")),
        ("drain-and-patch", 1, format!("Restart-Computer N1; Wait-Lab 5m; {again}")),
        ("placement", 1, format!("Restart-Computer N1; Wait-Lab 5m; {}", cut("N1"))),
        ("why-guest-clusters", 3, drain_and_cut("N2")),
        ("what-the-cloud-believes", 1, drain_and_cut("HV17")),
        ("two-quorums", 1, format!("Start-LabHost N3; Wait-Lab 10m; {}", cut("N2"))),
    ] {
        let (mut attempt, mut lab) = at_step(name, 1, step);
        assert_eq!(type_and_wait(&mut attempt, &mut lab, &script).phase, Phase::Doing, "{name}: {script}");
    }
}

#[test]
fn a_validation_from_before_the_repair_earns_its_point_only_when_it_is_repeated() {
    for (variant, repair, address) in [(1, CONNECT, "10.0.20.50"), (3, GRANT, "10.0.10.50")] {
        let (mut attempt, mut lab) = at_step("challenge-build", variant, 1);
        let script =
            format!("{VALIDATE}; {repair}; New-Cluster CLUSTER1 -Node HV1, HV2 -StaticAddress {address}");
        let goal = type_and_wait(&mut attempt, &mut lab, &script).goals.remove(1);
        assert!(!goal.is_met && goal.why.contains("Test-Cluster"), "{variant}: {goal:?}");
        assert!(type_and_wait(&mut attempt, &mut lab, "Test-Cluster").goals[1].is_met, "{variant}");
    }
}

#[test]
fn validating_first_as_the_hint_advises_is_not_counted_as_a_mistake() {
    for variant in 1..=4 {
        let (mut attempt, mut lab) = at_step("challenge-build", variant, 1);
        Shell::new().run(VALIDATE, &mut lab);
        lab.advance_by(SimDuration::from_secs(300));
        let card = attempt.look(&lab, "").unwrap();
        assert_eq!((card.reply.is_some(), card.can_take_back), (variant == 1, false), "{variant}");
        assert_eq!(attempt.results()[0].wrong_ways, [0; 0], "{variant}");
    }
}

#[test]
fn the_solution_of_a_design_challenge_uses_the_target_number_of_parts() {
    for name in
        ["challenge-fewest-parts", "challenge-two-arrays", "challenge-least-memory", "challenge-second-site"]
    {
        for variant in 1..=3 {
            let (mut attempt, mut lab) = at_step(name, variant, 1);
            attempt.solve(&mut lab).unwrap();
            let budget = run_until_passed(&mut attempt, &mut lab, "").unwrap().0.goals.pop().unwrap();
            let words = budget.title.split(|it: char| !it.is_ascii_digit());
            let numbers: Vec<u32> = words.filter_map(|it| it.parse().ok()).collect();
            assert!(matches!(numbers[..], [most, count, par] if count == par && par < most), "{budget:?}");
        }
    }
}

#[test]
fn each_design_for_a_second_site_fails_the_goal_that_it_neglects() {
    let mode = |mode| format!("Set-SRPartnership -SourceRGName RG1 -ReplicationMode {mode}");
    let often = "Set-VMReplication SQL1 -ReplicationFrequencySec 30 -ComputerName HV1";
    let cloud = "Set-ClusterQuorum -CloudWitness -AccountName labwitness -AccessKey any";
    // The goals are the write rate, the RPO, the RTO and the budget.
    for (variant, change, link, met) in [
        (1, often, 50, [true, true, true, true]),
        (1, often, 40, [true, false, true, true]),
        (1, often, 60, [true, true, true, false]),
        (1, &often.replace("30", "300"), 50, [true, false, true, true]),
        (2, &mode("Synchronous"), 70, [true, true, false, true]),
        (2, cloud, 70, [true, false, false, true]),
        (3, &mode("Synchronous"), 100, [false, true, true, true]),
        (3, &mode("Asynchronous"), 80, [true, false, true, true]),
    ] {
        let (mut attempt, mut lab) = at_step("challenge-second-site", variant, 1);
        let script = format!("{change}; Set-LabSiteLink -Bandwidth {link}Mbps");
        let goals = type_and_wait(&mut attempt, &mut lab, &script).goals;
        assert_eq!(Vec::from_iter(goals.iter().map(|it| it.is_met)), met, "{variant}: {script}");
    }
}

#[test]
fn a_failed_survival_check_explains_the_reason() {
    let (mut attempt, mut lab) = at_step("challenge-least-memory", 2, 1);
    let goal = type_and_wait(&mut attempt, &mut lab, "Add-ClusterNode HV3, HV4").goals.remove(0);
    assert!(goal.why.ends_with("stays down. No remaining node has enough free memory for it."), "{goal:?}");
}

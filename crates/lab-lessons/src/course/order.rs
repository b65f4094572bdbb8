//! The right commands in the wrong order do not pass, and the order that a hint advises is no mistake.

use lab_kernel::SimDuration;
use lab_session::Session;
use lab_shell::Shell;

use crate::judge::allowance::Edition;
use crate::judge::check::MISSING_VALUE;
use crate::selftest::run_until_passed;
use crate::{Attempt, Card, Member, Phase, Saved};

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
    let mode = |mode| format!("Get-SRPartnership HV1 | Set-SRPartnership -ReplicationMode {mode}");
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

const REMOVE_REPLICA: &str = "Remove-VMReplication SQL1 -ComputerName HV1; Remove-VMReplication SQL1 -ComputerName DR1; \
                              Set-LabSiteLink -Bandwidth 50Mbps";

#[test]
fn a_deleted_replica_meets_no_recovery_point_objective() {
    for (name, step, goal) in [("link-is-too-slow", 2, 0), ("challenge-second-site", 1, 1)] {
        let (mut attempt, mut lab) = at_step(name, 1, step);
        let goal = type_and_wait(&mut attempt, &mut lab, REMOVE_REPLICA).goals.remove(goal);
        assert!(!goal.is_met && goal.why.ends_with(MISSING_VALUE), "{name}: {goal:?}");
    }
}

#[test]
fn a_hand_in_of_release_8b322288_keeps_the_points_of_a_deleted_replica() {
    let (mut attempt, mut lab) = at_step("link-is-too-slow", 1, 2);
    attempt.edition = Edition::Third;
    type_and_wait(&mut attempt, &mut lab, REMOVE_REPLICA);
    let saved = Saved::read(&Saved::of(&attempt, &lab).unwrap().link().unwrap()).unwrap();
    let (mut again, lab, failed) = saved.play(attempt.lesson.clone()).unwrap();
    assert_eq!((again.look(&lab, "").unwrap().points, failed), (4, None));
}

#[test]
fn an_explanation_reports_what_happened_on_the_learners_route() {
    let (switch, cable) =
        ("New-VMSwitch Users -NetAdapterName Public -ComputerName HV2", "Add-LabNic HV2 -Network Heartbeat");
    let create = format!("{VALIDATE}; New-Cluster CLUSTER1 -Node HV1, HV2 -StaticAddress 10.0.1.50");
    let (share, cloud) =
        (r"-FileShareWitness \\FS1\Witness", "-CloudWitness -AccountName labwitness -AccessKey any");
    for (step, script, words) in [
        (1, VALIDATE.to_owned(), "both a failure and a warning."),
        (1, format!("{cable}; {VALIDATE}"), "validation shows a failure."),
        (1, format!("{switch}; {VALIDATE}"), "but one gives a warning."),
        (1, format!("{switch}; {cable}; {VALIDATE}"), "No test failed or gave a warning"),
        (3, create.clone(), "one for the small disk."),
        (3, format!("{create}; Set-ClusterQuorum {share}"), "one for the file share witness."),
        (3, format!("{create}; Set-ClusterQuorum {cloud}"), "one for the cloud witness."),
    ] {
        let (mut attempt, mut lab) = at_step("first-cluster", 1, step);
        let card = type_and_wait(&mut attempt, &mut lab, &script);
        assert!(card.phase == Phase::Passed && card.text.contains(words), "{script}: {card:?}");
    }
}

#[test]
fn a_link_at_par_without_compression_gets_a_reason() {
    let (mut attempt, mut lab) = at_step("challenge-second-site", 1, 1);
    let script = "Set-VMReplication SQL1 -ReplicationFrequencySec 30 -ComputerName HV1; Set-LabSiteLink -Bandwidth 40Mbps";
    let reply = type_and_wait(&mut attempt, &mut lab, script).reply;
    assert!(reply.as_ref().is_some_and(|it| it.starts_with("Without compression")), "{reply:?}");
}

#[test]
fn a_goal_names_a_fault_as_the_page_does() {
    let (mut attempt, lab) = at_step("challenge-second-site", 2, 1);
    let goal = attempt.look(&lab, "").unwrap().goals.remove(2);
    assert!(goal.why.contains("after the fault “Lose the site”"), "{goal:?}");
}

#[test]
fn a_move_by_the_balancer_is_not_blamed_on_the_learner() {
    let (mut attempt, mut lab) = at_step("a-third-host", 1, 3);
    Shell::new().run("Test-Cluster -Node HV1, HV2, HV3; Add-ClusterNode HV3", &mut lab);
    for _ in 0..60 {
        let goals = attempt.look(&lab, "").unwrap().goals;
        assert!(goals.iter().all(|goal| !goal.why.contains("cancel")), "{goals:?}");
        lab.advance_by(SimDuration::from_secs(5));
    }
    assert_eq!(attempt.phase(), Phase::Passed);
}

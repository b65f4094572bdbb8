//! How a page or a terminal runs a script: in steps, within limits, and with a way back.

use std::rc::Rc;

use lab_session::Session;
use lab_shell::{Category, Gap, IsOver, Shell};

use crate::support::{empty_lab, run, two_nodes};

#[test]
fn a_script_runs_statement_by_statement() {
    let mut shell = Shell::new();
    let mut run = shell.start("$x = 1\n$x + 1\nWrite-Host done").expect("it parses");
    let mut said = Vec::new();
    while !run.is_done() {
        let line = run.next_span().map(|span| span.line);
        let items = shell.step(&mut run, &mut empty_lab());
        said.push((line, items.iter().flat_map(lab_shell::Item::lines).collect::<Vec<_>>()));
    }
    let texts: Vec<String> =
        said.iter().map(|(line, said)| format!("{}:{}", line.unwrap_or(0), said.join("/"))).collect();
    assert_eq!(texts, ["1:", "2:2", "3:done"]);
    assert!(shell.step(&mut run, &mut empty_lab()).is_empty());
}

#[test]
fn step_limit_applies_to_the_whole_script() {
    let mut shell = Shell::new();
    shell.set_step_limit(1_000);
    let outcome = shell.run("1..400 | % { $_ } | measure\n1..400 | % { $_ } | measure", &mut empty_lab());
    assert_eq!(outcome.error.map(|error| error.category), Some(Category::LimitsExceeded));
    let outcome = shell.run("'the next script starts anew'", &mut empty_lab());
    assert!(outcome.error.is_none());
}

#[test]
fn an_incomplete_script_asks_for_more_input() {
    for text in
        ["if ($true) {", "1 +", "'open", "Get-Group |", "@{ a = 1", "$x =", "(1", "<# c", "Move-Group -Name:"]
    {
        let error = Shell::new().start(text).err().expect("it is not complete");
        assert!(error.wants_more(), "{text}: {error}");
    }
    let error = Shell::new().start("1 )").err().expect("it is wrong");
    assert!(!error.wants_more());
}

#[test]
fn an_endless_loop_shows_its_output_while_it_runs() {
    let (mut shell, mut session) = (Shell::new(), empty_lab());
    let mut run = shell.start("while ($true) { [pscustomobject]@{ Up = 1 }; Start-Sleep 5 }").unwrap();
    assert!(!shell.step(&mut run, &mut session).is_empty() && !run.is_done());
}

#[test]
fn the_summary_of_gaps_omits_typing_errors() {
    let (mut shell, mut session) = (Shell::new(), empty_lab());
    let mut run = shell.start("Get-ClusterNod\nGet-Nothing").expect("it parses");
    while !run.is_done() {
        shell.step(&mut run, &mut session);
    }
    let expected = [
        "This run met 1 gap in the lab, so its results may differ on Windows:",
        "  line 2: The lab has no command named 'Get-Nothing'.",
        "    Get-Command lists the available commands.",
    ];
    assert_eq!(Gap::summary(&run.gaps()), expected);
}

#[test]
fn a_script_that_causes_too_many_events_is_stopped() {
    let mut shell = Shell::new();
    shell.set_step_limit(200);
    let mut session = two_nodes();
    let outcome = shell.run(
        "while ($true) { Stop-LabHost HV2; Wait-Lab 10m; Start-LabHost HV2; Wait-Lab 10m }",
        &mut session,
    );
    assert_eq!(outcome.error.map(|error| error.id), Some("StepLimit".into()));
}

/// Runs a script in the smallest possible slices, and counts how often it was resumed.
fn run_in_slices(session: &mut Session, script: &str) -> (Vec<String>, usize) {
    let mut shell = Shell::new();
    let mut run = match shell.start(script) {
        Ok(run) => run,
        Err(error) => return (vec![error.to_string()], 0),
    };
    let (mut lines, mut slices, mut share) = (Vec::new(), 0, 0);
    while !run.is_done() {
        let said = shell.advance(&mut run, session, &(Rc::new(|| true) as IsOver));
        lines.extend(said.iter().flat_map(lab_shell::Item::lines));
        slices += 1;
        assert!(slices < 100_000, "it comes no further: {script}");
        assert!((share..=1_000).contains(&run.permille()), "{} after {share}: {script}", run.permille());
        share = run.permille();
    }
    (lines, slices)
}

#[test]
fn a_script_run_in_slices_has_the_same_output_and_effect() {
    let scripts: &[(&str, usize)] = &[
        ("Wait-Lab 5d", 100),
        ("$n = 0\nforeach ($i in 1..4) { $n = $n + 1; Wait-Lab 10h; (Get-LabEvent).Count }\n$n", 50),
        ("Move-ClusterVirtualMachineRole SQL1 -Node HV2\nGet-ClusterGroup SQL1", 20),
        ("Suspend-ClusterNode HV1 -Drain -Wait; Get-ClusterNode", 20),
        (
            "Stop-LabHost HV1 -TurnOff\nWait-Lab -Until { (Get-LabRoleTruth SQL1).State -eq 'Running' }\nGet-LabRoleTruth SQL1",
            5,
        ),
        ("Wait-Lab -Until { $false } -Timeout 3m\n'after'", 5),
        ("Wait-Lab -Until { Wait-Lab 1s; $false } -Timeout 1m", 1),
        ("1..3 | % { Wait-Lab 5h; \"$_\" }", 10),
        (
            "$ErrorActionPreference = 'SilentlyContinue'\n1..3 | % { Wait-Lab 5h; Stop-LabHost HV9 }\n'end'",
            10,
        ),
        ("New-LabRole R1 -Node HV1\nRemove-ClusterGroup R1 -Force -RemoveResources", 2),
        ("Use-LabPreset cluster -Era 2019 -Nodes 5 -Seed 4; Wait-Lab 1m; Get-ClusterNode", 10),
        (
            "Stop-LabHost HV2 -TurnOff\nWait-Lab 20h\nUndo-Lab\nRedo-Lab\nSet-LabTime 5m\nNew-LabBranch b\nWait-Lab 20m\nSwitch-LabBranch main\nGet-LabBranch",
            20,
        ),
        (
            "$s = 'Use-LabPreset two-node-csv -Era 2008R2 -Seed 2', 'Wait-Lab 9m', 'Stop-LabHost HV1', 'Wait-Lab 5m' -join \"`n\"\nImport-LabScenario $s\nGet-LabHost",
            5,
        ),
        ("1..90 | % { Wait-Lab 1h }\n'long'", 50),
        ("Find-LabWeakPoint SQL1 -For 20s\nGet-LabQuorumMatrix | Format-Table Up, Down, Verdict", 40),
        ("Get-LabQuorumMatrix | Select-Object -First 2 | % { Wait-Lab 5m; $_.Verdict }", 5),
        ("(Get-ClusterGroup SQL1).Priority = 3000\nGet-NoSuch\n1", 1),
    ];
    for (script, at_least) in scripts {
        let (mut whole, mut sliced) = (two_nodes(), two_nodes());
        let said = run(&mut whole, script).lines();
        let (lines, slices) = run_in_slices(&mut sliced, script);
        assert_eq!(lines, said, "{script}");
        assert_eq!(sliced.digest(), whole.digest(), "{script}");
        assert_eq!((sliced.journal(), sliced.branches()), (whole.journal(), whole.branches()), "{script}");
        assert!(slices >= *at_least, "{slices} slices only: {script}");
    }
}

#[test]
fn cancelling_restores_variables_and_the_entered_host() {
    let (mut shell, mut session) = (Shell::new(), two_nodes());
    shell.run("$x = 1", &mut session);
    let before = shell.before();
    let mut run = shell.start("$x = 2\nEnter-PSSession HV1\nWait-Lab 2h").expect("it parses");
    let mut copy = session.clone();
    for _ in 0..5 {
        shell.advance(&mut run, &mut copy, &(Rc::new(|| true) as IsOver));
    }
    assert!(!run.is_done() && shell.entered().is_some());
    shell.cancel(before);
    assert_eq!((shell.variable("x").to_string().as_str(), shell.entered()), ("1", None));
}

#[test]
fn scheduled_tasks_are_removed_by_cancelling_or_loading_a_preset() {
    let (mut shell, mut session) = (Shell::new(), empty_lab());
    let list = r"(Get-ScheduledTask -TaskPath \ -ea Ignore).State";
    shell.run("Register-ScheduledTask A -Action (New-ScheduledTaskAction hostname)", &mut session);
    let before = shell.before();
    shell.run(
        "Register-ScheduledTask B -Action (New-ScheduledTaskAction hostname); Disable-ScheduledTask A",
        &mut session,
    );
    shell.cancel(before);
    assert_eq!(shell.run(list, &mut session).lines(), ["Ready"]);
    assert!(shell.run(&format!("Use-LabPreset cluster -Era 2019; {list}"), &mut session).lines().is_empty());
}

#[test]
fn queries_are_not_detected_as_changes_to_the_lab() {
    let shell = Shell::new();
    for line in [
        "(Get-ClusterGroup SQL1).OwnerNode -eq 'HV2'",
        "Get-VM -ComputerName HV1",
        "Invoke-Command HV1 { Get-Disk }",
        "Get-ClusterNode | Get-ClusterGroup",
    ] {
        assert_eq!(shell.first_change(line).expect("it can be read"), None, "{line}");
    }
    for line in ["Stop-ClusterNode N1", "Invoke-Command HV1 { Set-Disk 1 -IsOffline $true }", "Test-Cluster"]
    {
        assert!(shell.first_change(line).expect("it can be read").is_some(), "{line}");
    }
}

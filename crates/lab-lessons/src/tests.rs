//! The example of the manual, as it is and with the mistakes that authors make.

use std::rc::Rc;

use lab_session::Session;
use lab_shell::Shell;

use crate::format::markup::{Block, Style, blocks, spans};
use crate::judge::allowance::Edition;
use crate::{Attempt, Lesson, LessonError, Phase, Saved, selftest};

const EXAMPLE: &str = include_str!("../../../docs/scripts/sql1.lesson.md");
const CHECK: &str = "lose host-of SQL1; wait 6m; SQL1 online";

fn run_selftest(text: &str) -> Result<selftest::Report, LessonError> {
    selftest::test(&Rc::new(Lesson::read(text)?), 2)
}

fn begin(text: &str) -> (Attempt, Session) {
    Attempt::begin(Rc::new(Lesson::read(text).expect("it is a lesson")), 1).expect("it starts")
}

#[test]
fn a_lesson_error_reports_its_line_field_and_allowed_values() {
    for (right, wrong, line, field, allowed) in [
        ("---\nwolfpack", "wolfpack", 1, "head", "three hyphens"),
        ("minutes: 20", "minutes: soon", 4, "minutes", "1 to 600"),
        ("minutes:", "time:", 4, "time", "title, minutes"),
        ("2019", "2018", 5, "windows", "2016, 2019"),
        ("details,", "detail,", 7, "panels", "tree, details"),
        ("variants: 3", "hide: votes, cables", 6, "hide", "users, votes"),
        ("New-LabRole", "New-LabRol", 13, "start", "New-LabRole"),
        ("$Place }} lost", "$Place lost", 17, "live value", "}}"),
        ("$Place }} lost", "$Plcae }} lost", 17, "live value", "$Plcae"),
        ("$Place }} lost", "$Plcae.Length }} lost", 17, "live value", "$Plcae"),
        ("$Place }} lost", "(Get-ClusterGroup SQL1).Owner }} lost", 17, "live value", "Owner"),
        ("$Place }} lost", "lost SLQ1 }} lost", 17, "live value", "The lab has no SLQ1."),
        (CHECK, "$true\n'N1' -ne $Plcae", 21, "check", "$Plcae"),
        (CHECK, "(Get-ClusterNode).State -eq 'Paused'\nSQL1 online", 20, "check", "gives a list"),
        (CHECK, "$true\n(Get-ClusterNode).State -eq 'Up' # it's so", 21, "check", "gives a list"),
        (CHECK, "Get-ClusterNode | Where-Object State -eq Paused; $true", 20, "check", "gives a list"),
        (CHECK, "Get-ClusterNode | ? State -eq Up | select -First 1; $true", 20, "check", "gives a list"),
        ("2 points: SQL1", "2 points: Node # 2 or SQL1", 19, "check", "is a comment"),
        (CHECK, "Get-ClusterNode N1", 34, "solution", "neither true nor false"),
        (CHECK, "(Get-ClusterNode M1).State -eq 'Up'", 34, "solution", "Line 20 fails: There is no"),
        (CHECK, "not used 'Quick'", 20, "check", "Write: not used Quick"),
        (CHECK, "not used Quick # live only", 20, "check", "Write: not used Quick"),
        (
            CHECK,
            "SQL1 online on {{ $Place }}; not used Resume-ClusterNode $Place",
            20,
            "check",
            "write {{ $Place }}.",
        ),
        ("minutes: 20", "next: nosuch", 4, "next", "no lesson 'nosuch'"),
        ("2 points", "0 points", 19, "check", "1 to 100"),
        (CHECK, "SQL1 is fine", 20, "check", "NAME online"),
        (CHECK, "SQL1 online", 19, "check", "nothing was done"),
        (CHECK, "lose any host; SQL1 online", 20, "check", "survives the loss of any host"),
        (CHECK, "used Set-; $true", 20, "check", "'used Set-' cannot share a line"),
        (CHECK, "SQL lost at most 5 seconds", 34, "solution", "The lab has no SQL."),
        (CHECK, "SQL1 online on N9", 34, "solution", "The lab has no N9."),
        (CHECK, "SQL1 online on $Place", 34, "solution", "write {{ $Place }}."),
        (CHECK, "lose $Place; SQL1 online", 34, "solution", "write {{ $Place }}."),
        (CHECK, "SQL1 can move to N9", 34, "solution", "The lab has no N9."),
        (CHECK, "N9 can be drained", 34, "solution", "The lab has no N9."),
        ("2 points", "2.5 Points", 19, "check", "1 to 100"),
        ("2 points", "2 marks", 19, "check", "unclear what"),
        ("2 points", "two points", 19, "check", "unclear what"),
        ("2 points:", "2 points", 19, "check", "unclear what"),
        ("2 points:", "10:30", 19, "check", "unclear what"),
        ("2 points:", "2 point-to-point links,", 19, "check", "unclear what"),
        ("```hint", "```hint Look closely", 23, "hint", "would be ignored"),
        ("'N1','N2','N3'", "$Place.Replace('2', '1'), $Place", 34, "solution", "{{ $Name }}"),
        ("```hint", "```tip", 23, "tip", "hint, solution"),
        ("SQL1?\n```", "SQL1?", 23, "hint", "three backticks"),
        ("used Priority", "used Quorum", 28, "wrong", "does not recognise"),
        ("'N1','N2','N3'", "'N2'", 34, "solution", "SQL1 is not running"),
    ] {
        let error = run_selftest(&EXAMPLE.replace(right, wrong)).expect_err(wrong);
        assert!(
            (error.line, &*error.field) == (line, field) && error.message.contains(allowed),
            "{wrong}: {error}"
        );
    }
}

#[test]
fn a_lesson_with_a_misspelt_live_value_still_opens() {
    let (mut attempt, session) = begin(&EXAMPLE.replace("$Place }} lost", "$Plcae }} lost"));
    assert!(attempt.look(&session, "").is_ok());
}

fn one_step(check: &str, solution: &str) -> String {
    format!(
        "---\ntitle: T\nvariants: 2\n---\n```start\nUse-LabPreset two-node-csv\n```\nGo.\n\
         ```check Goal\n{check}\n```\n```solution\n{solution}\n```\n"
    )
}

#[test]
fn a_check_on_a_command_recorded_under_another_name_reports_that_name() {
    for check in ["used Move-ClusterGroup", "SQL1 online on HV2; not used Move-ClusterGroup"] {
        let error = run_selftest(&one_step(check, "Move-ClusterGroup SQL1 -Node HV2")).expect_err(check);
        assert!(error.message.contains("records them: Move-ClusterVirtualMachineRole"), "{error}");
    }
}

#[test]
fn a_vm_that_has_just_been_stopped_does_not_meet_a_limit_on_downtime() {
    for stop in [
        "Stop-VM SQL1 -ComputerName HV1 -TurnOff",
        "Stop-VM SQL1 -ComputerName HV1",
        "Stop-LabHost HV1 -TurnOff",
    ] {
        let (mut attempt, mut session) = begin(&one_step("used Stop-; at most 5 seconds lost", stop));
        Shell::new().run(stop, &mut session);
        let why = attempt.look(&session, "").expect("the check runs").goals.remove(0).why;
        assert!(why.contains("will be down for more than"), "{stop}: {why}");
        attempt.edition = Edition::First;
        assert_eq!(points(&mut attempt, &session), 1, "work of an earlier edition stays passed");
    }
}

#[test]
fn a_role_that_is_left_offline_does_not_meet_a_limit_on_downtime() {
    for (preset, limit, stop) in [
        ("guest-cluster", "APP1 lost at most 30 seconds", "Stop-ClusterGroup APP1 -Cluster GUEST1"),
        ("guest-cluster", "at most 30 seconds lost", "Stop-ClusterGroup APP1 -Cluster GUEST1 -Wait 0"),
        ("two-node-csv", "at most 30 seconds lost", "Stop-ClusterGroup SQL1 -Wait 0"),
    ] {
        let lesson = one_step(&format!("used Stop-; {limit}"), stop).replace("two-node-csv", preset);
        let earned = [Edition::First, Edition::Second].map(|edition| {
            let (mut attempt, session) = after_script(&lesson, stop);
            attempt.edition = edition;
            points(&mut attempt, &session)
        });
        assert_eq!(earned, [1, 0], "{stop}: work of an earlier edition stays passed");
    }
}

#[test]
fn deleting_a_vm_keeps_its_downtime_except_in_work_of_the_first_edition() {
    let delete = "Stop-ClusterGroup SQL1; Wait-Lab 1m; Remove-ClusterGroup SQL1 -RemoveResources -Force; \
                  Remove-VM SQL1 -ComputerName HV1 -Force";
    let (mut attempt, mut session) = begin(&one_step("used Remove-VM SQL1; at most 5 seconds lost", delete));
    attempt.solve(&mut session).expect("it runs");
    let card = attempt.look(&session, "").expect("its checks run");
    assert!(card.goals[0].why.starts_with("SQL1 was down for"), "{:?}", card.goals);
    attempt.edition = Edition::First;
    assert_eq!(points(&mut attempt, &session), 1);
}

#[test]
fn first_edition_downtime_allowance_ignores_cmdlet_capitalisation() {
    // A guest's boot counts as lost time today, and did not then.
    let crash = "Invoke-LabFault GuestCrash -Target SQL1; Wait-Lab 10m";
    for cmdlet in ["Get-LabAvailability", "get-labavailability", "GET-LABAVAILABILITY"] {
        let check = format!("used GuestCrash\n({cmdlet} SQL1).LostSeconds -lt 20");
        let earned = [Edition::First, Edition::Second].map(|edition| {
            let (mut attempt, session) = after_script(&one_step(&check, crash), crash);
            attempt.edition = edition;
            points(&mut attempt, &session)
        });
        assert_eq!(earned, [1, 0], "{cmdlet}");
    }
}

#[test]
fn a_file_from_a_windows_editor_is_the_same_lesson() {
    let saved = format!("\u{feff}{}", EXAMPLE.replace('\n', "  \r\n"));
    assert_eq!(run_selftest(&saved), Ok(run_selftest(EXAMPLE).expect("the example works")));
    assert_eq!(
        Lesson::read(&saved).map(|it| it.fingerprint()),
        Lesson::read(EXAMPLE).map(|it| it.fingerprint())
    );
}

#[test]
fn points_are_parsed_in_every_common_spelling() {
    for label in ["2 Points:", "2 points :", "2 points -", "2 pts:", "2:", "(2 points):", "2 Punkte:"] {
        let lesson = Lesson::read(&EXAMPLE.replace("2 points:", label)).expect(label);
        let title = &*lesson.steps[0].checks[0].title.text;
        assert_eq!(
            (lesson.points(), title, lesson.doubts.len()),
            (2, "SQL1 survives the loss of its host", 0),
            "{label}"
        );
    }
}

#[test]
fn lines_that_would_be_misread_fail_the_lesson_selftest() {
    for (block, words) in [
        (
            "```predict\nUp?\n- [x] Yes\n[bool] says so.\nIt does.\n- [ ] No\nIt is.\n```",
            "Put [bool] in backticks",
        ),
        ("```summary\nOne.\n```\n```summary\nTwo.\n```", "only one summary"),
    ] {
        let error = run_selftest(&EXAMPLE.replacen("```hint", &format!("{block}\n```hint"), 1)).unwrap_err();
        assert!(error.message.contains(words), "{error}");
    }
}

#[test]
fn a_comment_in_a_check_is_not_a_clause() {
    assert!(
        run_selftest(&EXAMPLE.replace(CHECK, &format!("# It must be online\n{CHECK}\n# That is all")))
            .is_ok()
    );
}

#[test]
fn the_last_statement_of_a_button_may_have_several_lines() {
    let script =
        |text: &str| crate::judge::attempt::without_last_wait(crate::format::lesson::Text::at(1, text)).text;
    assert_eq!(script("a\nb |\nc"), "a\n$LabWaitPreference = 'None'; b |\nc");
    assert_eq!(script("if (a) { b }\nelse { c }"), "$LabWaitPreference = 'None'; if (a) { b }\nelse { c }");
    assert_eq!(script("a | % {\nb\nc\n} | d"), "a | % {\nb\nc\n} | d");
    assert_eq!(script("b (\nc\n)"), "$LabWaitPreference = 'None'; b (\nc\n)");
    assert_eq!(script("if (a) {\nb\nc\n}"), "if (a) {\nb\nc\n}");
    assert_eq!(script("b `\n-c"), "$LabWaitPreference = 'None'; b `\n-c");
}

#[test]
fn bullets_and_capitals_from_a_word_processor_are_read() {
    let question = "```Predict\nUp?\n•\t[x] Yes\n\t[ ] No\nIt is.\n```\n```hint";
    assert!(run_selftest(&EXAMPLE.replace("try:", "Try:").replace("```hint", question)).is_ok());
}

fn points(attempt: &mut Attempt, session: &Session) -> u32 {
    attempt.look(session, "").expect("its checks run").points
}

#[test]
fn a_goal_met_at_the_start_earns_points_only_when_the_step_passes() {
    let (mut attempt, mut session) =
        begin(&EXAMPLE.replace("```hint", "```check Guard\nSQL1 online\n```\n```hint"));
    assert_eq!(points(&mut attempt, &session), 0);
    let guard = attempt.look(&session, "").expect("its checks run").goals.pop().expect("it has goals");
    assert!(guard.is_met && guard.why.contains("once all goals are met"), "{guard:?}");
    attempt.solve(&mut session).expect("it runs");
    session.advance_by(lab_kernel::SimDuration::from_secs(5));
    assert_eq!(points(&mut attempt, &session), 3);
}

#[test]
fn showing_the_solution_deducts_the_points_that_the_lesson_specifies() {
    for (cost, left) in [("none", 2), ("half", 1), ("all", 0)] {
        let (mut attempt, mut session) =
            begin(&EXAMPLE.replace("minutes: 20", &format!("solution-cost: {cost}")));
        (0..2).for_each(|_| attempt.hint());
        attempt.solve(&mut session).expect("it runs");
        session.advance_by(lab_kernel::SimDuration::from_secs(5));
        assert_eq!((points(&mut attempt, &session), attempt.phase()), (left, Phase::Passed), "{cost}");
    }
}

/// The attempt after a trip through its link.
fn reopened(attempt: &Attempt, session: &Session) -> (Attempt, Session) {
    let link = Saved::of(attempt, session).and_then(|saved| saved.link()).expect("it fits");
    let (attempt, session, _) =
        Saved::read(&link).expect("it is a link").play(attempt.lesson.clone()).expect("it plays");
    (attempt, session)
}

#[test]
fn only_the_first_answer_earns_the_points_of_a_question() {
    let text = format!("{EXAMPLE}\n## Next\n```question 3 points\nUp?\n- [x] Yes\n- [ ] No\n  It is.\n```");
    for (picks, earned) in [(&[0][..], 5), (&[1, 0], 2)] {
        let (mut attempt, mut session) = begin(&text);
        attempt.solve(&mut session).expect("it runs");
        session.advance_by(lab_kernel::SimDuration::from_secs(5));
        points(&mut attempt, &session);
        attempt.advance(&mut session).expect("it has a second step");
        picks.iter().for_each(|choice| attempt.pick(*choice));
        assert_eq!((points(&mut attempt, &session), attempt.missed_questions()), (earned, picks.len() - 1));
        let (mut attempt, session) = reopened(&attempt, &session);
        assert_eq!(points(&mut attempt, &session), earned);
    }
}

#[test]
fn undoing_a_mistake_also_undoes_later_commands_but_stays_recorded() {
    let (mut attempt, mut session) = begin(EXAMPLE);
    Shell::new().run(
        "Suspend-ClusterNode N2; (Get-ClusterGroup SQL1).Priority = 3000; Suspend-ClusterNode N3",
        &mut session,
    );
    assert!(attempt.look(&session, "").is_ok_and(|card| card.can_take_back));
    attempt.take_back(&mut session).expect("its tests run");
    assert_eq!((session.played(), attempt.look(&session, "").map(|card| card.reply)), (1, Ok(None)));
    assert_eq!(reopened(&attempt, &session).0.results()[0].wrong_ways, [0]);
}

#[test]
fn undoing_a_mistake_preserves_earlier_work_with_its_own_feedback() {
    let half = "```wrong\ntry: Suspend-ClusterNode N2\nwhen: used Suspend-ClusterNode\nsay: Go on.\n```\n```solution";
    let (mut attempt, mut session) = begin(&EXAMPLE.replace("```solution", half));
    Shell::new().run("Suspend-ClusterNode N2; (Get-ClusterGroup SQL1).Priority = 3000", &mut session);
    for left in [(1, Some("Go on.")), (0, None)] {
        attempt.take_back(&mut session).expect("its tests run");
        let card = attempt.look(&session, "").expect("its checks run");
        assert_eq!((session.played(), card.reply.as_deref().map(str::trim)), left);
    }
}

#[test]
fn lesson_setup_is_hidden_from_undo_export_and_the_event_list() {
    let (_, mut session) = begin(EXAMPLE);
    assert!(session.to_undo().is_none() && session.journal().is_empty());
    let output = Shell::new()
        .run("Export-LabScenario; Get-LabEvent | Format-List *; $Place", &mut session)
        .lines()
        .join("\n");
    assert!(
        output.contains("is not shown")
            && !output.to_lowercase().contains("possible owner")
            && !output.contains("Set-Cluster"),
        "{output}"
    );
}

#[test]
fn loading_another_preset_does_not_pass_a_lesson() {
    let (mut attempt, mut session) = begin(EXAMPLE);
    Shell::new().run("Use-LabPreset two-node-csv", &mut session);
    assert_eq!(attempt.look(&session, "").map(|card| card.phase), Ok(Phase::Doing));
}

#[test]
fn a_check_on_a_stopped_cluster_is_unmet_rather_than_an_authoring_error() {
    let owner = "(Get-ClusterNode -Name (Get-ClusterGroup SQL1).OwnerNode.Name).State";
    let text = EXAMPLE.replace(CHECK, &format!("{owner} -eq 'Paused'"));
    let (mut attempt, mut session) = begin(&format!("{text}\nIts node is {{{{ {owner} }}}}."));
    Shell::new().run("Stop-LabHost 'N1','N2','N3' -TurnOff; Wait-Lab 2m", &mut session);
    let card = attempt.look(&session, "").expect("the learner sees the task");
    assert!(!card.goals[0].is_met && card.text.ends_with("Its node is ?."), "{card:?}");

    let (mut attempt, session) = begin(&EXAMPLE.replace(CHECK, "Get-ClusterNode -Name $null"));
    assert!(attempt.look(&session, "").is_err_and(|error| error.message.contains("null")));
}

#[test]
fn each_check_clause_passes_and_fails_in_the_right_labs() {
    let (off, pause) = ("Stop-LabHost N1 -TurnOff; Wait-Lab 1m", "Suspend-ClusterNode N2");
    let free = "Set-ClusterOwnerNode -Resource 'Virtual Machine SQL1' -Owners N1,N2";
    for (form, meets, fails) in [
        ("SQL1 online on N1", "", off),
        ("SQL1 is offline", off, ""),
        ("wait 2m; users reach SQL1", "", "Disconnect-VMNetworkAdapter SQL1 -ComputerName N1"),
        ("SQL1 can move to N2", free, ""),
        ("SQL1 can move to N1", "", off),
        ("N1 can be drained; SQL1 online", free, ""),
        ("SQL1 survives the loss of N2", "", "Stop-LabHost N3 -TurnOff"),
        ("SQL1 survives the loss of N2", "", "Disconnect-VMNetworkAdapter SQL1 -ComputerName N1"),
        ("SQL1 survives the loss of its host", free, "Stop-LabHost N3 -TurnOff"),
        ("at most 5 seconds lost", pause, off),
        ("quorum kept", off, "Stop-LabHost 'N1','N2' -TurnOff; Wait-Lab 2m"),
        ("not used Suspend-ClusterNode", off, pause),
        (
            "used Suspend then used N3",
            "Suspend-ClusterNode N2; Restart-Computer N3",
            "Restart-Computer N3; Suspend-ClusterNode N2",
        ),
        ("at most 0 commands", "Get-ClusterNode", pause),
        ("(Get-ClusterNode N2).State -eq 'Paused'", pause, ""),
    ] {
        for (script, phase) in [(meets, Phase::Passed), (fails, Phase::Doing)] {
            let (mut attempt, mut session) = begin(&EXAMPLE.replace(CHECK, form));
            Shell::new().run(script, &mut session);
            assert_eq!(attempt.look(&session, "").map(|card| card.phase), Ok(phase), "{form}: {script}");
        }
    }
}

#[test]
fn markup_supports_lists_bold_and_code_and_leaves_html_as_text() {
    assert_eq!(
        blocks("<b>a\nb\n- c\n  d"),
        [Block::Paragraph("<b>a b".into()), Block::List(vec!["c d".into()], false)]
    );
    assert_eq!(
        spans("a `**b**` **c"),
        [(Style::Plain, "a "), (Style::Code, "**b**"), (Style::Plain, " **c")]
    );
}

#[test]
fn any_name_in_a_check_may_be_quoted() {
    let read = |text: &str| crate::format::clause::read(&crate::format::lesson::Text::at(1, text));
    let check = "'SQL 1' survives the loss of network 'Switch A'; 'A' is online on 'N1'; 'A' can move to 'N2'
        lose 'N1'; lose host-of 'A'; users reach 'A'; 'N1' can be drained; 'A' lost at most 5 seconds";
    for quote in ["", "\""] {
        assert_eq!(read(check), read(&check.replace('\'', quote)));
    }
    assert_eq!(read("'Bob''s VM' online"), read("\"Bob's VM\" online"));
}

#[test]
fn an_unmet_goal_quotes_the_forbidden_command() {
    let (mut attempt, mut session) = begin(&EXAMPLE.replace(CHECK, "not used Suspend-"));
    Shell::new().run("Suspend-ClusterNode N2", &mut session);
    let why = attempt.look(&session, "").expect("the check runs").goals.remove(0).why;
    assert!(why.starts_with("This goal does not allow “Suspend-ClusterNode N2"), "{why}");
}

#[test]
fn a_limit_on_time_may_be_a_fraction_of_a_second() {
    let test = |limit: &str| {
        let check = format!("SQL1 online on HV2; SQL1 lost at most {limit} seconds");
        run_selftest(&one_step(&check, "Move-ClusterVirtualMachineRole SQL1 -Node HV2")).err()
    };
    assert_eq!(test("0.99"), None);
    assert!(test("0.01").is_some_and(|error| error.message.contains("was down for")));
}

#[test]
fn a_failure_test_on_a_copy_is_not_blamed_for_the_learners_own_outage() {
    let mistake = "Stop-ClusterGroup SQL1; Start-ClusterGroup SQL1; Wait-Lab 2m";
    let (mut attempt, mut session) =
        begin(&one_step("HV1 can be drained; SQL1 lost at most 2 seconds", mistake));
    Shell::new().run(mistake, &mut session);
    let why = attempt.look(&session, "").expect("the check runs").goals.remove(0).why;
    assert!(why.starts_with("SQL1 was down for") && why.ends_with("start this step again."), "{why}");
}

#[test]
fn an_unmet_goal_describes_the_failure_that_was_tested() {
    let (mut attempt, mut session) =
        begin(&EXAMPLE.replace(CHECK, "lose N1; lose N2; lose N3; wait 1m; SQL1 online"));
    Shell::new().run("Suspend-ClusterNode N2", &mut session);
    let why = attempt.look(&session, "").expect("the check runs").goals.remove(0).why;
    assert!(why.starts_with("Tested on a copy that lost N1, N2 and N3: "), "{why}");
}

/// A lesson of the course after its opening question and this script.
fn after_script(text: &str, script: &str) -> (Attempt, Session) {
    let (mut attempt, mut session) = begin(text);
    attempt.pick(0);
    Shell::new().run(script, &mut session);
    (attempt, session)
}

#[test]
fn undoing_a_mistake_restores_a_solvable_lab() {
    let (mut attempt, mut session) = begin(include_str!("../course/070-first-cluster.lesson.md"));
    let switch =
        "New-VMSwitch Users -NetAdapterName Public -ComputerName HV2; Add-LabNic HV2 -Network Public -Name B";
    let cluster = "Test-Cluster -Node HV1, HV2; New-Cluster CLUSTER1 -Node HV1, HV2 -StaticAddress 10.0.3.50";
    let vm = r"New-VM VM1 2GB -Path C:\ClusterStorage\Volume1 -SwitchName Users -ComputerName HV1 | Start-VM";
    for (mistake, left) in [("", 0), (switch, 1), (cluster, 0), ("", 0), (vm, 0)] {
        attempt.pick(0);
        Shell::new().run(&format!("{mistake}\nWait-Lab 1m"), &mut session);
        attempt.take_back(&mut session).expect("its tests run");
        assert_eq!(session.played() - attempt.step_start.played(), left, "{mistake}");
        attempt.solve(&mut session).expect("it runs");
        Shell::new().run("Wait-Lab 1m", &mut session);
        assert_eq!(attempt.look(&session, "").map(|card| card.phase), Ok(Phase::Passed));
        attempt.advance(&mut session).expect("the next step starts");
    }
}

#[test]
fn undoing_a_mistake_preserves_the_first_half_of_the_solution() {
    let (mut attempt, mut session) = begin(include_str!("../course/500-a-pool-of-drives.lesson.md"));
    attempt.pick(0);
    Shell::new().run("Enable-ClusterS2D -Confirm:$false", &mut session);
    let half = session.played();
    Shell::new().run("New-Volume -FriendlyName Data -Size 2TB", &mut session);
    attempt.take_back(&mut session).expect("its tests run");
    assert_eq!(session.played(), half);
}

#[test]
fn undoing_a_forced_quorum_start_also_undoes_the_preceding_stop() {
    for (script, left) in
        [("Start-ClusterNode N1 -ForceQuorum", 0), ("New-LabHost N9; Start-ClusterNode N1 -ForceQuorum", 1)]
    {
        let (attempt, session) =
            after_script(include_str!("../course/220-everything-is-down.lesson.md"), script);
        let (mut attempt, mut session) = reopened(&attempt, &session);
        attempt.take_back(&mut session).expect("its tests run");
        assert_eq!(session.played(), left);
        Shell::new().run("Clear-LabFault WitnessLost; Wait-Lab 10m", &mut session);
        assert_eq!(attempt.look(&session, "").map(|card| card.phase), Ok(Phase::Passed));
    }
}

#[test]
fn a_banned_command_is_quoted_with_the_host_it_had_at_the_time() {
    let script = "Restart-VM SQL1 -ComputerName HV1 -Force; Move-ClusterVirtualMachineRole SQL1 -Node HV2";
    let (mut attempt, session) = after_script(&one_step("not used Stop-VM", "Get-VM"), script);
    let why = attempt.look(&session, "").expect("the check runs").goals.remove(0).why;
    assert!(why.contains("-TurnOff -ComputerName HV1”, which was the first part of your restart."), "{why}");
}

#[test]
fn a_blind_step_needs_a_repair_that_works_blind() {
    let lesson = include_str!("../course/250-slow-disks.lesson.md");
    assert_eq!(run_selftest(lesson).err(), None);
    let error = run_selftest(&lesson.replace("{{ $Request }}", "{{ $Repair }}")).unwrap_err();
    assert!(error.to_string().contains("Grant-LabLun is not available"), "{error}");
}

#[test]
fn the_last_hint_of_a_broken_cluster_shows_the_picture_and_why_a_goal_is_open() {
    let (mut attempt, session) = after_script(include_str!("../course/220-everything-is-down.lesson.md"), "");
    for is_blind in [true, true, false] {
        let why = attempt.look(&session, "").expect("the check runs").goals.remove(0).why;
        assert_eq!((why.is_empty(), attempt.panels().contains(&"datacenter")), (is_blind, !is_blind));
        attempt.hint();
    }
}

#[test]
fn an_unmet_goal_describes_the_failure_that_its_script_injected() {
    let lesson = include_str!("../course/310-failover-on-every-move.lesson.md");
    let (mut attempt, session) = after_script(lesson, "(Get-Cluster GUEST1).SameSubnetThreshold = 100");
    (0..2).for_each(|_| attempt.hint());
    let why = attempt.look(&session, "").expect("the check runs").goals.remove(0).why;
    assert_eq!(why, "Tested on a copy, 60.2 s after a crash of G2: APP1 is not running.");
}

#[test]
fn a_learner_who_causes_the_failure_is_told_that_it_is_tested_on_a_copy() {
    let lesson = include_str!("../course/210-node-drops-out.lesson.md");
    let (mut attempt, session) = after_script(lesson, "Disable-LabNic N1 Public; Wait-Lab 2s");
    (0..2).for_each(|_| attempt.hint());
    let why = attempt.look(&session, "").expect("the check runs").goals.remove(0).why;
    assert_eq!(why, "Users cannot reach SQL1. You do not need to cause the failure: it is tested on a copy.");
}

#[test]
fn stopping_a_shared_volume_matches_both_cmdlet_names_in_a_check() {
    let check = "used Stop-ClusterResource; used Stop-ClusterGroup";
    assert_eq!(run_selftest(&one_step(check, "Get-ClusterSharedVolume | Stop-ClusterResource")).err(), None);
}

#[test]
fn the_used_clause_sees_names_as_they_were_when_each_command_ran() {
    let evict = "Suspend-ClusterNode HV1 -Drain -Wait; Remove-ClusterNode HV1 -Force";
    let moved = "Move-ClusterVirtualMachineRole SQL1 -Node HV2";
    for (check, script, earned) in [
        ("used HV1 -Drain then used Remove-ClusterNode", evict, 1),
        ("not used Remove-ClusterNode HV1", evict, 0),
        ("lose HV1; lose HV2; used -MigrationType Live", moved, 1),
    ] {
        let (mut attempt, session) =
            after_script(&one_step(check, script).replace("csv", "csv -Era 2022"), script);
        assert_eq!(points(&mut attempt, &session), earned, "{check}");
    }
}

#[test]
fn the_used_clause_ignores_an_undone_command() {
    let (mut attempt, mut session) = after_script(&one_step("used HV2", "Get-VM"), "Suspend-ClusterNode HV1");
    assert_eq!(points(&mut attempt, &session), 0);
    session.undo();
    Shell::new().run("Suspend-ClusterNode HV2", &mut session);
    assert_eq!(points(&mut attempt, &session), 1);
}

#[test]
fn a_goal_met_only_by_waiting_earns_no_points() {
    let lesson = one_step("SQL1 offline", "Stop-ClusterGroup SQL1")
        .replace("csv", "csv; Stop-LabHost HV1 -TurnOff")
        .replace("```solution", "```check 1 point: Back\nusers reach WEB1\n```\n```solution");
    let earned = [Edition::First, Edition::Second].map(|edition| {
        let (mut attempt, mut session) = begin(&lesson);
        attempt.edition = edition;
        session.advance_by(lab_kernel::SimDuration::from_secs(600));
        points(&mut attempt, &session)
    });
    assert_eq!(earned, [1, 0], "work of an earlier edition keeps its points");
}

#[test]
fn a_limit_on_commands_says_what_was_counted() {
    let lesson = one_step("after 0 seconds; at most 1 command", "Restart-VM SQL1 -ComputerName HV1 -Force");
    let said = run_selftest(&lesson).expect_err("a restart is two changes").message;
    assert!(said.contains("Changes in this step: 2.") && said.contains("records them: Stop-VM"), "{said}");
}

#[test]
fn the_learner_is_not_blamed_for_an_outage_caused_by_the_lesson_setup() {
    let (lesson, cut) = (one_step("at most 5 seconds lost", "Get-VM"), "Stop-LabHost HV1 -TurnOff");
    for (lesson, change, advice) in [
        (lesson.replace("csv", &format!("csv; {cut}")), "New-LabHost N9", "already down at the start"),
        (
            lesson.replace("csv", "csv; Stop-ClusterGroup WEB1"),
            "Start-ClusterGroup WEB1; Wait-Lab 10m; Stop-ClusterGroup WEB1",
            "Undo what caused that",
        ),
        (lesson, cut, "Undo what caused that"),
    ] {
        let (mut attempt, session) = after_script(&lesson, &format!("{change}; Wait-Lab 20m"));
        let why = attempt.look(&session, "").expect("the check runs").goals.remove(0).why;
        assert!(why.contains(advice), "{why}");
    }
}

#[test]
fn an_intermediate_list_in_a_check_is_not_an_error() {
    let check = "$Paused = Get-ClusterNode |\n Where-Object { $_.State -eq 'Paused' }\n\
                 $Names = @(\n$Paused.Name -ne 'ä;'\n)\n\
                 $Names.Count -eq 1 -and # Größe\n [bool]((Get-ClusterNode).State -eq 'Paused')";
    assert_eq!(run_selftest(&one_step(check, "Suspend-ClusterNode HV2")).err(), None);
}

#[test]
fn text_below_a_question_is_shown_with_its_answer() {
    let choices = "- [x] a\n- [ ] b\n  No.";
    let with = |block: &str| {
        let head = "---\ntitle: T\nvariants: 2\n---\n```start\nUse-LabPreset empty\n```";
        run_selftest(&format!("{head}\n```question\nA?\n{choices}\n```\nBelow.\n```{block}\n```"))
    };
    assert_eq!(with("answer\nSo.").expect("it is sound").answers, ["Below.\n\nSo."]);
    let again = format!("again\n{{{{ $Variant }}}}?\n{choices}");
    for block in ["hint\nLook.", "button Go\nGet-VM", "solution\nGet-VM", "topic\nlesson: nosuch", &again] {
        assert!(block.starts_with(&with(block).expect_err(block).field), "{block}");
    }
}

fn with_check(start: &str, check: &str, solution: &str) -> Rc<Lesson> {
    let blocks = format!(
        "```start\n{start}\n```\nDo it.\n```check 1 point: Done\n{check}\n```\n```solution\n{solution}\n```"
    );
    Rc::new(Lesson::read(&format!("---\ntitle: Test\n---\n{blocks}\n")).expect("it is a lesson"))
}

#[test]
fn a_vm_with_a_permanently_stalled_disk_does_not_count_as_reachable() {
    let start = "Use-LabPreset s2d; Suspend-ClusterNode N2 -Drain -Wait";
    for clause in ["at most 5 seconds lost", "SQL1 lost at most 5 seconds", "users reach SQL1"] {
        let lesson =
            with_check(start, &format!("used N3\n{clause}"), "Stop-Computer N3 -Force; Wait-Lab 40s");
        let is_passed = [Edition::First, Edition::Second, Edition::Current].map(|edition| {
            let (mut attempt, mut lab) = Attempt::begin_under(lesson.clone(), 1, edition).expect("it starts");
            attempt.solve(&mut lab).expect("it runs");
            attempt.look(&lab, "").expect("it has a card").phase == Phase::Passed
        });
        assert_eq!(is_passed, [true, false, false], "{clause}: only earlier work keeps its points");
    }
}

#[test]
fn the_selftest_warns_once_when_a_check_hits_a_gap() {
    let check = "[bool]((Get-CauReport -Last).Status -eq 'Succeeded')";
    let (lesson, mut warnings) = (
        with_check("Use-LabPreset s2d", check, "Invoke-CauRun -Force -AsJob -StopAfter 00:07:00"),
        Vec::new(),
    );
    for _ in 0..2 {
        selftest::test_with_warnings(&lesson, 1, &mut warnings).expect("it passes");
    }
    assert!(matches!(&warnings[..], [it] if it.line == 9 && it.message.contains("node")), "{warnings:?}");
}

#[test]
fn a_drained_pool_node_meets_the_can_be_drained_clause() {
    let start = "Use-LabPreset s2d; Suspend-ClusterNode N2 -Drain -Wait";
    let solution = "Resume-ClusterNode N2; Wait-Lab 3h; Suspend-ClusterNode N3 -Drain -Wait; Wait-Lab 5m";
    assert_eq!(selftest::test(&with_check(start, "N3 can be drained", solution), 1).err(), None);
}

#[test]
fn a_check_can_be_about_a_guest_cluster() {
    let start = "Use-LabPreset guest-cluster -Nodes 3 -Witness FileShare";
    let (stop, work) =
        ("Stop-Cluster -Cluster GUEST1 -Force", "Move-ClusterGroup APP1 -Node G3 -Cluster GUEST1");
    let lost_witness = "used G3; lose the witness of GUEST1; wait 10m\n(Get-ClusterResource *Witness -Cluster GUEST1).State -ne 'Online'";
    for (check, solution, expected) in [
        ("APP1 offline; after 60 seconds; quorum kept", stop, Ok(1)),
        ("APP1 offline; after 60 seconds; quorum of GUEST1 kept", stop, Err("GUEST1 has stopped.")),
        ("quorum of GUEST1 lost; quorum of CLUSTER1 kept", stop, Ok(0)),
        ("quorum of GUEST2 lost", stop, Err("The lab has no GUEST2.")),
        ("APP1 online on G3; G3 can be drained; quorum of GUEST1 kept", work, Ok(0)),
        (lost_witness, work, Ok(0)),
        (&lost_witness.replace("of GUEST1", "of CLUSTER1"), work, Err("")),
    ] {
        let mut warnings = Vec::new();
        let report = selftest::test_with_warnings(&with_check(start, check, solution), 1, &mut warnings);
        let expected = expected
            .map_err(|why| format!("The script does not meet the check 'Done'. {why}").trim_end().to_owned());
        let reason = |it: LessonError| it.message.split(" A check reads").take(1).collect::<String>();
        assert_eq!(report.map(|_| warnings.len()).map_err(reason), expected, "{check}: {warnings:?}");
    }
}

#[test]
fn the_selftest_warns_if_downtime_accrues_while_the_learner_types() {
    let start =
        "Use-LabPreset two-node-csv -Era 2022; Disconnect-VMNetworkAdapter -VMName SQL1 -ComputerName HV1";
    let repair = "Connect-VMNetworkAdapter -VMName SQL1 -ComputerName HV1 -SwitchName (Get-VMSwitch -ComputerName HV1)[0].Name";
    for (first, count) in [("", 0), ("Suspend-ClusterNode HV2; ", 1)] {
        let lesson = with_check(start, "users reach SQL1; at most 5 seconds lost", &[first, repair].concat());
        let mut warnings = Vec::new();
        selftest::test_with_warnings(&lesson, 1, &mut warnings).expect("it passes");
        assert_eq!(warnings.len(), count, "{warnings:?}");
    }
}

#[test]
fn a_vm_that_was_stopped_on_purpose_loses_no_time_while_the_learner_types() {
    let start = "Use-LabPreset two-node-csv -Era 2022; Stop-ClusterGroup SQL1";
    let slow = "Suspend-ClusterNode HV2; Wait-Lab 10m; Start-ClusterGroup SQL1";
    let (lesson, mut warnings) =
        (with_check(start, "users reach SQL1; at most 120 seconds lost", slow), Vec::new());
    selftest::test_with_warnings(&lesson, 1, &mut warnings).expect("it passes");
    assert_eq!(warnings, []);
}

#[test]
fn a_drain_that_will_exceed_a_downtime_limit_does_not_pass_early() {
    let drain = "Suspend-ClusterNode HV1 -Drain";
    for (priority, edition, is_passed) in
        [(2000, Edition::Second, true), (1000, Edition::Second, false), (1000, Edition::First, true)]
    {
        let start =
            format!("Use-LabPreset two-node-csv -Era 2022; (Get-ClusterGroup SQL1).Priority = {priority}");
        let lesson = with_check(&start, "used Drain; at most 5 seconds lost", drain);
        let (mut attempt, mut lab) = Attempt::begin(lesson, 1).expect("it starts");
        attempt.edition = edition;
        attempt.solve(&mut lab).expect("it runs");
        let card = attempt.look(&lab, "").expect("it has a card");
        assert_eq!(card.phase == Phase::Passed, is_passed, "{priority}, {edition:?}: {:?}", card.goals);
    }
}

#[test]
fn the_selftest_warns_of_a_solution_that_breaks_a_check_after_passing() {
    let (start, check) =
        ("Use-LabPreset two-node-csv -Era 2022", "used Disable-LabNetwork; at most 5 seconds lost");
    for (network, count) in [("Heartbeat", 0), ("Public", 1)] {
        let (lesson, mut warnings) =
            (with_check(start, check, &format!("Disable-LabNetwork {network}")), Vec::new());
        selftest::test_with_warnings(&lesson, 1, &mut warnings).expect("it passes");
        assert_eq!(warnings.len(), count, "{warnings:?}");
        assert!(warnings.iter().all(|it| it.message.contains("ten minutes. WEB1 was down")), "{warnings:?}");
        assert!(warnings.iter().all(|it| it.message.ends_with("in this step.")), "{warnings:?}");
    }
}

#[test]
fn a_step_reports_whether_it_resets_the_lab_or_tests_on_a_copy() {
    let start = "```start\nUse-LabPreset two-node-csv\n```";
    let steps = [(start, "SQL1 online"), ("", "wait 1m; SQL1 online"), (start, "SQL1 can move to HV2")]
        .map(|(start, check)| format!("## Step\n{start}\nDo it.\n```check 1 point: Done\n{check}\n```\n"));
    let (mut attempt, mut lab) = begin(&format!("---\ntitle: Test\n---\n{}", steps.concat()));
    for expected in [(false, false), (false, true), (true, true)] {
        assert_eq!(attempt.look(&lab, "").expect("it has a card").phase, Phase::Passed);
        assert_eq!((attempt.has_new_lab(), attempt.has_goal_on_copy()), expected);
        attempt.advance(&mut lab).expect("the next step starts");
    }
}

#[test]
fn a_harmless_drain_causes_no_selftest_warning() {
    let check = "HV1 can be drained; used Drain\n```\n\n```check 1 point: Safe\nat most 5 seconds lost";
    let lesson = with_check("Use-LabPreset two-node-csv -Era 2022", check, "Suspend-ClusterNode HV1 -Drain");
    let mut warnings = Vec::new();
    selftest::test_with_warnings(&lesson, 1, &mut warnings).expect("it passes");
    assert_eq!(warnings, []);
}

#[test]
fn hosts_lack_a_memory_reserve_only_in_old_attempts_and_old_lessons() {
    let reserve = |text: &str, edition| {
        let (_, lab) = Attempt::begin_under(Rc::new(Lesson::read(text).unwrap()), 1, edition).unwrap();
        lab.world().hosts.values().next().unwrap().memory_reserve().0 >> 30
    };
    let today = include_str!("../course/050-refuses-to-move.lesson.md");
    let released = include_str!("../earlier/dc8ac331/050-refuses-to-move.lesson.md");
    let last_released = include_str!("../earlier/8b322288/120-placement.lesson.md");
    assert_eq!(reserve(last_released, Edition::Third), 2);
    assert_eq!(
        [
            reserve(today, Edition::Current),
            reserve(today, Edition::Second),
            reserve(released, Edition::Current)
        ],
        [2, 0, 0]
    );
}

#[test]
fn a_missing_value_meets_no_goal() {
    let start = "Use-LabPreset two-sites; Remove-VMReplication SQL1 -ComputerName HV1; \
                 function Get-Risk { (Get-LabRecovery DR1/SQL1).AtRiskSeconds }";
    let is_met = |check: &str, edition| {
        let lesson = with_check(start, check, "Get-Date");
        let (mut attempt, lab) = Attempt::begin_under(lesson, 1, edition).expect("it starts");
        attempt.look(&lab, "").expect(check).phase == Phase::Passed
    };
    for check in [
        "(Get-Risk) -le 60",
        "60 -gt (Get-Risk)",
        "(Get-Risk) -ne 5",
        "(Get-Risk) -eq (Get-Risk)",
        "(Get-Risk) -notlike '5*'",
        "(Get-Risk) -notin 1, 2",
        "-not ((Get-Risk) -gt 60)",
        "(Get-Risk) / 60 -le 1",
        "(Get-Risk) + 1 -le 1",
        "[int](Get-Risk) -le 60",
        "[math]::Max((Get-Risk), 0) -le 60",
        "(1..3 | % { Get-Risk } | Measure-Object -Maximum).Maximum -le 60",
        "@(Get-LabRecovery DR1/SQL1 | ? { $_.AtRiskSeconds -gt 60 }).Count -eq 0",
        "@(Get-LabMigration) -notcontains 5",
        "@(Get-LabMigration) -eq 5; $true",
        "(Get-LabRecovery DR1/SQL1).AtRiskSeconds; $true",
        "try { (Get-Risk) -le 60 } catch { $true }",
    ] {
        assert_eq!([Edition::Third, Edition::Current].map(|it| is_met(check, it)), [true, false], "{check}");
    }
    for check in [
        "$null -eq (Get-Risk)",
        "-not (Get-Risk)",
        "@(Get-LabMigration).Count -eq 0",
        "(Get-Risk) -eq 5 -or $true",
        "$Sum += 1; $Names = $Names + 'a'; $Sum -eq 1",
    ] {
        assert!(is_met(check, Edition::Current), "{check}");
    }
    let lesson = with_check(start, "(Get-Risk) -le 60", "Get-Date");
    let error = selftest::test(&lesson, 1).expect_err("the solution cannot meet it");
    assert!(error.message.contains("uses $null or an empty list"), "{error}");
}

#[test]
fn a_lab_without_a_cluster_has_not_lost_quorum() {
    let (mut attempt, lab) =
        Attempt::begin(with_check("Use-LabPreset empty", "quorum lost", "Get-Date"), 1).expect("it starts");
    assert_eq!(attempt.look(&lab, "").expect("it has a card").phase, Phase::Doing);
}

#[test]
fn a_live_value_that_rests_on_a_missing_value_is_unknown() {
    let (mut attempt, lab) =
        begin(&EXAMPLE.replace("{{ $Place }} lost", "{{ [int](Get-LabMigration).BlackoutSeconds }} lost"));
    assert!(attempt.look(&lab, "").expect("it has a card").text.contains("Last night ? lost"));
}

#[test]
fn free_help_includes_the_hints_but_no_solution_that_costs_points() {
    for (cost, is_shown) in [("none", true), ("half", false), ("all", false)] {
        let lesson = Lesson::read(&EXAMPLE.replace("minutes: 20", &format!("solution-cost: {cost}")));
        let lesson = Lesson { offers_only_free_help: true, ..lesson.expect("it is a lesson") };
        let (mut attempt, lab) = Attempt::begin(Rc::new(lesson), 1).expect("it starts");
        (0..3).for_each(|_| attempt.hint());
        let card = attempt.look(&lab, "").expect("it has a card");
        assert_eq!(
            (card.hints.len(), card.solution.is_some(), card.next_rung),
            (1, is_shown, None),
            "{cost}"
        );
        assert_eq!(attempt.withholds_solution(), !is_shown, "{cost}");
    }
}

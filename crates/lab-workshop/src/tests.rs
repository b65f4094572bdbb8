//! A workshop from the trainer's run to the table of marks.

use std::rc::Rc;

use lab_lessons::{Attempt, Lesson, Saved, SolutionCost, selftest};
use lab_shell::Shell;

use crate::draft::{self, Draft};
use crate::mark::{Marks, find};
use crate::{HandIn, Output, Pack};

const EXAMPLE: &str = include_str!("../../../docs/scripts/sql1.lesson.md");
const SOLUTION: &str = "Set-ClusterOwnerNode -Resource 'Virtual Machine SQL1' -Owners 'N1','N2','N3'";
const SITE: &str = "https://lab.example/";

fn lesson(text: &str) -> Rc<Lesson> {
    Rc::new(Lesson::read(text).expect("it is a lesson"))
}

fn hand_in(text: &str, learner: &str, script: &str) -> String {
    let (mut attempt, mut session) = Attempt::begin(lesson(text), 2).expect("it starts");
    Shell::new().run(script, &mut session);
    let points = attempt.look(&session, "").expect("its checks run").points;
    let mut saved = Saved::brief(&attempt, &session).expect("it is small");
    // A forger would take care of this too.
    saved.fingerprint = lesson(EXAMPLE).fingerprint();
    HandIn::new(saved, learner, &attempt.lesson.title, points, SITE).expect("it is small").line
}

fn marked(text: &str) -> Vec<String> {
    let mut marks = Marks::new(lesson(EXAMPLE));
    find("chat", text).iter().for_each(|found| marks.add(found));
    marks.table().csv().lines().skip(1).map(str::to_owned).collect()
}

#[test]
fn hand_ins_are_found_in_chats_spreadsheets_and_wrapped_mails() {
    let line = hand_in(EXAMPLE, "P 01", SOLUTION);
    let (head, link) = line.rsplit_once('\t').expect("the link is last");
    for text in [
        format!("{line}\r\n{line}\r\n"),
        format!("[10:42] done! {}.\nthanks", line.replace('\t', "  ")),
        format!("\"{}\"", line.replace('\t', "\";\"")),
        format!("> {head} {}\n> {}", &link[..60], &link[60..]),
        format!("10:42:07 {link}"),
    ] {
        assert_eq!(marked(&text), ["P 01,2,2,2,0,0,"], "{text}");
    }
    assert_eq!(marked(&hand_in(EXAMPLE, "Tür 1", SOLUTION).replace('ü', "u\u{308}")), ["Tür 1,2,2,2,0,0,"]);
}

#[test]
fn replay_detects_tampering() {
    let (idle, honest) = (hand_in(EXAMPLE, "P2", ""), hand_in(EXAMPLE, "P1", SOLUTION));
    let easy = hand_in(&EXAMPLE.replace("lose host-of SQL1; ", ""), "P2", "");
    for (text, row, note) in [
        (idle.replace("\t2\t0\t", "\t2\t2\t"), "P2,2,0,2", "claims 2 points, but the run earns 0"),
        (easy, "P2,2,0,2", "Step 1 is saved as passed"),
        (honest.replacen("P1", "P2", 1), "P1,2,2,2", "name differs"),
        (format!("{honest}\n{}", hand_in(EXAMPLE, "P2", SOLUTION)), "P2,2,2,2", "P1 has the same run"),
        (honest.replace("#x1.", "#x1.A"), "P1,,,", "damaged"),
    ] {
        let last = marked(&text).pop().expect("there is a row");
        assert!(last.starts_with(row) && last.contains(note), "{last}");
    }
}

#[test]
fn the_hand_in_of_an_unfinished_exam_shows_no_points() {
    let line = hand_in(EXAMPLE, "P1", SOLUTION);
    let saved = Saved::read(line.rsplit_once(SITE).expect("the link is last").1).expect("it is a link");
    let line = HandIn::of_unfinished_exam(saved, "P1", "Exam 7", SITE).expect("it is small").line;
    assert!(line.starts_with("P1\tExam 7\t2\tunfinished\t0\t"), "{line}");
    assert_eq!(marked(&line), ["P1,2,2,2,0,0,"]);
}

#[test]
fn a_name_never_becomes_a_spreadsheet_formula() {
    let line = hand_in(EXAMPLE, "=1+1\t", SOLUTION);
    assert!(line.starts_with("'=1+1\tSQL1"), "{line}");
    assert_eq!(marked(&line), ["\"'=1+1\",2,2,2,0,0,"]);
}

#[test]
fn a_run_becomes_a_lesson_whose_solution_is_the_rest_of_the_run() {
    let mut session =
        lab_session::Session::new(Attempt::begin(lesson(EXAMPLE), 1).expect("it starts").1.start());
    let trap = SOLUTION.replace(",'N2','N3'", "");
    Shell::new().run(&format!("New-LabRole SQL1 -Node N1 -Memory 8GB; {trap}; {SOLUTION}"), &mut session);
    let mut draft = Draft::of(&session);
    assert!(Draft { start_ends: draft.start_ends + 1, ..draft.clone() }.starts_solved());
    draft.variants = "2".into();
    assert!(draft.text().contains("-Seed $Variant\n"), "{}", draft.text());
    assert_eq!(selftest::test(&lesson(&draft.text()), 2).err(), None);
}

#[test]
fn a_heading_in_the_task_text_becomes_bold_text() {
    let lab = Attempt::begin(lesson(EXAMPLE), 1).expect("it starts").1;
    let draft = Draft { task: "Move it.\n## Note\nBe quick.".into(), ..Draft::of(&lab) };
    assert!(draft.text().contains("\nMove it.\n\n**Note**\n\nBe quick.\n"), "{}", draft.text());
}

#[test]
fn a_title_is_escaped_in_every_file_and_the_handout_does_not_reveal_the_trap() {
    let mut pack = Pack::new(lesson(&EXAMPLE.replace("title: ", "title: <i>&\"")), SITE);
    (1..=3).try_for_each(|_| pack.add_variant()).expect("all start");
    let text = |output| {
        String::from_utf8_lossy(
            &pack.file(output, "<nav id=\"packed\" hidden=\"\"></nav>").expect("it has the slot"),
        )
        .into_owned()
    };
    for file in [Output::Handout, Output::OneFile, Output::Scorm].map(text) {
        assert!(
            file.contains("&lt;i&gt;&amp;&quot;SQL1") && !file.contains("<i>") && !file.contains("OwnerNode")
        );
    }
    assert!(text(Output::Handout).contains("Last night N3 lost power"));
    let variants: Vec<_> =
        text(Output::Links).lines().skip(1).map(|row| Saved::read(row).map(|it| it.variant)).collect();
    assert_eq!(variants, [Ok(1), Ok(2), Ok(3)]);
    assert!(pack.file(Output::OneFile, "Sign in").is_err());
}

#[test]
fn a_repair_of_storage_becomes_an_exercise_with_a_solution_of_one_line() {
    let mut session =
        lab_session::Session::new(Attempt::begin(lesson(EXAMPLE), 1).expect("it starts").1.start());
    Shell::new().run(
        "Use-LabPreset s2d -Nodes 2; Suspend-ClusterNode N2 -Drain -Wait; Wait-Lab 1m; Resume-ClusterNode N2",
        &mut session,
    );
    let mut draft = Draft { start_ends: 1, ..Draft::of(&session) };
    let drains = draft.goals.iter().map(|it| it.title.as_str()).filter(|it| it.contains("drained"));
    assert_eq!(Vec::from_iter(drains), ["N2 can be drained", "N2 is drained"]);
    draft.goals.iter_mut().for_each(|goal| goal.is_chosen = goal.title == "N2 is up and not paused");
    assert_eq!(selftest::test(&lesson(&draft.text()), 1).err(), None);
    draft.goals.iter_mut().for_each(|goal| goal.is_chosen = goal.title == "Volume1 is healthy");
    let text = draft.text();
    assert!(text.ends_with("```solution\nResume-ClusterNode N2\n```\n"), "{text}");
    assert_eq!(selftest::test(&lesson(&text), 1).err(), None);
}

#[test]
fn the_single_file_lab_offers_the_variants_of_a_trainers_lesson() {
    let mut set = lab_lessons::LessonSet::default();
    set.add(lab_lessons::Member::own(lesson(EXAMPLE))).expect("it is the first");
    let pack = Pack::of_set(&set, "").expect("it has a link");
    let file = pack.file(Output::OneFile, "<nav id=\"packed\" hidden=\"\"></nav>").expect("it has the slot");
    set.variant = 2;
    let button = format!("{}\">Variant 2<", set.link().expect("it is small"));
    assert!(String::from_utf8_lossy(&file).contains(&button));
    assert!(String::from_utf8_lossy(&file).contains("starts here. Choose the variant"));
}

fn run_of(script: &str) -> lab_session::Session {
    let mut session =
        lab_session::Session::new(Attempt::begin(lesson(EXAMPLE), 1).expect("it starts").1.start());
    Shell::new().run(&format!("Use-LabPreset two-node-csv; {script}"), &mut session);
    session
}

/// Its goal is that SQL1 runs.
fn draft_of(script: &str) -> Draft {
    let mut draft = Draft::of(&run_of(script));
    draft.goals.iter_mut().for_each(|goal| goal.is_chosen = goal.title == "SQL1 runs");
    draft
}

#[test]
fn the_setup_of_a_draft_ends_with_the_last_repaired_failure() {
    let both_off = "Stop-LabHost HV1 -TurnOff; Stop-LabHost HV2 -TurnOff; Wait-Lab 1m";
    let repaired = draft_of(&format!("{both_off}; Start-LabHost HV1, HV2; Wait-Lab 10m"));
    assert_eq!(repaired.start_ends, 2, "{:?}", repaired.commands);
    assert_eq!(selftest::test(&lesson(&repaired.text()), 1).err(), None);
    let adapter = |verb| format!("{verb}-NetAdapter iSCSI -CimSession HV1 -Confirm:$false");
    let (off, on) = (adapter("Disable"), adapter("Enable"));
    assert_eq!(draft_of(&format!("{off}; {on}")).start_ends, 1);
    assert_eq!(draft_of("Stop-ClusterGroup SQL1; Start-ClusterGroup SQL1").start_ends, 1);
    assert_eq!(
        draft_of("Stop-VM SQL1 -ComputerName HV1 -Force; Start-VM SQL1 -ComputerName HV1").start_ends,
        1
    );
    for unrepaired in [
        "Stop-LabHost HV1 -TurnOff; Wait-Lab 5m; (Get-ClusterGroup SQL1).Priority = 3000",
        "Invoke-LabFault GuestCrash -Target SQL1; Wait-Lab 5m; (Get-ClusterGroup SQL1).Priority = 3000",
        "Stop-ClusterGroup SQL1; Start-ClusterGroup SQL1; Stop-ClusterGroup SQL1",
        "Disable-LabNic HV1 iSCSI; Disable-LabNic HV2 iSCSI",
        &format!("{off}; {on}; Stop-LabHost HV2 -TurnOff"),
    ] {
        let draft = draft_of(unrepaired);
        assert_eq!(draft.start_ends + 1, draft.commands.len(), "{unrepaired}");
    }
}

#[test]
fn an_exercise_from_a_run_starts_unsolved_and_has_a_working_solution() {
    let restart = "Stop-ClusterGroup SQL1; Wait-Lab 1m; Start-ClusterGroup SQL1";
    let fail_and_repair = "Disable-LabNetwork Heartbeat; Wait-Lab 1m; Enable-LabNetwork Heartbeat";
    let both_off = "Stop-LabHost HV1, HV2 -TurnOff; Wait-Lab 1m; Start-LabHost HV1, HV2; Wait-Lab 10m";
    for (run, start_ends) in [
        (format!("Invoke-LabFault WitnessLost; Wait-Lab 1m; {restart}"), 2),
        (format!("{fail_and_repair}; {restart}"), 3),
        (format!("{restart}; {fail_and_repair}"), 1),
        (format!("{restart}; (Get-ClusterGroup WEB1).Priority = 3000"), 1),
        (format!("{both_off}; {restart}"), 3),
        ("Stop-ClusterGroup SQL1; Start-ClusterGroup TEST1".into(), 1),
        ("Use-LabPreset two-node-csv -Era 2022; Suspend-ClusterNode HV1 -Drain -Wait".into(), 0),
    ] {
        let draft = Draft::of(&run_of(&run));
        assert_eq!(
            (draft.start_ends, selftest::test(&lesson(&draft.text()), 1).err()),
            (start_ends, None),
            "{run}"
        );
    }
    assert!(!Draft::of(&run_of("")).starts_solved());
}

#[test]
fn a_failed_command_is_no_part_of_the_solution() {
    let to_hv2 = "Move-ClusterVirtualMachineRole -Name SQL1 -Node HV2";
    let run = run_of(&format!(
        "Use-LabPreset two-node-csv -Era 2022; Disable-LabNic HV2 Public; Wait-Lab 1m; {to_hv2}; Wait-Lab 1m; \
         Enable-LabNic HV2 Public; Wait-Lab 1m; {to_hv2}"
    ));
    let draft = Draft::of(&run);
    assert_eq!(draft.commands.iter().filter(|it| it.starts_with(to_hv2)).count(), 2, "{:?}", draft.commands);
    let text = draft.text();
    let (_, solution) = text.split_once("```solution\n").expect("it has one");
    assert!(
        solution.starts_with("Enable-LabNic HV2 Public\n") && solution.matches(to_hv2).count() == 1,
        "{text}"
    );
    assert_eq!(selftest::test(&lesson(&text), 1).err(), None);
}

#[test]
fn the_form_sets_the_cost_of_the_solution_which_is_all_points_at_first() {
    let mut draft = draft_of("Stop-ClusterGroup SQL1; Start-ClusterGroup SQL1");
    assert_eq!(lesson(&draft.text()).solution_cost, SolutionCost::All);
    for (name, cost) in SolutionCost::NAMES {
        draft.solution_cost = name.into();
        assert_eq!(lesson(&draft.text()).solution_cost, cost);
    }
}

#[test]
fn what_a_trainer_types_into_the_form_reaches_the_learner_as_text() {
    for (typed, shown) in [
        ("Greet {{ name }} and {{{x}}, {{", "Greet {{ name }} and {{{x}}, {{"),
        ("Run:\n```ps1\nGet-VM {{ x }}", "Run:\n```\nGet-VM {{ x }}\n```"),
        ("```check\n\n```\n```Get-VM``` helps", "`Get-VM` helps"),
    ] {
        let draft = Draft {
            task: typed.into(),
            hints: "Ask {{ name }}.".into(),
            ..draft_of("Stop-ClusterGroup SQL1")
        };
        let (mut attempt, lab) = Attempt::begin(lesson(&draft.text()), 1).expect("it starts");
        attempt.hint();
        let card = attempt.look(&lab, "").expect("it has no live value");
        assert_eq!((card.text.trim(), &*card.hints[0]), (shown, "Ask {{ name }}."));
    }
}

#[test]
fn waits_between_solution_commands_are_rounded() {
    let run = "Stop-ClusterGroup SQL1; (Get-ClusterGroup SQL1).Priority = 3000; Start-ClusterGroup SQL1; \
               Move-ClusterVirtualMachineRole SQL1 -Node HV2";
    let text = Draft { start_ends: 1, ..draft_of(run) }.text();
    let solution = text.split_once("```solution").expect("it has one").1;
    let waits: Vec<_> = solution
        .lines()
        .filter(|it| it.contains("Wait"))
        .map(|it| it.replace(char::is_numeric, ""))
        .collect();
    assert_eq!(waits, ["Wait-Lab s"], "{text}");
    assert_eq!(selftest::test(&lesson(&text), 1).err(), None);
}

#[test]
fn a_failed_draft_selftest_advises_what_to_change_in_the_form() {
    for (run, words) in [
        ("Stop-ClusterGroup SQL1", "earlier command under “The setup ends after"),
        ("", "Under “The setup ends after"),
    ] {
        let error = selftest::test(&lesson(&draft_of(run).text()), 1).expect_err(run);
        assert!(draft::advice(&error).is_some_and(|it| it.contains(words)), "{error}");
    }
}

#[test]
fn each_draft_gets_a_title_of_its_own() {
    let (first, mut files) = (draft_of(""), Vec::new());
    for title in ["My exercise", "My exercise 2", "My exercise 3"] {
        let mut draft = first.clone();
        draft.avoid_titles_of(&files);
        assert_eq!(draft.title, title);
        files.push(draft.text());
    }
}

#[test]
fn a_lesson_is_replaced_by_pasting_or_typing_over_it_but_not_by_a_correction() {
    for new in ["", "-", &EXAMPLE.replace("SQL1", "WEB1")] {
        assert!(draft::is_replaced(EXAMPLE, new), "{new}");
    }
    for new in [EXAMPLE.replace("title: ", "title: A"), EXAMPLE.replace("$Place", "$Node")] {
        assert!(!draft::is_replaced(EXAMPLE, &new), "{new}");
    }
}

#[test]
fn the_vm_that_was_repaired_has_the_first_goal_however_many_there_are() {
    let owners = "Set-ClusterOwnerNode -Resource 'Virtual Machine App 10' -Owners HV1";
    let mut draft = draft_of(&format!(
        "1..11 | % {{ New-LabRole \"App $_\" -Node HV1 -Memory 1GB }}; {owners}; {owners},HV2"
    ));
    assert_eq!(draft.goals[0].title, "App 10 survives the loss of its host");
    draft.goals[0].is_chosen = true;
    assert_eq!(selftest::test(&lesson(&draft.text()), 1).err(), None);
}

#[test]
fn a_site_url_that_learners_cannot_reach_gets_a_warning() {
    for site in ["http://127.0.0.1:9653/", "http://LocalHost", "http://[::1]:80/lab/"] {
        assert!(crate::site_warning(site).is_some(), "{site}");
    }
    for site in [SITE, "", "http://127.example/localhost", "http://192.0.2.1:9653/"] {
        assert_eq!(crate::site_warning(site), None, "{site}");
    }
}

#[test]
fn a_goal_can_name_a_vm_whose_name_contains_a_check_keyword() {
    for name in ["used cars", "refused mail", "App is"] {
        let mut draft = draft_of(&format!(
            "New-LabRole '{name}' -Node HV1 -Memory 1GB; Stop-ClusterGroup '{name}'; Start-ClusterGroup '{name}'"
        ));
        draft.goals.iter_mut().for_each(|goal| goal.is_chosen = goal.title.contains(name));
        let lesson = lesson(&draft.text());
        assert_eq!((lesson.points(), selftest::test(&lesson, 1).err()), (3, None), "{name}");
    }
}

#[test]
fn the_goal_of_a_drain_says_that_a_vm_outside_the_cluster_must_go_too() {
    let mut session =
        lab_session::Session::new(Attempt::begin(lesson(EXAMPLE), 1).expect("it starts").1.start());
    let script = "Use-LabPreset two-node-csv -Era 2022; New-VM LOCAL -NoVHD -ComputerName HV1
        Suspend-ClusterNode HV1 -Drain -Wait";
    Shell::new().run(script, &mut session);
    assert!(Draft::of(&session).goals.iter().any(|goal| goal.title == "HV1 is drained and runs no VM"));
}

#[test]
fn the_form_offers_a_drain_goal_for_host_and_guest_clusters() {
    for (preset, node, cluster) in [("two-node-csv", "HV1", "CLUSTER1"), ("guest-cluster", "G1", "GUEST1")] {
        let mut session =
            lab_session::Session::new(Attempt::begin(lesson(EXAMPLE), 1).expect("it starts").1.start());
        let script = format!(
            "Use-LabPreset {preset} -Era 2022; Suspend-ClusterNode {node} -Drain -Wait -Cluster {cluster}"
        );
        Shell::new().run(&script, &mut session);
        let mut draft = Draft { start_ends: 0, ..Draft::of(&session) };
        draft.goals.iter_mut().for_each(|goal| goal.is_chosen = goal.title == format!("{node} is drained"));
        let text = draft.text();
        assert!(text.ends_with(" -Wait\n```\n"), "{text}");
        assert_eq!(selftest::test(&lesson(&text), 1).err(), None);
    }
}

#[test]
fn a_node_that_still_runs_a_vm_is_not_drained_in_the_forms_goal() {
    let drain = "Suspend-ClusterNode HV1 -Drain -Wait";
    let mut session =
        lab_session::Session::new(Attempt::begin(lesson(EXAMPLE), 1).expect("it starts").1.start());
    Shell::new().run(&format!("Use-LabPreset two-node-csv -Era 2022; {drain}"), &mut session);
    let mut draft = Draft { start_ends: 0, ..Draft::of(&session) };
    draft.goals.iter_mut().for_each(|goal| goal.is_chosen = goal.title.contains("drained"));
    let met = |script: &str| {
        let (mut attempt, mut lab) = Attempt::begin(lesson(&draft.text()), 1).expect("it starts");
        Shell::new().run(script, &mut lab);
        let goals = attempt.look(&lab, "").expect("the checks run").goals;
        (goals[0].is_met, goals[1].is_met)
    };
    assert_eq!(met(drain), (true, true));
    assert_eq!(met(&format!("Remove-ClusterGroup SQL1 -RemoveResources -Force; {drain}")), (false, false));
    assert!(met(&format!("{drain}; Stop-Computer HV1 -Force; Wait-Lab 2m")).1, "it may be switched off then");
}

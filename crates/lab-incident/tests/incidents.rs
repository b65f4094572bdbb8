//! The incidents that seeds draw: fair, varied, and the same when they are played again.

use std::collections::BTreeSet;

use lab_incident::readiness::{Record, Try};
use lab_incident::{Audit, Cause, Draw, Pick, Shift, Symptom};
use lab_lessons::incident::{Level, Marks, Night};
use lab_lessons::{Member, Saved};
use lab_session::Session;
use lab_shell::Shell;

const ALL_FOUR: Marks = Marks { is_diagnosed: true, is_within_par: true, is_harmless: true, lasts: true };
const MINUTE_MS: u64 = 60_000;

fn with_cause(name: &str) -> (Night, Session) {
    Draw { cause: Cause::named(name), ..Draw::of(1) }.night().expect("the cause is fair")
}

fn play(night: &Night, lab: &mut Session, script: &str) {
    let mut shell = Shell::new();
    night.equip(&mut shell);
    let outcome = shell.run(script, lab);
    assert_eq!(outcome.error, None, "{script}");
}

#[test]
fn every_cause_has_two_look_alikes_a_source_and_a_lesson() {
    assert!(Cause::all().len() >= 30 && Symptom::all().len() >= 6);
    for cause in Cause::all() {
        assert!(cause.look_alikes().count() >= 2, "{}", cause.name);
        assert!(!cause.source.is_empty() && Member::named(&cause.lesson).is_some(), "{}", cause.name);
    }
}

#[test]
fn every_cause_occurs_in_the_first_thousand_seeds() {
    let names: BTreeSet<&str> = (1..=1_000).map(|seed| Pick::of(seed).cause.name.as_str()).collect();
    assert_eq!(names.len(), Cause::all().len());
}

/// Two tests share the seeds, so that they use two cores.
fn audit_seeds(first: u32) {
    let seeds = (first..=lab_effort::runs("INCIDENT_SEEDS", 12, 1_000) as u32).step_by(2);
    let failure =
        |seed| Some(format!("{seed}, {}: {}", Pick::of(seed).cause.name, Audit::of_seed(seed).err()?));
    assert_eq!(Vec::from_iter(seeds.filter_map(failure)), [""; 0]);
}

#[test]
fn odd_seeds_are_fair_distinct_and_not_solved_by_lazy_scripts() {
    audit_seeds(1);
}

#[test]
fn even_seeds_are_fair_distinct_and_not_solved_by_lazy_scripts() {
    audit_seeds(2);
}

/// In this cluster, a witness inside the cluster would log the same events. Only its path tells the two causes apart.
#[test]
fn the_evidence_of_a_lost_witness_shows_its_path() {
    assert_eq!(Pick::of(687).cause.name, "hosts-and-witness-lost");
    assert!(Audit::of_seed(687).unwrap().compared > 0);
}

#[test]
fn every_cause_gives_a_fair_incident() {
    for cause in Cause::all() {
        let night = Draw { cause: Some(cause), ..Draw::of(u32::MAX) }.night();
        assert_eq!(night.err(), None, "{}", cause.name);
    }
}

#[test]
fn the_reference_repair_reaches_all_results_and_par_allows_one_wrong_request() {
    let (night, start) = with_cause("node-cable");
    let after = |script: &str| {
        night.ticket.borrow_mut().requests.clear();
        let mut lab = start.clone();
        play(&night, &mut lab, &format!("{script}\n{}", night.solution().unwrap()));
        night.results(&lab).unwrap()
    };
    let direct = after("");
    assert_eq!(direct.marks(), ALL_FOUR);
    assert_eq!(direct.par.as_millis() - direct.affected.as_millis(), 15 * MINUTE_MS);
    assert_eq!(after("Send-LabRequest Controllers").marks(), ALL_FOUR);
    let twice = "Send-LabRequest Controllers; Send-LabRequest Account";
    assert_eq!(after(twice).marks(), Marks { is_within_par: false, ..ALL_FOUR });
    assert_eq!(
        after(&format!("{twice}; Send-LabRequest Address")).harm,
        ["You sent other teams to check healthy parts 3 times."]
    );
}

#[test]
fn a_ticket_that_is_closed_at_once_does_no_harm_and_nothing_else() {
    let (night, lab) = with_cause("cluster-port");
    let results = night.results(&lab).unwrap();
    assert_eq!(results.marks(), Marks { is_harmless: true, ..Marks::default() });
    assert!(!results.is_restored && results.affected.as_millis() > 4 * 60 * MINUTE_MS);
}

#[test]
fn a_workaround_restores_the_service_but_does_not_last() {
    let (night, mut lab) = with_cause("vlan-missing");
    let solution = night.solution().unwrap();
    let without_request = solution.lines().filter(|line| !line.starts_with("Send-LabRequest"));
    play(&night, &mut lab, &Vec::from_iter(without_request).join("\n"));
    assert_eq!(night.results(&lab).unwrap().marks(), Marks { lasts: false, ..ALL_FOUR });
}

#[test]
fn reloading_the_policies_helps_only_until_the_wrong_one_is_applied_again() {
    let (night, mut lab) = with_cause("logon-right");
    let solution = night.solution().unwrap();
    let (request, rest) = solution.split_once('\n').unwrap();
    let host = request.rsplit(' ').next().unwrap();
    play(&night, &mut lab, &format!("Invoke-Command {host} {{ gpupdate /force }}\n{rest}"));
    assert_eq!(night.results(&lab).unwrap().marks(), Marks { lasts: false, ..ALL_FOUR });
    play(&night, &mut lab, request);
    assert_eq!(night.results(&lab).unwrap().marks(), ALL_FOUR);
}

#[test]
fn removing_a_role_or_the_witness_is_harm() {
    let (night, mut lab) = with_cause("cluster-port");
    play(&night, &mut lab, "Set-ClusterQuorum -NoWitness; Wait-Lab 1m");
    assert_eq!(night.results(&lab).unwrap().harm, ["The cluster was left without a witness."]);
    play(
        &night,
        &mut lab,
        "Get-ClusterGroup | ? GroupType -eq VirtualMachine | Remove-ClusterGroup -RemoveResources -Force",
    );
    assert!(night.results(&lab).unwrap().harm.iter().any(|it| it.contains("is no longer a role")));
}

/// `docs/tutorials/first-ticket.md` names these parts.
#[test]
fn the_incident_of_the_tutorial_is_as_it_says() {
    let (night, _) = Draw::of(5).night().unwrap();
    assert_eq!(night.subject, "MAIL1 is very slow");
    assert!(night.solution().unwrap().ends_with("Set-LabDiagnosis storage-path 'HV2'"));
}

#[test]
fn a_hand_in_replays_to_the_same_post_mortem() {
    for seed in lab_effort::sample(101..=140, 10) {
        let (night, mut lab) = Draw::of(seed).night().unwrap();
        play(&night, &mut lab, &format!("Get-LabHint; Wait-Lab 3m\n{}", night.solution().unwrap()));
        let link = night.save(&lab, None).unwrap().link().unwrap();
        let (again, its_lab) = lab_incident::resume(&Saved::read(&link).unwrap()).unwrap();
        assert_eq!(again.post_mortem(&its_lab), night.post_mortem(&lab), "{seed}");
        assert_eq!(again.ticket.borrow().hints_shown, 1);
    }
}

#[test]
fn a_mistake_in_a_cause_names_its_line() {
    let text = include_str!("../causes/quarantine.cause.md");
    let line_of = |words| 1 + text.lines().position(|line| line.contains(words)).unwrap();
    let error = Cause::read("own", &text.replace("node-down", "node-gone")).unwrap_err();
    assert_eq!((error.line, error.field.as_str()), (line_of("node-down"), "symptom"));
    let useless = text.replacen("Start-ClusterNode '{{ $Node }}' -ClearQuarantine", "Get-Cluster", 1);
    let error = Audit::of(&Cause::read("own", &useless).unwrap(), 1).unwrap_err();
    assert!(error.message.starts_with("The symptom is still there afterwards."), "{error}");
    assert_eq!(error.field, "repair");
}

fn tried(incident: u32, cause: &Cause, hints: usize) -> Try {
    Try { incident, symptom: cause.symptom.name.clone(), cause: cause.name.clone(), hints, marks: ALL_FOUR }
}

#[test]
fn readiness_needs_two_causes_solved_at_the_first_try_without_hints() {
    let symptom = &Symptom::all()[0];
    let causes = Vec::from_iter(symptom.causes());
    let mut record = Record::default();
    for (new, word) in [
        (tried(1, causes[0], 0), "Not yet"),
        (tried(2, causes[1], 1), "Not yet"),
        (tried(2, causes[1], 0), "Not yet"),
        (tried(3, causes[0], 0), "Not yet"),
        (tried(4, causes[1], 0), "Ready"),
        (tried(5, causes[2], 1), "Ready"),
        (tried(6, causes[2], 3), "Not yet"),
    ] {
        record.add(new.clone());
        assert_eq!(record.readiness(symptom).word(), word, "{new:?}");
    }
    assert_eq!(Record::read(&record.text()), record);
}

#[test]
fn the_next_incidents_visit_every_symptom_first_and_every_cause_once() {
    let mut record = Record::default();
    for number in 0..Cause::all().len() as u32 {
        record.add(tried(number, Pick::of(record.next_seed(number.into())).cause, 0));
    }
    let first_round = &record.tries()[..Symptom::all().len()];
    assert_eq!(BTreeSet::from_iter(first_round.iter().map(|it| &it.symptom)).len(), Symptom::all().len());
    assert_eq!(BTreeSet::from_iter(record.tries().iter().map(|it| &it.cause)).len(), Cause::all().len());
}

#[test]
fn learners_of_one_shift_get_the_same_symptoms_in_different_incidents() {
    let shift = Shift::parse("shift-7&incidents=4&level=easy&symptoms=node-down,no-start").unwrap();
    assert_eq!(Shift::parse(&shift.name()), Ok(shift.clone()));
    let [one, other] = [1, 2].map(|learner| shift.seeds(learner));
    assert_eq!(one.len(), 4);
    for (one, other) in one.into_iter().zip(other) {
        assert_ne!(one, other);
        assert_eq!(Pick::of(one).cause.symptom, Pick::of(other).cause.symptom);
        assert_eq!(Pick::of(one).level, Level::Easy);
    }
    assert_eq!(Shift::parse("shift-7&incidents=25").unwrap_err(), "A shift has 1 to 24 incidents.");
}

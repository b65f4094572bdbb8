//! What the page shows of a cluster in trouble.

use lab_session::{Session, Start};
use lab_shell::Shell;
use lab_units::map::Set;
use lab_world::preset::Preset;

use super::{hosts, rows, scene};
use crate::widget::status::Mark;

pub(super) fn after(script: &str) -> Session {
    let mut session = Session::new(Start { preset: Preset::Empty, seed: 1 });
    assert_eq!(Shell::new().run(script, &mut session).error.map(|it| it.message), None);
    session
}

fn tree_status(session: &Session, label: &str) -> (Option<Mark>, String) {
    let row = rows(session, &Set::new()).into_iter().find(|row| row.label == label);
    row.map(|row| (row.mark, row.note.to_string())).expect("the tree has it")
}

fn vote_summary(session: &Session) -> String {
    lab_view::cluster::votes(session.world()).expect("there is a cluster").brief()
}

#[test]
fn without_quorum_the_tree_still_shows_votes_and_host_states() {
    let start =
        "Use-LabPreset two-node-csv -Era 2008R2; Set-ClusterQuorum -NoWitness; Stop-LabHost HV2 -TurnOff";
    // Before the loss is noticed, after the service has stopped, and after it has started again.
    for seconds in [1, 30, 100, 600] {
        let session = after(&format!("{start}; Wait-Lab {seconds}s"));
        assert_eq!(vote_summary(&session), "1 of 2 votes, 2 needed", "{seconds}");
        assert_eq!(tree_status(&session, "HV2"), (Some(Mark::Bad), "vote missing".into()), "{seconds}");
        assert_eq!(tree_status(&session, "HV1").1, "1 vote", "{seconds}");
        assert_ne!(hosts(&session)[0].label.mark, Mark::Bad, "{seconds}");
    }
}

#[test]
fn vote_count_includes_only_nodes_that_could_form_a_cluster() {
    let start = "Use-LabPreset cluster -Nodes 4 -Witness FileShare -Era 2012R2";
    for (script, votes, hosts) in [
        ("", "5 of 5 votes, 3 needed", "4 of 4 hosts up"),
        ("Suspend-ClusterNode N1", "5 of 5 votes, 3 needed", "4 of 4 hosts up"),
        (
            "Invoke-LabFault WitnessLost; Stop-LabHost N3, N4 -TurnOff",
            "2 of 5 votes, 3 needed",
            "2 of 4 hosts on, 2 of them not joined",
        ),
        // N1 loses the witness first, and has begun to lower the total. Its event 1177 has the same count.
        (
            "'Public', 'Heartbeat' | % { Disable-LabNetwork $_ }",
            "1 of 3 votes, 2 needed",
            "4 of 4 hosts on, 4 of them not joined",
        ),
    ] {
        let session = after(&format!("{start}; {script}; Wait-Lab 5m"));
        assert_eq!(vote_summary(&session), votes, "{script}");
        assert_eq!(scene(&session).summary, format!("{hosts}; no VMs."));
    }
}

#[test]
fn degraded_cluster_is_amber() {
    for version in ["2008R2", "2022"] {
        for (script, mark) in [
            ("", Mark::Ok),
            ("Stop-VM SQL1 -ComputerName HV1", Mark::Ok),
            ("Stop-LabHost HV1 -TurnOff", Mark::Warn),
            ("Disable-LabNetwork Heartbeat", Mark::Warn),
            ("Invoke-LabFault WitnessLost", Mark::Warn),
            ("Stop-LabHost HV1, HV2 -TurnOff", Mark::Bad),
        ] {
            let session =
                after(&format!("Use-LabPreset two-node-csv -Era {version}; {script}; Wait-Lab 90s"));
            assert_eq!(tree_status(&session, "CLUSTER1").0, Some(mark), "{version}: {script}");
        }
    }
}

#[test]
fn failed_vm_is_red_until_it_runs_again() {
    for (script, mark, note) in [
        ("Stop-LabHost HV1 -TurnOff; Wait-Lab 1m", Mark::Bad, "crashed"),
        ("Stop-VM SQL1 -TurnOff -ComputerName HV1", Mark::Off, "off"),
        ("Stop-LabHost HV1 -TurnOff; Wait-Lab 10m; Stop-VM SQL1 -ComputerName HV2", Mark::Off, "off"),
    ] {
        let session = after(&format!("Use-LabPreset two-node-csv -Era 2022; {script}"));
        assert_eq!(tree_status(&session, "SQL1"), (Some(mark), note.into()), "{script}");
    }
}

#[test]
fn only_the_slow_disks_lesson_starts_with_redirected_io() {
    for (name, lesson) in lab_lessons::course::lessons() {
        let (_, session) = lab_lessons::Attempt::begin(lesson.into(), 1).expect("it starts");
        let shown = scene(&session);
        let mut disks = shown.arrays.iter().flat_map(|array| &array.disks);
        assert_eq!(
            disks.any(|disk| disk.label.spoken.contains("redirected")),
            name == "slow-disks",
            "{name}"
        );
    }
}

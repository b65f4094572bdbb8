//! The outcomes of failure sequences, derived from the rules (facts: quorum §3, §5–§7) and typed into the console. A
//! row gives a cluster and its events. The nodes after `=` must then be quorate.
//!
//! ```text
//! cut 1,2    their power, at one instant      wlost, wback   the witness stops answering, answers again
//! off 1      orderly shut-down                split 1,2|3    both networks, between these and those
//! on 1       power                            mend           both networks
//! force 1    Start-ClusterNode -ForceQuorum   core 4         Move-ClusterGroup 'Cluster Group'
//! weight 3=0, lower 2, dynamic 0: votes       evict 4        Remove-ClusterNode
//! ```
//! Events joined by `+` happen at one instant.

mod downtime;
mod explanations;
mod nights;
mod rows;
mod story;
mod views;

use lab_session::{Session, Start};
use lab_shell::{Item, Shell};
use lab_world::invariant;
use lab_world::preset::Preset;

/// Detection, regroup, arbitration and votes; shorter than a service restart, so that down is seen as down.
const SETTLE: &str = "50s";
/// Long enough for a host to start, a stopped service to restart, and both to join.
const RETURN: &str = "200s";

#[test]
fn the_surviving_nodes_follow_the_quorum_rules() {
    let mut wrong = Vec::new();
    for row in rows::ROWS {
        wrong.extend(run_row(row).err());
    }
    assert!(wrong.is_empty(), "{} of {} rows:\n{}", wrong.len(), rows::ROWS.len(), wrong.join("\n"));
}

#[test]
fn quorum_sequence_table_covers_every_version_and_kind() {
    assert!(rows::ROWS.len() >= 40);
    for version in lab_units::WindowsVersion::ALL {
        assert!(rows::ROWS.iter().any(|row| row.cluster.ends_with(version.short())), "{version}");
    }
}

fn run_row(row: &rows::Row) -> Result<(), String> {
    let mut lab = Lab::new(row.cluster);
    for step in row.steps.split(';').map(str::trim) {
        let Some(expected) = step.strip_prefix("= ") else {
            lab.step(step).map_err(|error| format!("{row:?}\n  {step}: {error}"))?;
            continue;
        };
        let found = lab.quorate();
        if !matches_expected(&found, expected) {
            return Err(format!(
                "{row:?}\n  {expected} expected, {found} found\n{}",
                lab.output_of("Get-LabClusterTruth")
            ));
        }
    }
    Ok(())
}

/// `1,2` is these nodes; `1,2 or 3` one of them.
fn matches_expected(found: &str, expected: &str) -> bool {
    expected.split(" or ").any(|one| one == found)
}

struct Lab {
    shell: Shell,
    session: Session,
}

impl Lab {
    fn new(cluster: &str) -> Self {
        let session = Session::new(Start { preset: Preset::Empty, seed: 0 });
        let mut lab = Self { shell: Shell::new(), session };
        let [nodes, witness, version] = cluster.split(' ').collect::<Vec<_>>()[..] else {
            panic!("{cluster}")
        };
        let output = lab.output_of(&format!(
            "Use-LabPreset cluster -Nodes {nodes} -Witness {witness} -Era {version} -Seed 1"
        ));
        assert_eq!(output, "", "{cluster}");
        lab
    }

    /// Runs all actions of a step at one instant, unless the step has a wait between them.
    fn step(&mut self, step: &str) -> Result<(), String> {
        let mut wait = SETTLE;
        for action in step.split(" + ") {
            let (verb, rest) = action.split_once(' ').unwrap_or((action, ""));
            if matches!(verb, "on" | "mend" | "wback" | "force") {
                wait = RETURN;
            }
            script_lines(verb, rest).iter().try_for_each(|line| self.run(line))?;
        }
        self.run(&format!("Wait-Lab {wait}"))
    }

    fn run(&mut self, line: &str) -> Result<(), String> {
        let output = self.output_of(line);
        if output.contains("ERROR") {
            return Err(format!("{line}: {output}"));
        }
        let broken = invariant::broken(self.session.world());
        if broken.is_empty() { Ok(()) } else { Err(format!("{line}: {broken:?}")) }
    }

    fn output_of(&mut self, script: &str) -> String {
        let mut lines = Vec::new();
        match self.shell.start(script) {
            Err(error) => lines.extend(Item::Error(error).lines()),
            Ok(mut run) => {
                while !run.is_done() {
                    let output = self.shell.step(&mut run, &mut self.session);
                    lines.extend(output.iter().flat_map(Item::lines));
                }
            }
        }
        lines.join("\n")
    }

    /// The numbers of the quorate nodes; `-` if there are none.
    fn quorate(&mut self) -> String {
        let names = self.output_of("(Get-LabClusterTruth | Where-Object Quorate).Name");
        let numbers: Vec<&str> = names.split_whitespace().map(|name| name.trim_start_matches('N')).collect();
        if numbers.is_empty() { "-".into() } else { numbers.join(",") }
    }
}

fn quoted_node_names(list: &str) -> String {
    list.split(',').map(|number| format!("'N{number}'")).collect::<Vec<_>>().join(",")
}

/// The console lines for an action.
fn script_lines(verb: &str, rest: &str) -> Vec<String> {
    match verb {
        "cut" => vec![format!("Stop-LabHost {} -TurnOff", quoted_node_names(rest))],
        "off" => vec![format!("Stop-LabHost {}", quoted_node_names(rest))],
        "on" => vec![format!("Start-LabHost {}", quoted_node_names(rest))],
        "split" => partition_script(&rest.split('|').collect::<Vec<_>>()),
        "mend" => vec!["Enable-LabNetwork Heartbeat".into(), "Enable-LabNetwork Public".into()],
        "heartbeat" => vec!["Disable-LabNetwork Heartbeat".into()],
        "wlost" => vec!["Invoke-LabFault WitnessLost -Target Witness".into()],
        "wback" => vec!["Clear-LabFault WitnessLost -Target Witness".into()],
        // First stop a service that is waiting to join. If it is already stopped, ignore the error.
        "force" => vec![
            format!("Stop-ClusterNode N{rest} -ErrorAction SilentlyContinue"),
            format!("Start-ClusterNode N{rest} -ForceQuorum"),
        ],
        "core" => vec![format!("Move-ClusterGroup 'Cluster Group' -Node N{rest}")],
        "weight" => {
            let (node, weight) = rest.split_once('=').expect("a node and its weight");
            vec![format!("(Get-ClusterNode N{node}).NodeWeight = {weight}")]
        }
        "lower" => vec![format!("(Get-Cluster).LowerQuorumPriorityNodeID = {rest}")],
        "dynamic" => vec![format!("(Get-Cluster).DynamicQuorum = {rest}")],
        "evict" => vec![format!("Remove-ClusterNode N{rest} -Force")],
        "wait" => vec![format!("Wait-Lab {rest}")],
        _ => panic!("no such action: {verb}"),
    }
}

/// Both networks, between every two of these sides.
fn partition_script(sides: &[&str]) -> Vec<String> {
    let pairs = sides
        .iter()
        .enumerate()
        .flat_map(|(at, these)| sides[at + 1..].iter().map(move |those| (these, those)));
    let cut = |(these, those): (&&str, &&str)| {
        ["Heartbeat", "Public"].map(|network| {
            format!(
                "Disable-LabNetwork {network} -Between {} -And {}",
                quoted_node_names(these),
                quoted_node_names(those)
            )
        })
    };
    pairs.flat_map(cut).collect()
}

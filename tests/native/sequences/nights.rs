//! Random runs ("nights"), in which a judge compares the lab's reports with its state every 5 s.
//!
//! `NIGHT_RUNS=6000` plays more nights. Each kind of contradiction is printed with the shortest script that shows it.

use std::collections::BTreeMap;

use lab_kernel::{Rng, SimDuration};
use lab_session::{Session, Start};
use lab_shell::Shell;
use lab_world::World;
use lab_world::preset::Preset;

pub(super) const TICK: u64 = 5;

/// A step, and the one that ends it. `#` is a node, `%` another one, and `@` a VM.
const STEPS: [(&str, &str); 41] = [
    ("Stop-LabHost @", "Start-LabHost @"),
    ("Stop-LabHost @ -TurnOff", "Start-LabHost @"),
    ("Restart-Computer @ -Force", ""),
    ("Stop-LabHost # -TurnOff", "Start-LabHost #"),
    ("Stop-LabHost #, % -TurnOff", "Start-LabHost #, %"),
    ("Stop-LabHost #", "Start-LabHost #"),
    ("Restart-Computer # -Force", ""),
    ("Stop-ClusterNode #", "Start-ClusterNode #"),
    ("Stop-Cluster -Force", "Start-Cluster"),
    ("Start-ClusterNode # -ForceQuorum", ""),
    ("Suspend-ClusterNode # -Drain", "Resume-ClusterNode # -Failback Immediate"),
    ("Invoke-CauRun -Force", ""),
    ("Move-ClusterVirtualMachineRole @", ""),
    ("Move-ClusterVirtualMachineRole @ -MigrationType Quick", ""),
    ("Stop-ClusterGroup @", "Start-ClusterGroup @"),
    ("Get-ClusterGroup @ | Get-VM | Save-VM", "Get-ClusterGroup @ | Get-VM | Start-VM"),
    ("Get-ClusterGroup @ | Get-VM | Stop-VM -Force", "Start-ClusterGroup @"),
    ("Get-ClusterGroup @ | Get-VM | Stop-VM -TurnOff", "Get-ClusterGroup @ | Get-VM | Start-VM"),
    ("(Get-ClusterGroup @).Priority = 0", "Start-ClusterGroup @"),
    (
        "Set-ClusterOwnerNode -Resource 'Virtual Machine @' -Owners #",
        "Set-ClusterOwnerNode -Resource 'Virtual Machine @' -Owners $nodes",
    ),
    ("Test-ClusterResourceFailure 'Virtual Machine @'", ""),
    ("Remove-ClusterNode # -Force", "Add-ClusterNode #"),
    ("Invoke-LabFault DirectoryDown", "Clear-LabFault DirectoryDown"),
    ("Suspend-ClusterNode #", "Resume-ClusterNode #"),
    ("Get-ClusterSharedVolume | Stop-ClusterResource", "Get-ClusterSharedVolume | Start-ClusterResource"),
    (
        "Get-ClusterSharedVolume | Suspend-ClusterResource -Force",
        "Get-ClusterSharedVolume | Resume-ClusterResource",
    ),
    ("Get-ClusterSharedVolume | Move-ClusterSharedVolume", ""),
    ("Invoke-LabFault ClusterServiceKilled #", ""),
    ("Invoke-LabFault NodeHung #", "Clear-LabFault NodeHung"),
    ("Invoke-LabFault StoragePathLost #", "Clear-LabFault StoragePathLost"),
    ("Invoke-LabFault ArrayDown ARRAY1", "Clear-LabFault ArrayDown"),
    ("Invoke-LabFault WitnessLost", "Clear-LabFault WitnessLost"),
    ("Invoke-LabFault GuestCrash @", ""),
    ("Invoke-LabFault GuestHung @", "Clear-LabFault GuestHung"),
    ("Invoke-LabFault VmPaused @", ""),
    ("Invoke-LabFault VmStuck @", "Clear-LabFault VmStuck"),
    ("Disable-LabNic # Public", "Enable-LabNic # Public"),
    ("Disable-LabNetwork Public", "Enable-LabNetwork Public"),
    ("Remove-ClusterGroup @ -RemoveResources -Force", ""),
    (
        "foreach ($it in $lans) { Disable-LabNetwork $it -Between # -And ($nodes -ne '#') }",
        "Enable-LabNetwork $lans",
    ),
    (
        "foreach ($it in $lans) { Disable-LabNetwork $it -Between # -And ($nodes -ne '#') }; Wait-Lab 1m; Start-ClusterNode # -ForceQuorum",
        "Enable-LabNetwork $lans",
    ),
];

pub(super) trait Judge: Default {
    fn on_line(&mut self, _line: &str, _world: &World) {}

    /// `was_split` says whether two clusters have run side by side in this night.
    fn doubts(&mut self, session: &Session, was_split: bool) -> Vec<Doubt>;
}

pub(super) struct Doubt {
    pub(super) kind: String,
    pub(super) about: String,
    /// The doubt becomes a contradiction once it has lasted for this many seconds.
    pub(super) grace: u64,
}

pub(super) fn play<J: Judge>() {
    let runs = lab_effort::runs("NIGHT_RUNS", 30, 150);
    let mut kinds: BTreeMap<String, Vec<Night>> = BTreeMap::new();
    for night in (0..runs).map(Night::draw) {
        if let Some((kind, _)) = night.contradiction::<J>() {
            kinds.entry(kind).or_default().push(night);
        }
    }
    let report = kinds.into_iter().map(|(kind, nights)| {
        let scripts =
            Vec::from_iter(nights.iter().take(4).map(|it| it.clone().shrunk::<J>(&kind).script::<J>()));
        format!("{kind}, in {} nights:\n{}\n", nights.len(), scripts.join("\n"))
    });
    let report = String::from_iter(report);
    assert!(report.is_empty(), "{report}");
}

#[derive(Clone)]
struct Night {
    preset: String,
    /// Each command, and the seconds that follow it.
    steps: Vec<(String, u64)>,
}

impl Night {
    fn draw(seed: u64) -> Self {
        let mut rng = Rng::stream(seed, "downtime");
        let (nodes, version) =
            (2 + rng.below(3), pick(&["2008R2", "2012R2", "2016", "2022", "s2d", "guests"], &mut rng));
        let (preset, vms, lans) = match version {
            "guests" => (
                format!("guest-cluster -Hosts {nodes} -Era 2022"),
                ["G1", "G2"],
                "(Get-ClusterNetwork).Name -notlike 'iSCSI*'",
            ),
            "s2d" => (format!("s2d -Nodes {nodes}"), ["SQL1", "WEB1"], "'Switch1', 'Switch2'"),
            _ => (
                format!("datacenter -Nodes {nodes} -VMs 3 -Era {version}"),
                ["VM1", "VM2"],
                "(Get-ClusterNetwork).Name -notlike 'iSCSI*'",
            ),
        };
        let (mut steps, mut ends) = (Vec::new(), Vec::new());
        for _ in 0..3 + rng.below(7) {
            let line = if !ends.is_empty() && rng.below(5) < 2 {
                ends.remove(rng.below(ends.len() as u32) as usize)
            } else {
                let ((step, end), node, vm) =
                    (pick(&STEPS, &mut rng), rng.below(nodes), pick(&vms, &mut rng));
                let [one, other] = [node, node + 1].map(|it| format!("N{}", it % nodes + 1));
                let fill = |text: &str| text.replace('#', &one).replace('%', &other).replace('@', vm);
                ends.extend((!end.is_empty()).then(|| fill(end)));
                fill(step)
            };
            steps.push((line, pick(&[1, 3, 20, 60, 150, 400], &mut rng)));
        }
        steps.push((String::new(), 600));
        let preset = format!(
            "Use-LabPreset {preset}; $LabWaitPreference = 'None'; $lans = {lans}; $nodes = (Get-ClusterNode).Name"
        );
        Self { preset, steps }
    }

    /// The kind of the first contradiction, and its subject and time.
    fn contradiction<J: Judge>(&self) -> Option<(String, String)> {
        let (mut session, mut shell) = (Session::new(Start { preset: Preset::Empty, seed: 1 }), Shell::new());
        shell.run(&self.preset, &mut session);
        assert!(!session.world().vms.is_empty(), "{}", self.preset);
        let (mut judge, mut was_split, mut doubts) = (J::default(), false, BTreeMap::new());
        self.steps.iter().find_map(|(line, seconds)| {
            // Many steps are refused, as they would be on a real cluster.
            shell.run(line, &mut session);
            judge.on_line(line, session.world());
            (0..seconds.div_ceil(TICK)).find_map(|_| {
                session.advance_by(SimDuration::from_secs(TICK.min(*seconds)));
                let (now, earlier) = (session.now(), std::mem::take(&mut doubts));
                // The manual states this limit: the ledger does not keep the two sides of a forced split apart.
                if runs_twice(session.world()) {
                    was_split = true;
                    return None;
                }
                for doubt in judge.doubts(&session, was_split) {
                    let key = (doubt.kind, doubt.about);
                    let since = earlier.get(&key).copied().unwrap_or(now);
                    if now.since(since) >= SimDuration::from_secs(doubt.grace) {
                        return Some((key.0, format!("{} since {since}", key.1)));
                    }
                    doubts.insert(key, since);
                }
                None
            })
        })
    }

    fn shrunk<J: Judge>(mut self, kind: &str) -> Self {
        for at in (0..self.steps.len() - 1).rev() {
            let mut shorter = self.clone();
            shorter.steps.remove(at);
            if shorter.contradiction::<J>().is_some_and(|it| it.0 == kind) {
                self = shorter;
            }
        }
        self
    }

    fn script<J: Judge>(&self) -> String {
        let steps =
            String::from_iter(self.steps.iter().map(|(line, wait)| format!("; {line}; Wait-Lab {wait}s")));
        format!("{}{steps} # {}", self.preset, self.contradiction::<J>().unwrap_or_default().1)
    }
}

fn runs_twice(world: &World) -> bool {
    let views = || world.cluster_services().filter(|it| it.is_quorate()).map(|it| it.members());
    views().any(|one| views().any(|other| one.and(other).is_empty()))
}

fn pick<T: Copy>(all: &[T], rng: &mut Rng) -> T {
    all[rng.below(all.len() as u32) as usize]
}

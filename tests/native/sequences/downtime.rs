//! Downtime is read from the log, but the simulator knows the truth. In random nights they are compared every 5 s.
//!
//! `DOWNTIME_RUNS=6000` plays more nights. Each kind of contradiction is printed with the shortest script that shows it.

use std::collections::BTreeMap;

use lab_cluster::GroupState;
use lab_kernel::{Rng, SimDuration, SimTime};
use lab_session::{Session, Start};
use lab_shell::Shell;
use lab_units::VmId;
use lab_view::availability::{Ledger, Reason};
use lab_view::story::stalled_vms;
use lab_world::World;
use lab_world::fault::FaultTarget;
use lab_world::preset::Preset;

const RUNS_IN_CI: u64 = 150;
const TICK: u64 = 5;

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

#[test]
fn the_reason_that_is_given_for_a_vm_is_true_of_it() {
    let runs = std::env::var("DOWNTIME_RUNS").map_or(RUNS_IN_CI, |it| it.parse().expect("a number"));
    let mut kinds: BTreeMap<String, Vec<Night>> = BTreeMap::new();
    for night in (0..runs).map(Night::draw) {
        if let Some((kind, _)) = night.contradiction() {
            kinds.entry(kind).or_default().push(night);
        }
    }
    let report = kinds.into_iter().map(|(kind, nights)| {
        let scripts = Vec::from_iter(nights.iter().take(4).map(|it| it.clone().shrunk(&kind).script()));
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
        let (nodes, era) =
            (2 + rng.below(3), pick(&["2008R2", "2012R2", "2016", "2022", "s2d", "guests"], &mut rng));
        let (preset, vms, lans) = match era {
            "guests" => (
                format!("guest-cluster -Hosts {nodes} -Era 2022"),
                ["G1", "G2"],
                "(Get-ClusterNetwork).Name -notlike 'iSCSI*'",
            ),
            "s2d" => (format!("s2d -Nodes {nodes}"), ["SQL1", "WEB1"], "'Switch1', 'Switch2'"),
            _ => (
                format!("datacenter -Nodes {nodes} -VMs 3 -Era {era}"),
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

    /// The kind of the first one, and its VM and time.
    fn contradiction(&self) -> Option<(String, String)> {
        let (mut session, mut shell) = (Session::new(Start { preset: Preset::Empty, seed: 1 }), Shell::new());
        shell.run(&self.preset, &mut session);
        assert!(!session.world().vms.is_empty(), "{}", self.preset);
        let mut judge = Judge::default();
        self.steps.iter().find_map(|(line, seconds)| {
            // Many steps are refused, as they would be on a real night.
            shell.run(line, &mut session);
            if line.contains("Stop-") || line.contains("Save-") {
                judge.stopped.extend(
                    session.world().vms.iter().filter(|it| line.contains(it.1.name.as_str())).map(|it| it.0),
                );
            }
            (0..seconds.div_ceil(TICK)).find_map(|_| {
                session.advance_by(SimDuration::from_secs(TICK.min(*seconds)));
                judge.look(&session)
            })
        })
    }

    fn shrunk(mut self, kind: &str) -> Self {
        for at in (0..self.steps.len() - 1).rev() {
            let mut shorter = self.clone();
            shorter.steps.remove(at);
            if shorter.contradiction().is_some_and(|it| it.0 == kind) {
                self = shorter;
            }
        }
        self
    }

    fn script(&self) -> String {
        let steps =
            String::from_iter(self.steps.iter().map(|(line, wait)| format!("; {line}; Wait-Lab {wait}s")));
        format!("{}{steps} # {}", self.preset, self.contradiction().unwrap_or_default().1)
    }
}

#[derive(Default)]
struct Judge {
    ledger: Ledger,
    /// The VMs that an administrator has tried to stop.
    stopped: Vec<VmId>,
    was_split: bool,
    /// Since when each objection has held.
    doubts: BTreeMap<(VmId, String), SimTime>,
}

impl Judge {
    fn look(&mut self, session: &Session) -> Option<(String, String)> {
        let (world, now, earlier) = (session.world(), session.now(), std::mem::take(&mut self.doubts));
        // The manual states this limit: the ledger does not keep the two sides of a forced split apart.
        if runs_twice(world) {
            self.was_split = true;
            return None;
        }
        self.ledger.catch_up(world, session.log());
        for (vm, reason) in self.ledger.reasons(now) {
            let of_detail = || objection_to_detail(world, vm, reason?).filter(|_| !self.was_split);
            let found = objection(world, vm, reason, self.stopped.contains(&vm)).or_else(of_detail);
            let Some((truth, grace)) = found else { continue };
            let key = (vm, format!("{reason:?}, but {truth}"));
            let since = earlier.get(&key).copied().unwrap_or(now);
            if now.since(since) >= SimDuration::from_secs(grace) {
                return Some((key.1, format!("{} since {since}", world.vms[vm].name)));
            }
            self.doubts.insert(key, since);
        }
        None
    }
}

fn runs_twice(world: &World) -> bool {
    let views = || world.cluster_services().filter(|it| it.is_quorate()).map(|it| it.members());
    views().any(|one| views().any(|other| one.and(other).is_empty()))
}

fn has_fault(world: &World, vm: VmId, name: &str) -> bool {
    world.faults.iter().any(|it| it.name == name && it.struck == FaultTarget::Vm(vm))
}

/// What speaks against a reason, and for how many seconds that may be so while the cluster acts.
type Objection = Option<(&'static str, u64)>;

/// Whether the time is rightly counted as downtime or not.
fn objection(world: &World, vm: VmId, reason: Option<Reason>, was_stopped: bool) -> Objection {
    use Reason::*;
    let runs = !world.running_on(vm).is_empty();
    Some(match reason {
        None | Some(Copying | Boot | Unreachable | Hung | Paused)
            if !runs && world.migration_of(vm).is_none() =>
        {
            // A wait for the disk is counted afterwards, if Hyper-V gives up.
            ("it does not run", if stalled_vms(world).any(|it| it == vm) { 75 } else { TICK })
        }
        None if has_fault(world, vm, "GuestHung") => ("it hangs", TICK),
        None if world.is_cut_off(vm) && world.running_on(vm).len() == 1 => ("it is cut off", TICK),
        Some(Unreachable) if !world.is_cut_off(vm) => ("it has its network", TICK),
        Some(Hung) if !has_fault(world, vm, "GuestHung") => ("it answers", TICK),
        Some(Paused) if !has_fault(world, vm, "VmPaused") => ("it answers", TICK),
        None | Some(Copying | Boot | Unreachable | Hung | Paused) => return None,
        Some(_) if runs => ("it runs", 2 * TICK),
        Some(Ordered) if !was_stopped => ("nobody stopped it", 60),
        Some(_) => return None,
    })
}

fn objection_to_detail(world: &World, vm: VmId, reason: Reason) -> Objection {
    use Reason::*;
    let role = world.vms[vm].group.and_then(|it| world.group(it));
    let has_cluster = world.cluster_services().any(|it| !it.members().is_empty());
    let is_held_up = has_fault(world, vm, "VmStuck") || world.faults.iter().any(|it| it.name == "NodeHung");
    let awaits_node = world.database().is_some_and(|it| !it.isolated().is_empty());
    let has_storage = world.csvs.values().all(|it| !it.maintenance)
        && world.vm_homes(vm).all(|it| world.reaches_home(world.vm_place(vm), it));
    Some(match reason {
        LastCopy if world.migration_of(vm).is_none() => ("it does not move", TICK),
        QuorumLost | NoService if world.answering().is_some() => ("the cluster runs", 30),
        NoRole if world.vms[vm].group.is_some() => ("it is a role", TICK),
        NoDisk if has_storage => ("it has its storage", 90),
        Unnoticed | NodeLost | NotPlaced | Failed | NoNode | NoMemory | Restart if !has_cluster => {
            ("no cluster runs", 60)
        }
        _ if is_held_up => return None,
        Unnoticed | Restart | SavedToMove | StoppedToMove if !world.transfers.contains_key(&vm) => {
            ("nothing happens", 180)
        }
        NodeLost | Isolated if !awaits_node => ("nobody waits", 300),
        LeftOffline if role.is_some_and(|it| it.state != GroupState::Offline || it.priority > 0) => {
            ("its role is not offline", 60)
        }
        NotPlaced => ("nothing happens", 400),
        NodeStopped
            if role.is_some_and(|it| it.priority > 0)
                && world.hosts[world.vm_place(vm)].service().is_some_and(|it| it.is_quorate()) =>
        {
            ("its node is back", 180)
        }
        Failed if role.is_none_or(|it| it.state != GroupState::Failed) => ("its role has not failed", 180),
        _ => return None,
    })
}

fn pick<T: Copy>(all: &[T], rng: &mut Rng) -> T {
    all[rng.below(all.len() as u32) as usize]
}

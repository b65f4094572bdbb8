//! Full clusters under random failures and commands. Beside the invariants, the log must follow three rules: no role
//! preempts one of equal priority, no role starts without its provider, and balancing never moves a VM back and forth.

use lab_cluster::{ClusterEvent, Decision, GroupState, Wait, Wanted};
use lab_kernel::{Rng, SimDuration};
use lab_session::{Session, Start};
use lab_shell::Shell;
use lab_units::GroupId;
use lab_units::map::{Map, Set};
use lab_world::preset::Preset;
use lab_world::{Command, Event, invariant};

/// The memory in GB and the priority of V0 to V7. Together they fill two and a half of three nodes. V0 depends on V1.
const ROLES: [(u32, u32); 8] = [
    (20, 2_000),
    (30, 2_000),
    (120, 3_000),
    (100, 3_000),
    (110, 1_000),
    (60, 1_000),
    (90, 2_000),
    (70, 2_000),
];

const DISTURBANCES: &[&str] = &[
    "Stop-LabHost $node -TurnOff",
    "Stop-LabHost $node",
    "Start-LabHost $node",
    "Start-LabHost $node",
    "Suspend-ClusterNode $node -Drain",
    "Resume-ClusterNode $node -Failback Immediate",
    "Disable-LabNic $node Public",
    "Enable-LabNic $node Public",
    "Set-LabHost $node -Clock '+9m'",
    "Start-ClusterGroup $vm",
    "Stop-ClusterGroup $vm",
    "Move-ClusterGroup $vm",
    "Move-ClusterVirtualMachineRole $vm -Node $node",
    "Invoke-LabFault GuestCrash -Target $vm",
    "Invoke-LabFault GuestHung -Target $vm",
    "Invoke-LabFault VmStuck -Target $vm",
    "Invoke-LabFault ResourceDeadlock -Target $vm",
    "Invoke-LabFault BackupRunning -Target $vm",
    "Invoke-LabFault NameDeleted -Target CLUSTER1",
    "Invoke-LabFault DnsDenied -Target CLUSTER1",
    "Invoke-LabFault DirectoryDown -Target CLUSTER1",
    "Set-LabVM $vm -MemoryDemand 130GB",
    "Set-LabVM $vm -MemoryDemand 10GB",
    "Set-LabVMDiskLoad $vm 100Mbps",
    "Set-ClusterOwnerNode -Group $vm -Owners $node; (Get-ClusterGroup $vm).AutoFailbackType = 1",
    "(Get-ClusterGroup $vm).AntiAffinityClassNames = 'Apart'",
    "Remove-ClusterGroup V7 -RemoveResources",
    "Add-ClusterVirtualMachineRole V7",
    "Update-LabHost $node -Era 2025",
    "Invoke-CauRun -AsJob",
];

const REPAIRS: &[&str] = &[
    "Start-LabHost $node",
    "Enable-LabNic $node Public",
    "Set-LabHost $node -Clock 0s",
    "Resume-ClusterNode $node",
    "Repair-ClusterNameAccount",
    "Stop-CauRun",
];

struct Campaign {
    session: Session,
    shell: Shell,
    script: String,
}

impl Campaign {
    fn new(seed: u64) -> Self {
        let session = Session::new(Start { preset: Preset::Empty, seed });
        let mut campaign = Self { session, shell: Shell::new(), script: String::new() };
        campaign.run(&format!(
            "Use-LabPreset cluster -Nodes 3 -Era {} -Seed {seed}",
            ["2016", "2022"][seed as usize % 2]
        ));
        for (at, (memory, priority)) in ROLES.into_iter().enumerate() {
            campaign.run(&format!(
                "New-LabRole V{at} -Node N{} -Memory {memory}GB -Priority {priority}",
                at % 3 + 1
            ));
        }
        campaign.run("New-ClusterGroupSet -Name App -Group V0; New-ClusterGroupSet -Name Data -Group V1");
        campaign.run("Add-ClusterGroupSetDependency App Data; Stop-VM V5 -TurnOff -ComputerName N3");
        campaign.run("Set-VMMemory V5 -DynamicMemoryEnabled $true -ComputerName N3; Start-ClusterGroup V5");
        campaign
            .run(&format!("(Get-Cluster).AutoBalancerLevel = {}; $LabWaitPreference = 'None'", seed % 3 + 1));
        campaign
    }

    /// Many lines are refused, as they would be for a person.
    fn run(&mut self, line: &str) {
        self.script += &format!("{line}\n");
        self.shell.run(line, &mut self.session);
    }

    fn wait(&mut self, seconds: u64) -> Result<(), String> {
        self.script += &format!("Wait-Lab {seconds}s\n");
        let mut seen = 0;
        self.session.advance_until(self.session.now() + SimDuration::from_secs(seconds), |session| {
            std::mem::replace(&mut seen, session.log().len()) != seen
                && !invariant::broken(session.world()).is_empty()
        });
        invariant::broken(self.session.world())
            .first()
            .map_or(Ok(()), |it| Err(format!("{}: {}", it.name, it.by)))
    }

    fn play(&mut self, mut rng: Rng) -> Result<(), String> {
        let begin = self.session.log().len();
        for _ in 0..30 {
            let line = DISTURBANCES[rng.below(DISTURBANCES.len() as u32) as usize];
            self.run(
                &line
                    .replace("$node", &format!("N{}", rng.below(3) + 1))
                    .replace("$vm", &format!("V{}", rng.below(8))),
            );
            self.wait([0, 1, 15, 100, 900][rng.below(5) as usize])?;
        }
        // A host may still be shutting down, or in quarantine.
        (0..4).try_for_each(|_| self.repair())?;
        let quiet = self.session.log().len();
        self.wait(4 * 3_600)?;
        self.only_lower_were_preempted()?;
        self.started_in_order(begin)?;
        self.balanced_once(quiet)?;
        self.all_run_that_can()
    }

    fn repair(&mut self) -> Result<(), String> {
        for fault in self.session.world().faults.clone() {
            self.run(&lab_shell::mirror::line(self.session.world(), &Command::Clear(fault)));
        }
        for node in ["N1", "N2", "N3"] {
            REPAIRS.iter().for_each(|line| self.run(&line.replace("$node", node)));
        }
        self.wait(3_600)
    }

    fn cluster_events(&self, from: usize) -> impl Iterator<Item = &ClusterEvent> {
        self.session.log().iter_from(from).filter_map(|it| {
            if let Event::Cluster { note: event, .. } = &it.event { Some(event) } else { None }
        })
    }

    fn number(&self, group: GroupId) -> Option<usize> {
        self.session.world().group_name(group).as_str().strip_prefix('V')?.parse().ok()
    }

    fn only_lower_were_preempted(&self) -> Result<(), String> {
        let priority = |group: &GroupId| self.number(*group).map(|at| ROLES[at].1);
        require_none(self.cluster_events(0).find(|event| matches!(event, ClusterEvent::Role(victim, Decision::PreemptedBy(by)) if priority(victim) >= priority(by))))
    }

    /// Restoring a VM in a quick migration does not count as a start.
    fn started_in_order(&self, from: usize) -> Result<(), String> {
        let (mut states, mut is_overdue) = (Map::new(), false);
        require_none(self.cluster_events(from).find(|event| {
            is_overdue |= matches!(event, ClusterEvent::Role(_, Decision::ProviderOverdue));
            let ClusterEvent::GroupState { group, state } = event else { return false };
            let was_moving = states.insert(self.number(*group), *state) == Some(GroupState::OfflinePending);
            let starts = self.number(*group) == Some(0) && *state == GroupState::OnlinePending && !was_moving;
            starts
                && !std::mem::take(&mut is_overdue)
                && matches!(states.get(&Some(1)), Some(GroupState::Offline | GroupState::Failed))
        }))
    }

    /// Without commands or failures, no role leaves the same node twice.
    fn balanced_once(&self, from: usize) -> Result<(), String> {
        let mut left = Set::new();
        require_none(self.cluster_events(from).find(
            |event| matches!(event, ClusterEvent::GroupOwner { group, from, .. } if !left.insert((*group, *from))),
        ))
    }

    fn all_run_that_can(&self) -> Result<(), String> {
        let world = self.session.world();
        let most = world
            .hosts
            .values()
            .filter(|host| host.service().is_some())
            .map(|host| host.free_memory())
            .max()
            .unwrap_or_default();
        require_none(world.database().ok_or("the cluster is down")?.groups.values().find(|group| {
            match group.waits {
                Some(Wait::Memory | Wait::Preempted) => group.kind.memory() <= most,
                _ => {
                    group.wanted == Wanted::Online
                        && group.kind.vms().any(|vm| world.running_on(vm).is_empty() || world.is_hung(vm))
                }
            }
        }))
    }
}

fn require_none(found: Option<impl std::fmt::Debug>) -> Result<(), String> {
    found.map_or(Ok(()), |it| Err(format!("{it:?}")))
}

#[test]
fn preemption_and_start_order_rules_hold_after_random_failures() {
    let runs = lab_effort::number_in("SWARM_RUNS").unwrap_or(20);
    let (mut seen, mut failed) = ([false; 3], Vec::new());
    // With seed 159 a grown VM was balanced back and forth; with 189 lost storage interrupted a save.
    for seed in (0..runs).chain([159, 189]) {
        let mut campaign = Campaign::new(seed);
        failed.extend(
            campaign
                .play(Rng::stream(seed, "pressure"))
                .err()
                .map(|why| format!("# Seed {seed}: {why}\n{}", campaign.script)),
        );
        for event in campaign.cluster_events(0) {
            seen[0] |= matches!(event, ClusterEvent::Role(_, Decision::PreemptedBy(_)));
            seen[1] |= matches!(event, ClusterEvent::Role(_, Decision::Waits(Wait::Provider, _)));
            seen[2] |= matches!(event, ClusterEvent::Role(_, Decision::Balanced(_)));
        }
    }
    assert!(failed.is_empty(), "{}", failed.join("\n"));
    assert_eq!(seen, [true; 3], "each of the three rules was put to the test");
}

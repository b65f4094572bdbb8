//! Windows' view holds only what some computer has noticed.

use lab_shell::windows_view::logs;
use lab_shell::windows_view::manager::{Branch, Table, list};
use lab_world::fault::{self, FaultTargetKind, Kind};

use crate::support::Console;

const TWO_NODES: &str = "Use-LabPreset two-node-csv -Era 2022";
const POOL: &str = "Use-LabPreset s2d";
const RACKS: &str = "Use-LabPreset s2d -Bare; $rack = New-ClusterFaultDomain -Name A -Type Rack
    Set-ClusterFaultDomain -Name N1 -Parent A";

/// A lab in which the fault can strike, and the line that injects it.
fn lab_for(kind: &Kind) -> (Console, String) {
    let (start, target) = match (kind.strikes, kind.name) {
        (_, fault::WITNESS_ACCESS_DENIED | fault::DIRTY_LOG_FULL) => (POOL, "(Get-Cluster).Name"),
        (_, "RackPowerLost") => (RACKS, "N1"),
        (_, "ServiceCrash") => ("Use-LabPreset guest-cluster", "(Get-LabService)[0].RunsOn"),
        (FaultTargetKind::Drive, _) => (POOL, "WP0001"),
        (FaultTargetKind::Site, _) => ("Use-LabPreset two-sites", "Main"),
        (FaultTargetKind::SiteLink, _) => ("Use-LabPreset two-sites", ""),
        (FaultTargetKind::Witness, _) => (TWO_NODES, ""),
        (FaultTargetKind::Array, _) => (TWO_NODES, "ARRAY1"),
        (FaultTargetKind::Host, _) => (TWO_NODES, "HV2"),
        (FaultTargetKind::Vm, _) => (TWO_NODES, "SQL1"),
        (FaultTargetKind::Network, _) => (TWO_NODES, "Heartbeat"),
        (FaultTargetKind::Nic, _) => (TWO_NODES, "HV1/Heartbeat"),
        (FaultTargetKind::Cluster, _) => (TWO_NODES, "CLUSTER1"),
    };
    (Console::after(start), format!("$LabWaitPreference = 'None'; Invoke-LabFault {} {target}", kind.name))
}

fn lists(console: &Console) -> Vec<Option<Table>> {
    let branches =
        [Branch::Cluster, Branch::Roles, Branch::Nodes, Branch::Disks, Branch::Pools, Branch::Networks];
    branches.map(|it| list(console.session.world(), it)).into()
}

fn events(console: &Console) -> Vec<String> {
    let world = console.session.world();
    let all = world.hosts.with_guests().ids().flat_map(|host| logs::entries(&console.session, &[host]));
    all.map(|it| it.message(world)).collect()
}

/// Faults that a computer notices at once, but for which Windows logs no event.
const NOTICED_WITHOUT_EVENT: [(&str, &str); 4] = [
    ("BackupRunning", "the owner locks the role"),
    ("NetworkDown", "the adapters lose their link"),
    ("NetworkFlapping", "the adapters lose their link"),
    ("SiteLost", "no node is left to answer"),
];

#[test]
fn until_a_computer_has_noticed_a_fault_the_manager_shows_the_healthy_lab() {
    let mut leaking = Vec::new();
    for kind in fault::ALL {
        let (mut console, inject) = lab_for(kind);
        let (healthy, logged) = (lists(&console), events(&console));
        let answer = console.run(&inject);
        assert!(!answer.iter().any(|it| it.starts_with("ERROR")), "{inject}: {answer:?}");
        let shown = lists(&console);
        // The owner of a witness takes a few milliseconds to log its failure.
        console.run("Wait-Lab 10ms");
        let is_noticed =
            events(&console) != logged || NOTICED_WITHOUT_EVENT.iter().any(|it| it.0 == kind.name);
        leaking.extend((!is_noticed && shown != healthy).then_some(kind.name));
    }
    assert_eq!(leaking, [""; 0]);
}

#[test]
fn a_dead_node_stays_up_until_its_heartbeats_are_missed() {
    let mut console = Console::after(TWO_NODES);
    let (healthy, interfaces) = (lists(&console), console.run("Get-ClusterNetworkInterface"));
    console.run("Stop-LabHost HV2 -TurnOff; Wait-Lab 5s");
    assert_eq!((lists(&console), console.run("Get-ClusterNetworkInterface")), (healthy.clone(), interfaces));
    console.run("Wait-Lab 30s");
    assert_ne!(lists(&console), healthy);
}

#[test]
fn the_hidden_start_of_a_lesson_leaves_its_events_in_the_logs() {
    let mut console =
        Console::after(&format!("{TWO_NODES}; Invoke-LabFault ClusterServiceKilled HV2; Wait-Lab 2m"));
    let logged = events(&console);
    console.session = console.session.frozen();
    assert_eq!(events(&console), logged);
}

/// What an administrator might try at night. Most of it fails after one fault or another.
const ROUND: &str = r"
    Get-ClusterNode; Get-ClusterGroup; Get-ClusterResource; Get-ClusterSharedVolumeState; Get-ClusterNetwork
    Get-Cluster CLUSTER1; Resolve-DnsName CLUSTER1; Get-ADComputer -Filter *
    foreach ($node in 'HV1', 'HV2', 'N1') {
        Invoke-Command $node { Get-VM; Get-NetAdapter; Get-Disk }
        Get-WinEvent -ComputerName $node -LogName System, *Hyper-V* | ForEach-Object Message
    }
    (Get-ClusterLog -TimeSpan 10).Content
    Move-ClusterVirtualMachineRole SQL1; Start-ClusterGroup TEST1; Start-ClusterResource 'Cluster Name'
    Stop-VM SQL1 -ComputerName HV1; Start-ClusterGroup SQL1; Suspend-ClusterNode HV1 -Drain -Wait; Start-ClusterNode HV2
    $Error | ForEach-Object { $_.Exception.Message; $_.ErrorDetails }";

#[test]
fn a_blind_session_gives_no_advice_and_names_no_fault() {
    let mut leaks = Vec::new();
    for kind in fault::ALL {
        let (mut console, inject) = lab_for(kind);
        console.run(&format!("{inject}; $LabWaitPreference = $null; Wait-Lab 6m"));
        console.shell.set_blind(true);
        let output = console.run(ROUND);
        assert!(output.len() > 10, "{}: {output:?}", kind.name);
        let is_leak = |line: &&String| {
            ["-Lab", "Windows logs event", kind.name, kind.title].iter().any(|it| line.contains(it))
        };
        leaks.extend(output.iter().filter(is_leak).map(|line| format!("{}: {line}", kind.name)));
    }
    assert_eq!(leaks, [""; 0]);
}

#[test]
fn a_blind_session_refuses_the_cmdlets_that_show_or_mend_a_fault() {
    let mut console = Console::after(&format!("{TWO_NODES}; Invoke-LabFault ArrayDown ARRAY1"));
    console.shell.set_blind(true);
    for line in [
        "Get-LabFault",
        "Show-LabWhy SQL1",
        "Clear-LabFault ArrayDown ARRAY1",
        "Undo-Lab",
        "Export-LabScenario",
    ] {
        assert!(console.run(line)[0].contains("only what Windows shows"), "{line}");
    }
    assert_eq!(console.run("Wait-Lab 1s"), [""; 0]);
}

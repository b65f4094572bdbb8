//! The Manager says what the cmdlets say, and each of its actions is a line that the console takes.

use lab_kernel::Rng;
use lab_shell::windows_view::manager::{Action, Branch, EventFilter, EventList, Item, MenuItem, list, menu};

use crate::support::Console;

const START: &str = "Use-LabPreset two-node-csv -Era 2022";
const BRANCHES: [Branch; 5] =
    [Branch::Cluster, Branch::Roles, Branch::Nodes, Branch::Disks, Branch::Networks];

const TROUBLE: [&str; 12] = [
    "Stop-LabHost HV1 -TurnOff",
    "Stop-LabHost HV2 -TurnOff",
    "Start-LabHost HV1",
    "Start-LabHost HV2",
    "Disable-LabNic HV2 Heartbeat",
    "Invoke-LabFault StoragePathLost HV1",
    "Invoke-LabFault DuplicateAddress CLUSTER1",
    "Invoke-LabFault WitnessLost",
    "Suspend-ClusterNode HV1 -Drain",
    "Move-ClusterVirtualMachineRole SQL1",
    "Stop-ClusterGroup WEB1",
    "(Get-ClusterGroup SQL1).Priority = 1000",
];

/// The cmdlets behind a list, and for each column the expression that gives its cell, in PowerShell's words.
fn source_of(branch: Branch) -> (&'static str, &'static [&'static str]) {
    match branch {
        Branch::Cluster => (
            "Get-ClusterGroup 'Cluster Group' | Get-ClusterResource",
            &[
                "$_.Name",
                "$_.State",
                "$_.ResourceType",
                "($_ | Get-ClusterOwnerNode).OwnerNodes.Name -join ', '",
            ],
        ),
        Branch::Roles => (
            "Get-ClusterGroup | Where-Object { -not $_.IsCoreGroup }",
            &[
                "$_.Name",
                "if ($_.StatusInformation -band 256) { 'Unmonitored' } else { $_.State }",
                "$_.GroupType",
                "$_.OwnerNode",
                "$_.Priority",
            ],
        ),
        Branch::Nodes => (
            "Get-ClusterNode",
            &[
                "$_.Name",
                "if (\"$($_.StatusInformation)\" -in 'Isolated', 'Quarantined') { $_.StatusInformation } else { $_.State }",
                "$_.NodeWeight",
                "$_.DynamicWeight",
            ],
        ),
        Branch::Disks => (
            "@(Get-ClusterResource | Where-Object ResourceType -eq 'Physical Disk') + @(Get-ClusterSharedVolume)",
            &[
                "$_.Name",
                "$_.State",
                "if ($_.Name -eq (Get-ClusterQuorum).QuorumResource.Name) { 'Disk Witness in Quorum' } else { 'Cluster Shared Volume' }",
                "$_.OwnerNode",
            ],
        ),
        _ => (
            "Get-ClusterNetwork",
            &["$_.Name", "$_.State", "$_.Role", "$_.Address + '/' + $_.Ipv4PrefixLengths"],
        ),
    }
}

/// Where Failover Cluster Manager has another word than PowerShell.
fn in_powershell(cell: &str) -> &str {
    match cell {
        "Running" | "Paused-Critical" => "Online",
        "Off" | "Saved" => "Offline",
        "Online Pending" => "OnlinePending",
        "Offline Pending" => "OfflinePending",
        "Virtual Machine" => "VirtualMachine",
        "Cluster and Client" => "ClusterAndClient",
        "Cluster Only" => "Cluster",
        "High" => "3000",
        "Medium" => "2000",
        "Low" => "1000",
        same => same,
    }
}

#[test]
fn each_cell_equals_the_property_of_its_cmdlet() {
    for seed in 0..lab_effort::quick_or_long(4, 100) {
        let (mut console, mut rng) = (Console::after(START), Rng::stream(seed, "manager"));
        console.run("$LabWaitPreference = 'None'; $WarningPreference = 'SilentlyContinue'");
        for _ in 0..8 {
            let (line, seconds) =
                (TROUBLE[rng.below(TROUBLE.len() as u32) as usize], [1, 15, 300][rng.below(3) as usize]);
            console.run(&format!("{line}; Wait-Lab {seconds}s"));
            for branch in BRANCHES {
                let Some(table) = list(console.session.world(), branch) else { continue };
                let (objects, columns) = source_of(branch);
                let cells = Vec::from_iter(columns.iter().map(|it| format!("$({it})"))).join(", ");
                let mut expected =
                    console.run(&format!("{objects} | ForEach-Object {{ ({cells}) -join '|' }}"));
                let row = |cells: &[String]| {
                    Vec::from_iter(cells[..columns.len()].iter().map(|it| in_powershell(it))).join("|")
                };
                let mut shown = Vec::from_iter(table.rows.iter().map(|it| row(&it.cells)));
                [&mut expected, &mut shown].into_iter().for_each(|it| it.sort());
                assert_eq!(shown, expected, "seed {seed}, after {line}");
            }
        }
    }
}

fn lines(items: Vec<MenuItem>) -> Vec<String> {
    let of = |item: MenuItem| match item.action {
        Action::Run(line) | Action::DependencyReport(line) => vec![line],
        Action::Submenu(inner) => lines(inner),
        Action::CriticalEvents(_) | Action::InformationDetails(_) => Vec::new(),
    };
    items.into_iter().flat_map(of).collect()
}

#[test]
fn every_action_of_a_healthy_lab_runs_without_an_error() {
    let healthy = Console::after(START).session;
    let tables = BRANCHES.map(|it| list(healthy.world(), it).expect("a node answers"));
    let items = tables.iter().flat_map(|it| &it.rows).map(|it| &it.item).chain([&Item::Cluster]);
    let actions = items.flat_map(|it| lines(menu(healthy.world(), it)));
    let mut failures = Vec::new();
    for line in actions.chain(tables.iter().map(|it| it.command.clone())) {
        let answer = crate::support::run(&mut healthy.clone(), &line).lines();
        failures.extend(
            answer.into_iter().filter(|it| it.starts_with("ERROR")).map(|it| format!("{line}: {it}")),
        );
    }
    assert_eq!(failures, [""; 0]);
}

#[test]
fn the_command_of_a_filter_finds_the_events_that_the_manager_lists() {
    let mut console = Console::after(&format!("{START}; Invoke-LabFault ArrayDown ARRAY1; Wait-Lab 20m"));
    let (session, world) = (console.session.clone(), console.session.world().clone());
    let node = world.node_hosts().next();
    let filters = [
        EventFilter::default(),
        EventFilter { node, level: Some(lab_world::event::Level::Error), ..EventFilter::default() },
        EventFilter { ids: vec![1_069, 20], minutes: Some(60), ..EventFilter::default() },
    ];
    for branch in [Branch::ClusterEvents, Branch::Logs(node.expect("the lab has nodes"))] {
        let events = EventList::of(&session, &world, branch);
        for filter in &filters {
            let count = events.select(&world, session.now(), filter).len();
            assert!(count > 0, "{filter:?}");
            assert_eq!(
                console.run(&format!("@({}).Count", events.command(&world, filter))),
                [count.to_string()]
            );
        }
    }
}

//! The collector runs in a lab, and its file gives the same lab back. `WOLFPACK_ROUND_TRIPS=200` tries more clusters.

use lab_cluster::{CORE_GROUP, DomainChange, DomainKind, MoveKind, Order, Property, RuleType};
use lab_import::Findings;
use lab_import::events::FactKind::*;
use lab_kernel::{Rng, SimDuration};
use lab_rehearsal::plan::Plan;
use lab_session::explore::Explorer;
use lab_session::{Session, Start};
use lab_shell::{Item, Offer, Shell};
use lab_units::{HostId, NodeId, WindowsVersion};
use lab_world::Command;
use lab_world::preset::{Preset, WitnessKind};

use crate::support::{COLLECTOR, lab_after, read};

/// From a preset, so that a mistake in building from a plan cannot be on both sides.
fn random_cluster(seed: u64) -> Session {
    let mut rng = Rng::stream(seed, "round trip");
    let (nodes, version) = (2 + rng.below(4), WindowsVersion::ALL[1 + rng.below(7) as usize]);
    let preset = Preset::Cluster { nodes, witness: WitnessKind::ALL[rng.below(5) as usize], version };
    let preset =
        if preset.check().is_ok() { preset } else { Preset::Datacenter { nodes, luns: 2, vms: 3, version } };
    let mut lab = Session::new(Start { preset, seed });
    let mut node = || NodeId(1 + rng.below(nodes));
    let orders = [
        Order::SetNodeWeight(node(), 0),
        Order::SetDynamicQuorum(false),
        Order::SetLowerPriority(Some(node())),
        Order::SetProperty(Property::SameSubnetThreshold, 25),
        Order::Move { group: CORE_GROUP, to: Some(node()), kind: MoveKind::Quick },
        Order::Pause { node: node(), drain: false },
    ];
    for command in
        orders.map(Command::Cluster).into_iter().chain([Command::CutPower(vec![HostId(rng.below(nodes))])])
    {
        let mut changed = lab.clone();
        if rng.chance_permille(300) && changed.submit(command).is_ok() {
            changed.advance_by(SimDuration::from_secs(400));
            lab = if changed.world().database().is_some() { changed } else { lab };
        }
    }
    lab
}

pub(crate) fn collected(lab: &mut Session) -> Findings {
    collected_after("", lab)
}

/// Runs `prelude` first, in the same console.
pub(crate) fn collected_after(prelude: &str, lab: &mut Session) -> Findings {
    let (mut shell, before) = (Shell::new(), lab.journal().len());
    shell.run(prelude, lab);
    let outcome = shell.run(COLLECTOR, lab);
    let errors: Vec<String> =
        outcome.items.iter().filter(|item| matches!(item, Item::Error(_))).flat_map(Item::lines).collect();
    assert_eq!(errors, [""; 0]);
    assert_eq!(lab.journal().len(), before, "the collector only reads");
    let [Offer::File { path, text }] = &shell.take_offers()[..] else { panic!("it writes one file") };
    read(&[(path, text)])
}

pub(crate) fn imported(lab: &mut Session) -> Session {
    let mut building = Plan::of(&collected(lab)).begin();
    let copy = building.finish().expect("it can be built");
    assert_eq!(building.refused(), [""; 0]);
    copy
}

/// For every set of losses, the number of failure orders that the cluster survives.
fn matrix(lab: &Session) -> Option<impl PartialEq> {
    let mut explorer = Explorer::new(lab).ok()?;
    while !explorer.advance(u64::MAX) {}
    Some(
        explorer
            .matrix()
            .cells
            .iter()
            .map(|cell| (cell.lost, cell.at_once.alive, cell.in_turn.alive))
            .collect::<Vec<_>>(),
    )
}

#[test]
fn collected_clusters_have_the_same_quorum_matrix() {
    let differing = (0..lab_effort::number_in("WOLFPACK_ROUND_TRIPS").unwrap_or(12)).filter_map(|seed| {
        let mut lab = random_cluster(seed);
        let copy = imported(&mut lab);
        (matrix(&lab) != matrix(&copy)).then(|| format!("{:?} {:?}\n", lab.start(), lab.journal()))
    });
    let differing: String = differing.collect();
    assert!(differing.is_empty(), "{differing}");
}

#[test]
fn vms_and_sites_survive_export_and_import() {
    let mut lab = Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2019), seed: 1 });
    let group = lab.world().vms.values().find_map(|vm| vm.group).unwrap();
    for order in [
        Order::SetPriority(group, 3_000),
        Order::SetPreferred(group, vec![NodeId(2)]),
        Order::SetClasses(group, vec!["Databases".into()]),
        Order::ChangeDomain(DomainChange::Create("North".into(), DomainKind::Site)),
        Order::ChangeDomain(DomainChange::Assign(NodeId(2), Some("North".into()))),
        Order::ChangeDomain(DomainChange::Prefer(CORE_GROUP, Some("North".into()))),
    ] {
        lab.submit(Command::Cluster(order)).unwrap();
        lab.advance_by(SimDuration::from_secs(5));
    }
    let mut copy = imported(&mut lab);
    let look = "Get-ClusterGroup | ft Name, OwnerNode, State, Priority, AntiAffinityClassNames
        Get-VM | ft Name, MemoryStartup; Get-ClusterOwnerNode -Group SQL1 | ft; Get-ClusterNetwork | ft Name, Role, Address
        Get-ClusterSharedVolume | ft; Get-ClusterFaultDomain | ft Name, ParentName; (Get-Cluster).PreferredSite";
    let [one, other] = [&mut lab, &mut copy]
        .map(|lab| Shell::new().run(look, lab).items.iter().flat_map(Item::lines).collect::<Vec<_>>());
    assert_eq!(one, other);
}

#[test]
fn the_collector_records_ids_owners_and_skipped_items() {
    let mut lab = Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2019), seed: 1 });
    let changes = "Set-ClusterOwnerNode -Resource 'Virtual Machine SQL1' -Owners HV1
        (Get-ClusterGroup SQL1).Name = 'Books'; Stop-LabHost HV2 -TurnOff; Wait-Lab 600s";
    Shell::new().run(changes, &mut lab);
    let findings = collected(&mut lab);
    let workloads = findings.inventory.workloads();
    let books = workloads.iter().find(|it| it.name() == "SQL1").unwrap();
    assert_eq!((workloads.len(), books.role.unwrap().text("name"), books.is_guessed), (3, "Books", false));
    assert!(findings.wrong_now().iter().any(|it| it.sentence.contains("only possible owner of SQL1")));
    assert_eq!(findings.not_checked(), None);
    let skipped = |what| findings.inventory.unread.iter().any(|note| note.contains(what));
    assert!(skipped("events of HV2") && !skipped("events of HV1"), "{:?}", findings.inventory.unread);
    assert!(findings.events.iter().any(|fact| fact.id == Some(1135)));
}

#[test]
fn the_collector_survives_a_node_that_is_still_listed_as_up() {
    let mut lab = Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2019), seed: 1 });
    lab.submit(Command::CutPower(vec![HostId(1)])).unwrap();
    assert_eq!(imported(&mut lab).world().hosts.len(), 2);
}

#[test]
fn a_pool_is_imported_with_its_drives_racks_and_volumes() {
    for script in [
        "Use-LabPreset s2d",
        "Use-LabPreset s2d -Nodes 2 -Bare; Add-LabDrive N1,N2 -Media HDD -Size 2TB -Count 4
        Add-LabDrive N1,N2 -Media NVMe -Size 800GB -Count 2; Enable-ClusterS2D -Confirm:$false
        New-Volume -FriendlyName Gold -StorageTierFriendlyNames NestedMirrorOnHDD,NestedParityOnHDD -StorageTierSizes 100GB,900GB",
        "Use-LabPreset s2d -Nodes 4 -Era 2025 -Bare; Add-LabDrive N1,N2,N3,N4 -Media SSD -Size 1TB -Count 4
        'R0','R1' | % { New-ClusterFaultDomain -Name $_ -Type Rack }
        1..4 | % { Set-ClusterFaultDomain -Name N$_ -Parent R$($_ % 2) }; Enable-ClusterS2D -Confirm:$false
        New-Volume -FriendlyName Gold -Size 500GB -ProvisioningType Thin",
    ] {
        let mut lab = Session::new(Start { preset: Preset::Empty, seed: 1 });
        let said: Vec<_> = Shell::new().run(script, &mut lab).items.iter().flat_map(Item::lines).collect();
        assert_eq!(lab.world().csvs.len(), 1, "{said:#?}");
        let findings = collected(&mut lab);
        assert_eq!(findings.inventory.unread, [""; 0]);
        let assumed = Plan::of(&findings).assumptions();
        assert!(assumed.iter().all(|it| !["Drives", "Resiliency", "Fault domains"].contains(&it.label)), "{assumed:?}");
        let mut copy = imported(&mut lab);
        let look = "Get-PhysicalDisk | sort DeviceId | ft DeviceId, MediaType, BusType, Usage, Size; Get-VirtualDisk | ft
            Get-StoragePool S2D* | ft Size, FaultDomainAwarenessDefault; Get-ClusterSharedVolume | ft; Get-ClusterGroup | ft
            Get-ClusterFaultDomain | sort Name | ft Name, ParentName; Get-LabQuorumMatrix | ft";
        let [one, other] = [&mut lab, &mut copy].map(|lab| Shell::new().run(look, lab).items.iter().flat_map(Item::lines).collect::<Vec<_>>());
        assert_eq!(one, other);
    }
}

#[test]
fn pasted_storage_tables_show_what_is_wrong_and_give_a_pool() {
    let mut lab = Session::new(Start { preset: Preset::Empty, seed: 1 });
    Shell::new().run("Use-LabPreset s2d; Invoke-LabFault DriveLost -Target WP0001; Wait-Lab 10s", &mut lab);
    let tables = ["Get-PhysicalDisk", "Get-VirtualDisk", "Get-StoragePool"].map(|name| {
        let outcome = Shell::new().run(&format!("{name} | Out-String -Width 200"), &mut lab);
        (name, outcome.items.iter().flat_map(Item::lines).collect::<Vec<_>>().join("\n"))
    });
    let findings = read(&tables);
    let wrong: String = findings.wrong_now().into_iter().map(|it| it.sentence).collect();
    for part in
        ["pool S2D on CLUSTER1", "virtual disk Volume1", "WP0001 is not healthy: Warning, Lost Communication"]
    {
        assert!(wrong.contains(part), "{wrong}");
    }
    let copy = Plan::of(&findings).begin().finish().expect("it can be built");
    // The lost drive has no number, so the table does not tell its node.
    assert_eq!((copy.world().hosts.len(), copy.world().drives().count()), (3, 11));
}

#[test]
fn the_hidden_group_of_a_pool_is_not_a_role_with_missing_values() {
    let mut lab = Session::new(Start { preset: Preset::Empty, seed: 1 });
    Shell::new().run("Use-LabPreset s2d", &mut lab);
    assert_eq!(collected(&mut lab).inventory.not_said, [""; 0]);
}

#[test]
fn a_failed_migration_is_collected() {
    let mut lab = Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2019), seed: 1 });
    let script = r"Set-VMDvdDrive SQL1 -Path C:\a.iso -ComputerName HV1; Move-ClusterVirtualMachineRole SQL1 -Node HV2";
    Shell::new().run(script, &mut lab);
    assert!(collected(&mut lab).events.iter().any(|fact| fact.id == Some(21502)));
}

#[test]
fn enabled_affinity_rules_and_drives_in_maintenance_are_imported() {
    let mut copy = imported(&mut lab_after(
        "Use-LabPreset s2d; Suspend-ClusterNode N3 -Drain -Wait; Wait-Lab 2m
        'Apart','Off' | % { New-ClusterAffinityRule $_ -RuleType DifferentNode; Add-ClusterGroupToAffinityRule $_ -Groups SQL1,WEB1 }
        Set-ClusterAffinityRule Off -Enabled 0",
    ));
    let [rule] = &copy.world().database().unwrap().affinity.rules[..] else { panic!("one is enabled") };
    assert_eq!((rule.name.as_str(), rule.kind, rule.groups.len()), ("Apart", RuleType::DifferentNode, 2));
    assert!(copy.world().drives().all(|it| it.is_in_maintenance == (it.host == HostId(2))));
    Shell::new().run("Resume-ClusterNode N3; Wait-Lab 30s", &mut copy);
    assert!(copy.world().drives().all(|it| !it.is_in_maintenance));
}

#[test]
fn a_failed_volume_is_collected_without_an_error() {
    let mut lab =
        lab_after("Use-LabPreset two-node-csv -Era 2022; Invoke-LabFault ArrayDown ARRAY1; Wait-Lab 90s");
    assert!(collected(&mut lab).events.iter().any(|fact| fact.says == CsvPaused));
}

#[test]
fn a_cluster_log_of_the_lab_points_to_the_collector() {
    let mut shell = Shell::new();
    shell.run("Get-ClusterLog -Destination .", &mut lab_after("Use-LabPreset two-node-csv -Era 2008R2"));
    let [Offer::File { path, text }, ..] = &shell.take_offers()[..] else { panic!("it writes files") };
    assert!(read(&[(path, text)]).inventory.unread[0].contains("Get-ClusterInventory.ps1"));
}

#[test]
fn simulated_cluster_logs_explain_their_incident() {
    for (fault, cause) in [
        ("Stop-LabHost HV1 -TurnOff; Wait-Lab 5m; Start-LabHost HV1", "HV1 fell silent"),
        ("Invoke-LabFault ArrayDown ARRAY1", "lost Volume1"),
    ] {
        let mut shell = Shell::new();
        let mut lab = lab_after(&format!("Use-LabPreset two-node-csv -Era 2022; {fault}; Wait-Lab 3m"));
        shell.run("Get-ClusterLog -Destination .", &mut lab);
        let [Offer::File { path: a, text: first }, Offer::File { path: b, text: second }] =
            &shell.take_offers()[..]
        else {
            panic!("each node writes a file")
        };
        let story = lab_import::story::explain(&read(&[(a, first), (b, second)]));
        assert!(story.causes[0].claim.sentence.contains(cause), "{:?}", story.causes);
        assert!(story.left.iter().all(|it| it.back.is_some()));
    }
}

#[test]
fn the_collector_reads_events_from_several_days_ago() {
    let mut lab = lab_after(
        "Use-LabPreset two-node-csv -Era 2022; Stop-LabHost HV2 -TurnOff; Wait-Lab 10m; Start-LabHost HV2; Wait-Lab 96h",
    );
    let findings = collected(&mut lab);
    assert_eq!(lab_import::story::explain(&findings).left[0].node, "HV2");
    assert!(findings.files[0].described().any(|(title, how)| title == "events" && how.contains("168 hours")));
}

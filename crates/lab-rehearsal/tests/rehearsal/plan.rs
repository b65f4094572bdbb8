//! Plans, the labs built from them, and their reports.

use lab_import::Findings;
use lab_planner::{Report, Topic};
use lab_rehearsal::plan::Plan;
use lab_units::Bytes;

use crate::support::{read, report_of, rows};

const NODES: &str = "Name,Id,State,NodeWeight\nB,2,Up,1\nA,1,Up,1\n";
const GROUPS: &str = "Name,OwnerNode,State,Priority\n<b>|SQL,B,Online,3000\nWEB,A,Online,2000\n";
const NETWORKS: &str = "Name,State,Metric,Role\nFront,Up,70000,ClusterAndClient\nBack,Up,30000,Cluster\n";

fn plan(texts: &[&str]) -> Plan {
    Plan::of(&read(&texts.iter().map(|text| ("some.csv", text)).collect::<Vec<_>>()))
}

fn entry_index(plan: &Plan, thing: &str, label: &str) -> usize {
    plan.entries.iter().position(|entry| entry.thing == thing && entry.label == label).expect("it is planned")
}

fn report(texts: &[&str], corrections: &[(&str, &str, &str)]) -> Report {
    let findings = read(&texts.iter().map(|text| ("export", text)).collect::<Vec<_>>());
    let mut plan = Plan::of(&findings);
    for (thing, label, value) in corrections {
        plan.correct(entry_index(&plan, thing, label), value).expect("the value fits");
    }
    report_of(&findings, &plan).expect("it can be built")
}

#[test]
fn files_that_describe_no_cluster_give_no_lab() {
    let crash = "TimeCreated,Id,ProviderName,MachineName,Message\n2026-01-05T10:00:00Z,6008,EventLog,PC7,Unexpected\n";
    for plan in [
        Plan::of(&Findings::default()),
        plan(&[crash]),
        plan(&["Name,State,MemoryStartup\nWEB,Running,1GB\n"]),
    ] {
        assert!(plan.begin().finish().is_err_and(|why| why.contains("describe no cluster")));
    }
}

#[test]
fn the_plan_asks_only_about_the_witness() {
    assert!(
        plan(&[NODES]).entries.iter().all(|entry| entry.question.is_some() == (entry.label == "Witness"))
    );
}

#[test]
fn owners_in_a_large_cluster_are_entered_as_text_and_validated() {
    let roles: String = (0..1_600).map(|number| format!("vm{number},H{},Online\n", number % 32)).collect();
    let mut plan = plan(&[&format!("Name,OwnerNode,State\n{roles}")]);
    let owner = entry_index(&plan, "vm0", "Owner");
    assert!(plan.entries[owner].choices.is_empty() && plan.correct(owner, "H32").is_err());
    plan.correct(owner, "h7").unwrap();
    assert!(plan.assumptions().len() < 20);
    let mut recorder = lab_shell::scenario::Recorder::default();
    let lab = plan.begin().finish_watched(|lab, command| recorder.record(lab, command)).unwrap();
    let world = lab.world();
    assert!(world.vms.iter().all(|(id, vm)| vm.group.is_some() && world.running_on(id).len() == 1));
    assert!(world.host_name(world.running_on(lab_units::VmId(0))[0]).is("H7"));
    assert!(recorder.finish(&lab) == lab_shell::scenario::write(&lab));
}

#[test]
fn a_contradiction_is_shown_with_its_line() {
    let plan = plan(&[NODES, GROUPS, "Name,ComputerName,State,MemoryStartup\nWEB,B,Running,1073741824\n"]);
    let owner = &plan.entries[entry_index(&plan, "WEB", "Owner")];
    assert_eq!((owner.value.as_str(), owner.others[0].0.as_str(), owner.others[0].1.line), ("A", "B", 2));
}

#[test]
fn a_plan_correction_is_validated_and_applied_to_the_lab() {
    let mut plan = plan(&[NODES, GROUPS]);
    let memory = entry_index(&plan, "<b>|SQL", "Memory");
    for bad in ["", "-1", "much", "1,024 MB", "40000000 TB", "ü"] {
        assert!(plan.correct(memory, bad).is_err(), "{bad}");
    }
    plan.correct(memory, "2,5 gb").unwrap();
    let lab = plan.begin().finish().unwrap();
    let (id, vm) = lab.world().vms.iter().next().unwrap();
    assert_eq!(vm.memory, Bytes::mib(2_560));
    assert!(lab.world().host_name(lab.world().running_on(id)[0]).is("B"));
}

#[test]
fn the_report_recommends_the_change_that_a_cluster_needs() {
    let (old, share) =
        (("CLUSTER1", "Version", "Windows Server 2012 R2"), ("CLUSTER1", "Witness", "File share"));
    let large = [
        share,
        ("A", "Memory", "64 GB"),
        ("B", "Memory", "64 GB"),
        ("WEB", "Memory", "40 GB"),
        ("<b>|SQL", "Memory", "40 GB"),
    ];
    for (report, advice) in [
        (report(&[NODES, GROUPS, NETWORKS], &[old]), "Add a file share witness"),
        (
            report(&[NODES, GROUPS, "Name,State,Metric,Role\nFront,Up,1,3\n"], &[share]),
            "Add a second cluster network",
        ),
        (report(&[NODES, GROUPS, NETWORKS], &large), "Install 96 GB of memory in every host"),
    ] {
        assert!(rows(&report, Topic::Remedies).iter().any(|row| row[0] == advice), "{}", report.text());
    }
}

#[test]
fn markup_in_names_is_escaped_in_the_report() {
    let report = report(&[NODES, GROUPS, NETWORKS], &[]);
    assert!(
        report.html((2027, 1, 9)).contains("&lt;b&gt;|SQL") && !report.html((2027, 1, 9)).contains("<b>")
    );
    assert!(report.markdown().contains(r"\<b\>\|SQL"));
}

#[test]
fn the_plan_explains_how_it_changed_a_pool_that_cannot_be_built() {
    let disks = "FriendlyName,ResiliencySettingName,PhysicalDiskRedundancy,Size\nClusterPerformanceHistory,Mirror,2,16GB\nGold,Mirror,2,1TB\n";
    for (nodes, words) in [("OAK,Up,1\n", "An array stands in"), ("OAK,Up,1\nELM,Up,1\n", "needs 3 nodes")] {
        let nodes = format!("Name,State,NodeWeight\n{nodes}");
        let mut plan = Plan::of(&read(&[("disks.csv", disks), ("nodes.csv", nodes.as_str())]));
        let drives = plan.entries.iter().position(|it| it.label == "Drives").unwrap();
        for wrong in ["", "many", "0 x 1 TB SSD", "4 x 1 TB tape"] {
            assert!(plan.correct(drives, wrong).unwrap_err().contains("a list such as"));
        }
        plan.correct(drives, "6x2TB ssd").unwrap();
        let mut building = plan.begin();
        building.finish().unwrap();
        assert!(building.refused().concat().contains(words), "{:?}", building.refused());
    }
}

#[test]
fn c3_numbered_drives_stay_together_and_a_second_pool_is_mentioned() {
    let drives = "Number,FriendlyName,MediaType,CanPool,Size\n1001,M,SSD,False,1TB\n1002,M,SSD,False,1TB\n2001,M,SSD,False,4TB\n";
    let plan = plan(&[NODES, drives, "FriendlyName,IsPrimordial\nEast,False\nWest,False\n"]);
    let drives = ["A", "B"].map(|node| plan.entries[entry_index(&plan, node, "Drives")].value.as_str());
    assert_eq!(drives, ["2 x 1024 GB SSD", "1 x 4096 GB SSD"]);
    assert!(plan.left_out.concat().contains("several pools"), "{:?}", plan.left_out);
}

#[test]
fn the_import_knows_the_build_of_every_version_of_the_lab() {
    for version in lab_units::WindowsVersion::ALL {
        let build = lab_cluster::host_rules(version).build;
        let nodes = format!("Name,State,NodeWeight,BuildNumber\nA,Up,1,{build}\n");
        let follows = read(&[("nodes.csv", nodes)]).inventory.follows;
        assert!(follows.contains(&format!("Build {build} is {version}.")), "{follows:?}");
    }
}

#[test]
fn a_role_type_is_inferred_from_its_resource_type() {
    let resources = "Name,State,OwnerGroup,ResourceType\nshop,Online,shop,SQL Server Availability Group\n";
    let findings = read(&[("nodes", NODES), ("resources", resources)]);
    let plan = Plan::of(&findings);
    let text = report_of(&findings, &plan).unwrap().markdown();
    assert!(text.contains("These roles are not VMs") && text.contains("a copy on each node"), "{text}");
}

#[test]
fn a_virtual_disk_without_its_pool_still_supplies_the_volume_size() {
    let volumes = "Name,State,OwnerNode\nCluster Virtual Disk (Gold),Online,A\n";
    let disks = "FriendlyName,ResiliencySettingName,PhysicalDiskRedundancy,Size\nGold,Mirror,1,1TB\n";
    let plan = plan(&[NODES, volumes, disks]);
    assert_eq!(plan.entries[entry_index(&plan, "Cluster Virtual Disk (Gold)", "Size")].value, "1024 GB");
    assert!(plan.left_out.iter().any(|it| it.contains("Add the output of Get-StoragePool")));
}

#[test]
fn a_virtual_disk_without_a_volume_is_not_dropped_silently() {
    let disks = "FriendlyName,ResiliencySettingName,HealthStatus,Size\nGold,Mirror,Unhealthy,1TB\n";
    assert!(plan(&[NODES, disks]).left_out.iter().any(|it| it.contains("The lab uses a healthy array")));
}

#[test]
fn a_node_that_was_drained_and_shut_down_is_still_paused() {
    let nodes = "Name,Id,State,StatusInformation\nA,1,Up,Normal\nB,2,Down,DrainCompleted\nC,3,Up,Normal\n";
    let built = plan(&[nodes]).begin().finish().expect("it can be built");
    let paused = built.world().database().expect("it runs").paused_nodes();
    assert_eq!(Vec::from_iter(paused.iter().map(|node| node.0)), [2]);
}

#[test]
fn the_plan_warns_that_a_failed_role_may_start_only_in_the_lab() {
    let plan = plan(&[NODES, &GROUPS.replace("A,Online", "A,Failed")]);
    assert!(plan.left_out.concat().contains("start here and not in reality: WEB."), "{:?}", plan.left_out);
}

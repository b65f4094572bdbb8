//! The report on imported files: its simulated findings agree with what the files show to be wrong.

use lab_planner::{Planning, Report, Tone, Topic};
use lab_rehearsal::plan::Plan;

use crate::support::{read, report_of, report_with_source, rows, sentences};

const SOUND: &str = r#"{
"Cluster": {"Name": "FARM", "S2DEnabled": 0, "SameSubnetThreshold": 20},
"Quorum": {"QuorumResource": "W", "ResourceType": "Cloud Witness", "State": "Online"},
"Nodes": [{"Name": "OAK", "State": "Up", "NodeWeight": 1, "BuildNumber": 17763},
          {"Name": "ELM", "DynamicWeight": 1, "State": "Up", "NodeWeight": 1}],
"Hosts": [{"Name": "OAK", "MemoryCapacity": "64GB"}, {"Name": "ELM", "MemoryCapacity": "32GB"}],
"Networks": [{"Name": "Front", "State": "Up", "Role": 3}, {"Name": "Back", "Role": 1, "State": "Up"}],
"Volumes": [{"Name": "Gold", "FriendlyVolumeName": "C:\\ClusterStorage\\Gold"}],
"Groups": [{"Name": "shop", "GroupType": 111, "OwnerNode": "OAK", "State": "Online"}],
"Resources": [{"Name": "R", "OwnerGroup": "shop", "PossibleOwners": "OAK ELM"}],
"VMs": [{"Name": "shop", "MemoryStartup": "8GB", "Path": "C:\\ClusterStorage\\Gold\\shop", "DiskPaths": []}]
}"#;

fn report_on(texts: &[&str]) -> Result<Report, String> {
    let findings = read(&texts.iter().map(|text| ("farm", text)).collect::<Vec<_>>());
    report_of(&findings, &Plan::of(&findings))
}

fn report_with(changes: &[(&str, &str)]) -> Report {
    report_on(&[&changes.iter().fold(SOUND.to_owned(), |text, (old, new)| text.replacen(old, new, 1))])
        .expect("it describes a cluster")
}

/// The worst case among the weak points that include the loss of this part alone.
fn loss_of<'a>(report: &'a Report, part: &str) -> Option<&'a str> {
    let has_part = |row: &&[String]| row[1].split("; ").any(|loss| loss == part || loss == "any host");
    rows(report, Topic::WeakPoints).into_iter().find(has_part).map(|row| row[2].as_str())
}

#[track_caller]
fn assert_caveat(report: &Report, words: &str) {
    assert!(sentences(report, Topic::Caveats).contains(words), "{}", report.text());
}

#[track_caller]
fn assert_remedy(report: &Report, title: &str) {
    assert!(rows(report, Topic::Remedies).iter().any(|row| row[0] == title), "{}", report.text());
}

#[test]
fn a_healthy_cluster_has_no_problems_and_survives_a_host_failure() {
    let sound = report_with(&[]);
    assert!(rows(&sound, Topic::WrongNow).is_empty() && sound.figures.survives_host_loss != Some(false));
    assert_eq!(
        (loss_of(&sound, "OAK"), loss_of(&sound, "the shared storage")),
        (None, Some("1 VM stays off: shop."))
    );
    assert_caveat(&sound, "The paths to the shared storage were assumed");
}

#[test]
fn a_witness_that_is_not_online_has_no_vote() {
    for kind in ["Cloud Witness", "File Share Witness", "Physical Disk"] {
        for state in ["Failed", "Offline"] {
            let vote = (r#""DynamicWeight": 1"#, r#""DynamicWeight": 0"#);
            let report = report_with(&[("Cloud Witness", kind), ("Online", state), vote]);
            assert_eq!(rows(&report, Topic::WrongNow)[0][2], "farm, line 3");
            assert_eq!(loss_of(&report, "OAK"), Some("The cluster stops. 1 VM stays off: shop."));
            assert_eq!(loss_of(&report, "ELM"), None);
            assert_remedy(&report, "Bring the witness back online");
        }
    }
}

#[test]
fn a_vm_that_cannot_fail_over_stays_down() {
    for change in [
        (r"C:\\ClusterStorage\\Gold\\shop", r"E:\\shop"),
        ("[]", r#"["E:\\log.vhdx"]"#),
        ("OAK ELM", "OAK"),
        ("8GB", "40GB"),
        (r#"1, "State": "Up""#, r#"1, "State": "Paused""#),
    ] {
        let report = report_with(&[change]);
        assert_eq!(rows(&report, Topic::WrongNow).len(), 1, "{change:?}");
        assert_eq!(loss_of(&report, "OAK"), Some("1 VM stays off: shop."), "{change:?}");
    }
}

#[test]
fn a_network_that_is_down_is_down_in_the_lab() {
    let report = report_with(&[(r#""Up"}"#, r#""Down"}"#)]);
    assert!(report.text().contains("Repair each network") && loss_of(&report, "network Back").is_none());
}

#[test]
fn the_report_tests_no_array_failure_for_storage_spaces_direct() {
    let report = report_with(&[(r#""S2DEnabled": 0"#, r#""S2DEnabled": 1"#)]);
    assert!(!report.text().contains("Fibre Channel") && loss_of(&report, "the shared storage").is_none());
    assert!(report.text().contains("OAK and one SSD of ELM"), "{}", report.text());
}

#[test]
fn the_report_lists_problems_even_if_the_cluster_is_down() {
    let report = report_on(&["Name,State,NodeWeight\nOAK,Down,1\nELM,Down,1\n"]).unwrap();
    assert_eq!(rows(&report, Topic::WrongNow).len(), 2);
    assert_eq!(report.answers[0].value, "The cluster does not run");
    assert!(report_on(&["Name,State,Metric\nFront,Up,1\n"]).unwrap_err().contains("name no node"));
}

const VMWARE: [&str; 2] = [
    "Host,# Cores,# Memory\n192.0.2.1,8,65536\n192.0.2.2,8,16384\n",
    "VM,Powerstate,Memory,Host\nshop,poweredOn,32768,192.0.2.1\n",
];

#[test]
fn hosts_of_vmware_keep_their_addresses_and_their_cluster_is_assumed() {
    let report = report_on(&VMWARE).unwrap();
    assert_eq!(report.title, "Plan for an assumed cluster");
    assert_eq!(report.figures.survives_host_loss, Some(false));
    assert!(loss_of(&report, "192.0.2.1").unwrap().contains("shop"));
}

#[test]
fn the_vms_of_an_import_can_be_tried_on_other_hosts() {
    let findings = read(&VMWARE.map(|text| ("export", text)));
    let plan = Plan::of(&findings);
    let (_, source) = report_with_source(&plan.begin().finish().unwrap(), &findings, &plan).unwrap();
    let on = |hosts: &str| Planning::new(&source, &hosts.parse().unwrap()).finish().unwrap();
    let larger = on("hosts=3&memory=48GB&storage=iscsi&witness=disk");
    assert_eq!((larger.subtitle.as_str(), larger.answers[1].value.as_str()), ("3 hosts, 1 VM", "Yes"));
    assert_eq!(larger.figures.sizes[0].hosts, Some(2));
    assert!(larger.lab.unwrap().open().finish().unwrap().is_imported());
    assert_eq!(on("memory=32GB").figures.fits, Some(false));
}

#[test]
fn an_assumed_network_produces_no_findings_or_advice() {
    let report = report_on(&["Name,State,NodeWeight\nOAK,Up,1\nELM,Up,1\n"]).unwrap();
    assert_remedy(&report, "Add a file share witness");
    assert_caveat(&report, "the loss of one was not tried");
    assert_caveat(&report, "no role or VM");
    let findings = [rows(&report, Topic::WeakPoints), rows(&report, Topic::Remedies)].concat().concat();
    assert!(!findings.concat().contains("network"), "{findings:?}");
}

#[test]
fn one_host_outside_a_cluster_gets_no_report() {
    let vms = "Name,ComputerName,State,MemoryStartup,IsClustered\nshop,PC7,Running,1GB,False\n";
    assert!(report_on(&[vms]).unwrap_err().contains("describe no cluster"));
}

#[test]
fn node_names_are_taken_from_volume_states_if_no_other_file_has_them() {
    let states = "Name,Node,StateInfo\nV,LEFT,Direct\nV,RIGHT,BlockRedirected\nW,,Direct\n";
    let plan = format!("{:?}", Plan::of(&read(&[("states", states)])));
    assert!(plan.contains("\"LEFT\"") && plan.contains("\"RIGHT\"") && !plan.contains("ASSUMED-"), "{plan}");
}

#[test]
fn nodes_inferred_from_drive_ids_are_all_listed_as_assumed() {
    let drives = "DeviceId,CanPool,MediaType\n1001,False,SSD\n2001,False,SSD\n3001,False,SSD\n";
    let findings = read(&[("drives", drives)]);
    let report = report_of(&findings, &Plan::of(&findings)).unwrap();
    assert_caveat(&report, "adds ASSUMED-1, ASSUMED-2 and ASSUMED-3.");
}

#[test]
fn a_mistyped_owner_is_refused_instead_of_allowing_every_node() {
    let mut plan = Plan::of(&read(&[("farm", SOUND.replace("OAK ELM", "OAK"))]));
    let entry = plan.entries.iter().position(|it| it.label == "Possible owners").unwrap();
    assert_eq!(
        plan.correct(entry, "oak, ASH").unwrap_err(),
        "There is no node ASH; the nodes are OAK and ELM."
    );
    assert_eq!(plan.correct(entry, "oak, elm"), Ok(()));
}

#[test]
fn settings_that_are_not_imported_are_listed_as_caveats() {
    let report = report_with(&[
        (r#""S2DEnabled""#, r#""AffinityRuleMembers": 2, "S2DEnabled""#),
        (r#""DiskPaths""#, r#""DynamicMemoryEnabled": true, "DiskPaths""#),
    ]);
    for words in ["affinity rules differ", "dynamic memory"] {
        assert_caveat(&report, words);
    }
    assert!(report.markdown().contains("Get-VMDvdDrive, if they have a drive: shop."));
}

#[test]
fn the_proposal_of_more_memory_allows_for_the_reserve() {
    let report = report_with(&[
        ("MemoryStartup", "MemoryAssigned"),
        (r#""Networks""#, r#""Free": [{"CSName": "ELM", "FreePhysicalMemory": 4194304}], "Networks""#),
    ]);
    assert_remedy(&report, "Install 64 GB of memory in every host");
}

#[test]
fn the_proposal_of_more_memory_counts_the_largest_vm_once() {
    let hosts = ["H1", "H2", "H3"].map(|name| format!("{name},48,{}\n", 256_u64 << 30)).concat();
    let vms = [("ERP", "H1", 200_u64), ("A", "H2", 100), ("B", "H3", 100)]
        .map(|(name, host, gib)| format!("{name},{host},Running,{},True\n", gib << 30))
        .concat();
    let report = report_on(&[
        "Name,State,NodeWeight\nH1,Up,1\nH2,Up,1\nH3,Up,1\n",
        &format!("Name,LogicalProcessorCount,MemoryCapacity\n{hosts}"),
        &format!("Name,ComputerName,State,MemoryAssigned,IsClustered\n{vms}"),
    ]);
    // One host must hold 200 GB and 100 GB, besides a reserve of 8 GB.
    assert_remedy(&report.unwrap(), "Install 320 GB of memory in every host");
}

#[test]
fn missing_affinity_rule_data_is_listed_as_a_caveat() {
    let report = report_on(&["Name,OwnerNode,State\nshop,OAK,Online\nmail,ELM,Online\n"]).unwrap();
    assert_caveat(&report, "No affinity rules were read");
}

#[test]
fn a_service_does_not_wait_for_an_isolated_node_as_a_vm_does() {
    let without_vms = SOUND.split(",\n\"VMs\"").next().unwrap().replace("111", "\"GenericService\"") + "}";
    let report = report_on(&[&without_vms]).unwrap();
    assert_eq!(report.figures.longest_failover.unwrap().as_millis() / 100, 562);
    assert_caveat(&report, "These roles are not VMs");
}

#[test]
fn the_report_lists_the_roles_that_were_not_evaluated() {
    let report = report_with(&[(r#""OAK", "State": "Online""#, r#""OAK", "State": "Failed""#)]);
    assert!(sentences(&report, Topic::Limits).contains("were not judged: shop."));
}

const MORE_VOLUMES: (&str, &str) = (
    r#""Volumes": ["#,
    r#""Volumes": [{"Name": "Tin", "FriendlyVolumeName": "C:\\ClusterStorage\\Tin"},
    {"Name": "Zinc", "FriendlyVolumeName": "C:\\ClusterStorage\\Zinc"}, "#,
);

#[test]
fn a_data_disk_that_cannot_be_built_is_listed_as_a_caveat() {
    let disks = r#"["C:\\ClusterStorage\\Tin\\a.vhds", "\\\\FS\\VMs\\b.vhdx", "C:\\ClusterStorage\\Zinc\\c.vhds",
        "c:\\clusterstorage\\zinc\\d.vhdx", "C:\\ClusterStorage\\Lead\\e.vhdx"]"#;
    let report = report_with(&[MORE_VOLUMES, ("[]", disks)]);
    assert_caveat(&report, r"shop (C:\ClusterStorage\Tin, \\FS\VMs and C:\ClusterStorage\Lead).");
}

#[test]
fn past_the_limit_only_the_first_data_disk_of_a_volume_is_planned() {
    let vms = String::from_iter((1..=259).map(|number| {
        let volume = if number < 258 { "Tin" } else { "Zinc" };
        format!(
            r#"{{"Name": "v{number:03}", "MemoryStartup": "1GB", "Path": "C:\\ClusterStorage\\Gold",
            "DiskPaths": ["C:\\ClusterStorage\\{volume}\\{number}.vhdx"]}}, "#
        )
    }));
    let text =
        SOUND.replace(MORE_VOLUMES.0, MORE_VOLUMES.1).replace(r#""VMs": ["#, &format!(r#""VMs": [{vms}"#));
    let mut plan = Plan::of(&read(&[("farm", &text)]));
    let notes = plan.left_out.concat();
    assert!(notes.contains(r": v257 (C:\ClusterStorage\Tin) and v259 (C:\ClusterStorage\Zinc)."), "{notes}");
    let entry = plan.entries.iter().rposition(|it| it.label == "Other volumes").unwrap();
    assert_eq!([&plan.entries[entry].thing, &plan.entries[entry].value], ["v258", "Zinc"]);
    assert!(plan.correct(entry, "tin, Lead").unwrap_err().starts_with("There is no volume Lead;"));
}

#[test]
fn the_report_simulates_a_long_resiliency_period_to_its_end() {
    let report = report_with(&[(r#""S2DEnabled": 0"#, r#""S2DEnabled": 0, "ResiliencyDefaultPeriod": 600"#)]);
    assert_eq!(report.answers[1].tone, Tone::Good);
    assert!(report.figures.longest_failover.unwrap().as_millis() > 600_000);
}

#[test]
fn a_vm_above_the_memory_limit_is_still_too_large_to_fail_over() {
    let report = report_with(&[("64GB", "2TB"), ("32GB", "1TB"), ("8GB", "1536GB")]);
    assert_eq!(loss_of(&report, "OAK"), Some("1 VM stays off: shop."));
}

#[test]
fn a_vm_outside_the_cluster_is_left_out() {
    let other =
        r#""VMs": [{"Name": "far", "ComputerName": "ASH", "IsClustered": false, "State": "Running"}, "#;
    let report = report_with(&[(r#""VMs": ["#, other)]);
    assert!(report.markdown().contains(r"outside the cluster are not counted. Left out: 1 VM (far)."));
    assert!(!rows(&report, Topic::WeakPoints).concat().concat().contains("far"));
}

#[test]
fn resuming_a_node_is_proposed_only_if_one_is_paused() {
    let proposes = |report: Report| report.markdown().contains("Start and resume each host");
    assert!(proposes(report_with(&[(
        r#"1, "State": "Up", "NodeWeight""#,
        r#"1, "State": "Paused", "NodeWeight""#
    )])));
    assert!(!proposes(report_with(&[])));
}

//! The report on imported files: its simulated findings agree with what the files show to be wrong.

use lab_rehearsal::plan::Plan;
use lab_rehearsal::report::{Report, Reporting};

use crate::support::{read, run_to_end};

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
    let plan = Plan::of(&findings);
    let mut building = plan.begin();
    let mut reporting = Reporting::of_import(&building.finish()?, &findings, &plan, &[])?;
    assert_eq!(building.refused(), [""; 0]);
    Ok(run_to_end(|| reporting.advance()))
}

fn report_with(changes: &[(&str, &str)]) -> Report {
    report_on(&[&changes.iter().fold(SOUND.to_owned(), |text, (old, new)| text.replacen(old, new, 1))])
        .expect("it describes a cluster")
}

/// The cells of the table of single failures.
fn loss_of<'a>(report: &'a Report, part: &str) -> &'a [String] {
    let row = report.sections[2].rows.iter().find(|row| row[0].contains(part));
    row.unwrap_or_else(|| panic!("{}", report.markdown()))
}

#[track_caller]
fn assert_summary(report: &Report, words: &str) {
    assert!(report.sections[1].sentences.concat().contains(words), "{}", report.markdown());
}

#[test]
fn a_finding_names_the_assumptions_that_it_rests_on() {
    let sound = report_with(&[]);
    assert!(sound.sections[0].rows.is_empty());
    assert_eq!([1, 2, 4].map(|cell| &loss_of(&sound, "OAK")[cell]), ["–", "shop", "–"]);
    assert_eq!(loss_of(&sound, "storage")[4], "the number of arrays");
    assert_eq!(loss_of(&report_with(&[(r#""32GB""#, "null")]), "OAK")[4], "memory");
}

#[test]
fn a_witness_that_is_not_online_has_no_vote() {
    for kind in ["Cloud Witness", "File Share Witness", "Physical Disk"] {
        for state in ["Failed", "Offline"] {
            let vote = (r#""DynamicWeight": 1"#, r#""DynamicWeight": 0"#);
            let report = report_with(&[("Cloud Witness", kind), ("Online", state), vote]);
            assert_eq!(report.sections[0].rows[0][2], "farm, line 3");
            assert_eq!(loss_of(&report, "OAK")[1], "the cluster and shop");
            assert!(report.sections[2].rows.iter().all(|row| !row[0].contains("ELM")));
            assert_summary(&report, "Bring the witness back online");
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
        assert_eq!((report.sections[0].rows.len(), &*loss_of(&report, "OAK")[1]), (1, "shop"), "{change:?}");
    }
}

#[test]
fn a_network_that_is_down_is_down_in_the_lab() {
    let report = report_with(&[(r#""Up"}"#, r#""Down"}"#)]);
    assert!(
        report.markdown().contains("Repair each network") && !report.markdown().contains("+ network Back")
    );
}

#[test]
fn storage_spaces_direct_has_no_array_to_lose() {
    let report = report_with(&[(r#""S2DEnabled": 0"#, r#""S2DEnabled": 1"#)]);
    assert_summary(&report, "the pool and the volumes' resiliency");
    assert!(!report.markdown().contains("Fibre Channel"));
    assert!(report.markdown().contains("OAK + one SSD of ELM"), "{}", report.markdown());
    assert!(report.sections[2].rows.iter().all(|row| !row[0].contains("storage")));
}

#[test]
fn a_cluster_that_does_not_run_still_gets_its_problems() {
    let report = report_on(&["Name,State,NodeWeight\nOAK,Down,1\nELM,Down,1\n"]).unwrap();
    assert_eq!(report.sections[0].rows.len(), 2);
    assert_summary(&report, "does not run");
    assert!(report_on(&["Name,State,Metric\nFront,Up,1\n"]).unwrap_err().contains("name no node"));
}

#[test]
fn hosts_of_vmware_keep_their_addresses_and_their_cluster_is_assumed() {
    let hosts = "Host,# Cores,# Memory\n192.0.2.1,8,65536\n192.0.2.2,8,16384\n";
    let report = report_on(&[hosts, "VM,Powerstate,Memory,Host\nshop,poweredOn,32768,192.0.2.1\n"]).unwrap();
    assert_eq!(report.title, "Weak points of an assumed cluster");
    assert!(report.sections[0].rows[0][0].contains("too little memory"));
    assert!(loss_of(&report, "192.0.2.1")[1].contains("shop"));
}

#[test]
fn a_network_that_the_lab_made_up_gives_neither_findings_nor_advice() {
    let report = report_on(&["Name,State,NodeWeight\nOAK,Up,1\nELM,Up,1\n"]).unwrap();
    assert_summary(&report, "Add a file share witness");
    assert_summary(&report, "the loss of one was not tried");
    assert_summary(&report, "no role or VM");
    assert!(report.sections[2..5].iter().flat_map(|it| &it.rows).all(|row| !row[0].contains("network")));
}

#[test]
fn one_host_outside_a_cluster_gets_no_report() {
    let vms = "Name,ComputerName,State,MemoryStartup,IsClustered\nshop,PC7,Running,1GB,False\n";
    assert!(report_on(&[vms]).unwrap_err().contains("describe no cluster"));
}

#[test]
fn the_summary_says_that_the_storage_network_was_not_judged() {
    assert_summary(&report_with(&[]), "The storage network was assumed and not judged");
}

#[test]
fn nodes_that_only_the_state_of_a_volume_names_keep_their_names() {
    let states = "Name,Node,StateInfo\nV,LEFT,Direct\nV,RIGHT,BlockRedirected\nW,,Direct\n";
    let plan = format!("{:?}", Plan::of(&read(&[("states", states)])));
    assert!(plan.contains("\"LEFT\"") && plan.contains("\"RIGHT\"") && !plan.contains("ASSUMED-"), "{plan}");
}

#[test]
fn nodes_that_only_their_drives_show_are_all_named_as_assumed() {
    let drives = "DeviceId,CanPool,MediaType\n1001,False,SSD\n2001,False,SSD\n3001,False,SSD\n";
    let findings = read(&[("drives", drives)]);
    let lab =
        lab_session::Session::new(lab_session::Start { preset: lab_world::preset::Preset::Empty, seed: 1 });
    let mut reporting = Reporting::of_import(&lab, &findings, &Plan::of(&findings), &[]).unwrap();
    let summary = &run_to_end(|| reporting.advance()).sections[1].sentences[0];
    assert!(summary.ends_with("adds ASSUMED-1, ASSUMED-2 and ASSUMED-3."), "{summary}");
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
fn what_the_lab_does_not_carry_over_stands_beside_the_verdict() {
    let report = report_with(&[
        (r#""S2DEnabled""#, r#""AffinityRuleMembers": 2, "S2DEnabled""#),
        (r#""DiskPaths""#, r#""DynamicMemoryEnabled": true, "DiskPaths""#),
    ]);
    for words in ["affinity rules differ", "dynamic memory"] {
        assert_summary(&report, words);
    }
    assert_eq!(loss_of(&report, "OAK")[4], "memory, affinity rules");
    assert!(report.markdown().contains("Get-VMDvdDrive, if they have a drive: shop."));
}

#[test]
fn the_proposal_of_more_memory_allows_for_the_reserve() {
    let report = report_with(&[
        ("MemoryStartup", "MemoryAssigned"),
        (r#""Networks""#, r#""Free": [{"CSName": "ELM", "FreePhysicalMemory": 4194304}], "Networks""#),
    ]);
    assert!(report.markdown().contains("up to 48 GB"), "{}", report.markdown());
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
    assert_summary(&report.unwrap(), "Bring every host up to 304 GB");
}

#[test]
fn files_that_are_silent_on_affinity_rules_do_not_pass_for_having_none() {
    let report = report_on(&["Name,OwnerNode,State\nshop,OAK,Online\nmail,ELM,Online\n"]).unwrap();
    assert_summary(&report, "No affinity rules were read");
}

#[test]
fn a_service_does_not_wait_for_an_isolated_node_as_a_vm_does() {
    let without_vms = SOUND.split(",\n\"VMs\"").next().unwrap().replace("111", "\"GenericService\"") + "}";
    let report = report_on(&[&without_vms]).unwrap();
    assert_eq!(loss_of(&report, "OAK")[3], "56.2 s");
    assert!(loss_of(&report, "OAK")[4].contains("roles that are not VMs"));
}

#[test]
fn the_summary_refers_to_what_is_wrong_now() {
    let report = report_with(&[(r#""State": "Up""#, r#""State": "Paused""#)]);
    assert_summary(&report, "Begin with the advice under “What is wrong now”.");
    assert!(!report.markdown().contains("no change to suggest"));
    assert!(!report_with(&[]).markdown().contains("Begin with"));
}

#[test]
fn the_summary_names_the_roles_that_were_not_judged() {
    let report = report_with(&[(r#""OAK", "State": "Online""#, r#""OAK", "State": "Failed""#)]);
    assert_summary(&report, "shop is already down or unreachable, so it was not judged.");
}

const MORE_VOLUMES: (&str, &str) = (
    r#""Volumes": ["#,
    r#""Volumes": [{"Name": "Tin", "FriendlyVolumeName": "C:\\ClusterStorage\\Tin"},
    {"Name": "Zinc", "FriendlyVolumeName": "C:\\ClusterStorage\\Zinc"}, "#,
);

#[test]
fn a_data_disk_that_cannot_be_built_is_named_and_so_is_its_unused_volume() {
    let disks = r#"["C:\\ClusterStorage\\Tin\\a.vhds", "\\\\FS\\VMs\\b.vhdx", "C:\\ClusterStorage\\Zinc\\c.vhds",
        "c:\\clusterstorage\\zinc\\d.vhdx", "C:\\ClusterStorage\\Lead\\e.vhdx"]"#;
    let report = report_with(&[MORE_VOLUMES, ("[]", disks)]);
    assert_summary(&report, r"shop (C:\ClusterStorage\Tin, \\FS\VMs and C:\ClusterStorage\Lead).");
    assert_summary(&report, "their loss is not counted: Tin.");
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
fn a_longer_wait_for_an_isolated_node_is_watched_to_its_end() {
    let report = report_with(&[(r#""S2DEnabled": 0"#, r#""S2DEnabled": 0, "ResiliencyDefaultPeriod": 600"#)]);
    assert_eq!(loss_of(&report, "OAK")[1..3], ["–", "shop"]);
    assert!(report.markdown().contains("watched for 16 minutes"));
}

#[test]
fn a_vm_above_the_limit_stays_large() {
    let report = report_with(&[("64GB", "2TB"), ("32GB", "1TB"), ("8GB", "1536GB")]);
    assert_eq!(loss_of(&report, "OAK")[1], "shop");
}

#[test]
fn a_vm_outside_the_cluster_is_left_out() {
    let other =
        r#""VMs": [{"Name": "far", "ComputerName": "ASH", "IsClustered": false, "State": "Running"}, "#;
    let report = report_with(&[(r#""VMs": ["#, other)]);
    assert!(report.markdown().contains("outside the cluster: far."));
    assert!(!report.sections[2].rows.concat().concat().contains("far"));
}

#[test]
fn resuming_a_node_is_proposed_only_if_one_is_paused() {
    let proposes = |report: Report| report.markdown().contains("Bring back each node");
    assert!(proposes(report_with(&[(
        r#"1, "State": "Up", "NodeWeight""#,
        r#"1, "State": "Paused", "NodeWeight""#
    )])));
    assert!(!proposes(report_with(&[])));
}

//! What stops a drain in a lab stops it in the lab's imported copy, and nothing else does.

use lab_rehearsal::plan::Plan;
use lab_session::Session;
use lab_shell::Shell;

use crate::round_trip::{collected, imported};
use crate::settings::said;
use crate::support::{lab_after, read};

const NODES: &str = "Name,State\nA,Up\nB,Up\n";
const VMS: &str = "Name,ComputerName,State,IsClustered,MemoryAssigned,ProcessorCount\n";

/// The VM shop runs on A. `host` describes B, and `before` runs while the VM is off.
fn lab_with(host: &str, before: &str) -> Session {
    let off = format!("{VMS}shop,A,Off,True,8GB,1\n");
    let script = lab_shell::scenario::write(&built(&plan_of(&[NODES, &off])));
    let usual = "-Processor 'Xeon Gold 6226' -Stepping 7 -Cores 32";
    let (start, end) = script.rsplit_once(usual).expect(&script);
    let mut lab = lab_after(&[start, if host.is_empty() { usual } else { host }, end].concat());
    said(&mut lab, &format!("Enter-PSSession A; {before}; Start-ClusterGroup shop; Wait-Lab 2m"));
    lab
}

fn plan_of(texts: &[&str]) -> Plan {
    Plan::of(&read(&Vec::from_iter(texts.iter().map(|it| ("farm", it)))))
}

fn built(plan: &Plan) -> Session {
    let mut building = plan.begin();
    let lab = building.finish().expect("it can be built");
    assert_eq!(building.refused(), [""; 0]);
    lab
}

fn correct(plan: &mut Plan, label: &str, value: &str) {
    plan.correct(plan.entries.iter().position(|it| it.label == label).expect(label), value).expect(value);
}

/// What the console says, and at its end where the VM is. Only the error of a single move gives the reason.
fn drain(lab: &Session) -> String {
    let script = "Suspend-ClusterNode A -Drain -Wait
        Get-ClusterGroup shop | ? OwnerNode -eq A | Move-ClusterVirtualMachineRole -Node B
        Get-ClusterGroup shop | % { \"$($_.State) on $($_.OwnerNode)\" }";
    Shell::new().run(script, &mut lab.clone()).lines().join("\n")
}

fn wrong_now(lab: &mut Session) -> String {
    collected(lab).wrong_now().into_iter().map(|it| it.sentence).collect()
}

#[test]
fn the_same_drain_fails_for_the_same_reason_in_the_copy_and_its_script() {
    for (host, before, problem) in [
        ("", r"Set-VMDvdDrive shop -Path C:\a.iso", r"shop has C:\a.iso in its DVD drive"),
        (
            "-Processor 'EPYC 7302'",
            "Set-VMProcessor shop -CompatibilityForMigrationEnabled $true",
            "The vendors differ",
        ),
        (
            "-Processor 'Xeon Gold 6226' -Cores 8",
            "Set-VMProcessor shop -Count 12",
            "fewer logical processors: B.",
        ),
        ("", "Set-LabHost B -MemoryReserve 57GB", "too little memory for the loss of A"),
    ] {
        let mut lab = lab_with(host, before);
        let (expected, copy) = (drain(&lab), imported(&mut lab));
        assert!(expected.ends_with("Online on A"), "{expected}");
        assert_eq!(drain(&copy), expected);
        assert_eq!(drain(&lab_after(&lab_shell::scenario::write(&copy))), expected);
        assert!(wrong_now(&mut lab).contains(problem), "{problem}");
    }
}

#[test]
fn a_shared_iso_and_a_small_reserve_do_not_block_a_drain() {
    let mut lab = lab_with(
        "",
        r"Set-VMDvdDrive shop -Path C:\ClusterStorage\Volume1\a.iso; Set-LabHost B -MemoryReserve 56GB",
    );
    assert!(drain(&imported(&mut lab)).ends_with("Online on B"));
    assert!(!Plan::of(&collected(&mut lab)).left_out.concat().contains("DVD"));
}

#[test]
fn processor_models_of_one_vendor_block_a_drain_only_if_marked_incompatible() {
    for (is_compatible, end) in [(false, "Online on A"), (true, "Online on B")] {
        let setting = format!("Set-VMProcessor shop -CompatibilityForMigrationEnabled ${is_compatible}");
        // This name does not show its generation.
        let mut lab = lab_with("-Processor 'Xeon W-2295'", &setting);
        assert_eq!(wrong_now(&mut lab).contains("may fail for shop"), !is_compatible);
        let mut plan = Plan::of(&collected(&mut lab));
        assert!(drain(&built(&plan)).ends_with("Online on B"));
        correct(&mut plan, "Moves between models", "Need compatibility");
        assert_eq!(drain(&built(&plan)), drain(&lab));
        assert!(drain(&lab).ends_with(end));
    }
}

#[test]
fn assumed_processor_values_never_block_a_drain() {
    let vms = format!("{VMS}shop,A,Running,True,8GB,96\n");
    for hosts in ["", "Name,MemoryCapacity,CPUs\nA,64GB,2\nB,64GB,2\n", "SystemName,Name\nB,AMD EPYC 7302\n"]
    {
        let mut lab = built(&plan_of(&[NODES, &vms, hosts]));
        assert_eq!(said(&mut lab, "(Get-VM shop -ComputerName A).ProcessorCount"), ["96"]);
        assert!(drain(&lab).ends_with("Online on B"), "{hosts}");
    }
}

#[test]
fn the_host_memory_reserve_leaves_enough_for_a_running_vm() {
    let vms = format!("{VMS}shop,A,Running,True,63GB,1\n");
    let mut plan = plan_of(&[NODES, &vms, "Name,MemoryCapacity\nA,64GB\nB,64GB\n"]);
    assert_eq!(plan.assumptions().iter().filter(|it| it.label == "Memory reserve").count(), 1);
    let mut lab = built(&plan);
    assert_eq!(Vec::from_iter(lab.world().hosts.values().map(|it| it.memory_reserve().0 >> 30)), [1, 2]);
    said(&mut lab, "Stop-ClusterGroup shop; Start-ClusterGroup shop");
    assert!(drain(&lab).ends_with("Online on A"));
    correct(&mut plan, "Memory reserve", "8 GB");
    let mut building = plan.begin();
    building.finish().unwrap();
    assert_eq!(building.refused(), ["The memory reserve is only what the running VMs leave on A."]);
}

#[test]
fn the_reserve_is_derived_only_from_complete_and_consistent_figures() {
    let [host, free] = ["Name,MemoryCapacity\nA,64GB\n", "CSName,FreePhysicalMemory\nA,52428800\n"];
    for (vm, reserve) in [
        ("A,Running,True,8GB", "6 GB"),
        ("A,Running,True,", "2 GB"),
        (",Running,True,8GB", "2 GB"),
        ("A,Running,True,20GB", "2 GB"),
    ] {
        let plan = plan_of(&[NODES, host, free, &format!("{VMS}shop,{vm},1\n")]);
        assert_eq!(
            plan.entries.iter().find(|it| it.label == "Memory reserve").unwrap().value,
            reserve,
            "{vm}"
        );
    }
}

#[test]
fn drain_blockers_are_found_in_every_cmdlet_output_format() {
    let mut lab = lab_with(
        "-Processor 'AMD EPYC 7302' -Cores 8",
        r"Set-VMDvdDrive shop -Path C:\a.iso; Set-VMProcessor shop -Count 12",
    );
    let commands = [
        "Get-VMDvdDrive shop -ComputerName A",
        "Get-VMProcessor shop -ComputerName A",
        "Get-CimInstance Win32_Processor -ComputerName A",
        "Get-CimInstance Win32_Processor -ComputerName B",
    ];
    for form in ["Out-String -Width 200", "Format-List *", "ConvertTo-Csv", "ConvertTo-Json"] {
        let output = |command| {
            let prompt =
                if form.starts_with("Out") { format!("PS C:\\> {command}\n") } else { String::new() };
            prompt + &said(&mut lab, &format!("{command} | {form} 3>$null")).join("\n")
        };
        let texts = commands
            .map(output)
            .into_iter()
            .chain([NODES, "Name,LogicalProcessorCount\nB,8\n"].map(String::from));
        let files = Vec::from_iter(texts.map(|it| ("farm", it)));
        let found = read(&files).wrong_now();
        assert_eq!(found.len(), 3, "{files:#?} {found:#?}");
        assert!(
            found.iter().zip(["DVD", "vendors", "12 virtual"]).all(|(it, word)| it.sentence.contains(word))
        );
    }
}

#[test]
fn a_cluster_without_vms_drains_between_any_processors() {
    let role = "Name,OwnerNode,State,GroupType\nshop,A,Online,FileServer\n";
    let plan = plan_of(&[NODES, role, "SystemName,Name\nA,Xeon Gold 6226\nB,AMD EPYC 7302\n"]);
    assert!(drain(&built(&plan)).ends_with("Online on B"));
}

const HOSTS: &str = "Name,MemoryCapacity\nA,64GB\nB,16GB\n";
const DYNAMIC: &str =
    "Name,ComputerName,State,IsClustered,DynamicMemoryEnabled,MemoryStartup,MemoryAssigned\n";

#[test]
fn a_vm_with_dynamic_memory_keeps_its_startup_size_and_its_present_one() {
    let vms = format!(
        "{DYNAMIC}shop,A,Running,True,True,2GB,20GB\nx,B,Running,True,True,8GB,3GB\ny,B,Running,True,True,8GB,3GB\n"
    );
    let mut lab = built(&plan_of(&[NODES, HOSTS, &vms]));
    assert!(drain(&lab).ends_with("Online on A"));
    for lab in [&mut imported(&mut lab), &mut lab] {
        let sizes =
            lab.world().vms.values().map(|it| (it.name.to_string(), it.memory.0 >> 30, it.assigned.0 >> 30));
        let expected = [("shop", 2, 20), ("x", 8, 3), ("y", 8, 3)].map(|it| (it.0.to_owned(), it.1, it.2));
        assert_eq!(Vec::from_iter(sizes), expected);
    }
}

/// The inventory of shop on A, with more of its properties and further resources.
fn shop_with(properties: &str, resources: &str) -> String {
    format!(
        r#"{{"Groups": [{{"Name": "shop", "OwnerNode": "A", "State": "Online", "GroupType": "VirtualMachine"}}],
        "Resources": [{{"Name": "Virtual Machine shop", "OwnerGroup": "shop", "ResourceType": "Virtual Machine"}}{resources}],
        "VMs": [{{"Name": "shop", "ComputerName": "A", "MemoryAssigned": 1073741824, "Path": "C:\\ClusterStorage\\Volume1", {properties}}}]}}"#
    )
}

#[test]
fn a_local_checkpoint_or_an_unclustered_pass_through_disk_stops_a_drain() {
    let disk = r#""DiskPaths": ["Disk 3 100.00 GB Bus 0 Lun 2 Target 0"]"#;
    let clustered = r#", {"Name": "Cluster Disk 3", "OwnerGroup": "shop", "ResourceType": "Physical Disk"}"#;
    for (properties, resources, node) in [
        (disk, "", "A"),
        (disk, clustered, "B"),
        (r#""ParentSnapshotName": "Monday", "SnapshotFileLocation": "D:\\Checkpoints""#, "", "A"),
        (r#""ParentSnapshotName": "Monday", "SnapshotFileLocation": "C:\\ClusterStorage\\Volume1""#, "", "B"),
        (r#""SnapshotFileLocation": "D:\\Checkpoints""#, "", "B"),
    ] {
        let findings = read(&[("nodes", NODES), ("farm", &shop_with(properties, resources))]);
        let said = drain(&built(&Plan::of(&findings)));
        assert!(said.ends_with(&format!("Online on {node}")), "{properties}: {said}");
        assert_eq!(findings.wrong_now().len(), usize::from(node == "A"), "{properties}");
    }
}

#[test]
fn a_checkpoint_survives_collection_and_import() {
    let copy = imported(&mut lab_with("", "Checkpoint-VM shop"));
    assert_eq!(Vec::from_iter(copy.world().vms.values().map(|it| it.files.checkpoints.len())), [1]);
}

#[test]
fn correcting_the_plan_updates_the_list_of_problems() {
    let hosts = "Name,MemoryCapacity\nA,16GB\nB,64GB\n";
    // Each host uses 4 GB itself.
    let free = "CSName,FreePhysicalMemory\nA,12582912\nB,41943040\n";
    let vms = format!("{VMS}shop,B,Running,True,20GB,1\n");
    let findings = read(&[("a", NODES), ("b", hosts), ("c", &vms), ("d", free)]);
    let problems_with = |thing: &str, label: &str, value: &str| {
        let mut plan = Plan::of(&findings);
        let entry = plan.entries.iter().position(|it| it.thing == thing && it.label == label);
        plan.correct(entry.expect(label), value).expect(value);
        plan.wrong_now(&findings).len()
    };
    assert_eq!(findings.wrong_now().len(), 1);
    assert_eq!([problems_with("A", "Memory", "64 GB"), problems_with("A", "Memory", "22 GB")], [0, 1]);
    assert_eq!([problems_with("shop", "Memory", "4 GB"), problems_with("shop", "State", "Off")], [0, 0]);
    // B has no vote, and A has the only one.
    assert_eq!(problems_with("B", "Vote", "0"), 3);
}

#[test]
fn the_script_of_an_imported_cluster_asks_for_no_restart() {
    let mut lab = built(&plan_of(&[NODES]));
    let outcome = Shell::new().run(&lab_shell::scenario::write(&lab), &mut lab);
    assert_eq!(Vec::from_iter(outcome.lines().into_iter().filter(|it| it.contains("WARNING"))), [""; 0]);
}

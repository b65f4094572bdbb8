use crate::inventory::Kind;
use crate::{Findings, Reader};

const NODES: &str = "Name,State,NodeWeight\nA,Up,1\nB,Up,1\n";
const ROLE: &str = "Name,OwnerNode,State,GroupType\nshop,A,Online,VirtualMachine\n";
const HOSTS: &str = "Name,MemoryCapacity\nA,64GB\nB,64GB\n";
const RESOURCES: &str = "Name,State,OwnerGroup,ResourceType\n";
const VMS: &str = "Name,ComputerName,State,IsClustered,MemoryAssigned,Path\n";
const ACCESS: &str = "Name,Node,StateInfo,FileSystemRedirectedIOReason,BlockRedirectedIOReason\n";

fn read(texts: &[&str]) -> Findings {
    let mut reader = Reader::default();
    for text in texts {
        reader.open("some.txt");
        reader.feed(text.as_bytes());
    }
    let findings = reader.finish();
    assert!(findings.files.iter().all(|file| file.problem.is_none()), "{:?}", findings.files);
    findings
}

#[track_caller]
fn check(texts: &[&str], expected: &[&str]) {
    let found = read(texts).wrong_now();
    let agree =
        found.iter().zip(expected).all(|(it, words)| it.sentence.contains(words) && !it.sources.is_empty());
    assert!(agree && found.len() == expected.len(), "{found:#?}");
}

fn names(texts: &[&str]) -> Vec<String> {
    read(texts).inventory.workloads().iter().map(|it| it.name().into()).collect()
}

#[test]
fn a_failed_or_missing_witness_is_reported_but_an_unknown_one_is_not() {
    let failed = format!("{RESOURCES}Old,Failed,Kern,Cloud Witness\n");
    check(&[NODES, &failed], &["witness is Failed"]);
    check(&[NODES, &format!("{failed}New,Online,Kern,Cloud Witness\n")], &["resource Old"]);
    check(&[NODES, &format!("{RESOURCES}Q,Offline,Cluster Group,Physical Disk\n")], &["witness is Offline"]);
    check(&[NODES, "Cluster  QuorumResource\n-------  --------------\nFARM\n"], &["no witness"]);
    check(&[NODES, "Cluster,QuorumResource,QuorumType\nFARM,Q,DiskOnly\n"], &["Only the quorum disk"]);
    check(&[NODES], &[]);
    assert!(read(&[NODES]).not_checked().unwrap().contains("the witness"));
}

#[test]
fn unhealthy_node_and_role_states_are_reported_as_problems() {
    check(
        &["Name,State,NodeWeight\nA,Down,1\nB,Paused,1\nC,Up,0\n"],
        &["A is down", "B is paused", "C has no vote"],
    );
    check(
        &["Name,State,DynamicWeight\nA,Up,0\nB,Up,1\n"],
        &["B is the only node that votes", "A has no vote"],
    );
    check(
        &["Name,OwnerNode,State\nshop,A,Failed\ntest,A,Offline\nAvailable Storage,A,Offline\n"],
        &["shop has failed"],
    );
}

#[test]
fn a_vm_path_is_reported_as_local_only_if_other_nodes_cannot_reach_it() {
    let vm = |path| format!("{VMS}shop,A,Running,True,1GB,{path}\n");
    for path in [r"c:\clusterstorage\Gold", r"\\files\vms", r"C:\Cluster...", "[store] shop.vmx"] {
        check(&[ROLE, &vm(path)], &[]);
    }
    for path in [r"E:\shop", r"C:\ClusterStorage.000\Gold"] {
        check(&[ROLE, &vm(path)], &[path]);
    }
    check(&[ROLE, &vm(r"E:\shop"), &format!("{RESOURCES}Data,Online,shop,Physical Disk\n")], &[]);
    let disks = "VMName,ControllerType,Path\nshop,SCSI,C:\\ClusterStorage\\V\\a.vhdx\nshop,SCSI,E:\\b.vhdx\n";
    check(&[ROLE, disks], &[r"a disk at E:\b.vhdx"]);
    assert_eq!(read(&[ROLE, disks]).wrong_now()[0].sources[0].line, 3);
}

#[test]
fn a_memory_shortage_is_reported_only_if_every_host_is_known() {
    let vms = |state, size| format!("{VMS}one,A,Running,True,40GB,\ntwo,B,{state},True,{size}GB,\n");
    check(&[NODES, HOSTS, &vms("Running", 30)], &["too little memory for the loss of A", "loss of B"]);
    check(&[NODES, HOSTS, &vms("Running", 24)], &["hardly enough"; 2]);
    check(&[NODES, HOSTS, &vms("Off", 30)], &[]);
    let three = format!("{NODES}C,Up,1\n");
    check(&[&three, HOSTS, &vms("Running", 30)], &[]);
    check(&[&three, &format!("{HOSTS}C,32GB\n"), &vms("Running", 30)], &["one uses 40"]);
}

#[test]
fn a_cluster_with_only_one_usable_network_is_reported() {
    let networks = |second| format!("Name,State,Metric,Role\nFront,Up,1,3\nBack,{second}\n");
    check(&[&networks("Up,2,None")], &["Front is the only"]);
    check(&[&networks("Down,2,Cluster")], &["Back is Down", "Front is the only"]);
    let interfaces = "Node,Network,State\nA,Front,Up\nA,Back,Up\nB,Front,Up\nB,Back,Failed\n";
    check(&[&networks("Up,2,Cluster"), interfaces], &["of B on Back is Failed", "B reaches"]);
    check(&["Name,MemoryCapacity,FewestStoragePaths\nA,8GB,1\nB,8GB,2\n"], &["A has only one path"]);
}

#[test]
fn a_volume_that_is_redirected_by_design_is_no_problem() {
    check(&[&format!("{ACCESS}V,A,FileSystemRedirected,FileSystemReFs,NotBlockRedirected\n")], &[]);
    let lost = "BlockRedirected,NotFileSystemRedirected,NoDiskConnectivity";
    let states = format!("{ACCESS}V,A,Direct,,\nV,B,{lost}\nV,C,{lost}\n");
    check(&[&states], &["on B and C (NoDiskConnectivity)"]);
    assert_eq!(read(&[&states]).inventory.rows[0].field("owner"), None);
    let of_help = "PS> Get-ClusterSharedVolumeState\nName : V\nNode : A\nState : Direct\nRedirectedIOReason : NotRedirected\n";
    assert_eq!(read(&[of_help]).inventory.rows[0].field("owner"), None);
    check(&["Name,OwnerNode,Size,FreeSpace\nV,A,100GB,9GB\nW,A,100GB,11GB\n"], &["V is nearly full"]);
}

#[test]
fn resource_owners_are_possible_owners_and_role_owners_are_preferred() {
    let owners = |name: &str| {
        format!("ClusterObject         OwnerNodes\n-------------         ----------\n{name:22}{{A}}\n")
    };
    check(&[ROLE, &owners("shop")], &[]);
    check(&[ROLE, &owners("Virtual Machine shop")], &["only possible owner of shop"]);
    check(&[&owners("Cluster Disk 4")], &["only possible owner of Cluster Disk 4"]);
    assert_eq!(read(&[&owners("Cluster Disk 4")]).inventory.of(Kind::Group).count(), 0);
}

#[test]
fn v4_a_running_role_with_no_auto_start_would_stay_off() {
    let roles = "Name,OwnerNode,State,GroupType,Priority\nshop,A,Online,VirtualMachine,0\n\
                 spare,A,Offline,VirtualMachine,0\nweb,A,Online,VirtualMachine,1000\n";
    check(&[roles], &["shop has the priority No Auto Start"]);
}

#[test]
fn built_in_groups_are_not_workloads_in_any_language() {
    let groups = "Name,OwnerNode,State,GroupType,IsCoreGroup\nKüme,A,Online,,True\nCAUx,A,Online,117,False\n\
        叢集群組,A,Online,,\nVerf?gbarer Speicher,A,Offline,,\nKern,A,Online,,\nCloud Management,A,Online,111,\n";
    assert_eq!(names(&[groups, &format!("{RESOURCES}W,Online,Kern,Cloud Witness\n")]), ["Cloud Management"]);
}

#[test]
fn a_role_is_matched_to_its_vm_by_id_even_if_their_names_differ() {
    let id = |digit| format!("0000000{digit}-aaaa-0000-0000-000000000000");
    let vms =
        format!("Name,MemoryStartup,VMId\nshop,1GB,{}\nshop,1GB,{}\ntill,1GB,{}\n", id(1), id(2), id(3));
    let parameter =
        format!("Object,Name,Value,Type\nVirtual Machine shop,VmID,{},String\n", id(3).to_uppercase());
    assert_eq!(names(&[ROLE, &vms, &parameter]), ["till", "shop", "shop"]);
    assert_eq!(names(&[ROLE, &format!("{VMS}till,A,Running,True,1GB,\n")]), ["till"]);
}

#[test]
fn a_custom_attribute_of_rvtools_does_not_make_a_role() {
    let findings = read(&["VM,Powerstate,Template,Owner,Host\nshop,poweredOn,False,Sales,esx1\n"]);
    assert!(findings.inventory.rows[0].text("host") == "esx1" && !findings.describes_cluster());
}

#[test]
fn a_long_list_of_similar_problems_is_truncated_with_a_count() {
    let roles: String = (0..100).map(|number| format!("vm{number},A,Failed\n")).collect();
    let found = read(&[&format!("Name,OwnerNode,State\n{roles}")]).wrong_now();
    assert!(found[25].sentence.contains("75 more"));
}

#[test]
fn conflicting_node_states_in_two_files_are_reported() {
    check(&[NODES, &NODES.replace("B,Up", "B,Down")], &["B both as Up and as Down"]);
    check(&[ROLE, &ROLE.replace("Online", "Offline")], &[]);
}

#[test]
fn role_owners_are_not_assumed_to_be_the_complete_node_list() {
    let one = "Name,State,OwnerNode\nshop,Online,@{Name=A; NodeWeight=1; State=Up}\n";
    check(&[one], &[]);
    check(&[&format!("{one}till,Online,@{{Name=B; NodeWeight=0; State=Up}}\n")], &["B has no vote"]);
}

#[test]
fn problems_are_also_found_in_the_tables_of_a_cluster_log() {
    check(&["[=== Nodes ===]\nName,Id,state,\nA,1,Up,\nB,2,Down,\n"], &["B is down"]);
}

#[test]
fn a_role_named_like_the_core_group_is_still_a_workload() {
    assert_eq!(names(&["Name,OwnerNode,State\nSQL Cluster Group,A,Online\n"]), ["SQL Cluster Group"]);
}

#[test]
fn a_witness_that_is_failed_or_left_out_by_the_collector_does_not_vote() {
    let failed = format!("{RESOURCES}W,Failed,Kern,Cloud Witness\n");
    let findings = read(&[r#"{"Cluster":{"Name":"C","WitnessDynamicWeight":1}}"#, &failed]);
    assert!(!findings.inventory.follows.concat().contains("currently has a vote"));
    let findings = read(&[r#"{"Quorum":{"QuorumType":"Majority"}}"#]);
    assert_eq!(findings.inventory.missing_witness().unwrap().name, "hasWitness");
}

#[test]
fn anti_affine_roles_on_one_node_are_reported() {
    let roles = "Name,OwnerNode,State,AntiAffinityClassNames\ng1,A,Online,pair\ng2,A,Online,pair\n";
    check(&[NODES, roles], &["g1 and g2 run on A"]);
    check(&[NODES, &roles.replace("g2,A", "g2,B")], &[]);
    check(&[NODES, &roles.replacen("Online", "Offline", 1)], &[]);
    check(&[NODES, &format!("{roles}g3,B,Online,pair\n")], &[]);
    let vm = r#""ComputerName": "A", "State": "Running", "DiskPaths": ["C:\\ClusterStorage\\V\\q.vhds"]"#;
    let vms = format!(r#"{{"VMs": [{{"Name": "g1", {vm}}}, {{"Name": "g2", {vm}}}]}}"#);
    check(&[NODES, &vms], &["guest cluster"]);
    check(&[NODES, roles, &vms], &["class pair"]);
}

#[test]
fn a_paused_survivor_explains_why_roles_did_not_fail_over() {
    let role = ROLE.replace("Online", "Failed");
    let resource = format!("{RESOURCES}Virtual Machine shop,Failed,shop,Virtual Machine\n");
    let nodes = "Name,State,NodeWeight\nA,Down,1\nB,Paused,1\n";
    check(&[nodes, &role, &resource], &["A is down", "no other node can take roles", "role shop"]);
    assert!(read(&[nodes, &role]).wrong_now()[2].advice.contains("Resume-ClusterNode"));
    assert!(read(&[&format!("{nodes}C,Up,1\n"), &role]).wrong_now()[2].advice.contains("1069"));
}

#[test]
fn files_from_several_clusters_are_reported_before_other_problems() {
    let [farm, barn] =
        ["FARM", "BARN"].map(|it| format!(r#"{{"Cluster": {{"Name": "{it}", "SameSubnetDelay": 1000}}}}"#));
    check(
        &[&farm, &barn, &ROLE.replace("Online", "Failed")],
        &["several clusters (FARM and BARN)", "role shop"],
    );
}

#[test]
fn a_service_pack_does_not_count_as_a_different_version() {
    let nodes = "Name,State,NodeWeight,BuildNumber\nA,Up,1,7600\nB,Up,1,7601\n";
    check(&[nodes], &[]);
    assert!(read(&[nodes]).inventory.follows.contains(&"Build 7600 is Windows Server 2008 R2.".into()));
}

#[test]
fn output_from_different_clusters_is_reported_unless_one_name_is_a_node() {
    let ask = |it| {
        format!(
            "PS C:\\> Get-ClusterGroup -Cluster {it}\n\nName OwnerNode State\n---- --------- -----\nshop OAK       Online\n\n"
        )
    };
    check(&[&(ask("FARM") + &ask("'BARN'"))], &["several clusters (FARM and BARN)"]);
    check(&[&(ask("FARM") + "PS C:\\> Get-ClusterGroup -Cluster FRAM\nCheck the spelling.\n")], &[]);
    check(&[&(ask("FARM") + &ask("ELM").replace("Get-ClusterGroup", "Get-Role"))], &[]);
    check(&[&["FARM", "farm.example.test", "OAK", "localhost", "$name"].map(ask).concat()], &[]);
}

#[test]
fn a_dvd_is_reported_only_if_other_nodes_cannot_reach_it() {
    for (path, expected) in [
        (r"C:\ISO\setup...", &["in its DVD drive"][..]),
        (r"IDE\CDROM0", &["in its DVD drive"]),
        (r"C:\ClusterSto...", &[]),
        (r"\\files\iso\a.iso", &[]),
        ("", &[]),
    ] {
        check(&[NODES, ROLE, &format!("VMName,DvdMediaType,Path\nshop,ISO,{path}\n")], expected);
        let vm = format!(r#"{{"Name": "shop", "IsClustered": true, "DVDDrives": [{{"Path": {path:?}}}]}}"#);
        check(&[NODES, ROLE, &vm], expected);
    }
}

#[test]
fn only_different_processor_vendors_are_certain_to_block_a_migration() {
    for (other, expected) in [
        ("B,CPU0,AMD EPYC 7302", &["vendors differ"][..]),
        ("B,CPU0,Intel(R) Xeon(R) Gold 6248", &["may fail for shop"]),
        ("B,CPU0,Common KVM processor", &["may fail for shop"]),
        ("B,CPU0,Intel(R) Xeon(R) Gold 6226", &[]),
        ("DESK,CPU0,AMD Ryzen 5", &[]),
    ] {
        let first = "SystemName,Name\nA,Intel(R) Xeon(R) Gold 6226\n";
        check(&[NODES, ROLE, first, &format!("PSComputerName,DeviceID,Name\n{other}\n")], expected);
    }
}

#[test]
fn free_memory_split_across_hosts_can_still_be_a_shortage() {
    let (nodes, hosts) = (format!("{NODES}C,Up,1\n"), format!("{HOSTS}C,128GB\n"));
    let vms =
        |size| format!("{VMS}a,C,Running,True,40GB,\nb,C,Running,True,40GB,\nc,C,Running,True,{size}GB,\n");
    check(&[&nodes, &hosts, &vms(40)], &["too little memory for the loss of C: 3 of its VMs"]);
    check(&[&nodes, &hosts, &vms(20)], &[]);
}

#[test]
fn a_replica_counts_as_a_second_vm_but_a_moved_vm_does_not() {
    let rows = ["x,DR,Off,False,0,\n", "x,A,Running,True,8GB,\n", "x,B,Running,True,8GB,\n"];
    let [replica, running, moved] = rows.map(|row| format!("{VMS}{row}"));
    assert_eq!(names(&[&replica, &running]), ["x"; 2]);
    assert_eq!(names(&[&running, &replica, "Name,ComputerName,MemoryStartup\nx,DR,8GB\nx,A,8GB"]), ["x"; 2]);
    assert_eq!(names(&[&running, &moved]), ["x"]);
}

#[test]
fn a_slow_drive_is_not_called_unhealthy_while_windows_calls_it_healthy() {
    let drives = "SerialNumber,MediaType,CanPool,OperationalStatus,HealthStatus\nWP1,SSD,False,Abnormal Latency,Healthy\n";
    check(&[drives], &["WP1 counts as healthy, but reports: Abnormal Latency."]);
}

#[test]
fn a_default_value_is_recognised_in_any_spreadsheet_format() {
    let findings =
        read(&["Name,OwnerNode,State,FailoverThreshold\nshop,A,Online,4294967295.0\nweb,A,Online,3\n"]);
    let is_set = findings.inventory.of(Kind::Group).map(|it| it.field("failoverThreshold").is_some());
    assert_eq!(Vec::from_iter(is_set), [false, true]);
}

#[test]
fn the_advice_for_a_lost_retired_drive_is_to_remove_it() {
    let drives = "SerialNumber,MediaType,CanPool,OperationalStatus,HealthStatus,Usage\nWP1,SSD,False,Lost Communication,Warning,Retired\n";
    let found = read(&[drives]).wrong_now();
    assert!(matches!(&found[..], [it] if it.advice.contains("Remove-PhysicalDisk")), "{found:#?}");
}

#[test]
fn team_members_must_match_in_speed_and_in_an_embedded_team_also_in_model() {
    let host = |second: &str, status: &str, speed: &str| {
        format!(
            r#"{{"Adapters": [{{"Name": "N1", "InterfaceDescription": "Acme 10G", "Status": "Up", "LinkSpeed": "10 Gbps", "ComputerName": "A"}},
            {{"Name": "N2", "InterfaceDescription": "{second}", "Status": "{status}", "LinkSpeed": "{speed}", "ComputerName": "A"}}],
            "Switches": [{{"Name": "SET", "SwitchType": "External", "EmbeddedTeamingEnabled": true, "ComputerName": "A",
            "NetAdapterInterfaceDescriptions": ["Acme 10G", "{second}"]}}]}}"#
        )
    };
    check(&[&host("Acme 10G #2", "Up", "10 Gbps")], &[]);
    check(&[&host("Acme 10G #2", "Up", "1 Gbps")], &["speeds: 10,000 Mbps and 1,000 Mbps"]);
    check(&[&host("Zenith 10G", "Up", "10 Gbps")], &["models: Acme 10G and Zenith 10G"]);
    check(&[&host("Acme 10G #2", "Disconnected", "0 bps")], &["is Degraded"]);
}

#[test]
fn possibly_preferred_volume_owners_are_not_reported_as_a_problem() {
    let volume = |key: &str| {
        format!(r#"{{"Volumes": [{{"Name": "Data", "OwnerNode": "B", "State": "Online", "{key}": ["B"]}}]}}"#)
    };
    check(&[NODES, &volume("PossibleOwners")], &[]);
    check(&[NODES, &volume("Other"), "ClusterObject,OwnerNodes\nData,B\n"], &[]);
    check(&[NODES, &volume("ResourceOwners")], &["only possible owner of Data"]);
}

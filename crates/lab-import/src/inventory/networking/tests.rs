use crate::inventory::Kind;
use crate::{Findings, Reader};

const TEAM: &str = "Name : T\nMembers : {A, B}\nTeamNics : T\nTeamingMode : Lacp\nStatus : Up\n";
const ADAPTERS: &str = "
Name InterfaceDescription Status       LinkSpeed
---- -------------------- ------       ---------
A    Contoso Fast Ethe... Up            2,5 Gbps
B    Contoso Fast Et...#2 Disconnected     0 bps
";
const VLANS: &str = "
VMName VMNetworkAdapterName Mode   VlanList
------ -------------------- ----   --------
       SMB1                 Access 711
FW     Network Adapter      Trunk  1,20-29
";

fn read(files: &[(&str, &str)]) -> Findings {
    let mut reader = Reader::default();
    for (name, text) in files {
        reader.open(name);
        reader.feed(text.as_bytes());
    }
    let findings = reader.finish();
    assert!(findings.files.iter().all(|file| file.problem.is_none()), "{:?}", findings.files);
    assert_eq!(findings.inventory.unread, [""; 0]);
    findings
}

fn wrong(texts: &[&str]) -> String {
    let files: Vec<_> = texts.iter().map(|text| ("some.txt", *text)).collect();
    read(&files).wrong_now().into_iter().map(|it| it.sentence).collect()
}

#[test]
fn t6_a_team_of_either_kind_is_degraded_by_a_lost_member() {
    assert_eq!(wrong(&[TEAM]), "");
    assert_eq!(wrong(&[&TEAM.replace("Up", "Degraded")]), "The team T is Degraded.");
    let embedded = "Name : S\nNetAdapterInterfaceDescription : {Contoso Fast Ethernet, Contoso Fast Ethernet #2}\nTeamingMode : SwitchIndependent";
    assert_eq!(wrong(&[embedded, ADAPTERS]), "The team S is Degraded: B is Disconnected.");
    assert_eq!(read(&[("a", ADAPTERS)]).inventory.rows[0].number("bitsPerSecond"), Some(2_500_000_000));
}

#[test]
fn a_truncated_member_list_is_not_reported_as_a_one_member_team() {
    assert_eq!(wrong(&[&TEAM.replace(", B", "")]), "The team T has only one member, A.");
    assert_eq!(wrong(&[&TEAM.replace(", B", "...")]), "");
    assert_eq!(wrong(&["Name,SwitchType,NetAdapterInterfaceDescription\nS,External,Teamed-Interface"]), "");
}

#[test]
fn t7_a_switch_on_an_lbfo_team_is_detected_by_its_driver() {
    let switch = "Name,SwitchType,NetAdapterInterfaceDescription\nS,External,Microsoft Network Adapter Multiplexor Driver";
    assert_eq!(wrong(&[switch]), "The virtual switch S is bound to an LBFO team.");
}

#[test]
fn a3_vlan_mismatches_between_hosts_are_reported() {
    let other = VLANS.replace("711", "712");
    let paste = format!(
        "[N1]: PS C:\\> Get-VMNetworkAdapterVlan{VLANS}\nPS C:\\> Get-VMNetworkAdapterVlan -ComputerName N2{other}"
    );
    assert!(wrong(&[&paste]).ends_with("711 on SMB1 of N1, but 712 on SMB1 of N2."));
    let sites = "PSComputerName,InterfaceAlias,IPAddress,PrefixLength\nN1,vEthernet (SMB1),10.1.0.1,24\nN2,vEthernet (SMB1),10.2.0.1,24";
    assert_eq!(wrong(&[&paste, sites]), "");
    let package = read(&[("Node_N1/v.txt", VLANS), ("Node_N2/v.txt", &other)]);
    assert_eq!(package.wrong_now().len(), 1);
    assert!(package.inventory.of(Kind::VirtualAdapter).any(|it| it.text("vlan") == "1 20-29"));
    assert!(!package.describes_cluster());
}

#[test]
fn x4_frame_sizes_mismatch_only_if_they_differ_by_more_than_a_header() {
    let frames = |size| {
        format!(
            "Name,RegistryKeyword,RegistryValue\nA,*JumboPacket,{{9014}}\nB,*RSS,1\nB,*JumboPacket,{size}"
        )
    };
    assert_eq!(wrong(&[TEAM, &frames(9000)]), "");
    assert_eq!(
        wrong(&[TEAM, &frames(1514)]),
        "The frame sizes differ in the team T: 9014 on A, but 1514 on B."
    );
}

#[test]
fn x5_smb_adapters_mapped_to_one_team_member_are_reported() {
    let list = "NetAdapterName : A\nParentAdapter  : VMInternalNetworkAdapter, Name = 'SMB1'";
    let json = r#"{"NetAdapterName": "A", "ParentAdapter": {"Name": "SMB2", "IsManagementOs": true}}"#;
    assert_eq!(wrong(&[list, json]), "SMB1 and SMB2 are mapped to the same team member, A.");
    assert_eq!(wrong(&[&list.replace(": A", ": B"), json]), "");
}

#[test]
fn numeric_cim_values_are_read_from_clixml() {
    let xml = r#"<Objs><Obj RefId="0"><TN RefId="0"><T>Microsoft.Management.Infrastructure.CimInstance#ROOT/StandardCimv2/MSFT_NetLbfoTeam</T></TN>
        <Props><S N="Name">T</S><U32 N="TeamingMode">1</U32><U32 N="Status">2</U32><S N="PSComputerName">n1.example.com</S></Props></Obj></Objs>"#;
    assert_eq!(wrong(&[xml]), "The team T of n1 is Degraded.");
}

#[test]
fn a_network_column_does_not_change_the_kind_of_a_list() {
    for (text, kind) in [
        ("Name,MemoryCapacity,LinkSpeed\nN1,64 GB,10 Gbps", Kind::Host),
        ("Name,State,NodeWeight,TeamingMode\nN1,Up,1,Lacp", Kind::Node),
        ("VMName,OwnerNode,Status,SwitchName\nA,N1,Online,S", Kind::Group),
        ("Name,Node,Network,State,LinkSpeed\nN1 - A,N1,LAN,Failed,1 Gbps", Kind::Interface),
    ] {
        assert_eq!(read(&[("a", text)]).inventory.of(kind).count(), 1, "{text}");
    }
}

#[test]
fn local_output_is_not_taken_for_that_of_a_remote_host() {
    let local = TEAM.replace("Up", "Degraded");
    for remote in ["Invoke-Command N2 { Get-NetLbfoTeam }", "Get-NetLbfoTeam -CimSession $other"] {
        let paste = format!("PS> Get-NetLbfoTeam\n{local}\nPS> {remote}\n{TEAM}PSComputerName : N2\n");
        assert_eq!(wrong(&[&paste]), "The team T is Degraded.");
    }
}

#[test]
fn json_gives_the_state_of_a_member_and_isolation_as_numbers() {
    let member = r#"{"Name": "B", "Team": "T", "OperationalMode": 4096}"#;
    assert_eq!(wrong(&[TEAM, member]), "The team T is Degraded: B is Failed.");
    let adapter = r#"{"ParentAdapter": {"Name": "SMB1"}, "IsolationMode": 3, "DefaultIsolationID": 711}"#;
    assert_eq!(read(&[("a", adapter)]).inventory.rows[0].text("isolationVlan"), "711");
}

#[test]
fn a7_a_virtual_adapter_may_have_smaller_frames_than_its_port_but_not_larger_ones() {
    let found = |own, port| {
        wrong(&[
            "Name,SwitchType,NetAdapterInterfaceDescription\nS,External,A",
            "Name,IsManagementOs,SwitchName\nSMB1,True,S",
            &format!(
                "Name,RegistryKeyword,RegistryValue\nvEthernet (SMB1),*JumboPacket,{own}\nA,*JumboPacket,{port}"
            ),
        ])
    };
    assert_eq!(found(9014, 1514), "SMB1 uses frames of 9014 bytes, but the underlying A allows only 1514.");
    assert_eq!([found(1514, 9014), found(9014, 9000)], ["", ""]);
}

#[test]
fn rows_beyond_the_limit_are_reported() {
    let mut reader = Reader::default();
    reader.open("adapters.csv");
    reader.feed(b"Name,InterfaceDescription,Status,LinkSpeed\n");
    (0..257).for_each(|number| reader.feed(format!("A{number},Contoso #{number},Up,1 Gbps\n").as_bytes()));
    assert!(reader.finish().inventory.unread.concat().contains("first 256 of the 257"));
}

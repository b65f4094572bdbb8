//! An import builds the link speeds and the kind of storage that the files show.

use lab_design::{Design, Storage};
use lab_rehearsal::plan::Plan;
use lab_session::Session;
use lab_units::BitsPerSec;

use crate::round_trip::{collected, imported};
use crate::settings::said;
use crate::support::{lab_after, read};

const NODES: &str = "Name,State\nA,Up\nB,Up\n";

fn plan_of(texts: &[&str]) -> Plan {
    Plan::of(&read(&Vec::from_iter([NODES].iter().chain(texts).map(|it| ("farm", it)))))
}

/// In Gbps.
fn speeds(design: &Design) -> Vec<(&str, Option<u64>)> {
    design.networks.iter().map(|it| (it.name.as_str(), it.bandwidth.map(|it| it.0 / 1_000_000_000))).collect()
}

#[test]
fn pasted_adapters_set_the_speed_of_the_lab() {
    let paste = "\
PS C:\\> Get-NetAdapter

Name            InterfaceDescription             ifIndex Status       MacAddress        LinkSpeed
----            --------------------             ------- ------       ----------        ---------
NIC1            Broadcom NetXtreme Gigabit             4 Up           00-10-18-AA-00-01    1 Gbps
NIC2            Intel(R) Ethernet X710                 5 Disconnected 00-10-18-AA-00-02   10 Gbps
vEthernet (LAN) Hyper-V Virtual Ethernet Adapter       6 Up           00-15-5D-AA-00-03   10 Gbps
";
    let plan = plan_of(&[paste]);
    assert!(plan.assumptions().iter().all(|it| it.label != "Speed"));
    assert!(!plan.left_out.concat().contains("10 Gbps"));
    let lab = plan.begin().finish().unwrap();
    assert_eq!(Vec::from_iter(lab.world().networks.values().map(|it| it.bandwidth)), [BitsPerSec::giga(1)]);
}

#[test]
fn a_network_gets_its_slowest_adapter_or_else_an_assumed_speed() {
    let networks = "Name,Role,Address,AddressMask\nLAN,3,10.0.1.0,255.255.255.0\nMove,1,10.0.2.0,255.255.255.0\nOther,1,10.0.3.0,255.255.255.0\n";
    let adapters =
        "Name,LinkSpeed,PSComputerName\nLAN,1 Gbps,A\nLAN,1 Gbps,B\nFast,25 Gbps,A\nFast,10 Gbps,B\n";
    let addresses =
        "InterfaceAlias,IPAddress,PrefixLength,PSComputerName\nFast,10.0.2.1,24,A\nFast,10.0.2.2,24,B\n";
    let plan = plan_of(&[networks, adapters, addresses]);
    assert_eq!(speeds(&plan.design().unwrap()), [("LAN", Some(1)), ("Move", Some(10)), ("Other", Some(10))]);
    let assumed = plan.assumptions().into_iter().filter(|it| it.label == "Speed").map(|it| it.things);
    assert_eq!(Vec::from_iter(assumed), ["Other"]);
}

#[test]
fn a_live_migration_takes_as_long_in_the_collected_copy_as_in_the_original() {
    let seconds = |lab: &Session| {
        let script = "Move-ClusterVirtualMachineRole SQL1 -Node N2 | Out-Null
            $move = Get-LabMigration SQL1; [int]$move.TotalTimeSeconds; $move.LimitedBy";
        said(&mut lab.clone(), script)
    };
    for (speed, limit) in [("1Gbps", "Link"), ("25Gbps", "Compression")] {
        let mut lab = lab_after(&format!(
            "Use-LabPreset cluster -Nodes 2 -Era 2022; New-LabRole SQL1 -Node N1 -Memory 16GB
            Get-LabNetwork | % {{ Set-LabNetwork $_.Name -Bandwidth {speed} }}; Wait-Lab 5m"
        ));
        let copy = imported(&mut lab);
        assert_eq!(seconds(&copy), seconds(&lab));
        assert_eq!(seconds(&copy)[1], limit);
    }
}

#[test]
fn the_collector_distinguishes_iscsi_from_fibre_channel() {
    for (preset, storage) in [("two-node-csv", Storage::Iscsi), ("cluster", Storage::FibreChannel)] {
        let findings = collected(&mut lab_after(&format!("Use-LabPreset {preset} -Era 2022")));
        let plan = Plan::of(&findings);
        assert!(plan.entries.iter().any(|it| it.label == "Storage" && it.value == storage.title()));
        assert_eq!(plan.design().unwrap().settings.storage, storage);
    }
}

#[test]
fn without_a_list_of_volumes_the_paths_of_the_vms_name_them() {
    let vms = r"Name,ComputerName,State,IsClustered,MemoryAssigned,Path
shop,A,Running,True,8GB,C:\ClusterStorage\Volume1\shop
mail,A,Running,True,8GB,C:\ClusterStorage\Volume2\mail
wiki,B,Running,True,8GB,c:\clusterstorage\volume1\wiki
";
    let lab = plan_of(&[vms]).begin().finish().unwrap();
    let homes = Vec::from_iter(lab.world().vms.values().map(|it| it.home));
    assert!(homes[0] == homes[2] && homes[0] != homes[1], "{homes:?}");
}

#[test]
fn vms_on_file_shares_stay_on_their_shares() {
    let vms = r"Name,ComputerName,State,IsClustered,MemoryAssigned,Path
shop,A,Running,True,8GB,\\NAS\Gold\shop
mail,A,Running,True,8GB,\\NAS\Silver\mail
wiki,B,Running,True,8GB,\\nas\gold\wiki
";
    let mut lab = plan_of(&[vms]).begin().finish().unwrap();
    let paths = Vec::from_iter(lab.world().vms.values().map(|it| it.path.as_str()));
    assert_eq!(paths, [r"\\FS1\Volume1", r"\\FS1\Volume2", r"\\FS1\Volume1"]);
    let script = "Suspend-ClusterNode A -Drain -Wait | Out-Null; (Get-LabRoleTruth).RunsOn";
    assert_eq!(said(&mut lab, script), ["B"; 3]);
}

//! Compares the model with published rates and ratios, whose sources do not give size, link and time together.

use std::sync::LazyLock;

use lab_session::{Session, Start};
use lab_shell::Shell;
use lab_world::preset::Preset;

use super::model_card::Row;

/// The functions that the cases call.
const EXPERIMENTS: &str = r#"
function Measure-Move($Era, $Link, $Memory, $Transport) {
    Use-LabPreset cluster -Nodes 2 -Era $Era -Seed 1
    $null = New-LabNetwork Moves -Subnet 10.9.0.0/24 -Bandwidth $Link; $null = Add-LabNic N1, N2 -Network Moves; Wait-Lab 1m
    Set-LabMigrationNetwork Moves
    if ($Transport) { Set-VMHost N1, N2 -VirtualMachineMigrationPerformanceOption $Transport }
    $null = New-LabRole APP -Node N1 -Memory $Memory
    $null = Move-ClusterVirtualMachineRole APP -Node N2 -Wait 0; Wait-Lab 10m
    (Get-LabMigration APP).TotalTimeSeconds
}
function Start-Copy($Link) {
    Use-LabPreset two-sites -Link $Link -Seed 1; Set-LabVMDiskLoad SQL1 0
    $null = New-LabRole APP -Node HV1; Set-LabVM APP -DiskData $Data
    Enable-VMReplication APP BROKER2 80 Kerberos -ComputerName HV1; Start-VMInitialReplication APP -ComputerName HV1
    Wait-Lab 10s
    (Get-LabTraffic APP | Where-Object Kind -eq Replication).Gbps
}
function Measure-Copy($Link) {
    $null = Start-Copy $Link
    for ($minutes = 0; (Get-VMReplication APP -ComputerName HV1).State -ne 'Replicating'; $minutes++) { Wait-Lab 1m }
    $minutes
}
$Data = 20GB
"#;

struct Case {
    what: &'static str,
    published: f64,
    unit: &'static str,
    /// Its last line is the model's figure.
    script: &'static str,
    /// In percent. `None` for a figure that the model is known to miss.
    tolerance: Option<f64>,
}

const CASES: [Case; 6] = [
    Case {
        what: "2008 R2, 32 GB: time saved by 10 Gbps over 1 Gbps",
        published: 82.0,
        unit: "%",
        script: "100 - 100 * (Measure-Move 2008R2 10Gbps 32GB) / (Measure-Move 2008R2 1Gbps 32GB)",
        tolerance: Some(5.0),
    },
    Case {
        what: "2008 R2: share of 10 Gbps that one migration uses",
        published: 70.0,
        unit: "%",
        script: "100 * 16GB * 8 / 10e9 / ((Measure-Move 2008R2 10Gbps 32GB) - (Measure-Move 2008R2 10Gbps 16GB))",
        tolerance: Some(15.0),
    },
    Case {
        what: "2012 R2: time over TCP, as a multiple of that with compression (here 8 GB, 1 Gbps)",
        published: 4.0,
        unit: "times",
        script: "(Measure-Move 2012R2 1Gbps 8GB TCPIP) / (Measure-Move 2012R2 1Gbps 8GB Compression)",
        tolerance: None,
    },
    Case {
        what: "Initial copy of one VM over 10 Gbps",
        published: 1.0,
        unit: "Gbps",
        script: "Start-Copy 10Gbps",
        tolerance: Some(10.0),
    },
    Case {
        what: "Initial copy of one VM over 1 Gbps",
        published: 0.1,
        unit: "Gbps",
        script: "Start-Copy 1Gbps",
        tolerance: Some(10.0),
    },
    Case {
        what: "Initial copy of 80 GB over 1 Gbps, published as 60 to 90 min",
        published: 75.0,
        unit: "min",
        script: "80GB / $Data * (Measure-Copy 1Gbps)",
        tolerance: Some(20.0),
    },
];

static MODELLED: LazyLock<[f64; CASES.len()]> = LazyLock::new(|| {
    CASES.map(|case| {
        let mut session = Session::new(Start { preset: Preset::Empty, seed: 1 });
        let lines = Shell::new().run(&format!("{EXPERIMENTS}{}", case.script), &mut session).lines();
        lines.last().and_then(|it| it.parse().ok()).unwrap_or_else(|| panic!("{}: {lines:#?}", case.what))
    })
});

pub(super) fn rows() -> Vec<Row> {
    let row = |(case, modelled): (&Case, f64)| Row {
        set_up: case.what.to_owned(),
        measured: format!("{} {}", case.published, case.unit),
        modelled: format!("{modelled:.1} {}", case.unit),
        tolerance: case
            .tolerance
            .map_or("none: it depends on the memory’s content".to_owned(), |it| format!("{it} %")),
    };
    CASES.iter().zip(*MODELLED).map(row).collect()
}

#[test]
fn rates_and_ratios_are_near_the_published_ones() {
    for (case, modelled) in CASES.iter().zip(*MODELLED) {
        let off = (modelled / case.published - 1.0).abs() * 100.0;
        assert!(case.tolerance.is_none_or(|most| off <= most), "{}: {modelled}", case.what);
    }
}

//! Labs at the moment at which the picture has something to tell.

use lab_session::{Session, Start};
use lab_shell::Shell;
use lab_world::preset::Preset;

/// Each name with its script. A picture of each of the first twelve must be understood without any other text.
pub(crate) const SITUATIONS: [(&str, &str); 20] = [
    (
        "host-lost",
        "Use-LabPreset two-node-csv -Era 2022 -Seed 1
        Move-ClusterVirtualMachineRole WEB1 -Node HV2
        Wait-Lab 40s
        Stop-LabHost HV1 -TurnOff
        Wait-Lab 98s",
    ),
    (
        "split",
        "Use-LabPreset datacenter -Nodes 4 -Luns 1 -Vms 4 -Era 2022 -Seed 1
        Get-ClusterNetwork | ForEach-Object { Disable-LabNetwork $_.Name -Between N1, N2 -And N3, N4 }
        Wait-Lab 50s",
    ),
    (
        "quorum-lost",
        "Use-LabPreset cluster -Nodes 3 -Witness None -Era 2012R2 -Seed 1
        New-LabRole SQL1 -Node N1
        New-LabRole WEB1 -Node N2
        Wait-Lab 40s
        Stop-LabHost N2, N3 -TurnOff
        Wait-Lab 40s",
    ),
    (
        "witness-lost",
        "Use-LabPreset cluster -Nodes 2 -Witness FileShare -Era 2012 -Seed 1
        New-LabRole SQL1 -Node N1
        New-LabRole WEB1 -Node N2
        Invoke-LabFault WitnessLost
        Wait-Lab 40s",
    ),
    (
        "redirected",
        "Use-LabPreset two-node-csv -Era 2022 -Seed 1
        Move-ClusterVirtualMachineRole WEB1 -Node HV2
        Wait-Lab 40s
        Invoke-LabFault StoragePathLost -Target HV1
        Wait-Lab 20s",
    ),
    (
        "public-cut",
        "Use-LabPreset two-node-csv -Era 2022 -Seed 1
        Wait-Lab 20s
        Invoke-LabFault NetworkDown -Target Public
        Wait-Lab 22s",
    ),
    (
        "live-migration",
        "Use-LabPreset two-node-csv -Era 2008R2 -Seed 1
        Wait-Lab 20s
        Move-ClusterVirtualMachineRole SQL1 -Node HV2 -Wait 0
        Wait-Lab 24s",
    ),
    (
        "quick-migration",
        "Use-LabPreset two-node-csv -Era 2022 -Seed 1
        Wait-Lab 20s
        Move-ClusterVirtualMachineRole SQL1 -Node HV2 -MigrationType Quick -Wait 0
        Wait-Lab 12s",
    ),
    (
        "failed-drain",
        r"Use-LabPreset two-node-csv -Era 2022 -Seed 1
        Set-VMDvdDrive SQL1 -Path C:\setup.iso -ComputerName HV1
        Suspend-ClusterNode HV1 -Drain
        Wait-Lab 90s",
    ),
    (
        "pass-through",
        "Use-LabPreset two-node-csv -Era 2022 -Seed 1
        New-LabLun ARRAY1 -Name Data -Size 500GB
        Grant-LabLun Data -To HV1, HV2
        New-LabIscsiTarget ARRAY1 -Lun Data -AllowMultipleConnections
        Invoke-Command HV1, HV2 { Connect-IscsiTarget iqn.2009-10.lab.wolfpack:array1-data -IsPersistent $true }
        Add-VMHardDiskDrive SQL1 -ControllerType SCSI -DiskNumber 3 -ComputerName HV1
        Update-ClusterVirtualMachineConfiguration SQL1
        Wait-Lab 40s",
    ),
    (
        "guest-failover",
        "Use-LabPreset guest-cluster -Era 2022 -Seed 1
        Wait-Lab 30s
        Stop-LabHost N2 -TurnOff
        Wait-Lab 28s",
    ),
    (
        "quarantine",
        "Use-LabPreset datacenter -Nodes 4 -Luns 1 -Vms 3 -Era 2016 -Seed 1
        1..3 | ForEach-Object { Invoke-LabFault ClusterServiceKilled -Target N4; Wait-Lab 5m }",
    ),
    (
        "healthy",
        "Use-LabPreset two-node-csv -Era 2022 -Seed 1
        Wait-Lab 40s",
    ),
    (
        "cloud-belief",
        "Use-LabPreset cloud -Seed 1
        Stop-LabHost HV17 -TurnOff
        Wait-Lab 30s",
    ),
    (
        "two-sites",
        "Use-LabPreset cluster -Nodes 4 -Witness Cloud -Era 2022 -Seed 1
        'East', 'West' | ForEach-Object { New-ClusterFaultDomain -Name $_ -Type Site }
        Set-ClusterFaultDomain N1, N3 -Parent East
        Set-ClusterFaultDomain N2, N4 -Parent West
        New-LabRole SQL1 -Node N1
        New-LabRole WEB1 -Node N4
        Wait-Lab 40s",
    ),
    (
        "two-clusters",
        "Use-LabPreset cluster -Nodes 5 -Witness Disk -Era 2022 -Seed 1
        Remove-ClusterNode N3, N4, N5 -Force
        New-Cluster CLUSTER2 -Node N3, N4 -NoStorage
        New-LabRole SQL1 -Node N1
        Wait-Lab 40s",
    ),
    (
        "fibre-channel",
        "Use-LabPreset empty -Seed 1
        'N1', 'N2' | ForEach-Object { New-LabHost $_ -Era 2022 }
        New-LabNetwork Heartbeat -Subnet 10.0.3.0/24
        New-LabNetwork Public -Subnet 10.0.1.0/24
        'Heartbeat', 'Public' | ForEach-Object { 'N1', 'N2' | Add-LabNic -Network $_ }
        foreach ($fabric in 'FabricA', 'FabricB') { New-LabFabric $fabric; 'N1', 'N2' | Add-LabHba -Fabric $fabric }
        Install-WindowsFeature Failover-Clustering, Hyper-V, Multipath-IO -ComputerName N1, N2 -Restart
        Wait-Lab 3m
        New-LabArray ARRAY1 -Kind FibreChannel -Pool 4TB -Network FabricA
        Set-LabArray ARRAY1 -AddPortal FabricB
        New-LabZone A -Fabric FabricA -Initiator N1, N2 -Array ARRAY1
        New-LabZone B -Fabric FabricB -Initiator N1, N2 -Array ARRAY1
        New-LabLun ARRAY1 -Name Quorum -Size 1GB | Grant-LabLun -To N1, N2
        New-LabLun ARRAY1 -Name Data -Size 500GB | Grant-LabLun -To N1, N2
        Update-HostStorageCache -CimSession N1, N2
        1, 2 | ForEach-Object { Set-Disk $_ -IsOffline $false -CimSession N1; Initialize-Disk $_ -CimSession N1 }
        1, 2 | ForEach-Object { New-Partition $_ -UseMaximumSize -DriveLetter 'FG'[$_ - 1] -CimSession N1 | Format-Volume }
        New-Cluster FC1 -Node N1, N2
        Add-ClusterSharedVolume 'Cluster Disk 2'
        New-LabRole SQL1 -Node N1
        Wait-Lab 40s",
    ),
    (
        "smb-share",
        r"Use-LabPreset cluster -Nodes 3 -Witness None -Era 2022 -Seed 1
        New-LabNetwork Files -Subnet 10.0.5.0/24 -Bandwidth 10Gbps
        'N1', 'N2', 'N3' | Add-LabNic -Network Files
        (Get-ClusterNetwork Files).Role = 0
        New-LabArray FS1 -Kind Smb -Pool 2TB -Network Files
        New-LabLun FS1 -Name VMs -Size 1TB | Grant-LabLun -To N1, N2, N3
        New-VM FILE1 4GB -Path '\\FS1\VMs' -NoVHD -SwitchName 'Public Virtual Network' -ComputerName N3
        Add-ClusterVirtualMachineRole -VMName FILE1
        Start-ClusterGroup FILE1
        Wait-Lab 40s",
    ),
    (
        "16-hosts-split",
        "Use-LabPreset datacenter -Nodes 16 -Luns 8 -Vms 200 -Era 2022 -Seed 1
        $these = 1..10 | ForEach-Object { 'N' + $_ }
        $those = 11..16 | ForEach-Object { 'N' + $_ }
        Get-ClusterNetwork | ForEach-Object { Disable-LabNetwork $_.Name -Between $these -And $those }
        Wait-Lab 50s",
    ),
    (
        "64-hosts-split",
        "Use-LabPreset datacenter -Nodes 64 -Luns 20 -Vms 640 -Era 2022 -Seed 1
        $these = 1..40 | ForEach-Object { 'N' + $_ }
        $those = 41..64 | ForEach-Object { 'N' + $_ }
        Get-ClusterNetwork | ForEach-Object { Disable-LabNetwork $_.Name -Between $these -And $those }
        Wait-Lab 50s",
    ),
];

/// The lab after a script, in which nothing may fail.
pub(crate) fn play(script: &str) -> Session {
    let mut session = Session::new(Start { preset: Preset::Empty, seed: 1 });
    run(&mut session, script);
    session
}

pub(crate) fn run(session: &mut Session, script: &str) {
    let outcome = Shell::new().run(&format!("$ErrorActionPreference = 'Stop'\n{script}"), session);
    assert!(outcome.error.is_none(), "{script}\n{:?}", outcome.error);
}

pub(crate) fn situation(name: &str) -> Session {
    let (_, script) = SITUATIONS.iter().find(|(known, _)| *known == name).expect("there is such a situation");
    play(script)
}

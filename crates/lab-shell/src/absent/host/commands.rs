//! The cmdlets of a host that the console lacks.

use crate::absent::Absent;

pub(super) const COMMANDS: &[Absent] = &[
    (
        &["Import-VMInitialReplication"],
        "The lab sends an initial copy only over the network. Use Start-VMInitialReplication.",
    ),
    (
        &["*-VHDSnapshot"],
        "Checkpoints in the lab take space but hold no data. Get-VMSnapshot shows that space.",
    ),
    (
        &["Rename-VMSnapshot", "Rename-VMCheckpoint"],
        "The lab cannot rename a checkpoint. Set its name with Checkpoint-VM -SnapshotName.",
    ),
    (
        &["Suspend-VM"],
        "Invoke-LabFault VmPaused pauses a VM for 15 seconds. Save-VM stops it and keeps its state.",
    ),
    (
        &["Remove-VMSavedState"],
        "The lab discards a saved state only when the VM starts. Use Start-VM, then Stop-VM -TurnOff.",
    ),
    (
        &["Debug-VM", "Repair-VM", "*-VMTrace", "*-VMEventing"],
        "The lab runs no real hypervisor. Show-LabWhy explains what happened to a VM.",
    ),
    (
        &["Measure-VM", "*-VMResourcePool", "*-VMStoragePath", "Add-VMSwitch"],
        "The lab has no resource pools and no resource metering. Get-VM and Get-LabAvailability show a VM's figures.",
    ),
    (
        &["Set-VMSecurity*", "*-VMTPM", "*-VMKeyProtector"],
        "VMs in the lab have no TPM and are not shielded. Set-VMFirmware sets secure boot.",
    ),
    (
        &[
            "*-VMComPort",
            "*-VMFloppyDiskDrive",
            "New-VFD",
            "*-VMVideo",
            "*-VMRemoteFx*",
            "*-VMGpuPartitionAdapter",
            "*-VMHostPartitionableGpu",
            "*-VM*AssignableDevice",
        ],
        "VMs in the lab have only memory, processors, disks and adapters. Get-VM shows them.",
    ),
    (
        &["*-VMConnectAccess", "*-VMConsoleSupport", "Copy-VMFile", "vmconnect"],
        "Guests in the lab have no screen or files. Enter-PSSession connects to a guest.",
    ),
    (
        &["Remove-VMScsiController", "*-VMIdeController"],
        "The lab only lists and adds SCSI controllers. Get-VMHardDiskDrive shows where the disks are.",
    ),
    (
        &["*-VMGroup", "*-VMGroupMember", "*-VMHostCluster"],
        "The lab groups VMs and hosts only in a cluster. See New-ClusterGroupSet and Get-Cluster.",
    ),
    (&["*-VMHostNumaNode*"], "A host in the lab has one pool of memory. Get-VMHost shows it."),
    (
        &["*-VMSan", "*-VMFibreChannelHba"],
        "Each fabric is a virtual SAN with fixed port names here. Use New-LabFabric and Add-VMFibreChannelHba.",
    ),
    (
        &[
            "*-VM*SwitchExtension*",
            "*-VMNetworkAdapter*Acl",
            "*-VMNetworkAdapterRoutingDomainMapping",
            "Test-VMNetworkAdapter",
        ],
        "Virtual switches in the lab do not inspect packets. Disable-LabNetwork -Between blocks traffic.",
    ),
    (
        &["*-NetLbfoTeamNic"],
        "A team in the lab has one adapter. Add-VMNetworkAdapter -ManagementOS adds more on a virtual switch.",
    ),
    (&["Rename-NetLbfoTeam"], "A team in the lab keeps its name. Rename-NetAdapter renames its adapter."),
    (
        &["*-NetSwitchTeam*"],
        "The lab has no switch extensions. New-VMSwitch -EnableEmbeddedTeaming creates a team.",
    ),
    (
        &["Get-VMNetworkAdapterIsolation"],
        "The lab stores isolation as an access VLAN. Get-VMNetworkAdapterVlan shows it.",
    ),
    (
        &["*-NetQos*"],
        "The lab only adds and removes QoS settings. See New-NetQosPolicy and Enable-NetQosFlowControl.",
    ),
    (
        &["*-SmbMultichannel*", "Get-Smb*NetworkInterface"],
        "SMB in the lab always uses the fastest adapters. Get-SmbMultichannelConnection shows them.",
    ),
    (
        &["Mount-VHD", "Dismount-VHD", "Merge-VHD", "Optimize-VHD", "Set-VHD", "*-VHDSet", "*-DiskImage"],
        "Virtual disks in the lab have a size but no contents. Use Get-VHD and Resize-VHD.",
    ),
    (
        &["New-VirtualDisk", "Set-ResiliencySetting"],
        "New-Volume creates a virtual disk with its volume. Specify the resiliency there.",
    ),
    (
        &["*-StorageHealth*", "*-StorageEnclosure*", "*-StorageReliabilityCounter"],
        "The lab has no enclosures or drive counters. Get-HealthFault shows what is wrong.",
    ),
    (
        &[
            "*-ClusterS2D",
            "*-ClusterStorageSpacesDirect",
            "*-VirtualDisk*",
            "*-PhysicalDisk*",
            "*-PhysicalExtent*",
            "*-StoragePool",
            "*-*StorageTier*",
        ],
        "The lab lacks this part of Storage Spaces. Get-Command -Module Storage lists what it has.",
    ),
    (&["*-StorageHistory"], "The lab keeps no history of a drive's I/O. Get-PhysicalDisk shows its health."),
    (&["*-StorageQos*"], "The lab has no Storage QoS. Get-LabVMDiskLoad shows the I/O of a VM."),
    (&["*-StorageSetting"], "The lab has no policy for new disks. Set-Disk brings one online."),
    (
        &[
            "*-Storage*",
            "*-*MaskingSet",
            "*-InitiatorId",
            "*-TargetPort",
            "*-TargetPortal",
            "*-DiskStorageNodeView",
            "*-OffloadDataTransferSetting",
        ],
        "Arrays in the lab have no management provider. Use Get-LabArray, New-LabLun and Grant-LabLun.",
    ),
    (&["*-FileShare*"], "A share in the lab is a LUN of a file server. New-LabArray -Kind SMB creates one."),
    (
        &["Remove-PartitionAccessPath"],
        "The lab cannot remove a drive letter. Set-Partition -NewDriveLetter changes one.",
    ),
    (
        &[
            "Optimize-Volume",
            "Repair-Volume",
            "Debug-Volume",
            "*-VolumeCache",
            "*-VolumeCorruptionCount",
            "*-VolumeScrubPolicy",
            "*-FileIntegrity",
            "*-Dedup*",
            "Get-SupportedClusterSizes",
            "Get-SupportedFileSystems",
        ],
        "Volumes in the lab have no file system structures. Get-Volume shows space and health.",
    ),
    (&["Update-Disk"], "The lab has no disk cache. Update-HostStorageCache looks for new ones."),
    (
        &["Set-IscsiChapSecret", "Set-InitiatorPort"],
        "The lab sets these only at login. Pass -ChapSecret to Connect-IscsiTarget.",
    ),
    (
        &["*-IscsiVirtualDisk*", "*-IscsiTargetServer*"],
        "A target server in the lab has no snapshots or settings. Use New-IscsiVirtualDisk and Resize-IscsiVirtualDisk.",
    ),
    (
        &["*-MPIO*", "*-MSDSM*"],
        "Enable-MSDSMAutomaticClaim lets MPIO claim iSCSI disks, and Set-MSDSMGlobalDefaultLoadBalancePolicy sets its policy.",
    ),
    (
        &["Set-NetIPAddress", "*-NetIPInterface"],
        "An adapter in the lab has one static address. New-NetIPAddress replaces it.",
    ),
    (
        &[
            "*-NetAdapter*Offload",
            "*-NetAdapterAdvancedProperty",
            "*-NetAdapterDataPath*",
            "*-NetAdapterHardwareInfo",
            "*-NetAdapter*so",
            "*-NetAdapterPower*",
            "*-NetAdapterQos",
            "*-NetAdapterR*",
            "*-NetAdapterSriov*",
            "*-NetAdapterV*",
            "*-NetOffload*",
        ],
        "Adapters in the lab have few driver settings. Get-NetAdapterAdvancedProperty lists them.",
    ),
    (
        &[
            "*-NetRoute",
            "*-NetNeighbor",
            "*-NetCompartment",
            "*-NetIPv*Protocol",
            "*-NetPrefixPolicy",
            "*-NetTCP*",
            "*-NetUDP*",
            "*-NetTransportFilter",
            "*-DnsClient*",
            "ipconfig",
            "netsh",
        ],
        "The lab has no routers, sockets or DNS clients. Get-NetIPAddress shows the addresses.",
    ),
    (
        &["*-NetFirewall*"],
        "The lab models only the ports for live migration and remote administration. Set-LabHost opens them.",
    ),
];

//! Refusals about storage, from the array up to the VM.

use lab_units::{Bytes, Name};

use super::Refusal;
use super::table::refusals;

const FABRIC: &str = "facts: storage §1, §2";

refusals! {
    pub enum StorageRefusal in Refusal::Storage {
        DiskNotOffline { disk: u32, host: Name }
            => "Disk {disk} is online on {host}; only an offline disk can be passed through.",
            remedy "Run Set-Disk -IsOffline $true, or Stop-ClusterResource for a cluster disk.",
            rule "S3-28, S3-36";
        DiskInUse { lun: Name, vm: Name } => "The VM {vm} uses the disk {lun}.",
            remedy "Choose another disk, or detach it there first.", rule "facts: storage §7";
        PartitionSizeUnfit { disk: u32, least: Bytes, most: Bytes }
            => "A partition on disk {disk} must be {least} to {most}.",
            remedy "Use a size in this range.", rule "facts: storage §4";
        NotAnInitiator(host: Name, target: Name) => "{host} is not among the initiators of {target}.",
            remedy "Add it on the server with Set-IscsiServerTarget -InitiatorIds.", rule "facts: storage §1";
        InitiatorIdUnfit(id: Name) => "'{id}' does not identify an initiator.",
            remedy "Use IQN:, DNSName: or IPAddress: followed by the value.", rule "facts: storage §1";
        DiskNotPassedThrough { vm: Name, disk: u32 } => "{vm} does not use disk {disk} of its host.",
            remedy "List them with Get-VMHardDiskDrive.", rule "facts: storage §7";
        ControllerFull(vm: Name) => "The controllers of {vm} have no free slot.",
            remedy "A VM can have four IDE devices, including the DVD drive, and 256 SCSI disks.",
            rule "facts: storage §8";
        MovesWithDisk { role: Name, disk: Name }
            => "{role} is stored on {disk}, which only one node owns at a time. A move takes the disk offline and saves every VM on it.",
            remedy "Move it with -MigrationType Quick, or put the files on a Cluster Shared Volume.",
            rule "S1-11, facts: storage §5";
        PathNotClustered(path: Name)
            => "Disk path '{path}' is not a path to storage in the cluster or to storage that can be added to \
                the cluster. You must ensure this storage is available to every node in the cluster to make this \
                virtual machine highly available.",
            remedy "Set the DVD drive to None. For a disk, grant it to every node and rescan. Then refresh again.",
            rule "S3-38, S3-50, S3-51";
        PassThroughNotClustered { lun: Name, vm: Name }
            => "The configuration of {vm} cannot be refreshed, because its pass-through disk {lun} is not in the cluster.",
            remedy "Add the disk with Add-ClusterDisk, take it offline, and refresh again.",
            rule "facts: storage §7";
        NotBootable(vm: Name)
            => "{vm} has no boot disk. A generation 1 VM needs an IDE disk smaller than 2047.5 GB.",
            remedy "Attach a disk smaller than 2047.5 GB with -ControllerType IDE, or use a generation 2 VM, \
                    which boots from SCSI.",
            rule "S3-20, S3-21";
        DiskMissing { vm: Name, disk: u32, lun: Name, host: Name }
            => "Disk {disk} ({lun}), which is passed through to {vm}, cannot be reached from {host}.",
            remedy "Reconnect its target, or detach the disk with Remove-VMHardDiskDrive.",
            rule "facts: storage §7";
        NoMedium(vm: Name) => "The DVD drive of {vm} is empty.",
            remedy "Attach an ISO or the host's drive with Set-VMDvdDrive.", rule "S3-40";
        GuestInstalled(vm: Name) => "{vm} already has an operating system.",
            remedy "No action is needed.", rule "S3-41";
        WrongSecret(target: Name) => "Authentication failure: {target} does not accept that secret.",
            remedy "Enter the target's secret with -AuthenticationType ONEWAYCHAP -ChapSecret.",
            rule "facts: storage §1";
        NotConnected(target: Name) => "The initiator is not connected to {target}.",
            remedy "No action is needed.", rule "facts: storage §1";
        SessionInUse(lun: Name) => "The session is in use: the disk {lun} is online.",
            remedy "First take the disk offline, or remove it from the cluster.", rule "facts: storage §1";
        NoLicence(array: Name) => "The target software of {array} has no valid licence.",
            remedy "Load one: Set-LabArray -Licence Valid.", rule "S2-21, S2-24";
        NotHomeMade(array: Name) => "{array} is not a computer with target software.",
            remedy "Install target software on an iSCSI array with Set-LabArray -HomeMade.", rule "S2-09";
        NoPortals(array: Name) => "{array} has no portal on that network.",
            remedy "Add one with Set-LabArray -AddPortal. On Fibre Channel, the array must already have a fabric port.",
            rule "facts: storage §1";
        CsvForHyperV(disk: Name)
            => "{disk} is a Cluster Shared Volume, which only virtual machines may use here.",
            remedy "Use a disk from Available Storage.", rule "S1-17, S1-47; facts: storage §6";
        CsvForScaleOut(disk: Name) as "CsvForHyperV"
            => "{disk} is a Cluster Shared Volume, which a general-use file server cannot use.",
            remedy "Use a disk from Available Storage.", rule "S1-17, S1-47; facts: storage §6";
        ScaleOutShare(path: Name) => "The lab cannot store a VM or virtual disk on the scale-out share '{path}'.",
            remedy "Use the share's folder on the shared volume.", rule "this is a simplification";
        ScaleOutOptions(role: Name) => "{role} accepts no storage, members or start-up time.",
            remedy "Leave them out.", rule "facts: storage §6";
        WrongLogin(array: Name) => "The console of {array} does not accept that login.",
            remedy "The default login is root, with the password starwind.", rule "S2-23";
        TargetInUse(target: Name) => "A host is logged in at {target}.",
            remedy "Log out first: Disconnect-IscsiTarget.", rule "facts: storage §1";
        LunInUse(lun: Name) => "The LUN {lun} is in use.",
            remedy "Remove it from the cluster and its target, then mask it with Revoke-LabLun.",
            rule "facts: storage §1";
        IsFabric(network: Name) => "{network} is a Fibre Channel fabric.",
            remedy "Plug in an HBA with Add-LabHba.", rule FABRIC;
        NoFabric(network: Name) => "{network} is not a Fibre Channel fabric.",
            remedy "Create a fabric with New-LabFabric.", rule FABRIC;
        NotOnFabric(name: Name) => "{name} has no port on that fabric.",
            remedy "Plug in an HBA with Add-LabHba, or give a VM a port with Add-VMFibreChannelHba. An array \
                    gets its first port from New-LabArray -Network, and more from Set-LabArray -AddPortal.",
            rule FABRIC;
        NoZone(zone: Name) => "The fabric has no zone {zone}.",
            remedy "List them with Get-LabZone.", rule FABRIC;
        ZoneOneSided(zone: Name) => "The zone {zone} needs an initiator and a target.",
            remedy "Specify a host or VM, and an array.", rule FABRIC;
        NotAWwpn(text: Name) => "'{text}' is not a world-wide port name.",
            remedy "Use eight bytes: 21:00:00:24:ff:01:02:03.", rule FABRIC;
        NoNpiv(host: Name) => "No connected HBA of {host} on that fabric supports virtual ports (NPIV).",
            remedy "Connect one with Enable-LabNic, or add one with Add-LabHba -Npiv.", rule "S0-23, S3-14";
        TooManyHbas(vm: Name) => "{vm} already has four virtual Fibre Channel adapters.",
            remedy "Use one of its existing adapters.", rule "S0-24";
        SameDisk { disk: u32, first: u32 } => "Disk {disk} is the same as disk {first}, seen over another path.",
            remedy "Install Multipath-IO and restart. For iSCSI, also run Enable-MSDSMAutomaticClaim. Both paths then appear as one disk.",
            rule "facts: storage §2; that Windows keeps it offline is assumed";
    }
}

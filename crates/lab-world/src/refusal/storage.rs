//! Refusals about storage, from the array up to the VM.

use lab_units::{Bytes, Name};

use super::Refusal;
use super::table::refusals;

const FABRIC: &str = "facts: storage §1, §2";

refusals! {
    pub enum StorageRefusal in Refusal::Storage {
        DiskNotOffline { disk: u32, host: Name }
            => "Disk {disk} is online on {host}; only an offline disk can be passed through.",
            remedy "Take it offline: Set-Disk -IsOffline $true, or Stop-ClusterResource for a disk of the cluster.",
            rule "S3-28, S3-36";
        DiskInUse { lun: Name, vm: Name } => "The virtual machine {vm} uses the disk {lun}.",
            remedy "Choose another disk, or detach it there first.", rule "facts: storage §7";
        PartitionSizeUnfit { disk: u32, least: Bytes, most: Bytes }
            => "A partition on disk {disk} can have from {least} to {most}.",
            remedy "Give a size between these.", rule "facts: storage §4";
        NotAnInitiator(host: Name, target: Name) => "{host} is not among the initiators of {target}.",
            remedy "Add it on the server with Set-IscsiServerTarget -InitiatorIds.", rule "facts: storage §1";
        InitiatorIdUnfit(id: Name) => "'{id}' does not identify an initiator.",
            remedy "Write IQN:, DNSName: or IPAddress: and the value.", rule "facts: storage §1";
        DiskNotPassedThrough { vm: Name, disk: u32 } => "{vm} does not use disk {disk} of its host.",
            remedy "List them with Get-VMHardDiskDrive.", rule "facts: storage §7";
        ControllerFull(vm: Name) => "The controllers of {vm} have no free slot.",
            remedy "A VM can have four IDE devices, including the DVD drive, and 256 SCSI disks.",
            rule "facts: storage §8";
        MovesWithDisk { role: Name, disk: Name }
            => "{role} is stored on {disk}, which only one node owns at a time: the disk goes offline for the \
                move, and every virtual machine on it is saved.",
            remedy "Move it with -MigrationType Quick, or put the files on a Cluster Shared Volume.",
            rule "S1-11, facts: storage §5";
        PathNotClustered(path: Name)
            => "Disk path '{path}' is not a path to storage in the cluster or to storage that can be added to \
                the cluster. You must ensure this storage is available to every node in the cluster to make this \
                virtual machine highly available.",
            remedy "Set the DVD drive to None; grant a disk to every node, rescan there, and refresh again.",
            rule "S3-38, S3-50, S3-51";
        NotBootable(vm: Name)
            => "{vm} finds no disk to start from: a virtual machine of generation 1 needs one on virtual IDE, \
                smaller than 2047.5 GB.",
            remedy "Attach a disk smaller than 2047.5 GB with -ControllerType IDE, or use a generation 2 VM, \
                    which boots from SCSI.",
            rule "S3-20, S3-21";
        DiskMissing { vm: Name, disk: u32, lun: Name, host: Name }
            => "Disk {disk} ({lun}), which is passed through to {vm}, cannot be reached from {host}.",
            remedy "Connect its target again, or take the disk from the virtual machine with Remove-VMHardDiskDrive.",
            rule "facts: storage §7";
        NoMedium(vm: Name) => "There is no medium in the DVD drive of {vm}.",
            remedy "Attach an ISO or the host's drive with Set-VMDvdDrive.", rule "S3-40";
        GuestInstalled(vm: Name) => "A system is installed on the disk of {vm}.",
            remedy "Nothing needs to be done.", rule "S3-41";
        WrongSecret(target: Name) => "Authentication failure: {target} does not accept that secret.",
            remedy "Give the target's secret with -AuthenticationType ONEWAYCHAP -ChapSecret.",
            rule "facts: storage §1";
        NotConnected(target: Name) => "The initiator is not connected to {target}.",
            remedy "Nothing needs to be done.", rule "facts: storage §1";
        SessionInUse(lun: Name) => "The session is in use: the disk {lun} is online.",
            remedy "Take the disk offline, or out of the cluster, first.", rule "facts: storage §1";
        NoLicence(array: Name) => "The target software of {array} has no valid licence.",
            remedy "Load one: Set-LabArray -Licence Valid.", rule "S2-21, S2-24";
        NotHomeMade(array: Name) => "{array} is not a computer with target software.",
            remedy "Install target software on an iSCSI array with Set-LabArray -HomeMade.", rule "S2-09";
        NoPortals(array: Name) => "{array} has no portal on that network.",
            remedy "Give it one with Set-LabArray -AddPortal: on iSCSI, or on fabrics if it has a port on one.",
            rule "facts: storage §1";
        CsvForHyperV(disk: Name)
            => "{disk} is a Cluster Shared Volume, which only virtual machines may use here.",
            remedy "Give the role a disk of Available Storage.", rule "S1-17, S1-47; facts: storage §6";
        CsvForScaleOut(disk: Name) as "CsvForHyperV"
            => "{disk} is a Cluster Shared Volume, which a file server for general use cannot use.",
            remedy "Give the role a disk of Available Storage.", rule "S1-17, S1-47; facts: storage §6";
        ScaleOutShare(path: Name) => "The lab keeps no VM or virtual disk on the scale-out share '{path}'.",
            remedy "Use the share's folder on the shared volume.", rule "this is a simplification";
        ScaleOutOptions(role: Name) => "{role} takes no storage, machines or start-up time.",
            remedy "Leave them out.", rule "facts: storage §6";
        WrongLogin(array: Name) => "The console of {array} does not accept that login.",
            remedy "The default login is root, with the password starwind.", rule "S2-23";
        TargetInUse(target: Name) => "A host is logged in at {target}.",
            remedy "Log out first: Disconnect-IscsiTarget.", rule "facts: storage §1";
        LunInUse(lun: Name) => "The LUN {lun} is in use.",
            remedy "Take it from the cluster and its target, and mask it with Revoke-LabLun.",
            rule "facts: storage §1";
        IsFabric(network: Name) => "{network} is a Fibre Channel fabric.",
            remedy "Plug in an HBA with Add-LabHba.", rule FABRIC;
        NoFabric(network: Name) => "{network} is not a Fibre Channel fabric.",
            remedy "Make a fabric with New-LabFabric.", rule FABRIC;
        NotOnFabric(name: Name) => "{name} has no port on that fabric.",
            remedy "Plug in an HBA with Add-LabHba, or give a VM a port with Add-VMFibreChannelHba. An array \
                    gets its first port from New-LabArray -Network, and more from Set-LabArray -AddPortal.",
            rule FABRIC;
        NoZone(zone: Name) => "The fabric has no zone {zone}.",
            remedy "List them with Get-LabZone.", rule FABRIC;
        ZoneOneSided(zone: Name) => "The zone {zone} would hold no initiator, or no target.",
            remedy "Name a host or VM, and an array.", rule FABRIC;
        NotAWwpn(text: Name) => "'{text}' is not a world-wide port name.",
            remedy "Give eight bytes: 21:00:00:24:ff:01:02:03.", rule FABRIC;
        NoNpiv(host: Name) => "No connected HBA of {host} on that fabric supports virtual ports (NPIV).",
            remedy "Connect one with Enable-LabNic, or add one with Add-LabHba -Npiv.", rule "S0-23, S3-14";
        TooManyHbas(vm: Name) => "{vm} has four virtual Fibre Channel adapters already.",
            remedy "Use one of its existing adapters.", rule "S0-24";
        SameDisk { disk: u32, first: u32 } => "Disk {disk} is disk {first} again, seen over another path.",
            remedy "Install the feature Multipath-IO and restart; for iSCSI, also run Enable-MSDSMAutomaticClaim. Both paths are one disk then.",
            rule "facts: storage §2; that Windows keeps it offline is assumed";
    }
}

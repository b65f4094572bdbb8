//! Refusals about settings of VMs, space, the directory, upgrades, updating and removal.

use lab_units::{Name, WindowsVersion};

use super::Refusal;
use super::table::refusals;

refusals! {
    pub enum UpkeepRefusal in Refusal::Upkeep {
        VersionNotSupported(vm: Name, host: Name)
            => "{host} does not support the configuration version of {vm}.",
            remedy "Get-VMHostSupportedVersion lists the supported versions.", rule "facts: upgrade §6";
        NoIde(vm: Name) => "{vm} is a generation 2 VM and has no IDE controller.",
            remedy "Use the SCSI controller; generation 2 boots from it.", rule "facts: upgrade §6";
        SwitchInUse(vm: Name) => "The lab cannot change this switch while {vm} is connected to it.",
            remedy "Move the VM away, or use Disconnect-VMNetworkAdapter.", rule "this is a simplification";
        HasCheckpoints(vm: Name) => "The checkpoints of {vm} depend on this disk.",
            remedy "Delete them first with Remove-VMSnapshot.", rule "the lab";
        VhdIsShared(path: Name) => "{path} has been shared, so the lab can attach it only as a shared disk.",
            remedy "Add -SupportPersistentReservations.", rule "the lab";
        MountPointFixed(path: Name)
            => "The lab can rename {path} only in place, before a VM, virtual disk, share or cloud uses it.",
            remedy "Rename it right after Add-ClusterSharedVolume or New-Volume.",
            rule "facts: space §2; that a volume in use keeps its folder is a simplification";
        VmIsWired(vm: Name)
            => "The lab cannot change the name or this adapter of {vm}: a guest or a cloud relies on it.",
            remedy "Use a VM without a guest, in a lab without a cloud.", rule "this is a simplification";
        StartTooLong => "A VM must start within a day.",
            remedy "Use a shorter time.", rule "facts: roles §2";
        MemoryOrder => "The startup memory must lie between the minimum and the maximum.",
            remedy "Change one of the three.", rule "facts: memory §1";
        MemoryRangeNarrows(vm: Name)
            => "While {vm} runs, you can only lower its minimum memory or raise its maximum.",
            remedy "Shut it down first.", rule "facts: memory §2";
        TooManyProcessors { vm: Name, needed: u32, host: Name, has: u32 }
            => "{vm} has {needed} virtual processors, but {host} has only {has} logical ones.",
            remedy "Turn the VM off and lower the count with Set-VMProcessor, or use a larger host.",
            rule "facts: hyper-v §1";
        SettingUnfit(setting: &'static str, value: Name) => "'{value}' is not a valid value for {setting}.",
            remedy "The cmdlet's help lists the valid values.", rule "the lab";
        VmStuck(vm: Name) => "The worker process of {vm} does not answer.",
            remedy "Turn the VM off, which ends the process.", rule "facts: roles §8";
        VmLocked(vm: Name) => "{vm} is locked while a backup runs.",
            remedy "End the backup with Clear-LabFault BackupRunning.", rule "facts: space §1";
        VolumeFull(lun: Name) => "The volume {lun} is full.",
            remedy "Delete checkpoints, move files away, or enlarge it with Resize-LabLun.",
            rule "facts: space §1";
        NoCheckpointOfDisk(vm: Name)
            => "{vm} has a pass-through or shared disk, so it cannot have checkpoints.",
            remedy "Detach that disk first.", rule "facts: space §1";
        TooManyCheckpoints(vm: Name) => "{vm} has 50 checkpoints, which is the limit.",
            remedy "Delete one first.", rule "facts: space §1";
        LunShrinks(lun: Name) => "{lun} is already at least that large.",
            remedy "Use a larger size.", rule "facts: space §1";
        NotAuthenticated(from: Name, to: Name) => "{from} cannot authenticate to {to}.",
            remedy "Both hosts must be in the domain and reach a domain controller.",
            rule "facts: directory §2";
        CredSspIsLocal(host: Name)
            => "{host} uses CredSSP, which cannot pass on the credentials of a remote administrator (0x8009030D).",
            remedy "Switch to Kerberos with Set-VMHost, or sign in there with Set-LabHost -SignedIn $true.",
            rule "facts: directory §2";
        CredentialGuard(host: Name)
            => "{host} uses CredSSP, which Credential Guard blocks in Windows Server 2025 and later.",
            remedy "Switch that host to Kerberos with Set-VMHost -VirtualMachineMigrationAuthenticationType.",
            rule "facts: directory §2";
        NoDelegation(host: Name)
            => "{host} may not pass your credentials on to the destination (0x8009030E).",
            remedy "Set up constrained delegation with Set-LabHost -Delegation $true.",
            rule "facts: directory §2";
        ClockSkew(host: Name) => "Kerberos refuses {host}: its clock is more than five minutes off.",
            remedy "Correct it with Set-LabHost -Clock 0s.", rule "facts: directory §2";
        NameOffline(cluster: Name)
            => "The name {cluster} is unreachable because the Cluster Name resource is not online.",
            remedy "Use a node's name instead.", rule "facts: directory §1";
        ObjectDeleted(cluster: Name) => "Active Directory has no computer object {cluster}.",
            remedy "Restore it with Restore-ADObject, then repair the name.", rule "facts: directory §1";
        NoShareWitness(cluster: Name) => "{cluster} has no file share witness.",
            remedy "Set-ClusterQuorum -FileShareWitness gives it one.", rule "facts: changes §2";
        NoOwnDisk(vm: Name) => "{vm} was not created with a virtual disk.",
            remedy "Choose a VM that was.", rule "the lab";
        NoLogonRight(host: Name) => "VMs may not log on as a service on {host} (0x80070569).",
            remedy "Run gpupdate /force on that host, and correct the policy.", rule "facts: changes §4";
        DiskAccessDenied(vm: Name) => "{vm} has no permission to open its virtual disk (0x80070005).",
            remedy "Grant its account full control of the file with icacls.", rule "facts: changes §5";
        NodeTooOld(host: Name, level: Name)
            => "{host} would be older than the cluster's functional level, {level} (1547).",
            remedy "Upgrade the host with Update-LabHost. A level cannot be lowered.",
            rule "facts: upgrade §1";
        NodeTooNew(host: Name, level: Name)
            => "{host} would be more than one version ahead of the cluster, which is at {level}.",
            remedy "Upgrade one version at a time, and raise the functional level in between.",
            rule "facts: upgrade §1";
        NodeNotDrained(host: Name) => "{host} is an active node.",
            remedy "Drain it or evict it before you upgrade it.", rule "facts: upgrade §1";
        LevelMixed(host: Name)
            => "The functional level cannot be raised while {host} runs another version (1664).",
            remedy "Upgrade or evict that node first.", rule "facts: upgrade §1";
        LevelNotRaised(vm: Name)
            => "{vm} keeps its version until the functional level of the cluster is raised.",
            remedy "Upgrade all nodes, then run Update-ClusterFunctionalLevel.", rule "facts: upgrade §6";
        // These three share their codes with the general refusals, because scripts test for those.
        LevelTooLow { property: Option<&'static str>, level: WindowsVersion, since: WindowsVersion }
            as if property.is_none() { "NotInThisVersion" } else { "PropertyNotInThisVersion" }
            => "{} needs the {since} functional level, but the cluster is at {level}."
                (property.unwrap_or("This")),
            remedy "Once every node runs that version, raise the level with Update-ClusterFunctionalLevel.",
            rule "facts: upgrade §1";
        ServiceDisabled(host: Name)
            => "The cluster service of {host} cannot start, because its startup type is Disabled.",
            remedy "Enable it with Set-Service ClusSvc -StartupType Automatic.", rule "facts: membership §3";
        BackupRunning(host: Name) => "A backup is already running on {host}.",
            remedy "Wait for it, or end it with Stop-WBJob.", rule "facts: storage §6";
        NoBackup(host: Name) => "No backup is running on {host}.",
            remedy "Get-WBJob -Previous 1 shows the last one.", rule "facts: storage §6";
        StorageLost(vm: Name, host: Name) => "{host} cannot reach the storage of {vm}.",
            remedy "Get-ClusterSharedVolume and Get-Disk show its state.", rule "the lab";
        DiskNotMounted(disk: Name) => "{disk} cannot go into maintenance, because no node has it mounted.",
            remedy "Bring it online with Start-ClusterResource. Detach a pass-through disk first.",
            rule "facts: storage §5";
        MigrationsBlocked(host: Name) => "{host} does not accept live migrations.",
            remedy "Run Enable-VMMigration there.", rule "facts: migration §2";
        DisksStay(vm: Name, host: Name) => "{vm} has a pass-through disk or a path to the SAN that it cannot use on {host}.",
            remedy "Detach that disk first.", rule "facts: migration §2";
        MovedByCluster(vm: Name) as "VmClustered" => "{}" (Refusal::VmClustered(vm.clone())),
            remedy "Move it with Move-ClusterVirtualMachineRole.", rule "S1-55";
        FilesOnClusterDisk(vm: Name) as "VmClustered"
            => "The lab cannot move the files of {vm} off a disk that belongs to its role.",
            remedy "Remove its role with Remove-ClusterGroup, move the files, and add the role again.",
            rule "this is a simplification";
        RunInProgress => "An updating run is in progress.",
            remedy "Wait for it, or end it with Stop-CauRun.", rule "facts: updating §1";
        NoRun => "No updating run is in progress.",
            remedy "Start one with Invoke-CauRun.", rule "facts: updating §1";
        OptionOutOfRange(name: &'static str, low: u32, high: u32)
            => "{name} must be between {low} and {high}.",
            remedy "Use a value in that range.", rule "facts: updating §1";
        StartDateTooFar => "StartDate must be within 100 years of 2026.",
            remedy "Get-Date shows the lab's date.", rule "the lab";
        NoUpdatingRole => "The cluster has no self-updating role.",
            remedy "Add it with Add-CauClusterRole.", rule "facts: updating §2";
        UpdatingRoleExists(role: Name) => "The cluster already has the self-updating role {role}.",
            remedy "Set-CauClusterRole changes its settings.", rule "facts: updating §2";
        UpdatingRoleOffline(role: Name) => "The self-updating role {role} is not online.",
            remedy "Enable-CauClusterRole brings it online.", rule "facts: updating §2";
        NotARole(group: Name) => "{group} is part of the cluster itself, not a role.",
            remedy "Remove-ClusterResource removes a disk, and Remove-Cluster the whole cluster.",
            rule "facts: roles §12";
        RoleBusy(role: Name) => "{role} is starting, stopping, moving or unmonitored.",
            remedy "Wait and try again.", rule "facts: roles §12";
        DiskNeeded(disk: Name) => "{disk} is the witness, a shared volume or part of a role.",
            remedy "Return it to Available Storage first.", rule "facts: roles §12";
        RoleUsesDisks(role: Name) => "The lab cannot remove the disks of {role} from a running VM.",
            remedy "Stop the role first.", rule "this is a simplification";
        ClusterHasRoles(role: Name) => "The cluster still has roles, such as {role}.",
            remedy "Remove them first with Remove-ClusterGroup -RemoveResources.", rule "facts: roles §12";
        NodeNotCleaned(host: Name, cluster: Name)
            => "{host} was off when it was evicted, so it is still configured for {cluster}.",
            remedy "Run Clear-ClusterNode on it first.", rule "facts: roles §12";
        VmIsRole(vm: Name) => "{vm} is a clustered role.",
            remedy "Remove the role first with Remove-ClusterGroup -RemoveResources.",
            rule "facts: roles §12";
        VmHasGuest(vm: Name) => "The lab cannot delete {vm}, because it runs a simulated guest.",
            remedy "Turn it off instead.", rule "this is a simplification";
    }
}

//! Refusals about guests, their shared disks and their services.

use lab_units::Name;

use super::Refusal;
use super::table::refusals;

refusals! {
    pub enum GuestRefusal in Refusal::Guest {
        NoGuest(vm: Name) => "The lab does not simulate Windows inside {vm}.",
            remedy "Install a guest with Install-LabGuest -Era.", rule "the lab";
        GuestThere(vm: Name) => "{vm} already has a guest.",
            remedy "Create another VM for another version of Windows.", rule "the lab";
        GuestOff(vm: Name) => "The VM {vm} is off.",
            remedy "Start it and wait until Windows has booted.", rule "the lab";
        GuestPaused(vm: Name) => "The VM {vm} is paused or saved.",
            remedy "Wait until it runs again, or start it.", rule "facts: guest-clusters §5";
        GuestHangs(vm: Name) => "The guest of {vm} hangs, so it cannot shut down.",
            remedy "Turn it off with Stop-VM -TurnOff.", rule "the lab";
        NoShutdownService(vm: Name) => "{vm} cannot be shut down, because its Shutdown integration service is disabled.",
            remedy "Enable it with Enable-VMIntegrationService, shut the guest down from inside, or use Stop-VM -TurnOff.",
            rule "facts: hyper-v §7";
        VmPaused(vm: Name) => "The VM {vm} is paused.",
            remedy "It resumes when its storage and cluster are back. After a full volume, use Resume-VM.",
            rule "facts: membership §5";
        NotAHost(vm: Name) => "{vm} is a guest, but this command needs a host.",
            remedy "Add adapters to a guest with Add-VMNetworkAdapter or Add-VMFibreChannelHba. The lab has no nested Hyper-V.",
            rule "the lab";
        HostsAndGuests => "A cluster in the lab cannot mix hosts and guests.",
            remedy "Specify only hosts or only guests.", rule "the lab";
        HostInUse(host: Name) => "{host} has a guest or a service that exists nowhere else.",
            remedy "Move the VM to another host first, or leave this host switched off.", rule "the lab";
        NoFilter(host: Name) => "The lab has no performance filter on {host}.",
            remedy "No action is needed. The filter affects only clustered 2012 hosts.",
            rule "facts: guest-clusters §2";
        NoSuchVhd(path: Name) => "There is no virtual disk at '{path}'.",
            remedy "Create it with New-VHD.", rule "the lab";
        VhdFormat(path: Name) => "'{path}' has the wrong file extension.",
            remedy "A virtual disk ends in .vhdx, .vhds or .vhd; guests cannot share a .vhd.",
            rule "facts: guest-clusters §4";
        VhdNotShareable(path: Name) => "'{path}' is on storage that does not support shared virtual disks.",
            remedy "Put it on a Cluster Shared Volume or an SMB 3.0 share.", rule "facts: guest-clusters §4";
        VhdAttached(path: Name, vm: Name) => "'{path}' is attached to {vm}.",
            remedy "Shut the VMs down and remove the disk from each with Remove-VMHardDiskDrive.",
            rule "facts: guest-clusters §4";
        VhdNotAttached(path: Name, vm: Name) => "'{path}' is not a shared disk of {vm}.",
            remedy "List its disks with Get-VMHardDiskDrive.", rule "the lab";
        VhdxInUse(path: Name) => "The shared VHDX '{path}' cannot be resized while one of its VMs runs.",
            remedy "Shut all of them down, or use a VHD Set (2016 and later).",
            rule "facts: guest-clusters §4";
        VhdShrinks(path: Name) => "'{path}' is already larger, and the lab cannot shrink disks.",
            remedy "Use a larger size.", rule "this is a simplification";
        VhdStays(vm: Name) => "The storage of {vm} cannot be moved, because it has a shared virtual disk.",
            remedy "Remove the shared disk first. Live migration of the VM itself works.",
            rule "facts: guest-clusters §4";
        NotALun(path: Name) => "'{path}' is a virtual disk, not a LUN of the array.",
            remedy "Use Add-VMHardDiskDrive and Remove-VMHardDiskDrive.", rule "the lab";
        NoService(vm: Name) => "No service is running in {vm}.",
            remedy "Get-LabService shows where services run; New-LabService creates one.", rule "the lab";
        StorageNeedsCluster => "Only a clustered service has shared storage.",
            remedy "Omit the storage. Each load-balanced member has its own copy.",
            rule "facts: guest-clusters §7";
        TooManyMembers => "Network Load Balancing has at most 32 members.",
            remedy "Use fewer members.", rule "facts: guest-clusters §7";
        StartTooSlow => "A service must start within three minutes.",
            remedy "Use a shorter start-up time.", rule "the lab";
    }
}

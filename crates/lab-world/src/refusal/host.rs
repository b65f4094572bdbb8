//! Refusals about a host's hardware, power and domain.

use lab_units::{Bytes, Name, WindowsVersion};

use super::Refusal;
use super::table::refusals;

refusals! {
    pub enum HostRefusal in Refusal::Host {
        NoVirtualization(host: Name)
            => "Hyper-V cannot be installed: the processor of {host} has no hardware virtualisation.",
            remedy "Install the role on a host whose processor has it.", rule "S2-04";
        Only64Bit(version: WindowsVersion) => "{version} runs on 64-bit processors only.",
            remedy "Use a 64-bit processor.", rule "S2-06";
        MemoryTooSmall { host: Name, memory: Bytes, vms: Bytes, reserve: Bytes }
            => "{memory} is too little for {host}. Its running VMs use {vms}, and it reserves {reserve}.",
            remedy "Give it more memory, or first move or stop some of its VMs.", rule "facts: hyper-v §6";
        MemoryOfGuest(guest: Name) => "{guest} is a VM, so Hyper-V sets its memory.",
            remedy "Change it with Set-VMMemory.", rule "the lab";
        NotInDomain(host: Name) => "{host} is not in a domain.",
            remedy "Join it with Add-Computer.", rule "S2-16; facts: validation §5";
        DomainPolicy(host: Name) => "The firewall of {host} is set by its domain.",
            remedy "Run Remove-Computer, then Set-LabHost -RemoteAccess, then Add-Computer.",
            rule "S2-15";
        NoRemoteAccess(host: Name) => "The firewall of {host} blocks remote administration.",
            remedy "Allow it before the host joins the domain: Set-LabHost -RemoteAccess Allowed.",
            rule "S2-14";
        Starting(host: Name) as "HostStarting" => "{host} is starting.",
            remedy "Wait until it has started.", rule "the lab";
        ShuttingDown(host: Name) as "HostShuttingDown" => "{host} is shutting down.",
            remedy "Wait until it is off, then run Start-LabHost.", rule "the lab";
        AlreadyOff(host: Name) as "HostAlreadyOff" => "{host} is already off.",
            remedy "No action is needed.", rule "the lab";
        DomainNameUnfit(name: Name) => "'{name}' is not a valid domain name.",
            remedy "Use letters, digits and hyphens, as in contoso.com.", rule "the lab";
        AdapterInSwitch(adapter: Name, switch: Name)
            => "The adapter {adapter} belongs to the virtual switch {switch}.",
            remedy "Use another adapter, or remove that switch with Remove-VMSwitch.", rule "facts: membership §2";
        MixedDomain(host: Name)
            => "{host} is not in a domain, but another host is. A cluster cannot mix the two.",
            remedy "Join it with Add-Computer, or remove every node from the domain with Remove-Computer.",
            rule "S2-16";
    }
}

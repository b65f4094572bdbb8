//! The wire tables of teams, VLANs and limits. The rules of `commands.rs` hold here too.

use lab_world::converged::{
    AdapterChange, Algorithm, BandwidthChange, Endpoint, ExternalSwitch, NetworkEdit, Reservation,
    SmbCategory, Stream, TeamChange, TeamMode,
};

use super::cells::{Cell, Reader, Unreadable, Writer};
use super::table::{coded, record};

coded! { NetworkEdit {
    0 => AddTeam { host, name, members, mode, algorithm };
    1 => ChangeTeam(host, team, change);
    2 => RemoveTeam(host, team);
    3 => AddSwitch(switch);
    4 => DefaultFlow(host, switch, change);
    5 => ChangeAdapter(host, nic, change);
    6 => VmBandwidth(vm, adapter, change);
    7 => SmbLimit(host, category, limit);
    8 => StartStream(stream);
    9 => StopStream(name);
} }
coded! { TeamChange {
    0 => Mode(mode); 1 => Algorithm(algorithm); 2 => Add(nic); 3 => Remove(nic); 4 => Members(nics); 5 => Standby(nic, on);
} }
coded! { AdapterChange {
    0 => Vlan(setting); 1 => Bandwidth(change); 2 => Mapping(member); 3 => Frame(bytes); 4 => PortVlans(list);
} }
coded! { BandwidthChange { 0 => Weight(weight); 1 => Absolute(rate); 2 => Maximum(rate); } }
coded! { TeamMode { 0 => SwitchIndependent; 1 => Static; 2 => Lacp; } }
coded! { Algorithm { 0 => TransportPorts; 1 => IpAddresses; 2 => MacAddresses; 3 => HyperVPort; 4 => Dynamic; } }
coded! { Reservation { 0 => Absolute; 1 => Weight; 2 => None; } }
coded! { SmbCategory { 0 => Default; 1 => VirtualMachine; 2 => LiveMigration; } }
coded! { Endpoint { 0 => Adapter(nic); 1 => Vm(vm, adapter); } }
record! { ExternalSwitch { host, name, members, is_team, is_shared, reservation, allows_lbfo } }
record! { Stream { name, from, to, connections, rate } }

//! The wire tables of sites and replication. The rules of `commands.rs` hold here too.

use lab_world::preset::Protection;
use lab_world::sites::{
    Action, Authorization, Group, Link, Listener, Member, Mode, Order, PartnershipSpec, Server, Settings,
    Side, SiteId, VolumeAction, VolumeSettings,
};

use super::cells::{Cell, Reader, Unreadable, Writer};
use super::table::{coded, record, wrapped};

coded! { Order {
    0 => AddSite(name);
    1 => Place(member, site);
    2 => SetLink(link);
    3 => SetListener(host, listener);
    4 => Authorize(host, entry);
    5 => Revoke(host, server);
    6 => AddBroker(role);
    7 => Enable { vm, server, settings, excluded };
    8 => Vm { vm, is_extended, action };
    9 => AddPartnership(spec);
    10 => Volume(volume, action);
    11 => RemoveGroup(volume);
} }

coded! { Action {
    0 => Set(settings);
    1 => StartInitialCopy(delay);
    2 => StopInitialCopy;
    3 => Suspend;
    4 => Resume;
    5 => Resynchronize;
    6 => StopResynchronizing;
    7 => Remove;
    8 => ResetStatistics;
    9 => Prepare;
    10 => TestFailover(point);
    11 => FailOver(point);
    12 => CancelFailover;
    13 => CompleteFailover;
    14 => Reverse;
    15 => BecomeReplica;
    16 => SetFailoverAddress(address);
} }

coded! { VolumeAction {
    0 => Set(settings);
    1 => Reverse(owner);
    2 => Suspend(side);
    3 => Resume;
    4 => Remove;
} }

coded! { Member {
    0 => Host(host);
    1 => Array(array);
    2 => Network(network);
} }

coded! { Server {
    0 => Host(host);
    1 => Broker(role);
} }

coded! { Side {
    0 => Primary;
    1 => Replica;
} }

coded! { Mode {
    0 => Synchronous;
    1 => Asynchronous;
} }

coded! { Protection {
    0 => HyperV;
    1 => Synchronous;
    2 => Asynchronous;
    3 => None;
} }

record! { Link { bandwidth, round_trip } }
record! { Listener { is_enabled, port, accepts_any_server, folder } }
record! { Authorization { server, folder, trust_group } }
record! { Settings { port, interval, history, snapshot_hours, is_compressed, resyncs_automatically, resync_window } }
record! { VolumeSettings { mode, rpo, log_size } }
record! { Group { name, host, log } }
record! { PartnershipSpec { source, volume, destination, copy, settings, is_seeded } }
wrapped!(SiteId);

//! The state of a service as a digest: fixed widths and a fixed order, cheap even with thousands of groups.

use lab_kernel::{Digest, Digestible};

use crate::database::{Database, Group, GroupKind, VoteConfig};
use crate::running::Running;
use crate::service::ClusterService;

impl Digestible for ClusterService {
    fn write(&self, digest: &mut Digest) {
        let Self { me, stored, routes, adapters, serial, running } = self;
        digest.u32(me.0);
        digest.bool(stored.is_some());
        if let Some(stored) = stored {
            digest.add(stored.as_ref());
        }
        digest.plain(routes);
        digest.plain(adapters);
        digest.u64(*serial);
        digest.bool(running.is_some());
        if let Some(running) = running {
            digest.add(running.as_ref());
        }
    }
}

impl Digestible for Running {
    fn write(&self, digest: &mut Digest) {
        let Self {
            me,
            db,
            membership,
            hosting,
            disks,
            deadlines,
            leaving,
            stops_cluster,
            witness,
            leader,
            memory,
            memory_use,
            unreachable_disks,
            locked_vms,
            waiting,
            orders,
            serial,
            stopped,
            networks,
            failures,
            start_timers,
            joined,
            hour,
            version,
            keeps_offline,
            reported_failures,
        } = self;
        // Between two steps, the rest of the replica follows from the database.
        digest.add(db.as_ref());
        memory_use.iter().for_each(|memory_use| digest.plain(memory_use));
        digest.plain(&(unreachable_disks, locked_vms));
        digest.plain(&(me, membership, hosting, disks, deadlines, leaving, witness, leader, memory, waiting));
        digest.plain(&(
            orders,
            serial,
            stopped,
            networks,
            failures,
            start_timers,
            joined,
            hour,
            version,
            keeps_offline,
        ));
        digest.bool(*stops_cluster);
        reported_failures.iter().filter(|(_, (tag, _))| *tag == db.tag).for_each(|it| digest.plain(&it));
    }
}

impl Digestible for Database {
    fn write(&self, digest: &mut Digest) {
        let Self {
            tag,
            promised,
            version,
            nodes,
            witness,
            witness_stopped,
            share_failed,
            disk_only,
            dynamic_quorum,
            lower_priority,
            properties,
            deadlines,
            votes,
            prior_votes,
            interfaces,
            networks,
            groups,
            built_ins,
            affinity,
            sets,
            domains,
            tasks,
        } = self;
        digest.u64(tag.epoch);
        digest.u64(tag.change);
        digest.u64(*promised);
        digest.plain(&(version, nodes, witness, lower_priority, deadlines));
        digest.plain(properties);
        digest.bool(*witness_stopped);
        digest.bool(*share_failed);
        digest.bool(*disk_only);
        digest.bool(*dynamic_quorum);
        digest.add(votes);
        digest.add(prior_votes);
        digest.plain(&(interfaces, networks, built_ins, affinity, sets, domains, tasks));
        digest.len(groups.len());
        for (id, group) in groups.iter() {
            digest.u32(id.0);
            digest.add(group);
        }
    }
}

impl Digestible for VoteConfig {
    fn write(&self, digest: &mut Digest) {
        let Self { nodes, witness, disk_only } = self;
        digest.u64(nodes.bits());
        digest.u32(witness.0);
        digest.bool(*disk_only);
    }
}

impl Digestible for Group {
    fn write(&self, digest: &mut Digest) {
        let Self { kind, owner, wanted, state, priority, preferred, possible, policy, drained_from, waits } =
            self;
        digest.add(kind);
        digest.u32(owner.0);
        digest.u8(*wanted as u8);
        digest.u8(*state as u8);
        digest.u32(*priority);
        digest.len(preferred.len());
        preferred.iter().for_each(|node| digest.u32(node.0));
        digest.u64(possible.bits());
        digest.plain(&(policy, drained_from, waits));
    }
}

impl Digestible for GroupKind {
    fn write(&self, digest: &mut Digest) {
        match self {
            Self::Core => digest.u8(0),
            Self::Service(disks) => digest.plain(&(6_u8, disks)),
            Self::Disk(lun) => {
                digest.u8(1);
                digest.u32(lun.0);
            }
            Self::Csv(csv, lun) => {
                digest.u8(2);
                digest.u32(csv.0);
                digest.u32(lun.0);
            }
            Self::Vm(vm, memory) => {
                digest.u8(3);
                digest.u32(vm.0);
                digest.u64(memory.0);
            }
            Self::WithDisks { files, whole, vms } => {
                digest.u8(5);
                digest.plain(&(files, whole, vms));
            }
        }
    }
}

//! The traffic that currently shares a migration's link.

pub mod ports;

use lab_units::{BitsPerSec, MigrationId, Name};
use lab_world::World;
use lab_world::traffic::{PortUse, Sender};

/// The fuller of the two ports that a migration goes through.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkView {
    /// The port's description: `out of HV1 on Migration`.
    pub port: String,
    /// The link's capacity.
    pub capacity: BitsPerSec,
    /// The senders that use it.
    pub senders: Vec<SenderRow>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SenderRow {
    /// The VM that the bytes belong to; for a repair, the host that receives them; for test traffic, its name.
    pub vm: Name,
    pub what: What,
    pub rate: BitsPerSec,
}

/// A kind of traffic on a migration's link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum What {
    /// The migration's own memory copy.
    This,
    /// The memory of another VM.
    OtherMemory,
    /// Files that go to or come from storage.
    Files,
    /// Copies that Storage Spaces Direct repairs or rebalances.
    Repair,
    /// What Hyper-V Replica or Storage Replica sends.
    Replication,
    /// Test traffic.
    Test,
}

/// The link of a running migration; `None` if the migration has ended or its path is cut.
pub fn link(world: &World, id: MigrationId) -> Option<LinkView> {
    let migration = world.migrations.get(id).filter(|migration| migration.ended.is_none())?;
    let [out, into] = world.ports_of(id)?;
    let used = |port: &PortUse| port.senders.iter().map(|(_, rate)| rate.0).sum::<u64>();
    let (port, direction) = if used(&out) >= used(&into) { (out, "out of") } else { (into, "into") };
    let network = &world.networks[migration.network].name;
    Some(LinkView {
        port: format!("{direction} {} on {network}", world.host_name(port.host)),
        capacity: port.capacity,
        senders: port.senders.iter().map(|(sender, rate)| row(world, *sender, *rate, Some(id))).collect(),
    })
}

fn row(world: &World, sender: Sender, rate: BitsPerSec, this: Option<MigrationId>) -> SenderRow {
    let (vm, what) = match sender {
        Sender::Migration(id) => {
            let what = if Some(id) == this { What::This } else { What::OtherMemory };
            (world.vms[world.migrations[id].vm].name.clone(), what)
        }
        Sender::Transfer(vm) | Sender::Load(vm) => (world.vms[vm].name.clone(), What::Files),
        Sender::Stream(index) => (world.streams()[index as usize].name.clone(), What::Test),
        Sender::Replication(lab_world::sites::Subject::Vm(vm)) => {
            (world.vms[vm].name.clone(), What::Replication)
        }
        Sender::Replication(lab_world::sites::Subject::Volume(lun)) => {
            (world.lun_name(lun), What::Replication)
        }
        Sender::Repair(host) => (world.host_name(host), What::Repair),
    };
    SenderRow { vm, what, rate }
}

#[cfg(test)]
mod tests {
    use lab_cluster::{MoveKind, Order};
    use lab_kernel::{Engine, SimDuration};
    use lab_units::WindowsVersion;
    use lab_world::Command;
    use lab_world::preset::Preset;

    use super::*;

    fn wait(engine: &mut Engine<World>, millis: u64) {
        engine.advance_to(engine.now() + SimDuration::from_millis(millis), u64::MAX);
    }

    /// A lab in which the first `count` VMs have been live-migrating for a while.
    fn moving(count: usize) -> Engine<World> {
        let mut engine = Preset::TwoNodeCsv(WindowsVersion::Ws2012R2).start(1);
        let groups: Vec<_> = engine.model().vms.values().filter_map(|vm| vm.group).take(count).collect();
        for group in groups {
            let order = Order::Move { group, to: None, kind: MoveKind::Live };
            engine.submit(Command::Cluster(order)).expect("the order is admitted");
        }
        wait(&mut engine, 6_000);
        engine
    }

    #[test]
    fn single_migration_gets_its_reported_rate() {
        let engine = moving(1);
        let (id, migration) = engine.model().migrations.iter().next().expect("it is under way");
        let view = link(engine.model(), id).expect("it has a link");
        assert_eq!(view.senders.len(), 1, "{view:?}");
        assert_eq!((view.senders[0].what, view.senders[0].rate), (What::This, migration.rate));
        assert!(migration.rate.0 > 0 && view.senders[0].rate <= view.capacity, "{view:?}");
    }

    #[test]
    fn each_sender_has_its_own_rate_within_the_port_speed() {
        let engine = moving(2);
        for (id, migration) in engine.model().migrations.iter().filter(|(_, m)| m.ended.is_none()) {
            let view = link(engine.model(), id).expect("it has a link");
            let mine = view.senders.iter().find(|row| row.what == What::This);
            assert_eq!(mine.map(|row| row.rate), (migration.rate.0 > 0).then_some(migration.rate));
            assert!(view.senders.iter().map(|row| row.rate.0).sum::<u64>() <= view.capacity.0);
        }
    }

    #[test]
    fn a_migration_that_has_ended_has_no_link() {
        let mut engine = moving(1);
        wait(&mut engine, 600_000);
        let id = engine.model().migrations.ids().next().expect("there was one");
        assert_eq!(link(engine.model(), id), None);
    }
}

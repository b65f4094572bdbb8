//! A live migration that loses its frames, or takes the ports from storage (facts: networks A7, B7).

use lab_units::{BitsPerSec, MigrationId, NicId, VmId};
use lab_view::text::rate;
use lab_world::converged::SmbCategory;
use lab_world::state::{Migration, MigrationState};
use lab_world::traffic::{Direction, Sender, Traffic};
use lab_world::transport::Transport;

use super::finding::{Finding, Lab};
use crate::Obstacle;

/// A smaller loss of disk throughput is not worth a story.
const MIN_LOSS_PERCENT: u64 = 2;

impl Lab<'_> {
    /// Why a migration gets nothing through, although its hosts reach each other.
    pub(super) fn jumbo_frames(self, id: MigrationId) -> Option<Obstacle> {
        let world = self.world;
        let &Migration { from, to, network, transport, .. } =
            world.migrations.get(id).filter(|it| it.cut.is_some())?;
        world.hosts.get(from).and(world.hosts.get(to))?;
        let channels = match transport {
            Transport::Smb => world.smb_channels(from, to, SmbCategory::LiveMigration),
            Transport::TcpIp | Transport::Compression => {
                Vec::from_iter(world.nic_on(from, network).zip(world.nic_on(to, network)))
            }
        };
        let (own, peer) = channels.into_iter().find(|(own, peer)| world.talk(*own, *peer))?;
        self.small_frames(own, peer).or_else(|| self.small_frames(peer, own))
    }

    /// Of the VMs that fit, the one that loses the most disk throughput to live migrations.
    pub(super) fn slowed_storage(self, fits: &dyn Fn(VmId) -> bool) -> Option<Finding> {
        let world = self.world;
        world.migrations.values().rev().find(|it| it.state == MigrationState::Running)?;
        let loads = world.disk_loads().into_iter().map(|(vm, _)| vm);
        let short: Vec<VmId> = loads
            .filter(|vm| fits(*vm) && is_less(world.vms[*vm].disk_rate, world.vms[*vm].disk_load))
            .collect();
        if short.is_empty() {
            return None;
        }
        let (traffic, calm) = (world.traffic(), world.traffic_without_migrations());
        let rates = short
            .into_iter()
            .map(|vm| (vm, traffic.rate_of(Sender::Load(vm)), calm.rate_of(Sender::Load(vm))));
        let (vm, gets, could) = rates.filter(|it| is_less(it.1, it.2)).max_by_key(|it| it.2.0 - it.1.0)?;
        let (port, id, takes) = shared_port(&traffic, vm)?;
        let (name, wants, migration) = (&world.vms[vm].name, world.vms[vm].disk_load, &world.migrations[id]);
        let alone = if is_less(could, wants) {
            format!(" ({} without the migration)", rate(could))
        } else {
            String::new()
        };
        Some(Finding {
            headline: format!("A live migration slows the storage of {name}."),
            detail: format!(
                "{name} needs {} but gets {}{alone}. The migration of {} uses {} of their shared port, {}. {}",
                rate(wants),
                rate(gets),
                world.vms.get(migration.vm)?.name,
                rate(takes),
                self.adapter(port),
                self.limit_of(migration)
            ),
        })
    }

    /// Facts: networks B5, B6.
    fn limit_of(self, migration: &Migration) -> String {
        let limits =
            [migration.from, migration.to].map(|host| self.world.smb_limit(host, SmbCategory::LiveMigration));
        match (migration.transport, limits.into_iter().flatten().min()) {
            (Transport::Smb, Some(limit)) => {
                format!("The migration's SMB bandwidth limit of {} is too high.", rate(limit))
            }
            (Transport::Smb, None) => "The migration has no SMB bandwidth limit.".to_owned(),
            _ => "The migration does not use SMB, so no SMB bandwidth limit applies.".to_owned(),
        }
    }
}

const fn is_less(rate: BitsPerSec, than: BitsPerSec) -> bool {
    rate.0 < than.0 / 100 * (100 - MIN_LOSS_PERCENT)
}

/// The fullest port that a VM's disk I/O shares with a migration, and what that migration takes of it.
fn shared_port(traffic: &Traffic<'_>, vm: VmId) -> Option<(NicId, MigrationId, BitsPerSec)> {
    let ports = [Direction::Out, Direction::In]
        .into_iter()
        .flat_map(|way| traffic.ports_of(Sender::Load(vm), way).into_iter().map(move |nic| (nic, way)));
    let shared = ports.filter_map(|(nic, way)| {
        let shares = traffic.through(nic, way);
        let id = shares
            .iter()
            .find_map(|it| if let Sender::Migration(id) = it.sender { Some(id) } else { None })?;
        let takes = shares.iter().filter(|it| it.sender == Sender::Migration(id)).map(|it| it.rate.0).sum();
        let free = traffic.capacity(nic).0.saturating_sub(shares.iter().map(|it| it.rate.0).sum());
        Some((free, (nic, id, BitsPerSec(takes))))
    });
    shared.min_by_key(|(free, _)| *free).map(|(_, port)| port)
}

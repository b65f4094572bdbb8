//! Physical ports that virtual adapters share by their minimums and limits (facts: networks §3).

use lab_text::rate;
use lab_units::{BitsPerSec, HostId, MigrationId, Name, NicId};
use lab_world::World;
use lab_world::converged::{Endpoint, Reservation, SmbCategory};
use lab_world::state::Switch;
use lab_world::traffic::{Direction, Sender, Traffic};
use lab_world::transport::Transport;

use super::{SenderRow, row};

const DIRECTIONS: [Direction; 2] = [Direction::Out, Direction::In];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PortsView {
    pub ports: Vec<PortView>,
    /// The VMs on these ports whose disks are held back: name, what they get in all, and what they want.
    pub starved: Vec<(Name, BitsPerSec, BitsPerSec)>,
    /// A sentence for each limit.
    pub limits: Vec<String>,
}

/// A physical adapter, one way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PortView {
    /// `Out of N1 by NIC1`.
    pub name: String,
    pub capacity: BitsPerSec,
    pub lanes: Vec<Lane>,
}

/// The senders that have one minimum together.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lane {
    /// `SMB1, weight 50`. Empty on the way in, where no minimum counts.
    pub adapter: String,
    pub guaranteed: Option<BitsPerSec>,
    pub senders: Vec<SenderRow>,
}

/// Every port of a running migration; `None` if it has ended or its path is cut.
pub fn of_migration(world: &World, id: MigrationId) -> Option<PortsView> {
    let migration = world.migrations.get(id).filter(|it| it.ended.is_none())?;
    let (traffic, mut view) = (world.traffic(), PortsView::default());
    for direction in DIRECTIONS {
        for nic in traffic.ports_of(Sender::Migration(id), direction) {
            view.add_port(world, &traffic, (nic, direction), Some(id));
        }
    }
    let hosts = [migration.from, migration.to];
    view.limits.extend(hosts.into_iter().flat_map(|host| smb_limits(world, host)));
    let is_limited = hosts.iter().any(|it| world.smb_limit(*it, SmbCategory::LiveMigration).is_some());
    if is_limited && migration.transport != Transport::Smb {
        view.limits.push("This migration does not use SMB, so SMB limits do not apply.".into());
    }
    Some(view).filter(|it| !it.ports.is_empty())
}

/// A physical adapter both ways, with the host's idle adapters on it.
pub fn of_member(world: &World, nic: NicId) -> PortsView {
    let (traffic, mut view) = (world.traffic(), PortsView::default());
    for direction in DIRECTIONS {
        view.add_port(world, &traffic, (nic, direction), None);
    }
    view.limits.extend(smb_limits(world, world.nics[nic].host));
    view
}

/// `SMB1` for an adapter of a host, `Network Adapter of SQL1` for that of a VM.
pub fn endpoint_name(world: &World, end: &Endpoint) -> String {
    match end {
        Endpoint::Adapter(nic) => world.host_adapter_name(*nic).unwrap_or(&world.nics[*nic].name).to_string(),
        Endpoint::Vm(vm, name) => format!("{name} of {}", world.vms[*vm].name),
    }
}

impl PortsView {
    fn add_port(
        &mut self,
        world: &World,
        traffic: &Traffic<'_>,
        (nic, direction): (NicId, Direction),
        this: Option<MigrationId>,
    ) {
        let (capacity, is_out) = (traffic.capacity(nic), direction == Direction::Out);
        let minimums = is_out.then(|| Minimums::on(world, nic, capacity)).flatten();
        let mut lanes =
            minimums.as_ref().filter(|_| this.is_none()).map(Minimums::idle_lanes).unwrap_or_default();
        for share in traffic.through(nic, direction) {
            let lane = minimums
                .as_ref()
                .zip(share.adapter.as_ref())
                .map(|(all, end)| all.lane(end))
                .unwrap_or_default();
            let at = lanes.iter().position(|it| it.adapter == lane.adapter).unwrap_or_else(|| {
                lanes.push(lane);
                lanes.len() - 1
            });
            lanes[at].senders.push(row(world, share.sender, share.rate, this));
            add_once(&mut self.starved, starved_disk_load(world, traffic, share.sender));
            add_once(&mut self.limits, share.adapter.and_then(|end| describe_maximum(world, &end)));
        }
        if lanes.is_empty() {
            lanes.push(Lane::default());
        }
        let (way, nic) = (if is_out { "Out of" } else { "Into" }, &world.nics[nic]);
        self.ports.push(PortView {
            name: format!("{way} {} by {}", world.host_name(nic.host), nic.name),
            capacity,
            lanes,
        });
    }
}

/// The minimums that may compete on one physical adapter under a virtual switch.
struct Minimums<'a> {
    world: &'a World,
    member: NicId,
    switch: &'a Switch,
    mode: Reservation,
    capacity: BitsPerSec,
    sum: u64,
}

impl<'a> Minimums<'a> {
    /// Only an adapter that is mapped to another member is sure to stay away (facts: networks A2, B2).
    fn on(world: &'a World, member: NicId, capacity: BitsPerSec) -> Option<Self> {
        let switch = world.switch_with(world.team_with(member).map_or(member, |team| team.adapter))?;
        let host = world.nics[member].host;
        let mode = world.reservation_of(host, &switch.name);
        let is_elsewhere = |end: &&Endpoint| match end {
            Endpoint::Adapter(nic) => world
                .adapter_options(*nic)
                .mapping
                .is_some_and(|it| it != member && world.member_under(end) == Some(it)),
            Endpoint::Vm(..) => false,
        };
        let elsewhere: u64 = world
            .endpoints_on(host, switch)
            .iter()
            .filter(is_elsewhere)
            .map(|end| world.bandwidth_of(end).minimum(mode))
            .sum();
        Some(Self {
            world,
            member,
            switch,
            mode,
            capacity,
            sum: world.sum_of_minimums(host, switch) - elsewhere,
        })
    }

    fn idle_lanes(&self) -> Vec<Lane> {
        let (world, mut lanes) = (self.world, Vec::new());
        for end in world.endpoints_on(world.nics[self.member].host, self.switch) {
            let is_listed =
                matches!(end, Endpoint::Adapter(_)) || matches!(world.minimum_of(&end), Some((_, false)));
            add_once(
                &mut lanes,
                (is_listed && world.member_under(&end) == Some(self.member)).then(|| self.lane(&end)),
            );
        }
        lanes
    }

    fn lane(&self, end: &Endpoint) -> Lane {
        let name = endpoint_name(self.world, end);
        let Some((minimum, is_own)) = self.world.minimum_of(end) else {
            return Lane { adapter: name, ..Lane::default() };
        };
        let name = if is_own { name } else { "Default flow".to_owned() };
        let part =
            (u128::from(self.capacity.0) * u128::from(minimum) / u128::from(self.sum.max(minimum))) as u64;
        let (adapter, guaranteed) = match self.mode {
            Reservation::Weight => (format!("{name}, weight {minimum}"), part),
            Reservation::Absolute | Reservation::None => (name, part.min(minimum)),
        };
        let most = Some(self.world.bandwidth_of(end).maximum.0).filter(|it| is_own && *it > 0);
        Lane {
            adapter,
            guaranteed: Some(BitsPerSec(guaranteed.min(most.unwrap_or(guaranteed)))),
            senders: Vec::new(),
        }
    }
}

/// Less than one per cent is only rounding.
fn starved_disk_load(
    world: &World,
    traffic: &Traffic<'_>,
    sender: Sender,
) -> Option<(Name, BitsPerSec, BitsPerSec)> {
    let Sender::Load(vm) = sender else { return None };
    let (gets, vm) = (traffic.rate_of(sender), &world.vms[vm]);
    (gets.0 < vm.disk_load.0 / 100 * 99).then(|| (vm.name.clone(), gets, vm.disk_load))
}

fn describe_maximum(world: &World, end: &Endpoint) -> Option<String> {
    let most = world.bandwidth_of(end).maximum.0;
    (most > 0).then(|| format!("{} may send at most {}.", endpoint_name(world, end), rate(most)))
}

fn smb_limits(world: &World, host: HostId) -> impl Iterator<Item = String> {
    SmbCategory::ALL.into_iter().filter_map(move |category| {
        let limit = world.smb_limit(host, category)?;
        let what = match category {
            SmbCategory::Default => "storage between nodes",
            SmbCategory::VirtualMachine => "the disks of VMs over SMB",
            SmbCategory::LiveMigration => "live migration over SMB",
        };
        let by =
            if world.own_smb_limit(host, category) == Some(limit) { "" } else { " (set by the cluster)" };
        Some(format!("{} limits {what} to {}{by}.", world.host_name(host), rate(limit.0)))
    })
}

fn add_once<T: PartialEq>(all: &mut Vec<T>, new: Option<T>) {
    all.extend(new.filter(|it| !all.contains(it)));
}

//! Traffic through teams, under weights and limits (facts: networks T5, A7, §3).
//!
//! Every limit is one more link that a flow crosses. The link of a sending adapter stands right before its physical port,
//! and so tells whose weight counts there.

use lab_units::{BitsPerSec, HostId, NicId};

use super::Bottleneck;
use super::traffic::{Direction, Flows, Sender, port};
use crate::converged::{Connection, Endpoint, STANDARD_FRAME, SmbCategory, Stream};
use crate::share::{Class, Flow, weighted};
use crate::spaces::Paths;
use crate::state::VmHome;
use crate::world::World;

const UNLIMITED: BitsPerSec = BitsPerSec(u64::MAX >> 8);
/// The most that a connection of test traffic carries within a host. Assumed.
const WITHIN_HOST: BitsPerSec = BitsPerSec::giga(10);
const DIRECTIONS: [Direction; 2] = [Direction::Out, Direction::In];

impl World {
    /// What an adapter sends. A VM sends only test traffic, so its link has the number of its first stream.
    fn endpoint_link(&self, end: &Endpoint) -> u32 {
        let first_stream =
            || self.streams().iter().take_while(|it| it.from.as_ref() != Some(end)).count() as u32;
        self.first_limit_link()
            + match end {
                Endpoint::Adapter(nic) => nic.0,
                Endpoint::Vm(..) => self.nics.next_id().0 + first_stream(),
            }
    }

    pub(super) fn endpoint_of_link(&self, link: u32) -> Option<Endpoint> {
        let number = link.checked_sub(self.first_limit_link()).filter(|_| self.is_converged())?;
        let end = match number.checked_sub(self.nics.next_id().0) {
            None => Endpoint::Adapter(NicId(number)),
            Some(stream) => self.streams().get(stream as usize)?.from.clone()?,
        };
        Some(end).filter(|it| self.has_endpoint(it))
    }

    fn smb_link(&self, host: HostId, category: SmbCategory, direction: Direction) -> u32 {
        let first = self.first_limit_link() + self.nics.next_id().0 + self.streams().len() as u32;
        first + (host.0 * SmbCategory::ALL.len() as u32 + category as u32) * 2 + direction as u32
    }

    /// The limit that a link stands for, if any. `hosts` are the ends of a live migration.
    pub(crate) fn limit_behind(&self, link: u32, hosts: Option<[HostId; 2]>) -> Option<Bottleneck> {
        if let Some(Endpoint::Adapter(nic)) = self.endpoint_of_link(link) {
            return Some(Bottleneck::AdapterMaximum(nic));
        }
        let mut ends = hosts?.into_iter().zip(DIRECTIONS);
        let (host, _) =
            ends.find(|(host, way)| self.smb_link(*host, SmbCategory::LiveMigration, *way) == link)?;
        Some(Bottleneck::SmbLimit(host))
    }

    /// The links at one end of a connection; `None` if its frames are too large for the member.
    fn links_at(
        &self,
        end: &Endpoint,
        direction: Direction,
        connection: Connection,
        frame: u32,
    ) -> Option<Vec<u32>> {
        let member = match end {
            // The traffic of guests is not counted on their hosts' ports.
            Endpoint::Adapter(nic) if self.vm_of(self.nics[*nic].host).is_some() => *nic,
            _ => self.member_for(end, direction, connection)?,
        };
        let own = (direction == Direction::Out).then(|| self.endpoint_link(end));
        (frame <= self.frame_of(member)).then(|| own.into_iter().chain([port(member, direction)]).collect())
    }

    /// TCP agrees on the smaller frames of its two ends, but does not know what lies between them.
    fn connection(&self, ends: [Option<&Endpoint>; 2], number: u32) -> Option<Vec<u32>> {
        let [one, other] = ends.map(|end| match end {
            Some(Endpoint::Adapter(nic)) => self.frame_of(*nic),
            _ => STANDARD_FRAME,
        });
        let mut links = Vec::new();
        for (end, peer, direction) in [(ends[0], ends[1], Direction::Out), (ends[1], ends[0], Direction::In)]
        {
            let connection = Connection { peer: peer.map_or(0, |it| self.host_at(it).0), number };
            if let Some(end) = end {
                links.extend(self.links_at(end, direction, connection, one.min(other))?);
            }
        }
        Some(links)
    }

    /// The paths between two adapters that reach each other. SMB opens several connections, which a team may spread.
    pub(crate) fn paths_between(
        &self,
        from: NicId,
        to: NicId,
        number: u32,
        smb: Option<SmbCategory>,
    ) -> Paths {
        let count = if smb.is_some() { crate::host::transport::SMB_STREAMS as u32 } else { 1 };
        let mut paths = Paths::new();
        for turn in 0..count {
            let ends = [Some(&Endpoint::Adapter(from)), Some(&Endpoint::Adapter(to))];
            paths.extend(self.connection(ends, number.wrapping_add(turn)).filter(|it| !paths.contains(it)));
        }
        for (nic, direction) in [from, to].into_iter().zip(DIRECTIONS) {
            let limit = smb.map(|category| self.smb_link(self.nics[nic].host, category, direction));
            paths.iter_mut().for_each(|path| path.extend(limit));
        }
        paths
    }

    /// Assumed: an array takes frames of any size.
    pub(crate) fn links_to_array(&self, nic: NicId, direction: Direction, is_smb: bool) -> Option<Vec<u32>> {
        let connection = Connection { peer: nic.0, number: 0 };
        let mut links = self.links_at(&Endpoint::Adapter(nic), direction, connection, self.frame_of(nic))?;
        links.extend(
            is_smb.then(|| self.smb_link(self.nics[nic].host, SmbCategory::VirtualMachine, direction)),
        );
        Some(links)
    }

    /// True if every path to the files drops the frames of a write, although small commands pass (facts: networks A7).
    pub(crate) fn drops_writes(&self, host: HostId, home: VmHome) -> bool {
        // The lab does not follow the traffic of guests to their disks.
        self.has_jumbo_frames()
            && self.vm_of(host).is_none()
            && self.paths_to_home(host, home, Direction::Out).is_empty()
    }

    /// Adds the limits and the test traffic.
    pub(crate) fn complete_flows(&self, all: &mut Flows) {
        for link in self.first_limit_link()..self.smb_link(HostId(0), SmbCategory::Default, Direction::Out) {
            let maximum = self.endpoint_of_link(link).map(|end| self.bandwidth_of(&end).maximum);
            all.capacities.push(maximum.filter(|it| it.0 > 0).unwrap_or(UNLIMITED));
        }
        for host in (0..self.hosts.next_id().0).map(HostId) {
            for category in SmbCategory::ALL {
                let limit = self.hosts.get(host).and_then(|_| self.smb_limit(host, category));
                all.capacities.extend([limit.unwrap_or(UNLIMITED); 2]);
            }
        }
        for (index, stream) in (0..).zip(self.streams()) {
            let flows = if self.is_open(stream) { self.flows_of_stream(stream) } else { Vec::new() };
            all.senders.push((Sender::Stream(index), flows.len()));
            all.flows.extend(flows);
        }
    }

    fn flows_of_stream(&self, stream: &Stream) -> Vec<Flow> {
        let wants = stream.rate.map_or(UNLIMITED, |all| BitsPerSec(all.0 / u64::from(stream.connections)));
        let flow = |number| match stream.from.as_ref().filter(|_| self.stays_in_host(stream)) {
            Some(from) => {
                Some(Flow { crosses: vec![self.endpoint_link(from)], wants: wants.min(WITHIN_HOST) })
            }
            None => Some(Flow {
                crosses: self.connection([stream.from.as_ref(), stream.to.as_ref()], number)?,
                wants,
            }),
        };
        (0..stream.connections).filter_map(flow).collect()
    }

    /// The flows of each adapter with a minimum on each port, and those of the default flow. An absolute minimum counts as
    /// a weight. Assumed: what is left over is divided in the same proportion.
    pub(super) fn classes(&self, all: &Flows) -> Vec<Class> {
        // By port and adapter first, so that each minimum is looked up once.
        let mut sending = lab_units::map::Map::<(u32, u32), Vec<u32>>::new();
        for (index, flow) in (0..).zip(&all.flows) {
            let is_sent = |pair: &&[u32]| {
                pair[0] >= self.first_limit_link() && pair[1] < port(self.nics.next_id(), Direction::Out)
            };
            for pair in flow.crosses.windows(2).filter(is_sent) {
                sending.entry((pair[1], pair[0])).or_default().push(index);
            }
        }
        let (mut own, mut default) = (Vec::new(), Vec::<Class>::new());
        for (&(link, adapter), flows) in sending.iter() {
            let Some((weight, is_own)) = self.endpoint_of_link(adapter).and_then(|end| self.minimum_of(&end))
            else {
                continue;
            };
            let class = Class { link, weight, flows: flows.clone() };
            match default.last_mut().filter(|it| it.link == link) {
                _ if is_own => own.push(class),
                Some(known) => known.flows.extend(flows),
                None => default.push(class),
            }
        }
        own.into_iter().chain(default).collect()
    }

    /// The minimum that counts for an adapter, and whether it is its own and not that of the default flow.
    pub fn minimum_of(&self, end: &Endpoint) -> Option<(u64, bool)> {
        let (host, switch) = (self.host_at(end), self.switch_at(end)?);
        let own = self.bandwidth_of(end).minimum(self.reservation_of(host, &switch.name));
        Some(if own > 0 { (own, true) } else { (self.default_flow(host, switch), false) })
            .filter(|it| it.0 > 0)
    }

    pub(crate) fn share_by_weight(&self, all: &Flows) -> Vec<BitsPerSec> {
        weighted(&all.flows, &all.capacities, &self.classes(all))
    }
}

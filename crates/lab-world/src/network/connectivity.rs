//! Network connectivity and NetFT heartbeats.
//!
//! A node that runs its cluster service sends a beat to every other on every cluster network once per delay;
//! a listener that misses as many as the threshold says marks the route down. No packet is simulated for
//! that, see [`crate::route`]. A network drops heartbeats at its configured loss rate. Assumed: it drops
//! nothing else.

use std::net::Ipv4Addr;

use lab_cluster::{Heartbeat, Input};
use lab_kernel::SimDuration;
use lab_units::{BitsPerSec, ClusterId, HostId, Name, NetworkId, NicId, NodeId, NodeSet};

use crate::due::Due;
use crate::event::Event;
use crate::guest_os::Port;
use crate::obstacle::Obstacle;
use crate::refusal::{ClusterRefusal, Quantity, Refusal};
use crate::route::{Loss, Route};
use crate::state::{Host, NetworkRole, Power};
use crate::timing;
use crate::world::{Cx, World};

/// The listener, the sender and the network.
pub(crate) type RouteKey = (HostId, HostId, NetworkId);

/// The networks that a cluster uses, in the order in which it prefers them.
const USED: [NetworkRole; 2] = [NetworkRole::ClusterOnly, NetworkRole::ClusterAndClient];

/// A node's first choice of network for its messages.
#[derive(Clone, Copy)]
pub(crate) struct Outlet {
    host: HostId,
    network: NetworkId,
    port: Port,
    /// Nothing on the network is broken or virtual, so every physical host with power and an adapter there is reached.
    is_clear: bool,
}

/// A host at its end of a network.
struct End {
    host: HostId,
    network: NetworkId,
    /// The heartbeat settings from its own copy of the database, while its service runs.
    heartbeats: Option<[Heartbeat; 3]>,
    node: Option<NodeId>,
    /// The nodes in other sites.
    remote: NodeSet,
    subnet: Option<u32>,
    port: Option<Port>,
    /// The host is paused, and sends no beats.
    paused: bool,
}

impl End {
    /// The cross-site settings take precedence over the cross-subnet ones (facts: sites §1).
    fn heartbeat_with(&self, other: &Self) -> Option<Heartbeat> {
        let [near, routed, remote] = self.heartbeats?;
        let is_remote = other.node.is_some_and(|node| self.remote.contains(node));
        Some(if is_remote {
            remote
        } else if is_across(self.subnet, other.subnet) {
            routed
        } else {
            near
        })
    }
}

impl World {
    /// The NIC by which `host` is on `network`, if it is enabled. Of several, the first that gets through to the switch.
    pub fn nic_on(&self, host: HostId, network: NetworkId) -> Option<NicId> {
        let first = self.nics.on(host, network)?;
        let may_have_another = self.is_converged() || !self.nics.additional.is_empty();
        Some(if may_have_another { self.better_adapter(first).unwrap_or(first) } else { first })
    }

    /// The same among the adapters that a cluster would use.
    pub(crate) fn cluster_nic(&self, host: HostId, network: NetworkId) -> Option<NicId> {
        let is_used = |nic: &NicId| !self.is_ignored_by_cluster(*nic);
        Some(self.nic_on(host, network)?)
            .filter(is_used)
            .or_else(|| self.nics.on(host, network).filter(is_used))
    }

    fn cluster_port(&self, host: HostId, network: NetworkId) -> Option<Port> {
        self.port_of(host, self.cluster_nic(host, network)?)
    }

    /// The NIC by which `host` speaks to a device that is plugged into this switch.
    pub(crate) fn nic_towards(&self, host: HostId, switch: NetworkId) -> Option<NicId> {
        self.nic_on(host, switch).or_else(|| self.nic_on(host, self.network_of_teams(switch)))
    }

    /// Facts: networks A5.
    #[inline(never)]
    fn better_adapter(&self, first: NicId) -> Option<NicId> {
        let all =
            || self.adapters(self.nics[first].host, self.nics[first].network).filter(|it| it.1.has_address());
        all().nth(1)?;
        all().map(|(id, _)| id).find(|id| self.gets_through(*id))
    }

    /// True if frames pass both ways between two enabled adapters.
    pub fn talk(&self, one: NicId, other: NicId) -> bool {
        let id = self.nics[one].network;
        let both_ways =
            |(a, b): (Port, Port)| a.reaches(b, &self.networks[id]) && b.reaches(a, &self.networks[id]);
        let port = |nic: NicId| self.port_of(self.nics[nic].host, nic);
        self.nics[other].network == id && port(one).zip(port(other)).is_some_and(both_ways)
    }

    /// True if what `from` sends on `network` arrives at `to`.
    pub fn path(&self, from: HostId, to: HostId, network: NetworkId) -> bool {
        let ports = self.port(from, network).zip(self.port(to, network));
        ports.is_some_and(|(from, to)| from.reaches(to, &self.networks[network]))
    }

    /// The same between the adapters that a cluster would use.
    pub fn cluster_path(&self, from: HostId, to: HostId, network: NetworkId) -> bool {
        let ports = self.cluster_port(from, network).zip(self.cluster_port(to, network));
        ports.is_some_and(|(from, to)| from.reaches(to, &self.networks[network]))
    }

    /// The same for the heartbeats and messages of the cluster service, which a firewall may drop.
    pub fn heartbeat_path(&self, from: HostId, to: HostId, network: NetworkId) -> bool {
        self.cluster_path(from, to, network)
            && !self.blocks_cluster_port(from)
            && !self.blocks_cluster_port(to)
    }

    /// Answers [`Self::heartbeat_path`] on one network for many pairs, by their places among the `machines`.
    pub fn paths_among(
        &self,
        machines: &[HostId],
        network: NetworkId,
    ) -> impl Fn(usize, usize) -> bool + use<'_> {
        let open_port =
            |it: &HostId| self.cluster_port(*it, network).filter(|_| !self.blocks_cluster_port(*it));
        let ports: Vec<_> = machines.iter().map(open_port).collect();
        let network = &self.networks[network];
        move |from, to| ports[from].zip(ports[to]).is_some_and(|(from, to)| from.reaches(to, network))
    }

    /// A link's rate after protocol overhead.
    pub fn payload_rate(&self, network: NetworkId) -> BitsPerSec {
        payload_of(self.networks[network].bandwidth)
    }

    /// Networks that the cluster uses, those without clients first.
    pub fn cluster_networks(&self) -> impl Iterator<Item = NetworkId> {
        let of = move |role| {
            let networks = self.cluster().into_iter().flat_map(|cluster| &cluster.networks);
            networks.filter(move |(_, its)| **its == role).map(|(id, _)| *id)
        };
        USED.into_iter().flat_map(of)
    }

    pub(crate) fn admit_cut_network(
        &self,
        network: NetworkId,
        between: Option<&(Vec<HostId>, Vec<HostId>)>,
    ) -> Result<(), Refusal> {
        let net = self.networks.get(network).ok_or(Refusal::Gone)?;
        match between {
            None if net.down => Err(Refusal::AlreadySo),
            None => Ok(()),
            Some((these, those)) => {
                self.admit_hosts(these)?;
                self.admit_hosts(those)?;
                self.admit_hosts(&[these.as_slice(), those].concat())?;
                let cut = host_pairs(these, those).all(|pair| net.cuts.contains(&pair));
                if net.down || cut { Err(Refusal::AlreadySo) } else { Ok(()) }
            }
        }
    }

    pub(crate) fn cut_network(
        &mut self,
        network: NetworkId,
        between: Option<(Vec<HostId>, Vec<HostId>)>,
        cx: &mut Cx<'_>,
    ) {
        let net = &mut self.network_part().networks[network];
        let mut count = 0;
        match between {
            None => net.down = true,
            Some((these, those)) => {
                for pair in host_pairs(&these, &those) {
                    count += u32::from(net.cuts.insert(pair));
                }
            }
        }
        self.update_carried(network);
        cx.emit_as_cause(Event::NetworkCut { network, pairs: count });
        self.on_paths_of_network_changed(Some(network), cx);
        self.on_storage_changed(cx);
    }

    /// Cuts every network between two groups of hosts, or repairs these cuts.
    pub(crate) fn set_cuts_between(
        &mut self,
        these: &[HostId],
        those: &[HostId],
        is_cut: bool,
        cx: &mut Cx<'_>,
    ) {
        let mut has_changed = false;
        for network in self.networks.ids().collect::<Vec<_>>() {
            let is_on_it = |host| self.adapters(host, network).next().is_some();
            let differs = |pair: &(HostId, HostId)| {
                self.networks[network].cuts.contains(pair) != (is_cut && is_on_it(pair.0) && is_on_it(pair.1))
            };
            for pair in host_pairs(these, those).filter(differs).collect::<Vec<_>>() {
                let cuts = &mut self.network_part().networks[network].cuts;
                has_changed |= if is_cut { cuts.insert(pair) } else { cuts.remove(&pair) };
            }
        }
        if has_changed {
            self.on_paths_changed(cx);
            self.on_storage_changed(cx);
        }
    }

    fn update_carried(&mut self, changed: NetworkId) {
        if let Some(hooks) = self.converged() {
            (hooks.copy_cuts)(self, changed);
        }
    }

    fn update_teams(&mut self, cx: &mut Cx<'_>) {
        if let Some(hooks) = self.converged() {
            (hooks.watch_teams)(self, cx);
        }
    }

    pub(crate) fn admit_mend_network(&self, network: NetworkId) -> Result<(), Refusal> {
        let net = self.networks.get(network).ok_or(Refusal::Gone)?;
        if net.down || !net.cuts.is_empty() { Ok(()) } else { Err(Refusal::NetworkWhole(net.name.clone())) }
    }

    pub(crate) fn repair_network(&mut self, network: NetworkId, cx: &mut Cx<'_>) {
        let net = &mut self.network_part().networks[network];
        net.down = false;
        net.cuts.clear();
        self.update_carried(network);
        cx.emit_as_cause(Event::NetworkMended(network));
        self.on_paths_of_network_changed(Some(network), cx);
        self.on_storage_changed(cx);
    }

    /// Refuses a network that the cluster does not know, and refuses to disable its last one (facts:
    /// membership §2).
    pub(crate) fn admit_network_role(&self, network: NetworkId, role: NetworkRole) -> Result<(), Refusal> {
        let cluster = self.cluster().ok_or(Refusal::NoCluster)?;
        let now = cluster.networks.get(&network).ok_or(Refusal::Gone)?;
        self.answering().ok_or(Refusal::ClusterNotAnswering)?;
        let merged = self.switches_merged_with(network);
        let is_deserted =
            |used| self.node_hosts().all(|host| self.adapters(host, used).all(|it| !it.1.has_address()));
        let is_last = self.cluster_networks().all(|used| merged.contains(&used) || is_deserted(used));
        match role {
            _ if *now == role => Err(Refusal::AlreadySo),
            NetworkRole::None if is_last => {
                Err(ClusterRefusal::LastNetwork(self.networks[network].name.clone()).into())
            }
            NetworkRole::None | NetworkRole::ClusterOnly | NetworkRole::ClusterAndClient => Ok(()),
        }
    }

    pub(crate) fn set_nic_bindings(&mut self, nic: NicId, client: bool, sharing: bool, cx: &mut Cx<'_>) {
        let adapter = self.network_part().nics.change(nic);
        adapter.client = client;
        adapter.sharing = sharing;
        cx.emit_as_cause(Event::NicBindings { nic, client, sharing });
        self.on_storage_changed(cx);
    }

    /// Updates routes and migrations after connectivity has changed.
    pub(crate) fn on_paths_changed(&mut self, cx: &mut Cx<'_>) {
        self.on_paths_of_network_changed(None, cx);
    }

    /// The same, limited to the routes on one network unless teams make networks depend on each other.
    fn on_paths_of_network_changed(&mut self, network: Option<NetworkId>, cx: &mut Cx<'_>) {
        if network.is_none() {
            Vec::from_iter(self.hosts.with_guests().ids())
                .into_iter()
                .for_each(|it| self.find_additional_adapters(it));
        }
        self.update_teams(cx);
        self.watch_users_on(&self.hosts.ids().collect::<Vec<_>>(), cx);
        self.compare_routes(&|_| true, network.filter(|_| !self.is_converged()), cx);
        self.schedule_rate_update(cx);
        let nodes: Vec<HostId> =
            self.clusters.values().flat_map(|cluster| cluster.nodes.values().copied()).collect();
        nodes.into_iter().for_each(|host| self.report_adapters(host, cx));
    }

    /// The same, limited to these machines and their guests.
    pub(crate) fn on_paths_of_hosts_changed(&mut self, hosts: &[HostId], cx: &mut Cx<'_>) {
        hosts.iter().for_each(|host| self.find_additional_adapters(*host));
        self.update_teams(cx);
        self.watch_users_on(hosts, cx);
        let guests = self
            .hosts
            .with_guests()
            .ids()
            .filter(|machine| !hosts.contains(machine) && hosts.contains(&self.host_under(*machine)));
        let hosts: Vec<HostId> = hosts.iter().copied().chain(guests).collect();
        self.update_routes_of(&hosts, cx);
        self.schedule_rate_update(cx);
        hosts.iter().for_each(|host| self.report_adapters(*host, cx));
    }

    /// Compares the routes from and to these hosts with what the networks carry now.
    pub(crate) fn update_routes_of(&mut self, hosts: &[HostId], cx: &mut Cx<'_>) {
        self.compare_routes(&|host| hosts.contains(&host), None, cx);
    }

    /// Compares only the routes of changed hosts, because 64 nodes have twelve thousand routes.
    fn compare_routes(
        &mut self,
        has_changed: &dyn Fn(HostId) -> bool,
        only: Option<NetworkId>,
        cx: &mut Cx<'_>,
    ) {
        for cluster in (0..self.clusters.next_id().0).map(ClusterId) {
            self.with_focus(Some(cluster), |world| world.compare_routes_in_focus(has_changed, only, cx));
        }
    }

    fn compare_routes_in_focus(
        &mut self,
        has_changed: &dyn Fn(HostId) -> bool,
        only: Option<NetworkId>,
        cx: &mut Cx<'_>,
    ) {
        if !self.node_hosts().any(has_changed) {
            return;
        }
        let networks: Vec<NetworkId> =
            self.cluster_networks().filter(|it| only.is_none_or(|only| only == *it)).collect();
        let nodes: Vec<(bool, Vec<End>)> = self
            .node_hosts()
            .map(|host| {
                let ends = networks.iter().map(|network| self.end(host, *network)).collect();
                (has_changed(host), ends)
            })
            .collect();
        for (index, (is_new, listener)) in nodes.iter().enumerate() {
            let others = nodes.iter().enumerate().filter(|(other, _)| *other != index);
            for (_, (_, speaker)) in others.filter(|(_, (other_is_new, _))| *is_new || *other_is_new) {
                listener.iter().zip(speaker).for_each(|(to, from)| self.update_route(to, from, cx));
            }
        }
    }

    /// A host's state on a network. It is read once per host, because there are thousands of routes.
    fn end(&self, host: HostId, network: NetworkId) -> End {
        let driver = self.hosts[host].membership.as_ref();
        End {
            host,
            network,
            heartbeats: driver.filter(|it| it.service.is_some()).map(|it| it.heartbeats),
            node: driver.map(|it| it.node),
            remote: driver.map_or(NodeSet::EMPTY, |it| it.remote),
            subnet: self.subnet(host, network),
            port: self.cluster_port(host, network).filter(|_| !self.blocks_cluster_port(host)),
            paused: self.is_paused(host),
        }
    }

    fn update_route(&mut self, listener: &End, speaker: &End, cx: &mut Cx<'_>) {
        let key = (listener.host, speaker.host, listener.network);

        let Some(bears) = listener.heartbeat_with(speaker) else { return self.silence_route(key, cx) };
        let network = &self.networks[listener.network];
        let carries = !speaker.paused
            && speaker.port.zip(listener.port).is_some_and(|(from, to)| from.reaches(to, network));
        let beats = speaker.heartbeat_with(listener).filter(|_| carries);
        let (delay, window) = (beats.map(|beats| beats.delay), bears.window());
        let (latency, loss) = (network.latency, self.loss(key));
        let route = self.network_part().routes.entry(key).or_insert_with(|| Route::new(latency, window));
        if route.change(cx.now(), delay, window, loss) {
            watch_route(route, key, loss, cx);
        }
    }

    /// Stops the heartbeats on a route whose listener's service is not running, and schedules one last check.
    fn silence_route(&mut self, key: RouteKey, cx: &mut Cx<'_>) {
        let loss = self.loss(key);
        let Some(route) = self.network_part().routes.get_mut(&key) else { return };
        if route.change(cx.now(), None, route.window(), loss) {
            watch_route(route, key, loss, cx);
        }
    }

    /// Which beats of a route its network loses.
    fn loss(&self, (listener, speaker, network): RouteKey) -> Loss {
        Loss::new(self.seed, network, speaker, listener, self.networks[network].loss_permille)
    }

    /// The longest time until a node notices that another one is silent, on the routes there are.
    pub fn detection_time(&self) -> SimDuration {
        let windows = self.routes.keys().filter_map(|(listener, speaker, network)| {
            Some(self.end(*listener, *network).heartbeat_with(&self.end(*speaker, *network))?.window())
        });
        windows.max().unwrap_or(SimDuration::ZERO)
    }

    /// The subnet of a host's address on a network.
    fn subnet(&self, host: HostId, network: NetworkId) -> Option<u32> {
        let nic = self.cluster_nic(host, network)?;
        let prefix = prefix_of(self.networks[network].subnet.as_str());
        Some(bits_of(self.nics[nic].address.as_str())? >> (32 - prefix))
    }

    pub(crate) fn on_route_due(&mut self, key: RouteKey, generation: u32, cx: &mut Cx<'_>) {
        if !self.networks.contains(key.2) {
            return;
        }
        let (now, loss) = (cx.now(), self.loss(key));
        let Some(route) =
            self.network_part().routes.get_mut(&key).filter(|route| route.generation == generation)
        else {
            return;
        };
        route.settle(now, loss);
        let (up, news) = (route.up, route.up != route.told);
        let silent = route.heard.map_or(SimDuration::ZERO, |heard| now.since(heard));
        route.told = up;
        watch_route(route, key, loss, cx);
        if news {
            self.report_route(key, up, silent, cx);
        }
    }

    fn report_route(&mut self, key: RouteKey, up: bool, silent: SimDuration, cx: &mut Cx<'_>) {
        let (host, peer, network) = key;
        let Some(node) = self.node_of(peer) else { return };
        if self.hosts[host].service().is_none() {
            return;
        }
        if up {
            cx.emit_as_cause(Event::RouteUp { host, peer, network });
            self.feed(host, Input::RouteUp { peer: node, network }, cx);
        } else {
            let event = cx.emit_as_cause(Event::RouteDown { host, peer, network, silent });
            let firewall = [host, peer].into_iter().find(|it| self.blocks_cluster_port(*it));
            let obstacle =
                self.path_obstacle(peer, host, network).or(firewall.map(Obstacle::ClusterPortBlocked));
            self.record_obstacles(event, obstacle.as_slice());
            if let Some(network) = self.only_closed_network(host, peer) {
                cx.emit(Event::OnlyClosedNetwork { host, peer, network });
            }
            self.feed(host, Input::RouteDown { peer: node, network }, cx);
        }
    }

    /// A network that is closed to the cluster, if it is all that still connects two nodes.
    fn only_closed_network(&self, host: HostId, peer: HostId) -> Option<NetworkId> {
        self.hosts[peer].service().filter(|_| !self.is_paused(peer))?;
        let mut heard = self.cluster_networks().filter_map(|network| self.routes.get(&(host, peer, network)));
        if heard.any(|route| route.up) {
            return None;
        }
        let networks = self.cluster().into_iter().flat_map(|cluster| &cluster.networks);
        let mut closed =
            networks.filter(|(_, role)| **role == NetworkRole::None).map(|(network, _)| *network);
        closed.find(|network| {
            self.heartbeat_path(host, peer, *network) && self.heartbeat_path(peer, host, *network)
        })
    }

    /// Resets the routes on which a host listens, when its service starts or stops.
    pub(crate) fn forget_routes(&mut self, host: HostId) {
        for ((listener, _, _), route) in self.network_part().routes.iter_mut() {
            if *listener == host {
                route.forget();
            }
        }
    }

    /// The network that a node tries first, with its port. `None` if the node has no port on any cluster network.
    pub(crate) fn outlet(&self, host: HostId) -> Option<Outlet> {
        self.find_network(host, |network| {
            let (port, wire) = (self.cluster_port(host, network)?, &self.networks[network]);
            let is_plain =
                self.vm_of(host).is_none() && !self.is_converged() && !self.has_adapter_faults(network);
            let is_clear =
                is_plain && self.nics.stray.is_empty() && wire.carries_addresses() && wire.cuts.is_empty();
            Some(Outlet { host, network, port, is_clear })
        })
    }

    /// [`Self::working_network`] for one of many receivers.
    #[inline]
    pub(crate) fn network_from(&self, outlet: &Outlet, to: HostId) -> Option<NetworkId> {
        let is_on = |machine: &Host| machine.guest.is_none() && machine.power != Power::Off;
        let is_reached = outlet.is_clear
            && self.hosts.get(to).is_some_and(is_on)
            && self.nics.on(to, outlet.network).is_some_and(|nic| !self.is_ignored_by_cluster(nic));
        if is_reached { Some(outlet.network) } else { self.network_by_ports(outlet, to) }
    }

    #[inline(never)]
    fn network_by_ports(&self, outlet: &Outlet, to: HostId) -> Option<NetworkId> {
        let Outlet { host, network, port, .. } = *outlet;
        let works =
            self.cluster_port(to, network).is_some_and(|to| port.reaches(to, &self.networks[network]));
        if works { Some(network) } else { self.working_network(host, to) }
    }

    /// A network on which `from` reaches `to` now, cluster-only networks first.
    pub(crate) fn working_network(&self, from: HostId, to: HostId) -> Option<NetworkId> {
        self.find_network(from, |network| self.cluster_path(from, to, network).then_some(network))
    }

    /// The network that carries redirected I/O now. It needs SMB (facts: storage §6).
    pub fn redirection_network(&self, from: HostId, to: HostId) -> Option<NetworkId> {
        self.find_network(from, |it| {
            (self.cluster_path(from, to, it) && self.binds_smb([from, to], it)).then_some(it)
        })
    }

    /// True if bindings are what keeps SMB from one node to another. A cut of all networks is left to the heartbeats.
    pub(crate) fn lacks_smb(&self, from: HostId, to: HostId) -> bool {
        let is_bound = |host, network| self.adapters(host, network).any(|(_, nic)| nic.client && nic.sharing);
        let has_bindings =
            || self.find_network(from, |it| (is_bound(from, it) && is_bound(to, it)).then_some(())).is_some();
        self.redirection_network(from, to).is_none()
            && (self.working_network(from, to).is_some() || !has_bindings())
    }

    /// Whether both have Client for Microsoft Networks and File and Printer Sharing on this network.
    pub(crate) fn binds_smb(&self, hosts: [HostId; 2], network: NetworkId) -> bool {
        let is_bound = |nic| self.nics[nic].client && self.nics[nic].sharing;
        hosts.into_iter().all(|host| self.cluster_nic(host, network).is_some_and(is_bound))
    }

    /// The first answer for the networks of a node's cluster, cluster-only networks first.
    fn find_network<T>(&self, node: HostId, ask: impl Fn(NetworkId) -> Option<T>) -> Option<T> {
        // Called for every message: plain loops are cheaper than `cluster_networks`.
        let networks = &self.clusters.get(self.cluster_of(node)?)?.networks;
        for role in USED {
            for (network, its) in networks {
                if *its == role
                    && let Some(answer) = ask(*network)
                {
                    return Some(answer);
                }
            }
        }
        None
    }

    /// The cluster in focus no longer sends heartbeats over this network.
    pub(crate) fn drop_routes_on(&mut self, network: NetworkId) {
        let nodes: Vec<HostId> = self.node_hosts().collect();
        self.network_part().routes.retain(|(listener, _, on), _| *on != network || !nodes.contains(listener));
    }

    /// An evicted node neither sends nor expects heartbeats.
    pub(crate) fn drop_routes_of(&mut self, host: HostId) {
        self.network_part().routes.retain(|(listener, speaker, _), _| *listener != host && *speaker != host);
    }
}

/// Schedules a wake-up for the route's next change, or at once if the listener does not know of the last one yet.
fn watch_route(route: &mut Route, (host, peer, network): RouteKey, loss: Loss, cx: &mut Cx<'_>) {
    route.generation += 1;
    let next = if route.up == route.told { route.next(cx.now(), loss) } else { Some(cx.now()) };
    if let Some(at) = next {
        cx.at(at, Due::Route { host, peer, network, generation: route.generation });
    }
}

pub(crate) fn payload_of(bandwidth: BitsPerSec) -> BitsPerSec {
    let (data, frame) = timing::LINK_PAYLOAD;
    BitsPerSec((u128::from(bandwidth.0) * u128::from(data) / u128::from(frame)) as u64)
}

pub fn is_named_for_storage(network: &Name) -> bool {
    let name = network.as_str().to_ascii_lowercase();
    ["iscsi", "storage"].iter().any(|word| name.contains(word))
}

fn is_across(a: Option<u32>, b: Option<u32>) -> bool {
    matches!((a, b), (Some(a), Some(b)) if a != b)
}

/// Both directions of every pair; nobody is on both sides.
fn host_pairs<'a>(these: &'a [HostId], those: &'a [HostId]) -> impl Iterator<Item = (HostId, HostId)> + 'a {
    these.iter().flat_map(move |a| those.iter().flat_map(move |b| [(*a, *b), (*b, *a)]))
}

/// The length of the prefix in `10.0.1.0/24`; 24 by default.
pub(super) fn prefix_of(subnet: &str) -> u32 {
    let said = subnet.split_once('/').and_then(|(_, bits)| bits.parse().ok());
    said.filter(|bits| (1..=32).contains(bits)).unwrap_or(24)
}

/// Refuses text that is not an IPv4 address. A subnet also needs a slash and a prefix length.
pub(crate) fn admit_address(text: &str, subnet: bool) -> Result<(), Refusal> {
    let (base, bits) = if subnet { text.split_once('/').unwrap_or((text, "")) } else { (text, "24") };
    let fits = bits.parse().is_ok_and(|bits: u32| (1..=32).contains(&bits));
    // Adapters' addresses are compared as text, so each may have only one spelling. Subnets are compared by value.
    let is_address = if subnet { bits_of(base).is_some() } else { base.parse::<Ipv4Addr>().is_ok() };
    if fits && is_address { Ok(()) } else { Err(Refusal::QuantityOutOfRange(Quantity::Address)) }
}

/// The bits of an IPv4 address.
pub(crate) fn bits_of(address: &str) -> Option<u32> {
    let mut bytes = address.split('.').map(|byte| byte.parse::<u8>().ok());
    let mut byte = || bytes.next().flatten();
    let four = [byte()?, byte()?, byte()?, byte()?];
    bytes.next().is_none().then(|| u32::from_be_bytes(four))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prefix_determines_whether_addresses_share_a_subnet() {
        let subnet = |address, network| bits_of(address).map(|bits| bits >> (32 - prefix_of(network)));
        assert_eq!(subnet("10.0.1.11", "10.0.1.0/24"), subnet("10.0.1.12", "10.0.1.0/24"));
        assert_ne!(subnet("10.0.1.11", "10.0.1.0/24"), subnet("10.0.9.11", "10.0.1.0/24"));
        assert_eq!(subnet("10.0.1.11", "10.0.0.0/16"), subnet("10.0.9.11", "10.0.0.0/16"));
        assert_eq!(bits_of("elsewhere"), None);
    }
}

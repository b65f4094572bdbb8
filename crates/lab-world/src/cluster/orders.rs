//! Carries an administrator's orders to the cluster.
//!
//! The node that takes an order may die with it, or store it only in a partition that is about to lose quorum. The lab
//! then sends the order again, as a management tool would after it reconnects to another node.

use lab_cluster::{ClusterEvent, ClusterService, GroupState, Input, Order, Output, Tag, Witness};
use lab_units::{ClusterId, HostId};

use crate::event::Event;
use crate::order::{is_done, orders_conflict, replaces, survives_cold_start};
use crate::refusal::Refusal;
use crate::world::{Cx, World};

/// The orders that not every member is known to have stored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct SentOrders {
    /// The orders that the leader has answered, each with the version that its node's database had then.
    answered: Vec<(SentOrder, Tag)>,
    open: Vec<SentOrder>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct SentOrder {
    cluster: ClusterId,
    host: HostId,
    /// The run of that node's service.
    run: u32,
    order: Order,
}

impl World {
    /// An administrator's order. A change of witness needs more than the order itself.
    pub(crate) fn on_order(&mut self, order: Order, cx: &mut Cx<'_>) {
        match order {
            Order::SetQuorum { witness, disk_only } => self.set_quorum(witness, disk_only, cx),
            order => self.send_order(self.with_plain_move(order), cx),
        }
    }

    /// Sends an order to the node that answers.
    pub(crate) fn send_order(&mut self, order: Order, cx: &mut Cx<'_>) {
        if let Some(host) = self.answering() {
            self.send_order_to(host, order, cx);
        }
    }

    fn send_order_to(&mut self, host: HostId, order: Order, cx: &mut Cx<'_>) {
        // An order to one side of a split is not meant for the other side.
        if self.focus.host.is_none() {
            self.remember_order(host, order.clone());
        }
        self.record_order(&order);
        self.feed(host, Input::Order(order), cx);
    }

    fn remember_order(&mut self, host: HostId, order: Order) {
        let new = SentOrder { cluster: self.cluster_id(), host, run: self.service_run(host), order };
        let is_stored = self.is_stored_by_a_majority();
        let SentOrders { answered, open } = &mut **self.cluster_part().sent_orders;
        if is_stored {
            answered.retain(|(old, _)| old.cluster != new.cluster);
        }
        // Orders to one node stay in sequence. Repeating one after a newer order to another node could undo the newer
        // one.
        let mut last = open.last().into_iter().chain(answered.last().map(|(old, _)| old));
        if last.any(|old| old.host != host) {
            open.retain(|old| !new.overrides(old));
            answered.retain(|(old, _)| !new.overrides(old));
        }
        open.push(new);
    }

    /// Members that need the witness's vote can be outvoted later, by a node that has missed their last changes.
    fn is_stored_by_a_majority(&self) -> bool {
        let service = self.answering_service();
        let needs_witness =
            |it: &ClusterService| it.database().is_some_and(|db| db.needs_witness(it.members()));
        self.is_stored_everywhere() && !service.is_some_and(needs_witness)
    }

    /// A new cluster may get the id of one that was destroyed, and must not inherit its orders.
    pub(super) fn forget_orders(&mut self, cluster: ClusterId) {
        let SentOrders { answered, open } = &mut **self.cluster_part().sent_orders;
        answered.retain(|(sent, _)| sent.cluster != cluster);
        open.retain(|sent| sent.cluster != cluster);
    }

    fn service_run(&self, host: HostId) -> u32 {
        self.hosts.get(host).and_then(|host| host.membership.as_ref()).map_or(0, |member| member.run)
    }

    /// After a step of a service with these outputs, notes whether the leader has answered all its orders.
    pub(super) fn record_answers(&mut self, host: HostId, out: &[Output]) {
        if self.sent_orders.open.is_empty() || self.has_open_orders(host) {
            return;
        }
        // A service that stops drops its open orders.
        if matches!(out.last(), Some(Output::Stopped(_)))
            && out.contains(&Output::Note(ClusterEvent::OrderIgnored))
        {
            return;
        }
        // A node that has evicted itself has no database.
        let database = self.hosts[host].service().and_then(ClusterService::database);
        let (tag, run) = (database.map_or(Tag::default(), |database| database.tag), self.service_run(host));
        let SentOrders { answered, open } = &mut **self.cluster_part().sent_orders;
        let (own, others): (Vec<_>, Vec<_>) = open.drain(..).partition(|it| it.host == host && it.run == run);
        *open = others;
        answered.extend(own.into_iter().map(|sent| (sent, tag)));
    }

    /// True if this node waits for the answer to an order, or is too slow to have read one.
    fn has_open_orders(&self, host: HostId) -> bool {
        let Some(member) = &self.hosts[host].membership else { return false };
        member.service.iter().flat_map(ClusterService::open_orders).next().is_some()
            || member.held.iter().any(|input| matches!(input, Input::Order(_)))
    }

    /// The service on `leader` has installed a view. `base` is the version that the view builds on. If the cluster has
    /// just formed (`is_cold`), earlier orders have failed with it, except those whose result the lab has recorded.
    pub(super) fn repeat_lost_orders(&mut self, leader: HostId, base: Tag, is_cold: bool, cx: &mut Cx<'_>) {
        let SentOrders { answered, open } = std::mem::take(&mut **self.cluster_part().sent_orders);
        let cluster = self.cluster_id();
        let (answered, of_others): (Vec<_>, Vec<_>) =
            answered.into_iter().partition(|(it, _)| it.cluster == cluster);
        let (lost, open): (Vec<_>, Vec<_>) = open
            .into_iter()
            .partition(|it| it.cluster == cluster && self.is_order_lost_with_node(it, leader));
        **self.cluster_part().sent_orders = SentOrders { answered: of_others, open };
        let unstored =
            answered.into_iter().filter(|(it, tag)| *tag > base && self.is_order_lost_with_node(it, leader));
        let lost = unstored.map(|(sent, _)| sent).chain(lost).map(|sent| sent.order);
        let lost: Vec<Order> = lost.filter(|order| !is_cold || survives_cold_start(order)).collect();
        lost.into_iter().for_each(|order| self.repeat_order(leader, order, cx));
        self.repeat_removals(leader, cx);
    }

    /// False if the service that took the order is in the leader's view, or runs on the other side of a split.
    fn is_order_lost_with_node(&self, sent: &SentOrder, leader: HostId) -> bool {
        let taker = self.hosts.get(sent.host).and_then(|host| host.service());
        taker.filter(|_| self.service_run(sent.host) == sent.run).is_none_or(|taker| {
            let runs_apart =
                self.may_be_split(leader, sent.host) && taker.is_quorate() && !self.hangs(sent.host);
            !runs_apart && !self.is_in_view_of(leader, sent.host)
        })
    }

    /// Only a forced start makes two sides. Otherwise a node outside the view has just not learnt yet that it is out.
    pub fn may_be_split(&self, one: HostId, other: HostId) -> bool {
        [one, other].into_iter().any(|host| self.hosts[host].service().is_some_and(ClusterService::is_forced))
    }

    /// True if the cluster service of `observer` counts `host` as a member, whether or not that still runs.
    pub fn is_in_view_of(&self, observer: HostId, host: HostId) -> bool {
        let both = self.hosts[observer].service().zip(self.hosts[host].membership.as_ref());
        both.is_some_and(|(service, member)| service.members().contains(member.node))
    }

    fn repeat_order(&mut self, leader: HostId, order: Order, cx: &mut Cx<'_>) {
        let host = self.answering().filter(|host| self.is_in_view_of(leader, *host)).unwrap_or(leader);
        // Only the leader can judge an order to a group, once the members have told it what they host.
        let admitted =
            if order.group().is_some() { Ok(()) } else { self.as_seen_from(host).admit_order(&order) };
        match admitted {
            Ok(()) | Err(Refusal::OnlyByWizard) => self.send_order_to(host, self.refreshed(order), cx),
            Err(Refusal::AlreadySo) => (),
            Err(_) => _ = cx.emit(Event::Cluster { host: leader, note: ClusterEvent::OrderIgnored }),
        }
    }

    /// A VM that ran when it was made a role may have stopped with its node since. The cluster then has to start it.
    fn refreshed(&self, mut order: Order) -> Order {
        if let Order::AddGroup(_, group) = &mut order
            && group.kind.vms().any(|vm| self.vms.contains(vm) && self.vm_instance(vm).is_none())
        {
            group.state = GroupState::Offline;
        }
        order
    }

    /// An evicted node that has cleaned up, and a role that was removed, are gone for good, even if the cluster has
    /// fallen back on a database that still lists them.
    fn repeat_removals(&mut self, leader: HostId, cx: &mut Cx<'_>) {
        let Some(database) = self.hosts[leader].stored_database() else { return };
        let nodes = database.all_nodes().iter().filter(|node| self.host_of(*node).is_none());
        let groups = self.former_groups.keys().filter(|group| database.groups.contains_key(group));
        let is_open =
            |order: &Order| self.cluster().is_some_and(|cluster| cluster.open_orders.contains(order));
        let removals = nodes.map(Order::Evict).chain(groups.copied().map(Order::RemoveGroup));
        for order in removals.filter(|order| !is_open(order)).collect::<Vec<_>>() {
            self.feed(leader, Input::Order(order), cx);
        }
    }

    /// True while a node waits for the answer to an order.
    pub fn orders_are_open(&self) -> bool {
        // The orders of a node that hangs go to another node once it has left the view.
        let is_member = |host| !self.is_apart(host);
        self.node_hosts().any(|host| self.has_open_orders(host) && (!self.hangs(host) || is_member(host)))
    }

    /// Sends an order whose result the lab has already recorded, such as a VM's role or a disk's name. The order is
    /// repeated until the database shows it, because it can be lost with the service that received it.
    pub(crate) fn send_wizard_order(&mut self, order: Order, cx: &mut Cx<'_>) {
        self.close_orders();
        let open = &mut self.cluster_mut().open_orders;
        open.retain(|earlier| !replaces(&order, earlier));
        open.push(order.clone());
        self.send_order(order, cx);
    }

    /// The witness that the cluster will have once it has carried out its orders.
    pub(super) fn ordered_witness(&self) -> Option<Witness> {
        let ordered = self.cluster()?.open_orders.iter().find_map(|order| match order {
            Order::SetQuorum { witness, .. } => Some(*witness),
            _ => None,
        });
        ordered.unwrap_or_else(|| self.database()?.witness)
    }

    /// True if this host was added to the cluster, and the running cluster does not know of it yet.
    pub(super) fn awaits_welcome(&self, host: HostId) -> bool {
        self.hosts[host].membership.as_ref().is_some_and(|member| {
            let cluster = self.clusters.get(member.cluster);
            cluster.is_some_and(|cluster| cluster.open_orders.contains(&Order::AddNode(member.node)))
                && self.database_of(member.cluster).is_some_and(|db| !db.nodes.contains_key(&member.node))
        })
    }

    fn close_orders(&mut self) {
        let Some(database) = self.database() else { return };
        let open = self.cluster().into_iter().flat_map(|cluster| &cluster.open_orders);
        let open: Vec<Order> = open.cloned().collect();
        let open = open.iter().filter(|order| !is_done(database, order, &open)).cloned().collect();
        self.cluster_mut().open_orders = open;
    }

    /// After a new view, repeats the wizards' unfinished orders that no node still has pending.
    pub(super) fn repeat_orders(&mut self, cx: &mut Cx<'_>) {
        self.close_orders();
        let asked = |order: &Order| {
            self.cluster_services().flat_map(ClusterService::open_orders).any(|asked| asked == order)
        };
        let open = self.cluster().into_iter().flat_map(|cluster| &cluster.open_orders);
        let lost: Vec<Order> = open.filter(|order| !asked(order)).cloned().collect();
        lost.into_iter().for_each(|order| self.send_order(self.refreshed(order), cx));
    }
}

impl SentOrder {
    /// True if the older order went to another node and decides the same thing.
    fn overrides(&self, old: &Self) -> bool {
        self.cluster == old.cluster && self.host != old.host && orders_conflict(&self.order, &old.order)
    }
}

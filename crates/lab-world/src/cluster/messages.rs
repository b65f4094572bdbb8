//! Carries messages between cluster services.
//!
//! Most messages go to every member at once. Copies that arrive at the same moment share one calendar entry, and are
//! delivered in the order in which they were sent.

use lab_cluster::{Input, Message, Timer};
use lab_kernel::SimDuration;
use lab_units::{HostId, NodeId, NodeSet};

use crate::due::Due;
use crate::world::{Cx, World};

impl World {
    pub(super) fn send(&self, sender: HostId, to: NodeSet, message: Message, cx: &mut Cx<'_>) {
        let Some(from) = self.node_of(sender) else { return };
        let Some((outlet, cluster)) = self.outlet(sender).zip(self.cluster()) else { return };
        let arrival = |node: NodeId| {
            let receiver = *cluster.nodes.get(&node)?;
            // A virtual switch hands packets to its guests one after the other. This also keeps the instants of a
            // regroup short.
            let queued = self.vm_of(receiver).map_or(0, |_| 100 * u64::from(node.0));
            let network = self.network_from(&outlet, receiver)?;
            Some((receiver, self.networks[network].latency + SimDuration::from_nanos(queued)))
        };
        let mut arrivals = to.iter().filter_map(arrival).peekable();
        while let Some((first, latency)) = arrivals.next() {
            let mut with_it = || arrivals.next_if(|(_, next)| *next == latency).map(|(receiver, _)| receiver);
            let message = Box::new(message.clone());
            let due = match with_it() {
                None => Due::Deliver { to: first, from, message, sender },
                Some(second) => {
                    let mut to = Vec::with_capacity(to.len() as usize);
                    to.extend([first, second]);
                    to.extend(std::iter::from_fn(with_it));
                    Due::Broadcast { to, from, message, sender }
                }
            };
            cx.after(latency, due);
        }
    }

    /// True for the messages and timers of a resync among services that react at once. After the first, each resync
    /// does the same as the one before; anything that it leads to is an entry of another kind.
    pub(crate) fn is_routine_resync(&self, due: &Due) -> bool {
        let (message, to) = match due {
            Due::ServiceTimer { host, timer: Timer::Resync(_), .. } => return self.reacts_at_once(*host),
            Due::Deliver { to, message, .. } => (message, std::slice::from_ref(to)),
            Due::Broadcast { to, message, .. } => (message, &to[..]),
            _ => return false,
        };
        let is_stopped =
            |host: &HostId| self.hosts.get(*host).is_some_and(|machine| machine.service().is_none());
        // A resync also reports the view to nodes outside it, which ignore that while their service is stopped.
        let is_ignored = matches!(**message, Message::Report(_)) && to.iter().all(is_stopped);
        (is_ignored || matches!(**message, Message::Resync { .. }))
            && to.iter().all(|host| self.reacts_at_once(*host))
    }

    pub(crate) fn deliver(
        &mut self,
        receivers: &[HostId],
        from: NodeId,
        message: &Message,
        sender: HostId,
        cx: &mut Cx<'_>,
    ) {
        cx.count_steps(receivers.len() as u64 - 1);
        if self.blocks_cluster_port(sender) {
            return;
        }
        let (cause, mut outlet) = (cx.cause(), self.outlet(sender));
        // On Windows a change shows only once a majority has it (Microsoft, “Additional Information About Quorum Modes”).
        // Here it shows as it is sent, so a failure of the leader in that same instant must not take it back.
        let has_left = matches!(message, Message::Update { .. });
        for &to in receivers {
            let events = cx.events();
            cx.set_cause(cause);
            if self.is_paused(to) {
                self.hold_while_paused(Due::Deliver { to, from, message: Box::new(message.clone()), sender });
            } else if !self.would_ignore(to, from, message)
                && !self.blocks_cluster_port(to)
                && match &outlet {
                    _ if has_left => true,
                    Some(outlet) => self.network_from(outlet, to).is_some(),
                    None => self.reaches_after_eviction(sender, to),
                }
            {
                self.receive(to, from, message, cx);
            }
            // A regroup sends thousands of messages. Only those that log an event can affect a service or a network.
            if cx.events() > events {
                self.watch_services(cx);
                self.watch_spaces(cx);
                self.watch_sites(cx);
                self.watch_cloud(cx);
                outlet = self.outlet(sender);
            }
        }
    }

    /// True if the last messages of an evicted node reach this member. The sender belongs to no cluster by now, so the
    /// networks are those of the receiver's.
    fn reaches_after_eviction(&self, sender: HostId, to: HostId) -> bool {
        self.cluster_of(sender).is_none()
            && self
                .about(self.cluster_of(to))
                .cluster_networks()
                .any(|network| self.cluster_path(sender, to, network))
    }

    fn receive(&mut self, host: HostId, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match message {
            Message::Update { .. } if self.try_overhear(host, from, message) => (),
            Message::Welcome(_) => {
                self.with_focus(self.cluster_of(host), |world| {
                    world.on_welcome(host, from, message.clone(), cx)
                });
            }
            _ => self.feed(host, Input::Message { from, message: message.clone() }, cx),
        }
    }

    /// Lets the service store an update that needs no reaction. Returns false if the update must be an ordinary input.
    fn try_overhear(&mut self, host: HostId, from: NodeId, message: &Message) -> bool {
        let is_awake = self.reacts_at_once(host);
        let service = self.member_mut(host).and_then(|member| member.service.as_mut());
        is_awake && service.is_some_and(|service| service.overhear(from, message))
    }

    /// True if the service would process this message at once and ignore it.
    fn would_ignore(&self, host: HostId, from: NodeId, message: &Message) -> bool {
        let service = self.hosts.get(host).and_then(|machine| machine.service());
        service.is_some_and(|service| service.knows(from, message)) && self.reacts_at_once(host)
    }
}

//! How the server handles reporting and silent hosts (facts: cloudstack §10).

use lab_kernel::SimDuration;
use lab_units::{HostId, Name};

use crate::server::Turn;
use crate::{
    Answer, Bug, Finding, Hello, Host, HostState, Output, Request, Server, ServerEvent, Setting, Timer,
    Version,
};

/// A host counts as dead if its heartbeat file is older than this.
const MAX_HEARTBEAT_AGE: SimDuration = SimDuration::from_secs(180);
/// The time that hosts get to answer. Assumed.
const ANSWER_TIME: SimDuration = SimDuration::from_secs(1);

impl Server {
    fn host_mut(&mut self, machine: HostId) -> &mut Host {
        self.hosts.iter_mut().find(|host| host.machine == machine).expect("only hosts of the cloud are asked")
    }

    pub(crate) fn add_host(&mut self, machine: HostId, cluster: Name, hello: Hello, turn: &mut Turn) {
        let host = Host {
            machine,
            cluster,
            hello,
            state: HostState::Connecting,
            heard: turn.now,
            is_unreachable: false,
            finding: None,
        };
        match self.hosts.iter_mut().find(|known| known.machine == machine) {
            Some(removed) => *removed = host,
            None => self.hosts.push(host),
        }
        if self.version == Version::Clustering && hello.failover.is_none() {
            turn.log(ServerEvent::NotClustered(machine));
        }
        turn.out.push(Output::Ask(machine, Request::Report));
    }

    pub(crate) fn set_host_state(&mut self, machine: HostId, state: HostState, turn: &mut Turn) {
        if self.host(machine).is_some_and(|host| host.state != state) {
            self.host_mut(machine).state = state;
            turn.log(ServerEvent::Host(machine, state));
        }
    }

    pub(crate) fn ping(&mut self, turn: &mut Turn) {
        let interval = self.seconds(Setting::PingInterval);
        self.next_ping = turn.now + interval;
        turn.out.push(Output::Wake(interval, Timer::Ping));
        turn.out.push(Output::Wake(ANSWER_TIME, Timer::Review));
        self.members().for_each(|host| turn.out.push(Output::Ask(host.machine, Request::Report)));
    }

    pub(crate) fn on_report(&mut self, machine: HostId, turn: &mut Turn) {
        let host = self.host_mut(machine);
        (host.heard, host.is_unreachable, host.finding) = (turn.now, false, None);
        if host.state == HostState::Down {
            self.set_host_state(machine, HostState::Connecting, turn);
        }
        self.set_host_state(machine, HostState::Up, turn);
    }

    pub(crate) fn on_missed_report(&mut self, machine: HostId, answer: &Answer, turn: &mut Turn) {
        if self.bug == Some(Bug::SilenceIsNews) {
            return self.on_report(machine, turn);
        }
        if *answer == Answer::NoRoute && !std::mem::replace(&mut self.host_mut(machine).is_unreachable, true)
        {
            turn.log(ServerEvent::NoRoute(machine));
        }
    }

    /// The silence after which a host is investigated.
    pub(crate) fn ping_timeout(&self) -> SimDuration {
        SimDuration::from_millis(
            u64::from(self.setting(Setting::PingInterval))
                * u64::from(self.setting(Setting::PingTimeout))
                * 100,
        )
    }

    pub(crate) fn review_silent_hosts(&mut self, turn: &mut Turn) {
        for host in &self.hosts.clone() {
            match host.state {
                _ if turn.now.since(host.heard) <= self.ping_timeout() => (),
                HostState::Up | HostState::Alert => self.investigate(host, turn),
                HostState::Disconnected => self.alert_if_overdue(host.machine, turn),
                HostState::Down => self.on_dead_host(host.machine, false, turn),
                HostState::Connecting | HostState::Removed => (),
            }
        }
    }

    fn investigate(&mut self, host: &Host, turn: &mut Turn) {
        if self.setting(Setting::HaEnabled) == 0 {
            return self.record_finding(host.machine, Finding::Skipped, turn);
        }
        let can_look = |peer: &&Host| {
            peer.cluster.is(host.cluster.as_str()) && turn.now.since(peer.heard) <= ANSWER_TIME
        };
        let peer = self.members().find(can_look).map(|peer| peer.machine);
        match peer {
            Some(peer) => turn.out.push(Output::Ask(peer, Request::Heartbeat(host.machine))),
            None => self.on_heartbeat_answer(host.machine, &Answer::Failed, turn),
        }
    }

    pub(crate) fn on_heartbeat_answer(&mut self, machine: HostId, answer: &Answer, turn: &mut Turn) {
        let finding = match answer {
            Answer::Age(age) if *age > MAX_HEARTBEAT_AGE => Finding::Dead,
            Answer::Age(_) => Finding::Alive,
            _ => Finding::Unclear,
        };
        self.record_finding(machine, finding, turn);
    }

    fn record_finding(&mut self, machine: HostId, finding: Finding, turn: &mut Turn) {
        if self.host_mut(machine).finding.replace(finding) != Some(finding) {
            turn.log(ServerEvent::Investigated(machine, finding));
        }
        match finding {
            Finding::Alive => (),
            Finding::Skipped => self.set_host_state(machine, HostState::Alert, turn),
            Finding::Unclear => self.alert_if_overdue(machine, turn),
            Finding::Dead => {
                self.set_host_state(machine, HostState::Down, turn);
                self.on_dead_host(machine, true, turn);
            }
        }
    }

    fn alert_if_overdue(&mut self, machine: HostId, turn: &mut Turn) {
        if turn.now.since(self.host_mut(machine).heard) > self.seconds(Setting::AlertWait) {
            self.set_host_state(machine, HostState::Alert, turn);
        }
    }
}

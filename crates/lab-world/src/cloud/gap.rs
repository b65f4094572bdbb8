//! Tracks where the server's database differs from reality, and since when. Only the lab knows this.

use lab_cloud::{HostState, Server, State};
use lab_kernel::{EventId, SimTime};
use lab_units::HostId;

use super::CloudEvent;
use crate::event::Event;
use crate::world::{Cx, World};

/// An instance or host whose state the server tracks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Subject {
    /// The instance with this index.
    Instance(u32),
    Host(HostId),
}

/// A time during which the server was wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Gap {
    /// The instance or host that it was wrong about.
    pub subject: Subject,
    pub from: SimTime,
    /// When the gap ended, or `None` if it is still going on.
    pub until: Option<SimTime>,
    /// The event that marks its beginning.
    pub event: EventId,
}

impl Subject {
    /// Instances first, then hosts.
    pub fn all(server: &Server) -> impl Iterator<Item = Self> {
        (0..server.instances.len() as u32)
            .map(Self::Instance)
            .chain(server.members().map(|it| Self::Host(it.machine)))
    }
}

impl World {
    /// The host on which an instance really is switched on.
    pub fn cloud_place(&self, at: u32) -> Option<HostId> {
        Some(self.vm_instance(self.cloud_vm(at)?)?.0)
    }

    /// Whether the server is right, or `None` if it makes no claim.
    pub fn cloud_agrees(&self, subject: Subject) -> Option<bool> {
        let server = &self.cloud.as_ref()?.server;
        match subject {
            Subject::Instance(at) => {
                let instance = Some(server.instance(at)).filter(|it| !it.is_busy())?;
                Some(self.cloud_place(at) == (instance.state == State::Running).then_some(instance.host))
            }
            Subject::Host(host) => match server.host(host)?.state {
                HostState::Up => Some(self.runs_windows(host)),
                HostState::Down => Some(!self.runs_windows(host)),
                HostState::Connecting | HostState::Disconnected | HostState::Alert | HostState::Removed => {
                    None
                }
            },
        }
    }

    pub(super) fn compare_with_cloud(&mut self, cx: &mut Cx<'_>) {
        let Some(cloud) = self.cloud.clone() else { return };
        for agent in &cloud.agents {
            let is_up = self.runs_windows(agent.host);
            // A scheduled task writes the heartbeat file, whatever the agent does (facts: cloudstack H3).
            let writes = is_up && self.opens_primary_storage(agent.host);
            if writes == agent.last_beat.is_some() {
                self.cloud_mut().agent_mut(agent.host).last_beat = (!writes).then_some(cx.now());
            }
            if agent.is_hung && !is_up {
                self.cloud_mut().agent_mut(agent.host).is_hung = false;
            }
        }
        for subject in Subject::all(&cloud.server) {
            let open = cloud.gaps.iter().find(|gap| gap.subject == subject && gap.until.is_none());
            let gap = match (open, self.cloud_agrees(subject) == Some(false)) {
                (None, true) => Gap {
                    subject,
                    from: cx.now(),
                    until: None,
                    event: cx.emit(Event::Cloud(CloudEvent::Wrong(subject))),
                },
                (Some(gap), false) => {
                    cx.emit(Event::Cloud(CloudEvent::Right(subject, gap.from)));
                    Gap { until: Some(cx.now()), ..*gap }
                }
                _ => continue,
            };
            let gaps = &mut self.cloud_mut().gaps;
            gaps.retain(|old| old.subject != subject);
            gaps.push(gap);
        }
    }
}

//! Causes of the cloud's events.

use lab_cloud::{HostState, ServerEvent, State};
use lab_units::HostId;
use lab_view::describe::cloud::subject;
use lab_view::events::kind::Kind;
use lab_world::Event;
use lab_world::cloud::{CloudEvent, Subject};

use super::main_cause::{Lookback, MaybeRecord};

impl<'a> Lookback<'a> {
    /// Finds the cause in the state that the server observed, not in the timer that made it look.
    pub(super) fn of_cloud(&self, event: &CloudEvent) -> MaybeRecord<'a> {
        let about = subject(event)?;
        let is_fact = |it: &Event| self.changes_state_of(it, about);
        let is_belief = |it: &Event| matches!(it, Event::Cloud(it @ CloudEvent::Log(ServerEvent::Host(..) | ServerEvent::Transition(..))) if subject(it) == Some(about));
        let newest = |fits: &dyn Fn(&Event) -> bool| self.before().find(|record| fits(&record.event));
        match (event, about) {
            (CloudEvent::Wrong(_) | CloudEvent::Right(..), _) => newest(&|it| is_fact(it) || is_belief(it)),
            (CloudEvent::Log(ServerEvent::PowerReport(..) | ServerEvent::Missing(..)), _) => newest(&is_fact),
            (
                CloudEvent::Log(
                    ServerEvent::NoRoute(_)
                    | ServerEvent::Investigated(..)
                    | ServerEvent::Host(_, HostState::Up | HostState::Alert | HostState::Connecting),
                ),
                Subject::Host(host),
            ) => newest(&|it| is_fact(it) || self.changes_reachability(it, host)),
            (CloudEvent::Log(ServerEvent::LeftAlone(_) | ServerEvent::Restarts(_)), _) => newest(&|it| {
                matches!(
                    it,
                    Event::Cloud(CloudEvent::Log(
                        ServerEvent::Host(_, HostState::Down)
                            | ServerEvent::Transition(.., (State::Stopped, _), _)
                    ))
                )
            }),
            _ => None,
        }
    }

    fn changes_state_of(&self, event: &Event, subject: Subject) -> bool {
        match (event, subject) {
            (
                Event::PowerCut(its) | Event::StopError(its) | Event::HostOff(its) | Event::HostStarted(its),
                Subject::Host(host),
            ) => *its == host,
            (_, Subject::Instance(at)) => {
                !matches!(event, Event::VmReachable { .. })
                    && matches!(Kind::of(event), Kind::VmStarts(vm) | Kind::Vm(vm) if self.world.cloud_vm(at) == Some(vm))
            }
            _ => false,
        }
    }

    fn changes_reachability(&self, event: &Event, host: HostId) -> bool {
        let Some(cloud) = &self.world.cloud else { return false };
        match event {
            Event::Cloud(CloudEvent::Server(_)) => true,
            Event::Cloud(CloudEvent::Agent(its, _)) => *its == host,
            _ => {
                matches!(Kind::of(event), Kind::Other)
                    && lab_view::events::is_about(
                        self.world,
                        event,
                        self.world.networks[cloud.network].name.as_str(),
                    )
            }
        }
    }
}

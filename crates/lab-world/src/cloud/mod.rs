//! A CloudStack management server above the hosts. The World carries its requests, and compares its database
//! with reality. A request and its answer take no time: the server counts in minutes.
//!
//! An agent asks for one action at a time. The action is admitted like any other command, and a refusal fails the job.
//! After every event, `gap.rs` logs where the database has begun or ceased to differ from reality. The server never reads
//! that comparison.

mod admit;
mod agent;
mod gap;

pub use gap::{Gap, Subject};

use lab_cloud::{Agent, Call, HostState, Input, Output, Server, ServerEvent, Timer, Version};
use lab_kernel::SimTime;
use lab_units::event_log::LAB;
use lab_units::{HostId, NetworkId, VmId, filings};

use crate::due::Due;
use crate::event::Event;
use crate::refusal::Refusal;
use crate::world::{Cx, World};

crate::parts::part!(cloud_part -> CloudPart);

lab_units::late! { pub(crate) hooks {
    admit: fn(&World, &CloudCommand) -> Result<(), Refusal> = World::admit_cloud_command;
    obey: fn(&mut World, CloudCommand, &mut Cx<'_>) = World::on_cloud_command;
    wake: fn(&mut World, Timer, &mut Cx<'_>) = |world, timer, cx| world.feed_server(Input::Timer(timer), cx);
    watch: fn(&mut World, &mut Cx<'_>) = World::compare_with_cloud;
    stop_agent: fn(&mut World, HostId, &mut Cx<'_>) = World::say_goodbye;
} }

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum CloudCommand {
    Install(Version, NetworkId),
    /// Starts or stops its service.
    Run(bool),
    InstallAgent(HostId),
    /// Makes the agent hang, or restarts it.
    HangAgent(HostId, bool),
    Call(Call),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CloudEvent {
    /// The management server has started or stopped.
    Server(bool),
    /// An agent has started, or hangs.
    Agent(HostId, bool),
    /// A line of the server's log.
    Log(ServerEvent),
    /// A host has refused its agent's action on this instance.
    Refused(u32, Box<Refusal>),
    /// This agent was asked about an instance that runs elsewhere.
    NotHere(u32, HostId),
    /// From now on the server is wrong about something.
    Wrong(Subject),
    /// The server is right again, after being wrong since the given time.
    Right(Subject, SimTime),
}

const CLOUDSTACK: &str = "CloudStack";

filings! { pub(crate) CloudEvent {
    Self::Refused(..) | Self::NotHere(..)
    | Self::Log(ServerEvent::Host(_, HostState::Down | HostState::Alert))
    | Self::Log(ServerEvent::NotClustered(_) | ServerEvent::DiskOpen(_))
        => Warning, CLOUDSTACK;
    Self::Log(_) | Self::Server(_) => Information, CLOUDSTACK;
    Self::Agent(..) | Self::Wrong(_) | Self::Right(..) => Information, LAB;
} }

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Cloud {
    pub server: Server,
    /// Whether its service runs.
    pub is_running: bool,
    /// The network over which it reaches the hosts.
    pub network: NetworkId,
    pub agents: Vec<Installed>,
    /// The latest gap of each instance and host.
    pub gaps: Vec<Gap>,
    /// The VMs of instances.
    pub(crate) vms: Vec<(u32, VmId)>,
    /// An instance that the server began to restart while its disk was open. Only an invariant reads it.
    pub(crate) doubled: Option<u32>,
}

/// An agent on its host.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Installed {
    pub host: HostId,
    /// The agent does not answer.
    pub is_hung: bool,
    /// The program.
    pub(crate) agent: Agent,
    /// When the agent last answered.
    pub(crate) answered: SimTime,
    /// When the host last wrote its heartbeat file, if it has stopped doing so.
    pub(crate) last_beat: Option<SimTime>,
}

impl Cloud {
    pub fn agent(&self, host: HostId) -> Option<&Installed> {
        self.agents.iter().find(|it| it.host == host)
    }

    fn agent_mut(&mut self, host: HostId) -> &mut Installed {
        self.agents.iter_mut().find(|it| it.host == host).expect("the agent was installed")
    }
}

impl World {
    fn cloud_mut(&mut self) -> &mut Cloud {
        self.cloud_part().cloud.as_mut().expect("the cloud was installed")
    }

    /// The VM of an instance, once an agent has made it.
    pub fn cloud_vm(&self, at: u32) -> Option<VmId> {
        self.cloud
            .as_ref()?
            .vms
            .iter()
            .find(|(its, vm)| *its == at && self.vms.contains(*vm))
            .map(|(_, vm)| *vm)
    }

    fn on_cloud_command(&mut self, command: CloudCommand, cx: &mut Cx<'_>) {
        match command {
            CloudCommand::Install(version, network) => {
                let server = Server::new(version, self.cloud_bug);
                *self.cloud_part().cloud = Some(
                    Cloud {
                        server,
                        is_running: false,
                        network,
                        agents: Vec::new(),
                        gaps: Vec::new(),
                        vms: Vec::new(),
                        doubled: None,
                    }
                    .into(),
                );
                self.on_cloud_command(CloudCommand::Run(true), cx);
            }
            CloudCommand::Run(is_running) => {
                self.cloud_mut().is_running = is_running;
                cx.emit_as_cause(Event::Cloud(CloudEvent::Server(is_running)));
                self.feed_server(Input::Start, cx);
            }
            CloudCommand::InstallAgent(host) => {
                self.cloud_mut().agents.push(Installed {
                    host,
                    is_hung: false,
                    agent: Agent::default(),
                    answered: SimTime::ZERO,
                    last_beat: None,
                });
                cx.emit(Event::Cloud(CloudEvent::Agent(host, true)));
            }
            CloudCommand::HangAgent(host, is_hung) => {
                self.cloud_mut().agent_mut(host).is_hung = is_hung;
                cx.emit(Event::Cloud(CloudEvent::Agent(host, !is_hung)));
            }
            CloudCommand::Call(call) => {
                let hello = self.hello_for(&call);
                self.feed_server(Input::Call(call, hello), cx);
            }
        }
    }

    /// A stopped server drops its inputs.
    fn feed_server(&mut self, input: Input, cx: &mut Cx<'_>) {
        let Some(cloud) = self.cloud_part().cloud.as_mut().filter(|cloud| cloud.is_running) else { return };
        for out in cloud.server.on(cx.now(), input) {
            match out {
                Output::Log(note) => _ = cx.emit_as_cause(Event::Cloud(CloudEvent::Log(note))),
                Output::Wake(after, timer) => _ = cx.after(after, Due::Cloud(timer)),
                Output::Ask(host, request) => {
                    let outer = cx.cause();
                    let answer = self.ask_agent(host, &request, cx);
                    self.feed_server(Input::Answer(host, request, answer), cx);
                    cx.set_cause(outer);
                }
            }
        }
    }

    /// Called after every step that logged an event.
    #[inline]
    pub(crate) fn watch_cloud(&mut self, cx: &mut Cx<'_>) {
        if self.cloud.is_some() {
            (hooks().watch)(self, cx);
        }
    }

    /// Windows stops the agent last.
    pub(crate) fn stop_agent(&mut self, host: HostId, cx: &mut Cx<'_>) {
        if self.cloud.is_some() {
            (hooks().stop_agent)(self, host, cx);
        }
    }

    fn say_goodbye(&mut self, host: HostId, cx: &mut Cx<'_>) {
        if self.reach_agent(host).is_ok() {
            self.feed_server(Input::Goodbye(host), cx);
        }
    }
}

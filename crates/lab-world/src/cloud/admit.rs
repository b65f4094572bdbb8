//! The cloud's requirements for hosts and storage (facts: cloudstack §8).

use lab_cloud::{Answer, Call, Denial, Hello, Protocol};
use lab_units::{HostId, Name};

use super::{Cloud, CloudCommand};
use crate::command::{Feature, SwitchKind};
use crate::refusal::Refusal;
use crate::state::VmHome;
use crate::world::World;

const AN_AGENT: &str = "a running agent (Install-LabCloudAgent)";

impl From<Denial> for Refusal {
    fn from(denial: Denial) -> Self {
        Self::Cloud(denial)
    }
}

impl World {
    pub(super) fn admit_cloud_command(&self, command: &CloudCommand) -> Result<(), Refusal> {
        let changes = |is_new: bool| if is_new { Ok(()) } else { Err(Refusal::AlreadySo) };
        match (command, &self.cloud) {
            (CloudCommand::Install(_, network), None) => {
                self.networks.get(*network).filter(|it| it.fabric.is_none()).map(drop).ok_or(Refusal::Gone)
            }
            (CloudCommand::Install(..), Some(_)) => Err(Denial::Installed.into()),
            (_, None) => Err(Denial::NoServer.into()),
            (CloudCommand::Run(wanted), Some(cloud)) => changes(cloud.is_running != *wanted),
            (CloudCommand::InstallAgent(host), Some(cloud)) => {
                let machine = self.admit_has_feature(*host, Feature::HyperV)?;
                self.needs(
                    *host,
                    lab_cluster::tool_rules(machine.version).runs_cloud_agent,
                    "Windows Server 2012 R2 for this agent",
                )?;
                self.needs(*host, machine.domain, "to be in the domain")?;
                changes(cloud.agent(*host).is_none())
            }
            (CloudCommand::HangAgent(host, wanted), Some(cloud)) => {
                self.admit_running(*host)?;
                self.needs(*host, cloud.agent(*host).is_some(), AN_AGENT)?;
                changes(cloud.agent(*host).is_some_and(|it| it.is_hung != *wanted))
            }
            (CloudCommand::Call(call), Some(cloud)) if cloud.is_running => self.admit_call(cloud, call),
            (CloudCommand::Call(_), Some(_)) => Err(Denial::Stopped.into()),
        }
    }

    fn needs(&self, host: HostId, has: bool, what: &'static str) -> Result<(), Refusal> {
        if has { Ok(()) } else { Err(Denial::Needs(self.host_name(host), what).into()) }
    }

    fn admit_call(&self, cloud: &Cloud, call: &Call) -> Result<(), Refusal> {
        let server = &cloud.server;
        server.admit(call, self.hello_for(call))?;
        match call {
            Call::AddHost(host, _) if server.host(*host).is_some() => {
                Err(Denial::Taken(self.host_name(*host)))?
            }
            Call::AddHost(host, _) => self.admit_cloud_host(*host)?,
            Call::DeleteHost(host) if server.host(*host).is_none() => {
                Err(Denial::Missing("host", self.host_name(*host)))?
            }
            Call::CreateStoragePool(pool) => {
                self.admit_path(cloud, &|host| server.serves(pool, host), &pool.path, pool.protocol)?
            }
            Call::AddImageStore(path, _) => return self.admit_path(cloud, &|_| true, path, Protocol::Smb),
            Call::CreateServiceOffering(it) => crate::compute::memory::admit_size(it.memory)?,
            _ => (),
        }
        call.adds().map_or(Ok(()), |(_, name)| crate::limits::admit_name(name, std::iter::empty()))
    }

    fn admit_cloud_host(&self, host: HostId) -> Result<(), Refusal> {
        let machine = self.admit_running(host)?;
        self.needs(
            host,
            self.reach_agent(host) != Err(Answer::NoRoute),
            "a connection to the management network",
        )?;
        self.needs(host, self.reach_agent(host).is_ok(), AN_AGENT)?;
        self.needs(host, self.external_switch(host).is_some(), "an external virtual switch")?;
        if machine.instances.is_empty() { Ok(()) } else { Err(Denial::RunsVms.into()) }
    }

    /// The server has one of its hosts open the path.
    fn admit_path(
        &self,
        cloud: &Cloud,
        fits: &dyn Fn(&lab_cloud::Host) -> bool,
        path: &Name,
        protocol: Protocol,
    ) -> Result<(), Refusal> {
        let host = cloud.server.members().find(|host| fits(host) && self.reach_agent(host.machine).is_ok());
        match (self.home_of(host.ok_or(Denial::NoHost("that answers"))?.machine, path)?, protocol) {
            (VmHome::Csv(_), Protocol::PreSetup) => Ok(()),
            (VmHome::Lun(lun), Protocol::Smb) if self.is_share(lun) => Ok(()),
            _ => Err(Denial::WrongPath(path.clone()).into()),
        }
    }

    pub(super) fn external_switch(&self, host: HostId) -> Option<Name> {
        Some(
            self.hosts[host]
                .switches
                .iter()
                .find(|it| matches!(it.kind, SwitchKind::External(_)))?
                .name
                .clone(),
        )
    }

    pub(super) fn hello_for(&self, call: &Call) -> Option<Hello> {
        let Call::AddHost(host, _) = call else { return None };
        Some(Hello { failover: self.cluster_of(*host), memory: self.hosts.get(*host)?.free_memory() })
    }
}

//! Adds, changes and removes hosts.

use lab_units::map::{Map, Set};

use lab_kernel::SimTime;
use lab_units::{Bytes, HostId, Name, Shared};

use crate::command::{HostSpec, PathPolicy};
use crate::event::Event;
use crate::hardware::admit_new_name;
use crate::limits::{Limit, admit_count, admit_hardware};
use crate::refusal::{HardwareRefusal, Refusal};
use crate::state::{Host, Power};
use crate::transport::Transport;
use crate::upkeep::Trust;
use crate::world::{Cx, World};

impl Host {
    /// Installed, joined to the domain and running.
    pub(crate) fn new(spec: HostSpec, world: &World) -> Self {
        Self {
            name: spec.name,
            version: spec.version,
            edition: spec.edition,
            processor: spec.processor,
            stepping: spec.stepping,
            cores: spec.cores,
            memory: spec.memory,
            chosen_reserve: world.is_lenient.then_some(Bytes::ZERO),
            power: Power::On,
            boot: 0,
            features: Set::new(),
            pending: Set::new(),
            switches: Vec::new(),
            portals: Set::new(),
            sessions: Map::new(),
            disks: Shared::default(),
            vm_path: r"C:\ProgramData\Microsoft\Windows\Hyper-V".into(),
            vhd_path: r"C:\Users\Public\Documents\Hyper-V\Virtual Hard Disks".into(),
            instances: Shared::default(),
            membership: None,
            system_drive: 'C',
            migration_port: true,
            domain: true,
            remote: true,
            transport: Transport::of(spec.version),
            path_policy: PathPolicy::default(),
            claimed_buses: Set::new(),
            restarting: false,
            trust: Trust::default(),
            leftover: None,
            skeletons_until: SimTime::ZERO,
            guest: None,
        }
    }
}

impl World {
    pub(crate) fn admit_host(&self, spec: &HostSpec) -> Result<(), Refusal> {
        self.admit_computer_name(&spec.name)?;
        admit_count(self.hosts.len(), Limit::HOSTS)?;
        admit_hardware(spec.version, spec.memory, spec.cores, &spec.processor)
    }

    pub(crate) fn add_host(&mut self, spec: HostSpec, cx: &mut Cx<'_>) {
        let host = Host::new(spec, self);
        let host = self.host_part().hosts.edit().insert(host);
        cx.emit(Event::HostAdded(host));
    }

    pub(crate) fn admit_set_host(&self, host: HostId, drive: Option<char>) -> Result<(), Refusal> {
        self.admit_running(host)?;
        match drive {
            Some(letter) if !('C'..='Z').contains(&letter) => Err(Refusal::LetterUnusable(letter)),
            Some(_) | None => Ok(()),
        }
    }

    pub(crate) fn set_host(
        &mut self,
        host: HostId,
        drive: Option<char>,
        port: Option<bool>,
        cx: &mut Cx<'_>,
    ) {
        let machine = &mut self.host_part().hosts[host];
        machine.system_drive = drive.unwrap_or(machine.system_drive);
        machine.migration_port = port.unwrap_or(machine.migration_port);
        let (drive, port) = (machine.system_drive, machine.migration_port);
        cx.emit(Event::HostSet { host, drive, port });
    }

    /// Simplified: the new name holds at once, where Windows needs a restart.
    pub(crate) fn admit_rename_host(&self, id: HostId, name: &Name) -> Result<(), Refusal> {
        let host = self.hosts.get(id).ok_or(Refusal::Gone)?;
        self.admit_physical(id)?;
        if host.membership.is_some() {
            return Err(HardwareRefusal::NodeKeepsName(host.name.clone()).into());
        }
        if let Some(cluster) = self.cluster_with_share_on(&host.name) {
            return Err(HardwareRefusal::NameInPath(host.name.clone(), cluster).into());
        }
        let arrays = self.arrays.values().filter(|_| self.target_server_on(id).is_some());
        admit_new_name(&host.name, name, arrays.map(|it| &it.name))?;
        if host.name.is(name.as_str()) { Ok(()) } else { self.admit_computer_name(name) }
    }

    pub(crate) fn rename_host(&mut self, host: HostId, name: Name) {
        self.rename_storage_of(host, &name);
        self.host_part().hosts[host].name = name;
    }

    /// Takes a host out of the rack. Nothing may refer to it any more.
    pub(crate) fn drop_host(&mut self, host: HostId) {
        let name = self.host_name(host);
        self.host_part().former_hosts.push((host, name));
        self.host_part().hosts.edit().remove(host);
    }

    pub(crate) fn skip_host_id(&mut self) {
        self.host_part().hosts.edit().skip();
    }
}

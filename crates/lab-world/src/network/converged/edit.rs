//! The commands of this folder, and who checks and carries out each.

use lab_cluster::settings::table::VLAN;
use lab_units::{BitsPerSec, HostId, Name, NicId, VmId};

use super::{
    AdapterChange, Algorithm, BandwidthChange, Endpoint, Reservation, SMB_LIMIT_FEATURE, SmbCategory, Stream,
    TeamChange, TeamMode, vlans,
};
use crate::Command;
use crate::refusal::Refusal;
use crate::upkeep::Upkeep;
use crate::upkeep::edit::{Edit, HostEdit, Owner, VmEdit};
use crate::upkeep::store::Place;
use crate::world::{Cx, World};

/// A team goes by its [`adapter`](super::Team::adapter).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum NetworkEdit {
    /// Makes an LBFO team, and its adapter.
    AddTeam {
        host: HostId,
        name: Name,
        members: Vec<NicId>,
        mode: TeamMode,
        algorithm: Algorithm,
    },
    ChangeTeam(HostId, NicId, TeamChange),
    /// Removes an LBFO team.
    RemoveTeam(HostId, NicId),
    AddSwitch(ExternalSwitch),
    /// Sets the minimum of a switch's default flow.
    DefaultFlow(HostId, Name, BandwidthChange),
    ChangeAdapter(HostId, NicId, AdapterChange),
    /// Sets a minimum or the maximum of the adapter of this name.
    VmBandwidth(VmId, Name, BandwidthChange),
    SmbLimit(HostId, SmbCategory, Option<BitsPerSec>),
    StartStream(Stream),
    StopStream(Name),
}

/// A virtual switch that takes its adapters away from the host.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ExternalSwitch {
    pub host: HostId,
    pub name: Name,
    pub members: Vec<NicId>,
    /// The switch has embedded teaming.
    pub is_team: bool,
    /// The host gets a virtual adapter on it.
    pub is_shared: bool,
    pub reservation: Reservation,
    /// `-AllowNetLbfoTeams`.
    pub allows_lbfo: bool,
}

impl ExternalSwitch {
    pub fn new(host: HostId, name: &Name, members: &[NicId], is_team: bool, is_shared: bool) -> Self {
        let (name, members) = (name.clone(), members.to_vec());
        Self {
            host,
            name,
            members,
            is_team,
            is_shared,
            reservation: Reservation::Absolute,
            allows_lbfo: false,
        }
    }
}

impl NetworkEdit {
    /// The host whose Windows or cables it changes.
    pub fn host(&self) -> Option<HostId> {
        match self {
            Self::AddTeam { host, .. }
            | Self::ChangeTeam(host, ..)
            | Self::RemoveTeam(host, _)
            | Self::AddSwitch(ExternalSwitch { host, .. })
            | Self::DefaultFlow(host, ..)
            | Self::ChangeAdapter(host, ..)
            | Self::SmbLimit(host, ..) => Some(*host),
            Self::VmBandwidth(..) | Self::StartStream(_) | Self::StopStream(_) => None,
        }
    }

    pub(crate) fn adds_adapter(&self) -> bool {
        matches!(self, Self::AddTeam { .. } | Self::AddSwitch(ExternalSwitch { is_shared: true, .. }))
    }
}

impl From<NetworkEdit> for Command {
    fn from(edit: NetworkEdit) -> Self {
        Self::Upkeep(Upkeep::Edit(Edit::Network(Box::new(edit))))
    }
}

impl Edit {
    /// True if it needs the code that [`install`](crate::install) brings.
    pub fn is_late(&self) -> bool {
        self.is_converged() || matches!(self, Self::Hardware(_))
    }

    /// True if it is about teams, the virtual adapters of hosts, VLANs or limits.
    pub fn is_converged(&self) -> bool {
        use HostEdit::{AddAdapter, AddSwitch, AddressInSubnet, RemoveAdapter, RenameAdapter};
        match self {
            Self::Network(_)
            | Self::Host(
                _,
                AddSwitch { .. }
                | AddAdapter(..)
                | RenameAdapter(..)
                | RemoveAdapter(_)
                | AddressInSubnet(..),
            ) => true,
            Self::Host(_, HostEdit::Store(stored)) => stored.part.is(SMB_LIMIT_FEATURE),
            Self::Vm(_, VmEdit::Store(stored)) => stored.key.is(VLAN.name),
            _ => false,
        }
    }
}

impl World {
    /// What is left to check after the checks that every edit of a host or a VM has.
    pub(super) fn admit_converged(&self, edit: &Edit) -> Result<(), Refusal> {
        match edit {
            Edit::Network(edit) => self.admit_network_edit(edit),
            Edit::Host(host, edit) => self.admit_edit_of_switch(*host, edit),
            Edit::Vm(_, VmEdit::Store(stored)) => vlans::admit_setting(stored.value.as_str()),
            _ => Ok(()),
        }
    }

    fn admit_edit_of_switch(&self, host: HostId, edit: &HostEdit) -> Result<(), Refusal> {
        let admit_virtual =
            |nic| self.own_adapter(host, nic).and(self.host_adapter_name(nic).map(drop).ok_or(Refusal::Gone));
        match edit {
            HostEdit::AddSwitch { name, members, is_team, is_shared } => {
                self.admit_external_switch(&ExternalSwitch::new(host, name, members, *is_team, *is_shared))
            }
            HostEdit::AddAdapter(name, switch) => self.admit_host_adapter(host, name, switch),
            HostEdit::RenameAdapter(nic, name) => {
                admit_virtual(*nic).and(self.admit_renamed_host_adapter(*nic, name))
            }
            HostEdit::RemoveAdapter(nic) => admit_virtual(*nic),
            HostEdit::AddressInSubnet(nic, address, bits) => {
                let is_of_team = self.own_adapter(host, *nic)?.switch.is_none() && !self.is_physical(*nic);
                if is_of_team { self.admit_free_adapter(*nic) } else { admit_virtual(*nic) }?;
                self.admit_subnet(*nic, address, *bits)
            }
            _ => Ok(()),
        }
    }

    fn admit_network_edit(&self, edit: &NetworkEdit) -> Result<(), Refusal> {
        if let Some(host) = edit.host() {
            self.admit_physical(host)?;
            // The port belongs to the physical switch.
            if !matches!(edit, NetworkEdit::ChangeAdapter(_, _, AdapterChange::PortVlans(_))) {
                self.admit_running(host)?;
            }
        }
        match edit {
            NetworkEdit::AddTeam { host, name, members, mode, algorithm } => {
                self.admit_lbfo_team(*host, name, &self.lbfo_team(name, members, *mode, *algorithm))
            }
            NetworkEdit::ChangeTeam(host, team, change) => self.admit_team_change(*host, *team, change),
            NetworkEdit::RemoveTeam(host, team) => self.admit_remove_team(*host, *team),
            NetworkEdit::AddSwitch(switch) => self.admit_external_switch(switch),
            NetworkEdit::DefaultFlow(host, switch, change) => self.admit_default_flow(*host, switch, *change),
            NetworkEdit::ChangeAdapter(host, nic, change) => self.admit_adapter_change(*host, *nic, change),
            NetworkEdit::VmBandwidth(vm, name, change) => {
                let end = Some(Endpoint::Vm(*vm, name.clone()))
                    .filter(|it| self.has_endpoint(it))
                    .ok_or(Refusal::Gone)?;
                self.admit_running(self.host_at(&end))?;
                self.admit_bandwidth(&end, *change)
            }
            NetworkEdit::SmbLimit(host, _, limit) => self.admit_smb_limit(*host, *limit),
            NetworkEdit::StartStream(stream) => self.admit_stream(stream),
            NetworkEdit::StopStream(name) => {
                self.streams().iter().find(|it| it.name == *name).map(drop).ok_or(Refusal::Gone)
            }
        }
    }

    pub(super) fn edit_converged(&mut self, edit: Edit, cx: &mut Cx<'_>) {
        self.network_part().switching.is_used = true;
        let links = self.switching.linked.len();
        let changed = match edit {
            Edit::Network(edit) => {
                let host = edit.host();
                self.edit_network(*edit, cx);
                host
            }
            Edit::Host(host, edit) => {
                self.edit_switch(host, edit, cx);
                Some(host)
            }
            Edit::Vm(vm, edit) => {
                self.edit_vm(vm, edit, cx);
                self.log_reachability_change(vm, cx);
                let vm = &self.vms[vm];
                vm.guest.or((!vm.san.is_empty()).then_some(vm.registered))
            }
            Edit::Array(..) | Edit::File(..) | Edit::Domain(_) | Edit::Hardware(_) => None,
        };
        // A new link between switches may have put the adapters of any machine on another network.
        if self.switching.linked.len() > links {
            for machine in self.hosts.with_guests().ids().collect::<Vec<_>>() {
                self.on_adapters_changed(machine, cx);
            }
        }
        if let Some(machine) = changed {
            self.on_adapters_changed(machine, cx);
            self.on_storage_changed(cx);
        }
        self.schedule_rate_update(cx);
    }

    fn edit_switch(&mut self, host: HostId, edit: HostEdit, cx: &mut Cx<'_>) {
        match edit {
            HostEdit::AddSwitch { name, members, is_team, is_shared } => {
                self.add_external_switch(ExternalSwitch::new(host, &name, &members, is_team, is_shared), cx);
            }
            HostEdit::AddAdapter(name, switch) => self.add_host_adapter(host, name, &switch, "".into(), cx),
            HostEdit::RenameAdapter(nic, name) => self.rename_host_adapter(nic, name),
            HostEdit::RemoveAdapter(nic) => self.remove_host_adapter(nic, cx),
            HostEdit::AddressInSubnet(nic, address, bits) => self.move_to_subnet(nic, address, bits),
            HostEdit::RenameSwitch(name, to) => self.rename_switch(host, &name, &to),
            HostEdit::RemoveSwitch(name) => self.remove_switch(host, &name, cx),
            HostEdit::Store(stored) => self.store(Place::Machine(Owner::Host(host)), stored),
            _ => (),
        }
    }

    fn edit_network(&mut self, edit: NetworkEdit, cx: &mut Cx<'_>) {
        match edit {
            NetworkEdit::AddTeam { name, members, mode, algorithm, .. } => {
                let team = self.lbfo_team(&name, &members, mode, algorithm);
                self.add_lbfo_team(name, team, cx);
            }
            NetworkEdit::ChangeTeam(_, team, change) => self.change_team(team, &change),
            NetworkEdit::RemoveTeam(_, team) => self.remove_team(team, cx),
            NetworkEdit::AddSwitch(switch) => self.add_external_switch(switch, cx),
            NetworkEdit::DefaultFlow(host, switch, change) => {
                self.store_bandwidth(Owner::Host(host), switch, change)
            }
            NetworkEdit::ChangeAdapter(_, nic, change) => self.change_adapter(nic, change),
            NetworkEdit::VmBandwidth(vm, name, change) => self.store_bandwidth(Owner::Vm(vm), name, change),
            NetworkEdit::SmbLimit(host, category, Some(limit)) => {
                _ = self.network_part().switching.smb_limits.insert((host, category), limit)
            }
            NetworkEdit::SmbLimit(host, category, None) => {
                _ = self.network_part().switching.smb_limits.remove(&(host, category))
            }
            NetworkEdit::StartStream(stream) => self.network_part().switching.streams.push(stream),
            NetworkEdit::StopStream(name) => {
                self.network_part().switching.streams.retain(|it| it.name != name)
            }
        }
    }
}

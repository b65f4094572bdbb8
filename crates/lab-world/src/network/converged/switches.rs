//! Virtual switches that take their adapters over, and the host's own virtual adapters (facts: networks T4, T7, A1).

use lab_cluster::host_rules;
use lab_units::{HostId, Name, NicId, WindowsVersion};

use super::{Algorithm, Bandwidth, ExternalSwitch, Reservation, Team};
use crate::command::{NicSpec, SwitchKind, SwitchSpec};
use crate::fault::FaultTarget;
use crate::limits::admit_name;
use crate::refusal::{HostRefusal, NetworkRefusal, Refusal};
use crate::state::Switch;
use crate::version_checks::admit_on_host;
use crate::world::{Cx, World};

impl World {
    /// The members of a switch with embedded teaming.
    pub fn team_of(&self, switch: &Switch) -> Option<&[NicId]> {
        self.team_under(switch).filter(|team| team.is_embedded()).map(|team| team.members.as_slice())
    }

    /// The adapters that a switch is bound to. One of them may be that of an LBFO team.
    pub fn switch_members(&self, switch: &Switch) -> Vec<NicId> {
        match (self.team_of(switch), switch.kind) {
            (Some(team), _) => team.to_vec(),
            (None, SwitchKind::External(nic)) => vec![nic],
            (None, SwitchKind::Internal | SwitchKind::Private) => Vec::new(),
        }
    }

    /// The virtual switch that an adapter of a host is on, or under.
    pub fn switch_with(&self, id: NicId) -> Option<&Switch> {
        let nic = &self.nics[id];
        let has_it =
            |it: &&Switch| nic.switch.as_ref() == Some(&it.name) || self.switch_members(it).contains(&id);
        self.hosts[nic.host].switches.iter().find(has_it)
    }

    /// The name that a virtual adapter of a host has in Hyper-V. `None` for any other adapter.
    pub fn host_adapter_name(&self, nic: NicId) -> Option<&Name> {
        self.switching.adapters.get(&nic)
    }

    pub(super) fn adapters_on(&self, host: HostId, switch: &Name) -> impl Iterator<Item = NicId> {
        self.nics.ids_of(host).filter(move |nic| self.nics[*nic].switch.as_ref() == Some(switch))
    }

    /// Refuses an adapter that a virtual switch or a team has, or that is on a virtual switch itself.
    pub(in crate::network) fn admit_free_adapter(&self, id: NicId) -> Result<(), Refusal> {
        let name = self.nics[id].name.clone();
        match (self.switch_with(id), self.team_with(id).filter(|team| team.adapter != id)) {
            (Some(switch), _) => Err(HostRefusal::AdapterInSwitch(name, switch.name.clone()).into()),
            (None, Some(team)) => Err(NetworkRefusal::AdapterInTeam(name, self.team_name(team)).into()),
            (None, None) => Ok(()),
        }
    }

    /// A switch that leaves its adapter to the host needs a physical one. A team takes an [`ExternalSwitch`].
    pub(super) fn admit_plain_switch(&self, id: NicId) -> Result<(), Refusal> {
        self.admit_under_switch(id, false).and(self.admit_physical_adapter(id))
    }

    /// Checks an adapter that a virtual switch is to be bound to (facts: networks T7, T8).
    fn admit_under_switch(&self, id: NicId, allows_lbfo: bool) -> Result<(), Refusal> {
        let nic = &self.nics[id];
        if self.is_physical(id) && nic.has_address() {
            return Ok(());
        }
        self.admit_free_adapter(id)?;
        let rules = host_rules(self.hosts[nic.host].version);
        match (rules.switch_on_lbfo, rules.may_force_switch_on_lbfo) {
            (false, true) if !allows_lbfo => Err(NetworkRefusal::LbfoDeprecated(nic.name.clone()).into()),
            (false, false) => Err(NetworkRefusal::LbfoUnsupported(nic.name.clone()).into()),
            _ => Ok(()),
        }
    }

    /// No source says what becomes of a switch on an LBFO team in a version that has none (facts: networks T7).
    pub(super) fn admit_switches_in(&self, host: HostId, version: WindowsVersion) -> Result<(), Refusal> {
        let rules = host_rules(version);
        let team = self.hosts[host].switches.iter().find_map(|it| self.team_under(it)?.lbfo_name.clone());
        match team.filter(|_| !rules.switch_on_lbfo && !rules.may_force_switch_on_lbfo) {
            Some(team) => Err(NetworkRefusal::LbfoBeforeUpgrade(team).into()),
            None => Ok(()),
        }
    }

    fn embedded_team(&self, switch: &ExternalSwitch, first: NicId) -> Team {
        Team::new(first, &switch.members, Algorithm::default_of_embedded(self.hosts[switch.host].version))
    }

    pub(super) fn admit_external_switch(&self, switch: &ExternalSwitch) -> Result<(), Refusal> {
        let (host, version) = (switch.host, self.hosts[switch.host].version);
        // The kind does not matter for the name and the role.
        self.admit_switch(&SwitchSpec { host, name: switch.name.clone(), kind: SwitchKind::Private })?;
        match (switch.members.as_slice(), switch.is_team) {
            (&[first, ..], true) => {
                admit_on_host(version, |rules| rules.embedded_teaming)?;
                self.admit_team(host, &self.embedded_team(switch, first), &[])?;
            }
            (&[only], false) => {
                self.admit_wire(self.own_adapter(host, only)?.network, false)?;
                self.admit_free_adapter(only)?;
                self.admit_under_switch(only, switch.allows_lbfo)?;
            }
            _ => return Err(NetworkRefusal::NeedsOneAdapter.into()),
        }
        if switch.reservation == Reservation::Weight {
            admit_on_host(version, |rules| rules.manages_bandwidth)?;
        }
        if switch.is_shared { self.admit_host_adapter_name(host, &switch.name) } else { Ok(()) }
    }

    /// The members lose their addresses. If the host shares the switch, its adapter takes that of the first.
    pub(super) fn add_external_switch(&mut self, switch: ExternalSwitch, cx: &mut Cx<'_>) {
        let (host, first) = (switch.host, switch.members[0]);
        let address = self.nics[first].address.clone();
        self.add_switch(
            SwitchSpec { host, name: switch.name.clone(), kind: SwitchKind::External(first) },
            cx,
        );
        self.set_reservation(host, switch.name.clone(), switch.reservation);
        if switch.is_team {
            self.add_team(self.embedded_team(&switch, first));
        } else {
            self.take_over(&switch.members);
        }
        if switch.is_shared {
            self.add_host_adapter(host, switch.name.clone(), &switch.name, address, cx);
        }
    }

    fn admit_host_adapter_name(&self, host: HostId, name: &Name) -> Result<(), Refusal> {
        admit_name(name, self.nics.ids_of(host).filter_map(|nic| self.host_adapter_name(nic)))?;
        self.admit_adapter(host, &name_in_windows(name), None)
    }

    /// An adapter has a name in Hyper-V and one in Windows. A script may have changed the second first.
    pub(super) fn admit_renamed_host_adapter(&self, nic: NicId, name: &Name) -> Result<(), Refusal> {
        let own = self.nics.get(nic).ok_or(Refusal::Gone)?;
        match self.admit_host_adapter_name(own.host, name) {
            Err(Refusal::NameTaken(taken)) if taken == own.name && taken == name_in_windows(name) => Ok(()),
            verdict => verdict,
        }
    }

    pub(super) fn admit_host_adapter(&self, host: HostId, name: &Name, switch: &Name) -> Result<(), Refusal> {
        let missing = || Refusal::NoSuchSwitch { switch: switch.clone(), host: self.host_name(host) };
        self.bound_adapter(host, switch).ok_or_else(missing)?;
        self.admit_host_adapter_name(host, name)
    }

    pub(super) fn add_host_adapter(
        &mut self,
        host: HostId,
        name: Name,
        switch: &Name,
        address: Name,
        cx: &mut Cx<'_>,
    ) {
        let bound = self.bound_adapter(host, switch).expect("the switch was admitted as external");
        let (network, address) = (self.first_with_subnet(self.nics[bound].network), Some(address));
        let spec =
            NicSpec { host, network, name: name_in_windows(&name), address, client: true, sharing: true };
        let id = self.nics.next_id();
        self.network_part().switching.adapters.insert(id, name);
        self.add_nic_on(Some(switch.clone()), spec, cx);
    }

    pub(super) fn rename_host_adapter(&mut self, nic: NicId, name: Name) {
        self.rename_nic(nic, name_in_windows(&name));
        self.network_part().switching.adapters.insert(nic, name);
    }

    pub(super) fn remove_host_adapter(&mut self, nic: NicId, cx: &mut Cx<'_>) {
        self.forget_faults(cx, &|target| target == FaultTarget::Nic(nic));
        self.network_part().nics.remove(nic);
        self.forget_removed_adapters();
    }

    pub(in crate::network) fn forget_removed_adapters(&mut self) {
        let part = self.network_part();
        part.switching.adapters.retain(|nic, _| part.nics.contains(*nic));
        part.switching.options.retain(|nic, _| part.nics.contains(*nic));
        part.switching.teams.retain(|team| part.nics.contains(team.adapter));
        part.switching.index_teams();
    }

    pub(super) fn rename_switch(&mut self, host: HostId, name: &Name, to: &Name) {
        for nic in self.adapters_on(host, name).collect::<Vec<_>>() {
            self.network_part().nics.change(nic).switch = Some(to.clone());
        }
        self.replace_switch(host, name, Some(to));
    }

    /// The host's adapters go with the switch, and leave an address to a member.
    pub(super) fn remove_switch(&mut self, host: HostId, name: &Name, cx: &mut Cx<'_>) {
        let switches = self.hosts[host].switches.iter().filter(|it| it.name == *name);
        let members: Vec<NicId> = switches.flat_map(|switch| self.switch_members(switch)).collect();
        let adapters: Vec<NicId> = self.adapters_on(host, name).collect();
        let kept = adapters
            .iter()
            .map(|nic| &self.nics[*nic])
            .filter(|nic| nic.has_address())
            .min_by_key(|nic| self.is_carried(nic.network))
            .map(|nic| nic.address.clone());
        adapters.into_iter().for_each(|nic| self.remove_host_adapter(nic, cx));
        let switching = self.network_part().switching;
        switching.teams.retain(|team| team.members != members);
        switching.index_teams();
        for (_, options) in switching.options.iter_mut().filter(|(nic, _)| members.contains(nic)) {
            (options.vlan, options.bandwidth) = (None, Bandwidth::default());
        }
        self.replace_switch(host, name, None);
        self.give_back(&members, kept);
    }
}

fn name_in_windows(name: &Name) -> Name {
    format!("vEthernet ({name})").into()
}

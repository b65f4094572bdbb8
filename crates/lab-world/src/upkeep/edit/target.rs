//! Targets as the iSCSI Target Server of Windows has them: named, empty at first, and with a list of initiators.

use lab_units::{ArrayId, HostId, LunId, Name, TargetId};

use super::Owner;
use crate::command::{ArrayKind, TargetSpec};
use crate::limits::admit_name;
use crate::refusal::{Refusal, StorageRefusal};
use crate::upkeep::store::Place;
use crate::world::{Cx, World};

const NAME: &str = "TargetName";
/// The ways to identify an initiator, as Windows writes them.
const METHODS: [&str; 5] = ["Iqn", "DnsName", "IPAddress", "IPv6Address", "MACAddress"];

/// A change of the targets of an array.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum TargetEdit {
    /// Creates a target without LUNs.
    Create(Name),
    /// Sets the hosts that see the LUNs of a target.
    Initiators(TargetId, Vec<HostId>),
    /// Puts a LUN behind a target, or takes it away.
    Map(TargetId, LunId, bool),
    /// Sets the initiators of a target by ids such as `IPAddress:10.0.1.11`. An id may name no host of the lab.
    InitiatorIds(TargetId, Vec<Name>),
}

impl World {
    /// The short name of a target.
    pub fn target_name(&self, id: TargetId) -> &str {
        let tail = || self.targets.get(id)?.iqn.as_str().rsplit(':').next();
        self.stored(Owner::Target(id), "", NAME).or_else(tail).unwrap_or("?")
    }

    /// The hosts that a target lists, or to which all its LUNs were granted if it lists none.
    pub(crate) fn initiators_of(&self, id: TargetId) -> Vec<HostId> {
        let (luns, listed) = (&self.targets[id].luns, &self.devices.initiators);
        let by_grants = !luns.is_empty() && listed.iter().all(|(target, _)| *target != id);
        let sees_all = |host| luns.iter().all(|lun| self.luns[*lun].granted.contains(&host));
        self.hosts
            .with_guests()
            .ids()
            .filter(|host| listed.contains(&(id, *host)) || by_grants && sees_all(*host))
            .collect()
    }

    /// The initiators of a target as they were written, or else by their qualified names.
    pub fn initiator_ids(&self, id: TargetId) -> Vec<Name> {
        let written = self.devices.initiator_ids.iter().filter(|(target, _)| *target == id);
        let written: Vec<Name> = written.map(|(_, it)| it.clone()).collect();
        if written.is_empty() { self.ids_of_initiators(&self.initiators_of(id)) } else { written }
    }

    /// The id of each host by its qualified name.
    pub fn ids_of_initiators(&self, hosts: &[HostId]) -> Vec<Name> {
        hosts.iter().map(|host| format!("Iqn:{}", self.initiator_name(*host)).into()).collect()
    }

    /// The hosts that any of these ids identifies.
    pub fn hosts_identified_by(&self, ids: &[Name]) -> Vec<HostId> {
        let identifies = |id: &Name, host| match split_id(id) {
            Some(("Iqn", name)) => {
                let full =
                    format!("iqn.1991-05.com.microsoft:{}.{}", self.host_name(host), self.domain_name());
                ["*", &self.initiator_name(host), &full].iter().any(|its| its.eq_ignore_ascii_case(name))
            }
            Some(("DnsName", name)) => self.host_name(host).is(self.short_name(name)),
            Some(("IPAddress", address)) => self.nics.of(host).any(|nic| nic.address.is(address)),
            _ => false,
        };
        self.hosts.with_guests().ids().filter(|host| ids.iter().any(|id| identifies(id, *host))).collect()
    }

    /// Refuses an id that does not say how it identifies an initiator.
    pub fn admit_initiator_ids(ids: &[Name]) -> Result<(), Refusal> {
        let unfit = ids.iter().find(|id| split_id(id).is_none());
        unfit.map_or(Ok(()), |id| Err(StorageRefusal::InitiatorIdUnfit(id.clone()).into()))
    }

    fn windows_iqn(&self, array: ArrayId, name: &Name) -> Name {
        format!("iqn.1991-05.com.microsoft:{}-{name}-target", self.arrays[array].name)
            .to_ascii_lowercase()
            .into()
    }

    pub(super) fn admit_target_edit(&self, id: ArrayId, edit: &TargetEdit) -> Result<(), Refusal> {
        let array = self.arrays.get(id).ok_or(Refusal::Gone)?;
        let own = |target| self.targets.get(target).filter(|target| target.array == id).ok_or(Refusal::Gone);
        self.server_of(id).map(|server| self.admit_running(server)).transpose()?;
        match edit {
            _ if array.kind != ArrayKind::Iscsi => Err(StorageRefusal::NoPortals(array.name.clone()).into()),
            TargetEdit::Create(name) => {
                let iqn = self.windows_iqn(id, name);
                admit_name(name, self.targets.values().filter(|it| it.iqn == iqn).map(|_| name))?;
                self.admit_licence(id)
            }
            TargetEdit::Initiators(target, hosts) if hosts.is_empty() => own(*target).map(drop),
            TargetEdit::Initiators(target, hosts) => own(*target).and_then(|_| self.admit_hosts(hosts)),
            TargetEdit::InitiatorIds(target, ids) => {
                own(*target).and_then(|_| Self::admit_initiator_ids(ids))
            }
            TargetEdit::Map(target, lun, on) if own(*target)?.luns.contains(lun) == *on => {
                Err(Refusal::AlreadySo)
            }
            TargetEdit::Map(_, lun, _) => {
                self.admit_target(&TargetSpec { array: id, luns: vec![*lun], multiple: true })
            }
        }
    }

    pub(super) fn edit_target(&mut self, array: ArrayId, edit: TargetEdit, cx: &mut Cx<'_>) {
        match edit {
            TargetEdit::Create(name) => {
                let id = self.add_empty_target(array, self.windows_iqn(array, &name));
                self.store_whole(Place::Machine(Owner::Target(id)), NAME, name);
            }
            TargetEdit::Initiators(id, hosts) => self.set_initiators(id, &hosts, &[], cx),
            TargetEdit::InitiatorIds(id, ids) => {
                self.set_initiators(id, &self.hosts_identified_by(&ids), &ids, cx)
            }
            TargetEdit::Map(id, lun, on) => {
                let mut luns = self.targets[id].luns.clone();
                luns.retain(|other| *other != lun);
                luns.extend(on.then_some(lun));
                self.offer(id, &luns, &self.initiators_of(id), cx);
            }
        }
    }

    fn set_initiators(&mut self, id: TargetId, hosts: &[HostId], ids: &[Name], cx: &mut Cx<'_>) {
        let written = &mut self.upkeep_part().devices.initiator_ids;
        written.retain(|(target, _)| *target != id);
        let ids = ids.iter().filter_map(split_id);
        written.extend(ids.map(|(method, value)| (id, format!("{method}:{value}").into())));
        self.offer(id, &self.targets[id].luns.clone(), hosts, cx);
    }

    /// A host loses a LUN that no target offers to it any more.
    fn offer(&mut self, id: TargetId, luns: &[LunId], hosts: &[HostId], cx: &mut Cx<'_>) {
        let before = self.initiators_of(id);
        self.upkeep_part().devices.initiators.retain(|(target, _)| *target != id);
        self.upkeep_part().devices.initiators.extend(hosts.iter().map(|host| (id, *host)));
        for lun in self.replace_target_luns(id, luns) {
            let offers = |target| self.targets.get(target).is_some_and(|target| target.luns.contains(&lun));
            let mut lost = before.clone();
            lost.retain(|host| {
                !self.devices.initiators.iter().any(|(target, its)| its == host && offers(*target))
            });
            self.revoke_lun(lun, &lost, cx);
        }
        luns.iter().for_each(|lun| self.grant_lun(*lun, hosts, cx));
        self.on_storage_changed(cx);
    }
}

/// The method and the value of an initiator's id.
fn split_id(id: &Name) -> Option<(&'static str, &str)> {
    let (method, value) = id.as_str().split_once(':')?;
    let method = METHODS.into_iter().find(|known| known.eq_ignore_ascii_case(method))?;
    (!value.is_empty() && !value.contains(char::is_control)).then_some((method, value))
}

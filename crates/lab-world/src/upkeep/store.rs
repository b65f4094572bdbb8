//! The one store of the settings that no cluster database holds. `lab_cluster::settings::table` gives their ranges and
//! defaults.
//!
//! Values are texts, as in commands and links. The store also holds a few names that have no row, such as the path of a
//! VM's first disk.

use lab_cluster::settings::{Definition, OwnerKind, SettingValue, table};
use lab_units::{ClusterId, Name};

use super::Upkeep;
use super::edit::{Edit, HostEdit, Owner, Stored, VmEdit};
use crate::Command;
use crate::admin::{Admin, Key};
use crate::refusal::{Refusal, UpkeepRefusal};
use crate::world::World;

/// What an entry of the store belongs to.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Place {
    Machine(Owner),
    Cluster(ClusterId, Key),
}

impl Place {
    /// The store is sorted by this, because thousands of VMs may have settings.
    fn rank(&self) -> (u8, u32) {
        match self {
            Self::Machine(Owner::Vm(vm)) => (2, vm.0),
            Self::Machine(Owner::Host(host)) => (1, host.0),
            Self::Machine(Owner::Volume(_) | Owner::Target(_)) | Self::Cluster(..) => (0, 0),
        }
    }
}

impl World {
    /// The stored settings of one owner.
    pub fn all_stored(&self, owner: Owner) -> impl Iterator<Item = &Stored> {
        self.stored_at(Place::Machine(owner))
    }

    /// A stored setting, unless it has its default.
    pub fn stored(&self, owner: Owner, part: &str, key: &str) -> Option<&str> {
        self.stored_text(Place::Machine(owner), part, key)
    }

    /// What was stored under this name in the cluster in focus.
    pub fn written(&self, key: &Key, name: &str) -> Option<&str> {
        self.stored_text(Place::Cluster(self.cluster_id(), key.clone()), "", name)
    }

    /// All that was stored for a part of the cluster in focus.
    pub fn all_written(&self, key: Key) -> impl Iterator<Item = &Stored> {
        self.stored_at(Place::Cluster(self.cluster_id(), key))
    }

    /// Whether a cluster or a role was given this IP address.
    pub fn is_address_of_role(&self, address: &Name) -> bool {
        let mut of_resources =
            self.settings.iter().filter(|it| matches!(it.0, Place::Cluster(_, Key::Resource(..))));
        of_resources.any(|(_, stored)| stored.value.as_str().split(';').any(|it| address.is(it)))
    }

    /// The value of a setting of a VM, host or volume, or of the part of it with this name.
    pub fn setting(&self, owner: Owner, part: &str, row: &Definition) -> SettingValue<'_> {
        let (host, managed) = match owner {
            Owner::Vm(vm) => (self.vms.get(vm).map(|vm| vm.registered), self.managed_default(vm, row)),
            Owner::Host(host) => (Some(host), None),
            Owner::Volume(_) | Owner::Target(_) => (None, None),
        };
        let version = host.and_then(|host| self.hosts.get(host)).map_or(row.since, |host| host.version);
        row.read(self.stored(owner, part, row.name).or(managed), version)
    }

    pub(crate) fn stored_text(&self, place: Place, part: &str, key: &str) -> Option<&str> {
        self.stored_at(place).find(|it| it.is(part, key)).map(|it| it.value.as_str())
    }

    fn stored_at(&self, place: Place) -> impl Iterator<Item = &Stored> {
        self.settings[self.entries_near(&place)]
            .iter()
            .filter(move |(its, _)| *its == place)
            .map(|(_, stored)| stored)
    }

    /// The entries of the same rank.
    fn entries_near(&self, place: &Place) -> std::ops::Range<usize> {
        let first = self.settings.partition_point(|(its, _)| its.rank() < place.rank());
        first..first + self.settings[first..].iter().take_while(|(its, _)| its.rank() == place.rank()).count()
    }

    /// An empty value restores the default.
    pub(crate) fn store(&mut self, place: Place, mut new: Stored) {
        new.respell();
        let mut near = self.entries_near(&place);
        let settings = &mut self.upkeep_part().settings;
        for at in near.clone().rev() {
            if settings[at].0 == place && settings[at].1.is(new.part.as_str(), new.key.as_str()) {
                settings.remove(at);
                near.end -= 1;
            }
        }
        if !new.value.is("") {
            settings.insert(near.end, (place, new));
        }
    }

    /// Stores a value of an owner as a whole.
    pub(crate) fn store_whole(&mut self, place: Place, key: &str, value: Name) {
        self.store(place, Stored { part: "".into(), key: key.into(), value });
    }

    /// The settings of a part follow it to its new name, or end with it.
    pub(crate) fn move_stored(&mut self, owner: Owner, part: &str, to: Option<&Name>) {
        let place = Place::Machine(owner);
        for at in self.entries_near(&place).rev() {
            let settings = &mut self.upkeep_part().settings;
            if settings[at].0 == place && settings[at].1.part.is(part) {
                match to {
                    Some(to) => settings[at].1.part = to.clone(),
                    None => drop(settings.remove(at)),
                }
            }
        }
    }

    /// Deletes the settings of those objects of a cluster that are removed.
    pub(crate) fn forget_settings(&mut self, cluster: ClusterId, is_removed: &dyn Fn(&Key) -> bool) {
        for at in self.entries_near(&Place::Cluster(cluster, Key::Cluster)).rev() {
            if matches!(&self.settings[at].0, Place::Cluster(its, key) if *its == cluster && is_removed(key))
            {
                self.upkeep_part().settings.remove(at);
            }
        }
    }
}

impl Stored {
    /// A link may spell a name or value in any way, but its exported script gives it the table's spelling.
    fn respell(&mut self) {
        let Some(row) = find_row(&self.key, &|_| true) else { return };
        self.key = row.name.into();
        self.value = match row.parse(self.value.as_str()) {
            Some(SettingValue::Text(text)) if text != self.value.as_str() => text.into(),
            Some(SettingValue::Number(number)) => number.to_string().into(),
            Some(SettingValue::Flag(is_on)) => if is_on { "True" } else { "False" }.into(),
            Some(SettingValue::Text(_)) | None => return,
        };
    }

    fn is(&self, part: &str, key: &str) -> bool {
        self.key.is(key) && self.part.is(part)
    }
}

impl Command {
    /// The row of the setting that this command puts into the store, and its text if it has one. `None` if the command
    /// restores a default.
    #[must_use]
    pub fn stored_setting(&self) -> Option<(&'static Definition, Option<&str>)> {
        let (row, value) = match self.inner() {
            Self::Admin(Admin::Write(key, name, value)) => (key.row(name), value),
            Self::Upkeep(Upkeep::Edit(Edit::Vm(_, VmEdit::Store(it)))) => (vm_row(&it.key), &it.value),
            Self::Upkeep(Upkeep::Edit(Edit::Host(_, HostEdit::Store(it)))) => (host_row(&it.key), &it.value),
            Self::Upkeep(Upkeep::Edit(Edit::Host(_, HostEdit::Format { .. }))) => {
                return Some((&table::ALLOCATION_UNIT, None));
            }
            _ => return None,
        };
        row.filter(|_| !value.is("")).map(|row| (row, Some(value.as_str())))
    }
}

impl Key {
    pub(crate) fn row(&self, name: &Name) -> Option<&'static Definition> {
        find_row(name, &|owner| match self {
            Self::Cluster => owner == OwnerKind::Cluster,
            Self::Node(_) => owner == OwnerKind::Node,
            Self::Group(_) => owner == OwnerKind::Group,
            Self::Network(_) => owner == OwnerKind::Network,
            Self::Domain(_) => owner == OwnerKind::FaultDomain,
            Self::Disk(_) | Self::Resource(..) => {
                matches!(owner, OwnerKind::Resource | OwnerKind::ResourceOfType(_))
            }
        })
    }
}

pub(super) fn vm_row(name: &Name) -> Option<&'static Definition> {
    use OwnerKind::{Vm, VmAdapter, VmIntegration, VmMemory, VmProcessor};
    find_row(name, &|owner| matches!(owner, Vm | VmMemory | VmProcessor | VmAdapter | VmIntegration))
}

pub(super) fn host_row(name: &Name) -> Option<&'static Definition> {
    find_row(name, &|owner| matches!(owner, OwnerKind::Host | OwnerKind::Switch))
}

fn find_row(name: &Name, is_owner: &dyn Fn(OwnerKind) -> bool) -> Option<&'static Definition> {
    table::STORED.iter().find(|row| name.is(row.name) && is_owner(row.owner))
}

/// Refuses a value that its row does not take, so that it never reads back as the default.
pub(crate) fn admit_value(row: Option<&Definition>, value: &Name) -> Result<(), Refusal> {
    let unfit = row.filter(|row| !value.is("") && row.parse(value.as_str()).is_none());
    unfit.map_or(Ok(()), |row| Err(UpkeepRefusal::SettingUnfit(row.name, value.clone()).into()))
}

//! Storage Replica among hosts and disks: what a partnership needs, and what a change of direction does.

use lab_units::{Bytes, HostId, LunId};

use super::refusal::{EDITION, NO_FEATURE, NO_PATH, SIZES, STRETCH, VERSION, VOLUME};
use super::{Group, Member, PartnershipSpec, Replication, Rules, VolumeAction, VolumeContact};
use crate::Refusal;
use crate::command::Edition;
use crate::event::VmStop;
use crate::state::VmHome;
use crate::upkeep::edit::{Owner, Stored};
use crate::world::{Cx, World};

/// The name of the Windows feature.
pub const STORAGE_REPLICA: &str = "Storage-Replica";
/// Facts: replication S1.
const LIMIT_OF_STANDARD: Bytes = Bytes::gib(2 * 1_024);

impl World {
    /// The hosts that may serve a group: the nodes of its cluster that see its disk, or else its own host.
    pub fn servers_of(&self, group: &Group, volume: LunId) -> Vec<HostId> {
        let Some(cluster) = self.cluster_of_disk(volume) else { return vec![group.host] };
        self.clusters[cluster]
            .nodes
            .values()
            .copied()
            .filter(|it| self.disk_number(*it, volume).is_some())
            .collect()
    }

    pub(super) fn serves_group(&self, host: HostId, group: &Group, volume: LunId) -> bool {
        self.runs_windows(host) && self.reaches_lun(host, volume) && self.reaches_lun(host, group.log)
    }

    /// `sides` has the source and the destination, each with its data volume.
    pub(super) fn volume_contact(&self, model: &Replication, sides: [(&Group, LunId); 2]) -> VolumeContact {
        let [sources, destinations] = sides.map(|(group, volume)| {
            let mut hosts = self.servers_of(group, volume);
            hosts.retain(|host| self.serves_group(*host, group, volume));
            hosts
        });
        let owner = sources.iter().find(|it| self.luns[sides[0].1].mounted.contains(it)).or(sources.first());
        let partner =
            owner.and_then(|from| destinations.iter().find(|to| self.network_between(*from, **to).is_some()));
        let (from, to) = (
            *owner.unwrap_or(&sides[0].0.host),
            *partner.or(destinations.first()).unwrap_or(&sides[1].0.host),
        );
        let local =
            || self.network_between(from, to).map(|it| self.networks[it].latency * 2).unwrap_or_default();
        VolumeContact {
            from,
            to,
            is_source_up: owner.is_some(),
            is_open: partner.is_some(),
            awaits_quorum: self.clustered(sides[0].1) && self.current_view(from).is_none(),
            round_trip: if model.are_apart(Member::Host(from), Member::Host(to)) {
                model.link.round_trip
            } else {
                local()
            },
        }
    }

    pub(super) fn add_partnership(
        &self,
        model: &mut Replication,
        spec: &PartnershipSpec,
    ) -> Result<(), Refusal> {
        let sides = [(&spec.source, spec.volume), (&spec.destination, spec.copy)];
        for (group, volume) in sides {
            self.admit_running(group.host)?;
            [volume, group.log]
                .into_iter()
                .try_for_each(|lun| self.admit_replicated_volume(group.host, lun))?;
            let mut servers = self.servers_of(group, volume).into_iter();
            servers.try_for_each(|host| self.admit_storage_replica(model, host, volume))?;
        }
        let (size, other) = (self.luns[spec.volume].volume_size(), self.luns[spec.copy].volume_size());
        if size != other {
            SIZES.with(format!(
                "The sizes of the data partitions differ: {} and {} bytes.",
                size.0, other.0
            ))?;
        }
        spec.settings.check(self.log_room([&spec.source, &spec.destination]))?;
        self.admit_sides(spec)?;
        let contact = self.volume_contact(model, sides);
        if !contact.is_open || sides.iter().any(|it| !self.hosts[it.0.host].domain) {
            let [from, to] = sides.map(|it| self.host_name(it.0.host));
            NO_PATH.with(format!("{from} cannot connect to {to}."))?;
        }
        let to_copy = if self.luns[spec.volume].thin { self.used_space(spec.volume) } else { size };
        Ok(model.add_partnership(spec, (size, to_copy), contact)?)
    }

    /// Either two servers with disks of their own, or the two halves of one cluster (facts: replication X1).
    fn admit_sides(&self, spec: &PartnershipSpec) -> Result<(), Refusal> {
        let others = [spec.copy, spec.source.log, spec.destination.log];
        let cluster = self.cluster_of_disk(spec.volume);
        let is_member = |host| cluster.is_none() || self.cluster_of(host) == cluster;
        if others.iter().any(|lun| self.cluster_of_disk(*lun) != cluster)
            || !is_member(spec.source.host)
            || !is_member(spec.destination.host)
        {
            STRETCH.with("The lab replicates between two servers or within one cluster, but these disks are a mixture.".into())?;
        }
        if self
            .disk_number(spec.source.host, spec.copy)
            .or(self.disk_number(spec.destination.host, spec.volume))
            .is_some()
        {
            VOLUME.with("Each side must see only its own data volume.".into())?;
        }
        let is_used = |lun: &&LunId| {
            self.csvs.values().any(|it| it.lun == **lun)
                || self.has_service(**lun)
                || self.admit_no_vm_on(**lun, &|_| true).is_err()
                || self.about(cluster).configured_witness() == Some(lab_cluster::Witness::Disk(**lun))
        };
        match others.iter().find(is_used) {
            Some(lun) => Ok(VOLUME.with(format!("The disk {} is in use.", self.lun_name(*lun)))?),
            None => Ok(()),
        }
    }

    /// Facts: replication S1.
    fn admit_storage_replica(&self, model: &Replication, id: HostId, volume: LunId) -> Result<(), Refusal> {
        let host = &self.hosts[id];
        let rules = Rules::of(host.version);
        if !rules.has_storage_replica {
            VERSION.with("Storage Replica needs Windows Server 2016 or later.".into())?;
        }
        if self.stored(Owner::Host(id), STORAGE_REPLICA, Stored::FEATURE).is_none()
            || self.is_install_pending(id, STORAGE_REPLICA)
        {
            NO_FEATURE.with(format!("Storage Replica is not installed on {}.", host.name))?;
        }
        let is_first = model.partnerships.iter().all(|it| it.source.host != id && it.destination.host != id);
        let fits_standard =
            rules.replicates_in_standard && is_first && self.luns[volume].volume_size() <= LIMIT_OF_STANDARD;
        if host.edition != Edition::Datacenter && !(host.edition == Edition::Standard && fits_standard) {
            EDITION.with(format!("The Windows edition on {} cannot replicate this volume.", host.name))?;
        }
        Ok(())
    }

    /// Facts: replication S2.
    fn admit_replicated_volume(&self, host: HostId, id: LunId) -> Result<(), Refusal> {
        let lun = self.luns.get(id).ok_or(Refusal::Gone)?;
        if self.disk_number(host, id).is_none() || !self.reaches_lun(host, id) {
            return Err(Refusal::LunUnreachable { lun: lun.name.clone(), host: self.host_name(host) });
        }
        if lun.volume().is_none() || lun.table.as_ref().is_some_and(|it| !it.gpt) {
            VOLUME.with(format!("The disk {} has no formatted GPT volume.", lun.name))?;
        }
        if self.is_virtual_disk(id) || self.vhd_of(id).is_some() {
            VOLUME.with(format!(
                "The lab replicates only the LUNs of arrays and local drives, and {} is neither.",
                lun.name
            ))?;
        }
        Ok(())
    }

    fn log_room(&self, groups: [&Group; 2]) -> Bytes {
        self.luns[groups[0].log].volume_size().min(self.luns[groups[1].log].volume_size())
    }

    pub(super) fn admit_volume_action(
        &self,
        model: &Replication,
        volume: LunId,
        action: VolumeAction,
    ) -> Result<(), Refusal> {
        let Some(it) = model.partnership_of(volume) else { return Ok(()) };
        match action {
            VolumeAction::Set(settings) => settings.check(self.log_room([&it.source, &it.destination]))?,
            VolumeAction::Reverse(host) => {
                self.admit_running(host)?;
                if !self.servers_of(&it.destination, it.copy).contains(&host)
                    || !self.serves_group(host, &it.destination, it.copy)
                {
                    return Err(Refusal::LunUnreachable {
                        lun: self.lun_name(it.copy),
                        host: self.host_name(host),
                    });
                }
            }
            VolumeAction::Suspend(_) | VolumeAction::Resume | VolumeAction::Remove => (),
        }
        Ok(())
    }

    /// Puts the former destination behind the volume. Outside a cluster, the volume's VMs end, and are registered on
    /// the new source (facts: replication S9, A9).
    pub(super) fn follow_reversal(&mut self, volume: LunId, owner: HostId, cx: &mut Cx<'_>) {
        let Some(partnership) = self.model().partnership_of(volume).cloned() else { return };
        self.swap_disks(volume, partnership.copy, cx);
        if self.clustered(volume) {
            self.plan_placement(volume, Some(owner), cx.now());
        } else {
            for vm in partnership.vms {
                self.stop_everywhere(vm, VmStop::StorageLost, cx);
                self.register_with_volume(vm, owner, self.luns[volume].letter());
            }
            self.relocate_files(VmHome::Lun(volume), VmHome::Lun(volume), self.luns[volume].letter());
        }
        self.on_storage_changed(cx);
    }
}

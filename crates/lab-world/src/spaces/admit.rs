//! The orders that Storage Spaces Direct takes, and the other commands that it forbids.

use lab_cluster::{Order as ClusterOrder, Witness};
use lab_spaces::{Order, Refusal as SpacesRefusal, Rules, Spaces};
use lab_units::{HostId, Name};

use crate::command::{Edition, LunSpec};
use crate::fault::{Fault, FaultTarget};
use crate::limits::{Limit, admit_count, admit_name};
use crate::refusal::{Refusal, UpkeepRefusal};
use crate::upkeep::Upkeep;
use crate::{Command, World};

impl World {
    pub(super) fn admit_with_spaces(&self, command: &Command) -> Result<(), Refusal> {
        if let Command::Spaces(order) = command {
            self.admit_spaces_order(order)?;
            return self.spaces_for(order).obey(order).map_err(Refusal::Spaces);
        }
        if self.treats_pool_as_array(command) {
            return Err(Refusal::Spaces(SpacesRefusal::no_array()));
        }
        if self.uses_removed_volume(command) {
            return Err(Refusal::Gone);
        }
        // Nobody could retire the drives of a host that is gone.
        if let Command::RemoveHost(host) = command
            && let Some(drive) = self.drives().find(|it| it.host == *host && it.is_pooled())
        {
            return Err(Refusal::Spaces(SpacesRefusal::pooled_drive(drive.id)));
        }
        let own = self.spaces().filter(|_| self.spaces_cluster() == Some(self.cluster_id()));
        own.map_or(Ok(()), |spaces| self.admit_in_own_cluster(spaces, command).map_err(Refusal::Spaces))
    }

    pub(super) fn reword_for_pool(&self, command: &Command, refusal: Refusal) -> Refusal {
        match &refusal {
            Refusal::Upkeep(UpkeepRefusal::VolumeFull(name)) if self.lun_of_virtual_disk(name).is_some() => {
                Refusal::Spaces(SpacesRefusal::full(name))
            }
            _ if self.treats_pool_as_array(command) => Refusal::Spaces(SpacesRefusal::no_array()),
            _ => refusal,
        }
    }

    /// The model that an order meets. Until it is enabled, it knows no nodes.
    pub(super) fn spaces_for(&self, order: &Order) -> Spaces {
        let mut spaces = self.spaces().cloned().unwrap_or_default();
        if let (Order::Enable(..), Some(database)) = (order, self.database()) {
            self.add_plain_drives(&mut spaces, &self.node_hosts().collect::<Vec<_>>());
            (spaces.nodes, spaces.rules) = (self.spaces_nodes(), Rules::of(database.version));
            spaces.has_witness = self.has_working_witness().unwrap_or_default();
        }
        spaces
    }

    fn admit_in_own_cluster(&self, spaces: &Spaces, command: &Command) -> Result<(), SpacesRefusal> {
        match command {
            Command::Cluster(order) | Command::ClusterAt { order, .. } => match order {
                ClusterOrder::Pause { drain: true, .. } | ClusterOrder::Drain { .. } => spaces.check_drain(),
                ClusterOrder::SetQuorum { witness: Some(Witness::Disk(_)), .. } => {
                    Err(SpacesRefusal::disk_witness())
                }
                _ => Ok(()),
            },
            Command::AddNode(host) => {
                spaces.check_node_count(spaces.nodes.len() + 1).and(self.admit_datacenter(*host))
            }
            Command::Upkeep(Upkeep::RemoveCluster(_)) => Err(SpacesRefusal::still_enabled()),
            _ => Ok(()),
        }
    }

    fn treats_pool_as_array(&self, command: &Command) -> bool {
        let strikes =
            |fault: &Fault| matches!(fault.target, FaultTarget::Array(array) if self.is_pool(array));
        match command {
            Command::AddLun(LunSpec { array, .. }) | Command::SetArray { array, .. } => self.is_pool(*array),
            Command::GrantLun { lun, .. }
            | Command::RevokeLun { lun, .. }
            | Command::RemoveLun(lun)
            | Command::Upkeep(Upkeep::ExtendLun(lun, _) | Upkeep::TestDisk(lun)) => {
                self.is_virtual_disk(*lun)
            }
            Command::Inject(fault) => strikes(fault),
            Command::InjectAt { faults, .. } => faults.iter().any(strikes),
            _ => false,
        }
    }

    fn admit_spaces_order(&self, order: &Order) -> Result<(), Refusal> {
        if !order.hosts().is_empty() || matches!(order, Order::AddDrives { .. }) {
            self.admit_hosts(order.hosts())?;
        }
        if !order.is_for_cluster() {
            return Ok(());
        }
        self.cluster().ok_or(Refusal::NoCluster)?;
        self.database().ok_or(Refusal::ClusterNotAnswering)?;
        if self.spaces_cluster().is_some_and(|cluster| cluster != self.cluster_id()) {
            return Err(Refusal::Spaces(SpacesRefusal::other_cluster()));
        }
        match order {
            Order::Enable(..) if matches!(self.configured_witness(), Some(Witness::Disk(_))) => {
                Err(Refusal::Spaces(SpacesRefusal::disk_witness()))
            }
            Order::Enable(..) => {
                self.node_hosts().try_for_each(|it| self.admit_datacenter(it)).map_err(Refusal::Spaces)
            }
            Order::AddVolume(spec) => {
                admit_count(self.luns.len(), Limit::LUNS)?;
                let luns = self.luns.values().filter(|lun| !self.is_pool(lun.array)).map(|lun| &lun.name);
                admit_name(&spec.name, luns)
            }
            Order::RemoveVolume(name) => self.admit_remove_volume(name),
            Order::EmptyNode(host) => {
                let node = self.node_of(*host).ok_or(Refusal::Gone)?;
                self.admit_order(&ClusterOrder::Evict(node))
            }
            _ => Ok(()),
        }
    }

    fn admit_remove_volume(&self, name: &Name) -> Result<(), Refusal> {
        let Some(lun) = self.lun_of_virtual_disk(name) else { return Ok(()) };
        self.admit_no_vm_on(lun, &|_| true)?;
        let is_used = self.has_service(lun) || self.vhds.iter().any(|vhd| self.lun_at(vhd.home) == Some(lun));
        if is_used { Err(UpkeepRefusal::DiskNeeded(name.clone()).into()) } else { Ok(()) }
    }

    /// The volume's LUN stays until every node has let go of it.
    fn uses_removed_volume(&self, command: &Command) -> bool {
        let lun = match command {
            Command::AddClusterDisk(lun)
            | Command::AddCsv(lun)
            | Command::Cluster(ClusterOrder::SetQuorum { witness: Some(Witness::Disk(lun)), .. })
            | Command::ClusterAt {
                order: ClusterOrder::SetQuorum { witness: Some(Witness::Disk(lun)), .. },
                ..
            } => *lun,
            _ => return false,
        };
        self.is_virtual_disk(lun) && self.virtual_disk(lun).is_none()
    }

    fn admit_datacenter(&self, host: HostId) -> Result<(), SpacesRefusal> {
        let host = &self.hosts[host];
        if host.edition == Edition::Datacenter { Ok(()) } else { Err(SpacesRefusal::edition(&host.name)) }
    }
}
